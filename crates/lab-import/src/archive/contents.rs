//! The files that an archive gave, and a few sentences about all the others.

use std::collections::{BTreeMap, BTreeSet};

use super::limits::{Cost, DEPTH_MAX};
use super::names::{file_name, is_about_adapters};
use crate::FileReport;
use crate::events::LEFT_OUT;
use crate::file::{ClosedFile, OpenFile};
use crate::workbook::Workbook;

/// Up to this many unusable files each say why, as they would in a folder.
const REFUSALS_MAX: usize = 3;

/// Why files that may matter were not read.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Trouble {
    NoEntry,
    Limit(&'static str),
    Cut,
    Lost,
    Encrypted,
    Method,
    Damaged,
    Expands,
    TooDeep,
    TooLarge,
}

/// Some files, of which one is named.
#[derive(Default)]
struct Tally {
    first: String,
    count: usize,
}

#[derive(Default)]
pub(super) struct Contents {
    /// The archive's own place among the files.
    index: usize,
    name: String,
    pub(super) cost: Cost,
    files: Vec<ClosedFile>,
    /// The name and checksum of each of `files`. A package has a copy of some reports from every node.
    known: BTreeSet<(String, u32)>,
    copies: usize,
    lines_held: usize,
    refusals: Vec<FileReport>,
    skipped: Tally,
    troubles: BTreeMap<Trouble, Tally>,
}

impl Contents {
    pub(super) fn new(index: usize, name: &str) -> Self {
        Self { index, name: name.to_owned(), ..Self::default() }
    }

    pub(super) fn file_count(&self) -> usize {
        1 + self.files.len()
    }

    /// If the file turns out to be useless, the next one gets the same index.
    pub(super) fn open(&self, path: &str) -> OpenFile {
        OpenFile::new(self.index + self.file_count(), &format!("{}/{path}", self.name))
    }

    pub(super) fn open_workbook(&self, path: &str) -> Workbook {
        Workbook::new(self.index + self.file_count(), &format!("{}/{path}", self.name))
    }

    pub(super) fn add_workbook(&mut self, path: &str, workbook: Workbook) {
        self.cost.add_unpacked(workbook.unpacked_bytes());
        let mut files = workbook.finish();
        if files[0].report.problem.is_some() {
            return self.refuse(path, files.remove(0).report);
        }
        self.cost.values += files.iter().map(ClosedFile::value_count).sum::<usize>();
        self.files.extend(files);
    }

    pub(super) fn add(&mut self, path: &str, crc: u32, file: OpenFile) {
        let identity = (if is_about_adapters(path) { path } else { file_name(path) }.to_owned(), crc);
        if file.is_too_large() {
            return self.add_trouble(Trouble::TooLarge, path);
        }
        if self.known.contains(&identity) {
            self.copies += 1;
            return;
        }
        let mut file = file.finish();
        if is_other_log(path, &file) {
            return self.skip(path);
        }
        if file.report.problem.is_none() {
            file.limit_lines(&mut self.lines_held);
            self.cost.values += file.value_count();
            self.known.insert(identity);
            return self.files.push(file);
        }
        self.refuse(path, file.report);
    }

    fn refuse(&mut self, path: &str, report: FileReport) {
        self.skip(path);
        if self.refusals.len() <= REFUSALS_MAX {
            self.refusals.push(report);
        }
    }

    pub(super) fn skip(&mut self, path: &str) {
        self.skipped.add(path);
    }

    pub(super) fn add_trouble(&mut self, trouble: Trouble, path: &str) {
        self.troubles.entry(trouble).or_default().add(path);
    }

    /// The archive itself, then its files.
    pub(super) fn finish(mut self) -> Vec<ClosedFile> {
        let mut sentences = self.troubles.iter().map(|(trouble, files)| trouble.sentence(files));
        let problem = self.files.is_empty().then(|| sentences.next().unwrap_or_else(|| self.why_unusable()));
        let mut reads = vec![("form", "zip".to_owned())];
        reads.extend(self.left_out().map(|what| (LEFT_OUT, what)));
        let mut own = ClosedFile::empty(FileReport { name: self.name, reads, problem });
        own.reading.unread.extend(sentences);
        if self.refusals.len() > REFUSALS_MAX {
            self.refusals.clear();
        }
        [own].into_iter().chain(self.files).chain(self.refusals.into_iter().map(ClosedFile::empty)).collect()
    }

    fn left_out(&self) -> Option<String> {
        let parts = [
            (self.skipped.count > 0).then(|| format!("unrelated or unusable: {}", self.skipped.names())),
            (self.copies > 0).then(|| format!("copies of other files: {}", self.copies)),
        ];
        parts.into_iter().flatten().reduce(|one, other| format!("{one}; {other}"))
    }

    fn why_unusable(&self) -> String {
        match self.skipped.count {
            0 => "The archive holds no files; pack it again.".to_owned(),
            _ => format!(
                "Nothing about a cluster was found in {}; add a cluster.log, an event export or the output of a command such as Get-ClusterNode.",
                self.skipped.names()
            ),
        }
    }
}

/// Many programs write a time and a level on each line, as the cluster does.
fn is_other_log(path: &str, file: &ClosedFile) -> bool {
    file.is_doubtful_log && file.value_count() == 0 && !file_name(path).to_lowercase().contains("cluster")
}

impl Tally {
    fn add(&mut self, path: &str) {
        if self.count == 0 {
            self.first = format!("{path:.200}");
        }
        self.count += 1;
    }

    fn names(&self) -> String {
        match self.count {
            ..=1 => self.first.clone(),
            2 => format!("{} and one other file", self.first),
            count => format!("{} and {} other files", self.first, count - 1),
        }
    }
}

impl Trouble {
    fn sentence(self, files: &Tally) -> String {
        const UNPACK: &str = "unpack the archive and add the files that you need";
        const COPY: &str = "copy or download it again";
        let names = files.names();
        match self {
            Self::NoEntry => format!("The archive is too damaged to unpack; {COPY}."),
            Self::Limit(limit) => {
                format!("Reading stopped at {names}, after the limit of {limit}; {UNPACK}.")
            }
            Self::Cut => format!("The archive is cut off at {names}; {COPY}."),
            Self::Lost => format!("The archive is damaged after {names}, and the rest was not read; {COPY}."),
            Self::Encrypted => format!("A password is needed for {names}; {UNPACK}."),
            Self::Method => format!("A method other than Deflate was used to pack {names}; {UNPACK}."),
            Self::Damaged => format!("The archive is damaged, so {names} could not be read; {COPY}."),
            Self::Expands => format!(
                "Data may expand to at most 500 times its packed size, so {names} could not be read; {UNPACK}."
            ),
            Self::TooDeep => {
                format!(
                    "Archives may be nested at most {DEPTH_MAX} levels deep, so {names} could not be read; {UNPACK}."
                )
            }
            Self::TooLarge => format!(
                "Only a cluster.log may hold more than 64 MB, so {names} could not be read; export only the hours of the incident."
            ),
        }
    }
}
