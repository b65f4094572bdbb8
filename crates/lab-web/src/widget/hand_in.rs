//! Asks for the learner's name, and gives a hand-in as a line, a file or a QR code.

use std::rc::Rc;

use lab_lessons::Saved;
use lab_workshop::HandIn;
use yew::prelude::*;

use super::button::Button;
use super::copy::CopyField;
use super::form::{outcome, save, value};
use super::qr::qr;
use crate::platform::{dom, storage};

/// The storage key of the learner's name, and the id of its field.
const LEARNER: &str = "learner";

/// Some chats cut a longer message.
const LONG_LINE: usize = 2_000;

#[derive(PartialEq, Properties)]
pub(crate) struct HandInProps {
    /// Makes the hand-in under a name.
    pub(crate) make: Callback<String, Result<HandIn, String>>,
    /// Gets the name and the text of the file.
    pub(crate) onsave: Callback<(String, String)>,
}

#[derive(PartialEq, Properties)]
pub(crate) struct CourseHandInProps {
    pub(crate) title: AttrValue,
    /// All attempts at its lessons, the latest first.
    pub(crate) attempts: Rc<Vec<Saved>>,
    /// The address of the lab, or empty.
    pub(crate) site: AttrValue,
}

/// One hand-in for a whole course, or for a trainer's set.
#[component]
pub(crate) fn CourseHandIn(CourseHandInProps { title, attempts, site }: &CourseHandInProps) -> Html {
    let saved = use_state(|| Ok(String::new()));
    let work = use_memo(attempts.clone(), |attempts| {
        let by_lesson = Saved::worth_marking(attempts);
        let mut bundle = Saved::bundle(&by_lesson.concat());
        bundle.note_handed_in_at(seconds_since_1970());
        // Two texts of one lesson count once.
        let titles: Vec<_> = by_lesson.iter().map(|all| all.last().and_then(Saved::title)).collect();
        let is_new = |at: &usize| titles[*at].is_none() || !titles[..*at].contains(&titles[*at]);
        (bundle, (0..titles.len()).filter(is_new).count())
    });
    let (lessons, title, site, status) = (work.1, title.clone(), site.clone(), saved.setter());
    if lessons == 0 {
        return html! { <p>{ "There is nothing to hand in yet. This browser has no saved progress in any of these lessons." }</p> };
    }
    let make = Callback::from(move |name: String| {
        HandIn::of_course(work.0.clone(), &name, &title, lessons, &site).map_err(|error| error.to_string())
    });
    let onsave =
        Callback::from(move |(file, text): (String, String)| status.set(save(&file, text.as_bytes())));
    html! {
        <div class="stack wizard-field">
            <p>{ format!("The hand-in contains your work on {}, finished or not. You can continue and hand in again.", lab_text::counted(lessons, "lesson")) }</p>
            <HandInForm {make} {onsave} />
            { outcome(&saved) }
        </div>
    }
}

/// The time to note in a hand-in.
pub(crate) fn seconds_since_1970() -> u32 {
    (js_sys::Date::now() / 1_000.0) as u32
}

#[component]
pub(crate) fn HandInForm(HandInProps { make, onsave }: &HandInProps) -> Html {
    let name = use_state(|| storage::load(LEARNER).unwrap_or_default());
    let oninput = use_callback(name.setter(), |event: InputEvent, name| {
        let text = value(&event);
        // Without storage, the learner types the name again next time.
        let _ = storage::save(LEARNER, &text);
        name.set(text);
    });
    use_effect_with((), |()| yew::platform::spawn_local(async { dom::focus_id(LEARNER) }));
    html! {
        <>
            <label>{ "Your name" }<input id={LEARNER} class="field" maxlength="80" autocomplete="name" value={name.to_string()} {oninput} /></label>
            { match make.emit(name.to_string()) {
                Err(why) => html! { <p role="alert">{ why }</p> },
                Ok(_) if name.trim().is_empty() => html! { <p class="quiet">{ "Enter your name to get the line for your trainer." }</p> },
                Ok(hand_in) => delivery_options(hand_in, onsave),
            } }
        </>
    }
}

fn delivery_options(HandIn { line, link, file }: HandIn, onsave: &Callback<(String, String)>) -> Html {
    let text = format!("{line}\n");
    let code = qr(&link, "Your trainer can scan this.");
    let advice = match (line.len() > LONG_LINE, &code) {
        (true, _) => {
            "Give your trainer the file. The line of text has the same content, but is too long for some chat programs."
        }
        (false, Some(_)) => "Give your trainer this line, the file or the code.",
        (false, None) => "Give your trainer this line or the file.",
    };
    html! {
        <>
            <p>{ format!("Nothing is sent from here. {advice}") }</p>
            <CopyField label="Line to hand in" text={line} />
            <div>{ Button::text("Save as a file", onsave.reform(move |()| (file.clone(), text.clone()))).html() }</div>
            { for code }
        </>
    }
}
