//! The paths between a host and an array: a NIC and a portal each. Multipath I/O makes them one disk.
//!
//! ```text
//!   portal 1 <- session 1 \                 with MPIO: one disk, I/O goes on while one path works
//!   portal 2 <- session 2 /  the same LUN   without:   two disks, of which only the first may be used
//! ```
//! A path's state is not stored, but derived from the hardware and the policy. A host registers its key on
//! every path, so reservations treat them all as one nexus (facts: storage §3).

use lab_units::{ArrayId, HostId, LunId, Name, NetworkId, TargetId};

use crate::command::{ArrayKind, Feature, PathPolicy};
use crate::event::Event;
use crate::refusal::{Refusal, StorageRefusal};
use crate::state::{Array, Disk, Host, PathSession};
use crate::world::{Cx, World};

/// What MPIO does with a path.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PathState {
    /// Carries I/O.
    Active,
    /// Works, and waits.
    Standby,
    /// Does not answer.
    Failed,
    /// Works, but without MPIO it is another disk, which must not be used.
    SecondDisk,
    /// No zone of the fabric lets the ports speak to each other.
    Unzoned,
}

/// A bus whose disks MPIO claims only when it is told to (facts: powershell §1). Fibre Channel needs no such step.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Bus {
    Iscsi,
    /// No disk of the lab has several paths on it.
    Sas,
}

impl Bus {
    pub const ALL: [Self; 2] = [Self::Iscsi, Self::Sas];

    pub const fn name(self) -> &'static str {
        match self {
            Self::Iscsi => "iSCSI",
            Self::Sas => "SAS",
        }
    }
}

impl Array {
    /// The networks of its portals; the first is the one that an ALUA array prefers. Assumed.
    pub fn portals(&self) -> impl Iterator<Item = NetworkId> {
        self.network.into_iter().chain(self.more_portals.iter().copied())
    }
}

impl PathPolicy {
    /// Which of the paths that work carry I/O, given in the array's order.
    fn choose(self, working: &[NetworkId], is_optimised: impl Fn(NetworkId) -> bool) -> Vec<NetworkId> {
        let best = |path: &&NetworkId| is_optimised(**path);
        let first = working.iter().find(best).or_else(|| working.first());
        match self {
            Self::FailOverOnly => first.into_iter().copied().collect(),
            Self::WeightedPaths(least) => {
                let least = working.iter().find(|path| **path == least);
                least.or_else(|| working.first()).into_iter().copied().collect()
            }
            Self::RoundRobin | Self::RoundRobinWithSubset | Self::LeastQueueDepth | Self::LeastBlocks => {
                let chosen: Vec<NetworkId> = working.iter().filter(best).copied().collect();
                if chosen.is_empty() { working.to_vec() } else { chosen }
            }
        }
    }

    /// True if a path that is less busy than another gets more of the I/O.
    pub(crate) const fn adapts(self) -> bool {
        match self {
            Self::LeastQueueDepth | Self::LeastBlocks => true,
            Self::RoundRobin | Self::FailOverOnly | Self::RoundRobinWithSubset | Self::WeightedPaths(_) => {
                false
            }
        }
    }
}

impl World {
    /// True if `host` talks to the portal of `array` on `network` now.
    pub fn portal_answers(&self, host: HostId, array: ArrayId, network: NetworkId) -> bool {
        self.arrays[array].portals().any(|portal| portal == network)
            && self.is_portal_plugged_in(array, network)
            && self.server_answers(host, array, network)
            && (self.port_to(host, array, network).is_some() || self.has_virtual_port(host, array, network))
    }

    /// An array has one cable for each portal, but a target server may have a team on two switches.
    pub(crate) fn is_portal_plugged_in(&self, array: ArrayId, network: NetworkId) -> bool {
        !self.networks[network].down
            || self
                .server_of(array)
                .and_then(|it| self.nic_on(it, network))
                .is_some_and(|it| self.has_link(it))
    }

    /// The portals through which `host` is logged in to a target that offers `lun`, in the array's order. For
    /// Fibre Channel, the fabrics on which it has an adapter.
    pub fn sessions_to(&self, host: HostId, lun: LunId) -> impl Iterator<Item = NetworkId> {
        let machine = &self.hosts[host];
        let array = self.luns[lun].array;
        let fibre = self.arrays[array].kind == ArrayKind::FibreChannel;
        let over = move |network: &NetworkId| {
            if fibre {
                let is_virtual = self.vm_of(host).is_some_and(|vm| self.vms[vm].hbas.contains(network));
                return self.is_granted(host, lun)
                    && (is_virtual || self.adapters(host, *network).next().is_some());
            }
            let has = |target: &TargetId| self.targets[*target].luns.contains(&lun);
            machine.sessions.iter().any(|(target, session)| session.contains_key(network) && has(target))
        };
        self.arrays[array].portals().filter(over)
    }

    /// True if MPIO is installed on `host`, and claims the disks of this array.
    pub fn has_mpio_for(&self, host: HostId, array: ArrayId) -> bool {
        let machine = &self.hosts[host];
        machine.features.contains(&Feature::MultipathIo)
            && (self.arrays[array].kind != ArrayKind::Iscsi || machine.claimed_buses.contains(&Bus::Iscsi))
    }

    /// True if `host` may use `lun` over this portal. With MPIO it may use any portal, and otherwise only
    /// that of its first disk.
    fn uses_portal(&self, host: HostId, lun: LunId, network: NetworkId) -> bool {
        let machine = &self.hosts[host];
        let first = machine.disks.values().find(|disk| disk.lun == lun).and_then(|disk| disk.portal);
        self.has_mpio_for(host, self.luns[lun].array) || first.is_none_or(|portal| portal == network)
    }

    /// True if one of the sessions of `host`, or of its ports on fabrics, carries I/O to a LUN.
    pub(crate) fn session_works(&self, host: HostId, lun: LunId) -> bool {
        let array = self.luns[lun].array;
        self.sessions_to(host, lun)
            .any(|network| self.portal_answers(host, array, network) && self.uses_portal(host, lun, network))
    }

    /// The paths from `host` to a LUN, with their states. Empty for a directly attached LUN or a share.
    pub fn paths(&self, host: HostId, lun: LunId) -> Vec<(NetworkId, PathState)> {
        let unit = &self.luns[lun];
        let machine = &self.hosts[host];
        let reached = self.reaches_array(host, unit.array);
        let works = |network: NetworkId| {
            reached && self.portal_answers(host, unit.array, network) && self.uses_portal(host, lun, network)
        };
        let working: Vec<NetworkId> = self.sessions_to(host, lun).filter(|path| works(*path)).collect();
        let active = machine.path_policy.choose(&working, |path| self.is_optimised(lun, path));
        let state = |network| {
            if !reached || !self.portal_answers(host, unit.array, network) {
                let whole = !self.networks[network].down && self.nic_on(host, network).is_some();
                let unzoned = self.networks[network].fabric.is_some() && whole;
                return if unzoned { PathState::Unzoned } else { PathState::Failed };
            }
            if !self.uses_portal(host, lun, network) {
                return PathState::SecondDisk;
            }
            if active.contains(&network) { PathState::Active } else { PathState::Standby }
        };
        self.sessions_to(host, lun).zip(self.sessions_to(host, lun).map(state)).collect()
    }

    /// True unless the array prefers another path (ALUA; facts: storage §2).
    pub fn is_optimised(&self, lun: LunId, network: NetworkId) -> bool {
        let unit = &self.luns[lun];
        !unit.alua || self.arrays[unit.array].network == Some(network)
    }

    /// The networks that share the I/O of `host` to `lun`.
    pub(crate) fn active_portals(&self, host: HostId, lun: LunId) -> Vec<NetworkId> {
        let array = &self.arrays[self.luns[lun].array];
        match array.kind {
            ArrayKind::Iscsi | ArrayKind::FibreChannel => {
                let active = |(network, state)| (state == PathState::Active).then_some(network);
                self.paths(host, lun).into_iter().filter_map(active).collect()
            }
            ArrayKind::Smb => array.network.into_iter().collect(),
        }
    }

    pub(crate) fn admit_second_portal(&self, array: ArrayId, network: NetworkId) -> Result<(), Refusal> {
        let storage = &self.arrays[array];
        if storage.kind == ArrayKind::Smb || storage.is_direct() {
            return Err(StorageRefusal::NoPortals(storage.name.clone()).into());
        }
        self.admit_wire(network, storage.kind == ArrayKind::FibreChannel)?;
        if storage.portals().any(|portal| portal == network) { Err(Refusal::AlreadySo) } else { Ok(()) }
    }

    pub(crate) fn admit_connect_path(
        &self,
        host: HostId,
        target: TargetId,
        network: NetworkId,
        secret: Option<&Name>,
    ) -> Result<(), Refusal> {
        let offer = self.admit_login(host, target, secret)?;
        let array = &self.arrays[offer.array];
        if !array.portals().any(|portal| portal == network) {
            return Err(StorageRefusal::NoPortals(array.name.clone()).into());
        }
        if self.hosts[host].sessions.get(&target).is_some_and(|session| session.contains_key(&network)) {
            return Err(Refusal::AlreadyConnected(offer.iqn.clone()));
        }
        if self.portal_answers(host, offer.array, network) {
            Ok(())
        } else {
            Err(Refusal::PortalUnreachable(array.name.clone()))
        }
    }

    pub(crate) fn connect_path(
        &mut self,
        host: HostId,
        target: TargetId,
        network: NetworkId,
        persistent: bool,
        cx: &mut Cx<'_>,
    ) {
        let sessions = self.initiator_mut(host).sessions;
        let is_first = !sessions.contains_key(&target);
        sessions.entry(target).or_default().insert(network, PathSession { persistent, told: true });
        if is_first {
            for lun in self.targets[target].luns.clone() {
                let nexus = self.nexus(host, lun);
                self.storage_part().luns[lun].unit.login(nexus);
            }
            cx.emit_as_cause(Event::TargetConnected { host, target });
        } else {
            cx.emit_as_cause(Event::PathConnected { host, target, network });
        }
        self.rescan(host, cx);
        self.on_storage_changed(cx);
    }

    /// MPIO can be set up before the restart that completes its installation.
    pub fn admit_mpio_setting(&self, host: HostId) -> Result<&Host, Refusal> {
        let machine = self.admit_running(host)?;
        if machine.pending.contains(&Feature::MultipathIo) {
            return Ok(machine);
        }
        self.admit_has_feature(host, Feature::MultipathIo)
    }

    /// Assumed: it holds at once, also for the disks that the host has already.
    pub(crate) fn set_mpio_claim(&mut self, host: HostId, bus: Bus, is_claimed: bool, cx: &mut Cx<'_>) {
        let buses = self.initiator_mut(host).claimed_buses;
        if is_claimed {
            buses.insert(bus);
        } else {
            buses.remove(&bus);
        }
        if self.hosts[host].features.contains(&Feature::MultipathIo) {
            self.apply_mpio_claims(host);
            self.rescan(host, cx);
            self.on_storage_changed(cx);
        }
    }

    pub(crate) fn admit_path_policy(&self, host: HostId, policy: PathPolicy) -> Result<(), Refusal> {
        let machine = self.admit_mpio_setting(host)?;
        if let PathPolicy::WeightedPaths(network) = policy {
            self.networks.get(network).ok_or(Refusal::Gone)?;
        }
        if machine.path_policy == policy { Err(Refusal::AlreadySo) } else { Ok(()) }
    }

    pub(crate) fn set_path_policy(&mut self, host: HostId, policy: PathPolicy, cx: &mut Cx<'_>) {
        *self.initiator_mut(host).path_policy = policy;
        cx.emit_as_cause(Event::PathPolicySet { host, policy });
        self.schedule_rate_update(cx);
    }

    /// Logs each redundant path that failed or came back.
    pub(crate) fn log_paths(&mut self, cx: &mut Cx<'_>) {
        self.log_fabric_paths(cx);
        self.log_guest_paths(cx);
        let changed: Vec<(HostId, TargetId, NetworkId, bool)> = self
            .hosts
            .with_guests()
            .iter()
            .flat_map(|(host, machine)| machine.sessions.iter().map(move |entry| (host, entry)))
            .flat_map(|(host, (target, session))| session.iter().map(move |path| (host, *target, path)))
            .map(|(host, target, (network, path))| (host, target, *network, path.told))
            .filter(|(host, target, network, told)| self.path_up(*host, *target, *network) != *told)
            .map(|(host, target, network, told)| (host, target, network, !told))
            .collect();
        for (host, target, network, up) in changed {
            let session = self.initiator_mut(host).sessions.get_mut(&target).expect("it was just seen");
            session.get_mut(&network).expect("it was just seen").told = up;
            let (is_single, event) = (session.len() == 1, Event::PathChanged { host, target, network, up });
            if is_single {
                self.storage_part().single_paths.push((cx.now(), event));
            } else {
                cx.emit(event);
            }
        }
    }

    /// True if a session is up.
    pub fn path_up(&self, host: HostId, target: TargetId, network: NetworkId) -> bool {
        let array = self.targets[target].array;
        self.reaches_array(host, array) && self.portal_answers(host, array, network)
    }

    /// True if a disk answers: over any path, or over the one it is seen by.
    pub fn disk_answers(&self, host: HostId, disk: &Disk) -> bool {
        let unit = &self.luns[disk.lun];
        match disk.portal {
            None => self.reaches_lun(host, disk.lun),
            Some(portal) => {
                unit.up
                    && self.is_granted(host, disk.lun)
                    && self.reaches_array(host, unit.array)
                    && self.portal_answers(host, unit.array, portal)
            }
        }
    }

    /// Refuses a duplicate disk, which is the same LUN seen over a second path. Assumed: Windows keeps it
    /// offline because the signatures collide.
    pub(crate) fn admit_only_disk(&self, host: HostId, number: u32) -> Result<(), Refusal> {
        let disk = self.disk(host, number)?;
        match self.disk_number(host, disk.lun) {
            Some(first) if first != number => Err(StorageRefusal::SameDisk { disk: number, first }.into()),
            Some(_) | None => Ok(()),
        }
    }

    /// Claimed disks that are one LUN become one, under the lowest of their numbers. A disk that is no longer claimed
    /// keeps its first path.
    pub(crate) fn apply_mpio_claims(&mut self, host: HostId) {
        if !self.hosts[host].features.contains(&Feature::MultipathIo) {
            return;
        }
        for (number, disk) in &self.hosts[host].disks.clone() {
            let is_claimed = self.has_mpio_for(host, self.luns[disk.lun].array);
            if is_claimed && self.disk_number(host, disk.lun) != Some(*number) {
                self.initiator_mut(host).disks.remove(number);
            } else {
                let portal = disk.portal.or(self.sessions_to(host, disk.lun).next()).filter(|_| !is_claimed);
                self.initiator_mut(host).disks.get_mut(number).expect("it was just seen").portal = portal;
            }
        }
    }
}
