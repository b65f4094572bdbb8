//! Finds the lines that pass a filter, a few blocks at a time.

use std::ops::Range;

use memchr::memmem::Finder;

use super::file_log::{Block, Entry, FileLog, lines};
use super::time_term::TimeTerm;
use super::{Level, Log};

const BLOCKS_PER_STEP: usize = 8;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Filter {
    pub range: Option<Range<usize>>,
    pub hidden_lanes: Vec<usize>,
    pub least: Level,
    /// All must occur, in any case of A to Z. Quotes make a phrase, and `-` before a word or phrase excludes it. A date or
    /// a time also finds the lines that the log places there.
    pub words: String,
    pub only_understood: bool,
    /// The id of a [`super::Group`].
    pub group: Option<u16>,
}

impl Filter {
    /// The words and phrases that must occur, in lower case.
    pub fn terms(&self) -> Vec<String> {
        self.signed_terms().into_iter().filter_map(|(is_wanted, term)| is_wanted.then_some(term)).collect()
    }

    fn signed_terms(&self) -> Vec<(bool, String)> {
        let mut is_quoted = false;
        let words = self.words.split(|c: char| {
            is_quoted ^= c == '"';
            c.is_whitespace() && !is_quoted
        });
        let term = |word: &str| {
            // `-->` is a word of the log.
            let excluded = word.strip_prefix('-').filter(|rest| !rest.starts_with(['-', '>']));
            (excluded.is_none(), excluded.unwrap_or(word).replace('"', "").to_ascii_lowercase())
        };
        let mut terms = Vec::from_iter(words.map(term).filter(|(_, term)| !term.is_empty()));
        // A date and its time are one term.
        terms.dedup_by(|(is_wanted, time), (_, date)| {
            let joined = format!("{date} {time}");
            let is_one = *is_wanted && time.contains(':') && TimeTerm::parse(&joined).is_some();
            if is_one {
                *date = joined;
            }
            is_one
        });
        terms
    }

    fn admits(&self, entry: &Entry) -> bool {
        let mark = entry.mark();
        mark.level >= self.least
            && self.range.as_ref().is_none_or(|range| range.contains(&(entry.index as usize)))
            && !self.hidden_lanes.contains(&mark.lane)
            && (mark.is_understood || !self.only_understood)
            && (self.group.is_none() || self.group == entry.group.map(u16::from))
    }
}

struct Term {
    is_wanted: bool,
    finder: Finder<'static>,
    time: Option<TimeTerm>,
}

impl Term {
    fn admits(&self, entry: &Entry, line: &[u8]) -> bool {
        let is_at_time = self
            .time
            .as_ref()
            .is_some_and(|time| time.contains(entry.mark().at) || time.contains(entry.written_time()));
        (is_at_time || self.finder.find(line).is_some()) == self.is_wanted
    }
}

pub struct Search {
    filter: Filter,
    terms: Vec<Term>,
    /// The file and number of each block.
    blocks: Vec<(usize, usize)>,
    done: usize,
    found: Vec<u32>,
}

impl Search {
    pub fn new(log: &Log, filter: &Filter) -> Search {
        let term = |(is_wanted, text): (bool, String)| Term {
            is_wanted,
            finder: Finder::new(&text).into_owned(),
            time: TimeTerm::parse(&text),
        };
        let blocks =
            |(index, file): (usize, &FileLog)| (0..file.blocks.len()).map(move |block| (index, block));
        Search {
            filter: filter.clone(),
            terms: filter.signed_terms().into_iter().map(term).collect(),
            blocks: log.files.iter().enumerate().flat_map(blocks).collect(),
            done: 0,
            found: Vec::new(),
        }
    }

    /// Works for about a millisecond on the log that it was made for. At the end it gives the indices, in order.
    pub fn advance(&mut self, log: &Log) -> Option<Vec<u32>> {
        for _ in 0..BLOCKS_PER_STEP {
            let Some(&(file, block)) = self.blocks.get(self.done) else {
                self.found.sort();
                self.found.dedup();
                return Some(std::mem::take(&mut self.found));
            };
            self.scan(&log.files[file], &log.files[file].blocks[block]);
            self.done += 1;
        }
        None
    }

    /// The progress, in thousandths.
    pub fn permille(&self) -> u32 {
        (self.done * 1000 / self.blocks.len().max(1)) as u32
    }

    fn scan(&mut self, file: &FileLog, block: &Block) {
        let entries = file.entries[block.entries.clone()].iter();
        let mut admitted = entries.clone().filter(|entry| self.filter.admits(entry)).peekable();
        if self.terms.is_empty() || admitted.peek().is_none() {
            return self.found.extend(admitted.map(|entry| entry.index));
        }
        let mut text = block.unpack();
        text.make_ascii_lowercase();
        if self.terms.iter().any(|it| it.is_wanted && it.time.is_none() && it.finder.find(&text).is_none()) {
            return;
        }
        let fits = |entry: &Entry, line: &[u8]| self.terms.iter().all(|term| term.admits(entry, line));
        let hits =
            entries.zip(lines(&text)).filter(|(entry, line)| self.filter.admits(entry) && fits(entry, line));
        self.found.extend(hits.map(|(entry, _)| entry.index));
    }
}
