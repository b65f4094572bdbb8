//! A script that is run from outside, as `pwsh -File` runs it: its arguments are text.

use super::calls::function::Binding;
use super::calls::parameters::{Matched, attributes_named, constant};
use super::stream::Sink;
use super::{Machine, Stop};
use crate::bind::{Argument, RawArgument};
use crate::cmdlet::parameter_help;
use crate::lex::Span;
use crate::parse::ScriptBlock;
use crate::parse::ast::{Expr, ExprKind, Parameter};
use crate::value::{Value, same_name};

/// Errors in arguments point at the start of the script.
const START: Span = Span { start: 0, end: 0, line: 1, column: 1 };

pub(crate) struct ScriptFile {
    /// The full path on the console's drive.
    pub(crate) path: String,
    pub(crate) arguments: Vec<String>,
}

impl Machine {
    /// Runs a file in the current scope.
    pub(crate) async fn run_file(
        &mut self,
        file: &ScriptFile,
        script: &ScriptBlock,
        sink: &Sink,
    ) -> Result<(), Stop> {
        let _place = self.frame.scope.enter_file(&script.source);
        let _binding = self.bind_file(file, script, Parameter::value_of_argument).await?;
        self.run_all_blocks(script, sink).await
    }

    pub(super) async fn bind_file(
        &mut self,
        file: &ScriptFile,
        script: &ScriptBlock,
        value_of: fn(&Parameter, &str) -> Value,
    ) -> Result<Binding, Stop> {
        let arguments = file.arguments.iter().map(|text| argument(text)).collect();
        let mut matched = Matched::of(&file.path, script, arguments).map_err(|error| error.at(START))?;
        for (at, raw) in &mut matched.given {
            if let Value::Str(text) = &raw.value {
                raw.value = value_of(&script.params[*at], text);
            }
        }
        self.bind_matched(&file.path, script, matched, false).await.map_err(|stop| stop.at(START))
    }
}

fn argument(text: &str) -> Argument {
    let raw = |value| RawArgument::plain(value, START);
    let named = text.strip_prefix("--").or(text.strip_prefix('-'));
    let Some(named) = named.filter(|name| name.starts_with(char::is_alphabetic)) else {
        return Argument::Value(raw(text.into()));
    };
    match named.split_once(':').map_or((named, None), |(name, value)| (name, Some(value))) {
        (name, _) if name.contains(' ') => Argument::Value(raw(text.into())),
        (name, value) => Argument::Named {
            name: name.into(),
            span: START,
            value: value.map(|text| raw(parse_bool(text).map_or_else(|| text.into(), Value::Bool))),
        },
    }
}

fn parse_bool(text: &str) -> Option<bool> {
    let word = text.strip_prefix('$').unwrap_or(text);
    (same_name(word, "true") || same_name(word, "false")).then(|| same_name(word, "true"))
}

impl Parameter {
    pub(super) fn is_list(&self) -> bool {
        self.of.as_ref().is_some_and(|of| of.ends_with("[]") || of.to_ascii_lowercase().ends_with("array"))
    }

    /// What text that the user has typed means to this parameter. Commas make a list, except in single quotes.
    pub(super) fn value_of_text(&self, text: &str) -> Value {
        // Without a type, a sentence or a name such as `OU=Hosts,DC=lab` stays whole.
        let is_list = self.is_list() || self.of.is_none() && text.contains(',') && !text.contains([' ', '=']);
        let quoted =
            text.strip_prefix('\'').and_then(|it| it.strip_suffix('\'')).filter(|it| !it.contains('\''));
        match quoted {
            _ if !is_list => self.value_of_argument(text),
            Some(whole) => whole.into(),
            None => Value::list(text.split(',').map(|item| item.trim().into()).collect()),
        }
    }

    /// The same for `powershell.exe -File`, which has no lists.
    fn value_of_argument(&self, text: &str) -> Value {
        let is_truth =
            self.is_switch() || self.of.as_ref().is_some_and(|of| of.to_lowercase().contains("bool"));
        match (parse_bool(text), text) {
            (Some(truth), _) if is_truth || self.of.is_none() && text.starts_with('$') => truth.into(),
            (_, "0" | "1") if is_truth => (text == "1").into(),
            _ => text.into(),
        }
    }
}

/// A parameter of a script, described for a form.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ScriptParameter {
    /// Without `$` or `-`.
    pub name: String,
    /// As written, such as `string[]`.
    pub type_name: Option<String>,
    pub is_switch: bool,
    /// Whether the parameter is mandatory in the default parameter set.
    pub is_mandatory: bool,
    /// The value of a constant; otherwise the expression as written.
    pub default: Option<String>,
    /// The values of `ValidateSet`.
    pub choices: Vec<String>,
    /// From `HelpMessage`, or from `.PARAMETER` in the script's help.
    pub help: Option<String>,
}

impl ScriptBlock {
    /// The parameters that its `param` declares.
    pub fn parameters(&self) -> Vec<ScriptParameter> {
        let set = Matched::default().set(self, false).unwrap_or_default();
        let as_text = |default: &Expr| match &default.kind {
            ExprKind::Literal(Value::Str(text)) => Some(text.to_string()),
            _ => self.source.get(default.span.start as usize..default.span.end as usize).map(str::to_owned),
        };
        let describe = |param: &Parameter| ScriptParameter {
            name: param.variable.name.to_string(),
            type_name: param.of.as_deref().map(str::to_owned),
            is_switch: param.is_switch(),
            is_mandatory: param.is_mandatory(&set),
            default: param.default.as_ref().and_then(as_text),
            choices: attributes_named(&param.attributes, "ValidateSet")
                .flat_map(|it| &it.values)
                .map(|value| constant(value).to_string())
                .collect(),
            help: param.help_message().or_else(|| parameter_help(self, &param.variable.name)),
        };
        self.params.iter().map(describe).collect()
    }
}
