//! Scripts with what they print, in `tests/lang/*.txt`; `UPDATE_EXPECT=1` rewrites them.
//!
//! A case is a script, `----`, the output, a blank line. Output with blank lines in it stands between
//! `----` twice and `----` twice. Each file runs in one console, so variables live on to the next case.

use std::fs;
use std::path::PathBuf;
use std::rc::Rc;

use lab_script::cmdlet::built_in;
use lab_script::parse::parse_script;
use lab_script::{Category, Interpreter, IsOver, NoHost, Outcome};

#[test]
fn examples_print_their_documented_output() {
    for cmdlet in built_in() {
        assert!(!cmdlet.examples.is_empty(), "{} has no example", cmdlet.name);
        for example in cmdlet.examples {
            let said = Interpreter::new(NoHost, built_in()).run(example.script).lines().join("\n");
            assert_eq!(said, example.output, "{}", example.script);
        }
    }
}

#[test]
fn scripts_print_their_expected_output() {
    on_deep_stack(|| {
        for file in files() {
            let text = fs::read_to_string(&file).expect("a case file is text");
            let mut shell = Interpreter::new(NoHost, built_in());
            let run = |script: String| shown(&script, &shell.run(&script).lines().join("\n"));
            expect_test::expect_file![file]
                .assert_eq(&scripts(&text).into_iter().map(run).collect::<String>());
        }
    });
}

#[test]
fn suspending_a_script_does_not_change_its_output() {
    on_deep_stack(|| {
        let always: IsOver = Rc::new(|| true);
        for file in files() {
            let [mut straight, suspended] = [(); 2].map(|()| Interpreter::new(NoHost, built_in()));
            for text in scripts(&fs::read_to_string(file).expect("a case file is text")) {
                let Ok(script) = parse_script(&text) else { continue };
                let (mut run, mut said) = (suspended.start(script), Vec::new());
                while !run.is_done() {
                    said.extend(run.advance(&always));
                }
                assert_eq!(Outcome::of(said).lines(), straight.run(&text).lines(), "{text}");
            }
        }
    });
}

#[test]
fn runaway_scripts_end_at_a_limit() {
    on_deep_stack(|| {
        for script in [
            "$a = @(1); while (1) { $a += $a }",
            "$a = 1; while (1) { $a = , $a }",
            "$s = 'x'; while (1) { $s += $s }",
            "$s = 'x' * 1MB; while (1) { $n = $s.Length }",
            "while (1) { Write-Host ('x' * 1000) }",
            "while (1) { [pscustomobject]@{ A = 1 } }",
            "while (1) { try { throw 1 } catch { } finally { } }",
            "while (1) { 1 / 0 }",
            "while (1) { foreach ($a in $b, 1) { $b = $foreach } }",
            "$l = [Collections.ArrayList]@(); $l.Add($l); $l.Add($l); $l.Name",
            "$h = @{}; $h.a = $h; $h.b = $h; $h | ConvertTo-Json -Depth 100",
            "class C { [string] ToString() { return '' + $this } }; '' + [C]::new()",
            "class D { [D]$Next = 'x'; D($text) { } }; [D]'x'",
            "$code = 'iex $code'; iex $code",
            "$deep = { 1 | % $deep }; 1 | % $deep",
        ] {
            let mut shell = Interpreter::new(NoHost, built_in());
            shell.set_step_limit(100_000);
            let items = shell.run(script).items;
            assert_eq!(
                items.last().and_then(|item| item.mistake()).map(|error| error.category),
                Some(Category::LimitsExceeded),
                "{script}"
            );
        }
    });
}

fn files() -> Vec<PathBuf> {
    let folder = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("tests/lang");
    let mut files: Vec<PathBuf> = fs::read_dir(&folder)
        .expect("tests/lang exists")
        .map(|entry| entry.expect("it can be read").path())
        .collect();
    files.sort();
    assert!(!files.is_empty());
    files
}

fn shown(script: &str, output: &str) -> String {
    if output.lines().any(|line| line.trim().is_empty()) {
        format!("{script}\n----\n----\n{output}\n----\n----\n\n")
    } else if output.is_empty() {
        format!("{script}\n----\n\n")
    } else {
        format!("{script}\n----\n{output}\n\n")
    }
}

/// The scripts of a case file, without their outputs.
fn scripts(text: &str) -> Vec<String> {
    let mut lines = text.lines().peekable();
    let mut scripts = Vec::new();
    while lines.peek().is_some() {
        while lines.next_if(|line| line.is_empty()).is_some() {}
        let script: Vec<&str> = std::iter::from_fn(|| lines.next_if(|line| *line != "----")).collect();
        if lines.next().is_none() {
            assert!(script.is_empty(), "a script without ----: {script:?}");
            break;
        }
        let double = lines.next_if(|line| *line == "----").is_some();
        let end = if double { "----" } else { "" };
        lines.find(|line| *line == end);
        if double {
            assert_eq!(lines.next(), Some("----"), "output with blank lines ends with ---- twice");
        }
        scripts.push(script.join("\n"));
    }
    scripts
}

/// Unoptimised code needs 4 MB to reach the limit of depth.
fn on_deep_stack(test: fn()) {
    let thread = std::thread::Builder::new().stack_size(8 << 20).spawn(test);
    thread.expect("a thread can be started").join().expect("the test passes");
}

#[test]
fn saved_definitions_restore_functions_and_run_nothing_else() {
    let new = || Interpreter::new(NoHost, built_in());
    let (mut first, mut second) = (new(), new());
    first
        .run("function Add($a, $b = 2) { $a + $b }; 'noise'; filter Twice { $_ * 2 }; $function:One = { 1 }");
    let script = first.function_definitions().join("\n") + "\nAdd (One) | Twice";
    assert_eq!(second.run(&script).lines(), ["6"]);
}
