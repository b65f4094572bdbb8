//! Finds a command, and binds what is written after it.

use std::rc::{Rc, Weak};

use super::function::Binding;
use crate::bind::{Argument, Bound, Common, RawArgument, bind, no_input_for_block};
use crate::cmdlet::{self, Cmdlet, Origin};
use crate::error::{Ends, ErrorRecord};
use crate::eval::scope::Scope;
use crate::eval::{Code, Machine, Stop};
use crate::lex::Span;
use crate::parse::ast::{Command, Element, Expr, ExprKind};
use crate::value::{Object, Value};

pub(crate) enum Callee {
    Cmdlet(&'static Cmdlet, Bound),
    Function(Function),
}

pub(crate) struct Function {
    pub(crate) code: Rc<Code>,
    pub(super) binding: Binding,
    pub(crate) scope: Scope,
    /// `exit` ends only the file.
    pub(crate) is_file: bool,
}

impl Callee {
    pub(super) fn common(&self) -> &Common {
        match self {
            Callee::Cmdlet(_, bound) => &bound.common,
            Callee::Function(function) => &function.binding.matched.common,
        }
    }
}

impl Machine {
    /// As in PowerShell: aliases first, then functions, cmdlets and files.
    pub(super) async fn callee(
        &mut self,
        command: &Command,
        has_input: bool,
        is_alone: bool,
    ) -> Result<Callee, Stop> {
        let given = self.value(&command.name).await?;
        if let Value::Block(code) = given {
            return self.function("", code, command, has_input).await;
        }
        let name = self.state.session.aliases.get(&given).unwrap_or(&given).to_string();
        let name = self.with_implied_get(&name)?.unwrap_or(name);
        if let Some(code) = self.frame.scope.function(&name) {
            self.check_function(&name, command.name.span);
            return self.function(&name, code, command, has_input).await;
        }
        // `Microsoft.PowerShell.Utility\Get-Date` names the module.
        let cmdlet = cmdlet::find(self.state.cmdlets, name.rsplit('\\').next().unwrap_or(&name));
        let may_be_script = cmdlet.is_none() || name.contains('\\');
        let name = if may_be_script { self.find_script(&name)?.unwrap_or(name) } else { name };
        if is_file(&name) {
            self.tree().check_writer(&name);
            let text = self.state.session.files.read(&name).map_err(|error| {
                error
                    .ending(Ends::Statement)
                    .exception("System.Management.Automation.CommandNotFoundException")
            })?;
            let code = self.compile_file(&name, &text)?;
            return self.function(&name, code, command, has_input).await;
        }
        // PowerShell opens no document in a pipeline (facts: powershell §1).
        if cmdlet.is_none()
            && is_alone
            && command.elements.is_empty()
            && let Some(opener) = self.opener(&name, command.name.span)
        {
            return Ok(opener);
        }
        let cmdlet = cmdlet.ok_or_else(|| self.not_found(&name, command))?;
        let arguments = self.arguments(command).await?;
        if let Some(help) = self.help_if_asked(cmdlet, &arguments, command.name.span) {
            return Ok(help);
        }
        let defaults = self.frame.scope.value("PSDefaultParameterValues");
        let bound = bind(cmdlet, arguments, &*self.state.host)
            .and_then(|bound| bound.with_defaults(cmdlet, &defaults, &mut self.meter));
        let bound = bound.map_err(|error| self.escalate_if_vital(cmdlet, error))?;
        if let Some(name) = bound.truth_as_text {
            let what = format!("The lab accepts text for -{name}, but PowerShell does not.");
            self.gap(what, "Write $true or $false.", command.name.span);
        }
        if let Some(name) = bound.list_as_item {
            self.report_list(name, command.name.span);
        }
        if let Some(name) = bound.of_powershell_7 {
            self.report_powershell_7(&format!("{} -{name}", cmdlet.name), command.name.span);
        }
        if let Some(name) = bound.block_as_text.filter(|_| has_input) {
            let what = format!(
                "The lab reads the block for -{name} as text, whereas Windows may run it for each object."
            );
            self.gap(what, "Call the cmdlet inside ForEach-Object.", command.name.span);
        }
        if let Some((name, _)) = bound.delayed.first().filter(|_| !has_input) {
            return Err(no_input_for_block(name).into());
        }
        Ok(Callee::Cmdlet(cmdlet, bound))
    }

    /// `Get-Random` for `Random`: PowerShell tries this last, for a name without a verb.
    fn with_implied_get(&mut self, name: &str) -> Result<Option<String>, ErrorRecord> {
        let is_known = |name: &str| {
            self.frame.scope.function(name).is_some() || cmdlet::find(self.state.cmdlets, name).is_some()
        };
        if name.contains(['-', '\\'])
            || is_known(name)
            || self.state.host.catalog().lacks_command(name).is_some()
        {
            return Ok(None);
        }
        let longer = Value::from(format!("Get-{name}"));
        let longer = self.state.session.aliases.get(&longer).unwrap_or(&longer).to_string();
        Ok((is_known(&longer) && self.find_script(name)?.is_none()).then_some(longer))
    }

    /// `Invoke-Item`, if a command is the path of a document.
    fn opener(&self, path: &str, span: Span) -> Option<Callee> {
        if !path.contains(['\\', '/']) || !crate::files::is_document(path) {
            return None;
        }
        self.state.session.files.find(path).filter(|entry| !entry.is_folder())?;
        self.in_place("Invoke-Item", ("LiteralPath", path), span)
    }

    /// `Get-Help`, for a cmdlet with `-?`. Programs read that argument themselves.
    fn help_if_asked(&self, cmdlet: &Cmdlet, arguments: &[Argument], span: Span) -> Option<Callee> {
        let is_asked =
            arguments.iter().any(|it| matches!(it, Argument::Named { name, .. } if &**name == "?"));
        (is_asked && cmdlet.origin != Origin::Program)
            .then(|| self.in_place("Get-Help", ("Name", cmdlet.name), span))?
    }

    /// A cmdlet with one argument, to run in place of the command.
    fn in_place(&self, cmdlet: &str, (parameter, text): (&str, &str), span: Span) -> Option<Callee> {
        let cmdlet = cmdlet::find(self.state.cmdlets, cmdlet)?;
        let value = Some(RawArgument::plain(text.into(), span));
        let arguments = vec![Argument::Named { name: parameter.into(), span, value }];
        Some(Callee::Cmdlet(cmdlet, bind(cmdlet, arguments, &*self.state.host).ok()?))
    }

    /// The file that a command stands for. `.ps1` may be left out, and a bare name is sought in `$env:Path`.
    pub(crate) fn find_script(&mut self, name: &str) -> Result<Option<String>, ErrorRecord> {
        let file = if is_file(name) { name.to_owned() } else { format!("{name}.ps1") };
        let exists = |file: &String| self.state.session.files.find(file).is_some();
        if name.contains(['\\', '/']) {
            return Ok(Some(file).filter(exists));
        }
        for folder in self.state.environment("Path").to_string().split(';') {
            let path = crate::files::path::join(folder, &file);
            self.meter.charge(1 + path.len() as u64 / 64)?;
            if !folder.is_empty() && exists(&path) {
                return Ok(Some(path));
            }
        }
        Ok(None)
    }

    pub(crate) fn with_script_path(&self, command: Object, file: &str) -> Object {
        let full = self.state.session.files.full(file);
        command.with("Path", full.as_str()).with("Source", full.as_str()).with("Definition", full)
    }

    /// A mistake in a cmdlet that the rest of the script depends on ends the script.
    pub(crate) fn escalate_if_vital(&self, cmdlet: &Cmdlet, error: ErrorRecord) -> ErrorRecord {
        if cmdlet.run.is_vital() { error.ending(Ends::Script) } else { error }
    }

    fn follows_equals_sign(&self, command: &Command) -> bool {
        self.frame
            .source
            .get(..command.name.span.start as usize)
            .is_some_and(|it| it.trim_end().ends_with('='))
    }

    fn not_found(&self, name: &str, command: &Command) -> ErrorRecord {
        let error = self.state.unknown_command(name);
        let error = match crate::parse::hint_for_command(name) {
            Some(hint) => error.hint(hint).gap_if_hidden(),
            None => error,
        };
        let is_plain_word = !name.contains(['-', '.', '\\'])
            && error.hint.as_deref() == Some(crate::eval::state::LIST_COMMANDS);
        match command.elements.first() {
            Some(Element::Argument(Expr { kind: ExprKind::Bare { text, .. }, .. })) if &**text == "=" => {
                error.hint(format!("A variable starts with a dollar sign: ${name} = …")).gap_if_hidden()
            }
            None if is_plain_word && self.follows_equals_sign(command) => {
                error.hint(format!("If it is text, put it in quotes: '{name}'"))
            }
            _ => error,
        }
    }

    async fn function(
        &mut self,
        name: &str,
        code: Rc<Code>,
        command: &Command,
        has_input: bool,
    ) -> Result<Callee, Stop> {
        if code.block.is_workflow {
            let hint = "Its parts run in turn and share their variables, and objects keep their methods.";
            self.gap("The lab runs a workflow as a function.".into(), hint, command.name.span);
        }
        let arguments = self.arguments(command).await?;
        let inner = self.scope_for(&code, command.is_dotted, is_file(name));
        let _place = inner.enter_file(&code.block.source);
        let outer = std::mem::replace(&mut self.frame.scope, inner);
        let binding = self.bind_function(name, &code.block, arguments, has_input).await;
        let scope = std::mem::replace(&mut self.frame.scope, outer);
        if let (Ok(_), Value::Object(invocation)) = (&binding, scope.value("MyInvocation")) {
            invocation.borrow_mut().set("ScriptLineNumber".into(), command.name.span.line.into());
        }
        if command.is_dotted && binding.is_ok() {
            // Scripts test this to run their main part only when they are called.
            self.set_property(&scope.value("MyInvocation"), "InvocationName", ".".into())?;
        }
        Ok(Callee::Function(Function { code, binding: binding?, scope, is_file: is_file(name) }))
    }

    async fn arguments(&mut self, command: &Command) -> Result<Vec<Argument>, Stop> {
        let mut arguments = Vec::new();
        for element in &command.elements {
            match element {
                Element::Parameter { name, span, value } => {
                    let value = match value {
                        Some(value) => Some(self.raw(value).await?),
                        None => None,
                    };
                    arguments.push(Argument::Named { name: name.clone(), span: *span, value });
                }
                Element::Argument(expression) => arguments.push(Argument::Value(self.raw(expression).await?)),
                Element::Splat(variable, span) => {
                    self.check_variable(variable, *span);
                    let value = self.read(variable)?.unwrap_or_default();
                    arguments.extend(splat_arguments(value, &self.state.session.parameter_names, *span))
                }
            }
        }
        self.meter.charge(arguments.len() as u64)?;
        Ok(arguments)
    }

    async fn raw(&mut self, expression: &Expr) -> Result<RawArgument, Stop> {
        let written = |expression: &Expr, value| match &expression.kind {
            ExprKind::Bare { text, .. } => {
                RawArgument { word: Some(text.clone()), ..RawArgument::plain(value, expression.span) }
            }
            _ => RawArgument::plain(value, expression.span),
        };
        let mut raw = written(expression, self.value(expression).await?);
        if let ExprKind::List(items) = &expression.kind {
            raw.parts = items
                .iter()
                .zip(raw.value.clone().into_items())
                .map(|(item, value)| written(item, value))
                .collect();
        }
        Ok(raw)
    }
}

pub(super) fn is_file(name: &str) -> bool {
    name.to_ascii_lowercase().ends_with(".ps1")
}

/// `@params`: a hashtable gives named arguments, an array gives values by position.
fn splat_arguments(value: Value, names: &[Weak<str>], span: Span) -> Vec<Argument> {
    let named = |(key, value): &(Value, Value)| Argument::Named {
        name: key.to_string().into(),
        span,
        value: Some(RawArgument::plain(value.clone(), span)),
    };
    match value {
        Value::Map(map) => map.borrow().entries().iter().map(named).collect(),
        other => forward_arguments(other.into_items(), names, span),
    }
}

/// A name of a parameter that came to `$args` is passed on as a name. One that ends in a colon takes the next item as
/// its value.
fn forward_arguments(items: Vec<Value>, names: &[Weak<str>], span: Span) -> Vec<Argument> {
    let is_name = |text: &Rc<str>| names.iter().any(|it| std::ptr::addr_eq(it.as_ptr(), Rc::as_ptr(text)));
    let mut items = items.into_iter().map(|item| RawArgument::plain(item, span));
    let next = || {
        let item = items.next()?;
        Some(match &item.value {
            Value::Str(text) if is_name(text) => {
                let value = if text.ends_with(':') { items.next() } else { None };
                Argument::Named { name: text[1..].trim_end_matches(':').into(), span, value }
            }
            _ => Argument::Value(item),
        })
    };
    std::iter::from_fn(next).collect()
}
