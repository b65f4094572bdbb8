//! Removes what terminals and mails add to a line.

use std::borrow::Cow;

use anstream::adapter::strip_str;

/// PowerShell 7 colours titles, and web pages and mails insert no-break spaces.
pub(crate) fn without_colours(text: &str) -> Cow<'_, str> {
    if !text.contains('\u{1b}') && !text.contains('\u{a0}') {
        return text.into();
    }
    // Line by line, because an escape without an end would take the rest of the text with it.
    let lines = Vec::from_iter(text.split('\n').map(|line| strip_str(line).to_string()));
    lines.join("\n").replace('\u{a0}', " ").into()
}

/// Removes the marks with which a mail or a script quotes a line.
pub(crate) fn without_margin<'a>(line: &'a str, marks: &[char]) -> &'a str {
    let margin = line.len() - line.trim_start_matches(|c| marks.contains(&c) || c == ' ' || c == '\t').len();
    let Some(mark) = line[..margin].rfind(marks) else { return line };
    let text = &line[mark + 1..];
    // A comment may be drawn as a box.
    let text = text.strip_suffix(" #").unwrap_or(text);
    text.strip_prefix(' ').unwrap_or(text)
}

#[cfg(test)]
mod tests {
    #[test]
    fn removing_an_escape_sequence_keeps_the_surrounding_text() {
        let pasted = "\x1b[32;1mName\x1b[0m\tTür\n\x1b[Kitem\n\x1b]0;title\nlast\n";
        assert_eq!(super::without_colours(pasted), "Name\tTür\nitem\n\nlast\n");
    }
}
