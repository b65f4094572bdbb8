//! Links to the open run. The first load must reach them only through `app::parts`, because the encoder is large.

use lab_session::link::{self, Sharing};

use super::lab::Lab;
use super::page::Page;
use super::route;
use super::ui::Dialog;
use crate::widget::button::Reason;

impl Page {
    /// Opens the share dialog.
    pub(crate) fn share(&self) {
        self.share_with(Sharing::default());
    }

    pub(crate) fn share_with(&self, sharing: Sharing) {
        if let Some(link) = self.link(sharing) {
            self.ui.write(|ui| ui.dialog = Some(Dialog::Share(link, sharing)));
        }
    }

    /// The whole address of this run. If there is none, a notice says why.
    pub(crate) fn link(&self, sharing: Sharing) -> Option<String> {
        let fragment = self.lab.read(|lab| fragment(lab, sharing));
        Some(route::of_fragment(&fragment.inspect_err(|reason| self.ui.write(|ui| ui.refuse(reason))).ok()?))
    }
}

pub(crate) fn fragment(lab: &Lab, sharing: Sharing) -> Result<String, Reason> {
    if let Some(lesson) = &lab.lesson {
        return lesson.link(&lab.session);
    }
    let link = link::share(&lab.session, sharing);
    link.map_err(|error| Reason::new(error.to_string(), ""))
}

/// Decodes a shared run without playing it.
pub(crate) fn decode(fragment: &str) -> Result<link::Playing, Reason> {
    let refused = |error: link::LinkError| Reason::new(error.to_string(), "Nothing was opened.");
    Ok(link::decode(fragment).map_err(refused)?.begin())
}
