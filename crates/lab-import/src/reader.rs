//! The entry point: takes the bytes of files, and returns the findings.

use crate::clocks::{self, FileClock};
use crate::events::{self, ClusterLog, Fact, SlashDates};
use crate::file::ClosedFile;
use crate::input::Input;
use crate::inventory::{Clusters, Inventory, Reading};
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
    /// [`Self::reads`] with titles for people.
    pub fn described(&self) -> impl Iterator<Item = (&str, &str)> {
        self.reads.iter().filter_map(|(key, how)| {
            let title = match *key {
                // The clock gives the zone where it matters.
                events::ZONE => return None,
                events::LEFT_OUT => "left out",
                events::WRITER_FROM => "writer inferred",
                word => word,
            };
            Some((title, how.as_str()))
        })
    }

    pub(crate) fn is_cluster_log(&self) -> bool {
        self.reads.iter().any(|it| it.0 == "form" && it.1 == "cluster log")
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
    /// See [`Self::clusters`].
    pub clusters: Clusters,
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
    /// One for each of `files`.
    clocks: Vec<FileClock>,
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
        self.align_clocks();
        self.drop_needless_caveats();
        let clusters = Clusters::of(&mut self.readings);
        let inventory = Inventory::from_readings(self.readings);
        events::sort(&mut self.facts);
        let mut findings = Findings { files: self.files, inventory, events: self.facts, clusters };
        let nodes = Nodes::of(&findings);
        findings.events.iter_mut().for_each(|fact| nodes.replace_ids(fact));
        events::drop_copies(&mut findings.events, |fact| nodes.writer(fact));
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
            self.lines[file].change_times(|_, at| at.with_day_and_month_swapped());
            for read in self.files[file].reads.iter_mut().filter(|read| read.0 == "dates") {
                read.1 = format!(
                    "{} first, assumed from another file",
                    if is_day_first { "day" } else { "month" }
                );
            }
        }
    }

    fn align_clocks(&mut self) {
        for (file, offsets) in clocks::align(&self.clocks, &mut self.facts, &mut self.lines) {
            let offsets = Vec::from_iter(offsets.into_iter().map(|minutes| {
                let (hours, rest) = (minutes.abs() / 60, minutes.abs() % 60);
                format!("{}{hours}:{rest:02}", if minutes < 0 { '-' } else { '+' })
            }));
            let how = format!("{}, from events that another file has too", offsets.join(" and "));
            self.files[file].reads.push(("offset", how));
        }
    }

    fn close(&mut self) {
        let mut held = self.lines.iter().map(FileLog::len).sum();
        for mut file in self.current.take().map(Input::finish).unwrap_or_default() {
            file.limit_lines(&mut held);
            self.add(file);
        }
    }

    fn add(&mut self, ClosedFile { report, reading, facts, lines, dates, clock, .. }: ClosedFile) {
        self.dates.extend(dates.map(|it| (self.files.len(), it)));
        self.lines.push(lines);
        self.clocks.push(clock);
        self.readings.push((report.name.clone(), reading));
        self.files.push(report);
        self.facts.extend(facts);
    }
}
