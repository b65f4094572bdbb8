//! The step of "Why?" that the picture shows in place of the present. It is a copy, so looking never changes the run.

use std::rc::Rc;

use lab_kernel::{Advance, EventId, SimTime};
use lab_session::Session;
use lab_view::events::objects_of;
use lab_world::Event;
use yew::hook;

use super::lab::{Lab, Stamp, use_lab};
use super::object::ObjectRef;
use super::store::{Store, use_watch};
use crate::platform::job::{self, Job, Progress, Slice};

/// Calendar entries handled between checks of the wall clock.
const ENTRIES: u64 = 16;

/// A past moment and the objects that matter in it.
#[derive(Clone)]
pub(crate) struct Spotlight {
    /// A copy of the run as it was just after the step.
    pub session: Rc<Session>,
    pub objects: Vec<ObjectRef>,
}

impl PartialEq for Spotlight {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.session, &other.session) && self.objects == other.objects
    }
}

#[derive(Clone, PartialEq)]
struct Choice {
    step: EventId,
    /// The run in which the step was chosen. Any change to it ends the spotlight.
    run: (Stamp, SimTime),
    /// Until the copy has reached the step, this is still the previous step's.
    spotlight: Option<Spotlight>,
}

thread_local! {
    static CHOICE: Store<Option<Choice>> = Store::new(None);
}

fn run_of(lab: &Lab) -> (Stamp, SimTime) {
    (lab.stamp(), lab.session.now())
}

fn choice_in(lab: &Lab) -> Option<Choice> {
    CHOICE.with(|store| store.read(Clone::clone)).filter(|choice| choice.run == run_of(lab))
}

fn set_choice(choice: Option<Choice>) {
    CHOICE.with(|store| store.write(|known| *known = choice));
}

#[hook]
fn use_choice() -> Option<Choice> {
    let now = use_lab((), |lab, ()| choice_in(lab));
    let store = CHOICE.with(Store::clone);
    let stored = store.read(Clone::clone);
    use_watch(store, Box::new(move |choice: &Option<Choice>| *choice != stored));
    now
}

/// The moment to draw; `None` for the present.
#[hook]
pub(crate) fn use_spotlight() -> Option<Spotlight> {
    use_choice().and_then(|choice| choice.spotlight)
}

/// The event of the chosen step.
#[hook]
pub(crate) fn use_chosen_step() -> Option<EventId> {
    use_choice().map(|choice| choice.step)
}

/// As [`use_chosen_step`], for a handler.
pub(crate) fn chosen_step(lab: &Store<Lab>) -> Option<EventId> {
    lab.read(choice_in).map(|choice| choice.step)
}

/// Chooses a step, and takes a copy of the run back to it in slices.
pub(crate) fn show(lab: &Store<Lab>, step: EventId) {
    let spotlight = lab.read(choice_in).and_then(|choice| choice.spotlight);
    // Cancelling the seek to the previous step clears the choice, so it has to come first.
    job::cancel();
    let Some(record) = lab.read(|lab| lab.session.event(step).cloned()) else { return hide() };
    set_choice(Some(Choice { step, run: lab.read(run_of), spotlight }));
    let mut session = lab.read(|lab| lab.session.clone());
    let goal = session.begin_seek(record.time);
    let from = session.now();
    job::start(Box::new(StepSeek { lab: lab.clone(), step, event: record.event, session, from, goal }));
}

/// Returns to the present.
pub(crate) fn hide() {
    set_choice(None);
}

struct StepSeek {
    lab: Store<Lab>,
    step: EventId,
    event: Event,
    session: Session,
    from: SimTime,
    goal: SimTime,
}

impl StepSeek {
    /// `None` if the step is no longer wanted.
    fn choice(&self) -> Option<Choice> {
        self.lab.read(choice_in).filter(|choice| choice.step == self.step)
    }
}

impl Job for StepSeek {
    fn advance(&mut self, slice: &Slice) -> Option<Progress> {
        self.choice()?;
        while self.session.advance_to(self.goal, ENTRIES) == Advance::OutOfBudget {
            if slice.is_over() {
                let since = |time: SimTime| time.since(self.from).as_millis();
                let share = since(self.session.now()) * 1_000 / since(self.goal).max(1);
                return Some(("Going back to that step", u32::try_from(share).unwrap_or(1_000)));
            }
        }
        None
    }

    fn finish(self: Box<Self>) {
        let Some(choice) = self.choice() else { return };
        let objects = objects_of(self.session.world(), &self.event);
        let spotlight = Some(Spotlight { session: Rc::new(self.session), objects });
        set_choice(Some(Choice { spotlight, ..choice }));
    }

    fn cancel(self: Box<Self>) {
        hide();
    }
}
