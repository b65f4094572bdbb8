//! Reads one file. Its first bytes decide whether it is refused, streamed or buffered.

use std::collections::BTreeSet;

use crate::clocks::FileClock;
use crate::decode::Decoder;
use crate::events::{self, ClusterLog, Evidence, Fact, SlashDates};
use crate::inventory::{Reading, rvtools};
use crate::log::FileLog;
use crate::{FileReport, archive};

/// This much text distinguishes a cluster.log from other files.
const HEAD_BYTES: usize = 1 << 16;
pub(crate) const SIGNATURE_BYTES: usize = 512;
/// Reading a buffered file needs several times its size in memory, which must fit in a browser tab.
pub(crate) const BUFFER_BYTES_MAX: usize = 64 << 20;
/// The log viewer holds this many lines of all files, at about 70 bytes each.
const LINES_MAX: usize = 20_000_000;
const TOO_LARGE: &str = "The file is larger than 64 MB, which is allowed only for a cluster.log; export fewer properties, or only the hours of the incident.";
const EMPTY: &str = "The file is empty; run the command again and check that it prints something.";
const UNKNOWN: &str = "No nodes, roles, VMs or events of a cluster were found; add an event export, a cluster.log, or the output of a command such as Get-ClusterNode with a Name column and its headings in the first 60 lines.";

enum Content {
    Unseen(Vec<u8>),
    Evtx(Vec<u8>),
    Head(String),
    Text(String),
    /// With the number of its last line, and the output of commands that was pasted among its first lines.
    Log(Box<ClusterLog>, u32, String),
    Refused(&'static str),
}

pub(crate) struct OpenFile {
    index: usize,
    name: String,
    decoder: Decoder,
    content: Content,
}

/// Everything that one file gave.
#[derive(Default)]
pub(crate) struct ClosedFile {
    pub(crate) report: FileReport,
    pub(crate) reading: Reading,
    pub(crate) facts: Vec<Fact>,
    pub(crate) lines: FileLog,
    pub(crate) dates: Option<SlashDates>,
    pub(crate) clock: FileClock,
    /// The file is a log, and no line shows that the cluster wrote it.
    pub(crate) is_doubtful_log: bool,
}

impl ClosedFile {
    pub(crate) fn empty(report: FileReport) -> Self {
        Self { report, ..Self::default() }
    }

    pub(crate) fn value_count(&self) -> usize {
        self.facts.len() + self.reading.rows.iter().map(|row| row.fields.len()).sum::<usize>()
    }

    /// Adds its lines to the count of those `held`, or drops them if they do not fit.
    pub(crate) fn limit_lines(&mut self, held: &mut usize) {
        if *held + self.lines.len() > LINES_MAX {
            self.report
                .reads
                .push((events::LEFT_OUT, "its lines, for which the log viewer has no room".into()));
            self.lines = FileLog::default();
        }
        *held += self.lines.len();
    }
}

impl OpenFile {
    pub(crate) fn new(index: usize, name: &str) -> Self {
        Self {
            index,
            name: name.to_owned(),
            decoder: Decoder::default(),
            content: Content::Unseen(Vec::new()),
        }
    }

    pub(crate) fn feed(&mut self, bytes: &[u8]) {
        self.consume(bytes, false);
        let buffered = match &self.content {
            Content::Evtx(bytes) => bytes.len(),
            Content::Head(text) | Content::Text(text) => text.len(),
            _ => 0,
        };
        if buffered + self.decoder.pending_bytes() > BUFFER_BYTES_MAX {
            (self.content, self.decoder) = (Content::Refused(TOO_LARGE), Decoder::default());
        }
    }

    /// Further bytes would change nothing.
    pub(crate) fn is_refused(&self) -> bool {
        matches!(self.content, Content::Refused(_))
    }

    pub(crate) fn is_too_large(&self) -> bool {
        matches!(self.content, Content::Refused(TOO_LARGE))
    }

    pub(crate) fn finish(mut self) -> ClosedFile {
        self.consume(&[], true);
        self.content.recognise(self.index, &self.name);
        if rvtools::is_unused_tab(&self.name, if let Content::Text(text) = &self.content { text } else { "" })
        {
            let reads = vec![(events::LEFT_OUT, "a tab of RVTools that the lab does not need".to_owned())];
            return ClosedFile::empty(FileReport { name: self.name, reads, problem: None });
        }
        let refused = |why: &str| Evidence { problem: Some(why.to_owned()), ..Evidence::default() };
        let mut reading = Reading::default();
        let is_doubtful_log = matches!(&self.content, Content::Log(log, ..) if log.is_doubtful());
        let caveat = if let Content::Log(log, ..) = &self.content { log.caveat() } else { None };
        let evidence = match self.content {
            Content::Evtx(bytes) => events::from_evtx(self.index, &bytes),
            Content::Log(log, _, output) => {
                reading = Reading::of(self.index, &self.name, &output);
                log.finish()
            }
            Content::Refused(why) => refused(why),
            Content::Text(text) if !text.trim().is_empty() => {
                reading = Reading::of(self.index, &self.name, &text);
                events::from_text(self.index, &text, reading.is_json)
                    .or_else(|| bare_messages(self.index, &self.name, &text, &reading))
                    .unwrap_or_else(|| refused(UNKNOWN))
            }
            _ => refused(EMPTY),
        };
        let has_rows = !reading.rows.is_empty();
        let mut reads = if has_rows { std::mem::take(&mut reading.reads) } else { Vec::new() };
        for read in evidence.reads.into_iter().chain([("encoding", self.decoder.encoding())]) {
            if !read.1.is_empty() && reads.iter().all(|known| known.0 != read.0) {
                reads.push(read);
            }
        }
        let problem = match evidence.problem {
            _ if has_rows => None,
            Some(why) if why == UNKNOWN && !reading.unread.is_empty() => Some(reading.unread.remove(0)),
            problem => problem,
        };
        if problem.is_some() || !has_rows && !reading.is_broken {
            reading.unread.clear();
        }
        reading.unread.extend(caveat);
        reading.rows.extend(evidence.rows);
        let report = FileReport { name: self.name, reads, problem };
        let Evidence { facts, lines, dates, clock, .. } = evidence;
        ClosedFile { report, reading, facts, lines, dates, clock, is_doubtful_log }
    }

    fn consume(&mut self, bytes: &[u8], is_last: bool) {
        match &mut self.content {
            Content::Unseen(head) => {
                head.extend_from_slice(bytes);
                if is_last || head.len() >= SIGNATURE_BYTES {
                    let head = std::mem::take(head);
                    self.content = Content::of(&head[..head.len().min(SIGNATURE_BYTES)]);
                    self.consume(&head, is_last);
                }
            }
            Content::Evtx(buffered) => buffered.extend_from_slice(bytes),
            Content::Refused(_) => {}
            content => {
                self.decoder.feed(bytes, is_last, |line| content.on_line(self.index, &self.name, line))
            }
        }
    }
}

impl Content {
    fn of(head: &[u8]) -> Self {
        if head.starts_with(b"ElfFile") {
            return Self::Evtx(Vec::new());
        }
        advice_for_binary(head).map_or(Self::Head(String::new()), Self::Refused)
    }

    fn on_line(&mut self, file: usize, name: &str, line: &str) {
        match self {
            Self::Log(log, number, _) => {
                *number = number.saturating_add(1);
                log.on_line(*number, line);
            }
            Self::Head(text) | Self::Text(text) => {
                text.extend([line, "\n"]);
                if text.len() >= HEAD_BYTES {
                    self.recognise(file, name);
                }
            }
            _ => {}
        }
    }

    fn recognise(&mut self, file: usize, name: &str) {
        let Self::Head(text) = self else { return };
        let text = std::mem::take(text);
        match ClusterLog::recognise(file, name, &text[..text.floor_char_boundary(HEAD_BYTES)]) {
            Some(log) => {
                let output = pasted_output(&text);
                *self = Self::Log(Box::new(log.with_events_of(&output)), 0, output);
                text.lines().for_each(|line| self.on_line(file, name, line));
            }
            None => *self = Self::Text(text),
        }
    }
}

/// Messages in no known form, alone or beside the output of commands.
fn bare_messages(file: usize, name: &str, text: &str, reading: &Reading) -> Option<Evidence> {
    // A long text that quotes a known message is a document, not a paste.
    if text.len() >= HEAD_BYTES {
        return None;
    }
    if reading.rows.is_empty() {
        return events::from_paste(file, name, text);
    }
    reading.reads.iter().find(|(key, form)| *key == "form" && matches!(&**form, "console" | "list"))?;
    let read = BTreeSet::from_iter(reading.rows.iter().flat_map(|row| &row.fields).map(|it| it.source.line));
    // A list also has properties that were not read, and the notes of a VM may quote a message.
    let is_output =
        |number, line: &str| read.contains(&number) || line.contains(" : ") || line.starts_with("     ");
    let rest = (1..)
        .zip(text.lines())
        .flat_map(|(number, line)| [if is_output(number, line) { "" } else { line }, "\n"]);
    events::from_paste(file, name, &String::from_iter(rest))
        .filter(|it| it.facts.iter().any(|fact| fact.id.is_some()))
}

/// Blanks the lines of the log, so that the others keep their numbers.
fn pasted_output(head: &str) -> String {
    if ClusterLog::has_sections(head) {
        return String::new();
    }
    head.lines()
        .flat_map(|line| [if events::LogLine::of(line.trim()).is_of_log() { "" } else { line }, "\n"])
        .collect()
}

/// The advice for a file that is not text.
fn advice_for_binary(head: &[u8]) -> Option<&'static str> {
    let begins = |marks: &[&[u8]]| marks.iter().any(|mark| head.starts_with(mark));
    let is_wide = begins(&[b"\xff\xfe", b"\xfe\xff"]) || memchr::memmem::find(head, b"\r\0\n").is_some();
    let controls = head.iter().filter(|byte| matches!(byte, 1..=8 | 14..=25)).count();
    Some(if archive::is_office(head) || begins(&[b"\xd0\xcf\x11\xe0"]) {
        "This Office document cannot be read here; in Excel, save it as CSV, or as .xlsx without a password."
    } else if archive::is_zip(head) || begins(&[b"\x1f\x8b", b"7z\xbc\xaf", b"Rar!", b"MSCF\0"]) {
        "This is an archive that cannot be read here; unpack it and add the files inside."
    } else if begins(&[b"\x89PNG", b"\xff\xd8\xff", b"GIF8", b"RIFF", b"II*\0"])
        || begins(&[b"BM"]) && head.contains(&0)
    {
        "This is a picture; copy the text from the console and paste it instead."
    } else if begins(&[b"%PDF", b"{\\rtf"]) {
        "This is a PDF or RTF document; copy its text and paste it instead."
    } else if begins(&[b"\xff\xfe\0\0", b"\0\0\xfe\xff"]) {
        "This text is encoded as UTF-32; save it as UTF-8."
    } else if !is_wide && controls * 25 > head.len() {
        "This is a binary file of an unknown kind; use text, CSV, JSON, XML, HTML or an .evtx file."
    } else {
        return None;
    })
}
