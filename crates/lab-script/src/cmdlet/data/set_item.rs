//! `Set-Item`, and the one setting of `WSMan:` that the console keeps (facts: powershell §1).

use super::drives::Drive;
use super::find::each_path;
use super::registry::stored;
use super::{Done, FORCE, PATH};
use crate::cmdlet::prelude::*;
use crate::files::path;

const TRUSTED_HOSTS: &str = r"WSMan:\localhost\Client\TrustedHosts";

pub(super) const SET_ITEM: Cmdlet<Run> = Cmdlet {
    name: "Set-Item",
    aliases: &["si"],
    synopsis: "Sets an environment variable, a function, or TrustedHosts, which the lab only stores.",
    notes: &[
        "The lab stores WSMan:\\localhost\\Client\\TrustedHosts for each computer without asking for confirmation. Connections succeed regardless of the list.",
    ],
    signature: &[
        PATH.required(),
        Param::new("Value", Kind::Any, "The new value.").at(1),
        Param::new("Concatenate", Kind::Switch, "Adds to TrustedHosts."),
        FORCE,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example { script: "Set-Item Env:SITE North; $env:SITE", output: "North" }],
    run: Run::Now(|run| each_path(run, &set)),
    ..BUILT_IN
};

fn set(run: &mut Invocation<'_>, full: &str) -> Done {
    let (name, given) = (path::split(full).1, run.value("Value").cloned().unwrap_or_default());
    let (value, drive) =
        (given.to_string(), Drive::of(full).filter(|_| !name.is_empty() && !name.contains(['*', '?', ':'])));
    if matches!(given, Value::List(_)) {
        return Err(crate::bind::binding_error(
            "CannotConvertArgument",
            "Set-Item -Value cannot take a list.".to_owned(),
        ));
    }
    if !matches!(drive, Some(Drive::Env | Drive::Function)) && !is_trusted_hosts(full) {
        return Err(ErrorRecord::gap("NotModelled", format!("In the lab, Set-Item cannot set {full}."))
            .hint("It can set only TrustedHosts, one function or one environment variable."));
    }
    if !run.should_do("Set Item", &format!("Item: {name} Value: {value}")) {
        return Ok(());
    }
    run.meter().text(value.len())?;
    match drive {
        Some(Drive::Function) => run.machine.set_function(name, given)?,
        Some(_) => run.machine.state.set_environment(name, &value.into()),
        None => set_trusted_hosts(run, &value)?,
    }
    Ok(())
}

pub(super) fn is_trusted_hosts(full: &str) -> bool {
    same_name(full, TRUSTED_HOSTS)
}

fn trusted_hosts(run: &mut Invocation<'_>) -> Result<String, ErrorRecord> {
    Ok(stored(run, TRUSTED_HOSTS)?.get(&"Value".into()).map(Value::to_string).unwrap_or_default())
}

fn set_trusted_hosts(run: &mut Invocation<'_>, given: &str) -> Done {
    let old = if run.flag("Concatenate") { trusted_hosts(run)? } else { String::new() };
    run.meter().text(old.len() + given.len())?;
    let all = format!("{old},{given}");
    stored(run, TRUSTED_HOSTS)?.set("Value".into(), all.trim_matches(',').into());
    Ok(())
}

pub(super) fn get_trusted_hosts(run: &mut Invocation<'_>) -> Done {
    let item = Object::new("Microsoft.WSMan.Management.WSManConfigLeafElement")
        .with("Type", "System.String")
        .with("Name", "TrustedHosts")
        .with("SourceOfValue", Value::Null)
        .with("Value", trusted_hosts(run)?);
    run.emit(item);
    Ok(())
}
