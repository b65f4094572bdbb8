//! Orders about class names and affinity rules (facts: roles §6).

use lab_cluster::{CORE_GROUP, Database, RuleChange};
use lab_units::{GroupId, Name, NodeId};

use crate::limits::admit_name;
use crate::refusal::{AffinityRefusal, Refusal};
use crate::version_checks::admit_in_cluster;
use crate::world::World;

impl World {
    /// Refuses a move against a rule, for the group or for one that moves with it. Assumed: enforced class
    /// names refuse a move too.
    pub(super) fn admit_affinity(
        &self,
        database: &Database,
        group: GroupId,
        to: NodeId,
    ) -> Result<(), Refusal> {
        let mut moving = [group].into_iter().chain(database.affinity.companions(group));
        moving
            .clone()
            .skip(1)
            .filter_map(|id| Some((id, database.groups.get(&id).filter(|role| role.owner != to)?)))
            .try_for_each(|(id, role)| self.admit_destination(database, role, &self.group_name(id), to))?;
        let Some((role, other)) = moving.find_map(|role| Some((role, database.conflict(role, to)?))) else {
            return Ok(());
        };
        if database.has_move(other) {
            return Err(Refusal::VmMoving(self.group_name(other)));
        }
        let node = self.host_name(self.owner_of(other).ok_or(Refusal::Gone)?);
        Err(AffinityRefusal::AffinityConflict(self.group_name(role), self.group_name(other), node).into())
    }
}

pub(super) fn admit_rule(database: &Database, name: &Name, change: RuleChange) -> Result<(), Refusal> {
    admit_in_cluster(database.version, |rules| rules.affinity_rules)?;
    match change {
        RuleChange::Create(_) => admit_name(name, database.affinity.rules.iter().map(|rule| &rule.name)),
        _ if database.affinity.rule(name).is_none() => {
            Err(AffinityRefusal::NoSuchAffinityRule(name.clone()).into())
        }
        RuleChange::Add(group) if group == CORE_GROUP || !database.groups.contains_key(&group) => {
            Err(Refusal::NoSuchRole)
        }
        RuleChange::Delete | RuleChange::Enable(_) | RuleChange::Add(_) | RuleChange::Remove(_) => Ok(()),
    }
}
