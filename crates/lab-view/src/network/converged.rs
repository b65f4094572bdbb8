//! All ways into the words about teams, VLANs and edits to hardware, so that a page can fetch them later.

use lab_units::Name;
use lab_world::converged::{NetworkEdit, TeamEvent};
use lab_world::hardware::HardwareEdit;
use lab_world::{Event, World};

use crate::describe::{Description, hardware, networks};

lab_units::late! { pub(crate) hooks {
    team_event: for<'a> fn(&'a World, &TeamEvent) -> Description<'a> = networks::team_event;
    hardware_event: for<'a> fn(&'a World, &Name, &HardwareEdit) -> Description<'a> = hardware::describe;
    predicate: fn(&World, &NetworkEdit) -> String = networks::predicate;
    reword: for<'a> fn(Description<'a>, &Event) -> Description<'a> = networks::reword;
} }

/// `None` for a lab without teams, VLANs or limits.
pub(crate) fn hooks_for(world: &World) -> Option<&'static Hooks> {
    world.is_converged().then(hooks)
}
