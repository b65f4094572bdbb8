//! The learner's record of first tries, as this browser stores it.

use lab_incident::readiness::{Record, Try};

use crate::platform::storage;

const KEY: &str = "on-call";

pub(super) fn load() -> Record {
    Record::read(&storage::load(KEY).unwrap_or_default())
}

pub(super) fn add(new: Try) {
    let mut record = load();
    record.add(new);
    // The autosave has told the learner if storage is full.
    let _ = storage::save(KEY, &record.text());
}

/// A number that nobody can foresee, for choosing an incident.
pub(super) fn chance() -> u64 {
    (js_sys::Math::random() * f64::from(u32::MAX)) as u64
}
