//! Describes each event once: its stable name and fields, its sentence, and the rule behind it.
//!
//! A sentence is a template. `{vm}` stands for the field `vm`, and `{who}` for the reporter. It is filled in only when
//! somebody reads it, because most readers of the log want the fields alone.

pub mod cloud;
mod cluster;
pub(crate) mod decision;
mod edit;
mod events;
mod guest;
pub(crate) mod hardware;
pub(crate) mod networks;
pub(crate) mod sites;
pub mod spaces;
mod upkeep;
pub(crate) mod value;

use lab_units::Name;
use lab_world::{Event, World};

use crate::record::Entry;
use value::Value;

/// The record, the sentence and the rule of one event.
pub struct Description<'a> {
    world: &'a World,
    pub(crate) entry: Entry,
    /// Values that the sentence and the rule need, but that are not part of the stable record.
    details: Vec<(&'static str, String)>,
    sentence: &'static str,
    /// A citation, and the part of its rule that applied.
    rule: Option<(&'static str, &'static str)>,
}

/// Describes an event. `world` must be focused on the event's cluster.
pub fn describe<'a>(world: &'a World, event: &Event) -> Description<'a> {
    let plain = events::describe(world, event);
    match crate::converged::hooks_for(world) {
        Some(hooks) => (hooks.reword)(plain, event),
        None => plain,
    }
}

impl<'a> Description<'a> {
    fn new(world: &'a World, name: &'static str) -> Self {
        let entry = Entry { who: "lab".into(), name, fields: Vec::new() };
        Self { world, entry, details: Vec::new(), sentence: "", rule: None }
    }

    /// Sets the reporter.
    fn by(mut self, who: &dyn Value) -> Self {
        self.entry.who = Name::from(who.text(self.world));
        self
    }

    /// Adds a field to the stable record.
    fn field(mut self, key: &'static str, value: &dyn Value) -> Self {
        self.entry.fields.push((key, value.text(self.world)));
        self
    }

    /// Adds a value that only the templates use.
    pub fn detail(mut self, key: &'static str, value: &dyn Value) -> Self {
        self.details.push((key, value.text(self.world)));
        self
    }

    /// Sets the template of the sentence.
    pub fn text(self, sentence: &'static str) -> Self {
        Self { sentence, ..self }
    }

    /// Chooses the template by a condition.
    fn text_either(self, condition: bool, if_true: &'static str, if_false: &'static str) -> Self {
        self.text(if condition { if_true } else { if_false })
    }

    /// Sets a sentence that is already complete.
    fn verbatim(self, text: &dyn Value) -> Self {
        self.detail("text", text).text("{text}")
    }

    /// Sets the rule that applied.
    pub fn rule(self, citation: &'static str, template: &'static str) -> Self {
        Self { rule: Some((citation, template)), ..self }
    }

    pub fn sentence(&self) -> String {
        self.fill(self.sentence)
    }

    pub fn citation(&self) -> Option<&'static str> {
        self.rule.map(|(citation, _)| citation)
    }

    pub fn rule_text(&self) -> Option<String> {
        self.rule.map(|(_, template)| self.fill(template))
    }

    /// Makes a single pass, so that braces in a name that the user chose stay as they are.
    fn fill(&self, template: &str) -> String {
        let mut parts = template.split('{');
        let mut text = parts.next().unwrap_or_default().to_owned();
        for (key, rest) in parts.filter_map(|part| part.split_once('}')) {
            let value = self.value_of(key);
            text.push_str(if value == "?" { "(deleted)" } else { value });
            text.push_str(rest);
        }
        text
    }

    fn value_of(&self, key: &str) -> &str {
        let found = self.details.iter().chain(&self.entry.fields).find(|(known, _)| *known == key);
        debug_assert!(found.is_some() || key == "who", "{} has no value {key}", self.entry.name);
        found.map_or(self.entry.who.as_str(), |(_, value)| value)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn braces_in_a_name_are_not_treated_as_placeholders() {
        let world = World::new(0);
        let event =
            Description::new(&world, "Test").field("vm", &"{who}").text("{vm} is known to the {who}.");
        assert_eq!(event.sentence(), "{who} is known to the lab.");
    }
}
