//! Hashtables and dictionaries, their entries, and how they compare keys.

use std::cmp::Ordering;
use std::fmt;
use std::rc::Rc;

use super::class::Getter;
use super::index::OUT_OF_RANGE;
use super::member::no_overload;
use super::{Call, Class, Method, Native, Outcome, Type, computed, lists, method};
use crate::format::view::{View, same, table, titled};
use crate::meter::Meter;
use crate::ops::{Case, comparison_cost, identical, sort_order, text_order};
use crate::value::{List, Map, Object, Shared, Value};

pub(super) static ALL: &[&Class] = &[
    &HASHTABLE,
    &ORDERED,
    &BOUND_PARAMETERS,
    &class("System.Collections.Generic.Dictionary`2"),
    &class("System.Collections.Generic.SortedDictionary`2"),
    &class("System.Collections.Generic.SortedList`2"),
    &class("System.Collections.SortedList"),
    &ENTRY,
    &PAIR,
    &COMPARER,
];

pub(super) static HASHTABLE: Class = Class { short: &["hashtable"], ..class("System.Collections.Hashtable") };
static ORDERED: Class =
    Class { short: &["ordered"], ..class("System.Collections.Specialized.OrderedDictionary") };
static BOUND_PARAMETERS: Class = class("System.Management.Automation.PSBoundParametersDictionary");
static KEYS: Class = Class::new("System.Collections.Hashtable+KeyCollection");
static VALUES: Class = Class::new("System.Collections.Hashtable+ValueCollection");

const fn class(name: &'static str) -> Class {
    const STATICS: &[Method] = &[method("new", 0, 2, new), method("Synchronized", 1, 1, |c| Ok(c.arg(0)))];
    Class { properties: PROPERTIES, methods: METHODS, statics: STATICS, ..Class::new(name) }
}

const PROPERTIES: &[(&str, Getter)] = &[
    ("IsReadOnly", |_| Some(false.into())),
    ("IsFixedSize", |_| Some(false.into())),
    ("IsSynchronized", |_| Some(false.into())),
    ("Keys", |map| column(map, &KEYS, |(key, _)| key.clone())),
    ("Values", |map| column(map, &VALUES, |(_, value)| value.clone())),
    ("Count", |map| Some(Value::Int(as_map(map)?.borrow().entries().len() as i64))),
];

const METHODS: &[Method] = &[
    method("Add", 2, 2, add),
    method("Clear", 0, 0, |c| {
        let mut map = this(c)?.borrow_mut();
        *map = map.emptied();
        Ok(Value::Null)
    }),
    method("Clone", 0, 0, |c| {
        let map = this(c)?.borrow();
        filled(map.emptied(), map.entries(), c.meter)
    }),
    method("Contains", 1, 1, |c| Ok(look_up(c)?.is_some().into())),
    method("ContainsKey", 1, 1, |c| Ok(look_up(c)?.is_some().into())),
    method("ContainsValue", 1, 1, contains_value),
    method("GetEnumerator", 0, 0, enumerate),
    method("Insert", 3, 3, insert),
    method("Item", 1, 1, lists::get),
    method("Remove", 1, 1, |c| key(c, 0).and_then(|key| remove(c, &key))),
    method("RemoveAt", 1, 1, |c| {
        let key = this(c)?.borrow().entries()[index_argument(c, 0)?].0.clone();
        remove(c, &key).map(|_| Value::Null)
    }),
    method("TryAdd", 2, 2, |c| {
        if look_up(c)?.is_some() { Ok(false.into()) } else { add(c).map(|_| true.into()) }
    }),
    method("TryGetValue", 2, 2, |c| {
        let found = look_up(c)?;
        c.set_out_argument(found, c.owner().arguments().get(1).map(Type::blank).into())
    }),
    method("get_Item", 1, 1, lists::get),
    method("set_Item", 2, 2, lists::set),
];

static ENTRY: Class = Class {
    statics: &[method("new", 2, 2, |c| Ok(entry(c.arg(0), c.arg(1))))],
    ..Class::new("System.Collections.DictionaryEntry")
};

static PAIR: Class = Class {
    statics: &[method("new", 2, 2, |c| pair(c.arg(0), c.arg(1), c.meter))],
    ..Class::new("System.Collections.Generic.KeyValuePair`2")
};

fn entry(key: Value, value: Value) -> Value {
    static VIEW: View = table(ENTRY.name, "an entry of a hashtable", &[titled("Name", "Key"), same("Value")]);
    Object::new(ENTRY.name)
        .with("Name", key.clone())
        .with("Key", key)
        .with("Value", value)
        .viewed(&VIEW)
        .into()
}

fn pair(key: Value, value: Value, meter: &mut Meter) -> Outcome {
    let text = format!("[{}, {}]", crate::value::flat_text(&key), crate::value::flat_text(&value));
    meter.text(text.len())?;
    Ok(Object::new(PAIR.name).with("Key", key).with("Value", value).shown_as(text).into())
}

pub(super) fn is_class(class: &Class) -> bool {
    class.methods.iter().any(|method| method.name == "ContainsValue")
}

impl Map {
    /// An empty `$PSBoundParameters`.
    pub(crate) fn bound_parameters() -> Map {
        let mut map = Map::new();
        map.of = Some(Type::from(&BOUND_PARAMETERS));
        map
    }
}

pub(crate) fn is_ordered(map: &Map) -> bool {
    map.of.as_ref().is_some_and(|of| of.is(&ORDERED))
}

fn as_map(value: &Value) -> Option<&Shared<Map>> {
    if let Value::Map(map) = value { Some(map) } else { None }
}

fn this<'c>(call: &Call<'c>) -> Outcome<&'c Shared<Map>> {
    as_map(call.this).ok_or_else(|| no_overload(call))
}

fn column(map: &Value, class: &'static Class, pick: fn(&(Value, Value)) -> Value) -> Option<Value> {
    let map = as_map(map)?;
    Some(view(map, class, map.borrow().entries().iter().map(pick).collect()))
}

fn view(map: &Shared<Map>, class: &'static Class, items: Vec<Value>) -> Value {
    Value::List(Shared::new(List { of: Some(class.into()), origin: Some(map.clone()), ..List::array(items) }))
}

pub(super) fn empty(of: &Type) -> Map {
    let mut map = Map::new();
    map.of = (!of.is(&HASHTABLE)).then(|| of.clone());
    map.is_case_sensitive = map.is_generic();
    map
}

pub(super) fn filled(map: Map, entries: &[(Value, Value)], meter: &mut Meter) -> Outcome {
    let map = Shared::new(map);
    entries.iter().try_for_each(|(key, value)| put(&map, key, value, meter))?;
    Ok(Value::Map(map))
}

fn new(call: &mut Call<'_>) -> Outcome {
    check_capacity(call)?;
    let mut map = empty(&call.owner());
    map.is_case_sensitive = is_case_sensitive(call);
    match call.args.first() {
        Some(Value::Map(given)) => filled(map, given.borrow().entries(), call.meter),
        _ => Ok(map.into()),
    }
}

/// A key is copied whenever it is stored or looked up.
pub(crate) fn charge_key(key: &Value, meter: &mut Meter) -> Outcome<()> {
    meter.charge(1 + key.as_str().map_or(0, str::len) as u64 / 32)
}

/// Inserting or removing in the middle shifts the later entries.
pub(super) fn charge_shift(map: &Map, meter: &mut Meter) -> Outcome<()> {
    meter.charge(map.entries().len() as u64 / 64)
}

pub(super) fn sorted_place(map: &Map, key: &Value, meter: &mut Meter) -> Outcome<usize> {
    charge_shift(map, meter)?;
    Ok(map.entries().partition_point(|(known, _)| sort_order(known, key, Case::Sensitive).is_lt()))
}

pub(super) fn find(map: &Map, key: &Value, meter: &mut Meter) -> Outcome<Option<Value>> {
    charge_key(key, meter)?;
    Ok(match &map.of {
        Some(of) => map.get(&of.fit(0, key, meter)?).cloned(),
        None => map.get(key).cloned(),
    })
}

pub(super) fn put(map: &Shared<Map>, key: &Value, value: &Value, meter: &mut Meter) -> Outcome<()> {
    charge_key(key, meter)?;
    let Some(of) = map.borrow().of.clone() else {
        map.borrow_mut().set(key.clone(), value.clone());
        return Ok(());
    };
    let (key, value) = (of.fit(0, key, meter)?, of.fit(1, value, meter)?);
    let is_sorted = of.class().name.contains(".Sorted");
    let at = if is_sorted { sorted_place(&map.borrow(), &key, meter)? } else { map.borrow().entries().len() };
    map.borrow_mut().set_at(at, key, value);
    Ok(())
}

/// The error message for a key that the map already contains.
pub(crate) fn duplicate(map: &Map, key: &Value) -> Option<String> {
    let (known, _) = &map.entries()[map.place(key)?];
    Some(if map.is_generic() {
        format!("An item with the same key has already been added. Key: {key}")
    } else {
        format!("Item has already been added. Key in dictionary: '{known}'  Key being added: '{key}'")
    })
}

fn key(call: &mut Call<'_>, at: usize) -> Outcome {
    charge_key(&call.arg(at), call.meter)?;
    match call.cast_argument(at, "key", 0)? {
        Value::Null => {
            Err(call.throws("System.ArgumentNullException", "Value cannot be null. (Parameter 'key')"))
        }
        key => Ok(key),
    }
}

fn new_key(call: &mut Call<'_>, at: usize) -> Outcome {
    let key = key(call, at)?;
    duplicate(&this(call)?.borrow(), &key)
        .map_or(Ok(key), |why| Err(call.throws("System.ArgumentException", why)))
}

/// The first argument as an index, which must be below the length plus `more`.
fn index_argument(call: &Call<'_>, more: usize) -> Outcome<usize> {
    let len = this(call)?.borrow().entries().len();
    usize::try_from(call.int(0)?)
        .ok()
        .filter(|at| *at < len + more)
        .ok_or_else(|| call.throws("System.ArgumentOutOfRangeException", OUT_OF_RANGE))
}

fn look_up(call: &mut Call<'_>) -> Outcome<Option<Value>> {
    Ok(this(call)?.borrow().get(&key(call, 0)?).cloned())
}

fn add(call: &mut Call<'_>) -> Outcome {
    put(this(call)?, &new_key(call, 0)?, &call.cast_argument(1, "value", 1)?, call.meter)
        .map(|()| Value::Null)
}

fn insert(call: &mut Call<'_>) -> Outcome {
    let (at, key) = (index_argument(call, 1)?, new_key(call, 1)?);
    let mut map = this(call)?.borrow_mut();
    if !is_ordered(&map) {
        return Err(no_overload(call).hint("Only an [ordered] hashtable can be indexed by position."));
    }
    charge_shift(&map, call.meter)?;
    map.set_at(at, key, call.arg(2));
    Ok(Value::Null)
}

fn remove(call: &mut Call<'_>, key: &Value) -> Outcome {
    let mut map = this(call)?.borrow_mut();
    charge_shift(&map, call.meter)?;
    let was_there = map.remove(key).is_some();
    let is_dictionary = map.is_generic() || map.of.as_ref().is_some_and(|of| of.is(&BOUND_PARAMETERS));
    Ok(is_dictionary.then_some(was_there).into())
}

fn contains_value(call: &mut Call<'_>) -> Outcome {
    let wanted = call.cast_argument(0, "value", 1)?;
    for (_, value) in this(call)?.borrow().entries() {
        call.meter.charge(1 + comparison_cost(value, &wanted))?;
        if identical(value, &wanted) {
            return Ok(true.into());
        }
    }
    Ok(false.into())
}

fn enumerate(call: &mut Call<'_>) -> Outcome {
    let map = this(call)?.borrow();
    call.meter.charge(map.entries().len() as u64 * 4)?;
    let made =
        |(key, value)| if map.is_generic() { pair(key, value, call.meter) } else { Ok(entry(key, value)) };
    let entries = map.entries().iter().cloned().map(made).collect::<Outcome<_>>()?;
    Ok(view(this(call)?, &lists::ENUMERATOR, entries))
}

static COMPARER: Class = Class {
    methods: &[
        method("Compare", 2, 2, |c| Ok(compare_arguments(c).map(|order| order as i64).into())),
        method("Equals", 2, 2, |c| Ok(compare_arguments(c).map(Ordering::is_eq).into())),
    ],
    statics: &[
        computed("CurrentCulture", comparer),
        computed("CurrentCultureIgnoreCase", comparer),
        computed("InvariantCulture", comparer),
        computed("InvariantCultureIgnoreCase", comparer),
        computed("Ordinal", comparer),
        computed("OrdinalIgnoreCase", comparer),
    ],
    ..Class::new("System.StringComparer")
};

#[derive(Debug)]
pub(super) struct Comparer {
    case: Case,
    is_ordinal: bool,
}

impl Comparer {
    pub(super) fn compare(&self, a: &str, b: &str) -> Ordering {
        match self.case {
            _ if !self.is_ordinal => text_order(a, b, self.case),
            Case::Ignored => a.to_uppercase().cmp(&b.to_uppercase()),
            Case::Sensitive => a.cmp(b),
        }
    }
}

impl fmt::Display for Comparer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(COMPARER.name)
    }
}

impl Native for Comparer {
    fn class(&self) -> &'static Class {
        &COMPARER
    }
}

fn comparer(call: &mut Call<'_>) -> Outcome {
    let name = call.name.to_ascii_lowercase();
    let case = if name.ends_with("ignorecase") { Case::Ignored } else { Case::Sensitive };
    Ok(Value::Native(Rc::new(Comparer { case, is_ordinal: name.starts_with("ordinal") })))
}

fn compare_arguments(call: &Call<'_>) -> Option<Ordering> {
    Some(call.this.native::<Comparer>()?.compare(&call.text(0), &call.text(1)))
}

/// Unlike `@{}`, a constructed table is case-sensitive unless its comparer ignores case.
pub(super) fn is_case_sensitive(call: &Call<'_>) -> bool {
    call.args
        .iter()
        .find_map(Value::native::<Comparer>)
        .is_none_or(|comparer| comparer.case == Case::Sensitive)
}

/// The first argument of a constructor is a capacity, unless it is a collection or a comparer.
pub(super) fn check_capacity(call: &Call<'_>) -> Outcome<()> {
    let first = call.arg(0);
    if first.is_number() || first.as_str().is_some() { call.natural(0, "capacity").map(drop) } else { Ok(()) }
}
