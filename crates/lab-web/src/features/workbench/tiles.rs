//! The two kinds of button that the picture is made of.

use lab_workbench::needs::Finding;
use lab_workbench::picture::{Chip, Tile};
use lab_workbench::{Gesture, Part};
use yew::prelude::*;

use super::View;
use super::bench::{Bench, Report, ReportKind, State, id_of};
use crate::widget::icon::{Icon, icon};
use crate::widget::status::{Mark, dot};

/// Draws the workbench. The other files of this folder add its sections.
#[derive(Clone, Copy)]
pub(super) struct Painter<'a> {
    pub(super) bench: &'a Bench,
    pub(super) view: &'a View,
    pub(super) state: &'a State,
}

impl View {
    /// The findings that are pinned to a part.
    pub(super) fn findings_of(&self, part: Part) -> impl Iterator<Item = &Finding> {
        self.needs.iter().flat_map(|need| &need.findings).filter(move |it| it.parts.contains(&part))
    }
}

impl Painter<'_> {
    pub(super) fn report(&self) -> Option<&Report> {
        self.state.report.as_ref().filter(|report| report.mark == self.view.mark)
    }

    /// How a place answers the part that is being dragged, or the last gesture.
    pub(super) fn light(&self, part: Part) -> Option<&'static str> {
        if let Some(carried) = &self.state.carried {
            let target = carried.targets.iter().find(|target| target.part == part)?;
            return Some(if target.problem.is_none() { "is-target" } else { "is-refusing" });
        }
        if let Some((gesture, _)) = &self.state.demonstrated {
            return (gesture.at == part || gesture.from == Some(part)).then_some("is-target");
        }
        Some(match self.report().filter(|report| report.parts.contains(&part))?.kind {
            ReportKind::Done | ReportKind::Started => "is-changed",
            ReportKind::Refused => "is-refusing",
            ReportKind::Hint => "is-target",
        })
    }

    /// A tile that also takes drops.
    pub(super) fn tile(&self, tile: &Tile, class: &'static str) -> Html {
        self.button(tile, classes!(class, self.light(tile.part)), Some(tile.part.key()))
    }

    /// A tile at the head of a larger area, which takes the drops.
    pub(super) fn heading(&self, tile: &Tile, class: &'static str) -> Html {
        self.button(tile, classes!(class), None)
    }

    fn button(&self, tile: &Tile, class: Classes, drop: Option<String>) -> Html {
        let part = tile.part;
        let findings: Vec<&Finding> = self.view.findings_of(part).collect();
        let spoken: String = findings.iter().map(|it| format!(" {}", it.text)).collect();
        let worst = findings.iter().map(|it| it.mark).max();
        let title = format!(
            "{}{}{}.{spoken}",
            tile.full_name(),
            if tile.note.is_empty() { "" } else { ": " },
            tile.note
        );
        html! {
            <button key={part.key()} type="button" id={id_of(part)} class={classes!("tile", class, tile.mark.class())} {title}
                data-name={tile.full_name()} data-drag={can_be_dragged(part).then(|| part.key())} data-drop={drop}
                aria-haspopup="dialog" aria-expanded={(self.state.selected == Some(part)).to_string()}
                onclick={self.bench.callback(move |bench, _| bench.click(part))}>
                <b>
                    if let Some(shape) = icon_of(part) { { icon(shape) } }
                    <span>{ &tile.name }<span class="unseen">{ &tile.place }</span></span>
                </b>
                <small>if !matches!(tile.mark, Mark::Ok | Mark::Off) { { dot(tile.mark) } }{ " " }{ &tile.note }</small>
                if let Some(mark) = worst {
                    <span class={classes!("pin", mark.class())}><span aria-hidden="true">{ "!" }</span><span class="unseen">{ spoken }</span></span>
                }
            </button>
        }
    }

    /// A finished chip remains a button, so that it keeps the focus.
    pub(super) fn chip(&self, chip: &Chip) -> Html {
        let label = chip.gesture.as_ref().map(|gesture| gesture.label.clone());
        let is_shown =
            self.state.demonstrated.as_ref().is_some_and(|(it, _)| Some(&it.label) == label.as_ref());
        let spoken = match (&label, chip.mark) {
            (Some(label), _) => format!(": {label}"),
            (None, Mark::Ok) => ", done".to_owned(),
            (None, _) => String::new(),
        };
        html! {
            <button type="button" class={classes!("step", chip.mark.class(), is_shown.then_some("is-target"))}
                title={label.clone()} data-gesture={label} aria-disabled={chip.gesture.is_none().then_some("true")}
                onclick={chip.gesture.as_ref().map(|gesture| self.on(gesture))}>
                { &chip.text }<span class="unseen">{ spoken }</span>
            </button>
        }
    }

    /// The second click of a double click would take the first one back.
    pub(super) fn on(&self, gesture: &Gesture) -> Callback<MouseEvent> {
        let (gesture, mark) = (gesture.clone(), self.view.mark);
        self.bench.callback(move |bench, event: MouseEvent| {
            if event.detail() != 2 {
                bench.perform(&gesture, mark);
            }
        })
    }
}

/// The others leave touch to scrolling.
fn can_be_dragged(part: Part) -> bool {
    use Part::{Array, Disk, FreePort, Host, Lun, Network, Switch, Vm};
    matches!(part, Host(_) | FreePort(_) | Switch(..) | Disk(..) | Network(_) | Array(_) | Lun(_) | Vm(_))
}

fn icon_of(part: Part) -> Option<Icon> {
    match part {
        Part::Host(_) => Some(Icon::Host),
        Part::Vm(_) => Some(Icon::Vm),
        Part::Switch(..) => Some(Icon::Network),
        Part::Array(_) | Part::Pool => Some(Icon::Table),
        Part::Lun(_) => Some(Icon::Disk),
        Part::Site(_) => Some(Icon::Bricks),
        Part::Cluster(_) => Some(Icon::Cluster),
        _ => None,
    }
}
