//! Placement: what each node carries, why a role runs where it does, the balancer, updates and upgrades.

mod nodes;
mod roles;

use lab_cluster::Database;
use lab_world::World;
use yew::prelude::*;

use crate::state::actions::Action;
use crate::state::controls::{command_button, wizard_buttons};
use crate::state::lab::{Lab, use_lab};
use crate::state::object::{ObjectRef, use_selected};
use crate::state::store::Store;
use crate::state::ui::UiState;

/// Redraws per second while the simulation runs.
const REDRAWS_PER_SECOND: f64 = 4.0;

/// The inputs for drawing the cards.
struct CardContext<'a> {
    lab: &'a Lab,
    world: &'a World,
    database: &'a Database,
    store: &'a Store<Lab>,
    ui: &'a Store<UiState>,
}

#[component]
pub(crate) fn Placement() -> Html {
    let store = &use_context::<Store<Lab>>().expect("the page provides the lab");
    let ui = &use_context::<Store<UiState>>().expect("the page provides the UI state");
    let (cluster, picker) = crate::state::controls::use_cluster_picker();
    let selected = use_selected();
    use_lab((), |lab, ()| {
        (
            lab.command_mark(),
            (!lab.is_running).then(|| lab.stamp()),
            crate::platform::pump::throttle(lab.is_running, REDRAWS_PER_SECOND),
        )
    });
    store.read(|lab| {
        let world = &*lab.about(cluster);
        let Some(database) = lab_view::cluster::known(world) else { return render_empty_state() };
        let draw = CardContext { lab, world, database, store, ui };
        html! {
            <div class="placement">
                { for picker }
                <div class="stack">{ draw.nodes() }{ draw.role(selected) }</div>
                <div class="stack">{ draw.waiting() }{ draw.balancer() }{ draw.updating() }</div>
            </div>
        }
    })
}

fn render_empty_state() -> Html {
    html! {
        <div class="card empty">
            <h2>{ "There is no cluster" }</h2>
            <p>{ "Create one to see how it chooses a node for each role." }</p>
        </div>
    }
}

fn card(title: &str, tools: Html, body: Html) -> Html {
    html! {
        <section class="card">
            <header class="card-head"><h2>{ title }</h2><div class="card-tools">{ tools }</div></header>
            { body }
        </section>
    }
}

impl CardContext<'_> {
    fn button(&self, action: Action) -> Html {
        command_button(self.store, self.ui, action.label, self.world.address(action.command)).html()
    }

    /// Opens a wizard on an object, or else on the cluster.
    fn wizard(&self, name: &str, about: Option<ObjectRef>) -> Html {
        let about = about.or(Some(ObjectRef::Cluster(self.world.cluster_id())));
        wizard_buttons(self.ui, &[name], about)
    }
}
