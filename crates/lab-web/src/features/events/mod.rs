//! Events in the dock; each opens its chain of causes.

pub mod list;
pub(crate) mod notices;

use lab_session::Session;
use lab_units::ClusterId;
use yew::prelude::*;

use self::list::EventList;
use crate::state::lab::{Lab, use_lab};
use crate::state::store::{Store, use_store};
use crate::state::ui::{Dialog, UiState};

/// The log indexes of this cluster's visible events; `None` if that is the whole log.
fn places_of(session: &Session, cluster: Option<ClusterId>) -> Option<Vec<usize>> {
    use lab_view::events::{concerns_cluster, is_hidden};
    let shown = session.log().iter().filter(|it| !is_hidden(session.log(), it));
    let its = shown.filter(|it| cluster.is_none_or(|id| concerns_cluster(session.world(), &it.event, id)));
    (cluster.is_some() || session.is_frozen()).then(|| its.map(|record| record.id.0 as usize).collect())
}

#[component]
pub(crate) fn Events() -> Html {
    let store = use_context::<Store<Lab>>().expect("the page provides the lab");
    let ui = use_context::<Store<UiState>>().expect("the page provides the UI state");
    // This key does not change when only time passes. Another branch or lab has another stamp.
    let redraw_key = use_lab((), |lab, ()| (lab.session.log().len(), lab.stamp()));
    let (cluster, picker) = crate::state::controls::use_cluster_picker();
    let only = use_state_eq(|| false);
    let filter = (*only && picker.is_some()).then_some(cluster);
    let places = use_memo((redraw_key, filter), |_| store.read(|lab| places_of(&lab.session, filter)));
    let count = (*places).as_ref().map_or(redraw_key.0, Vec::len);
    let row = use_memo((redraw_key, filter), move |_| {
        Callback::from(move |index: usize| {
            let at = match &*places {
                Some(places) => *places.get(index)?,
                None => index,
            };
            store.read(|lab| list::row(&lab.session, at))
        })
    });
    let selected = use_store((), |ui: &UiState, ()| ui.dialog.as_ref().and_then(Dialog::explained_event));
    let onwhy = Callback::from(move |serial| ui.write(|ui| ui.dialog = Some(Dialog::Why(serial))));
    let selected = selected.filter(|_| count == redraw_key.0);
    let list = html! { <EventList {count} row={(*row).clone()} {selected} {onwhy} /> };
    let Some(picker) = picker else { return list };
    let onchange = Callback::from(move |_: Event| only.set(!*only));
    html! {
        <div class="events-of">
            <div class="row-tools">
                { picker }
                <label class="check"><input type="checkbox" checked={filter.is_some()} {onchange} />{ "Only its events" }</label>
            </div>
            { list }
        </div>
    }
}
