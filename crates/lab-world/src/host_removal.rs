//! Removes a host from the rack, with everything that depends on it.

use lab_cluster::VmFailure;
use lab_units::HostId;

use crate::event::Event;
use crate::fault::FaultTarget;
use crate::refusal::{GuestRefusal, Refusal};
use crate::state::{Migration, Power, Vm, VmHome};
use crate::world::{Cx, World};

impl World {
    pub(crate) fn admit_remove_host(&self, host: HostId) -> Result<(), Refusal> {
        let machine = self.hosts.get(host).ok_or(Refusal::Gone)?;
        if machine.membership.is_some() {
            return Err(Refusal::HostInCluster(machine.name.clone()));
        }
        self.admit_physical(host)?;
        let has_guest =
            self.vms.values().any(|vm| vm.registered == host && vm.group.is_none() && vm.guest.is_some());
        if has_guest || self.services.values().any(|service| service.spec.machines.contains(&host)) {
            return Err(GuestRefusal::HostInUse(machine.name.clone()).into());
        }
        if machine.power == Power::Off { Ok(()) } else { Err(Refusal::HostNotOff(machine.name.clone())) }
    }

    pub(crate) fn remove_host(&mut self, host: HostId, cx: &mut Cx<'_>) {
        let nics: Vec<_> = self.nics.iter().filter(|(_, nic)| nic.host == host).map(|(id, _)| id).collect();
        let here = |vm: &Vm| vm.registered == host && vm.group.is_none();
        let vms: Vec<_> = self.vms.iter().filter(|(_, vm)| here(vm)).map(|(id, _)| id).collect();
        let drives: Vec<_> = self.drives().filter(|it| it.host == host).map(|it| it.id).collect();
        self.end_moves_of(host, cx);
        self.forget_faults(cx, &|target| match target {
            FaultTarget::Drive(drive) => drives.contains(&drive),
            FaultTarget::Host(other) => other == host,
            FaultTarget::Nic(nic) => nics.contains(&nic),
            FaultTarget::Vm(vm) => vms.contains(&vm),
            FaultTarget::Cluster(_)
            | FaultTarget::Site(_)
            | FaultTarget::SiteLink
            | FaultTarget::Witness(_)
            | FaultTarget::Array(_)
            | FaultTarget::Network(_) => false,
        });
        self.register_roles_elsewhere(host);
        self.remove_nics_of(host);
        self.mask_for_host(host);
        for vm in vms {
            self.drop_vm(vm);
        }
        self.delete_files_on(VmHome::Local(host));
        self.forget_ports();
        self.drop_host(host);
        cx.emit(Event::HostRemoved(host));
    }

    /// Ends every migration and file copy to or from the host.
    fn end_moves_of(&mut self, host: HostId, cx: &mut Cx<'_>) {
        // A migration stays on record after its VM has been removed.
        let ends = |it: &Migration| (it.from == host || it.to == host) && self.vms.contains(it.vm);
        let moves: Vec<_> =
            self.migrations.iter().filter(|(_, m)| ends(m)).map(|(id, m)| (id, m.from)).collect();
        for (id, from) in moves {
            let failure = if from == host { VmFailure::SourceLost } else { VmFailure::PeerLost };
            self.fail_migration(id, failure, cx);
        }
        let goes_there = |vm: &Vm| vm.moving.as_ref().is_some_and(|plan| plan.to == Some(host));
        let reads_here = |vm| self.transfers.get(&vm).is_some_and(|transfer| transfer.host == host);
        let copies: Vec<_> =
            self.vms.iter().filter(|(id, vm)| goes_there(vm) || reads_here(*id)).map(|(id, _)| id).collect();
        copies.into_iter().for_each(|vm| self.abort_file_copy(vm, cx));
    }

    /// The cluster's VMs stay: another node has their configuration, too.
    fn register_roles_elsewhere(&mut self, host: HostId) {
        let roles = self.vms.iter().filter(|(_, vm)| vm.registered == host && vm.group.is_some());
        let node = |vm| self.clusters[self.cluster_of_vm(vm)?].nodes.values().next().copied();
        let moved: Vec<_> = roles.filter_map(|(vm, _)| Some((vm, node(vm)?))).collect();
        for (vm, node) in moved {
            self.register_vm(vm, node);
        }
    }
}
