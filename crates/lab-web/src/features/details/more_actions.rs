//! Further actions on the selected object: storage, set-up, and fixes for refused actions. Fetched on first
//! use.

use lab_units::HostId;
use lab_view::san;
use lab_world::World;
use yew::prelude::*;

use super::buttons::{button, fold, section};
use crate::state::actions::group::Group;
use crate::state::actions::setup::{more_actions, set_up, wizards};
use crate::state::actions::{self, ActionState};
use crate::state::controls::wizard_buttons;
use crate::state::lab::{Lab, use_lab, use_lab_cached};
use crate::state::object::ObjectRef;
use crate::state::store::Store;
use crate::state::ui::UiState;
use crate::state::wizards::request;
use crate::widget::button::Button;

#[derive(Properties, Clone, PartialEq)]
pub(crate) struct MoreActionsProps {
    pub(crate) object: ObjectRef,
}

/// Every refused action, also those from above, because there is room here for the reason and the fix.
fn refused_actions(lab: &Lab, object: &ObjectRef) -> Vec<ActionState> {
    let world = &*object.in_focus(lab.session.world());
    let repairs = actions::actions(world, *object).into_iter().filter(|action| action.group == Group::Repair);
    let below =
        repairs.chain(more_actions(world, *object)).map(|action| ActionState::of(lab, Some(*object), action));
    actions::states(lab, *object).into_iter().chain(below).filter(|it| it.refused.is_some()).collect()
}

fn warnings(world: &World, members: &[HostId]) -> Vec<(String, String)> {
    lab_view::service::traps(world, members).into_iter().map(|trap| ("Warning".to_owned(), trap)).collect()
}

fn facts(lab: &Lab, object: &ObjectRef) -> Vec<(String, String)> {
    let world: &World = lab.session.world();
    match object {
        _ if crate::state::spaces::is_stand_in(world, *object) => Vec::new(),
        ObjectRef::Lun(lun) => san::facts_of_lun(world, *lun),
        ObjectRef::Array(array) => san::facts_of_array(world, *array),
        ObjectRef::Cluster(id) => facts_of_cluster(&lab.about(*id)),
        ObjectRef::Service(id) => {
            warnings(world, &world.services.get(*id).map(|it| world.members_of(it)).unwrap_or_default())
        }
        ObjectRef::Vm(id) => world.vms.get(*id).map(facts_of_vm).unwrap_or_default(),
        ObjectRef::Host(_)
        | ObjectRef::Network(_)
        | ObjectRef::Cable(_)
        | ObjectRef::StorageCable(_)
        | ObjectRef::Switch(_)
        | ObjectRef::Site(_)
        | ObjectRef::SiteLink
        | ObjectRef::Witness(_) => Vec::new(),
    }
}

fn facts_of_cluster(world: &World) -> Vec<(String, String)> {
    let mut facts = warnings(world, &world.node_hosts().collect::<Vec<_>>());
    if world.cluster().is_some() && world.admit_by_name(world.cluster_id()).is_err() {
        facts.push(("Warning".into(), "The cluster name is not online.".into()));
    }
    facts
}

fn facts_of_vm(vm: &lab_world::state::Vm) -> Vec<(String, String)> {
    let mut facts = vec![("Generation".into(), if vm.config.is_generation_2 { "2" } else { "1" }.into())];
    facts.extend((vm.config.version > 0).then(|| ("VM version".into(), format!("{}.0", vm.config.version))));
    facts
}

/// Leads from a role to the tables that explain its node.
fn placement_button(ui: &Store<UiState>) -> Html {
    let ui = ui.clone();
    Button::text("Show its placement", Callback::from(move |()| ui.write(|ui| ui.open("placement")))).html()
}

/// The list of further actions.
#[component]
pub(crate) fn MoreActions(props: &MoreActionsProps) -> Html {
    let lab = use_context::<Store<Lab>>().expect("the page provides the lab");
    let ui = use_context::<Store<UiState>>().expect("the page provides the UI state");
    let object = props.object;
    let is_lesson = use_lab((), |lab, ()| lab.lesson.is_some());
    let facts = use_lab_cached(object, facts);
    let set_up = use_lab_cached(object, |lab, object| set_up(lab, *object));
    let refused = use_lab_cached(object, refused_actions);
    let has_placement = !is_lesson && lab.read(|lab| object.role(lab.session.world()).is_some());
    let wizards = use_lab_cached(object, |lab, object| wizards(lab.session.world(), *object));
    // A lesson that needs one wizard shows them all, so that the list does not give the answer away.
    let are_wizards_folded = lab.read(|lab| {
        let mut titles = wizards.iter().filter_map(|name| request(name, None)).map(|it| it.title);
        lab.lesson.as_ref().is_some_and(|lesson| !titles.any(|title| lesson.mentions(title)))
    });
    let (wizards, folded) = if are_wizards_folded { (Vec::new(), wizards) } else { (wizards, Vec::new()) };
    let leading = (has_placement || !wizards.is_empty()).then(|| {
        html! { <>{ wizard_buttons(&ui, &wizards, Some(object)) } if has_placement { { placement_button(&ui) } }</> }
    });
    let rows = || refused.iter().map(|state| refused_row(state, &lab, &ui)).collect();
    html! {
        <>
            if !facts.is_empty() {
                <dl class="properties">{ for facts.iter().map(|(name, value)| html! { <><dt>{ name }</dt><dd>{ value }</dd></> }) }</dl>
            }
            <>{ section(&set_up, leading, &lab, &ui) }</>
            if !folded.is_empty() { { fold(format!("Wizards ({})", folded.len()), wizard_buttons(&ui, &folded, Some(object))) } }
            // In a lesson this list would name the cure before anything was tried.
            if !refused.is_empty() && !is_lesson { { fold(format!("Unavailable actions ({})", refused.len()), rows()) } }
        </>
    }
}

fn refused_row(state: &ActionState, lab: &Store<Lab>, ui: &Store<UiState>) -> Html {
    let why = state.reason.as_ref().map(|reason| format!("{} {}", reason.fact, reason.remedy));
    let fix = state.reason.as_ref().and_then(|reason| reason.fix.clone());
    let fix = fix.map(|it| Button::text(it.label, it.onpress));
    html! {
        <div class="refused-offer">
            { button(state, lab, ui) }
            <p class="quiet small">{ why }</p>
            { for fix.map(Button::html) }
        </div>
    }
}
