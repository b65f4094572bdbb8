//! Support for frames, a second tab, the mouse and a touch screen.

use fantoccini::actions::{ActionSequence, InputSource, MouseActions, PointerAction, TouchActions};
use serde_json::json;

use super::setup::is_firefox;
use super::tab::Tab;

/// A swipe has this many steps, so that a browser recognises it as scrolling.
const STEPS: u32 = 8;

/// What points at the page. Chromium only.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pointer {
    Mouse,
    Finger,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Motion {
    Down,
    Move,
    Up,
}

impl Tab {
    /// Switches to the frame with this number, until the next page is opened.
    pub fn enter_frame(&self, number: u16) {
        self.leave_frame();
        self.enter_inner_frame(number);
    }

    /// Switches to the page around this frame.
    pub fn leave_frame(&self) {
        self.session().wait("leaving the frame", self.session().client.enter_parent_frame());
    }

    /// Switches to a frame inside this frame.
    pub fn enter_inner_frame(&self, number: u16) {
        self.session().wait("entering the frame", self.session().client.enter_frame(number));
    }

    /// Does something in a new tab, closes it, and comes back.
    pub fn in_another_tab(&self, act: impl FnOnce()) {
        let (session, client) = (self.session(), &self.session().client);
        let first = session.wait("asking for the tab", client.window());
        let other = session.wait("opening a tab", client.new_window(true));
        session.wait("changing the tab", client.switch_to_window(other.handle));
        act();
        session.wait("closing the tab", client.close_window());
        session.wait("changing the tab", client.switch_to_window(first));
    }

    /// Puts a finger on one element, moves it to the top of another, and lifts it.
    pub fn swipe(&self, from: &str, to: &str) {
        let (from, to) = (self.top_of(from), self.top_of(to));
        let at = |step: u32| {
            let [x, y] =
                [0, 1].map(|axis| from[axis] + (to[axis] - from[axis]) * f64::from(step) / f64::from(STEPS));
            PointerAction::MoveTo { duration: None, x: x.round(), y: y.round() }
        };
        let down = TouchActions::new("finger".into()).then(at(0)).then(PointerAction::Down { button: 0 });
        let all = (1..=STEPS).map(at).fold(down, TouchActions::then).then(PointerAction::Up { button: 0 });
        self.session().wait("moving a finger", self.session().client.perform_actions(all));
    }

    /// Drags the middle of an element by this many pixels, with the mouse or with a finger.
    pub fn drag(&self, selector: &str, [dx, dy]: [f64; 2], by_finger: bool) {
        let script = "const box = arguments[0].getBoundingClientRect(); return [box.left + box.width / 2, box.top + box.height / 2]";
        let [x, y]: [f64; 2] =
            serde_json::from_value(self.script(script, &[self.css(selector).as_argument()]))
                .expect("two numbers");
        let at = |share: f64| PointerAction::MoveTo {
            duration: None,
            x: (x + dx * share).round(),
            y: (y + dy * share).round(),
        };
        let steps =
            [at(0.0), PointerAction::Down { button: 0 }, at(0.5), at(1.0), PointerAction::Up { button: 0 }]
                .into_iter();
        let actions: ActionSequence = if by_finger {
            steps.fold(TouchActions::new("finger".into()), TouchActions::then).into()
        } else {
            steps.fold(MouseActions::new("mouse".into()), MouseActions::then).into()
        };
        self.session().wait("dragging", self.session().client.perform_actions(actions));
    }

    /// Clicks at a point of the window. Two of these never count as a double-click, as WebDriver's own would.
    pub fn click_at(&self, x: f64, y: f64) {
        self.point(Pointer::Mouse, Motion::Down, [x, y]);
        self.point(Pointer::Mouse, Motion::Up, [x, y]);
    }

    /// One part of a click or a drag, so that a test can look at the page in between.
    pub fn point(&self, pointer: Pointer, motion: Motion, [x, y]: [f64; 2]) {
        let (mouse, touch, fingers) = match motion {
            Motion::Down => ("mousePressed", "touchStart", json!([{ "x": x, "y": y }])),
            Motion::Move => ("mouseMoved", "touchMove", json!([{ "x": x, "y": y }])),
            Motion::Up => ("mouseReleased", "touchEnd", json!([])),
        };
        let (method, event) = match pointer {
            Pointer::Mouse => (
                "Input.dispatchMouseEvent",
                json!({ "type": mouse, "x": x, "y": y, "button": "left", "clickCount": 1 }),
            ),
            Pointer::Finger => ("Input.dispatchTouchEvent", json!({ "type": touch, "touchPoints": fingers })),
        };
        self.session().devtools(method, &event);
    }

    /// Presses at a point, and moves far enough for a drag to begin.
    pub fn pick_up(&self, pointer: Pointer, [x, y]: [f64; 2]) {
        self.point(pointer, Motion::Down, [x, y]);
        self.point(pointer, Motion::Move, [x + 20.0, y]);
    }

    /// Puts text into whatever has the focus, all at once. Firefox's driver can only type it.
    pub fn paste(&self, text: &str) {
        if is_firefox() {
            return self.type_text(text);
        }
        self.session().devtools("Input.insertText", &json!({ "text": text }));
    }

    fn top_of(&self, selector: &str) -> [f64; 2] {
        let script = "const box = arguments[0].getBoundingClientRect(); return [box.left + box.width / 2, box.top + 12]";
        serde_json::from_value(self.script(script, &[self.css(selector).as_argument()])).expect("two numbers")
    }
}
