//! A wizard's entries, and their parsing.

use lab_units::{BitsPerSec, Bytes, HostId, Name};
use lab_view::hardware::is_only_switch;
use lab_view::object::ObjectRef;
use lab_workbench::fields;
use lab_world::World;

use super::{Choice, Field, FieldKind, Problem, Step, Todo, Wizard};

/// Answers by the names of their fields; where none was given, the default.
#[derive(Clone, Debug, PartialEq, Default)]
pub struct Entries {
    /// The object the wizard was opened on.
    pub about: Option<ObjectRef>,
    answers: Vec<(&'static str, String)>,
}

/// The steps of a wizard and its entries, completed with the defaults of the fields that were not touched.
pub fn apply_defaults(wizard: &Wizard, world: &World, entered: &Entries) -> (Vec<Step>, Entries) {
    let mut entries = Entries::about(entered.about);
    // A field's value determines the later fields and their defaults.
    loop {
        let steps = wizard.steps_for(world, &entries);
        let mut fields = steps.iter().flat_map(|step| &step.fields);
        match fields.find(|field| entries.answer(field.name).is_none()) {
            Some(field) => {
                entries.answers.push((field.name, valid_or_default(field, entered.answer(field.name))))
            }
            None => return (steps, entries),
        }
    }
}

/// The given answer if it is still valid, or else the default.
fn valid_or_default(field: &Field, entered: Option<&str>) -> String {
    let is_choice = |choices: &[Choice], answer: &str| choices.iter().any(|(value, _)| value == answer);
    match (&field.kind, entered) {
        (FieldKind::Choice(choices), Some(answer)) if !is_choice(choices, answer) => field.default.clone(),
        (FieldKind::Many(choices), Some(answers)) => {
            answers.lines().filter(|answer| is_choice(choices, answer)).collect::<Vec<_>>().join("\n")
        }
        (_, Some(answer)) => answer.to_owned(),
        (_, None) => field.default.clone(),
    }
}

impl Entries {
    /// No answers yet.
    pub fn about(about: Option<ObjectRef>) -> Entries {
        Entries { about, answers: Vec::new() }
    }

    /// Whether a field was touched.
    pub fn has(&self, name: &str) -> bool {
        self.answer(name).is_some()
    }

    /// The number of the object that the wizard was opened on, if it is of this kind (`host`, `lun`, …).
    pub(crate) fn subject_id(&self, kind: &str) -> String {
        let key = self.about.map(ObjectRef::key).unwrap_or_default();
        let number = key.strip_prefix(kind).and_then(|rest| rest.strip_prefix('-'));
        number.unwrap_or_default().to_owned()
    }

    pub(super) fn answer(&self, name: &str) -> Option<&str> {
        self.answers.iter().find(|(field, _)| *field == name).map(|(_, answer)| answer.as_str())
    }

    /// The same with another answer.
    pub fn with(mut self, name: &'static str, answer: String) -> Entries {
        self.answers.retain(|(field, _)| *field != name);
        self.answers.push((name, answer));
        self
    }

    /// A field's text; empty if there is no such field.
    pub fn text(&self, name: &str) -> &str {
        self.answer(name).unwrap_or_default()
    }

    /// A name, without the blanks around it.
    pub(crate) fn name(&self, name: &str) -> Name {
        self.text(name).trim().into()
    }

    /// Whether a box is ticked.
    pub(crate) fn is(&self, name: &str) -> bool {
        self.text(name) == "true"
    }

    /// The number of the object that was chosen.
    pub(crate) fn number(&self, name: &str) -> Option<u32> {
        self.text(name).parse().ok()
    }

    /// The numbers of the objects that were ticked, in the order of the list.
    pub(crate) fn numbers(&self, name: &str) -> Vec<u32> {
        self.text(name).lines().filter_map(|line| line.parse().ok()).collect()
    }

    /// The hosts that were ticked.
    pub(crate) fn hosts(&self) -> Vec<HostId> {
        self.numbers("hosts").into_iter().map(HostId).collect()
    }

    /// The same, for a wizard that needs at least one.
    pub(crate) fn some_hosts(&self) -> Result<Vec<HostId>, Todo> {
        Some(self.hosts())
            .filter(|it| !it.is_empty())
            .ok_or_else(|| Todo::Wrong("hosts", (&lab_world::Refusal::NoHosts).into()))
    }

    pub(crate) fn size(&self, name: &'static str) -> Result<Bytes, Todo> {
        fields::size(self.text(name)).map_err(|problem| Todo::Wrong(name, problem))
    }

    pub(crate) fn rate(&self, name: &'static str) -> Result<BitsPerSec, Todo> {
        fields::rate(self.text(name)).map_err(|problem| Todo::Wrong(name, problem))
    }

    /// Parses a whole number.
    pub(crate) fn whole_number(&self, name: &'static str) -> Result<u32, Todo> {
        self.text(name).trim().parse().map_err(|_| self.invalid(name, "a whole number"))
    }

    /// The words are those of the console for a parameter that cannot be converted.
    pub(crate) fn invalid(&self, name: &'static str, wanted: &str) -> Todo {
        Todo::Wrong(name, fields::invalid(self.text(name), wanted))
    }
}

/// For a list without options.
pub(super) fn none_to_choose(field: &'static str, what: &str) -> Todo {
    Todo::Wrong(field, Problem::new(format!("There is no {what} to choose."), "Add one first."))
}

/// Objects as choices: number and name.
pub(crate) fn choices<'a, I: Into<u32>>(objects: impl Iterator<Item = (I, &'a Name)>) -> Vec<Choice> {
    objects.map(|(id, name)| (id.into().to_string(), name.to_string())).collect()
}

/// Networks for addresses, or fabrics for host bus adapters, as choices.
pub(crate) fn network_choices(world: &World, is_fabric: bool) -> Vec<Choice> {
    let has_only_members = |id| {
        is_only_switch(world, id) && !world.nics.values().any(|nic| nic.network == id && nic.has_address())
    };
    let fit = world
        .networks
        .iter()
        .filter(|(id, network)| network.fabric.is_some() == is_fabric && !has_only_members(*id));
    choices(fit.map(|(id, network)| (id, &network.name)))
}

pub(super) fn vm_choices(world: &World) -> Vec<Choice> {
    world.vms.ids().map(|id| numeric_choice(id, ObjectRef::Vm(id).title(world))).collect()
}

pub(crate) fn host_choices(world: &World) -> Vec<Choice> {
    world.hosts.iter().map(|(id, host)| (id.0.to_string(), host.name.to_string())).collect()
}

/// A list of hosts. The selected host is ticked by default, or else all are.
pub(super) fn hosts_field(world: &World, entries: &Entries, label: &'static str) -> Field {
    let hosts = host_choices(world);
    let default = Some(entries.subject_id("host")).filter(|id| hosts.iter().any(|(host, _)| host == id));
    Field::many("hosts", label, hosts, default)
}

/// An option with a numeric value.
pub(super) fn numeric_choice(value: impl Into<u32>, label: impl Into<String>) -> Choice {
    (value.into().to_string(), label.into())
}
