//! The only place that turns wall time into simulated time: one advance per animation frame.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo::timers::callback::Timeout;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;

/// Wall milliseconds of simulation in one frame; the rest of the frame belongs to the drawing.
pub(crate) const BUDGET_MS: f64 = 4.0;

/// The rest after each frame where the user asks for reduced motion. It leaves about twelve frames a second.
const REST_MS: u32 = 70;

/// A frame after a pause of the tab counts as this many wall milliseconds at most.
const LONGEST_FRAME_MS: f64 = 200.0;

/// The assumed duration of the first frame after a pause.
const FIRST_FRAME_MS: f64 = 1_000.0 / 60.0;

/// The speeds one can choose, in thousandths of real time.
pub(crate) const SPEEDS: [u32; 5] = [100, 1_000, 10_000, 100_000, 1_000_000];

/// A speed as text: `0.1×`, `100×`.
pub(crate) fn speed_text(permille: u32) -> String {
    let (whole, rest) = (permille / 1_000, permille % 1_000);
    if rest == 0 { format!("{whole}×") } else { format!("{whole}.{}×", rest / 100) }
}

/// The next faster or slower speed of the list.
pub(crate) fn next_speed(now: u32, faster: bool) -> u32 {
    let position = SPEEDS.iter().position(|s| *s >= now).unwrap_or(SPEEDS.len() - 1);
    let next = if faster { (position + 1).min(SPEEDS.len() - 1) } else { position.saturating_sub(1) };
    SPEEDS[next]
}

/// Simulated nanoseconds that `wall_ms` milliseconds are worth at a speed.
pub(crate) fn simulated_ns(wall_ms: f64, permille: u32) -> u64 {
    let wall_us = (wall_ms.clamp(0.0, LONGEST_FRAME_MS) * 1_000.0) as u64;
    wall_us * u64::from(permille)
}

/// Milliseconds since the page began; monotonic.
pub fn wall_ms() -> f64 {
    web_sys::window().and_then(|w| w.performance()).map_or(0.0, |p| p.now())
}

pub(crate) fn is_motion_reduced() -> bool {
    super::dom::matches_media("(prefers-reduced-motion: reduce)")
}

/// Wall milliseconds of simulation in this frame. Fewer frames get more each, so that a large lab keeps its speed.
pub(crate) fn budget_ms() -> f64 {
    if is_motion_reduced() { 5.0 * BUDGET_MS } else { BUDGET_MS }
}

/// A counter that ticks `per_second` times a second while the simulation runs. It throttles costly
/// projections.
pub(crate) fn throttle(is_running: bool, per_second: f64) -> u64 {
    if is_running { (wall_ms() / 1_000.0 * per_second) as u64 } else { 0 }
}

/// Calls a function once per animation frame for as long as it returns `true`. Idle costs nothing: no frame
/// is asked for after `false`. Dropping it stops it.
pub struct Pump {
    state: Rc<State>,
}

/// What the browser calls with the time of the frame in milliseconds.
type Tick = Closure<dyn FnMut(f64)>;

struct State {
    /// Gets the wall milliseconds since the last frame; returns whether to continue.
    on_frame: RefCell<Box<dyn FnMut(f64) -> bool>>,
    /// `None` only while the pump is being made.
    closure: RefCell<Option<Tick>>,
    /// The requested frame; `None` while stopped or resting.
    frame: Cell<Option<i32>>,
    /// Requests the next frame when it ends.
    rest: RefCell<Option<Timeout>>,
    /// The time of the last frame; `None` just after a start.
    last_ms: Cell<Option<f64>>,
}

impl Pump {
    /// A stopped pump.
    pub fn new(on_frame: impl FnMut(f64) -> bool + 'static) -> Pump {
        let state = Rc::new(State {
            on_frame: RefCell::new(Box::new(on_frame)),
            closure: RefCell::new(None),
            frame: Cell::new(None),
            rest: RefCell::new(None),
            last_ms: Cell::new(None),
        });
        let weak = Rc::downgrade(&state);
        let closure = Closure::new(move |now_ms| {
            if let Some(state) = weak.upgrade() {
                state.on_animation_frame(now_ms);
            }
        });
        *state.closure.borrow_mut() = Some(closure);
        Pump { state }
    }

    /// Runs from the next frame on; does nothing while it runs.
    pub fn start(&self) {
        if self.state.frame.get().is_none() && self.state.rest.borrow().is_none() {
            self.state.last_ms.set(None);
            self.state.request();
        }
    }

    /// Stops at once.
    pub(crate) fn stop(&self) {
        self.state.rest.take();
        if let (Some(id), Some(window)) = (self.state.frame.take(), web_sys::window()) {
            // A frame that cannot be cancelled has already run.
            let _ = window.cancel_animation_frame(id);
        }
    }
}

impl Drop for Pump {
    fn drop(&mut self) {
        self.stop();
    }
}

impl State {
    fn request(&self) {
        let closure = self.closure.borrow();
        let function = closure.as_ref().expect("the pump is made").as_ref().unchecked_ref();
        let id = web_sys::window().and_then(|window| window.request_animation_frame(function).ok());
        self.frame.set(id);
    }

    fn on_animation_frame(self: Rc<Self>, now_ms: f64) {
        self.rest.take();
        self.frame.set(None);
        let elapsed = self.last_ms.replace(Some(now_ms)).map_or(FIRST_FRAME_MS, |last| now_ms - last);
        let continues = (self.on_frame.borrow_mut())(elapsed);
        if !continues || self.frame.get().is_some() {
            return;
        }
        if is_motion_reduced() {
            let state = self.clone();
            self.rest.replace(Some(Timeout::new(REST_MS, move || state.request())));
        } else {
            self.request();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn frame_at_real_time_advances_by_its_own_duration() {
        assert_eq!(simulated_ns(16.0, 1_000), 16_000_000);
        assert_eq!(simulated_ns(16.0, 100), 1_600_000);
        assert_eq!(simulated_ns(10.0, 1_000_000), 10_000_000_000);
    }

    #[test]
    fn simulated_time_does_not_jump_after_the_tab_was_suspended() {
        assert_eq!(simulated_ns(3_600_000.0, 1_000), simulated_ns(200.0, 1_000));
        assert_eq!(simulated_ns(-5.0, 1_000), 0);
    }

    #[test]
    fn speed_changes_one_step_at_a_time_within_its_limits() {
        assert_eq!(next_speed(1_000, true), 10_000);
        assert_eq!(next_speed(1_000, false), 100);
        assert_eq!(next_speed(100, false), 100);
        assert_eq!(next_speed(1_000_000, true), 1_000_000);
    }

    #[test]
    fn speeds_are_shown_as_factors() {
        assert_eq!(SPEEDS.map(speed_text), ["0.1×", "1×", "10×", "100×", "1000×"]);
    }
}
