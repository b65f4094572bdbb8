//! Reads the blocks that only an incident has. They are a stored format, because links and hand-ins hold them.

use lab_kernel::{SimDuration, SimTime};

use super::{Incident, Level, LookAlike, Named};
use crate::format::clause;
use crate::format::document::{Read, split_key_value};
use crate::format::lesson::{Check, LessonError, Text};

impl Incident {
    pub(crate) const BLOCKS: [&str; 5] = ["incident", "constraint", "retest", "evidence", "look-alike"];

    pub(crate) fn add_block(&mut self, kind: &str, label: Text, body: Text) -> Read {
        let check = |label, test| {
            clause::require_readable(kind, &test).map(|()| Check { title: label, points: 0, test })
        };
        match kind {
            "constraint" => self.constraint = check(label, body)?,
            "retest" => self.retest = check(label, body)?,
            "look-alike" => {
                self.look_alikes.push(LookAlike { cause: parse_named(&label.text), sign: body.text })
            }
            _ => {
                for (line, text) in body.lines().filter(|(_, text)| !text.is_empty()) {
                    let (key, value) = split_key_value(text).unwrap_or_default();
                    let is_known = match kind {
                        "evidence" => self.set_evidence(line, &key, value),
                        _ => self.set_fact(line, &key, value),
                    };
                    is_known.ok_or_else(|| {
                        LessonError::new(line, kind, format!("'{text}' is not understood."))
                    })?;
                }
            }
        }
        Ok(())
    }

    fn set_evidence(&mut self, line: usize, key: &str, value: &str) -> Option<()> {
        let part = match key {
            "look" => &mut self.evidence.look,
            "shows" => &mut self.evidence.shows,
            "lacks" => &mut self.evidence.lacks,
            "say" => &mut self.evidence.sign,
            _ => return None,
        };
        part.push(line, value);
        Some(())
    }

    fn set_fact(&mut self, line: usize, key: &str, value: &str) -> Option<()> {
        match key {
            "level" => self.level = Level::named(value)?,
            "symptom" => self.symptom = parse_named(value),
            "cause" => self.cause = parse_named(value),
            "lesson" => value.clone_into(&mut self.lesson),
            "source" => value.clone_into(&mut self.source),
            "target" => self.targets = Text::at(line, value),
            "headline" => self.headline = Text::at(line, value),
            "began" => self.began = parse_minute(value)?,
            "happened" => {
                let (minute, sentence) = value.split_once(' ')?;
                self.happened.push((parse_minute(minute)?, Text::at(line, sentence)));
            }
            _ => return None,
        }
        Some(())
    }
}

/// `NAME: TITLE`.
fn parse_named(text: &str) -> Named {
    let (name, title) = text.split_once(": ").unwrap_or((text, text));
    Named { name: name.into(), title: title.into() }
}

/// A number of minutes since the lab began.
fn parse_minute(text: &str) -> Option<SimTime> {
    Some(SimTime::ZERO + SimDuration::from_secs(60 * u64::from(text.parse::<u16>().ok()?)))
}
