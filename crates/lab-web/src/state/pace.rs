//! How often the page shows a running lab.
//!
//! The simulation advances on every frame, so that a command takes effect at the right moment. This is cheap.
//! Drawing is not, so the page is notified only when something has happened, and otherwise a few times a second.
//!
//! Most of what the page shows does not depend on the time. `Session::changes` stays the same while time merely passes,
//! and `use_lab_cached` recomputes a projection only when that count has grown. The stage renders only the items that
//! have changed, and trees and tables render only their visible rows. `cargo xtask frames` measures the result.

use lab_kernel::SimDuration;
use lab_world::state::MigrationState;

use super::lab::Lab;
use super::store::Store;

/// At real time and above, the page hears of every such span of simulated time. It divides a second, so the clock is
/// never behind.
const TICK: SimDuration = SimDuration::from_millis(250);
/// The speed of real time, in thousandths.
const REAL_TIME: u32 = 1_000;

/// Advances the lab for a frame that took `wall_ms`. Returns whether it is still running.
pub(super) fn advance(store: &Store<Lab>, wall_ms: f64) -> bool {
    let (is_running, has_news) = store.write_silently(|lab| run_frame(lab, wall_ms));
    if has_news {
        store.announce();
    }
    is_running
}

/// Returns whether the lab is still running, and whether the page should show this frame.
fn run_frame(lab: &mut Lab, wall_ms: f64) -> (bool, bool) {
    let before = progress_counters(lab);
    let is_running = lab.frame(wall_ms);
    (is_running, !is_running || is_migrating(lab) || progress_counters(lab) != before)
}

/// The numbers of ticks, events and commands so far. Routine timers change none of them.
fn progress_counters(lab: &Lab) -> (u64, usize, usize) {
    (ticks(lab), lab.session.log().len(), lab.session.played())
}

/// How many ticks have passed. Below real time they are shorter, so that as many pass on the wall clock.
pub(crate) fn ticks(lab: &Lab) -> u64 {
    let tick_ns = TICK.as_nanos() * u64::from(lab.speed_permille.clamp(1, REAL_TIME)) / u64::from(REAL_TIME);
    lab.session.now().as_nanos() / tick_ns
}

/// A memory copy moves on between its events.
pub(crate) fn is_migrating(lab: &Lab) -> bool {
    lab.session.world().migrations.values().any(|migration| migration.state == MigrationState::Running)
}

/// The time as the clock shows it. While the lab runs, the digits that change too fast to be read are left out.
pub(crate) fn clock_text(lab: &Lab) -> String {
    let mut text = lab_view::text::clock(lab.session.now());
    let unreadable = match lab.speed_permille {
        _ if !lab.is_running => "",
        ..REAL_TIME => "00",
        REAL_TIME.. => ".000",
    };
    text.truncate(text.len() - unreadable.len());
    text
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::route::Route;

    #[test]
    fn a_healthy_lab_redraws_four_times_a_second_at_normal_speed_or_slower() {
        for (speed_permille, frame) in [(1_000, 20), (100, 2)] {
            let mut lab = Lab::open(&Route::Break).expect("it is a lab");
            lab.session.advance_by(SimDuration::from_secs(60));
            lab.speed_permille = speed_permille;
            let mut has_news = |_: &u32| {
                let before = progress_counters(&lab);
                lab.session.advance_by(SimDuration::from_millis(frame));
                is_migrating(&lab) || progress_counters(&lab) != before
            };
            assert_eq!((0..500).filter(&mut has_news).count(), 40, "ten seconds at 50 frames a second");
        }
    }

    #[test]
    fn a_running_migration_is_detected_for_frame_pacing() {
        assert!(is_migrating(&Lab::open(&Route::Watch).expect("it is a lab")));
    }

    #[test]
    fn clock_shows_milliseconds_only_while_paused() {
        let mut lab = Lab::open(&Route::Build).expect("it is a lab");
        lab.session.advance_by(SimDuration::from_millis(7_318));
        let texts = [(false, 1_000), (true, 100), (true, 1_000), (true, 10_000)].map(|pace| {
            (lab.is_running, lab.speed_permille) = pace;
            clock_text(&lab)
        });
        assert_eq!(texts, ["00:00:07.318", "00:00:07.3", "00:00:07", "00:00:07"]);
    }
}
