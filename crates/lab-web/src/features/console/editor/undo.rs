//! The earlier texts of a script. The browser loses its own undo list whenever the textarea is rebuilt.

use std::rc::Rc;

use super::super::field::Edit;

const MAX_STEPS: usize = 200;

#[derive(Clone, Default, PartialEq)]
pub(super) struct Undo {
    past: Vec<Rc<str>>,
    undone: Vec<Rc<str>>,
    /// The byte at which the word ends that is being typed. A word is one step.
    word_end: Option<usize>,
}

impl Undo {
    pub(super) fn record(&mut self, before: &Rc<str>, after: &str) {
        let Edit { range, text } = difference(before, after);
        let is_letter = range.is_empty() && text.chars().count() == 1;
        let continues_word = is_letter && self.word_end == Some(range.start) && !text.trim().is_empty();
        if !continues_word {
            self.past.drain(..self.past.len().saturating_sub(MAX_STEPS - 1));
            self.past.push(before.clone());
        }
        self.word_end = is_letter.then_some(range.start + text.len());
        self.undone.clear();
    }

    /// The text one step back or forward from `now`.
    pub(super) fn step(&mut self, is_back: bool, now: &Rc<str>) -> Option<Rc<str>> {
        let (from, to) =
            if is_back { (&mut self.past, &mut self.undone) } else { (&mut self.undone, &mut self.past) };
        let text = from.pop()?;
        to.push(now.clone());
        self.word_end = None;
        Some(text)
    }
}

/// The smallest single edit that turns one text into the other.
pub(super) fn difference(before: &str, after: &str) -> Edit {
    fn common_length(pairs: impl Iterator<Item = (char, char)>) -> usize {
        pairs.take_while(|(one, other)| one == other).map(|(letter, _)| letter.len_utf8()).sum()
    }
    let start = common_length(before.chars().zip(after.chars()));
    let tail = common_length(before[start..].chars().rev().zip(after[start..].chars().rev()));
    Edit { range: start..before.len() - tail, text: after[start..after.len() - tail].to_owned() }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn undo_and_redo_treat_a_typed_word_as_one_step() {
        let (mut undo, mut text) = (Undo::default(), Rc::from(""));
        for typed in ["ü", "üb", "üb ", "üb c", "pasted"] {
            undo.record(&text, typed);
            text = typed.into();
        }
        let texts = [true, true, true, true, false].map(|is_back| {
            text = undo.step(is_back, &text).unwrap_or_else(|| text.clone());
            text.to_string()
        });
        assert_eq!(texts, ["üb c", "üb", "", "", "üb"]);
    }
}
