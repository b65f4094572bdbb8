//! Finds hand-ins in any text, and compares the words before a link with what the link holds.

use lab_lessons::{Saved, SolutionCost};
use lab_session::link::{LinkError, MAX_TEXT};
use lab_text::counted;

use super::Row;
use crate::HandIn;

/// How the `#` of a link arrives. Safe Links and Google percent-encode it, once for each scanner that the link has
/// passed. Proofpoint writes `-` for `%` in version 2 of its links, and `*` for `#`, `~` and `%` in version 3.
const HASHES: [&str; 9] = ["#", "%23", "%2523", "%252523", "-23", "-2523", "*", "*23", "%2A"];

/// Replacements that may undo Proofpoint's; the reader of links undoes percent-encoding. The link's checksum tells which
/// is right.
const REPAIRS: [&[(&str, &str)]; 3] =
    [&[("-", "%")], &[("*", "~"), ("%2A", "~")], &[("*2", "%2"), ("*5F", "_"), ("*7E", "~")]];

/// One attempt, as it was found in a text. A hand-in of a whole course gives one for each of its attempts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Found {
    /// The file and line of its link.
    pub(super) place: String,
    /// The text before the link on that line.
    claim: String,
    /// Its line gives no figures for it, because the link holds other attempts too.
    is_of_bundle: bool,
    pub(super) saved: Result<Saved, String>,
}

/// The hand-ins in a text, which may be a chat log, a spreadsheet, a web page or a mail with wrapped lines.
pub fn find(file: &str, text: &str) -> Vec<Found> {
    let marks = text.match_indices(['#', '%', '-', '*']).map(|(at, _)| at);
    let begins: Vec<usize> = marks.filter(|at| is_link_start(&text[*at..])).collect();
    let (mut found, mut line, mut last) = (Vec::new(), 1, 0);
    for (&begin, &end) in begins.iter().zip(begins.iter().skip(1).chain([&text.len()])) {
        line += text[last..begin].matches('\n').count();
        let claim = without_address(text[last..begin].rsplit(['\n', '\r']).next().unwrap_or_default());
        // The line may come from a web page or a document of Word.
        let claim = &*htmlize::unescape(claim);
        let link = read(&text[begin..text.floor_char_boundary(end.min(begin + MAX_TEXT))]);
        let is_of_bundle = link.as_ref().is_ok_and(Saved::is_bundle);
        let one = |saved, is_of_bundle| Found {
            place: format!("{file}, line {line}"),
            claim: claim.into(),
            is_of_bundle,
            saved,
        };
        match link.and_then(Saved::into_attempts) {
            Ok(attempts) => {
                // The line of a single lesson describes the last of its attempts.
                let is_single = !is_of_bundle
                    || !counts_lessons(claim)
                        && attempts.iter().all(|it| it.fingerprint == attempts[0].fingerprint);
                let described = is_single.then_some(attempts.len());
                found.extend((1..).zip(attempts).map(|(number, it)| one(Ok(it), described != Some(number))));
            }
            Err(error) => found.push(one(Err(error.to_string()), is_of_bundle)),
        }
        last = begin;
    }
    found
}

/// Links of plain runs count too: the trainer should learn that somebody sent the wrong kind.
fn is_link_start(text: &str) -> bool {
    HASHES.iter().any(|hash| {
        let mut letters = bytes_without_line_break(text);
        hash.bytes().all(|letter| letters.next() == Some(letter))
            && matches!(
                [letters.next(), letters.next(), letters.next()],
                [Some(b'x' | b'r' | b'h'), Some(b'0'..=b'9'), Some(b'.')]
            )
    })
}

/// The first bytes of a text without the line break that a mail program may have put among them, or its `=` and `> `.
fn bytes_without_line_break(text: &str) -> impl Iterator<Item = u8> {
    let mut is_in_break = false;
    text.bytes().take(32).filter(move |letter| {
        is_in_break = b"=\r\n".contains(letter) || is_in_break && b"> ".contains(letter);
        !is_in_break
    })
}

fn read(text: &str) -> Result<Saved, LinkError> {
    Saved::read(text).or_else(|error| {
        let repaired = |repairs: &[(&str, &str)]| {
            let joined: String = text.split(['=', '\r', '\n', '>', ' ']).collect();
            Saved::read(&repairs.iter().fold(joined, |text, (from, to)| text.replace(from, to))).ok()
        };
        // The head of a link was there, whatever the scanner has made of it.
        let error = if error == LinkError::NotALink { LinkError::Cut } else { error };
        REPAIRS.into_iter().find_map(repaired).ok_or(error)
    })
}

/// The end of a line up to the address of the site, or of the scanner that has wrapped it.
fn without_address(line: &str) -> &str {
    // Each attempt of a bundle keeps a copy, and a web page may be one long line.
    let line = &line[line.ceil_char_boundary(line.len().saturating_sub(1_000))..];
    let last_word = line.trim_end_matches(|letter: char| !letter.is_whitespace()).len();
    line[last_word..].find("http").map_or(line, |at| &line[..last_word + at])
}

/// Chats turn tabs into spaces, and spreadsheets turn them into commas.
fn words_from_end(claim: &str) -> impl Iterator<Item = &str> {
    claim.rsplit(|letter: char| !letter.is_alphanumeric()).filter(|it| !it.is_empty())
}

/// Whether it ends as the line of a whole course or set does.
fn counts_lessons(claim: &str) -> bool {
    let mut words = words_from_end(claim);
    matches!(words.next(), Some("lesson" | "lessons"))
        && words.next().is_some_and(|count| count.parse::<u32>().is_ok())
}

impl Found {
    /// The lesson that it was made with; see [`lab_lessons::Lesson::fingerprint`].
    pub fn fingerprint(&self) -> Option<u32> {
        self.saved.as_ref().ok().map(|saved| saved.fingerprint)
    }

    /// The name before the link, or else its file and line.
    pub(super) fn claimed_name(&self) -> &str {
        self.claim.split_once('\t').map_or(&self.place, |(name, _)| name)
    }

    /// The lesson that an unchanged line names. Long links of earlier releases name none themselves.
    pub(super) fn claimed_title(&self) -> Option<String> {
        let cells: Vec<&str> = self.claim.split('\t').collect();
        let [.., _name, title, _variant, _points, _minutes, ""] = cells[..] else { return None };
        Some(lab_lessons::printable(title.trim_start_matches('\'')))
    }

    /// Whether its line is that of a set with none of these titles. The link itself names no set.
    pub(super) fn names_other_set<'a>(&self, titles: impl Iterator<Item = &'a str>) -> bool {
        counts_lessons(&self.claim) && !titles.chain([HandIn::WHOLE_COURSE]).any(|it| self.names_set(it))
    }

    pub(super) fn names_set(&self, title: &str) -> bool {
        let mut words = words_from_end(&self.claim).skip(2);
        counts_lessons(&self.claim)
            && words_from_end(&htmlize::unescape(title)).all(|word| words.next() == Some(word))
    }

    /// A note for each claim of the line that its link contradicts.
    pub(super) fn false_claims(&self, row: &Row) -> Vec<String> {
        if self.is_of_bundle {
            return self.other_name(row).filter(|_| counts_lessons(&self.claim)).into_iter().collect();
        }
        let numbers: Vec<u32> =
            words_from_end(&self.claim).take(3).map_while(|cell| cell.parse().ok()).collect();
        let [_minutes, points, variant] = numbers[..] else { return Vec::new() };
        // A time stamp of a chat is three numbers too.
        if self.claim.split_whitespace().next_back().is_some_and(|last| last.contains(':')) {
            return Vec::new();
        }
        // A trainer's set may have given the solution another cost than the lesson's file does.
        let is_earned = |(_, cost)| row.tally(Some(cost)).is_some_and(|tally| tally.points == points);
        let other_points = (points != row.points).then(|| {
            let claimed = counted(points as usize, "point");
            if SolutionCost::NAMES.into_iter().any(is_earned) {
                format!("The line claims {claimed}, which matches a different solution cost. If it is from a set, add that set.")
            } else {
                format!("The line claims {claimed}, but the run earns {}.", row.points)
            }
        });
        let other_variant = row.saved.iter().any(|saved| saved.variant != variant);
        let other_variant =
            other_variant.then(|| "The line and the link name different variants.".to_owned());
        [other_points, other_variant, self.other_name(row)].into_iter().flatten().collect()
    }

    fn other_name(&self, row: &Row) -> Option<String> {
        // Programs re-encode accents, so only the ASCII parts of a name are compared.
        let mut parts = row.learner.split(|letter: char| !letter.is_ascii_alphanumeric());
        let is_missing = parts.any(|part| !self.claim.contains(part));
        is_missing.then(|| {
            format!(
                "The name differs from the link's in {}, so somebody else may have handed in this work.",
                self.place
            )
        })
    }
}
