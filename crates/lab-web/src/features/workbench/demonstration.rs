//! Show me acts out the next gesture. A link to a wizard that gestures have replaced points at their parts.

use std::time::Duration;

use lab_workbench::picture::Picture;
use lab_workbench::{Gesture, Part, Stock, needs};
use web_sys::Element;
use yew::prelude::*;

use super::bench::{Bench, ReportKind, id_of};
use super::overlay;
use crate::platform::{browser, dom};
use crate::state::store::use_store;
use crate::state::ui::UiState;

pub(super) const FINISHED: &str =
    "The cluster is ready. Move a VM to another node, or run the failure tests.";
/// A little longer than the transition of `.ghost.is-flying`.
const FLIGHT: Duration = Duration::from_millis(900);

/// A press during a demonstration finishes that one at once.
pub(super) fn show_next_step(bench: &Bench) {
    finish_gesture(bench);
    match bench.lab.read(|lab| needs::next_step(&lab.session, lab.version())) {
        Ok(Some(gesture)) => yew::platform::spawn_local(animate_gesture(bench.clone(), gesture)),
        Ok(None) => bench.say(ReportKind::Hint, FINISHED.to_owned(), Vec::new()),
        Err(problem) => bench.say(ReportKind::Refused, problem.sentence(), Vec::new()),
    }
}

async fn animate_gesture(bench: Bench, gesture: Gesture) {
    let demonstrated = Some((gesture.clone(), bench.mark()));
    bench.state.write(|state| (state.demonstrated, state.selected) = (demonstrated.clone(), None));
    browser::yield_for(browser::FRAME).await;
    let is_current = || bench.state.read(|state| state.demonstrated == demonstrated);
    let tile = |part| dom::by_id(&id_of(part)).map(Element::from);
    let chip = gloo::utils::document().query_selector("#bench .step.is-target").ok().flatten();
    let source = gesture.from.and_then(tile);
    if let Some(target) =
        chip.filter(|_| source.is_none()).or_else(|| tile(gesture.at)).filter(|_| is_current())
    {
        overlay::reveal_element(&target);
        let name = source.as_ref().and_then(|it| it.get_attribute("data-name"));
        let (from, to) = (overlay::centre(source.as_ref().unwrap_or(&target)), overlay::centre(&target));
        for (at, class) in [(from, "is-accepted"), (to, "is-accepted is-flying")] {
            overlay::show_ghost(name.as_deref().unwrap_or("Click"), &gesture.label, class);
            overlay::move_ghost(from, at);
            // Reading the layout makes the browser start the transition from here.
            target.get_bounding_client_rect();
        }
        browser::yield_for(FLIGHT).await;
    }
    if is_current() {
        finish_gesture(&bench);
    }
}

fn finish_gesture(bench: &Bench) {
    if let Some((gesture, mark)) = bench.state.write(|state| state.demonstrated.take()) {
        overlay::hide_ghost();
        bench.perform(&gesture, mark);
    }
}

#[hook]
pub(super) fn use_wizard_hint(bench: &Bench) {
    let wizard = use_store((), |ui: &UiState, ()| ui.build_hint);
    use_effect_with((bench.clone(), wizard), |(bench, wizard)| {
        let Some((sentence, is_meant)) = wizard.map(manual_steps_hint) else { return };
        let picture = bench.lab.read(|lab| Picture::of(lab.session.world()));
        let shelf = Stock::COMMON.into_iter().chain(Stock::MORE).map(Part::Shelf);
        let parts: Vec<Part> =
            shelf.chain(picture.tiles().map(|tile| tile.part)).filter(|it| is_meant(*it)).collect();
        parts.iter().take(1).for_each(|part| overlay::reveal(*part));
        bench.say(ReportKind::Hint, sentence.to_owned(), parts);
        bench.ui.write(|ui| ui.build_hint = None);
    });
}

/// How to do by hand what a wizard did, and with which parts.
fn manual_steps_hint(wizard: &str) -> (&'static str, fn(Part) -> bool) {
    let is_lun: fn(Part) -> bool = |it| matches!(it, Part::Lun(_));
    match wizard {
        "host" => ("Click Host on the shelf.", |it| it == Part::Shelf(Stock::Host)),
        "network" => ("Click Network on the shelf, then drag the network onto each host.", |it| {
            it == Part::Shelf(Stock::Network)
        }),
        "nic" => ("Drag a host's free port onto a network.", |it| matches!(it, Part::FreePort(_))),
        "array" => {
            ("Drag Storage array from the shelf onto its network.", |it| it == Part::Shelf(Stock::Array))
        }
        "lun" => {
            ("Click LUN on the shelf. Click the new LUN to set its size, and drag it onto each host.", |it| {
                it == Part::Shelf(Stock::Lun)
            })
        }
        "features" => ("Click Hyper-V and Clustering in each host.", |it| matches!(it, Part::Host(_))),
        "switch" => {
            ("Drag Virtual switch from the shelf onto each host. Click a switch to rename it.", |it| {
                it == Part::Shelf(Stock::Switch)
            })
        }
        "fabric" => ("Click Fibre Channel fabric on the shelf, then drag the fabric onto each host.", |it| {
            it == Part::Shelf(Stock::Fabric)
        }),
        "zone" => ("Drag a Fibre Channel array onto a host to zone them.", |it| matches!(it, Part::Array(_))),
        "role" => ("Drag the VM onto the name of the cluster.", |it| matches!(it, Part::Vm(_))),
        "grant" => ("In the row of the LUN, click the hosts under “Masking allows”.", is_lun),
        "connect" => ("In the row of each LUN, click the hosts under “Initiator logged in”.", is_lun),
        "disk" => ("In the row of the LUN, click one host under “Online on”, and then RAW.", is_lun),
        "csv" => ("In the row of the LUN, click CSV.", is_lun),
        "attach" => ("Drag the LUN onto the VM.", is_lun),
        _ => ("Click the LUN, and change its size.", is_lun),
    }
}
