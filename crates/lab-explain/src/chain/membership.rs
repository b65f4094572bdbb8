//! Causes of membership events: nodes that join and leave, routes, and views.

use lab_cluster::{CORE_GROUP, ClusterEvent, InterfaceState};
use lab_units::{HostId, NetworkId, NodeId, NodeSet};
use lab_view::events::cluster_event_of;
use lab_world::Event;
use lab_world::fault::FaultTarget;
use lab_world::sites::Member;

use super::main_cause::{Lookback, MaybeRecord};

impl<'a> Lookback<'a> {
    /// The removal that led to an isolation or a quarantine.
    pub(super) fn removal(&self, node: NodeId) -> MaybeRecord<'a> {
        self.newest_cluster_event(&|event| matches!(event, ClusterEvent::NodeRemoved(id) if *id == node))
    }

    pub(super) fn of_join(&self, host: HostId, node: NodeId) -> MaybeRecord<'a> {
        self.newest(&|event| match event {
            Event::ServiceStarted(other) => self.is_host(*other, node),
            Event::RouteUp { host: listener, peer, .. } => *listener == host && self.is_host(*peer, node),
            _ => false,
        })
    }

    pub(super) fn of_view(&self, host: HostId, members: NodeSet) -> MaybeRecord<'a> {
        let just = self.newest(&|event| match event {
            Event::Cluster { host: reporter, note: ClusterEvent::NodeRemoved(node) } => {
                *reporter == host && !members.contains(*node)
            }
            Event::Cluster { note: ClusterEvent::NodeJoined(node), .. } => members.contains(*node),
            Event::Cluster { note: ClusterEvent::NodeEvicted(_), .. } => true,
            _ => false,
        });
        // Every move of the core group ends in a regroup.
        let mut recent = self.before().take_while(|record| self.is_recent(record));
        just.filter(|record| self.is_recent(record)).or_else(|| {
            recent.find(|it| {
                matches!(
                    cluster_event_of(&it.event),
                    Some(ClusterEvent::GroupOwner { group: CORE_GROUP, .. })
                )
            })
        })
    }

    pub(super) fn of_quorum(&self, host: HostId) -> MaybeRecord<'a> {
        self.newest(&|event| match event {
            Event::RouteDown { host: listener, .. } => *listener == host,
            Event::Cluster { host: reporter, note: event } => {
                *reporter == host
                    && matches!(event, ClusterEvent::WitnessLost(_) | ClusterEvent::WitnessFailed(_))
            }
            _ => false,
        })
    }

    /// What came before an earlier view of this host was settled by that view.
    pub(super) fn of_witness(&self, host: HostId) -> MaybeRecord<'a> {
        let is_view = |event: &Event| matches!(event, Event::Cluster { host: its, note: ClusterEvent::ViewInstalled { .. } } if *its == host);
        self.before().take_while(|it| self.is_recent(it) || !is_view(&it.event)).find(|it| {
            self.starts_regroup(&it.event, host)
                || matches!(it.event, Event::FaultCleared(_))
                || has_challenged(&it.event, host)
        })
    }

    /// An adapter without a link fails before any heartbeat is missed, so its routes may still be up.
    pub(super) fn of_interface(
        &self,
        network: NetworkId,
        node: NodeId,
        state: InterfaceState,
    ) -> MaybeRecord<'a> {
        let route = self.newest(&|event| match event {
            Event::RouteDown { host, peer, network: net, .. }
            | Event::RouteUp { host, peer, network: net } => {
                *net == network && (self.is_host(*host, node) || self.is_host(*peer, node))
            }
            _ => false,
        });
        route.filter(|it| state != InterfaceState::Failed || matches!(it.event, Event::RouteDown { .. }))
    }

    /// A route comes up because a service at one end started, or because something between the ends was repaired.
    pub(super) fn of_route_up(&self, host: HostId, peer: HostId, network: NetworkId) -> MaybeRecord<'a> {
        let ends = |id: HostId| id == host || id == peer;
        self.newest(&|event| match event {
            Event::ServiceStarted(id) => ends(*id),
            Event::NetworkMended(id) => *id == network,
            Event::NicAdded(nic)
            | Event::NicEnabled { nic, enabled: true }
            | Event::NicAdminStatus { nic, enabled: true } => {
                self.world.nic_on_record(*nic).is_some_and(|nic| ends(nic.host) && nic.network == network)
            }
            Event::FaultCleared(fault) => match fault.target {
                FaultTarget::Nic(nic) => self.world.nic_on_record(nic).is_some_and(|nic| ends(nic.host)),
                FaultTarget::Network(id) => id == network,
                FaultTarget::Host(id) => ends(id),
                FaultTarget::Site(_) | FaultTarget::SiteLink => {
                    (crate::sites::hooks().separates)(self.world, fault.target, host, Member::Host(peer))
                }
                FaultTarget::Witness(_)
                | FaultTarget::Array(_)
                | FaultTarget::Drive(_)
                | FaultTarget::Cluster(_)
                | FaultTarget::Vm(_) => false,
            },
            _ => false,
        })
    }

    /// True for an event that makes a node regroup: it lost a route, or its service started.
    pub(super) fn starts_regroup(&self, event: &Event, host: HostId) -> bool {
        match event {
            Event::RouteDown { host: listener, .. } => *listener == host,
            Event::ServiceStarted(started) => *started == host,
            _ => false,
        }
    }

    /// The event in which `host`, or else any host, lost its route to `node`. If the node restarted before anyone
    /// missed it, the stop of its service.
    pub(super) fn route_loss(&self, host: HostId, node: NodeId) -> MaybeRecord<'a> {
        self.open_route_loss(host, node)
            .or_else(|| {
                self.newest(&|event| match event {
                    Event::RouteDown { peer, .. } | Event::RouteUp { peer, .. } => self.is_host(*peer, node),
                    Event::ServiceStarted(other) => self.is_host(*other, node),
                    _ => false,
                })
                .filter(|record| matches!(record.event, Event::RouteDown { .. }))
            })
            .or_else(|| {
                self.newest(
                    &|event| matches!(event, Event::ServiceStopped { host, .. } if self.is_host(*host, node)),
                )
            })
    }

    pub(super) fn open_route_loss(&self, host: HostId, node: NodeId) -> MaybeRecord<'a> {
        let route = self.newest(&|event| match event {
            Event::RouteDown { host: listener, peer, .. } | Event::RouteUp { host: listener, peer, .. } => {
                *listener == host && self.is_host(*peer, node)
            }
            _ => false,
        });
        route.filter(|record| matches!(record.event, Event::RouteDown { .. }))
    }
}

/// `host` challenges for the witness.
pub(super) fn has_challenged(event: &Event, host: HostId) -> bool {
    matches!(event, Event::Cluster { host: reporter, note: ClusterEvent::WitnessChallenged } if *reporter == host)
}
