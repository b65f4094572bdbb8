//! Chooses a shift of incidents, and hands it out.

use lab_incident::{Shift, Symptom};
use lab_lessons::incident::Level;
use lab_workshop::{Output, ShiftPack};
use yew::prelude::*;

use super::files::{SITE, fetch_lab};
use crate::platform::storage;
use crate::state::route;
use crate::widget::button::Button;
use crate::widget::copy::CopyField;
use crate::widget::form::{option, outcome, save, value};
use crate::widget::icon::Icon;

/// The storage key of the shift that was last made.
const DRAFT: &str = "make-shift";

/// Changes a shift according to the value of a field.
type Edit = Box<dyn Fn(&mut Shift, &str)>;

fn new_number() -> u32 {
    1 + (js_sys::Math::random() * 9_999.0) as u32
}

fn without_level(shift: &Shift) -> impl Iterator<Item = &'static Symptom> {
    let chosen = Symptom::all().iter().filter(|it| shift.symptoms.is_empty() || shift.symptoms.contains(it));
    chosen.filter(|it| shift.level.is_some_and(|level| !it.has_level(level)))
}

#[component]
pub(crate) fn MakeShift() -> Html {
    let stored = || Shift::parse(&storage::load_own_or_last(DRAFT)?).ok();
    let shift = use_state(|| stored().unwrap_or_else(|| Shift::new(new_number())));
    let site = use_state(|| storage::load_own_or_last(SITE).unwrap_or_else(route::site));
    let saved = use_state(|| Ok(String::new()));
    use_effect_with((shift.name(), (*site).clone()), |(name, site)| {
        // Without storage, the trainer chooses again next time.
        let _ = (storage::save_in_both(DRAFT, name), storage::save_in_both(SITE, site));
    });
    let change = |how: Edit| {
        let shift = shift.clone();
        Callback::from(move |text: String| {
            let mut changed = (*shift).clone();
            how(&mut changed, &text);
            shift.set(changed);
        })
    };
    let on_select = |how| change(how).reform(|event: Event| value(&event));
    let oncount = on_select(Box::new(|shift, text| shift.count = text.parse().unwrap_or(shift.count)));
    let onlevel = on_select(Box::new(|shift, text| shift.level = Level::named(text)));
    let renumber = change(Box::new(|shift, _| shift.number = new_number())).reform(|()| String::new());
    let symptom = |it: &'static Symptom| {
        let onchange = on_select(Box::new(move |shift, _| {
            let is_kept = |other: &&Symptom| shift.symptoms.contains(other) != (*other == it);
            shift.symptoms = Symptom::all().iter().filter(is_kept).collect();
        }));
        html! { <label class="check"><input type="checkbox" checked={shift.symptoms.contains(&it)} {onchange} />{ &it.title }</label> }
    };
    let file = |label: &'static str, output: Output| {
        let (shift, saved) = ((*shift).clone(), saved.setter());
        let onpress = Callback::from(move |()| {
            let (pack, saved) = (ShiftPack(shift.clone()), saved.clone());
            saved.set(Ok("Preparing the file…".into()));
            yew::platform::spawn_local(async move {
                let bytes = fetch_lab().await.map_err(str::to_owned).and_then(|lab| pack.file(output, &lab));
                saved.set(bytes.and_then(|bytes| save(output.name(), &bytes)));
            });
        });
        Button { icon: Some(Icon::Export), ..Button::text(label, onpress) }.html()
    };
    let onsite = {
        let site = site.setter();
        Callback::from(move |event: InputEvent| site.set(value(&event)))
    };
    let count = |count: usize| option(&count.to_string(), &count.to_string(), count == shift.count);
    html! {
        <div class="stack">
            <p class="lead">{ "Every learner gets the same symptoms, but causes and clusters of their own. Allow about ten minutes for each incident." }</p>
            <section class="card stack wizard-field">
                <h2>{ "1. Choose the incidents" }</h2>
                <div class="form-row">
                    <label>{ "Incidents" }<select class="field" onchange={oncount}>{ for (1..=Shift::MOST_INCIDENTS).map(count) }</select></label>
                    <label>{ "Level" }
                        <select class="field" onchange={onlevel}>
                            { option("", "mixed", shift.level.is_none()) }
                            { for Level::ALL.map(|it| option(it.name(), it.name(), shift.level == Some(it))) }
                        </select>
                    </label>
                </div>
                { for without_level(&shift).map(|it| html! { <p class="quiet small">{ format!("“{}” has no cause of this level, so it gets another.", it.title) }</p> }) }
                <fieldset class="shift-symptoms"><legend>{ "Symptoms (all, if you select none)" }</legend>{ for Symptom::all().iter().map(symptom) }</fieldset>
            </section>
            <section class="card stack wizard-field">
                <h2>{ format!("2. Hand out {}", shift.title()) }</h2>
                <label>{ "Address of the lab" }<input class="field" type="url" value={site.to_string()} oninput={onsite} /></label>
                if let Some(warning) = lab_workshop::site_warning(&site) { <p class="lesson-note is-warn">{ warning }</p> }
                <CopyField label="Link to the shift" text={ShiftPack((*shift).clone()).address(&site)} />
                <div class="lesson-tools">
                    { file("Lab in one file", Output::OneFile) }
                    { file("SCORM 1.2 package", Output::Scorm) }
                    { Button::text("Draw another shift", renumber).html() }
                </div>
                { outcome(&saved) }
                <p class="quiet small">{ "Drop the learners’ hand-ins on " }<a href="#mark">{ "Mark hand-ins" }</a>{ " to see who is ready for which symptom." }</p>
            </section>
        </div>
    }
}
