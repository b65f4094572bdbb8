//! The registry. The host knows some keys of Windows; the console keeps what scripts write, for each computer.

use super::find::each_path;
use super::{Done, FORCE, PASS_THRU, PATH, TEXTS};
use crate::cmdlet::prelude::*;
use crate::dotnet::{Type, is_among};
use crate::files::{io_error, is_within, no_path, path};
use crate::value::Map;

const NAME: Param = Param::new("Name", TEXTS, "Only these values. Wildcards are allowed.").at(1);

pub(super) const GET: Cmdlet<Run> = Cmdlet {
    name: "Get-ItemProperty",
    aliases: &["gp"],
    synopsis: "Reads a file's properties, or the values of a registry key.",
    notes: &[
        "The lab models the registry values for the Windows version, the computer, cluster and node names, a guest's host, and a pending restart. Any other Windows key is reported as a gap.",
        "A wildcard in a registry path is reported as a gap, except in HKLM:\\Cluster\\Nodes\\*.",
    ],
    signature: &[PATH.required(), NAME.if_empty(Empty::LeftOut)],
    input: Input::Each,
    examples: &[Example { script: "(Get-ItemProperty C:\\Temp).Name", output: "Temp" }],
    run: Run::Now(|run| each_path(run, &get)),
    ..BUILT_IN
};

pub(super) const GET_VALUE: Cmdlet<Run> = Cmdlet {
    name: "Get-ItemPropertyValue",
    aliases: &["gpv"],
    synopsis: "Returns values of a registry key.",
    signature: &[PATH.required(), NAME.required()],
    input: Input::Each,
    examples: &[Example {
        script: "try { Get-ItemPropertyValue C:\\Temp Name -ErrorAction Stop } catch { 'no key' }",
        output: "WARNING: Gap in the lab, line 1: The lab reads values only from the registry. Use Get-Item.\nno key",
    }],
    run: Run::Now(|run| each_path(run, &get_values)),
    ..BUILT_IN
};

const ONE_NAME: Param = Param::new("Name", Kind::Text, "The name of the value.").at(1).required();
const VALUE: Param = Param::new("Value", Kind::Any, "The data.").at(2);
const KINDS: Kind = Kind::Choice(&["String", "ExpandString", "Binary", "DWord", "MultiString", "QWord"]);
const KIND: Param = Param::new("PropertyType", KINDS, "The kind of data.").alias(&["Type"]);
const EXAMPLE: &[Example] = &[Example {
    script: "$key = New-Item HKLM:\\SOFTWARE\\Patching\n$null = $key | New-ItemProperty -Name Step -Value 1\nSet-ItemProperty HKLM:\\SOFTWARE\\Patching Step 2\n$key.GetValue('Step')\nRemove-ItemProperty HKLM:\\SOFTWARE\\Patching Step",
    output: "2",
}];

pub(super) const NEW: Cmdlet<Run> = Cmdlet {
    name: "New-ItemProperty",
    synopsis: "Adds a value to a registry key.",
    signature: &[PATH.required(), ONE_NAME, VALUE, KIND.if_empty(Empty::LeftOut), FORCE],
    input: Input::Each,
    changes: true,
    examples: EXAMPLE,
    run: Run::Now(|run| each_path(run, &|run, full| set_value(run, full, true))),
    ..BUILT_IN
};

pub(super) const SET: Cmdlet<Run> = Cmdlet {
    name: "Set-ItemProperty",
    aliases: &["sp"],
    synopsis: "Adds or changes a value of a registry key.",
    notes: &[
        "The console stores a script's own keys and values separately for each computer. Writing to a built-in Windows key has no effect, and is reported as a gap.",
    ],
    signature: &[PATH.required(), ONE_NAME, VALUE, KIND, FORCE, PASS_THRU],
    input: Input::Each,
    changes: true,
    examples: EXAMPLE,
    run: Run::Now(|run| each_path(run, &|run, full| set_value(run, full, false))),
    ..BUILT_IN
};

pub(super) const REMOVE: Cmdlet<Run> = Cmdlet {
    name: "Remove-ItemProperty",
    aliases: &["rp"],
    synopsis: "Removes values that scripts have put into a registry key.",
    signature: &[PATH.required(), NAME.required(), FORCE],
    input: Input::Each,
    changes: true,
    examples: EXAMPLE,
    run: Run::Now(|run| each_path(run, &remove_values)),
    ..BUILT_IN
};

/// The keys below `SOFTWARE` that Windows may bring along.
const OF_WINDOWS: &str = "AppDataLow Classes Clients CVSM DefaultUserEnvironment Google Intel Microsoft ODBC OEM \
    OpenSSH Partner Policies RegisteredApplications Setup WOW6432Node";
const MAX_KEYS: usize = 2_000;

/// The path in the form `HKLM:\SOFTWARE`, if it is one of the registry.
pub(super) fn key_path(full: &str) -> Option<String> {
    let lower = full.to_ascii_lowercase();
    let at = lower.find("hk").filter(|at| *at == 0 || lower[..*at].contains("registry:"))?;
    let (hive, rest) = full[at..].split_once('\\').unwrap_or((&full[at..], ""));
    let hive = hive.trim_end_matches(':').to_ascii_uppercase().replace("HKEY_LOCAL_MACHINE", "HKLM");
    let hive = hive.replace("HKEY_CURRENT_USER", "HKCU");
    Some(format!("{hive}:\\{rest}"))
}

/// Whether it lies where only programs and scripts make keys, so that a plain server has none.
fn is_script_defined(path: &str) -> bool {
    let lower = path.to_lowercase().replacen(r"\wow6432node\", r"\", 1);
    let below = [r"hklm:\software\", r"hkcu:\software\"].iter().find_map(|top| lower.strip_prefix(top));
    below.and_then(|below| below.split('\\').next()).is_some_and(|first| !is_among(OF_WINDOWS, first))
}

/// Where the console keeps a key of the current computer.
fn storage_key(run: &Invocation<'_>, path: &str) -> String {
    format!("{}\\{path}", run.machine.state.environment("COMPUTERNAME")).to_lowercase()
}

/// The values that scripts have written to a key.
fn written_values<'r>(run: &'r mut Invocation<'_>, path: &str) -> Result<&'r mut Map, ErrorRecord> {
    run.meter().text(64 + path.len())?;
    if !is_script_defined(path) {
        run.gap(
            format!("What a script writes to {path} has no effect in the lab."),
            "The script can still read it back.",
        );
    }
    stored(run, path)
}

/// The values that the console keeps under a path of the current computer.
pub(super) fn stored<'r>(run: &'r mut Invocation<'_>, path: &str) -> Result<&'r mut Map, ErrorRecord> {
    let slot = storage_key(run, path);
    let keys = &mut run.machine.state.session.registry;
    if keys.len() >= MAX_KEYS && !keys.contains_key(&slot) {
        return Err(io_error("RegistryFull", format!("The lab's registry holds at most {MAX_KEYS} keys.")));
    }
    Ok(&mut keys.entry(slot).or_insert_with(|| (path.to_owned(), Map::ordered())).1)
}

/// The values of a key, if it exists. It is a model if Windows has more values, so that reading another is a gap.
fn look_up(run: &Invocation<'_>, path: &str) -> Result<Option<Object>, ErrorRecord> {
    let (own, is_model) =
        (run.machine.state.session.registry.get(&storage_key(run, path)), !is_script_defined(path));
    if own.is_none() && path.contains(['*', '?']) {
        let message = format!("The lab does not search the registry for {path}.");
        return Err(ErrorRecord::gap("NotModelled", message).hint("Name the key without wildcards."));
    }
    let blank = || if is_model { Object::new("a registry key") } else { Object::custom() };
    let known = match run.machine.state.host.computer().registry_key(path) {
        _ if !is_model => None,
        Err(_) if own.is_some() || is_among(r"HKLM:\ HKLM:\SOFTWARE HKCU:\ HKCU:\Software", path) => {
            Some(blank())
        }
        known => known?,
    };
    let Some(mut key) = known.or_else(|| own.map(|_| blank())) else { return Ok(None) };
    for (name, value) in own.map_or(&[][..], |(_, values)| values.entries()) {
        key.set(name.to_string().into(), value.clone());
    }
    key.is_model = is_model;
    Ok(Some(key))
}

/// Whether a key exists. One that the host does not know is a gap, and counts as missing.
pub(super) fn exists(run: &mut Invocation<'_>, path: &str) -> bool {
    look_up(run, path)
        .inspect_err(|error| run.gap(&*error.message, error.hint.as_deref().unwrap_or_default()))
        .is_ok_and(|key| key.is_some())
}

fn key(run: &Invocation<'_>, path: &str) -> Result<Object, ErrorRecord> {
    look_up(run, path)?.ok_or_else(|| no_path(path))
}

/// The paths of the keys that scripts have made below a key.
fn keys_below(run: &mut Invocation<'_>, path: &str) -> Result<Vec<String>, ErrorRecord> {
    let top = storage_key(run, &path::join(path, ""));
    run.charge(run.machine.state.session.registry.len())?;
    let below = run.machine.state.session.registry.iter().filter(|(slot, _)| slot.starts_with(&top));
    Ok(below.map(|(_, (path, _))| path.clone()).collect())
}

/// The same with the keys of Windows, of which the host knows at most one level.
fn all_keys_below(run: &mut Invocation<'_>, path: &str, is_deep: bool) -> Result<Vec<String>, ErrorRecord> {
    if !key(run, path)?.is_model {
        return keys_below(run, path);
    }
    let unknown = || ErrorRecord::gap("NotModelled", format!("The lab does not know the keys below {path}."));
    let names =
        run.machine.state.host.computer().registry_subkeys(path).filter(|_| !is_deep).ok_or_else(unknown)?;
    Ok(names.iter().map(|name| path::join(path, name)).collect())
}

/// `Get-Item` of a key.
pub(super) fn get_key(run: &mut Invocation<'_>, path: &str) -> Done {
    let key = key(run, path)?;
    let names: Vec<&str> = key.properties().iter().map(|value| &*value.name).collect();
    let name = long_name(path);
    let mut item = Object::new("Microsoft.Win32.RegistryKey")
        .with_hidden("PSPath", [r"Microsoft.PowerShell.Core\Registry::", &name].concat())
        .with_hidden("PSChildName", path::split(path).1)
        .with_hidden("Path", path)
        .with("Name", name)
        .with("Property", names)
        .shown_as(path);
    item.is_model = true;
    run.emit(item);
    Ok(())
}

/// `Get-ChildItem` of a key.
pub(super) fn list_keys(run: &mut Invocation<'_>, path: &str) -> Done {
    for each in all_keys_below(run, path, run.flag("Recurse"))? {
        let (above, name) = path::split(&each);
        if (run.flag("Recurse") || is_within(path, above)) && super::find::is_chosen(run, name)? {
            if run.flag("Name") { run.emit(name) } else { get_key(run, &each)? }
        }
    }
    Ok(())
}

/// `New-Item` of a key. As in Windows, `-Force` empties one that exists.
pub(super) fn new_key(run: &mut Invocation<'_>, path: &str) -> Done {
    if !run.flag("Force") {
        if let Ok(Some(_)) = look_up(run, path) {
            return Err(io_error("KeyExists", "A key in this path already exists.".into()));
        }
        if let Ok(None) = look_up(run, path::split(path).0) {
            return Err(io_error(
                "KeyNotFound",
                "The registry key at the specified path does not exist.".into(),
            ));
        }
    }
    if !run.should_do("New Item", &target(path)) {
        return Ok(());
    }
    delete_key(run, path)?;
    for above in path.match_indices('\\').map(|(at, _)| &path[..at]).filter(|above| is_script_defined(above))
    {
        written_values(run, above)?;
    }
    let text = run.takes("Value").then(|| run.value("Value").map(Value::to_string)).flatten();
    let values = written_values(run, path)?;
    text.into_iter().for_each(|text| values.set("(default)".into(), text.into()));
    get_key(run, path)
}

/// `Remove-Item` of a key.
pub(super) fn remove_key(run: &mut Invocation<'_>, path: &str) -> Done {
    if key(run, path)?.is_model {
        return Err(ErrorRecord::gap(
            "NotModelled",
            format!("The lab cannot remove {path}, which is a built-in Windows key."),
        ));
    }
    if !run.flag("Recurse") && !keys_below(run, path)?.is_empty() {
        return Err(super::items::not_empty(path));
    }
    if run.should_do("Remove Key", &target(path)) { delete_key(run, path) } else { Ok(()) }
}

fn long_name(path: &str) -> String {
    path.replace("HKLM:", "HKEY_LOCAL_MACHINE").replace("HKCU:", "HKEY_CURRENT_USER")
}

/// A key as `-WhatIf` and `-Verbose` name it.
fn target(path: &str) -> String {
    format!("Item: {}", long_name(path))
}

fn delete_key(run: &mut Invocation<'_>, path: &str) -> Done {
    for each in keys_below(run, path)?.iter().map(String::as_str).chain([path]) {
        let slot = storage_key(run, each);
        run.machine.state.session.registry.remove(&slot);
    }
    Ok(())
}

fn changed_key(full: &str) -> Result<String, ErrorRecord> {
    key_path(full)
        .ok_or_else(|| ErrorRecord::gap("NotModelled", "The lab changes properties only in the registry."))
}

fn set_value(run: &mut Invocation<'_>, full: &str, is_new: bool) -> Done {
    let (path, name) = (changed_key(full)?, run.word("Name"));
    let old = match look_up(run, &path) {
        Ok(None) => return Err(no_path(&path)),
        Err(error) if path.contains(['*', '?']) => return Err(error),
        key => key.ok().flatten().and_then(|key| key.get(&name).cloned()),
    };
    if is_new && old.is_some() && !run.flag("Force") {
        return Err(io_error("PropertyExists", "The property already exists.".into()));
    }
    let given = run.value("Value").cloned().unwrap_or_default();
    // Without a kind, a value keeps the one that it has.
    let of = match (
        run.word("PropertyType").to_lowercase().as_str(),
        old.as_ref().filter(|_| !is_new).unwrap_or(&given),
    ) {
        ("dword" | "qword", _) => "long",
        ("binary", _) => "byte[]",
        ("multistring", _) | ("", Value::List(_)) => "string[]",
        ("", Value::Int(_) | Value::Whole(..)) if Type::known("long").cast(&given, run.meter()).is_ok() => {
            "long"
        }
        _ => "string",
    };
    let value = match Type::known(of).cast(&given, run.meter())? {
        Value::Whole(_, number) => Value::Int(number),
        other => other,
    };
    let action = if is_new { "New Property" } else { "Set Property" };
    if run.should_do(action, &format!("{} Property: {name}", target(&path))) {
        run.charge_shown(std::slice::from_ref(&value))?;
        written_values(run, &path)?.set(name.as_str().into(), value.clone());
        if is_new || run.flag("PassThru") {
            run.emit(Object::custom().with(name, value));
        }
    }
    Ok(())
}

fn remove_values(run: &mut Invocation<'_>, full: &str) -> Done {
    let path = changed_key(full)?;
    for (name, _) in values(run, &path)? {
        if run.should_do("Remove Property", &format!("{} Property: {name}", target(&path))) {
            written_values(run, &path)?.remove(&name.into());
        }
    }
    Ok(())
}

fn get(run: &mut Invocation<'_>, full: &str) -> Done {
    crate::files::unmodelled::session_drive(full).map_or(Ok(()), Err)?;
    let Some(path) = key_path(full) else { return super::find::get(run, full) };
    match path::split(&path) {
        (above, "*") if run.machine.state.host.computer().registry_subkeys(above).is_some() => {
            all_keys_below(run, above, false)?.iter().try_for_each(|each| emit_values(run, each))
        }
        _ => emit_values(run, &path),
    }
}

fn emit_values(run: &mut Invocation<'_>, path: &str) -> Done {
    let mut key = key(run, path)?;
    if run.value("Name").is_some() {
        key = values(run, path)?
            .into_iter()
            .fold(Object::custom(), |some, (name, value)| some.with(name, value));
    }
    run.emit(key.with_hidden("PSChildName", path::split(path).1));
    Ok(())
}

fn get_values(run: &mut Invocation<'_>, full: &str) -> Done {
    let not_a_key = || ErrorRecord::gap("NotModelled", "The lab reads values only from the registry.");
    let path = key_path(full).ok_or_else(|| not_a_key().hint("Use Get-Item."))?;
    values(run, &path)?.into_iter().for_each(|(_, value)| run.emit(value));
    Ok(())
}

/// The values that `-Name` asks for.
fn values(run: &mut Invocation<'_>, path: &str) -> Result<Vec<(String, Value)>, ErrorRecord> {
    let (key, mut found) = (key(run, path)?, Vec::new());
    for name in run.texts("Name") {
        let before = found.len();
        for value in key.properties() {
            if like(&value.name, &name, Case::Ignored, run.meter())? {
                found.push((value.name.to_string(), value.value.clone()));
            }
        }
        if found.len() == before {
            let message = format!("Property {name} does not exist at path {path}.");
            let error = ErrorRecord::refusal(Category::InvalidArgument, "PropertyNotFound", message);
            let unknown = format!("The lab does not know the value {name} of {path}.");
            return Err(if !key.is_model || key.is_absent(&name) {
                error
            } else {
                ErrorRecord::gap("NotModelled", unknown)
            });
        }
    }
    Ok(found)
}
