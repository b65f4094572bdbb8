//! `Select-Object`: some properties, some objects.

use std::collections::{BTreeSet, VecDeque};
use std::rc::Rc;

use super::selector::{Selector, resolved, selectors};
use super::{CASE_INSENSITIVE, COUNT, INPUT, PROPERTY, count, fits_any, objects, switch, text_of};
use crate::cmdlet::Phase;
use crate::cmdlet::prelude::*;
use crate::dotnet;
use crate::format::default_view;
use crate::value::number::to_count;

pub(super) const SELECT: Cmdlet<Run> = Cmdlet {
    name: "Select-Object",
    aliases: &["select"],
    synopsis: "Selects properties of objects, or a subset of the objects.",
    signature: &[
        PROPERTY,
        Param::new(
            "ExcludeProperty",
            Kind::List(&Kind::Text),
            "Omits these properties. Wildcards are allowed.",
        )
        .if_empty(Empty::LeftOut),
        Param::new("ExpandProperty", Kind::Text, "Returns the values of this property instead of objects.")
            .if_empty(Empty::LeftOut),
        Param::new("First", COUNT, "The number of objects to select from the start."),
        Param::new("Last", COUNT, "The number of objects to select from the end."),
        Param::new(
            "Skip",
            COUNT,
            "The number of objects to skip. With -Last, they are counted from the end.",
        ),
        Param::new("SkipLast", COUNT, "The number of objects to skip at the end.")
            .not_with(&["First", "Last"]),
        Param::new("Index", Kind::List(&COUNT), "Selects the objects at these positions, counting from 0.")
            .not_with(&["First", "Last", "Skip", "SkipLast", "SkipIndex"]),
        Param::new("SkipIndex", Kind::List(&COUNT), "Skips the objects at these positions.")
            .of_powershell_7()
            .not_with(&["First", "Last"]),
        switch("Unique", "Omits duplicates."),
        switch("Wait", "Lets the earlier commands in the pipeline run to completion."),
        CASE_INSENSITIVE,
        INPUT,
    ],
    input: Input::Stream,
    traits: &[Trait::MakesColumns],
    examples: &[
        Example { script: "1..10 | Select-Object -Skip 2 -First 3", output: "3\n4\n5" },
        Example {
            script: "[pscustomobject]@{ Name = 'N1'; Votes = 1 } | Select-Object Name, @{ n = 'Twice'; e = { $_.Votes * 2 } }",
            output: "Name Twice\n---- -----\nN1       2",
        },
        Example { script: "'a', 'b', 'a' | Select-Object -Unique", output: "a\nb" },
    ],
    run: Run::Waits(|run| Box::pin(select(run))),
    ..BUILT_IN
};

const BAD_ARGUMENT: &str = "System.Management.Automation.PSArgumentException";

/// Selects objects by position.
#[derive(Default)]
struct Window {
    skip: usize,
    first: Option<usize>,
    last: Option<usize>,
    skip_last: usize,
    index: Option<BTreeSet<usize>>,
    skip_index: BTreeSet<usize>,
    seen: usize,
    /// The objects that may turn out to be among the last.
    held: VecDeque<Value>,
}

impl Window {
    fn new(run: &Invocation<'_>) -> Window {
        let places = |name| crate::ops::tree_of(run.items(name).iter().map(to_count));
        let (first, last, skip) = (count(run, "First"), count(run, "Last"), count(run, "Skip").unwrap_or(0));
        let from_end = first.is_none() && last.is_some();
        let (skip, skip_last) =
            if from_end { (0, skip) } else { (skip, count(run, "SkipLast").unwrap_or(0)) };
        let index = run.value("Index").map(|_| places("Index"));
        Window { skip, first, last, skip_last, index, skip_index: places("SkipIndex"), ..Window::default() }
    }

    /// Takes the next object, and gives the one that passes now.
    fn pass(&mut self, item: Value) -> Option<Value> {
        let at = self.seen;
        self.seen += 1;
        if at < self.skip
            || self.skip_index.contains(&at)
            || self.index.as_ref().is_some_and(|only| !only.contains(&at))
        {
            return None;
        }
        if self.first.is_some_and(|first| at - self.skip < first) {
            return Some(item);
        }
        self.held.push_back(item);
        if self.held.len() <= self.last.unwrap_or(0) + self.skip_last {
            return None;
        }
        self.held.pop_front().filter(|_| self.first.is_none() && self.last.is_none())
    }

    fn has_enough(&self) -> bool {
        match &self.index {
            Some(index) => index.last().is_none_or(|last| self.seen > *last),
            None => {
                self.last.is_none()
                    && self.first.is_some_and(|first| first > 0 && self.seen >= self.skip + first)
            }
        }
    }

    /// The objects to emit at the end of the input.
    fn rest(&mut self) -> Vec<Value> {
        self.held.drain(..self.held.len().saturating_sub(self.skip_last)).collect()
    }
}

#[derive(Default)]
struct Selection {
    window: Window,
    picked: Rc<[Selector]>,
    /// For -Unique.
    known: BTreeSet<String>,
}

async fn select(run: &mut Invocation<'_>) -> Result<(), Stop> {
    let items = match run.phase() {
        Phase::Begin => return Ok(begin(run)?),
        Phase::Process => passing(run),
        Phase::End => run.memory::<Selection>().window.rest(),
    };
    let picked = run.memory::<Selection>().picked.clone();
    for item in items {
        let values = match run.text("ExpandProperty").map(Selector::named) {
            Some(property) => expanded(run, &item, property, &picked).await?,
            None if picked.is_empty() => vec![item],
            None => {
                let mut object = Object::custom();
                object.view = default_view::is_host_object(&item).then_some(&default_view::SELECTED);
                if let Value::Object(source) = &item {
                    object.selected_from = source.borrow().source_type().map(Rc::from);
                }
                if picked.iter().any(|it| it.label() == "*") {
                    object.original = original(&item);
                }
                vec![with_properties(run, object, &item, &picked).await?]
            }
        };
        for value in values {
            if !run.flag("Unique") || is_new(run, &value)? {
                run.emit(value);
            }
        }
    }
    Ok(())
}

/// The model behind an item, as it is now.
fn original(item: &Value) -> Option<Value> {
    let Value::Object(object) = item else { return None };
    let object = object.borrow();
    if object.is_model { Some(object.clone().into()) } else { object.original.clone() }
}

fn begin(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let mut picked = selectors(run, "Property")?;
    if picked.is_empty() && run.value("ExcludeProperty").is_some() && run.value("ExpandProperty").is_none() {
        picked.push(Selector::named("*"));
    }
    *run.memory() = Selection { window: Window::new(run), picked: picked.into(), known: BTreeSet::new() };
    Ok(())
}

fn passing(run: &mut Invocation<'_>) -> Vec<Value> {
    let items = objects(run);
    let window = &mut run.memory::<Selection>().window;
    let items = items.into_iter().filter_map(|item| window.pass(item)).collect();
    if window.has_enough() && !run.flag("Wait") {
        run.enough();
    }
    items
}

/// The object with the picked properties of an item.
async fn with_properties(
    run: &mut Invocation<'_>,
    mut object: Object,
    item: &Value,
    picked: &[Selector],
) -> Result<Value, Stop> {
    let excluded = run.texts("ExcludeProperty");
    for selector in resolved(run, picked, item)? {
        let name = selector.label();
        if !selector.is_calculated() && fits_any(run, name, &excluded)? {
            continue;
        }
        run.charge(object.properties().len() / 32)?;
        if object.find(name).is_none() {
            object.set(name.to_string().into(), selector.value(run, item).await?);
            continue;
        }
        let message =
            format!("The property cannot be processed because the property \"{name}\" already exists.");
        let id = "AlreadyExistingUserSpecifiedPropertyNoExpand";
        run.write_error(
            ErrorRecord::refusal(Category::InvalidOperation, id, message).exception(BAD_ARGUMENT),
        );
    }
    Ok(object.into())
}

/// The values of one property; those that are objects get the picked properties of the item, too.
async fn expanded(
    run: &mut Invocation<'_>,
    item: &Value,
    property: Selector,
    picked: &[Selector],
) -> Result<Vec<Value>, Stop> {
    let found = resolved(run, std::slice::from_ref(&property), item)?;
    let mut values = match found.as_slice() {
        [only] => only.value(run, item).await?.into_items(),
        _ => Vec::new(),
    };
    if found.len() > 1 {
        run.write_error(not_expanded(
            "MutlipleExpandProperties",
            "Multiple properties cannot be expanded.".into(),
        ));
    } else if values.is_empty() && found.iter().all(|only| only.is_missing(item)) {
        run.write_error(not_expanded(
            "ExpandPropertyNotFound",
            format!("Property \"{}\" cannot be found.", property.label()),
        ));
    }
    run.charge(values.len())?;
    for value in values.iter_mut().filter(|_| !picked.is_empty()) {
        if let Value::Object(object) = run.machine.expand_brief(value.clone()) {
            let copy = object.borrow().clone();
            *value = with_properties(run, copy, item, picked).await?;
        } else {
            run.gap(
                "The lab cannot add properties to an expanded string or number.",
                "Build an object for each value with ForEach-Object.",
            );
        }
    }
    Ok(values)
}

fn not_expanded(id: &'static str, message: String) -> ErrorRecord {
    ErrorRecord::refusal(Category::InvalidArgument, id, message).exception(BAD_ARGUMENT)
}

fn is_new(run: &mut Invocation<'_>, item: &Value) -> Result<bool, ErrorRecord> {
    let is_made_here = run.value("Property").or(run.value("ExcludeProperty")).is_some();
    let item = &if is_made_here { item.clone() } else { super::selector::whole_key(item) };
    let kind = if item.is_number() { "".into() } else { item.type_name() };
    let mut identity = format!("{kind}\u{1e}{}", text_of(run, item)?);
    if matches!(item, Value::Object(_) | Value::Date(_)) {
        for (name, value) in dotnet::properties(item) {
            identity += &format!("\u{1e}{name}\u{1f}{}", text_of(run, &value)?);
        }
    }
    if run.flag("CaseInsensitive") {
        identity = identity.to_lowercase();
    }
    Ok(run.memory::<Selection>().known.insert(identity))
}
