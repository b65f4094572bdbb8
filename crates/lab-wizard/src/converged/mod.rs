//! The wizards of converged networks: one builds the usual layout, and three change a setting of it.

mod adapter;
mod forecast;
mod layout;
mod members;
mod migration;
mod port;
#[cfg(test)]
mod tests;

use lab_units::HostId;
use lab_world::converged::{Layout, NetworkEdit};
use lab_world::upkeep::Upkeep;
use lab_world::upkeep::edit::Edit;
use lab_world::{Command, World};

pub(super) use self::adapter::ADAPTER;
pub(super) use self::migration::SMB_LIMIT;
pub(super) use self::port::PORT_VLANS;
use super::entries::choices;
use super::{Entries, Field, Next, Problem, Step, Todo, Wizard};
use crate::offer::can_converge;
pub use forecast::Forecast;

pub(super) static BUILD: Wizard = Wizard { name: "converged", verb: "Build", steps, next, reports: false };

fn steps(world: &World, entries: &Entries) -> Vec<Step> {
    let hosts = world.hosts.iter().filter(|(id, _)| can_converge(world, *id));
    let proposal = layout::proposal(world, entries);
    let mut team = vec![Field::many("hosts", "Hosts", choices(hosts.map(|(id, it)| (id, &it.name))), None)];
    team.extend(members::fields(world, entries));
    team.push(Field::text("name", "Name of the virtual switch", proposal.switch.as_str()));
    let shares = Forecast::of_layout(world, entries);
    let step =
        |title, words, fields| Step { forecast: Some(shares.clone()), ..Step::new(title, words, fields) };
    vec![
        step(
            "The team",
            "Each host gets a virtual switch with a team of adapters. Existing VMs stay on their current switch.",
            team,
        ),
        step(
            "Virtual adapters",
            "Each host gets one virtual adapter for management, and two for storage and live migration.",
            layout::address_fields(&proposal),
        ),
        step(
            "Weights",
            "Weights apply only while a port is saturated. Bandwidth that one adapter does not use is available to the others.",
            layout::weight_fields(&proposal),
        ),
        migration::step(world, entries, Vec::new()),
    ]
}

fn next(world: &World, entries: &Entries, done: &[Command]) -> Next {
    if done.is_empty() && !world.hosts.ids().any(|host| can_converge(world, host)) {
        let fact = "Every host already has an embedded team or is older than Windows Server 2016.";
        return Err(invalid_field(
            "hosts",
            if world.hosts.is_empty() { "There is no host." } else { fact },
            "Add a host first.",
        ));
    }
    let hosts = entries.some_hosts()?;
    if let Some(todo) = members::next(world, entries)? {
        return Ok(todo);
    }
    let layout = layout::entered(world, entries)?;
    if let Some(command) = next_of_layout(world, entries, &layout, done)? {
        return Ok(Todo::Do(if teamed_host(&command).is_some() { "name" } else { "" }, command));
    }
    let networks = || hosts.iter().find_map(|host| migration::use_smb_networks(world, *host, &layout));
    Ok(migration::next(world, entries)?.or_else(networks).unwrap_or(Todo::Done))
}

/// Goes on with the host that got its switch last, and then begins the next.
fn next_of_layout(
    world: &World,
    entries: &Entries,
    layout: &Layout,
    done: &[Command],
) -> Result<Option<Command>, Todo> {
    let begun = done.iter().rev().zip(1..).find_map(|(command, given)| Some((teamed_host(command)?, given)));
    let waiting = entries.hosts().into_iter().find(|host| can_converge(world, *host));
    for (host, given) in begun.into_iter().chain(waiting.map(|host| (host, 0))) {
        let commands = layout::commands(world, layout, host, &members::of(world, entries, host))?;
        if let Some(command) = commands.into_iter().nth(given) {
            return Ok(Some(command));
        }
    }
    Ok(None)
}

/// The host on which a command makes the virtual switch.
fn teamed_host(command: &Command) -> Option<HostId> {
    let Command::Upkeep(Upkeep::Edit(Edit::Network(edit))) = command.inner() else { return None };
    edit.host().filter(|_| matches!(**edit, NetworkEdit::AddSwitch(_)))
}

fn invalid_field(field: &'static str, fact: impl Into<String>, remedy: &str) -> Todo {
    Todo::Wrong(field, Problem::new(fact, remedy))
}

/// For a wizard that sets only what differs from the lab.
fn submit_differences(change: Option<Todo>, done: &[Command]) -> Next {
    match change {
        None if done.is_empty() => {
            Err(invalid_field("", "These settings are already in effect.", "Change a value, or cancel."))
        }
        change => Ok(change.unwrap_or(Todo::Done)),
    }
}

/// What a field shows for zero, which stands for "not set".
const NONE: &str = "none";

fn or_none(value: u64, words: fn(u64) -> String) -> String {
    if value == 0 { NONE.to_owned() } else { words(value) }
}

fn is_none(entries: &Entries, field: &str) -> bool {
    ["", "0", NONE].contains(&entries.text(field).trim().to_ascii_lowercase().as_str())
}

/// 0 for none.
fn vlan(entries: &Entries, field: &'static str) -> Result<u32, Todo> {
    if is_none(entries, field) { Ok(0) } else { number_up_to(entries, field, 4_094, "a VLAN") }
}

fn weight(entries: &Entries, field: &'static str) -> Result<u32, Todo> {
    number_up_to(entries, field, 100, "a weight")
}

fn number_up_to(entries: &Entries, field: &'static str, most: u32, what: &str) -> Result<u32, Todo> {
    let number = entries.whole_number(field).ok().filter(|it| (1..=most).contains(it));
    number.ok_or_else(|| entries.invalid(field, &format!("{what} from 1 to {most}")))
}
