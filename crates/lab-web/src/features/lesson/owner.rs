//! Says whose hand-in is open, because a trainer may have a tab for each learner.

use crate::platform::dom::edit_tab_title;

/// The title of the browser's tab begins with the name for as long as this lives.
pub(super) struct Owner {
    pub(super) prefix: String,
}

impl Owner {
    /// Only a hand-in has a name.
    pub(super) fn named(learner: &str) -> Option<Self> {
        (!learner.is_empty()).then(|| {
            let prefix = format!("{learner} · ");
            edit_tab_title(|title| format!("{prefix}{title}"));
            Self { prefix }
        })
    }
}

impl Drop for Owner {
    fn drop(&mut self) {
        // The name of the next hand-in may stand before it by now.
        edit_tab_title(|title| title.replacen(&self.prefix, "", 1));
    }
}
