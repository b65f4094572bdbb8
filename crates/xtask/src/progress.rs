//! Reports the progress of long work: in place on a terminal, as an occasional line in a log, and to the waiting page.

use std::io::{self, BufReader, IsTerminal, Read, Write};
use std::sync::mpsc::{self, Receiver};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::thread;
use std::time::{Duration, Instant};

/// Returns to the start of a terminal's line, and erases it.
const ERASE_LINE: &str = "\r\x1b[K";
/// A longer line would wrap, and could then not be erased.
const LINE_WIDTH: usize = 79;

/// Tasks can run side by side, but they share one line of the terminal.
static BOARD: Mutex<Board> = Mutex::new(Board { tasks: Vec::new(), printed: None });

struct Board {
    tasks: Vec<Task>,
    printed: Option<Instant>,
}

/// Long work that is running now.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Task {
    pub(crate) what: String,
    pub(crate) begun: Instant,
    pub(crate) state: State,
}

/// How far a task has come.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct State {
    pub(crate) detail: String,
    /// How many pieces are done, of how many.
    pub(crate) count: Option<(u32, u32)>,
}

/// Keeps a task on the board until it is dropped.
#[derive(Debug)]
pub(crate) struct Progress {
    what: String,
}

impl Progress {
    pub(crate) fn begin(what: &str) -> Self {
        let mut board = board();
        board.printed.get_or_insert_with(Instant::now);
        board.tasks.push(Task { what: what.into(), begun: Instant::now(), state: State::default() });
        Self { what: what.into() }
    }

    /// Records the state, and prints all tasks if a report is due.
    pub(crate) fn report(&self, state: State) {
        let (mut board, is_terminal) = (board(), io::stdout().is_terminal());
        if let Some(task) = board.tasks.iter_mut().find(|task| task.what == self.what) {
            task.state = state;
        }
        let every = Duration::from_secs(if is_terminal { 1 } else { 30 });
        if board.printed.is_some_and(|printed| printed.elapsed() < every) {
            return;
        }
        board.printed = Some(Instant::now());
        let line = format!("    {}", board.tasks.iter().map(Task::describe).collect::<Vec<_>>().join(" | "));
        if is_terminal {
            print!("{ERASE_LINE}{}", line.chars().take(LINE_WIDTH).collect::<String>());
            // If this fails, the next report follows in a second.
            io::stdout().flush().ok();
        } else {
            println!("{line}");
        }
    }
}

impl Drop for Progress {
    fn drop(&mut self) {
        let mut board = board();
        board.tasks.retain(|task| task.what != self.what);
        if board.tasks.is_empty() {
            board.printed = None;
        }
        erase_line();
    }
}

impl Task {
    fn describe(&self) -> String {
        format!("{}, {} s: {}", self.what, self.begun.elapsed().as_secs(), self.state.detail)
    }
}

/// The tasks that are running now, the oldest first.
pub(crate) fn tasks() -> Vec<Task> {
    board().tasks.clone()
}

/// Prints lines while tasks may be running.
pub(crate) fn print_line(text: &str) {
    let _board = board();
    erase_line();
    println!("{text}");
}

fn erase_line() {
    if io::stdout().is_terminal() {
        print!("{ERASE_LINE}");
        io::stdout().flush().ok();
    }
}

fn board() -> MutexGuard<'static, Board> {
    BOARD.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Streams a program's output line by line. Progress lines end with a carriage return.
pub(crate) fn lines(from: impl Read + Send + 'static) -> Receiver<String> {
    let (send, receive) = mpsc::channel();
    thread::spawn(move || {
        let mut line = Vec::new();
        for byte in BufReader::new(from).bytes().map_while(Result::ok) {
            if !matches!(byte, b'\r' | b'\n') {
                line.push(byte);
            } else if send.send(String::from_utf8_lossy(&std::mem::take(&mut line)).into_owned()).is_err() {
                return;
            }
        }
        // An error means that the receiver is gone, so the line is not needed.
        send.send(String::from_utf8_lossy(&line).into_owned()).ok();
    });
    receive
}

/// A line that cargo printed while it built.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum CargoLine {
    /// It builds a crate that has changed.
    Compiling,
    /// How many crates are done, of how many.
    Progress(State),
    /// A warning, an error or anything else that a person should read, with its colours.
    Message(String),
    /// Any other status line.
    Status,
}

impl From<&str> for CargoLine {
    fn from(line: &str) -> Self {
        let plain = anstream::adapter::strip_str(line).to_string();
        let (word, rest) = plain.trim().split_once(' ').unwrap_or((plain.trim(), ""));
        match word {
            "Compiling" => CargoLine::Compiling,
            "Blocking" => {
                CargoLine::Progress(State { detail: "waiting for another build".into(), count: None })
            }
            "Building" => CargoLine::Progress(read_bar(rest)),
            "" | "Finished" | "Downloading" | "Downloaded" | "Updating" | "Locking" | "Adding"
            | "Executable" => CargoLine::Status,
            _ => CargoLine::Message(line.to_owned()),
        }
    }
}

/// Reads `[====>    ] 45/99: yew, gloo`.
fn read_bar(bar: &str) -> State {
    let counts = bar.split_once("] ").map_or(bar, |(_, counts)| counts);
    let (done, names) = counts.split_once(": ").unwrap_or((counts, ""));
    let count = done.split_once('/').and_then(|(done, all)| done.parse().ok().zip(all.parse().ok()));
    State { detail: format!("{} crates; now {names}", done.replace('/', " of ")), count }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(line: &str, expected: CargoLine) {
        assert_eq!(CargoLine::from(line), expected, "{line}");
    }

    #[test]
    fn cargo_progress_lines_are_distinguished_from_diagnostics() {
        check("   Compiling yew v0.23.0", CargoLine::Compiling);
        check("\x1b[1m\x1b[92m   Compiling\x1b[0m yew v0.23.0", CargoLine::Compiling);
        let state = State { detail: "45 of 99 crates; now yew".into(), count: Some((45, 99)) };
        check("    Building [====>   ] 45/99: yew", CargoLine::Progress(state));
        check("    Finished `dev` profile", CargoLine::Status);
        check("error[E0463]: can't find crate", CargoLine::Message("error[E0463]: can't find crate".into()));
    }

    #[test]
    fn a_task_is_listed_with_its_latest_state_until_it_ends() {
        let state_of = || tasks().into_iter().find(|task| task.what == "listed").map(|task| task.state);
        let (progress, state) =
            (Progress::begin("listed"), State { detail: "half".into(), count: Some((1, 2)) });
        progress.report(state.clone());
        assert_eq!(state_of(), Some(state));
        drop(progress);
        assert_eq!(state_of(), None);
    }

    #[test]
    fn output_is_split_at_carriage_returns_and_line_feeds() {
        let lines: Vec<String> = lines("a\rb\nc".as_bytes()).iter().collect();
        assert_eq!(lines, ["a", "b", "c"]);
    }
}
