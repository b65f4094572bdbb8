//! The palette: what a mark means. The page's style sheet says which colour that is in which theme.

use plotters::style::{Color, RGBColor, ShapeStyle};

macro_rules! styles {
    ($($(#[$doc:meta])* $name:ident = $class:literal;)*) => {
        /// The meaning of a mark in a chart.
        ///
        /// plotters carries colours, not meanings, so each style travels through it as a sentinel colour and becomes
        /// a class name again in [`crate::Svg`].
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Style {
            $($(#[$doc])* $name,)*
        }

        pub(crate) const ALL: &[Style] = &[$(Style::$name),*];

        impl Style {
            /// The class name in the SVG.
            pub fn class(self) -> &'static str {
                match self { $(Style::$name => $class,)* }
            }
        }
    };
}

styles! {
    Axis = "ch-axis";
    Grid = "ch-grid";
    /// Numbers along the axes and quiet notes.
    Note = "ch-note";
    /// The measured line.
    Line = "ch-line";
    /// The same line in another branch of history.
    Other = "ch-other";
    /// A threshold.
    Limit = "ch-limit";
    /// A boundary between two phases.
    Bound = "ch-bound";
    /// Time in which the VM does not run.
    Blackout = "ch-blackout";
    /// The present moment.
    Now = "ch-now";
    /// The VM answers.
    Good = "ch-good";
    /// The client waits for an answer.
    Waits = "ch-waits";
    /// A lost ping or a broken session.
    Lost = "ch-lost";
    /// The VM runs while its memory is copied.
    Brownout = "cause-brownout";
    /// The VM is paused for the last copy.
    Standstill = "cause-blackout";
    /// The VM is down, and recovery has not begun.
    Detection = "cause-detection";
    /// The VM is being restarted.
    Restart = "cause-restart";
    /// Votes were missing.
    Quorum = "cause-quorum";
    /// The VM's disk is not responding.
    Storage = "cause-storage";
    /// The VM was turned off on request.
    Ordered = "cause-ordered";
    /// There is no cluster.
    Absent = "cause-absent";
    /// Requested throughput or available capacity.
    Wanted = "ch-wanted";
    /// The chart's main subject.
    Mine = "ch-mine";
    /// The VM was stopped for a planned move.
    Planned = "cause-planned";
    /// The guest is booting.
    Boot = "cause-boot";
    /// The VM is running, but its users cannot reach it.
    Unreachable = "cause-unreachable";
    /// What a memory copy has yet to do.
    Ahead = "f-ahead";
    /// The memory that waits to be sent in this pass.
    Unsent = "f-waiting";
    /// The memory that has changed during this pass.
    Changed = "page-again";
    /// Users wait, or a part is down.
    Down = "fill-bad";
    /// Users are served, or a part is up.
    Up = "f-served";
    Degraded = "fill-warn";
    Off = "fill-off";
    /// Writes on their way to a second site.
    InTransit = "page-sending";
    /// The copy that was pinned for comparison.
    Pinned = "f-pinned-line";
}

impl Style {
    /// The sentinel colour plotters carries for this style.
    pub(crate) fn color(self) -> RGBColor {
        RGBColor(0x57, 0x4f, self as u8)
    }

    /// A line of the given width in pixels.
    pub fn stroke(self, width: u32) -> ShapeStyle {
        self.color().stroke_width(width)
    }

    pub fn fill(self) -> ShapeStyle {
        self.color().filled()
    }

    /// The style behind a sentinel colour; anything else is a note.
    pub(crate) fn from_rgb(rgb: (u8, u8, u8)) -> Style {
        ALL.iter().copied().find(|style| (0x57, 0x4f, *style as u8) == rgb).unwrap_or(Style::Note)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_style_is_recovered_from_its_color() {
        for &style in ALL {
            let RGBColor(r, g, b) = style.color();
            assert_eq!(Style::from_rgb((r, g, b)), style);
        }
    }
}
