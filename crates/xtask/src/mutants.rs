//! `cargo xtask mutants`: mutation testing of the code that makes the simulator's decisions. See docs/contributing/mutation.md.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use crate::error::{Error, Result};
use crate::pins;
use crate::workspace::Workspace;

const TOOL: &str = "cargo-mutants";
/// A digest of the state decides nothing, so its code is not mutated.
const DIGESTS: &str = "impl Digestible for";
/// The exit codes of a run that reached its end: all caught, some missed, some timed out.
const COMPLETE: [i32; 3] = [0, 2, 3];

/// Source files with the tests that should catch their mutants. Each mutant rebuilds only one test program.
struct Suite {
    area: &'static str,
    package: &'static str,
    /// Relative to the package's `src`.
    files: &'static [&'static str],
    /// The test program, as an option of cargo.
    program: &'static str,
    /// Only tests with one of these in their names run. An empty list runs all.
    tests: &'static [&'static str],
}

const SUITES: [Suite; 8] = [
    Suite {
        area: "quorum",
        package: "lab-cluster",
        files: &["quorum.rs"],
        program: "--lib",
        tests: &["quorum::"],
    },
    Suite {
        area: "quorum",
        package: "lab-cluster",
        files: &["votes.rs"],
        program: "--test=all",
        tests: &["votes::"],
    },
    Suite {
        area: "reservations",
        package: "lab-scsi",
        files: &["unit.rs", "reserve.rs", "preempt.rs", "access.rs", "command.rs"],
        program: "--lib",
        tests: &[],
    },
    Suite {
        area: "spaces",
        package: "lab-spaces",
        files: &["layout.rs", "placement.rs", "votes.rs"],
        program: "--test=all",
        tests: &["facts::"],
    },
    Suite {
        area: "arbitration",
        package: "lab-cluster",
        files: &["storage/arbitration.rs"],
        program: "--lib",
        tests: &["arbitration::"],
    },
    Suite {
        area: "arbitration",
        package: "lab-cluster",
        files: &["witness.rs", "storage/disks.rs"],
        program: "--test=all",
        tests: &["arbitration::", "witness::", "disks::", "votes::", "on_disk::a_late_report"],
    },
    Suite {
        area: "precopy",
        package: "lab-memory",
        files: &["precopy/decide.rs", "precopy/machine.rs", "precopy/method.rs", "precopy/rounds.rs"],
        program: "--lib",
        tests: &["rules::"],
    },
    Suite {
        area: "precopy",
        package: "lab-memory",
        files: &["precopy/qemu/mod.rs", "precopy/qemu/throttle.rs"],
        program: "--lib",
        tests: &["rules::qemu::", "throttle::"],
    },
];

/// Tests the mutants of the named areas, or of all. The words from the first option on go to cargo-mutants.
pub(crate) fn mutants(workspace: &Workspace, words: &[String]) -> Result {
    let (areas, options) = words.split_at(words.iter().take_while(|word| !word.starts_with('-')).count());
    let suites = select_suites(areas)?;
    ensure_tool(workspace)?;
    let counts: Vec<Counts> =
        suites.iter().map(|suite| suite.run(workspace, options)).collect::<Result<_>>()?;
    println!("\narea          mutants  caught  timeouts  unviable  explained  unexplained  not run  files");
    suites.iter().zip(&counts).for_each(|(suite, counts)| println!("{}", counts.row(suite)));
    fail_on_missed_mutants(&counts)
}

fn select_suites(areas: &[String]) -> Result<Vec<&'static Suite>> {
    let mut known = SUITES.map(|suite| suite.area).to_vec();
    known.dedup();
    if let Some(unknown) = areas.iter().find(|area| !known.contains(&area.as_str())) {
        let remedy = format!("Choose from {}", known.join(", "));
        return Err(Error::new("mutants", format!("there is no area `{unknown}`"), remedy));
    }
    Ok(SUITES
        .iter()
        .filter(|suite| areas.is_empty() || areas.iter().any(|area| area == suite.area))
        .collect())
}

/// Builds the tool without optimisation, because it spends its time waiting for cargo.
fn ensure_tool(workspace: &Workspace) -> Result {
    if workspace.first_line(TOOL, &["mutants", "--version"]).is_some() {
        return Ok(());
    }
    println!("  installing {TOOL} {} into .tools (takes a few minutes, once)", pins::CARGO_MUTANTS);
    let mut cargo = workspace.cargo();
    cargo.args(["install", "--debug", "--locked", TOOL, "--version", pins::CARGO_MUTANTS]);
    cargo.arg("--root").arg(workspace.tools()).arg("--target-dir").arg(workspace.target().join(TOOL));
    workspace.run_quietly(TOOL, cargo.env("CARGO_PROFILE_DEV_DEBUG", "0"))
}

fn fail_on_missed_mutants(counts: &[Counts]) -> Result {
    let missed: usize = counts.iter().map(|counts| counts.missed).sum();
    if missed == 0 {
        return Ok(());
    }
    let remedy = "Write a test for each line marked MISSED above, or explain it in .cargo/mutants.toml";
    Err(Error::new("mutants", format!("the tests missed {missed}"), remedy))
}

impl Suite {
    fn run(&self, workspace: &Workspace, options: &[String]) -> Result<Counts> {
        println!("\n{}: {}", self.area, self.files.join(", "));
        let folder = self.folder(workspace);
        fs::create_dir_all(&folder).map_err(|error| Error::unwritable(&folder, &error))?;
        let (all, unexplained) = (self.count(workspace, &["--no-config"])?, self.count(workspace, &[])?);
        let mut tool = self.tool(workspace);
        tool.arg("--output").arg(&folder).arg(format!("--cargo-arg={}", self.program));
        tool.args(options).args(["--", "--"]).args(self.tests);
        // Most mutants make tests panic, and their backtraces would take longer than the tests.
        tool.env("RUST_BACKTRACE", "0").env("CARGO_INCREMENTAL", "1");
        let code = tool.status().ok().and_then(|status| status.code());
        if !code.is_some_and(|code| COMPLETE.contains(&code)) {
            return Err(unfinished_error());
        }
        let lines = |name| lines_in(&folder.join("mutants.out").join(name));
        Ok(Counts {
            all,
            caught: lines("caught.txt")?,
            timeouts: lines("timeout.txt")?,
            unviable: lines("unviable.txt")?,
            explained: all - unexplained,
            missed: lines("missed.txt")?,
        })
    }

    /// The number of mutants that the tool lists with these options.
    fn count(&self, workspace: &Workspace, options: &[&str]) -> Result<usize> {
        let output = self.tool(workspace).arg("--list").args(options).stderr(Stdio::inherit()).output();
        let output = output.ok().filter(|output| output.status.success()).ok_or_else(unfinished_error)?;
        Ok(String::from_utf8_lossy(&output.stdout).lines().count())
    }

    fn tool(&self, workspace: &Workspace) -> Command {
        let mut tool = workspace.command(TOOL);
        tool.args(["mutants", "--package", self.package, "--exclude-re", DIGESTS]);
        tool.args(self.paths().map(|path| format!("--file={path}")));
        tool
    }

    fn paths(&self) -> impl Iterator<Item = String> {
        self.files.iter().map(|file| format!("crates/{}/src/{file}", self.package))
    }

    /// Each suite keeps its own results, so that `--iterate` finds them.
    fn folder(&self, workspace: &Workspace) -> PathBuf {
        workspace.target().join("mutation").join(self.package).join(self.files[0].trim_end_matches(".rs"))
    }
}

fn unfinished_error() -> Error {
    Error::new(TOOL, "it did not finish", "Its reason is printed above")
}

fn lines_in(path: &Path) -> Result<usize> {
    fs::read_to_string(path).map(|text| text.lines().count()).map_err(|error| Error::unreadable(path, &error))
}

/// The mutants of one suite, by outcome.
#[derive(Clone, Copy, Default)]
struct Counts {
    all: usize,
    caught: usize,
    timeouts: usize,
    unviable: usize,
    explained: usize,
    missed: usize,
}

impl Counts {
    fn row(self, suite: &Suite) -> String {
        let Self { all, caught, timeouts, unviable, explained, missed } = self;
        let not_run = all.saturating_sub(caught + timeouts + unviable + explained + missed);
        let (area, files) = (suite.area, suite.files.join(" "));
        format!(
            "{area:<12} {all:>8} {caught:>7} {timeouts:>9} {unviable:>9} {explained:>10} {missed:>12} {not_run:>8}  {files}"
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// cargo-mutants accepts a file that does not exist, and then finds no survivor in it.
    #[test]
    fn every_file_listed_for_mutation_testing_exists() {
        let root = Workspace::new(false).root;
        SUITES.iter().flat_map(Suite::paths).for_each(|path| assert!(root.join(&path).is_file(), "{path}"));
    }

    #[test]
    fn area_names_select_suites_and_an_unknown_area_is_refused() {
        let count =
            |areas: &[String]| select_suites(areas).map(|suites| suites.len()).map_err(|why| why.to_string());
        assert_eq!(count(&[]), Ok(SUITES.len()));
        assert_eq!(count(&["quorum".into(), "reservations".into()]), Ok(3));
        let refusal = "mutants: there is no area `qorum`. Choose from quorum, reservations, spaces, arbitration, precopy";
        assert_eq!(count(&["qorum".into()]), Err(refusal.into()));
    }

    #[test]
    fn only_an_unexplained_surviving_mutant_fails_the_run() {
        let clean = Counts { timeouts: 1, explained: 1, ..Counts::default() };
        assert_eq!(fail_on_missed_mutants(&[clean]), Ok(()));
        assert!(fail_on_missed_mutants(&[clean, Counts { missed: 1, ..clean }]).is_err());
    }
}
