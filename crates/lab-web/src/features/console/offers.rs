//! The list of completions, for the prompt and the editor.

use yew::prelude::*;

use super::field::{Edit, Field};
use crate::state::console::Suggestion;

/// Suggestions for a text and the byte offset of the caret.
pub(super) type Complete = Callback<(String, usize), Vec<Suggestion>>;

/// Keys that leave the word, so that the list no longer fits.
const LEAVING: [&str; 6] = ["ArrowLeft", "ArrowRight", "Home", "End", "PageUp", "PageDown"];

/// The list of completions, which is closed while it is empty.
#[derive(Clone, Default)]
pub(super) struct Offers {
    all: Vec<Suggestion>,
    picked: usize,
}

impl Offers {
    /// Opens the list, or completes at once if there is only one way.
    pub(super) fn open(&mut self, field: &mut Field, complete: &Complete) {
        *self = Offers { all: complete.emit((field.text.clone(), field.caret())), picked: 0 };
        if self.all.len() == 1 {
            self.accept(0, field);
        }
    }

    pub(super) fn close(&mut self) {
        self.all.clear();
    }

    /// Follows an edit, as long as the caret stays in the same word.
    pub(super) fn narrow(&mut self, field: &Field, complete: &Complete) {
        let Some(start) = self.start() else { return };
        *self = Offers { all: complete.emit((field.text.clone(), field.caret())), picked: 0 };
        self.all.retain(|offer| offer.replaces.start == start);
        self.picked = self.all.iter().position(|offer| is_typed(offer, field)).unwrap_or(0);
    }

    /// Returns whether the key was for the list.
    pub(super) fn on_key(&mut self, key: &str, field: &mut Field) -> bool {
        let Some(offer) = self.all.get(self.picked) else { return false };
        let count = self.all.len();
        match key {
            "ArrowDown" => self.picked = (self.picked + 1) % count,
            "ArrowUp" => self.picked = (self.picked + count - 1) % count,
            "Escape" => self.close(),
            // After a word that was typed to its end, Enter means what it always does.
            _ if key == "Enter" && is_typed(offer, field) || LEAVING.contains(&key) => {
                self.close();
                return false;
            }
            "Tab" | "Enter" => self.accept(self.picked, field),
            _ => return false,
        }
        true
    }

    pub(super) fn accept(&mut self, number: usize, field: &mut Field) {
        if let Some(offer) = std::mem::take(&mut self.all).get(number) {
            field.edit(Edit { range: offer.replaces.clone(), text: offer.insert.to_string() });
        }
    }

    /// The byte at which the completed word begins.
    pub(super) fn start(&self) -> Option<usize> {
        self.all.first().map(|offer| offer.replaces.start)
    }

    /// The id of the picked entry in the list with this id.
    pub(super) fn active(&self, id: &str) -> Option<String> {
        self.start().map(|_| format!("{id}-{}", self.picked))
    }

    /// For screen readers.
    pub(super) fn spoken(&self) -> Option<String> {
        let offer = self.all.get(self.picked)?;
        Some(format!("{} completions. {}, {}", self.all.len(), offer.insert, offer.note))
    }

    pub(super) fn html(&self, id: &'static str, onpick: &Callback<usize>) -> Html {
        // The field keeps the focus.
        let onmousedown = Callback::from(|event: MouseEvent| event.prevent_default());
        let entry = |(at, offer): (usize, &Suggestion)| {
            html! {
                <li id={format!("{id}-{at}")} role="option" aria-selected={(at == self.picked).to_string()} onclick={onpick.reform(move |_| at)}>
                    <span class="mono">{ &offer.insert }</span><span class="quiet">{ &offer.note }</span>
                </li>
            }
        };
        html! {
            if !self.all.is_empty() {
                <ul {id} role="listbox" class="offers" aria-label="Completions" tabindex="0" {onmousedown}>{ for self.all.iter().enumerate().map(entry) }</ul>
            }
        }
    }
}

fn is_typed(offer: &Suggestion, field: &Field) -> bool {
    field.text.get(offer.replaces.clone()).is_some_and(|word| word.eq_ignore_ascii_case(&offer.insert))
}
