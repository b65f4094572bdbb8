//! The journal as whole actions. An action is what one decision of a person takes away, such as a drain with the restart
//! that follows it. A replay leaves out all of it or none.

use lab_cluster::{Order, StartMode};
use lab_kernel::{SimDuration, SimTime};
use lab_session::Session;
use lab_units::{CsvId, GroupId, HostId, NetworkId, NicId, VmId};
use lab_view::record::host_of_or_former;
use lab_world::command::VmAction;
use lab_world::fault::{Fault, FaultTarget};
use lab_world::guest_os::GuestCommand;
use lab_world::sites::{Action as SitesAction, Order as SitesOrder, Subject, VolumeAction};
use lab_world::spaces::Order as SpacesOrder;
use lab_world::upkeep::edit::{Edit, HostEdit, VmEdit};
use lab_world::upkeep::{Upkeep, UpkeepEvent};
use lab_world::{Command, Event, World};

use crate::AT_ONCE;

/// A failure that passes by itself, such as a restart, is over after this time (assumed).
const PASSING: SimDuration = SimDuration::from_secs(120);

pub(crate) struct Action {
    /// Indices into the journal, ascending; never empty.
    pub(crate) commands: Vec<usize>,
    pub(crate) kind: Suspect,
    pub(crate) start: SimTime,
    /// When the last thing that it took away was given back; `None` if it is still in force.
    pub(crate) end: Option<SimTime>,
}

impl Action {
    pub(crate) fn ended_before(&self, time: SimTime) -> bool {
        self.end.is_some_and(|end| end < time)
    }
}

/// What a command takes away, until another gives it back.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Taken {
    Power(HostId),
    Service(HostId),
    Cluster,
    /// The node takes no roles.
    Pause(HostId),
    Drives(HostId),
    Fault(Fault),
    Adapter(NicId),
    Network(NetworkId),
    Volume(CsvId),
    Role(GroupId),
    Vm(VmId),
    Replication(Subject),
    /// No later command is known to give it back.
    Other,
}

/// The actions of a run, the oldest first.
pub(crate) fn actions(session: &Session) -> Vec<Action> {
    let (mut all, mut open) = (Vec::<Action>::new(), Vec::<(usize, Vec<Taken>)>::new());
    for (index, entry) in session.journal()[..session.played()].iter().enumerate() {
        let world = session.world().about(session.world().cluster_named_by(&entry.command));
        let command = entry.command.inner();
        let pause = maintained_host(&world, command)
            .filter(|_| forced_start(session, index).is_none())
            .map(Taken::Pause);
        if let Some((at, taken)) =
            open.iter_mut().find(|(_, taken)| pause.is_some_and(|it| taken.contains(&it)))
        {
            all[*at].commands.push(index);
            taken.extend(suspect(command).map(|_| things_taken_down(&world, command)).unwrap_or_default());
        } else if let Some(kind) = suspect(command) {
            open.push((all.len(), things_taken_down(&world, command)));
            all.push(Action { commands: vec![index], kind, start: entry.time, end: None });
        }
        let returned = gives_back(&world, command);
        open.retain_mut(|(at, taken)| {
            taken.retain(|it| !returned.contains(it));
            let passes = all[*at].commands == [index] && all[*at].kind == Suspect::Failure;
            all[*at].end = taken.is_empty().then_some(if passes { entry.time + PASSING } else { entry.time });
            !taken.is_empty()
        });
    }
    for action in
        all.iter_mut().filter(|it| leads_to_updating_run(&session.journal()[it.commands[0]].command))
    {
        action.end = end_of_updating(session);
    }
    all
}

/// The host whose planned work this command is a step of.
fn maintained_host(world: &World, command: &Command) -> Option<HostId> {
    match (command, order_in(command)) {
        (Command::Restart(host) | Command::StopService(host), _) => Some(*host),
        (Command::ShutDown(hosts), _) if let [host] = hosts[..] => Some(host),
        (Command::Spaces(order), _) if let SpacesOrder::Maintain(host, true) = **order => Some(host),
        (_, Some(Order::Pause { node, .. } | Order::Drain { node, .. } | Order::ResumeAnd { node, .. })) => {
            host_of_or_former(world, *node)
        }
        _ => None,
    }
}

/// Empty for what passes by itself, such as a restart or a move.
fn things_taken_down(world: &World, command: &Command) -> Vec<Taken> {
    let one = match (command, order_in(command)) {
        (Command::CutPower(hosts) | Command::ShutDown(hosts), _) => {
            return hosts.iter().copied().map(Taken::Power).collect();
        }
        (Command::Inject(fault), _) => taken_by_fault(*fault),
        (Command::InjectAt { faults, .. }, _) => {
            Some(faults.first().and_then(|it| taken_by_fault(*it)).unwrap_or(Taken::Other))
        }
        (Command::StopService(host), _) => Some(Taken::Service(*host)),
        (Command::StopCluster, _) => Some(Taken::Cluster),
        (Command::SetNicEnabled { nic, .. } | Command::SetNicAdminStatus { nic, .. }, _) => {
            Some(Taken::Adapter(*nic))
        }
        (Command::CutNetwork { network, .. }, _) => Some(Taken::Network(*network)),
        (Command::MaintainCsv { csv, .. }, _) => Some(Taken::Volume(*csv)),
        (Command::Spaces(order), _) if let SpacesOrder::Maintain(host, _) = **order => {
            Some(Taken::Drives(host))
        }
        (Command::Vm { vm, .. }, _) => Some(role_or_vm(world, *vm)),
        (Command::Sites(order), _) => match **order {
            SitesOrder::Vm { vm, .. } => Some(Taken::Replication(Subject::Vm(vm))),
            SitesOrder::Volume(lun, VolumeAction::Suspend(_)) => {
                Some(Taken::Replication(Subject::Volume(lun)))
            }
            _ => None,
        },
        (_, Some(Order::Offline(group))) => Some(Taken::Role(*group)),
        (_, Some(Order::Pause { node, .. } | Order::Drain { node, .. })) => {
            host_of_or_former(world, *node).map(Taken::Pause)
        }
        (Command::Restart(_), _) | (_, Some(Order::Fail { .. })) => None,
        _ => (suspect(command) == Some(Suspect::Failure)).then_some(Taken::Other),
    };
    Vec::from_iter(one)
}

fn gives_back(world: &World, command: &Command) -> Vec<Taken> {
    let started = |host| [Taken::Power(host), Taken::Service(host), Taken::Cluster];
    let one = match (command, order_in(command)) {
        (Command::PowerOn(hosts), _) => return hosts.iter().copied().flat_map(started).collect(),
        (Command::Restart(host) | Command::StartService { host, .. }, _) => return started(*host).to_vec(),
        (Command::Clear(fault), _) => taken_by_fault(*fault),
        (
            Command::SetNicEnabled { nic, enabled: true } | Command::SetNicAdminStatus { nic, enabled: true },
            _,
        ) => Some(Taken::Adapter(*nic)),
        (Command::MendNetwork(network), _) => Some(Taken::Network(*network)),
        (Command::MaintainCsv { csv, on: false }, _) => Some(Taken::Volume(*csv)),
        (Command::Spaces(order), _) if let SpacesOrder::Maintain(host, false) = **order => {
            Some(Taken::Drives(host))
        }
        (Command::Vm { vm, action: VmAction::Start }, _) => Some(role_or_vm(world, *vm)),
        (Command::Sites(order), _) => match **order {
            SitesOrder::Vm { vm, action: SitesAction::Resume, .. } => {
                Some(Taken::Replication(Subject::Vm(vm)))
            }
            SitesOrder::Volume(lun, VolumeAction::Resume) => Some(Taken::Replication(Subject::Volume(lun))),
            _ => None,
        },
        (_, Some(Order::Online(group) | Order::OnlineAlone(group))) => Some(Taken::Role(*group)),
        (_, Some(Order::Resume(node) | Order::ResumeAnd { node, .. })) => {
            host_of_or_former(world, *node).map(Taken::Pause)
        }
        _ => None,
    };
    Vec::from_iter(one)
}

fn taken_by_fault(fault: Fault) -> Option<Taken> {
    match fault {
        Fault { name: "HostPowerLost", target: FaultTarget::Host(host) } => Some(Taken::Power(host)),
        _ => (!fault.kind().momentary).then_some(Taken::Fault(fault)),
    }
}

fn role_or_vm(world: &World, vm: VmId) -> Taken {
    world.vms.get(vm).and_then(|it| it.group).map_or(Taken::Vm(vm), Taken::Role)
}

/// An updating run ends by itself. Several runs count as in force until the last of them is over.
fn end_of_updating(session: &Session) -> Option<SimTime> {
    let last =
        session.log().iter().rfind(|it| matches!(it.event, Event::Upkeep(UpkeepEvent::Updating(..))))?;
    (!is_updating(session.world())).then_some(last.time)
}

pub(crate) fn is_updating(world: &World) -> bool {
    world.clusters.values().flat_map(|it| &it.updating).any(|run| run.is_running())
}

/// How a command can be a cause.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Suspect {
    /// The command removes something, which can matter long afterwards.
    Failure,
    /// The command is blamed only for its immediate effect. An earlier move is not the cause if the new host fails.
    Order,
}

/// `None` for a command that builds, configures or repairs.
pub(crate) fn suspect(command: &Command) -> Option<Suspect> {
    match command.inner() {
        Command::Inject(_)
        | Command::InjectAt { .. }
        | Command::CutPower(_)
        | Command::ShutDown(_)
        | Command::Restart(_)
        | Command::CutNetwork { .. }
        | Command::SetNicEnabled { enabled: false, .. }
        | Command::SetNicAdminStatus { enabled: false, .. }
        | Command::SetNicBindings { client: false, .. }
        | Command::SetNicBindings { sharing: false, .. }
        | Command::RevokeLun { .. }
        | Command::DisconnectTarget { .. }
        | Command::RemoveTarget(_)
        | Command::MaintainCsv { on: true, .. }
        | Command::StopService(_)
        | Command::StopCluster
        | Command::RemoveCsv(_)
        | Command::Guest(GuestCommand::BindFilter(_, true))
        | Command::Upkeep(
            Upkeep::Upgrade(..)
            | Upkeep::Update(true)
            | Upkeep::UpdateWith(_)
            | Upkeep::UpdateWithRepairTimeout(..),
        )
        | Command::Upkeep(Upkeep::Edit(Edit::Vm(_, VmEdit::Connect(_, None) | VmEdit::RemoveAdapter(_)))) => {
            Some(Suspect::Failure)
        }
        Command::Sites(order) => match **order {
            SitesOrder::Vm { action: SitesAction::Suspend, .. }
            | SitesOrder::Volume(_, VolumeAction::Suspend(_)) => Some(Suspect::Failure),
            SitesOrder::SetListener(_, ref listener) if !listener.is_enabled => Some(Suspect::Failure),
            SitesOrder::Volume(_, VolumeAction::Reverse(_)) => Some(Suspect::Order),
            _ => None,
        },
        Command::Upkeep(Upkeep::Edit(Edit::Host(_, HostEdit::Address(..)))) => Some(Suspect::Failure),
        Command::Spaces(order) => matches!(
            **order,
            SpacesOrder::Maintain(_, true) | SpacesOrder::Retire(_, true) | SpacesOrder::EmptyNode(_)
        )
        .then_some(Suspect::Failure),
        Command::Cluster(order) | Command::ClusterAt { order, .. } => match order {
            Order::Pause { .. }
            | Order::Drain { .. }
            | Order::Evict(_)
            | Order::Fail { .. }
            | Order::StopWitness => Some(Suspect::Failure),
            Order::Move { .. } | Order::MoveAlone { .. } | Order::Offline(_) => Some(Suspect::Order),
            _ => None,
        },
        Command::Vm { action: VmAction::ShutDown | VmAction::TurnOff | VmAction::Save, .. }
        | Command::MoveStorage { .. }
        | Command::MoveCsv { .. }
        | Command::SetZone { .. }
        | Command::Guest(GuestCommand::Connect { .. })
        | Command::Upkeep(Upkeep::Edit(Edit::Vm(_, VmEdit::Connect(..)))) => Some(Suspect::Order),
        Command::Upkeep(Upkeep::Edit(edit)) if edit.is_converged() => (crate::late::hooks().suspect)(edit),
        _ => None,
    }
}

pub(crate) fn order_in(command: &Command) -> Option<&Order> {
    match command.inner() {
        Command::Cluster(order) | Command::ClusterAt { order, .. } => Some(order),
        _ => None,
    }
}

/// Stopping a role counts too, because it may be that of a VM.
pub(crate) fn stops_vm(command: &Command) -> bool {
    matches!(
        command.inner(),
        Command::Vm { action: VmAction::ShutDown | VmAction::TurnOff | VmAction::Save, .. }
            | Command::Cluster(Order::Offline(_))
    )
}

pub(crate) fn starts_vm(command: &Command) -> bool {
    matches!(
        command.inner(),
        Command::Vm { action: VmAction::Start, .. }
            | Command::Cluster(Order::Online(_) | Order::OnlineAlone(_))
    )
}

pub(crate) fn starts_maintenance(command: &Command) -> bool {
    match command.inner() {
        Command::Spaces(order) => matches!(**order, SpacesOrder::Maintain(_, true)),
        Command::Cluster(order) | Command::ClusterAt { order, .. } => {
            matches!(order, Order::Pause { drain: true, .. } | Order::Drain { .. })
        }
        Command::ShutDown(_) => true,
        _ => false,
    }
}

pub(crate) fn is_planned_stop(command: &Command) -> bool {
    matches!(command.inner(), Command::Restart(_) | Command::ShutDown(_) | Command::StopService(_))
}

/// True for each step of planned work on a node, from its pause to its return.
pub(crate) fn is_maintenance(command: &Command) -> bool {
    match command.inner() {
        Command::Cluster(order) | Command::ClusterAt { order, .. } => {
            matches!(
                order,
                Order::Pause { .. } | Order::Drain { .. } | Order::Resume(_) | Order::ResumeAnd { .. }
            )
        }
        _ => is_planned_stop(command) || starts_maintenance(command) || leads_to_updating_run(command),
    }
}

/// True if `later` resumes the node that `pause` has paused.
pub(crate) fn ends_pause(pause: &Command, later: &Command) -> bool {
    let [pause, later] = [pause, later].map(order_in);
    let Some(Order::Pause { node: paused, .. } | Order::Drain { node: paused, .. }) = pause else {
        return false;
    };
    matches!(later, Some(Order::Resume(node) | Order::ResumeAnd { node, .. }) if node == paused)
}

pub(crate) fn leads_to_updating_run(command: &Command) -> bool {
    matches!(
        command.inner(),
        Command::Upkeep(
            Upkeep::Update(true)
                | Upkeep::UpdateWith(_)
                | Upkeep::UpdateWithRepairTimeout(..)
                | Upkeep::SelfUpdating(_)
        )
    )
}

/// Forcing a joining node is recorded as a stop and a start. If this command is that stop, returns the start.
pub(crate) fn forced_start(session: &Session, index: usize) -> Option<&Command> {
    let [stop, start, ..] = &session.journal()[index..] else { return None };
    let Command::StartService { host, mode: StartMode::ForceQuorum } = start.command.inner() else {
        return None;
    };
    (*stop.command.inner() == Command::StopService(*host) && start.time.since(stop.time) <= AT_ONCE)
        .then(|| start.command.inner())
}
