//! Cluster Manager's lists: roles and nodes as tables, filtered and sorted; only the visible rows are made.

use std::rc::Rc;

use lab_cluster::{Database, Wait};
use lab_units::{HostId, ServiceId};
use lab_view::cluster;
use lab_view::roles::{self, RoleView};
use lab_world::World;
use yew::prelude::*;

use crate::platform::pump::throttle;
use crate::state::lab::{Lab, use_lab, use_lab_cached};
use crate::state::object::{ObjectRef, use_selected};
use crate::state::store::Store;
use crate::state::ui::UiState;
use crate::state::view_model::{member_mark, vm_mark_of};
use crate::widget::form::{option, value};
use crate::widget::status::{Mark, dot};
use crate::widget::windowed::Windowed;

/// List updates per second while the simulation runs.
const REDRAWS_PER_SECOND: f64 = 4.0;

/// A row: the object, its state, and what the columns after the state say.
#[derive(Clone, PartialEq)]
struct Row {
    object: ObjectRef,
    name: String,
    state: (Mark, &'static str),
    more: [String; 2],
}

const ROLES: [&str; 4] = ["Name", "Status", "Owner", "Priority"];
const NODES: [&str; 4] = ["Name", "Status", "Assigned vote", "Current vote"];

/// The status of a role that the cluster holds back.
fn wait_status(wait: Wait) -> (Mark, &'static str) {
    match wait {
        Wait::Memory => (Mark::Warn, "Waiting for memory"),
        Wait::Preempted => (Mark::Warn, "Pre-empted"),
        Wait::Affinity => (Mark::Warn, "Blocked by affinity"),
        Wait::Provider => (Mark::Warn, "Waiting for a group set"),
        Wait::Administrator => (Mark::Off, "Needs a manual start"),
        Wait::Retry => (Mark::Bad, "Failed, no restarts left"),
    }
}

fn role_row(world: &World, database: &Database, view: &RoleView) -> Row {
    let owner = view.owner.map(|host| world.host_name(host).to_string()).unwrap_or_default();
    let inside = world.vms[view.vm].guest.and_then(|guest| world.cluster_of(guest));
    let inside = inside.map(|id| format!(" (in {})", world.clusters[id].name)).unwrap_or_default();
    // Cluster Manager says "Off" of a crash too, and "Running" of a VM that serves nobody.
    let state = match lab_view::mark::vm::mark(world, view.vm) {
        trouble @ (Mark::Warn | Mark::Bad, _) if matches!(view.status, "Off" | "Running") => trouble,
        _ => (vm_mark_of(world, view.vm, view.vm_state).0, view.status),
    };
    Row {
        object: ObjectRef::Vm(view.vm),
        name: format!("{}{inside}", ObjectRef::Vm(view.vm).title(world)),
        state: database.groups[&view.group].waits.map_or(state, wait_status),
        more: [owner, roles::priority_word(view.priority).to_owned()],
    }
}

/// The row of a service, if it is a role of the cluster in focus.
fn service_row(world: &World, id: ServiceId) -> Option<Row> {
    let service = &world.services[id];
    let role = cluster::known(world)?.groups.get(&service.group?)?;
    Some(Row {
        object: ObjectRef::Service(id),
        name: service.spec.name.to_string(),
        state: role.waits.map_or(crate::state::view_model::service_mark(service), wait_status),
        more: [with_host(world, world.host_of(role.owner)?), roles::priority_word(role.priority).to_owned()],
    })
}

/// `N1` for a host, `G1 on N1` for a guest.
fn with_host(world: &World, machine: HostId) -> String {
    let name = world.host_name(machine);
    match world.vm_of(machine) {
        Some(vm) => format!("{name} on {}", world.host_name(world.vm_place(vm))),
        None => name.to_string(),
    }
}

fn rows(world: &World, nodes: bool) -> Vec<Row> {
    if !nodes {
        let Some(database) = cluster::known(world) else { return Vec::new() };
        let services = world.services.ids().filter_map(|id| service_row(world, id));
        return roles::roles(world)
            .iter()
            .map(|view| role_row(world, database, view))
            .chain(services)
            .collect();
    }
    let all = cluster::cluster(world).map(|cluster| cluster.nodes).unwrap_or_default();
    let row = |node: &cluster::NodeRow| Row {
        object: ObjectRef::Host(node.host),
        name: with_host(world, node.host),
        state: member_mark(node),
        more: [node.assigned.to_string(), node.vote.cell().to_owned()],
    };
    all.iter().map(row).collect()
}

/// Filters the rows and sorts them by a column, in natural order. Priorities go from high to low.
fn filter_and_sort(mut rows: Vec<Row>, words: &str, column: usize) -> Vec<Row> {
    let words: Vec<String> = words.split_whitespace().map(str::to_lowercase).collect();
    rows.retain(|row| {
        let text = format!("{} {} {} {}", row.name, row.state.1, row.more[0], row.more[1]).to_lowercase();
        words.iter().all(|word| text.contains(word.as_str()))
    });
    rows.sort_by_cached_key(|row| {
        let first = match column {
            0 => "",
            1 => row.state.1,
            other => row.more[other - 2].as_str(),
        };
        let priority = [3_000, 2_000, 1_000, 0].iter().position(|it| roles::priority_word(*it) == first);
        (priority, natural_sort_key(first), natural_sort_key(&row.name))
    });
    rows
}

/// `VM12` comes after `VM9`, and `S1-VM12` after `S1-VM9`.
fn natural_sort_key(name: &str) -> Vec<(usize, Vec<u8>)> {
    let runs = name.as_bytes().chunk_by(|a, b| a.is_ascii_digit() == b.is_ascii_digit());
    // Of two numbers, the one with more digits is the larger.
    runs.map(|run| (if run[0].is_ascii_digit() { run.len() } else { usize::MAX }, run.to_ascii_lowercase()))
        .collect()
}

#[component]
pub(crate) fn Lists() -> Html {
    let store = use_context::<Store<Lab>>().expect("the page provides the lab");
    let ui = use_context::<Store<UiState>>().expect("the page provides the UI state");
    let (nodes, words, column) =
        (use_state_eq(|| false), use_state_eq(String::new), use_state_eq(|| 0_usize));
    let (cluster, picker) = crate::state::controls::use_cluster_picker();
    let redraw_key = use_lab((), |lab, ()| {
        let (serial, changes) = lab.stamp();
        (
            serial,
            if lab.is_running { 0 } else { changes },
            throttle(lab.is_running, REDRAWS_PER_SECOND),
            lab.session.played(),
        )
    });
    let shown: Rc<Vec<Row>> = use_memo(
        ((redraw_key, cluster), *nodes, (*words).clone(), *column),
        move |(_, nodes, words, column)| {
            filter_and_sort(store.read(|lab| rows(&lab.about(cluster), *nodes)), words, *column)
        },
    );
    let selected = use_selected();
    let columns: &'static [&'static str] = if *nodes { &NODES } else { &ROLES };
    let onwords = {
        let words = words.clone();
        Callback::from(move |event: InputEvent| words.set(value(&event)))
    };

    let onlist = {
        let (nodes, column) = (nodes.clone(), column.clone());
        Callback::from(move |event: Event| {
            nodes.set(value(&event) == "nodes");
            column.set(0);
        })
    };
    let oncolumn = {
        let column = column.clone();
        Callback::from(move |event: Event| column.set(value(&event).parse().unwrap_or(0)))
    };
    let row_id = {
        let shown = shown.clone();
        Callback::from(move |index: usize| format!("row-{}", shown[index].object.key()))
    };
    let cells = {
        let shown = shown.clone();
        Callback::from(move |index: usize| render_cells(&shown[index], &ui))
    };
    // No node answers, so the list shows the last known state.
    let is_known_last = use_lab_cached(cluster, |lab, id| {
        let world = lab.about(*id);
        world.cluster().is_some() && world.answering().is_none()
    });
    let at = shown.iter().position(|row| Some(row.object) == selected);
    html! {
        <section class="card lists">
            <div class="form-row">
                { for picker }
                <label>{ "List" }<select class="field" onchange={onlist}>
                    <option value="roles" selected={!*nodes}>{ "Roles" }</option>
                    <option value="nodes" selected={*nodes}>{ "Nodes" }</option>
                </select></label>
                <label>{ "Filter by words" }<input class="field" type="search" value={(*words).clone()} oninput={onwords} /></label>
                <label>{ "Sorted by" }<select class="field" onchange={oncolumn}>
                    { for columns.iter().enumerate().map(|(i, name)| option(&i.to_string(), name, i == *column)) }
                </select></label>
                <p class="quiet" role="status">{ count_text(shown.len(), is_known_last) }</p>
            </div>
            if shown.is_empty() {
                <p class="empty">{ if words.is_empty() { "This list is empty because there is no cluster yet, or the cluster has no roles." } else { "No entry matches these words." } }</p>
            } else {
                <Windowed label={if *nodes { "Nodes" } else { "Roles" }} class={if is_known_last { "of-list quiet" } else { "of-list" }} {columns} count={shown.len()} {cells} {row_id} selected={at} />
            }
        </section>
    }
}

fn count_text(rows: usize, is_known_last: bool) -> String {
    let last = if is_known_last { ", last known state: no node is running the cluster" } else { "" };
    format!("{}{last}", lab_text::counted(rows, "row"))
}

fn render_cells(row: &Row, ui: &Store<UiState>) -> Html {
    let onclick = {
        let (ui, object) = (ui.clone(), row.object);
        Callback::from(move |_: MouseEvent| ui.write(|ui| ui.select(object.key().into())))
    };
    let (mark, word) = row.state;
    html! {
        <>
            <span role="cell"><button type="button" class="row-name" {onclick}>{ &row.name }</button></span>
            <span role="cell" class={classes!("status", mark.class())}>{ dot(mark) }{ word }</span>
            <span role="cell">{ &row.more[0] }</span>
            <span role="cell">{ &row.more[1] }</span>
        </>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::route::Route;

    fn names(words: &str, column: usize) -> Vec<String> {
        let lab = Lab::open(&Route::Room(16)).expect("is a lab");
        filter_and_sort(rows(lab.session.world(), false), words, column)
            .into_iter()
            .map(|row| row.name)
            .collect()
    }

    #[test]
    fn names_sort_in_numeric_order() {
        assert_eq!(names("", 0)[8..11], ["VM9", "VM10", "VM11"]);
        assert_eq!(names("", 2)[..2], ["VM1", "VM17"], "all of N1 first");
    }

    #[test]
    fn priorities_sort_high_to_low_and_names_sort_by_every_number() {
        let row = |(name, priority): (&str, &str)| Row {
            object: ObjectRef::FIRST_CLUSTER,
            name: name.into(),
            state: (Mark::Ok, ""),
            more: [String::new(), priority.into()],
        };
        let rows = [("A", "Low"), ("S1-VM10", "Medium"), ("S1-VM2", "Medium"), ("Z", "High")].map(row);
        let sorted: Vec<_> = filter_and_sort(rows.into(), "", 3).into_iter().map(|row| row.name).collect();
        assert_eq!(sorted, ["Z", "S1-VM2", "S1-VM10", "A"]);
    }

    #[test]
    fn unhealthy_vm_has_the_same_status_as_in_the_tree() {
        for (script, word) in
            [("Stop-LabHost HV1 -TurnOff", "crashed"), ("Disable-LabNic HV1 Public", "no network")]
        {
            let mut lab = Lab::open(&Route::Free).expect("is a lab");
            lab_shell::Shell::new().run(&format!("{script}; Wait-Lab 10s"), &mut lab.session);
            let all = rows(lab.session.world(), false);
            let state = |name| all.iter().find(|it| it.name == name).map(|it| it.state.1);
            assert_eq!([state("SQL1"), state("TEST1")], [Some(word), Some("Off")]);
        }
    }

    #[test]
    fn filter_requires_every_word_to_match() {
        assert_eq!(names("n16 vm160", 0), ["VM160"]);
        assert_eq!(names("running", 0).len(), 200);
        assert!(names("zebra", 0).is_empty());
    }
}
