//! Which argument of a call belongs to which parameter of a function.

use std::rc::Rc;

use crate::bind::signature::{CHANGING, COMMON, Kind, Param};
use crate::bind::{Argument, Common, RawArgument, binding_error, find_by_prefix};
use crate::error::ErrorRecord;
use crate::lex::Span;
use crate::meter::Meter;
use crate::ops::{Case, like};
use crate::parse::ScriptBlock;
use crate::parse::ast::{Attribute, Expr, ExprKind, Parameter};
use crate::value::number::to_int;
use crate::value::{Value, same_name};

pub(super) const ALL_SETS: &str = "__AllParameterSets";

/// The arguments of attributes are constants.
pub(crate) fn constant(expression: &Expr) -> Value {
    match &expression.kind {
        ExprKind::Literal(value) => value.clone(),
        ExprKind::Variable(variable) => same_name(&variable.name, "true").into(),
        _ => Value::Null,
    }
}

pub(crate) fn attributes_named<'a>(
    attributes: &'a [Rc<Attribute>],
    name: &'a str,
) -> impl Iterator<Item = &'a Attribute> {
    attributes.iter().map(Rc::as_ref).filter(move |attribute| same_name(&attribute.name, name))
}

impl Attribute {
    pub(crate) fn get(&self, key: &str) -> Option<Value> {
        self.named.iter().find(|(name, _)| same_name(name, key)).map(|(_, value)| constant(value))
    }

    fn is_for(&self, set: &str) -> bool {
        self.get("ParameterSetName")
            .is_none_or(|own| [set, ALL_SETS].iter().any(|set| same_name(&own.to_string(), set)))
    }
}

impl Parameter {
    fn settings(&self) -> impl Iterator<Item = &Attribute> {
        attributes_named(&self.attributes, "Parameter")
    }

    pub(crate) fn has(&self, attribute: &str) -> bool {
        attributes_named(&self.attributes, attribute).next().is_some()
    }

    /// Whether `[Parameter()]` turns this on.
    pub(crate) fn is(&self, key: &str) -> bool {
        self.settings().filter_map(|it| it.get(key)).any(|value| value.is_true())
    }

    pub(super) fn is_piped(&self) -> bool {
        self.is("ValueFromPipeline") || self.is("ValueFromPipelineByPropertyName")
    }

    /// The block that computes this parameter from each piped object, if the argument is one.
    pub(super) fn delayed_by(&self, raw: &RawArgument) -> Option<Rc<crate::eval::Code>> {
        let Value::Block(code) = &raw.value else { return None };
        let of = self.of.as_ref()?.to_ascii_lowercase();
        let takes_blocks = ["object", "scriptblock"].iter().any(|it| of.trim_end_matches("[]").ends_with(it));
        (self.is_piped() && !takes_blocks).then(|| code.clone())
    }

    pub(crate) fn is_mandatory(&self, set: &str) -> bool {
        self.settings().any(|it| it.is_for(set) && it.get("Mandatory").is_some_and(|value| value.is_true()))
    }

    pub(super) fn is_in(&self, set: &str) -> bool {
        !self.has("Parameter") || self.settings().any(|it| it.is_for(set))
    }

    pub(crate) fn help_message(&self) -> Option<String> {
        self.settings().find_map(|it| it.get("HelpMessage")?.as_str().map(str::to_owned))
    }

    pub(crate) fn is_switch(&self) -> bool {
        self.of.as_ref().is_some_and(|of| same_name(of, "switch") || of.ends_with("SwitchParameter"))
    }

    pub(super) fn takes_one_text(&self) -> bool {
        self.of.as_ref().is_some_and(|of| same_name(of, "string") || same_name(of, "System.String"))
            && !self.is("ValueFromRemainingArguments")
    }

    pub(super) fn takes_list(&self) -> bool {
        let of = self.of.as_ref().map(|of| of.to_ascii_lowercase()).unwrap_or_default();
        ["]", "array", "arraylist"].iter().any(|ending| of.ends_with(ending))
    }

    pub(super) fn takes_text(&self) -> bool {
        self.of.as_ref().is_some_and(|of| of.to_ascii_lowercase().contains("string"))
    }

    fn position(&self) -> Option<i64> {
        self.settings().find_map(|it| to_int(&it.get("Position")?))
    }

    /// The parameter's name and aliases.
    pub(crate) fn names(&self) -> impl Iterator<Item = String> {
        let aliases = attributes_named(&self.attributes, "Alias")
            .flat_map(|it| &it.values)
            .map(|alias| constant(alias).to_string());
        std::iter::once(self.variable.name.to_string()).chain(aliases)
    }
}

impl ScriptBlock {
    /// The names in `[Alias()]` above `param`.
    pub(crate) fn aliases(&self) -> impl Iterator<Item = Value> {
        attributes_named(&self.attributes, "Alias").flat_map(|it| &it.values).map(constant)
    }

    /// An advanced function has the common parameters, and no `$args`.
    pub(super) fn is_advanced(&self) -> bool {
        attributes_named(&self.attributes, "CmdletBinding").next().is_some()
            || self.params.iter().any(|param| param.has("Parameter"))
    }

    /// A name or alias that a common parameter has too. PowerShell cannot call an advanced function that has one.
    pub(crate) fn name_taken_twice(&self) -> Option<String> {
        let changing = if self.supports_should_process() { CHANGING } else { &[] };
        let is_common = |name: &str| COMMON.iter().chain(changing).any(|it| it.is_called(name));
        self.params.iter().flat_map(Parameter::names).find(|name| is_common(name))
    }

    fn supports_should_process(&self) -> bool {
        self.binding("SupportsShouldProcess").is_some_and(|on| on.is_true())
    }

    pub(super) fn binding(&self, key: &str) -> Option<Value> {
        attributes_named(&self.attributes, "CmdletBinding").find_map(|it| it.get(key))
    }
}

/// The arguments of one call, sorted.
#[derive(Default)]
pub(crate) struct Matched {
    /// Each with the index of its parameter.
    pub(crate) given: Vec<(usize, RawArgument)>,
    pub(super) common: Common,
    /// `$args`.
    pub(crate) rest: Vec<Value>,
    /// The names that no parameter has, as they appear in [`Self::rest`].
    pub(super) unknown_names: Vec<Rc<str>>,
}

impl Matched {
    pub(crate) fn of(
        function: &str,
        block: &ScriptBlock,
        arguments: Vec<Argument>,
    ) -> Result<Matched, ErrorRecord> {
        let (mut matched, mut loose) = (Matched::default(), Vec::new());
        let mut arguments = arguments.into_iter().peekable();
        while let Some(argument) = arguments.next() {
            let (name, span, value) = match argument {
                Argument::Value(raw) => {
                    loose.push((true, raw));
                    continue;
                }
                Argument::Named { name, span, value } => (name, span, value),
            };
            let mut take = |is_switch| Argument::value_after(value.clone(), is_switch, span, &mut arguments);
            let missing = || {
                binding_error("MissingArgument", format!("Missing an argument for parameter '{name}'."))
                    .at(span)
            };
            if let Some(at) = find_own(block, &name)? {
                if matched.has(at) {
                    return Err(binding_error(
                        "ParameterAlreadyBound",
                        format!(
                            "Cannot bind parameter because parameter '{name}' is specified more than once."
                        ),
                    ));
                }
                matched.given.push((at, take(block.params[at].is_switch()).ok_or_else(missing)?));
            } else if let Some(param) = find_common(block, &name) {
                matched.common.set(
                    function,
                    param,
                    &take(param.kind == Kind::Switch).ok_or_else(missing)?,
                )?;
            } else if block.is_advanced() && remaining_arguments_index(block).is_none() {
                return Err(binding_error(
                    "NamedParameterNotFound",
                    format!("A parameter cannot be found that matches parameter name '{name}'."),
                )
                .at(span));
            } else {
                let colon = if value.is_some() { ":" } else { "" };
                let text: Rc<str> = format!("-{name}{colon}").into();
                matched.unknown_names.push(text.clone());
                loose.push((false, RawArgument::plain(Value::Str(text), span)));
                loose.extend(take(false).map(|raw| (false, raw)));
            }
        }
        matched.by_position(block, loose)?;
        Ok(matched)
    }

    /// Takes from `$PSDefaultParameterValues` what was not given.
    pub(super) fn add_defaults(
        &mut self,
        function: &str,
        block: &ScriptBlock,
        defaults: &Value,
        meter: &mut Meter,
    ) -> Result<(), ErrorRecord> {
        for (key, value) in &crate::bind::default_entries(defaults) {
            meter.charge(1)?;
            let Some((pattern, name)) = key.as_str().and_then(|key| key.split_once(':')) else { continue };
            if !like(function, pattern, Case::Ignored, meter)? {
                continue;
            }
            let raw = RawArgument::plain(value.clone(), Span::default());
            match (find_own(block, name), find_common(block, name)) {
                (Ok(Some(at)), _) if !self.has(at) => self.given.push((at, raw)),
                (Ok(None), Some(param)) if self.common.get(param.name).is_none() => {
                    self.common.set(function, param, &raw)?
                }
                _ => (),
            }
        }
        Ok(())
    }

    pub(crate) fn has(&self, at: usize) -> bool {
        self.given.iter().any(|(given, _)| *given == at)
    }

    /// A parameter set that has this parameter and those that are given.
    pub(super) fn set_with(&self, block: &ScriptBlock, param: &Parameter) -> Option<String> {
        let mut sets = param.settings().filter_map(|it| Some(it.get("ParameterSetName")?.to_string()));
        sets.find(|set| self.given.iter().all(|(at, _)| block.params[*at].is_in(set)))
    }

    /// A loose value has no position if it follows an unknown name.
    fn by_position(
        &mut self,
        block: &ScriptBlock,
        loose: Vec<(bool, RawArgument)>,
    ) -> Result<(), ErrorRecord> {
        let are_numbered = block.params.iter().any(|param| param.position().is_some())
            || block.binding("PositionalBinding").is_some_and(|on| !on.is_true());
        let takes_rest = remaining_arguments_index(block).filter(|at| !self.has(*at));
        for (has_position, raw) in loose {
            let open = block.params.iter().enumerate().filter(|(at, param)| {
                has_position
                    && !self.has(*at)
                    && Some(*at) != takes_rest
                    && if are_numbered { param.position().is_some() } else { !param.is_switch() }
            });
            // Parameter sets may share a position: one takes a name there, and another the object.
            let rank = |param: &Parameter| {
                let position = param.position()?;
                let is_ruled_out = !param.is_in(ALL_SETS) && self.set_with(block, param).is_none();
                Some((is_ruled_out, position, param.takes_text() != is_text(&raw.value)))
            };
            match open.min_by_key(|(_, param)| rank(param)) {
                Some((at, _)) => self.given.push((at, raw)),
                None => self.rest.push(raw.value),
            }
        }
        match (takes_rest, self.rest.first()) {
            (Some(at), Some(_)) => {
                let all = Value::from_output(std::mem::take(&mut self.rest)).into_items();
                self.given.push((at, RawArgument::plain(Value::list(all), Span::default())));
            }
            (None, Some(extra)) if block.is_advanced() => {
                return Err(binding_error(
                    "PositionalParameterNotFound",
                    format!("A positional parameter cannot be found that accepts argument '{extra}'."),
                ));
            }
            _ => (),
        }
        Ok(())
    }

    /// The parameter set that has all given parameters; the default one if there is a choice.
    pub(crate) fn set(&self, block: &ScriptBlock, has_input: bool) -> Result<String, ErrorRecord> {
        let named =
            block.params.iter().flat_map(Parameter::settings).filter_map(|it| it.get("ParameterSetName"));
        let fits = |set: &String| self.given.iter().all(|(at, _)| block.params[*at].is_in(set));
        let lacks = |set: &String| {
            block
                .params
                .iter()
                .enumerate()
                .any(|(at, it)| it.is_mandatory(set) && !self.has(at) && !(has_input && it.is_piped()))
        };
        let ignores_input =
            |set: &String| has_input && !block.params.iter().any(|it| it.is_piped() && it.is_in(set));
        let default = block.binding("DefaultParameterSetName").map(|set| set.to_string());
        let sets: Vec<_> =
            default.iter().cloned().chain(named.map(|set| set.to_string())).filter(fits).collect();
        // Among those that fit, the first that has all it needs and can take the input.
        let rank = |set: &String| (lacks(set), ignores_input(set));
        let best = sets.iter().min_by_key(|set| rank(set));
        // Piped objects may still decide between equals, and so does the default.
        let is_tied = |best: &String| {
            let is_rival =
                |set: &String| !same_name(set, best) && ![set, best].iter().any(|it| same_name(it, ALL_SETS));
            !has_input
                && Some(best) != default.as_ref()
                && sets.iter().any(|it| is_rival(it) && rank(it) == rank(best))
        };
        let chosen = match best {
            Some(best) => (!is_tied(best)).then(|| best.clone()),
            None => Some(ALL_SETS.to_owned()).filter(fits),
        };
        chosen.ok_or_else(|| {
            binding_error(
                "AmbiguousParameterSet",
                "Parameter set cannot be resolved using the specified named parameters.".to_owned(),
            )
        })
    }
}

fn is_text(value: &Value) -> bool {
    match value {
        Value::List(list) => matches!(list.borrow().items.first(), Some(Value::Str(_))),
        other => other.as_str().is_some(),
    }
}

fn remaining_arguments_index(block: &ScriptBlock) -> Option<usize> {
    block.params.iter().position(|param| param.is("ValueFromRemainingArguments"))
}

fn find_own(block: &ScriptBlock, name: &str) -> Result<Option<usize>, ErrorRecord> {
    match block.params.iter().position(|param| param.names().any(|known| same_name(&known, name))) {
        Some(at) => Ok(Some(at)),
        None => {
            find_by_prefix(name, &block.params.iter().map(|param| &*param.variable.name).collect::<Vec<_>>())
        }
    }
}

fn find_common(block: &ScriptBlock, name: &str) -> Option<&'static Param> {
    Common::find(name, block.supports_should_process()).filter(|_| block.is_advanced())
}
