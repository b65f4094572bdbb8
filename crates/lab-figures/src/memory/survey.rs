//! The further moves around the one shown: the other kinds of migration, and one for each square of the map.

use lab_design::{BuiltLabs, Playing};
use lab_units::map::Map;
use lab_view::moves::{Kind, Move};

use super::{LINKS, Setup, WRITE_RATES, is_offered, move_of};

/// The squares along each side of the map.
pub(super) const SIDE: usize = 13;
/// The map is filled in with squares of these sizes, the largest first.
const GRAINS: [usize; 3] = [4, 2, 1];
/// Beyond this number, the results for earlier settings are dropped.
const RESULTS_KEPT: usize = 2_000;

#[derive(Default)]
pub(super) struct Survey {
    results: Map<Setup, Move>,
    /// The move around which the others are planned.
    aim: Option<Setup>,
    /// The next one is last.
    wanted: Vec<Setup>,
    playing: Option<(Setup, Playing)>,
    labs: BuiltLabs,
}

/// The setup of one square of the map around this setup.
fn square(setup: Setup, column: usize, row: usize) -> Setup {
    Setup { link_mbit: LINKS[2 * column], writes_mb: WRITE_RATES[2 * row], kind: Kind::Live, ..setup }
}

impl Survey {
    /// Keeps a move that the player has played.
    pub(super) fn note(&mut self, setup: Setup, moved: &Move) {
        if self.results.len() > RESULTS_KEPT {
            (self.results, self.aim) = (Map::default(), None);
        }
        self.results.insert(setup, moved.clone());
    }

    fn aim_at(&mut self, setup: Setup) {
        self.aim = Some(setup);
        let kinds = Kind::ALL.into_iter().filter(|kind| is_offered(*kind, setup.version));
        let squares = GRAINS.into_iter().flat_map(|grain| {
            let lines = move || (0..SIDE).step_by(grain);
            // The fast networks on the right take the least work.
            lines().rev().flat_map(move |column| lines().map(move |row| square(setup, column, row)))
        });
        self.wanted = kinds.map(|kind| Setup { kind, ..setup }).chain(squares).collect();
        self.wanted.reverse();
        self.playing = self.playing.take().filter(|(begun, _)| self.wanted.contains(begun));
    }

    /// Works for a moment on the moves around this one. Returns whether anything is left to do.
    pub(super) fn advance(&mut self, shown: Setup) -> bool {
        if self.aim != Some(shown) {
            self.aim_at(shown);
        }
        if let Some((setup, playing)) = &mut self.playing {
            if let Some(run) = playing.advance(&mut self.labs) {
                self.results
                    .insert(*setup, move_of(&run.expect("the controls offer only possible settings")));
                self.playing = None;
            }
            return true;
        }
        let next = std::iter::from_fn(|| self.wanted.pop()).find(|setup| !self.results.contains_key(setup));
        self.playing = next.map(|setup| (setup, setup.experiment().begin(&self.labs)));
        self.playing.is_some()
    }

    pub(super) fn result(&self, setup: Setup) -> Option<&Move> {
        self.results.get(&setup)
    }

    pub(super) fn has_played(&self, setup: Setup, column: usize, row: usize) -> bool {
        self.results.contains_key(&square(setup, column, row))
    }

    /// The move of a square, or until that is known, of the larger square that holds it.
    pub(super) fn square(&self, setup: Setup, column: usize, row: usize) -> Option<&Move> {
        let corner = |grain: &usize| square(setup, column / grain * grain, row / grain * grain);
        GRAINS.iter().rev().find_map(|grain| self.result(corner(grain)))
    }
}
