//! Labs and consoles for the tests that are written in Rust.

use lab_session::{Session, Start};
use lab_shell::{Outcome, Shell};
use lab_units::WindowsVersion;
use lab_world::preset::Preset;

pub(crate) fn empty_lab() -> Session {
    Session::new(Start { preset: Preset::Empty, seed: 1 })
}

pub(crate) fn two_nodes() -> Session {
    Session::new(Start { preset: Preset::TwoNodeCsv(WindowsVersion::Ws2012R2), seed: 1 })
}

/// Runs a script in a new console.
pub(crate) fn run(session: &mut Session, script: &str) -> Outcome {
    Shell::new().run(script, session)
}

pub(crate) struct Console {
    pub(crate) shell: Shell,
    pub(crate) session: Session,
}

impl Console {
    /// A console that has run this script in an empty lab, without an error.
    #[track_caller]
    pub(crate) fn after(script: &str) -> Console {
        let mut console = Console { shell: Shell::new(), session: empty_lab() };
        let lines = console.run(script);
        assert!(!lines.iter().any(|line| line.starts_with("ERROR")), "{script}\n{lines:#?}");
        console
    }

    pub(crate) fn run(&mut self, script: &str) -> Vec<String> {
        self.shell.run(script, &mut self.session).lines()
    }
}
