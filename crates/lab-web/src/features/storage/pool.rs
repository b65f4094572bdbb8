//! The pool of Storage Spaces Direct: its votes, volumes, capacity and drives.

use lab_charts::chart::capacity;
use lab_session::Session;
use lab_units::Bytes;
use lab_view::mark::lun_mark_now;
use lab_view::storage::is_pool_stopped;
use lab_world::World;
use lab_world::spaces::{Drive, SLAB, Spaces, TierSpec, Volume};
use yew::prelude::*;

use super::Selection;
use super::repair::Repairs;
use crate::state::controls::wizard_buttons;
use crate::state::downloads;
use crate::state::lab::{Lab, use_lab_cached};
use crate::state::object::ObjectRef;
use crate::state::spaces::{capacity_chart, drive_mark, pool_mark, resiliency, usage, volume_mark, votes};
use crate::state::store::{Store, use_store};
use crate::state::ui::UiState;
use crate::state::view_model::size;
use crate::widget::chart::Chart;
use crate::widget::status::{Mark, status};
use crate::widget::table::table;

#[component]
pub(super) fn Pool() -> Html {
    let lab = use_context::<Store<Lab>>().expect("the page provides the lab");
    let ui = use_context::<Store<UiState>>().expect("the page provides the UI state");
    let selection = Selection { ui, selected: use_store((), |ui: &UiState, ()| ui.selected.clone()) };
    // The marks also depend on the cluster.
    let (spaces, ..) = use_lab_cached((), |lab, ()| {
        let world = lab.session.world();
        let marks =
            |all: &Spaces| Vec::from_iter(all.volumes.iter().map(|it| volume_status(&lab.session, all, it)));
        (world.spaces().cloned(), world.spaces().map(marks), is_pool_stopped(world))
    });
    spaces.map(|spaces| lab.read(|lab| render_cards(&lab.session, &spaces, &selection))).unwrap_or_default()
}

fn volume_status(session: &Session, spaces: &Spaces, volume: &Volume) -> (Mark, &'static str) {
    match session.world().lun_of_virtual_disk(&volume.name) {
        Some(lun) => lun_mark_now(session, lun),
        None => volume_mark(session.world(), spaces, volume),
    }
}

fn render_cards(session: &Session, spaces: &Spaces, selection: &Selection) -> Html {
    let world = session.world();
    let wizard =
        |name| wizard_buttons(&selection.ui, &[name], world.spaces_cluster().map(ObjectRef::Cluster));
    let (mark, state) = pool_mark(world, spaces);
    let volumes =
        spaces.volumes.iter().rev().map(|it| render_volume(session, spaces, it, selection)).collect();
    let drives = world.drives().map(|it| render_drive(world, spaces, it, selection)).collect();
    html! {
        <>
            if let Some(pool) = &spaces.pool {
                <section class="card" aria-labelledby="st-pool">
                    <h2 id="st-pool">{ format!("{} ", pool.name) }{ status(mark, state) }</h2>
                    <p class="sub">{ format!("Drive votes: {}. The pool has its own quorum, in which a witness only breaks a tie.", votes(spaces)) }</p>
                    { table("Volumes of the pool", &["Volume", "Status", "Resiliency", "Size", "Footprint"], volumes) }
                    <p class="row-tools">{ wizard("volume") }</p>
                </section>
                <Repairs />
                <section class="card" aria-labelledby="st-capacity">
                    <h2 id="st-capacity">{ capacity::TITLE }</h2>
                    <p class="sub">{ capacity::ABOUT }</p>
                    <Chart spec={capacity_chart(spaces, &TierSpec::default())} ondownload={downloads::reporter()} />
                </section>
            }
            <section class="card" aria-labelledby="st-drives">
                <h2 id="st-drives">{ "Drives in the nodes" }</h2>
                <p class="sub">{ "Select a node to pull, fail or replace its drives. The Holds column includes data from a repair or rebalance only after the job ends." }</p>
                { table("All drives", &["Drive", "Node", "Status", "Kind", "Use", "Holds", "Pool vote"], drives) }
                if spaces.config.is_none() { <p class="row-tools">{ wizard("s2d") }</p> }
            </section>
        </>
    }
}

fn render_volume(session: &Session, spaces: &Spaces, volume: &Volume, selection: &Selection) -> Html {
    let (world, name) = (session.world(), volume.name.as_str());
    let link = world.lun_of_virtual_disk(&volume.name).map(|lun| selection.name(ObjectRef::Lun(lun), name));
    let (mark, words) = volume_status(session, spaces, volume);
    // Windows says "Detached" both of a volume that is stopped and of one that is lost.
    let why = if mark == Mark::Ok { String::new() } else { format!(" ({words})") };
    let state = spaces.volume_state(volume).operational_status().join(", ") + &why;
    html! {
        <tr>
            <th scope="row">{ link.unwrap_or_else(|| name.into()) }</th>
            <td>{ status(mark, &state) }</td>
            <td>{ resiliency(volume) }</td><td>{ size(volume.size()) }</td><td>{ size(volume.footprint()) }</td>
        </tr>
    }
}

fn render_drive(world: &World, spaces: &Spaces, drive: &Drive, selection: &Selection) -> Html {
    let (mark, state) = drive_mark(world, spaces, drive);
    let slabs: u64 =
        spaces.volumes.iter().flat_map(|it| &it.tiers).map(|tier| tier.run(drive.id).slabs).sum();
    let vote = spaces.voters().any(|it| it.id == drive.id).then_some(if spaces.works(drive) {
        "present"
    } else {
        "missing"
    });
    html! {
        <tr>
            <th scope="row">{ drive.id.serial_number() }</th>
            <td>{ selection.name(ObjectRef::Host(drive.host), world.host_name(drive.host).as_str()) }</td>
            <td>{ status(mark, state) }</td><td>{ format!("{} {}", size(drive.spec.size), drive.spec.media.name()) }</td>
            <td>{ usage(drive) }</td><td>{ size(Bytes(slabs * SLAB.0)) }</td><td>{ vote.unwrap_or_default() }</td>
        </tr>
    }
}
