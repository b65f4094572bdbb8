//! The details panel: the selected object's properties and actions.

mod buttons;
mod drives;
mod escape;
mod links;
mod marks;
pub(crate) mod model;
pub(crate) mod more_actions;
mod pool;
pub(crate) mod sites;
mod summary;
mod teams;
pub(crate) mod traffic;
mod wiring;

use lab_view::cluster::{Standing, Standstill, VoteCount};
use yew::prelude::*;

use self::links::{LinkList, follow};
use self::model::{Details, details};
use crate::state::actions;
use crate::state::actions::group::{Group, Section, sections};
use crate::state::controls::wizard_buttons;
use crate::state::lab::{Lab, use_lab, use_lab_cached};
use crate::state::object::{ObjectRef, use_selected};
use crate::state::store::Store;
use crate::state::ui::UiState;
use crate::widget::button::{Button, Weight};
use crate::widget::glossary;
use crate::widget::icon::Icon;
use crate::widget::status::{Mark, dot, status};
use crate::widget::term::term;

fn action_sections(lab: &Lab, object: &ObjectRef) -> Vec<Section> {
    let mut states = actions::states(lab, *object);
    // Little can be done to something that is down. The refused actions are listed under "Set up and change".
    if lab.lesson.is_none()
        && object.is_in(lab.session.world())
        && marks::state_of(&lab.session, *object).0 == Mark::Bad
    {
        states.retain(|it| it.refused.is_none() || it.action.group == Group::Replication);
    }
    sections(&states)
}

/// How the last command failed, if it was about this object.
fn failure_text(lab: &Lab, object: &ObjectRef) -> Option<String> {
    lab_view::command::takes_time(lab.session.world(), lab.session.to_undo()?)
        .filter(|about| about == object)?;
    Some(lab_view::command::last_command_failure(&lab.session)?.1)
}

/// Whether this is a cluster without quorum, or one of its nodes that could be forced. A lesson leaves that to the learner.
fn needs_force(lab: &Lab, object: &ObjectRef) -> bool {
    let world = &*object.in_focus(lab.session.world());
    let is_about = |side: &VoteCount| match object {
        ObjectRef::Cluster(_) => !side.nodes.is_empty(),
        ObjectRef::Host(host) => world.node_of(*host).is_some_and(|node| side.nodes.contains(node)),
        _ => false,
    };
    let strongest = lab_view::cluster::votes(world).filter(|_| lab.lesson.is_none());
    strongest.is_some_and(|side| side.standing == Standing::Down(Standstill::NoQuorum) && is_about(&side))
}

#[derive(Properties, PartialEq)]
pub(crate) struct DetailsPanelProps {
    /// Draws the further actions, which are fetched later.
    pub more_actions: Callback<ObjectRef, Html>,
    /// Draws the chart of a team's member, which is fetched later too.
    pub traffic: Callback<lab_units::NicId, Html>,
}

#[component]
pub(crate) fn DetailsPanel(props: &DetailsPanelProps) -> Html {
    let lab = use_context::<Store<Lab>>().expect("the page provides the lab");
    let ui = use_context::<Store<UiState>>().expect("the page provides the UI state");
    // With nothing selected, the panel shows the cluster, if there is one.
    let cluster = crate::state::object::use_cluster();
    let object = use_selected().unwrap_or(ObjectRef::Cluster(cluster));
    let view = use_lab_cached(object, |lab, object| details(&lab.session, *object));
    let sections = use_lab_cached(object, action_sections);
    let failed = use_lab_cached(object, failure_text);
    let needs_force = use_lab_cached(object, needs_force);
    let waiting = use_lab((), |lab, ()| lab.waiting());
    escape::use_escape(&ui);
    use_effect_with(object, |_| scroll_to_title());
    let Some(view) = view else {
        return html! { <p class="empty">{ "Select a host, VM, cable or disk to see its state and actions." }</p> };
    };
    let draw = |fits: fn(Group) -> bool| -> Html {
        sections.iter().filter(|it| fits(it.group)).map(|it| buttons::section(it, None, &lab, &ui)).collect()
    };
    let list = |list: &links::Links| html! { <LinkList key={format!("{} {}", object.key(), list.heading)} ..list.clone() /> };
    // A lesson's steps and hints name the properties, parts and wizards, so there they stay in view.
    let is_brief = lab.read(|lab| lab.lesson.is_none());
    let part = |title: &'static str, content: Html| match is_brief {
        true => {
            html! { <details key={title} class="refused"><summary>{ title }</summary>{ content }</details> }
        }
        false => html! { <div key={title}>{ content }</div> },
    };
    let summary = view.summary.as_ref().filter(|_| is_brief);
    let properties = render_properties(&view.properties);
    let folded_properties =
        summary.map(|_| part("Properties", html! { <dl class="properties">{ properties.clone() }</dl> }));
    let lists =
        (!view.lists.is_empty()).then(|| part("Related parts", view.lists.iter().map(list).collect()));
    let set_up = Some(part("Set up and change", props.more_actions.emit(object)));
    // What is in no cluster yet is usually being set up.
    let below = if view.cluster.is_some() {
        [folded_properties, lists, set_up]
    } else {
        [folded_properties, set_up, lists]
    };
    html! {
        <>
            { render_header(&view, waiting.contains(&object), &ui) }
            if let Some(summary) = summary { <p class="summary">{ summary }</p> }
            if needs_force && waiting.is_empty() {
                <div class="repairs"><h3>{ "Without quorum" }</h3><div class="actions-list">{ wizard_buttons(&ui, &["forced-start"], Some(object)) }</div></div>
            }
            { draw(|group| matches!(group, Group::Repair | Group::Replication)) }
            <dl class="properties">
                <sites::ReplicationProperties {object} />
                if summary.is_none() { { properties } }
            </dl>
            { draw(|group| !matches!(group, Group::Repair | Group::Replication | Group::Break | Group::Trouble)) }
            if let Some(failed) = failed { <p class="status-line failed-here">{ dot(Mark::Warn) }{ failed }</p> }
            if let ObjectRef::Host(host) = object { <drives::Drives {host} /> }
            { draw(|group| matches!(group, Group::Break | Group::Trouble)) }
            <div>{ for view.member.map(|nic| props.traffic.emit(nic)) }</div>
            <>{ for below.into_iter().flatten() }</>
            if !waiting.is_empty() { { paused_notice(&lab) } }
        </>
    }
}

/// The column outlives the selection, and would keep the place to which it was scrolled.
fn scroll_to_title() {
    if let Ok(Some(column)) = gloo::utils::document().query_selector(".part-side") {
        column.set_scroll_top(0);
    }
}

fn render_header(view: &Details, is_waiting: bool, ui: &Store<UiState>) -> Html {
    html! {
        <>
            <p class="kind">
                { view.kind }
                if let Some((cluster, name)) = &view.cluster {
                    { " · " }<button type="button" class="as-link" onclick={follow(*cluster, ui)}>{ name }</button>
                }
            </p>
            <h2 id="selected" tabindex="-1">{ &view.name }</h2>
            <p>
                { status(view.mark, &view.state) }
                if is_waiting { <span class="quiet">{ " · time is paused" }</span> }
            </p>
        </>
    }
}

fn render_properties(properties: &[(&'static str, String)]) -> Html {
    let row = |(name, value): &(&'static str, String)| html! { <><dt>{ render_property_name(name) }</dt><dd>{ wrappable_path(value) }</dd></> };
    properties.iter().map(row).collect()
}

/// A property's name, with its glossary entry if it has one.
fn render_property_name(name: &'static str) -> Html {
    match glossary::of_property(name) {
        Some(says) => term(name, name, says),
        None => html! { name },
    }
}

/// Lets a path wrap after each backslash.
fn wrappable_path(value: &str) -> Html {
    html! { <>{ for value.split_inclusive('\\').map(|part| html! { <>{ part.to_owned() }<wbr /></> }) }</> }
}

/// Says that no time has passed since a command. It sits at the bottom, so that nothing shifts.
fn paused_notice(lab: &Store<Lab>) -> Html {
    let lab = lab.clone();
    let run = Callback::from(move |()| lab.write(|lab| lab.is_running = true));
    let run = Button {
        icon: Some(Icon::Run),
        weight: Weight::Primary,
        key_hint: Some("Space"),
        ..Button::text("Let time run", run)
    };
    html! {
        <div class="time-paused" role="status">
            <p>{ "Time is paused. Press Run (Space) to continue." }</p>
            { run.html() }
        </div>
    }
}
