//! Objects: ordered properties, a type name, and perhaps a handle to an object of the host.

use std::any::Any;
use std::borrow::Cow;
use std::rc::Rc;

use super::{Value, same_name};
use crate::format::view::{Difference, View};
use crate::host::Host;

/// A named value of an object.
#[derive(Clone, Debug)]
pub struct Property {
    /// As shown in headers.
    pub name: Cow<'static, str>,
    pub value: Value,
    /// What the value means.
    pub kind: Member,
}

/// The kinds of members that Add-Member adds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Member {
    /// The value itself.
    Note,
    /// The name of another property.
    Alias,
    /// A block that computes the value from `$this`.
    Script,
}

/// Whether an object has come back from a remote block or a job.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Distance {
    #[default]
    Local,
    Result,
    InsideResult,
}

/// Something with named properties.
#[derive(Clone, Debug, Default)]
pub struct Object {
    type_name: Cow<'static, str>,
    pub(crate) properties: Vec<Property>,
    /// Script methods by name.
    pub(crate) methods: Vec<(Rc<str>, Value)>,
    /// The classes from which its own class derives.
    pub(crate) bases: Vec<Rc<str>>,
    /// Properties that can be read, but are not listed.
    pub(crate) hidden: Vec<Rc<str>>,
    /// The members that a script has added to an object that it did not make.
    pub(crate) added: Vec<Rc<str>>,
    /// Properties that only other versions have: they are blank.
    pub(crate) absent: Vec<&'static str>,
    /// Where this object differs from Windows, beyond what its view says of all of its type.
    differences: Vec<&'static Difference>,
    /// The model that `Select-Object *` has copied. It answers for the properties that it does not list.
    pub(crate) original: Option<Value>,
    pub(crate) selected_from: Option<Rc<str>>,
    handle: Option<Rc<dyn Any>>,
    revision: Option<u64>,
    pub(crate) distance: Distance,
    /// What `"$object"` gives, unless that is its name or its properties.
    pub(crate) text: Option<Rc<str>>,
    /// How it is shown by default.
    pub view: Option<&'static View>,
    /// Whether this models a real object that may have more properties, so reading an unknown one is reported.
    pub is_model: bool,
    /// Only its name is here; the host supplies the rest on demand.
    pub is_brief: bool,
}

/// Type name of objects made by scripts.
pub(crate) const CUSTOM: &str = "System.Management.Automation.PSCustomObject";
/// Jobs all have the same text, so each is equal only to itself.
pub(crate) const JOB: &str = "System.Management.Automation.Job";

impl Object {
    pub fn new(type_name: impl Into<Cow<'static, str>>) -> Object {
        Object { type_name: type_name.into(), ..Object::default() }
    }

    /// An object of the type that this view describes.
    pub fn of(view: &'static View) -> Object {
        Object::new(view.name).viewed(view)
    }

    pub fn custom() -> Object {
        Object::new(CUSTOM)
    }

    /// A reference to an object of the host, such as an owner. It shows as its name.
    pub fn brief(type_name: &'static str, name: &str, handle: impl Any) -> Object {
        Object { is_brief: true, ..Object::new(type_name).with("Name", name).live(handle) }
    }

    /// Adds or replaces a property.
    pub fn with(mut self, name: impl Into<Cow<'static, str>>, value: impl Into<Value>) -> Object {
        self.set(name.into(), value.into());
        self
    }

    /// Adds a property that only some versions have.
    pub fn with_if(mut self, has: bool, name: &'static str, value: impl Into<Value>) -> Object {
        if has {
            return self.with(name, value);
        }
        self.absent.push(name);
        self
    }

    /// Adds a property that can be read, but is not listed.
    pub fn with_hidden(mut self, name: &'static str, value: impl Into<Value>) -> Object {
        self.hidden.push(name.into());
        self.with(name, value)
    }

    /// An object of the same type and version, without properties.
    pub fn emptied(&self) -> Object {
        let (absent, differences) = (self.absent.clone(), self.differences.clone());
        Object { absent, differences, ..Object::new(self.type_name.clone()) }
    }

    /// Notes a difference from Windows that other objects of its type need not have.
    pub fn differing(mut self, difference: &'static Difference) -> Object {
        if !self.has_difference(difference) {
            self.differences.push(difference);
        }
        self
    }

    pub fn has_difference(&self, difference: &Difference) -> bool {
        self.differences.iter().any(|known| known.what == difference.what)
    }

    pub fn is_of_cim(&self) -> bool {
        self.bases.iter().any(|it| it.ends_with(".CimInstance"))
    }

    /// Takes over what [`Self::differing`] has noted of another object.
    pub fn differing_like(self, other: &Object) -> Object {
        other.differences.iter().copied().fold(self, Object::differing)
    }

    /// How a property reads differently on Windows, if it does.
    pub fn difference(&self, name: &str, host: &dyn Host) -> Option<&'static Difference> {
        let of_type = self.view.into_iter().flat_map(|view| view.differences);
        of_type.chain(self.differences.iter().copied()).find(|it| it.applies(host, self, name))
    }

    /// Notes that a script has added this member.
    pub(crate) fn mark_added(&mut self, name: &str) {
        if !self.is_added(name) {
            self.added.push(name.into());
        }
    }

    /// Whether a member comes from a script, and not from the type.
    pub(crate) fn is_added(&self, name: &str) -> bool {
        self.is_custom() || self.added.iter().any(|it| same_name(it, name))
    }

    /// The `MemberType` of a property.
    pub(crate) fn member_type(&self, property: &Property) -> &'static str {
        match property.kind {
            Member::Alias => "AliasProperty",
            Member::Script => "ScriptProperty",
            Member::Note if self.is_added(&property.name) => "NoteProperty",
            Member::Note => "Property",
        }
    }

    /// Attaches the handle of the host's object.
    pub fn live(self, handle: impl Any) -> Object {
        Object { handle: Some(Rc::new(handle)), ..self }
    }

    /// Sets what `"$object"` gives.
    pub fn shown_as(self, text: impl Into<Rc<str>>) -> Object {
        Object { text: Some(text.into()), ..self }
    }

    /// Makes it count as an object of this type too.
    pub fn derived_from(mut self, type_name: &str) -> Object {
        self.bases.push(type_name.into());
        self
    }

    /// Sets its default view.
    pub fn viewed(self, view: &'static View) -> Object {
        Object { view: Some(view), ..self }
    }

    /// Adds or replaces a property.
    pub fn set(&mut self, name: Cow<'static, str>, value: Value) {
        // A large object is built with a thousand comparisons.
        let is_same = if name.is_ascii() { str::eq_ignore_ascii_case } else { same_name };
        match self.properties.iter_mut().find(|p| is_same(&p.name, &name)) {
            Some(property) => (property.value, property.kind) = (value, Member::Note),
            None => self.properties.push(Property { name, value, kind: Member::Note }),
        }
    }

    pub fn type_name(&self) -> &str {
        &self.type_name
    }

    /// The object's type, or the one from which `Select-Object` took its properties. `None` if a script made them up.
    pub fn source_type(&self) -> Option<&str> {
        if self.is_custom() { self.selected_from.as_deref() } else { Some(&self.type_name) }
    }

    /// Whether a script made it.
    pub fn is_custom(&self) -> bool {
        self.type_name == CUSTOM
    }

    /// Whether it is an object of the host, which shows and compares as its name.
    pub(crate) fn is_named_host_object(&self) -> bool {
        // Host types have no namespace, which identifies them before the host has marked them.
        self.is_model && self.type_name != JOB || !self.type_name.contains('.') && self.text.is_none()
    }

    /// The object's handle, if that is a `T`.
    pub fn handle<T: Any>(&self) -> Option<&T> {
        self.handle.as_deref()?.downcast_ref()
    }

    /// The state of the host that its properties show, if the host keeps it current.
    pub fn revision(&self) -> Option<u64> {
        self.revision
    }

    pub fn set_revision(&mut self, revision: u64) {
        self.revision = Some(revision);
    }

    pub fn properties(&self) -> &[Property] {
        &self.properties
    }

    /// The property with this name or alias, in any case.
    pub fn find(&self, name: &str) -> Option<&Property> {
        let named = |name: &str| self.properties.iter().find(|p| same_name(&p.name, name));
        match named(name) {
            Some(alias) if alias.kind == Member::Alias => named(alias.value.as_str()?),
            None => named(self.view?.alias(name)?),
            found => found,
        }
    }

    pub fn get(&self, name: &str) -> Option<&Value> {
        self.find(name).map(|property| &property.value)
    }

    /// Whether other versions have this property.
    pub fn is_absent(&self, name: &str) -> bool {
        self.absent.iter().any(|absent| same_name(absent, name))
    }
}
