//! Every cmdlet's examples print their stated output, and an independent PowerShell parser accepts them.

use std::collections::BTreeSet;
use std::rc::Rc;

use lab_script::cmdlet::{Body, Cmdlet, Invocation};
use lab_script::eval::Task;
use lab_shell::cmdlet::{AnyCmdlet, all};
use lab_shell::ticket::{NamedCause, Ticket};
use lab_shell::{Item, Shell};

use crate::mirror::round_trip::assert_is_written_in_an_empty_lab;
use crate::support::empty_lab;

/// Some cmdlets work only during an incident.
fn shell_with_ticket() -> Shell {
    let cause = |name: &str| NamedCause { name: name.into(), title: String::new() };
    let ticket = Ticket {
        text: "Incident 7, opened Thu 02:34: Monitoring: HV2 is down".into(),
        causes: vec![cause("cluster-port"), cause("quarantine")],
        targets: vec!["HV2".into()],
        hints: vec!["First find out whether the host is alive.".into()],
        ..Ticket::default()
    };
    let mut shell = Shell::new();
    shell.set_ticket(Some(Rc::new(ticket.into())));
    shell
}

#[test]
fn examples_print_their_expected_output() {
    let mut differences = Vec::new();
    for cmdlet in all() {
        let works =
            cmdlet.examples.iter().any(|it| !it.output.contains("ERROR") || cmdlet.name == "Write-Error");
        assert!(works, "{} has no example that works", cmdlet.name);
        for example in cmdlet.examples {
            let mut lab = empty_lab();
            let output = shell_with_ticket().run(example.script, &mut lab).lines().join("\n");
            lab.journal().iter().for_each(|entry| assert_is_written_in_an_empty_lab(&entry.command));
            let export = lab_shell::scenario::write_checked(&lab);
            differences.extend(export.contains("Write-Warning").then_some(export));
            if output != example.output {
                differences.push(format!(
                    "{}\n---- expected\n{}\n---- got\n{output}\n",
                    example.script, example.output
                ));
            }
        }
    }
    assert!(differences.is_empty(), "{}", differences.join("\n"));
}

/// The body of another cmdlet.
struct Borrowed(&'static AnyCmdlet);

impl Body for Borrowed {
    fn start<'r>(&'r self, run: Invocation<'r>) -> Task<'r> {
        self.0.run.start(run)
    }

    fn is_vital(&self) -> bool {
        self.0.run.is_vital()
    }

    fn takes_unknown_parameters(&self) -> bool {
        self.0.run.takes_unknown_parameters()
    }
}

/// The same cmdlet under a name that means nothing. Its real name becomes an alias.
fn renamed(cmdlet: &'static AnyCmdlet) -> &'static AnyCmdlet {
    let &Cmdlet {
        name,
        aliases,
        synopsis,
        notes,
        signature,
        input,
        changes,
        confirms,
        origin,
        traits,
        examples,
        ..
    } = cmdlet;
    let (name, aliases) = ("Any-Name", [aliases, &[name]].concat().leak());
    let run = Borrowed(cmdlet);
    Box::leak(Box::new(Cmdlet {
        name,
        aliases,
        synopsis,
        notes,
        signature,
        input,
        changes,
        confirms,
        origin,
        traits,
        examples,
        run,
    }))
}

#[test]
fn renaming_a_cmdlet_does_not_change_its_behaviour() {
    let others: &[_] = all().iter().copied().map(renamed).collect::<Vec<_>>().leak();
    // Output is left out, because help and errors print the name.
    let effects = |cmdlets, script| {
        let mut session = empty_lab();
        let items = Shell::with_cmdlets(cmdlets).run(script, &mut session).items;
        let errors: Vec<_> = items
            .into_iter()
            .filter_map(
                |item| if let Item::Error(error) = item { Some((error.id, error.ends)) } else { None },
            )
            .collect();
        (lab_shell::scenario::write(&session), errors)
    };
    let needs = [
        "Use-LabPreset -NoSuch",
        "Write-Output -NoSuch",
        "Use-LabPreset two-node-csv -Era 2008R2\nGet-Service -ComputerName SQL1",
        "Use-LabPreset two-node-csv -Era 2008R2\nGet-VM -ComputerName SQL1",
    ];
    let examples = all().iter().filter(|cmdlet| cmdlet.changes).flat_map(|cmdlet| cmdlet.examples);
    for script in examples.map(|example| example.script).chain(needs) {
        assert_eq!(effects(others, script), effects(all(), script), "{script}");
    }
}

#[test]
fn cmdlet_examples_parse_with_tree_sitter() {
    let mut parser = tree_sitter::Parser::new();
    parser.set_language(&tree_sitter_powershell::LANGUAGE.into()).expect("the grammar fits the library");
    for example in all().iter().flat_map(|cmdlet| cmdlet.examples) {
        let tree = parser.parse(example.script, None).expect("no time limit is set");
        assert!(!tree.root_node().has_error(), "{}\n{}", example.script, tree.root_node().to_sexp());
    }
}

#[test]
fn cmdlet_names_are_unique_sorted_and_in_verb_noun_form() {
    let names: Vec<&str> = all().iter().map(|cmdlet| cmdlet.name).collect();
    let mut sorted = names.clone();
    sorted.sort_unstable();
    assert_eq!(names, sorted);
    let mut words = BTreeSet::new();
    for cmdlet in all() {
        let is_program = cmdlet.name.ends_with(".exe")
            || matches!(cmdlet.name, "chcp.com" | "mkdir" | "Pause" | "ImportSystemModules");
        assert!(is_program || !cmdlet.verb().is_empty() && !cmdlet.noun().is_empty(), "{}", cmdlet.name);
        for word in cmdlet.aliases.iter().chain([&cmdlet.name]) {
            assert!(words.insert(word.to_ascii_lowercase()), "{word} is taken twice");
        }
    }
}

#[test]
fn every_cmdlet_has_a_consistent_parameter_signature() {
    for cmdlet in all() {
        check_signature(cmdlet);
    }
}

fn check_signature(cmdlet: &AnyCmdlet) {
    let mut names = BTreeSet::new();
    let mut places: Vec<u8> = Vec::new();
    for param in cmdlet.signature {
        for word in param.aliases.iter().chain([&param.name]) {
            assert!(names.insert(word.to_ascii_lowercase()), "{} -{word} is taken twice", cmdlet.name);
        }
        assert!(param.about.ends_with('.'), "{} -{}: a full sentence", cmdlet.name, param.name);
        places.extend(param.position);
    }
    places.sort_unstable();
    let expected: Vec<u8> = (0..places.len() as u8).collect();
    assert_eq!(places, expected, "{}: places count from 0 without gaps", cmdlet.name);
    assert!(cmdlet.synopsis.ends_with('.'), "{}: a full sentence", cmdlet.name);
}

#[test]
fn scripts_that_the_shell_accepts_also_parse_with_tree_sitter() {
    let mut parser = tree_sitter::Parser::new();
    parser.set_language(&tree_sitter_powershell::LANGUAGE.into()).expect("the grammar fits the library");
    let folder = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../lab-script/tests/lang");
    let mut compared = 0;
    for file in std::fs::read_dir(folder).expect("tests/lang exists") {
        let path = file.expect("it can be read").path();
        // The other parser knows no curly quotes, and no prompts of transcripts.
        if !path.to_string_lossy().contains("basic-") || path.ends_with("basic-pasted.txt") {
            continue;
        }
        let text = std::fs::read_to_string(path).expect("a case file is text");
        let scripts = text.split("\n\n").filter_map(|case| case.split("\n----").next());
        // A `|` that starts a line is PowerShell 7, which the other parser does not know.
        for script in scripts.filter(|script| !script.trim().is_empty() && !script.contains("\n|")) {
            // PowerShell reads these two, and only fails when it runs them.
            if Shell::new().start(script).is_ok()
                && !script.contains("==")
                && !script.contains("elseif ($true)")
            {
                let tree = parser.parse(script, None).expect("no time limit is set");
                assert!(!tree.root_node().has_error(), "{script}");
                compared += 1;
            }
        }
    }
    assert!(compared > 100, "only {compared} scripts were compared");
}
