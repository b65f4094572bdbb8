//! Each cluster's votes in words: its boundaries and its witness.

use std::borrow::Cow;

use lab_cluster::{ClusterService, Database, Witness};
use lab_units::{ClusterId, HostId, NodeId};
use lab_view::cluster::{ClusterView, Standing, VoteCount, witness_holder};
use lab_view::mark::{Mark, cluster_mark, fault, witness_mark};
use lab_view::object::ObjectRef;
use lab_view::text::listed;
use lab_world::World;

use super::words::{label, vote_words};
use super::{Lab, cables, flows, paths};
use crate::scene::{Boundary, Flow, FlowKind, Layer, Remote, RemoteKind, Stop, Vote};

pub(super) struct Quorum<'a> {
    pub(super) id: ClusterId,
    /// The lab with this cluster in focus.
    pub(super) world: Cow<'a, World>,
    pub(super) view: ClusterView,
}

impl<'a> Quorum<'a> {
    pub(super) fn of(world: &'a World, id: ClusterId) -> Option<Self> {
        let world = world.about(Some(id));
        let view = lab_view::cluster::cluster(&world)?;
        Some(Self { id, world, view })
    }

    pub(super) fn is_split(&self) -> bool {
        self.view.sides.len() > 1
    }

    pub(super) fn strongest(&self) -> &VoteCount {
        self.view.votes()
    }

    /// The service whose beliefs count as the cluster's. In a split, the node that answers may be on the weaker side.
    pub(super) fn service(&self) -> Option<&ClusterService> {
        self.world.hosts[self.world.host_of(self.strongest().speaker?)?].service()
    }

    pub(super) fn database(&self) -> Option<&Database> {
        self.service()?.database()
    }

    /// A node without power is counted as the strongest partition counts it.
    fn partition_of(&self, node: NodeId) -> &VoteCount {
        self.view.sides.iter().find(|partition| partition.nodes.contains(node)).unwrap_or(self.strongest())
    }

    /// The heading of one partition.
    pub(super) fn boundary(&self, lab: &Lab<'_>, partition: &VoteCount) -> Boundary {
        let (held, total) = (partition.held(), partition.total());
        let mark = match partition.standing {
            Standing::Quorate if self.is_split() => Mark::Warn,
            Standing::Quorate => cluster_mark(&self.world, self.id).0,
            other => other.mark(),
        };
        let is_plain = partition.standing == Standing::Quorate && held == total && !self.is_split();
        // A full count under an amber mark, or beside a node that is out, needs its reason.
        let verdict = match mark {
            _ if !is_plain => partition.standing.word(),
            Mark::Ok => "",
            _ if (partition.nodes.len() as usize) < self.view.nodes.len() => "missing nodes have no vote",
            _ => DEGRADED,
        };
        let (mark, verdict) = match fault::of_cluster(lab.session, self.id) {
            Some(fault)
                if partition.standing == Standing::Quorate && !self.is_split() && mark != Mark::Bad =>
            {
                fault
            }
            _ => (mark, verdict),
        };
        let mut boundary = self.heading(lab, &[partition], mark, &partition.brief(), verdict);
        if lab.shows(Layer::Votes) {
            boundary.short_note = format!("{held} of {total}");
            boundary.votes = partition.votes().collect();
        }
        boundary
    }

    /// One heading for several partitions, which have no common count.
    pub(super) fn merged_boundary(&self, lab: &Lab<'_>, merged: &[&VoteCount]) -> Boundary {
        let standing = merged.iter().map(|partition| partition.standing).min().unwrap_or(Standing::Quorate);
        let mark = standing.mark().max(Mark::Warn);
        let note = format!("{} more partitions", merged.len());
        let mut boundary = self.heading(lab, merged, mark, &note, standing.word());
        boundary.label.note = note;
        boundary.short_note = format!("{} parts", merged.len());
        boundary
    }

    fn heading(
        &self,
        lab: &Lab<'_>,
        parts: &[&VoteCount],
        mark: Mark,
        note: &str,
        verdict: &str,
    ) -> Boundary {
        let kind = if self.world.is_guest_cluster(self.id) { "guest cluster" } else { "cluster" };
        let side = if self.is_split() {
            let nodes =
                self.view.nodes.iter().filter(|row| parts.iter().any(|it| it.nodes.contains(row.node)));
            format!("split, the side of {}", listed(nodes.map(|row| row.name.to_string()).collect()))
        } else {
            String::new()
        };
        let degraded = if mark == Mark::Warn && (verdict != DEGRADED || !lab.shows(Layer::Votes)) {
            DEGRADED
        } else {
            ""
        };
        let note = if lab.shows(Layer::Votes) { note } else { "" };
        // A red mark needs its label even when the votes layer is hidden.
        let verdict = if lab.shows(Layer::Votes) || mark == Mark::Bad { verdict } else { "" };
        let spoken = [kind, &side, degraded, note, verdict];
        Boundary {
            label: label(ObjectRef::Cluster(self.id), self.view.name.as_str(), mark, note, &spoken),
            short_note: String::new(),
            verdict: verdict.to_owned(),
            votes: Vec::new(),
        }
    }

    pub(super) fn witness_vote(&self, lab: &Lab<'_>) -> Option<Vote> {
        let holder = self.view.sides.iter().find(|partition| partition.has_witness);
        lab.shows(Layer::Votes).then(|| holder.unwrap_or(self.strongest()).witness_vote())
    }

    /// `held by HV1`, `lost`.
    pub(super) fn witness_state(&self) -> (Mark, String) {
        let (mark, word) = witness_mark(&self.world);
        let held = witness_holder(&self.world).map(|it| format!("held by {}", self.world.host_name(it)));
        (mark, held.unwrap_or_else(|| word.to_owned()))
    }
}

const DEGRADED: &str = "degraded";

/// The vote of a host or guest, if it is a node.
pub(super) fn vote_of(lab: &Lab<'_>, machine: HostId) -> Option<Vote> {
    let quorum = lab.quorum_of(machine).filter(|_| lab.shows(Layer::Votes))?;
    let node = quorum.world.node_of(machine)?;
    // The picture shows only the strongest side's count of a guest cluster.
    let is_guest = lab.world.host_under(machine) != machine;
    Some(if is_guest { quorum.strongest() } else { quorum.partition_of(node) }.vote_of(node))
}

/// Joins the witness of a split cluster to the node that has its vote.
pub(super) fn witness_flow(lab: &Lab<'_>, quorum: &Quorum<'_>) -> Option<Flow> {
    let world = lab.world;
    quorum.witness_vote(lab).filter(|vote| quorum.is_split() && *vote == Vote::Present)?;
    let holder = witness_holder(&quorum.world)?;
    let node = flows::machine_stop(lab, holder);
    let stops = match quorum.world.configured_witness()? {
        Witness::Disk(_) if !lab.shows(Layer::Storage) => return None,
        Witness::Disk(lun) => paths::of_machine(world, holder, lun).first()?.stops(world, node),
        Witness::FileShare | Witness::Cloud => {
            let network = ObjectRef::Network(cables::client_network(world)?);
            vec![Stop::Card(ObjectRef::Witness(quorum.id)), Stop::Network(network), node]
        }
    };
    let caption = format!("Witness: +1 vote for {}", world.host_name(holder));
    Some(flows::flow(world, FlowKind::Vote, stops, Mark::Ok, caption))
}

/// The witnesses that are not disks.
pub(super) fn remote_witnesses(lab: &Lab<'_>) -> impl Iterator<Item = Remote> {
    lab.quorums.iter().filter_map(|quorum| {
        let kind = match quorum.world.configured_witness()? {
            Witness::Disk(_) => return None,
            Witness::FileShare => RemoteKind::FileShare,
            Witness::Cloud => RemoteKind::Cloud,
        };
        let row = quorum.view.witness.as_ref()?;
        let ((mark, state), vote) = (quorum.witness_state(), quorum.witness_vote(lab));
        let whose = format!("{} of {}", row.name, quorum.view.name);
        Some(Remote {
            label: label(
                ObjectRef::Witness(quorum.id),
                row.kind,
                mark,
                &state,
                &[&whose, &state, vote_words(vote)],
            ),
            kind,
            network: cables::client_network(lab.world).map(ObjectRef::Network),
            vote,
        })
    })
}
