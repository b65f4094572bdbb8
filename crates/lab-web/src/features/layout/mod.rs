//! The "More" dialog: rarely used tools, and the settings of the page. Those are saved in this browser, never in links.

use yew::prelude::*;

use crate::state::controls::pause_choice;
use crate::state::lab::Lab;
use crate::state::page::{Page, current_page};
use crate::state::panels::{self, Place};
use crate::state::shortcuts::Shortcut;
use crate::state::store::{Store, use_store};
use crate::state::ui::{Dialog, PanelPlace, Part, Theme, UiState};
use crate::widget::button::Button;
use crate::widget::form::{option, value};
use crate::widget::icon::{Icon, icon};

const PLACES: [(Option<Place>, &str, &str); 3] = [
    (Some(Place::Centre), "centre", "in the middle"),
    (Some(Place::Dock), "dock", "in the dock"),
    (None, "away", "hidden"),
];

#[component]
pub(crate) fn Arrange() -> Html {
    let ui = use_context::<Store<UiState>>().expect("the page provides the UI state");
    let lab = use_context::<Store<Lab>>().expect("the page provides the lab");
    let panel_places = use_store((), |ui: &UiState, ()| ui.panel_places.clone());
    let pause_on = use_store((), |ui: &UiState, ()| ui.pause_on);
    let reset = {
        let ui = ui.clone();
        Callback::from(move |()| ui.write_and_save(UiState::reset_layout))
    };
    if ui.read(|ui| ui.is_blind) {
        return html! {
            <div class="stack">
                <p>{ "This session is blind: it shows only what Windows shows." }</p>
                <Appearance />
            </div>
        };
    }
    html! {
        <div class="stack">
            { more_tools() }
            <Appearance />
            { pause_choice(&ui, &lab, pause_on) }
            <h3>{ "Arrange the page" }</h3>
            <table class="table">
                <caption class="unseen">{ "Panels" }</caption>
                <thead><tr><th scope="col">{ "Panel" }</th><th scope="col">{ "Where" }</th><th scope="col">{ "Order" }</th></tr></thead>
                <tbody>{ for panel_places.iter().enumerate().map(|(at, placed)| render_panel_row(&ui, &panel_places, at, placed)) }</tbody>
            </table>
            <div>{ Button::text("Reset the layout", reset).html() }</div>
            <p class="quiet">{ "A panel's tab appears when it has something to show. To resize a part of the page, drag its edge or use the arrow keys; double-click the edge to reset it. The layout is saved in this browser, but not in links." }</p>
        </div>
    }
}

/// The tools that the bar has no room for. Those of the class `in-bar` are shown only where the bar leaves them out.
fn more_tools() -> Html {
    let on = |label: &'static str, icon: Icon, class, act: fn(&Page)| {
        let onpress = Callback::from(move |()| {
            if let Some(page) = current_page() {
                page.ui.write(|ui| ui.dialog = None);
                act(&page);
            }
        });
        Button { icon: Some(icon), class, ..Button::text(label, onpress) }.html()
    };
    let is_presenting = current_page().is_some_and(|page| page.ui.read(|ui| ui.is_presenting));
    let present = if is_presenting { "Stop presenting" } else { "Present" };
    html! {
        <div class="more-tools">
            { on(present, Icon::Present, "", |page| page.run_shortcut(Shortcut::Present)) }
            { on("Share", Icon::Share, "in-bar", Page::share) }
            { on("Find", Icon::Find, "in-bar", |page| page.run_shortcut(Shortcut::Palette)) }
            { on("Help", Icon::Help, "in-bar", |page| page.run_shortcut(Shortcut::Help)) }
            { on("New cluster", Icon::Cluster, "new-cluster", |page| page.ui.write(|ui| ui.dialog = Some(Dialog::Chooser))) }
            { on("Version of Windows", Icon::Host, "new-cluster", |page| page.ui.write(|ui| ui.dialog = Some(Dialog::Version))) }
            <a class="button to-report" href="#plan-lab">{ icon(Icon::Chart) }{ "Plan this cluster" }</a>
            { on("Redo", Icon::Redo, "", |page| page.run_shortcut(Shortcut::Redo)) }
            { on("Step", Icon::Step, "", |page| page.run_shortcut(Shortcut::Step)) }
            { on("Export", Icon::Export, "", |page| page.ui.write(|ui| ui.dialog = Some(Dialog::Export))) }
            { on("Self-check", Icon::Flask, "", |page| page.ui.write(|ui| ui.dialog = Some(Dialog::Invariants))) }
        </div>
    }
}

/// The theme, and the parts that are shown.
#[component]
fn Appearance() -> Html {
    let ui = use_context::<Store<UiState>>().expect("the page provides the UI state");
    let (theme, folded) = use_store((), |ui: &UiState, ()| (ui.theme, ui.folded.clone()));
    let fold = |label: &'static str, icon, part: Part| {
        let ui = ui.clone();
        let onpress = Callback::from(move |()| ui.write_and_save(|ui| ui.fold(part)));
        Button { icon: Some(icon), pressed: Some(!folded.contains(&part)), ..Button::text(label, onpress) }
            .html()
    };
    let onchange = {
        let ui = ui.clone();
        Callback::from(move |event: Event| {
            let chosen = Theme::ALL.into_iter().find(|it| it.name() == value(&event)).unwrap_or_default();
            ui.write_and_save(|ui| ui.theme = chosen);
        })
    };
    html! {
        <div class="more-tools">
            <label class="which">{ "Theme" }<select class="field" {onchange}>
                { for Theme::ALL.iter().map(|it| option(it.name(), it.name(), *it == theme)) }
            </select></label>
            <span class="folds wide-only" hidden={ui.read(|ui| ui.is_blind)} role="group" aria-label="Parts of the page">
                { fold("Tree", Icon::Left, Part::Tree) }
                { fold("Dock", Icon::Bottom, Part::Dock) }
                { fold("Details", Icon::Right, Part::Side) }
            </span>
        </div>
    }
}

fn render_panel_row(
    ui: &Store<UiState>,
    panel_places: &[PanelPlace],
    at: usize,
    (name, place): &PanelPlace,
) -> Html {
    let Some(tab) = panels::tab(name) else { return Html::default() };
    let onchange = {
        let ui = ui.clone();
        Callback::from(move |event: Event| {
            let chosen =
                PLACES.iter().find(|(_, word, _)| *word == value(&event)).map(|(place, _, _)| *place);
            let Some(chosen) = chosen else { return };
            ui.write_and_save(|ui| {
                let old = std::mem::replace(&mut ui.panel_places[at].1, chosen);
                let is_empty = |place| !ui.panel_places.iter().any(|(_, placed)| *placed == Some(place));
                if is_empty(Place::Centre) || is_empty(Place::Dock) {
                    ui.panel_places[at].1 = old;
                    event
                        .target_unchecked_into::<web_sys::HtmlSelectElement>()
                        .set_value(old.map_or("away", Place::name));
                    ui.toast(
                        crate::widget::status::Mark::Warn,
                        "Each part needs at least one panel.",
                        "Move another panel there first.",
                    );
                }
            });
        })
    };
    let swap = |label: &'static str, other: usize| {
        let ui = ui.clone();
        let onclick =
            Callback::from(move |_: MouseEvent| ui.write_and_save(|ui| ui.panel_places.swap(at, other)));
        html! { <button type="button" class="button" {onclick} aria-label={format!("{} {label}", tab.title)}>{ label }</button> }
    };
    html! {
        <tr key={*name}>
            <th scope="row">{ tab.title }</th>
            <td>
                <select class="field" {onchange} aria-label={format!("Position of {}", tab.title)}>
                    { for PLACES.iter().map(|(one, word, words)| option(word, words, one == place)) }
                </select>
            </td>
            <td><span class="row-tools">
                if at > 0 { { swap("earlier", at - 1) } }
                if at + 1 < panel_places.len() { { swap("later", at + 1) } }
            </span></td>
        </tr>
    }
}
