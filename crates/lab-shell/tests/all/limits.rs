//! Scripts that are cut off or built to reach a limit: no panic, no hang, no overflow of a one-MiB stack.
//! Mutated scripts are tested in `lab-fuzz`.

use std::collections::BTreeSet;
use std::fs;
use std::path::PathBuf;

use lab_shell::Shell;

use crate::support::empty_lab;

/// A quarter of the page's stack, for a margin.
const STACK_BYTES: usize = 1 << 20;

fn corpus() -> Vec<String> {
    let folder = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("../lab-script/tests/lang");
    let mut files: Vec<PathBuf> = fs::read_dir(folder)
        .expect("tests/lang exists")
        .map(|entry| entry.expect("it can be read").path())
        .collect();
    files.sort();
    let texts = files.iter().map(|file| fs::read_to_string(file).expect("a case file is text"));
    let cases: Vec<String> =
        texts.flat_map(|text| text.split("\n\n").map(str::to_string).collect::<Vec<_>>()).collect();
    let scripts = cases.iter().filter_map(|case| case.split("\n----").next()).map(str::to_string);
    scripts
        .chain(lab_shell::cmdlet::all().iter().flat_map(|c| c.examples).map(|e| e.script.to_string()))
        .collect()
}

fn try_out(script: &str, cursor: usize) {
    let mut shell = Shell::new();
    shell.set_step_limit(20_000);
    shell.set_width(2 + cursor % 100);
    let outcome = shell.run(script, &mut empty_lab());
    if let Some(span) = outcome.error.as_ref().and_then(|error| error.span) {
        assert!(span.start <= span.end && span.end as usize <= script.len(), "{span:?} in {script:?}");
    }
    outcome.lines();
    let completion = shell.complete(script, cursor, &empty_lab());
    assert!(script.get(completion.span.clone()).is_some(), "{:?} in {script:?}", completion.span);
}

fn in_small_stack(work: impl FnOnce() + Send + 'static) {
    let thread =
        std::thread::Builder::new().stack_size(STACK_BYTES).spawn(work).expect("a thread can be started");
    thread.join().expect("the work ends without a panic");
}

#[test]
fn every_prefix_of_every_script_parses_without_panic() {
    in_small_stack(|| {
        // Many scripts begin alike.
        let (corpus, mut prefixes) = (corpus(), BTreeSet::new());
        for script in &corpus {
            // Building a lab for every character would take most of the time.
            let script = script
                .split_once('\n')
                .filter(|(first, _)| first.starts_with("Use-LabPreset"))
                .map_or(&**script, |(_, rest)| rest);
            // After its first two letters, the rest of a word is cut the same way wherever the cut is.
            let is_inside_word =
                |at: usize| at >= 2 && script.as_bytes()[at - 2..=at].iter().all(u8::is_ascii_alphabetic);
            let cuts = script.char_indices().map(|(at, _)| at).filter(|at| !is_inside_word(*at));
            prefixes.extend(cuts.map(|at| &script[..at]));
        }
        lab_effort::sample(prefixes, 25).for_each(|prefix| try_out(prefix, prefix.len()));
    });
}

#[test]
fn deep_nesting_ends_in_an_error_and_not_in_an_overflow() {
    in_small_stack(|| {
        let deep = |open: &str, middle: &str, close: &str| {
            format!("{}{middle}{}", open.repeat(5_000), close.repeat(5_000))
        };
        let shapes = [
            deep("(", "1", ")"),
            deep("@(", "1", ")"),
            deep("$(", "1", ")"),
            deep("{", "1", "}"),
            deep("@{a=", "1", "}"),
            deep("if (1) {", "1", "}"),
            deep("1 | % {", "1", "}"),
            deep("\"$(", "1", ")\""),
            deep("!", "1", ""),
            deep("-", "1", ""),
            deep(",", "1", ""),
            deep("$x[", "1", "]"),
            deep("$x.(", "1", ")"),
            deep("$x = ", "1", ""),
            deep("1 + (", "1", ")"),
            deep("1 -eq 1 -and 1 + 2 * (", "1", ")"),
            deep("echo (", "1", ")"),
            deep("echo @{a=", "1", "}"),
            deep("return ", "1", ""),
            deep("-not ", "1", ""),
            deep("[int]", "1", ""),
            deep("foreach ($i in ", "1", ") {}"),
        ];
        for script in shapes {
            let outcome = Shell::new().run(&script, &mut empty_lab());
            assert!(outcome.error.is_some(), "{}", &script[..30]);
        }
    });
}

#[test]
fn deepest_allowed_recursion_fits_the_stack() {
    in_small_stack(|| {
        let inner = format!("{}1 | % $b{}", "(".repeat(20), ")".repeat(20));
        let outcome = Shell::new().run(&format!("$b = {{ {inner} }}; 1 | % $b"), &mut empty_lab());
        let id = outcome.error.map(|error| error.id.into_owned());
        assert_eq!(id.as_deref(), Some("CallDepthOverflow"));
    });
}

#[test]
fn values_nested_by_a_loop_end_in_an_error_and_not_in_an_overflow() {
    in_small_stack(|| {
        for script in [
            "$x = 1; while ($true) { $x = @{ a = $x } }",
            "$x = 1; while ($true) { $x = @($x, $x) }",
            "$x = @(1); while ($true) { $x = ,$x }",
            "$x = @{}; while ($true) { $x.a = $x }",
            "$x = 1; while ($true) { $x = [pscustomobject]@{ a = $x; b = $x } }",
            "$x = 1; while ($true) { $x = $x | group }",
            "$x = 1; while ($true) { $x = [pscustomobject]@{ a = $x } | select a, * }",
        ] {
            let mut shell = Shell::new();
            shell.set_step_limit(500_000);
            let outcome = shell.run(script, &mut empty_lab());
            let category = outcome.error.map(|error| error.category.to_string());
            assert_eq!(category.as_deref(), Some("LimitsExceeded"), "{script}");
        }
    });
}

#[test]
fn formatting_shared_values_stays_bounded() {
    let build = "$x = 'wide text'; foreach ($i in 1..18) { $x = [pscustomobject]@{ a = $x; b = $x } };";
    for show in [
        "$x | ConvertTo-Json -Depth 100 -Compress",
        "$x",
        "$x | fl",
        "\"$x\"",
        "$x | Out-String",
        "$x | ConvertTo-Csv",
    ] {
        let outcome = Shell::new().run(&format!("{build} {show}"), &mut empty_lab());
        let size: usize = outcome.lines().iter().map(String::len).sum();
        assert!(size < 2 << 20, "{show}: {size} bytes");
    }
}

#[test]
fn repeated_doubling_of_strings_and_arrays_is_stopped() {
    for script in [
        "$x = 'x'; while ($true) { $x += $x }",
        "$x = 1, 2; while ($true) { $x += $x }",
        "$x = 'x'; while ($true) { $x = \"$x$x\" }",
        "$x = 'xxxx'; while ($true) { $x = $x -replace 'x', 'xx' }",
        "$x = 'xxxx'; while ($true) { $x = '{0}{0}' -f $x }",
        "$x = 1..9; while ($true) { $x = $x * 2 }",
        "$x = 'x' * 1000000; $l = @($x) * 5000; \"$l\"",
        "$x = 'x' * 1000000; $l = @($x) * 5000; $l",
        "$x = 'x' * 1000000; 1..5000 | % { @{ a = $x } }",
        "$x = 'x' * 1000000; 1..5000 | % { [pscustomobject]@{ a = $x } } | ConvertTo-Csv",
        "$x = 'x' * 1000000; 1..5000 | % { [pscustomobject]@{ a = $x } } | Out-String",
        "$x = 'x' * 1000000; 1..5000 | % { [pscustomobject]@{ a = $x } } | fl",
        "$x = 'x' * 1000000; 1..5000 | % { [pscustomobject]@{ a = $x } } | ft",
        "$x = 'x' * 1000000; 1..5000 | % { $x } | group",
        "$x = 'x' * 1000000; 1..5000 | % { $x } | sort",
        "$x = 'x' * 1000000; 1..5000 | % { $x } | select -Unique",
        "$x = 'x' * 1000000; (1..5000 | % { $x }) -join ''",
        "$x = 'xA' * 30000; while ($true) { $y = $x -csplit '.*[^A-Z]|[A-Z]' }",
        "$x = 1..9; while ($true) { $x = $x[0..8 + 0..8] + $x }",
    ] {
        let outcome = Shell::new().run(script, &mut empty_lab());
        let category = outcome.error.map(|error| error.category.to_string());
        assert_eq!(category.as_deref(), Some("LimitsExceeded"), "{script}");
    }
}
