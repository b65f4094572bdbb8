//! Values of Windows' enumerations: a node's state is the word `Up` and the number 0 at once.

use std::fmt;

use super::number::{to_int, to_number};
use super::{Value, same_name};

/// The words of one enumeration with their numbers.
#[derive(Debug)]
pub struct Words {
    /// Its name in .NET.
    pub name: &'static str,
    /// Each word with its number, by number.
    pub words: &'static [(&'static str, i64)],
}

/// One value of an enumeration.
#[derive(Clone, Copy, Debug)]
pub struct Word {
    of: &'static Words,
    word: &'static str,
    number: i64,
}

impl Words {
    /// The value with this word. A word that Windows does not have stays text.
    pub fn value(&'static self, word: &str) -> Value {
        let found = self.words.iter().find(|(known, _)| *known == word);
        found.map_or_else(
            || word.into(),
            |(word, number)| Value::Word(Word { of: self, word, number: *number }),
        )
    }
}

impl Word {
    /// The name of its enumeration.
    pub fn enumeration(self) -> &'static str {
        self.of.name
    }

    /// Its word.
    pub fn word(self) -> &'static str {
        self.word
    }

    /// Its number.
    pub fn number(self) -> i64 {
        self.number
    }

    /// The number of what it is compared with: a number, the text of one, or a word of the same enumeration.
    pub fn number_of(self, other: &Value) -> Option<i64> {
        let text = match other {
            Value::Word(word) => word.word,
            Value::Str(text) => text.trim(),
            Value::Int(_) | Value::Float(_) | Value::Bool(_) => return to_int(other),
            _ => return None,
        };
        let known = self.of.words.iter().find(|(word, _)| same_name(word, text));
        known.map(|(_, number)| *number).or_else(|| match to_number(&text.into()) {
            Some(Value::Int(number)) if !text.is_empty() => Some(number),
            _ => None,
        })
    }
}

impl fmt::Display for Word {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.word)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    static LIGHTS: Words = Words { name: "Lights", words: &[("Off", 0), ("On", 1), ("Blinking", 7)] };

    fn check(word: &str, other: impl Into<Value>, expected: Option<i64>) {
        let Value::Word(word) = LIGHTS.value(word) else { panic!("{word} is one of them") };
        assert_eq!(word.number_of(&other.into()), expected);
    }

    #[test]
    fn a_word_is_compared_by_word_and_by_number() {
        check("On", "on", Some(1));
        check("On", 1_i64, Some(1));
        check("On", "7", Some(7));
        check("On", "Dim", None);
        check("On", "", None);
    }

    #[test]
    fn a_word_that_the_enumeration_lacks_stays_text() {
        assert!(matches!(LIGHTS.value("Dim"), Value::Str(_)));
    }
}
