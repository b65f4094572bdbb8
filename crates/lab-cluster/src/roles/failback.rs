//! Failback: groups return to a preferred owner, or to the node that they were drained off (facts: roles §11).

use lab_units::map::Map;
use lab_units::{GroupId, NodeId, NodeSet};

use crate::database::{Change, Group, GroupKind, GroupState};
use crate::io::Output;
use crate::leave::EvacuationCause;
use crate::policy::{Failback, Setting};
use crate::roles::motive::log_decision;
use crate::roles::placement::may_own;
use crate::roles::start::Decision;
use crate::running::Running;
use crate::tasks::Task;

impl Group {
    pub(crate) fn fails_back(&self) -> bool {
        self.policy.get(Setting::AutoFailbackType) == 1
    }

    /// The hours between which it fails back; both have to be set.
    fn window(&self) -> Option<(u32, u32)> {
        self.policy.chosen(Setting::FailbackWindowStart).zip(self.policy.chosen(Setting::FailbackWindowEnd))
    }

    /// A window may span midnight.
    fn fails_back_at(&self, hour: u32) -> bool {
        let is_open = |(start, end)| {
            if start < end { start <= hour && hour < end } else { start <= hour || hour < end }
        };
        self.fails_back() && self.window().is_none_or(is_open)
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Failbacks {
    planned: Map<GroupId, NodeId>,
}

impl Failbacks {
    pub(crate) fn plan(&mut self, id: GroupId, to: NodeId) {
        self.planned.insert(id, to);
    }

    pub(crate) fn tasks(&self) -> impl Iterator<Item = Task> {
        self.planned.iter().map(|(id, to)| Task::Failback(*id, *to))
    }
}

impl Running {
    /// Leader: plans failback for the groups that prefer a newly joined node to their owner.
    pub(crate) fn plan_failback_to_joined(&mut self, joined: NodeSet) {
        let hour = self.hour;
        self.plan_failback(joined, &|group| group.fails_back_at(hour));
    }

    /// Called every half hour. When its failback window opens, a group moves to a better owner, regardless of why it
    /// left (assumed).
    pub(crate) fn on_clock(&mut self, hour: u32) {
        if std::mem::replace(&mut self.hour, hour) != hour && self.leads() {
            self.plan_failback(self.candidates(), &|group| {
                group.fails_back() && group.window().is_some_and(|(start, _)| start == hour)
            });
        }
        self.request_balancing(crate::roles::balance::ALWAYS);
    }

    fn plan_failback(&mut self, nodes: NodeSet, is_due: &dyn Fn(&Group) -> bool) {
        let back = self.db.groups.iter().filter(|(_, group)| is_due(group));
        let back = back.filter_map(|(id, group)| Some((*id, better_owner(group, nodes)?)));
        let back: Vec<(GroupId, NodeId)> = back.collect();
        if let Some(leader) = &mut self.leader {
            leader.failbacks.planned.extend(back);
        }
    }

    /// Leader: plans the return of the groups that were drained off a resumed node.
    pub(crate) fn plan_return_of_drained(&mut self, node: NodeId, failback: Failback) {
        let drained = self.db.groups.iter().filter(|(_, group)| group.drained_from == Some(node));
        // The cluster chooses CSV coordinators by itself.
        let is_called = |group: &Group| match group.kind {
            GroupKind::Csv(..) => false,
            GroupKind::Core
            | GroupKind::Disk(_)
            | GroupKind::Service(_)
            | GroupKind::Vm(..)
            | GroupKind::WithDisks { .. } => {
                failback == Failback::Immediate || group.fails_back_at(self.hour)
            }
        };
        let back = drained.filter(|(_, group)| is_called(group));
        let back: Vec<(GroupId, NodeId)> = back.map(|(id, _)| (*id, node)).collect();
        if let Some(leader) = &mut self.leader {
            leader.failbacks.planned.extend(back);
        }
    }

    /// Leader: carries out the planned failbacks. A group in transition waits until it has settled.
    pub(crate) fn run_failbacks(&mut self, out: &mut Vec<Output>) {
        let waiting: Vec<(GroupId, NodeId)> = self
            .leader
            .iter()
            .flat_map(|leader| leader.failbacks.planned.iter())
            .map(|(id, to)| (*id, *to))
            .collect();
        for (id, to) in waiting {
            let moving = self.plans_move(id);
            let Some(group) = self.db.groups.get(&id) else {
                self.drop_failback(id);
                continue;
            };
            let can_go = self.candidates().minus(self.forbidden_nodes(id)).contains(to)
                && may_own(group, to)
                && self.nodes_reaching_disks(group).contains(to)
                && group.owner != to;
            match group.state {
                GroupState::OnlinePending | GroupState::OfflinePending | GroupState::Moving => (),
                GroupState::Online if moving || !can_go && self.awaits_anti_affinity_move(id) => (),
                GroupState::Online if can_go && group.kind != GroupKind::Core => {
                    let kind = self.evacuation_move_kind(id, EvacuationCause::Drain);
                    self.drop_failback(id);
                    log_decision(id, Decision::FailsBack(to), out);
                    self.order_move(id, to, kind, out);
                    self.move_companions(id, kind, out);
                }
                GroupState::Offline if can_go => {
                    self.drop_failback(id);
                    self.change(Change::Owner { group: id, to, state: GroupState::Offline }, out);
                }
                GroupState::Online | GroupState::Offline | GroupState::Failed => self.drop_failback(id),
            }
        }
    }

    fn drop_failback(&mut self, id: GroupId) {
        if let Some(leader) = &mut self.leader {
            leader.failbacks.planned.remove(&id);
        }
    }
}

/// The first of these nodes that precedes the owner in the group's list of preferred owners.
fn better_owner(group: &Group, among: NodeSet) -> Option<NodeId> {
    let before = group.preferred.iter().take_while(|node| **node != group.owner);
    before.copied().find(|node| among.contains(*node) && may_own(group, *node))
}
