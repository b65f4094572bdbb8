//! `cargo xtask`: builds, serves, tests and measures the lab. `cargo xtask help` lists the subcommands.

#![allow(clippy::print_stdout, clippy::print_stderr)]

mod audit;
mod bench;
mod build;
mod error;
mod fuzz;
mod mutants;
mod options;
mod pins;
mod progress;
mod release;
mod serve;
mod size;
mod test;
mod tools;
mod workspace;

use std::process::ExitCode;

use error::Result;
use options::Subcommand;
use workspace::Workspace;

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    match options::parse(&arguments).and_then(run) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("\nxtask: {error}");
            ExitCode::FAILURE
        }
    }
}

fn run((subcommand, ci): (Subcommand, bool)) -> Result {
    let workspace = Workspace::new(ci);
    match subcommand {
        Subcommand::Help => {
            println!("{}", options::help());
            Ok(())
        }
        Subcommand::Tools => tools::install_all(&workspace),
        Subcommand::Audit { offline } => audit::audit(&workspace, offline),
        Subcommand::Build(profile) => build::build(&workspace, profile).map(|_| ()),
        Subcommand::Assets => build::assets_for_trunk(&workspace),
        Subcommand::Serve(options) => serve::serve(&workspace, &options),
        Subcommand::Test(options) => test::test(&workspace, &options),
        Subcommand::Size { accept: false } => size::check(&workspace),
        Subcommand::Size { accept: true } => size::accept(&workspace),
        Subcommand::Bench { store, count: None } => bench::bench(&workspace, store),
        Subcommand::Bench { count: Some(words), .. } => bench::count(&workspace, &words),
        Subcommand::Frames { store } => bench::frames(&workspace, store),
        Subcommand::Waits(words) => bench::waits(&workspace, &words),
        Subcommand::Fuzz { targets, task } => fuzz::fuzz(&workspace, &targets, &task),
        Subcommand::Mutants(words) => mutants::mutants(&workspace, &words),
        Subcommand::Release => release::release(&workspace),
        Subcommand::Pictures => bench::pictures(&workspace),
    }
}
