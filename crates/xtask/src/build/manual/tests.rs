//! Checks of the real manual, as it is built.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use super::*;

/// The folders of `docs/` whose pages all belong in the menu.
const LISTED: [&str; 5] = [".", "tutorials", "how-to", "concepts", "reference"];
/// Tests write these pages, and those in `cmdlets/`.
const GENERATED: [&str; 10] = [
    "cmdlets",
    "rules",
    "versions",
    "reference/faults",
    "reference/glossary",
    "reference/measurements",
    "reference/not-imported",
    "reference/options",
    "reference/presets",
    "reference/stored-settings",
];
const MAX_MANUAL_WORDS: usize = 22_000;
const MAX_README_WORDS: usize = 700;
/// Other steps of the build write these files of the site.
const BUILT_ELSEWHERE: [&str; 5] = ["", "LICENSES.txt", "version.txt", "wolfpack.html", "docs/manual.js"];

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

fn document(name: &str) -> String {
    read(&root().join("docs").join(name)).unwrap()
}

fn menu() -> Menu {
    Menu::parse(&document("README.md"))
}

/// Every file of the built manual by its path in the site. Pictures have no text.
fn build_manual(test: &str) -> BTreeMap<String, String> {
    let site = std::env::temp_dir().join(format!("wolfpack-{test}-{}", std::process::id()));
    write(&root(), &site).unwrap();
    let (mut files, mut waiting) = (BTreeMap::new(), vec![String::from("docs")]);
    while let Some(name) = waiting.pop() {
        if site.join(&name).is_dir() {
            waiting.extend(files_in(&site, &name).unwrap());
        } else {
            files.insert(name.clone(), read(&site.join(name)).unwrap_or_default());
        }
    }
    fs::remove_dir_all(site).unwrap();
    files
}

fn attributes<'a>(html: &'a str, name: &str) -> Vec<&'a str> {
    let (start, tags) = (format!(" {name}=\""), html.split('<').filter_map(|rest| rest.split('>').next()));
    tags.filter_map(|tag| tag.split_once(&start)?.1.split('"').next()).collect()
}

fn is_alive(from: &str, link: &str, files: &BTreeMap<String, String>) -> bool {
    let (address, anchor) = link.split_once('#').unwrap_or((link, ""));
    let mut path: Vec<_> = from.split('/').collect();
    if !address.is_empty() {
        path.pop();
        for part in address.split('?').take(1).flat_map(|it| it.split('/')) {
            if part != ".." {
                path.push(part);
            } else if path.pop().is_none() {
                return false;
            }
        }
    }
    let path = path.join("/");
    match files.get(&path) {
        Some(html) => anchor.is_empty() || html.contains(&format!(" id=\"{anchor}\"")),
        None => BUILT_ELSEWHERE.contains(&path.as_str()) || root().join("www").join(path).is_file(),
    }
}

#[test]
fn the_menu_has_every_page_of_the_manual() {
    let menu = menu();
    let files = LISTED.map(|folder| files_in(&root().join("docs"), folder).unwrap()).concat();
    let pages = files.iter().filter_map(|file| file.trim_start_matches("./").strip_suffix(".md"));
    let unlisted: Vec<_> = pages.filter(|name| *name != "README" && !menu.has(name)).collect();
    assert!(unlisted.is_empty(), "list these in docs/README.md: {unlisted:?}");
}

#[test]
fn every_link_picture_and_search_result_of_the_built_manual_exists() {
    let files = build_manual("links");
    let mut links = Vec::new();
    for (page, html) in files.iter().filter(|(name, _)| name.ends_with(".html")) {
        let targets =
            ["href", "src", "srcset", "data-index"].into_iter().flat_map(|name| attributes(html, name));
        links.extend(targets.filter(|link| !link.contains("://")).map(|link| (page.as_str(), link)));
    }
    for list in ["docs/search.txt", "docs/offline.txt"] {
        links.extend(files[list].lines().filter_map(|line| line.split('\t').next()).map(|link| (list, link)));
    }
    assert!(links.len() > 1_000, "only {} links were found", links.len());
    links.retain(|(from, link)| !is_alive(from, link, &files));
    assert!(links.is_empty(), "these lead nowhere: {links:#?}");
}

/// The search library refuses an index in which an address occurs twice.
#[test]
fn no_two_sections_of_a_page_have_the_same_anchor() {
    let files = build_manual("anchors");
    let mut seen = BTreeSet::new();
    for address in files["docs/search.txt"].lines().filter_map(|line| line.split('\t').next()) {
        assert!(seen.insert(address), "rename one of the sections at {address}");
    }
}

#[test]
fn a_missing_file_or_anchor_is_a_dead_link() {
    let files = BTreeMap::from([("docs/a.html".into(), "<h2 id=\"x\">".into())]);
    for link in ["../a.html#x", "../../#learn", "../../check.html"] {
        assert!(is_alive("docs/how-to/b.html", link, &files), "{link}");
    }
    for link in ["a.html", "../a.html#y", "../../../", "../../gone.html"] {
        assert!(!is_alive("docs/how-to/b.html", link, &files), "{link}");
    }
}

#[test]
fn every_page_of_the_menu_and_of_earlier_releases_works_offline() {
    let released = "index cmdlets command-line console converged-networks hosting import lessons model-card rules \
        storage-spaces-direct sweeps upgrading versions workshop";
    let (files, menu) = (build_manual("offline"), menu());
    for name in menu.names().filter(|name| !name.starts_with(FACTS)).chain(released.split(' ')) {
        assert!(files["docs/offline.txt"].lines().any(|file| file == format!("{name}.html")), "{name}");
    }
}

#[test]
fn manual_and_readme_stay_within_their_word_limits() {
    let menu = menu();
    let written = menu.names().filter(|name| !GENERATED.contains(name) && !name.starts_with(FACTS));
    let words: usize = written.map(|name| document(&format!("{name}.md")).split_whitespace().count()).sum();
    assert!(words <= MAX_MANUAL_WORDS, "the manual has {words} words");
    let words = document("../README.md").split_whitespace().count();
    assert!(words <= MAX_README_WORDS, "the README has {words} words");
}

#[test]
fn teaching_guide_links_to_the_current_half_day_lesson_set() {
    let link = format!("{}{}\">", page::SITE_LINK, document("scripts/half-day.set.txt").trim());
    assert!(document("how-to/teach.md").contains(&link), "{link}");
}
