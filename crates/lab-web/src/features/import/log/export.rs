//! Saves the filtered lines as text, with tabs between time, node, level, origin and message.

use std::ops::ControlFlow::{Break, Continue};

use lab_import::log::Line;
use web_sys::Blob;

use crate::features::import::page::{Import, start_pending_work};
use crate::features::import::{jobs, place_text, read_state, write_state};
use crate::platform::files::save_blob;

const NAME: &str = "merged-log.txt";
const LINES_PER_STEP: usize = 50;
/// The text goes to the browser in parts, because the memory of Wasm never shrinks.
const PART_BYTES: usize = 1 << 20;

pub(super) fn save() {
    let hits = read_state(|state| state.import.viewer.hits.clone());
    let (parts, mut part, mut done) = (js_sys::Array::new(), String::new(), 0);
    let step = move || {
        for index in hits[done..].iter().take(LINES_PER_STEP) {
            part += &read_state(|state| {
                export_line(&state.import, &state.import.viewer.log.line(*index as usize))
            });
        }
        done += LINES_PER_STEP;
        let is_last = done >= hits.len();
        if is_last || part.len() >= PART_BYTES {
            parts.push(&Blob::from(gloo::file::Blob::new(part.as_bytes())));
            part.clear();
        }
        if is_last { Break(parts.clone()) } else { Continue((1e3 * done as f64 / hits.len() as f64) as u32) }
    };
    jobs::start("Saving the lines", step, |parts| {
        let Ok(parts) = parts else { return };
        let saved = match Blob::new_with_blob_sequence(&parts) {
            Ok(blob) if save_blob(NAME, &blob) => crate::platform::files::result_of_saving(NAME, true),
            _ => Err("The browser did not save the file. Try fewer lines.".into()),
        };
        write_state(|state| state.saved = Some(saved));
        // This job may have taken the place of the replay.
        start_pending_work();
    });
}

fn export_line(import: &Import, line: &Line) -> String {
    let mark = &line.mark;
    let time = if mark.at.is_known() { mark.at.to_string() } else { String::new() };
    let place = place_text(&import.findings, line.file, line.number);
    let message = line.message().replace(['\r', '\n', '\t'], " ");
    [time.as_str(), &import.viewer.log.lanes()[mark.lane], mark.level.word(), &place, &message].join("\t")
        + "\r\n"
}
