//! Whether the network leads from the console's machine to a host. The management station is on every network.

use lab_script::cmdlet::{Cmdlet, built_in_module, find};
use lab_world::converged::Endpoint;

use crate::cmdlet::computer_names::look_up;
use crate::cmdlet::prelude::*;
use crate::cmdlet::{Origin, all};
use crate::host::Lab;

/// Refuses a query for a host that is cut off.
pub(crate) fn check_network(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    let Some(fact) = why_cut_off(run.lab(), host).filter(|_| !is_outside(run)) else { return Ok(()) };
    if may_use_console(run, host) || sends_change(run)? {
        let_in(run, &fact);
        return Ok(());
    }
    Err(unreachable(run.world(), host, fact))
}

/// The same for a cmdlet that reads from the host, although it counts as a change.
pub(crate) fn check_query(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    match why_cut_off(run.lab(), host).filter(|_| !is_outside(run) && !run.lab().session.is_frozen()) {
        Some(fact) => Err(unreachable(run.world(), host, fact)),
        None => check_network(run, host),
    }
}

/// Refuses a path to a share of a host that is cut off.
pub(super) fn check_share(lab: &Lab, host: HostId) -> Result<(), ErrorRecord> {
    let fact = why_cut_off(lab, host).or_else(|| lost_to_vlan(lab, host)).filter(|_| !lab.is_in_lesson());
    fact.map_or(Ok(()), |fact| Err(unreachable(lab.session.world(), host, fact)))
}

/// Whether the call is in a script file that may also run on Windows, unlike an export or what a learner types.
pub(crate) fn is_meant_for_windows(run: &Invocation<'_>) -> bool {
    run.is_in_file() && !is_outside(run)
}

/// Whether lists are as on Windows. Lessons, typed lines and files that build their own lab count on those of earlier
/// releases.
pub(crate) fn lists_as_windows(run: &Invocation<'_>) -> bool {
    is_meant_for_windows(run) && !run.lab().is_in_lesson() && !builds_lab(run)
}

/// Whether the script builds a lab, so that it cannot run on Windows. A file that it calls still may.
pub(crate) fn builds_lab(run: &Invocation<'_>) -> bool {
    ["Use-LabPreset", "New-LabHost"].iter().any(|cmdlet| run.script_mentions(cmdlet))
}

/// Exported scripts, which do not wait, the checks of lessons and the lab's own cmdlets need no network.
pub(crate) fn is_outside(run: &Invocation<'_>) -> bool {
    !run.waits() || run.lab().is_for_lesson || run.cmdlet.origin == Origin::Lab
}

fn unreachable(world: &World, host: HostId, fact: String) -> ErrorRecord {
    let hint = format!("Enter-PSSession {} takes you to its own console.", world.host_name(host));
    ErrorRecord::refusal(Category::InvalidOperation, "HostUnreachable", fact).hint(hint)
}

pub(super) fn let_in(run: &mut Invocation<'_>, fact: &str) {
    run.warn(format!("{fact} The lab lets you in, as the machine's own console would."));
}

/// A change gets through, or the line that repairs the network would not. So does what a lesson asks its learner to type.
fn may_use_console(run: &Invocation<'_>, host: HostId) -> bool {
    match run.cmdlet.name {
        "Enter-PSSession" => true,
        "Test-WSMan" => false,
        // PowerShell Direct needs no network, and the lab does not tell -VMName from -ComputerName.
        "Invoke-Command" | "New-PSSession" if run.world().vm_of(host).is_some() => true,
        _ => run.cmdlet.changes || run.is_piped_to(changes_host) || run.lab().session.is_frozen(),
    }
}

/// Whether this is `Invoke-Command` with a block that names a change.
fn sends_change(run: &mut Invocation<'_>) -> Result<bool, ErrorRecord> {
    if run.cmdlet.name != "Invoke-Command" {
        return Ok(false);
    }
    let block = run.block_or_file()?;
    run.charge(block.text().len())?;
    let mut words = block.text().split(|it: char| !it.is_alphanumeric() && it != '-');
    Ok(words.any(|word| word.contains('-') && find(all(), word).is_some_and(changes_host)))
}

/// Waiting, or writing a report with `Export-Csv` or the like, is no change to the host.
fn changes_host(cmdlet: &Cmdlet) -> bool {
    cmdlet.changes
        && cmdlet.name != "Start-Sleep"
        && (built_in_module(cmdlet.name).is_none() || cmdlet.noun().starts_with("Item"))
}

/// `None` also for a host that is off, which has its own error.
pub(crate) fn why_cut_off(lab: &Lab, host: HostId) -> Option<String> {
    let world = lab.session.world();
    let runs = |host: &HostId| world.admit_running(*host).is_ok();
    let here = lab.entered_host().filter(runs);
    if here == Some(host) || !runs(&host) {
        return None;
    }
    let (name, links) = (world.host_name(host), links(world, host));
    // A new host is set up before it has an adapter.
    if !links.is_empty() && links.iter().all(|(_, is_up)| !is_up) {
        return Some(format!("{name} cannot be reached, because it has no working network connection."));
    }
    let here = here.filter(|_| lost_to_vlan(lab, host).is_none())?;
    let mut shared = self::links(world, here);
    shared.retain(|(own, _)| links.iter().any(|(network, _)| network == own));
    let connects = |network| world.path(here, host, network) && world.path(host, here, network);
    (!shared.is_empty() && !shared.iter().any(|(network, _)| connects(*network)))
        .then(|| format!("{name} cannot be reached from {} on any network.", world.host_name(here)))
}

/// The network of each adapter with an IP address, and whether the adapter has a link.
fn links(world: &World, host: HostId) -> Vec<(NetworkId, bool)> {
    let adapters = world.nics.ids_of(host).filter(|nic| world.nics[*nic].has_address());
    adapters
        .map(|nic| (world.nics[nic].network, world.has_link(nic)))
        .filter(|(network, _)| world.networks[*network].fabric.is_none())
        .collect()
}

/// Says so if a VLAN keeps the console's machine from the address behind a host's name (facts: networks A3).
pub(super) fn lost_to_vlan(lab: &Lab, host: HostId) -> Option<String> {
    let (world, here) = (lab.session.world(), lab.entered_host());
    if !world.is_converged() || here == Some(host) {
        return None;
    }
    let found = look_up(world, here, world.host_name(host).as_str())?;
    let end = |host| world.nic_on(host, found.network).map(Endpoint::Adapter);
    let (target, own) = (end(host)?, here.and_then(end));
    let is_dropped = |end: &Endpoint| world.missing_vlan(end).is_some();
    let is_lost = is_dropped(&target)
        || own.is_some_and(|own| is_dropped(&own) || world.vlan_of(&own) != world.vlan_of(&target));
    let has_path = here.is_some_and(|here| world.path(here, host, found.network));
    (is_lost && !has_path).then(|| format!("{} does not answer at {}.", found.name, found.address))
}
