//! Expands `*` and `?` in the names of files, because cmd and PowerShell leave that to the program.

use std::ffi::{OsStr, OsString};
use std::path::{Component, Path, PathBuf};

use wildmatch::WildMatch;

use crate::input::{Input, visible_entries};
use crate::output::Error;

/// The inputs that these words name, in the order of the words. The matches of one pattern are sorted by name.
/// A pattern without a match stays, as in a Unix shell, so that `mark` and `lesson test` go on with the other files.
pub(crate) fn expand(words: impl IntoIterator<Item = OsString>) -> Vec<Input> {
    let mut inputs = Vec::new();
    for word in words {
        let found = if is_pattern(&word) { find(Path::new(&word)) } else { Vec::new() };
        if found.is_empty() {
            inputs.push(Input::of(word));
        }
        inputs.extend(found.into_iter().map(Input::File));
    }
    inputs
}

/// For a place that takes only one file.
pub(crate) fn expand_one(word: OsString) -> Result<Input, Error> {
    let mut inputs = expand([word.clone()]);
    if let [first, second, ..] = &inputs[..] {
        let (word, count) = (word.display(), inputs.len());
        return Err(Error::Usage(format!(
            "{word} matches {count} files, such as {first} and {second}; name one"
        )));
    }
    Ok(inputs.remove(0))
}

/// The `?` of a web address is no wildcard, and a name that exists is taken as it is.
pub(crate) fn is_pattern(word: &OsStr) -> bool {
    let path = Path::new(word);
    path.components().any(has_wildcard) && !word.to_string_lossy().contains("://") && !path.exists()
}

/// The `?` in `\\?\C:` belongs to a prefix, not to a name.
fn has_wildcard(part: Component<'_>) -> bool {
    matches!(part, Component::Normal(name) if name.to_string_lossy().contains(['*', '?']))
}

fn find(pattern: &Path) -> Vec<PathBuf> {
    let mut paths = vec![PathBuf::new()];
    for part in pattern.components() {
        if has_wildcard(part) {
            paths = paths.iter().flat_map(|folder| matches_in(folder, part.as_os_str())).collect();
        } else {
            paths.iter_mut().for_each(|path| path.push(part));
        }
    }
    paths.retain(|path| path.exists());
    paths
}

fn matches_in(folder: &Path, pattern: &OsStr) -> Vec<PathBuf> {
    let (mut paths, pattern) =
        (visible_entries(folder).unwrap_or_default(), matcher(&pattern.to_string_lossy()));
    paths.retain(|path| path.file_name().is_some_and(|name| pattern.matches(&name.to_string_lossy())));
    paths
}

/// Windows ignores case in the names of files.
fn matcher(pattern: &str) -> WildMatch {
    if cfg!(windows) { WildMatch::new_case_insensitive(pattern) } else { WildMatch::new(pattern) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn star_and_question_mark_are_wildcards_but_brackets_are_literal() {
        let many_stars = "*a".repeat(40) + "b";
        for (pattern, name, expected) in [
            ("*.txt", "a.b.txt", true),
            ("*.txt", "a.txt.bak", false),
            ("*", "a", true),
            ("a**", "a", true),
            ("M?ller*", "Müller.txt", true),
            ("?", "ab", false),
            ("a?", "a", false),
            ("*ab*c", "aabxabc", true),
            ("[1]*", "[1].txt", true),
            ("[1]*", "1.txt", false),
            ("*.TXT", "a.txt", cfg!(windows)),
            (&many_stars, &"a".repeat(200), false),
        ] {
            assert_eq!(matcher(pattern).matches(name), expected, "{pattern} and {name}");
        }
    }

    #[test]
    fn a_link_to_a_lesson_set_is_not_treated_as_a_wildcard() {
        assert!(!is_pattern("https://example.org/lab/?hints=off#set".as_ref()));
    }
}
