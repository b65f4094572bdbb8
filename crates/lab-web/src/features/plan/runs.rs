//! Opens the runs behind a plan in the lab.

use lab_design::Building;
use lab_planner::Moment;
use lab_session::Session;
use wasm_bindgen::JsCast;

use super::{address, write_state};
use crate::platform::job::{self, Job, Progress, Slice};
use crate::state::autosave::tab;
use crate::state::lab::Lab;
use crate::state::page::current_page;
use crate::state::route::{self, Route};
use crate::widget::status::Mark;

pub(super) fn open(moment: &Moment) {
    let opener = gloo::utils::document().active_element().map(JsCast::unchecked_into);
    write_state(|state| (state.opener, state.notice) = (opener, None));
    job::start(Box::new(Opening { building: moment.open(), result: None }));
}

struct Opening {
    building: Building,
    result: Option<Result<Session, String>>,
}

impl Job for Opening {
    fn advance(&mut self, slice: &Slice) -> Option<Progress> {
        while self.result.is_none() && !slice.is_over() {
            self.result = self.building.advance();
        }
        self.result.is_none().then(|| ("Opening the run", self.building.permille()))
    }

    fn finish(self: Box<Self>) {
        match self.result.expect("the job is done") {
            Ok(session) => enter_lab(session),
            Err(why) => write_state(|state| state.notice = Some(Err(why))),
        }
    }
}

/// The session is handed over as it is, because a link would put real names into the browser's history.
fn enter_lab(session: Session) {
    let Some(enter) = write_state(|state| state.enter.take()) else { return };
    address::update();
    // Otherwise it would replace the last such run among the saved runs.
    tab::remove(&Route::PlanRun);
    route::navigate(&Route::PlanRun);
    enter(Lab::with_session(session, &Route::PlanRun));
    if let Some(page) = current_page() {
        let hint = "Your browser’s Back button returns to the plan.";
        page.ui.write(|ui| ui.toast(Mark::Off, "This run comes from your plan.", hint));
    }
}
