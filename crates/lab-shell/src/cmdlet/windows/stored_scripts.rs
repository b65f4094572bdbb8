//! Steps that exported runs and lessons of earlier releases leave out, because the lab then took them by itself.
//!
//! Neither kind of script says which release wrote it. Today's exports spell each step out, so these rules change
//! nothing in them.

use crate::cmdlet::prelude::*;

/// True in an exported run, which never waits, and in the scripts of a lesson.
pub(super) fn is_stored_script(run: &Invocation<'_>) -> bool {
    !run.waits() || run.lab().is_for_lesson
}

/// Runs `Update-StoragePool` before a command that needs it.
pub(super) fn update_pool_for(run: &mut Invocation<'_>, command: &Command) -> Result<(), ErrorRecord> {
    let update = run.world().pool_update_needed_by(command).filter(|_| is_stored_script(run));
    update.map_or(Ok(()), |update| run.submit(update))
}
