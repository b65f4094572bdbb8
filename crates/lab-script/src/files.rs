//! The console's files. They are in memory, but for one real folder that the command line can add.

mod binary;
mod computers;
mod made;
pub(crate) mod path;
mod real;
mod site;
pub(crate) mod tree;
pub(crate) mod unmodelled;

use std::any::Any;
use std::collections::BTreeMap;
use std::rc::Rc;

pub use path::is_full_path;
pub use real::{Change, REAL_FOLDER, RealEntry, RealFolder, TextStyle};
pub use tree::{admin_share, through_share};

use crate::error::{Category, ErrorRecord};
use crate::meter::MAX_TEXT_BYTES;
use crate::value::DateTime;

const DRIVE_BYTES: usize = 16 << 20;
const MAX_ENTRIES: usize = 2_000;
const MAX_PATH_BYTES: usize = 260;
/// The number of uncollected grids to keep. The oldest are dropped.
const MAX_GRIDS: usize = 8;
const FOLDERS: [&str; 6] =
    [r"C:\Scripts", r"C:\Temp", r"C:\Windows\Temp", r"~\AppData\Local\Temp", r"~\Desktop", r"~\Documents"];

/// Folders and text files. Cloning is cheap.
#[derive(Clone)]
pub struct Files {
    /// By full path in lower case.
    entries: Rc<BTreeMap<String, Entry>>,
    /// By the same key, also for what has been removed.
    writers: Rc<BTreeMap<String, computers::Writers>>,
    location: Rc<str>,
    used_bytes: usize,
    grids: Vec<Rc<Offer>>,
    clock: Option<DateTime>,
    real: Option<Rc<dyn RealFolder>>,
    /// Code is running that the `-WhatIf` of its caller does not reach. It may change only real files that are new.
    pub(crate) is_dry_run: bool,
    /// Code is running on another computer, whose [`REAL_FOLDER`] is in memory like the rest of its drive.
    pub(crate) is_elsewhere: bool,
    /// See [`Self::mount`].
    home: Option<Rc<str>>,
}

#[derive(Clone)]
pub(crate) struct Entry {
    pub(crate) path: Rc<str>,
    content: Content,
    /// `None` for a folder that no script has made.
    pub(crate) written: Option<DateTime>,
    is_offered: bool,
}

#[derive(Clone)]
enum Content {
    Folder,
    /// The text can grow in place, because logs are written line by line.
    Text(Rc<String>),
    /// A real file of so many bytes.
    Real(u64),
    /// A file of the host, of so many bytes. The drive itself has none.
    Hosted(u64),
    /// A file of so many bytes that only the host's cmdlets can read.
    Binary(u64, Rc<dyn Any>),
}

impl Entry {
    pub(crate) fn is_folder(&self) -> bool {
        matches!(self.content, Content::Folder)
    }

    pub(crate) fn name(&self) -> &str {
        path::split(&self.path).1
    }

    pub(crate) fn bytes(&self) -> usize {
        match &self.content {
            Content::Folder | Content::Hosted(_) | Content::Binary(..) => 0,
            Content::Text(text) => text.len(),
            Content::Real(bytes) => usize::try_from(*bytes).unwrap_or(usize::MAX),
        }
    }
}

/// Something that a script has made for the user to look at or save.
#[derive(Clone, Debug, PartialEq)]
pub enum Offer {
    File {
        path: String,
        text: Rc<str>,
    },
    /// The table of Out-GridView.
    Grid {
        title: String,
        columns: Vec<String>,
        rows: Vec<Vec<String>>,
    },
}

thread_local! {
    /// Every script starts with a placeholder drive, and making the folders took longer than most scripts.
    static NEW_DRIVE: Files = Files::with_folders();
}

impl Default for Files {
    fn default() -> Files {
        NEW_DRIVE.with(Files::clone)
    }
}

impl Files {
    fn with_folders() -> Files {
        let root = Entry { path: r"C:\".into(), content: Content::Folder, written: None, is_offered: false };
        let entries = Rc::new(BTreeMap::from([(root.path.to_lowercase(), root)]));
        let mut files = Files {
            entries,
            writers: Rc::default(),
            location: path::HOME.into(),
            used_bytes: 0,
            grids: Vec::new(),
            clock: None,
            real: None,
            is_dry_run: false,
            is_elsewhere: false,
            home: None,
        };
        for folder in FOLDERS {
            files.make_folder(folder).expect("an empty drive has room for the first folders");
        }
        files
    }

    pub fn location(&self) -> String {
        self.location.to_string()
    }

    /// Sets the time that files get when they are written.
    pub fn at(&mut self, now: DateTime) -> &mut Files {
        self.clock = Some(now);
        self
    }

    pub fn read(&self, path: &str) -> Result<Rc<str>, ErrorRecord> {
        self.read_as(path, None)
    }

    pub(crate) fn read_as(&self, path: &str, encoding: Option<&str>) -> Result<Rc<str>, ErrorRecord> {
        let entry = self.find(path).ok_or_else(|| self.not_found(path))?;
        match (&entry.content, self.real(&entry.path)) {
            (Content::Text(text), _) => Ok(text.as_str().into()),
            (Content::Real(_), Some((folder, inner))) => folder
                .read(inner, encoding)
                .map(Rc::from)
                .map_err(|why| real::refused(&entry.path, &why).gap_if_hidden()),
            (Content::Binary(..), _) => Err(no_contents(&entry.path)),
            _ => Err(denied(&entry.path)),
        }
    }

    pub fn write(&mut self, path: &str, text: &str, appends: bool) -> Result<(), ErrorRecord> {
        self.write_as(path, text, appends, &TextStyle::default())
    }

    pub(crate) fn write_as(
        &mut self,
        path: &str,
        text: &str,
        appends: bool,
        style: &TextStyle,
    ) -> Result<(), ErrorRecord> {
        let (full, before) = match self.find(path) {
            Some(entry) if entry.is_folder() => return Err(denied(&entry.path)),
            Some(entry) => (entry.path.to_string(), entry.bytes()),
            None => (self.new_path(&self.full(path))?, 0),
        };
        if let Some(done) = self.change_real(
            &full,
            if appends { Change::Append(text, style) } else { Change::Write(text, style) },
        ) {
            return done;
        }
        let after = text.len() + if appends { before } else { 0 };
        let (used_bytes, now) = (self.used_bytes - before + after, self.clock);
        if after > MAX_TEXT_BYTES || used_bytes > DRIVE_BYTES {
            return Err(disk_full());
        }
        let entry = self.open(path)?;
        match &mut entry.content {
            Content::Text(old) if appends => Rc::make_mut(old).push_str(text),
            other => *other = Content::Text(Rc::new(text.to_string())),
        }
        (entry.written, entry.is_offered) = (now, true);
        self.used_bytes = used_bytes;
        Ok(())
    }

    /// Whether a script has written a file in memory that the host has not taken yet.
    fn has_unsaved(&self) -> bool {
        self.entries.values().any(|entry| entry.is_offered)
    }

    /// Returns the files and grids made since the last call that still exist.
    pub fn take_offers(&mut self) -> Vec<Offer> {
        let mut offers: Vec<Offer> = self.grids.drain(..).map(Rc::unwrap_or_clone).collect();
        // Check first, to avoid a copy on write.
        if self.has_unsaved() {
            for entry in Rc::make_mut(&mut self.entries).values_mut() {
                if let (true, Content::Text(text)) = (std::mem::take(&mut entry.is_offered), &entry.content) {
                    offers.push(Offer::File { path: entry.path.to_string(), text: text.as_str().into() });
                }
            }
        }
        offers
    }

    pub(crate) fn offer_file(&mut self, file: &Entry) -> Result<(), ErrorRecord> {
        if self.is_real(file) {
            return Ok(());
        }
        self.open(&file.path).map(|entry| entry.is_offered = true)
    }

    pub(crate) fn offer_grid(&mut self, grid: Offer) {
        if self.grids.len() == MAX_GRIDS {
            self.grids.remove(0);
        }
        self.grids.push(Rc::new(grid));
    }

    pub(crate) fn count(&self) -> usize {
        self.entries.len()
    }

    pub(crate) fn full(&self, path: &str) -> String {
        path::full(&self.location, path)
    }

    pub(crate) fn find(&self, path: &str) -> Option<Entry> {
        let full = self.full(path);
        match self.real(&full) {
            Some((folder, inner)) => folder.find(inner).ok()?.map(Entry::from),
            None => self.entries.get(&full.to_lowercase()).cloned(),
        }
    }

    pub(crate) fn set_location(&mut self, folder: &str) {
        self.location = folder.into();
    }

    /// What a folder holds, up to `depth` levels further down; a folder comes before what it holds. A listing of
    /// `C:\` leaves out the real folder, because a script that tidies the drive does not mean the user's files.
    pub(crate) fn below(
        &self,
        folder: &str,
        depth: usize,
        shows_hidden: bool,
    ) -> Result<Vec<Entry>, ErrorRecord> {
        let prefix = path::join(folder, "").to_lowercase();
        let inside = self.entries.range(prefix.clone()..).take_while(|(key, _)| key.starts_with(&prefix));
        let is_wanted = |key: &str| key != prefix && key[prefix.len()..].matches('\\').count() <= depth;
        let mut found: Vec<Entry> = inside
            .filter(|(key, _)| is_wanted(key) && self.real(key).is_none())
            .map(|(_, entry)| entry.clone())
            .collect();
        if let Some((real, inner)) = self.real(folder) {
            let listed = real.list(inner, depth, shows_hidden).map_err(|why| real::refused(folder, &why))?;
            found.extend(listed.into_iter().map(Entry::from));
        }
        Ok(found)
    }

    /// Copies a file, or makes a folder without what it holds.
    pub(crate) fn copy(&mut self, entry: &Entry, to: &str) -> Result<(), ErrorRecord> {
        match &entry.content {
            Content::Hosted(_) => Err(denied(&entry.path)),
            Content::Folder => self.make_folder(to),
            Content::Binary(..) => self.write_binary(to, entry.content.clone()),
            Content::Text(text) => {
                // A copy takes the place of a real file, which is more than writing to it.
                if self.find(to).is_some_and(|old| matches!(old.content, Content::Real(_))) {
                    self.change_real(to, Change::Remove).transpose()?;
                }
                self.write(to, text, false)
            }
            Content::Real(_) => {
                let copied =
                    self.real(&entry.path).and_then(|(_, from)| self.change_real(to, Change::CopyFrom(from)));
                let gap = |error: ErrorRecord| error.lacking("The lab's own drives hold only text files.");
                copied.unwrap_or_else(|| self.write(to, &self.read(&entry.path).map_err(gap)?, false))
            }
        }
    }

    pub(crate) fn make_folder(&mut self, path: &str) -> Result<(), ErrorRecord> {
        let full = path::join(&self.full(path), "");
        let root = path::root(&full);
        if !site::holds_files(root) {
            return Err(self.not_found(path));
        }
        self.add_root(root)?;
        if let Some(done) = self.change_real(&full, Change::MakeFolder) {
            return done;
        }
        for (at, _) in full.match_indices('\\').filter(|(at, _)| *at > root.len()) {
            let entry = self.open(&full[..=at])?;
            if !entry.is_folder() {
                return Err(exists(entry));
            }
        }
        Ok(())
    }

    /// Removes a file, or a folder with all that it holds.
    pub(crate) fn remove(&mut self, entry: &Entry) -> Result<(), ErrorRecord> {
        self.check_unused(entry)?;
        if let Some(done) = self.change_real(&entry.path, Change::Remove) {
            return done;
        }
        for each in self.below(&entry.path, usize::MAX, true)?.iter().chain([entry]) {
            let removed = Rc::make_mut(&mut self.entries).remove(&each.path.to_lowercase());
            self.used_bytes -= removed.as_ref().map_or(0, Entry::bytes);
        }
        Ok(())
    }

    pub(crate) fn check_unused(&self, entry: &Entry) -> Result<(), ErrorRecord> {
        if is_within(&self.location, &entry.path) {
            let message = format!("Cannot remove the item at '{}' because it is in use.", entry.path);
            return Err(io_error("ItemInUse", message));
        }
        Ok(())
    }

    /// The entry of a path in memory. A new one is a folder until it is given a text.
    fn open(&mut self, path: &str) -> Result<&mut Entry, ErrorRecord> {
        let path = match self.find(path) {
            Some(known) => known.path,
            None => self.new_path(&self.full(path))?.into(),
        };
        let new = Entry { path, content: Content::Folder, written: self.clock, is_offered: false };
        Ok(Rc::make_mut(&mut self.entries).entry(new.path.to_lowercase()).or_insert(new))
    }

    /// Checks that an entry can be made, and spells its folder as that was first written.
    fn new_path(&self, full: &str) -> Result<String, ErrorRecord> {
        let (folder, name) = path::split(full);
        if !self.has_root(full) {
            return Err(self.not_found(full).ending(crate::Ends::Statement));
        }
        if full.len() > MAX_PATH_BYTES || name.contains(is_illegal) {
            let message =
                format!("The filename, directory name, or volume label syntax is incorrect: '{full}'.");
            return Err(io_error("FileOpenFailure", message));
        }
        if let Some(refusal) = self.refusal(full) {
            return Err(refusal);
        }
        let Some(folder) = self.find(folder).filter(Entry::is_folder) else {
            let message = format!("Could not find a part of the path '{full}'.");
            let error = failure("FileOpenFailure", "System.IO.DirectoryNotFoundException", message);
            return Err(error.hint(format!("Create the folder first: mkdir '{folder}'")).at_place(full));
        };
        if self.entries.len() >= MAX_ENTRIES {
            return Err(disk_full());
        }
        Ok(path::join(&folder.path, name))
    }

    pub(crate) fn not_found(&self, path: &str) -> ErrorRecord {
        let full = self.full(path);
        if let Some(refusal) = self.refusal(&full).or_else(|| unmodelled::session_drive(&full)) {
            return refusal;
        }
        if let Some(drive) = path::split_drive(&full).0.filter(|_| !self.has_root(&full)) {
            let message = format!("Cannot find drive. A drive with the name '{drive}' does not exist.");
            return ErrorRecord::refusal(Category::ObjectNotFound, "DriveNotFound", message)
                .exception("System.Management.Automation.DriveNotFoundException")
                .hint("The lab creates a drive when a script writes to it.")
                .at_place(&full);
        }
        if self.is_in_made_folder(&full) { no_path(&full) } else { no_path(&full).at_place(&full) }
    }
}

fn is_illegal(letter: char) -> bool {
    letter.is_control() || "<>:\"|?*".contains(letter)
}

pub(crate) fn no_path(full: &str) -> ErrorRecord {
    let message = format!("Cannot find path '{full}' because it does not exist.");
    let thrown = Some(Rc::new(crate::error::Thrown { target: full.into(), ..Default::default() }));
    ErrorRecord { thrown, ..ErrorRecord::refusal(Category::ObjectNotFound, "PathNotFound", message) }
        .exception("System.Management.Automation.ItemNotFoundException")
}

/// Whether a full path is this folder or lies in it.
pub fn is_within(full: &str, folder: &str) -> bool {
    path::join(full, "").to_lowercase().starts_with(&path::join(folder, "").to_lowercase())
}

pub(crate) fn failure(id: &'static str, exception: &'static str, message: String) -> ErrorRecord {
    ErrorRecord::mistake(Category::InvalidOperation, id, message).exception(exception)
}

pub(crate) fn io_error(id: &'static str, message: String) -> ErrorRecord {
    failure(id, "System.IO.IOException", message)
}

pub(crate) fn exists(entry: &Entry) -> ErrorRecord {
    let path = &entry.path;
    if entry.is_folder() {
        io_error("DirectoryExist", format!("An item with the specified name {path} already exists."))
    } else {
        io_error("NewItemIOError", format!("The file '{path}' already exists."))
    }
}

pub(crate) fn denied(folder: &str) -> ErrorRecord {
    let message = format!("Access to the path '{folder}' is denied.");
    failure("FileOpenFailure", "System.UnauthorizedAccessException", message).hint("It is a folder.")
}

fn no_contents(file: &str) -> ErrorRecord {
    ErrorRecord::gap("ContentsNotModelled", format!("In the lab '{file}' has no contents."))
}

fn disk_full() -> ErrorRecord {
    let (drive, file) = (DRIVE_BYTES >> 20, MAX_TEXT_BYTES >> 20);
    io_error("DiskFull", "There is not enough space on the disk.".into()).hint(format!(
        "This drive holds up to {MAX_ENTRIES} items and {drive} MB, with at most {file} MB in a file."
    ))
}

/// Whether starting this file only shows it.
pub fn is_document(path: &str) -> bool {
    const DOCUMENTS: [&str; 8] = [".csv", ".htm", ".html", ".json", ".log", ".mht", ".txt", ".xml"];
    !path.contains("://") && DOCUMENTS.iter().any(|end| path.to_lowercase().ends_with(end))
}
