//! The downtime chart for the current branch and the compared one.

use lab_charts::chart::availability as chart;
use lab_charts::chart::availability::{Availability, Row, Strip};
use lab_charts::{Spec, Style};
use lab_kernel::{Log, Record, SimTime};
use lab_units::ClusterId;
use lab_units::map::Set;
use lab_view::availability::{AvailabilityView, Cause, ClusterView, Ledger, Span};
use lab_world::{Event, World};

/// A snapshot of a ledger.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Snapshot {
    /// Every VM that has ever run, in the order of [`AvailabilityView::original`].
    pub vms: Vec<AvailabilityView>,
    /// The cluster's own availability.
    pub cluster: Option<ClusterView>,
    pub now: SimTime,
}

impl Snapshot {
    /// Updates the ledger from the log and takes a snapshot.
    pub(super) fn read(
        ledger: &mut Ledger,
        world: &World,
        log: &Log<Record<Event>>,
        now: SimTime,
    ) -> Snapshot {
        ledger.catch_up(world, log);
        let mut vms = ledger.views(world, now);
        // A guest cluster's VMs are its nodes. VMs outside every cluster are listed with the first. A replicated VM is listed
        // with the cluster of each copy.
        let inside = |vm| world.cluster_of(world.vms.get(vm)?.guest?);
        let cluster = world.cluster_id();
        if world.clusters.len() > 1 {
            let copies = world.vms.ids().filter(|vm| {
                inside(*vm) == Some(cluster)
                    || world.cluster_of_vm(*vm).unwrap_or(ClusterId::FIRST) == cluster
            });
            let listed = Set::from_iter(copies.map(|vm| ledger.serving_copy(vm)));
            vms.retain(|it| listed.contains(&it.vm));
        }
        vms.sort_by_key(|it| it.original);
        Snapshot { vms, cluster: ledger.cluster(world, now), now }
    }

    /// When the first VM ran.
    pub(super) fn began(&self) -> SimTime {
        self.vms.iter().map(|view| view.began).min().unwrap_or(SimTime::ZERO)
    }

    /// The VM with the same id and name in this branch.
    fn matching_vm(&self, view: &AvailabilityView) -> Option<&AvailabilityView> {
        let found = self.vms.binary_search_by_key(&view.original, |other| other.original).ok()?;
        self.vms.get(found).filter(|other| other.name == view.name)
    }
}

/// A branch by its name.
pub(super) type Branch<'a> = (&'a str, &'a Snapshot);

/// The chart of a ledger, beside that of another branch if there is one.
pub(super) fn chart((name, own): Branch<'_>, other: Option<Branch<'_>>) -> Spec {
    let there = other.map(|(_, snapshot)| snapshot);
    let row = |view: &AvailabilityView| {
        let beside = there.and_then(|snapshot| snapshot.matching_vm(view));
        Row { name: view.name.to_string(), own: Some(vm_strip(view)), other: beside.map(vm_strip) }
    };
    let only_there =
        there.iter().flat_map(|snapshot| &snapshot.vms).filter(|view| own.matching_vm(view).is_none());
    let missing =
        |view: &AvailabilityView| Row { name: view.name.to_string(), own: None, other: Some(vm_strip(view)) };
    let clusters = (own.cluster.as_ref(), there.and_then(|snapshot| snapshot.cluster.as_ref()));
    Spec::Availability(Availability {
        start_ns: own.began().as_nanos(),
        end_ns: own.now.as_nanos(),
        causes: Cause::OF_VMS.map(chart_cause).to_vec(),
        cluster: clusters.0.or(clusters.1).map(|named| Row {
            name: named.name.to_string(),
            own: clusters.0.map(cluster),
            other: clusters.1.map(cluster),
        }),
        rows: own.vms.iter().map(row).chain(only_there.map(missing)).collect(),
        name: name.to_owned(),
        other: other.map(|(name, snapshot)| (name.to_owned(), snapshot.now.as_nanos())),
    })
}

fn chart_cause(cause: Cause) -> chart::Cause {
    chart::Cause { word: cause.word(), ink: ink(cause), is_lost: cause.is_lost() }
}

/// How a cause is drawn.
pub(super) fn ink(cause: Cause) -> Style {
    match cause {
        Cause::Brownout => Style::Brownout,
        Cause::Blackout => Style::Standstill,
        Cause::Planned => Style::Planned,
        Cause::Detection => Style::Detection,
        Cause::Restart => Style::Restart,
        Cause::QuorumLost => Style::Quorum,
        Cause::Storage | Cause::Stalled => Style::Storage,
        Cause::Ordered => Style::Ordered,
        Cause::Boot => Style::Boot,
        Cause::Unreachable => Style::Unreachable,
        // The VM has no host, so it is drawn like a cluster with no node.
        Cause::Waiting | Cause::NoCluster => Style::Absent,
    }
}

fn vm_strip(view: &AvailabilityView) -> Strip {
    strip(view.began, &view.spans)
}

fn cluster(view: &ClusterView) -> Strip {
    strip(view.began, &view.spans)
}

fn strip(began: SimTime, spans: &[Span]) -> Strip {
    let span = |span: &Span| {
        let cause = Cause::OF_VMS.iter().position(|cause| *cause == span.cause)?;
        Some(chart::Span { cause, from_ns: span.from.as_nanos(), to_ns: span.until.as_nanos() })
    };
    Strip { began_ns: began.as_nanos(), spans: spans.iter().filter_map(span).collect() }
}
