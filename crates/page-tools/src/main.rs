//! `page-tools web|web-parts|node INPUT.wasm FOLDER`: writes what a browser or Node.js needs to run a program that rustc linked.
//!
//! The published page comes in parts. rustc links one file; `wasm_split` takes it apart at the functions that
//! lab-web marks with `wasm_split`, and wasm-bindgen writes the JavaScript between the first part and the
//! browser.
//!
//! `page-tools compact FOLDER` rewrites the optimised parts in a folder, so that they compress better.

mod compact;

use std::error::Error;
use std::fs;
use std::path::{Path, PathBuf};

use wasm_bindgen_cli_support::Bindgen;
use wasm_split_cli_support::Options;

use compact::Copies;

type Result<T = (), E = Box<dyn Error + Send + Sync>> = std::result::Result<T, E>;

/// The script that fetches the later parts.
const LOADER: &str = "./parts.js";

fn main() -> Result {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    match arguments.iter().map(String::as_str).collect::<Vec<_>>()[..] {
        ["web", input, folder] => bind(Path::new(input), Path::new(folder), Runtime::Web),
        ["web-parts", input, folder] => bind_parts(Path::new(input), Path::new(folder)),
        ["node", input, folder] => bind(Path::new(input), Path::new(folder), Runtime::Node),
        ["compact", folder] => compact_parts(Path::new(folder)),
        _ => {
            Err("usage: page-tools web|web-parts|node INPUT.wasm FOLDER, or page-tools compact FOLDER".into())
        }
    }
}

fn compact_parts(folder: &Path) -> Result {
    for entry in fs::read_dir(folder)? {
        let part = entry?.path();
        if part.extension().is_some_and(|ending| ending == "wasm") {
            // The first part holds the simulator.
            let is_first = part.to_string_lossy().ends_with("_bg.wasm");
            let copies = if is_first { Copies::Inline } else { Copies::Shared };
            fs::write(&part, compact::rewrite(&fs::read(&part)?, copies)?)?;
        }
    }
    Ok(())
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Runtime {
    Web,
    Node,
}

/// Writes the JavaScript between the program and its runtime.
fn bind(input: &Path, folder: &Path, runtime: Runtime) -> Result {
    let mut bindgen = Bindgen::new();
    match runtime {
        Runtime::Web => bindgen.web(true)?,
        Runtime::Node => bindgen.nodejs(true)?,
    };
    // The later parts import the function table of the first one, which wasm-bindgen would hide.
    Ok(bindgen.input_path(input).keep_lld_exports(true).typescript(false).generate(folder)?)
}

fn bind_parts(input: &Path, folder: &Path) -> Result {
    let first = split(input, folder)?;
    bind(&first, folder, Runtime::Web)?;
    fs::remove_file(first)?;
    Ok(())
}

/// Writes the later parts and their loader into `folder`; returns the first part, which still needs its glue.
fn split(input: &Path, folder: &Path) -> Result<PathBuf> {
    let stem = input.file_stem().unwrap_or_default().to_string_lossy();
    let wasm = fs::read(input)?;
    let (first, glue) = (folder.join(format!("{stem}.wasm")), format!("./{stem}.js"));
    let mut options = Options::new(&wasm);
    options.output_dir = folder;
    options.main_out_path = &first;
    options.main_module = &glue;
    options.link_name = LOADER;
    options.target.web();
    wasm_split_cli_support::transform(options)?;
    Ok(first)
}
