//! The console's text that has not run to its end. A tab stores it for each address.

use crate::platform::{storage, switches};
use crate::state::lab::Lab;
use crate::state::route::Route;

/// The first line of the stored text says whether a script was running.
const RUNNING: &str = "running";
const TYPED: &str = "typed";

const INTERRUPTED: &str =
    "You left while a script was running, so it changed nothing. The command's text is back at the prompt.";

/// What the tab should store for this lab; empty if nothing.
pub(super) fn text(lab: &Lab) -> String {
    let state = if lab.console.is_working() { RUNNING } else { TYPED };
    let text = lab.console.unfinished();
    if text.is_empty() { text } else { format!("{state}\n{text}") }
}

/// If saving fails, an older text must not come back in its place.
pub(super) fn save(route: &Route, text: &str) {
    if text.is_empty() || storage::save_in_tab(&storage_key(route), text).is_err() {
        storage::remove_in_tab(&storage_key(route));
    }
}

/// Puts the text back into the input of a lab that has just opened.
pub(crate) fn restore(lab: &mut Lab) {
    let stored =
        storage::load_in_tab(&storage_key(&lab.route)).filter(|_| !switches::is_set("resume", "off"));
    let Some((state, text)) = stored.as_ref().and_then(|stored| stored.split_once('\n')) else { return };
    if state == RUNNING {
        lab.console.note(INTERRUPTED);
    }
    (lab.console.unsent, lab.console.proposal) = (text.to_owned(), Some(text.to_owned()));
}

fn storage_key(route: &Route) -> String {
    format!("unsent#{}", route.fragment())
}
