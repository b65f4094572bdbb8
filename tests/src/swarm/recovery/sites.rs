//! Runs on two sites: failovers and failures. Afterwards, the documented commands must restore replication.

use lab_cluster::{MoveKind, Order as ClusterOrder};
use lab_kernel::{Rng, SimDuration};
use lab_session::Start;
use lab_units::{BitsPerSec, VmId, WindowsVersion};
use lab_world::command::VmAction;
use lab_world::fault::{self, Fault, FaultTarget};
use lab_world::preset::{Preset, Protection};
use lab_world::sites::{Action, Health, Link, Order, Side, SiteId, State, Status, VolumeAction};
use lab_world::{Command, World};

use super::dice::Dice;
use super::{Run, Stuck, TRIES, pause, random_command, with_dice};
use crate::swarm::{CampaignRun, Failure, guarded};

const FAST_LINK: Link = Link { bandwidth: BitsPerSec::giga(1), round_trip: SimDuration::from_millis(2) };
const LIGHT_LOAD: BitsPerSec = BitsPerSec::mega(8);
/// The rounds of remedies, and the time after each.
const ROUNDS: u32 = 12;
const ROUND: SimDuration = SimDuration::from_secs(1_300);

/// Plays the run of this seed, perhaps with a planted defect, and gives the commands that the lab accepted.
///
/// # Errors
/// If an invariant breaks, or the lab does not recover.
pub fn run(seed: u64, tamper: Option<fn(&mut World)>) -> Result<Vec<Command>, Box<Stuck>> {
    let mut rng = Rng::stream(seed, "recovery/sites");
    let mut dice = Dice { rng: &mut rng, world: &World::new(seed) };
    let protection = dice.one_of([
        Protection::HyperV,
        Protection::HyperV,
        Protection::Synchronous,
        Protection::Asynchronous,
    ]);
    let version = dice.one_of([WindowsVersion::Ws2016, WindowsVersion::Ws2022]);
    let mut run =
        Run::new(Start { preset: Preset::TwoSites { protection, link: link(&mut dice), version }, seed });
    if tamper.is_some() {
        run.campaign.tamper = tamper;
        run.life = CampaignRun::begin(&run.campaign);
    }
    // Commands of every kind can take replication apart for good, so those runs only keep the invariants.
    let is_mixed = seed % 3 == 2;
    let played = guarded(|| play(&mut run, &mut rng, is_mixed));
    let campaign = run.campaign.clone();
    match played.and_then(|()| if is_mixed { Ok(()) } else { guarded(|| run.recover()) }) {
        Ok(()) => Ok(campaign.steps.into_iter().map(|step| step.1).collect()),
        Err(failure) => Err(Box::new(Stuck { failure, campaign })),
    }
}

fn link(dice: &mut Dice<'_>) -> Link {
    Link {
        bandwidth: BitsPerSec::mega(dice.one_of([20, 100, 1_000])),
        round_trip: SimDuration::from_millis(dice.one_of([1, 5, 40])),
    }
}

fn play(run: &mut Run, rng: &mut Rng, is_mixed: bool) -> Result<(), Failure> {
    for _ in 0..10 + rng.below(30) {
        run.wait(pause(rng))?;
        match rng.below(10) {
            0 | 1 => submit_all(run, super::repair::commands(run.world()))?,
            2 => planned_failover(run)?,
            3..7 if is_mixed => submit_all(run, random_command(rng, run.world(), run.life.engine.now()))?,
            _ => {
                let drawn =
                    (0..TRIES).find_map(|_| with_dice(rng, run.world(), command).filter(|it| run.admits(it)));
                submit_all(run, drawn)?;
            }
        }
    }
    Ok(())
}

fn submit_all(run: &mut Run, commands: impl IntoIterator<Item = Command>) -> Result<(), Failure> {
    commands.into_iter().try_for_each(|command| run.submit_if_admitted(command))
}

/// Single random commands would rarely make one.
fn planned_failover(run: &mut Run) -> Result<(), Failure> {
    let Some(pair) = run.world().replication().and_then(|it| it.pairs().next()) else { return Ok(()) };
    let (primary, replica) = (pair.primary, pair.replica);
    for command in [
        Command::Vm { vm: primary, action: VmAction::ShutDown },
        act(primary, Action::Prepare),
        act(replica, Action::FailOver(None)),
        act(replica, Action::Reverse),
        Command::Vm { vm: replica, action: VmAction::Start },
    ] {
        run.submit_if_admitted(command)?;
        run.wait(SimDuration::from_secs(40))?;
    }
    Ok(())
}

fn act(vm: VmId, action: Action) -> Command {
    Order::on_vm(vm, action).into()
}

fn command(dice: &mut Dice<'_>) -> Option<Command> {
    let command = match dice.below(16) {
        0 => Command::Inject(Fault {
            name: fault::SITE_LOST,
            target: FaultTarget::Site(SiteId(dice.below(2))),
        }),
        1 => Command::Inject(Fault { name: fault::SITE_LINK_LOST, target: FaultTarget::SiteLink }),
        2 => Command::Inject(dice.fault()?),
        3 => Command::Clear(dice.pick(dice.world.faults.iter().copied())?),
        4 => Command::CutPower(vec![dice.host()?]),
        5 => Order::SetLink(link(dice)).into(),
        6 => Command::SetDiskLoad { vm: dice.vm()?, rate: BitsPerSec::mega(dice.one_of([0, 8, 80])) },
        7 | 8 => Command::Vm {
            vm: dice.vm()?,
            action: dice.one_of([VmAction::Start, VmAction::Start, VmAction::ShutDown]),
        },
        9 => Command::Cluster(ClusterOrder::Move {
            group: dice.world.vms[dice.vm()?].group?,
            to: dice.node(),
            kind: MoveKind::Live,
        }),
        _ => match dice.world.replication()?.partnerships.first() {
            Some(it) => {
                let suspend = VolumeAction::Suspend(dice.one_of([Side::Primary, Side::Replica]));
                let (reverse, resume) = (VolumeAction::Reverse(dice.host()?), VolumeAction::Resume);
                Order::Volume(it.volume, dice.one_of([suspend, resume, resume, reverse, reverse])).into()
            }
            None => act(dice.vm()?, action(dice)),
        },
    };
    Some(dice.world.address(command))
}

fn action(dice: &mut Dice<'_>) -> Action {
    dice.one_of([
        Action::StartInitialCopy(SimDuration::ZERO),
        Action::Suspend,
        Action::Suspend,
        Action::Resume,
        Action::Resynchronize,
        Action::Resynchronize,
        Action::StopResynchronizing,
        Action::Prepare,
        Action::TestFailover(None),
        Action::FailOver(None),
        Action::CancelFailover,
        Action::CompleteFailover,
        Action::Reverse,
        Action::BecomeReplica,
    ])
}

/// Runs the documented remedies until every replication is healthy.
pub(super) fn recover(run: &mut Run) -> Result<(), Failure> {
    if run.world().replication().is_none() {
        return Ok(());
    }
    let loads: Vec<_> =
        run.world().vms.ids().map(|vm| Command::SetDiskLoad { vm, rate: LIGHT_LOAD }).collect();
    submit_all(run, loads.into_iter().chain([Order::SetLink(FAST_LINK).into()]))?;
    let mut problem = None;
    for _ in 0..ROUNDS {
        submit_all(run, super::repair::commands(run.world()))?;
        submit_all(run, remedies(run.world()))?;
        run.wait(ROUND)?;
        problem = unhealthy(run);
        if problem.is_none() {
            break;
        }
    }
    problem.map_or(Ok(()), |by| Err(Failure { what: "replication becomes healthy".into(), by }))
}

fn remedies(world: &World) -> Vec<Command> {
    let Some(model) = world.replication() else { return Vec::new() };
    let mut all: Vec<Command> =
        model.partnerships.iter().map(|it| Order::Volume(it.volume, VolumeAction::Resume).into()).collect();
    for pair in model.pairs() {
        let (primary, replica) = (pair.primary, pair.replica);
        all.extend(match pair.state(Side::Primary) {
            _ if pair.failover.is_some() => vec![
                Command::Vm { vm: primary, action: VmAction::TurnOff },
                act(primary, Action::BecomeReplica),
                act(replica, Action::Reverse),
            ],
            State::PreparedForFailover => vec![act(primary, Action::CancelFailover)],
            State::ReadyForInitialReplication => {
                vec![act(primary, Action::StartInitialCopy(SimDuration::ZERO))]
            }
            State::WaitingForStartResynchronize => vec![act(primary, Action::Resynchronize)],
            _ => vec![
                act(primary, Action::Resume),
                act(replica, Action::Resume),
                act(primary, Action::ResetStatistics),
            ],
        });
    }
    all
}

fn unhealthy(run: &Run) -> Option<String> {
    let model = run.world().replication()?.at(run.life.engine.now());
    let pair = model
        .pairs()
        .map(|it| (it.state(Side::Primary), it.health(Side::Primary, model.now()).0))
        .find(|it| *it != (State::Replicating, Health::Normal));
    let volume = model
        .partnerships
        .iter()
        .map(|it| it.status())
        .find(|it| !matches!(it, Status::Continuous | Status::WithinRpo));
    pair.map(|it| format!("{it:?}")).or(volume.map(|it| format!("{it:?}")))
}
