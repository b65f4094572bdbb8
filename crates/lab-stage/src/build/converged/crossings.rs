//! Finds the members that carry each flow (facts: networks T5, B4).

use std::cell::OnceCell;

use lab_units::{HostId, LunId, NetworkId, NicId, VmId};
use lab_view::object::ObjectRef;
use lab_world::World;
use lab_world::converged::{Endpoint, SmbCategory};
use lab_world::state::MigrationState;
use lab_world::traffic::{Direction, Sender, Traffic};

use super::{lans, switch_of};
use crate::build::{Lab, flows};
use crate::scene::converged::{Converged, Crossing, End};
use crate::scene::{Flow, FlowKind, Scene, Stop};

pub(super) struct Tracer<'a> {
    pub(super) lab: &'a Lab<'a>,
    /// Sharing out the ports is costly, and a scene without flows does not ask for it.
    traffic: OnceCell<Traffic<'a>>,
}

impl<'a> Tracer<'a> {
    pub(super) fn new(lab: &'a Lab<'a>) -> Self {
        Self { lab, traffic: OnceCell::new() }
    }

    pub(super) fn traffic(&self) -> &Traffic<'a> {
        self.traffic.get_or_init(|| self.lab.world.traffic())
    }

    /// Traces the scene's flows, and makes each of their networks a switch that they cross.
    pub(super) fn reroute(&self, all: &Converged, scene: &mut Scene) -> Vec<((usize, usize), Crossing)> {
        let (world, mut crossings) = (self.lab.world, Vec::new());
        for (index, flow) in scene.flows.iter_mut().enumerate() {
            for at in 0..flow.stops.len().saturating_sub(2) {
                let [from, Stop::Network(ObjectRef::Network(network)), to] = flow.stops[at..at + 3] else {
                    continue;
                };
                let first = ObjectRef::Network(world.lan_of(network));
                if all.lan_with(first).is_none() {
                    continue;
                }
                let crossing = self.cross(flow, from, network, to);
                flow.stops[at + 1] = Stop::Network(crossing.from.first().map_or(first, |end| end.switch));
                if !world.is_carried(network) {
                    *flow =
                        flows::flow(world, flow.kind, flow.stops.clone(), flow.mark, flow.caption.clone());
                }
                crossings.push(((index, at), crossing));
            }
        }
        crossings
    }

    fn cross(&self, flow: &Flow, from: Stop, network: NetworkId, to: Stop) -> Crossing {
        let world = self.lab.world;
        let side = |stop: Stop, direction, other: Stop| match (stop, host_of(other)) {
            (Stop::Disk { array: ObjectRef::Array(array), .. }, Some(host)) if world.is_pool(array) => {
                self.peers(flow, host, direction)
            }
            (Stop::Card(_), _) => {
                let served = self.on_host(flow, other, network, Direction::In);
                served.iter().map(|end| external_end(stop, end.switch)).collect()
            }
            (Stop::Disk { .. }, _) if world.is_carried(network) => {
                vec![external_end(stop, ObjectRef::Network(lans::working_switch(world, network)))]
            }
            (Stop::Disk { .. }, _) => vec![external_end(stop, ObjectRef::Network(network))],
            _ => self.on_host(flow, stop, network, direction),
        };
        Crossing { from: side(from, Direction::Out, to), to: side(to, Direction::In, from) }
    }

    /// The members that carry the flow. If it is idle or blocked, those that would.
    fn on_host(&self, flow: &Flow, stop: Stop, network: NetworkId, direction: Direction) -> Vec<End> {
        let (world, Some(host)) = (self.lab.world, host_of(stop)) else { return Vec::new() };
        let is_here = |nic: &NicId| {
            world.nics[*nic].host == host && world.lan_of(world.nics[*nic].network) == world.lan_of(network)
        };
        let leads_here = |end: &Endpoint| world.member_under(end).is_some_and(|nic| is_here(&nic));
        if let Stop::Vm { vm: ObjectRef::Vm(vm), .. } = stop
            && (flow.kind == FlowKind::Requests
                || lun_of(flow).is_some_and(|lun| is_of_guest(world, vm, lun)))
        {
            let ends = world.endpoints_of(vm).filter(leads_here);
            return ends.filter_map(|end| under(world, stop, &end)).take(1).collect();
        }
        let mut used: Vec<NicId> = self.ports(flow, direction).into_iter().filter(is_here).collect();
        if used.is_empty() && lun_of(flow).is_some_and(|lun| world.is_virtual_disk(lun)) {
            used = storage_members(world, host).into_iter().filter(is_here).collect();
        }
        if !used.is_empty() {
            return used.into_iter().map(|nic| over(world, stop, nic)).collect();
        }
        let any = || world.nics.ids_of(host).find(|nic| world.nics[*nic].network == network);
        Vec::from_iter(
            world
                .nic_on(host, network)
                .or_else(any)
                .and_then(|nic| under(world, stop, &Endpoint::Adapter(nic))),
        )
    }

    /// A volume of a pool has no cable: its copies are on the other nodes.
    fn peers(&self, flow: &Flow, host: HostId, direction: Direction) -> Vec<End> {
        let (world, mut used) = (self.lab.world, self.ports(flow, direction));
        if used.is_empty() {
            used = storage_members(world, host);
        }
        used.into_iter().filter(|nic| world.nics[*nic].host != host).map(|nic| at_host(world, nic)).collect()
    }

    fn ports(&self, flow: &Flow, direction: Direction) -> Vec<NicId> {
        sender(self.lab.world, flow).map(|it| self.traffic().ports_of(it, direction)).unwrap_or_default()
    }
}

fn sender(world: &World, flow: &Flow) -> Option<Sender> {
    let vm = flow.stops.iter().find_map(|stop| match stop {
        Stop::Vm { vm: ObjectRef::Vm(vm), .. } => Some(*vm),
        _ => None,
    })?;
    match flow.kind {
        FlowKind::Requests | FlowKind::Vote => None,
        FlowKind::Memory if lun_of(flow).is_none() => (world.migrations.iter())
            .find(|(_, it)| it.vm == vm && it.state == MigrationState::Running)
            .map(|(id, _)| Sender::Migration(id)),
        _ if world.transfers.contains_key(&vm) => Some(Sender::Transfer(vm)),
        FlowKind::Memory | FlowKind::Disk => Some(Sender::Load(vm)),
    }
}

fn lun_of(flow: &Flow) -> Option<LunId> {
    flow.stops.iter().find_map(|stop| match stop {
        Stop::Disk { disk: ObjectRef::Lun(lun), .. } => Some(*lun),
        _ => None,
    })
}

/// True for a disk that a guest reaches over its own adapter.
fn is_of_guest(world: &World, vm: VmId, lun: LunId) -> bool {
    let has_it = |guest: HostId| world.hosts[guest].disks.values().any(|disk| disk.lun == lun);
    world.guest_paths(vm).iter().any(|path| path.0 == lun)
        || world.vhd_of(lun).is_none() && !world.vms[vm].uses(lun) && world.vms[vm].guest.is_some_and(has_it)
}

/// The members at both ends of a node's channels to the other nodes.
fn storage_members(world: &World, host: HostId) -> Vec<NicId> {
    let channels =
        world.storage_peers(host).flat_map(|peer| world.smb_channels(host, peer, SmbCategory::Default));
    let members: Vec<NicId> = channels
        .flat_map(<[NicId; 2]>::from)
        .filter_map(|nic| world.member_under(&Endpoint::Adapter(nic)))
        .collect();
    world.nics.ids().filter(|nic| members.contains(nic)).collect()
}

fn host_of(stop: Stop) -> Option<HostId> {
    match stop {
        Stop::Vm { host: ObjectRef::Host(host), .. } | Stop::Host(ObjectRef::Host(host)) => Some(host),
        _ => None,
    }
}

fn external_end(stop: Stop, switch: ObjectRef) -> End {
    End { stop, switch, cable: None, is_dropped: false }
}

pub(super) fn over(world: &World, stop: Stop, member: NicId) -> End {
    End {
        cable: Some(ObjectRef::Cable(member)),
        ..external_end(stop, ObjectRef::Network(switch_of(world, member)))
    }
}

pub(super) fn at_host(world: &World, member: NicId) -> End {
    over(world, Stop::Host(ObjectRef::Host(world.nics[member].host)), member)
}

/// Over the member on which an endpoint receives.
pub(super) fn under(world: &World, stop: Stop, end: &Endpoint) -> Option<End> {
    Some(End { is_dropped: world.missing_vlan(end).is_some(), ..over(world, stop, world.member_under(end)?) })
}
