//! What is wrong with teams, VLANs and shared ports.
//!
//! Windows logs nothing about a missing VLAN, a frame that is too large or a full port. So these stories are read from
//! the state of the lab: the present one for the row, and a replayed one for "Why?".

mod adapters;
mod finding;
mod migrations;
pub(crate) mod row;
mod teams;
pub(crate) mod users;
pub(crate) mod why;

use lab_session::Session;

use crate::{Summary, late};

/// The state of the networks around an event, in sentences.
#[derive(Default)]
pub(crate) struct NetworkState {
    /// A live migration took bandwidth from the storage.
    pub(crate) slowed_storage: bool,
    /// At the time, unless that is still so.
    pub(crate) past: Option<String>,
    pub(crate) present: Vec<String>,
}

impl Summary {
    /// Adds what is wrong with teams, VLANs and shared ports. That takes the lead if it is the bigger news.
    #[must_use]
    pub(crate) fn with_networks(self, session: &Session) -> Self {
        match late::for_teams(session.world()) {
            Some(hooks) => (hooks.row)(session, self),
            None => self,
        }
    }
}

#[cfg(test)]
mod tests;
