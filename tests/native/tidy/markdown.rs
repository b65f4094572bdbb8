//! The links in Markdown files, the paths that they name, and the product's links into the manual all lead somewhere.

use std::path::{Path, PathBuf};

use super::source::{Source, root, text_files};

/// How a link's target begins, and the character that ends it.
const LINKS: [(&str, char); 4] = [("](", ')'), (" href=\"", '"'), (" src=\"", '"'), (" srcset=\"", '"')];

/// The anchors of a Markdown or HTML file: its `id` attributes, and in Markdown its headings too.
pub(crate) fn anchors(file: &Source) -> Vec<String> {
    let mut anchors = Vec::new();
    for (_, line) in outside_code_blocks(file) {
        anchors.extend(texts_between(&without_code(line), " id=\"", '"').map(str::to_owned));
        if file.path.ends_with(".md") && line.starts_with('#') {
            anchors.push(slug(line.trim_start_matches('#').trim()));
        }
    }
    anchors
}

/// The anchor that GitHub gives a heading.
fn slug(heading: &str) -> String {
    let text: String = heading.split(['<', '>']).step_by(2).collect();
    let kept = text.chars().filter(|c| c.is_alphanumeric() || matches!(c, ' ' | '-' | '_'));
    kept.collect::<String>().to_lowercase().replace(' ', "-")
}

fn outside_code_blocks(file: &Source) -> impl Iterator<Item = (usize, &str)> {
    let mut is_code = false;
    file.lines().filter(move |(_, line)| {
        let is_fence = line.trim_start().starts_with("```");
        is_code ^= is_fence;
        !is_code && !is_fence
    })
}

fn without_code(line: &str) -> String {
    line.split('`').step_by(2).collect()
}

fn texts_between<'a>(text: &'a str, start: &'a str, end: char) -> impl Iterator<Item = &'a str> {
    text.split(start).skip(1).filter_map(move |rest| Some(rest.split_once(end)?.0))
}

/// The targets of a file's relative links, with their line numbers.
fn relative_links(file: &Source) -> Vec<(usize, String)> {
    let mut links = Vec::new();
    for (number, line) in outside_code_blocks(file) {
        let line = without_code(line);
        let targets = LINKS.iter().flat_map(|(start, end)| texts_between(&line, start, *end));
        // A title can follow the address.
        let targets = targets.filter_map(|target| target.split_whitespace().next());
        links
            .extend(targets.filter(|target| !target.contains(':')).map(|target| (number, target.to_owned())));
    }
    links
}

/// The full path of a file that exists, without `..` in it.
fn existing_path(path: impl AsRef<Path>) -> Option<PathBuf> {
    root().join(path).canonicalize().ok()
}

fn link_resolves(from: &str, target: &str, files: &[Source]) -> bool {
    let (path, anchor) = target.split_once('#').unwrap_or((target, ""));
    let path = if path.is_empty() { from.into() } else { Path::new(from).with_file_name(path) };
    let Some(path) = existing_path(path) else { return false };
    let is_target =
        |file: &&Source| path.ends_with(&file.path) && existing_path(&file.path).as_ref() == Some(&path);
    anchor.is_empty()
        || files.iter().find(is_target).is_some_and(|file| anchors(file).contains(&anchor.into()))
}

#[test]
fn every_relative_link_in_the_documents_resolves() {
    let files = text_files();
    let (mut count, mut broken) = (0, Vec::new());
    for file in files.iter().filter(|file| file.path.ends_with(".md")) {
        let links = relative_links(file);
        count += links.len();
        let unresolved = links.iter().filter(|(_, target)| !link_resolves(&file.path, target, &files));
        broken.extend(unresolved.map(|(line, target)| format!("{}:{line}: {target}", file.path)));
    }
    assert!(count > 50, "only {count} links were found");
    assert!(broken.is_empty(), "these links lead nowhere: {broken:#?}");
}

#[test]
fn every_manual_link_in_the_product_resolves() {
    let files = text_files();
    let is_product = |file: &&Source| !file.path.contains("test") && !file.path.starts_with("crates/xtask/");
    let (mut count, mut broken) = (0, Vec::new());
    for file in files.iter().filter(is_product) {
        // Code completes an address that ends in `#{}`.
        let addresses =
            texts_between(&file.text, "\"docs/", '"').map(|address| address.trim_end_matches("#{}"));
        // The build writes that list.
        for address in addresses.filter(|address| *address != "offline.txt") {
            count += 1;
            let source =
                format!("docs/{}", address.replace(".html", ".md").replace("docs.css", "theme/docs.css"));
            if !link_resolves("README.md", &source, &files) {
                broken.push(format!("{}: {address}", file.path));
            }
        }
    }
    assert!(count > 20, "only {count} addresses were found");
    assert!(broken.is_empty(), "the manual lacks these: {broken:#?}");
}

/// The path in a piece of inline code, up to the folder before a placeholder such as `<name>`.
fn source_path(code: &str) -> Option<&str> {
    const BUILT: [&str; 4] = ["target/", "dist/", ".tools/", "site/"];
    const ENDINGS: [&str; 5] = [".rs", ".toml", ".js", ".mjs", ".css"];
    let path = match code.split_once('<') {
        Some((start, _)) => &start[..=start.rfind('/')?],
        None => code,
    };
    let is_path = path.contains('/') || ENDINGS.iter().any(|ending| path.ends_with(ending));
    let is_plain = path.chars().all(|c| c.is_ascii_alphanumeric() || "/._-".contains(c));
    (is_path && is_plain && !BUILT.iter().any(|folder| path.starts_with(folder))).then_some(path)
}

/// A page may leave out the beginning of a path, as in `fault/mod.rs`.
fn is_in_repository(path: &str, files: &[Source]) -> bool {
    let end = format!("/{}", path.trim_end_matches('/'));
    let folder = format!("{end}/");
    ["", "crates"].iter().any(|start| root().join(start).join(path).exists())
        || files.iter().any(|file| file.path.ends_with(&end) || file.path.contains(&folder))
}

#[test]
fn every_source_path_in_the_documents_exists() {
    let files = text_files();
    let is_document =
        |path: &str| path.ends_with(".md") && (path.starts_with("docs/") || !path.contains('/'));
    let (mut count, mut missing) = (0, Vec::new());
    for file in files.iter().filter(|file| is_document(&file.path)) {
        // The manual and the facts also name media types and other projects, so only full paths count there.
        let may_shorten = file.path.starts_with("docs/contributing/") || !file.path.contains('/');
        let is_ours = |path: &&str| {
            may_shorten || ["crates/", "docs/", "tests/"].iter().any(|top| path.starts_with(top))
        };
        for (number, line) in outside_code_blocks(file) {
            for path in line.split('`').skip(1).step_by(2).filter_map(source_path).filter(is_ours) {
                count += 1;
                if !is_in_repository(path, &files) {
                    missing.push(format!("{}:{number}: {path}", file.path));
                }
            }
        }
    }
    assert!(count > 100, "only {count} paths were found");
    assert!(missing.is_empty(), "these were moved or removed: {missing:#?}");
}

#[test]
fn source_paths_are_distinguished_from_other_code_spans() {
    let code =
        ["fault/mod.rs", "lib.rs", "fault/<name>.rs", "target/e2e/", "--shard I/N", "World::new", "Vec<u8>"];
    let paths: Vec<_> = code.into_iter().filter_map(source_path).collect();
    assert_eq!(paths, ["fault/mod.rs", "lib.rs", "fault/"]);
}

#[test]
fn links_are_found_outside_code_only() {
    let text = "[a](a.md#x \"title\") [b](https://example.org) `[c](c.md)`\n```\n[d](d.md)\n```\n<img src=\"e.webp\">";
    let links = relative_links(&Source { path: "a.md".into(), text: text.into() });
    assert_eq!(links, [(1, "a.md#x".into()), (5, "e.webp".into())]);
}

#[test]
fn headings_and_ids_are_anchors() {
    let text = "## <a id=\"3\"></a>3. The `two` commands, again\n```\n# a comment\n```\n`<a id=\"r13\">`";
    assert_eq!(
        anchors(&Source { path: "a.md".into(), text: text.into() }),
        ["3", "3-the-two-commands-again"]
    );
}

#[test]
fn a_missing_file_or_anchor_does_not_resolve() {
    let files = [Source { path: "README.md".into(), text: "## First steps".into() }];
    assert!(link_resolves("README.md", "#first-steps", &files));
    assert!(link_resolves("docs/index.md", "../README.md#first-steps", &files));
    assert!(link_resolves("README.md", "docs/", &files));
    assert!(!link_resolves("README.md", "#last-steps", &files));
    assert!(!link_resolves("docs/index.md", "LICENSE-MIT", &files));
}
