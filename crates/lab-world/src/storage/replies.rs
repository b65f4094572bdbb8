//! The replies of disks and witness shares to the cluster services.

use std::sync::Arc;

use lab_cluster::{DiskCommand, DiskReply};
use lab_units::scsi::{PrKey, ScsiStatus};
use lab_units::{ClusterId, CsvId, HostId, LunId};

use crate::event::Event;
use crate::scsi::{Access, Command, Data, LogicalUnit, PrOut, Reply};
use crate::world::{Cx, World};

impl World {
    pub(crate) fn disk_reply(
        &mut self,
        host: HostId,
        lun: LunId,
        command: &DiskCommand,
        cx: &mut Cx<'_>,
    ) -> DiskReply {
        // A dismount is local to the host. Every other command needs a path.
        if *command != DiskCommand::Dismount && !self.reaches_lun(host, lun) {
            return DiskReply::NoPath;
        }
        let out = |key: PrKey, action: PrOut| Command::Out { key, action };
        let on_disk = |key: &PrKey| self.translate_key(host, *key);
        match command {
            DiskCommand::Register(key) => self.reservation_out(
                host,
                lun,
                out(PrKey(0), PrOut::RegisterAndIgnore { service_key: on_disk(key), persist: false }),
                cx,
            ),
            DiskCommand::Unregister(key) => {
                let action = PrOut::Register { service_key: PrKey(0), persist: false };
                self.reservation_out(host, lun, out(on_disk(key), action), cx)
            }
            DiskCommand::Reserve(key, kind) => {
                self.reservation_out(host, lun, out(on_disk(key), PrOut::Reserve((*kind).into())), cx)
            }
            DiskCommand::Preempt { key, victim, kind } => {
                let action = PrOut::Preempt { service_key: on_disk(victim), wanted: (*kind).into() };
                self.reservation_out(host, lun, out(on_disk(key), action), cx)
            }
            DiskCommand::Release(key, kind) => {
                self.reservation_out(host, lun, out(on_disk(key), PrOut::Release((*kind).into())), cx)
            }
            DiskCommand::ReadReservation => self.read_reservation(host, lun),
            DiskCommand::Mount => self.mount(host, lun, cx),
            DiskCommand::Dismount => {
                // A host that can still write is handing the volume over. Otherwise it has lost the volume.
                let writes =
                    self.reaches_lun(host, lun) && self.access(host, lun, Access::Write) == ScsiStatus::Good;
                let told = if writes { Event::CsvHandedOver } else { Event::CsvPaused };
                self.storage_part().luns[lun].mounted.remove(&host);
                self.on_coordinator_left(host, lun, told, cx);
                self.on_mount_changed(lun, cx);
                DiskReply::Status(ScsiStatus::Good)
            }
            DiskCommand::WriteDatabase(database) => {
                let status = self.access(host, lun, Access::Write);
                if status == ScsiStatus::Good {
                    let cluster = self.cluster_of(host);
                    let lun = &mut self.storage_part().luns[lun];
                    (lun.database, lun.database_of) = (Some(Arc::clone(database)), cluster);
                }
                DiskReply::Status(status)
            }
            DiskCommand::ReadDatabase => match self.access(host, lun, Access::Read) {
                ScsiStatus::Good => {
                    // Facts: storage §5.
                    let is_ours = self.luns[lun].database_of == self.cluster_of(host);
                    DiskReply::Database(self.luns[lun].database.clone().filter(|_| is_ours))
                }
                status => DiskReply::Status(status),
            },
        }
    }

    /// The disk driver below the service repeats a command that was answered by a unit attention.
    fn scsi_with_retry(&mut self, host: HostId, lun: LunId, command: Command) -> Reply {
        const UNIT_ATTENTION: u8 = 6;
        let nexus = self.nexus(host, lun);
        loop {
            let reply = self.storage_part().luns[lun].unit.execute(nexus, command);
            match reply.status {
                ScsiStatus::CheckCondition(sense) if sense.key == UNIT_ATTENTION => (),
                ScsiStatus::Good
                | ScsiStatus::ReservationConflict
                | ScsiStatus::FunctionComplete
                | ScsiStatus::CheckCondition(_) => return reply,
            }
        }
    }

    fn reservation_out(&mut self, host: HostId, lun: LunId, command: Command, cx: &mut Cx<'_>) -> DiskReply {
        let before = self.luns[lun].unit.rights();
        let status = self.scsi_with_retry(host, lun, command).status;
        self.drop_conflicting_mounts(lun, cx);
        let same = self.luns[lun].unit.rights() == before;
        *self.storage_part().storage_changes += u64::from(!same);
        // A change of reservation matters to VMs only on a CSV or a pass-through disk.
        if self.csvs.values().any(|csv| csv.lun == lun) || self.user_of(lun).is_some() {
            if same {
                self.schedule_storage_update(cx);
            } else {
                self.on_lun_access_changed(lun, cx);
            }
        }
        DiskReply::Status(status)
    }

    /// A file system whose writes are answered by RESERVATION CONFLICT does not stay mounted.
    pub(crate) fn drop_conflicting_mounts(&mut self, lun: LunId, cx: &mut Cx<'_>) {
        let may_write = |host: &HostId| self.luns[lun].unit.may(self.nexus(*host, lun), Access::Write);
        let lost: Vec<HostId> =
            self.luns[lun].mounted.iter().copied().filter(|host| !may_write(host)).collect();
        for host in lost {
            self.storage_part().luns[lun].mounted.remove(&host);
            self.on_coordinator_left(host, lun, Event::CsvPaused, cx);
            self.on_mount_changed(lun, cx);
        }
    }

    fn access(&mut self, host: HostId, lun: LunId, access: Access) -> ScsiStatus {
        let command = match access {
            Access::Read => Command::Read,
            Access::Write => Command::Write,
        };
        self.scsi_with_retry(host, lun, command).status
    }

    fn read_reservation(&mut self, host: HostId, lun: LunId) -> DiskReply {
        let keys = match self.scsi_with_retry(host, lun, Command::ReadKeys) {
            Reply { data: Data::Keys { keys, .. }, .. } => keys,
            Reply { status, .. } => return DiskReply::Status(status),
        };
        match self.scsi_with_retry(host, lun, Command::ReadReservation) {
            Reply { data: Data::Reservation { reservation, .. }, .. } => {
                let holder = reservation.map(|shown| (self.translate_key(host, shown.key), shown.kind));
                let keys = keys.into_iter().map(|key| self.translate_key(host, key)).collect();
                DiskReply::Reservation { keys, holder }
            }
            Reply { status, .. } => DiskReply::Status(status),
        }
    }

    fn mount(&mut self, host: HostId, lun: LunId, cx: &mut Cx<'_>) -> DiskReply {
        // A VM holds a disk that is passed through to it for itself alone (facts: storage §7).
        if self.user_of(lun).is_some_and(|vm| self.vm_instance(vm).is_some()) {
            return DiskReply::Status(ScsiStatus::ReservationConflict);
        }
        let status = self.access(host, lun, Access::Write);
        if status == ScsiStatus::Good {
            if self.storage_part().luns[lun].mounted.insert(host) {
                self.storage_part().luns[lun].maintained_on = None;
                cx.emit(Event::DiskMounted { lun, host });
            }
            self.on_coordinator_arrived(host, lun, cx);
            self.on_mount_changed(lun, cx);
        }
        DiskReply::Status(status)
    }

    fn on_coordinator_arrived(&mut self, host: HostId, lun: LunId, cx: &mut Cx<'_>) {
        let paused = |csv: &crate::state::Csv| csv.lun == lun && csv.coordinator != Some(host);
        let found = self.csvs.iter().find(|(_, csv)| paused(csv)).map(|(id, _)| id);
        if let Some(csv) = found {
            self.storage_part().csvs[csv].coordinator = Some(host);
            cx.emit(Event::CsvResumed { csv, host });
            self.record_volume_back(crate::state::VmHome::Csv(csv), cx);
            self.on_lun_access_changed(lun, cx);
        }
    }

    fn on_coordinator_left(&mut self, host: HostId, lun: LunId, told: fn(CsvId) -> Event, cx: &mut Cx<'_>) {
        let left: Vec<_> = self
            .csvs
            .iter()
            .filter(|(_, csv)| csv.lun == lun && csv.coordinator == Some(host))
            .map(|(id, _)| id)
            .collect();
        for csv in left {
            self.storage_part().csvs[csv].coordinator = None;
            cx.emit(told(csv));
            self.on_lun_access_changed(lun, cx);
        }
    }

    /// A host no longer coordinates anything: I/O to its volumes waits for another coordinator (5120).
    pub(crate) fn on_coordinator_lost(&mut self, host: HostId, cx: &mut Cx<'_>) {
        let luns: Vec<LunId> =
            self.csvs.values().filter(|csv| csv.coordinator == Some(host)).map(|csv| csv.lun).collect();
        for lun in luns {
            self.on_coordinator_left(host, lun, Event::CsvPaused, cx);
        }
    }

    /// Drops the mounts of a host that has lost its power or its cluster service.
    pub(crate) fn dismount_all(&mut self, host: HostId) {
        for (_, lun) in self.storage_part().luns.iter_mut() {
            lun.mounted.remove(&host);
        }
    }

    /// A new cluster may get the number of a destroyed one, but not the database on one of its former witnesses.
    pub(crate) fn forget_databases_of(&mut self, cluster: ClusterId) {
        for lun in
            self.luns.ids().filter(|it| self.luns[*it].database_of == Some(cluster)).collect::<Vec<_>>()
        {
            let lun = &mut self.storage_part().luns[lun];
            (lun.database, lun.database_of) = (None, None);
        }
    }

    /// Takes the keys and the reservation of a destroyed cluster off a disk.
    pub(crate) fn clear_cluster_disk(&mut self, lun: LunId) {
        let lun = &mut self.storage_part().luns[lun];
        lun.unit = LogicalUnit::new(lun.unit.abilities());
    }
}
