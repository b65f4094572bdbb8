//! What a screen reader says about the output of a command.

use super::console::{LineKind, OutputBlock};

/// Longer output is only counted. This is about half a minute of speech.
const MOST_BYTES: usize = 500;

#[derive(Default)]
pub(crate) struct Speech {
    /// It stops growing once it is too long.
    text: String,
    lines: usize,
    first_error: Option<String>,
    first_warning: Option<String>,
}

impl Speech {
    pub(crate) fn add(&mut self, blocks: &[OutputBlock]) {
        for block in blocks {
            let lines = block.spoken.as_ref().unwrap_or(&block.text).lines().map(str::trim);
            for line in lines.filter(|it| !it.is_empty()) {
                self.lines += 1;
                match block.kind {
                    LineKind::Error => _ = self.first_error.get_or_insert_with(|| as_sentence(line)),
                    LineKind::Warning => _ = self.first_warning.get_or_insert_with(|| as_sentence(line)),
                    _ => (),
                }
                if self.text.len() <= MOST_BYTES {
                    self.text += &as_sentence(line);
                }
            }
        }
    }

    pub(crate) fn text(&self) -> String {
        match self.lines {
            0 => "Done.".to_owned(),
            _ if self.text.len() <= MOST_BYTES => self.text.trim_end().to_owned(),
            lines => {
                let trouble =
                    self.first_error.as_deref().or(self.first_warning.as_deref()).unwrap_or_default();
                format!("{trouble}The output has {}. Press F2 to read it.", lab_text::counted(lines, "line"))
            }
        }
    }
}

/// A full stop makes the voice pause.
fn as_sentence(line: &str) -> String {
    format!("{line}{} ", if line.ends_with(['.', '?', '!', ':', ',']) { "" } else { "." })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn spoken(blocks: &[(LineKind, &str)]) -> String {
        let mut speech = Speech::default();
        blocks.iter().for_each(|(kind, text)| speech.add(&[OutputBlock::text(*kind, (*text).to_owned())]));
        speech.text()
    }

    #[test]
    fn short_output_is_spoken_whole_and_long_output_only_with_its_error() {
        assert_eq!(spoken(&[(LineKind::Output, "")]), "Done.");
        assert_eq!(
            spoken(&[(LineKind::Output, "Up\n\nDown"), (LineKind::Warning, "Mind this.")]),
            "Up. Down. Mind this."
        );
        let long = "A line of output\n".repeat(40);
        assert_eq!(
            spoken(&[(LineKind::Output, &long), (LineKind::Error, "ERROR: No.\n  Try this.")]),
            "ERROR: No. The output has 42 lines. Press F2 to read it."
        );
    }
}
