//! The cluster log.

use lab_cluster::StopReason;
use lab_kernel::SimTime;
use lab_script::{DateTime, TimeSpan};
use lab_view::events::view;
use lab_view::text::clock;
use lab_world::Event;
use lab_world::admin::Key;
use lab_world::event::Level;
use lab_world::upkeep::UpkeepEvent;

use super::common::{CLUSTER_INPUT, cluster_info, database};
use super::report_file::{REPORTS, file_object};
use super::stored_settings::write_text;
use super::whole_cluster::cluster_object;
use crate::calendar::date_time;
use crate::cmdlet::event_log::{is_writer, power_watch};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::reach::check_network;

/// The event source of the cluster service.
const SOURCE: &str = "FailoverClustering";

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-ClusterLog",
    synopsis: "Creates a log file for each reachable node. The Content property lists its events.",
    notes: &[
        "Each line begins as it does on Windows, but the log contains only events, in the lab's own words.",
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
        Param::new("SkipClusterState", Kind::Switch, "Writes only events, as the lab always does.")
            .alias(&["scs"]),
    ],
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2012R2 -Seed 1\nStop-LabHost N2 -TurnOff\nWait-Lab 1m\n(Get-ClusterLog N1 -TimeSpan 1).Content[0]",
        output: "00:06:10.000  Warning N1 received no heartbeat from N2 on Heartbeat for 10 s.",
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
        let (lines, text) = log(run.session(), host, span);
        run.meter().text(text.len())?;
        // All machines share the console's drive, so its default folder holds the log of the entered one.
        if destination.is_some() || run.entered() == Some(host) {
            run.write_file(&path, &text, destination.is_some())?;
            run.gap(
                "The lab's cluster log holds only events, in its own words.",
                "A search for Windows' own log text, such as [RCM], finds nothing. Windows may also include the domain in the file name.",
            );
        }
        let file = file_object(run, "ClusterLogFile", &path, &text);
        run.emit(file.with("Node", name.as_str()).with("Content", lines));
    }
    Ok(())
}

fn find_hosts(run: &Invocation<'_>) -> Result<Vec<HostId>, ErrorRecord> {
    let named = run.names("Node")?;
    named.iter().try_for_each(|name| find::node(run.world(), name).map(drop))?;
    find::hosts(run.world(), &named)
}

/// The events of a host's cluster service, oldest first: as lines for `Content`, and as the text of the file.
fn log(session: &Session, host: HostId, span: Option<SimDuration>) -> (Vec<String>, String) {
    let world = session.world();
    let since = span.map_or(SimTime::ZERO, |span| {
        SimTime::from_nanos(session.now().as_nanos().saturating_sub(span.as_nanos()))
    });
    let name = world.host_name(host);
    let mut is_off_after = power_watch(session, host);
    let records = session.log().iter().filter(|it| !is_off_after(&it.event, it.time) && it.time >= since);
    let own = records.filter_map(|record| {
        let mut view = view(world, record);
        // The usual sentence also covers a loss of power, so the import could conclude nothing from it.
        if record.event == (Event::ServiceStopped { host, reason: StopReason::Killed }) {
            view.sentence = format!("The cluster service on {name} crashed.");
        }
        // What the node's event logs hold is here too, and so is the end of a name's failure.
        let is_shared = view.number.is_some() || matches!(record.event, Event::Upkeep(UpkeepEvent::Name(..)));
        let is_own = name.is(view.who.as_str()) || is_shared && is_writer(world, host, &record.event);
        (is_own && view.source == SOURCE).then_some(view)
    });
    let (mut lines, mut text) = (Vec::new(), String::new());
    for view in own {
        let number = view.number.map_or_else(String::new, |number| format!(" [{number}]"));
        let level = crate::cmdlet::lab::level_word(view.level);
        lines.push(format!("{}  {level}{number} {}", clock(view.time), view.sentence));
        text +=
            &format!("{} [System]{number} {}\n", line_start(date_time(view.time), view.level), view.sentence);
    }
    (lines, text)
}

/// Windows begins a line with process, thread, time and level. The lab has no processes or threads, so those are zero.
fn line_start(time: DateTime, level: Level) -> String {
    let [year, month, day, hour, minute, second] = time.parts();
    let millis = time.0 % TimeSpan::SECOND * 1000 / TimeSpan::SECOND;
    let level = match level {
        Level::Information => "INFO",
        Level::Warning => "WARN",
        Level::Error | Level::Critical => "ERR",
    };
    format!(
        "00000000.00000000::{year}/{month:02}/{day:02}-{hour:02}:{minute:02}:{second:02}.{millis:03} {level:5}"
    )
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
