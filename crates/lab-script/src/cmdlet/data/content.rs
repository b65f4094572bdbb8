//! Reading and writing the text of files.

use super::drives::Drive;
use super::find::{each_entry, each_path, entries_at};
use super::{APPEND, COUNT, Done, ENCODING, FORCE, INPUT, NO_CLOBBER, PASS_THRU, PATH, save, settled_input};
use crate::cmdlet::prelude::*;
use crate::files::Entry;
use crate::format::render_spaced;

const FILE_PATH: Param =
    Param::new("FilePath", Kind::Text, "The file.").at(0).alias(&["Path", "LiteralPath"]);
const NO_NEWLINE: Param = Param::new("NoNewline", Kind::Switch, "Omits line breaks.");
const WRITING: &[Param] = &[
    PATH.required().from_pipe(Pipe::No),
    Param::new("Value", Kind::Any, "The content to write, one line for each item.")
        .at(1)
        .from_pipe(Pipe::Value),
    NO_NEWLINE,
    PASS_THRU,
    FORCE,
    ENCODING,
];

pub(super) const GET_CONTENT: Cmdlet<Run> = Cmdlet {
    name: "Get-Content",
    aliases: &["gc", "cat", "type"],
    synopsis: "Reads the lines of a file.",
    signature: &[
        PATH.required(),
        Param::new("Raw", Kind::Switch, "Returns the whole file as one string.")
            .not_with(&["TotalCount", "Tail"]),
        Param::new("TotalCount", COUNT, "The number of lines to read from the start.")
            .not_with(&["Tail"])
            .alias(&["First", "Head"]),
        Param::new("Tail", COUNT, "The number of lines to read from the end.").alias(&["Last"]),
        FORCE,
        ENCODING,
    ],
    input: Input::Each,
    examples: &[Example { script: "1..3 | Set-Content a.txt; Get-Content a.txt -Tail 1", output: "3" }],
    run: Run::Now(|run| {
        each_path(run, &|run, full| match Drive::of(full) {
            Some(drive) if is_plain_read(run, full) => drive.read(run, full),
            _ => entries_at(run, full, read),
        })
    }),
    ..BUILT_IN
};

fn is_plain_read(run: &Invocation<'_>, full: &str) -> bool {
    !crate::files::path::is_root(full)
        && ["Raw", "TotalCount", "Tail", "Encoding"].iter().all(|name| run.value(name).is_none())
}

fn read(run: &mut Invocation<'_>, entry: &Entry) -> Done {
    let encoding = super::encoding(run)?;
    let text = run.machine.tree().read(entry, encoding.as_deref())?;
    // A real file may be longer than a string may be.
    if run.flag("Raw") { run.meter().text(text.len()) } else { run.charge(text.len() / 16) }?;
    if run.flag("Raw") && !text.is_empty() {
        run.emit(Value::Str(text));
        return Ok(());
    }
    let all = text.lines().count();
    let count = |name| run.int(name).map_or(all, |count| all.min(count as usize));
    for line in text.lines().take(count("TotalCount")).skip(all - count("Tail")) {
        run.charge(1)?;
        run.emit(line);
    }
    Ok(())
}

pub(super) const SET_CONTENT: Cmdlet<Run> = Cmdlet {
    name: "Set-Content",
    aliases: &["sc"],
    synopsis: "Replaces the text of a file.",
    signature: WRITING,
    input: Input::All,
    changes: true,
    traits: &[Trait::WritesAsItReads, Trait::ReadsEachAtOnce],
    examples: &[Example { script: "Set-Content a.txt 'N1'; Get-Content a.txt", output: "N1" }],
    run: Run::Now(|run| write(run, false)),
    ..BUILT_IN
};

pub(super) const ADD_CONTENT: Cmdlet<Run> = Cmdlet {
    name: "Add-Content",
    aliases: &["ac"],
    synopsis: "Adds lines to a file.",
    signature: WRITING,
    input: Input::All,
    changes: true,
    traits: &[Trait::WritesAsItReads, Trait::ReadsEachAtOnce],
    examples: &[Example {
        script: "Add-Content a.log 'N1'; Add-Content a.log 'N2'; Get-Content a.log",
        output: "N1\nN2",
    }],
    run: Run::Now(|run| write(run, true)),
    ..BUILT_IN
};

fn write(run: &mut Invocation<'_>, appends: bool) -> Done {
    let style = super::text_style(run)?;
    let values = run.value("Value").cloned().map_or_else(|| run.take_input(), Value::into_items);
    // The file is opened for the first item that arrives.
    if values.is_empty() && run.is_piped() && run.value("Value").is_none() {
        return Ok(());
    }
    let text = super::lines_text(&values, line_end(run), run.meter())?;
    each_path(run, &|run, path| {
        run.meter().text(text.len())?;
        let action = if appends { "Add Content" } else { "Set Content" };
        if run.should_do(action, &format!("Path: {path}")) {
            run.machine.tree().write_as(path, &text, appends, &style)
        } else {
            Ok(())
        }
    })?;
    if run.flag("PassThru") {
        values.into_iter().for_each(|value| run.emit(value));
    }
    Ok(())
}

fn line_end(run: &Invocation<'_>) -> &'static str {
    if run.takes("NoNewline") && run.flag("NoNewline") { "" } else { "\n" }
}

pub(super) const CLEAR_CONTENT: Cmdlet<Run> = Cmdlet {
    name: "Clear-Content",
    aliases: &["clc"],
    synopsis: "Empties a file.",
    signature: &[PATH.required(), FORCE],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Set-Content a.txt 'N1'; Clear-Content a.txt; (Get-Item a.txt).Length",
        output: "0",
    }],
    run: Run::Now(|run| each_entry(run, clear)),
    ..BUILT_IN
};

fn clear(run: &mut Invocation<'_>, entry: &Entry) -> Done {
    if !run.should_do("Clear Content", &format!("Item: {}", entry.path)) {
        return Ok(());
    }
    super::loss::check(run, entry)?;
    run.machine.tree().write(&entry.path, "", false)
}

pub(super) const OUT_FILE: Cmdlet<Run> = Cmdlet {
    name: "Out-File",
    synopsis: "Writes objects to a file as the console would show them.",
    signature: &[
        FILE_PATH.required(),
        ENCODING.at(1),
        INPUT,
        APPEND,
        NO_CLOBBER,
        NO_NEWLINE,
        FORCE,
        Param::new("Width", Kind::IntIn(2, i32::MAX as i64), "The width of a line."),
    ],
    input: Input::All,
    changes: true,
    traits: &[Trait::WritesAsItReads, Trait::ReadsEachAtOnce, Trait::ShowsDefaultView, Trait::MakesReport],
    examples: &[Example { script: "'N1' | Out-File a.txt; Get-Content a.txt", output: "N1" }],
    run: Run::Waits(|run| Box::pin(out_file(run))),
    ..BUILT_IN
};

async fn out_file(run: &mut Invocation<'_>) -> Result<(), Stop> {
    let (items, path) = (settled_input(run).await?, run.word("FilePath"));
    if run.should_do("Output to File", &path) {
        save_shown(run, &path, &items)?;
    }
    Ok(())
}

fn save_shown(run: &mut Invocation<'_>, path: &str, items: &[Value]) -> Done {
    let items = super::unrolled(items, run.meter())?;
    run.charge_shown(&items)?;
    let width = run
        .takes("Width")
        .then(|| run.int("Width"))
        .flatten()
        .map_or(crate::format::DEFAULT_WIDTH, |width| width as usize);
    let lines: Vec<Value> = render_spaced(&items, width, run.meter())?.into_iter().map(Value::from).collect();
    let text = super::lines_text(&lines, line_end(run), run.meter())?;
    save(run, path, &text)
}

pub(super) const TEE_OBJECT: Cmdlet<Run> = Cmdlet {
    name: "Tee-Object",
    aliases: &["tee"],
    synopsis: "Saves objects in a variable or a file, and passes them on.",
    signature: &[
        FILE_PATH,
        Param::new("Variable", Kind::Text, "The name of the variable, without $.")
            .not_with(&["FilePath", "Append"]),
        INPUT,
        APPEND,
        ENCODING.of_powershell_7(),
    ],
    input: Input::All,
    traits: &[Trait::WritesAsItReads],
    examples: &[Example { script: "1, 2 | Tee-Object -Variable kept | Out-Null; $kept.Count", output: "2" }],
    run: Run::Now(tee),
    ..BUILT_IN
};

fn tee(run: &mut Invocation<'_>) -> Done {
    let items = run.take_input();
    match (run.word("Variable").as_str(), run.word("FilePath").as_str()) {
        ("", "") => return Err(super::missing("FilePath")),
        ("", path) => save_shown(run, path, &items)?,
        (name, _) => {
            _ = run
                .machine
                .set_variable(&crate::parse::scoped(name), Some(Value::from_output(items.clone())))?
        }
    }
    items.into_iter().for_each(|each| run.emit(each));
    Ok(())
}
