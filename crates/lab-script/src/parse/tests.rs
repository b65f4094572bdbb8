//! Every text either parses or gets an error with a location, in linear time and on a small stack.

use super::*;
use crate::dotnet::next_random;
use crate::lex::STEPS;

/// Without the cmdlets, which take a minute to compile.
fn parse_script(source: &str) -> Result<ScriptBlock, ErrorRecord> {
    parse_with_commands(source, &[], &|_| false)
}

const SCRIPT: &str = r#"using namespace System.Text
[CmdletBinding()] param([Parameter(Mandatory, Position = 0)][string[]]$Name = 'é', $b = 1.5e-3)
[Flags()] enum E { A = 1; B }
class C : D { hidden static [int]$n = 1; C($x) : base($x) { } [int] M() { return 0x1F } }
function global:Get-It($a) { begin { } process { $_ } end { trap [Exception] { continue } } }
:outer foreach ($i in 1..3) { for (;;) { do { break outer } until ($i++ –gt 1KB) } }
switch -Regex ($a) { '^a' { 1 } { $_ } { 2 } default { 3 } }
try { .\a.ps1 /fq -x:1, 2 @b 2>&1 | % { “a$b $($c[0].d("e"))`n” } >> f } catch [A], [B] { } finally { }
[ValidateRange(1, 5)][int]$x = ${a b}?.c ?? [math]::Max(1, 2) ? @{ a = @(1) } : -not $? <# c #>
if ($a) { & $b && c } elseif (1) { } else { @"
$env:TEMP
"@ }"#;

/// Constructs that can be nested around a statement.
const WRAPPERS: &[(&str, &str)] = &[
    ("(", ")"),
    ("{", "}"),
    ("@(", ")"),
    ("\"$(", ")\""),
    ("@{a=", "}"),
    ("a $(", ")b"),
    ("a | b -c:{", "}"),
    ("a > b\"$(", ")\""),
    ("if (1) {", "}"),
    ("if (", ") {}"),
    ("switch (1) { 1 {", "}}"),
    ("switch (", ") {}"),
    ("try {} catch {", "}"),
    ("function f {", "}"),
    ("function f { process {", "}}"),
    ("class C { M() {", "}}"),
    ("{param($a=", ")}"),
    ("{[A(", ")]$a}"),
    ("[A(b=", ")]$a"),
    ("$a.b(", ")"),
    ("$a[", "]"),
    ("$a.(", ")"),
    ("$a=", ""),
    ("!", ""),
    ("[int]", ""),
    ("1 ? 1 : ", ""),
    ("return ", ""),
    ("1 + (", ")"),
    ("(", ")..1 -f 1 * 1 + 1 ?? 1 -eq 1 -bor 1 -or 1"),
];

/// Checks the place of the error, and gives the number of steps.
fn work(text: &str) -> usize {
    STEPS.set(0);
    match parse_script(text) {
        Ok(script) => _ = first_change(&script, &|_| false),
        Err(error) => {
            let span = error.span.unwrap();
            assert!(span.line > 0 && span.column > 0, "{text}");
            assert!(text.get(span.start as usize..span.end as usize).is_some(), "{text}");
        }
    }
    assert!(STEPS.get() <= 400 * (text.len() + 1), "{} steps for {text}", STEPS.get());
    STEPS.get()
}

#[test]
fn truncated_or_shuffled_script_parses_or_reports_an_error_position() {
    parse_script(SCRIPT).unwrap();
    let chars: Vec<char> = format!("{SCRIPT}\nPS> \r\n>> \u{a0}\u{feff}🐺`").chars().collect();
    let mut state = 1;
    let mut below = |end: usize| (next_random(&mut state) % end as u64) as usize;
    for (at, _) in SCRIPT.char_indices() {
        work(&SCRIPT[..at]);
        work(&SCRIPT[at..]);
    }
    for _ in 0..5_000 {
        let text: String = (0..6).flat_map(|_| chars[below(chars.len())..].iter().take(below(20))).collect();
        work(&text);
    }
}

#[test]
fn parsing_work_is_linear_in_script_length() {
    let shapes = [
        ("PS> @(\n", ">> 1\n"),
        ("", "PS> a\nb\n"),
        ("", "PS> (\n"),
        ("PS> a\n", "Get-A <#\n"),
        ("1", "+1"),
        ("a", " $b-c"),
        ("$a", ".b"),
        ("if (1) {}", "\n"),
        ("", "[A()]"),
        ("@'\n", "a\n"),
        ("", "1;"),
        ("", "using namespace a\n"),
    ];
    for (head, unit) in shapes {
        let of = |count| work(&format!("{head}{}", unit.repeat(count)));
        assert!(of(1_000) * 10 <= of(500) * 21, "{head}{unit}");
    }
}

#[test]
fn nesting_up_to_the_limit_parses_within_the_browser_stack() {
    let check = || {
        for (open, close) in WRAPPERS {
            let nested = |depth| format!("{}1{}", open.repeat(depth), close.repeat(depth));
            let brackets = open.matches(['(', '{', '[']).count() - open.matches([')', '}', ']']).count();
            // Some wrappers open and close a bracket inside the last level.
            assert!(parse_script(&nested(99 / brackets.max(1))).is_ok(), "{open}");
            assert_eq!(parse_script(&nested(5_000)).unwrap_err().id, "NestingTooDeep", "{open}");
            for depth in [24, 32, 48, 96] {
                work(&nested(depth));
            }
        }
    };
    std::thread::Builder::new().stack_size(1 << 20).spawn(check).unwrap().join().unwrap();
}

#[test]
fn only_incomplete_script_asks_for_more_input() {
    for text in [
        "1 +",
        "a |\n",
        "a &&",
        "$a =",
        "if (1)",
        "try { }\n",
        "do { }",
        "@'\na",
        "'a",
        "<#",
        "a `",
        "1,",
        "$a.b(",
    ] {
        assert!(parse_script(text).unwrap_err().wants_more(), "{text}");
    }
    for text in ["1 + )", "}", "a >", "[int", "@' a", "1 2", "(}"] {
        assert!(!parse_script(text).unwrap_err().wants_more(), "{text}");
    }
}

#[test]
fn state_changing_commands_are_detected_in_any_language_construct() {
    let changes = |text| first_change(&parse_script(text).unwrap(), &|name| name == "Stop-It").is_some();
    for text in [
        "$a.b = 1",
        "$a[0]++",
        "$a, $b.c = 1",
        "& $a",
        "\"$(Stop-It)\"",
        "param($a = (Stop-It))",
        "if (0) { function Stop-It {} }; Stop-It",
    ] {
        assert!(changes(text), "{text}");
    }
    for text in ["[int]$a = Get-It", "& { $a++ }", "function Stop-It {}; Stop-It"] {
        assert!(!changes(text), "{text}");
    }
}

#[test]
fn brackets_nest_at_most_100_deep() {
    for (open, close) in [("(", ")"), ("@(", ")"), ("& {", "}"), ("\"$(", ")\""), ("if (1) {", "}")] {
        let nested = |depth| parse_script(&format!("{}1{}", open.repeat(depth), close.repeat(depth)));
        assert!(nested(100).is_ok(), "{open}");
        assert_eq!(nested(101).unwrap_err().id, "NestingTooDeep", "{open}");
    }
}
