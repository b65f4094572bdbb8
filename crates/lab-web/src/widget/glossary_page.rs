//! Generates the manual's glossary from that of the page. `UPDATE_EXPECT=1` rewrites it.

use super::glossary::{self, Term};
use super::vmware;

fn table(heading: &str, terms: impl Iterator<Item = &'static Term>, anchor_prefix: &str) -> String {
    let row = |Term { word, definition }: &Term| {
        let anchor = word.to_lowercase().replace(|letter: char| !letter.is_alphanumeric(), "-");
        format!("| <a id=\"{anchor_prefix}{anchor}\"></a>{word} | {definition} |\n")
    };
    format!("\n## {heading}\n\n| Term | Meaning |\n|---|---|\n{}", terms.map(row).collect::<String>())
}

#[test]
fn the_manual_has_the_same_glossary_as_the_page() {
    let page = expect_test::expect_file!["../../../../docs/reference/glossary.md"];
    let text = page.data();
    let (introduction, _) = text.split_once("\n## ").expect("the tables follow an introduction");
    let ours = table("Cluster terms", glossary::by_word(), "");
    let theirs = table("Coming from VMware", vmware::ALL.iter().map(|it| &it.term), "vmware-");
    page.assert_eq(&format!("{introduction}{ours}{theirs}"));
}
