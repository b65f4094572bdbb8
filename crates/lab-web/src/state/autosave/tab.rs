//! The run that this tab shows, and the runs that it showed at other addresses.

use lab_session::stored::InTab;

use crate::platform::pump::SPEEDS;
use crate::platform::storage::{self, NotSaved};
use crate::platform::{browser, switches};
use crate::state::route::Route;

/// The storage key of the run that the tab showed last.
const LAST: &str = "here";
/// Precedes the address in the key of any other run.
const AT: &str = "here#";

/// A run to open, with its speed and whether it is running.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct TabRun {
    pub(crate) link: String,
    pub(crate) speed_permille: u32,
    pub(crate) is_running: bool,
}

impl TabRun {
    pub(crate) fn paused(link: &str) -> TabRun {
        TabRun { link: link.to_owned(), speed_permille: 1_000, is_running: false }
    }

    fn read(route: &Route, stored: &str) -> Option<TabRun> {
        let stored =
            InTab::read(stored).filter(|it| Route::parse(it.fragment) == *route && *route != Route::Front)?;
        let paused = TabRun::paused(stored.link);
        let is_known = SPEEDS.contains(&stored.speed_permille);
        let speed_permille = if is_known { stored.speed_permille } else { paused.speed_permille };
        Some(TabRun { speed_permille, is_running: stored.is_running, ..paused })
    }

    fn text(&self, route: &Route) -> String {
        let TabRun { ref link, speed_permille, is_running } = *self;
        InTab { fragment: &route.fragment(), link, speed_permille, is_running }.text()
    }
}

/// The run that this tab last showed at this address.
pub(crate) fn load(route: &Route) -> Option<TabRun> {
    let read = |stored: Option<String>| TabRun::read(route, &stored?);
    match switches::switch("resume").as_deref() {
        Some("on") => read(storage::load(&storage_key(route))),
        Some("off") => None,
        _ if browser::is_framed() => read(storage::load_in_tab(&storage_key(route))),
        _ => read(storage::load_in_tab(LAST)).or_else(|| read(storage::load_in_tab(&storage_key(route)))),
    }
}

/// The run that this tab showed last, with its address.
pub(crate) fn last() -> Option<(Route, TabRun)> {
    let route = route_of(&storage::load_in_tab(LAST)?);
    load(&route).map(|run| (route, run))
}

/// If saving fails, the previous save is removed too, so that a reload does not restore a stale run.
pub(super) fn save(route: &Route, run: &TabRun) -> Result<(), NotSaved> {
    let text = run.text(route);
    let saved = if switches::is_set("resume", "on") {
        storage::save(&storage_key(route), &text)
    } else if browser::is_framed() {
        // The frames of one tab share its storage, and a course may show several labs.
        storage::save_in_tab(&storage_key(route), &text)
    } else {
        save_as_last(route, &text)
    };
    saved.inspect_err(|NotSaved| remove(route))
}

fn save_as_last(route: &Route, text: &str) -> Result<(), NotSaved> {
    storage::remove_in_tab(&storage_key(route));
    let other = storage::load_in_tab(LAST).filter(|other| !other.is_empty() && route_of(other) != *route);
    // If storage is full, delete the runs of other addresses. They are on the front page too.
    let saved = storage::save_in_tab(LAST, text).or_else(|NotSaved| {
        storage::names_in_tab(AT).iter().for_each(|name| storage::remove_in_tab(name));
        storage::save_in_tab(LAST, text)
    });
    if let Some(other) = other {
        let _ = storage::save_in_tab(&storage_key(&route_of(&other)), &other);
    }
    saved
}

/// A run that is continued through its link has two addresses. Makes the other one follow from `before` to `run`.
pub(super) fn update_other_addresses(route: &Route, before: &str, run: &TabRun) {
    for name in storage::names_in_tab(AT) {
        let other = Route::parse(&name[AT.len()..]);
        let has_link = [route, &other].iter().any(|it| matches!(it, Route::Link(_)));
        if has_link && load(&other).is_some_and(|stored| stored.link == before) {
            // If storage is full, that address keeps the earlier state.
            let _ = storage::save_in_tab(&name, &run.text(&other));
        }
    }
}

/// The lab at this address starts from its beginning next time.
pub(crate) fn remove(route: &Route) {
    if switches::is_set("resume", "on") {
        return storage::remove(&storage_key(route));
    }
    storage::remove_in_tab(&storage_key(route));
    if load(route).is_some() {
        // An empty value fits, and hides the key of the first release too.
        let _ = storage::save_in_tab(LAST, "");
    }
}

fn storage_key(route: &Route) -> String {
    format!("{AT}{}", route.fragment())
}

fn route_of(stored: &str) -> Route {
    Route::parse(stored.lines().next().unwrap_or_default())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tab_restores_its_run_only_at_the_same_address() {
        let run = TabRun { link: "r1.A~1".into(), speed_permille: 10_000, is_running: true };
        for route in [Route::Free, Route::Link("r1.B~2".into())] {
            assert_eq!(TabRun::read(&route, &run.text(&route)).as_ref(), Some(&run));
        }
        for stored in ["", "free", "free\n", "break\nr1.A~1", "\nr1.A~1"] {
            assert_eq!(TabRun::read(&Route::Free, stored), None, "{stored:?}");
        }
        assert_eq!(TabRun::read(&Route::Front, "\nr1.A~1"), None, "the front page shows no run");
    }

    #[test]
    fn a_saved_run_without_a_valid_speed_is_restored_paused() {
        for stored in ["free\nr1.A~1", "free\nr1.A~1\n7\nperhaps"] {
            assert_eq!(TabRun::read(&Route::Free, stored), Some(TabRun::paused("r1.A~1")));
        }
    }
}
