//! Which properties: names with wildcards, blocks, and calculated ones `@{ n = …; e = … }`.

use std::rc::Rc;

use crate::cmdlet::prelude::*;
use crate::dotnet;
use crate::eval::Code;
use crate::format::cell::Align;
use crate::value::Map;
use crate::value::number::to_count;

/// One property asked for.
#[derive(Clone, Default)]
pub(crate) struct Selector {
    /// The name or pattern; for a block, its text.
    name: Rc<str>,
    block: Option<Rc<Code>>,
    label: Option<Rc<str>>,
    pub(super) is_descending: Option<bool>,
    /// `N1` or `{0:N1} GB`.
    pub(super) format: Option<Rc<str>>,
    pub(super) align: Option<Align>,
    pub(super) width: Option<usize>,
    /// A pattern has chosen it, so the script does not name it.
    is_by_pattern: bool,
}

/// Reads a parameter such as `-Property`.
pub(crate) fn selectors(run: &mut Invocation<'_>, parameter: &str) -> Result<Vec<Selector>, ErrorRecord> {
    let items = run.items(parameter);
    run.charge_shown(&items)?;
    let read = |item: &Value| match item {
        Value::Map(map) => calculated_property(&map.borrow()),
        other => Ok(Selector::of(other)),
    };
    items.iter().map(read).collect()
}

/// Keys may be shortened to their first letters.
fn calculated_property(map: &Map) -> Result<Selector, ErrorRecord> {
    let (mut selector, mut source) = (Selector::default(), None);
    for (key, value) in map.entries() {
        let short = key.to_string().to_lowercase();
        match short.as_str() {
            key if "expression".starts_with(key)
                && value.as_str().is_none()
                && !matches!(value, Value::Block(_)) =>
            {
                let message =
                    format!("The {key} key takes the name of a property or a block, not \"{value}\".");
                return Err(invalid_argument_error("DictionaryKeyIllegalType", message));
            }
            key if "expression".starts_with(key) => source = Some(Selector::of(value)),
            key if "name".starts_with(key) || "label".starts_with(key) => {
                selector.label = Some(value.to_string().into())
            }
            key if "formatstring".starts_with(key) => selector.format = Some(value.to_string().into()),
            key if "width".starts_with(key) => {
                let message = || format!("The value \"{value}\" for key \"width\" should be greater than 0.");
                let width = Some(to_count(value)).filter(|width| *width > 0);
                selector.width =
                    Some(width.ok_or_else(|| invalid_argument_error("WidthOutOfRange", message()))?);
            }
            key if "alignment".starts_with(key) && value.as_str().is_some() => {
                selector.align = Some(alignment(value)?)
            }
            key if "ascending".starts_with(key) => selector.is_descending = Some(!value.is_true()),
            key if "descending".starts_with(key) => selector.is_descending = Some(value.is_true()),
            _ => {
                return Err(invalid_argument_error(
                    "DictionaryKeyIllegal",
                    format!("The {key} key is not valid."),
                ));
            }
        }
    }
    let source = source.ok_or_else(|| {
        invalid_argument_error("NoExpression", "A calculated property has no expression.".into())
    })?;
    Ok(Selector { name: source.name, block: source.block, ..selector })
}

fn alignment(value: &Value) -> Result<Align, ErrorRecord> {
    let word = value.to_string().to_lowercase();
    let known = [("left", Align::Left), ("center", Align::Center), ("right", Align::Right)];
    known.iter().find(|(name, _)| name.starts_with(&word)).map(|(_, align)| *align).ok_or_else(|| {
        invalid_argument_error(
            "AlignmentIllegalValue",
            format!("The value \"{value}\" is not valid for the alignment key."),
        )
        .hint("Choose one of Left, Center, Right.")
    })
}

fn invalid_argument_error(id: &'static str, message: String) -> ErrorRecord {
    ErrorRecord::mistake(Category::InvalidArgument, id, message)
        .exception("System.NotSupportedException")
        .hint("It is written @{ n = 'Label'; e = { $_.Name } }.")
}

impl Selector {
    pub(super) fn named(name: &str) -> Selector {
        Selector { name: name.into(), ..Selector::default() }
    }

    fn of(source: &Value) -> Selector {
        match source {
            Value::Block(block) => Selector { block: Some(block.clone()), ..Selector::named(block.text()) },
            other => Selector::named(&other.to_string()),
        }
    }

    pub(crate) fn label(&self) -> &str {
        self.label.as_ref().unwrap_or(&self.name)
    }

    pub(super) fn is_calculated(&self) -> bool {
        self.block.is_some() || self.label.is_some()
    }

    fn is_pattern(&self) -> bool {
        self.block.is_none() && self.name.contains(['*', '?', '['])
    }

    /// Whether the object lacks the property. Always false for a model object, which reports its own error
    /// when the property is read.
    pub(super) fn is_missing(&self, item: &Value) -> bool {
        match item {
            _ if self.block.is_some() => false,
            Value::Object(object) => {
                let object = object.borrow();
                !object.is_model && !object.is_brief && object.find(&self.name).is_none()
            }
            other => dotnet::property(other, &self.name).is_none(),
        }
    }

    pub(crate) async fn value(&self, run: &mut Invocation<'_>, item: &Value) -> Result<Value, Stop> {
        run.charge(1 + self.label().len() / 16)?;
        match &self.block {
            Some(block) => {
                // Cmdlets that sort, group or measure by the value do report its error.
                let is_column = run.cmdlet.has(Trait::MakesColumns);
                let was_caught = run.is_caught();
                run.machine.frame.is_caught |= is_column;
                let result = run.machine.call_in_child(block, item.clone()).await;
                run.machine.frame.is_caught = was_caught;
                let value = if is_column {
                    run.machine.blank_if_failed(result)
                } else {
                    result.map(Value::from_output)
                }?;
                if let Value::List(list) = &value
                    && list.is_only()
                {
                    list.borrow_mut().is_wrapped = true;
                }
                Ok(value)
            }
            None if same_name(&self.name, "PSComputerName")
                && self.is_missing(item)
                && !matches!(item, Value::Object(_) | Value::List(_)) =>
            {
                let span = run.span();
                Ok(run.machine.computer_name_of(item, Some(span)).unwrap_or(Value::Null))
            }
            None if self.is_by_pattern
                && let Some(value) = run.machine.incidental_value(item, &self.name) =>
            {
                Ok(value)
            }
            // Unlike `$item.Name`, this neither looks into the items of an array nor obeys strict mode.
            None if self.is_missing(item) && !may_have(item, &self.name) => Ok(Value::Null),
            None => run.member(item, &self.name).await,
        }
    }
}

/// Whether a property that is not stored may be computed, or be a gap.
fn may_have(item: &Value, name: &str) -> bool {
    match item {
        Value::Native(_) => true,
        Value::List(_) | Value::Block(_) => false,
        _ if dotnet::is_among("Count Length", name) => false,
        Value::Object(object) => {
            let object = object.borrow();
            !object.is_custom()
                || object.original.is_some()
                || (object.distance == crate::value::Distance::Result && same_name(name, "RunspaceId"))
        }
        _ => dotnet::lacks_member(item, name),
    }
}

/// A pattern that fits no property of the host's object is a gap, unless its version of Windows lacks them too.
fn report_unmatched(run: &mut Invocation<'_>, item: &Value, pattern: &str) -> Result<(), ErrorRecord> {
    let absent = match item {
        Value::Object(object) if object.borrow().is_model && !item.is_lab_only() => {
            object.borrow().absent.clone()
        }
        _ => return Ok(()),
    };
    for name in absent {
        if like(name, pattern, Case::Ignored, run.meter())? {
            return Ok(());
        }
    }
    let what = format!("The lab models no property like {pattern} of {}.", item.type_name());
    run.gap(what, "Get-Member lists the available members.");
    Ok(())
}

/// The selectors for one object: patterns become the names that fit, and names are spelled as the object does.
pub(crate) fn resolved(
    run: &mut Invocation<'_>,
    asked: &[Selector],
    item: &Value,
) -> Result<Vec<Selector>, ErrorRecord> {
    let (names, mut found) = (names_of(item), Vec::new());
    for selector in asked {
        run.charge(names.len() / 16)?;
        let renamed = |name: &str| Selector { name: name.into(), ..selector.clone() };
        match names.iter().find(|name| same_name(name, &selector.name)) {
            Some(name) => found.push(renamed(name)),
            None if let Some(alias) =
                aliases_of(item, &selector.name).iter().find(|it| same_name(it, &selector.name)) =>
            {
                found.push(renamed(alias));
            }
            None if selector.is_pattern() => {
                run.charge(names.len())?;
                let before = found.len();
                for name in names.iter().map(String::as_str).chain(aliases_of(item, &selector.name)) {
                    if like(name, &selector.name, Case::Ignored, run.meter())? {
                        found.push(Selector { is_by_pattern: true, ..renamed(name) });
                    }
                }
                if found.len() == before {
                    report_unmatched(run, item, &selector.name)?;
                } else if &*selector.name == "*" && !run.cmdlet.has(Trait::ShowsOneProperty) {
                    run.warn_if_partial(item);
                }
            }
            None => found.push(selector.clone()),
        }
    }
    Ok(found)
}

/// The keys for sorting, grouping or comparing an object: these properties, or else the object itself.
pub(super) async fn keys(
    run: &mut Invocation<'_>,
    by: &[Selector],
    item: &Value,
) -> Result<Vec<Value>, Stop> {
    let mut keys = if by.is_empty() { vec![whole_key(item)] } else { Vec::new() };
    for selector in by {
        let fitting = if selector.is_pattern() {
            resolved(run, std::slice::from_ref(selector), item)?
        } else {
            Vec::new()
        };
        keys.push(fitting.first().unwrap_or(selector).value(run, item).await?);
    }
    run.charge_shown(&keys)?;
    Ok(keys)
}

/// Without a property, PowerShell compares objects by `ToString()`. That is empty for every custom object.
pub(super) fn whole_key(item: &Value) -> Value {
    let Value::Object(object) = item else { return item.clone() };
    let object = object.borrow();
    let has_text =
        object.text.is_some() || object.methods.iter().any(|it| it.0.eq_ignore_ascii_case("ToString"));
    match object.type_name() {
        _ if has_text => item.clone(),
        _ if object.is_custom() => "".into(),
        name @ "System.Object" => name.into(),
        _ => item.clone(),
    }
}

/// The other names of its properties, such as VMName. A list of all properties does not repeat them.
fn aliases_of(item: &Value, pattern: &str) -> Vec<&'static str> {
    let Value::Object(object) = item else { return Vec::new() };
    let object = object.borrow();
    let aliases = object.view.filter(|_| pattern != "*").map_or(&[][..], |view| view.aliases);
    aliases
        .iter()
        .filter(|(alias, meant)| object.find(alias).is_some_and(|it| it.name == *meant))
        .map(|(alias, _)| *alias)
        .collect()
}

fn names_of(item: &Value) -> Vec<String> {
    match item {
        Value::Map(map) => map.borrow().entries().iter().map(|(key, _)| key.to_string()).collect(),
        other => dotnet::properties(other).into_iter().map(|(name, _)| name).collect(),
    }
}
