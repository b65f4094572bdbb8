//! Proves a build on copies of the lab: every VM moves live, and comes back after the loss of any host or cable.
//!
//! A VM passes if its users are served again. How long they waited is left to the search for
//! [weak points](crate::weak_point).

use lab_cluster::{MoveKind, Order};
use lab_session::Session;
use lab_text::counted;
use lab_units::{HostId, VmId};
use lab_world::fault::{Fault, FaultTarget};
use lab_world::state::VmHome;
use lab_world::{Command, World};

use crate::availability::{Ledger, Reason};
use crate::cable::{cable_name, has_storage_cable};
use crate::command::{is_failure, remedy_for};
use crate::object::ObjectRef;
use crate::service::contrast::WATCHED;
use crate::text::span;
use crate::vm::{VmState, vm_state};
use crate::{events, moves};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Proof {
    /// Each VM moves live to another node.
    LiveMove,
    /// Each host loses its power in turn.
    HostLoss,
    /// Each cable is pulled in turn.
    CableLoss,
}

impl Proof {
    pub const ALL: [Self; 3] = [Self::LiveMove, Self::HostLoss, Self::CableLoss];

    pub const fn title(self) -> &'static str {
        match self {
            Self::LiveMove => "Move every VM live",
            Self::HostLoss => "Lose any host",
            Self::CableLoss => "Lose any cable",
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Verdict {
    pub has_passed: bool,
    /// What was tried, or else the first failure and its result.
    pub sentence: String,
    /// `None` if there is nothing to watch, as after a refusal.
    pub failure: Option<Failure>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Failure {
    /// Given to the real lab, these repeat the failure.
    pub commands: Vec<Command>,
    pub part: ObjectRef,
}

impl Verdict {
    fn failed(sentence: String, failure: Option<Failure>) -> Self {
        Self { has_passed: false, sentence, failure }
    }
}

/// A proof under way.
pub struct Proving {
    lab: Session,
    proof: Proof,
    /// The VMs that ran at the start.
    vms: Vec<VmId>,
    /// The VMs to move, or the parts to lose.
    parts: Vec<ObjectRef>,
    done: usize,
}

impl Proving {
    /// Starts at the present moment of `session`, which it never changes.
    pub fn new(session: &Session, proof: Proof) -> Self {
        let world = session.world();
        let is_on = |vm: &VmId| !matches!(vm_state(world, *vm), VmState::Off | VmState::Saved);
        let vms: Vec<VmId> = world.vms.ids().filter(is_on).collect();
        let parts: Vec<ObjectRef> = match proof {
            Proof::LiveMove => vms.iter().copied().map(ObjectRef::Vm).collect(),
            Proof::HostLoss => world.hosts.ids().map(ObjectRef::Host).collect(),
            Proof::CableLoss => {
                let cables = world.nics.ids().filter(|nic| world.is_physical(*nic)).map(ObjectRef::Cable);
                let hosts = world.hosts.ids().filter(|host| has_storage_cable(world, *host));
                cables.chain(hosts.map(ObjectRef::StorageCable)).collect()
            }
        };
        // A part that has already failed cannot fail again.
        let can_fail = |part: &ObjectRef| loss_of(*part).is_none_or(|loss| session.admit(&loss).is_ok());
        let parts = parts.into_iter().filter(can_fail).collect();
        // A frozen lab is one of a lesson, which leaves remedies to its hints.
        let lab =
            if session.is_frozen() { session.frozen() } else { Session::of(session.start(), session.fork()) };
        Self { lab, proof, vms, parts, done: 0 }
    }

    /// How many trials have passed, and how many there are.
    pub fn progress(&self) -> (usize, usize) {
        (self.done, self.parts.len())
    }

    /// Runs one trial. Returns the verdict after the last one, or after the first that fails.
    pub fn step(&mut self) -> Option<Verdict> {
        if let Some(obstacle) = (self.done == 0).then(|| self.obstacle()).flatten() {
            return Some(Verdict::failed(obstacle, None));
        }
        if let Some(&part) = self.parts.get(self.done) {
            let trial = match part {
                ObjectRef::Vm(vm) => self.try_moves(vm),
                _ => self.try_loss(part),
            };
            if let Err(verdict) = trial {
                return Some(verdict);
            }
            self.done += 1;
        }
        (self.done == self.parts.len()).then(|| Verdict {
            has_passed: true,
            sentence: self.success_sentence(),
            failure: None,
        })
    }

    /// Runs all remaining trials at once.
    pub fn finish(mut self) -> Verdict {
        loop {
            if let Some(verdict) = self.step() {
                return verdict;
            }
        }
    }

    /// Why no trial would mean anything.
    fn obstacle(&self) -> Option<String> {
        let world = self.lab.world();
        if self.vms.is_empty() {
            return Some("No VM is running. Start one, and try again.".to_owned());
        }
        if self.parts.is_empty() {
            return Some("No cable is plugged in. Connect the hosts to a network.".to_owned());
        }
        let is_lasting = |(vm, reason): &(VmId, Reason)| self.vms.contains(vm) && !reason.passes();
        let (vm, reason) = unserved(&self.lab).into_iter().find(is_lasting)?;
        Some(format!("Even without a new failure, {}", outage_clause(world, vm, Some(reason))))
    }

    fn try_loss(&self, part: ObjectRef) -> Result<(), Verdict> {
        let Some(loss) = loss_of(part) else { return Ok(()) };
        let copy = after_loss(&self.lab, loss.clone());
        let Some(outage) = self.first_outage(&copy, &self.vms) else { return Ok(()) };
        let world = self.lab.world();
        let event = match part {
            ObjectRef::Cable(nic) => format!("the cable {} is pulled", cable_name(world, nic)),
            ObjectRef::StorageCable(host) => {
                format!("the storage cable of {} is pulled", world.host_name(host))
            }
            _ => format!("{} loses power", part.name(world).map_or("a host", |name| name.as_str())),
        };
        Err(Verdict::failed(format!("When {event}, {outage}"), Some(Failure { commands: vec![loss], part })))
    }

    /// One node that takes the VM is enough. If none does, the verdict is about the first.
    fn try_moves(&self, vm: VmId) -> Result<(), Verdict> {
        let world = ObjectRef::Vm(vm).in_focus(self.lab.world());
        let name = &world.vms[vm].name;
        let refused = |why: &str| Verdict::failed(format!("The cluster cannot move {name}. {why}"), None);
        let Some(group) = world.vms[vm].group else {
            return Err(refused(&unprotected_sentence(&world, vm).unwrap_or_default()));
        };
        let mut first = None;
        for host in world.hosts.ids().filter(|host| *host != world.vm_place(vm)) {
            let Some(node) = world.node_of(host) else { continue };
            let order = Command::Cluster(Order::Move { group, to: Some(node), kind: MoveKind::Live });
            match self.try_move(vm, host, order) {
                Ok(()) => return Ok(()),
                Err(verdict) => first = first.or(Some(verdict)),
            }
        }
        Err(first
            .unwrap_or_else(|| refused("The cluster has no other node. Add a second host to the cluster.")))
    }

    fn try_move(&self, vm: VmId, to: HostId, order: Command) -> Result<(), Verdict> {
        let world = self.lab.world();
        let headline = format!("{} cannot be live-migrated to {}.", world.vms[vm].name, world.host_name(to));
        let mut copy = self.lab.clone();
        if let Err(refusal) = copy.submit(order.clone()) {
            return Err(Verdict::failed(format!("{headline} {refusal} {}", refusal.remedy()), None));
        }
        let deadline = copy.now() + WATCHED;
        copy.advance_until(deadline, |it| it.world().vm_place(vm) == to && moves::are_over(it.world()));
        let sentence = if copy.world().vm_place(vm) == to {
            // A guest that was still booting goes on with that on its new host.
            copy.advance_by(world.guest_boot_time(vm));
            let Some(outage) = self.first_outage(&copy, &[vm]) else { return Ok(()) };
            format!("After a live migration to {}, {outage}", world.host_name(to))
        } else {
            let mut events = copy.log().iter_from(self.lab.log().len()).map(|record| &record.event);
            let sentence = events.find(|event| is_failure(copy.world(), event)).map_or_else(
                || format!("{headline} It has not arrived after {}.", span(WATCHED)),
                |event| format!("{} {}", events::sentence(copy.world(), event), remedy_for(&copy, event)),
            );
            sentence.trim_end().to_owned()
        };
        Err(Verdict::failed(sentence, Some(Failure { commands: vec![order], part: ObjectRef::Vm(vm) })))
    }

    /// What has become of the first of these VMs that the copy does not serve.
    fn first_outage(&self, copy: &Session, vms: &[VmId]) -> Option<String> {
        let (world, unserved) = (copy.world(), unserved(copy));
        vms.iter().find_map(|&vm| {
            let reason = unserved.iter().find(|it| it.0 == vm).map(|it| it.1);
            (reason.is_some() || !runs(world, vm)).then(|| outage_clause(world, vm, reason))
        })
    }

    fn success_sentence(&self) -> String {
        let vms = match self.vms[..] {
            [vm] => self.lab.world().vms[vm].name.to_string(),
            _ => "Every VM".to_owned(),
        };
        let tried = |noun| counted(self.parts.len(), noun);
        match self.proof {
            Proof::LiveMove => format!("{vms} moves to another node while it runs."),
            Proof::HostLoss => format!("{vms} survives the loss of any host ({} tried).", tried("host")),
            Proof::CableLoss => format!("{vms} survives the loss of any cable ({} tried).", tried("cable")),
        }
    }
}

/// A copy of the lab that has had time to recover from a loss.
pub fn after_loss(lab: &Session, loss: Command) -> Session {
    let mut copy = lab.clone();
    copy.replay(loss);
    copy.advance_by(WATCHED);
    copy
}

/// Whether a VM runs, even if it is on its way to another host.
pub fn runs(world: &World, vm: VmId) -> bool {
    matches!(vm_state(world, vm), VmState::Running | VmState::Moving | VmState::Blackout)
}

/// The VMs whose users are losing time, each with the reason. An administrator's order is no such reason.
pub fn unserved(lab: &Session) -> Vec<(VmId, Reason)> {
    let mut ledger = Ledger::default();
    ledger.catch_up(lab.world(), lab.log());
    let lost = |(vm, reason): (VmId, Option<Reason>)| Some((vm, reason.filter(|it| it.cause().is_lost())?));
    ledger.reasons(lab.now()).filter_map(lost).collect()
}

/// The command that makes a host or a cable fail.
fn loss_of(part: ObjectRef) -> Option<Command> {
    match part {
        ObjectRef::Host(host) => Some(Command::CutPower(vec![host])),
        ObjectRef::Cable(nic) => Some(Command::SetNicEnabled { nic, enabled: false }),
        ObjectRef::StorageCable(host) => {
            Some(Command::Inject(Fault { name: "StoragePathLost", target: FaultTarget::Host(host) }))
        }
        _ => None,
    }
}

/// `VM1 stays down. The cluster has lost quorum.`
fn outage_clause(world: &World, vm: VmId, reason: Option<Reason>) -> String {
    let name = &world.vms[vm].name;
    let unprotected = unprotected_sentence(world, vm);
    let why = match reason {
        Some(Reason::Unreachable) => return format!("{name} is running, but its users cannot reach it."),
        Some(Reason::Stalled | Reason::NoDisk) => return format!("{name} cannot reach its disk."),
        Some(Reason::VolumeFull) => "Its volume is full.",
        _ if unprotected.is_some() => unprotected.as_deref().unwrap_or_default(),
        Some(Reason::QuorumLost) => "Too few votes are left, so the cluster stops.",
        Some(Reason::NoMemory) => "No remaining node has enough free memory for it.",
        _ if ObjectRef::Vm(vm).in_focus(world).database().is_none() => {
            "The cluster is no longer running on any node."
        }
        _ => "No remaining node can start it.",
    };
    format!("{name} stays down. {why}")
}

/// What ties a VM to its host, if anything does.
fn unprotected_sentence(world: &World, vm: VmId) -> Option<String> {
    let local = world.vm_homes(vm).find_map(|home| match home {
        VmHome::Local(host) => Some(world.host_name(host)),
        VmHome::Lun(_) | VmHome::Csv(_) => None,
    });
    match (local, world.vms[vm].group) {
        (Some(host), _) => {
            Some(format!("Its files are on a local disk of {host}, which no other host can access."))
        }
        (None, None) => Some("It is not highly available, so no other host takes it over.".to_owned()),
        (None, Some(_)) => None,
    }
}

#[cfg(test)]
mod tests;
