//! Access to a cmdlet's arguments.

use std::rc::Rc;

use crate::cmdlet::prelude::*;
use crate::eval::Code;
use crate::value::TimeSpan;

impl Invocation<'_> {
    /// Whether the cmdlet has a parameter of this name.
    pub fn takes(&self, name: &str) -> bool {
        self.cmdlet.signature.iter().any(|param| param.name == name)
    }

    /// Whether a parameter was given, be it the cmdlet's own or a common one.
    pub fn was_given(&self, name: &str) -> bool {
        if self.takes(name) { self.value(name).is_some() } else { self.bound.common.get(name).is_some() }
    }

    /// The parameters that the call names, each in full and by the name or alias that it uses.
    pub fn written_names(&self) -> &[&'static str] {
        &self.bound.written
    }

    /// Whether `-AsJob` was given to a cmdlet that does not handle it itself.
    pub fn is_job(&self) -> bool {
        self.bound.common.get("AsJob").is_some_and(Value::is_true)
    }

    pub fn value(&self, name: &str) -> Option<&Value> {
        self.bound.get(self.cmdlet, name)
    }

    /// Gives a parameter another value for this run.
    pub fn replace(&mut self, name: &str, value: Value) {
        self.bound.replace(self.cmdlet, name, value);
    }

    pub fn text(&self, name: &str) -> Option<&str> {
        self.value(name).and_then(Value::as_str)
    }

    /// The text of a parameter that must be given.
    pub fn word(&self, name: &str) -> String {
        self.text(name).unwrap_or_default().to_string()
    }

    pub fn int(&self, name: &str) -> Option<i64> {
        self.value(name).and_then(crate::value::number::to_int)
    }

    pub fn duration(&self, name: &str) -> Option<TimeSpan> {
        self.value(name).and_then(crate::value::number::to_time_span)
    }

    /// Whether a switch is on or a truth value is true.
    pub fn flag(&self, name: &str) -> bool {
        self.value(name).is_some_and(Value::is_true)
    }

    /// The items of a list parameter; none when it is not given.
    pub fn items(&self, name: &str) -> Vec<Value> {
        self.value(name).cloned().map(Value::into_items).unwrap_or_default()
    }

    /// The texts of a list parameter; none when it is not given.
    pub fn texts(&self, name: &str) -> Vec<String> {
        self.items(name).iter().map(Value::to_string).collect()
    }

    /// The script block of a parameter, if one is given.
    pub fn block(&self, name: &str) -> Option<Rc<Code>> {
        match self.value(name) {
            Some(Value::Block(block)) => Some(block.clone()),
            Some(_) | None => None,
        }
    }

    #[must_use]
    pub fn truth(&self, name: &str) -> Option<bool> {
        self.value(name).map(Value::is_true)
    }

    /// A parameter that counts something, if it was given.
    #[must_use]
    pub fn count(&self, name: &str) -> Option<u32> {
        self.int(name).map(|number| u32::try_from(number).unwrap_or(u32::MAX))
    }
}
