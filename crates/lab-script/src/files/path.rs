//! Paths of Windows, as text.

pub(crate) const SEPARATORS: [char; 2] = ['\\', '/'];
pub(crate) const HOME: &str = r"C:\Users\Administrator";

/// The name of the drive, if there is one, and what follows its colon.
pub(crate) fn split_drive(path: &str) -> (Option<&str>, &str) {
    match path.split_once(':') {
        Some((drive, rest)) if !drive.contains(SEPARATORS) => (Some(drive), rest),
        _ => (None, path),
    }
}

/// The folder and the last name. A root has no folder.
pub(crate) fn split(path: &str) -> (&str, &str) {
    match path.trim_end_matches(SEPARATORS).rsplit_once(SEPARATORS) {
        Some((root, leaf)) if root.is_empty() || root.ends_with(':') => (&path[..=root.len()], leaf),
        Some(parts) => parts,
        None if path.contains(':') => ("", path),
        None => ("", path.trim_end_matches(SEPARATORS)),
    }
}

/// A name without its extension, and the extension with its dot.
pub(crate) fn split_extension(name: &str) -> (&str, &str) {
    name.split_at(name.rfind('.').unwrap_or(name.len()))
}

pub(crate) fn join(folder: &str, child: &str) -> String {
    format!("{}\\{}", folder.trim_end_matches(SEPARATORS), child.trim_start_matches(SEPARATORS))
        .replace('/', "\\")
}

/// The path from the root of its drive, without `.` and `..`.
pub(crate) fn full(location: &str, path: &str) -> String {
    if path.starts_with(r"\\") {
        return path.to_string();
    }
    let (drive, rest) = split_drive(path);
    let drive = drive.filter(|name| *name != "c").unwrap_or("C");
    let (base, rest) = match rest.strip_prefix('~') {
        Some(below) if below.is_empty() || below.starts_with(SEPARATORS) => (HOME, below),
        _ if rest.starts_with(SEPARATORS) || drive != "C" => ("", rest),
        _ => (location, rest),
    };
    let mut names = Vec::new();
    for name in base.split(SEPARATORS).skip(1).chain(rest.split(SEPARATORS)) {
        match name {
            "" | "." => (),
            ".." => {
                names.pop();
            }
            _ => names.push(name),
        }
    }
    format!("{drive}:\\{}", names.join("\\"))
}
