//! A wizard runs several commands from one dialog. It consists of steps with fields, and a function that
//! returns the next command. As the user types, the commands are validated on a copy of the lab.
//!
//! ```text
//!   entries ──steps()──> fields with their defaults
//!      └─────next()───> a command ──> copy of the lab ──> next() again, until all is done
//!                                        └> refusal: shown beside its field
//! ```
//! The same `next` drives the real lab once the last button is pressed, so the summary shows what will run.
//!
//! A wizard has no rules of its own. It submits and waits by a `Procedure`, as gestures do.

mod address;
pub mod asked;
mod cloud;
mod cluster;
pub mod cluster_address;
mod converged;
pub mod design;
mod disks;
mod dry_run;
mod entries;
mod forced_start;
mod guests;
mod move_storage;
pub mod offer;
mod quorum;
mod role;
mod run;
mod sites;
mod spaces;
#[cfg(test)]
mod tests;
mod upkeep;
mod vms;
mod votes;
mod witness;

use lab_session::Session;
use lab_workbench::procedure;
use lab_world::state::Finding;
use lab_world::{Command, Refusal, World};

pub use converged::Forecast;
pub use dry_run::{DryRun, run_dry};
pub use entries::{Entries, apply_defaults};
pub use lab_workbench::Problem;
pub use run::{Run, Stop, created_object};
pub use votes::Outlook;

pub struct Wizard {
    /// The wizard's name in [`offer`], which holds its title.
    pub name: &'static str,
    /// The label of the final button.
    pub verb: &'static str,
    /// The steps for the current entries. The summary follows them.
    steps: fn(&World, &Entries) -> Vec<Step>,
    /// What to do next, given the commands so far.
    next: fn(&World, &Entries, &[Command]) -> Next,
    /// Whether the wizard ends with a validation report.
    pub reports: bool,
}

/// One page of a wizard.
#[derive(Clone, Debug, PartialEq)]
pub struct Step {
    /// The step's name in the list of steps.
    pub title: &'static str,
    /// Explains the step.
    pub words: String,
    pub fields: Vec<Field>,
    /// A validation report to read below the fields.
    pub report: Vec<Finding>,
    /// What the chosen storage would cost and survive.
    pub designs: Option<design::Designs>,
    /// What the chosen network would guarantee and survive.
    pub forecast: Option<Forecast>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Field {
    /// The name of the field's entry.
    pub name: &'static str,
    pub label: &'static str,
    pub kind: FieldKind,
    /// The answer until another one is given.
    pub default: String,
    pub help: &'static str,
    /// The field is still unanswered, because it has no default or a lesson leaves it to the learner.
    pub is_open: bool,
    /// For a choice of witness, the votes that each option gives.
    pub votes: Vec<Outlook>,
}

/// An option: value and label.
pub type Choice = (String, String);

/// The kind of control.
#[derive(Clone, Debug, PartialEq)]
pub enum FieldKind {
    Text,
    /// One of these.
    Choice(Vec<Choice>),
    /// Any of these; the answer has one line for each.
    Many(Vec<Choice>),
    /// Yes (`true`) or no.
    Check,
}

/// The next action of a running wizard.
#[derive(Clone, Debug, PartialEq)]
enum Todo {
    /// Run this command. A refusal appears at this field, unless its kind points to another.
    Do(&'static str, Command),
    /// Wait for the condition that the text describes.
    Wait(&'static str),
    /// An entry cannot be understood, or an answer is missing.
    Wrong(&'static str, Problem),
    Done,
}

/// What to do next. An invalid entry is the error case, so that `?` can propagate it.
type Next = Result<Todo, Todo>;

/// Every wizard, in the order in which a cluster is built.
pub static ALL: [&Wizard; 30] = [
    &converged::BUILD,
    &converged::ADAPTER,
    &converged::PORT_VLANS,
    &converged::SMB_LIMIT,
    &cluster::VALIDATE,
    &cluster::CREATE,
    &spaces::ENABLE,
    &spaces::VOLUME,
    &quorum::QUORUM,
    &cluster::RENAME,
    &vms::FOLDERS,
    &vms::VM,
    &cluster::MIGRATION,
    &cluster::FILE_SERVER,
    &role::SETTINGS,
    &upkeep::BALANCER,
    &upkeep::UPGRADE,
    &move_storage::MOVE_STORAGE,
    &forced_start::FORCED_START,
    &sites::VM,
    &sites::VOLUME,
    &sites::LINK,
    &guests::CLUSTER,
    &guests::BALANCED,
    &cloud::SET_UP,
    &cloud::STORAGE,
    &cloud::OFFERING,
    &cloud::INSTANCE,
    &cloud::MIGRATE,
    &cloud::SETTING,
];

/// The wizard of this name.
pub fn named(name: &str) -> Option<&'static Wizard> {
    ALL.iter().find(|wizard| wizard.name == name).copied()
}

impl Todo {
    /// Takes the next command of a plan. `field_of` names the field at which its refusal would appear.
    fn of(next: procedure::Next, field_of: impl Fn(&Command) -> &'static str) -> Todo {
        match next {
            procedure::Next::Do(commands) => {
                commands.into_iter().next().map_or(Todo::Done, |it| Todo::Do(field_of(&it), it))
            }
            procedure::Next::Wait(condition) => Todo::Wait(condition),
            procedure::Next::Done => Todo::Done,
        }
    }
}

impl Wizard {
    /// What to do next, given the commands so far.
    fn todo(&self, world: &World, entries: &Entries, done: &[Command]) -> Todo {
        let world = self.in_focus(world, entries);
        match (self.next)(&world, entries, done).unwrap_or_else(|wrong| wrong) {
            Todo::Do(field, command) if world.cluster_named_by(&command).is_none() => {
                Todo::Do(field, world.address(command))
            }
            other => other,
        }
    }

    /// Among several clusters, the first step names the one that changes.
    fn steps_for(&self, world: &World, entries: &Entries) -> Vec<Step> {
        let world = self.in_focus(world, entries);
        let mut steps = (self.steps)(&world, entries);
        let cluster = world.cluster().filter(|_| world.clusters.len() > 1 && self.is_for_one_cluster());
        if let Some((first, cluster)) = steps.first_mut().zip(cluster) {
            first.words.insert_str(
                0,
                &format!(
                    "This wizard changes {}. To change another cluster, select it first. ",
                    cluster.name
                ),
            );
        }
        steps
    }

    fn is_for_one_cluster(&self) -> bool {
        cluster::CLUSTER_SCOPED.iter().any(|wizard| wizard.name == self.name)
    }

    /// A wizard that changes a cluster changes the one that it was opened on.
    fn in_focus<'a>(&self, world: &'a World, entries: &Entries) -> std::borrow::Cow<'a, World> {
        world.about(
            entries.about.filter(|_| self.is_for_one_cluster()).and_then(|object| object.cluster(world)),
        )
    }

    /// Why the wizard cannot succeed with any entries: the cluster's version lacks its subject, a required
    /// choice has no options, or its first command needs a cluster or a cloud.
    pub fn obstacle(&self, session: &Session) -> Option<Problem> {
        let world = session.world();
        if let Some(version) = offer::version_without(self.name, world) {
            return Some(Problem::new(
                format!("A {version} cluster does not have this feature."),
                "Use a newer version.",
            ));
        }
        let (steps, entries) = apply_defaults(self, world, &Entries::about(None));
        match self.todo(world, &entries, &[]) {
            Todo::Do(_, command) => {
                let refusal = session.admit(&command).err()?;
                [Refusal::NoCluster, Refusal::NoHosts, lab_cloud::Denial::NoServer.into()]
                    .contains(&refusal)
                    .then(|| Problem::from(&refusal))
            }
            Todo::Wrong(name, problem) => {
                let field = steps.iter().flat_map(|step| &step.fields).find(|field| field.name == name);
                let is_empty = match field.map(|field| &field.kind) {
                    Some(FieldKind::Choice(choices) | FieldKind::Many(choices)) => choices.is_empty(),
                    Some(FieldKind::Text | FieldKind::Check) | None => false,
                };
                is_empty.then_some(problem)
            }
            Todo::Wait(_) | Todo::Done => None,
        }
    }

    pub fn title(&self) -> &'static str {
        offer::request(self.name, None).map_or("", |request| request.title)
    }
}

impl Step {
    fn new(title: &'static str, words: impl Into<String>, fields: Vec<Field>) -> Step {
        Step { title, words: words.into(), fields, report: Vec::new(), designs: None, forecast: None }
    }
}

impl Field {
    fn new(name: &'static str, label: &'static str, kind: FieldKind, default: impl Into<String>) -> Field {
        Field { name, label, kind, default: default.into(), help: "", is_open: false, votes: Vec::new() }
    }

    fn text(name: &'static str, label: &'static str, default: impl ToString) -> Field {
        Field::new(name, label, FieldKind::Text, default.to_string())
    }

    fn check(name: &'static str, label: &'static str, default: bool) -> Field {
        Field::new(name, label, FieldKind::Check, default.to_string())
    }

    /// The first choice is the default unless `default` is among them.
    fn choice(name: &'static str, label: &'static str, choices: Vec<Choice>, default: String) -> Field {
        let known = choices.iter().any(|(value, _)| *value == default);
        let default = if known { default } else { choices.first().map(|c| c.0.clone()).unwrap_or_default() };
        Field::new(name, label, FieldKind::Choice(choices), default)
    }

    /// A choice among numbers that have names. A present value without a name is offered too.
    fn numbered(name: &'static str, label: &'static str, all: &[(u32, &str)], present: u32) -> Field {
        let mut choices: Vec<Choice> =
            all.iter().map(|(value, words)| entries::numeric_choice(*value, *words)).collect();
        if all.iter().all(|(value, _)| *value != present) {
            choices.push(entries::numeric_choice(present, present.to_string()));
        }
        Field::choice(name, label, choices, present.to_string())
    }

    /// All choices are ticked unless `default` lists some.
    fn many(name: &'static str, label: &'static str, choices: Vec<Choice>, default: Option<String>) -> Field {
        let all = || choices.iter().map(|(value, _)| value.as_str()).collect::<Vec<_>>().join("\n");
        let default = default.unwrap_or_else(all);
        Field::new(name, label, FieldKind::Many(choices), default)
    }

    fn help(self, help: &'static str) -> Field {
        Field { help, ..self }
    }
}
