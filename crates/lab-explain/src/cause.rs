//! The commands that can cause an outage, and their words.

use lab_cluster::{Order, StartMode};
use lab_kernel::{EventId, Record, SimDuration, SimTime};
use lab_session::Session;
use lab_units::{HostId, NodeId};
use lab_view::events::{moment_words, sentence};
use lab_view::record::node_name;
use lab_view::text::listed;
use lab_world::command::VmAction;
use lab_world::fault::Fault;
use lab_world::guest_os::GuestCommand;
use lab_world::spaces::Order as SpacesOrder;
use lab_world::upkeep::Upkeep;
use lab_world::upkeep::edit::{Edit, VmEdit};
use lab_world::{Command, Event, World};

use super::replay::strikes;

/// An order reaches the cluster and is logged within this time (assumed).
pub(crate) const AT_ONCE: SimDuration = SimDuration::from_secs(1);

/// A command or an event that an explanation names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cause {
    /// Its index in the journal; `None` if no command of this run is the cause.
    pub command: Option<usize>,
    pub time: SimTime,
    /// The first event that shows it.
    pub event: Option<EventId>,
    /// What happened, as a sentence.
    pub sentence: String,
    /// Its part in the effect.
    pub part: Part,
}

/// How much of an effect is due to a cause.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    Direct,
    /// It came earlier, and only decided where the roles ran when a later cause came.
    PlacedRoles,
    /// It came earlier, and only made the outage longer, such as by shifting the cluster's retries.
    Prolonged,
}

/// How a command can be a cause.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Suspect {
    /// It removes something, which can matter long afterwards.
    Failure,
    /// It is blamed only for its immediate effect. An earlier move is not the cause if the new host fails.
    Order,
}

/// `None` for a command that builds, configures or repairs.
pub(super) fn suspect(command: &Command) -> Option<Suspect> {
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
        | Command::Upkeep(
            Upkeep::Upgrade(..)
            | Upkeep::Update(true)
            | Upkeep::UpdateWith(_)
            | Upkeep::UpdateWithRepairTimeout(..),
        )
        | Command::Upkeep(Upkeep::Edit(Edit::Vm(_, VmEdit::Connect(_, None) | VmEdit::RemoveAdapter(_)))) => {
            Some(Suspect::Failure)
        }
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

pub(super) fn order_in(command: &Command) -> Option<&Order> {
    match command.inner() {
        Command::Cluster(order) | Command::ClusterAt { order, .. } => Some(order),
        _ => None,
    }
}

/// Stopping a role counts too, because it may be that of a VM.
pub(super) fn stops_vm(command: &Command) -> bool {
    matches!(
        command.inner(),
        Command::Vm { action: VmAction::ShutDown | VmAction::TurnOff | VmAction::Save, .. }
            | Command::Cluster(Order::Offline(_))
    )
}

pub(super) fn starts_vm(command: &Command) -> bool {
    matches!(
        command.inner(),
        Command::Vm { action: VmAction::Start, .. }
            | Command::Cluster(Order::Online(_) | Order::OnlineAlone(_))
    )
}

pub(super) fn starts_maintenance(command: &Command) -> bool {
    match command.inner() {
        Command::Spaces(order) => matches!(**order, SpacesOrder::Maintain(_, true)),
        Command::Cluster(order) | Command::ClusterAt { order, .. } => {
            matches!(order, Order::Pause { drain: true, .. } | Order::Drain { .. })
        }
        Command::ShutDown(_) => true,
        _ => false,
    }
}

pub(super) fn is_planned_stop(command: &Command) -> bool {
    matches!(command.inner(), Command::Restart(_) | Command::ShutDown(_) | Command::StopService(_))
}

/// True for each step of planned work on a node, from its pause to its return.
pub(super) fn is_maintenance(command: &Command) -> bool {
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
pub(super) fn ends_pause(pause: &Command, later: &Command) -> bool {
    let [pause, later] = [pause, later].map(order_in);
    let Some(Order::Pause { node: paused, .. } | Order::Drain { node: paused, .. }) = pause else {
        return false;
    };
    matches!(later, Some(Order::Resume(node) | Order::ResumeAnd { node, .. }) if node == paused)
}

pub(super) fn fails_back_to(command: &Command, target: NodeId) -> bool {
    matches!(order_in(command), Some(Order::ResumeAnd { node, .. }) if *node == target)
}

pub(super) fn leads_to_updating_run(command: &Command) -> bool {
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

impl Cause {
    pub(super) fn of_command(session: &Session, index: usize) -> Self {
        let entry = &session.journal()[index];
        let first = session.log().get(session.before_command(index).log().len());
        let world = session.world().about(session.world().cluster_named_by(&entry.command));
        let own = command_sentence(&world, forced_start(session, index).unwrap_or(entry.command.inner()));
        // An order may log nothing at first. The next event then has another cause.
        let first =
            first.filter(|it| it.time.since(entry.time) <= AT_ONCE && (own.is_none() || it.cause.is_none()));
        let sentence = own.or_else(|| first.map(|record| sentence(&world, &record.event)));
        let strike = first.and_then(|first| strike_of(session, &entry.command, first.id));
        Self {
            command: Some(index),
            time: strike.map_or(entry.time, |it| it.time),
            event: strike.or(first).map(|record| record.id),
            sentence: sentence.unwrap_or_else(|| "An administrator gave a command.".to_owned()),
            part: Part::Direct,
        }
    }

    /// Its first event, and one for each further host whose power it has cut.
    pub(super) fn events(&self, session: &Session) -> Vec<EventId> {
        let command = self.command.map(|it| session.journal()[it].command.inner());
        let (Some(first), Some(Command::CutPower(hosts))) = (self.event, command) else {
            return Vec::from_iter(self.event);
        };
        let at_once = session.log().iter_from(first.0 as usize).take_while(|it| it.time == self.time);
        let is_cut = |event: &Event| matches!(event, Event::PowerCut(host) if hosts.contains(host));
        at_once.filter(|it| it.id == first || is_cut(&it.event)).map(|it| it.id).collect()
    }

    /// The sentence as a part of another one.
    pub(super) fn clause(&self) -> String {
        clause(&self.sentence)
    }
}

fn clause(sentence: &str) -> String {
    let text = sentence.trim_end_matches('.');
    match text.split_once(' ') {
        Some((article @ ("The" | "A" | "An"), rest)) => format!("{} {rest}", article.to_ascii_lowercase()),
        _ => text.to_owned(),
    }
}

/// A fault that waits for a migration happens when it strikes, not when it is `planned`.
fn strike_of<'a>(session: &'a Session, command: &Command, planned: EventId) -> Option<&'a Record<Event>> {
    let Command::InjectAt { faults, .. } = command.inner() else { return None };
    let strikes = strikes(session);
    let is_strike = |time, fault: Fault| faults.contains(&fault) && strikes.contains(&(time, fault));
    let mut later = session.log().iter_from(planned.0 as usize);
    later.find(|it| matches!(it.event, Event::FaultInjected(fault) if is_strike(it.time, fault)))
}

/// Forcing a joining node is recorded as a stop and a start. If this command is that stop, returns the start.
fn forced_start(session: &Session, index: usize) -> Option<&Command> {
    let [stop, start, ..] = &session.journal()[index..] else { return None };
    let Command::StartService { host, mode: StartMode::ForceQuorum } = start.command.inner() else {
        return None;
    };
    (*stop.command.inner() == Command::StopService(*host) && start.time.since(stop.time) <= AT_ONCE)
        .then(|| start.command.inner())
}

/// The sentence for a command that its first event does not fully describe.
pub(super) fn command_sentence(world: &World, command: &Command) -> Option<String> {
    let hosts =
        |hosts: &[HostId]| listed(hosts.iter().map(|host| world.host_name(*host).to_string()).collect());
    let one_of_several = || world.cluster().filter(|_| world.clusters.values().count() > 1);
    let action = match command {
        Command::CutPower(all) => return Some(format!("The power of {} was cut.", hosts(all))),
        Command::InjectAt { at, faults } => {
            let mut target = faults.iter().map(|fault| sentence(world, &Event::FaultInjected(*fault)));
            let first = target.next()?.trim_end_matches('.').to_owned();
            let all = [first].into_iter().chain(target.map(|it| clause(&it)));
            return Some(format!("{} during {} of a migration.", listed(all.collect()), moment_words(*at)));
        }
        Command::RevokeLun { lun, hosts: all } if all.len() > 1 => {
            return Some(format!(
                "{} no longer have access to the LUN {}.",
                hosts(all),
                world.luns.get(*lun)?.name
            ));
        }
        Command::ShutDown(all) => format!("shut {} down", hosts(all)),
        Command::Restart(host) => format!("restarted {}", hosts(&[*host])),
        Command::StopService(host) => format!("stopped the cluster service on {}", hosts(&[*host])),
        Command::StartService { host, mode: StartMode::ForceQuorum } => {
            format!("forced quorum on {}", hosts(&[*host]))
        }
        Command::Spaces(order) if matches!(**order, SpacesOrder::Maintain(_, true)) => {
            format!("put the drives of {} into maintenance mode", hosts(order.hosts()))
        }
        Command::Spaces(order) if let SpacesOrder::EmptyNode(host) = **order => {
            format!("ordered the eviction of {} with -CleanupDisks", hosts(&[host]))
        }
        Command::Upkeep(
            Upkeep::Update(true) | Upkeep::UpdateWith(_) | Upkeep::UpdateWithRepairTimeout(..),
        ) => match one_of_several() {
            Some(cluster) => format!("started an updating run of {}", cluster.name),
            None => "started an updating run".to_owned(),
        },
        Command::StopCluster => {
            format!("stopped {}", one_of_several().map_or("the cluster", |it| it.name.as_str()))
        }
        Command::MoveStorage { vm, .. } => {
            format!("ordered a move of the files of {}", world.vms.get(*vm)?.name)
        }
        Command::CancelMigration(id) => {
            format!("cancelled the live migration of {}", world.vms.get(world.migrations.get(*id)?.vm)?.name)
        }
        Command::MaintainCsv { csv, on: true } => {
            format!("put {} into maintenance mode", world.csvs.get(*csv)?.folder)
        }
        Command::MoveCsv { csv, .. } => format!("moved {}", world.csvs.get(*csv)?.folder),
        Command::Vm { vm, action } => {
            let verb = match action {
                VmAction::Start => "started",
                VmAction::ShutDown => "shut down",
                VmAction::TurnOff => "turned off",
                VmAction::Save => "saved",
            };
            format!("{verb} {}", world.vms.get(*vm)?.name)
        }
        Command::Cluster(order) | Command::ClusterAt { order, .. } => order_words(world, order)?,
        _ => return None,
    };
    Some(format!("An administrator {action}."))
}

fn order_words(world: &World, order: &Order) -> Option<String> {
    let node = |node: &NodeId| node_name(world, *node);
    Some(match order {
        Order::Move { group, .. } | Order::MoveAlone { group, .. } => {
            format!("ordered a move of {}", world.group_name(*group))
        }
        Order::CancelMove(group) => format!("cancelled the move of {}", world.group_name(*group)),
        Order::Offline(group) => format!("took {} offline", world.group_name(*group)),
        Order::Fail { group, .. } => format!("simulated a failure of {}", world.group_name(*group)),
        Order::Pause { node: id, drain: false } => format!("paused {}", node(id)),
        Order::Pause { node: id, drain: true } | Order::Drain { node: id, .. } => {
            format!("ordered a drain of {}", node(id))
        }
        Order::StopWitness => "took the witness offline".to_owned(),
        Order::ClearQuarantine(id) => format!("released {} from quarantine", node(id)),
        Order::Evict(id) => format!("evicted {}", node(id)),
        _ => return None,
    })
}
