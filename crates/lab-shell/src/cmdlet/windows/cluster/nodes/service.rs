//! Starts and stops the cluster service on a node.

use lab_cluster::{ClusterService, Order, StartMode, StopReason};
use lab_view::hosts::NodeStatus;
use lab_world::Event;

use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::common::{
    CLUSTER, NO_DIRECTORY, current_node, emit_node, host_of, node_state, nodes_or_entered, optional_node,
};
use crate::cmdlet::windows::common::{wait, wait_limit};
use crate::cmdlet::windows::reach::check_network;
use crate::types::enums;

/// Long enough for a join. A node that cannot join keeps trying (facts: powershell §1, state Joining).
const START_LIMIT: SimDuration = SimDuration::from_secs(60);
/// A service without quorum has nothing to move off before it stops.
const QUICK_STOP_LIMIT: SimDuration = SimDuration::from_secs(60);

pub(crate) const START_NODE: Cmdlet = Cmdlet {
    name: "Start-ClusterNode",
    synopsis: "Starts the cluster service on nodes. With -ForceQuorum, the cluster starts even without a majority.",
    signature: &[
        optional_node("The nodes. The default is the host of the current Enter-PSSession."),
        Param::new(
            "ForceQuorum",
            Kind::Switch,
            "Starts without a majority, and makes this node's configuration authoritative. A service that is waiting for quorum is stopped first.",
        )
        .not_with(&["PreventQuorum"])
        .alias(&["FixQuorum", "FQ"]),
        Param::new("PreventQuorum", Kind::Switch, "Joins a running cluster, but never forms one.")
            .alias(&["PQ"]),
        Param::new(
            "IgnorePersistentState",
            Kind::Switch,
            "If the cluster forms now, all roles stay offline.",
        )
        .alias(&["ips"]),
        Param::new("ClearQuarantine", Kind::Switch, "Lets a quarantined node join early (2016 and later).")
            .alias(&["CQ"]),
        WAIT,
        CLUSTER,
    ],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 3 -Witness None -Era 2012R2 -Seed 1\nStop-ClusterNode N3 | Out-Null\nStart-ClusterNode N3",
        output: "Name ID State\n---- -- -----\nN3    3 Joining",
    }],
    run: Run::Needs(&[Need::NodeNames, Need::NoConnection, Need::StableCluster], &Run::Waits(|run| Box::pin(start_node(run)))),
    ..WINDOWS_CMDLET
};

async fn start_node(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let mode = match (run.flag("ForceQuorum"), run.flag("PreventQuorum")) {
        (true, _) => StartMode::ForceQuorum,
        (false, true) => StartMode::PreventQuorum,
        (false, false) if run.flag("IgnorePersistentState") => StartMode::IgnorePersistentState,
        (false, false) => StartMode::Normal,
    };
    if run.flag("IgnorePersistentState") && mode != StartMode::IgnorePersistentState {
        run.gap(
            "The lab supports only one special start option at a time.",
            "-IgnorePersistentState has no effect here.",
        );
    }
    let is_shown = run.is_printed()
        || run.is_piped_to(|it| it.name.starts_with("Format-"))
            && !run.is_piped_to(|it| !it.name.starts_with("Format-"));
    for node in nodes_or_entered(run)? {
        let host = host_of(run.world(), node)?;
        let name = host_name(run, host);
        if run.should_process(&name) {
            check_network(run, host)?;
            let was_out = !is_member(run.world(), node);
            if run.flag("ClearQuarantine") {
                clear_quarantine(run, node)?;
            }
            start(run, host, mode).await?;
            if was_out && run.world().awaits_directory(host) {
                run.warn(NO_DIRECTORY);
            }
            if mode != StartMode::ForceQuorum && !run.flag("ClearQuarantine") {
                run.world().admit_join(host).map_err(|refusal| error_of(&refusal))?;
            }
            wait(run, wait_limit(run, START_LIMIT), &format!("The start of {name}"), |it| {
                is_member(it, node)
            })
            .await?;
            let mut object = current_node(run.world(), node);
            // Windows prints the node before it has joined. A script that reads the object gets its present state.
            if was_out && is_shown && is_member(run.world(), node) {
                // Without its handle it is not read again.
                object = object.map(|it| it.with("State", enums::NODE_STATE.value("Joining")).live(()));
            }
            run.emit_all(object);
        }
    }
    Ok(())
}

/// A node that is not in quarantine is just started.
fn clear_quarantine(run: &mut Invocation<'_>, node: NodeId) -> Result<(), ErrorRecord> {
    let quarantined = |database: &lab_cluster::Database| database.quarantined().contains(node);
    match run.world().database().is_some_and(quarantined) {
        true => run.submit(Command::Cluster(Order::ClearQuarantine(node))),
        false => Ok(()),
    }
}

/// Starts the service unless it runs. One that waits for a majority is stopped first when it is to be forced.
pub(crate) async fn start(
    run: &mut Invocation<'_>,
    host: HostId,
    mode: StartMode,
) -> Result<(), ErrorRecord> {
    let service = run.world().hosts[host].service();
    match (service.map(ClusterService::is_quorate), mode) {
        (None, _) => run.submit(Command::StartService { host, mode }),
        (Some(false), StartMode::ForceQuorum) => {
            run.submit(Command::StopService(host))?;
            wait(run, QUICK_STOP_LIMIT, "The stop before the forced start", |world| {
                world.hosts[host].service().is_none()
            })
            .await?;
            run.submit(Command::StartService { host, mode })
        }
        (
            Some(_),
            StartMode::Normal
            | StartMode::ForceQuorum
            | StartMode::PreventQuorum
            | StartMode::IgnorePersistentState,
        ) => Ok(()),
    }
}

fn is_member(world: &World, node: NodeId) -> bool {
    matches!(node_state(world, node), NodeStatus::Up | NodeStatus::Paused)
}

/// Services have 20 minutes to stop gracefully (facts: membership §1, ShutdownTimeoutInMinutes).
pub(crate) const STOP_LIMIT: SimDuration = SimDuration::from_secs(20 * 60);

pub(crate) const STOP_NODE: Cmdlet = Cmdlet {
    name: "Stop-ClusterNode",
    synopsis: "Stops the cluster service on nodes after moving their roles. The command is refused if the cluster would lose quorum.",
    signature: &[
        optional_node("The nodes. The default is the host of the current Enter-PSSession."),
        WAIT,
        CLUSTER,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 3 -Witness None -Era 2012R2 -Seed 1\nStop-ClusterNode N3",
        output: "Name ID State\n---- -- -----\nN3    3 Down",
    }],
    run: Run::Needs(
        &[Need::NodeNames, Need::NoConnection, Need::StableCluster],
        &Run::Waits(|run| Box::pin(stop_node(run))),
    ),
    ..WINDOWS_CMDLET
};

async fn stop_node(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let nodes = nodes_or_entered(run)?;
    let hosts: Result<Vec<_>, _> = nodes.iter().map(|node| host_of(run.world(), *node)).collect();
    run.world().admit_stop_services(&hosts?).map_err(|refusal| error_of(&refusal))?;
    for node in nodes {
        let host = host_of(run.world(), node)?;
        let name = host_name(run, host);
        if run.should_process(&name) {
            check_network(run, host)?;
            stop_service(run, host, wait_limit(run, STOP_LIMIT), &format!("Stopping {name}")).await?;
            emit_node(run, node);
        }
    }
    Ok(())
}

/// Stops the cluster service on a host, and waits until the others have agreed on a view without it.
pub(crate) async fn stop_service(
    run: &mut Invocation<'_>,
    host: HostId,
    at_most: SimDuration,
    what: &str,
) -> Result<(), ErrorRecord> {
    let before = ServiceRun::of(run.world(), host);
    let logged = run.session().log().len();
    run.submit(Command::StopService(host))?;
    let is_down = |world: &World| {
        world.hosts[host].service().is_none()
            && world.node_of(host).is_none_or(|node| node_state(world, node) == NodeStatus::Down)
    };
    wait(run, at_most, what, |world| is_down(world) || before.has_restarted(world)).await?;
    // A service that has failed looks stopped, until Windows starts it again.
    let has_failed = run.session().log().iter().skip(logged).any(|record| {
        matches!(record.event, Event::ServiceStopped { host: its, reason } if its == host && !matches!(reason, StopReason::Ordered | StopReason::Evicted))
    });
    let may_restart = run.world().hosts[host].membership.as_ref().is_some_and(|it| !it.is_disabled);
    if has_failed && may_restart { Err(before.failure(run.world())) } else { before.check(run.world()) }
}

/// One run of a cluster service that was asked to stop. If it fails first, Windows starts another, which keeps running.
pub(crate) struct ServiceRun {
    host: HostId,
    number: Option<u32>,
}

impl ServiceRun {
    pub(crate) fn of(world: &World, host: HostId) -> Self {
        Self { host, number: world.hosts[host].membership.as_ref().map(|member| member.run) }
    }

    pub(crate) fn has_restarted(&self, world: &World) -> bool {
        world.hosts[self.host].service().is_some() && Self::of(world, self.host).number != self.number
    }

    /// Reports a restart.
    pub(crate) fn check(&self, world: &World) -> Result<(), ErrorRecord> {
        if self.has_restarted(world) { Err(self.failure(world)) } else { Ok(()) }
    }

    fn failure(&self, world: &World) -> ErrorRecord {
        let name = world.host_name(self.host);
        let message = format!(
            "The cluster service on {name} failed before it had stopped, so Windows starts it again."
        );
        ErrorRecord::refusal(Category::InvalidOperation, "NodeNotStopped", message)
            .hint(format!("Show-LabWhy {name} explains why it failed."))
    }
}
