//! The frame of the page: bar, tree, centre, side, player, dock; on a phone one column with a bottom bar.

mod bar;
mod dock;
mod edge;
mod full_screen;
mod tabs;
mod time;

pub(super) use bar::Bar;
pub(super) use dock::DockTools;
pub(super) use tabs::Tabs;
pub(super) use time::TimeControls;

use yew::prelude::*;

use self::edge::Edge;
use crate::state::panels::Tab;
use crate::state::shortcuts;
use crate::state::ui::{Part, SIZES};
use crate::widget::icon::{Icon, icon};
use crate::widget::list_keys;

/// The content of each part of the page.
#[derive(Clone, PartialEq)]
pub(super) struct Frame {
    pub bar: Html,
    pub tree: Html,
    /// Tabs and panels of the centre.
    pub centre: Html,
    /// The selected object.
    pub side: Html,
    /// The controls of time and the slider. A bare lab has them in its bar and under its picture instead.
    pub player: Option<Html>,
    /// Tabs and panels of the dock.
    pub dock: Html,
    /// Notices and dialogs.
    pub above: Html,
    /// The lesson beside the lab.
    pub lesson: Option<Html>,
    /// Only a few panels are shown, so the bar leaves out what a newcomer does not need.
    pub is_simple: bool,
    /// Only the Manager and the console are shown.
    pub is_blind: bool,
    /// The layout for a projector.
    pub is_presenting: bool,
    pub folded: lab_units::map::Set<Part>,
    pub is_dock_open: bool,
    /// The dock's first tab, after which a phone names the dock.
    pub dock_tab: Option<Tab>,
    /// The part a phone shows.
    pub phone: Part,
    /// Switches a phone to another part.
    pub onphone: Callback<Part>,
    pub root: NodeRef,
}

/// The parts of the bottom bar of a phone.
const PHONE: [(Part, &str, Icon); 4] = [
    (Part::Tree, "Cluster", Icon::Cluster),
    (Part::Centre, "Picture", Icon::Chart),
    (Part::Side, "Details", Icon::Right),
    (Part::Dock, "Console", Icon::Console),
];

fn move_among_actions(event: KeyboardEvent) {
    list_keys::move_focus(&event, ".part-side", "button, summary", shortcuts::has_key);
}

impl Frame {
    pub(super) fn html(&self) -> Html {
        let has = |part: Part| !self.folded.contains(&part);
        let class = |part: Part| {
            let name = match part {
                Part::Tree => "part-tree",
                Part::Centre => "part-centre",
                Part::Side => "part-side",
                Part::Dock => "part-dock",
            };
            classes!(
                "part",
                name,
                (!has(part)).then_some("is-folded"),
                (self.phone == part).then_some("on-phone")
            )
        };
        let root = classes!(
            "lab",
            self.lesson.is_some().then_some("has-lesson"),
            self.is_simple.then_some("is-simple"),
            self.is_presenting.then_some("is-presenting"),
            (!has(Part::Tree)).then_some("no-tree"),
            (!has(Part::Side)).then_some("no-side"),
            self.is_dock_open.then_some("open-dock")
        );
        // One child, however many edges there are. Otherwise Yew would mount the lesson again when a part opens, and the
        // lesson would fold that part again.
        let movable = SIZES.iter().map(|(part, _)| *part).filter(|part| self.has_edge(*part));
        let edges: Html = movable.map(|part| html! { <Edge key={part.name()} {part} /> }).collect();
        html! {
            <div class={root} ref={self.root.clone()}>
                { self.bar.clone() }
                <main class="parts">
                    { self.lesson.clone().unwrap_or_default() }
                    { edges }
                    <nav class={class(Part::Tree)} aria-label="Cluster manager">{ self.tree.clone() }</nav>
                    <section class={class(Part::Centre)} id="centre" tabindex="-1" aria-label="View">{ self.centre.clone() }</section>
                    <section class={class(Part::Side)} aria-label="Selected object" onkeydown={move_among_actions}>{ self.side.clone() }</section>
                    { self.player.clone().map(|it| html! { <section class="player" aria-label="Player">{ it }</section> }).unwrap_or_default() }
                    <section class={class(Part::Dock)} aria-label="Dock">{ self.dock.clone() }</section>
                </main>
                { self.phone_bar() }
                { self.above.clone() }
            </div>
        }
    }

    fn has_edge(&self, part: Part) -> bool {
        let has = |part: Part| !self.folded.contains(&part);
        match (part, self.lesson.is_some()) {
            // Beside a lesson, the tree is in the column of the details.
            (Part::Tree, true) => false,
            (Part::Side, true) => has(Part::Tree) || has(Part::Side),
            _ => has(part),
        }
    }

    /// A lesson offers only the parts that it has opened.
    fn phone_bar(&self) -> Html {
        let is_offered = |part: Part| {
            !((self.is_blind || self.is_simple && self.lesson.is_some()) && self.folded.contains(&part))
                || self.phone == part
        };
        let offered: Vec<_> = PHONE.into_iter().filter(|(part, ..)| is_offered(*part)).collect();
        let button = |&(part, name, shape): &(Part, &'static str, Icon)| {
            let tab = self.dock_tab.as_ref().filter(|_| part == Part::Dock);
            let name = if self.is_blind && part == Part::Centre { "Manager" } else { name };
            let (name, shape) = tab.map_or((name, shape), |tab| (tab.title, tab.icon));
            let onclick = self.onphone.reform(move |_: MouseEvent| part);
            html! {
                <button key={part.name()} type="button" {onclick} aria-pressed={(self.phone == part).to_string()}>{ icon(shape) }{ name }</button>
            }
        };
        html! {
            <nav class="phone-bar" aria-label="Parts of the page" hidden={offered.len() == 1}>{ for offered.iter().map(button) }</nav>
        }
    }
}
