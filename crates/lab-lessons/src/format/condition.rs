//! Finds the statements of a check that are meant as conditions, for the test of a lesson.
//!
//! A check counts only true and false, because its other lines may prepare something. But `Where-Object`, and a
//! comparison with a list on its left, give the items that match, so such a condition would be ignored.

use lab_shell::Shell;

pub(crate) const ADVICE: &str = "Compare its Count, or write [bool](…) around it if one match is enough.";

const COMPARISONS: [&str; 10] = ["eq", "ne", "gt", "ge", "lt", "le", "like", "notlike", "match", "notmatch"];

/// The same script on the same lines, in which a condition throws unless it gives true or false.
pub(crate) fn guarded(script: &str) -> String {
    let (outline, mut guarded, mut from) = (outline(script), String::new(), 0);
    for statement in outline.split_inclusive([';', '\n']) {
        let code = statement.trim_end_matches([';', '\n', ' ']);
        let (written, rest) = script[from..from + statement.len()].split_at(code.len());
        from += statement.len();
        guarded += &if is_condition(code) {
            format!(
                "if (($LabTruth = {written}) -is [bool]) {{ $LabTruth }} \
                 else {{ throw 'This line gives a list, not true or false. {ADVICE}' }}{rest}"
            )
        } else {
            [written, rest].concat()
        };
    }
    // The outline knows only the common syntax.
    if Shell::new().start(&guarded).is_ok() { guarded } else { script.to_owned() }
}

fn is_condition(outline: &str) -> bool {
    let compares = |word: &str| {
        word.strip_prefix('-').is_some_and(|it| COMPARISONS.contains(&it.trim_start_matches(['c', 'i'])))
    };
    let commands =
        |stages| str::rsplit(stages, '|').map(|stage| stage.split_whitespace().next().unwrap_or_default());
    let only_picks = |command: &&str| ["select-object", "select", "sort-object", "sort"].contains(command);
    match outline.split_once('|') {
        _ if outline.contains('=') => false,
        // A property that is picked may be true or false, and then the guard lets it through.
        Some((_, stages)) => {
            matches!(commands(stages).find(|it| !only_picks(it)), Some("where-object" | "where" | "?"))
        }
        None => {
            !outline.trim_start().starts_with(char::is_alphabetic) && outline.split_whitespace().any(compares)
        }
    }
}

/// The top level of a script in lower case, byte for byte. Brackets and quotes become `_` with all that is in them.
/// Comments, and line breaks within a statement, become spaces.
pub(crate) fn outline(script: &str) -> String {
    let (mut outline, mut closers) = (String::new(), Vec::new());
    for byte in script.bytes() {
        let awaited = closers.last().copied();
        match (awaited, byte) {
            _ if awaited == Some(byte) => _ = closers.pop(),
            (Some(b'\'' | b'"' | b'\n'), _) => (),
            (_, b'\'' | b'"') => closers.push(byte),
            (_, b'#') => closers.push(b'\n'),
            (_, b'(') => closers.push(b')'),
            (_, b'{') => closers.push(b'}'),
            _ => (),
        }
        let goes_on =
            || ["|", "`", ",", "=", "-and", "-or"].iter().any(|it| outline.trim_end().ends_with(it));
        outline.push(match closers[..] {
            [b'\n'] => ' ',
            [] if byte == b'\n' && goes_on() => ' ',
            [] if byte == b'\n' || awaited.is_none() && byte.is_ascii() => byte.to_ascii_lowercase().into(),
            _ => '_',
        });
    }
    outline
}
