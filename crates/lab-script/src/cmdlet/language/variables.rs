//! Cmdlets for variables, aliases and strict mode.

use crate::cmdlet::prelude::*;
use crate::eval::invalid;
use crate::eval::scope::{Scope, Slot};
use crate::format::view::{View, same, table};
use crate::parse::ast::{Key, Prefix, Variable};

const NAME: Param = Param::new("Name", Kind::List(&Kind::Text), "The names, without $.").at(0).required();
const VALUE: Param = Param::new("Value", Kind::Any, "The value.").at(1).from_pipe(Pipe::Value);
const SCOPE: Param = Param::new("Scope", Kind::Text, "Global, Script, Local, or a number of parent scopes.");
const OPTION: Param = Param::new(
    "Option",
    Kind::List(&Kind::Choice(&["None", "ReadOnly", "Constant", "Private", "AllScope"])),
    "ReadOnly and Constant protect the variable.",
);
const FORCE: Param =
    Param::new("Force", Kind::Switch, "Proceeds even if the variable exists or is protected.");

static VARIABLE: View =
    table("System.Management.Automation.PSVariable", "a variable", &[same("Name"), same("Value")]);

fn scope(run: &Invocation<'_>) -> Result<Scope, ErrorRecord> {
    let (here, given) = (&run.machine.frame.scope, run.text("Scope").unwrap_or("Local"));
    let found = match given.to_ascii_lowercase().as_str() {
        "global" => Some(here.named(Some(Prefix::Global))),
        "script" => Some(here.named(Some(Prefix::Script))),
        "local" | "private" => Some(here.clone()),
        up => up.parse().ok().and_then(|up| here.outwards().nth(up)),
    };
    found.ok_or_else(|| {
        let callers = here.outwards().count() - 1;
        ErrorRecord::mistake(Category::InvalidArgument, "Argument", format!("There is no scope '{given}'."))
            .exception("System.Management.Automation.PSArgumentException")
            .hint(format!("Specify Global, Script, Local, or a number of callers from 0 to {callers}."))
    })
}

/// The variables that `-Name` matches.
fn matching_variables(run: &mut Invocation<'_>, inherits: bool) -> Result<Vec<Slot>, ErrorRecord> {
    let scope = scope(run)?;
    let (mut all, mut found) = (scope.variables(), Vec::new());
    if !inherits || run.value("Scope").is_some() {
        all.retain(|slot| scope.local(Key::of(&slot.name), |_| ()).is_some());
    }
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
    let (scope, variable) = (scope(run)?, Variable::new(name, None));
    let lift =
        |slot: &mut Slot| std::mem::take(&mut slot.is_read_only) && std::mem::take(&mut slot.is_constant);
    let was_read_only = run.flag("Force") && scope.local(variable.key, lift) == Some(true);
    if !run.flag("Force") {
        let span = run.span();
        run.machine.check_writable(&variable, span);
    }
    let stored = run.machine.set_in(&scope, &variable, Some(value));
    if was_read_only {
        scope.local(variable.key, |slot| (slot.is_constant, slot.is_read_only) = (true, true));
    }
    stored.map(|_| scope).map_err(|error| error.ending(Ends::Nothing))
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
    examples: &[Example { script: "$votes = 3; Get-Variable votes -ValueOnly", output: "3" }],
    run: Run::Now(get_variables),
    ..BUILT_IN
};

fn get_variables(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    for Slot { name, value, .. } in matching_variables(run, true)? {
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
    examples: &[Example { script: "Set-Variable votes 3; $votes", output: "3" }],
    run: Run::Now(|run| set_variables(run, run.is_piped())),
    ..BUILT_IN
};

/// Unless it `replaces`, a variable keeps its value if none is given.
fn set_variables(run: &mut Invocation<'_>, replaces: bool) -> Result<(), ErrorRecord> {
    let given =
        run.value("Value").cloned().or_else(|| replaces.then(|| Value::from_output(run.take_input())));
    let options = run.texts("Option");
    let has = |word: &str| options.iter().any(|option| option == word);
    if has("AllScope") {
        run.gap(
            "AllScope has no effect in this console.",
            "A function that assigns to the variable gets its own.",
        );
    }
    for name in run.texts("Name") {
        let old = scope(run)?.local(Key::of(&name), |slot| slot.value.clone()).flatten();
        store(run, &name, given.clone().or(old).into())?.local(Key::of(&name), |slot| {
            slot.is_constant |= has("ReadOnly") || has("Constant");
            slot.is_read_only = (slot.is_read_only || has("ReadOnly")) && !has("Constant");
            slot.is_private |= has("Private");
        });
    }
    Ok(())
}

pub(super) const NEW: Cmdlet<Run> = Cmdlet {
    name: "New-Variable",
    aliases: &["nv"],
    synopsis: "Creates a variable.",
    signature: &[NAME, VALUE, OPTION, SCOPE, FORCE],
    input: Input::All,
    examples: &[Example { script: "New-Variable votes 3 -Option Constant; $votes", output: "3" }],
    run: Run::Now(new_variable),
    ..BUILT_IN
};

fn new_variable(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let scope = scope(run)?;
    match run.texts("Name").iter().find(|name| scope.local(Key::of(name), |_| ()).is_some()) {
        Some(name) if !run.flag("Force") => {
            Err(invalid("VariableAlreadyExists", format!("A variable with name '{name}' already exists."))
                .ending(Ends::Nothing))
        }
        _ => set_variables(run, true),
    }
}

pub(super) const CLEAR: Cmdlet<Run> = Cmdlet {
    name: "Clear-Variable",
    aliases: &["clv"],
    synopsis: "Sets a variable to null.",
    signature: &[NAME, SCOPE, FORCE],
    examples: &[Example { script: "$votes = 3; Clear-Variable votes; $null -eq $votes", output: "True" }],
    run: Run::Now(|run| {
        matching_variables(run, true)?
            .iter()
            .try_for_each(|slot| store(run, &slot.name, Value::Null).map(drop))
    }),
    ..BUILT_IN
};

pub(super) const REMOVE: Cmdlet<Run> = Cmdlet {
    name: "Remove-Variable",
    aliases: &["rv"],
    synopsis: "Deletes a variable.",
    signature: &[NAME, SCOPE, FORCE],
    examples: &[Example { script: "$votes = 3; Remove-Variable votes; $null -eq $votes", output: "True" }],
    run: Run::Now(remove),
    ..BUILT_IN
};

fn remove(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    for Slot { name, value, .. } in matching_variables(run, false)? {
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
    synopsis: "Creates or changes an alias for a command.",
    signature: &[
        Param::new("Name", Kind::Text, "The new name.").at(0).required(),
        Param::new("Value", Kind::Text, "The command.").at(1).required(),
        Param::new("Scope", Kind::Text, "Ignored, because aliases are global here."),
        FORCE,
    ],
    examples: &[Example { script: "Set-Alias say Write-Output; say hello", output: "hello" }],
    run: Run::Now(alias),
    ..BUILT_IN
};

fn alias(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    scope(run)?;
    let (name, command) = (run.word("Name"), run.word("Value"));
    run.machine.state.session.aliases.set(name.into(), command.into());
    Ok(())
}

pub(super) const STRICT: Cmdlet<Run> = Cmdlet {
    name: "Set-StrictMode",
    synopsis: "Makes it an error to read a variable or property that does not exist.",
    signature: &[
        Param::new(
            "Version",
            Kind::Text,
            "Version 1 checks variables. Versions 2, 3 and Latest also check properties.",
        ),
        Param::new("Off", Kind::Switch, "Turns the checks off.").not_with(&["Version"]),
    ],
    examples: &[Example {
        script: "Set-StrictMode -Version Latest; try { $typo } catch { 'not set' }",
        output: "not set",
    }],
    run: Run::Now(set_strict_mode),
    ..BUILT_IN
};

fn set_strict_mode(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let version = match run.text("Version") {
        Some(given) => strict_level(given).ok_or_else(|| {
            let message = format!("Set-StrictMode -Version does not accept \"{given}\".");
            crate::bind::binding_error("ParameterArgumentValidationError", message)
                .hint("Specify 1, 2, 3 or Latest.")
        })?,
        None if run.value("Off").is_some() => 0,
        None => {
            let message = "Set-StrictMode needs -Version or -Off.".to_owned();
            return Err(crate::bind::binding_error("MissingMandatoryParameter", message));
        }
    };
    run.machine.frame.scope.set_strict(version);
    Ok(())
}

/// Any version of PowerShell is accepted; those after 3 check nothing more.
fn strict_level(given: &str) -> Option<u8> {
    if given.eq_ignore_ascii_case("latest") {
        return Some(3);
    }
    let parts: Vec<u8> = given.split('.').map(|part| part.parse().ok()).collect::<Option<_>>()?;
    parts.first().filter(|major| (1..=7).contains(*major)).map(|major| (*major).min(3))
}
