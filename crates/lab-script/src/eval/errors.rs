//! Errors as scripts see them: records, `try`, `trap` and `throw`.

use std::rc::Rc;

use super::calls::call_stack::{BLOCK, trace_line};
use super::stream::{Action, Sink, Stream, handle_of};
use super::{Machine, Stop};
use crate::dotnet::{self, RUNTIME, Type};
use crate::error::{Category, Ends, ErrorRecord, Thrown};
use crate::lex::Span;
use crate::parse::ast::{Catch, Statement, StatementKind};
use crate::value::{Object, Value};

pub(crate) const RECORD: &str = "System.Management.Automation.ErrorRecord";
const STOPPED: &str = "System.Management.Automation.ActionPreferenceStopException";
/// `$MaximumErrorCount`.
const MAX_ERROR_COUNT: usize = 256;

/// `$_` in a `catch`.
pub(crate) fn record(error: &ErrorRecord) -> Value {
    let Thrown { exception, target } = to_thrown(error);
    let reason = exception.type_name().rsplit('.').next().unwrap_or_default().to_owned();
    let origin = error.origin.clone().unwrap_or_default();
    let command = origin.command.map(|name| {
        Value::from(Object::new("System.Management.Automation.CmdletInfo").with("Name", name).shown_as(name))
    });
    let category = Object::new("System.Management.Automation.ErrorCategoryInfo")
        .shown_as(format!("{}: ({target}:) [], {reason}", error.category))
        .with("Category", error.category.to_string())
        .with("Activity", origin.command.unwrap_or_default())
        .with("Reason", reason)
        .with("TargetName", target.to_string());
    let Span { start, line, column, .. } = error.span.unwrap_or_default();
    let source = origin.source.clone().unwrap_or_default();
    let file = error.file().or(source.main_file.get().map(String::as_str));
    let place = Object::new("System.Management.Automation.InvocationInfo")
        .with("MyCommand", command)
        .with("InvocationName", origin.command.unwrap_or_default())
        .with("Line", line_around(&source, start as usize))
        .with("ScriptName", file.unwrap_or_default())
        .with("ScriptLineNumber", line)
        .with("OffsetInLine", column)
        .with("PositionMessage", format!("At {}:{line} char:{column}", file.unwrap_or("line")));
    Object::new(RECORD)
        .with("Exception", exception)
        .with("TargetObject", target)
        .with("CategoryInfo", category)
        .with("FullyQualifiedErrorId", &*error.id)
        .with("ErrorDetails", Value::Null)
        .with("InvocationInfo", place)
        .with(
            "ScriptStackTrace",
            error
                .origin
                .as_ref()
                .and_then(|it| it.trace.clone())
                .unwrap_or_else(|| trace_line(BLOCK, file, line)),
        )
        .shown_as(error.message.as_str())
        .live(error.clone())
        .into()
}

/// The source line around a byte offset, truncated if it is very long.
pub(super) fn line_around(source: &str, at: usize) -> &str {
    const REACH: usize = 256;
    fn bytes(chars: impl Iterator<Item = char>) -> usize {
        chars.take(REACH).take_while(|c| !matches!(c, '\n' | '\r')).map(char::len_utf8).sum()
    }
    source
        .split_at_checked(at)
        .map_or("", |(before, after)| &source[at - bytes(before.chars().rev())..at + bytes(after.chars())])
}

fn to_thrown(error: &ErrorRecord) -> Thrown {
    let plain =
        || Thrown { exception: dotnet::exception(RUNTIME, &error.message, Value::Null), target: Value::Null };
    error.thrown.as_deref().cloned().unwrap_or_else(plain)
}

/// The error for what a script throws: a record, an exception, or any other value.
pub(crate) fn error_from(value: &Value) -> ErrorRecord {
    if let Some(error) = handle_of(value) {
        return error;
    }
    let is_exception = Type::known("System.Exception").holds(value);
    let message = match value {
        Value::Null => "ScriptHalted".to_owned(),
        _ if is_exception => value.member("Message").to_string(),
        _ => value.to_string(),
    };
    let thrown = match is_exception {
        true => Thrown { exception: value.clone(), target: Value::Null },
        false => {
            Thrown { exception: dotnet::exception(RUNTIME, &message, Value::Null), target: value.clone() }
        }
    };
    ErrorRecord {
        thrown: Some(Rc::new(thrown)),
        ..ErrorRecord::mistake(Category::OperationStopped, message.clone(), message)
    }
}

/// An error with the id, category and target that a script gives it.
pub(crate) fn with_details(error: ErrorRecord, id: String, category: &Value, target: Value) -> ErrorRecord {
    let thrown = Some(Rc::new(Thrown { target, ..to_thrown(&error) }));
    ErrorRecord { id: id.into(), category: Category::named(&category.to_string()), thrown, ..error }
}

/// A script cannot catch its way past a limit of the console.
pub(crate) fn is_limit(error: &ErrorRecord) -> bool {
    error.category == Category::LimitsExceeded && error.thrown.is_none()
}

pub(super) fn traps(block: &[Statement]) -> impl Iterator<Item = &Catch> {
    block.iter().map_while(
        |statement| if let StatementKind::Trap(trap) = &statement.kind { Some(&**trap) } else { None },
    )
}

impl Machine {
    /// Adds an error to `$Error`.
    pub(super) fn record_error(&mut self, error: &ErrorRecord) -> Value {
        let record = record(error);
        self.frame.routes.record(Stream::Error, &record);
        let errors = &mut self.state.errors.borrow_mut().items;
        // An error that is thrown again is still one error.
        let before = errors.first().and_then(handle_of::<ErrorRecord>).and_then(|it| it.origin);
        if before.zip(error.origin.as_ref()).is_some_and(|(before, now)| Rc::ptr_eq(&before, now))
            && error.ends == Ends::Script
        {
            errors.remove(0);
        }
        errors.insert(0, record.clone());
        errors.truncate(MAX_ERROR_COUNT);
        record
    }

    /// The value of a calculated or script property. As in PowerShell, an error only blanks it and enters `$Error`.
    pub(crate) fn blank_if_failed(&mut self, result: Result<Vec<Value>, Stop>) -> Result<Value, Stop> {
        match result {
            Err(Stop::Error(error)) if !is_limit(&error) => {
                self.meter.charge(64)?;
                self.report_one_gap(&error);
                self.record_error(&error);
                Ok(Value::Null)
            }
            other => other.map(Value::from_output),
        }
    }

    /// Reports an error after which the script goes on, unless the action is Stop.
    pub(crate) async fn report(&mut self, mut error: ErrorRecord, action: Action) -> Result<(), Stop> {
        self.failures += 1;
        self.state.succeeded = false;
        self.frame.locate(&mut error, None);
        let sink = self.frame.routes.sink(Stream::Error).unwrap_or(Sink::Console);
        let is_repeat = match (action, &sink) {
            (Action::Stop, _) => false,
            (Action::Continue, Sink::Console) => !self.status.borrow_mut().gaps.show(&error),
            _ => {
                self.report_one_gap(&error);
                false
            }
        };
        let record = match action {
            Action::Stop => return Err(error.ending(Ends::Script).into()),
            Action::Ignore => return Ok(()),
            Action::Silent | Action::Continue => self.record_error(&error),
        };
        self.meter.text(1_024 + error.message.len())?;
        if action == Action::Silent || is_repeat {
            return Ok(());
        }
        self.put(record, &sink).await
    }

    /// Handles the error that has ended a statement of this block.
    pub(super) async fn recover(
        &mut self,
        mut error: ErrorRecord,
        block: &[Statement],
        sink: &Sink,
    ) -> Result<(), Stop> {
        self.frame.locate(&mut error, None);
        // Kept now, because a cmdlet or a `finally` further out may drop the error.
        self.status.borrow_mut().gaps.add(&error);
        if let Some((trap, error)) = self.find_handler(&error, traps(block).collect())? {
            let inner = self.frame.scope.child(false);
            let outer = std::mem::replace(&mut self.frame.scope, inner);
            let result = self.handle(trap, &error, sink).await;
            self.frame.scope = outer;
            return match result {
                Err(Stop::Continue(_)) => Ok(()),
                Err(Stop::Break(_)) => Err(error.ending(Ends::Script).into()),
                Ok(()) | Err(Stop::Return) => {
                    let is_silent = self.preference(Stream::Error) == Action::Silent;
                    let action = if is_silent { Action::Silent } else { Action::Continue };
                    self.report(error.ending(Ends::Statement), action).await
                }
                other => other,
            };
        }
        if self.frame.is_caught || error.ends == Ends::Script {
            return Err(error.into());
        }
        self.report(error, self.preference(Stream::Error)).await
    }

    /// The handler for an error, and the error with the exception that it asked for. Those with a type come first.
    fn find_handler<'c>(
        &mut self,
        error: &ErrorRecord,
        handlers: Vec<&'c Catch>,
    ) -> Result<Option<(&'c Catch, ErrorRecord)>, ErrorRecord> {
        if handlers.is_empty() || is_limit(error) {
            return Ok(None);
        }
        let Thrown { exception, target } = to_thrown(error);
        let inner = if exception.type_name().starts_with("System.Management.") {
            exception.member("InnerException")
        } else {
            Value::Null
        };
        for handler in &handlers {
            for name in &handler.types {
                let wanted = self.state.find_type(name)?;
                if wanted.name() == STOPPED && error.origin.as_ref().is_some_and(|origin| origin.is_mild) {
                    return Ok(Some((handler, error.clone())));
                }
                if let Some(exception) =
                    [&exception, &inner].into_iter().find(|exception| wanted.holds(exception))
                {
                    let thrown = Some(Rc::new(Thrown { exception: exception.clone(), target }));
                    return Ok(Some((handler, ErrorRecord { thrown, ..error.clone() })));
                }
            }
        }
        if error.thrown.is_none() && handlers.iter().any(|handler| !handler.types.is_empty()) {
            self.check_error(error, "type", error.span.unwrap_or_default());
        }
        Ok(handlers
            .into_iter()
            .find(|handler| handler.types.is_empty())
            .map(|handler| (handler, error.clone())))
    }

    async fn handle(&mut self, handler: &Catch, error: &ErrorRecord, sink: &Sink) -> Result<(), Stop> {
        self.meter.charge(64)?;
        self.report_one_gap(error);
        let record = self.record_error(error);
        let _item = self.frame.scope.shadow("_", record);
        let outer = self.handling.replace(error.clone());
        self.state.succeeded = false;
        let result = self.block(&handler.body, sink).await;
        self.handling = outer;
        result
    }

    pub(super) async fn try_statement(
        &mut self,
        body: &[Statement],
        catches: &[Catch],
        finally: &[Statement],
        sink: &Sink,
    ) -> Result<(), Stop> {
        let was_caught = std::mem::replace(&mut self.frame.is_caught, true);
        let mut result = self.block(body, sink).await;
        self.frame.is_caught = was_caught;
        if let Err(Stop::Error(error)) = &result {
            if is_limit(error) {
                return result;
            }
            if let Some((catch, error)) = self.find_handler(error, catches.iter().collect())? {
                result = self.handle(catch, &error, sink).await;
            }
        }
        self.block(finally, sink).await.and(result)
    }

    pub(super) async fn throw(&mut self, value: Option<&Statement>) -> Result<(), Stop> {
        let error = match value {
            Some(value) => error_from(&self.value_of(value).await?.unwrap_or_default()),
            None => self.handling.clone().unwrap_or_else(|| error_from(&Value::Null)),
        };
        // As in PowerShell, SilentlyContinue swallows even a throw that nothing catches.
        let is_silent = !self.frame.is_caught && self.preference(Stream::Error) == Action::Silent;
        Err(error.ending(if is_silent { Ends::Statement } else { Ends::Script }).into())
    }
}
