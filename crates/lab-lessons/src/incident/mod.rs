//! An incident: a lesson of one step, played blind and judged by four results. `lab-incident` writes its text.
//!
//! The step's text is the ticket, its check is what monitoring tests, and its solution is the reference repair. Because
//! it is a lesson, an incident is linked, saved and handed in like any other, and a link outlives the causes of its release.

mod clock;
mod harm;
mod night;
mod post_mortem;
mod read;
mod results;
pub(crate) mod saved;
mod watch;

use lab_kernel::SimTime;
pub use lab_shell::ticket::{Diagnosis, NamedCause, Request};

pub use self::clock::{day_and_time, minutes, time_of_day};
pub use self::night::{Night, Sighting};
pub use self::post_mortem::{Lane, Moment, PostMortem, Verdict};
pub use self::results::{Marks, Results};
use crate::format::lesson::{Check, Text};

/// What an incident has that other lessons lack.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Incident {
    pub level: Level,
    pub symptom: Named,
    pub cause: Named,
    pub look_alikes: Vec<LookAlike>,
    /// The name of the course's lesson about it; may be empty.
    pub lesson: String,
    /// Where the cause is documented; may be empty.
    pub source: String,
    /// When the trouble began.
    pub began: SimTime,
    /// The places that a right diagnosis may name, with commas between them. The first is the best.
    targets: Text,
    headline: Text,
    /// What was done to the cluster, and when.
    happened: Vec<(SimTime, Text)>,
    constraint: Check,
    retest: Check,
    evidence: Evidence,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Level {
    /// One plain fault.
    #[default]
    Easy,
    /// A hidden weakness and an ordinary trigger.
    Medium,
    /// A second fault or a misleading change as well.
    Hard,
}

impl Level {
    pub const ALL: [Self; 3] = [Self::Easy, Self::Medium, Self::Hard];

    pub const fn name(self) -> &'static str {
        match self {
            Self::Easy => "easy",
            Self::Medium => "medium",
            Self::Hard => "hard",
        }
    }

    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|level| level.name().eq_ignore_ascii_case(name))
    }
}

/// A symptom or a cause.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Named {
    pub name: String,
    pub title: String,
}

/// Another cause of the same symptom.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LookAlike {
    pub cause: Named,
    /// What would have shown it.
    pub sign: String,
}

/// What settles the diagnosis.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Evidence {
    /// A script for a blind console.
    look: Text,
    /// Its output has each of these lines.
    shows: Text,
    /// Its output has none of these lines.
    lacks: Text,
    /// What that means.
    sign: Text,
}
