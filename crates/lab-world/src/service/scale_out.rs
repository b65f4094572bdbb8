//! The Scale-Out File Server: every node serves its shares, which are folders on Cluster Shared Volumes
//! (facts: storage §6).
//!
//! The role's process is only the leader, so clients do not notice when it moves. Each share is a resource of the role
//! in the store of settings.

use lab_cluster::{GroupState, Wanted};
use lab_units::{GroupId, HostId, Name};

use super::{Outage, OutageCause, Service, ServiceKind};
use crate::admin::Key;
use crate::state::VmHome;
use crate::upkeep::store::Place;
use crate::world::World;

/// The stored value that makes a resource a share: its folder.
pub const SHARE_PATH: &str = "SmbShare";

impl World {
    /// The Scale-Out File Server that clients know by this name, even if its role was removed.
    pub fn scale_out_server(&self, name: &str) -> Option<&Service> {
        self.services
            .values()
            .find(|it| it.spec.kind == ServiceKind::ScaleOut && it.spec.name.is(self.short_name(name)))
    }

    /// The names and folders of a role's shares.
    pub fn shares_of(&self, role: GroupId) -> impl Iterator<Item = (&Name, &Name)> {
        self.settings.iter().filter_map(move |(place, stored)| match place {
            Place::Cluster(_, Key::Resource(group, name)) if *group == role && stored.key.is(SHARE_PATH) => {
                Some((name, &stored.value))
            }
            Place::Cluster(..) | Place::Machine(_) => None,
        })
    }

    /// The nodes that clients are sent to; none unless this is a Scale-Out File Server that has been started.
    fn scale_out_members(&self, service: &Service) -> Vec<HostId> {
        let role = service.group.filter(|_| service.spec.kind == ServiceKind::ScaleOut && service.steps > 0);
        let is_started =
            |id: &GroupId| self.group(*id).is_some_and(|it| it.wanted == Wanted::Online && !it.is_down());
        let Some(cluster) = role.filter(is_started).and_then(|id| self.cluster_of_group(id)) else {
            return Vec::new();
        };
        let world = self.about(Some(cluster));
        let Some(view) = world.answering_service() else {
            return Vec::new();
        };
        self.clusters[cluster]
            .nodes
            .iter()
            .filter(|(node, _)| view.members().contains(**node))
            .map(|it| *it.1)
            .collect()
    }

    /// The nodes on which a Scale-Out File Server answers.
    pub fn scale_out_nodes(&self, service: &Service) -> Vec<HostId> {
        let mut nodes = self.scale_out_members(service);
        nodes.retain(|host| {
            self.hosts[*host].service().is_some() && !self.is_paused(*host) && self.has_clients(*host)
        });
        nodes
    }

    /// Assumed: clients are spread evenly over the shares and over the nodes, and those of a lost or paused node wait
    /// until the cluster has noticed. Those of a node that only lacks their network change to another at once.
    pub(super) fn scale_out_outage(&self, service: &Service, role: GroupId) -> Option<Outage> {
        let nodes = self.scale_out_nodes(service);
        if nodes.is_empty() {
            return self.outage_of_role(service, role).map(Outage::whole);
        }
        let part = |cause, count: usize, all: usize| {
            (count > 0).then(|| Outage { cause, percent: (count * 100).div_ceil(all) as u32 })
        };
        let lost = self
            .shares_of(role)
            .filter(|(_, path)| !nodes.iter().any(|host| self.serves_folder(*host, path)));
        let members = self.scale_out_members(service);
        let is_unplugged =
            |host| !self.has_clients(host) && !self.nics.ids_of(host).any(|nic| self.gets_through(nic));
        let silent =
            members.iter().filter(|host| self.hosts[**host].service().is_none() || is_unplugged(**host));
        let paused = members.iter().filter(|host| self.is_paused(**host));
        part(OutageCause::NoStorage, lost.count(), self.shares_of(role).count())
            .or(part(OutageCause::Detection, silent.count(), members.len()))
            .or(part(OutageCause::Paused, paused.count(), members.len()))
    }

    /// A volume that only changes its coordinator counts.
    fn serves_folder(&self, host: HostId, path: &Name) -> bool {
        let folder = path.as_str().split('\\').nth(2).unwrap_or_default();
        self.csvs.iter().any(|(id, csv)| {
            csv.folder.is(folder)
                && !csv.maintenance
                && self.cluster_of(host) == Some(csv.cluster)
                && self
                    .group(csv.group)
                    .is_some_and(|it| it.wanted == Wanted::Online && it.state != GroupState::Failed)
                && self.may_open(host, VmHome::Csv(id))
        })
    }
}
