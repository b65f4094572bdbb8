//! The health checks of clustered VMs (facts: roles §2, §8).
//!
//! In Windows a process beside the cluster service, the resource hosting subsystem, polls each resource. Polls fall on whole
//! multiples of their interval here, and only those that would find something are simulated.

use lab_cluster::{Setting, VmFailure, VmReport};
use lab_kernel::SimDuration;
use lab_units::{GroupId, HostId, VmId};

use super::{UpkeepDue, UpkeepEvent, log};
use crate::due::Due;
use crate::event::VmStop;
use crate::fault::{BACKUP, DEADLOCK, Fault, FaultTarget, GUEST_HUNG, VM_PAUSED, VM_STUCK};
use crate::refusal::{Refusal, UpkeepRefusal};
use crate::state::InstanceState;
use crate::world::{Cx, World};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Check {
    /// The quick poll: does the resource answer?
    LooksAlive,
    /// The thorough poll: does the guest answer?
    IsAlive,
    /// The thorough poll after a monitored service has failed.
    Application,
    /// The time for a start is up.
    Started,
    /// The time for a stop is up.
    Stopped,
    /// The time for a call into the resource is up.
    Deadlock,
}

impl World {
    /// The policy of a role, as the cluster service of this host knows it.
    pub(crate) fn policy_on(&self, host: HostId, group: Option<GroupId>) -> Option<&lab_cluster::Policy> {
        Some(&self.hosts.get(host)?.service()?.database()?.groups.get(&group?)?.policy)
    }

    /// How long a start or stop of a role may take. The lower of the two timeouts counts.
    pub(crate) fn pending_limit(&self, host: HostId, group: Option<GroupId>) -> Option<SimDuration> {
        self.policy_on(host, group)
            .map(|policy| policy.span(Setting::PendingTimeout).min(policy.span(Setting::DeadlockTimeout)))
    }

    /// True if the guest of a VM hangs.
    #[must_use]
    pub fn is_hung(&self, vm: VmId) -> bool {
        self.has_fault(GUEST_HUNG, FaultTarget::Vm(vm))
    }

    pub(crate) fn is_stuck(&self, vm: VmId) -> bool {
        self.has_fault(VM_STUCK, FaultTarget::Vm(vm))
    }

    /// What keeps a VM from moving, if anything.
    #[must_use]
    pub fn hold_on(&self, vm: VmId) -> Option<VmFailure> {
        if self.is_stuck(vm) {
            Some(VmFailure::Stuck)
        } else {
            self.has_fault(BACKUP, FaultTarget::Vm(vm)).then_some(VmFailure::Locked)
        }
    }

    pub(crate) fn admit_unheld(&self, vm: VmId) -> Result<(), Refusal> {
        let refusal = if self.is_stuck(vm) { UpkeepRefusal::VmStuck } else { UpkeepRefusal::VmLocked };
        self.hold_on(vm).map_or(Ok(()), |_| Err(refusal(self.vms[vm].name.clone()).into()))
    }

    /// A VM can bring a hang with it, from a saved state or into a new role.
    pub(crate) fn watch_hangs(&mut self, vm: VmId, cx: &mut Cx<'_>) {
        for (fault, check) in [(GUEST_HUNG, Check::IsAlive), (DEADLOCK, Check::LooksAlive)] {
            if self.has_fault(fault, FaultTarget::Vm(vm)) {
                self.plan_check(vm, check, cx);
            }
        }
    }

    /// Schedules a check of a clustered VM.
    pub(crate) fn plan_check(&mut self, id: VmId, check: Check, cx: &mut Cx<'_>) {
        let Some(vm) = self.vms.get(id).filter(|vm| vm.group.is_some()) else { return };
        let policy = self.policy_on(vm.registered, vm.group).cloned().unwrap_or_default();
        let due = UpkeepDue::Check(id, vm.runs, check);
        let limit = match check {
            Check::LooksAlive => {
                return self.schedule_periodic(policy.span(Setting::LooksAlivePollInterval), due, cx);
            }
            Check::IsAlive | Check::Application => {
                return self.schedule_periodic(policy.span(Setting::IsAlivePollInterval), due, cx);
            }
            Check::Started | Check::Stopped => self.pending_limit(vm.registered, vm.group),
            Check::Deadlock => None,
        };
        cx.after(limit.unwrap_or(policy.span(Setting::DeadlockTimeout)), Due::Upkeep(due));
    }

    pub(super) fn check_health(&mut self, id: VmId, run: u32, check: Check, cx: &mut Cx<'_>) -> Option<()> {
        let group = self.vms.get(id).filter(|vm| vm.runs == run)?.group?;
        let (host, state) = self.vm_instance(id)?;
        let hears = self.has_heartbeat_service(id)
            && self.level_of(host) >= Setting::CheckHeartbeat.since()
            && self
                .policy_on(host, Some(group))
                .is_some_and(|policy| policy.get(Setting::CheckHeartbeat) == 1);
        let is_deadlocked = self.has_fault(DEADLOCK, FaultTarget::Vm(id));
        match check {
            Check::LooksAlive if is_deadlocked => self.plan_check(id, Check::Deadlock, cx),
            Check::Deadlock if is_deadlocked => self.terminate(id, host, VmFailure::Deadlock, cx),
            Check::IsAlive if self.is_hung(id) && hears => {
                self.terminate(id, host, VmFailure::NoHeartbeat, cx)
            }
            Check::IsAlive if self.is_hung(id) => self.plan_check(id, check, cx),
            Check::Application if self.has_heartbeat_service(id) => {
                self.terminate(id, host, VmFailure::Application, cx)
            }
            Check::Started if state == InstanceState::Starting => {
                self.terminate(id, host, VmFailure::TimedOut, cx)
            }
            Check::Stopped => self.terminate(id, host, VmFailure::TimedOut, cx),
            Check::LooksAlive | Check::Deadlock | Check::IsAlive | Check::Application | Check::Started => (),
        }
        Some(())
    }

    fn terminate(&mut self, vm: VmId, host: HostId, failure: VmFailure, cx: &mut Cx<'_>) {
        log(UpkeepEvent::Unhealthy(vm, host, failure), cx);
        if failure == VmFailure::Deadlock {
            log(UpkeepEvent::MonitorRestarted(host), cx);
        }
        self.stop_instance(vm, host, VmStop::Terminated, cx);
        self.report_vm(vm, host, VmReport::Crashed(failure), cx);
    }

    /// Clears a VM's hang faults when its process ends.
    pub(crate) fn forget_hangs(&mut self, vm: VmId) {
        for name in [GUEST_HUNG, VM_PAUSED, VM_STUCK, DEADLOCK] {
            self.drop_fault(Fault { name, target: FaultTarget::Vm(vm) });
        }
    }
}
