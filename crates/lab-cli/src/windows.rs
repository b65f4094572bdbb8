//! What Windows does differently with command lines, the names of files, and CSV.

use std::ffi::{OsStr, OsString};
use std::fs::Metadata;
use std::path::{Component, Path};

use lab_workshop::mark::Separator;

use crate::output::Error;

const ILLEGAL: [char; 7] = ['<', '>', ':', '"', '|', '?', '*'];

/// Windows reads `"C:\My Files\" --csv` as the one word `C:\My Files" --csv`, because `\"` is an escaped quote.
/// PowerShell's tab completion writes folders that way. If that word is the last and has no other quote, no later
/// space was quoted, and so the words can be restored.
pub(crate) fn restore_words(mut words: Vec<OsString>) -> Vec<OsString> {
    let [.., before, last] = &words[..] else { return words };
    let Some((folder, rest)) = last.to_str().and_then(|word| word.split_once('"')) else { return words };
    let is_folder = before == "--out" || Path::new(folder).is_dir();
    if is_folder && !rest.contains('"') && (rest.is_empty() || rest.starts_with(' ')) {
        let restored: Vec<_> =
            [folder].into_iter().chain(rest.split_whitespace()).map(OsString::from).collect();
        words.pop();
        words.extend(restored);
    }
    words
}

/// Refuses a path that [`restore_words`] could not mend.
pub(crate) fn check_quotes(word: &OsStr) -> Result<(), Error> {
    match word.to_string_lossy().split_once('"') {
        Some((folder, _)) if cfg!(windows) => Err(Error::Usage(format!(
            "Windows reads a backslash before a closing quote as part of the name; write \"{folder}\" without its last backslash"
        ))),
        _ => Ok(()),
    }
}

/// Why Windows would not store a file under this path. It gives no error for some: `12:30.csv` becomes a hidden stream
/// of the file `12`, and `aux.csv` is a device (Microsoft Learn, "Naming Files, Paths, and Namespaces").
pub(crate) fn path_problem(path: &Path) -> Option<String> {
    path.components().find_map(|part| match part {
        Component::Normal(name) => file_name_problem(&name.to_string_lossy()),
        _ => None,
    })
}

pub(crate) fn file_name_problem(name: &str) -> Option<String> {
    if let Some(letter) = name.chars().find(|letter| ILLEGAL.contains(letter)) {
        return Some(format!("Windows allows no {letter} in a name"));
    }
    let stem = name.split('.').next().unwrap_or_default().trim_end().to_uppercase();
    let is_port =
        matches!(stem.as_bytes(), [b'C', b'O', b'M', b'1'..=b'9'] | [b'L', b'P', b'T', b'1'..=b'9']);
    let is_device = is_port || ["CON", "PRN", "AUX", "NUL"].contains(&stem.as_str());
    is_device.then(|| format!("Windows reserves the name {stem} for a device"))
}

#[cfg(windows)]
const FILE_ATTRIBUTE_HIDDEN: u32 = 2;

/// Explorer and Office leave hidden files in folders, such as `desktop.ini` and `~$answer.docx`.
#[cfg(windows)]
pub(crate) fn is_hidden(file: &Metadata) -> bool {
    use std::os::windows::fs::MetadataExt;
    file.file_attributes() & FILE_ATTRIBUTE_HIDDEN != 0
}

#[cfg(not(windows))]
pub(crate) fn is_hidden(_: &Metadata) -> bool {
    false
}

/// Excel splits a CSV file at the list separator of the user's region, which is a semicolon in German Windows. A first
/// line `sep=,` would tell it otherwise, but then it ignores the byte order mark, and other programs read a wrong header.
#[cfg(windows)]
pub(crate) fn list_separator() -> Separator {
    let region = windows_registry::CURRENT_USER.open(r"Control Panel\International");
    let is_semicolon =
        region.and_then(|region| region.get_string("sList")).is_ok_and(|sign| sign.trim() == ";");
    if is_semicolon { Separator::Semicolon } else { Separator::Comma }
}

#[cfg(not(windows))]
pub(crate) fn list_separator() -> Separator {
    Separator::Comma
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn arguments_joined_by_a_trailing_backslash_are_split_again() {
        for (given, restored) in [
            (&["import", ".\""][..], &["import", "."][..]),
            (&["import", ".\" --out  a.txt"], &["import", ".", "--out", "a.txt"]),
            (&["--out", "new folder\" --files lab"], &["--out", "new folder", "--files", "lab"]),
            (&["--title", "3.5\" disks"], &["--title", "3.5\" disks"]),
            (&["import", ".\" a\""], &["import", ".\" a\""]),
            (&["import", ".\" my", "file"], &["import", ".\" my", "file"]),
        ] {
            assert_eq!(restore_words(given.iter().map(OsString::from).collect()), restored);
        }
    }

    #[test]
    fn device_names_and_illegal_characters_are_found_anywhere_in_a_path() {
        for path in ["aux.csv", "out/Con.lesson.md", "com1/a.txt", "marks 12:30.csv", "why?.txt"] {
            assert!(path_problem(Path::new(path)).is_some(), "{path}");
        }
        for path in ["../console.txt", "com10.csv", "Prüfung (2).csv", ".nul"] {
            assert_eq!(path_problem(Path::new(path)), None, "{path}");
        }
    }
}
