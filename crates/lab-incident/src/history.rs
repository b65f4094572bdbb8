//! The days before an incident. Routine work fills the logs, and gives the ticket its innocent changes.

use std::sync::LazyLock;

use lab_kernel::{Rng, SimTime};
use lab_lessons::Part;

use crate::fields::Fields;
use crate::pick::{choose, shuffled};

pub(crate) const HOUR: u32 = 60;
pub(crate) const DAY: u32 = 24 * HOUR;

struct Routines {
    /// Each happens at most once, by day.
    changes: Vec<Part>,
    /// One of these follows the planting of a weakness, so that the last change is not the guilty one.
    evenings: Vec<Part>,
    nightly: Part,
    /// Puts back what the work has moved.
    tidy: Part,
}

static ROUTINES: LazyLock<Routines> = LazyLock::new(|| {
    const TESTED: &str = "every drawn incident reads this file";
    let mut fields = Fields::read(include_str!("../routines.md")).expect(TESTED);
    let [nightly, tidy] = ["nightly", "tidy"].map(|name| fields.required_block(name).expect(TESTED));
    Routines { changes: fields.blocks("change"), evenings: fields.blocks("evening"), nightly, tidy }
});

/// A script, and the minute at which it begins.
#[derive(Clone)]
pub(crate) struct Entry {
    pub(crate) minute: u32,
    pub(crate) script: String,
    /// Its line among the ticket's recent changes; may be empty.
    pub(crate) change: String,
}

#[derive(Clone)]
pub(crate) struct History {
    pub(crate) entries: Vec<Entry>,
    /// When a hidden weakness can be planted. No real change follows, because one could reveal it.
    pub(crate) afternoon: u32,
    /// When the trouble begins.
    pub(crate) night: u32,
}

impl History {
    /// Begins on the day after `now`, or on the same day if that has hardly begun.
    pub(crate) fn draw(now: SimTime, rng: &mut Rng) -> Self {
        let first =
            (now.as_millis() / 60_000) as u32 / DAY + u32::from(now.as_millis() / 60_000 % 1_440 > 360);
        let days = first..first + 2 + rng.below(2);
        let mut changes = shuffled(rng, ROUTINES.changes.iter().collect()).into_iter();
        let mut entries = Vec::new();
        let mut add = |minute, work: &Part| {
            entries.push(Entry { minute, script: work.body.clone(), change: work.label.clone() });
        };
        for day in days.clone() {
            for (hour, change) in [8, 11].into_iter().zip(changes.by_ref()) {
                add(day * DAY + hour * HOUR + 5 * rng.below(12), change);
            }
            add(day * DAY + 14 * HOUR, &ROUTINES.tidy);
            add(day * DAY + 21 * HOUR, &ROUTINES.nightly);
        }
        add((days.end - 1) * DAY + 19 * HOUR + 5 * rng.below(12), choose(rng, &ROUTINES.evenings));
        let afternoon = (days.end - 1) * DAY + 15 * HOUR + 5 * rng.below(24);
        Self { entries, afternoon, night: days.end * DAY + HOUR + rng.below(3 * HOUR) }
    }
}
