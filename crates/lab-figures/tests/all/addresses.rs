use lab_figures::controls::Settings;
use lab_figures::{address, lecture};
use lab_kernel::Rng;

use crate::random_settings;

#[test]
fn address_restores_the_current_and_the_pinned_settings() {
    let mut rng = Rng::stream(2, "addresses");
    for figure in lab_figures::all() {
        for _ in 0..100 {
            let [settings, pinned] = [(); 2].map(|()| random_settings(&*figure, &mut rng));
            let read = address::read(&address::write(&*figure, &settings, Some(&pinned)));
            assert_eq!((read.is_damaged, read.settings, read.pinned), (false, settings, Some(pinned)));
        }
    }
}

#[test]
fn an_invalid_address_opens_the_default_settings() {
    for fragment in [
        "figure-memory-cop",
        "figure-migration&link=10",
        "figure-migration&link=100&link=200",
        "figure-migration&version=2008r2&transport=smb",
        "figure-quorum&nodes=4000000000",
        "figure-quorum&nodes=2&n5=1",
        "figure-quorum&witness=none&witness-lost=1",
        "figure-failover&pinned&compare",
        "lecture-0",
    ] {
        let read = address::read(fragment);
        assert!(read.is_damaged && read.pinned.is_none(), "{fragment}");
        assert_eq!(read.settings, Settings::default_of(&*read.figure));
    }
}

#[test]
fn every_scene_of_the_lecture_opens() {
    assert!(lecture::SCENES.iter().all(|scene| !address::read(scene.address).is_damaged));
    assert_eq!(["lecture", "lecture-2", "lecture-99"].map(lecture::index), [Some(0), Some(1), None]);
}
