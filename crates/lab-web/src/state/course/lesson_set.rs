//! The trainer's set of lessons that the learner is in. Opening its link enters it, and opening the course leaves it.
//!
//! Its lessons keep their own addresses, so an attempt is still in the set when it is continued from the front page.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use lab_lessons::{Lesson, LessonSet, SolutionCost};

use crate::platform::{browser, dom, storage, switches};
use crate::state::route::{self, Route};

/// In the site's storage, the link that was opened last. In a tab's, that tab's link.
const ENTERED: &str = "set";
/// In a tab's storage while it has left its set.
const LEFT: &str = "left-set";

thread_local! {
    static LAST: RefCell<Option<Rc<Entered>>> = RefCell::new(stored_set());
    static HAS_LEFT: Cell<bool> = Cell::new(storage::load_in_tab(LEFT).is_some());
}

struct Entered {
    /// Without `#`.
    link: String,
    set: Rc<LessonSet>,
    /// False if a one-file lab offers several variants, and the browser has not kept the learner's choice.
    is_variant_known: bool,
}

/// Where a lesson stands in the current set.
pub(crate) struct Place {
    entered: Rc<Entered>,
    /// Counted from 1.
    pub(crate) number: usize,
}

impl Place {
    /// The address of the set's list of lessons, from `#` on.
    pub(crate) fn list(&self) -> String {
        format!("#{}", self.entered.link)
    }

    /// The address and the title of the next lesson, or of the front page if the variant must be chosen first.
    pub(crate) fn next(&self) -> Option<(String, String)> {
        let set = &self.entered.set;
        let next = set.members().get(self.number)?;
        Some(match self.entered.is_variant_known || next.lesson.variants == 1 {
            true => (set.address(next), next.lesson.title.clone()),
            false => ("#".into(), "Choose your variant again".into()),
        })
    }
}

/// `None` outside a set. A trainer's own lesson has no other home, so it stays in its set.
pub(crate) fn place_of(lesson: &Lesson) -> Option<Place> {
    let entered = LAST.with_borrow(Clone::clone)?;
    let at = entered.set.position(lesson)?;
    (!HAS_LEFT.get() || entered.set.members()[at].name.is_none()).then_some(Place { number: at + 1, entered })
}

/// The set that was entered last, even if the learner has left it.
pub(crate) fn last() -> Option<Rc<LessonSet>> {
    LAST.with_borrow(|last| Some(last.as_ref()?.set.clone()))
}

/// What the solution costs in this lesson: as the address says, or else its set, or else its file.
pub(crate) fn solution_cost(lesson: &Lesson) -> SolutionCost {
    let switched = SolutionCost::NAMES.into_iter().find(|(name, _)| switches::is_set("solution-cost", name));
    let of_set = || place_of(lesson)?.entered.set.solution_cost;
    switched.map(|(_, cost)| cost).or_else(of_set).unwrap_or(lesson.solution_cost)
}

/// Enters the set that the address holds, or else leaves the current one. For the page that lists lessons.
pub(crate) fn follow_address() -> Result<Option<Rc<LessonSet>>, String> {
    // Without storage, the set lasts until the page is loaded again.
    let Route::Set(link) = route::current() else {
        if LAST.with_borrow(Option::is_some) {
            HAS_LEFT.set(true);
            let _ = storage::save_in_tab(LEFT, "");
        }
        return Ok(None);
    };
    let set = Rc::new(LessonSet::read(&link)?);
    let _ = (storage::save_in_tab(ENTERED, &link), storage::save(ENTERED, &link));
    storage::remove_in_tab(LEFT);
    HAS_LEFT.set(false);
    LAST.set(Some(Rc::new(Entered { link, set: set.clone(), is_variant_known: true })));
    Ok(Some(set))
}

/// A frame belongs to a course page, which has not asked for what the learner opened elsewhere.
fn stored_set() -> Option<Rc<Entered>> {
    let is_own_page = |_: &String| !browser::is_framed();
    let kept = storage::load_in_tab(ENTERED).or_else(|| storage::load(ENTERED).filter(is_own_page));
    let is_variant_known = kept.is_some() || dom::root().query_selector("#packed a + a").ok()?.is_none();
    let link = kept.or_else(|| packed_link().filter(is_own_page))?;
    Some(Rc::new(Entered { set: LessonSet::read(&link).ok()?.into(), link, is_variant_known }))
}

/// The link of the set or lesson that a trainer has packed into this one-file lab; without `#`.
pub(crate) fn packed_link() -> Option<String> {
    let address = dom::root().query_selector("#packed a").ok()??.get_attribute("href")?;
    Some(address.strip_prefix('#')?.to_owned())
}
