//! `cargo xtask test`: the steps, and the names that select them.

mod browser;
mod lints;
mod native;
mod programs;
mod run;
mod servers;
mod wasm;
mod windows;

use crate::build::Profile;
use crate::error::{Error, Result};
use crate::size;
use crate::tools::Tool;
use crate::workspace::Workspace;
use run::Queue;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Options {
    /// Steps and groups.
    pub(crate) names: Vec<String>,
    /// What follows `--`. It is passed to every test program.
    pub(crate) test_arguments: Vec<String>,
    pub(crate) keep_going: bool,
}

impl Options {
    /// Whoever gives an option such as `--nocapture` or `--list` wants to read the output of the programs.
    fn has_options_for_tests(&self) -> bool {
        self.test_arguments.iter().any(|argument| argument.starts_with('-'))
    }
}

pub(crate) struct Step {
    /// Its name on the command line.
    pub(crate) name: &'static str,
    /// The name that selects it together with similar steps.
    pub(crate) group: Option<&'static str>,
    pub(crate) what: &'static str,
    /// The tools that are installed before the first step begins. Tools that must be compiled are left to the step.
    needs: &'static [Tool],
    /// Builds what the step needs, and queues its checks.
    prepare: fn(&Workspace, &Queue<'_>) -> Result,
}

/// The group that runs if none is named.
const QUICK: &str = "quick";
const LINTS: &str = "lints";
const SITE: &str = "site";
const LONG: &str = "long";

/// If it is set, the tests take all their seeds, lessons and screens instead of a sample.
const LONG_VARIABLE: &str = "LAB_LONG";

/// In the order in which they run.
pub(crate) const STEPS: [Step; 14] = [
    Step { name: "native", group: Some(QUICK), what: "the native tests", needs: &[], prepare: native::quick },
    Step {
        name: "wasm",
        group: Some(QUICK),
        what: "the Wasm tests, in Node.js and headless Chrome",
        needs: &wasm::NEEDS,
        prepare: wasm::quick,
    },
    Step {
        name: "browser",
        group: Some(QUICK),
        what: "the quick build of the page, in Chromium",
        needs: &browser::NEEDS,
        prepare: browser::quick,
    },
    Step {
        name: "fmt",
        group: Some(LINTS),
        what: "the source is formatted",
        needs: &[],
        prepare: lints::fmt,
    },
    Step {
        name: "scripts",
        group: Some(LINTS),
        what: "lints and types of the JavaScript",
        needs: &[Tool::Npm],
        prepare: lints::scripts,
    },
    Step {
        name: "clippy",
        group: Some(LINTS),
        what: "no warning, native and Wasm",
        needs: &[Tool::WasmTarget],
        prepare: lints::clippy,
    },
    Step {
        name: "size",
        group: Some(SITE),
        what: "the downloads of the shipped site",
        needs: &[Tool::Npm],
        prepare: weigh_site,
    },
    Step {
        name: "parts",
        group: Some(SITE),
        what: "every part of the shipped site that loads late, in Chromium",
        needs: &browser::NEEDS,
        prepare: browser::parts,
    },
    Step {
        name: "firefox",
        group: Some(SITE),
        what: "start, offline use, frames and touch, in Firefox",
        needs: &[Tool::Firefox],
        prepare: browser::in_firefox,
    },
    Step {
        name: "seeds",
        group: Some(LONG),
        what: "the native tests, with many seeds",
        needs: &[],
        prepare: native::long,
    },
    Step {
        name: "replays",
        group: Some(LONG),
        what: "every scenario and lesson, as Wasm",
        needs: &[Tool::WasmTarget],
        prepare: wasm::long,
    },
    Step {
        name: "shipped",
        group: Some(LONG),
        what: "all browser tests on the shipped site, with every lesson",
        needs: &browser::NEEDS,
        prepare: browser::long,
    },
    Step {
        name: "windows",
        group: None,
        what: "the command line and xtask, built for Windows and run by Wine",
        needs: &[],
        prepare: windows::tests,
    },
    Step {
        name: "servers",
        group: None,
        what: "the hosting page's settings on nginx and Apache, and the site after Jekyll",
        needs: &browser::NEEDS,
        prepare: servers::tests,
    },
];

pub(crate) fn test(workspace: &Workspace, options: &Options) -> Result {
    run::run_steps(workspace, &select_steps(&options.names)?, options)
}

fn select_steps(names: &[String]) -> Result<Vec<&'static Step>> {
    let names: Vec<&str> =
        if names.is_empty() { vec![QUICK] } else { names.iter().map(String::as_str).collect() };
    if let Some(unknown) = names.iter().find(|name| !STEPS.iter().any(|step| step.is_selected_by(name))) {
        let steps = STEPS.map(|step| step.name).join(", ");
        let remedy = format!(
            "The groups are {QUICK}, {LINTS}, {SITE} and {LONG}. The steps are {steps}. Put `--` before the name of a test"
        );
        return Err(Error::new("test", format!("there is no step `{unknown}`"), remedy));
    }
    Ok(STEPS.iter().filter(|step| names.iter().any(|name| step.is_selected_by(name))).collect())
}

impl Step {
    fn is_selected_by(&self, name: &str) -> bool {
        self.name == name || self.group == Some(name)
    }
}

fn weigh_site(workspace: &Workspace, queue: &Queue<'_>) -> Result {
    queue.site(Profile::Release)?;
    size::check(workspace)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn selected(line: &str) -> Result<Vec<&'static str>> {
        let names: Vec<String> = line.split_whitespace().map(str::to_owned).collect();
        Ok(select_steps(&names)?.iter().map(|step| step.name).collect())
    }

    #[test]
    fn steps_run_once_and_in_a_fixed_order() {
        assert_eq!(selected("size lints fmt"), Ok(vec!["fmt", "scripts", "clippy", "size"]));
    }

    #[test]
    fn only_the_quick_steps_run_by_default() {
        assert_eq!(selected(""), Ok(vec!["native", "wasm", "browser"]));
    }

    #[test]
    fn error_for_an_unknown_step_lists_the_valid_steps() {
        let refusal = selected("lint").unwrap_err().to_string();
        assert!(refusal.contains("`lint`") && refusal.contains("clippy"), "{refusal}");
    }
}
