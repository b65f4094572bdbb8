//! The functions and files of a console. A tab stores them for each address, like the run that they belong to.

use lab_session::{Session, Start};
use lab_shell::Shell;
use lab_world::preset::Preset;

use super::record;
use crate::platform::{storage, switches};
use crate::state::console::{LineKind, OutputBlock};
use crate::state::lab::Lab;
use crate::state::route::Route;

/// Precedes the address. The list has three texts for each thing: its kind, its path and its text.
const KEY: &str = "console-1#";
const FUNCTION: &str = "function";
const FOLDER: &str = "folder";
const FILE: &str = "file";
/// A tenth of the usual quota, because the runs need their room.
const MAX_BYTES: usize = 500_000;

const RESTORED: &str = "Your functions and files were restored after the reload. Variables are not restored.";
const NOT_KEPT: &str = "Save the files that you need, or a reload will lose functions or files. They exceed 500 kB in total, or the browser's storage is full or turned off.";

#[derive(Default)]
pub(super) struct Kept {
    key: String,
    /// The value in storage.
    stored: String,
    is_incomplete: bool,
    has_warned: bool,
}

impl Kept {
    /// A run that is continued gets its functions and files back. A new one starts without any.
    pub(super) fn restore(&mut self, shell: &mut Shell, lab: &Lab) -> Option<OutputBlock> {
        self.key = storage_key(&lab.route);
        if lab.opened_from.is_empty() || switches::is_set("resume", "off") {
            storage::remove_in_tab(&self.key);
        }
        self.stored = storage::load_in_tab(&self.key)?;
        restore_shell(&self.stored, shell);
        Some(OutputBlock::text(LineKind::Note, RESTORED.into()))
    }

    /// Returns a note the first time that something is left out.
    pub(super) fn save(&mut self, shell: &Shell, route: &Route) -> Option<OutputBlock> {
        // The address changes when a link becomes the user's own run.
        if self.key != storage_key(route) {
            (self.key, self.stored) = (storage_key(route), String::new());
        }
        self.save_quietly(shell);
        let is_news = self.is_incomplete && !std::mem::replace(&mut self.has_warned, true);
        is_news.then(|| OutputBlock::text(LineKind::Note, NOT_KEPT.into()))
    }

    pub(super) fn save_quietly(&mut self, shell: &Shell) {
        let (text, is_whole) = serialize_shell(shell);
        self.is_incomplete = !is_whole;
        if text == self.stored {
            return;
        }
        // If saving fails, older files must not come back in place of these.
        if text.is_empty() || storage::save_in_tab(&self.key, &text).is_err() {
            storage::remove_in_tab(&self.key);
            self.is_incomplete |= !text.is_empty();
        }
        self.stored = text;
    }
}

fn storage_key(route: &Route) -> String {
    KEY.to_owned() + &route.fragment()
}

/// What fits, and whether that is all.
fn serialize_shell(shell: &Shell) -> (String, bool) {
    let (functions, files) = (shell.function_definitions(), shell.files());
    let mut all: Vec<[&str; 3]> = functions.iter().map(|text| [FUNCTION, "", text]).collect();
    all.extend(
        files
            .made()
            .into_iter()
            .map(|(path, text)| text.map_or([FOLDER, path, ""], |text| [FILE, path, text])),
    );
    let (count, mut room) = (all.len(), MAX_BYTES);
    all.retain(|[_, path, text]| record::fits(&mut room, path.len() + text.len()));
    (record::write(all.iter().flatten().copied()), all.len() == count)
}

/// What is damaged is left out.
fn restore_shell(stored: &str, shell: &mut Shell) {
    let mut no_lab = Session::new(Start { preset: Preset::Empty, seed: 0 });
    for thing in record::read(stored).chunks(3) {
        match *thing {
            [FUNCTION, _, text] if shell.parse(text).is_ok_and(|script| script.only_defines().is_some()) => {
                shell.run(text, &mut no_lab);
            }
            [kind @ (FOLDER | FILE), path, text] => {
                _ = shell.files().remake(path, (kind == FILE).then_some(text))
            }
            _ => (),
        }
    }
    shell.take_offers();
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn functions_folders_and_files_within_the_limit_are_restored() {
        let (mut first, mut second) = (Shell::new(), Shell::new());
        let mut session = Session::new(Start { preset: Preset::Empty, seed: 0 });
        first.run("function f($a) { $a }; mkdir x, y; 'ü' > x\\b.txt; 'a' * 600000 > x\\a.txt", &mut session);
        let (stored, is_whole) = serialize_shell(&first);
        restore_shell(&(stored + "8:function0:4:exit"), &mut second);
        let answer = second.run("f (Get-Content x\\b.txt); Test-Path y, x\\a.txt", &mut session);
        assert_eq!((answer.lines().join(" "), is_whole), ("ü True False".into(), false));
    }
}
