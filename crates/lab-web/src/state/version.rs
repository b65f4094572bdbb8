//! The versions of Windows Server that the open lab can start with.

use lab_units::WindowsVersion;

use super::autosave::tab;
use super::lab::{Lab, VERSION};
use super::page::Page;
use super::route::Route;

/// The oldest version that this lab can start with, if it offers a choice, and the reason.
pub(crate) fn oldest_version(lab: &Lab) -> (Option<WindowsVersion>, &'static str) {
    const LESSON: &str = "You cannot change the version here, because the lesson's answers depend on it.";
    match lab.route {
        _ if lab.lesson.is_some() => (None, LESSON),
        Route::Lesson(_)
        | Route::Incident(_)
        | Route::Set(_)
        | Route::ShortAddress(_)
        | Route::Subpage(_)
        | Route::Figure(_)
        | Route::Front => (None, LESSON),
        Route::Imported => {
            (None, "To change the version, correct it on the Your cluster page and rebuild the lab.")
        }
        Route::PlanRun => (None, "To change the version, go back to the plan."),
        Route::Link(_) => {
            (None, "You cannot change the version here, because a link replays a run as it was recorded.")
        }
        Route::Cloud => {
            (None, "You cannot change the version here, because CloudStack's agent needs 2012 R2.")
        }
        Route::Build => (
            Some(WindowsVersion::Ws2008),
            "In the console, New-LabHost -Era gives a single host another version.",
        ),
        Route::Watch | Route::Break | Route::Free => {
            (Some(WindowsVersion::Ws2008R2), "This lab has a shared volume, which needs 2008 R2 or later.")
        }
        Route::Spaces => (Some(WindowsVersion::Ws2016), "Storage Spaces Direct needs 2016 or later."),
        Route::TwoSites => (Some(WindowsVersion::Ws2016), "The lab with two sites needs 2016 or later."),
        Route::Room(_) => (
            Some(WindowsVersion::Ws2012),
            "The large labs start at 2012, which raised the limit to 64 nodes.",
        ),
        Route::Guests | Route::Designs => (
            Some(WindowsVersion::Ws2012R2),
            "These guests share a virtual disk, which needs 2012 R2 or later.",
        ),
    }
}

/// The versions that this lab can start with, the newest first.
pub(crate) fn offered_versions(lab: &Lab) -> Vec<WindowsVersion> {
    WindowsVersion::ALL
        .into_iter()
        .rev()
        .filter(|version| oldest_version(lab).0.is_some_and(|oldest| *version >= oldest))
        .collect()
}

/// Opens the lab of this address again, as a new run.
pub(crate) fn start_with(page: &Page, version: WindowsVersion) {
    let route = page.lab.read(|lab| lab.route.clone());
    VERSION.set(Some(version));
    let shown = page.clone();
    let enter = move |lab: Lab| {
        tab::remove(&lab.route);
        shown.open(lab);
    };
    if matches!(route, Route::Room(_)) {
        page.suspend();
    }
    crate::state::opening::build(route, Box::new(enter));
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_lab_opens_in_each_windows_version_that_it_offers() {
        for route in [
            Route::Free,
            Route::Build,
            Route::Guests,
            Route::Designs,
            Route::Spaces,
            Route::TwoSites,
            Route::Room(16),
        ] {
            let open = || Lab::open(&route).expect("it is a lab");
            for version in offered_versions(&open()) {
                VERSION.set(Some(version));
                assert_eq!(open().version(), version, "{route:?}");
            }
        }
    }
}
