//! The tables behind the model card, which tests write.

use std::path::Path;
use std::sync::{Mutex, PoisonError};

const PAGES: [&str; 2] = ["measurements.md", "stored-settings.md"];

/// With `UPDATE_EXPECT=1`, several tests rewrite the same file.
static FILE: Mutex<()> = Mutex::new(());

pub(crate) fn check_block(name: &str, block: &str) {
    let _lock = FILE.lock().unwrap_or_else(PoisonError::into_inner);
    let (begin, end) = (format!("<!-- generated: {name} -->\n"), "<!-- end -->\n");
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../docs/reference");
    let mut pages = PAGES.into_iter().map(|page| expect_test::expect_file![folder.join(page)]);
    let page = pages.find(|page| page.data().contains(&begin)).expect("a page has the block");
    let text = page.data();
    let (before, rest) = text.split_once(&begin).expect("the generated block begins");
    let (_, after) = rest.split_once(end).expect("the generated block ends");
    page.assert_eq(&format!("{before}{begin}\n{block}\n{end}{after}"));
}

pub(crate) fn table<const N: usize>(head: [&str; N], rows: impl Iterator<Item = [String; N]>) -> String {
    let rows: Vec<_> = rows.map(|row| format!("| {} |\n", row.join(" | "))).collect();
    format!("| {} |\n|{}\n{}", head.join(" | "), "---|".repeat(N), rows.concat())
}
