//! The path from a host to a LUN, and what happens when it breaks.

use lab_cluster::{Group, GroupState, Wanted};
use lab_units::{ArrayId, CsvId, HostId, LunId, NetworkId};

use crate::command::{ArrayKind, ScsiAction, ScsiSpec};
use crate::event::Event;
use crate::refusal::Refusal;
use crate::scsi::{Access, Command as ScsiCommand, Nexus, PrOut, Reply, ScopeAndType};
use crate::state::{Power, VmHome};
use crate::world::{Cx, World};

impl World {
    /// True if `host` talks to `array` now.
    pub fn reaches_array(&self, host: HostId, array: ArrayId) -> bool {
        let (Some(machine), Some(storage)) = (self.hosts.get(host), self.arrays.get(array)) else {
            return false;
        };
        let wired = storage.is_direct() && (machine.guest.is_none() || self.is_pool(array))
            || storage.portals().any(|network| self.portal_answers(host, array, network));
        storage.serves() && wired && machine.power != Power::Off && !self.is_cut_off_from(host, array)
    }

    /// True if packets pass between a host and one portal, whether or not the array serves them.
    pub fn has_path_to_portal(&self, host: HostId, array: ArrayId, network: NetworkId) -> bool {
        self.portal_answers(host, array, network) && !self.is_cut_off_from(host, array)
    }

    fn is_cut_off_from(&self, host: HostId, array: ArrayId) -> bool {
        self.storage_cut.contains(&host)
            || self.storage_cut.contains(&self.host_under(host))
            || self.site_hooks().is_some_and(|hooks| (hooks.hides_array)(self, host, array))
    }

    /// True if a command of `host` arrives at `lun` now.
    pub fn reaches_lun(&self, host: HostId, lun: LunId) -> bool {
        let Some(unit) = self.luns.get(lun) else { return false };
        if let Some(vhd) = self.vhd_of(lun) {
            let asks = self.is_granted(host, lun)
                && self.hosts[host].power != Power::Off
                && !self.storage_cut.contains(&host);
            let under = self.host_under(host);
            let is_served = || self.may_open(under, vhd.home) || self.awaits_failover(under, vhd.home);
            return unit.up && asks && is_served();
        }
        unit.up
            && self.is_granted(host, lun)
            && self.reaches_array(host, unit.array)
            && match self.arrays[unit.array].kind {
                ArrayKind::Iscsi => self.session_works(host, lun),
                ArrayKind::FibreChannel => {
                    self.arrays[unit.array].is_direct() || self.session_works(host, lun)
                }
                ArrayKind::Smb => self.opens_shares(host, lun),
            }
    }

    /// True if a LUN is unmasked for a machine; for a guest also by the name of its VM.
    pub fn is_granted(&self, host: HostId, lun: LunId) -> bool {
        self.luns[lun].granted.contains(&host)
            || self.vm_of(host).is_some_and(|vm| self.is_granted_to_vm(vm, lun))
    }

    /// One SCSI command over the host's path; `None` if no path answers.
    pub(crate) fn scsi(&mut self, host: HostId, lun: LunId, command: ScsiCommand) -> Option<Reply> {
        if !self.reaches_lun(host, lun) {
            return None;
        }
        *self.storage_part().storage_changes += 1;
        let nexus = self.nexus(host, lun);
        Some(self.storage_part().luns[lun].unit.execute(nexus, command))
    }

    /// The initiator port of `host` and the port of the array that offers `lun`.
    pub fn nexus(&self, host: HostId, lun: LunId) -> Nexus {
        Nexus { initiator: host.0, target_port: self.luns[lun].array.0 }
    }

    /// True if a write of `host` to `lun` would be carried out.
    pub fn may_write(&self, host: HostId, lun: LunId) -> bool {
        self.reaches_lun(host, lun)
            && self.luns[lun].unit.may(self.nexus(host, lun), Access::Write)
            && self.site_hooks().is_none_or(|hooks| !(hooks.is_dismounted)(self, lun))
    }

    /// True if a VM stored on `home` can do I/O from `host`: direct, or through the CSV's coordinator.
    pub fn reaches_home(&self, host: HostId, home: VmHome) -> bool {
        let has_access = match home {
            VmHome::Local(owner) => owner == host && self.hosts[host].power != Power::Off,
            VmHome::Lun(lun) => {
                let has = if self.clustered(lun) {
                    self.luns[lun].mounted.contains(&host)
                } else {
                    self.is_share(lun) || self.hosts[host].disks.values().any(|it| it.lun == lun && it.online)
                };
                has && self.may_write(host, lun)
            }
            VmHome::Csv(csv) => self.reaches_csv(host, csv),
        };
        has_access
            && self.converged().is_none_or(|hooks| !(hooks.drops_writes)(self, host, home))
            && self.site_hooks().is_none_or(|hooks| !(hooks.holds_writes)(self, home))
    }

    pub(super) fn any_host_reaches(&self, lun: LunId) -> bool {
        self.hosts.with_guests().ids().any(|host| self.reaches_lun(host, lun))
    }

    /// True if a VM stored on `home` could continue on `host`. A CSV that is paused while it changes its coordinator
    /// counts, because it answers again shortly.
    pub(crate) fn may_open(&self, host: HostId, home: VmHome) -> bool {
        let pauses = |csv: CsvId| {
            self.csvs.get(csv).is_some_and(|volume| {
                volume.coordinator.is_none()
                    && self.group(volume.group).is_none_or(|disk| disk.wanted == Wanted::Online)
                    && self.any_host_reaches(volume.lun)
            })
        };
        self.reaches_home(host, home) || matches!(home, VmHome::Csv(csv) if pauses(csv))
    }

    /// True if the coordinator of a CSV has lost the disk, and another member still reaches it. The cluster has not noticed
    /// yet, and holds the I/O of `host` until the volume has failed over (facts: storage §6).
    fn awaits_failover(&self, host: HostId, home: VmHome) -> bool {
        let VmHome::Csv(csv) = home else { return false };
        let Some(volume) = self.csvs.get(csv) else { return false };
        let could_serve = |node| self.is_in_view_of(host, node) && self.reaches_lun(node, volume.lun);
        volume.coordinator.is_some_and(|it| !self.reaches_lun(it, volume.lun))
            && self.about(Some(volume.cluster)).node_hosts().any(could_serve)
    }

    /// True while a CSV is changing its coordinator. I/O waits briefly during that time.
    pub(crate) fn is_handed_over(&self, home: VmHome) -> bool {
        let VmHome::Csv(csv) = home else { return false };
        let Some(volume) = self.csvs.get(csv) else { return false };
        let pending = |disk: &Group| {
            matches!(disk.state, GroupState::OnlinePending | GroupState::OfflinePending)
                && disk.wanted == Wanted::Online
        };
        // The node that answers may not have heard yet of a handover that the leader has just begun.
        let by_leader =
            || self.about(Some(volume.cluster)).leading()?.database()?.groups.get(&volume.group).map(pending);
        volume.coordinator.is_none()
            && (self.group(volume.group).is_some_and(pending) || by_leader() == Some(true))
    }

    /// True if `host` reads and writes a CSV: over its own path, or redirected to the coordinator (2008 R2 and later).
    pub fn reaches_csv(&self, host: HostId, csv: CsvId) -> bool {
        let Some(volume) = self.csvs.get(csv) else { return false };
        let Some(coordinator) = volume.coordinator else { return false };
        let member = self.hosts[host].service().is_some() && self.cluster_of(host) == Some(volume.cluster);
        member
            && (self.writes_directly(coordinator, host, volume.lun)
                || self.redirects_for(coordinator, host, volume.lun))
    }

    /// True if `host` can use its own path to a CSV. It still sends its metadata to the coordinator by SMB (facts:
    /// storage §6).
    pub(super) fn writes_directly(&self, coordinator: HostId, host: HostId, lun: LunId) -> bool {
        self.may_write(host, lun) && (coordinator == host || !self.lacks_smb(host, coordinator))
    }

    /// True if `coordinator` reads and writes `lun` for `host`, a member of its view. A node that was voted
    /// out is not served even if the network still works, because its VMs may already run elsewhere
    /// (facts: quorum §5).
    pub(crate) fn redirects_for(&self, coordinator: HostId, host: HostId, lun: LunId) -> bool {
        coordinator != host
            && self.may_write(coordinator, lun)
            && self.is_in_view_of(coordinator, host)
            && self.redirection_network(host, coordinator).is_some()
    }

    pub(crate) fn admit_scsi(&self, spec: &ScsiSpec) -> Result<(), Refusal> {
        self.admit_running(spec.host)?;
        let lun = self.luns.get(spec.lun).ok_or(Refusal::Gone)?;
        if !self.reaches_lun(spec.host, spec.lun) {
            let host = self.host_name(spec.host);
            return Err(Refusal::LunUnreachable { lun: lun.name.clone(), host });
        }
        Ok(())
    }

    /// Previews the LUN's reply for the console. `scsi_from_console` executes the command.
    pub fn scsi_answer(&self, spec: &ScsiSpec) -> Reply {
        let mut unit = self.luns[spec.lun].unit.clone();
        unit.execute(self.nexus(spec.host, spec.lun), scsi_command(spec))
    }

    pub(crate) fn scsi_from_console(&mut self, spec: &ScsiSpec, cx: &mut Cx<'_>) {
        let reply = self.scsi(spec.host, spec.lun, scsi_command(spec)).expect("the path was admitted");
        let ScsiSpec { lun, host, action, .. } = *spec;
        self.drop_conflicting_mounts(lun, cx);
        cx.emit(Event::ScsiAnswered { host, lun, action, status: reply.status });
        self.on_lun_access_changed(lun, cx);
    }

    /// Makes every cluster service look at its disks and its witness the next time that it defends them.
    pub(crate) fn count_storage_change(&mut self) {
        *self.storage_part().storage_changes += 1;
    }
}

fn scsi_command(spec: &ScsiSpec) -> ScsiCommand {
    let wanted = spec.kind.map_or(ScopeAndType { scope: 0, kind: 0 }, ScopeAndType::from);
    let ScsiSpec { key, service_key, .. } = *spec;
    let out = |action| ScsiCommand::Out { key, action };
    match spec.action {
        ScsiAction::Register => out(PrOut::Register { service_key, persist: false }),
        ScsiAction::RegisterAndIgnore => out(PrOut::RegisterAndIgnore { service_key, persist: false }),
        ScsiAction::Reserve => out(PrOut::Reserve(wanted)),
        ScsiAction::Release => out(PrOut::Release(wanted)),
        ScsiAction::Clear => out(PrOut::Clear),
        ScsiAction::Preempt => out(PrOut::Preempt { service_key, wanted }),
        ScsiAction::PreemptAndAbort => out(PrOut::PreemptAndAbort { service_key, wanted }),
        ScsiAction::ReadKeys => ScsiCommand::ReadKeys,
        ScsiAction::ReadReservation => ScsiCommand::ReadReservation,
        ScsiAction::Read => ScsiCommand::Read,
        ScsiAction::Write => ScsiCommand::Write,
        ScsiAction::TestUnitReady => ScsiCommand::TestUnitReady,
        ScsiAction::Inquiry => ScsiCommand::Inquiry,
        ScsiAction::Reset => ScsiCommand::Reset,
    }
}
