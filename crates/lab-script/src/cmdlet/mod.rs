//! Cmdlets. One description gives a cmdlet its binding, help, completion and tested examples.

mod arguments;
pub(crate) mod data;
mod invocation;
mod language;
mod objects;
mod prelude;
mod text;

pub use invocation::{Invocation, Phase};
pub use language::{Results, Runspace};
pub(crate) use language::{jobs, parameter_help};

use crate::bind::signature::Param;
use crate::error::ErrorRecord;
use crate::eval::Task;

/// The modules of PowerShell itself, and their cmdlets. Programs belong to no module.
const MODULES: &[(&str, &[&[&Cmdlet]])] = &[
    ("Microsoft.PowerShell.Core", &[language::CORE]),
    ("Microsoft.PowerShell.Host", &[language::HOST]),
    ("Microsoft.PowerShell.Management", &[data::MANAGEMENT, language::MANAGEMENT]),
    ("Microsoft.PowerShell.Security", &[language::SECURITY]),
    ("Microsoft.PowerShell.Utility", &[language::UTILITY, objects::UTILITY, data::UTILITY, text::UTILITY]),
    ("", &[data::PROGRAMS, language::PROGRAMS]),
];

pub fn built_in() -> &'static [&'static Cmdlet] {
    // A `LazyLock` would hold the list's code, and the unit tests would have to compile every cmdlet.
    static ALL: std::sync::OnceLock<Vec<&Cmdlet>> = std::sync::OnceLock::new();
    ALL.get_or_init(|| MODULES.iter().flat_map(|(_, lists)| lists.concat()).collect())
}

/// The module that lists a cmdlet of PowerShell itself.
pub fn built_in_module(name: &str) -> Option<&'static str> {
    let is_in = |lists: &[&[&Cmdlet]]| lists.iter().copied().flatten().any(|cmdlet| cmdlet.name == name);
    MODULES.iter().find(|(_, lists)| is_in(lists)).map(|(module, _)| *module)
}

/// A cmdlet by name or alias, in any case.
pub fn find(cmdlets: &[&'static Cmdlet], word: &str) -> Option<&'static Cmdlet> {
    cmdlets.iter().find(|cmdlet| cmdlet.is_called(word)).copied()
}

/// How a cmdlet takes pipeline input.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Input {
    /// Takes nothing from the pipeline.
    None,
    /// Runs once for each object, bound to its pipeline parameters.
    Each,
    /// Runs once with all objects.
    All,
    /// Like `Each`, and it also runs before the first object and after the last: see [`Invocation::phase`].
    Stream,
}

/// A script and what it prints; run as a test.
#[derive(Clone, Copy, Debug)]
pub struct Example {
    pub script: &'static str,
    /// The expected output, with lines separated by `\n`.
    pub output: &'static str,
}

/// Where a command comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Origin {
    /// A cmdlet of Windows or of PowerShell.
    Windows,
    /// A program such as `ping.exe`.
    Program,
    /// Windows does not have it, so nothing about it can differ.
    Lab,
}

/// When a cmdlet that changes something asks first on Windows (facts: powershell §1, §3).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Confirms {
    /// With `-Confirm`.
    OnRequest,
    ByDefault,
    /// The cmdlet has neither `-WhatIf` nor `-Confirm`.
    Never,
}

/// What the rest of a pipeline needs to know about a cmdlet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Trait {
    /// Passes on the objects that meet a condition.
    Filters,
    /// Drops all objects.
    Discards,
    /// On Windows it writes each object to a file as that arrives. Here it waits for all.
    WritesAsItReads,
    /// On Windows it reads each object as that arrives. Here it waits for all, so it keeps copies.
    ReadsEachAtOnce,
    /// Unless it is given properties, it shows objects in their default view.
    ShowsDefaultView,
    /// Shows properties as columns. A computed property that fails is blank.
    MakesColumns,
    /// Shows one property, even if a pattern fits several.
    ShowsOneProperty,
    /// Formats or exports all its input.
    MakesReport,
}

/// A command of the console, as data. A declaration names what differs from [`Cmdlet::new`].
#[derive(Debug)]
pub struct Cmdlet<R: ?Sized = dyn Body> {
    /// Verb and noun.
    pub name: &'static str,
    pub aliases: &'static [&'static str],
    /// What the cmdlet does, in a sentence or two.
    pub synopsis: &'static str,
    /// Limits and differences from Windows, one paragraph each.
    pub notes: &'static [&'static str],
    pub signature: &'static [Param],
    pub input: Input,
    /// Changes the lab: it takes -WhatIf, and a read-only check may not call it.
    pub changes: bool,
    pub confirms: Confirms,
    pub origin: Origin,
    pub traits: &'static [Trait],
    /// Shown by Get-Help, run by the tests.
    pub examples: &'static [Example],
    pub run: R,
}

impl<R> Cmdlet<R> {
    /// A cmdlet of Windows that has no aliases or parameters, takes no input and changes nothing.
    pub const fn new(run: R) -> Self {
        Cmdlet {
            name: "",
            aliases: &[],
            synopsis: "",
            notes: &[],
            signature: &[],
            input: Input::None,
            changes: false,
            confirms: Confirms::OnRequest,
            origin: Origin::Windows,
            traits: &[],
            examples: &[],
            run,
        }
    }
}

/// The defaults of a cmdlet of PowerShell itself.
pub(crate) const BUILT_IN: Cmdlet<Run> = Cmdlet::new(Run::Now(|_| Ok(())));

impl<R: ?Sized> Cmdlet<R> {
    pub fn has(&self, wanted: Trait) -> bool {
        self.traits.contains(&wanted)
    }

    /// Whether this is its name or one of its aliases.
    pub(crate) fn is_called(&self, word: &str) -> bool {
        self.name.eq_ignore_ascii_case(word)
            || self.aliases.iter().any(|alias| alias.eq_ignore_ascii_case(word))
    }

    /// The part before the dash.
    pub fn verb(&self) -> &'static str {
        self.name.split_once('-').map_or(self.name, |(verb, _)| verb)
    }

    /// The part after the dash.
    pub fn noun(&self) -> &'static str {
        self.name.split_once('-').map_or("", |(_, noun)| noun)
    }
}

/// What a cmdlet does. A host wraps the invocation to give its own cmdlets more.
pub trait Body: Sync {
    /// Starts one run, which ends with [`Invocation::finish`].
    fn start<'r>(&'r self, run: Invocation<'r>) -> Task<'r>;

    /// Whether a terminating error of this cmdlet ends the script, not only the statement.
    fn is_vital(&self) -> bool {
        false
    }

    /// Whether it may simulate for long, so that Tab must not run it.
    fn is_slow(&self) -> bool {
        false
    }

    /// Whether an unknown `-Name` is a value, as in `Write-Host -x`.
    fn takes_unknown_parameters(&self) -> bool {
        false
    }

    /// Whether every `-Name` is a value, even that of a common parameter.
    fn takes_only_words(&self) -> bool {
        false
    }
}

pub enum Run {
    /// Finishes immediately.
    Now(fn(&mut Invocation<'_>) -> Result<(), ErrorRecord>),
    /// Runs script code, which may be suspended: `Run::Waits(|run| Box::pin(sort(run)))`.
    Waits(for<'r> fn(&'r mut Invocation<'_>) -> Task<'r>),
}

impl Body for Run {
    fn start<'r>(&'r self, mut run: Invocation<'r>) -> Task<'r> {
        Box::pin(async move {
            let result = match self {
                Run::Now(body) => body(&mut run).map_err(Into::into),
                Run::Waits(body) => body(&mut run).await,
            };
            run.finish(result).await
        })
    }
}
