//! Passwords and credentials. The lab checks no password, so it only carries them.

use super::{Call, Class, computed, method};
use crate::error::ErrorRecord;
use crate::value::{Object, Value};

pub(super) static ALL: &[&Class] = &[&CREDENTIAL, &MARSHAL, &SECURE_STRING];

/// The text of a SecureString. No property shows it.
struct Secret(String);

static CREDENTIAL: Class = Class {
    short: &["pscredential"],
    cast: |given| Some(given.as_str().map_or_else(|| given.clone(), |user| credential(user, ""))),
    methods: &[method("GetNetworkCredential", 0, 0, |c| {
        let name = c.this.member("UserName").to_string();
        let (domain, user) = name.split_once('\\').unwrap_or(("", &name));
        Ok(Object::new("System.Net.NetworkCredential")
            .with("UserName", user)
            .with("Domain", domain)
            .with("Password", plain_text(&c.this.member("Password")))
            .into())
    })],
    statics: &[
        computed("Empty", |_| Ok(Value::Null)),
        method("new", 2, 2, |c| {
            let password = plain_text(&c.arg(1)).ok_or_else(|| c.unfit(1, "System.Security.SecureString"))?;
            Ok(credential(&c.text(0), &password))
        }),
    ],
    ..Class::new("System.Management.Automation.PSCredential")
};

static SECURE_STRING: Class = Class {
    short: &["securestring"],
    methods: &[method("AppendChar", 1, 1, append_char)],
    statics: &[method("new", 0, 0, |_| Ok(secure_string("")))],
    ..Class::new("System.Security.SecureString")
};

/// Scripts read a password back through a pointer. Here the text stands for its own pointer.
static MARSHAL: Class = Class {
    statics: &[
        method("SecureStringToBSTR", 1, 1, |c| {
            plain_text(&c.arg(0)).map(Value::from).ok_or_else(|| c.unfit(0, "System.Security.SecureString"))
        }),
        method("PtrToStringAuto", 1, 1, |c| Ok(c.arg(0))),
        method("PtrToStringBSTR", 1, 1, |c| Ok(c.arg(0))),
        method("ZeroFreeBSTR", 1, 1, |_| Ok(Value::Null)),
    ],
    ..Class::new("System.Runtime.InteropServices.Marshal")
};

pub(crate) fn credential(user: &str, password: &str) -> Value {
    Object::new(CREDENTIAL.name).with("UserName", user).with("Password", secure_string(password)).into()
}

pub(crate) fn secure_string(text: &str) -> Value {
    secret(text.to_owned()).into()
}

fn secret(text: String) -> Object {
    let (name, length) = (SECURE_STRING.name, text.chars().count() as u64);
    Object::new(name).with("Length", length).shown_as(name).live(Secret(text))
}

fn append_char(call: &mut Call<'_>) -> Result<Value, ErrorRecord> {
    let added = (super::text::CHAR.cast)(&call.arg(0)).ok_or_else(|| call.unfit(0, "System.Char"))?;
    let text = plain_text(call.this).unwrap_or_default() + &added.to_string();
    call.meter.text(text.len())?;
    if let Value::Object(object) = call.this {
        *object.borrow_mut() = secret(text);
    }
    Ok(Value::Null)
}

fn plain_text(secure: &Value) -> Option<String> {
    let Value::Object(object) = secure else { return None };
    object.borrow().handle().map(|Secret(text)| text.clone())
}
