//! All ways into the words about Storage Spaces Direct, so that a page can fetch them later.

use lab_units::LunId;
use lab_world::World;
use lab_world::spaces::Event;

use crate::describe::{self, Description};

lab_units::late! { pub(crate) hooks {
    describe: for<'a> fn(&'a World, &Event) -> Description<'a> = describe::spaces::describe;
    is_only_stopped: fn(&World, LunId) -> bool = crate::mark::pool::is_only_stopped;
    trouble: fn(&World) -> Option<&'static str> = crate::mark::pool::trouble;
} }

/// `None` for a lab without drives.
pub(crate) fn hooks_for(world: &World) -> Option<&'static Hooks> {
    world.spaces().map(|_| hooks())
}
