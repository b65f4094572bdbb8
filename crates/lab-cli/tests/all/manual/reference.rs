//! Generates the pages on options, presets and faults.

use super::{docs, run};
use crate::folder::Folder;

const MARK: &str =
    "<!-- A test writes everything below this line: UPDATE_EXPECT=1 cargo test -p lab-cli -->\n";

/// Prints the cells of a preset's row.
const DESCRIBE_LAB: &str = r#"
    function Join-Name([string[]]$Names) {
        if ($Names.Count -gt 4) { "$($Names[0]) and $($Names.Count - 1) more" } elseif ($Names) { $Names -join ', ' } else { 'None' }
    }
    $hosts = @(Get-LabHost).Name
    $vms = $hosts | ForEach-Object { try { (Get-VM -ComputerName $_ -ErrorAction Stop).Name } catch {} } | Sort-Object
    '{0} | {1} | {2} |' -f (Join-Name $hosts), (Join-Name $vms), (Join-Name (Get-LabNetwork).Name)
"#;

fn check_page(name: &str, generated: &str) {
    let page = expect_test::expect_file![docs().join(format!("reference/{name}.md"))];
    let text = page.data();
    let (introduction, _) = text.split_once(MARK).expect("the page has the mark");
    page.assert_eq(&format!("{introduction}{MARK}{generated}"));
}

fn prints(folder: &Folder, words: &[&str]) -> String {
    let (output, status) = run(folder, words, "");
    assert_eq!(status, 0, "{words:?}: {output}");
    output
}

/// The indented lines below a heading of a help page.
fn section<'a>(help: &'a str, heading: &'a str) -> impl Iterator<Item = &'a str> {
    help.lines().skip_while(move |line| *line != heading).skip(1).take_while(|line| !line.is_empty())
}

fn describe_command(folder: &Folder, command: &[&str]) -> String {
    let help = prints(folder, &[command, &["--help"]].concat());
    let mut text = format!("\n## {}\n\n```text\n{help}```\n", [&["wolfpack"], command].concat().join(" "));
    let names = section(&help, "Commands:").filter_map(|line| line.strip_prefix("  ")?.split(' ').next());
    for name in names.filter(|name| !["", "help"].contains(name)) {
        text += &describe_command(folder, &[command, &[name]].concat());
    }
    text
}

#[test]
fn the_options_page_has_the_help_of_every_command() {
    check_page("options", &describe_command(&Folder::new("manual options"), &[]));
}

#[test]
fn the_presets_page_describes_every_preset() {
    let folder = Folder::new("manual presets");
    let help = prints(&folder, &["run", "--help"]).split_whitespace().collect::<Vec<_>>().join(" ");
    let names = help.split_once("[possible values: ").and_then(|(_, rest)| rest.split_once(']'));
    let mut text = String::from("\n## Contents\n\n| Preset | Hosts | VMs | Networks |\n|---|---|---|---|\n");
    for name in names.expect("the help lists the presets first").0.split(", ") {
        text += &format!("| `{name}` | {}", prints(&folder, &["-c", DESCRIBE_LAB, "--preset", name]));
    }
    text += "\n## Parameters\n\n| Parameter | Meaning |\n|---|---|\n";
    let help = prints(&folder, &["-c", "Get-Help Use-LabPreset -Full"]);
    let lines: Vec<_> = section(&help, "PARAMETERS").collect();
    for pair in lines.windows(2).filter(|pair| pair[0].starts_with("    -")) {
        text += &format!("| `{}` | {} |\n", pair[0].trim().replace(" | ", ", "), pair[1].trim());
    }
    check_page("presets", &text);
}

#[test]
fn the_faults_page_describes_every_fault() {
    let rows = r#"Get-LabFault | Sort-Object Name | ForEach-Object {
        '| <a id="{0}"></a>`{0}` | {1} | {2} |' -f $_.Name, $_.Strikes, $_.About }"#;
    let rows = prints(&Folder::new("manual faults"), &["-c", rows]);
    check_page("faults", &format!("\n| Fault | Target | Effect |\n|---|---|---|\n{rows}"));
}
