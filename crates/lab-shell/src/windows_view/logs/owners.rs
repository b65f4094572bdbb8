//! Who owned a group when, because on Windows the owner writes its events.

use std::collections::{BTreeMap, BTreeSet};

use lab_cluster::{CORE_GROUP, ClusterEvent, Database, GroupState, Property};
use lab_kernel::{EventId, SimTime};
use lab_session::Session;
use lab_units::{ClusterId, GroupId, NodeId, NodeSet};
use lab_view::events::cluster_of;
use lab_world::Event;

/// Which node of one cluster owned each group when. The lab's log names the leader instead.
pub(super) struct Owners<'w> {
    /// The old and the new owner in each move, by the group and the number of the event.
    moves: BTreeMap<(GroupId, u32), (NodeId, NodeId)>,
    /// The members by time, because Cluster Group changes hands just before the new view is logged.
    views: BTreeMap<SimTime, NodeSet>,
    /// The numbers of the events with which a group is online again after a migration that has failed.
    stays: BTreeSet<u32>,
    latest: Option<&'w Database>,
}

impl<'w> Owners<'w> {
    pub(super) fn of(session: &'w Session, cluster: Option<ClusterId>) -> Self {
        let world = session.world();
        let nodes = cluster.into_iter().flat_map(|cluster| world.clusters[cluster].nodes.values());
        let copies = nodes.filter_map(|host| world.hosts[*host].stored_database());
        let latest = copies.max_by_key(|database| database.tag);
        let mut owners =
            Owners { moves: BTreeMap::new(), views: BTreeMap::new(), stays: BTreeSet::new(), latest };
        let mut moving = BTreeSet::new();
        // The moves of Cluster Group since the last view, which is what completes them.
        let mut open = Vec::new();
        for record in session.log().iter() {
            let Event::Cluster { note, host } = &record.event else { continue };
            let is_ours = || cluster_of(world, &record.event) == cluster;
            match *note {
                ClusterEvent::GroupOwner { group, from, to, .. } if is_ours() => {
                    owners.moves.insert((group, record.id.0), (from, to));
                    owners.stays.remove(&(record.id.0 - 1));
                    open.extend((group == CORE_GROUP).then_some(record.id));
                }
                ClusterEvent::GroupState { group, state: GroupState::Moving } if is_ours() => {
                    moving.insert(group);
                }
                ClusterEvent::GroupState { group, state } if is_ours() => {
                    let is_end_of_migration = moving.remove(&group) && state == GroupState::Online;
                    owners.stays.extend(is_end_of_migration.then_some(record.id.0));
                }
                ClusterEvent::ViewInstalled { members, .. } if is_ours() => {
                    owners.views.insert(record.time, members);
                    // The last one has led to this view. An earlier one went unheard if the view parts its nodes.
                    open.pop();
                    owners.take_back(&open, |from, to| members.contains(from) != members.contains(to));
                    open.clear();
                }
                ClusterEvent::QuorumLost { .. } if is_ours() => {
                    let loser = world.node_of(*host);
                    owners.take_back(&open, |from, _| Some(from) == loser);
                }
                _ => (),
            }
        }
        owners.take_back(&open, |_, _| true);
        owners
    }

    /// An owner that is cut off can give Cluster Group away. Only it knows of that move.
    fn take_back(&mut self, moves: &[EventId], is_unheard: impl Fn(NodeId, NodeId) -> bool) {
        for event in moves {
            if let Some((from, to)) = self.moves.get_mut(&(CORE_GROUP, event.0))
                && is_unheard(*from, *to)
            {
                *to = *from;
            }
        }
    }

    /// Whether the event only ends a failed migration. For Windows, the group was never anything but online.
    pub(super) fn has_stayed(&self, event: EventId) -> bool {
        self.stays.contains(&event.0)
    }

    /// How many heartbeats a node may miss.
    pub(super) fn heartbeat_limit(&self) -> Option<u32> {
        Some(self.latest?.properties.get(Property::SameSubnetThreshold))
    }

    /// The old owner in a move, if it is still a member.
    pub(super) fn giver(&self, event: EventId, time: SimTime, group: GroupId) -> Option<NodeId> {
        let (from, _) = *self.moves.get(&(group, event.0))?;
        self.views.range(..=time).next_back()?.1.contains(from).then_some(from)
    }

    /// The owner right after an event.
    pub(super) fn after(&self, event: EventId, group: GroupId) -> Option<NodeId> {
        Some(match self.moves.range((group, event.0)..=(group, u32::MAX)).next() {
            // A move logs the new state just before the new owner.
            Some(((_, moved), (_, to))) if *moved <= event.0 + 1 => *to,
            Some((_, (from, _))) => *from,
            None => self.latest?.groups.get(&group)?.owner,
        })
    }
}
