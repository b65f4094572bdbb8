//! Reports the progress of long work: in place on a terminal, and as an occasional line in a log.

use std::io::{self, BufReader, IsTerminal, Read, Write};
use std::sync::mpsc::{self, Receiver};
use std::thread;
use std::time::{Duration, Instant};

/// One piece of long work.
#[derive(Debug)]
pub(crate) struct Progress {
    begun: Instant,
    reported: Instant,
    is_terminal: bool,
    is_shown: bool,
}

impl Progress {
    pub(crate) fn begin() -> Self {
        let now = Instant::now();
        Self { begun: now, reported: now, is_terminal: io::stdout().is_terminal(), is_shown: false }
    }

    /// Reports the progress, if a report is due.
    pub(crate) fn report(&mut self, status: impl Fn() -> String) {
        let every = Duration::from_secs(if self.is_terminal { 1 } else { 30 });
        if self.reported.elapsed() < every {
            return;
        }
        self.reported = Instant::now();
        let line = format!("    {:>3} s  {}", self.begun.elapsed().as_secs(), status());
        if self.is_terminal {
            print!("\r{}\x1b[K", line.chars().take(100).collect::<String>());
            // If this fails, the next report follows in a second.
            io::stdout().flush().ok();
            self.is_shown = true;
        } else {
            println!("{line}");
        }
    }

    /// Frees the line for the next output.
    pub(crate) fn end(&mut self) {
        if std::mem::take(&mut self.is_shown) {
            print!("\r\x1b[K");
            io::stdout().flush().ok();
        }
    }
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
    Progress(String),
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
            "Building" => CargoLine::Progress(describe_bar(rest)),
            "" | "Finished" | "Downloading" | "Downloaded" | "Updating" | "Locking" | "Adding" => {
                CargoLine::Status
            }
            _ => CargoLine::Message(line.to_owned()),
        }
    }
}

/// `[====>    ] 45/99: yew, gloo` in words.
fn describe_bar(bar: &str) -> String {
    let counts = bar.split_once("] ").map_or(bar, |(_, counts)| counts);
    let (done, names) = counts.split_once(": ").unwrap_or((counts, ""));
    format!("{} crates; now {names}", done.replace('/', " of "))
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
        check("    Building [====>   ] 45/99: yew", CargoLine::Progress("45 of 99 crates; now yew".into()));
        check("    Finished `dev` profile", CargoLine::Status);
        check("error[E0463]: can't find crate", CargoLine::Message("error[E0463]: can't find crate".into()));
    }

    #[test]
    fn output_is_split_at_carriage_returns_and_line_feeds() {
        let lines: Vec<String> = lines("a\rb\nc".as_bytes()).iter().collect();
        assert_eq!(lines, ["a", "b", "c"]);
    }
}
