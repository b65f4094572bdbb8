//! The cluster's name resource and its computer object (facts: directory §1).

use lab_cluster::VmFailure;
use lab_units::{ClusterId, HostId};

use crate::fault::{DNS_DENIED, DUPLICATE_ADDRESS, FaultTarget};
use crate::upkeep::{NameAction, NameState, UpkeepDue, UpkeepEvent, log};
use crate::world::{Cx, World};

impl World {
    pub(crate) fn act_on_name(&mut self, action: NameAction, cx: &mut Cx<'_>) {
        let has_directory = self.has_directory(Some(self.cluster_id()));
        let is_denied = self.has_fault(DNS_DENIED, FaultTarget::Cluster(self.cluster_id()));
        let is_taken = self.has_fault(DUPLICATE_ADDRESS, FaultTarget::Cluster(self.cluster_id()));
        let cluster = self.cluster_mut();
        cluster.needs_repair &= action != NameAction::Repair || !has_directory;
        cluster.name_state = match action {
            NameAction::Stop => NameState::Offline,
            _ if is_taken => NameState::Failed(VmFailure::DuplicateAddress),
            _ if !has_directory => NameState::Failed(VmFailure::NoDirectory),
            _ if cluster.needs_repair => NameState::Failed(VmFailure::NameAccount),
            _ if is_denied => NameState::Failed(VmFailure::Dns),
            NameAction::Start | NameAction::Repair => NameState::Online,
        };
        log(UpkeepEvent::Name(cluster.name.clone(), cluster.name_state), cx);
        if cluster.name_state == NameState::Failed(VmFailure::NoDirectory)
            && let Some(database) = self.newest_stored_database(self.node_hosts())
        {
            let retry = UpkeepDue::RetryName(self.cluster_id());
            self.schedule_periodic(lab_cluster::rules(database.version).retry_period, retry, cx);
        }
        // A file share witness is opened as the computer object.
        self.count_storage_change();
    }

    /// The name has to come online again on the new owner of the core group.
    pub(super) fn on_core_moved(&mut self, to: HostId, cx: &mut Cx<'_>) {
        if self.awaits_directory(to) && self.cluster().is_some_and(|it| it.name_state == NameState::Online) {
            self.act_on_name(NameAction::Start, cx);
        }
    }

    /// Tries a name again that has failed for want of a domain controller.
    pub(crate) fn retry_name(&mut self, cx: &mut Cx<'_>) {
        if self.cluster().is_some_and(|it| it.name_state == NameState::Failed(VmFailure::NoDirectory)) {
            self.act_on_name(NameAction::Start, cx);
        }
    }

    /// Deletes the computer object. The name fails until it is repaired.
    pub(crate) fn delete_account(&mut self, cluster: ClusterId, cx: &mut Cx<'_>) {
        self.cluster_part().clusters[cluster].needs_repair = true;
        self.with_focus(Some(cluster), |world| world.act_on_name(NameAction::Start, cx));
    }
}
