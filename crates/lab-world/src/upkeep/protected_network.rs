//! Protected networks: a clustered VM leaves a node on which its network is disconnected, and does not migrate live to
//! such a node (facts: roles §8).

use lab_cluster::{VmFailure, VmReport};
use lab_units::{HostId, NodeSet, VmId};

use super::UpkeepDue;
use crate::state::Switch;
use crate::timing;
use crate::world::{Cx, World};

impl World {
    fn is_protected(&self, vm: VmId, host: HostId) -> bool {
        !self.vms[vm].config.is_unprotected && lab_cluster::rules(self.level_of(host)).protected_network
    }

    /// True if an external switch of the VM has no link on this host.
    fn has_lost_network(&self, vm: VmId, host: HostId) -> bool {
        self.switches_of(vm)
            .filter_map(|switch| self.behind_switch(host, switch))
            .any(|nic| !self.has_carrier(nic))
    }

    /// Checks the destination of a live migration. An internal or private switch never counts as connected (facts:
    /// roles N1).
    pub fn check_protected_network(&self, vm: VmId, host: HostId) -> Result<(), VmFailure> {
        let has_link = |switch| self.behind_switch(host, switch).is_some_and(|nic| self.has_carrier(nic));
        if !self.is_protected(vm, host) || self.switches_of(vm).all(has_link) {
            Ok(())
        } else {
            Err(VmFailure::ProtectedNetwork)
        }
    }

    /// Follows a change of a node's links. While a check is scheduled, moves may be waiting for a link that is back.
    pub(crate) fn watch_networks(&mut self, host: HostId, cx: &mut Cx<'_>) {
        if self.scheduled.contains(&UpkeepDue::Networks(host)) {
            self.report_connected(host, cx);
        }
        self.schedule_network_check(host, cx);
    }

    fn report_connected(&mut self, host: HostId, cx: &mut Cx<'_>) {
        let cause = cx.cause();
        for vm in self.clustered_vms_on(host) {
            if !self.has_lost_network(vm, host) {
                self.report_vm(vm, host, VmReport::NetworkConnected, cx);
                cx.set_cause(cause);
            }
        }
    }

    /// Schedules a check if an external switch of the node has lost its link.
    fn schedule_network_check(&mut self, host: HostId, cx: &mut Cx<'_>) {
        let is_cut = |switch: &Switch| {
            self.behind_switch(host, &switch.name).is_some_and(|nic| !self.has_carrier(nic))
        };
        let is_cut = self
            .hosts
            .get(host)
            .is_some_and(|machine| machine.service().is_some() && machine.switches.iter().any(is_cut));
        if is_cut && lab_cluster::rules(self.level_of(host)).protected_network {
            self.schedule_periodic(timing::NETWORK_CHECK, UpkeepDue::Networks(host), cx);
        }
    }

    pub(super) fn check_networks(&mut self, host: HostId, cx: &mut Cx<'_>) {
        let Some(cluster) = self.cluster_of(host) else { return };
        let cause = cx.cause();
        for vm in self.clustered_vms_on(host) {
            let nodes = self.clusters[cluster].nodes.iter();
            let connected: NodeSet = nodes
                .filter(|(_, other)| self.check_protected_network(vm, **other).is_ok())
                .map(|(node, _)| *node)
                .collect();
            if self.is_protected(vm, host) && self.has_lost_network(vm, host) && !connected.is_empty() {
                self.report_vm(vm, host, VmReport::NetworkLost(connected), cx);
                cx.set_cause(cause);
            }
        }
        self.schedule_network_check(host, cx);
    }
}
