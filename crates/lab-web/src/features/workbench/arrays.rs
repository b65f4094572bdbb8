//! An array, with one row for the way of each LUN.

use std::cmp::Ordering;

use lab_workbench::picture::{ArrayCard, HostCard, Stage, Way};
use yew::prelude::*;

use super::tiles::Painter;
use crate::widget::status::Mark;

impl Painter<'_> {
    pub(super) fn array(&self, place: usize, array: &ArrayCard) -> Html {
        let course = |owner: usize, _| match owner.cmp(&place) {
            Ordering::Less => "",
            Ordering::Equal => "arrives",
            Ordering::Greater => "passes",
        };
        let part = array.tile.part;
        html! {
            <div key={part.key()} class="rack-row">
                { self.uplinks(course) }
                <div class={classes!("array-card", self.light(part))} data-drop={part.key()} role="group" aria-label={array.tile.name.clone()}>
                    <div class="array-head">
                        { self.heading(&array.tile, "array-name") }
                        if !array.ways.is_empty() { { self.hosts_to_drop_on() } }
                    </div>
                    if array.ways.is_empty() { <p class="quiet small">{ "This array has no disks yet. Add a LUN from the shelf." }</p> }
                    <div class="lun-ways">{ for array.ways.iter().map(|way| self.way(way)) }</div>
                </div>
            </div>
        }
    }

    /// The hosts themselves are often scrolled out of view. Keyboards use the menu of the LUN.
    fn hosts_to_drop_on(&self) -> Html {
        let host = |host: &HostCard| {
            let part = host.tile.part;
            html! { <span class={classes!("drop-host", self.light(part))} data-drop={part.key()}>{ &host.tile.name }</span> }
        };
        html! {
            <div class="drop-hosts" aria-hidden="true">
                if self.view.picture.hosts().next().is_some() { { "Drag a LUN onto a host:" } }
                { for self.view.picture.hosts().map(host) }
            </div>
        }
    }

    fn way(&self, way: &Way) -> Html {
        let tile = way.tile.as_ref();
        html! {
            <div key={tile.map(|it| it.part.key()).unwrap_or_default()} class={classes!("lun-way", tile.and_then(|it| self.light(it.part)))}
                data-drop={tile.map(|it| it.part.key())} role="group" aria-label={tile.map_or("Drives".to_owned(), |it| it.name.clone())}>
                { for tile.map(|tile| self.heading(tile, "lun")) }
                <ol class="detail">{ for way.stages.iter().map(|stage| self.stage(stage)) }</ol>
            </div>
        }
    }

    fn stage(&self, stage: &Stage) -> Html {
        let is_reached = stage.chips.iter().any(|chip| chip.mark != Mark::Off);
        html! {
            <li class={is_reached.then_some("is-reached")}>
                <span>{ stage.title }</span>
                <div class="steps">{ for stage.chips.iter().map(|chip| self.chip(chip)) }</div>
            </li>
        }
    }
}
