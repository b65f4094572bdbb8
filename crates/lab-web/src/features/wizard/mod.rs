//! The dialog of a wizard. `lab-wizard` has the steps and the commands.
//!
//! Undo reverts a whole wizard as one step (`Lab::as_one_step`). Only the open page knows these steps; links and `Undo-Lab`
//! deal in single commands.

mod field;
mod forecasts;
mod report;
mod run;
pub(crate) mod toolbar;
mod view;

use lab_session::Session;

use crate::widget::button::Reason;

pub(crate) use view::WizardView;

/// See [`crate::state::wizards::ObstacleCheck`].
pub(crate) fn obstacle(name: &str, session: &Session) -> Option<Reason> {
    let problem = lab_wizard::named(name)?.obstacle(session)?;
    Some(Reason::new(problem.fact, problem.remedy))
}
