//! How QoS policies and traffic classes are stored: as the parameters that made them, such as `SMB;Precedence=5`.

use lab_world::upkeep::edit::Owner;

use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::{edit_host, invalid_argument, setting};

/// Keeps an entry apart from the settings of a virtual switch with the same name.
pub(crate) const PREFIX: &str = "QoS ";

pub(super) const NAME: Param = Param::new("Name", Kind::Text, "The name.").at(0).required();
pub(super) const NAMES: Param =
    Param::new("Name", Kind::List(&Kind::Text), "The names. Wildcards are allowed.")
        .at(0)
        .from_pipe(Pipe::Either);

/// Each parameter with its value; a switch has none.
pub(crate) fn parameters(text: &str) -> impl Iterator<Item = (&str, Option<&str>)> {
    text.split(';').map(|it| it.split_once('=').map_or((it, None), |(name, value)| (name, Some(value))))
}

pub(super) fn parameter<'a>(text: &'a str, name: &str) -> Option<&'a str> {
    parameters(text).find(|it| it.0 == name)?.1
}

/// The names and parameters of a host's entries of one kind.
pub(super) fn entries<'w>(world: &'w World, host: HostId, key: &str) -> Vec<(&'w str, &'w str)> {
    let all = world.all_stored(Owner::Host(host)).filter(|it| it.key.is(key));
    all.filter_map(|it| Some((it.part.as_str().strip_prefix(PREFIX)?, it.value.as_str()))).collect()
}

fn encode_given_parameters(run: &Invocation<'_>) -> Result<String, ErrorRecord> {
    let mut all = Vec::new();
    for param in run.cmdlet.signature.iter().filter(|it| ![NAME.name, CIM.name].contains(&it.name)) {
        let value = run.texts(param.name).join(",");
        if value.contains(';') {
            return Err(invalid_argument(
                "PropertyValueUnfit",
                &format!("-{} cannot contain a semicolon.", param.name),
                "Specify one value.",
            ));
        } else if param.kind == Kind::Switch {
            all.extend(run.flag(param.name).then(|| param.name.to_owned()));
        } else if !value.is_empty() {
            all.push(format!("{}={value}", param.name));
        }
    }
    if all.is_empty() {
        return Err(invalid_argument(
            "MissingMandatoryParameter",
            "A policy needs a condition or an action.",
            "Specify -SMB -PriorityValue8021Action 3, for example.",
        ));
    }
    Ok(all.join(";"))
}

/// Stores the cmdlet's parameters under its `-Name`, and returns the new entry's object.
pub(super) fn create(
    run: &mut Invocation<'_>,
    host: HostId,
    key: &str,
    object: fn(&str, &str) -> Object,
) -> Result<(), ErrorRecord> {
    check_reachable(run.world(), host)?;
    let (name, text) = (run.word(NAME.name), encode_given_parameters(run)?);
    let exists = |world: &World| entries(world, host, key).iter().any(|it| same_name(it.0, &name));
    if exists(run.world()) {
        let fact = format!("The name {name} is already in use on {}.", run.world().host_name(host));
        return Err(invalid_argument(
            "NameTaken",
            &fact,
            &format!("Choose another, or run Remove-{key} first."),
        ));
    }
    edit_host(run, host, HostEdit::Store(setting(&format!("{PREFIX}{name}"), key, &text)))?;
    run.emit_all(exists(run.world()).then(|| on_host(run.world(), host, object(&name, &text))));
    Ok(())
}

pub(super) fn remove(
    run: &mut Invocation<'_>,
    host: HostId,
    key: &str,
    what: &str,
) -> Result<(), ErrorRecord> {
    check_reachable(run.world(), host)?;
    let all: Vec<_> = entries(run.world(), host, key)
        .into_iter()
        .map(|(name, _)| (name.into(), format!("{PREFIX}{name}")))
        .collect();
    select_by_name(run, NAMES.name, what, &all)?
        .iter()
        .try_for_each(|part| edit_host(run, host, HostEdit::Store(setting(part, key, ""))))
}

pub(super) fn on_host(world: &World, host: HostId, object: Object) -> Object {
    object.with("PSComputerName", world.host_name(host).as_str())
}
