//! One learner's attempt at an incident. The caller holds the lab, and runs the learner's lines in a blind console.

use std::cell::{OnceCell, RefCell};
use std::rc::Rc;

use lab_kernel::SimTime;
use lab_session::Session;
use lab_shell::ticket::{NamedCause, SharedTicket, Ticket};
use lab_shell::{Item, Shell};
use lab_world::World;

use super::{Incident, Request, day_and_time};
use crate::format::lesson::{Lesson, LessonError, Text};
use crate::format::markup::{self, Block, plain};
use crate::judge::allowance::Edition;
use crate::judge::check::Checker;
use crate::judge::console::{Console, require_clean};

pub struct Night {
    pub lesson: Rc<Lesson>,
    /// The ticket's subject.
    pub subject: String,
    /// The ticket's text, in [`markup`].
    pub text: String,
    pub ticket: SharedTicket,
    pub is_closed: bool,
    /// The learner had seen the post-mortem of this incident before.
    pub is_retry: bool,
    console: Console,
    /// The lab when the ticket opens, with the commands that led there.
    pub(super) built: Session,
    /// The same without them.
    pub(super) start: Session,
    reference: OnceCell<Work>,
}

/// What somebody did during the night.
#[derive(Clone)]
pub(super) struct Work {
    pub(super) lab: Session,
    pub(super) requests: Vec<Request>,
}

/// The evidence of an incident, in a form that can be looked for in any lab.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sighting {
    pub script: String,
    shows: String,
    lacks: String,
}

impl Sighting {
    /// What a blind console prints for its script.
    pub fn output_in(&self, lab: &Session) -> String {
        let mut shell = Shell::new();
        shell.set_blind(true);
        shell.set_width(100);
        let mut outcome = shell.run(&self.script, &mut lab.clone());
        // They are about the lab's limits, and no evidence.
        outcome.items.retain(|item| !matches!(item, Item::Warning(_)));
        outcome.lines().join("\n").trim_matches('\n').to_owned()
    }

    /// Case and spacing do not count, because tables are aligned and wrapped.
    pub fn is_in(&self, output: &str) -> bool {
        let squeezed = |text: &str| text.to_lowercase().split_whitespace().collect::<Vec<_>>().join(" ");
        let output = squeezed(output);
        let is_there = |line: &str| output.contains(&squeezed(line));
        self.shows.lines().all(is_there) && !self.lacks.lines().any(is_there)
    }
}

impl Night {
    /// Opens the ticket. A diagnosis can name the `known` causes, and those that the incident itself names.
    ///
    /// # Errors
    /// When the lesson is no incident, or its start fails.
    pub fn begin(lesson: Rc<Lesson>, known: &[NamedCause]) -> Result<(Self, Session), LessonError> {
        let step = &lesson.steps[0];
        let (Some(_), Some(start)) = (&lesson.incident, &step.start) else {
            return Err(LessonError::new(1, "kind", "This is a lesson, not an incident."));
        };
        let (console, built) = Console::start(&lesson, start, 1, Edition::Current, None)?;
        let mut night = Self {
            lesson: lesson.clone(),
            subject: String::new(),
            text: String::new(),
            ticket: SharedTicket::default(),
            is_closed: false,
            is_retry: false,
            console,
            start: built.frozen(),
            built,
            reference: OnceCell::new(),
        };
        (night.subject, night.text) =
            (night.fill(&step.title)?, night.fill(&step.texts[0])?.trim().to_owned());
        let hints = step.hints.iter().map(|hint| night.fill(hint)).collect::<Result<_, _>>()?;
        let (causes, targets) = (night.causes(known), targets(night.start.world()));
        night.ticket.replace(Ticket {
            text: night.plain_ticket(),
            causes,
            targets,
            hints,
            ..Ticket::default()
        });
        let lab = night.start.clone();
        Ok((night, lab))
    }

    pub fn incident(&self) -> &Incident {
        self.lesson.incident.as_ref().expect("a night begins only with an incident")
    }

    /// The lab as it is when the ticket opens.
    pub fn start(&self) -> &Session {
        &self.start
    }

    pub fn opened(&self) -> SimTime {
        self.start.now()
    }

    /// Makes a console that of the learner.
    pub fn equip(&self, shell: &mut Shell) {
        shell.set_blind(true);
        shell.set_ticket(Some(self.ticket.clone()));
    }

    /// What monitoring says about the symptom; `None` if it is gone.
    ///
    /// # Errors
    /// When the incident's check has a mistake.
    pub fn alert(&self, lab: &Session) -> Result<Option<String>, LessonError> {
        (!self.is_healthy(lab)?).then(|| self.fill(&self.lesson.steps[0].checks[0].title)).transpose()
    }

    pub(super) fn is_healthy(&self, lab: &Session) -> Result<bool, LessonError> {
        self.holds(&self.lesson.steps[0].checks[0].test, lab)
    }

    pub(super) fn holds(&self, test: &Text, lab: &Session) -> Result<bool, LessonError> {
        Ok(self.checker(lab).test(test)?.is_ok())
    }

    pub(super) fn checker<'a>(&'a self, lab: &'a Session) -> Checker<'a> {
        self.console.reset_budget();
        Checker::new(&self.console, Edition::Current, &self.start, lab, "")
    }

    /// Live values are those of the moment when the ticket opens.
    pub(super) fn fill(&self, text: &Text) -> Result<String, LessonError> {
        Ok(self.checker(&self.start).fill(text)?.text)
    }

    /// The places that a right diagnosis may name, the best first.
    ///
    /// # Errors
    /// When a live value has a mistake.
    pub fn right_targets(&self) -> Result<Vec<String>, LessonError> {
        Ok(self.fill(&self.incident().targets)?.split(',').map(|it| it.trim().to_owned()).collect())
    }

    /// The script that repairs and diagnoses.
    ///
    /// # Errors
    /// When a live value has a mistake.
    pub fn solution(&self) -> Result<String, LessonError> {
        self.fill(&self.lesson.steps[0].solution.clone().unwrap_or_default())
    }

    /// # Errors
    /// When a live value has a mistake.
    pub fn sighting(&self) -> Result<Sighting, LessonError> {
        let evidence = &self.incident().evidence;
        let [script, shows, lacks] =
            [&evidence.look, &evidence.shows, &evidence.lacks].map(|it| self.fill(it));
        Ok(Sighting { script: script?, shows: shows?, lacks: lacks? })
    }

    /// A look at this incident with the script of another cause. It expects nothing of the output.
    ///
    /// # Errors
    /// When a live value has a mistake.
    pub fn sighting_by(&self, script: &str) -> Result<Sighting, LessonError> {
        Ok(Sighting { script: self.fill(&Text::at(1, script))?, shows: String::new(), lacks: String::new() })
    }

    /// The lab after the reference repair.
    ///
    /// # Errors
    /// When that script fails in a blind console.
    pub fn repaired(&self) -> Result<&Session, LessonError> {
        Ok(&self.reference()?.lab)
    }

    pub(super) fn reference(&self) -> Result<&Work, LessonError> {
        if let Some(work) = self.reference.get() {
            return Ok(work);
        }
        let ticket = Rc::new(RefCell::new(Ticket { requests: Vec::new(), ..self.ticket.borrow().clone() }));
        let line = self.lesson.steps[0].solution.as_ref().map_or(1, |it| it.line);
        let (script, mut lab) = (Text::at(line, &self.solution()?), self.start.clone());
        let outcome = Console::on_call(ticket.clone()).run("repair", &script, &mut lab)?;
        require_clean("repair", &script, &outcome)?;
        Ok(self.reference.get_or_init(|| Work { lab, requests: ticket.take().requests }))
    }

    pub(super) fn own_work(&self, lab: &Session) -> Work {
        Work { lab: lab.clone(), requests: self.ticket.borrow().requests.clone() }
    }

    /// In the order of their titles, which tells nothing about this incident.
    fn causes(&self, known: &[NamedCause]) -> Vec<NamedCause> {
        let (incident, mut all) = (self.incident(), known.to_vec());
        for own in incident.look_alikes.iter().map(|it| &it.cause).chain([&incident.cause]) {
            all.retain(|it| it.name != own.name);
            all.push(NamedCause { name: own.name.clone(), title: own.title.clone() });
        }
        all.sort_by(|one, other| one.title.cmp(&other.title));
        all
    }

    fn plain_ticket(&self) -> String {
        let block = |block| match block {
            Block::Paragraph(text) | Block::Code(text) => plain(&text),
            Block::List(items, _) => {
                Vec::from_iter(items.iter().map(|it| format!("  {}", plain(it)))).join("\n")
            }
        };
        let head = format!("{}, opened {}: {}", self.lesson.title, day_and_time(self.opened()), self.subject);
        [head]
            .into_iter()
            .chain(markup::blocks(&self.text).into_iter().map(block))
            .collect::<Vec<_>>()
            .join("\n\n")
    }
}

/// Everything that a diagnosis can name.
fn targets(world: &World) -> Vec<String> {
    let hosts = world.hosts.values().map(|it| &it.name);
    let vms = world.vms.values().map(|it| &it.name);
    let disks = world.clusters.values().flat_map(|it| it.disks.values());
    let networks = world.networks.values().map(|it| &it.name);
    let arrays = world.arrays.iter().filter(|it| !world.is_hidden_array(it.0)).map(|it| &it.1.name);
    let clusters = world.clusters.values().map(|it| &it.name);
    let named = clusters.chain(hosts).chain(vms).chain(disks).chain(networks).chain(arrays);
    // Also without one, because the list must not tell that it is missing.
    named.map(ToString::to_string).chain(["Witness".to_owned()]).collect()
}
