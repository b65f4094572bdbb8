//! Sets up a pass-through VM by keyboard alone, with the focus always visible. Builds a cluster with mouse, keys and
//! console in turn.

use std::cell::Cell;

use lab_tests::browser::{Key, Tab, in_browser};

use super::builder::{accept_wizard_defaults, add_boot_lun, open_wizard, ready_hosts};
use super::helpers::type_line;
use super::workbench::Builder;

/// Whether the focused element is in the window and visibly focused.
const FOCUS: &str = "
    const e = document.activeElement;
    if (!e || e === document.body) return 'nothing has the focus';
    const box = e.getBoundingClientRect();
    if (box.bottom <= 0 || box.right <= 0 || box.top >= innerHeight || box.left >= innerWidth) return `out of sight: ${e.outerHTML.slice(0, 120)}`;
    const drawn = (e) => { const s = e && getComputedStyle(e); return s && s.outlineStyle !== 'none' && parseFloat(s.outlineWidth) >= 1; };
    const seen = drawn(e) || drawn(e.nextElementSibling) || drawn(e.parentElement) || e.matches('.edge, .part-centre, textarea, [role=combobox]');
    return seen ? '' : `does not look so: ${e.outerHTML.slice(0, 120)}`;
";

/// A keyboard that counts key presses. A letter with a held key counts as two.
struct Keys<'a> {
    tab: &'a Tab,
    pressed: Cell<u32>,
}

impl<'a> Keys<'a> {
    fn of(tab: &'a Tab) -> Self {
        Self { tab, pressed: Cell::new(0) }
    }

    fn count(&self, keys: u32) {
        self.pressed.set(self.pressed.get() + keys);
    }

    fn press(&self, key: Key) {
        self.tab.press(&[key]);
        self.count(1);
    }

    fn type_text(&self, text: &str) {
        self.tab.type_text(text);
        self.count(u32::try_from(text.chars().count()).expect("it is short"));
    }

    /// An effect moves the focus, and may run a moment after the render.
    fn assert_focus_visible(&self) {
        let look = |tab: &Tab| Some(tab.script(FOCUS, &[])).filter(|fault| fault != "nothing has the focus");
        assert_eq!(self.tab.wait_for("something has the focus", look), "", "the focus is seen");
    }

    /// Presses Tab until the element with this name has the focus.
    fn go_to(&self, name: &str) {
        self.assert_focus_visible();
        for _ in 0..120 {
            if self.tab.focused().name() == name {
                return;
            }
            self.press(Key::Tab);
            self.assert_focus_visible();
        }
        panic!("Tab does not lead to {name}");
    }

    /// Searches for a command by words, and runs it once it is enabled.
    fn give(&self, words: &str) {
        let can = "const one = document.getElementById('found-0'); \
            return Boolean(one) && one.getAttribute('aria-disabled') !== 'true'";
        self.tab.press_with(Key::Control, 'k');
        self.count(2);
        self.tab.wait_until("the palette has the focus", |tab| {
            tab.focused().name() == "Name of a command or an object"
        });
        self.assert_focus_visible();
        self.type_text(words);
        self.tab.wait_until(&format!("{words} can be done"), |tab| tab.script(can, &[]) == true);
        self.press(Key::Enter);
        self.tab.wait_until("the palette is closed", |tab| {
            !tab.has("combobox", "Name of a command or an object")
        });
    }

    /// Selects a thing.
    fn select(&self, name: &str) {
        self.give(&format!("go to {}", name.to_lowercase()));
        self.tab.wait_until(&format!("{name} is selected"), |tab| tab.has("heading", name));
    }

    /// Opens a wizard, which takes the focus.
    fn open(&self, words: &str) {
        self.give(words);
        self.tab.wait_until("the wizard is open", |tab| {
            tab.script(
                "return document.querySelector('dialog .wizard')?.contains(document.activeElement) ?? false",
                &[],
            ) == true
        });
        self.assert_focus_visible();
    }

    /// Replaces the text of the field with this name.
    fn fill(&self, name: &str, text: &str) {
        self.go_to(name);
        self.tab.press_with(Key::Control, 'a');
        self.count(2);
        self.type_text(text);
    }

    /// Toggles a check box.
    fn tick(&self, name: &str) {
        self.go_to(name);
        self.press(Key::Space);
    }

    /// Accepts the defaults up to the end of the wizard.
    fn enter_to_the_end(&self) {
        while self.tab.script("return document.querySelector('dialog .wizard') !== null", &[]) == true {
            self.assert_focus_visible();
            let before = self.tab.text();
            self.press(Key::Enter);
            self.tab
                .wait_until("it goes on", |tab| tab.text() != before && !tab.has("progressbar", "Progress"));
        }
        self.tab.wait_until("the dialog is closed", |tab| tab.all("dialog").is_empty());
    }
}

#[test]
fn s3_53_a_pass_through_vm_is_set_up_by_keys_alone() {
    in_browser(|tab| {
        tab.wait_for_lab();
        let keys = Keys::of(tab);
        while tab.focused().attribute("href").is_none_or(|href| href != "#free") {
            keys.press(Key::Tab);
            keys.assert_focus_visible();
        }
        keys.press(Key::Enter);
        tab.wait_until("the bar is there", |tab| tab.has("button", "Add or change…"));
        // Run time at a thousand times the normal speed.
        (0..3).for_each(|_| keys.type_text("]"));
        keys.press(Key::Space);
        tab.wait_until("time passes", |tab| tab.has("button", "Pause"));
        keys.give("show: build");
        let builder = Builder::new(tab, None);
        add_boot_lun(&builder);
        keys.give("show: datacenter");
        keys.select("VDI-C");
        keys.open("rename a clus");
        keys.fill("New name", "VDI C");
        keys.enter_to_the_end();
        keys.give("take it off");
        keys.select("HV1");
        keys.open("new virtual ma");
        keys.fill("Name", "VDI1");
        keys.press(Key::Enter);
        tab.wait_until("the disk is asked for", |tab| tab.has("checkbox", "Make a virtual hard disk"));
        keys.tick("Make a virtual hard disk");
        keys.enter_to_the_end();
        tab.wait_until("the machine is selected", |tab| tab.has("heading", "VDI1"));
        keys.give("show: build");
        builder.choose("VDI-C", "Pass VDI-C through to VDI1");
        keys.give("show: datacenter");
        keys.give("refresh the conf");
        keys.give("insert the inst");
        keys.give("start vdi1");
        keys.give("quick format");
        keys.give("show: events");
        tab.wait_until("the system is installed", |tab| {
            tab.text().contains("An operating system was installed in VDI1.")
        });
        keys.give("shut down windows in vdi1");
        tab.wait_until("it is off", |tab| {
            tab.has("heading", "VDI1") && tab.find("region", "Selected object").text().contains("Off")
        });
        for host in ["HV1", "HV2"] {
            keys.select(host);
            keys.give("look for new");
        }
        keys.select("VDI-C");
        keys.give("refresh its vol");
        keys.open("choose networks");
        for other in ["Public", "Management"] {
            keys.tick(other);
        }
        keys.enter_to_the_end();
        keys.select("VDI1");
        keys.give("remove the dvd");
        keys.give("refresh the conf");
        keys.give("start vdi1");
        keys.give("move vdi1 to hv2, live");
        tab.wait_until("it has moved and runs", |tab| {
            let text = tab.find("region", "Selected object").text();
            text.contains("Running") && text.contains("HV2") && tab.has("button", "Move VDI1 to HV1, live")
        });
        assert!(keys.pressed.get() <= 650, "{} keys were pressed", keys.pressed.get());
        tab.script("console.log(`keys pressed: ${arguments[0]}`)", &[keys.pressed.get().into()]);
        tab.screenshot(&format!("pass-through-by-{}-keys", keys.pressed.get()));
    });
}

#[test]
fn cluster_is_built_by_alternating_mouse_keyboard_and_console() {
    in_browser(|tab| {
        ready_hosts(tab, "2022");
        let keys = Keys::of(tab);
        keys.open("create a cluster");
        for next in ["Run the validation tests first", "Name of the cluster", "Disk Quorum"] {
            keys.press(Key::Enter);
            tab.wait_until(next, |tab| tab.focused().name() == next);
        }
        keys.press(Key::Space);
        keys.enter_to_the_end();
        type_line(tab, "Add-ClusterSharedVolume 'Cluster Disk 2'; 'shared' + 1");
        tab.wait_for_text("shared1");
        keys.open("set default fol");
        keys.enter_to_the_end();
        open_wizard(tab, "New virtual machine…");
        accept_wizard_defaults(tab, "Create VM");
        tab.wait_until("the machine is selected and runs", |tab| {
            tab.has("heading", "VM1") && tab.text().contains("Running")
        });
        type_line(tab, "Move-ClusterVirtualMachineRole VM1 -Node HV2 -Wait 0");
        tab.find("button", "Run").click();
        tab.wait_until("the machine is on its way", |tab| tab.text().contains("moving"));
        tab.screenshot("builder-mixed");
    });
}
