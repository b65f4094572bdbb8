//! The characters that one place of a pattern accepts.

use crate::dotnet::text::character::{is_punctuation, is_separator, is_symbol, lower, upper};

pub(super) enum Part {
    Range(char, char),
    /// A test, and the answer that it must give.
    Kind(fn(char) -> bool, bool),
}

#[derive(Default)]
pub(super) struct Set {
    pub(super) parts: Vec<Part>,
    pub(super) negated: bool,
    pub(super) ignores_case: bool,
    /// `[a-z-[aeiou]]`.
    pub(super) without: Option<Box<Set>>,
}

impl Set {
    pub(super) fn holds(&self, c: char) -> bool {
        let listed = |c: char| {
            self.parts.iter().any(|part| match *part {
                Part::Range(first, last) => first <= c && c <= last,
                Part::Kind(test, wanted) => test(c) == wanted,
            })
        };
        let found = listed(c) || (self.ignores_case && (listed(lower(c)) || listed(upper(c))));
        found != self.negated && !self.without.as_ref().is_some_and(|set| set.holds(c))
    }

    pub(super) fn size(&self) -> usize {
        self.parts.len() + self.without.as_ref().map_or(0, |set| set.size())
    }
}

pub(super) fn is_word(c: char) -> bool {
    c == '_' || c.is_alphanumeric()
}

/// `\p{name}`, as far as it can be told without Unicode tables of our own.
pub(super) fn category(name: &str) -> Option<fn(char) -> bool> {
    Some(match name {
        "L" => char::is_alphabetic,
        "Lu" => char::is_uppercase,
        "Ll" => char::is_lowercase,
        "N" | "Nd" => char::is_numeric,
        "P" => is_punctuation,
        "S" => is_symbol,
        "Z" | "Zs" => is_separator,
        "C" | "Cc" => char::is_control,
        "M" | "Mn" => |c| ('\u{300}'..'\u{370}').contains(&c),
        "IsBasicLatin" => |c| c.is_ascii(),
        _ => return None,
    })
}
