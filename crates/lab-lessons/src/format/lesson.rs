//! The contents of a lesson file.

use std::fmt;

use lab_session::link::MAX_TEXT;
use lab_units::WindowsVersion;

use crate::Saved;
use crate::incident::Incident;

/// The panels that a lesson can open.
pub const PANELS: [&str; 15] = [
    "datacenter",
    "build",
    "migration",
    "lists",
    "placement",
    "storage",
    "quorum",
    "availability",
    "services",
    "cloud",
    "console",
    "events",
    "timeline",
    "tree",
    "details",
];

/// The layers of the picture that a lesson can hide.
pub const LAYERS: [&str; 6] = ["users", "votes", "heartbeats", "storage", "paths", "memory"];

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lesson {
    /// The file, with line feeds only.
    pub source: String,
    /// The number of its format. The scripts of an earlier one are converted before they run.
    pub(crate) format: u8,
    /// What the learner sees, except in a step that shows another view.
    pub(crate) view: View,
    /// An incident is played as a [`Night`](crate::incident::Night), and not step by step.
    pub incident: Option<Box<Incident>>,
    pub title: String,
    /// About how long it takes.
    pub minutes: u32,
    /// The version of Windows; `$Windows` in its start.
    pub windows: Option<WindowsVersion>,
    /// How many variants it has; `$Variant` in its start counts from 1.
    pub variants: u32,
    pub chapter: String,
    /// The skill that it practises, except in a step whose topic names another.
    pub skill: String,
    /// The lesson of the course that follows, if it is not the next file.
    pub next: Option<String>,
    /// Each question has one try and gets no reply, a task can be skipped, and a report ends it.
    pub is_exam: bool,
    /// When hints are given.
    pub hints: Hints,
    pub solution_cost: SolutionCost,
    /// A solution that costs points is not offered, because nobody would record the cost. No file sets it.
    pub offers_only_free_help: bool,
    /// The panels that are open at first.
    pub panels: Vec<&'static str>,
    /// The layers that its picture leaves out.
    pub hidden_layers: Vec<&'static str>,
    /// Steps that each of its scripts may take, if not as many as in the console. No file sets it.
    pub step_limit: Option<u64>,
    pub(crate) steps: Vec<Step>,
    pub(crate) summary: Text,
    /// The line on which `next` stands.
    pub(crate) next_line: usize,
    /// Lines that can be read in two ways. The test refuses them; the reader cannot, because old links hold them.
    pub(crate) doubts: Vec<LessonError>,
}

/// What a learner who asks for the solution loses of the points of that step's checks.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum SolutionCost {
    #[default]
    None,
    Half,
    All,
}

impl SolutionCost {
    /// As a lesson file names them.
    pub const NAMES: [(&str, Self); 3] = [("none", Self::None), ("half", Self::Half), ("all", Self::All)];

    /// The points that remain, rounded down.
    pub fn leaves(self, points: u32) -> u32 {
        match self {
            Self::None => points,
            Self::Half => points / 2,
            Self::All => 0,
        }
    }
}

/// How much of the lab a learner sees.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum View {
    Full,
    /// Only the Manager and the console, without the lab's advice.
    Blind,
    /// Blind until the step is passed, or its last hint is shown.
    BlindFirst,
}

impl View {
    /// As a lesson file names them.
    pub(crate) const NAMES: [(&str, Self); 3] =
        [("full", Self::Full), ("blind", Self::Blind), ("blind-first", Self::BlindFirst)];
}

/// When a learner may ask for hints.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Hints {
    Never,
    /// After this many minutes.
    After(u32),
}

/// A piece of the file, and the line on which it begins. It may hold `{{ live values }}`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Text {
    pub(crate) line: usize,
    pub(crate) text: String,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Step {
    pub(crate) title: Text,
    /// Builds a new lab. Without it, the step continues in the previous step's lab.
    pub(crate) start: Option<Text>,
    /// The text before the prediction, and the text after it.
    pub(crate) texts: [Text; 2],
    pub(crate) question: Option<Question>,
    /// For a first choice that is right.
    pub(crate) question_points: u32,
    /// The same idea in another form, for review and for the exam.
    pub(crate) again: Vec<Question>,
    /// Label and script.
    pub(crate) buttons: Vec<(Text, Text)>,
    pub(crate) checks: Vec<Check>,
    pub(crate) hints: Vec<Text>,
    pub(crate) solution: Option<Text>,
    pub(crate) wrong_ways: Vec<WrongWay>,
    /// Scripts other than the solution that must pass too.
    pub(crate) right_ways: Vec<Text>,
    pub(crate) answer: Text,
    /// The commands and the place in the real tools that do this step.
    pub(crate) at_work: Option<(Text, Text)>,
    /// The labels of the wizards' fields that the learner must fill in.
    pub(crate) asked_fields: Vec<String>,
    pub(crate) panels: Vec<&'static str>,
    pub(crate) speed: Option<u32>,
    pub(crate) view: Option<View>,
    pub(crate) topic: Topic,
}

/// What a step is about, for an exam.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Topic {
    /// Empty if it is the lesson's; see [`Lesson::skill_of`].
    pub(crate) skill: String,
    /// The lesson of the course that teaches it, as `NAME` or `NAME/VARIANT`.
    pub(crate) lesson: String,
}

/// A prediction; in a step without checks, a question about what was learned.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Question {
    pub asks: String,
    /// Each choice, and the reply to it.
    pub choices: Vec<(String, String)>,
    /// The index of the right choice.
    pub right: usize,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Check {
    pub(crate) title: Text,
    pub(crate) points: u32,
    pub(crate) test: Text,
}

/// A wrong way: a script that takes it, a test that recognises it, and the reply.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct WrongWay {
    pub(crate) script: Text,
    pub(crate) when: Text,
    pub(crate) reply: Text,
    /// The work is only unfinished, so nothing is recorded or taken back.
    pub(crate) is_reminder: bool,
}

/// A mistake in a lesson, with its position.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LessonError {
    /// The line of the file, from 1.
    pub line: usize,
    /// The field or block.
    pub field: String,
    /// Says what is wrong and what is allowed.
    pub message: String,
}

impl Lesson {
    /// The value of `$Windows`.
    pub(crate) fn windows_name(&self) -> &'static str {
        self.windows.map_or("2022", WindowsVersion::short)
    }

    /// The link that hands out a variant, from `#` on.
    ///
    /// # Errors
    /// When the lesson is too large for a link.
    pub fn link(&self, variant: u32) -> Result<String, LessonError> {
        let link = Saved::fresh(self, variant).link().ok().filter(|link| link.len() <= MAX_TEXT);
        let message = "The lesson is too large for a link, which holds 1 MiB. Shorten it, or divide it into several lessons.";
        link.ok_or_else(|| LessonError::new(1, "lesson", message))
    }

    /// The points of all checks and questions.
    pub fn points(&self) -> u32 {
        self.steps.iter().map(Step::points).sum()
    }

    pub(crate) fn begins_blind(&self) -> bool {
        self.view_of(&self.steps[0]) != View::Full
    }

    pub(crate) fn view_of(&self, step: &Step) -> View {
        step.view.unwrap_or(self.view)
    }

    /// The skill under which an exam reports one of its steps; may be empty.
    pub(crate) fn skill_of<'a>(&'a self, step: &'a Step) -> &'a str {
        if step.topic.skill.is_empty() { &self.skill } else { &step.topic.skill }
    }

    /// Identifies this text. Ignores white space, because editors change it.
    pub fn fingerprint(&self) -> u32 {
        fingerprint_of(&self.source)
    }
}

pub(crate) fn fingerprint_of(source: &str) -> u32 {
    crc32fast::hash(source.split_whitespace().collect::<String>().as_bytes())
}

impl Question {
    pub(crate) fn has_live_value(&self) -> bool {
        let choices = self.choices.iter().flat_map(|(choice, reply)| [choice, reply]);
        choices.chain([&self.asks]).any(|words| words.contains("{{"))
    }
}

impl Step {
    /// Its solution, or else its first button.
    pub(crate) fn solving_script(&self) -> Option<&Text> {
        self.solution.as_ref().or(self.buttons.first().map(|(_, script)| script))
    }

    pub(crate) fn check_points(&self) -> u32 {
        self.checks.iter().map(|check| check.points).sum()
    }

    pub(crate) fn points(&self) -> u32 {
        self.question_points + self.check_points()
    }
}

impl WrongWay {
    /// The name of its block.
    pub(crate) fn kind(&self) -> &'static str {
        if self.is_reminder { "reminder" } else { "wrong" }
    }
}

impl Text {
    pub(crate) fn at(line: usize, text: &str) -> Self {
        Self { line, text: text.to_owned() }
    }

    pub(crate) fn push(&mut self, line: usize, text: &str) {
        if self.text.is_empty() {
            self.line = line;
        } else {
            self.text.push('\n');
        }
        self.text.push_str(text);
    }

    /// Its lines with their numbers in the file.
    pub(crate) fn lines(&self) -> impl Iterator<Item = (usize, &str)> {
        (self.line..).zip(self.text.lines())
    }

    /// The text with a value in place of each `{{ expression }}`.
    pub(crate) fn filled(
        &self,
        value: &mut dyn FnMut(Text) -> Result<String, LessonError>,
    ) -> Result<Text, LessonError> {
        let (mut text, mut rest) = (String::new(), self.text.as_str());
        while let Some((before, after)) = rest.split_once("{{") {
            text.push_str(before);
            let line = self.line + text.matches('\n').count();
            let (expression, after) = after.split_once("}}").ok_or_else(|| {
                LessonError::new(line, "live value", "The live value is not closed. Close it with }}.")
            })?;
            text += &value(Text::at(line, expression.trim()))?;
            rest = after;
        }
        Ok(Text { line: self.line, text: text + rest })
    }
}

impl LessonError {
    pub fn new(line: usize, field: &str, message: impl Into<String>) -> Self {
        Self { line, field: field.to_owned(), message: message.into() }
    }

    /// Names the variant too, if the lesson has several.
    #[must_use]
    pub fn in_variant(mut self, lesson: &Lesson, variant: u32) -> Self {
        if lesson.variants > 1 {
            self.field += &format!(" (variant {variant})");
        }
        self
    }
}

impl fmt::Display for LessonError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Line {} of the lesson, {}: {}", self.line, self.field, self.message)
    }
}
