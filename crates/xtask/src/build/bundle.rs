//! Packs the program's small chunks into one file.
//!
//! The splitter writes a chunk for each set of parts that share code. Most chunks have less than a kilobyte, and a lab
//! would ask for about eighty of them, six at a time. The bundle is a Wasm module with one custom section for each
//! (<https://webassembly.github.io/spec/core/binary/modules.html#custom-section>), so hosts need no further file type.
//!
//! The part that shows a lesson from its opening must not wait for the chunks of others. So all of its chunks go into
//! a bundle of their own, in which they also compress better. The same holds for a figure. It shares many chunks with
//! the lesson, so its bundle holds copies, which are used only at the address of a figure.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use serde_json::Value;
use xtask::first_visit::{FIGURE_BUNDLE, OPENING_BUNDLE};

use crate::error::{Error, Result};

/// In bytes. A larger chunk keeps its own file, so that only the labs that need it fetch it.
pub(super) const SMALL_CHUNK: usize = 8_000;

const BUNDLE: &str = "chunks.wasm";
const OPENING_PART: &str = "opening";
const FIGURE_PART: &str = "figures";
const LOADER: &str = "parts.js";
const PART_EXPORT: &str = "export const __wasm_split_load_";
const EMPTY_MODULE: &[u8] = b"\0asm\x01\0\0\0";
const CUSTOM_SECTION: u8 = 0;

/// Fetches the chunks in a table. The splitter writes a function for each chunk, and these weigh twice as much.
pub(super) const CHUNK_LOADER: &str = include_str!("../../tools/chunks.js");

/// The script that the splitter wrote, taken apart.
#[derive(Debug, PartialEq)]
struct Loader<'a> {
    /// The functions that all parts use.
    head: &'a str,
    /// The number of each chunk, and the parts that share it.
    chunks: Vec<(&'a str, Vec<&'a str>)>,
    /// The name of each part, and the function that fetches its own file.
    parts: Vec<(&'a str, &'a str)>,
}

impl<'a> Loader<'a> {
    fn read(script: &'a str) -> Option<Self> {
        let mut sections = script.split(PART_EXPORT);
        let mut before_parts = sections.next()?.split("\n/* ");
        let head = before_parts.next()?;
        let chunk = |text: &'a str| {
            let (parts, rest) = text.split_once(" */\nconst __chunk_")?;
            Some((rest.split_once(' ')?.0, parts.split(", ").collect()))
        };
        let part = |text: &'a str| {
            let (name, rest) = text.split_once(" = wrapAsyncCb(makeLoad(")?;
            Some((name, rest.rsplit_once(", [")?.0))
        };
        let chunks = before_parts.map(chunk).collect::<Option<Vec<_>>>()?;
        let parts = sections.map(part).collect::<Option<Vec<_>>>()?;
        (!chunks.is_empty() && !parts.is_empty()).then_some(Self { head, chunks, parts })
    }

    fn numbers_of(&self, names: &[&str]) -> impl Iterator<Item = usize> {
        (0..self.parts.len()).filter(move |number| names.contains(&self.parts[*number].0))
    }

    /// The script with the rows of `chunks.js` in place of the splitter's functions.
    fn with_table(&self, table: Vec<Value>) -> String {
        let export = |(number, (name, fetcher)): (usize, &(&str, &str))| {
            format!("{PART_EXPORT}{name} = wrapAsyncCb(makeLoad({fetcher}, chunksOf({number})));\n")
        };
        let exports: String = self.parts.iter().enumerate().map(export).collect();
        let table = Value::from(table);
        format!("{}\n{CHUNK_LOADER}const chunksOf = chunkLoaders({table}, makeLoad);\n{exports}", self.head)
    }
}

/// Moves the chunks in this folder into the bundles. The loader must not be minified yet.
pub(super) fn pack(folder: &Path) -> Result {
    let unreadable = |error| Error::unreadable(folder, &error);
    let unwritable = |error| Error::unwritable(folder, &error);
    let script = fs::read_to_string(folder.join(LOADER)).map_err(unreadable)?;
    let loader = Loader::read(&script).ok_or_else(|| {
        let remedy = "Adapt crates/xtask/src/build/bundle.rs to this version of wasm-split";
        Error::new(LOADER, "the splitter has not written it in the expected way", remedy)
    })?;
    let mut files = BTreeMap::new();
    let mut table = Vec::new();
    for (row, (number, parts)) in loader.chunks.iter().enumerate() {
        let path = folder.join(format!("chunk_{number}.wasm"));
        let chunk = fs::read(&path).map_err(unreadable)?;
        fs::remove_file(path).map_err(unwritable)?;
        let bundles =
            [usual_bundle(parts, chunk.len()), parts.contains(&FIGURE_PART).then_some(FIGURE_BUNDLE)];
        for bundle in bundles.into_iter().flatten() {
            let bytes = files.entry(bundle.to_owned()).or_insert_with(|| EMPTY_MODULE.to_vec());
            bytes.extend(custom_section(&row.to_string(), &chunk));
        }
        if bundles[0].is_none() {
            files.insert(format!("chunk-{row}.wasm"), chunk);
        }
        table.push(
            bundles.map(Value::from).into_iter().chain(loader.numbers_of(parts).map(Value::from)).collect(),
        );
    }
    files.insert(LOADER.to_owned(), loader.with_table(table).into_bytes());
    files.iter().try_for_each(|(name, bytes)| fs::write(folder.join(name), bytes)).map_err(unwritable)
}

/// `None` if a chunk of this size, shared by these parts, keeps its own file.
fn usual_bundle(parts: &[&str], size: usize) -> Option<&'static str> {
    if parts.contains(&OPENING_PART) { Some(OPENING_BUNDLE) } else { (size < SMALL_CHUNK).then_some(BUNDLE) }
}

fn custom_section(name: &str, content: &[u8]) -> Vec<u8> {
    let body = [with_length_prefix(name.as_bytes()), content.to_vec()].concat();
    [vec![CUSTOM_SECTION], with_length_prefix(&body)].concat()
}

/// The bytes after their length in LEB128.
fn with_length_prefix(bytes: &[u8]) -> Vec<u8> {
    let (mut written, mut length) = (Vec::new(), bytes.len());
    while length >= 0x80 {
        written.push(length as u8 | 0x80);
        length >>= 7;
    }
    written.push(length as u8);
    written.extend(bytes);
    written
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_custom_wasm_section_encodes_length_name_and_content() {
        assert_eq!(custom_section("a", b"xy"), b"\0\x04\x01axy");
        assert_eq!(custom_section("a", &[7; 298])[..6], [0, 0xAC, 0x02, 1, b'a', 7]);
    }

    #[test]
    fn the_splitters_functions_for_chunks_give_way_to_a_table_and_an_unknown_loader_is_refused() {
        let script = "head\n/* a, b */\nconst __chunk_10 = x;\n/* b, c */\nconst __chunk_1 = y;\n\
            export const __wasm_split_load_c = wrapAsyncCb(makeLoad(fetchC, [__chunk_1]));\n\
            export const __wasm_split_load_b = wrapAsyncCb(makeLoad(fetchB, [__chunk_10, __chunk_1]));\n";
        let loader = Loader::read(script).unwrap();
        assert_eq!(loader.chunks, [("10", vec!["a", "b"]), ("1", vec!["b", "c"])]);
        assert_eq!(Vec::from_iter(loader.numbers_of(&["a", "b"])), [1]);
        let written = loader.with_table(Vec::new());
        assert!(written.starts_with("head\n") && !written.contains("__chunk"));
        assert!(written.ends_with("_load_b = wrapAsyncCb(makeLoad(fetchB, chunksOf(1)));\n"));
        assert_eq!(Loader::read("export const other = 1;"), None);
    }
}
