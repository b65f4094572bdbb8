//! Somebody who works in the Build tab with the mouse, a finger or the keyboard.

use std::cell::Cell;

use lab_tests::browser::{Key, Motion, Pointer, Tab};
use serde_json::json;

/// Scrolls an element into view, and returns its centre once nothing covers that.
const CENTRE: &str = "(selector) => {
    const element = document.querySelector(selector);
    element?.scrollIntoView({ block: 'center', inline: 'center', behavior: 'instant' });
    const box = element?.getBoundingClientRect();
    const point = box && [box.left + box.width / 2, box.top + box.height / 2];
    return point && element.contains(document.elementFromPoint(...point)) ? point : null;
}";

/// Where an element is in the order of the page: at the focus, or else before or after it.
const SIDE: &str = "(selector) => {
    const [element, focus] = [document.querySelector(selector), document.activeElement];
    if (!element) return null;
    return element === focus ? 'here' : focus.compareDocumentPosition(element) & 4 ? 'after' : 'before';
}";

pub(crate) struct Builder<'a> {
    tab: &'a Tab,
    /// `None` for the keyboard.
    pointer: Option<Pointer>,
    pub(crate) gestures: Cell<u32>,
}

pub(crate) fn part(name: &str) -> String {
    format!("#bench [data-name=\"{name}\"]")
}

impl<'a> Builder<'a> {
    pub(crate) fn new(tab: &'a Tab, pointer: Option<Pointer>) -> Self {
        tab.css("#bench");
        crate::helpers::wait_for_parts(tab);
        Self { tab, pointer, gestures: Cell::new(0) }
    }

    pub(crate) fn centre(&self, selector: &str) -> [f64; 2] {
        let centre = |tab: &Tab| tab.evaluate(&format!("({CENTRE})({})", json!(selector)));
        self.tab.wait_for(selector, |tab| serde_json::from_value(centre(tab)).ok())
    }

    /// Clicks or taps the element, or goes there with Tab and presses Space.
    pub(crate) fn press(&self, selector: &str) {
        let Some(pointer) = self.pointer else {
            self.tab_to(selector);
            return self.tab.press(&[Key::Space]);
        };
        let point = self.centre(selector);
        self.tab.point(pointer, Motion::Down, point);
        self.tab.point(pointer, Motion::Up, point);
    }

    fn tab_to(&self, selector: &str) {
        let side =
            |tab: &Tab| tab.evaluate(&format!("({SIDE})({})", json!(selector))).as_str().map(str::to_owned);
        for _ in 0..200 {
            match self.tab.wait_for(selector, side).as_str() {
                "here" => return,
                "after" => self.tab.press(&[Key::Tab]),
                _ => self.tab.press(&[Key::Shift, Key::Tab]),
            }
        }
        panic!("Tab does not lead to {selector}");
    }

    /// Waits until the gesture has printed its command.
    fn perform(&self, gesture: impl FnOnce()) {
        let before = self.result();
        gesture();
        self.tab.wait_until("the gesture has a result", |_| self.result() != before);
        assert!(self.result().contains("PS> "), "{}", self.result());
        self.gestures.set(self.gestures.get() + 1);
    }

    /// The text of the row under the picture.
    pub(crate) fn result(&self) -> String {
        let text = self.tab.evaluate("document.querySelector('.bench-status > div').textContent");
        text.as_str().unwrap_or_default().to_owned()
    }

    pub(crate) fn add(&self, stock: &str) {
        self.perform(|| self.press(&part(stock)));
    }

    pub(crate) fn chip(&self, label: &str) {
        self.perform(|| self.press(&format!("#bench .step[data-gesture=\"{label}\"]")));
    }

    pub(crate) fn choose(&self, name: &str, label: &str) {
        self.press(&part(name));
        self.perform(|| self.press(&format!(".bench-menu [data-gesture=\"{label}\"]")));
    }

    /// `field` counts from 1.
    pub(crate) fn set(&self, name: &str, field: u32, text: &str) {
        self.press(&part(name));
        self.press(&format!(".bench-menu form:nth-of-type({field}) input"));
        self.tab.press_with(Key::Control, 'a');
        self.tab.paste(text);
        self.perform(|| self.tab.press(&[Key::Enter]));
    }

    /// The pointer must promise `label`. The keyboard finds that in the menu of the part.
    pub(crate) fn drop(&self, name: &str, place: &str, label: &str) {
        let Some(pointer) = self.pointer else { return self.choose(name, label) };
        let point = self.hold_over(pointer, name, place, label);
        self.perform(|| self.tab.point(pointer, Motion::Up, point));
    }

    /// Drags a part until the pointer says `words`, and returns where it is.
    pub(crate) fn hold_over(&self, pointer: Pointer, name: &str, place: &str, words: &str) -> [f64; 2] {
        self.tab.pick_up(pointer, self.centre(&part(name)));
        self.tab.wait_for(words, |tab| {
            let point = self.centre(&part(place));
            tab.point(pointer, Motion::Move, point);
            (tab.evaluate("document.getElementById('bench-ghost-verdict').textContent") == words)
                .then_some(point)
        })
    }

    /// Takes a new LUN through masking and login for HV1 and HV2.
    pub(crate) fn connect(&self, lun: &str) {
        for host in ["HV1", "HV2"] {
            self.drop(lun, host, &format!("Allow {host} to see {lun}"));
            self.chip(&format!("Log in to {lun} from {host}"));
        }
    }
}
