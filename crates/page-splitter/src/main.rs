//! Makes the parts of the shipped page.
//!
//! `page-splitter split INPUT.wasm FOLDER` takes the file that rustc linked apart, at the functions that lab-web marks with
//! `wasm_split`. The first part keeps the name of the input, and still needs `page-bindgen`.
//!
//! `page-splitter compact FOLDER` rewrites the optimised parts in a folder, so that they compress better.

mod compact;

use std::error::Error;
use std::fs;
use std::path::Path;

use wasm_split_cli_support::Options;

use compact::Copies;

type Result<T = (), E = Box<dyn Error + Send + Sync>> = std::result::Result<T, E>;

/// The script that fetches the later parts.
const LOADER: &str = "./parts.js";

fn main() -> Result {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    match arguments.iter().map(String::as_str).collect::<Vec<_>>()[..] {
        ["split", input, folder] => split(Path::new(input), Path::new(folder)),
        ["compact", folder] => compact_parts(Path::new(folder)),
        _ => Err("usage: page-splitter split INPUT.wasm FOLDER, or page-splitter compact FOLDER".into()),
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

fn split(input: &Path, folder: &Path) -> Result {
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
    Ok(())
}
