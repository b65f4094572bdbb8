//! The row under the picture: the story's headline, its phases, and what the user can do about it.

mod bar;

use std::rc::Rc;
use std::time::Duration;

use lab_explain::{Repair, Summary, repair};
use lab_kernel::SimTime;
use lab_view::availability::Ledger;
use lab_wizard::cluster_address;
use lab_world::{Command, World};
use web_sys::Element;
use yew::prelude::*;

use crate::platform::job::Slice;
use crate::platform::{browser, dom, pump};
use crate::state::lab::{CommandMark, Lab, use_lab_unhurried};
use crate::state::seek;
use crate::state::store::Store;
use crate::state::ui::{Dialog, UiState};
use crate::state::view_model::is_large;
use crate::widget::announcement::Announcer;
use crate::widget::button::{Button, Weight};
use crate::widget::measure::use_layout;
use crate::widget::status::{Mark, dot};

/// Events that the ledger reads between checks of the wall clock.
const EVENTS: usize = 2_000;

/// While time runs, the story is read four times a second, and in a large lab once.
fn redraw_key(lab: &Lab) -> (CommandMark, u64, u64) {
    let looks = if is_large(lab.session.world()) { 1.0 } else { 4.0 };
    let revision = if lab.is_running { 0 } else { lab.session.revision() };
    (lab.command_mark(), revision, pump::throttle(lab.is_running, looks))
}

#[component]
pub(crate) fn StoryRow() -> Html {
    let lab = use_context::<Store<Lab>>().expect("the page provides the lab");
    let (key, ledger, slices) =
        (use_lab_unhurried(redraw_key), use_mut_ref(Ledger::default), use_state(|| 0_u32));
    let shown = use_memo((key, *slices), move |_| {
        lab.read(|lab| {
            let is_read = read_slice(lab, &mut ledger.borrow_mut());
            if !is_read {
                yew::platform::spawn_local(async move {
                    browser::yield_for(Duration::ZERO).await;
                    slices.set(*slices + 1);
                });
            }
            if is_read || lab.session.played() == 0 {
                row_of(lab, &mut ledger.borrow_mut())
            } else {
                RowProps {
                    summary: Rc::new(Summary::new(Mark::Moving, "Reading the events…", "")),
                    repair: None,
                }
            }
        })
    });
    html! { <Row ..(*shown).clone() /> }
}

pub(crate) fn summary(lab: &Lab, ledger: &mut Ledger) -> Summary {
    Summary::latest(&lab.session, ledger, lab.is_running, done_sentence)
}

/// If a command has logged nothing, its console line says what it did.
fn done_sentence(world: &World, command: &Command) -> String {
    match cluster_address::given_by(command) {
        Some(address) => format!("The cluster was given the IP address {address}."),
        None => format!("Done: {}", lab_shell::mirror::line(world, command)),
    }
}

/// Keeps the row's place, so that the picture does not shrink when the row arrives.
pub(crate) fn placeholder() -> Html {
    html! { <div class="result"><p class="story quiet">{ "Loading…" }</p></div> }
}

/// The log of a large lab takes longer than a frame to read. Returns true when the ledger has reached its end.
fn read_slice(lab: &Lab, ledger: &mut Ledger) -> bool {
    let slice = Slice::new();
    while !ledger.catch_up_by(lab.session.world(), lab.session.log(), EVENTS) {
        if slice.is_over() {
            return false;
        }
    }
    true
}

/// In a lesson, finding the repair is the learner's task.
fn row_of(lab: &Lab, ledger: &mut Ledger) -> RowProps {
    let summary = summary(lab, ledger);
    let repair = if lab.lesson.is_some() { None } else { repair(&lab.session, ledger) };
    RowProps { summary: Rc::new(summary), repair }
}

#[derive(Properties, Clone, PartialEq)]
struct RowProps {
    summary: Rc<Summary>,
    repair: Option<Repair>,
}

/// The row has a fixed height, so that the picture above it does not jump.
#[component]
fn Row(props: &RowProps) -> Html {
    let lab = use_context::<Store<Lab>>().expect("the page provides the lab");
    let ui = use_context::<Store<UiState>>().expect("the page provides the UI state");
    let Summary { mark, headline, detail, segments, event, deadline } = &*props.summary;
    let (row, words, text) = (use_node_ref(), use_node_ref(), format!("{headline} {detail}"));
    // "More" holds for one headline, so that the next story has its bar again.
    let expanded = use_state_eq(|| None::<String>);
    let is_expanded = expanded.as_ref() == Some(headline);
    let layout = (text.clone(), segments.is_empty(), deadline.is_some(), props.repair.is_some(), is_expanded);
    let is_cut = use_is_cut(&row, &words, layout);

    // A time that counts up or down is no news.
    let topic = text.replace(|it: char| it.is_ascii_digit() || it == '.', "")
        + &event.map_or(0, |it| it.0).to_string();

    let tools = Tools { lab, ui, row: row.clone() };
    let more = (is_cut || is_expanded).then(|| {
        let next = (!is_expanded).then(|| headline.clone());
        let toggle = Callback::from(move |()| expanded.set(next.clone()));
        Button { weight: Weight::Plain, ..Button::text(if is_expanded { "Less" } else { "More" }, toggle) }
    });
    let repair = props.repair.as_ref().map(|repair| tools.repair(repair));
    let skip = deadline.map(|end| tools.skip(end));
    let why = event.map(|event| {
        Button::text("Why?", tools.ui.callback(move |ui, ()| ui.dialog = Some(Dialog::Why(event.0.into()))))
    });
    // Each button keeps its place among the children, and with it the focus.
    let [more, repair, skip, why] =
        [more, repair, skip, why].map(|it| it.map(Button::html).unwrap_or_default());
    html! {
        <section ref={row} class={classes!("result", mark.class())} aria-label="Story" tabindex="-1">
            <div class={classes!("story", is_expanded.then_some("is-expanded"))}>
                <div ref={words} class="story-words" title={is_cut.then(|| text.clone())} tabindex={is_expanded.then_some("0")}>
                    <strong>{ dot(*mark) }{ headline }</strong>{ " " }<span>{ detail }</span>
                </div>
                <div class="story-tools">{ more }{ repair }{ skip }{ why }</div>
                { bar::bar(segments) }
            </div>
            <Announcer {topic} {text} />
        </section>
    }
}

/// Whether some of the words do not fit. They are measured again when `layout` or the size of the row changes.
#[hook]
fn use_is_cut<T: PartialEq + 'static>(row: &NodeRef, words: &NodeRef, layout: T) -> bool {
    let is_cut = use_state_eq(|| false);
    let (setter, words) = (is_cut.setter(), words.clone());
    use_layout(row, layout, move |_| {
        let overflows = |it: &Element| {
            it.scroll_width() > it.client_width() || it.scroll_height() > it.client_height() + 1
        };
        let Some(words) = words.cast::<Element>() else { return };
        let lines = [words.first_element_child(), words.last_element_child()];
        setter.set(overflows(&words) || lines.iter().flatten().any(overflows));
    });
    *is_cut
}

/// The buttons that change the run.
#[derive(Clone)]
struct Tools {
    lab: Store<Lab>,
    ui: Store<UiState>,
    row: NodeRef,
}

impl Tools {
    /// Such a button disappears when it is pressed, so the row takes the focus. An open "Why?" would hold time.
    fn button(&self, label: &str, act: impl Fn(&Self) + 'static) -> Button {
        let tools = self.clone();
        let onpress = Callback::from(move |()| {
            dom::focus(&tools.row);
            tools.ui.write(|ui| ui.dialog = None);
            act(&tools);
        });
        Button { once: true, ..Button::text(label.to_owned(), onpress) }
    }

    fn repair(&self, repair: &Repair) -> Button {
        let commands = repair.commands.clone();
        let submit = move |tools: &Self| {
            let outcome = tools.lab.write(|lab| {
                let first = lab.session.played();
                let outcome = commands.iter().try_for_each(|it| lab.submit(it.clone()));
                lab.as_one_step(first);
                outcome
            });
            if let Err(reason) = outcome {
                tools.ui.write(|ui| ui.refuse(&reason));
            }
        };
        Button { class: "story-repair", ..self.button(&repair.label, submit) }
    }

    fn skip(&self, end: SimTime) -> Button {
        let jump = move |tools: &Self| {
            // At a high speed, the wait may have ended since the row was drawn.
            let mut seek = tools.lab.read(|lab| lab.seek(end.max(lab.session.now())));
            seek.on_arrival = Box::new(|lab, session| {
                (lab.session, lab.is_running) = (session, true);
                None
            });
            seek::start(&tools.lab, seek);
        };
        Button { weight: Weight::Primary, ..self.button("Skip the wait", jump) }
    }
}
