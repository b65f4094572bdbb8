//! `cargo xtask fuzz`: runs the targets of `lab-fuzz` under libFuzzer. `docs/contributing/fuzzing.md` is the manual.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::error::{Error, Result};
use crate::workspace::Workspace;

/// Each file here names a target.
const CORPUS: &str = "crates/lab-fuzz/corpus";
/// The coverage counters that libFuzzer reads. These flags work on the stable toolchain.
const COUNTERS: &str = "-Cpasses=sancov-module -Cllvm-args=-sanitizer-coverage-level=3 \
    -Cllvm-args=-sanitizer-coverage-inline-8bit-counters -Cllvm-args=-sanitizer-coverage-pc-table";
/// An input that takes longer or more memory than this is a finding.
const LIMITS: [&str; 4] = ["-timeout=60", "-report_slow_units=60", "-rss_limit_mb=1024", "-max_len=8192"];
/// An input is new if it reaches a new edge. Counts of how often each edge runs triple what libFuzzer has to track.
const EDGES_ONLY: &str = "-use_counters=0";
/// Gives a program a stack of 1 MB, and prints its CPU time at the end.
const SHELL: &str = r#"ulimit -s 1024; "$@"; code=$?; times; exit $code"#;

/// What to do with each target.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Task {
    /// Fuzz for so many seconds.
    Run(u32),
    /// Drop the inputs that reach no code of their own, and write the repository's corpus.
    Minimise,
    /// Run the input in this file.
    Replay(PathBuf),
}

/// Runs the task for the named targets, or for all.
pub(crate) fn fuzz(workspace: &Workspace, names: &[String], task: &Task) -> Result {
    let names = choose_targets(workspace, names)?;
    let program = build(workspace)?;
    let mut fuzzers = names.iter().map(|name| Fuzzer { workspace, program: &program, name });
    match task {
        Task::Run(seconds) => summarise(&fuzzers.map(|it| it.run(*seconds)).collect::<Result<Vec<_>>>()?),
        Task::Minimise => fuzzers.try_for_each(|it| it.minimise()),
        Task::Replay(file) => fuzzers.try_for_each(|it| workspace.run(it.name, it.command().arg(file))),
    }
}

fn choose_targets(workspace: &Workspace, names: &[String]) -> Result<Vec<String>> {
    let stem = |file: &PathBuf| Some(file.file_stem()?.to_str()?.to_owned());
    let known: Vec<String> = files(&workspace.root.join(CORPUS)).iter().filter_map(stem).collect();
    match names.iter().find(|name| !known.contains(name)) {
        Some(name) => Err(Error::new(
            "fuzz",
            format!("there is no target `{name}`"),
            format!("Targets: {}", known.join(", ")),
        )),
        None if names.is_empty() => Ok(known),
        None => Ok(names.to_vec()),
    }
}

fn build(workspace: &Workspace) -> Result<PathBuf> {
    if cfg!(windows) {
        return Err(Error::new("fuzz", "it needs a Unix shell", "Run it in the Windows Subsystem for Linux"));
    }
    let host = workspace.host_target()?;
    let mut cargo = workspace.cargo();
    cargo.args([
        "build",
        "--locked",
        "--package",
        "lab-fuzz",
        "--features",
        "libfuzzer",
        "--profile",
        "fuzz",
    ]);
    // With `--target`, build scripts and macros get no counters; they could not be linked with them.
    cargo.args(["--target", &host]).env("RUSTFLAGS", COUNTERS);
    workspace.compile("the fuzzer", "minutes the first time; needs a C++ compiler", &mut cargo)?;
    Ok(workspace.target().join(host).join("fuzz/fuzzer"))
}

/// The built program, for one target.
struct Fuzzer<'a> {
    workspace: &'a Workspace,
    program: &'a Path,
    name: &'a str,
}

impl Fuzzer<'_> {
    fn command(&self) -> Command {
        let mut command = self.workspace.command("sh");
        command
            .args(["-c", SHELL, "sh"])
            .arg(self.program)
            .arg(format!("--target={}", self.name))
            .args(LIMITS);
        command
    }

    /// The same, recording what it finds.
    fn recording(&self) -> Result<Command> {
        let (mut command, findings) = (self.command(), self.folder("findings")?);
        command.arg(format!("--findings={}", findings.display()));
        command.arg(format!("-artifact_prefix={}/", findings.display()));
        Ok(command)
    }

    fn log(&self) -> String {
        format!("fuzz-{}", self.name)
    }

    fn folder(&self, name: &str) -> Result<PathBuf> {
        let folder = self.workspace.target().join("fuzzing").join(self.name).join(name);
        fs::create_dir_all(&folder).map_err(|error| Error::unwritable(&folder, &error))?;
        Ok(folder)
    }

    /// The inputs of earlier runs, or else the seeds.
    fn inputs(&self) -> Result<PathBuf> {
        let inputs = self.folder("inputs")?;
        if files(&inputs).is_empty() {
            self.workspace
                .run_quietly(&self.log(), self.command().arg(format!("--seed={}", inputs.display())))?;
        }
        Ok(inputs)
    }

    fn run(&self, seconds: u32) -> Result<Row> {
        println!("  {}: {seconds} s", self.name);
        let (inputs, findings) = (self.inputs()?, self.folder("findings")?);
        // An earlier finding is tried again: it comes back unless it was mended.
        move_inputs(&findings, &inputs)?;
        let mut command = self.recording()?;
        command.arg(format!("-max_total_time={seconds}")).arg(EDGES_ONLY).arg(&inputs);
        command.args([
            "-print_final_stats=1",
            "-entropic_scale_per_exec_time=1",
            "-len_control=0",
            "-reload=0",
        ]);
        let ended = self.workspace.run_quietly(&self.log(), &mut command);
        // The program keeps its present input in this file, because a stack overflow leaves no time to write it.
        let running = findings.join("running");
        if ended.is_ok() {
            fs::remove_file(&running).map_err(|error| Error::unwritable(&running, &error))?;
        } else if !running.exists() {
            ended?;
        }
        let log = fs::read(self.workspace.log_path(&self.log())).unwrap_or_default();
        Ok(Row {
            name: self.name.to_owned(),
            figures: Figures::of(&String::from_utf8_lossy(&log)),
            findings: files(&findings)
                .iter()
                .filter(|file| is_input(file))
                .map(|file| self.describe_finding(file))
                .collect(),
        })
    }

    /// A finding, and how to replay it.
    fn describe_finding(&self, input: &Path) -> String {
        let note = fs::read_to_string(input.with_extension("txt")).unwrap_or_default();
        let what = note
            .lines()
            .next()
            .unwrap_or("The program ended: a timeout, too much memory or a stack overflow.");
        format!("{what}\n  cargo xtask fuzz {} --replay {}", self.name, self.workspace.relative_path(input))
    }

    fn minimise(&self) -> Result {
        let (inputs, fewer) = (self.inputs()?, self.folder("fewer")?);
        let before = files(&inputs).len();
        let mut merge = self.recording()?;
        merge.args(["-set_cover_merge=1", EDGES_ONLY]).arg(&fewer).arg(&inputs);
        self.workspace.run_quietly(&self.log(), &mut merge)?;
        fs::remove_dir_all(&inputs)
            .and_then(|()| fs::rename(&fewer, &inputs))
            .map_err(|error| Error::unwritable(&inputs, &error))?;
        self.workspace
            .run_quietly(&self.log(), self.command().arg(format!("--keep={}", inputs.display())))?;
        let after = files(&inputs).len();
        println!("  {}: {after} of {before} inputs reach the same code; a sample is in {CORPUS}", self.name);
        Ok(())
    }
}

fn files(folder: &Path) -> Vec<PathBuf> {
    let mut files: Vec<PathBuf> =
        fs::read_dir(folder).into_iter().flatten().flatten().map(|it| it.path()).collect();
    files.sort();
    files
}

/// The note beside a finding has an ending.
fn is_input(file: &Path) -> bool {
    file.extension().is_none()
}

/// Empties a folder of findings.
fn move_inputs(from: &Path, to: &Path) -> Result {
    files(from).iter().try_for_each(|file| {
        let moved = match file.file_name().filter(|_| is_input(file)) {
            Some(name) => fs::rename(file, to.join(name)),
            None => fs::remove_file(file),
        };
        moved.map_err(|error| Error::unwritable(file, &error))
    })
}

/// The result of one target.
struct Row {
    name: String,
    figures: Figures,
    findings: Vec<String>,
}

/// What the log of a run says.
#[derive(Debug, PartialEq)]
struct Figures {
    executions: u64,
    cpu_seconds: f64,
    /// Edges of the control flow that the inputs reached.
    edges: u64,
    peak_megabytes: u64,
}

impl Figures {
    fn of(log: &str) -> Self {
        let last = |mark: &str| log.rsplit_once(mark)?.1.split_whitespace().next()?.parse().ok();
        // The last line of `times`: user and system time of the program, as `1m2.5s`.
        let seconds = |time: &str| {
            let (minutes, seconds) = time.strip_suffix('s')?.split_once('m')?;
            Some(60.0 * minutes.parse::<f64>().ok()? + seconds.parse::<f64>().ok()?)
        };
        Self {
            executions: last("number_of_executed_units:").or_else(|| last("\n#")).unwrap_or(0),
            cpu_seconds: log.lines().last().unwrap_or_default().split_whitespace().filter_map(seconds).sum(),
            edges: last(" cov:").unwrap_or(0),
            peak_megabytes: last("peak_rss_mb:").unwrap_or(0),
        }
    }
}

fn summarise(rows: &[Row]) -> Result {
    println!("\ntarget    executions  CPU seconds    edges  peak MB  findings");
    for Row { name, figures: Figures { executions, cpu_seconds, edges, peak_megabytes }, findings } in rows {
        let count = findings.len();
        println!("{name:<8} {executions:>11} {cpu_seconds:>12.0} {edges:>8} {peak_megabytes:>8} {count:>9}");
    }
    let findings: Vec<&String> = rows.iter().flat_map(|row| &row.findings).collect();
    findings.iter().for_each(|finding| println!("\n{finding}"));
    if findings.is_empty() {
        return Ok(());
    }
    let remedy = "Mend each, and add its input to crates/lab-fuzz/regressions";
    Err(Error::new("fuzz", format!("findings: {}", findings.len()), remedy))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fuzzing_statistics_are_parsed_even_after_a_crash() {
        let begun = "INFO: Seed: 1\n#9\tINITED cov: 5 ft: 6\n#70\tNEW    cov: 12 ft: 20 corp: 3/9b\n";
        let stats = "stat::number_of_executed_units: 81\nstat::peak_rss_mb:              40\n";
        let times = "0m0.00s 0m0.00s\n1m2.50s 0m0.25s\n";
        let whole = Figures { executions: 81, cpu_seconds: 62.75, edges: 12, peak_megabytes: 40 };
        assert_eq!(Figures::of(&[begun, stats, times].concat()), whole);
        assert_eq!(
            Figures::of(&[begun, times].concat()),
            Figures { executions: 70, peak_megabytes: 0, ..whole }
        );
    }
}
