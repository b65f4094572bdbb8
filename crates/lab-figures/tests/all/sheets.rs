//! The drawings, in frames of every size.

use lab_figures::lecture::SCENES;

use crate::{open, random_addresses};

/// The frame of the drawing at 1366×768, 1920×1080, 800×450 and 390×844.
const FRAMES: [(i32, i32); 4] = [(1_088, 610), (1_568, 900), (590, 330), (378, 410)];

/// The labels of a figure that overlap or leave the sheet, in any frame and at several moments.
pub(crate) fn layout_faults(address: &str) -> Vec<String> {
    let (folder, mut faults) = (std::env::var("LAB_FIGURES"), Vec::new());
    let mut player = open(address);
    // This is enough for the pinned setting, the verdicts and the first squares of the map.
    (0..3_000).for_each(|_| player.work());
    let end = player.place();
    for (frame, tab, fifth) in FRAMES
        .into_iter()
        .flat_map(|frame| [(0, 2), (0, 5), (1, 4), (2, 5), (3, 5)].map(|it| (frame, it.0, it.1)))
    {
        player.tab = tab;
        player.scrub(end / 5 * fifth);
        let sheet = player.draw(frame).expect("the runs have finished");
        if let Ok(folder) = &folder {
            std::fs::write(format!("{folder}/{address}-{}-{tab}-{fifth}.svg", frame.0), sheet.svg())
                .expect("the folder exists");
        }
        for (index, (room, text)) in sheet.labels.iter().enumerate() {
            let covered =
                sheet.labels[..index].iter().find(|(other, _)| other.overlaps(*room)).map(|it| it.1.as_str());
            let fault = covered.or((!sheet.area().contains(*room)).then_some("the edge"));
            faults.extend(fault.map(|other| format!("{address} in {frame:?}: '{text}' meets '{other}'")));
        }
    }
    faults.dedup();
    faults
}

#[test]
fn labels_neither_overlap_nor_leave_the_sheet() {
    let addresses = SCENES.iter().map(|scene| scene.address.to_owned()).chain(random_addresses(6));
    let faults: Vec<String> = addresses.flat_map(|address| layout_faults(&address)).collect();
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn tiny_frame_gets_the_minimum_sheet_size() {
    for scene in SCENES {
        let mut player = open(scene.address);
        for tab in 0..4 {
            player.tab = tab;
            let area = player.draw((0, 0)).unwrap().area();
            assert_eq!((area.width, area.height), (300, 280), "{}", scene.address);
        }
    }
}
