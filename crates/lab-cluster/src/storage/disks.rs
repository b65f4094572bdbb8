//! Disks and Cluster Shared Volumes of this node (facts: storage §3, §5, §6).
//!
//! The owner of a disk holds its reservation. On a CSV, every member registers its key, which lets it write directly;
//! only the owner (the coordinator node) mounts the volume. When a node leaves the view, the owner preempts its key
//! before that node's groups start elsewhere. VMs that still run on the lost node can then no longer write.
//!
//! A disk that moves keeps its reservation until the new owner preempts it. If it were released in between, a fenced
//! node that has not noticed yet could write to it (swarm seed 933).
//!
//! A group takes its disks one at a time and starts when it has them all. If one disk fails, the whole group fails.

use lab_units::map::{Map, Set};
use lab_units::scsi::ScsiStatus;
use lab_units::{GroupId, LunId, NodeId, NodeSet};

use crate::database::{GroupKind, GroupState};
use crate::hosting::LocalState;
use crate::io::{ClusterEvent, DiskCommand, DiskReply, Output, Timer, VmFailure};
use crate::rules::timing;
use crate::running::{Running, log_event, set_timer};
use crate::storage::arbitration::{ArbitrationStep, RESERVATION, Reservation, UNIT_ATTENTION, key_of};

/// This node's reservations and keys on data disks.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Disks {
    /// Disks this node owns or is taking.
    reservations: Map<LunId, Reservation>,
    /// The CSV disks on which this node has registered its key, each with the owner at that time.
    registered: Map<LunId, NodeId>,
    /// Disks to be fenced before this node reports its groups to the leader.
    unfenced: Set<LunId>,
}

impl Disks {
    /// True until the nodes that left the view are fenced off every disk held here.
    pub(crate) fn is_fencing(&self) -> bool {
        !self.unfenced.is_empty()
    }
}

impl Running {
    pub(crate) fn holds_disks(&self) -> bool {
        !self.disks.reservations.is_empty()
    }

    /// The nodes whose keys the owner leaves registered: all members on a CSV, otherwise the destination of a live
    /// migration.
    fn allowed_registrants(&self, id: GroupId) -> NodeSet {
        let shared = self.db.groups.get(&id).is_some_and(|group| group.kind.is_shared());
        match self.hosting.state(id) {
            _ if shared => self.members(),
            Some(LocalState::Offering(to) | LocalState::Moving(to)) => self.members().and(NodeSet::of(to)),
            Some(_) | None => NodeSet::EMPTY,
        }
    }

    /// Takes a missing disk of a running group, which has arrived by live migration or has gained a disk.
    pub(crate) fn take_missing_disk(&mut self, id: GroupId, out: &mut Vec<Output>) {
        let runs = self.hosting.state(id) == Some(LocalState::Running) && self.owner_of(id) == Some(self.me);
        if runs {
            self.take_next_disk(id, out);
        }
    }

    /// Starts to take one more disk of a group. Returns false if none is missing.
    pub(crate) fn take_next_disk(&mut self, id: GroupId, out: &mut Vec<Output>) -> bool {
        self.missing_disk(id).inspect(|lun| self.take_disk(id, *lun, out)).is_some()
    }

    /// Dismounts the disks of a group and releases their reservations.
    pub(crate) fn release_disks(&mut self, id: GroupId, out: &mut Vec<Output>) {
        for lun in self.drop_disks(id, out) {
            self.release_disk(id, lun, out);
        }
    }

    pub(crate) fn missing_disk(&self, id: GroupId) -> Option<LunId> {
        self.db.groups.get(&id)?.kind.luns().find(|lun| !self.disks.reservations.contains_key(lun))
    }

    fn take_disk(&mut self, id: GroupId, lun: LunId, out: &mut Vec<Output>) {
        let mut reservation = Reservation::new(self.me);
        let mut steps = Vec::new();
        reservation.set_allowed(self.allowed_registrants(id));
        reservation.start(NodeSet::EMPTY, false, &mut steps);
        self.disks.reservations.insert(lun, reservation);
        self.run_disk_steps(id, lun, steps, out);
    }

    fn run_disk_steps(
        &mut self,
        id: GroupId,
        lun: LunId,
        steps: Vec<ArbitrationStep>,
        out: &mut Vec<Output>,
    ) {
        for step in steps {
            match step {
                ArbitrationStep::Send(command) => out.push(Output::Disk { lun, command }),
                ArbitrationStep::Won => self.on_disk_taken(id, lun, out),
                ArbitrationStep::Safe => self.mark_fenced(lun, out),
                ArbitrationStep::Lost | ArbitrationStep::Failed => self.on_disk_lost(id, out),
                ArbitrationStep::Gone => {
                    log_event(ClusterEvent::ReservationLost(lun), out);
                    // The node that took it may be the rightful owner, so first check whether this node is still a
                    // member.
                    self.next_regroup(out);
                    self.on_disk_lost(id, out);
                }
                // Data disks are taken without a challenge, so there is no wait.
                ArbitrationStep::Wait(_) => (),
            }
        }
    }

    /// Fails a group because one of its disks is lost.
    fn on_disk_lost(&mut self, id: GroupId, out: &mut Vec<Output>) {
        self.terminate_disk_users(id, out);
        let luns = self.drop_disks(id, out);
        self.mark_failed(id, Some(VmFailure::NoStorage), out);
        luns.into_iter().for_each(|lun| self.mark_fenced(lun, out));
    }

    /// Dismounts and forgets the disks of a group. The reservations stay in place.
    fn drop_disks(&mut self, id: GroupId, out: &mut Vec<Output>) -> Vec<LunId> {
        let kind = self.kind_of(id);
        let luns: Vec<LunId> = kind.iter().flat_map(GroupKind::luns).collect();
        for lun in &luns {
            self.disks.reservations.remove(lun);
            if kind.as_ref().is_some_and(|kind| kind.mounts(*lun)) {
                self.dismount(*lun, out);
            }
        }
        luns
    }

    fn mark_fenced(&mut self, lun: LunId, out: &mut Vec<Output>) {
        if self.disks.unfenced.remove(&lun) {
            self.report_hosting(out);
        }
    }

    pub(crate) fn on_disk(
        &mut self,
        lun: LunId,
        command: &DiskCommand,
        reply: DiskReply,
        out: &mut Vec<Output>,
    ) {
        if self.is_witness_lun(lun) {
            return self.on_witness_disk(lun, command, reply, out);
        }
        let Some(id) = self.group_of_lun(lun) else { return };
        let mut steps = Vec::new();
        if self
            .disks
            .reservations
            .get_mut(&lun)
            .is_some_and(|disk| disk.on_reply(command, &reply, &mut steps))
        {
            return self.run_disk_steps(id, lun, steps, out);
        }
        let attention = matches!(
            &reply,
            DiskReply::Status(ScsiStatus::CheckCondition(sense)) if sense.key == UNIT_ATTENTION
        );
        if attention {
            return out.push(Output::Disk { lun, command: command.clone() });
        }
        let good = reply == DiskReply::Status(ScsiStatus::Good);
        match (command, self.hosting.state(id)) {
            (DiskCommand::Mount, Some(LocalState::Mounting)) if good => self.take_disks(id, out),
            (DiskCommand::Mount, Some(LocalState::Mounting)) => self.on_disk_lost(id, out),
            (DiskCommand::Dismount, Some(LocalState::Stopping(_))) => self.on_dismounted(id, lun, out),
            (DiskCommand::Register(_), _) if !good && self.disks.registered.remove(&lun).is_some() => {
                set_timer(timing::DISK_RETRY, Timer::Register(id), out);
            }
            _ => (),
        }
    }

    /// A group that stops dismounts its disks one at a time, the last one first.
    fn on_dismounted(&mut self, id: GroupId, lun: LunId, out: &mut Vec<Output>) {
        let before =
            |kind: GroupKind| kind.luns().take_while(|it| *it != lun).filter(|it| kind.mounts(*it)).last();
        match self.kind_of(id).and_then(before) {
            Some(next) => self.dismount(next, out),
            None => self.leave_disks(id, out),
        }
    }

    /// Hands over or releases the disks of a group that has stopped. The last node to leave the cluster keeps its
    /// reservations, so that fenced nodes stay out.
    pub(crate) fn leave_disks(&mut self, id: GroupId, out: &mut Vec<Output>) {
        let Some(LocalState::Stopping(then)) = self.hosting.state(id) else { return };
        let luns: Vec<LunId> = self.kind_of(id).iter().flat_map(GroupKind::luns).collect();
        for lun in luns {
            match then {
                None if self.leaving => (),
                None => self.release_disk(id, lun, out),
                Some(_) => {
                    self.disks.reservations.remove(&lun);
                    self.mark_fenced(lun, out);
                }
            }
        }
        self.mark_offline(id, out);
    }

    pub(crate) fn dismount(&mut self, lun: LunId, out: &mut Vec<Output>) {
        out.push(Output::Disk { lun, command: DiskCommand::Dismount });
    }

    /// Releases the reservation. On a CSV, the key stays registered.
    fn release_disk(&mut self, id: GroupId, lun: LunId, out: &mut Vec<Output>) {
        self.disks.reservations.remove(&lun);
        let key = key_of(self.me);
        let shared = self.kind_of(id).is_some_and(|kind| kind.is_shared());
        let command =
            if shared { DiskCommand::Release(key, RESERVATION) } else { DiskCommand::Unregister(key) };
        out.push(Output::Disk { lun, command });
        self.mark_fenced(lun, out);
    }

    /// Releases the disks that no longer belong to any group.
    pub(crate) fn release_unknown_disks(&mut self, out: &mut Vec<Output>) {
        let clustered: Vec<LunId> =
            self.db.owned().disks(&self.db).flat_map(|(_, group)| group.kind.luns()).collect();
        let unknown = |lun: &&LunId| !clustered.contains(lun);
        let owned: Vec<LunId> = self.disks.reservations.keys().filter(unknown).copied().collect();
        let registered: Vec<LunId> = self.disks.registered.keys().filter(unknown).copied().collect();
        for lun in &owned {
            self.disks.reservations.remove(lun);
            self.dismount(*lun, out);
            out.push(Output::Disk { lun: *lun, command: DiskCommand::Unregister(key_of(self.me)) });
            self.mark_fenced(*lun, out);
        }
        for lun in registered.iter().filter(|lun| !owned.contains(lun)) {
            self.disks.registered.remove(lun);
            out.push(Output::Disk { lun: *lun, command: DiskCommand::Unregister(key_of(self.me)) });
        }
    }

    /// Stops using a group's disks, because the group has failed here or a new owner will take the reservations.
    pub(crate) fn abandon_disks(&mut self, id: GroupId, out: &mut Vec<Output>) {
        let luns = self.drop_disks(id, out);
        luns.into_iter().for_each(|lun| self.mark_fenced(lun, out));
    }

    /// Registers this node's key on a CSV. A new owner removes the key of the former one, so all members register again
    /// whenever the volume comes online. The owner registers when it takes the reservation.
    pub(crate) fn update_registration(&mut self, id: GroupId, out: &mut Vec<Output>) {
        let allowed = self.allowed_registrants(id);
        let Some(group) = self.db.groups.get(&id) else { return };
        let (owner, online) = (group.owner, group.state == GroupState::Online);
        for lun in group.kind.luns() {
            if let Some(disk) = self.disks.reservations.get_mut(&lun) {
                disk.set_allowed(allowed);
            }
        }
        let GroupKind::Csv(_, lun) = group.kind else {
            if let GroupKind::Disk(lun) = group.kind {
                self.disks.registered.remove(&lun);
            }
            return;
        };
        if !online {
            self.disks.registered.remove(&lun);
        }
        if self.membership.is_regrouping()
            || !online
            || self.disks.registered.insert(lun, owner) == Some(owner)
        {
            return;
        }
        if !self.disks.reservations.contains_key(&lun) {
            out.push(Output::Disk { lun, command: DiskCommand::Register(key_of(self.me)) });
        }
    }

    pub(crate) fn register_all(&mut self, out: &mut Vec<Output>) {
        let volumes: Vec<GroupId> = self
            .db
            .owned()
            .disks(&self.db)
            .filter(|(_, group)| group.kind.is_shared())
            .map(|(id, _)| id)
            .collect();
        volumes.into_iter().for_each(|id| self.update_registration(id, out));
    }

    /// True if another defence of the disks would change nothing, provided that they have not changed.
    pub(crate) fn are_disks_settled(&self) -> bool {
        self.disks.reservations.iter().all(|(lun, disk)| {
            self.group_of_lun(*lun).is_some_and(|id| disk.is_settled(self.allowed_registrants(id)))
        })
    }

    pub(crate) fn defend_disks(&mut self, out: &mut Vec<Output>) {
        // During a regroup, it is not known which keys belong to members.
        if self.membership.is_regrouping() {
            return;
        }
        let luns: Vec<LunId> = self.disks.reservations.keys().copied().collect();
        luns.into_iter().for_each(|lun| self.defend_disk(lun, out));
    }

    fn defend_disk(&mut self, lun: LunId, out: &mut Vec<Output>) {
        let Some(id) = self.group_of_lun(lun) else { return };
        let allowed = self.allowed_registrants(id);
        let mut steps = Vec::new();
        if let Some(disk) = self.disks.reservations.get_mut(&lun) {
            disk.set_allowed(allowed);
            disk.defend(&mut steps);
        }
        self.run_disk_steps(id, lun, steps, out);
    }

    /// After a new view: fences lost nodes, registers keys and reconciles the local groups with the database.
    pub(crate) fn resume_groups(&mut self, out: &mut Vec<Output>) {
        self.disks.unfenced.clear();
        self.disks.registered.clear();
        // The database of a forced start may lack a disk. It could never be fenced, and the leader would wait for ever.
        self.release_unknown_disks(out);
        let held = self.disks.reservations.iter().filter(|(_, disk)| disk.is_held()).map(|(lun, _)| *lun);
        self.disks.unfenced = held.collect();
        self.drive_after_install(out);
        for lun in self.disks.unfenced.clone() {
            self.defend_disk(lun, out);
        }
    }
}
