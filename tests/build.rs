//! Puts the scenarios into the test program, so that Wasm, which reads no files, plays the same ones.

use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::{env, fs};

// Cargo.toml says why these are dependencies.
use {syn as _, syn2 as _};

fn main() {
    let root = PathBuf::from(env::var_os("CARGO_MANIFEST_DIR").expect("cargo sets it")).join("scenarios");
    let mut files = Vec::new();
    collect(&root, &mut files);
    files.sort();
    let mut list = String::from("&[\n");
    for file in files {
        let inside = file.strip_prefix(&root).expect("it was found there");
        let name = inside.with_extension("").to_string_lossy().replace('\\', "/");
        writeln!(list, "    ({name:?}, include_str!({file:?})),").expect("memory can be written");
    }
    list.push_str("]\n");
    let out = PathBuf::from(env::var_os("OUT_DIR").expect("cargo sets it")).join("scenarios.rs");
    fs::write(out, list).expect("the output folder can be written");
}

fn collect(folder: &Path, files: &mut Vec<PathBuf>) {
    println!("cargo::rerun-if-changed={}", folder.display());
    for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
        let path = entry.path();
        if path.is_dir() {
            collect(&path, files);
        } else if path.extension().is_some_and(|extension| extension == "txt")
            && !path.ends_with("digests.txt")
        {
            files.push(path);
        }
    }
}
