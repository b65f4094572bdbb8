use super::{INPUT, null_argument_error, switch};
use crate::bind::{binding_error, missing};
use crate::cmdlet::prelude::*;
use crate::eval::scripted::PROPERTY_SET;
use crate::format::default_view::{DISPLAY_SET, STANDARD_MEMBERS};
use crate::value::{Distance, Member, Property, shown_bytes};

pub(super) const ADD_MEMBER: Cmdlet<Run> = Cmdlet {
    name: "Add-Member",
    synopsis: "Adds a property or a method to an object.",
    signature: &[
        Param::new("MemberType", Kind::Any, "NoteProperty, AliasProperty, ScriptProperty or ScriptMethod.")
            .at(0)
            .alias(&["Type"]),
        Param::new("Name", Kind::Any, "The name of the member.").at(1),
        Param::new(
            "Value",
            Kind::Any,
            "The member's value or script block, or the property to which an alias refers.",
        )
        .at(2),
        Param::new("SecondValue", Kind::Any, "The block that sets a script property.").at(3),
        Param::new("NotePropertyName", Kind::Text, "The name of a plain property."),
        Param::new("NotePropertyValue", Kind::Any, "The value."),
        Param::new("NotePropertyMembers", Kind::Any, "A hashtable of plain properties."),
        Param::new("TypeName", Kind::Text, "An additional type name for the object."),
        switch("Force", "Replaces a member of the same name."),
        switch("PassThru", "Returns the object."),
        INPUT,
    ],
    input: Input::Each,
    examples: &[Example {
        script: "[pscustomobject]@{ Name = 'N1' } | Add-Member Rack 4 -PassThru",
        output: "Name Rack\n---- ----\nN1      4",
    }],
    run: Run::Now(add_member),
    ..BUILT_IN
};

/// The kinds of property; `None` is a method.
const KINDS: &[(&str, Option<Member>)] = &[
    ("NoteProperty", Some(Member::Note)),
    ("AliasProperty", Some(Member::Alias)),
    ("ScriptProperty", Some(Member::Script)),
    ("ScriptMethod", None),
];

struct Addition {
    name: String,
    value: Value,
    kind: Option<Member>,
}

fn add_member(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let target = run.value("InputObject").cloned().ok_or_else(|| missing("InputObject"))?;
    if target.is_null() {
        return Err(null_argument_error("InputObject"));
    }
    if matches!(target, Value::Map(_)) {
        let text = "In the lab, Add-Member adds a key to a hashtable. On Windows, the hashtable's keys and count do not change.";
        run.warn_script_file(text);
    }
    for addition in additions(run)? {
        if addition.name == STANDARD_MEMBERS && is_remote_with_view(&target) {
            let hint = "Windows shows the display set unless the object's module is loaded. Use Format-Table to choose columns.";
            run.gap(
                "The lab shows the usual columns of a remote result, whatever its display set specifies.",
                hint,
            );
        }
        run.charge(1 + (addition.name.len() + shown_bytes(&target) / 16) / 16)?;
        if let Err(error) = add(&target, addition, run.flag("Force")) {
            run.write_error(error.exception("System.InvalidOperationException"));
        }
    }
    if let (Some(name), Value::Object(object)) = (run.value("TypeName"), &target) {
        object.borrow_mut().bases.push(name.as_str().unwrap_or_default().into());
    }
    if run.flag("PassThru") {
        run.emit(target);
    }
    Ok(())
}

/// The first value without a name is a kind of member, a hashtable, or the name of a plain property.
fn additions(run: &Invocation<'_>) -> Result<Vec<Addition>, ErrorRecord> {
    let given = |names: &[&str]| names.iter().find_map(|name| run.value(name)).cloned();
    let note = |name: &Value, value: Option<Value>| Addition {
        name: name.to_string(),
        value: value.into(),
        kind: Some(Member::Note),
    };
    if let Some(name) = run.value("NotePropertyName") {
        let value =
            given(&["NotePropertyValue", "MemberType"]).ok_or_else(|| missing("NotePropertyValue"))?;
        return Ok(vec![note(name, Some(value))]);
    }
    let first = match given(&["NotePropertyMembers", "MemberType"]) {
        Some(Value::Map(map)) => {
            return Ok(map
                .borrow()
                .entries()
                .iter()
                .map(|(name, value)| note(name, Some(value.clone())))
                .collect());
        }
        Some(other) if run.value("NotePropertyMembers").is_some() => {
            let message = format!("-NotePropertyMembers takes a hashtable, not \"{other}\".");
            return Err(binding_error("CannotConvertArgument", message));
        }
        Some(first) => first,
        None if run.value("TypeName").is_some() => return Ok(Vec::new()),
        None => return Err(missing("MemberType")),
    };
    let (word, value) = (first.to_string().to_lowercase(), given(&["Value"]));
    let means =
        |name: &str| same_name(name, &word) || (value.is_some() && name.to_lowercase().starts_with(&word));
    match KINDS.iter().find(|(name, _)| means(name)) {
        Some((_, kind)) => {
            let name = given(&["Name"]).ok_or_else(|| missing("Name"))?;
            let setter = given(&["SecondValue"])
                .filter(|_| *kind == Some(Member::Script))
                .map(|block| member(None, format!("set_{name}").into(), block));
            std::iter::once(member(*kind, name, value.into())).chain(setter).collect()
        }
        None if word == "memberset"
            && let Some(members) = standard_members(run) =>
        {
            Ok(vec![note(&STANDARD_MEMBERS.into(), Some(members))])
        }
        None if ["memberset", "propertyset", "codeproperty", "codemethod"].contains(&word.as_str()) => {
            let message = format!("The lab does not model members of type {first}.");
            Err(binding_error("CannotAddMemberType", message).into_gap())
        }
        None if value.is_none() => Ok(vec![note(&first, given(&["NotePropertyValue", "Name"]))]),
        None => {
            Err(binding_error("CannotAddMemberType", format!("Cannot add a member with type \"{first}\"."))
                .hint("Choose one of NoteProperty, AliasProperty, ScriptProperty, ScriptMethod."))
        }
    }
}

fn is_remote_with_view(value: &Value) -> bool {
    matches!(value, Value::Object(it) if it.borrow().view.is_some() && it.borrow().distance == Distance::Result)
}

/// The only member set that the lab has: the one that chooses the properties to show.
fn standard_members(run: &Invocation<'_>) -> Option<Value> {
    let [set] = &run.items("Value")[..] else { return None };
    let is_display_set =
        set.type_name() == PROPERTY_SET && same_name(set.member("Name").as_str()?, DISPLAY_SET);
    let is_for_object = matches!(run.value("InputObject")?, Value::Object(_));
    (is_display_set && is_for_object && same_name(run.value("Name")?.as_str()?, STANDARD_MEMBERS)).then(
        || Object::new("System.Management.Automation.PSMemberSet").with(DISPLAY_SET, set.clone()).into(),
    )
}

fn member(kind: Option<Member>, name: Value, value: Value) -> Result<Addition, ErrorRecord> {
    if matches!(kind, None | Some(Member::Script)) && !matches!(value, Value::Block(_)) {
        let (from, to) = (value.type_name(), "System.Management.Automation.ScriptBlock");
        let message = format!("Cannot convert the \"{value}\" value of type \"{from}\" to type \"{to}\".");
        return Err(ErrorRecord::wrong_type("ConvertToFinalInvalidCastException", message));
    }
    Ok(Addition { name: name.to_string(), value, kind })
}

fn add(target: &Value, Addition { name, value, kind }: Addition, replaces: bool) -> Result<(), ErrorRecord> {
    let mut object = match target {
        Value::Object(object) => object.borrow_mut(),
        // A hashtable has no members here, but a key is read in the same way.
        Value::Map(map) if kind == Some(Member::Note) => {
            map.borrow_mut().set(name.into(), value);
            return Ok(());
        }
        other => {
            let message = format!("This console cannot add members to a {}.", other.type_name());
            return Err(ErrorRecord::refusal(Category::InvalidOperation, "CannotAddMember", message)
                .hint("Put the value into an object: [pscustomobject]@{ Value = … }.")
                .into_gap());
        }
    };
    if !replaces
        && (object.find(&name).is_some() || object.methods.iter().any(|(known, _)| same_name(known, &name)))
    {
        let message = format!(
            "Cannot add a member with the name \"{name}\" because a member with that name already exists. \
             To overwrite the member anyway, add the Force parameter to your command."
        );
        return Err(ErrorRecord::refusal(Category::InvalidOperation, "MemberAlreadyExists", message));
    }
    object.properties.retain(|property| !same_name(&property.name, &name));
    object.methods.retain(|(known, _)| !same_name(known, &name));
    if name == STANDARD_MEMBERS {
        object.hidden.push(STANDARD_MEMBERS.into());
    }
    object.mark_added(&name);
    match kind {
        Some(kind) => object.properties.push(Property { name: name.into(), value, kind }),
        None => object.methods.push((name.into(), value)),
    }
    Ok(())
}
