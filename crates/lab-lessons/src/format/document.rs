//! What lessons and causes have in common: fields between two `---` lines, then text with fenced blocks.

use crate::format::lesson::{LessonError, Text};

pub(crate) const FENCE: &str = "```";

pub(crate) type Read<T = ()> = Result<T, LessonError>;
pub(crate) type Lines<'a, 'b> = &'a mut dyn Iterator<Item = (usize, &'b str)>;

/// A file's fields and blocks, in their order. The text between the blocks is a comment.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Document {
    pub fields: Vec<Part>,
    pub blocks: Vec<Part>,
}

/// A field or a block.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Part {
    /// Its line in the file, from 1.
    pub line: usize,
    /// In lower case.
    pub name: String,
    /// What follows the name on that line.
    pub label: String,
    /// The lines of a block.
    pub body: String,
}

impl Document {
    /// # Errors
    /// When the header or a block is malformed.
    pub fn read(text: &str) -> Read<Self> {
        let (source, mut document) = (normalised(text), Self::default());
        let mut lines = numbered_lines(&source);
        read_head(&mut lines, &mut |line, _, name, value| {
            document.fields.push(Part {
                line,
                name: name.to_lowercase(),
                label: value.into(),
                ..Part::default()
            });
            Ok(())
        })?;
        while let Some((line, text)) = lines.next() {
            if let Some(opening) = text.trim_start().strip_prefix(FENCE) {
                let (name, label) = split_opening(opening);
                let body = read_block(line, &name, &mut lines)?.text;
                document.blocks.push(Part { line, name, label: label.into(), body });
            }
        }
        Ok(document)
    }
}

/// Without what editors add: byte order marks, carriage returns and non-breaking spaces.
pub(crate) fn normalised(text: &str) -> String {
    text.replace(['\u{feff}', '\u{1a}', '\r'], "").replace('\u{a0}', " ")
}

/// The lines from the first one that is not empty.
pub(crate) fn numbered_lines(source: &str) -> impl Iterator<Item = (usize, &str)> {
    (1..).zip(source.lines().map(str::trim_end)).skip_while(|(_, line)| line.is_empty())
}

/// Gets the number and the text of a line, and the name and the value of its field.
type SetField<'a> = &'a mut dyn FnMut(usize, &str, &str, &str) -> Result<(), String>;

/// Returns the number of the line that closes the header.
pub(crate) fn read_head(lines: Lines<'_, '_>, set_field: SetField<'_>) -> Read<usize> {
    let fail = |line, message| Err(LessonError::new(line, "head", message));
    let is_rule = |line: &str| !line.is_empty() && line.chars().all(|letter| "-–—".contains(letter));
    if !lines.next().is_some_and(|(_, line)| is_rule(line)) {
        let message =
            "The file must begin with a line of three hyphens, followed by fields such as 'title: My title'.";
        return fail(1, message);
    }
    for (number, line) in lines {
        match without_comment(line).split_once(':') {
            _ if is_rule(line) => return Ok(number),
            _ if line.is_empty() || line.starts_with('#') => (),
            Some((field, value)) => set_field(number, line, field.trim(), value.trim())
                .map_err(|message| LessonError::new(number, field.trim(), message))?,
            None => {
                let message = "Write 'field: value' here, or end the header with a line of three hyphens.";
                return fail(number, message);
            }
        }
    }
    fail(1, "The header is not closed. Close it with a line of three hyphens.")
}

/// The name of a block in lower case, and its label.
pub(crate) fn split_opening(opening: &str) -> (String, &str) {
    let opening = without_comment(opening);
    let (name, label) = opening.split_at(opening.find([' ', ':']).unwrap_or(opening.len()));
    (name.to_lowercase(), label.trim())
}

/// The lines up to the closing fence.
pub(crate) fn read_block(opened: usize, kind: &str, lines: Lines<'_, '_>) -> Read<Text> {
    let mut body = Text::default();
    for (number, line) in lines {
        match line.trim_start().strip_prefix(FENCE) {
            Some("") if body.text.is_empty() => {
                return Err(LessonError::new(opened, kind, "The block is empty. Fill it or remove it."));
            }
            Some("") => return Ok(body),
            Some(_) => break,
            None => body.push(number, line),
        }
    }
    Err(LessonError::new(opened, kind, "The block is not closed. Close it with a line of three backticks."))
}

/// `key: value`. The key is in lower case, because Word capitalises the first word of a line.
pub(crate) fn split_key_value(line: &str) -> Option<(String, &str)> {
    line.split_once(':').map(|(key, value)| (key.trim().to_lowercase(), value.trim()))
}

fn without_comment(line: &str) -> &str {
    line.split(" # ").next().unwrap_or_default().trim()
}
