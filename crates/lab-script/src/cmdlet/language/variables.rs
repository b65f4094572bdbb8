//! Cmdlets for variables, aliases and strict mode.

use crate::bind::signature::{Kind, Param, Pipe};
use crate::cmdlet::{Cmdlet, Example, Input, Invocation, Run};
use crate::error::{Category, Ends, ErrorRecord};
use crate::eval::invalid;
use crate::eval::scope::{Scope, Slot};
use crate::format::view::{View, same, table};
use crate::ops::{Case, like};
use crate::parse::ast::{Key, Prefix, Variable};
use crate::value::{Object, Value};

const NAME: Param = Param::new("Name", Kind::List(&Kind::Text), "The names, without $.").at(0).required();
const VALUE: Param = Param::new("Value", Kind::Any, "The value.").at(1).from_pipe(Pipe::Value);
const SCOPE: Param =
    Param::new("Scope", Kind::Text, "Global, Script, Local, or the number of callers to go up.");
const OPTION: Param = Param::new(
    "Option",
    Kind::List(&Kind::Choice(&["None", "ReadOnly", "Constant", "Private", "AllScope"])),
    "ReadOnly and Constant protect it.",
);
const FORCE: Param = Param::new("Force", Kind::Switch, "Even if it exists or is protected.");

static VARIABLE: View =
    table("System.Management.Automation.PSVariable", "a variable", &[same("Name"), same("Value")]);

fn scope(run: &Invocation<'_>) -> Scope {
    let here = &run.machine.frame.scope;
    match run.word("Scope").to_ascii_lowercase().as_str() {
        "global" => here.named(Some(Prefix::Global)),
        "script" => here.named(Some(Prefix::Script)),
        up => {
            here.outwards().nth(up.parse().unwrap_or(0)).unwrap_or_else(|| here.named(Some(Prefix::Global)))
        }
    }
}

/// The variables that `-Name` matches.
fn named(run: &mut Invocation<'_>) -> Result<Vec<Slot>, ErrorRecord> {
    let (all, mut found) = (scope(run).variables(), Vec::new());
    for pattern in super::patterns(run) {
        run.charge(all.len())?;
        let before = found.len();
        for slot in &all {
            if like(&slot.name, &pattern, Case::Ignored, run.meter())? {
                found.push(slot.clone());
            }
        }
        if found.len() == before && !pattern.contains('*') {
            let error = ErrorRecord::refusal(
                Category::ObjectNotFound,
                "VariableNotFound",
                format!("Cannot find a variable with the name '{pattern}'."),
            );
            run.write_error(error.exception("System.Management.Automation.ItemNotFoundException"));
        }
    }
    Ok(found)
}

/// Sets a variable, and reports one that is protected.
fn store(run: &mut Invocation<'_>, name: &str, value: Value) -> Result<Scope, ErrorRecord> {
    let (scope, variable) = (scope(run), Variable::new(name, None));
    let was_protected = run.flag("Force")
        && scope.local(variable.key, |slot| std::mem::take(&mut slot.is_constant)) == Some(true);
    run.machine.set_in(&scope, &variable, Some(value)).map_err(|error| error.ending(Ends::Nothing))?;
    scope.local(variable.key, |slot| slot.is_constant = was_protected);
    Ok(scope)
}

pub(super) const GET: Cmdlet<Run> = Cmdlet {
    name: "Get-Variable",
    aliases: &["gv"],
    synopsis: "Lists variables.",
    signature: &[
        Param::new("Name", Kind::List(&Kind::Text), "The names, with wildcards.")
            .at(0)
            .from_pipe(Pipe::Value),
        Param::new("ValueOnly", Kind::Switch, "Only the values."),
        SCOPE,
    ],
    input: Input::Each,
    changes: false,
    examples: &[Example { script: "$votes = 3; Get-Variable votes -ValueOnly", output: "3" }],
    run: Run::Now(get),
};

fn get(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    for Slot { name, value, .. } in named(run)? {
        match run.flag("ValueOnly") {
            true => run.emit(value),
            false => run
                .emit(Object::new(VARIABLE.name).viewed(&VARIABLE).with("Name", &*name).with("Value", value)),
        }
    }
    Ok(())
}

pub(super) const SET: Cmdlet<Run> = Cmdlet {
    name: "Set-Variable",
    aliases: &["sv", "set"],
    synopsis: "Sets a variable.",
    signature: &[NAME, VALUE, OPTION, SCOPE, FORCE],
    input: Input::All,
    changes: false,
    examples: &[Example { script: "Set-Variable votes 3; $votes", output: "3" }],
    run: Run::Now(set),
};

fn set(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let value = run.value("Value").cloned().unwrap_or_else(|| Value::from_output(run.take_input()));
    let protects = run.texts("Option").iter().any(|option| option == "ReadOnly" || option == "Constant");
    for name in run.texts("Name") {
        store(run, &name, value.clone())?.local(Key::of(&name), |slot| slot.is_constant |= protects);
    }
    Ok(())
}

pub(super) const NEW: Cmdlet<Run> = Cmdlet {
    name: "New-Variable",
    aliases: &["nv"],
    synopsis: "Creates a variable.",
    signature: &[NAME, VALUE, OPTION, SCOPE, FORCE],
    input: Input::All,
    changes: false,
    examples: &[Example { script: "New-Variable votes 3 -Option Constant; $votes", output: "3" }],
    run: Run::Now(new),
};

fn new(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    match run.texts("Name").iter().find(|name| scope(run).local(Key::of(name), |_| ()).is_some()) {
        Some(name) if !run.flag("Force") => {
            Err(invalid("VariableAlreadyExists", format!("A variable with name '{name}' already exists."))
                .ending(Ends::Nothing))
        }
        _ => set(run),
    }
}

pub(super) const CLEAR: Cmdlet<Run> = Cmdlet {
    name: "Clear-Variable",
    aliases: &["clv"],
    synopsis: "Sets a variable to null.",
    signature: &[NAME, SCOPE, FORCE],
    input: Input::None,
    changes: false,
    examples: &[Example { script: "$votes = 3; Clear-Variable votes; $null -eq $votes", output: "True" }],
    run: Run::Now(|run| {
        named(run)?.iter().try_for_each(|slot| store(run, &slot.name, Value::Null).map(drop))
    }),
};

pub(super) const REMOVE: Cmdlet<Run> = Cmdlet {
    name: "Remove-Variable",
    aliases: &["rv"],
    synopsis: "Deletes a variable.",
    signature: &[NAME, SCOPE, FORCE],
    input: Input::None,
    changes: false,
    examples: &[Example { script: "$votes = 3; Remove-Variable votes; $null -eq $votes", output: "True" }],
    run: Run::Now(remove),
};

fn remove(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    for Slot { name, value, .. } in named(run)? {
        match store(run, &name, value.unwrap_or_default()) {
            Ok(scope) => scope.remove(&name),
            Err(error) => run.write_error(error),
        }
    }
    Ok(())
}

pub(super) const ALIAS: Cmdlet<Run> = Cmdlet {
    name: "Set-Alias",
    aliases: &["sal", "New-Alias", "nal"],
    synopsis: "Gives a command another name.",
    signature: &[
        Param::new("Name", Kind::Text, "The new name.").at(0).required(),
        Param::new("Value", Kind::Text, "The command.").at(1).required(),
        Param::new("Scope", Kind::Text, "Accepted; aliases are global here."),
        FORCE,
    ],
    input: Input::None,
    changes: false,
    examples: &[Example { script: "Set-Alias say Write-Output; say hello", output: "hello" }],
    run: Run::Now(alias),
};

fn alias(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let (name, command) = (run.word("Name"), run.word("Value"));
    run.machine.state.kept.aliases.set(name.into(), command.into());
    Ok(())
}

pub(super) const STRICT: Cmdlet<Run> = Cmdlet {
    name: "Set-StrictMode",
    aliases: &[],
    synopsis: "Makes it an error to read a variable or property that does not exist.",
    signature: &[
        Param::new("Version", Kind::Text, "1 checks variables; 2, 3 and Latest check properties too."),
        Param::new("Off", Kind::Switch, "Turns the checks off."),
    ],
    input: Input::None,
    changes: false,
    examples: &[Example {
        script: "Set-StrictMode -Version Latest; try { $typo } catch { 'not set' }",
        output: "not set",
    }],
    run: Run::Now(strict),
};

fn strict(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let version = match run.text("Version") {
        None => 0,
        Some("1" | "1.0") => 1,
        Some("2" | "2.0") => 2,
        Some(_) => 3,
    };
    run.machine.frame.scope.set_strict(version);
    Ok(())
}
