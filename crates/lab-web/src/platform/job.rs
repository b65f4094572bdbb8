//! Runs long jobs in slices, so that the page stays responsive. A progress bar appears after a moment.
//! Cancel, Escape or the next job cancels a job. Each job works on its own copy, so cancelling changes
//! nothing.
//!
//! Building a preset, replaying a link and seeking are all jobs. Copying a session is cheap, because copies share their
//! checkpoints. A simulated instant is never divided between two slices.

use std::cell::{Cell, RefCell};
use std::rc::Rc;
use std::time::Duration;

use gloo::events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, KeyboardEvent};

use super::pump::wall_ms;
use super::{browser, dom};

/// The length of a slice. The rest of a 50 ms task is left for one slow instant, and for drawing the result.
const SLICE_MS: f64 = 12.0;
/// Shorter jobs show no progress bar.
const SILENT_MS: f64 = 250.0;
/// The gap between slices, in which the browser handles input.
const PAUSE: Duration = Duration::from_millis(1);

/// A job's label, and its progress in thousandths.
pub type Progress = (&'static str, u32);

thread_local! {
    /// Tells successive jobs apart.
    static SERIAL: Cell<u64> = const { Cell::new(0) };
    /// The current job, between its slices.
    static JOB: RefCell<Option<Box<dyn Job>>> = const { RefCell::new(None) };
    /// Listeners for Cancel and Escape, while progress is shown.
    static LISTENERS: RefCell<Option<[EventListener; 2]>> = const { RefCell::new(None) };
}

/// A slice of time.
#[derive(Clone, Copy)]
pub struct Slice {
    began: f64,
}

impl Slice {
    /// Begins now.
    pub fn new() -> Slice {
        Slice { began: wall_ms() }
    }

    /// Whether the slice has used up its time.
    pub(crate) fn is_over(&self) -> bool {
        wall_ms() - self.began >= SLICE_MS
    }
}

impl Default for Slice {
    fn default() -> Self {
        Slice::new()
    }
}

/// Work that a panel shows while it is done. Unlike animation frames, it continues in a hidden tab. Dropping it stops it.
pub(crate) struct Slices(Rc<Cell<bool>>);

impl Slices {
    /// Calls `advance` from the next frame on, for as long as it returns `true`.
    pub(crate) fn new(mut advance: impl FnMut(&Slice) -> bool + 'static) -> Slices {
        let is_wanted = Rc::new(Cell::new(true));
        let continues = is_wanted.clone();
        yew::platform::spawn_local(async move {
            browser::yield_for(browser::FRAME).await;
            while continues.get() && advance(&Slice::new()) {
                browser::yield_for(PAUSE).await;
            }
        });
        Slices(is_wanted)
    }
}

impl Drop for Slices {
    fn drop(&mut self) {
        self.0.set(false);
    }
}

/// A long task that works on its own data.
pub trait Job {
    /// Works until the slice ends. Returns the progress, or `None` when done.
    fn advance(&mut self, slice: &Slice) -> Option<Progress>;

    /// Applies the result.
    fn finish(self: Box<Self>);

    /// Called when the job is cancelled.
    fn cancel(self: Box<Self>) {}
}

/// Cancels the current job and starts this one. The first slice runs at once.
pub fn start(mut job: Box<dyn Job>) {
    cancel();
    if job.advance(&Slice::new()).is_none() {
        return job.finish();
    }
    let (serial, began) = (SERIAL.get(), wall_ms());
    JOB.set(Some(job));
    yew::platform::spawn_local(async move {
        loop {
            browser::yield_for(PAUSE).await;
            if SERIAL.get() != serial {
                return;
            }
            let Some(mut job) = JOB.take() else { return };
            match job.advance(&Slice::new()) {
                Some(share) if wall_ms() - began > SILENT_MS => show_progress(share),
                Some(_) => (),
                None => {
                    cancel();
                    return job.finish();
                }
            }
            JOB.set(Some(job));
        }
    });
}

/// Cancels the current job, if any.
pub fn cancel() {
    SERIAL.set(SERIAL.get() + 1);
    if let Some(job) = JOB.take() {
        job.cancel();
    }
    if let Some(listeners) = LISTENERS.take() {
        // One of the listeners may be running now, so drop them later.
        yew::platform::spawn_local(async move { drop(listeners) });
        dom::set_visible("work", false);
    }
}

/// Whether the progress bar is shown.
pub fn is_shown() -> bool {
    LISTENERS.with_borrow(Option::is_some)
}

fn show_progress((what, permille): Progress) {
    let Some(place) = dom::by_id("work") else { return };
    if !is_shown() {
        let options = EventListenerOptions { passive: false, ..EventListenerOptions::run_in_capture_phase() };
        let click = EventListener::new(&place, "click", |event| {
            let target = event.target().and_then(|t| t.dyn_into::<HtmlElement>().ok());
            if target.is_some_and(|element| element.id() == "work-cancel") {
                cancel();
            }
        });
        let escape = EventListener::new_with_options(&gloo::utils::window(), "keydown", options, |event| {
            if event.dyn_ref::<KeyboardEvent>().is_some_and(|key| key.key() == "Escape") {
                event.prevent_default();
                event.stop_propagation();
                cancel();
            }
        });
        LISTENERS.set(Some([click, escape]));
        place.set_hidden(false);
    }
    // Screen readers announce this text, so set it only when it changes.
    if let Some(words) = dom::by_id("work-what").filter(|words| words.text_content().as_deref() != Some(what))
    {
        words.set_text_content(Some(what));
    }
    // A job that goes on at 100 %, such as a loop of waits, does not know how much is left.
    if permille < 1_000 {
        dom::set_attribute("work-share", "value", &permille.to_string());
        dom::set_text("work-percent", &format!("{} %", permille / 10));
    } else {
        // This call cannot fail: the name is valid.
        let _ = dom::by_id("work-share").map(|bar| bar.remove_attribute("value"));
        dom::set_text("work-percent", "");
    }
}
