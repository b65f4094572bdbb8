//! Calls of functions and script blocks.

use std::cell::Cell;
use std::rc::Rc;

use super::parameters::{ALL_SETS, Matched};
use crate::bind::{Argument, RawArgument, binding_error, has_prefix, no_input_for_block};
use crate::dotnet;
use crate::error::{Category, Ends, ErrorRecord};
use crate::eval::members::intrinsic::Caller;
use crate::eval::scope::{Scope, Slot};
use crate::eval::stream::{Sink, Stream};
use crate::eval::{Code, Machine, Shadow, Stop, Task};
use crate::lex::Span;
use crate::parse::ScriptBlock;
use crate::parse::ast::{Parameter, Statement};
use crate::value::{Map, Object, Value};

/// A call takes the stack of this many expressions.
const CALL_DEPTH: u32 = 3;

/// A function whose arguments are bound.
pub(crate) struct Binding {
    pub(crate) matched: Matched,
    set: String,
    /// Whether the function has called `$PSCmdlet.WriteError()`.
    pub(crate) has_written_error: Rc<Cell<bool>>,
    /// The function's automatic variables. They end with the call, so a dot-sourced script leaves those of its caller.
    automatic: Vec<Shadow>,
}

/// How a parameter takes a piped object, the best way last.
#[derive(Clone, Copy, PartialEq, PartialOrd)]
enum Fit {
    Converted,
    ByName,
    Exact,
}

impl Machine {
    pub(crate) fn scope_for(&self, code: &Code, is_dotted: bool, is_script: bool) -> Scope {
        let outer = code.closure.as_ref().unwrap_or(&self.frame.scope);
        if is_dotted { outer.clone() } else { outer.child(is_script) }
    }

    /// Gives the parameters their values in the current scope.
    pub(crate) async fn bind_function(
        &mut self,
        name: &str,
        block: &ScriptBlock,
        arguments: Vec<Argument>,
        has_input: bool,
    ) -> Result<Binding, Stop> {
        self.meter.charge(4 + (arguments.len() * block.params.len()) as u64 / 4)?;
        self.check_attributes(block)?;
        self.bind_matched(name, block, Matched::of(name, block, arguments)?, has_input).await
    }

    pub(crate) async fn bind_matched(
        &mut self,
        name: &str,
        block: &ScriptBlock,
        mut matched: Matched,
        has_input: bool,
    ) -> Result<Binding, Stop> {
        if block.is_advanced() {
            self.check_parameter_names(block);
            matched.add_defaults(
                name,
                block,
                &self.frame.scope.value("PSDefaultParameterValues"),
                &mut self.meter,
            )?;
        }
        if !matched.unknown_names.is_empty() {
            let names = &mut self.state.session.parameter_names;
            self.meter.charge(names.len() as u64 / 16)?;
            names.retain(|it| it.strong_count() > 0);
            names.extend(matched.unknown_names.iter().map(Rc::downgrade));
        }
        let (set, mut bound) = (matched.set(block, has_input)?, Map::bound_parameters());
        for (at, raw) in &matched.given {
            let param = &block.params[*at];
            match param.delayed_by(raw) {
                Some(_) if has_input => continue,
                Some(_) => return Err(no_input_for_block(&param.variable.name).into()),
                None => (),
            }
            bound.set(Value::Str(param.variable.name.clone()), self.bind_value(param, raw, &set).await?);
            if matches!(raw.value, Value::List(_)) && block.is_advanced() && param.takes_one_text() {
                self.report_list(&param.variable.name, Span::default());
            }
        }
        for (_, param) in block.params.iter().enumerate().filter(|(at, _)| !matched.has(*at)) {
            if param.is_mandatory(&set) && !(has_input && param.is_piped()) {
                bound
                    .set(Value::Str(param.variable.name.clone()), Box::pin(self.ask_for(param, &set)).await?);
                continue;
            }
            // The arguments are in the caller's file, but a default is in the callee's.
            let caller = std::mem::replace(&mut self.frame.source, block.source.clone());
            let mut value = self.default_of(param).await;
            if let Err(Stop::Error(error)) = &mut value
                && error.span.is_some()
            {
                self.frame.locate(error, None);
            }
            self.frame.source = caller;
            self.define_parameter(param, value?)?;
        }
        for (parameter, value) in matched.common.all() {
            bound.set(
                (*parameter).into(),
                if let Value::Bool(on) = value { Value::Switch(*on) } else { value.clone() },
            );
        }
        let mut binding = Binding { matched, set, has_written_error: Rc::default(), automatic: Vec::new() };
        binding.automatic = self.define_automatic(name, block, &binding, bound.into(), has_input);
        Ok(binding)
    }

    /// Asks for a mandatory parameter, and sets its variable. A list takes lines until one is empty.
    async fn ask_for(&mut self, param: &Parameter, set: &str) -> Result<Value, Stop> {
        let is_secret = param.of.as_ref().is_some_and(|of| of.to_lowercase().ends_with("securestring"));
        let help = param.help_message().map(|help| format!(" ({help})")).unwrap_or_default();
        let mut lines = Vec::new();
        while lines.is_empty() || param.is_list() {
            let index = if param.is_list() { format!("[{}]", lines.len()) } else { String::new() };
            match self.ask(&format!("{}{index}{help}: ", param.variable.name), is_secret).await {
                None if lines.is_empty() => return Err(missing(param).into()),
                Some(line) if lines.is_empty() || !line.is_empty() => lines.push(line),
                _ => break,
            }
            self.meter.charge(64)?;
        }
        let text = lines.join(",");
        let value =
            if is_secret { dotnet::credential::secure_string(&text) } else { param.value_of_text(&text) };
        self.bind_value(param, &RawArgument::plain(value, Span::default()), set).await
    }

    fn define_automatic(
        &self,
        name: &str,
        block: &ScriptBlock,
        Binding { matched, set, has_written_error, .. }: &Binding,
        bound: Value,
        has_input: bool,
    ) -> Vec<Shadow> {
        let (scope, mut defined) = (&self.frame.scope, Vec::new());
        let mut define = |name, value| defined.push(scope.shadow(name, value));
        let leaf = crate::files::path::split(name).1;
        let mut command =
            Object::new("System.Management.Automation.FunctionInfo").with("Name", leaf).shown_as(leaf);
        if super::command::is_file(name) || name.to_ascii_lowercase().ends_with(".psm1") {
            command = self.with_script_path(command, name);
        }
        if let Some(module) = block.source.file.get().and_then(|file| scope.module_at(file)) {
            command = command.with("ModuleName", module.member("Name")).with("Module", module);
        }
        let invocation = Object::new("System.Management.Automation.InvocationInfo")
            .with("MyCommand", command)
            .with("InvocationName", name)
            .with("BoundParameters", bound.clone())
            .with("ExpectingInput", has_input);
        // These three are about the file of the caller.
        let caller = scope.outwards().nth(1).map(|caller| caller.value("PSCommandPath")).unwrap_or_default();
        let file = caller.as_str().unwrap_or_default();
        let invocation = invocation.with("PSScriptRoot", crate::files::path::split(file).0);
        let invocation: Value = invocation.with("ScriptName", file).with("PSCommandPath", file).into();
        define("args", Value::list(matched.rest.clone()));
        define("PSBoundParameters", bound);
        define("MyInvocation", invocation.clone());
        if block.is_advanced() {
            let cmdlet = Object::new("System.Management.Automation.PSScriptCmdlet")
                .with("ParameterSetName", set.as_str())
                .with("MyInvocation", invocation);
            let has_high_impact =
                block.binding("ConfirmImpact").is_some_and(|it| it.to_string().eq_ignore_ascii_case("High"));
            let caller = Caller {
                name: name.into(),
                has_high_impact,
                confirmed: Rc::default(),
                has_written_error: has_written_error.clone(),
            };
            define("PSCmdlet", cmdlet.live(caller).into());
        }
        for (parameter, variable) in Stream::ALL.map(Stream::preference) {
            let action = match matched.common.get(parameter) {
                Some(Value::Bool(true)) => "Continue",
                Some(Value::Bool(false)) => "SilentlyContinue",
                Some(action) => action.as_str().unwrap_or_default(),
                None => continue,
            };
            define(variable, dotnet::ACTION_PREFERENCE.value(action));
        }
        if let Some(on) = matched.common.get("WhatIf") {
            define("WhatIfPreference", Value::Switch(on.is_true()));
        }
        if let Some(on) = matched.common.get("Confirm") {
            define(
                "ConfirmPreference",
                dotnet::CONFIRM_IMPACT.value(if on.is_true() { "Low" } else { "None" }),
            );
        }
        defined
    }

    /// A default may call its own function, and converting it may construct another object.
    pub(crate) async fn default_of(&mut self, param: &Parameter) -> Result<Value, Stop> {
        self.meter.enter(2 * CALL_DEPTH)?;
        let default = self.converted_default(param).await;
        self.meter.leave(2 * CALL_DEPTH);
        default
    }

    async fn converted_default(&mut self, param: &Parameter) -> Result<Value, Stop> {
        let of = param.of.as_ref().map(|of| self.state.find_type(of)).transpose()?;
        match (&param.default, of) {
            (Some(default), Some(of)) => {
                let value = self.value(default).await?;
                self.cast(&of, value).await
            }
            (Some(default), None) => self.value(default).await,
            (None, of) => {
                Ok(of.and_then(|of| of.cast(&Value::Null, &mut self.meter).ok()).unwrap_or_default())
            }
        }
    }

    fn define_parameter(&mut self, param: &Parameter, value: Value) -> Result<(), ErrorRecord> {
        let of = param.of.as_ref().map(|of| self.state.find_type(of)).transpose()?;
        self.check_writable(&param.variable, Span::default());
        let checks = param.attributes.iter().filter(|it| has_prefix(&it.name, "Validate")).cloned().collect();
        self.frame.scope.put(Slot { of, checks, ..Slot::new(&param.variable.name, value) });
        Ok(())
    }

    /// Converts and validates an argument, and sets its variable.
    async fn bind_value(&mut self, param: &Parameter, raw: &RawArgument, set: &str) -> Result<Value, Stop> {
        let name = &param.variable.name;
        let value = match self.converted(param, raw).await {
            Err(Stop::Error(error)) if error.ends != Ends::Script => {
                let message =
                    format!("Cannot process argument transformation on parameter '{name}'. {error}");
                let outer = argument_error(
                    "ParameterArgumentTransformationError",
                    message,
                    "System.Management.Automation.ParameterBindingArgumentTransformationException",
                );
                return Err(outer.caused_by(*error).into());
            }
            other => other?,
        };
        let invalid = |message| {
            argument_error(
                "ParameterArgumentValidationError",
                message,
                "System.Management.Automation.ParameterBindingValidationException",
            )
            .into()
        };
        for attribute in &param.attributes {
            if let Some(why) = Box::pin(self.validation_failure(attribute, &value)).await? {
                return Err(invalid(format!("Cannot validate argument on parameter '{name}'. {why}")));
            }
        }
        if let Some(wanted) = missing_type_name(param, &value) {
            return Err(invalid(format!(
                "Cannot bind argument to parameter '{name}', because it does not have the PSTypeName {wanted}."
            )));
        }
        if let Some(what) = rejected_emptiness(param, &value).filter(|_| param.is_mandatory(set)) {
            return Err(invalid(format!("Cannot bind argument to parameter '{name}' because it is {what}.")));
        }
        self.define_parameter(param, value.clone())?;
        Ok(value)
    }

    async fn converted(&mut self, param: &Parameter, raw: &RawArgument) -> Result<Value, Stop> {
        let Some(of) = &param.of else { return Ok(raw.value.clone()) };
        let wanted = self.state.find_type(of)?;
        match (wanted.name().as_str(), &raw.value) {
            ("System.Boolean", Value::Str(_) | Value::Null) => Err(crate::eval::invalid(
                "InvalidCast",
                "Boolean parameters accept only Boolean values and numbers, such as $True, $False, 1 or 0.",
            )
            .into()),
            ("System.String", Value::List(list))
                if param.has("Parameter") && list.borrow().items.len() > 1 =>
            {
                Err(crate::eval::invalid("InvalidCast", "Cannot convert value to type System.String.").into())
            }
            ("System.String" | "System.String[]", _) => self.cast(&wanted, raw.as_written()).await,
            _ => self.cast(&wanted, raw.value.clone()).await,
        }
    }

    /// Gives the parameters that take pipeline input their values from one object.
    pub(super) async fn bind_input(
        &mut self,
        block: &ScriptBlock,
        binding: &Binding,
        item: &Value,
    ) -> Result<(), Stop> {
        let mut is_used = !block.is_advanced();
        for (at, raw) in &binding.matched.given {
            let param = &block.params[*at];
            let Some(code) = param.delayed_by(raw) else { continue };
            let value = Value::from_output(self.call_in_child(&code, item.clone()).await?);
            self.bind_piped(param, value, &binding.set).await?;
            is_used = true;
        }
        let (mut open, mut set, mut best) = (Vec::new(), binding.set.clone(), None);
        for (_, param) in block
            .params
            .iter()
            .enumerate()
            .filter(|(at, param)| param.is_piped() && !binding.matched.has(*at))
        {
            let (fit, piece) = self.piped_value(param, item).unzip();
            // Each object chooses the parameter set that it fits best.
            let is_usual = param.is_in(&binding.set);
            let own =
                if is_usual { Some(binding.set.clone()) } else { binding.matched.set_with(block, param) };
            let rank = fit.map(|fit| (fit, is_usual));
            if let Some(own) = own.filter(|_| rank > best && !param.is_in(ALL_SETS)) {
                (set, best) = (own, rank);
            }
            open.push((param, piece));
        }
        if let (Some(_), Value::Object(cmdlet)) = (best, self.frame.scope.value("PSCmdlet")) {
            cmdlet.borrow_mut().set("ParameterSetName".into(), set.as_str().into());
        }
        for (param, piece) in open {
            match piece.filter(|_| param.is_in(&set)) {
                Some(piece) => {
                    self.bind_piped(param, piece, &set).await?;
                    is_used = true;
                }
                None if param.is_mandatory(&set) => return Err(missing(param).into()),
                None => {
                    let value = self.default_of(param).await?;
                    self.define_parameter(param, value)?;
                }
            }
        }
        let unused = || {
            binding_error(
                "InputObjectNotBound",
                "The input object cannot be bound to any parameters for the command.".to_owned(),
            )
        };
        if is_used { Ok(()) } else { Err(unused().into()) }
    }

    async fn bind_piped(&mut self, param: &Parameter, value: Value, set: &str) -> Result<(), Stop> {
        let value = self.bind_value(param, &RawArgument::plain(value, Span::default()), set).await?;
        if let Value::Map(bound) = self.frame.scope.value("PSBoundParameters") {
            bound.borrow_mut().set(Value::Str(param.variable.name.clone()), value);
        }
        Ok(())
    }

    /// The object itself if it has the right type, otherwise its property, otherwise the object to be converted.
    fn piped_value(&mut self, param: &Parameter, item: &Value) -> Option<(Fit, Value)> {
        let holds = |of: &str| self.state.find_type(of.trim_end_matches("[]")).is_ok_and(|of| of.holds(item));
        let fit = if param.of.as_deref().is_none_or(holds) { Fit::Exact } else { Fit::Converted };
        let whole = (param.is("ValueFromPipeline") && missing_type_name(param, item).is_none())
            .then(|| (fit, item.clone()));
        let by_name = param.is("ValueFromPipelineByPropertyName") && !(fit == Fit::Exact && whole.is_some());
        param
            .names()
            .filter(|_| by_name)
            .find_map(|name| Some((Fit::ByName, dotnet::property(item, &name)?)))
            .or(whole)
    }

    /// Runs one of the named blocks of a function; `return` ends it.
    pub(super) async fn run_body(&mut self, body: &[Statement], sink: &Sink) -> Result<(), Stop> {
        self.meter.enter(CALL_DEPTH)?;
        let result = self.run_iteration(body, sink).await;
        self.meter.leave(CALL_DEPTH);
        match result {
            Err(Stop::Return) => Ok(()),
            other => other,
        }
    }

    pub(crate) async fn run_all_blocks(&mut self, block: &ScriptBlock, sink: &Sink) -> Result<(), Stop> {
        let (outer, mut result) = (self.frame.clone(), Ok(()));
        self.frame.source = block.source.clone();
        self.frame.begin_call(None);
        for body in
            [Some(&block.begin).filter(|begin| !begin.is_empty()), block.process.as_ref(), Some(&block.end)]
                .into_iter()
                .flatten()
        {
            if result.is_ok() {
                result = self.run_body(body, sink).await;
            }
        }
        self.frame = outer;
        result
    }

    /// Runs a block in the current scope, with `$_` set.
    pub(crate) fn call_into<'t>(&'t mut self, code: &'t Code, item: Value, sink: &'t Sink) -> Task<'t> {
        Box::pin(async move {
            self.meter.enter(CALL_DEPTH)?;
            let inner = self.scope_for(code, true, false);
            let _item = inner.shadow("_", item);
            let outer = std::mem::replace(&mut self.frame.scope, inner);
            let failures = self.failures;
            let result = self.run_all_blocks(&code.block, sink).await;
            self.failures = failures;
            self.meter.leave(CALL_DEPTH);
            self.frame.scope = outer;
            result
        })
    }

    /// Like [`Self::call_into`], but returns the output.
    pub(crate) async fn call(&mut self, code: &Code, item: Value) -> Result<Vec<Value>, Stop> {
        let sink = Sink::collector();
        self.call_into(code, item, &sink).await.map(|()| sink.take())
    }

    /// Like [`Self::call`], but what the block assigns ends with it.
    pub(crate) fn call_in_child<'t>(&'t mut self, code: &'t Code, item: Value) -> Task<'t, Vec<Value>> {
        Box::pin(async move {
            let inner = self.frame.scope.child(false);
            let outer = std::mem::replace(&mut self.frame.scope, inner);
            let result = self.call(code, item).await;
            self.frame.scope = outer;
            result
        })
    }

    /// Runs a block in a scope of its own, with arguments by position and perhaps one more variable.
    pub(crate) fn invoke<'t>(
        &'t mut self,
        code: &'t Code,
        args: &'t [Value],
        with: Option<(&'static str, Value)>,
    ) -> Task<'t, Vec<Value>> {
        Box::pin(async move {
            let (inner, results) = (self.scope_for(code, false, false), Sink::collector());
            let sink = if code.is_method { Sink::Method(Rc::new(results.clone())) } else { results.clone() };
            with.into_iter().for_each(|(name, value)| inner.define(name, value));
            self.invoke_in(None, code, args, inner, &sink).await.map(|()| results.take())
        })
    }

    /// Runs a block in this scope, with arguments by position.
    pub(crate) async fn invoke_in(
        &mut self,
        module_path: Option<&str>,
        code: &Code,
        args: &[Value],
        scope: Scope,
        sink: &Sink,
    ) -> Result<(), Stop> {
        self.meter.enter(CALL_DEPTH)?;
        let outer = std::mem::replace(&mut self.frame.scope, scope);
        let arguments = args
            .iter()
            .map(|arg| Argument::Value(RawArgument::plain(arg.clone(), Span::default())))
            .collect();
        let result =
            match self.bind_function(module_path.unwrap_or_default(), &code.block, arguments, false).await {
                Ok(binding) if module_path.is_some() => Box::pin(self.run_module(code, binding, sink)).await,
                Ok(_binding) => self.run_all_blocks(&code.block, sink).await,
                Err(stop) => Err(stop),
            };
        self.frame.scope = outer;
        self.meter.leave(CALL_DEPTH);
        result
    }

    /// A module keeps its `$MyInvocation`, which its functions read as `$script:MyInvocation`.
    async fn run_module(&mut self, code: &Code, binding: Binding, sink: &Sink) -> Result<(), Stop> {
        let invocation = self.frame.scope.value("MyInvocation");
        self.set_property(&invocation, "InvocationName", "".into())?;
        self.run_all_blocks(&code.block, sink).await?;
        drop(binding);
        self.frame.scope.define("MyInvocation", invocation);
        Ok(())
    }
}

fn argument_error(id: &'static str, message: String, exception: &'static str) -> ErrorRecord {
    ErrorRecord::mistake(Category::InvalidArgument, id, message).exception(exception)
}

fn missing(param: &Parameter) -> ErrorRecord {
    crate::bind::missing(&param.variable.name)
        .hint("Pass the value, or use a default value instead of Mandatory.")
}

/// Names the kind of empty value, if a mandatory parameter rejects it.
fn rejected_emptiness(param: &Parameter, value: &Value) -> Option<&'static str> {
    let (what, unless) = match value {
        Value::Null => ("null", "AllowNull"),
        Value::Str(text) if text.is_empty() && param.of.is_some() => ("an empty string", "AllowEmptyString"),
        Value::List(list) if list.borrow().items.is_empty() && param.of.is_some() => {
            ("an empty array", "AllowEmptyCollection")
        }
        Value::List(list) if param.takes_list() => {
            let is_checked = |item: &&Value| item.is_null() || param.takes_text() && item.as_str().is_some();
            return list
                .borrow()
                .items
                .iter()
                .filter(is_checked)
                .find_map(|item| rejected_emptiness(param, item));
        }
        _ => return None,
    };
    (!param.has(unless)).then_some(what)
}

/// What `[PSTypeName()]` asks for in vain. Of other objects than a script's own, the lab does not know all type names.
fn missing_type_name<'p>(param: &'p Parameter, value: &Value) -> Option<&'p str> {
    let attribute = param.attributes.iter().find(|it| it.name.eq_ignore_ascii_case("PSTypeName"))?;
    let crate::parse::ast::ExprKind::Literal(Value::Str(wanted)) = &attribute.values.first()?.kind else {
        return None;
    };
    let is_known = match value {
        Value::Object(object) => object.borrow().is_custom() && object.borrow().get("PSTypeName").is_none(),
        other => matches!(other, Value::Int(_)),
    };
    let names = crate::eval::members::adapter::adapter_property(value, "PSTypeNames")?.into_items();
    (is_known
        && !names
            .iter()
            .any(|it| it.to_string().eq_ignore_ascii_case(wanted.trim_start_matches("Deserialized."))))
    .then_some(wanted)
}
