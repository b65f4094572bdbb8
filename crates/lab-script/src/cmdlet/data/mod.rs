//! Cmdlets for files, CSV, JSON and HTML.

mod actions;
mod clixml;
mod content;
mod csv;
mod drives;
pub(super) mod find;
mod html;
mod items;
mod json;
mod localized;
mod loss;
pub(crate) mod paths;
mod registry;
mod set_item;
mod table;

use crate::bind::missing;
use crate::cmdlet::prelude::*;
use crate::dotnet::text::{append, file_encoding};
use crate::files::{Files, TextStyle, exists, failure};
use crate::meter::Meter;

pub(super) const MANAGEMENT: &[&Cmdlet] = &[
    &content::GET_CONTENT,
    &content::SET_CONTENT,
    &content::ADD_CONTENT,
    &content::CLEAR_CONTENT,
    &find::GET_ITEM,
    &find::GET_CHILDITEM,
    &items::NEW_ITEM,
    &set_item::SET_ITEM,
    &items::REMOVE_ITEM,
    &items::COPY_ITEM,
    &items::MOVE_ITEM,
    &items::RENAME_ITEM,
    &items::INVOKE_ITEM,
    &paths::TEST_PATH,
    &paths::JOIN_PATH,
    &paths::SPLIT_PATH,
    &paths::RESOLVE_PATH,
    &paths::GET_LOCATION,
    &paths::SET_LOCATION,
    &paths::PUSH_LOCATION,
    &paths::POP_LOCATION,
    &registry::GET,
    &registry::GET_VALUE,
    &registry::NEW,
    &registry::SET,
    &registry::REMOVE,
];

pub(super) const PROGRAMS: &[&Cmdlet] = &[&items::MKDIR];

pub(super) const UTILITY: &[&Cmdlet] = &[
    &json::CONVERTTO_JSON,
    &json::CONVERTFROM_JSON,
    &json::CONVERTFROM_STRINGDATA,
    &csv::CONVERTTO_CSV,
    &csv::EXPORT_CSV,
    &csv::CONVERTFROM_CSV,
    &csv::IMPORT_CSV,
    &clixml::EXPORT,
    &clixml::IMPORT,
    &localized::IMPORT,
    &localized::IMPORT_DATA,
    &table::OUT_GRIDVIEW,
    &html::CONVERTTO_HTML,
    &content::OUT_FILE,
    &content::TEE_OBJECT,
    &items::UNBLOCK_FILE,
];

type Done = Result<(), ErrorRecord>;

const TEXTS: Kind = Kind::List(&Kind::Text);
const COUNT: Kind = Kind::IntIn(0, i32::MAX as i64);
const PATH: Param = Param::new("Path", TEXTS, "The path of a file or folder.")
    .at(0)
    .from_pipe(Pipe::Either)
    .alias(&["LiteralPath"]);
const INPUT: Param = Param::new("InputObject", Kind::Any, "The input objects, instead of pipeline input.")
    .from_pipe(Pipe::Value);
const ENCODING: Param =
    Param::new("Encoding", Kind::Any, "The encoding of a real file. Files in memory hold only text.");
const FORCE: Param =
    Param::new("Force", Kind::Switch, "Overrides restrictions that would otherwise stop the command.");
const APPEND: Param = Param::new("Append", Kind::Switch, "Adds to the end of the file.");
const NO_CLOBBER: Param = Param::new("NoClobber", Kind::Switch, "Does not replace a file that exists.");
const PASS_THRU: Param = Param::new("PassThru", Kind::Switch, "Returns the result.");

/// The drive, ready to be written to.
fn drive<'r>(run: &'r mut Invocation<'_>) -> &'r mut Files {
    let now = run.now();
    run.files().at(now)
}

/// Writes a file as -Append and -NoClobber say.
fn save(run: &mut Invocation<'_>, path: &str, text: &str) -> Done {
    let style = text_style(run)?;
    let (appends, keeps) =
        (run.takes("Append") && run.flag("Append"), run.takes("NoClobber") && run.flag("NoClobber"));
    run.meter().text(path.len())?;
    if appends {
        run.machine.tree().check_writer(path);
    }
    let path = &run.machine.tree().place_new(path).map_err(failed_to_open)?;
    match run.files().find(path) {
        Some(entry) if keeps && !appends => Err(exists(&entry)),
        _ => drive(run).write_as(path, text, appends, &style),
    }
}

/// A file that cannot be opened ends the statement, whichever part of its path is missing.
fn failed_to_open(error: ErrorRecord) -> ErrorRecord {
    if error.ends == crate::Ends::Nothing { error.ending(crate::Ends::Statement) } else { error }
}

/// Hands over the text of each file that -Path names.
fn read_each(run: &mut Invocation<'_>, take: fn(&mut Invocation<'_>, &str) -> Done) -> Done {
    let encoding = encoding(run)?;
    for path in run.texts("Path") {
        let found = find::matching(run, &path).map_err(failed_to_open)?;
        if found.is_empty() {
            let message = format!("Could not find file '{}'.", run.files().full(&path));
            return Err(failure("FileOpenFailure", "System.IO.FileNotFoundException", message));
        }
        for entry in found {
            let text = run.machine.tree().read(&entry, encoding.as_deref())?;
            take(run, &text)?;
        }
    }
    Ok(())
}

/// The input, with its script properties computed.
async fn settled_input(run: &mut Invocation<'_>) -> Result<Vec<Value>, Stop> {
    let mut items = Vec::new();
    for each in run.take_input() {
        items.push(run.settled(each).await?);
    }
    Ok(items)
}

/// Says how an export of these objects differs from that of Windows.
fn check_export(run: &mut Invocation<'_>, items: &[Value]) {
    check_listing(run, items, Some(run.span()));
}

/// Without a place, a property that differs is only a warning.
fn check_listing(run: &mut Invocation<'_>, items: &[Value], span: Option<crate::Span>) {
    let Some(first) = items.first() else { return };
    if first.type_name().ends_with(".FormatStartData") {
        run.gap(
            "The lab does not model the layout records that the Format cmdlets return.",
            "To export the data, use Select-Object instead.",
        );
    } else if !run.takes("Property") || run.value("Property").is_none() {
        run.warn_if_partial(first);

        for item in items {
            run.machine.check_listed(item, span);
        }
    }
}

/// The values, with the items of arrays in place of the arrays.
fn unrolled(values: &[Value], meter: &mut Meter) -> Result<Vec<Value>, ErrorRecord> {
    let mut all = Vec::new();
    for value in values {
        let mut items = value.clone().into_items();
        meter.charge(items.len() as u64)?;
        all.append(&mut items);
    }
    Ok(all)
}

/// The values as one text, with `end` after each.
fn lines_text(values: &[Value], end: &str, meter: &mut Meter) -> Result<String, ErrorRecord> {
    let mut text = String::new();
    for value in unrolled(values, meter)? {
        append(&mut text, &(table::cell_text(&value) + end), meter)?;
    }
    Ok(text)
}

fn delimiter(run: &Invocation<'_>, default: char) -> Result<char, ErrorRecord> {
    let Some(text) = run.text("Delimiter") else { return Ok(default) };
    text.parse().map_err(|_| {
        let message = format!(
            "Cannot bind parameter 'Delimiter'. Cannot convert value \"{text}\" to type \"System.Char\". \
            Error: \"String must be exactly one character long.\""
        );
        ErrorRecord::mistake(Category::InvalidArgument, "CannotConvertArgumentNoMessage", message)
    })
}

fn text_style(run: &mut Invocation<'_>) -> Result<TextStyle, ErrorRecord> {
    let has_own_line_ends = run.takes("NoNewline") && run.flag("NoNewline");
    Ok(TextStyle { encoding: encoding(run)?, has_own_line_ends })
}

/// The value of `-Encoding`, as [`TextStyle`] has it. A word that names no encoding would fail on Windows.
pub(super) fn encoding(run: &mut Invocation<'_>) -> Result<Option<String>, ErrorRecord> {
    const WORDS: &str = "ansi ascii bigendianunicode bigendianutf32 default oem string unicode unknown utf7 utf8 \
                         utf8bom utf8nobom utf32 latin1";
    let Some(value) = run.takes("Encoding").then(|| run.value("Encoding")).flatten() else { return Ok(None) };
    let given = file_encoding(value).map_or_else(|| value.to_string(), str::to_owned);
    if given.eq_ignore_ascii_case("byte") {
        run.gap("The lab reads and writes files only as text.", "-Encoding Byte has no effect.");
        return Ok(None);
    }
    // Code pages and their registered names, such as 1252 and windows-1252, are too many to list.
    let is_code_page = given.contains('-') || given.parse::<u16>().is_ok();
    if given.is_empty() || is_code_page || WORDS.split(' ').any(|word| word.eq_ignore_ascii_case(&given)) {
        return Ok(Some(given.to_lowercase()).filter(|it| !it.is_empty()));
    }
    let message = format!("'{given}' is not a supported encoding name.");
    Err(crate::bind::binding_error("ParameterArgumentTransformationError", message)
        .hint("Choose one of UTF8, ASCII, Unicode or Default."))
}
