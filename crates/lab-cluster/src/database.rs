//! The cluster database. All members share its content, and each keeps a copy on its own disk.
//!
//! Changes are serialised by the leader of the view and applied by every member in the same order. The votes are
//! changed in two steps (joint consensus): as long as a new vote table is not known to be stored by a majority of
//! the old one, a partition needs the majority of both. Without that, a cut in the middle of zeroing votes could
//! leave two partitions that both believe in their majority.

pub(crate) mod batch;
pub(crate) mod groups;
pub(crate) mod index;
pub(crate) mod replication;
pub(crate) mod resync;

use lab_kernel::SimTime;
use lab_units::map::Map;
use lab_units::{
    Bytes, CsvId, GroupId, LunId, Name, NetworkId, NodeId, NodeSet, VmId, Votes, WindowsVersion,
};

use crate::database::groups::Groups;
use crate::deadline::Deadline;
use crate::network::{InterfaceState, NetworkState};
use crate::policy::{DrainPlan, Policy, Setting};
use crate::property::{Properties, Property};
use crate::quorum::WitnessHealth;
use crate::roles::affinity::{Affinity, RuleChange};
use crate::roles::built_in::{BuiltIn, BuiltInAction, BuiltInGroup};
use crate::roles::fault_domains::{DomainChange, Domains};
use crate::roles::group_sets::{SetChange, Sets};
use crate::roles::start::Wait;
use crate::rules::rules;
use crate::tasks::Task;

/// The id of "Cluster Group" in a database made by [`Database::new`].
pub const CORE_GROUP: GroupId = GroupId(0);

/// The version of a database. A later one compares greater.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Tag {
    /// The regroup that installed the view in which the change was made.
    pub epoch: u64,
    /// The change's number within that view.
    pub change: u64,
}

impl Tag {
    /// A number that rises with each forced start.
    pub const fn generation(self) -> u64 {
        crate::membership::generation(self.epoch)
    }
}

/// One node's entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct NodeEntry {
    /// The configured vote ("Assigned Vote"), 0 or 1.
    pub weight: u32,
    /// A paused node keeps its groups and takes no new ones.
    pub paused: bool,
    pub drain: Drain,
    /// The node's limit on simultaneous live migrations; `None` means the default of the Windows version.
    pub migrations: Option<u32>,
    pub plan: DrainPlan,
}

impl NodeEntry {
    /// The entry of a new node (facts: quorum §2).
    pub const NEW: Self = Self {
        weight: 1,
        paused: false,
        drain: Drain::NotInitiated,
        migrations: None,
        plan: DrainPlan { to: None, force: false },
    };
}

/// Facts: membership §3, NodeDrainStatus.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Drain {
    /// No drain was requested, or the node was resumed.
    #[default]
    NotInitiated,
    /// Some groups are still on the node.
    InProgress,
    /// No group runs on the node any more.
    Completed,
    /// Some groups could not be moved (1677).
    Failed,
}

impl Drain {
    /// The word that `Get-ClusterNode` prints.
    pub const fn word(self) -> &'static str {
        match self {
            Self::NotInitiated => "NotInitiated",
            Self::InProgress => "InProgress",
            Self::Completed => "Completed",
            Self::Failed => "Failed",
        }
    }
}

/// A voter other than a node, which can break a tie.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Witness {
    /// A clustered disk; holds a copy of the database.
    Disk(LunId),
    /// A file share; holds only the version of the database.
    FileShare,
    /// A blob in the cloud (2016 and later); holds only the version of the database.
    Cloud,
}

/// A table of current votes. A partition runs if it holds more than half of them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct VoteConfig {
    /// Nodes whose current vote ("Current Vote", DynamicWeight) is 1.
    pub nodes: NodeSet,
    /// The witness's current vote (WitnessDynamicWeight).
    pub witness: Votes,
    /// No Majority: Disk Only. Only the disk counts.
    pub disk_only: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum GroupKind {
    /// "Cluster Group": name, address, witness. Its owner leads the view.
    Core,
    /// A clustered disk in "Available Storage".
    Disk(LunId),
    /// A Cluster Shared Volume; its owner is the coordinator.
    Csv(CsvId, LunId),
    /// A virtual machine on storage that every node can reach, and its startup memory.
    Vm(VmId, Bytes),
    /// Virtual machines with clustered disks of their own. They form one group on one node and move together
    /// (facts: roles §1; S1-11).
    WithDisks {
        /// The disk that holds their files. The owner mounts it.
        files: Option<LunId>,
        /// Pass-through disks. The owner does not mount them (facts: storage §7).
        whole: Vec<LunId>,
        vms: Vec<Tenant>,
    },
    /// A service with its disks.
    Service(Vec<LunId>),
}

/// A virtual machine in a group with disks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Tenant {
    pub vm: VmId,
    pub memory: Bytes,
    /// The VM's desired state while the disks are online.
    pub wanted: Wanted,
}

impl GroupKind {
    /// The group's disks. Pass-through disks come before the one that the owner mounts.
    pub fn luns(&self) -> impl Iterator<Item = LunId> {
        let (first, last) = match self {
            Self::Disk(lun) | Self::Csv(_, lun) => (&[][..], Some(*lun)),
            Self::WithDisks { files, whole, .. } => (&whole[..], *files),
            Self::Service(disks) => (&disks[..], None),
            Self::Core | Self::Vm(..) => (&[][..], None),
        };
        first.iter().copied().chain(last)
    }

    /// The disk that identifies the group.
    pub fn lun(&self) -> Option<LunId> {
        self.luns().last()
    }

    pub fn holds(&self, lun: LunId) -> bool {
        self.luns().any(|own| own == lun)
    }

    /// True if the group's owner mounts this disk. A pass-through disk is mounted by its VM instead.
    pub(crate) fn mounts(&self, lun: LunId) -> bool {
        !matches!(self, Self::WithDisks { whole, .. } if whole.contains(&lun))
    }

    pub fn vms(&self) -> impl Iterator<Item = VmId> {
        let (one, more) = match self {
            Self::Vm(vm, _) => (Some(*vm), &[][..]),
            Self::WithDisks { vms, .. } => (None, &vms[..]),
            Self::Core | Self::Service(_) | Self::Disk(_) | Self::Csv(..) => (None, &[][..]),
        };
        one.into_iter().chain(more.iter().map(|tenant| tenant.vm))
    }

    pub fn memory(&self) -> Bytes {
        match self {
            Self::Vm(_, memory) => *memory,
            Self::WithDisks { vms, .. } => vms.iter().map(|tenant| tenant.memory).sum(),
            Self::Core | Self::Service(_) | Self::Disk(_) | Self::Csv(..) => Bytes::ZERO,
        }
    }

    /// True for a group of VMs.
    pub fn has_vms(&self) -> bool {
        matches!(self, Self::Vm(..) | Self::WithDisks { .. })
    }

    /// True for a role: a group of VMs, or a service.
    pub(crate) fn serves_users(&self) -> bool {
        self.has_vms() || matches!(self, Self::Service(_))
    }

    /// True if every member writes to its disk.
    pub(crate) fn is_shared(&self) -> bool {
        matches!(self, Self::Csv(..))
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Wanted {
    Online,
    Offline,
}

/// The state of a group, as its owner last reported it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum GroupState {
    Online,
    Offline,
    OnlinePending,
    OfflinePending,
    /// A live migration is under way; the VM still runs.
    Moving,
    /// Could not be brought or kept online.
    Failed,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Group {
    pub kind: GroupKind,
    pub owner: NodeId,
    pub wanted: Wanted,
    pub state: GroupState,
    /// 3000 High, 2000 Medium, 1000 Low, 0 No Auto Start (facts: roles §4).
    pub priority: u32,
    /// Nodes to prefer, in order.
    pub preferred: Vec<NodeId>,
    /// Nodes that may own it; empty means every node.
    pub possible: NodeSet,
    /// The group's restart, failover and failback settings.
    pub policy: Policy,
    /// The node that it was drained from. Cleared when that node is resumed or the group moves for another reason.
    pub drained_from: Option<NodeId>,
    /// Why the cluster holds it back.
    pub waits: Option<Wait>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Database {
    pub tag: Tag,
    /// The highest regroup this node has taken part in. Kept on disk so that a node that restarts unnoticed cannot
    /// take part in the same regroup twice, on two sides; never copied from another node's database.
    pub promised: u64,
    /// The functional level: the version whose rules apply. During an upgrade, nodes may run the next one.
    pub version: WindowsVersion,
    /// All nodes of the cluster, running or not.
    pub nodes: Map<NodeId, NodeEntry>,
    pub witness: Option<Witness>,
    /// An administrator has taken the witness offline.
    pub witness_stopped: bool,
    /// The file share witness has failed, in a version that does not use it again before it is restarted.
    pub share_failed: bool,
    /// No Majority: Disk Only is configured.
    pub disk_only: bool,
    /// Votes are managed by the cluster (2012 and later).
    pub dynamic_quorum: bool,
    /// The node that loses its vote first in a tie (LowerQuorumPriorityNodeID).
    pub lower_priority: Option<NodeId>,
    /// Heartbeats, resiliency and quarantine.
    pub properties: Properties,
    /// The running deadlines, and when each ends; `None` if only an administrator can end it.
    pub deadlines: Map<Deadline, Option<SimTime>>,
    /// The current votes.
    pub votes: VoteConfig,
    /// The vote table before the last change, until that change is known to be safe.
    pub prior_votes: Option<VoteConfig>,
    /// The interfaces that are not up.
    pub interfaces: Map<(NetworkId, NodeId), InterfaceState>,
    /// Networks that are not up.
    pub networks: Map<NetworkId, NetworkState>,
    pub groups: Groups,
    /// In the order of [`BuiltIn`].
    pub built_ins: [BuiltInGroup; 2],
    /// Which groups keep apart or stay together.
    pub affinity: Affinity,
    /// Which groups start before which.
    pub sets: Sets,
    pub domains: Domains,
    /// The leader's unfinished work.
    pub tasks: Vec<Task>,
}

/// One change of the database. The leader of a view makes them, every member applies them in the same order.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Change {
    PutGroup(GroupId, Box<Group>),
    RemoveGroup(GroupId),
    Kind(GroupId, GroupKind),
    Owner {
        group: GroupId,
        to: NodeId,
        state: GroupState,
    },
    State(GroupId, GroupState),
    /// The core group itself is always online: for it, this is the wanted state of the witness.
    Wanted(GroupId, Wanted),
    Priority(GroupId, u32),
    Preferred(GroupId, Vec<NodeId>),
    Possible(GroupId, NodeSet),
    /// The witness and the model.
    Quorum {
        witness: Option<Witness>,
        /// No Majority: Disk Only.
        disk_only: bool,
    },
    Weight(NodeId, u32),
    DynamicQuorum(bool),
    /// The node that loses its vote first in a tie.
    LowerPriority(Option<NodeId>),
    Property(Property, u32),
    Begin(Deadline, Option<SimTime>),
    End(Deadline),
    AddNode(NodeId),
    RemoveNode(NodeId),
    Paused(NodeId, bool),
    Drain(NodeId, Drain),
    /// A node's limit on simultaneous live migrations.
    Migrations(NodeId, u32),
    Interface(NetworkId, NodeId, InterfaceState),
    Network(NetworkId, NetworkState),
    /// First step of a change of votes: both tables count.
    ProposeVotes(VoteConfig),
    /// Second step: only the new table counts.
    CommitVotes,
    Setting(GroupId, Setting, u32),
    DrainPlan(NodeId, DrainPlan),
    Classes(GroupId, Vec<Name>),
    Rule(Name, RuleChange),
    Wait(GroupId, Option<Wait>),
    Set(Name, SetChange),
    SetReady(Name, bool),
    Domain(DomainChange),
    Level(WindowsVersion),
    Tasks(Vec<Task>),
    ShareFailed(bool),
    BuiltIn(BuiltIn, BuiltInAction),
}

impl Database {
    /// The database of a new cluster: every node votes, no groups but the core group.
    pub fn new(version: WindowsVersion, nodes: &[NodeId], witness: Option<Witness>, disk_only: bool) -> Self {
        let entry = NodeEntry::NEW;
        let owner = nodes.first().copied().unwrap_or(NodeId(1));
        let mut database = Self {
            tag: Tag::default(),
            promised: 0,
            version,
            nodes: nodes.iter().map(|node| (*node, entry)).collect(),
            witness,
            witness_stopped: false,
            share_failed: false,
            disk_only,
            dynamic_quorum: rules(version).dynamic_quorum,
            lower_priority: None,
            properties: Properties::of(version),
            deadlines: Map::new(),
            votes: VoteConfig::default(),
            prior_votes: None,
            interfaces: Map::new(),
            networks: Map::new(),
            groups: Groups::default(),
            built_ins: [BuiltInGroup { owner, wanted: Wanted::Online }; 2],
            affinity: Affinity::default(),
            sets: Sets::default(),
            domains: Domains::default(),
            tasks: Vec::new(),
        };
        database.votes = database.wanted_votes(database.all_nodes(), WitnessHealth::Online);
        database
            .groups
            .insert(CORE_GROUP, Group { policy: Policy::of(version), ..Group::new(GroupKind::Core, owner) });
        database
    }

    pub fn all_nodes(&self) -> NodeSet {
        self.nodes.keys().copied().collect()
    }

    /// Live migrations that a node takes part in at the same time (facts: migration §3). From 2022 on the cluster's own
    /// limit overrides that of the hosts.
    pub fn migration_limit(&self, node: NodeId) -> u32 {
        if self.version >= Property::MaximumParallelMigrations.since() {
            return self.properties.get(Property::MaximumParallelMigrations);
        }
        let set = self.nodes.get(&node).and_then(|entry| entry.migrations);
        set.unwrap_or(rules(self.version).simultaneous_migrations)
    }

    /// How often a group may fail over in its FailoverPeriod (facts: roles §2).
    pub(crate) fn failover_threshold(&self, group: &Group) -> u32 {
        group.policy.chosen(Setting::FailoverThreshold).unwrap_or(self.nodes.len() as u32 - 1)
    }

    pub fn paused_nodes(&self) -> NodeSet {
        self.nodes.iter().filter(|(_, entry)| entry.paused).map(|(node, _)| *node).collect()
    }

    /// True if another of these members is Up, without which a node cannot be drained (facts: membership §6).
    pub fn has_other_node_up(&self, members: NodeSet, node: NodeId) -> bool {
        !members.minus(self.paused_nodes()).without(node).is_empty()
    }

    pub fn core(&self) -> Option<(GroupId, &Group)> {
        self.groups.iter().find(|(_, group)| group.kind == GroupKind::Core).map(|(id, group)| (*id, group))
    }

    /// Applies one change. A change to a group or node that no longer exists only raises the version.
    pub fn apply(&mut self, change: &Change) {
        self.tag.change += 1;
        match change {
            Change::PutGroup(id, group) => {
                self.groups.insert(*id, Group::clone(group));
            }
            Change::RemoveGroup(id) => {
                self.groups.remove(id);
                self.forget_group(*id);
            }
            Change::Quorum { witness, disk_only } => {
                self.witness = *witness;
                (self.witness_stopped, self.share_failed) = (false, false);
                self.disk_only = *disk_only;
            }
            Change::Wanted(CORE_GROUP, wanted) => self.witness_stopped = *wanted == Wanted::Offline,
            Change::Weight(node, weight) => {
                if let Some(entry) = self.nodes.get_mut(node) {
                    entry.weight = *weight;
                }
            }
            Change::Paused(node, paused) => {
                if let Some(entry) = self.nodes.get_mut(node) {
                    entry.paused = *paused;
                }
            }
            Change::Drain(node, drain) => {
                if let Some(entry) = self.nodes.get_mut(node) {
                    entry.drain = *drain;
                }
                if *drain == Drain::NotInitiated {
                    self.forget_drained(*node);
                }
            }
            Change::DrainPlan(node, plan) => {
                if let Some(entry) = self.nodes.get_mut(node) {
                    entry.plan = *plan;
                }
            }
            Change::Migrations(node, limit) => {
                if let Some(entry) = self.nodes.get_mut(node) {
                    entry.migrations = Some(*limit);
                }
            }
            Change::Classes(group, names) => self.affinity.set_classes(*group, names),
            Change::Rule(name, change) => self.affinity.change_rule(name, *change),
            Change::Set(name, change) => self.sets.change(name, change),
            Change::SetReady(name, ready) => {
                self.sets.0.iter_mut().filter(|set| set.name == *name).for_each(|set| set.is_ready = *ready)
            }
            Change::Domain(change) => self.domains.change(change),
            Change::Level(version) => {
                self.properties.raise(std::mem::replace(&mut self.version, *version), *version)
            }
            Change::Tasks(tasks) => self.tasks.clone_from(tasks),
            Change::BuiltIn(group, action) => self.act_on_built_in(*group, *action),
            Change::ShareFailed(failed) => self.share_failed = *failed,
            Change::DynamicQuorum(dynamic) => self.dynamic_quorum = *dynamic,
            Change::LowerPriority(node) => self.lower_priority = *node,
            Change::Property(property, value) => self.properties.set(*property, *value),
            Change::AddNode(node) => {
                self.nodes.entry(*node).or_insert(NodeEntry::NEW);
            }
            Change::Begin(deadline, ends) => {
                self.deadlines.insert(*deadline, *ends);
            }
            Change::End(deadline) => {
                self.deadlines.remove(deadline);
            }
            Change::RemoveNode(node) => {
                self.nodes.remove(node);
                self.deadlines.retain(|deadline, _| deadline.node() != *node);
                self.lower_priority = self.lower_priority.filter(|lower| lower != node);
                for (_, group) in self.groups.iter_mut() {
                    group.preferred.retain(|preferred| preferred != node);
                    // If the node was the only possible owner, every node may now own the group (assumed).
                    group.possible = group.possible.without(*node);
                }
                self.interfaces.retain(|(_, who), _| who != node);
                self.domains.change(&DomainChange::Assign(*node, None));
                self.remove_vote(*node);
            }
            Change::Interface(network, node, InterfaceState::Up) => {
                self.interfaces.remove(&(*network, *node));
            }
            Change::Interface(network, node, state) => {
                self.interfaces.insert((*network, *node), *state);
            }
            Change::Network(network, NetworkState::Up) => {
                self.networks.remove(network);
            }
            Change::Network(network, state) => {
                self.networks.insert(*network, *state);
            }
            Change::ProposeVotes(votes) => {
                self.prior_votes = Some(std::mem::replace(&mut self.votes, *votes))
            }
            Change::CommitVotes => self.prior_votes = None,
            Change::Kind(..)
            | Change::Owner { .. }
            | Change::State(..)
            | Change::Wanted(..)
            | Change::Priority(..)
            | Change::Preferred(..)
            | Change::Setting(..)
            | Change::Wait(..)
            | Change::Possible(..) => self.apply_to_group(change),
        }
        self.follow_available_disk(change);
    }

    fn forget_group(&mut self, id: GroupId) {
        self.affinity.set_classes(id, &[]);
        self.affinity.rules.iter_mut().for_each(|rule| _ = rule.groups.remove(&id));
        self.sets.0.iter_mut().for_each(|set| _ = set.groups.remove(&id));
        self.domains.change(&DomainChange::Prefer(id, None));
    }

    /// Groups that were drained off this node will no longer return to it.
    fn forget_drained(&mut self, node: NodeId) {
        for (_, group) in self.groups.iter_mut() {
            group.drained_from = group.drained_from.filter(|from| *from != node);
        }
    }

    /// Removes the vote of an evicted node, because a forced view evicts without adjusting votes first. If it was the
    /// last voter, the remaining nodes get their votes back; otherwise the cluster could only ever start by force.
    fn remove_vote(&mut self, node: NodeId) {
        for table in self.prior_votes.iter_mut().chain([&mut self.votes]) {
            table.nodes = table.nodes.without(node);
            if table.nodes.is_empty() {
                let votes = |(_, entry): &(&NodeId, &NodeEntry)| entry.weight > 0;
                table.nodes = self.nodes.iter().filter(votes).map(|(node, _)| *node).collect();
            }
        }
    }

    fn apply_to_group(&mut self, change: &Change) {
        let Some(group) = change.group().and_then(|id| self.groups.get_mut(&id)) else { return };
        match change {
            Change::Kind(_, kind) => group.kind = kind.clone(),
            Change::Owner { to, state, .. } => {
                if *to != group.owner {
                    let entry = self.nodes.get(&group.owner);
                    let drains = entry.is_some_and(|entry| entry.drain == Drain::InProgress);
                    group.drained_from = drains.then_some(group.owner);
                }
                group.owner = *to;
                group.set_state(*state);
            }
            Change::Setting(_, setting, value) => group.policy.set(*setting, *value),
            Change::State(_, state) => group.set_state(*state),
            Change::Wait(_, wait) => group.waits = *wait,
            Change::Wanted(_, wanted) => (group.wanted, group.waits) = (*wanted, None),
            Change::Priority(_, priority) => group.priority = *priority,
            Change::Preferred(_, preferred) => group.preferred.clone_from(preferred),
            Change::Possible(_, possible) => group.possible = *possible,
            _ => unreachable!("`apply` handles every other change"),
        }
    }
}

impl Change {
    pub fn group(&self) -> Option<GroupId> {
        match self {
            Self::PutGroup(group, _)
            | Self::RemoveGroup(group)
            | Self::Kind(group, _)
            | Self::Owner { group, .. }
            | Self::State(group, _)
            | Self::Wanted(group, _)
            | Self::Priority(group, _)
            | Self::Preferred(group, _)
            | Self::Setting(group, ..)
            | Self::Wait(group, _)
            | Self::Possible(group, _) => Some(*group),
            Self::Quorum { .. }
            | Self::Weight(..)
            | Self::DynamicQuorum(_)
            | Self::LowerPriority(_)
            | Self::Property(..)
            | Self::Begin(..)
            | Self::End(_)
            | Self::AddNode(_)
            | Self::RemoveNode(_)
            | Self::Paused(..)
            | Self::Drain(..)
            | Self::DrainPlan(..)
            | Self::Classes(..)
            | Self::Rule(..)
            | Self::Set(..)
            | Self::SetReady(..)
            | Self::Domain(_)
            | Self::Level(_)
            | Self::Tasks(_)
            | Self::ShareFailed(_)
            | Self::BuiltIn(..)
            | Self::Migrations(..)
            | Self::Interface(..)
            | Self::Network(..)
            | Self::ProposeVotes(_)
            | Self::CommitVotes => None,
        }
    }
}

impl Group {
    /// A new group: offline, to be brought online, medium priority (facts: roles §4).
    pub fn new(kind: GroupKind, owner: NodeId) -> Self {
        Self {
            kind,
            owner,
            wanted: Wanted::Online,
            state: GroupState::Offline,
            priority: 2_000,
            preferred: Vec::new(),
            possible: NodeSet::EMPTY,
            policy: Policy::NEW,
            drained_from: None,
            waits: None,
        }
    }

    /// True if none of its resources is running or starting.
    #[must_use]
    pub fn is_down(&self) -> bool {
        matches!(self.state, GroupState::Offline | GroupState::Failed)
    }

    fn set_state(&mut self, state: GroupState) {
        self.state = state;
        self.waits = self.waits.filter(|_| matches!(state, GroupState::Offline | GroupState::OfflinePending));
    }
}
