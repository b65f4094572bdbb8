//! Faults after which everything looks as before, until something is asked of what they have struck.

use lab_session::Session;
use lab_units::{ClusterId, HostId, VmId};
use lab_world::fault::{self, FaultTarget};
use lab_world::state::Power;

use super::Mark;
use crate::object::ObjectRef;

/// The gravest such fault of an object.
pub fn of(session: &Session, object: ObjectRef) -> Option<(Mark, &'static str)> {
    match object {
        ObjectRef::Host(host) => of_service(session, host)
            .or_else(|| of_policy(session, host))
            .or(has_hung_agent(session, host).then_some((Mark::Bad, "agent hangs"))),
        ObjectRef::Vm(vm) => of_vm(session, vm),
        ObjectRef::Cluster(cluster) => of_cluster(session, cluster),
        _ => None,
    }
}

/// Of a node's cluster service. The heartbeats of such a node go on.
pub fn of_service(session: &Session, host: HostId) -> Option<(Mark, &'static str)> {
    let words = [(fault::NODE_HUNG, Mark::Bad, "hangs"), (fault::NODE_SLOW, Mark::Warn, "reacts late")];
    first_in_force(session, FaultTarget::Host(host), &words)
}

/// Of what a policy has set on a host.
pub fn of_policy(session: &Session, host: HostId) -> Option<(Mark, &'static str)> {
    let words = [
        (fault::CLUSTER_PORT_BLOCKED, Mark::Bad, "port 3343 blocked"),
        (fault::LOGON_RIGHT_REMOVED, Mark::Warn, "no logon right"),
    ];
    first_in_force(session, FaultTarget::Host(host), &words).filter(|_| may_reveal_faults(session))
}

pub fn has_hung_agent(session: &Session, host: HostId) -> bool {
    let world = session.world();
    let mut agents = world.cloud.iter().flat_map(|cloud| &cloud.agents);
    agents.any(|it| it.host == host && it.is_hung)
        && world.hosts[host].power != Power::Off
        && may_reveal_faults(session)
}

pub fn of_vm(session: &Session, vm: VmId) -> Option<(Mark, &'static str)> {
    let words = [
        (fault::DEADLOCK, Mark::Warn, "resource deadlock"),
        (fault::VM_STUCK, Mark::Warn, "worker hangs"),
        (fault::BACKUP, Mark::Warn, "held by backup"),
        (fault::DISK_ACCESS_DENIED, Mark::Warn, "denied its disk"),
    ];
    first_in_force(session, FaultTarget::Vm(vm), &words).filter(|_| may_reveal_faults(session))
}

pub fn of_cluster(session: &Session, cluster: ClusterId) -> Option<(Mark, &'static str)> {
    let words = [
        (fault::DIRECTORY_DOWN, Mark::Warn, "no domain controller"),
        (fault::NAME_DELETED, Mark::Warn, "computer object deleted"),
        (fault::DNS_DENIED, Mark::Warn, "DNS refuses its name"),
        (fault::DUPLICATE_ADDRESS, Mark::Warn, "duplicate address"),
        (fault::WITNESS_ACCESS_DENIED, Mark::Warn, "witness refuses it"),
    ];
    first_in_force(session, FaultTarget::Cluster(cluster), &words).filter(|_| may_reveal_faults(session))
}

/// In a lesson, finding the fault may be the task.
fn may_reveal_faults(session: &Session) -> bool {
    !session.is_frozen()
}

fn first_in_force(
    session: &Session,
    target: FaultTarget,
    words: &[(&str, Mark, &'static str)],
) -> Option<(Mark, &'static str)> {
    let is_in_force = |name| session.world().faults.iter().any(|it| it.target == target && it.name == name);
    words.iter().find(|(name, ..)| is_in_force(*name)).map(|(_, mark, words)| (*mark, *words))
}
