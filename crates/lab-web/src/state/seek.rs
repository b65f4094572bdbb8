//! Seeks to another time or branch. A seek works on a copy of the session, which replaces the current one at
//! the end.

use std::cell::RefCell;

use lab_kernel::{Advance, SimDuration, SimTime};
use lab_session::{Session, UndoneCommand};
use lab_world::Command;

use super::lab::{Lab, Stamp};
use super::store::Store;
use super::view_model::is_large;
use crate::platform::job::{self, Job, Progress, Slice};

/// Calendar entries handled between checks of the wall clock.
const ENTRIES: u64 = 16;
/// How far ahead to search for the next event.
const LONGEST_SILENCE: SimDuration = SimDuration::from_secs(3_600);

/// Whether a seek has reached its target.
type StopCondition = Box<dyn Fn(&Session) -> bool>;

/// Handles the session at the end of a seek, and may return a follow-up seek.
type OnArrival = Box<dyn FnOnce(&mut Lab, Session) -> Option<Seek>>;

/// A copy of the session and the time to advance it to.
#[must_use = "a seek does nothing until it is started"]
pub struct Seek {
    /// The label of the progress bar.
    pub(crate) what: &'static str,
    /// The copy.
    pub(crate) session: Session,
    /// The latest time to advance to.
    pub(crate) goal: SimTime,
    /// An earlier stop condition, checked at every instant.
    pub(crate) stop_when: Option<StopCondition>,
    pub(crate) on_arrival: OnArrival,
}

impl Seek {
    /// A seek whose result replaces the current session.
    fn new(what: &'static str, session: Session, goal: SimTime) -> Seek {
        let on_arrival = |lab: &mut Lab, session| {
            lab.session = session;
            None
        };
        Seek { what, session, goal, stop_when: None, on_arrival: Box::new(on_arrival) }
    }

    /// Advances until the target or until `is_over`. Returns whether it reached the target.
    fn advance(&mut self, is_over: impl Fn() -> bool) -> bool {
        loop {
            let stop = match &self.stop_when {
                Some(stop_when) if stop_when(&self.session) => return true,
                Some(_) => self.session.next_event_time().map_or(self.goal, |next| next.min(self.goal)),
                None => self.goal,
            };
            if self.session.advance_to(stop, ENTRIES) == Advance::Reached && stop == self.goal {
                return true;
            }
            if is_over() {
                return false;
            }
        }
    }

    /// Runs the whole seek synchronously.
    pub fn at_once(mut self, lab: &mut Lab) {
        while !self.advance(|| false) {}
        if let Some(further) = (self.on_arrival)(lab, self.session) {
            further.at_once(lab);
        }
    }
}

/// Identifies the lab's state. If it changes during a job, the job's result is discarded.
type Revision = (Stamp, u64);

/// A lab that is paused for a long job, with its state from before the job.
pub(crate) struct PausedLab {
    pub(crate) store: Store<Lab>,
    seen: Revision,
    was_running: bool,
}

impl PausedLab {
    /// Pauses the lab. First cancels any current job, which restores the running flag.
    pub(crate) fn new(store: &Store<Lab>) -> PausedLab {
        job::cancel();
        let was_running = store.write(|lab| std::mem::take(&mut lab.is_running));
        PausedLab { store: store.clone(), seen: store.read(revision_of), was_running }
    }

    /// Whether the lab has changed since the pause.
    pub(crate) fn is_outdated(&self) -> bool {
        self.store.read(revision_of) != self.seen
    }

    /// Whether another lab has been opened since the pause.
    pub(crate) fn is_replaced(&self) -> bool {
        let (serial, _) = self.store.read(Lab::stamp);
        serial != self.seen.0.0
    }

    /// Resumes the simulation if it was running.
    pub(crate) fn resume(&self, lab: &mut Lab) {
        lab.is_running = self.was_running;
    }

    /// Restores the running flag after a cancelled job, unless the lab has changed.
    pub(crate) fn cancel(&self) {
        if !self.is_outdated() {
            self.store.write(|lab| self.resume(lab));
        }
    }
}

fn revision_of(lab: &Lab) -> Revision {
    (lab.stamp(), lab.session.revision())
}

struct SeekJob {
    paused: PausedLab,
    from: SimTime,
    seek: Seek,
    /// The step that started this seek, if any.
    step: Option<Step>,
    /// Drawing a large lab fills most of a browser task, so its result waits for one without a slice.
    must_yield: bool,
}

/// A step through history that has a keyboard shortcut.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    /// One second back.
    Back,
    /// To the next event. A running simulation keeps running afterwards.
    NextEvent,
    Undo,
    Redo,
}

thread_local! {
    /// Steps queued behind the current one; `None` if no step is in progress.
    static NEXT: RefCell<Option<Vec<Step>>> = const { RefCell::new(None) };
}

impl Step {
    fn plan(self, lab: &Lab) -> Option<Seek> {
        match self {
            Step::Back => Some(lab.step_back()),
            Step::NextEvent => Some(lab.to_next_event()),
            Step::Undo => lab.undo(),
            Step::Redo => lab.redo(),
        }
    }
}

impl Job for SeekJob {
    fn advance(&mut self, slice: &Slice) -> Option<Progress> {
        let is_outdated = self.paused.is_outdated();
        if is_outdated || self.seek.advance(|| slice.is_over()) && !std::mem::take(&mut self.must_yield) {
            return None;
        }
        let since = |time: SimTime| time.since(self.from).as_millis();
        let share = since(self.seek.session.now()) * 1_000 / since(self.seek.goal).max(1);
        Some((self.seek.what, u32::try_from(share).unwrap_or(1_000)))
    }

    fn finish(self: Box<Self>) {
        let SeekJob { paused, seek, step, .. } = *self;
        let next = NEXT.take().unwrap_or_default();
        if paused.is_outdated() {
            return;
        }
        let further = paused.store.write(|lab| {
            let further = (seek.on_arrival)(lab, seek.session);
            if step == Some(Step::NextEvent) {
                paused.resume(lab);
            }
            further
        });
        if let Some(seek) = further {
            start(&paused.store, seek);
        }
        for step in next {
            take_step(&paused.store, step);
        }
    }

    fn cancel(self: Box<Self>) {
        NEXT.take();
        self.paused.cancel();
    }
}

/// Pauses the simulation and runs the seek in slices. The seek has no effect if it is cancelled or the lab
/// changes first.
pub fn start(store: &Store<Lab>, seek: Seek) {
    start_job(store, seek, None);
}

/// Starts a step, or queues it behind the current one. Returns false if there is nothing to do.
pub fn take_step(store: &Store<Lab>, step: Step) -> bool {
    let waits = NEXT.with_borrow_mut(|next| next.as_mut().map(|next| next.push(step)).is_some());
    let seek = if waits { None } else { store.read(|lab| step.plan(lab)) };
    let starts = seek.is_some();
    if let Some(seek) = seek {
        start_job(store, seek, Some(step));
    }
    waits || starts
}

/// Whether a step is in progress. Key repeats are ignored until it ends.
pub(crate) fn is_stepping() -> bool {
    NEXT.with_borrow(Option::is_some)
}

fn start_job(store: &Store<Lab>, seek: Seek, step: Option<Step>) {
    let (paused, from) = (PausedLab::new(store), seek.session.now());
    NEXT.set(step.map(|_| Vec::new()));
    let must_yield = is_large(seek.session.world());
    job::start(Box::new(SeekJob { paused, from, seek, step, must_yield }));
}

impl Lab {
    /// Shows another moment.
    pub fn seek(&self, time: SimTime) -> Seek {
        let mut session = self.session.clone();
        let goal = session.begin_seek(time);
        Seek::new("Moving through time", session, goal)
    }

    /// To the next instant that leaves a line in the event list, at most an hour ahead.
    pub(crate) fn to_next_event(&self) -> Seek {
        let (session, before) = (self.session.clone(), self.session.log().len());
        let goal = session.now() + LONGEST_SILENCE;
        let stop_when: StopCondition = Box::new(move |session| session.log().len() > before);
        let on_arrival = Box::new(move |lab: &mut Lab, session: Session| {
            if session.log().len() == before {
                lab.console.note("An hour has passed without an event.");
            }
            lab.session = session;
            None
        });
        Seek { what: "Looking for the next event", session, goal, stop_when: Some(stop_when), on_arrival }
    }

    /// One second back, or to the beginning.
    pub fn step_back(&self) -> Seek {
        let since = self.session.now().since(self.session.origin());
        self.seek(self.session.origin() + since.saturating_sub(SimDuration::from_secs(1)))
    }

    /// Makes the commands that were played since the journal index `first` one step for Undo and Redo.
    pub(crate) fn as_one_step(&mut self, first: usize) {
        let played = &self.session.journal()[..self.session.played()];
        self.joined.extend(played.iter().skip(first + 1).cloned());
    }

    /// Branches and undone commands share their entries with the journal, so the address tells a command from an equal
    /// one that was given in its place.
    fn is_joined(&self, command: &Command) -> bool {
        self.joined.iter().any(|entry| std::ptr::eq(&*entry.command, command))
    }

    /// Undoes the last step and logs a note; `None` if that is refused.
    pub fn undo(&self) -> Option<Seek> {
        let mut session = self.undo_refusal().is_none().then(|| self.session.clone())?;
        let (last, settled) = (session.played() - 1, self.settled_commands());
        let mut first = last;
        while first > settled && self.is_joined(&session.journal()[first].command) {
            first -= 1;
        }
        let entry = session.begin_undo_from(first)?;
        let goal = entry.time;
        Some(seek_with_note("Undoing the last command", session, goal, "Undone", entry, last - first))
    }

    /// Redoes the last undone step and logs a note; `None` if there is none.
    pub(crate) fn redo(&self) -> Option<Seek> {
        let mut session = self.session.clone();
        let (entry, mut goal) = session.begin_redo()?;
        let mut more = 0;
        while session.to_redo().is_some_and(|next| self.is_joined(next)) {
            (_, goal) = session.begin_redo()?;
            more += 1;
        }
        Some(seek_with_note("Redoing the command", session, goal, "Redone", entry, more))
    }
}

fn seek_with_note(
    what: &'static str,
    session: Session,
    goal: SimTime,
    note: &'static str,
    entry: UndoneCommand,
    more: usize,
) -> Seek {
    let on_arrival = move |lab: &mut Lab, session| {
        lab.session = session;
        lab.note_command(note, &entry.command, more);
        None
    };
    Seek { on_arrival: Box::new(on_arrival), ..Seek::new(what, session, goal) }
}

#[cfg(test)]
mod tests {
    use std::rc::Rc;

    use lab_units::HostId;
    use yew::Html;

    use super::*;
    use crate::state::course::lesson::{LessonHandle, Score};
    use crate::state::route::Route;
    use crate::widget::button::Reason;

    /// A lab in which a host was lost and came back, with minutes between.
    fn lab() -> Lab {
        let mut lab = Lab::open(&Route::Free).expect("is a lab");
        for command in [Command::CutPower(vec![HostId(1)]), Command::PowerOn(vec![HostId(1)])] {
            lab.submit(command).expect("it can be done");
            lab.session.advance_by(SimDuration::from_secs(900));
        }
        lab
    }

    /// Runs the seek in the smallest slices and returns their number.
    fn in_slices(mut seek: Seek, lab: &mut Lab) -> usize {
        let mut slices = 1;
        while !seek.advance(|| true) {
            slices += 1;
        }
        slices + (seek.on_arrival)(lab, seek.session).map_or(0, |further| in_slices(further, lab))
    }

    #[test]
    fn sliced_seek_matches_an_immediate_seek_and_cancelling_changes_nothing() {
        let mut lab = lab();
        let before = (lab.session.digest(), lab.session.revision(), lab.console.lines().len());
        let second = lab.session.origin() + SimDuration::from_secs(700);
        let mut seek = lab.seek(second);
        assert!(!seek.advance(|| true), "it takes more than one slice");
        drop(seek);
        assert_eq!((lab.session.digest(), lab.session.revision(), lab.console.lines().len()), before);
        let mut other = Lab::with_session(lab.session.clone(), &Route::Free);
        lab.seek(second).at_once(&mut other);
        assert!(in_slices(lab.seek(second), &mut lab) > 1);
        assert_eq!((lab.session.now(), lab.session.digest()), (second, other.session.digest()));
        assert!(lab.session.is_rewound() && lab.session.revision() > before.1);
    }

    #[test]
    fn next_event_reports_the_elapsed_time_when_no_event_occurs() {
        let mut lab = lab();
        let before = lab.session.now();
        lab.to_next_event().at_once(&mut lab);
        assert_eq!(lab.session.now().since(before), SimDuration::from_secs(3_600));
        let note = lab.console.lines().last().map(|line| line.text.to_string());
        assert_eq!(note.as_deref(), Some("An hour has passed without an event."));
    }

    #[test]
    fn undo_and_redo_report_their_result_when_finished() {
        let mut lab = lab();
        let (before, lines) = (lab.session.digest(), lab.console.lines().len());
        let seek = lab.undo().expect("much was done");
        assert_eq!(lab.console.lines().len(), lines, "it has not arrived");
        in_slices(seek, &mut lab);
        let note = lab.console.lines().last().map(|line| line.text.to_string());
        assert_eq!(note.as_deref(), Some("Undone: Start-LabHost HV2. Time is paused."));
        let seek = lab.redo().expect("one was taken back");
        in_slices(seek, &mut lab);
        assert_eq!(lab.session.digest(), before);
        assert!(lab.redo().is_none());
    }

    /// Both hosts lose their power and one comes back, as one step after the two commands of [`lab`].
    fn lab_with_step() -> Lab {
        let mut lab = lab();
        let [first, second] = [0, 1].map(|host| vec![HostId(host)]);
        for command in [Command::CutPower(first.clone()), Command::CutPower(second), Command::PowerOn(first)]
        {
            lab.submit(command).expect("it can be done");
            lab.session.advance_by(SimDuration::from_secs(100));
        }
        lab.as_one_step(2);
        lab
    }

    /// Returns the number of commands that are played afterwards.
    fn take(lab: &mut Lab, step: Step) -> usize {
        in_slices(step.plan(lab).expect("there is such a step"), lab);
        lab.session.played()
    }

    #[test]
    fn the_commands_of_one_step_are_undone_and_redone_together_with_one_note() {
        let mut lab = lab_with_step();
        let (end, lines) = ((lab.session.now(), lab.session.digest()), lab.console.lines().len());
        assert_eq!(take(&mut lab, Step::Undo), 2);
        assert_eq!(lab.session.digest(), self::lab().session.digest());
        assert_eq!(lab.console.lines().len(), lines + 1);
        let note = lab.console.lines().last().map(|line| line.text.to_string());
        assert_eq!(note.as_deref(), Some("Undone: Stop-LabHost HV1 -TurnOff, and 2 more. Time is paused."));
        assert_eq!([Step::Undo, Step::Redo, Step::Redo].map(|step| take(&mut lab, step)), [1, 2, 5]);
        assert_eq!((lab.session.now(), lab.session.digest()), end);
    }

    #[test]
    fn later_or_replacing_commands_do_not_join_an_undo_step() {
        let mut lab = lab_with_step();
        lab.session.submit(Command::PowerOn(vec![HostId(1)])).expect("it is off");
        assert_eq!([Step::Undo; 2].map(|step| take(&mut lab, step)), [5, 2]);
        for entry in &lab_with_step().session.journal()[2..] {
            lab.session.advance_to(entry.time, u64::MAX);
            lab.session.replay_entry(entry);
        }
        assert_eq!(take(&mut lab, Step::Undo), 4);
    }

    #[test]
    fn undo_step_stays_grouped_in_every_branch() {
        let mut lab = lab_with_step();
        let (main, middle) = (lab.branch(), lab.session.journal()[3].time);
        lab.seek(middle).at_once(&mut lab);
        assert_eq!([Step::Undo, Step::Redo].map(|step| take(&mut lab, step)), [2, 4]);
        lab.session.switch_branch(&main).expect("the old future has kept its name");
        lab.session.seek(lab.session.horizon());
        assert_eq!((lab.session.played(), take(&mut lab, Step::Undo)), (5, 2));
    }

    /// A lesson whose passed steps have given this many commands.
    struct Passed(usize);

    impl LessonHandle for Passed {
        fn settled_commands(&self) -> usize {
            self.0
        }
        fn title(&self) -> String {
            String::new()
        }
        fn panels(&self) -> Vec<&'static str> {
            Vec::new()
        }
        fn revision(&self) -> u32 {
            0
        }
        fn link(&self, _: &Session) -> Result<String, Reason> {
            Ok(String::new())
        }
        fn score(&self, _: &Session) -> Option<Score> {
            None
        }
        fn hand_in(self: Rc<Self>) -> Html {
            Html::default()
        }
        fn view(self: Rc<Self>) -> Html {
            Html::default()
        }
    }

    #[test]
    fn undo_keeps_the_commands_of_completed_lesson_steps() {
        let mut lab = lab_with_step();
        lab.lesson = Some(Rc::new(Passed(3)));
        assert_eq!(take(&mut lab, Step::Undo), 3);
        assert!(lab.undo().is_none());
        assert_eq!(take(&mut lab, Step::Redo), 5);
    }

    /// A branch is played out for a limited amount of work, to which its earlier rest must not count.
    #[test]
    fn compared_branch_finishes_its_migration_after_any_idle_time() {
        let mut lab = lab();
        lab.session.advance_by(SimDuration::from_secs(30 * 86_400));
        let group = lab.session.world().vms.values().find_map(|vm| vm.group).expect("the lab has roles");
        let order = lab_cluster::Order::Move { group, to: None, kind: lab_cluster::MoveKind::Live };
        lab.submit(Command::Cluster(order)).expect("both hosts are up");
        lab.session.advance_by(SimDuration::from_secs(2));
        let (main, moves) = (lab.branch(), lab.session.world().migrations.len());
        assert!(lab.session.world().migrations.values().any(|migration| migration.ended.is_none()));
        lab.session.seek(lab.session.origin());
        lab.session.branch_off("other").expect("the name is free");
        in_slices(lab.compare_with(&main).expect("it is a branch"), &mut lab);
        let end = lab.compared_branch().expect("it has arrived").end.model();
        assert_eq!(end.migrations.values().filter(|migration| migration.ended.is_some()).count(), moves);
    }
}
