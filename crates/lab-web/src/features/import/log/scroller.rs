//! Scrolls a list that is taller than a browser lets an element be (about 17 million pixels in Firefox).
//!
//! The browser scrolls a shorter rail. A small move, as of a wheel or finger, moves the list by the same distance, so
//! that no line is skipped. A jump, as of the scroll bar, goes to the same share of the list. All lengths are CSS pixels.

use std::ops::Range;

/// Far below the limit, which shrinks as the page is zoomed.
const RAIL_MAX: i64 = 3_000_000;
/// At both ends, rail and list move alike for this distance, so that they arrive together.
const EDGE: i64 = 100_000;
const SMALL_MOVE_MAX: i64 = 2_000;

#[derive(Default)]
pub(super) struct Scroller {
    rows: usize,
    row_height: i64,
    window: i64,
    /// How far the list is scrolled.
    offset: i64,
    /// How far the rail is scrolled.
    scroll: i64,
    /// Whether the browser has yet to be given `scroll`.
    is_ahead: bool,
}

impl Scroller {
    pub(super) fn resize(&mut self, rows: usize, row_height: i64, window: i64) {
        if (rows, row_height, window) != (self.rows, self.row_height, self.window) {
            let offset = self.offset * row_height / self.row_height.max(1);
            (self.rows, self.row_height, self.window) = (rows, row_height, window);
            self.go_to(offset);
        }
    }

    pub(super) fn on_scroll(&mut self, scroll: i64) {
        if self.is_ahead {
            return;
        }
        let moved = scroll - std::mem::replace(&mut self.scroll, scroll);
        if moved.abs() > SMALL_MOVE_MAX {
            self.offset = scroll + self.excess_before(scroll, self.rail());
            return;
        }
        self.offset += moved;
        // Setting the position stops a swipe, so the rail may drift for a while.
        let is_near_end = self.offset.min(self.height() - self.window - self.offset) < EDGE;
        let drift = scroll - (self.offset - self.excess_before(self.offset, self.height()));
        if drift.abs() > if is_near_end { 0 } else { EDGE / 2 } {
            self.go_to(self.offset);
        }
    }

    /// A row that is near comes just into sight. Any other goes to the upper part of the window.
    pub(super) fn reveal(&mut self, row: usize) {
        let top = row as i64 * self.row_height;
        let nearest = self.offset.max(top + self.row_height - self.window).min(top);
        let is_near = (nearest - self.offset).abs() <= 2 * self.row_height;
        self.go_to(if is_near { nearest } else { top - self.page() as i64 / 3 * self.row_height });
    }

    /// The position to which the browser has to scroll the rail, if any.
    pub(super) fn take_request(&mut self) -> Option<i64> {
        std::mem::take(&mut self.is_ahead).then_some(self.scroll)
    }

    /// The rows in sight, and `spare` more on each side.
    pub(super) fn rows(&self, spare: usize) -> Range<usize> {
        let first = (self.offset.max(0) / self.row_height) as usize;
        first.saturating_sub(spare).min(self.rows)..(first + self.page() + 1 + spare).min(self.rows)
    }

    /// The number of rows that fit in the window.
    pub(super) fn page(&self) -> usize {
        (self.window / self.row_height) as usize
    }

    pub(super) fn rail(&self) -> i64 {
        self.height().min(RAIL_MAX)
    }

    pub(super) fn place_on_rail(&self, row: usize) -> i64 {
        row as i64 * self.row_height - self.offset + self.scroll
    }

    fn height(&self) -> i64 {
        self.rows as i64 * self.row_height
    }

    fn go_to(&mut self, offset: i64) {
        self.offset = offset.min(self.height() - self.window).max(0);
        self.scroll = self.offset - self.excess_before(self.offset, self.height());
        self.is_ahead = true;
    }

    /// How much of the height that the rail lacks lies before a position in the list or the rail, given its length.
    fn excess_before(&self, position: i64, length: i64) -> i64 {
        let middle = (length - self.window - 2 * EDGE).max(1);
        (self.height() - self.rail()) * (position - EDGE).clamp(0, middle) / middle
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const ROWS: usize = 2_000_000;

    fn at_row(row: usize) -> Scroller {
        let mut scroller = Scroller::default();
        scroller.resize(ROWS, 24, 480);
        scroller.reveal(row);
        scroller.take_request();
        scroller
    }

    #[test]
    fn the_scroll_bar_reaches_the_middle_and_both_ends() {
        let mut scroller = at_row(0);
        for (scroll, row) in [(RAIL_MAX - 480, ROWS - 1), (RAIL_MAX / 2 - 240, ROWS / 2), (0, 0)] {
            scroller.on_scroll(scroll);
            assert!(scroller.rows(0).contains(&row), "{row}");
        }
    }

    #[test]
    fn wheel_scrolling_skips_no_line_in_either_direction() {
        for (from, notch, to) in [(0, 120, ROWS - 1), (ROWS - 1, -120, 0)] {
            let mut scroller = at_row(from);
            while !scroller.rows(0).contains(&to) {
                let before = scroller.rows(0).start;
                scroller.on_scroll((scroller.scroll + notch).clamp(0, RAIL_MAX - 480));
                scroller.take_request();
                assert_eq!(scroller.rows(0).start.abs_diff(before), 5);
            }
        }
    }
}
