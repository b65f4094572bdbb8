//! Faults after which everything looks as before, until something is asked of what they have struck.

use lab_units::{ClusterId, HostId, VmId};
use lab_view::mark::Mark;
use lab_world::fault::{self, FaultTarget};

use super::Lab;
use crate::scene::Remark;

/// The heartbeats of such a node go on.
pub(super) fn of_service(lab: &Lab<'_>, host: HostId) -> Option<Remark> {
    let words = [(fault::NODE_HUNG, (Mark::Bad, "hangs")), (fault::NODE_SLOW, (Mark::Warn, "reacts late"))];
    let (mark, what) = first_in_force(lab, FaultTarget::Host(host), &words)?;
    Some(Remark { mark, who: "Cluster service", what: what.to_owned() })
}

pub(super) fn of_agent(lab: &Lab<'_>, host: HostId) -> Option<Remark> {
    let is_hung = lab.world.cloud.as_ref()?.agents.iter().any(|it| it.host == host && it.is_hung);
    (is_hung && may_tell(lab)).then(|| Remark { mark: Mark::Bad, who: "Agent", what: "hangs".to_owned() })
}

pub(super) fn of_vm(lab: &Lab<'_>, vm: VmId) -> Option<&'static str> {
    let words = [
        (fault::DEADLOCK, "resource deadlock"),
        (fault::VM_STUCK, "worker hangs"),
        (fault::BACKUP, "held by backup"),
    ];
    first_in_force(lab, FaultTarget::Vm(vm), &words).filter(|_| may_tell(lab))
}

pub(super) fn of_cluster(lab: &Lab<'_>, cluster: ClusterId) -> Option<&'static str> {
    let words = [
        (fault::DIRECTORY_DOWN, "no domain controller"),
        (fault::NAME_DELETED, "computer object deleted"),
        (fault::DNS_DENIED, "DNS refuses its name"),
    ];
    first_in_force(lab, FaultTarget::Cluster(cluster), &words).filter(|_| may_tell(lab))
}

/// In a lesson, finding the fault may be the task.
fn may_tell(lab: &Lab<'_>) -> bool {
    !lab.session.is_frozen()
}

fn first_in_force<T: Copy>(lab: &Lab<'_>, target: FaultTarget, words: &[(&str, T)]) -> Option<T> {
    let is_in_force = |name| lab.world.faults.iter().any(|it| it.struck == target && it.name == name);
    words.iter().find(|(name, _)| is_in_force(*name)).map(|(_, words)| *words)
}
