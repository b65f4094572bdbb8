//! The folder of `--dir`: the only real files that a script can reach.
//!
//! A script works on a [`Tree`] in memory, which shows the folder with the script's changes. They reach the disk when
//! the run has ended, and only [`Folder::save`] decides which of them do.

mod encoding;
mod save;
mod tree;

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, ErrorKind, Read};
use std::path::{Path, PathBuf};
use std::{fs, path};

use lab_shell::value::DateTime;
use lab_shell::{Change, RealEntry, RealFolder, TextStyle, file_text};

use self::encoding::Format;
use self::tree::{Effect, Place, Tree};
use crate::input;
use crate::out_file::{self, OutFile};
use crate::output::Error;

#[expect(clippy::disallowed_types, reason = "real files have real times")]
type RealTime = std::time::SystemTime;

/// The same limit as for a script.
const MAX_READ_BYTES: usize = 4 << 20;
const MAX_LISTED: usize = 100_000;
/// The most files that a message names.
const MAX_NAMED: usize = 20;
const NANOS_PER_TICK: u128 = 100;

pub(crate) struct Folder {
    root: PathBuf,
    /// `--allow-delete`
    allows_delete: bool,
    tree: RefCell<Tree>,
    /// What earlier commands of the same script have made on the disk. The script may delete these.
    own: RefCell<BTreeSet<PathBuf>>,
    /// The moment of opening, on this computer and in the lab.
    opened: (RealTime, Option<DateTime>),
    /// When, in the lab's time, scripts have written these files.
    written: RefCell<BTreeMap<String, DateTime>>,
}

impl Folder {
    pub(crate) fn open(
        path: &Path,
        allows_delete: bool,
        now_in_lab: Option<DateTime>,
    ) -> Result<Self, Error> {
        let root = fs::read_dir(path).and_then(|_| path::absolute(path)).map_err(|error| {
            let why = match error.kind() {
                _ if path.is_file() => "it is a file; give --dir a folder".into(),
                ErrorKind::NotFound => "there is no such folder; create it first".into(),
                _ => error.to_string(),
            };
            Error::File(path.display().to_string(), why)
        })?;
        out_file::remove_abandoned_drafts(&root);
        let (tree, opened) = (Tree::new(root.clone()).into(), (RealTime::now(), now_in_lab));
        Ok(Self { root, allows_delete, tree, own: RefCell::default(), opened, written: RefCell::default() })
    }

    /// Makes the waiting changes on the disk. New files are always saved. Existing ones change all or not at all, because
    /// one change may rely on another. Returns the message that names the files that were kept, if any were.
    ///
    /// `objection` says why the run was not clean. `has_unsaved` says that it wrote files that end with it.
    pub(crate) fn save(&self, objection: Option<&str>, has_unsaved: bool) -> Result<Option<String>, Error> {
        let mut tree = self.tree.replace(Tree::new(self.root.clone()));
        let emptied = tree.emptied();
        tree.effects.extend(emptied.into_iter().map(|path| (path, Effect::Removes)));
        let mut own = self.own.borrow_mut();
        let removes =
            tree.effects.iter().any(|(path, effect)| *effect == Effect::Removes && !own.contains(path));
        let needs_flag = removes && !self.allows_delete;
        let why = match objection {
            _ if tree.effects.is_empty() => None,
            Some(why) => Some(why),
            None if needs_flag => Some("would delete, move, empty or copy over existing files"),
            // The unsaved file may be the backup of what was removed.
            None => (removes && has_unsaved).then_some("removed files, and wrote others that are not saved"),
        };
        let Some(why) = why else {
            save::all(&self.root, &tree.steps)?;
            let made = tree.own_paths(&own);
            own.extend(made);
            return Ok(None);
        };
        self.written.borrow_mut().clear();
        save::new_only(&self.root, &tree.top, &mut own)?;
        Ok(Some(self.describe_kept(&tree, why, needs_flag)))
    }

    fn describe_kept(&self, tree: &Tree, why: &str, needs_flag: bool) -> String {
        let mut text =
            format!("wolfpack: no existing file was changed, moved or deleted, because the script {why}\n");
        for path in tree.effects.keys().take(MAX_NAMED) {
            text += &format!("  kept {}\n", path.strip_prefix(&self.root).unwrap_or(path).display());
        }
        if tree.effects.len() > MAX_NAMED {
            text += &format!("  and {} more\n", tree.effects.len() - MAX_NAMED);
        }
        if needs_flag {
            text +=
                "  To let a clean run delete, move, empty or copy over existing files, add --allow-delete.\n";
        }
        text
    }

    /// From now on, all that the disk has counts as the user's.
    pub(crate) fn begin_script(&self) {
        self.own.borrow_mut().clear();
    }

    /// A link that cannot be followed shows as an empty file, so that it can be seen and removed.
    fn entry(&self, tree: &mut Tree, place: &Place) -> io::Result<RealEntry> {
        let own = tree.node(place)?;
        let (needs_force, is_new) = (own.is_hidden(place.name()) || own.is_read_only(), own.origin.is_none());
        let target = tree.follow(place.clone()).and_then(|target| tree.node(&target)).ok();
        let modified = target.as_ref().and_then(|node| node.metadata()?.modified().ok());
        let written = self.written.borrow().get(&place.shown).copied();
        Ok(RealEntry {
            path: place.shown.clone(),
            bytes: target.map_or(Some(0), |node| node.length()),
            written: written.or_else(|| self.time_in_lab(modified?)),
            needs_force,
            is_new,
        })
    }

    /// A file keeps its age, not its date. Otherwise a script that deletes old logs would choose the wrong ones.
    fn time_in_lab(&self, modified: RealTime) -> Option<DateTime> {
        let age = self.opened.0.duration_since(modified).unwrap_or_default();
        self.opened.1?.plus(-i64::try_from(age.as_nanos() / NANOS_PER_TICK).ok()?)
    }

    /// Does not enter links, which could lead in a circle.
    fn walk(
        &self,
        tree: &mut Tree,
        folder: &Place,
        depth: usize,
        shows_hidden: bool,
        found: &mut Vec<RealEntry>,
    ) -> io::Result<()> {
        for name in tree.names(folder)? {
            if found.len() == MAX_LISTED {
                return Err(io::Error::other(format!(
                    "it holds more than {MAX_LISTED} items; list a smaller folder"
                )));
            }
            let place = folder.child(&name);
            if !shows_hidden && tree.node(&place)?.is_hidden(&name) {
                continue;
            }
            found.push(self.entry(tree, &place)?);
            if depth > 0 {
                self.walk(tree, &place, depth - 1, shows_hidden, found)?;
            }
        }
        Ok(())
    }

    fn text(&self, path: &str, asked: Option<&str>) -> io::Result<String> {
        let tree = &mut *self.tree.borrow_mut();
        let place = tree.resolve_target(path)?;
        let node = tree.node(&place)?;
        if let (Some(out), Some(origin)) = (OutFile::current(), &node.origin) {
            out.note_read(origin);
        }
        let bytes = first_bytes(node.bytes()?.reader()?)?;
        if bytes.len() > MAX_READ_BYTES {
            return Err(io::Error::other(format!(
                "a script cannot read a file larger than {} MiB",
                MAX_READ_BYTES >> 20
            )));
        }
        let encoding = encoding::for_reading(asked)?.unwrap_or_else(|| file_text::encoding_of(&bytes));
        let file =
            file_text::read_as(&bytes, encoding).map_err(|error| io::Error::other(error.to_string()))?;
        if !bytes.is_empty() && (node.format.is_none() || asked.is_some()) {
            node.format = Some(Format::of(&bytes, file.encoding));
        }
        node.is_misread |= encoding.decode(&bytes).2;
        if place.name().to_lowercase().ends_with(".ps1") {
            input::note_code_page(&place.shown, &file);
        }
        input::note_missing_mark(&place.shown, &bytes);
        Ok(file.text)
    }

    fn apply(&self, path: &str, change: Change<'_>, now: Option<DateTime>) -> io::Result<()> {
        let tree = &mut *self.tree.borrow_mut();
        let place = tree.resolve(path)?;
        let (shown, written) = match change {
            Change::Write(text, style) => (write(tree, place, text, style, false)?, now),
            Change::Append(text, style) => (write(tree, place, text, style, true)?, now),
            Change::MakeFolder => {
                let target = tree.follow(place)?;
                let is_new = tree.make_folder(&target)?;
                (target.shown, now.filter(|_| is_new))
            }
            Change::Remove => return tree.remove(&place),
            Change::CopyFrom(from) => {
                let (from, to) = (tree.resolve_target(from)?, tree.follow(place)?);
                tree.copy(&from, &to)?;
                (to.shown, self.entry(tree, &from)?.written)
            }
            Change::MoveFrom(from) => {
                let from = tree.resolve(from)?;
                let written = self.entry(tree, &from)?.written;
                // The same place in another spelling changes the case of its name.
                let name = path.rsplit('\\').next().filter(|_| place.names == from.names);
                let to = name.map_or_else(|| place.clone(), |name| place.parent().child(name));
                tree.rename(&from, &to)?;
                (to.shown, written)
            }
        };
        self.written.borrow_mut().extend(written.map(|time| (shown, time)));
        Ok(())
    }
}

/// Returns the path as the folder spells it.
fn write(tree: &mut Tree, place: Place, text: &str, style: &TextStyle, appends: bool) -> io::Result<String> {
    let place = tree.follow(place)?;
    let (own, has_content) = match tree.find(&place.names)? {
        Some(node) if node.is_misread && !appends => {
            return Err(io::Error::other(
                "the script could not read all of the file's characters, so it may not replace the file",
            ));
        }
        Some(node) => {
            let own = match node.format {
                Some(known) => known,
                None => Format::detect(&first_bytes(node.bytes()?.reader()?)?),
            };
            (own, node.length() != Some(0))
        }
        None => (Format::default(), false),
    };
    let format = own.with(style)?;
    let bytes = format.encode(text, style, appends && has_content)?;
    tree.write(&place, bytes, appends)?;
    tree.node(&place)?.format = Some(format);
    Ok(place.shown)
}

/// One byte more than a script may read, if the file has that many.
fn first_bytes(file: impl Read) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    file.take(MAX_READ_BYTES as u64 + 1).read_to_end(&mut bytes).map(|_| bytes)
}

impl RealFolder for Folder {
    fn find(&self, path: &str) -> Result<Option<RealEntry>, String> {
        // A pattern is not the name of anything.
        if path.contains(['*', '?']) {
            return Ok(None);
        }
        let tree = &mut *self.tree.borrow_mut();
        match tree.resolve(path).and_then(|place| self.entry(tree, &place)) {
            Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
            other => other.map(Some).map_err(|error| error.to_string()),
        }
    }

    fn list(&self, folder: &str, depth: usize, shows_hidden: bool) -> Result<Vec<RealEntry>, String> {
        let (tree, mut found) = (&mut *self.tree.borrow_mut(), Vec::new());
        let place = tree.resolve(folder).map_err(|error| error.to_string())?;
        if let Ok(target) = tree.follow(place) {
            self.walk(tree, &target, depth, shows_hidden, &mut found).map_err(|error| error.to_string())?;
        }
        Ok(found)
    }

    fn read(&self, path: &str, encoding: Option<&str>) -> Result<String, String> {
        self.text(path, encoding).map_err(|error| error.to_string())
    }

    fn change(&self, path: &str, change: Change<'_>, now: Option<DateTime>) -> Result<(), String> {
        self.apply(path, change, now).map_err(|error| error.to_string())
    }
}
