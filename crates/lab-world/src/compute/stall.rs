//! Notices when a running VM stalls because its disks do not answer.

use lab_kernel::{SimDuration, SimTime};
use lab_units::{HostId, VmId};

use crate::due::Due;
use crate::state::InstanceState;
use crate::world::{Cx, World};

/// A shorter wait is no longer than a slow request to a disk, so nobody notices it. Assumed.
const NOTICEABLE: SimDuration = SimDuration::from_millis(20);

impl World {
    /// True if the VM runs, but its users wait because its disks do not answer.
    pub fn is_stalled(&self, vm: VmId) -> bool {
        let stalls = |it: &crate::state::Instance| it.is_stalled && it.state == InstanceState::Running;
        self.hosts.get(self.vms[vm].registered).and_then(|host| host.instances.get(&vm)).is_some_and(stalls)
    }

    /// A VM has just begun to wait for its disks.
    pub(super) fn watch_for_stall(&self, vm: VmId, host: HostId, cx: &mut Cx<'_>) {
        if !self.is_lenient {
            cx.after(NOTICEABLE, Due::Stall { vm, host, since: cx.now() });
        }
    }

    /// Counts a wait as a stall from its start, if it still lasts.
    pub(crate) fn begin_stall(&mut self, vm: VmId, host: HostId, since: SimTime, cx: &Cx<'_>) {
        let instance = self.hosts.get(host).and_then(|machine| machine.instances.get(&vm));
        if instance.is_some_and(|it| it.waiting == Some(since) && !it.is_stalled) {
            self.instance(vm, host).is_stalled = true;
            self.record_stall(vm, since, cx);
        }
    }

    /// Ends a VM's wait for its disks, and returns when it began.
    pub(super) fn end_wait(&mut self, vm: VmId, host: HostId, cx: &Cx<'_>) -> Option<SimTime> {
        if std::mem::take(&mut self.instance(vm, host).is_stalled) {
            self.record_stall(vm, cx.now(), cx);
        }
        self.instance(vm, host).waiting.take()
    }
}
