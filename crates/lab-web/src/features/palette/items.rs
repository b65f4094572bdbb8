//! The items of the context menu and the palette. A refused item shows the reason.

use lab_kernel::SimTime;
use lab_world::Command;
use yew::prelude::*;

use crate::state::actions::setup::more_actions;
use crate::state::actions::{ActionState, actions, gestures};
use crate::state::lab::Lab;
use crate::state::object::ObjectRef;
use crate::state::ui::{Part, PauseOn, Theme, UiState};
use crate::state::wizards::WizardRequest;
use crate::state::{seek, shortcuts};
use crate::widget::button::Reason;
use crate::widget::glossary::Term;
use crate::widget::status::Mark;

/// The effect of an item.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Effect {
    /// Submits a command.
    Do(Command),
    Perform(Box<lab_workbench::Gesture>),
    /// Runs a keyboard shortcut.
    Key(shortcuts::Shortcut),
    /// Shows a panel.
    Open(&'static str),
    /// Shows an object.
    Select(ObjectRef),
    /// Opens another lab, by the fragment of its address.
    Go(&'static str),
    Theme(Theme),
    Reset,
    Share,
    Export,
    /// Opens the layout dialog.
    Arrange,
    Chooser,
    /// The same lab with another version of Windows Server.
    Version(lab_units::WindowsVersion),
    Invariants,
    Wizard(WizardRequest),
    /// Another branch, to show or to compare with.
    Branch(String, bool),
    Moment(SimTime),
    /// Another speed, in thousandths of real time.
    Speed(u32),
    /// Collapses or expands a part of the page.
    Fold(Part),
    /// When the simulation pauses automatically.
    Pause(PauseOn),
    /// Whether keys without Ctrl work.
    Letters(bool),
    /// Says what a word means.
    Define(&'static Term),
}

/// An item of a menu or the palette.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct MenuItem {
    /// The label: a verb and its object.
    pub label: String,
    /// Secondary text at the right: a shortcut or a kind.
    pub note: String,
    /// Why the item is unavailable now.
    pub refused: Option<Reason>,
    /// Whether the item causes a failure.
    pub breaks: bool,
    pub effect: Effect,
}

impl MenuItem {
    pub(super) fn new(label: impl Into<String>, note: impl Into<String>, effect: Effect) -> MenuItem {
        MenuItem { label: label.into(), note: note.into(), refused: None, breaks: false, effect }
    }

    pub(super) fn of(ActionState { action, reason, .. }: ActionState) -> MenuItem {
        let item = MenuItem::new(
            action.label,
            "",
            action.gesture.map_or(Effect::Do(action.command), Effect::Perform),
        );
        MenuItem { refused: reason, breaks: action.breaks, ..item }
    }
}

/// The actions on an object, the allowed ones first.
pub(super) fn of_object(lab: &Lab, object: ObjectRef) -> Vec<MenuItem> {
    let world = lab.session.world();
    let all = actions(world, object).into_iter().chain(more_actions(world, object));
    let all: Vec<MenuItem> =
        all.map(|action| MenuItem::of(ActionState::of(lab, Some(object), action))).collect();
    let (can, cannot): (Vec<MenuItem>, Vec<MenuItem>) =
        all.into_iter().partition(|item| item.refused.is_none());
    can.into_iter().chain(cannot).collect()
}

/// Runs an item. The dialog closes, unless the item is refused or opens another dialog.
pub(super) fn run_item(item: &MenuItem) {
    // A second press may come before the closed dialog has left the screen.
    let is_open = |page: &crate::state::page::Page| page.ui.read(|ui| ui.dialog.is_some());
    let Some(page) = crate::state::page::current_page().filter(is_open) else { return };
    if let Some(reason) = &item.refused {
        return page.ui.write(|ui| ui.refuse(reason));
    }
    page.ui.write(|ui| ui.dialog = None);
    let saved = |change: &dyn Fn(&mut UiState)| page.ui.write_and_save(change);
    match &item.effect {
        Effect::Do(command) => {
            if let Err(reason) = page.lab.write(|lab| lab.submit(command.clone())) {
                page.ui.write(|ui| ui.refuse(&reason));
            }
        }
        Effect::Perform(gesture) => gestures::perform(&page.lab, &page.ui, gesture),
        Effect::Key(action) => page.run_shortcut(*action),
        Effect::Open(name) => saved(&|ui| ui.open(name)),
        Effect::Select(object) => page.ui.write(|ui| ui.select(object.key().into())),
        Effect::Go(fragment) => {
            // If this fails, the user stays on the current page.
            let _ = gloo::utils::window().location().set_hash(fragment);
        }
        Effect::Theme(theme) => saved(&|ui| ui.theme = *theme),
        Effect::Reset => saved(&UiState::reset_layout),
        Effect::Version(version) => crate::state::version::start_with(&page, *version),
        Effect::Share => page.share(),
        Effect::Export => page.ui.write(|ui| ui.dialog = Some(crate::state::ui::Dialog::Export)),
        Effect::Chooser => page.ui.write(|ui| ui.dialog = Some(crate::state::ui::Dialog::Chooser)),
        Effect::Arrange => page.ui.write(|ui| ui.dialog = Some(crate::state::ui::Dialog::Arrange)),
        Effect::Invariants => page.ui.write(|ui| ui.dialog = Some(crate::state::ui::Dialog::Invariants)),
        Effect::Wizard(request) => page.ui.write(|ui| ui.open_wizard(*request)),
        Effect::Branch(name, compare) => {
            let plan = if *compare { Lab::compare_with } else { Lab::show_branch };
            if let Some(seek) = page.lab.read(|lab| plan(lab, name)) {
                seek::start(&page.lab, seek);
            }
        }
        Effect::Moment(time) => seek::start(&page.lab, page.lab.read(|lab| lab.seek(*time))),
        Effect::Speed(permille) => page.lab.write(|lab| lab.speed_permille = *permille),
        Effect::Fold(part) => saved(&|ui| ui.fold(*part)),
        Effect::Pause(on) => {
            saved(&|ui| ui.pause_on = *on);
            page.lab.write(|lab| lab.pause_on = *on);
        }
        Effect::Letters(on) => saved(&|ui| ui.letters = *on),
        Effect::Define(term) => {
            page.ui.write(|ui| ui.toast(Mark::Off, format!("{}.", term.word), term.definition))
        }
    }
}

/// An item's label, with the reason below it if it is refused.
pub(super) fn label_html(item: &MenuItem) -> Html {
    html! {
        <>
            <span class="offer-line"><span>{ &item.label }</span><span class="quiet small">{ &item.note }</span></span>
            if let Some(reason) = &item.refused {
                <span class="offer-why small">{ format!("{} {}", reason.fact, reason.remedy) }</span>
            }
        </>
    }
}

/// The CSS classes of an item.
pub(super) fn class(item: &MenuItem) -> Classes {
    classes!("offer", item.breaks.then_some("danger"), item.refused.is_some().then_some("is-refused"))
}
