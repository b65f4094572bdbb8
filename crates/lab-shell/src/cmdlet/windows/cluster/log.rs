//! The cluster log.

use lab_kernel::SimTime;
use lab_script::TimeSpan;
use lab_world::admin::Key;

use super::common::{CLUSTER_INPUT, cluster_info, database};
use super::report_file::{REPORTS, file_object};
use super::stored_settings::write_text;
use super::whole_cluster::cluster_object;
use crate::calendar::date_time;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::reach::check_network;
use crate::windows_view::logs::{self, LogFile};

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-ClusterLog",
    synopsis: "Creates a log file for each reachable node. The Content property has its lines.",
    notes: &[
        "The log has the sections, components and line format of Windows, but far fewer lines. Its process and thread IDs are zero.",
    ],
    signature: &[
        Param::new("Node", Kind::List(&Names::Node.kind()), "The nodes. The default is all nodes.").at(0),
        Param::new(
            "Destination",
            Kind::Text,
            "Collects the files in this folder. Each file name includes its node's name.",
        ),
        Param::new(
            "TimeSpan",
            Kind::IntIn(0, 1_000_000),
            "Includes only this number of most recent minutes.",
        )
        .alias(&["Span"]),
        Param::new("UseLocalTime", Kind::Switch, "Ignored, because the lab has a single clock.")
            .alias(&["lt"]),
        CLUSTER_INPUT,
        Param::new("SkipClusterState", Kind::Switch, "Omits the tables of objects, as the lab always does.")
            .alias(&["scs"]),
    ],
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2012R2 -Seed 1\nStop-LabHost N2 -TurnOff\nWait-Lab 1m\n(Get-ClusterLog N1 -TimeSpan 1).Content -match 'New View'",
        output: "00000000.00000000::2026/01/05-00:06:14.205 INFO  [CORE] Node 1: New View is <ViewChanged joiners=() downers=(2) newView=201(1) oldView=101(1 2) joiner=false form=false/> (Start Dispatch)",
    }],
    run: Run::Needs(&[Need::NoConnection], &Run::Now(get_log)),
    ..WINDOWS_CMDLET
};

fn get_log(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let nodes = cluster_info(run.world())?.nodes.values().copied().collect::<Vec<HostId>>();
    let named = find_hosts(run)?;
    let destination = run.text("Destination").map(str::to_string);
    let minutes = run.int("TimeSpan").and_then(|minutes| u64::try_from(minutes).ok());
    let events = run.session().log().len();
    for host in nodes.into_iter().filter(|host| named.is_empty() || named.contains(host)) {
        let running = run.world().admit_running(host).map(drop).map_err(|refusal| error_of(&refusal));
        if let Err(error) = running.and_then(|()| check_network(run, host)) {
            run.write_error(error);
            continue;
        }
        run.charge(events * 4)?;
        let name = run.world().host_name(host);
        let path = match &destination {
            Some(folder) => format!(r"{folder}\{name}_cluster.log"),
            None if run.entered() == Some(host) => format!(r"{REPORTS}\Cluster.log"),
            None => format!(r"\\{name}\admin$\Cluster\Reports\Cluster.log"),
        };
        let span = minutes.map(|minutes| SimDuration::from_secs(60) * minutes);
        let text = log(run.session(), host, span);
        run.meter().text(text.len())?;
        // All machines share the console's drive, so its default folder holds the log of the entered one.
        if destination.is_some() || run.entered() == Some(host) {
            run.write_file(&path, &text, destination.is_some())?;
            run.gap(
                "The lab's cluster log has far fewer lines than the one on Windows.",
                "A search for a line that the lab does not write finds nothing. Windows may also include the domain in the file name.",
            );
        }
        let file = file_object(run, "ClusterLogFile", &path, &text);
        run.emit(
            file.with("Node", name.as_str()).with("Content", Vec::from_iter(text.lines().map(str::to_owned))),
        );
    }
    Ok(())
}

fn find_hosts(run: &Invocation<'_>) -> Result<Vec<HostId>, ErrorRecord> {
    let named = run.names("Node")?;
    named.iter().try_for_each(|name| find::node(run.world(), name).map(drop))?;
    find::hosts(run.world(), &named)
}

fn log(session: &Session, host: HostId, span: Option<SimDuration>) -> String {
    let since = span.map_or(SimTime::ZERO, |span| {
        SimTime::from_nanos(session.now().as_nanos().saturating_sub(span.as_nanos()))
    });
    let mut events = logs::entries(session, &[host]);
    events.retain(|it| it.time >= since);
    // The lab has no processes or threads. The import knows its logs by these zeros.
    LogFile {
        host,
        events: &events,
        lines: &logs::lines(session, host, since),
        thread: (0, 0),
        stamp: &stamp,
    }
    .text(session.world())
}

fn stamp(time: SimTime) -> String {
    let time = date_time(time);
    let [year, month, day, hour, minute, second] = time.parts();
    let millis = time.0 % TimeSpan::SECOND * 1000 / TimeSpan::SECOND;
    format!("{year}/{month:02}/{day:02}-{hour:02}:{minute:02}:{second:02}.{millis:03}")
}

pub(super) const SET: Cmdlet = Cmdlet {
    name: "Set-ClusterLog",
    synopsis: "Stores the size and level of the cluster log. The lab's log is always complete.",
    signature: &[
        Param::new("Size", Kind::IntIn(8, 2_048), "The size in megabytes."),
        Param::new("Level", Kind::IntIn(0, 5), "How much is logged. The default is 3."),
        CLUSTER_INPUT,
    ],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2016 -Seed 1\n(Set-ClusterLog -Level 5).ClusterLogLevel",
        output: "WARNING: The setting ClusterLogLevel of a cluster is stored only: the simulation ignores it.\n5",
    }],
    run: Run::Needs(&[Need::StableCluster], &Run::Now(set_log)),
    ..WINDOWS_CMDLET
};

fn set_log(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    database(run)?;
    if !run.should_process("the cluster log") {
        return Ok(());
    }
    for param in ["Size", "Level"] {
        if let Some(number) = run.count(param) {
            submit_if_changed(
                run,
                write_text(Key::Cluster, &format!("ClusterLog{param}"), &number.to_string())?,
            )?;
        }
    }
    run.emit(cluster_object(run.world(), database(run)?)?);
    Ok(())
}
