//! Reads console output: tables, lists and objects as text, among prompts, warnings and errors.

use std::collections::{BTreeMap, BTreeSet};

use super::{COLUMNS_MAX, INLINE, ParsedFile, inline, loose_table, offset, table};
use crate::escapes::{without_colours, without_margin};
use crate::inventory::record::{Cell, Record, is_one_of, key};

/// A line without colours, and its offset in the file's text.
#[derive(Clone)]
pub(super) struct Line<'a> {
    pub(super) text: std::borrow::Cow<'a, str>,
    pub(super) at: usize,
}

pub(super) fn read(text: &str, parsed: &mut ParsedFile) {
    let mut all = text.lines().map(|line| Line { text: without_colours(line), at: offset(text, line) });
    let lines = single_spaced(strip_quote_markers(&all.by_ref().take(super::CELLS_MAX).collect::<Vec<_>>()));
    if let Some(line) = all.next() {
        parsed.leave_out(line.at, "reading stops after a million lines; export fewer properties");
    }
    let (mut index, mut hint) = (0, String::new());
    // The commands that name a cluster and got an answer, and the one that has none yet.
    let (mut asked, mut pending) = (Vec::new(), None);
    // The title by which the last table was grouped, and its hint, which also holds for the next group.
    let mut grouped = None;
    while let Some(line) = lines.get(index).filter(|_| !parsed.is_full()) {
        let known = parsed.records.len();
        index += if let Some(command) = command(&line.text) {
            (hint, grouped) = (command, None);
            pending = cluster_named_in(line).map(|name| (hint.clone(), name));
            1
        } else if table::is_table_start(&lines[index..]) {
            let heading = group_heading(&lines[..index]);
            let title = heading.as_ref().map(|it| it.title.clone());
            let hint = match grouped {
                Some((last, hint)) if title.as_ref() == Some(&last) => hint,
                _ => std::mem::take(&mut hint),
            };
            let count = table::read(lines[..index].last(), &lines[index..], &hint, parsed);
            parsed.records[known..].iter_mut().for_each(|record| record.cells.extend(heading.clone()));
            grouped = title.zip(Some(hint));
            count
        } else if let Some(count) = loose_table::read(&lines[index..], &hint, parsed) {
            hint.clear();
            count
        } else if property(&line.text).is_some() {
            read_list(&lines[index..], &hint, parsed)
        } else if line.text.starts_with(">>") || matches!(parsed.form, "json" | "csv") {
            1
        } else if hint.starts_with("get") && is_bare_row(&line.text) && follows_prompt(&lines[..index]) {
            parsed.leave_out(
                line.at,
                "the rows have no headings; copy the table again with its first two lines",
            );
            1
        } else {
            for object in inline::objects(&line.text).filter(|object| !inline::is_code(object)) {
                parsed.add(INLINE, Record { hint: hint.clone(), cells: inline::cells(object, line.at) });
            }
            1
        };
        asked.extend(pending.take_if(|_| parsed.records.get(known).is_some_and(|it| it.has("name"))));
    }
    add_several_clusters(asked, parsed);
    detect_special_form(text, parsed);
}

fn follows_prompt(above: &[Line<'_>]) -> bool {
    above.iter().rfind(|it| !it.text.trim().is_empty()).is_some_and(|it| command(&it.text).is_some())
}

/// A few words or columns, of which a later one is a state, such as `HV1 Up`.
fn is_bare_row(text: &str) -> bool {
    (text.split_whitespace().count() <= 4 || text.contains("  "))
        && !text.contains(": ")
        && !text.contains('=')
        && text
            .split_whitespace()
            .skip(1)
            .any(|it| it.starts_with(char::is_uppercase) && loose_table::is_state(it))
}

/// The name after `-Cluster` in a command, without its domain.
fn cluster_named_in(prompt: &Line<'_>) -> Option<Cell> {
    let mut words = prompt.text.split([' ', '|', ')', ';', '\'', '"']).filter(|it| !it.is_empty());
    words.find(|it| it.eq_ignore_ascii_case("-Cluster"))?;
    let name = words
        .next()
        .filter(|it| it.starts_with(char::is_alphabetic) && !it.eq_ignore_ascii_case("localhost"))?;
    Some(Cell::titled("Name").with(name.split('.').next()?, prompt.at))
}

/// `-Cluster` also takes a node, so only the same command with different names shows that the clusters are several.
fn add_several_clusters(mut asked: Vec<(String, Cell)>, parsed: &mut ParsedFile) {
    if asked.len() < 2 || parsed.form.is_empty() {
        return;
    }
    let may_name_node = parsed.records.iter().filter(|it| it.has("state"));
    let nodes = BTreeSet::from_iter(may_name_node.map(|it| key(it.text("ownernode node name"))));
    asked.retain(|(_, name)| !nodes.contains(&key(&name.text)));
    let mut first = BTreeMap::new();
    let is_mixed = asked
        .iter()
        .any(|(command, name)| !first.entry(command).or_insert(&name.text).eq_ignore_ascii_case(&name.text));
    for (_, name) in asked.into_iter().filter(|_| is_mixed) {
        parsed.add(parsed.form, Record { hint: "cluster".to_owned(), cells: vec![name] });
    }
}

/// Forums and mails make a paragraph of each line. Only output is joined again, so that prose still ends a table.
fn single_spaced(mut lines: Vec<Line<'_>>) -> Vec<Line<'_>> {
    let text = |index: usize| lines.get(index).map_or("", |line| line.text.trim());
    let is_alone = |index: usize| text(index.wrapping_sub(1)).is_empty() && text(index + 1).is_empty();
    let is_added = |gap: usize| {
        let (above, below) = (text(gap.wrapping_sub(1)), text(gap + 1));
        let is_spaced =
            !above.is_empty() && is_alone(gap + 1) && (is_alone(gap - 1) || table::is_rule(above));
        is_spaced
            && match property(below) {
                Some(_) => property(above).is_some(),
                None => table::is_rule(below) || looks_like_row(below, above),
            }
    };
    let mut added = Vec::from_iter((0..lines.len()).map(is_added)).into_iter();
    lines.retain(|_| added.next() != Some(true));
    lines
}

fn looks_like_row(text: &str, above: &str) -> bool {
    let values = || text.split_whitespace().skip(1);
    let has_state = values().any(|it| it.starts_with(char::is_uppercase) && loose_table::is_state(it));
    let has_numbers = values().count() + 1 == above.split_whitespace().count()
        && values().any(|it| it.parse::<u64>().is_ok());
    let is_wordy = values().filter(|it| it.chars().all(char::is_lowercase)).count() > 1;
    let is_sentence = !text.contains("...") && (text.ends_with(['.', ':', '?', '!']) || text.contains(". "));
    (text.contains("  ") || text.contains('\t') || !is_wordy && (has_state || has_numbers))
        && !is_sentence
        && !loose_table::are_titles(text)
}

/// Scripts quote output with `#` before each line, and mails with `>`. Other comments stay as they are.
fn strip_quote_markers<'a>(lines: &[Line<'a>]) -> Vec<Line<'a>> {
    let is_quoted = |line: &Line<'_>| line.text.trim_start().starts_with(['#', '>']);
    let bare = |line: &Line<'_>| Line {
        text: without_margin(&line.text, &['#', '>']).to_owned().into(),
        at: line.at,
    };
    let is_output = |pair: &[Line<'_>]| {
        table::is_table_start(pair)
            || loose_table::are_titles(&pair[0].text)
            || pair.iter().all(|line| property(&line.text).is_some())
    };
    let mut plain = Vec::new();
    for block in lines.chunk_by(|one, other| is_quoted(one) == is_quoted(other)) {
        let inner: Vec<Line<'_>> = block.iter().take_while(|line| is_quoted(line)).map(bare).collect();
        if inner.windows(2).any(is_output) {
            // The output ends with the quotation.
            plain.extend(inner.into_iter().chain([Line { text: "".into(), at: block[0].at }]));
        } else {
            plain.extend_from_slice(block);
        }
    }
    plain
}

fn detect_special_form(text: &str, parsed: &mut ParsedFile) {
    if text.trim_start().starts_with("**********") && text.contains("PowerShell") {
        parsed.form = "transcript";
        let host = text
            .lines()
            .take(20)
            .find_map(|line| line.split_once(" (Microsoft Windows")?.0.rsplit(' ').next());
        parsed.follows.extend(host.map(|host| {
            format!(
                "The transcript was made on {host}, so Get-VM without -ComputerName lists the VMs of {host}."
            )
        }));
    } else if text.contains("Listing status for") {
        parsed.form = "cluster.exe";
        parsed.follows.push(
            "An old version of Windows Server is likely: from 2012 on, cluster.exe is an optional feature."
                .to_owned(),
        );
    }
}

/// For a prompt, the `Get-` command that wrote the output, as a hint.
pub(in crate::inventory) fn command(line: &str) -> Option<String> {
    let (prompt, typed) = line.trim_start().split_once('>')?;
    let is_prompt = prompt == "PS"
        || prompt.starts_with("PS ")
        || prompt.contains("]: PS ")
        || prompt.get(1..3) == Some(":\\");
    is_prompt.then(|| key(last_get_cmdlet(&typed.to_lowercase())))
}

/// The last one of the pipeline or of a loop's body. One in an argument, a filter or a calculated column prints nothing.
fn last_get_cmdlet(typed: &str) -> &str {
    const MARKS: [char; 8] = [' ', '|', '(', ')', '{', '}', '=', ';'];
    let (mut getter, mut is_loop) = ("", false);
    // For each open bracket, whether the output within it is printed.
    let mut brackets = Vec::new();
    for piece in typed.split_inclusive(MARKS) {
        let (word, is_printed) = (piece.trim_end_matches(MARKS), brackets.last() != Some(&false));
        if is_printed && word.starts_with("get-") {
            getter = word;
        }
        is_loop |= is_one_of(word, "% foreach foreach-object invoke-command icm");
        match &piece[word.len()..] {
            "(" => brackets.push(is_printed && getter.is_empty()),
            "{" => brackets.push(std::mem::take(&mut is_loop) && is_printed),
            ")" | "}" => _ = brackets.pop(),
            "|" if brackets.is_empty() => is_loop = false,
            "=" if is_printed && !brackets.is_empty() => break,
            ";" => break,
            _ => (),
        }
    }
    getter
}

/// The line `   OwnerNode: HV1` that `-GroupBy` writes above each table.
fn group_heading(above: &[Line<'_>]) -> Option<Cell> {
    let line = above.iter().rfind(|line| !line.text.trim().is_empty())?;
    let (title, value) = line.text.strip_prefix("   ")?.split_once(": ")?;
    // Each row gets a copy, and no name is longer.
    (is_title(title) && !title.contains(' ') && value.trim().len() <= 256)
        .then(|| Cell::titled(title).with(value, line.at))
}

/// Reads one object of `Format-List` and returns the number of its lines.
fn read_list(lines: &[Line<'_>], hint: &str, parsed: &mut ParsedFile) -> usize {
    let mut cells: Vec<Cell> = Vec::new();
    let (mut column, mut count, mut first) = (0, 0, None);
    for (index, line) in lines.iter().enumerate() {
        let indented =
            |line: &Line<'_>| line.text.get(..column).is_some_and(|margin| margin.trim().is_empty());
        let continues = indented(line) || line.text.is_empty() && lines.get(index + 1).is_some_and(indented);
        if let Some(last) = cells.last_mut().filter(|_| continues) {
            // A line that was wrapped between words keeps its space. A long word is wrapped anywhere.
            while last.text.ends_with("  ") {
                last.text.pop();
            }
            last.text.push_str(line.text.get(column..).unwrap_or_default());
        } else if let Some((title, value)) =
            property(&line.text).filter(|(title, _)| first != Some(*title) && cells.len() < COLUMNS_MAX)
        {
            first = first.or(Some(title));
            column = title.chars().count() + 3;
            cells.push(Cell { text: value.to_owned(), at: line.at, ..Cell::titled(title) });
        } else {
            break;
        }
        count += 1;
    }
    cells.iter_mut().for_each(|cell| cell.text = cell.text.trim().to_owned());
    parsed.add("list", Record { hint: hint.to_owned(), cells });
    count.max(1)
}

fn property(line: &str) -> Option<(&str, &str)> {
    line.split_once(" :").filter(|(title, _)| is_title(title.trim()))
}

pub(super) fn is_title(text: &str) -> bool {
    text.starts_with(char::is_alphabetic)
        && text.chars().all(|letter| letter.is_alphanumeric() || " _()[]%".contains(letter))
}
