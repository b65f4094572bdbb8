//! Unpacks the entries of one ZIP file into their readers.

use miniz_oxide::inflate::stream::{InflateState, inflate};
use miniz_oxide::{DataFormat, MZError, MZFlush};

use super::contents::{Contents, Trouble};
use super::entries::{Header, Part, Place};
use super::limits::DEPTH_MAX;
use super::names;
use crate::file::OpenFile;
use crate::workbook::Workbook;

const STORED: u16 = 0;
const DEFLATED: u16 = 8;
const PIECE_BYTES: usize = 1 << 15;

#[derive(Default)]
pub(super) struct Unpacker {
    /// Its path in the outermost archive, with a final `/`. Empty for that archive itself.
    folder: String,
    /// The number of archives around it.
    depth: usize,
    pending: Vec<u8>,
    place: Place,
    /// `None` between entries, and in one that is skipped.
    member: Option<Box<Member>>,
    last_path: Option<String>,
}

struct Member {
    path: String,
    /// `None` if it is stored as it is.
    inflater: Option<Box<InflateState>>,
    crc: crc32fast::Hasher,
    target: Target,
}

enum Target {
    File(Box<OpenFile>),
    Workbook(Workbook),
    Archive(Unpacker),
}

impl Unpacker {
    pub(super) fn feed(&mut self, bytes: &[u8], contents: &mut Contents) {
        let mut pending = std::mem::take(&mut self.pending);
        pending.extend_from_slice(bytes);
        let mut rest = pending.as_slice();
        while contents.cost.passed_limit().is_none()
            && let Some(part) = self.place.take(&mut rest)
        {
            self.member = match (part, self.member.take()) {
                (Part::Header(header), _) => self.open(&header, contents),
                (Part::Data(packed), Some(member)) => member.feed(packed, contents),
                (Part::End { crc }, Some(member)) => {
                    member.finish(crc, contents);
                    None
                }
                (Part::Data(_) | Part::End { .. }, None) => None,
            };
        }
        let used = pending.len() - rest.len();
        pending.drain(..used);
        self.pending = pending;
    }

    /// An unfinished member is dropped, because half a list of nodes would pass for the whole.
    pub(super) fn finish(self, contents: &mut Contents) {
        let trouble = match (contents.cost.passed_limit(), self.place) {
            (Some(limit), _) => Trouble::Limit(limit),
            (None, Place::Directory) => return,
            (None, Place::Lost) => Trouble::Lost,
            (None, Place::Header | Place::Sized { .. } | Place::Unsized { .. }) => Trouble::Cut,
        };
        match self.last_path {
            Some(path) => contents.add_trouble(trouble, &path),
            None if self.depth == 0 => contents.add_trouble(Trouble::NoEntry, ""),
            None => contents.add_trouble(Trouble::Damaged, self.folder.trim_end_matches('/')),
        }
    }

    fn open(&mut self, header: &Header, contents: &mut Contents) -> Option<Box<Member>> {
        let path = format!("{}{}", self.folder, header.path);
        self.last_path = Some(path.clone());
        contents.cost.entries += 1;
        let is_archive = path.to_ascii_lowercase().ends_with(".zip");
        match header.method {
            _ if path.ends_with('/') || path.contains("__MACOSX/") => (),
            _ if names::is_unrelated(&path) => contents.skip(&path),
            _ if header.is_encrypted => contents.add_trouble(Trouble::Encrypted, &path),
            _ if is_archive && self.depth + 1 == DEPTH_MAX => contents.add_trouble(Trouble::TooDeep, &path),
            STORED | DEFLATED => {
                let target = if is_archive {
                    Target::Archive(Self {
                        folder: format!("{path}/"),
                        depth: self.depth + 1,
                        ..Self::default()
                    })
                } else if path.to_ascii_lowercase().ends_with(".xlsx") {
                    Target::Workbook(contents.open_workbook(&path))
                } else {
                    Target::File(Box::new(contents.open(&path)))
                };
                let inflater = (header.method == DEFLATED).then(|| InflateState::new_boxed(DataFormat::Raw));
                return Some(Box::new(Member { path, inflater, crc: crc32fast::Hasher::new(), target }));
            }
            _ => contents.add_trouble(Trouble::Method, &path),
        }
        None
    }
}

impl Member {
    /// Returns the member if the rest of it is still wanted.
    fn feed(mut self: Box<Self>, packed: &[u8], contents: &mut Contents) -> Option<Box<Self>> {
        match self.unpack(packed, contents) {
            Err(trouble) => contents.add_trouble(trouble, &self.path),
            Ok(()) => match self.target {
                Target::File(file) if file.is_refused() => {
                    contents.add(&self.path, self.crc.finalize(), *file)
                }
                Target::File(_) | Target::Workbook(_) | Target::Archive(_) => return Some(self),
            },
        }
        None
    }

    fn unpack(&mut self, mut packed: &[u8], contents: &mut Contents) -> Result<(), Trouble> {
        let Some(inflater) = &mut self.inflater else {
            self.crc.update(packed);
            self.target.feed(packed, contents);
            return Ok(());
        };
        let mut piece = vec![0; PIECE_BYTES];
        while !contents.cost.expands_too_much() {
            let step = inflate(inflater, packed, &mut piece, MZFlush::None);
            // `Buf` only asks for more input.
            if step.status.is_err_and(|error| error != MZError::Buf) {
                return Err(Trouble::Damaged);
            }
            if step.bytes_consumed == 0 && step.bytes_written == 0 {
                return Ok(());
            }
            packed = &packed[step.bytes_consumed..];
            contents.cost.add_unpacked(step.bytes_written);
            self.crc.update(&piece[..step.bytes_written]);
            self.target.feed(&piece[..step.bytes_written], contents);
        }
        Err(Trouble::Expands)
    }

    fn finish(self, crc: u32, contents: &mut Contents) {
        match self.target {
            _ if self.crc.finalize() != crc => contents.add_trouble(Trouble::Damaged, &self.path),
            Target::File(file) => contents.add(&self.path, crc, *file),
            Target::Workbook(workbook) => contents.add_workbook(&self.path, workbook),
            Target::Archive(archive) => archive.finish(contents),
        }
    }
}

impl Target {
    fn feed(&mut self, bytes: &[u8], contents: &mut Contents) {
        match self {
            Self::File(file) => file.feed(bytes),
            Self::Workbook(workbook) => workbook.feed(bytes),
            Self::Archive(archive) => archive.feed(bytes, contents),
        }
    }
}
