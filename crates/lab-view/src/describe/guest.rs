//! The events of guests and of services.

use lab_units::ServiceId;
use lab_world::World;
use lab_world::guest_os::GuestEvent;
use lab_world::service::ServiceEvent;

use super::Description;
use super::value::Value;
use crate::migration::failure_sentence;
use crate::service::down_sentence;

/// The caller sets the reporter.
pub(super) fn of_guest<'a>(world: &'a World, event: &GuestEvent) -> Description<'a> {
    let new = |name| Description::new(world, name);
    match event {
        GuestEvent::Deployed => new("GuestDeployed").text("Windows Server was deployed in {who}."),
        GuestEvent::Halted => new("GuestHalted").text("Windows in {who} stopped together with its VM."),
        GuestEvent::Paused => {
            new("GuestPaused").text("Windows in {who} is paused and sends no heartbeats.").rule(
                "facts: guest-clusters §5",
                "If a guest is paused for longer than its cluster's heartbeat timeout, the other members remove it.",
            )
        }
        GuestEvent::Resumed(pause) => new("GuestResumed")
            .field("pause", pause)
            .text("Windows in {who} resumed after a pause of {pause}."),
        GuestEvent::Connected(switch) => new("AdapterConnected")
            .field("switch", switch)
            .text("An adapter of {who} was connected to the virtual switch {switch}."),
        GuestEvent::FilterBound(true) => {
            new("FilterBound").text("The performance filter was bound to an adapter of {who}.")
        }
        GuestEvent::FilterBound(false) => {
            new("FilterUnbound").text("The performance filter was unbound from an adapter of {who}.")
        }
        GuestEvent::VhdWritten(path) => {
            new("VhdWritten").field("path", path).text("{who} wrote the virtual disk {path}.")
        }
        GuestEvent::VhdShared(path, true) => {
            new("VhdShared").field("path", path).text("The shared virtual disk {path} was attached.")
        }
        GuestEvent::VhdShared(path, false) => {
            new("VhdDetached").field("path", path).text("The shared virtual disk {path} was detached.")
        }
    }
}

pub(super) fn of_service(world: &World, service: ServiceId, event: ServiceEvent) -> Description<'_> {
    let new = |name| Description::new(world, name).field("service", &service);
    match event {
        ServiceEvent::Added => new("AppAdded").text("The service {service} was installed."),
        ServiceEvent::Starting(host) => new("AppStarting").by(&host).text("{service} is starting on {who}."),
        ServiceEvent::Started(host) => new("AppStarted").by(&host).text("{service} is running on {who}."),
        ServiceEvent::Stopped(host) => new("AppStopped").by(&host).text("{service} was stopped on {who}."),
        ServiceEvent::Failed(host, failure) => new("AppFailed")
            .by(&host)
            .detail("reason", &failure_sentence(failure))
            .text("{service} failed on {who}: {reason}"),
        ServiceEvent::Dropped(host) => new("MemberDropped")
            .by(&host)
            .text("The load balancer no longer sends clients of {service} to {who}.")
            .rule("facts: guest-clusters §7", "Network Load Balancing spreads the clients of a lost member over the others within 10 seconds."),
        ServiceEvent::Down(outage) => new("AppDown")
            .field("cause", &format!("{:?}", outage.cause))
            .field("percent", &outage.percent)
            .verbatim(&down_sentence(&service.text(world).into(), outage)),
        ServiceEvent::Up => new("AppUp").text("{service} is available to all its clients."),
    }
}
