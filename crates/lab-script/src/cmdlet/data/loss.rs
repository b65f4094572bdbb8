//! The checks before a script deletes or empties a real file.

use super::Done;
use crate::cmdlet::prelude::*;
use crate::files::{Entry, RealEntry, io_error, path};

/// `cd D:\Logs; dir | Set-Content` is right on its server. Here the first command fails, and the second meets the user's
/// own files. The host asks for this reason before it changes any of them.
pub(super) fn doubt(run: &Invocation<'_>, why: &'static str) {
    run.machine.status.borrow_mut().doubt.get_or_insert(why);
}

/// Refuses if the entry is real, and it or anything in it must not be deleted or emptied.
pub(super) fn check(run: &mut Invocation<'_>, entry: &Entry) -> Done {
    let tree = run.files().real_tree(entry)?;
    run.charge(tree.len())?;
    let kept = |why: String| format!("The real path '{}' was not removed, because {why}.", entry.path);
    if let Some(each) = tree.iter().find(|each| each.needs_force && !run.flag("Force")) {
        let error = io_error(
            "RemoveFileSystemItemUnAuthorizedAccess",
            kept(format!("{} is hidden or read-only", each.path)),
        );
        return Err(error.hint("To remove it anyway, add -Force."));
    }
    if let Some(each) = find_excluded(run, &tree)? {
        let error = ErrorRecord::gap("ExcludeNotModelled", kept(format!("-Exclude names {}", each.path)));
        return Err(error.hint(
            "Pick the files with Get-ChildItem -Recurse -File -Exclude, and pipe them to Remove-Item.",
        ));
    }
    Ok(())
}

fn find_excluded<'t>(
    run: &mut Invocation<'_>,
    tree: &'t [RealEntry],
) -> Result<Option<&'t RealEntry>, ErrorRecord> {
    let patterns = if run.takes("Exclude") { run.texts("Exclude") } else { Vec::new() };
    for pattern in &patterns {
        for each in tree {
            if like(path::split(&each.path).1, pattern, Case::Ignored, run.meter())? {
                return Ok(Some(each));
            }
        }
    }
    Ok(None)
}
