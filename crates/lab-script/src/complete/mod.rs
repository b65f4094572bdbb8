//! Candidates for the word at the cursor: commands, parameters, values, paths, variables, types and members.

mod samples;
mod words;

use std::collections::BTreeSet;
use std::ops::Range;

use words::{Line, Word, line_before};

use crate::bind::signature::{Kind, Names, Param};
use crate::bind::{all_params, find_param, has_prefix};
use crate::cmdlet::Trait;
use crate::cmdlet::{self, Cmdlet};
use crate::dotnet::{self, Type};
use crate::eval::state::State;
use crate::files::path::SEPARATORS;
use crate::host::Host;
use crate::value::{Value, same_name};

/// The parameters that name a property of the objects in the pipeline.
const PROPERTY_PARAMETERS: [&str; 6] =
    ["ExcludeProperty", "ExpandProperty", "FilterScript", "GroupBy", "Process", "Property"];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum What {
    Command,
    Parameter,
    Value,
    Variable,
}

/// One completion of the word.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Candidate {
    /// Replaces the word.
    pub text: String,
    /// One sentence, empty when there is nothing to say.
    pub about: String,
    pub what: What,
}

/// Candidates and the bytes of the text they replace.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Completion {
    /// Byte range to replace.
    pub span: Range<usize>,
    /// In the order to offer them.
    pub candidates: Vec<Candidate>,
}

/// Makes a copy of the host, which may be used up.
pub type CopyHost<'a> = &'a dyn Fn() -> Box<dyn Host>;

pub(crate) fn complete(
    state: &State,
    names: &dyn Fn(Names) -> Vec<String>,
    host: Option<CopyHost<'_>>,
    text: &str,
    cursor: usize,
) -> Completion {
    let (before, after) = text.split_at(text.floor_char_boundary(cursor));
    let Some(line) = line_before(before) else {
        return Completion { span: before.len()..before.len(), candidates: Vec::new() };
    };
    let typed = &before[line.current.start..];
    let (replaced, mut candidates) = Completer { state, names, host, line: &line }.word(typed);
    if typed.starts_with('\'') && after.starts_with('\'') {
        candidates.iter_mut().for_each(|it| _ = it.text.pop());
    }
    Completion { span: before.len() - replaced.len()..before.len(), candidates }
}

struct Completer<'a> {
    state: &'a State,
    names: &'a dyn Fn(Names) -> Vec<String>,
    host: Option<CopyHost<'a>>,
    line: &'a Line,
}

/// The end of the typed word, and what may replace it.
type Offered<'t> = (&'t str, Vec<Candidate>);

impl Completer<'_> {
    fn word<'t>(&self, typed: &'t str) -> Offered<'t> {
        let word = &self.line.current;
        let is_expression =
            word.inner.is_some() || !word.quote && (typed.starts_with('[') || typed.contains('$'));
        let candidates = match self.line.frame.words.split_first() {
            _ if is_expression && !(typed.starts_with('-') && typed.contains(':')) => {
                return self.code(typed);
            }
            None if word.text.contains(SEPARATORS) => self.paths(&word.text),
            None => self.commands(&word.text),
            Some((name, arguments)) => match cmdlet::find(self.state.cmdlets, &name.text) {
                None => self.function_parameters(&name.text, &word.text),
                Some(cmdlet) => return self.argument(cmdlet, arguments, typed),
            },
        };
        (typed, candidates)
    }

    /// A variable, a type, or a member of something.
    fn code<'t>(&self, typed: &'t str) -> Offered<'t> {
        let inner = self.line.current.inner;
        let typed = &typed[typed.find('$').filter(|_| inner.is_none()).unwrap_or(0)..];
        let stem = typed.trim_end_matches(|c: char| c.is_alphanumeric() || c == '_');
        let (replaced, names) = match typed.strip_prefix('[') {
            Some(begun) if inner.is_none() && !begun.contains(']') => {
                return (
                    begun,
                    dotnet::type_names(begun)
                        .into_iter()
                        .map(|it| candidate(it.into(), "", What::Value))
                        .collect(),
                );
            }
            _ if let Some(of) = stem.strip_suffix("::") => {
                let statics = self.named_type(of).iter().flat_map(dotnet::statics).collect::<Vec<_>>();
                let written = |(name, is_method): (String, bool)| if is_method { name + "(" } else { name };
                (&typed[stem.len()..], statics.into_iter().map(written).collect())
            }
            _ if let Some(whole) = stem.strip_suffix('.') => {
                (&typed[stem.len()..], self.members(&self.expression(inner, whole, self.here())))
            }
            _ if same_name(stem, "$env:") => (
                typed,
                self.state.whole_environment().iter().map(|(name, _)| ["$env:", name].concat()).collect(),
            ),
            _ if stem == "$" => {
                let known = self.state.global.variables().into_iter().map(|slot| slot.name.to_string());
                let all = known.chain(self.line.assigned.iter().map(|(name, _)| name.clone()));
                (typed, all.map(|name| ["$", &name].concat()).collect())
            }
            _ => (typed, Vec::new()),
        };
        (
            replaced,
            names_with_prefix(names, replaced)
                .into_iter()
                .map(|name| candidate(name, "", What::Variable))
                .collect(),
        )
    }

    /// The properties and methods of a value. A collection also has the properties of its items.
    fn members(&self, value: &Value) -> Vec<String> {
        if value.is_null() {
            return Vec::new();
        }
        let methods = dotnet::methods(value).into_iter().map(|name| [name, "("].concat());
        property_names(&self.item(value)).into_iter().chain(property_names(value)).chain(methods).collect()
    }

    fn commands(&self, begun: &str) -> Vec<Candidate> {
        let functions = self.state.global.functions();
        let all = functions
            .iter()
            .map(|slot| (&*slot.name, ""))
            .chain(self.state.cmdlets.iter().map(|cmdlet| (cmdlet.name, cmdlet.synopsis)));
        all.filter(|(name, _)| has_prefix(name, begun))
            .map(|(name, about)| candidate(name.to_string(), about, What::Command))
            .collect()
    }

    fn function_parameters(&self, name: &str, word: &str) -> Vec<Candidate> {
        let Some(code) = self.state.global.function(name).filter(|_| word.starts_with('-')) else {
            return Vec::new();
        };
        let all = code.block.params.iter().map(|param| format!("-{}", param.variable.name));
        all.filter(|name| has_prefix(name, word)).map(|name| candidate(name, "", What::Parameter)).collect()
    }

    fn argument<'t>(&self, cmdlet: &'static Cmdlet, before: &[Word], typed: &'t str) -> Offered<'t> {
        let word = &self.line.current;
        let (replaced, begun, param) = match typed.strip_prefix('-').map(|rest| (rest, rest.split_once(':')))
        {
            Some((_, Some((name, value)))) => {
                (value, value.trim_matches(['\'', '"']), find_param(cmdlet, name).ok())
            }
            Some((begun, None)) => return (typed, parameters(cmdlet, before, begun)),
            None => (typed, word.text.as_str(), expected_parameter(cmdlet, before, word.continues_list)),
        };
        let Some(param) = param else { return (replaced, Vec::new()) };
        if param.name.ends_with("Path") || param.name == "Destination" {
            return (replaced, self.paths(begun));
        }
        (replaced, self.offer(self.values(cmdlet, param, before), begun))
    }

    fn values(&self, cmdlet: &Cmdlet, param: &Param, before: &[Word]) -> Vec<String> {
        let kind = if let Kind::List(of) = param.kind { *of } else { param.kind };
        match kind {
            Kind::Choice(words) => words.iter().map(|word| word.to_string()).collect(),
            Kind::Bool | Kind::Switch => vec!["$true".to_string(), "$false".to_string()],
            Kind::Name(Names::COMMANDS) => self.state.cmdlets.iter().map(|it| it.name.to_string()).collect(),
            Kind::Name(kind) => (self.names)(kind),
            _ if PROPERTY_PARAMETERS.contains(&param.name) => property_names(&self.input()),
            // `Where-Object State -eq` compares with a word of that property's enumeration.
            _ if cmdlet.has(Trait::Filters) => {
                let property = before.iter().find(|word| !word.text.starts_with('-'));
                match property.map(|name| self.input().member(&name.text)) {
                    Some(word @ Value::Word(_)) => {
                        dotnet::statics(&Type::of(&word)).into_iter().map(|it| it.0).collect()
                    }
                    _ => Vec::new(),
                }
            }
            // The Get cmdlet of the same noun lists the things that exist.
            Kind::Text if param.name == "Name" && !matches!(cmdlet.verb(), "Add" | "New") => {
                let all = self.reader(&["Get-", cmdlet.noun()].concat()).map(|get| self.read(&[(get, &[])]));
                all.unwrap_or_default().into_items().iter().map(|it| it.member("Name").to_string()).collect()
            }
            _ => Vec::new(),
        }
    }

    /// What is in the folder that a path has reached.
    fn paths(&self, begun: &str) -> Vec<Candidate> {
        let folder = &begun[..begun.rfind(SEPARATORS).map_or(0, |at| at + 1)];
        let word = |text: &str, quote| Word { text: text.into(), quote, ..Word::default() };
        let arguments =
            [word("-LiteralPath", false), word(if folder.is_empty() { "." } else { folder }, true)];
        let entries = self.reader("Get-ChildItem").map(|get| self.read(&[(get, &arguments)]));
        let path = |entry: &Value| {
            let is_folder = entry.member("Mode").to_string().starts_with('d');
            [folder, &entry.member("Name").to_string(), if is_folder { "\\" } else { "" }].concat()
        };
        self.offer(entries.unwrap_or_default().into_items().iter().map(path).collect(), begun)
    }

    fn offer(&self, values: Vec<String>, begun: &str) -> Vec<Candidate> {
        let written = |value: String| candidate(quoted(value, self.line.current.quote), "", What::Value);
        names_with_prefix(values, begun).into_iter().map(written).collect()
    }
}

/// The names that begin this way, each once.
fn names_with_prefix(mut names: Vec<String>, begun: &str) -> Vec<String> {
    let mut seen = BTreeSet::new();
    names.retain(|name| !name.is_empty() && has_prefix(name, begun) && seen.insert(name.to_lowercase()));
    names
}

/// Of a hashtable, the keys come first.
fn property_names(value: &Value) -> Vec<String> {
    let keys = if let Value::Map(_) = value { value.member("Keys").into_items() } else { Vec::new() };
    keys.iter()
        .map(Value::to_string)
        .chain(dotnet::properties(value).into_iter().map(|(name, _)| name))
        .collect()
}

fn candidate(text: String, about: &str, what: What) -> Candidate {
    Candidate { text, about: about.to_string(), what }
}

/// Quotes a name that would not parse as one word.
fn quoted(name: String, quote: bool) -> String {
    let plain = matches!(name.as_str(), "$true" | "$false")
        || !name.chars().any(|c| crate::lex::ends_word(c) || matches!(c, '$' | '`' | '#' | '@'));
    if plain && !quote { name } else { crate::help::quoted(&name) }
}

/// Parameters that fit and are not given yet.
fn parameters(cmdlet: &'static Cmdlet, before: &[Word], begun: &str) -> Vec<Candidate> {
    let given: Vec<&'static str> =
        before.iter().filter_map(|word| named_parameter(cmdlet, word)).map(|p| p.name).collect();
    all_params(cmdlet)
        .filter(|param| has_prefix(param.name, begun) && !given.contains(&param.name))
        .map(|param| candidate(format!("-{}", param.name), param.about, What::Parameter))
        .collect()
}

fn named_parameter(cmdlet: &'static Cmdlet, word: &Word) -> Option<&'static Param> {
    let name = word.text.strip_prefix('-').filter(|name| name.starts_with(|c: char| c.is_alphabetic()))?;
    let name = name.split(':').next().unwrap_or(name);
    find_param(cmdlet, name).ok()
}

/// The parameter that the word after these would belong to.
fn expected_parameter(
    cmdlet: &'static Cmdlet,
    before: &[Word],
    continues_list: bool,
) -> Option<&'static Param> {
    let mut waiting: Option<&'static Param> = None;
    let mut named = Vec::new();
    let mut loose = 0;
    for word in before {
        if word.continues_list {
            continue;
        }
        if let Some(param) = named_parameter(cmdlet, word) {
            named.push(param.name);
            waiting = Some(param).filter(|param| param.kind != Kind::Switch && !word.text.contains(':'));
        } else if waiting.take().is_none() {
            loose += 1;
        }
    }
    if continues_list {
        // The list began with the word before: ask as if that one were being typed.
        let started = before.iter().rposition(|word| !word.continues_list)?;
        return expected_parameter(cmdlet, &before[..started], false);
    }
    waiting.or_else(|| {
        let mut places: Vec<&Param> = cmdlet
            .signature
            .iter()
            .filter(|param| param.position.is_some() && !named.iter().any(|name| same_name(name, param.name)))
            .collect();
        crate::ops::sort_by_key(&mut places, |param| param.position);
        match places.get(loose) {
            Some(param) => Some(*param),
            None => places.last().copied().filter(|param| param.rest),
        }
    })
}
