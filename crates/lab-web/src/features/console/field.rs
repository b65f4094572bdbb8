//! A textarea, with its positions in bytes. The browser counts UTF-16 units.

use std::ops::Range;

use wasm_bindgen::JsCast;
use web_sys::{HtmlDocument, HtmlTextAreaElement};
use yew::NodeRef;

use super::indent;

const MANY_LINES: usize = 10;

/// The text and the selection, as they were when it was read.
pub(super) struct Field {
    pub(super) element: HtmlTextAreaElement,
    pub(super) text: String,
    pub(super) selection: Range<usize>,
}

/// A change of a text.
#[derive(Debug, PartialEq)]
pub(super) struct Edit {
    pub(super) range: Range<usize>,
    pub(super) text: String,
}

impl Field {
    pub(super) fn read(node: &NodeRef) -> Option<Field> {
        let element = node.cast::<HtmlTextAreaElement>()?;
        let text = element.value();
        let [start, end] = [element.selection_start(), element.selection_end()]
            .map(|units| byte_offset(&text, units.ok().flatten().unwrap_or(u32::MAX)));
        Some(Field { element, text, selection: start..end })
    }

    pub(super) fn caret(&self) -> usize {
        self.selection.end
    }

    pub(super) fn select(&mut self, range: Range<usize>) {
        let units = |end: usize| self.text.get(..end).unwrap_or(&self.text).encode_utf16().count() as u32;
        // This call cannot fail on a textarea.
        let _ = self.element.set_selection_range(units(range.start), units(range.end));
        self.selection = range;
    }

    /// Replaces the whole text, and puts the caret at its end.
    pub(super) fn set(&mut self, text: &str) {
        self.element.set_value(text);
        self.text = self.element.value();
        self.select(self.text.len()..self.text.len());
    }

    /// Makes a change that Undo takes back, and puts the caret behind it.
    pub(super) fn edit(&mut self, Edit { range, text }: Edit) {
        let (Some(before), Some(after)) = (self.text.get(..range.start), self.text.get(range.end..)) else {
            return;
        };
        let (wanted, caret) = ([before, &text, after].concat(), range.start + text.len());
        self.select(range);
        if self.element.focus().is_ok() {
            insert_text(&text);
        }
        if self.element.value() != wanted {
            self.element.set_value(&wanted);
        }
        self.text = wanted;
        self.select(caret..caret);
    }

    pub(super) fn break_line(&mut self) {
        let text = indent::line_break(&self.text[..self.selection.start]);
        self.edit(Edit { range: self.selection.clone(), text });
    }

    /// Types a closing bracket further left, if it ends a level of indent. Returns whether it did.
    pub(super) fn outdent_closing_bracket(&mut self, bracket: &str) -> bool {
        let edit = indent::close(&self.text, self.caret(), bracket).filter(|_| self.selection.is_empty());
        edit.map(|edit| self.edit(edit)).is_some()
    }
}

/// Types over the selection in the field that has the focus. The command is deprecated, but nothing else keeps the
/// browser's undo list.
fn insert_text(text: &str) {
    let document: HtmlDocument = gloo::utils::document().unchecked_into();
    let run = |command, value: &str| {
        document.exec_command_with_show_ui_and_value(command, false, value) == Ok(true)
    };
    // Chromium lays the field out again for each line of a plain text, which takes minutes for a long script.
    if text.lines().nth(MANY_LINES).is_none() || !run("insertHTML", &lab_text::html::escape(text)) {
        run("insertText", text);
    }
}

fn byte_offset(text: &str, utf16_units: u32) -> usize {
    let mut units = 0;
    for (at, c) in text.char_indices() {
        if units >= utf16_units {
            return at;
        }
        units += c.len_utf16() as u32;
    }
    text.len()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn utf16_caret_positions_convert_to_byte_offsets() {
        assert_eq!([0, 2, 4, 9].map(|units| byte_offset("aé😀b", units)), [0, 3, 7, 8]);
    }
}
