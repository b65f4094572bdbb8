//! A cause: how it is planted, what shows it, and how an administrator repairs it.

use std::sync::LazyLock;

use lab_lessons::incident::{Level, NamedCause};
use lab_lessons::{LessonError, Part};

use crate::Symptom;
use crate::fields::{Fields, Read, name_of_file, not_allowed};
use crate::traits::Needs;

const FILES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/causes.rs"));

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cause {
    /// The name of its file.
    pub name: String,
    pub title: String,
    pub symptom: &'static Symptom,
    /// The text of its file.
    pub(crate) text: String,
    pub(crate) least_level: Level,
    pub(crate) needs: Needs,
    /// Another incident can have it as a second fault, because it is noticed without any trigger and stops nothing.
    pub(crate) can_be_second: bool,
    pub(crate) target: String,
    /// Its line among a ticket's recent changes; may be empty.
    pub(crate) change: String,
    /// The name of the course's lesson about it; may be empty.
    pub lesson: String,
    /// Where it is documented; may be empty.
    pub source: String,
    pub(crate) plant: Part,
    trigger: Option<Part>,
    constraint: Option<Part>,
    pub(crate) retest: Option<Part>,
    pub(crate) repair: Part,
    pub(crate) evidence: Part,
    /// The second and the third.
    pub(crate) hints: Vec<Part>,
    pub(crate) answer: Part,
}

impl Cause {
    /// The causes that come with the lab.
    pub fn all() -> &'static [Self] {
        static ALL: LazyLock<Vec<Cause>> = LazyLock::new(|| {
            FILES
                .iter()
                .map(|(file, text)| Cause::read(file, text).expect("a test reads every cause"))
                .collect()
        });
        &ALL
    }

    pub fn named(name: &str) -> Option<&'static Self> {
        Self::all().iter().find(|it| it.name.eq_ignore_ascii_case(name))
    }

    /// The choices of every diagnosis.
    pub fn choices() -> Vec<NamedCause> {
        Self::all().iter().map(|it| NamedCause { name: it.name.clone(), title: it.title.clone() }).collect()
    }

    /// # Errors
    /// The first mistake in the text.
    pub fn read(path: &str, text: &str) -> Read<Self> {
        let mut fields = Fields::read(text)?;
        let format = fields.required_field("wolfpack")?;
        if format.label != "cause 1" {
            return Err(not_allowed(&format, "'cause 1'"));
        }
        let (symptom, level) = (fields.required_field("symptom")?, fields.field("level"));
        let least_level = level.map_or(Ok(Level::Easy), |field| {
            let level = Level::named(&field.label).filter(|it| *it != Level::Hard);
            level.ok_or_else(|| not_allowed(&field, "easy or medium"))
        });
        let can_be_second = match fields.field("second-fault") {
            Some(field) if !["yes", "no"].contains(&&*field.label) => {
                return Err(not_allowed(&field, "yes or no"));
            }
            field => field.is_some_and(|it| it.label == "yes"),
        };
        let cause = Self {
            name: Some(name_of_file(path)).filter(|it| !it.is_empty()).unwrap_or_else(|| "own".into()),
            title: fields.required_field("title")?.label,
            symptom: Symptom::named(&symptom.label)
                .ok_or_else(|| not_allowed(&symptom, &format!("one of: {}", Symptom::names())))?,
            text: text.to_owned(),
            least_level: least_level?,
            needs: Needs::read(&mut fields)?,
            can_be_second,
            target: fields.required_field("target")?.label,
            change: fields.text("change"),
            lesson: fields.text("lesson"),
            source: fields.text("source"),
            plant: fields.required_titled_block("plant")?,
            trigger: fields.titled_block("trigger")?,
            constraint: fields.titled_block("constraint")?,
            retest: fields.titled_block("retest")?,
            repair: fields.required_block("repair")?,
            evidence: fields.required_block("evidence")?,
            hints: fields.blocks("hint"),
            answer: fields.required_titled_block("answer")?,
        };
        fields.require_no_more()?;
        cause.require_complete().map(|()| cause)
    }

    fn require_complete(&self) -> Read<()> {
        let refuse = |part: &Part, message| Err(LessonError::new(part.line, &part.name, message));
        if self.hints.len() != 2 {
            let message =
                "A cause has two hint blocks: where to look, and the answer. Its symptom has the first hint.";
            Err(LessonError::new(self.hints.last().map_or(1, |it| it.line), "hint", message))
        } else if ["look", "shows", "say"].iter().any(|key| self.evidence_lines(key).is_empty()) {
            refuse(&self.evidence, "The evidence needs lines that begin with 'look:', 'shows:' and 'say:'.")
        } else if self.sign().contains("{{") {
            refuse(&self.evidence, "'say:' cannot have a live value, because other incidents quote it.")
        } else if self.least_level == Level::Medium && self.trigger().is_none() {
            refuse(&self.plant, "A medium cause is a hidden weakness, so it needs a trigger block.")
        } else {
            Ok(())
        }
    }

    pub(crate) fn trigger(&self) -> Option<&Part> {
        self.trigger.as_ref().or(self.symptom.trigger.as_ref())
    }

    pub(crate) fn constraint(&self) -> &Part {
        self.constraint.as_ref().unwrap_or(&self.symptom.constraint)
    }

    /// What tells it from its look-alikes, in words that fit any cluster.
    pub fn sign(&self) -> String {
        self.evidence_lines("say").join(" ")
    }

    /// The script that shows its evidence, with live values.
    pub fn look(&self) -> String {
        self.evidence_lines("look").join("\n")
    }

    fn evidence_lines(&self, key: &str) -> Vec<&str> {
        let pairs = self.evidence.body.lines().filter_map(|line| line.split_once(':'));
        pairs.filter(|it| it.0.trim().eq_ignore_ascii_case(key)).map(|it| it.1.trim()).collect()
    }

    pub fn look_alikes(&self) -> impl Iterator<Item = &'static Self> {
        self.symptom.causes().filter(|it| it.name != self.name)
    }

    /// Medium needs a trigger.
    pub fn levels(&self) -> Vec<Level> {
        let fits = |it: &Level| *it >= self.least_level && (*it != Level::Medium || self.trigger().is_some());
        Level::ALL.into_iter().filter(fits).collect()
    }
}
