//! The assumed values of a plan, grouped so that thousands of VMs take a few lines.

use std::collections::{BTreeMap, BTreeSet};

use lab_text::abridged_list;

use super::{Entry, Origin, Plan};

/// A value that is assumed for one or more objects, for one reason.
#[derive(Clone, Debug, PartialEq)]
pub struct Assumption {
    /// Such as Memory.
    pub label: &'static str,
    /// The names of the objects, abridged.
    pub things: String,
    /// The values that they got, abridged.
    pub values: String,
    pub why: String,
    /// It is a made-up size.
    pub(crate) is_unknown: bool,
}

impl Plan {
    /// In the order of the entries.
    pub fn assumptions(&self) -> Vec<Assumption> {
        let (mut groups, mut indices) = (Vec::<(&str, Vec<&Entry>)>::new(), BTreeMap::new());
        for entry in &self.entries {
            let Origin::Assumed(why) = &entry.origin else { continue };
            let index = *indices.entry((why, entry.label)).or_insert(groups.len());
            match groups.get_mut(index) {
                Some((_, entries)) => entries.push(entry),
                None => groups.push((why, vec![entry])),
            }
        }
        let assumption = |(why, entries): (&str, Vec<&Entry>)| Assumption {
            label: entries[0].label,
            things: abridged_list(entries.iter().map(|entry| &entry.thing)),
            values: abridged_list(entries.iter().map(|entry| &entry.value).collect::<BTreeSet<_>>()),
            why: why.into(),
            is_unknown: entries.iter().any(|entry| entry.is_unknown()),
        };
        groups.into_iter().map(assumption).collect()
    }
}
