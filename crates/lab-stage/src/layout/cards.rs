//! The top row: users with their pings, and the witnesses and servers outside the rack.

use lab_units::OrderBy;
use lab_view::mark::Mark;
use lab_view::object::ObjectRef;

use super::canvas::{Canvas, Depth, note_font};
use super::glyph;
use super::plan::{EDGE, Plan, Rail, Side, spread};
use super::{cables, converged};
use crate::drawing::{Font, Item, Point, Rect};
use crate::scene::{Host, Label, Ping, Presence, Remote, RemoteKind, Scene, Users};

pub(super) const HEIGHT: i32 = 40;
const NARROWEST: i32 = 100;
/// With less, each VM's card would lose its pings, so the users are grouped.
pub(super) const NARROWEST_OF_EACH: i32 = 150;
const NARROWEST_WITH_ICON: i32 = 140;
const WIDEST: i32 = 250;
/// The least distance between two cables that do not belong together.
const APART: i32 = 28;
const PING_PITCH: i32 = 5;

pub(super) fn draw(canvas: &mut Canvas, plan: &Plan<'_>) {
    let cards = chosen(plan.scene, plan.rows.cards);
    for (card, place) in cards.iter().zip(spread(plan.rows.cards, cards.len(), WIDEST)) {
        canvas.add(Depth::Front, card.draw(place));
        let object = card.label().object;
        canvas.slots.insert((object, object), place);
        if let Some(rail) = card.network().and_then(|network| plan.rail(network)) {
            cables::draw_link(canvas, &way_out(plan, object, place, rail), rail, card.is_lost());
        }
    }
}

#[derive(Clone, Copy)]
pub(super) enum Card<'a> {
    Users(&'a Users),
    Remote(&'a Remote),
}

impl Card<'_> {
    pub(super) fn draw(&self, place: Rect) -> Item {
        match self {
            Card::Users(users) => users_card(users, place),
            Card::Remote(remote) => remote_card(remote, place),
        }
    }

    pub(super) fn network(&self) -> Option<ObjectRef> {
        match self {
            Card::Users(users) => users.network,
            Card::Remote(remote) => remote.network,
        }
    }

    pub(super) fn is_lost(&self) -> bool {
        matches!(self, Card::Remote(remote) if remote.label.mark == Mark::Bad)
    }

    pub(super) fn label(&self) -> &Label {
        match self {
            Card::Users(users) => &users.label,
            Card::Remote(remote) => &remote.label,
        }
    }
}

/// The cards that fit. Those without news give way, the last of each kind first.
pub(super) fn chosen(scene: &Scene, row: Rect) -> Vec<Card<'_>> {
    let fitting = |width: i32| ((row.width + 8) / (width + 8)).max(1) as usize;
    let shows_each =
        !scene.users.is_empty() && scene.users.len() + scene.remotes.len() <= fitting(NARROWEST_OF_EACH);
    let users = if shows_each { &scene.users } else { &scene.user_groups };
    let mut cards: Vec<(usize, Card<'_>)> = users
        .iter()
        .map(Card::Users)
        .enumerate()
        .chain(scene.remotes.iter().map(Card::Remote).enumerate())
        .collect();
    cards.order_by(|(at, card)| (card.label().mark == Mark::Ok, *at));
    cards.truncate(fitting(NARROWEST));
    cards.order_by(|(at, card)| (matches!(card, Card::Remote(_)), *at));
    cards.into_iter().map(|(_, card)| card).collect()
}

/// From a card to where its cable turns to the network.
pub(super) fn way_out(plan: &Plan<'_>, object: ObjectRef, card: Rect, rail: Rail<'_>) -> Vec<Point> {
    if Side::of(rail.network) != Side::Above {
        // A cable behind a host would look like that host's cable, so it goes round all hosts.
        return vec![card.centre(), (plan.size.0 - EDGE - 5, card.centre().1)];
    }
    if let Some(x) =
        converged::scene_with_hooks(plan.scene).and_then(|(all, hooks)| (hooks.card_tap)(plan, all, card))
    {
        return vec![(x, card.bottom())];
    }
    // Two cables in one line would say that the users reach that host, so only the host of their VM may do that.
    let x = plan.tap(card, 0, 1);
    let ports = plan.hosts.iter().flat_map(|place| place.ports.iter().map(move |port| (place.host, port)));
    let near =
        ports.filter(|(_, port)| port.side == Side::Above).find(|(_, port)| (port.x - x).abs() < APART);
    let holds = |host: &Host| {
        host.vms.iter().any(|vm| vm.label.object == object && vm.presence != Presence::Expected)
    };
    let x = near.map_or(x, |(host, port)| if holds(host) { port.x } else { port.x + APART });
    vec![(x.min(card.right() - 8), card.bottom())]
}

/// An empty card, and the x at which its words begin.
fn draw_empty_card(label: &Label, place: Rect, icon: &'static str) -> (Item, i32) {
    let mut item = Item::boxed(label, "d-card", place, 10);
    if place.width < NARROWEST_WITH_ICON {
        return (item, 8);
    }
    item.path((19, HEIGHT / 2), icon, "d-icon");
    (item, 36)
}

fn users_card(users: &Users, place: Rect) -> Item {
    let (mut item, left) = draw_empty_card(&users.label, place, glyph::USER);
    let (label, right) = (&users.label, place.width - 8);
    let title = format!("Users of {}", label.name);
    let title = if Font::Name.width(&title) <= right - left { &title } else { &label.name };
    item.name((left, 16), title, right - left);
    item.note((left, 32), label, right - left);
    // The pings keep their number while the note counts up.
    let note = note_font(label.mark).width(&label.note).max(if label.mark == Mark::Ok { 0 } else { 72 });
    let shown = ((right - left - note - 6) / PING_PITCH).max(0) as usize;
    draw_pings(&mut item, (right + 1, 33), &users.pings[users.pings.len().saturating_sub(shown)..]);
    item.prefixed("users")
}

/// An answer is a full bar, a slow one half a bar, and a lost one a stub. They end at this corner.
pub(super) fn draw_pings(item: &mut Item, (right, bottom): Point, pings: &[Ping]) {
    for (kind, height, class) in
        [(Ping::Answered, 12, "ping-ok"), (Ping::Slow, 7, "fill-warn"), (Ping::Lost, 4, "fill-bad")]
    {
        let bars = (1..).zip(pings.iter().rev()).filter(|(_, ping)| **ping == kind);
        item.bars(
            bars.map(|(age, _)| Rect::new(right - age * PING_PITCH, bottom - height, 3, height)),
            class,
        );
    }
}

fn remote_card(remote: &Remote, place: Rect) -> Item {
    let icon = match remote.kind {
        RemoteKind::FileShare => glyph::FOLDER,
        RemoteKind::Cloud => glyph::CLOUD,
        RemoteKind::Server => glyph::SERVER,
    };
    let (mut item, left) = draw_empty_card(&remote.label, place, icon);
    let room = place.width - 8 - left;
    item.name((left, 16), &remote.label.name, room - remote.vote.map_or(0, |_| glyph::VOTE));
    item.note((left, 32), &remote.label, room);
    if let Some(vote) = remote.vote {
        item.vote((place.width - 15, 14), vote);
    }
    if remote.kind == RemoteKind::Server { item.unselectable() } else { item }
}
