//! Reads scripts and links from files and standard input, and detects their encoding.

use std::ffi::OsString;
use std::io::{self, IsTerminal, Read};
use std::path::{Path, PathBuf};
use std::{fmt, fs};

use lab_shell::file_text::{self, FileText};

use crate::output::{self, Error};
use crate::{wildcard, windows};

/// A file, or standard input.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Input {
    Standard,
    File(PathBuf),
}

/// The text of an input, and the input's name for messages.
pub(crate) struct NamedText {
    pub(crate) name: String,
    pub(crate) text: String,
}

impl Input {
    /// Whether it exists, and this path leads to it.
    pub(crate) fn is_at(&self, path: &Path) -> bool {
        let Self::File(own) = self else { return false };
        own.canonicalize().is_ok_and(|own| path.canonicalize().is_ok_and(|path| path == own))
    }

    /// The input that a command-line argument names.
    pub(crate) fn of(word: OsString) -> Self {
        if word == "-" { Self::Standard } else { Self::File(word.into()) }
    }

    /// The input itself or, for a folder, its files down to this depth. Skips hidden files.
    pub(crate) fn files(&self, depth: u32) -> Vec<Self> {
        let Self::File(path) = self else { return vec![self.clone()] };
        let (Ok(paths), 1..) = (visible_entries(path), depth) else { return vec![self.clone()] };
        paths.into_iter().flat_map(|path| Self::File(path).files(depth - 1)).collect()
    }

    pub(crate) fn bytes(&self) -> Result<Vec<u8>, Error> {
        let bytes = match self {
            Self::File(path) => fs::read(path),
            Self::Standard if io::stdin().is_terminal() => {
                return Err(Error::Usage(
                    "name a file, or send something to standard input; see `wolfpack --help`".into(),
                ));
            }
            Self::Standard => {
                let mut bytes = Vec::new();
                io::stdin().lock().read_to_end(&mut bytes).map(|_| bytes)
            }
        };
        bytes.map_err(|error| unreadable(self.to_string(), &error))
    }

    /// Reads the whole input. Warns if it had to guess the code page.
    pub(crate) fn read(&self) -> Result<NamedText, Error> {
        let (name, bytes) = (self.to_string(), self.bytes()?);
        if bytes.starts_with(b"PK\x03\x04") {
            return Err(Error::File(
                name,
                "it is a ZIP or an Office document; give a text file instead".into(),
            ));
        }
        let file = file_text::read(&bytes).map_err(|error| Error::File(name.clone(), error.to_string()))?;
        note_code_page(&name, &file);
        note_missing_mark(&name, &bytes);
        Ok(NamedText { name, text: file.text })
    }
}

/// Warns if the code page of a script had to be guessed.
pub(crate) fn note_code_page(name: &str, file: &FileText) {
    if let Some(code_page) = file.code_page() {
        let line = 1 + file.text.lines().take_while(|line| line.is_ascii()).count();
        output::note(&format!(
            "{name}:{line}: not UTF-8, so read as {code_page}; save it as UTF-8 if letters are wrong"
        ));
    }
}

/// Warns of a script file that runs here, but that Windows PowerShell would misread.
pub(crate) fn note_missing_mark(name: &str, bytes: &[u8]) {
    let is_script = [".ps1", ".psm1"].iter().any(|end| name.to_lowercase().ends_with(end));
    if is_script && file_text::needs_byte_order_mark(bytes) {
        output::note(&format!(
            "{name}: breaks if read as Windows-1252, which Windows PowerShell may assume; save it as UTF-8 with BOM"
        ));
    }
}

/// Explains a pattern without a match itself, because Windows would only say that its syntax is incorrect.
pub(crate) fn unreadable(name: String, error: &io::Error) -> Error {
    if wildcard::is_pattern(name.as_ref()) {
        return Error::File(name, "no file matches it; check the folder and the name".into());
    }
    Error::File(name, error.to_string())
}

/// What a folder holds, sorted by name and without hidden files. An empty path is the current folder.
pub(crate) fn visible_entries(folder: &Path) -> io::Result<Vec<PathBuf>> {
    let entries =
        fs::read_dir(if folder.as_os_str().is_empty() { Path::new(".") } else { folder })?.flatten();
    let is_hidden = |entry: &fs::DirEntry| {
        entry.file_name().to_string_lossy().starts_with('.')
            || entry.metadata().is_ok_and(|it| windows::is_hidden(&it))
    };
    let mut paths: Vec<_> =
        entries.filter(|entry| !is_hidden(entry)).map(|entry| folder.join(entry.file_name())).collect();
    paths.sort();
    Ok(paths)
}

impl fmt::Display for Input {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Standard => write!(f, "standard input"),
            Self::File(path) => write!(f, "{}", path.display()),
        }
    }
}
