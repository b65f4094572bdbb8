//! The obvious repair: fail over from a lost site, else reverse the newest failure that is still in force, else start what
//! stays down, else end a pause.

use lab_cluster::{CORE_GROUP, Drain, GroupState, Order, StartMode};
use lab_kernel::{Advance, Engine, Model, SimDuration};
use lab_session::{Entry, Session};
use lab_units::map::Set;
use lab_units::{ClusterId, GroupId, HostId, VmId};
use lab_view::availability::{Ledger, Reason};
use lab_view::cluster::{is_lost_witness_replaced, witness_to_start};
use lab_view::hosts::has_left_gracefully;
use lab_view::repair_label::repair_label;
use lab_view::service::left_stopped_on;
use lab_world::admin::Admin;
use lab_world::cloud::CloudCommand;
use lab_world::command::VmAction;
use lab_world::fault::{Fault, FaultTarget};
use lab_world::state::Power;
use lab_world::upkeep::{NameAction, Upkeep};
use lab_world::{Command, World};

use super::action::{starts_vm, stops_vm, suspect};
use super::sentences::{exact_reason, is_left_off};

/// A failure that lies further back than this many commands is not the obvious one.
const RECENT_COMMANDS: usize = 64;
/// One press gives no more orders than this, because a large cluster may have thousands of failed VMs.
pub(crate) const MAX_RETRIES: usize = 64;
/// The row offers to start a role only if the role is online on a copy of the lab after this time.
const TRIAL: SimDuration = SimDuration::from_secs(120);
/// The due entries that this trial may take. It runs while the page draws a frame.
pub(crate) const TRIAL_BUDGET: u64 = 20_000;

#[derive(Clone, Debug, PartialEq)]
pub struct Repair {
    pub label: String,
    pub commands: Vec<Command>,
}

impl Repair {
    fn new(label: impl Into<String>, command: Command) -> Self {
        Self { label: label.into(), commands: vec![command] }
    }

    fn of(world: &World, command: Command) -> Option<Self> {
        Some(Self::new(label(world, &command)?, command))
    }

    fn is_admitted(&self, session: &Session) -> bool {
        !self.commands.is_empty() && self.commands.iter().all(|it| session.admit(it).is_ok())
    }
}

/// `ledger` must have read the whole log.
pub fn repair(session: &Session, ledger: &Ledger) -> Option<Repair> {
    let world = session.world();
    let undo = |how: fn(&World, &Command) -> Option<Repair>| {
        let newest_first = session.journal()[..session.played()].iter().rev().take(RECENT_COMMANDS);
        newest_first
            .filter_map(|it| how(&world.about(world.cluster_named_by(&it.command)), it.command.inner()))
            .find(|it| it.is_admitted(session))
    };
    crate::sites::of(world)
        .and_then(|it| (it.repair)(session, ledger))
        .or_else(|| undo(reverse))
        .or_else(|| world.clusters.ids().find_map(|it| retry_repair(session, ledger, it)))
        .or_else(|| start_unclustered(session, ledger))
        .or_else(|| start_own_service(session))
        .or_else(|| world.clusters.ids().find_map(|it| restart_core(session, it)))
        .or_else(|| undo(end_pause))
}

/// The index in the journal of the newest failure that can be reversed, if later commands have done so. A later stop
/// of a VM or role counts as one, unless it was part of that repair.
pub fn last_repaired_failure(session: &Session) -> Option<usize> {
    let played = &session.journal()[..session.played()];
    let is_open_in = |world: &World, now, failure: usize| {
        let command = &played[failure].command;
        let repair = reverse(&world.about(world.cluster_named_by(command)), command.inner());
        repair.is_some_and(|it| it.commands.iter().any(|it| world.admit(now, it).is_ok()))
    };
    let is_open = |failure| is_open_in(session.world(), session.now(), failure);
    let was_open_before = |place: usize, failure| {
        played
            .get(place)
            .is_some_and(|it| is_open_in(session.before_command(place).model(), it.time, failure))
    };
    let newest_first = (0..played.len()).rev().take(RECENT_COMMANDS);
    let mut failures = newest_first.filter(|it| suspect(&played[*it].command).is_some());
    let failure = failures.find(|it| is_open(*it) || was_open_before(it + 1, *it));
    let repaired = failure.filter(|it| !is_open(*it));
    let stop = last_reversed_stop(session.world(), played).filter(|stop| failure < Some(*stop));
    stop.filter(|stop| repaired.is_none_or(|it| !was_open_before(*stop, it))).or(repaired)
}

/// The last stop of a VM or role, if that was started again and no fault has followed.
fn last_reversed_stop(world: &World, played: &[Entry<Command>]) -> Option<usize> {
    let vms_of = |command: &Command| match *command.inner() {
        Command::Vm { vm, .. } => vec![vm],
        Command::Cluster(Order::Offline(group) | Order::Online(group) | Order::OnlineAlone(group)) => {
            world.vms_of(group).collect()
        }
        _ => Vec::new(),
    };
    let stop = played.iter().rposition(|it| stops_vm(&it.command))?;
    let later = || played[stop + 1..].iter().map(|it| it.command.inner());
    let is_started = later().any(|it| starts_vm(it) && vms_of(it) == vms_of(&played[stop].command));
    (is_started && !later().any(|it| matches!(it, Command::Inject(_)))).then_some(stop)
}

/// A failed volume or role stays failed until its next retry, although its storage is back, and the end of a volume's
/// maintenance starts no VM. Volumes come first.
fn retry_repair(session: &Session, ledger: &Ledger, cluster: ClusterId) -> Option<Repair> {
    let database = session.world().database_of(cluster)?;
    let left_off = down_for(session, ledger, &[Reason::VolumeMaintained, Reason::LeftOffline]);
    let left_off = Set::from_iter(left_off.filter_map(|vm| session.world().vms[vm].group));
    let stays_down = |id: &GroupId, state| {
        state == GroupState::Failed || state == GroupState::Offline && left_off.contains(id)
    };
    database.groups.iter().find(|(id, it)| stays_down(id, it.state))?;
    let world = session.world().about(Some(cluster));
    let start = |group| world.address(Command::Cluster(Order::Online(group)));
    let offer = |candidates: &mut dyn Iterator<Item = GroupId>, kind: &str| {
        let failed =
            candidates.filter(|id| database.groups.get(id).is_some_and(|it| stays_down(id, it.state)));
        let distinct = Set::from_iter(failed.take(MAX_RETRIES));
        let admitted =
            Vec::from_iter(distinct.iter().copied().filter(|it| session.admit(&start(*it)).is_ok()));
        let copy = try_on_copy(session, admitted.iter().copied().map(start))?;
        let is_online = |group: &GroupId| {
            copy.model().about(Some(cluster)).group(*group).is_some_and(|it| it.state == GroupState::Online)
        };
        let chosen = Vec::from_iter(admitted.into_iter().filter(is_online));
        let label = match chosen[..] {
            [] => return None,
            [only] => format!("Start {}", world.group_name(only)),
            _ => format!("Start {} {kind}", chosen.len()),
        };
        Some(Repair { label, commands: chosen.into_iter().map(start).collect() })
    };
    let services = world.services.values().filter_map(|it| it.group);
    offer(&mut world.volumes().map(|it| it.1.group), "volumes")
        .or_else(|| offer(&mut world.vms.values().filter_map(|it| it.group).chain(services), "roles"))
}

/// A copy of the lab, some time after these commands. `None` if there are none, or if the lab is too busy to try them.
fn try_on_copy(session: &Session, commands: impl ExactSizeIterator<Item = Command>) -> Option<Engine<World>> {
    let mut copy = (commands.len() > 0).then(|| session.fork())?;
    for command in commands {
        // Starting one role may have started another that shares its disk.
        _ = copy.submit(command);
    }
    (copy.advance_to(session.now() + TRIAL, TRIAL_BUDGET) == Advance::Reached).then_some(copy)
}

fn down_for(session: &Session, ledger: &Ledger, reasons: &[Reason]) -> impl Iterator<Item = VmId> {
    let down = ledger.reasons(session.now()).filter_map(|(vm, reason)| Some((vm, reason?)));
    let known = down.filter(|(vm, reason)| *reason != Reason::Ordered && session.world().vms.contains(*vm));
    known.filter(|(vm, reason)| reasons.contains(&exact_reason(session.world(), *vm, *reason))).map(|it| it.0)
}

/// Nothing else starts a VM without a role. In a cloud, that is the job of its server.
fn start_unclustered(session: &Session, ledger: &Ledger) -> Option<Repair> {
    let world = Some(session.world()).filter(|it| it.cloud.is_none())?;
    let ready = down_for(session, ledger, &[Reason::NoRole]).filter(|vm| is_left_off(world, *vm));
    ready
        .map(|vm| {
            Repair::new(format!("Start {}", world.vms[vm].name), Command::Vm { vm, action: VmAction::Start })
        })
        .find(|it| it.is_admitted(session))
}

fn start_own_service(session: &Session) -> Option<Repair> {
    let world = session.world();
    world.services.iter().find_map(|(id, service)| {
        let host = left_stopped_on(world, service).next()?;
        let label = format!("Start {} on {}", service.spec.name, world.host_name(host));
        Some(Repair::new(label, Command::Admin(Admin::RunService(id, host, true))))
            .filter(|it| it.is_admitted(session))
    })
}

/// The witness and the cluster name do not come back with what they lacked.
fn restart_core(session: &Session, cluster: ClusterId) -> Option<Repair> {
    let world = session.world().about(Some(cluster));
    let name = |action| Command::Upkeep(Upkeep::Name(action));
    world.database()?;
    let command = if witness_to_start(&world).is_some() {
        Command::Cluster(Order::Online(CORE_GROUP))
    } else if !world.has_directory(Some(cluster)) {
        return None;
    } else if world.cluster()?.needs_repair {
        name(NameAction::Repair)
    } else {
        name(NameAction::Start)
    };
    Repair::of(&world, world.address(command)).filter(|it| it.is_admitted(session))
}

fn end_pause(world: &World, command: &Command) -> Option<Repair> {
    let Command::Cluster(Order::Pause { node, .. } | Order::Drain { node, .. }) = command else {
        return None;
    };
    let is_ready = world.leading()?.members().contains(*node)
        && world.database()?.nodes.get(node)?.drain != Drain::InProgress
        && world.cluster()?.updating.as_ref().is_none_or(|run| !run.is_running());
    let label = format!("Resume {}", world.host_name(world.host_of(*node)?));
    is_ready.then(|| Repair::new(label, world.address(Command::Cluster(Order::Resume(*node)))))
}

/// What undoes a failure, whether or not it is still in force.
pub(crate) fn reverse(world: &World, command: &Command) -> Option<Repair> {
    let opposite = match command {
        Command::CutPower(hosts) | Command::ShutDown(hosts) => return power_on(world, hosts),
        Command::Inject(Fault { name: "HostPowerLost", target: FaultTarget::Host(host) }) => {
            return power_on(world, &[*host]);
        }
        Command::Inject(fault) if !is_replaced(world, fault.target) => Command::Clear(*fault),
        Command::SetNicEnabled { nic, enabled: false }
        | Command::SetNicAdminStatus { nic, enabled: false } => {
            Command::SetNicEnabled { nic: *nic, enabled: true }
        }
        Command::CutNetwork { network, .. } => Command::MendNetwork(*network),
        Command::RevokeLun { lun, hosts } if hosts.iter().all(|it| !is_evicted(world, *it)) => {
            Command::GrantLun { lun: *lun, hosts: hosts.clone() }
        }
        Command::StopService(host) => start_node(*host),
        Command::StopCluster => return start_cluster(world),
        Command::Cloud(CloudCommand::HangAgent(host, true)) => {
            Command::Cloud(CloudCommand::HangAgent(*host, false))
        }
        Command::MaintainCsv { csv, on: true } => Command::MaintainCsv { csv: *csv, on: false },
        Command::RedirectCsv { csv, on: true } => Command::RedirectCsv { csv: *csv, on: false },
        Command::Cluster(Order::Offline(group))
            if world.group(*group)?.state == GroupState::Offline
                && world.csvs.values().any(|it| it.group == *group) =>
        {
            world.address(Command::Cluster(Order::Online(*group)))
        }
        _ => return None,
    };
    Repair::of(world, opposite)
}

/// The words on the button of a command that [`reverse`] gives.
pub(crate) fn label(world: &World, command: &Command) -> Option<String> {
    Some(match command.inner() {
        Command::Cloud(CloudCommand::HangAgent(host, _)) => {
            format!("Restart the agent on {}", world.host_name(*host))
        }
        Command::MaintainCsv { csv, .. } => format!("End maintenance of {}", world.csvs.get(*csv)?.folder),
        Command::RedirectCsv { csv, .. } => format!("End redirection of {}", world.csvs.get(*csv)?.folder),
        Command::Cluster(Order::Online(group))
            if let Some(volume) = world.csvs.values().find(|it| it.group == *group) =>
        {
            format!("Bring {} online", volume.folder)
        }
        _ => return repair_label(world, command),
    })
}

/// A witness or a drive that the cluster no longer uses needs no repair.
pub(super) fn is_replaced(world: &World, target: FaultTarget) -> bool {
    match target {
        FaultTarget::Witness(cluster) => is_lost_witness_replaced(world, cluster),
        FaultTarget::Drive(id) => !world.drives().any(|it| it.id == id && it.is_pooled()),
        _ => false,
    }
}

/// An evicted host is left alone, unless it has VMs of its own.
fn is_evicted(world: &World, host: HostId) -> bool {
    world.cluster_of(host).is_none()
        && world.vms.values().all(|it| it.registered != host || it.group.is_some())
        && world.clusters.values().any(|it| it.former.values().any(|it| it.0 == host))
}

fn start_node(host: HostId) -> Command {
    Command::StartService { host, mode: StartMode::Normal }
}

/// Once the cluster runs again, its stopped nodes are offered one by one.
fn start_cluster(world: &World) -> Option<Repair> {
    let is_stopped =
        |it: &HostId| world.hosts[*it].power == Power::On && has_left_gracefully(&world.hosts[*it]);
    let mut starts = world.node_hosts().filter(is_stopped).map(start_node);
    if world.answering().is_none() {
        let label = format!("Start {}", world.cluster()?.name);
        return Some(Repair { label, commands: starts.collect() });
    }
    Repair::of(world, starts.next().filter(|_| world.leading().is_some_and(|it| !it.stops_cluster()))?)
}

fn power_on(world: &World, hosts: &[HostId]) -> Option<Repair> {
    let off = Vec::from_iter(hosts.iter().copied().filter(|it| {
        world.hosts.get(*it).is_some_and(|it| it.power == Power::Off) && !is_evicted(world, *it)
    }));
    if off.is_empty() { None } else { Repair::of(world, Command::PowerOn(off)) }
}
