//! JSON, and lines of `name = value`.

use super::{Done, INPUT, settled_input};
use crate::cmdlet::prelude::*;
use crate::json::{Layout, Words, from_json, to_json};
use crate::value::Map;

pub(super) const CONVERTTO_JSON: Cmdlet<Run> = Cmdlet {
    name: "ConvertTo-Json",
    synopsis: "Converts objects to JSON. An object nested deeper than -Depth is written as a string, with a warning.",
    notes: &[
        "Dates are written in ISO format, as in PowerShell 7. A nested object such as OwnerNode is written as its name.",
    ],
    signature: &[
        INPUT.at(0),
        Param::new(
            "Depth",
            Kind::IntIn(0, 100),
            "How many levels of nested objects to write. The default is 2.",
        ),
        Param::new("Compress", Kind::Switch, "Omits spaces and line breaks."),
        Param::new("AsArray", Kind::Switch, "Writes an array even for a single object.").of_powershell_7(),
        Param::new(
            "EnumsAsStrings",
            Kind::Switch,
            "Writes a state such as Up as its name instead of its number.",
        )
        .of_powershell_7(),
    ],
    input: Input::All,
    traits: &[Trait::MakesReport],
    examples: &[Example { script: "1..3 | ConvertTo-Json -Compress", output: "[1,2,3]" }],
    run: Run::Waits(|run| Box::pin(write(run))),
    ..BUILT_IN
};

async fn write(run: &mut Invocation<'_>) -> Result<(), Stop> {
    let input = settled_input(run).await?;
    super::check_export(run, &input);
    let value = match input.len() {
        0 => return Ok(()),
        _ if run.flag("AsArray") => Value::list(input),
        _ => Value::from_output(input),
    };
    let layout = if run.flag("Compress") { Layout::Compact } else { Layout::Indented };
    let depth = run.int("Depth").and_then(|depth| u16::try_from(depth).ok()).unwrap_or(2);
    let words = if run.flag("EnumsAsStrings") { Words::Text } else { Words::Numbers };
    let json = to_json(&value, (layout, words), depth, run.meter())?;
    if json.has_date {
        run.machine.warn_of_powershell_7_feature("Writing a date to JSON in ISO format");
    }
    if let Some(of) = json.shortened {
        run.machine.tree().warn_once(format!(
            "In JSON, the lab writes a nested {of} as its name, whereas Windows writes its properties."
        ));
    }
    if json.has_word {
        run.machine.tree().warn_once(
            "In JSON, the lab writes some enumerations as names, whereas Windows writes numbers.".to_owned(),
        );
    }
    if json.has_code {
        run.gap(
            "The lab writes a block or a nested script property to JSON as its code.",
            "Select-Object computes such properties.",
        );
    }
    if json.is_truncated {
        run.warn(format!(
            "Resulting JSON is truncated as serialization has exceeded the set depth of {depth}."
        ));
        run.warn_script_file("Windows PowerShell 5.1 truncates JSON too, but without a warning.");
    }
    run.emit(json.text);
    Ok(())
}

pub(super) const CONVERTFROM_JSON: Cmdlet<Run> = Cmdlet {
    name: "ConvertFrom-Json",
    synopsis: "Creates objects from JSON.",
    notes: &[
        "As in PowerShell 7, ISO dates become dates, and an array is passed down the pipeline item by item.",
    ],
    signature: &[
        INPUT.at(0),
        Param::new("AsHashtable", Kind::Switch, "Creates hashtables instead of objects.").of_powershell_7(),
        Param::new("NoEnumerate", Kind::Switch, "Passes an array on as one object.").of_powershell_7(),
        Param::new("Depth", Kind::IntIn(1, i32::MAX as i64), "Ignored. The lab reads about 100 levels.")
            .of_powershell_7(),
    ],
    input: Input::All,
    examples: &[Example { script: "('{ \"Votes\": 3 }' | ConvertFrom-Json).Votes", output: "3" }],
    run: Run::Now(read),
    ..BUILT_IN
};

fn read(run: &mut Invocation<'_>) -> Done {
    let (mut texts, as_maps) = (run.take_input(), run.flag("AsHashtable"));
    // Several texts are documents of their own if the first is one, and otherwise the lines of one document.
    if texts.len() > 1 && from_json(&texts[0].to_string(), as_maps, run.meter()).is_err() {
        texts = vec![super::lines_text(&texts, "\n", run.meter())?.into()];
    }
    for text in texts.iter().map(Value::to_string) {
        run.meter().text(text.len())?;
        if text.trim().is_empty() {
            continue;
        }
        let (value, has_date) = from_json(&text, as_maps, run.meter())?;
        if has_date && run.machine.is_in_file() {
            run.machine.warn_of_powershell_7_feature("Reading an ISO date in JSON as a date, not as text,");
        }
        match value {
            list @ Value::List(_) if !run.flag("NoEnumerate") => {
                if run.is_piped_on() {
                    run.warn_script_file("Here ConvertFrom-Json pipes each item of an array. Windows PowerShell 5.1 pipes the array whole.");
                }
                list.into_items().into_iter().for_each(|each| run.emit(each))
            }
            value => run.emit(value),
        }
    }
    Ok(())
}

pub(super) const CONVERTFROM_STRINGDATA: Cmdlet<Run> = Cmdlet {
    name: "ConvertFrom-StringData",
    synopsis: "Creates a hashtable from lines of the form name = value.",
    signature: &[
        Param::new("StringData", Kind::Text, "The lines.").at(0).required().from_pipe(Pipe::Value),
        Param::new("Delimiter", Kind::Text, "The separator between name and value. The default is =.")
            .at(1)
            .of_powershell_7(),
    ],
    input: Input::Each,
    examples: &[Example { script: "(ConvertFrom-StringData 'Owner = N1').Owner", output: "N1" }],
    run: Run::Now(read_pairs),
    ..BUILT_IN
};

fn read_pairs(run: &mut Invocation<'_>) -> Done {
    let invalid = |message| ErrorRecord::mistake(Category::InvalidOperation, "InvalidOperation", message);
    let (text, delimiter) = (run.word("StringData"), super::delimiter(run, '=')?);
    run.meter().text(text.len())?;
    let mut map = Map::new();
    for line in text.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with('#')) {
        run.charge(1)?;
        let pair = line.split_once(delimiter).filter(|(name, _)| !name.is_empty());
        let (name, value) =
            pair.ok_or_else(|| invalid(format!("Data line '{line}' is not in 'name=value' format.")))?;
        let name = Value::from(name.trim());
        if map.get(&name).is_some() {
            return Err(invalid(format!("Data item '{name}' in line '{line}' is already defined.")));
        }
        let value = unescape_text(value.trim()).ok_or_else(|| {
            invalid(format!("Unrecognized escape sequence in line '{line}'."))
                .hint("Write a backslash twice.")
        })?;
        map.set(name, value.into());
    }
    run.emit(map);
    Ok(())
}

fn unescape_text(text: &str) -> Option<String> {
    let (mut plain, mut chars) = (String::new(), text.chars());
    while let Some(c) = chars.next() {
        plain.push(if c != '\\' {
            c
        } else {
            match chars.next()? {
                'n' => '\n',
                'r' => '\r',
                't' => '\t',
                c if c.is_alphanumeric() => return None,
                c => c,
            }
        });
    }
    Some(plain)
}
