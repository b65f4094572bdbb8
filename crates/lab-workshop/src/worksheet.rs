//! The worksheet: every step with room to write, and after all sheets their answer key.

use lab_lessons::{Card, Lesson, Question, WalkedStep, Walkthrough};
use lab_text::{counted, html};

use crate::Pack;
use crate::paper::{self, inline, prose};

/// Shown on the screen only. The style sheet hides what is not ticked.
const CONTROLS: &str = "<form><p>This file holds the answers. For learners, untick the answer key, and make a printout or a PDF. Print:</p>\
    <label><input id=\"sheets\" type=\"checkbox\" checked> the worksheet</label>\
    <label><input id=\"keys\" type=\"checkbox\" checked> the answer key</label></form>\n";

const LIVE_VALUES: &str = "<p class=\"lead\"><small>Names and times come from one correct solution. In a learner’s lab they may differ.</small></p>\n";

const FIRST_VARIANT: &str = "<p class=\"lead\"><small>This sheet is for variant 1. In another variant, names and answers may differ.</small></p>\n";

pub(crate) fn write(pack: &Pack) -> Result<String, String> {
    let (mut sheets, mut keys) = (String::new(), String::new());
    if let Some(set) = &pack.set {
        sheets += &paper::cover(
            set,
            if pack.variants_on_paper() > 1 { "Variant 1 · " } else { "" },
            &pack.printed_address(1)?,
        );
    }
    for (number, prepared) in (1..).zip(&pack.lessons) {
        let lesson = &prepared.member.lesson;
        for (variant, walked) in (1..).zip(&prepared.walkthroughs) {
            let (which, link) = match pack.set {
                Some(_) => (
                    format!("Lesson {number} of {}", pack.lessons.len()),
                    if lesson.variants > 1 { FIRST_VARIANT } else { "" }.to_owned(),
                ),
                None => (
                    format!("Variant {variant} of {}", lesson.variants),
                    paper::link(&pack.printed_address(variant)?),
                ),
            };
            sheets += &worksheet_html(lesson, &which, &link, walked);
            keys += &answer_key_html(lesson, &which, walked);
        }
    }
    Ok(paper::document(pack.title(), &[CONTROLS, &sheets, &keys].concat()))
}

fn worksheet_html(lesson: &Lesson, which: &str, link: &str, walked: &Walkthrough) -> String {
    let about = format!(
        "{which} · about {} minutes · {}",
        lesson.minutes,
        counted(lesson.points() as usize, "point")
    );
    let steps: String = walked.steps.iter().map(step_to_fill_in).collect();
    paper::sheet(&about, &lesson.title, &[link, &steps].concat())
}

fn step_to_fill_in(WalkedStep { first, question_points, task, .. }: &WalkedStep) -> String {
    let mut html = heading(first) + &prose(&first.text);
    if let Some(question) = &first.question {
        html += &(paper::question(question, *question_points) + &answer_space("Why?", 2));
    }
    if let Some(task) = task {
        if task.text != first.text {
            html += &prose(&task.text);
        }
        html += &(paper::goals(&task.goals) + &answer_space("What did you do, and what happened?", 4));
    }
    html
}

fn heading(card: &Card) -> String {
    let title = match (card.step, card.title.as_str()) {
        ((_, 1), "") => "Your task".to_owned(),
        ((_, 1), title) => title.to_owned(),
        ((at, _), "") => format!("Step {}", at + 1),
        ((at, _), title) => format!("Step {}: {title}", at + 1),
    };
    format!("<h2>{}</h2>\n", html::escape(&title))
}

fn answer_space(prompt: &str, lines: usize) -> String {
    format!("<div class=\"room whole\"><div>{prompt}</div>{}</div>\n", "<div></div>".repeat(lines - 1))
}

fn answer_key_html(lesson: &Lesson, which: &str, walked: &Walkthrough) -> String {
    let mut body = if lesson.source.contains("{{") { LIVE_VALUES } else { "" }.to_owned();
    body.extend(walked.steps.iter().map(step_answered));
    if !walked.summary.is_empty() {
        body += &format!("<h2>What to remember</h2>\n{}", prose(&walked.summary));
    }
    format!(
        "<section class=\"key\">\n<header><span>Answer key · {which}</span></header>\n<h1>{}</h1>\n{body}</section>\n",
        html::escape(&lesson.title)
    )
}

fn step_answered(WalkedStep { first, task, passed, .. }: &WalkedStep) -> String {
    let mut html = heading(first);
    // A reply may hold a value that only the experiment gives.
    html.extend(
        passed.as_ref().unwrap_or(first).question.as_ref().map(|it| choices_html(it, passed.is_some())),
    );
    for hint in task.iter().flat_map(|task| &task.hints) {
        html += &prose(&format!("**Hint:** {hint}"));
    }
    let Some(passed) = passed else {
        return html + "<p>The lesson file has no solution that passes this step.</p>\n";
    };
    html.extend(task.as_ref().map(solution));
    html += &prose(&passed.text);
    if let Some(at_work) = &passed.at_work {
        html += &format!(
            "<p class=\"lead\"><b>At work:</b> {}</p>\n",
            inline(&at_work.place).replace('\n', "<br>")
        );
        html.extend((!at_work.commands.is_empty()).then(|| paper::code(&at_work.commands)));
    }
    html
}

fn choices_html(question: &Question, has_replies: bool) -> String {
    let choice = |(at, (choice, reply)): (usize, &(String, String))| {
        let (choice, reply) = (inline(choice), if has_replies { inline(reply) } else { String::new() });
        let choice = if at == question.right { format!("<b>Right: {choice}</b>") } else { choice };
        format!("<li>{choice} <small>{reply}</small></li>")
    };
    let choices: String = question.choices.iter().enumerate().map(choice).collect();
    format!("<p>{}</p>\n<ol class=\"replies\">{choices}</ol>\n", inline(&question.asks))
}

fn solution(task: &Card) -> String {
    match (&task.solution, task.buttons.first()) {
        (Some(script), _) => format!("<p class=\"lead\"><b>Solution:</b></p>\n{}", paper::code(script)),
        (None, Some(label)) => format!("<p><b>Solution:</b> Press “{}”.</p>\n", html::escape(label)),
        (None, None) => String::new(),
    }
}
