//! What was entered at the prompt, in any lab. It outlasts a reload.

use std::cell::RefCell;

use super::record;
use crate::platform::storage;

const KEY: &str = "history-1";
const MAX_KEPT: usize = 200;
const MAX_KEPT_BYTES: usize = 100_000;
/// A longer text would push out too many others.
const MAX_ENTRY_BYTES: usize = 25_000;
/// A line with one of these is not stored. The first five are those that PSReadLine leaves out of its file.
const SENSITIVE: [&str; 8] =
    ["password", "asplaintext", "token", "apikey", "secret", "accesskey", "$pass", "$pw"];

thread_local! {
    /// Oldest first.
    static ENTERED: RefCell<Vec<String>> = RefCell::new(load());
}

/// A position in the history.
#[derive(Clone, Default)]
pub(super) struct HistoryCursor {
    /// The number of entries between it and the text that is being typed.
    back: usize,
    typed: String,
}

impl HistoryCursor {
    pub(super) fn is_on_entry(&self) -> bool {
        self.back > 0
    }

    /// Returns the text to show instead of `shown`; `None` at either end.
    pub(super) fn step(&mut self, is_older: bool, shown: &str) -> Option<String> {
        ENTERED.with_borrow(|entered| self.step_in(entered, is_older, shown))
    }

    fn step_in(&mut self, entered: &[String], is_older: bool, shown: &str) -> Option<String> {
        let back = if is_older { self.back + 1 } else { self.back.checked_sub(1)? };
        let at = entered.len().checked_sub(back)?;
        if std::mem::replace(&mut self.back, back) == 0 {
            self.typed = shown.to_owned();
        }
        Some(entered.get(at).unwrap_or(&self.typed).clone())
    }
}

pub(super) fn add(text: &str) {
    if text.trim().is_empty() {
        return;
    }
    ENTERED.with_borrow_mut(|entered| push(entered, text));
    // Another tab may have stored lines meanwhile.
    let mut stored = load();
    push(&mut stored, text);
    // Without storage, the history ends with the page. The autosave tells the user that nothing is kept.
    let _ = storage::save(KEY, &to_store(&stored));
}

fn push(entered: &mut Vec<String>, text: &str) {
    if entered.last().is_none_or(|last| last != text) {
        entered.push(text.to_owned());
    }
}

fn load() -> Vec<String> {
    record::read(&storage::load(KEY).unwrap_or_default()).into_iter().map(str::to_owned).collect()
}

/// The newest entries that fit.
fn to_store(entered: &[String]) -> String {
    let mut room = MAX_KEPT_BYTES;
    let is_kept = |text: &&str| {
        let lower = text.to_ascii_lowercase();
        let is_sensitive = SENSITIVE.iter().any(|word| lower.contains(word));
        !is_sensitive && text.len() <= MAX_ENTRY_BYTES && record::fits(&mut room, text.len())
    };
    let kept: Vec<&str> = entered.iter().rev().map(String::as_str).filter(is_kept).take(MAX_KEPT).collect();
    record::write(kept.into_iter().rev())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn arrow_keys_browse_history_and_return_to_the_draft() {
        let (entered, mut recall) = (["one", "two\n2"].map(String::from), HistoryCursor::default());
        let shown =
            [true, true, true, false, false, false].map(|is_older| recall.step_in(&entered, is_older, "thr"));
        assert_eq!(shown.map(Option::unwrap_or_default), ["two\n2", "one", "", "two\n2", "thr", ""]);
    }

    #[test]
    fn secrets_long_texts_and_old_lines_are_not_stored() {
        let mut entered: Vec<String> = (0..300).map(|number| number.to_string()).collect();
        entered.extend(["$Pwd = 'x'", "Set-ClusterQuorum -AccessKey x"].map(String::from));
        entered.push("x".repeat(MAX_KEPT_BYTES));
        assert_eq!(record::read(&to_store(&entered)), entered[100..300]);
    }
}
