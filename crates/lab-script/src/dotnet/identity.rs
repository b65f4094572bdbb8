//! The identity of the script's user, who is the administrator of the domain.

use std::any::Any;
use std::cmp::Ordering;
use std::fmt;

use super::text::native;
use super::{Call, Class, Native, Outcome, method};
use crate::error::{Ends, ErrorRecord};
use crate::value::number::to_int;
use crate::value::{Object, Value, Words, same_name};

pub(super) static ALL: &[&Class] = &[&IDENTITY, &PRINCIPAL, &SID, &ACCOUNT];

/// The lab's choice for its domain.
pub const DOMAIN_SID: &str = "S-1-5-21-1004336348-1177238915-682003330";

/// Well-known groups of which an administrator is a member.
const GROUPS: [(&str, &str); 5] = [
    ("S-1-1-0", "Everyone"),
    ("S-1-5-32-545", r"BUILTIN\Users"),
    ("S-1-5-32-544", r"BUILTIN\Administrators"),
    ("S-1-5-11", r"NT AUTHORITY\Authenticated Users"),
    ("S-1-5-15", r"NT AUTHORITY\This Organization"),
];

/// Each number ends the SID of a built-in group.
pub(super) static ROLE: Words = Words {
    name: "System.Security.Principal.WindowsBuiltInRole",
    words: &[
        ("Administrator", 544),
        ("User", 545),
        ("Guest", 546),
        ("PowerUser", 547),
        ("AccountOperator", 548),
        ("SystemOperator", 549),
        ("PrintOperator", 550),
        ("BackupOperator", 551),
        ("Replicator", 552),
    ],
};

static IDENTITY: Class = Class::new("System.Security.Principal.WindowsIdentity");

static PRINCIPAL: Class = Class {
    cast: |identity| Some(principal(identity.clone())),
    methods: &[method("IsInRole", 1, 1, is_in_role)],
    statics: &[method("new", 1, 1, |c| Ok(principal(c.arg(0))))],
    ..Class::new("System.Security.Principal.WindowsPrincipal")
};

static SID: Class = Class {
    cast: |text| {
        text.as_str().filter(|text| text.starts_with("S-1-")).map(|text| well_known_identity(&SID, text))
    },
    properties: &[("Value", |value| Some(value.to_string().into()))],
    methods: &[method("Translate", 1, 1, translate)],
    statics: &[method("new", 1, 1, |c| c.parse_as(&SID))],
    ..Class::new("System.Security.Principal.SecurityIdentifier")
};

static ACCOUNT: Class = Class {
    cast: |text| Some(well_known_identity(&ACCOUNT, text.as_str()?)),
    statics: &[
        method("new", 1, 1, |c| c.parse_as(&ACCOUNT)),
        method("new", 2, 2, |c| Ok(well_known_identity(&ACCOUNT, &[c.read(0)?, c.read(1)?].join("\\")))),
    ],
    name: "System.Security.Principal.NTAccount",
    ..SID
};

/// A user or group, by its SID or by its name.
#[derive(Debug)]
struct Reference {
    is_sid: bool,
    text: String,
    /// The other of the two, if the lab knows it.
    translated: Option<String>,
}

impl Native for Reference {
    fn class(&self) -> &'static Class {
        if self.is_sid { &SID } else { &ACCOUNT }
    }

    fn order(&self, other: &dyn Native) -> Option<Ordering> {
        let other = (other as &dyn Any).downcast_ref::<Self>()?;
        Some(self.text.to_lowercase().cmp(&other.text.to_lowercase()))
    }
}

impl fmt::Display for Reference {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text)
    }
}

/// `[WindowsIdentity]::GetCurrent()` in an elevated console.
pub(crate) fn current(domain: &str) -> Value {
    let of_domain = |number: &str, name: &str| {
        let (text, name) = ([DOMAIN_SID, number].join("-"), [domain, name].join("\\"));
        native(Reference { is_sid: true, text, translated: Some(name) })
    };
    let mut groups = Vec::from(GROUPS.map(|(sid, _)| well_known_identity(&SID, sid)));
    groups.extend([of_domain("513", "Domain Users"), of_domain("512", "Domain Admins")]);
    Object::new(IDENTITY.name)
        .with("AuthenticationType", "Kerberos")
        .with("IsAuthenticated", true)
        .with("IsGuest", false)
        .with("IsSystem", false)
        .with("IsAnonymous", false)
        .with("Name", [domain, "Administrator"].join("\\"))
        .with("Owner", well_known_identity(&SID, "S-1-5-32-544"))
        .with("User", of_domain("500", "Administrator"))
        .with("Groups", groups)
        .into()
}

fn well_known_identity(class: &Class, text: &str) -> Value {
    let is_sid = class.name == SID.name;
    let group = GROUPS.iter().find(|(sid, name)| *sid == text || is_called(name, text));
    let translated = group.map(|(sid, name)| if is_sid { *name } else { *sid }.to_owned());
    native(Reference { is_sid, text: text.into(), translated })
}

/// The domain of a name may be left out.
fn is_called(full: &str, given: &str) -> bool {
    same_name(full, given) || full.split_once('\\').is_some_and(|(_, name)| same_name(name, given))
}

fn translate(call: &mut Call<'_>) -> Outcome {
    let (own, is_sid) = (call.own::<Reference>()?, !call.text(0).to_lowercase().contains("ntaccount"));
    match &own.translated {
        _ if is_sid == own.is_sid => Ok(call.this.clone()),
        Some(text) => {
            Ok(native(Reference { is_sid, text: text.clone(), translated: Some(own.text.clone()) }))
        }
        None => Err(ErrorRecord::gap("NotModelled", format!("The lab cannot translate {own}."))
            .hint("It translates only built-in groups and what [WindowsIdentity]::GetCurrent() returns.")
            .ending(Ends::Statement)),
    }
}

fn principal(identity: Value) -> Value {
    Object::new(PRINCIPAL.name).with("Identity", identity).into()
}

fn is_in_role(call: &mut Call<'_>) -> Outcome {
    let given = call.read(0)?;
    let role = ROLE.words.iter().find(|(word, _)| same_name(word, &given)).map(|(_, number)| *number);
    let wanted = role.or(to_int(&call.arg(0))).map_or(given, |number| format!("S-1-5-32-{number}"));
    let groups = call.this.member("Identity").member("Groups").into_items();
    let mut groups = groups.iter().filter_map(Value::native::<Reference>);
    let is_it = |group: &Reference| group.translated.as_ref().is_some_and(|name| is_called(name, &wanted));
    Ok(groups.any(|group| group.text == wanted || is_it(group)).into())
}
