//! The first step of a lesson, worked out in advance, so that the page can show it before the interpreter has arrived.
//!
//! An opening comes from anyone's link and may be stale, so it is only ever shown; see [`Preview`](crate::Preview).
//!
//! The interpreter is the largest download, so a first visit does not wait for it. The build writes an opening for each
//! variant of the course, and packing a lesson adds one to its link. A browser skips the preview if it has a stored
//! attempt, or has saved the site for offline use.

use std::rc::Rc;

use lab_session::Session;
use lab_session::link::{MAX_TEXT, lesson as link};
use lab_world::Command;
use lab_world::preset::Preset;
use serde::{Deserialize, Serialize};

use crate::judge::allowance::Edition;
use crate::saved::Extra;
use crate::{Attempt, Lesson, LessonError, Phase, Question, Saved};

/// The most characters that a QR code holds.
const QR_CODE: usize = 2_953;

/// One variant's start and buttons as commands, and its first texts with their live values. The field order is the
/// format.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Opening {
    /// The title of the lesson.
    pub title: String,
    /// Its number in the course, if the course's address opens it.
    pub number: Option<usize>,
    /// The panels that are open at first.
    pub panels: Vec<String>,
    pub hidden_layers: Vec<String>,
    /// How many times faster than real time the first step runs.
    pub speed: u32,
    pub(crate) steps: usize,
    pub(crate) step_title: String,
    pub(crate) step_panels: Vec<String>,
    /// The run that builds the lab.
    pub(crate) start: Vec<u8>,
    pub(crate) question: Option<PreparedQuestion>,
    /// `None` if the right answer ends the step.
    pub(crate) task: Option<PreparedTask>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct PreparedQuestion {
    /// The text above it.
    pub(crate) text: String,
    pub(crate) asks: String,
    pub(crate) choices: Vec<(String, String)>,
    pub(crate) right: usize,
    pub(crate) points: u32,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct PreparedTask {
    pub(crate) text: String,
    /// The label, and the run that a press makes of the untouched start. A button that only prints has none.
    pub(crate) buttons: Vec<(String, Option<Vec<u8>>)>,
    /// The fields of each [`Goal`](crate::Goal) at the start.
    pub(crate) goals: Vec<(String, u32, bool, String)>,
    pub(crate) has_hint: bool,
}

impl Opening {
    /// `None` for an exam, if the first step is passed before anything is done, or if its start is too large for a link.
    ///
    /// # Errors
    /// When the variant does not start.
    pub fn prepare(lesson: &Rc<Lesson>, variant: u32) -> Result<Option<Self>, LessonError> {
        if lesson.is_exam || lesson.begins_blind() {
            return Ok(None);
        }
        let (mut attempt, built) = Attempt::build(lesson.clone(), variant, Edition::Current)?;
        let lab = attempt.step_start.clone();
        let first = attempt.look(&lab, "")?;
        let question = first.question.map(|Question { asks, choices, right }| PreparedQuestion {
            text: first.text,
            asks,
            choices,
            right,
            points: attempt.step().question_points,
        });
        question.iter().for_each(|question| attempt.pick(question.right));
        let task = prepare_task(&mut attempt, &lab)?;
        let is_open = task.is_some() || question.is_some() && attempt.step().checks.is_empty();
        let names = |names: &[&str]| names.iter().map(|name| (*name).to_owned()).collect();
        Ok(link::so_far(&built).ok().filter(|_| is_open).map(|start| Self {
            title: lesson.title.clone(),
            number: None,
            panels: names(&lesson.panels),
            hidden_layers: names(&lesson.hidden_layers),
            speed: attempt.speed(),
            steps: lesson.steps.len(),
            step_title: first.title,
            step_panels: names(&attempt.step().panels),
            start,
            question,
            task,
        }))
    }

    /// [`Lesson::link`] with the opening inside, unless only the link without it fits into a QR code. `site` is the
    /// address that precedes the link.
    ///
    /// # Errors
    /// When the variant does not start, or the lesson is too large for a link.
    pub fn link(lesson: &Rc<Lesson>, variant: u32, site: &str) -> Result<String, LessonError> {
        let plain = lesson.link(variant)?;
        let room = QR_CODE.checked_sub(site.len()).filter(|room| plain.len() <= *room).unwrap_or(MAX_TEXT);
        let link = Self::prepare(lesson, variant)?.and_then(|opening| {
            let extras = vec![Extra::Opening(opening.bytes())];
            Saved { extras, ..Saved::fresh(lesson, variant) }.link().ok()
        });
        Ok(link.filter(|link| link.len() <= room).unwrap_or(plain))
    }

    /// The opening inside a link that nobody has begun.
    pub fn of(saved: &Saved) -> Option<Self> {
        let read = |extra: &Extra| match extra {
            Extra::Opening(bytes) => Self::from_bytes(bytes),
            _ => None,
        };
        saved.extras.iter().find_map(read).filter(|_| saved.steps.is_empty() && saved.run.is_empty())
    }

    #[must_use]
    pub fn numbered(self, number: Option<usize>) -> Self {
        Self { number, ..self }
    }

    /// One line of hexadecimal digits, for the files of the site. The reader of links would add 25 kB to the download.
    pub fn line(&self) -> String {
        self.bytes()
            .iter()
            .flat_map(|byte| [byte >> 4, byte & 15])
            .filter_map(|it| char::from_digit(it.into(), 16))
            .collect()
    }

    /// Reads a [`Self::line`].
    pub fn read(line: &str) -> Option<Self> {
        let digit = |letter: &u8| char::from(*letter).to_digit(16);
        let byte = |pair: &[u8]| u8::try_from(digit(pair.first()?)? * 16 + digit(pair.get(1)?)?).ok();
        Self::from_bytes(&line.as_bytes().chunks(2).map(byte).collect::<Option<Vec<u8>>>()?)
    }

    /// Reads what [`Self::bytes`] has written.
    pub fn from_bytes(bytes: &[u8]) -> Option<Self> {
        postcard::from_bytes(bytes).ok()
    }

    /// The encoded runs of its start and its buttons.
    pub fn runs(&self) -> impl Iterator<Item = &[u8]> {
        let buttons = self.task.iter().flat_map(|task| &task.buttons).filter_map(|(_, run)| run.as_deref());
        [&self.start[..]].into_iter().chain(buttons)
    }

    /// Whether its start or a button needs the code of Storage Spaces Direct, of teams, of sites, of the cloud or of edits to hardware, which a
    /// page fetches later.
    pub fn needs_late_code(&self) -> bool {
        self.runs().filter_map(|run| link::read(run).ok()).any(|run| {
            matches!(run.start.preset, Preset::Spaces { .. } | Preset::TwoSites { .. } | Preset::Cloud(_))
                || run.commands.iter().any(|entry| is_late(&entry.command))
        })
    }

    /// As a link holds it.
    pub fn bytes(&self) -> Vec<u8> {
        postcard::to_vec(self).expect("numbers and texts can be written into memory")
    }
}

/// The failure of a drive or a site needs no test: it is refused in a lab that has none.
fn is_late(command: &Command) -> bool {
    match command {
        Command::In { command, .. } => is_late(command),
        Command::Upkeep(lab_world::upkeep::Upkeep::Edit(edit)) => edit.is_late(),
        other => matches!(other, Command::Spaces(_) | Command::Sites(_) | Command::Cloud(_)),
    }
}

fn prepare_task(attempt: &mut Attempt, lab: &Session) -> Result<Option<PreparedTask>, LessonError> {
    let card = attempt.look(lab, "")?;
    let run_of = |button| {
        let mut lab = lab.clone();
        attempt.press(button, &mut lab).ok()?;
        link::so_far(&lab).ok().filter(|_| lab.played() > 0)
    };
    Ok((card.phase == Phase::Doing).then(|| PreparedTask {
        text: card.text,
        buttons: card.buttons.into_iter().zip((0..).map(run_of)).collect(),
        goals: card.goals.into_iter().map(|goal| (goal.title, goal.points, goal.is_met, goal.why)).collect(),
        has_hint: card.next_rung == Some(crate::judge::attempt::FIRST_RUNG),
    }))
}
