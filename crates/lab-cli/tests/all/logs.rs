//! `import` as a log viewer.

use crate::folder::Folder;

fn with_logs(test: &str) -> Folder {
    let folder = Folder::new(test);
    let oak = "2026/03/02-04:00:00.000 ERR   [RCM] rcm::RcmResource::HandleFailure: (SHOP)
        2026/03/20-04:00:02.000 WARN  [NETWORK] Lost connection to node ELM";
    let elm = "2026/03/20-04:00:01.000 ERR   [FAN] rotor 1 wobbles
        2026/03/20-04:00:03.000 ERR   [FAN] rotor 2 wobbles";
    folder.write("logs/OAK_cluster.log", oak);
    folder.write("logs/ELM_cluster.log", elm);
    folder
}

#[test]
fn the_import_command_lists_incidents_and_selects_one_by_number() {
    let folder = with_logs("incidents");
    let worst = folder.prints("import logs");
    for words in [
        "1. Node lost",
        "2. Role failed",
        "Likely: ELM left the cluster",
        "E| ELM",
        "2 x ERR   [FAN] rotor 1",
    ] {
        assert!(worst.contains(words), "{words} in {worst}");
    }
    assert!(folder.prints("import logs --incident 2").contains("Likely: SHOP failed"));
    let json = folder.prints("import logs --incident 2 --json");
    assert!(json.contains(r#""kind": "role-failed""#) && json.contains(r#""count": 2"#));
    folder.assert_refuses("import logs --incident 3", 1, "the files hold 2");
}

#[test]
fn the_lines_option_merges_and_filters_the_logs_of_all_nodes() {
    let folder = with_logs("lines");
    let nodes = |options: &str| {
        let lines = folder.prints(&format!("import logs {options}"));
        lines.lines().filter_map(|line| line.split_whitespace().nth(1)).collect::<Vec<_>>().join(" ")
    };
    assert_eq!(nodes("--lines"), "OAK ELM OAK ELM");
    assert_eq!(nodes("--lines --incident 1"), "ELM OAK ELM");
    assert_eq!(nodes("--search -ROTOR"), "OAK OAK");
    assert_eq!(nodes("--node oak --level error"), "OAK");
    folder.assert_refuses("import logs --node ASH", 1, "--node takes ELM, OAK");
    folder.assert_refuses("import logs --lines --json", 2, "printed as text");
}
