//! Writes drawn questions and tasks as a lesson file.

use super::draw::{Drawn, Task};
use crate::Question;
use crate::format::lesson::{Check, View};

pub(super) fn exam(title: &str, questions: &[Drawn<'_, Question>], tasks: &[Drawn<'_, Task<'_>>]) -> String {
    let minutes = questions.len() as u32 + tasks.iter().map(|task| task.lesson.minutes).sum::<u32>();
    let mut text = format!(
        "---\nwolfpack: lesson 2\ntitle: {title}\nkind: exam\nminutes: {minutes}\nhints: never\npanels: datacenter\n---\n"
    );
    if !questions.is_empty() {
        text += &block("start", "Use-LabPreset empty");
    }
    text.extend((1..).zip(questions).map(|(number, drawn)| question_text(number, drawn)));
    text.extend((1..).zip(tasks).map(|(number, drawn)| task_text(number, drawn)));
    text
}

fn question_text(number: usize, Drawn { name, skill, item, .. }: &Drawn<'_, Question>) -> String {
    let mut body = item.asks.clone();
    for (at, (choice, reply)) in item.choices.iter().enumerate() {
        let mark = if at == item.right { 'x' } else { ' ' };
        body += format!("\n- [{mark}] {choice}\n  {reply}").trim_end();
    }
    format!("\n## Question {number}\n{}{}", topic(skill, name), block("question 1 point", &body))
}

/// Buttons, hints and the replies to wrong ways are left out. The solution and the ways to solve a blind
/// task stay for the test; no learner is offered them.
fn task_text(number: usize, drawn: &Drawn<'_, Task<'_>>) -> String {
    let Drawn { name, lesson, skill, item: Task { start, step, variant } } = drawn;
    let title = lesson.challenge().unwrap_or_else(|| lesson.title.clone());
    let windows = lesson.windows_name();
    // In its own lesson, the variant is the seed of the lab too.
    let setting =
        format!("Use-LabPreset empty -Seed {variant}; $Variant = {variant}; $Windows = '{windows}'");
    let words = step.texts.iter().map(|it| it.text.trim()).rfind(|it| !it.is_empty()).unwrap_or_default();
    let solution = step.solving_script();
    let check = |Check { title, points, test }: &Check| {
        block(&format!("check {points} points: {}", title.text), &test.text)
    };
    [
        format!("\n## Task {number}: {title}\n"),
        topic(skill, &format!("{name}/{variant}")),
        block("start", &format!("{setting}\n{}", start.text)),
        block("show", &show(drawn)),
        format!("\n{words}\n"),
        step.checks.iter().map(check).collect(),
        block("solution", solution.map_or("", |it| &it.text)),
        step.right_ways
            .iter()
            .filter(|_| lesson.view_of(step) != View::Full)
            .map(|it| block("right", &it.text))
            .collect(),
        block("answer", &step.answer.text),
    ]
    .concat()
}

fn show(Drawn { lesson, item: Task { step, .. }, .. }: &Drawn<'_, Task<'_>>) -> String {
    let mut lines = vec![format!("panels: {}", [&step.panels[..], &lesson.panels].concat().join(", "))];
    let view = View::NAMES.into_iter().find(|(_, view)| *view == lesson.view_of(step) && *view != View::Full);
    lines.extend(view.map(|(name, _)| format!("view: {name}")));
    lines.extend(step.speed.map(|speed| format!("speed: {speed}")));
    lines.extend((!step.asked_fields.is_empty()).then(|| format!("ask: {}", step.asked_fields.join(", "))));
    lines.join("\n")
}

fn topic(skill: &str, lesson: &str) -> String {
    block("topic", &format!("skill: {skill}\nlesson: {lesson}"))
}

/// The reader refuses an empty block.
fn block(opening: &str, body: &str) -> String {
    if body.is_empty() { String::new() } else { format!("\n```{opening}\n{body}\n```\n") }
}
