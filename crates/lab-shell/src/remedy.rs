//! The remedies of "Why?" as text.

use lab_explain::{Outcome, Remedy};
use lab_session::Session;

use crate::preferences::{ACCESS, WAIT};
use crate::{Item, Shell, mirror};

/// The remedy as a line to type; `None` if it has no commands.
///
/// Some cmdlets wait, which the test of the remedy did not. So the line is typed into a copy of the lab, and if it fails
/// there, it is made to run without those waits.
pub fn remedy_line(session: &Session, remedy: &Remedy) -> Option<String> {
    let Outcome::Works { instructions, within } = &remedy.outcome else { return None };
    let lines = instructions.iter().flat_map(|it| {
        let wait = (!it.wait.is_zero()).then(|| mirror::wait(it.wait));
        wait.into_iter().chain([mirror::line(session.world(), &it.command)])
    });
    let line = lines.reduce(|all, next| format!("{all}; {next}"))?;
    let mut copy = session.clone();
    let has_error = Shell::new().run(&line, &mut copy).items.iter().any(|it| matches!(it, Item::Error(_)));
    copy.advance_by(*within);
    Some(if !has_error && remedy.goal.is_met(&copy.fork()) {
        line
    } else {
        format!("& {{ ${WAIT} = 'None'; ${ACCESS} = 'Direct'; {line} }}")
    })
}
