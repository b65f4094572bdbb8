//! Writes the changes of a run to the disk.

use std::collections::BTreeSet;
use std::fs::{self, File, OpenOptions};
use std::io::{self, Read, Write};
use std::path::{Path, PathBuf};

use super::tree::{Content, Names, Node, Step};
use crate::out_file::{replace, unwritable};
use crate::output::Error;

/// Stops at the first change that fails, because a later one may remove the original of a failed copy.
pub(super) fn all(root: &Path, steps: &[(Names, Step)]) -> Result<(), Error> {
    steps.iter().try_for_each(|(names, step)| {
        apply(root, names, step).map_err(|error| {
            let path = names.iter().fold(root.to_owned(), |path, name| path.join(name));
            Error::Other(format!(
                "{} cannot be changed: {error}; the script's later changes were not made either",
                path.display()
            ))
        })
    })
}

/// Saves what the script has made, unless the disk has something else at its place. Adds the paths to `saved`.
pub(super) fn new_only(folder: &Path, node: &Node, saved: &mut BTreeSet<PathBuf>) -> Result<(), Error> {
    let Content::Folder(Some(children)) = &node.content else { return Ok(()) };
    for ((_, name), child) in children {
        let path = folder.join(name);
        let on_disk = || fs::symlink_metadata(&path).ok();
        let is_new = child.origin.is_none() && on_disk().is_none();
        match &child.content {
            Content::File(bytes) if is_new => fs::create_dir_all(folder)
                .and_then(|()| replace(&path, bytes.reader()?))
                .map_err(|error| unwritable(&path, &error))?,
            Content::Folder(Some(_)) if on_disk().is_none_or(|it| it.is_dir()) => {
                if is_new {
                    fs::create_dir_all(&path).map_err(|error| unwritable(&path, &error))?;
                }
                new_only(&path, child, saved)?;
            }
            _ => continue,
        }
        saved.extend(is_new.then_some(path));
    }
    Ok(())
}

fn apply(root: &Path, names: &Names, step: &Step) -> io::Result<()> {
    let path = &resolve_inside_root(root, names)?;
    match step {
        Step::Write(bytes) => replace(path, &bytes[..]),
        Step::Append(bytes) => append(without_link(path)?, bytes),
        Step::MakeFolder => fs::create_dir_all(path),
        Step::Remove => remove(path),
        Step::CopyFrom(from) => replace(path, File::open(without_link(&resolve_inside_root(root, from)?)?)?),
        Step::MoveFrom(from) => rename(&resolve_inside_root(root, from)?, path),
    }
}

/// The names led through no link when the script used them, but another program may have made one since.
fn resolve_inside_root(root: &Path, names: &Names) -> io::Result<PathBuf> {
    let mut path = root.to_owned();
    for (at, name) in names.iter().enumerate() {
        if at > 0 {
            without_link(&path)?;
        }
        path.push(name);
    }
    Ok(path)
}

fn without_link(path: &Path) -> io::Result<&Path> {
    if path.is_symlink() { Err(io::Error::other("it became a link while the script ran")) } else { Ok(path) }
}

fn append(path: &Path, bytes: &[u8]) -> io::Result<()> {
    let mut file = OpenOptions::new().append(true).create(true).open(path)?;
    if has_other_names(&file)? {
        drop(file);
        return replace(path, File::open(path)?.chain(bytes));
    }
    file.write_all(bytes)
}

/// On Windows, a link to a folder is removed as a folder.
fn remove(path: &Path) -> io::Result<()> {
    match fs::symlink_metadata(path)? {
        found if found.is_dir() => fs::remove_dir_all(path),
        found if found.is_symlink() => fs::remove_file(path).or_else(|_| fs::remove_dir(path)),
        _ => fs::remove_file(path),
    }
}

/// A change of case goes by a third name, because some file systems take the two spellings for one and do nothing.
fn rename(from: &Path, to: &Path) -> io::Result<()> {
    if from.to_string_lossy().to_lowercase() != to.to_string_lossy().to_lowercase() {
        return fs::rename(from, to);
    }
    // It is not named like a draft, which a later run would remove if this one were killed.
    let third = from.with_added_extension(format!("renamed-{}", std::process::id()));
    fs::rename(from, &third)?;
    fs::rename(&third, to).inspect_err(|_| _ = fs::rename(&third, from))
}

/// A hard link may have its other name outside the folder.
#[cfg(unix)]
fn has_other_names(file: &File) -> io::Result<bool> {
    Ok(std::os::unix::fs::MetadataExt::nlink(&file.metadata()?) > 1)
}

#[cfg(windows)]
fn has_other_names(file: &File) -> io::Result<bool> {
    Ok(winapi_util::file::information(file)?.number_of_links() > 1)
}
