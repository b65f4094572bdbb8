//! Long lists, a page at a time.

use yew::prelude::*;

use super::{button, write_state};

/// The page that each list shows, from 0.
#[derive(Default)]
pub(super) struct Pages(Vec<(&'static str, usize)>);

impl Pages {
    pub(super) fn clear(&mut self) {
        self.0.clear();
    }

    pub(super) fn clear_except(&mut self, list: &str) {
        self.0.retain(|(name, _)| *name == list);
    }

    /// The visible items, and the buttons that lead to the others.
    pub(super) fn of<'a, T>(&self, list: &'static str, items: &'a [T], size: usize) -> (&'a [T], Html) {
        let count = items.len().div_ceil(size);
        if count < 2 {
            return (items, Html::default());
        }
        let page = self.0.iter().find(|(name, _)| *name == list).map_or(0, |(_, page)| *page).min(count - 1);
        let (from, to) = (page * size, items.len().min((page + 1) * size));
        let words = format!("{} to {to} of {}", from + 1, items.len());
        (&items[from..to], render_page_buttons(list, words, [(page + count - 1) % count, (page + 1) % count]))
    }

    fn turn_to(&mut self, list: &'static str, page: usize) {
        self.0.retain(|(name, _)| *name != list);
        self.0.push((list, page));
    }
}

fn render_page_buttons(list: &'static str, words: String, [previous, next]: [usize; 2]) -> Html {
    let turn =
        |label, page| button(label, move || write_state(|state| state.pages.turn_to(list, page))).html();
    html! {
        <div class="own-tools" role="group" aria-label={format!("Pages of {list}")}>
            { turn("Previous", previous) }{ turn("Next", next) }<span class="quiet" role="status">{ words }</span>
        </div>
    }
}
