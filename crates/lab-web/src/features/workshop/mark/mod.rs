//! Mark hand-ins: pasted lines or files in, the class table out.

mod details;
mod grid;
mod input;
mod job;
pub(crate) mod opened_link;
mod results;

use lab_lessons::LessonSet;
use lab_workshop::mark::Replays;
use yew::prelude::*;

use self::input::{Change, Input};
use self::job::Status;
use self::results::Results;
use super::made_set;
use crate::state::lesson_set;
use crate::widget::button::Button;
use crate::widget::form::{outcome, value};
use crate::widget::upload;

#[derive(PartialEq, Properties)]
pub(crate) struct MarkingProps {
    /// Each visit may bring a hand-in.
    pub(crate) visit: f64,
}

#[component]
pub(crate) fn Marking(_: &MarkingProps) -> Html {
    let (input, status) = (use_reducer(Input::load), use_state(|| Status::Working));
    let replays = use_memo((), |()| Replays::default());
    let change = use_callback(input.dispatcher(), |change, input| input.dispatch(change));
    use_effect_with(((*input).clone(), status.setter()), move |(input, show)| {
        job::start(input, (*replays).clone(), show.clone());
    });
    let onlink = change.reform(Change::Link);
    use_effect(move || opened_link::take().into_iter().for_each(|link| onlink.emit(link)));
    let oninput = change.reform(|event: InputEvent| Change::Typed(value(&event)));
    let marked = if let Status::Done(marked) = &*status { Some(marked.clone()) } else { None };
    let troubles = input.troubles.iter().chain(marked.iter().flat_map(|it| &it.troubles));
    upload::drop_zone(
        "stack marking",
        change.reform(Change::Files),
        html! {
            <>
                <p class="lead">{ "Paste the lines that learners handed in, or drop their files or a ZIP here. Add the files of your own lessons. Each run is played again, and only those points count. Nothing leaves this browser." }</p>
                <textarea class="field mono" rows="3" wrap="off" spellcheck="false" aria-label="Hand-ins" placeholder="One hand-in on each line. A whole chat log works too." value={input.lines.clone()} {oninput} />
                <div class="lesson-tools">
                    { upload::button("Open hand-ins or lessons…", true, change.reform(Change::Files)) }
                    { Button::text("Clear", change.reform(|()| Change::Clear)).html() }
                    if matches!(*status, Status::Cancelled) { { Button::text("Continue marking", change.reform(|()| Change::Continue)).html() } }
                    if !input.lesson_files.iter().any(|file| file.is_set()) { { for offer_of_own_set(&change) } }
                    <p class="quiet">{ input.summary() }</p>
                </div>
                { outcome(&Err(trouble_text(&status, troubles.cloned().collect()))) }
                <Results {marked} />
            </>
        },
    )
}

/// It is only offered, because the hand-ins may be from another class.
fn offer_of_own_set(change: &Callback<Change>) -> Option<Html> {
    let set = made_set::load().or_else(|| LessonSet::read(&lesson_set::packed_link()?).ok())?;
    let link = set.link().ok()?;
    let onpress = change.reform(move |()| Change::Set(link.clone()));
    Some(Button { class: "own-set", ..Button::text(format!("Use my set “{}”", set.title), onpress) }.html())
}

/// The wrong ZIP may hold thousands of files.
fn trouble_text(status: &Status, mut troubles: Vec<String>) -> String {
    const MOST_LISTED: usize = 30;
    if troubles.len() > MOST_LISTED {
        let rest = troubles.split_off(MOST_LISTED - 1);
        troubles.push(format!("{} more files gave no hand-in.", lab_text::grouped(rest.len() as u64)));
    }
    troubles.extend(matches!(status, Status::Cancelled).then(|| "Marking was cancelled.".to_owned()));
    troubles.join("\n")
}
