//! The entry point: takes the bytes of files, and returns the findings.

use crate::events::{self, ClusterLog, Fact, SlashDates, Time};
use crate::file::ClosedFile;
use crate::input::Input;
use crate::inventory::{Inventory, Reading};
use crate::log::{FileLog, Log};
use crate::story::Nodes;

/// Where something was read.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Source {
    /// Index into [`Findings::files`].
    pub file: usize,
    /// From 1; in a binary file, the number of the record.
    pub line: u32,
    /// The line, shortened.
    pub text: String,
}

/// How a file was read.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct FileReport {
    pub name: String,
    /// Form, encoding, separator, language, clock, writer.
    pub reads: Vec<(&'static str, String)>,
    /// One sentence that says why the file is unusable and what to do.
    pub problem: Option<String>,
}

impl FileReport {
    pub(crate) fn is_cluster_log(&self) -> bool {
        self.is_read_as("form", "cluster log")
    }

    pub(crate) fn is_read_as(&self, key: &str, how: &str) -> bool {
        self.reads.iter().any(|it| it.0 == key && it.1 == how)
    }
}

/// Everything that was read from the files.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Findings {
    /// In the order given. The members of an archive follow it.
    pub files: Vec<FileReport>,
    pub inventory: Inventory,
    /// In order of time.
    pub events: Vec<Fact>,
}

/// Reads files piece by piece, so that a large log need not fit into memory.
#[derive(Default)]
pub struct Reader {
    current: Option<Input>,
    files: Vec<FileReport>,
    readings: Vec<(String, Reading)>,
    facts: Vec<Fact>,
    /// One for each of `files`.
    lines: Vec<FileLog>,
    /// With the index of the file.
    dates: Vec<(usize, SlashDates)>,
}

impl Reader {
    /// Ends the current file and begins another.
    pub fn open(&mut self, name: &str) {
        self.close();
        self.current = Some(Input::new(self.files.len(), name));
    }

    /// The next bytes of the current file.
    pub fn feed(&mut self, bytes: &[u8]) {
        let file = self.current.get_or_insert_with(|| Input::new(0, "pasted text"));
        bytes.chunks(1 << 16).for_each(|piece| file.feed(piece));
    }

    /// The number of files so far, the open one included.
    pub fn file_count(&self) -> usize {
        self.files.len() + self.current.as_ref().map_or(0, Input::file_count)
    }

    /// The combined findings of all files.
    pub fn finish(self) -> Findings {
        self.finish_with_log().0
    }

    /// The findings, and the lines of all logs.
    pub fn finish_with_log(mut self) -> (Findings, Log) {
        self.close();
        self.share_date_order(true);
        self.share_date_order(false);
        let zone = self.only_zone();
        if let Some(minutes) = zone {
            self.lines.iter_mut().for_each(|lines| lines.set_zone(minutes));
        }
        self.drop_needless_caveats();
        let inventory = Inventory::from_readings(self.readings);
        let mut findings =
            Findings { files: self.files, inventory, events: events::merged(self.facts, zone) };
        let nodes = Nodes::of(&findings);
        findings.events.iter_mut().for_each(|fact| nodes.replace_ids(fact));
        let log = Log::merged(self.lines, |file, writer| nodes.lane(&findings, file, writer));
        (findings, log)
    }

    /// The lab's logs ask for its events once, and only if no file has them.
    fn drop_needless_caveats(&mut self) {
        let mut is_needed = self
            .facts
            .iter()
            .all(|fact| self.files.get(fact.source.file).is_none_or(FileReport::is_cluster_log));
        for (_, reading) in &mut self.readings {
            reading.unread.retain(|note| !ClusterLog::is_caveat(note) || std::mem::take(&mut is_needed));
        }
    }

    /// Corrects an assumed order of day and month, if the files that write their times alike prove only the other.
    fn share_date_order(&mut self, has_am_pm: bool) {
        let alike = self.dates.iter().filter(|it| it.1.has_am_pm == has_am_pm);
        let with_order = |order| alike.clone().filter(move |it| it.1.is_day_first == order).map(|it| it.0);
        let is_day_first = has_am_pm;
        if with_order(Some(is_day_first)).count() == 0 || with_order(Some(!is_day_first)).count() > 0 {
            return;
        }
        let wrong = Vec::from_iter(with_order(None));
        for fact in self.facts.iter_mut().filter(|it| wrong.binary_search(&it.source.file).is_ok()) {
            fact.at = fact.at.with_day_and_month_swapped();
        }
        for file in wrong {
            self.lines[file].change_times(Time::with_day_and_month_swapped);
            for read in self.files[file].reads.iter_mut().filter(|read| read.0 == "dates") {
                read.1 = format!(
                    "{} first, assumed from another file",
                    if is_day_first { "day" } else { "month" }
                );
            }
        }
    }

    /// Comparing local times with UTC needs a zone, and a cluster.log states the zone of its node.
    fn only_zone(&self) -> Option<i64> {
        let mut zones = self.files.iter().flat_map(|file| &file.reads).filter(|read| read.0 == events::ZONE);
        zones.next().filter(|first| zones.all(|other| other == *first))?.1.parse().ok()
    }

    fn close(&mut self) {
        let mut held = self.lines.iter().map(FileLog::len).sum();
        for mut file in self.current.take().map(Input::finish).unwrap_or_default() {
            file.limit_lines(&mut held);
            self.add(file);
        }
    }

    fn add(&mut self, ClosedFile { report, reading, facts, lines, dates, .. }: ClosedFile) {
        self.dates.extend(dates.map(|it| (self.files.len(), it)));
        self.lines.push(lines);
        self.readings.push((report.name.clone(), reading));
        self.files.push(report);
        self.facts.extend(facts);
    }
}
