//! The types of .NET that scripts use, with their casts, properties and methods. Nothing here runs script code.

mod class;
pub(crate) mod text;
pub(crate) mod time;

use std::rc::Rc;

pub use class::{Call, Class, Method, Native, computed, method, next_random};

use crate::error::ErrorRecord;
use crate::meter::Meter;
use crate::value::Value;
use crate::value::Words;

/// A type. Cloning is cheap, and it is at most two words wide.
#[derive(Clone, Debug, PartialEq)]
pub struct Type(Rc<str>);

impl Type {
    /// The type with a name such as `int`, `string[]` or `Collections.Generic.List[int]`. `other` knows the types of
    /// the script and the host, and `namespaces` are those of `using namespace`.
    pub fn find(
        name: &str,
        namespaces: &[Rc<str>],
        other: &dyn Fn(&str) -> Option<Type>,
    ) -> Result<Type, ErrorRecord> {
        todo!()
    }
    /// One of the types that are always there.
    pub fn known(name: &str) -> Type {
        todo!()
    }
    /// An enumeration that a script declares.
    pub fn enumeration(name: &str, words: Vec<(Rc<str>, i64)>, is_flags: bool) -> Type {
        todo!()
    }
    /// An enumeration of the host.
    pub fn of_words(words: &'static Words) -> Type {
        todo!()
    }
    /// The type of the objects with this type name: a class of the script or the host.
    pub fn of_objects(name: &str) -> Type {
        todo!()
    }
    /// Its full name.
    pub fn name(&self) -> String {
        todo!()
    }
    /// `[type]value`.
    pub fn cast(&self, value: &Value, meter: &mut Meter) -> Result<Value, ErrorRecord> {
        todo!()
    }
    /// `value -is [type]`.
    pub fn holds(&self, value: &Value) -> bool {
        todo!()
    }
}

/// A property of one value, or a key of a hashtable. The evaluator adds the properties of a collection's items,
/// script properties, and the Count and Length that every value has.
pub fn property(value: &Value, name: &str) -> Option<Value> {
    todo!()
}
/// The properties of one value in order, for `Select-Object *`, lists and CSV. Not the keys of a hashtable.
pub fn properties(value: &Value) -> Vec<(String, Value)> {
    todo!()
}
/// The names of a value's methods.
pub fn methods(value: &Value) -> Vec<&'static str> {
    todo!()
}
/// `value.name = new`.
pub fn set_property(value: &Value, name: &str, new: Value, meter: &mut Meter) -> Result<(), ErrorRecord> {
    todo!()
}
/// `value[index]`.
pub fn item(value: &Value, index: &Value, meter: &mut Meter) -> Result<Value, ErrorRecord> {
    todo!()
}
/// `value[index] = new`.
pub fn set_item(value: &Value, index: &Value, new: Value, meter: &mut Meter) -> Result<(), ErrorRecord> {
    todo!()
}
/// `this.name(args)`; `None` if there is no such method.
pub fn call(call: &mut Call<'_>) -> Option<Result<Value, ErrorRecord>> {
    todo!()
}
/// `this.name`, for a property that reads the clock.
pub fn computed_property(call: &mut Call<'_>) -> Option<Result<Value, ErrorRecord>> {
    todo!()
}
/// `[this]::name(args)`; `None` if there is no such method.
pub fn call_static(call: &mut Call<'_>) -> Option<Result<Value, ErrorRecord>> {
    todo!()
}
/// `[this]::name`; `None` if there is no such property.
pub fn static_property(call: &mut Call<'_>) -> Option<Result<Value, ErrorRecord>> {
    todo!()
}
/// An exception: an object with Message and InnerException.
pub fn exception(type_name: &'static str, message: &str, inner: Value) -> Value {
    crate::Object::new(type_name).with("Message", message).with("InnerException", inner).into()
}
