//! Select-String.

use crate::cmdlet::data::find::existing;
use crate::cmdlet::prelude::*;
use crate::dotnet::text::append;
use crate::dotnet::text::regex::{self, Regex};
use crate::format::default_view::{FILE, FOLDER};
use crate::value::number::to_count;

pub(super) const SELECT_STRING: Cmdlet<Run> = Cmdlet {
    name: "Select-String",
    aliases: &["sls"],
    synopsis: "Finds the lines in strings or files that match a pattern.",
    signature: &[
        Param::new(
            "Pattern",
            Kind::List(&Kind::Text),
            "The regular expressions. A line must match at least one.",
        )
        .at(0)
        .required()
        .if_empty(Empty::Refused),
        Param::new("Path", Kind::List(&Kind::Text), "The files to search.").at(1).alias(&["LiteralPath"]),
        Param::new("InputObject", Kind::Any, "The strings or files to search.").from_pipe(Pipe::Value),
        Param::new("SimpleMatch", Kind::Switch, "Treats the pattern as literal text."),
        Param::new("CaseSensitive", Kind::Switch, "Matches case-sensitively."),
        Param::new("NotMatch", Kind::Switch, "Finds the lines that do not match."),
        Param::new("AllMatches", Kind::Switch, "Records every match in a line, not only the first."),
        Param::new(
            "Context",
            Kind::List(&Kind::IntIn(0, i32::MAX as i64)),
            "How many lines to add before and after.",
        ),
        Param::new("List", Kind::Switch, "Stops at the first line found in each file."),
        Param::new("Quiet", Kind::Switch, "Returns only whether a line matches.").not_with(&["Raw"]),
        Param::new("Raw", Kind::Switch, "Returns the lines as plain strings.").of_powershell_7(),
        Param::new("NoEmphasis", Kind::Switch, "Changes nothing: matches are not highlighted.")
            .of_powershell_7(),
        Param::new("Encoding", Kind::Any, "The encoding of a real file. Files in memory hold only text."),
    ],
    input: Input::All,
    examples: &[Example {
        script: "('disk online', 'disk failed' | Select-String fail).LineNumber",
        output: "2",
    }],
    run: Run::Now(select_string),
    ..BUILT_IN
};

/// The lines of a file, or of the pipeline.
struct Source {
    path: Option<String>,
    lines: Vec<String>,
}

fn select_string(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    crate::cmdlet::data::encoding(run)?;
    let refused = |id, message: &str| Err(crate::bind::binding_error(id, message.to_owned()));
    if run.items("Context").len() > 2 {
        return refused(
            "ParameterArgumentValidationError",
            "Select-String -Context takes one or two numbers.",
        );
    }
    if !run.is_piped() && run.value("Path").is_none() && run.value("InputObject").is_none() {
        return refused("MissingMandatoryParameter", "Select-String needs -Path, or text from the pipeline.");
    }
    let patterns = patterns(run)?;
    for source in sources(run)? {
        for (at, line) in source.lines.iter().enumerate() {
            let Some((pattern, matches)) = search(line, &patterns, run)? else { continue };
            if run.flag("Quiet") {
                run.emit(true);
                return Ok(());
            }
            let found: Value = if run.flag("Raw") {
                line.as_str().into()
            } else {
                source.describe(at, pattern, run)?.with("Matches", matches).into()
            };
            run.emit(found);
            if run.flag("List") && source.path.is_some() {
                break;
            }
        }
    }
    if run.flag("Quiet") && run.value("Path").is_some() {
        run.emit(false);
    }
    Ok(())
}

fn patterns(run: &mut Invocation<'_>) -> Result<Vec<(Value, Regex)>, ErrorRecord> {
    let case = if run.flag("CaseSensitive") { Case::Sensitive } else { Case::Ignored };
    let mut patterns = Vec::new();
    for written in run.items("Pattern") {
        let pattern = if run.flag("SimpleMatch") {
            regex::escape(&written.to_string()).into()
        } else {
            written.clone()
        };
        patterns.push((written, Regex::of(&pattern, case, run.meter())?));
    }
    Ok(patterns)
}

fn sources(run: &mut Invocation<'_>) -> Result<Vec<Source>, ErrorRecord> {
    let (mut paths, mut lines) = (run.texts("Path"), Vec::new());
    for item in run.take_input().into_iter().filter(|item| !item.is_null()) {
        let is_file = matches!(&*item.type_name(), FILE | FOLDER);
        let text = if is_file { item.member("FullName") } else { item }.to_string();
        run.meter().text(text.len())?;
        if is_file { paths.push(text) } else { lines.push(text) }
    }
    let mut sources = vec![Source { path: None, lines }];
    for path in paths {
        run.charge(1)?;
        for entry in existing(run, &path).map_err(|error| run.write_error(error)).unwrap_or_default() {
            if entry.is_folder() {
                continue;
            }
            let encoding = crate::cmdlet::data::encoding(run)?;
            let Ok(text) =
                run.machine.tree().read(&entry, encoding.as_deref()).map_err(|error| run.write_error(error))
            else {
                continue;
            };
            run.charge(text.len() / 16 + text.lines().count())?;
            sources.push(Source {
                path: Some(entry.path.to_string()),
                lines: text.lines().map(String::from).collect(),
            });
        }
    }
    Ok(sources)
}

/// The pattern and its matches, if the line is wanted.
fn search(
    line: &str,
    patterns: &[(Value, Regex)],
    run: &mut Invocation<'_>,
) -> Result<Option<(Value, Vec<Value>)>, ErrorRecord> {
    let most = if run.flag("AllMatches") { usize::MAX } else { 1 };
    for (written, regex) in patterns {
        run.charge(1)?;
        let mut all = regex.find(line, most, run.meter())?;
        if all.is_empty() {
            continue;
        }
        if run.flag("NotMatch") {
            return Ok(None);
        }
        if run.flag("SimpleMatch") {
            all.clear();
        }
        let matches: Result<_, _> =
            all.iter().map(|found| regex.object(line, Some(found), run.meter())).collect();
        return Ok(Some((written.clone(), matches?)));
    }
    Ok(patterns.first().filter(|_| run.flag("NotMatch")).map(|(written, _)| (written.clone(), Vec::new())))
}

impl Source {
    fn describe(&self, at: usize, pattern: Value, run: &mut Invocation<'_>) -> Result<Object, ErrorRecord> {
        let around = run.items("Context");
        let first = at.saturating_sub(around.first().map_or(0, to_count));
        let end = (at + 1 + around.last().map_or(0, to_count)).min(self.lines.len());
        run.charge(end - first + around.len())?;
        let here = format!("{}\\", run.files().location().trim_end_matches('\\'));
        let relative = self.path.as_ref().map(|path| path.strip_prefix(&here).unwrap_or(path));
        let mut text = String::new();
        for (shown, line) in (first..).zip(&self.lines[first..end]) {
            let mark = if around.is_empty() {
                ""
            } else if shown == at {
                "> "
            } else {
                "  "
            };
            let place = relative.map(|path| format!("{path}:{}:", shown + 1)).unwrap_or_default();
            append(&mut text, &format!("\n{mark}{place}{line}"), run.meter())?;
        }
        let context = Object::new("Microsoft.PowerShell.Commands.MatchInfoContext")
            .with("PreContext", self.lines[first..at].to_vec())
            .with("PostContext", self.lines[at + 1..end].to_vec());
        let path = self.path.as_deref().unwrap_or("InputStream");
        Ok(Object::new("Microsoft.PowerShell.Commands.MatchInfo")
            .shown_as(&text[1..])
            .with("IgnoreCase", !run.flag("CaseSensitive"))
            .with("LineNumber", at as u64 + 1)
            .with("Line", self.lines[at].as_str())
            .with("Filename", path.rsplit(['\\', '/']).next())
            .with("Path", path)
            .with("Pattern", pattern)
            .with("Context", (!around.is_empty()).then_some(context)))
    }
}
