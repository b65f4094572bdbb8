//! Windows on a host: roles and features, virtual switches, Hyper-V's default folders.

use lab_cluster::host_rules;
use lab_units::{CsvId, HostId, Name, WindowsVersion};

use crate::command::{Edition, Feature, SwitchKind, SwitchSpec};
use crate::event::Event;
use crate::limits::admit_range;
use crate::processor::abilities;
use crate::refusal::{HostRefusal, Quantity, Refusal};
use crate::state::{Host, Switch, VmHome};
use crate::transport::Transport;
use crate::upkeep::edit::Owner;
use crate::upkeep::store::Place;
use crate::upkeep::{UpkeepEvent, log};
use crate::version_checks::admit_in_cluster;
use crate::world::{Cx, World};

const MIGRATION_LIMIT: &str = "MaximumVirtualMachineMigrations";

impl Host {
    /// The running cluster service.
    pub fn service(&self) -> Option<&lab_cluster::ClusterService> {
        self.membership.as_ref()?.service.as_ref()
    }
}

impl Edition {
    /// As Windows writes it.
    pub const fn title(self) -> &'static str {
        match self {
            Self::Standard => "Standard",
            Self::Enterprise => "Enterprise",
            Self::Datacenter => "Datacenter",
            Self::HyperVServer => "Hyper-V Server",
        }
    }

    pub const ALL: [Self; 4] = [Self::Standard, Self::Enterprise, Self::Datacenter, Self::HyperVServer];

    /// True if it has failover clustering in this version (S1-08; facts: versions).
    pub const fn clusters(self, version: WindowsVersion) -> bool {
        match self {
            Self::Standard => host_rules(version).standard_clusters,
            Self::HyperVServer => host_rules(version).hyper_v_server_clusters,
            Self::Enterprise | Self::Datacenter => true,
        }
    }
}

impl World {
    pub(crate) fn admit_feature(&self, host: HostId, feature: Feature) -> Result<(), Refusal> {
        let machine = self.admit_running(host)?;
        if machine.features.contains(&feature) || machine.pending.contains(&feature) {
            return Err(Refusal::FeatureInstalled(feature));
        }
        match feature {
            Feature::HyperV if machine.guest.is_some() => self.admit_physical(host),
            Feature::FailoverClustering if !machine.edition.clusters(machine.version) => {
                Err(Refusal::EditionLacksFeature {
                    edition: machine.edition.title(),
                    version: machine.version,
                })
            }
            Feature::HyperV if !abilities(machine.processor.as_str()).hyper_v => {
                Err(HostRefusal::NoVirtualization(machine.name.clone()).into())
            }
            Feature::FailoverClustering | Feature::HyperV | Feature::MultipathIo | Feature::Hotfixes => {
                Ok(())
            }
        }
    }

    pub(crate) fn install_feature(&mut self, host: HostId, feature: Feature, cx: &mut Cx<'_>) {
        let machine = &mut self.host_part().hosts[host];
        let restart_needed = match feature {
            // Assumed: MPIO takes hold of disks only after a restart.
            Feature::HyperV | Feature::MultipathIo | Feature::Hotfixes => machine.pending.insert(feature),
            Feature::FailoverClustering => {
                machine.features.insert(feature);
                false
            }
        };
        cx.emit(Event::FeatureInstalled { host, feature, restart_needed });
        // Stored links give this command for both steps. `Install-WindowsFeature` takes the claim back, as Windows has none.
        if feature == Feature::MultipathIo {
            self.set_mpio_claim(host, crate::multipath::Bus::Iscsi, true, cx);
        }
    }

    /// Refuses unless `feature` works on `host` now.
    pub(crate) fn admit_has_feature(&self, host: HostId, feature: Feature) -> Result<&Host, Refusal> {
        let machine = self.admit_running(host)?;
        if machine.features.contains(&feature) {
            Ok(machine)
        } else {
            Err(Refusal::FeatureMissing { host: machine.name.clone(), feature })
        }
    }

    pub(crate) fn admit_switch(&self, spec: &SwitchSpec) -> Result<(), Refusal> {
        let machine = self.admit_has_feature(spec.host, Feature::HyperV)?;
        // A stray space makes a different switch name, which later fails a migration.
        if machine.switches.iter().any(|switch| switch.name.is(spec.name.as_str())) {
            return Err(Refusal::SwitchNameTaken(machine.name.clone(), spec.name.clone()));
        }
        crate::limits::admit_name(&spec.name, std::iter::empty())?;
        match spec.kind {
            SwitchKind::External(id) => match self.nics.get(id) {
                None => Err(Refusal::Gone),
                Some(nic) if nic.host != spec.host => Err(Refusal::NicOfOtherHost),
                // Windows refuses a second switch on any adapter. Hand-ins have one beside a misnamed first.
                Some(nic) => {
                    self.admit_wire(nic.network, false)?;
                    self.converged().map_or(Ok(()), |hooks| (hooks.admit_plain_switch)(self, id))
                }
            },
            SwitchKind::Internal | SwitchKind::Private => Ok(()),
        }
    }

    pub(crate) fn add_switch(&mut self, spec: SwitchSpec, cx: &mut Cx<'_>) {
        self.host_part().hosts[spec.host].switches.push(Switch { name: spec.name, kind: spec.kind });
        cx.emit(Event::SwitchAdded(spec.host));
    }

    /// Binds the switch on one adapter to another.
    pub(crate) fn rebind_switch(&mut self, from: lab_units::NicId, to: lab_units::NicId) {
        let host = self.nics[from].host;
        for switch in self.host_part().hosts[host]
            .switches
            .iter_mut()
            .filter(|it| it.kind == SwitchKind::External(from))
        {
            switch.kind = SwitchKind::External(to);
        }
    }

    pub(crate) fn admit_vm_defaults(
        &self,
        host: HostId,
        vm_path: Option<&Name>,
        vhd_path: Option<&Name>,
    ) -> Result<(), Refusal> {
        if vm_path.is_none() && vhd_path.is_none() {
            return Err(Refusal::NothingToSet);
        }
        self.admit_has_feature(host, Feature::HyperV)?;
        vm_path.into_iter().chain(vhd_path).try_for_each(|path| self.home_of(host, path).map(|_| ()))
    }

    pub(crate) fn set_vm_defaults(
        &mut self,
        host: HostId,
        vm_path: Option<Name>,
        vhd_path: Option<Name>,
        cx: &mut Cx<'_>,
    ) {
        let machine = &mut self.host_part().hosts[host];
        if let Some(path) = vm_path {
            machine.vm_path = path;
        }
        if let Some(path) = vhd_path {
            machine.vhd_path = path;
        }
        cx.emit(Event::VmDefaultsSet(host));
    }

    /// The storage under a path of `host`: a CSV's folder, a LUN's letter, or the host's own disk C:.
    ///
    /// # Errors
    /// The host does not reach that path.
    pub fn home_of(&self, host: HostId, path: &Name) -> Result<VmHome, Refusal> {
        const MAX_PATH: usize = 260;
        let unreachable = || Refusal::PathUnreachable(path.clone());
        if path.as_str().chars().count() > MAX_PATH || path.as_str().contains(char::is_control) {
            return Err(unreachable());
        }
        let text = path.as_str().replace('/', "\\");
        if let Some(below) = text.strip_prefix(r"\\") {
            return self.share_home(host, below)?.ok_or_else(unreachable);
        }
        if let Some(csv) = self.csv_at(host, path) {
            let is_open = self.reaches_csv(host, csv) && !self.csvs[csv].maintenance;
            return is_open.then_some(VmHome::Csv(csv)).ok_or_else(unreachable);
        }
        let mut chars = text.chars();
        match (chars.next().map(|letter| letter.to_ascii_uppercase()), chars.next(), chars.next()) {
            (Some('C'), Some(':'), Some('\\') | None) => Ok(VmHome::Local(host)),
            (Some(letter), Some(':'), Some('\\') | None) => {
                let disk = self.hosts[host].disks.values().find(|disk| {
                    let lun = &self.luns[disk.lun];
                    lun.letter() == Some(letter) && (disk.online || lun.mounted.contains(&host))
                });
                let lun = disk.map(|disk| disk.lun).filter(|lun| self.luns[*lun].volume().is_some());
                lun.filter(|lun| self.may_write(host, *lun)).map(VmHome::Lun).ok_or_else(unreachable)
            }
            _ => Err(unreachable()),
        }
    }

    /// The shared volume that a path means on this host, whether it answers or not. If the cluster has none in that
    /// folder, the id is an unused one, which no host reaches.
    pub fn csv_at(&self, host: HostId, path: &Name) -> Option<CsvId> {
        let text = path.as_str().replace('/', "\\");
        let folder = strip_prefix(&text, r"C:\ClusterStorage\")?.split('\\').next()?;
        let mut all = self.csvs.iter();
        let found = all.find(|(_, csv)| csv.folder.is(folder) && self.cluster_of(host) == Some(csv.cluster));
        Some(found.map_or(self.csvs.next_id(), |(id, _)| id))
    }

    pub(crate) fn set_leftover(&mut self, host: HostId, cluster: Option<Name>, cx: &mut Cx<'_>) {
        cx.emit(Event::Upkeep(UpkeepEvent::Leftover(host, cluster.is_some())));
        self.host_part().hosts[host].leftover = cluster;
    }

    /// Roles, switches and storage are set up as before, and the installation takes as long as a restart.
    pub(crate) fn upgrade(&mut self, host: HostId, version: WindowsVersion, cx: &mut Cx<'_>) {
        let machine = &mut self.host_part().hosts[host];
        if machine.transport == Transport::of(machine.version) {
            machine.transport = Transport::of(version);
        }
        machine.version = version;
        log(UpkeepEvent::Upgraded(host, version), cx);
        self.shut_down(host, true, cx);
    }

    /// Hyper-V's limit of simultaneous live migrations, if it was set while the host was in no cluster.
    pub fn own_migration_limit(&self, host: HostId) -> Option<u32> {
        self.stored(Owner::Host(host), "", MIGRATION_LIMIT)?.parse().ok()
    }

    pub(crate) fn admit_migration_limit(&self, host: HostId, limit: u32) -> Result<(), Refusal> {
        let machine = self.admit_has_feature(host, Feature::HyperV)?;
        if machine.membership.is_some() {
            return Err(Refusal::HostInCluster(machine.name.clone()));
        }
        admit_in_cluster(machine.version, |rules| rules.queues_migrations)?;
        admit_range(limit, 1, 1_000, Quantity::Migrations)
    }

    pub(crate) fn set_migration_limit(&mut self, host: HostId, limit: u32) {
        self.store_whole(Place::Machine(Owner::Host(host)), MIGRATION_LIMIT, limit.to_string().into());
    }

    /// Renames a virtual switch, or removes it if there is no new name.
    pub(crate) fn replace_switch(&mut self, host: HostId, name: &Name, to: Option<&Name>) {
        self.move_stored(Owner::Host(host), name.as_str(), to);
        self.host_part().hosts[host]
            .switches
            .retain_mut(|it| it.name != *name || to.map(|to| it.name = to.clone()).is_some());
    }
}

fn strip_prefix<'a>(text: &'a str, prefix: &str) -> Option<&'a str> {
    let head = text.get(..prefix.len())?;
    head.eq_ignore_ascii_case(prefix).then(|| &text[prefix.len()..])
}
