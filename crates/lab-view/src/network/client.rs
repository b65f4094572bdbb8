//! The effect of a VM's outages on a client PC in the network of its users.

use lab_kernel::{Log, Record, SimTime};
use lab_units::{Name, VmId};
use lab_world::client::{Outage, Seen, look};
use lab_world::{Event, World};

use crate::availability::{Ledger, Reason, Span, of_vm};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientView {
    pub name: Name,
    /// The network on which the client reaches the VM. Behind a team it is named after the virtual switch.
    pub network: Name,
    /// The VM answers now.
    pub answers: bool,
    /// The periods in which the VM did not answer.
    pub outages: Vec<Outage>,
    pub seen: Seen,
}

/// A client that watches a VM from `since`, or from its first start, up to `now`; `None` if no outside network leads to
/// the VM, or it never ran.
pub fn client(
    world: &World,
    log: &Log<Record<Event>>,
    vm: VmId,
    since: Option<SimTime>,
    now: SimTime,
) -> Option<ClientView> {
    // The whole log is read, because `now` may lie in the past.
    client_in(world, &of_vm(world, log, vm), vm, since, now)
}

/// As [`client`], from a ledger that has read the whole log. One ledger can serve many VMs.
pub fn client_in(
    world: &World,
    ledger: &Ledger,
    vm: VmId,
    since: Option<SimTime>,
    now: SimTime,
) -> Option<ClientView> {
    let network = network_name(world, vm)?;
    let view = ledger.view_of(world, vm, SimTime::MAX)?;
    // A guest that waits for its disk still answers pings, and keeps its connections.
    let (spans, _) = ledger.outages_of(vm, SimTime::MAX)?;
    let outages: Vec<Outage> =
        spans.chunk_by(|span, next| span.until == next.from).filter_map(outage).collect();
    let is_over = |outage: &Outage| now < outage.from || outage.until.is_some_and(|until| until <= now);
    Some(ClientView {
        name: view.name,
        network,
        answers: outages.iter().all(is_over),
        seen: look(&outages, since.map_or(view.began, |since| since.max(view.began)), now),
        outages,
    })
}

fn network_name(world: &World, vm: VmId) -> Option<Name> {
    let id = world.network_of_users(vm)?;
    let teams = world.teams().iter().filter(|team| world.nics[team.adapter].network == id);
    let switches = teams.filter_map(|team| Some(&world.switch_with(team.adapter)?.name));
    let own = world.vms.get(vm).and_then(|it| it.switch.as_ref());
    Some(switches.min_by_key(|name| Some(*name) != own).unwrap_or(&world.networks.get(id)?.name).clone())
}

fn outage(spans: &[Span]) -> Option<Outage> {
    Some(Outage {
        from: spans.first()?.from,
        until: Some(spans.last()?.until).filter(|until| *until < SimTime::MAX),
        forgets: spans.iter().any(|span| matches!(span.reason, Reason::Restart | Reason::Boot)),
    })
}
