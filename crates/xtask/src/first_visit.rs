//! The files that a first visit fetches until lesson 1 takes an answer, or until a figure plays.
//!
//! `cargo xtask size` weighs them, and `tests/browser/shipped/opening.rs` proves that no other is needed.

/// Nothing waits for these files, but the browser fetches them at once, so they are weighed too.
pub const ALSO_FETCHED: [&str; 3] =
    ["fonts/red-hat-text-400.woff2", "fonts/red-hat-text-600.woff2", "icon.svg"];
/// The name of lesson 1.
pub const FIRST_LESSON: &str = "moving-a-vm";
/// In the program's folder: the folder of the course's openings.
pub const OPENINGS: &str = "openings";
/// In the program's folder: the code that the part `opening` shares with other parts.
pub const OPENING_BUNDLE: &str = "opening_chunks.wasm";
/// The same for the part `figures`.
pub const FIGURE_BUNDLE: &str = "figure_chunks.wasm";

/// The paths of the files inside the site, sorted. `page` is its `index.html`.
pub fn lesson_files(page: &str) -> Vec<String> {
    required_files(
        page,
        &["lab-sheet", "later-sheet", "/split_opening.wasm", OPENING_BUNDLE],
        Some(FIRST_LESSON),
    )
}

pub fn figure_files(page: &str) -> Vec<String> {
    required_files(
        page,
        &["lab-sheet", "later-sheet", "figures-sheet", "/split_figures.wasm", FIGURE_BUNDLE],
        None,
    )
}

/// The first load, the later files whose tags contain one of the words, and the opening of the lesson.
fn required_files(page: &str, words: &[&str], lesson: Option<&str>) -> Vec<String> {
    let is_tag = |line: &&str| ["<link", "<script", "<meta"].iter().any(|it| line.starts_with(it));
    let is_needed = |tag: &&str| !tag.contains("data-later") || words.iter().any(|word| tag.contains(word));
    let mut files = vec!["index.html".to_owned()];
    for tag in page.lines().filter(is_tag).filter(is_needed) {
        for path in tag.split("=\"./").skip(1).filter_map(|rest| rest.split('"').next()) {
            let opening = || lesson.map(|name| format!("{path}{name}.txt"));
            files.extend(if path.ends_with('/') { opening() } else { Some(path.to_owned()) });
        }
    }
    files.sort();
    files.dedup();
    files
}
