//! Puts the features together into panels. Each `draw_…` function is the entry of one part in [`super::parts`].

use lab_units::{ClusterId, MigrationId};
use yew::prelude::*;

use super::dialogs::content::DialogContent;
use super::fetched::Fetched;
use super::parts;
use crate::features::availability::Availability;
use crate::features::cloudstack::Cloud;
use crate::features::console::ConsolePanel;
use crate::features::console::editor::Editor;
use crate::features::console::runner::{Load, Runner};
use crate::features::datacenter::Datacenter;
use crate::features::datacenter::drag::Drag;
use crate::features::datacenter::layers::LayerSwitches;
use crate::features::datacenter::present::MenuOnClick;
use crate::features::datacenter::stage::plug::PlugButton;
use crate::features::details::DetailsPanel;
use crate::features::details::more_actions::MoreActions;
use crate::features::details::traffic::Traffic;
use crate::features::events::Events;
use crate::features::events::notices::FailureNotices;
use crate::features::figure::chooser::Chooser;
use crate::features::figure::other_design::OtherDesignView;
use crate::features::manager::Manager;
use crate::features::migration::MigrationPanel;
use crate::features::migration::curves::Curves;
use crate::features::placement::Placement;
use crate::features::quorum::Quorum;
use crate::features::service_downtime::Services;
use crate::features::service_downtime::this_run::ThisRun;
use crate::features::storage::Storage;
use crate::features::story::{self, StoryRow};
use crate::features::timeline::Timeline;
use crate::features::timeline::slider::TimeSlider;
use crate::features::tree::ClusterTree;
use crate::features::why::WhyView;
use crate::features::wizard::toolbar::Toolbar;
use crate::features::wizard::toolbar::menu::WizardMenu;
use crate::features::workbench::Workbench;
use crate::state::console::ConsoleShell;
use crate::state::object::ObjectRef;
use crate::state::page::current_page;

/// A piece of the page that is fetched when it is first shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Piece {
    Datacenter,
    Workbench,
    Manager,
    Tree,
    Details,
    Console,
    Editor,
    Migration,
    /// The run repeated with another witness or version.
    OtherDesign,
    /// The dialog that builds another cluster.
    Chooser,
    /// The explanation of the event with this serial.
    Why(u64),
    /// Any other panel, by the name of its tab.
    Panel(&'static str),
    Toolbar,
    TimeSlider,
    /// The menus of the picture, in the row of tabs.
    PictureTools,
    MoreActions(ObjectRef),
    Traffic(lab_units::NicId),
    Curves(MigrationId),
    /// The content of the open dialog.
    Dialog,
    /// Invisible listeners that drag VMs onto hosts, open menus on a projector and report failed commands.
    Listeners,
}

/// Draws the panel behind a tab.
pub fn view(name: &'static str) -> Html {
    let piece = match name {
        "datacenter" => Piece::Datacenter,
        "build" => Piece::Workbench,
        "lists" => Piece::Manager,
        "migration" => Piece::Migration,
        "console" => Piece::Console,
        "editor" => Piece::Editor,
        other => Piece::Panel(other),
    };
    html! { <Fetched key={name} {piece} /> }
}

/// The least that a lesson needs to show its lab. [`draw_picture`] adds the rest to the same components.
pub(super) fn draw_stage(_: Piece) -> Html {
    html! { <Datacenter toolbar={Html::default()} result={story::placeholder()} /> }
}

/// What every lab opens with.
pub(super) fn draw_picture(piece: Piece) -> Html {
    match piece {
        Piece::Console => {
            let load_samples = Load::from(|()| Box::pin(async { parts::samples().await.ok() }) as _);
            let load_open_files = Load::from(|()| Box::pin(async { parts::open_files().await.ok() }) as _);
            html! { <ConsolePanel load_shell={load_shell()} {load_samples} {load_open_files} /> }
        }
        Piece::Tree => html! { <ClusterTree /> },
        Piece::Details => {
            html! { <DetailsPanel more_actions={piece_slot(Piece::MoreActions)} traffic={piece_slot(Piece::Traffic)} /> }
        }
        _ => {
            let toolbar = html! { <Fetched key="bar" piece={Piece::Toolbar} /> };
            let plug = Callback::from(|(object, drawing)| html! { <PlugButton {object} {drawing} /> });
            html! { <Datacenter {toolbar} {plug} result={html! { <StoryRow key="result" /> }} /> }
        }
    }
}

pub(super) fn draw_workbench(_: Piece) -> Html {
    html! { <Workbench story={html! { <StoryRow /> }} /> }
}

pub(super) fn draw_manager(_: Piece) -> Html {
    html! { <Manager run={Callback::from(run_line)} picture={html! { <Fetched piece={Piece::Datacenter} /> }} /> }
}

/// Runs a line in the console, as if it had been typed.
pub(super) fn run_line(line: String) {
    current_page().iter().for_each(|page| Runner::new(page, load_shell()).run(line.clone().into()));
}

pub(super) fn draw_editor(_: Piece) -> Html {
    html! { <Editor load_shell={load_shell()} /> }
}

fn load_shell() -> Load<Box<dyn ConsoleShell>> {
    Load::from(|()| Box::pin(async { parts::shell().await.ok() }) as _)
}

pub(super) fn draw_migration(_: Piece) -> Html {
    html! { <MigrationPanel curves={piece_slot(Piece::Curves)} /> }
}

pub(super) fn draw_designs(piece: Piece) -> Html {
    let open = super::figures::open_in_lab();
    if piece == Piece::Chooser {
        html! { <Chooser {open} /> }
    } else {
        html! { <OtherDesignView {open} /> }
    }
}

/// The controls around the picture. They include the dialogs, so that the palette loses no key that is typed at once.
pub(super) fn draw_controls(piece: Piece) -> Html {
    match piece {
        Piece::Toolbar => html! { <Toolbar /> },
        Piece::TimeSlider => html! { <TimeSlider /> },
        Piece::PictureTools => html! { <><WizardMenu /><LayerSwitches /></> },
        Piece::MoreActions(object) => html! { <MoreActions {object} /> },
        Piece::Dialog => html! { <DialogContent /> },
        Piece::Listeners => html! { <><Drag /><MenuOnClick /><FailureNotices /></> },
        _ => Html::default(),
    }
}

/// What appears only on request.
pub(super) fn draw_others(piece: Piece) -> Html {
    match piece {
        Piece::Panel(name) => other_panel(name).unwrap_or_default(),
        Piece::Why(serial) => html! { <WhyView key={serial} {serial} /> },
        Piece::Traffic(nic) => html! { <Traffic {nic} /> },
        Piece::Curves(id) => html! { <Curves {id} /> },
        _ => Html::default(),
    }
}

fn other_panel(name: &str) -> Option<Html> {
    Some(match name {
        "events" => html! { <Events /> },
        "storage" => html! { <Storage /> },
        "quorum" => html! { <Quorum /> },
        "availability" => {
            let services = |cluster: ClusterId| html! { <ThisRun {cluster} /> };
            let other_design = html! { <Fetched piece={Piece::OtherDesign} /> };
            html! { <Availability {services} {other_design} /> }
        }
        "placement" => html! { <Placement /> },
        "services" => html! { <Services /> },
        "cloud" => html! { <Cloud /> },
        "timeline" => html! { <Timeline /> },
        _ => return None,
    })
}

/// Lets a feature show a piece without knowing who draws it.
fn piece_slot<T: 'static>(piece: fn(T) -> Piece) -> Callback<T, Html> {
    Callback::from(move |subject| html! { <Fetched piece={piece(subject)} /> })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::panels::TABS;

    #[test]
    fn every_tab_has_a_panel() {
        for name in TABS.map(|tab| tab.name) {
            let has_own_piece = view(name) != html! { <Fetched key={name} piece={Piece::Panel(name)} /> };
            assert_ne!(has_own_piece, other_panel(name).is_some(), "{name}");
        }
    }
}
