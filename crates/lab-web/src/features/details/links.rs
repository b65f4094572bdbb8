//! Lists of related objects, such as the VMs and the cables of a host. A row selects its object and has its menu.

use lab_session::Session;
use lab_world::World;
use yew::prelude::*;

use super::marks::state_of;
use crate::platform::dom;
use crate::state::object::ObjectRef;
use crate::state::store::Store;
use crate::state::ui::UiState;
use crate::widget::button::Button;
use crate::widget::status::{Mark, dot};

/// The rows shown at first, and how many each press adds.
const FIRST_ROWS: usize = 16;
const MORE_ROWS: usize = 128;

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Link {
    pub object: ObjectRef,
    pub name: String,
    pub mark: Mark,
    pub state: &'static str,
}

impl Link {
    /// [`Links::read_states`] adds the state.
    pub(super) fn new(object: ObjectRef, name: impl ToString) -> Link {
        Link { object, name: name.to_string(), mark: Mark::Off, state: "" }
    }

    pub(super) fn to(world: &World, object: ObjectRef) -> Link {
        Link::new(object, object.title(world))
    }
}

#[derive(Clone, Debug, PartialEq, Properties)]
pub(crate) struct Links {
    pub heading: &'static str,
    pub rows: Vec<Link>,
}

impl Links {
    pub(super) fn new(heading: &'static str, rows: impl IntoIterator<Item = Link>) -> Links {
        Links { heading, rows: Vec::from_iter(rows) }
    }

    /// In a list that is not shown whole, what has failed comes first.
    pub(super) fn read_states(&mut self, session: &Session) {
        let is_long = self.rows.len() > FIRST_ROWS;
        let (mut first, mut others) = (Vec::new(), Vec::new());
        for link in self.rows.drain(..) {
            let (mark, state) = state_of(session, link.object);
            let part = if is_long && mark == Mark::Bad { &mut first } else { &mut others };
            part.push(Link { mark, state, ..link });
        }
        first.append(&mut others);
        self.rows = first;
    }
}

#[component]
pub(super) fn LinkList(Links { heading, rows }: &Links) -> Html {
    let ui = use_context::<Store<UiState>>().expect("the page provides the UI state");
    let limit = use_state_eq(|| FIRST_ROWS);
    let (shown, hidden) = rows.split_at(rows.len().min(*limit));
    let more = shown.last().filter(|_| !hidden.is_empty()).map(|last| {
        let (limit, last) = (limit.clone(), row_id(last.object));
        let onpress = Callback::from(move |()| {
            // This button may disappear, and Tab should lead on to the new rows.
            dom::focus_id(&last);
            limit.set(*limit + MORE_ROWS);
        });
        Button::text(format!("Show {} more", hidden.len().min(MORE_ROWS)), onpress).html()
    });
    html! {
        <>
            <h3>{ *heading }</h3>
            <div class="actions-list" role="group" aria-label={*heading}>
                <>{ for shown.iter().map(|link| render_link(link, &ui)) }</>
                { more.unwrap_or_default() }
            </div>
        </>
    }
}

fn render_link(link: &Link, ui: &Store<UiState>) -> Html {
    let id = row_id(link.object);
    html! {
        <button key={id.clone()} {id} type="button" class="button link-row" onclick={follow(link.object, ui)}>
            { dot(link.mark) }<span class="grow">{ &link.name }</span><span class="quiet small">{ link.state }</span>
        </button>
    }
}

/// The panel Lists may show the same object as `row-KEY`.
fn row_id(object: ObjectRef) -> String {
    format!("link-{}", object.key())
}

/// Selects an object. The pressed button disappears, so the focus goes to the new name.
pub(super) fn follow(object: ObjectRef, ui: &Store<UiState>) -> Callback<MouseEvent> {
    let ui = ui.clone();
    Callback::from(move |event: MouseEvent| {
        // After the first click of a double-click, another row is under the pointer.
        if event.detail() <= 1 {
            dom::focus_id("selected");
            ui.write(|ui| ui.select(object.key().into()));
        }
    })
}
