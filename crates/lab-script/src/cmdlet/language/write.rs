//! Cmdlets that write to the output and to the streams beside it.

use crate::bind::signature::COLOURS;
use crate::cmdlet::Body;
use crate::cmdlet::prelude::*;
use crate::eval::Task;
use crate::eval::errors::{error_from, with_details};
use crate::eval::stream::{Stream, handle_of, unrolled};

/// The body of a cmdlet that writes its arguments, even those that look like parameters.
pub(super) struct Echo(Run);

impl Body for Echo {
    fn start<'r>(&'r self, run: Invocation<'r>) -> Task<'r> {
        self.0.start(run)
    }

    fn takes_unknown_parameters(&self) -> bool {
        true
    }
}

pub(super) const OUTPUT: Cmdlet<Echo> = Cmdlet {
    name: "Write-Output",
    aliases: &["echo", "write"],
    synopsis: "Sends its input to the pipeline.",
    signature: &[
        Param::new("InputObject", Kind::Any, "The values to return. Arrays are returned item by item.")
            .at(0)
            .required()
            .rest()
            .from_pipe(Pipe::Value),
        Param::new("NoEnumerate", Kind::Switch, "Returns an array as one value."),
    ],
    input: Input::Each,
    examples: &[Example { script: "Write-Output one two", output: "one\ntwo" }],
    ..Cmdlet::new(Echo(Run::Now(output)))
};

fn output(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let value = run.value("InputObject").cloned();
    let items = if run.flag("NoEnumerate") { value.into_iter().collect() } else { unrolled(value) };
    items.into_iter().for_each(|item| run.emit(item));
    Ok(())
}

pub(super) const NULL: Cmdlet<Run> = Cmdlet {
    name: "Out-Null",
    synopsis: "Discards its input.",
    signature: &[Param::new("InputObject", Kind::Any, "The object.").from_pipe(Pipe::Value)],
    input: Input::Each,
    traits: &[Trait::Discards],
    examples: &[Example { script: "1..3 | Out-Null; 'done'", output: "done" }],
    run: Run::Now(|_| Ok(())),
    ..BUILT_IN
};

/// The ANSI codes of [`COLOURS`] for text. Those for the background are 10 higher.
const COLOUR_CODES: [u8; 16] = [30, 34, 32, 36, 31, 35, 33, 37, 90, 94, 92, 96, 91, 95, 93, 97];

pub(super) const HOST: Cmdlet<Echo> = Cmdlet {
    name: "Write-Host",
    synopsis: "Writes a line to the console, not to the pipeline.",
    notes: &["Colours are adjusted to suit the theme, so Red and DarkRed look the same."],
    signature: &[
        Param::new("Object", Kind::Written, "The values to write, separated by spaces.")
            .at(0)
            .rest()
            .from_pipe(Pipe::Value)
            .alias(&["Message", "Msg"]),
        Param::new("NoNewline", Kind::Switch, "The next output continues on the same line."),
        Param::new("Separator", Kind::Any, "The separator between values. The default is a space."),
        Param::new("ForegroundColor", Kind::Choice(COLOURS), "The colour of the text."),
        Param::new("BackgroundColor", Kind::Choice(COLOURS), "The colour behind the text."),
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Write-Host 3 nodes up -NoNewline; Write-Host ', none down' -ForegroundColor Green",
        output: "3 nodes up, none down",
    }],
    ..Cmdlet::new(Echo(Run::Waits(|run| Box::pin(host(run)))))
};

async fn host(run: &mut Invocation<'_>) -> Result<(), Stop> {
    let between = run.value("Separator").map_or_else(|| " ".to_owned(), Value::to_string);
    let (mut words, mut rest) = (Vec::new(), vec![run.value("Object").cloned().unwrap_or_default()]);
    while let Some(value) = rest.pop() {
        run.charge_shown(std::slice::from_ref(&value))?;
        run.meter().text(between.len())?;
        match value {
            Value::List(_) => rest.extend(value.into_items().into_iter().rev()),
            Value::Map(map) => {
                words.extend(map.borrow().entries().iter().map(|(key, value)| format!("[{key}, {value}]")))
            }
            Value::Date(_) => words.push(crate::format::cell::plain_text(&value)),
            other => words.push(run.machine.with_custom_to_string(other).await?.to_string()),
        }
    }
    run.write(apply_colours(run, words.join(&between)), !run.flag("NoNewline"));
    Ok(())
}

/// Each line sets and resets its colours, so that it can be shown alone.
fn apply_colours(run: &Invocation<'_>, text: String) -> String {
    let code = |(name, offset): (&str, u8)| {
        let at = COLOURS.iter().position(|colour| run.text(name) == Some(colour))?;
        Some(format!("\u{1b}[{}m", COLOUR_CODES[at] + offset))
    };
    let codes: String =
        [("ForegroundColor", 0), ("BackgroundColor", 10)].into_iter().filter_map(code).collect();
    if codes.is_empty() || !run.machine.shows_colours() {
        return text;
    }
    let line = |line: &str| match line.trim_end_matches('\r') {
        "" => String::new(),
        line => [&codes, line, "\u{1b}[0m"].concat(),
    };
    text.split('\n').map(line).collect::<Vec<_>>().join("\n")
}

const MESSAGE: Param = Param::new("Message", Kind::Written, "The message.")
    .at(0)
    .required()
    .from_pipe(Pipe::Value)
    .alias(&["Msg", "MessageData"]);

fn write_stream(run: &mut Invocation<'_>, stream: Stream) -> Result<(), ErrorRecord> {
    run.write_stream(stream, run.value("Message").map(Value::to_string).unwrap_or_default());
    Ok(())
}

pub(super) const WARNING: Cmdlet<Run> = Cmdlet {
    name: "Write-Warning",
    synopsis: "Writes a warning to the console, not to the pipeline.",
    signature: &[MESSAGE],
    input: Input::Each,
    examples: &[Example { script: "Write-Warning 'one vote left'", output: "WARNING: one vote left" }],
    run: Run::Now(|run| write_stream(run, Stream::Warning)),
    ..BUILT_IN
};

pub(super) const VERBOSE: Cmdlet<Run> = Cmdlet {
    name: "Write-Verbose",
    synopsis: "Writes a message that appears with -Verbose.",
    signature: &[MESSAGE],
    input: Input::Each,
    examples: &[Example {
        script: "Write-Verbose 'one vote left' -Verbose",
        output: "VERBOSE: one vote left",
    }],
    run: Run::Now(|run| write_stream(run, Stream::Verbose)),
    ..BUILT_IN
};

pub(super) const DEBUG: Cmdlet<Run> = Cmdlet {
    name: "Write-Debug",
    synopsis: "Writes a message that appears with -Debug.",
    signature: &[MESSAGE],
    input: Input::Each,
    examples: &[Example { script: "Write-Debug 'one vote left' -Debug", output: "DEBUG: one vote left" }],
    run: Run::Now(|run| write_stream(run, Stream::Debug)),
    ..BUILT_IN
};

pub(super) const INFORMATION: Cmdlet<Run> = Cmdlet {
    name: "Write-Information",
    synopsis: "Writes a message that appears with -InformationAction Continue.",
    signature: &[
        MESSAGE,
        Param::new("Tags", Kind::Any, "Ignored, because the console does not store tags.").at(1),
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Write-Information 'one vote left' -InformationAction Continue",
        output: "one vote left",
    }],
    run: Run::Now(|run| write_stream(run, Stream::Information)),
    ..BUILT_IN
};

pub(super) const ERROR: Cmdlet<Run> = Cmdlet {
    name: "Write-Error",
    synopsis: "Writes an error. The script continues unless you specify -ErrorAction Stop.",
    signature: &[
        Param::new("Message", Kind::Any, "The message, or an error that was caught.")
            .at(0)
            .from_pipe(Pipe::Value)
            .alias(&["Msg", "ErrorRecord"]),
        Param::new("Exception", Kind::Any, "The exception."),
        Param::new("Category", Kind::Text, "The kind of error, such as ObjectNotFound.").list_in_windows(),
        Param::new("ErrorId", Kind::Text, "An id that scripts can test.").if_empty(Empty::LeftOut),
        Param::new("TargetObject", Kind::Any, "What the error is about."),
        Param::new("RecommendedAction", Kind::Text, "What to do about it.").if_empty(Empty::LeftOut),
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Write-Error 'no vote left'; 'goes on'",
        output: "ERROR: no vote left\n  line 1, column 1: NotSpecified, WriteErrorException\ngoes on",
    }],
    run: Run::Now(error),
    ..BUILT_IN
};

fn error(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let given = |name| run.value(name).cloned().unwrap_or_default();
    let category = match run.value("Category") {
        Some(word) => {
            let of = crate::dotnet::Type::known("System.Management.Automation.ErrorCategory");
            of.cast(word, &mut crate::meter::Meter::new(crate::meter::DEFAULT_STEP_LIMIT))?
        }
        None => Value::Null,
    };
    let error = handle_of(&given("Message")).unwrap_or_else(|| {
        let id = run.text("ErrorId").unwrap_or("WriteErrorException").to_owned();
        let plain = || {
            crate::dotnet::exception(
                "Microsoft.PowerShell.Commands.WriteErrorException",
                &given("Message").to_string(),
                Value::Null,
            )
        };
        let mut error = error_from(&run.value("Exception").cloned().unwrap_or_else(plain));
        error.message = run.value("Message").map_or(error.message, Value::to_string);
        error.hint = run.text("RecommendedAction").map(str::to_owned);
        with_details(error, id, &category, given("TargetObject"))
    });
    Err(error.ending(Ends::Nothing))
}

pub(super) const PROGRESS: Cmdlet<Run> = Cmdlet {
    name: "Write-Progress",
    synopsis: "Accepted, but shows nothing: the console has its own progress bar.",
    signature: &[
        Param::new("Activity", Kind::Any, "The activity in progress.").at(0),
        Param::new("Status", Kind::Any, "The state.").at(1).if_empty(Empty::Refused),
        Param::new("Id", Kind::Int, "The ID of the progress bar.").at(2),
        Param::new("ParentId", Kind::Int, "The ID of the parent progress bar."),
        Param::new("PercentComplete", Kind::Any, "From 0 to 100."),
        Param::new("SecondsRemaining", Kind::Any, "The estimated time remaining."),
        Param::new("CurrentOperation", Kind::Any, "The current step."),
        Param::new("Completed", Kind::Switch, "The work is done."),
    ],
    examples: &[Example {
        script: "Write-Progress Draining -PercentComplete 50; 'half way'",
        output: "half way",
    }],
    run: Run::Now(progress),
    ..BUILT_IN
};

pub(super) const CLEAR: Cmdlet<Run> = Cmdlet {
    name: "Clear-Host",
    aliases: &["cls", "clear"],
    synopsis: "Accepted, but a script does not erase what the console has shown.",
    examples: &[Example { script: "Clear-Host; 'Report'", output: "Report" }],
    run: Run::Now(|_| Ok(())),
    ..BUILT_IN
};

/// Nothing is shown, but numbers that Windows would refuse are refused. Null counts as 0.
fn progress(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let ranges = [("PercentComplete", -1, 100), ("SecondsRemaining", i32::MIN.into(), i32::MAX.into())];
    for (name, least, most) in ranges {
        if let Some(given) =
            run.value(name).filter(|_| run.int(name).is_none_or(|it| it < least || it > most))
        {
            let message =
                format!("Write-Progress -{name} does not accept {given}. It takes a number up to {most}.");
            return Err(crate::bind::binding_error("ParameterArgumentValidationError", message));
        }
    }
    Ok(())
}
