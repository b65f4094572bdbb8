//! A lesson as it is shown from its [`Opening`], until an [`Attempt`] takes over.
//!
//! A preview judges nothing. The attempt begins at the lesson's own start, and repeats there what the learner has done:
//! choices and commands that anyone could have made. So a stale or forged opening earns nothing.

pub(crate) mod opening;

use lab_kernel::{Advance, SimDuration, SimTime};
use lab_session::Session;
use lab_session::link::{Recipe, lesson as link};
use lab_shell::Outcome;

use crate::judge::attempt::FIRST_RUNG;
use crate::preview::opening::PreparedTask;
use crate::selftest::CHECK_INTERVALS;
use crate::{Attempt, Card, Goal, LessonError, Opening, PANELS, Phase, Question};

/// The limit on due entries for each run that is played here, because an opening may come from anyone.
const MOST_WORK: u64 = 500_000;

pub struct Preview {
    pub opening: Opening,
    start: Session,
    /// The learner's choices, in order.
    picks: Vec<usize>,
    /// The button whose prepared commands were given.
    pressed: Option<usize>,
}

impl Preview {
    /// Builds the lab. `None` if the opening is damaged, or today's rules refuse a command of its start.
    pub fn begin(opening: Opening) -> Option<(Self, Session)> {
        let run = link::read(&opening.start).ok()?;
        let start = play(Session::new(run.start), &run)?.frozen();
        let is_sound = opening.question.is_some() || opening.task.is_some();
        is_sound.then(|| (Self { opening, start: start.clone(), picks: Vec::new(), pressed: None }, start))
    }

    /// The task, once the question lets the learner see it.
    fn task(&self) -> Option<&PreparedTask> {
        self.opening.task.as_ref().filter(|_| self.opening.question.is_none() || !self.picks.is_empty())
    }

    /// Whether the step is only a question, and that is answered rightly.
    pub fn is_answered(&self) -> bool {
        let right = self.opening.question.as_ref().map(|question| question.right);
        self.opening.task.is_none() && self.picks.last().copied() == right
    }

    /// What a right first choice earns, while none is made.
    pub fn points_at_stake(&self) -> Option<u32> {
        let points = self.opening.question.as_ref()?.points;
        (points > 0 && self.picks.is_empty()).then_some(points)
    }

    /// The panels of the step, and then those in `first`: the ones that the lesson opens with.
    pub fn panels(&self, first: Option<Vec<&'static str>>) -> Vec<&'static str> {
        let known = |names: &[String]| -> Vec<&'static str> {
            names.iter().filter_map(|name| PANELS.into_iter().find(|panel| panel == name)).collect()
        };
        let is_predicting = self.opening.task.is_some() && self.task().is_none();
        let mut panels = if is_predicting { Vec::new() } else { known(&self.opening.step_panels) };
        panels.extend(first.unwrap_or_else(|| known(&self.opening.panels)));
        panels
    }

    /// What to show. The state of a goal is known only for the untouched lab.
    pub fn card(&self, session: &Session) -> Card {
        let question = self.opening.question.as_ref();
        let card = Card {
            step: (0, self.opening.steps),
            title: self.opening.step_title.clone(),
            text: question.map(|it| it.text.clone()).unwrap_or_default(),
            question: question.map(|it| Question {
                asks: it.asks.clone(),
                choices: it.choices.clone(),
                right: it.right,
            }),
            picked: self.picks.last().copied(),
            ..Card::default()
        };
        let Some(task) = self.task() else { return card };
        let is_known = is_untouched(session);
        let goal = |(title, points, is_met, why): &(String, u32, bool, String)| Goal {
            title: title.clone(),
            points: *points,
            is_met: *is_met && is_known,
            why: if is_known { why.clone() } else { String::new() },
        };
        Card {
            phase: Phase::Doing,
            text: task.text.clone(),
            situation: if card.text == task.text { String::new() } else { card.text },
            buttons: task.buttons.iter().map(|(label, _)| label.clone()).collect(),
            goals: task.goals.iter().map(goal).collect(),
            next_rung: task.has_hint.then_some(FIRST_RUNG),
            ..card
        }
    }

    pub fn pick(&mut self, choice: usize) {
        let is_choice = self.opening.question.as_ref().is_some_and(|it| choice < it.choices.len());
        if is_choice && self.task().is_none() && !self.is_answered() {
            self.picks.push(choice);
        }
    }

    /// Gives the commands of a button. False if only the interpreter can, because the lab has changed since the start.
    pub fn press(&mut self, button: usize, session: &mut Session) -> bool {
        let played = || {
            let run = self.task()?.buttons.get(button)?.1.as_ref().filter(|_| is_untouched(session))?;
            play(self.start.clone(), &link::read(run).ok()?)
        };
        let Some(played) = played() else { return false };
        session.replace_with(played);
        self.pressed = Some(button);
        true
    }

    /// Resets the lab to the start.
    pub fn restart_step(&mut self, session: &mut Session) {
        self.pressed = None;
        session.replace_with(self.start.clone());
    }

    /// Forgets the learner's choices.
    pub fn forget_picks(&mut self) {
        self.picks.clear();
    }
}

/// `None` if a command is refused, or it takes too long. The player of links would bring its checksum along, whose
/// tables add 16 kB to the download.
fn play(mut session: Session, run: &Recipe) -> Option<Session> {
    let mut work = MOST_WORK;
    for entry in &run.commands {
        advance(&mut session, entry.time, &mut work).then_some(())?;
        session.replay_entry(entry);
    }
    (advance(&mut session, run.present, &mut work) && session.refused().is_empty()).then_some(session)
}

/// Spends some of the `work` that is left. Returns whether it has reached the time.
fn advance(session: &mut Session, time: SimTime, work: &mut u64) -> bool {
    let before = session.steps();
    let advance = session.advance_to(time, *work);
    *work = work.saturating_sub(session.steps() - before);
    advance == Advance::Reached
}

fn is_untouched(session: &Session) -> bool {
    session.played() == 0 && session.now() == session.origin()
}

impl Attempt {
    /// Repeats what the learner has done in a preview, whose lab is `shown`. The attempt has just begun, and `session`
    /// is its lab. Returns the script and the output of the button that was pressed.
    ///
    /// # Errors
    /// When that button or a check has a mistake.
    pub fn take_over(
        &mut self,
        preview: &Preview,
        shown: &Session,
        session: &mut Session,
    ) -> Result<Option<(String, Outcome)>, LessonError> {
        preview.picks.iter().for_each(|choice| self.pick(*choice));
        let pressed = preview.pressed.filter(|_| shown.played() > 0);
        let ran = pressed.map(|button| self.press(button, &mut session.clone())).transpose()?;
        // Under other rules the real start takes more or less time.
        let origin = session.origin();
        let moved = |time: SimTime| origin + time.since(shown.origin());
        let mut work = MOST_WORK;
        for entry in &shown.journal()[..shown.played()] {
            advance(session, moved(entry.time), &mut work);
            session.replay_entry(entry);
        }
        // A goal may have been met for a while only.
        let end = moved(shown.now());
        for seconds in CHECK_INTERVALS {
            let time = session.now() + SimDuration::from_secs(seconds);
            if time < end && self.phase() == Phase::Doing {
                advance(session, time, &mut work);
                self.look(session, "")?;
            }
        }
        advance(session, end, &mut work);
        Ok(ran)
    }
}

#[cfg(test)]
mod tests;
