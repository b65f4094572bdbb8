//! How the tests ended, as sentences and as fields of the cluster.

use std::collections::BTreeSet;

use super::outline::{Section, Text};
use crate::inventory::record::Cell;

/// A full validation has about a hundred tests.
const TOLD_MAX: usize = 200;
const MESSAGES_MAX: usize = 3;
const MESSAGE_BYTES_MAX: usize = 400;

#[derive(PartialEq)]
struct Outcome {
    /// How the name of its picture and its English word begin.
    stem: &'static str,
    /// The class of the paragraphs that give the reason, and the field that lists such tests, if they matter.
    trouble: Option<(&'static str, &'static str)>,
    verb: &'static str,
}

/// The worst first.
const OUTCOMES: [Outcome; 5] = [
    Outcome { stem: "Fail", trouble: Some(("error", "failedTests")), verb: "failed" },
    Outcome { stem: "Warning", trouble: Some(("warn", "warnedTests")), verb: "gave a warning" },
    Outcome { stem: "Cancel", trouble: None, verb: "did not finish" },
    Outcome { stem: "Success", trouble: None, verb: "passed" },
    Outcome { stem: "NotApplicable", trouble: None, verb: "did not apply" },
];

pub(super) struct Results {
    /// A count of the outcomes, then each test that failed or warned. Empty if the report lists no tests.
    pub(super) sentences: Vec<String>,
    /// The names of those tests, with the date, since the report may be old.
    pub(super) cells: Vec<Cell>,
}

pub(super) fn read(sections: &[Section]) -> Results {
    let has_results = |section: &&Section| section.rows().any(|row| result(row).is_some());
    let categories: BTreeSet<&str> =
        sections.iter().filter(has_results).map(|section| &*section.title).collect();
    let results = sections.iter().flat_map(Section::rows).filter_map(result);
    let tests: Vec<_> = results.filter(|(name, _)| !categories.contains(&*name.words)).collect();
    let (mut counts, mut sentences, mut cells) = (Vec::new(), Vec::new(), Vec::new());
    let when = start_time(&sections[0]).map(|time| format!(" run on {time}")).unwrap_or_default();
    for outcome in &OUTCOMES {
        let names: Vec<&Text> = tests.iter().filter(|test| test.1 == outcome).map(|test| test.0).collect();
        counts.extend((!names.is_empty()).then(|| format!("{} {}", names.len(), outcome.verb)));
        let Some(((class, field), first)) = outcome.trouble.zip(names.first()) else { continue };
        let quoted: Vec<String> =
            names.iter().take(TOLD_MAX).map(|name| format!("'{}'", name.words)).collect();
        let comma = if when.is_empty() { "" } else { "," };
        cells.push(
            Cell::titled(field).with(&format!("{}{comma}{when}", lab_text::listed(&quoted, "")), first.at),
        );
        for name in names.into_iter().take(TOLD_MAX).map(|name| name.words.as_str()) {
            let section = sections.iter().find(|section| section.title == name);
            let reasons = section.map(|section| reasons(section, class)).unwrap_or_default();
            sentences.push(format!("The validation test '{name}' {}.{reasons}", outcome.verb));
        }
    }
    if !counts.is_empty() {
        sentences.insert(0, format!("Of the validation tests{when}, {}.", counts.join(", ")));
    }
    Results { sentences, cells }
}

/// A row of a summary is a name, a picture and a word.
fn result(row: &[Text]) -> Option<(&Text, &'static Outcome)> {
    let [name, picture, word] = row else { return None };
    let is_it = |outcome: &&Outcome| {
        picture.style.starts_with(outcome.stem)
            || picture.words.is_empty() && word.words.replace(' ', "").starts_with(outcome.stem)
    };
    Some((name, OUTCOMES.iter().find(is_it)?))
}

/// As the report writes it, since it does not say whether the day or the month comes first.
fn start_time(head: &Section) -> Option<&str> {
    let mut values = head.rows().filter_map(|row| Some(row.get(1)?.words.as_str()));
    values.find(|value| value.starts_with(char::is_numeric) && value.contains(':'))
}

fn reasons(test: &Section, class: &str) -> String {
    let mut seen = BTreeSet::new();
    let messages: Vec<&Text> = test
        .paragraphs()
        .filter(|line| line.style == class && !line.words.is_empty() && seen.insert(&line.words))
        .collect();
    let mut text = String::new();
    for Text { words, .. } in messages.iter().take(MESSAGES_MAX) {
        let (shown, rest) = words.split_at(words.floor_char_boundary(MESSAGE_BYTES_MAX));
        text.extend([" \"", shown, if rest.is_empty() { "\"" } else { "…\"" }]);
    }
    if messages.len() > MESSAGES_MAX {
        text += &format!(" The report has {} more.", messages.len() - MESSAGES_MAX);
    }
    text
}
