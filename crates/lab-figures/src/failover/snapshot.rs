//! What the picture of a design shows, and each moment at which that changes.

use lab_design::Run;
use lab_kernel::{SimDuration, SimTime};
use lab_session::Session;
use lab_units::Name;
use lab_view::cluster::{VoteCount, sides};
use lab_view::mark::{self, Mark, object_mark};
use lab_view::object::ObjectRef;

use super::lane::SHORTEST_CHAPTER;

/// A user's own lab may log events for as long as it is watched. Later ones begin no chapter.
const MOST_SAMPLES: usize = 300;

pub(super) struct Snapshot {
    /// Counted from the beginning of the actions.
    pub(super) from: SimDuration,
    /// The strongest comes first.
    pub(super) sides: Vec<VoteCount>,
    pub(super) hosts: Vec<Part>,
    /// Each with the name of its host.
    pub(super) vms: Vec<(Part, Name)>,
}

/// A host or a VM, and its state.
#[derive(Clone, PartialEq, Eq)]
pub(super) struct Part {
    pub(super) name: Name,
    pub(super) mark: Mark,
    pub(super) word: &'static str,
}

impl Snapshot {
    fn of(session: &Session, from: SimDuration) -> Self {
        let world = session.world();
        let host = |host| {
            let (mark, word) = object_mark(session, ObjectRef::Host(host)).unwrap_or((Mark::Off, ""));
            Part { name: world.host_name(host), mark, word }
        };
        let vm = |vm| {
            let (mark, word) = mark::vm::mark(world, vm);
            (Part { name: world.vms[vm].name.clone(), mark, word }, world.host_name(world.vm_place(vm)))
        };
        Self {
            from,
            sides: sides(world),
            hosts: world.hosts.ids().map(host).collect(),
            vms: world.vms.ids().map(vm).collect(),
        }
    }

    pub(super) fn has_same_votes(&self, other: &Self) -> bool {
        let shown = |side: &VoteCount| (side.nodes, side.held(), side.total(), side.standing);
        self.sides.iter().map(shown).eq(other.sides.iter().map(shown))
    }
}

/// The pictures of a run. `session` is a copy of it, at the beginning of the actions.
pub(super) fn all(run: &Run, mut session: Session) -> Vec<Snapshot> {
    let logged = run.session.log().iter().map(|record| record.time).filter(|time| *time > run.began);
    // The first and the last time of events that follow each other closely.
    let mut bursts: Vec<(SimTime, SimTime)> = logged.map(|time| (time, time)).collect();
    bursts.dedup_by(|next, burst| {
        let is_close = next.0.since(burst.0) < SHORTEST_CHAPTER;
        burst.1 = if is_close { next.1 } else { burst.1 };
        is_close
    });
    let mut snapshots = vec![Snapshot::of(&session, SimDuration::ZERO)];
    for (first, last) in bursts.into_iter().take(MOST_SAMPLES) {
        session.seek(last);
        snapshots.push(Snapshot::of(&session, first.since(run.began)));
    }
    snapshots.dedup_by(|next, it| next.has_same_votes(it) && next.hosts == it.hosts && next.vms == it.vms);
    snapshots
}
