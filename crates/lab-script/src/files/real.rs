//! A folder of the user's computer, shown on drive C:. The interpreter opens no file itself: it asks the program
//! that runs it, at each access. That program decides when the changes reach the disk.

use std::rc::Rc;

use super::{Content, Entry, Files, io_error, path};
use crate::error::ErrorRecord;
use crate::value::DateTime;

/// Where scripts see the real folder.
pub const REAL_FOLDER: &str = r"C:\Work";

/// A real folder. Paths lead from its top, which is the empty path, and have backslashes. Their case does not matter.
/// An error says why, as the second half of a sentence.
pub trait RealFolder {
    fn find(&self, path: &str) -> Result<Option<RealEntry>, String>;

    /// What a folder holds, up to `depth` levels further down: by name, each folder before what it holds.
    fn list(&self, folder: &str, depth: usize, shows_hidden: bool) -> Result<Vec<RealEntry>, String>;

    /// `encoding` is as in [`TextStyle`].
    fn read(&self, path: &str, encoding: Option<&str>) -> Result<String, String>;

    /// `now` is the time in the lab.
    fn change(&self, path: &str, change: Change<'_>, now: Option<DateTime>) -> Result<(), String>;
}

/// A file or folder in the real folder.
pub struct RealEntry {
    pub path: String,
    /// `None` for a folder.
    pub bytes: Option<u64>,
    pub written: Option<DateTime>,
    /// Whether the item is hidden or read-only.
    pub needs_force: bool,
    /// The running script has made it.
    pub is_new: bool,
}

/// How a script wants its text stored in a real file. Files in memory hold only the text.
#[derive(Clone, Default)]
pub struct TextStyle {
    /// A value of `-Encoding`, in lower case: a word such as `utf8`, or the name or number of a code page.
    pub encoding: Option<String>,
    /// The script has chosen the line ends itself, so they do not follow those of the file.
    pub has_own_line_ends: bool,
}

#[derive(Clone, Copy)]
pub enum Change<'a> {
    Write(&'a str, &'a TextStyle),
    Append(&'a str, &'a TextStyle),
    /// With the folders above it.
    MakeFolder,
    /// With all that it holds.
    Remove,
    CopyFrom(&'a str),
    MoveFrom(&'a str),
}

impl Files {
    /// Shows the folder at [`REAL_FOLDER`], and makes it the current one. `home` is the computer on which scripts start,
    /// if that is not the console's own.
    pub fn mount(&mut self, folder: Rc<dyn RealFolder>, home: Option<&str>) -> Result<(), ErrorRecord> {
        self.make_folder(REAL_FOLDER)?;
        self.set_location(REAL_FOLDER);
        (self.real, self.home, self.is_elsewhere) = (Some(folder), home.map(Rc::from), false);
        Ok(())
    }

    /// Notes the computer on which code runs from now on; `None` for the console's own.
    pub fn set_computer(&mut self, computer: Option<&str>) {
        self.is_elsewhere = computer.is_some() && computer != self.home.as_deref();
    }

    /// The real folder and the way from its top, if this full path leads into it.
    pub(super) fn real<'p>(&self, full: &'p str) -> Option<(&dyn RealFolder, &'p str)> {
        let folder = self.real.as_deref().filter(|_| !self.is_elsewhere)?;
        let (top, rest) = full.split_at_checked(REAL_FOLDER.len())?;
        let inner = if rest.is_empty() { rest } else { rest.strip_prefix('\\')? };
        top.eq_ignore_ascii_case(REAL_FOLDER).then_some((folder, inner))
    }

    /// The error if the real folder denies a script this full path.
    pub(super) fn refusal(&self, full: &str) -> Option<ErrorRecord> {
        let (folder, inner) = self.real(full)?;
        folder.find(inner).err().map(|why| refused(full, &why))
    }

    /// Makes the change if the full path is a real one.
    pub(super) fn change_real(&self, full: &str, change: Change<'_>) -> Option<Result<(), ErrorRecord>> {
        let (folder, inner) = self.real(full)?;
        let is_old = |path| folder.find(path).is_ok_and(|found| found.is_some_and(|it| !it.is_new));
        let changes_old = || match change {
            Change::MakeFolder => false,
            Change::MoveFrom(from) => is_old(from) || is_old(inner),
            _ => is_old(inner),
        };
        if self.is_dry_run && changes_old() {
            let fact = format!("The real path '{full}' was not changed, because this is a dry run.");
            let hint = "Windows would change it. Pass -WhatIf on: in a remote block or a job, with -WhatIf:$using:WhatIfPreference.";
            return Some(Err(ErrorRecord::gap("DryRun", fact).hint(hint)));
        }
        Some(folder.change(inner, change, self.clock).map_err(|why| refused(full, &why)))
    }

    /// Adds to a transcript on the computer that started it, wherever the script runs now.
    pub(crate) fn log(
        &mut self,
        (path, is_elsewhere): &(String, bool),
        text: &str,
    ) -> Result<(), ErrorRecord> {
        let before = std::mem::replace(&mut self.is_elsewhere, *is_elsewhere);
        let written = self.write(path, text, true);
        self.is_elsewhere = before;
        written
    }

    pub(crate) fn is_real(&self, entry: &Entry) -> bool {
        self.real(&entry.path).is_some()
    }

    /// A real entry with all that it holds; nothing for one in memory.
    pub(crate) fn real_tree(&self, entry: &Entry) -> Result<Vec<RealEntry>, ErrorRecord> {
        let Some((folder, inner)) = self.real(&entry.path) else { return Ok(Vec::new()) };
        let mut tree = folder.list(inner, usize::MAX, true).map_err(|why| refused(&entry.path, &why))?;
        tree.extend(folder.find(inner).map_err(|why| refused(&entry.path, &why))?);
        Ok(tree)
    }

    /// Moves a real file or folder, but not to the rest of the drive, where it would end with the run.
    pub(crate) fn move_real(&self, entry: &Entry, to: &str) -> Result<(), ErrorRecord> {
        self.check_unused(entry)?;
        let moved = self.real(&entry.path).and_then(|(_, from)| self.change_real(to, Change::MoveFrom(from)));
        moved.unwrap_or_else(|| {
            let message = format!("'{}' was not moved, because it would be lost at '{to}'.", entry.path);
            let hint = format!(
                "Only {REAL_FOLDER} persists after the run. Move the item within that folder, or copy it."
            );
            Err(io_error("MoveNotModelled", message).hint(hint))
        })
    }
}

impl From<RealEntry> for Entry {
    fn from(RealEntry { path, bytes, written, .. }: RealEntry) -> Entry {
        let path = path::join(REAL_FOLDER, &path).trim_end_matches('\\').into();
        Entry { path, content: bytes.map_or(Content::Folder, Content::Real), written, is_offered: false }
    }
}

pub(super) fn refused(full: &str, why: &str) -> ErrorRecord {
    io_error("FileOpenFailure", format!("The path '{full}' cannot be used: {why}."))
}
