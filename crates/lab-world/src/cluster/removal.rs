//! Removes roles, disks and whole clusters, and keeps what stays behind (facts: roles §12).

use lab_cluster::{CORE_GROUP, GroupKind, GroupState, Order, StopReason, Wanted};
use lab_units::{GroupId, HostId, LunId, VmId};

use crate::fault::FaultTarget;
use crate::refusal::{Refusal, UpkeepRefusal, admitted};
use crate::state::InstanceState;
use crate::upkeep::{UpkeepEvent, log};
use crate::world::{Cx, World};

impl World {
    pub(crate) fn admit_remove_role(&self, id: GroupId) -> Result<(), Refusal> {
        let database = self.database().ok_or(Refusal::ClusterNotAnswering)?;
        let group = database
            .groups
            .get(&id)
            .filter(|_| !self.former_groups.contains_key(&id))
            .ok_or(Refusal::NoSuchRole)?;
        let name = self.group_name(id);
        let is_settled = (group.is_down() || group.state == GroupState::Online)
            && (group.is_down() || self.host_of(group.owner).is_some())
            && !database.has_move(id)
            && !self.cluster_services().any(|node| node.plans_move(id));
        let vm_runs = self.vms_of(id).any(|vm| self.vm_instance(vm).is_some());
        let is_isolated = |vm| matches!(self.vm_instance(vm), Some((_, InstanceState::Isolated)));
        let is_isolated = database.isolated().contains(group.owner) || self.vms_of(id).any(is_isolated);
        match group.kind {
            GroupKind::Core | GroupKind::Disk(_) | GroupKind::Csv(..) => {
                Err(UpkeepRefusal::NotARole(name).into())
            }
            _ if !is_settled || is_isolated => Err(UpkeepRefusal::RoleBusy(name).into()),
            GroupKind::WithDisks { .. } if vm_runs => Err(UpkeepRefusal::RoleUsesDisks(name).into()),
            GroupKind::Vm(..) | GroupKind::WithDisks { .. } | GroupKind::Service(_) => Ok(()),
        }
    }

    pub(crate) fn remove_role(&mut self, id: GroupId, cx: &mut Cx<'_>) {
        log(UpkeepEvent::RoleRemoved(id), cx);
        self.dissolve_role(id, cx);
    }

    /// The role's VMs stay on their node, its service stays installed, and its disks go to Available Storage.
    pub(super) fn dissolve_role(&mut self, id: GroupId, cx: &mut Cx<'_>) {
        let luns: Vec<LunId> = self.group(id).iter().flat_map(|group| group.kind.luns()).collect();
        for vm in self.vms_of(id).collect::<Vec<_>>() {
            self.release_vm(vm, cx);
        }
        if let Some((service, _)) = self.service_of(id) {
            self.release_service_storage(service);
        }
        if self.is_updating_role(id) {
            self.remove_updating_role(cx);
        }
        self.remove_group(id, cx);
        for lun in luns {
            match self.cluster_mut().lent.remove(&lun) {
                Some(group) => self.order_disk_group(group, lun, Wanted::Offline, cx),
                None => self.add_cluster_disk(lun, cx),
            }
        }
    }

    /// The VM is no longer highly available.
    pub(super) fn release_vm(&mut self, vm: VmId, cx: &mut Cx<'_>) {
        self.stop_isolated_copies(vm, cx);
        let host = self.vm_place(vm);
        self.register_vm(vm, host);
        self.record_role_removed(vm, cx);
        self.set_vm_role(vm, None);
        self.cluster_mut().dependencies.remove(&vm);
        self.report_memory(host, cx);
    }

    pub(crate) fn remove_group(&mut self, id: GroupId, cx: &mut Cx<'_>) {
        let name = self.group_name(id);
        self.cluster_part().former_groups.insert(id, name);
        self.cluster_mut().labels.remove(&id);
        if self.database().is_none_or(|database| database.groups.contains_key(&id)) || self.orders_are_open()
        {
            self.send_wizard_order(Order::RemoveGroup(id), cx);
        }
    }

    pub(crate) fn admit_remove_disk(&self, lun: LunId) -> Result<GroupId, Refusal> {
        self.admit_refresh_disk(lun)?;
        let is_free = !self.has_service(lun) && self.csvs.values().all(|csv| csv.lun != lun);
        self.disk_group(lun)
            .filter(|_| is_free)
            .ok_or_else(|| UpkeepRefusal::DiskNeeded(self.luns[lun].name.clone()).into())
    }

    pub(crate) fn remove_disk(&mut self, lun: LunId, cx: &mut Cx<'_>) {
        self.drop_disk(lun, admitted(self.admit_remove_disk(lun)), cx);
    }

    pub(crate) fn drop_disk(&mut self, lun: LunId, group: GroupId, cx: &mut Cx<'_>) {
        self.drop_disk_record(lun, cx);
        self.remove_group(group, cx);
    }

    pub(super) fn drop_disk_record(&mut self, lun: LunId, cx: &mut Cx<'_>) {
        log(UpkeepEvent::DiskRemoved(lun), cx);
        self.cluster_mut().disks.remove(&lun);
        self.cluster_mut().volumes.remove(&lun);
    }

    pub(crate) fn admit_remove_cluster(&self) -> Result<(), Refusal> {
        self.cluster().ok_or(Refusal::NoCluster)?;
        self.database().ok_or(Refusal::ClusterNotAnswering)?;
        let mut roles = self
            .vms
            .values()
            .filter_map(|vm| vm.group)
            .chain(self.services.values().filter_map(|service| service.group))
            .chain(self.updating_role().map(|role| role.group));
        roles
            .find(|role| self.cluster_of_group(*role) == Some(self.cluster_id()))
            .map_or(Ok(()), |role| Err(UpkeepRefusal::ClusterHasRoles(self.group_name(role)).into()))
    }

    /// The disks stay, offline and with their data. A node that is off keeps its configuration.
    pub(crate) fn remove_cluster(&mut self, cleans_directory: bool, cx: &mut Cx<'_>) {
        let (id, cluster) = (self.cluster_id(), self.cluster_mut().clone());
        log(UpkeepEvent::ClusterRemoved(cluster.name.clone()), cx);
        self.forget_faults(cx, &|target| {
            [FaultTarget::Cluster(id), FaultTarget::Witness(id)].contains(&target)
        });
        self.drop_volumes();
        // All nodes stop, so none is left to notice the others go.
        cluster.nodes.values().for_each(|host| self.drop_routes_of(*host));
        for host in cluster.nodes.values() {
            self.remove_service_process(*host, StopReason::Evicted, cx);
            self.on_evicted(*host, cx);
        }
        for lun in cluster.disks.keys() {
            self.clear_cluster_disk(*lun);
        }
        self.forget_databases_of(id);
        self.cluster_part().former_groups.extend(
            cluster.labels.iter().filter(|(id, _)| **id != CORE_GROUP).map(|(id, name)| (*id, name.clone())),
        );
        let evicted = cluster.former.iter().map(|(node, (host, _))| (*node, *host));
        *self.cluster_part().former_nodes =
            evicted.chain(cluster.nodes.iter().map(|(node, host)| (*node, *host))).collect();
        self.cluster_part().disabled_accounts.extend((!cleans_directory).then_some(cluster.name));
        self.forget_orders(id);
        self.cluster_part().witness_shares.remove(&id);
        self.cluster_part().clusters.remove(id);
        self.on_storage_changed(cx);
    }

    pub(crate) fn admit_clear_node(&self, host: HostId) -> Result<(), Refusal> {
        let machine = self.admit_running(host)?;
        if machine.membership.is_some() {
            return Err(Refusal::HostInCluster(machine.name.clone()));
        }
        machine.leftover.as_ref().map(drop).ok_or(Refusal::AlreadySo)
    }

    pub(crate) fn admit_no_leftover(&self, host: HostId) -> Result<(), Refusal> {
        self.hosts[host].leftover.clone().map_or(Ok(()), |cluster| {
            Err(UpkeepRefusal::NodeNotCleaned(self.host_name(host), cluster).into())
        })
    }
}
