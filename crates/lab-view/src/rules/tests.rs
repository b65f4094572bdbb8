use std::fs;
use std::path::{Path, PathBuf};

use super::citation::words;
use super::*;

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

fn collect_sources(folder: &Path, found: &mut Vec<PathBuf>) {
    for entry in fs::read_dir(folder).expect("it is a folder").flatten() {
        let path = entry.path();
        if path.is_dir() {
            collect_sources(&path, found);
        } else if path.extension().is_some_and(|ending| ending == "rs") {
            found.push(path);
        }
    }
}

/// The citations in the sources: string literals that begin with one.
fn citations() -> Vec<String> {
    let mut files = Vec::new();
    for room in [
        "lab-world/src",
        "lab-view/src",
        "lab-shell/src",
        "lab-cluster/src",
        "lab-spaces/src",
        "lab-replica/src",
    ] {
        collect_sources(&root().join("crates").join(room), &mut files);
    }
    let is_row = |text: &str| {
        let (course, number) = text.split_at_checked(3).unwrap_or_default();
        matches!(course, "S0-" | "S1-" | "S2-" | "S3-") && number.starts_with(|c: char| c.is_ascii_digit())
    };
    let mut all = Vec::new();
    for file in files.iter().filter(|file| !file.to_string_lossy().contains("lab-view/src/rules")) {
        let text = fs::read_to_string(file).expect("sources are text");
        let code = text.lines().filter(|line| !line.trim_start().starts_with("//"));
        for literal in
            code.flat_map(|line| line.split('"').skip(1).step_by(2).map(str::to_owned).collect::<Vec<_>>())
        {
            if literal.starts_with("facts: ") || is_row(&literal) {
                all.push(literal);
            }
        }
    }
    all
}

/// Counts the sections, numbered rules and course rows in a citation.
fn count_rule_references(citation: &str) -> usize {
    let numbered =
        |word: &str, sign: char| word.strip_prefix(sign).is_some_and(|rest| rest.parse::<u32>().is_ok());
    let number = |word: &str| word.strip_prefix('R')?.parse::<usize>().ok();
    let row = |word: &str| word.len() == 5 && word.starts_with('S') && word.as_bytes()[2] == b'-';
    let has_letters = ["s2d", "networks", "replication"].iter().any(|topic| citation.contains(topic));
    let is_lettered = |word: &str| has_letters && "ABCDFHJKMPSTVX".chars().any(|sign| numbered(word, sign));
    let marks = words(citation).map(|word| match word.split_once('–') {
        Some((first, last)) => number(last).zip(number(first)).map_or(0, |(last, first)| last - first + 1),
        None => usize::from(numbered(word, '§') || numbered(word, 'R') || is_lettered(word) || row(word)),
    });
    marks.sum()
}

#[test]
fn every_cited_rule_has_its_sentence_and_its_source() {
    let all = citations();
    assert!(all.len() > 100, "the sources cite rules: {}", all.len());
    let without = |citation: &String| {
        let found = cited(citation);
        found.is_empty()
            || found.len() != count_rule_references(citation)
            || anchor(citation) != anchor(found[0].cite)
    };
    let wrong: Vec<&String> = all.iter().filter(|citation| without(citation)).collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
    for rule in ALL {
        assert!(rule.says.ends_with('.') && !rule.source.is_empty(), "{rule:?}");
    }
}

#[test]
fn a_citation_names_its_rules_in_order() {
    let names = |citation| cited(citation).iter().map(|rule| rule.cite).collect::<Vec<_>>();
    assert_eq!(
        names("facts: migration §1, stages 2 and 3; S1-21, S1-22"),
        ["migration §1", "S1-21", "S1-22"]
    );
    let range = ["quorum R2", "quorum R3", "quorum R4", "quorum R5", "quorum R6", "quorum R7"];
    assert_eq!(names("facts: quorum R2–R7"), range);
    assert_eq!(names("facts: membership §2; events §3"), ["membership §2", "events §3"]);
    assert_eq!(names("the lab"), [""; 0]);
    assert_eq!(
        (anchor("facts: quorum R5, R6"), anchor("S1-25 — a crash")),
        ("quorum-r5".into(), "s1-25".into())
    );
    assert_eq!(anchor("facts: quorum R2–R7"), "quorum-r2");
}

/// The headings of the page of rules, each with the beginnings of the citations below it.
const SECTIONS: [(&str, &[&str]); 12] = [
    ("Quorum", &["quorum"]),
    ("Membership and events", &["membership", "events"]),
    ("Migration", &["migration"]),
    ("Storage", &["storage", "space", "letters"]),
    ("Storage Spaces Direct", &["s2d"]),
    ("Converged networks", &["networks"]),
    ("Replication", &["replication"]),
    ("Roles", &["roles", "sites"]),
    ("Virtual machines", &["memory", "hyper-v", "guest-clusters"]),
    ("Operation", &["validation", "directory", "changes", "updating", "upgrade", "powershell"]),
    ("CloudStack", &["cloudstack"]),
    ("Steps of the courses", &["S"]),
];

#[test]
fn rules_page_matches_the_table() {
    let page = expect_test::expect_file!["../../../../docs/rules.md"];
    let mut text = page.data().split_once("\n## ").expect("the rules follow an introduction").0.to_owned();
    for (heading, topics) in SECTIONS {
        text += &format!("\n## {heading}\n\n| Rule | What it says | Where it comes from |\n|---|---|---|\n");
        for rule in ALL.iter().filter(|rule| topics.iter().any(|topic| rule.cite.starts_with(topic))) {
            let (id, name) = (anchor(rule.cite), rule.cite.replace('§', "section "));
            text += &format!("| <a id=\"{id}\"></a>{name} | {} | {} |\n", rule.says, rule.source);
        }
    }
    assert_eq!(text.matches("| <a id=").count(), ALL.len(), "every rule is in one of SECTIONS");
    page.assert_eq(&text);
}
