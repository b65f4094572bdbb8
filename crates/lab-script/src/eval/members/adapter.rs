//! `.PSObject` and `.PSTypeNames`: an object seen as its members.

use crate::dotnet::{self, Type};
use crate::eval::stream::handle_of;
use crate::value::{List, Object, Shared, Value, same_name};

pub(crate) const MEMBERS: &str = "System.Management.Automation.PSMemberInfoCollection";
const TYPE_NAMES: &str = "System.Management.Automation.Runspaces.ConsolidatedString";

/// The value behind `.PSObject` and its properties.
#[derive(Clone)]
struct Base(Value);

/// `.PSObject` and `.PSTypeNames`.
pub(crate) fn adapter_property(whole: &Value, name: &str) -> Option<Value> {
    if same_name(name, "PSBase") {
        return Some(ps_base(whole));
    }
    if same_name(name, "PSTypeNames") {
        return Some(type_names(whole));
    }
    (same_name(name, "PSObject") && !whole.is_null()).then(|| {
        let members = members(whole);
        Object::new("System.Management.Automation.PSObject")
            .with("BaseObject", whole.clone())
            .with("Members", members.clone())
            .with("Properties", members)
            .with("TypeNames", type_names(whole))
            .live(Base(whole.clone()))
            .into()
    })
}

fn members(whole: &Value) -> Value {
    let object = if let Value::Object(object) = whole { Some(object.borrow()) } else { None };
    // Searching all properties for each of them would take far longer than its steps.
    let all = object.iter().flat_map(|it| it.properties());
    let computed = Vec::from_iter(all.filter(|it| it.kind != crate::value::Member::Note));
    let member = |(name, value): (String, Value)| -> Value {
        let added = object.as_ref().filter(|it| it.is_added(&name));
        let property = computed.iter().find(|it| it.name == name);
        let kind = added.map(|object| property.map_or("NoteProperty", |it| object.member_type(it)));
        Object::new("System.Management.Automation.PSNoteProperty")
            .with("Value", value.clone())
            .with("MemberType", kind.unwrap_or("Property"))
            .with("IsSettable", kind.is_some())
            .with("IsGettable", true)
            .with("TypeNameOfValue", value.type_name().as_ref())
            .with("Name", name)
            .live(Base(whole.clone()))
            .into()
    };
    view_of(whole, MEMBERS, dotnet::properties(whole).into_iter().map(member).collect())
}

/// `.PSObject.Properties[name]`; `None` for any other collection.
pub(super) fn member_named(members: &Value, name: &Value) -> Option<Value> {
    let (Value::List(list), Some(name)) = (members, name.as_str()) else { return None };
    let list = list.borrow();
    let find =
        || list.items.iter().find(|member| same_name(&member.member("Name").to_string(), name)).cloned();
    (list.of.as_ref()?.name() == MEMBERS).then(|| find().unwrap_or_default())
}

/// The methods of `.PSObject` and its properties.
pub(super) fn adapter_method(whole: &Value, lower: &str, last: &Value) -> Option<Value> {
    match lower {
        "copy" => match handle_of(whole)? {
            Base(Value::Object(object)) => Some(object.borrow().clone().into()),
            Base(other) => Some(other),
        },
        "add" | "insert" => add(whole, last),
        "item" => member_named(whole, last),
        "match" => Some(Value::list(member_named(whole, last)?.into_items())),
        "remove" => {
            if let Some(Base(Value::Object(object))) = handle_of(&member_named(whole, last)?) {
                let (mut object, name) = (object.borrow_mut(), last.as_str().unwrap_or_default());
                object.properties.retain(|property| !same_name(&property.name, name));
                object.added.retain(|added| !same_name(added, name));
            }
            Some(Value::Null)
        }
        _ => None,
    }
}

fn type_names(whole: &Value) -> Value {
    let mut names = vec![whole.type_name().as_ref().into()];
    if let Value::Object(object) = whole {
        names.extend(object.borrow().bases.iter().cloned().map(Value::Str));
        // Names that a script gave to its own object come first, the newest on top.
        if object.borrow().is_custom() {
            names.reverse();
        }
    }
    names.push("System.Object".into());
    view_of(whole, TYPE_NAMES, names)
}

/// A list that remembers the object that it describes.
fn view_of(whole: &Value, of: &str, items: Vec<Value>) -> Value {
    Value::List(Shared::new(List {
        of: Some(Type::of_objects(of)),
        current: whole.clone(),
        ..List::array(items)
    }))
}

/// Gives the object behind such a list another property or type name.
fn add(view: &Value, new: &Value) -> Option<Value> {
    let Value::List(list) = view else { return None };
    let Value::Object(object) = list.borrow().current.clone() else { return None };
    let (name, value) = (new.member("Name").to_string(), new.member("Value"));
    match &*view.type_name() {
        MEMBERS => {
            object.borrow_mut().mark_added(&name);
            object.borrow_mut().set(name.into(), value)
        }
        TYPE_NAMES => object.borrow_mut().bases.push(new.as_str()?.into()),
        _ => return None,
    }
    Some(Value::Null)
}

/// The object of a script that one of `.PSObject.Properties` belongs to.
pub(crate) fn owner(member: &Value) -> Option<Value> {
    handle_of(member).filter(|_| member.member("IsSettable").is_true()).map(|Base(whole)| whole)
}

/// A hashtable's own `Count` and `Keys`, even if it has entries of those names.
fn ps_base(whole: &Value) -> Value {
    let Value::Map(_) = whole else { return whole.clone() };
    dotnet::properties(whole)
        .into_iter()
        .fold(Object::custom(), |base, (name, value)| base.with(name, value))
        .into()
}

/// The steps for what [`adapter_property`] copies.
pub(super) fn cost(whole: &Value) -> u64 {
    match whole {
        Value::Map(map) => 2 * map.borrow().entries().len() as u64,
        Value::Object(object) => (8 * object.borrow().properties.len() + object.borrow().bases.len()) as u64,
        _ => 8,
    }
}
