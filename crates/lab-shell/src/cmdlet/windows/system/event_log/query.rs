//! The ways to choose events. Parameters, tables, XPath and XML all become a condition on the fields of an event's XML.

use lab_kernel::SimTime;
use lab_script::dotnet::Type;

use crate::calendar::{date, to_date};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::system::arguments::{hashtable_entries, missing_argument, not_modelled};
use crate::cmdlet::windows::system::condition::{AT_LEAST, AT_MOST, Condition};
use crate::lab::{invalid_value, to_u32};
use crate::windows_view::logs::source::{LOGS, PROVIDERS, SERVICES, in_use};
use crate::windows_view::logs::{Entry, entries, is_logged, value_names};

const FILTERS: &str = "Filter by log, provider, id, level, time or data.";

/// Some of the logs of Windows in which the lab writes nothing. A pattern that fits one of them misses events.
const EMPTY_LOGS: [&str; 2] = ["Application", "Microsoft-Windows-FailoverClustering/Diagnostic"];

/// The condition of these parameters of a cmdlet.
pub(super) fn of_parameters(run: &mut Invocation<'_>, params: &[&str]) -> Result<Condition, ErrorRecord> {
    let given = params.iter().filter_map(|param| Some((param.to_string(), run.value(param)?.clone())));
    let given = given.collect();
    of_entries(run, given)
}

pub(super) fn of_table(run: &mut Invocation<'_>, table: &Value) -> Result<Condition, ErrorRecord> {
    let given = hashtable_entries(table);
    if given.is_empty() {
        return Err(missing_argument("-FilterHashtable takes a table such as @{ LogName = 'System' }."));
    }
    of_entries(run, given)
}

fn of_entries(run: &mut Invocation<'_>, given: Vec<(String, Value)>) -> Result<Condition, ErrorRecord> {
    let mut all = Vec::new();
    for (key, value) in given {
        let items = value.clone().into_items();
        let numbers = |field| {
            let numbers = items.iter().map(|item| to_u32(&key, item).map(Value::from));
            Ok::<_, ErrorRecord>(Condition::one_of(field, numbers.collect::<Result<_, _>>()?))
        };
        let time = |sign| match to_date(&value) {
            Some(date) => Ok(Condition::Compare("@SystemTime".into(), sign, Value::Date(date))),
            None => Err(invalid_value(&key, &value.to_string()).hint("Specify a date.")),
        };
        all.push(match key.to_lowercase().as_str() {
            "logname" => Condition::one_of("Channel", logs(run, &items)?),
            "providername" | "source" => Condition::one_of("@Name", providers(run, &items)?),
            "id" | "instanceid" => numbers("EventID")?,
            "level" => numbers("Level")?,
            "index" => numbers("EventRecordID")?,
            "starttime" | "after" => time(AT_LEAST)?,
            "endtime" | "before" => time(AT_MOST)?,
            "data" => Condition::one_of("Data", items),
            // Windows does not look for another such table inside it.
            "suppresshashfilter" if value.member(&key).is_null() => of_table(run, &value)?.negated(),
            "keywords" | "path" | "userid" | "suppresshashfilter" => {
                return Err(not_modelled(format!("The lab cannot filter events by {key}."), FILTERS));
            }
            _ => Condition::one_of(&["Data:", &key].concat(), items),
        });
    }
    Ok(Condition::All(all))
}

pub(super) fn of_xpath(run: &mut Invocation<'_>, text: &str) -> Result<Condition, ErrorRecord> {
    let condition = Condition::parse(text, &|_| Value::Null).ok_or_else(|| {
        let hint = "The lab supports comparisons joined by 'and' and 'or', as in *[System[EventID=1135 or Level<3]].";
        not_modelled("The lab cannot read this XPath query.", hint)
    })?;
    providers(run, &condition.wanted("@Name").into_iter().cloned().collect::<Vec<_>>())?;
    Ok(condition)
}

/// A `<QueryList>`: in each `<Query>`, what a `<Select>` chooses and no `<Suppress>` does.
pub(super) fn of_xml(run: &mut Invocation<'_>, xml: &Value) -> Result<Condition, ErrorRecord> {
    let document = Type::known("xml").cast(xml, run.meter())?;
    let mut queries = Vec::new();
    for query in document.member("QueryList").member("Query").into_items() {
        let mut parts = |name| {
            let mut any = Vec::new();
            for part in query.member(name).into_items() {
                let path = Some(part.member("Path"))
                    .filter(|it| !it.is_null())
                    .unwrap_or_else(|| query.member("Path"));
                let text = part.as_str().map_or_else(|| part.member("#text").to_string(), str::to_owned);
                any.push(Condition::All(vec![
                    Condition::one_of("Channel", logs(run, &[path])?),
                    of_xpath(run, &text)?,
                ]));
            }
            Ok::<_, ErrorRecord>(Condition::Any(any))
        };
        queries.push(Condition::All(vec![parts("Select")?, parts("Suppress")?.negated()]));
    }
    if queries.is_empty() {
        return Err(missing_argument("-FilterXml takes a <QueryList> with a <Query> in it."));
    }
    Ok(Condition::Any(queries))
}

/// The logs that fit any of the patterns.
pub(super) fn logs(run: &mut Invocation<'_>, patterns: &[Value]) -> Result<Vec<Value>, ErrorRecord> {
    matching_names(run, patterns, "The lab writes nothing to the event log", LOGS, &EMPTY_LOGS)
}

pub(super) fn providers(run: &mut Invocation<'_>, patterns: &[Value]) -> Result<Vec<Value>, ErrorRecord> {
    matching_names(run, patterns, "The lab logs no events from", PROVIDERS, &[])
}

/// The names that fit any of the patterns. It is a gap if a pattern fits a silent name, or no name at all.
fn matching_names(
    run: &mut Invocation<'_>,
    patterns: &[Value],
    lacks: &str,
    written: &[&'static str],
    silent: &[&str],
) -> Result<Vec<Value>, ErrorRecord> {
    let (written, mut found) = (in_use(run.world(), written), Vec::new());
    for pattern in patterns.iter().map(Value::to_string) {
        let mut fitting = Vec::new();
        for name in silent.iter().chain(&written) {
            fitting.extend(is_like(run, name, &pattern)?.then_some(*name));
        }
        let first = fitting.first().copied().unwrap_or(&pattern);
        if !written.contains(&first) {
            run.gap(format!("{lacks} '{first}'."), &format!("It has {}.", written.join(", ")));
        }
        found.extend(fitting.into_iter().map(Value::from));
    }
    Ok(found)
}

/// An event of the lab, one of the same level that only Windows logs beside it, and the warning (facts: events §4).
const LEFT_OUT: [(u32, u32, &str); 2] = [
    (1_177, 1_146, "On Windows, a node that loses quorum also logs 1146. The lab does not."),
    (
        1_069,
        1_205,
        "Windows may log 1205 before a role fails over. The lab logs it only if the role stays failed.",
    ),
];

/// The events of a machine for which the condition holds, newest first.
pub(super) fn select(
    run: &mut Invocation<'_>,
    host: HostId,
    condition: &Condition,
) -> Result<Vec<Entry>, ErrorRecord> {
    check_reachable(run.world(), host)?;
    let ids = condition.wanted("EventID").into_iter().map(Value::to_string);
    let unknown: Vec<_> = ids.filter(|id| !id.parse().is_ok_and(is_logged)).collect();
    if !unknown.is_empty() {
        let what = format!("The lab never logs an event with the id {}.", unknown.join(" or "));
        run.gap(what, "Get-LabEvent shows all that has happened.");
    }
    let asks =
        |field, value: &str| condition.wanted(field).iter().any(|it| same_name(&it.to_string(), value));
    if asks("EventID", "7036") || asks("@Name", SERVICES.provider) {
        run.gap(
            "The lab logs service starts and stops only for the Cluster Service.",
            "Get-Service shows the state of the others.",
        );
    }
    let left_out = LEFT_OUT.map(|(beside, id, what)| (beside, id, what, asks("EventID", &id.to_string())));
    let session = run.session().clone();
    run.charge(session.log().len() / 4)?;
    let mut found = Vec::new();
    for entry in entries(&session, &[host]).into_iter().rev() {
        let fields = |name: &str| field(session.world(), session.now(), host, &entry, name);
        for (_, id, what, is_asked) in left_out.into_iter().filter(|it| it.0 == entry.id) {
            let missing = |name: &str| if name == "EventID" { vec![id.into()] } else { fields(name) };
            // Any other query would hear of 1205 after each failed resource.
            if (is_asked || id == 1_146)
                && run.reports_differences()
                && condition.holds(&missing, run.meter())? != Some(false)
            {
                run.warn_once(what.into());
            }
        }
        match condition.holds(&fields, run.meter())? {
            Some(true) => found.push(entry),
            Some(false) => (),
            None => {
                run.gap("The lab lacks a value that this filter tests, and leaves such events out.", FILTERS)
            }
        }
    }
    Ok(found)
}

/// Warns a script file whose condition would also choose routine events that only Windows logs.
pub(super) fn warn_of_routine_events(
    run: &mut Invocation<'_>,
    condition: &Condition,
) -> Result<(), ErrorRecord> {
    for log in LOGS {
        let routine = |name: &str| {
            vec![match name {
                "Channel" => (*log).into(),
                // There they come from other sources than the lab's.
                "@Name" if *log == "System" => "".into(),
                "EventID" => Value::Int(0),
                "Level" => Value::Int(4),
                _ => Value::Null,
            }]
        };
        if condition.holds(&routine, run.meter())? != Some(false) {
            run.advise_script_file("The lab logs only the events that it models. Windows logs many more.");
        }
    }
    Ok(())
}

fn field(world: &World, now: SimTime, host: HostId, entry: &Entry, name: &str) -> Vec<Value> {
    let named = |name: &str| {
        let names = value_names(entry.id);
        match names.iter().position(|known| same_name(known, name)) {
            Some(at) => vec![entry.values(world).swap_remove(at).into()],
            None => vec![Value::Null; usize::from(names.is_empty())],
        }
    };
    vec![match name {
        "Channel" => entry.source.log.into(),
        "@Name" => entry.source.provider.into(),
        "EventID" => entry.id.into(),
        "Level" => entry.level_number().into(),
        "EventRecordID" => entry.index.into(),
        "@SystemTime" => date(entry.time),
        "timediff" => now.since(entry.time).as_millis().into(),
        "Computer" => super::record::computer(world, host).into(),
        "Data" => match entry.values(world) {
            all if all.is_empty() => Value::Null,
            all => return all.into_iter().map(Value::from).collect(),
        },
        _ if let Some(name) = name.strip_prefix("Data:") => return named(name),
        _ if name.starts_with("Parameter") => return named(name),
        _ => Value::Null,
    }]
}
