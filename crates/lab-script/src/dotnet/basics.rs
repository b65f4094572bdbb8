//! The members that every value has, and PowerShell's own classes.

use super::member::no_overload;
use super::types::Kind;
use super::{Call, Class, Outcome, Type, computed, enums, method};
use crate::meter::Meter;
use crate::ops::{Case, format, identical, same_reference, sort_order};
use crate::value::number::to_bool;
use crate::value::{Map, Member, Object, Property, Value, flat_text};

pub(super) static ALL: &[&Class] = &[
    &BOOLEAN,
    &CUSTOM_OBJECT,
    &OBJECT,
    &SWITCH,
    &VOID,
    &PS_OBJECT,
    &SCRIPT_BLOCK,
    &REFERENCE,
    &TYPE,
    &VALUE_TYPE,
    &NULLABLE,
];

pub(super) static OBJECT: Class = Class {
    methods: &[
        method("Equals", 1, 1, |c| Ok(identical(c.this, &c.arg(0)).into())),
        method("GetHashCode", 0, 0, hash_code),
        method("GetType", 0, 0, |c| Ok(Value::Type(Type::of(c.this)))),
        method("ToString", 0, 2, to_text),
    ],
    statics: &[
        method("Equals", 2, 2, |c| Ok(identical(&c.arg(0), &c.arg(1)).into())),
        method("ReferenceEquals", 2, 2, |c| Ok(same_reference(&c.arg(0), &c.arg(1)).into())),
        method("new", 0, 0, new),
    ],
    ..Class::new("System.Object")
};

pub(super) static VALUE_TYPE: Class = Class {
    methods: &[method("CompareTo", 1, 1, |c| {
        if c.this.is_number() {
            c.float(0)?;
        }
        Ok(Value::Int(sort_order(c.this, &c.arg(0), Case::Sensitive) as i64))
    })],
    ..Class::new("System.ValueType")
};

pub(super) static BOOLEAN: Class = Class {
    short: &["bool"],
    cast: |value| Some(value.is_true().into()),
    statics: &[
        computed("FalseString", |_| Ok("False".into())),
        computed("TrueString", |_| Ok("True".into())),
        method("Parse", 1, 1, parse_bool),
        method("TryParse", 2, 2, |c| {
            let found = parse_bool(c).ok();
            c.set_out_argument(found, false.into())
        }),
    ],
    ..Class::new("System.Boolean")
};

pub(super) static SWITCH: Class = Class {
    short: &["switch"],
    cast: |value| matches!(value, Value::Null | Value::Bool(_)).then(|| Value::Switch(value.is_true())),
    properties: &[("IsPresent", |value| Some(value.is_true().into()))],
    methods: &[method("ToBool", 0, 0, |c| Ok(c.this.is_true().into()))],
    statics: &[
        computed("Present", |_| Ok(Value::Switch(true))),
        method("new", 1, 1, |c| Ok(Value::Switch(c.arg(0).is_true()))),
    ],
    ..Class::new("System.Management.Automation.SwitchParameter")
};

pub(super) static CUSTOM_OBJECT: Class =
    Class { short: &["pscustomobject"], ..Class::new("System.Management.Automation.PSCustomObject") };
pub(super) static PS_OBJECT: Class = Class {
    short: &["psobject"],
    statics: &[method("new", 0, 1, |c| if c.args.is_empty() { new(c) } else { Ok(c.arg(0)) })],
    ..Class::new("System.Management.Automation.PSObject")
};
pub(super) static SCRIPT_BLOCK: Class =
    Class { short: &["scriptblock"], ..Class::new("System.Management.Automation.ScriptBlock") };
pub(super) static NULLABLE: Class = Class::new("System.Nullable`1");
static VOID: Class = Class { short: &["void"], cast: |_| Some(Value::Null), ..Class::new("System.Void") };

pub(super) static REFERENCE: Class = Class {
    short: &["ref"],
    cast: |value| Some(Object::new(REFERENCE.name).with("Value", value.clone()).into()),
    ..Class::new("System.Management.Automation.PSReference")
};

pub(super) static TYPE: Class = Class {
    short: &["type", "System.Type"],
    cast: |value| Type::meant_by(value).ok().map(Value::Type),
    properties: &[
        ("Name", |v| Some(as_type(v)?.parts().1.into())),
        ("FullName", |v| Some(as_type(v)?.name().into())),
        ("Namespace", |v| Some(as_type(v)?.parts().0.into())),
        ("BaseType", |v| Some(as_type(v)?.base().map(Value::Type).into())),
        ("IsPublic", |_| Some(true.into())),
        ("IsSerializable", |v| Some(is_serializable(as_type(v)?).into())),
        ("IsArray", |v| Some(as_type(v)?.is_array().into())),
        ("IsClass", |v| Some(as_type(v)?.blank().is_null().into())),
        ("IsEnum", |v| Some(matches!(as_type(v)?.0, Kind::Enum(_)).into())),
        ("IsGenericType", |v| Some(matches!(as_type(v)?.0, Kind::Generic(_)).into())),
        ("IsPrimitive", |v| Some(is_primitive(as_type(v)?).into())),
        ("IsValueType", |v| Some((!as_type(v)?.blank().is_null()).into())),
        ("GenericTypeArguments", |v| Some(arguments(as_type(v)?))),
    ],
    methods: &[
        method("GetElementType", 0, 0, |c| {
            Ok(c.owner().arguments().first().cloned().map(Value::Type).into())
        }),
        method("GetGenericArguments", 0, 0, |c| Ok(arguments(&c.owner()))),
        method("GetEnumName", 1, 1, enums::name),
        method("GetEnumNames", 0, 0, enums::names),
        method("GetEnumValues", 0, 0, enums::values),
        method("IsEnumDefined", 1, 1, enums::is_defined),
        method("IsAssignableFrom", 1, 1, |c| Ok(c.owner().covers(Type::meant_by(&c.arg(0))?).into())),
        method("IsInstanceOfType", 1, 1, |c| Ok(c.owner().holds(&c.arg(0)).into())),
        method("IsSubclassOf", 1, 1, |c| {
            let ancestor = Type::meant_by(&c.arg(0))?;
            Ok(c.owner().base().is_some_and(|base| ancestor.covers(base)).into())
        }),
    ],
    ..Class::new("System.RuntimeType")
};

fn as_type(value: &Value) -> Option<&Type> {
    if let Value::Type(of) = value { Some(of) } else { None }
}

fn arguments(of: &Type) -> Value {
    Value::list(of.arguments().iter().cloned().map(Value::Type).collect())
}

fn is_serializable(of: &Type) -> bool {
    !(of.is(&CUSTOM_OBJECT) || of.is(&SWITCH) || matches!(of.0, Kind::Objects(_)))
}

fn is_primitive(of: &Type) -> bool {
    matches!(
        of.blank(),
        Value::Bool(_)
            | Value::Char(_)
            | Value::Int(_)
            | Value::Whole(..)
            | Value::Float(_)
            | Value::Single(_)
    )
}

fn new(call: &mut Call<'_>) -> Outcome {
    let owner = call.owner();
    match owner.blank() {
        _ if owner.is(&PS_OBJECT) || owner.is(&CUSTOM_OBJECT) => Ok(Object::custom().into()),
        _ if owner.is(&OBJECT) => Ok(Object::new(OBJECT.name).into()),
        Value::Null => Err(no_overload(call)),
        blank => Ok(blank),
    }
}

fn to_text(call: &mut Call<'_>) -> Outcome {
    let text = match call.this {
        // The usual mistake is a number or date that was read from a file, and is still text.
        Value::Str(_) | Value::List(_) if matches!(call.args, [Value::Str(_)]) => {
            return Err(super::member::overload_error(call));
        }
        Value::Type(_) | Value::Object(_) | Value::List(_) | Value::Map(_) => flat_text(call.this),
        _ => return format::to_string(call),
    };
    call.meter.text(text.len())?;
    Ok(text.into())
}

/// Unlike in .NET it is the same in every run.
fn hash_code(call: &mut Call<'_>) -> Outcome {
    let code = match call.this {
        Value::Int(number) | Value::Whole(_, number) => *number as i32,
        Value::Word(word) => word.number() as i32,
        other => {
            let text = flat_text(other);
            call.meter.text(text.len())?;
            text.bytes().fold(17_i32, |code, byte| code.wrapping_mul(31).wrapping_add(byte.into()))
        }
    };
    Ok(Value::Int(code.into()))
}

pub(super) fn parse_bool(call: &mut Call<'_>) -> Outcome {
    let text = call.text(0);
    let unknown = || {
        call.throws(
            "System.FormatException",
            format!("String '{text}' was not recognized as a valid Boolean."),
        )
    };
    to_bool(&text.trim().into()).map(Value::Bool).ok_or_else(unknown)
}

/// `[pscustomobject]@{…}`.
pub(super) fn custom_object(map: &Map, meter: &mut Meter) -> Outcome {
    let mut object = Object::custom();
    for (key, value) in map.entries() {
        let name = key.to_string();
        meter.charge(1 + name.len() as u64 / 16)?;
        if name.eq_ignore_ascii_case("PSTypeName") {
            object.bases.push(value.to_string().into());
        } else {
            object.properties.push(Property { name: name.into(), value: value.clone(), kind: Member::Note });
        }
    }
    Ok(object.into())
}

pub(super) static NOTE_PROPERTY: Class = Class {
    short: &["psnoteproperty"],
    statics: &[method("new", 2, 2, |c| {
        Ok(Object::new(NOTE_PROPERTY.name).with("Name", c.text(0)).with("Value", c.arg(1)).into())
    })],
    ..Class::new("System.Management.Automation.PSNoteProperty")
};
