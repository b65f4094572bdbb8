//! Searching, dragging and arranging, by mouse and by keyboard.

use lab_tests::browser::{Key, Tab, in_browser};

use super::helpers::{escape, open_lab_to_break, select_object, show_panel, toggle_tree};

#[test]
fn palette_finds_a_command_by_its_words_and_runs_it() {
    in_browser(|tab| {
        open_lab_to_break(tab);
        tab.press_with(Key::Control, 'k');
        tab.find("combobox", "Name of a command or an object");
        tab.type_text("sql1");
        tab.wait_until("the VM is found", |tab| tab.text().contains("Go to SQL1"));
        tab.assert_accessible();
        tab.press(&[Key::Enter]);
        tab.wait_until("it is selected", |tab| tab.has("heading", "SQL1"));
        tab.press_with(Key::Control, 'k');
        tab.find("combobox", "Name of a command or an object");
        tab.type_text("start sql1");
        tab.wait_for_text("The role SQL1 is already online.");
        tab.screenshot("palette-refused");
        escape(tab);
        tab.press_with(Key::Control, 'k');
        tab.find("combobox", "Name of a command or an object");
        tab.type_text("move hv2 live");
        tab.wait_until("one command is found", |tab| tab.text().contains("Move SQL1 to HV2, live"));
        tab.press(&[Key::Enter]);
        tab.wait_for_text("Move-ClusterVirtualMachineRole");
    });
}

#[test]
fn context_menu_opens_by_right_click_and_by_keyboard() {
    in_browser(|tab| {
        open_lab_to_break(tab);
        let open = "document.getElementById(arguments[0]).dispatchEvent(new MouseEvent('contextmenu', \
                    { bubbles: true, cancelable: true, button: arguments[1], clientX: 300, clientY: 300 }))";
        tab.script(open, &["diagram-vm-0".into(), 2.into()]);
        tab.find("menuitem", "Move SQL1 to HV2, live");
        tab.assert_accessible();
        tab.screenshot("menu");
        escape(tab);
        toggle_tree(tab);
        tab.css("#tree-vm-0");
        tab.script("document.getElementById('tree-vm-0').focus()", &[]);
        tab.script(open, &["tree-vm-0".into(), 0.into()]);
        tab.find("menuitem", "Move SQL1 to HV2, live");
        tab.press(&[Key::Enter]);
        tab.wait_for_text("Move-ClusterVirtualMachineRole");
    });
}

#[test]
fn a_cable_is_unplugged_from_a_context_menu_that_fits_the_window() {
    in_browser(|tab| {
        open_lab_to_break(tab);
        select_object(tab, "host-0");
        tab.evaluate("document.getElementById('centre').focus()");
        let open_in_corner = "arguments[0].dispatchEvent(new MouseEvent('contextmenu', \
            { bubbles: true, cancelable: true, button: 2, clientX: innerWidth - 9, clientY: innerHeight - 9 }))";
        tab.script(open_in_corner, &[tab.css("#link-cable-2").as_argument()]);
        let has_focus = |name: &str| tab.wait_until(name, |tab| tab.focused().name() == name);
        has_focus("Unplug Heartbeat of HV1");
        tab.press(&[Key::Down, Key::Right]);
        tab.find("menuitem", "Stop the adapter from sending");
        tab.wait_for_script(
            "((box) => box.left > 0 && box.top > 0 && box.right < innerWidth && box.bottom < innerHeight)\
            (document.querySelector('dialog.menu').getBoundingClientRect())",
        );
        tab.assert_accessible();
        tab.press(&[Key::Home, Key::Enter]);
        let details = tab.find("region", "Selected object");
        details.find("heading", "Heartbeat of HV1");
        details.find("heading", "Repair");
        tab.wait_for_script("!document.querySelector('dialog[open]')");
        tab.press(&[Key::Escape]);
        details.find("heading", "CLUSTER1");
        details.find("button", "Plug in Heartbeat of HV1").click();
        tab.wait_until("nothing is left to repair", |tab| !tab.has("heading", "Repair"));
    });
}

/// Drags one element onto another, in a few steps.
const CARRY: &str = r"
    const [from, to, lets_go] = arguments;
    const at = (id) => { const r = document.getElementById(id).getBoundingClientRect(); return { clientX: r.left + r.width / 2, clientY: r.top + 12 }; };
    const send = (type, id) => document.getElementById(id).dispatchEvent(new PointerEvent(type, { bubbles: true, cancelable: true, button: 0, buttons: 1, pointerId: 1, ...at(id) }));
    const pause = () => new Promise(requestAnimationFrame);
    send('pointerdown', from);
    await pause();
    send('pointermove', to);
    await pause();
    if (lets_go) send('pointerup', to);
    await pause();
    return document.querySelector('.carried')?.textContent ?? '';
";

#[test]
fn dragging_a_vm_shows_whether_the_host_will_accept_it() {
    in_browser(|tab| {
        open_lab_to_break(tab);
        tab.wait_until("the hand is watched", |tab| {
            let carried = tab.script(CARRY, &["diagram-vm-0".into(), "diagram-host-1".into(), false.into()]);
            tab.press(&[Key::Escape]);
            carried == "Move SQL1 to HV2, live"
        });
        let refused = tab.script(CARRY, &["diagram-vm-0".into(), "diagram-host-0".into(), false.into()]);
        let refused = refused.as_str().expect("words").to_owned();
        assert!(refused.contains("HV1"), "its own host says why not: {refused}");
        tab.screenshot("carried");
        tab.press(&[Key::Escape]);
        assert!(!tab.text().contains("Move-ClusterVirtualMachineRole"), "nothing was done yet");
        tab.script(CARRY, &["diagram-vm-0".into(), "diagram-host-1".into(), true.into()]);
        tab.wait_for_text("Move-ClusterVirtualMachineRole");
    });
}

#[test]
fn panels_can_be_moved_and_hidden_and_the_layout_is_remembered() {
    in_browser(|tab| {
        open_lab_to_break(tab);
        tab.css(".bar .more").click();
        let where_ = tab.find("combobox", "Position of Events");
        tab.script(
            "const s = arguments[0]; s.value = 'centre'; s.dispatchEvent(new Event('change', { bubbles: true }))",
            &[where_.as_argument()],
        );
        tab.assert_accessible();
        tab.screenshot("arrange");
        tab.find("button", "Tree").click();
        tab.press(&[Key::Escape]);
        let is_in_the_middle = "return document.querySelector('.part-centre #tab-events') !== null";
        tab.wait_until("the tab has moved", |tab| tab.script(is_in_the_middle, &[]) == true);
        tab.script(
            "document.querySelector('[role=separator][aria-label=\"Width of the tree\"]').focus()",
            &[],
        );
        tab.press(&[Key::Right]);
        tab.press(&[Key::Right]);
        let width = "return Math.round(document.querySelector('.part-tree').getBoundingClientRect().width)";
        tab.wait_until("the tree is wider", |tab| tab.script(width, &[]) == 272);
        tab.reload();
        tab.wait_for_lab();
        tab.wait_until("it is as it was left", |tab| {
            tab.script(is_in_the_middle, &[]) == true && tab.script(width, &[]) == 272
        });
        tab.css(".bar .more").click();
        tab.find("button", "Reset the layout").click();
        tab.wait_until("all is as at first", |tab| tab.script(is_in_the_middle, &[]) == false);
    });
}

#[test]
fn exported_files_are_marked_as_simulated() {
    in_browser(|tab| {
        open_lab_to_break(tab);
        tab.script(
            "window.saved = []; const make = URL.createObjectURL; URL.createObjectURL = (blob) => { blob.text().then((t) => saved.push(t)); return make.call(URL, blob); }",
            &[],
        );
        crate::helpers::press_in_more(tab, "Export");
        for label in [
            "Script",
            "Report",
            "Events as CSV",
            "Events as JSON",
            "Availability as CSV",
            "Migrations as JSON",
        ] {
            tab.find("button", label).click();
        }
        tab.wait_until("all are saved", |tab| tab.script("return saved.length", &[]) == 6);
        let all = tab.script("return saved", &[]);
        for text in all.as_array().expect("texts") {
            let text = text.as_str().expect("a text");
            assert!(text.contains("simulated"), "{}", &text[..text.len().min(200)]);
        }
        tab.assert_accessible();
        tab.screenshot("export");
    });
}

#[test]
fn high_contrast_theme_is_offered_and_accessible() {
    in_browser(|tab| {
        open_lab_to_break(tab);
        tab.press_with(Key::Control, 'k');
        tab.find("combobox", "Name of a command or an object");
        tab.type_text("theme contrast");
        tab.press(&[Key::Enter]);
        let theme = "return document.documentElement.dataset.theme ?? ''";
        tab.wait_until("the theme is on", |tab| tab.script(theme, &[]) == "contrast");
        tab.assert_accessible();
        tab.screenshot("contrast");
    });
}

/// Scans the QR code on the page as a camera would, with eight dots per module.
fn scan_qr_code(tab: &Tab) -> String {
    const DOTS: usize = 8;
    let look = "const svg = document.querySelector('.qr svg'); return [svg.viewBox.baseVal.width, svg.querySelector('path').getAttribute('d')]";
    let shown = tab.script(look, &[]);
    let (side, path) = (shown[0].as_u64().expect("a width"), shown[1].as_str().expect("a path"));
    let mut dark = std::collections::BTreeSet::new();
    for stroke in path.split('M').skip(1) {
        let (corner, run) = stroke.split_once('h').expect("a corner and a run");
        let (x, y) = corner.split_once(' ').expect("two numbers");
        let number = |text: &str| text.parse::<usize>().expect("a number");
        let run = number(run.split('v').next().unwrap_or_default());
        dark.extend((0..run).map(|i| (number(x) + i, number(y))));
    }
    let size = usize::try_from(side).expect("it is small") * DOTS;
    let shade = |x, y| if dark.contains(&(x / DOTS, y / DOTS)) { 0 } else { 255 };
    let mut image = rqrr::PreparedImage::prepare_from_greyscale(size, size, shade);
    let codes = image.detect_grids();
    assert_eq!(codes.len(), 1, "one code is seen");
    codes[0].decode().expect("it can be read").1
}

#[test]
fn qr_code_decodes_to_the_link() {
    in_browser(|tab| {
        open_lab_to_break(tab);
        for more in [false, true] {
            if more {
                tab.find("textbox", "PS> command").click();
                tab.type_text("1..40 | % { New-LabHost H$_ | Out-Null }");
                tab.press(&[Key::Enter]);
                tab.wait_until("the hosts are there", |tab| tab.text().contains("H40"));
            }
            tab.find("button", "Share").click();
            let field = tab.find("textbox", "Link to this run");
            let link = tab.script("return arguments[0].value", &[field.as_argument()]);
            tab.wait_until("the code is there", |tab| tab.has("image", "QR code of the link"));
            assert_eq!(link, scan_qr_code(tab));
            tab.assert_accessible();
            tab.screenshot(if more { "share-long" } else { "share" });
            escape(tab);
        }
    });
}

#[test]
fn dropdown_stays_in_sync_with_the_page_after_a_user_selection() {
    in_browser(|tab| {
        open_lab_to_break(tab);
        tab.css(".bar .more").click();
        let list = tab.find("combobox", "Position of Events").as_argument();
        let choose = "for (const place of ['centre', 'dock', 'away']) { arguments[0].value = place; \
                      arguments[0].dispatchEvent(new Event('change', { bubbles: true })); await new Promise(requestAnimationFrame) }";
        tab.script(choose, std::slice::from_ref(&list));
        tab.find("button", "Reset the layout").click();
        tab.wait_until("the list says so", |tab| {
            tab.script("return arguments[0].value", std::slice::from_ref(&list)) == "dock"
        });
    });
}

#[test]
fn an_open_editor_dialog_does_not_block_the_page_after_navigation() {
    in_browser(|tab| {
        open_lab_to_break(tab);
        show_panel(tab, "editor");
        tab.css("#editor-text").click();
        tab.type_text("1");
        tab.find("button", "Close this script").click();
        tab.find("button", "Save and close");
        tab.script("location.hash = ''", &[]);
        tab.wait_until("it is closed", |tab| {
            tab.script("return !document.querySelector(':modal')", &[]) == true
        });
    });
}
