//! Places the hosts: in one row with their cables if that leaves them readable, and else as a grid of tiles.

use super::{EDGE, Side};
use crate::drawing::Rect;
use crate::layout::tile;
use crate::scene::{Cable, Host, HostGroup, Scene};

/// From a boundary to its hosts.
pub(in crate::layout) const GROUP_PAD: i32 = 10;
const GROUP_GAP: i32 = 14;
const NARROWEST_WIRED: i32 = 96;
const NARROWEST_TILE: i32 = 52;
const WIDEST_HOST: i32 = 560;
/// Between two cables: what the mark of a broken one needs, and what a finger needs.
const LEAST_PITCH: i32 = 18;
const FINGER_PITCH: i32 = 26;
/// From the corner of a box to its outer cables.
const CORNER: i32 = 12;
const ROW_GAP: i32 = 10;

pub(in crate::layout) struct HostPlace<'a> {
    pub host: &'a Host,
    pub rect: Rect,
    /// Empty for a tile that is too small for them.
    pub ports: Vec<Port<'a>>,
}

/// Where a cable leaves its host.
#[derive(Clone, Copy)]
pub(in crate::layout) struct Port<'a> {
    pub cable: &'a Cable,
    pub side: Side,
    pub x: i32,
}

#[derive(Clone, Copy)]
pub(super) struct Columns {
    pub is_wired: bool,
    pub rows: i32,
    /// Of the whole drawing.
    pub width: i32,
    left: i32,
    pub host_width: i32,
    gap: i32,
}

impl Columns {
    pub(super) fn new(scene: &Scene, width: i32, height: i32, names_end: i32) -> Columns {
        Columns::wired(scene, width, names_end).unwrap_or_else(|| Columns::grid(scene, width, height))
    }

    /// Moves the hosts to the right until the first one's cables clear the names of the networks.
    fn wired(scene: &Scene, width: i32, names_end: i32) -> Option<Columns> {
        let on_a_side = |host: &Host| {
            let above = host.cables.iter().filter(|cable| is_above(scene, cable)).count();
            above.max(host.cables.len() - above) as i32
        };
        let most = scene.groups.iter().flat_map(|group| &group.hosts).map(on_a_side).max().unwrap_or(0);
        let span = (most - 1).max(0) * LEAST_PITCH;
        let tries = (0..names_end + 8).step_by(8).map(|margin| Columns::with(scene, width, 1, margin));
        let found = tries
            .take_while(|it| it.host_width >= NARROWEST_WIRED.max(span + 2 * CORNER))
            .find(|it| it.left + GROUP_PAD + it.host_width - CORNER - span >= names_end)?;
        Some(Columns { is_wired: true, ..found })
    }

    /// The grid whose tiles show most. If none fits, the one that scrolls least.
    fn grid(scene: &Scene, width: i32, height: i32) -> Columns {
        let largest = scene.groups.iter().map(|group| group.hosts.len() as i32).max().unwrap_or(0).max(1);
        let grids = || (1..=largest).map(|rows| Columns::with(scene, width, rows, 0));
        let wide = || grids().filter(|it| it.host_width >= NARROWEST_TILE);
        let best = wide()
            .filter(|it| it.height(tile::lowest(scene)) <= height)
            .max_by_key(|it| (it.host_width * 2 / 3).min((height + ROW_GAP) / it.rows - ROW_GAP));
        best.or_else(|| wide().next()).unwrap_or_else(|| {
            let mut wider = (width..).step_by(8).map(|width| Columns::with(scene, width, largest, 0));
            wider.find(|it| it.host_width >= NARROWEST_TILE).expect("the widths have no end")
        })
    }

    fn with(scene: &Scene, width: i32, rows: i32, margin: i32) -> Columns {
        let groups = (scene.groups.len() as i32).max(1);
        let count = scene.groups.iter().map(|group| columns_of(group, rows)).sum::<i32>().max(groups);
        let room = width - 2 * EDGE - margin - groups * 2 * GROUP_PAD - (groups - 1) * GROUP_GAP;
        let gap = (room / count / 9).clamp(6, 40);
        let host_width = ((room - gap * (count - groups)) / count).min(WIDEST_HOST);
        let spare = room - gap * (count - groups) - host_width * count;
        Columns { is_wired: false, rows, width, left: EDGE + margin + spare / 2, host_width, gap }
    }

    /// The height of all rows, if a host has this one.
    pub(super) fn height(&self, host: i32) -> i32 {
        self.rows * (host + ROW_GAP) - ROW_GAP
    }

    /// The place of each host, and of each group's hosts together.
    pub(super) fn place<'a>(
        &self,
        scene: &'a Scene,
        row: Rect,
        names_end: i32,
    ) -> (Vec<HostPlace<'a>>, Vec<Rect>) {
        let (mut hosts, mut groups, mut x) = (Vec::new(), Vec::new(), self.left + GROUP_PAD);
        let (across, down) = (self.host_width + self.gap, (row.height + ROW_GAP) / self.rows);
        for group in &scene.groups {
            let columns = columns_of(group, self.rows);
            for (at, host) in (0..).zip(&group.hosts) {
                let rect = Rect::new(
                    x + at % columns * across,
                    row.y + at / columns * down,
                    self.host_width,
                    down - ROW_GAP,
                );
                // Every host has its cables where the first one must have them.
                let from = if self.is_wired { names_end + rect.x - self.left - GROUP_PAD } else { 0 };
                hosts.push(HostPlace { host, rect, ports: self.ports(scene, host, rect, from) });
            }
            groups.push(Rect { x, width: columns * across - self.gap, ..row });
            x += columns * across - self.gap + 2 * GROUP_PAD + GROUP_GAP;
        }
        (hosts, groups)
    }

    fn ports<'a>(&self, scene: &Scene, host: &'a Host, rect: Rect, from: i32) -> Vec<Port<'a>> {
        let has_ports =
            rect.width >= (host.cables.len() as i32 - 1) * LEAST_PITCH + 2 * CORNER && rect.height >= 44;
        let mut ports = Vec::new();
        for side in [Side::Above, Side::Below].into_iter().filter(|_| self.is_wired || has_ports) {
            let is_here = |cable: &&Cable| (self.is_wired && is_above(scene, cable)) == (side == Side::Above);
            let here: Vec<&Cable> = host.cables.iter().filter(is_here).collect();
            ports.extend(here.iter().enumerate().map(|(at, cable)| Port {
                cable,
                side,
                x: tap(rect, at, here.len(), from),
            }));
        }
        ports
    }
}

fn columns_of(group: &HostGroup, rows: i32) -> i32 {
    ((group.hosts.len() as i32 + rows - 1) / rows).max(1)
}

fn is_above(scene: &Scene, cable: &Cable) -> bool {
    scene
        .networks
        .iter()
        .any(|network| network.label.object == cable.network && Side::of(network) == Side::Above)
}

/// Cables leave the middle of a box, or as far to the right of it as `from` asks and the box allows.
pub(super) fn tap(rect: Rect, index: usize, count: usize, from: i32) -> i32 {
    let (gaps, last) = (count as i32 - 1, rect.right() - CORNER);
    let pitch = ((last - from.max(rect.x + CORNER)) / gaps.max(1)).clamp(LEAST_PITCH, FINGER_PITCH);
    (rect.centre().0 - gaps * pitch / 2).max(from).min(last - gaps * pitch) + index as i32 * pitch
}
