//! The log viewer: the lines of all nodes on one clock, with lanes, filters and the originals.

mod axis;
mod density;
mod export;
mod filters;
mod lanes;
mod list;
mod original;
mod scroller;
mod text;
mod unknown;
mod viewer;

use std::cell::Cell;
use std::time::Duration;

use lab_import::Source;
use yew::prelude::*;

use super::{STATE, State, button, read_state, save_outcome, write_state};
use crate::platform::job::Slice;
use crate::platform::{browser, dom};
pub(super) use viewer::Viewer;

/// A range of at most so many lines gets a low list.
const FEW_LINES: usize = 8;

thread_local! { static IS_WORKING: Cell<bool> = const { Cell::new(false) }; }

pub(super) fn view(state: &State) -> Html {
    let viewer = &state.import.viewer;
    if viewer.log.is_empty() {
        return Html::default();
    }
    let title = if state.import.chosen.is_some() { "The log around this incident" } else { "The whole log" };
    let is_short = viewer.range().len() <= FEW_LINES;
    html! {
        <>
            <section id="log" class={classes!("card", "stack", "log", is_short.then_some("is-short"), viewer.is_busy().then_some("is-busy"))}>
                <div class="card-head"><h2>{ title }</h2><p class="quiet small">{ for viewer.period() }</p>{ lanes::legend() }</div>
                { lanes::view(viewer) }
                { filters::view(viewer) }
                <div class="log-body">
                    <progress id="log-progress" class="wide" max="1000" aria-label="Searching" />
                    <list::List />
                    if viewer.opened().is_some() { <original::Original /> }
                </div>
                <div class="card-head">
                    <p id="log-help" class="quiet small">{ "Click a line or press Enter to see it in its file. Click a lane, or press ← and → on it, to go to that time." }</p>
                    if !viewer.hits.is_empty() { { button("Save these lines", export::save).html() } }
                </div>
                { save_outcome(state) }
            </section>
            { unknown::view(state) }
        </>
    }
}

/// Selects a line in the list, and takes the user there.
pub(super) fn jump_to(source: &Source) {
    match read_state(|state| state.import.viewer.log.index_of(source)) {
        Some(index) => update(|viewer| viewer.select_even_if_hidden(index)),
        None => write_state(|state| state.saved = Some(Err("That line is not loaded in the viewer.".into()))),
    }
    focus_list();
}

pub(super) fn focus_list() {
    dom::focus_id("log-lines");
    dom::by_id("log").inspect(|card| card.scroll_into_view());
}

/// Runs the viewer's search in slices. It is no `Job`, because typing must not cancel the replay.
pub(super) fn start_work() {
    if IS_WORKING.replace(true) {
        return;
    }
    yew::platform::spawn_local(async {
        let store = STATE.with(Clone::clone);
        while let Some(permille) = store.write_silently(work_for_a_slice) {
            dom::set_attribute("log-progress", "value", &permille.to_string());
            browser::yield_for(Duration::ZERO).await;
        }
        IS_WORKING.set(false);
        store.announce();
    });
}

fn work_for_a_slice(State { import, .. }: &mut State) -> Option<u32> {
    let slice = Slice::new();
    loop {
        let permille = import.viewer.advance(&import.findings)?;
        if slice.is_over() {
            return Some(permille);
        }
    }
}

fn update(how: impl FnOnce(&mut Viewer)) {
    let is_busy = write_state(|state| {
        state.saved = None;
        how(&mut state.import.viewer);
        state.import.viewer.is_busy()
    });
    if is_busy {
        start_work();
    }
}
