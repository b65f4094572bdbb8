//! A second site for a design: its hosts, its array, and the replication to it.
//!
//! A [`Design`] does not refer to it, so a download that only builds designs contains none of these commands.

use std::rc::Rc;

use lab_cluster::{CORE_GROUP, DomainChange, DomainKind, Order as ClusterOrder, Property};
use lab_kernel::SimDuration;
use lab_session::{Session, Start};
use lab_units::{ArrayId, Bytes, ClusterId, HostId, LunId, NicId, ServiceId, VmId};
use lab_world::command::{ArrayKind, ArraySpec, LunSpec, SwitchKind, SwitchSpec};
use lab_world::preset::{Protection, format_commands};
use lab_world::service::{ServiceKind, ServiceSpec};
use lab_world::sites::{
    Action, Group, Link, Listener, Member, Mode, Order, PartnershipSpec, STORAGE_REPLICA, Server, Settings,
    SiteId, VolumeSettings, enable_listener_rule,
};
use lab_world::upkeep::Upkeep;
use lab_world::upkeep::edit::{Edit, HostEdit, Stored, VmEdit};
use lab_world::{Command, World};

use crate::Step::{self, Must};
use crate::steps::{RESTART, SETTLE, paced};
use crate::teams::edit_host;
use crate::{Building, Design, Node, SWITCH};

/// The number of a site is also that of its array, and with Hyper-V Replica that of its cluster and its broker.
const MAIN: u32 = 0;
const SECOND: u32 = 1;
const SITES: [(u32, &str); 2] = [(MAIN, "Main"), (SECOND, "Second")];
const LOG_VOLUME: Bytes = Bytes::gib(16);

/// All networks span both sites.
#[derive(Clone, Debug, PartialEq)]
pub struct SecondSite {
    pub protection: Protection,
    pub hosts: u32,
    /// The hardware of each.
    pub host: Node,
    pub link: Link,
    /// Of Hyper-V Replica.
    pub interval: SimDuration,
}

struct Sites {
    design: Design,
    second: SecondSite,
}

type Stage = fn(&Sites, &World) -> Vec<Step>;

impl SecondSite {
    /// Starts to build both sites. The last step starts the initial copy.
    ///
    /// The design must have Fibre Channel, no witness disk, no teams and no services. Its first network is that of the VMs.
    pub fn begin(self, design: Design, start: Start) -> Building {
        let replication: &[Stage] = match self.protection {
            Protection::HyperV => &[Sites::add_cluster, Sites::add_brokers, Sites::replicate_vms],
            Protection::Synchronous | Protection::Asynchronous => {
                &[Sites::stretch_cluster, Sites::assign_nodes, Sites::replicate_volumes]
            }
            Protection::None => &[],
        };
        let mut steps = design.clone().into_steps();
        let sites = Rc::new(Sites { design, second: self });
        let step = |stage: Stage| {
            let sites = sites.clone();
            Step::then(move |world| stage(&sites, world))
        };
        // Storage Replica needs a restart of all hosts, which is harmless before the cluster exists.
        steps.insert(1, step(Sites::add_hosts));
        let stages = [Sites::add_sites as Stage, Sites::add_luns, Sites::format_luns];
        steps.extend(stages.iter().chain(replication).flat_map(|stage| [Step::wait(SETTLE), step(*stage)]));
        Building::new(Session::new(start), steps)
    }
}

impl Sites {
    fn hosts(&self, site: u32) -> Vec<HostId> {
        let first = self.design.nodes.len() as u32;
        let numbers = if site == MAIN { 0..first } else { first..first + self.second.hosts };
        numbers.map(HostId).collect()
    }

    /// The stem and the number. The stem is lengthened if the design has such names already.
    fn unused_name(&self, stem: &str, number: u32) -> String {
        let hosts = self.design.nodes.iter().map(|node| node.name.as_str());
        let vms = self.design.vms.iter().map(|vm| vm.name.as_str());
        let mut taken = hosts.chain(vms).chain([self.design.name.as_str()]);
        let name = format!("{stem}{number}");
        if taken.any(|it| it.eq_ignore_ascii_case(&name)) {
            self.unused_name(&format!("{stem}B"), number)
        } else {
            name
        }
    }

    /// `None` without Storage Replica.
    fn mode(&self) -> Option<Mode> {
        match self.second.protection {
            Protection::Synchronous => Some(Mode::Synchronous),
            Protection::Asynchronous => Some(Mode::Asynchronous),
            Protection::HyperV | Protection::None => None,
        }
    }

    /// The copy of a volume, and its logs in the main and in the second site. Only Storage Replica has logs.
    fn luns_of(&self, volume: u32) -> [LunId; 3] {
        [1, 2, 3].map(|kind| LunId(kind * self.design.volumes.len() as u32 + volume))
    }

    fn added_luns(&self, world: &World) -> impl Iterator<Item = LunId> {
        (self.design.volumes.len() as u32..world.luns.next_id().0).map(LunId)
    }

    fn add_hosts(&self, world: &World) -> Vec<Step> {
        let mut commands = Vec::new();
        for (number, host) in (1..).zip(self.hosts(SECOND)) {
            let node = Node { name: self.unused_name("DR", number), ..self.second.host.clone() };
            commands.extend(self.design.host_commands(host, &node));
        }
        for host in world.hosts.ids().chain(self.hosts(SECOND)) {
            let feature = HostEdit::Store(Stored::feature(STORAGE_REPLICA));
            commands.extend(self.mode().map(|_| edit_host(host, feature)));
            commands.push(Command::Restart(host));
        }
        commands.into_iter().map(Must).chain([Step::wait(RESTART)]).collect()
    }

    fn add_sites(&self, world: &World) -> Vec<Step> {
        let (kind, pool) = (ArrayKind::FibreChannel, world.arrays[ArrayId(MAIN)].pool);
        let mut commands =
            vec![Command::AddArray(ArraySpec { name: "ARRAY2".into(), kind, pool, network: None })];
        for (site, name) in SITES {
            let members =
                self.hosts(site).into_iter().map(Member::Host).chain([Member::Array(ArrayId(site))]);
            commands.push(Order::AddSite(name.into()).into());
            commands.extend(members.map(|member| Command::from(Order::Place(member, Some(SiteId(site))))));
        }
        commands.push(Order::SetLink(self.second.link).into());
        for host in self.hosts(SECOND) {
            let kind = SwitchKind::External(NicId(host.0 * self.design.networks.len() as u32));
            commands.push(Command::AddSwitch(SwitchSpec { host, name: SWITCH.into(), kind }));
            commands.push(edit_host(host, HostEdit::MemoryReserve(self.second.host.reserve)));
        }
        commands.into_iter().map(Must).collect()
    }

    fn add_luns(&self, world: &World) -> Vec<Step> {
        let logs = [("MainLog", MAIN, Some(LOG_VOLUME)), ("SecondLog", SECOND, Some(LOG_VOLUME))];
        let kinds = [("Copy", SECOND, None)].into_iter().chain(self.mode().into_iter().flat_map(|_| logs));
        let specs = kinds.flat_map(|(stem, site, size)| {
            (1..).zip(&self.design.volumes).map(move |(number, volume)| LunSpec {
                array: ArrayId(site),
                name: format!("{stem}{number}").into(),
                size: size.unwrap_or(volume.size),
                thin: true,
                persistent_reservation: true,
                alua: false,
            })
        });
        let add = |(lun, spec): (LunId, LunSpec)| {
            let hosts = self.hosts(spec.array.0);
            [Command::AddLun(spec), Command::GrantLun { lun, hosts }]
        };
        let luns = (world.luns.next_id().0..).map(LunId).zip(specs).flat_map(add);
        luns.chain(world.hosts.ids().map(Command::Rescan)).map(Must).collect()
    }

    fn format_luns(&self, world: &World) -> Vec<Step> {
        let format = |lun: LunId| {
            let host = self.hosts(world.luns[lun].array.0)[0];
            let disk = world.disk_number(host, lun).expect("the host has found the LUN that it was granted");
            format_commands(host, disk, None, world.luns[lun].name.clone())
        };
        self.added_luns(world).flat_map(format).map(Must).collect()
    }

    /// Replicas take no space in the lab, so one volume holds them all.
    fn add_cluster(&self, _: &World) -> Vec<Step> {
        let [copy, ..] = self.luns_of(0);
        vec![
            Must(Command::CreateCluster {
                name: self.unused_name("CLUSTER", 2).into(),
                hosts: self.hosts(SECOND),
                no_storage: true,
            }),
            Step::wait(60),
            Must(in_cluster(SECOND, Command::AddClusterDisk(copy))),
            Step::wait(SETTLE),
            Must(Command::AddCsv(copy)),
        ]
    }

    /// Both clusters receive replicas, so that replication can be reversed in the lab.
    fn add_brokers(&self, world: &World) -> Vec<Step> {
        let mut steps = Vec::new();
        for (site, _) in SITES {
            let role = ServiceSpec::clustered(
                self.unused_name("BROKER", site + 1).into(),
                ServiceKind::Generic,
                None,
            );
            steps.extend([Must(in_cluster(site, Command::AddService(role))), Step::wait(SETTLE)]);
            let volume = world.csvs.values().find(|csv| csv.cluster == ClusterId(site));
            let folder = volume.map(|csv| format!(r"C:\ClusterStorage\{}", csv.folder).into());
            let listener =
                Listener { is_enabled: true, accepts_any_server: true, folder, ..Listener::default() };
            let orders =
                [Order::AddBroker(ServiceId(site)), Order::SetListener(self.hosts(site)[0], listener)];
            steps.extend(orders.map(|order| Must(order.into())));
        }
        steps.extend(world.hosts.ids().map(enable_listener_rule).map(Must));
        steps
    }

    /// The size of a designed disk is that of its data. The replicas are connected, as after a test failover.
    fn replicate_vms(&self, world: &World) -> Vec<Step> {
        let settings = Settings { interval: self.second.interval, ..Settings::default() };
        let enable = |vm: VmId| {
            let server = Server::Broker(ServiceId(SECOND));
            let connect = VmEdit::Connect("Network Adapter".into(), Some(SWITCH.into()));
            let replica = VmId(world.vms.next_id().0 + vm.0);
            let data = world.vm_drives(vm).iter().find(|it| it.is_system).map(|it| it.file.size);
            [
                Must(Command::Upkeep(Upkeep::Vm(
                    vm,
                    lab_world::upkeep::VmChange::DiskData(data.unwrap_or_default()),
                ))),
                Must(Order::Enable { vm, server, settings, excluded: Vec::new() }.into()),
                Must(Command::Upkeep(Upkeep::Edit(Edit::Vm(replica, connect)))),
            ]
        };
        let start = |vm| Must(Order::on_vm(vm, Action::StartInitialCopy(SimDuration::ZERO)).into());
        paced(world.vms.ids().map(enable))
            .chain([Step::wait(SETTLE)])
            .chain(world.vms.ids().map(start))
            .collect()
    }

    /// The balancer would move VMs to the new nodes before those have their site.
    fn stretch_cluster(&self, _: &World) -> Vec<Step> {
        let keep_vms = Must(Command::Cluster(ClusterOrder::SetProperty(Property::AutoBalancerMode, 0)));
        let join = |host| [Step::wait(SETTLE), Must(Command::AddNode(host))];
        [keep_vms].into_iter().chain(self.hosts(SECOND).into_iter().flat_map(join)).collect()
    }

    fn assign_nodes(&self, world: &World) -> Vec<Step> {
        let mut changes = Vec::new();
        for (site, name) in SITES {
            let nodes = self.hosts(site).into_iter().filter_map(|host| world.node_of(host));
            changes.push(DomainChange::Create(name.into(), DomainKind::Site));
            changes.extend(nodes.map(|node| DomainChange::Assign(node, Some(name.into()))));
        }
        changes.push(DomainChange::Prefer(CORE_GROUP, Some(SITES[0].1.into())));
        let changes = changes.into_iter().map(|change| Command::Cluster(ClusterOrder::ChangeDomain(change)));
        let commands = changes.chain(self.added_luns(world).map(Command::AddClusterDisk));
        commands.flat_map(|command| [Must(command), Step::wait(1)]).collect()
    }

    fn replicate_volumes(&self, _: &World) -> Vec<Step> {
        let partnership = |volume: u32| {
            let [copy, main_log, second_log] = self.luns_of(volume);
            let group = |site: u32, log| Group {
                name: format!("RG{}", 2 * volume + site + 1).into(),
                host: self.hosts(site)[0],
                log,
            };
            let spec = PartnershipSpec {
                source: group(MAIN, main_log),
                volume: LunId(volume),
                destination: group(SECOND, second_log),
                copy,
                settings: VolumeSettings { mode: self.mode()?, ..VolumeSettings::default() },
                is_seeded: false,
            };
            Some(Must(Order::AddPartnership(spec).into()))
        };
        (0..self.design.volumes.len() as u32).filter_map(partnership).collect()
    }
}

fn in_cluster(site: u32, command: Command) -> Command {
    if site == MAIN { command } else { Command::In { cluster: ClusterId(site), command: Box::new(command) } }
}
