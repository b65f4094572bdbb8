//! Submits commands, and checks that the console line of each submits the same command.

use std::collections::BTreeSet;

use lab_kernel::SimDuration;
use lab_session::{Session, Start};
use lab_shell::scenario::{self, BEGIN_REPLAY};
use lab_shell::{Shell, mirror};
use lab_world::Command;
use lab_world::preset::Preset;

pub(crate) struct RoundTrip {
    pub(crate) session: Session,
    parser: tree_sitter::Parser,
    seen: BTreeSet<String>,
    wrong: Vec<String>,
}

impl RoundTrip {
    pub(crate) fn at(preset: Preset) -> RoundTrip {
        Self::of(Session::new(Start { preset, seed: 7 }))
    }

    pub(crate) fn of(session: Session) -> RoundTrip {
        let mut parser = tree_sitter::Parser::new();
        parser.set_language(&tree_sitter_powershell::LANGUAGE.into()).expect("the grammar fits the library");
        RoundTrip { session, parser, seen: BTreeSet::new(), wrong: Vec::new() }
    }

    /// Runs the line of an accepted command in a copy of the lab, then submits the command itself.
    pub(crate) fn submit(&mut self, command: Command) {
        if let Err(refusal) = self.session.admit(&command) {
            self.wrong.push(format!("{command:?} was refused: {refusal}"));
            return;
        }
        assert_is_written_in_an_empty_lab(&command);
        let line = scenario::script_line(self.session.world(), &command);
        let tree = self.parser.parse(&line, None).expect("no time limit is set");
        if tree.root_node().has_error() {
            self.wrong.push(format!("not PowerShell: {line}"));
        }
        let mut copy = self.session.clone();
        let before = copy.journal().len();
        let outcome = Shell::new().run(&format!("{BEGIN_REPLAY}\n{line}"), &mut copy);
        let journaled: Vec<&Command> = copy.journal()[before..].iter().map(|entry| &*entry.command).collect();
        if journaled != [&command] {
            let said = outcome.lines().join("\n");
            self.wrong.push(format!("{line}\n  gave {journaled:?}\n  not  {command:?}\n{said}"));
        }
        self.seen.insert(kind(&command));
        self.session.submit(command).expect("it was admitted");
    }

    pub(crate) fn wait(&mut self, seconds: u64) {
        self.session.advance_by(SimDuration::from_secs(seconds));
    }

    pub(crate) fn finish(self) -> BTreeSet<String> {
        assert!(self.wrong.is_empty(), "{} wrong:\n{}", self.wrong.len(), self.wrong.join("\n"));
        self.seen
    }
}

/// An opened link lists its refused commands, whose hosts, disks and VMs may never have been made.
pub(crate) fn assert_is_written_in_an_empty_lab(command: &Command) {
    let empty = Session::new(Start { preset: Preset::Empty, seed: 1 });
    assert!(!mirror::line(empty.world(), command).is_empty(), "{command:?}");
}

/// The name of the variant, or of the order inside it.
pub(crate) fn kind(command: &Command) -> String {
    let shown = format!("{command:?}");
    let inner = shown.strip_prefix("Cluster(").unwrap_or(&shown);
    inner.split(|c: char| !c.is_ascii_alphanumeric()).next().unwrap_or_default().to_string()
}
