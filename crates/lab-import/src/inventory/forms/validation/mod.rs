//! The report of `Test-Cluster`. Windows translates its words but keeps its layout, so tables are recognised by the
//! shape of their values wherever that is unambiguous.

mod networks;
mod outline;
mod results;

use std::collections::BTreeSet;

use outline::{Section, Table, Text, items};

use super::{ENDS_EARLY, ParsedFile};
use crate::events::short_name;
use crate::inventory::numbers::UNITS;
use crate::inventory::record::{Cell, Record, is_one_of, key};

pub(in crate::inventory) const FORM: &str = "validation report";
const TITLE: &str = ">Failover Cluster Validation Report<";
const NODE_WORDS: &str = "node knoten nœud nodo nó узел ノード 节点 節點 노드";

/// The cluster's other wizards write reports in the same layout.
pub(super) fn is_report(text: &str) -> bool {
    let has_picture = || ["SuccessImg", "WarningImg", "FailImg"].iter().any(|name| text.contains(name));
    text.contains("propertyName") && has_picture() || text.contains(TITLE)
}

pub(super) fn read(text: &str, parsed: &mut ParsedFile) {
    parsed.form = FORM;
    let sections = outline::sections(text, parsed);
    let results = results::read(&sections);
    if results.sentences.is_empty() && !text.contains(TITLE) {
        return parsed.leave_out(0, "this wizard report lists no tests; add the report from Test-Cluster");
    }
    let nodes = read_nodes(&sections[0], parsed);
    if nodes.0.is_empty() {
        let why =
            "this validation report names no node at its top; add the .htm file as Test-Cluster wrote it";
        return parsed.leave_out(0, why);
    }
    for (node, table) in nodes.tables(&sections) {
        if let Some(build) = build(table) {
            add("node", [cell("name", node), cell("buildnumber", build)], parsed);
        } else if let Some(memory) = memory(table) {
            add("vmhost", [cell("name", node), cell("memorycapacity", memory)], parsed);
        }
    }
    parsed.follows.extend(results.sentences);
    add("cluster", results.cells, parsed);
    networks::read(&sections, &nodes, parsed);
    if !text.contains("</html>") && !text.contains("</HTML>") {
        parsed.leave_out(text.trim_end().len(), ENDS_EARLY);
    }
}

/// Short names in lower case.
struct Nodes(BTreeSet<String>);

impl Nodes {
    fn contains(&self, name: &str) -> bool {
        self.0.contains(&short_name(name).to_lowercase())
    }

    /// The tables that are headed by the name of a node.
    fn tables<'s>(&self, sections: &'s [Section]) -> impl Iterator<Item = (&'s Text, &'s Table)> {
        let tables = sections.iter().flat_map(Section::tables);
        tables.filter_map(|(above, table)| Some((above.filter(|node| self.contains(&node.words))?, table)))
    }
}

fn read_nodes(head: &Section, parsed: &mut ParsedFile) -> Nodes {
    let mut nodes = BTreeSet::new();
    for row in head.rows() {
        let [label, name, verdict @ ..] = row else { continue };
        let has_verdict =
            label.words.ends_with([':', '：']) && verdict.iter().any(|text| !text.words.is_empty());
        let is_name = !name.words.is_empty() && !name.words.contains(' ');
        if is_name && (has_verdict || is_one_of(&key(&label.words), NODE_WORDS)) {
            let short = short_name(&name.words);
            nodes.insert(short.to_lowercase());
            add("node", [cell("name", name)], parsed);
            if verdict.iter().any(|text| key(&text.words).starts_with("notvalidated")) {
                parsed.follows.push(format!("{short} was not validated."));
            }
        }
    }
    Nodes(nodes)
}

/// The operating system's table has a version such as 10.0.17763 and, a few rows on, the build alone.
fn build(table: &Table) -> Option<&Text> {
    let mut values = items(table).map(|(_, value)| value);
    let build = values.find_map(|value| {
        ["10.0.", "6.3.", "6.2.", "6.1.", "6.0."].iter().find_map(|start| value.words.strip_prefix(start))
    })?;
    values.find(|value| value.words == build && build.parse::<u32>().is_ok_and(|build| build >= 6000))
}

/// The table of memory is six sizes, and the physical memory comes first.
fn memory(table: &Table) -> Option<&Text> {
    let is_size = |text: &Text| UNITS.iter().any(|(unit, _)| text.words.to_lowercase().ends_with(unit));
    let has_shape = table.len() == 6 && items(table).all(|(_, value)| is_size(value));
    let named = items(table).find(|(item, _)| item.words == "Total Physical Memory");
    named.or(items(table).next().filter(|_| has_shape)).map(|(_, value)| value)
}

fn cell(title: &str, text: &Text) -> Cell {
    Cell::titled(title).with(&text.words, text.at)
}

fn add(hint: &str, cells: impl IntoIterator<Item = Cell>, parsed: &mut ParsedFile) {
    parsed.add(FORM, Record { hint: hint.to_owned(), cells: cells.into_iter().collect() });
}
