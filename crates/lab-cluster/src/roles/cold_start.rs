//! Cold start: each role waits for its home node (facts: roles §5, ClusterGroupWaitDelay; 2012 and later). Otherwise,
//! after a power cut, every role would start on the first node that is up.
//!
//! The home node is the first preferred owner, or else the last owner (derived from DefaultOwner, “the last node that
//! the group was activated on or moved to”). Disks do not wait (assumed).

use lab_units::{GroupId, NodeId, NodeSet};

use crate::database::{CORE_GROUP, Change, Group, GroupState, Wanted};
use crate::deadline::Deadline;
use crate::io::{ClusterEvent, Output};
use crate::policy::Setting;
use crate::property::Property;
use crate::roles::motive::{Motive, state_motive};
use crate::roles::placement::{Occasion, may_own};
use crate::roles::start::{Decision, Wait};
use crate::running::{Running, log_event};

impl Running {
    /// Leader of the first view: starts a deadline for each home node that has not joined yet.
    pub(crate) fn await_home_nodes(&mut self, out: &mut Vec<Output>) {
        if let Some(leader) = &mut self.leader {
            leader.is_cold = true;
        }
        let waits =
            self.rules().waits_for_its_node && self.db.properties.get(Property::ClusterGroupWaitDelay) > 0;
        let homes: NodeSet = self.db.groups.values().filter_map(|group| self.home_node(group)).collect();
        let absent = homes.and(self.db.all_nodes()).minus(self.members());
        for node in absent.iter().filter(|_| waits) {
            self.begin_deadline(Deadline::Awaited(node), out);
        }
    }

    /// Leader of the first view: roles that do not start with the cluster wait for an administrator (facts: roles §10).
    pub(crate) fn hold_manual_roles(&mut self, all: bool, out: &mut Vec<Output>) {
        let is_held = |id: GroupId, group: &Group| {
            (all || group.policy.get(Setting::ColdStartSetting) == 1)
                && group.kind.serves_users()
                && self.starts_by_itself(id)
        };
        let held: Vec<GroupId> =
            self.db.groups.iter().filter(|(id, group)| is_held(**id, group)).map(|(id, _)| *id).collect();
        for id in held {
            self.change(Change::State(id, GroupState::Offline), out);
            log_event(ClusterEvent::Role(id, Decision::Waits(Wait::Administrator, None)), out);
            self.change(Change::Wait(id, Some(Wait::Administrator)), out);
        }
    }

    /// Leader: ends the deadlines of awaited nodes that have joined, and returns those nodes.
    pub(crate) fn end_awaiting(&mut self, out: &mut Vec<Output>) -> NodeSet {
        let came = self.db.awaited().and(self.members());
        came.iter().for_each(|node| self.change(Change::End(Deadline::Awaited(node)), out));
        came
    }

    /// Leader: makes a role that runs nowhere wait for its home node, or starts it there if the node is back. Returns
    /// true if the role needs no further handling.
    pub(crate) fn start_on_home_node(&mut self, id: GroupId, came: NodeSet, out: &mut Vec<Output>) -> bool {
        let Some(group) = self.db.groups.get(&id) else { return false };
        let Some(home) = self.home_node(group) else { return false };
        let (owner, state) = (group.owner, group.state);
        if self.db.awaited().contains(home) {
            if state != GroupState::Offline {
                log_event(ClusterEvent::AwaitsNode { group: id, node: home }, out);
                self.change(Change::State(id, GroupState::Offline), out);
            }
            return true;
        }
        let is_cold = self.leader.as_ref().is_some_and(|leader| leader.is_cold);
        let is_open = self.candidates().minus(self.forbidden_nodes(id)).contains(home);
        let to = match self.preferred_site(id, group) {
            _ if !is_cold && !came.contains(home) => None,
            Some(site) => self.choose_among(id, Occasion::Start, site),
            None => Some(home).filter(|home| is_open && *home != owner),
        };
        let Some(to) = to else { return false };
        self.state_membership_motive(id, out);
        self.start_on(id, to, out);
        true
    }

    /// The nodes of the site in which a role without preferred owners starts with the cluster (facts: sites §1).
    fn preferred_site(&self, id: GroupId, group: &Group) -> Option<NodeSet> {
        let site = self.db.domains.preferred(id).or(self.db.domains.preferred(CORE_GROUP));
        site.filter(|_| group.preferred.is_empty()).map(|site| self.db.domains.nodes_in(site))
    }

    /// Leader: starts the roles whose home node is no longer awaited, wherever they can run.
    pub(crate) fn start_awaiting_roles(&mut self, out: &mut Vec<Output>) {
        let awaited = self.db.awaited();
        let waited = |group: &Group| {
            let home = self.home_node(group).filter(|home| !awaited.contains(*home));
            home.is_some() && group.state == GroupState::Offline
        };
        let waited = self.db.groups.iter().filter(|(_, group)| waited(group));
        let waited: Vec<(GroupId, NodeId)> = waited.map(|(id, group)| (*id, group.owner)).collect();

        for (id, owner) in waited {
            if self.candidates().contains(owner) {
                state_motive(id, Motive::NewView, out);
                self.start_group(id, out);
            } else {
                self.place(id, out);
            }
        }
    }

    /// The home node of a role that starts automatically.
    fn home_node(&self, group: &Group) -> Option<NodeId> {
        let starts = group.kind.serves_users()
            && group.wanted == Wanted::Online
            && group.priority > 0
            && group.waits.is_none();
        let home = group.preferred.first().copied().unwrap_or(group.owner);
        Some(home).filter(|home| starts && may_own(group, *home))
    }
}
