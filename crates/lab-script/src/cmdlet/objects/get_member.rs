//! `Get-Member`: what an object has.

use std::collections::BTreeSet;

use super::{INPUT, fits_any, objects, switch};
use crate::cmdlet::prelude::*;
use crate::dotnet;
use crate::format::cell::plain_text;
use crate::format::default_view;
use crate::ops::sort_by;
use crate::value::{Member, Property};

const KINDS: Kind = Kind::Choice(&[
    "AliasProperty",
    "CodeProperty",
    "Property",
    "NoteProperty",
    "ScriptProperty",
    "Properties",
    "Method",
    "ScriptMethod",
    "Methods",
    "Event",
    "All",
]);

pub(super) const GET_MEMBER: Cmdlet<Run> = Cmdlet {
    name: "Get-Member",
    aliases: &["gm"],
    synopsis: "Lists the properties and methods of objects, once for each type.",
    notes: &[
        "Lists only the members that the lab models, so a list that may be longer on Windows is a gap. To check for a particular property, read it by name.",
    ],
    signature: &[
        Param::new("Name", Kind::List(&Kind::Text), "Only members with these names. Wildcards are allowed.")
            .at(0),
        Param::new("MemberType", Kind::List(&KINDS), "Only members of these kinds.").alias(&["Type"]),
        switch("Force", "Has no effect: no member is hidden."),
        INPUT,
    ],
    input: Input::All,
    examples: &[Example {
        script: "([pscustomobject]@{ Name = 'N1'; Votes = 1 } | Get-Member -MemberType Properties).Definition",
        output: "string Name=N1\nint Votes=1",
    }],
    run: Run::Now(get_member),
    ..BUILT_IN
};

/// The methods that everything has.
const COMMON_METHODS: &[(&str, &str)] = &[
    ("Equals", "bool Equals(System.Object obj)"),
    ("GetHashCode", "int GetHashCode()"),
    ("GetType", "type GetType()"),
    ("ToString", "string ToString()"),
];

/// The kind of a member, its name and its definition.
type Described = (&'static str, String, String);

fn get_member(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let (mut items, names, kinds) = (objects(run), run.texts("Name"), run.texts("MemberType"));
    if items.is_empty() {
        let message = "You must specify an object for the Get-Member cmdlet.";
        return Err(ErrorRecord::refusal(Category::InvalidOperation, "NoObjectInGetMember", message)
            .exception("System.InvalidOperationException"));
    }
    let mut seen = BTreeSet::new();
    items.retain(|item| seen.insert(item.type_name().to_string()));
    for item in items {
        let mut found = Vec::new();
        for (kind, name, definition) in members(run, &item)? {
            let is_asked = kinds.is_empty() || kinds.iter().any(|asked| includes_member_type(asked, kind));
            if is_asked && (names.is_empty() || fits_any(run, &name, &names)?) {
                found.push(name.clone());
                let member = Object::new(default_view::MEMBER)
                    .shown_as(definition.as_str())
                    .with("TypeName", &*item.type_name());
                run.emit(member.with("Name", name).with("MemberType", kind).with("Definition", definition));
            }
        }
        let is_pattern = |name: &String| name.contains(['*', '?', '[']);
        let is_missing = |name: &&String| !found.iter().any(|it| same_name(it, name));
        let hint = "Windows may have more. To check for a property, read it by name.";
        if !may_lack_members(run, &item, &kinds) {
            continue;
        } else if names.is_empty() || names.iter().any(is_pattern) {
            run.end_partial_list(found.len(), "The lab lists only the members that it models.", hint);
        } else if let Some(name) = names.iter().filter(is_missing).find(|it| may_have(run, &item, it)) {
            run.gap(format!("The lab does not list {name} of [{}].", item.type_name()), hint);
        }
    }
    Ok(())
}

/// The lab knows all members that a script has made, and all members of its own objects.
fn may_lack_members(run: &Invocation<'_>, item: &Value, kinds: &[String]) -> bool {
    let is_added = |kind: &String| dotnet::is_among("NoteProperty ScriptMethod", kind);
    let is_custom = matches!(item, Value::Object(it) if it.borrow().is_custom());
    let is_of_script = is_custom || run.machine.class(&item.type_name()).is_some();
    !is_of_script && !item.is_lab_only() && (kinds.is_empty() || !kinds.iter().all(is_added))
}

/// Whether Windows may have a member that is not listed here.
fn may_have(run: &Invocation<'_>, item: &Value, name: &str) -> bool {
    match item {
        Value::Object(it) if it.borrow().is_model => {
            !it.borrow().is_absent(name) && !run.machine.state.host.objects().is_unreal(&it.borrow(), name)
        }
        other => dotnet::lacks_member(other, name),
    }
}

fn includes_member_type(asked: &str, kind: &str) -> bool {
    match asked {
        "All" => true,
        "Properties" => kind.ends_with("Property"),
        "Methods" => kind.ends_with("Method"),
        _ => asked == kind,
    }
}

/// By kind, then by name.
fn members(run: &mut Invocation<'_>, item: &Value) -> Result<Vec<Described>, ErrorRecord> {
    let mut all: Vec<Described> =
        COMMON_METHODS.iter().map(|&(name, text)| ("Method", name.into(), text.into())).collect();
    all.extend(dotnet::methods(item).into_iter().map(|name| ("Method", name.into(), format!("{name}(…)"))));
    if let Value::Object(object) = item {
        let object = object.borrow();
        let kind = |name| if object.is_added(name) { "ScriptMethod" } else { "Method" };
        all.extend(
            object
                .methods
                .iter()
                .map(|(name, _)| (kind(name), name.to_string(), format!("System.Object {name}();"))),
        );
        for property in object.properties().iter().filter(|it| it.name != default_view::STANDARD_MEMBERS) {
            let described = describe_property(property, &object);
            run.meter().text(described.2.len())?;
            all.push(described);
        }
    } else {
        all.extend(dotnet::properties(item).iter().map(|(name, value)| describe_typed_property(name, value)));
    }
    run.charge(all.len())?;
    let key = |(kind, name, _): &Described| (*kind, name.to_lowercase());
    sort_by(&mut all, &mut |left, right| key(left).cmp(&key(right)));
    all.dedup_by_key(|member| key(member));
    Ok(all)
}

fn describe_property(property @ Property { name, value, kind }: &Property, of: &Object) -> Described {
    let definition = match kind {
        Member::Alias => format!("{name} = {value}"),
        Member::Script => format!("System.Object {name} {{get={value};}}"),
        _ if !of.is_added(name) => return describe_typed_property(name, value),
        _ if value.is_null() => format!("object {name}=null"),
        _ => format!("{} {name}={}", short_type(value), plain_text(value)),
    };
    (of.member_type(property), name.to_string(), definition)
}

fn describe_typed_property(name: &str, value: &Value) -> Described {
    ("Property", name.to_string(), format!("{} {name} {{get;}}", short_type(value)))
}

fn short_type(value: &Value) -> String {
    let name = value.type_name();
    match name.trim_start_matches("System.") {
        _ if value.is_null() => "System.Object".into(),
        "Int32" => "int".into(),
        "Int64" => "long".into(),
        "Boolean" => "bool".into(),
        "Object[]" => "Object[]".into(),
        "Collections.Hashtable" => "hashtable".into(),
        short @ ("String" | "Double" | "Decimal" | "Char" | "DateTime" | "TimeSpan" | "Version" | "Guid") => {
            short.to_lowercase()
        }
        _ => name.to_string(),
    }
}
