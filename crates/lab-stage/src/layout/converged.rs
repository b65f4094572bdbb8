//! Draws teams, linked switches and VLANs. The rest of the layout reaches this code only through [`Hooks`].
//!
//! Like `spaces`, it borrows the classes of other shapes, because the stage's style sheet is part of the first load.

mod bundle;
mod lans;
mod loose;
mod notes;
mod sheet;
mod symbols;
mod traffic;
mod trunks;

use lab_view::object::ObjectRef;

use super::canvas::Canvas;
use super::flows::Leg;
use super::plan::{HostPlace, Plan, Room, Side};
use crate::drawing::{Item, Rect};
use crate::scene::Scene;
use crate::scene::converged::{Bundle, Converged};

/// What a second line of words beside a bundle adds to the room at its host.
const SECOND_LINE: i32 = 12;
/// Under hosts from which no cable leads down.
const UNDER_BARE_HOSTS: i32 = 4;

lab_units::late! { pub(super) hooks {
    room: fn(&Scene, &Converged, i32) -> Room = room;
    /// Moves the ports of each closed bundle together, and those of loose cables apart.
    tie: fn(&mut Plan<'_>, &Converged) = bundle::tie;
    /// The name of the member whose cable this is.
    member_name: fn(&Converged, ObjectRef) -> Option<&str> = member_name;
    draw_bundles: fn(&mut Canvas, &Plan<'_>, &Converged, &HostPlace<'_>) = draw_bundles;
    draw_shared: fn(&mut Canvas, &Plan<'_>, &Converged) = draw_shared;
    /// Where the cable of a card leaves it.
    card_tap: fn(&Plan<'_>, &Converged, Rect) -> Option<i32> = lans::card_tap;
    /// Of the flow with this index.
    legs: fn(&Canvas, &Plan<'_>, &Converged, usize) -> Vec<Leg> = traffic::legs;
    key: fn() -> Vec<(Item, &'static str)> = symbols::key;
} }

pub(super) fn scene_with_hooks(scene: &Scene) -> Option<(&Converged, &'static Hooks)> {
    Some((scene.converged.as_deref()?, installed()?))
}

fn room(scene: &Scene, all: &Converged, width: i32) -> Room {
    let networks =
        |is_above: bool| scene.networks.iter().filter(move |it| (Side::of(it) == Side::Above) == is_above);
    let for_words = |is_above| {
        let mut switches = all.bundles.iter().map(|bundle| bundle.members[0].switch);
        if switches.any(|switch| networks(is_above).any(|it| it.label.object == switch)) {
            SECOND_LINE
        } else {
            0
        }
    };
    let (usual, is_bare) = (Room::default(), !all.bundles.is_empty() && networks(false).next().is_none());
    Room {
        above_hosts: usual.above_hosts + for_words(true),
        under_hosts: if is_bare { UNDER_BARE_HOSTS } else { usual.under_hosts + for_words(false) },
        sheet: all.open_bundle().map_or(0, |bundle| sheet::height(all, bundle, width)),
        captioned: all.lans.iter().filter(|lan| !lan.subnets.is_empty()).map(|lan| lan.switches[0]).collect(),
    }
}

fn member_name(all: &Converged, cable: ObjectRef) -> Option<&str> {
    Some(&all.bundles.iter().find_map(|bundle| bundle.member(cable))?.label.name)
}

fn bundles_of<'a>(all: &'a Converged, place: &HostPlace<'_>) -> impl Iterator<Item = &'a Bundle> + use<'a> {
    let host = place.host.label.object;
    all.bundles.iter().filter(move |bundle| bundle.host == host)
}

/// The members of an open bundle follow it in the keyboard's order.
fn draw_bundles(canvas: &mut Canvas, plan: &Plan<'_>, all: &Converged, place: &HostPlace<'_>) {
    for bundle in bundles_of(all, place) {
        if plan.is_wired {
            bundle::draw(canvas, plan, place, bundle);
        } else {
            trunks::draw_socket(canvas, plan, all, place, bundle);
        }
        if bundle.is_open {
            sheet::draw(canvas, plan, all, place, bundle);
        }
    }
}

/// Lines first, and then words in the order of their importance, each in the room that is left.
fn draw_shared(canvas: &mut Canvas, plan: &Plan<'_>, all: &Converged) {
    let trunks = trunks::of(plan, all);
    all.lans.iter().for_each(|lan| lans::draw_links(canvas, plan, lan));
    trunks.iter().for_each(|trunk| trunk.draw(canvas, plan));
    notes::draw(canvas, plan, all, &trunks);
    plan.hosts.iter().filter(|_| plan.is_wired).for_each(|place| loose::draw_names(canvas, all, place));
    all.lans.iter().for_each(|lan| lans::draw_subnets(canvas, plan, lan));
    all.streams.iter().for_each(|stream| traffic::draw_stream(canvas, plan, all, stream));
}
