//! An event as an object of `Get-WinEvent` or `Get-EventLog`, and as XML.

use lab_script::dotnet::Call;
use lab_text::html::escape;

use crate::calendar::{date, date_time};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::system::arguments::not_modelled;
use crate::error::Ends;
use crate::value::TimeSpan;
use crate::windows_view::logs::source::VMMS;
use crate::windows_view::logs::{Entry, value_names};

/// The handle of an event's object: its XML, if the lab knows all that belongs there.
struct Xml(Option<String>);

pub(super) fn record(world: &World, host: HostId, entry: &Entry) -> Object {
    let (values, level, word) = (entry.values(world), entry.level_number(), entry.level_name());
    let object = Object::new("EventLogRecord")
        .with("TimeCreated", date(entry.time))
        .with("Id", entry.id)
        .with("LevelDisplayName", word)
        .with("Message", entry.message(world))
        .with("Level", level)
        .with("LogName", entry.source.log)
        .with("ProviderName", entry.source.provider)
        .with("RecordId", entry.index)
        .with("MachineName", computer(world, host))
        .live(Xml(xml(world, host, entry, &values)));
    // A value that is left out is reported as a gap when a script reads it.
    let property = |value: Option<String>| {
        value.into_iter().fold(Object::new("EventProperty"), |it, value| it.with("Value", value))
    };
    if values.is_empty() {
        object
    } else {
        object.with(
            "Properties",
            Value::partial_list(values.into_iter().map(property).map(Value::from).collect()),
        )
    }
}

pub(super) fn classic(world: &World, host: HostId, entry: &Entry) -> Object {
    let object = Object::new("EventLogEntry")
        .with("Index", entry.index)
        .with("TimeGenerated", date(entry.time))
        // The old interface knows no level above Error.
        .with("EntryType", entry.level_name().replace("Critical", "Error"))
        .with("Source", entry.source.provider)
        .with("InstanceId", entry.id)
        .with("Message", entry.message(world))
        .with("MachineName", computer(world, host));
    match entry.values(world).into_iter().map(|value| value.map(Value::from)).collect::<Option<Vec<_>>>() {
        Some(all) if !all.is_empty() => object.with("ReplacementStrings", Value::partial_list(all)),
        _ => object,
    }
}

/// The name of a machine in its events.
pub(crate) fn computer(world: &World, host: HostId) -> String {
    let machine = &world.hosts[host];
    if machine.domain {
        format!("{}.{}", machine.name, world.domain_name())
    } else {
        machine.name.to_string()
    }
}

fn xml(world: &World, host: HostId, entry: &Entry, values: &[Option<String>]) -> Option<String> {
    let (names, is_of_hyper_v, mut data) = (value_names(entry.id), entry.source == VMMS, String::new());
    names.first()?;
    for (name, value) in names.into_iter().zip(values) {
        let value = escape(value.as_ref()?);
        data += &if is_of_hyper_v {
            format!("<{name}>{value}</{name}>")
        } else {
            format!("<Data Name='{name}'>{value}</Data>")
        };
    }
    let (open, close) = if is_of_hyper_v {
        ("<UserData><VmlEventLog>", "</VmlEventLog></UserData>")
    } else {
        ("<EventData>", "</EventData>")
    };
    let time = date_time(entry.time);
    let [year, month, day, hour, minute, second] = time.parts();
    Some(format!(
        "<Event xmlns='http://schemas.microsoft.com/win/2004/08/events/event'><System><Provider Name='{}'/>\
         <EventID>{}</EventID><Level>{}</Level>\
         <TimeCreated SystemTime='{year}-{month:02}-{day:02}T{hour:02}:{minute:02}:{second:02}.{:07}00Z'/>\
         <EventRecordID>{}</EventRecordID><Channel>{}</Channel><Computer>{}</Computer></System>{open}{data}{close}</Event>",
        entry.source.provider,
        entry.id,
        entry.level_number(),
        time.0 % TimeSpan::SECOND,
        entry.index,
        entry.source.log,
        escape(&computer(world, host)),
    ))
}

/// Only the change of a service's state has the whole message of Windows.
pub(crate) const SHORT_MESSAGE: Difference = Difference::new(
    &["Message"],
    "The Message of an event has only the first sentences of the one on Windows.",
    "A pattern for a later sentence does not match it. The event's Id is the same as on Windows.",
)
.when(|_, event, _| !matches!(event.get("Id").or(event.get("InstanceId")), Some(Value::Int(7_036))));

/// `None` unless the object is an event, and the lab has the method.
pub(crate) fn call_method(call: &Call<'_>) -> Option<Result<Value, ErrorRecord>> {
    let Value::Object(object) = call.this else { return None };
    let object = object.borrow();
    let Xml(xml) = object.handle()?;
    same_name(call.name, "ToXml").then(|| {
        xml.as_deref().map(Value::from).ok_or_else(|| {
            let what = format!("The lab does not know the XML of event {}.", call.this.member("Id"));
            not_modelled(what, "Read its Properties or its Message.").ending(Ends::Statement)
        })
    })
}
