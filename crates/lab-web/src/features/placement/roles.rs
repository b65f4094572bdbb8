//! The cards about roles: the choice of a node for one of them, and those that are held back.

use lab_view::choice::{Choice, last, next};
use lab_view::events::wait_words;
use yew::prelude::*;

use super::{CardContext, card};
use crate::state::actions::upkeep;
use crate::state::object::ObjectRef;
use crate::widget::choice::choice;
use crate::widget::status::{Mark, dot};

/// Waiting roles that are listed by name.
const MAX_WAITING: usize = 8;

impl CardContext<'_> {
    /// The selected role, or else the cluster's first.
    pub(super) fn role(&self, selected: Option<ObjectRef>) -> Html {
        let world = self.world;
        let objects = selected
            .into_iter()
            .chain(world.services.ids().map(ObjectRef::Service))
            .chain(world.vms.ids().map(ObjectRef::Vm));
        let mut roles = objects.filter_map(|object| Some((object, object.role(world)?)));
        let Some((object, group)) = roles.find(|(_, group)| self.database.groups.get(group).is_some()) else {
            return card(
                "Roles",
                Html::default(),
                html! { <p class="sub">{ "This cluster has no roles." }</p> },
            );
        };
        let shown = |found: Option<Choice>, otherwise: &str| {
            found.as_ref().map_or_else(|| html! { <p>{ otherwise }</p> }, choice)
        };
        let body = html! {
            <>
                <p class="sub">{ "The cluster applies the rules from left to right. Select another role to see its placement." }</p>
                <h3>{ "Last placement" }</h3>
                { shown(last(world, self.lab.session.log(), group), "The role is on the node where it was created, or to which it was moved.") }
                <h3>{ "If it had to move now" }</h3>
                { shown(next(world, group), "The cluster cannot choose a node now.") }
            </>
        };
        let tools = html! { <>{ self.button(upkeep::move_to_best(world, group)) }{ self.wizard("role-settings", Some(object)) }</> };
        card(&format!("Placement of {}", world.group_name(group)), tools, body)
    }

    pub(super) fn waiting(&self) -> Html {
        let all: Vec<_> =
            self.database.groups.iter().filter_map(|(id, group)| Some((*id, group.waits?))).collect();
        if all.is_empty() {
            return Html::default();
        }
        let lines = all.iter().take(MAX_WAITING).map(|(id, wait)| {
            let words = format!("{}: {}", self.world.group_name(*id), wait_words(*wait));
            html! { <li><p class="status-line">{ dot(Mark::Warn) }{ words }</p></li> }
        });
        let more = (all.len() > MAX_WAITING)
            .then(|| html! { <li>{ format!("The Manager lists all {}.", all.len()) }</li> });
        card("Waiting roles", Html::default(), html! { <ul>{ for lines.chain(more) }</ul> })
    }
}
