//! Finds the group that an event concerns.

use lab_cluster::ClusterEvent;
use lab_units::{GroupId, NodeId};
use lab_view::events::kind::Kind;
use lab_view::events::{group_in, vm_in};
use lab_world::Event;
use lab_world::service::ServiceEvent;

use super::main_cause::Lookback;

impl<'a> Lookback<'a> {
    /// The last owner of a group, according to the log.
    pub(super) fn owner(&self, group: GroupId) -> Option<NodeId> {
        let lun = self.lun_of(group);
        let last = self.newest(&|event| match event {
            Event::Cluster { note: ClusterEvent::GroupOwner { group: id, .. }, .. } => *id == group,
            Event::VmStarting { .. } | Event::Service(_, ServiceEvent::Starting(_)) => {
                self.subject(event) == Some(group)
            }
            Event::DiskMounted { lun: mounted, .. } => Some(*mounted) == lun,
            _ => false,
        });
        match &last?.event {
            Event::Cluster { note: ClusterEvent::GroupOwner { to, .. }, .. } => Some(*to),
            Event::VmStarting { host, .. }
            | Event::Service(_, ServiceEvent::Starting(host))
            | Event::DiskMounted { host, .. } => self.world.node_of(*host),
            _ => None,
        }
    }

    pub(super) fn subject(&self, event: &Event) -> Option<GroupId> {
        match Kind::of(event) {
            Kind::Cluster(_, event) => group_in(event),
            Kind::Service(id, _) => self.world.services[id].group,
            _ => self.world.vms.get(vm_in(self.world, event)?)?.group,
        }
    }
}
