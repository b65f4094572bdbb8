//! Plays a saved attempt again, under today's rules.
//!
//! A failover may take longer than it did when the attempt was made. So a step may finish before it is checked, and the
//! later commands wait for it. No command is ever added, so work that solves nothing still passes nothing.

use std::rc::Rc;

use lab_kernel::{SimDuration, SimTime};
use lab_session::link::{Recipe, lesson as link};
use lab_session::{Entry, Session};

use crate::saved::{Extra, to_message};
use crate::selftest::CHECK_INTERVALS;
use crate::{Attempt, Lesson, Phase, Saved};

/// No pause between two commands grows by more than this.
const MOST_ADDED: SimDuration = SimDuration::from_secs(60);

/// How long the pauses between a step's commands are.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Pace {
    /// As the learner left them.
    Saved,
    /// Twice as long, because the learner may have waited for something that now takes longer.
    Slow,
}

/// The last step that was passed in this lab.
struct Passed {
    saved: Recipe,
    replayed: Session,
}

impl Saved {
    /// Plays the attempt again. It ends early at a step whose run does not meet the checks; that step's number is the
    /// third value.
    ///
    /// # Errors
    /// A sentence that says what is wrong with the link or the lesson.
    pub fn play(&self, lesson: Rc<Lesson>) -> Result<(Attempt, Session, Option<usize>), String> {
        let (mut attempt, mut session) =
            Attempt::begin_under(lesson, self.variant, self.edition).map_err(to_message)?;
        let mut last = None;
        for (number, step) in (1..=attempt.lesson.steps.len()).zip(&self.steps) {
            attempt.progress_mut().rungs = step.rungs.into();
            self.restore_mistakes(number - 1, &mut attempt);
            step.picked.into_iter().for_each(|choice| attempt.pick(choice.into()));
            let is_left = number < self.steps.len() || self.is_over;
            if step.passed.is_none() && is_left && attempt.lesson.is_exam && attempt.phase() == Phase::Doing {
                attempt.skip(&mut session).map_err(to_message)?;
                last = None;
                continue;
            }
            let Some(run) = &step.passed else { break };
            let saved = link::read(run).map_err(to_message)?;
            let Some(replayed) = replay_until_passed(&mut attempt, &saved, last.as_ref())? else {
                let session = replay(&session, &saved, last.as_ref(), Pace::Saved)?;
                return Ok((attempt, session, Some(number)));
            };
            session = replayed.clone();
            last = Some(Passed { saved, replayed });
            if is_left {
                let is_model = self.extras.contains(&Extra::ModelLab { step: number as u16 });
                let choose_lab = if is_model { Attempt::restore_model_lab } else { |_: &mut Attempt| () };
                attempt.advance_with(&mut session, choose_lab).map_err(to_message)?;
                last.take_if(|_| !attempt.is_over && (attempt.has_new_lab() || attempt.is_in_model_lab()));
            }
        }
        if !self.run.is_empty() {
            session =
                replay(&session, &link::read(&self.run).map_err(to_message)?, last.as_ref(), Pace::Saved)?;
        }
        Ok((attempt, session, None))
    }

    /// The mistakes of the step with this index, which its run no longer shows.
    fn restore_mistakes(&self, index: usize, attempt: &mut Attempt) {
        for extra in &self.extras {
            match *extra {
                Extra::FirstPick { step, choice } if usize::from(step) == index => {
                    attempt.pick(choice.into())
                }
                Extra::WrongWay { step, way } if usize::from(step) == index => {
                    attempt.note_wrong_way(way.into())
                }
                _ => (),
            }
        }
    }
}

/// The lab at the moment when a saved run passes the current step, if it does.
fn replay_until_passed(
    attempt: &mut Attempt,
    saved: &Recipe,
    last: Option<&Passed>,
) -> Result<Option<Session>, String> {
    let may_be_late = attempt.edition.may_pass_later();
    let slow = may_be_late.then_some(Pace::Slow);
    for pace in [Pace::Saved].into_iter().chain(slow) {
        let mut session = replay(&attempt.step_start, saved, last, pace)?;
        let intervals = if may_be_late { &CHECK_INTERVALS[..] } else { &CHECK_INTERVALS[..1] };
        for seconds in intervals {
            session.advance_by(SimDuration::from_secs(*seconds));
            if attempt.evaluate(&session, "").map_err(to_message)?.phase == Phase::Passed {
                return Ok(Some(session));
            }
        }
    }
    Ok(None)
}

/// Plays a saved run from the start of `lab`. If the start or the `last` step now ends later, so does all that follows.
fn replay(lab: &Session, saved: &Recipe, last: Option<&Passed>, pace: Pace) -> Result<Session, String> {
    let first = saved.commands.first().map_or(saved.present, |entry| entry.time);
    let (mut then, mut now) =
        last.map_or((first.min(lab.origin()), lab.origin()), |it| (it.saved.present, it.replayed.now()));
    if then == now && pace == Pace::Saved {
        return link::play_read(&lab.at_origin(), saved.clone()).map_err(to_message);
    }
    let mut moved = |time: SimTime| {
        let pause = time.max(then).since(then);
        then += pause;
        now += if pace == Pace::Slow { pause + pause.min(MOST_ADDED) } else { pause };
        now
    };
    let mut commands: Vec<_> = last.map_or_else(Vec::new, |last| {
        let shared = last.saved.commands.iter().zip(&saved.commands).take_while(|(a, b)| a == b).count();
        last.replayed.journal().iter().take(shared).cloned().collect()
    });
    for entry in &saved.commands[commands.len()..] {
        commands.push(Entry { time: moved(entry.time), ..entry.clone() });
    }
    link::play_read(&lab.at_origin(), saved.retimed(commands, moved(saved.present))).map_err(to_message)
}
