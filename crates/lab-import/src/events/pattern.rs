//! The table of `patterns.txt`, and the search for its words in a message.

use std::sync::LazyLock;

use aho_corasick::{AhoCorasick, AhoCorasickKind};

use super::{FactKind, OF_LINK};

pub(super) const ROWS: &str = include_str!("patterns.txt");
pub(super) const CLUSTERING: &str = "failoverclust";
/// Longer keys only make the automaton larger.
const KEY_BYTES: usize = 20;

pub(super) static TABLE: LazyLock<Table> = LazyLock::new(|| Table::new(ROWS));
pub(super) static LAB_TABLE: LazyLock<Table> = LazyLock::new(|| Table::new(include_str!("lab_patterns.txt")));

pub(super) struct Table {
    pub(super) patterns: Vec<Pattern>,
    /// A log has millions of lines and few match, so one pass looks for a key of every pattern.
    keys: AhoCorasick,
}

/// A row, with one of its wordings.
pub(super) struct Pattern {
    pub(super) says: FactKind,
    pub(super) providers: Vec<&'static str>,
    pub(super) ids: Vec<u32>,
    /// Neither the id nor the words are enough alone.
    pub(super) needs_both: bool,
    pub(super) reason: Option<&'static str>,
    /// The words before the first hole, in lower case.
    start: String,
    pub(super) holes: Vec<Hole>,
}

pub(super) struct Hole {
    pub(super) field: &'static str,
    /// The number of the event's value, from 1.
    pub(super) number: usize,
    pub(super) is_quoted: bool,
    /// The words after it, in lower case.
    end: String,
}

/// Fields of a fact, with their text.
pub(super) type Values<'a> = Vec<(&'static str, &'a str)>;

impl Table {
    fn new(rows: &'static str) -> Table {
        let rows = rows.lines().filter(|row| !row.is_empty() && !row.starts_with('#'));
        let patterns: Vec<_> = rows.flat_map(Pattern::of_row).collect();
        let keys = AhoCorasick::builder()
            .ascii_case_insensitive(true)
            .kind(Some(AhoCorasickKind::DFA))
            .build(patterns.iter().map(Pattern::key));
        Table { keys: keys.expect("the table is small"), patterns }
    }

    /// The first pattern whose words are enough, and are in this message.
    pub(super) fn find<'a>(&self, message: &'a str) -> Option<(&Pattern, Values<'a>)> {
        let mut found: Vec<_> =
            self.keys.find_overlapping_iter(message).map(|it| it.pattern().as_usize()).collect();
        found.sort_unstable();
        found.dedup();
        let mut patterns = found.into_iter().map(|index| &self.patterns[index]).filter(|it| !it.needs_both);
        patterns.find_map(|pattern| Some((pattern, pattern.values(message)?)))
    }
}

impl Pattern {
    fn of_row(row: &'static str) -> impl Iterator<Item = Pattern> {
        let cells: Vec<_> = row.split('|').map(str::trim).collect();
        cells[2].split(" / ").map(move |words| {
            let events = cells[1].split(' ');
            let providers: Vec<_> = events.clone().filter(|it| it.starts_with(char::is_alphabetic)).collect();
            let mut pieces = words.split('{');
            Pattern {
                says: FactKind::named(cells[0]).expect("each row begins with a kind of fact"),
                providers: if providers.is_empty() { vec![CLUSTERING] } else { providers },
                ids: events.filter_map(|id| id.parse().ok()).collect(),
                needs_both: cells[1].ends_with('+'),
                reason: cells.get(4).copied(),
                start: pieces.next().unwrap_or_default().to_ascii_lowercase(),
                holes: (1..)
                    .zip(words.split('{').zip(pieces))
                    .map(|(number, (before, piece))| Hole::new(number, before, piece))
                    .collect(),
            }
        })
    }

    fn key(&self) -> &[u8] {
        let longest = self.holes.iter().map(|hole| &hole.end).chain([&self.start]).max_by_key(|it| it.len());
        let words = longest.unwrap_or(&self.start).as_bytes();
        &words[words.len().saturating_sub(KEY_BYTES)..]
    }

    /// What fills the holes, if the message has these words.
    pub(super) fn values<'a>(&self, message: &'a str) -> Option<Values<'a>> {
        let lower = message.to_ascii_lowercase();
        // "link down" also begins "link download".
        let is_short = self.holes.is_empty() && OF_LINK.contains(&self.says);
        let mut ends = lower.match_indices(&self.start).map(|(at, words)| at + words.len());
        let mut at = ends.find(|end| !is_short || !message[*end..].starts_with(char::is_lowercase))?;
        let mut values = Vec::new();
        for hole in &self.holes {
            let end = if hole.end.is_empty() { lower.len() } else { at + lower[at..].find(&hole.end)? };
            let value = &message[at..end];
            // The hole may have opened at an earlier name in quotes.
            values.push((hole.field, value.rsplit(" '").next().filter(|_| hole.is_quoted).unwrap_or(value)));
            at = end + hole.end.len();
        }
        Some(values)
    }
}

impl Hole {
    fn new(place: usize, before: &str, piece: &'static str) -> Hole {
        let (inside, end) = piece.split_once('}').expect("each hole of the table is closed");
        let (field, number) = inside.split_once(':').unwrap_or((inside, ""));
        let number = if number.is_empty() {
            place
        } else {
            number.parse().expect("a number follows each colon in a hole")
        };
        Hole { field, number, is_quoted: before.ends_with('\''), end: end.to_ascii_lowercase() }
    }
}
