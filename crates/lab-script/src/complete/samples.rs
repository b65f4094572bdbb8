//! What an expression or a pipeline would yield, so that its members can be offered.
//!
//! No code of the user runs. Variables are only read. Cmdlets run only if they read, with constant arguments, in an
//! interpreter of their own and on a copy of the host.

use super::words::{Stage, Word};
use super::{Completer, quoted};
use crate::cmdlet::{self, Cmdlet};
use crate::dotnet::Type;
use crate::value::{Value, same_name};
use crate::{Interpreter, NoHost};

/// Tab must answer at once.
const STEP_LIMIT: u64 = 500_000;
/// Variables and brackets that are followed from one to the next.
const MAX_DEPTH: u32 = 12;
/// Besides the Get cmdlets, these only read.
const READERS: [&str; 4] = ["Group-Object", "Import-Csv", "Measure-Object", "Select-Object"];

/// A place in the text: the number of brackets around it, and the number of references that led there.
#[derive(Clone, Copy)]
pub(super) struct Place {
    level: usize,
    depth: u32,
}

impl Completer<'_> {
    pub(super) fn here(&self) -> Place {
        Place { level: self.line.outer.len(), depth: 0 }
    }

    /// An object like those that reach the command at the cursor.
    pub(super) fn input(&self) -> Value {
        self.item(&self.output(&self.line.frame.stages, self.here()))
    }

    /// The first item of a collection, with all its properties.
    pub(super) fn item(&self, value: &Value) -> Value {
        let first = value.clone().into_items().into_iter().next().unwrap_or_default();
        let whole = match &first {
            Value::Object(object) if object.borrow().is_brief => {
                self.host.and_then(|copy| copy().objects().open(&object.borrow()))
            }
            _ => None,
        };
        whole.unwrap_or(first)
    }

    /// The value of `$name`, `[type]::name` or brackets, followed by properties and indexes.
    pub(super) fn expression(&self, inner: Option<usize>, text: &str, place: Place) -> Value {
        let (of_type, text) = text.split_once("::").map_or((None, text), |(of, rest)| (Some(of), rest));
        let mut steps = text.split_inclusive('[').flat_map(|part| part.split('.'));
        let head = steps.next().unwrap_or_default();
        let name = head.trim_end_matches('[');
        let base = match (inner, of_type.and_then(|name| self.named_type(name))) {
            (Some(at), _) => self.output(&self.line.pipelines[at], place),
            (_, Some(of)) if name.chars().all(char::is_alphanumeric) => {
                self.run(&format!("[{}]::{name}", of.name()), false)
            }
            _ => name.strip_prefix('$').map(|name| self.variable(name, place)).unwrap_or_default(),
        };
        steps.fold(base, |value, step| match step.trim_end_matches('[') {
            index if index.ends_with(']') => self.item(&value),
            name => Some(value.member(name))
                .filter(|own| !own.is_null())
                .unwrap_or_else(|| self.item(&value).member(name)),
        })
    }

    /// The type that `[name]` means.
    pub(super) fn named_type(&self, text: &str) -> Option<Type> {
        let name = text.strip_prefix('[')?.strip_suffix(']')?;
        Type::find(name, &[], &|name| self.state.host.catalog().find_type(name)).ok()
    }

    fn variable(&self, name: &str, place: Place) -> Value {
        if name == "_" || same_name(name, "PSItem") {
            let around = &self.line.outer[..place.level];
            let Some(level) = around.iter().rposition(|frame| !frame.stages.is_empty()) else {
                return Value::Null;
            };
            return self.item(&self.output(&around[level].stages, Place { level, ..place }));
        }
        let assigned = self.line.assigned.iter().rfind(|(known, _)| same_name(known, name));
        let expected = assigned.map(|(_, at)| self.output(&self.line.pipelines[*at], place));
        expected.filter(|value| !value.is_null()).unwrap_or_else(|| self.state.global.value(name))
    }

    fn output(&self, stages: &[Stage], place: Place) -> Value {
        let stages: Vec<&Stage> = stages.iter().filter(|stage| !self.keeps_objects(stage)).collect();
        match stages[..] {
            _ if place.depth > MAX_DEPTH => Value::Null,
            [stage]
                if let [word] = &stage[..]
                    && !is_constant(word) =>
            {
                self.expression(word.inner, &word.text, Place { depth: place.depth + 1, ..place })
            }
            _ => {
                // Without the variable that feeds it, a Get cmdlet lists all that there is.
                let commands = stages.iter().skip_while(|stage| !stage.first().is_some_and(is_constant));
                let commands = commands.map(|stage| Some((self.reader(&stage.first()?.text)?, &stage[1..])));
                commands.collect::<Option<Vec<_>>>().map(|commands| self.read(&commands)).unwrap_or_default()
            }
        }
    }

    /// Whether a command only chooses or orders its input.
    fn keeps_objects(&self, stage: &Stage) -> bool {
        let counts = |word: &Word| {
            word.text.parse::<u32>().is_ok()
                || ["-First", "-Last", "-Skip", "-Unique"].iter().any(|it| same_name(it, &word.text))
        };
        match stage
            .first()
            .and_then(|name| cmdlet::find(self.state.cmdlets, &name.text))
            .map(|found| found.name)
        {
            Some("Sort-Object" | "Tee-Object" | "Where-Object") => true,
            Some("Select-Object") => stage[1..].iter().all(counts),
            _ => false,
        }
    }

    pub(super) fn reader(&self, name: &str) -> Option<&'static Cmdlet> {
        let found = cmdlet::find(self.state.cmdlets, name)?;
        let can_run = self.host.is_some() || cmdlet::built_in_module(found.name).is_some();
        let only_reads = !found.changes && (found.verb() == "Get" || READERS.contains(&found.name));
        (can_run && only_reads && !found.run.is_slow()).then_some(found)
    }

    /// Runs a pipeline of readers. One that has any argument which is not constant runs without arguments.
    pub(super) fn read(&self, commands: &[(&'static Cmdlet, &[Word])]) -> Value {
        let mut script = String::new();
        for (cmdlet, arguments) in commands {
            script += if script.is_empty() { "" } else { " | " };
            script += cmdlet.name;
            for word in if arguments.iter().all(is_constant) { *arguments } else { &[] } {
                let is_plain = !word.quote && word.text.chars().all(|c| c == '-' || c.is_alphanumeric());
                script += if word.continues_list { "," } else { " " };
                script += &quoted(word.text.clone(), !is_plain);
            }
        }
        // A cmdlet of the host may write a file, such as a log.
        self.run(&script, commands.iter().all(|(it, _)| cmdlet::built_in_module(it.name).is_some()))
    }

    fn run(&self, script: &str, has_files: bool) -> Value {
        let host = self.host.map_or_else(|| Box::new(NoHost) as _, |copy| copy());
        let mut apart = Interpreter::with_host(host, self.state.cmdlets);
        apart.set_step_limit(STEP_LIMIT);
        if has_files {
            *apart.files() = self.state.session.files.clone();
        }
        apart.run(&["$sample = ", script].concat());
        apart.variable("sample")
    }
}

fn is_constant(word: &Word) -> bool {
    word.inner.is_none() && (word.quote || !word.text.contains(['$', '@']) && !word.text.starts_with('['))
}
