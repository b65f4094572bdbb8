//! The binary event log: chunks of 64 kB, in them records of binary XML (MS-EVEN6, 2.2.12).
//!
//! A record holds values and refers to a template, which its chunk stores once. The reader builds no tree: it writes
//! text straight to the event field that its element maps to.
//!
//! The crate `evtx` would add some fifty crates to the page, and does not count the events that a damaged file has lost.

use std::collections::BTreeSet;
use std::ops::Range;

use super::{EventRecord, Time};
use crate::xml;

const FILE_HEAD: usize = 4096;
const CHUNK: usize = 65_536;
const CHUNK_HEAD: usize = 512;
const RECORD_HEAD: usize = 24;
/// About as many records as the largest file that is read can hold.
const GAP_MAX: usize = 200_000;
/// Templates of a damaged file may refer to each other without end.
const DEPTH_MAX: u8 = 8;
const TOKENS_MAX: u32 = 5000;
const VALUES_MAX: usize = 512;
const TEXT_BYTES_MAX: usize = 512;
const DATA_MAX: usize = 8;
const MILLIS_1601_TO_1970: i64 = 11_644_473_600_000;

/// The events, and how many are lost.
pub(super) fn records(bytes: &[u8]) -> (Vec<EventRecord>, usize) {
    let (mut records, mut unreadable) = (Vec::new(), 0);
    let (mut found, mut promised) = (Vec::new(), Vec::new());
    for chunk in bytes.get(FILE_HEAD..).unwrap_or_default().chunks(CHUNK) {
        let field = |at| Cursor { chunk, at }.number(4);
        if chunk.starts_with(b"ElfChnk\0") {
            promised.extend([field(24), field(32)].into_iter().flatten());
        }
        for (at, number) in record_starts(chunk) {
            let mut parser =
                RecordParser { record: EventRecord::at_line(number as u32), ..RecordParser::default() };
            match parser.read_fragment(Cursor { chunk, at: at + RECORD_HEAD }, &[], 0) {
                Some(()) if parser.record.is_event() => records.push(parser.record),
                _ => unreadable += 1,
            }
            found.push(number);
        }
    }
    // The head of a log that was copied while it was open lags behind, so it may name a record that is overwritten.
    let last = Cursor { chunk: bytes, at: 24 }.number(4).and_then(|next| next.checked_sub(1));
    promised.extend(last.filter(|last| found.iter().all(|number| number < last)));
    (records, unreadable + count_missing_records(found, promised))
}

/// The offset and number of each record. It searches past any damage, also in the head of the chunk.
fn record_starts(chunk: &[u8]) -> Vec<(usize, usize)> {
    let (mut starts, mut end) = (Vec::<(usize, usize)>::new(), CHUNK_HEAD);
    // The bytes after this offset are remains of other records.
    let used = Cursor { chunk, at: 48 }.number(4).filter(|used| (CHUNK_HEAD..=CHUNK).contains(used));
    for at in memchr::memmem::find_iter(chunk, b"**\0\0").take_while(|at| *at < used.unwrap_or(CHUNK)) {
        let field = |offset| Cursor { chunk, at: at + offset }.number(4);
        let size = field(4).filter(|size| (RECORD_HEAD..CHUNK).contains(size) && at >= end);
        let Some((size, number)) = size.zip(field(8)) else { continue };
        // A record ends with its size. Those with older numbers at the end are remains of an earlier use of the chunk.
        let is_whole = field(size - 4) == Some(size);
        let is_remnant =
            || starts.iter().rev().take(2).filter(|it| it.1 >= number).count() >= starts.len().clamp(1, 2);
        if (is_whole || at == end) && !is_remnant() {
            starts.push((at, number));
            end = at + if is_whole { size } else { RECORD_HEAD };
        }
    }
    starts
}

/// Records are numbered in sequence, so a gap counts those that are gone without a trace.
fn count_missing_records(found: Vec<usize>, promised: Vec<usize>) -> usize {
    let found = BTreeSet::from_iter(found);
    let known = Vec::from_iter(&found | &BTreeSet::from_iter(promised.into_iter().filter(|it| *it > 0)));
    // After a damaged number, the gap means nothing.
    let gaps = known.windows(2).map(|pair| pair[1] - pair[0] - 1).filter(|gap| *gap <= GAP_MAX);
    gaps.sum::<usize>() + known.len() - found.len()
}

#[derive(Clone, Copy)]
struct Cursor<'a> {
    chunk: &'a [u8],
    at: usize,
}

impl<'a> Cursor<'a> {
    fn take(&mut self, count: usize) -> Option<&'a [u8]> {
        let bytes = self.chunk.get(self.at..)?.get(..count)?;
        self.at += count;
        Some(bytes)
    }

    fn number(&mut self, bytes: usize) -> Option<usize> {
        self.take(bytes).map(|bytes| little_endian(bytes) as usize)
    }

    fn text(&mut self) -> Option<String> {
        let count = self.number(2)?;
        self.take(count * 2).map(utf16)
    }

    /// A name is stored inline at its first use, and by offset afterwards.
    fn name(&mut self) -> Option<String> {
        let at = self.number(4)?;
        let mut there = Cursor { at, ..*self };
        there.take(6)?;
        let name = there.text()?;
        if at == self.at {
            self.at = there.at + 2;
        }
        Some(name)
    }
}

/// A value's type, and its range in the chunk.
type Value = (usize, Range<usize>);

#[derive(Default)]
struct RecordParser {
    record: EventRecord,
    path: Vec<String>,
    attribute: String,
    tokens: u32,
}

impl RecordParser {
    fn read_fragment(&mut self, mut cursor: Cursor<'_>, values: &[Value], depth: u8) -> Option<()> {
        while depth < DEPTH_MAX && self.tokens < TOKENS_MAX {
            self.tokens += 1;
            let token = cursor.number(1)?;
            match token & 0x0f {
                0x00 => return Some(()),
                0x01 => self.open_element(&mut cursor, token & 0x40 != 0, !values.is_empty())?,
                0x02 => self.attribute.clear(),
                0x03 | 0x04 => {
                    self.attribute.clear();
                    self.path.pop();
                }
                0x05 => self.put_text(&cursor.take(1).and_then(|_| cursor.text())?),
                0x06 => self.attribute = cursor.name()?,
                0x07 | 0x0b => self.put_text(&cursor.text()?),
                0x08 => self.put_text(&utf16(cursor.take(2)?)),
                0x09 | 0x0a => self.put_text(&xml::entity(&cursor.name()?)),
                0x0c => return self.read_template(cursor, depth),
                0x0d | 0x0e => {
                    if let Some(value) = values.get(cursor.number(3)? & 0xffff) {
                        self.put_value(cursor.chunk, value, depth)?;
                    }
                }
                _ => cursor.at += 3,
            }
        }
        None
    }

    fn open_element(
        &mut self,
        cursor: &mut Cursor<'_>,
        has_attributes: bool,
        is_in_template: bool,
    ) -> Option<()> {
        // The size follows a dependency, which elements outside a template mostly lack.
        let has_dependency = is_in_template || cursor.clone().number(2)? == 0xffff;
        cursor.take(if has_dependency { 6 } else { 4 })?;
        self.path.push(cursor.name()?);
        cursor.take(if has_attributes { 4 } else { 0 })?;
        if self.is_in_data() {
            self.record.data.push(String::new());
        }
        Some(())
    }

    fn read_template(&mut self, mut cursor: Cursor<'_>, depth: u8) -> Option<()> {
        cursor.take(5)?;
        let at = cursor.number(4)?;
        let mut body = Cursor { at, ..cursor };
        let size = body.take(20).and_then(|_| body.number(4))?;
        if at == cursor.at {
            cursor.at = body.at.checked_add(size)?;
        }
        let count = cursor.number(4).filter(|count| *count <= VALUES_MAX)?;
        let mut values = Vec::new();
        for entry in cursor.take(count * 4)?.chunks(4) {
            let start = cursor.at;
            cursor.take(little_endian(&entry[..2]) as usize)?;
            values.push((entry[2].into(), start..cursor.at));
        }
        self.read_fragment(body, &values, depth + 1)
    }

    fn put_value(&mut self, chunk: &[u8], (kind, range): &Value, depth: u8) -> Option<()> {
        let bytes = chunk.get(range.clone())?;
        match kind {
            _ if bytes.is_empty() => (),
            0x01 => self.put_text(utf16(bytes).trim_end_matches('\0')),
            0x02 => self.put_text(String::from_utf8_lossy(bytes).trim_end_matches('\0')),
            0x03..=0x0a => self.put_text(&little_endian(bytes).to_string()),
            0x11 => {
                let millis = (little_endian(bytes) / 10_000) as i64 - MILLIS_1601_TO_1970;
                self.put_text(&Time { millis, is_utc: true }.to_string());
            }
            0x12 if bytes.len() == 16 => {
                let [year, month, day, hour, minute, second] =
                    [0, 2, 6, 8, 10, 12].map(|at| little_endian(&bytes[at..at + 2]));
                self.put_text(&format!("{year:04}-{month:02}-{day:02} {hour:02}:{minute:02}:{second:02}"));
            }
            0x14 | 0x15 => self.put_text(&format!("{:x}", little_endian(bytes))),
            0x21 => self.read_fragment(Cursor { chunk, at: range.start }, &[], depth + 1)?,
            0x81 if self.is_in_data() => {
                self.record.data =
                    utf16(bytes).split_terminator('\0').take(DATA_MAX).map(str::to_owned).collect();
            }
            _ => (),
        }
        Some(())
    }

    fn is_in_data(&self) -> bool {
        let is_data = match self.path.as_slice() {
            [_, _, name] => name == "Data",
            [_, part, _, _] => part == "UserData",
            _ => false,
        };
        is_data && self.record.data.len() < DATA_MAX
    }

    fn put_text(&mut self, text: &str) {
        let part = match (self.path.last().map_or("", String::as_str), self.attribute.as_str()) {
            (_, "") if self.is_in_data() => self.record.data.last_mut(),
            _ if self.path.len() != 3 => None,
            ("Provider", "Name") => Some(&mut self.record.provider),
            ("TimeCreated", "SystemTime") => Some(&mut self.record.time),
            ("EventID", "") => Some(&mut self.record.id),
            ("Level", "") => Some(&mut self.record.level),
            ("Computer", "") => Some(&mut self.record.computer),
            _ => None,
        };
        if let Some(part) = part.filter(|part| part.len() < TEXT_BYTES_MAX) {
            part.push_str(text);
        }
    }
}

fn little_endian(bytes: &[u8]) -> u64 {
    bytes.iter().take(8).rev().fold(0, |number, byte| number << 8 | u64::from(*byte))
}

fn utf16(bytes: &[u8]) -> String {
    let units = bytes.chunks(2).take(TEXT_BYTES_MAX / 2).map(|pair| little_endian(pair) as u16);
    char::decode_utf16(units).map(|c| c.unwrap_or(char::REPLACEMENT_CHARACTER)).collect()
}
