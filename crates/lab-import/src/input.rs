//! One input of the user: a single file, a workbook, or an archive of many files.

use crate::archive::{self, Archive};
use crate::file::{ClosedFile, OpenFile, SIGNATURE_BYTES};
use crate::workbook::Workbook;

pub(crate) enum Input {
    /// Too few bytes have come to tell which.
    Unseen {
        index: usize,
        name: String,
        head: Vec<u8>,
    },
    File(Box<OpenFile>),
    Archive(Box<Archive>),
    Workbook(Workbook),
}

impl Input {
    pub(crate) fn new(index: usize, name: &str) -> Self {
        Self::Unseen { index, name: name.to_owned(), head: Vec::new() }
    }

    pub(crate) fn feed(&mut self, bytes: &[u8]) {
        match self {
            Self::Unseen { index, name, head } => {
                head.extend_from_slice(bytes);
                if head.len() >= SIGNATURE_BYTES {
                    *self = Self::beginning_with(*index, name, head);
                }
            }
            Self::File(file) => file.feed(bytes),
            Self::Archive(archive) => archive.feed(bytes),
            Self::Workbook(workbook) => workbook.feed(bytes),
        }
    }

    pub(crate) fn file_count(&self) -> usize {
        match self {
            Self::Unseen { .. } | Self::File(_) | Self::Workbook(_) => 1,
            Self::Archive(archive) => archive.file_count(),
        }
    }

    pub(crate) fn finish(self) -> Vec<ClosedFile> {
        match self {
            Self::Unseen { index, name, head } => Self::beginning_with(index, &name, &head).finish(),
            Self::File(file) => vec![file.finish()],
            Self::Archive(archive) => archive.finish(),
            Self::Workbook(workbook) => workbook.finish(),
        }
    }

    fn beginning_with(index: usize, name: &str, bytes: &[u8]) -> Self {
        let head = &bytes[..bytes.len().min(SIGNATURE_BYTES)];
        let mut input = if !archive::is_zip(head) {
            Self::File(Box::new(OpenFile::new(index, name)))
        } else if archive::is_office(head) || name.to_ascii_lowercase().ends_with(".xlsx") {
            Self::Workbook(Workbook::new(index, name))
        } else {
            Self::Archive(Box::new(Archive::new(index, name)))
        };
        input.feed(bytes);
        input
    }
}
