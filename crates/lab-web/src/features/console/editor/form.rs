//! The form that asks for the parameters of a script.

use lab_shell::ScriptParameter;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::call::{self, Control};
use super::scripts;
use crate::widget::command::command_text;
use crate::widget::form::value;

const NUMBER: &str = r"\s*-?[0-9]+(\.[0-9]+)?([kKmMgGtTpP][bB])?\s*";
const YES: &str = "$true";
const NO: &str = "$false";

#[derive(Properties, PartialEq)]
pub(super) struct FormProps {
    pub script: AttrValue,
    pub parameters: Vec<ScriptParameter>,
    /// The choice of the host.
    pub run_on: Html,
    /// Gets the line that calls the script.
    pub onrun: Callback<String>,
}

#[component]
pub(super) fn Form(FormProps { script, parameters, run_on, onrun }: &FormProps) -> Html {
    let update = use_force_update();
    // In the order of the parameters. Handlers read it here, because Enter may come before the next render.
    let values = use_mut_ref(|| parameters.iter().map(first_value).collect::<Vec<_>>());
    let onsubmit = {
        let (script, parameters, values, onrun) =
            (script.clone(), parameters.clone(), values.clone(), onrun.clone());
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let line = call::line(&script, &parameters, &values.borrow());
            onrun.emit(line);
        })
    };
    let field = |(at, parameter): (usize, &ScriptParameter)| {
        let (all, update) = (values.clone(), update.clone());
        let names: Vec<String> = parameters.iter().map(|parameter| parameter.name.clone()).collect();
        let onvalue = Callback::from(move |value| {
            all.borrow_mut()[at] = value;
            let named = names.iter().cloned().zip(all.borrow().clone()).collect();
            scripts::store().write(|scripts| scripts.shown_mut().values = named);
            update.force_update();
        });
        field(at, parameter, &values.borrow()[at], onvalue)
    };
    html! {
        <form class="parameters" {onsubmit}>
            <p class="quiet">{ "Leave a field empty to use the script's default. The console prompts for any required value." }</p>
            { for parameters.iter().enumerate().map(field) }
            <footer>
                <pre class="mono" tabindex="0" role="group" aria-label="Console line">{ command_text(&call::line(script, parameters, &values.borrow())) }</pre>
                { run_on.clone() }
                <button type="submit" class="button primary">{ "Run script" }</button>
            </footer>
        </form>
    }
}

fn first_value(parameter: &ScriptParameter) -> String {
    if parameter.is_mandatory && Control::of(parameter) == Control::Secret {
        return YES.to_owned();
    }
    scripts::store().read(|scripts| {
        let last = scripts.shown().values.iter().find(|(name, _)| *name == parameter.name);
        last.map(|(_, value)| value.clone()).unwrap_or_default()
    })
}

fn field(at: usize, parameter: &ScriptParameter, value: &str, onvalue: Callback<String>) -> Html {
    let (id, control) = (format!("parameter-{at}"), Control::of(parameter));
    let how = match control {
        Control::List if parameter.choices.is_empty() => "Separate multiple values with commas.".to_owned(),
        Control::List => format!("One or more of: {}.", parameter.choices.join(", ")),
        Control::Code => "Enter the value in PowerShell syntax.".to_owned(),
        Control::Secret => {
            "If you tick this, the console prompts for the value when the script starts.".to_owned()
        }
        Control::Switch | Control::Truth | Control::Choice | Control::Number | Control::Text => String::new(),
    };
    let facts = [parameter.type_name.as_deref(), parameter.is_mandatory.then_some("mandatory")];
    html! {
        <div class="parameter">
            <label for={id.clone()}>
                <strong>{ &parameter.name }</strong>{ " " }
                <span class="quiet small">{ facts.into_iter().flatten().collect::<Vec<_>>().join(", ") }</span>
            </label>
            { render_input(&id, parameter, value, onvalue) }
            <p id={format!("{id}-help")} class="quiet small">{ [parameter.help.as_deref().unwrap_or_default(), &how].join(" ").trim().to_owned() }</p>
        </div>
    }
}

fn render_input(id: &str, parameter: &ScriptParameter, given: &str, onvalue: Callback<String>) -> Html {
    let (id, help) = (id.to_owned(), format!("{id}-help"));
    let default = parameter.default.clone().filter(|_| !parameter.is_mandatory).unwrap_or_default();
    let control = Control::of(parameter);
    let choices =
        if control == Control::Truth { vec![YES.into(), NO.into()] } else { parameter.choices.clone() };
    // Every field has `autofocus`, and the dialog gives the focus to the first. None is `required`, because the others
    // may choose a parameter set that does without it.
    match control {
        Control::Switch | Control::Secret => {
            let is_default = control == Control::Switch && default.eq_ignore_ascii_case(YES);
            let onchange = onvalue.reform(move |event: Event| {
                match event.target_unchecked_into::<HtmlInputElement>().checked() {
                    is_on if is_on == is_default => String::new(),
                    is_on => if is_on { YES } else { NO }.to_owned(),
                }
            });
            let checked = given == YES || given.is_empty() && is_default;
            html! { <input {id} type="checkbox" autofocus=true aria-describedby={help} {checked} {onchange} /> }
        }
        Control::Truth | Control::Choice => html! {
            <select {id} class="field" autofocus=true aria-describedby={help} onchange={onvalue.reform(|event| value(&event))}>
                <option value="" selected={given.is_empty()}>{ if default.is_empty() { default } else { format!("Default: {default}") } }</option>
                { for choices.into_iter().map(|choice| html! { <option selected={given == choice} value={choice.clone()}>{ choice.as_str() }</option> }) }
            </select>
        },
        Control::Number | Control::Text | Control::List | Control::Code => {
            let is_number = control == Control::Number;
            html! {
                <input {id} type="text" class="field" autofocus=true aria-describedby={help} spellcheck="false" autocapitalize="off" autocomplete="off"
                    pattern={is_number.then_some(NUMBER)} title={is_number.then_some("A number, such as 3 or 4GB")}
                    placeholder={default} value={given.to_owned()} oninput={onvalue.reform(|event: InputEvent| value(&event))} />
            }
        }
    }
}
