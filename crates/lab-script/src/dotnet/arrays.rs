//! Arrays, which keep their length, and `[array]`.

use std::ops::Range;

use super::class::Body;
use super::lists::{self, count, len, part, this};
use super::member::no_overload;
use super::{Call, Class, Outcome, Type, maps, method, set_item};
use crate::meter::Meter;
use crate::ops::{Case, operands, sort_by, sort_order};
use crate::value::{Value, shown_bytes};

pub(super) static ARRAY: Class = Class {
    short: &["array"],
    properties: &[("Length", count), ("LongLength", count), ("Rank", |_| Some(Value::Int(1)))],
    methods: &[
        method("Add", 1, 1, is_fixed),
        method("Clear", 0, 0, clear),
        method("Get", 1, 1, lists::get),
        method("GetLength", 1, 1, |c| dimension(c).map(Value::Int)),
        method("GetLowerBound", 1, 1, |c| dimension(c).map(|_| Value::Int(0))),
        method("GetUpperBound", 1, 1, |c| Ok(Value::Int(dimension(c)? - 1))),
        method("GetValue", 1, 1, |c| part(c, c.int(0)?, 1).and_then(|_| lists::get(c))),
        method("Insert", 2, 2, is_fixed),
        method("Remove", 1, 1, is_fixed),
        method("RemoveAt", 1, 1, is_fixed),
        method("Set", 2, 2, lists::set),
        method("SetValue", 2, 2, |c| write(c.this, c.int(1)?, vec![c.arg(0)], c.meter)),
    ],
    statics: &[
        method("BinarySearch", 2, 2, |c| on_first(c, search)),
        method("Clear", 1, 3, |c| on_first(c, clear)),
        method("Copy", 3, 3, |c| on_first(c, |c| copy(c, part(c, 0, c.int(1)?)?, &c.arg(0), 0))),
        method("Copy", 5, 5, |c| {
            on_first(c, |c| copy(c, part(c, c.int(0)?, c.int(3)?)?, &c.arg(1), c.int(2)?))
        }),
        method("CreateInstance", 2, 2, create),
        method("Fill", 2, 2, |c| on_first(c, |c| write(c.this, 0, vec![c.arg(0); len(c)?], c.meter))),
        method("IndexOf", 2, 3, |c| on_first(c, lists::INDEX_OF.run)),
        method("LastIndexOf", 2, 2, |c| on_first(c, lists::LAST_INDEX_OF.run)),
        method("Resize", 2, 2, resize),
        method("Reverse", 1, 3, |c| on_first(c, reverse)),
        method("Sort", 1, 3, |c| on_first(c, sort)),
        method("new", 1, 1, |c| array_of_length(c, c.owner(), Vec::new())),
    ],
    ..Class::new("System.Array")
};

/// Runs a static method as a method of its first argument.
fn on_first(call: &mut Call<'_>, body: Body) -> Outcome {
    let this = &Type::from(&ARRAY).cast(&call.arg(0), call.meter)?;
    if this.is_null() {
        return Err(call.throws("System.ArgumentNullException", "Value cannot be null. (Parameter 'array')"));
    }
    body(&mut Call { this, args: &call.args[1..], meter: call.meter, random: call.random, ..*call })
}

fn is_fixed(call: &mut Call<'_>) -> Outcome {
    Err(call
        .throws("System.NotSupportedException", "Collection was of a fixed size.")
        .hint("An array keeps its length. Use +=, or a [System.Collections.Generic.List[object]]."))
}

fn blank_item(of: &Type) -> Value {
    of.arguments().first().map(Type::blank).unwrap_or_default()
}

/// An array as long as the last argument says, which starts with these items.
fn array_of_length(call: &mut Call<'_>, of: Type, mut items: Vec<Value>) -> Outcome {
    if !of.is_array() {
        return Err(no_overload(call));
    }
    let Ok(length) = u32::try_from(call.int(call.args.len() - 1)?) else {
        return Err(call.throws("System.OverflowException", "Arithmetic operation resulted in an overflow."));
    };
    call.meter.charge(length.into())?;
    items.resize(length as usize, blank_item(&of));
    Ok(lists::typed(of, items))
}

fn create(call: &mut Call<'_>) -> Outcome {
    let item = Type::meant_by(&call.arg(0))?;
    // Resolving the type by name limits the nesting of array types.
    let of = if item.is_array() { Type::meant_by(&(item.name() + "[]").into())? } else { item.array() };
    array_of_length(call, of, Vec::new())
}

fn resize(call: &mut Call<'_>) -> Outcome {
    let old = call.arg(0).member("Value");
    let items = operands(&old, call.meter)?;
    let new = array_of_length(call, Type::of(&old), items)?;
    super::set_property(&call.arg(0), "Value", new, call.meter).map(|()| Value::Null)
}

/// Overwrites items, starting at an index.
pub(super) fn write(target: &Value, start: i64, items: Vec<Value>, meter: &mut Meter) -> Outcome {
    meter.charge(items.len() as u64)?;
    for (at, item) in (0..).zip(items) {
        set_item(target, &Value::Int(start.saturating_add(at)), item, meter)?;
    }
    Ok(Value::Null)
}

fn copy(call: &mut Call<'_>, from: Range<usize>, target: &Value, start: i64) -> Outcome {
    let items = this(call)?.borrow().items[from].to_vec();
    write(target, start, items, call.meter)
}

/// The index range given by the start and count arguments, or the whole array.
fn selected_range(call: &mut Call<'_>) -> Outcome<Range<usize>> {
    let places = if call.args.len() == 2 { part(call, call.int(0)?, call.int(1)?)? } else { 0..len(call)? };
    call.meter.charge(places.len() as u64)?;
    Ok(places)
}

fn clear(call: &mut Call<'_>) -> Outcome {
    let (places, blank) = (selected_range(call)?, blank_item(&call.owner()));
    this(call)?.borrow_mut().items[places].fill(blank);
    Ok(Value::Null)
}

pub(super) fn reverse(call: &mut Call<'_>) -> Outcome {
    let places = selected_range(call)?;
    this(call)?.borrow_mut().items[places].reverse();
    Ok(Value::Null)
}

/// A second array is put into the same order as the first.
pub(super) fn sort(call: &mut Call<'_>) -> Outcome {
    let (places, with) = (selected_range(call)?, call.arg(0));
    let items = operands(call.this, call.meter)?;
    let has_no_order =
        |item: &Value| matches!(item, Value::List(_) | Value::Map(_) | Value::Object(_) | Value::Block(_));
    if matches!(with, Value::Block(_)) || (items.len() > 1 && items.iter().any(has_no_order)) {
        let error =
            call.throws("System.InvalidOperationException", "Failed to compare two elements in the array.");
        return Err(error.hint("Sort-Object sorts by a property or a script block."));
    }
    call.meter.charge(shown_bytes(call.this) as u64 / 16)?;
    let mut order: Vec<usize> = places.clone().collect();
    sort_by(&mut order, &mut |a, b| match with.native::<maps::Comparer>() {
        Some(comparer) => comparer.compare(&items[*a].to_string(), &items[*b].to_string()),
        None => sort_order(&items[*a], &items[*b], Case::Sensitive),
    });
    let arranged = |items: &[Value]| order.iter().filter_map(|at| items.get(*at).cloned()).collect();
    if let Value::List(_) = with {
        write(&with, 0, arranged(&operands(&with, call.meter)?), call.meter)?;
    }
    write(call.this, places.start as i64, arranged(&items), call.meter)
}

/// For a missing item, the complement of the place where it belongs.
pub(super) fn search(call: &mut Call<'_>) -> Outcome {
    let wanted = call.arg(0);
    let found =
        this(call)?.borrow().items.binary_search_by(|item| sort_order(item, &wanted, Case::Sensitive));
    Ok(Value::Int(found.map_or_else(|at| !(at as i64), |at| at as i64)))
}

/// The length of the dimension that the argument names. Arrays have only one here.
fn dimension(call: &Call<'_>) -> Outcome<i64> {
    if call.int(0)? != 0 {
        return Err(
            call.throws("System.IndexOutOfRangeException", "Array does not have that many dimensions.")
        );
    }
    Ok(len(call)? as i64)
}
