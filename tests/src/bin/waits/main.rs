//! `cargo xtask waits`: times everything that a user waits for, with a small input and one about ten times as large.
//!
//! The arguments are the command line's program, and the names of the groups to time. A group is a lab of `labs.txt`,
//! `figures`, `incidents` or `subcommands`. Times are taken from the clock, once each, so the machine should be idle.

#![allow(clippy::print_stdout, clippy::print_stderr, reason = "the table is this program's result")]

mod command_line;
mod labs;
mod page;

use std::env;
use std::path::PathBuf;
use std::process::ExitCode;

const SUBCOMMANDS: &str = "subcommands";
const FIGURES: &str = "figures";
const INCIDENTS: &str = "incidents";
/// An input ten times as large may take this many times as long before its row is marked.
const MAX_GROWTH: f64 = 15.0;
/// Nobody notices a shorter wait, and its growth is mostly noise.
const NOTICEABLE_MS: f64 = 100.0;

/// What was timed, and its milliseconds.
type Timings = Vec<(String, f64)>;

struct Row {
    what: String,
    small: f64,
    large: f64,
}

fn main() -> ExitCode {
    let mut arguments = env::args().skip(1);
    let program = PathBuf::from(arguments.next().expect("the first argument is the command line's program"));
    let groups: Vec<String> = arguments.collect();
    let known: Vec<&str> = labs::all().map(|lab| lab.name).chain([SUBCOMMANDS, FIGURES, INCIDENTS]).collect();
    if let Some(group) = groups.iter().find(|it| !known.contains(&it.as_str())) {
        eprintln!("There is no group `{group}`. Groups: {}", known.join(", "));
        return ExitCode::FAILURE;
    }
    let mut rows = Vec::new();
    let mut compare = |group: &str, place: &str, [small, large]: [u32; 2], time: &dyn Fn(u32) -> Timings| {
        if groups.is_empty() || groups.iter().any(|it| it == group) {
            eprintln!("  {group}, {place}");
            let (small, large) = (time(small), time(large));
            rows.extend(small.into_iter().zip(large).map(|((what, small), (same, large))| {
                assert_eq!(what, same, "both sizes have the same rows");
                Row { what: format!("{group}, {place}: {what}"), small, large }
            }));
        }
    };
    for lab in labs::all() {
        compare(lab.name, "command line", lab.sizes, &|size| command_line::console(&program, &lab, size));
        compare(lab.name, "page", lab.sizes, &|size| page::lab(&lab, size));
    }
    compare(SUBCOMMANDS, "command line", [1, 10], &|scale| command_line::subcommands(&program, scale));
    compare(FIGURES, "page", [1, 10], &page::figures);
    compare(INCIDENTS, "page", [3, 30], &page::incidents);
    print_table(rows);
    ExitCode::SUCCESS
}

/// The slowest rows come last, where the terminal still shows them.
fn print_table(mut rows: Vec<Row>) {
    rows.sort_by(|a, b| a.large.total_cmp(&b.large));
    println!("\nsmall, ms  large, ms  growth");
    for Row { what, small, large } in &rows {
        let growth = large / small;
        let mark = if *large >= NOTICEABLE_MS && growth > MAX_GROWTH { '!' } else { ' ' };
        println!("{small:>9.0}  {large:>9.0}  {growth:>5.1}{mark}  {what:.100}");
    }
    println!("\n{} rows. ! marks a noticeable wait that grows more than {MAX_GROWTH} times.", rows.len());
}
