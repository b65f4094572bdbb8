//! The controls of a figure.

use lab_figures::controls::{Change, Control, Settings, Style};
use yew::prelude::*;

use super::form::{self, option};

/// A control that has only one possible value is shown, but cannot be changed.
pub(crate) fn knobs(controls: Vec<Control>, settings: &Settings, onset: &Callback<Change>) -> Html {
    controls.into_iter().map(|control| render_control(settings.get(control.key), control, onset)).collect()
}

fn render_control(value: u32, control: Control, onset: &Callback<Change>) -> Html {
    let Control { key, label, ref values, .. } = control;
    let (index, text) = (values.iter().position(|it| *it == value).unwrap_or(0), control.text(value));
    // The field holds an index into the values.
    let oninput = {
        let (values, onset) = (values.clone(), onset.clone());
        Callback::from(move |event: InputEvent| {
            let value = form::value(&event).parse().ok().and_then(|index: usize| values.get(index));
            value.into_iter().for_each(|value| onset.emit((key, *value)));
        })
    };
    let disabled = values.len() == 1;
    match control.style {
        Style::Drawn | Style::Hidden => Html::default(),
        Style::Slider => html! {
            <label class="knob">
                <span>{ label }</span><b aria-hidden="true">{ &text }</b>
                <input type="range" min="0" max={(values.len() - 1).to_string()} value={index.to_string()}
                    aria-valuetext={text.clone()} {oninput} {disabled} />
            </label>
        },
        Style::Stepper => {
            let step = |sign: &'static str, name: &str, next: Option<u32>| {
                let onclick = onset.reform(move |_| (key, next.unwrap_or(value)));
                html! {
                    <button type="button" class="button square" aria-label={format!("{name} {}", label.to_ascii_lowercase())}
                        aria-disabled={next.is_none().then_some("true")} {onclick}>{ sign }</button>
                }
            };
            html! {
                <div class="knob is-inline">
                    <span>{ label }</span>
                    { step("−", "Fewer", index.checked_sub(1).map(|index| values[index])) }
                    <output>{ text }</output>
                    { step("+", "More", values.get(index + 1).copied()) }
                </div>
            }
        }
        Style::List => {
            let choice =
                |(index, it): (usize, &u32)| option(&index.to_string(), &control.text(*it), *it == value);
            html! {
                <label class="knob is-inline">
                    <span>{ label }</span>
                    <select class="field" {oninput} {disabled}>{ for values.iter().enumerate().map(choice) }</select>
                </label>
            }
        }
        Style::Switch | Style::Stack => {
            let choice = |(index, it): (usize, &u32)| {
                html! {
                    <label>
                        <input type="radio" name={key} value={index.to_string()} checked={*it == value} oninput={oninput.clone()} />
                        <span>{ control.text(*it) }</span>
                    </label>
                }
            };
            html! {
                <div class="knob" role="radiogroup" aria-label={label}>
                    <span aria-hidden="true">{ label }</span>
                    <div class={classes!("segments", (control.style == Style::Stack).then_some("is-stacked"))}>
                        { for values.iter().enumerate().map(choice) }
                    </div>
                </div>
            }
        }
    }
}
