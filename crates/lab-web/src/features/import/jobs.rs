//! Building and replaying as long work with progress and Cancel.

use std::ops::ControlFlow::{self, Break, Continue};

use lab_design::Building;
use lab_rehearsal::replay::{Replay, Replaying};
use lab_session::Session;
use yew::prelude::*;

use super::{button, read_state, write_state};
use crate::platform::job::{self, Job, Progress, Slice};

const CANCELLED: &str = "The operation was cancelled.";

/// The result of long work or why there is none; `None` while it is under way.
pub(super) type Pending<T> = Option<Result<T, String>>;

struct Steps<T> {
    what: &'static str,
    /// Returns the result, or the progress so far.
    step: Box<dyn FnMut() -> ControlFlow<T, u32>>,
    result: Option<T>,
    then: Box<dyn FnOnce(Result<T, String>)>,
}

impl<T> Job for Steps<T> {
    fn advance(&mut self, slice: &Slice) -> Option<Progress> {
        while self.result.is_none() {
            match (self.step)() {
                Break(result) => self.result = Some(result),
                Continue(permille) if slice.is_over() => return Some((self.what, permille)),
                Continue(_) => (),
            }
        }
        None
    }

    fn finish(self: Box<Self>) {
        (self.then)(self.result.ok_or_else(|| CANCELLED.to_owned()));
    }

    fn cancel(self: Box<Self>) {
        self.finish();
    }
}

/// Builds the lab of the plan.
pub(super) fn build(then: impl FnOnce(Result<Session, String>) + 'static) {
    build_from(read_state(|state| state.import.plan.begin()), then);
}

/// Builds the lab as it was before the chosen incident.
pub(super) fn build_for_replay(then: fn(Result<Session, String>)) {
    let plan =
        read_state(|state| state.import.plan.before_incident(&state.import.findings, &state.import.story));
    build_from(plan.begin(), then);
}

fn build_from(mut work: Building, then: impl FnOnce(Result<Session, String>) + 'static) {
    let step = move || {
        let Some(built) = work.advance() else { return Continue(work.permille()) };
        write_state(|state| state.import.not_taken = work.refused().to_vec());
        Break(built)
    };
    start("Building your cluster", step, move |built| then(built.and_then(|lab| lab)));
}

pub(super) fn replay(begun: Result<Replaying, String>, then: fn(Result<Replay, String>)) {
    match begun {
        Ok(mut work) => {
            let step = move || work.advance().map_or_else(|| Continue(work.permille()), Break);
            start("Simulating the incident", step, then);
        }
        Err(why) => then(Err(why)),
    }
}

/// The placeholder for a pending or failed result.
pub(super) fn placeholder<T>(awaited: &Pending<T>, again: fn()) -> Html {
    let words = match awaited {
        Some(Ok(_)) => return Html::default(),
        Some(Err(why)) => why,
        None => "Working…",
    };
    html! {
        <div class="own-tools">
            <p class="lesson-note" role="status">{ words }</p>
            if words == CANCELLED { { button("Start again", again).html() } }
        </div>
    }
}

pub(super) fn start<T: 'static>(
    what: &'static str,
    step: impl FnMut() -> ControlFlow<T, u32> + 'static,
    then: impl FnOnce(Result<T, String>) + 'static,
) {
    job::start(Box::new(Steps { what, step: Box::new(step), result: None, then: Box::new(then) }));
}
