//! Shows the plan page, and fetches the import when that page gets files.

use super::parts;
use crate::features::plan;
use crate::state::imported::{Reply, Request};
use crate::state::opening::EnterLab;
use crate::state::route::Subpage;
use crate::widget::button::Reason;

pub(super) fn show(subpage: Subpage, enter: EnterLab) {
    if let Subpage::Plan(source) = subpage {
        plan::show(source, enter, ask_import);
    }
}

fn ask_import(request: Request, reply: Reply) {
    yew::platform::spawn_local(async move {
        match parts::import_for_plan().await.map_err(Reason::from) {
            Ok(answer) => answer(request, reply),
            Err(Reason { fact, remedy, .. }) => reply.emit(Err(format!("{fact} {remedy}"))),
        }
    });
}
