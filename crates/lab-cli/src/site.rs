//! The site that a released program carries. `cargo xtask release` appends it to the program as a ZIP.

use std::{env, fs};

use lab_serve::archive::{self, Contents, Damaged};
use lab_workshop::Output;

use crate::output::Error;

/// `None` for a program that cargo alone has built.
pub(crate) fn carried() -> Result<Option<Contents>, Error> {
    let program = env::current_exe().and_then(fs::read);
    let program =
        program.map_err(|error| Error::File("this program's own file".into(), error.to_string()))?;
    archive::unpack(&program).transpose().map_err(|Damaged| {
        Error::Other("the site inside this program is damaged; download the program again".into())
    })
}

/// The text of the carried `wolfpack.html`.
pub(crate) fn embedded_lab() -> Result<Option<String>, Error> {
    let lab = carried()?.and_then(|mut site| site.remove(Output::OneFile.name()));
    Ok(lab.and_then(|bytes| String::from_utf8(bytes).ok()))
}
