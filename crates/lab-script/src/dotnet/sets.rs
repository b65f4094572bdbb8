//! HashSet and SortedSet.

use super::lists::{self, as_list, this};
use super::{Call, Class, Method, Outcome, Type, maps, method};
use crate::meter::Meter;
use crate::ops::operands;
use crate::value::{List, Map, Shared, Value};

pub(super) static ALL: &[&Class] = &[&HASH_SET, &SORTED_SET];

static HASH_SET: Class =
    Class { methods: METHODS, statics: STATICS, ..Class::new("System.Collections.Generic.HashSet`1") };

static SORTED_SET: Class = Class {
    properties: &[
        ("Min", |set| Some(as_list(set)?.borrow().items.first().cloned().into())),
        ("Max", |set| Some(as_list(set)?.borrow().items.last().cloned().into())),
    ],
    methods: METHODS,
    statics: STATICS,
    ..Class::new("System.Collections.Generic.SortedSet`1")
};

const STATICS: &[Method] = &[method("new", 0, 2, |c| {
    maps::check_capacity(c)?;
    let items = as_list(&c.arg(0)).map(|list| list.borrow().items.clone()).unwrap_or_default();
    filled(&c.owner(), &items, maps::is_case_sensitive(c), c.meter).map(Value::List)
})];

const METHODS: &[Method] = &[
    method("Add", 1, 1, |c| add(this(c)?, c.cast_argument(0, "item", 0)?, c.meter).map(Value::Bool)),
    method("Contains", 1, 1, |c| {
        Ok(contains_item(this(c)?, &c.cast_argument(0, "item", 0)?, c.meter)?.into())
    }),
    method("Remove", 1, 1, remove),
    method("ExceptWith", 1, 1, |c| retain(c, &[Side::Ours])),
    method("IntersectWith", 1, 1, |c| retain(c, &[Side::Both])),
    method("SymmetricExceptWith", 1, 1, |c| retain(c, &[Side::Ours, Side::Theirs])),
    method("UnionWith", 1, 1, |c| retain(c, &[Side::Ours, Side::Both, Side::Theirs])),
    method("IsProperSubsetOf", 1, 1, |c| {
        Ok((!has_item_on_side(c, Side::Ours)? && has_item_on_side(c, Side::Theirs)?).into())
    }),
    method("IsProperSupersetOf", 1, 1, |c| {
        Ok((has_item_on_side(c, Side::Ours)? && !has_item_on_side(c, Side::Theirs)?).into())
    }),
    method("IsSubsetOf", 1, 1, |c| Ok((!has_item_on_side(c, Side::Ours)?).into())),
    method("IsSupersetOf", 1, 1, |c| Ok((!has_item_on_side(c, Side::Theirs)?).into())),
    method("Overlaps", 1, 1, |c| has_item_on_side(c, Side::Both).map(Value::Bool)),
    method("SetEquals", 1, 1, |c| {
        Ok((!has_item_on_side(c, Side::Ours)? && !has_item_on_side(c, Side::Theirs)?).into())
    }),
];

/// Which of two sets have an item.
#[derive(Clone, Copy, PartialEq)]
enum Side {
    Ours,
    Both,
    Theirs,
}

pub(super) fn is_set(class: &Class) -> bool {
    ALL.iter().any(|known| std::ptr::eq(*known, class))
}

pub(super) fn filled(
    of: &Type,
    items: &[Value],
    is_case_sensitive: bool,
    meter: &mut Meter,
) -> Outcome<Shared<List>> {
    let mut keys = Map::new();
    keys.is_case_sensitive = is_case_sensitive;
    let set = Shared::new(List { of: Some(of.clone()), keys: Some(Box::new(keys)), ..List::default() });
    for item in items {
        add(&set, of.fit(0, item, meter)?, meter)?;
    }
    Ok(set)
}

fn contains_item(set: &Shared<List>, item: &Value, meter: &mut Meter) -> Outcome<bool> {
    maps::charge_key(item, meter)?;
    Ok(set.borrow().keys.as_ref().is_some_and(|keys| keys.get(item).is_some()))
}

fn add(set: &Shared<List>, item: Value, meter: &mut Meter) -> Outcome<bool> {
    if contains_item(set, &item, meter)? {
        return Ok(false);
    }
    let at = match &*set.borrow() {
        List { of: Some(of), keys: Some(keys), .. } if of.is(&SORTED_SET) => {
            maps::sorted_place(keys, &item, meter)?
        }
        List { keys, .. } => keys.as_ref().map_or(0, |keys| keys.entries().len()),
    };
    let mut set = set.borrow_mut();
    set.keys.get_or_insert_default().set_at(at, item.clone(), Value::Null);
    set.items.insert(at, item);
    Ok(true)
}

fn remove(call: &mut Call<'_>) -> Outcome {
    let item = call.cast_argument(0, "item", 0)?;
    maps::charge_key(&item, call.meter)?;
    let mut set = this(call)?.borrow_mut();
    let keys = set.keys.get_or_insert_default();
    let Some(at) = keys.place(&item) else { return Ok(false.into()) };
    maps::charge_shift(keys, call.meter)?;
    keys.remove(&item);
    set.items.remove(at);
    Ok(true.into())
}

/// The items of this set and of the argument, each once.
fn sides(call: &mut Call<'_>) -> Outcome<Vec<(Side, Value)>> {
    let ours = this(call)?;
    let is_case_sensitive = ours.borrow().keys.as_ref().is_some_and(|keys| keys.is_case_sensitive);
    let theirs = filled(&call.owner(), &operands(&call.arg(0), call.meter)?, is_case_sensitive, call.meter)?;
    let mut all = Vec::new();
    for item in &ours.borrow().items {
        all.push((
            if contains_item(&theirs, item, call.meter)? { Side::Both } else { Side::Ours },
            item.clone(),
        ));
    }
    for item in &theirs.borrow().items {
        if !contains_item(ours, item, call.meter)? {
            all.push((Side::Theirs, item.clone()));
        }
    }
    Ok(all)
}

fn has_item_on_side(call: &mut Call<'_>, wanted: Side) -> Outcome<bool> {
    Ok(sides(call)?.iter().any(|(side, _)| *side == wanted))
}

fn retain(call: &mut Call<'_>, kept: &[Side]) -> Outcome {
    let all = sides(call)?;
    lists::clear(call)?;
    for (_, item) in all.into_iter().filter(|(side, _)| kept.contains(side)) {
        add(this(call)?, item, call.meter)?;
    }
    Ok(Value::Null)
}
