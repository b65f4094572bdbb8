//! Rolling upgrade: mixed mode, the functional level and the versions of VMs (facts: upgrade §1 to §6).

use lab_cluster::{Database, host_rules};
use lab_units::{HostId, Name, VmId, WindowsVersion};

use crate::command::Feature;
use crate::refusal::{Refusal, UpkeepRefusal};
use crate::world::World;

impl World {
    /// The version by whose rules a host works: a new node in a mixed cluster behaves like the old ones.
    #[must_use]
    pub fn level_of(&self, host: HostId) -> WindowsVersion {
        self.hosts[host].stored_database().map_or(self.hosts[host].version, |database| database.version)
    }

    /// The configuration version of a VM that is created on this host.
    #[must_use]
    pub fn newest_version(&self, host: HostId) -> u32 {
        host_rules(self.level_of(host)).vm_versions.1
    }

    /// A VM from before 2012 R2 counts as version 5 (assumed).
    pub(crate) fn runs_version(&self, host: HostId, version: u32) -> bool {
        let (oldest, newest) = host_rules(self.hosts[host].version).vm_versions;
        oldest <= version.max(5) && version <= newest
    }

    /// Names the functional level if that, and not the version of the nodes, is why a cluster lacks a feature.
    pub(crate) fn attribute_to_level(&self, refusal: Refusal) -> Refusal {
        let (property, level, since) = match refusal {
            Refusal::NotInThisVersion { version, since } => (None, version, since),
            Refusal::PropertyNotInThisVersion { property, version, since } => {
                (Some(property), version, since)
            }
            other => return other,
        };
        let is_level = self.database().is_some_and(|database| database.version == level);
        if is_level && self.next_level() > Some(level) {
            UpkeepRefusal::LevelTooLow { property, level, since }.into()
        } else {
            refusal
        }
    }

    /// Whether a host can create a VM of this configuration version.
    pub(crate) fn admit_vm_version(&self, vm: &Name, host: HostId, version: u32) -> Result<(), Refusal> {
        let since = WindowsVersion::ALL.into_iter().find(|it| host_rules(*it).vm_versions.1 >= version);
        match since.filter(|_| self.runs_version(host, version)) {
            None => Err(UpkeepRefusal::VersionNotSupported(vm.clone(), self.host_name(host)).into()),
            Some(_) if version <= self.newest_version(host) => Ok(()),
            Some(since) => {
                Err(UpkeepRefusal::LevelTooLow { property: None, level: self.level_of(host), since }.into())
            }
        }
    }

    /// Whether a host of this version may be a node of a cluster at that level.
    pub(crate) fn admit_version(
        &self,
        host: HostId,
        version: WindowsVersion,
        level: WindowsVersion,
    ) -> Result<(), Refusal> {
        if version == level || version > level && lab_cluster::may_be_mixed(version, level) {
            return Ok(());
        }
        if !host_rules(version.min(level)).takes_next_version {
            return Err(Refusal::MixedVersions);
        }
        let refusal = if version < level { UpkeepRefusal::NodeTooOld } else { UpkeepRefusal::NodeTooNew };
        Err(refusal(self.host_name(host), level.to_string().into()).into())
    }

    pub(super) fn admit_upgrade(&self, host: HostId, version: WindowsVersion) -> Result<(), Refusal> {
        let machine = self.admit_running(host)?;
        if machine.version == version {
            return Err(Refusal::AlreadySo);
        }
        crate::limits::admit_hardware(version, machine.memory, machine.cores, &machine.processor)?;
        if machine.features.contains(&Feature::FailoverClustering) && !machine.edition.clusters(version) {
            return Err(Refusal::EditionLacksFeature { edition: machine.edition.title(), version });
        }
        self.converged().map_or(Ok(()), |hooks| (hooks.admit_upgrade)(self, host, version))?;
        let Some(node) = self.node_of(host) else { return Ok(()) };
        let database = self.database().ok_or(Refusal::ClusterNotAnswering)?;
        self.admit_version(host, version, database.version)?;
        let is_drained = database.paused_nodes().contains(node) && self.clustered_vms_on(host).is_empty();
        if is_drained { Ok(()) } else { Err(UpkeepRefusal::NodeNotDrained(machine.name.clone()).into()) }
    }

    /// The version that the functional level would be raised to: that of the newest node.
    #[must_use]
    pub fn next_level(&self) -> Option<WindowsVersion> {
        self.node_hosts().map(|host| self.hosts[host].version).max()
    }

    pub(crate) fn admit_raise_level(
        &self,
        database: &Database,
        version: WindowsVersion,
    ) -> Result<(), Refusal> {
        if version <= database.version {
            return Err(Refusal::AlreadySo);
        }
        if let Some(old) = self.node_hosts().find(|host| self.hosts[*host].version != version) {
            return Err(UpkeepRefusal::LevelMixed(self.host_name(old)).into());
        }
        self.admit_all_up(database)
    }

    /// Every node is up, and none is paused.
    pub(crate) fn admit_all_up(&self, database: &Database) -> Result<(), Refusal> {
        database.nodes.keys().try_for_each(|node| self.admit_takes_roles(database, *node))
    }

    pub(crate) fn admit_update_version(&self, vm: VmId) -> Result<(), Refusal> {
        let host = self.vm_place(vm);
        if self.level_of(host) < self.hosts[host].version {
            return Err(UpkeepRefusal::LevelNotRaised(self.vms[vm].name.clone()).into());
        }
        if self.vms[vm].config.version >= self.newest_version(host) {
            Err(Refusal::AlreadySo)
        } else {
            self.admit_vm_off(vm)
        }
    }
}
