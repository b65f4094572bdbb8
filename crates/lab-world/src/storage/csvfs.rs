//! How a node reaches a Cluster Shared Volume, and what changes that (facts: storage §6).

use lab_units::map::Map;

use lab_cluster::{GroupKind, GroupState, Order, Phase, host_rules};
use lab_units::{CsvId, GroupId, HostId, LunId, Name};

use crate::due::Due;
use crate::event::Event;
use crate::refusal::Refusal;
use crate::state::{Csv, CsvMode, RedirectCause, VmHome};
use crate::timing;
use crate::version_checks::admit_in_cluster;
use crate::world::{Cx, World};

impl World {
    /// How `host` does its I/O to a volume; `None` if it is not a running node.
    pub fn csv_mode(&self, host: HostId, csv: CsvId) -> Option<CsvMode> {
        let volume = self.csvs.get(csv).filter(|volume| self.cluster_of(host) == Some(volume.cluster))?;
        let machine = self.hosts.get(host)?;
        let version =
            machine.service().filter(|service| service.phase() != Phase::Joining).map(|_| machine.version)?;
        let Some(coordinator) = volume.coordinator else { return Some(CsvMode::Paused) };
        let own_path = self.writes_directly(coordinator, host, volume.lun);
        if coordinator == host {
            return Some(if own_path { CsvMode::Direct } else { CsvMode::Paused });
        }
        if own_path && !self.is_redirected(csv) && !self.luns[volume.lun].is_refs() {
            return Some(CsvMode::Direct);
        }
        let over = self.redirects_for(coordinator, host, volume.lun);
        Some(match (own_path, over) {
            (true, true) if volume.redirected => CsvMode::FileSystem(RedirectCause::UserRequest),
            (true, true) if self.has_snapshot(csv) => CsvMode::FileSystem(RedirectCause::Snapshot),
            (_, true) if self.luns[volume.lun].is_refs() => CsvMode::FileSystem(RedirectCause::Refs),
            // Redirection below the file system came with 2012 (facts: storage §6).
            (false, true) if host_rules(version).redirects_blocks => CsvMode::Block,
            (false, true) => CsvMode::FileSystem(RedirectCause::NoDiskConnectivity),
            (_, _) => CsvMode::NoAccess,
        })
    }

    /// True while an administrator or a backup sends all I/O of a volume through its coordinator.
    pub fn is_redirected(&self, csv: CsvId) -> bool {
        self.csvs[csv].redirected || self.has_snapshot(csv)
    }

    /// Whether Windows reports how each node reaches a volume (facts: versions).
    pub fn admit_volume_state(&self) -> Result<(), Refusal> {
        let version = self.database().ok_or(Refusal::ClusterNotAnswering)?.version;
        admit_in_cluster(version, |rules| rules.csv_state)
    }

    /// Delays the report of disk access until it settles, because nodes register just after a new coordinator arrives.
    pub(crate) fn schedule_access_report(&mut self, cx: &mut Cx<'_>) {
        if !self.modes_due && self.clusters.values().any(|cluster| !cluster.disks.is_empty()) {
            *self.storage_part().modes_due = true;
            cx.after(timing::CSV_SETTLE, Due::CsvModes);
        }
    }

    /// Logs each node whose access mode to a volume has changed (5121, 5136, 5142), and lets it know its lost disks.
    pub(crate) fn report_access(&mut self, cx: &mut Cx<'_>) {
        self.fail_cut_off_backups(cx);
        *self.storage_part().modes_due = false;
        for csv in self.csvs.ids().collect::<Vec<_>>() {
            self.log_modes_of(csv, Self::holds_requests, cx);
        }
        for host in self.hosts.with_guests().ids().collect::<Vec<_>>() {
            self.report_disks(host, cx);
        }
    }

    /// A node that `waits` for the disk has not noticed yet that it is out of reach.
    pub(super) fn log_modes_of(
        &mut self,
        csv: CsvId,
        waits: fn(&Self, HostId, LunId) -> bool,
        cx: &mut Cx<'_>,
    ) {
        for host in self.hosts.with_guests().ids().collect::<Vec<_>>() {
            // A pause is logged once for the volume, not for each node.
            let Some(mode) = self.csv_mode(host, csv).filter(|mode| *mode != CsvMode::Paused) else {
                continue;
            };
            // A write would copy the volume away from the checkpoints that share it.
            if self.csvs[csv].modes.get(&host) == Some(&mode)
                || mode == CsvMode::NoAccess && waits(self, host, self.csvs[csv].lun)
            {
                continue;
            }
            let before = self.storage_part().csvs[csv].modes.insert(host, mode).unwrap_or(CsvMode::Direct);
            if before != mode {
                cx.emit(Event::CsvModeChanged { csv, host, mode });
            }
        }
    }

    pub(crate) fn admit_redirect(&self, csv: CsvId, on: bool) -> Result<(), Refusal> {
        let volume = self.csvs.get(csv).ok_or(Refusal::Gone)?;
        self.database().ok_or(Refusal::ClusterNotAnswering)?;
        if volume.redirected == on { Err(Refusal::AlreadySo) } else { Ok(()) }
    }

    pub(crate) fn redirect_csv(&mut self, csv: CsvId, on: bool, cx: &mut Cx<'_>) {
        self.storage_part().csvs[csv].redirected = on;
        cx.emit_as_cause(Event::CsvRedirected { csv, on });
        self.on_storage_changed(cx);
    }

    pub(crate) fn admit_maintain_csv(&self, csv: CsvId, on: bool) -> Result<(), Refusal> {
        let volume = self.csvs.get(csv).ok_or(Refusal::Gone)?;
        let database = self.database().ok_or(Refusal::ClusterNotAnswering)?;
        let online = database.groups.get(&volume.group).is_some_and(|disk| disk.state == GroupState::Online);
        match (volume.maintenance == on, online) {
            (true, _) => Err(Refusal::AlreadySo),
            (false, false) if on => Err(Refusal::RoleNotOnline(self.group_name(volume.group))),
            (false, _) => Ok(()),
        }
    }

    /// Takes the volume's VMs offline first (facts: storage §5). Assumed: they stay offline until they are
    /// started.
    pub(crate) fn maintain_csv(&mut self, csv: CsvId, on: bool, cx: &mut Cx<'_>) {
        self.storage_part().csvs[csv].maintenance = on;
        cx.emit_as_cause(Event::CsvMaintained { csv, on });
        if !on && self.csvs[csv].coordinator.is_some() {
            self.record_volume_back(VmHome::Csv(csv), cx);
        }
        let from_it = self.vms.iter().filter(|(id, _)| on && self.has_files_on(*id, VmHome::Csv(csv)));
        let groups: Vec<_> = from_it.filter_map(|(_, vm)| vm.group).collect();
        for group in groups {
            self.send_order(Order::Offline(group), cx);
        }
        self.on_storage_changed(cx);
    }

    /// The cluster no longer tries to bring a volume online (5150).
    pub(crate) fn on_csv_failed(&mut self, group: GroupId, cx: &mut Cx<'_>) {
        let failed = self.csvs.iter().find(|(_, volume)| volume.group == group).map(|(id, _)| id);
        if let Some(csv) = failed {
            cx.emit(Event::CsvFailed(csv));
            self.fail_cut_off_backups(cx);
        }
    }

    pub(crate) fn admit_remove_csv(&self, csv: CsvId) -> Result<(), Refusal> {
        self.csvs.get(csv).map(|_| ()).ok_or(Refusal::Gone)?;
        self.database().map(|_| ()).ok_or(Refusal::ClusterNotAnswering)
    }

    /// Returns the disk to Available Storage. VMs on the volume lose their files until it is a CSV again.
    pub(crate) fn remove_csv(&mut self, csv: CsvId, cx: &mut Cx<'_>) {
        let volume = self.csvs[csv].clone();
        cx.emit_as_cause(Event::CsvRemoved { lun: volume.lun });
        self.forget_csv(csv);
        self.send_wizard_order(Order::ChangeKind(volume.group, GroupKind::Disk(volume.lun)), cx);
        self.on_storage_changed(cx);
    }

    pub(crate) fn add_csv(&mut self, lun: LunId, cx: &mut Cx<'_>) {
        // A virtual disk gets its folder back (facts: s2d V2).
        let is_named = self.is_virtual_disk(lun) && self.spaces().is_some_and(|it| it.rules.named_folders);
        let folder = is_named.then(|| self.luns[lun].name.clone());
        self.share_disk(lun, self.disk_group(lun).expect("the disk was admitted"), folder.as_ref(), cx);
    }

    pub(crate) fn share_disk(&mut self, lun: LunId, group: GroupId, folder: Option<&Name>, cx: &mut Cx<'_>) {
        let coordinator = self.luns[lun].mounted.first().copied();
        let folder = folder
            .cloned()
            .into_iter()
            .chain((1..).map(|number| Name::from(format!("Volume{number}"))))
            .find(|folder| self.volumes().all(|(_, csv)| !csv.folder.is(folder.as_str())))
            .expect("numbers do not run out");
        let csv = Csv {
            cluster: self.focus.cluster,
            lun,
            group,
            folder,
            coordinator,
            redirected: false,
            maintenance: false,
            modes: Map::new(),
        };
        let csv = self.storage_part().csvs.insert(csv);
        self.find_former_files(csv);
        cx.emit_as_cause(Event::CsvAdded(csv));
        self.send_wizard_order(Order::ChangeKind(group, GroupKind::Csv(csv, lun)), cx);
        self.on_storage_changed(cx);
    }

    pub(crate) fn remount(&mut self, csv: CsvId, folder: Name, cx: &mut Cx<'_>) {
        self.storage_part().csvs[csv].folder = folder;
        self.find_former_files(csv);
        self.on_storage_changed(cx);
    }

    /// A disk that is shared again has the files that it had before. They wait for their old folder, which VMs rely on.
    fn find_former_files(&mut self, csv: CsvId) {
        let Csv { lun, folder, .. } = self.csvs[csv].clone();
        for (old, disk, its) in self.unshared_disks.clone() {
            if disk == lun && its.is(folder.as_str()) {
                self.relocate_files(VmHome::Csv(old), VmHome::Csv(csv), None);
                self.reattach_vms(old, csv);
            }
        }
    }

    /// Removes the volumes of the cluster in focus, which is being destroyed.
    pub(crate) fn drop_volumes(&mut self) {
        for csv in self.volumes().map(|(csv, _)| csv).collect::<Vec<_>>() {
            self.forget_csv(csv);
        }
    }

    pub(crate) fn forget_csv(&mut self, csv: CsvId) {
        if let Some(volume) = self.storage_part().csvs.remove(csv) {
            self.storage_part().unshared_disks.push((csv, volume.lun, volume.folder.clone()));
            self.storage_part().former_csvs.push((csv, volume.folder));
        }
    }

    pub(crate) fn skip_csv_id(&mut self) {
        self.storage_part().csvs.skip();
    }
}
