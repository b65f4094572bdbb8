//! Reads a lesson file, whose text and blocks are divided into steps by `##`.

use lab_units::WindowsVersion;

use crate::format::document::{
    FENCE, Lines, Read, normalised, numbered_lines, read_block, read_head, split_key_value, split_opening,
};
use crate::format::lesson::{
    Check, Hints, LAYERS, Lesson, LessonError, PANELS, Question, SolutionCost, Step, Text, Topic, View,
    WrongWay,
};
use crate::format::{clause, points};
use crate::incident::Incident;

const FIELDS: &str = "wolfpack, title, minutes, kind, windows, variants, view, panels, hide, hints, solution-cost, undo, chapter, skill, next";
const BLOCKS: &str = "start, show, predict, question, again, button, check, hint, solution, wrong, reminder, right, answer, at-work, topic, summary, powershell, text";
const MOST_STEPS: usize = 50;

impl Lesson {
    /// Reads the text of a lesson file.
    ///
    /// # Errors
    /// The first mistake in it.
    pub fn read(text: &str) -> Read<Self> {
        let source = normalised(text);
        let mut lesson = Self {
            source: source.clone(),
            format: 1,
            view: View::Full,
            incident: None,
            title: String::new(),
            minutes: 10,
            windows: None,
            variants: 1,
            chapter: String::new(),
            skill: String::new(),
            next: None,
            is_exam: false,
            hints: Hints::After(0),
            solution_cost: SolutionCost::None,
            offers_only_free_help: false,
            panels: vec!["datacenter", "details", "console", "events"],
            hidden_layers: Vec::new(),
            step_limit: None,
            steps: vec![Step::default()],
            summary: Text::default(),
            next_line: 0,
            doubts: Vec::new(),
        };
        let mut lines = numbered_lines(&source);
        let end_of_head = read_head(&mut lines, &mut |number, line, field, value| {
            if field.eq_ignore_ascii_case("title") {
                lesson.doubts.extend(doubt_about_comment(number, "head", line));
            }
            lesson.set_field(number, &field.to_lowercase(), value)
        })?;
        lesson.steps[0].title.line = end_of_head + 1;
        while let Some((number, line)) = lines.next() {
            lesson.read_line(number, line, &mut lines)?;
        }
        lesson.require_complete()?;
        if lesson.format < 3 {
            // A learner types the solution, in a console that converts nothing.
            for solution in lesson.steps.iter_mut().filter_map(|step| step.solution.as_mut()) {
                solution.text = lab_shell::with_windows_parameters(&solution.text);
            }
        }
        Ok(lesson)
    }

    fn set_field(&mut self, line: usize, field: &str, value: &str) -> Result<(), String> {
        match field {
            "wolfpack" => {
                let known = (1..=3).find(|it| value == format!("lesson {it}"));
                self.format =
                    known.ok_or_else(|| not_allowed(value, "'lesson 1', 'lesson 2' or 'lesson 3'"))?;
            }
            "view" => self.view = parse_view(value)?,
            "undo" if value == "own" => (),
            "undo" => return Err(not_allowed(value, "'own'")),
            "title" => self.title = value.to_owned(),
            "kind" if ["lesson", "exam"].contains(&&*value.to_lowercase()) => {
                self.is_exam = value.eq_ignore_ascii_case("exam");
            }
            "kind" if value == "incident" => self.incident = Some(Box::default()),
            "kind" => return Err(not_allowed(value, "lesson or exam")),
            "chapter" => self.chapter = value.to_owned(),
            "skill" => self.skill = value.to_owned(),
            "next" => (self.next, self.next_line) = (Some(value.to_owned()), line),
            "minutes" => self.minutes = parse_number(value, 600)?,
            "variants" => self.variants = parse_number(value, 500)?,
            "panels" => self.panels = parse_names(value, &PANELS)?,
            "hide" => self.hidden_layers = parse_names(value, &LAYERS)?,
            "windows" => self.windows = Some(parse_version(value)?),
            "solution-cost" => {
                let named =
                    SolutionCost::NAMES.into_iter().find(|(name, _)| name.eq_ignore_ascii_case(value));
                self.solution_cost = named.ok_or_else(|| not_allowed(value, "none, half or all"))?.1;
            }
            "hints" => {
                self.hints = parse_hints(value)
                    .ok_or_else(|| not_allowed(value, "always, never, or a time such as 'after 5 min'"))?
            }
            _ => return Err(format!("There is no such field. The fields are: {FIELDS}.")),
        }
        Ok(())
    }

    fn step(&mut self) -> &mut Step {
        self.steps.last_mut().expect("a lesson begins with one step")
    }

    fn read_line(&mut self, number: usize, line: &str, rest: Lines<'_, '_>) -> Read {
        if let Some(title) = line.strip_prefix("## ") {
            // Anything before the first heading belongs to the first step.
            if !self.step().title.text.is_empty() || self.step().has_goal() {
                self.steps.push(Step::default());
            }
            self.step().title = Text::at(number, title.trim());
        } else if let Some(opening) = line.trim_start().strip_prefix(FENCE) {
            let (kind, label) = split_opening(opening);
            let (kind, label) = (&*kind, Text::at(number, label));
            let body = read_block(number, kind, rest)?;
            if let Some(incident) = self.incident.as_mut().filter(|_| Incident::BLOCKS.contains(&kind)) {
                return incident.add_block(kind, label, body);
            }
            self.doubts.extend(doubt_about_label(kind, &label));
            match kind {
                "check" | "button" => self.doubts.extend(doubt_about_comment(number, kind, opening)),
                "predict" | "question" | "again" => self.doubts.extend(doubt_about_choice(kind, &body)),
                "summary" if !self.summary.text.is_empty() => {
                    let message = "A lesson has only one summary. Use an answer block for a step.";
                    self.doubts.push(LessonError::new(number, kind, message));
                }
                _ => (),
            }
            if kind == "summary" {
                self.summary = body;
            } else {
                self.step().add_block(kind, label, body)?;
            }
        } else {
            self.step().add_text(number, line);
        }
        Ok(())
    }

    fn require_complete(&self) -> Read {
        if self.title.is_empty() {
            let message = "The title is missing. Add a line such as 'title: My lesson' to the header.";
            return Err(LessonError::new(1, "title", message));
        }
        let fail = |step: &Step, field, message| Err(LessonError::new(step.title.line, field, message));
        if self.steps[0].start.is_none() {
            let message = "The start is missing. Add a start block with the script that builds the lab.";
            return fail(&self.steps[0], "start", message);
        }
        if let Some(step) = self.steps.get(MOST_STEPS) {
            return fail(step, "step", "A lesson has at most 50 steps.");
        }
        if self.incident.is_some() && !matches!(&self.steps[..], [step] if step.checks.len() == 1) {
            return fail(&self.steps[0], "check", "An incident has one step with one check.");
        }
        self.steps.iter().filter(|_| self.is_exam).try_for_each(Step::require_fit_for_exam)?;
        self.steps.iter().find(|step| !step.has_goal()).map_or(Ok(()), |step| {
            fail(step, "check", "This step has no goal. Add a check block or a question block.")
        })
    }
}

impl Step {
    fn has_goal(&self) -> bool {
        self.question.is_some() || !self.checks.is_empty()
    }

    /// An exam shows its questions and its report without a lab, and any task may have been skipped.
    fn require_fit_for_exam(&self) -> Read {
        let fail = |field, message| Err(LessonError::new(self.title.line, field, message));
        match (self.question.is_some(), !self.checks.is_empty()) {
            (true, true) => fail(
                "step",
                "In an exam, a step has a question or checks, not both. Split it into two steps.",
            ),
            (_, true) if self.start.is_none() => {
                fail("start", "The start is missing. In an exam, each task has its own start block.")
            }
            _ if self.title.text.contains("{{") || self.question.iter().any(Question::has_live_value) => {
                fail(
                    "step",
                    "In an exam, a title or a question cannot have a live value. Write the value itself.",
                )
            }
            _ => Ok(()),
        }
    }

    fn add_text(&mut self, number: usize, line: &str) {
        self.texts[usize::from(self.question.is_some())].push(number, line);
    }

    fn add_block(&mut self, kind: &str, label: Text, body: Text) -> Read {
        let line = label.line;
        let fail = |message: &str| Err(LessonError::new(line, kind, message));
        let once = |was_there: bool| {
            if was_there {
                fail("A step can have only one such block. Begin the next step with '## ' and its title.")
            } else {
                Ok(())
            }
        };
        match kind {
            "start" => once(self.start.replace(body).is_some())?,
            "solution" => once(self.solution.replace(body).is_some())?,
            "answer" => once(!std::mem::replace(&mut self.answer, body).text.is_empty())?,
            "predict" | "question" => {
                once(self.question.replace(parse_question(kind, &body)?).is_some())?;
                self.question_points =
                    points::split(&label.text).and_then(|(number, _)| parse_points(number).ok()).unwrap_or(0);
            }
            "again" => self.again.push(parse_question(kind, &body)?),
            "topic" => once(std::mem::replace(&mut self.topic, parse_topic(&body)?) != Topic::default())?,
            "right" => self.right_ways.push(body),
            "at-work" => once(self.at_work.replace(parse_at_work(&body)?).is_some())?,
            "button" if label.text.is_empty() => return fail("Write its label after the word 'button'."),
            "button" => self.buttons.push((label, body)),
            "check" => self.checks.push(parse_check(&label, body)?),
            "hint" => self.hints.push(body),
            "wrong" | "reminder" => self.wrong_ways.push(parse_wrong_way(kind, &body)?),
            "show" => body.lines().try_for_each(|(line, text)| {
                self.read_show_line(text).map_err(|message| LessonError::new(line, kind, message))
            })?,
            "" | "powershell" | "text" => self.add_text(line, &format!("{FENCE}\n{}\n{FENCE}", body.text)),
            _ => return fail(&format!("There is no such block. The blocks are: {BLOCKS}.")),
        }
        Ok(())
    }

    fn read_show_line(&mut self, line: &str) -> Result<(), String> {
        let (field, value) = split_key_value(line).unwrap_or_default();
        match (&*field, value) {
            ("panels", _) => self.panels = parse_names(value, &PANELS)?,
            ("speed", "1" | "10" | "100") => self.speed = value.parse().ok(),
            ("view", _) => self.view = Some(parse_view(value)?),
            ("ask", _) => self.asked_fields = split_list(value).map(str::to_owned).collect(),
            _ if line.is_empty() => (),
            _ => {
                return Err(not_allowed(
                    line,
                    "'panels: …', 'view: …', 'ask: …', or 'speed:' with 1, 10 or 100",
                ));
            }
        }
        Ok(())
    }
}

/// `2 points: SQL1 runs`, or a title alone for one point.
fn parse_check(label: &Text, test: Text) -> Read<Check> {
    let fail = |message: String| LessonError::new(label.line, "check", message);
    let counted = points::split(&label.text).filter(|(_, title)| !title.is_empty());
    let (points, title) = match counted.map(|(number, title)| (parse_points(number), title)) {
        Some((Ok(points), title)) => (points, title),
        // Earlier releases refused only this spelling, and read the others as a title.
        Some((Err(message), _)) if label.text.contains(" point:") || label.text.contains(" points:") => {
            return Err(fail(message));
        }
        _ if label.text.ends_with(" point:") || label.text.ends_with(" points:") => (1, ""),
        _ => (1, label.text.trim_start_matches(':')),
    };
    if title.trim().is_empty() {
        return Err(fail("The check has no title. Write one, such as 'check 2 points: SQL1 runs'.".into()));
    }
    clause::require_readable("check", &test)?;
    Ok(Check { title: Text::at(label.line, title.trim()), points, test })
}

fn parse_points(number: &str) -> Result<u32, String> {
    parse_number(number, 100)
}

/// Words after the name of a block that are ignored, or that look like points and are not read as such.
fn doubt_about_label(kind: &str, label: &Text) -> Option<LessonError> {
    let read = points::split(&label.text).map(|(number, rest)| (parse_points(number), rest.is_empty()));
    let message = match (kind, read) {
        _ if label.text.is_empty() => return None,
        ("check" | "predict" | "question", Some((Err(message), _))) => message,
        ("check", Some((_, true))) => {
            "The check has no title. Write one, such as 'check 2 points: SQL1 runs'.".to_owned()
        }
        ("check", None) if points::seems_to_state_points(&label.text) => {
            format!(
                "It is unclear what '{}' is worth. Begin with its points, as in 'check 2 points: SQL1 runs'.",
                label.text
            )
        }
        ("check" | "button" | "powershell" | "text", _) | ("predict" | "question", Some((_, true))) => {
            return None;
        }
        ("predict" | "question", _) => format!(
            "Only points may follow here, as in '{kind} 2 points'. Write the question on the next line."
        ),
        _ => format!("'{}' would be ignored. Remove it, or move it to the next line.", label.text),
    };
    Some(LessonError::new(label.line, kind, message))
}

/// A number sign in a title, as in `Node # 2`, would cut it short.
fn doubt_about_comment(number: usize, kind: &str, line: &str) -> Option<LessonError> {
    let (_, rest) = line.split_once(" # ")?;
    let message = "Everything after ' # ' is a comment. Write the number without a space, as in '#2'.";
    rest.starts_with(|letter: char| letter.is_ascii_digit()).then(|| LessonError::new(number, kind, message))
}

/// A line such as `[bool] gives true or false` would become a choice.
fn doubt_about_choice(kind: &str, body: &Text) -> Option<LessonError> {
    body.lines().find_map(|(number, line)| {
        let (mark, _) = choice_in(line).filter(|(mark, _)| mark.trim().chars().count() > 1)?;
        Some(LessonError::new(
            number,
            kind,
            format!("This line is read as a choice. Put [{mark}] in backticks."),
        ))
    })
}

/// What is between the brackets of a choice, and its text.
fn choice_in(line: &str) -> Option<(&str, &str)> {
    line.trim_start_matches([' ', '\t', '-', '*', '–', '•', '\u{f0b7}']).strip_prefix('[')?.split_once(']')
}

fn parse_question(kind: &str, body: &Text) -> Read<Question> {
    let (mut asks, mut choices, mut right) = (Vec::new(), Vec::<(String, String)>::new(), Vec::new());
    for (_, line) in body.lines().filter(|(_, line)| !line.is_empty()) {
        match (choice_in(line), choices.last_mut()) {
            (Some((mark, text)), _) => {
                right.extend(mark.eq_ignore_ascii_case("x").then_some(choices.len()));
                choices.push((text.trim().to_owned(), String::new()));
            }
            (None, Some((_, reply))) => *reply = format!("{reply} {}", line.trim()).trim_start().to_owned(),
            (None, None) => asks.push(line),
        }
    }
    let fail = |message: &str| Err(LessonError::new(body.line, kind, message));
    let ([right], 2.., 1..) = (&right[..], choices.len(), asks.len()) else {
        return fail(
            "Write the question, then two or more choices: '- [x] …' for the one that is right, '- [ ] …' for the others.",
        );
    };
    match choices.iter().enumerate().find(|(at, (_, reply))| at != right && reply.is_empty()) {
        Some((_, (choice, _))) => {
            fail(&format!("'{choice}' has no reply. On the next line, explain why it is wrong."))
        }
        None => Ok(Question { asks: asks.join(" "), choices, right: *right }),
    }
}

fn parse_wrong_way(kind: &str, body: &Text) -> Read<WrongWay> {
    let malformed = |line| {
        let message = "Each line begins with 'try:', 'when:' or 'say:', and all three are needed.";
        LessonError::new(line, kind, message)
    };
    let mut wrong = WrongWay { is_reminder: kind == "reminder", ..WrongWay::default() };
    for (number, line) in body.lines().filter(|(_, line)| !line.is_empty()) {
        let (key, text) = split_key_value(line).unwrap_or_default();
        let part = match &*key {
            "try" => &mut wrong.script,
            "when" => &mut wrong.when,
            "say" => &mut wrong.reply,
            _ => return Err(malformed(number)),
        };
        part.push(number, text);
    }
    if [&wrong.script, &wrong.when, &wrong.reply].iter().any(|part| part.text.is_empty()) {
        return Err(malformed(body.line));
    }
    clause::require_readable(kind, &wrong.when)?;
    Ok(wrong)
}

/// The commands, and the place in the tools.
fn parse_at_work(body: &Text) -> Read<(Text, Text)> {
    let (mut commands, mut place) = (Text::default(), Text::default());
    for (number, line) in body.lines().filter(|(_, line)| !line.is_empty()) {
        let (key, text) = split_key_value(line).unwrap_or_default();
        match &*key {
            "command" => commands.push(number, text),
            "where" => place.push(number, text),
            _ => {
                return Err(LessonError::new(
                    number,
                    "at-work",
                    "Each line begins with 'command:' or 'where:'.",
                ));
            }
        }
    }
    Ok((commands, place))
}

fn parse_topic(body: &Text) -> Read<Topic> {
    let mut topic = Topic::default();
    for (number, line) in body.lines().filter(|(_, line)| !line.is_empty()) {
        let (key, text) = split_key_value(line).unwrap_or_default();
        match &*key {
            "skill" if topic.skill.is_empty() => text.clone_into(&mut topic.skill),
            "lesson" if topic.lesson.is_empty() => text.clone_into(&mut topic.lesson),
            _ => {
                let message = "Each line begins with 'skill:' or 'lesson:', and each may appear only once.";
                return Err(LessonError::new(number, "topic", message));
            }
        }
    }
    Ok(topic)
}

fn split_list(value: &str) -> impl Iterator<Item = &str> {
    value.split(',').map(str::trim).filter(|item| !item.is_empty())
}

fn parse_view(value: &str) -> Result<View, String> {
    let named = View::NAMES.into_iter().find(|(name, _)| *name == value);
    named.map(|(_, view)| view).ok_or_else(|| not_allowed(value, "full, blind or blind-first"))
}

fn not_allowed(value: &str, allowed: &str) -> String {
    format!("'{value}' is not allowed. Write {allowed}.")
}

fn parse_number(value: &str, most: u32) -> Result<u32, String> {
    value
        .parse()
        .ok()
        .filter(|number| (1..=most).contains(number))
        .ok_or_else(|| not_allowed(value, &format!("a whole number from 1 to {most}")))
}

fn parse_names(value: &str, allowed: &[&'static str]) -> Result<Vec<&'static str>, String> {
    let known = |name: &str| {
        let found = allowed.iter().copied().find(|known| known.eq_ignore_ascii_case(name));
        found.ok_or_else(|| not_allowed(name, &format!("some of: {}", allowed.join(", "))))
    };
    split_list(value).map(known).collect()
}

fn parse_version(value: &str) -> Result<WindowsVersion, String> {
    let allowed = || format!("one of: {}", WindowsVersion::ALL.map(WindowsVersion::short).join(", "));
    WindowsVersion::from_short(value.trim_start_matches("Windows Server"))
        .ok_or_else(|| not_allowed(value, &allowed()))
}

fn parse_hints(value: &str) -> Option<Hints> {
    match value.split_whitespace().collect::<Vec<_>>()[..] {
        ["never"] => Some(Hints::Never),
        ["always"] => Some(Hints::After(0)),
        ["after", minutes, "min" | "minute" | "minutes"] => minutes.parse().ok().map(Hints::After),
        _ => None,
    }
}
