//! One lab with its history. The page, the console, lessons, tests and links all work on a session.

use std::sync::Arc;

use lab_kernel::{Advance, Engine, EventId, Log, Record, SimDuration, SimTime};
use lab_world::preset::Preset;
use lab_world::{Command, Event, Refusal, World};

use crate::branch::{BranchError, BranchInfo};
use crate::guarded::Guarded;
use crate::journal::Entry;
use crate::timeline::Timeline;

/// The limit on host states in all checkpoints together. Sixty-four hosts and their routes take 2 MB if all have
/// changed. Checkpoints share unchanged state, which includes most VMs.
const HOSTS_IN_CHECKPOINTS: usize = 6_144;
/// Bounds on the number of checkpoints.
const CHECKPOINTS: (usize, usize) = (16, 96);

/// The start of a session. The same start and the same commands at the same times give the same run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Start {
    pub preset: Preset,
    /// The seed of every random stream.
    pub seed: u64,
}

/// An undone or redone command, with its time.
pub type UndoneCommand = Entry<Command>;

/// A lab with its history. Cloning costs one copy of the lab, because clones share their checkpoints. Long operations
/// run on a clone, which then replaces the original or is dropped.
#[derive(Clone)]
pub struct Session {
    start: Start,
    pub(crate) timeline: Timeline<World>,
    pub(crate) guarded: Option<Guarded>,
    /// Up to this time the session replays its past, which the guard skips.
    again_to: Option<SimTime>,
    /// The revisions of the sessions that this one replaced.
    earlier_revisions: u64,
    first_revision: u64,
    submitted: u64,
    is_frozen: bool,
}

impl Session {
    /// A lab that has just been built.
    ///
    /// # Panics
    /// If the preset cannot be built; ask [`Preset::check`] first.
    pub fn new(start: Start) -> Self {
        Self::of(start, start.preset.start(start.seed))
    }

    /// Wraps a lab that the caller has built. `engine` must be its start as [`Preset::begin`] builds it.
    pub fn of(start: Start, engine: Engine<World>) -> Self {
        let timeline = Timeline::new(engine);
        let mut session = Self {
            start,
            timeline,
            guarded: None,
            again_to: None,
            earlier_revisions: 0,
            first_revision: 0,
            submitted: 0,
            is_frozen: false,
        };
        session.fit_checkpoints();
        session
    }

    /// A run that begins at the current moment. Its past is in no journal and cannot be undone.
    #[must_use]
    pub fn frozen(&self) -> Self {
        let mut engine = self.fork();
        engine.seal();
        Self { is_frozen: true, ..Self::of(self.start, engine) }
    }

    /// Whether its start is [`Self::frozen`], so that [`Self::start`] and the journal do not describe it.
    pub fn is_frozen(&self) -> bool {
        self.is_frozen
    }

    /// The same lab before its first command, without any history.
    #[must_use]
    pub fn at_origin(&self) -> Self {
        Self { is_frozen: self.is_frozen, ..Self::of(self.start, self.timeline.replayed(&[], self.origin())) }
    }

    /// Replaces the lab. The revision keeps rising, so that every observer notices.
    pub fn replace_with(&mut self, other: Self) {
        let earlier_revisions = self.revision() + 1;
        let guarded = self.guarded.take().map(Guarded::restarted);
        *self = Self {
            earlier_revisions,
            first_revision: earlier_revisions,
            guarded,
            submitted: self.submitted,
            ..other
        };
        self.look();
    }

    /// Goes back to an earlier copy of itself, which counts as the same lab.
    pub fn restore(&mut self, copy: Self) {
        let first_revision = copy.first_revision;
        self.replace_with(copy);
        self.first_revision = first_revision;
    }

    pub fn start(&self) -> Start {
        self.start
    }

    /// Whether the lab was built from the files of a real cluster, and so holds real names.
    pub fn is_imported(&self) -> bool {
        self.start.preset == Preset::Imported
    }

    /// The lab as it is now.
    pub fn world(&self) -> &World {
        self.timeline.model()
    }

    pub fn now(&self) -> SimTime {
        self.timeline.now()
    }

    /// The time when the preset was finished. The user cannot seek to an earlier one.
    pub fn origin(&self) -> SimTime {
        self.timeline.origin()
    }

    /// How many events of the log belong to the building of the preset.
    pub fn events_at_origin(&self) -> usize {
        self.timeline.events_at_origin()
    }

    /// The furthest time this branch has reached.
    pub fn horizon(&self) -> SimTime {
        self.timeline.horizon()
    }

    /// True when this branch has gone further than now.
    pub fn is_rewound(&self) -> bool {
        self.timeline.is_rewound()
    }

    /// Everything that happened up to now, the building of the preset included.
    pub fn log(&self) -> &Log<Record<Event>> {
        self.timeline.log()
    }

    /// The event with this id, if it has happened.
    pub fn event(&self, id: EventId) -> Option<&Record<Event>> {
        self.timeline.event(id)
    }

    /// The digest of time, state and all that is still to come.
    pub fn digest(&self) -> u64 {
        self.timeline.digest()
    }

    /// The digest this branch has at its horizon.
    pub fn digest_at_horizon(&self) -> u64 {
        self.timeline.digest_at_horizon()
    }

    /// Applies `look` to the lab at this branch's horizon.
    pub(crate) fn at_horizon<T>(&self, look: impl FnOnce(&World) -> T) -> T {
        if self.is_rewound() { look(self.timeline.end().model()) } else { look(self.world()) }
    }

    /// Due entries handled on the way to now.
    pub fn steps(&self) -> u64 {
        self.timeline.steps()
    }

    /// All commands of this branch in order, including those that lie ahead after a rewind.
    pub fn journal(&self) -> &[Entry<Command>] {
        self.timeline.journal()
    }

    /// How many commands of the journal have been carried out at the present moment.
    pub fn played(&self) -> usize {
        self.timeline.played()
    }

    /// The commands of an earlier run that today's rules refuse, as rising journal indices with reasons.
    pub fn refused(&self) -> &[(usize, Arc<Refusal>)] {
        self.timeline.refused()
    }

    /// Rises with every visible change.
    pub fn revision(&self) -> u64 {
        self.earlier_revisions + self.timeline.revision()
    }

    /// The revision at which this lab took the place of another; 0 for the first.
    pub fn first_revision(&self) -> u64 {
        self.first_revision
    }

    /// Rises with every change except the passing of time; see [`Timeline::changes`].
    pub fn changes(&self) -> u64 {
        self.earlier_revisions + self.timeline.changes()
    }

    /// The time of the next due entry, or of the next command that lies ahead.
    pub fn next_event_time(&self) -> Option<SimTime> {
        self.timeline.next_event_time()
    }

    /// Whether `command` can be carried out now.
    ///
    /// # Errors
    /// The reason why it can't.
    pub fn admit(&self, command: &Command) -> Result<(), Refusal> {
        self.timeline.admit(command)
    }

    /// Runs `command` now and adds it to the journal. After a rewind, the old future stays under its branch name and a
    /// new branch begins here.
    ///
    /// # Errors
    /// When the lab refuses the command. Nothing changes then.
    pub fn submit(&mut self, command: Command) -> Result<(), Refusal> {
        self.admit(&command)?;
        self.submitted += 1;
        self.replay(command);
        Ok(())
    }

    /// How many commands [`Self::submit`] has accepted. Undo, redo, branches and [`Self::replace_with`] leave it unchanged.
    pub fn submitted(&self) -> u64 {
        self.submitted
    }

    /// As [`Self::submit`], for a command of an earlier run. If today's rules refuse it, it keeps its place in the journal
    /// and is listed in [`Self::refused`]; the run goes on without it.
    pub fn replay(&mut self, command: Command) {
        self.timeline.replay(command);
        self.again_to = None;
        self.look();
        self.fit_checkpoints();
    }

    /// As [`Self::replay`], for an entry of a journal.
    pub fn replay_entry(&mut self, entry: &Entry<Command>) {
        self.replay((*entry.command).clone());
    }

    /// Advances to `time`, replaying any commands that lie ahead. Stops early after `budget` due entries and commands;
    /// the next call continues from there.
    pub fn advance_to(&mut self, time: SimTime, budget: u64) -> Advance {
        let before = self.work();
        if let Some(known) = self.again_to {
            let stop = known.min(time);
            if self.timeline.advance_to(stop, budget) == Advance::OutOfBudget {
                return Advance::OutOfBudget;
            }
            if stop == known {
                self.again_to = None;
                self.look_again();
            }
        }
        let budget = budget.saturating_sub(self.work() - before);
        match self.guarded {
            None => self.timeline.advance_to(time, budget),
            Some(_) => self.advance_guarded(time, budget),
        }
    }

    /// Due entries handled and commands carried out on the way to now.
    pub(crate) fn work(&self) -> u64 {
        self.steps() + self.played() as u64
    }

    /// Lets `span` of time pass.
    pub fn advance_by(&mut self, span: SimDuration) {
        self.advance_to(self.now() + span, u64::MAX);
    }

    /// Advances instant by instant until `done` is true or `deadline` is reached. Returns the last result of `done`.
    pub fn advance_until(&mut self, deadline: SimTime, mut done: impl FnMut(&Self) -> bool) -> bool {
        while !done(self) {
            let was_due = self.timeline.advance_instant(deadline);
            self.look();
            if !was_due {
                return done(self);
            }
        }
        true
    }

    /// Shows the lab as it was, or will be, at `time`, with all commands given up to then.
    pub fn seek(&mut self, time: SimTime) {
        let goal = self.begin_seek(time);
        self.advance_to(goal, u64::MAX);
    }

    /// As [`Self::seek`], in slices; see [`Timeline::begin_seek`].
    pub fn begin_seek(&mut self, time: SimTime) -> SimTime {
        // Time beyond the horizon is new, not a replay, so the guard must check it.
        self.again_to = Some(time.min(self.horizon()));
        self.timeline.begin_seek(time)
    }

    /// Undoes the last command up to now, and shows the moment just before it. After a rewind, the old future stays
    /// under its branch name.
    pub fn undo(&mut self) -> Option<UndoneCommand> {
        let undone = self.begin_undo()?;
        self.advance_to(undone.time, u64::MAX);
        Some(undone)
    }

    /// Like [`Self::undo`], in slices. The caller advances to the time of the returned command.
    pub fn begin_undo(&mut self) -> Option<UndoneCommand> {
        self.begin_undo_from(self.played().checked_sub(1)?)
    }

    /// Like [`Self::begin_undo`], for all commands from the journal index `first` up to now. Returns the first of them.
    pub fn begin_undo_from(&mut self, first: usize) -> Option<UndoneCommand> {
        let undone = self.timeline.begin_undo_from(first)?;
        self.again_to = Some(undone.time);
        Some(undone)
    }

    /// Redoes the last undone command at its original time, and returns to the moment of the undo.
    pub fn redo(&mut self) -> Option<UndoneCommand> {
        let (redone, goal) = self.begin_redo()?;
        self.advance_to(goal, u64::MAX);
        Some(redone)
    }

    /// Like [`Self::redo`], in slices. Also returns the time to advance to.
    pub fn begin_redo(&mut self) -> Option<(UndoneCommand, SimTime)> {
        let (redone, goal) = self.timeline.begin_redo()?;
        self.again_to = Some(goal);
        Some((redone, goal))
    }

    /// The command that [`Self::undo`] would undo.
    pub fn to_undo(&self) -> Option<&Command> {
        let last = self.played().checked_sub(1)?;
        Some(&self.journal()[last].command)
    }

    /// The command that [`Self::redo`] would redo.
    pub fn to_redo(&self) -> Option<&Command> {
        self.timeline.to_redo()
    }

    /// All branches, oldest first, with the current one last.
    pub fn branches(&self) -> Vec<BranchInfo> {
        self.timeline.branches()
    }

    /// Keeps the current branch under its name and continues from here on a new one, called `name`.
    ///
    /// # Errors
    /// When the name is taken.
    pub fn branch_off(&mut self, name: &str) -> Result<(), BranchError> {
        self.timeline.branch_off(name)
    }

    /// Switches to another branch at the current time, or at its end if that is earlier.
    ///
    /// # Errors
    /// When no branch has this name.
    pub fn switch_branch(&mut self, name: &str) -> Result<(), BranchError> {
        let goal = self.begin_switch(name)?;
        self.advance_to(goal, u64::MAX);
        Ok(())
    }

    /// Like [`Self::switch_branch`], in slices. Returns the time to advance to.
    ///
    /// # Errors
    /// When no branch has this name.
    pub fn begin_switch(&mut self, name: &str) -> Result<SimTime, BranchError> {
        let goal = self.timeline.begin_switch(name)?;
        self.again_to = Some(goal);
        Ok(goal)
    }

    /// Renames a branch.
    ///
    /// # Errors
    /// When no branch has the old name, or one has the new name.
    pub fn rename_branch(&mut self, old: &str, new: &str) -> Result<(), BranchError> {
        self.timeline.rename_branch(old, new)
    }

    /// A copy of the current lab without its history. Changes to it do not affect the session.
    pub fn fork(&self) -> Engine<World> {
        self.timeline.engine.clone()
    }

    /// A copy of the lab just before the command at this place of the journal.
    ///
    /// # Panics
    /// If the journal has no such place.
    pub fn before_command(&self, place: usize) -> Engine<World> {
        self.timeline.replayed(&self.journal()[..place], self.journal()[place].time)
    }

    /// Frees all checkpoints but the first and the last. Going back then takes a longer replay.
    pub fn drop_checkpoints(&mut self) {
        self.timeline.limit_checkpoints(2);
        self.fit_checkpoints();
    }

    /// Keeps fewer checkpoints for a larger lab.
    fn fit_checkpoints(&mut self) {
        let hosts = self.world().hosts.with_guests().len().max(1);
        self.timeline.limit_checkpoints((HOSTS_IN_CHECKPOINTS / hosts).clamp(CHECKPOINTS.0, CHECKPOINTS.1));
    }
}
