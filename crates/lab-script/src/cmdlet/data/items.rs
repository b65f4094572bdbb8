//! Making, copying, moving and removing files and folders.

use super::actions::{name_copied, name_removed, should_create, should_remove, should_transfer};
use super::drives::Drive;
use super::find::{
    EXCLUDE, FILTER, INCLUDE, RECURSE, children, each_entry, each_path, entries_at, existing, is_chosen,
    item, report_and_continue,
};
use super::{Done, FORCE, PASS_THRU, PATH, drive, loss, registry};
use crate::cmdlet::prelude::*;
use crate::files::tree::on_drive;
use crate::files::{Entry, REAL_FOLDER, exists, io_error, is_within, path};
use crate::host::FileChange;

const NAME: Param = Param::new("Name", Kind::Text, "The name of the item, if -Path is its parent folder.");
const DESTINATION: Param =
    Param::new("Destination", Kind::Text, "The new path, or the destination folder.").at(1).computable();

pub(super) const NEW_ITEM: Cmdlet<Run> = Cmdlet {
    name: "New-Item",
    aliases: &["ni"],
    synopsis: "Creates a file, a folder or a registry key.",
    signature: &[
        PATH,
        NAME.if_empty(Empty::LeftOut),
        Param::new("ItemType", Kind::Text, "File or Directory.").alias(&["Type"]).if_empty(Empty::LeftOut),
        Param::new("Value", Kind::Any, "The text of the file."),
        FORCE,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example { script: "(New-Item C:\\Logs -ItemType Directory).FullName", output: "C:\\Logs" }],
    run: Run::Now(new_item),
    ..BUILT_IN
};

pub(super) const MKDIR: Cmdlet<Run> = Cmdlet {
    name: "mkdir",
    aliases: &["md"],
    synopsis: "Creates a folder.",
    signature: &[PATH, NAME, FORCE],
    input: Input::Each,
    changes: true,
    examples: &[Example { script: "(mkdir C:\\Logs).Name", output: "Logs" }],
    run: Run::Now(|run| each_path(run, &|run, full| create_item(run, full, true))),
    ..BUILT_IN
};

fn new_item(run: &mut Invocation<'_>) -> Done {
    // Only the file system reads the type.
    let is_untyped = |full: &str| {
        registry::key_path(full).is_some() || crate::files::unmodelled::session_drive(full).is_some()
    };
    if run.texts("Path").iter().any(|path| is_untyped(&run.files().full(path))) {
        return each_path(run, &|run, full| create_item(run, full, true));
    }
    let kind = run.word("ItemType").to_lowercase();
    let is_folder = !"file".starts_with(&kind);
    if is_folder && !"directory".starts_with(&kind) && kind != "container" {
        let message =
            "The type is not a known type for the file system. Only File and Directory can be specified.";
        return Err(ErrorRecord::mistake(Category::InvalidArgument, "Argument", message));
    }
    each_path(run, &|run, full| create_item(run, full, is_folder))
}

fn create_item(run: &mut Invocation<'_>, full: &str, is_folder: bool) -> Done {
    let full = match run.text("Name") {
        Some(name) => path::join(full, name),
        None if run.value("Path").is_none() => return Err(super::missing("Path")),
        None => full.to_string(),
    };
    if let Some(key) = registry::key_path(&full) {
        return registry::new_key(run, &key);
    }
    let is_forced = run.flag("Force");
    if is_folder || is_forced {
        // The host's reason to refuse a new folder says more than that the path is missing.
        run.machine.tree().place(&full)?;
    }
    if let (Some(entry), false) = (run.machine.tree().find(&full)?, is_forced) {
        run.machine.tree().check_writer(&full);
        return Err(exists(&entry));
    }
    if !should_create(run, &full, is_folder) {
        return Ok(());
    }
    run.charge(full.len())?;
    if is_folder {
        run.machine.tree().make_folder(&full)?;
    } else {
        if is_forced {
            run.machine.tree().make_folder(path::split(&full).0)?;
        }
        let text = super::lines_text(&run.items("Value"), "", run.meter())?;
        run.machine.tree().write(&full, &text, false)?;
    }
    emit_item(run, &full);
    Ok(())
}

fn emit_item(run: &mut Invocation<'_>, full: &str) {
    if let Ok(Some(entry)) = run.machine.tree().find(full) {
        run.emit(item(run, &entry));
    }
}

pub(super) const REMOVE_ITEM: Cmdlet<Run> = Cmdlet {
    name: "Remove-Item",
    aliases: &["ri", "rm", "del", "erase", "rd", "rmdir"],
    synopsis: "Removes files, folders or registry keys.",
    signature: &[PATH.required(), RECURSE, FILTER, INCLUDE, EXCLUDE, FORCE],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Set-Content a.txt 1; Remove-Item a.txt; Test-Path a.txt",
        output: "False",
    }],
    run: Run::Now(|run| {
        each_path(run, &|run, full| match Drive::of(full) {
            Some(drive) => drive.remove(run, full),
            None if let Some(key) = registry::key_path(full) => registry::remove_key(run, &key),
            None if run.flag("Recurse") && run.value("Include").is_some() => remove_included(run, full),
            None => super::find::entries_at(run, full, remove),
        })
    }),
    ..BUILT_IN
};

/// With `-Recurse`, `-Include` also picks from the folders below. A pattern above the real folder does not enter it.
fn remove_included(run: &mut Invocation<'_>, full: &str) -> Done {
    let mut all = existing(run, full)?;
    for folder in all.clone().iter().filter(|entry| entry.is_folder()) {
        if is_within(&on_drive(full), REAL_FOLDER) || !is_within(&on_drive(&folder.path), REAL_FOLDER) {
            all.extend(children(run, &folder.path, usize::MAX)?);
        }
    }
    for entry in all {
        if is_chosen(run, entry.name())? && run.machine.tree().find(&entry.path)?.is_some() {
            let result = remove(run, &entry);
            report_and_continue(run, result)?;
        }
    }
    Ok(())
}

pub(super) fn not_empty(path: &str) -> ErrorRecord {
    let message = format!("The item at {path} has children and the Recurse parameter was not specified.");
    io_error("DirectoryNotEmpty", message)
        .lacking("The lab does not ask whether to remove the children too, as Windows does.")
}

fn remove(run: &mut Invocation<'_>, entry: &Entry) -> Done {
    if entry.is_folder()
        && !run.machine.tree().below(&entry.path, 0, true)?.is_empty()
        && !run.flag("Recurse")
    {
        return Err(not_empty(&entry.path));
    }
    if !should_remove(run, entry) {
        return Ok(());
    }
    loss::check(run, entry)?;
    name_removed(run, entry)?;
    run.machine.tree().remove(entry)
}

pub(super) const COPY_ITEM: Cmdlet<Run> = Cmdlet {
    name: "Copy-Item",
    aliases: &["cpi", "cp", "copy"],
    synopsis: "Copies files or folders.",
    notes: &["-ToSession and -FromSession use the host's C$ share, so they need a full path on drive C:."],
    signature: &[
        PATH.required(),
        DESTINATION,
        RECURSE,
        FILTER,
        INCLUDE,
        EXCLUDE,
        PASS_THRU,
        FORCE,
        Param::new("FromSession", Kind::Any, "-Path is on drive C: of this session's host."),
        Param::new("ToSession", Kind::Any, "-Destination is on drive C: of this session's host."),
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Set-Content a.txt 1; Copy-Item a.txt b.txt; Get-Content b.txt",
        output: "1",
    }],
    run: Run::Now(|run| {
        each_path(run, &|run, full| entries_at(run, &in_session(run, "FromSession", full)?, copy))
    }),
    ..BUILT_IN
};

fn copy(run: &mut Invocation<'_>, entry: &Entry) -> Done {
    let to = destination(run, entry, &in_session(run, "ToSession", &run.word("Destination"))?);
    transfer(run, entry, &to, false)
}

/// If the parameter gives a session, the way to a path through the share `C$` of its host.
fn in_session(run: &Invocation<'_>, parameter: &str, path: &str) -> Result<String, ErrorRecord> {
    let Some(session) = run.value(parameter) else { return Ok(path.to_owned()) };
    if session.member("State").as_str() != Some("Opened") {
        return Err(io_error("SessionIsNotAvailable", format!("-{parameter} needs an open session.")));
    }
    let below = path.strip_prefix(['C', 'c']).and_then(|rest| rest.strip_prefix(':'));
    let gap =
        || ErrorRecord::gap("NotModelled", "In a session the lab copies only with a full path on drive C:.");
    Ok(format!(r"\\{}\C${}", session.member("ComputerName"), below.ok_or_else(gap)?))
}

pub(super) const MOVE_ITEM: Cmdlet<Run> = Cmdlet {
    name: "Move-Item",
    aliases: &["mi", "mv", "move"],
    synopsis: "Moves files or folders.",
    signature: &[PATH.required(), DESTINATION, PASS_THRU, FORCE],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Set-Content a.txt 1; Move-Item a.txt C:\\Temp; Test-Path C:\\Temp\\a.txt",
        output: "True",
    }],
    run: Run::Now(|run| {
        each_entry(run, |run, entry| {
            let to = destination(run, entry, &run.word("Destination"));
            if run.machine.state.host.volumes().is_mount_point(&entry.path) {
                return move_mount_point(run, entry, &to);
            }
            transfer(run, entry, &to, true)
        })
    }),
    ..BUILT_IN
};

pub(super) const RENAME_ITEM: Cmdlet<Run> = Cmdlet {
    name: "Rename-Item",
    aliases: &["rni", "ren"],
    synopsis: "Renames a file or folder.",
    notes: &[
        "Renaming a folder such as C:\\ClusterStorage\\Volume1 renames the mount point. This is reported as a gap once a VM, virtual disk or share uses the volume, or if the lab has a cloud.",
    ],
    signature: &[
        PATH.required(),
        Param::new("NewName", Kind::Text, "The new name.").at(1).computable().required(),
        PASS_THRU,
        FORCE,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Set-Content a.txt 1; Rename-Item a.txt c.txt; Get-Content c.txt",
        output: "1",
    }],
    run: Run::Now(|run| each_entry(run, rename)),
    ..BUILT_IN
};

fn rename(run: &mut Invocation<'_>, entry: &Entry) -> Done {
    let folder = path::split(&entry.path).0;
    let name = run.word("NewName");
    let is_bare = folder.starts_with(r"\\") && !name.contains(path::SEPARATORS);
    let to = if is_bare { path::join(folder, &name) } else { path::full(folder, &name) };
    if !same_name(path::split(&to).0, folder) {
        let message = "Cannot rename the specified target, because it represents a path or device name.";
        return Err(io_error("Argument", message.into()));
    }
    if run.machine.state.host.volumes().is_mount_point(&entry.path) {
        return move_mount_point(run, entry, &to);
    }
    // Unlike Move-Item, it replaces nothing even with -Force.
    match run.machine.tree().find(&to)?.filter(|other| other.path != entry.path) {
        Some(other) => Err(exists(&other)),
        None => transfer(run, entry, &to, true),
    }
}

/// The console's own files go along, unless the host refuses.
fn move_mount_point(run: &mut Invocation<'_>, entry: &Entry, to: &str) -> Done {
    if !should_transfer(run, entry, to) {
        return Ok(());
    }
    let own = run.files().find(&on_drive(&entry.path));
    own.iter().try_for_each(|own| run.files().check_unused(own))?;
    run.machine.state.host.change_file(&entry.path, FileChange::MoveTo(to))?;
    own.iter().try_for_each(|own| transfer_on_drive(run, own, &on_drive(to), true))?;
    if run.flag("PassThru") {
        emit_item(run, to);
    }
    Ok(())
}

fn destination(run: &mut Invocation<'_>, entry: &Entry, given: &str) -> String {
    let full = run.files().full(given);
    let is_folder = run
        .machine
        .tree()
        .find(&full)
        .unwrap_or_default()
        .map_or(!entry.is_folder() && given.ends_with(path::SEPARATORS), |found| found.is_folder());
    if is_folder || path::is_root(&full) { path::join(&full, entry.name()) } else { full }
}

/// Copies or moves an entry.
fn transfer(run: &mut Invocation<'_>, entry: &Entry, to: &str, moves: bool) -> Done {
    if is_within(to, &entry.path) && !(moves && same_name(to, &entry.path)) {
        return Err(io_error("CopyError", format!("Cannot overwrite the item {} with itself.", entry.path)));
    }
    if !should_transfer(run, entry, to) {
        return Ok(());
    }
    let other = run.machine.tree().find(to)?;
    if let Some(other) = other.filter(|other| moves && other.path != entry.path && !run.flag("Force")) {
        return Err(exists(&other));
    }
    let is_deep = entry.is_folder() && (moves || run.flag("Recurse"));
    let below = if is_deep { run.machine.tree().below(&entry.path, usize::MAX, true)? } else { Vec::new() };
    if !moves {
        name_copied(run, entry, &below, to);
    }
    let mut tree = run.machine.tree();
    if moves {
        tree.note_writer(&entry.path);
    }
    let own = tree.files.find(&tree.on_drive(&entry.path));
    let own_target = if entry.is_hosted() { tree.place_file(to) } else { tree.place_new(to) }?;
    match own.filter(|_| !entry.is_hosted()) {
        Some(own) => transfer_on_drive(run, &own, &own_target, moves)?,
        None if entry.is_folder() => run.machine.tree().make_folder(to)?,
        None => (),
    }
    for file in [entry].into_iter().chain(&below).filter(|each| each.is_hosted()) {
        let target = format!("{to}{}", file.path.get(entry.path.len()..).unwrap_or_default());
        transfer_hosted(run, file, &target, moves, is_deep)?;
    }
    // The folder was kept while the host's files left it.
    if moves && below.iter().any(Entry::is_hosted) {
        run.machine.tree().remove(entry)?;
    }
    if run.flag("PassThru") {
        emit_item(run, to);
    }
    Ok(())
}

fn transfer_hosted(
    run: &mut Invocation<'_>,
    file: &Entry,
    to: &str,
    moves: bool,
    makes_folder: bool,
) -> Done {
    let (mut tree, folder) = (run.machine.tree(), path::split(to).0);
    if !makes_folder && tree.find(folder)?.is_none() {
        return Err(tree.files.not_found(folder));
    }
    if let Some(old) = tree
        .find(to)?
        .filter(|old| !old.is_folder() && !same_name(&tree.on_drive(&old.path), &tree.on_drive(&file.path)))
    {
        tree.remove(&old)?;
    }
    tree.change(file, if moves { FileChange::MoveTo(to) } else { FileChange::CopyTo(to) })
}

/// In memory, this happens entirely or not at all.
fn transfer_on_drive(run: &mut Invocation<'_>, entry: &Entry, to: &str, moves: bool) -> Done {
    let mut files = drive(run).clone();
    run.charge(files.count() / 4)?;
    if moves && files.is_real(entry) {
        files.move_real(entry, to)?;
    } else {
        let below = if moves || run.flag("Recurse") {
            files.below(&entry.path, usize::MAX, true)?
        } else {
            Vec::new()
        };
        if moves {
            files.remove(entry)?;
        }
        for each in [entry].into_iter().chain(&below) {
            let target = format!("{to}{}", each.path.strip_prefix(&*entry.path).unwrap_or_default());
            run.charge(target.len() + each.bytes() / 16)?;
            files.copy(each, &target)?;
        }
    }
    *run.files() = files;
    Ok(())
}

pub(super) const INVOKE_ITEM: Cmdlet<Run> = Cmdlet {
    name: "Invoke-Item",
    aliases: &["ii"],
    synopsis: "Offers a file for viewing or saving.",
    signature: &[PATH.required()],
    input: Input::Each,
    examples: &[Example {
        script: "Set-Content a.html '<p>Up</p>'; Invoke-Item a.html",
        output: "WARNING: The lab cannot start a program to open a file.",
    }],
    run: Run::Now(|run| {
        each_entry(run, |run, entry| {
            run.machine.tree().warn_once("The lab cannot start a program to open a file.".into());
            run.files().offer_file(entry)
        })
    }),
    ..BUILT_IN
};

pub(super) const UNBLOCK_FILE: Cmdlet<Run> = Cmdlet {
    name: "Unblock-File",
    aliases: &[],
    synopsis: "Only checks that the files exist: none in the lab is marked as downloaded.",
    changes: true,
    examples: &[Example { script: "Set-Content a.ps1 '1 + 1'; Unblock-File a.ps1; .\\a.ps1", output: "2" }],
    run: Run::Now(|run| each_entry(run, |_, _| Ok(()))),
    ..INVOKE_ITEM
};
