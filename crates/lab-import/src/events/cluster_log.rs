//! A cluster.log: its head with the clock, its sections of inventory, and its lines.

use std::collections::BTreeMap;

use super::log_line::words_of_lab;
use super::log_tables::{Tables, field};
use super::time::DAY;
use super::{
    EventRecord, Evidence, FACTS_MAX, Fact, LINE_BYTES_MAX, LogLine, Time, ZONE, after, between, has_any,
    interpret, node_with_id, source,
};
use crate::Source;
use crate::clocks::FileClock;
use crate::events::FactKind::{self, *};
use crate::inventory::{Datum, Kind, Row};
use crate::log::{FileLog, Level, NewLine};

/// The kinds of fact that may name a node by its id.
const OF_NODES: [FactKind; 5] = [WitnessWon, ConnectionLost, ConnectFailed, ShutdownInOrder, NodeJoined];
/// Several components report these within a second.
const ECHOED: [FactKind; 11] = [
    QuorumLostHere,
    ServiceStopped,
    StopAsked,
    View,
    JoinedHere,
    RouteDown,
    ConnectionLost,
    AddressLost,
    VoteMissing,
    Voters,
    HeartbeatLimit,
];

const FROM_LAB: &str = "The lab wrote this cluster.log with only the events of the cluster service; for those of hosts and storage, run Get-ClusterInventory.ps1 in the lab and add its file.";

/// Reads a cluster.log line by line.
#[derive(Default)]
pub(crate) struct ClusterLog {
    file: usize,
    /// From the head, or else from the name of the file.
    writer: Option<String>,
    has_head: bool,
    /// At least one line can only be the cluster's.
    is_certain: bool,
    /// Whether all lines so far are in the lab's own words, as earlier releases wrote them.
    is_from_lab: Option<bool>,
    /// Whether the lab's Get-ClusterLog, of any release, has written a line.
    has_line_of_lab: bool,
    /// The ids with which lines are signed, and the latest one as a name. A paste can mix the lines of several nodes.
    signers: BTreeMap<u32, Source>,
    signer: Option<String>,
    build: Option<u32>,
    zone_minutes: Option<i64>,
    is_local: Option<bool>,
    /// In a section, before its first line with a time.
    is_in_table: bool,
    tables: Tables,
    nodes: BTreeMap<u32, (String, Source)>,
    now: Option<Time>,
    /// The writer's service has started or lost quorum, and has not joined since.
    is_outside: bool,
    /// Further lines may go on with the message of the last fact.
    is_fact_open: bool,
    is_error_open: bool,
    /// One of the first lines has the code of an error or names a fault, whatever its level.
    has_lead: bool,
    /// Events that were pasted among its lines, in the order of the file.
    events: Vec<EventRecord>,
    facts: Vec<Fact>,
    lines: FileLog,
    dropped: usize,
    cut_lines: usize,
}

impl ClusterLog {
    /// From the first 64 kB.
    pub(crate) fn recognise(file: usize, name: &str, head: &str) -> Option<ClusterLog> {
        let lines = || head.lines().map(|line| LogLine::of(line.trim()));
        // The message of an event may quote the log of another program.
        let is_loose_log = || lines().any(|line| line.is_of_log()) && !super::is_export(head);
        let is_log = Self::has_sections(head) || lines().any(|line| line.is_of_cluster()) || is_loose_log();
        is_log.then(|| ClusterLog::new(file, name))
    }

    /// Takes the events in the output of commands, before any line is read.
    pub(crate) fn with_events_of(mut self, output: &str) -> ClusterLog {
        let mut forms = [super::text::separated, super::text::pasted].into_iter().map(|read| read(output).1);
        self.events = forms.find(|records| !records.is_empty()).unwrap_or_default();
        self.events.retain(|it| it.is_event() && super::text::is_time(&it.time));
        self
    }

    pub(crate) fn has_sections(head: &str) -> bool {
        head.lines().any(|line| line.starts_with("[=== "))
    }

    /// Whether another program may have written it.
    pub(crate) fn is_doubtful(&self) -> bool {
        !self.has_head && !self.is_certain
    }

    /// Why its story may lack the first cause.
    pub(crate) fn caveat(&self) -> Option<String> {
        self.has_line_of_lab.then(|| FROM_LAB.to_owned())
    }

    pub(crate) fn is_caveat(note: &str) -> bool {
        note == FROM_LAB
    }

    /// Messages that were pasted without any frame, if one of them is known or reads like an error.
    pub(crate) fn of_loose_lines(file: usize, name: &str, text: &str) -> Option<Evidence> {
        let mut log = ClusterLog::new(file, name);
        (1..).zip(text.lines()).for_each(|(number, line)| log.on_line(number, line));
        let has_code = || super::status::has_code(&text.replace(['\r', '\n'], " "));
        let length = text.lines().count();
        let is_error = length <= 10 && (has_code() || text.contains("Cluster resource '"))
            || length <= super::PASTE_LINES_MAX && super::alarm::is_report(text);
        let mut evidence =
            Some(log.finish()).filter(|it| !it.facts.is_empty() || is_error && it.lines.has_unknown())?;
        evidence.reads[0].1 = "messages".to_owned();
        Some(evidence)
    }

    fn new(file: usize, path: &str) -> ClusterLog {
        let name = path.rsplit(['/', '\\']).next().unwrap_or(path);
        let end = name.to_ascii_lowercase().find("_cluster.log");
        let writer = end.map(|end| super::short_name(&name[..end]).to_owned());
        ClusterLog { file, writer, ..ClusterLog::default() }
    }

    pub(crate) fn on_line(&mut self, number: u32, text: &str) {
        self.cut_lines += usize::from(text.len() > LINE_BYTES_MAX);
        let text = crate::escapes::without_colours(&text[..text.floor_char_boundary(LINE_BYTES_MAX)]);
        let text = text.trim();
        if let Some(name) = text.strip_prefix("[=== ") {
            self.is_in_table = true;
            return self.tables.on_section(name.trim_end_matches([' ', '=', ']']));
        }
        let line = LogLine::of(text);
        self.is_in_table &= !line.is_of_log();
        self.is_certain = self.is_certain || line.is_of_cluster();
        if line.at.is_none() && (self.is_in_table || self.now.is_none()) {
            self.read_head(number, text);
        }
        if self.is_in_table {
            self.tables.on_line(text, &source(self.file, number, text));
        } else if !text.is_empty() && self.events.binary_search_by_key(&number, |it| it.line).is_err() {
            self.read_line(number, text, &line);
        }
    }

    pub(crate) fn finish(mut self) -> Evidence {
        self.facts = super::departures::replace_lists_with_departures(self.facts);
        name_disk_owners(&mut self.facts);
        self.name_writers();
        if self.is_from_lab == Some(true) {
            // The lab has one clock, and its events give it as UTC.
            (self.is_local, self.zone_minutes) = (Some(false), Some(0));
        }
        if self.is_local == Some(false) {
            self.lines.change_times(|_, at| at.in_utc(0));
            self.facts.iter_mut().for_each(|fact| fact.at = fact.at.in_utc(0));
        }
        let clock = FileClock {
            is_unstated: self.is_local.is_none(),
            zone_minutes: self.zone_minutes,
            pasted_events: self.events.iter().map(|event| event.line).collect(),
        };
        let reads = self.reads();
        let mut rows = self.tables.finish();
        rows.extend(self.nodes.into_iter().map(|(id, (name, source))| Row {
            kind: Kind::Node,
            fields: vec![
                field("name", Datum::Text(name), &source),
                field("id", Datum::Number(id.into()), &source),
            ],
        }));
        let mut all =
            Evidence { facts: self.facts, lines: self.lines, rows, reads, clock, ..Evidence::default() };
        super::record::add_to_log(self.file, &self.events, &mut all);
        let problem = (all.facts.is_empty() && all.rows.is_empty() && !self.has_lead && !all.lines.has_unknown()).then(|| {
            "This cluster.log has no error, no warning and no line about nodes, quorum or roles; run Get-ClusterLog with a longer -TimeSpan.".to_owned()
        });
        Evidence { problem, ..all }
    }

    fn read_line(&mut self, number: u32, text: &str, line: &LogLine<'_>) {
        self.has_line_of_lab |= text.contains(super::log_line::NO_THREAD);
        let of_lab = words_of_lab(text, line.message);
        self.is_from_lab = Some(self.is_from_lab != Some(false) && of_lab.is_some());
        self.now = line.at.map(|at| self.with_date(at)).or(self.now);
        if let Some(id) = line.writer_id().filter(|id| !self.has_head && *id <= 256) {
            self.signers.entry(id).or_insert_with(|| source(self.file, number, text));
            self.signer = Some(node_with_id(id));
        }
        let at = self.now.unwrap_or(Time::UNKNOWN);
        self.is_fact_open &= line.is_continuation();
        // The message of a failed migration says so twice before it gives the reason.
        let goes_on = |new: &Fact| {
            self.is_fact_open
                && new.says == MigrationFailed
                && new.id.is_none()
                && self.facts.last().is_some_and(|it| it.says == new.says)
        };
        let fact = of_lab
            .and_then(|message| interpret::line_of_lab(message, at))
            .or_else(|| interpret::line(line, at))
            .filter(|fact| !goes_on(fact));
        let mut is_understood = fact.is_some();
        let level = match line.level {
            // The section System writes critical events as DBG.
            Some(Level::Debug) if text.starts_with("[System]") => Level::Error,
            None if super::sentence::is_advice(text) => Level::Info,
            level => level.unwrap_or_else(|| interpret::level_by_words(text)),
        };
        // The later lines of an error often hold its reason, so a search for errors must find them.
        self.is_error_open = level == Level::Error || self.is_error_open && line.is_continuation();
        let level = if self.is_error_open && level == Level::Warning { Level::Error } else { level };
        self.has_lead |= self.lines.len() < super::PASTE_LINES_MAX
            && line.is_of_cluster()
            && super::alarm::is_significant(line.message);
        if let Some(fact) = fact {
            line.nodes().for_each(|(name, id)| self.add_node(name, id, number, text));
            self.add_fact(Fact { on: self.signer.clone(), source: source(self.file, number, text), ..fact });
        } else if let Some(open) = self.facts.last_mut().filter(|_| self.is_fact_open) {
            open.source = source(self.file, open.source.line, &format!("{} {text}", open.source.text));
            is_understood |= level >= Level::Warning && open.quotes(text);
        }
        let writer = self.signer.as_deref();
        self.lines.push(NewLine { number, at, level, writer, is_understood, text });
    }

    /// Joins the id with which the lines are signed to the name of the file.
    fn name_writers(&mut self) {
        if self.signers.len() > 1 {
            self.writer = None;
            return;
        }
        if let Some((id, source)) = self.signers.pop_first() {
            if let Some(name) = self.writer.take() {
                self.nodes.entry(id).or_insert((name, source));
            }
            self.writer = self.nodes.get(&id).map(|node| node.0.clone());
        }
        let writer = self.writer.clone().or(self.signer.take());
        self.facts.iter_mut().for_each(|fact| fact.on.clone_from(&writer));
        self.lines.rename_writers(|_| writer.clone());
    }

    fn reads(&self) -> Vec<(&'static str, String)> {
        let clock = match (self.is_local, self.zone_minutes) {
            _ if self.now.is_none() && !self.has_head => "no times".to_owned(),
            (None, _) => "not said".to_owned(),
            (Some(false), _) => "UTC".to_owned(),
            (Some(true), None) => "local time, zone not stated".to_owned(),
            (Some(true), Some(zone)) if zone % 60 == 0 => format!("local, UTC{:+}", zone / 60),
            (Some(true), Some(zone)) => format!("local, UTC{:+}:{:02}", zone / 60, zone.abs() % 60),
        };
        let mut reads = vec![("form", "cluster log".to_owned()), ("clock", clock)];
        reads.extend(self.writer.clone().map(|writer| ("writer", writer)));
        reads.extend(self.build.map(|build| ("build", build.to_string())));
        reads.extend(self.zone_minutes.map(|zone| (ZONE, zone.to_string())));
        reads.extend(super::left_out(&[
            (self.dropped, &format!("facts beyond the limit of {FACTS_MAX}")),
            (self.cut_lines, &format!("the ends of lines beyond the limit of {LINE_BYTES_MAX} bytes")),
            (self.tables.dropped, "rows of its tables"),
            (self.lines.dropped, "lines that the log viewer has no room for"),
        ]));
        reads
    }

    fn read_head(&mut self, number: u32, text: &str) {
        if let Some(build) = after(text, "Build Number") {
            self.build = build.trim_matches([' ', ':']).parse().ok();
        } else if let Some(offset) = between(text, "offset of this machine is", "minutes") {
            self.zone_minutes = offset.trim().parse::<i16>().ok().map(|offset| -i64::from(offset));
        } else if let Some(clock) = after(text, "generated using") {
            self.is_local =
                Some(clock.split('.').next().is_some_and(|clock| has_any(clock, &["local", "Local"])));
        } else if let Some(name) = between(text, "Current node: name (", ")") {
            (self.writer, self.has_head) = (Some(name.to_owned()), true);
            let id = between(text, " id (", ")").and_then(|id| id.parse().ok());
            id.into_iter().for_each(|id| self.add_node(name, id, number, text));
        }
    }

    fn add_node(&mut self, name: &str, id: u32, number: u32, text: &str) {
        if (1..=256).contains(&id) && !name.is_empty() {
            self.nodes.entry(id).or_insert_with(|| (name.to_owned(), source(self.file, number, text)));
        }
    }

    /// A line without a date gets the date of the line before.
    fn with_date(&self, at: Time) -> Time {
        let Some(last) = self.now.filter(|last| !at.has_date() && last.has_date()) else { return at };
        Time { millis: at.millis + (last.millis - at.millis + DAY / 2) / DAY * DAY, ..at }
    }

    fn add_fact(&mut self, mut fact: Fact) {
        if OF_NODES.contains(&fact.says) {
            fact.about = fact.about.map(|node| node.parse::<u32>().map_or(node, node_with_id));
        }
        if self.is_from_lab != Some(true) {
            self.identify_joiner(&mut fact);
        }
        let is_echo = |old: &Fact| {
            (old.says, &old.about, &old.on) == (fact.says, &fact.about, &fact.on)
                && (fact.members.is_empty() || old.members == fact.members)
                && (fact.at.millis - old.at.millis).abs() < 1000
        };
        self.is_fact_open = !ECHOED.contains(&fact.says);
        if self.is_fact_open || !self.facts.iter().rev().take(6).any(is_echo) {
            self.facts.push(fact);
            self.dropped += super::thin_out(&mut self.facts, super::FACTS_MAX);
        }
    }

    /// Both sides write `Join Succeeded`. The view tells who is new, or else that the writer has just started.
    fn identify_joiner(&mut self, fact: &mut Fact) {
        match fact.says {
            ServiceRunning | QuorumLostHere => self.is_outside = true,
            View => {
                self.is_outside =
                    fact.source.text.contains("joiner=true") && !fact.source.text.contains("form=true")
            }
            NodeJoined if std::mem::take(&mut self.is_outside) => {
                (fact.says, fact.about) = (JoinedHere, None)
            }
            NodeJoined => {
                let view = self.facts.iter().rev().take(50).find(|old| old.says == View);
                let text =
                    view.map(|view| view.source.text.as_str()).filter(|it| it.contains("joiner=false"));
                let joiners = text.and_then(|text| between(text, "joiners=(", ")")).unwrap_or_default();
                if joiners.split(' ').all(|id| fact.about != Some(node_with_id(id))) {
                    fact.says = Connected;
                }
            }
            _ => (),
        }
    }
}

/// In earlier releases, the node that logs the moves of a disk also logged its failures on other nodes. A move just before
/// or after tells where it was. Without one, the writer is the owner.
fn name_disk_owners(facts: &mut [Fact]) {
    const NEAR_MILLIS: u64 = 5_000;
    for index in 0..facts.len() {
        let fact = &mut facts[index];
        let is_of_lab = (fact.says, fact.id) == (DiskMissing, Some(1069));
        let Some(number) = fact.about.take_if(|_| is_of_lab) else { continue };
        let (disk, at) = (Some(format!("Cluster Disk {number}")), fact.at);
        let is_move = |it: &&Fact| it.says == RoleMoving && it.about == disk;
        let next = facts[index..].iter().take(500).find(is_move).map(|it| (it.at, &it.from));
        let last = facts[..index].iter().rev().take(500).find(is_move).map(|it| (it.at, &it.to));
        let moves = next.into_iter().chain(last).map(|(time, node)| (time.millis.abs_diff(at.millis), node));
        let nearest = moves.filter(|it| it.0 <= NEAR_MILLIS).min_by_key(|it| it.0);
        facts[index].from = nearest.and_then(|it| it.1.clone());
    }
}
