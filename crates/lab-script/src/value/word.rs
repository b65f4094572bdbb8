//! Values of Windows' enumerations: a node's state is the word `Up` and the number 0 at once.

use std::fmt;
use std::rc::Rc;

use super::number::to_int;
use super::{Value, same_name};

/// The words of one enumeration with their numbers.
#[derive(Debug)]
pub struct Words {
    /// The .NET type name.
    pub name: &'static str,
    /// Each word with its number, by number.
    pub words: &'static [(&'static str, i64)],
}

/// An enumeration that is built in, or that a script declares.
#[derive(Clone, Debug)]
pub(crate) enum Enumeration {
    Fixed(&'static Words),
    /// See [`Words::former_text`].
    FormerText(&'static Words),
    Declared(Rc<Declared>),
}

#[derive(Debug)]
pub(crate) struct Declared {
    name: String,
    words: Vec<(Rc<str>, i64)>,
    is_flags: bool,
}

/// One value of an enumeration.
#[derive(Clone, Debug)]
pub struct Word {
    pub(crate) of: Enumeration,
    number: i64,
}

impl Words {
    /// The value with this word. A word that Windows does not have stays text.
    pub fn value(&'static self, word: &str) -> Value {
        let found = self.words.iter().find(|(known, _)| *known == word);
        found.map_or_else(|| word.into(), |(_, number)| self.numbered(*number))
    }

    /// The same for a property that was released as text. It stays text in JSON and tables, and keeps `+` and the methods of text.
    pub fn former_text(&'static self, word: &str) -> Value {
        let of = Enumeration::FormerText(self);
        of.number(word).map_or_else(|| word.into(), |number| of.value(number))
    }

    /// The value with this number.
    pub fn numbered(&'static self, number: i64) -> Value {
        Enumeration::Fixed(self).value(number)
    }
}

impl Enumeration {
    pub(crate) fn declare(name: &str, mut words: Vec<(Rc<str>, i64)>, is_flags: bool) -> Enumeration {
        crate::ops::sort_by(&mut words, &mut |a, b| (a.1 as u64).cmp(&(b.1 as u64)));
        Enumeration::Declared(Rc::new(Declared { name: name.to_string(), words, is_flags }))
    }

    pub(crate) fn name(&self) -> &str {
        match self {
            Enumeration::Fixed(fixed) | Enumeration::FormerText(fixed) => fixed.name,
            Enumeration::Declared(declared) => &declared.name,
        }
    }

    /// Whether its words combine. .NET names such an enumeration in the plural.
    pub(crate) fn is_flags(&self) -> bool {
        match self {
            Enumeration::Fixed(fixed) | Enumeration::FormerText(fixed) => {
                ["Options", "Attributes", "Styles", "ProtocolType"]
                    .iter()
                    .any(|end| fixed.name.ends_with(end))
            }
            Enumeration::Declared(declared) => declared.is_flags,
        }
    }

    pub(crate) fn words(&self) -> impl DoubleEndedIterator<Item = (&str, i64)> {
        let (fixed, declared) = match self {
            Enumeration::Fixed(fixed) | Enumeration::FormerText(fixed) => (fixed.words, &[][..]),
            Enumeration::Declared(declared) => (&[][..], &declared.words[..]),
        };
        fixed.iter().copied().chain(declared.iter().map(|(word, number)| (&**word, *number)))
    }

    pub(crate) fn value(&self, number: i64) -> Value {
        Value::Word(Word { of: self.clone(), number })
    }

    pub(crate) fn word(&self, number: i64) -> Option<&str> {
        self.words().find(|(_, known)| *known == number).map(|(word, _)| word)
    }

    pub(crate) fn number(&self, word: &str) -> Option<i64> {
        self.words().find(|(known, _)| same_name(known, word)).map(|(_, number)| number)
    }

    /// Reads a number, a word, or several words with commas between them.
    pub(crate) fn parse(&self, text: &str) -> Option<i64> {
        let words = || text.split(',').try_fold(0, |all, word| Some(all | self.number(word.trim())?));
        text.trim().parse().ok().or_else(words)
    }
}

impl Word {
    pub(crate) fn was_text(&self) -> bool {
        matches!(self.of, Enumeration::FormerText(_))
    }

    /// Whether `+` appends this to its word, where PowerShell would fail.
    pub(crate) fn appends(&self, other: &Value) -> bool {
        self.was_text() && other.as_str().is_some() && self.number_of(other).is_none()
    }

    pub(crate) fn enumeration(&self) -> &str {
        self.of.name()
    }

    /// The value's name, or an empty string if no single name has this number.
    pub fn word(&self) -> &str {
        self.of.word(self.number).unwrap_or_default()
    }

    pub fn number(&self) -> i64 {
        self.number
    }

    /// The number of what it is compared with: a number, the text of one, or a word of the same enumeration.
    pub fn number_of(&self, other: &Value) -> Option<i64> {
        match other {
            Value::Word(word) if word.enumeration() == self.enumeration() => Some(word.number),
            Value::Word(word) => self.of.number(word.word()),
            Value::Str(text) => self.of.parse(text),
            Value::Null => None,
            _ => to_int(other),
        }
    }

    fn flags(&self) -> Option<String> {
        let (mut rest, mut words) = (self.number, Vec::new());
        for (word, bits) in self.of.words().rev() {
            if bits != 0 && rest & bits == bits {
                rest &= !bits;
                words.insert(0, word);
            }
        }
        (self.of.is_flags() && rest == 0 && !words.is_empty()).then(|| words.join(", "))
    }
}

impl fmt::Display for Word {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.of.word(self.number) {
            Some(word) => f.write_str(word),
            None => f.write_str(&self.flags().unwrap_or_else(|| self.number.to_string())),
        }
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
    fn enum_value_compares_by_name_and_by_number() {
        check("On", "on", Some(1));
        check("On", 1_i64, Some(1));
        check("On", "7", Some(7));
        check("On", "Dim", None);
        check("On", "", None);
    }

    #[test]
    fn unknown_enum_name_stays_text() {
        assert!(matches!(LIGHTS.value("Dim"), Value::Str(_)));
    }
}
