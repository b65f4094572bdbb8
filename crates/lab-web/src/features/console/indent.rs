//! Edits that indent.

use std::ops::Range;

use super::field::Edit;

pub(super) const INDENT: &str = "    ";

/// The start of the line that holds this byte.
pub(super) fn line_start(text: &str, at: usize) -> usize {
    text[..at].rfind('\n').map_or(0, |end| end + 1)
}

/// A line end, and the indent of the line before it, which an opening bracket deepens.
pub(super) fn line_break(before: &str) -> String {
    let line = &before[line_start(before, before.len())..];
    let deeper = if line.trim_end().ends_with(['{', '(']) { INDENT } else { "" };
    ["\n", &line[..line.len() - line.trim_start().len()], deeper].concat()
}

/// Moves the lines that a selection touches to the right or to the left.
pub(super) fn shift(text: &str, selection: &Range<usize>, is_right: bool) -> Edit {
    // A selection of whole lines ends at the start of the next one.
    let last = selection.end - usize::from(text[selection.clone()].ends_with('\n'));
    let range = line_start(text, selection.start)..text[last..].find('\n').map_or(text.len(), |at| last + at);
    let shifted = |line: &str| match line {
        "" => String::new(),
        _ if is_right => [INDENT, line].concat(),
        _ => remove_one_indent(line).to_owned(),
    };
    Edit { text: text[range.clone()].split('\n').map(shifted).collect::<Vec<_>>().join("\n"), range }
}

/// A closing bracket that begins a line goes back one level, unless the line stands further left already.
pub(super) fn close(text: &str, caret: usize, bracket: &str) -> Option<Edit> {
    let start = line_start(text, caret);
    let (blanks, above) = (&text[start..caret], text[..start].lines().next_back()?);
    let is_as_deep = above.starts_with(blanks) || above.trim_end().ends_with(['{', '(']);
    let is_due = !blanks.is_empty() && blanks.trim().is_empty() && is_as_deep;
    let is_deeper_above = above.strip_prefix(blanks).is_some_and(|rest| rest.starts_with([' ', '\t']));
    (is_due && !is_deeper_above)
        .then(|| Edit { range: start..caret, text: [remove_one_indent(blanks), bracket].concat() })
}

fn remove_one_indent(line: &str) -> &str {
    let blanks = line.bytes().take(INDENT.len()).take_while(|byte| *byte == b' ').count();
    line.strip_prefix('\t').unwrap_or(&line[blanks..])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_new_line_keeps_the_indent_and_adds_a_level_after_a_bracket() {
        assert_eq!(["a", "a\n\tb", "  if (1) { "].map(line_break), ["\n", "\n\t", "\n      "]);
    }

    #[test]
    fn indent_and_outdent_apply_to_whole_lines() {
        assert_eq!(shift("a\n\nb\nc", &(1..5), true), Edit { range: 0..4, text: "    a\n\n    b".into() });
        assert_eq!(shift("      a\n\tb\n c", &(3..12), false).text, "  a\nb\nc");
    }

    #[test]
    fn closing_bracket_outdents_once() {
        let closed = |text: &str| close(text, text.len(), "}").map(|edit| edit.text);
        assert_eq!(["{\n    ", "    a\n    "].map(closed), [Some("}".into()), Some("}".into())]);
        assert_eq!(["        a\n    ", "a\n  b", "  "].map(closed), [None, None, None]);
    }
}
