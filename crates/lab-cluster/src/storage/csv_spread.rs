//! Spreads CSV coordinators evenly over the nodes, from 2012 R2 on (facts: storage §6).

use lab_units::{GroupId, NodeId, NodeSet};

use crate::database::{GroupKind, GroupState};
use crate::io::{MoveKind, Output};
use crate::property::Property;
use crate::roles::affinity::RuleType;
use crate::roles::motive::{Motive, state_motive};
use crate::roles::placement::may_own;
use crate::running::Running;

impl Running {
    /// Leader: after a change of members, moves one volume at a time to the node with the fewest, until the counts
    /// differ by at most one (facts: storage §6: on node join and failover). A volume avoids nodes on which it recently
    /// failed (assumed). A new leader does not know of earlier failures, so a mere change of leader moves nothing.
    pub(crate) fn spread_volumes(&mut self, out: &mut Vec<Output>) {
        let due = self.leader.as_ref().is_some_and(|leader| !leader.spread && leader.moves.is_empty());
        if !due || !self.rules().csv_spread || self.db.properties.get(Property::CsvBalancer) == 0 {
            return;
        }
        let volumes: Vec<(GroupId, NodeId, GroupState)> = self
            .db
            .owned()
            .disks(&self.db)
            .filter(|(_, group)| matches!(group.kind, GroupKind::Csv(..)))
            .map(|(id, group)| (id, group.owner, group.state))
            .collect();
        let unsettled = |state| matches!(state, GroupState::OnlinePending | GroupState::OfflinePending);
        if volumes.iter().any(|(_, _, state)| unsettled(*state)) {
            return;
        }
        let mut counts = [0_u32; NodeSet::MAX_ID as usize + 1];
        volumes.iter().for_each(|(_, owner, _)| counts[owner.0 as usize] += 1);
        let of = |node: NodeId| counts[node.0 as usize];
        let next =
            volumes.iter().filter(|(_, _, state)| *state == GroupState::Online).find_map(|(id, owner, _)| {
                if !self.db.affinity.tied(*id, RuleType::SameNode).is_empty() {
                    return None;
                }
                let group = &self.db.groups[id];
                let able = |node: &NodeId| of(*node) + 1 < of(*owner) && may_own(group, *node);
                let nodes = self.untried_candidates(*id).and(self.nodes_reaching_disks(group));
                let to = nodes.iter().filter(able).min_by_key(|node| (of(*node), *node))?;
                Some((*id, to))
            });
        match next {
            Some((id, to)) => {
                state_motive(id, Motive::Spread, out);
                self.order_move(id, to, MoveKind::Quick, out)
            }
            None => {
                if let Some(leader) = &mut self.leader {
                    leader.spread = true;
                }
            }
        }
    }
}
