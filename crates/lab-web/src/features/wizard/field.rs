//! One field of a wizard: label, control and error message.

use lab_wizard::{Choice, Field, FieldKind, Outlook, Problem};
use wasm_bindgen::JsCast;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use super::forecasts::votes_html;
use crate::platform::dom;
use crate::widget::form::option;
use crate::widget::status::{Mark, dot};

/// The id of the control at which the keyboard enters a field.
pub(super) fn first_id(field: &Field, answer: &str) -> Option<String> {
    let of = |(value, _): &Choice| format!("w-{}-{value}", field.name);
    match &field.kind {
        FieldKind::Many(choices) => choices.first().map(of),
        FieldKind::Choice(choices) if !field.votes.is_empty() => {
            choices.iter().find(|(value, _)| value == answer && !field.is_open).or(choices.first()).map(of)
        }
        FieldKind::Text | FieldKind::Choice(_) | FieldKind::Check => Some(format!("w-{}", field.name)),
    }
}

pub(super) fn field_html(
    field: &Field,
    answer: &str,
    problem: Option<&Problem>,
    onanswer: &Callback<(&'static str, String)>,
    go: &Callback<()>,
    is_first: bool,
) -> Html {
    let id = format!("w-{}", field.name);
    let note = format!("{id}-note");
    let invalid = problem.is_some().then_some("true");
    let control = match &field.kind {
        FieldKind::Text => {
            let oninput = answer_callback(field, onanswer, |event: InputEvent| {
                event.target_dyn_into::<HtmlInputElement>().map(|input| input.value())
            });
            html! {
                <label>{ field.label }
                    <input id={id} class="field" value={answer.to_owned()} {oninput} autofocus={is_first} maxlength="120" autocomplete="off" spellcheck="false"
                        aria-invalid={invalid} aria-describedby={note.clone()} />
                </label>
            }
        }
        FieldKind::Choice(choices) if !field.votes.is_empty() => {
            render_choice_cards(field, choices, answer, &note, onanswer, is_first)
        }
        FieldKind::Choice(choices) => {
            let onchange = answer_callback(field, onanswer, |event: Event| {
                event.target_dyn_into::<HtmlSelectElement>().map(|select| select.value())
            });
            // Enter advances the wizard, as it does in every other field.
            let go = go.clone();
            let onkeydown = Callback::from(move |event: KeyboardEvent| {
                if event.key() == "Enter" {
                    event.prevent_default();
                    go.emit(());
                }
            });
            html! {
                <label>{ field.label }
                    <select id={id} class="field" {onchange} {onkeydown} autofocus={is_first} aria-invalid={invalid} aria-describedby={note.clone()}>
                        if choices.is_empty() { <option value="">{ "None available" }</option> }
                        if field.is_open { <option value="?" selected=true disabled=true>{ "Choose…" }</option> }
                        { for choices.iter().map(|(value, label)| option(value, label, !field.is_open && value == answer)) }
                    </select>
                </label>
            }
        }
        FieldKind::Check => {
            let onchange = answer_callback(field, onanswer, |event: Event| {
                event.target_dyn_into::<HtmlInputElement>().map(|input| input.checked().to_string())
            });
            html! {
                <label class="check">
                    <input id={id} type="checkbox" checked={answer == "true"} {onchange} autofocus={is_first} aria-describedby={note.clone()} />{ field.label }
                </label>
            }
        }
        FieldKind::Many(choices) => checkbox_list(field, choices, answer, &note, onanswer, is_first),
    };
    html! {
        <div class="wizard-field" key={field.name}>
            { control }
            <p id={note} class="form-note" aria-live="polite">
                if let Some(problem) = problem { { dot(Mark::Warn) }{ problem.sentence() } } else { { field.help } }
            </p>
        </div>
    }
}

/// Radio buttons, each with the votes that it gives.
fn render_choice_cards(
    field: &Field,
    choices: &[Choice],
    answer: &str,
    note: &str,
    onanswer: &Callback<(&'static str, String)>,
    is_first: bool,
) -> Html {
    let (name, focused) = (field.name, first_id(field, answer).filter(|_| is_first));
    let card = |((value, label), outlook): (&Choice, &Outlook)| {
        let (id, chosen) = (format!("w-{name}-{value}"), value.clone());
        let onchange = onanswer.reform(move |_: Event| (name, chosen.clone()));
        html! {
            <label class="witness-card" key={value.clone()}>
                <input id={id.clone()} type="radio" {name} checked={!field.is_open && value == answer} {onchange}
                    autofocus={focused.as_ref() == Some(&id)} aria-label={label.clone()} aria-describedby={format!("{id}-votes")} />
                <span class="witness-name">{ label }</span>
                { votes_html(outlook, format!("{id}-votes")) }
            </label>
        }
    };
    html! {
        <fieldset id={format!("w-{name}")} tabindex="-1" aria-describedby={note.to_owned()}>
            <legend>{ field.label }</legend>
            <div class="witness-cards">{ for choices.iter().zip(&field.votes).map(card) }</div>
        </fieldset>
    }
}

fn checkbox_list(
    field: &Field,
    choices: &[Choice],
    answer: &str,
    note: &str,
    onanswer: &Callback<(&'static str, String)>,
    is_first: bool,
) -> Html {
    let first = choices.first().filter(|_| is_first).map(|(value, _)| value.as_str());
    let ticked = |value: &str| answer.lines().any(|line| line == value);
    let (name, all) = (field.name, choices.to_vec());
    let onchange = onanswer.reform(move |_: Event| (name, ticked_now(name, &all)));
    let tick = |(value, label): &Choice| {
        html! {
            <label class="check" key={value.clone()}>
                <input id={format!("w-{}-{value}", field.name)} type="checkbox" checked={ticked(value)} onchange={&onchange} autofocus={first == Some(value.as_str())} />{ label }
            </label>
        }
    };
    html! {
        <fieldset id={format!("w-{}", field.name)} tabindex="-1" aria-describedby={note.to_owned()}>
            <legend>{ field.label }</legend>
            <div class="wizard-many">
                if choices.is_empty() { <p class="quiet">{ "None is available yet." }</p> }
                { for choices.iter().map(tick) }
            </div>
        </fieldset>
    }
}

/// The values whose boxes are ticked, one a line, in the order of the list.
fn ticked_now(name: &str, choices: &[Choice]) -> String {
    let is_ticked = |value: &&str| {
        let input = dom::by_id(&format!("w-{name}-{value}"));
        input.is_some_and(|input| input.unchecked_into::<HtmlInputElement>().checked())
    };
    choices.iter().map(|(value, _)| value.as_str()).filter(is_ticked).collect::<Vec<_>>().join("\n")
}

/// Emits a field's value when its control changes.
fn answer_callback<E: AsRef<web_sys::Event> + 'static>(
    field: &Field,
    onanswer: &Callback<(&'static str, String)>,
    read: fn(E) -> Option<String>,
) -> Callback<E> {
    let (name, onanswer) = (field.name, onanswer.clone());
    Callback::from(move |event: E| {
        if let Some(answer) = read(event) {
            onanswer.emit((name, answer));
        }
    })
}
