//! The places of the site and their pages: each has one name, one address and one page of help.
//!
//! The front page and the manual show the same bar without this program. A test keeps their copies equal.

use yew::prelude::*;

use super::page::current_page;
use super::route::{ImportPage, Route, Subpage};
use crate::widget::icon::mark;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Place {
    Course,
    Figures,
    Lab,
    OnCall,
    YourCluster,
    Teach,
}

/// Each place with its name and its address, in the order of the bar.
const PLACES: [(Place, &str, &str); 6] = [
    (Place::Course, "Course", "#learn"),
    (Place::Figures, "Figures", "#figure-migration"),
    (Place::Lab, "Lab", "#free"),
    (Place::OnCall, "On call", "#on-call"),
    (Place::YourCluster, "Your cluster", "#plan"),
    (Place::Teach, "Teach", "#teach"),
];

/// A page without a lab.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct SitePage {
    place: Place,
    pub(crate) title: &'static str,
    pub(crate) address: &'static str,
    /// Its page in the manual.
    pub(crate) help: &'static str,
}

const fn page(place: Place, title: &'static str, address: &'static str, help: &'static str) -> SitePage {
    SitePage { place, title, address, help }
}

const LESSONS: SitePage = page(Place::Course, "Lessons", "#learn", "docs/how-to/learn.html");
const EXAM: SitePage = page(Place::Course, "Take an exam", "#exam", "docs/how-to/learn.html#the-exam");
const ON_CALL: SitePage = page(Place::OnCall, "On call", "#on-call", "docs/how-to/on-call.html");
const SHIFT: SitePage = page(Place::OnCall, "Your shift", "#shift", "docs/how-to/on-call.html#shifts");
const AUTOPSY: SitePage = page(Place::OnCall, "Autopsy", "#autopsy", "docs/how-to/on-call.html#autopsy");
const PLAN: SitePage = page(Place::YourCluster, "Plan", "#plan", "docs/how-to/plan.html");
const IMPORT: SitePage = page(Place::YourCluster, "Import", "#import", "docs/how-to/import.html");
const TEACH: SitePage = page(Place::Teach, "Teach", "#teach", "docs/how-to/teach.html");
pub(crate) const AUTHOR: SitePage =
    page(Place::Teach, "Make an exercise", "#author", "docs/how-to/exercises.html");
pub(crate) const MAKE_SET: SitePage =
    page(Place::Teach, "Make a set of lessons", "#make-set", "docs/how-to/exercises.html");
pub(crate) const MAKE_SHIFT: SitePage =
    page(Place::Teach, "Make a shift", "#make-shift", "docs/how-to/on-call.html#shifts");
pub(crate) const MARK: SitePage = page(Place::Teach, "Mark hand-ins", "#mark", "docs/how-to/mark.html");
const PAGES: [SitePage; 12] =
    [LESSONS, EXAM, ON_CALL, SHIFT, AUTOPSY, PLAN, IMPORT, TEACH, AUTHOR, MAKE_SET, MAKE_SHIFT, MARK];

impl SitePage {
    pub(crate) const fn of(subpage: Subpage) -> Self {
        match subpage {
            Subpage::Course => LESSONS,
            Subpage::Exam => EXAM,
            Subpage::ImportPage(ImportPage::Autopsy(_)) => AUTOPSY,
            Subpage::Plan(_) => PLAN,
            Subpage::ImportPage(ImportPage::Import) => IMPORT,
            Subpage::OnCall => ON_CALL,
            Subpage::Shift => SHIFT,
            Subpage::MakeShift => MAKE_SHIFT,
            Subpage::Teach => TEACH,
            Subpage::Author => AUTHOR,
            Subpage::MakeSet => MAKE_SET,
            Subpage::Mark => MARK,
        }
    }

    /// The bar, and under it the pages of this place.
    pub(crate) fn header(self) -> Html {
        let link = |page: SitePage| {
            html! { <a href={page.address} aria-current={(page == self).then_some("page")}>{ page.title }</a> }
        };
        html! {
            <header class="site-head">
                { bar(self.place, self.help) }
                <nav class="place-pages" aria-label={PLACES[self.place as usize].1}>
                    { for PAGES.into_iter().filter(|it| it.place == self.place).map(link) }
                </nav>
            </header>
        }
    }
}

/// The title of the browser's tab.
pub(crate) fn title(route: &Route) -> String {
    let name = match route {
        Route::Front => return "Wolfpack: a failover-cluster lab in a page".to_owned(),
        Route::Subpage(subpage) => SitePage::of(*subpage).title,
        Route::Figure(fragment) if fragment.starts_with("lecture") => "Lecture",
        Route::Figure(_) => PLACES[Place::Figures as usize].1,
        Route::Lesson(_) | Route::Set(_) | Route::ShortAddress(_) => PLACES[Place::Course as usize].1,
        Route::Incident(_) => PLACES[Place::OnCall as usize].1,
        _ => PLACES[Place::Lab as usize].1,
    };
    format!("{name}: Wolfpack")
}

/// The bar of a page without a lab. `help` is the address of its page in the manual.
pub(crate) fn bar(current: Place, help: &'static str) -> Html {
    html! {
        <div class="site-bar">
            <a class="site-home" href="#" aria-label="Wolfpack, front page">{ mark() }<span>{ "Wolfpack" }</span></a>
            { links(current) }
            <a class="site-help" href={help} target="_blank">{ "Help" }</a>
        </div>
    }
}

/// A link to each place.
pub(crate) fn links(current: Place) -> Html {
    let link = |(place, name, address): (Place, &'static str, &'static str)| {
        let open_lab = (place == Place::Lab).then(address_of_open_lab).flatten();
        let href = open_lab.unwrap_or_else(|| address.to_owned());
        html! { <a {href} aria-current={(place == current).then_some("true")}>{ name }</a> }
    };
    html! { <nav class="places" aria-label="Places">{ for PLACES.map(link) }</nav> }
}

/// The place Lab leads back to the lab that was left, unless that belongs to a lesson.
fn address_of_open_lab() -> Option<String> {
    let route: Route = current_page()?.lab.read(|lab| lab.lesson.is_none().then(|| lab.route.clone()))?;
    Some(format!("#{}", route.fragment()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_front_page_and_the_manual_have_the_same_places() {
        let pages = [
            (include_str!("../../../../index.html"), ""),
            (include_str!("../../../../www/check.html"), "./"),
            (include_str!("../../../../docs/theme/page.html"), "{docs}../"),
        ];
        for (page, site) in pages {
            let links = PLACES.map(|(_, name, address)| format!(r#"<a href="{site}{address}">{name}</a>"#));
            assert!(page.contains(&links.concat()), "{site}");
        }
    }

    #[test]
    fn each_page_is_found_at_its_address() {
        for page in PAGES {
            let Route::Subpage(subpage) = Route::parse(page.address) else { panic!("{}", page.address) };
            assert!(SitePage::of(subpage) == page, "{}", page.address);
        }
    }
}
