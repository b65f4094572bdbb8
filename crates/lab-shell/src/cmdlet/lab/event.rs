//! The events of a run, and their causes.

use lab_cluster::ClusterEvent;
use lab_explain::{NamedAnswer, Timeline, why_named_in, why_numbered};
use lab_kernel::{EventId, SimTime};
use lab_script::format::view::Shape;
use lab_units::ClusterId;
use lab_view::events::{EventView, is_about, view};
use lab_view::rules::anchor;
use lab_world::Event;
use lab_world::admin::CLUSTER_ADDRESS;

use super::{level_word, span, time_of};
use crate::cmdlet::prelude::*;
use crate::cmdlet::target_cluster::implied_cluster;
use crate::cmdlet::windows::cluster::{CLUSTER_NAME, find_network, group_of_resource, witness_name};
use crate::remedy_line;
use crate::value::number::to_int;

pub(super) const GET_EVENT: Cmdlet = Cmdlet {
    name: "Get-LabEvent",
    synopsis: "Lists events, oldest first: those in the hosts' event logs, and those that only the lab records.",
    signature: &[
        Param::new(
            "Since",
            Kind::Duration,
            "Only events from this time on, measured from the start of the run.",
        ),
        Param::new("About", Kind::Text, "Only events that mention this name."),
        Param::new("Newest", Kind::IntIn(1, 1_000_000), "The number of most recent events to return."),
        crate::cmdlet::windows::cluster::CLUSTER,
    ],
    examples: &[Example {
        script: "New-LabHost HV1 | Out-Null\nWait-Lab 10s\nStop-LabHost HV1 -TurnOff\nGet-LabEvent -Since 10s -About HV1",
        output: "Number Time     Computer Id Level    Message\n------ ----     -------- -- -----    -------\n     1 00:00:10 HV1         Critical HV1 lost power.",
    }],
    run: Run::Now(get_event),
    ..LAB_CMDLET
};

fn get_event(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let since = run.duration("Since").and_then(span).map_or(SimTime::ZERO, |span| SimTime::ZERO + span);
    let about = run.text("About").map(str::to_string);
    let newest = run.int("Newest").and_then(|count| usize::try_from(count).ok()).unwrap_or(usize::MAX);
    let cluster = run.value("Cluster").map(|_| run.world().cluster_id());
    let mut looked_at = 0;
    let session = run.session();
    let world = session.world();
    let fits = |event| about.as_deref().is_none_or(|name| is_about(world, event, name));
    let mut shown: Vec<Object> = session
        .log()
        .iter()
        .rev()
        .take_while(|record| record.time >= since)
        .inspect(|_| looked_at += 1)
        .filter(|record| fits(&record.event) && !lab_view::events::is_hidden(session.log(), record))
        .filter(|record| cluster.is_none() || lab_view::events::cluster_of(world, &record.event) == cluster)
        .take(newest)
        .map(|record| event_object(&view(world, record)))
        .collect();
    shown.reverse();
    if let Some(name) = about.as_ref().filter(|_| shown.is_empty())
        && !crate::find::fault_target_names(world).iter().any(|it| it.is(name))
        && !session.log().iter().inspect(|_| looked_at += 1).any(|record| fits(&record.event))
    {
        run.warn(format!("No event so far mentions '{name}'. -About takes a whole name, without wildcards."));
    }
    run.charge(looked_at + shown.len() * 8)?;
    run.emit_all(shown);
    Ok(())
}

const EVENT_VIEW: View = table(
    "LabEvent",
    "an event",
    &[same("Number"), same("Time"), same("Computer"), same("Id"), same("Level"), same("Message")],
);

fn event_object(event: &EventView) -> Object {
    Object::of(&EVENT_VIEW)
        .with("Time", time_of(event.time))
        .with("Source", event.source)
        .with("Id", event.number)
        .with("Level", level_word(event.level))
        .with("Message", event.sentence.as_str())
        .with("Cause", event.cause.map(|cause| cause.0))
        .with("Number", event.id.0)
        .with("Name", event.name)
        .with("Computer", event.who.as_str())
}

pub(super) const SHOW_WHY: Cmdlet = Cmdlet {
    name: "Show-LabWhy",
    aliases: &["why"],
    synopsis: "Explains an event, or what happened to an object: the effect on users, the cause, a remedy that worked in a copy of the lab, and the sequence of events. Several incidents are listed one per line. Add 6>&1 to redirect the explanation to a file too.",
    signature: &[Param::new(
        "InputObject",
        Kind::Any,
        "An event from Get-LabEvent, an event number, or the name of an object.",
    )
    .at(0)
    .required()
    .from_pipe(Pipe::Value)],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Era 2008R2 -Seed 1\nStop-LabHost HV1 -TurnOff\nWait-Lab 1m\nShow-LabWhy WEB1",
        output: "Users could not reach WEB1 for 48.2 s: 16.2 s to detect and confirm the failure, 2 s to start and 30 s for the guest to boot. The cause: HV1 lost power.\nTime             Computer Message\n----             -------- -------\n00:03:08         HV1      HV1 lost power.\n00:03:08         HV1      WEB1 stopped because HV1 failed. Any unsaved data in its memory is lost.\n                            Rule: When a host fails without warning, its VMs stop with it.\n00:03:13.0001000 HV2      HV2 received no heartbeat from HV1 on Management for 5 s.\n                            Rule: With this cluster's heartbeat settings, a route is down after 5 s without a heartbeat.\n00:03:24.2071000 HV2      The node HV1 was removed from the active membership.\n                            Rule: When a node's heartbeats stop, the other nodes remove it. Only then can its roles fail\n                          over.\n00:03:24.2071000 HV2      Cluster Disk 2 moved from HV1 to HV2.\n00:03:24.2071000 HV2      WEB1 moved from HV1 to HV2.\n                            Rule: A role goes to one of its possible owners. Preferred owners come first, then the node\n                          with the fewest roles.\n00:03:24.2111000 HV2      HV2 mounted Volume1.\n00:03:24.2121000 HV2      Cluster Disk 2 is online.\n00:03:24.2121000 HV2      WEB1 is starting on HV2.\n                            Rule: Only a planned migration keeps a VM running. After a failure, the VM has to boot\n                          again.\n00:03:26.2121000 HV2      WEB1 is running on HV2, and its guest needs 30 s to boot.\n00:03:26.2121000 HV2      WEB1 is online.",
    }],
    run: Run::Now(show_why),
    ..LAB_CMDLET
};

const CAUSE_VIEW: View = View::new(
    "LabCause",
    "a cause",
    Shape::Wrapped,
    &[same("Time"), same("Computer"), same("Message").shown(with_rule)],
);

fn show_why(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let given = run.value("InputObject").cloned().unwrap_or_default();
    let NamedAnswer { timeline, answer, words } = explain(run, &given)?;
    run.charge(answer.steps.len() * 8)?;
    let lines = match timeline {
        Some(timeline) => lines_of(timeline, words.now),
        None => [format!("{} {}", words.felt, words.cause).trim().to_owned()]
            .into_iter()
            .chain(words.now)
            .collect(),
    };
    let commands =
        answer.remedy.as_ref().and_then(|it| remedy_line(run.session(), it)).map(|it| format!("  {it}"));
    lines.into_iter().chain(words.copies).chain(words.remedy).chain(commands).for_each(|line| run.host(line));
    for step in answer.steps {
        let is_cause = answer.causes.iter().any(|cause| cause.event == Some(step.event.id));
        let object = Object::of(&CAUSE_VIEW)
            .with("Time", time_of(step.event.time))
            .with("Computer", step.event.who.as_str())
            .with("Message", step.event.sentence)
            .with("IsCause", is_cause)
            .with("Rule", step.rule_text.clone())
            .with("RuleText", step.rule_text)
            .with("RuleLink", step.rule.map(|rule| format!("docs/rules.html#{}", anchor(rule))))
            .with("Waited", step.waited)
            .with("Number", step.event.id.0);
        run.emit(object);
    }
    Ok(())
}

fn lines_of(Timeline { lines, summary }: Timeline, now: Option<String>) -> Vec<String> {
    let lines = lines.into_iter().map(|line| {
        let steps =
            if line.is_explained { "steps below".to_owned() } else { format!("why {}", line.event.0) };
        format!("{}  {} [{steps}]", line.clock, line.text)
    });
    lines.chain(Some(summary).filter(|it| !it.is_empty())).chain(now).collect()
}

/// Explains an event that is given by its number, or an object.
fn explain(run: &mut Invocation<'_>, given: &Value) -> Result<NamedAnswer, ErrorRecord> {
    let is_event = given.type_name() == "LabEvent" || given.type_name() == "LabCause";
    let number = match given {
        // A disk has a Number too.
        Value::Object(object) if object.borrow().is_model && !is_event => None,
        Value::Object(object) => object.borrow().get("Number").and_then(to_int),
        Value::Int(number) => Some(*number),
        Value::Str(text) if find::vm(run.world(), text).is_err() => text.trim().parse().ok(),
        _ => None,
    };
    if let Some(number) = number {
        let answer = u32::try_from(number).ok().and_then(|id| why_numbered(run.session(), EventId(id)));
        return answer.ok_or_else(|| no_such_event(&format!("There is no event with the number {number}.")));
    }
    let name = match given {
        Value::Object(object) => {
            let text = |name| object.borrow().get(name).map(Value::to_string).filter(|it| !it.is_empty());
            text("Name").or_else(|| text("FriendlyName")).unwrap_or_default()
        }
        other => other.to_string(),
    };
    if name.is_empty() {
        return Err(no_such_event(
            "Show-LabWhy needs an event from Get-LabEvent, or an object that has a name.",
        ));
    }
    let events = run.session().log().len();
    run.charge(events)?;
    let cluster = implied_cluster(run)?;
    let names = names_in_log(run.world(), &name);
    names
        .iter()
        .find_map(|it| why_named_in(run.session(), cluster, it))
        .or_else(|| address_failure_reason(run, cluster, &name))
        .ok_or_else(|| no_such_event(&format!("No event mentions '{name}'.")))
}

/// What the log may call a thing of the console, the most telling name first.
fn names_in_log(world: &World, name: &str) -> Vec<String> {
    let group = find::group(world, name).or_else(|_| group_of_resource(world, name)).ok();
    // Outages are kept by VM.
    let vm = find::vm(world, name).ok().or_else(|| world.group(group?)?.kind.vms().next());
    let volume = name.trim_end_matches('\\').rsplit_once('\\').map(|(_, folder)| folder);
    let names = [
        is_witness(world, name).then(|| "Witness".to_owned()),
        vm.and_then(|id| Some(world.vms.get(id)?.name.to_string())),
        Some(name.to_owned()),
        group.filter(|it| world.has_vms(*it)).map(|it| world.group_name(it).to_string()),
        find_network(world, name).ok().map(|id| world.networks[id].name.to_string()),
        Some(volume.unwrap_or(world.short_name(name)).to_owned()),
    ];
    names.into_iter().flatten().collect()
}

fn is_witness(world: &World, name: &str) -> bool {
    world.database().and_then(|it| witness_name(world, it)).is_some_and(|it| it.is(name))
}

/// The newest failure of the cluster's address, whose events do not name it. The cluster's name fails with it.
fn address_failure_reason(run: &mut Invocation<'_>, cluster: ClusterId, name: &str) -> Option<NamedAnswer> {
    let is_address = name.to_lowercase().starts_with(&CLUSTER_ADDRESS.to_lowercase())
        || name.eq_ignore_ascii_case(CLUSTER_NAME);
    let nodes = Vec::from_iter(run.world().about(Some(cluster)).node_hosts());
    let is_failure = |event: &Event| match event {
        Event::Cluster { host, note: ClusterEvent::AddressOffline } => is_address && nodes.contains(host),
        _ => false,
    };
    let failure = run.session().log().iter().rfind(|it| is_failure(&it.event))?.id;
    why_numbered(run.session(), failure)
}

fn no_such_event(message: &str) -> ErrorRecord {
    ErrorRecord::refusal(Category::ObjectNotFound, "NoSuchEvent", message)
        .hint("Get-LabEvent lists what happened. For a Windows event, use Get-LabEvent | Where-Object Id -eq 1135 | Show-LabWhy.")
}

/// A step of an explanation, with its rule below it.
fn with_rule(step: &Value, message: Value) -> Value {
    let rule = step.member("Rule");
    if rule.is_true() { format!("{message}\n  Rule: {rule}").into() } else { message }
}
