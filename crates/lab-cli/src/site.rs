//! The site that the program carries as a ZIP. `cargo xtask release` appends it to the program's file, and the feature
//! `site` compiles it in (see `build.rs`).

use std::{env, fs};

use lab_serve::archive::{self, Contents, Damaged};
use lab_workshop::Output;

use crate::output::Error;

/// Empty without the feature `site`.
static COMPILED_IN: &[u8] = include_bytes!(concat!(env!("OUT_DIR"), "/site.zip"));

/// `None` for a program that was built without a site.
pub(crate) fn carried() -> Result<Option<Contents>, Error> {
    if !COMPILED_IN.is_empty() {
        return unpack(COMPILED_IN);
    }
    let program = env::current_exe().and_then(fs::read);
    unpack(&program.map_err(|error| Error::File("this program's own file".into(), error.to_string()))?)
}

fn unpack(bytes: &[u8]) -> Result<Option<Contents>, Error> {
    archive::unpack(bytes).transpose().map_err(|Damaged| {
        Error::Other("the site inside this program is damaged; download the program again".into())
    })
}

/// The text of the carried `wolfpack.html`.
pub(crate) fn embedded_lab() -> Result<Option<String>, Error> {
    let lab = carried()?.and_then(|mut site| site.remove(Output::OneFile.name()));
    Ok(lab.and_then(|bytes| String::from_utf8(bytes).ok()))
}
