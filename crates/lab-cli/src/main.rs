//! The command line `wolfpack`: the lab without a browser, and a web server for the page.
//!
//! A script's output goes to standard output, and errors go to standard error. `wolfpack --help` lists the exit codes.

mod answers;
mod args;
mod colour;
mod console;
mod explore;
mod folder;
mod import;
mod incident;
mod input;
mod interrupt;
mod lesson;
mod link;
mod mark;
mod merge;
mod out_file;
mod output;
mod pack;
mod plan;
mod prompt;
mod run;
mod script;
mod serve;
mod shard;
mod site;
mod sweep;
mod wildcard;
mod windows;

use std::io::{self, IsTerminal};
use std::process::ExitCode;

use args::{Call, Command, Task};
use input::Input;
use out_file::OutFile;
use output::Error;
use script::{Order, Script, Source};

/// What Linux gives a main thread. Windows gives 1 or 2 MB, which the deepest script that is allowed can use up.
const STACK_BYTES: usize = 8 << 20;

fn main() -> ExitCode {
    let spawn = || std::thread::Builder::new().stack_size(STACK_BYTES).spawn(run_and_report);
    match cfg!(windows).then(spawn) {
        Some(Ok(thread)) => thread.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)),
        Some(Err(_)) | None => run_and_report(),
    }
}

fn run_and_report() -> ExitCode {
    let outcome = if serve::is_double_click() { serve::after_double_click() } else { run_command_line() };
    match outcome {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            output::report(&error);
            ExitCode::from(error.exit_code())
        }
    }
}

fn run_command_line() -> Result<(), Error> {
    let words = std::env::args_os().skip(1).collect();
    let Call { command, out } =
        args::parse(if cfg!(windows) { windows::restore_words(words) } else { words })?;
    match out {
        Some(out) => out.collect(|| execute(command)),
        None => execute(command),
    }
}

fn execute(command: Command) -> Result<(), Error> {
    match command {
        Command::Print(text) => output::stdout(&text),
        Command::Serve(order) => serve::serve(&order),
        Command::Console { setup, seed } => prompt::prompt(&setup, seed),
        // A script from the keyboard is typed at the prompt.
        Command::Script(
            Order { source: Source::File(Input::Standard), setup, .. },
            Task::Run { seed, json: false },
        ) if io::stdin().is_terminal() && OutFile::current().is_none() => prompt::prompt(&setup, seed),
        Command::Script(order, task) => {
            let mut script = Script::read(order)?;
            interrupt::exit_cleanly_on_interrupt();
            let result = perform(&mut script, task);
            script.close(result)
        }
        Command::Merge { shards, json } => merge::merge(&shards, json),
        Command::TestLessons(files) => lesson::test(&files),
        Command::ListLessons => lesson::list(),
        Command::Incident(order) => incident::run(order),
        Command::Pack(order) => pack::pack(order),
        Command::Mark(request) => mark::mark(&request),
        Command::Import { files, format, incident } => import::import(&files, &format, incident),
        Command::Plan(order) => plan::plan(*order),
        Command::Open(source) => link::open(&source),
    }
}

fn perform(script: &mut Script, task: Task) -> Result<(), Error> {
    match task {
        Task::Run { seed, json } => run::run(script, seed, json),
        Task::Link { seed, has_real_names } => link::link(script, seed, has_real_names),
        Task::Explore { seed, pairs, json } => explore::explore(script, seed, pairs, json),
        Task::Sweep { seeds, json } => sweep::sweep(script, seeds, json),
        Task::Shard { seeds } => shard::write(script, seeds).map(|()| script.accept_unclean_runs()),
    }
}
