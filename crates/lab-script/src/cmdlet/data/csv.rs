//! Comma-separated values.

use std::collections::BTreeSet;
use std::iter::Peekable;
use std::str::Chars;

use super::table::{Table, cell_text};
use super::{APPEND, Done, ENCODING, FORCE, INPUT, NO_CLOBBER, PATH, TEXTS, save, settled_input};
use crate::cmdlet::prelude::*;
use crate::dotnet::text::append;
use crate::files::io_error;
use crate::meter::Meter;
use crate::value::{Member, Property};

const FILE: Param = Param::new("Path", Kind::Text, "The file.").at(0).required().alias(&["LiteralPath"]);
const DELIMITER: Param =
    Param::new("Delimiter", Kind::Text, "The separator between values. The default is a comma.");
const NO_TYPE: Param =
    Param::new("NoTypeInformation", Kind::Switch, "Omits the #TYPE line. This is the default.")
        .alias(&["NTI"]);
const WITH_TYPE: Param = Param::new("IncludeTypeInformation", Kind::Switch, "Starts with a #TYPE line.")
    .of_powershell_7()
    .not_with(&["NoTypeInformation"]);
const NO_HEADER: Param = Param::new("NoHeader", Kind::Switch, "Omits the header row.").of_powershell_7();
const USE_QUOTES: Param =
    Param::new("UseQuotes", Kind::Choice(&["Never", "Always", "AsNeeded"]), "When values are quoted.")
        .of_powershell_7();
const QUOTE_FIELDS: Param =
    Param::new("QuoteFields", TEXTS, "Quotes only these columns.").of_powershell_7().not_with(&["UseQuotes"]);
const USE_CULTURE: Param =
    Param::new("UseCulture", Kind::Switch, "Uses the separator of en-US, a comma.").not_with(&["Delimiter"]);
const HEADER: Param = Param::new("Header", TEXTS, "The names of the columns, if the text has none.");

pub(super) const CONVERTTO_CSV: Cmdlet<Run> = Cmdlet {
    name: "ConvertTo-Csv",
    synopsis: "Converts objects to lines of quoted values. The properties of the first object become the columns.",
    signature: &[
        DELIMITER.at(1),
        INPUT.at(0),
        NO_TYPE,
        WITH_TYPE,
        NO_HEADER,
        USE_QUOTES,
        QUOTE_FIELDS,
        USE_CULTURE,
    ],
    input: Input::All,
    traits: &[Trait::ReadsEachAtOnce, Trait::MakesReport],
    examples: &[Example {
        script: "[pscustomobject]@{ Name = 'N1'; Id = 1 } | ConvertTo-Csv -NoTypeInformation",
        output: "\"Name\",\"Id\"\n\"N1\",\"1\"",
    }],
    run: Run::Waits(|run| Box::pin(convert(run))),
    ..BUILT_IN
};

async fn convert(run: &mut Invocation<'_>) -> Result<(), Stop> {
    let items = settled_input(run).await?;
    warn_of_type_line(run);
    lines(run, &items, None)?.into_iter().for_each(|line| run.emit(line));
    Ok(())
}

fn warn_of_type_line(run: &mut Invocation<'_>) {
    // With any but the first, the script was written for 7.
    let deciding = ["NoTypeInformation", "IncludeTypeInformation", "NoHeader", "QuoteFields", "UseQuotes"];
    if deciding.iter().all(|name| run.value(name).is_none()) {
        run.machine.warn_of_powershell_7_feature("Leaving out the #TYPE line without -NoTypeInformation");
    }
}

pub(super) const EXPORT_CSV: Cmdlet<Run> = Cmdlet {
    name: "Export-Csv",
    aliases: &["epcsv"],
    synopsis: "Writes objects to a CSV file.",
    signature: &[
        FILE,
        DELIMITER.at(1),
        INPUT,
        NO_TYPE,
        WITH_TYPE,
        NO_HEADER,
        USE_QUOTES,
        QUOTE_FIELDS,
        USE_CULTURE,
        APPEND,
        NO_CLOBBER,
        FORCE,
        ENCODING,
    ],
    input: Input::All,
    changes: true,
    traits: &[Trait::WritesAsItReads, Trait::ReadsEachAtOnce, Trait::MakesReport],
    examples: &[Example {
        script: "[pscustomobject]@{ Name = 'N1'; Id = 1 } | Export-Csv n.csv -NoTypeInformation; Get-Content n.csv",
        output: "\"Name\",\"Id\"\n\"N1\",\"1\"",
    }],
    run: Run::Waits(|run| Box::pin(export(run))),
    ..BUILT_IN
};

async fn export(run: &mut Invocation<'_>) -> Result<(), Stop> {
    let (items, path) = (settled_input(run).await?, run.word("Path"));
    let (given, path) = (run.files().full(&path), run.machine.tree().place(&path)?);
    let old = run.files().find(&path).filter(|entry| !entry.is_folder() && run.flag("Append"));
    let columns = match old {
        Some(_) => {
            Records::new(&run.files().read(&path)?, super::delimiter(run, ',')?).header(run.meter())?
        }
        None => None,
    };
    if let (Some(columns), Some(first), false) = (&columns, items.first(), run.flag("Force"))
        && let Some(name) = columns.iter().find(|name| crate::dotnet::property(first, name).is_none())
    {
        let message = format!(
            "Cannot append CSV content to the following file: {path}. The appended object does not have a \
            property that corresponds to the following column: {name}."
        );
        let error = io_error("CannotAppendCsvWithMismatchedPropertyNames", message);
        return Err(error.hint("-Force leaves that column empty.").into());
    }
    if columns.is_none() && !items.is_empty() {
        warn_of_type_line(run);
    }
    let text = super::lines_text(&lines(run, &items, columns)?, "\n", run.meter())?;
    if run.should_process(&path) {
        save(run, &given, &text)?;
    }
    Ok(())
}

/// The lines for these objects; without a header if they continue known columns.
fn lines(
    run: &mut Invocation<'_>,
    items: &[Value],
    columns: Option<Vec<String>>,
) -> Result<Vec<Value>, ErrorRecord> {
    if items.iter().any(Value::is_null) {
        run.machine.skip_null(run.cmdlet.name, run.span());
    }
    let Some(first) = items.iter().find(|it| !it.is_null()) else { return Ok(Vec::new()) };
    let (delimiter, mut lines) = (super::delimiter(run, ',')?, Vec::new());
    super::check_export(run, items);
    let has_header = columns.is_none() && !run.flag("NoHeader");
    let table = Table::of(items, columns, run.meter())?;
    if has_header && run.flag("IncludeTypeInformation") {
        lines.push(format!("#TYPE {}", first.type_name()).into());
    }
    let header: Vec<Value> = table.columns.iter().map(|name| name.as_str().into()).collect();
    let chosen: BTreeSet<String> =
        crate::ops::tree_of(run.texts("QuoteFields").iter().map(|name| name.to_lowercase()));
    let when = run.word("UseQuotes").to_lowercase();
    for row in has_header.then_some(&header).into_iter().chain(&table.rows) {
        let mut line = String::new();
        for (name, value) in table.columns.iter().zip(row) {
            let text = cell_text(value);
            let is_quoted = match when.as_str() {
                _ if value.is_null() => false,
                _ if !chosen.is_empty() => chosen.contains(&name.to_lowercase()),
                "asneeded" => text.contains([delimiter, '"', '\n', '\r']),
                other => other != "never",
            };
            let text = if is_quoted { lab_text::csv::quote(&text) } else { text };
            append(&mut line, &text, run.meter())?;
            line.push(delimiter);
        }
        line.pop();
        lines.push(line.into());
    }
    Ok(lines)
}

pub(super) const CONVERTFROM_CSV: Cmdlet<Run> = Cmdlet {
    name: "ConvertFrom-Csv",
    synopsis: "Creates objects from lines of CSV. All their values are strings.",
    signature: &[INPUT.at(0), DELIMITER.at(1), HEADER, USE_CULTURE],
    input: Input::All,
    examples: &[Example { script: "('Name,State', 'N1,Up' | ConvertFrom-Csv).State", output: "Up" }],
    run: Run::Now(read),
    ..BUILT_IN
};

fn read(run: &mut Invocation<'_>) -> Done {
    let text = super::lines_text(&run.take_input(), "\n", run.meter())?;
    emit_objects(run, text.strip_suffix('\n').unwrap_or(&text))
}

pub(super) const IMPORT_CSV: Cmdlet<Run> = Cmdlet {
    name: "Import-Csv",
    aliases: &["ipcsv"],
    synopsis: "Creates objects from a CSV file. All their values are strings.",
    signature: &[PATH.required(), DELIMITER.at(1), HEADER, USE_CULTURE, ENCODING],
    input: Input::Each,
    examples: &[Example {
        script: "'Name', 'N1' | Set-Content n.csv; (Import-Csv n.csv).Name",
        output: "N1",
    }],
    run: Run::Now(import),
    ..BUILT_IN
};

fn import(run: &mut Invocation<'_>) -> Done {
    super::read_each(run, emit_objects)
}

fn emit_objects(run: &mut Invocation<'_>, text: &str) -> Done {
    let mut records = Records::new(text, super::delimiter(run, ',')?);
    let mut names = run.texts("Header");
    if names.is_empty() {
        names = records.header(run.meter())?.unwrap_or_default();
    }
    complete_names(run, &mut names)?;
    while let Some(record) = records.next(run.meter())? {
        let (mut object, mut values) = (Object::custom(), record.into_iter());
        for name in &names {
            run.charge(1 + name.len() / 16)?;
            object.properties.push(Property {
                name: name.clone().into(),
                value: values.next().into(),
                kind: Member::Note,
            });
        }
        run.emit(object);
    }
    Ok(())
}

/// Gives each column a name, and refuses two of the same.
fn complete_names(run: &mut Invocation<'_>, names: &mut [String]) -> Done {
    for (at, name) in names.iter_mut().filter(|name| name.is_empty()).enumerate() {
        *name = format!("H{}", at + 1);
        if at == 0 {
            run.warn(
                "One or more headers were not specified. Default names starting with \"H\" have been used in \
                place of any missing headers.",
            );
        }
    }
    let mut seen = BTreeSet::new();
    let Some(name) = names.iter().find(|name| !seen.insert(name.to_lowercase())) else { return Ok(()) };
    let message = format!("The member \"{name}\" is already present.");
    Err(ErrorRecord::mistake(
        Category::NotSpecified,
        "AlreadyPresentPSMemberInfoInternalCollectionAdd",
        message,
    ))
}

/// Reads CSV as PowerShell does: it skips blanks before a value and empty lines, and accepts any text.
struct Records<'t> {
    chars: Peekable<Chars<'t>>,
    delimiter: char,
}

impl Records<'_> {
    fn new(text: &str, delimiter: char) -> Records<'_> {
        Records { chars: text.chars().peekable(), delimiter }
    }

    /// The first record that is not a comment.
    fn header(&mut self, meter: &mut Meter) -> Result<Option<Vec<String>>, ErrorRecord> {
        while self.chars.peek() == Some(&'#') {
            meter.text(self.chars.by_ref().take_while(|c| *c != '\n').count() + 16)?;
        }
        self.next(meter)
    }

    fn next(&mut self, meter: &mut Meter) -> Result<Option<Vec<String>>, ErrorRecord> {
        let mut record = Vec::new();
        while self.chars.peek().is_some() {
            let field = self.field(meter)?;
            let goes_on = self.chars.next() == Some(self.delimiter);
            if goes_on || field.is_some() || !record.is_empty() {
                record.push(field.unwrap_or_default());
                if !goes_on {
                    break;
                }
            }
        }
        Ok(Some(record).filter(|record| !record.is_empty()))
    }

    /// Returns `None` for an empty field without quotes.
    fn field(&mut self, meter: &mut Meter) -> Result<Option<String>, ErrorRecord> {
        let Records { chars, delimiter } = self;
        let blanks =
            std::iter::from_fn(|| chars.next_if(|c| c != delimiter && matches!(c, ' ' | '\t'))).count();
        let (mut text, is_quoted) = (String::new(), chars.next_if_eq(&'"').is_some());
        while is_quoted && let Some(c) = chars.next() {
            if c == '"' && chars.next_if_eq(&'"').is_none() {
                break;
            }
            text.push(c);
        }
        let rest: String =
            std::iter::from_fn(|| chars.next_if(|c| c != delimiter && !matches!(c, '\n' | '\r'))).collect();
        meter.charge(1 + (blanks + text.len() + rest.len()) as u64 / 16)?;
        text.push_str(if is_quoted { rest.trim_end() } else { &rest });
        Ok(Some(text).filter(|text| is_quoted || !text.is_empty()))
    }
}
