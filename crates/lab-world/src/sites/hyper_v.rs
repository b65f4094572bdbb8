//! Hyper-V Replica among hosts, clusters and VMs: who reaches which receiver, and the VMs that it creates.

use lab_cluster::Order as ClusterOrder;
use lab_units::map::Map;
use lab_units::{Bytes, ClusterId, HostId, Name, ServiceId, VmId};

use super::refusal::{
    BROKER, KERBEROS, NO_CONNECTION, NO_DISK, NO_FOLDER, NO_ROUTE, NOT_AUTHORIZED, SAME_SERVER, VERSION,
};
use super::{Action, Contact, Disks, Pair, PairId, Reach, ReceiverId, Replication, Rules, Server, Settings};
use crate::command::Feature;
use crate::event::VmStop;
use crate::limits::{Limit, admit_count};
use crate::refusal::UpkeepRefusal;
use crate::service::ProcessState;
use crate::state::Power;
use crate::upkeep::Upkeep;
use crate::upkeep::edit::{Edit, HostEdit, Owner, Stored};
use crate::world::{Cx, World};
use crate::{Command, Refusal};

/// The firewall rule that lets primaries reach a receiver. It opens whichever port the receiver has.
pub const LISTENER_RULE: &str = "Hyper-V Replica HTTP Listener (TCP-In)";
/// Under its display name, a rule is stored as its direction, protocol, ports and name, separated by spaces.
pub const FIREWALL_RULE: &str = "FirewallRule";
/// `True` or `False`, once a rule was enabled or disabled.
pub const FIREWALL_RULE_ENABLED: &str = "FirewallRuleEnabled";

/// The space for logs on a host's own disk, whose size the lab does not model.
const UNLIMITED: Bytes = Bytes::gib(1 << 20);

/// The command that lets primaries through a host's firewall.
pub fn enable_listener_rule(host: HostId) -> Command {
    let rule = Stored { part: LISTENER_RULE.into(), key: FIREWALL_RULE_ENABLED.into(), value: "True".into() };
    Command::Upkeep(Upkeep::Edit(Edit::Host(host, HostEdit::Store(rule))))
}

impl World {
    pub fn receiver_id(&self, host: HostId) -> ReceiverId {
        self.cluster_of(host).map_or(ReceiverId::Host(host), ReceiverId::Cluster)
    }

    /// The Replica Broker of a cluster.
    pub fn broker_of(&self, cluster: ClusterId) -> Option<ServiceId> {
        self.replication()?
            .brokers
            .iter()
            .copied()
            .find(|role| self.cluster_of_service(*role) == Some(cluster))
    }

    /// The name under which a host takes part in replication: that of its cluster's broker, or else its own.
    pub fn replication_name(&self, host: HostId) -> String {
        let broker = self.cluster_of(host).and_then(|it| self.broker_of(it));
        let name = broker.map_or_else(|| self.host_name(host), |role| self.services[role].spec.name.clone());
        format!("{name}.{}", self.domain_name())
    }

    pub(super) fn cluster_of_service(&self, role: ServiceId) -> Option<ClusterId> {
        self.cluster_of_group(self.services.get(role)?.group?)
    }

    fn replica_rules(&self, host: HostId) -> Result<Rules, Refusal> {
        let machine = self.admit_has_feature(host, Feature::HyperV)?;
        let rules = Rules::of(machine.version);
        if !rules.has_hyper_v_replica {
            VERSION.with("Hyper-V Replica needs Windows Server 2012 or later.".into())?;
        }
        Ok(rules)
    }

    pub(super) fn admit_broker(&self, model: &Replication, role: ServiceId) -> Result<(), Refusal> {
        let cluster = self.cluster_of_service(role).ok_or(Refusal::NoSuchRole)?;
        self.replica_rules(self.about(Some(cluster)).answering().ok_or(Refusal::ClusterNotAnswering)?)?;
        match model.brokers.iter().find(|it| self.cluster_of_service(**it) == Some(cluster)) {
            Some(known) => Ok(super::refusal::ALREADY.with(format!(
                "{} is already the cluster's Replica Broker.",
                self.services[*known].spec.name
            ))?),
            None => Ok(()),
        }
    }

    /// Checks that a host can be set up as a receiver, and store replicas in this folder.
    pub(super) fn admit_receiver(
        &self,
        model: &Replication,
        host: HostId,
        folder: Option<&Name>,
    ) -> Result<ReceiverId, Refusal> {
        self.replica_rules(host)?;
        self.admit_has_broker(model, host, false)?;
        folder.map_or(Ok(()), |folder| self.admit_replica_folder(host, folder))?;
        Ok(self.receiver_id(host))
    }

    fn admit_replica_folder(&self, host: HostId, folder: &Name) -> Result<(), Refusal> {
        let home = self.home_of(host, &replica_path(folder))?;
        if self.cluster_of(host).is_some() && !self.shared_home(home) {
            NO_FOLDER.with(format!("'{folder}' is not on storage that all nodes share."))?;
        }
        Ok(())
    }

    /// A node needs a broker in its cluster (facts: replication H4).
    fn admit_has_broker(
        &self,
        model: &Replication,
        host: HostId,
        must_run: bool,
    ) -> Result<(), super::Refusal> {
        let Some(cluster) = self.cluster_of(host) else { return Ok(()) };
        let runs =
            |role: ServiceId| self.services[role].processes.values().any(|it| *it == ProcessState::Running);
        let name = &self.clusters[cluster].name;
        match model.brokers.iter().find(|role| self.cluster_of_service(**role) == Some(cluster)) {
            None => BROKER.with(format!("The cluster {name} has no Replica Broker.")),
            Some(role) if must_run && !runs(*role) => {
                BROKER.with(format!("The Replica Broker of {name} is not online."))
            }
            Some(_) => Ok(()),
        }
    }

    pub(super) fn opens_port(&self, host: HostId, port: u32) -> bool {
        let state = |rule: &str| self.stored(Owner::Host(host), rule, FIREWALL_RULE_ENABLED);
        let allows = |rule: &str| match rule.split(' ').collect::<Vec<_>>()[..] {
            ["Inbound", protocol, ports, ..] => {
                !protocol.eq_ignore_ascii_case("UDP")
                    && ports.split(',').any(|it| it == "Any" || it.parse() == Ok(port))
            }
            _ => false,
        };
        let mut rules = self.all_stored(Owner::Host(host)).filter(|it| it.key.is(FIREWALL_RULE));
        state(LISTENER_RULE) == Some("True")
            || rules.any(|it| allows(it.value.as_str()) && state(it.part.as_str()) != Some("False"))
    }

    /// Connects as a primary would, and returns the folder for its replicas (facts: replication H2 to H4, L2).
    pub(super) fn connect_to_receiver(
        &self,
        model: &Replication,
        from: HostId,
        to: HostId,
        port: u32,
    ) -> Result<Name, super::Refusal> {
        let name = self.host_name(to);
        let has_path =
            self.runs_windows(from) && self.runs_windows(to) && self.network_between(from, to).is_some();
        if !has_path || !self.opens_port(to, port) {
            let kind = if has_path { &NO_CONNECTION } else { &NO_ROUTE };
            return kind
                .with(format!("No connection to {name} could be established on port {port} (0x00002EFD)."));
        }
        self.admit_has_broker(model, from, false)?;
        self.admit_has_broker(model, to, true)?;
        let folder = model
            .receiver(self.receiver_id(to))
            .folder_for(&name, port, &self.replication_name(from))?
            .clone();
        let signs_in = |host: HostId| {
            self.hosts[host].domain
                && !self.hosts[host].is_skewed()
                && self.has_directory(self.cluster_of(host))
        };
        if !signs_in(from) || !signs_in(to) {
            return KERBEROS.with(format!("Kerberos authentication with {name} failed (0x00002EFE)."));
        }
        Ok(folder)
    }

    /// The host that would receive a new replica from this one, and its folder. A broker picks the node with the fewest VMs.
    pub fn find_receiver(&self, from: HostId, server: Server, port: u32) -> Result<(HostId, Name), Refusal> {
        self.find_receiver_in(self.replication().unwrap_or(&Replication::default()), from, server, port)
    }

    fn find_receiver_in(
        &self,
        model: &Replication,
        from: HostId,
        server: Server,
        port: u32,
    ) -> Result<(HostId, Name), Refusal> {
        let to = match server {
            Server::Host(host) if self.cluster_of(host).is_some() => BROKER.with(format!(
                "{} is a cluster node, and receives replicas only through a broker.",
                self.host_name(host)
            ))?,
            Server::Host(host) => self.hosts.contains(host).then_some(host).ok_or(Refusal::Gone)?,
            Server::Broker(role) => {
                let cluster = self
                    .cluster_of_service(role)
                    .filter(|_| model.brokers.contains(&role))
                    .ok_or(Refusal::Gone)?;
                let burden = |host: &HostId| {
                    (
                        self.hosts[*host].service().is_none(),
                        self.vms.values().filter(|vm| vm.registered == *host).count(),
                    )
                };
                self.clusters[cluster].nodes.values().copied().min_by_key(burden).ok_or(Refusal::Gone)?
            }
        };
        Ok((to, self.connect_to_receiver(model, from, to, port)?))
    }

    pub(super) fn place_for_replica(
        &self,
        model: &Replication,
        id: VmId,
        server: Server,
        port: u32,
    ) -> Result<(HostId, Name), Refusal> {
        let (vm, from) = (&self.vms[id], self.vm_place(id));
        let (to, folder) = self.find_receiver_in(model, from, server, port)?;
        self.replica_rules(to)?;
        let is_there = |other| self.receiver_id(self.vm_place(other)) == self.receiver_id(to);
        if self.vms.iter().any(|(other, it)| it.name.is(vm.name.as_str()) && is_there(other)) {
            SAME_SERVER.with(format!("{} already has a VM named {}.", self.replication_name(to), vm.name))?;
        }
        if !self.runs_version(to, vm.config.version) {
            return Err(UpkeepRefusal::VersionNotSupported(vm.name.clone(), self.host_name(to)).into());
        }
        self.admit_replica_folder(to, &folder)?;
        if let Some(cluster) = self.cluster_of(to) {
            self.about(Some(cluster)).admit_vm_role_name(&vm.name)?;
        }
        Ok((to, folder))
    }

    pub(super) fn enable_replication(
        &self,
        model: &mut Replication,
        id: VmId,
        server: Server,
        settings: Settings,
        excluded: &[Name],
    ) -> Result<(), Refusal> {
        let (vm, from) = (self.admit_vm_settings(id)?, self.vm_place(id));
        let rules = self.replica_rules(from)?;
        settings.check(rules)?;
        if model.receiving(id).is_some() && !rules.has_other_intervals {
            VERSION.with("Extended replication needs Windows Server 2012 R2 or later.".into())?;
        }
        admit_count(self.vms.len(), Limit::VMS)?;
        let drives = self.vm_drives(id);
        let is_optional =
            |path: &&Name| drives.iter().any(|it| !it.is_system && it.file.path.is(path.as_str()));
        if let Some(path) = excluded.iter().find(|path| !is_optional(path)) {
            NO_DISK.with(format!("'{path}' is not a data disk of {}.", vm.name))?;
        }
        let mut disks = Disks { excluded: excluded.to_vec(), ..Disks::default() };
        for drive in drives.iter().filter(|it| !excluded.iter().any(|path| it.file.path.is(path.as_str()))) {
            let (data, padding) = self.data_and_padding(drive);
            (disks.size, disks.data) = (disks.size + drive.file.size, disks.data + data);
            disks.padding += padding;
        }
        if let Some(upstream) = model.receiving(id) {
            disks = Disks { excluded: disks.excluded, ..upstream.disks };
        }
        let before = model.clone();
        // The next report completes the contact.
        let contact = Contact {
            from,
            to: from,
            is_sender_up: false,
            suspends_transfer: false,
            is_primary_off: false,
            reach: Reach::Open,
            room: UNLIMITED,
        };
        model.enable(&vm.name, [id, self.vms.next_id()], disks, settings, contact)?;
        self.place_for_replica(&before, id, server, settings.port).map(drop)
    }

    /// A replica is off and disconnected. In a cluster it is highly available (facts: replication H4, H5).
    pub(super) fn create_replica(&mut self, primary: VmId, host: HostId, folder: &Name, cx: &mut Cx<'_>) {
        let replica =
            self.add_copy_of_vm(primary, self.vms[primary].name.clone(), host, replica_path(folder), cx);
        self.share_identity(replica, primary);
        if let Some(cluster) = self.cluster_of(host) {
            self.with_focus(Some(cluster), |world| world.add_vm_role(replica, cx));
        }
    }

    pub(super) fn admit_start_of_copy(&self, vm: VmId) -> Result<(), Refusal> {
        Ok(self.model().check_start(vm, &self.vms[vm].name)?)
    }

    pub(super) fn apply_vm_action(
        &self,
        model: &mut Replication,
        id: VmId,
        is_extended: bool,
        action: &Action,
    ) -> Result<(), Refusal> {
        let (vm, host) = (self.admit_vm_settings(id)?, self.vm_place(id));
        let before = model.pair_for(id, is_extended, action).map(|it| it.0.clone());
        model.act(id, &vm.name, is_extended, action, self.vms.next_id())?;
        let Some(pair) = before else { return Ok(()) };
        match action {
            Action::Set(settings) => settings.check(self.replica_rules(host)?)?,
            Action::StartInitialCopy(_) | Action::Resynchronize | Action::Prepare
                if self.vms.contains(pair.replica) =>
            {
                self.connect_to_receiver(model, host, self.vm_place(pair.replica), pair.settings.port)?;
            }
            Action::TestFailover(_) => {
                admit_count(self.vms.len(), Limit::VMS)?;
                self.home_of(host, &vm.path)?;
            }
            Action::CancelFailover if id == pair.replica => match pair.test {
                Some(test) if self.vms[test].group.is_some() || self.vms[test].guest.is_some() => {
                    self.admit_remove_vm(test)?
                }
                test => self.admit_not_moving(test.unwrap_or(id))?,
            },
            Action::SetFailoverAddress(address) => {
                crate::network::connectivity::admit_address(address.as_str(), false)?
            }
            Action::Reverse => {
                let to = self.vm_place(pair.primary);
                let port = model.receiver(self.receiver_id(to)).listener.port;
                self.connect_to_receiver(model, host, to, port)?;
                model.set_port(id, port);
            }
            _ => (),
        }
        Ok(())
    }

    /// Creates, prepares or stops the VMs of a failover. `before` is the model before the action.
    pub(super) fn follow_vm_action(
        &mut self,
        before: &Replication,
        vm: VmId,
        action: &Action,
        cx: &mut Cx<'_>,
    ) {
        let Some(pair) = before.receiving(vm) else { return };
        match (action, pair.test) {
            (Action::TestFailover(_), _) => {
                const SUFFIX: &str = " - Test";
                let stem: String =
                    self.vms[vm].name.as_str().chars().take(Name::MAX_CHARS - SUFFIX.len()).collect();
                self.add_copy_of_vm(
                    vm,
                    (stem + SUFFIX).into(),
                    self.vm_place(vm),
                    self.vms[vm].path.clone(),
                    cx,
                );
            }
            (Action::FailOver(_), _) => {
                let former = before.active_copy(vm);
                self.redirect_users(former, vm, pair.failover_address.is_some());
                if let Some(load) =
                    self.vms.get(former).map(|it| it.disk_load).filter(|it| *it != self.vms[vm].disk_load)
                {
                    self.set_disk_load(vm, load, cx);
                }
            }
            (Action::CancelFailover, Some(test)) => {
                self.turn_off_at_once(test, cx);
                self.remove_vm(test, cx);
            }
            (Action::CancelFailover, None) if pair.failover.is_some() => self.turn_off_at_once(vm, cx),
            _ => (),
        }
    }

    fn turn_off_at_once(&mut self, vm: VmId, cx: &mut Cx<'_>) {
        self.with_focus(self.cluster_of_vm(vm), |world| {
            world.stop_everywhere(vm, VmStop::TurnedOff, cx);
            world.vms[vm]
                .group
                .into_iter()
                .for_each(|role| world.send_order(ClusterOrder::Offline(role), cx));
        });
    }

    /// Many pairs share their hosts and volumes, so each of those is examined once.
    pub(super) fn contacts_of_pairs(
        &self,
        model: &Replication,
        host_running: &dyn Fn(VmId) -> Option<HostId>,
    ) -> Vec<(PairId, Contact)> {
        let (mut reaches, mut opens, mut rooms) = (Map::new(), Map::new(), Map::new());
        let mut contact_of = |pair: &Pair| {
            let place = |vm| {
                Some((self.vms.get(vm)?.home, host_running(vm).unwrap_or_else(|| self.place_while_off(vm))))
            };
            let (primary, replica) = (place(pair.primary), place(pair.replica));
            let (from, to) =
                (primary.map_or(pair.contact.from, |it| it.1), replica.map_or(pair.contact.to, |it| it.1));
            let mut has_files = |(home, host)| {
                *opens
                    .entry((home, host))
                    .or_insert_with(|| self.runs_windows(host) && self.may_open(host, home))
            };
            let (is_sender_up, has_replica_files) =
                (primary.is_some_and(&mut has_files), replica.is_none_or(has_files));
            let port = pair.settings.port;
            let reach = *reaches.entry((from, to, port)).or_insert_with(|| {
                match self.connect_to_receiver(model, from, to, port) {
                    Ok(_) => Reach::Open,
                    Err(refusal) if refusal.is(&KERBEROS) || refusal.is(&NOT_AUTHORIZED) => Reach::Rejected,
                    Err(_) => Reach::Unreachable,
                }
            });
            let volume = primary.and_then(|(home, _)| self.lun_at(home));
            let suspends = |it: &crate::state::Host| {
                it.power == Power::ShuttingDown && Rules::of(it.version).suspends_at_shutdown
            };
            Contact {
                from,
                to,
                is_sender_up,
                suspends_transfer: self.hosts.get(from).is_some_and(suspends),
                is_primary_off: self
                    .vms
                    .get(pair.primary)
                    .is_none_or(|it| it.saved.is_none() && host_running(pair.primary).is_none()),
                reach: if has_replica_files { reach } else { Reach::Unreachable },
                room: volume
                    .map_or(UNLIMITED, |lun| *rooms.entry(lun).or_insert_with(|| self.free_space(lun))),
            }
        };
        model.pairs().map(|pair| (pair.id, contact_of(pair))).collect()
    }
}

fn replica_path(folder: &Name) -> Name {
    format!(r"{}\Hyper-V Replica", folder.as_str().trim_end_matches('\\')).into()
}
