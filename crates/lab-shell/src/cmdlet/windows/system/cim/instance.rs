//! An instance of a class, and the two forms in which scripts get it (facts: wmi §1).

use std::borrow::Cow;
use std::rc::Rc;

use super::connection::{Connection, DEFAULT_NAMESPACE};
use super::dates;
use super::schema::{Class, read};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::storage::wmi::STORAGE;
use crate::host::STATION;

const SYSTEM_PROPERTIES: [&str; 6] = ["__GENUS", "__CLASS", "__RELPATH", "__SERVER", "__NAMESPACE", "__PATH"];

/// The two families of cmdlets.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Dialect {
    /// Objects have system properties such as `__SERVER`, and methods. Dates and references are text.
    Wmi,
    /// Objects have `CimSystemProperties` and real dates.
    Cim,
}

/// A WMI instance, which is also the handle of the script's object.
#[derive(Clone)]
pub(super) struct Instance {
    pub(super) server: Name,
    pub(super) namespace: &'static str,
    pub(super) dialect: Dialect,
    pub(super) class: &'static str,
    keys: &'static str,
    properties: Rc<Object>,
    pub(super) source: Rc<Object>,
}

impl Dialect {
    /// The type that its objects have in .NET.
    pub(super) const fn type_name(self) -> &'static str {
        match self {
            Dialect::Wmi => "System.Management.ManagementObject",
            Dialect::Cim => "Microsoft.Management.Infrastructure.CimInstance",
        }
    }
}

impl Instance {
    pub(super) fn new(
        connection: &Connection<'_>,
        class: &'static str,
        keys: &'static str,
        properties: Object,
        source: Object,
    ) -> Instance {
        let server = connection.session.world().host_name(connection.host);
        let (namespace, dialect) = (connection.namespace.name, connection.dialect);
        Instance {
            server,
            namespace,
            dialect,
            class,
            keys,
            properties: properties.into(),
            source: source.into(),
        }
    }

    /// The only instance of a class that is the same on every machine, for the management station.
    pub(super) fn of_station(class: &Class, dialect: Dialect) -> Instance {
        let source = Rc::new(Object::default());
        let (server, properties) = (STATION.into(), class.instance(&source).into());
        Instance {
            server,
            namespace: DEFAULT_NAMESPACE,
            dialect,
            class: class.name,
            keys: class.keys,
            properties,
            source,
        }
    }

    /// A property or a system property. The empty name means the key.
    pub(super) fn get(&self, name: &str) -> Option<Value> {
        Some(match name.to_ascii_uppercase().as_str() {
            "" => return read(&self.properties, self.keys),
            // 1 is a class.
            "__GENUS" => Value::Int(2),
            "__CLASS" => self.class.into(),
            "__RELPATH" => self.relative_path().into(),
            "__SERVER" => self.server.as_str().into(),
            "__NAMESPACE" => self.namespace.into(),
            "__PATH" => self.path().into(),
            _ => return read(&self.properties, name),
        })
    }

    pub(super) fn path(&self) -> String {
        format!(r"\\{}\{}:{}", self.server, self.namespace, self.relative_path())
    }

    pub(super) fn relative_path(&self) -> String {
        match self.keys {
            "" => format!("{}=@", self.class),
            _ => format!("{}.{}", self.class, self.key_values("=", ",")),
        }
    }

    fn key_values(&self, equals: &str, comma: &str) -> String {
        let pair = |key: &str| {
            let text = self.get(key).unwrap_or_default().to_string();
            format!("{key}{equals}\"{}\"", text.replace('\\', r"\\").replace('"', "\\\""))
        };
        self.keys.split_whitespace().map(pair).collect::<Vec<_>>().join(comma)
    }

    /// How an association names it. Only the cluster's provider leaves the server out.
    pub(super) fn reference(&self) -> Value {
        match self.dialect {
            Dialect::Cim => self.object(&[]).into(),
            Dialect::Wmi if self.class.starts_with("MSCluster") => self.relative_path().into(),
            Dialect::Wmi => self.path().into(),
        }
    }

    /// The script's object with the selected properties; with all, if none is selected.
    pub(super) fn object(&self, selected: &[String]) -> Object {
        let is_wmi = self.dialect == Dialect::Wmi;
        let is_selected = |name: &str| {
            let is_key = !is_wmi && self.keys.split(' ').any(|key| key == name);
            is_key || selected.is_empty() || selected.iter().any(|it| it == "*" || same_name(it, name))
        };
        let mut object = self.properties.emptied();
        for name in SYSTEM_PROPERTIES {
            object = object.with_if(is_wmi, name, is_wmi.then(|| self.get(name)));
        }
        for property in self.properties.properties() {
            object = match (&property.name, &property.value) {
                (Cow::Borrowed(name), _) if !is_selected(name) => object.with_if(!is_wmi, name, Value::Null),
                // PowerShell itself makes a date of InstalledOn.
                (name, Value::Date(date)) if is_wmi && name != "InstalledOn" => {
                    object.with(name.clone(), dates::text(*date))
                }
                (name, value) => object.with(name.clone(), value.clone()),
            };
        }
        let object = object
            .with("PSComputerName", self.server.as_str())
            .live(self.clone())
            .derived_from(self.dialect.type_name());
        if is_wmi { self.as_wmi(object) } else { self.as_cim(object) }
    }

    /// Whether the type data of the Storage module would turn a number of its object into a word (facts: wmi §2).
    pub(super) fn may_have_words(&self, object: &Object) -> bool {
        let is_word = |name: &str| self.source.get(name).is_some_and(|it| !matches!(it, Value::Int(_)));
        let has_number =
            |value: &Value| value.clone().into_items().iter().any(|it| matches!(it, Value::Int(_)));
        (self.dialect, self.namespace) == (Dialect::Cim, STORAGE.name)
            && object.properties().iter().any(|it| has_number(&it.value) && is_word(&it.name))
    }

    fn as_wmi(&self, object: Object) -> Object {
        let path = Object::new("ManagementPath")
            .with("Path", self.path())
            .with("RelativePath", self.relative_path())
            .with("Server", self.server.as_str())
            .with("NamespacePath", self.namespace)
            .with("ClassName", self.class)
            .shown_as(self.path());
        let object = if object.get("Path").is_none() { object.with_hidden("Path", path) } else { object };
        object.shown_as(self.path())
    }

    fn as_cim(&self, object: Object) -> Object {
        let system = Object::new("CimSystemProperties")
            .with("Namespace", self.namespace.replace('\\', "/"))
            .with("ServerName", self.server.as_str())
            .with("ClassName", self.class);
        object
            .with_hidden("CimClass", Object::new("CimClass").with("CimClassName", self.class))
            .with_hidden("CimSystemProperties", system)
            .shown_as(format!("{} ({})", self.class, self.key_values(" = ", ", ")))
    }
}

/// For a state of storage that its table of numbers lacks.
pub(crate) const WORD_FOR_NUMBER: Difference = Difference::new(
    &[],
    "The lab returns this state as a name, whereas WMI returns a number.",
    "Use the cmdlets of the Storage module.",
)
.when(|_, object, name| {
    let instance = object.handle::<Instance>().filter(|it| it.dialect == Dialect::Wmi);
    let class = instance.and_then(|instance| STORAGE.classes.iter().find(|it| it.name == instance.class));
    class.is_some_and(|it| it.properties.to_lowercase().contains(&format!("={} as ", name.to_lowercase())))
        && object.get(name).is_some_and(|it| it.clone().into_items().iter().any(|it| it.as_str().is_some()))
});
