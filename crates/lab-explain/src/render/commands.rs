//! The words for one cause.

use lab_cloud::{Call, Verb};
use lab_cluster::{Order, StartMode};
use lab_kernel::EventId;
use lab_session::Session;
use lab_units::{HostId, NodeId};
use lab_view::events::{moment_words, sentence};
use lab_view::record::node_name;
use lab_view::text::listed;
use lab_world::cloud::CloudCommand;
use lab_world::command::VmAction;
use lab_world::spaces::Order as SpacesOrder;
use lab_world::upkeep::Upkeep;
use lab_world::{Command, Event, World};

use crate::Cause;
use crate::action::{forced_start, order_in};

impl Cause {
    /// What happened, as a part of a sentence.
    pub(crate) fn clause(&self, session: &Session) -> String {
        let logged = || Some(sentence(session.world(), &session.event(self.event?)?.event));
        clause(
            &self
                .own_sentence(session)
                .or_else(logged)
                .unwrap_or_else(|| "An administrator ran a command.".to_owned()),
        )
    }

    /// True if the cause has no other words than those of this event.
    pub(crate) fn is_described_by(&self, session: &Session, event: EventId) -> bool {
        let cuts_one_host = |at: usize| matches!(session.journal()[at].command.inner(), Command::CutPower(hosts) if hosts.len() == 1);
        self.event == Some(event)
            && (self.command.is_some_and(cuts_one_host) || self.own_sentence(session).is_none())
    }

    fn own_sentence(&self, session: &Session) -> Option<String> {
        let (index, journal) = (self.command?, session.journal());
        let command = &journal[index].command;
        let world = session.world().about(session.world().cluster_named_by(command));
        let whole =
            self.stop.and_then(|stop| maintenance_sentence(&world, command, journal[stop].command.inner()));
        whole.or_else(|| command_sentence(&world, forced_start(session, index).unwrap_or(command.inner())))
    }
}

fn maintenance_sentence(world: &World, pause: &Command, stop: &Command) -> Option<String> {
    let (verb, node) = match order_in(pause)? {
        Order::Pause { node, drain: false } => ("paused", node_name(world, *node)),
        Order::Pause { node, .. } | Order::Drain { node, .. } => ("drained", node_name(world, *node)),
        _ => return None,
    };
    Some(match stop {
        Command::Restart(_) => format!("An administrator {verb} and restarted {node}."),
        Command::ShutDown(_) => format!("An administrator {verb} and shut down {node}."),
        _ => format!("An administrator {verb} and stopped the node {node}."),
    })
}

/// A sentence as a part of another one.
fn clause(sentence: &str) -> String {
    let text = sentence.trim_end_matches('.');
    match text.split_once(' ') {
        Some((article @ ("The" | "A" | "An"), rest)) => {
            format!("{} {rest}", article.to_ascii_lowercase())
        }
        _ => text.to_owned(),
    }
}

/// The sentence for a command that its first event does not fully describe.
pub(crate) fn command_sentence(world: &World, command: &Command) -> Option<String> {
    let hosts =
        |hosts: &[HostId]| listed(hosts.iter().map(|host| world.host_name(*host).to_string()).collect());
    let one_of_several = || world.cluster().filter(|_| world.clusters.values().count() > 1);
    let action = match command {
        Command::CutPower(all) => return Some(format!("{} lost power.", hosts(all))),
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
        Command::ShutDown(all) => format!("shut down {}", hosts(all)),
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
        Command::Cloud(CloudCommand::Call(Call::Instance(name, verb))) => match verb {
            Verb::Start => format!("started {name} in the cloud"),
            Verb::Stop | Verb::ForceStop => format!("stopped {name} in the cloud"),
            Verb::Migrate(host) => format!("moved {name} to {} in the cloud", hosts(&[*host])),
            Verb::MigrateVolume(storage) => format!("moved the volume of {name} to {storage} in the cloud"),
            Verb::Destroy => format!("destroyed {name} in the cloud"),
        },
        Command::Cloud(CloudCommand::Call(Call::Deploy(name, ..))) => format!("deployed {name} in the cloud"),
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
        Order::Online(group) | Order::OnlineAlone(group) => format!("started {}", world.group_name(*group)),
        Order::Resume(id) => format!("resumed {}", node(id)),
        Order::ResumeAnd { node: id, .. } => format!("resumed {} with failback", node(id)),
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
