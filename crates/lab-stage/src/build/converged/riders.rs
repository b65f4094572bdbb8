//! The virtual adapters and VMs that use a physical adapter, and those of them that get nowhere.

use lab_text::counted;
use lab_units::map::Set;
use lab_units::{HostId, NicId};
use lab_view::cable::CableFault;
use lab_view::mark::Mark;
use lab_view::object::ObjectRef;
use lab_world::World;
use lab_world::converged::Endpoint;

use super::lans::vlan_words;
use crate::build::Lab;
use crate::scene::converged::Block;
use crate::scene::{Cable, CableState, Label};

/// More VMs than these are counted.
const MAX_NAMED_VMS: usize = 4;

/// The host's enabled adapters first, and then those of its running VMs.
pub(super) fn on(lab: &Lab<'_>, member: NicId) -> Vec<Endpoint> {
    let (world, host) = (lab.world, lab.world.nics[member].host);
    let own = world
        .nics
        .ids_of(host)
        .filter(|nic| world.nics[*nic].enabled)
        .filter(|nic| world.nics[*nic].has_address() || world.nics[*nic].switch.is_some());
    let vms = lab.vms.iter().filter(|vm| vm.host == host && !vm.is_idle());
    let all = own.map(Endpoint::Adapter).chain(vms.flat_map(|vm| world.endpoints_of(vm.id)));
    all.filter(|end| world.member_under(end) == Some(member)).collect()
}

pub(super) fn names(world: &World, riders: &[Endpoint]) -> Vec<String> {
    let mut names: Vec<String> = riders.iter().map(|end| endpoint_label(world, end)).collect();
    let mut vms = names.split_off(riders.partition_point(|end| matches!(end, Endpoint::Adapter(_))));
    vms.dedup();
    if vms.len() > MAX_NAMED_VMS {
        let others = vms.split_off(MAX_NAMED_VMS - 1);
        vms.push(counted(others.len(), "more VM"));
    }
    [names, vms].concat()
}

fn endpoint_label(world: &World, end: &Endpoint) -> String {
    match end {
        Endpoint::Adapter(nic) => world.host_adapter_name(*nic).unwrap_or(&world.nics[*nic].name).to_string(),
        Endpoint::Vm(vm, _) => world.vms[*vm].name.to_string(),
    }
}

pub(super) fn blocks(lab: &Lab<'_>, host: HostId, cables: &[Cable]) -> Vec<Block> {
    let whole = cables.iter().filter(|cable| cable.state == CableState::Up);
    let adapters = lab.world.nics.ids_of(host).filter_map(|nic| faulty_adapter(lab.world, nic));
    whole.filter_map(|cable| missing_vlans(lab, cable)).chain(adapters).collect()
}

/// Facts: networks A4.
fn missing_vlans(lab: &Lab<'_>, cable: &Cable) -> Option<Block> {
    let (world, object @ ObjectRef::Cable(nic)) = (lab.world, cable.label.object) else { return None };
    // Most ports carry all VLANs, which spares the search for their riders.
    world.adapter_options(nic).port_vlans?;
    let mut dropped = on(lab, nic);
    dropped.retain(|end| !world.port_carries(nic, end));
    let vlans: Set<u32> = dropped.iter().map(|end| world.vlan_of(end)).collect();
    let ([words, _], whose) = (vlan_words(&vlans), names(world, &dropped).join(", "));
    let name = match vlans.len() {
        0 => return None,
        1 => format!("no {words}"),
        count => format!("lacks {count} VLANs"),
    };
    let spoken =
        format!("{} has a link, but its switch port drops {words}, which cuts off {whose}", cable.label.name);
    let label = Label { object, name, mark: Mark::Bad, note: format!("Port drops {words}: {whose}"), spoken };
    Some(Block {
        label,
        host: ObjectRef::Host(world.nics[nic].host),
        switch: Some(cable.network),
        vlans: vlans.iter().copied().collect(),
    })
}

/// An adapter without a cable is disabled, not unplugged.
fn faulty_adapter(world: &World, nic: NicId) -> Option<Block> {
    let words = match CableFault::of(world, nic) {
        _ if world.is_physical(nic) => return None,
        _ if !world.nics[nic].enabled => "disabled",
        fault => fault?.words(),
    };
    let (end, host) = (Endpoint::Adapter(nic), world.nics[nic].host);
    let member = world.team_with(nic).map(|team| team.members[0]).or_else(|| world.member_under(&end))?;
    let note = format!("{} {words}", endpoint_label(world, &end));
    let spoken = format!("{} of {}: {words}", world.nics[nic].name, world.host_name(host));
    let label = Label { object: ObjectRef::Cable(member), name: note.clone(), mark: Mark::Bad, note, spoken };
    Some(Block { label, host: ObjectRef::Host(host), switch: None, vlans: Vec::new() })
}
