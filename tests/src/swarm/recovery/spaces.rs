//! Runs on Storage Spaces Direct: its own orders and failures, among commands of every other kind.

use lab_cluster::{DomainChange, DomainKind, Order as ClusterOrder, StartMode};
use lab_kernel::{Rng, SimDuration};
use lab_session::Start;
use lab_units::{BitsPerSec, Bytes, HostId, Name};
use lab_world::command::VmSpec;
use lab_world::preset::{Preset, WitnessKind};
use lab_world::spaces::{Config, Contents, DriveSpec, Media, Order, Resiliency, VolumeSpec};
use lab_world::{Command, World};

use super::dice::Dice;
use super::{Run, Stuck, TRIES, jobs, pause, random_command, with_dice};
use crate::swarm::{CampaignRun, Failure, draw, guarded};

/// Plays the run of this seed, perhaps with a planted defect, and returns the commands that the lab accepted.
///
/// # Errors
/// If an invariant breaks, or the lab does not recover.
pub fn run(seed: u64, tamper: Option<fn(&mut World)>) -> Result<Vec<Command>, Box<Stuck>> {
    let mut rng = Rng::stream(seed, "recovery/spaces");
    let mut run = Run::new(Start {
        preset: random_preset(&mut Dice { rng: &mut rng, world: &World::new(seed) }),
        seed,
    });
    if tamper.is_some() {
        run.campaign.tamper = tamper;
        run.life = CampaignRun::begin(&run.campaign);
    }
    let played = guarded(|| run_random_commands(&mut run, &mut rng));
    let campaign = run.campaign.clone();
    match played.and_then(|()| guarded(|| run.recover())) {
        Ok(()) => Ok(campaign.steps.into_iter().map(|step| step.1).collect()),
        Err(failure) => Err(Box::new(Stuck { failure, campaign })),
    }
}

fn random_preset(dice: &mut Dice<'_>) -> Preset {
    loop {
        let (nodes, witness) = (2 + dice.below(4), dice.one_of(WitnessKind::ALL));
        let preset = Preset::Spaces { nodes, witness, version: dice.version(), is_bare: dice.flag() };
        if preset.check().is_ok() {
            return preset;
        }
    }
}

fn run_random_commands(run: &mut Run, rng: &mut Rng) -> Result<(), Failure> {
    if run.world().spaces_cluster().is_none() {
        for command in with_dice(rng, run.world(), small_pool).unwrap_or_default() {
            run.submit_if_admitted(command)?;
            run.wait(SimDuration::from_secs(5))?;
        }
    }
    for _ in 0..15 + rng.below(35) {
        // The long wait outlasts the timers of the pool.
        let is_long = rng.below(8) == 0 && run.world().database().is_some();
        run.wait(if is_long { SimDuration::from_secs(1_000) } else { pause(rng) })?;
        let commands = match rng.below(20) {
            0 => {
                run.work(&mut with_dice(rng, run.world(), jobs::any).unwrap_or_default().into(), usize::MAX)?;
                continue;
            }
            1 => super::repair::commands(run.world()),
            2 if rng.below(4) == 0 => take_down(run.world()),
            2..8 => Vec::from_iter(random_command(rng, run.world(), run.life.engine.now())),
            _ => Vec::from_iter(
                (0..TRIES).find_map(|_| with_dice(rng, run.world(), command).filter(|it| run.admits(it))),
            ),
        };
        commands.into_iter().try_for_each(|command| run.submit_if_admitted(command))?;
    }
    Ok(())
}

pub(super) fn of(order: Order) -> Command {
    Command::Spaces(Box::new(order))
}

fn add_drives_order(hosts: Vec<HostId>, media: Media, count: u32) -> Order {
    let spec = DriveSpec { media, size: Bytes::gib(32), model: "M".into(), contents: Contents::Empty };
    Order::AddDrives { hosts, spec, count }
}

/// Perhaps with racks and a cache. If the version has thin volumes, a VM fills it.
fn small_pool(dice: &mut Dice<'_>) -> Option<Vec<Command>> {
    let (world, racks) = (dice.world, dice.one_of([0, 0, 2, 3]));
    let mut all = Vec::new();
    for (index, node) in world.cluster()?.nodes.keys().enumerate().filter(|_| racks > 0) {
        let rack = Name::from(format!("R{}", index % racks));
        let changes =
            [DomainChange::Create(rack.clone(), DomainKind::Rack), DomainChange::Assign(*node, Some(rack))];
        all.extend(changes.map(|change| Command::Cluster(ClusterOrder::ChangeDomain(change))));
    }
    all.push(of(add_drives_order(world.node_hosts().collect(), Media::Ssd, 4)));
    all.extend(dice.flag().then(|| of(add_drives_order(world.node_hosts().collect(), Media::Nvme, 2))));
    let volume = |gib, is_thin| {
        of(Order::AddVolume(VolumeSpec { is_thin, ..VolumeSpec::new("Volume1".into(), Bytes::gib(gib)) }))
    };
    let (vm, path) = (world.vms.next_id(), Some(r"C:\ClusterStorage\Volume1".into()));
    all.extend([
        of(Order::Enable(Config::default(), Some("Pool".into()))),
        volume(900, true),
        volume(40, false),
        Command::AddVm(VmSpec { path, vhd: Some(Bytes::gib(500)), ..dice.vm_spec()? }),
        Command::Vm { vm, action: lab_world::command::VmAction::Start },
        Command::AddVmRole(vm),
        Command::SetDiskLoad { vm, rate: BitsPerSec::giga(4) },
    ]);
    // Without the VM, the pool can be taken down.
    all.truncate(all.len() - dice.one_of([0, 0, 4]));
    Some(all)
}

fn take_down(world: &World) -> Vec<Command> {
    let volumes = world.spaces().into_iter().flat_map(|spaces| &spaces.volumes);
    volumes
        .map(|it| Order::RemoveVolume(it.name.clone()))
        .chain([Order::RemovePool, Order::Disable])
        .map(of)
        .collect()
}

fn command(dice: &mut Dice<'_>) -> Option<Command> {
    Some(match dice.below(32) {
        0..7 => Command::Inject(dice.fault_among(draw::faults_of_spaces())?),
        7..10 => Command::Clear(dice.pick(dice.world.faults.iter().copied())?),
        10 => Command::CutPower(dice.hosts()?),
        11..14 => Command::PowerOn(dice.hosts()?),
        14 => Command::StartService { host: dice.host()?, mode: StartMode::Normal },
        15 | 16 => Command::Cluster(ClusterOrder::Pause { node: dice.node()?, drain: true }),
        17 => Command::Cluster(ClusterOrder::Resume(dice.node()?)),
        18 => Command::AddNode(dice.host()?),
        _ => of(random_order(dice)?),
    })
}

fn random_order(dice: &mut Dice<'_>) -> Option<Order> {
    Some(match dice.below(13) {
        0 => add_drives_order(dice.hosts()?, Media::Ssd, dice.one_of([1, 4])),
        1 => Order::Retire(dice.drive()?, dice.flag()),
        2 => Order::RemoveDrive(dice.drive()?),
        3 => Order::Maintain(dice.host()?, dice.flag()),
        4 => Order::EmptyNode(dice.host()?),
        5 => Order::Resize { volume: dice.name(), tier: 0, size: dice.size() },
        6 | 7 => Order::RemoveVolume(dice.name()),
        8 => dice.one_of([Order::Scan, Order::Optimize]),
        9 => Order::Enable(Config::default(), Some("Pool".into())),
        _ => {
            let mut spec = VolumeSpec {
                is_thin: dice.flag(),
                is_refs: dice.flag(),
                ..VolumeSpec::new(dice.name(), dice.size())
            };
            spec.tiers[0].resiliency = dice.maybe(|dice| {
                dice.pick([Resiliency::TwoWayMirror, Resiliency::DualParity, Resiliency::NestedMirror])
            });
            Order::AddVolume(spec)
        }
    })
}
