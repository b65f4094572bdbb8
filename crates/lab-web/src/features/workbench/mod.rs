//! The Build tab: a shelf, the picture of the lab, and what a cluster still needs. `lab-workbench` decides what each
//! gesture means; this draws its parts as native buttons, so that a finger and the keyboard work as the mouse does.

mod arrays;
mod bench;
mod demonstration;
mod drag;
mod menu;
mod needs;
mod overlay;
mod proofs;
mod rack;
mod shelf;
mod spoken;
mod status;
mod tiles;

use lab_workbench::needs::Need;
use lab_workbench::picture::Picture;
use wasm_bindgen::JsCast;
use yew::prelude::*;

use self::bench::{Bench, State};
use self::menu::Menu;
use self::proofs::Proofs;
use self::tiles::Painter;
use crate::platform::pump::throttle;
use crate::state::lab::{CommandMark, Lab, use_lab_unhurried};
use crate::state::shortcuts;
use crate::state::store::{Store, use_watch};
use crate::state::ui::UiState;
use crate::state::view_model::is_large;
use crate::widget::description::description;
use crate::widget::list_keys;

/// The lab as the workbench shows it.
#[derive(PartialEq)]
struct View {
    picture: Picture,
    needs: Vec<Need>,
    /// The view's gestures are valid until the next command.
    mark: CommandMark,
    /// A lesson has its own hints and solutions.
    offers_help: bool,
}

impl View {
    fn of(lab: &Lab) -> Self {
        let world = lab.session.world();
        Self {
            picture: Picture::of(world),
            needs: lab_workbench::needs::of(&lab.session, lab.version()),
            mark: lab.command_mark(),
            offers_help: lab.lesson.is_none(),
        }
    }
}

/// While time runs, the view is made four times a second, and in a large lab once.
fn redraw_key(lab: &Lab) -> (CommandMark, u64, u64) {
    let looks = if is_large(lab.session.world()) { 1.0 } else { 4.0 };
    (lab.command_mark(), if lab.is_running { 0 } else { lab.stamp().1 }, throttle(lab.is_running, looks))
}

#[derive(Properties, PartialEq)]
pub(crate) struct WorkbenchProps {
    /// The row that follows a migration or a failure.
    pub story: Html,
}

#[component]
pub(crate) fn Workbench(props: &WorkbenchProps) -> Html {
    let lab = use_context::<Store<Lab>>().expect("the page provides the lab");
    let ui = use_context::<Store<UiState>>().expect("the page provides the UI state");
    let bench =
        (*use_memo((), |()| Bench { lab: lab.clone(), ui, state: Store::new(State::default()) })).clone();
    let key = use_lab_unhurried(redraw_key);
    let view = use_memo(key, |_| lab.read(View::of));
    let state = bench.state.read(State::clone);
    use_watch(bench.state.clone(), {
        let shown = state.clone();
        Box::new(move |state| *state != shown)
    });
    drag::use_drag(&bench);
    demonstration::use_wizard_hint(&bench);
    let progress = spoken::use_progress(&view.needs, view.offers_help);

    let painter = Painter { bench: &bench, view: &view, state: &state };
    let selected = state.selected.filter(|part| lab.read(|lab| part.is_in(lab.session.world())));
    let onclick = bench.callback(|bench, event: MouseEvent| {
        let target = event.target().and_then(|it| it.dyn_into::<web_sys::Element>().ok());
        let is_in =
            |it: web_sys::Element| !it.is_connected() || it.closest(KEEPS_MENU).is_ok_and(|it| it.is_some());
        if !target.is_some_and(is_in) {
            bench.close_menu();
        }
    });
    let class = classes!(
        "bench",
        state.is_plain.then_some("is-plain"),
        state.carried.is_some().then_some("is-dragging")
    );
    html! {
        <div id={overlay::BENCH} {class} {onclick} onkeydown={move_among_parts}>
            <div class="bench-frame">
                { painter.shelf() }
                <div class="bench-main" id={drag::SCROLLERS[0]}>
                    { painter.rack() }
                    <div class="bench-side">
                        { painter.needs() }
                        <Proofs bench={bench.clone()} mark={view.mark} />
                    </div>
                </div>
                { painter.status(&props.story) }
                { progress }
                { description("The rack in words", &spoken::describe(&view.picture)) }
            </div>
            { overlay::html() }
            if let Some(part) = selected { <Menu key={part.key()} bench={bench.clone()} view={view.clone()} {part} /> }
        </div>
    }
}

fn move_among_parts(event: KeyboardEvent) {
    list_keys::move_focus(&event, "#bench :is(section, .bench-menu)", "button, summary", shortcuts::has_key);
}

/// A click anywhere else closes the menu.
const KEEPS_MENU: &str = ".bench-menu, [data-name], .finding";
