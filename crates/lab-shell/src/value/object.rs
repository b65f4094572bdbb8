//! Objects: ordered properties, a type name, and perhaps a handle to a live thing.

use std::borrow::Cow;

use lab_world::Focus;

use super::{Value, same_name};
use crate::lab::Handle;

/// A named value of an object.
#[derive(Clone, Debug)]
pub struct Property {
    /// As shown in headers.
    pub name: Cow<'static, str>,
    /// What it holds.
    pub value: Value,
}

/// Something with named properties.
#[derive(Clone, Debug)]
pub struct Object {
    type_name: Cow<'static, str>,
    handle: Option<Handle>,
    /// Only its name is here; the lab tells the rest when somebody asks.
    is_brief: bool,
    properties: Vec<Property>,
    /// Properties that Windows has in other versions only: they are blank, as there.
    absent: Vec<&'static str>,
    depth: u16,
}

/// Type name of objects made by scripts.
pub(crate) const CUSTOM: &str = "PSCustomObject";

impl Object {
    /// An object without properties; the type name selects its default view.
    pub fn new(type_name: &'static str) -> Object {
        Object {
            type_name: Cow::Borrowed(type_name),
            handle: None,
            is_brief: false,
            properties: Vec::new(),
            absent: Vec::new(),
            depth: 1,
        }
    }

    /// One made by a script.
    pub(crate) fn custom() -> Object {
        Object::new(CUSTOM)
    }

    /// A live thing that another one names: its owner, its cluster. It shows as its name.
    pub(crate) fn brief(type_name: &'static str, name: &str, handle: Handle) -> Object {
        Object { is_brief: true, ..Object::new(type_name).with("Name", name).live(handle) }
    }

    /// Adds or replaces a property.
    #[must_use]
    pub fn with(mut self, name: impl Into<Cow<'static, str>>, value: impl Into<Value>) -> Object {
        self.set(name.into(), value.into());
        self
    }

    /// Adds a property that only some versions of Windows have.
    #[must_use]
    pub(crate) fn with_if(mut self, has: bool, name: &'static str, value: impl Into<Value>) -> Object {
        if has {
            return self.with(name, value);
        }
        self.absent.push(name);
        self
    }

    /// Makes assignment to its properties reach the lab.
    #[must_use]
    pub fn live(mut self, handle: Handle) -> Object {
        self.handle = Some(handle);
        self
    }

    /// The same, with every live thing in it as the node of this host tells of it.
    pub(super) fn told_by(&mut self, focus: Focus) {
        self.handle = self.handle.take().map(|handle| Handle::At(focus, Box::new(handle)));
        for property in &mut self.properties {
            property.value = std::mem::take(&mut property.value).told_by(focus);
        }
    }

    /// Adds or replaces a property.
    pub fn set(&mut self, name: Cow<'static, str>, value: Value) {
        self.depth = self.depth.max(value.depth().saturating_add(1));
        match self.properties.iter_mut().find(|p| same_name(&p.name, &name)) {
            Some(property) => property.value = value,
            None => self.properties.push(Property { name, value }),
        }
    }

    /// Selects the default view.
    pub fn type_name(&self) -> &str {
        &self.type_name
    }

    /// True if a script made it: PowerShell's own rules hold for it.
    pub(crate) fn is_custom(&self) -> bool {
        self.type_name == CUSTOM
    }

    /// The live thing it shows, if any.
    pub fn handle(&self) -> Option<&Handle> {
        self.handle.as_ref()
    }

    /// The thing of which only the name is here.
    pub(crate) fn unopened(&self) -> Option<&Handle> {
        self.handle.as_ref().filter(|_| self.is_brief)
    }

    /// All properties in order.
    pub fn properties(&self) -> &[Property] {
        &self.properties
    }

    /// A property by name, in any case.
    pub fn get(&self, name: &str) -> Option<&Value> {
        self.properties.iter().find(|p| same_name(&p.name, name)).map(|p| &p.value)
    }

    /// Whether other versions of Windows have this property.
    pub(crate) fn is_absent(&self, name: &str) -> bool {
        self.absent.iter().any(|absent| same_name(absent, name))
    }

    pub(super) fn depth(&self) -> u16 {
        self.depth
    }
}
