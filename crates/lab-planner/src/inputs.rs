//! Where each input of a plan comes from. An answer states the assumed inputs that decide it, and is not given if it
//! needs an unknown one.

use crate::options::{Field, field};
use crate::planning::Study;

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
        format!("{} Add an option such as --{} {}.", self.sentence, self.field.key, self.field.example)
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
        assumed
            .filter_map(|key| Some(Assumption { field: field(key)?, value: self.cluster.show(key)? }))
            .collect()
    }

    pub(crate) fn missing(&self) -> Vec<Missing> {
        let all = [
            ("memory", "The files do not give the memory of every host."),
            ("vm-memory", "The files do not give the memory of every VM."),
            (
                "disk-size",
                "The files do not give the disk size of every VM, so the initial copy cannot be timed.",
            ),
        ];
        let applies = |key: &str| key != "disk-size" || self.cluster.site.is_replicated();
        let unknown = all.into_iter().filter(|(key, _)| applies(key) && self.origin(key) == Origin::Unknown);
        unknown
            .filter_map(|(key, sentence)| Some(Missing { field: field(key)?, sentence: sentence.into() }))
            .collect()
    }
}

/// One line for the assumptions of an answer; `None` if it has none.
pub fn assumed_line(assumed: &[Assumption]) -> Option<String> {
    let pairs = Vec::from_iter(assumed.iter().map(|it| format!("{}: {}", it.field.label, it.value)));
    (!pairs.is_empty()).then(|| format!("Assumed – {}.", pairs.join("; ")))
}
