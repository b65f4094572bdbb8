//! The teams of tiles: a socket on each tile, and one thick cable for all tiles of a group.

use lab_view::mark::Mark;
use lab_view::object::ObjectRef;

use super::{bundle, bundles_of, symbols};
use crate::drawing::{Item, Point, Rect};
use crate::layout::cables::{self, REACH};
use crate::layout::canvas::{Canvas, Depth, fill};
use crate::layout::plan::{HostPlace, Plan, Side};
use crate::scene::converged::{Bundle, Converged};

/// From the right of a group to its first trunk, and from there to the next.
const PITCH: i32 = 30;
const WIDEST_PIN: i32 = 7;

/// Stands for the teams of one group on the same switches. It has a strand for each switch.
pub(super) struct Trunk<'a> {
    pub bundles: Vec<&'a Bundle>,
    pub foot: Point,
    pub side: Side,
    strands: Vec<(ObjectRef, i32)>,
}

/// Empty if every host has its own cables.
pub(super) fn of<'a>(plan: &Plan<'_>, all: &'a Converged) -> Vec<Trunk<'a>> {
    let mut trunks = Vec::new();
    for group in plan.groups.iter().filter(|_| !plan.is_wired) {
        let mut x = group.right();
        for lan in &all.lans {
            let hosts = plan.hosts.iter().filter(|place| group.contains(place.rect));
            let mut bundles: Vec<&Bundle> = hosts.flat_map(|place| bundles_of(all, place)).collect();
            bundles.retain(|bundle| lan.switches.contains(&bundle.members[0].switch));
            let mut used = lan.switches.clone();
            used.retain(|switch| bundles.iter().flat_map(|it| &it.members).any(|it| it.switch == *switch));
            let Some(rail) = used.first().and_then(|switch| plan.rail(*switch)) else { continue };
            x -= PITCH;
            let side = Side::of(rail.network);
            let foot = (x.max(plan.names_end), cables::bracket(*group, side));
            let strands = used.iter().copied().zip(bundle::strands(foot.0, used.len())).collect();
            trunks.push(Trunk { bundles, foot, side, strands });
        }
    }
    trunks
}

/// Where the strand begins that stands for this member's cable.
pub(super) fn strand_of(trunks: &[Trunk<'_>], cable: ObjectRef) -> Option<Point> {
    trunks.iter().find_map(|trunk| {
        let member = trunk.bundles.iter().find_map(|bundle| bundle.member(cable))?;
        Some((trunk.strands.iter().find(|(switch, _)| *switch == member.switch)?.1, trunk.foot.1))
    })
}

impl Trunk<'_> {
    /// The trunk's first and last strand.
    pub(super) fn span(&self) -> (i32, i32) {
        (self.strands[0].1, self.strands[self.strands.len() - 1].1)
    }

    pub(super) fn worst(&self) -> &Bundle {
        let with = |mark| self.bundles.iter().find(|bundle| bundle.label.mark == mark);
        with(Mark::Bad).or(with(Mark::Warn)).or(with(Mark::Ok)).unwrap_or(&self.bundles[0])
    }

    /// A click on it opens the team that is worst off, or closes the open one.
    pub(super) fn draw(&self, canvas: &mut Canvas, plan: &Plan<'_>) {
        let strands = || self.strands.iter().filter_map(|(switch, x)| Some((plan.rail(*switch)?, *x)));
        let (Some((first, _)), (left, right)) = (strands().next(), self.span()) else { return };
        let sleeve = bundle::sleeve(left, right, self.foot.1, strands().map(|(rail, _)| rail.y));
        let open = self.bundles.iter().copied().find(|bundle| bundle.is_open);
        let mut item = Item { id: "trunk".to_owned(), ..bundle::handle(open.unwrap_or(self.worst()), first) };
        item.area(sleeve.grown(7, 0), 4, "d-hit");
        symbols::draw_sleeve(&mut item, sleeve);
        canvas.add(Depth::Band, item);
        for (rail, x) in strands() {
            bundle::draw_strand(
                canvas,
                rail.network.label.object,
                (x, self.foot.1),
                rail,
                rail.network.label.mark == Mark::Bad,
            );
        }
    }
}

/// On the lower edge of a tile, with a pin for each member. A member that carries nothing has a flat one.
pub(super) fn draw_socket(
    canvas: &mut Canvas,
    plan: &Plan<'_>,
    all: &Converged,
    place: &HostPlace<'_>,
    bundle: &Bundle,
) {
    let Some(rail) = plan.rail(bundle.members[0].switch) else { return };
    let share = (place.rect.width - 2 * REACH) / bundles_of(all, place).count() as i32;
    let before =
        bundles_of(all, place).take_while(|it| it.label.object != bundle.label.object).count() as i32;
    let without_ports = place.rect.x + REACH + before * share + share / 2;
    let middle = bundle::span(place, bundle).map_or(without_ports, |(left, right, _)| (left + right) / 2);
    let count = bundle.members.len() as i32;
    let pitch = ((share - 6) / count).clamp(1, WIDEST_PIN);
    let pins = Rect::new(middle - count * pitch / 2, place.rect.bottom() - 2, count * pitch, 5);
    let mut item = bundle::handle(bundle, rail);
    item.area(pins.grown(9, 10), 4, "d-hit");
    item.area(pins.grown(4, 2), 4, "d-body");
    for (at, member) in (0..).zip(&bundle.members) {
        let pin = Rect { x: pins.x + at * pitch + 1, width: (pitch - 2).max(1), ..pins };
        match member.label.mark {
            Mark::Ok => item.area(pin, 1, "d-joint"),
            mark => item.area(pin.grown(0, -1), 0, fill(mark)),
        }
    }
    if all.blocks.iter().any(|block| block.switch.is_some() && bundle.member(block.label.object).is_some()) {
        symbols::draw_no_entry(&mut item, (pins.x - 11, place.rect.bottom()));
    }
    canvas.add(Depth::Band, item);
}
