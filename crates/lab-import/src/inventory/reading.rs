//! The rows of one file.

use super::choice::Membership;
use super::fields::{self, FieldType, Region, Rule};
use super::forms::{self, ParsedFile};
use super::layout::Layouts;
use super::networking::{cells, nodes};
use super::record::{Cell, Record, is_cut};
use super::{Datum, Field, Kind, Row, dates, enums, kinds, numbers, rvtools};
use crate::Source;

const EXCERPT_BYTES: usize = 160;
const UNREAD_MAX: usize = 50;

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Reading {
    pub(crate) rows: Vec<Row>,
    pub(super) memberships: Vec<Membership>,
    /// Roles that resources refer to. They are used only if no file lists them.
    pub(super) named: Vec<Row>,
    /// Its nodes were found inside other objects, so the cluster may have more.
    pub(super) has_only_owners: bool,
    pub(super) is_validation: bool,
    /// The text holds nothing but JSON.
    pub(crate) is_json: bool,
    /// The file is JSON with an error, which stops the reader of events too.
    pub(crate) is_broken: bool,
    pub(super) follows: Vec<String>,
    pub(crate) reads: Vec<(&'static str, String)>,
    /// The skipped parts, each as its line and a reason.
    pub(crate) unread: Vec<String>,
}

impl Reading {
    pub(crate) fn of(file: usize, name: &str, text: &str) -> Self {
        let page = forms::mht::page(text);
        let text = page.as_deref().unwrap_or(text);
        let mut reading = Self::of_parsed(file, name, text, forms::read(text));
        if page.is_some() {
            reading.reads.insert(1, ("lines", "counted in the decoded page".to_owned()));
        }
        reading
    }

    /// `csv` holds the cells of one sheet of a workbook.
    pub(crate) fn of_sheet(file: usize, name: &str, csv: &str) -> Self {
        Self::of_parsed(file, name, csv, forms::read_sheet(csv))
    }

    fn of_parsed(file: usize, name: &str, text: &str, parsed: ParsedFile) -> Self {
        let region = region(&parsed);
        let mut reading = Self {
            follows: parsed.follows,
            is_json: parsed.is_json,
            is_broken: parsed.is_json && parsed.is_broken,
            ..Self::default()
        };
        reading.reads.push(("form", parsed.form.to_owned()));
        reading.is_validation = parsed.form == forms::validation::FORM;
        reading.reads.extend(parsed.separator.map(|sign| ("separator", sign.to_string())));
        reading.reads.extend((region.decimal == Some(',')).then(|| ("decimal", ",".to_owned())));
        let line_ends = memchr::memchr_iter(b'\n', text.as_bytes()).collect();
        let mut builder = RowBuilder { file, text, line_ends, region, reading, fields: Vec::new() };
        parsed.unread.iter().for_each(|(at, why)| builder.leave_out(*at, why));
        builder.add_records(name, parsed.records);
        let lists_nodes = builder.reading.has(Kind::Node);
        parsed.nested.iter().for_each(|record| builder.add_record(record, kinds::kind(record), None));
        builder.reading.has_only_owners = !lists_nodes && builder.reading.has(Kind::Node);
        builder.reading.note_event_window();
        builder.reading
    }

    /// A file without an incident must not pass for a quiet month.
    fn note_event_window(&mut self) -> Option<()> {
        let cluster = self.rows.iter_mut().find(|row| row.field(fields::EVENT_HOURS).is_some())?;
        let window = match cluster.number(fields::EVENT_HOURS)? {
            ..=0 => "none were collected".to_owned(),
            hours => format!("only the last {hours} hours before it was collected"),
        };
        cluster.fields.retain(|field| field.name != fields::EVENT_HOURS);
        self.reads.push(("events", format!("{window}; the collector's -Hours changes that")));
        Some(())
    }

    pub(super) fn has(&self, kind: Kind) -> bool {
        self.rows.iter().any(|row| row.kind == kind)
    }
}

impl Row {
    /// From properties and their values, in a format that is not documented. Unknown words are left out.
    pub(crate) fn of_known_values<'a>(
        kind: Kind,
        values: impl Iterator<Item = (&'a str, &'a str)>,
        source: &Source,
    ) -> Self {
        let cells = values.map(|(title, value)| Cell::titled(title).with(value, 0)).collect();
        let record = Record { hint: String::new(), cells };
        let field = |(name, titles, field_type): Rule| {
            let cell = record.get(titles)?;
            if let FieldType::Enum(words) = field_type {
                enums::canonical(words, &cell.text)?;
            }
            let value = fields::value(field_type, cell, &record, Region { decimal: None, day_first: None })
                .ok()??;
            Some(Field {
                name: name.to_owned(),
                value,
                is_cut: false,
                source: source.clone(),
                others: Vec::new(),
            })
        };
        Self { kind, fields: fields::rules(kind).filter_map(field).collect() }
    }
}

fn region(parsed: &ParsedFile) -> Region {
    let sizes = parsed.records.iter().flat_map(|record| &record.cells).filter(|cell| cell.unit.is_some());
    let decimal = sizes.filter_map(|cell| numbers::decimal_sign(&cell.text)).min();
    let day_first =
        parsed.records.iter().find_map(|record| dates::is_day_first(&record.get(fields::CREATED)?.text));
    // Text that a script formatted is the same in every region.
    let is_invariant = matches!(parsed.form, "json" | "clixml" | forms::INLINE | forms::SHEET);
    Region {
        decimal: decimal.or(is_invariant.then_some('.')),
        day_first: day_first.or((parsed.form == forms::INLINE).then_some(false)),
    }
}

struct RowBuilder<'a> {
    file: usize,
    text: &'a str,
    line_ends: Vec<usize>,
    region: Region,
    reading: Reading,
    /// The fields of the row being read. The row then gets exactly the room that it needs.
    fields: Vec<Field>,
}

impl RowBuilder<'_> {
    fn add_records(&mut self, path: &str, mut records: Vec<Record>) {
        if let Some(hint) = rvtools::hint_of(path) {
            records.iter_mut().for_each(|record| record.hint.clone_from(&hint));
        }
        let stem = path.rsplit(['/', '\\']).next().and_then(|name| name.split('.').next()).unwrap_or(path);
        let mut layouts = Layouts::default();
        let networking = records.iter().filter(|it| layouts.of(it).kind.is_none_or(Kind::is_networking));
        let hosts = nodes::Context::of(path, if self.reading.is_json { "" } else { self.text }, networking);
        for mut record in records {
            let layout = layouts.of(&record);
            let mut kind = layout.kind.or_else(|| kinds::kind(&record));
            // The file name is the last resort, for objects with little more than a name and a numeric state.
            if kind.is_none() && record.has("state") {
                record.hint = super::record::key(stem);
                kind = kinds::kind(&record);
            }
            let membership = Membership::of(&record, kind, self.reading.rows.len());
            match kind {
                Some(kind) if kind.is_networking() => self.add_networking(&record, kind, &hosts),
                Some(Kind::Host) if layout.kind.is_none() && kinds::is_host_part(&record) => {
                    self.add_host_part(record, &hosts)
                }
                _ => self.add_record(&record, kind, layout.kind.map(|_| &layout.rules[..])),
            }
            if let Some(mut membership) = membership {
                membership.rows.end = self.reading.rows.len();
                self.reading.memberships.extend((!membership.rows.is_empty()).then_some(membership));
            }
        }
    }

    /// Without `rules`, all those of its kind are tried.
    fn add_record(&mut self, record: &Record, kind: Option<Kind>, rules: Option<&[Rule]>) {
        if record.text("name") == "SharePath" && record.has("value") {
            return self.add_row(Kind::Quorum, [("sharePath", "value", FieldType::Text)], record);
        }
        let Some(kind) = kind else {
            if let Some(name) = record.get("name").filter(|_| record.has("state")) {
                let why = "is not recognisable as a node, role, network or VM; export more of its properties";
                self.leave_out_value(name, why);
            }
            return;
        };
        if super::spaces::is_placeholder(kind, record) {
            return;
        }
        if record.get("template").and_then(|cell| enums::canonical(enums::TRUTH, &cell.text)) == Some("True")
        {
            let rules =
                [("name", "vmname name", FieldType::Text), (fields::TEMPLATE, "template", FieldType::Truth)];
            return self.add_row(kind, rules, record);
        }
        match rules {
            Some(rules) => self.add_row(kind, rules.iter().copied(), record),
            None => self.add_row(kind, fields::rules_for(kind, record), record),
        }
        self.add_row(Kind::Cluster, [("name", "cluster", FieldType::Host)], record);
        if kind == Kind::Node && record.has("memorycapacity memory logicalprocessorcount") {
            self.add_row(Kind::Host, fields::rules(Kind::Host), record);
        }
        if kind == Kind::Resource {
            let role =
                self.row(Kind::Group, [("name", "ownergroup group", FieldType::Text), fields::OWNER], record);
            self.reading.named.extend(role.full_text("name").map(|_| role));
        }
    }

    fn add_networking(&mut self, record: &Record, kind: Kind, hosts: &nodes::Context) {
        if let Some(mut completed) = cells::completed(kind, record) {
            completed.cells.extend(hosts.node_of(record));
            self.add_row(kind, fields::rules_for(kind, record), &completed);
        }
    }

    fn add_host_part(&mut self, mut record: Record, hosts: &nodes::Context) {
        let rule = if kinds::is_processor(&record) { fields::PROCESSOR_MODEL } else { fields::FREE_MEMORY };
        if let Some(host) = hosts.node_of(&record) {
            record.cells.push(host);
            self.add_row(Kind::Host, [("name", "=node", FieldType::Host), rule], &record);
        } else if let Some(cell) = record.get(rule.1) {
            self.leave_out_value(
                cell,
                "belongs to no named host; use -ComputerName, and export PSComputerName as well",
            );
        }
    }

    fn add_row(&mut self, kind: Kind, rules: impl IntoIterator<Item = Rule>, record: &Record) {
        let row = self.row(kind, rules, record);
        if row.fields.is_empty() {
            return;
        }
        let may_be_nameless = matches!(kind, Kind::Cluster | Kind::Quorum | Kind::Interface | Kind::Drive)
            || kind == Kind::Volume && row.field("path").is_some();
        if may_be_nameless || row.field("name").is_some() {
            self.reading.rows.push(row);
        } else if let Some(cell) = record.cells.first() {
            self.leave_out(cell.at, "the row has no name; export the property Name as well");
        }
    }

    fn row(&mut self, kind: Kind, rules: impl IntoIterator<Item = Rule>, record: &Record) -> Row {
        for rule in rules {
            if let Some(field) = self.field(rule, record) {
                self.fields.push(field);
            }
        }
        let mut fields = Vec::with_capacity(self.fields.len());
        fields.append(&mut self.fields);
        Row { kind, fields }
    }

    fn field(&mut self, (name, titles, field_type): Rule, record: &Record) -> Option<Field> {
        let cell = record.get(titles)?;
        let value = fields::value(field_type, cell, record, self.region)
            .map_err(|why| self.leave_out_value(cell, why))
            .ok()??;
        let is_cut = match &value {
            Datum::Text(text) => is_cut(text),
            Datum::List(members) => is_cut(&members.join(", ")),
            Datum::Number(_) | Datum::Truth(_) => false,
        };
        Some(Field { name: name.to_owned(), value, is_cut, source: self.source(cell.at), others: Vec::new() })
    }

    fn leave_out_value(&mut self, cell: &Cell, why: &str) {
        self.leave_out(cell.at, &format!("'{:.60}' {why}", cell.text));
    }

    fn leave_out(&mut self, at: usize, why: &str) {
        let why = match self.reading.unread.len() {
            ..UNREAD_MAX => why,
            UNREAD_MAX => "further problems are not listed; correct the lines above first",
            _ => return,
        };
        self.reading.unread.push(format!("Line {}: {why}.", self.source(at).line));
    }

    fn source(&self, at: usize) -> Source {
        let at = self.text.floor_char_boundary(at);
        let index = self.line_ends.partition_point(|end| *end < at);
        let start = index.checked_sub(1).map_or(0, |above| self.line_ends[above] + 1);
        let end = self.line_ends.get(index).copied().unwrap_or(self.text.len());
        // HTML and JSON may be one long line, whose start would be a useless excerpt.
        let line = self.text[if end - start > EXCERPT_BYTES { at } else { start }..end].trim();
        let text = line[..line.floor_char_boundary(EXCERPT_BYTES)].to_owned();
        Source { file: self.file, line: u32::try_from(index + 1).unwrap_or(u32::MAX), text }
    }
}
