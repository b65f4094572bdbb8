//! The cluster part: the clusters' records, the memberships, and the wiring of the cluster services.

mod address;
pub mod admin;
mod create;
mod disks;
mod event_writer;
mod forced;
mod hangs;
mod host_reports;
mod isolation;
mod join;
mod messages;
mod migration_networks;
mod motives;
mod name;
mod networks;
mod orders;
mod removal;
mod startup;
pub(crate) mod updating;
mod wiring;
mod witness_share;

pub use migration_networks::{MigrationList, MigrationNetworks};
pub(crate) use orders::SentOrders;

use lab_units::HostId;

use crate::state::{ClusterInfo, Membership};
use crate::world::World;

crate::parts::part!(cluster_part -> ClusterPart);

impl World {
    /// The record of the cluster in focus.
    fn cluster_mut(&mut self) -> &mut ClusterInfo {
        let id = self.cluster_id();
        self.cluster_part().clusters.get_mut(id).expect("the command was admitted because there is a cluster")
    }

    #[inline]
    fn member_mut(&mut self, host: HostId) -> Option<&mut Membership> {
        self.cluster_part().members.of(host)
    }
}
