//! A backup of shared volumes by Windows Server Backup. While it holds its snapshot, the volumes are redirected
//! (facts: storage §6).

use lab_kernel::{SimDuration, SimTime};
use lab_units::{CsvId, HostId};

use crate::due::Due;
use crate::refusal::{Refusal, UpkeepRefusal};
use crate::state::{CsvMode, VmHome};
use crate::upkeep::{UpkeepDue, UpkeepEvent, log};
use crate::world::{Cx, World};

/// Bytes copied per second. Assumed: about what a link of 1 Gbit/s carries.
const RATE: u64 = 100 << 20;
/// Seconds for the snapshot, before the copy begins. Assumed.
const SNAPSHOT: u64 = 60;
/// How soon a backup whose last reads are held tries again. Assumed.
const RETRY: SimDuration = SimDuration::from_secs(5);

/// A backup, running or ended.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Backup {
    /// The volumes that it copies.
    pub volumes: Vec<CsvId>,
    pub started: SimTime,
    /// When the backup ended, or is going to.
    pub ends: SimTime,
    pub state: BackupState,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum BackupState {
    /// The backup holds its snapshot and copies.
    Running,
    /// The backup has copied everything.
    Completed,
    /// An administrator stopped it.
    Stopped,
    /// The backup's machine lost access to a volume.
    Failed,
}

impl World {
    /// The backup that a machine is running.
    pub fn running_backup(&self, host: HostId) -> Option<&Backup> {
        self.backups.get(&host).filter(|backup| backup.state == BackupState::Running)
    }

    /// True while a backup holds a snapshot of the volume.
    pub(crate) fn has_snapshot(&self, csv: CsvId) -> bool {
        self.backups
            .values()
            .any(|backup| backup.state == BackupState::Running && backup.volumes.contains(&csv))
    }

    pub(crate) fn admit_backup(&self, host: HostId, volumes: &[CsvId]) -> Result<(), Refusal> {
        let name = &self.admit_running(host)?.name;
        if self.running_backup(host).is_some() {
            return Err(UpkeepRefusal::BackupRunning(name.clone()).into());
        }
        for csv in volumes {
            let folder = &self.csvs.get(*csv).ok_or(Refusal::Gone)?.folder;
            if !self.can_back_up(host, *csv) {
                return Err(Refusal::PathUnreachable(format!(r"C:\ClusterStorage\{folder}").into()));
            }
        }
        if volumes.is_empty() { Err(Refusal::Gone) } else { Ok(()) }
    }

    /// A backup waits for a new coordinator, as all I/O does.
    fn can_back_up(&self, host: HostId, csv: CsvId) -> bool {
        self.csv_mode(host, csv).is_some_and(|mode| mode != CsvMode::NoAccess) && !self.csvs[csv].maintenance
    }

    /// The volume has failed or is offline. Such a backup is admitted and then fails, because stored runs may begin one.
    fn is_backup_volume_unavailable(&self, host: HostId, csv: CsvId) -> bool {
        self.csvs[csv].coordinator.is_none() && !self.may_open(host, VmHome::Csv(csv))
    }

    pub(crate) fn start_backup(&mut self, host: HostId, volumes: Vec<CsvId>, cx: &mut Cx<'_>) {
        let bytes: u64 = volumes.iter().map(|csv| self.written_space(self.csvs[*csv].lun).0).sum();
        let (started, state) = (cx.now(), BackupState::Running);
        let ends = started + SimDuration::from_secs(SNAPSHOT + bytes / RATE);
        self.storage_part().backups.insert(host, Backup { volumes, started, ends, state });
        log(UpkeepEvent::Backup(host, state), cx);
        cx.at(ends, Due::Upkeep(UpkeepDue::BackupEnds(host)));
        self.on_storage_changed(cx);
    }

    pub(crate) fn admit_stop_backup(&self, host: HostId) -> Result<(), Refusal> {
        let name = &self.admit_running(host)?.name;
        self.running_backup(host).map(drop).ok_or_else(|| UpkeepRefusal::NoBackup(name.clone()).into())
    }

    /// The time of a backup is up. It may have been stopped, and another one started since.
    pub(crate) fn on_backup_due(&mut self, host: HostId, cx: &mut Cx<'_>) {
        self.fail_cut_off_backups(cx);
        let Some(backup) = self.running_backup(host).filter(|backup| backup.ends == cx.now()) else { return };
        if backup.volumes.iter().all(|csv| self.any_host_reaches(self.csvs[*csv].lun)) {
            self.end_backup(host, BackupState::Completed, cx);
        } else if let Some(backup) = self.storage_part().backups.get_mut(&host) {
            backup.ends += RETRY;
            cx.at(backup.ends, Due::Upkeep(UpkeepDue::BackupEnds(host)));
        }
    }

    /// Ends the backups whose machines no longer reach a volume.
    pub(super) fn fail_cut_off_backups(&mut self, cx: &mut Cx<'_>) {
        let is_cut_off = |host: &HostId| {
            self.running_backup(*host).is_some_and(|it| {
                it.volumes.iter().any(|csv| {
                    !self.can_back_up(*host, *csv) || self.is_backup_volume_unavailable(*host, *csv)
                })
            })
        };
        let outer = cx.cause();
        for host in self.backups.keys().copied().filter(is_cut_off).collect::<Vec<_>>() {
            self.end_backup(host, BackupState::Failed, cx);
            cx.set_cause(outer);
        }
    }

    pub(crate) fn end_backup(&mut self, host: HostId, state: BackupState, cx: &mut Cx<'_>) {
        let Some(backup) = self.storage_part().backups.get_mut(&host) else { return };
        (backup.state, backup.ends) = (state, cx.now());
        log(UpkeepEvent::Backup(host, state), cx);
        self.on_storage_changed(cx);
    }
}
