//! Network and storage traffic: memory copies, saves, restores and guest disk I/O. Their shares are computed
//! together, because they compete for the same links.

use lab_cluster::VmReport;
use lab_kernel::SimDuration;
use lab_units::{ArrayId, BitsPerSec, Bytes, HostId, LunId, MigrationId, NicId, VmId};

use super::bottleneck::falls_short;
use super::multichannel::in_series;
pub use super::snapshot::{PortShare, Traffic};
use crate::command::ArrayKind;
use crate::converged::SmbCategory;
use crate::due::Due;
use crate::event::VmStop;
use crate::host::transport::Transport;
use crate::rates::Rate;
use crate::share::{Flow, max_min};
use crate::spaces::{Paths, hooks};
use crate::state::{CsvMode, Migration, Purpose, Transfer, VmHome};
use crate::timing;
use crate::world::{Cx, World};

/// One byte in the unit of `Transfer::left`: bits multiplied by 10⁹.
const BYTE: u128 = 8 * 1_000_000_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sender {
    /// The memory of a VM on its way to another host.
    Migration(MigrationId),
    /// A VM that is saved, restored, or whose files move.
    Transfer(VmId),
    /// What a guest reads and writes.
    Load(VmId),
    /// The copies that a storage job writes to a node.
    Repair(HostId),
    /// Test traffic, by its place in [`World::streams`].
    Stream(u32),
    /// What Hyper-V Replica or Storage Replica sends.
    Replication(lab_replica::Subject),
}

/// All current traffic: each sender with its number of paths, one flow per path in the same order, and the
/// link capacities.
pub(crate) struct Flows {
    pub(super) senders: Vec<(Sender, usize)>,
    pub(super) flows: Vec<Flow>,
    pub(super) capacities: Vec<BitsPerSec>,
    /// The two directions of the link between the sites.
    pub(super) site_links: std::ops::Range<u32>,
}

impl Flows {
    /// Each path wants as much.
    pub(super) fn add(&mut self, sender: Sender, paths: Paths, wants: BitsPerSec) {
        self.senders.push((sender, paths.len()));
        self.flows.extend(paths.into_iter().map(|crosses| Flow { crosses, wants }));
    }

    /// Each path takes an equal part of the demand.
    fn divide(&mut self, sender: Sender, paths: Paths, wants: BitsPerSec) {
        let part = BitsPerSec(wants.0 / (paths.len() as u64).max(1));
        self.add(sender, paths, part);
    }
}

/// The use of one port of an adapter, one way.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PortUse {
    pub host: HostId,
    pub capacity: BitsPerSec,
    /// Who sends through it, and how much.
    pub senders: Vec<(Sender, BitsPerSec)>,
}

/// The direction of traffic, seen from the host.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Direction {
    Out,
    In,
}

impl World {
    /// Schedules a recomputation of the shares. It runs once, however many flows or paths change at this
    /// instant.
    pub(crate) fn schedule_rate_update(&mut self, cx: &mut Cx<'_>) {
        if !self.shares_due {
            *self.compute_part().shares_due = true;
            cx.after(SimDuration::ZERO, Due::Shares);
        }
    }

    pub(crate) fn set_assumed_rate(&mut self, rate: Rate, value: u64, cx: &mut Cx<'_>) {
        self.compute_part().rates.set(rate, value);
        self.schedule_rate_update(cx);
    }

    pub(crate) fn update_rates(&mut self, cx: &mut Cx<'_>) {
        // With jumbo frames, any change of channels can open or close the way to a disk.
        if self.has_jumbo_frames() {
            self.recheck_vm_disks(&|_| true, None, cx);
        }
        let sites = self.site_hooks();
        sites.into_iter().for_each(|hooks| (hooks.follow)(self, cx));
        *self.compute_part().shares_due = false;
        let is_idle = self.running_migrations.is_empty()
            && self.transfers.is_empty()
            && self.vms.busy().next().is_none();
        if is_idle && self.wiring.is_none() && sites.is_none() {
            return;
        }
        let all = self.flows();
        let rates = self.rates(&all);
        self.record_bottlenecks(&all, &rates);
        let (mut remaining, mut repairs) = (rates.iter(), Vec::new());
        for &(sender, paths) in &all.senders {
            let cut = paths == 0;
            let rate = BitsPerSec(remaining.by_ref().take(paths).map(|rate| rate.0).sum());
            match sender {
                Sender::Migration(id) => self.set_rate(id, rate, cut, cx),
                Sender::Transfer(vm) => self.set_transfer_rate(vm, rate, cut, cx),
                Sender::Load(vm) => {
                    let guest = &mut self.compute_part().vms[vm];
                    let since = guest.starved_since.take();
                    if falls_short(rate, guest.disk_load) {
                        guest.starved_since = since.or(Some(cx.now()));
                    } else {
                        guest.end_slow_disk(since, cx.now());
                    }
                    guest.disk_rate = rate;
                    self.watch_growth(vm, cx);
                }
                Sender::Repair(host) => repairs.push((host, rate)),
                Sender::Stream(_) | Sender::Replication(_) => (),
            }
        }
        if self.wiring.is_some() {
            (hooks().set_rates)(self, &repairs, cx);
        }
        sites.into_iter().for_each(|hooks| (hooks.set_rates)(self, &all, &rates, cx));
    }

    pub(super) fn rates(&self, all: &Flows) -> Vec<BitsPerSec> {
        self.converged()
            .map_or_else(|| max_min(&all.flows, &all.capacities), |hooks| (hooks.share)(self, all))
    }

    pub(super) fn flows(&self) -> Flows {
        let mut all =
            Flows { senders: Vec::new(), flows: Vec::new(), capacities: self.capacities(), site_links: 0..0 };
        if let Some(hooks) = self.converged() {
            (hooks.complete)(self, &mut all);
        }
        for &(id, _) in &self.running_migrations {
            self.add_migration(id, &mut all);
        }
        self.add_storage(&mut all);
        self.site_hooks().into_iter().for_each(|hooks| (hooks.add_flows)(self, &mut all));
        all
    }

    fn add_migration(&self, id: MigrationId, all: &mut Flows) {
        let Migration { vm, from, to, network, transport, transport_limit, ref copy, .. } =
            self.migrations[id];
        let wants = copy.as_ref().map_or(BitsPerSec(0), |copy| copy.demand());
        let mut paths = match transport {
            // A destination that has restarted no longer expects the VM.
            _ if !self.hosts[to].instances.contains_key(&vm) => Vec::new(),
            Transport::Smb => self.smb_paths(from, to, network, SmbCategory::LiveMigration),
            Transport::TcpIp | Transport::Compression => self.tcp_path(from, to, network, id.0),
        };
        if paths.len() > 1 {
            // The demand is a link that they share, so that a free channel makes up for a busy one.
            paths.iter_mut().for_each(|path| path.push(all.capacities.len() as u32));
            all.capacities.push(wants);
        }
        all.add(Sender::Migration(id), paths, wants.min(transport_limit));
    }

    fn add_storage(&self, all: &mut Flows) {
        let mut adapting = Vec::new();
        let mut add = |sender, host: HostId, paths: Paths, wants| {
            if self.hosts[host].path_policy.adapts() && paths.len() > 1 {
                adapting.push((all.flows.len(), paths.len(), wants));
            }
            all.divide(sender, paths, wants);
        };
        // A drain saves many VMs at once, and they all take the same paths.
        let mut known: Vec<(_, (Paths, BitsPerSec))> = Vec::new();
        for (vm, transfer) in &self.transfers {
            let (host, home) = (transfer.host, self.vms[*vm].home);
            let key = (host, home, transfer.purpose);
            let (crosses, limit) =
                known.iter().find(|it| it.0 == key).map(|it| it.1.clone()).unwrap_or_else(|| {
                    let crosses = match transfer.purpose {
                        Purpose::Save => self.paths_to_storage(host, home, Direction::Out),
                        Purpose::Restore => self.paths_to_storage(host, home, Direction::In),
                        Purpose::CopyFiles => self.paths_of_file_copy(*vm, host),
                    };
                    let route = (crosses, self.redirection_limit(host, home));
                    known.extend((transfer.purpose != Purpose::CopyFiles).then(|| (key, route.clone())));
                    route
                });
            add(Sender::Transfer(*vm), host, crosses, self.rates.save.min(limit));
        }
        for (vm, host) in self.disk_loads() {
            let guest = &self.vms[vm];
            let limit = self.redirection_limit(host, guest.home);
            let paths = self.paths_to_storage(host, guest.home, Direction::Out);
            let paths = if self.is_out_of_blocks(vm) { Vec::new() } else { paths };
            add(Sender::Load(vm), host, paths, guest.disk_load.min(limit));
        }
        for (host, paths, wants) in self.wiring.iter().flat_map(|_| (hooks().repairs)(self)) {
            all.divide(Sender::Repair(host), paths, wants);
        }
        split_adaptive_demand(&mut all.flows, &adapting, &all.capacities);
    }

    /// Every port of every adapter, outwards and inwards, then the storage of every host.
    fn capacities(&self) -> Vec<BitsPerSec> {
        let mut all = vec![BitsPerSec(0); self.storage_link(HostId(0)) as usize];
        for (id, nic) in self.nics.iter() {
            let rate = self.payload_rate(nic.network);
            all[port(id, Direction::Out) as usize] = rate;
            all[port(id, Direction::In) as usize] = rate;
        }
        all.extend((0..self.hosts.next_id().0).map(|_| self.rates.save));
        all.resize(self.lun_link(LunId(0)) as usize, BitsPerSec(0));
        // Storage on which a host saves VMs at a given speed carries at least that much.
        all.extend((0..self.luns.next_id().0).map(|_| timing::LUN_RATE.max(self.rates.save)));
        let mut arrays = vec![BitsPerSec(0); self.arrays.next_id().0 as usize];
        for (id, array) in self.arrays.iter() {
            arrays[id.0 as usize] = array.rate(self.rates.save);
        }
        all.extend(arrays);
        all
    }

    /// The queue of a LUN.
    pub(super) fn lun_link(&self, lun: LunId) -> u32 {
        self.storage_link(self.hosts.next_id()) + lun.0
    }

    /// The disks of an array.
    pub(super) fn array_link(&self, array: ArrayId) -> u32 {
        self.lun_link(self.luns.next_id()) + array.0
    }

    /// The rate limit that file system redirection imposes.
    pub(super) fn redirection_limit(&self, host: HostId, home: VmHome) -> BitsPerSec {
        match home {
            // There it is the normal way, and only the network limits it.
            _ if self.lun_at(home).is_some_and(|lun| self.is_virtual_disk(lun)) => BitsPerSec(u64::MAX),
            VmHome::Csv(csv) if matches!(self.csv_mode(host, csv), Some(CsvMode::FileSystem(_))) => {
                timing::FILE_REDIRECTION
            }
            VmHome::Csv(_) | VmHome::Local(_) | VmHome::Lun(_) => BitsPerSec(u64::MAX),
        }
    }

    pub(super) fn storage_link(&self, host: HostId) -> u32 {
        port(self.nics.next_id(), Direction::Out) + host.0
    }

    /// The links from here on stand for limits.
    pub(super) fn first_limit_link(&self) -> u32 {
        self.array_link(self.arrays.next_id())
    }

    /// The links between a host and a VM's files: its own paths, or the network to a CSV's coordinator and
    /// the paths from there (facts: storage §6, redirected I/O). Empty if no path is open.
    fn paths_to_storage(&self, host: HostId, home: VmHome, direction: Direction) -> Vec<Vec<u32>> {
        if self.reaches_home(host, home) { self.paths_to_home(host, home, direction) } else { Vec::new() }
    }

    /// The same for a host that has access to the files.
    pub(super) fn paths_to_home(&self, host: HostId, home: VmHome, direction: Direction) -> Paths {
        let (lun, csv) = match home {
            VmHome::Local(_) => return vec![vec![self.storage_link(host)]],
            VmHome::Lun(lun) => (lun, None),
            VmHome::Csv(csv) => (self.csvs[csv].lun, Some(&self.csvs[csv])),
        };
        if self.is_virtual_disk(lun) {
            return (hooks().paths)(self, host, lun, direction);
        }
        let redirected = matches!(home, VmHome::Csv(id) if self.is_redirected(id) && self.csvs[id].coordinator != Some(host));
        if self.may_write(host, lun) && !redirected {
            return self.paths_to_array(host, lun, direction);
        }
        let over = csv.and_then(|csv| csv.coordinator).and_then(|coordinator| {
            let network = self.redirection_network(host, coordinator)?;
            let wire = match direction {
                Direction::Out => self.smb_paths(host, coordinator, network, SmbCategory::Default),
                Direction::In => self.smb_paths(coordinator, host, network, SmbCategory::Default),
            };
            Some((coordinator, wire))
        });
        let Some((coordinator, wire)) = over else { return Vec::new() };
        in_series(&[&self.paths_to_array(coordinator, lun, direction), &wire])
    }

    /// The paths from a VM's files to their destination, across the network if the host changes. Source and
    /// destination paths are paired in turn.
    fn paths_of_file_copy(&self, vm: VmId, host: HostId) -> Vec<Vec<u32>> {
        let Some(plan) = self.vms[vm].moving.as_ref() else { return Vec::new() };
        let across =
            |to| Some(self.smb_paths(host, to, self.network_between(host, to)?, SmbCategory::VirtualMachine));
        let wire = plan.to.map_or_else(|| vec![Vec::new()], |to| across(to).unwrap_or_default());
        let from = self.paths_to_storage(host, self.vms[vm].home, Direction::In);
        in_series(&[&from, &wire, &self.paths_to_storage(plan.to.unwrap_or(host), plan.home, Direction::Out)])
    }

    /// The links of each active path.
    fn paths_to_array(&self, host: HostId, lun: LunId, direction: Direction) -> Vec<Vec<u32>> {
        let array = self.luns[lun].array;
        let common = vec![self.storage_link(host), self.lun_link(lun), self.array_link(array)];
        if self.arrays[array].is_direct() {
            return vec![common];
        }
        let portals = self.active_portals(host, lun).into_iter();
        let ports = portals.filter_map(|portal| self.port_to(host, array, portal));
        let links = |nic| match self.converged() {
            Some(hooks) => (hooks.to_array)(self, nic, direction, self.arrays[array].kind == ArrayKind::Smb),
            None => Some(vec![port(nic, direction)]),
        };
        ports.filter_map(links).map(|own| [common.as_slice(), &own].concat()).collect()
    }

    /// Starts a save, restore or file copy (S1-13, S1-14: in proportion to memory).
    pub(crate) fn begin_transfer(&mut self, vm: VmId, host: HostId, purpose: Purpose, cx: &mut Cx<'_>) {
        self.end_transfer(vm, cx);
        let bytes = match purpose {
            Purpose::Save | Purpose::Restore => self.vms[vm].assigned,
            Purpose::CopyFiles => self.file_bytes(vm),
        };
        let left = u128::from(bytes.0) * BYTE;
        let (rate, since) = (BitsPerSec(0), cx.now());
        self.compute_part()
            .transfers
            .insert(vm, Transfer { host, purpose, left, rate, since, cut: false, wake: None });
        self.schedule_rate_update(cx);
    }

    /// Removes a VM's transfer, whether it finished or not.
    pub(crate) fn end_transfer(&mut self, vm: VmId, cx: &mut Cx<'_>) {
        if let Some(ended) = self.compute_part().transfers.remove(&vm) {
            self.schedule_rate_update(cx);
            if ended.purpose == Purpose::CopyFiles && ended.left > 0 {
                self.fail_storage_move(vm, cx);
            }
        }
    }

    fn set_transfer_rate(&mut self, vm: VmId, rate: BitsPerSec, cut: bool, cx: &mut Cx<'_>) {
        let transfer = self.compute_part().transfers.get_mut(&vm).expect("every share belongs to a transfer");
        if (transfer.rate, transfer.cut) == (rate, cut) {
            return;
        }
        transfer.advance(cx.now());
        (transfer.rate, transfer.cut) = (rate, cut);
        let wake = transfer.time_left().unwrap_or(timing::DISK_TIMEOUT);
        transfer.wake = Some(cx.now() + wake);
        cx.after(wake, Due::Transfer { vm });
    }

    pub(crate) fn on_transfer_due(&mut self, vm: VmId, cx: &mut Cx<'_>) {
        // Ignore wake-ups for an earlier rate or transfer. Their time differs from `wake`.
        let is_it = |transfer: &&mut Transfer| transfer.wake == Some(cx.now());
        let Some(transfer) = self.compute_part().transfers.get_mut(&vm).filter(is_it) else { return };
        transfer.advance(cx.now());
        let Transfer { host, purpose, left, .. } = *transfer;
        if left > 0 && purpose == Purpose::CopyFiles {
            return self.end_transfer(vm, cx);
        }
        if left > 0 {
            return self.stop_instance(vm, host, VmStop::StorageLost, cx);
        }
        self.end_transfer(vm, cx);
        match purpose {
            Purpose::Save => {
                let boot = self.hosts[host].boot;
                self.on_vm_step(vm, host, boot, None, VmReport::Saved, cx);
            }
            Purpose::Restore => self.boot_guest(vm, host, cx),
            Purpose::CopyFiles => self.on_files_copied(vm, cx),
        }
    }
}

impl Transfer {
    /// The remaining bytes, rounded up.
    pub fn bytes_left(&self) -> Bytes {
        Bytes(u64::try_from(self.left.div_ceil(BYTE)).unwrap_or(u64::MAX))
    }

    fn advance(&mut self, now: lab_kernel::SimTime) {
        let done = u128::from(self.rate.0) * u128::from(now.since(self.since).as_nanos());
        self.left = self.left.saturating_sub(done);
        self.since = now;
    }

    /// `None` while the path is cut.
    fn time_left(&self) -> Option<SimDuration> {
        let nanos = self.left.div_ceil(u128::from(self.rate.0).max(1));
        (self.rate.0 > 0).then(|| SimDuration::from_nanos(u64::try_from(nanos).unwrap_or(u64::MAX)))
    }
}

/// For adaptive MPIO policies, splits the demand among paths in proportion to the rate that each would get if
/// it carried all of it.
fn split_adaptive_demand(
    flows: &mut [Flow],
    groups: &[(usize, usize, BitsPerSec)],
    capacities: &[BitsPerSec],
) {
    if groups.is_empty() {
        return;
    }
    for (first, count, wants) in groups {
        flows[*first..first + count].iter_mut().for_each(|flow| flow.wants = *wants);
    }
    let could = max_min(flows, capacities);
    for (first, count, wants) in groups {
        let group = *first..first + count;
        let all: u128 = could[group.clone()].iter().map(|rate| u128::from(rate.0)).sum();
        for (flow, rate) in flows[group.clone()].iter_mut().zip(&could[group]) {
            let part = u128::from(wants.0) * u128::from(rate.0) / all.max(1);
            flow.wants = BitsPerSec(u64::try_from(part).unwrap_or(u64::MAX));
        }
    }
}

/// An adapter's port in the list of links, one way.
pub(super) fn port(nic: NicId, direction: Direction) -> u32 {
    nic.0 * 2 + u32::from(direction == Direction::In)
}

/// The inverse of [`port`]. For a link that is not a port, no adapter has this id.
pub(super) const fn nic_of_port(link: u32) -> NicId {
    NicId(link / 2)
}
