//! Blocks that PowerShell runs apart from the script: in a job, or on another machine.

use std::cell::Cell;
use std::collections::BTreeSet;
use std::rc::Rc;

use crate::cmdlet::prelude::*;
use crate::dotnet::is_among;
use crate::eval::errors::is_limit;
use crate::eval::scope::Scope;
use crate::eval::stream::{Action, Sink, Stream};
use crate::eval::{Code, Machine};
use crate::highlight::{Token, tokens};
use crate::lex::Span;
use crate::parse::ast::{Key, Prefix};
use crate::value::{DateTime, Distance, Map, Word};

/// Running a block apart takes the stack of this many expressions.
const DEPTH: u32 = 10;
const MAX_REMOTE_VALUES: usize = 1_000;
/// A job that sleeps more often than this, or again after a day, is taken to be endless.
const MAX_JOB_SLEEPS: u64 = 1_000;
const MAX_JOB_TICKS: i64 = 86_400 * 10_000_000;
/// A script that keeps sleeping shows its output after this many sleeps, even in the middle of a statement.
const SLEEPS_PER_PAUSE: u64 = 100;

/// What a session keeps from one block to the next.
#[derive(Clone)]
pub struct Runspace(Scope, Rc<Cell<Option<ProcessState>>>);

/// What each process has for itself on Windows, so that a job or a remote block cannot change its caller's.
pub(super) struct ProcessState {
    location: String,
    locations: Vec<String>,
    environment: Map,
    modules: Vec<Value>,
}

impl Default for Runspace {
    fn default() -> Runspace {
        Runspace(Scope::global(), Rc::default())
    }
}

/// What a block has left behind.
pub struct Results {
    /// For a job, the records of its errors and messages are among these.
    pub output: Vec<Value>,
    /// The error that ended it.
    pub failure: Option<ErrorRecord>,
    pub(super) began: DateTime,
    pub(super) ended: DateTime,
}

impl Results {
    /// For a block that could not start.
    pub fn failed(error: ErrorRecord, now: DateTime) -> Results {
        Results { output: Vec::new(), failure: Some(error), began: now, ended: now }
    }
}

impl Invocation<'_> {
    /// The block of `-ScriptBlock`, or the script that `-FilePath` names.
    pub fn block_or_file(&mut self) -> Result<Rc<Code>, ErrorRecord> {
        match (self.block("ScriptBlock"), self.text("FilePath").map(str::to_owned)) {
            (Some(block), _) => Ok(block),
            (None, Some(path)) => self.script_file(&path),
            (None, None) => {
                let message = format!("{} needs -ScriptBlock or -FilePath.", self.cmdlet.name);
                Err(crate::bind::binding_error("MissingMandatoryParameter", message))
            }
        }
    }

    pub(super) fn script_file(&mut self, path: &str) -> Result<Rc<Code>, ErrorRecord> {
        let text = self.files().read(path)?;
        self.machine.compile_file(path, &text)
    }

    /// Runs the file of a script module, and makes its functions global in the script, job or session that asks.
    pub async fn import_file(&mut self, path: &str) -> Result<(), Stop> {
        let global = self.machine.frame.scope.named(Some(Prefix::Global));
        let (code, scope) = (self.script_file(path)?, global.child(true));
        let full = self.full_path(path);
        let (folder, file) = crate::files::path::split(&full);
        scope.define("PSScriptRoot", folder.into());
        if let Some((name, _)) = file.rsplit_once('.').filter(|(_, end)| end.eq_ignore_ascii_case("psm1")) {
            let module = Object::new("System.Management.Automation.PSModuleInfo")
                .with("Name", name)
                .with("Path", full.as_str());
            scope.set_module(
                module.with("ModuleBase", folder).with("PrivateData", Value::Null).shown_as(name).into(),
            );
        }
        self.machine.invoke_in(Some(&full), &code, &[], scope.clone(), &Sink::Nowhere).await?;
        scope.export_functions(&global);
        let modules = self.imported_modules();
        modules.retain(|it| it.member("Path").as_str() != Some(&full));
        modules.extend(scope.module_at(&full));
        Ok(())
    }

    /// The table of a module's manifest, or of another data file.
    pub async fn read_manifest(&mut self, path: &str) -> Result<Value, Stop> {
        let code = self.script_file(path)?;
        let is_code = |(at, token): &(std::ops::Range<usize>, Token)| match token {
            Token::Command | Token::Type => true,
            Token::Variable => !is_among("$false $null $PSEdition $true", &code.text()[at.clone()]),
            _ => false,
        };
        if tokens(code.text()).iter().any(is_code) {
            let error =
                ErrorRecord::gap("InvalidManifest", format!("The file '{path}' holds more than plain data."));
            return Err(error
                .hint("Remove its commands and variables; for a module, import its .psm1 file.")
                .into());
        }
        Ok(Value::from_output(self.invoke(&code, &[]).await?))
    }

    /// The modules that were loaded from `.psm1` files, the latest last.
    pub fn imported_modules(&mut self) -> &mut Vec<Value> {
        &mut self.machine.state.session.modules
    }

    /// The folder of a module on `$env:PSModulePath`. The lab does not know what another computer has there.
    pub fn installed_module(&mut self, name: &str) -> Option<String> {
        if self.machine.remote_scope.is_some() {
            return None;
        }
        let paths = self.machine.state.environment("PSModulePath").to_string();
        let places = paths
            .split(';')
            .filter(|it| !it.is_empty() && !name.is_empty() && !name.contains(['\\', '/', '*']));
        places.take(100).map(|place| format!(r"{place}\{name}")).find(|folder| {
            ["psd1", "psm1"].iter().any(|ending| {
                matches!(self.machine.tree().find(&format!(r"{folder}\{name}.{ending}")), Ok(Some(_)))
            })
        })
    }

    /// Runs a block with the values of `-ArgumentList` as a remote command. It sees the caller's variables.
    pub async fn run_remote(
        &mut self,
        code: &Code,
        input: &[Value],
        session: Option<&Runspace>,
        is_job: bool,
    ) -> Result<Results, ErrorRecord> {
        let sink = if is_job { Sink::collector() } else { self.remote_collector() };
        self.run_remote_into(code, input, session, is_job, sink).await
    }

    /// The same, but prints each result at once, in order with the block's messages. `name` and `is_shown` are as for
    /// [`Self::with_computer_name`].
    pub async fn print_remote(
        &mut self,
        code: &Code,
        input: &[Value],
        session: Option<&Runspace>,
        name: &str,
        is_shown: bool,
    ) -> Result<Results, ErrorRecord> {
        self.run_remote_into(code, input, session, false, Sink::Remote(name.into(), is_shown)).await
    }

    async fn run_remote_into(
        &mut self,
        code: &Code,
        input: &[Value],
        session: Option<&Runspace>,
        is_job: bool,
        sink: Sink,
    ) -> Result<Results, ErrorRecord> {
        let scope = self.machine.frame.scope.remote_child();
        crate::eval::state::reset_preferences(&scope);
        if self.is_what_if() && !code.text().to_ascii_lowercase().contains("using:whatif") {
            self.machine.tree().warn_once(
                "As on Windows, -WhatIf does not apply inside a remote block, unless you pass it in.".into(),
            );
        }
        let caller = self.machine.leave_process();
        if let Some(Runspace(kept, process)) = session {
            self.charge(scope.adopt(kept))?;
            if let Some(process) = process.take() {
                self.machine.set_process_state(process);
            }
        }
        let outer = self.machine.frame.clone();
        // The caller applies its own preference to the errors that come back.
        let action = self.bound.common.get("ErrorAction").map(Action::of);
        match action.unwrap_or(self.machine.preference(Stream::Error)) {
            _ if is_job => (),
            Action::Silent | Action::Ignore => self.machine.frame.redirect_errors(Sink::Nowhere),
            Action::Stop => self.machine.frame.redirect_errors(Sink::StoppingCaller),
            Action::Continue => (),
        }
        let outer_scope = self.machine.remote_scope.replace(scope.clone());
        let results = self.run_isolated(code, input, &scope, is_job, sink).await;
        (self.machine.frame, self.machine.remote_scope) = (outer, outer_scope);
        if let Some(Runspace(kept, process)) = session {
            kept.adopt(&scope);
            process.set(Some(self.machine.leave_process()));
        }
        self.machine.set_process_state(caller);
        results
    }

    /// PowerShell sends no block whose `$using:` variable was never set.
    fn check_using(&self, text: &str) -> Result<(), ErrorRecord> {
        let tokens = tokens(text);
        let words = |kind| tokens.iter().filter(move |it| it.1 == kind).map(|it| &text[it.0.clone()]);
        // A block within this one may use its variables, and is checked in its turn.
        let has_inner =
            words(Token::Command).any(|it| is_among("icm Invoke-Command sajb Start-Job Start-ThreadJob", it));
        let own: BTreeSet<String> =
            words(Token::Variable).filter(|_| has_inner).map(str::to_lowercase).collect();
        let plain = words(Token::Variable).filter(|it| !it.contains('{')).flat_map(using_names);
        let mut names = plain.filter(|it| {
            !it.contains(':')
                && !is_among("env global script", it)
                && !own.contains(&format!("${}", it.to_lowercase()))
        });
        let Some(name) = names.find(|name| !self.machine.has_variable(name)) else { return Ok(()) };
        let message = format!(
            "The value of the using variable '$using:{name}' cannot be retrieved because it has not been set in the local session."
        );
        Err(ErrorRecord::refusal(crate::Category::InvalidOperation, "UsingVariableIsUndefined", message))
    }

    /// The lab passes `$using:x` as `$x`, which would hide a place where the block has forgotten the prefix.
    fn warn_missing_using_prefix(&mut self, code: &Code, scope: &Scope) {
        let text = code.text().to_ascii_lowercase();
        let mut passed = BTreeSet::from_iter(using_names(&text));
        // Any parameter may have the same name.
        if passed.is_empty()
            || text.contains("function ")
            || text.contains("param(")
            || text.contains("param (")
        {
            return;
        }
        let (automatic, mut read) = (self.machine.state.new_global(), BTreeSet::new());
        passed.retain(|name| {
            !is_among("_ args env input PSItem", name)
                && automatic.value(name).is_null()
                && scope.local(Key::of(name), |_| ()).is_none()
        });
        for (at, _) in tokens(&text).into_iter().filter(|it| it.1 == Token::Variable) {
            let (name, rest) = (text[at.clone()].trim_matches(['$', '{', '}']), text[at.end..].trim_start());
            if rest.starts_with('=') || rest.starts_with("in ") {
                passed.remove(name.rsplit(':').next().unwrap_or(name));
            }
            read.insert(name);
        }
        for name in passed.intersection(&read) {
            let what = format!(
                "The lab sets ${name} to the value of $using:{name}, whereas PowerShell leaves it empty."
            );
            self.gap(what, "Write $using: in each place.");
        }
    }

    /// Call this when a cmdlet connects to another machine. It is no gap, because a site may have set up delegation.
    pub fn warn_of_second_hop(&mut self) {
        if self.machine.remote_scope.is_some() {
            self.machine.tree().warn_once("A remote block connects to another computer. Windows allows that only with credentials or delegation.".into());
        }
    }

    /// A result with the name of the machine that it comes from.
    pub fn with_computer_name(&mut self, value: &Value, name: &str, is_shown: bool) -> Value {
        self.machine.with_computer_name(value, name, is_shown)
    }

    /// Call this before each sleep, so that an endless job ends and an endless monitor shows its output.
    pub async fn note_sleep(&mut self) -> Result<(), ErrorRecord> {
        self.machine.sleeps += 1;
        if let Some((sleeps, began)) = self.machine.job_start {
            if self.machine.sleeps - sleeps > MAX_JOB_SLEEPS || self.now().0 - began.0 > MAX_JOB_TICKS {
                // Without steps it ends, whatever it catches or silences.
                return self.meter().charge(u64::MAX);
            }
        } else if self.machine.sleeps.is_multiple_of(SLEEPS_PER_PAUSE) {
            self.machine.flush_output();
            self.machine.pause(0).await;
        }
        Ok(())
    }

    /// Begins code in another session or process. The caller's `try` does not reach there, but its dry run guards real files.
    pub(super) fn leave_caller(&mut self) -> Result<Caller, ErrorRecord> {
        self.meter().enter(DEPTH)?;
        let is_dry_run = self.files().is_dry_run;
        let caller =
            Caller { frame: self.machine.frame.clone(), job_start: self.machine.job_start, is_dry_run };
        self.files().is_dry_run = is_dry_run || self.is_what_if();
        (self.machine.frame.call, self.machine.frame.is_caught) = (None, false);
        Ok(caller)
    }

    pub(super) fn return_to(&mut self, caller: Caller) {
        (self.machine.frame, self.machine.job_start) = (caller.frame, caller.job_start);
        self.files().is_dry_run = caller.is_dry_run;
        self.meter().leave(DEPTH);
    }

    /// Only a limit of the console is an error of the caller. A job has a share of the steps, and fails without more.
    pub(super) async fn run_isolated(
        &mut self,
        code: &Code,
        input: &[Value],
        scope: &Scope,
        is_job: bool,
        sink: Sink,
    ) -> Result<Results, ErrorRecord> {
        self.charge(code.text().len() / 16)?;
        self.check_using(code.text())?;
        self.warn_missing_using_prefix(code, scope);
        self.machine.state.session.give_process_id(scope);
        for name in using_names(code.text()) {
            let variable = crate::parse::scoped(name);
            scope.define(name, self.machine.frame.scope.named(variable.scope).value(&variable.name));
        }
        scope.define("input", Value::list(input.to_vec()));
        let (args, began) = (Vec::from_iter(self.items("ArgumentList").iter().map(as_argument)), self.now());
        let (caller, mut aside) = (self.leave_caller()?, 0);
        if is_job {
            self.machine.frame.detach(&sink);
            self.machine.job_start = caller.job_start.or(Some((self.machine.sleeps, began)));
            aside = self.meter().set_aside();
        }
        let result = self.machine.invoke_in(None, code, &args, scope.clone(), &sink).await;
        self.return_to(caller);
        let is_spent = self.meter().steps_left() == 0;
        self.meter().give_back(aside);
        self.machine.state.session.has_unawaited_job |= is_job && self.now() != began;
        match result.err().and_then(Stop::into_error) {
            Some(error) if is_limit(&error) && is_spent && aside > 0 => {
                let what = "The lab stopped a job that did not end, whereas Windows would have let it run.";
                let hint = "The lab runs a job to completion before the script continues, so the job must end by itself.";
                self.gap(what, hint);
                let failure = Some(ErrorRecord::gap("EndlessJob", what).hint(hint));
                Ok(Results { output: sink.take(), failure, began, ended: self.now() })
            }
            Some(error) if is_limit(&error) => Err(error.ending(Ends::Script)),
            failure => Ok(Results { output: sink.take(), failure, began, ended: self.now() }),
        }
    }
}

/// What is put back when code in another session or process ends.
pub(super) struct Caller {
    frame: crate::eval::Frame,
    job_start: Option<(u64, DateTime)>,
    is_dry_run: bool,
}

/// An argument travels as a result does, so only its own properties arrive whole.
fn as_argument(value: &Value) -> Value {
    match value {
        Value::Object(object) if object.borrow().is_model && object.borrow().get("CimClass").is_none() => {
            let mut copy = object.borrow().clone();
            copy.properties.iter_mut().for_each(|it| it.value = inside_result(&it.value));
            copy.into()
        }
        Value::List(list) if !value.is_partial_list() && is_list_of_models(&list.borrow().items) => {
            Value::list(list.borrow().items.iter().map(as_argument).collect())
        }
        other => other.clone(),
    }
}

fn is_list_of_models(items: &[Value]) -> bool {
    !items.is_empty() && items.iter().all(is_model)
}

fn is_model(value: &Value) -> bool {
    matches!(value, Value::Object(object) if object.borrow().is_model)
}

/// A copy of a property's value in which the host's objects are marked.
fn inside_result(value: &Value) -> Value {
    match value {
        Value::Object(object) if is_model(value) => {
            let mut copy = object.borrow().clone();
            copy.distance = Distance::InsideResult;
            copy.into()
        }
        Value::List(list) if !value.is_partial_list() && list.borrow().items.iter().all(is_model) => {
            Value::list(list.borrow().items.iter().map(inside_result).collect())
        }
        other => other.clone(),
    }
}

impl Machine {
    pub(crate) fn with_computer_name(&mut self, value: &Value, name: &str, is_shown: bool) -> Value {
        let value = match value {
            Value::Object(object) => {
                let mut copy = object.borrow().clone().with_hidden("PSShowComputerName", is_shown);
                // An instance of CIM arrives whole.
                if copy.get("CimClass").is_none() {
                    copy.distance = Distance::Result;
                    // A member set is not sent, so all properties show.
                    copy.properties.retain(|it| *it.name != *crate::format::default_view::STANDARD_MEMBERS);
                    for property in &mut copy.properties {
                        match &property.value {
                            value if copy.is_model => property.value = inside_result(value),
                            word @ Value::Word(_) => self.note_remote(word, name),
                            _ => (),
                        }
                    }
                }
                let add = if is_shown { Object::with } else { Object::with_hidden };
                return add(copy, "PSComputerName", name).into();
            }
            // A copy, because each host may return the same literal.
            Value::Str(text) => Value::from(&**text),
            other => other.clone(),
        };
        self.note_remote(&value, name);
        value
    }

    /// The next process starts with the same location and environment, but without modules.
    pub(super) fn leave_process(&mut self) -> ProcessState {
        let session = &mut self.state.session;
        ProcessState {
            location: session.files.location(),
            locations: session.locations.clone(),
            environment: session.environment.clone(),
            modules: std::mem::take(&mut session.modules),
        }
    }

    pub(super) fn set_process_state(&mut self, process: ProcessState) {
        let session = &mut self.state.session;
        session.files.set_location(&process.location);
        session.modules = process.modules;
        (session.locations, session.environment) = (process.locations, process.environment);
    }

    fn note_remote(&mut self, value: &Value, name: &str) {
        let known = &mut self.state.session.remote_values;
        known.push_front((value.clone(), name.into()));
        known.truncate(MAX_REMOTE_VALUES);
    }

    /// Whether a remote block has returned this value of an enumeration. Such a value has its word in `Value`.
    pub(crate) fn is_remote_word(&self, value: &Value) -> bool {
        let Value::Word(word) = value else { return false };
        let is_same = |known: &Word| known.number() == word.number() && known.of.name() == word.of.name();
        self.state
            .session
            .remote_values
            .iter()
            .any(|it| matches!(&it.0, Value::Word(known) if is_same(known)))
    }

    /// `PSComputerName` of a value that is no object. Texts and hashtables are recognised by their address.
    pub(crate) fn computer_name_of(&mut self, value: &Value, span: Option<Span>) -> Option<Value> {
        let known = &self.state.session.remote_values;
        let found = known.iter().find(|(known, _)| match (known, value) {
            (Value::Str(known), Value::Str(text)) => Rc::ptr_eq(known, text),
            (Value::Map(known), Value::Map(map)) => known.is(map),
            _ => false,
        });
        let name = found.map(|(_, name)| name.clone());
        let is_alike = |known: &Value| std::mem::discriminant(known) == std::mem::discriminant(value);
        if name.is_none() && !value.is_null() && known.iter().any(|(known, _)| is_alike(known)) {
            let what = "The lab does not know which computer this value came from.".to_owned();
            self.gap(what, "Return an object from the remote block.", span.unwrap_or_default());
        }
        name
    }
}

/// The variables that a block reads with `$using:`. They are looked up like ordinary ones.
fn using_names(text: &str) -> Vec<&str> {
    const PREFIX: &str = "using:";
    let name = |at: usize| {
        let rest = &text[at + PREFIX.len()..];
        let start = crate::parse::using_scope(rest).map_or(0, str::len);
        let name = rest[start..].split(|c: char| !c.is_alphanumeric() && c != '_').next()?;
        rest.get(..start + name.len())
    };
    text.to_ascii_lowercase().match_indices(PREFIX).filter_map(|(at, _)| name(at)).collect()
}
