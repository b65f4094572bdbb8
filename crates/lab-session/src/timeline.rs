//! A run that can be rewound: the engine, its journal, and checkpoints.
//!
//! The run is always settled: everything due at the current instant is handled before a command and again after it. So
//! a journal of (time, command) is enough to replay the run.

use std::sync::Arc;

use lab_kernel::{Advance, Engine, EventId, Log, Model, Record, SimTime};

use crate::branch::{SideHistory, Undone};
use crate::checkpoint::Checkpoints;
use crate::journal::{Entry, next_time};

/// The default number of checkpoints.
const CHECKPOINTS: usize = 64;

/// A run with its history.
#[derive(Clone)]
pub struct Timeline<M: Model> {
    pub(crate) engine: Engine<M>,
    pub(crate) journal: Vec<Entry<M::Command>>,
    /// Entries of the journal that the engine has seen; the others lie ahead.
    pub(crate) played: usize,
    /// The commands of an earlier run that the replay refused, as rising journal indices with reasons.
    /// A reason is shared, because the code that copies one is 10 kB of the page's first load.
    pub(crate) refused: Vec<(usize, Arc<M::Refusal>)>,
    pub(crate) horizon: SimTime,
    pub(crate) checkpoints: Checkpoints<M>,
    pub(crate) aside: SideHistory<M::Command>,
    pub(crate) revision: u64,
    /// Revisions in which nothing but the time changed.
    pub(crate) idle: u64,
    /// `Clone::clone`, behind a pointer. The page then fetches its 15 kB with the code that begins a run, not in the
    /// first load.
    copy_command: fn(&M::Command) -> M::Command,
}

impl<M: Model<Command: PartialEq>> Timeline<M> {
    /// A run that begins where `engine` is.
    pub fn new(engine: Engine<M>) -> Self {
        Self {
            horizon: engine.now(),
            checkpoints: Checkpoints::new(engine.clone(), CHECKPOINTS),
            engine,
            journal: Vec::new(),
            played: 0,
            refused: Vec::new(),
            aside: SideHistory::default(),
            revision: 0,
            idle: 0,
            copy_command: M::Command::clone,
        }
    }

    pub fn model(&self) -> &M {
        self.engine.model()
    }

    pub fn now(&self) -> SimTime {
        self.engine.now()
    }

    /// The time at which the run begins. The user cannot seek to an earlier one.
    pub fn origin(&self) -> SimTime {
        self.checkpoints.origin()
    }

    /// The number of events that building the start produced.
    pub fn events_at_origin(&self) -> usize {
        self.checkpoints.events_at_origin()
    }

    /// The furthest time this branch has reached.
    pub fn horizon(&self) -> SimTime {
        self.horizon
    }

    /// Everything that happened up to now.
    pub fn log(&self) -> &Log<Record<M::Event>> {
        self.engine.log()
    }

    /// The event with this id, if it has happened.
    pub fn event(&self, id: EventId) -> Option<&Record<M::Event>> {
        self.engine.log().get(id.0 as usize)
    }

    /// The digest of the run as it is now; see [`Engine::digest`].
    pub fn digest(&self) -> u64 {
        self.engine.digest()
    }

    /// The digest this branch has at its horizon.
    pub fn digest_at_horizon(&self) -> u64 {
        if self.is_rewound() { self.end().digest() } else { self.digest() }
    }

    /// Due entries handled on the way to now.
    pub fn steps(&self) -> u64 {
        self.engine.steps()
    }

    /// All commands of this branch in order, including those that lie ahead after a rewind.
    pub fn journal(&self) -> &[Entry<M::Command>] {
        &self.journal
    }

    /// How many commands of the journal have been carried out at the present moment.
    pub fn played(&self) -> usize {
        self.played
    }

    /// The commands of an earlier run that today's rules refuse, as rising journal indices with reasons.
    pub fn refused(&self) -> &[(usize, Arc<M::Refusal>)] {
        &self.refused
    }

    /// Rises with every visible change.
    pub fn revision(&self) -> u64 {
        self.revision
    }

    /// Rises with every change except the passing of time. A value computed from the model alone stays valid while this
    /// is unchanged.
    pub fn changes(&self) -> u64 {
        self.revision - self.idle
    }

    /// Bounds the number of checkpoints kept, for models that take much memory.
    pub(crate) fn limit_checkpoints(&mut self, limit: usize) {
        self.checkpoints.set_limit(limit);
    }

    /// The time of the next due entry, or of the next command that lies ahead.
    pub fn next_event_time(&self) -> Option<SimTime> {
        let ahead = next_time(&self.journal, self.played);
        [self.engine.next_due(), ahead].into_iter().flatten().min()
    }

    /// Whether `command` can be carried out now.
    ///
    /// # Errors
    /// The reason why it can't.
    pub fn admit(&self, command: &M::Command) -> Result<(), M::Refusal> {
        self.model().admit(self.now(), command)
    }

    /// Runs `command` now and adds it to the journal. After a rewind, the old future stays under its branch name and a
    /// new branch begins here.
    ///
    /// # Errors
    /// When the model refuses the command. Nothing changes then.
    pub fn submit(&mut self, command: M::Command) -> Result<(), M::Refusal> {
        self.admit(&command)?;
        self.replay(command);
        Ok(())
    }

    /// As [`Self::submit`], for a command of an earlier run. If today's rules refuse it, it keeps its place in the journal
    /// and is listed in [`Self::refused`]; the run goes on without it.
    pub fn replay(&mut self, command: M::Command) {
        if self.is_rewound() {
            self.fork();
        }
        self.aside.undone.clear();
        self.checkpoints.cut(self.played, Some(self.now()));
        self.journal.push(Entry::new(self.now(), command));
        self.play_next();
        self.horizon = self.now();
        self.revision += 1;
    }

    /// Advances to `time`, replaying any commands that lie ahead. Stops early after `budget` due entries and commands;
    /// the next call continues from there.
    pub fn advance_to(&mut self, time: SimTime, budget: u64) -> Advance {
        let before = (self.now(), self.engine.steps(), self.played);
        let reached = self.run_to(time, budget);
        self.horizon = self.horizon.max(self.now());
        let after = (self.now(), self.engine.steps(), self.played);
        if before != after {
            self.revision += 1;
            self.idle += u64::from((before.1, before.2) == (after.1, after.2));
        }
        reached
    }

    /// Runs the next instant at which something is due, and returns true. If there is none up to `deadline`, advances
    /// to the deadline.
    pub(crate) fn advance_instant(&mut self, deadline: SimTime) -> bool {
        let next = self.next_event_time().filter(|next| *next <= deadline);
        self.advance_to(next.unwrap_or(deadline), u64::MAX);
        next.is_some()
    }

    /// Shows the run as it was, or will be, at `time`, with all commands given up to then.
    pub fn seek(&mut self, time: SimTime) {
        let goal = self.begin_seek(time);
        self.advance_to(goal, u64::MAX);
    }

    /// Like [`Self::seek`], but only restores a checkpoint. Returns the time to advance to, which the caller can do in
    /// slices.
    pub fn begin_seek(&mut self, time: SimTime) -> SimTime {
        let time = time.max(self.origin());
        let (nearest, played) = self.checkpoints.before(time);
        if time < self.now() || (nearest.now(), played) > (self.now(), self.played) {
            self.engine = nearest.clone();
            self.played = played;
            self.revision += 1;
        }
        time
    }

    /// Undoes the last command up to now, and shows the moment just before it. After a rewind, the old future stays
    /// under its branch name.
    pub fn undo(&mut self) -> Option<Entry<M::Command>> {
        let entry = self.begin_undo()?;
        self.advance_to(entry.time, u64::MAX);
        Some(entry)
    }

    /// Like [`Self::undo`], but only restores a checkpoint. The caller advances to the time of the returned command.
    pub fn begin_undo(&mut self) -> Option<Entry<M::Command>> {
        self.begin_undo_from(self.played.checked_sub(1)?)
    }

    /// Like [`Self::begin_undo`], for all commands from the journal index `first` up to now. Returns the first of them.
    pub fn begin_undo_from(&mut self, first: usize) -> Option<Entry<M::Command>> {
        let entry = self.journal[..self.played].get(first)?.clone();
        if self.played < self.journal.len() {
            self.fork();
        }
        let mut seen_at = self.now();
        while self.journal.len() > first
            && let Some(entry) = self.journal.pop()
        {
            let time = entry.time;
            self.aside.undone.push(Undone { entry, seen_at, horizon: self.horizon });
            (seen_at, self.horizon) = (time, time);
        }
        self.restore(first, entry.time);
        Some(entry)
    }

    /// Redoes the last undone command at its original time, and returns to the moment of the undo.
    pub fn redo(&mut self) -> Option<Entry<M::Command>> {
        let (entry, goal) = self.begin_redo()?;
        self.advance_to(goal, u64::MAX);
        Some(entry)
    }

    /// Like [`Self::redo`], but only restores a checkpoint. Also returns the time to advance to.
    pub fn begin_redo(&mut self) -> Option<(Entry<M::Command>, SimTime)> {
        let Undone { entry, seen_at, horizon } = self.aside.undone.pop()?;
        let shared = self.journal.len();
        self.journal.push(entry.clone());
        self.restore(shared, seen_at);
        self.horizon = horizon;
        Some((entry, seen_at))
    }

    /// The command that [`Self::redo`] would redo.
    pub fn to_redo(&self) -> Option<&M::Command> {
        self.aside.undone.last().map(|undone| &*undone.entry.command)
    }

    /// True when this branch has gone further than now.
    pub fn is_rewound(&self) -> bool {
        self.now() < self.horizon || self.played < self.journal.len()
    }

    /// Restores the last checkpoint before `time`, after the journal has changed beyond its first `shared` commands.
    pub(crate) fn restore(&mut self, shared: usize, time: SimTime) {
        self.checkpoints.cut(shared, next_time(&self.journal, shared));
        self.refused.retain(|(place, _)| *place < shared);
        let (nearest, played) = self.checkpoints.before(time);
        self.engine = nearest.clone();
        self.played = played;
        self.revision += 1;
    }

    /// This branch at its horizon.
    pub(crate) fn end(&self) -> Engine<M> {
        self.replayed(&self.journal, self.horizon)
    }

    pub(crate) fn run_to(&mut self, time: SimTime, budget: u64) -> Advance {
        let mut left = budget;
        loop {
            let ahead = next_time(&self.journal, self.played).filter(|next| *next <= time);
            let slice = left.min(self.checkpoints.work_left(&self.engine, &self.journal[..self.played]));
            let before = self.engine.steps();
            let reached = self.engine.advance_to(ahead.unwrap_or(time), slice);
            left = left.saturating_sub(self.engine.steps() - before);
            self.checkpoints.offer(&self.engine, &self.journal[..self.played]);
            match (reached, ahead) {
                (Advance::Reached, None) => return Advance::Reached,
                (_, _) if left == 0 => return Advance::OutOfBudget,
                (Advance::Reached, Some(_)) => {
                    self.play_next();
                    left -= 1;
                }
                (Advance::OutOfBudget, _) => (),
            }
        }
    }

    /// Carries out the next command of the journal at the present instant and lets its immediate consequences happen.
    fn play_next(&mut self) {
        let command = &*self.journal[self.played].command;
        let is_known = self.refused.binary_search_by_key(&self.played, |(place, _)| *place).is_ok();
        if let Err(refusal) = self.engine.replay((self.copy_command)(command))
            && !is_known
        {
            self.refused.push((self.played, Arc::new(refusal)));
        }
        self.played += 1;
        self.engine.advance_to(self.engine.now(), u64::MAX);
        self.checkpoints.offer(&self.engine, &self.journal[..self.played]);
    }
}
