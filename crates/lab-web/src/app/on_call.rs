//! Gives On call what it needs of other features.

use yew::html;

use super::panels;
use crate::features::datacenter::stage::snapshot::Snapshot;
use crate::features::on_call::{self, Tools};
use crate::state::lab::Lab;
use crate::state::route::Route;
use crate::widget::button::Reason;

pub(super) const TOOLS: Tools =
    Tools { run: panels::run_line, picture: |scene| html! { <Snapshot {scene} /> } };

pub(super) fn open(route: &Route, link: Option<&str>) -> Result<Option<(Lab, Vec<String>)>, Reason> {
    on_call::open(route, link, TOOLS).map(|lab| Some((lab, Vec::new())))
}
