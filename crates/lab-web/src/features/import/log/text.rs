//! Times, levels and messages as the viewer writes them.

use std::ops::Range;

use lab_import::events::Time;
use lab_import::log::Level;
use yew::prelude::*;

use super::Viewer;

/// More than a row shows on any screen. The original has the rest.
const MESSAGE_BYTES_MAX: usize = 320;

/// Either is empty if the file does not give it.
pub(super) fn date_and_clock(at: Time) -> (String, String) {
    let text = if at.is_known() { at.to_string() } else { String::new() };
    let (date, clock) = text.split_once('T').unwrap_or(("", &text));
    (date.to_owned(), clock.trim_end_matches('Z').to_owned())
}

pub(super) fn level(level: Level) -> Html {
    let class = match level {
        Level::Error => "log-level is-error",
        Level::Warning => "log-level is-warning",
        Level::Info | Level::Debug => "log-level",
    };
    html! { <span {class}>{ level.word() }</span> }
}

/// A line for a screen reader.
pub(super) fn screen_reader_text(viewer: &Viewer, index: usize) -> String {
    let line = viewer.line(index);
    let (time, node) = (line.mark.at.spoken(), &viewer.log.lanes()[line.mark.lane]);
    format!("{time}, {node}, {}: {}", line.mark.level.word(), shortened(line.message()))
}

pub(super) fn shortened(text: &str) -> String {
    let end = text.floor_char_boundary(MESSAGE_BYTES_MAX);
    [&text[..end], if end < text.len() { "…" } else { "" }].concat()
}

/// Leaves out the start of a text if its first hit would otherwise lie beyond so many letters.
pub(super) fn excerpt(text: &str, terms: &[String], letters: usize) -> String {
    match match_ranges(text, terms).first().filter(|hit| hit.end > letters && hit.start > letters / 2) {
        Some(hit) => format!("…{}", shortened(&text[text.floor_char_boundary(hit.start - letters / 2)..])),
        None => shortened(text),
    }
}

pub(super) fn marked(text: &str, terms: &[String]) -> Html {
    let (mut parts, mut done) = (Vec::new(), 0);
    for Range { start, end } in match_ranges(text, terms) {
        parts.extend([Html::from(&text[done..start]), html! { <mark>{ &text[start..end] }</mark> }]);
        done = end;
    }
    parts.into_iter().chain([Html::from(&text[done..])]).collect()
}

/// Where the lower-case terms occur, in order. Hits that overlap are joined.
fn match_ranges(text: &str, terms: &[String]) -> Vec<Range<usize>> {
    if terms.is_empty() {
        return Vec::new();
    }
    let lower = text.to_ascii_lowercase();
    let found = terms.iter().flat_map(|term| lower.match_indices(term.as_str()));
    let mut hits: Vec<_> = found.map(|(at, term)| at..at + term.len()).collect();
    hits.sort_unstable_by_key(|hit| hit.start);
    hits.dedup_by(|next, last| {
        let overlaps = next.start <= last.end;
        if overlaps {
            last.end = last.end.max(next.end);
        }
        overlaps
    });
    hits
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn overlapping_matches_are_merged_ignoring_case() {
        assert_eq!(match_ranges("Ü Quorum rum", &["rum".into(), "quoru".into()]), [3..9, 10..13]);
    }

    #[test]
    fn match_beyond_the_visible_text_is_brought_into_view() {
        assert_eq!(excerpt("クラスターの disk", &["disk".into()], 10), "…ーの disk");
    }
}
