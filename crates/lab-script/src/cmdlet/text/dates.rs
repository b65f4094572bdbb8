//! Get-Date, New-TimeSpan and Get-Culture.

use crate::cmdlet::prelude::*;
use crate::dotnet::text::culture::EN_US;
use crate::dotnet::text::native;
use crate::dotnet::time::{TOO_LONG, UNIX_EPOCH, read, sum_of_parts, to_date, write};
use crate::ops::format::formatted;
use crate::{DateTime, TimeSpan};

pub(super) const GET_DATE: Cmdlet<Run> = Cmdlet {
    name: "Get-Date",
    synopsis: "Gets the simulated date and time, or another one.",
    notes: &[
        "Every lab starts on Monday, 5 January 2026, at 00:00 UTC. Computation takes no simulated time, so a polling loop must also sleep.",
    ],
    signature: &[
        Param::new("Date", Kind::Any, "The date to use instead of the current one.")
            .at(0)
            .from_pipe(Pipe::Value),
        Param::new("Year", Kind::IntIn(1, 9999), "Replaces the year."),
        Param::new("Month", Kind::IntIn(1, 12), "Replaces the month."),
        Param::new("Day", Kind::IntIn(1, 31), "Replaces the day."),
        Param::new("Hour", Kind::IntIn(0, 23), "Replaces the hour."),
        Param::new("Minute", Kind::IntIn(0, 59), "Replaces the minute."),
        Param::new("Second", Kind::IntIn(0, 59), "Replaces the second."),
        Param::new("Millisecond", Kind::IntIn(0, 999), "Replaces the millisecond."),
        Param::new("Format", Kind::Text, "Returns a string in a .NET format, such as yyyy-MM-dd.")
            .alias(&["f"])
            .if_empty(Empty::LeftOut),
        Param::new("UFormat", Kind::Text, "Returns a string in a Unix format, such as %Y-%m-%d.")
            .not_with(&["Format"]),
        Param::new(
            "DisplayHint",
            Kind::Choice(&["Date", "Time", "DateTime"]),
            "Returns one part of the date as a string.",
        ),
        Param::new("UnixTimeSeconds", Kind::IntIn(-62_135_596_800, 253_402_300_799), "Seconds since 1970.")
            .of_powershell_7()
            .not_with(&["Date"]),
        Param::new("AsUTC", Kind::Switch, "Changes nothing: local time is UTC.").of_powershell_7(),
    ],
    input: Input::Each,
    examples: &[Example { script: "Get-Date '2027-05-04' -Format 'dddd, d MMMM'", output: "Tuesday, 4 May" }],
    run: Run::Now(get_date),
    ..BUILT_IN
};

pub(super) const NEW_TIME_SPAN: Cmdlet<Run> = Cmdlet {
    name: "New-TimeSpan",
    synopsis: "Creates a time span from its parts or from two dates.",
    signature: &[
        Param::new("Start", Kind::Any, "The start. The default is the current time.")
            .not_with(&["Days", "Hours", "Minutes", "Seconds", "Milliseconds"])
            .at(0)
            .from_pipe(Pipe::Value),
        Param::new("End", Kind::Any, "The end. The default is the current time.")
            .not_with(&["Days", "Hours", "Minutes", "Seconds", "Milliseconds"])
            .at(1),
        Param::new("Days", Kind::Int, "The number of days."),
        Param::new("Hours", Kind::Int, "The number of hours."),
        Param::new("Minutes", Kind::Int, "The number of minutes."),
        Param::new("Seconds", Kind::Int, "The number of seconds."),
        Param::new("Milliseconds", Kind::Int, "The number of milliseconds.").of_powershell_7(),
    ],
    input: Input::Each,
    examples: &[Example { script: "(New-TimeSpan -Days 1 -Hours 12).TotalHours", output: "36" }],
    run: Run::Now(new_time_span),
    ..BUILT_IN
};

pub(super) const GET_CULTURE: Cmdlet<Run> = Cmdlet {
    name: "Get-Culture",
    synopsis: "Gets the culture in which numbers and dates are written.",
    examples: &[Example {
        script: "(Get-Culture).TextInfo.ToTitleCase('file server')",
        output: "File Server",
    }],
    run: Run::Now(get_culture),
    ..BUILT_IN
};

pub(super) const GET_UI_CULTURE: Cmdlet<Run> = Cmdlet {
    name: "Get-UICulture",
    synopsis: "Gets the language of messages.",
    examples: &[Example { script: "(Get-UICulture).Name", output: "en-US" }],
    run: Run::Now(get_culture),
    ..BUILT_IN
};

fn get_culture(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    run.emit(native(&EN_US));
    Ok(())
}

fn date_or_now(run: &Invocation<'_>, name: &str) -> Result<DateTime, ErrorRecord> {
    let Some(value) = run.value(name) else { return Ok(run.now()) };
    to_date(value, run.now()).or_else(|| to_date(&value.member("LastWriteTime"), run.now())).ok_or_else(
        || {
            let what = format!("Cannot convert value \"{value}\" to type \"System.DateTime\".");
            let why = read::parse_failure(&value.to_string());
            let message = format!("Cannot bind parameter '{name}'. {what} Error: \"{why}\"");
            ErrorRecord::mistake(Category::InvalidArgument, "CannotConvertArgumentNoMessage", message)
                .hint("Dates are written '2026-03-31' or '2026-03-31 14:05'.")
                .exception("System.Management.Automation.ParameterBindingException")
        },
    )
}

fn out_of_range(message: &str) -> ErrorRecord {
    ErrorRecord::mistake(Category::InvalidArgument, "ArgumentOutOfRange", message)
}

/// Each part moves the date by its difference, so day 31 of February is in March.
fn with_parts(mut date: DateTime, run: &Invocation<'_>) -> Option<DateTime> {
    let by = |name: &str, old: i64| run.int(name).map_or(0, |new| new - old);
    date = date.plus_months(12 * by("Year", date.parts()[0]))?;
    date = date.plus_months(by("Month", date.parts()[1]))?;
    let [_, _, day, hour, minute, second] = date.parts();
    date = date.plus(sum_of_parts([
        by("Day", day),
        by("Hour", hour),
        by("Minute", minute),
        by("Second", second),
        0,
    ])?)?;
    date.plus(run.int("Millisecond").map_or(0, |new| new * TimeSpan::MILLISECOND - date.0 % TimeSpan::SECOND))
}

fn get_date(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let unix = run.int("UnixTimeSeconds").and_then(|seconds| UNIX_EPOCH.plus(seconds * TimeSpan::SECOND));
    let date = with_parts(unix.unwrap_or(date_or_now(run, "Date")?), run)
        .ok_or_else(|| out_of_range("That date is not in the calendar."))?;
    let value = match (run.text("UFormat"), chosen_format(run)) {
        (Some(format), _) => write::unix(date, format).into(),
        (_, Some(format)) => formatted(&Value::Date(date), format)?.into(),
        _ => Value::Date(date),
    };
    if let Some(format) = run.text("Format").map(String::from) {
        run.machine.check_date_format(&format);
    }
    run.meter().text(value.as_str().map_or(0, str::len))?;
    run.emit(value);
    Ok(())
}

fn chosen_format<'r>(run: &'r Invocation<'_>) -> Option<&'r str> {
    match (run.word("Format").to_lowercase().as_str(), run.text("DisplayHint")) {
        ("filedate", _) => Some("yyyyMMdd"),
        ("filedateuniversal", _) => Some("yyyyMMddZ"),
        ("filedatetime", _) => Some("yyyyMMddTHHmmssffff"),
        ("filedatetimeuniversal", _) => Some("yyyyMMddTHHmmssffffZ"),
        ("", Some("Date")) => Some("D"),
        ("", Some("Time")) => Some("T"),
        _ => run.text("Format"),
    }
}

fn new_time_span(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let between = date_or_now(run, "End")?.0 - date_or_now(run, "Start")?.0;
    let parts =
        ["Days", "Hours", "Minutes", "Seconds", "Milliseconds"].map(|name| run.int(name).unwrap_or(0));
    let ticks = sum_of_parts(parts).and_then(|ticks| ticks.checked_add(between));
    run.emit(TimeSpan::from_ticks(ticks.ok_or_else(|| out_of_range(TOO_LONG))?));
    Ok(())
}
