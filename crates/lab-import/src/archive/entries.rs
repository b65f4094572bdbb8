//! Splits a ZIP file into its entries as the bytes arrive (PKWARE's APPNOTE, 4.3).
//!
//! `zip`, `rawzip` and `rc-zip` need the directory at the end of the file to find the end of an entry that does not state
//! its size. A file that is cut off has no directory, and a pipe or a ZIP inside a ZIP gives it too late.

use memchr::memmem;

pub(super) const ENTRY: &[u8] = b"PK\x03\x04";
pub(super) const END: &[u8] = b"PK\x05\x06";
const DIRECTORY: &[u8] = b"PK\x01\x02";
const DESCRIPTOR: &[u8] = b"PK\x07\x08";
pub(super) const HEADER_BYTES: usize = 30;
const NAME_BYTES_MAX: usize = 2000;
/// The longest data descriptor, and the signature after it.
const HELD_BACK: usize = 28;

pub(super) struct Header {
    /// With `/` between its folders.
    pub(super) path: String,
    pub(super) method: u16,
    pub(super) is_encrypted: bool,
}

pub(super) enum Part<'a> {
    Header(Header),
    Data(&'a [u8]),
    End { crc: u32 },
}

#[derive(Clone, Copy, Default, PartialEq)]
pub(super) enum Place {
    #[default]
    Header,
    Sized {
        left: u64,
        crc: u32,
    },
    /// The size follows the data, in a data descriptor.
    Unsized {
        passed: u64,
    },
    /// All entries have been read.
    Directory,
    /// No header was where one should be.
    Lost,
}

impl Place {
    /// Takes the next part off `bytes`, unless more bytes are needed.
    pub(super) fn take<'a>(&mut self, bytes: &mut &'a [u8]) -> Option<Part<'a>> {
        let (part, used, next) = match *self {
            Self::Header => return self.take_header(bytes).map(Part::Header),
            Self::Sized { left: 0, crc } => (Part::End { crc }, 0, Self::Header),
            Self::Sized { .. } if bytes.is_empty() => return None,
            Self::Sized { left, crc } => {
                let used = left.min(bytes.len() as u64) as usize;
                (Part::Data(&bytes[..used]), used, Self::Sized { left: left - used as u64, crc })
            }
            Self::Unsized { passed } => match descriptor(bytes, passed) {
                Some((0, end, crc)) => (Part::End { crc }, end, Self::Header),
                None if bytes.len() <= HELD_BACK => return None,
                found => {
                    let used = found.map_or_else(|| bytes.len() - HELD_BACK, |(start, ..)| start);
                    (Part::Data(&bytes[..used]), used, Self::Unsized { passed: passed + used as u64 })
                }
            },
            Self::Directory | Self::Lost => {
                *bytes = &[];
                return None;
            }
        };
        (*self, *bytes) = (next, &bytes[used..]);
        Some(part)
    }

    fn take_header(&mut self, bytes: &mut &[u8]) -> Option<Header> {
        let signature = bytes.get(..4)?;
        if signature != ENTRY || name_length(bytes)? > NAME_BYTES_MAX {
            *self = if matches!(signature, DIRECTORY | END) { Self::Directory } else { Self::Lost };
            return None;
        }
        let (name, rest) = bytes.get(HEADER_BYTES..)?.split_at_checked(name_length(bytes)?)?;
        let (extra, rest) = rest.split_at_checked(u16_at(bytes, 28)?.into())?;
        let (flags, method, crc) = (u16_at(bytes, 6)?, u16_at(bytes, 8)?, u32_at(bytes, 14)?);
        let (is_encrypted, has_descriptor) = (flags & 1 != 0, flags & 8 != 0);
        *self = match u32_at(bytes, 18)? {
            _ if has_descriptor => Self::Unsized { passed: 0 },
            u32::MAX => zip64_size(extra).map_or(Self::Lost, |left| Self::Sized { left, crc }),
            size => Self::Sized { left: size.into(), crc },
        };
        *bytes = rest;
        Some(Header { path: String::from_utf8_lossy(name).replace('\\', "/"), method, is_encrypted })
    }
}

pub(super) fn name_length(header: &[u8]) -> Option<usize> {
    u16_at(header, 26).map(usize::from)
}

/// The start, end and checksum of the data descriptor. It is the one before a header that states its own distance
/// from the start of the data. So an entry can be skipped without unpacking it.
fn descriptor(bytes: &[u8], passed: u64) -> Option<(usize, usize, u32)> {
    let mut ends =
        memmem::find_iter(bytes, "PK").filter(|at| matches!(bytes.get(*at..at + 4), Some(ENTRY | DIRECTORY)));
    // Its signature is optional, and its two sizes have four bytes or eight.
    let layouts = [(DESCRIPTOR, 16), (DESCRIPTOR, 24), (&[], 12), (&[], 20)];
    ends.find_map(|end| {
        layouts.iter().find_map(|(signature, length)| {
            let start = end.checked_sub(*length)?;
            let fields = bytes[start..].strip_prefix(*signature)?;
            (u32_at(fields, 4)? == (passed + start as u64) as u32).then_some((start, end, u32_at(fields, 0)?))
        })
    })
}

/// The extra field with the id 1 holds the unpacked size, then the packed one.
fn zip64_size(mut extra: &[u8]) -> Option<u64> {
    while u16_at(extra, 0)? != 1 {
        extra = extra.get(4 + usize::from(u16_at(extra, 2)?)..)?;
    }
    Some(u64::from_le_bytes(*extra.get(12..)?.first_chunk()?))
}

fn u16_at(bytes: &[u8], at: usize) -> Option<u16> {
    Some(u16::from_le_bytes(*bytes.get(at..)?.first_chunk()?))
}

fn u32_at(bytes: &[u8], at: usize) -> Option<u32> {
    Some(u32::from_le_bytes(*bytes.get(at..)?.first_chunk()?))
}
