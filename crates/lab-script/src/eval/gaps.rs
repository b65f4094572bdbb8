//! Where the evaluator meets a gap of the lab, and how the user hears of it.

use super::Machine;
use crate::dotnet::{self, is_among};
use crate::error::ErrorRecord;
use crate::format::default_view::{FILE, FOLDER};
use crate::lex::Span;
use crate::parse::ast::{Key, Prefix, Variable};
use crate::transcript::Item;
use crate::value::{Object, Value, same_name};

const BLANK: &str = "The script continues with $null in its place.";

/// Properties that scripts try on any object: those that PowerShell adds, and those of remoting.
const OF_ANY_OBJECT: &str = "Count Length PSComputerName PSIsContainer PSShowComputerName RunspaceId";

/// Variables that have a value on every Windows Server, and may have none here.
const AUTOMATIC: &str = "ExecutionContext OutputEncoding PROFILE PSSessionOption";

/// Variables that Windows lets no script assign. Only the global `$Error` is among them.
pub(super) const READ_ONLY: [&str; 11] = [
    "Error",
    "ExecutionContext",
    "HOME",
    "Host",
    "PID",
    "PSCulture",
    "PSEdition",
    "PSHOME",
    "PSUICulture",
    "PSVersionTable",
    "ShellId",
];

/// Variables that a remote block has of its own, apart from the read-only ones and the preferences.
const OF_ANY_SESSION: &str = "true false LASTEXITCODE PSDefaultParameterValues";

/// Whether every Windows Server has this variable.
pub(crate) fn is_on_windows(name: &str) -> bool {
    is_among(AUTOMATIC, name) || is_read_only(name)
}

fn is_read_only(name: &str) -> bool {
    READ_ONLY.iter().any(|known| known.eq_ignore_ascii_case(name))
}

/// Whether it is no surprise that an object lacks this property.
pub(super) fn is_optional(name: &str) -> bool {
    is_among(OF_ANY_OBJECT, name)
}

impl Machine {
    /// Reports a gap that is no error: the script goes on with a blank, or with less than Windows would give.
    pub(crate) fn gap(&mut self, what: String, hint: &str, span: Span) {
        let mut error = ErrorRecord::gap("NotModelled", what).hint(hint).at(span);
        error.locate(&self.frame.source, None);
        self.report_one_gap(&error);
    }

    /// Warns of the gap, if any, behind an error that the user will not see.
    pub(crate) fn report_one_gap(&mut self, error: &ErrorRecord) {
        if self.status.borrow_mut().gaps.add(error).is_some() {
            self.report_pending_gaps();
        }
    }

    /// Warns of the gaps that the user has not heard of. No preference or redirection applies.
    pub(super) fn report_pending_gaps(&mut self) {
        for warning in self.status.borrow_mut().gaps.take_warnings() {
            self.transcript.push_item(Item::Warning(warning));
        }
    }

    /// Whether a member that a value lacks here may be there on Windows.
    pub(super) fn lacks_member(&self, whole: &Value, name: &str) -> bool {
        !is_optional(name) && dotnet::lacks_member(whole, name) && self.class(&whole.type_name()).is_none()
    }

    /// The same for a static member.
    pub(super) fn lacks_static(&self, of: &Value, name: &str) -> bool {
        matches!(of, Value::Type(of) if of.lacks(name) && self.class(&of.name()).is_none())
    }

    /// Reports a property that reads as `$null` only here.
    pub(super) fn blank_property(&mut self, type_name: &str, name: &str, span: Option<Span>) {
        self.gap(lacks(type_name, name), BLANK, span.unwrap_or_default());
    }

    /// The same for an item of a list.
    pub(super) fn blank_item(&mut self, index: &Value, span: Span) {
        self.gap(
            format!("The lab does not know item {index} of a list that may be longer on Windows."),
            BLANK,
            span,
        );
    }

    /// Reports a property whose value is another on Windows.
    pub(super) fn check_difference(&mut self, whole: &Value, name: &str, span: Option<Span>) {
        if let Value::Object(object) = whole
            && object.borrow().is_model
            && let Some(found) = object.borrow().difference(name, &*self.state.host)
        {
            self.gap(found.what.to_owned(), found.hint, span.unwrap_or_default());
        }
    }

    /// The value of a property that a pattern has chosen, if it differs on Windows in a way that only deserves a warning.
    pub(crate) fn incidental_value(&mut self, whole: &Value, name: &str) -> Option<Value> {
        let Value::Object(object) = whole else { return None };
        let object = object.borrow();
        object.difference(name, &*self.state.host).filter(|it| object.is_model && it.is_incidental)?;
        self.warn_of_difference(&object, name);
        object.get(name).cloned()
    }

    /// Reports the differences in all that an export lists of an object. Without a place, it only warns.
    pub(crate) fn check_listed(&mut self, whole: &Value, span: Option<Span>) {
        if let Value::Object(object) = whole
            && object.borrow().is_model
        {
            for (name, _) in dotnet::properties(whole) {
                let found = object.borrow().difference(&name, &*self.state.host);
                match span.filter(|_| found.is_some_and(|it| !it.is_incidental)) {
                    Some(_) => self.check_difference(whole, &name, span),
                    None => self.warn_of_difference(&object.borrow(), &name),
                }
            }
        }
    }

    /// Reports an object that Windows writes differently inside a string.
    pub(super) fn check_as_text(&mut self, value: &Value, span: Span) {
        // Enough for the arguments of a format. A longer list seldom mixes types.
        const CHECKED: usize = 16;
        match value {
            Value::List(list) => {
                list.borrow().items.iter().take(CHECKED).for_each(|it| self.check_item_as_text(it, span))
            }
            one => self.check_item_as_text(one, span),
        }
    }

    fn check_item_as_text(&mut self, value: &Value, span: Span) {
        let is_file = matches!(value, Value::Object(it) if [FILE, FOLDER].contains(&it.borrow().type_name()));
        self.check_difference(value, "ToString", Some(span));
        if is_file {
            let text = "In a string, Windows PowerShell 5.1 may write a file or folder without its path. Use its FullName or Name.";
            self.warn_script_file(text);
        }
    }

    /// Warns if a script file prints such a property in a default view. It is no gap, because the script has not read it.
    pub(super) fn check_shown(&mut self, whole: &Value) {
        let Value::Object(object) = whole else { return };
        let object = object.borrow();
        let Some(view) = object.view.filter(|_| object.is_model && self.is_in_file()) else { return };
        let all = object.properties().iter().filter(|_| view.columns.is_empty()).map(|it| &*it.name);
        for name in view.columns.iter().map(|it| it.property).chain(all) {
            self.warn_of_difference(&object, name);
        }
    }

    /// Warns if a script file prints what Windows would lose under the headings of an earlier table.
    pub(super) fn check_columns(&mut self, value: &Value) {
        if self.transcript.shows_more(value) && !value.is_lab_only() {
            let text = "Windows uses the columns of the first table for all later output. Pipe each table to Format-Table.";
            self.warn_script_file(text);
        }
    }

    /// Released scripts print the lab's times as one line each, so that form stays.
    pub(super) fn check_time_span(&mut self, value: &Value) {
        if matches!(value, Value::Duration(_)) {
            let text =
                "Windows prints a time span as a list of its parts. Pipe it to Format-List to see them here.";
            self.warn_script_file(text);
        }
    }

    pub(crate) fn skip_null(&mut self, cmdlet: &str, span: Span) {
        let what = format!(
            "The lab skips a $null that is piped to {cmdlet}, whereas Windows may pass it on or report an error."
        );
        self.gap(what, "Test the value first.", span);
    }

    fn warn_of_difference(&mut self, object: &Object, name: &str) {
        if let Some(found) = object.difference(name, &*self.state.host) {
            self.tree().warn_once([found.what, found.hint].join(" "));
        }
    }

    /// Warns once of what matters only to a script that is taken to Windows, so a typed line gets no warning.
    pub(crate) fn warn_script_file(&mut self, text: &str) {
        if self.is_in_file() {
            self.tree().warn_once(text.into());
        }
    }

    /// Values and errors are the same in a typed line. So are gaps, except where Windows itself tells the two apart.
    pub(crate) fn is_in_file(&self) -> bool {
        let source = &self.frame.source;
        source.file.get().or(source.main_file.get()).is_some()
            || source.is_made_by_file.get() && !source.is_method.get()
    }

    /// Reports a blank for `$PSVersionTable[name]` and `.PSObject.Properties[name]`.
    pub(super) fn check_key(&mut self, whole: &Value, name: &str, span: Span) {
        let owner = match whole {
            Value::Map(_) if name.to_ascii_lowercase().contains("version") => whole.clone(),
            Value::List(list) if whole.type_name() == super::members::adapter::MEMBERS => {
                list.borrow().current.clone()
            }
            _ => return,
        };
        if self.lacks_member(&owner, name) {
            self.blank_property(&owner.type_name(), name, Some(span));
        }
    }

    /// Marks the error about a property that cannot be set, if Windows may have the property.
    pub(super) fn not_set(&self, error: ErrorRecord, whole: &Value, name: &str) -> ErrorRecord {
        match whole {
            _ if error.id != "PropertyNotFound" || !self.lacks_member(whole, name) => error,
            Value::Type(of) if self.class(&of.name()).is_some() => error,
            Value::Type(of) => error.lacking(lacks(&of.name(), name)),
            _ => error.lacking(lacks(&whole.type_name(), name)),
        }
    }

    /// Reports an assignment that Windows refuses.
    pub(crate) fn check_writable(&mut self, variable: &Variable, span: Span) {
        let name = &*variable.name;
        if !is_read_only(name) || matches!(variable.scope, Some(Prefix::Env | Prefix::Function)) {
            return;
        }
        if !same_name(name, "Error") || self.frame.scope.named(variable.scope).outwards().nth(1).is_none() {
            let what = format!("The lab lets the script assign ${name}, which is read-only on Windows.");
            self.gap(what, "On Windows, this is an error. Rename the variable.", span);
        }
    }

    /// Reports a remote block that calls a function of its caller.
    pub(super) fn check_function(&mut self, name: &str, span: Span) {
        if self
            .remote_scope
            .as_ref()
            .is_some_and(|it| self.frame.scope.has_function_beyond(it, Key::of(name)))
        {
            let what = format!("The lab lets a remote block call the local function {name}.");
            self.gap(what, "On Windows, it is not found there. Define it inside the block.", span);
        }
    }

    /// Whether a remote block gets a value from its caller that it would not get on Windows.
    fn is_from_caller(&self, variable: &Variable) -> bool {
        let (Some(border), None | Some(Prefix::Global | Prefix::Script)) =
            (&self.remote_scope, variable.scope)
        else {
            return false;
        };
        let (scope, name) = (&self.frame.scope, &*variable.name);
        let is_own = is_read_only(name)
            || is_among(OF_ANY_SESSION, name)
            || name.to_ascii_lowercase().ends_with("preference");
        !is_own && scope.has_variable_beyond(border, variable.key) && !scope.value(name).is_null()
    }

    /// Whether it is set here, or would be on Windows.
    pub(crate) fn has_variable(&self, name: &str) -> bool {
        self.frame.scope.owner(crate::parse::ast::Key::of(name)).is_some()
            || [AUTOMATIC, OF_ANY_SESSION].iter().any(|names| is_among(names, name))
            || self.unset_variable(name).is_ok_and(|it| !it.is_null())
    }

    /// Reports a variable that reads as `$null` only here, or only on Windows.
    pub(super) fn check_variable(&mut self, variable: &Variable, span: Span) {
        let name = &*variable.name;
        if matches!(variable.scope, Some(Prefix::Env)) {
            if variable.is_using && name.eq_ignore_ascii_case("ComputerName") {
                let what = format!("The lab reads $using:env:{name} on the remote computer.");
                self.gap(what, "Copy it into a variable first.", span);
            }
            self.check_environment(name, span);
        } else if variable.is_using && self.remote_scope.is_none() && self.job_start.is_none() {
            let what = format!("The lab reads $using:{name} outside a remote block or job.");
            self.gap(what, &format!("On Windows, that is an error. Write ${name}."), span);
        } else if self.is_from_caller(variable) {
            let what = format!("The lab lets a remote block read the local variable ${name}.");
            self.gap(what, &format!("On Windows, it is $null there. Write $using:{name}."), span);
        } else if is_among(AUTOMATIC, name) && self.frame.scope.owner(variable.key).is_none() {
            self.gap(format!("The lab has no value for ${name}."), BLANK, span);
        }
    }

    /// The same for a variable of the environment. Any of them may be set on the computer that the script is meant for.
    pub(crate) fn check_environment(&mut self, name: &str, span: Span) {
        // Only a 32-bit shell has it.
        if !self.state.knows_environment(name) && !name.eq_ignore_ascii_case("PROCESSOR_ARCHITEW6432") {
            let hint = format!("The script continues without it. Set $env:{name} first; $null will do.");
            self.gap(format!("The lab has no value for $env:{name}."), &hint, span);
        }
    }

    /// An environment variable of the process, of the user or of the machine.
    pub(super) fn environment_of(&mut self, name: &str, target: Option<&Value>) -> Value {
        self.check_environment(name, Span::default());
        let value = self.state.environment(name);
        let Some(target) = target.map(Value::to_string).filter(|it| !is_among("Process 0", it)) else {
            return value;
        };
        if let Some(set) = self.state.session.machine_environment.get(&self.state.machine_key(name)) {
            return set.clone();
        }
        if is_among("Machine 2", &target) && is_among("TEMP TMP", name) {
            return r"C:\Windows\TEMP".into();
        }
        if !value.is_null() {
            let what =
                format!("The lab returns the process's value of $env:{name} for the target {target} too.");
            self.gap(what, "On Windows, it may have another value there, or none.", Span::default());
        }
        value
    }

    /// The lab stands for Windows PowerShell 5.1, which cannot read a script with such an operator.
    pub(super) fn check_powershell_7_operator(&mut self, operator: &str, span: Span) {
        if !self.frame.source.is_method.get() {
            let what =
                format!("The operator {operator} needs PowerShell 7, but Windows Server comes with 5.1.");
            self.gap(what, "Write it with if and else.", span);
        }
    }

    /// Reports what `#Requires` asks for in the running script and the lab lacks.
    pub(super) fn check_requirements(&mut self) {
        let source = self.frame.source.clone();
        for (line, text) in (1..).zip(source.lines()) {
            let Some((_, rest)) =
                text.trim_start().split_at_checked(9).filter(|(first, _)| same_name(first, "#requires"))
            else {
                continue;
            };
            let span = Span { line, column: 1, ..Span::default() };
            if requires_newer_powershell(rest) {
                let what = "#Requires asks for a newer PowerShell than 5.1, which the lab simulates.";
                self.gap(
                    what.into(),
                    "Windows Server needs PowerShell 7 installed to run this script.",
                    span,
                );
            }
            let mut modules = required_modules(rest);
            let is_imported = |name: &str| {
                self.state.session.modules.iter().any(|it| same_name(&it.member("Name").to_string(), name))
            };
            modules.retain(|name| !self.state.host.catalog().has_module(name) && !is_imported(name));
            for module in modules {
                let what = format!("The lab has no module named '{module}'.");
                self.gap(what, "#Requires asks for it, but the script runs without it.", span);
            }
        }
    }
}

/// Whether the options of `#Requires` rule out Windows PowerShell 5.1.
fn requires_newer_powershell(options: &str) -> bool {
    let words: Vec<&str> =
        options.split([' ', '\t', ':', '\'', '"']).filter(|word| !word.is_empty()).collect();
    words.windows(2).any(|pair| {
        let major = pair[1].split('.').next().and_then(|major| major.parse::<u32>().ok());
        same_name(pair[0], "-Version") && major > Some(5)
            || same_name(pair[0], "-PSEdition") && same_name(pair[1], "Core")
    })
}

/// The sentence about a member of a .NET type.
pub(super) fn lacks(type_name: &str, member: &str) -> String {
    format!("The lab does not model {member} of [{type_name}].")
}

/// The names after `-Modules` or `-PSSnapin`, each alone or as `@{ ModuleName = … }`.
fn required_modules(line: &str) -> Vec<&str> {
    let (mut names, mut is_list, mut is_table, mut before) = (Vec::new(), false, false, "");
    for part in line.split_inclusive([' ', '\t', ',', ';', '=', '{', '}']) {
        let word = part.trim_matches(|c: char| c.is_whitespace() || ",;=@(){}'\"".contains(c));
        if word.starts_with('#') {
            break;
        } else if let Some(option) = word.strip_prefix('-') {
            is_list = is_among("Module Modules PSSnapin", option);
        } else if is_list && !word.is_empty() {
            names.extend((!is_table || same_name(before, "ModuleName")).then_some(word));
            before = word;
        }
        is_table = part.ends_with('{') || is_table && !part.ends_with('}');
    }
    names
}
