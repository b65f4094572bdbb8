//! Finds why a host cannot reach a disk, and which group the disk belongs to.

use lab_cluster::ClusterEvent;
use lab_kernel::Record;
use lab_units::{GroupId, HostId, LunId};
use lab_world::Event;
use lab_world::event::VmStop;
use lab_world::fault::{Fault, FaultTarget, NODE_HUNG, NODE_SLOW, TROUBLE, WITNESS_ACCESS_DENIED};
use lab_world::sites::Member;

use super::main_cause::{Lookback, MaybeRecord};

impl<'a> Lookback<'a> {
    pub(super) fn of_reservation(&self, host: HostId, lun: LunId) -> MaybeRecord<'a> {
        let group = self.group_of(lun);
        self.newest_cluster_event(&|event| match event {
            ClusterEvent::NodeRemoved(node) => self.is_host(host, *node),
            ClusterEvent::GroupOwner { group: id, .. } => Some(*id) == group,
            _ => false,
        })
    }

    /// The newest unrepaired failure that keeps `host` from a disk or from the witness share.
    pub(super) fn storage_failure(&self, host: HostId, lun: Option<LunId>) -> MaybeRecord<'a> {
        let array = lun.and_then(|lun| Some(self.world.luns.get(lun)?.array));
        let portal = |network| match array.and_then(|array| self.world.arrays.get(array)) {
            Some(array) => array.portals().any(|portal| portal == network),
            None => true,
        };
        // A former witness counts too, so only the disks that hold data are ruled out.
        let may_be_witness = lun.is_none_or(|lun| self.world.csvs.values().all(|csv| csv.lun != lun));
        let at = |fault: &Fault| match fault.target {
            FaultTarget::Host(_) if [NODE_SLOW, NODE_HUNG].contains(&fault.name) && !may_be_witness => false,
            FaultTarget::Host(_) if TROUBLE.contains(&fault.name) => false,
            FaultTarget::Cluster(id) if fault.name == WITNESS_ACCESS_DENIED => {
                may_be_witness && id == self.world.cluster_id()
            }
            FaultTarget::Host(id) => id == host || id == self.world.host_under(host),
            FaultTarget::Array(id) => Some(id) == array,
            FaultTarget::Network(network) => portal(network),
            FaultTarget::Nic(nic) => self.world.nic_on_record(nic).is_some_and(|nic| nic.host == host),
            FaultTarget::Witness(cluster) => may_be_witness && cluster == self.world.cluster_id(),
            FaultTarget::Site(_) | FaultTarget::SiteLink => {
                let other = array.map(Member::Array).or_else(|| self.world.witness_host().map(Member::Host));
                other.is_some_and(|it| (crate::sites::hooks().separates)(self.world, fault.target, host, it))
            }
            FaultTarget::Cluster(_) | FaultTarget::Vm(_) | FaultTarget::Drive(_) => false,
        };
        let last = self.newest(&|event| match event {
            Event::FaultInjected(fault) | Event::FaultCleared(fault) => at(fault),
            Event::NetworkCut { network, .. } | Event::NetworkMended(network) => portal(*network),
            Event::NicEnabled { nic, .. } | Event::NicAdminStatus { nic, .. } => {
                self.world.nic_on_record(*nic).is_some_and(|nic| nic.host == host && portal(nic.network))
            }
            Event::LunRevoked { lun: id, host: who } => Some(*id) == lun && *who == host,
            Event::FabricPath { host: who, array: id, up: false, .. } => *who == host && Some(*id) == array,
            _ => false,
        });
        last.filter(|record| match record.event {
            Event::FaultCleared(_) | Event::NetworkMended(_) => false,
            Event::NicEnabled { enabled, .. } | Event::NicAdminStatus { enabled, .. } => !enabled,
            _ => true,
        })
    }

    /// The stop or save of the VM that holds the witness's share, unless it has started since. The server of a share
    /// that was replaced later is not known.
    pub(super) fn stop_of_witness_vm(&self) -> MaybeRecord<'a> {
        let is_replaced = |it: &Record<Event>| matches!(it.event, Event::WitnessShareAdded { .. });
        let mut later = self.log.iter_from(self.record.id.0 as usize);
        let server = self.world.witness_vm().filter(|_| !later.any(is_replaced))?;
        let last = self.newest(&|event| match *event {
            Event::VmStopped { why: VmStop::MovedAway, .. } => false,
            Event::VmStopped { vm, .. } | Event::VmSaving(vm) | Event::VmStarted { vm, .. } => vm == server,
            _ => false,
        });
        last.filter(|record| !matches!(record.event, Event::VmStarted { .. }))
    }

    pub(super) fn lun_of(&self, group: GroupId) -> Option<LunId> {
        let volume = self.world.csvs.values().find(|csv| csv.group == group).map(|csv| csv.lun);
        volume.or_else(|| {
            let nodes = self.world.cluster()?.nodes.values();
            let mut stored = nodes.filter_map(|host| self.world.hosts[*host].stored_database());
            stored.find_map(|database| database.groups.get(&group)?.kind.lun())
        })
    }

    pub(super) fn group_of(&self, lun: LunId) -> Option<GroupId> {
        let volume = self.world.csvs.values().find(|csv| csv.lun == lun).map(|csv| csv.group);
        volume.or_else(|| {
            let nodes = self.world.cluster()?.nodes.values();
            let mut stored = nodes.filter_map(|host| self.world.hosts[*host].stored_database());
            stored.find_map(|database| {
                database.groups.iter().find(|(_, group)| group.kind.holds(lun)).map(|(id, _)| *id)
            })
        })
    }
}
