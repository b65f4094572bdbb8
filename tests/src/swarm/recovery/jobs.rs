//! The presets that runs begin with, and an administrator's longer jobs. Single random commands would hardly ever
//! prepare a disk or upgrade every node. A job is planned at once, so other commands may invalidate its later steps.

use lab_cloud::Version;
use lab_cluster::{Failback, MoveKind, Order, Witness};
use lab_kernel::{Rng, SimDuration};
use lab_units::{BitsPerSec, Bytes, GroupId, HostId, LunId, NicId, VmId, WindowsVersion};
use lab_world::command::{
    ArrayChange, Feature, HbaSpec, NicSpec, PathPolicy, TargetSpec, VmAction, VmSpec, ZoneMembers,
};
use lab_world::guest_os::GuestCommand;
use lab_world::preset::{self, GuestStorage, Preset, WitnessKind, format_commands};
use lab_world::upkeep::edit::{Edit, VmEdit};
use lab_world::upkeep::{Upkeep, VmChange};
use lab_world::{Command, World};

use super::Step;
use super::dice::Dice;

/// The preset of a run, and its first job. The seeds take the presets in turn; in the empty one, the job builds another.
pub(super) fn start(rng: &mut Rng, seed: u64) -> (Preset, Vec<Step>) {
    let dice = &mut Dice { rng, world: &World::new(seed) };
    let preset = random_preset_named(dice, Preset::NAMES[seed as usize % Preset::NAMES.len()]);
    let mut job = Job::default();
    if preset == Preset::Empty {
        let name = dice.one_of(["two-node-csv", "cluster", "cloud"]);
        for step in random_preset_named(dice, name).steps() {
            match step {
                preset::Step::Do(command) => job.push(command),
                preset::Step::Wait(span) => job.pause += span,
            }
        }
    }
    (preset, job.steps)
}

fn random_preset_named(dice: &mut Dice<'_>, name: &str) -> Preset {
    loop {
        let (version, witness) = (dice.version(), dice.one_of(WitnessKind::ALL));
        let preset = match name {
            "empty" => Preset::Empty,
            "two-node-csv" => Preset::TwoNodeCsv(version),
            "cluster" => Preset::Cluster { nodes: 1 + dice.below(5), witness, version },
            "datacenter" => Preset::Datacenter { nodes: 3 + dice.below(3), luns: 2, vms: 8, version },
            "guest-cluster" => {
                let storage = dice.one_of(GuestStorage::ALL);
                Preset::GuestCluster { hosts: 3, nodes: 2 + dice.below(2), storage, witness, version }
            }
            "three-designs" => Preset::ThreeDesigns(version),
            "cloud" => Preset::Cloud(dice.pick(Version::ALL).filter(|_| dice.below(8) > 0)),
            _ => panic!("no run begins with the preset {name}"),
        };
        if preset.check().is_ok() {
            return preset;
        }
    }
}

/// A random job for the cluster in focus.
pub(super) fn any(dice: &mut Dice<'_>) -> Option<Vec<Step>> {
    let plans: [fn(&mut Job, &mut Dice<'_>) -> Option<()>; 12] = [
        add_role,
        add_role,
        add_disk,
        add_disk,
        add_host,
        replace_node,
        upgrade,
        rebuild,
        move_many,
        flap,
        equip_vm,
        equip_host,
    ];
    let mut job = Job::default();
    dice.one_of(plans)(&mut job, dice)?;
    Some(job.steps.into_iter().map(|(wait, command)| (wait, dice.world.address(command))).collect())
}

#[derive(Default)]
struct Job {
    steps: Vec<Step>,
    /// The time before the next command.
    pause: SimDuration,
}

impl Job {
    fn push(&mut self, command: Command) {
        self.steps.push((std::mem::replace(&mut self.pause, SimDuration::ZERO), command));
    }

    fn push_all(&mut self, commands: impl IntoIterator<Item = Command>) {
        commands.into_iter().for_each(|command| self.push(command));
    }

    fn after(&mut self, seconds: u64, command: Command) {
        self.pause += SimDuration::from_secs(seconds);
        self.push(command);
    }
}

fn add_role(job: &mut Job, dice: &mut Dice<'_>) -> Option<()> {
    let spec = dice.vm_spec()?;
    start_role(job, dice.world, spec, dice.world.next_group);
    Some(())
}

fn start_role(job: &mut Job, world: &World, spec: VmSpec, group: GroupId) {
    job.after(5, Command::AddVm(spec));
    job.push(Command::AddVmRole(world.vms.next_id()));
    job.after(1, Command::Cluster(Order::Online(group)));
}

/// A new disk for all nodes, which is then put to some use.
fn add_disk(job: &mut Job, dice: &mut Dice<'_>) -> Option<()> {
    let world = dice.world;
    let hosts: Vec<HostId> = world.node_hosts().collect();
    let (spec, lun, host) = (dice.lun_spec()?, world.luns.next_id(), *hosts.first()?);
    let (array, target) = (spec.array, world.targets.next_id());
    let disk = world.hosts[host].disks.keys().max().map_or(1, |last| last + 1);
    job.push(Command::AddLun(spec));
    job.push(Command::GrantLun { lun, hosts: hosts.clone() });
    job.push(Command::AddTarget(TargetSpec { array, luns: vec![lun], multiple: true }));
    for &host in &hosts {
        job.push_all([Command::ConnectTarget { host, target, persistent: true }, Command::Rescan(host)]);
    }
    job.push_all(format_commands(host, disk, Some('H'), dice.name()));
    let purpose = dice.below(6);
    if purpose > 0 {
        job.push(Command::AddClusterDisk(lun));
    }
    match purpose {
        1 => job.after(5, Command::AddCsv(lun)),
        2 => job.after(5, Command::AddFileServer { lun, name: dice.new_name() }),
        3 => {
            let witness = Some(Witness::Disk(lun));
            job.after(5, Command::Cluster(Order::SetQuorum { witness, disk_only: false }));
        }
        4 => {
            let spec = VmSpec { host, path: Some(r"H:\".into()), vhd: None, ..dice.vm_spec()? };
            start_role(job, world, spec, GroupId(world.next_group.0 + 1));
        }
        5 => job.after(5, Command::AddPassThrough { vm: dice.vm()?, disk, ide: false }),
        _ => fill_disk(
            job,
            VmSpec { host, path: Some(r"H:\".into()), ..dice.vm_spec()? },
            world.vms.next_id(),
            lun,
        ),
    }
    Some(())
}

/// A VM writes until its disk is full, and goes on when the disk is larger.
fn fill_disk(job: &mut Job, spec: VmSpec, vm: VmId, lun: LunId) {
    job.push(Command::AddVm(VmSpec { vhd: Some(Bytes::gib(100)), ..spec }));
    job.push(Command::Vm { vm, action: VmAction::Start });
    job.after(5, Command::SetDiskLoad { vm, rate: BitsPerSec::mega(800) });
    job.after(900, Command::Upkeep(Upkeep::ExtendLun(lun, Bytes::gib(200))));
    job.push(Command::Upkeep(Upkeep::Vm(vm, VmChange::Resume)));
}

/// A VM gets another virtual disk for a while, and a system from a DVD.
fn equip_vm(job: &mut Job, dice: &mut Dice<'_>) -> Option<()> {
    let (vm, path) = (dice.vm()?, dice.new_vhd());
    let edit = |edit| Command::Upkeep(Upkeep::Edit(Edit::Vm(vm, edit)));
    job.push(Command::Guest(GuestCommand::CreateVhd(
        dice.world.vms[vm].registered,
        path.clone(),
        Bytes::gib(1),
    )));
    job.push(Command::Guest(GuestCommand::ShareVhd(vm, path.clone())));
    job.push(Command::Guest(GuestCommand::DetachVhd(vm, path.clone())));
    job.push(edit(VmEdit::Attach(path.clone(), false)));
    job.push(edit(VmEdit::Resize(path.clone(), Bytes::gib(2))));
    job.push(edit(VmEdit::Detach(path)));
    job.push_all([Command::SetDvd { vm, attached: true }, Command::InstallGuest { vm, full: false }]);
    job.after(30, Command::SetDvd { vm, attached: false });
    Some(())
}

/// A host gets a fabric with a zone, and MPIO.
fn equip_host(job: &mut Job, dice: &mut Dice<'_>) -> Option<()> {
    let (host, array) = (dice.host()?, dice.array()?);
    let (fabric, port) = (dice.world.networks.next_id(), NicId(dice.world.nics.ids().last()?.0 + 1));
    job.push(Command::AddFabric { name: dice.new_name(), bandwidth: BitsPerSec::giga(8) });
    job.push(Command::SetArray { array, change: ArrayChange::Portal(fabric) });
    job.push(Command::AddHba(HbaSpec { host, fabric, name: dice.new_name(), wwpn: None, npiv: true }));
    let members = ZoneMembers { ports: vec![port], guests: Vec::new(), arrays: vec![array] };
    job.push(Command::SetZone { fabric, name: dice.name(), members });
    job.push_all([Command::InstallFeature { host, feature: Feature::MultipathIo }, Command::Restart(host)]);
    job.after(120, Command::SetPathPolicy { host, policy: PathPolicy::FailOverOnly });
    Some(())
}

/// A new host on all networks, which sees all disks and joins.
fn add_host(job: &mut Job, dice: &mut Dice<'_>) -> Option<()> {
    let (world, host) = (dice.world, dice.world.hosts.next_id());
    job.push(Command::AddHost(dice.host_spec()?));
    for (network, its) in world.networks.iter() {
        let name = its.name.clone();
        job.push(Command::AddNic(NicSpec {
            host,
            network,
            name,
            address: None,
            client: true,
            sharing: true,
        }));
    }
    job.push_all(world.luns.ids().map(|lun| Command::GrantLun { lun, hosts: vec![host] }));
    job.push_all(world.arrays.ids().map(|array| Command::AddPortal { host, array }));
    job.push_all(world.targets.ids().map(|target| Command::ConnectTarget { host, target, persistent: true }));
    let features = [Feature::HyperV, Feature::FailoverClustering];
    job.push_all(features.map(|feature| Command::InstallFeature { host, feature }));
    job.push(Command::Restart(host));
    job.after(120, Command::AddNode(host));
    Some(())
}

/// A node is evicted, perhaps without power, and added again.
fn replace_node(job: &mut Job, dice: &mut Dice<'_>) -> Option<()> {
    let node = dice.node()?;
    let host = dice.world.host_of(node)?;
    if dice.flag() {
        job.push(Command::CutPower(vec![host]));
    }
    job.after(dice.one_of([0, 30]), Command::Cluster(Order::Evict(node)));
    job.after(30, Command::PowerOn(vec![host]));
    job.after(90, Command::Upkeep(Upkeep::ClearNode(host)));
    job.push(Command::AddNode(host));
    Some(())
}

/// A rolling upgrade, up to the version of a VM.
fn upgrade(job: &mut Job, dice: &mut Dice<'_>) -> Option<()> {
    let level = dice.world.database()?.version;
    let version = WindowsVersion::ALL.into_iter().find(|version| *version > level)?;
    for (&node, &host) in dice.world.cluster()?.nodes.iter() {
        job.after(10, Command::Cluster(Order::Pause { node, drain: true }));
        job.after(120, Command::Cluster(Order::Evict(node)));
        job.after(10, Command::Upkeep(Upkeep::Upgrade(host, version)));
        job.after(180, Command::AddNode(host));
    }
    job.after(10, Command::Cluster(Order::RaiseLevel(version)));
    if let Some(vm) = dice.vm() {
        job.push(Command::Vm { vm, action: VmAction::TurnOff });
        job.after(10, Command::Upkeep(Upkeep::Vm(vm, VmChange::UpdateVersion)));
    }
    Some(())
}

/// The cluster is destroyed, and made again of the same hosts.
fn rebuild(job: &mut Job, dice: &mut Dice<'_>) -> Option<()> {
    let world = dice.world;
    job.push_all(world.database()?.groups.keys().map(|group| Command::Upkeep(Upkeep::RemoveRole(*group))));
    job.after(dice.one_of([0, 5]), Command::Upkeep(Upkeep::RemoveCluster(true)));
    let hosts = world.node_hosts().collect();
    job.after(
        dice.one_of([0, 30]),
        Command::CreateCluster { name: dice.new_name(), hosts, no_storage: false },
    );
    job.after(60, Command::EnableCsv);
    job.push_all(world.volumes().map(|(_, csv)| Command::AddCsv(csv.lun)));
    job.pause += SimDuration::from_secs(10);
    job.push_all(world.vms.ids().map(Command::AddVmRole));
    Some(())
}

/// So many moves that some wait in the queue while the Cluster Group moves, too.
fn move_many(job: &mut Job, dice: &mut Dice<'_>) -> Option<()> {
    let node = dice.node()?;
    if dice.flag() {
        job.push(Command::Cluster(Order::Pause { node, drain: true }));
        job.after(120, Command::Cluster(Order::ResumeAnd { node, failback: Failback::Immediate }));
    }
    let groups: Vec<GroupId> = dice.world.database()?.groups.keys().copied().collect();
    for group in groups.into_iter().rev() {
        job.push(Command::Cluster(Order::Move { group, to: Some(node), kind: MoveKind::Live }));
    }
    Some(())
}

/// A node fails until it is in quarantine.
fn flap(job: &mut Job, dice: &mut Dice<'_>) -> Option<()> {
    let host = dice.host()?;
    for _ in 0..3 {
        job.after(80, Command::CutPower(vec![host]));
        job.after(40, Command::PowerOn(vec![host]));
    }
    Some(())
}
