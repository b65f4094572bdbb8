//! Allowances for work from an earlier release, so that it keeps its points.
//!
//! Points come from a replay, so stored work cannot be converted. A link names the [`Edition`] of the rules under which
//! it was made, and the rest of the crate asks that edition the questions below.

use lab_kernel::{Engine, SimDuration};
use lab_session::{Session, Start};
use lab_view::availability::Cause;
use lab_world::World;
use lab_world::preset::Preset;
use serde::{Deserialize, Serialize};

use crate::format::clause::Clause;
use crate::{Lesson, course};

/// The rules by which a release judged lessons. A release adds one if saved work could meet its checks later, or not at
/// all.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(from = "u8", into = "u8")]
pub(crate) enum Edition {
    /// Release 4ae3de58. Its links hold no number.
    #[default]
    First = 0,
    /// Release dc8ac331.
    Second = 8,
    /// Release 8b322288.
    Third = 9,
    Current = 10,
}

impl From<u8> for Edition {
    fn from(number: u8) -> Self {
        match number {
            0 => Self::First,
            1..=8 => Self::Second,
            9 => Self::Third,
            10.. => Self::Current,
        }
    }
}

impl From<Edition> for u8 {
    fn from(edition: Edition) -> Self {
        edition as Self
    }
}

impl Edition {
    /// `release` is the name of a folder in `earlier/`.
    fn of_release(release: &str) -> Self {
        match release {
            "4ae3de58" => Self::First,
            "dc8ac331" => Self::Second,
            "8b322288" => Self::Third,
            _ => Self::Current,
        }
    }

    /// The lab in which the start of a lesson runs. Work of the first two editions gets a
    /// [lenient](lab_world::State::is_lenient) one. So does a trainer's copy of their course, which names no edition.
    pub(crate) fn empty_lab(self, lesson: &Lesson, seed: u64) -> Session {
        let edition = course::release_of(lesson).map_or(self, |release| self.min(Self::of_release(release)));
        let world = World::with_leniency(seed, edition < Self::Third);
        Session::of(Start { preset: Preset::Empty, seed }, Engine::new(world))
    }

    /// Whether a replay may meet its checks later than the saved run did.
    pub(crate) fn may_pass_later(self) -> bool {
        self < Self::Third
    }

    /// Whether a moment before the start of a step can meet its goals.
    pub(crate) fn judges_earlier_moments(self) -> bool {
        self < Self::Third
    }

    /// Whether a goal stays open if it rests on something that is missing, such as the data at risk of a deleted replica.
    pub(crate) fn requires_values(self) -> bool {
        self > Self::Third
    }

    /// Whether a goal is also judged by what is bound to come: the rest of a stop, a stall or a drain, or the recovery
    /// that needs no work.
    pub(crate) fn looks_ahead(self) -> bool {
        self != Self::First
    }

    /// Whether a check that fails is tried again with eased limits on time.
    ///
    /// A correct solution of the first edition may break its limit today. From 2019 on, a cluster takes longer to notice
    /// a lost node. More causes count as lost time, a VM survives only if users reach it, and a deleted VM keeps its
    /// downtime.
    pub(crate) fn eases_limits(self) -> bool {
        self == Self::First
    }
}

/// The default of `SameSubnetThreshold` was 10 heartbeats, and is 20.
pub(crate) const LONGER_DETECTION: SimDuration = SimDuration::from_secs(10);

/// Twenty heartbeats cannot be missed in less time.
const SHORTEST_DETECTION: SimDuration = SimDuration::from_secs(19);

/// In lower case.
const AVAILABILITY: &str = "get-labavailability";

/// `Get-LabAvailability` with the lost time of the first edition.
const EARLIER_CMDLET: &str = "function Get-EarlierAvailability { \
    Get-LabAvailability @args | Select-Object * | ForEach-Object { \
    $_.LostSeconds = $_.BlackoutSeconds + $_.PlannedSeconds + $_.WaitingSeconds + $_.RestartSeconds + \
    $_.QuorumLostSeconds + $_.StorageSeconds + $_.NoClusterSeconds + \
    $_.DetectionSeconds - 10 * ($_.DetectionSeconds -ge 19); $_ } }";

/// The causes that counted in full. A guest's boot and a VM that users cannot reach did not count.
/// `Ordered` counts against the limit of a step, but never in `LostSeconds`.
const COUNTED: [Cause; 8] = [
    Cause::Blackout,
    Cause::Planned,
    Cause::Waiting,
    Cause::Restart,
    Cause::QuorumLost,
    Cause::Storage,
    Cause::NoCluster,
    Cause::Ordered,
];

/// Whether eased limits can change the outcome of a clause.
pub(crate) fn applies_to(clause: &Clause) -> bool {
    matches!(clause, Clause::LostAtMost(..) | Clause::Lose(_) | Clause::Survives(..))
        || matches!(clause, Clause::Console(script) if script.to_ascii_lowercase().contains(AVAILABILITY))
}

/// The console lines of a check, reading lost time as it was counted.
pub(crate) fn rewrite_script(script: &str) -> String {
    let mut script = script.to_owned();
    while let Some(at) = script.to_ascii_lowercase().find(AVAILABILITY) {
        script.replace_range(at..at + AVAILABILITY.len(), "Get-EarlierAvailability");
    }
    format!("{EARLIER_CMDLET}; {script}")
}

/// How much of a VM's lost time was counted.
pub(crate) fn counted_span(cause: Cause, length: SimDuration) -> SimDuration {
    if cause == Cause::Detection {
        counted_outage(length)
    } else if COUNTED.contains(&cause) {
        length
    } else {
        SimDuration::ZERO
    }
}

/// How long an outage would have lasted with the earlier, shorter detection time.
pub(crate) fn counted_outage(length: SimDuration) -> SimDuration {
    if length >= SHORTEST_DETECTION { length - LONGER_DETECTION } else { length }
}
