//! Where the learner stands at each lesson of a path, and which one comes next.

use std::rc::Rc;

use lab_lessons::{Lesson, Standing};

use crate::platform::storage;
use crate::state::autosave::FINISHED_LESSONS;
use crate::state::course::attempts::{self, StoredAttempt, attempts_at};

/// A lesson on the path.
pub(super) struct Stop {
    /// Counted from 1.
    pub(super) number: usize,
    pub(super) lesson: Rc<Lesson>,
    /// From `#` on.
    pub(super) address: String,
    pub(super) progress: Progress,
    /// The latest first.
    pub(super) attempts: Vec<StoredAttempt>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Progress {
    New,
    Begun(Standing),
    /// With its best attempt, unless that was removed.
    Done(Option<Standing>),
}

/// Each lesson comes with its address, and with its name if it is one of the course.
pub(super) fn stops(lessons: Vec<(Rc<Lesson>, String, Option<&str>)>) -> Vec<Stop> {
    let finished = storage::load(FINISHED_LESSONS).unwrap_or_default();
    let attempts = attempts_at(lessons.iter().map(|(lesson, ..)| &**lesson));
    let mut stops = Vec::new();
    for ((lesson, address, name), attempts) in lessons.into_iter().zip(attempts) {
        let best = attempts::best(&attempts).map(|it| it.standing).filter(|it| it.is_finished);
        let progress = if best.is_some() || finished.lines().any(|line| Some(line) == name) {
            Progress::Done(best)
        } else {
            attempts.first().map_or(Progress::New, |latest| Progress::Begun(latest.standing))
        };
        stops.push(Stop { number: stops.len() + 1, lesson, address, progress, attempts });
    }
    stops
}

/// The first lesson that is not done, from the one that was worked on last. So somebody who skips the first chapters is
/// sent back to them only at the end.
pub(super) fn next(stops: &[Stop]) -> Option<&Stop> {
    let ages = stops.iter().enumerate().filter_map(|(at, stop)| Some((stop.attempts.first()?.age, at)));
    let (before, from) = stops.split_at(ages.min().map_or(0, |(_, at)| at));
    from.iter().chain(before).find(|stop| !stop.is_done())
}

impl Stop {
    pub(super) fn is_done(&self) -> bool {
        matches!(self.progress, Progress::Done(_))
    }

    /// Of a lesson that is done.
    pub(super) fn result(&self) -> Option<Standing> {
        if let Progress::Done(best) = self.progress { best } else { None }
    }

    pub(super) fn status(&self) -> String {
        match self.progress {
            Progress::New => format!("{} min", self.lesson.minutes),
            Progress::Begun(standing) => in_progress_text(standing),
            Progress::Done(Some(Standing { has_used_solution: true, .. })) => {
                "Done with the solution".to_owned()
            }
            Progress::Done(_) => "Done".to_owned(),
        }
    }
}

pub(super) fn in_progress_text(Standing { step: (at, count), .. }: Standing) -> String {
    format!("In progress: step {at} of {count}")
}
