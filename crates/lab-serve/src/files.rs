//! Where the files of a site are kept.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use crate::archive::Contents;

/// A name is a path inside the site, with `/` between its parts. The site itself has the empty name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Files {
    Folder(PathBuf),
    Memory(Arc<Contents>),
}

impl Files {
    pub(crate) fn read(&self, name: &str) -> Option<Vec<u8>> {
        match self {
            // Reading a device or a pipe might never end.
            Self::Folder(folder) => {
                fs::read(resolve_inside(folder, name).filter(|path| path.is_file())?).ok()
            }
            Self::Memory(contents) => contents.get(name).cloned(),
        }
    }

    pub(crate) fn is_folder(&self, name: &str) -> bool {
        match self {
            Self::Folder(folder) => resolve_inside(folder, name).is_some_and(|path| path.is_dir()),
            Self::Memory(contents) => {
                contents.keys().any(|file| file.strip_prefix(name).is_some_and(|rest| rest.starts_with('/')))
            }
        }
    }
}

/// False if a part of the name is empty or hidden, or could lead out of the site on any system.
pub(crate) fn is_plain(name: &str) -> bool {
    name.split('/')
        .all(|part| !part.is_empty() && !part.starts_with('.') && !part.contains(['\\', ':', '\0']))
}

/// The path of a name, unless a link or one of Windows' short names leads out of the folder or to a hidden file.
fn resolve_inside(folder: &Path, name: &str) -> Option<PathBuf> {
    let path = folder.join(name).canonicalize().ok()?;
    let mut parts = path.strip_prefix(folder.canonicalize().ok()?).ok()?.iter();
    let is_hidden = parts.any(|part| part.as_encoded_bytes().starts_with(b"."));
    (!is_hidden).then_some(path)
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;

    #[test]
    fn symlinks_that_leave_the_site_are_not_followed() {
        let top = std::env::temp_dir().join(format!("lab-serve links {}", std::process::id()));
        let site = top.join("site");
        fs::create_dir_all(&site).unwrap();
        for (link, file) in [("a", "page"), ("b", "../beside"), ("c", ".hidden")] {
            fs::write(site.join(file), file).unwrap();
            std::os::unix::fs::symlink(file, site.join(link)).unwrap();
        }
        let read = ["a", "b", "c"].map(|name| Files::Folder(site.clone()).read(name));
        fs::remove_dir_all(&top).unwrap();
        assert_eq!(read, [Some(b"page".to_vec()), None, None]);
    }
}
