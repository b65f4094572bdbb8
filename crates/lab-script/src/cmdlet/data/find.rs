//! Finding files and folders, and the objects that stand for them.

use super::drives::Drive;
use super::{COUNT, Done, FORCE, PATH, TEXTS, registry};
use crate::cmdlet::prelude::*;
use crate::files::{Entry, path};
use crate::format::default_view::{FILE, FOLDER};
use crate::format::view::{Column, View, same, table};

const WILDCARDS: [char; 3] = ['*', '?', '['];
/// The hidden folder at the top of a volume. Even an administrator cannot open it (facts: powershell §4).
const HIDDEN: &str = "System Volume Information";
const COLUMNS: &[Column] = &[same("Mode"), same("LastWriteTime"), same("Length"), same("Name")];
static VIEW: View = table("System.IO.FileSystemInfo", "a file or folder", COLUMNS);

pub(super) const FILTER: Param =
    Param::new("Filter", Kind::Text, "Only names that match this pattern.").if_empty(Empty::ChoosesAllFiles);
pub(super) const INCLUDE: Param =
    Param::new("Include", TEXTS, "Only names that match one of these patterns.")
        .if_empty(Empty::ChoosesAllFiles);
pub(super) const EXCLUDE: Param =
    Param::new("Exclude", TEXTS, "Excludes names that match one of these patterns.")
        .if_empty(Empty::ChoosesAllFiles);
pub(super) const RECURSE: Param =
    Param::new("Recurse", Kind::Switch, "Includes the contents of folders and subfolders.");

pub(super) fn item(run: &Invocation<'_>, entry: &Entry) -> Object {
    let (is_folder, (folder, name)) = (entry.is_folder(), path::split(&entry.path));
    let (base, extension) = path::split_extension(name);
    Object::new(if is_folder { FOLDER } else { FILE })
        .with("Name", name)
        .with("FullName", &*entry.path)
        .with("BaseName", if is_folder { name } else { base })
        .with("Extension", extension)
        .with("Length", (!is_folder).then_some(entry.length()))
        .with_if(!is_folder, "DirectoryName", folder)
        .with_if(!is_folder, "Directory", parent(folder))
        .with_if(is_folder, "Parent", (!folder.is_empty()).then(|| parent(folder)))
        .with("LastWriteTime", Value::Date(entry.written.unwrap_or(run.now())))
        .with("Mode", mode(run, entry))
        .with("PSIsContainer", is_folder)
        .with("Exists", true)
        .shown_as(entry.path.clone())
        .viewed(&VIEW)
}

fn mode(run: &Invocation<'_>, entry: &Entry) -> &'static str {
    match entry.is_folder() {
        true if is_hidden(run, &entry.path) => "d--hs",
        true => "d----",
        false => "-a---",
    }
}

/// The folder above an item, with its names only.
fn parent(folder: &str) -> Object {
    Object::new(FOLDER).with("Name", path::split(folder).1).with("FullName", folder).shown_as(folder)
}

/// Reports the failure of one item without stopping the others.
pub(super) fn report_and_continue(run: &mut Invocation<'_>, result: Done) -> Done {
    match result {
        Err(error) if error.ends != Ends::Script => {
            run.write_error(error.ending(Ends::Nothing));
            Ok(())
        }
        other => other,
    }
}

/// Does something with each full path of -Path, or with the current folder.
pub(super) fn each_path(run: &mut Invocation<'_>, act: &dyn Fn(&mut Invocation<'_>, &str) -> Done) -> Done {
    if run.bound.lacks_file_choice {
        super::loss::doubt(run, "gave $null as a path or a filter");
    }
    let paths = if run.value("Path").is_some() { run.texts("Path") } else { vec![".".into()] };
    for path in paths {
        if path.is_empty() {
            let message = "Cannot bind argument to parameter 'Path' because it is an empty string.";
            return Err(ErrorRecord::mistake(
                Category::InvalidArgument,
                "ParameterArgumentValidationError",
                message,
            ));
        }
        run.charge(4 + path.len() / 16)?;
        let full = run.files().full(&path);
        let result = act(run, &full);
        report_and_continue(run, result)?;
    }
    Ok(())
}

/// Does something with each file or folder that -Path means.
pub(super) fn each_entry(run: &mut Invocation<'_>, act: fn(&mut Invocation<'_>, &Entry) -> Done) -> Done {
    each_path(run, &|run, path| entries_at(run, path, act))
}

/// The same for one path.
pub(super) fn entries_at(
    run: &mut Invocation<'_>,
    path: &str,
    act: fn(&mut Invocation<'_>, &Entry) -> Done,
) -> Done {
    for entry in existing(run, path)? {
        if entry.is_folder() {
            check_deep_filter(run);
        }
        if is_chosen(run, entry.name())? {
            let result = act(run, &entry);
            report_and_continue(run, result)?;
        }
    }
    Ok(())
}

fn check_deep_filter(run: &mut Invocation<'_>) {
    let has = |name| run.takes(name) && run.flag(name);
    if has("Recurse") && (has("Filter") || has("Destination") && has("Exclude")) {
        run.gap(
            "The lab does not filter the contents of the folders that it copies or removes.",
            "Pipe the files from Get-ChildItem -Recurse.",
        );
    }
}

/// A pattern may match nothing, but a plain path must exist.
pub(crate) fn existing(run: &mut Invocation<'_>, path: &str) -> Result<Vec<Entry>, ErrorRecord> {
    let found = matching(run, path)?;
    if found.is_empty() && first_wildcard(run, path).is_none() {
        return Err(run.machine.tree().not_found(path));
    }
    match found.iter().find(|it| is_hidden(run, &it.path)) {
        Some(hidden) => Err(access_denied_error(hidden)),
        None => Ok(found),
    }
}

/// The entry with this very path, or else those that its wildcards match.
pub(super) fn matching(run: &mut Invocation<'_>, path: &str) -> Result<Vec<Entry>, ErrorRecord> {
    let full = run.files().full(path);
    crate::files::unmodelled::session_drive(&full).map_or(Ok(()), Err)?;
    let mut found =
        if full.contains(['*', '?']) { Vec::new() } else { Vec::from_iter(run.machine.tree().find(&full)?) };
    if found.is_empty() {
        found.extend(hidden_at(run, &full)?);
    }
    run.machine.tree().check_writer(&full);
    let Some(at) = first_wildcard(run, &full).filter(|_| found.is_empty()) else { return Ok(found) };
    let level = level_of(&full);
    let top = path::split(&full[..=at]).0;
    for entry in children(run, top, level.saturating_sub(level_of(top) + 1))? {
        if level_of(&entry.path) == level && like(&entry.path, &full, Case::Ignored, run.meter())? {
            run.machine.tree().check_writer(&entry.path);
            found.push(entry);
        }
    }
    Ok(found)
}

/// The path of -LiteralPath or of a piped file is no pattern, even if it has brackets.
fn first_wildcard(run: &Invocation<'_>, path: &str) -> Option<usize> {
    let is_file = |piped: &Value| matches!(&*piped.type_name(), FILE | FOLDER);
    path.find(WILDCARDS).filter(|_| !run.bound.is_literal && !run.input().iter().any(is_file))
}

fn level_of(full: &str) -> usize {
    full.trim_end_matches('\\').matches('\\').count()
}

/// The entries of a folder, up to `depth` levels further down: folder by folder, with files last in each.
pub(super) fn children(
    run: &mut Invocation<'_>,
    folder: &str,
    depth: usize,
) -> Result<Vec<Entry>, ErrorRecord> {
    let shows_hidden = run.takes("Force") && run.flag("Force");
    let mut found = run.machine.tree().below(folder, depth, shows_hidden)?;
    run.charge(found.len() * 4)?;
    crate::ops::sort_by(&mut found, &mut |a, b| sort_key(a).cmp(&sort_key(b)));
    Ok(found)
}

fn sort_key(entry: &Entry) -> (String, bool) {
    (path::split(&entry.path).0.to_lowercase(), !entry.is_folder())
}

/// Whether a name passes -Filter, -Include and -Exclude.
pub(super) fn is_chosen(run: &mut Invocation<'_>, name: &str) -> Result<bool, ErrorRecord> {
    for (parameter, wanted) in [("Filter", true), ("Include", true), ("Exclude", false)] {
        if !run.takes(parameter) {
            continue;
        }
        let (patterns, mut is_match) = (run.texts(parameter), false);
        for pattern in &patterns {
            // The file system applies -Filter, and there `*.*` needs no dot.
            is_match |=
                parameter == "Filter" && pattern == "*.*" || like(name, pattern, Case::Ignored, run.meter())?;
        }
        if !patterns.is_empty() && is_match != wanted {
            return Ok(false);
        }
    }
    Ok(true)
}

pub(super) const GET_ITEM: Cmdlet<Run> = Cmdlet {
    name: "Get-Item",
    aliases: &["gi"],
    synopsis: "Gets a file or a folder.",
    signature: &[PATH.required(), FORCE],
    input: Input::Each,
    examples: &[Example { script: "(Get-Item C:\\Temp).Name", output: "Temp" }],
    run: Run::Now(|run| each_path(run, &get)),
    ..BUILT_IN
};

pub(super) fn get(run: &mut Invocation<'_>, full: &str) -> Done {
    if let Some(path) = registry::key_path(full) {
        return registry::get_key(run, &path);
    }
    if super::set_item::is_trusted_hosts(full) {
        return super::set_item::get_trusted_hosts(run);
    }
    if let Some(drive) = Drive::of(full) {
        return drive.list(run, full);
    }
    let hidden = hidden_at(run, full)?.filter(|_| run.takes("Force") && run.flag("Force"));
    match hidden {
        Some(found) => run.emit(item(run, &found)),
        None => existing(run, full)?.iter().for_each(|entry| run.emit(item(run, entry))),
    }
    Ok(())
}

pub(super) const GET_CHILDITEM: Cmdlet<Run> = Cmdlet {
    name: "Get-ChildItem",
    aliases: &["dir", "gci", "ls"],
    synopsis: "Lists the contents of a folder.",
    notes: &[
        "The list has no folder heading, and its times include seconds. With -Force, it omits most of the hidden items in C:\\.",
    ],
    signature: &[
        PATH.if_empty(Empty::ChoosesAllFiles),
        FILTER.at(1),
        INCLUDE,
        EXCLUDE,
        RECURSE,
        Param::new("Depth", COUNT, "How many levels of subfolders to search."),
        Param::new("File", Kind::Switch, "Only files."),
        Param::new("Directory", Kind::Switch, "Only folders."),
        Param::new("Name", Kind::Switch, "Only the names."),
        FORCE,
    ],
    input: Input::Each,
    examples: &[Example { script: "Get-ChildItem C:\\Users -Name", output: "Administrator" }],
    run: Run::Now(|run| each_path(run, &list)),
    ..BUILT_IN
};

fn list(run: &mut Invocation<'_>, full: &str) -> Done {
    if let Some(path) = registry::key_path(full) {
        return registry::list_keys(run, &path);
    }
    if super::set_item::is_trusted_hosts(full) {
        return super::set_item::get_trusted_hosts(run);
    }
    if let Some(drive) = Drive::of(full) {
        return drive.list(run, full);
    }

    let depth =
        run.int("Depth").map_or(if run.flag("Recurse") { usize::MAX } else { 0 }, |depth| depth as usize);
    let found = run.machine.tree().find(full).unwrap_or_default();
    if run.value("Include").is_some() && found.as_ref().is_some_and(Entry::is_folder) {
        if run.bound.is_literal {
            run.gap(
                "The lab applies -Include to -LiteralPath, but Windows PowerShell 5.1 ignores it.",
                "Use -Filter or -Path.",
            );
        } else if depth == 0 && !run.flag("Name") && !is_chosen(run, path::split(full).1)? {
            // -Include chooses among the paths, unless the cmdlet goes through the folder (facts: powershell §3).
            return Ok(());
        }
    }
    let is_pattern = found.as_ref().is_none_or(Entry::is_folder);
    let (folders, pattern) = match found {
        Some(entry) if entry.is_folder() => (full, "*"),
        None if is_hidden(run, full) => (full, "*"),
        // A missing name is searched for in the folders below.
        None if depth > 0 && is_below(run, full, depth) => path::split(full),
        _ => {
            existing(run, full)?;
            path::split(full)
        }
    };
    for folder in existing(run, folders)? {
        if same_name(&folder.path, r"C:\Windows")
            || run.machine.state.host.volumes().is_listed_in_part(&folder.path)
        {
            run.gap(r"The lab does not model what 'C:\Windows' holds.", "On Windows, the list is longer.");
        }
        let mut entries = children(run, &folder.path, depth)?;
        if run.flag("Force") {
            add_hidden(run, &folder, depth, &mut entries);
        }
        for entry in entries {
            if same_name(entry.name(), pattern)
                || is_pattern && like(entry.name(), pattern, Case::Ignored, run.meter())?
            {
                let relative =
                    entry.path.strip_prefix(&*folder.path).unwrap_or_default().trim_start_matches('\\');
                emit_if_chosen(run, item(run, &entry).into(), relative)?;
            }
        }
    }
    Ok(())
}

fn is_top_of_volume(run: &Invocation<'_>, folder: &str) -> bool {
    !folder.is_empty() && level_of(folder) == 0 || run.machine.state.host.volumes().is_mount_point(folder)
}

fn is_hidden(run: &Invocation<'_>, full: &str) -> bool {
    let (folder, name) = path::split(full);
    same_name(name, HIDDEN) && is_top_of_volume(run, folder)
}

fn hidden_in(top: &Entry) -> Entry {
    let mut hidden = top.clone();
    hidden.path = path::join(&top.path, HIDDEN).into();
    hidden
}

/// The hidden folder, if this is its path.
fn hidden_at(run: &mut Invocation<'_>, full: &str) -> Result<Option<Entry>, ErrorRecord> {
    if !is_hidden(run, full) {
        return Ok(None);
    }
    Ok(run.machine.tree().find(path::split(full).0)?.as_ref().map(hidden_in))
}

fn access_denied_error(hidden: &Entry) -> ErrorRecord {
    crate::files::denied(&hidden.path).hint("Only Windows itself may open this folder.")
}

/// Adds the hidden folder of each volume that the list of a folder reaches, and reports those that it would enter.
fn add_hidden(run: &mut Invocation<'_>, folder: &Entry, depth: usize, entries: &mut Vec<Entry>) {
    if same_name(folder.path.trim_end_matches('\\'), "C:") {
        run.gap(
            r"The lab leaves out most hidden files and folders of C:\.",
            "Without -Force, Windows hides them too.",
        );
    }
    let levels = |it: &Entry| level_of(&it.path).saturating_sub(level_of(&folder.path));
    let is_top = |it: &&Entry| it.is_folder() && levels(it) <= depth && is_top_of_volume(run, &it.path);
    for hidden in [folder].into_iter().chain(&*entries).filter(is_top).map(hidden_in).collect::<Vec<_>>() {
        if levels(&hidden) <= depth {
            run.write_error(access_denied_error(&hidden).ending(Ends::Nothing));
        }
        let key = |it: &Entry| (sort_key(it), it.name().to_lowercase());
        if let Err(at) = entries.binary_search_by_key(&key(&hidden), key) {
            entries.insert(at, hidden);
        }
    }
}

fn is_below(run: &mut Invocation<'_>, full: &str, depth: usize) -> bool {
    let (folder, name) = path::split(full);
    children(run, folder, depth)
        .is_ok_and(|all| all.iter().any(|it| !it.is_folder() && same_name(it.name(), name)))
}

fn emit_if_chosen(run: &mut Invocation<'_>, found: Value, relative: &str) -> Done {
    run.charge(10)?;
    let other_kind = if is_folder(&found) { "File" } else { "Directory" };
    if !run.flag(other_kind) && is_chosen(run, path::split(relative).1)? {
        run.machine.tree().check_writer(&found.member("FullName").to_string());
        run.emit(if run.flag("Name") { relative.into() } else { found });
    }
    Ok(())
}

pub(super) fn is_folder(found: &Value) -> bool {
    found.member("PSIsContainer").is_true() || found.member("Mode").to_string().starts_with('d')
}
