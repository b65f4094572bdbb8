//! wasm-pack, wasm-bindgen and its test runner in one program. The name by which it is called selects the tool,
//! so that wasm-pack and cargo find each one where they expect it.

use std::env;
use std::error::Error;
use std::path::Path;

fn main() -> Result<(), Box<dyn Error + Send + Sync>> {
    let own_name = env::args().next().unwrap_or_default();
    let stem = Path::new(&own_name).file_stem().unwrap_or_default();
    match stem.to_str() {
        // This tool is only asked for its version, which must match the version that the tests use.
        Some("wasm-bindgen") => wasm_bindgen_cli::wasm_bindgen::run_cli_with_args(env::args_os())?,
        Some("wasm-bindgen-test-runner") => {
            wasm_bindgen_cli::wasm_bindgen_test_runner::run_cli_with_args(env::args_os())?;
        }
        #[cfg(feature = "wasm-pack")]
        Some("wasm-pack") => {
            wasm_pack::command::run_wasm_pack(<wasm_pack::Cli as clap::Parser>::parse().cmd)?
        }
        _ => return Err("call it wasm-pack, wasm-bindgen or wasm-bindgen-test-runner".into()),
    }
    Ok(())
}
