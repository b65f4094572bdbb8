//! Steps that many tests share.

use lab_lessons::Lesson;
use lab_tests::browser::{Key, Response, Site, Tab};
use lab_workshop::{Output, Pack};

/// The lab to break, with all its parts loaded; time is paused.
pub(crate) fn open_lab_to_break(tab: &Tab) {
    tab.wait_for_lab();
    tab.css("#break").click();
    tab.find("button", "Pause").click();
    wait_for_parts(tab);
}

/// An empty rack, with the details that the Build tab hides.
pub(crate) fn open_empty_datacenter(tab: &Tab) {
    tab.goto("#build");
    open_tab(tab, "datacenter");
    wait_for_parts(tab);
}

/// Parts that load after the start shift the layout, so an earlier click may miss.
pub(crate) fn wait_for_parts(tab: &Tab) {
    tab.css(".bar");
    tab.wait_for_script(
        "document.getElementById('later-style')?.sheet && !document.body.innerText.includes('Loading…')",
    );
}

/// Clicks the tab of a panel, and before that the view Charts if the panel is in it.
pub(crate) fn open_tab(tab: &Tab, name: &str) {
    let own = format!("#tab-{name}");
    tab.css(&format!("{own}, #tab-charts"));
    if tab.script("return document.querySelector(arguments[0]) === null", &[own.as_str().into()]) == true {
        tab.css("#tab-charts").click();
    }
    tab.css(&own).click();
}

/// Selects an object in the picture, and returns to the panel that was open.
pub(crate) fn select_object(tab: &Tab, key: &str) {
    let panel = tab.css(".part-centre > .panel").attribute("id").expect("a panel has an id");
    open_tab(tab, "datacenter");
    // The middle of a host is covered by its VMs.
    tab.wait_for_script(&format!(
        "document.getElementById('diagram-{key}')?.dispatchEvent(new MouseEvent('click', {{ bubbles: true }})) !== undefined"
    ));
    open_tab(tab, panel.trim_start_matches("panel-"));
}

/// Opens the folded lists of the selected object, except that of unavailable actions, whose remedies repeat other buttons.
pub(crate) fn unfold_details(tab: &Tab) {
    tab.evaluate("document.querySelectorAll('.part-side details').forEach((it) => (it.open = !it.textContent.startsWith('Unavailable')))");
}

/// Shows the tree of all objects, or hides it again.
pub(crate) fn toggle_tree(tab: &Tab) {
    press_in_more(tab, "Tree");
    escape(tab);
}

/// `permille` is in thousandths of real time.
pub(crate) fn set_speed(tab: &Tab, permille: u32) {
    tab.css(&format!("select[aria-label=Speed] option[value='{permille}']")).click();
}

pub(crate) fn wait_for_speed(tab: &Tab, permille: u32) {
    tab.wait_for_script(&format!(
        "document.querySelector('select[aria-label=Speed]')?.value === '{permille}'"
    ));
}

/// Runs a line in the console.
pub(crate) fn type_line(tab: &Tab, line: &str) {
    tab.css(".console-entry textarea").click();
    tab.paste(line);
    tab.press(&[Key::Enter]);
}

/// Opens a panel through the palette, which also offers those that have no tab yet.
pub(crate) fn show_panel(tab: &Tab, name: &str) {
    tab.press_with(Key::Control, 'k');
    tab.css("dialog[open] [role=combobox]");
    tab.paste(&format!("show: {name}"));
    tab.press(&[Key::Enter]);
    tab.css(&format!("#panel-{name}"));
    tab.wait_for_script("!document.querySelector('dialog[open]')");
}

/// Presses a button of the "More" dialog.
pub(crate) fn press_in_more(tab: &Tab, text: &str) {
    tab.wait_for_script("(more => (more?.click(), more))(document.querySelector('.bar .more'))");
    tab.css("dialog[open] .more-tools");
    tab.css("dialog[open]").find("button", text).click();
}

/// Types over the text in a field.
pub(crate) fn fill(tab: &Tab, name: &str, text: &str) {
    let field = tab.find("textbox", name);
    field.click();
    tab.script("arguments[0].select()", &[field.as_argument()]);
    tab.paste(text);
}

/// Closes the open dialog with Escape.
pub(crate) fn escape(tab: &Tab) {
    tab.press(&[Key::Escape]);
    tab.wait_for_script("document.querySelector('.dialog-body').childElementCount === 1 && !document.querySelector('.why-panel')");
}

/// The link that the share dialog offers now, from `#` on.
pub(crate) fn link_of(tab: &Tab) -> String {
    tab.find("button", "Share").click();
    let field = tab.find("textbox", "Link to this run");
    let link = tab.script("return new URL(arguments[0].value).hash", &[field.as_argument()]);
    escape(tab);
    link.as_str().expect("a field's value is text").to_owned()
}

/// Cuts the power of the host with this number, in a lab of two.
pub(crate) fn cut_power(tab: &Tab, host: u32) {
    wait_for_parts(tab);
    select_object(tab, &format!("host-{host}"));
    press(tab, &format!("Cut power to HV{}", host + 1));
    // The page notes the run's commands there when it saves the run.
    tab.wait_for_script(&format!(
        "document.getElementById('crash-journal').textContent.includes('HV{} -TurnOff')",
        host + 1
    ));
}

/// Presses a button by its text, because the drivers report no roles in a cross-site frame.
pub(crate) fn press(tab: &Tab, text: &str) {
    let script = "const button = [...document.querySelectorAll('button')].find((it) => it.textContent === arguments[0]);
        button?.click(); return Boolean(button)";
    tab.wait_until(text, |tab| tab.script(script, &[text.into()]) == true);
}

/// Waits until the host with this number is shown without power.
pub(crate) fn wait_for_no_power(tab: &Tab, host: u32) {
    tab.wait_for_script(&format!(
        "/no power/i.test(document.getElementById('diagram-host-{host}')?.textContent)"
    ));
}

/// Waits until the service worker answers for the page, and the page promises to work offline.
pub(crate) fn wait_until_cached(tab: &Tab) {
    tab.wait_for_text("Works offline.");
    tab.wait_for_script("navigator.serviceWorker.controller");
}

/// The lab starts from the front page, runs, and uses the parts that are fetched later.
pub(crate) fn assert_all_parts_work(tab: &Tab) {
    tab.wait_for_lab();
    tab.css("#break").click();
    press(tab, "Pause");
    wait_for_parts(tab);
    open_tab(tab, "quorum");
    tab.wait_for_text("votes are present");
    type_line(tab, "'n' + 6 * 7");
    tab.wait_for_text("n42");
}

/// A web page.
pub(crate) fn html(text: &str) -> Response {
    Response::new("200 OK", "text/html", text.into())
}

/// Opens a course page of another site that shows labs in frames, from a host that allows every origin.
pub(crate) fn course(tab: &Tab, attributes: &str, labs: &[&str]) {
    let frame =
        |lab| format!("<iframe {attributes} src='{}{lab}' width=1200 height=640></iframe>", tab.site.url);
    let page: String = labs.iter().map(frame).collect();
    tab.site.behave(move |name, usual| {
        Some(if name == "course" { html(&page) } else { usual.with("Access-Control-Allow-Origin", "*") })
    });
    tab.visit(&format!("{}course", tab.site.elsewhere()));
    tab.enter_frame(0);
}

/// The text that this copy of the site keeps under a name.
pub(crate) fn stored(tab: &Tab, name: &str) -> String {
    let script = "return localStorage.getItem(document.documentElement.dataset.keys + arguments[0])";
    tab.script(script, &[name.into()]).as_str().unwrap_or_default().to_owned()
}

/// Finishes the open lesson with all the help that it offers, and returns the text of its summary.
pub(crate) fn finish_lesson(tab: &Tab) -> String {
    tab.css("#lesson");
    tab.wait_for("the lesson is done", |tab| {
        tab.script(include_str!("lessons.js"), &[]).as_str().map(str::to_owned)
    })
}

/// The example of the manual.
pub(crate) const EXERCISE: &str = include_str!("../../docs/scripts/sql1.lesson.md");

/// The example lesson, packed in this output format.
pub(crate) fn packed(output: Output) -> Vec<u8> {
    let mut pack = Pack::new(Lesson::read(EXERCISE).expect("it is a lesson").into(), "");
    (1..=3).try_for_each(|_| pack.add_variant()).expect("all variants start");
    let lab = std::fs::read_to_string(Site::folder().join("wolfpack.html")).expect("it is part of the site");
    pack.file(output, &lab).expect("it is the lab")
}

/// Checks that the page is accessible and complete at the width of a phone.
pub(crate) fn assert_accessible_everywhere(tab: &Tab) {
    tab.resize(390, 844);
    tab.assert_accessible();
    assert_eq!(tab.losses(), Vec::<String>::new());
    tab.resize(1280, 800);
}

/// Keeps the text of the last file that was saved, and downloads nothing.
pub(crate) const WATCH_SAVING: &str =
    "HTMLAnchorElement.prototype.click = function () { window.savedAs = this.download };
    URL.createObjectURL = (blob) => { blob.text().then((text) => { window.saved = text }); return 'blob:' }";

/// Saves screenshots in both themes, wide and narrow.
pub(crate) fn look_at(tab: &Tab, name: &str) {
    for (width, is_dark) in [(390, true), (390, false), (1280, true), (1280, false)] {
        tab.resize(width, 800);
        tab.prefer(is_dark, true);
        tab.screenshot(&format!("{name}-{width}-{}", if is_dark { "dark" } else { "light" }));
    }
}

pub(crate) fn value_of(tab: &Tab, name: &str) -> String {
    tab.script("return arguments[0].value", &[tab.find("textbox", name).as_argument()])
        .as_str()
        .unwrap_or_default()
        .to_owned()
}

/// Moves a slider of a figure by the keyboard: to the right, or with a negative number to the left.
pub(crate) fn slide(tab: &Tab, name: &str, steps: i32) {
    tab.script("arguments[0].focus()", &[tab.find("slider", name).as_argument()]);
    (0..steps.abs()).for_each(|_| tab.press(&[if steps > 0 { Key::Right } else { Key::Left }]));
}
