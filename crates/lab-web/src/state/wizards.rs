//! The wizards that any feature can offer.

use lab_session::Session;
pub(crate) use lab_wizard::offer::{
    WizardRequest, all, can_be_forced, can_converge, request, version_without,
};

use crate::widget::button::Reason;

/// Says why the wizard of a name cannot succeed with any entries.
#[derive(Clone, Copy)]
pub(crate) struct ObstacleCheck(pub fn(&str, &Session) -> Option<Reason>);

impl PartialEq for ObstacleCheck {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::fn_addr_eq(self.0, other.0)
    }
}
