//! Creates a cluster, its disks, volumes and roles: the wizards' work before the cluster services take over.

use lab_units::map::Map;

use lab_cluster::{
    BuiltIn, CORE_GROUP, Database, Group, GroupKind, GroupState, Hardware, MoveKind, Order, Properties,
    StartMode, Tag, Wanted, Witness, host_rules,
};
use lab_units::{
    ArrayId, Bytes, CsvId, GroupId, HostId, LunId, Name, NetworkId, NodeId, NodeSet, Shared, VmId,
    WindowsVersion,
};

use crate::Focus;
use crate::command::{ArrayKind, Feature, SwitchKind};
use crate::event::Event;
use crate::group_names::CORE_GROUP_NAME;
use crate::network::connectivity::is_named_for_storage;
use crate::refusal::{ClusterRefusal, Refusal, StorageRefusal};
use crate::state::{Array, ClusterInfo, Host, Lun, Membership, NetworkRole, VmHome, WitnessShare};
use crate::upkeep::NameState;
use crate::version_checks::admit_in_cluster;
use crate::world::{Cx, World};

/// A disk witness must have this much (facts: quorum §4).
const WITNESS_MIN: Bytes = Bytes::mib(512);

impl World {
    pub(crate) fn admit_create_cluster(&self, name: &Name, hosts: &[HostId]) -> Result<(), Refusal> {
        self.admit_hosts(hosts)?;
        self.admit_computer_name(name)?;
        for host in hosts {
            if self.cluster_of(*host).is_some() {
                return Err(Refusal::NodeAlready(self.host_name(*host)));
            }
            self.admit_has_feature(*host, Feature::FailoverClustering)?;
            self.admit_remote(*host)?;
            self.admit_no_leftover(*host)?;
        }
        self.admit_domains(hosts)?;
        let version = self.hosts[hosts[0]].version;
        if hosts.iter().any(|host| self.hosts[*host].version != version) {
            return Err(Refusal::MixedVersions);
        }
        let limit = lab_cluster::rules(version).max_nodes;
        if hosts.len() > limit as usize {
            return Err(Refusal::TooManyNodes { version, limit });
        }
        self.admit_common_network(hosts)
    }

    /// Refuses the hosts if one of them cannot reach the first over a network that the cluster would use.
    fn admit_common_network(&self, hosts: &[HostId]) -> Result<(), Refusal> {
        let networks = self.network_roles(hosts);
        let used =
            || networks.iter().filter(|(_, role)| **role != NetworkRole::None).map(|(network, _)| *network);
        let talk = |a, b| {
            used().any(|network| self.heartbeat_path(a, b, network) && self.heartbeat_path(b, a, network))
        };
        let first = self.host_name(hosts[0]);
        let Some(&other) = hosts[1..].iter().find(|host| !talk(hosts[0], **host)) else {
            let has_link = used().filter_map(|it| self.nic_on(hosts[0], it)).any(|nic| self.has_link(nic));
            return if has_link || hosts.len() > 1 {
                Ok(())
            } else {
                Err(ClusterRefusal::NoNetwork(first).into())
            };
        };
        let second = self.host_name(other);
        let refusal = match used().find(|network| self.all_have_address_on(&[hosts[0], other], *network)) {
            Some(network) => {
                ClusterRefusal::NetworkBroken(first, second, self.networks[network].name.clone())
            }
            None => ClusterRefusal::NoCommonNetwork(first, second),
        };
        Err(refusal.into())
    }

    /// True if each of the hosts has an address on the network, whether that works or not.
    fn all_have_address_on(&self, hosts: &[HostId], network: NetworkId) -> bool {
        hosts.iter().all(|host| self.adapters(*host, network).any(|(_, nic)| nic.has_address()))
    }

    pub(crate) fn create_cluster(&mut self, name: Name, hosts: &[HostId], no_storage: bool, cx: &mut Cx<'_>) {
        let nodes: Map<NodeId, HostId> = (1..).map(NodeId).zip(hosts.iter().copied()).collect();
        cx.emit_as_cause(Event::ClusterCreated);
        let version = self.hosts[hosts[0]].version;
        self.cluster_part().disabled_accounts.retain(|account| !account.is(name.as_str()));
        let networks = self.network_roles(hosts);
        let serial = self.clusters_created;
        *self.cluster_part().clusters_created += 1;
        // Commands that name no cluster go to the first, so a destroyed first cluster passes its number on.
        let cluster = self.cluster_part().clusters.insert_first(ClusterInfo {
            name,
            serial,
            is_ahead_of_database: false,
            name_state: NameState::Online,
            needs_repair: false,
            updating: None,
            updating_role: None,
            networks,
            migration: crate::MigrationNetworks::default(),
            nodes: nodes.clone(),
            former: Map::new(),
            labels: Shared::default(),
            disks: Map::new(),
            dependencies: Shared::default(),
            lent: Map::new(),
            volumes: Map::new(),

            csv_enabled: !lab_cluster::rules(version).csv_needs_enabling,
            open_orders: Vec::new(),
        });
        // The new cluster has the focus for the rest of this command.
        self.focus = Focus::on(cluster);
        let disks: Vec<LunId> = if no_storage {
            Vec::new()
        } else {
            self.luns.ids().filter(|lun| self.admit_available_disk(*lun).is_ok()).collect()
        };
        let witness = self.typical_witness(version, hosts.len(), &disks);
        let database = Shared::from(self.first_database(version, &nodes, witness, &disks));
        for (node, host) in nodes {
            self.cluster_part().members.replace(host, Some(Membership::new(cluster, node, database.clone())));
            cx.emit(Event::NodeNumbered { host, node });
        }
        for &host in hosts {
            self.start_service(host, StartMode::Normal, cx);
        }
        disks.into_iter().for_each(|lun| self.on_mount_changed(lun, cx));
    }

    /// The default role of each network. Windows recognises a client network by its default gateway; the lab goes by an
    /// external virtual switch or the name.
    pub(crate) fn network_roles(&self, hosts: &[HostId]) -> Map<NetworkId, NetworkRole> {
        let storage = |id| self.is_kept_for_storage(hosts, id);
        let switched = |id| {
            hosts.iter().any(|host| {
                self.hosts[*host].switches.iter().any(|switch| match switch.kind {
                    SwitchKind::External(nic) => self
                        .nics
                        .get(nic)
                        .is_some_and(|nic| self.network_of_teams(nic.network) == self.network_of_teams(id)),
                    SwitchKind::Internal | SwitchKind::Private => false,
                })
            })
        };
        let access = |id| {
            hosts.iter().filter_map(|host| self.access_adapter(*host)).any(|nic| self.nics[nic].network == id)
        };
        let seen = |id| hosts.iter().any(|host| self.all_have_address_on(&[*host], id));
        let is_alone = |id| self.networks.ids().all(|other| other == id || !seen(other) || storage(other));
        let mut roles = self
            .networks
            .iter()
            .filter(|(id, network)| seen(*id) && network.fabric.is_none())
            .map(|(id, _)| match () {
                () if storage(id) => (id, NetworkRole::None),
                () if switched(id)
                    || access(id)
                    || self.is_for_clients(id)
                    || self.has_portal(id) && is_alone(id) =>
                {
                    (id, NetworkRole::ClusterAndClient)
                }
                () => (id, NetworkRole::ClusterOnly),
            })
            .collect();
        self.merge_roles(hosts, &Map::new(), &mut roles);
        roles
    }

    fn is_for_clients(&self, network: NetworkId) -> bool {
        let name = self.networks[network].name.as_str().to_ascii_lowercase();
        ["public", "management", "client"].iter().any(|word| name.contains(word))
            || self.converged().is_some_and(|hooks| (hooks.is_for_management)(self, network))
    }

    /// True if an array or a target server offers disks on the network. SMB shares do not count.
    fn has_portal(&self, network: NetworkId) -> bool {
        self.arrays
            .values()
            .any(|array| array.kind != ArrayKind::Smb && array.portals().any(|it| it == network))
    }

    /// True if the network is there for block storage. A target server listens on all its networks, so with it only the
    /// name tells.
    fn is_storage_network(&self, id: NetworkId) -> bool {
        let is_named = is_named_for_storage(&self.networks[id].name);
        let serves = |(array, it): (ArrayId, &Array)| {
            it.kind != ArrayKind::Smb
                && it.portals().any(|it| it == id)
                && (is_named || self.server_of(array).is_none())
        };
        self.networks[id].fabric.is_some()
            || self.arrays.iter().any(serves) && (is_named || !self.is_for_clients(id))
    }

    /// True if a cluster of these hosts leaves the network to storage. It uses such a network only if no other joins them
    /// (facts: membership §2).
    pub(crate) fn is_kept_for_storage(&self, hosts: &[HostId], network: NetworkId) -> bool {
        let joining = self
            .networks
            .iter()
            .filter(|(id, it)| it.fabric.is_none() && self.all_have_address_on(hosts, *id));
        self.is_storage_network(network)
            && joining
                .min_by_key(|(id, it)| (self.is_storage_network(*id), is_named_for_storage(&it.name)))
                .is_none_or(|(best, _)| best != network)
    }

    /// The witness that a new cluster chooses (facts: quorum §1): the smallest formatted disk that is large enough
    /// (S2-34). It takes one if the votes would be even, and always if the witness's vote is dynamic.
    pub fn typical_witness(&self, version: WindowsVersion, nodes: usize, disks: &[LunId]) -> Option<Witness> {
        let wanted = nodes.is_multiple_of(2) || lab_cluster::rules(version).dynamic_witness;
        let is_fit = |lun: &Lun| lun.volume_size() >= WITNESS_MIN && lun.volume().is_some();
        let shared = disks.iter().filter(|lun| self.admit_shared_disk(**lun).is_ok());
        let fit = shared.filter(|lun| {
            is_fit(&self.luns[**lun])
                && self.admit_no_vm_on(**lun, &|vm| self.vms[vm].san.iter().all(|it| it.lun != **lun)).is_ok()
        });
        let smallest = fit.min_by_key(|lun| (self.luns[**lun].size, **lun));
        smallest.filter(|_| wanted).map(|lun| Witness::Disk(*lun))
    }

    fn first_database(
        &mut self,
        version: WindowsVersion,
        nodes: &Map<NodeId, HostId>,
        witness: Option<Witness>,
        disks: &[LunId],
    ) -> Database {
        let ids: Vec<NodeId> = nodes.keys().copied().collect();
        let mut database = Database::new(version, &ids, witness, false);
        database.properties = Properties::on(version, self.hardware(nodes.values()));
        for (node, entry) in database.nodes.iter_mut() {
            entry.migrations = self.own_migration_limit(nodes[node]);
        }
        self.cluster_mut().labels.insert(CORE_GROUP, CORE_GROUP_NAME.into());
        for &lun in disks {
            let label = self.name_disk(lun);
            if witness != Some(Witness::Disk(lun)) {
                let id = self.new_group(label);
                let policy = lab_cluster::Policy::of(database.version);
                database.groups.insert(id, Group { policy, ..self.disk_group_of(lun) });
            }
        }
        database
    }

    /// The hardware facts that determine a new cluster's defaults.
    fn hardware<'a>(&self, hosts: impl Iterator<Item = &'a HostId>) -> Hardware {
        let hosts: Vec<&Host> = hosts.map(|host| &self.hosts[*host]).collect();
        Hardware {
            hyper_v: hosts.iter().any(|host| host.features.contains(&Feature::HyperV)),
            memory: hosts.iter().map(|host| host.memory).max().unwrap_or_default(),
        }
    }

    pub(crate) fn new_group(&mut self, label: Name) -> GroupId {
        let group = self.next_group;
        self.cluster_part().next_group.0 += 1;
        self.cluster_mut().labels.insert(group, label);
        group
    }

    /// The new witness disk leaves Available Storage, and the old one goes there. A disk that was not in the cluster
    /// is added under the name that it has on its array.
    pub(crate) fn set_quorum(&mut self, witness: Option<Witness>, disk_only: bool, cx: &mut Cx<'_>) {
        let before = self.ordered_witness();
        if let Some(Witness::Disk(lun)) = witness {
            if !self.clustered(lun) {
                self.name_disk(lun);
                let own = self.luns[lun].name.clone();
                self.cluster_mut().disks.insert(lun, own);
            }
            if let Some(group) = self.disk_group(lun) {
                self.send_order(Order::RemoveGroup(group), cx);
            }
        }
        self.send_wizard_order(Order::SetQuorum { witness, disk_only }, cx);
        if let Some(Witness::Disk(lun)) = before.filter(|before| witness != Some(*before)) {
            self.add_cluster_disk(lun, cx);
        }
    }

    pub(crate) fn admit_enable_csv(&self) -> Result<(), Refusal> {
        let cluster = self.cluster().ok_or(Refusal::NoCluster)?;
        let version = self.database().ok_or(Refusal::ClusterNotAnswering)?.version;
        admit_in_cluster(version, |rules| rules.csv)?;
        if cluster.csv_enabled { Err(Refusal::AlreadySo) } else { Ok(()) }
    }

    pub(crate) fn enable_csv(&mut self, cx: &mut Cx<'_>) {
        self.cluster_mut().csv_enabled = true;
        cx.emit(Event::CsvEnabled);
    }

    /// The group of a disk in Available Storage.
    pub(crate) fn disk_group(&self, lun: LunId) -> Option<GroupId> {
        let groups = &self.database()?.groups;
        groups.iter().find(|(_, group)| group.kind == GroupKind::Disk(lun)).map(|(id, _)| *id)
    }

    /// True if a service has its data on this disk.
    pub fn has_service(&self, lun: LunId) -> bool {
        self.services.values().any(|service| service.spec.storage.contains(&lun))
    }

    /// The disk is in the cluster, and nothing uses it yet.
    fn admit_available(&self, lun: LunId) -> Result<(), Refusal> {
        let name = self.luns[lun].name.clone();
        if [self.configured_witness(), self.ordered_witness()].contains(&Some(Witness::Disk(lun))) {
            return Err(Refusal::DiskIsWitness(name));
        }
        // A disk that was just removed is still in the database.
        if !self.clustered(lun) || self.disk_group(lun).is_none() || self.has_service(lun) {
            return Err(Refusal::DiskNotAvailable(name));
        }
        self.admit_not_passed_through(lun)
    }

    pub(crate) fn admit_disk_for_service(&self, lun: LunId) -> Result<(), Refusal> {
        let disk = self.luns.get(lun).ok_or(Refusal::Gone)?;
        let version = self.database().ok_or(Refusal::ClusterNotAnswering)?.version;
        if self.csvs.values().any(|csv| csv.lun == lun) {
            // S1-17; later versions serve files from a shared volume with a role of another kind.
            let only = lab_cluster::rules(version).csv_needs_enabling;
            let refusal = if only { StorageRefusal::CsvForHyperV } else { StorageRefusal::CsvForScaleOut };
            return Err(refusal(disk.name.clone()).into());
        }
        self.admit_available(lun)?;
        if disk.volume().is_none() {
            return Err(Refusal::DiskNotFormatted(disk.name.clone()));
        }
        Ok(())
    }

    /// No two groups have the same name, not even those that Windows creates by itself (facts: roles §1).
    pub(crate) fn admit_role_name(&self, name: &Name) -> Result<(), Refusal> {
        let cluster = self.cluster().ok_or(Refusal::NoCluster)?;
        let has = |group: &BuiltIn| self.database().is_none_or(|it| it.built_in(*group).is_some());
        let built_in: Vec<Name> = BuiltIn::ALL.into_iter().filter(has).map(|it| it.name().into()).collect();
        crate::limits::admit_name(name, cluster.labels.like(name).into_iter().chain(&built_in))
    }

    pub(crate) fn admit_csv(&self, lun: LunId) -> Result<(), Refusal> {
        let disk = self.luns.get(lun).ok_or(Refusal::Gone)?;
        let cluster = self.cluster().ok_or(Refusal::NoCluster)?;
        let database = self.database().ok_or(Refusal::ClusterNotAnswering)?;
        admit_in_cluster(database.version, |rules| rules.csv)?;
        if !cluster.csv_enabled {
            return Err(Refusal::CsvNotEnabled);
        }
        if self.csvs.values().any(|csv| csv.lun == lun) {
            return Err(Refusal::DiskIsCsv(disk.name.clone()));
        }
        self.admit_available(lun)?;
        admit_file_system(disk, database.version)?;
        if disk.volume().is_some() { Ok(()) } else { Err(Refusal::DiskNotFormatted(disk.name.clone())) }
    }

    pub(crate) fn admit_move_csv(&self, csv: CsvId, to: HostId) -> Result<(), Refusal> {
        let group = self.csvs.get(csv).ok_or(Refusal::Gone)?.group;
        let node = self.node_of(to).ok_or_else(|| Refusal::NotANode(self.host_name(to)))?;
        self.admit_order(&Order::Move { group, to: Some(node), kind: MoveKind::Quick })
    }

    pub(crate) fn move_csv(&mut self, csv: CsvId, to: HostId, cx: &mut Cx<'_>) {
        let (group, node) = (self.csvs[csv].group, self.node_of(to));
        self.send_order(Order::Move { group, to: node, kind: MoveKind::Quick }, cx);
    }

    pub(crate) fn admit_vm_role(&self, vm: VmId) -> Result<(), Refusal> {
        let guest = self.vms.get(vm).ok_or(Refusal::Gone)?;
        if self.cluster().is_none() {
            return Err(Refusal::NoCluster);
        }
        let version = self.database().ok_or(Refusal::ClusterNotAnswering)?.version;
        if guest.group.is_some() {
            return Err(Refusal::VmAlreadyRole(guest.name.clone()));
        }
        if guest.moving.is_some() {
            return Err(Refusal::VmMoving(guest.name.clone()));
        }
        if self.node_of(guest.registered).is_none() {
            return Err(Refusal::NotANode(self.host_name(guest.registered)));
        }
        // S1-54: in 2008 R2 the VM is shut down first; later versions take a running one (facts: roles §3).
        if !host_rules(version).clusters_running_vms && self.vm_instance(vm).is_some() {
            return Err(Refusal::VmNotOff(guest.name.clone()));
        }
        // Only a member can take over a VM that runs on it.
        if let Some(node) = self.vm_instance(vm).and_then(|(host, _)| self.node_of(host)) {
            self.admit_takes_roles(self.database().ok_or(Refusal::ClusterNotAnswering)?, node)?;
        }
        if guest.dvd {
            return Err(Refusal::VmHasLocalMedia(guest.name.clone()));
        }
        self.admit_vm_role_name(&guest.name)?;
        if matches!(guest.home, VmHome::Csv(csv) if self.cluster_of_csv(csv) != Some(self.cluster_id())) {
            return Err(Refusal::VmNotOnClusterStorage(guest.name.clone()));
        }
        // A VM on an ordinary disk joins that disk's group. Any other VM becomes a new role on its node.
        if self.on_cluster_storage(guest) {
            self.admit_new_role_on(guest.registered)
        } else {
            self.admit_role_on_disk(vm)
        }
    }

    /// A VM may have the name of a disk, which is a resource in Windows and a group only in the lab.
    pub fn admit_vm_role_name(&self, name: &Name) -> Result<(), Refusal> {
        let mut disks = self.cluster().into_iter().flat_map(|cluster| cluster.disks.values());
        if disks.any(|disk| disk.is(name.as_str())) { Ok(()) } else { self.admit_role_name(name) }
    }

    /// A new role without a VM or disk, on the first node that takes roles.
    pub(crate) fn new_service_role(&self) -> Box<Group> {
        let node = self
            .database()
            .and_then(|it| it.all_nodes().iter().find(|node| self.admit_takes_roles(it, *node).is_ok()));
        Box::new(Group::new(GroupKind::Service(Vec::new()), node.unwrap_or(NodeId(1))))
    }

    /// A paused node takes no new role (facts: membership §3).
    pub fn admit_new_role_on(&self, host: HostId) -> Result<(), Refusal> {
        let paused = self.database().map_or(NodeSet::EMPTY, Database::paused_nodes);
        match self.node_of(host) {
            Some(node) if paused.contains(node) => Err(Refusal::NodePaused(self.host_name(host))),
            Some(_) | None => Ok(()),
        }
    }

    pub(crate) fn add_vm_role(&mut self, vm: VmId, cx: &mut Cx<'_>) {
        match self.disk_under(vm) {
            Some(lun) => self.add_role_on_disk(vm, lun, cx),
            None => self.add_own_role(vm, cx),
        }
        self.report_memory(self.vms[vm].registered, cx);
        self.watch_hangs(vm, cx);
        // The wizard also refreshes the configuration. If a disk is not ready for the cluster, the user must
        // refresh later.
        if !self.vms[vm].pass_through.is_empty() && self.admit_refresh_vm(vm).is_ok() {
            self.refresh_vm(vm, cx);
        }
    }

    fn add_own_role(&mut self, vm: VmId, cx: &mut Cx<'_>) {
        let runs = self.vm_instance(vm).is_some();
        let guest = &self.vms[vm];
        let owner = self.node_of(guest.registered).expect("the VM's host was admitted as a node");
        let id = self.new_group(guest.name.clone());
        self.set_vm_role(vm, Some(id));
        let mut role = Group::new(GroupKind::Vm(vm, self.vms[vm].memory), owner);
        if !runs {
            role.wanted = Wanted::Offline;
        }
        role.state = if runs { GroupState::Online } else { GroupState::Offline };
        cx.emit_as_cause(Event::VmClustered(vm));
        self.record_role_added(vm, cx);
        self.send_wizard_order(Order::AddGroup(id, Box::new(role)), cx);
    }

    pub(crate) fn admit_witness_share(&self, name: &Name) -> Result<(), Refusal> {
        crate::limits::admit_name(name, self.witness_share().into_iter().map(|share| &share.name))?;
        if self.witness_share().is_some() && self.may_use_share() { Err(Refusal::AlreadySo) } else { Ok(()) }
    }

    /// Whether the share or blob may be the witness now. If not, another can take its place.
    pub fn may_use_share(&self) -> bool {
        self.database().is_none_or(|it| matches!(it.witness, Some(Witness::FileShare | Witness::Cloud)))
    }

    /// Whether a share or blob of this name could replace the present one.
    ///
    /// # Errors
    /// When the name cannot be used, or this version has no such witness.
    pub fn admit_share_name(&self, name: &Name, cloud: bool) -> Result<(), Refusal> {
        let mut after = self.clone();
        crate::limits::admit_name(name, self.witness_share().into_iter().map(|share| &share.name))?;
        after.cluster_part().witness_shares.insert(
            self.focus.cluster,
            WitnessShare { name: name.clone(), cloud, up: true, lock: None, tag: Tag::default() },
        );
        let witness = if cloud { Witness::Cloud } else { Witness::FileShare };
        let database = self.database().ok_or(Refusal::ClusterNotAnswering)?;
        after.admit_quorum(database, Some(witness), false).map_err(|refusal| self.attribute_to_level(refusal))
    }

    /// Checks the requirements for a witness (facts: quorum §4).
    pub(crate) fn admit_quorum(
        &self,
        database: &Database,
        witness: Option<Witness>,
        disk_only: bool,
    ) -> Result<(), Refusal> {
        match witness {
            Some(Witness::Disk(lun)) => {
                self.admit_shared_disk(lun)?;
                let disk = &self.luns[lun];
                admit_file_system(disk, database.version)?;
                if disk.volume_size() < WITNESS_MIN {
                    return Err(Refusal::WitnessTooSmall(disk.name.clone()));
                }
                if self.csvs.values().any(|csv| csv.lun == lun) {
                    return Err(Refusal::DiskIsCsv(disk.name.clone()));
                }
                if disk.volume().is_none() {
                    return Err(Refusal::DiskNotFormatted(disk.name.clone()));
                }
                self.admit_not_passed_through(lun)?;
                if self.has_service(lun) || self.cluster().is_some_and(|it| it.lent.contains_key(&lun)) {
                    return Err(Refusal::DiskNotAvailable(disk.name.clone()));
                }
                match self.vms.iter().find(|(id, _)| self.has_files_on(*id, VmHome::Lun(lun))) {
                    Some((_, vm)) => Err(Refusal::DiskInUse { disk: disk.name.clone(), vm: vm.name.clone() }),
                    None => Ok(()),
                }
            }
            _ if disk_only => Err(Refusal::NoWitness),
            Some(Witness::FileShare | Witness::Cloud) => {
                let cloud = witness == Some(Witness::Cloud);
                let workgroup = self.cluster().into_iter().flat_map(|cluster| cluster.nodes.values());
                if !cloud && workgroup.into_iter().any(|host| !self.hosts[*host].domain) {
                    return Err(ClusterRefusal::ShareInWorkgroup.into());
                }
                if cloud {
                    admit_in_cluster(database.version, |rules| rules.cloud_witness)?;
                }
                let fits = self.witness_share().is_some_and(|share| share.cloud == cloud);
                if fits { Ok(()) } else { Err(Refusal::NoWitnessShare) }
            }
            None => Ok(()),
        }
    }

    /// Names a group of the cluster in focus.
    pub(crate) fn label_group(&mut self, group: GroupId, name: Name) {
        self.cluster_mut().labels.insert(group, name);
    }

    pub(crate) fn skip_cluster_id(&mut self) {
        self.cluster_part().clusters.skip();
    }

    pub(crate) fn skip_group_id(&mut self) {
        if self.cluster().is_some() {
            self.cluster_part().next_group.0 += 1;
        }
    }
}

/// A shared volume or a witness may be ReFS from 2012 R2 on.
fn admit_file_system(disk: &Lun, version: WindowsVersion) -> Result<(), Refusal> {
    if disk.is_refs() {
        crate::version_checks::admit_on_host(version, |rules| rules.refs_in_clusters)
    } else {
        Ok(())
    }
}
