//! Windows inside a VM.
//!
//! A guest is a `Host` with its `guest` field set, so every command and rule for hosts also applies to guests. Three things
//! differ. A guest boots, pauses and stops with its VM. Its packets pass through the virtual switch of its host. A shared
//! virtual disk is a LUN that the guest reaches through that host.
//!
//! `world.hosts` iterates over physical hosts only; `with_guests` includes the guests.
//!
//! Hosts and guests share `HostId`. A second id type would duplicate every Windows command, and links refer to both by this
//! number.

use lab_cluster::{ClusterService, Order, StopReason};
use lab_kernel::{Model, SimDuration, SimTime};
use lab_units::{HostId, VmId, WindowsVersion};

use crate::command::{Command, Edition, HostSpec, VmAction};
use crate::due::Due;
use crate::event::{Event, VmStop};
use crate::fault::FaultTarget;
use crate::guest_os::{Guest, GuestEvent};
use crate::limits::{Limit, admit_count};
use crate::refusal::{GuestRefusal, Refusal};
use crate::state::{Host, InstanceState, Power};
use crate::world::{Cx, World};

impl World {
    pub(crate) fn admit_deploy(&self, vm: VmId) -> Result<(), Refusal> {
        let vm = self.admit_vm_settings(vm)?;
        if vm.guest.is_some() {
            return Err(GuestRefusal::GuestThere(vm.name.clone()).into());
        }
        admit_count(self.hosts.with_guests().len() - self.hosts.len(), Limit::GUESTS)?;
        self.admit_computer_name(&vm.name)
    }

    pub(crate) fn admit_deploy_booted(&self, vm: VmId) -> Result<(), Refusal> {
        self.admit_deploy(vm)?;
        if self.running_on(vm).is_empty() { Err(self.not_running(vm)) } else { Ok(()) }
    }

    pub(crate) fn deploy(&mut self, vm: VmId, version: WindowsVersion, cx: &mut Cx<'_>) {
        self.add_guest(vm, version, cx);
        self.follow_vm(vm, cx);
    }

    /// Windows has run in the VM all along, so it does not boot and its users notice nothing.
    pub(crate) fn deploy_booted(&mut self, vm: VmId, version: WindowsVersion, cx: &mut Cx<'_>) {
        let machine = self.add_guest(vm, version, cx);
        self.on_host_started(machine, self.hosts[machine].boot, cx);
        self.follow_vm(vm, cx);
    }

    fn add_guest(&mut self, vm: VmId, version: WindowsVersion, cx: &mut Cx<'_>) -> HostId {
        let (host, name, memory) =
            (&self.hosts[self.vm_place(vm)], self.vms[vm].name.clone(), self.vms[vm].memory);
        let (processor, stepping) = (host.processor.clone(), host.stepping);
        let spec =
            HostSpec { name, version, edition: Edition::Datacenter, processor, stepping, cores: 1, memory };
        let guest = Some(Guest { vm, paused: None, held: Vec::new() });
        let machine = Host { power: Power::Off, guest, ..Host::new(spec, self) };
        let machine = self.host_part().hosts.edit().insert(machine);
        self.set_vm_guest(vm, machine);
        cx.emit_as_cause(Event::Guest(machine, GuestEvent::Deployed));
        if let Some(switch) = self.vms[vm].switch.clone() {
            self.add_guest_adapter(vm, "Network Adapter".into(), switch, cx);
        }
        machine
    }

    /// Windows in a VM has the memory that the VM is given.
    pub(crate) fn fit_guest_to_memory(&mut self, vm: VmId) {
        if let Some(machine) = self.vms[vm].guest {
            self.host_part().hosts[machine].memory = self.vms[vm].assigned;
        }
    }

    /// True while a guest is paused.
    pub fn is_paused(&self, machine: HostId) -> bool {
        self.hosts
            .get(machine)
            .and_then(|machine| machine.guest.as_ref())
            .is_some_and(|guest| guest.paused.is_some())
    }

    /// True while a node has been paused for less time than its cluster tolerates without heartbeats.
    pub(crate) fn is_briefly_paused(&self, machine: HostId, now: SimTime) -> bool {
        let Some(Host { guest: Some(guest), membership: Some(member), .. }) = self.hosts.get(machine) else {
            return false;
        };
        guest.paused.is_some_and(|since| member.heartbeats.iter().any(|it| now.since(since) < it.window()))
    }

    /// The state of a VM has changed: its users and its guest follow. Of two copies of a VM, the guest is in the one
    /// started last.
    pub(crate) fn follow_vm(&mut self, id: VmId, cx: &mut Cx<'_>) {
        self.log_reachability_change(id, cx);
        let Some((vm, machine)) = self.vms.get(id).and_then(|vm| Some((vm, vm.guest?))) else { return };
        let state = self.hosts[vm.registered].instances.get(&id).map(|instance| instance.state);
        let is_off = self.hosts[machine].power == Power::Off;
        let outer = cx.cause();
        match state {
            Some(InstanceState::Running) if is_off => self.power_on(machine, cx),
            Some(InstanceState::Running) if !self.stands_still(id) => self.resume_guest(machine, cx),
            _ if is_off => (),
            None | Some(InstanceState::Starting | InstanceState::Reserved) if vm.saved.is_none() => {
                self.halt(&[machine], |machine| Event::Guest(machine, GuestEvent::Halted), cx);
            }
            None | Some(_) => self.pause_guest(machine, cx),
        }
        cx.set_cause(outer);
    }

    fn pause_guest(&mut self, machine: HostId, cx: &mut Cx<'_>) {
        let Some(guest) =
            self.host_part().hosts[machine].guest.as_mut().filter(|guest| guest.paused.is_none())
        else {
            return;
        };
        guest.paused = Some(cx.now());
        cx.emit_as_cause(Event::Guest(machine, GuestEvent::Paused));
        self.on_paths_of_hosts_changed(&[machine], cx);
    }

    fn resume_guest(&mut self, machine: HostId, cx: &mut Cx<'_>) {
        let Some(since) = self.end_pause(machine, cx) else { return };
        let pause = cx.now().since(since);
        cx.emit_as_cause(Event::Guest(machine, GuestEvent::Resumed(pause)));
        if self.was_dropped_during_pause(machine, pause) {
            self.on_service_ended(machine, StopReason::Removed, cx);
        }
        // Like a service that hung, it may not know yet that its witness was taken.
        self.mark_late(FaultTarget::Host(machine));
        self.process_all_queued_inputs(FaultTarget::Host(machine), cx);
        self.on_paths_of_hosts_changed(&[machine], cx);
        self.on_storage_changed(cx);
    }

    /// Releases the entries held during the pause, and returns the time at which the pause began.
    pub(crate) fn end_pause(&mut self, machine: HostId, cx: &mut Cx<'_>) -> Option<SimTime> {
        let guest = self.host_part().hosts[machine].guest.as_mut()?;
        for due in guest.held.drain(..) {
            cx.after(SimDuration::ZERO, due);
        }
        guest.paused.take()
    }

    /// True if the others went on without it during the pause, or a member marked every route to it down. That closes
    /// their connection, and the node has to join again (facts: guest-clusters §5, L2).
    fn was_dropped_during_pause(&self, machine: HostId, pause: SimDuration) -> bool {
        let Some((member, service)) =
            self.hosts[machine].membership.as_ref().zip(self.hosts[machine].service())
        else {
            return false;
        };
        let others = self.clusters[member.cluster].nodes.values().filter(|other| **other != machine);
        let is_ahead = |peer: &ClusterService| {
            service.is_quorate() && peer.is_quorate() && peer.view_epoch() > service.view_epoch()
        };
        // A regroup drops a silent node even before its heartbeats run out.
        let went_on = |peer: &ClusterService| is_ahead(peer) && !peer.members().contains(member.node);
        let gave_up = |peer: &ClusterService| {
            let lost_it = service.members().contains(peer.me()) && !peer.reachable().contains(member.node);
            lost_it || is_ahead(peer)
        };
        let [beat, ..] = member.heartbeats;
        let is_long = pause + beat.delay >= beat.window();
        others
            .filter_map(|other| self.hosts[*other].service())
            .any(|it| went_on(it) || is_long && gave_up(it))
    }

    /// Keeps a due entry for later if its machine is paused.
    pub(crate) fn hold_while_paused(&mut self, due: Due) -> Option<Due> {
        let Some(machine) = due.machine().filter(|machine| self.is_paused(*machine)) else {
            return Some(due);
        };
        self.host_part().hosts[machine].guest.as_mut()?.held.push(due);
        None
    }

    /// Hyper-V asks the guest of a VM to shut down, so that its cluster service leaves gracefully.
    pub(crate) fn ask_guest_to_shut_down(&mut self, vm: VmId, cx: &mut Cx<'_>) {
        if let Some(machine) = self.vms[vm].guest.filter(|machine| self.admit_running(*machine).is_ok()) {
            self.shut_down(machine, false, cx);
        }
    }

    /// Stops the VM of a guest that has turned off.
    pub(crate) fn stop_vm_of(&mut self, machine: HostId, why: VmStop, cx: &mut Cx<'_>) {
        if let Some(vm) = self.vm_of(machine) {
            self.stop_instance(vm, self.host_under(machine), why, cx);
        }
    }

    /// The command that starts a VM: through its role, if it has one.
    pub(crate) fn start_of(&self, vm: VmId) -> Command {
        self.vms[vm].group.map_or(Command::Vm { vm, action: VmAction::Start }, |group| {
            Command::Cluster(Order::Online(group))
        })
    }

    /// Switches a host on, or starts the VM of a guest.
    pub(crate) fn switch_on(&mut self, machine: HostId, cx: &mut Cx<'_>) {
        match self.vm_of(machine).map(|vm| self.start_of(vm)) {
            // The VM that was started just before may have taken the memory.
            Some(start) if self.admit(cx.now(), &start).is_ok() => self.on_command(start, cx),
            Some(_) => (),
            None => self.power_on(machine, cx),
        }
    }
}
