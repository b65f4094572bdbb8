//! How fast simulated time passes.

use yew::prelude::*;

use crate::platform::pump::{SPEEDS, speed_text};
use crate::widget::form::{option, value};

/// The choice of speeds, `now` in thousandths of real time: a row of native radio buttons; on a narrow page a
/// select field with the same choices.
pub(super) fn speed(now: u32, onchange: &Callback<u32>) -> Html {
    let pick = {
        let onchange = onchange.clone();
        Callback::from(move |event: Event| {
            if let Ok(permille) = value(&event).parse() {
                onchange.emit(permille);
            }
        })
    };
    html! {
        <>
            <fieldset class="segments wide-only">
                <legend class="unseen">{ "Speed" }</legend>
                { for SPEEDS.iter().map(|speed| html! {
                    <label>
                        <input type="radio" name="speed" value={speed.to_string()} checked={*speed == now} onchange={&pick} />
                        <span>{ speed_text(*speed) }</span>
                    </label>
                }) }
            </fieldset>
            <select class="field narrow-only" aria-label="Speed" onchange={&pick}>
                { for SPEEDS.iter().map(|speed| option(&speed.to_string(), &speed_text(*speed), *speed == now)) }
            </select>
        </>
    }
}
