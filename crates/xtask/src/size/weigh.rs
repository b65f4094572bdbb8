//! Measures the site's files and decides which of them belong to a first visit.

use std::fmt;
use std::fs;
use std::path::{Path, PathBuf};

/// When a file is fetched.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Group {
    /// index.html and the files that the lab needs to start.
    FirstLoad,
    /// The page shows system fonts until these arrive.
    Fonts,
    /// Guides and their pictures, opened by a click.
    Docs,
    /// Everything else: icons, pictures, the service worker.
    Later,
}

/// One file of the site.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Weighed {
    /// Path inside the site.
    pub(super) name: String,
    pub(super) group: Group,
    pub(super) bytes: Bytes,
}

/// The size of a file, raw and in both compressed forms.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Bytes {
    pub(super) raw: u64,
    pub(super) gzip: u64,
    pub(super) brotli: u64,
}

impl Bytes {
    pub(super) fn add(&mut self, other: &Bytes) {
        self.raw += other.raw;
        self.gzip += other.gzip;
        self.brotli += other.brotli;
    }
}

/// The build puts a compressed copy next to each file that compression makes smaller.
pub(super) fn weigh(dist: &Path, page: &str) -> Vec<Weighed> {
    let mut files = Vec::new();
    collect_files(dist, &mut files);
    files.retain(|file| file.extension().is_none_or(|ending| ending != "br" && ending != "gz"));
    files.sort();
    let weighed = files.iter().filter_map(|file| {
        let name = file.strip_prefix(dist).ok()?.to_string_lossy().replace('\\', "/");
        let raw = file.metadata().ok()?.len();
        let [gzip, brotli] = ["gz", "br"]
            .map(|ending| file.with_added_extension(ending).metadata().map_or(raw, |it| it.len()));
        Some(Weighed { group: download_group(&name, page), name, bytes: Bytes { raw, gzip, brotli } })
    });
    weighed.collect()
}

fn collect_files(folder: &Path, into: &mut Vec<PathBuf>) {
    for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
        let path = entry.path();
        if path.is_dir() { collect_files(&path, into) } else { into.push(path) }
    }
}

/// The first load is the code and styles that the page names, plus the snippets that its glue code imports. Files
/// that the page marks for later do not count.
fn download_group(name: &str, page: &str) -> Group {
    if page.contains(&format!("data-later=\"./{name}\"")) {
        return Group::Later;
    }
    let is_code = [".js", ".mjs", ".css", ".wasm"].iter().any(|ending| name.ends_with(ending));
    let is_named = page.contains(&format!("/{name}")) || page.contains(&format!("\"{name}"));
    if name == "index.html" || name.starts_with("snippets/") || (is_code && is_named) {
        Group::FirstLoad
    } else if [".woff2", ".woff"].iter().any(|ending| name.ends_with(ending)) {
        Group::Fonts
    } else if name.starts_with("docs/") {
        Group::Docs
    } else {
        Group::Later
    }
}

impl fmt::Display for Group {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Group::FirstLoad => "whole first load",
            Group::Fonts => "fonts",
            Group::Docs => "docs",
            Group::Later => "fetched later or never",
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_code_that_the_page_names_is_in_the_first_load() {
        let page = r#"<link href="./style-1.css"><script src="boot.js" data-wasm="./lab_bg.wasm"
                      data-later="./lab-console-1.wasm"></script>
                      <a href="docs/guide.html"></a><link rel="icon" href="icon.svg">"#;
        let check = |name: &str, expected: Group| assert_eq!(download_group(name, page), expected, "{name}");
        check("index.html", Group::FirstLoad);
        check("style-1.css", Group::FirstLoad);
        check("boot.js", Group::FirstLoad);
        check("lab_bg.wasm", Group::FirstLoad);
        check("lab-console-1.wasm", Group::Later);
        check("snippets/x/inline0.js", Group::FirstLoad);
        check("style.css", Group::Later);
        check("icon.svg", Group::Later);
        check("fonts/text.woff2", Group::Fonts);
        check("docs/guide.html", Group::Docs);
    }
}
