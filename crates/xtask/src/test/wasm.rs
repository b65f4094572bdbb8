//! Tests compiled to Wasm: the replays in Node.js, and those of the page in headless Chrome.

use super::Queue;
use super::programs::build_each;
use crate::build::QUICK_BUILD;
use crate::error::Result;
use crate::tools::page_tools::TEST_RUNNER;
use crate::tools::{self, Tool, browser};
use crate::workspace::Workspace;

pub(super) const NEEDS: [Tool; 2] = [Tool::WasmTarget, Tool::Browser];

pub(super) fn quick(workspace: &Workspace, queue: &Queue<'_>) -> Result {
    // The other tests read files or start programs, which Wasm cannot.
    add_programs(workspace, queue, &["--test=web", "--test=replay"], Some(&browser::find(workspace)?.driver))
}

pub(super) fn long(workspace: &Workspace, queue: &Queue<'_>) -> Result {
    add_programs(workspace, queue, &["--test=replay", "--features=lab-effort/long"], None)
}

fn add_programs(
    workspace: &Workspace,
    queue: &Queue<'_>,
    selection: &[&str],
    driver: Option<&str>,
) -> Result {
    let (mut cargo, mut programs) = (workspace.cargo(), Vec::new());
    cargo.args(["test", "--locked"]).args(QUICK_BUILD).args(selection);
    let build = || build_each(workspace, "the Wasm tests", cargo, |program| programs.push(program));
    tools::ensure_beside(workspace, &[Tool::TestTools], build)?;
    for program in programs {
        for (run, arguments) in (1..).zip(one_name_each(queue.test_arguments())) {
            let mut command = program.command(workspace, Some(TEST_RUNNER));
            command.args(arguments).envs(driver.map(|driver| ("CHROMEDRIVER", driver)));
            // Each run needs a log of its own.
            let number = if run == 1 { String::new() } else { format!(" {run}") };
            queue.add(&format!("{} as Wasm{number}", program.name), command);
        }
    }
    Ok(())
}

/// The runner takes only one name, so several names need several runs.
fn one_name_each(arguments: &[String]) -> Vec<&[String]> {
    let are_names = !arguments.is_empty() && arguments.iter().all(|argument| !argument.starts_with('-'));
    if are_names { arguments.chunks(1).collect() } else { vec![arguments] }
}
