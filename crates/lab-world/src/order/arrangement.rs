//! Which changes of group sets and fault domains are allowed (facts: roles §10; sites §1).

use lab_cluster::{CORE_GROUP, Database, Domain, DomainChange, DomainKind, GroupSet, SetChange, Sets};
use lab_units::{GroupId, Name};

use crate::limits::admit_name;
use crate::refusal::{ArrangementRefusal, Refusal};
use crate::version_checks::admit_in_cluster;
use crate::world::World;

impl World {
    pub(super) fn admit_set(
        &self,
        database: &Database,
        name: &Name,
        change: &SetChange,
    ) -> Result<(), Refusal> {
        admit_in_cluster(database.version, |rules| rules.group_sets)?;
        let sets = &database.sets;
        match change {
            SetChange::Create => return admit_name(name, sets.0.iter().map(|set| &set.name)),
            SetChange::Add(group) => self.admit_member(database, *group)?,
            SetChange::Provider(Some(provider)) => {
                admit_provider(find_group_set(sets, name)?, find_group_set(sets, provider)?)?
            }
            SetChange::Delete | SetChange::Remove(_) | SetChange::Provider(None) | SetChange::Startup(_) => {}
        }
        find_group_set(sets, name)?;
        let mut after = sets.clone();
        after.change(name, change);
        if after.has_cycle() { Err(ArrangementRefusal::SetCircle(name.clone()).into()) } else { Ok(()) }
    }

    fn admit_member(&self, database: &Database, group: GroupId) -> Result<(), Refusal> {
        self.admit_setting(
            database.groups.get(&group).filter(|_| group != CORE_GROUP).ok_or(Refusal::NoSuchRole)?,
        )?;
        database.sets.of(group).map_or(Ok(()), |set| {
            Err(ArrangementRefusal::GroupInSet(self.group_name(group), set.name.clone()).into())
        })
    }

    pub(super) fn admit_domain(&self, database: &Database, change: &DomainChange) -> Result<(), Refusal> {
        admit_in_cluster(database.version, |rules| rules.fault_domains)?;
        let domains = &database.domains;
        let find = |name: &Name| {
            domains
                .named(name)
                .ok_or_else(|| Refusal::from(ArrangementRefusal::NoSuchFaultDomain(name.clone())))
        };
        let holds = |outer: &Domain| {
            !outer.nodes.is_empty() || domains.all.iter().any(|inner| domains.parent(inner) == Some(outer))
        };
        match change {
            DomainChange::Create(name, _) => self
                .admit_unlike_machines(name)
                .and(admit_name(name, domains.all.iter().map(|domain| &domain.name))),
            DomainChange::Delete(name) if holds(find(name)?) => {
                Err(ArrangementRefusal::FaultDomainNotEmpty(name.clone()).into())
            }
            DomainChange::Nest(inner, Some(outer)) if find(outer)?.kind >= find(inner)?.kind => {
                Err(ArrangementRefusal::FaultDomainTooSmall(inner.clone(), outer.clone()).into())
            }
            DomainChange::Assign(node, _) if !database.nodes.contains_key(node) => Err(Refusal::Gone),
            DomainChange::Prefer(group, _) if !database.groups.contains_key(group) => {
                Err(Refusal::NoSuchRole)
            }
            DomainChange::Prefer(_, Some(site)) if find(site)?.kind != DomainKind::Site => {
                Err(ArrangementRefusal::NotASite(site.clone()).into())
            }
            DomainChange::Nest(name, _) | DomainChange::Assign(_, Some(name)) => find(name).map(drop),
            DomainChange::Delete(_) | DomainChange::Assign(_, None) | DomainChange::Prefer(..) => Ok(()),
        }
    }
}

fn find_group_set<'a>(sets: &'a Sets, name: &Name) -> Result<&'a GroupSet, Refusal> {
    sets.named(name).ok_or_else(|| ArrangementRefusal::NoSuchSet(name.clone()).into())
}

fn admit_provider(set: &GroupSet, provider: &GroupSet) -> Result<(), Refusal> {
    if let Some(empty) = [set, provider].into_iter().find(|set| set.groups.is_empty()) {
        return Err(ArrangementRefusal::SetEmpty(empty.name.clone()).into());
    }
    set.provider
        .clone()
        .map_or(Ok(()), |known| Err(ArrangementRefusal::SetHasProvider(set.name.clone(), known).into()))
}
