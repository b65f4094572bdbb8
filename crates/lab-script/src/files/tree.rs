//! One tree of the console's drive and the files of the host.
//!
//! The host has only files without text, such as virtual disks, and the folders above them. Whatever else a script puts
//! into such a folder goes to the console's drive.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

use super::{Content, Entry, Files, REAL_FOLDER, TextStyle, no_contents, path};
use crate::cmdlet::Invocation;
use crate::error::ErrorRecord;
use crate::eval::{Frame, Machine, RunStatus};
use crate::host::{FileChange, Host, HostFile};
use crate::transcript::Transcript;

pub(crate) struct Tree<'t> {
    pub(crate) files: &'t mut Files,
    pub(super) host: &'t mut dyn Host,
    pub(super) told: &'t mut BTreeSet<String>,
    pub(super) transcript: &'t mut Transcript,
    pub(super) status: &'t RefCell<RunStatus>,
    pub(super) frame: &'t Frame,
}

impl Machine {
    pub(crate) fn tree(&mut self) -> Tree<'_> {
        let now = self.state.host.now();
        Tree {
            files: self.state.session.files.at(now),
            host: &mut *self.state.host,
            told: &mut self.state.session.given_warnings,
            transcript: &mut self.transcript,
            status: &self.status,
            frame: &self.frame,
        }
    }
}

impl Invocation<'_> {
    /// A path from the root of its drive, without `.` and `..`.
    pub fn full_path(&self, path: &str) -> String {
        self.machine.state.session.files.full(path)
    }

    /// Whether this folder exists and is within reach.
    pub fn has_folder(&mut self, path: &str) -> bool {
        matches!(self.machine.tree().find(path), Ok(Some(entry)) if entry.is_folder())
    }

    /// Makes a folder, and those above it, unless it is there.
    ///
    /// # Errors
    /// The path is not on the console's drive, or the host refuses it.
    pub fn make_folder(&mut self, path: &str) -> Result<(), ErrorRecord> {
        self.machine.tree().make_folder(path)
    }

    /// Writes a file, and makes its folder if need be. The console offers to save it only if `is_offered`.
    ///
    /// # Errors
    /// The drive is full, or has no such place.
    pub fn write_file(&mut self, path: &str, text: &str, is_offered: bool) -> Result<(), ErrorRecord> {
        let full = self.full_path(path);
        self.make_folder(path::split(&full).0)?;
        self.machine.tree().write(&full, text, false)?;
        if !is_offered {
            self.files().open(&full)?.is_offered = false;
        }
        Ok(())
    }
}

/// For `\\SERVER\C$\folder`, the server and `C:\folder`.
pub fn admin_share(full: &str) -> Option<(&str, String)> {
    let (server, rest) = full.strip_prefix(r"\\")?.split_once('\\')?;
    let below = rest.strip_prefix(['C', 'c'])?.strip_prefix('$')?;
    (below.is_empty() || below.starts_with('\\')).then(|| (server, path::full("", &format!(r"C:\{below}"))))
}

/// Where the console's drive has what was found at a full path. All machines share that drive.
pub(crate) fn on_drive(full: &str) -> String {
    admin_share(full).map_or_else(|| full.to_owned(), |(_, local)| local)
}

/// A path within a shared folder, as the clients of the share spell it.
pub fn through_share(share: &str, folder: &str, full: &str) -> String {
    let below = full.split('\\').skip(folder.split('\\').count());
    std::iter::once(share).chain(below).collect::<Vec<_>>().join("\\")
}

fn key(full: &str) -> String {
    full.trim_end_matches('\\').to_lowercase()
}

impl Entry {
    /// Whether it is a file of the host.
    pub(crate) fn is_hosted(&self) -> bool {
        matches!(self.content, Content::Hosted(_))
    }

    pub(crate) fn length(&self) -> u64 {
        if let Content::Hosted(length) | Content::Real(length) | Content::Binary(length, _) = self.content {
            length
        } else {
            self.bytes() as u64
        }
    }
}

impl Tree<'_> {
    /// The folder behind the share of a full path.
    fn folder_of_share(&self, full: &str) -> Option<String> {
        admin_share(full)
            .map(|_| "C:".to_owned())
            .or_else(|| self.host.volumes().shared_folder(path::root(full)))
    }

    /// Like [`on_drive`], but also through the shares of the host.
    pub(crate) fn on_drive(&self, full: &str) -> String {
        let root = path::root(full);
        self.host
            .volumes()
            .shared_folder(root)
            .map_or_else(|| on_drive(full), |folder| folder + &full[root.len()..])
    }

    pub(crate) fn find(&self, path: &str) -> Result<Option<Entry>, ErrorRecord> {
        let full = self.full(path)?;
        let Some(hosted) = self.host.volumes().files_within(&full, 1).transpose()? else {
            return Ok(self.files.find(&full));
        };
        let mut all =
            merge_entries(&full, self.folder_of_share(&full), self.files.find(&self.on_drive(&full)), hosted);
        let root = || Entry {
            path: full.as_str().into(),
            content: Content::Folder,
            written: None,
            is_offered: false,
        };
        Ok(all.remove(&key(&full)).or_else(|| path::is_root(&full).then(root)))
    }

    /// What a folder holds, up to `depth` levels further down; a folder comes before what it holds.
    pub(crate) fn below(
        &self,
        folder: &str,
        depth: usize,
        shows_hidden: bool,
    ) -> Result<Vec<Entry>, ErrorRecord> {
        let full = self.full(folder)?;
        let Some(hosted) = self.host.volumes().files_within(&full, usize::MAX).transpose()? else {
            return self.files.below(&full, depth, shows_hidden);
        };
        let (top, all) = (
            key(&full),
            merge_entries(
                &full,
                self.folder_of_share(&full),
                self.files.below(&self.on_drive(&full), depth, shows_hidden)?,
                hosted,
            ),
        );
        let is_wanted = |key: &str| {
            key.strip_prefix(&top)
                .is_some_and(|rest| (1..=depth.saturating_add(1)).contains(&rest.matches('\\').count()))
        };
        Ok(all.into_iter().filter(|(key, _)| is_wanted(key)).map(|(_, entry)| entry).collect())
    }

    /// All computers share the drive in memory, but no share leads to the real folder.
    fn full(&self, path: &str) -> Result<String, ErrorRecord> {
        let full = self.files.full(path);
        if full.starts_with(r"\\") && self.files.real(&self.on_drive(&full)).is_some() {
            let what = format!("The lab does not model {REAL_FOLDER} of another computer, as in '{full}'.");
            return Err(ErrorRecord::gap("NotModelled", what).hint("Choose another folder there."));
        }
        Ok(admin_share(&full).map(|(server, local)| format!(r"\\{server}\C${}", &local[2..])).unwrap_or(full))
    }

    /// The path on the console's drive for something new. The host may refuse it.
    pub(crate) fn place(&self, path: &str) -> Result<String, ErrorRecord> {
        let full = self.full(path)?;
        Ok(if self.host.volumes().files_within(&full, 0).transpose()?.is_some() {
            self.on_drive(&full)
        } else {
            full
        })
    }

    /// The same for a file. If only the host has its folder, the drive gets that folder too.
    pub(crate) fn place_file(&mut self, path: &str) -> Result<String, ErrorRecord> {
        let full = self.full(path)?;
        let folder = path::split(&full).0;
        // Another drive may have moved to another node since its folder was made.
        if full.starts_with("C:") && self.files.find(folder).is_some() {
            return Ok(full);
        }
        let own = self.place(&full)?;
        if !path::is_root(&own) && self.find(folder)?.is_some_and(|entry| entry.is_folder()) {
            self.files.assume_folder(path::split(&own).0)?;
        }
        Ok(own)
    }

    pub(crate) fn make_folder(&mut self, path: &str) -> Result<(), ErrorRecord> {
        self.note_writer(path);
        if self.find(path)?.is_some_and(|entry| entry.is_folder()) {
            return Ok(());
        }
        let own = self.place(path)?;
        self.files.make_folder(&own)?;
        if !self.is_of_lab(path) {
            self.warn_of_assumed_root(&own);
        }
        Ok(())
    }

    pub(crate) fn write(&mut self, path: &str, text: &str, appends: bool) -> Result<(), ErrorRecord> {
        self.write_as(path, text, appends, &TextStyle::default())
    }

    pub(crate) fn write_as(
        &mut self,
        path: &str,
        text: &str,
        appends: bool,
        style: &TextStyle,
    ) -> Result<(), ErrorRecord> {
        if appends {
            self.check_writer(path);
        }
        let own = self.place_new(path)?;
        self.files.write_as(&own, text, appends, style)
    }

    pub(crate) fn read(
        &self,
        entry: &Entry,
        encoding: Option<&str>,
    ) -> Result<std::rc::Rc<str>, ErrorRecord> {
        if entry.is_hosted() {
            return Err(no_contents(&entry.path));
        }
        self.files.read_as(&self.on_drive(&entry.path), encoding)
    }

    /// Changes a file of the host. Its folder stays, even if nothing else is in it.
    pub(crate) fn change(&mut self, file: &Entry, change: FileChange<'_>) -> Result<(), ErrorRecord> {
        self.place_file(&file.path)?;
        self.host.change_file(&file.path, change)
    }

    /// Removes a file, or a folder with all that it holds.
    pub(crate) fn remove(&mut self, entry: &Entry) -> Result<(), ErrorRecord> {
        self.place_file(&entry.path)?;
        self.note_writer(&entry.path);
        let below = if entry.is_folder() { self.below(&entry.path, usize::MAX, true)? } else { Vec::new() };
        // As in Windows, a file that is in use does not save the others.
        let hosted = below.iter().chain([entry]).filter(|each| each.is_hosted());
        let results: Vec<_> = hosted.map(|file| self.change(file, FileChange::Delete)).collect();
        results.into_iter().collect::<Result<(), _>>()?;
        self.files.find(&self.on_drive(&entry.path)).map_or(Ok(()), |own| self.files.remove(&own))
    }
}

/// The entries of both sides by their keys, spelled from the same root as `full`, with the folders between.
fn merge_entries(
    full: &str,
    shared: Option<String>,
    own: impl IntoIterator<Item = Entry>,
    hosted: Vec<HostFile>,
) -> BTreeMap<String, Entry> {
    let mut all = BTreeMap::new();
    for mut entry in own {
        if let Some(folder) = &shared {
            entry.path = through_share(path::root(full), folder, &entry.path).into();
        }
        all.insert(key(&entry.path), entry);
    }
    for HostFile { path, length, written } in hosted {
        let entry = |path: &str, content| Entry {
            path: path.into(),
            content,
            written: Some(written),
            is_offered: false,
        };
        for (at, _) in path.match_indices('\\').filter(|(at, _)| *at >= full.trim_end_matches('\\').len()) {
            let folder = &path[..at + usize::from(at == 2)];
            all.entry(key(folder)).or_insert_with(|| entry(folder, Content::Folder));
        }
        all.insert(key(&path), entry(&path, length.map_or(Content::Folder, Content::Hosted)));
    }
    all
}
