//! Fault domains: the site, rack and chassis of each node (facts: sites §1; 2016 and later).

use lab_units::{GroupId, Name, NodeId, NodeSet};

use crate::database::CORE_GROUP;
use crate::roles::placement::Criterion;

/// The kinds of fault domain, the largest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum DomainKind {
    Site,
    Rack,
    Chassis,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Domain {
    pub name: Name,
    pub kind: DomainKind,
    pub parent: Option<Name>,
    /// The nodes directly in it.
    pub nodes: NodeSet,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum DomainChange {
    Create(Name, DomainKind),
    /// The domain must be empty.
    Delete(Name),
    /// Moves a domain into a larger one, or to the top level.
    Nest(Name, Option<Name>),
    /// Moves a node into a domain, or out of all domains.
    Assign(NodeId, Option<Name>),
    /// Sets the preferred site of a group. For the core group, it sets the cluster's preferred site.
    Prefer(GroupId, Option<Name>),
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Domains {
    /// All of them, oldest first.
    pub all: Vec<Domain>,
    preferred: Vec<(GroupId, Name)>,
}

impl Domains {
    #[must_use]
    pub fn named(&self, name: &Name) -> Option<&Domain> {
        self.all.iter().find(|domain| domain.name.is(name.as_str()))
    }

    #[must_use]
    pub fn parent(&self, domain: &Domain) -> Option<&Domain> {
        self.named(domain.parent.as_ref()?).filter(|parent| parent.kind < domain.kind)
    }

    /// The domains that contain a node, the smallest first.
    pub fn around(&self, node: NodeId) -> impl Iterator<Item = &Domain> {
        std::iter::successors(self.all.iter().find(|domain| domain.nodes.contains(node)), |domain| {
            self.parent(domain)
        })
    }

    #[must_use]
    pub fn site(&self, node: NodeId) -> Option<&Domain> {
        self.around(node).find(|domain| domain.kind == DomainKind::Site)
    }

    /// The preferred site of a group; for the core group, that of the cluster.
    #[must_use]
    pub fn preferred(&self, group: GroupId) -> Option<&Domain> {
        self.named(&self.preferred.iter().find(|(id, _)| *id == group)?.1)
    }

    /// The nodes in a domain and in the domains inside it.
    #[must_use]
    pub(crate) fn nodes_in(&self, domain: &Domain) -> NodeSet {
        let inside = self.all.iter().filter(|inner| self.parent(inner) == Some(domain));
        inside.fold(domain.nodes, |nodes, inner| nodes.or(self.nodes_in(inner)))
    }

    /// The nodes in other sites than this node's.
    #[must_use]
    pub fn in_other_sites(&self, node: NodeId) -> NodeSet {
        let Some(own) = self.site(node) else { return NodeSet::EMPTY };
        let others = self.all.iter().filter(|domain| domain.kind == DomainKind::Site && *domain != own);
        others.fold(NodeSet::EMPTY, |nodes, site| nodes.or(self.nodes_in(site)))
    }

    /// These nodes and all that share their largest fault domain. A node in none is a domain of its own (assumed).
    #[must_use]
    pub(crate) fn widen(&self, nodes: NodeSet) -> NodeSet {
        nodes
            .iter()
            .filter_map(|node| self.around(node).last())
            .fold(nodes, |all, domain| all.or(self.nodes_in(domain)))
    }

    /// The sites that a group prefers, the strongest preference first.
    pub(crate) fn sites_for(
        &self,
        group: GroupId,
        owner: NodeId,
    ) -> impl Iterator<Item = (Criterion, NodeSet)> {
        let wishes = [
            (Criterion::PreferredSite, self.preferred(group)),
            (Criterion::SameSite, self.site(owner)),
            (Criterion::PreferredSite, self.preferred(CORE_GROUP)),
        ];
        wishes.into_iter().filter_map(|(criterion, site)| Some((criterion, self.nodes_in(site?))))
    }

    pub(crate) fn change(&mut self, change: &DomainChange) {
        match change {
            DomainChange::Create(name, _) if self.named(name).is_some() => (),
            DomainChange::Create(name, kind) => {
                self.all.push(Domain { name: name.clone(), kind: *kind, parent: None, nodes: NodeSet::EMPTY })
            }
            DomainChange::Delete(name) => {
                self.all.retain(|domain| !domain.name.is(name.as_str()));
                self.preferred.retain(|(_, site)| !site.is(name.as_str()));
            }
            DomainChange::Nest(name, parent) => {
                self.all
                    .iter_mut()
                    .filter(|domain| domain.name.is(name.as_str()))
                    .for_each(|domain| domain.parent.clone_from(parent));
            }
            DomainChange::Assign(node, parent) => {
                for domain in &mut self.all {
                    let is_parent = parent.as_ref().is_some_and(|name| domain.name.is(name.as_str()));
                    domain.nodes =
                        if is_parent { domain.nodes.with(*node) } else { domain.nodes.without(*node) };
                }
            }
            DomainChange::Prefer(group, site) => {
                self.preferred.retain(|(id, _)| id != group);
                self.preferred.extend(site.clone().map(|site| (*group, site)));
            }
        }
    }
}
