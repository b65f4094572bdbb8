//! The drives, shares and folders that a script expects at its own site. The first write makes them in memory.

use std::rc::Rc;

use super::tree::Tree;
use super::{
    Content, Entry, Files, MAX_ENTRIES, MAX_PATH_BYTES, admin_share, disk_full, is_illegal, is_within,
    no_path, path, unmodelled,
};
use crate::error::ErrorRecord;
use crate::transcript::Item;

/// Whether a root is a drive letter or a share. `C$` is not, because it is another name of drive C:.
pub(super) fn holds_files(root: &str) -> bool {
    match root.strip_prefix(r"\\").and_then(|rest| rest.split_once('\\')) {
        Some(("" | ".", _) | (_, "")) => false,
        Some(_) => root.len() < MAX_PATH_BYTES && !root.contains(is_illegal) && admin_share(root).is_none(),
        None => matches!(root.as_bytes(), [b'A'..=b'Z', b':']),
    }
}

impl Files {
    pub(super) fn has_root(&self, full: &str) -> bool {
        self.find(&path::join(path::root(full), "")).is_some()
    }

    pub(super) fn add_root(&mut self, root: &str) -> Result<(), ErrorRecord> {
        if self.has_root(root) {
            return Ok(());
        }
        if self.entries.len() >= MAX_ENTRIES {
            return Err(disk_full());
        }
        let path: Rc<str> = self.full(&path::join(root, "")).into();
        let entry = Entry { path, content: Content::Folder, written: None, is_offered: false };
        Rc::make_mut(&mut self.entries).insert(entry.path.to_lowercase(), entry);
        Ok(())
    }

    /// Makes a folder as one that was there before any script.
    pub(super) fn assume_folder(&mut self, path: &str) -> Result<(), ErrorRecord> {
        let clock = self.clock.take();
        let made = self.make_folder(path);
        self.clock = clock;
        made
    }

    /// Whether a script has made the nearest thing above this path, so that all in it is known.
    pub(super) fn is_in_made_folder(&self, full: &str) -> bool {
        let mut above = full.rmatch_indices('\\').filter(|(at, _)| *at > path::root(full).len());
        above.find_map(|(at, _)| self.find(&full[..at])).is_some_and(|entry| entry.written.is_some())
    }
}

impl Tree<'_> {
    /// The path on the console's drive for a file that is about to be written. A folder of the site is made first.
    pub(crate) fn place_new(&mut self, path: &str) -> Result<String, ErrorRecord> {
        let own = self.place_file(path)?;
        self.note_writer(path);
        let (files, folder) = (&mut *self.files, path::split(&own).0);
        let is_of_site = files.find(folder).is_none()
            && holds_files(path::root(folder))
            && own.len() <= MAX_PATH_BYTES
            && !is_within(folder, path::HOME)
            && files.real(folder).is_none()
            && !files.is_in_made_folder(&own);
        if is_of_site && files.assume_folder(folder).is_ok() {
            if self.is_of_lab(path) {
                self.tell("folder", folder);
            } else {
                self.warn_of_assumed_root(&own);
            }
        }
        Ok(own)
    }

    /// Whether the path is on drive C:, or on a volume or share of the host.
    pub(super) fn is_of_lab(&self, path: &str) -> bool {
        let full = self.files.full(path);
        full.starts_with("C:") || self.host.volumes().files_within(&full, 0).is_some()
    }

    pub(super) fn warn_of_assumed_root(&mut self, full: &str) {
        self.tell(if full.starts_with('\\') { "share" } else { "drive" }, path::root(full));
    }

    fn tell(&mut self, kind: &str, place: &str) {
        self.warn_once(format!(
            "The lab has no {kind} '{place}', so it uses an empty one in memory. On Windows, it must exist."
        ));
    }

    /// Not through the warning stream, which the script may have silenced.
    pub(crate) fn warn_once(&mut self, text: String) {
        if self.told.insert(text.to_lowercase()) {
            self.transcript.push_item(Item::Warning(text));
        }
    }

    /// The error for a path that was not found.
    pub(crate) fn not_found(&self, path: &str) -> ErrorRecord {
        match self.place(path) {
            Ok(own) if !own.starts_with("C:") && self.is_of_lab(path) => no_path(&own),
            Ok(own) => self.files.not_found(&own),
            Err(error) => error,
        }
    }

    /// After a test has not found this path: tells of a missing drive or share, or returns what the lab cannot know.
    pub(crate) fn explain_missing(&mut self, full: &str) -> Option<String> {
        let own = self.place(full).ok()?;
        let is_whole_share = own.starts_with('\\') && path::is_root(&own);
        if own.starts_with("C:") || is_whole_share || !holds_files(path::root(&own)) {
            return unmodelled::place(&own).filter(|_| !self.files.is_in_made_folder(&own));
        }
        if !self.is_of_lab(full) && !path::is_root(&own) {
            self.status
                .borrow_mut()
                .doubt
                .get_or_insert("looked for a path on a drive or share that the lab lacks");
            self.warn_of_assumed_root(&own);
        }
        None
    }
}
