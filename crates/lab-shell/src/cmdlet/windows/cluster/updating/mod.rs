//! Cluster-Aware Updating and the functional level (facts: updating §1; upgrade §5).

pub(crate) mod options;
pub(super) mod role;

use lab_cluster::Order;
use lab_view::events::sentence;
use lab_view::hosts::{NodeStatus, node_state};
use lab_world::Event;
use lab_world::upkeep::{Obstacle, RunOptions, Stage, UpdatingRun, UpkeepEvent};

use super::common::{CLUSTER, cluster_info, database};
use crate::cmdlet::own_host::note_own_host;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::common::{check_connection, time_span, wait};
use crate::cmdlet::windows::system::cim::UPDATE;
use options::{CREDENTIAL, OF, PLUGIN, PLUGIN_ARGUMENTS, REPAIR, SUSPEND, number, options, with_run_options};

const LIMIT: SimDuration = SimDuration::from_secs(86_400);
/// An order takes milliseconds. A node that is still paused after this is not being resumed.
const RESUME_LIMIT: SimDuration = SimDuration::from_secs(1);
const READ_RESULT: &str = "Read (Get-CauReport -Last -Detailed).ClusterResult.Status.";

pub(super) const SCAN: Cmdlet = Cmdlet {
    name: "Invoke-CauScan",
    synopsis: "Lists the updates that each node needs. The lab has one fictitious update.",
    signature: &[OF, PLUGIN, PLUGIN_ARGUMENTS, CREDENTIAL],
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2016 -Seed 1\nInvoke-CauScan",
        output: "NodeName UpdateTitle\n-------- -----------\nN1       KB0000001\nN2       KB0000001",
    }],
    run: Run::Now(scan),
    ..WINDOWS_CMDLET
};

pub(super) const INVOKE: Cmdlet = Cmdlet {
    name: "Invoke-CauRun",
    synopsis: "Drains, updates, restarts and resumes one node at a time. A node that fails is skipped, and the run stops if too many nodes fail.",
    signature: with_run_options![
        Param::new(
            "AsJob",
            Kind::Switch,
            "Returns immediately, so that you can watch the run. Only the lab has this switch.",
        ),
        SUSPEND
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nNew-LabRole APP -Node N1 | Out-Null\nInvoke-CauRun -Force",
        output: "Node Status    Since\n---- ------    -----\nN2   Succeeded 00:12:32.000\nN1   Succeeded 00:19:42.000",
    }],
    run: Run::Waits(|run| Box::pin(invoke(run))),
    ..WINDOWS_CMDLET
};

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-CauRun",
    synopsis: "Shows the updating run in progress.",
    signature: &[OF, Param::new("WaitForCompletion", Kind::Switch, "Waits until the run has ended.")],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nNew-LabRole APP -Node N1 | Out-Null\nInvoke-CauRun -Force -AsJob\nWait-Lab 2m\nGet-CauRun",
        output: "Node Status     Since\n---- ------     -----\nN2   Installing 00:06:12.000\nN1   Waiting    00:06:02.000",
    }],
    run: Run::Waits(|run| Box::pin(progress(run))),
    ..WINDOWS_CMDLET
};

pub(super) const STOP: Cmdlet = Cmdlet {
    name: "Stop-CauRun",
    synopsis: "Stops the updating run, and resumes the node that it was working on.",
    signature: &[OF, FORCE, Param::new("Wait", Kind::Switch, "Waits until that node is resumed.")],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nNew-LabRole APP -Node N1 | Out-Null\nInvoke-CauRun -Force -AsJob\nWait-Lab 2m\nStop-CauRun -Force\nGet-CauReport",
        output: "Node Status   Since\n---- ------   -----\nN2   Canceled 00:08:02.000\nN1   Waiting  00:06:02.000",
    }],
    run: Run::Waits(|run| Box::pin(stop(run))),
    ..WINDOWS_CMDLET
};

pub(super) const REPORT: Cmdlet = Cmdlet {
    name: "Get-CauReport",
    synopsis: "Shows the result of the last updating run for each node.",
    signature: &[
        OF,
        Param::new("Last", Kind::Switch, "Ignored, because the lab keeps only the last run."),
        Param::new(
            "Detailed",
            Kind::Switch,
            "Ignored, because the report always lists the nodes. Its first row also has ClusterResult, with the Status and NodeResults of the whole run.",
        ),
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nNew-LabRole APP -Node N1 | Out-Null\nInvoke-CauRun -Force -AsJob\nWait-Lab 2m\nGet-CauReport -Last",
        output: "Node Status     Since\n---- ------     -----\nN2   Installing 00:06:12.000\nN1   Waiting    00:06:02.000",
    }],
    run: Run::Now(last_report),
    ..WINDOWS_CMDLET
};

pub(super) const RAISE: Cmdlet = Cmdlet {
    name: "Update-ClusterFunctionalLevel",
    synopsis: "Completes a rolling upgrade. The cluster gains the features of the new version, and no longer accepts older nodes.",
    signature: &[FORCE, CLUSTER.alias(&["InputObject"])],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nforeach ($node in 'N1', 'N2') {\n    Suspend-ClusterNode $node -Drain -Wait | Out-Null\n    Update-LabHost $node -Era 2025\n    Resume-ClusterNode $node | Out-Null\n}\nUpdate-ClusterFunctionalLevel -Force\n(Get-Cluster).ClusterFunctionalLevel",
        output: "12",
    }],
    run: Run::Needs(&[Need::StableCluster], &Run::Now(raise_level)),
    ..WINDOWS_CMDLET
};

fn is_running(world: &World) -> bool {
    world.cluster().and_then(|cluster| cluster.updating.as_ref()).is_some_and(UpdatingRun::is_running)
}

async fn invoke(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let options = options(run, RunOptions::default())?;
    let first_event = run.session().log().len();
    let begin = if let Some(minutes) = number(run, REPAIR.name)?.or(number(run, SUSPEND.name)?) {
        Upkeep::UpdateWithRepairTimeout(Box::new(options), minutes)
    } else if options == RunOptions::default() {
        Upkeep::Update(true)
    } else {
        Upkeep::UpdateWith(Box::new(options))
    };
    if !run.carry_out("the cluster", Command::Upkeep(begin))? {
        return Ok(());
    }
    for host in run.world().node_hosts().collect::<Vec<_>>() {
        note_own_host(run, host);
    }
    if run.flag("AsJob") {
        // Exported scripts use the bare switch, and expect nothing back.
        if !run.is_printed() {
            let what = "Invoke-CauRun -AsJob returns no job, and Windows has no such switch.";
            run.gap(what, "Omit -AsJob, or wait with Get-CauRun -WaitForCompletion.");
        }
        return Ok(());
    }
    wait_for_end(run).await?;
    report_unfinished_nodes(run);
    report(run, cluster_info(run.world())?.updating.as_ref().is_some_and(is_mixed))?;
    let blocked = obstacles(run, first_event);
    check_repairs(run, &blocked)?;
    let last = cluster_info(run.world())?.updating.as_ref();
    last.and_then(|last| failure(run.world(), last, &blocked)).map_or(Ok(()), Err)
}

async fn stop(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    submit_upkeep(run, "the updating run", Upkeep::Update(false))?;
    if run.flag("Wait") && !is_running(run.world()) {
        wait_for_end(run).await?;
    }
    report_unfinished_nodes(run);
    Ok(())
}

/// A run that gives up on a node orders its resume once, whatever its state. No source says what Windows does.
fn report_unfinished_nodes(run: &mut Invocation<'_>) {
    let Some(last) = run.world().cluster().and_then(|it| it.updating.clone()) else { return };
    for &(host, stage, since) in
        last.nodes.iter().filter(|it| matches!(it.1, Stage::Failed | Stage::Canceled))
    {
        let name = run.world().host_name(host);
        if is_paused(run.world(), host) && run.session().now().since(since) >= RESUME_LIMIT {
            let cluster = run.world().cluster().filter(|_| run.world().clusters.len() > 1);
            let of = cluster.map(|it| format!(" -Cluster {}", it.name)).unwrap_or_default();
            run.warn(format!(
                "{name} is paused, and the updating run will not resume it. Use Resume-ClusterNode {name}{of}."
            ));
        } else if stage == Stage::Canceled && last.options().failback.is_some() && was_in_transit(run, host) {
            run.differs(&format!("The run was stopped during the drain or restart of {name}. The lab resumes the node at once, so drained roles may not return."),
                "Move them back yourself.",
            );
        }
    }
}

/// Whether the node's last stage but one was its drain or its restart.
fn was_in_transit(run: &mut Invocation<'_>, host: HostId) -> bool {
    let stages = run.session().log().iter_from(0).filter_map(|record| match record.event {
        Event::Upkeep(UpkeepEvent::Updating(it, stage)) if it == host => Some(stage),
        _ => None,
    });
    matches!(Vec::from_iter(stages)[..], [.., Stage::Suspending | Stage::Restarting, _])
}

fn is_paused(world: &World, host: HostId) -> bool {
    world.hosts.get(host).and_then(node_state).is_some_and(|it| it.status == NodeStatus::Paused)
}

/// Refuses in a version that has no Cluster-Aware Updating.
fn check_version(run: &Invocation<'_>) -> Result<(), ErrorRecord> {
    match run.refusal_of(&Command::Upkeep(Upkeep::Update(true))) {
        Ok(Some(refusal @ Refusal::NotInThisVersion { .. })) => Err(error_of(&refusal)),
        Ok(_) | Err(_) => Ok(()),
    }
}

/// A run that fails or is stopped ends with the order to resume its last node.
async fn wait_for_end(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    wait(run, LIMIT, "The updating run", |world| !is_running(world)).await?;
    let ended = run.world().cluster().and_then(|it| it.updating.as_ref());
    if let Some((host, ..)) = ended.and_then(|it| it.current().or(it.nodes.last().copied())) {
        run.wait_until(RESUME_LIMIT, |session| !is_paused(session.world(), host)).await?;
    }
    Ok(())
}

fn obstacles(run: &mut Invocation<'_>, first_event: usize) -> Vec<(HostId, Obstacle)> {
    let blocked = run.session().log().iter_from(first_event).filter_map(|record| match record.event {
        Event::Upkeep(UpkeepEvent::UpdateBlocked(host, obstacle)) => Some((host, obstacle)),
        _ => None,
    });
    blocked.collect()
}

/// Fails if the run has given up waiting for Storage Spaces Direct.
fn check_repairs(run: &Invocation<'_>, blocked: &[(HostId, Obstacle)]) -> Result<(), ErrorRecord> {
    let nodes: Vec<_> = cluster_info(run.world())?.nodes.values().copied().collect();
    let blocked = blocked.iter().find_map(|&(host, obstacle)| match obstacle {
        Obstacle::NotRepaired(minutes) => nodes.contains(&host).then_some((host, minutes)),
        _ => None,
    });
    let Some((host, minutes)) = blocked else { return Ok(()) };
    let node = run.world().host_name(host);
    let message = format!(
        "The updating run stopped before {node}: a volume was still not healthy after {minutes} min."
    );
    let away = run.world().spaces().into_iter().flat_map(|it| &it.nodes).filter_map(|node| {
        let state = match (node.is_up, node.is_drained) {
            (false, _) => "is not an active node",
            (true, true) => "is paused until Resume-ClusterNode",
            (true, false) => return None,
        };
        Some(format!("{} {state}. ", node.name))
    });
    let away = String::from_iter(away);
    Err(ErrorRecord::refusal(Category::InvalidOperation, "StorageRepairTimeout", message)
        .hint(format!(
            "{away}If Get-StorageJob shows a repair, raise -{}; otherwise bring the missing drives back, or end their maintenance with Disable-StorageMaintenanceMode. Show-LabWhy explains a detached volume.",
            REPAIR.name
        ))
        .rule("facts: s2d M1"))
}

/// The error for a run that has left nodes without their updates.
fn failure(world: &World, last: &UpdatingRun, blocked: &[(HostId, Obstacle)]) -> Option<ErrorRecord> {
    let failed: Vec<String> = last.failed().map(|host| world.host_name(host).to_string()).collect();
    let (id, message, first) = match (failed.first(), last.current()) {
        (Some(first), _) => {
            ("UpdatingFailed", format!("The updating run failed at {}.", failed.join(", ")), first.clone())
        }
        (None, Some((host, Stage::Canceled, _))) => {
            let node = world.host_name(host).to_string();
            ("UpdatingCanceled", format!("The updating run was stopped at {node}."), node)
        }
        (None, Some(_) | None) => return None,
    };
    let error = ErrorRecord::refusal(Category::InvalidOperation, id, message);
    // Show-LabWhy explains the latest news of the node, which may be its return.
    let more = format!("Show-LabWhy {first} has the details.");
    let mut hint = match blocked.iter().find(|it| Some(it.0) == last.failed().next()) {
        Some((_, Obstacle::Down)) => format!("{first} was not an active node during its turn. {more}"),
        Some((_, Obstacle::NotDrained(_))) => more,
        Some(&(host, obstacle)) => {
            sentence(world, &Event::Upkeep(UpkeepEvent::UpdateBlocked(host, obstacle)))
        }
        None if last.is_out_of_time() => String::new(),
        None => more,
    };
    if let Some(limit) = last.options().stop_after.filter(|_| last.is_out_of_time()) {
        hint.insert_str(0, &format!("The run exceeded its -StopAfter limit of {}. ", time_span(limit)));
    }
    let waiting = last.nodes.iter().filter(|(_, stage, _)| *stage == Stage::Waiting);
    let waiting = Vec::from_iter(waiting.map(|(host, ..)| world.host_name(*host).to_string()));
    if matches!(last.current(), Some((_, Stage::Failed, _))) && !waiting.is_empty() {
        hint += &format!(
            " More nodes failed than -MaxFailedNodes allows, so the run skipped {}.",
            waiting.join(", ")
        );
    }
    Some(error.hint(hint.trim()).rule("facts: updating §1"))
}

async fn progress(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    cluster_info(run.world())?;
    check_version(run)?;
    if run.flag("WaitForCompletion") && is_running(run.world()) {
        wait_for_end(run).await?;
    }
    if is_running(run.world()) {
        let cluster = run.world().cluster_id();
        if let Some(warning) = lab_view::cluster::updating_wait(run.session(), cluster) {
            run.warn(warning);
        }
        return report(run, false);
    }
    run.emit("RunNotInProgress");
    Ok(())
}

/// With several rows, `.Status -eq 'Succeeded'` is true as soon as one node has succeeded.
fn is_mixed(last: &UpdatingRun) -> bool {
    status(last) != "Succeeded" && last.nodes.iter().any(|it| it.1 == Stage::Succeeded)
}

fn last_report(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    check_version(run)?;
    report_unfinished_nodes(run);
    let mixed = cluster_info(run.world())?.updating.as_ref().filter(|it| is_mixed(it)).map(status);
    if !run.flag("Last") && has_earlier_run(run) {
        run.gap(
            "The lab keeps only the last updating run, whereas Windows lists the earlier ones too.",
            "Use -Last after each run.",
        );
    }
    let is_detailed = run.flag("Detailed");
    if let Some(status) = mixed.filter(|_| !is_detailed) {
        run.gap(
            format!("The lab returns the Status of each node, whereas Windows returns the status of the run: {status}."),
            READ_RESULT,
        );
    }
    // A script that asks for details may read only ClusterResult, which is as on Windows.
    report(run, is_detailed && mixed.is_some())
}

fn has_earlier_run(run: &mut Invocation<'_>) -> bool {
    let Some(last) = run.world().cluster().and_then(|it| it.updating.clone()) else { return false };
    let is_node = |host| last.nodes.iter().any(|it| it.0 == host);
    run.session()
        .log()
        .iter_from(0)
        .take_while(|it| it.time < last.began)
        .any(|it| matches!(it.event, Event::Upkeep(UpkeepEvent::Updating(host, _)) if is_node(host)))
}

/// For the rows of a run in which only some nodes have succeeded.
const MIXED: Difference = Difference::new(
    &["Status"],
    "In the lab, this Status describes a single node. The run as a whole has not succeeded.",
    READ_RESULT,
);

/// Windows returns one report, with the nodes in ClusterResult.NodeResults. The lab lists the nodes, and gives only the
/// first a ClusterResult, so that this path yields each node once.
fn report(run: &mut Invocation<'_>, is_mixed: bool) -> Result<(), ErrorRecord> {
    let Some(last) = &cluster_info(run.world())?.updating else { return Ok(()) };
    let rows = || node_results(run.world(), last);
    let results: Vec<Value> = rows().map(Value::from).collect();
    let whole = Object::new("CauClusterResult").with("Status", status(last)).with("NodeResults", results);
    let mut whole = Some(whole);
    let mark = |row: Object| if is_mixed { row.differing(&MIXED) } else { row };
    let rows: Vec<Object> = rows().map(mark).map(|row| row.with("ClusterResult", whole.take())).collect();
    run.emit_all(rows);
    Ok(())
}

fn scan(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    database(run)?;
    check_version(run)?;
    for host in cluster_info(run.world())?.nodes.values().copied().collect::<Vec<_>>() {
        let answer = check_connection(run, host);
        let machine = &run.world().hosts[host];
        let update =
            Object::new("CauUpdateInfo").with("NodeName", machine.name.as_str()).with("UpdateTitle", UPDATE);
        match answer {
            Ok(()) if machine.features.contains(&Feature::Hotfixes) => (),
            Ok(()) => run.emit(update),
            Err(error) => run.write_error(error),
        }
    }
    Ok(())
}

fn node_results(world: &World, last: &UpdatingRun) -> impl Iterator<Item = Object> {
    last.nodes.iter().map(|(host, stage, since)| {
        Object::new("CauNodeResult")
            .with("Node", world.host_name(*host).to_string())
            .with("Status", format!("{stage:?}"))
            .with("Since", lab_view::text::clock(*since))
    })
}

fn status(last: &UpdatingRun) -> &'static str {
    match last.current() {
        Some((_, Stage::Canceled, _)) => "Canceled",
        Some(_) if last.is_running() => "InProgress",
        Some(_) | None if last.failed().next().is_some() => "Failed",
        Some(_) | None => "Succeeded",
    }
}

/// `-WhatIf` tests whether the level could be raised.
fn raise_level(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let command =
        Command::Cluster(Order::RaiseLevel(run.world().next_level().unwrap_or(database(run)?.version)));
    if matches!(run.refusal_of(&command)?, Some(Refusal::AlreadySo)) {
        let has_level = lab_cluster::host_rules(database(run)?.version).takes_next_version;
        run.warn(if has_level {
            "The functional level already matches the nodes."
        } else {
            "A cluster of this version has no functional level."
        });
        return Ok(());
    }
    run.admit(&command)?;
    run.carry_out("the cluster", command).map(drop)
}
