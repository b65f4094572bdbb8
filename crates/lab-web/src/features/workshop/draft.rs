//! The form that turns a run into a lesson file.

use lab_lessons::SolutionCost;
use lab_workshop::draft::{Draft, SETUP_ENDS};
use yew::prelude::*;

use crate::widget::form::{option, value};

const HELP: [&str; 4] = ["always", "after 5 min", "after 10 min", "never"];

/// Sets one field of the draft to a text.
pub(super) type Setter = fn(&mut Draft, String);

pub(super) fn form(draft: &Draft, onchange: &Callback<(Setter, String)>) -> Html {
    let on = |set: Setter| onchange.reform(move |event: InputEvent| (set, value(&event)));
    let toggle = on(|draft, title| {
        draft.goals.iter_mut().filter(|it| it.title == title).for_each(|it| it.is_chosen ^= true)
    });
    html! {
        <div class="stack wizard-field">
            <label>{ "Title" }<input class="field" value={draft.title.clone()} oninput={on(|it, text| it.title = text)} /></label>
            <label>{ "Task" }<textarea class="field" rows="3" value={draft.task.clone()} oninput={on(|it, text| it.task = text)} /></label>
            <label>{ format!("{SETUP_ENDS}. The later commands become the solution, except those that failed.") }
                <select class="field" oninput={on(|it, at| it.start_ends = at.parse().unwrap_or_default())}>
                    { for draft.commands.iter().enumerate().map(|(at, command)| option(&at.to_string(), command.lines().next().unwrap_or_default(), at == draft.start_ends)) }
                </select>
            </label>
            <fieldset>
                <legend>{ "Goals, one point each" }</legend>
                { for draft.goals.iter().map(|goal| html! {
                    <label class="check"><input type="checkbox" value={goal.title.clone()} checked={goal.is_chosen} oninput={&toggle} />{ &goal.title }</label>
                }) }
                <p class="quiet small">{ "The list shows up to eight VMs and services and eight volumes, starting with those in your latest commands. Write other goals in the lesson file." }</p>
            </fieldset>
            <label>{ "Hints, one on each line" }<textarea class="field" rows="2" value={draft.hints.clone()} oninput={on(|it, text| it.hints = text)} /></label>
            <label>{ "Offer hints and the solution" }
                <select class="field" oninput={on(|it, text| it.help = text)}>
                    { for HELP.map(|when| option(when, when, when == draft.help)) }
                </select>
            </label>
            <label>{ "Share of the points that viewing the solution costs" }
                <select class="field" name="solution-cost" oninput={on(|it, text| it.solution_cost = text)}>
                    { for SolutionCost::NAMES.map(|(name, _)| option(name, name, name == draft.solution_cost)) }
                </select>
            </label>
            <label>{ "Variants. They differ in their random timing. To vary more, use $Variant in the file." }
                <input class="field" type="number" min="1" max="500" value={draft.variants.clone()} oninput={on(|it, text| it.variants = text)} />
            </label>
        </div>
    }
}
