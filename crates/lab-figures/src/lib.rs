//! Interactive figures. Controls choose an experiment, the simulator plays it whole, and a player seeks in the finished
//! run. A figure computes no result of its own, and knows no browser.
//!
//! A `Figure` turns its settings into experiments. Each experiment is a design with timed actions, which the ordinary
//! engine runs to its end whenever a control changes. The figure's `Reading` of the finished runs provides the chapters
//! and draws a `Sheet`. A figure therefore shows the same numbers as its run in the lab.
//!
//! Controls offer only valid values, and [`address`] accepts no others. The page (`features/figure/` in `lab-web`) adds
//! the clock, the keys and sharing. The Migration panel draws the lab's own migrations with the memory figure's `Picture`.

pub mod address;
pub mod chapters;
pub mod chooser;
pub mod controls;
mod designs;
mod disk;
pub mod failover;
pub mod lecture;
pub mod memory;
pub mod player;
mod quorum;
pub mod sheet;
mod two_sites;

use std::any::Any;

use lab_design::{Experiment, Run};
use lab_stage::drawing::Rect;

use crate::chapters::Chapter;
use crate::controls::{Change, Control, Settings};
use crate::sheet::Sheet;

/// Every figure that has an address.
pub const MENU: [&About; 5] =
    [&memory::ABOUT, &quorum::ABOUT, &failover::ABOUT, &disk::ABOUT, &two_sites::ABOUT];

/// Registers the figure that a page loads late. With the feature `late`, [`all`] lacks it until then.
pub fn install() {
    two_sites::install();
}

/// The figures of the [`MENU`].
pub fn all() -> Vec<Box<dyn Figure>> {
    let mut figures: Vec<Box<dyn Figure>> = vec![
        Box::<memory::MemoryCopy>::default(),
        Box::<quorum::Quorum>::default(),
        Box::new(failover::Failover),
        Box::new(disk::SharedDisk),
    ];
    figures.extend(two_sites::installed().map(|hooks| (hooks.figure)()));
    figures
}

pub trait Figure {
    fn about(&self) -> &'static About;

    /// Always the same controls in the same order. The values that one offers may depend on the controls before it.
    fn controls(&self, settings: &Settings) -> Vec<Control>;

    /// What the player shows on its clock.
    fn experiments(&self, settings: &Settings) -> Vec<Experiment>;

    /// Reads the finished runs of those experiments.
    fn read(&self, settings: &Settings, runs: &[Run]) -> Box<dyn Reading>;
}

pub struct About {
    /// In addresses.
    pub name: &'static str,
    /// The address of its page in the manual.
    pub manual: &'static str,
    /// In the menu.
    pub subject: &'static str,
    pub title: &'static str,
    /// A value for every control.
    pub defaults: &'static [Change],
    /// Settings worth trying, as changes to the defaults.
    pub examples: &'static [(&'static str, &'static [Change])],
    pub after_change: AfterChange,
}

/// Where the player goes when a control has changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AfterChange {
    /// To the same share of the track.
    Stay,
    /// To the same simulated time, or to the end if the last chapter had begun.
    KeepTime,
    ShowEnd,
    PlayAgain,
}

/// What a figure has found in its finished runs.
pub trait Reading: Any {
    /// There is at least one. The last shows the result.
    fn chapters(&self) -> Vec<Chapter>;

    /// Draws the runs, whose sessions are at the moment to show.
    fn draw(&self, sheet: &mut Sheet, area: Rect, runs: &[Run], pinned: Option<&dyn Reading>);

    /// Whether [`Self::draw`] shows a pinned reading itself. Otherwise the two are drawn side by side.
    fn overlays_pinned(&self) -> bool {
        false
    }

    /// The names of the runs, if there are several.
    fn run_names(&self) -> Vec<String> {
        Vec::new()
    }

    /// Works for a moment on further runs, such as those of a map. Returns whether any are left.
    fn survey(&mut self) -> bool {
        false
    }
}
