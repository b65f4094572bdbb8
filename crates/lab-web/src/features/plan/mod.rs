//! The plan of a cluster: a form, and the report that `lab-planner` makes from it.
//!
//! The state outlives the page, so that Back from the lab finds the same plan. It is never written to storage. Only the
//! values of a described cluster are in the address; real names are not.

mod address;
mod chart;
mod field;
mod form;
mod model;
mod output;
mod page;
mod rates;
mod results;
mod runs;
mod second_site;
mod sources;
mod vm_kinds;

use std::cell::Cell;

use lab_planner::Options;
use web_sys::HtmlElement;
use yew::Callback;

use self::model::Plan;
use self::output::Output;
use crate::platform::dom;
use crate::platform::job::Slices;
use crate::state::imported::{Reply, Request};
use crate::state::opening::EnterLab;
use crate::state::route::{self, PlanSource, Route, Subpage};
use crate::state::store::Store;
use crate::widget::button::Button;

/// Between two results, the progress bar moves after this many slices.
const SLICES_PER_RENDER: u32 = 10;

type AskImport = fn(Request, Reply);

#[derive(Default)]
struct State {
    /// `None` until the first visit.
    source: Option<PlanSource>,
    /// The latest plan of each [`PlanSource`].
    plans: [Option<Plan>; 3],
    /// Why the shown source has no plan.
    missing: String,
    enter: Option<EnterLab>,
    ask_import: Option<AskImport>,
    /// The result of the last action.
    notice: Option<Result<String, String>>,
    /// It waits for the complete report.
    output: Option<Output>,
    is_sharing: bool,
    work: Option<Slices>,
    is_working: bool,
    /// The control that opened the lab. It gets the focus again after Back.
    opener: Option<HtmlElement>,
    /// The element to focus after the next render.
    focus: Cell<Option<HtmlElement>>,
}

impl State {
    fn plan(&self) -> Option<&Plan> {
        self.plans[self.source? as usize].as_ref()
    }

    fn plan_mut(&mut self) -> Option<&mut Plan> {
        self.plans[self.source? as usize].as_mut()
    }
}

thread_local! { static STATE: Store<State> = Store::new(State::default()); }

pub(crate) fn show(source: PlanSource, enter: EnterLab, ask_import: AskImport) {
    let Some(root) = dom::by_id("planner") else { return };
    let is_first_visit = read_state(|state| state.source.is_none());
    write_state(|state| (state.enter, state.ask_import) = (Some(enter), Some(ask_import)));
    dom::show_screen("planner");
    show_source(source);
    if is_first_visit {
        sources::listen_for_drops();
        output::unfold_for_printing();
        yew::Renderer::<page::PlanPage>::with_root(root.into()).render();
    }
}

fn show_source(source: PlanSource) {
    write_state(|state| {
        let is_same_source = state.source.replace(source) == Some(source);
        (state.notice, state.output, state.is_sharing) = (None, None, false);
        let is_resumed = sources::load(state, source);
        let opener = state.opener.take().filter(|_| is_resumed && is_same_source);
        state.focus.set(opener.or_else(|| dom::by_id("plan-title")));
    });
    sources::refresh_if_stale(source);
    resume_work();
}

fn is_shown() -> bool {
    matches!(route::current(), Route::Subpage(Subpage::Plan(_)))
}

fn read_state<R>(select: impl FnOnce(&State) -> R) -> R {
    STATE.with(Store::clone).read(select)
}

fn write_state<R>(change: impl FnOnce(&mut State) -> R) -> R {
    STATE.with(Store::clone).write(change)
}

/// Changes the shown plan, and starts the work that the change needs.
fn edit_plan(edit: impl FnOnce(&mut Plan)) {
    write_state(|state| {
        let before = state.plan().map(|plan| plan.options.clone());
        state.plan_mut().map(edit);
        // The notice was about the earlier plan.
        if state.plan().map(|plan| &plan.options) != before.as_ref() {
            state.notice = None;
        }
    });
    resume_work();
}

/// Replaces all options at once. The answers get the focus, because the pressed button may disappear.
fn apply_options(options: Options) {
    edit_plan(|plan| {
        plan.remove_drafts(|_| true);
        plan.set_options(options);
    });
    focus_answers();
}

fn focus_answers() {
    write_state(|state| state.focus.set(dom::by_id("plan-answers")));
}

/// Plans in slices, until the report is complete or another page is shown.
fn resume_work() {
    let store = STATE.with(Store::clone);
    if store.read(|state| state.is_working || !state.plan().is_some_and(Plan::is_working)) {
        return;
    }
    let mut slices = 0;
    let work = Slices::new(move |slice| {
        let (has_news, continues) = store.write_silently(|state| {
            let plan = state.plan_mut().filter(|_| is_shown());
            let (has_news, continues) =
                plan.map_or((false, false), |plan| (plan.advance(|| slice.is_over()), plan.is_working()));
            state.is_working = continues;
            (has_news, continues)
        });
        slices += 1;
        if has_news || slices % SLICES_PER_RENDER == 0 {
            store.announce();
        }
        continues
    });
    write_state(|state| (state.work, state.is_working) = (Some(work), true));
}

fn button(label: &'static str, press: impl Fn() + 'static) -> Button {
    Button::text(label, Callback::from(move |()| press()))
}
