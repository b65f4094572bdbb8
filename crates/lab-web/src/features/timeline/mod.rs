//! The time slider, and the Timeline panel with the list of branches.

mod branches;
mod event_diff;
mod labels;
mod marks;
mod outages;
pub(crate) mod slider;

use yew::prelude::*;

use self::branches::Branches;
use crate::state::controls::pause_choice;
use crate::state::lab::{Lab, use_lab};
use crate::state::seek::{self, Step};
use crate::state::store::{Store, use_store};
use crate::state::ui::UiState;
use crate::widget::button::{Button, Reason};
use crate::widget::icon::Icon;

#[component]
pub(crate) fn Timeline() -> Html {
    let store = use_context::<Store<Lab>>().expect("the page provides the lab");
    let ui = use_context::<Store<UiState>>().expect("the page provides the UI state");
    let pause_on = use_store((), |ui: &UiState, ()| ui.pause_on);
    let is_rewound = use_lab((), |lab, ()| lab.session.is_rewound());
    let to_end = {
        let store = store.clone();
        Callback::from(move |()| {
            seek::start(&store, store.read(|lab| lab.seek(lab.session.horizon())));
        })
    };
    let next = {
        let store = store.clone();
        Callback::from(move |()| {
            seek::take_step(&store, Step::NextEvent);
        })
    };
    let next = Button { icon: Some(Icon::Step), key_hint: Some("N"), ..Button::text("Next event", next) };
    let is_latest = (!is_rewound).then(|| Reason::new("This is the latest moment.", ""));
    let to_end = Button {
        icon: Some(Icon::Redo),
        refused: is_latest,
        ..Button::text("Back to the latest moment", to_end)
    };
    html! {
        <div class="timeline">
            <div class="timeline-tools">{ next.html() }{ to_end.html() }{ pause_choice(&ui, &store, pause_on) }</div>
            if is_rewound {
                <p class="quiet">{ "Acting now starts a new branch. The later events stay in the old branch." }</p>
            }
            <section class="timeline-branches" aria-label="Branches"><Branches /></section>
        </div>
    }
}
