//! What scripts have set up on each computer, and no rule of the World reads. The console keeps it, so links and Undo
//! leave it out.

use std::rc::Rc;

use super::tasks::Task;
use crate::cmdlet::prelude::*;
use crate::host::Lab;

/// A copy is cheap, and stays as it is: that is how a cancelled script is taken back.
#[derive(Clone, Default)]
pub(crate) struct Kept {
    /// The first revision of the lab to which it belongs.
    lab: u64,
    computers: Rc<Vec<Computer>>,
}

#[derive(Clone, Default)]
pub(super) struct Computer {
    /// A host, or a cluster for its clustered tasks; `None` is the management station.
    pub(super) name: Option<Name>,
    pub(super) tasks: Vec<Task>,
    pub(super) power_plan: usize,
    /// The computers to which it may pass credentials with CredSSP.
    pub(super) delegates: Vec<String>,
    pub(super) takes_credentials: bool,
}

/// Another lab has other computers, even if their names are the same.
pub(super) fn all<'r>(run: &'r Invocation<'_>) -> &'r [Computer] {
    let lab = run.lab();
    if lab.kept.lab == lab.session.first_revision() { &lab.kept.computers } else { &[] }
}

pub(super) fn of(run: &Invocation<'_>, name: &Option<Name>) -> Computer {
    all(run).iter().find(|it| it.name == *name).cloned().unwrap_or_default()
}

pub(super) fn change<'r>(run: &'r mut Invocation<'_>, name: &Option<Name>) -> &'r mut Computer {
    let Lab { kept, session, .. } = run.outside_mut();
    if kept.lab != session.first_revision() {
        *kept = Kept { lab: session.first_revision(), ..Kept::default() };
    }
    let computers = Rc::make_mut(&mut kept.computers);
    let at = computers.iter().position(|it| it.name == *name).unwrap_or_else(|| {
        computers.push(Computer { name: name.clone(), ..Computer::default() });
        computers.len() - 1
    });
    &mut computers[at]
}

pub(super) fn here(run: &Invocation<'_>) -> Computer {
    of(run, &run.lab().entered)
}

pub(super) fn change_here<'r>(run: &'r mut Invocation<'_>) -> &'r mut Computer {
    let name = run.lab().entered.clone();
    change(run, &name)
}
