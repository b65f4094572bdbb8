//! The events of guests and services: one entry each, with its stable name, its field and its sentence.

use lab_units::{HostId, ServiceId};
use lab_world::World;
use lab_world::guest_os::GuestEvent;
use lab_world::service::ServiceEvent;

use crate::migration::failure_sentence;
use crate::record::Entry;
use crate::service::down_sentence;
use crate::text::span;

/// An event of a guest as a record and as a sentence.
pub(crate) fn of_guest(world: &World, machine: HostId, event: &GuestEvent) -> (Entry, String) {
    let who = world.host_name(machine);
    let (name, field, sentence) = match event {
        GuestEvent::Deployed => ("GuestDeployed", None, format!("Windows Server was deployed in {who}.")),
        GuestEvent::Halted => ("GuestHalted", None, format!("Windows in {who} ended together with its VM.")),
        GuestEvent::Paused => {
            ("GuestPaused", None, format!("Windows in {who} stands still and sends no heartbeats."))
        }
        GuestEvent::Resumed(pause) => (
            "GuestResumed",
            Some(("pause", span(*pause))),
            format!("Windows in {who} continues after a pause of {}.", span(*pause)),
        ),
        GuestEvent::Connected(switch) => (
            "AdapterConnected",
            Some(("switch", switch.to_string())),
            format!("An adapter of {who} was connected to the virtual switch {switch}."),
        ),
        GuestEvent::FilterBound(true) => {
            ("FilterBound", None, format!("The performance filter was bound to an adapter of {who}."))
        }
        GuestEvent::FilterBound(false) => {
            ("FilterUnbound", None, format!("The performance filter was unbound from an adapter of {who}."))
        }
        GuestEvent::VhdWritten(path) => {
            ("VhdWritten", Some(("path", path.to_string())), format!("{who} wrote the virtual disk {path}."))
        }
        GuestEvent::VhdShared(path, true) => (
            "VhdShared",
            Some(("path", path.to_string())),
            format!("The shared virtual disk {path} was attached."),
        ),
        GuestEvent::VhdShared(path, false) => (
            "VhdDetached",
            Some(("path", path.to_string())),
            format!("The shared virtual disk {path} was detached."),
        ),
    };
    (Entry { who, name, fields: field.into_iter().collect() }, sentence)
}

/// The same for an event of a service.
pub(crate) fn of_service(world: &World, id: ServiceId, event: ServiceEvent) -> (Entry, String) {
    let service = &world.services[id].spec.name;
    let at = |host| world.host_name(host);
    let mut fields = vec![("service", service.to_string())];
    let (name, host, sentence) = match event {
        ServiceEvent::Added => ("AppAdded", None, format!("The service {service} was installed.")),
        ServiceEvent::Starting(host) => {
            ("AppStarting", Some(host), format!("{service} starts on {}.", at(host)))
        }
        ServiceEvent::Started(host) => ("AppStarted", Some(host), format!("{service} runs on {}.", at(host))),
        ServiceEvent::Stopped(host) => {
            ("AppStopped", Some(host), format!("{service} was stopped on {}.", at(host)))
        }
        ServiceEvent::Failed(host, failure) => (
            "AppFailed",
            Some(host),
            format!("{service} failed on {}: {}", at(host), failure_sentence(failure)),
        ),
        ServiceEvent::Dropped(host) => (
            "MemberDropped",
            Some(host),
            format!("Load balancing sends no more clients of {service} to {}.", at(host)),
        ),
        ServiceEvent::Down(outage) => {
            fields
                .extend([("cause", format!("{:?}", outage.cause)), ("percent", outage.percent.to_string())]);
            ("AppDown", None, down_sentence(service, outage))
        }
        ServiceEvent::Up => ("AppUp", None, format!("{service} answers all its clients.")),
    };
    (Entry { who: host.map_or_else(|| "lab".into(), at), name, fields }, sentence)
}
