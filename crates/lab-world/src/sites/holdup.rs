//! What keeps the writes of a VM from its second copy. No rule reads it.

use lab_kernel::SimTime;
use lab_units::{HostId, VmId};

use super::refusal::{BROKER, KERBEROS};
use super::{Pair, Partnership, Replication, Side, State, Subject};
use crate::Slowdown;
use crate::traffic::Sender;
use crate::world::World;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Holdup {
    /// No network connects these hosts.
    NoConnection(HostId, HostId),
    /// The firewall of the receiving host blocks this port.
    PortClosed(HostId, u32),
    /// The Replica Broker of this host's cluster is missing or offline.
    NoBroker(HostId),
    /// Kerberos authentication with this host fails.
    NoAuthentication(HostId),
    /// This host is not enabled as a receiver, or does not accept the primary.
    NotAccepted(HostId),
    /// This host cannot open the files of the replica.
    NoFiles(HostId),
    /// This host cannot reach the disks of a replicated volume.
    NoDisks(HostId),
    Suspended,
    /// An earlier failure is over, but Hyper-V does not retry it.
    AwaitsResume,
    AwaitsResync,
    /// The blocks of both copies are being compared.
    Resynchronizing,
    /// The writes are being sent, but the copy is further behind than its settings intend.
    Slow(Slowdown),
}

impl World {
    /// `None` if a VM has no second copy, or if that copy follows it as it should.
    pub fn holdup_of(&self, vm: VmId, now: SimTime) -> Option<Holdup> {
        let model = self.replication()?.at(now);
        let (subject, blocked) = match (model.sending(vm), model.partnership_under(vm)) {
            (Some(pair), _) if pair.failover.is_some() => return None,
            (Some(pair), _) => (Subject::Vm(vm), self.holdup_of_pair(&model, pair)),
            (None, volume) => (Subject::Volume(volume?.volume), self.holdup_of_volume(volume?)),
        };
        let slow = || self.traffic().slowdown(Sender::Replication(subject)).map(Holdup::Slow);
        let is_comparing =
            model.sending(vm).is_some_and(|it| it.state(Side::Primary) == State::Resynchronizing);
        blocked
            .or_else(|| model.is_behind(vm).then(slow)?)
            .or(is_comparing.then_some(Holdup::Resynchronizing))
    }

    fn holdup_of_pair(&self, model: &Replication, pair: &Pair) -> Option<Holdup> {
        let (from, to, port) = (pair.contact.from, pair.contact.to, pair.settings.port);
        if !self.hosts.contains(from) || !self.hosts.contains(to) {
            return None;
        }
        let has_files = self.vms.get(pair.replica).is_none_or(|it| self.may_open(to, it.home));
        Some(match (self.connect_to_receiver(model, from, to, port), pair.state(Side::Primary)) {
            _ if !self.are_in_contact(from, to) => Holdup::NoConnection(from, to),
            _ if !self.opens_port(to, port) => Holdup::PortClosed(to, port),
            (Err(refusal), _) if refusal.is(&BROKER) => Holdup::NoBroker(to),
            (Err(refusal), _) if refusal.is(&KERBEROS) => Holdup::NoAuthentication(to),
            (Err(_), _) => Holdup::NotAccepted(to),
            _ if !has_files => Holdup::NoFiles(to),
            (_, State::Suspended | State::ResynchronizeSuspended) => Holdup::Suspended,
            (_, State::WaitingForStartResynchronize) => Holdup::AwaitsResync,
            _ if pair.awaits_resume() => Holdup::AwaitsResume,
            _ => return None,
        })
    }

    fn holdup_of_volume(&self, volume: &Partnership) -> Option<Holdup> {
        let (from, to) = (volume.contact.from, volume.contact.to);
        Some(match () {
            () if volume.suspended_at.is_some() => Holdup::Suspended,
            () if volume.contact.is_open || !self.hosts.contains(from) || !self.hosts.contains(to) => {
                return None;
            }
            () if !self.are_in_contact(from, to) => Holdup::NoConnection(from, to),
            () => Holdup::NoDisks(if volume.contact.is_source_up { to } else { from }),
        })
    }

    fn are_in_contact(&self, from: HostId, to: HostId) -> bool {
        self.runs_windows(from) && self.runs_windows(to) && self.network_between(from, to).is_some()
    }
}
