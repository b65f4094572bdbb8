//! Power: cut, orderly shutdown, start.

use lab_cluster::{StartMode, StopReason};
use lab_units::HostId;

use crate::due::Due;
use crate::event::{Event, VmStop};
use crate::refusal::{HostRefusal, Refusal};
use crate::state::Power;
use crate::timing;
use crate::world::{Cx, World};
use lab_kernel::{Model, SimTime};

impl World {
    /// True from the end of a machine's start until it is off.
    pub fn runs_windows(&self, host: HostId) -> bool {
        self.hosts.get(host).is_some_and(|it| matches!(it.power, Power::On | Power::ShuttingDown))
    }

    pub(crate) fn admit_cut_power(&self, hosts: &[HostId]) -> Result<(), Refusal> {
        self.admit_hosts(hosts)?;
        match hosts.iter().map(|host| &self.hosts[*host]).find(|host| host.power == Power::Off) {
            Some(host) => Err(HostRefusal::AlreadyOff(host.name.clone()).into()),
            None => Ok(()),
        }
    }

    pub(crate) fn admit_shut_down(&self, hosts: &[HostId]) -> Result<(), Refusal> {
        self.admit_hosts(hosts)?;
        hosts.iter().try_for_each(|host| match self.admit_running(*host) {
            Err(Refusal::HostNotRunning(name)) => Err(HostRefusal::AlreadyOff(name).into()),
            asked => asked.map(|_| ()),
        })
    }

    pub(crate) fn admit_power_on(&self, hosts: &[HostId]) -> Result<(), Refusal> {
        self.admit_hosts(hosts)?;
        hosts.iter().try_for_each(|host| match self.admit_running(*host) {
            Err(Refusal::Guest(_)) => {
                self.vm_of(*host).map_or(Ok(()), |vm| self.admit(SimTime::ZERO, &self.start_of(vm)))
            }
            Ok(running) => Err(Refusal::HostAlreadyOn(running.name.clone())),
            Err(Refusal::HostNotRunning(_)) => Ok(()),
            Err(under_way) => Err(under_way),
        })
    }

    pub(crate) fn cut_power(&mut self, hosts: &[HostId], cx: &mut Cx<'_>) {
        self.halt(hosts, Event::PowerCut, cx);
        hosts.iter().for_each(|host| self.stop_vm_of(*host, VmStop::TurnedOff, cx));
    }

    /// Turns all the hosts off before it handles the consequences for any of them.
    pub(crate) fn halt(&mut self, hosts: &[HostId], why: fn(HostId) -> Event, cx: &mut Cx<'_>) {
        let outer = cx.cause();
        for &host in hosts {
            self.host_part().hosts[host].power = Power::Off;
        }
        for &host in hosts {
            cx.set_cause(outer);
            cx.emit_as_cause(why(host));
            self.clear_host_memory(host, VmStop::HostLost, cx);
        }
        self.on_paths_of_hosts_changed(hosts, cx);
        self.on_storage_changed(cx);
    }

    pub(crate) fn power_on(&mut self, host: HostId, cx: &mut Cx<'_>) {
        let machine = &mut self.host_part().hosts[host];
        machine.power = Power::Starting;
        let boot = machine.boot;
        cx.emit_as_cause(Event::HostStarting(host));
        self.record_guest_power(host, cx);
        let takes = self.vm_of(host).map_or(self.rates.host_boot, |vm| self.guest_boot_time(vm));
        cx.after(takes, Due::HostStarted { host, boot });
    }

    pub(crate) fn on_host_started(&mut self, host: HostId, boot: u32, cx: &mut Cx<'_>) {
        let Some(machine) = self.host_part().hosts.get_mut(host).filter(|machine| machine.boot == boot)
        else {
            return;
        };
        machine.power = Power::On;
        machine.features.append(&mut machine.pending);
        let joins = machine.membership.is_some();
        self.finish_stored_features(host);
        cx.emit_as_cause(Event::HostStarted(host));
        self.restore_sessions(host, cx);
        self.on_paths_of_hosts_changed(&[host], cx);
        self.on_storage_changed(cx);
        self.start_own_services(host, cx);
        self.plan_start_actions(host, cx);
        if joins && !self.starts_manually(host) {
            self.start_service(host, StartMode::Normal, cx);
        }
    }

    /// Windows stops its services first; the cluster service moves its groups off and gives up its vote.
    pub(crate) fn shut_down(&mut self, host: HostId, restart: bool, cx: &mut Cx<'_>) {
        let machine = &mut self.host_part().hosts[host];
        machine.power = Power::ShuttingDown;
        machine.restarting = restart;
        let boot = machine.boot;
        cx.emit_as_cause(Event::HostShuttingDown(host));
        self.record_guest_power(host, cx);
        if let Some(service) = self.hosts[host].service() {
            // Windows waits no longer than this for the service (facts: membership §1).
            let limit =
                service.on_disk().map_or(timing::HOST_SHUTDOWN, |known| known.properties.shutdown_limit());
            cx.after(limit, Due::HostOff { host, boot });
            self.feed(host, lab_cluster::Input::Stop, cx);
        } else {
            self.continue_shutdown(host, cx);
        }
    }

    /// The host has stopped its cluster service. Hyper-V now stops the other VMs, and then Windows stops.
    pub(crate) fn continue_shutdown(&mut self, host: HostId, cx: &mut Cx<'_>) {
        if self.hosts[host].power == Power::ShuttingDown {
            let takes = self.begin_stop_actions(host, cx) + timing::HOST_SHUTDOWN;
            cx.after(takes, Due::HostOff { host, boot: self.hosts[host].boot });
        }
    }

    pub(crate) fn on_host_off(&mut self, host: HostId, boot: u32, cx: &mut Cx<'_>) {
        let Some(machine) = self.host_part().hosts.get_mut(host).filter(|machine| machine.boot == boot)
        else {
            return;
        };
        if machine.power != Power::ShuttingDown {
            return;
        }
        if self.is_saving_unclustered_vm(host) {
            cx.after(timing::SAVE_POLL, Due::HostOff { host, boot });
            return;
        }
        self.stop_agent(host, cx);
        let machine = &mut self.host_part().hosts[host];
        machine.power = Power::Off;
        let restarting = std::mem::take(&mut machine.restarting);
        cx.emit_as_cause(Event::HostOff(host));
        self.clear_host_memory(host, VmStop::ShutDown, cx);
        self.on_paths_of_hosts_changed(&[host], cx);
        self.on_storage_changed(cx);
        if restarting {
            self.power_on(host, cx);
        } else {
            self.stop_vm_of(host, VmStop::ShutDown, cx);
        }
    }

    /// Drops everything in the host's memory: VMs, the cluster service and mounted volumes.
    fn clear_host_memory(&mut self, host: HostId, why: VmStop, cx: &mut Cx<'_>) {
        self.host_part().hosts[host].boot += 1;
        self.remember_running_vms(host);
        self.end_pause(host, cx);
        if self.hosts[host].service().is_some() {
            self.remove_service_process(host, StopReason::Killed, cx);
        }
        self.forget_isolation(host);
        let vms: Vec<_> = self.hosts[host].instances.keys().copied().collect();
        for vm in vms {
            self.stop_instance(vm, host, why, cx);
        }
        self.fail_file_copies_of(host, cx);
        self.dismount_all(host);
    }
}
