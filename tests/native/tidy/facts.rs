//! Every citation leads to an anchor in `docs/facts`. The README there describes the forms.

use std::collections::BTreeMap;

use super::markdown::anchors;
use super::source::{Source, text_files};

const FOLDER: &str = "docs/facts/";
/// The tests of the parser cite facts that do not exist.
const THIS_FILE: &str = "tests/native/tidy/facts.rs";
/// The page of ids such as S3-47, which are cited without it.
const SEEDS: &str = "seeds";

/// The anchors of each page, by the page's name.
type Pages = BTreeMap<String, Vec<String>>;

/// One cited place. A range cites its two ends.
struct Citation {
    line: usize,
    page: String,
    /// `None` cites the whole page.
    anchor: Option<String>,
}

impl Citation {
    fn resolves(&self, pages: &Pages) -> bool {
        let anchors = pages.get(&self.page);
        anchors.is_some_and(|anchors| self.anchor.as_ref().is_none_or(|anchor| anchors.contains(anchor)))
    }

    fn target(&self) -> String {
        let anchor = self.anchor.as_ref().map(|anchor| format!("#{anchor}")).unwrap_or_default();
        format!("{}.md{anchor}", self.page)
    }
}

/// A word with the punctuation around it.
struct Word<'a> {
    line: usize,
    text: &'a str,
    /// Without the punctuation.
    bare: &'a str,
}

impl<'a> Word<'a> {
    fn new(line: usize, text: &'a str) -> Self {
        Self { line, text, bare: text.trim_matches(|c: char| !c.is_alphanumeric() && c != '§') }
    }

    /// The anchors that it names: `§3.1` and `R7` name one, `R2–R7` two, any other word none.
    fn anchors(&self) -> Vec<String> {
        self.bare.split('–').map(anchor).collect::<Option<_>>().unwrap_or_default()
    }

    fn announces_a_page(&self) -> bool {
        self.text.ends_with(':') && self.bare.eq_ignore_ascii_case("facts")
    }

    /// Recorded output cuts long lines off with an ellipsis, which can leave half a name.
    fn could_be_a_page(&self) -> bool {
        let is_name = self.bare.chars().all(|c| c.is_ascii_lowercase() || c == '-');
        is_name && self.text.starts_with(char::is_alphabetic) && !self.text.ends_with('…')
    }

    /// False if a citation cannot go on after this word.
    fn leaves_open(&self) -> bool {
        !self.text.ends_with('.') && !self.text.contains(')')
    }
}

fn anchor(mark: &str) -> Option<String> {
    let is_number = |text: &str| text.split('.').all(|part| part.parse::<u32>().is_ok());
    if let Some(section) = mark.strip_prefix('§') {
        return is_number(section).then(|| section.to_owned());
    }
    let row = mark.strip_prefix(|c: char| c.is_ascii_uppercase())?;
    is_number(row).then(|| mark.to_ascii_lowercase())
}

fn is_seed_row(word: &str) -> bool {
    matches!(word.as_bytes(), [b'S', b'0'..=b'9', b'-', b'0'..=b'9', b'0'..=b'9'])
}

/// The words of a file without comment markers, so that a citation can continue on the next line.
fn words(file: &Source) -> Vec<Word<'_>> {
    let is_rust = file.path.ends_with(".rs");
    let mut words = Vec::new();
    for (line, text) in file.lines() {
        let prose = if is_rust { from_first_comment_or_string(text) } else { text };
        let pieces = prose.split(|c: char| c.is_whitespace() || matches!(c, '"' | '`' | '\\'));
        let pieces = pieces.filter(|piece| !matches!(*piece, "" | "//" | "///" | "//!" | "#"));
        words.extend(pieces.map(|text| Word::new(line, text)));
    }
    words
}

/// Skips code, in which `facts` is often the name of a parameter.
fn from_first_comment_or_string(line: &str) -> &str {
    let start = [line.find("//"), line.find('"')].into_iter().flatten().min();
    start.map_or("", |start| &line[start..])
}

fn citations(file: &Source, pages: &Pages) -> Vec<Citation> {
    let words = words(file);
    let mut found = Vec::new();
    // The page of the citation that is being read.
    let mut open: Option<&str> = None;
    for (index, word) in words.iter().enumerate() {
        let mut cite =
            |page: &str, anchor| found.push(Citation { line: word.line, page: page.into(), anchor });
        let is_announced =
            words[..index].last().is_some_and(Word::announces_a_page) && word.could_be_a_page();
        let mark = || words.get(index + 1).filter(|next| word.leaves_open() && !next.anchors().is_empty());
        // In plain prose, "roles N1" names a node. A row needs a bracket or a citation before its page.
        let is_cited =
            |mark: &Word<'_>| mark.text.starts_with('§') || word.text.starts_with('(') || open.is_some();
        if is_seed_row(word.bare) {
            cite(SEEDS, Some(word.bare.to_ascii_lowercase()));
        } else if is_announced || (pages.contains_key(word.bare) && mark().is_some_and(is_cited)) {
            if mark().is_none() {
                cite(word.bare, None);
            }
            open = Some(word.bare);
        } else if let Some(page) = open.filter(|_| !word.anchors().is_empty()) {
            word.anchors().into_iter().for_each(|anchor| cite(page, Some(anchor)));
        } else if !matches!(word.text, "to" | "and") {
            open = None;
        }
        open = open.filter(|_| word.leaves_open());
    }
    found
}

fn pages(files: &[Source]) -> Pages {
    let page = |file: &Source| {
        let name = file.path.strip_prefix(FOLDER)?.strip_suffix(".md")?;
        Some((name.to_owned(), anchors(file)))
    };
    files.iter().filter_map(page).collect()
}

#[test]
fn every_citation_resolves_to_a_fact() {
    let files = text_files();
    let pages = pages(&files);
    let (mut count, mut broken) = (0, Vec::new());
    for file in files.iter().filter(|file| file.path != THIS_FILE) {
        let all = citations(file, &pages);
        count += all.len();
        let unresolved = all.iter().filter(|citation| !citation.resolves(&pages));
        broken.extend(unresolved.map(|it| format!("{}:{}: {}", file.path, it.line, it.target())));
    }
    assert!(count > 1_000, "the parser found only {count} citations");
    assert!(broken.is_empty(), "correct these citations, or add the facts to {FOLDER}: {broken:#?}");
}

fn sample_pages() -> Pages {
    [("quorum".into(), vec!["3".into(), "r7".into()]), ("roles".into(), Vec::new())].into()
}

fn sample_citations(path: &str, text: &str) -> Vec<Citation> {
    citations(&Source { path: path.into(), text: text.into() }, &sample_pages())
}

fn citation_targets(path: &str, text: &str) -> String {
    sample_citations(path, text).iter().map(Citation::target).collect::<Vec<_>>().join(" ")
}

#[test]
fn the_parser_reads_every_form_of_citation() {
    for (text, expected) in [
        ("// Votes (facts: quorum R7).", "quorum.md#r7"),
        ("/// Facts: roles §3.1. R2 is no row here.", "roles.md#3.1"),
        ("// (facts: versions)", "versions.md"),
        (
            "// (facts: quorum R2–R4, §6; roles §1 to §3)",
            "quorum.md#r2 quorum.md#r4 quorum.md#6 roles.md#1 roles.md#3",
        ),
        ("/// (facts:\n/// quorum\n/// §6) and N1", "quorum.md#6"),
        ("// (facts: roles §8; 2012 R2 and later)", "roles.md#8"),
        ("rule(\"S1-07; facts: roles §5 — 1135\")", "seeds.md#s1-07 roles.md#5"),
        ("let log = \"facts: roles §5\\nN1 joined\";", "roles.md#5"),
        ("// The table of quorum §1, row by row.", "quorum.md#1"),
    ] {
        assert_eq!(citation_targets("a.rs", text), expected, "{text}");
    }
    assert_eq!(
        citation_targets("a.txt", "# Why? (roles A2, A3,\n# quorum Q9)"),
        "roles.md#a2 roles.md#a3 quorum.md#q9"
    );
}

#[test]
fn code_prose_and_truncated_output_are_not_citations() {
    assert_eq!(citation_targets("a.rs", "fn tell(facts: usize) {} // The roles N1 owns have quorum."), "");
    assert_eq!(citation_targets("a.txt", "N1 joined. facts: quor…"), "");
}

#[test]
fn a_wrong_page_section_or_row_does_not_resolve() {
    let text = "facts: quorum §3, R7\nfacts: quorum §4\nfacts: quorum R70\nfacts: qourum §3\n(facts: rolls)";
    let found = sample_citations("a.txt", text);
    let broken: Vec<_> = found.iter().filter(|it| !it.resolves(&sample_pages())).map(|it| it.line).collect();
    assert_eq!(broken, [2, 3, 4, 5]);
}
