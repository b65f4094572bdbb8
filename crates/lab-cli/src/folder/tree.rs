//! The real folder as a script sees it: what the disk holds, with the script's changes. Nothing here writes to the disk.
//!
//! A path on the disk is only ever the root, followed by names from a listing. A link is replaced by the names of its
//! target below the root. So no path leads out, whether the root is on a drive or on a share.

use std::collections::{BTreeMap, BTreeSet};
use std::fs::{self, File, Metadata, OpenOptions};
use std::io::{self, ErrorKind, Read};
use std::path::{Path, PathBuf};

use super::encoding::Format;
use super::first_bytes;
use crate::windows;

/// The most that the waiting changes of one run may hold.
const MAX_WAITING_BYTES: usize = 512 << 20;
/// What each change counts for, apart from its text.
const STEP_BYTES: usize = 256;
const MAX_NAME_LENGTH: usize = 255;
const MAX_DEPTH: usize = 128;

pub(super) struct Tree {
    root: PathBuf,
    pub(super) top: Node,
    /// The changes, in order.
    pub(super) steps: Vec<(Names, Step)>,
    /// What the steps do to things that the disk has, by their paths there.
    pub(super) effects: BTreeMap<PathBuf, Effect>,
    waiting_bytes: usize,
}

/// What a run does to a file or folder that the disk has.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Effect {
    /// Writes to it.
    Changes,
    /// Deletes it, moves it away, or puts another file in its place.
    Removes,
}

/// The way from the root, without links.
pub(super) type Names = Vec<String>;

pub(super) enum Step {
    Write(Vec<u8>),
    Append(Vec<u8>),
    MakeFolder,
    Remove,
    CopyFrom(Names),
    MoveFrom(Names),
}

#[derive(Clone, Default)]
pub(super) struct Place {
    pub(super) names: Names,
    /// The script's own path, which may lead through links, as the folder spells it.
    pub(super) shown: String,
}

pub(super) struct Node {
    /// Where the disk has it; `None` if the script has made it.
    pub(super) origin: Option<PathBuf>,
    pub(super) content: Content,
    /// Is known once the file has been read or written, and outlasts emptying it.
    pub(super) format: Option<Format>,
    /// The script has read it, and got replacement characters.
    pub(super) is_misread: bool,
}

pub(super) enum Content {
    /// `None` until it has been listed.
    Folder(Option<Children>),
    File(Bytes),
    Link,
    /// A pipe or a device. Opening it could wait for ever.
    Other,
}

/// By the name in lower case, which gives the order of Windows, and then by the name itself.
type Children = BTreeMap<(String, String), Node>;

/// The bytes of a file on the disk, if any, and those that follow them.
#[derive(Clone, Default)]
pub(super) struct Bytes {
    source: Option<PathBuf>,
    added: Vec<u8>,
}

impl Bytes {
    pub(super) fn reader(&self) -> io::Result<Box<dyn Read + '_>> {
        Ok(match &self.source {
            Some(source) => Box::new(File::open(source)?.chain(&self.added[..])),
            None => Box::new(&self.added[..]),
        })
    }
}

impl Place {
    pub(super) fn name(&self) -> &str {
        self.shown.rsplit('\\').next().unwrap_or_default()
    }

    pub(super) fn child(&self, name: &str) -> Self {
        let shown = if self.shown.is_empty() { name.into() } else { format!(r"{}\{name}", self.shown) };
        Self { names: [&self.names[..], &[name.to_owned()]].concat(), shown }
    }

    pub(super) fn parent(&self) -> Self {
        let names = self.names.split_last().map(|(_, above)| above.to_vec()).unwrap_or_default();
        Self { names, shown: self.shown.rsplit_once('\\').unwrap_or_default().0.into() }
    }
}

impl Node {
    fn new(origin: Option<PathBuf>, content: Content) -> Self {
        Self { origin, content, format: None, is_misread: false }
    }

    pub(super) fn metadata(&self) -> Option<Metadata> {
        fs::symlink_metadata(self.origin.as_ref()?).ok()
    }

    /// `None` for a folder.
    pub(super) fn length(&self) -> Option<u64> {
        match &self.content {
            Content::Folder(_) => None,
            Content::File(Bytes { source, added }) => {
                let on_disk = source.as_ref().and_then(|source| fs::metadata(source).ok());
                Some(on_disk.map_or(0, |file| file.len()) + added.len() as u64)
            }
            Content::Link | Content::Other => Some(0),
        }
    }

    pub(super) fn bytes(&mut self) -> io::Result<&mut Bytes> {
        match &mut self.content {
            Content::File(bytes) => Ok(bytes),
            _ => Err(io::Error::other("it is not a regular file")),
        }
    }

    /// As PowerShell has it on each system: by an attribute on Windows, and otherwise by a first dot.
    pub(super) fn is_hidden(&self, name: &str) -> bool {
        if cfg!(windows) {
            self.metadata().is_some_and(|it| windows::is_hidden(&it))
        } else {
            name.starts_with('.')
        }
    }

    pub(super) fn is_read_only(&self) -> bool {
        self.metadata().is_some_and(|it| it.is_file() && it.permissions().readonly())
    }

    /// `None` if it is no folder.
    fn children(&mut self) -> io::Result<Option<&mut Children>> {
        let Content::Folder(children) = &mut self.content else { return Ok(None) };
        if let (None, Some(origin)) = (&children, &self.origin) {
            *children = Some(list(origin)?);
        }
        Ok(Some(children.get_or_insert_default()))
    }
}

/// Leaves out the names that a path of Windows cannot hold.
fn list(folder: &Path) -> io::Result<Children> {
    let mut children = Children::new();
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        let Some(name) = entry.file_name().into_string().ok().filter(|it| !it.contains('\\')) else {
            continue;
        };
        let content = match entry.file_type()? {
            kind if kind.is_symlink() => Content::Link,
            kind if kind.is_dir() => Content::Folder(None),
            kind if kind.is_file() => Content::File(Bytes { source: Some(entry.path()), added: Vec::new() }),
            _ => Content::Other,
        };
        children.insert(key(&name), Node::new(Some(entry.path()), content));
    }
    Ok(children)
}

fn key(name: &str) -> (String, String) {
    (name.to_lowercase(), name.to_owned())
}

/// Names are those of Windows on every system.
fn check_name(name: &str) -> io::Result<()> {
    let fault = match windows::file_name_problem(name) {
        Some(fault) => fault,
        None if name.ends_with(['.', ' ']) => "Windows allows no dot or space at the end of a name".into(),
        None if name.contains(|it: char| it == '/' || it.is_ascii_control()) => {
            "Windows allows no slash or control character in a name".into()
        }
        None if name.chars().count() > MAX_NAME_LENGTH => "a name is too long".into(),
        None => return Ok(()),
    };
    Err(io::Error::other(fault))
}

/// Whether it is only white space, in any encoding. `'' > file` writes a line end.
fn is_blank(bytes: &[u8]) -> bool {
    let mark = encoding_rs::Encoding::for_bom(bytes).map_or(0, |(_, length)| length);
    bytes[mark..].iter().all(|byte| *byte == 0 || byte.is_ascii_whitespace())
}

fn not_found() -> io::Error {
    io::Error::new(ErrorKind::NotFound, "there is no such file or folder")
}

impl Tree {
    pub(super) fn new(root: PathBuf) -> Self {
        let top = Node::new(Some(root.clone()), Content::Folder(None));
        Self { root, top, steps: Vec::new(), effects: BTreeMap::new(), waiting_bytes: 0 }
    }

    /// The place of a script's path, whose case does not matter. If it ends in a link, that is the link itself.
    pub(super) fn resolve(&mut self, path: &str) -> io::Result<Place> {
        let mut place = Place::default();
        for name in path.split('\\').filter(|name| !name.is_empty()) {
            check_name(name)?;
            if place.names.len() >= MAX_DEPTH {
                return Err(io::Error::other("its path is nested too deeply"));
            }
            let folder = self.follow(place)?;
            let lower = name.to_lowercase();
            let spelled = self.children(&folder.names)?.and_then(|children| {
                let alike = children.range((lower.clone(), String::new())..).map(|(key, _)| key);
                alike
                    .take_while(|key| key.0 == lower)
                    .map(|key| key.1.clone())
                    .min_by_key(|known| known != name)
            });
            place = folder.child(spelled.as_deref().unwrap_or(name));
        }
        Ok(place)
    }

    pub(super) fn resolve_target(&mut self, path: &str) -> io::Result<Place> {
        self.resolve(path).and_then(|place| self.follow(place))
    }

    /// Where a link leads; any other place itself.
    pub(super) fn follow(&mut self, place: Place) -> io::Result<Place> {
        let Some(Node { content: Content::Link, origin: Some(link), .. }) = self.find(&place.names)? else {
            return Ok(place);
        };
        let (target, root) = (fs::canonicalize(link).ok(), fs::canonicalize(&self.root)?);
        let below = target.as_ref().and_then(|target| target.strip_prefix(root).ok()).ok_or_else(|| {
            io::Error::other("a link in the path is broken, or leads out of the --dir folder")
        })?;
        Ok(Place { names: below.iter().map(|name| name.to_string_lossy().into()).collect(), ..place })
    }

    pub(super) fn find(&mut self, names: &[String]) -> io::Result<Option<&mut Node>> {
        let mut node = &mut self.top;
        for name in names {
            let Some(child) = node.children()?.and_then(|all| all.get_mut(&key(name))) else {
                return Ok(None);
            };
            node = child;
        }
        Ok(Some(node))
    }

    pub(super) fn node(&mut self, place: &Place) -> io::Result<&mut Node> {
        self.find(&place.names)?.ok_or_else(not_found)
    }

    /// What a folder holds; nothing for anything else.
    pub(super) fn names(&mut self, folder: &Place) -> io::Result<Vec<String>> {
        let children = self.children(&folder.names)?;
        Ok(children.into_iter().flat_map(|all| all.keys().map(|key| key.1.clone())).collect())
    }

    fn children(&mut self, names: &[String]) -> io::Result<Option<&mut Children>> {
        self.find(names)?.map_or(Ok(None), Node::children)
    }

    /// The folder that holds this place, and the key there.
    fn slot(&mut self, names: &[String]) -> io::Result<(&mut Children, (String, String))> {
        let (name, above) = names
            .split_last()
            .ok_or_else(|| io::Error::other("the --dir folder itself cannot be removed or replaced"))?;
        Ok((self.children(above)?.ok_or_else(not_found)?, key(name)))
    }

    /// Is called before a change, so that a refused one leaves no trace.
    fn reserve(&mut self, bytes: usize) -> io::Result<()> {
        if self.waiting_bytes + STEP_BYTES + bytes > MAX_WAITING_BYTES {
            return Err(io::Error::other(format!("a run writes at most {} MiB", MAX_WAITING_BYTES >> 20)));
        }
        self.waiting_bytes += STEP_BYTES + bytes;
        Ok(())
    }

    /// Notes the effect, if the disk has what is at this place.
    fn note(&mut self, place: &Place, effect: Effect) -> io::Result<()> {
        if let Some(origin) = self.find(&place.names)?.and_then(|node| node.origin.clone()) {
            let known = self.effects.entry(origin).or_insert(effect);
            *known = effect.max(*known);
        }
        Ok(())
    }

    /// The paths on the disk that the run has made, or that were among `own` before it moved them.
    pub(super) fn own_paths(&self, own: &BTreeSet<PathBuf>) -> Vec<PathBuf> {
        let is_own = |node: &Node| node.origin.as_ref().is_none_or(|origin| own.contains(origin));
        self.visited().into_iter().filter(|(_, node)| is_own(node)).map(|(path, _)| path).collect()
    }

    /// The files on the disk that have text, and would end up with none.
    pub(super) fn emptied(&self) -> Vec<PathBuf> {
        let emptied = |(_, node): (PathBuf, &Node)| {
            let Content::File(Bytes { source: None, added }) = &node.content else { return None };
            let was_blank =
                |origin: &PathBuf| File::open(origin).and_then(first_bytes).is_ok_and(|it| is_blank(&it));
            node.origin.clone().filter(|origin| is_blank(added) && !was_blank(origin))
        };
        self.visited().into_iter().filter_map(emptied).collect()
    }

    /// All that is in the folders that have been listed, with the paths that it has after the run.
    fn visited(&self) -> Vec<(PathBuf, &Node)> {
        let (mut all, mut rest) = (Vec::new(), vec![(self.root.clone(), &self.top)]);
        while let Some((path, node)) = rest.pop() {
            if let Content::Folder(Some(children)) = &node.content {
                rest.extend(children.iter().map(|((_, name), child)| (path.join(name), child)));
            }
            all.push((path, node));
        }
        all
    }

    /// The file to write to, which is made if need be. Tries the disk now, so that the script learns of a locked file.
    fn open(&mut self, place: &Place) -> io::Result<&mut Node> {
        if let Some(node) = self.find(&place.names)? {
            node.bytes()?;
            if node.is_read_only() {
                return Err(io::Error::other("the file is read-only"));
            }
            node.origin
                .iter()
                .try_for_each(|origin| OpenOptions::new().write(true).open(origin).map(drop))?;
        }
        self.note(place, Effect::Changes)?;
        let (folder, key) = self.slot(&place.names)?;
        Ok(folder.entry(key).or_insert_with(|| Node::new(None, Content::File(Bytes::default()))))
    }

    pub(super) fn write(&mut self, place: &Place, new: Vec<u8>, appends: bool) -> io::Result<()> {
        self.reserve(new.len())?;
        let bytes = self.open(place)?.bytes()?;
        if !appends {
            *bytes = Bytes::default();
        }
        bytes.added.extend(&new);
        match self.steps.last_mut() {
            Some((last, Step::Append(before))) if appends && *last == place.names => before.extend(new),
            _ => self
                .steps
                .push((place.names.clone(), if appends { Step::Append(new) } else { Step::Write(new) })),
        }
        Ok(())
    }

    pub(super) fn copy(&mut self, from: &Place, to: &Place) -> io::Result<()> {
        let bytes = self.node(from)?.bytes()?.clone();
        bytes.reader()?;
        self.reserve(bytes.added.len())?;
        let node = self.open(to)?;
        *node = Node::new(node.origin.take(), Content::File(bytes));
        self.note(to, Effect::Removes)?;
        self.steps.push((to.names.clone(), Step::CopyFrom(from.names.clone())));
        Ok(())
    }

    /// Also makes the folders above. Returns whether any was missing.
    pub(super) fn make_folder(&mut self, place: &Place) -> io::Result<bool> {
        let steps = self.steps.len();
        for names in (1..=place.names.len()).map(|count| &place.names[..count]) {
            match self.find(names)? {
                Some(Node { content: Content::Folder(_), .. }) => continue,
                Some(_) => return Err(io::Error::other("a file with this folder's name already exists")),
                None => self.reserve(0)?,
            }
            let (folder, key) = self.slot(names)?;
            folder.insert(key, Node::new(None, Content::Folder(Some(Children::new()))));
            self.steps.push((names.to_vec(), Step::MakeFolder));
        }
        Ok(self.steps.len() > steps)
    }

    /// Removes a link itself, not what it leads to.
    pub(super) fn remove(&mut self, place: &Place) -> io::Result<()> {
        self.slot(&place.names)?;
        self.note(place, Effect::Removes)?;
        let (folder, key) = self.slot(&place.names)?;
        folder.remove(&key).ok_or_else(not_found)?;
        self.steps.push((place.names.clone(), Step::Remove));
        Ok(())
    }

    /// A file may replace another.
    pub(super) fn rename(&mut self, from: &Place, to: &Place) -> io::Result<()> {
        if from.names == to.names {
            return Ok(());
        }
        let is_folder = self.node(from)?.length().is_none();
        if to.names.starts_with(&from.names) {
            return Err(io::Error::other("a folder cannot be moved into itself"));
        }
        if self.find(&to.names)?.is_some_and(|other| is_folder || other.length().is_none()) {
            return Err(io::Error::other("it already exists"));
        }
        self.slot(&to.names)?;
        self.reserve(0)?;
        self.note(from, Effect::Removes)?;
        self.note(to, Effect::Removes)?;
        let (folder, key) = self.slot(&from.names)?;
        let node = folder.remove(&key).ok_or_else(not_found)?;
        let (folder, key) = self.slot(&to.names)?;
        folder.insert(key, node);
        self.steps.push((to.names.clone(), Step::MoveFrom(from.names.clone())));
        Ok(())
    }
}
