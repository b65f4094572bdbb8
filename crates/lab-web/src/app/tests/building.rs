//! Ways to set up a lab for a test.

use lab_session::{Session, Start};
use lab_wizard::{Entries, Run, apply_defaults, named};
use lab_world::Command;
use lab_world::preset::Preset;

use crate::state::object::ObjectRef;

pub(super) fn empty() -> Session {
    Session::new(Start { preset: Preset::Empty, seed: 1 })
}

/// Runs a wizard with these answers, and returns its commands.
pub(super) fn play(
    session: &mut Session,
    name: &str,
    about: Option<ObjectRef>,
    answers: &[(&'static str, &str)],
) -> Vec<Command> {
    let wizard = named(name).expect("it is in the list");
    let entered =
        answers.iter().fold(Entries::about(about), |it, (field, answer)| it.with(field, (*answer).into()));
    let (_, entries) = apply_defaults(wizard, session.world(), &entered);
    let mut run = Run::new(wizard, &entries);
    assert_eq!(run.finish(session), Ok(()), "{name}");
    run.done().to_vec()
}

/// Runs lines of the console, all of which must succeed.
pub(super) fn run(session: &mut Session, script: &str) {
    let script = format!("$ErrorActionPreference = 'Stop'\n{script}\n'The end'");
    let lines = lab_shell::Shell::new().run(&script, session).lines();
    assert_eq!(lines.last().map(String::as_str), Some("The end"), "{lines:#?}");
}
