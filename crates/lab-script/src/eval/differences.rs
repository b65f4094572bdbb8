//! What works here and gives another result in Windows PowerShell 5.1 (facts: powershell §4).

use super::Machine;
use super::stream::handle_of;
use crate::cmdlet::built_in_module;
use crate::dotnet::{self, is_among};
use crate::error::ErrorRecord;
use crate::lex::Span;
use crate::ops::{self, BinaryOp, Comparison};
use crate::parse::ast::{Accessor, Expr, ExprKind, ScriptBlock, StatementKind};
use crate::value::number::to_int;
use crate::value::{Distance, TimeSpan, Value};

const AS_TEXT: &str = "The lab lets the script use an enumeration as text, but PowerShell does not.";
const TO_STRING: &str = "Call ToString() first.";

/// The first item of a list; any other value itself.
fn first_item(value: &Value) -> Value {
    match value {
        Value::List(list) => list.borrow().items.first().cloned().unwrap_or_default(),
        other => other.clone(),
    }
}

impl Machine {
    /// Reports a command or parameter that Windows PowerShell 5.1 lacks. The lab's own scripts may use them.
    pub(crate) fn report_powershell_7(&mut self, subject: &str, span: Span) {
        if !self.frame.source.is_method.get() {
            let what = format!("{subject} needs PowerShell 7, but Windows Server comes with 5.1.");
            self.gap(what, "In Windows PowerShell, this is an error.", span);
        }
    }

    /// For what 5.1 answers differently without an error. It is no gap, because the result is true of PowerShell 7.
    pub(crate) fn warn_of_powershell_7_feature(&mut self, what: &str) {
        if !self.frame.source.is_made.get() {
            self.tree().warn_once(format!(
                "{what} works here and in PowerShell 7, but not in Windows PowerShell 5.1."
            ));
        }
    }

    /// Dates have no `Kind` here. It is no gap, because Windows too writes no zone for a date of unspecified kind.
    pub(crate) fn check_date_format(&mut self, format: &str) {
        if format.eq_ignore_ascii_case("o") || format.ends_with('K') {
            let text =
                "The lab omits the time zone in the formats o and K, whereas Windows may add Z or an offset.";
            self.warn_script_file(text);
        }
    }

    pub(super) fn check_operands(&mut self, op: BinaryOp, left: &Value, right: &Value, span: Span) {
        use Comparison::{Eq, Like, Match, Ne, NotLike, NotMatch};
        self.check_comparison(op, left, right, span);
        if matches!((op, left), (BinaryOp::Add, Value::Word(word)) if word.appends(right)) {
            self.gap(AS_TEXT.into(), TO_STRING, span);
        }
        if matches!((op, left), (BinaryOp::Add | BinaryOp::Format, Value::Str(_))) {
            self.check_as_text(right, span);
        }
        if let (BinaryOp::Format, Some(format)) = (op, left.as_str()) {
            let places = format.split('{').filter_map(|it| it.split_once('}')?.0.split_once(':'));
            // A number's format may end in K too.
            places.filter(|it| it.1.len() == 1).for_each(|it| self.check_date_format(it.1));
        }
        if matches!(op, BinaryOp::Split(_) | BinaryOp::Replace(_) | BinaryOp::Compare(Match | NotMatch, _)) {
            self.check_line_ends(left, right, span);
        }
        if matches!(op, BinaryOp::Compare(Eq | Ne | Like | NotLike | Match | NotMatch, _)) {
            self.check_error_text(left, right, span);
        }
    }

    /// Reports operands that PowerShell compares or adds by other rules.
    pub(crate) fn check_comparison(&mut self, op: BinaryOp, left: &Value, right: &Value, span: Span) {
        use Comparison::{Contains, Eq, Ge, Gt, In, Le, Lt, Ne, NotContains, NotIn};
        match op {
            BinaryOp::Compare(In | NotIn, case) => {
                return self.check_comparison(BinaryOp::Compare(Contains, case), right, left, span);
            }
            _ if right.is_null() => return,
            BinaryOp::Compare(Eq | Ne | Contains | NotContains, _) => {
                self.check_own_method(left, "Equals", span)
            }
            BinaryOp::Compare(Ge | Gt | Le | Lt, _) => self.check_own_method(left, "CompareTo", span),
            BinaryOp::Add | BinaryOp::Subtract if matches!(left, Value::Duration(_)) => (),
            _ => return,
        }
        if !right.is_number() || !matches!(first_item(left), Value::Duration(_)) {
            return;
        }
        let ticks = Value::from(TimeSpan::from_ticks(to_int(right).unwrap_or(i64::MAX)));
        let mut result = |right| ops::binary(op, left, right, &mut self.meter).map(|it| it.to_string()).ok();
        if result(right) != result(&ticks) {
            let what = "When a number meets a time span, the lab reads it as seconds, whereas PowerShell reads it as ticks.";
            self.gap(what.into(), "Use its TotalSeconds, or New-TimeSpan.", span);
        }
    }

    /// Reports a value, or a list of them, whose class has a method with which .NET would compare it.
    pub(crate) fn check_own_method(&mut self, compared: &Value, method: &str, span: Span) {
        if self.has_class_method(&first_item(compared), method) {
            let what =
                format!("The lab does not call the method {method} of a class when it sorts or compares.");
            self.gap(what, "Sort or compare by a property, or call the method yourself.", span);
        }
    }

    /// The same as [`Self::check_operands`] for the methods of a text, date or list.
    pub(super) fn check_arguments(&mut self, text: &Value, method: &str, args: &[Value], span: Span) {
        if let (Value::List(_), []) | (Value::Type(_), [Value::List(_)]) = (text, args)
            && is_among("Sort", method)
        {
            self.check_own_method(args.first().unwrap_or(text), "CompareTo", span);
        }
        if matches!(text, Value::List(_)) && is_among("Contains IndexOf LastIndexOf Remove", method) {
            self.check_own_method(text, "Equals", span);
        }
        if let (Value::Date(_), [Value::Str(format), ..]) = (text, args) {
            self.check_date_format(format);
        }
        if let (Value::Str(lines), [separator]) = (text, args)
            && is_among("Split", method)
            && dotnet::text::is_new_line(separator)
            && lines.contains('\n')
        {
            // This is not a gap, because most scripts go on to drop the empty items.
            let text = "In the lab, Split at NewLine gives no empty items. Windows PowerShell 5.1 gives one between each CR and LF.";
            self.tree().warn_once(text.into());
        }
        if let (Value::Str(_), [sought, ..]) = (text, args)
            && is_among("Contains EndsWith IndexOf Replace Split StartsWith", method)
        {
            self.check_line_ends(text, sought, span);
            if is_among("Contains EndsWith StartsWith", method) {
                self.check_error_text(text, sought, span);
            }
        }
    }

    /// The text of an enumeration that was released as text, if only that has the method.
    pub(super) fn text_for_method(&mut self, whole: &Value, name: &str) -> Option<Value> {
        let Value::Word(word) = whole else { return None };
        let text = Value::from(word.word());
        let has_it = |value| dotnet::methods(value).iter().any(|known| known.eq_ignore_ascii_case(name));
        (word.was_text() && has_it(&text) && !has_it(whole)).then(|| {
            self.gap(AS_TEXT.into(), TO_STRING, Span::default());
            text
        })
    }

    /// Reports a property that is used as a condition, and may be false on Windows.
    pub(super) fn check_truth(&mut self, tested: &Expr, value: &Value) {
        let Some(word) = value.as_str() else { return };
        match &tested.kind {
            ExprKind::Paren(inner) if let StatementKind::Expr(inner) = &inner.kind => {
                self.check_truth(inner, value)
            }
            ExprKind::Postfix(_, steps)
                if let Some(Accessor::Member { name, .. }) = steps.last()
                    && let ExprKind::Literal(name) = &name.kind
                    && self.state.host.objects().may_be_zero(&name.to_string(), word) =>
            {
                let what = format!("In the lab, {name} is text, so {word} counts as true.");
                self.gap(what, "On Windows, it may be false. Compare it with -eq.", tested.span);
            }
            _ => (),
        }
    }

    /// Reports the output of a Format cmdlet that is used as text.
    pub(super) fn check_formatted(&mut self, value: &Value) {
        let is_edge = |it: &Value| it.native::<crate::format::report::Edge>().is_some();
        if is_edge(value)
            || matches!(value, Value::List(list) if list.borrow().items.last().is_some_and(is_edge))
        {
            let what = "The lab turns the output of a Format cmdlet into its lines, whereas PowerShell returns only type names.";
            self.gap(what.into(), "Pipe it to Out-String first.", Span::default());
        }
    }

    /// Reports a list that was given for a single value. PowerShell refuses even a list of one.
    pub(super) fn report_list(&mut self, parameter: &str, span: Span) {
        let what = format!("The lab accepts a list for -{parameter}, but PowerShell does not.");
        self.gap(what, "Specify one item, such as $list[0].", span);
    }

    /// Redeclaring a common parameter is not an error, because saved scripts may have such a parameter.
    pub(super) fn check_parameter_names(&mut self, advanced: &ScriptBlock) {
        if let Some(name) = advanced.name_taken_twice() {
            let what = format!("The lab lets a script declare the common parameter -{name} again.");
            self.gap(what, "PowerShell cannot call it. Remove or rename the parameter.", Span::default());
        }
    }

    fn check_line_ends(&mut self, text: &Value, sought: &Value, span: Span) {
        let pattern = first_item(sought);
        let (Some(text), Some(pattern)) = (text.as_str(), pattern.as_str()) else { return };
        // A class or an alternative takes either line end.
        let needs_both =
            (pattern.contains("\r\n") || pattern.contains(r"\r\n")) && !pattern.contains(['[', '|']);
        if needs_both && text.contains('\n') && !text.contains('\r') {
            let what = "The script looks for CR LF, but lines in the lab end in LF.";
            self.gap(what.into(), r"The pattern \r?\n finds both.", span);
        }
    }

    /// Reports a test of the last error's message or id.
    fn check_error_text(&mut self, tested: &Value, sought: &Value, span: Span) {
        if sought.as_str().is_none_or(str::is_empty) {
            return;
        }
        let Some(error) = self.state.errors.borrow().items.first().and_then(handle_of::<ErrorRecord>) else {
            return;
        };
        let is_of_error = |text: &str| text == error.id || text.ends_with(&error.message);
        let is_tested = match tested {
            Value::Object(object) => object.borrow().text.as_deref().is_some_and(is_of_error),
            other => other.as_str().is_some_and(is_of_error),
        };
        if is_tested && error.id != "NoMatchingEventsFound" {
            self.check_error(&error, "wording", span);
        }
    }

    /// Reports that a script decides by a part of an error, if the lab has made that part up.
    pub(super) fn check_error(&mut self, error: &ErrorRecord, part: &str, span: Span) {
        if let Some(command) = error.origin.as_ref().and_then(|origin| origin.command)
            && built_in_module(command).is_none()
            && !command.contains("-Lab")
        {
            let what =
                format!("The script tests the {part} of an error of {command}, which is the lab's own.");
            self.gap(what, "On Windows, it may take another branch.", span);
        }
    }

    /// Reports a property of an object that remoting would have turned into text, or one that it would have added.
    pub(super) fn check_remote_property(&mut self, whole: &Value, name: &str, span: Option<Span>) {
        let Value::Object(object) = whole else { return };
        let distance = object.borrow().distance;
        if distance == Distance::Result && is_among("RunspaceId", name) {
            self.blank_property(&whole.type_name(), name, span);
        } else if distance == Distance::InsideResult {
            let what = "The lab keeps the objects inside a remote result or argument, whereas Windows may keep only their text.";
            self.gap(
                what.into(),
                "Read their properties on the computer that they come from.",
                span.unwrap_or_default(),
            );
        }
    }

    pub(super) fn check_remote_method(&mut self, whole: &Value, name: &str, span: Span) {
        if matches!(whole, Value::Object(object) if object.borrow().distance != Distance::Local)
            && !is_among("Equals ForEach ToString Where", name)
        {
            let what = format!(
                "The lab calls {name}() on a remote result, which is only a copy of the properties on Windows."
            );
            self.gap(what, "Call it inside the block.", span);
        }
    }
}
