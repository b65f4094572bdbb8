//! The agent on a host: it turns a task into actions of Hyper-V and of the failover cluster, one at a time.

use lab_units::{Bytes, HostId, Name};

use crate::{Answer, Task};

/// A VM as an agent finds it: on its own host, through its failover cluster, or as files on the storage.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Seen {
    pub host: HostId,
    pub is_on: bool,
    /// The VM is starting, stopping or moving.
    pub is_busy: bool,
    /// The priority of its role, if it has one.
    pub priority: Option<u32>,
    /// The folder of its files.
    pub path: Name,
}

/// An agent's action on a VM.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Action {
    /// Creates the VM with this memory in this folder.
    Create(Bytes, Name),
    /// Registers the VM on this host.
    Import,
    /// Makes the VM a role of the failover cluster.
    MakeRole,
    SetPriority(u32),
    Start,
    Stop,
    Migrate(HostId),
    MoveFiles(Name),
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Agent {
    /// The actions already taken for the current jobs.
    done: Vec<(u32, Action)>,
}

impl Agent {
    /// The next action for a job on the host `here`, or the answer for the server if nothing is left to do.
    pub fn next(
        &mut self,
        here: HostId,
        job: u32,
        task: &Task,
        seen: Option<&Seen>,
    ) -> Result<Action, Answer> {
        let has_begun = self.done.iter().any(|(its, _)| *its == job);
        let next = match (seen, task) {
            (None, Task::Start(memory, path, _)) => Ok(Action::Create(*memory, path.clone())),
            (None, Task::Stop) => Err(Answer::Done(here)),
            (None, Task::Migrate(_) | Task::MoveFiles(_)) => Err(Answer::Failed),
            (Some(seen), _) if seen.is_busy => return Err(Answer::Busy),
            // The running copy holds the lock on the disk file (facts: cloudstack C9).
            (Some(seen), Task::Start(..)) if seen.is_on && seen.host != here && !has_begun => {
                Err(Answer::Open(true))
            }
            // The server has asked a host on which the VM no longer runs.
            (Some(seen), _) if seen.is_on && seen.host != here && !has_begun => Err(Answer::Failed),
            (Some(seen), _) => next_missing_action(here, task, seen).ok_or(Answer::Done(seen.host)),
        };
        match next {
            Ok(action) if !self.done.contains(&(job, action.clone())) => {
                self.done.push((job, action.clone()));
                Ok(action)
            }
            // A guest that is shutting down still looks like a running one.
            Ok(Action::Stop) => Err(Answer::Busy),
            // An action that is needed a second time has failed.
            end => {
                self.done.retain(|(its, _)| *its != job);
                end.and(Err(Answer::Failed))
            }
        }
    }
}

fn next_missing_action(here: HostId, task: &Task, seen: &Seen) -> Option<Action> {
    match (task, seen.priority) {
        (Task::Start(..), _) if seen.is_on => None,
        (Task::Start(..), None) if seen.host != here => Some(Action::Import),
        (Task::Start(.., Some(_)), None) => Some(Action::MakeRole),
        (Task::Start(.., Some(wanted)), Some(priority)) if priority != *wanted => {
            Some(Action::SetPriority(*wanted))
        }
        (Task::Start(..), _) => Some(Action::Start),
        (Task::Stop, _) => seen.is_on.then_some(Action::Stop),
        (Task::Migrate(to), _) => (seen.host != *to || !seen.is_on).then_some(Action::Migrate(*to)),
        (Task::MoveFiles(path), _) => (seen.path != *path).then(|| Action::MoveFiles(path.clone())),
    }
}
