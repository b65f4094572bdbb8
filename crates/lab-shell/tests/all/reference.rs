//! Generates the manual's cmdlet reference: an index, and a page for each module. `UPDATE_EXPECT=1` rewrites them.

use std::fs;
use std::path::Path;

use lab_shell::cmdlet::{self, AnyCmdlet};
use lab_shell::help;

const MARK: &str = "<!-- A test writes this page: UPDATE_EXPECT=1 cargo test -p lab-shell -->";

#[test]
fn the_cmdlet_reference_matches_the_help() {
    let docs = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../docs");
    let index = expect_test::expect_file![docs.join("cmdlets.md")];
    let mut text = index.data().split_once("\n## ").expect("the modules follow an introduction").0.to_owned();
    let mut all = cmdlet::all().to_vec();
    all.sort_by_key(|it| (heading(it).to_lowercase(), it.noun(), it.name));
    let modules: Vec<_> = all.chunk_by(|a, b| heading(a) == heading(b)).collect();
    for module in &modules {
        let title = heading(module[0]);
        let file = format!("cmdlets/{}.md", title.to_lowercase().replace([' ', '.'], "-"));
        let links: Vec<_> = module.iter().map(|it| format!("[{0}]({file}#{0})", it.name)).collect();
        text += &format!("\n## {title}\n\n{}\n", links.join(",\n"));
        let entries: String = module.iter().map(|it| entry(it)).collect();
        expect_test::expect_file![docs.join(file)]
            .assert_eq(&format!("# Cmdlets: {title}\n\n{MARK}\n\n{entries}"));
    }
    index.assert_eq(&text);
    let pages = fs::read_dir(docs.join("cmdlets")).expect("the folder is there").count();
    assert_eq!(pages, modules.len(), "delete the pages of modules that are gone");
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
