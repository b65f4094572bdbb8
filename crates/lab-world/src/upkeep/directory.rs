//! What a cluster needs from Active Directory and DNS, and how hosts authenticate (facts: directory §1).

use lab_cluster::{StartMode, VmFailure, host_rules};
use lab_units::{ClusterId, HostId};

use super::UpkeepEvent;
use crate::due::Due;
use crate::event::Event;
use crate::fault::{DIRECTORY_DOWN, FaultTarget, NAME_DELETED};
use crate::refusal::{Refusal, UpkeepRefusal};
use crate::state::Host;
use crate::timing;
use crate::world::{Cx, World};

/// Kerberos accepts clocks that are off by this many seconds.
const TOLERANCE: u64 = 300;

/// How a host authenticates. Windows starts with CredSSP; the lab's hosts come set up for remote work.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Trust {
    /// Seconds by which its clock is ahead of the domain's.
    pub clock: i64,
    /// Live migrations outside a cluster use CredSSP, not Kerberos.
    pub uses_credssp: bool,
    /// The host's computer object may not pass credentials on.
    pub lacks_delegation: bool,
    /// The administrator is signed in on the host itself.
    pub is_signed_in: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum TrustChange {
    /// Sets the offset of the clock.
    Clock(i64),
    /// Chooses CredSSP, or Kerberos.
    CredSsp(bool),
    /// Allows constrained delegation, or forbids it.
    Delegation(bool),
    /// Signs in on the host, or out.
    SignedIn(bool),
    /// Reloads the group policies.
    UpdatePolicies,
}

/// The state of the resource Cluster Name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum NameState {
    /// The cluster answers to its name.
    Online,
    /// An administrator has stopped it.
    Offline,
    /// The name failed, and why.
    Failed(VmFailure),
}

/// What an administrator does to the resource Cluster Name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum NameAction {
    /// Brings it online.
    Start,
    /// Takes it offline.
    Stop,
    /// Resets the password of its computer object, and brings it online.
    Repair,
}

impl Host {
    /// True if Kerberos refuses the host because of its clock.
    #[must_use]
    pub(crate) fn is_skewed(&self) -> bool {
        self.domain && self.trust.clock.unsigned_abs() > TOLERANCE
    }
}

impl World {
    /// True if a domain controller answers the nodes of this cluster.
    #[must_use]
    pub fn has_directory(&self, cluster: Option<ClusterId>) -> bool {
        let is_down =
            cluster.is_some_and(|cluster| self.has_fault(DIRECTORY_DOWN, FaultTarget::Cluster(cluster)));
        !is_down && (self.controllers.is_empty() || self.controllers.iter().any(|vm| self.serves(*vm)))
    }

    /// Whether two hosts trust each other for a live migration. Nodes sign in as the cluster's computer object.
    pub(crate) fn authenticates(&self, a: HostId, b: HostId) -> Result<(), VmFailure> {
        let cluster = self.cluster_of(a).filter(|cluster| self.cluster_of(b) == Some(*cluster));
        if !self.hosts[a].domain || !self.hosts[b].domain {
            let has_certificates = cluster.is_some() && host_rules(self.level_of(a)).migrates_in_workgroup;
            return if has_certificates { Ok(()) } else { Err(VmFailure::Workgroup) };
        }
        if self.hosts[a].is_skewed() || self.hosts[b].is_skewed() {
            return Err(VmFailure::ClockSkew);
        }
        if !self.has_directory(cluster) {
            return Err(VmFailure::NoDirectory);
        }
        if cluster.is_some_and(|cluster| self.clusters[cluster].needs_repair) {
            Err(VmFailure::NameAccount)
        } else {
            Ok(())
        }
    }

    /// Outside a cluster, the source passes the administrator's credentials on to the destination.
    pub(crate) fn admit_second_hop(&self, from: HostId, to: HostId) -> Result<(), Refusal> {
        let Host { trust, name, version, .. } = &self.hosts[from];
        self.admit_clock(from).and(self.admit_clock(to))?;
        match self.authenticates(from, to) {
            Err(_) => Err(UpkeepRefusal::NotAuthenticated(name.clone(), self.host_name(to)).into()),
            Ok(()) if trust.uses_credssp && host_rules(*version).credential_guard => {
                Err(UpkeepRefusal::CredentialGuard(name.clone()).into())
            }
            Ok(()) if trust.is_signed_in => Ok(()),
            Ok(()) if trust.uses_credssp => Err(UpkeepRefusal::CredSspIsLocal(name.clone()).into()),
            Ok(()) if trust.lacks_delegation => Err(UpkeepRefusal::NoDelegation(name.clone()).into()),
            Ok(()) => Ok(()),
        }
    }

    pub(crate) fn admit_clock(&self, host: HostId) -> Result<(), Refusal> {
        if self.hosts[host].is_skewed() {
            Err(UpkeepRefusal::ClockSkew(self.host_name(host)).into())
        } else {
            Ok(())
        }
    }

    /// Up to 2008 R2 the cluster service and each name need a domain controller to start. True if this host lacks one.
    pub fn awaits_directory(&self, host: HostId) -> bool {
        !lab_cluster::rules(self.hosts[host].version).starts_without_directory
            && !self.has_directory(self.cluster_of(host))
    }

    /// False if the cluster service has to try again later.
    pub(crate) fn finds_directory(&self, host: HostId, mode: StartMode, cx: &mut Cx<'_>) -> bool {
        let finds = !self.awaits_directory(host);
        if !finds {
            cx.emit(Event::Upkeep(UpkeepEvent::NoDirectory(host)));
            cx.after(timing::SERVICE_RESTART, Due::StartService { host, boot: self.hosts[host].boot, mode });
        }
        finds
    }

    /// Whether the cluster can be reached by its name.
    pub fn admit_by_name(&self, cluster: ClusterId) -> Result<(), Refusal> {
        let info = self.clusters.get(cluster).ok_or(Refusal::NoCluster)?;
        if info.name_state == NameState::Online && !self.has_failed_address(cluster) {
            Ok(())
        } else {
            Err(UpkeepRefusal::NameOffline(info.name.clone()).into())
        }
    }

    pub(super) fn admit_name_action(&self, action: NameAction) -> Result<(), Refusal> {
        let cluster = self.cluster().ok_or(Refusal::NoCluster)?;
        let database = self.database().ok_or(Refusal::ClusterNotAnswering)?;
        match (action, cluster.name_state) {
            (NameAction::Repair, _)
                if self.has_fault(NAME_DELETED, FaultTarget::Cluster(self.cluster_id())) =>
            {
                Err(UpkeepRefusal::ObjectDeleted(cluster.name.clone()).into())
            }
            (NameAction::Start | NameAction::Repair, NameState::Online)
            | (NameAction::Stop, NameState::Offline) => Err(Refusal::AlreadySo),
            (NameAction::Start, _) => database
                .core()
                .map_or(Ok(()), |(id, core)| self.admit_start_on(core.owner, self.group_name(id))),
            (NameAction::Stop | NameAction::Repair, _) => Ok(()),
        }
    }
}
