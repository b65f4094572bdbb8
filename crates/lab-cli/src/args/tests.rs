use super::*;

fn parsed(line: &str) -> Result<Command, String> {
    let words = line.split_whitespace().map(OsString::from).collect();
    parse(words).map(|call| call.command).map_err(|error| error.to_string())
}

fn script(line: &str) -> (script::Order, Task) {
    match parsed(line) {
        Ok(Command::Script(order, task)) => (order, task),
        other => panic!("{line}: {other:?}"),
    }
}

#[test]
fn options_may_precede_or_follow_the_script_file() {
    for line in [
        "run --seed 7 a.ps1 --json",
        "run a.ps1 --seed 2 --json --json --seed=7",
        "run --json --seed 7 -- a.ps1",
    ] {
        let (order, task) = script(line);
        assert_eq!(order.source, Source::File(Input::of("a.ps1".into())), "{line}");
        assert_eq!(task, Task::Run { seed: 7, json: true }, "{line}");
    }
    assert_eq!(script("link a.ps1").1, Task::Link { seed: 1, has_real_names: false });
    assert_eq!(script("explore --pairs a.ps1").1, Task::Explore { seed: 1, pairs: true, json: false });
    assert_eq!(script("--seed 7 -c -1").0.source, Source::Commands("-1".into()));
}

#[test]
fn script_arguments_start_at_two_dashes_or_the_first_parameter() {
    for (line, arguments, json) in [
        ("run a.ps1 -- x --json -h", "x --json -h", false),
        ("run a.ps1 -Name x --json y -h", "-Name x y -h", true),
        ("--color never run --seed 2 a.ps1 -Json -c -5 -- -json", "-Json -c -5 -json", false),
    ] {
        let (order, task) = script(line);
        assert_eq!(order.arguments.join(" "), arguments);
        assert!(matches!(task, Task::Run { json: it, .. } if it == json), "{line}");
    }
}

#[test]
fn each_command_has_its_own_help_with_examples_in_80_columns() {
    let program = grammar::program();
    let names = program.get_subcommands().map(|command| command.get_name());
    for name in names.chain(["", "lesson test", "lesson list", "lesson pack"]) {
        for line in [format!("{name} --help"), format!("{name} -h"), format!("help {name}")] {
            let Ok(Command::Print(help)) = parsed(&line) else { panic!("{line}") };
            let help = anstream::adapter::strip_str(&help).to_string();
            assert!(help.lines().all(|line| line.chars().count() <= 80), "{help}");
            assert!(
                help.contains(&format!("Usage: wolfpack {name}")) && help.contains("Examples:"),
                "{help}"
            );
        }
    }
}

#[test]
fn the_open_command_distinguishes_a_link_from_a_file_name() {
    for link in ["#r1.abc~defghi", "r1.abc~defghi", "https://lab.example/#r1.abc", "#r1.abc"] {
        assert_eq!(parsed(&format!("open {link}")), Ok(Command::Open(LinkSource::Link(link.into()))));
    }
    for file in ["run.txt", "-"] {
        let input = Input::of(file.into());
        assert_eq!(parsed(&format!("open {file}")), Ok(Command::Open(LinkSource::File(input))));
    }
    assert_eq!(parsed("open"), Ok(Command::Open(LinkSource::File(Input::Standard))));
}

#[test]
fn shards_cover_every_seed_exactly_once() {
    let seeds = |words: &str| match parsed(&format!("sweep a.ps1 --seeds 3..9{words}")) {
        Ok(Command::Script(_, Task::Sweep { seeds, .. })) => seeds.each().collect::<Vec<u64>>(),
        other => panic!("{other:?}"),
    };
    assert_eq!(seeds(""), [3, 4, 5, 6, 7, 8, 9]);
    assert_eq!(seeds(" --shard 1/3"), [3, 6, 9]);
    assert_eq!(seeds(" --shard 2/3"), [4, 7]);
    assert_eq!(seeds(" --shard 3/3"), [5, 8]);
}

#[test]
fn usage_errors_name_the_bad_argument() {
    for (line, word) in [
        ("frobnicate", "frobnicate"),
        ("--frobnicate", "--frobnicate"),
        ("run a.ps1 b.ps1", "b.ps1"),
        ("run a.ps1 --seed x", "--seed"),
        ("run a.ps1 --seed", "--seed"),
        ("run -x a.ps1", "-x"),
        ("run a.ps1 -json", "--json"),
        ("run a.ps1 --jsno", "did you mean --json"),
        ("run a.ps1 --on HV1", "--preset"),
        ("run a.ps1 --color pink", "auto, always, never"),
        ("rnu a.ps1", "did you mean `wolfpack run`"),
        ("lesson lsit", "did you mean `wolfpack lesson list`"),
        ("a.ps1", "wolfpack run a.ps1"),
        ("completions cmd", "powershell"),
        ("link a.ps1 --json", "--json"),
        ("run", "name a script"),
        ("run a.ps1 --pairs", "--pairs"),
        ("explore a.ps1 --seeds 1..2", "--seeds"),
        ("sweep a.ps1", "1..100"),
        ("sweep a.ps1 --seeds 9..1", "1..100"),
        ("sweep a.ps1 --seeds 1..2 --shard 3/2", "1/4"),
        ("sweep a.ps1 --seeds 1..2 --shard 0/2", "1/4"),
        ("sweep --seeds 1..2", "name a script"),
        ("sweep a.ps1 --seeds 1..2 --for-merge --json", "give --json to `wolfpack merge`"),
        ("run a.ps1 --for-merge", "--for-merge"),
        ("merge --json", "SHARDS"),
        ("open a b", "'b'"),
        ("lesson", "lesson pack"),
        ("lesson pack a --out b", "a site"),
        ("lesson pack a --out b --site lab", "https://"),
        ("lesson pack a --out b --files scorm,pdf", "worksheet"),
        ("lesson pack a --out b --files worksheet", "a site"),
        ("lesson pack a --out b --files scorm --short c", "web site"),
        ("lesson pack a --solution-cost 2", "half"),
        ("lesson list a", "'a'"),
        ("mark a", "HANDINS"),
        ("mark a b --count first", "best, last"),
        ("mark a b --out marks.xlsx", ".csv"),
        ("", "--help"),
    ] {
        let message = parsed(line).expect_err("it is not understood");
        assert!(message.contains(word), "{line}: {message}");
    }
}
