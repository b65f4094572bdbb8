//! The site as a ZIP. A ZIP is read from its end, so it may be appended to a program, which still runs.

use std::collections::BTreeMap;
use std::fs;
use std::io::{self, Write};
use std::path::Path;

use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::decompress_to_vec_with_limit;
use rawzip::time::UtcDateTime;
use rawzip::{CompressionMethod, DataDescriptorOutput, ZipArchive, ZipArchiveWriter, ZipSliceArchive, crc32};

/// Files by their paths, with `/` between the parts of a path.
pub type Contents = BTreeMap<String, Vec<u8>>;

/// zlib's default.
const LEVEL: u8 = 6;
/// How far from the end a ZIP may end. Signing a program for Windows appends certificates to it.
const TRAILING_BYTES_MAX: u64 = 64 * 1024;

/// The ZIP is there, but its files are not what was packed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Damaged;

/// Packs everything below a folder, with the current time as its date.
///
/// # Errors
/// When a file cannot be read, or its path is too long for a ZIP.
#[allow(clippy::disallowed_types, reason = "the date is that of the build")]
pub fn pack_folder(folder: &Path) -> io::Result<Vec<u8>> {
    let mut contents = Contents::new();
    collect_files(folder, "", &mut contents)?;
    let now = std::time::SystemTime::UNIX_EPOCH.elapsed();
    pack(&contents, now.map_or(0, |since| since.as_secs().cast_signed()))
}

fn collect_files(folder: &Path, prefix: &str, contents: &mut Contents) -> io::Result<()> {
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        let (path, name) = (entry.path(), format!("{prefix}{}", entry.file_name().display()));
        if path.is_dir() {
            collect_files(&path, &format!("{name}/"), contents)?;
        } else {
            contents.insert(name, fs::read(path)?);
        }
    }
    Ok(())
}

/// `unix_time` becomes the date of every file. Web servers tell a new version from the old one by it.
///
/// # Errors
/// When a path is too long for a ZIP.
pub fn pack(contents: &Contents, unix_time: i64) -> io::Result<Vec<u8>> {
    let write = || -> Result<Vec<u8>, rawzip::Error> {
        let mut zip = ZipArchiveWriter::new(Vec::new());
        for (name, bytes) in contents {
            let file = zip.new_file(name.as_str()).compression_method(CompressionMethod::DEFLATE);
            let (mut entry, _) =
                file.last_modified(UtcDateTime::from_unix(unix_time)).unix_permissions(0o100_644).start()?;
            entry.write_all(&compress_to_vec(bytes, LEVEL))?;
            entry.finish(DataDescriptorOutput::new(crc32(bytes), bytes.len() as u64))?;
        }
        zip.finish()
    };
    write().map_err(io::Error::other)
}

/// The files that [`pack`] has put at the end of these bytes, or `None` if no ZIP is there.
pub fn unpack(bytes: &[u8]) -> Option<Result<Contents, Damaged>> {
    let zip = ZipArchive::with_max_search_space(TRAILING_BYTES_MAX).locate_in_slice(bytes).ok()?;
    Some(read_entries(&zip).ok_or(Damaged))
}

fn read_entries(zip: &ZipSliceArchive<&[u8]>) -> Option<Contents> {
    let (mut contents, mut headers) = (Contents::new(), zip.entries());
    while let Some(header) = headers.next_entry().ok()? {
        let packed = zip.get_entry(header.wayfinder()).ok()?.data();
        let size = usize::try_from(header.uncompressed_size_hint()).ok()?;
        let bytes =
            decompress_to_vec_with_limit(packed, size).ok().filter(|it| crc32(it) == header.crc32())?;
        contents.insert(str::from_utf8(header.file_path().as_bytes()).ok()?.to_owned(), bytes);
    }
    (contents.len() as u64 == zip.entries_hint()).then_some(contents)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn site() -> Contents {
        [("index.html".into(), b"page ".repeat(100)), ("folder/empty.txt".into(), Vec::new())].into()
    }

    #[test]
    fn an_appended_zip_is_found_even_after_the_program_is_signed() {
        let (program, zip) = (b"program PK\x05\x06 code".repeat(20), pack(&site(), 1_800_000_000).unwrap());
        assert_eq!(unpack(&[&program[..], &zip].concat()), Some(Ok(site())));
        assert_eq!(unpack(&[&program[..], &zip, &[7; 20_000]].concat()), Some(Ok(site())));
        assert_eq!(unpack(b"program"), None);
    }

    #[test]
    fn a_corrupted_archive_never_gives_different_contents() {
        let zip = pack(&site(), 1_800_000_000).unwrap();
        for at in 0..zip.len() {
            let mut changed = zip.clone();
            changed[at] ^= 1;
            let files = unpack(&changed).and_then(Result::ok).unwrap_or_default();
            assert!(files.values().all(|bytes| site().values().any(|packed| packed == bytes)), "{at}");
        }
    }
}
