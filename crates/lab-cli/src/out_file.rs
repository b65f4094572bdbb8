//! The files that the program writes, and `--out FILE`, which takes the place of standard output.
//!
//! Windows PowerShell decodes a program's output in the console's code page before `>` saves it, which ruins accents.

use std::collections::BTreeSet;
use std::fs::{self, File, OpenOptions};
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, MutexGuard, OnceLock, PoisonError};

use crate::input::Input;
use crate::output::{self, Error};
use crate::{interrupt, windows};

/// Without it, Excel and Windows PowerShell read a file in the code page of Windows.
pub(crate) const BYTE_ORDER_MARK: &str = "\u{feff}";
/// `ERROR_SHARING_VIOLATION` of Windows.
const FILE_IN_USE: i32 = 32;

/// The name of a draft has the number of its process between these.
const DRAFT: (&str, &str) = (".wolfpack-", ".tmp");

static REDIRECTION: OnceLock<OutFile> = OnceLock::new();

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Encoding {
    /// UTF-8 with a byte order mark.
    Text,
    /// JSON, shards and links. Their readers may refuse a byte order mark, and ASCII is right in every code page.
    Ascii,
}

/// Is written when the work has ended. An older file is replaced only by the result of a clean run.
#[derive(Debug)]
pub(crate) struct OutFile {
    path: PathBuf,
    encoding: Encoding,
    /// The results so far.
    text: Mutex<String>,
    is_read: AtomicBool,
    /// Why a script's run was not clean.
    objection: OnceLock<&'static str>,
}

impl OutFile {
    /// Finds what it can before the work begins, which may take long.
    pub(crate) fn new(path: PathBuf, encoding: Encoding, inputs: &[Input]) -> Result<Self, Error> {
        check_path(&path)?;
        if is_among(&path, inputs) {
            return Err(overwrite_error(&path));
        }
        if path.is_file() && is_binary(&path).map_err(|error| unwritable(&path, &error))? {
            return Err(write_error(
                &path,
                "it is not a text file, so it cannot be an earlier result; name another file",
            ));
        }
        Ok(Self { path, encoding, text: Mutex::default(), is_read: false.into(), objection: OnceLock::new() })
    }

    /// A script has read this file, so it stays.
    pub(crate) fn note_read(&self, file: &Path) {
        self.is_read.fetch_or(Input::File(file.into()).is_at(&self.path), Ordering::Relaxed);
    }

    /// A script's run was not clean, so an older file stays. `why` continues a sentence after "the script".
    pub(crate) fn note_objection(&self, why: &'static str) {
        self.objection.get_or_init(|| why);
    }

    fn text(&self) -> MutexGuard<'_, String> {
        self.text.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Sends all results of the work to this file.
    pub(crate) fn collect(self, work: impl FnOnce() -> Result<(), Error>) -> Result<(), Error> {
        let out = REDIRECTION.get_or_init(|| self);
        let result = work();
        if out.is_read.load(Ordering::Relaxed) {
            return Err(overwrite_error(&out.path));
        }
        let _saving = interrupt::defer();
        let keeps_older_file = out.objection.get().is_some() && out.path.is_file();
        out.save(result.is_ok()).and(result)?;
        if keeps_older_file { Err(Error::Reported) } else { Ok(()) }
    }

    /// The file that collects the results, if there is one.
    pub(crate) fn current() -> Option<&'static Self> {
        REDIRECTION.get()
    }

    pub(crate) fn append(&self, text: &str) {
        match self.encoding {
            Encoding::Text => self.text().push_str(text),
            Encoding::Ascii => self.text().push_str(&output::ascii_json(text)),
        }
    }

    /// A result that does not reach the file is printed, so that neither the old one nor the new one is lost.
    pub(crate) fn save(&self, has_succeeded: bool) -> Result<(), Error> {
        let (text, name) = (std::mem::take(&mut *self.text()), self.path.display());
        let why = match self.objection.get() {
            _ if !has_succeeded => Some("the exit status is not 0".to_owned()),
            objection => objection.map(|why| format!("the script {why}")),
        };
        match (self.path.is_file(), why, text.trim().is_empty()) {
            (_, _, true) if !has_succeeded => (),
            (true, why, true) => {
                let why = why.as_deref().unwrap_or("the result is empty");
                output::note(&format!("{name} was not replaced, because {why}"))
            }
            (true, Some(why), false) => {
                output::print(&text).ok();
                output::note(&format!(
                    "{name} was not replaced, because {why}; the result went to standard output"
                ));
            }
            _ => {
                let mark = if self.encoding == Encoding::Text { BYTE_ORDER_MARK } else { "" };
                write(&self.path, [mark, &text].concat().as_bytes())
                    .inspect_err(|_| _ = output::print(&text))?;
            }
        }
        Ok(())
    }
}

/// Also fails if the file is read-only or locked. Among texts, only UTF-16 has zeros, and it begins with a mark.
fn is_binary(path: &Path) -> io::Result<bool> {
    let mut start = Vec::new();
    OpenOptions::new().read(true).write(true).open(path)?.take(4_096).read_to_end(&mut start)?;
    Ok(start.contains(&0) && encoding_rs::Encoding::for_bom(&start).is_none())
}

/// Whether this file is one of the inputs, or lies in one.
fn is_among(path: &Path, inputs: &[Input]) -> bool {
    fs::canonicalize(path)
        .is_ok_and(|path| path.ancestors().any(|it| inputs.iter().any(|input| input.is_at(it))))
}

fn overwrite_error(path: &Path) -> Error {
    Error::Usage(format!(
        "--out would overwrite {}, which is an input of this command; name another file",
        path.display()
    ))
}

/// Writes a whole file into a folder, which is made if need be. Returns the file's path.
pub(crate) fn write_into(folder: &Path, name: &str, bytes: &[u8]) -> Result<PathBuf, Error> {
    let path = folder.join(name);
    check_name(&path)?;
    fs::create_dir_all(folder).map_err(|error| unwritable(&path, &error))?;
    // An unchanged file may be the trainer's own.
    if fs::read(&path).is_ok_and(|old| old == bytes) { Ok(path) } else { write(&path, bytes).map(|()| path) }
}

/// Follows a link, and writes to a pipe or a device directly.
fn write(path: &Path, bytes: &[u8]) -> Result<(), Error> {
    let written = match fs::metadata(path) {
        Ok(old) if !old.is_file() => fs::write(path, bytes),
        Ok(_) if path.is_symlink() => fs::canonicalize(path).and_then(|target| replace(&target, bytes)),
        _ => replace(path, bytes),
    };
    written.map_err(|error| unwritable(path, &error))
}

/// Writes a new file beside the old one and then renames it, so that a full disk destroys nothing.
pub(crate) fn replace(path: &Path, mut content: impl Read) -> io::Result<()> {
    let permissions = fs::metadata(path).ok().map(|old| old.permissions());
    if permissions.as_ref().is_some_and(fs::Permissions::readonly) {
        return Err(io::Error::other("the file is read-only"));
    }
    let (draft, mut file) = create_draft(path)?;
    // Some shares take no permissions.
    permissions.into_iter().for_each(|old| _ = file.set_permissions(old));
    let filled = io::copy(&mut content, &mut file);
    // Windows replaces no file that is open, and the content may come from the old one.
    drop(content);
    filled.and_then(|_| fs::rename(&draft, path)).inspect_err(|_| _ = fs::remove_file(&draft))
}

/// The draft is locked while it is open. The system ends the lock with the process, which marks the draft as abandoned.
fn create_draft(beside: &Path) -> io::Result<(PathBuf, File)> {
    let draft =
        std::path::absolute(beside)?.with_file_name(format!("{}{}{}", DRAFT.0, std::process::id(), DRAFT.1));
    draft.parent().into_iter().for_each(remove_abandoned_drafts);
    loop {
        let file = File::create_new(&draft)?;
        // Some shares have no locks. Another process may remove the draft just before it is locked.
        if file.lock().is_err() || draft.exists() {
            return Ok((draft, file));
        }
    }
}

/// Removes what killed processes have left in a folder. It lists each folder only once, because a run may write many files.
pub(crate) fn remove_abandoned_drafts(folder: &Path) {
    static TIDIED: Mutex<BTreeSet<PathBuf>> = Mutex::new(BTreeSet::new());
    if !TIDIED.lock().unwrap_or_else(PoisonError::into_inner).insert(folder.into()) {
        return;
    }
    let is_draft = |name: &str| {
        let number = name.strip_prefix(DRAFT.0).and_then(|rest| rest.strip_suffix(DRAFT.1));
        number.is_some_and(|it| it.parse::<u32>().is_ok())
    };
    for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
        if entry.file_name().to_str().is_some_and(is_draft)
            && entry.file_type().is_ok_and(|it| it.is_file())
            && let Ok(file) = File::open(entry.path())
            && file.try_lock().is_ok()
        {
            fs::remove_file(entry.path()).ok();
        }
    }
}

fn check_path(path: &Path) -> Result<(), Error> {
    check_name(path)?;
    if path.as_os_str().is_empty() {
        return Err(Error::Usage("--out takes the name of a file".into()));
    }
    match path.parent().filter(|folder| !folder.as_os_str().is_empty()) {
        _ if path.is_dir() => Err(write_error(path, "it is a folder; name a file")),
        Some(folder) if !folder.is_dir() => {
            Err(write_error(path, "its folder does not exist; create the folder first"))
        }
        _ => Ok(()),
    }
}

fn check_name(path: &Path) -> Result<(), Error> {
    let fault = windows::path_problem(path).filter(|_| cfg!(windows));
    fault.map_or(Ok(()), |fault| Err(write_error(path, &format!("{fault}; choose another name"))))
}

pub(crate) fn unwritable(path: &Path, error: &io::Error) -> Error {
    if cfg!(windows) && error.raw_os_error() == Some(FILE_IN_USE) {
        return write_error(path, "it is open in another program, such as Excel; close it there");
    }
    write_error(path, &error.to_string())
}

fn write_error(path: &Path, why: &str) -> Error {
    Error::Other(format!("{} cannot be written: {why}", path.display()))
}
