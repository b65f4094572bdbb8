//! The four results of a night, and the test of whether an incident is fair.

use std::ops::{Add, Range};

use lab_kernel::{SimDuration, SimTime};
use lab_session::Session;
use serde::{Deserialize, Serialize};

use super::Night;
use super::night::Work;
use crate::LessonError;

/// The lab runs on for this long after the ticket is closed, so that a repair can finish and its harm can show.
const AFTERMATH: SimDuration = SimDuration::from_secs(15 * 60);
/// Par allows this for the diagnosis: one request to the wrong team, and a few minutes.
const DIAGNOSIS_TIME: SimDuration = SimDuration::from_secs(15 * 60);
/// A symptom that the night leaves behind lasts until the day shift has dealt with it.
pub(super) const UNTIL_DAY_SHIFT: SimDuration = SimDuration::from_secs(4 * 3_600);
/// A fair incident outlasts this wait, in which every timer of a cluster runs out.
const LONG_WAIT: SimDuration = SimDuration::from_secs(3 * 3_600);

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Results {
    pub is_cause_right: bool,
    pub is_target_right: bool,
    pub is_restored: bool,
    /// How long the symptom was there.
    pub affected: SimDuration,
    pub par: SimDuration,
    /// A sentence for each.
    pub harm: Vec<String>,
    /// The symptom stays away when its trigger is repeated on a copy.
    pub lasts: bool,
}

/// Which results were reached. The field order is a stored format.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Marks {
    pub is_diagnosed: bool,
    pub is_within_par: bool,
    pub is_harmless: bool,
    pub lasts: bool,
}

impl Marks {
    pub const ALL: u32 = 4;

    pub fn each(self) -> [bool; 4] {
        [self.is_diagnosed, self.is_within_par, self.is_harmless, self.lasts]
    }

    /// For learning platforms and the class table, which need a number.
    pub fn count(self) -> u32 {
        self.each().into_iter().map(u32::from).sum()
    }
}

impl Results {
    pub fn marks(&self) -> Marks {
        Marks {
            is_diagnosed: self.is_cause_right && self.is_target_right,
            is_within_par: self.is_restored && self.affected <= self.par,
            is_harmless: self.harm.is_empty(),
            lasts: self.lasts,
        }
    }
}

/// The periods in which the symptom was there, from its beginning on.
pub(super) struct Alerts {
    pub(super) own: Vec<Range<SimTime>>,
    pub(super) reference: Vec<Range<SimTime>>,
}

pub(super) fn aftermath(lab: &Session) -> Session {
    let mut later = lab.clone();
    later.advance_by(AFTERMATH);
    later
}

fn total(alerts: &[Range<SimTime>]) -> SimDuration {
    alerts.iter().map(|it| it.end.since(it.start)).fold(SimDuration::ZERO, Add::add)
}

impl Night {
    /// The results if the ticket is closed now.
    ///
    /// # Errors
    /// When a script of the incident fails.
    pub fn results(&self, lab: &Session) -> Result<Results, LessonError> {
        Ok(self.judge(lab)?.0)
    }

    pub(super) fn judge(&self, lab: &Session) -> Result<(Results, Alerts), LessonError> {
        let own = Work { lab: aftermath(lab), ..self.own_work(lab) };
        let reference = aftermath(self.repaired()?);
        let before = self.alerts(&self.built, self.incident().began.min(self.opened()))?;
        let with_before = |run| Ok([before.clone(), self.alerts(run, self.opened())?].concat());
        let alerts = Alerts { own: with_before(&own.lab)?, reference: with_before(&reference)? };
        let (is_restored, targets) = (self.is_healthy(&own.lab)?, self.right_targets()?);
        let diagnosis = self.ticket.borrow().diagnosis.clone();
        let results = Results {
            is_cause_right: diagnosis.as_ref().is_some_and(|it| it.cause == self.incident().cause.name),
            is_target_right: diagnosis.is_some_and(|it| targets.contains(&it.target)),
            is_restored,
            affected: total(&alerts.own) + if is_restored { SimDuration::ZERO } else { UNTIL_DAY_SHIFT },
            par: total(&alerts.reference) + DIAGNOSIS_TIME,
            harm: self.harm(&own, &reference)?,
            lasts: is_restored && self.holds(&self.incident().retest.test, &own.lab)?,
        };
        Ok((results, alerts))
    }

    /// Plays the incident on copies of its lab.
    ///
    /// # Errors
    /// Why it would be unfair to a learner.
    pub fn require_fair(&self) -> Result<(), LessonError> {
        let (incident, step) = (self.incident(), &self.lesson.steps[0]);
        let require = |is_so: bool, line: usize, field: &str, message: &str| {
            if is_so { Ok(()) } else { Err(LessonError::new(line, field, message)) }
        };
        let (plant, repair) = (step.checks[0].title.line, step.solution.as_ref().map_or(1, |it| it.line));
        require(!self.is_healthy(&self.start)?, plant, "plant", "The symptom does not appear.")?;

        let is_offered = self.ticket.borrow().targets.contains(&self.right_targets()?[0]);
        require(is_offered, incident.targets.line, "target", "It names no part of the cluster.")?;

        let sighting = self.sighting()?;
        let output = sighting.output_in(&self.start);
        let unseen = format!("The output is not as 'shows:' and 'lacks:' say:\n{output}");
        require(sighting.is_in(&output), incident.evidence.look.line, "evidence", &unseen)?;

        let repaired = aftermath(self.repaired()?);
        require(self.is_healthy(&repaired)?, repair, "repair", "The symptom is still there afterwards.")?;
        let keeps_constraint = self.holds(&incident.constraint.test, &repaired)?;
        require(keeps_constraint, repair, "repair", "The repair breaks the constraint.")?;
        let retest = self.checker(&repaired).test(&incident.retest.test)?;
        let failure = format!("It fails after the repair. {}", retest.clone().err().unwrap_or_default());
        require(retest.is_ok(), incident.retest.test.line, "retest", failure.trim_end())?;

        let mut idle = Work { lab: aftermath(&self.start), requests: Vec::new() };
        let harm = self.harm(&idle, &repaired)?.join(" ");
        require(harm.is_empty(), plant, "plant", &format!("Doing nothing would count as harm. {harm}"))?;
        idle.lab.advance_by(LONG_WAIT);
        require(!self.is_healthy(&idle.lab)?, plant, "plant", "The symptom ends by itself.")
    }
}
