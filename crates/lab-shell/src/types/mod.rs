//! One table for each type of object: its default columns, the aliases of its properties, the properties of Windows that
//! the lab does not model, and those that read differently there (facts: powershell §2).

pub(crate) mod enums;
mod host;
mod networks;
pub(crate) mod spaces;
mod system;
pub(crate) mod tasks;
mod windows;

pub(crate) use lab_script::eval::not_modelled;
pub(crate) use windows::{CLUSTER_NETWORK, volume_view};

use lab_script::Host;
use lab_script::format::view::{Column, Difference, View, list, plain, same, table, titled};
use lab_units::Bytes;
use lab_world::Focus;

use crate::lab::Handle;
use crate::value::{Object, Value};

const SHORT_TEXT: Difference = Difference::new(
    &["ToString"],
    "In a string, the lab shows this object by a short name, whereas Windows shows its full type.",
    "Use one of its properties instead.",
);

pub(crate) const CORE_PRIORITY: Difference = Difference::new(
    &["Priority"],
    "In the lab, a core group has the default priority of a role.",
    "Windows may give it another.",
);

pub(crate) const UNKNOWN_ADDRESSES: Difference = Difference::new(
    &["IPAddresses"],
    "The lab does not know the IP addresses of this guest.",
    "The lab assigns them once you use the guest as a computer. Run Invoke-Command NAME { } first.",
)
.when(is_blank);

/// Whether the object has this property, and it is true.
pub(crate) fn is_set(object: &Object, name: &str) -> bool {
    object.get(name).is_some_and(Value::is_true)
}

/// Whether the object has this property, and it is empty.
fn is_blank(_: &dyn Host, object: &Object, name: &str) -> bool {
    object.get(name).is_some_and(|it| !it.is_true())
}

/// A property as text, which is empty if the object lacks it.
pub(crate) fn text(object: &Object, name: &str) -> String {
    object.get(name).map(Value::to_string).unwrap_or_default()
}

/// Bytes with their unit: `500 GB`.
pub(crate) const fn size(title: &'static str, property: &'static str) -> Column {
    titled(title, property).shown(|_, value| match value {
        Value::Int(bytes) => Bytes(u64::try_from(bytes).unwrap_or(0)).to_string().into(),
        other => other,
    })
}

fn megabytes(_: &Value, value: Value) -> Value {
    if let Value::Int(bytes) = value { Value::Int(bytes >> 20) } else { value }
}

/// A state, followed by `(Maintenance)` where that applies.
fn state(item: &Value, state: Value) -> Value {
    if item.member("MaintenanceMode").is_true() { format!("{state}(Maintenance)").into() } else { state }
}

pub(crate) fn all() -> impl Iterator<Item = &'static View> {
    [windows::ALL, system::ALL, host::ALL, networks::ALL, spaces::ALL, tasks::ALL].into_iter().flatten()
}

pub(crate) fn of(name: &str) -> Option<&'static View> {
    all().find(|known| known.name == name)
}

/// Attaches views to a cmdlet's objects, and adds the target cluster to their handles.
pub(crate) fn describe(value: &Value, focus: Option<Focus>) {
    match value {
        Value::List(list) => list.borrow().items.iter().for_each(|item| describe(item, focus)),
        Value::Object(object) if !object.borrow().is_model && !object.borrow().is_custom() => {
            let object = &mut *object.borrow_mut();
            (object.view, object.is_model) = (object.view.or_else(|| of(object.type_name())), true);
            enums::type_settings(object);
            if let (Some(focus), Some(handle)) = (focus, object.handle::<Handle>().cloned()) {
                *object = std::mem::take(object).live(Handle::At(focus, Box::new(handle)));
            }
            object.properties().iter().for_each(|property| describe(&property.value, focus));
        }
        _ => (),
    }
}
