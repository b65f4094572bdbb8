//! What `-WhatIf` and `-Verbose` say about files and folders (facts: powershell §3).

use super::Done;
use crate::cmdlet::Invocation;
use crate::files::{Entry, path};

fn action(verb: &str, is_folder: bool) -> String {
    format!("{verb} {}", if is_folder { "Directory" } else { "File" })
}

pub(super) fn should_create(run: &mut Invocation<'_>, full: &str, is_folder: bool) -> bool {
    run.should_do(&action("Create", is_folder), &format!("Destination: {full}"))
}

pub(super) fn should_remove(run: &mut Invocation<'_>, entry: &Entry) -> bool {
    run.should_do(&action("Remove", entry.is_folder()), &entry.path)
}

/// For `Copy-Item`, `Move-Item` and `Rename-Item`, whose verb names the action.
pub(super) fn should_transfer(run: &mut Invocation<'_>, entry: &Entry, to: &str) -> bool {
    run.should_do(
        &action(run.cmdlet.verb(), entry.is_folder()),
        &format!("Item: {} Destination: {to}", entry.path),
    )
}

/// Names what goes with a folder: at each level the folders, then the files.
pub(super) fn name_removed(run: &mut Invocation<'_>, folder: &Entry) -> Done {
    if run.names_actions() && folder.is_folder() {
        let below = run.machine.tree().below(&folder.path, usize::MAX, true)?;
        for each in depth_first_order(&below, true) {
            should_remove(run, each);
        }
    }
    Ok(())
}

/// Names what is copied with a folder: at each level the files, then the folders.
pub(super) fn name_copied(run: &mut Invocation<'_>, folder: &Entry, below: &[Entry], to: &str) {
    if !run.names_actions() || !folder.is_folder() {
        return;
    }
    should_create(run, to, true);
    for each in depth_first_order(below, false) {
        let target = format!("{to}{}", each.path.get(folder.path.len()..).unwrap_or_default());
        if should_transfer(run, each, &target) && each.is_folder() {
            should_create(run, &target, true);
        }
    }
}

/// Orders entries so that each folder comes right before its contents.
fn depth_first_order(entries: &[Entry], folders_first: bool) -> Vec<&Entry> {
    let step = |name: &str, is_folder: bool| (is_folder != folders_first, name.to_uppercase());
    let steps = |entry: &Entry| {
        let above = path::split(&entry.path).0.split('\\').map(|name| step(name, true));
        Vec::from_iter(above.chain([step(entry.name(), entry.is_folder())]))
    };
    let mut all = Vec::from_iter(entries);
    all.sort_by_cached_key(|entry| steps(entry));
    all
}
