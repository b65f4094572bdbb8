//! The engine: one model, one calendar, one log; commands in, events out, time only forward.
//!
//! Order is (time, serial). The budget of [`Engine::advance_to`] stops only *between* instants, so that a
//! reader never sees half an instant, and commands are stamped with the engine's own now.
//!
//! A model at rest does the same routine work round after round. The engine leaves such rounds out
//! ([`Engine::skip_quiet_rounds`]), so that the cost of a run follows what happens in it and not how long it is.
//!
//! An idle cluster, for example, only defends its disks and resynchronises its database. A handler may call `mark_routine`
//! only if it does the same in every round.

use crate::calendar::{Calendar, Ticket};
use crate::digest::Digest;
use crate::log::Log;
use crate::time::{SimDuration, SimTime};

/// The place of an event in its run's log, from 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct EventId(pub u32);

/// One event as logged: what, when, and because of which earlier event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Record<E> {
    pub id: EventId,
    pub time: SimTime,
    /// The event that caused it, or `None` if the cause lies outside the run.
    pub cause: Option<EventId>,
    pub event: E,
}

/// What an engine runs.
pub trait Model: Clone + Sized {
    /// The only way to change the model from outside.
    type Command: Clone;
    /// Something the model asked to be woken for.
    type Due: Clone + std::hash::Hash;
    /// A fact for people and checks; it never drives state.
    type Event: Clone;
    /// Why a command cannot be carried out now.
    type Refusal: Clone;

    /// The time after which the model's routine work repeats, or `None` if no time may be skipped. It is a multiple of
    /// every timer's period, and long enough for routine work to reach a steady state.
    const ROUND: Option<SimDuration> = None;

    /// True for a timer that starts itself again.
    fn repeats(_due: &Self::Due) -> bool {
        false
    }

    /// Whether `command` can be carried out now; changes nothing.
    ///
    /// # Errors
    /// The reason why it can't.
    fn admit(&self, now: SimTime, command: &Self::Command) -> Result<(), Self::Refusal>;

    /// Carries out an admitted command.
    fn on_command(&mut self, command: Self::Command, cx: &mut Cx<'_, Self>);

    /// Called when the current rules refuse a command from a saved run. The model only skips the ids that the
    /// command would have used, so that later commands still refer to the same things.
    fn on_refused(&mut self, _command: &Self::Command) {}

    /// Handles an entry of the calendar.
    fn on_due(&mut self, due: Self::Due, cx: &mut Cx<'_, Self>);

    /// Adds the whole state to the digest.
    fn digest(&self, digest: &mut Digest);
}

#[derive(Clone, Debug)]
struct Scheduled<D> {
    due: D,
    cause: Option<EventId>,
}

/// The model's access to the engine while it handles a command or a due entry.
pub struct Cx<'a, M: Model> {
    now: SimTime,
    cause: Option<EventId>,
    calendar: &'a mut Calendar<Scheduled<M::Due>>,
    log: &'a mut Log<Record<M::Event>>,
    is_routine: bool,
    extra_steps: u64,
}

impl<M: Model> Cx<'_, M> {
    pub fn now(&self) -> SimTime {
        self.now
    }

    /// The event that led here, if any.
    pub fn cause(&self) -> Option<EventId> {
        self.cause
    }

    pub fn events(&self) -> usize {
        self.log.len()
    }

    /// Schedules `due` after `span`. It inherits the current cause.
    pub fn after(&mut self, span: SimDuration, due: M::Due) -> Ticket {
        self.at(self.now + span, due)
    }

    /// Schedules `due` at `time`, or now if that time has passed.
    pub fn at(&mut self, time: SimTime, due: M::Due) -> Ticket {
        self.calendar.insert(time.max(self.now), Scheduled { due, cause: self.cause })
    }

    /// Cancels a scheduled entry. Returns false if it is no longer in the calendar.
    pub fn cancel(&mut self, ticket: Ticket) -> bool {
        self.calendar.cancel(ticket).is_some()
    }

    /// Promises that this entry does the same in every [round](Model::ROUND), as long as nothing but routine happens.
    pub fn mark_routine(&mut self) {
        self.is_routine = true;
    }

    /// Counts an entry that does the work of several as that many more steps, so that budgets stay in proportion.
    pub fn count_steps(&mut self, more: u64) {
        self.extra_steps += more;
    }

    /// Logs an event with the current cause.
    pub fn emit(&mut self, event: M::Event) -> EventId {
        let id = EventId(u32::try_from(self.log.len()).expect("a run logs fewer than 2^32 events"));
        self.log.push(Record { id, time: self.now, cause: self.cause, event });
        id
    }

    /// Logs an event and makes it the cause of what this handler does next.
    pub fn emit_as_cause(&mut self, event: M::Event) -> EventId {
        let id = self.emit(event);
        self.cause = Some(id);
        id
    }

    /// Changes what counts as the cause from here on; returns the former one.
    pub fn set_cause(&mut self, cause: Option<EventId>) -> Option<EventId> {
        std::mem::replace(&mut self.cause, cause)
    }
}

/// The result of advancing the clock.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Advance {
    /// The time asked for is reached.
    Reached,
    /// The budget ran out between two instants; call again.
    OutOfBudget,
}

/// One run in progress; a clone is a checkpoint.
#[derive(Clone)]
pub struct Engine<M: Model> {
    model: M,
    now: SimTime,
    calendar: Calendar<Scheduled<M::Due>>,
    log: Log<Record<M::Event>>,
    steps: u64,
    /// No round is skipped before this time.
    skips_from: SimTime,
}

impl<M: Model> Engine<M> {
    pub fn new(model: M) -> Self {
        let (calendar, log) = (Calendar::default(), Log::default());
        Self { model, now: SimTime::ZERO, calendar, log, steps: 0, skips_from: SimTime::ZERO }
    }

    pub fn model(&self) -> &M {
        &self.model
    }

    pub fn now(&self) -> SimTime {
        self.now
    }

    pub fn log(&self) -> &Log<Record<M::Event>> {
        &self.log
    }

    /// Due entries handled since the start. Skipped rounds do not count, so two runs that reach the same moment may
    /// differ.
    pub fn steps(&self) -> u64 {
        self.steps
    }

    /// Marks all events so far as preparation, which readers of the log may leave out.
    pub fn seal(&mut self) {
        self.log.seal();
    }

    /// The time of the next entry. Entries at `SimTime::MAX` never come due, because a periodic one would
    /// repeat there for ever.
    pub fn next_due(&self) -> Option<SimTime> {
        self.calendar.next_time().filter(|next| *next < SimTime::MAX)
    }

    /// Carries out a command now.
    ///
    /// # Errors
    /// The model's refusal; nothing has changed then.
    pub fn submit(&mut self, command: M::Command) -> Result<(), M::Refusal> {
        self.model.admit(self.now, &command)?;
        self.carry_out(command);
        Ok(())
    }

    /// Carries out a command of an earlier run now.
    ///
    /// # Errors
    /// The model's refusal, if the rules have changed since then; the run goes on without the command.
    pub fn replay(&mut self, command: M::Command) -> Result<(), M::Refusal> {
        self.model.admit(self.now, &command).inspect_err(|_| self.model.on_refused(&command))?;
        self.carry_out(command);
        Ok(())
    }

    fn carry_out(&mut self, command: M::Command) {
        let (model, mut cx) = self.parts(None);
        model.on_command(command, &mut cx);
        self.mark_disturbed();
    }

    /// Handles what is due up to and including `time`, at most about `budget` entries, and moves the clock there.
    pub fn advance_to(&mut self, time: SimTime, budget: u64) -> Advance {
        let stop_after = self.steps.saturating_add(budget);
        while let Some(next) = self.next_due().filter(|next| *next <= time) {
            if next > self.now {
                if self.steps >= stop_after {
                    return Advance::OutOfBudget;
                }
                if !self.skip_quiet_rounds(time).is_zero() {
                    continue;
                }
            }
            self.step();
        }
        self.now = self.now.max(time);
        Advance::Reached
    }

    /// Moves the clock forward by whole [rounds](Model::ROUND) if the last round was nothing but routine, and returns
    /// by how much. It stops before `time` and before the first entry that does not repeat. The run is then exactly
    /// what it would be if every entry had been handled.
    pub fn skip_quiet_rounds(&mut self, time: SimTime) -> SimDuration {
        let Some(round) = M::ROUND.filter(|_| self.skips_from <= self.now) else { return SimDuration::ZERO };
        let repeats = |scheduled: &Scheduled<M::Due>| M::repeats(&scheduled.due);
        let end = self.calendar.first_time(time, |scheduled| !repeats(scheduled));
        // Nothing more can be skipped before then, so the calendar is searched only once.
        self.skips_from = end;
        let span = round * (end.since(self.now).as_nanos().saturating_sub(1) / round.as_nanos());
        if !span.is_zero() {
            self.calendar.delay(span, repeats);
            self.now += span;
        }
        span
    }

    /// Handles one entry that is due at or before `time`. If there is none, moves the clock to `time` and
    /// returns false. It never skips a round.
    pub fn step_to(&mut self, time: SimTime) -> bool {
        let is_due = self.next_due().is_some_and(|next| next <= time);
        if is_due {
            self.step();
        } else {
            self.now = self.now.max(time);
        }
        is_due
    }

    /// The digest of the whole run: time, state and calendar.
    pub fn digest(&self) -> u64 {
        let mut digest = Digest::default();
        digest.u64(self.now.as_nanos());
        digest.len(self.log.len());
        self.model.digest(&mut digest);
        digest.len(self.calendar.len());
        for (time, scheduled) in self.calendar.in_order() {
            digest.u64(time.as_nanos());
            digest.plain(&scheduled.due);
        }
        digest.finish()
    }

    fn step(&mut self) {
        let (time, Scheduled { due, cause }) = self.calendar.pop().expect("the caller saw an entry");
        self.now = time;
        let events = self.log.len();
        let (model, mut cx) = self.parts(cause);
        model.on_due(due, &mut cx);
        let (is_routine, extra_steps) = (cx.is_routine, cx.extra_steps);
        self.steps += 1 + extra_steps;
        if !is_routine || self.log.len() > events {
            self.mark_disturbed();
        }
    }

    fn mark_disturbed(&mut self) {
        self.skips_from = self.now + M::ROUND.unwrap_or(SimDuration::ZERO);
    }

    fn parts(&mut self, cause: Option<EventId>) -> (&mut M, Cx<'_, M>) {
        let Self { model, now, calendar, log, .. } = self;
        (model, Cx { now: *now, cause, calendar, log, is_routine: false, extra_steps: 0 })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nothing_is_due_after_the_maximum_time() {
        let mut engine = Engine::new(Countdown::default());
        engine.advance_to(SimTime::MAX, 10);
        engine.submit(u32::MAX).expect("it counts from anything but nothing");
        assert_eq!(engine.advance_to(SimTime::MAX, u64::MAX), Advance::Reached);
        assert!(!engine.step_to(SimTime::MAX));
        assert_eq!((engine.steps(), engine.next_due()), (0, None));
    }

    /// Counts down: a command of n falls due n times, a second apart.
    #[derive(Clone, Default)]
    struct Countdown {
        left: u32,
    }

    impl Model for Countdown {
        type Command = u32;
        type Due = ();
        type Event = u32;
        type Refusal = &'static str;

        fn admit(&self, _: SimTime, command: &u32) -> Result<(), &'static str> {
            if *command == 0 { Err("nothing to count") } else { Ok(()) }
        }

        fn on_command(&mut self, command: u32, cx: &mut Cx<'_, Self>) {
            self.left = command;
            cx.emit_as_cause(command);
            cx.after(SimDuration::from_secs(1), ());
        }

        fn on_due(&mut self, (): (), cx: &mut Cx<'_, Self>) {
            self.left -= 1;
            cx.emit_as_cause(self.left);
            if self.left > 0 {
                cx.after(SimDuration::from_secs(1), ());
            }
        }

        fn digest(&self, digest: &mut Digest) {
            digest.u32(self.left);
        }
    }

    fn secs(secs: u64) -> SimTime {
        SimTime::ZERO + SimDuration::from_secs(secs)
    }

    #[test]
    fn a_refused_command_changes_nothing() {
        let mut engine = Engine::new(Countdown::default());
        let before = engine.digest();
        assert_eq!(engine.submit(0), Err("nothing to count"));
        assert_eq!(engine.digest(), before);
    }

    #[test]
    fn clock_stops_at_the_deadline_and_events_record_their_cause() {
        let mut engine = Engine::new(Countdown::default());
        engine.submit(3).expect("three can be counted");
        assert_eq!(engine.advance_to(secs(2), u64::MAX), Advance::Reached);
        assert_eq!((engine.now(), engine.model().left), (secs(2), 1));
        let causes: Vec<_> = engine.log().iter().map(|record| record.cause).collect();
        assert_eq!(causes, [None, Some(EventId(0)), Some(EventId(1))]);
    }

    #[test]
    fn exhausted_budget_pauses_between_instants_without_changing_the_digest() {
        let mut whole = Engine::new(Countdown::default());
        whole.submit(5).expect("five can be counted");
        let mut sliced = whole.clone();
        whole.advance_to(secs(9), u64::MAX);
        let mut slices = 1;
        while sliced.advance_to(secs(9), 1) == Advance::OutOfBudget {
            slices += 1;
        }
        assert_eq!(slices, 5);
        assert_eq!(sliced.digest(), whole.digest());
    }

    /// Two timers of 2 s and 3 s. A command sets an alarm; each timer logs once that it has found the alarm ringing.
    #[derive(Clone, Default)]
    struct Watchmen {
        rings_for: Vec<u64>,
    }

    impl Model for Watchmen {
        type Command = SimDuration;
        /// A timer's period, or `None` for the alarm.
        type Due = Option<u64>;
        type Event = u64;
        type Refusal = ();
        const ROUND: Option<SimDuration> = Some(SimDuration::from_secs(6));

        fn repeats(due: &Option<u64>) -> bool {
            due.is_some()
        }

        fn admit(&self, _: SimTime, _: &SimDuration) -> Result<(), ()> {
            Ok(())
        }

        fn on_command(&mut self, alarm: SimDuration, cx: &mut Cx<'_, Self>) {
            cx.after(alarm, None);
            if cx.now() == SimTime::ZERO {
                [2, 3]
                    .into_iter()
                    .for_each(|period| _ = cx.after(SimDuration::from_secs(period), Some(period)));
            }
        }

        fn on_due(&mut self, due: Option<u64>, cx: &mut Cx<'_, Self>) {
            let Some(period) = due else { return self.rings_for = vec![2, 3] };
            cx.mark_routine();
            cx.after(SimDuration::from_secs(period), due);
            if self.rings_for.contains(&period) {
                self.rings_for.retain(|other| *other != period);
                cx.emit(period);
            }
        }

        fn digest(&self, digest: &mut Digest) {
            digest.plain(&self.rings_for);
        }
    }

    #[test]
    fn skipping_idle_rounds_does_not_change_the_digest_or_the_log() {
        for (alarm, budget) in (595..610).zip([1, 3, u64::MAX].into_iter().cycle()) {
            let mut skipping = Engine::new(Watchmen::default());
            skipping.submit(SimDuration::from_secs(alarm)).expect("any alarm can be set");
            let mut stepping = skipping.clone();
            while skipping.now() < secs(3_600) {
                skipping.advance_to(secs(3_600), budget);
                while stepping.step_to(skipping.now()) {}
                assert_eq!(skipping.digest(), stepping.digest(), "alarm at {alarm} s");
            }
            assert!(skipping.log().iter().eq(stepping.log().iter()) && skipping.log().len() == 2);
            assert!(skipping.steps() < 40 && stepping.steps() > 3_000, "{}", skipping.steps());
        }
    }
}
