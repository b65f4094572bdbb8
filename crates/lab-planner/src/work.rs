//! Long work in slices. The planner is written as `async` functions that pause after a few milliseconds, and
//! [`Planning`](crate::Planning) polls them.

use std::cell::Cell;
use std::ops::Range;
use std::task::Poll;

use lab_design::Building;
use lab_kernel::{Advance, Engine, SimDuration, SimTime};
use lab_session::Session;
use lab_world::World;

/// The number of due events in one slice.
const BUDGET: u64 = 400;

/// Ends the current slice.
pub(crate) async fn pause() {
    let mut has_paused = false;
    std::future::poll_fn(|_| {
        if std::mem::replace(&mut has_paused, true) { Poll::Ready(()) } else { Poll::Pending }
    })
    .await;
}

pub(crate) async fn advance_by(engine: &mut Engine<World>, span: SimDuration) {
    let end = engine.now() + span;
    while engine.advance_to(end, BUDGET) != Advance::Reached {
        pause().await;
    }
    pause().await;
}

/// For a lab with replication, in which one event may concern every VM. Its slices have fewer events.
pub(crate) async fn advance_session(session: &mut Session, end: SimTime) {
    let budget = (BUDGET * 10 / session.world().vms.len().max(10) as u64).max(1);
    while session.advance_to(end, budget) != Advance::Reached {
        pause().await;
    }
    pause().await;
}

pub(crate) async fn finish_build(building: &mut Building) -> Result<Session, String> {
    loop {
        if let Some(result) = building.advance() {
            return result;
        }
        pause().await;
    }
}

/// The current activity, and the progress in thousandths.
#[derive(Default)]
pub(crate) struct Meter {
    pub(crate) activity: Cell<&'static str>,
    pub(crate) permille: Cell<u32>,
    range: Cell<(u32, u32)>,
}

impl Meter {
    pub(crate) fn begin(&self, activity: &'static str, range: Range<u32>) {
        self.activity.set(activity);
        self.range.set((range.start, range.end));
        self.permille.set(range.start);
    }

    /// Records how many parts of the current activity are done.
    pub(crate) fn record(&self, done: usize, all: usize) {
        let (from, to) = self.range.get();
        self.permille.set(from + (to - from) * done as u32 / all.max(1) as u32);
    }
}
