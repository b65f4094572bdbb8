//! The stages of a plan. Each finds by name what the earlier ones made, and always has the same number of commands.

use lab_cluster::{GroupState, MoveKind, Order, Witness};
use lab_units::{ArrayId, BitsPerSec, Bytes, GroupId, HostId, LunId, Name, NetworkId, NodeId, VmId};

use super::{GuestStorage, Tier};
use crate::command::{
    ArrayKind, ArraySpec, Command, Feature, GuestSan, HbaSpec, LunSpec, NicSpec, SwitchKind, SwitchSpec,
    TargetSpec, VmSpec, ZoneMembers,
};
use crate::guest_os::GuestCommand;
use crate::preset::WitnessKind;
use crate::preset::blocks::{format_commands, networks};
use crate::service::{Service, ServiceSpec};
use crate::state::NetworkRole;
use crate::world::World;

/// Returns the condition that a stage is still waiting for, if any.
type Condition = fn(&Progress<'_>) -> Option<&'static str>;
/// Adds the commands of a stage; `None` ends it early, because the rest does not apply to this tier.
type Stage = fn(&Progress<'_>, &mut Vec<Command>) -> Option<()>;

const AT_ONCE: Condition = |_| None;

pub(super) const ALL: [(Condition, Stage); 14] = [
    (AT_ONCE, vms),
    (AT_ONCE, wires),
    (AT_ONCE, host_adapters),
    (AT_ONCE, create_switches),
    (AT_ONCE, disks),
    (AT_ONCE, guests),
    (AT_ONCE, guest_hardware),
    (
        |progress| {
            (!progress
                .vms
                .iter()
                .all(|vm| progress.role(*vm).and_then(|role| progress.world.group(role)).is_some()))
            .then_some("the VMs are clustered roles")
        },
        start_vms,
    ),
    (
        |progress| {
            progress
                .guests
                .iter()
                .any(|guest| progress.world.admit_running(*guest).is_err())
                .then_some("Windows runs in every VM")
        },
        form_guest_cluster,
    ),
    (|progress| progress.is_unsettled().then_some("the guest cluster is formed"), configure_quorum),
    (|progress| progress.is_unsettled().then_some("the guest cluster has its disks"), service),
    (|progress| progress.is_down().then_some("the service is online"), first_move),
    (
        |progress| (progress.is_down() || progress.is_unsettled()).then_some("the service is online"),
        |_, _| None,
    ),
    (
        |progress| {
            (progress.world.owner_of(progress.service()?.group?) != progress.guests.get(1).copied())
                .then_some("the service has moved")
        },
        |_, _| None,
    ),
];

/// A plan, and the VMs and guests created for it so far.
pub(super) struct Progress<'a> {
    tier: &'a Tier,
    world: &'a World,
    vms: Vec<VmId>,
    guests: Vec<HostId>,
}

impl<'a> Progress<'a> {
    pub(super) fn new(tier: &'a Tier, world: &'a World) -> Self {
        // The tier's VMs have consecutive ids.
        let first = format!("{}1", tier.prefix);
        let vms: Vec<VmId> = world
            .vms
            .ids()
            .skip_while(|vm| !world.vms[*vm].name.is(&first))
            .take(tier.count as usize)
            .collect();
        let guests = vms.iter().filter_map(|vm| world.vms[*vm].guest).collect();
        Self { tier, world, vms, guests }
    }

    fn role(&self, vm: VmId) -> Option<GroupId> {
        self.world.vms[vm].group
    }

    fn storage(&self) -> Option<GuestStorage> {
        Some(self.tier.clustering.as_ref()?.storage)
    }

    /// The name of something that belongs to the guest cluster.
    fn name(&self, what: &str) -> Name {
        format!("{}-{what}", self.tier.clustering.as_ref().map_or("", |it| it.name.as_str())).into()
    }

    /// The networks that only the guests use.
    fn wires(&self) -> Vec<&'static str> {
        let heartbeats = self.tier.clustering.as_ref().map_or(0, |it| it.heartbeats as usize);
        let storage = matches!(self.storage(), Some(GuestStorage::Iscsi | GuestStorage::Smb));
        ["Heartbeat", "Heartbeat2"].into_iter().take(heartbeats).chain(storage.then_some("Storage")).collect()
    }

    fn network(&self, what: &str) -> Option<NetworkId> {
        let name = self.name(what);
        self.world.networks.ids().find(|id| self.world.networks[*id].name == name)
    }

    fn array(&self) -> Option<ArrayId> {
        let name = self.name("SAN");
        self.world.arrays.ids().find(|id| self.world.arrays[*id].name == name)
    }

    /// The name and size of the data disk, then of the witness disk if there is one.
    fn disks(&self) -> Vec<(Name, Bytes)> {
        let ending = match self.storage() {
            Some(GuestStorage::SharedVhdx) => ".vhdx",
            Some(GuestStorage::VhdSet) => ".vhds",
            Some(_) | None => "",
        };
        let count =
            self.tier.clustering.as_ref().map_or(0, |it| {
                1 + usize::from(matches!(it.witness, WitnessKind::Disk | WitnessKind::DiskOnly))
            });
        [("Data", 100), ("Witness", 1)][..count]
            .iter()
            .map(|(what, size)| (self.name(&format!("{what}{ending}")), Bytes::gib(*size)))
            .collect()
    }

    fn luns(&self) -> Vec<LunId> {
        let luns = &self.world.luns;
        self.disks().iter().filter_map(|(name, _)| luns.ids().find(|id| luns[*id].name == *name)).collect()
    }

    fn path(&self, file: &Name) -> Name {
        format!(r"{}\{file}", self.tier.folder).into()
    }

    fn service(&self) -> Option<&Service> {
        self.world.services.values().find(|service| service.spec.name == self.tier.service)
    }

    fn is_down(&self) -> bool {
        self.service().is_none_or(|service| service.outage.is_some())
    }

    /// The lab with the guest cluster in focus.
    fn inside(&self) -> Option<std::borrow::Cow<'_, World>> {
        Some(self.world.about(Some(self.world.cluster_of(*self.guests.first()?)?)))
    }

    fn is_unsettled(&self) -> bool {
        let Some(world) = self.inside() else { return false };
        let is_whole = world.cluster_services().all(|node| node.members().len() == self.tier.count);
        let is_online = world
            .database()
            .is_some_and(|database| database.groups.values().all(|group| group.state == GroupState::Online));
        !(is_whole && is_online && world.is_stored_everywhere() && !world.awaits_witness())
    }
}

fn vms(Progress { tier, .. }: &Progress<'_>, out: &mut Vec<Command>) -> Option<()> {
    for (number, host) in (1..=tier.count).zip(tier.hosts.iter().cycle()) {
        let (path, switch) = (Some(tier.folder.clone()), Some(tier.switch.clone()));
        let name = format!("{}{number}", tier.prefix).into();
        out.push(Command::AddVm(VmSpec {
            host: *host,
            name,
            memory: Bytes::gib(2),
            path,
            vhd: Some(Bytes::gib(40)),
            switch,
        }));
    }
    Some(())
}

fn wires(progress: &Progress<'_>, out: &mut Vec<Command>) -> Option<()> {
    for (number, what) in (1..).zip(progress.wires()) {
        let subnet = format!("10.{}.{number}.0/24", 100 + progress.world.clusters.len());
        out.extend(networks(&[(progress.name(what).as_str(), &subnet)], BitsPerSec::giga(1)));
    }
    if progress.storage()? == GuestStorage::FibreChannel {
        out.push(Command::AddFabric { name: progress.name("Storage"), bandwidth: BitsPerSec::giga(8) });
    }
    Some(())
}

fn host_adapters(progress: &Progress<'_>, out: &mut Vec<Command>) -> Option<()> {
    for host in progress.world.node_hosts() {
        for what in progress.wires() {
            out.push(Command::AddNic(NicSpec {
                host,
                network: progress.network(what)?,
                name: progress.name(what),
                address: None,
                client: true,
                sharing: true,
            }));
        }
        if progress.storage()? == GuestStorage::FibreChannel {
            out.push(Command::AddHba(HbaSpec {
                host,
                fabric: progress.network("Storage")?,
                name: progress.name("HBA"),
                wwpn: None,
                npiv: true,
            }));
        }
    }
    let kind = match progress.storage()? {
        GuestStorage::Iscsi => ArrayKind::Iscsi,
        GuestStorage::FibreChannel => ArrayKind::FibreChannel,
        GuestStorage::Smb => ArrayKind::Smb,
        GuestStorage::SharedVhdx | GuestStorage::VhdSet => return None,
    };
    out.push(Command::AddArray(ArraySpec {
        name: progress.name("SAN"),
        kind,
        pool: Bytes::gib(1_024),
        network: progress.network("Storage"),
    }));
    Some(())
}

/// Creates the switches, keeps the host cluster off the guests' networks, and unbinds the 2012 filter that
/// drops their heartbeats.
fn create_switches(progress: &Progress<'_>, out: &mut Vec<Command>) -> Option<()> {
    let world = progress.world;
    progress.storage()?;
    for host in world.node_hosts() {
        for what in progress.wires() {
            let kind = SwitchKind::External(world.nic_on(host, progress.network(what)?)?);
            out.push(Command::AddSwitch(SwitchSpec { host, name: progress.name(what), kind }));
        }
        let filtered = world.nics.ids_of(host).filter(|nic| {
            world.has_filter(host) && world.networks[world.nics[*nic].network].fabric.is_none()
        });
        out.extend(filtered.map(|nic| Command::Guest(GuestCommand::BindFilter(nic, false))));
    }
    for what in progress
        .wires()
        .into_iter()
        .filter(|what| !crate::network::connectivity::is_named_for_storage(&progress.name(what)))
    {
        out.push(
            world.address(Command::SetNetworkRole {
                network: progress.network(what)?,
                role: NetworkRole::None,
            }),
        );
    }
    Some(())
}

fn disks(progress: &Progress<'_>, out: &mut Vec<Command>) -> Option<()> {
    for (name, size) in progress.disks() {
        out.push(match progress.array() {
            Some(array) => Command::AddLun(LunSpec {
                array,
                name,
                size,
                thin: false,
                persistent_reservation: true,
                alua: false,
            }),
            None => Command::Guest(GuestCommand::CreateVhd(
                *progress.tier.hosts.first()?,
                progress.path(&name),
                size,
            )),
        });
    }
    Some(())
}

fn guests(progress: &Progress<'_>, out: &mut Vec<Command>) -> Option<()> {
    for vm in &progress.vms {
        out.push(Command::Guest(GuestCommand::Deploy(*vm, progress.tier.version)));
        out.push(Command::AddVmRole(*vm));
    }
    Some(())
}

fn guest_hardware(progress: &Progress<'_>, out: &mut Vec<Command>) -> Option<()> {
    let (storage, disks) = (progress.storage()?, progress.disks());
    for &vm in &progress.vms {
        for what in progress.wires() {
            out.push(Command::Guest(GuestCommand::AddAdapter {
                vm,
                name: what.into(),
                switch: progress.name(what),
            }));
        }
        match storage {
            GuestStorage::SharedVhdx | GuestStorage::VhdSet => {
                for (file, _) in &disks {
                    out.push(Command::Guest(GuestCommand::ShareVhd(vm, progress.path(file))));
                }
            }
            GuestStorage::FibreChannel => {
                out.push(Command::SetGuestSan { vm, change: GuestSan::Hba(progress.network("Storage")?) })
            }
            GuestStorage::Iscsi | GuestStorage::Smb => (),
        }
    }
    let array = progress.array()?;
    for lun in progress.luns() {
        out.push(Command::GrantLun { lun, hosts: progress.guests.clone() });
    }
    if storage == GuestStorage::Iscsi {
        out.push(Command::AddTarget(TargetSpec { array, luns: progress.luns(), multiple: true }));
    }
    if storage == GuestStorage::FibreChannel {
        let members = ZoneMembers { ports: Vec::new(), guests: progress.vms.clone(), arrays: vec![array] };
        out.push(Command::SetZone {
            fabric: progress.network("Storage")?,
            name: progress.name("Zone"),
            members,
        });
    }
    Some(())
}

fn start_vms(progress: &Progress<'_>, out: &mut Vec<Command>) -> Option<()> {
    for vm in &progress.vms {
        let role = progress.role(*vm)?;
        if progress.tier.apart {
            out.push(Command::Cluster(Order::SetClasses(role, vec![progress.tier.service.clone()])));
        }
        out.push(Command::Cluster(Order::Online(role)));
    }
    Some(())
}

fn form_guest_cluster(progress: &Progress<'_>, out: &mut Vec<Command>) -> Option<()> {
    let (clustering, array) = (progress.tier.clustering.as_ref()?, progress.array());
    let target =
        progress.world.targets.ids().find(|target| Some(progress.world.targets[*target].array) == array);
    for &host in &progress.guests {
        out.push(Command::InstallFeature { host, feature: Feature::FailoverClustering });
        if let Some((array, target)) = array.zip(target) {
            out.push(Command::AddPortal { host, array });
            out.push(Command::ConnectTarget { host, target, persistent: true });
        }
    }
    if clustering.storage != GuestStorage::Smb {
        for (disk, label) in (1..).zip(["Data", "Witness"]).take(progress.disks().len()) {
            out.extend(format_commands(*progress.guests.first()?, disk, None, label.into()));
        }
    }
    out.push(Command::Validate(progress.guests.clone()));
    out.push(Command::CreateCluster {
        name: clustering.name.clone(),
        hosts: progress.guests.clone(),
        no_storage: true,
    });
    Some(())
}

fn configure_quorum(progress: &Progress<'_>, out: &mut Vec<Command>) -> Option<()> {
    let (clustering, inside, luns) =
        (progress.tier.clustering.as_ref()?, progress.inside()?, progress.luns());
    let mut give = |command| out.push(inside.address(command));
    if clustering.storage != GuestStorage::Smb {
        give(Command::AddClusterDisk(*luns.first()?));
    }
    let witness = match clustering.witness {
        WitnessKind::None => return None,
        WitnessKind::Disk | WitnessKind::DiskOnly => Witness::Disk(*luns.get(1)?),
        WitnessKind::FileShare => Witness::FileShare,
        WitnessKind::Cloud => Witness::Cloud,
    };
    if !matches!(witness, Witness::Disk(_)) {
        give(Command::AddWitnessShare { name: progress.name("Witness"), cloud: witness == Witness::Cloud });
    }
    give(Command::Cluster(Order::SetQuorum {
        witness: Some(witness),
        disk_only: clustering.witness == WitnessKind::DiskOnly,
    }));
    Some(())
}

fn service(progress: &Progress<'_>, out: &mut Vec<Command>) -> Option<()> {
    let spec = ServiceSpec::clustered(
        progress.tier.service.clone(),
        progress.tier.kind,
        progress.luns().first().copied(),
    );
    out.push(match progress.inside() {
        Some(inside) => inside.address(Command::AddService(spec)),
        None => Command::AddService(ServiceSpec { machines: progress.guests.clone(), ..spec }),
    });
    Some(())
}

/// The first node holds the witness. With the service on the second, a failover need not win the witness first.
fn first_move(progress: &Progress<'_>, out: &mut Vec<Command>) -> Option<()> {
    out.push(Command::Cluster(Order::Move {
        group: progress.service()?.group?,
        to: Some(NodeId(2)),
        kind: MoveKind::Quick,
    }));
    Some(())
}
