//! Names that users choose. They are cheap to clone, and case-insensitive as in Windows.

use std::fmt;
use std::sync::Arc;

/// The name of a host, VM, network, LUN and so on.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Name(Arc<str>);

impl Name {
    /// Longest name accepted anywhere in the lab, in characters.
    pub const MAX_CHARS: usize = 64;

    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// Compares without case.
    pub fn is(&self, other: &str) -> bool {
        // Compare from the end: similar names share a prefix and differ in their final number.
        self.0.len() == other.len()
            && self.0.chars().rev().map(lower_case).eq(other.chars().rev().map(lower_case))
    }

    /// True for a name that can be shown, typed and shared: not blank, not too long, no control characters.
    pub fn is_usable(&self) -> bool {
        let is_short = self.0.chars().count() <= Self::MAX_CHARS;
        is_short && !self.0.trim().is_empty() && !self.0.chars().any(char::is_control)
    }
}

/// A sorted multiset of names, for fast lookup. It ignores case and surrounding spaces.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Names(crate::Shared<Vec<Name>>);

impl Names {
    pub fn insert(&mut self, name: Name) {
        let (Ok(index) | Err(index)) = self.search(&name);
        self.0.insert(index, name);
    }

    /// Removes one name that matches `name`.
    pub fn remove(&mut self, name: &Name) {
        if let Ok(index) = self.search(name) {
            self.0.remove(index);
        }
    }

    /// A name that matches `name`.
    pub fn like(&self, name: &Name) -> Option<&Name> {
        self.0.get(self.search(name).ok()?)
    }

    /// Sorts by length first, so that numbered names are appended at the end.
    fn search(&self, name: &Name) -> Result<usize, usize> {
        let name = name.0.trim_ascii();
        self.0.binary_search_by(|other| {
            let other = other.0.trim_ascii();
            other
                .len()
                .cmp(&name.len())
                .then_with(|| other.chars().map(lower_case).cmp(name.chars().map(lower_case)))
        })
    }
}

/// The lower case of Western European, Greek and Russian letters. The tables of all Unicode are too large for the page.
fn lower_case(letter: char) -> u32 {
    let is_capital = matches!(letter, 'A'..='Z' | 'À'..='Ö' | 'Ø'..='Þ' | 'Α'..='Ω' | 'А'..='Я');
    u32::from(letter) + if is_capital { 32 } else { 0 }
}

impl From<&str> for Name {
    fn from(text: &str) -> Self {
        Self(text.into())
    }
}

impl From<String> for Name {
    fn from(text: String) -> Self {
        Self(text.into())
    }
}

impl fmt::Display for Name {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(&self.0)
    }
}

impl fmt::Debug for Name {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Debug::fmt(&self.0, f)
    }
}

impl AsRef<str> for Name {
    fn as_ref(&self) -> &str {
        self.as_str()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_case_insensitive() {
        assert!(Name::from("HV1").is("hv1"));
        assert!(Name::from("BÜRO Ω Я").is("büro ω я"));
        assert!(!Name::from("HV1").is("HV2"));
    }

    #[test]
    fn name_is_found_until_its_last_duplicate_is_removed() {
        let mut names = Names::default();
        for name in ["VM10", "Büro", "vm2", " BÜRO ", "VM1"] {
            names.insert(name.into());
        }
        assert_eq!(names.like(&"VM2 ".into()), Some(&"vm2".into()));
        assert_eq!(names.like(&"VM3".into()), None);
        for is_left in [true, false] {
            names.remove(&"büro".into());
            assert_eq!(names.like(&"Büro".into()).is_some(), is_left);
        }
    }

    #[test]
    fn blank_or_overlong_name_is_invalid() {
        let unusable = ["".to_owned(), "  ".to_owned(), "a\nb".to_owned(), "x".repeat(65)];
        assert!(unusable.into_iter().all(|text| !Name::from(text).is_usable()));
        assert!(Name::from("Public Virtual Network").is_usable());
    }
}
