//! `value[index]`.

use super::types::class_of;
use super::{Call, Outcome, failure, maps, numbers, table, xml};
use crate::error::{Category, ErrorRecord};
use crate::meter::Meter;
use crate::value::number::to_int;
use crate::value::{List, Map, Value, same_name};

/// An index, counted from the end when negative.
fn resolve_index(index: &Value, len: usize) -> Outcome<Option<usize>> {
    let at = if let Value::Int(at) = index { *at } else { numbers::int32(index)? };
    Ok(usize::try_from(if at < 0 { at + len as i64 } else { at }).ok().filter(|at| *at < len))
}

fn refuse_null(value: &Value, index: &Value) -> Outcome<()> {
    let (id, message) = match (value, index) {
        (Value::Null, _) => ("NullArray", "Cannot index into a null array."),
        (_, Value::Null) => ("NullArrayIndex", "Index operation failed; the array index evaluated to null."),
        _ => return Ok(()),
    };
    Err(ErrorRecord::mistake(Category::InvalidOperation, id, message))
}

/// `value[index]`.
pub fn item(value: &Value, index: &Value, meter: &mut Meter) -> Outcome {
    refuse_null(value, index)?;
    let Value::List(indices) = index else {
        return item_at(value, index, meter).map(Option::unwrap_or_default);
    };
    let mut items = Vec::new();
    for index in &indices.borrow().items {
        meter.charge(1)?;
        items.extend(item_at(value, index, meter)?);
    }
    Ok(Value::list(items))
}

/// `None` for an index that a slice leaves out.
fn item_at(value: &Value, index: &Value, meter: &mut Meter) -> Outcome<Option<Value>> {
    Ok(match (value, index) {
        (Value::List(list), Value::Str(name)) if are_named(&list.borrow()) && to_int(index).is_none() => {
            let items = &list.borrow().items;
            meter.charge(items.len() as u64 / 4)?;
            let is_it = |item: &Value, key| same_name(&item.member(key).to_string(), name);
            items.iter().find(|item| is_it(item, "Name") || is_it(item, "ColumnName")).cloned()
        }
        (Value::List(list), _) => {
            let items = &list.borrow().items;
            resolve_index(index, items.len())?.map(|at| items[at].clone())
        }
        (Value::Map(map), _) => {
            let map = map.borrow();
            let key = key_at(&map, index)?.unwrap_or_default();
            Some(maps::find(&map, &key, meter)?.unwrap_or_default())
        }
        (Value::Str(text), _) => {
            meter.charge(text.len() as u64 / 1024)?;
            resolve_index(index, text.chars().count())?.and_then(|at| text.chars().nth(at)).map(Value::Char)
        }
        (Value::Object(object), Value::Str(name)) if !object.borrow().is_custom() && !xml::is_node(value) => {
            object.borrow().get(name).cloned()
        }
        _ => match class_of(value).methods.iter().find(|method| matches!(method.name, "Item" | "Chars")) {
            Some(indexer) => {
                let (args, now) = (std::slice::from_ref(index), Default::default());
                Some((indexer.run)(&mut Call {
                    name: indexer.name,
                    this: value,
                    args,
                    meter,
                    now,
                    random: &mut 0,
                })?)
            }
            None => matches!(to_int(index), Some(0 | -1)).then(|| value.clone()),
        },
    })
}

/// The groups of a match and the properties of an object are found by name too.
fn are_named(list: &List) -> bool {
    match list.items.first() {
        Some(Value::Object(object)) => !object.borrow().is_custom(),
        first => matches!(first, None | Some(Value::Native(_))),
    }
}

/// In an ordered hashtable a number is an index, not a key.
fn key_at(map: &Map, index: &Value) -> Outcome<Option<Value>> {
    if maps::is_ordered(map) && matches!(index, Value::Int(_)) {
        return Ok(resolve_index(index, map.entries().len())?.map(|at| map.entries()[at].0.clone()));
    }
    Ok(Some(index.clone()))
}

pub fn set_item(value: &Value, index: &Value, new: Value, meter: &mut Meter) -> Outcome<()> {
    refuse_null(value, index)?;
    match value {
        Value::List(list) => {
            let at =
                resolve_index(index, list.borrow().items.len())?.ok_or_else(|| out_of_range_error(value))?;
            let new = match &list.borrow().of {
                Some(of) => of.fit(0, &new, meter)?,
                None => new,
            };
            list.borrow_mut().items[at] = new;
            Ok(())
        }
        Value::Map(map) => {
            let key = key_at(&map.borrow(), index)?.ok_or_else(|| out_of_range_error(value))?;
            maps::put(map, &key, &new, meter)
        }
        _ if xml::is_node(value) => Err(xml::unchangeable()),
        _ if class_of(value).name == table::ROW.name => table::set_cell(value, index, &new, meter),
        _ => {
            let message = format!("Unable to index into an object of type \"{}\".", value.type_name());
            Err(ErrorRecord::mistake(Category::InvalidOperation, "CannotIndex", message))
        }
    }
}

pub(super) const OUT_OF_RANGE: &str = "Index was out of range. Must be non-negative and less than the size of the collection. (Parameter 'index')";

fn out_of_range_error(collection: &Value) -> ErrorRecord {
    let error = if super::Type::of(collection).is_array() {
        failure("System.IndexOutOfRangeException", "Index was outside the bounds of the array.")
    } else {
        failure("System.ArgumentOutOfRangeException", OUT_OF_RANGE)
    };
    ErrorRecord { id: "IndexOutOfRange".into(), ..error }
}
