//! Brings the page up to date before it handles input.
//!
//! After 16 ms of work, Yew yields to the browser with renders and effects still pending, and the browser delivers input
//! first. On a slow machine a key would then reach a dialog that is not open yet, or a field that should have lost the
//! focus.

use std::cell::Cell;
use std::pin::pin;
use std::task::{Context, Waker};

use gloo::events::{EventListener, EventListenerOptions};
use web_sys::{Element, Event};
use yew::TargetCast;

thread_local! {
    /// Whether a field has changed since the page last caught up.
    static IS_EDITED: Cell<bool> = const { Cell::new(false) };
}

/// Starts listening, ahead of every other handler.
///
/// `input` and `change` cannot trigger it: the browser also sends them when a render removes the focused field, and
/// renders must not nest.
pub(crate) fn listen() {
    let on = |name, handle: fn(&Event)| {
        let options = EventListenerOptions::run_in_capture_phase();
        EventListener::new_with_options(&gloo::utils::window(), name, options, handle).forget();
    };
    on("keydown", |_| flush_pending_renders());
    on("input", |_| IS_EDITED.set(true));
    on("click", on_click);
}

/// A button or link must use what was just typed. Any other click means what the user saw, and a render during a click
/// on a check box would undo the tick.
fn on_click(event: &Event) {
    let pressed = event.target_dyn_into::<Element>().and_then(|target| target.closest("button, a").ok()?);
    if IS_EDITED.get() && pressed.is_some() {
        flush_pending_renders();
    }
}

fn flush_pending_renders() {
    IS_EDITED.set(false);
    crate::state::store::notify_pending();
    // The first poll does all the work. The rest of the future only waits for Yew's timer.
    let _ = pin!(yew::scheduler::flush()).poll(&mut Context::from_waker(Waker::noop()));
}
