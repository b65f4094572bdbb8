//! Errors and gaps at their lines.

use std::rc::Rc;

use lab_shell::Span;

/// A place in a script, as the script was when it ran.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Place {
    pub(crate) script: Rc<str>,
    pub(super) text: Rc<str>,
    /// Both count from 1.
    pub(crate) line: usize,
    pub(crate) column: usize,
    line_text: Rc<str>,
    line_count: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Kind {
    Error,
    Gap,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Mark {
    pub(crate) kind: Kind,
    pub(crate) message: String,
    pub(crate) place: Place,
}

impl Place {
    /// `None` if the span belongs to another text, such as that of a function from an earlier command.
    pub(crate) fn new(script: Rc<str>, text: Rc<str>, span: Span) -> Option<Place> {
        let (line, column) = line_and_column(text.get(..span.start as usize)?);
        let line_text = text.split('\n').nth(line - 1).filter(|_| line == span.line as usize)?.trim().into();
        Some(Place { line_count: text.split('\n').count(), script, text, line, column, line_text })
    }

    /// After a selection has run, the rest of its line counts too.
    pub(super) fn take_whole_line(&mut self, script: &str) {
        if let Some(line) = script.split('\n').nth(self.line - 1).filter(|it| it.contains(&*self.line_text)) {
            self.line_text = line.trim().into();
        }
    }

    /// The mark's line in a later version of the script; `None` once that line has been edited.
    fn line_in(&self, lines: &[&str]) -> Option<usize> {
        self.nearest_line(lines, |line| line.trim() == &*self.line_text)
    }

    /// The mark's line in a later version of the script, even if text was added to that line.
    pub(super) fn line_within(&self, lines: &[&str]) -> Option<usize> {
        self.nearest_line(lines, |line| line.contains(&*self.line_text))
    }

    fn nearest_line(&self, lines: &[&str], fits: impl Fn(&str) -> bool) -> Option<usize> {
        let moved = self.line_count.abs_diff(lines.len());
        let mut near = (0..=moved).flat_map(|by| [self.line + by, self.line.saturating_sub(by)]);
        near.find(|line| line.checked_sub(1).and_then(|at| lines.get(at)).is_some_and(|it| fits(it)))
    }
}

/// The position at the end of a text.
pub(super) fn line_and_column(before: &str) -> (usize, usize) {
    (before.split('\n').count(), before.rsplit('\n').next().unwrap_or_default().chars().count() + 1)
}

/// The byte at a position, or the nearest one.
pub(super) fn offset(text: &str, line: usize, column: usize) -> usize {
    let start: usize = text.split_inclusive('\n').take(line - 1).map(str::len).sum();
    start
        + text[start..].chars().take_while(|c| *c != '\n').take(column - 1).map(char::len_utf8).sum::<usize>()
}

/// The marks that still have a line in this script, moved to that line, from the top.
pub(super) fn in_script<'a>(marks: impl Iterator<Item = &'a Mark>, name: &str, text: &str) -> Vec<Mark> {
    let lines: Vec<&str> = text.split('\n').collect();
    let mut found: Vec<Mark> = Vec::new();
    for mark in marks.filter(|mark| mark.place.script.eq_ignore_ascii_case(name)) {
        let Some(line) = mark.place.line_in(&lines) else { continue };
        if !found.iter().any(|other| other.place.line == line && other.message == mark.message) {
            let at = found.partition_point(|other| (other.place.line, other.kind) <= (line, mark.kind));
            found.insert(at, Mark { place: Place { line, ..mark.place.clone() }, ..mark.clone() });
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn error_mark_follows_its_line_until_the_line_is_edited() {
        let span = Span { start: 4, end: 5, line: 2, column: 3 };
        let place = Place::new("a.ps1".into(), "a\n  b\nc".into(), span).expect("it is in the text");
        let line_in = |text: &str| place.line_in(&text.split('\n').collect::<Vec<_>>());
        assert_eq!(
            ["x\nb\nc", "new\na\nb\nc", "b\nc", "b\nx\nb"].map(line_in),
            [Some(2), Some(3), Some(1), None]
        );
        assert_eq!(Place::new("a.ps1".into(), "one long line".into(), span), None);
    }

    #[test]
    fn line_and_column_count_characters_and_are_clamped_to_the_text() {
        assert_eq!(line_and_column("a\nüb"), (2, 3));
        assert_eq!([(2, 2), (1, 9), (9, 9)].map(|(line, column)| offset("a\nüb", line, column)), [4, 1, 5]);
    }
}
