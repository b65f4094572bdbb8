//! Packs the program's small chunks into one file.
//!
//! The splitter writes a chunk for each set of parts that share code. Most chunks have less than a kilobyte, and a lab
//! would ask for about eighty of them, six at a time. The bundle is a Wasm module with one custom section for each
//! (<https://webassembly.github.io/spec/core/binary/modules.html#custom-section>), so hosts need no further file type.
//!
//! The part that shows a lesson from its opening must not wait for the chunks of others. So all of its chunks go into
//! a bundle of their own, in which they also compress better. The same holds for a figure. It shares many chunks with
//! the lesson, so its bundle holds copies, which are used only at the address of a figure.

use std::fs;
use std::path::Path;

use xtask::first_visit::{FIGURE_BUNDLE, OPENING_BUNDLE};

use crate::error::{Error, Result};

/// In bytes. A larger chunk keeps its own file, so that only the labs that need it fetch it.
pub(super) const SMALL_CHUNK: u64 = 8_000;

const BUNDLE: &str = "chunks.wasm";
const OPENING_PART: &str = "opening";
const FIGURE_PART: &str = "figures";
const LOADER: &str = "parts.js";
const EMPTY_MODULE: &[u8] = b"\0asm\x01\0\0\0";
const CUSTOM_SECTION: u8 = 0;

/// Like the splitter's own fetchers, it starts the download at once, and tries again after a failure.
pub(super) const FROM_BUNDLE: &str = r#"
function fromBundle(file, name) {
    return () => {
        const bundle = fromBundle[file] ??= WebAssembly.instantiateStreaming(fetch(new URL(`./${file}`, import.meta.url)));
        bundle.catch(() => { fromBundle[file] = undefined; });
        return async (imports) => WebAssembly.instantiate(WebAssembly.Module.customSections((await bundle).module, name)[0], imports);
    };
}
function forFigure(file, name, usual) {
    return () => (/^#(figure-|lecture)/.test(globalThis.location?.hash) && !globalThis.oneFile ? fromBundle(file, name) : usual)();
}
"#;

/// Moves chunks among these files into the bundles. The loader must not be minified yet.
pub(super) fn pack(folder: &Path, names: &[String]) -> Result {
    let unreadable = |error| Error::unreadable(folder, &error);
    let unwritable = |error| Error::unwritable(folder, &error);
    let mut loader = fs::read_to_string(folder.join(LOADER)).map_err(unreadable)?;
    let mut bundles = [BUNDLE, OPENING_BUNDLE, FIGURE_BUNDLE].map(|file| (file, EMPTY_MODULE.to_vec()));
    for name in names.iter().filter(|name| name.starts_with("chunk_")) {
        let chunk = fs::read(folder.join(name)).map_err(unreadable)?;
        let parts = parts_of(&loader, name)?;
        let [is_for_opening, is_for_figure] = [OPENING_PART, FIGURE_PART].map(|part| parts.contains(&part));
        if is_for_figure {
            let (file, bundle) = &mut bundles[2];
            loader =
                with_fetcher(&loader, name, |usual| format!("forFigure(\"{file}\", \"{name}\", {usual})"))?;
            bundle.extend(custom_section(name, &chunk));
        }
        if is_for_opening || (chunk.len() as u64) < SMALL_CHUNK {
            let (file, bundle) = &mut bundles[usize::from(is_for_opening)];
            loader = with_fetcher(&loader, name, |_| format!("fromBundle(\"{file}\", \"{name}\")"))?;
            bundle.extend(custom_section(name, &chunk));
            fs::remove_file(folder.join(name)).map_err(unwritable)?;
        }
    }
    bundles.iter().try_for_each(|(file, bundle)| fs::write(folder.join(file), bundle)).map_err(unwritable)?;
    fs::write(folder.join(LOADER), loader + FROM_BUNDLE).map_err(unwritable)
}

/// The parts that share a chunk. The splitter lists them in a comment above it.
fn parts_of<'a>(loader: &'a str, name: &str) -> Result<Vec<&'a str>> {
    let definition = format!(" */\nconst __{} =", name.trim_end_matches(".wasm"));
    let comment = loader.split_once(&definition).and_then(|(before, _)| before.rsplit_once("/* "));
    Ok(comment.ok_or_else(|| unexpected_loader_error(name))?.1.split(", ").collect())
}

/// The loader, with the splitter's fetcher of this chunk replaced.
fn with_fetcher(loader: &str, name: &str, replace: impl Fn(&str) -> String) -> Result<String> {
    let start = format!("() => {{\n    const src = fetch(new URL(\"./{name}\"");
    let (before, rest) = loader.split_once(&start).ok_or_else(|| unexpected_loader_error(name))?;
    let (body, after) = rest.split_once("\n}").ok_or_else(|| unexpected_loader_error(name))?;
    Ok(format!("{before}{}{after}", replace(&format!("{start}{body}\n}}"))))
}

fn unexpected_loader_error(name: &str) -> Error {
    Error::new(
        LOADER,
        format!("{name} is not fetched in the expected way"),
        "Adapt crates/xtask/src/build/bundle.rs to this version of wasm-split",
    )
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
    fn only_the_named_chunk_is_redirected_and_an_unknown_loader_is_refused() {
        let fetcher =
            |name| format!("load(() => {{\n    const src = fetch(new URL(\"./{name}\", base));\n}}, []);");
        let loader = fetcher("chunk_1.wasm") + &fetcher("chunk_10.wasm");
        let wrapped = with_fetcher(&loader, "chunk_1.wasm", |usual| format!("outer({usual})")).unwrap();
        let replaced = with_fetcher(&wrapped, "chunk_1.wasm", |_| "inner".into()).unwrap();
        assert_eq!(replaced, format!("load(outer(inner), []);{}", fetcher("chunk_10.wasm")));
        assert!(with_fetcher(&loader, "chunk_2.wasm", str::to_owned).is_err());
    }

    #[test]
    fn the_parts_of_a_chunk_are_read_from_its_comment() {
        let loader = "/* a, b */\nconst __chunk_10 = x;\n/* b, c */\nconst __chunk_1 = y;";
        assert_eq!(parts_of(loader, "chunk_1.wasm").unwrap(), ["b", "c"]);
        assert!(parts_of(loader, "chunk_2.wasm").is_err());
    }
}
