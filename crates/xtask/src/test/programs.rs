//! Builds test programs, and hands each one over as soon as it is linked.
//!
//! `cargo test` would build them all before it ran the first, and could run none while another build held its lock.

use std::io::{self, BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::thread;

use serde_json::Value;

use crate::error::{Error, Result};
use crate::workspace::Workspace;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct TestProgram {
    /// The folder of its package, and the name of its target unless that holds the unit tests.
    pub(super) name: String,
    file: PathBuf,
    package: PathBuf,
    is_unchanged: bool,
    /// It may start the program of its package, which cargo does not link before it.
    needs_whole_build: bool,
}

impl TestProgram {
    /// Starts the program as cargo would. A program that this machine cannot run itself needs a `runner`.
    pub(super) fn command(&self, workspace: &Workspace, runner: Option<&str>) -> Command {
        let file = self.file.to_string_lossy();
        let mut command = workspace.command(runner.unwrap_or(&file));
        command.args(runner.map(|_| &self.file));
        command.current_dir(&self.package).env("CARGO_MANIFEST_DIR", &self.package);
        command
    }

    /// Reads a line of <https://doc.rust-lang.org/cargo/reference/external-tools.html#artifact-messages>.
    fn from_message(line: &str) -> Option<Self> {
        let message: Value =
            serde_json::from_str(line).ok().filter(|it: &Value| it["profile"]["test"] == true)?;
        let package = Path::new(message["manifest_path"].as_str()?).parent()?.to_owned();
        let mut name = package.file_name()?.to_string_lossy().into_owned();
        let is_integration_test = message["target"]["kind"][0] == "test";
        if is_integration_test {
            name = format!("{name} {}", message["target"]["name"].as_str()?);
        }
        let file = message["executable"].as_str()?.into();
        let needs_whole_build = is_integration_test && package.join("src/main.rs").is_file();
        Some(Self { name, file, package, is_unchanged: message["fresh"] == true, needs_whole_build })
    }
}

/// Builds the programs of a `cargo test` command. Those that an edit has changed are handed over first, because they
/// are the ones that can newly fail.
pub(super) fn build_each(
    workspace: &Workspace,
    what: &str,
    mut cargo: Command,
    mut take: impl FnMut(TestProgram),
) -> Result {
    let (messages, to_messages) =
        io::pipe().map_err(|error| Error::new(what, format!("no pipe ({error})"), "Close some programs"))?;
    cargo.args(["--no-run", "--message-format=json-render-diagnostics"]).stdout(to_messages);
    thread::scope(|scope| {
        // The messages end when the thread drops the command, which holds the pipe.
        let build = scope.spawn(move || workspace.compile(what, "some minutes the first time", &mut cargo));
        let mut later = Vec::new();
        let lines = BufReader::new(messages).lines().map_while(io::Result::ok);
        for program in lines.filter_map(|line| TestProgram::from_message(&line)) {
            if program.is_unchanged || program.needs_whole_build {
                later.push(program)
            } else {
                take(program)
            }
        }
        build.join().expect("the build does not panic")?;
        later.into_iter().for_each(take);
        Ok(())
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn program_of(package: &str, kind: &str, is_test: bool) -> Option<TestProgram> {
        let message = json!({
            "manifest_path": Workspace::new(false).root.join("crates").join(package).join("Cargo.toml"),
            "target": { "kind": [kind], "name": "all" },
            "profile": { "test": is_test },
            "executable": "all-1",
        });
        TestProgram::from_message(&message.to_string())
    }

    #[test]
    fn only_test_programs_are_taken_from_the_messages_of_cargo() {
        assert_eq!(program_of("lab-world", "test", true).unwrap().name, "lab-world all");
        assert_eq!(program_of("lab-world", "lib", true).unwrap().name, "lab-world");
        assert_eq!(program_of("lab-cli", "bin", false), None);
    }

    #[test]
    fn the_tests_of_the_command_line_wait_until_it_is_linked() {
        assert!(program_of("lab-cli", "test", true).unwrap().needs_whole_build);
        assert!(!program_of("lab-world", "test", true).unwrap().needs_whole_build);
    }
}
