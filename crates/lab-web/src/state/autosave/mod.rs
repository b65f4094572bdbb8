//! Saves the run in this browser after every command, so that it survives a crash, a reload and a closed tab.
//!
//! If the whole browser is killed, the last seconds can be lost: Chromium writes storage to disk after five seconds,
//! and later the more a page writes (`local_storage_impl.cc`). So passing time alone is saved only now and then.
//!
//! A run is saved as a link: `#h1.…` holds every branch, and `#r1.…` a single one. `tab` and `unsent` save for the current
//! tab, and `saved_runs` for the front page. Each lesson attempt has its own storage key.

mod saved_runs;
mod saver;
pub(crate) mod tab;
pub(crate) mod unsent;

pub(crate) use lab_session::stored::Kept as SavedRun;
pub(crate) use saved_runs::{SavedLesson, lesson_title, saved_lessons};
pub(crate) use saved_runs::{
    age, all_runs, has_refused_attempts, remove, retain_removed_attempts, store_refused_attempts,
};
pub(crate) use saver::Saver;

/// Precedes the last command in the title of a saved run.
const BEFORE_LAST_COMMAND: &str = ", last: ";

/// The trigger for an autosave check.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Trigger {
    /// The lab has changed, perhaps only by one frame of time.
    Change,
    /// A second has passed.
    Tick,
    /// The page is being hidden, and may never run again.
    Leaving,
    /// The page has the focus again, so another tab may have had it meanwhile.
    Returning,
}

/// A run's title without its last command.
pub(crate) fn short_title(run: &SavedRun) -> &str {
    run.title.split(BEFORE_LAST_COMMAND).next().unwrap_or_default()
}

/// The name under which the finished lessons are saved, one on each line.
pub(crate) const FINISHED_LESSONS: &str = "course";
