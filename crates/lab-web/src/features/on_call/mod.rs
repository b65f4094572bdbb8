//! On call in the page. `lab-incident` draws an incident and `lab-lessons` judges it; this part shows both.

mod clock;
mod drill;
mod hand_in;
mod lanes;
mod night_state;
mod overview;
mod pane;
mod post_mortem;
mod record;
mod shift;

use std::rc::Rc;

use lab_incident::Draw;
use lab_lessons::Saved;
use lab_lessons::incident::Night;
use lab_session::Session;
use lab_stage::scene::Scene;

use self::night_state::NightState;
pub(crate) use self::overview::Overview;
pub(crate) use self::shift::ShiftPage;
use crate::platform::switches;
use crate::state::autosave::saved_lessons;
use crate::state::lab::Lab;
use crate::state::route::{self, Route};
use crate::widget::button::Reason;

/// Begins the address of an incident, and is followed by its seed.
const PREFIX: &str = "on-call-";

/// What other features do for this one.
#[derive(Clone, Copy)]
pub(crate) struct Tools {
    /// Runs a line in the console.
    pub run: fn(String),
    pub picture: fn(Rc<Scene>) -> yew::Html,
}

/// There is only one set.
impl PartialEq for Tools {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

fn address_of(seed: u32) -> String {
    format!("#{PREFIX}{seed}")
}

/// A learning platform keeps the learner's work itself, and allows one try.
fn is_kept_here() -> bool {
    !switches::is_set("resume", "off")
}

/// Opens the night in the link, or else the incident in the address. If that has no work yet, the attempt that this
/// browser has stored goes on.
pub(crate) fn open(route: &Route, link: Option<&str>, tools: Tools) -> Result<Lab, Reason> {
    let stored = |is_it: &dyn Fn(&str, &str) -> bool| {
        saved_lessons().into_iter().find(|it| is_kept_here() && is_it(&it.title, &it.link)).map(|it| it.link)
    };
    let Some(link) = link else {
        let fragment = route.fragment();
        let rest = fragment.trim_start_matches(PREFIX);
        let (seed, work) = rest.split_once("&work=").unwrap_or((rest, ""));
        let seed = if *route == drill::route() {
            Err(drill::IS_GONE.into())
        } else {
            lab_incident::parse_seed(seed)
        };
        let seed = seed.map_err(to_reason)?;
        return match stored(&|title, _| lab_incident::seed_of_title(title) == Some(seed)) {
            Some(link) => open(route, Some(&link), tools),
            None => draw(seed, work)
                .map(|opened| enter(opened, &Saved::default(), route, tools))
                .map_err(to_reason),
        };
    };
    let saved = Saved::read(link).map_err(to_reason)?;
    let is_attempt =
        |link: &str| Saved::read(link).is_ok_and(|it| it.fingerprint == saved.fingerprint && !it.is_fresh());
    if let Some(begun) = saved.is_fresh().then(|| stored(&|_, link| is_attempt(link))).flatten() {
        return open(route, Some(&begun), tools);
    }
    let opened = lab_incident::resume(&saved).map_err(to_reason)?;
    // The link of a drill holds real names, and people copy the address.
    let route = if opened.1.is_imported() { drill::route() } else { route.clone() };
    if route != route::current() {
        route::replace_fragment(&route.fragment());
    }
    let mut lab = enter(opened, &saved, &route, tools);
    link.clone_into(&mut lab.opened_from);
    Ok(lab)
}

/// `work` is what a learning platform has kept; it may be empty.
fn draw(seed: u32, work: &str) -> Result<(Night, Session), String> {
    let (night, lab) = Draw::of(seed).night()?;
    match Saved::read(work) {
        Ok(work) if work.fingerprint == night.lesson.fingerprint() => night.continued(&work),
        _ => Ok((night, lab)),
    }
}

fn enter((mut night, session): (Night, Session), saved: &Saved, route: &Route, tools: Tools) -> Lab {
    night.is_retry |= !night.is_closed && is_kept_here() && record::load().has(night.lesson.fingerprint());
    let mut lab = Lab::with_session(session, route);
    lab.lesson = Some(Rc::new(NightState::new(night, saved, &lab, tools)));
    lab
}

fn to_reason(error: impl std::fmt::Display) -> Reason {
    Reason::new(error.to_string(), "")
}
