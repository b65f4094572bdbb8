//! The assertions that several targets share.

use std::cell::Cell;
use std::fmt::Display;
use std::hint::black_box;
use std::rc::Rc;

use lab_kernel::{Advance, SimTime};
use lab_session::link::{self, Recipe};
use lab_session::{Session, Start};
use lab_shell::{IsOver, Outcome, Shell};
use lab_view::{availability, cluster, events, hosts, migration, record, roles, san, storage, vm};
use lab_world::invariant::{self, Guard};
use lab_world::preset::Preset;

/// Commands and due entries that one run may take. The page lets the user cancel a long run; a target gives up.
pub(crate) const WORK: u64 = 8_000;
/// Steps that one script may take.
pub(crate) const STEPS: u64 = 200_000;
/// Slices that one script may take.
const SLICES: u32 = 1_000;
/// "Why?" is asked of this many of the last events.
const EXPLAINED: usize = 3;

/// A refusal is a sentence.
#[track_caller]
pub(crate) fn assert_sentence(refusal: &impl Display) {
    let text = refusal.to_string();
    assert!(text.contains(' ') && text.ends_with(['.', '?']), "a refusal is no sentence: {text}");
}

/// Reads a link. It must survive being written and read again.
pub(crate) fn decode_checked(text: &str) -> Option<Recipe> {
    let recipe = link::decode(text).inspect_err(assert_sentence).ok()?;
    if let Ok(again) = recipe.encode().inspect_err(assert_sentence) {
        assert_eq!(link::decode(&again).as_ref(), Ok(&recipe), "a link changes when it is written again");
    }
    Some(recipe)
}

/// A run can be stored and read back.
pub(crate) fn assert_storable(session: &Session) {
    if let Ok(kept) = link::keep(session).inspect_err(assert_sentence) {
        let commands = link::decode(&kept).map(|recipe| recipe.commands);
        assert_eq!(commands.as_deref(), Ok(session.journal()), "a kept run does not come back");
    }
}

/// Checks every invariant at every instant from now on; [`assert_sound`] reads the result.
pub(crate) fn guard(session: &mut Session) {
    session.guard(Guard::new(invariant::ALL));
}

/// The invariants hold, and the page can describe the lab and each of its events.
pub(crate) fn assert_sound(session: &Session) {
    let (world, log, now) = (session.world(), session.log(), session.now());
    let earlier = session.findings().map(|finding| (finding.name, finding.by.clone()));
    if let Some((name, by)) =
        earlier.chain(invariant::broken(world).into_iter().map(|it| (it.name, it.by))).next()
    {
        panic!("the invariant {name} is broken: {by}");
    }
    session.refused().iter().for_each(|(_, refusal)| assert_sentence(refusal));
    for event in log.iter_from(session.events_at_origin()) {
        black_box((record::line(world, event), events::view(world, event)));
    }
    for event in log.iter().rev().take(EXPLAINED) {
        black_box(lab_explain::chain(world, log, event.id));
    }
    black_box((hosts::hosts(world), hosts::networks(world), vm::vms(world), roles::roles(world)));
    black_box((cluster::cluster(world), storage::arrays(world), san::hosts(world), san::volumes(world)));
    black_box((migration::migrations(world, now), availability::availability(world, log, now)));
}

/// Lets time pass; false if that is too much work.
pub(crate) fn try_advance(session: &mut Session, time: SimTime) -> bool {
    session.advance_to(time, WORK) == Advance::Reached
}

pub(crate) fn empty_lab() -> Session {
    Session::new(Start { preset: Preset::Empty, seed: 1 })
}

/// Runs a script as the page does; `None` if it takes too long.
pub(crate) fn run(shell: &mut Shell, script: &str, session: &mut Session) -> Option<Outcome> {
    let mut run = match shell.start(script) {
        Ok(run) => run,
        Err(error) => return Some(Outcome::of(vec![lab_shell::Item::Error(error)])),
    };
    let slices = Cell::new(0);
    let is_over: IsOver = Rc::new(move || slices.replace(slices.get() + 1) > SLICES);
    let items = shell.advance(&mut run, session, &is_over);
    run.is_done().then(|| Outcome::of(items))
}
