//! Every promised console feature exists, or has a stated reason why not.

use lab_session::{Session, Start};
use lab_shell::bind::signature::REMOTE;
use lab_shell::cmdlet::{self, AnyCmdlet};
use lab_shell::{Shell, Value, absent};
use lab_world::preset::Preset;

const LIST: &str = include_str!("../../console.txt");

/// The minimum number of lines of each kind. Without it, a list that fails to load would pass every test.
const TITLES: usize = 18;
const OBJECTS: usize = 15;
const CONSTRUCTS: usize = 35;

/// The lab in which the listed scripts run.
const BEFORE: &str = "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2012R2 -Seed 1\nNew-LabRole VM1 -Node N1 | Out-Null\nEnter-PSSession N1";

fn lines_of_kind(kind: &str) -> impl Iterator<Item = &'static str> {
    LIST.lines().filter_map(move |line| line.strip_prefix(kind)?.strip_prefix(' '))
}

/// Runs a script in the list's lab, and returns its values and messages.
fn run(script: &str) -> (Vec<Value>, Vec<String>) {
    let mut session = Session::new(Start { preset: Preset::Empty, seed: 1 });
    let mut shell = Shell::new();
    shell.run(BEFORE, &mut session);
    let outcome = shell.run(script, &mut session);
    (outcome.values(), outcome.lines())
}

fn has_parameter(cmdlet: &AnyCmdlet, name: &str) -> bool {
    let is = |word: &str| word.eq_ignore_ascii_case(name);
    let is_remote = cmdlet.signature.iter().any(|param| param.name == "ComputerName");
    let mut all = cmdlet.signature.iter().chain(REMOTE.iter().filter(|_| is_remote));
    all.any(|param| is(param.name) || param.aliases.iter().any(|alias| is(alias)))
}

#[test]
fn every_lab_cmdlet_is_timed() {
    let lines = include_str!("../../src/bin/waits/labs.txt").lines();
    let timed: Vec<&str> = lines.filter_map(|line| line.split(' ').next()).collect();
    let own = cmdlet::all().iter().map(|it| it.name).filter(|name| cmdlet::module_of(name) == "Wolfpack");
    // These touch only the ticket of an incident, so the size of the lab does not matter.
    let of_ticket = ["Get-LabCause", "Get-LabHint", "Get-LabTicket", "Set-LabDiagnosis"];
    let missing: Vec<&str> = own.filter(|name| !timed.contains(name) && !of_ticket.contains(name)).collect();
    assert!(missing.is_empty(), "add these to tests/src/bin/waits/labs.txt: {missing:?}");
}

#[test]
fn every_promised_cmdlet_and_parameter_exists() {
    let mut wrong = Vec::new();
    let mut cmdlets = 0;
    for line in LIST.lines().filter(|line| line.starts_with(char::is_alphabetic)) {
        let (name, params) = split_cmdlet_line(line);
        let Some(cmdlet) = find_cmdlet(name) else {
            wrong.push(format!("there is no {name}"));
            continue;
        };
        cmdlets += 1;
        let missing = params.iter().filter(|param| !has_parameter(cmdlet, param));
        wrong.extend(missing.map(|param| format!("{name} has no -{param}")));
    }
    assert!(wrong.is_empty() && cmdlets > 90, "{cmdlets} cmdlets\n{}", wrong.join("\n"));
}

fn find_cmdlet(name: &str) -> Option<&'static &'static AnyCmdlet> {
    cmdlet::all().iter().find(|cmdlet| cmdlet.name == name || cmdlet.aliases.contains(&name))
}

/// A cmdlet and some of its parameters.
fn split_cmdlet_line(line: &str) -> (&str, Vec<&str>) {
    let mut words = line.split(' ');
    let name = words.next().expect("a line begins with a name");
    (name, words.map(|word| word.trim_start_matches('-')).collect())
}

#[test]
fn the_console_explains_each_missing_windows_feature() {
    let mut wrong = Vec::new();
    for line in lines_of_kind("!") {
        match line.rsplit_once(" | ") {
            Some((script, names)) => {
                let unsaid = names.split(", ").filter(|name| !is_explained(script, name));
                wrong.extend(unsaid.map(|name| format!("{script}: {name}")));
            }
            None => {
                let (name, params) = split_cmdlet_line(line);
                let unsaid = params.iter().filter(|param| absent::parameter(name, param).is_none());
                wrong.extend(unsaid.map(|param| format!("{name} -{param}")));
                if params.is_empty() && absent::command(name).is_none() {
                    wrong.push(name.to_owned());
                }
            }
        }
    }
    assert!(wrong.is_empty() && lines_of_kind("!").count() > 15, "{}", wrong.join("\n"));
}

/// Whether the error for a property that is not modelled gives a reason.
fn is_explained(script: &str, property: &str) -> bool {
    let (_, said) = run(&format!("({script}).{property}"));
    matches!(&said[..], [error, why, _] if error.contains("does not model") && !why.contains("Get-Member"))
}

#[test]
fn output_has_the_same_column_titles_as_windows() {
    assert!(lines_of_kind(">").count() >= TITLES);
    for line in lines_of_kind(">") {
        let (script, titles) = line.rsplit_once(" | ").expect("a script and its titles");
        let (_, mut said) = run(script);
        said.retain(|line| !line.starts_with("WARNING: Gap in the lab"));
        let ruled = |words: &str| words.split(", ").map(|word| "-".repeat(word.len())).collect::<Vec<_>>();
        let (head, rule) =
            (said.first().cloned().unwrap_or_default(), said.get(1).cloned().unwrap_or_default());
        let words: Vec<&str> = titles.split(", ").collect();
        let in_order =
            words.iter().try_fold(0, |from, word| Some(from + head[from..].find(word)? + word.len()));
        let rules: Vec<&str> = rule.split_whitespace().collect();
        assert!(in_order.is_some() && rules == ruled(titles), "{line}\n{}", said.join("\n"));
    }
}

#[test]
fn objects_have_the_same_properties_as_on_windows() {
    assert!(lines_of_kind(".").count() >= OBJECTS);
    let mut wrong = Vec::new();
    for line in lines_of_kind(".") {
        let (script, names) = line.rsplit_once(" | ").expect("a script and its properties");
        let (values, said) = run(script);
        let Some(Value::Object(first)) = values.first() else { panic!("{line}\n{}", said.join("\n")) };
        let has = |name: &&str| first.borrow().properties().iter().any(|property| *property.name == **name);
        let odd = names.split(", ").filter(|name| !has(name));
        wrong.extend(odd.map(|name| format!("{script}: {name}")));
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn language_constructs_give_the_listed_results() {
    assert!(lines_of_kind("?").count() >= CONSTRUCTS);
    for script in lines_of_kind("?") {
        let (values, said) = run(&script.replace("; $true", "\n$true"));
        let last = values.last().map(ToString::to_string);
        let is_clean = !said.iter().any(|line| line.starts_with("ERROR: "));
        assert!(last.as_deref() == Some("True") && is_clean, "{script}\n{}", said.join("\n"));
    }
}
