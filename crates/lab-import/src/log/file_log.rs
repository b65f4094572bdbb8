//! The lines of one file. Their text is packed in blocks, so that a log of hundreds of MB fits in a browser tab.

use std::collections::BTreeMap;
use std::num::NonZeroU16;
use std::ops::Range;

use super::{Level, Line, Mark};
use crate::events::{LogLine, Time};

/// Showing one line unpacks this much.
const BLOCK_BYTES: usize = 1 << 15;
/// Beyond half of this limit, only warnings, errors and understood lines are kept.
const LINES_MAX: usize = 8_000_000;
const WRITERS_MAX: usize = 256;
/// Further errors are grouped by their first word, which is the component.
const SHAPES_MAX: usize = 2000;
const SHAPE_WORDS: usize = 16;

type Shapes = BTreeMap<(Level, String), NonZeroU16>;

pub(crate) struct NewLine<'a> {
    pub(crate) number: u32,
    pub(crate) at: Time,
    pub(crate) level: Level,
    pub(crate) writer: Option<&'a str>,
    pub(crate) is_understood: bool,
    /// Without line breaks.
    pub(crate) text: &'a str,
}

/// 24 bytes.
#[derive(Debug, PartialEq)]
pub(super) struct Entry {
    pub(super) millis: i64,
    pub(super) number: u32,
    /// Its place among the lines of all files.
    pub(super) index: u32,
    pub(super) group: Option<NonZeroU16>,
    pub(super) level: Level,
    lane: u16,
    is_utc: bool,
    is_understood: bool,
    /// How many quarters of an hour later the time in the file is.
    shift: i8,
}

const QUARTER_HOUR: i64 = 900_000;

impl Entry {
    /// The time as the file has it, before it was converted to another zone.
    pub(super) fn written_time(&self) -> Time {
        Time { millis: self.millis + i64::from(self.shift) * QUARTER_HOUR, is_utc: false }
    }

    pub(super) fn mark(&self) -> Mark {
        let at = Time { millis: self.millis, is_utc: self.is_utc };
        Mark { at, lane: self.lane.into(), level: self.level, is_understood: self.is_understood }
    }
}

#[derive(Debug, PartialEq)]
pub(super) struct Block {
    pub(super) entries: Range<usize>,
    packed: Box<[u8]>,
    bytes: usize,
}

impl Block {
    /// A line break ends each line.
    pub(super) fn unpack(&self) -> Vec<u8> {
        lz4_flex::block::decompress(&self.packed, self.bytes).expect("this module packed it")
    }
}

#[derive(Debug, Default, PartialEq)]
pub(crate) struct FileLog {
    pub(super) entries: Vec<Entry>,
    pub(super) blocks: Vec<Block>,
    unpacked: String,
    writers: Vec<Option<String>>,
    shapes: Shapes,
    /// Lines beyond the limit.
    pub(crate) dropped: usize,
}

impl FileLog {
    pub(crate) fn push(&mut self, NewLine { number, at, level, writer, is_understood, text }: NewLine<'_>) {
        let is_alarm = level >= Level::Warning;
        if self.len() >= if is_alarm || is_understood { LINES_MAX } else { LINES_MAX / 2 } {
            self.dropped += 1;
            return;
        }
        let words = if self.shapes.len() < SHAPES_MAX { SHAPE_WORDS } else { 1 };
        let group = (is_alarm && !is_understood)
            .then(|| id_of((level, message_signature(text, words)), &mut self.shapes));
        let (lane, Time { millis, is_utc }) = (self.lane_of(writer), at);
        self.entries.push(Entry {
            millis,
            number,
            index: 0,
            group,
            level,
            lane,
            is_utc,
            is_understood,
            shift: 0,
        });
        self.unpacked.extend([text, "\n"]);
        if self.unpacked.len() >= BLOCK_BYTES {
            self.pack();
        }
    }

    pub(crate) fn len(&self) -> usize {
        self.entries.len()
    }

    /// Whether it has errors or warnings that were not understood.
    pub(crate) fn has_unknown(&self) -> bool {
        !self.shapes.is_empty()
    }

    pub(crate) fn times(&self) -> impl Iterator<Item = Time> {
        self.entries.iter().map(|entry| entry.mark().at)
    }

    /// `change` gets the number and the time of each line.
    pub(crate) fn change_times(&mut self, mut change: impl FnMut(u32, Time) -> Time) {
        for entry in &mut self.entries {
            let written = entry.written_time();
            Time { millis: entry.millis, is_utc: entry.is_utc } = change(entry.number, entry.mark().at);
            // A larger change corrects the date, and is no change of zone.
            entry.shift = i8::try_from((written.millis - entry.millis) / QUARTER_HOUR).unwrap_or(0);
        }
    }

    pub(crate) fn rename_writers(&mut self, rename: impl Fn(Option<String>) -> Option<String>) {
        self.writers.iter_mut().for_each(|writer| *writer = rename(writer.take()));
    }

    pub(super) fn writers(&self) -> impl Iterator<Item = Option<&str>> {
        self.writers.iter().map(Option::as_deref)
    }

    /// Ends the file, and gives its lanes and groups the numbers that all files share.
    pub(super) fn renumber(&mut self, lanes: &[usize], shared: &mut Shapes) {
        self.pack();
        let own = std::mem::take(&mut self.shapes).into_iter();
        let groups: BTreeMap<_, _> = own.map(|(shape, id)| (id, id_of(shape, shared))).collect();
        for entry in &mut self.entries {
            entry.lane = lanes[usize::from(entry.lane)] as u16;
            entry.group = entry.group.map(|id| *groups.get(&id).unwrap_or(&id));
        }
        self.entries.shrink_to_fit();
    }

    pub(super) fn line(&self, file: usize, place: usize) -> Line {
        let block = &self.blocks[self.blocks.partition_point(|block| block.entries.end <= place)];
        let (bytes, entry) = (block.unpack(), &self.entries[place]);
        let text = lines(&bytes).nth(place - block.entries.start).unwrap_or_default();
        Line { mark: entry.mark(), file, number: entry.number, text: String::from_utf8_lossy(text).into() }
    }

    /// One for the text of each line.
    pub(super) fn checksums(&self) -> Vec<u32> {
        self.blocks
            .iter()
            .flat_map(|block| Vec::from_iter(lines(&block.unpack()).map(crc32fast::hash)))
            .collect()
    }

    fn pack(&mut self) {
        let entries = self.blocks.last().map_or(0, |block| block.entries.end)..self.len();
        let packed = lz4_flex::block::compress(self.unpacked.as_bytes())[..].into();
        self.blocks.push(Block { entries, packed, bytes: self.unpacked.len() });
        self.unpacked.clear();
    }

    fn lane_of(&mut self, writer: Option<&str>) -> u16 {
        if let Some(known) = self.writers().position(|known| known == writer) {
            return known as u16;
        }
        if writer.is_some() && self.writers.len() >= WRITERS_MAX {
            return self.lane_of(None);
        }
        self.writers.push(writer.map(str::to_owned));
        self.writers.len() as u16 - 1
    }
}

pub(super) fn lines(block: &[u8]) -> impl Iterator<Item = &[u8]> {
    memchr::memchr_iter(b'\n', block)
        .scan(0, |start, end| Some(&block[std::mem::replace(start, end + 1)..end]))
}

fn id_of(shape: (Level, String), shapes: &mut Shapes) -> NonZeroU16 {
    match NonZeroU16::MIN.checked_add(shapes.len() as u16) {
        Some(next) => *shapes.entry(shape).or_insert(next),
        None => shapes.get(&shape).copied().unwrap_or(NonZeroU16::MAX),
    }
}

/// The first words, without those that hold a digit. The id of an event and an error code stay: they tell errors apart.
fn message_signature(text: &str, count: usize) -> String {
    let words = LogLine::of(text).message.split([' ', '(', ')', '=', ':']).filter(|word| !word.is_empty());
    let (mut shape, mut is_code) = (String::new(), false);
    for word in words.take(count) {
        if is_code || !word.contains(|c: char| c.is_ascii_digit()) {
            shape.extend(word.chars().take(40));
        }
        is_code = ["event", "error", "status", "returned"].iter().any(|it| it.eq_ignore_ascii_case(word));
    }
    shape
}
