//! A script that the command line names: reading it, running it, and what is said after its last run.

use std::fs;
use std::path::{Component, Path};

use lab_session::Session;
use lab_shell::{Category, ErrorRecord, Gap, Item, REAL_FOLDER, Run, Shell};

use crate::answers::Answers;
use crate::console::{self, Setup};
use crate::input::{Input, NamedText};
use crate::out_file::OutFile;
use crate::output::{self, Error};
use crate::{colour, interrupt};

#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Order {
    pub(crate) source: Source,
    pub(crate) arguments: Vec<String>,
    pub(crate) setup: Setup,
    pub(crate) on_gap: OnGap,
    /// By `--seed` or `--seeds`.
    pub(crate) is_seed_given: bool,
}

impl Order {
    /// The files that it reads.
    pub(crate) fn inputs(&self) -> Vec<Input> {
        let script = if let Source::File(file) = &self.source { Some(file) } else { None };
        script
            .into_iter()
            .chain(&self.setup.preparation)
            .chain(self.setup.cluster.iter().flat_map(|it| &it.files.inputs))
            .cloned()
            .collect()
    }
}

/// What a gap does to the exit status of a script that has reached its end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum OnGap {
    Report,
    /// `--allow-gaps`
    Allow,
    /// `--strict`
    Fail,
}

#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Source {
    File(Input),
    /// The text after `-c`.
    Commands(String),
}

pub(crate) struct Script {
    /// For messages.
    pub(crate) name: String,
    text: String,
    order: Order,
    answers: Answers,
    /// Of all its runs, each once.
    gaps: Vec<Gap>,
    unsaved: Vec<String>,
    /// Why one of its runs was not clean.
    objection: Option<&'static str>,
    /// Why changes to real files were dropped.
    dropped: Vec<String>,
    /// A run has ended with this seed in place of the one that it was given.
    own_seed: Option<u64>,
}

/// The result of a script that ran to its end.
pub(crate) struct ScriptRun {
    pub(crate) session: Session,
    /// The first mistake that did not stop the script: an unknown command, or a value that is never valid.
    pub(crate) mistake: Option<ErrorRecord>,
    /// `None` if it met no gap.
    on_gap: Option<OnGap>,
    has_dropped_changes: bool,
    exit_code: i64,
}

impl ScriptRun {
    /// Fails if anything went wrong. The details are printed elsewhere.
    pub(crate) fn result(&self) -> Result<(), Error> {
        exit(self.exit_code)?;
        match self.on_gap {
            _ if self.mistake.is_some() => Err(Error::Reported),
            Some(OnGap::Fail) => Err(Error::Reported),
            Some(OnGap::Report) => Err(Error::Gap),
            _ if self.has_dropped_changes => Err(Error::Reported),
            Some(OnGap::Allow) | None => Ok(()),
        }
    }
}

/// What `exit` with this number means for the program.
pub(crate) fn exit(code: i64) -> Result<(), Error> {
    if code == 0 { Ok(()) } else { Err(Error::Exit(u8::try_from(code).unwrap_or(u8::MAX))) }
}

impl Script {
    pub(crate) fn read(order: Order) -> Result<Self, Error> {
        let NamedText { name, text } = match &order.source {
            Source::File(input) => input.read()?,
            Source::Commands(text) => NamedText { name: "-c".into(), text: text.clone() },
        };
        // PowerShell would drop the arguments without a word.
        let reads_arguments =
            || ["param", "args", "myinvocation"].iter().any(|word| text.to_lowercase().contains(word));
        if let Some(first) = order.arguments.first().filter(|_| !reads_arguments()) {
            return Err(Error::Usage(format!("{name} takes no arguments; leave out '{first}'")));
        }
        Ok(Self {
            name,
            text,
            order,
            answers: Answers::default(),
            gaps: Vec::new(),
            unsaved: Vec::new(),
            objection: None,
            dropped: Vec::new(),
            own_seed: None,
        })
    }

    /// The text, and the options that change what it does. Each machine may have its own folder.
    pub(crate) fn identity(&self) -> String {
        let Order { arguments, setup: Setup { preset, version, host, .. }, on_gap, .. } = &self.order;
        let preparation = self.order.setup.preparation.as_ref().and_then(|it| it.read().ok());
        let text = preparation.map(|it| it.text).unwrap_or_default() + &self.text;
        if preset.is_none() && arguments.is_empty() && *on_gap == OnGap::Report {
            return text;
        }
        format!("{preset:?} {version:?} {host:?} {arguments:?} {on_gap:?}\n{text}")
    }

    /// Runs the script in a new console. Its warnings and non-terminating errors go to standard error.
    pub(crate) fn run(
        &mut self,
        seed: u64,
        mut on_item: impl FnMut(&Item) -> Result<(), Error>,
    ) -> Result<ScriptRun, Error> {
        let mut console = self.order.setup.open(seed)?;
        let mut run = self.start(&console.shell).map_err(|error| self.failure(&error))?;
        let (mut answers, mut mistake, mut has_error) = (std::mem::take(&mut self.answers), None, false);
        answers.rewind();
        let played = console.play(&mut run, &mut answers, |item, has_ended_run| {
            match item {
                // The terminating error is printed last.
                _ if has_ended_run => (),
                // A gap is told at once, because the program may be killed before its closing list; but not for each seed.
                Item::Warning(text) if self.gaps.iter().any(|gap| gap.is_told_by(text)) => (),
                Item::Error(error) => {
                    has_error = true;
                    if (item.mistake().is_some() || is_wrong_value(error)) && !error.is_only_gap() {
                        mistake.get_or_insert_with(|| error.clone());
                    }
                    output::report(&self.failure(error));
                }
                Item::Warning(_) | Item::Verbose(_) => {
                    output::stderr(&colour::warning(&console::lines(item)))
                }
                Item::Objects { .. } | Item::Host(_) => (),
            }
            on_item(item)
        });
        self.answers = answers;
        let on_gap = (!run.gaps().is_empty()).then_some(self.order.on_gap);
        add_new(&mut self.gaps, run.gaps());
        let unsaved = console.take_unsaved();
        let objection = console::objection(&run, has_error);
        self.objection = self.objection.or(objection);
        let saved = console.save_files(objection, !unsaved.is_empty());
        add_new(&mut self.unsaved, unsaved);
        self.own_seed = self.own_seed.or(Some(console.session.start().seed).filter(|own| *own != seed));
        let dropped = saved?;
        let has_dropped_changes = dropped.is_some();
        add_new(&mut self.dropped, dropped.into_iter().collect());
        played?;
        match run.error() {
            Some(error) => Err(self.failure(error)),
            None if !run.is_done() => Err(interrupt::stopped()),
            None => Ok(ScriptRun {
                session: console.session,
                mistake,
                on_gap,
                has_dropped_changes,
                exit_code: run.exit_code(),
            }),
        }
    }

    /// For a result that records how each run went, and so is complete even if one was not clean.
    pub(crate) fn accept_unclean_runs(&mut self) {
        self.objection = None;
    }

    /// Prints the error of the work, if any, and after it an ignored seed, the gaps and what was not saved.
    pub(crate) fn close(self, result: Result<(), Error>) -> Result<(), Error> {
        let result = result.inspect_err(output::report).map_err(|error| Error::Exit(error.exit_code()));
        if let Some(seed) = self.own_seed.filter(|_| self.order.is_seed_given) {
            output::note(&format!(
                "the lab ran with its own seed {seed}, not with yours; remove -Seed from Use-LabPreset"
            ));
        }
        if let (Some(out), Some(why)) = (OutFile::current(), self.objection) {
            out.note_objection(why);
        }
        self.order.setup.warn_unsaved_files(&self.unsaved);
        print_gaps(&self.gaps);
        output::stderr(&colour::warning(&self.dropped.concat()));
        result
    }

    fn start(&self, shell: &Shell) -> Result<Run, ErrorRecord> {
        let Source::File(input) = &self.order.source else { return shell.start(&self.text) };
        let below = match input {
            Input::File(path) => self.path_in_working_folder(path),
            Input::Standard => "Script.ps1".into(),
        };
        shell.start_file(&format!(r"{}\{below}", shell.location()), &self.text, &self.order.arguments)
    }

    /// A script from outside the folder runs as if it lay at its top, so that `$PSScriptRoot` is the working folder.
    fn path_in_working_folder(&self, script: &Path) -> String {
        let inside = || {
            let dir = fs::canonicalize(self.order.setup.dir.as_ref()?).ok()?;
            Some(fs::canonicalize(script).ok()?.strip_prefix(dir).ok()?.to_owned())
        };
        let below = inside().unwrap_or_else(|| script.file_name().unwrap_or_default().into());
        let names: Vec<_> =
            below.components().map(|name| Component::as_os_str(name).to_string_lossy()).collect();
        names.join("\\")
    }

    /// Names the file that the error is in, by its real path if it has one.
    fn failure(&self, error: &ErrorRecord) -> Error {
        let dir = self.order.setup.dir.as_ref();
        let real = |file: &str| {
            let below = file.strip_prefix(REAL_FOLDER)?.strip_prefix('\\')?;
            Some(below.split('\\').fold(dir?.clone(), |path, name| path.join(name)).display().to_string())
        };
        let file =
            error.file().map_or_else(|| self.name.clone(), |file| real(file).unwrap_or_else(|| file.into()));
        let mut error = error.clone();
        let is_missing = error.id == "PathNotFound" || error.message.starts_with("Could not find file");
        if is_missing && dir.is_none() && error.message.contains(r"'C:\Users\") {
            error
                .hint
                .get_or_insert_with(|| "To give the script files of your computer, add --dir FOLDER.".into());
        }
        Error::Script { file, error: Box::new(error) }
    }
}

fn print_gaps(gaps: &[Gap]) {
    output::stderr(&colour::warning(
        &Gap::list(gaps, gaps.len()).into_iter().map(|line| line + "\n").collect::<String>(),
    ));
}

fn add_new<T: PartialEq>(known: &mut Vec<T>, mut more: Vec<T>) {
    more.retain(|each| !known.contains(each));
    known.append(&mut more);
}

/// True if the error is about a value that is never valid, whatever the state of the lab.
fn is_wrong_value(error: &ErrorRecord) -> bool {
    const REFUSED_VALUES: [&str; 4] =
        ["OutOfRange", "QuantityOutOfRange", "PropertyOutOfBounds", "NameUnusable"];
    let is_value = matches!(error.category, Category::InvalidArgument | Category::InvalidType);
    is_value || REFUSED_VALUES.contains(&&*error.id)
}
