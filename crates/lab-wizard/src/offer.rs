//! The names and titles of the wizards, and where each fits. The page needs these before it loads their steps.

use lab_cluster::{Property, host_rules, rules};
use lab_units::{HostId, WindowsVersion};
use lab_view::object::ObjectRef;
use lab_world::World;
use lab_world::state::Power;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WizardRequest {
    pub name: &'static str,
    pub title: &'static str,
    /// The object it was opened on.
    pub about: Option<ObjectRef>,
}

/// In the order in which a cluster is built.
const TITLES: [(&str, &str); 30] = [
    ("converged", "Build a converged network"),
    ("adapter", "Change a virtual adapter"),
    ("port-vlans", "Set the VLANs of a switch port"),
    ("smb-limit", "Limit live migration"),
    ("validate", "Validate a configuration"),
    ("cluster", "Create a cluster"),
    ("s2d", "Enable Storage Spaces Direct"),
    ("volume", "New volume"),
    ("quorum", "Configure the quorum"),
    ("rename", "Rename a clustered disk"),
    ("folders", "Set default folders"),
    ("vm", "New virtual machine"),
    ("migration", "Choose networks for live migration"),
    ("file-server", "Make a file server highly available"),
    ("role-settings", "Change role settings"),
    ("balancer", "Set the balancer"),
    ("upgrade", "Upgrade a node"),
    ("move-storage", "Move the storage of a VM"),
    ("forced-start", "Force the cluster to start"),
    ("replication", "Enable replication"),
    ("volume-replication", "Replicate a volume"),
    ("site-link", "Change the site link"),
    ("guest-cluster", "Create a guest cluster"),
    ("balanced", "Create a load-balanced service"),
    ("cloud", "Set up a cloud"),
    ("cloud-storage", "Add primary storage"),
    ("cloud-offering", "Add a compute offering"),
    ("cloud-instance", "Add an instance"),
    ("cloud-migrate", "Migrate an instance"),
    ("cloud-setting", "Change global settings"),
];

/// The wizards whose work is done in the Build tab. Stored lessons name them, so their links and buttons lead there.
const REPLACED: [(&str, &str); 16] = [
    ("network", "New network"),
    ("host", "New host"),
    ("nic", "New network adapter"),
    ("array", "New storage array"),
    ("lun", "New LUN"),
    ("grant", "Mask a LUN"),
    ("features", "Install roles and features"),
    ("switch", "New virtual switch"),
    ("connect", "Connect hosts to storage"),
    ("disk", "Initialise and format a disk"),
    ("csv", "Add a Cluster Shared Volume"),
    ("role", "Make a virtual machine highly available"),
    ("attach", "Attach a disk (pass-through)"),
    ("fabric", "New Fibre Channel fabric"),
    ("zone", "Zone a fabric"),
    ("enlarge", "Enlarge a LUN"),
];

impl WizardRequest {
    pub fn is_replaced(&self) -> bool {
        REPLACED.iter().any(|(name, _)| *name == self.name)
    }
}

/// A request for every wizard, also for those that were replaced.
pub fn all(about: Option<ObjectRef>) -> impl Iterator<Item = WizardRequest> {
    REPLACED.iter().chain(&TITLES).map(move |&(name, title)| WizardRequest { name, title, about })
}

pub fn request(name: &str, about: Option<ObjectRef>) -> Option<WizardRequest> {
    all(about).find(|it| it.name == name)
}

/// The version of the cluster, if it lacks what the wizard of this name sets up.
pub fn version_without(name: &str, world: &World) -> Option<WindowsVersion> {
    let version = world.level_of(world.node_hosts().next()?);
    let has_it = match name {
        "s2d" | "volume" => lab_world::spaces::Rules::of(version).exists,
        "converged" => host_rules(version).embedded_teaming,
        "smb-limit" => host_rules(version).smb_limits,
        "move-storage" => host_rules(version).smb_and_storage_migration,
        "replication" => lab_world::sites::Rules::of(version).has_hyper_v_replica,
        "volume-replication" => lab_world::sites::Rules::of(version).has_storage_replica,
        "csv" => rules(version).csv,
        "migration" => rules(version).live_migration,
        "balancer" => version >= Property::AutoBalancerMode.since(),
        "upgrade" => host_rules(version).takes_next_version,
        _ => true,
    };
    (!has_it).then_some(version)
}

/// True for a host that could have an embedded team, and has none.
pub fn can_converge(world: &World, host: HostId) -> bool {
    world.hosts.get(host).is_some_and(|it| {
        host_rules(it.version).embedded_teaming
            && it.switches.iter().all(|switch| world.team_of(switch).is_none())
    })
}

/// True for a node that runs Windows, but has no quorum.
pub fn can_be_forced(world: &World, host: HostId) -> bool {
    world.hosts.get(host).is_some_and(|it| {
        it.membership.is_some()
            && it.power == Power::On
            && it.service().is_none_or(|service| !service.is_quorate())
    })
}

/// The values of AutoBalancerMode.
pub const BALANCER_MODES: [(u32, &str); 3] =
    [(0, "Off"), (1, "When a node joins"), (2, "When a node joins, and every 30 minutes")];

/// The values of AutoBalancerLevel.
pub const BALANCER_LEVELS: [(u32, &str); 3] =
    [(1, "Above 80 % load"), (2, "Above 70 % load"), (3, "5 % above the average load")];
