//! Every script that is shipped with the page runs to its end, and an independent PowerShell parser accepts
//! it. The cmdlet reference is generated here; `UPDATE_EXPECT=1` rewrites it.

use std::fs;
use std::path::Path;

use lab_session::Session;
use lab_shell::cmdlet::{self, AnyCmdlet};
use lab_shell::{Item, Shell, help};

use crate::support::{Console, empty_lab};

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
fn shipped_scripts_are_accepted_by_another_parser() {
    let mut parser = tree_sitter::Parser::new();
    parser.set_language(&tree_sitter_powershell::LANGUAGE.into()).expect("the grammar fits the library");
    for (name, text) in scripts() {
        // PowerShell ignores case, but this grammar knows `1gb` and not `1GB`.
        let tree = parser.parse(text.to_lowercase(), None).expect("no time limit is set");
        assert!(!tree.root_node().has_error(), "{name}\n{}", tree.root_node().to_sexp());
    }
}

#[test]
fn cmdlet_reference_matches_the_help() {
    let page = expect_test::expect_file!["../../../../docs/cmdlets.md"];
    let mut text = page.data().split_once("\n## ").expect("the modules follow an introduction").0.to_owned();
    let mut all = cmdlet::all().to_vec();
    all.sort_by_key(|it| (heading(it).to_lowercase(), it.noun(), it.name));
    for module in all.chunk_by(|a, b| heading(a) == heading(b)) {
        text += &format!("\n## {}\n\n", heading(module[0]));
        text.extend(module.iter().map(|it| entry(it)));
    }
    page.assert_eq(&text);
}

fn heading(it: &AnyCmdlet) -> &'static str {
    match cmdlet::module_of(it.name) {
        _ if it.noun().starts_with("Lab") => "The lab",
        module if module.is_empty() || module.starts_with("Microsoft.PowerShell") => "PowerShell and Windows",
        module => module,
    }
}

fn entry(it: &AnyCmdlet) -> String {
    let aliases = if it.aliases.is_empty() { String::new() } else { format!(" ({})", it.aliases.join(", ")) };
    let params = it.signature.iter().map(|param| format!("-{}: {}", param.name, param.about)).collect();
    let parts =
        [vec![help::syntax(it)], params, help::examples(it)].into_iter().filter(|lines| !lines.is_empty());
    let text = parts.map(|lines| lines.join("\n")).collect::<Vec<_>>().join("\n\n");
    let (name, synopsis) = (it.name, lab_text::html::escape(it.synopsis));
    let summary = format!("<summary><b>{name}</b>{aliases} {synopsis}</summary>");
    let notes: String =
        it.notes.iter().map(|note| ["<p>", &lab_text::html::escape(note), "</p>\n\n"].concat()).collect();
    format!("<details id=\"{name}\">{summary}\n\n{notes}```text\n{text}\n```\n</details>\n")
}

#[test]
fn the_classroom_script_of_the_manual_builds_a_file_server() {
    let (_, section) =
        include_str!("../../../../docs/console.md").split_once("id=\"classroom\"").expect("it is there");
    let script =
        section.split("```").nth(1).and_then(|it| it.strip_prefix("powershell")).expect("it has a script");
    let question = "(Get-ClusterGroup FILES).State; (Get-ClusterNetwork).Role; (Get-Cluster).Domain";
    assert_eq!(Console::after(script).run(question), ["Online", "ClusterAndClient", "school.example"]);
}
