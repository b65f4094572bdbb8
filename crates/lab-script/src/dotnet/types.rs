//! Types: their names, and which values they hold.

use std::borrow::Cow;
use std::fmt;
use std::rc::Rc;

use super::{
    Class, Outcome, arrays, basics, classes, enums, exceptions, lists, maps, numbers, sets, text, time,
};
use crate::error::{Category, ErrorRecord};
use crate::eval::scripted;
use crate::value::{Enumeration, Value, Words, same_name};

/// The maximum number of brackets in a type name, which makes recursion over a type safe.
const MAX_BRACKETS: usize = 12;

/// A type. Cloning is cheap, and it is at most two words wide.
#[derive(Clone)]
pub struct Type(pub(super) Kind);

#[derive(Clone)]
pub(super) enum Kind {
    Class(&'static Class),
    Generic(Rc<(&'static Class, Vec<Type>)>),
    Array(Rc<Type>),
    Enum(Enumeration),
    Objects(Rc<String>),
}

impl fmt::Debug for Type {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.full_name())
    }
}

impl PartialEq for Type {
    fn eq(&self, other: &Type) -> bool {
        same_name(&self.full_name(), &other.full_name())
    }
}

impl From<&'static Class> for Type {
    fn from(class: &'static Class) -> Type {
        Type(Kind::Class(class))
    }
}

impl Type {
    /// The type with a name such as `int`, `string[]` or `Collections.Generic.List[int]`. `other` knows the types of
    /// the script and the host, and `namespaces` are those of `using namespace`.
    pub fn find(name: &str, namespaces: &[Rc<str>], other: &dyn Fn(&str) -> Option<Type>) -> Outcome<Type> {
        let plain = |name: &str| other(name).or_else(|| built_in(name));
        let within = |name: &str| {
            plain(name).or_else(|| namespaces.iter().find_map(|space| plain(&format!("{space}.{name}"))))
        };
        let is_modest = name.matches('[').count() <= MAX_BRACKETS;
        is_modest.then(|| parse_composite_type(name, &within)).flatten().ok_or_else(|| not_found(name))
    }

    pub fn known(name: &str) -> Type {
        parse_composite_type(name, &built_in).unwrap_or_else(|| Type::of_objects(name))
    }

    /// A type given as a value or by its name.
    pub(crate) fn meant_by(value: &Value) -> Outcome<Type> {
        match value {
            Value::Type(of) => Ok(of.clone()),
            other => Type::find(&other.to_string(), &[], &|_| None),
        }
    }

    /// An enumeration that a script declares.
    pub(crate) fn enumeration(name: &str, words: Vec<(Rc<str>, i64)>, is_flags: bool) -> Type {
        Type(Kind::Enum(Enumeration::declare(name, words, is_flags)))
    }

    pub fn of_words(words: &'static Words) -> Type {
        Type(Kind::Enum(Enumeration::Fixed(words)))
    }

    /// The type of the objects with this type name: a class of the script or the host.
    pub fn of_objects(name: &str) -> Type {
        Type(Kind::Objects(Rc::new(name.to_string())))
    }

    /// `value.GetType()`.
    pub fn of(value: &Value) -> Type {
        match value {
            Value::Word(word) => Type(Kind::Enum(word.of.clone())),
            Value::List(list) => {
                list.borrow().of.clone().unwrap_or_else(|| Type::from(&basics::OBJECT).array())
            }
            Value::Map(map) => map.borrow().of.clone().unwrap_or_else(|| Type::from(&maps::HASHTABLE)),
            Value::Object(object) if object.borrow().is_custom() => Type::from(&basics::CUSTOM_OBJECT),
            Value::Object(object) => Type::of_objects(object.borrow().type_name()),
            other => class_of(other).into(),
        }
    }

    pub(super) fn array(self) -> Type {
        Type(Kind::Array(Rc::new(self)))
    }

    pub fn name(&self) -> String {
        self.full_name().into_owned()
    }

    pub(crate) fn full_name(&self) -> Cow<'static, str> {
        match &self.0 {
            Kind::Class(class) => class.name.into(),
            Kind::Generic(_) => format!("{}[{}]", self.class().name, self.listed(Type::name)).into(),
            Kind::Array(item) => format!("{}[]", item.full_name()).into(),
            Kind::Enum(words) => words.name().to_string().into(),
            Kind::Objects(name) => name.to_string().into(),
        }
    }

    /// The type's name as PowerShell writes it: `int`, `string[]`.
    pub fn short_name(&self) -> String {
        match &self.0 {
            Kind::Class(class) if !self.is(&basics::CUSTOM_OBJECT) => {
                class.short.first().unwrap_or(&class.name).to_string()
            }
            Kind::Generic(_) => {
                format!("{}[{}]", without_arity(self.class().name), self.listed(Type::short_name))
            }
            Kind::Array(item) => format!("{}[]", item.short_name()),
            _ => self.name(),
        }
    }

    /// The type's namespace and its unqualified name.
    pub(super) fn parts(&self) -> (String, String) {
        let name = match &self.0 {
            Kind::Array(item) => {
                let (space, name) = item.parts();
                return (space, name + "[]");
            }
            Kind::Generic(generic) => generic.0.name.into(),
            _ => self.full_name(),
        };
        let (space, name) = name.rsplit_once('.').unwrap_or(("", &name));
        (space.to_string(), name.rsplit('+').next().unwrap_or(name).to_string())
    }

    fn listed(&self, name: fn(&Type) -> String) -> String {
        self.arguments().iter().map(name).collect::<Vec<_>>().join(",")
    }

    /// The types in its brackets, or that of an array's items.
    pub fn arguments(&self) -> &[Type] {
        match &self.0 {
            Kind::Generic(generic) => &generic.1,
            Kind::Array(item) => std::slice::from_ref(item),
            _ => &[],
        }
    }

    /// The class that has its members.
    pub(super) fn class(&self) -> &'static Class {
        match &self.0 {
            Kind::Class(class) => class,
            Kind::Generic(generic) => generic.0,
            Kind::Array(_) => &arrays::ARRAY,
            Kind::Enum(_) => &enums::ENUM,
            Kind::Objects(name) => class_of_objects(name),
        }
    }

    pub(super) fn is(&self, class: &Class) -> bool {
        matches!(self.0, Kind::Class(_) | Kind::Generic(_)) && std::ptr::eq(self.class(), class)
    }

    pub(crate) fn is_array(&self) -> bool {
        matches!(self.0, Kind::Array(_))
    }

    /// The default value of an item or field of this type.
    pub fn blank(&self) -> Value {
        match &self.0 {
            Kind::Enum(words) => words.value(0),
            Kind::Class(class) => match class.name {
                "System.DateTime" => Value::Date(Default::default()),
                "System.TimeSpan" => Value::Duration(Default::default()),
                "System.Char" => Value::Char('\0'),
                "System.Guid" => (class.cast)(&"0".repeat(32).into()).unwrap_or_default(),
                _ => (class.cast)(&Value::Null)
                    .filter(|zero| zero.is_number() || matches!(zero, Value::Bool(_) | Value::Switch(_)))
                    .unwrap_or_default(),
            },
            _ => Value::Null,
        }
    }

    /// The type from which it derives.
    pub fn base(&self) -> Option<Type> {
        let class = match &self.0 {
            Kind::Array(_) | Kind::Enum(_) => self.class(),
            Kind::Objects(name) if **name == scripted::PROPERTY_SET => {
                return Some(Type::of_objects(scripted::MEMBER_INFO));
            }
            Kind::Objects(name) => {
                return Some(exceptions::base(name).map_or(Type::from(&basics::OBJECT), Type::of_objects));
            }
            _ if self.is(&basics::OBJECT) => return None,
            _ if self.is(&enums::ENUM) || !self.blank().is_null() => &basics::VALUE_TYPE,
            _ => &basics::OBJECT,
        };
        Some(class.into())
    }

    /// Whether the other type is this one or derives from it.
    pub(super) fn covers(&self, other: Type) -> bool {
        if let (Kind::Array(wanted), Kind::Array(item)) = (&self.0, &other.0) {
            return wanted == item || (item.blank().is_null() && wanted.covers(Type::clone(item)));
        }
        std::iter::successors(Some(other), Type::base).any(|ancestor| ancestor == *self)
    }

    /// `value -is [type]`.
    pub fn holds(&self, value: &Value) -> bool {
        match value {
            Value::Null => false,
            Value::Object(_) if self.is(&basics::PS_OBJECT) => true,
            Value::Object(object)
                if object.borrow().bases.iter().any(|base| self.covers(Type::of_objects(base))) =>
            {
                true
            }
            _ => self.covers(Type::of(value)) || implements(value, &self.full_name()),
        }
    }
}

/// Types without members of their own: interfaces, and those of objects that are made elsewhere.
const BY_NAME: &[&str] = &[
    "System.Collections.IEnumerable",
    "System.Collections.ICollection",
    "System.Collections.IList",
    "System.Collections.IDictionary",
    "System.IComparable",
    "System.IDisposable",
    "System.Console",
    "System.Diagnostics.EventLog",
    "System.GC",
    "System.Net.Dns",
    "System.Net.ServicePointManager",
    "System.Reflection.Assembly",
    "System.Net.NetworkInformation.IPGlobalProperties",
    "System.Threading.Thread",
    "System.IO.Directory",
    "System.IO.File",
    "System.Management.Automation.ErrorRecord",
    "System.Management.Automation.WarningRecord",
    "System.Management.Automation.VerboseRecord",
    "System.Management.Automation.InformationRecord",
    "System.Management.Automation.PSVariable",
    "System.Management.Automation.PSCmdlet",
    scripted::MEMBER_INFO,
    scripted::runspaces::FACTORY,
    crate::value::JOB,
];

fn implements(value: &Value, interface: &str) -> bool {
    match (interface.rsplit('.').next(), value) {
        (Some("IEnumerable"), Value::Str(_))
        | (Some("IEnumerable" | "ICollection"), Value::List(_) | Value::Map(_))
        | (Some("IDictionary"), Value::Map(_)) => true,
        (Some("IList"), Value::List(_)) => !sets::is_set(class_of(value)),
        (Some("IComparable"), _) => value.as_str().is_some() || !Type::of(value).blank().is_null(),
        _ => false,
    }
}

pub(super) fn class_of(value: &Value) -> &'static Class {
    match value {
        Value::Null => &basics::OBJECT,
        Value::Bool(_) => &basics::BOOLEAN,
        Value::Switch(_) => &basics::SWITCH,
        Value::Int(_) | Value::Whole(..) | Value::Float(_) | Value::Single(_) | Value::Decimal(_) => {
            numbers::class_of(value)
        }
        Value::Char(_) => &text::CHAR,
        Value::Str(_) => &text::STRING,
        Value::Duration(_) => &time::TIME_SPAN,
        Value::Date(_) => &time::DATE_TIME,
        Value::Word(_) => &enums::ENUM,
        Value::List(list) => list.borrow().of.as_ref().map_or(&arrays::ARRAY, Type::class),
        Value::Map(map) => map.borrow().of.as_ref().map_or(&maps::HASHTABLE, Type::class),
        Value::Object(object) if object.borrow().is_custom() => &basics::CUSTOM_OBJECT,
        Value::Object(object) => class_of_objects(object.borrow().type_name()),
        Value::Block(_) => &basics::SCRIPT_BLOCK,
        Value::Type(_) => &basics::TYPE,
        Value::Native(native) => native.class(),
    }
}

fn class_of_objects(name: &str) -> &'static Class {
    if name.ends_with("Exception") {
        return &exceptions::EXCEPTION;
    }
    classes().find(|class| class.name == name).unwrap_or(&basics::OBJECT)
}

fn without_arity(name: &str) -> &str {
    name.split('`').next().unwrap_or(name)
}

/// The names of the types that begin this way, with or without their namespace. A short name hides the full one.
pub(crate) fn type_names(begun: &str) -> Vec<&'static str> {
    let fits = |name: &&str| {
        let ends = name.match_indices('.').map(|(at, _)| &name[at + 1..]);
        ends.chain([*name]).any(|end| crate::bind::has_prefix(end, begun))
    };
    let of_classes =
        classes().map(|class| class.short.iter().copied().find(fits).unwrap_or(without_arity(class.name)));
    let of_enumerations =
        [text::ENUMS, time::ENUMS, enums::ALL].into_iter().flatten().map(|words| words.name);
    of_classes.chain(of_enumerations).chain(names_of_objects()).filter(fits).collect()
}

fn built_in(name: &str) -> Option<Type> {
    let is = |known: &str| known.eq_ignore_ascii_case(name);
    let fits = |full: &str| is(full) || full.strip_prefix("System.").is_some_and(is);
    let class = classes().find(|class| fits(class.name) || class.short.iter().any(|short| is(short)));
    let mut enumerations = [text::ENUMS, time::ENUMS, enums::ALL].into_iter().flatten();
    class
        .map(Type::from)
        .or_else(|| enumerations.find(|words| fits(words.name)).map(|words| Type::of_words(words)))
        .or_else(|| names_of_objects().find(|full| fits(full)).map(Type::of_objects))
        .or_else(|| {
            scripted::SHORT_NAMES.iter().find(|(short, _)| is(short)).map(|(_, full)| Type::of_objects(full))
        })
}

fn names_of_objects() -> impl Iterator<Item = &'static str> {
    BY_NAME.iter().copied().chain(scripted::class_names()).chain(exceptions::names())
}

fn parse_composite_type(name: &str, plain: &dyn Fn(&str) -> Option<Type>) -> Option<Type> {
    let name = name.trim();
    if let Some(item) = name.strip_suffix("[]") {
        return parse_composite_type(item, plain).map(Type::array);
    }
    let Some((outer, inner)) = name.strip_suffix(']').and_then(|name| name.split_once('[')) else {
        return plain(name);
    };
    if outer.is_empty() {
        return parse_composite_type(inner, plain);
    }
    let mut depth = 0;
    let names = inner.split(|c| {
        depth += i32::from(c == '[') - i32::from(c == ']');
        c == ',' && depth == 0
    });
    let arguments: Vec<Type> = names.map(|name| parse_composite_type(name, plain)).collect::<Option<_>>()?;
    // A block serves as any delegate.
    if ["Action", "Comparison", "Func", "Predicate"]
        .iter()
        .any(|it| same_name(it, outer.trim_start_matches("System.")))
    {
        return Some(Type::from(&basics::SCRIPT_BLOCK));
    }
    let class = plain(&format!("{}`{}", without_arity(outer), arguments.len()))?.class();
    Some(Type(Kind::Generic(Rc::new((class, arguments)))))
}

fn not_found(name: &str) -> ErrorRecord {
    let error = ErrorRecord::mistake(
        Category::InvalidOperation,
        "TypeNotFound",
        format!("Unable to find type [{name}]."),
    );
    let outer = name.split('[').next().unwrap_or(name);
    let mut names = [lists::ALL, sets::ALL, maps::ALL, text::ALL, time::ALL]
        .into_iter()
        .flatten()
        .map(|class| without_arity(class.name));
    match names.find(|full| {
        full.matches('.').count() > 1 && full.rsplit('.').next().is_some_and(|last| same_name(last, outer))
    }) {
        Some(full) => error.hint(format!("Its full name is {full}.")),
        None => error
            .hint("The console has only the common .NET types. Use a cmdlet instead.")
            .lacking(format!("The lab has no type [{name}].")),
    }
}
