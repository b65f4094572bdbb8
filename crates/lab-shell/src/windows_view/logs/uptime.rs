//! When each computer was able to write to its logs.

use lab_kernel::{Record, SimTime};
use lab_session::Session;
use lab_units::map::{Map, Set};
use lab_units::{HostId, VmId};
use lab_world::Event;
use lab_world::event::VmStop;
use lab_world::fault::{FaultTarget, NODE_HUNG};
use lab_world::guest_os::GuestEvent;

/// How Windows ended, if not in order.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Crash {
    Power,
    StopError,
}

/// Reads the lab's log in order.
#[derive(Default)]
pub(crate) struct Uptime {
    off: Set<HostId>,
    paused: Set<HostId>,
    crashed: Map<HostId, Crash>,
    /// When the hang of a cluster service ended. `None` while it lasts.
    hangs: Map<HostId, Option<SimTime>>,
    /// Hosts that lose their power together are recorded one by one, but none sees another go.
    cuts: Map<SimTime, Vec<HostId>>,
    /// The guest of a VM, and since when its Windows is simulated. Before that, only the events of the VM tell of it.
    guests: Map<VmId, (HostId, SimTime)>,
}

impl Uptime {
    pub(crate) fn new(session: &Session) -> Self {
        let mut uptime = Uptime::default();
        for record in session.log().iter() {
            match record.event {
                Event::PowerCut(host) => uptime.cuts.entry(record.time).or_default().push(host),
                Event::Guest(host, GuestEvent::Deployed) if let Some(vm) = session.world().vm_of(host) => {
                    uptime.guests.entry(vm).or_insert((host, record.time));
                }
                _ => (),
            }
        }
        uptime
    }

    /// The computer whose Windows starts with this event.
    pub(crate) fn booted(&self, record: &Record<Event>) -> Option<HostId> {
        match record.event {
            Event::HostStarted(host) => {
                self.guests.values().all(|guest| *guest != (host, record.time)).then_some(host)
            }
            Event::VmStarted { vm, restored: false, .. } => self.unsimulated_guest(vm, record.time),
            _ => None,
        }
    }

    fn unsimulated_guest(&self, vm: VmId, time: SimTime) -> Option<HostId> {
        self.guests.get(&vm).filter(|(_, since)| time <= *since).map(|(host, _)| *host)
    }

    pub(super) fn read(&mut self, record: &Record<Event>) {
        match record.event {
            Event::PowerCut(_) => {
                for host in self.cuts.remove(&record.time).unwrap_or_default() {
                    self.crash(host, Crash::Power);
                }
            }
            Event::StopError(host) => self.crash(host, Crash::StopError),
            Event::Guest(host, GuestEvent::Halted) => self.crash(host, Crash::Power),
            Event::HostOff(host) => _ = self.off.insert(host),
            Event::HostStarted(host) => {
                self.off.remove(&host);
                self.paused.remove(&host);
            }
            Event::Guest(host, GuestEvent::Paused) => _ = self.paused.insert(host),
            Event::Guest(host, GuestEvent::Resumed(_)) => _ = self.paused.remove(&host),
            Event::VmStopped { vm, why, .. }
                if !matches!(why, VmStop::ShutDown | VmStop::Saved | VmStop::MovedAway) =>
            {
                self.crashed.extend(self.unsimulated_guest(vm, record.time).map(|host| (host, Crash::Power)));
            }
            Event::FaultInjected(fault) | Event::FaultCleared(fault)
                if let (NODE_HUNG, FaultTarget::Host(host)) = (fault.name, fault.target) =>
            {
                let is_over = matches!(record.event, Event::FaultCleared(_));
                self.hangs.insert(host, is_over.then_some(record.time));
            }
            _ => (),
        }
    }

    fn crash(&mut self, host: HostId, crash: Crash) {
        self.off.insert(host);
        self.crashed.insert(host, crash);
    }

    /// How the computer last ended. Only its next start tells of that.
    pub(super) fn take_crash(&mut self, host: HostId) -> Option<Crash> {
        self.crashed.remove(&host)
    }

    pub(super) fn is_running(&self, host: HostId) -> bool {
        !self.off.contains(&host) && !self.paused.contains(&host)
    }

    /// True if the cluster service hangs, or did until this instant.
    pub(super) fn hangs(&self, host: HostId, now: SimTime) -> bool {
        self.hangs.get(&host).is_some_and(|end| end.is_none_or(|end| end == now))
    }
}
