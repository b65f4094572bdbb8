//! Orders that start, stop and move groups.

use lab_cluster::{
    BuiltIn, BuiltInAction, ClusterService, Database, Group, GroupKind, GroupState, MoveKind, Order, Wanted,
    WitnessHealth, host_rules,
};
use lab_units::{GroupId, HostId, Name, NodeId, NodeSet, VmId, WindowsVersion};

use crate::limits::admit_once;
use crate::refusal::{ClusterRefusal, Refusal};
use crate::state::MigrationState;
use crate::version_checks::admit_in_cluster;
use crate::world::World;

impl World {
    pub(super) fn admit_online(&self, role: &Group, group: GroupId) -> Result<(), Refusal> {
        match role.state {
            // The witness may come online on a paused node.
            GroupState::Online if self.has_failed_witness(role) => Ok(()),
            GroupState::Online if role.is_partly_off() => {
                self.admit_start_on(role.owner, self.group_name(group))
            }
            GroupState::Online | GroupState::Moving => {
                self.admit_owner_runs(role)?;
                Err(Refusal::RoleAlreadyOnline(self.group_name(group)))
            }
            GroupState::Offline
            | GroupState::OnlinePending
            | GroupState::OfflinePending
            | GroupState::Failed => self.admit_start_on(role.owner, self.group_name(group)),
        }
    }

    /// Nothing is brought online on a paused node (facts: membership §3).
    pub(crate) fn admit_start_on(&self, owner: NodeId, role: Name) -> Result<(), Refusal> {
        let is_paused = self.answering_service().is_some_and(|service| {
            service.database().is_some_and(|it| it.paused_nodes().and(service.members()).contains(owner))
        });
        match self.host_of(owner).filter(|_| is_paused) {
            Some(host) => Err(ClusterRefusal::OwnerPaused(role, self.host_name(host)).into()),
            None => Ok(()),
        }
    }

    /// Available Storage starts, stops and moves through its disks. It takes an order of its own only to move while it
    /// has none.
    pub(super) fn admit_built_in(
        &self,
        database: &Database,
        group: BuiltIn,
        action: BuiltInAction,
    ) -> Result<(), Refusal> {
        let state = database.built_in(group).ok_or(Refusal::NoSuchRole)?;
        let has_disks = || database.groups.values().any(|it| matches!(it.kind, GroupKind::Disk(_)));
        if group == BuiltIn::AvailableStorage && (!matches!(action, BuiltInAction::Move(_)) || has_disks()) {
            return Err(Refusal::NoSuchRole);
        }
        match (action, state.wanted) {
            (BuiltInAction::Move(to), _) if to != state.owner => self.admit_takes_roles(database, to),
            (BuiltInAction::Start, Wanted::Offline) => self.admit_start_on(state.owner, group.name().into()),
            (BuiltInAction::Stop, Wanted::Online) => Ok(()),
            _ => Err(Refusal::AlreadySo),
        }
    }

    /// A role counts as online until the cluster gives up on its node, which takes minutes from 2016 on
    /// (facts: membership §5).
    fn admit_owner_runs(&self, role: &Group) -> Result<(), Refusal> {
        self.host_of(role.owner).map_or(Ok(()), |host| self.admit_service(host).map(drop))
    }

    /// The witness is a resource of the core group, and can be brought online by itself.
    fn has_failed_witness(&self, role: &Group) -> bool {
        let health = self.database().map(|database| self.witness_health(database));
        role.kind == GroupKind::Core && health == Some(WitnessHealth::Failed)
    }

    /// Refuses to take the witness offline while the members need its vote (facts: quorum §4).
    pub(super) fn admit_stop_witness(&self, database: &Database) -> Result<(), Refusal> {
        let service = self.answering_service();
        let members = service.ok_or(Refusal::ClusterNotAnswering)?.members();
        match database.witness {
            None => Err(Refusal::Gone),
            Some(_) if database.witness_stopped => Err(Refusal::AlreadySo),
            Some(_) if database.can_spare_witness(members) => Ok(()),
            Some(_) => Err(ClusterRefusal::WitnessNeeded.into()),
        }
    }

    pub(super) fn admit_role_offline(&self, role: &Group, group: GroupId) -> Result<(), Refusal> {
        if role.kind == GroupKind::Core {
            return Err(ClusterRefusal::CoreStays(self.group_name(group)).into());
        }
        match role.state {
            GroupState::Online => Ok(()),
            GroupState::Moving => Err(Refusal::VmMoving(self.group_name(group))),
            // The cluster would start it, or try again.
            _ if role.wanted == Wanted::Online => Ok(()),
            GroupState::Offline
            | GroupState::OnlinePending
            | GroupState::OfflinePending
            | GroupState::Failed => Err(Refusal::RoleNotOnline(self.group_name(group))),
        }
    }

    /// Refuses owners that are not nodes of the cluster, and one that is named twice.
    pub(super) fn admit_owners(&self, database: &Database, owners: &[NodeId]) -> Result<(), Refusal> {
        if owners.iter().any(|node| !database.nodes.contains_key(node)) {
            return Err(Refusal::Gone);
        }
        admit_once(owners, |node| self.host_of(node).map_or("?".into(), |host| self.host_name(host)))
    }

    /// The owner of a resource stays a possible owner while that is online or pending (facts: roles §5).
    pub(super) fn admit_possible(&self, role: &Group, group: GroupId, nodes: NodeSet) -> Result<(), Refusal> {
        let allows_owner = |nodes: NodeSet| nodes.is_empty() || nodes.contains(role.owner);
        let drops_owner = !role.is_down() && allows_owner(role.possible) && !allows_owner(nodes);
        match self.host_of(role.owner).filter(|_| drops_owner) {
            Some(host) => {
                Err(ClusterRefusal::OwnerInUse(self.group_name(group), self.host_name(host)).into())
            }
            None => Ok(()),
        }
    }

    /// Only an online VM or disk can be made to fail, not the core group.
    pub(super) fn admit_fail(&self, role: &Group, group: GroupId, vm: Option<VmId>) -> Result<(), Refusal> {
        let fails = match vm {
            Some(vm) => role.kind.vms().any(|its| its == vm),
            None => role.kind.lun().is_some() || matches!(role.kind, GroupKind::Service(_)),
        };
        if fails && role.state == GroupState::Online {
            Ok(())
        } else {
            Err(ClusterRefusal::NotFailing(self.group_name(group)).into())
        }
    }

    /// A group without VMs has only one kind of move, and its cmdlet has no parameter for another.
    pub(crate) fn with_plain_move(&self, mut order: Order) -> Order {
        if let Order::Move { group, kind, .. } | Order::MoveAlone { group, kind, .. } = &mut order
            && self.group(*group).is_some_and(|group| !group.kind.has_vms())
        {
            *kind = MoveKind::Quick;
        }
        order
    }

    pub(crate) fn starts_live_migration(&self, order: &Order) -> bool {
        let Order::Move { group, kind: MoveKind::Live, .. } = order else { return false };
        self.vms_of(*group).any(|vm| self.vm_instance(vm).is_some_and(|(_, state)| state.runs()))
    }

    pub(super) fn admit_move(
        &self,
        database: &Database,
        group: GroupId,
        to: Option<NodeId>,
        kind: MoveKind,
    ) -> Result<(), Refusal> {
        let role = database.groups.get(&group).ok_or(Refusal::NoSuchRole)?;
        let name = self.group_name(group);

        let moves_files = role.kind.vms().any(|vm| self.vms.get(vm).is_some_and(|it| it.moving.is_some()));
        if role.state == GroupState::Moving
            || moves_files
            || self.cluster_services().any(|node| node.plans_move(group))
        {
            return Err(Refusal::VmMoving(name));
        }
        // An offline or failed group changes its owner, too (MS-CMRP 3.1.4.2.53); only a running VM moves live.
        let is_down = matches!(role.state, GroupState::Offline | GroupState::Failed);
        let moves_while_down = is_down && kind != MoveKind::Live;
        if role.state != GroupState::Online && !moves_while_down {
            return Err(Refusal::RoleNotOnline(name));
        }
        if kind != MoveKind::Live {
            role.kind.vms().try_for_each(|vm| self.admit_unheld(vm))?;
        }
        if let Some(node) = to {
            self.admit_destination(database, role, &name, node)?;
        }
        if kind == MoveKind::Live && role.kind.has_vms() {
            self.admit_live(database.version, role.owner, to)?;
            self.admit_owner_runs(role)?;
            self.admit_trust(role.owner)?;
            self.admit_live_off_disk(group)?;
            if role.is_partly_off() {
                return Err(Refusal::RoleNotOnline(name));
            }
        }
        Ok(())
    }

    pub(super) fn admit_destination(
        &self,
        database: &Database,
        role: &Group,
        name: &Name,
        node: NodeId,
    ) -> Result<(), Refusal> {
        let host = self.host_of(node).ok_or(Refusal::Gone)?;
        if role.owner == node {
            return Err(Refusal::AlreadyOwner { role: name.clone(), node: self.host_name(host) });
        }
        if !role.possible.is_empty() && !role.possible.contains(node) {
            return Err(Refusal::NotPossibleOwner { role: name.clone(), node: self.host_name(host) });
        }
        self.admit_takes_roles(database, node)
    }

    /// Refuses a node that takes no roles: it is not in the view, or paused (facts: membership §3).
    pub(crate) fn admit_takes_roles(&self, database: &Database, node: NodeId) -> Result<(), Refusal> {
        let host = self.host_of(node).ok_or(Refusal::Gone)?;
        self.admit_service(host)?;
        let name = self.host_name(host);
        let service = self.answering_service();
        if !service.map(ClusterService::members).is_some_and(|members| members.contains(node)) {
            return self.admit_join(host).and(Err(ClusterRefusal::NotJoined(name).into()));
        }
        if database.paused_nodes().contains(node) { Err(Refusal::NodePaused(name)) } else { Ok(()) }
    }

    /// Refuses live migration in a workgroup (facts: versions).
    fn admit_trust(&self, owner: NodeId) -> Result<(), Refusal> {
        let outside = self.host_of(owner).is_some_and(|host| {
            !self.hosts[host].domain && !host_rules(self.level_of(host)).migrates_in_workgroup
        });
        if outside { Err(ClusterRefusal::LiveInWorkgroup.into()) } else { Ok(()) }
    }

    /// Live migration needs 2008 R2. That version refuses migrations beyond the limit (facts: migration §3);
    /// later versions queue them.
    fn admit_live(&self, version: WindowsVersion, from: NodeId, to: Option<NodeId>) -> Result<(), Refusal> {
        admit_in_cluster(version, |rules| rules.live_migration)?;
        let rules = lab_cluster::rules(version);
        if rules.queues_migrations {
            return Ok(());
        }
        let limit = rules.simultaneous_migrations;
        let ends: Vec<HostId> =
            [Some(from), to].into_iter().flatten().filter_map(|node| self.host_of(node)).collect();
        let busy = |host: &HostId| {
            let running = self.migrations.values().filter(|migration| {
                migration.state == MigrationState::Running
                    && (migration.from == *host || migration.to == *host)
            });
            running.count() >= limit as usize
        };
        if ends.iter().any(busy) { Err(Refusal::MigrationLimit(limit)) } else { Ok(()) }
    }
}
