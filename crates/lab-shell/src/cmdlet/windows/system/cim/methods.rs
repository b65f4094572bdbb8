//! What scripts do with WMI outside its cmdlets: the methods that only read, and the type `[wmi]`.

use lab_script::dotnet::{Call, Class, Type};
use lab_script::meter::{DEFAULT_STEP_LIMIT, Meter};

use super::connection::{Connection, DEFAULT_NAMESPACE};
use super::dates;
use super::instance::{Dialect, Instance};
use super::wql::{Path, Related};
use crate::cmdlet::computer_names;
use crate::cmdlet::prelude::*;

use crate::cmdlet::windows::system::arguments::not_modelled;
use crate::error::Ends;
use crate::host::Lab;
use crate::types;

static OBJECT: Class =
    Class { short: &["wmi"], cast: reference_object, ..Class::new(Dialect::Wmi.type_name()) };
static INSTANCE: Class = Class { short: &["ciminstance"], ..Class::new(Dialect::Cim.type_name()) };

/// The path that a script has cast to `[wmi]`. It is followed after the cast; after `-as`, only on use.
struct Reference(String);

fn reference_object(path: &Value) -> Option<Value> {
    let path = path.to_string();
    let mut object = Object::new("ManagementObject").shown_as(path.as_str()).live(Reference(path));
    (object.is_brief, object.is_model) = (true, true);
    Some(object.into())
}

pub(crate) fn find_type(name: &str) -> Option<Type> {
    let is_meant = |class: &&Class| {
        let names = [class.name, class.name.trim_start_matches("System.")];
        names.iter().chain(class.short).any(|known| same_name(known, name))
    };
    [&OBJECT, &INSTANCE, &dates::CONVERTER].into_iter().find(is_meant).map(Type::from)
}

/// The object behind `[wmi]$path`.
pub(crate) fn open(lab: &Lab, brief: &Object) -> Option<Value> {
    let Reference(path) = brief.handle()?;
    let instance = resolve_path(lab, path, &mut Meter::new(DEFAULT_STEP_LIMIT)).ok()?;
    Some(with_description(instance.object(&[]).into()))
}

/// Fetches what `[wmi]$path` names. Scripts cast an empty path only to convert dates.
pub(crate) fn finish_cast(
    lab: &Lab,
    object: &Object,
    meter: &mut Meter,
) -> Option<Result<Value, ErrorRecord>> {
    let Reference(path) = object.handle().filter(|Reference(path)| !path.is_empty())?;
    Some(as_result(resolve_path(lab, path, meter).map(|it| it.object(&[]).into())))
}

fn resolve_path(lab: &Lab, path: &str, meter: &mut Meter) -> Result<Instance, ErrorRecord> {
    let path = Path::parse(path)?;
    let server = path.server.as_deref().unwrap_or(".");
    let host = computer_names::computer(lab.session.world(), lab.entered_host(), server)?;
    let connection = Connection::open(&lab.session, host, DEFAULT_NAMESPACE, Dialect::Wmi)?;
    Ok(connection.follow(&Path { server: None, ..path }, meter)?.1)
}

/// Whether it is a property of an object of WMI. Assigning to one changes only the script's copy.
pub(crate) fn is_local_property(object: &Object, name: &str) -> bool {
    object.handle::<Instance>().is_some() && object.get(name).is_some() && !name.starts_with("__")
}

/// `None` unless it is an object of `Get-WmiObject`, and the lab has the method.
pub(crate) fn call_method(lab: &Lab, call: &mut Call<'_>) -> Option<Result<Value, ErrorRecord>> {
    let Value::Object(object) = call.this else { return None };
    let object = object.borrow();
    let (instance, reference) = (object.handle::<Instance>(), object.handle::<Reference>());
    if same_name(call.name, "GetType") {
        return Some(Ok(Value::Type(find_type(instance?.dialect.type_name())?)));
    }
    if reference.is_none() && instance?.dialect != Dialect::Wmi {
        return None;
    }
    let method: fn(&Lab, &Instance, &mut Call<'_>) -> _ = match call.name.to_ascii_lowercase().as_str() {
        "converttodatetime" => return Some(dates::to_date(call)),
        "convertfromdatetime" => return Some(dates::to_text(call)),
        "dispose" => return Some(Ok(Value::Null)),
        "put" => {
            let error = not_modelled(
                "The lab does not model changes through WMI.",
                "Use the cmdlet for that setting.",
            );
            return Some(Err(error.ending(Ends::Statement)));
        }
        "getpropertyvalue" if call.args.len() == 1 => return property(lab, &object, &call.text(0)).map(Ok),
        "getrelated" => related,
        "getsummaryinformation" if object.type_name() == "Msvm_VirtualSystemManagementService" => summaries,
        _ => return None,
    };
    let instance = match reference {
        Some(Reference(path)) => resolve_path(lab, path, call.meter),
        None => Ok(instance?.clone()),
    };
    Some(as_result(instance.and_then(|instance| method(lab, &instance, call))))
}

/// An error in an expression ends its statement.
fn as_result(result: Result<Value, ErrorRecord>) -> Result<Value, ErrorRecord> {
    result
        .map(with_description)
        .map_err(|it| if it.ends == Ends::Nothing { it.ending(Ends::Statement) } else { it })
}

/// `None` for a property that the lab lacks or has only a stand-in for, so that the call is a gap.
fn property(lab: &Lab, object: &Object, name: &str) -> Option<Value> {
    object.handle::<Instance>()?.get(name)?;
    object.get(name).filter(|_| object.difference(name, lab).is_none()).cloned()
}

fn connect<'a>(lab: &'a Lab, instance: &Instance) -> Result<Connection<'a>, ErrorRecord> {
    let host = find::host(lab.session.world(), instance.server.as_str())?;
    Connection::open(&lab.session, host, instance.namespace, instance.dialect)
}

/// `GetRelated(class, association, qualifier, qualifier, result role, role, …)`.
fn related(lab: &Lab, instance: &Instance, call: &mut Call<'_>) -> Result<Value, ErrorRecord> {
    let wanted = Related {
        class: call.text(0),
        association: call.text(1),
        result_role: call.text(4),
        role: call.text(5),
    };
    let found = connect(lab, instance)?.related(instance, &wanted, call.meter)?;
    Ok(found.iter().map(|it| it.object(&[])).collect::<Vec<_>>().into())
}

/// `GetSummaryInformation(paths of settings or null, wanted properties)`. The lab fills in every property that it has.
fn summaries(lab: &Lab, service: &Instance, call: &mut Call<'_>) -> Result<Value, ErrorRecord> {
    let connection = connect(lab, service)?;
    let (paths, mut found) = (call.arg(0).into_items(), Vec::new());
    if paths.is_empty() {
        found = connection.instances("Msvm_SummaryInformation", call.meter)?;
    }
    for path in paths {
        let (there, settings) = connection.follow(&Path::parse(&path.to_string())?, call.meter)?;
        let all = there.instances("Msvm_SummaryInformation", call.meter)?;
        let id = settings.get("VirtualSystemIdentifier").unwrap_or_default();
        found.extend(
            all.into_iter().filter(|it| it.get("Name").is_some_and(|name| name.as_str() == id.as_str())),
        );
    }
    let objects: Vec<_> = found.iter().map(|it| it.object(&[])).collect();
    Ok(Object::new("__PARAMETERS").with("ReturnValue", 0_u32).with("SummaryInformation", objects).into())
}

fn with_description(value: Value) -> Value {
    types::describe(&value, None);
    value
}
