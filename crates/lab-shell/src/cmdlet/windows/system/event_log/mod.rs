//! `Get-WinEvent` and `Get-EventLog`: the event logs of a machine.

mod query;
pub(crate) mod record;

use super::condition::Condition;
use crate::calendar::date;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::common::COMPUTER;
pub(crate) use record::{call_method, computer};

const TEXTS: Kind = Kind::List(&Kind::Text);
const MANY: Kind = Kind::IntIn(1, u32::MAX as i64);

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-WinEvent",
    synopsis: "Shows what a computer has logged about the cluster and Hyper-V, newest first. Each message has the first sentences of the one on Windows.",
    notes: &[
        "The lab logs cluster and Hyper-V events, lost links and storage paths, and the starts and stops of each computer and its cluster service. Event values are in Properties and, for a few events, in ToXml().",
        "Other logs, providers and IDs are reported as gaps, and so are Keywords, UserID and .evtx files.",
    ],
    signature: &[
        Param::new("LogName", TEXTS, "The logs. Wildcards are allowed.").at(0).from_pipe(Pipe::Property),
        Param::new("ProviderName", TEXTS, "The sources. Wildcards are allowed."),
        Param::new(
            "FilterHashtable",
            Kind::List(&Kind::Any),
            "Any of LogName, ProviderName, Id, Level, StartTime, EndTime, Data and SuppressHashFilter.",
        ),
        Param::new("FilterXPath", Kind::Text, "A query such as *[System[EventID=1135]]."),
        Param::new("FilterXml", Kind::Any, "A <QueryList>, as Event Viewer writes it."),
        Param::new("MaxEvents", MANY, "The maximum number of events."),
        Param::new("Oldest", Kind::Switch, "Oldest first."),
        Param::new("ListLog", TEXTS, "Lists these logs instead of events."),
        Param::new("ListProvider", TEXTS, "Lists these sources instead of events."),
        Param::new("Force", Kind::Switch, "Ignored, because the lab has no debug logs."),
        COMPUTER.single_in_windows(),
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2016 -Seed 1\nStop-LabHost N2 -TurnOff\nWait-Lab 5m\n(Get-WinEvent -ComputerName N1 -FilterHashtable @{ LogName = 'System'; Id = 1135 }).LevelDisplayName",
        output: "Critical",
    }],
    run: Run::Now(|run| on_each_host(run, "ComputerName", events)),
    ..WINDOWS_CMDLET
};

pub(super) const CLASSIC: Cmdlet = Cmdlet {
    name: "Get-EventLog",
    synopsis: "Shows the System log of a computer, newest first.",
    notes: &["The lab logs the same events as for Get-WinEvent. Their values are in ReplacementStrings."],
    signature: &[
        Param::new("LogName", Kind::Text, "The log.").at(0).required(),
        Param::new("InstanceId", Kind::List(&Kind::Int), "Only these numbers.").at(1),
        Param::new("Source", TEXTS, "The sources. Wildcards are allowed."),
        Param::new(
            "EntryType",
            Kind::List(&Kind::Choice(&["Error", "Warning", "Information", "FailureAudit", "SuccessAudit"])),
            "Only these levels.",
        ),
        Param::new("Message", Kind::Text, "Only events whose message matches this pattern."),
        Param::new("After", Kind::Any, "Only events from this time on."),
        Param::new("Before", Kind::Any, "Only events up to this time."),
        Param::new("Index", Kind::List(&Kind::Int), "Only the events at these positions in the log."),
        Param::new("Newest", MANY, "The maximum number of events."),
        COMPUTER,
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2016 -Seed 1\nStop-LabHost N2 -TurnOff\nWait-Lab 5m\n(Get-EventLog System 1135 -ComputerName N1).Source",
        output: "Microsoft-Windows-FailoverClustering",
    }],
    run: Run::Now(|run| on_each_host(run, "ComputerName", classic_events)),
    ..WINDOWS_CMDLET
};

fn events(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    if run.value("ListLog").is_some() || run.value("ListProvider").is_some() {
        return list(run, host);
    }
    let condition = condition(run)?;
    query::warn_of_routine_events(run, &condition)?;
    let mut all = query::select(run, host, &condition)?;
    if all.is_empty() {
        let message = "No events were found that match the specified selection criteria.";
        return Err(ErrorRecord::refusal(Category::ObjectNotFound, "NoMatchingEventsFound", message)
            .hint("Get-LabEvent shows all that has happened."));
    }
    if run.flag("Oldest") {
        all.reverse();
    }
    for entry in all.iter().take(run.count("MaxEvents").unwrap_or(u32::MAX) as usize) {
        run.emit(record::record(run.world(), host, entry));
    }
    Ok(())
}

fn condition(run: &mut Invocation<'_>) -> Result<Condition, ErrorRecord> {
    let mut all = vec![query::of_parameters(run, &["LogName", "ProviderName"])?];
    if run.value("FilterHashtable").is_some() {
        let tables = run.items("FilterHashtable");
        all.push(Condition::Any(tables.iter().map(|it| query::of_table(run, it)).collect::<Result<_, _>>()?));
    }
    if let Some(text) = run.text("FilterXPath").map(str::to_owned) {
        all.push(query::of_xpath(run, &text)?);
    }
    if let Some(xml) = run.value("FilterXml").cloned() {
        all.push(query::of_xml(run, &xml)?);
    }
    Ok(Condition::All(all))
}

/// `-ListLog` and `-ListProvider`.
fn list(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    let all = query::select(run, host, &Condition::All(Vec::new()))?;
    let (logs, providers) = (run.items("ListLog"), run.items("ListProvider"));
    for log in query::logs(run, &logs)? {
        query::warn_of_routine_events(run, &Condition::one_of("Channel", vec![log.clone()]))?;
        let newest = all.iter().find(|entry| Some(entry.source.log) == log.as_str());
        let object = Object::new("EventLogConfiguration")
            .with("RecordCount", newest.map_or(0, |entry| entry.index))
            .with("LogName", log)
            .with("IsEnabled", true)
            .with("LastWriteTime", newest.map(|entry| date(entry.time)));
        run.emit(object);
    }
    for provider in query::providers(run, &providers)? {
        run.emit(Object::new("ProviderMetadata").with("Name", provider));
    }
    Ok(())
}

fn classic_events(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    let condition =
        query::of_parameters(run, &["LogName", "InstanceId", "Source", "Index", "After", "Before"])?;
    let (types, pattern) = (run.texts("EntryType"), run.text("Message").unwrap_or("*").to_owned());
    if pattern != "*" {
        run.gap(record::SHORT_MESSAGE.what, record::SHORT_MESSAGE.hint);
    }
    if types.is_empty() || types.iter().any(|it| it == "Information") {
        query::warn_of_routine_events(run, &condition)?;
    }
    let mut left = run.count("Newest").unwrap_or(u32::MAX);
    for entry in query::select(run, host, &condition)? {
        if left == 0 {
            break;
        }
        let object = record::classic(run.world(), host, &entry);
        let text = |name| object.get(name).map(ToString::to_string).unwrap_or_default();
        if (types.is_empty() || types.contains(&text("EntryType")))
            && is_like(run, &text("Message"), &pattern)?
        {
            left -= 1;
            run.emit(object);
        }
    }
    Ok(())
}
