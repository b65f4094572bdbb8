//! Objects that a script keeps in a file for its next run.

use super::{Done, ENCODING, FORCE, INPUT, NO_CLOBBER, PATH, read_each, save, settled_input};
use crate::cmdlet::prelude::*;
use crate::dotnet::xml::clixml;

const EXAMPLES: &[Example] = &[Example {
    script: "@{ Votes = 3 } | Export-Clixml q.xml; (Import-Clixml q.xml).Votes + 1",
    output: "4",
}];

pub(super) const EXPORT: Cmdlet<Run> = Cmdlet {
    name: "Export-Clixml",
    synopsis: "Saves objects with the types of their values. The lab saves no passwords.",
    notes: &[
        "A nested object such as OwnerNode is saved only as its name. Objects can be nested up to 14 levels deep.",
    ],
    signature: &[
        Param::new("Path", Kind::Text, "The file.").at(0).required().alias(&["LiteralPath"]),
        INPUT,
        Param::new(
            "Depth",
            Kind::IntIn(1, i32::MAX as i64),
            "How many levels of nested objects to write. The default is 2.",
        ),
        ENCODING,
        FORCE,
        NO_CLOBBER,
    ],
    input: Input::All,
    changes: true,
    traits: &[Trait::MakesReport],
    examples: EXAMPLES,
    run: Run::Waits(|run| Box::pin(export(run))),
    ..BUILT_IN
};

async fn export(run: &mut Invocation<'_>) -> Result<(), Stop> {
    let (path, items) = (run.word("Path"), settled_input(run).await?);
    // CLIXML is no report: a script reads back only what it needs.
    super::check_listing(run, &items, None);
    let text = clixml::write(&items, run.int("Depth").unwrap_or(2), run.meter())?;
    if run.should_process(&path) {
        save(run, &path, &text)?;
    }
    Ok(())
}

pub(super) const IMPORT: Cmdlet<Run> = Cmdlet {
    name: "Import-Clixml",
    synopsis: "Reads copies of the objects that Export-Clixml has saved.",
    signature: &[PATH.required()],
    input: Input::Each,
    examples: EXAMPLES,
    run: Run::Now(|run| read_each(run, import)),
    ..BUILT_IN
};

fn import(run: &mut Invocation<'_>, text: &str) -> Done {
    for item in clixml::read(text, run.meter())? {
        run.emit(item);
    }
    Ok(())
}
