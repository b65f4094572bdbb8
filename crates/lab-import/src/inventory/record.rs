//! The common result of all forms: objects whose values have titles.

use std::rc::Rc;

/// Other titles for a property, from the management consoles and from hand-made lists.
const SYNONYMS: [(&str, &str); 12] = [
    ("name", "nom nombre"),
    ("state", "zustand état etat estado powerstate vmstate nodestate"),
    ("node", "nodename knoten nœud noeud"),
    ("ownernode", "owner currentowner besitzer besitzerknoten propriétaire"),
    ("vmname", "vm virtualmachine"),
    ("cluster", "clustername"),
    ("nodeweight", "assignedvote vote"),
    ("dynamicweight", "currentvote"),
    ("processorcount", "cpucount cpus vcpu vcpus numcpu processors prozessoren"),
    ("memory", "ram speicher arbeitsspeicher mémoire memoire"),
    ("size", "totalsize capacity größe groesse taille"),
    ("freespace", "free frei libre sizeremaining"),
];

#[derive(Clone, Debug, Default)]
pub(super) struct Cell {
    /// In lower case, without spaces or unit. The cells of a column share it.
    pub(super) title: Rc<str>,
    /// Bytes in the unit that the title names.
    pub(super) unit: Option<i64>,
    pub(super) text: String,
    /// The members of a list, if the form separates them.
    pub(super) members: Vec<String>,
    /// Offset in the file's text.
    pub(super) at: usize,
}

impl Cell {
    /// A cell without a value yet.
    pub(super) fn titled(title: &str) -> Self {
        let title = super::rvtools::usual_heading(title.trim());
        let plain = key(&title[..title.floor_char_boundary(80)].replace("(M)", "MB").replace('%', "percent"));
        let with_unit = |(name, unit): &(&str, i64)| Some((plain.strip_suffix(name)?, Some(*unit)));
        let (title, unit) = super::numbers::UNITS.iter().find_map(with_unit).unwrap_or((&plain, None));
        let title = if unit.is_some() { title.trim_end_matches("in") } else { &plain };
        let title =
            SYNONYMS.iter().find(|(_, others)| is_one_of(title, others)).map_or(title, |known| known.0);
        Self { title: title.into(), unit, ..Self::default() }
    }

    pub(super) fn with(&self, text: &str, at: usize) -> Self {
        let text = if text.is_ascii() { text.trim().to_owned() } else { text.trim().replace('\u{a0}', " ") };
        Self { title: self.title.clone(), unit: self.unit, text, members: Vec::new(), at }
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct Record {
    /// Type, key, heading or command, as a [`key`]. It decides only where the titles do not.
    pub(super) hint: String,
    pub(super) cells: Vec<Cell>,
}

impl Record {
    /// Whether it has one of these space-separated titles.
    pub(super) fn has(&self, titles: &str) -> bool {
        split(titles).any(|title| self.cells.iter().any(|cell| cell.title.as_bytes() == title))
    }

    /// The first of these titles that has a value.
    pub(super) fn get(&self, titles: &str) -> Option<&Cell> {
        let find = |title: &[u8]| {
            self.cells
                .iter()
                .find(|cell| cell.title.as_bytes().eq_ignore_ascii_case(title) && is_value(&cell.text))
        };
        split(titles).find_map(find)
    }

    pub(super) fn text(&self, titles: &str) -> &str {
        self.get(titles).map_or("", |cell| &cell.text)
    }
}

/// PowerShell writes only the type name of a value that is nested too deeply.
fn is_value(text: &str) -> bool {
    let types = [
        "System.Collections.",
        "System.Object",
        "System.String",
        "Microsoft.FailoverClusters.",
        "Microsoft.HyperV.",
    ];
    let bare = text.trim_start_matches('{');
    !matches!(text, "" | "{}" | "-") && !types.iter().any(|name| bare.starts_with(name))
}

/// Keeps only letters and digits, in lower case.
pub(super) fn key(text: &str) -> String {
    text.chars().filter(|letter| letter.is_alphanumeric()).take(120).flat_map(char::to_lowercase).collect()
}

pub(super) fn is_one_of(word: &str, words: &str) -> bool {
    !word.is_empty() && split(words).any(|known| known == word.as_bytes())
}

/// For words this short, it is quicker than `str::split`.
fn split(words: &str) -> impl Iterator<Item = &[u8]> {
    words.as_bytes().split(|byte| *byte == b' ')
}

pub(super) fn is_cut(text: &str) -> bool {
    ["...", "…"].iter().any(|dots| text.starts_with(dots) || text.trim_end_matches('}').ends_with(dots))
}
