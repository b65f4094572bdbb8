//! What the rows say about the cluster as a whole.

use super::{Field, Inventory, Kind, Row};
use crate::Findings;
use crate::events::Fact;
use crate::events::FactKind::{RestartAsked, RestartedUnexpectedly, StopError};
use crate::events::{OF_LINK, OF_STORAGE_PATH};

impl Findings {
    /// False if the files could come from machines that are in no failover cluster.
    pub fn describes_cluster(&self) -> bool {
        self.inventory.rows.iter().any(is_part_of_cluster) || self.events.iter().any(is_from_cluster)
    }
}

impl Inventory {
    /// The state of the witness resource.
    pub fn witness_state(&self) -> Option<&Field> {
        let by_resource = self.witness_resource().and_then(|witness| witness.field("state"));
        by_resource.or_else(|| self.of(Kind::Quorum).next()?.field("state"))
    }

    /// The field that shows that no witness is configured.
    pub fn missing_witness(&self) -> Option<&Field> {
        let quorum = self.of(Kind::Quorum).next()?;
        let names_one =
            ["resource", "resourceType", "sharePath"].iter().any(|name| quorum.field(name).is_some());
        let is_majority = matches!(quorum.text("type"), "NodeMajority" | "Node Majority");
        let by_type = quorum.field("type").filter(|_| is_majority && self.witness_resource().is_none());
        quorum.field("hasWitness").or(by_type).filter(|_| !names_one)
    }

    /// The field that shows that the cluster uses Storage Spaces Direct.
    pub fn storage_spaces_direct(&self) -> Option<&Field> {
        match self.of(Kind::Cluster).find_map(|cluster| cluster.field("S2DEnabled")) {
            Some(setting) => {
                Some(setting).filter(|it| matches!(&*it.value.to_string(), "1" | "True" | "true"))
            }
            None => self.rows.iter().find_map(super::spaces::evidence),
        }
    }

    /// The cluster's name, if the files give several. Their rows are then mixed.
    pub(crate) fn several_clusters(&self) -> Option<&Field> {
        self.of(Kind::Cluster).next()?.field("name").filter(|name| !name.others.is_empty())
    }

    /// A cluster may still hold the resources of earlier witnesses, so the one that the quorum names comes first.
    pub fn witness_resource(&self) -> Option<&Row> {
        let quorum = self.of(Kind::Quorum).next();
        if let Some(name) = quorum.and_then(|quorum| quorum.full_text("resource")) {
            return self.of(Kind::Resource).find(|it| it.text("name").eq_ignore_ascii_case(&name));
        }
        let core = self.core_group().map(|group| group.text("name"));
        let witnesses = self.of(Kind::Resource).filter(|it| match it.text("type") {
            "Physical Disk" => core == Some(it.text("group")),
            "" => matches!(it.text("name"), "File Share Witness" | "Cloud Witness"),
            kind => kind.ends_with("Witness"),
        });
        witnesses.min_by_key(|it| it.text("state") != "Online")
    }
}

fn is_part_of_cluster(row: &Row) -> bool {
    match row.kind {
        Kind::Quorum | Kind::Node | Kind::Interface => true,
        // A bare name proves nothing: RVTools names a cluster of VMware, and any table may stand under "Networks".
        Kind::Cluster | Kind::Network | Kind::Group | Kind::Resource | Kind::Volume => {
            row.fields.len() > 1 || row.field("name").is_none()
        }
        Kind::Vm => row.truth("clustered") == Some(true),
        Kind::Host | Kind::Adapter | Kind::Team | Kind::Switch | Kind::VirtualAdapter | Kind::SmbLimit => {
            false
        }
        Kind::Drive | Kind::Pool | Kind::VirtualDisk | Kind::Tier => super::spaces::evidence(row).is_some(),
    }
}

/// Any computer logs its crashes, restarts, links and disks.
fn is_from_cluster(fact: &Fact) -> bool {
    !fact.is([RestartAsked, RestartedUnexpectedly, StopError]) && !fact.is((OF_LINK, OF_STORAGE_PATH))
}
