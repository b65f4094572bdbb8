//! Whether the users of a running VM can reach it. Only the lab knows this.
//!
//! Users are on the network behind the VM's first external switch. They stay there when the VM moves, or when its adapter
//! is disconnected. A VM that never had an external switch has no users on a network, and so cannot lose them.

use lab_units::{HostId, Name, NetworkId, VmId};

use crate::event::Event;
use crate::world::{Cx, World};

/// The users of one VM.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Users {
    /// The switch by which they were found. If the administrator chooses another one, they follow.
    switch: Name,
    network: NetworkId,
    are_cut_off: bool,
}

impl World {
    /// True if the network between a VM and its users was broken when the VM last ran.
    pub fn is_cut_off(&self, vm: VmId) -> bool {
        self.users.get(&vm).is_some_and(|users| users.are_cut_off)
    }

    /// The network of a VM's users, once it has run with an external switch.
    pub fn network_of_users(&self, vm: VmId) -> Option<NetworkId> {
        self.users.get(&vm).map(|users| users.network)
    }

    /// The VMs whose users were on a removed network find new ones when they next run.
    pub(crate) fn forget_users_on(&mut self, network: NetworkId) {
        self.compute_part().users.retain(|_, users| users.network != network);
    }

    /// The users of a VM turn to its replica. They find it on another network only if it gets an address there.
    pub(crate) fn redirect_users(&mut self, from: VmId, to: VmId, has_new_address: bool) {
        if let Some(Users { switch, network, .. }) = self.users.get(&from).cloned() {
            let switch = if has_new_address { "".into() } else { switch };
            let are_cut_off = self.is_cut_off(to);
            self.compute_part().users.insert(to, Users { switch, network, are_cut_off });
        }
    }

    /// Checks the VMs on these hosts, and the VMs in which these guests run.
    pub(crate) fn watch_users_on(&mut self, machines: &[HostId], cx: &mut Cx<'_>) {
        let on =
            |machine: &HostId| self.hosts[*machine].instances.keys().copied().chain(self.vm_of(*machine));
        for vm in machines.iter().flat_map(on).collect::<Vec<_>>() {
            self.log_reachability_change(vm, cx);
        }
    }

    /// Logs it if the users of a running VM have lost it, or have it back.
    pub(crate) fn log_reachability_change(&mut self, vm: VmId, cx: &mut Cx<'_>) {
        // The disk traffic of a VM starts and stops with it.
        if self.vms.get(vm).is_some_and(|it| it.disk_load.0 > 0) {
            self.schedule_rate_update(cx);
        }
        if let Some(hooks) = self.converged() {
            (hooks.watch_vm)(self, vm, cx);
        }
        let Some(host) = self.host_running(vm) else { return };
        let Some((switch, network)) = self.find_users(vm, host) else { return };
        let are_cut_off = !self.is_on_network(vm, host, network);
        let known = self.users.get(&vm);
        if known.is_some_and(|it| (&it.switch, it.network, it.are_cut_off) == (switch, network, are_cut_off))
        {
            return;
        }
        let users = Users { switch: switch.clone(), network, are_cut_off };
        let was_cut_off = self.is_cut_off(vm);
        self.compute_part().users.insert(vm, users);
        if are_cut_off != was_cut_off {
            let event = cx.emit(Event::VmReachable { vm, network, reachable: !are_cut_off });
            self.record_obstacles(event, self.users_obstacle(vm).as_slice());
            self.record_cut_off(vm, are_cut_off, cx);
        }
    }

    /// The host on which a VM is registered, if it runs there.
    pub(crate) fn host_running(&self, vm: VmId) -> Option<HostId> {
        let host = self.vms.get(vm)?.registered;
        self.hosts.get(host)?.instances.get(&vm)?.state.runs().then_some(host)
    }

    fn find_users(&self, vm: VmId, host: HostId) -> Option<(&Name, NetworkId)> {
        let external = |switch| Some((switch, self.nics[self.bound_adapter(host, switch)?].network));
        let Some(known) = self.users.get(&vm) else { return self.switches_of(vm).find_map(external) };
        let chosen = self.vms[vm].switch.as_ref().filter(|switch| **switch != known.switch);
        chosen.and_then(external).or(Some((&known.switch, known.network)))
    }

    fn is_on_network(&self, vm: VmId, host: HostId, network: NetworkId) -> bool {
        let mut uplinks = self.switches_of(vm).filter_map(|switch| self.bound_adapter(host, switch));
        let leads_there = match self.converged() {
            Some(hooks) => (hooks.reaches_users)(self, vm, network),
            None => uplinks.any(|nic| self.nics[nic].network == network && self.has_link(nic)),
        };
        leads_there
            && self.vms[vm]
                .guest
                .and_then(|guest| self.access_adapter(guest))
                .is_none_or(|nic| self.has_link(nic))
    }
}
