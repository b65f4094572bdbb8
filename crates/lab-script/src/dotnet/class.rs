//! How a class of .NET is described.

use std::any::Any;
use std::cmp::Ordering;
use std::fmt;

use crate::error::ErrorRecord;
use crate::meter::Meter;
use crate::value::{DateTime, Value};

/// A class. Its tables serve calls, Get-Member and completion alike.
pub struct Class {
    /// `System.String`.
    pub name: &'static str,
    /// Other names that PowerShell accepts, such as `int`. `System.` may always be left out.
    pub short: &'static [&'static str],
    /// Makes one from a value of another type; `None` if that is impossible.
    pub cast: fn(&Value) -> Option<Value>,
    /// The properties. A getter returns `None` if the value is not of this class.
    pub properties: &'static [(&'static str, Getter)],
    /// The methods, and the properties that need the clock.
    pub methods: &'static [Method],
    /// The static methods and properties. The constructor is `new`.
    pub statics: &'static [Method],
}

/// Reads a property.
pub type Getter = fn(&Value) -> Option<Value>;

impl Class {
    pub const fn new(name: &'static str) -> Class {
        Class { name, short: &[], cast: |_| None, properties: &[], methods: &[], statics: &[] }
    }
}

/// A method, or a computed property.
pub struct Method {
    /// As .NET writes it.
    pub name: &'static str,
    /// The fewest and the most arguments; `None` for a property.
    pub takes: Option<(usize, usize)>,
    /// What it does. A void method returns null.
    pub run: Body,
}

pub type Body = fn(&mut Call<'_>) -> Result<Value, ErrorRecord>;

pub const fn method(name: &'static str, fewest: usize, most: usize, run: Body) -> Method {
    Method { name, takes: Some((fewest, most)), run }
}

/// A static property, or one that reads the clock.
pub const fn computed(name: &'static str, run: Body) -> Method {
    Method { name, takes: None, run }
}

pub struct Call<'c> {
    /// The method, as the script wrote it.
    pub name: &'c str,
    /// The object; the type, for a static member.
    pub this: &'c Value,
    /// The arguments. A `[ref]` is an object whose property `Value` the method sets.
    pub args: &'c [Value],
    /// Work and memory are charged here.
    pub meter: &'c mut Meter,
    /// The host's clock.
    pub now: DateTime,
    /// The state of the console's random numbers.
    pub random: &'c mut u64,
}

/// An object that has no variant of its own in [`Value`].
pub trait Native: Any + fmt::Debug + fmt::Display {
    fn class(&self) -> &'static Class;

    /// The value's order relative to another of its class; `None` if only the same reference is equal.
    fn order(&self, _other: &dyn Native) -> Option<Ordering> {
        None
    }
}

impl Value {
    /// The native object, if it is a `T`.
    pub fn native<T: Native>(&self) -> Option<&T> {
        let Value::Native(native) = self else { return None };
        (&**native as &dyn Any).downcast_ref()
    }
}

impl Call<'_> {
    /// An argument; null if there is none.
    pub fn arg(&self, at: usize) -> Value {
        self.args.get(at).cloned().unwrap_or_default()
    }

    pub fn text(&self, at: usize) -> String {
        self.arg(at).to_string()
    }

    pub fn int(&self, at: usize) -> Result<i64, ErrorRecord> {
        crate::value::number::to_int(&self.arg(at)).ok_or_else(|| self.unfit(at, "System.Int32"))
    }

    pub(crate) fn float(&self, at: usize) -> Result<f64, ErrorRecord> {
        crate::value::number::to_float(&self.arg(at)).ok_or_else(|| self.unfit(at, "System.Double"))
    }

    /// The error for an argument of the wrong type.
    pub fn unfit(&self, at: usize, wanted: &str) -> ErrorRecord {
        let (name, value) = (self.name, self.arg(at));
        let message = format!(
            "Cannot convert argument {}, with value: \"{value}\", for \"{name}\" to type \"{wanted}\".",
            at + 1
        );
        ErrorRecord::wrong_type("MethodArgumentConversionInvalidCastArgument", message)
            .exception("System.Management.Automation.MethodException")
    }

    /// The method throws an exception of this type.
    pub fn throws(&self, exception: &'static str, why: impl Into<String>) -> ErrorRecord {
        let id = exception.rsplit('.').next().unwrap_or(exception);
        let mut error = ErrorRecord::mistake(crate::Category::NotSpecified, id, why).exception(exception);
        error.message = format!(
            "Exception calling \"{}\" with \"{}\" argument(s): \"{}\"",
            self.name,
            self.args.len(),
            error.message
        );
        error.exception("System.Management.Automation.MethodInvocationException")
    }
}

/// The next of the console's random numbers (SplitMix64), so that a script gives the same answers every time.
pub fn next_random(state: &mut u64) -> u64 {
    *state = state.wrapping_add(0x9e37_79b9_7f4a_7c15);
    let mixed = (*state ^ (*state >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    let mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    mixed ^ (mixed >> 31)
}
