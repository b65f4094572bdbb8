//! Input that comes faster than the page draws. Each burst is one browser task, so no render comes in between.

use lab_tests::browser::{Key, Setup, Tab, in_browser, in_browser_with};

use super::helpers::{EXERCISE, html, press, select_object, stored, toggle_tree, type_line, wait_for_parts};

/// What a burst can do. `type` appends to a field, and `key` has Enter's default effect, as a keyboard would.
const HANDS: &str = "
    const one = (selector) => document.querySelector(selector);
    const button = (text) => [...document.querySelectorAll('button')].find((it) => it.textContent === text);
    const set = (field, text) => { field.value = text; field.dispatchEvent(new InputEvent('input', { bubbles: true })); };
    const type = (field, text) => set(field, field.value + text);
    const key = (field, key, more) => {
        const goesOn = field.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true, ...more }));
        if (goesOn && key === 'Enter') field.form?.requestSubmit();
    };
";

fn send_input_burst(tab: &Tab, script: &str) -> String {
    tab.script(&format!("{HANDS}{script}"), &[]).as_str().unwrap_or_default().to_owned()
}

fn free_lab(tab: &Tab) {
    tab.goto("#free");
    wait_for_parts(tab);
}

fn open_palette(tab: &Tab) {
    tab.press_with(Key::Control, 'k');
    tab.css("dialog[open] [role=combobox]");
}

fn open_wizard(tab: &Tab, words: &str) {
    open_palette(tab);
    send_input_burst(tab, &format!("const f = one('[role=combobox]'); type(f, '{words}'); key(f, 'Enter')"));
    tab.css("form.wizard");
}

#[test]
fn palette_runs_the_selected_command_exactly_once_under_fast_input() {
    in_browser(|tab| {
        free_lab(tab);
        select_object(tab, "host-0");
        open_palette(tab);
        send_input_burst(
            tab,
            "const f = one('[role=combobox]'); type(f, 'show manager'); key(f, 'Enter'); key(f, 'Enter')",
        );
        tab.css("#tab-lists[aria-selected=true]");
        assert!(!tab.text().contains("PS> Stop-"), "{}", tab.text());
        open_palette(tab);
        send_input_burst(
            tab,
            "const f = one('[role=combobox]'); type(f, 'theme:');
            for (const name of ['ArrowDown', 'ArrowDown', 'ArrowDown', 'ArrowUp', 'Enter']) key(f, name)",
        );
        tab.css("html[data-theme=dark]");
    });
}

#[test]
fn keys_typed_right_after_the_shortcut_go_into_the_palette() {
    in_browser(|tab| {
        free_lab(tab);
        open_palette(tab);
        tab.press(&[Key::Escape]);
        tab.wait_for_script("document.querySelector('.dialog-body').childElementCount === 1");
        send_input_burst(
            tab,
            "key(document.activeElement, 'k', { ctrlKey: true });
            for (const letter of 'show quorum') { key(document.activeElement, letter); type(document.activeElement, letter); }
            key(document.activeElement, 'Enter')",
        );
        tab.css("#tab-quorum[aria-selected=true]");
    });
}

#[test]
fn console_runs_rapidly_entered_lines_in_order() {
    in_browser(|tab| {
        free_lab(tab);
        type_line(tab, "$n = 0; 'ready' + $n");
        tab.wait_for_text("ready0");
        let left = send_input_burst(
            tab,
            "const f = one('#console-input');
            for (const line of ['New-LabHost Z1', 'New-LabHost Z2', '$n++']) { type(f, line); key(f, 'Enter'); }
            key(f, 'ArrowUp'); type(f, '; \"n is $n\"'); key(f, 'Enter');
            return f.value",
        );
        assert_eq!(left, "");
        tab.wait_for_text("n is 2");
        tab.css("#tree-host-3, #diagram-host-3");
        let completed = "const f = one('#console-input'); type(f, 'Get-ClusterQuo'); key(f, 'Tab'); type(f, ' |'); return f.value";
        assert_eq!(send_input_burst(tab, completed), "Get-ClusterQuorum |");
        assert_eq!(send_input_burst(tab, "return one('.line-error')?.textContent"), "");
    });
}

#[test]
fn a_wizard_submits_its_latest_values_exactly_once() {
    in_browser(|tab| {
        free_lab(tab);
        open_wizard(tab, "new virtual machine wizard");
        send_input_burst(tab, "const f = one('#w-name'); set(f, 'SQL1'); f.form.requestSubmit()");
        tab.css("#w-name[aria-invalid=true]");
        send_input_burst(
            tab,
            "const f = one('#w-name'), form = f.form; set(f, 'Backup7'); for (let i = 0; i < 6; i += 1) form.requestSubmit()",
        );
        tab.wait_for_text("Done: New virtual machine: Backup7");
        let log = send_input_burst(tab, "return one('.console-log').textContent");
        assert_eq!(log.matches("New-VM ").count(), 1, "{log}");

        open_wizard(tab, "choose networks");
        let boxes = "[...document.querySelectorAll('.wizard-many input')]";
        let flipped =
            send_input_burst(tab, &format!("return {boxes}.map((it) => (it.click(), it.checked)).join()"));
        tab.wait_for_frames(5);
        assert_eq!(send_input_burst(tab, &format!("return {boxes}.map((it) => it.checked).join()")), flipped);
    });
}

#[test]
fn closing_a_running_wizard_reports_its_progress() {
    in_browser(|tab| {
        free_lab(tab);
        open_wizard(tab, "create a guest cluster");
        tab.find("button", "Summary").click();
        tab.css(".wizard-lines");
        send_input_burst(
            tab,
            "one('form.wizard').requestSubmit(); one('dialog[open] [aria-label=Close]').click()",
        );
        tab.wait_for_text("You closed “Create a guest cluster” after");
    });
}

#[test]
fn a_branch_can_be_renamed_while_the_simulation_runs() {
    in_browser(|tab| {
        free_lab(tab);
        crate::helpers::type_line(tab, "New-LabBranch mine");
        tab.css("#tab-timeline").click();
        tab.find("button", "Rename mine").click();
        tab.css(".rename input");
        send_input_burst(tab, "set(one('.rename input'), 'yours'); button('Run')?.click()");
        let clock = tab.css(".clock").text();
        tab.wait_until("time has passed", |tab| tab.css(".clock").text() != clock);
        send_input_burst(tab, "key(one('.rename input'), 'Enter')");
        tab.find("button", "Rename yours");
    });
}

#[test]
fn tree_keyboard_navigation_skips_a_folder_that_was_just_collapsed() {
    in_browser(|tab| {
        free_lab(tab);
        toggle_tree(tab);
        tab.css("#tree-host-0");
        let (focused, next) = ("document.activeElement", "one('#tree-host-0').previousElementSibling");
        let reached = send_input_burst(
            tab,
            &format!(
                "{next}.focus(); key({focused}, 'ArrowLeft'); key({focused}, 'ArrowDown'); return {focused}.id"
            ),
        );
        assert!(reached.starts_with("tree-") && reached != "tree-host-0", "{reached}");
    });
}

#[test]
fn search_fields_and_a_corrected_value_keep_what_was_typed() {
    in_browser(|tab| {
        free_lab(tab);
        tab.css("#tab-lists").click();
        tab.css(".manager input");
        send_input_burst(
            tab,
            "const f = one('.manager input'); type(f, 'we'); type(f, 'b1'); key(f, 'Enter')",
        );
        tab.css(".manager [role=grid][aria-rowcount='2']");

        tab.goto("#import");
        press(tab, "Paste text");
        tab.css("#own-paste");
        send_input_burst(
            tab,
            r"type(one('#own-paste'), 'Name,Id,State,NodeWeight\nA1,1,Up,1\nA2,2,Up,1'); button('Read this text').click()",
        );
        tab.css(".own-plan input");
        let kept = send_input_burst(
            tab,
            "const f = one('.own-plan input'); set(f, 'half typed'); set(one('#own [type=search]'), ' '); key(f, 'x'); return f.value",
        );
        assert_eq!(kept, "half typed");
    });
}

/// Records what the page copies, and the files that it saves.
const SPY: &str = "navigator.clipboard.writeText = async (text) => { window.copied = text; };
    const address = URL.createObjectURL;
    URL.createObjectURL = (blob) => { blob.text().then((text) => (window.saved = text)); return address(blob); };
    HTMLAnchorElement.prototype.click = () => {};";

#[test]
fn lesson_accepts_one_answer_and_hands_in_the_fully_typed_name() {
    in_browser(|tab| {
        tab.goto("#lesson-moving-a-vm");
        tab.css(".lesson-choices");
        send_input_burst(
            tab,
            "const all = [...one('.lesson-choices').children]; window.first = all[0].textContent; all.forEach((it) => it.click())",
        );
        tab.wait_for_script(
            "document.getElementById('lesson').textContent.includes(`You predicted “${first}”`)",
        );
        press(tab, "Hand in");
        tab.css("#learner");
        send_input_burst(tab, &format!("{SPY} type(one('#learner'), 'Ada')"));
        tab.find("button", "Copy");
        send_input_burst(tab, "type(one('#learner'), ' Byron'); button('Copy').click()");
        tab.wait_for_script("window.copied");
        assert!(send_input_burst(tab, "return copied").starts_with("Ada Byron\t"));
    });
}

#[test]
fn authoring_page_saves_the_latest_value_of_every_field() {
    in_browser(|tab| {
        free_lab(tab);
        type_line(tab, "(Get-ClusterGroup SQL1).Priority = 3000; 'n' + 1");
        tab.wait_for_text("n1");
        press(tab, "Share");
        press(tab, "Make an exercise");
        tab.find("textbox", "Task");
        send_input_burst(
            tab,
            "set(one('#sheet .wizard-field input'), 'Night shift'); set(one('#sheet .wizard-field textarea'), 'Find it.')",
        );
        let text = stored(tab, "exercise");
        assert!(text.contains("Night shift") && text.contains("Find it."), "{text}");

        let file = "one('[aria-label=\"Lesson file\"]')";
        tab.script(&format!("{HANDS}{SPY} set({file}, arguments[0])"), &[EXERCISE.into()]);
        tab.find("button", "Lesson file");
        send_input_burst(
            tab,
            &format!(
                "set({file}, {file}.value.replace('does not come back', 'is late')); button('Lesson file').click()"
            ),
        );
        tab.wait_for_script("window.saved");
        assert!(send_input_burst(tab, "return saved").contains("SQL1 is late"));
    });
}

#[test]
fn click_helper_hits_a_button_that_moves_under_the_pointer() {
    in_browser_with(Setup::unvisited(), |tab| {
        let page = html(
            "<button onpointerdown=\"style.marginTop = '99px'\" onclick=\"textContent += ' hit'\">Aim</button>",
        );
        tab.site.behave(move |name, usual| Some(if name == "moving" { page.clone() } else { usual }));
        tab.goto("moving");
        tab.find("button", "Aim").click();
        assert_eq!(tab.text(), "Aim hit");
    });
}
