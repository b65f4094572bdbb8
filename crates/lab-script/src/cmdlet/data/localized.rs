//! Data files: a script's settings, and the messages that it keeps in a folder for each language.

use super::TEXTS;
use crate::cmdlet::prelude::*;
use crate::files::path;
use crate::parse::ast::Variable;

pub(super) const IMPORT: Cmdlet<Run> = Cmdlet {
    name: "Import-LocalizedData",
    synopsis: "Reads a .psd1 file from a language subfolder, or from its parent folder.",
    notes: &["The lab runs any code in the file, whereas PowerShell allows only data."],
    signature: &[
        Param::new("BindingVariable", Kind::Text, "The variable that gets the data, without $.")
            .at(0)
            .alias(&["Variable"]),
        Param::new("UICulture", Kind::Text, "The language. The default is en-US.").at(1),
        Param::new("BaseDirectory", Kind::Text, "Where to look. The default is the script's folder."),
        Param::new("FileName", Kind::Text, "The name of the file. The default is the name of the script."),
        Param::new("SupportedCommand", TEXTS, "Ignored, because the lab allows every command in the file."),
    ],
    examples: &[Example {
        script: "Set-Content a.psd1 '@{ Votes = 3 }'; (Import-LocalizedData -FileName a).Votes",
        output: "3",
    }],
    run: Run::Waits(|run| Box::pin(import(run))),
    ..BUILT_IN
};

pub(super) const IMPORT_DATA: Cmdlet<Run> = Cmdlet {
    name: "Import-PowerShellDataFile",
    synopsis: "Reads the hashtable in a .psd1 file.",
    notes: &[],
    signature: &[Param::new("Path", Kind::Text, "The file.").at(0).required().alias(&["LiteralPath"])],
    examples: &[Example {
        script: "Set-Content a.psd1 '@{ Votes = 3 }'; (Import-PowerShellDataFile a.psd1).Votes",
        output: "3",
    }],
    run: Run::Waits(|run| {
        Box::pin(async {
            let data = run.read_manifest(&run.word("Path")).await?;
            if !matches!(data, Value::Map(_)) {
                let message = format!("The file '{}' holds no hashtable.", run.word("Path"));
                return Err(ErrorRecord::refusal(
                    Category::InvalidArgument,
                    "CouldNotParseAsPowerShellDataFileNoHashtableRoot",
                    message,
                )
                .into());
            }
            run.emit(data);
            Ok(())
        })
    }),
    ..IMPORT
};

async fn import(run: &mut Invocation<'_>) -> Result<(), Stop> {
    let file = find(run)?;
    let text = run.files().read(&file)?;
    let code = run.machine.compile_file(&file, &text)?;
    let data = run.invoke(&code, &[]).await?;
    match run.text("BindingVariable").map(variable) {
        Some(target) => _ = run.machine.set_variable(&target, Some(Value::from_output(data)))?,
        None => data.into_iter().for_each(|each| run.emit(each)),
    }
    Ok(())
}

fn variable(written: &str) -> Variable {
    let (prefix, name) = path::split_drive(written);
    Variable::new(name, super::drives::scope_named(prefix))
}

/// Looks in `en-US`, then in `en`, then in the base folder itself.
fn find(run: &mut Invocation<'_>) -> Result<String, ErrorRecord> {
    let given = |name, usual| run.text(name).map_or_else(|| run.variable(usual).to_string(), str::to_owned);
    let (file, culture) = (given("FileName", "PSCommandPath"), given("UICulture", "PSUICulture"));
    if file.is_empty() {
        return Err(super::missing("FileName"));
    }
    let script = run.variable("PSCommandPath").to_string();
    let base = run.text("BaseDirectory").unwrap_or(path::split(&script).0).to_owned();
    let base = run.files().full(&base);
    let name = format!("{}.psd1", path::split_extension(path::split(&file).1).0);
    let folders =
        [&culture, culture.split('-').next().unwrap_or_default(), ""].map(|it| path::join(&base, it));
    folders.iter().map(|it| path::join(it, &name)).find(|it| run.files().find(it).is_some()).ok_or_else(
        || {
            let message = format!(
                "Cannot find the data file '{name}' in directory '{}', or in any parent culture directories.",
                folders[0]
            );
            ErrorRecord::refusal(Category::ObjectNotFound, "ImportLocalizedData", message)
        },
    )
}
