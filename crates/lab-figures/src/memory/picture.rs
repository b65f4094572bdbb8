//! The picture of one move: where each panel goes.

use lab_kernel::SimTime;
use lab_session::Session;
use lab_stage::drawing::Rect;
use lab_units::Bytes;
use lab_view::moves::{Kind, Move, Step};

use super::{hosts, kinds, left, race, steps};
use crate::sheet::{GAP, Sheet, columns, is_roomy, split_off_top};

/// Below this width, the race goes under the hosts instead of between them.
const HOSTS_BESIDE_RACE: i32 = 520;
const KINDS_HEIGHT: i32 = 92;

/// A move at one moment.
pub struct Picture<'a> {
    /// The migration may be known beyond the moment shown. Its future is then drawn in outline.
    pub shown: &'a Move,
    /// The lab at that moment.
    pub session: &'a Session,
    /// A move to compare it with.
    pub pinned: Option<&'a Move>,
    /// The kinds of move that share the time axis. `None` for one that is not known yet.
    pub kinds: Vec<(Kind, Option<&'a Move>)>,
}

type DrawMap<'a> = &'a dyn Fn(&mut Sheet, Rect);

impl Picture<'_> {
    pub fn draw(&self, sheet: &mut Sheet) {
        self.draw_with(sheet, sheet.area(), None);
    }

    pub(super) fn draw_with(&self, sheet: &mut Sheet, area: Rect, map: Option<DrawMap<'_>>) {
        let rest = self.draw_hosts(sheet, area);
        steps::describe(sheet, self);
        kinds::describe(sheet, self);
        let panels: [(&str, &str, i32, DrawMap<'_>); 3] = [
            ("Steps", steps::title(self.shown.kind), 11, &|sheet, area| steps::draw(sheet, area, self)),
            ("What is left", "What is left to send", 9, &|sheet, area| left::draw(sheet, area, self)),
            ("Map", super::map::TITLE, 11, &|sheet, area| map.into_iter().for_each(|map| map(sheet, area))),
        ];
        let panels = &panels[..2 + usize::from(map.is_some())];
        let draw_kinds = |sheet: &mut Sheet, area| {
            sheet.result_panel(area, |sheet, area| kinds::draw(sheet, area, self, map.is_some()))
        };
        if is_roomy(area) {
            let (middle, bottom) = split_off_top(rest, rest.height - KINDS_HEIGHT - GAP);
            let weights: Vec<i32> = panels.iter().map(|panel| panel.2).collect();
            for ((_, title, _, draw), column) in panels.iter().zip(columns(middle, &weights)) {
                let inside = sheet.card(column, title);
                draw(sheet, inside);
            }
            let inside = sheet.card(bottom, "Migration types on one time axis");
            draw_kinds(sheet, inside);
        } else {
            let titles: Vec<&str> = panels.iter().map(|panel| panel.0).chain(["Kinds"]).collect();
            let (open, inside) = sheet.tabs(rest, &titles);
            match panels.get(open) {
                Some((.., draw)) => draw(sheet, inside),
                None => draw_kinds(sheet, inside),
            }
        }
    }

    /// Returns the room below them.
    fn draw_hosts(&self, sheet: &mut Sheet, area: Rect) -> Rect {
        if area.width >= HOSTS_BESIDE_RACE {
            let (band, rest) = split_off_top(
                area,
                (area.height * if is_roomy(area) { 33 } else { 38 } / 100)
                    .clamp(race::HEIGHT + race::LINK, 200),
            );
            let middle = (band.width * 32 / 100).max(236);
            let side = (band.width - middle) / 2;
            let between = Rect { x: band.x + side, width: band.width - 2 * side, ..band };
            let link = Rect {
                y: band.y + (band.height - race::HEIGHT - race::LINK) / 3,
                height: race::LINK,
                ..between
            };
            race::draw_link(sheet, link, self);
            hosts::draw(
                sheet,
                [Rect { width: side, ..band }, Rect { x: between.right(), width: side, ..band }],
                self,
            );
            let below =
                Rect { y: band.bottom() - race::HEIGHT - (link.y - band.y), height: race::HEIGHT, ..between };
            race::draw(sheet, below.grown(-12, 0), self);
            return rest;
        }
        let (band, rest) = split_off_top(area, (area.height * 27 / 100).max(104));
        let side = (band.width - 36) / 2;
        race::draw_link(
            sheet,
            Rect::new(band.x + side, band.centre().1, band.width - 2 * side, race::LINK),
            self,
        );
        hosts::draw(
            sheet,
            [Rect { width: side, ..band }, Rect { x: band.right() - side, width: side, ..band }],
            self,
        );
        let (below, rest) = split_off_top(rest, race::HEIGHT - GAP);
        race::draw(sheet, Rect { y: below.y - 4, ..below }.grown(-4, 0), self);
        rest
    }

    pub(super) fn now(&self) -> SimTime {
        self.session.now()
    }

    /// The step under way.
    pub(super) fn step(&self) -> Option<&Step> {
        self.shown.step_at(self.now())
    }

    /// How much of an amount that grows during a step has been reached now.
    pub(super) fn so_far(&self, step: &Step, amount: Bytes) -> Bytes {
        let passed = self.now().min(step.until).since(step.from.min(self.now()));
        let part = u128::from(amount.0) * u128::from(passed.as_nanos());
        let at_once = if self.now() >= step.until { amount } else { Bytes::ZERO };
        part.checked_div(u128::from(step.took().as_nanos())).map_or(at_once, |part| Bytes(part as u64))
    }
}
