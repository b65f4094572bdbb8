//! The address of a described cluster.

use gloo::timers::callback::Timeout;
use lab_planner::Options;

use super::model::Origin;
use super::read_state;
use crate::state::route::{self, PlanSource, Route, Subpage};

/// Browsers limit how often a page may change its address, so it follows the controls after this many milliseconds.
const DELAY_MS: u32 = 250;

/// Without `#`.
pub(super) fn fragment_of(options: &Options) -> String {
    format!("plan&{options}")
}

/// The options in the current address. A bare `#plan` is the example.
pub(super) fn read_options() -> Result<Options, String> {
    let fragment = route::fragment();
    // Mail and chat programs may escape the punctuation.
    let fragment = js_sys::decode_uri_component(&fragment).map_or(fragment, String::from);
    fragment.strip_prefix("plan&").map_or_else(|| Ok(Options::example()), str::parse)
}

/// Dropping the timer cancels the update.
pub(super) fn update_soon() -> Timeout {
    Timeout::new(DELAY_MS, update)
}

pub(super) fn update() {
    let options = read_state(|state| {
        state.plan().filter(|plan| matches!(plan.origin, Origin::Form)).map(|plan| plan.options.clone())
    });
    if let Some(options) = options
        && route::current() == Route::Subpage(Subpage::Plan(PlanSource::Form))
        && read_options().as_ref() != Ok(&options)
    {
        route::replace_fragment(&fragment_of(&options));
    }
}
