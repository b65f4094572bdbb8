//! Whether the failures that were all over before the present trouble began have any part in it.
//!
//! Leaving out only one of them changes how the others ended, and so shifts everything that follows. They are therefore
//! first left out together.

use lab_kernel::SimTime;
use lab_session::Session;

use crate::Part;
use crate::action::{Action, Suspect};
use crate::effect::Effect;
use crate::replay::Trials;

/// The earlier episodes of a run.
pub(super) struct Earlier {
    /// When the present one began.
    end: SimTime,
    /// What they did to the effect, taken together; `None` if nothing.
    pub(super) part: Option<Part>,
}

impl Earlier {
    pub(super) fn contains(&self, action: &Action) -> bool {
        action.kind == Suspect::Failure && action.ended_before(self.end)
    }
}

/// `suspects` has the newest first.
pub(super) fn judge_earlier_ones(session: &Session, suspects: &[Action], effect: &Effect<'_>) -> Earlier {
    let undecided = |end| Earlier { end, part: Some(Part::Direct) };
    let Some(first) = first_of_episode(suspects, effect.start()) else { return undecided(SimTime::ZERO) };
    let earlier = undecided(first.start);
    let old = Vec::from_iter(suspects.iter().filter(|it| earlier.contains(it)));
    let Some(oldest) = old.last() else { return earlier };
    let mut commands = Vec::from_iter(old.iter().flat_map(|it| &it.commands).copied());
    commands.sort_unstable();
    let all = Action { commands, kind: Suspect::Failure, start: oldest.start, end: Some(first.start) };
    // A long history must not spend the budget of the search itself.
    let mut trials = Trials::briefly(session);
    let Some(replay) = trials.trial(&all.commands, effect) else { return earlier };
    let part = match () {
        () if replay.unbuilt_at.is_some() || replay.refused.contains(&first.commands[0]) => {
            Some(Part::Direct)
        }
        () if effect.occurs_in(session, &replay.engine) => None,
        () if old.len() > 1 && trials.only_places_roles(&all, &first.commands[..1], effect) => {
            Some(Part::PlacedRoles)
        }
        () => Some(Part::Direct),
    };
    Earlier { part, ..earlier }
}

/// The action since which something has been wrong without a break, up to the newest action before `time`.
fn first_of_episode(suspects: &[Action], time: SimTime) -> Option<&Action> {
    let mut before = suspects.iter().filter(|it| it.start <= time);
    let newest = before.next()?;
    let overlaps = |it: &Action, first: &Action| it.kind == Suspect::Failure && !it.ended_before(first.start);
    Some(before.fold(newest, |first, it| if overlaps(it, first) { it } else { first }))
}
