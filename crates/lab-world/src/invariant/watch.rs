//! Checks the invariants after every event, on the objects that it touched. A full check runs once in each
//! simulated second that has events.

use lab_kernel::{Engine, EventId};

use super::{ALL, Broken, Invariant, Touched};
use crate::world::World;

const NANOS_OF_A_SECOND: u64 = 1_000_000_000;

/// How far a run has been checked.
#[derive(Clone, Copy, Debug)]
pub struct Watch {
    invariants: &'static [Invariant],
    /// The number of events checked.
    looked: usize,
    /// The number of events at the last full check.
    swept: usize,
    /// The simulated second of the last full check.
    second: u64,
}

impl Watch {
    /// A watch over [`ALL`] that begins now.
    pub fn new(engine: &Engine<World>) -> Self {
        Self::over(ALL, engine)
    }

    pub(super) fn over(invariants: &'static [Invariant], engine: &Engine<World>) -> Self {
        let (events, second) = (engine.log().len(), current_second(engine));
        Self { invariants, looked: events, swept: events, second }
    }

    /// Checks the events since the last call.
    ///
    /// # Errors
    /// The first invariant that is broken.
    pub fn look(&mut self, engine: &Engine<World>) -> Result<(), Broken> {
        let mut first = None;
        self.report_violations(engine, &mut |broken, _| {
            first.get_or_insert(broken);
        });
        first.map_or(Ok(()), Err)
    }

    /// Reports every violation since the last call, with the event at which it was found.
    pub(super) fn report_violations(
        &mut self,
        engine: &Engine<World>,
        report: &mut dyn FnMut(Broken, Option<EventId>),
    ) {
        let events = engine.log().len();
        if events > self.looked {
            for record in engine.log().iter_from(self.looked) {
                let touched = Touched::by(engine.model(), &record.event);
                if touched != Touched::default() {
                    for invariant in self.invariants {
                        if let Err(by) = (invariant.touched)(engine.model(), &touched) {
                            report(Broken { name: invariant.name, by }, Some(record.id));
                        }
                    }
                }
            }
            self.looked = events;
        }
        if events > self.swept && current_second(engine) != self.second {
            (self.swept, self.second) = (events, current_second(engine));
            self.sweep(engine, report);
        }
    }

    /// Runs a full check.
    pub(super) fn sweep(&self, engine: &Engine<World>, report: &mut dyn FnMut(Broken, Option<EventId>)) {
        let last = engine.log().len().checked_sub(1).and_then(|last| engine.log().get(last));
        for invariant in self.invariants {
            if let Err(by) = (invariant.check)(engine.model()) {
                report(Broken { name: invariant.name, by }, last.map(|record| record.id));
            }
        }
    }
}

fn current_second(engine: &Engine<World>) -> u64 {
    engine.now().as_nanos() / NANOS_OF_A_SECOND
}
