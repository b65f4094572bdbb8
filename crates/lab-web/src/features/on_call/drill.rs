//! A drill: an incident in the cluster of the open lab.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use lab_incident::{Draw, Tries};
use lab_lessons::Saved;
use lab_lessons::incident::Night;
use lab_session::Session;

use super::{PREFIX, Tools, enter, record, to_reason};
use crate::platform::job::{self, Job, Progress, Slice};
use crate::state::autosave::tab;
use crate::state::lab::Lab;
use crate::state::page::current_page;
use crate::state::route::{self, Route};
use crate::state::store::Store;

pub(super) const IS_GONE: &str =
    "This tab holds no drill. Open your cluster in the lab, and then start one under On call.";

thread_local! {
    /// The cluster of the last drill, whose lab that drill has replaced.
    static CLUSTER: RefCell<Option<Rc<Session>>> = const { RefCell::new(None) };
    /// Identifies the lab that a post-mortem has opened. It has the fault of its incident.
    pub(super) static REPLAYED: Cell<Option<u64>> = const { Cell::new(None) };
    /// Why the last drill could not be drawn; empty if it could.
    pub(super) static REFUSAL: Store<String> = Store::new(String::new());
}

/// It holds nothing, because the names of a real cluster do not belong into the browser's history.
pub(super) fn route() -> Route {
    Route::Incident(format!("{PREFIX}drill"))
}

/// The cluster of the open lab, or else that of the last drill.
pub(super) fn cluster() -> Option<Rc<Session>> {
    let of_lab = |lab: &Lab| {
        (lab.lesson.is_none()
            && REPLAYED.get() != Some(lab.command_mark().0)
            && lab.session.world().cluster().is_some())
        .then(|| Rc::new(lab.session.clone()))
    };
    current_page()?.lab.read(of_lab).or_else(|| CLUSTER.with_borrow(Clone::clone))
}

pub(super) fn start(cluster: Rc<Session>, tools: Tools) {
    let seed = 1 + (record::chance() % 999_999) as u32;
    let tries = Draw { cluster: Some(&cluster), ..Draw::of(seed) }.tries();
    CLUSTER.set(Some(cluster));
    REFUSAL.with(|it| it.write(String::clear));
    job::start(Box::new(Drawing { tries, tools, outcome: None }));
}

struct Drawing {
    tries: Tries,
    tools: Tools,
    outcome: Option<Result<(Night, Session), String>>,
}

impl Job for Drawing {
    fn advance(&mut self, _: &Slice) -> Option<Progress> {
        self.outcome = self.tries.advance();
        self.outcome.is_none().then(|| ("Looking for a fair incident", self.tries.permille()))
    }

    fn finish(self: Box<Self>) {
        let (Some(page), Some(outcome)) = (current_page(), self.outcome) else { return };
        match outcome {
            Ok(opened) => {
                tab::remove(&route());
                route::navigate(&route());
                page.open(enter(opened, &Saved::default(), &route(), self.tools));
            }
            Err(why) if route::current() == route() => page.ui.write(|ui| ui.refuse(&to_reason(why))),
            Err(why) => REFUSAL.with(|it| it.write(|it| *it = why)),
        }
    }
}
