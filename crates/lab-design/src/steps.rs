//! The commands that lead from the empty rack to a design. Ids follow the order of the design's lists.

use std::collections::BTreeSet;

use lab_cluster::settings::table::PROCESSOR_COUNT;
use lab_cluster::{
    CORE_GROUP, DomainChange, DomainKind, MoveKind, Order, Property, RuleChange, Witness, host_rules, rules,
};
use lab_session::{Session, Start};
use lab_text::abridged_list;
use lab_units::{BitsPerSec, Bytes, HostId, LunId, NetworkId, NicId, NodeId, VmId};
use lab_world::admin::Admin;
use lab_world::command::{
    Edition, Feature, HostSpec, NetworkSpec, NicSpec, SwitchKind, SwitchSpec, VmAction, VmSpec,
};
use lab_world::fault::{Fault, FaultTarget};
use lab_world::guest_os::GuestCommand;
use lab_world::preset::{Next, Tier, WitnessKind};
use lab_world::rates::Rates;
use lab_world::state::NetworkRole;
use lab_world::transport::Transport;
use lab_world::upkeep::edit::{DiskFile, DiskFormat, Edit, FileEdit, HostEdit, Stored, VmEdit};
use lab_world::upkeep::{Upkeep, VmChange};
use lab_world::{Command, World};

use crate::Step::{self, May, Must};
use crate::design::{Design, Network, Node, Vm};
use crate::dynamic_memory::START;
use crate::{Building, policy};

/// The virtual switch of a node that names none.
pub const SWITCH: &str = "VM switch";
/// Seconds in which a change is stored and the votes settle.
pub(crate) const SETTLE: u64 = 30;
/// Seconds in which a host restarts.
pub(crate) const RESTART: u64 = 90;
/// Seconds in which the cluster notices that its witness has failed, and takes its vote.
const WITNESS_NOTICED: u64 = 300;
/// Seconds in which an upgraded node restarts and joins again.
const UPGRADE: u64 = 300;
/// The database stores changes one at a time, so the build waits after each batch of this size.
const BATCH: usize = 64;
/// A VM with more processors must be of generation 2 (facts: versions).
const MOST_IN_GENERATION_1: u32 = 64;

const BANDWIDTH: BitsPerSec = BitsPerSec::giga(10);
/// How often the build waits for a service before it gives up.
const MOST_WAITS: u32 = 500;

type Stage = fn(&Design, &World) -> Vec<Step>;

pub fn add_network_command(name: &str, subnet: &str) -> Command {
    network_command(name, subnet, BANDWIDTH)
}

pub(crate) fn network_command(name: &str, subnet: &str, bandwidth: BitsPerSec) -> Command {
    Command::AddNetwork(NetworkSpec {
        name: name.into(),
        subnet: subnet.into(),
        bandwidth,
        latency_nanos: 100_000,
        loss_permille: 0,
    })
}

pub fn add_nic_command(host: HostId, network: NetworkId, name: &str) -> Command {
    Command::AddNic(NicSpec { host, network, name: name.into(), address: None, client: true, sharing: true })
}

fn order_step(order: Order) -> Step {
    May(Command::Cluster(order))
}

fn node(index: u32) -> NodeId {
    NodeId(index + 1)
}

fn inject_step(name: &'static str, target: FaultTarget) -> Step {
    May(Command::Inject(Fault { name, target }))
}

pub(crate) fn rename_disk(lun: LunId, name: lab_units::Name) -> Step {
    Step::then(move |world| {
        let differs = world.cluster().and_then(|cluster| cluster.disks.get(&lun)) != Some(&name);
        differs.then_some(May(Command::RenameDisk { lun, name })).into_iter().collect()
    })
}

/// A subnet whose VLANs differ is down without a fault, and comes back once they are corrected.
fn is_silent(world: &World, network: NetworkId) -> bool {
    let reaches_another = |from| world.hosts.ids().any(|to| to != from && world.path(from, to, network));
    world.is_carried(network) && !world.hosts.ids().any(reaches_another)
}

pub(crate) fn start_command(world: &World, vm: VmId) -> Command {
    match world.vms[vm].group {
        Some(group) => Command::Cluster(Order::Online(group)),
        None => Command::Vm { vm, action: VmAction::Start },
    }
}

/// Waits after each batch of items.
pub(crate) fn paced<S: IntoIterator<Item = Step>>(
    items: impl IntoIterator<Item = S>,
) -> impl Iterator<Item = Step> {
    (1..).zip(items).flat_map(|(count, steps): (usize, S)| {
        steps.into_iter().chain(count.is_multiple_of(BATCH).then(|| Step::wait(1)))
    })
}

fn set_transport(transport: Transport) -> Step {
    Step::then(move |world| {
        let others = world.hosts.iter().filter(|(_, it)| it.transport != transport);
        others.map(|(host, _)| May(Command::SetTransport { host, transport })).collect()
    })
}

/// The rest of a service's plan, after `given` commands and `waits` waits.
fn add_service(tier: Tier, given: usize, waits: u32) -> Step {
    Step::then(move |world| match tier.next(world, given) {
        Next::Do(commands) => {
            let rest = add_service(tier, given + commands.len(), waits);
            commands.into_iter().map(Must).chain([rest]).collect()
        }
        Next::Wait(_) if waits < MOST_WAITS => vec![Step::wait(5), add_service(tier, given, waits + 1)],
        Next::Wait(_) => {
            vec![Step::Refuse("The lab cannot be built with these values: a service does not start.")]
        }
        Next::Done => vec![Step::wait(SETTLE)],
    })
}

impl Design {
    /// Starts to build the lab. The preset of `start` must be an empty rack.
    pub fn begin(self, start: Start) -> Building {
        Building::new(Session::new(start), self.into_steps())
    }

    /// The first step adds the networks and the hosts.
    pub(crate) fn into_steps(mut self) -> Vec<Step> {
        self.add_storage_networks();
        if self.builds_pool() {
            self.complete_pool();
        }
        let mut stages: Vec<Stage> = vec![
            Self::add_hosts,
            Self::add_storage,
            Self::create_cluster,
            Self::set_quorum,
            Self::set_properties,
            Self::add_sites_and_pool,
            |it, world| {
                [Self::move_to_owners, Self::reserve_memory].iter().flat_map(|part| part(it, world)).collect()
            },
            Self::add_vms,
            Self::start_roles,
            |it, world| {
                [Self::fill_volumes, Self::break_what_is_broken]
                    .iter()
                    .flat_map(|part| part(it, world))
                    .collect()
            },
            Self::match_current_votes,
        ];
        if !self.settings.cabling.is_empty() {
            stages.splice(1..1, [Self::add_teams as Stage, Self::add_adapters]);
        }
        if self.settings.is_standalone {
            stages = vec![Self::add_hosts, Self::add_storage];
        }
        let services: Vec<Step> =
            self.settings.services.iter().map(|it| add_service(it.clone(), 0, 0)).collect();
        // The waits of the build are made for the default rates.
        let rates = self.settings.rates.commands_from(&Rates::DEFAULT).into_iter().map(Must);
        let design = std::rc::Rc::new(self);
        let steps = stages.into_iter().flat_map(|stage| {
            let design = design.clone();
            [Step::then(move |world| stage(&design, world)), Step::wait(SETTLE)]
        });
        steps.chain(services).chain(rates).collect()
    }

    pub(crate) fn hosts(&self) -> Vec<HostId> {
        (0..self.nodes.len() as u32).map(HostId).collect()
    }

    /// The networks on which each host has an adapter of its own.
    fn plain_networks(&self) -> &[Network] {
        if self.settings.cabling.is_empty() { &self.networks } else { &[] }
    }

    fn add_hosts(&self, _: &World) -> Vec<Step> {
        let mut commands: Vec<Command> = self
            .plain_networks()
            .iter()
            .map(|it| network_command(&it.name, &it.subnet, it.bandwidth.unwrap_or(BANDWIDTH)))
            .collect();
        for (host, node) in (0..).map(HostId).zip(&self.nodes) {
            commands.extend(self.host_commands(host, node));
            commands.push(Command::Restart(host));
        }
        commands.into_iter().map(Must).chain([Step::wait(RESTART)]).collect()
    }

    /// The host needs a restart afterwards.
    pub(crate) fn host_commands(&self, host: HostId, node: &Node) -> Vec<Command> {
        // A count that the files do not give must keep no VM from a node.
        let ample = self.vms.iter().filter_map(|it| it.processors).fold(32, u32::max);
        let mut commands = vec![Command::AddHost(HostSpec {
            name: node.name.as_str().into(),
            version: self.version,
            edition: Edition::Datacenter,
            processor: node.processor.clone().unwrap_or_else(|| "Xeon Gold 6226".into()),
            stepping: 7,
            cores: node.logical_processors().unwrap_or(ample).min(host_rules(self.version).processors),
            memory: node.memory,
        })];
        commands.extend(
            (0..).zip(self.plain_networks()).map(|(id, it)| add_nic_command(host, NetworkId(id), &it.name)),
        );
        commands.extend(
            [Feature::HyperV, Feature::FailoverClustering]
                .map(|feature| Command::InstallFeature { host, feature }),
        );
        commands.extend(
            self.needs_mpio().then_some(Command::InstallFeature { host, feature: Feature::MultipathIo }),
        );
        commands
    }

    fn create_cluster(&self, world: &World) -> Vec<Step> {
        let is_up = |index: &u32| !self.settings.down_networks.contains(index);
        let public = (0..)
            .zip(&self.networks)
            .find(|(index, it)| it.role == NetworkRole::ClusterAndClient && is_up(index));
        let public = public.map_or(0, |(index, _)| index);
        let switch = |host: HostId| {
            let nic = NicId(host.0 * self.networks.len() as u32 + public);
            Must(Command::AddSwitch(SwitchSpec {
                host,
                name: self.nodes[host.0 as usize].switch.clone().unwrap_or_else(|| SWITCH.into()),
                kind: SwitchKind::External(nic),
            }))
        };
        let mut steps: Vec<Step> = match self.settings.cabling.is_empty() {
            true => self.hosts().into_iter().map(switch).collect(),
            false => self.add_missing_switches(world, self.network_id(world, public)),
        };
        steps.extend([
            Must(Command::CreateCluster { name: self.name.clone(), hosts: self.hosts(), no_storage: true }),
            Step::wait(60),
            Must(Command::EnableCsv),
        ]);
        steps.extend((0..).zip(&self.networks).map(|(index, it)| {
            May(Command::SetNetworkRole { network: self.network_id(world, index), role: it.role })
        }));
        steps.extend(self.name_networks(world));
        steps.extend(self.settings.limits.iter().cloned().map(May));
        steps.extend(self.settings.transport.map(set_transport));
        if self.builds_pool() || !self.has_csvs() {
            return steps;
        }
        // Rename each disk before adding the next, whose default name might collide with the wanted one.
        for (lun, volume) in (0..).map(LunId).zip(&self.volumes) {
            steps.extend([
                Must(Command::AddClusterDisk(lun)),
                Step::wait(15),
                rename_disk(lun, volume.name.as_str().into()),
                Must(Command::AddCsv(lun)),
            ]);
        }
        steps
    }

    fn set_quorum(&self, _: &World) -> Vec<Step> {
        let witness = match self.witness {
            WitnessKind::None => return Vec::new(),
            WitnessKind::Disk | WitnessKind::DiskOnly => Witness::Disk(LunId(self.volumes.len() as u32)),
            WitnessKind::FileShare => Witness::FileShare,
            WitnessKind::Cloud => Witness::Cloud,
        };
        let name = self.settings.share.clone().unwrap_or_else(|| "Witness".into());
        let share = (!matches!(witness, Witness::Disk(_)))
            .then_some(Command::AddWitnessShare { name, cloud: witness == Witness::Cloud });
        let set =
            Order::SetQuorum { witness: Some(witness), disk_only: self.witness == WitnessKind::DiskOnly };
        share.into_iter().chain([Command::Cluster(set)]).map(Must).collect()
    }

    fn set_properties(&self, world: &World) -> Vec<Step> {
        let (settings, rules) = (&self.settings, rules(self.version));
        let changed =
            settings.properties.iter().copied().chain(self.limit_of_hosts()).filter(|(property, value)| {
                world.database().is_some_and(|it| it.properties.get(*property) != *value)
            });
        let mut orders: Vec<Order> =
            changed.map(|(property, value)| Order::SetProperty(property, value)).collect();
        orders.extend(
            (settings.has_fixed_votes && rules.dynamic_quorum).then_some(Order::SetDynamicQuorum(false)),
        );
        orders.extend(settings.loses_tie.map(|index| Order::SetLowerPriority(Some(node(index)))));
        for (id, it) in (0..).map(node).zip(&self.nodes) {
            orders.extend(it.has_no_vote.then_some(Order::SetNodeWeight(id, 0)));
            orders.extend(
                it.migrations
                    .filter(|_| {
                        rules.queues_migrations && self.version < Property::MaximumParallelMigrations.since()
                    })
                    .map(|limit| Order::SetMigrationLimit(id, limit)),
            );
        }
        let orders = orders.into_iter().flat_map(|it| [order_step(it), Step::wait(2)]);
        self.upgrade_nodes().chain(orders).chain(self.choose_migration_networks(world)).collect()
    }

    /// The cluster's limit overrides those of its hosts, so theirs show it if the files do not.
    fn limit_of_hosts(&self) -> Option<(Property, u32)> {
        let property = Property::MaximumParallelMigrations;
        let is_open =
            self.version >= property.since() && self.settings.properties.iter().all(|it| it.0 != property);
        is_open.then_some((property, self.nodes.iter().filter_map(|it| it.migrations).min()?))
    }

    /// A cluster cannot be created from mixed versions.
    fn upgrade_nodes(&self) -> impl Iterator<Item = Step> {
        let newer = (0..).zip(&self.nodes).filter_map(|(index, it)| Some((index, it.version?)));
        newer.filter(|(_, version)| *version != self.version).flat_map(|(index, version)| {
            [
                order_step(Order::Pause { node: node(index), drain: false }),
                Step::wait(SETTLE),
                May(Command::Upkeep(Upkeep::Upgrade(HostId(index), version))),
                Step::wait(UPGRADE),
                order_step(Order::Resume(node(index))),
                Step::wait(SETTLE),
            ]
        })
    }

    fn choose_migration_networks(&self, world: &World) -> Option<Step> {
        let mut chosen = Vec::new();
        for name in &self.settings.migration_networks {
            let Some(index) = self.networks.iter().position(|it| it.name.eq_ignore_ascii_case(name)) else {
                return Some(Step::Note(format!(
                    "There is no network {name}, so the cluster chooses those for live migration."
                )));
            };
            chosen.extend(world.switches_merged_with(self.network_id(world, index as u32)));
        }
        let is_used = |id: &NetworkId| world.cluster_networks().any(|it| it == *id);
        // Without any network that it uses, the real cluster cannot migrate either.
        if chosen.iter().any(is_used) {
            chosen.retain(is_used);
        }
        let is_usual = world.migration_networks() == chosen;
        (!is_usual && !chosen.is_empty()).then_some(May(Command::SetMigrationNetworks(chosen)))
    }

    fn add_sites_and_pool(&self, _: &World) -> Vec<Step> {
        let mut steps = self.assign_sites();
        if self.builds_pool() {
            steps.extend(self.add_pool());
            // Enabling the pool switches the balancer off.
            if self.settings.properties.contains(&(Property::CsvBalancer, 1)) {
                steps.extend([order_step(Order::SetProperty(Property::CsvBalancer, 1)), Step::wait(1)]);
            }
        }
        steps
    }

    fn assign_sites(&self) -> Vec<Step> {
        let mut changes = Vec::new();
        for (index, it) in self.nodes.iter().enumerate() {
            let Some(site) = &it.site else { continue };
            if self.nodes[..index].iter().all(|earlier| earlier.site != it.site) {
                changes.push(DomainChange::Create(site.clone(), DomainKind::Site));
            }
            changes.push(DomainChange::Assign(node(index as u32), Some(site.clone())));
        }
        changes.extend(
            self.settings.preferred_site.clone().map(|site| DomainChange::Prefer(CORE_GROUP, Some(site))),
        );
        changes
            .into_iter()
            .flat_map(|change| [order_step(Order::ChangeDomain(change)), Step::wait(1)])
            .collect()
    }

    fn move_to_owners(&self, world: &World) -> Vec<Step> {
        let volumes = world.csvs.ids().zip(&self.volumes);
        let volumes = volumes.filter(|(csv, it)| world.csvs[*csv].coordinator != Some(HostId(it.owner)));
        let core = self.settings.core_owner.filter(|index| {
            world.database().and_then(|it| it.groups.get(&CORE_GROUP)).map(|core| core.owner)
                != Some(node(*index))
        });
        let core = core.map(|index| {
            order_step(Order::Move { group: CORE_GROUP, to: Some(node(index)), kind: MoveKind::Quick })
        });
        volumes.map(|(csv, it)| May(Command::MoveCsv { csv, to: HostId(it.owner) })).chain(core).collect()
    }

    /// Making a running VM a role takes one change of the database instead of several, which counts in a large lab.
    fn starts_vms_first(&self) -> bool {
        self.vms.len() > BATCH
            && host_rules(self.version).clusters_running_vms
            && !self.vms.iter().any(Vm::has_shrunk)
    }

    fn add_vms(&self, world: &World) -> Vec<Step> {
        let (starts_first, largest_disk) = (self.starts_vms_first(), host_rules(self.version).virtual_disk);
        let add = |(vm, it): (VmId, &Vm)| {
            let spec = VmSpec {
                host: HostId(it.owner),
                name: it.name.as_str().into(),
                memory: it.startup_memory(),
                path: (!it.is_local).then(|| self.volume_path(world, it.volume).into()),
                vhd: it.disk.map(|size| size.clamp(Bytes::mib(1), largest_disk)),
                switch: it.network.switch_on(world, HostId(it.owner)),
            };
            let network = it.network.steps(vm, spec.switch.is_some());
            let start =
                (!it.is_off && starts_first).then_some(May(Command::Vm { vm, action: VmAction::Start }));
            let role = (!it.is_unclustered).then_some(May(Command::AddVmRole(vm)));
            let disks = Vec::from_iter(it.other_volumes.iter().flat_map(|csv| {
                let path = self.disk_path(world, *csv, &format!("Disk{}-{}", vm.0 + 1, csv + 1));
                let create = GuestCommand::CreateVhd(spec.host, path.clone(), DiskFile::HEADER);
                let attach = Edit::Vm(vm, VmEdit::Attach(path, false));
                [Command::Guest(create), Command::Upkeep(Upkeep::Edit(attach))].map(May)
            }));
            // The lab makes no role of a VM that already holds one.
            let dvd = it.has_local_dvd.then_some(May(Command::SetDvd { vm, attached: true }));
            let checkpoint = VmChange::Checkpoint("Imported".into());
            let checkpoint = it.has_checkpoint.then_some(May(Command::Upkeep(Upkeep::Vm(vm, checkpoint))));
            self.create_vm(vm, spec)
                .chain(disks)
                .chain(checkpoint)
                .chain(network)
                .chain(start)
                .chain(role)
                .chain(dvd)
        };
        let cut =
            Vec::from_iter(self.vms.iter().filter(|it| it.disk > Some(largest_disk)).map(|it| &it.name));
        let note = (!cut.is_empty()).then(|| {
            Step::Note(format!("These VMs get a disk of only {largest_disk}: {}.", abridged_list(cut)))
        });
        paced((0..).map(VmId).zip(&self.vms).map(add)).chain(note).collect()
    }

    fn create_vm(&self, vm: VmId, spec: VmSpec) -> impl Iterator<Item = Step> {
        let it = &self.vms[vm.0 as usize];
        let rules = host_rules(self.version);
        let needs_generation_2 = it.processors.unwrap_or(1).min(rules.vm_processors) > MOST_IN_GENERATION_1
            || it.memory.max(spec.memory).min(rules.generation_2_memory) > rules.vm_memory;
        let (create, generation) = match needs_generation_2 {
            true => (Command::Upkeep(Upkeep::CreateVm(spec, 2, None)), 2),
            false => (Command::AddVm(spec), 1),
        };
        let count = it.processors.map(|count| {
            let stored =
                Stored { part: "".into(), key: PROCESSOR_COUNT.name.into(), value: count.to_string().into() };
            May(Command::Upkeep(Upkeep::Edit(Edit::Vm(vm, VmEdit::Store(stored)))))
        });
        let compatible = it.is_compatible.then_some(May(Command::SetCompatible { vm, compatible: true }));
        let dynamic = it.dynamic_memory.map(|memory| memory.enable(vm, rules.most_vm_memory(generation)));
        [Must(create)].into_iter().chain(count).chain(compatible).chain(dynamic)
    }

    /// A reserve takes only what the node's running VMs leave, so that each can start there.
    fn reserve_memory(&self, world: &World) -> Vec<Step> {
        let (mut steps, mut cut) = (Vec::new(), Vec::new());
        for (host, node) in (0..).map(HostId).zip(&self.nodes) {
            let planned =
                self.vms.iter().filter(|it| it.owner == host.0 && !it.is_off).map(|it| it.memory).sum();
            let size = node.reserve.min(node.memory.saturating_sub(planned));
            let edit = Edit::Host(host, HostEdit::MemoryReserve(size));
            steps.extend(
                (size != world.hosts[host].memory_reserve())
                    .then_some(May(Command::Upkeep(Upkeep::Edit(edit)))),
            );
            cut.extend((node.is_reserve_typed && size < node.reserve).then_some(&node.name));
        }
        if !cut.is_empty() {
            steps.push(Step::Note(format!(
                "The memory reserve is only what the running VMs leave on {}.",
                abridged_list(cut)
            )));
        }
        steps
    }

    /// Starts VMs before setting placement rules, so they stay on their imported hosts.
    fn start_roles(&self, world: &World) -> Vec<Step> {
        let (mut starts, mut settings, mut names) = (Vec::new(), Vec::new(), Vec::new());
        let have_started = self.starts_vms_first();
        for (vm, it) in (0..).map(VmId).zip(&self.vms) {
            let must_start = !it.is_off && !it.has_shrunk() && !have_started;
            starts.extend(must_start.then(|| [May(start_command(world, vm))]));
            let Some(group) = world.vms[vm].group else { continue };
            settings.extend(it.priority.map(|priority| Order::SetPriority(group, priority)));
            settings.extend((!it.classes.is_empty()).then(|| Order::SetClasses(group, it.classes.clone())));
            let [preferred, possible] =
                [&it.preferred, &it.possible].map(|list| list.iter().copied().map(node));
            settings
                .extend((!it.preferred.is_empty()).then(|| Order::SetPreferred(group, preferred.collect())));
            settings.extend((!it.possible.is_empty()).then(|| Order::SetPossible(group, possible.collect())));
            settings.extend(it.policy.orders(group));
            names.extend(
                it.role_name.clone().map(|name| May(Command::Admin(Admin::RenameGroup(group, name)))),
            );
        }
        for (csv, it) in world.csvs.values().zip(&self.volumes).filter(|(_, it)| !it.possible.is_empty()) {
            settings.push(Order::SetPossible(csv.group, it.possible.iter().copied().map(node).collect()));
        }
        let roles = world.vms.values().zip(&self.vms).filter_map(|(vm, it)| Some((vm.group?, &it.policy)));
        let sets = policy::group_sets(roles).into_iter().flat_map(|it| [order_step(it), Step::wait(1)]);
        let settings = paced(settings.into_iter().map(|it| [order_step(it)]));
        std::iter::once(self.start_shrunk_vms())
            .chain(paced(starts))
            .chain([Step::wait(START)])
            .chain(self.grow_vms())
            .chain(settings)
            .chain(self.add_rules(world))
            .chain(sets)
            .chain(names)
            .collect()
    }

    /// Fixed disks stand in for the files on each volume. They come once the VMs run, so that a full volume keeps none
    /// from starting, and the files for their memory are counted.
    fn fill_volumes(&self, world: &World) -> Vec<Step> {
        let rules = host_rules(self.version);
        let mut steps = Vec::new();
        for ((id, csv), volume) in world.csvs.iter().zip(&self.volumes) {
            let used = volume.used.min(world.luns[csv.lun].size).saturating_sub(world.used_space(csv.lun));
            let (megabytes, most) = (used.0 >> 20, rules.virtual_disk.0 >> 20);
            let sizes =
                (0..megabytes.div_ceil(most)).map(|index| Bytes::mib(most.min(megabytes - index * most)));
            for (number, size) in (1..).zip(sizes.filter(|it| *it >= DiskFile::HEADER)) {
                let path = self.disk_path(world, id.0, &format!("Used{number}"));
                let file =
                    FileEdit::Create(path, size, DiskFormat { is_fixed: true, ..DiskFormat::default() });
                steps.push(May(Command::Upkeep(Upkeep::Edit(Edit::File(HostId(volume.owner), file)))));
            }
        }
        steps
    }

    fn disk_path(&self, world: &World, volume: u32, name: &str) -> lab_units::Name {
        let ending = if host_rules(self.version).vhdx { "vhdx" } else { "vhd" };
        format!(r"{}\{name}.{ending}", self.volume_path(world, volume)).into()
    }

    fn add_rules(&self, world: &World) -> Vec<Step> {
        let (mut steps, mut created) = (Vec::new(), BTreeSet::new());
        for (vm, it) in (0..).map(VmId).zip(&self.vms) {
            let Some(group) = world.vms[vm].group else { continue };
            for (name, kind) in &it.rules {
                let create =
                    created.insert(name.as_str().to_ascii_lowercase()).then_some(RuleChange::Create(*kind));
                for change in create.into_iter().chain([RuleChange::Add(group)]) {
                    steps.extend([order_step(Order::SetRule(name.clone(), change)), Step::wait(1)]);
                }
            }
        }
        steps
    }

    /// An assumed size may keep a VM from starting, and a rule may move it.
    fn note_misplaced_vms(&self, world: &World) -> Option<Step> {
        let misplaced = (0..).map(VmId).zip(&self.vms).filter(|(vm, it)| {
            !it.is_off && world.vm_instance(*vm).is_none_or(|(host, _)| host != HostId(it.owner))
        });
        let names: Vec<&String> = misplaced.map(|(_, it)| &it.name).collect();
        (!names.is_empty()).then(|| {
            Step::Note(format!(
                "These VMs do not run on their planned nodes; check memory and rules: {}.",
                abridged_list(names)
            ))
        })
    }

    /// The witness goes before the nodes, because the last node does not survive its loss.
    fn break_what_is_broken(&self, world: &World) -> Vec<Step> {
        let networks = self.settings.down_networks.iter().map(|index| self.network_id(world, *index));
        let networks = networks.filter(|id| !is_silent(world, *id)).map(FaultTarget::Network);
        let mut steps: Vec<Step> =
            networks.flat_map(|it| [inject_step("NetworkDown", it), Step::wait(SETTLE)]).collect();
        steps.extend(self.note_misplaced_vms(world));
        steps.extend(self.pull_cables(world));
        let has_witness = self.witness != WitnessKind::None;
        if has_witness && self.settings.is_witness_failed {
            steps.extend([
                inject_step("WitnessLost", FaultTarget::Witness(world.cluster_id())),
                Step::wait(WITNESS_NOTICED),
            ]);
        } else if has_witness && self.settings.is_witness_offline {
            steps.extend([order_step(Order::StopWitness), Step::wait(SETTLE)]);
        }
        steps.extend(self.pause_and_shut_down());
        steps
    }

    /// Shuts nodes down one by one, so that dynamic quorum adjusts after each.
    fn pause_and_shut_down(&self) -> Vec<Step> {
        let nodes = || (0..).zip(&self.nodes);
        // After a drain, resuming the node ends maintenance mode too. A pool allows only one drain at a time.
        let is_drained = |index: u32| {
            self.nodes[index as usize].has_drives_in_maintenance
                && self.vms.iter().all(|vm| vm.owner != index)
                && nodes().all(|(other, it)| other == index || !it.is_paused)
        };
        let pauses = nodes()
            .filter(|(_, it)| it.is_paused)
            .map(|(index, _)| order_step(Order::Pause { node: node(index), drain: is_drained(index) }));
        let downs = nodes()
            .filter(|(_, it)| it.is_down)
            .flat_map(|(index, _)| [May(Command::ShutDown(vec![HostId(index)])), Step::wait(180)]);
        pauses.chain(self.start_maintenance()).chain(downs).collect()
    }

    /// Which node gave up its vote to avoid a tie depends on earlier events, which the files do not record.
    fn match_current_votes(&self, world: &World) -> Vec<Step> {
        let Some(database) = world.database().filter(|it| it.lower_priority.is_none()) else {
            return Vec::new();
        };
        let differs = (0..)
            .map(node)
            .zip(&self.nodes)
            .find(|(id, it)| it.has_no_vote_now && !it.is_down && database.votes.nodes.contains(*id));
        differs.map(|(id, _)| order_step(Order::SetLowerPriority(Some(id)))).into_iter().collect()
    }
}
