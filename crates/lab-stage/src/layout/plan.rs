//! Divides the frame: a row for each kind of thing, and a place for each host.

mod columns;

use lab_view::hosts::Purpose;
use lab_view::object::ObjectRef;

use self::columns::Columns;
pub(super) use self::columns::{GROUP_PAD, HostPlace, Port};
use super::{cards, converged, host, spaces, storage, tile, vms};
use crate::drawing::{Font, Rect};
use crate::scene::{Cable, Network, Scene};

/// From the frame to everything in it.
pub(super) const EDGE: i32 = 8;
pub(super) const PILL: i32 = 24;
/// From a boundary down to its hosts: half its pill, and the mark of a broken cable.
const ABOVE_HOSTS: i32 = 36;
/// Room for the marks on the cables.
const UNDER_HOSTS: i32 = 22;
const NETWORK_PITCH: i32 = 16;
/// Above a switch, for the names of its subnets.
const CAPTION: i32 = 18;
/// Hosts grow to this height first, which has room for the pages of a migration. Then the gaps grow, and then the hosts
/// that hold much.
const GOOD_HOST: i32 = 176;
const TALLEST_HOST: i32 = 300;
const GOOD_GAP: i32 = 6;
const WIDEST_GAP: i32 = 16;

/// Where a network runs.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Side {
    Above,
    Inside,
    Below,
}

impl Side {
    pub(super) fn of(network: &Network) -> Side {
        match network.purpose {
            Purpose::Client => Side::Above,
            Purpose::Heartbeat | Purpose::Migration | Purpose::Management => Side::Inside,
            Purpose::Storage => Side::Below,
        }
    }
}

#[derive(Clone, Copy)]
pub(super) struct Rail<'a> {
    pub network: &'a Network,
    pub y: i32,
    /// The top of the row that names its subnets, if it has one.
    pub caption_y: i32,
}

/// The heights that teams and VLANs change.
pub(super) struct Room {
    /// Beyond what a single cable needs.
    pub above_hosts: i32,
    pub under_hosts: i32,
    pub sheet: i32,
    /// The networks with a [`CAPTION`].
    pub captioned: Vec<ObjectRef>,
}

impl Default for Room {
    fn default() -> Room {
        Room { above_hosts: 0, under_hosts: UNDER_HOSTS, sheet: 0, captioned: Vec::new() }
    }
}

/// The rows, each as wide as the frame.
#[derive(Default)]
pub(super) struct Rows<'a> {
    /// The subnets of the topmost network.
    first_caption: Rect,
    /// The pills of guest groups that get no band.
    pub guests: Rect,
    pub cards: Rect,
    pub boundaries: Rect,
    pub hosts: Rect,
    pub arrays: Rect,
    /// The members of the open team.
    pub sheet: Rect,
    /// The volumes and the pool of Storage Spaces Direct, and their key.
    pub pool: Rect,
    pub rails: Vec<Rail<'a>>,
    height: i32,
}

pub(super) struct Plan<'a> {
    pub scene: &'a Scene,
    pub size: (i32, i32),
    pub rows: Rows<'a>,
    pub hosts: Vec<HostPlace<'a>>,
    /// The hosts of each group.
    pub groups: Vec<Rect>,
    /// Hosts stand in one row, and every cable is drawn. Otherwise they are tiles with ports.
    pub is_wired: bool,
    /// Guest groups are bands across the hosts.
    pub has_bands: bool,
    /// The hosts are too narrow for their state beside their name.
    pub has_tall_headings: bool,
    /// Cables keep to the right of this, because the names of the networks end here.
    pub names_end: i32,
    /// The height that drives take at the bottom of every host.
    pub bay: i32,
    /// The group whose boundary continues in another site, and is drawn across both.
    pub stretched: Option<usize>,
}

impl<'a> Plan<'a> {
    pub(super) fn new(scene: &'a Scene, size: (i32, i32)) -> Plan<'a> {
        let with_bands = Plan::with(scene, size, true);
        let fits =
            |place: &HostPlace<'_>| with_bands.is_wired && vms::has_room_for_bands(&with_bands, place.rect);
        if scene.guest_groups.is_empty() || with_bands.hosts.iter().all(fits) {
            with_bands
        } else {
            Plan::with(scene, size, false)
        }
    }

    fn with(scene: &'a Scene, (width, height): (i32, i32), has_bands: bool) -> Plan<'a> {
        let width = width.max(storage::least_width(scene));
        let names_end = names_end(scene, width);
        let pool = spaces::pool_height(scene, (width, height));
        let room = converged::scene_with_hooks(scene)
            .map_or_else(Room::default, |(all, hooks)| (hooks.room)(scene, all, width));
        let rows = |wants| Rows::new(scene, width, has_bands, pool, &room, wants);
        let least = HeightBudget { hosts: 0, gap: 0, disk_rows: 1, top: 0 };
        let columns = Columns::new(scene, width, height - rows(least).height, names_end);
        let rows = rows(share_height(scene, &columns, height, storage::wanted_rows(scene, width), &|it| {
            rows(it).height
        }));
        let (hosts, groups) = columns.place(scene, rows.hosts, names_end);
        let size = (width.max(columns.width), height.max(rows.height));
        let has_tall_headings = hosts.iter().any(host::needs_tall_heading);
        Plan {
            bay: hosts.first().map_or(0, |first| spaces::bay_height(scene, first.rect)),
            scene,
            size,
            rows,
            hosts,
            groups,
            is_wired: columns.is_wired,
            has_bands,
            has_tall_headings,
            names_end,
            stretched: None,
        }
    }

    pub(super) fn rail(&self, network: ObjectRef) -> Option<Rail<'a>> {
        self.rows.rails.iter().find(|rail| rail.network.label.object == network).copied()
    }

    pub(super) fn host(&self, object: ObjectRef) -> Option<&HostPlace<'a>> {
        self.hosts.iter().find(|place| place.host.label.object == object)
    }

    /// The name of its adapter, if the cable is in a team and so is drawn with its bundle.
    pub(super) fn member_name(&self, cable: &Cable) -> Option<&'a str> {
        converged::scene_with_hooks(self.scene)
            .and_then(|(all, hooks)| (hooks.member_name)(all, cable.label.object))
    }

    /// Where the cable with this index, of so many, leaves a box.
    pub(super) fn tap(&self, rect: Rect, index: usize, count: usize) -> i32 {
        columns::tap(rect, index, count, self.names_end)
    }
}

fn names_end(scene: &Scene, width: i32) -> i32 {
    let widest = scene.networks.iter().map(|network| Font::Strong.width(&network.label.name)).max();
    widest.map_or(0, |widest| EDGE + 22 + widest.min(width / 5 + 8).min(120))
}

/// How the height is used.
#[derive(Clone, Copy)]
struct HeightBudget {
    hosts: i32,
    gap: i32,
    disk_rows: i32,
    /// What is left over, above the first row.
    top: i32,
}

/// Room for all VMs of the lab in one host, so that a move changes no size.
fn needed_height(scene: &Scene, columns: &Columns) -> i32 {
    if scene.spaces.is_some() || !scene.guest_groups.is_empty() || !columns.is_wired {
        return TALLEST_HOST;
    }
    let hosts = scene.groups.iter().flat_map(|group| &group.hosts);
    let vms: u32 = hosts.map(|host| host.counts.all).sum();
    host::height_for(vms as i32, columns.host_width).clamp(GOOD_HOST, TALLEST_HOST)
}

/// Hands out the height in the order of its use.
fn share_height(
    scene: &Scene,
    columns: &Columns,
    height: i32,
    disk_rows: i32,
    used: &dyn Fn(HeightBudget) -> i32,
) -> HeightBudget {
    let mut wants = HeightBudget { hosts: columns.height(tile::lowest(scene)), gap: 0, disk_rows: 1, top: 0 };
    if columns.is_wired {
        wants.hosts = host::LOWEST;
    }
    let mut grow = |field: fn(&mut HeightBudget) -> &mut i32, most: i32| {
        let mut next = wants;
        while *field(&mut next) < most {
            *field(&mut next) += 1;
            if used(next) <= height { wants = next } else { break }
        }
    };
    grow(|it| &mut it.gap, if columns.is_wired { 0 } else { 4 });
    grow(|it| &mut it.hosts, columns.height(GOOD_HOST).min(GOOD_HOST + 24 * (columns.rows - 1)));
    grow(|it| &mut it.gap, GOOD_GAP);
    grow(|it| &mut it.disk_rows, disk_rows);
    grow(|it| &mut it.hosts, columns.height(needed_height(scene, columns)));
    grow(|it| &mut it.gap, WIDEST_GAP);
    HeightBudget { top: (height - used(wants)).max(0) / 2, ..wants }
}

impl<'a> Rows<'a> {
    fn new(
        scene: &'a Scene,
        width: i32,
        has_bands: bool,
        pool: i32,
        room: &Room,
        wants: HeightBudget,
    ) -> Rows<'a> {
        let mut rows = Rows { height: wants.top + 4 + wants.gap, ..Rows::default() };
        let has_cards = !scene.user_groups.is_empty() || !scene.remotes.is_empty();
        let has_guest_row = !has_bands && !scene.guest_groups.is_empty();
        // Below the cards, the names of subnets would seem to label the cables that pass behind them.
        let topmost = scene.networks.iter().find(|it| Side::of(it) == Side::Above);
        let is_captioned = topmost.is_some_and(|it| room.captioned.contains(&it.label.object));
        rows.first_caption = rows.take(width, is_captioned, CAPTION, wants.gap);
        rows.guests = rows.take(width, has_guest_row, PILL, 4 + wants.gap);
        rows.cards = rows.take(width, has_cards, cards::HEIGHT, 2 + wants.gap);
        rows.take_rails(scene, room, Side::Above, wants.gap);
        let top = rows.height + PILL / 2 + wants.gap / 2;
        let has_boundary = scene.groups.iter().any(|group| group.boundary.is_some());
        rows.height = top + room.above_hosts + if has_boundary { ABOVE_HOSTS } else { PILL / 2 };
        rows.hosts = rows.take(width, true, wants.hosts, room.under_hosts);
        rows.take_rails(scene, room, Side::Inside, wants.gap);
        rows.boundaries = Rect::new(EDGE, top, width - 2 * EDGE, rows.height + 2 - top);
        rows.height += 4 + wants.gap;
        rows.take_rails(scene, room, Side::Below, wants.gap);
        rows.height += 2 + wants.gap;
        rows.arrays =
            rows.take(width, !scene.arrays.is_empty(), storage::height(wants.disk_rows), 4 + wants.gap);
        rows.sheet = rows.take(width, room.sheet > 0, room.sheet, 6);
        rows.pool = rows.take(width, pool > 0, pool, 4 + wants.gap);
        // Unlike an array, a pool is part of its cluster.
        if pool > 0 && scene.groups.len() == 1 && scene.arrays.is_empty() {
            rows.boundaries.height = rows.pool.bottom() - top;
        }
        rows
    }

    fn take(&mut self, width: i32, is_needed: bool, height: i32, gap: i32) -> Rect {
        let row = Rect::new(EDGE, self.height, width - 2 * EDGE, if is_needed { height } else { 0 });
        self.height += if is_needed { height + gap } else { 0 };
        row
    }

    fn take_rails(&mut self, scene: &'a Scene, room: &Room, side: Side, gap: i32) {
        for network in scene.networks.iter().filter(|network| Side::of(network) == side) {
            let is_topmost = side == Side::Above && self.rails.is_empty();
            self.height +=
                if !is_topmost && room.captioned.contains(&network.label.object) { CAPTION } else { 0 };
            let y = self.height + (NETWORK_PITCH + gap) / 2;
            let caption_y = if is_topmost { self.first_caption.y } else { y - CAPTION - 7 };
            self.rails.push(Rail { network, y, caption_y });
            self.height += NETWORK_PITCH + gap;
        }
    }
}

/// Places of at most this width, spread evenly over a row.
pub(super) fn spread(row: Rect, count: usize, widest: i32) -> impl Iterator<Item = Rect> {
    const GAP: i32 = 8;
    let share = (row.width + GAP) / (count as i32).max(1);
    let width = (share - GAP).min(widest);
    (0..count as i32).map(move |at| Rect { x: row.x + at * share + (share - GAP - width) / 2, width, ..row })
}
