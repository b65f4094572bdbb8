//! The report: its answers, and the sections below them.

use std::rc::Rc;

use lab_planner::{Action, Answer, Row, Section, Tone, Topic, assumed_line};
use lab_text::unbroken;
use yew::prelude::*;

use super::chart::PlanChart;
use super::field::typed_option_as;
use super::model::{Plan, Status};
use super::{apply_options, button, edit_plan, focus_answers, rates, runs};
use crate::widget::status::{Mark, dot};
use crate::widget::table::table;

pub(super) fn answers(plan: &Plan) -> Html {
    let answers = plan.report.as_ref().map_or(&[][..], |report| &report.answers);
    let spoken = answers.iter().map(|answer| format!("{}. ", answer.headline()));
    let body = match &plan.status {
        Status::Failed(why) => failure(plan, why),
        Status::Cancelled if answers.is_empty() => {
            html! { <p class="card empty">{ "There are no answers yet." }</p> }
        }
        _ if answers.is_empty() => html! { <p class="card empty">{ "Simulating your cluster…" }</p> },
        _ => answers.iter().map(|answer| answer_card(plan, answer)).collect(),
    };
    html! {
        <section id="plan-answers" class="plan-answers" aria-label="Answers" tabindex="-1">
            { head(plan) }
            <div>{ body }</div>
            <p class="unseen" role="status">{ spoken.collect::<String>() }</p>
        </section>
    }
}

/// What the plan leaves out, and a field for each size that it lacks.
fn head(plan: &Plan) -> Html {
    let Some(report) = &plan.report else { return Html::default() };
    let notes = report.head_notes();
    let question = |missing: &lab_planner::Missing| {
        let key = missing.field.key;
        // The field goes once it has a valid size.
        let onchange = move |_: Event| {
            if super::read_state(|state| state.plan().is_some_and(|plan| plan.options.get(key).is_some())) {
                focus_answers();
            }
        };
        html! {
            <div key={key} class="plan-missing" {onchange}>
                <p>{ &missing.sentence }</p>
                { typed_option_as(plan, &format!("missing-{key}"), key, "GB", Html::default()) }
            </div>
        }
    };
    html! {
        if !notes.is_empty() || !report.missing.is_empty() {
            <aside class="card plan-notes" aria-label="What the plan lacks">
                <>{ for notes.iter().map(|note| html! { <p>{ unbroken(note) }</p> }) }</>
                <>{ for report.missing.iter().map(question) }</>
            </aside>
        }
    }
}

fn failure(plan: &Plan, why: &str) -> Html {
    let undo = || {
        edit_plan(Plan::undo);
        focus_answers();
    };
    html! {
        <div class="card plan-failure">
            <h2>{ dot(Mark::Bad) }{ "This cluster cannot be planned" }</h2>
            <p role="alert">{ why }</p>
            if plan.can_undo() { { button("Undo the last change", undo).html() } }
        </div>
    }
}

fn mark_of(answer: &Answer) -> Mark {
    match answer.tone {
        Tone::Good => Mark::Ok,
        Tone::Warning => Mark::Warn,
        Tone::Bad => Mark::Bad,
        Tone::Pending => Mark::Off,
    }
}

/// The answers in brief. On a narrow screen they stay in sight above the form.
pub(super) fn strip(plan: &Plan) -> Html {
    let brief = |answer: &Answer| {
        html! { <p class={mark_of(answer).class()}><span>{ answer.question }</span><strong>{ &answer.value }</strong></p> }
    };
    html! {
        <div class="plan-strip" aria-hidden="true">
            if let Status::Failed(why) = &plan.status {
                <p class="plan-error">{ why }</p>
            } else {
                <div inert={plan.is_outdated}>{ for plan.report.iter().flat_map(|report| &report.answers).map(brief) }</div>
            }
        </div>
    }
}

fn answer_card(plan: &Plan, answer: &Answer) -> Html {
    let mark = mark_of(answer);
    let earlier = plan.earlier_answers.iter().find(|it| it.question == answer.question);
    let earlier =
        earlier.filter(|it| it.value != answer.value && ![it.tone, answer.tone].contains(&Tone::Pending));
    let suggestion = answer.suggestion.clone().map(|(label, options)| {
        let onclick = move |_| apply_options((*options).clone());
        html! { <button type="button" class="as-link" {onclick}>{ label }</button> }
    });
    let open = answer.moment.clone().map(|moment| action_button(&Action::Open(moment), answer.question));
    html! {
        <div class={classes!("card", "plan-answer", mark.class())} inert={plan.is_outdated}>
            <h2>{ answer.question }</h2>
            <p class="plan-value">{ dot(mark) }<strong>{ &answer.value }</strong></p>
            <p>{ unbroken(&answer.detail) }</p>
            if let Some(line) = assumed_line(&answer.assumed) { <p class="plan-assumed">{ unbroken(&line) }</p> }
            <div class="plan-answer-foot">
                <span class="quiet">{ for earlier.map(|earlier| format!("Before: {}", earlier.value)) }</span>
                { for open }
                { for suggestion }
            </div>
        </div>
    }
}

/// `subject` tells the buttons apart for a screen reader.
fn action_button(action: &Action, subject: &str) -> Html {
    let (label, class) = match action {
        Action::Open(_) => ("Show the run", "as-link"),
        Action::Try(_) => ("Try it", "button"),
    };
    let action = action.clone();
    let onclick = move |_| match &action {
        Action::Open(moment) => runs::open(moment),
        Action::Try(options) => apply_options((**options).clone()),
    };
    html! { <button type="button" {class} aria-label={format!("{label}: {subject}")} {onclick}>{ label }</button> }
}

pub(super) fn sections(plan: &Plan) -> Html {
    let shown = plan.sections.iter().filter(|_| !matches!(plan.status, Status::Failed(_)));
    let cards = shown.map(|(section, is_current)| {
        html! { <SectionCard key={section.topic as u8} section={section.clone()} is_current={*is_current} /> }
    });
    html! { <div class="plan-sections">{ for cards }</div> }
}

#[derive(Properties, PartialEq)]
struct SectionProps {
    section: Rc<Section>,
    is_current: bool,
}

#[component]
fn SectionCard(SectionProps { section, is_current }: &SectionProps) -> Html {
    let is_half =
        matches!(section.topic, Topic::Memory | Topic::Remedies | Topic::Sizing | Topic::Processors);
    // The sentences beside a chart or a figure belong together. Elsewhere each is a point of its own.
    let paragraphs = if is_half || section.chart.is_some() {
        vec![section.sentences.join(" ")]
    } else {
        section.sentences.clone()
    };
    let text = html! { <div class="plan-sentences">{ for paragraphs.iter().map(|it| html! { <p>{ unbroken(it) }</p> }) }</div> };
    let title = html! { <h2>{ section.title }</h2> };
    let chart = html! { if let Some(spec) = &section.chart { <PlanChart spec={spec.clone()} /> } };
    let rows = rows(section);
    let body = match section.topic {
        Topic::Patching => {
            html! { <>{ title }{ text }{ chart }<details><summary>{ "Times of each host" }</summary>{ rows }</details></> }
        }
        Topic::Vms | Topic::ImportAssumptions => {
            html! { <details><summary>{ title }</summary>{ text }{ rows }</details> }
        }
        Topic::Assumptions => html! {
            <><div class="card-head">{ title }{ button("Change…", rates::reveal).html() }</div>{ text }{ rows }</>
        },
        _ => html! { <>{ title }{ text }{ chart }{ rows }</> },
    };
    html! {
        <section class={classes!("card", "plan-section", is_half.then_some("is-half"))} aria-label={section.title} inert={!is_current}>
            { body }
        </section>
    }
}

fn rows(section: &Section) -> Html {
    if section.rows.is_empty() {
        return Html::default();
    }
    if section.topic == Topic::Remedies {
        return html! { <ul class="plan-remedies">{ for section.rows.iter().map(remedy) }</ul> };
    }
    let has_actions = section.rows.iter().any(|row| row.action.is_some());
    let columns: Vec<&str> =
        section.columns.iter().copied().chain(has_actions.then_some("In the lab")).collect();
    let row = |row: &Row| {
        html! {
            <tr>
                { for row.cells.iter().map(|cell| html! { <td>{ unbroken(cell) }</td> }) }
                if has_actions { <td class="plan-action">{ row_button(row) }</td> }
            </tr>
        }
    };
    table(section.title, &columns, section.rows.iter().map(row).collect())
}

fn remedy(row: &Row) -> Html {
    html! {
        <li>
            <div>{ for row.cells.iter().map(|cell| html! { <p>{ unbroken(cell) }</p> }) }</div>
            { row_button(row) }
        </li>
    }
}

fn row_button(row: &Row) -> Html {
    let subject = row.cells.first().map_or("", String::as_str);
    row.action.iter().map(|action| action_button(action, subject)).collect()
}
