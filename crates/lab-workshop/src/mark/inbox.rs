//! Opens a file of hand-ins: a text, a document, a mail, or a ZIP or mailbox of those. Each turn reads one file, so a page stays responsive.

use std::io::{Cursor, Read};

use lab_lessons::printable;
use lab_shell::file_text;
use zip::{CompressionMethod, ZipArchive};

use super::document::{self, Document};
use super::mail::{self, Mail, is_mail};
use super::{Found, find};

/// The limits of one ZIP, with the ZIPs inside it. The texts of their messages and `docs/reference/limits.md` repeat them.
const MOST_UNPACKED: usize = 100_000_000;
const MOST_IN_ONE_FILE: usize = 10_000_000;
const MOST_FILES: usize = 10_000;
/// A platform's ZIP may hold a learner's own.
const MOST_LEVELS: usize = 3;
/// With mails and mailboxes.
const MOST_CONTAINERS: usize = 20;

type Zip = ZipArchive<Cursor<Vec<u8>>>;

enum Container {
    /// With the index of its next file.
    Zip(Zip, usize),
    /// What remains of a mailbox, or of a mail's attachments.
    Files(std::vec::IntoIter<mail::File>),
}

/// A file with hand-ins in it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Submission {
    /// With the ZIP and the folders that it is in.
    pub name: String,
    pub text: String,
    pub found: Vec<Found>,
}

/// Yields each file's hand-ins, or a sentence without a full stop that says why it has none.
pub struct Inbox {
    unopened: Option<(String, Vec<u8>)>,
    /// With their names, the innermost last.
    containers: Vec<(String, Container)>,
    unpacked: usize,
    files: usize,
}

impl Inbox {
    pub fn new(name: &str, bytes: Vec<u8>) -> Self {
        Self { unopened: Some((name.to_owned(), bytes)), containers: Vec::new(), unpacked: 0, files: 0 }
    }

    /// `None` if only the files inside it count, which come next.
    fn open(&mut self, name: &str, bytes: Vec<u8>) -> Result<Option<String>, String> {
        match bytes[..] {
            _ if self.containers.len() == MOST_CONTAINERS => {
                Err("it is inside too many other mails; save it as a file of its own".into())
            }
            [0x89, b'P', b'N', b'G', ..] | [0xff, 0xd8, 0xff, ..] => {
                Err("it is a picture; ask the learner for the hand-in as text or as a file".into())
            }
            [b'%', b'P', b'D', b'F', ..] => Err("it is a PDF; open it, and copy its text".into()),
            [0xd0, 0xcf, 0x11, 0xe0, ..] => {
                Err("it is in a binary format of Outlook or Office; open it, and save it as text".into())
            }
            [b'P', b'K', 3, 4, ..] | [b'P', b'K', 5, 6, ..] => self.open_zip(name, bytes),
            _ => self.open_text(name, &bytes),
        }
    }

    fn open_text(&mut self, name: &str, bytes: &[u8]) -> Result<Option<String>, String> {
        let file = file_text::read(bytes);
        // A mail names the code page of each part, but Windows may have saved the whole as Unicode.
        let raw =
            file.as_ref().ok().filter(|it| it.code_page().is_none()).map_or(bytes, |it| it.text.as_bytes());
        let (text, files) = if let Some(mails) = mail::split_mailbox(raw) {
            (String::new(), mails)
        } else if let Some(Mail { text, files }) = Mail::read(raw) {
            (text, files)
        } else {
            return file.map(|it| Some(it.text)).map_err(|error| error.to_string());
        };
        let is_envelope = !files.is_empty() && find(name, &text).is_empty();
        self.containers.push((name.to_owned(), Container::Files(files.into_iter())));
        Ok((!is_envelope).then_some(text))
    }

    fn open_zip(&mut self, name: &str, bytes: Vec<u8>) -> Result<Option<String>, String> {
        let mut zip = ZipArchive::new(Cursor::new(bytes))
            .map_err(|_| "the ZIP file is damaged or incomplete; download it again")?;
        let parts = document_parts(&zip);
        if !parts.is_empty() {
            return self.read_document(&mut zip, parts).map(Some);
        }
        if !zip.file_names().flatten().any(|path| is_shown(&path)) {
            return Err("the ZIP file is empty".into());
        }
        if self.containers.iter().filter(|(_, it)| matches!(it, Container::Zip(..))).count() == MOST_LEVELS {
            return Err("it is inside three other ZIP files; unpack it first".into());
        }
        self.containers.push((name.to_owned(), Container::Zip(zip, 0)));
        Ok(None)
    }

    fn read_document(&mut self, zip: &mut Zip, parts: Vec<usize>) -> Result<String, String> {
        let mut document = Document::default();
        for at in parts {
            if self.unpacked > MOST_UNPACKED {
                return Err("it unpacks to more than 100 MB; divide it".into());
            }
            let xml = unpack(zip, at, &mut self.unpacked)?;
            document
                .add_part(&String::from_utf8_lossy(&xml))
                .map_err(|_| "the document is damaged; open it, and copy its text")?;
        }
        Ok(document.text())
    }

    /// The name and the content of the next file.
    fn next_file(&mut self) -> Option<(String, Result<Vec<u8>, String>)> {
        if let Some((name, bytes)) = self.unopened.take() {
            return Some((name, Ok(bytes)));
        }
        loop {
            let (outer, container) = self.containers.last_mut()?;
            let (zip, next) = match container {
                Container::Zip(zip, next) => (zip, next),
                Container::Files(files) => {
                    if let Some((name, bytes)) = files.next() {
                        return Some((format!("{outer}/{name}"), Ok(bytes)));
                    }
                    self.containers.pop();
                    continue;
                }
            };
            let at = std::mem::replace(next, *next + 1);
            let Some(path) = zip.name_for_index(at) else {
                self.containers.pop();
                continue;
            };
            if self.unpacked > MOST_UNPACKED || self.files >= MOST_FILES {
                let (outermost, ..) = std::mem::take(&mut self.containers).swap_remove(0);
                let why =
                    "it unpacks to more than 100 MB or 10,000 files, so the rest was left out; divide it";
                return Some((outermost, Err(why.into())));
            }
            self.files += 1;
            // Windows PowerShell writes backslashes.
            let path = path.unwrap_or_default().replace('\\', "/");
            if is_shown(&path) {
                let name = format!("{outer}/{path}");
                return Some((name, unpack(zip, at, &mut self.unpacked)));
            }
        }
    }
}

impl Iterator for Inbox {
    type Item = Result<Submission, String>;

    fn next(&mut self) -> Option<Self::Item> {
        loop {
            let (name, bytes) = self.next_file()?;
            // Platforms and mail programs name files after their senders.
            let name = printable(&name);
            match bytes.and_then(|bytes| self.open(&name, bytes)) {
                Err(why) => return Some(Err(format!("{name} cannot be read: {why}"))),
                Ok(Some(text)) => return Some(Submission::of(name, text)),
                Ok(None) => (),
            }
        }
    }
}

impl Submission {
    fn of(name: String, text: String) -> Result<Self, String> {
        let found = find(&name, &text);
        if found.is_empty() && is_mail(&name) {
            return Err(format!(
                "{name} shows no hand-in: open the mail, and save its attachment or copy its text"
            ));
        }
        if found.is_empty() {
            return Err(format!("{name} holds no hand-in: no line has a link with #x1. in it"));
        }
        Ok(Self { name, text, found })
    }
}

/// The indices of a document's parts; empty if the ZIP is not a document.
fn document_parts(zip: &Zip) -> Vec<usize> {
    let paths = document::PARTS
        .iter()
        .flat_map(|part| zip.file_names().flatten().filter(move |it| it.starts_with(part)));
    paths.filter_map(|path| zip.index_for_name(&path)).collect()
}

/// False for a folder, and for what macOS and Windows add to one.
fn is_shown(path: &str) -> bool {
    let file = path.rsplit(['/', '\\']).next().unwrap_or_default();
    !file.is_empty() && !file.starts_with('.') && !["Thumbs.db", "desktop.ini"].contains(&file)
}

/// Never writes more than the size that the ZIP states, and adds that to `unpacked`.
fn unpack(zip: &mut Zip, at: usize, unpacked: &mut usize) -> Result<Vec<u8>, String> {
    const DAMAGED: &str = "it is damaged; download the ZIP file again";
    let mut file = zip.by_index_raw(at).map_err(|_| DAMAGED)?;
    if file.encrypted() {
        return Err("it has a password; unpack the ZIP file first".into());
    }
    let size = usize::try_from(file.size().max(file.compressed_size())).ok();
    *unpacked += size.filter(|size| *size <= MOST_IN_ONE_FILE).ok_or("it is larger than 10 MB")?;
    let mut packed = Vec::new();
    file.read_to_end(&mut packed).map_err(|_| DAMAGED)?;
    let bytes = if file.compression() == CompressionMethod::STORE {
        packed
    } else if file.compression() == CompressionMethod::DEFLATE {
        miniz_oxide::inflate::decompress_to_vec_with_limit(&packed, file.size() as usize)
            .map_err(|_| DAMAGED)?
    } else {
        return Err("it is not packed with Deflate; unpack the ZIP file first".into());
    };
    if crc32fast::hash(&bytes) == file.crc32() { Ok(bytes) } else { Err(DAMAGED.into()) }
}
