//! Methods that PowerShell itself adds, and those that run script blocks.

use std::cell::Cell;
use std::rc::Rc;

use super::adapter::adapter_method;
use crate::dotnet::{self, Type};
use crate::error::{Ends, ErrorRecord};
use crate::eval::console::Console;
use crate::eval::errors::{RECORD, error_from, record, with_details};
use crate::eval::stream::{Action, Message, Stream, handle_of};
use crate::eval::{Code, Machine, Stop};
use crate::lex::Span;
use crate::ops::Case;
use crate::parse::ast::Source;
use crate::value::number::{to_count, to_float};
use crate::value::{List, Shared, Value};

const REGEX: &str = "System.Text.RegularExpressions.Regex";

/// The function behind `$PSCmdlet`.
#[derive(Clone)]
pub(crate) struct Caller {
    pub(crate) name: Rc<str>,
    pub(crate) has_high_impact: bool,
    /// The answer that holds for all further changes of this call.
    pub(crate) confirmed: Rc<Cell<Option<bool>>>,
    pub(crate) has_written_error: Rc<Cell<bool>>,
}

impl Machine {
    pub(crate) async fn intrinsic(
        &mut self,
        whole: &Value,
        name: &str,
        args: &[Value],
    ) -> Result<Option<Value>, Stop> {
        let lower = name.to_ascii_lowercase();
        if let Some(caller @ Caller { .. }) = handle_of(whole) {
            return Box::pin(self.cmdlet_method(&caller, &lower, args)).await;
        }
        if let Some(Console) = handle_of(whole) {
            return Box::pin(self.console_method(&lower, args)).await;
        }
        Ok(Some(match (whole, lower.as_str(), args) {
            // A set has neither, and its keys would no longer fit its items.
            (Value::List(list), "sort" | "removeall", _) if list.borrow().keys.is_some() => return Ok(None),
            (Value::List(list), "sort", [Value::Block(order)]) => Box::pin(self.sort(list, order)).await?,
            (_, "foreach", [what, rest @ ..]) => Box::pin(self.for_each(whole, what, rest)).await?,
            (_, "where", [Value::Block(test), rest @ ..]) => Box::pin(self.filter(whole, test, rest)).await?,
            (Value::Block(code), "invoke", [list @ Value::List(_)]) => {
                Value::list(self.invoke(code, &list.clone().into_items(), None).await?)
            }
            (Value::Block(code), "invoke", _) => Value::list(self.invoke(code, args, None).await?),
            (Value::Block(code), "invokereturnasis", _) => {
                Value::from_output(self.invoke(code, args, None).await?)
            }
            (Value::Block(code), "getnewclosure", []) => {
                self.meter.charge(4 * self.frame.scope.variables().len() as u64)?;
                Value::Block(Rc::new(Code {
                    block: code.block.clone(),
                    closure: Some(self.frame.scope.closure()),
                    is_method: false,
                }))
            }
            (
                Value::List(list),
                "exists" | "find" | "findall" | "findindex" | "removeall" | "findlast" | "trueforall",
                [Value::Block(test)],
            ) => Box::pin(self.search(list, &lower, test)).await?,
            (_, "replace", [text, Value::Block(code)]) if whole.type_name() == REGEX => {
                Box::pin(self.replace_by(text.clone(), whole, Case::Sensitive, code)).await?
            }
            (_, "load", [_]) if whole.type_name() == "System.Xml.XmlDocument" => {
                let text = self.system_method("System.IO.File", "readalltext", args)?;
                self.method(whole, "LoadXml", text.as_slice()).await?
            }
            _ if let Some(script) = crate::eval::scripted::method(whole, &lower, args.len()) => {
                Box::pin(self.run_as_method(script, whole, args)).await?
            }
            _ => return Ok(adapter_method(whole, &lower, args.last().unwrap_or(&Value::Null))),
        }))
    }

    pub(super) async fn static_intrinsic(
        &mut self,
        of: &Type,
        name: &str,
        args: &[Value],
    ) -> Result<Option<Value>, Stop> {
        Ok(Some(match (of.name().as_str(), name.to_ascii_lowercase().as_str(), args) {
            (class, "new", _) if self.class(class).is_some() => self.construct(of, args).await?,
            (class, "new", _) if crate::eval::scripted::is_class(class) => {
                return Box::pin(self.new_scripted(class, args)).await;
            }
            ("System.Management.Automation.ScriptBlock", "create", [text]) => {
                Value::Block(self.compile(&text.to_string())?)
            }
            (RECORD, "new", [exception, id, category, target]) => {
                record(&with_details(error_from(exception), id.to_string(), category, target.clone()))
            }
            (REGEX, "replace", [text, pattern, Value::Block(code), options @ ..]) => {
                let args = [std::slice::from_ref(pattern), options].concat();
                let regex = self.static_method(&Value::Type(of.clone()), "new", &args).await?;
                self.replace_by(text.clone(), &regex, Case::Sensitive, code).await?
            }
            ("System.Console", lower @ ("readline" | "readkey"), _) => {
                return Box::pin(self.console_method(lower, args)).await;
            }
            ("System.RuntimeType", "gettype", [name]) => {
                Value::Type(self.state.find_type(&name.to_string())?)
            }
            ("System.Environment", "getenvironmentvariable", [name, target @ ..]) => {
                self.environment_of(&name.to_string(), target.first())
            }
            (
                "System.Array",
                search @ ("exists" | "find" | "findall" | "findindex" | "trueforall"),
                [Value::List(list), Value::Block(test)],
            ) => self.search(list, search, test).await?,
            ("System.Environment", "exit", [code]) => {
                return Err(Stop::EndProcess(crate::value::number::to_int(code).unwrap_or(0)));
            }
            (class, lower, _) if let Some(result) = self.system_method(class, lower, args)? => result,
            (class, lower, _)
                if let Some(script) = crate::eval::system::as_script(class, lower, args.len()) =>
            {
                Box::pin(self.run_as_method(script, &Value::Null, args)).await?
            }
            (class, ..) => return self.class_method(class, None, name, args).await,
        }))
    }

    /// Text as code. A mistake in it ends only the statement.
    pub(crate) fn compile(&mut self, text: &str) -> Result<Rc<Code>, ErrorRecord> {
        let code = self.parse_inner(text).map_err(|error| ErrorRecord { span: None, ..error })?;
        code.block.source.is_made.set(true);
        code.block.source.is_made_by_file.set(self.is_in_file() || self.frame.source.is_made_by_file.get());
        Ok(code)
    }

    /// The same for the text of a file, which its errors then name.
    pub(crate) fn compile_file(&mut self, path: &str, text: &str) -> Result<Rc<Code>, ErrorRecord> {
        let mut code = self.parse_inner(text);
        let source = code.as_ref().map_or_else(|_| Source::new(text), |code| code.block.source.clone());
        source.file.get_or_init(|| self.state.session.files.full(path));
        if let Err(error @ ErrorRecord { span: Some(_), .. }) = &mut code {
            error.locate(&source, None);
        }
        let outer = std::mem::replace(&mut self.frame.source, source);
        self.check_requirements();
        self.frame.source = outer;
        code
    }

    fn parse_inner(&mut self, text: &str) -> Result<Rc<Code>, ErrorRecord> {
        self.meter.charge(text.len() as u64)?;
        // The parser needs stack of its own.
        self.meter.enter(crate::meter::PARSER_DEPTH)?;
        let parsed = self.state.parse(text);
        self.meter.leave(crate::meter::PARSER_DEPTH);
        let block = parsed.map_err(|error| ErrorRecord {
            id: "ParseException".into(),
            ..error.ending(Ends::Statement).exception("System.Management.Automation.ParseException")
        })?;
        Ok(Code::new(Rc::new(block)))
    }

    /// `.ForEach()` with a block, a type, or the name of a member.
    async fn for_each(&mut self, whole: &Value, what: &Value, args: &[Value]) -> Result<Value, Stop> {
        let mut results = Vec::new();
        for item in whole.clone().into_items() {
            self.meter.charge(1)?;
            match what {
                Value::Block(code) if args.is_empty() && !code.block.params.is_empty() => {
                    results.extend(self.invoke(code, &[item], None).await?)
                }
                Value::Block(code) if args.is_empty() => results.extend(self.call(code, item).await?),
                Value::Block(code) => results.extend(self.invoke(code, args, Some(("_", item))).await?),
                Value::Type(wanted) => results.push(self.cast(wanted, item).await?),
                name => results.extend(self.member_or_method(&item, &name.to_string(), args, None).await?),
            }
        }
        Ok(Value::list(results))
    }

    /// What `ForEach-Object Name` does with one object.
    pub(crate) async fn member_or_method(
        &mut self,
        item: &Value,
        name: &str,
        args: &[Value],
        span: Option<Span>,
    ) -> Result<Option<Value>, Stop> {
        match (dotnet::property(item, name), args) {
            (Some(_), [value]) => {
                self.set_property(item, name, value.clone())?;
                self.write_host_warning().await.map(|()| None)
            }
            (None, _) if let Some(result) = self.own_method(item, name, args).await? => Ok(Some(result)),
            (None, [_, ..]) => Err(crate::eval::invalid(
                "MethodNotFound",
                format!("Input name \"{name}\" cannot be resolved to a method."),
            )
            .into()),
            _ => self.property(item, name, span).await,
        }
    }

    /// `.Where(test, mode, count)`.
    async fn filter(&mut self, whole: &Value, test: &Rc<Code>, args: &[Value]) -> Result<Value, Stop> {
        let modes = Type::known("System.Management.Automation.WhereOperatorSelectionMode");
        let mode = args.first().map(|mode| modes.cast(mode, &mut self.meter)).transpose()?;
        let mode = mode.unwrap_or_default().to_string().to_ascii_lowercase();
        if args.get(1).map(dotnet::numbers::int32).transpose()?.is_some_and(|most| most < 0) {
            let message = "The number of items that Where() returns cannot be negative.";
            return Err(crate::eval::invalid("NumberToReturnMustBeGreaterThanZero", message).into());
        }
        let usual = if mode == "first" || mode == "last" { 1 } else { usize::MAX };
        let most = args.get(1).map(to_count).filter(|most| *most > 0).unwrap_or(usual);
        let (mut kept, mut others, mut has_passed) = (Vec::new(), Vec::new(), false);
        for item in whole.clone().into_items() {
            self.meter.charge(1)?;
            let has_room = kept.len() < most || mode == "last";
            let passes = has_room && Value::from_output(self.call(test, item.clone()).await?).is_true();
            has_passed |= passes;
            let keeps = match mode.as_str() {
                "skipuntil" => has_passed,
                "until" => !has_passed,
                _ => passes,
            };
            if keeps && has_room { &mut kept } else { &mut others }.push(item);
        }
        kept.drain(..kept.len().saturating_sub(most));
        Ok(if mode == "split" { vec![kept, others].into() } else { kept.into() })
    }

    /// `.Sort()` with a comparison, by binary insertion: the block may wait, fail or contradict itself.
    async fn sort(&mut self, list: &Shared<List>, order: &Code) -> Result<Value, Stop> {
        let (items, mut sorted) = (list.borrow().items.clone(), Vec::<Value>::new());
        for item in items {
            let (mut low, mut high) = (0, sorted.len());
            while low < high {
                let middle = usize::midpoint(low, high);
                let answer = self.invoke(order, &[sorted[middle].clone(), item.clone()], None).await?;
                if to_float(&Value::from_output(answer)) > Some(0.0) {
                    high = middle;
                } else {
                    low = middle + 1;
                }
            }
            sorted.insert(low, item);
        }
        list.borrow_mut().items = sorted;
        Ok(Value::Null)
    }

    async fn search(&mut self, list: &Shared<List>, method: &str, test: &Rc<Code>) -> Result<Value, Stop> {
        let (mut found, mut others, mut first) = (Vec::new(), Vec::new(), None);
        let items = list.borrow().items.clone();
        for (at, item) in (0_i64..).zip(items) {
            let passes =
                Value::from_output(self.invoke(test, std::slice::from_ref(&item), None).await?).is_true();
            first = first.or(passes.then_some(at));
            if passes { &mut found } else { &mut others }.push(item);
        }
        Ok(match method {
            "exists" => first.is_some().into(),
            "trueforall" => others.is_empty().into(),
            "find" => found.into_iter().next().into(),
            "findindex" => first.unwrap_or(-1).into(),
            "findall" => found.into(),
            "findlast" => found.pop().into(),
            _ => {
                list.borrow_mut().items = others;
                (found.len() as u64).into()
            }
        })
    }

    /// The methods of `$PSCmdlet`.
    async fn cmdlet_method(
        &mut self,
        caller: &Caller,
        lower: &str,
        args: &[Value],
    ) -> Result<Option<Value>, Stop> {
        let [first, rest @ ..] = args else { return Ok(None) };
        let message = |stream, text| Message { stream, text, ends_line: true };
        match lower {
            "shouldcontinue" if self.state.has_prompts => {
                return Ok(Some(self.confirm(&first.to_string(), &Default::default()).await?.into()));
            }
            "shouldcontinue" => return Ok(Some(true.into())),
            "shouldprocess" => {
                let what_if = self.frame.scope.value("WhatIfPreference").is_true();
                let operation = rest.first().map_or_else(|| caller.name.to_string(), Value::to_string);
                let text = if rest.len() > 1 {
                    first.to_string()
                } else {
                    crate::eval::calls::pipeline::operation(&operation, &first.to_string())
                };
                let asks_by_default = caller.has_high_impact
                    && self.state.has_prompts
                    && self.frame.scope.value("ConfirmPreference").to_string() == "High";
                if !what_if && (asks_by_default || self.wants_confirmation(None)) {
                    return Ok(Some(self.confirm(&text, &caller.confirmed).await?.into()));
                }
                match what_if {
                    true => {
                        self.write_message(
                            message(Stream::Information, format!("What if: {text}")),
                            Action::Continue,
                        )
                        .await?
                    }
                    false => {
                        self.write_message(message(Stream::Verbose, text), self.preference(Stream::Verbose))
                            .await?
                    }
                }
                return Ok(Some((!what_if).into()));
            }
            "throwterminatingerror" => {
                return Err(Stop::Fail(Box::new(error_from(first).ending(Ends::Statement))));
            }
            "writeobject" if rest.first().is_some_and(Value::is_true) => return Ok(Some(first.clone())),
            "writeobject" => return Ok(Some(Value::list(vec![first.clone()]))),
            "writeerror" => {
                caller.has_written_error.set(true);
                self.report(error_from(first).ending(Ends::Nothing), self.preference(Stream::Error)).await?
            }
            "writewarning" | "writeverbose" | "writedebug" => {
                let stream = match lower {
                    "writewarning" => Stream::Warning,
                    "writeverbose" => Stream::Verbose,
                    _ => Stream::Debug,
                };
                self.write_message(message(stream, first.to_string()), self.preference(stream)).await?;
            }
            _ => return Ok(None),
        }
        Ok(Some(Value::Null))
    }
}
