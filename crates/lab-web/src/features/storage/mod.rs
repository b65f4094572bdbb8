//! Storage: disks and volumes of the cluster, what is in the arrays, and how every host reaches it.

mod arrays;
mod backlog;
mod hosts;
mod loads;
mod over_time;
mod pool;
mod repair;

use lab_units::ClusterId;
use lab_view::san::{self, VolumeRow};
use lab_view::storage::usual_mode;
use lab_world::Event;
use lab_world::state::CsvMode;
use yew::prelude::*;

use crate::state::controls::wizard_buttons;
use crate::state::lab::{Lab, use_lab, use_lab_cached};
use crate::state::object::ObjectRef;
use crate::state::store::{Store, use_store};
use crate::state::ui::UiState;
use crate::state::view_model::size;
use crate::widget::glossary::{COORDINATOR, REDIRECTED_IO};
use crate::widget::status::{Mark, status};
use crate::widget::term::term;

#[derive(Clone, PartialEq)]
struct View {
    arrays: Vec<san::ArrayRow>,
    hosts: Vec<san::HostRow>,
    volumes: Vec<Volume>,
    loads: Vec<san::LoadRow>,
    beside: Option<loads::Comparison>,
    /// Something was read or written at some time.
    had_loads: bool,
    has_drives: bool,
}

#[derive(Clone, PartialEq)]
struct Volume {
    row: VolumeRow,
    state: (Mark, &'static str),
    usual: CsvMode,
}

fn storage_view(lab: &Lab, cluster: ClusterId) -> View {
    let world = &*lab.about(cluster);
    let volume = |row: VolumeRow| Volume {
        state: san::volume_mark(world, &row),
        usual: usual_mode(world, row.lun),
        row,
    };
    View {
        beside: lab.compared_branch().map(|other_branch| loads::Comparison {
            here: lab.branch(),
            there: other_branch.branch.clone(),
            at: other_branch.end.now(),
            loads: san::loads(other_branch.end.model()),
        }),
        has_drives: world.drives().next().is_some(),
        arrays: san::arrays(world),
        hosts: hosts::rows(world),
        volumes: san::volumes(world).into_iter().map(volume).collect(),
        loads: san::loads(world),
        had_loads: lab.session.log().iter().any(|record| matches!(record.event, Event::DiskLoadSet { .. })),
    }
}

/// What rows need to show and change the selection.
#[derive(Clone)]
struct Selection {
    ui: Store<UiState>,
    selected: Option<AttrValue>,
}

impl Selection {
    fn is(&self, object: ObjectRef) -> bool {
        self.selected.as_ref() == Some(&object.key().into())
    }

    /// A name that selects its object everywhere: here, in the tree, in the picture.
    fn name(&self, object: ObjectRef, name: &str) -> Html {
        let onclick = self.ui.callback(move |ui, _: MouseEvent| ui.select(object.key().into()));
        html! { <button type="button" class="as-link" {onclick} aria-pressed={self.is(object).to_string()}>{ name }</button> }
    }

    fn row_class(&self, object: ObjectRef) -> Classes {
        classes!(self.is(object).then_some("is-shown"))
    }
}

#[component]
pub(crate) fn Storage() -> Html {
    let ui = use_context::<Store<UiState>>().expect("the page provides the UI state");
    let other_branch =
        use_lab((), |lab, ()| lab.compared_branch().map(|other_branch| other_branch.branch.clone()));
    let (cluster, picker) = crate::state::controls::use_cluster_picker();
    let view = use_lab_cached((other_branch, cluster), |lab, (_, cluster)| storage_view(lab, *cluster));
    let selected = use_store((), |ui: &UiState, ()| ui.selected.clone());
    let selection = Selection { ui: ui.clone(), selected };
    let about = Some(ObjectRef::Cluster(cluster));
    let wizards = |names| wizard_buttons(&ui, names, about);
    if view.arrays.is_empty() && !view.has_drives {
        return html! {
            <div class="card empty">
                <h2>{ "There is no shared storage yet" }</h2>
                <p>{ "A cluster needs disks that every node can reach. Add a storage array and a LUN, or pool the drives of the nodes." }</p>
                <p class="row-tools">{ wizards(&["array", "s2d"]) }</p>
            </div>
        };
    }
    html! {
        <div class="stack">
            { for picker }
            if view.has_drives { <pool::Pool /> }
            <section class="card" aria-labelledby="st-volumes">
                <h2 id="st-volumes">{ "Disks and volumes of the cluster" }</h2>
                <p class="sub">{ "One node owns each disk. All nodes can write to a shared volume, either directly or through its owner." }</p>
                { volumes(&view.volumes, &selection) }
                if !view.arrays.is_empty() { <p class="row-tools">{ wizards(&["csv", "quorum", "rename"]) }</p> }
            </section>
            { loads::section(&view.loads, view.beside.as_ref()) }
            if view.had_loads { <over_time::OverTime /> }
            { for view.arrays.iter().map(|array| arrays::section(array, &selection)) }
            if !view.arrays.is_empty() {
                <p class="row-tools">{ wizards(&["lun", "grant", "connect", "disk"]) }</p>
                { hosts::sections(&view.hosts, &selection) }
            }
        </div>
    }
}

fn volumes(rows: &[Volume], selection: &Selection) -> Html {
    if rows.is_empty() {
        return html! { <p class="quiet">{ "No disk has been added to a cluster." }</p> };
    }
    html! {
        <div class="wide-table" tabindex="0" role="group" aria-label="Disks and volumes">
        <table class="table">
            <thead><tr>
                <th scope="col">{ "Name" }</th><th scope="col">{ "Status" }</th><th scope="col">{ "Assigned to" }</th>
                <th scope="col">{ term("volume owner", "Owner", COORDINATOR.definition) }</th><th scope="col" class="number">{ "Capacity" }</th><th scope="col" class="number">{ "Free" }</th>
                <th scope="col">{ term("volume io", "I/O", REDIRECTED_IO.definition) }</th>
            </tr></thead>
            <tbody>{ for rows.iter().map(|row| volume(row, selection)) }</tbody>
        </table>
        </div>
    }
}

fn volume(Volume { row, state: (mark, word), usual }: &Volume, selection: &Selection) -> Html {
    let object = ObjectRef::Lun(row.lun);
    html! {
        <tr key={row.lun.0} class={selection.row_class(object)}>
            <th scope="row">{ selection.name(object, row.name.as_str()) }<span class="quiet small">{ format!(" {}", row.unit) }</span></th>
            <td>{ status(*mark, word) }</td><td>{ &row.assigned }</td>
            <td>{ row.owner.as_ref().map_or_else(|| "nobody".to_owned(), ToString::to_string) }</td>
            <td class="number">{ size(row.size) }</td>
            <td class="number">{ row.free.map(size).unwrap_or_default() }</td>
            <td>{ loads::modes(&row.modes, *usual) }</td>
        </tr>
    }
}
