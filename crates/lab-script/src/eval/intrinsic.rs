//! Members that PowerShell itself adds, and methods that run script blocks.

use std::rc::Rc;

use super::errors::{RECORD, described, error_from, record};
use super::state::array_list;
use super::stream::{Action, Message, Stream, handle_of};
use super::{Code, Machine, Stop};
use crate::dotnet::{self, Type};
use crate::error::{Ends, ErrorRecord};
use crate::lex::Span;
use crate::ops::Case;
use crate::parse::parse_script;
use crate::value::number::to_count;
use crate::value::{List, Object, Shared, Value, same_name};

const MEMBERS: &str = "System.Management.Automation.PSMemberInfoCollection";
const REGEX: &str = "System.Text.RegularExpressions.Regex";

/// The value behind `.PSObject` and its properties.
#[derive(Clone)]
struct Base(Value);

/// The name of the function behind `$PSCmdlet`.
#[derive(Clone)]
pub(super) struct Caller(pub(super) Rc<str>);

/// `.PSObject` and `.PSTypeNames`.
pub(super) fn adapted(whole: &Value, name: &str) -> Option<Value> {
    let type_names =
        || Value::List(array_list(vec![whole.type_name().as_ref().into(), "System.Object".into()]));
    if same_name(name, "PSTypeNames") {
        return Some(type_names());
    }
    (same_name(name, "PSObject") && !whole.is_null()).then(|| {
        let members = members(whole);
        Object::new("System.Management.Automation.PSObject")
            .with("BaseObject", whole.clone())
            .with("Members", members.clone())
            .with("Properties", members)
            .with("TypeNames", type_names())
            .live(Base(whole.clone()))
            .into()
    })
}

fn members(whole: &Value) -> Value {
    let is_custom = matches!(whole, Value::Object(object) if object.borrow().is_custom());
    let member = |(name, value): (String, Value)| -> Value {
        Object::new("System.Management.Automation.PSNoteProperty")
            .with("Value", value.clone())
            .with("MemberType", if is_custom { "NoteProperty" } else { "Property" })
            .with("IsSettable", is_custom)
            .with("IsGettable", true)
            .with("TypeNameOfValue", value.type_name().as_ref())
            .with("Name", name)
            .live(Base(whole.clone()))
            .into()
    };
    let mut list = List::array(dotnet::properties(whole).into_iter().map(member).collect());
    list.of = Some(Type::of_objects(MEMBERS));
    Value::List(Shared::new(list))
}

/// `.PSObject.Properties[name]`; `None` for any other collection.
pub(super) fn member_named(members: &Value, name: &Value) -> Option<Value> {
    let (Value::List(list), Some(name)) = (members, name.as_str()) else { return None };
    let list = list.borrow();
    let find =
        || list.items.iter().find(|member| same_name(&member.member("Name").to_string(), name)).cloned();
    (list.of.as_ref()?.name() == MEMBERS).then(|| find().unwrap_or_default())
}

/// The methods of `.PSObject` and its properties.
fn adapter_method(whole: &Value, lower: &str, first: &Value) -> Option<Value> {
    match lower {
        "copy" => match handle_of(whole)? {
            Base(Value::Object(object)) => Some(object.borrow().clone().into()),
            Base(other) => Some(other),
        },
        "item" => member_named(whole, first),
        "match" => Some(Value::list(member_named(whole, first)?.into_items())),
        "remove" => {
            if let Some(Base(Value::Object(object))) = handle_of(&member_named(whole, first)?) {
                object
                    .borrow_mut()
                    .properties
                    .retain(|property| !same_name(&property.name, first.as_str().unwrap_or_default()));
            }
            Some(Value::Null)
        }
        _ => None,
    }
}

impl Machine {
    pub(super) async fn intrinsic(
        &mut self,
        whole: &Value,
        name: &str,
        args: &[Value],
    ) -> Result<Option<Value>, Stop> {
        let lower = name.to_ascii_lowercase();
        if let Some(Caller(function)) = handle_of(whole) {
            return Box::pin(self.cmdlet_method(&function, &lower, args)).await;
        }
        Ok(Some(match (whole, lower.as_str(), args) {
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
                "exists" | "find" | "findall" | "findindex" | "removeall" | "trueforall",
                [Value::Block(test)],
            ) => Box::pin(self.search(list, &lower, test)).await?,
            (_, "replace", [text, Value::Block(code)]) if whole.type_name() == REGEX => {
                Box::pin(self.replace_by(text.clone(), whole, Case::Sensitive, code)).await?
            }
            _ => return Ok(adapter_method(whole, &lower, args.first().unwrap_or(&Value::Null))),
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
            ("System.Management.Automation.ScriptBlock", "create", [text]) => {
                Value::Block(self.compile(&text.to_string())?)
            }
            (RECORD, "new", [exception, id, category, target]) => {
                record(&described(error_from(exception), id.to_string(), category, target.clone()))
            }
            (REGEX, "replace", [text, pattern, Value::Block(code)]) => {
                self.replace_by(text.clone(), pattern, Case::Sensitive, code).await?
            }
            ("System.Environment", "getenvironmentvariable", [name, ..]) => {
                self.state.environment(&name.to_string())
            }
            (
                "System.Array",
                search @ ("exists" | "find" | "findall" | "findindex" | "trueforall"),
                [Value::List(list), Value::Block(test)],
            ) => self.search(list, search, test).await?,
            (class, ..) => return self.class_method(class, None, name, args).await,
        }))
    }

    /// Text as code. A mistake in it ends only the statement.
    pub(crate) fn compile(&mut self, text: &str) -> Result<Rc<Code>, ErrorRecord> {
        self.meter.charge(text.len() as u64)?;
        // The parser needs stack of its own.
        self.meter.enter(crate::meter::PARSER_DEPTH)?;
        let parsed = parse_script(text);
        self.meter.leave(crate::meter::PARSER_DEPTH);
        let block = parsed.map_err(|error| ErrorRecord {
            span: None,
            id: "ParseException".into(),
            ..error.ending(Ends::Statement)
        })?;
        Ok(Code::new(Rc::new(block)))
    }

    /// `.ForEach()` with a block, a type, or the name of a member.
    async fn for_each(&mut self, whole: &Value, what: &Value, args: &[Value]) -> Result<Value, Stop> {
        let mut results = Vec::new();
        for item in whole.clone().into_items() {
            self.meter.charge(1)?;
            match what {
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
            (Some(_), [value]) => Ok(self.set_property(item, name, value.clone()).map(|()| None)?),
            (None, _) if let Some(result) = self.own_method(item, name, args).await? => Ok(Some(result)),
            _ => self.property(item, name, span).await,
        }
    }

    /// `.Where(test, mode, count)`.
    async fn filter(&mut self, whole: &Value, test: &Rc<Code>, args: &[Value]) -> Result<Value, Stop> {
        let mode = args.first().map(|mode| mode.to_string().to_ascii_lowercase()).unwrap_or_default();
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

    /// The methods of a list that take a predicate.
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
            _ => {
                list.borrow_mut().items = others;
                (found.len() as u64).into()
            }
        })
    }

    /// The methods of `$PSCmdlet`.
    async fn cmdlet_method(
        &mut self,
        function: &str,
        lower: &str,
        args: &[Value],
    ) -> Result<Option<Value>, Stop> {
        let [first, rest @ ..] = args else { return Ok(None) };
        let message = |stream, text| Message { stream, text, ends_line: true };
        match lower {
            "shouldcontinue" => return Ok(Some(true.into())),
            "shouldprocess" => {
                let what_if = self.frame.scope.value("WhatIfPreference").is_true();
                let operation = rest.first().map_or_else(|| function.to_owned(), Value::to_string);
                let text = if rest.len() > 1 {
                    first.to_string()
                } else {
                    format!("Performing the operation \"{operation}\" on target \"{first}\".")
                };
                match what_if {
                    true => {
                        self.tell(message(Stream::Information, format!("What if: {text}")), Action::Continue)
                            .await?
                    }
                    false => {
                        self.tell(message(Stream::Verbose, text), self.preference(Stream::Verbose)).await?
                    }
                }
                return Ok(Some((!what_if).into()));
            }
            "throwterminatingerror" => {
                return Err(Stop::Fail(Box::new(error_from(first).ending(Ends::Statement))));
            }
            "writeobject" => return Ok(Some(first.clone())),
            "writeerror" => {
                self.report(error_from(first).ending(Ends::Nothing), self.preference(Stream::Error)).await?
            }
            "writewarning" | "writeverbose" => {
                let stream = if lower == "writewarning" { Stream::Warning } else { Stream::Verbose };
                self.tell(message(stream, first.to_string()), self.preference(stream)).await?;
            }
            _ => return Ok(None),
        }
        Ok(Some(Value::Null))
    }
}
