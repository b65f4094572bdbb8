//! `[enum]`, casts to enumerations, and the enumerations that belong to no class.

use super::cast::{failed, impossible, invalid};
use super::types::Kind;
use super::{Call, Class, Outcome, Type, failure, lists, method};
use crate::error::ErrorRecord;
use crate::value::number::to_int;
use crate::value::{Enumeration, Value, Words, same_name, short_text};

pub(super) static ENUM: Class = Class {
    properties: &[("value__", |value| to_int(value).map(Value::Int))],
    methods: &[method("HasFlag", 1, 1, |c| {
        let flags = to_int(&c.owner().cast(&c.arg(0), c.meter)?).unwrap_or(0);
        Ok((to_int(c.this).unwrap_or(0) & flags == flags).into())
    })],
    statics: &[
        method("GetName", 2, 2, name),
        method("GetNames", 1, 1, names),
        method("GetUnderlyingType", 1, 1, |_| Ok(Value::Type(Type::known("int")))),
        method("GetValues", 1, 1, values),
        method("IsDefined", 2, 2, is_defined),
        method("Parse", 2, 3, parse),
        method("ToObject", 2, 2, |c| Ok(subject(c)?.0.value(c.int(1)?))),
        method("TryParse", 2, 4, |c| {
            let found = parse(c).ok();
            c.set_out_argument(found, c.owner().blank())
        }),
    ],
    ..Class::new("System.Enum")
};

/// The enumeration that a call is about, which is its first argument or its owner, and the argument after that.
fn subject(call: &Call<'_>) -> Outcome<(Enumeration, Value)> {
    let is_given = call.owner().is(&ENUM) || matches!(call.arg(0), Value::Type(_));
    let of = if is_given { Type::meant_by(&call.arg(0))? } else { call.owner() };
    match of.0 {
        Kind::Enum(words) => Ok((words, call.arg(is_given.into()))),
        _ => {
            Err(call
                .throws("System.ArgumentException", "Type provided must be an Enum. (Parameter 'enumType')"))
        }
    }
}

pub(super) fn name(call: &mut Call<'_>) -> Outcome {
    let (words, value) = subject(call)?;
    Ok(to_int(&value).and_then(|number| words.word(number)).into())
}

pub(super) fn names(call: &mut Call<'_>) -> Outcome {
    let (words, _) = subject(call)?;
    call.meter.charge(words.words().count() as u64)?;
    Ok(lists::typed(Type::known("string[]"), words.words().map(|(word, _)| word.into()).collect()))
}

pub(super) fn values(call: &mut Call<'_>) -> Outcome {
    let (words, _) = subject(call)?;
    call.meter.charge(words.words().count() as u64)?;
    let values = words.words().map(|(_, number)| words.value(number)).collect();
    Ok(lists::typed(Type(Kind::Enum(words)).array(), values))
}

pub(super) fn is_defined(call: &mut Call<'_>) -> Outcome {
    let (words, value) = subject(call)?;
    let is_meant =
        |(word, number)| value.as_str().map_or_else(|| to_int(&value) == Some(number), |text| text == word);
    Ok(words.words().any(is_meant).into())
}

fn parse(call: &mut Call<'_>) -> Outcome {
    let (words, value) = subject(call)?;
    let text = value.to_string();
    let ignores_case = call.args.iter().any(|arg| matches!(arg, Value::Bool(true)));
    let is_exact = |part: &str| part.parse::<i64>().is_ok() || words.words().any(|(word, _)| word == part);
    match words.parse(&text).filter(|_| ignores_case || text.split(',').map(str::trim).all(is_exact)) {
        Some(number) => Ok(words.value(number)),
        None => {
            Err(call.throws("System.ArgumentException", format!("Requested value '{text}' was not found.")))
        }
    }
}

pub(super) fn cast(words: &Enumeration, value: &Value) -> Outcome {
    let number =
        match value {
            Value::Word(word) if word.enumeration() == words.name() => word.number(),
            Value::Null => return Err(undefined_value_error("nullToEnumInvalidCast", words, "null")),
            Value::Str(text) if text.trim().parse::<i64>().is_err() => parse_member_name(words, text)?,
            Value::List(list) => list.borrow().items.iter().try_fold(0, |all, item| {
                parse_member_name(words, &short_text(item)).map(|bits| all | bits)
            })?,
            _ => {
                let number = to_int(value).ok_or_else(|| impossible(value, words.name()))?;
                let stray_bits = words.words().fold(number, |rest, (_, bits)| rest & !bits);
                if words.word(number).is_none() && !(words.is_flags() && stray_bits == 0) {
                    return Err(undefined_value_error(
                        "UndefinedIntegerToEnum",
                        words,
                        &format!("value \"{value}\""),
                    ));
                }
                number
            }
        };
    Ok(words.value(number))
}

/// A unique prefix of a name is enough.
fn parse_member_name(words: &Enumeration, text: &str) -> Outcome<i64> {
    let mut begun =
        words.words().filter(|(word, _)| word.get(..text.len()).is_some_and(|start| same_name(start, text)));
    words
        .parse(text)
        .or_else(|| begun.next().filter(|_| begun.next().is_none()).map(|(_, number)| number))
        .ok_or_else(|| {
            let why = format!(
                "Unable to match the identifier name {text} to a valid enumerator name. Specify one of the \
             following enumerator names and try again:\n{}",
                join_names(words, ", ")
            );
            let id = "SubstringDisambiguationEnumParseThrewAnException";
            failed(id, &text.into(), words.name(), failure(super::RUNTIME, why))
        })
}

fn join_names(words: &Enumeration, between: &str) -> String {
    words.words().map(|(word, _)| word).collect::<Vec<_>>().join(between)
}

fn undefined_value_error(id: &'static str, words: &Enumeration, what: &str) -> ErrorRecord {
    let message = format!(
        "Cannot convert {what} to type \"{}\" due to enumeration values that are not valid. Specify one of \
         the following enumeration values and try again. The possible enumeration values are \"{}\".",
        words.name(),
        join_names(words, ",")
    );
    invalid(id, message, None)
}

pub(super) static MIDPOINT_ROUNDING: Words = Words {
    name: "System.MidpointRounding",
    words: &[
        ("ToEven", 0),
        ("AwayFromZero", 1),
        ("ToZero", 2),
        ("ToNegativeInfinity", 3),
        ("ToPositiveInfinity", 4),
    ],
};

pub(super) static ALL: &[&Words] = &[
    &MIDPOINT_ROUNDING,
    &Words {
        name: "System.ConsoleColor",
        words: &[
            ("Black", 0),
            ("DarkBlue", 1),
            ("DarkGreen", 2),
            ("DarkCyan", 3),
            ("DarkRed", 4),
            ("DarkMagenta", 5),
            ("DarkYellow", 6),
            ("Gray", 7),
            ("DarkGray", 8),
            ("Blue", 9),
            ("Green", 10),
            ("Cyan", 11),
            ("Red", 12),
            ("Magenta", 13),
            ("Yellow", 14),
            ("White", 15),
        ],
    },
    &ACTION_PREFERENCE,
    &CONFIRM_IMPACT,
    &super::identity::ROLE,
    &Words { name: "System.Threading.ApartmentState", words: &[("STA", 0), ("MTA", 1), ("Unknown", 2)] },
    &Words {
        name: "System.Environment+SpecialFolder",
        words: &[
            ("Desktop", 0),
            ("MyDocuments", 5),
            ("DesktopDirectory", 16),
            ("ApplicationData", 26),
            ("LocalApplicationData", 28),
            ("CommonApplicationData", 35),
            ("Windows", 36),
            ("System", 37),
            ("ProgramFiles", 38),
            ("UserProfile", 40),
        ],
    },
    &Words { name: "System.IO.SearchOption", words: &[("TopDirectoryOnly", 0), ("AllDirectories", 1)] },
    &Words {
        name: "System.EnvironmentVariableTarget",
        words: &[("Process", 0), ("User", 1), ("Machine", 2)],
    },
    &Words {
        name: "System.Diagnostics.EventLogEntryType",
        words: &[("Error", 1), ("Warning", 2), ("Information", 4), ("SuccessAudit", 8), ("FailureAudit", 16)],
    },
    &Words { name: "System.Net.Mail.MailPriority", words: &[("Normal", 0), ("Low", 1), ("High", 2)] },
    &Words { name: "System.Net.Mail.SmtpDeliveryMethod", words: &[("Network", 0)] },
    &Words { name: "System.Net.NetworkInformation.IPStatus", words: &[("Success", 0), ("TimedOut", 11010)] },
    &Words {
        name: "System.Net.SecurityProtocolType",
        words: &[
            ("SystemDefault", 0),
            ("Ssl3", 48),
            ("Tls", 192),
            ("Tls11", 768),
            ("Tls12", 3072),
            ("Tls13", 12288),
        ],
    },
    &Words {
        name: "Microsoft.Win32.RegistryValueKind",
        words: &[
            ("String", 1),
            ("ExpandString", 2),
            ("Binary", 3),
            ("DWord", 4),
            ("MultiString", 7),
            ("QWord", 11),
        ],
    },
    &crate::cmdlet::jobs::JOB_STATE,
    &Words {
        name: "System.Management.Automation.WhereOperatorSelectionMode",
        words: &[("Default", 0), ("First", 1), ("Last", 2), ("SkipUntil", 3), ("Until", 4), ("Split", 5)],
    },
    &Words {
        name: "System.Management.Automation.ErrorCategory",
        words: &[
            ("NotSpecified", 0),
            ("OpenError", 1),
            ("CloseError", 2),
            ("DeviceError", 3),
            ("DeadlockDetected", 4),
            ("InvalidArgument", 5),
            ("InvalidData", 6),
            ("InvalidOperation", 7),
            ("InvalidResult", 8),
            ("InvalidType", 9),
            ("MetadataError", 10),
            ("NotImplemented", 11),
            ("NotInstalled", 12),
            ("ObjectNotFound", 13),
            ("OperationStopped", 14),
            ("OperationTimeout", 15),
            ("SyntaxError", 16),
            ("ParserError", 17),
            ("PermissionDenied", 18),
            ("ResourceBusy", 19),
            ("ResourceExists", 20),
            ("ResourceUnavailable", 21),
            ("ReadError", 22),
            ("WriteError", 23),
            ("FromStdErr", 24),
            ("SecurityError", 25),
            ("ProtocolError", 26),
            ("ConnectionError", 27),
            ("AuthenticationError", 28),
            ("LimitsExceeded", 29),
            ("QuotaExceeded", 30),
            ("NotEnabled", 31),
        ],
    },
    &Words {
        name: "System.IO.FileAttributes",
        words: &[
            ("None", 0),
            ("ReadOnly", 1),
            ("Hidden", 2),
            ("System", 4),
            ("Directory", 16),
            ("Archive", 32),
            ("Device", 64),
            ("Normal", 128),
            ("Temporary", 256),
            ("SparseFile", 512),
            ("ReparsePoint", 1024),
            ("Compressed", 2048),
            ("Offline", 4096),
            ("NotContentIndexed", 8192),
            ("Encrypted", 16384),
            ("IntegrityStream", 32768),
            ("NoScrubData", 131072),
        ],
    },
    &Words { name: "System.IO.FileAccess", words: &[("Read", 1), ("Write", 2), ("ReadWrite", 3)] },
    &Words {
        name: "System.ServiceProcess.ServiceControllerStatus",
        words: &[
            ("Stopped", 1),
            ("StartPending", 2),
            ("StopPending", 3),
            ("Running", 4),
            ("ContinuePending", 5),
            ("PausePending", 6),
            ("Paused", 7),
        ],
    },
    &Words {
        name: "System.Globalization.NumberStyles",
        words: &[
            ("None", 0),
            ("Integer", 7),
            ("AllowDecimalPoint", 32),
            ("AllowThousands", 64),
            ("Number", 111),
            ("Float", 167),
            ("Any", 511),
            ("AllowHexSpecifier", 512),
            ("HexNumber", 515),
        ],
    },
];

pub(crate) static ACTION_PREFERENCE: Words = Words {
    name: "System.Management.Automation.ActionPreference",
    words: &[
        ("SilentlyContinue", 0),
        ("Stop", 1),
        ("Continue", 2),
        ("Inquire", 3),
        ("Ignore", 4),
        ("Suspend", 5),
        ("Break", 6),
    ],
};

pub(crate) static CONFIRM_IMPACT: Words = Words {
    name: "System.Management.Automation.ConfirmImpact",
    words: &[("None", 0), ("Low", 1), ("Medium", 2), ("High", 3)],
};
