//! Every line and event of all files on one clock, whether it was understood or not.
//!
//! Lines are stored in compressed blocks, which a search unpacks a few at a time.

mod file_log;
mod search;
#[cfg(test)]
mod tests;
mod time_term;

use std::cell::OnceCell;
use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::ops::Range;

use file_log::Entry;
pub(crate) use file_log::{FileLog, NewLine};
pub use search::{Filter, Search};

use crate::Source;
use crate::events::{LogLine, Time};
use crate::story::Incident;

/// The lines of an incident begin and end this many seconds beyond its facts.
const MARGIN: i64 = 120;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Level {
    #[default]
    Debug,
    Info,
    Warning,
    /// Critical events too.
    Error,
}

impl Level {
    /// As cluster.log writes it.
    pub fn word(self) -> &'static str {
        ["DBG", "INFO", "WARN", "ERR"][self as usize]
    }
}

/// What is known of a line without unpacking its text.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Mark {
    pub at: Time,
    /// Index into [`Log::lanes`].
    pub lane: usize,
    pub level: Level,
    pub is_understood: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Line {
    pub mark: Mark,
    /// Index into [`crate::Findings::files`].
    pub file: usize,
    /// From 1; in a binary file, the number of the record.
    pub number: u32,
    pub text: String,
}

impl Line {
    /// The text without its time and level.
    pub fn message(&self) -> &str {
        LogLine::of(&self.text).message
    }
}

/// Errors or warnings that were not understood, and that differ only in names and numbers.
#[derive(Clone, Debug, PartialEq)]
pub struct Group {
    pub id: u16,
    pub level: Level,
    pub count: usize,
    /// The indices of its first and last line.
    pub first: usize,
    pub last: usize,
}

/// A file, and an entry in it.
type Place = (u32, u32);

/// The index of a line is its place in the order of time.
#[derive(Debug, Default, PartialEq)]
pub struct Log {
    files: Vec<FileLog>,
    /// By index. A line that several files have is here once.
    order: Vec<Place>,
    lanes: Vec<String>,
}

impl Log {
    /// `lane` names the lane for a file, and for the writer that a line gives.
    pub(crate) fn merged(mut files: Vec<FileLog>, lane: impl Fn(usize, Option<&str>) -> String) -> Log {
        let names = |(index, file): (usize, &FileLog)| file.writers().map(|it| lane(index, it)).collect();
        let names: Vec<Vec<String>> = files.iter().enumerate().map(names).collect();
        let mut lanes = names.concat();
        lanes.sort_by_key(|name| name.to_ascii_uppercase());
        lanes.dedup_by(|a, b| a.eq_ignore_ascii_case(b));
        let mut shapes = BTreeMap::new();
        let mut order = Vec::with_capacity(files.iter().map(FileLog::len).sum());
        for ((index, file), names) in (0..).zip(&mut files).zip(names) {
            let place = |name: &String| lanes.iter().position(|lane| lane.eq_ignore_ascii_case(name));
            file.renumber(&names.iter().filter_map(place).collect::<Vec<_>>(), &mut shapes);
            order.extend((0..file.len() as u32).map(|entry| (index, entry)));
        }
        order.sort_by_key(|&(file, entry)| files[file as usize].entries[entry as usize].millis);
        let mut log = Log { files, order, lanes };
        let copies = log.copies();
        log.order.retain(|place| !copies.contains_key(place));
        for (index, &(file, entry)) in (0..).zip(&log.order) {
            log.files[file as usize].entries[entry as usize].index = index;
        }
        for ((file, entry), original) in copies {
            log.files[file as usize].entries[entry as usize].index = log.entry(original).index;
        }
        log
    }

    /// The lines that an earlier file has too, with the same node and time, and the place of each there.
    fn copies(&self) -> BTreeMap<Place, Place> {
        let checksums = vec![OnceCell::new(); self.files.len()];
        let checksum = |(file, entry): Place| {
            checksums[file as usize].get_or_init(|| self.files[file as usize].checksums())[entry as usize]
        };
        let mut copies = BTreeMap::new();
        let instants = self.order.chunk_by(|a, b| self.entry(*a).millis == self.entry(*b).millis);
        for instant in instants.filter(|it| it[0].0 != it[it.len() - 1].0) {
            let mut originals = BTreeMap::new();
            for &place in instant {
                let original =
                    *originals.entry((self.entry(place).mark().lane, checksum(place))).or_insert(place);
                copies.extend((original.0 != place.0).then_some((place, original)));
            }
        }
        copies
    }

    pub fn len(&self) -> usize {
        self.order.len()
    }

    pub fn is_empty(&self) -> bool {
        self.order.is_empty()
    }

    /// One for each node. A file whose node is unknown has a lane of its own name.
    pub fn lanes(&self) -> &[String] {
        &self.lanes
    }

    pub fn mark(&self, index: usize) -> Mark {
        self.entry(self.order[index]).mark()
    }

    pub fn line(&self, index: usize) -> Line {
        let (file, entry) = self.order[index];
        self.files[file as usize].line(file as usize, entry as usize)
    }

    /// A line between its neighbours in its own file, `reach` on each side.
    pub fn original(&self, index: usize, reach: usize) -> Vec<Line> {
        let (file, entry) = (self.order[index].0 as usize, self.order[index].1 as usize);
        let entries = entry.saturating_sub(reach)..self.files[file].len().min(entry + reach + 1);
        entries.map(|entry| self.files[file].line(file, entry)).collect()
    }

    /// The first line that is not earlier, or the length.
    pub fn index_at(&self, at: Time) -> usize {
        self.order.partition_point(|place| self.entry(*place).millis < at.millis)
    }

    pub fn index_of(&self, source: &Source) -> Option<usize> {
        let entries = &self.files.get(source.file)?.entries;
        let indices = || entries.iter().filter(|it| it.number == source.line).map(|it| it.index as usize);
        // A file of XML or JSON can have all its events on one line.
        let is_it = |index: &usize| self.line(*index).text.starts_with(&source.text);
        let understood = indices().filter(|index| self.mark(*index).is_understood);
        understood.chain(indices()).find(is_it).or_else(|| indices().next())
    }

    /// The lines of an incident. Without a date, any line may be one of them.
    pub fn around(&self, incident: &Incident) -> Range<usize> {
        if !incident.first.has_date() {
            return 0..self.len();
        }
        self.index_at(incident.first.plus(-MARGIN))..self.index_at(incident.until.plus(MARGIN))
    }

    /// The errors and warnings in a range that were not understood: errors first, then the most frequent.
    pub fn unknown(&self, range: Range<usize>) -> Vec<Group> {
        let mut groups = BTreeMap::new();
        for index in range {
            let &Entry { group: Some(id), level, .. } = self.entry(self.order[index]) else { continue };
            let group = groups.entry(id).or_insert(Group {
                id: id.get(),
                level,
                count: 0,
                first: index,
                last: index,
            });
            (group.count, group.last) = (group.count + 1, index);
        }
        let mut groups: Vec<_> = groups.into_values().collect();
        groups.sort_by_key(|group| (Reverse((group.level, group.count)), group.first));
        groups
    }

    /// The id of a line's [`Group`].
    pub(crate) fn group(&self, index: usize) -> Option<u16> {
        self.entry(self.order[index]).group.map(u16::from)
    }

    fn entry(&self, (file, entry): Place) -> &Entry {
        &self.files[file as usize].entries[entry as usize]
    }
}
