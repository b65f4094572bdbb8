//! The figure of a second site: which writes have arrived there, and what a fire at the main site costs.
//!
//! The figure needs the simulator's code for sites, so a page loads it late, and reaches it only through its hook.

mod history;
mod kinds;
mod setup;
mod sites;
mod timeline;
mod words;

use std::any::Any;
use std::cell::RefCell;
use std::rc::Rc;

use lab_design::{BuiltLabs, Experiment, Playing, Run};
use lab_stage::drawing::Rect;
use lab_world::preset::Protection;

use self::history::{History, Moment};
use self::setup::{FIRE_STEP, NO_FIRE, PreparedLabs, Setup, WINDOW_SECONDS};
use crate::chapters::Chapter;
use crate::controls::{Control, Settings, Style};
use crate::memory::{link_text, megabytes_per_second};
use crate::sheet::{Sheet, columns, is_roomy};
use crate::{About, AfterChange, Figure, Reading};

/// In the order of [`Protection::ALL`].
const KINDS: [(&str, &str); 4] = [
    ("hyper-v", "Hyper-V Replica"),
    ("synchronous", "Synchronous"),
    ("asynchronous", "Asynchronous"),
    ("none", "None"),
];
/// In MB/s.
const WRITE_RATES: [u32; 15] = [1, 2, 3, 4, 5, 6, 8, 10, 12, 15, 20, 25, 30, 40, 50];
/// In Mbit/s.
const LINKS: [u32; 12] = [10, 20, 30, 40, 50, 70, 100, 150, 200, 300, 500, 1_000];
/// In seconds (facts: replication H8).
const INTERVALS: [u32; 3] = [30, 300, 900];
/// In km.
const DISTANCES: [u32; 11] = [10, 20, 50, 100, 200, 300, 500, 1_000, 2_000, 5_000, 10_000];

pub(crate) const ABOUT: About = About {
    name: "two-sites",
    manual: "docs/concepts/second-site.html",
    subject: "Two sites",
    title: "What a fire at the main site costs",
    defaults: &[
        ("kind", 0),
        ("writes", 4),
        ("link", 100),
        ("interval", 300),
        ("distance", 500),
        ("fire", 860),
    ],
    examples: &[
        ("Default", &[]),
        ("Bad timing", &[("fire", 1_000)]),
        ("Slow link", &[("link", 30)]),
        ("Far away", &[("kind", 1), ("distance", 5_000)]),
    ],
    after_change: AfterChange::KeepTime,
};

lab_units::late! { pub(crate) hooks {
    figure: fn() -> Box<dyn Figure> = || Box::<TwoSites>::default();
} }

#[derive(Default)]
struct TwoSites(Rc<Shared>);

/// What outlasts a change of the settings.
#[derive(Default)]
struct Shared {
    labs: PreparedLabs,
    /// By [`Protection`]. Each stays on screen until its successor has been played, so that the table does not flicker.
    compared: RefCell<[Option<Rc<History>>; 4]>,
}

impl Figure for TwoSites {
    fn about(&self) -> &'static About {
        &ABOUT
    }

    fn controls(&self, settings: &Settings) -> Vec<Control> {
        let kind = Setup::of(settings).kind;
        let fires: Vec<u32> = (NO_FIRE..=WINDOW_SECONDS).step_by(FIRE_STEP as usize).collect();
        vec![
            Control::choice("kind", "Kind of copy", Style::Stack, &KINDS),
            Control::slider("writes", "Write rate", &WRITE_RATES, megabytes_per_second),
            Control::slider("link", "Link", &LINKS, link_text).shown_if(kind != Protection::None),
            Control::slider("interval", "Interval", &INTERVALS, words::interval)
                .shown_if(kind == Protection::HyperV),
            Control::slider("distance", "Distance", &DISTANCES, words::distance)
                .shown_if(matches!(kind, Protection::Synchronous | Protection::Asynchronous)),
            Control::slider("fire", "Time of the fire", &fires, words::fire_time),
        ]
    }

    fn experiments(&self, settings: &Settings) -> Vec<Experiment> {
        vec![Setup::of(settings).experiment(&self.0.labs)]
    }

    fn read(&self, settings: &Settings, runs: &[Run]) -> Box<dyn Reading> {
        let history = Rc::new(History::of(Setup::of(settings), &runs[0]));
        Box::new(Disaster { history, shared: self.0.clone(), compared: 0, playing: None })
    }
}

/// The finished run, and the progress of the same fire with each kind of copy.
struct Disaster {
    history: Rc<History>,
    shared: Rc<Shared>,
    /// How many kinds have been played.
    compared: usize,
    playing: Option<Playing>,
}

impl Reading for Disaster {
    fn chapters(&self) -> Vec<Chapter> {
        words::chapters(&self.history)
    }

    fn draw(&self, sheet: &mut Sheet, area: Rect, runs: &[Run], pinned: Option<&dyn Reading>) {
        let (history, moment) = (&*self.history, &Moment::of(&self.history, &runs[0]));
        let pinned = pinned.and_then(|it| (it as &dyn Any).downcast_ref::<Self>()).map(|it| &*it.history);
        let mut compared = self.shared.compared.borrow().clone();
        compared[history.setup.kind as usize] = Some(self.history.clone());

        let rest = sites::draw(sheet, area, moment);
        if is_roomy(area) {
            let cards = columns(rest, &[7, 3]);
            let inside = sheet.card(cards[0], "Data at risk, lost data and downtime");
            timeline::draw_fire_button(sheet, cards[0], moment);
            timeline::draw(sheet, inside, moment, pinned);
            let inside = sheet.card(cards[1], kinds::TITLE);
            kinds::draw(sheet, inside, &compared, history.setup.kind);
        } else {
            let (open, inside) = sheet.tabs(rest, &["Timeline", "Compare"]);
            timeline::draw_fire_button(sheet, rest, moment);
            match open {
                0 => timeline::draw(sheet, inside, moment, pinned),
                _ => kinds::draw(sheet, inside, &compared, history.setup.kind),
            }
        }
        kinds::describe(sheet, &compared);
    }

    fn overlays_pinned(&self) -> bool {
        true
    }

    fn survey(&mut self) -> bool {
        let Some(&kind) = Protection::ALL.get(self.compared) else { return false };
        let setup = Setup { kind, ..self.history.setup };
        let history = if setup == self.history.setup {
            Some(self.history.clone())
        } else {
            let labs = &mut BuiltLabs::default();
            let playing = self.playing.get_or_insert_with(|| setup.experiment(&self.shared.labs).begin(labs));
            let Some(run) = playing.advance(labs) else { return true };
            run.ok().map(|run| Rc::new(History::of(setup, &run)))
        };
        self.shared.compared.borrow_mut()[self.compared] = history;
        (self.compared, self.playing) = (self.compared + 1, None);
        true
    }
}
