//! Every script that is shipped with the page runs to its end, and an independent PowerShell parser accepts
//! it.

use std::fs;
use std::path::Path;

use lab_session::Session;
use lab_shell::{Item, Shell};

use crate::support::empty_lab;

/// The scripts by name.
fn scripts() -> Vec<(String, String)> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../docs/scripts");
    let files = fs::read_dir(folder).expect("the folder of scripts is there");
    let paths = files.map(|file| file.expect("it can be read").path());
    let scripts = paths.filter(|path| path.extension().is_some_and(|ending| ending == "ps1"));
    scripts
        .map(|path| (path.display().to_string(), fs::read_to_string(&path).expect("a script is text")))
        .collect()
}

/// The lab that a script's help names.
fn lab_for(script: &str) -> (Shell, Session) {
    let (mut shell, mut session) = (Shell::new(), empty_lab());
    let setup = script.lines().find_map(|line| line.trim().strip_prefix("Lab: ")).unwrap_or_default();
    assert_eq!(shell.run(setup, &mut session).error, None);
    (shell, session)
}

#[test]
fn shipped_scripts_run_without_an_error_and_keep_every_invariant() {
    let scripts = scripts();
    assert!(!scripts.is_empty());
    for (name, text) in scripts {
        let (mut shell, mut session) = lab_for(&text);
        let outcome = shell.run(&text, &mut session);
        let wrong: Vec<String> = outcome
            .items
            .iter()
            .filter(|item| matches!(item, Item::Error(_) | Item::Warning(_)))
            .flat_map(Item::lines)
            .collect();
        assert!(wrong.is_empty(), "{name}\n{}", wrong.join("\n"));
        for invariant in lab_world::invariant::ALL {
            assert_eq!((invariant.check)(session.world()), Ok(()), "{name}: {}", invariant.name);
        }
    }
}

#[test]
fn shipped_scripts_start_with_a_description() {
    for (name, text) in scripts() {
        assert!(text.starts_with("# ") || text.starts_with("<#\n.SYNOPSIS"), "{name}");
    }
}

#[test]
fn shipped_scripts_parse_with_tree_sitter() {
    let mut parser = tree_sitter::Parser::new();
    parser.set_language(&tree_sitter_powershell::LANGUAGE.into()).expect("the grammar fits the library");
    for (name, text) in scripts() {
        // PowerShell ignores case, but this grammar knows `1gb` and not `1GB`.
        let tree = parser.parse(text.to_lowercase(), None).expect("no time limit is set");
        assert!(!tree.root_node().has_error(), "{name}\n{}", tree.root_node().to_sexp());
    }
}
