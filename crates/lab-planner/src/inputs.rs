//! Where each input of a plan comes from. An answer states the assumed inputs that decide it, and is not given if it
//! needs an unknown one.

use lab_text::{abridged_list, listed};

use crate::options::{Field, field};
use crate::planning::Study;
use crate::report::assumed_phrase;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Origin {
    /// An option sets it.
    Given,
    /// The files or the lab have it.
    Read,
    /// It has its default.
    #[default]
    Assumed,
    /// The files lack it, and no default could be trusted.
    Unknown,
}

/// A default that an answer rests on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Assumption {
    pub field: &'static Field,
    pub value: String,
    /// Such as `20 min to install updates`.
    phrase: String,
}

/// An unknown size that some answers wait for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Missing {
    /// The field that gives it.
    pub field: &'static Field,
    pub sentence: String,
}

impl Missing {
    /// The sentence, and the option of the command line that gives the size.
    pub fn with_option(&self) -> String {
        format!(
            "{} Give it to wolfpack plan, as in --{} {}.",
            self.sentence, self.field.key, self.field.example
        )
    }
}

/// The inputs without which no answer about memory can be given.
pub(crate) const MEMORY_INPUTS: [&str; 2] = ["memory", "vm-memory"];

impl Study {
    pub(crate) fn origin(&self, key: &str) -> Origin {
        self.source.origin(key, &self.options)
    }

    pub(crate) fn knows_memory(&self) -> bool {
        self.source.knows_memory(&self.options)
    }

    /// Those of these inputs that are assumed, and that apply to the cluster.
    pub(crate) fn assumed_among(&self, keys: &[&str]) -> Vec<Assumption> {
        let assumed = keys.iter().filter(|key| self.origin(key) == Origin::Assumed);
        let assumption = |key: &&str| {
            let (field, value) = (field(key)?, self.cluster.show(key)?);
            Some(Assumption { field, phrase: assumed_phrase(field, &value, &self.cluster), value })
        };
        assumed.filter_map(assumption).collect()
    }

    pub(crate) fn missing(&self) -> Vec<Missing> {
        let notes = &self.source.notes;
        let hosts = abridged_list(&notes.unsized_hosts);
        let all = [
            (
                "memory",
                format!(
                    "The files do not give the memory of {hosts}, so the plan needs one size for all hosts."
                ),
            ),
            ("vm-memory", "The files do not give the memory of every VM.".into()),
            (
                "disk-size",
                "The files do not give the disk size of every VM, so the initial copy cannot be timed."
                    .into(),
            ),
        ];
        let needs_copy =
            self.cluster.site.is_replicated() && self.cluster.site.protection != notes.site.protection;
        let is_missing =
            |key: &str| self.origin(key) == Origin::Unknown && (key != "disk-size" || needs_copy);
        let unknown = all.into_iter().filter(|(key, _)| is_missing(key));
        unknown.filter_map(|(key, sentence)| Some(Missing { field: field(key)?, sentence })).collect()
    }
}

/// One line for the assumptions of an answer; `None` if it has none.
pub fn assumed_line(assumed: &[Assumption]) -> Option<String> {
    let phrases = Vec::from_iter(assumed.iter().map(|it| it.phrase.clone()));
    (!phrases.is_empty()).then(|| format!("Assumed: {}.", listed(&phrases, "")))
}
