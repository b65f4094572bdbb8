//! A storage migration as a move.

use lab_session::Session;
use lab_units::{Bytes, VmId};
use lab_world::Event;

use super::{Kind, Move, Outcome, Step, StepKind, transferred};

pub(super) fn newest(session: &Session, vm: VmId) -> Option<Move> {
    let world = session.world();
    let name = world.vms.get(vm)?.name.clone();
    let (mut until, mut outcome) = (session.now(), Outcome::UnderWay);
    for record in session.log().iter().rev() {
        match record.event {
            Event::StorageMoved(it) if it == vm => (until, outcome) = (record.time, Outcome::Arrived),
            Event::StorageMoveFailed(it) if it == vm => {
                (until, outcome) = (record.time, Outcome::Failed("its files could not be copied."));
            }
            Event::StorageMoveStarted { vm: it, from, to } if it == vm => {
                let size = world.file_bytes(vm);
                let copied = match outcome {
                    Outcome::UnderWay => transferred(session, vm, size),
                    Outcome::Arrived => size,
                    Outcome::Failed(_) => Bytes::ZERO,
                };
                let steps = vec![Step { size, copied, ..Step::new(StepKind::CopyFiles, record.time, until) }];
                let (from, to) = (world.host_name(from), world.host_name(to.unwrap_or(from)));
                return Some(Move { kind: Kind::Storage, vm, name, from, to, steps, outcome, copy: None });
            }
            _ => (),
        }
    }
    None
}
