//! `page-bindgen web|node INPUT.wasm FOLDER`: writes what a browser or Node.js needs to run a program that rustc linked.

use std::error::Error;
use std::mem;

use wasm_bindgen_cli_support::Bindgen;

const USAGE: &str = "usage: page-bindgen web|node INPUT.wasm FOLDER";

fn main() -> Result<(), Box<dyn Error + Send + Sync>> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let [runtime, input, folder] = &arguments[..] else { return Err(USAGE.into()) };
    let mut bindgen = Bindgen::new();
    match runtime.as_str() {
        "web" => bindgen.web(true)?,
        "node" => bindgen.nodejs(true)?,
        _ => return Err(USAGE.into()),
    };
    // The later parts import the function table of the first one, which wasm-bindgen would hide.
    let mut output = bindgen.input_path(input).keep_lld_exports(true).typescript(false).generate_output()?;
    output.emit(folder)?;
    // Freeing the instructions of the quick build one by one would take seconds.
    mem::forget(output);
    Ok(())
}
