//! Error records: the message, the location and a hint.

use std::borrow::Cow;
use std::fmt;
use std::rc::Rc;

use crate::gap::Mark;
use crate::lex::Span;
use crate::parse::ast::Source;
use crate::value::Value;

/// PowerShell's error categories.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Category {
    /// The text is not in the language.
    ParserError,
    /// A command, parameter or object of that name does not exist.
    ObjectNotFound,
    PermissionDenied,
    InvalidArgument,
    InvalidOperation,
    InvalidType,
    LimitsExceeded,
    /// The script reported the error itself.
    NotSpecified,
    /// A script has thrown it.
    OperationStopped,
    /// Another of PowerShell's categories.
    Other(usize),
}

/// `Category::Other` holds an index in this list.
const OTHERS: &str = "OpenError CloseError DeviceError DeadlockDetected InvalidData InvalidResult MetadataError \
            NotImplemented NotInstalled OperationTimeout SyntaxError ResourceBusy ResourceExists ResourceUnavailable \
            ReadError WriteError SecurityError ProtocolError ConnectionError AuthenticationError QuotaExceeded NotEnabled \
            ParserError ObjectNotFound PermissionDenied InvalidArgument InvalidOperation InvalidType LimitsExceeded \
            OperationStopped";

impl Category {
    /// The category that a script names.
    pub(crate) fn named(name: &str) -> Category {
        OTHERS
            .split(' ')
            .position(|known| known.eq_ignore_ascii_case(name))
            .map_or(Category::NotSpecified, Category::Other)
    }
}

impl fmt::Display for Category {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Category::Other(at) = self {
            f.write_str(OTHERS.split(' ').nth(*at).unwrap_or_default())
        } else {
            fmt::Debug::fmt(self, f)
        }
    }
}

/// How much an error terminates.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ends {
    /// Nothing. The error is non-terminating, and the pipeline continues with the next object.
    Nothing,
    /// The statement in which it happened; the next one runs.
    Statement,
    /// The script: its text is not in the language, a limit was reached, or `-ErrorAction Stop` said so.
    Script,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ErrorRecord {
    pub message: String,
    pub category: Category,
    /// Fully qualified id: stable, for tests and checks.
    pub id: Cow<'static, str>,
    /// Where in the source it happened, when known.
    pub span: Option<Span>,
    /// What to do about it.
    pub hint: Option<String>,
    /// The citation of the rule behind the refusal.
    pub rule: Option<Cow<'static, str>>,
    pub ends: Ends,
    /// What `catch` sees; `None` for a plain RuntimeException.
    pub thrown: Option<Rc<Thrown>>,
    pub origin: Option<Rc<Origin>>,
}

/// The .NET side of an error.
#[derive(Clone, Debug, Default)]
pub struct Thrown {
    /// `$_.Exception`.
    pub exception: Value,
    /// `$_.TargetObject`.
    pub target: Value,
}

/// The data for an error's `InvocationInfo`, and whether it is about a gap.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Origin {
    pub(crate) command: Option<&'static str>,
    /// The script that the span points into.
    pub(crate) source: Option<Rc<Source>>,
    /// The calls that were under way, as `ScriptStackTrace` lists them.
    pub(crate) trace: Option<String>,
    /// The error is non-terminating, unless the action is Stop.
    pub(crate) is_mild: bool,
    mark: Option<Mark>,
    /// See [`ErrorRecord::on_windows`].
    windows_message: Option<String>,
}

impl PartialEq for Thrown {
    fn eq(&self, other: &Self) -> bool {
        self.exception.type_name() == other.exception.type_name()
    }
}

impl ErrorRecord {
    /// Notes the script and the cmdlet in which it happened, unless they are known.
    pub(crate) fn locate(&mut self, source: &Rc<Source>, command: Option<&'static str>) {
        let origin = self.origin.get_or_insert_default();
        if origin.source.is_none() {
            let (is_mild, source) = (self.ends == Ends::Nothing, Some(source.clone()));
            *origin = Rc::new(Origin { command, source, trace: None, is_mild, ..Origin::clone(origin) });
        }
    }

    /// The called or dot-sourced script that [`Self::span`] points into; `None` for the script that was started.
    pub fn file(&self) -> Option<&str> {
        self.origin.as_ref()?.source.as_ref()?.file.get().map(String::as_str)
    }

    /// A non-terminating error about something that Windows has and the lab does not model. The user hears of it
    /// even if the script hides the error. Any error whose id ends in `NotModelled` counts as one, too.
    pub fn gap(id: impl Into<Cow<'static, str>>, message: impl Into<String>) -> Self {
        Self::refusal(Category::InvalidOperation, id, message).into_gap()
    }

    /// Makes it an error about a gap.
    #[must_use]
    pub fn into_gap(self) -> Self {
        self.marked(Mark::default())
    }

    /// The same, where the message has the words of Windows: `what` says in a sentence what the lab lacks.
    #[must_use]
    pub fn lacking(self, what: impl Into<String>) -> Self {
        self.marked(Mark { what: Some(what.into()), ..Mark::default() })
    }

    /// Makes it a gap only if the script hides it. That is for what is more likely a mistake of the script.
    #[must_use]
    pub fn gap_if_hidden(self) -> Self {
        let mark = Mark { is_doubtful: true, ..self.mark().unwrap_or_default() };
        self.marked(mark)
    }

    /// A gap that is also a mistake of the script, because its command may not exist on Windows either.
    pub(crate) fn of_unknown_command(self) -> Self {
        let mark = Mark { is_unknown_command: true, ..self.mark().unwrap_or_default() };
        self.marked(mark)
    }

    /// Whether the error comes from a gap, and not from a likely mistake of the script.
    pub fn is_only_gap(&self) -> bool {
        self.mark().is_some_and(|mark| !mark.is_doubtful && !mark.is_unknown_command)
    }

    /// Takes over the gap of the error that has led to this one.
    pub(crate) fn caused_by(self, cause: ErrorRecord) -> Self {
        let Some(mark) = cause.mark() else { return self };
        let what = mark.what.or(Some(cause.message));
        ErrorRecord { hint: cause.hint, ..self }.marked(Mark { what, ..mark })
    }

    /// Gives it the message that Windows would show, where its own tells more than Windows can know.
    #[must_use]
    pub fn on_windows(mut self, message: impl Into<String>) -> Self {
        Rc::make_mut(self.origin.get_or_insert_default()).windows_message = Some(message.into());
        self
    }

    /// The error as Windows would show it. A gap keeps its hint, because it tells of the simulation and not of a fault.
    #[must_use]
    pub fn without_advice(self) -> Self {
        let message = self.origin.as_ref().and_then(|it| it.windows_message.clone());
        let hint = self.hint.clone().filter(|_| self.is_only_gap());
        // The id of such an error names its cause too.
        let id = if message.is_some() { "OperationFailed".into() } else { self.id };
        ErrorRecord { message: message.unwrap_or(self.message), id, hint, rule: None, ..self }
    }

    fn marked(mut self, mark: Mark) -> Self {
        Rc::make_mut(self.origin.get_or_insert_default()).mark = Some(mark);
        self
    }

    pub(crate) fn mark(&self) -> Option<Mark> {
        let own = self.origin.as_ref().and_then(|origin| origin.mark.clone());
        own.or_else(|| self.id.ends_with("NotModelled").then(Mark::default))
    }

    /// Gives it an exception of this .NET type. An exception that it had becomes the inner one.
    pub fn exception(mut self, type_name: &'static str) -> Self {
        let Thrown { exception: inner, target } = self.thrown.as_deref().cloned().unwrap_or_default();
        let exception = crate::dotnet::exception(type_name, &self.message, inner);
        self.thrown = Some(Rc::new(Thrown { exception, target }));
        self
    }

    /// A mistake in the script itself: the statement ends here.
    pub fn mistake(category: Category, id: impl Into<Cow<'static, str>>, message: impl Into<String>) -> Self {
        let ends = match category {
            Category::ParserError | Category::LimitsExceeded => Ends::Script,
            _ => Ends::Statement,
        };
        ErrorRecord {
            message: message.into(),
            category,
            id: id.into(),
            span: None,
            hint: None,
            rule: None,
            ends,
            thrown: None,
            origin: None,
        }
    }

    /// A non-terminating error: it is shown and the script continues, as in PowerShell.
    pub fn refusal(category: Category, id: impl Into<Cow<'static, str>>, message: impl Into<String>) -> Self {
        Self::mistake(category, id, message).ending(Ends::Nothing)
    }

    /// The text is not in the language.
    pub(crate) fn syntax(id: &'static str, span: Span, message: impl Into<String>) -> Self {
        Self::mistake(Category::ParserError, id, message).at(span)
    }

    /// A construct PowerShell has and this console has not.
    pub(crate) fn unsupported(what: &str, span: Span) -> Self {
        Self::syntax("OutsideSubset", span, format!("{what} is not supported by this console.")).into_gap()
    }

    pub(crate) fn wrong_type(id: &'static str, message: impl Into<String>) -> Self {
        Self::mistake(Category::InvalidType, id, message)
    }

    /// Sets the source location, unless a more precise one is already set.
    #[must_use]
    pub fn at(mut self, span: Span) -> Self {
        self.span.get_or_insert(span);
        self
    }

    #[must_use]
    pub fn ending(self, ends: Ends) -> Self {
        ErrorRecord { ends, ..self }
    }

    #[must_use]
    pub fn hint(mut self, hint: impl Into<String>) -> Self {
        self.hint = Some(hint.into());
        self
    }

    #[must_use]
    pub fn rule(mut self, rule: impl Into<Cow<'static, str>>) -> Self {
        self.rule = Some(rule.into());
        self
    }

    /// Notes for an administrator from the cited rule: the event or error code of Windows, and where the lab
    /// is simpler.
    pub fn in_windows(&self) -> Vec<String> {
        let rule = self.rule.as_deref().unwrap_or_default();
        rule.split([',', ';']).filter_map(|part| windows_note(part.trim())).collect()
    }

    /// The text ended in the middle of something: a console may ask for another line.
    pub fn wants_more(&self) -> bool {
        self.id == INCOMPLETE
    }
}

fn windows_note(part: &str) -> Option<String> {
    let is_event = part.len() >= 4 && part.bytes().all(|byte| byte.is_ascii_digit());
    let about_the_lab = part.strip_prefix("that ");
    let ends_in = |words: &str| about_the_lab.and_then(|text| text.strip_suffix(words));
    if part.starts_with("0x") {
        Some(format!("Windows reports the error {part}."))
    } else if is_event {
        Some(format!("Windows logs event {part}."))
    } else if let Some(text) = ends_in(" is assumed") {
        Some(format!("The lab assumes that {text}."))
    } else {
        ends_in(" is a simplification").map(|text| format!("The lab makes this simplification: {text}."))
    }
}

/// The id of errors that another line of input could fix.
pub(crate) const INCOMPLETE: &str = "IncompleteInput";

impl fmt::Display for ErrorRecord {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message)
    }
}

impl std::error::Error for ErrorRecord {}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_error_shows_its_rule_without_internal_references() {
        let notes = |rule: &'static str| {
            ErrorRecord::refusal(Category::InvalidOperation, "X", "No.").rule(rule).in_windows().join(" ")
        };
        assert_eq!(notes("S1-36, facts: quorum §4"), "");
        assert_eq!(notes("facts: migration §7, 21502"), "Windows logs event 21502.");
        assert_eq!(notes("facts: migration §7, 0x80071398"), "Windows reports the error 0x80071398.");
        assert_eq!(
            notes("facts: membership §2; that the last one stays is assumed"),
            "The lab assumes that the last one stays."
        );
    }
}
