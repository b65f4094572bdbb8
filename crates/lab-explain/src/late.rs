//! All ways into the stories of Storage Spaces Direct and of teams, so that a page can fetch them later.

use lab_kernel::{EventId, Record, SimTime};
use lab_session::Session;
use lab_units::LunId;
use lab_world::upkeep::edit::Edit;
use lab_world::{Event, World};

use crate::chain::{self, Lookback};
use crate::{Answer, Impact, Obstacle, Summary, Suspect, copies, network};

lab_units::late! { pub(crate) hooks {
    summary: fn(&Session, SimTime) -> Option<Summary> = copies::summary;
    why_offline: fn(&World, LunId) -> Option<String> = copies::why_offline;
    why_degraded: fn(&World, LunId) -> Option<String> = copies::why_degraded;
    main_cause: fn(&Lookback<'_>) -> Option<EventId> = chain::copies::main_cause;
    contributing_causes: fn(&Lookback<'_>) -> Vec<EventId> = chain::copies::contributing_causes;
    why_cut_off: fn(&Session, &Impact) -> Option<String> = network::users::why_cut_off;
    suspect: fn(&Edit) -> Option<Suspect> = network::why::suspect;
    state: fn(&Session, &Record<Event>, &Answer) -> network::NetworkState = network::why::state;
    small_frames: fn(&Session, &Record<Event>) -> Option<Obstacle> = network::why::small_frames;
    row: fn(&Session, Summary) -> Summary = network::row::complete;
} }

/// `None` for a lab without drives.
pub(crate) fn for_drives(world: &World) -> Option<&'static Hooks> {
    world.spaces().map(|_| hooks())
}

/// `None` for a lab without teams, VLANs or limits.
pub(crate) fn for_teams(world: &World) -> Option<&'static Hooks> {
    world.is_converged().then(hooks)
}
