//! The minimums and maximums of virtual adapters and switches (facts: networks B1, B2, B3).

use lab_units::BitsPerSec;
use lab_world::converged::{AdapterChange, Bandwidth, BandwidthChange, Endpoint, NetworkEdit, Reservation};
use lab_world::state::Switch;

use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::{all_or_nothing, edit_adapter, edit_network};

pub(super) const WEIGHT: Param = Param::new(
    "MinimumBandwidthWeight",
    Kind::IntIn(0, 100),
    "The adapter's share of a busy port, or 0 for none.",
);
pub(super) const ABSOLUTE: Param = Param::new(
    "MinimumBandwidthAbsolute",
    Kind::Size,
    "The minimum bandwidth in bits per second, or 0 for none.",
);
pub(super) const MAXIMUM: Param = Param::new(
    "MaximumBandwidth",
    Kind::Size,
    "The maximum send rate in bits per second, or 0 for no limit.",
);
pub(super) const DEFAULT_WEIGHT: Param = Param::new(
    "DefaultFlowMinimumBandwidthWeight",
    WEIGHT.kind,
    "The weight shared by all adapters that have no weight of their own.",
);
pub(super) const DEFAULT_ABSOLUTE: Param = Param::new(
    "DefaultFlowMinimumBandwidthAbsolute",
    Kind::Size,
    "The minimum bandwidth, in bits per second, shared by all adapters that have none of their own. For a switch in Absolute mode.",
);

fn bits(run: &Invocation<'_>, param: &str) -> Option<BitsPerSec> {
    run.int(param).map(|bits| BitsPerSec(bits.unsigned_abs()))
}

fn minimums(run: &Invocation<'_>, weight: &str, absolute: &str) -> Vec<BandwidthChange> {
    run.count(weight)
        .map(BandwidthChange::Weight)
        .into_iter()
        .chain(bits(run, absolute).map(BandwidthChange::Absolute))
        .collect()
}

pub(super) fn set(run: &mut Invocation<'_>, end: &Endpoint) -> Result<(), ErrorRecord> {
    let mut changes = minimums(run, WEIGHT.name, ABSOLUTE.name);
    changes.extend(bits(run, MAXIMUM.name).map(BandwidthChange::Maximum));
    // The new minimum may fit only under the new maximum.
    if bits(run, ABSOLUTE.name) > Some(run.world().bandwidth_of(end).maximum) {
        changes.reverse();
    }
    apply(run, &changes, &|run, change| match end {
        Endpoint::Adapter(nic) => edit_adapter(run, *nic, AdapterChange::Bandwidth(change)),
        Endpoint::Vm(vm, name) => {
            edit_network(run, name.as_str(), NetworkEdit::VmBandwidth(*vm, name.clone(), change))
        }
    })
}

pub(super) fn set_default_flow(
    run: &mut Invocation<'_>,
    host: HostId,
    switch: &Name,
) -> Result<(), ErrorRecord> {
    apply(run, &minimums(run, DEFAULT_WEIGHT.name, DEFAULT_ABSOLUTE.name), &|run, it| {
        edit_network(run, switch.as_str(), NetworkEdit::DefaultFlow(host, switch.clone(), it))
    })
}

fn apply(
    run: &mut Invocation<'_>,
    changes: &[BandwidthChange],
    edit: &dyn Fn(&mut Invocation<'_>, BandwidthChange) -> Result<(), ErrorRecord>,
) -> Result<(), ErrorRecord> {
    let all = |run: &mut Invocation<'_>| changes.iter().try_for_each(|it| edit(run, *it));
    if changes.len() > 1 { all_or_nothing(run, &all) } else { all(run) }
}

/// Windows shows a whole number. Assumed: it rounds to the nearest.
fn percentage(world: &World, host: HostId, switch: &Switch, minimum: u64) -> u64 {
    let whole = match world.reservation_of(host, &switch.name) {
        Reservation::Weight => world.sum_of_minimums(host, switch),
        Reservation::Absolute | Reservation::None => {
            let members = world
                .team_under(switch)
                .map_or_else(|| world.switch_members(switch), |it| it.members.clone());
            members.into_iter().map(|it| world.link_speed(it).0).sum()
        }
    };
    (minimum * 100 + whole / 2).checked_div(whole).unwrap_or(0)
}

/// `None` for an adapter in the default flow, or of a VM that is off.
fn own_percentage(world: &World, end: &Endpoint) -> Option<u64> {
    let (host, switch) = (world.host_at(end), world.switch_at(end)?);
    let (minimum, is_own) = world.minimum_of(end)?;
    (is_own && world.endpoints_on(host, switch).contains(end))
        .then(|| percentage(world, host, switch, minimum))
}

pub(super) fn add_to_adapter(world: &World, end: &Endpoint, adapter: Object) -> Object {
    let own = Some(world.bandwidth_of(end)).filter(|it| *it != Bandwidth::default());
    let object = own.map(|it| {
        Object::new("VMNetworkAdapterBandwidthSetting")
            .with(ABSOLUTE.name, it.absolute.0)
            .with(WEIGHT.name, it.weight)
            .with(MAXIMUM.name, it.maximum.0)
    });
    adapter
        .with("BandwidthSetting", object)
        .with("BandwidthPercentage", own.and_then(|_| own_percentage(world, end)).unwrap_or(0))
}

pub(super) fn add_to_switch(world: &World, host: HostId, switch: &Switch, object: Object) -> Object {
    let (mode, minimum) = (world.reservation_of(host, &switch.name), world.default_flow(host, switch));
    let minimum_in = |unit| if mode == unit { minimum } else { 0 };
    object
        .with("BandwidthReservationMode", mode.name())
        .with("BandwidthPercentage", percentage(world, host, switch, minimum))
        .with(DEFAULT_ABSOLUTE.name, minimum_in(Reservation::Absolute))
        .with(DEFAULT_WEIGHT.name, minimum_in(Reservation::Weight))
}
