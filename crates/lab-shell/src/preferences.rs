//! The variables with which a script takes control of the lab's time and of its way to the machines.

use crate::value::{Value, same_name};

/// With `None`, only `Wait-Lab` and `Start-Sleep` let time pass.
pub(crate) const WAIT: &str = "LabWaitPreference";
/// With `Direct`, a command reaches the lab as a click does.
pub(crate) const ACCESS: &str = "LabAccessPreference";

#[derive(Clone, Copy)]
pub(crate) struct Preferences {
    /// Cmdlets that wait on Windows let time pass.
    pub(crate) waits: bool,
    /// Commands need no network and no name that resolves, and only the World may refuse them.
    pub(crate) is_direct: bool,
}

impl Preferences {
    pub(crate) fn read(variable: &dyn Fn(&str) -> Value) -> Preferences {
        let is = |name, word| variable(name).as_str().is_some_and(|value| same_name(value, word));
        Preferences { waits: !is(WAIT, "None"), is_direct: is(ACCESS, "Direct") }
    }

    /// Whether the script replays a journal, in which each further step of a cmdlet has a line of its own.
    pub(crate) fn is_replay(self) -> bool {
        self.is_direct && !self.waits
    }

    /// Whether to report that Windows differs. A lesson has its own text, and a script with direct access is not meant
    /// for Windows.
    pub(crate) fn reports_differences(self, session: &lab_session::Session) -> bool {
        !self.is_direct && !session.is_frozen()
    }
}
