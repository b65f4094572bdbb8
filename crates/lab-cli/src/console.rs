//! The console in which scripts and the prompt run: how it is set up, and how it plays one script.

use std::io::{self, IsTerminal};
use std::path::PathBuf;
use std::rc::Rc;
use std::time::Duration;

use lab_session::{Session, Start};
use lab_shell::help::quoted;
use lab_shell::{ErrorRecord, IsOver, Item, Offer, REAL_FOLDER, Run, Shell, Value};
use lab_world::preset::Preset;

use crate::answers::Answers;
use crate::folder::Folder;
use crate::input::Input;
use crate::output::{self, Error};
use crate::plan::OwnCluster;
use crate::{colour, interrupt};

/// How long a script runs before its output is shown on a terminal.
const SLICE: Duration = Duration::from_millis(200);

/// Where a script starts.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct Setup {
    /// The arguments of Use-LabPreset.
    pub(crate) preset: Option<String>,
    pub(crate) version: Option<String>,
    pub(crate) host: Option<String>,
    pub(crate) dir: Option<PathBuf>,
    /// `--allow-delete`
    pub(crate) allows_delete: bool,
    /// The script of `--prepare`.
    pub(crate) preparation: Option<Input>,
    /// `--blind`
    pub(crate) is_blind: bool,
    pub(crate) cluster: Option<Box<OwnCluster>>,
}

pub(crate) struct Console {
    pub(crate) shell: Shell,
    pub(crate) session: Session,
    folder: Option<Rc<Folder>>,
}

impl Setup {
    /// False if the script starts with an empty rack.
    pub(crate) fn has_lab(&self) -> bool {
        self.preset.is_some() || self.cluster.is_some() || self.preparation.is_some()
    }

    pub(crate) fn open(&self, seed: u64) -> Result<Console, Error> {
        let mut console = self.lab(seed)?;
        if let Some(cluster) = &self.cluster {
            console.session = cluster.build(self.preset.is_some().then_some(&console.session))?;
        }
        if let Some(script) = &self.preparation {
            console.prepare("--prepare", &script.read()?.text)?;
            // Its variables and errors would tell what it has done.
            console.shell = Shell::new();
        }
        if let Some(host) = &self.host {
            console.prepare("--on", &format!("Enter-PSSession {}", quoted(host)))?;
        }
        if let Some(dir) = &self.dir {
            let now = match console.prepare("--dir", "Get-Date")?.first() {
                Some(Value::Date(now)) => Some(*now),
                _ => None,
            };
            let folder = Rc::new(Folder::open(dir, self.allows_delete, now)?);
            console.shell.mount(folder.clone()).map_err(|error| refusal_error("--dir", &error))?;
            console.folder = Some(folder);
        }
        console.shell.set_blind(self.is_blind);
        console.shell.set_prompts(true);
        console.shell.set_colours(colour::on_stdout());
        console.fit_terminal();
        Ok(console)
    }

    fn lab(&self, seed: u64) -> Result<Console, Error> {
        let empty = || Console {
            shell: Shell::new(),
            session: Session::new(Start { preset: Preset::Empty, seed }),
            folder: None,
        };
        let Some(preset) = &self.preset else { return Ok(empty()) };
        let option = if self.version.is_some() { "--preset with --era" } else { "--preset" };
        let version =
            self.version.as_ref().map(|version| format!("-Era {}", quoted(version))).unwrap_or_default();
        let mut console = empty();
        console.prepare(option, &format!("Use-LabPreset {preset} {version}")).map(|_| console)
    }

    /// Says that these files are gone with the run, and how to keep them.
    pub(crate) fn warn_unsaved_files(&self, paths: &[String]) {
        if paths.is_empty() {
            return;
        }
        let mut text: String = paths.iter().map(|path| format!("wolfpack: {path} was not saved\n")).collect();
        text += &match &self.dir {
            Some(dir) => format!(
                "  To keep a file, write it in {REAL_FOLDER}, which is the folder '{}', and not on another computer.\n",
                dir.display()
            ),
            None => "  To keep a file, add --dir FOLDER, and write it in the working folder.\n".to_owned(),
        };
        output::stderr(&colour::warning(&text));
    }
}

impl Console {
    /// Runs the command that an option stands for.
    fn prepare(&mut self, option: &str, command: &str) -> Result<Vec<Value>, Error> {
        let outcome = self.shell.run(command, &mut self.session);
        for item in &outcome.items {
            if let Item::Error(error) = item {
                return Err(refusal_error(option, error));
            }
        }
        Ok(outcome.values())
    }

    pub(crate) fn fit_terminal(&mut self) {
        if let Some(width) = output::terminal_width() {
            self.shell.set_width(width);
        }
    }

    /// Runs a script until it is done or interrupted, and answers its questions. `on_item` also learns whether the
    /// item is the error that has ended the run.
    pub(crate) fn play(
        &mut self,
        run: &mut Run,
        answers: &mut Answers,
        mut on_item: impl FnMut(&Item, bool) -> Result<(), Error>,
    ) -> Result<(), Error> {
        // A slice may end a table early. Output that is kept must not depend on the speed of the computer.
        // But only between slices can Ctrl+C stop a command.
        let is_watched =
            interrupt::is_caught() || output::terminal_width().is_some() && io::stdin().is_terminal();
        while !run.is_done() && !interrupt::is_interrupted() {
            let items = if is_watched {
                self.shell.advance(run, &mut self.session, &time_slice())
            } else {
                self.shell.step(run, &mut self.session)
            };
            for item in items {
                on_item(&item, matches!(&item, Item::Error(error) if run.error() == Some(error)))?;
            }
            if let Some(question) = run.question() {
                run.answer(answers.ask(question.prompt(), question.is_secret()).as_deref());
            }
        }
        Ok(())
    }

    /// See [`Folder::save`].
    pub(crate) fn save_files(
        &self,
        objection: Option<&str>,
        has_unsaved: bool,
    ) -> Result<Option<String>, Error> {
        let Some(folder) = &self.folder else { return Ok(None) };
        let _saving = interrupt::defer();
        folder.save(objection, has_unsaved)
    }

    /// See [`Folder::begin_script`].
    pub(crate) fn begin_script(&self) {
        self.folder.iter().for_each(|folder| folder.begin_script());
    }

    /// The files in memory that scripts have written since the last call.
    pub(crate) fn take_unsaved(&mut self) -> Vec<String> {
        let path = |offer| match offer {
            Offer::File { path, .. } => Some(path),
            Offer::Grid { .. } => None,
        };
        self.shell.take_offers().into_iter().filter_map(path).collect()
    }
}

/// Why a run was not clean, and so may change no existing file. The text continues a sentence after "the script".
pub(crate) fn objection(run: &Run, has_shown_error: bool) -> Option<&'static str> {
    if !run.is_done() {
        Some("was stopped")
    } else if !run.gaps().is_empty() {
        Some("met a gap in the lab")
    } else if has_shown_error || run.error().is_some() {
        Some("had an error")
    } else if run.doubt().is_some() {
        run.doubt()
    } else {
        (run.exit_code() != 0).then_some("exited with a status other than 0")
    }
}

#[expect(clippy::disallowed_types, reason = "it decides only when a person sees the output")]
fn time_slice() -> IsOver {
    let begun = std::time::Instant::now();
    Rc::new(move || interrupt::is_interrupted() || begun.elapsed() > SLICE)
}

/// The text of an item, with its last line end.
pub(crate) fn lines(item: &Item) -> String {
    item.lines().into_iter().map(|line| line + "\n").collect()
}

fn refusal_error(option: &str, error: &ErrorRecord) -> Error {
    let sentences = format!("{} {}", error.message, error.hint.as_deref().unwrap_or_default());
    Error::Usage(format!("{option}: {}", sentences.trim_end().replace('\n', " ")))
}
