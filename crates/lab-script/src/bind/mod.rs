//! Binds arguments to parameters: by name or unique prefix, by position, or from the pipeline.

mod common;
mod convert;

pub mod signature;

use std::rc::Rc;

pub(crate) use common::Common;
pub(crate) use convert::{ConversionError, RawArgument, convert};
use signature::{Arity, CHANGING, COMMON, Empty, Kind, Param, Pipe, REMOTE};

use crate::cmdlet::{Cmdlet, Input, Origin};
use crate::error::{Category, ErrorRecord};
use crate::host::Host;
use crate::lex::Span;
use crate::meter::Meter;
use crate::suggest::{differs_by_one_typo, is_typo_of, nearest};
use crate::value::Value;

/// An argument of a command, evaluated.
#[derive(Clone, Debug)]
pub(crate) enum Argument {
    /// `-Name` or `-Name:value`.
    Named { name: Rc<str>, span: Span, value: Option<RawArgument> },
    /// A value, for the parameter before it or by position.
    Value(RawArgument),
}

impl Argument {
    /// The value of a named argument: what follows its colon, true for a switch, otherwise the next argument.
    pub(crate) fn value_after(
        own: Option<RawArgument>,
        is_switch: bool,
        span: Span,
        rest: &mut std::iter::Peekable<std::vec::IntoIter<Argument>>,
    ) -> Option<RawArgument> {
        if own.is_some() || is_switch {
            return own.or(Some(RawArgument::plain(Value::Bool(true), span)));
        }
        match rest.next_if(|next| matches!(next, Argument::Value(_)))? {
            Argument::Value(raw) => Some(raw),
            Argument::Named { .. } => None,
        }
    }
}

pub(crate) fn binding_error(id: &'static str, message: String) -> ErrorRecord {
    ErrorRecord::mistake(Category::InvalidArgument, id, message)
        .exception("System.Management.Automation.ParameterBindingException")
}

pub(crate) fn missing(parameter: &str) -> ErrorRecord {
    let message =
        format!("Cannot process command because of one or more missing mandatory parameters: {parameter}.");
    binding_error("MissingMandatoryParameter", message)
}

pub(crate) fn no_input_for_block(parameter: &str) -> ErrorRecord {
    let message = format!(
        "Cannot evaluate parameter '{parameter}' because its argument is specified as a script block and there is no input."
    );
    binding_error("ScriptBlockArgumentNoInput", message)
        .hint("Put the expression in parentheses, not in braces.")
}

/// The values of a cmdlet's parameters for one run.
#[derive(Clone, Debug)]
pub(crate) struct Bound {
    values: Vec<Option<Value>>,
    /// The objects and lists among the arguments, before they were converted.
    pub(crate) originals: Vec<(&'static str, Value)>,
    pub(crate) common: Common,
    /// See [`crate::cmdlet::Invocation::written_names`].
    pub(crate) written: Vec<&'static str>,
    /// The path was given as -LiteralPath, so it is no pattern.
    pub(crate) is_literal: bool,
    /// A Boolean parameter or switch that was given the text `true` or `false`, which PowerShell refuses.
    pub(crate) truth_as_text: Option<&'static str>,
    /// A parameter for one value that was given a list of one, which PowerShell refuses too.
    pub(crate) list_as_item: Option<&'static str>,
    /// A path or a filter for files was `$null`, and so counts as left out.
    pub(crate) lacks_file_choice: bool,
    /// Parameters, each with the block that computes it from each piped object (about_Script_Blocks, "delay-bind").
    pub(crate) delayed: Vec<(&'static str, Rc<crate::eval::Code>)>,
    /// A parameter that has taken a block as its text. Windows may compute it instead.
    pub(crate) block_as_text: Option<&'static str>,
    /// A parameter that Windows PowerShell 5.1 lacks.
    pub(crate) of_powershell_7: Option<&'static str>,
}

impl Bound {
    /// Adds the values of `$PSDefaultParameterValues` for the parameters that were not given.
    pub(crate) fn with_defaults(
        mut self,
        cmdlet: &Cmdlet,
        defaults: &Value,
        meter: &mut Meter,
    ) -> Result<Bound, ErrorRecord> {
        for (key, value) in &default_entries(defaults) {
            meter.charge(1)?;
            let key = key.to_string();
            let Some((pattern, name)) = key.split_once(':') else { continue };
            let Some(at) = all_params(cmdlet).position(|param| param.is_called(name)) else { continue };
            let param = find_param(cmdlet, name)?;
            let is_given =
                self.values.get(at).is_some_and(Option::is_some) || self.common.get(param.name).is_some();
            if !is_given && crate::ops::like(cmdlet.name, pattern, crate::ops::Case::Ignored, meter)? {
                bind_argument(cmdlet, &mut self, param, &RawArgument::plain(value.clone(), Span::default()))?;
            }
        }
        Ok(self)
    }

    pub(crate) fn replace(&mut self, cmdlet: &Cmdlet, name: &str, value: Value) {
        if let Some(at) = cmdlet.signature.iter().position(|param| param.name == name) {
            self.values[at] = Some(value);
        }
    }

    /// Gives a parameter of [`Self::delayed`] the result of its block.
    pub(crate) fn set_delayed(
        &mut self,
        cmdlet: &Cmdlet,
        name: &str,
        value: Value,
        span: Span,
    ) -> Result<(), ErrorRecord> {
        let value =
            validate_argument(cmdlet.name, find_param(cmdlet, name)?, &RawArgument::plain(value, span))?;
        self.replace(cmdlet, name, value);
        Ok(())
    }

    pub(crate) fn get(&self, cmdlet: &Cmdlet, name: &str) -> Option<&Value> {
        let at = cmdlet.signature.iter().position(|param| param.name == name);
        debug_assert!(at.is_some(), "{} has no parameter {name}", cmdlet.name);
        self.values[at?].as_ref()
    }
}

/// All parameters of a cmdlet, its own first.
pub(crate) fn all_params(cmdlet: &Cmdlet) -> impl Iterator<Item = &'static Param> {
    let changing: &'static [Param] = if cmdlet.changes { CHANGING } else { &[] };
    cmdlet.signature.iter().chain(COMMON).chain(changing).chain(remote_params(cmdlet))
}

fn remote_params(cmdlet: &Cmdlet) -> impl Iterator<Item = &'static Param> + use<> {
    let own = cmdlet.signature;
    let is_remote =
        move || own.iter().any(|param| param.name == "ComputerName" || param.is_called("CimSession"));
    REMOTE.iter().filter(move |param| is_remote() && !own.iter().any(|own| own.is_called(param.name)))
}

/// Finds a parameter by name or prefix. A cmdlet's own parameters come before the common ones.
pub(crate) fn find_param(cmdlet: &Cmdlet, name: &str) -> Result<&'static Param, ErrorRecord> {
    if let Some(param) = all_params(cmdlet).find(|param| param.is_called(name)) {
        return Ok(param);
    }
    let own = find_by_prefix(name, &cmdlet.signature.iter().map(|param| param.name).collect::<Vec<_>>())?;
    let by_alias =
        || cmdlet.signature.iter().find(|param| param.aliases.iter().any(|alias| has_prefix(alias, name)));
    let found =
        own.map(|at| &cmdlet.signature[at]).or_else(|| Common::find(name, cmdlet.changes)).or_else(by_alias);
    let remote = || remote_params(cmdlet).find(|param| has_prefix(param.name, name));
    let of_windows = || {
        cmdlet
            .signature
            .iter()
            .find(|param| param.exact_aliases.iter().any(|it| it.eq_ignore_ascii_case(name)))
    };
    found.or_else(remote).or_else(of_windows).ok_or_else(|| unknown_param(cmdlet, name))
}

pub(crate) fn has_prefix(name: &str, begun: &str) -> bool {
    if name.is_ascii() && begun.is_ascii() {
        return name.get(..begun.len()).is_some_and(|start| start.eq_ignore_ascii_case(begun));
    }
    name.to_lowercase().starts_with(&begun.to_lowercase())
}

/// The only name with this prefix.
pub(crate) fn find_by_prefix(begun: &str, names: &[&str]) -> Result<Option<usize>, ErrorRecord> {
    let found: Vec<&str> = names.iter().copied().filter(|name| has_prefix(name, begun)).collect();
    if found.len() > 1 {
        let message = format!(
            "The parameter name '{begun}' is ambiguous. Possible matches include: -{}.",
            found.join(" -")
        );
        return Err(binding_error("AmbiguousParameter", message));
    }
    Ok(names.iter().position(|name| found.contains(name)))
}

fn unknown_param(cmdlet: &Cmdlet, name: &str) -> ErrorRecord {
    let message = format!("{} has no parameter that matches the name '{name}'.", cmdlet.name);
    let error = binding_error("NamedParameterNotFound", message).lacking(lacks_parameter(cmdlet, name));

    let own: Vec<&str> = cmdlet.signature.iter().map(|p| p.name).collect();
    match nearest(name, all_params(cmdlet).map(|p| p.name)) {
        Some(near) => {
            let error = error.hint(format!("Did you mean -{near}?"));
            // Anything further off may be a real parameter, as -Variable is beside -OutVariable.
            if differs_by_one_typo(name, near) { error.gap_if_hidden() } else { error }
        }
        None if own.is_empty() => error.hint("It takes no parameters."),
        None => error.hint(format!("It takes -{}.", own.join(", -"))),
    }
}

fn lacks_parameter(cmdlet: &Cmdlet, name: &str) -> String {
    format!("In the lab, {} has no parameter -{name}.", cmdlet.name)
}

pub(crate) fn bind(
    cmdlet: &'static Cmdlet,
    arguments: Vec<Argument>,
    host: &dyn Host,
) -> Result<Bound, ErrorRecord> {
    let mut bound = Bound {
        values: vec![None; cmdlet.signature.len()],
        originals: Vec::new(),
        common: Common::default(),
        written: Vec::new(),
        is_literal: false,
        truth_as_text: None,
        list_as_item: None,
        lacks_file_choice: false,
        delayed: Vec::new(),
        block_as_text: None,
        of_powershell_7: None,
    };
    let mut loose = Vec::new();
    let mut arguments = arguments.into_iter().peekable();
    while let Some(argument) = arguments.next() {
        match argument {
            Argument::Value(raw) if cmdlet.run.takes_only_words() && !has_block(&loose) => {
                loose.push(RawArgument::plain(raw.as_written(), raw.span))
            }
            Argument::Value(raw) => loose.push(raw),
            Argument::Named { name, span, value } if cmdlet.run.takes_only_words() => {
                let value = value.map(|raw| format!(":{}", raw.as_written())).unwrap_or_default();
                loose.push(RawArgument::plain(format!("-{name}{value}").into(), span));
            }
            Argument::Named { name, span, value } => {
                match param_for(cmdlet, &name, value.as_ref(), arguments.peek()) {
                    Ok(param) => {
                        bound.written.extend(written_in_full(param, &name));
                        bound.is_literal |=
                            param.aliases.contains(&"LiteralPath") && has_prefix("LiteralPath", &name);
                        let raw =
                            Argument::value_after(value, param.kind == Kind::Switch, span, &mut arguments);
                        let raw = raw.ok_or_else(|| missing_argument(param).at(span))?;
                        bind_argument(cmdlet, &mut bound, param, &raw).map_err(|error| {
                            let is_real = host.catalog().lacks_choice(param.name, &raw.value.to_string());
                            if is_real { error.into_gap() } else { error }.at(span)
                        })?;
                    }
                    Err(_) if cmdlet.run.takes_unknown_parameters() => loose.extend(
                        [RawArgument::plain(format!("-{name}").into(), span)].into_iter().chain(value),
                    ),
                    Err(error) if host.catalog().is_unreal_parameter(cmdlet.name, &name) => {
                        let plain = binding_error("NamedParameterNotFound", error.message);
                        return Err(ErrorRecord { hint: error.hint, ..plain }.at(span));
                    }
                    Err(error) => {
                        let is_typo = cmdlet.signature.iter().any(|param| is_typo_of(&name, param.name));
                        return Err(match host
                            .catalog()
                            .lacks_parameter(cmdlet.name, &name)
                            .filter(|_| !is_typo)
                        {
                            Some(why) => error.hint(why).lacking(lacks_parameter(cmdlet, &name)),
                            None => error,
                        }
                        .at(span));
                    }
                }
            }
        }
    }
    bind_by_position(cmdlet, &mut bound, loose)?;
    check_combination(cmdlet, &bound)?;
    Ok(bound)
}

/// What follows a block are its values, and no words.
fn has_block(arguments: &[RawArgument]) -> bool {
    arguments.iter().any(|it| matches!(it.value, Value::Block(_)))
}

/// The name or alias that a call begins to spell. A short alias such as `-wi` stands for the name.
fn written_in_full(param: &Param, written: &str) -> Option<&'static str> {
    let alias = param.aliases.iter().find(|alias| has_prefix(alias, written));
    match alias {
        _ if has_prefix(param.name, written) => Some(param.name),
        Some(alias) if alias.starts_with(char::is_lowercase) => Some(param.name),
        _ => alias.copied(),
    }
}

/// `-InputObject` gives an object to the parameter that would take it from the pipeline.
fn param_for(
    cmdlet: &Cmdlet,
    name: &str,
    own: Option<&RawArgument>,
    next: Option<&Argument>,
) -> Result<&'static Param, ErrorRecord> {
    match (own, next) {
        (Some(raw), _) | (None, Some(Argument::Value(raw)))
            if (name.eq_ignore_ascii_case("InputObject") || name.eq_ignore_ascii_case("Input"))
                && let Some(param) = cmdlet.signature.iter().find(|param| takes_type(param, &raw.value)) =>
        {
            Ok(param)
        }
        _ => find_param(cmdlet, name),
    }
}

/// Refuses parameters of which the cmdlet would have to ignore one.
fn check_combination(cmdlet: &Cmdlet, bound: &Bound) -> Result<(), ErrorRecord> {
    let is_given = |name: &str| {
        let is_off = |param: &Param, value: &Value| param.kind == Kind::Switch && !value.is_true();
        let mut all = cmdlet.signature.iter().zip(&bound.values);
        all.any(|(param, value)| param.name == name && value.as_ref().is_some_and(|it| !is_off(param, it)))
    };
    for param in cmdlet.signature {
        if let Some(other) = param.excludes.iter().find(|other| is_given(param.name) && is_given(other)) {
            let message = "Parameter set cannot be resolved using the specified named parameters. One or more parameters \
                           issued cannot be used together or an insufficient number of parameters were provided.";
            return Err(binding_error("AmbiguousParameterSet", message.to_owned())
                .hint(format!("Specify -{} or -{other}, not both.", param.name)));
        }
        if let Some(other) = param.needs.filter(|other| is_given(param.name) && !is_given(other)) {
            let message = format!("{} -{} needs -{other}.", cmdlet.name, param.name);
            return Err(binding_error("MissingMandatoryParameter", message));
        }
    }
    Ok(())
}

fn given_twice(param: &Param) -> ErrorRecord {
    binding_error("ParameterAlreadyBound", format!("-{} is specified more than once.", param.name))
}

/// The entries of `$PSDefaultParameterValues`, unless its key `Disabled` turns them off.
pub(crate) fn default_entries(defaults: &Value) -> Vec<(Value, Value)> {
    match defaults {
        Value::Map(map) if !map.borrow().entries().is_empty() && !defaults.member("Disabled").is_true() => {
            map.borrow().entries().to_vec()
        }
        _ => Vec::new(),
    }
}

fn missing_argument(param: &Param) -> ErrorRecord {
    let message = format!("-{} needs a value of type {}.", param.name, param.kind.word());
    let error = binding_error("MissingArgument", message);
    match param.kind.example() {
        Some(example) => error.hint(example),
        None => error,
    }
}

fn bind_argument(
    cmdlet: &Cmdlet,
    bound: &mut Bound,
    param: &Param,
    raw: &RawArgument,
) -> Result<(), ErrorRecord> {
    if matches!((param.kind, &raw.value), (Kind::Bool | Kind::Switch, Value::Str(_))) {
        bound.truth_as_text = Some(param.name);
    }
    if matches!(raw.value, Value::List(_)) && is_single_in_windows(cmdlet, param) {
        bound.list_as_item = Some(param.name);
    }
    let Some(at) = cmdlet.signature.iter().position(|known| known.name == param.name) else {
        return bound.common.set(cmdlet.name, param, raw);
    };
    if raw.value.is_null()
        && !(bound.is_literal && param.name == "Path")
        && matches!(param.empty, Empty::LeftOut | Empty::ChoosesAllFiles)
    {
        bound.lacks_file_choice |= param.empty == Empty::ChoosesAllFiles;
        return Ok(());
    }
    if param.is_of_powershell_7 {
        bound.of_powershell_7 = Some(param.name);
    }
    let value = match &raw.value {
        Value::Block(code) if !param.kind.takes_blocks() => {
            if (param.pipe != Pipe::No || param.is_computable) && cmdlet.input == Input::Each {
                bound.delayed.push((param.name, code.clone()));
                raw.value.clone()
            } else {
                bound.block_as_text = Some(param.name);
                validate_argument(cmdlet.name, param, raw)?
            }
        }
        _ => validate_argument(cmdlet.name, param, raw)?,
    };
    if matches!(raw.value, Value::Object(_) | Value::List(_)) {
        bound.originals.push((param.name, raw.value.clone()));
    }
    match bound.values[at].replace(value) {
        Some(_) => Err(given_twice(param)),
        None => Ok(()),
    }
}

fn is_single_in_windows(cmdlet: &Cmdlet, param: &Param) -> bool {
    let is_plain = matches!(
        param.kind,
        Kind::Text | Kind::Name(_) | Kind::Int | Kind::IntIn(..) | Kind::Number | Kind::Size | Kind::Block
    );
    match param.arity {
        Arity::Single => true,
        Arity::AsHere => is_plain && cmdlet.origin == Origin::Windows,
        Arity::List | Arity::ByVersion => false,
    }
}

/// The value that a parameter gets from an argument.
fn validate_argument(cmdlet: &str, param: &Param, raw: &RawArgument) -> Result<Value, ErrorRecord> {
    let refused = |why| conversion_error(cmdlet, param, &why).at(raw.span);
    match (&raw.value, param.empty) {
        (Value::Null, Empty::Text) => Ok("".into()),
        (Value::Null, Empty::Refused) => Err(refused(ConversionError::Null)),
        (value, Empty::Refused) if has_empty_text(value) => {
            let message = format!("{cmdlet} -{} cannot take an empty string.", param.name);
            Err(binding_error("ParameterArgumentValidationError", message).at(raw.span))
        }
        (Value::List(list), _) if list.borrow().items.len() > 1 && param.arity == Arity::List => {
            let gap = format!("In the lab, {cmdlet} takes only one value for -{}.", param.name);
            convert(raw, param.kind).map_err(|why| refused(why).lacking(gap).hint("Call it once for each."))
        }
        _ => convert(raw, param.kind).map_err(refused),
    }
}

fn has_empty_text(value: &Value) -> bool {
    let is_empty = |it: &Value| it.as_str() == Some("");
    is_empty(value) || matches!(value, Value::List(list) if list.borrow().items.iter().any(is_empty))
}

/// For the unit of `4 GB`, which arrives as a value of its own.
fn size_hint(word: &str) -> Option<String> {
    let is_unit = ["KB", "MB", "GB", "TB", "PB"].iter().any(|unit| word.eq_ignore_ascii_case(unit));
    is_unit.then(|| format!("Write a size without a space, such as 2{word}."))
}

pub(crate) fn conversion_error(command: &str, param: &Param, why: &ConversionError) -> ErrorRecord {
    let who = format!("{command} -{}", param.name);
    let (id, message) = match why {
        ConversionError::Null => ("ParameterArgumentNull", format!("{who} cannot take null.")),
        ConversionError::Type { shown, kind } => {
            ("CannotConvertArgument", format!("{who} cannot convert \"{shown}\" to {}.", kind.word()))
        }
        ConversionError::NotInSet { shown, allowed } => (
            "ParameterArgumentValidationError",
            format!("{who} does not accept \"{shown}\". The set is \"{}\".", allowed.join(",")),
        ),
        ConversionError::Negative { shown } => (
            "ParameterArgumentValidationError",
            format!("{who} does not accept {shown}. The value cannot be negative."),
        ),
        ConversionError::TooLong { shown } => (
            "ParameterArgumentValidationError",
            format!("{who} does not accept {shown}. A duration cannot exceed 292 years."),
        ),
        ConversionError::OutOfRange { value, least, most } => (
            "ParameterArgumentValidationError",
            format!("{who} does not accept {value}. The valid range is {least} to {most}."),
        ),
    };
    let error = binding_error(id, message);
    if let ConversionError::Type { shown, .. } = why
        && let Some(hint) = size_hint(shown)
    {
        return error.hint(hint);
    }
    // Windows may know more words than the lab.
    let error = if let ConversionError::NotInSet { .. } = why { error.gap_if_hidden() } else { error };
    let near = match why {
        ConversionError::NotInSet { shown, allowed } => nearest(shown, allowed.iter().copied()),
        ConversionError::Null
        | ConversionError::Type { .. }
        | ConversionError::TooLong { .. }
        | ConversionError::Negative { .. }
        | ConversionError::OutOfRange { .. } => None,
    };
    match (near, param.kind.example()) {
        (Some(near), _) => error.hint(format!("Did you mean {near}?")),
        (None, Some(example))
            if !matches!(
                why,
                ConversionError::NotInSet { .. }
                    | ConversionError::Negative { .. }
                    | ConversionError::TooLong { .. }
            ) =>
        {
            error.hint(example)
        }
        _ => error,
    }
}

fn bind_by_position(cmdlet: &Cmdlet, bound: &mut Bound, loose: Vec<RawArgument>) -> Result<(), ErrorRecord> {
    let mut places: Vec<(u8, usize)> = cmdlet
        .signature
        .iter()
        .enumerate()
        .filter(|(at, _)| bound.values[*at].is_none())
        .filter_map(|(at, param)| Some((param.position?, at)))
        .collect();
    crate::ops::sort_by_key(&mut places, |place| *place);
    // A switch or an object chooses a parameter set: after -ManagementOS or -VM, the first value is not -VMName.
    let is_open = |(_, at): &(u8, usize)| {
        let param = &cmdlet.signature[*at];
        !is_excluded_by_switch(cmdlet, bound, param.name) && !is_given_as_object(cmdlet, bound, param)
    };
    if places.iter().filter(|place| is_open(place)).count() >= loose.len() {
        places.retain(is_open);
    }
    let mut places = places.into_iter();
    let mut loose = loose.into_iter();
    while let Some(raw) = loose.next() {
        // `Invoke-Command { … }` leaves out the names before the block.
        let is_block = matches!(raw.value, Value::Block(_));
        let for_block =
            places.clone().position(|(_, at)| is_block && cmdlet.signature[at].kind == Kind::Block);
        let Some((_, at)) = places.nth(for_block.unwrap_or(0)) else {
            let message = format!("{} does not accept the extra argument '{}'.", cmdlet.name, raw.value);
            let error = binding_error("PositionalParameterNotFound", message).gap_if_hidden();
            let usual = || format!("Get-Help {} shows its parameters.", cmdlet.name);
            return Err(error
                .at(raw.span)
                .hint(raw.value.as_str().and_then(size_hint).unwrap_or_else(usual)));
        };
        let param = object_param(cmdlet, &cmdlet.signature[at], &raw.value).unwrap_or(&cmdlet.signature[at]);
        let raw = if param.rest { collect_remaining(raw, loose.by_ref()) } else { raw };
        bind_argument(cmdlet, bound, param, &raw)?;
    }
    Ok(())
}

/// Whether this is `-ThingName`, and `-Thing` has its object already.
fn is_given_as_object(cmdlet: &Cmdlet, bound: &Bound, by_name: &Param) -> bool {
    let things = || by_name.aliases.iter().chain([&by_name.name]).filter_map(|it| it.strip_suffix("Name"));
    cmdlet.signature.iter().zip(&bound.values).any(|(param, value)| {
        value.is_some() && matches!(param.pipe, Pipe::Type(_)) && things().any(|thing| thing == param.name)
    })
}

fn is_excluded_by_switch(cmdlet: &Cmdlet, bound: &Bound, name: &str) -> bool {
    cmdlet.signature.iter().zip(&bound.values).any(|(param, value)| {
        value.as_ref().is_some_and(Value::is_true)
            && param.kind == Kind::Switch
            && param.excludes.contains(&name)
    })
}

/// An object in the place of `-ThingName` goes to `-Thing`, if that is for its type. So does one in the place of a
/// parameter that `-Thing` excludes, as a PSSession goes to `-Session` and not to `-ComputerName`.
fn object_param(cmdlet: &Cmdlet, by_name: &Param, given: &Value) -> Option<&'static Param> {
    let first =
        if let Value::List(list) = given { list.borrow().items.first()?.clone() } else { given.clone() };
    let Value::Object(_) = first else { return None };
    let kind = first.type_name();
    cmdlet.signature.iter().find(|param| {
        let is_for_type = takes_type(param, &first)
            || param.is_called(&kind)
            || param.is_called(&[param.name, &kind].concat());
        is_for_type && by_name.is_called(&[param.name, "Name"].concat())
            || (kind.ends_with(param.name) || takes_type(param, &first))
                && param.excludes.contains(&by_name.name)
    })
}

/// All values left over as one list; a single one stays itself.
fn collect_remaining(first: RawArgument, rest: impl Iterator<Item = RawArgument>) -> RawArgument {
    let span = first.span;
    let mut parts = vec![first];
    parts.extend(rest);
    if parts.len() == 1 {
        return parts.remove(0);
    }
    let value = Value::list(parts.iter().map(|part| part.value.clone()).collect());
    RawArgument { value, word: None, parts, span }
}

/// Adds to `bound` what one object from the pipeline gives.
pub(crate) fn bind_object(
    cmdlet: &Cmdlet,
    bound: &Bound,
    object: &Value,
    span: Span,
) -> Result<Bound, ErrorRecord> {
    let mut filled = bound.clone();
    for (from, param) in cmdlet.signature.iter().enumerate() {
        if let Some((other, types)) = param.shift
            && types.contains(&&*object.type_name())
            && let Some(to) = cmdlet.signature.iter().position(|it| it.name == other)
            && filled.values[to].is_none()
        {
            filled.values.swap(from, to);
        }
    }
    let mut used = !bound.delayed.is_empty();
    let by_type = cmdlet.signature.iter().position(|param| takes_type(param, object));
    for (at, param) in cmdlet.signature.iter().enumerate() {
        let is_meant = by_type.is_none_or(|by_type| by_type == at);
        if filled.values[at].is_some() || param.pipe == Pipe::No || !is_meant {
            continue;
        }
        let Some(value) = piped_value(param, object) else { continue };
        filled.values[at] = Some(validate_argument(cmdlet.name, param, &RawArgument::plain(value, span))?);
        used = true;
    }
    if used {
        return Ok(filled);
    }
    let message = format!("{} does not accept the {} from the pipeline.", cmdlet.name, object.type_name());
    let error = binding_error("InputObjectNotBound", message).at(span);
    let mut given = cmdlet.signature.iter().zip(&filled.values).filter(|(_, value)| value.is_some());
    // Windows has two parameters where the lab has one with an alias.
    let is_of_windows = matches!(object, Value::Object(it) if it.borrow().is_model);
    Err(match given.find(|(param, _)| is_of_windows && param.aliases.contains(&"InputObject")) {
        Some((param, _)) => error.lacking(format!(
            "In the lab, {} accepts either -{} or pipeline input, whereas Windows may accept both.",
            cmdlet.name, param.name
        )),
        None => error.gap_if_hidden(),
    })
}

/// Whether a parameter is for objects of this type.
fn takes_type(param: &Param, object: &Value) -> bool {
    matches!(param.pipe, Pipe::Type(types) if types.contains(&&*object.type_name()))
}

/// The value that a parameter takes from a piped object.
fn piped_value(param: &Param, object: &Value) -> Option<Value> {
    if takes_type(param, object) {
        return Some(object.clone());
    }
    let by_property = match (param.pipe, object) {
        (Pipe::Property | Pipe::Either, Value::Object(o)) => {
            let of = |name: &str| o.borrow().get(name).cloned();
            of(param.name).or_else(|| param.aliases.iter().find_map(|alias| of(alias)))
        }
        _ => None,
    };
    // A null property binds nothing. For example, a partition may have no letter.
    let by_property = by_property.filter(|value| !matches!(value, Value::Null));
    match (by_property, param.pipe) {
        (Some(value), _) => Some(value),
        (None, Pipe::Value | Pipe::Either) => Some(object.clone()),
        (None, Pipe::Property | Pipe::Type(_) | Pipe::No) => None,
    }
}

/// Refuses a run without its required parameters.
pub(crate) fn check_required(cmdlet: &Cmdlet, bound: &Bound, may_be_piped: bool) -> Result<(), ErrorRecord> {
    let missing: Vec<&str> = cmdlet
        .signature
        .iter()
        .zip(&bound.values)
        .filter(|(param, value)| {
            param.required && value.is_none() && !(may_be_piped && param.pipe != Pipe::No)
        })
        .map(|(param, _)| param.name)
        .collect();
    if missing.is_empty() {
        return Ok(());
    }
    let message = format!("{} needs -{}.", cmdlet.name, missing.join(" and -"));
    Err(binding_error("MissingMandatoryParameter", message)
        .hint(format!("Get-Help {} shows examples.", cmdlet.name)))
}
