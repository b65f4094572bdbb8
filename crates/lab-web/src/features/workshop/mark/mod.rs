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
use crate::state::course::lesson_set;
use crate::widget::button::Button;
use crate::widget::form::{outcome, value};
use crate::widget::icon::Icon;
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
                <p class="lead">{ "Paste the lines that learners handed in, or drop their files or a ZIP here. Add the files of your own lessons. Each run is replayed, and only the points from that replay count. Nothing leaves this browser." }</p>
                <textarea class="field mono" rows="3" wrap="off" spellcheck="false" aria-label="Hand-ins" placeholder="One hand-in on each line. You can also paste a whole chat log." value={input.lines.clone()} {oninput} />
                <div class="lesson-tools">
                    { upload::button("Open hand-ins or lessons…", true, change.reform(Change::Files)) }
                    { Button::text("Clear", change.reform(|()| Change::Clear)).html() }
                    if matches!(*status, Status::Cancelled) { { Button::text("Continue marking", change.reform(|()| Change::Continue)).html() } }
                    if !input.lesson_files.iter().any(|file| file.is_set()) { { for offer_of_own_set(&change) } }
                    { for input.offered.iter().map(|file| render_offer(file.kind(), &file.title, file.text.clone(), &change)) }
                </div>
                { opened_files(&input, &change) }
                { outcome(&Err(problems_text(&status, troubles.cloned().collect()))) }
                <Results {marked} />
            </>
        },
    )
}

/// The set is only suggested, because the hand-ins may be from another class.
fn offer_of_own_set(change: &Callback<Change>) -> Option<Html> {
    let set = made_set::load().or_else(|| LessonSet::read(&lesson_set::packed_link()?).ok())?;
    Some(render_offer("set", &set.title, set.link().ok()?, change))
}

fn render_offer(kind: &str, title: &str, text: String, change: &Callback<Change>) -> Html {
    let onpress = change.reform(move |()| Change::Own(text.clone()));
    Button { class: "own-set", once: true, ..Button::text(format!("Use my {kind} “{title}”"), onpress) }
        .html()
}

fn opened_files(input: &Input, change: &Callback<Change>) -> Html {
    let row = |name: String, onremove: Callback<()>| {
        let remove = Button { once: true, ..Button::icon(format!("Remove {name}"), Icon::Close, onremove) };
        html! { <li><span>{ name }</span>{ remove.html() }</li> }
    };
    let own = input.lesson_files.iter().cloned().map(|file| {
        let name = format!("{} ({})", file.title, file.kind());
        row(name, change.reform(move |()| Change::RemoveLessonFile(file.clone())))
    });
    let others = input.files.iter().cloned();
    let others =
        others.map(|file| row(file.0.clone(), change.reform(move |()| Change::RemoveFile(file.clone()))));
    let summary = input.summary();
    html! {
        if !summary.is_empty() {
            <details class="opened-files"><summary>{ summary }</summary><ul>{ for own.chain(others) }</ul></details>
        }
    }
}

/// The wrong ZIP may hold thousands of files.
fn problems_text(status: &Status, mut troubles: Vec<String>) -> String {
    const MOST_LISTED: usize = 30;
    if troubles.len() > MOST_LISTED {
        let rest = troubles.split_off(MOST_LISTED - 1);
        troubles.push(format!("{} more files contained no hand-in.", lab_text::grouped(rest.len() as u64)));
    }
    troubles.extend(matches!(status, Status::Cancelled).then(|| "Marking was cancelled.".to_owned()));
    troubles.join("\n")
}
