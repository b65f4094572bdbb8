//! The calls that are under way, and `Get-PSCallStack`.

use std::rc::Rc;

use crate::cmdlet::{BUILT_IN, Cmdlet, Example, Invocation, Run};
use crate::error::ErrorRecord;
use crate::eval::Frame;
use crate::format::view::{View, same, table};
use crate::parse::ast::Source;
use crate::value::{Object, Value};

pub(crate) const BLOCK: &str = "<ScriptBlock>";

static VIEW: View =
    table("CallStackFrame", "a call", &[same("Command"), same("Arguments"), same("Location")]);

/// A script, function or block that is running.
pub(crate) struct Call {
    caller: Option<Rc<Call>>,
    /// The line of the caller's command; 0 if a method or an operator has made the call.
    from_line: u32,
    source: Rc<Source>,
    invocation: Value,
    args: Value,
    /// What follows the name of a function, such as `<Process>`. A plain block has no name.
    suffix: Option<&'static str>,
}

impl Frame {
    /// Call this once the frame has the scope and source of the code that is called.
    pub(crate) fn begin_call(&mut self, suffix: Option<&'static str>) {
        self.call = Some(Rc::new(Call {
            caller: self.call.take(),
            from_line: std::mem::take(&mut self.line),
            source: self.source.clone(),
            invocation: self.scope.value("MyInvocation"),
            args: self.scope.value("args"),
            suffix,
        }));
    }

    /// Notes where an error has happened, unless an inner call has done so.
    pub(crate) fn locate(&self, error: &mut ErrorRecord, command: Option<&'static str>) {
        let is_new = error.origin.as_ref().is_none_or(|it| it.source.is_none());
        error.locate(&self.source, command);
        if is_new
            && self.call.is_some()
            && let Some((origin, span)) = error.origin.as_mut().zip(error.span)
        {
            let mut line = span.line;
            let calls = std::iter::successors(self.call.as_deref(), |it| it.caller.as_deref());
            let lines: Vec<_> = calls
                .map(|it| trace_line(&it.function(), it.file(), std::mem::replace(&mut line, it.from_line)))
                .collect();
            Rc::make_mut(origin).trace = Some(lines.join("\n"));
        }
    }
}

/// Names are cut, because each of the errors in `$Error` keeps a line for every call.
pub(crate) fn trace_line(function: &str, file: Option<&str>, line: u32) -> String {
    let line = if line == 0 { "unknown".to_owned() } else { line.to_string() };
    format!("at {function:.260}, {}: line {line}", file.unwrap_or("<No file>"))
}

pub(crate) const GET: Cmdlet<Run> = Cmdlet {
    name: "Get-PSCallStack",
    aliases: &["gcs"],
    synopsis: "Lists the running function and its callers, the innermost first.",
    notes: &[
        "Lists scripts, functions and script blocks. A call made by a method or an operator is reported as a gap, and so is the Position property.",
    ],
    examples: &[Example {
        script: "function Test-It { (Get-PSCallStack)[0].Command }\nTest-It",
        output: "Test-It",
    }],
    run: Run::Now(get),
    ..BUILT_IN
};

fn get(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let (mut next, mut line) = (run.machine.frame.call.clone(), run.span().line);
    while let Some(call) = next {
        if line == 0 {
            run.gap(
                "The lab's call stack includes only calls made by commands.",
                "Other names and lines may differ.",
            );
        }
        let arguments = call.arguments(run)?;
        run.emit(call.object(line).with("Arguments", arguments));
        (next, line) = (call.caller.clone(), call.from_line);
    }
    Ok(())
}

impl Call {
    fn arguments(&self, run: &mut Invocation<'_>) -> Result<String, ErrorRecord> {
        let mut all = Vec::new();
        let mut add = |text: String| run.meter().text(text.len()).map(|_| all.push(text));
        if let Value::Map(bound) = self.invocation.member("BoundParameters") {
            bound.borrow().entries().iter().try_for_each(|(name, value)| add(format!("{name}={value}")))?;
        }
        self.args.clone().into_items().iter().try_for_each(|value| add(value.to_string()))?;
        run.charge(16 + all.len()).map(|()| format!("{{{}}}", all.join(", ")))
    }

    fn command(&self) -> String {
        let name = self.invocation.member("MyCommand").to_string();
        if name.is_empty() { BLOCK.to_owned() } else { name }
    }

    fn function(&self) -> String {
        let command = self.command();
        let is_named = self.suffix.is_some() && !super::command::is_file(&command);
        [if is_named { &command } else { BLOCK }, self.suffix.unwrap_or_default()].concat()
    }

    fn file(&self) -> Option<&str> {
        self.source.file.get().or(self.source.main_file.get()).map(String::as_str)
    }

    fn object(&self, line: u32) -> Object {
        let (function, file) = (self.function(), self.file());
        let location = file.map(|file| format!("{}: line {line}", crate::files::path::split(file).1));
        Object::new(VIEW.name)
            .viewed(&VIEW)
            .shown_as(trace_line(&function, file, line).as_str())
            .with("Command", self.command())
            .with("Location", location.as_deref().unwrap_or("<No file>"))
            .with("ScriptName", file)
            .with("ScriptLineNumber", line)
            .with("InvocationInfo", self.invocation.clone())
            .with("FunctionName", function)
    }
}
