//! Scripts in the console: the files they read and write, tables, samples, long loops and deep calls.

use lab_tests::browser::{Key, Setup, Tab, in_browser, in_browser_with};

use super::helpers::{WATCH_SAVING, fill, type_line, wait_for_parts, wait_until_cached};

const INPUT: &str = "document.getElementById('console-input')";
const REPORT: &str = "'<h1>Report</h1>' | Out-File report.html";
const GRID: &str =
    "10, 9, 100 | % { [pscustomobject]@{ Name = \"<b>VM$_\"; GB = $_ } } | Out-GridView -Title Sizes";

pub(crate) fn open_lab(tab: &Tab) {
    tab.wait_for_lab();
    tab.goto("#free");
    wait_for_parts(tab);
}

fn enter(tab: &Tab, script: &str) {
    let paste = format!(
        "{INPUT}.focus(); {INPUT}.value = arguments[0]; {INPUT}.dispatchEvent(new InputEvent('input', {{ bubbles: true }}))"
    );
    tab.css("#console-input");
    tab.script(&paste, &[script.into()]);
    tab.press(&[Key::Enter]);
}

/// Runs a script in a cleared console, and returns all its output.
pub(crate) fn answer(tab: &Tab, script: &str) -> String {
    for line in ["cls", script, "'The' + 'End'"] {
        enter(tab, line);
    }
    tab.wait_for_script("document.querySelector('.console-log').textContent.includes('TheEnd')");
    texts(tab, ".line-output, .line-error").replace("|TheEnd", "")
}

fn texts(tab: &Tab, selector: &str) -> String {
    let script = "return [...document.querySelectorAll(arguments[0])].map((it) => it.textContent).join('|')";
    tab.script(script, &[selector.into()]).as_str().expect("it is text").to_owned()
}

#[test]
fn a_written_file_is_saved_and_previewed_in_a_sandbox() {
    in_browser(|tab| {
        open_lab(tab);
        tab.script(WATCH_SAVING, &[]);
        enter(tab, REPORT);
        tab.find("button", "Save report.html").click();
        tab.wait_for_script("window.saved?.trim() === '<h1>Report</h1>' && savedAs === 'report.html'");
        tab.find("button", "Preview report.html").click();
        assert_eq!(tab.css(".made iframe").attribute("sandbox").as_deref(), Some(""));
        tab.enter_frame(0);
        tab.wait_for_text("Report");
        tab.leave_frame();
        tab.screenshot("script-preview");
    });
}

#[test]
fn grid_view_sorts_filters_and_exports_with_markup_escaped() {
    in_browser(|tab| {
        open_lab(tab);
        tab.script(WATCH_SAVING, &[]);
        enter(tab, GRID);
        for order in ["9|10|100", "100|10|9"] {
            tab.find("button", "GB").click();
            tab.wait_until(order, |tab| texts(tab, ".made td:last-child") == order);
        }
        fill(tab, "Filter Sizes", "vm1");
        tab.wait_until("two are left", |tab| texts(tab, ".made td:first-child") == "<b>VM100|<b>VM10");
        tab.find("button", "Save as CSV").click();
        tab.wait_for_script(r"window.saved?.trim() === 'Name,GB\r\n<b>VM100,100\r\n<b>VM10,10'");
    });
}

#[test]
fn files_tables_and_blank_lines_can_be_read_at_two_sizes_in_light_and_dark() {
    in_browser(|tab| {
        open_lab(tab);
        enter(tab, &format!("Write-Host one; Write-Host ''; Write-Host two; {GRID}; {REPORT}"));
        tab.css(".made");
        tab.wait_for_script("[...document.querySelectorAll('.line-output')].slice(0, 3).map((it) => it.offsetHeight).join() === '20,20,20'");
        for (width, height) in [(1280, 800), (390, 844)] {
            tab.resize(width, height);
            if width == 390 {
                tab.find("button", "Console").click();
            }
            for dark in [false, true] {
                tab.prefer(dark, true);
                tab.screenshot(&format!("script-{width}-{}", if dark { "dark" } else { "light" }));
            }
            tab.wait_for_script("document.documentElement.scrollWidth <= innerWidth");
        }
        tab.assert_accessible();
    });
}

#[test]
fn uploaded_files_are_stored_and_a_script_is_suggested_at_the_prompt() {
    let drop = r#"const dataTransfer = new DataTransfer();
        const utf16 = Uint16Array.from('\ufeff"Grüße " + (Import-Csv vms.csv).Name', (it) => it.charCodeAt(0));
        for (const [name, bytes] of [["Jo's list.ps1", utf16], ['vms.csv', 'Name\nSQL9'], ['a.exe', 'MZ\x01\x02']])
            dataTransfer.items.add(new File([bytes], name));
        document.querySelector('.console').dispatchEvent(new DragEvent('drop', { bubbles: true, dataTransfer }))"#;
    let choose = "const chosen = new DataTransfer(), input = document.querySelector('.console-tools input');
        chosen.items.add(new File(['1'], 'one.ps1'));
        input.files = chosen.files;
        input.dispatchEvent(new Event('change', { bubbles: true }))";
    in_browser(|tab| {
        open_lab(tab);
        tab.script(drop, &[]);
        tab.wait_for_script(&format!(r#"{INPUT}.value === "& '.\\Jo''s list.ps1'""#));
        tab.press(&[Key::Enter]);
        tab.wait_for_text("Grüße SQL9");
        tab.wait_for_text("a.exe cannot be read");
        assert_eq!(texts(tab, ".made"), "", "what was opened is not offered back");
        tab.script(choose, &[]);
        tab.wait_for_script(&format!(r"{INPUT}.value === '.\\one.ps1'"));
    });
}

#[test]
fn prompt_handles_continuation_completion_and_questions_and_survives_a_reload() {
    let input_is = |tab: &Tab, text: &str| tab.wait_for_script(&format!("{INPUT}.value === {text:?}"));
    in_browser(|tab| {
        open_lab(tab);
        answer(tab, "'kept' > a.txt");
        type_line(tab, "function f {");
        tab.type_text("Get-Content a.txt }");
        tab.press(&[Key::Enter]);
        tab.type_text("Get-Cl | ft");
        tab.script(&format!("{INPUT}.setSelectionRange(6, 6)"), &[]);
        tab.press(&[Key::Tab]);
        tab.type_text("usterQu");
        tab.wait_until("the list has narrowed", |tab| texts(tab, ".offers .mono") == "Get-ClusterQuorum");
        tab.press(&[Key::Enter]);
        tab.type_text("!");
        input_is(tab, "Get-ClusterQuorum! | ft");

        enter(
            tab,
            "Write-Host (Read-Host Word -MaskInput).Length -ForegroundColor Green; while ($true) { sleep 1 }",
        );
        tab.css("#console-input[type=password]");
        tab.type_text("hush!");
        tab.press(&[Key::Enter]);
        tab.wait_until("it is green", |tab| texts(tab, ".line-output .ink-2") == "5");
        tab.press_with(Key::Control, 'c');
        tab.wait_for_text("The command was cancelled");
        tab.wait_for_script(
            "!(JSON.stringify([localStorage, sessionStorage]) + document.body.textContent).includes('hush!')",
        );

        tab.reload();
        tab.css("#console-input").click();
        tab.press(&[Key::Up, Key::Up, Key::Up]);
        input_is(tab, "'The' + 'End'");
        assert_eq!(answer(tab, "f"), "kept");
    });
}

#[test]
fn a_dropped_script_asks_for_its_parameters_and_the_editor_marks_its_errors_and_gaps() {
    const SCRIPT: &str = "param([Parameter(Mandatory)][string]$Name, [ValidateSet('a', 'b')]$Mode = 'b')\r\n\
        \"$Name $Mode $env:COMPUTERNAME\"\r\ntry { Add-Type x } catch { }\r\n1 / 0";
    let drop = "const dataTransfer = new DataTransfer();
        dataTransfer.items.add(new File([arguments[0]], 'try.ps1'));
        document.querySelector('.console').dispatchEvent(new DragEvent('drop', { bubbles: true, dataTransfer }))";
    let marks = |tab: &Tab| [".code-numbers .has-gap", ".code-numbers .has-error"].map(|it| texts(tab, it));
    in_browser(|tab| {
        open_lab(tab);
        tab.script(drop, &[SCRIPT.into()]);
        tab.css("dialog[open] option[value=HV2]").click();
        tab.css("#parameter-0").click();
        tab.type_text("<b>$x");
        tab.assert_accessible();
        tab.press(&[Key::Enter]);
        tab.wait_for_text("<b>$x b HV2");
        tab.css(".gaps");
        tab.wait_until("both are marked", |tab| marks(tab) == ["3", "4"]);
        tab.assert_accessible();

        tab.css(".line-error button").click();
        tab.css("#editor-text:focus");
        tab.press(&[Key::Enter, Key::F8]);
        tab.wait_until("the selection has its true line", |tab| marks(tab) == ["", "5"]);
        tab.type_text(")");
        tab.wait_for_text("Line 5. Error: Unexpected token");
        tab.press(&[Key::Escape, Key::Tab]);
        tab.css("#editor-text:not(:focus)");

        tab.reload();
        tab.find("button", "Editor").click();
        tab.wait_for_script("document.querySelector('#editor-text:focus')?.value.endsWith(')1 / 0')");

        tab.press_with(Key::Control, 'a');
        tab.type_text("6 * 7");
        assert_eq!(answer(tab, r".\try.ps1"), "42", "the prompt runs what the editor shows");
    });
}

#[test]
fn a_sample_script_loads_into_the_prompt_while_offline() {
    in_browser_with(Setup::complete(), |tab| {
        wait_until_cached(tab);
        open_lab(tab);
        tab.site.go_offline();
        tab.css("option[value='s1-two-node-csv.ps1']").click();
        tab.wait_for_script(&format!("{INPUT}.value.includes('New-Cluster')"));
        tab.screenshot("script-sample");
    });
}

#[test]
fn an_endless_loop_shows_its_output_and_is_cancelled() {
    // With a fast clock the slices are short, so that Cancel comes long before the limit of steps.
    let hurry = "const now = performance.now.bind(performance); performance.now = () => now() * 100";
    in_browser(|tab| {
        open_lab(tab);
        tab.script(hurry, &[]);
        for script in ["6 * 7; while ($true) {}", "$i = 0; while ($true) { if (++$i -eq 42) { $i } }"] {
            type_line(tab, "cls");
            enter(tab, script);
            tab.wait_until("its output is shown", |tab| texts(tab, ".line-output") == "42");
            tab.find("button", "Cancel").click();
            tab.wait_for_text("The command was cancelled");
        }
        assert_eq!(answer(tab, "1 + 1"), "2");
    });
}

/// The goal is one second, and `cargo xtask bench` follows it.  `--nocapture` shows the time in the page.
#[test]
#[expect(clippy::print_stdout)]
fn a_million_loop_iterations_are_within_the_limits() {
    in_browser(|tab| {
        open_lab(tab);
        answer(tab, "1");
        for (script, sum) in [
            ("$s=0; for($i=0;$i -lt 1000000;$i++){$s+=$i}; $s", "499999500000"),
            ("$s=0; foreach($i in 1..1000000){$s+=$i}; $s", "500000500000"),
        ] {
            let before = tab.metric("ThreadTime");
            assert_eq!(answer(tab, script), sum);
            let seconds = tab.metric("ThreadTime") - before;
            println!("{seconds:.2} s: {script}");
        }
    });
}

/// Each browser has its own stack size. This module's name makes its tests run in Firefox too.
mod every_browser {
    use super::{answer, in_browser, open_lab};

    #[test]
    fn infinite_recursion_is_stopped() {
        let nested = |count, inside| format!("iex '{}{inside}{}'", "(".repeat(count), ")".repeat(count));
        let bodies = [
            "f",
            "1 | % { f }",
            "Invoke-Command { f }",
            "param($a = (f))",
            "echo (echo (echo (echo (echo (echo (f))))))",
            "1 | select @{ e = { f } }",
            &nested(30, "f"),
            &format!("$null = {}; f", nested(100, "1")),
        ];
        in_browser(|tab| {
            open_lab(tab);
            for body in bodies {
                let said = answer(tab, &format!("function f {{ {body} }}; f"));
                assert!(said.contains("call depth overflow"), "{body}: {said}");
            }
            let said = answer(tab, &format!("function f {{ {} }}; f", nested(101, "f")));
            assert!(said.contains("are nested more deeply than this console supports"), "{said}");
        });
    }
}

#[test]
fn a_long_sentence_wraps_in_the_console() {
    in_browser(|tab| {
        open_lab(tab);
        enter(tab, "Write-Host ('word ' * 100)");
        tab.wait_for_script("document.querySelector('.line-output')?.offsetHeight >= 60");
    });
}
