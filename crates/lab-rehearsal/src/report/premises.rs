//! Finds the assumptions behind a simulated finding, including those that only might matter.

use std::collections::{BTreeMap, BTreeSet};

use lab_import::Findings;
use lab_import::inventory::Kind;
use lab_view::weak_point::{Service, WeakPoint};
use lab_world::World;
use lab_world::fault::FaultTarget;

use crate::plan::teams::{ADAPTERS, PORTS, SWITCHES, TEAMS};
use crate::plan::{CLUSTER, NETWORKS, NODES, Origin, Plan, RESERVE, VMS, VOLUMES};

/// Words that complete "assumptions about".
pub(super) type Premise = &'static str;

/// The cases whose outcome a value can change.
#[derive(Clone, Copy)]
enum Scope {
    /// The loss of anything but storage alone.
    Quorum,
    /// A network is lost.
    Network,
    /// A host is lost, and VMs are affected.
    Failover,
    /// Only hosts are lost, and a VM stays down although the cluster runs.
    Stranded,
    /// The VM that the value belongs to is affected.
    OwnVm,
}

/// The section and label of each value that matters.
const VALUES: [(&str, &str, Scope, Premise); 22] = [
    (CLUSTER, "Version", Scope::Quorum, "the version of Windows"),
    (CLUSTER, "Witness", Scope::Quorum, "the witness"),
    (CLUSTER, "Witness state", Scope::Quorum, "the witness"),
    (NODES, "State", Scope::Quorum, "the nodes"),
    (NODES, "Vote", Scope::Quorum, "the votes"),
    (CLUSTER, "Fault domains", Scope::Quorum, "the pool"),
    (NODES, "Drives", Scope::Quorum, "the pool"),
    (VOLUMES, "Resiliency", Scope::Quorum, "the volumes' resiliency"),
    (NETWORKS, "Role", Scope::Network, "the networks"),
    (ADAPTERS, "Network", Scope::Network, "the networks"),
    (ADAPTERS, "Virtual switch", Scope::Network, "the teams"),
    (TEAMS, "Members", Scope::Network, "the teams"),
    (SWITCHES, "Members", Scope::Network, "the teams"),
    (PORTS, "Physical switch", Scope::Network, "the physical switches"),
    (PORTS, "Port VLANs", Scope::Network, "the VLANs of switch ports"),
    (NODES, "Memory", Scope::Failover, "memory"),
    (NODES, RESERVE, Scope::Stranded, "memory"),
    (VMS, "Memory", Scope::Failover, "memory"),
    (VMS, "Owner", Scope::OwnVm, "where VMs run"),
    (VMS, "State", Scope::OwnVm, "where VMs run"),
    (VMS, "Volume", Scope::OwnVm, "where VMs are stored"),
    (VMS, "Clustered", Scope::OwnVm, "which VMs are roles"),
];

pub(super) struct Premises {
    /// By section and label: the objects for which that value is assumed.
    assumed: BTreeMap<(&'static str, &'static str), BTreeSet<String>>,
    has_timeouts: bool,
    /// Where the lab is not like the cluster. Any finding may depend on these.
    differences: Vec<Premise>,
}

impl Premises {
    pub(super) fn new(findings: &Findings, plan: &Plan, differences: Vec<Premise>) -> Self {
        let mut assumed = BTreeMap::<_, BTreeSet<_>>::new();
        for entry in plan.entries.iter().filter(|entry| matches!(entry.origin, Origin::Assumed(_))) {
            assumed.entry((entry.section, entry.label)).or_default().insert(entry.thing.clone());
        }
        let has_timeouts =
            findings.inventory.of(Kind::Cluster).any(|row| row.field("SameSubnetThreshold").is_some());
        Self { assumed, has_timeouts, differences }
    }

    /// For a finding about the whole cluster.
    pub(super) fn all(&self) -> Vec<Premise> {
        self.those(|_, _| true)
    }

    pub(super) fn of_case(&self, world: &World, case: &[WeakPoint]) -> Vec<Premise> {
        let loses = |is_it: fn(FaultTarget) -> bool| case[0].failures.iter().any(|fault| is_it(fault.target));
        let vms = || {
            case.iter().filter_map(|point| match point.service {
                Service::Vm(vm) => Some(world.vms[vm].name.as_str()),
                Service::Cluster(_) | Service::Application(_) => None,
            })
        };
        let (has_vms, loses_network) =
            (vms().next().is_some(), loses(|it| matches!(it, FaultTarget::Network(_))));
        let mut premises = self.those(|scope, things| match scope {
            Scope::Quorum => loses(|it| !matches!(it, FaultTarget::Array(_))),
            Scope::Network => loses_network,
            Scope::Failover => has_vms && loses(|it| matches!(it, FaultTarget::Host(_))),
            Scope::Stranded => {
                has_vms
                    && !loses(|it| !matches!(it, FaultTarget::Host(_)))
                    && case.iter().any(|it| !it.is_back)
                    && !case.iter().any(|it| matches!(it.service, Service::Cluster(_)))
            }
            Scope::OwnVm => vms().any(|vm| things.contains(vm)),
        });
        premises.extend(loses(|it| matches!(it, FaultTarget::Array(_))).then_some("the number of arrays"));
        premises.extend((has_vms && loses_network).then_some("which network the VMs use"));
        premises.extend(
            (!self.has_timeouts && case.iter().any(|point| point.is_back))
                .then_some("the cluster's timeouts"),
        );
        premises
    }

    fn those(&self, applies: impl Fn(Scope, &BTreeSet<String>) -> bool) -> Vec<Premise> {
        let values = VALUES.into_iter().filter(|(section, label, scope, _)| {
            self.assumed.get(&(*section, *label)).is_some_and(|things| applies(*scope, things))
        });
        let mut seen = BTreeSet::new();
        values
            .map(|(.., premise)| premise)
            .chain(self.differences.iter().copied())
            .filter(|it| seen.insert(*it))
            .collect()
    }
}
