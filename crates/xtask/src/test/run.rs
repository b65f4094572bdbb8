//! Runs the steps. One thread builds for one step after another, while others run each check as soon as it is built.

use std::cell::{Cell, RefCell};
use std::iter;
use std::path::PathBuf;
use std::process::Command;
use std::sync::mpsc::{self, Sender};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::thread;
use std::time::Instant;

use super::{Options, Step};
use crate::build::{Profile, build, build_copy_for_tests};
use crate::error::{Error, Result};
use crate::progress::print_line;
use crate::tools::{self, Tool};
use crate::workspace::Workspace;

/// A test program often ends with one long test, which would leave the other cores idle.
const CHECKS_AT_ONCE: usize = 2;

/// Takes the checks of the step that is being prepared.
pub(super) struct Queue<'a> {
    workspace: &'a Workspace,
    options: &'a Options,
    /// The position of that step among the chosen ones.
    step: Cell<usize>,
    checks: Sender<Check>,
    built_sites: RefCell<Vec<(Profile, PathBuf)>>,
}

/// A program that must end with success.
struct Check {
    step: usize,
    name: String,
    command: Command,
}

impl Queue<'_> {
    pub(super) fn add(&self, name: &str, command: Command) {
        let check = Check { step: self.step.get(), name: name.into(), command };
        self.checks.send(check).expect("the checks are read until the queue is dropped");
    }

    /// What the user has asked to pass to the test programs.
    pub(super) fn test_arguments(&self) -> &[String] {
        &self.options.test_arguments
    }

    /// Those arguments, or without any, the usual ones of a step.
    pub(super) fn test_arguments_or<'a>(&'a self, usual: &[&'a str]) -> Vec<&'a str> {
        match self.test_arguments() {
            [] => usual.to_vec(),
            given => given.iter().map(String::as_str).collect(),
        }
    }

    /// Returns the folder of the site. It is built only once, because earlier checks may still be reading it.
    pub(super) fn site(&self, profile: Profile) -> Result<PathBuf> {
        if let Some((_, folder)) = self.built_sites.borrow().iter().find(|(built, _)| *built == profile) {
            return Ok(folder.clone());
        }
        let folder = match profile {
            Profile::Dev => build_copy_for_tests(self.workspace)?,
            Profile::Release => build(self.workspace, profile)?,
        };
        self.built_sites.borrow_mut().push((profile, folder.clone()));
        Ok(folder)
    }
}

#[derive(Clone, Debug, Default)]
struct Outcome {
    is_begun: bool,
    /// The reason why the step cannot run on this machine.
    obstacle: Option<Error>,
    failures: Vec<Error>,
    passed_tests: usize,
}

/// The outcomes of the chosen steps so far.
struct Outcomes {
    steps: Mutex<Vec<Outcome>>,
    keep_going: bool,
}

impl Outcomes {
    fn lock(&self) -> MutexGuard<'_, Vec<Outcome>> {
        self.steps.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// A failure stops the later steps, but not the other checks of its own step.
    fn may_run(&self, step: usize) -> bool {
        self.keep_going || self.lock()[..step].iter().all(|earlier| earlier.failures.is_empty())
    }

    fn fail(&self, step: usize, error: Error) {
        print_line(&format!("FAILED  {error}"));
        self.lock()[step].failures.push(error);
    }
}

pub(super) fn run_steps(workspace: &Workspace, steps: &[&Step], options: &Options) -> Result {
    let begun = Instant::now();
    let outcomes = steps.iter().map(|step| install_tools(workspace, step)).collect::<Result<_>>()?;
    let outcomes = Outcomes { steps: Mutex::new(outcomes), keep_going: options.keep_going };
    let (checks, queued) = mpsc::channel();
    let queued = Mutex::new(queued);
    let next_check = || queued.lock().ok()?.recv().ok();
    thread::scope(|scope| {
        for _ in 0..CHECKS_AT_ONCE {
            scope.spawn(|| {
                iter::from_fn(next_check).for_each(|check| run_check(workspace, check, options, &outcomes))
            });
        }
        let queue = Queue { workspace, options, step: Cell::new(0), checks, built_sites: RefCell::default() };
        for (at, step) in steps.iter().enumerate() {
            if outcomes.may_run(at) && outcomes.lock()[at].obstacle.is_none() {
                queue.step.set(at);
                outcomes.lock()[at].is_begun = true;
                (step.prepare)(workspace, &queue).unwrap_or_else(|error| outcomes.fail(at, error));
            }
        }
    });
    let outcomes = outcomes.lock();
    println!("\nFinished after {} s.", begun.elapsed().as_secs());
    summarise(steps, &outcomes)?;
    // A mistyped name would otherwise pass.
    let has_only_names = !options.test_arguments.is_empty() && !options.has_options_for_tests();
    if !has_only_names || outcomes.iter().any(|outcome| outcome.passed_tests > 0) {
        return Ok(());
    }
    let why = format!("`{}` selects no test", options.test_arguments.join(" "));
    Err(Error::new(
        "test",
        why,
        "Give a part of a test's name, such as `scenarios::`, and the step that runs it",
    ))
}

/// Outside CI, a missing browser affects only the steps that need it.
fn install_tools(workspace: &Workspace, step: &Step) -> Result<Outcome> {
    for tool in step.needs {
        match tools::ensure(workspace, &[*tool]) {
            Err(error) if !workspace.ci && matches!(tool, Tool::Browser | Tool::Firefox) => {
                print_line(&format!("The step `{}` cannot run. {error}", step.name));
                return Ok(Outcome { obstacle: Some(error), ..Outcome::default() });
            }
            installed => installed?,
        }
    }
    Ok(Outcome::default())
}

fn run_check(
    workspace: &Workspace,
    Check { step, name, mut command }: Check,
    options: &Options,
    outcomes: &Outcomes,
) {
    if !outcomes.may_run(step) {
        outcomes.lock()[step].is_begun = false;
        return;
    }
    let begun = Instant::now();
    let checked = workspace.run_logged(&name, &mut command).and_then(|(status, output)| {
        let passed = passed_tests(&output);
        outcomes.lock()[step].passed_tests += passed.unwrap_or(0);
        if options.has_options_for_tests() && (passed != Some(0) || !status.success()) {
            print_line(&output);
        } else if !status.success() {
            print_line(&without_passed_tests(&output));
        } else if passed != Some(0) {
            let count = passed.map(|count| lab_text::counted(count, "test")).unwrap_or_default();
            print_line(&format!("ok      {name:<34} {count:>10} {:>7.1} s", begun.elapsed().as_secs_f32()));
        }
        workspace.check_logged(&name, status)
    });
    checked.unwrap_or_else(|error| outcomes.fail(step, error));
}

/// Adds up lines such as `test result: ok. 12 passed; 0 failed`. `None` if the output is not that of tests.
fn passed_tests(output: &str) -> Option<usize> {
    let count = |line: &str| line.strip_prefix("test result: ")?.split(' ').nth(1)?.parse::<usize>().ok();
    output.lines().filter_map(count).reduce(|sum, count| sum + count)
}

fn without_passed_tests(output: &str) -> String {
    output.lines().filter(|line| !line.ends_with(" ... ok")).collect::<Vec<_>>().join("\n")
}

fn summarise(steps: &[&Step], outcomes: &[Outcome]) -> Result {
    let (mut passed, mut failed, mut skipped) = (0, Vec::new(), 0);
    for (step, outcome) in steps.iter().zip(outcomes) {
        let (word, errors) = if !outcome.failures.is_empty() {
            failed.push(step.name);
            ("FAILED", outcome.failures.as_slice())
        } else if outcome.is_begun {
            passed += 1;
            ("ok", &[][..])
        } else {
            skipped += 1;
            ("NOT RUN", outcome.obstacle.as_slice())
        };
        println!("{word:<7} {:<8} {}", step.name, step.what);
        errors.iter().for_each(|error| println!("        {error}"));
    }
    // The plain closing line that continuous integration reads.
    println!("\nSteps: {passed} passed, {} failed, {skipped} skipped", failed.len());
    if failed.is_empty() {
        return Ok(());
    }
    Err(Error::new("test", format!("failed: {}", failed.join(", ")), "See the output above"))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Queues this test program, with an option that makes it succeed or fail without running a test.
    fn add_check(queue: &Queue<'_>, name: &str, option: &str) -> Result {
        let mut program = Command::new(std::env::current_exe().unwrap());
        program.arg(option);
        queue.add(name, program);
        Ok(())
    }

    const PASSING: Step = Step {
        name: "passing",
        group: None,
        what: "",
        needs: &[],
        prepare: |_, queue| add_check(queue, "a passing check", "--list"),
    };
    const FAILING: Step = Step {
        name: "failing",
        prepare: |_, queue| add_check(queue, "a failing check", "--no-such-option"),
        ..PASSING
    };
    const UNBUILDABLE: Step =
        Step { name: "unbuildable", prepare: |_, _| Err(Error::new("a", "b", "c")), ..PASSING };

    fn run(steps: &[&Step], options: &Options) -> Result<(), String> {
        run_steps(&Workspace::new(false), steps, options).map_err(|error| error.to_string())
    }

    #[test]
    fn a_failed_build_or_check_fails_the_run_and_stops_later_steps() {
        let (usual, keep_going) = (Options::default(), Options { keep_going: true, ..Options::default() });
        assert_eq!(run(&[&PASSING], &usual), Ok(()));
        assert!(run(&[&PASSING, &FAILING], &usual).unwrap_err().contains("failed: failing."));
        let both = [&UNBUILDABLE, &FAILING];
        assert!(run(&both, &usual).unwrap_err().contains("failed: unbuildable."));
        assert!(run(&both, &keep_going).unwrap_err().contains("failed: unbuildable, failing."));
        let mistyped = Options { test_arguments: vec!["nothing".into()], ..usual };
        assert!(run(&[&PASSING], &mistyped).unwrap_err().contains("`nothing` selects no test"));
    }

    #[test]
    fn passed_tests_are_added_up() {
        let output =
            "test a ... ok\ntest result: ok. 12 passed; 0 failed\ntest result: FAILED. 3 passed; 1 failed";
        assert_eq!(passed_tests(output), Some(15));
        assert_eq!(passed_tests("Finished"), None);
    }
}
