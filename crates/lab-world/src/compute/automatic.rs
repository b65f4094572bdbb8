//! What Hyper-V does with the VMs outside a cluster when their host stops and starts (facts: hyper-v §2).

use lab_cluster::settings::table::{AUTOMATIC_START_ACTION, AUTOMATIC_START_DELAY, AUTOMATIC_STOP_ACTION};
use lab_cluster::settings::{Definition, SettingValue};
use lab_kernel::SimDuration;
use lab_units::{HostId, VmId};

use crate::command::VmAction;
use crate::due::Due;
use crate::state::{InstanceState, Power};
use crate::timing;
use crate::upkeep::edit::Owner;
use crate::upkeep::{UpkeepDue, UpkeepEvent, log};
use crate::world::{Cx, World};

impl World {
    /// The value that a cluster or a cloud forces on a setting of its VMs, because it starts them itself.
    pub(crate) fn managed_default(&self, id: VmId, row: &Definition) -> Option<&'static str> {
        let is_clustered = || self.vms.get(id).is_some_and(|vm| vm.group.is_some());
        if row.name == AUTOMATIC_START_ACTION.name {
            (is_clustered() || self.is_cloud_vm(id)).then_some("Nothing")
        } else {
            (row.name == AUTOMATIC_STOP_ACTION.name && self.is_cloud_vm(id)).then_some("ShutDown")
        }
    }

    /// Begins the stop action of each unclustered VM. Returns how long their guests need to shut down.
    pub(crate) fn begin_stop_actions(&mut self, host: HostId, cx: &mut Cx<'_>) -> SimDuration {
        self.remember_running_vms(host);
        let (outer, mut takes) = (cx.cause(), SimDuration::ZERO);
        for (vm, _) in self.unclustered_instances(host) {
            let action = match self.setting(Owner::Vm(vm), "", &AUTOMATIC_STOP_ACTION) {
                SettingValue::Text("TurnOff") => VmAction::TurnOff,
                SettingValue::Text("ShutDown") => self.forced_shutdown(vm),
                _ => VmAction::Save,
            };
            // A VM that cannot take the action, such as one that is being moved, ends with its host.
            if self.admit_vm_action(vm, action).is_ok() {
                self.run_vm_action(vm, action, cx);
                cx.set_cause(outer);
                if action == VmAction::ShutDown {
                    takes = timing::GUEST_SHUTDOWN;
                }
            }
        }
        takes
    }

    pub(crate) fn is_saving_unclustered_vm(&self, host: HostId) -> bool {
        self.unclustered_instances(host).iter().any(|(_, state)| *state == InstanceState::Saving)
    }

    /// Notes which unclustered VMs run on a host that is about to stop, for StartIfRunning.
    pub(crate) fn remember_running_vms(&mut self, host: HostId) {
        for (vm, state) in self.unclustered_instances(host) {
            if !matches!(state, InstanceState::Reserved | InstanceState::Saving) {
                self.compute_part().vms[vm].config.stopped_with_host = true;
            }
        }
    }

    fn unclustered_instances(&self, host: HostId) -> Vec<(VmId, InstanceState)> {
        let instances = self.hosts[host].instances.iter().map(|(vm, instance)| (*vm, instance.state));
        instances.filter(|(vm, _)| self.vms[*vm].group.is_none()).collect()
    }

    /// Schedules the start action of each unclustered VM of a host that has booted.
    pub(crate) fn plan_start_actions(&mut self, host: HostId, cx: &mut Cx<'_>) {
        let own = self.vms.iter().filter(|(_, vm)| vm.registered == host && vm.group.is_none());
        for (vm, was_running) in own.map(|(id, vm)| (id, vm.config.stopped_with_host)).collect::<Vec<_>>() {
            let starts = match self.setting(Owner::Vm(vm), "", &AUTOMATIC_START_ACTION) {
                SettingValue::Text("Start") => true,
                SettingValue::Text("StartIfRunning") => was_running,
                _ => false,
            };
            if starts {
                let delay = self.setting(Owner::Vm(vm), "", &AUTOMATIC_START_DELAY).number();
                let delay = SimDuration::from_secs(delay.expect("the row is a number").into());
                cx.after(delay, Due::Upkeep(UpkeepDue::AutomaticStart(vm, host, self.hosts[host].boot)));
            } else if was_running {
                self.compute_part().vms[vm].config.stopped_with_host = false;
            }
        }
    }

    /// Starts the VM, unless it or its host has been changed during the delay. Hyper-V tries only once.
    pub(crate) fn start_automatically(&mut self, vm: VmId, host: HostId, boot: u32, cx: &mut Cx<'_>) {
        let is_up = self.hosts.get(host).is_some_and(|it| it.boot == boot && it.power == Power::On);
        let always = self.vms.contains(vm)
            && self.setting(Owner::Vm(vm), "", &AUTOMATIC_START_ACTION) == SettingValue::Text("Start");
        let waits = self.vms.get(vm).is_some_and(|it| {
            it.registered == host
                && it.group.is_none()
                && it.moving.is_none()
                && (it.config.stopped_with_host || always)
                && self.vm_instance(vm).is_none()
        });
        if !is_up || !waits {
            return;
        }
        self.compute_part().vms[vm].config.stopped_with_host = false;
        log(UpkeepEvent::AutomaticStart(vm), cx);
        match self.can_start(vm, host) {
            Ok(()) => self.start_instance(vm, host, cx),
            Err(failure) => self.log_failed_start(vm, host, failure, cx),
        }
    }

    fn is_cloud_vm(&self, id: VmId) -> bool {
        self.cloud.as_ref().is_some_and(|cloud| cloud.vms.iter().any(|(_, vm)| *vm == id))
    }
}
