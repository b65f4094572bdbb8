//! The parts of a line of cluster.log. A pasted line may lack any of them, and may have gained a number.

use lab_text::calendar::days_from_date;

use super::time::DAY;
use super::{Time, after, between};
use crate::log::Level;

pub(super) const NO_THREAD: &str = "00000000.00000000";
/// The level is among this many first words.
const HEAD_WORDS: usize = 6;
/// These components begin a line with the id of its writer.
const SIGNING: [&str; 6] = ["[CORE]", "[NODE]", "[QUORUM]", "[RGP]", "[GUM]", "[GEM]"];

/// How the messages of other common components begin.
const COMPONENTS: [&str; 11] =
    ["[RES]", "[RHS]", "[RCM]", "[CS]", "[DM]", "[IM]", "[NETFT", "[CHM]", "[SV]", "[FTI]", "[System]"];

pub(crate) struct LogLine<'a> {
    pub(super) at: Option<Time>,
    pub(super) level: Option<Level>,
    /// The line begins with the ids of a process and a thread.
    has_thread: bool,
    pub(crate) message: &'a str,
}

impl<'a> LogLine<'a> {
    pub(crate) fn of(text: &'a str) -> Self {
        let mut line = LogLine { at: None, level: None, has_thread: false, message: text };
        let mut rest = if text.starts_with("Event ") { "" } else { text };
        for place in 0..HEAD_WORDS {
            let (word, tail) = rest.split_once([' ', '\t', '\u{a0}']).unwrap_or((rest, ""));
            let head = &text[..text.len() - rest.len()];
            rest = tail.trim_start();
            if let Some(level) = level(word) {
                let at = line.at.or_else(|| Time::parse(after(head, "::").unwrap_or(head), false));
                return LogLine { at, level: Some(level), has_thread: head.contains("::"), message: rest };
            }
            if line.at.is_none()
                && place < 3
                && let Some(at) = parse_timestamp(word, head)
            {
                line = LogLine { at: Some(at), message: rest, ..line };
            }
        }
        line
    }

    /// Many programs log a time and a level. The form of the ids and the components are the cluster's own.
    pub(super) fn is_of_cluster(&self) -> bool {
        self.is_of_log()
            && (self.has_thread || SIGNING.iter().chain(&COMPONENTS).any(|it| self.message.starts_with(it)))
    }

    /// Whether it has the layout of a log.
    pub(crate) fn is_of_log(&self) -> bool {
        [self.at.is_some() || self.has_thread, self.level.is_some(), self.message.starts_with('[')]
            .into_iter()
            .filter(|has| *has)
            .count()
            > 1
    }

    /// Whether it goes on with the message of the line before.
    pub(crate) fn is_continuation(&self) -> bool {
        self.at.is_none() && self.level.is_none() && !self.message.starts_with('[')
    }

    /// The ids of the process and the thread that wrote a line. The lab has neither, and writes zeros.
    pub(crate) fn thread(text: &str) -> Option<&str> {
        let ids = text.split_once("::")?.0.rsplit(' ').next();
        ids.filter(|ids| ids.len() == NO_THREAD.len() && *ids != NO_THREAD)
    }

    /// The event or the resource whose message it holds.
    pub(crate) fn speaker(&self) -> Option<&'a str> {
        let event = self.message.split_once(": ").filter(|_| self.message.starts_with("Event "));
        event.map(|parts| parts.0).or_else(|| resource_words(self.message)?.0)
    }

    pub(super) fn writer_id(&self) -> Option<u32> {
        let rest = SIGNING.iter().find_map(|component| self.message.strip_prefix(component))?;
        rest.strip_prefix(" Node ")?.split_once(':')?.0.parse().ok()
    }

    /// The nodes that it gives with both name and id.
    pub(super) fn nodes(&self) -> impl Iterator<Item = (&'a str, u32)> {
        let route =
            between(self.message, "move of group ", " of type ").and_then(|it| it.rsplit_once(" from "));
        let ends = route.into_iter().flat_map(|(_, route)| route.split(" to "));
        ends.chain(after(self.message, "heart beats with node")).filter_map(|place| {
            let (name, rest) = place.split_once('(')?;
            Some((name.trim_matches([' ', '\'']), rest.split_once(')')?.0.parse().ok()?))
        })
    }
}

/// The message of a line without its component, if `Get-ClusterLog` of an earlier release wrote the line in the lab's words.
pub(super) fn words_of_lab<'a>(line: &str, message: &'a str) -> Option<&'a str> {
    message.strip_prefix("[System] ").filter(|_| line.starts_with(NO_THREAD))
}

/// The name, if there is one, and the words of `[RES] TYPE <NAME>: WORDS`.
pub(super) fn resource_words(message: &str) -> Option<(Option<&str>, &str)> {
    let rest = message.strip_prefix("[RES]").or_else(|| {
        // A paste may have lost the component.
        let (kind, name) = message.split_once(">: ")?.0.split_once(" <")?;
        (kind.len() < 32
            && !name.contains('<')
            && kind.split(' ').all(|word| word.starts_with(char::is_uppercase)))
        .then_some(message)
    })?;
    let (speaker, words) = rest.split_once(": ").unwrap_or(("", rest));
    Some(match between(rest, "<", ">").filter(|_| speaker.contains('<')) {
        Some(name) => (Some(name), after(rest, ">")?.trim_start_matches([':', ' '])),
        None => (None, words.trim()),
    })
}

fn level(word: &str) -> Option<Level> {
    [Level::Info, Level::Debug, Level::Warning, Level::Error].into_iter().find(|level| level.word() == word)
}

/// `head` is what stands before the word, and may be its date.
fn parse_timestamp(word: &str, head: &str) -> Option<Time> {
    if let Some(usual) = word.as_bytes().last_chunk().and_then(usual_stamp) {
        return Some(usual);
    }
    let stamp = word.rsplit("::").next()?;
    match stamp.as_bytes() {
        [_, _, _, _, b'/', _, _, b'/', _, _, b'-', ..] => Time::parse(stamp, false),
        [_, _, b':', _, _, b':', _, _, b'.', ..] => {
            let date = head.split_whitespace().last().filter(|date| date.len() == 10);
            date.into_iter()
                .chain(["1970/01/01"])
                .find_map(|date| Time::parse(&format!("{date} {stamp}"), false))
        }
        _ => None,
    }
}

/// `2026/02/18-06:30:14.000`, without the cost of the general parser.
fn usual_stamp(stamp: &[u8; 23]) -> Option<Time> {
    let number = |from: usize, to: usize, most: i64| {
        let digit = |sum: i64, byte: &u8| byte.is_ascii_digit().then(|| sum * 10 + i64::from(byte - b'0'));
        stamp[from..to].iter().try_fold(0, digit).filter(|number| *number <= most)
    };
    let date = (number(0, 4, 9999)?, number(5, 7, 12)?, number(8, 10, 31)?);
    let seconds = number(11, 13, 23)? * 3600 + number(14, 16, 59)? * 60 + number(17, 19, 60)?;
    let is_sound = stamp[4] == b'/' && date.1 > 0 && date.2 > 0;
    let millis = is_sound.then(|| days_from_date(date))? * DAY + seconds * 1000 + number(20, 23, 999)?;
    Some(Time { millis, is_utc: false })
}
