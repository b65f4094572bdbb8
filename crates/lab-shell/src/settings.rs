//! The table of settings in the console: values for scripts, and the remarks on settings that have no effect.

use lab_cluster::settings::{Definition, Effect, SettingValue};
use lab_session::Session;

use crate::value::Value;

pub(crate) fn script_value(value: SettingValue<'_>) -> Value {
    match value {
        SettingValue::Text(text) => text.into(),
        SettingValue::Flag(is) => is.into(),
        SettingValue::Number(number) => number.into(),
    }
}

/// What the console says after a command that has set something which the simulation ignores.
pub(crate) enum Remark {
    Warning(String),
    Gap(String),
}

/// The hint of a [`Remark::Gap`].
pub(crate) const GAP_HINT: &str = "On Windows, it can change the result.";

/// The remark on the command that was just accepted. A warning comes only once in a run.
pub(crate) fn stored_only_remark(session: &Session) -> Option<Remark> {
    let (last, earlier) = session.journal().split_last()?;
    let (row, value) = last.command.stored_setting()?;
    let (name, owner) = (row.name, row.owner.in_words());
    let words = || format!("The setting {name} of {owner} is stored only: the simulation ignores it.");
    let is_same = |(other, _): (&Definition, _)| (other.owner, other.name) == (row.owner, row.name);
    match row.effect {
        Effect::Simulated | Effect::Label => None,
        Effect::StoredOnly => {
            let is_first = !earlier.iter().any(|entry| entry.command.stored_setting().is_some_and(is_same));
            is_first.then(|| Remark::Warning(words()))
        }
        Effect::Gap => {
            let version = session.world().database().map_or(row.since, |database| database.version);
            (row.read(value, version) != row.read(None, version)).then(|| Remark::Gap(words()))
        }
    }
}
