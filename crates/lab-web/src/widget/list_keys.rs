//! Moves the focus in a list: with the arrows, Home and End, or by typing the start of a name.

use std::cell::RefCell;

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// After this pause, a letter begins another name.
const TYPING_PAUSE_MS: f64 = 1_500.0;

thread_local! {
    /// The letters so far, and the time of the last.
    static TYPED: RefCell<(String, f64)> = const { RefCell::new((String::new(), 0.0)) };
}

/// The index to which the key leads from the focused one. A key that leads somewhere has no other effect.
/// `is_shortcut` tells the keys that cannot begin a name.
pub(crate) fn goal(
    event: &KeyboardEvent,
    at: Option<usize>,
    names: &[String],
    is_shortcut: fn(&str) -> bool,
) -> Option<usize> {
    let (key, last) = (event.key(), names.len().checked_sub(1)?);
    let (letters, time) = TYPED.take();
    let mut typed = if event.time_stamp() - time < TYPING_PAUSE_MS { letters } else { String::new() };
    let goal = match key.as_str() {
        _ if event.ctrl_key() || event.alt_key() || event.meta_key() => return None,
        "ArrowDown" | "ArrowRight" => at.map_or(0, |at| last.min(at + 1)),
        "ArrowUp" | "ArrowLeft" => at.map_or(last, |at| at.saturating_sub(1)),
        "Home" => 0,
        "End" => last,
        "Shift" => {
            TYPED.set((typed, time));
            return None;
        }
        letter if letter.chars().count() == 1 => {
            let counts = letter.chars().all(char::is_alphanumeric);
            if typed.is_empty() && (!counts || is_shortcut(letter)) {
                return None;
            }
            typed.extend(counts.then(|| letter.to_ascii_lowercase()));
            let goal = if counts { find(&typed, at, names).or(at) } else { at };
            TYPED.set((typed, event.time_stamp()));
            goal?
        }
        _ => return None,
    };
    event.prevent_default();
    event.stop_propagation();
    Some(goal)
}

/// Only the letters and digits of a name count. One letter again leads to the next name with it.
fn find(typed: &str, at: Option<usize>, names: &[String]) -> Option<usize> {
    let first = typed.chars().next()?;
    let is_one_letter = typed.chars().all(|it| it == first);
    let start = if is_one_letter { &typed[..first.len_utf8()] } else { typed };
    let begins = |name: &String| {
        let letters = name.chars().filter(|it| it.is_alphanumeric()).take(start.len());
        letters.collect::<String>().to_ascii_lowercase().starts_with(start)
    };
    let from = at.map_or(0, |at| at + usize::from(is_one_letter));
    (from..from + names.len()).map(|it| it % names.len()).find(|it| begins(&names[*it]))
}

/// Moves among the visible elements that match `items`, inside the closest element that matches `list`.
pub(crate) fn move_focus(
    event: &KeyboardEvent,
    list: &str,
    items: &str,
    is_shortcut: fn(&str) -> bool,
) -> Option<()> {
    let target =
        event.target_dyn_into::<Element>().filter(|it| it.matches("input, select, textarea") == Ok(false))?;
    let found = target.closest(list).ok()??.query_selector_all(items).ok()?;
    let all = (0..found.length()).filter_map(|at| found.get(at)).map(JsCast::unchecked_into::<HtmlElement>);
    let is_folded = |it: &HtmlElement| {
        it.matches("details:not([open]) > :not(summary), details:not([open]) > :not(summary) *") == Ok(true)
    };
    let shown: Vec<HtmlElement> = all.filter(|it| it.offset_width() > 0 && !is_folded(it)).collect();
    let names: Vec<String> = shown.iter().map(|it| it.text_content().unwrap_or_default()).collect();
    let at = shown.iter().position(|it| **it == target);
    shown[goal(event, at, &names, is_shortcut)?].focus().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn letters_lead_to_the_name_that_they_begin() {
        let names = ["HV1, up", "Heartbeat", "HV2, up", "Cut power to HV2"].map(String::from);
        let from_first = |typed| find(typed, Some(0), &names);
        assert_eq!(
            ["h", "hh", "hv", "hv2", "cutp", "x"].map(from_first),
            [Some(1), Some(1), Some(0), Some(2), Some(3), None]
        );
        assert_eq!(find("h", Some(2), &names), Some(0));
    }
}
