//! What users or monitoring notice. The causes of one symptom are look-alikes.

use std::sync::LazyLock;

use lab_lessons::Part;
use lab_lessons::incident::Level;

use crate::Cause;
use crate::fields::{Fields, Read, name_of_file};

const FILES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/symptoms.rs"));

#[derive(Debug, PartialEq, Eq)]
pub struct Symptom {
    pub name: String,
    pub title: String,
    /// A script that runs before any cause is planted.
    pub(crate) prepare: Option<Part>,
    /// Each has a subject and a user's words.
    pub(crate) tickets: Vec<Part>,
    /// The alert of monitoring, and the check that ends it.
    pub(crate) monitor: Part,
    /// Used by the causes that have no trigger of their own.
    pub(crate) trigger: Option<Part>,
    /// Used by the causes that have no constraint of their own.
    pub(crate) constraint: Part,
    /// Runs after the cause's own retest.
    pub(crate) retest: Part,
    /// The first hint, which fits every cause.
    pub(crate) hint: Part,
}

impl Symptom {
    pub fn all() -> &'static [Self] {
        static ALL: LazyLock<Vec<Symptom>> = LazyLock::new(|| {
            FILES
                .iter()
                .map(|(file, text)| Symptom::read(file, text).expect("a test reads every symptom"))
                .collect()
        });
        &ALL
    }

    pub fn named(name: &str) -> Option<&'static Self> {
        Self::all().iter().find(|it| it.name.eq_ignore_ascii_case(name))
    }

    /// The names of all symptoms, for a message.
    pub fn names() -> String {
        Vec::from_iter(Self::all().iter().map(|it| it.name.as_str())).join(", ")
    }

    pub fn causes(&self) -> impl Iterator<Item = &'static Cause> {
        Cause::all().iter().filter(|it| it.symptom.name == self.name)
    }

    pub fn has_level(&self, level: Level) -> bool {
        self.causes().any(|it| it.levels().contains(&level))
    }

    fn read(file: &str, text: &str) -> Read<Self> {
        let mut fields = Fields::read(text)?;
        let symptom = Self {
            name: name_of_file(file),
            title: fields.required_field("title")?.label,
            prepare: fields.block("prepare"),
            tickets: fields.blocks("ticket"),
            monitor: fields.required_titled_block("monitor")?,
            trigger: fields.titled_block("trigger")?,
            constraint: fields.required_titled_block("constraint")?,
            retest: fields.required_titled_block("retest")?,
            hint: fields.required_block("hint")?,
        };
        fields.require_no_more().map(|()| symptom)
    }
}
