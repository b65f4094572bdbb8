//! `cargo xtask test`: runs every test step in order.

mod background;
mod clippy;
mod e2e;
mod native;
mod scripts;
mod servers;
mod wasm;
mod windows;

use std::env;
use std::time::{Duration, Instant};

use crate::build::{Profile, build};
use crate::error::{Error, Result};
use crate::size;
use crate::tools::{self, Tool, browser, firefox};
use crate::workspace::Workspace;
use background::BackgroundStep;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Options {
    /// Steps; with `is_dev`, the step `e2e` and parts of the names of its tests.
    pub(crate) names: Vec<String>,
    pub(crate) keep_going: bool,
    pub(crate) is_dev: bool,
}

pub(crate) struct Step {
    /// Its name on the command line.
    pub(crate) name: &'static str,
    pub(crate) what: &'static str,
    needs: &'static [Tool],
    run: fn(&Workspace) -> Result,
}

/// A step that runs in the background, and the step with which it begins. The build has minutes of work for one core.
const IN_BACKGROUND: [(&str, &str); 3] = [("build", "fmt"), ("build", "native"), ("wasm", "native")];
/// The first line of the summary.
const SUMMARY: &str = "step     outcome      seconds";

/// In the order they run: the quick ones first, and what is built before what looks at it.
pub(crate) const STEPS: [Step; 9] = [
    Step { name: "fmt", what: "the source is formatted", needs: &[], run: native::fmt },
    Step {
        name: "scripts",
        what: "lints and types of the JavaScript",
        needs: &[Tool::Npm],
        run: scripts::check,
    },
    Step {
        name: "clippy",
        what: "no warning, native and Wasm",
        needs: &[Tool::WasmTarget],
        run: clippy::lint,
    },
    Step { name: "native", what: "native tests", needs: &[], run: native::tests },
    Step {
        name: "wasm",
        what: "Wasm tests in Node and headless Chrome",
        needs: &wasm::NEEDS,
        run: wasm::tests,
    },
    Step { name: "build", what: "release build of the site", needs: &tools::FOR_BUILD, run: release_build },
    Step { name: "e2e", what: "the built site in Chromium", needs: &e2e::NEEDS, run: e2e::in_chromium },
    Step {
        name: "firefox",
        what: "start, offline, frames and touch in Firefox",
        needs: &[Tool::Firefox],
        run: e2e::in_firefox,
    },
    Step { name: "size", what: "size of the first load", needs: &[Tool::Npm], run: size::check },
];

/// These run only when they are named, because they need large tools.
pub(crate) const EXTRA_STEPS: [Step; 2] = [
    Step {
        name: "windows",
        what: "the command line and xtask, built for Windows and run by Wine",
        needs: &[],
        run: windows::tests,
    },
    Step {
        name: "servers",
        what: "the hosting page's settings on nginx and Apache, and the site after Jekyll",
        needs: &e2e::NEEDS,
        run: servers::tests,
    },
];

impl Step {
    /// Looks for the browser that it needs, if it needs one.
    fn find_browser(&self, workspace: &Workspace) -> Result {
        if self.needs.contains(&Tool::Browser) {
            browser::find(workspace)?;
        }
        if self.needs.contains(&Tool::Firefox) {
            firefox::browser(workspace).and(firefox::driver(workspace))?;
        }
        Ok(())
    }
}

enum Outcome {
    Passed,
    Failed(Error),
    /// It could not run, and this is not CI.
    NotRun(Error),
    /// An earlier step failed.
    NotReached,
}

pub(crate) fn test(workspace: &Workspace, options: &Options) -> Result {
    match &options.names[..] {
        names if !options.is_dev => run_steps(workspace, names, options.keep_going),
        [step, filters @ ..] if step == "e2e" => e2e::on_quick_build(workspace, filters),
        _ => Err(Error::new(
            "test",
            "only the step `e2e` takes `--dev`",
            "Run `cargo xtask test e2e --dev NAME`",
        )),
    }
}

/// Runs the named steps, or all; fails at the first failure unless told to go on.
fn run_steps(workspace: &Workspace, names: &[String], keep_going: bool) -> Result {
    let chosen = select_steps(names)?;
    // Building the tests replaces this program's file, and the system then no longer names it.
    let xtask = env::current_exe().map_err(|error| {
        Error::new("test", format!("cannot find itself ({error})"), "Run `cargo xtask test`")
    })?;
    install_tools(workspace, &chosen)?;
    let mut background: Vec<BackgroundStep> = Vec::new();
    let mut rows = Vec::new();
    let mut failed = false;
    for (at, step) in chosen.iter().enumerate() {
        let later = &chosen[at + 1..];
        if failed && !keep_going {
            rows.push((*step, Outcome::NotReached, Duration::ZERO));
            continue;
        }
        println!("\n=== {}: {}", step.name, step.what);
        let begun = Instant::now();
        for next in later.iter().filter(|it| IN_BACKGROUND.contains(&(it.name, step.name))) {
            if background.iter().all(|it| it.step != next.name) && next.find_browser(workspace).is_ok() {
                background.push(BackgroundStep::start(workspace, &xtask, next.name)?);
            }
        }
        let outcome = run(workspace, step, &mut background);
        failed |= matches!(outcome, Outcome::Failed(_));
        rows.push((*step, outcome, begun.elapsed()));
    }
    if names.is_empty() {
        let extra = EXTRA_STEPS.map(|step| step.name).join(", ");
        println!("\nThese steps run only when they are named: {extra}.");
    }
    summarise(&rows)
}

fn select_steps(names: &[String]) -> Result<Vec<&'static Step>> {
    if names.is_empty() {
        return Ok(STEPS.iter().collect());
    }
    let steps = || STEPS.iter().chain(&EXTRA_STEPS);
    for name in names {
        if !steps().any(|step| step.name == name) {
            let known = steps().map(|step| step.name).collect::<Vec<_>>().join(", ");
            return Err(Error::new("test", format!("there is no step `{name}`"), format!("Steps: {known}")));
        }
    }
    Ok(steps().filter(|step| names.iter().any(|name| name == step.name)).collect())
}

/// Installs what the steps need. A missing browser affects only the steps that need it.
fn install_tools(workspace: &Workspace, steps: &[&Step]) -> Result {
    let needed = |tool: &Tool| steps.iter().any(|step| step.needs.contains(tool));
    for tool in tools::ALL.iter().filter(|tool| needed(tool)) {
        match tools::ensure(workspace, &[*tool]) {
            Err(error) if matches!(tool, Tool::Browser | Tool::Firefox) => println!("  {tool}: {error}"),
            installed => installed?,
        }
    }
    Ok(())
}

fn run(workspace: &Workspace, step: &Step, background: &mut Vec<BackgroundStep>) -> Outcome {
    if let Err(error) = step.find_browser(workspace) {
        println!("{}: NOT RUN. {error}", step.name);
        return if workspace.ci { Outcome::Failed(error) } else { Outcome::NotRun(error) };
    }
    let begun_before = background.extract_if(.., |it| it.step == step.name).next();
    match begun_before.map_or_else(|| (step.run)(workspace), |it| it.finish(workspace)) {
        Ok(()) => Outcome::Passed,
        Err(error) => {
            println!("{}: FAILED. {error}", step.name);
            Outcome::Failed(error)
        }
    }
}

fn release_build(workspace: &Workspace) -> Result {
    build(workspace, Profile::Release).map(|_| ())
}

fn summarise(rows: &[(&Step, Outcome, Duration)]) -> Result {
    println!("\n{SUMMARY}");
    let (mut passed, mut failed, mut skipped) = (0, Vec::new(), 0);
    for (step, outcome, took) in rows {
        let (word, remark) = match outcome {
            Outcome::Passed => ("ok", String::new()),
            Outcome::Failed(error) => ("FAILED", error.to_string()),
            Outcome::NotRun(error) => ("NOT RUN", error.to_string()),
            Outcome::NotReached => ("not reached", String::new()),
        };
        match outcome {
            Outcome::Passed => passed += 1,
            Outcome::Failed(_) => failed.push(step.name),
            Outcome::NotRun(_) | Outcome::NotReached => skipped += 1,
        }
        println!("{:<8} {word:<11} {:>8.1}  {remark}", step.name, took.as_secs_f32());
    }
    // The plain closing line that continuous integration reads.
    println!("\nSteps: {passed} passed, {} failed, {skipped} skipped", failed.len());
    if failed.is_empty() {
        return Ok(());
    }
    Err(Error::new("test", format!("failed: {}", failed.join(", ")), "See the output of that step above"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn steps_run_in_a_fixed_order_regardless_of_argument_order() {
        let names = ["size".to_owned(), "fmt".to_owned()];
        let chosen: Vec<_> = select_steps(&names).unwrap().iter().map(|step| step.name).collect();
        assert_eq!(chosen, ["fmt", "size"]);
    }

    #[test]
    fn an_extra_step_runs_only_when_it_is_named() {
        let has_windows =
            |names: &[String]| select_steps(names).unwrap().iter().any(|step| step.name == "windows");
        assert!(!has_windows(&[]) && has_windows(&["windows".into()]));
    }

    #[test]
    fn error_for_an_unknown_step_lists_the_valid_steps() {
        let refusal = select_steps(&["lint".to_owned()]).err().unwrap().to_string();
        assert!(refusal.contains("`lint`") && refusal.contains("clippy"), "{refusal}");
    }
}
