//! The search for causes. An action is a cause if the effect goes away in a replay without it.
//!
//! Two actions that take the same thing away hide each other from that test. So the actions that pass it as innocent are
//! then left out together, and those that the effect cannot do without are causes too. At last the causes alone must give
//! an outage the same course.

mod episode;
mod placing;

use lab_kernel::{SimDuration, SimTime};
use lab_session::Session;
use lab_world::Event;

use self::placing::moves_member;
use crate::action::{Action, Suspect, actions, forced_start, is_planned_stop, suspect};
use crate::cause::are_at_once;
use crate::effect::{Effect, SLACK};
use crate::replay::Trials;
use crate::why::order_of_failed_move;
use crate::{AT_ONCE, Cause, Part};

/// Only this many failures are tried, and as many orders, the newest first.
const MAX_SUSPECTS: usize = 24;
/// After its repair, a node takes this long to boot and to join (assumed).
const RECOVERY: SimDuration = SimDuration::from_secs(300);
/// The search goes back through actions that ended this long before the effect only while each is a direct cause.
const LONG_AGO: SimDuration = SimDuration::from_secs(3_600);

/// What the replays have shown so far.
#[derive(Default)]
struct Findings<'a> {
    causes: Vec<(&'a Action, Part)>,
    /// The failures without each of which the effect stays, the newest first.
    innocent: Vec<&'a Action>,
    /// The first command of the newest cause that came before the effect began.
    trigger: Option<usize>,
}

impl Trials<'_> {
    /// The causes of an effect in the order of the journal. `root` is the command that the log leads back to.
    pub(crate) fn causes(&mut self, effect: &Effect<'_>, root: Option<usize>) -> Option<Vec<Cause>> {
        let session = self.session;
        let mut suspects = suspect_actions(session, effect);
        let earlier = episode::judge_earlier_ones(session, &suspects, effect);
        suspects.retain(|it| earlier.part.is_some() || !earlier.contains(it));
        let mut found = self.try_each(&suspects, effect, root)?;
        let hidden = self.try_together(&found, effect);
        // If the budget ends here, the causes that are proven still hold.
        found.causes.extend(if found.trigger.is_some() { hidden.unwrap_or_default() } else { hidden? });
        let missing = self.complete_course(&found, effect).unwrap_or_default();
        found.causes.extend(missing);
        if earlier.part == Some(Part::PlacedRoles) {
            found
                .causes
                .iter_mut()
                .filter(|it| earlier.contains(it.0))
                .for_each(|it| it.1 = Part::PlacedRoles);
        }
        let named = found
            .causes
            .iter()
            .map(|(action, part)| Cause { part: *part, ..cause_of_action(session, action, effect, root) });
        let mut causes = Vec::from_iter(named);
        causes.sort_by_key(|it| it.command);
        Some(causes)
    }

    fn try_each<'a>(
        &mut self,
        suspects: &'a [Action],
        effect: &Effect<'_>,
        root: Option<usize>,
    ) -> Option<Findings<'a>> {
        let (session, mut found, mut skips_old) = (self.session, Findings::default(), false);
        let failed_order =
            if let Effect::Event(record) = effect { order_of_failed_move(session, record) } else { None };
        let (is_by_writes, is_planned) = (effect.is_by_writes(session), effect.is_planned(session));
        for action in suspects {
            let is_old = action.end.is_some_and(|end| end + LONG_AGO < effect.start());
            let has_trigger = found.trigger.is_some();
            if has_trigger && (is_planned || is_old && skips_old)
                || action.kind == Suspect::Order
                    && !may_blame_order(session, action, effect, root, has_trigger || is_by_writes)
            {
                continue;
            }
            let replay = self.trial(&action.commands, effect)?;
            // Without this action the lab is not built, or the trigger or the failed move is refused. That proves nothing.
            if replay.unbuilt_at.is_some_and(|time| time <= effect.start())
                || found.trigger.into_iter().chain(failed_order).any(|it| replay.refused.contains(&it))
            {
                continue;
            }
            let only_delays =
                || action.kind == Suspect::Failure && effect.comes_sooner_in(session, &replay.engine);
            let prolongs = has_trigger
                && action.start + AT_ONCE < effect.start()
                && effect.is_only_shorter_in(&replay.engine);
            // An action that did not begin the outage is a cause only if it has really made the outage longer.
            let could_only_prolong = prolongs || effect.start() + AT_ONCE < action.start;
            let stays = effect.occurs_in(session, &replay.engine) || only_delays();
            if !stays && could_only_prolong && effect.is_as_long_in(&replay.engine) {
                continue;
            }
            if stays {
                found.innocent.extend((action.kind == Suspect::Failure).then_some(action));
                skips_old |= is_old;
                continue;
            }
            let later = Vec::from_iter(found.causes.iter().map(|(it, _)| it.commands[0]));
            let part = if prolongs {
                Part::Prolonged
            } else if self.only_places_roles(action, &later, effect) {
                Part::PlacedRoles
            } else {
                Part::Direct
            };
            skips_old |= is_old && part != Part::Direct;
            found.causes.push((action, part));
            found.trigger =
                found.trigger.or((action.start <= effect.start() + AT_ONCE).then_some(action.commands[0]));
        }
        Some(found)
    }

    /// The causes that hide each other. The direct one is still in force, or came at the moment of the effect, or came first.
    fn try_together<'a>(
        &mut self,
        found: &Findings<'a>,
        effect: &Effect<'_>,
    ) -> Option<Vec<(&'a Action, Part)>> {
        let (session, start) = (self.session, effect.start());
        let mut rest = found.innocent.clone();
        // With a trigger, what was over by then can only have decided where the roles ran.
        rest.retain(|it| found.trigger.is_none() || it.end.is_none_or(|end| start <= end + RECOVERY));
        rest.sort_by_key(|it| (!it.ended_before(start), are_at_once(it.start, start)));
        let mut stays_without = |left_out: &[&Action]| {
            if left_out.len() < 2 {
                return Some(true);
            }
            let replay =
                self.trial(&Vec::from_iter(left_out.iter().flat_map(|it| &it.commands).copied()), effect)?;
            let is_moot = found.trigger.is_some_and(|it| replay.refused.contains(&it));
            Some(
                is_moot
                    || effect.occurs_in(session, &replay.engine)
                    || effect.comes_sooner_in(session, &replay.engine),
            )
        };
        if stays_without(&rest)? {
            return Some(Vec::new());
        }
        let (mut gone, mut needed) = (Vec::new(), Vec::new());
        for action in rest {
            gone.push(action);
            if !stays_without(&gone)? {
                needed.extend(gone.pop());
            }
        }
        // An action stands in for the needed ones if the effect comes back with it.
        let mut causes = Vec::from_iter(needed.iter().map(|it| (*it, Part::Direct)));
        let mut left_out = [&gone[..], &needed].concat();
        for action in gone.into_iter().filter(|it| it.start <= start + AT_ONCE && !it.ended_before(start)) {
            left_out.retain(|it| it.commands != action.commands);
            if stays_without(&left_out)? {
                left_out.push(action);
                causes.push((action, Part::Redundant));
            }
        }
        Some(causes)
    }

    /// The further failures without which an outage would be as long, but take another course.
    fn complete_course<'a>(
        &mut self,
        found: &Findings<'a>,
        effect: &Effect<'_>,
    ) -> Option<Vec<(&'a Action, Part)>> {
        let (session, start) = (self.session, effect.start());
        let is_named = |action: &Action| found.causes.iter().any(|it| it.0.commands == action.commands);
        let rest = found.innocent.iter().copied().filter(|it| !is_named(it) && !it.ended_before(start));
        // The remarks tell of a forced start.
        let rest = rest.filter(|it| forced_start(session, it.commands[0]).is_none());
        let rest =
            Vec::from_iter(rest.filter(|_| matches!(effect, Effect::Outage(_)) && !found.causes.is_empty()));
        let mut keeps_course_without = |left_out: &[&Action]| {
            let replay =
                self.trial(&Vec::from_iter(left_out.iter().flat_map(|it| &it.commands).copied()), effect)?;
            Some(effect.has_same_course_in(&replay.engine) || effect.comes_sooner_in(session, &replay.engine))
        };
        if rest.is_empty() || keeps_course_without(&rest)? {
            return Some(Vec::new());
        }
        let (mut gone, mut needed) = (Vec::new(), Vec::new());
        for action in rest {
            gone.push(action);
            if !keeps_course_without(&gone)? {
                let part = if action.start <= start + AT_ONCE { Part::Direct } else { Part::ChangedCourse };
                needed.extend(gone.pop().map(|it| (it, part)));
            }
        }
        Some(needed)
    }

    /// The failures during a state without which it is over sooner, the oldest first. `ends` knows the event of its end.
    pub(crate) fn prolonging(
        &mut self,
        from: SimTime,
        until: SimTime,
        known: &[Cause],
        ends: impl Fn(&Event) -> bool,
    ) -> Option<Vec<Cause>> {
        let all = actions(self.session);
        let failures = all.iter().rev().filter(|action| {
            let is_known = known.iter().flat_map(Cause::commands).any(|it| action.commands.contains(&it));
            from <= action.start
                && action.start + SLACK < until
                && action.kind == Suspect::Failure
                && !is_known
        });
        // The innocent stay out, so that two failures with the same effect do not hide each other.
        let (mut gone, mut needed) = (Vec::new(), Vec::new());
        for action in failures.take(MAX_SUSPECTS) {
            let left_out = [&gone[..], &action.commands].concat();
            let run = self.without(&left_out, until)?.engine;
            let mut since = run.log().iter().rev().take_while(|it| it.time > from);
            if since.any(|it| it.time + SLACK < until && ends(&it.event)) {
                needed.insert(0, cause_up_to_time(self.session, action, until));
            } else {
                gone = left_out;
            }
        }
        Some(needed)
    }
}

/// The actions that may have a part in an effect, the newest first.
fn suspect_actions(session: &Session, effect: &Effect<'_>) -> Vec<Action> {
    let count = effect.commands_until_end(session);
    // Many orders at once must not push the failures out.
    let mut tried = [0; 2];
    let earlier = actions(session).into_iter().rev().filter(|it| it.commands[0] < count);
    earlier
        .filter(|it| {
            tried[it.kind as usize] += 1;
            tried[it.kind as usize] <= MAX_SUSPECTS
        })
        .collect()
}

/// An order is blamed for what it begins, and for what it keeps stopped. If it merely fails, the cause is whatever made it fail.
fn may_blame_order(
    session: &Session,
    order: &Action,
    effect: &Effect<'_>,
    root: Option<usize>,
    has_trigger: bool,
) -> bool {
    let (start, first) = (effect.start(), order.commands[0]);
    let keeps_stopped = order.end.is_none_or(|end| order.start < end && start < end);
    let begins_it = match effect {
        Effect::Outage(_) => {
            !has_trigger
                || start <= order.start + AT_ONCE
                || moves_member(session.world(), &session.journal()[first].command, effect)
        }
        _ => root == Some(first) && !effect.is_failed_move(),
    };
    order.start <= start + AT_ONCE && (keeps_stopped || begins_it)
}

/// The step of the action that the log leads back to or that ordered the failed move, or else all of it.
fn cause_of_action(session: &Session, action: &Action, effect: &Effect<'_>, root: Option<usize>) -> Cause {
    let mut given =
        action.commands.iter().copied().filter(|it| session.journal()[*it].time <= effect.start());
    let order = given.next_back().filter(|_| effect.is_failed_move());
    // A resume takes nothing away, so it explains only the moves of its failback.
    let is_move = effect.is_failed_move() || matches!(effect, Effect::Outage(outage) if outage.is_move());
    let explains = |at: &usize| is_move || suspect(&session.journal()[*at].command).is_some();
    match root.filter(|it| action.commands.contains(it) && explains(it)).or(order) {
        Some(step) => Cause::of_command(session, step),
        None => cause_up_to_time(session, action, effect.start().max(action.start) + AT_ONCE),
    }
}

/// An action as far as it had got at some time.
fn cause_up_to_time(session: &Session, action: &Action, time: SimTime) -> Cause {
    let is_stop =
        |at: &usize| session.journal()[*at].time <= time && is_planned_stop(&session.journal()[*at].command);
    Cause {
        stop: action.commands[1..].iter().copied().rfind(is_stop),
        ..Cause::of_command(session, action.commands[0])
    }
}
