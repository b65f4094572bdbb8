//! Whether the network leads from the console's machine to a host. The management station is on every network.

use lab_world::converged::Endpoint;

use crate::cmdlet::computer_names::look_up;
use crate::cmdlet::prelude::*;
use crate::host::Lab;

/// Refuses a host that is cut off, unless the cmdlet has another way to it.
pub(crate) fn check_network(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    let Some(fact) = why_cut_off(run.lab(), host).filter(|_| run.uses_network()) else { return Ok(()) };
    let is_guest = run.world().vm_of(host).is_some();
    if run.needs(Need::OwnConsole) || is_guest && run.needs(Need::PowerShellDirect) {
        allow_console_access(run, &fact);
        return Ok(());
    }
    Err(unreachable_error(run.world(), host, fact))
}

/// Refuses a path to a share of a host that is cut off.
pub(super) fn check_share(lab: &Lab, host: HostId) -> Result<(), ErrorRecord> {
    let fact = why_cut_off(lab, host).or_else(|| lost_to_vlan(lab, host));
    fact.map_or(Ok(()), |fact| Err(unreachable_error(lab.session.world(), host, fact)))
}

fn unreachable_error(world: &World, host: HostId, fact: String) -> ErrorRecord {
    let hint = format!("Enter-PSSession {} connects you to its local console.", world.host_name(host));
    ErrorRecord::refusal(Category::InvalidOperation, "HostUnreachable", fact)
        .on_windows(crate::windows_view::blind::no_answer(&world.host_name(host)))
        .hint(hint)
}

pub(super) fn allow_console_access(run: &mut Invocation<'_>, fact: &str) {
    run.warn(format!("{fact} The lab connects you anyway, as if you were at the computer's local console."));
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
    (is_lost && !has_path).then(|| format!("{} does not respond at {}.", found.name, found.address))
}
