//! The controls of the form. The planner reads and checks every value.

use lab_planner::{Options, field};
use yew::prelude::*;

use super::edit_plan;
use super::model::Plan;
use crate::widget::form::{option, value};

fn label_of(key: &str) -> &'static str {
    field(key).map_or("", |field| field.label)
}

/// A field whose text is applied on Enter, or when it loses the focus.
pub(super) fn text_field(
    plan: &Plan,
    name: &str,
    label: &str,
    text: &str,
    apply: impl Fn(&mut Plan, &str) -> Result<(), String> + 'static,
) -> Html {
    let draft = plan.draft(name);
    let is_refused = draft.is_some_and(|draft| draft.error.is_some());
    let oninput = {
        let name = name.to_owned();
        move |event: InputEvent| edit_plan(|plan| plan.set_draft(&name, &value(&event), None))
    };
    let onchange = {
        let name = name.to_owned();
        move |event: Event| {
            let text = value(&event);
            edit_plan(|plan| plan.commit(&name, &text, |plan| apply(plan, text.trim())));
        }
    };
    // Text that is typed and then deleted again sends no `change`.
    let onblur = |_| edit_plan(|plan| plan.remove_drafts(|draft| draft.error.is_none()));
    html! {
        <input id={format!("plan-{name}")} class="field" aria-label={label.to_owned()} spellcheck="false" autocomplete="off"
            aria-invalid={is_refused.then_some("true")} aria-describedby={is_refused.then(|| format!("plan-{name}-error"))}
            value={draft.map_or(text, |draft| &draft.text).to_owned()} {oninput} {onchange} {onblur} />
    }
}

/// Why the text of a field was refused.
pub(super) fn error(plan: &Plan, name: &str) -> Html {
    let why = plan.draft(name).and_then(|draft| draft.error.as_ref());
    html! { if let Some(why) = why { <p id={format!("plan-{name}-error")} class="plan-error" role="alert">{ why }</p> } }
}

/// A bare number gets the unit of the value that it replaces, or else the usual one.
pub(super) fn with_unit(text: &str, shown: &str, usual: &str) -> String {
    let unit = shown.find(char::is_alphabetic).map_or(usual, |start| &shown[start..]);
    let is_bare = !text.is_empty() && !text.contains(char::is_alphabetic);
    if is_bare { format!("{text}{unit}") } else { text.to_owned() }
}

/// A label and a text field for one option, above an optional slider. Without a `unit`, nothing is added to a number.
pub(super) fn typed_option(plan: &Plan, key: &'static str, unit: &'static str, slider: Html) -> Html {
    typed_option_as(plan, key, key, unit, slider)
}

/// The same under another name, for an option that the page asks for in a second place.
pub(super) fn typed_option_as(
    plan: &Plan,
    name: &str,
    key: &'static str,
    unit: &'static str,
    slider: Html,
) -> Html {
    let apply = move |plan: &mut Plan, text: &str| match unit {
        "" => plan.set_value(key, text),
        _ => plan.set_value(key, &with_unit(text, &plan.shown(key), unit)),
    };
    html! {
        <div class="plan-field">
            <label for={format!("plan-{name}")}>{ label_of(key) }</label>
            { text_field(plan, name, label_of(key), &plan.shown(key), apply) }
            { slider }
            { error(plan, name) }
        </div>
    }
}

/// The slider offers the usual values, and stands at the one that is nearest to `current`.
pub(super) fn slider(
    plan: &Plan,
    key: &'static str,
    unit: &'static str,
    stops: &'static [u64],
    current: u64,
) -> Html {
    let nearest = (0..stops.len()).min_by_key(|index| stops[*index].abs_diff(current)).unwrap_or(0);
    let oninput = move |event: InputEvent| {
        if let Some(stop) = value(&event).parse().ok().and_then(|index: usize| stops.get(index)) {
            edit_plan(|plan| plan.drag_value(key, &format!("{stop}{unit}")));
        }
    };
    // A drag that ends where it began sends no `change`.
    html! {
        <input type="range" min="0" max={(stops.len() - 1).to_string()} value={nearest.to_string()} aria-label={label_of(key)}
            aria-valuetext={plan.shown(key)} {oninput} onchange={|_| edit_plan(Plan::end_drag)}
            onblur={|_| edit_plan(Plan::end_drag)} />
    }
}

fn on_choice(key: &'static str) -> Callback<Event> {
    Callback::from(move |event: Event| {
        let word = value(&event);
        edit_plan(|plan| plan.commit(key, &word, |plan| plan.set_value(key, &word)));
    })
}

/// All choices side by side.
pub(super) fn segments(plan: &Plan, key: &'static str) -> Html {
    let chosen = plan.value(key);
    let choice = |(word, label): &(&'static str, &'static str)| {
        html! {
            <label>
                <input type="radio" name={key} value={*word} checked={*word == chosen} onchange={on_choice(key)} />
                <span>{ *label }</span>
            </label>
        }
    };
    html! {
        <div class="plan-field" role="radiogroup" aria-label={label_of(key)}>
            <span aria-hidden="true">{ label_of(key) }</span>
            <div class="segments">{ for field(key).iter().flat_map(|field| field.choices).map(choice) }</div>
        </div>
    }
}

/// All choices in a list, for labels that are too long to stand side by side.
pub(super) fn long_choices(plan: &Plan, key: &'static str) -> Html {
    let chosen = plan.value(key);
    let choices = field(key).into_iter().flat_map(|field| field.choices);
    html! {
        <select class="field" aria-label={label_of(key)} onchange={on_choice(key)}>
            { for choices.map(|(word, label)| option(word, label, *word == chosen)) }
        </select>
    }
}

/// A list of the words that the planner accepts for this option.
pub(super) fn list(plan: &Plan, key: &'static str, words: &[&str]) -> Html {
    let chosen = plan.value(key);
    let choices = words.iter().filter_map(|word| {
        let mut options = Options::default();
        options.set(key, word).ok()?;
        Some(option(word, &options.show(key)?, *word == chosen))
    });
    html! {
        <label class="plan-field">
            <span>{ label_of(key) }</span>
            <select class="field" onchange={on_choice(key)}>{ for choices }</select>
        </label>
    }
}
