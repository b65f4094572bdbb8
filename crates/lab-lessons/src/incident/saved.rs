//! A night as a [`Saved`] attempt.

use std::rc::Rc;

use lab_kernel::SimTime;
use lab_session::Session;
use lab_session::link::{LinkError, lesson as link};
use serde::{Deserialize, Serialize};

use super::{Diagnosis, Marks, NamedCause, Night, Request};
use crate::saved::{Extra, SavedStep, to_message};
use crate::{Lesson, Saved, printable};

/// The field order is the format.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Notes {
    /// For each: the nanosecond at which it was sent, the team, the reply, and whether a fault was found.
    requests: Vec<(u64, String, String, bool)>,
    /// The cause and the target.
    diagnosis: Option<(String, String)>,
    is_retry: bool,
    /// What the learner's page has found. Marking plays the run again instead.
    marks: Option<Marks>,
}

impl Saved {
    fn notes(&self) -> Option<&Notes> {
        self.extras.iter().find_map(|it| if let Extra::Night(notes) = it { Some(notes) } else { None })
    }

    /// Whether it is a night whose learner had not seen the post-mortem before.
    pub fn is_first_try(&self) -> bool {
        self.notes().is_some_and(|it| !it.is_retry)
    }

    /// The unverified results of a closed incident.
    pub fn claimed_marks(&self) -> Option<Marks> {
        self.notes()?.marks
    }
}

impl Night {
    /// `marks` are those of a closed ticket.
    ///
    /// # Errors
    /// When the run exceeds the limits of a link.
    pub fn save(&self, lab: &Session, marks: Option<Marks>) -> Result<Saved, LinkError> {
        let ticket = self.ticket.borrow();
        let request =
            |it: &Request| (it.sent.as_nanos(), it.team.clone(), it.reply.clone(), it.has_found_fault);
        let notes = Notes {
            requests: ticket.requests.iter().map(request).collect(),
            diagnosis: ticket.diagnosis.clone().map(|it| (it.cause, it.target)),
            is_retry: self.is_retry,
            marks,
        };
        Ok(Saved {
            steps: vec![SavedStep { picked: None, rungs: ticket.hints_shown as u16, passed: None }],
            is_over: self.is_closed,
            run: link::so_far(lab)?,
            extras: vec![Extra::Night(notes)],
            ..Saved::fresh(&self.lesson, 1)
        })
    }

    /// Plays a saved night again; see [`Self::begin`].
    ///
    /// # Errors
    /// A sentence that says what is wrong with the link or the incident.
    pub fn resume(
        lesson: Rc<Lesson>,
        known: &[NamedCause],
        saved: &Saved,
    ) -> Result<(Self, Session), String> {
        let (night, _) = Self::begin(lesson, known).map_err(to_message)?;
        night.continued(saved)
    }

    /// Like [`Self::resume`], for a night that has just begun.
    ///
    /// # Errors
    /// A sentence that says what is wrong with the link.
    pub fn continued(mut self, saved: &Saved) -> Result<(Self, Session), String> {
        let Notes { requests, diagnosis, is_retry, .. } = saved.notes().cloned().unwrap_or_default();
        (self.is_closed, self.is_retry) = (saved.is_over, is_retry);
        let request = |(sent, team, reply, has_found_fault): (u64, String, String, bool)| Request {
            sent: SimTime::from_nanos(sent.min(u64::MAX / 2)),
            team: printable(&team),
            reply: printable(&reply),
            has_found_fault,
        };
        {
            let ticket = &mut *self.ticket.borrow_mut();
            ticket.hints_shown = ticket.hints.len().min(saved.steps.first().map_or(0, |it| it.rungs.into()));
            ticket.requests = requests.into_iter().map(request).collect();
            ticket.diagnosis = diagnosis
                .map(|(cause, target)| Diagnosis { cause: printable(&cause), target: printable(&target) });
        }
        let lab = match &saved.run[..] {
            [] => self.start.clone(),
            run => link::play(&self.start, run).map_err(to_message)?,
        };
        Ok((self, lab))
    }
}
