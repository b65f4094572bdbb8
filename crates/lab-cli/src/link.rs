//! `wolfpack link` and `wolfpack open`: turn a script into the link of its run, and a link into a script.

use lab_session::link::{self, LinkError, Sharing};
use lab_shell::scenario;

use crate::args::LinkSource;
use crate::input::Input;
use crate::output::{self, Error};
use crate::script::Script;

/// How many commands and due entries are replayed between two progress messages.
const SLICE: u64 = 5_000_000;

/// Runs a script and prints the fragment of the link to its run.
pub(crate) fn link(script: &mut Script, seed: u64, has_real_names: bool) -> Result<(), Error> {
    let finished = script.run(seed, |_| Ok(()))?;
    let sharing = Sharing { has_real_names, ..Sharing::default() };
    let fragment = link::share(&finished.session, sharing).map_err(Error::Link)?;
    if finished.session.is_imported() && !has_real_names {
        output::stderr(
            "wolfpack: The link has neutral names and addresses; --real-names keeps the real ones.\n",
        );
    }
    output::stdout(&(fragment + "\n"))?;
    finished.result()
}

/// Prints a script that reproduces the run in a link.
pub(crate) fn open(source: &LinkSource) -> Result<(), Error> {
    let recipe = match source {
        LinkSource::Link(text) => link::decode(text),
        LinkSource::File(Input::File(path)) if matches!(path.try_exists(), Ok(false)) => {
            let word = path.display();
            return Err(Error::Other(format!(
                "'{word}' is neither a link nor a file. Copy the whole link, or check the name of the file."
            )));
        }
        LinkSource::File(input) => link::decode(&input.read()?.text),
    };
    let mut playing = recipe.map_err(refusal)?.begin();
    let opened = loop {
        if let Some(opened) = playing.advance(SLICE) {
            break opened;
        }
        let (what, permille) = playing.share();
        if (1..1_000).contains(&permille) {
            output::note(&format!("{what}: {} %", permille / 10));
        }
    };
    for (number, line) in scenario::news(&opened).iter().enumerate() {
        output::stderr(&if number == 0 { format!("wolfpack: {line}\n") } else { format!("  {line}\n") });
    }
    let script = scenario::write_checked(&opened.session);
    output::stdout(&(script.trim_end().to_owned() + "\n"))
}

fn refusal(error: LinkError) -> Error {
    match error {
        LinkError::Lesson => {
            Error::Other(format!("{error} If it is a hand-in, use `wolfpack mark` to get its points."))
        }
        _ => Error::Link(error),
    }
}
