//! Sentences and rules that depend on the events before an event.

use lab_cluster::host_rules;
use lab_kernel::Record;
use lab_units::HostId;
use lab_view::describe::Description;
use lab_world::Event;
use lab_world::event::VmStop;
use lab_world::upkeep::UpkeepEvent;

use super::main_cause::Lookback;

/// Describes the event of `past`, which follows from `cause`.
pub(super) fn describe<'a>(past: &Lookback<'a>, cause: Option<&Record<Event>>) -> Description<'a> {
    let (world, event) = (past.world, &past.record.event);
    let plain = lab_view::describe::describe(world, event);
    match (event, cause.map(|cause| &cause.event)) {
        (Event::VmStarting { vm, restored: false, .. }, _) if past.starts_after_a_failure(*vm) => plain
            .rule("S1-25", "Only a planned migration keeps a VM running. After a failure, the VM has to boot again."),
        (Event::VmStarted { vm, restored: false, .. }, _) => plain
            .detail("boot", &past.boot_time(*vm))
            .text("{vm} is running on {who}, and its guest needs {boot} to boot."),
        (Event::VmCritical { host, critical: true, .. }, Some(Event::ServiceStopped { host: its, .. }))
            if its == host =>
        {
            plain.text("{vm} is paused on {who}, because that host is out of the cluster.").rule(
                "facts: membership §5",
                "Only members may write to a shared volume, so an isolated node pauses its VMs.",
            )
        }
        (Event::VmCritical { .. }, Some(Event::Upkeep(UpkeepEvent::VolumeFull(..)))) => plain,
        (Event::VmCritical { critical: true, .. }, _) => plain.rule(
            "facts: roles §8",
            "Hyper-V pauses a VM whose disk does not answer in time, and resumes it when the disk is back.",
        ),
        (Event::VmStopped { host, why: VmStop::StorageLost, .. }, _)
            if world.hosts.get(*host).is_some_and(|it| !host_rules(it.version).storage_resiliency) =>
        {
            plain.rule(
                "facts: roles §8",
                "In this version a VM crashes when its disk does not answer for a minute.",
            )
        }
        // The startup type may have been changed since.
        (Event::HostStarted(host), _) if past.starts_service_at_once(*host) => plain,
        (Event::HostStarted(host), _) if world.is_service_disabled(*host) => plain.text(
            "Windows is running on {who}, but cannot start the cluster service because its startup type is Disabled.",
        ),
        (Event::HostStarted(host), _) if world.starts_manually(*host) => plain.text(
            "Windows is running on {who}, but does not start the cluster service because its startup type is Manual.",
        ),
        _ => plain,
    }
}

impl Lookback<'_> {
    fn starts_service_at_once(&self, host: HostId) -> bool {
        let later = self.log.iter_from(self.record.id.0 as usize);
        later.take_while(|it| it.time == self.record.time).any(|it| it.event == Event::ServiceStarted(host))
    }
}
