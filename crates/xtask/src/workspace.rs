//! The folders of the checkout, and how to start programs in it.

use std::env::{self, consts::EXE_SUFFIX};
use std::ffi::OsString;
use std::fs::{self, File};
use std::io::{self, IsTerminal};
use std::path::{Path, PathBuf};
use std::process::{Command, ExitStatus, Stdio};
use std::sync::mpsc::RecvTimeoutError;
use std::thread;
use std::time::Duration;

use crate::error::{Error, Result};
use crate::progress::{self, CargoLine, Progress, State, print_line};

/// The interval at which a quiet program is polled.
const POLL_INTERVAL: Duration = Duration::from_millis(100);

/// The checkout, and whether this is a CI run.
#[derive(Clone, Debug)]
pub(crate) struct Workspace {
    /// Folder of the workspace's Cargo.toml.
    pub(crate) root: PathBuf,
    /// Under CI a test that cannot run is a failed test.
    pub(crate) ci: bool,
}

impl Workspace {
    /// Finds the checkout this program was built in.
    pub(crate) fn new(ci_asked: bool) -> Self {
        // Set by `cargo run`; the built-in path serves a binary started by hand.
        let manifest = env::var_os("CARGO_MANIFEST_DIR").unwrap_or_else(|| env!("CARGO_MANIFEST_DIR").into());
        let root = Path::new(&manifest).ancestors().nth(2).unwrap_or(Path::new(".")).to_owned();
        let ci = ci_asked || env::var("CI").is_ok_and(|value| !matches!(value.as_str(), "" | "0" | "false"));
        Self { root, ci }
    }

    /// Everything installed for this checkout alone.
    pub(crate) fn tools(&self) -> PathBuf {
        self.root.join(".tools")
    }

    /// Programs installed by cargo.
    pub(crate) fn bin(&self) -> PathBuf {
        self.tools().join("bin")
    }

    /// The copy of the npm package, which contains `node_modules`.
    pub(crate) fn npm(&self) -> PathBuf {
        self.tools().join("npm")
    }

    /// The built site, as it is put on a static host.
    pub(crate) fn dist(&self) -> PathBuf {
        self.root.join("dist")
    }

    /// Cargo's target folder.
    pub(crate) fn target(&self) -> PathBuf {
        env::var_os("CARGO_TARGET_DIR").map_or_else(|| self.root.join("target"), |dir| self.root.join(dir))
    }

    /// A program, found in this checkout's tools first, started in its root.
    pub(crate) fn command(&self, program: &str) -> Command {
        // Only Unix searches the child's own PATH, so give the full path if we know it.
        let installed = Some(self.installed(program)).filter(|file| file.is_file());
        let mut command = installed.map_or_else(|| Command::new(program), Command::new);
        command.current_dir(&self.root).env("PATH", path_after(self.bin())).stdin(Stdio::null());
        command
    }

    /// The file of a program in [`Self::bin`].
    pub(crate) fn installed(&self, program: &str) -> PathBuf {
        self.bin().join(with_ending(program))
    }

    /// Node.js, running a script of `crates/xtask/tools`.
    pub(crate) fn script(&self, name: &str) -> Command {
        let mut node = self.command("node");
        node.arg(self.root.join(format!("crates/xtask/tools/{name}.mjs")));
        node
    }

    /// The target that rustc builds for by default.
    pub(crate) fn host_target(&self) -> Result<String> {
        self.first_line("rustc", &["--print", "host-tuple"])
            .ok_or_else(|| Error::new("rustc", "it cannot be run", "Install Rust with rustup"))
    }

    /// cargo itself, the one that started this program.
    pub(crate) fn cargo(&self) -> Command {
        with_huge_pages(self.command(&cargo_program()))
    }

    /// cargo, which on Unix takes only the processor time that other work leaves unused.
    pub(crate) fn cargo_in_background(&self) -> Command {
        if !cfg!(unix) {
            return self.cargo();
        }
        let mut nice = self.command("nice");
        nice.args(["-n", "19", &cargo_program()]);
        with_huge_pages(nice)
    }

    /// The first line a program prints, or `None` when it cannot be run or fails.
    pub(crate) fn first_line(&self, program: &str, arguments: &[&str]) -> Option<String> {
        let output = self.command(program).args(arguments).output().ok()?;
        let text = String::from_utf8(output.stdout).ok()?;
        output.status.success().then(|| text.lines().next().unwrap_or_default().trim().to_owned())
    }

    /// The file behind a program's name; some callers want a file, not a name to look up.
    pub(crate) fn find_program(&self, program: &str) -> Option<PathBuf> {
        let path = path_after(self.bin());
        // Joining an absolute path gives that path; a relative one starts at the checkout.
        let folders = env::split_paths(&path).chain([self.root.clone()]);
        folders.map(|folder| folder.join(with_ending(program))).find(|file| file.is_file())
    }

    /// Runs a program whose output the reader wants to see.
    pub(crate) fn run(&self, which: &str, command: &mut Command) -> Result {
        let status = command.status().map_err(|error| cannot_start(which, command, &error))?;
        check_status(which, status, "Its output is above")
    }

    /// Runs a program whose output only matters when it fails: kept in `.tools/log/<which>.log`.
    pub(crate) fn run_quietly(&self, which: &str, command: &mut Command) -> Result {
        let (status, output) = self.run_logged(which, command)?;
        if !status.success() {
            print_line(&last_lines(&output, 25));
        }
        self.check_logged(which, status)
    }

    /// Runs a program with its output in `.tools/log/<which>.log`, and shows the last line as its progress.
    pub(crate) fn run_logged(&self, which: &str, command: &mut Command) -> Result<(ExitStatus, String)> {
        let log = self.log_path(which);
        let file = log_file(&log).map_err(|error| {
            Error::new(which, format!("its log cannot be written ({error})"), "Make .tools/ writable")
        })?;
        let both = file.try_clone().and_then(|copy| {
            command.stdout(file).stderr(copy);
            command.spawn()
        });
        let mut child = both.map_err(|error| cannot_start(which, command, &error))?;
        let progress = Progress::begin(which);
        let output = || String::from_utf8_lossy(&fs::read(&log).unwrap_or_default()).into_owned();
        loop {
            match child.try_wait() {
                Ok(Some(status)) => return Ok((status, output())),
                Ok(None) => thread::sleep(POLL_INTERVAL),
                Err(error) => return Err(cannot_start(which, command, &error)),
            }
            progress.report(State { detail: last_lines(&output(), 1).trim().to_owned(), count: None });
        }
    }

    /// Fails, and names the log, if a program of [`Self::run_logged`] has failed.
    pub(crate) fn check_logged(&self, which: &str, status: ExitStatus) -> Result {
        let log = self.relative_path(&self.log_path(which));
        check_status(which, status, &format!("The whole output is in {log}"))
    }

    /// Runs a cargo build that may take minutes, shows its progress, and passes on the compiler's messages. Returns
    /// whether anything was compiled.
    pub(crate) fn compile(&self, what: &str, takes: &str, cargo: &mut Command) -> Result<bool> {
        // By default cargo reports progress only to a terminal.
        cargo.env("CARGO_TERM_PROGRESS_WHEN", "always").env("CARGO_TERM_PROGRESS_WIDTH", "100");
        cargo.env("CARGO_FUTURE_INCOMPAT_REPORT_FREQUENCY", "never");
        if io::stdout().is_terminal() {
            cargo.env("CARGO_TERM_COLOR", "always");
        }
        let mut child =
            cargo.stderr(Stdio::piped()).spawn().map_err(|error| cannot_start(what, cargo, &error))?;
        let lines = progress::lines(child.stderr.take().expect("it was asked for"));
        let (progress, mut state, mut has_compiled) = (Progress::begin(what), State::default(), false);
        loop {
            match lines.recv_timeout(POLL_INTERVAL).map(|line| CargoLine::from(line.as_str())) {
                Ok(CargoLine::Compiling) if !has_compiled => {
                    print_line(&format!("  compiling {what} ({takes})"));
                    has_compiled = true;
                }
                Ok(CargoLine::Progress(now)) => state = now,
                Ok(CargoLine::Compiling | CargoLine::Status) | Err(RecvTimeoutError::Timeout) => (),
                Ok(CargoLine::Message(line)) => print_line(&line),
                Err(RecvTimeoutError::Disconnected) => break,
            }
            progress.report(state.clone());
        }
        let status = child.wait().map_err(|error| cannot_start(what, cargo, &error))?;
        check_status(what, status, "The compiler's messages are above").map(|()| has_compiled)
    }

    pub(crate) fn log_path(&self, which: &str) -> PathBuf {
        self.tools().join("log").join(format!("{}.log", which.replace(' ', "-")))
    }

    /// A path for messages, relative to the root of the checkout.
    pub(crate) fn relative_path(&self, path: &Path) -> String {
        path.strip_prefix(&self.root).unwrap_or(path).display().to_string()
    }
}

/// A program's name or path as its file has it: on Windows with `.exe`.
pub(crate) fn with_ending(program: &str) -> String {
    let has_ending = program.to_ascii_lowercase().ends_with(EXE_SUFFIX);
    format!("{program}{}", if has_ending { "" } else { EXE_SUFFIX })
}

fn cargo_program() -> String {
    env::var("CARGO").unwrap_or_else(|_| "cargo".into())
}

/// With huge pages, rustc needs about a twentieth less time. Its allocator complains where the kernel has none.
fn with_huge_pages(mut cargo: Command) -> Command {
    if Path::new("/sys/kernel/mm/transparent_hugepage").exists() && env::var_os("MALLOC_CONF").is_none() {
        cargo.env("MALLOC_CONF", "thp:always,metadata_thp:always");
    }
    cargo
}

/// This folder, then those of this program's own PATH.
fn path_after(first: PathBuf) -> OsString {
    let rest = env::var_os("PATH").unwrap_or_default();
    env::join_paths([first].into_iter().chain(env::split_paths(&rest))).unwrap_or(rest)
}

fn log_file(path: &Path) -> std::io::Result<File> {
    if let Some(folder) = path.parent() {
        fs::create_dir_all(folder)?;
    }
    File::create(path)
}

fn cannot_start(which: &str, command: &Command, error: &std::io::Error) -> Error {
    let program = command.get_program().to_string_lossy();
    Error::new(which, format!("`{program}` cannot be run ({error})"), "Run `cargo xtask tools`")
}

fn check_status(which: &str, status: ExitStatus, remedy: &str) -> Result {
    if status.success() {
        return Ok(());
    }
    let how = status.code().map_or_else(|| "was killed".into(), |code| format!("ended with code {code}"));
    Err(Error::new(which, how, remedy))
}

fn last_lines(text: &str, count: usize) -> String {
    let lines: Vec<&str> = text.lines().filter(|line| !line.trim().is_empty()).collect();
    lines[lines.len().saturating_sub(count)..].join("\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_program_is_found_with_or_without_its_file_extension() {
        let (workspace, own_file) = (Workspace::new(false), env::current_exe().unwrap());
        for name in [own_file.clone(), own_file.with_extension("")] {
            assert_eq!(workspace.find_program(name.to_str().unwrap()), Some(own_file.clone()));
        }
    }
}
