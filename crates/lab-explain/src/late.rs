//! All ways into the stories of Storage Spaces Direct and of teams, so that a page can fetch them later.

use std::sync::OnceLock;

use lab_kernel::{EventId, Record, SimTime};
use lab_session::Session;
use lab_units::LunId;
use lab_world::upkeep::edit::Edit;
use lab_world::{Event, World};

use crate::chain::{self, Lookback};
use crate::{Answer, Impact, Obstacle, Summary, Suspect, copies, network};

pub(crate) struct Hooks {
    pub(crate) summary: fn(&Session, SimTime) -> Option<Summary>,
    pub(crate) why_offline: fn(&World, LunId) -> Option<String>,
    pub(crate) why_degraded: fn(&World, LunId) -> Option<String>,
    pub(crate) main_cause: fn(&Lookback<'_>) -> Option<EventId>,
    pub(crate) contributing_causes: fn(&Lookback<'_>) -> Vec<EventId>,
    pub(crate) why_cut_off: fn(&Session, &Impact) -> Option<String>,
    pub(crate) suspect: fn(&Edit) -> Option<Suspect>,
    pub(crate) state: fn(&Session, &Record<Event>, &Answer) -> network::NetworkState,
    pub(crate) small_frames: fn(&Session, &Record<Event>) -> Option<Obstacle>,
    pub(crate) row: fn(&Session, Summary) -> Summary,
}

static HOOKS: OnceLock<Hooks> = OnceLock::new();

/// With the feature `late`, this must be called before a lab with drives or teams is explained.
pub fn install() {
    HOOKS.get_or_init(|| Hooks {
        summary: copies::summary,
        why_offline: copies::why_offline,
        why_degraded: copies::why_degraded,
        main_cause: chain::copies::main_cause,
        contributing_causes: chain::copies::contributing_causes,
        why_cut_off: network::users::why_cut_off,
        suspect: network::why::suspect,
        state: network::why::state,
        small_frames: network::why::small_frames,
        row: network::row::complete,
    });
}

pub(crate) fn hooks() -> &'static Hooks {
    #[cfg(not(feature = "late"))]
    install();
    HOOKS.get().expect("whatever can make a command about drives or teams calls `install`")
}

/// `None` for a lab without drives.
pub(crate) fn for_drives(world: &World) -> Option<&'static Hooks> {
    world.spaces().map(|_| hooks())
}

/// `None` for a lab without teams, VLANs or limits.
pub(crate) fn for_teams(world: &World) -> Option<&'static Hooks> {
    world.is_converged().then(hooks)
}
