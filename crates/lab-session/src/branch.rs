//! Branches: the earlier courses of a run, saved when the user rewinds and submits different commands.

use lab_kernel::{Engine, Model, SimDuration, SimTime};

use crate::journal::{Entry, common_prefix, next_time};
use crate::timeline::Timeline;

/// The history of a run apart from the commands of the current branch.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct SideHistory<C> {
    /// The name of the current branch.
    pub(crate) name: String,
    /// How many branches have been given a numbered name.
    pub(crate) named: u32,
    pub(crate) others: Vec<Branch<C>>,
    /// The undone commands. The last one is the next to be redone.
    pub(crate) undone: Vec<Undone<C>>,
}

impl<C> Default for SideHistory<C> {
    fn default() -> Self {
        Self { name: "main".into(), named: 1, others: Vec::new(), undone: Vec::new() }
    }
}

impl<C> SideHistory<C> {
    /// Moves every earlier moment to `origin`. A start may take longer to build than it did when a run was saved.
    pub(crate) fn not_before(mut self, origin: SimTime) -> Self {
        let raise = |time: &mut SimTime| *time = origin.max(*time);
        for Branch { journal, horizon, .. } in &mut self.others {
            journal.iter_mut().map(|entry| &mut entry.time).chain([horizon]).for_each(raise);
        }
        for Undone { entry, seen_at, horizon } in &mut self.undone {
            [&mut entry.time, seen_at, horizon].into_iter().for_each(raise);
        }
        self
    }

    /// Follows a current branch whose commands have moved from the times of `old` to those of `new`, by at most `delay`.
    pub(crate) fn delayed(mut self, old: &[Entry<C>], new: &[Entry<C>], delay: SimDuration) -> Self
    where
        C: PartialEq,
    {
        for Branch { journal, horizon, .. } in &mut self.others {
            let shared = common_prefix(old, journal);
            let (first, own) = journal.split_at_mut(shared);
            first.iter_mut().zip(new).for_each(|(entry, moved)| entry.time = moved.time);
            own.iter_mut().map(|entry| &mut entry.time).chain([horizon]).for_each(|time| *time += delay);
        }
        for Undone { entry, seen_at, horizon } in &mut self.undone {
            [&mut entry.time, seen_at, horizon].into_iter().for_each(|time| *time += delay);
        }
        self
    }
}

/// A branch other than the current one, with enough data to replay it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Branch<C> {
    pub(crate) name: String,
    pub(crate) journal: Vec<Entry<C>>,
    pub(crate) horizon: SimTime,
}

/// An undone command, and the state of the run before the undo.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Undone<C> {
    pub(crate) entry: Entry<C>,
    pub(crate) seen_at: SimTime,
    pub(crate) horizon: SimTime,
}

/// One branch of a run as a list shows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BranchInfo {
    /// The branch's name, unique in the run.
    pub name: String,
    /// The branch is the current branch.
    pub current: bool,
    /// Commands in its journal.
    pub commands: usize,
    /// The furthest time it has reached.
    pub horizon: SimTime,
}

/// Why a branch cannot be shown, or cannot have a name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BranchError {
    /// No branch has this name.
    Unknown(String),
    /// Another branch has this name.
    Taken(String),
}

impl std::fmt::Display for BranchError {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Unknown(name) => {
                write!(f, "There is no branch named '{name}'. List the branches with Get-LabBranch.")
            }
            Self::Taken(name) => write!(f, "A branch named '{name}' already exists. Choose another name."),
        }
    }
}

impl<M: Model<Command: PartialEq>> Timeline<M> {
    /// All branches, oldest first, with the current one last.
    pub fn branches(&self) -> Vec<BranchInfo> {
        let info = |branch: &Branch<M::Command>| BranchInfo {
            name: branch.name.clone(),
            current: false,
            commands: branch.journal.len(),
            horizon: branch.horizon,
        };
        let shown = BranchInfo {
            name: self.aside.name.clone(),
            current: true,
            commands: self.journal.len(),
            horizon: self.horizon,
        };
        self.aside.others.iter().map(info).chain([shown]).collect()
    }

    /// Keeps the current branch under its name and continues from here on a new one, called `name`.
    ///
    /// # Errors
    /// When the name is taken.
    pub fn branch_off(&mut self, name: &str) -> Result<(), BranchError> {
        self.require_free(name)?;
        self.fork();
        self.aside.name = name.to_owned();
        self.revision += 1;
        Ok(())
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

    /// Like [`Self::switch_branch`], but only restores a checkpoint. Returns the time to advance to, which the caller
    /// can do in slices.
    ///
    /// # Errors
    /// When no branch has this name.
    pub fn begin_switch(&mut self, name: &str) -> Result<SimTime, BranchError> {
        if self.aside.name == name {
            return Ok(self.now());
        }
        let place = self.aside.others.iter().position(|branch| branch.name == name);
        let other = self.aside.others.remove(place.ok_or_else(|| BranchError::Unknown(name.to_owned()))?);
        let shared = common_prefix(&self.journal, &other.journal);
        let time = self.now().min(other.horizon);
        self.aside.others.push(Branch {
            name: std::mem::replace(&mut self.aside.name, other.name),
            journal: std::mem::replace(&mut self.journal, other.journal),
            horizon: std::mem::replace(&mut self.horizon, other.horizon),
        });
        self.aside.undone.clear();
        self.restore(shared, time);
        Ok(time)
    }

    /// The end of a run with this journal, replayed from the last checkpoint that it shares.
    pub(crate) fn replayed(&self, journal: &[Entry<M::Command>], horizon: SimTime) -> Engine<M> {
        let shared = common_prefix(&self.journal, journal);
        let parts = [next_time(&self.journal, shared), next_time(journal, shared)];
        let parted = parts.into_iter().flatten().fold(horizon, SimTime::min);
        let (nearest, played) = self.checkpoints.last_shared(parted, shared);
        let mut end = Self::new(nearest.clone());
        end.journal = journal[played..].to_vec();
        end.run_to(horizon, u64::MAX);
        end.engine
    }

    /// Renames a branch.
    ///
    /// # Errors
    /// When no branch has the old name, or one has the new name.
    pub fn rename_branch(&mut self, old: &str, new: &str) -> Result<(), BranchError> {
        if old != new {
            self.require_free(new)?;
        }
        let mut names =
            self.aside.others.iter_mut().map(|branch| &mut branch.name).chain([&mut self.aside.name]);
        let name = names.find(|name| *name == old).ok_or_else(|| BranchError::Unknown(old.to_owned()))?;
        *name = new.to_owned();
        self.revision += 1;
        Ok(())
    }

    /// Keeps the current branch under its name, and continues on a new one that shares its past.
    pub(crate) fn fork(&mut self) {
        let name = self.fresh_name();
        self.aside.others.push(Branch {
            name: std::mem::replace(&mut self.aside.name, name),
            journal: self.journal.clone(),
            horizon: self.horizon,
        });
        self.aside.undone.clear();
        self.journal.truncate(self.played);
        self.refused.retain(|(place, _)| *place < self.played);
        self.checkpoints.cut(self.played, None);
        self.horizon = self.now();
    }

    fn fresh_name(&mut self) -> String {
        loop {
            // The count may come from a link.
            self.aside.named = self.aside.named.wrapping_add(1);
            let name = format!("branch {}", self.aside.named);
            if self.require_free(&name).is_ok() {
                return name;
            }
        }
    }

    fn require_free(&self, name: &str) -> Result<(), BranchError> {
        let taken = self.aside.name == name || self.aside.others.iter().any(|branch| branch.name == name);
        if taken { Err(BranchError::Taken(name.to_owned())) } else { Ok(()) }
    }
}
