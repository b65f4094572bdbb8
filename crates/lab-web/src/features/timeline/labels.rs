//! Places the marks along the time slider, and gives a label to as many as have room.

use lab_stage::drawing::Font;

use super::marks::{Kind, Mark};

/// Marks within this many pixels share a tick.
const TICK_PITCH: i32 = 6;
/// From a tick to its label.
pub(super) const INDENT: i32 = 5;
/// The least room between two labels.
const GAP: i32 = 8;
const LONGEST_LABEL: usize = 36;

#[derive(Debug)]
pub(super) struct Tick<'a> {
    pub x: i32,
    /// The most important of `marks`.
    pub main: &'a Mark,
    pub marks: &'a [Mark],
    pub label: Option<Label>,
}

#[derive(Debug)]
pub(super) struct Label {
    pub text: String,
    /// The room that it takes, from its tick to its far end or the reverse.
    pub left: i32,
    pub right: i32,
}

pub(super) fn place(marks: &[Mark], width: i32, x_of: impl Fn(&Mark) -> i32) -> Vec<Tick<'_>> {
    let mut ticks = Vec::new();
    let mut rest = marks;
    while let Some(first) = rest.first() {
        let end = x_of(first) + TICK_PITCH;
        let (marks, later) = rest.split_at(rest.partition_point(|mark| x_of(mark) < end));
        let main = marks.iter().min_by_key(|mark| mark.kind).unwrap_or(first);
        ticks.push(Tick { x: x_of(main), main, marks, label: None });
        rest = later;
    }
    let mut taken: Vec<(i32, i32)> = Vec::new();
    for kind in [Kind::Action, Kind::Command, Kind::Failure, Kind::Recovery] {
        for tick in ticks.iter_mut().filter(|tick| tick.main.kind == kind) {
            let text = short_label(tick.main);
            let length = INDENT + Font::Note.width(&text);
            let is_free = |&(left, right): &(i32, i32)| {
                left >= 0
                    && right <= width
                    && taken.iter().all(|it| right + GAP <= it.0 || it.1 + GAP <= left)
            };
            let room = [(tick.x, tick.x + length), (tick.x - length, tick.x)].into_iter().find(is_free);
            taken.extend(room);
            tick.label = room.map(|(left, right)| Label { text, left, right });
        }
    }
    ticks
}

/// A command is named by its cmdlet and its subject.
fn short_label(mark: &Mark) -> String {
    let mut text = mark.label();
    if mark.kind == Kind::Command {
        text.truncate(text.find(" -").unwrap_or(text.len()));
    }
    match text.char_indices().nth(LONGEST_LABEL) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text,
    }
}

#[cfg(test)]
mod tests {
    use lab_kernel::SimTime;

    use super::*;

    fn mark(x: u64, kind: Kind, text: &str) -> Mark {
        Mark::new(SimTime::from_nanos(x), (kind, "{}", text.to_owned()))
    }

    fn labels(marks: &[Mark], width: i32) -> Vec<Label> {
        place(marks, width, |it| it.time.as_nanos() as i32).into_iter().filter_map(|it| it.label).collect()
    }

    #[test]
    fn the_more_important_of_two_overlapping_marks_is_labelled() {
        let marks = [
            mark(0, Kind::Command, "Stop-LabHost HV1 -TurnOff"),
            mark(0, Kind::Action, "HV1 loses power"),
            mark(30, Kind::Failure, "HV1 is isolated"),
            mark(400, Kind::Command, "Stop-VM SQL1 -TurnOff"),
        ];
        let texts: Vec<_> = labels(&marks, 400).into_iter().map(|it| it.text).collect();
        assert_eq!(texts, ["HV1 loses power", "Stop-VM SQL1"]);
    }

    #[test]
    fn labels_neither_overlap_nor_leave_the_slider() {
        let kinds = [Kind::Recovery, Kind::Action, Kind::Failure];
        let marks: Vec<_> = (0..100).map(|at| mark(at * 7, kinds[at as usize % 3], "SQL1 starts")).collect();
        let labels = labels(&marks, 700);
        assert!(labels.len() > 4 && labels.iter().all(|it| it.left >= 0 && it.right <= 700));
        assert!(labels.windows(2).all(|pair| pair[0].right < pair[1].left), "{labels:?}");
    }
}
