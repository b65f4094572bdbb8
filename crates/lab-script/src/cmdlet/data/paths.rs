//! Paths and the current folder.

use super::drives::Drive;
use super::find::{EXCLUDE, FILTER, INCLUDE, each_entry, is_chosen, matching};
use super::{Done, PASS_THRU, PATH, TEXTS};
use crate::cmdlet::prelude::*;
use crate::files::path;

pub(super) const TEST_PATH: Cmdlet<Run> = Cmdlet {
    name: "Test-Path",
    synopsis: "Tests whether a file or folder exists.",
    signature: &[
        PATH,
        Param::new("PathType", Kind::Choice(&["Any", "Container", "Leaf"]), "Only a folder, or only a file.")
            .alias(&["Type"]),
        Param::new("IsValid", Kind::Switch, "Checks only the syntax of the path."),
        FILTER,
        INCLUDE,
        EXCLUDE,
    ],
    input: Input::Each,
    examples: &[Example { script: "Test-Path C:\\Temp", output: "True" }],
    run: Run::Now(test),
    ..BUILT_IN
};

fn test(run: &mut Invocation<'_>) -> Done {
    run.value("Path").ok_or_else(|| super::missing("Path"))?;
    let kind = run.word("PathType");
    let fits = |is_folder| !same_name(&kind, if is_folder { "Leaf" } else { "Container" });
    for given in run.texts("Path") {
        run.charge(1 + given.len() / 16)?;
        let full = run.files().full(&given);
        let name = path::split(&full).1;
        let answer = match path::split_drive(&given) {
            _ if given.trim().is_empty() => false,
            (_, rest) if run.flag("IsValid") => !rest.contains(['<', '>', '|', '"', ':']),
            _ if let Some(key) = super::registry::key_path(&full) => {
                let exists = super::registry::exists(run, &key) && is_chosen(run, name)?;
                run.emit(exists);
                continue;
            }
            _ if super::set_item::is_trusted_hosts(&full) => fits(false) && is_chosen(run, name)?,
            _ if let Some(drive) = Drive::of(&full) => {
                let found = drive.matching(run, &full)?;
                if path::is_root(&full) {
                    fits(true)
                } else {
                    fits(false) && is_any_chosen(run, found.iter().map(|(name, _)| name.as_str()))?
                }
            }
            _ => match matching(run, &full) {
                // The host does not reach the path.
                Err(error) if error.ends == crate::Ends::Nothing => {
                    run.machine.report_one_gap(&error);
                    false
                }
                found => {
                    is_any_chosen(run, found?.iter().filter(|it| fits(it.is_folder())).map(|it| it.name()))?
                }
            },
        };
        if !answer && let Some(what) = run.machine.tree().explain_missing(&full) {
            run.gap(what, "Test-Path returns False, but on Windows the path may exist.");
        }
        run.emit(answer);
    }
    Ok(())
}

fn is_any_chosen<'a>(
    run: &mut Invocation<'_>,
    mut names: impl Iterator<Item = &'a str>,
) -> Result<bool, ErrorRecord> {
    names.try_fold(false, |is_found, name| Ok(is_found || is_chosen(run, name)?))
}

pub(super) const JOIN_PATH: Cmdlet<Run> = Cmdlet {
    name: "Join-Path",
    synopsis: "Joins the parts of a path with backslashes.",
    signature: &[
        PATH.required().if_empty(Empty::Refused),
        Param::new("ChildPath", Kind::Text, "The part to append.")
            .computable()
            .at(1)
            .required()
            .if_empty(Empty::Text)
            .list_in_later_versions(),
        Param::new("AdditionalChildPath", TEXTS, "Further parts.").of_powershell_7().at(2).rest(),
    ],
    input: Input::Each,
    examples: &[Example { script: "Join-Path C:\\Temp a.txt", output: "C:\\Temp\\a.txt" }],
    run: Run::Now(join),
    ..BUILT_IN
};

fn join(run: &mut Invocation<'_>) -> Done {
    let parts = [run.texts("ChildPath"), run.texts("AdditionalChildPath")].concat();
    for mut joined in run.texts("Path") {
        for part in &parts {
            run.meter().text(joined.len() + part.len() + 16)?;
            joined = path::join(&joined, part);
        }
        run.emit(joined);
    }
    Ok(())
}

pub(super) const SPLIT_PATH: Cmdlet<Run> = Cmdlet {
    name: "Split-Path",
    synopsis: "Returns part of a path. The default is the parent folder.",
    signature: &[
        PATH.required().if_empty(Empty::Refused),
        Param::new("Parent", Kind::Switch, "The folder.").not_with(&[
            "Leaf",
            "LeafBase",
            "Extension",
            "Qualifier",
            "NoQualifier",
            "IsAbsolute",
        ]),
        Param::new("Leaf", Kind::Switch, "Returns the last element of the path.").not_with(&[
            "LeafBase",
            "Extension",
            "Qualifier",
            "NoQualifier",
            "IsAbsolute",
        ]),
        Param::new("LeafBase", Kind::Switch, "Returns the last element without its extension.")
            .of_powershell_7()
            .not_with(&["Extension", "Qualifier", "NoQualifier", "IsAbsolute"]),
        Param::new("Extension", Kind::Switch, "The extension.").of_powershell_7().not_with(&[
            "Qualifier",
            "NoQualifier",
            "IsAbsolute",
        ]),
        Param::new("Qualifier", Kind::Switch, "The drive.").not_with(&["NoQualifier", "IsAbsolute"]),
        Param::new("NoQualifier", Kind::Switch, "Returns the path without its drive.")
            .not_with(&["IsAbsolute"]),
        Param::new("IsAbsolute", Kind::Switch, "Tests whether the path starts with a drive."),
    ],
    input: Input::Each,
    examples: &[Example { script: "Split-Path C:\\Temp\\a.txt -Leaf", output: "a.txt" }],
    run: Run::Now(split),
    ..BUILT_IN
};

fn split(run: &mut Invocation<'_>) -> Done {
    for given in run.texts("Path") {
        run.meter().text(given.len())?;
        let ((folder, leaf), (prefix, rest)) = (path::split(&given), path::split_drive(&given));
        let (base, extension) = path::split_extension(leaf);
        let qualifier = &given[..given.len() - rest.len()];
        let parts = [
            ("Leaf", leaf),
            ("LeafBase", base),
            ("Extension", extension),
            ("Qualifier", qualifier),
            ("NoQualifier", rest),
        ];
        match parts.into_iter().find(|(name, _)| run.flag(name)) {
            Some(("Qualifier", "")) => {
                let message =
                    format!("Cannot parse path because path '{given}' does not have a qualifier specified.");
                run.write_error(ErrorRecord::refusal(
                    crate::Category::InvalidArgument,
                    "ParsePathFormatError",
                    message,
                ));
            }
            Some((_, part)) => run.emit(part),
            None if run.flag("IsAbsolute") => run.emit(prefix.is_some()),
            None => run.emit(folder.replace('/', "\\")),
        }
    }
    Ok(())
}

pub(super) const RESOLVE_PATH: Cmdlet<Run> = Cmdlet {
    name: "Resolve-Path",
    aliases: &["rvpa"],
    synopsis: "Returns the full paths of the items that match a path or pattern.",
    signature: &[PATH.required()],
    input: Input::Each,
    examples: &[Example { script: "(Resolve-Path C:\\Te*).Path", output: "C:\\Temp" }],
    run: Run::Now(|run| {
        each_entry(run, |run, entry| {
            run.emit(path_info(&entry.path));
            Ok(())
        })
    }),
    ..BUILT_IN
};

pub(super) const GET_LOCATION: Cmdlet<Run> = Cmdlet {
    name: "Get-Location",
    aliases: &["gl", "pwd"],
    synopsis: "Returns the current folder.",
    examples: &[Example { script: "(Get-Location).Path", output: "C:\\Users\\Administrator" }],
    run: Run::Now(|run| {
        let location = run.files().location();
        run.emit(path_info(&location));
        Ok(())
    }),
    ..BUILT_IN
};

pub(super) const SET_LOCATION: Cmdlet<Run> = Cmdlet {
    name: "Set-Location",
    aliases: &["sl", "cd", "chdir"],
    synopsis: "Changes the current folder.",
    signature: &[
        Param::new("Path", Kind::Text, "The folder. The default is the home folder.")
            .at(0)
            .from_pipe(Pipe::Either)
            .alias(&["LiteralPath"]),
        PASS_THRU,
    ],
    input: Input::Each,
    examples: &[Example { script: "(Set-Location C:\\Temp -PassThru).Path", output: "C:\\Temp" }],
    run: Run::Now(set_location),
    ..BUILT_IN
};

const THERE_AND_BACK: &[Example] = &[Example {
    script: r"Push-Location C:\Temp; $PWD.Path; Pop-Location; $PWD.Path",
    output: "C:\\Temp\nC:\\Users\\Administrator",
}];

pub(super) const PUSH_LOCATION: Cmdlet<Run> = Cmdlet {
    name: "Push-Location",
    aliases: &["pushd"],
    synopsis: "Saves the current folder and changes to another.",
    signature: &[Param::new("Path", Kind::Text, "The folder.").at(0), PASS_THRU],
    examples: THERE_AND_BACK,
    run: Run::Now(|run| {
        let left = run.files().location();
        run.charge(left.len())?;
        if run.value("Path").is_some() {
            set_location(run)?;
        }
        run.machine.state.session.locations.push(left);
        Ok(())
    }),
    ..BUILT_IN
};

pub(super) const POP_LOCATION: Cmdlet<Run> = Cmdlet {
    name: "Pop-Location",
    aliases: &["popd"],
    synopsis: "Returns to the folder that Push-Location saved.",
    examples: THERE_AND_BACK,
    run: Run::Now(|run| {
        if let Some(left) = run.machine.state.session.locations.pop() {
            run.files().set_location(&left);
        }
        Ok(())
    }),
    ..BUILT_IN
};

fn set_location(run: &mut Invocation<'_>) -> Done {
    enter(run).inspect_err(|_| super::loss::doubt(run, "failed to change its folder"))
}

fn enter(run: &mut Invocation<'_>) -> Done {
    let given = run.text("Path").unwrap_or(path::HOME).to_string();
    let full = run.files().full(&given);
    let full = match matching(run, &full)?.as_slice() {
        [only] if only.is_folder() => only.path.to_string(),
        _ => return Err(run.files().not_found(&full)),
    };
    run.files().set_location(&full);
    if run.flag("PassThru") {
        run.emit(path_info(&full));
    }
    Ok(())
}

pub(crate) fn path_info(full: &str) -> Object {
    Object::new("System.Management.Automation.PathInfo")
        .with_hidden("ProviderPath", full)
        .with("Path", full)
        .shown_as(full)
}
