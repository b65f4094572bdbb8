//! Work that is done once for each variant or hand-in, with progress and Cancel.

use crate::platform::job::{self, Job, Progress, Slice};

struct Batch<T, Step, Finish> {
    what: &'static str,
    turns: std::ops::Range<u32>,
    state: Result<T, String>,
    step: Step,
    finish: Finish,
}

/// Calls `step` with the numbers below `count`, up to its first error.
pub(super) fn run_batch<T: 'static>(
    what: &'static str,
    count: u32,
    state: T,
    step: impl Fn(&mut T, u32) -> Result<(), String> + 'static,
    finish: impl FnOnce(Result<T, String>) + 'static,
) {
    job::start(Box::new(Batch { what, turns: 0..count, state: Ok(state), step, finish }));
}

impl<T, Step: Fn(&mut T, u32) -> Result<(), String>, Finish: FnOnce(Result<T, String>)> Job
    for Batch<T, Step, Finish>
{
    fn advance(&mut self, _: &Slice) -> Option<Progress> {
        if let Err(error) = (self.step)(self.state.as_mut().ok()?, self.turns.next()?) {
            self.state = Err(error);
        }
        Some((self.what, self.turns.start * 1_000 / self.turns.end))
    }

    fn finish(self: Box<Self>) {
        (self.finish)(self.state);
    }

    fn cancel(self: Box<Self>) {
        (self.finish)(Err("The operation was cancelled.".into()));
    }
}
