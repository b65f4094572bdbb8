//! The story of a storage migration. It is not in the ledger, because users are served throughout.

use lab_kernel::SimTime;
use lab_session::Session;
use lab_units::VmId;
use lab_view::mark::Mark;
use lab_world::{Event, World};

use super::Summary;
use super::segment::{Bar, End};

impl Summary {
    /// The newest storage migration that is under way; `None` if there is none.
    pub(super) fn of_storage_migration(session: &Session) -> Option<Self> {
        let world = session.world();
        let moving = world.vms.values().filter(|it| it.moving.is_some()).count();
        let (start, vm, plan) =
            session.log().iter().rev().take_while(|_| moving > 0).find_map(|it| match it.event {
                Event::StorageMoveStarted { vm, .. } => Some((it, vm, world.vms.get(vm)?.moving.as_ref()?)),
                _ => None,
            })?;
        let transfer = world.transfers.get(&vm);
        let (mark, detail) = match transfer {
            Some(it) if it.cut => (
                Mark::Warn,
                "No data is getting through, so the copy has stalled. If the copy fails, the VM keeps its old files.",
            ),
            _ if world.running_on(vm).is_empty() => {
                (Mark::Moving, "The old files stay until the copy is complete.")
            }
            _ => (
                Mark::Moving,
                "The VM keeps running, and what it writes goes to both the old and the new files.",
            ),
        };
        let mut bar = Bar::default();
        bar.begin(start.time, "copy the files", mark);
        let end = transfer.filter(|it| !it.cut).and_then(|it| it.wake).map_or(End::Unknown, End::At);
        let headline = format!("The files of {} are being copied to {}.", world.vms[vm].name, plan.path);
        let others = (moving > 1).then(|| format!("The files of {moving} VMs are being moved in total."));
        let summary = Self {
            segments: bar.running(end, Vec::new()),
            event: Some(start.id),
            ..Self::new(mark, headline, detail)
        };
        Some(summary.followed_by(others).followed_by(super::stalled(world)))
    }

    /// The newest storage migration that has succeeded since then.
    pub(super) fn of_moved_storage(session: &Session, since: SimTime) -> Option<Self> {
        session.log().iter().rev().take_while(|it| it.time >= since).find_map(|it| match it.event {
            Event::StorageMoved(vm) => {
                Some(Self { event: Some(it.id), ..summarize_arrival(session.world(), vm)? })
            }
            _ => None,
        })
    }
}

fn summarize_arrival(world: &World, vm: VmId) -> Option<Summary> {
    let vm = world.vms.get(vm)?;
    let headline = format!("The files of {} are now in {}.", vm.name, vm.path);
    Some(Summary::new(Mark::Ok, headline, "A storage migration needs no downtime."))
}
