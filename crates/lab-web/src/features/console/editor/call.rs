//! The console line that calls a script with the values of its form.

use lab_shell::ScriptParameter;
use lab_shell::help::quoted;

const NUMBER_TYPES: &str = "byte int int16 int32 int64 long uint16 uint32 uint64 single float double decimal";

/// How a parameter is asked for.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Control {
    Switch,
    Truth,
    Choice,
    Number,
    Text,
    List,
    /// A hashtable or a script block, written in PowerShell.
    Code,
    /// The console asks for it, so that it stands in no line.
    Secret,
}

impl Control {
    pub(super) fn of(parameter: &ScriptParameter) -> Control {
        let of = type_of(parameter);
        let is_password = parameter.name.to_lowercase().ends_with("password");
        match of.as_str() {
            _ if parameter.is_switch => Control::Switch,
            "bool" | "boolean" => Control::Truth,
            "securestring" | "pscredential" => Control::Secret,
            "" | "string" if is_password => Control::Secret,
            "hashtable" | "scriptblock" => Control::Code,
            _ if of.ends_with("[]") || of == "array" => Control::List,
            _ if !parameter.choices.is_empty() => Control::Choice,
            _ if NUMBER_TYPES.split(' ').any(|name| name == of) => Control::Number,
            _ => Control::Text,
        }
    }
}

/// The line that runs a script in the current folder. An empty value leaves its parameter out.
pub(super) fn line(script: &str, parameters: &[ScriptParameter], values: &[String]) -> String {
    let given = parameters.iter().zip(values).filter(|(_, value)| !value.trim().is_empty());
    let path = path(script);
    let call = if path.starts_with('.') { path } else { format!("& {path}") };
    given.fold(call, |line, (parameter, value)| {
        format!("{line} -{}{}", parameter.name, format_argument(parameter, value.trim()))
    })
}

/// The path of a script in the current folder, as a word of a command.
pub(super) fn path(script: &str) -> String {
    let path = format!(r".\{script}");
    if script.chars().all(|letter| letter.is_alphanumeric() || "._-".contains(letter)) {
        path
    } else {
        quoted(&path)
    }
}

/// What follows the name of the parameter.
fn format_argument(parameter: &ScriptParameter, value: &str) -> String {
    let of = type_of(parameter);
    let item = |text: &str| match split_quoted(text) {
        Some((inside, "")) => quoted(&inside),
        _ if !of.starts_with("string") && is_literal(text) => text.to_owned(),
        _ => quoted(text),
    };
    let list = || split_list(value).into_iter().map(item).collect::<Vec<_>>().join(", ");
    let is_list =
        !value.contains([' ', '=']) || split_list(value).into_iter().all(|it| split_quoted(it).is_some());
    let name = quoted(&parameter.name);
    let word = match Control::of(parameter) {
        Control::Switch if value == "$true" => return String::new(),
        Control::Switch => return format!(":{value}"),
        Control::Secret if of == "pscredential" => "(Get-Credential)".to_owned(),
        Control::Secret if of == "securestring" => format!("(Read-Host {name} -AsSecureString)"),
        Control::Secret => {
            format!("([Net.NetworkCredential]::new('', (Read-Host {name} -AsSecureString)).Password)")
        }
        Control::Code => format!("({value})"),
        Control::List => list(),
        // Without a type, a sentence or a name such as `OU=Hosts,DC=lab` stays whole.
        Control::Text if of.is_empty() && is_list => list(),
        Control::Truth | Control::Choice | Control::Number | Control::Text => item(value),
    };
    format!(" {word}")
}

/// Divides a list at the commas that are not inside a quoted item.
fn split_list(mut list: &str) -> Vec<&str> {
    let mut items = Vec::new();
    loop {
        list = list.trim_start();
        let quoted_bytes = split_quoted(list).map_or(0, |(_, rest)| list.len() - rest.len());
        let Some(comma) = list[quoted_bytes..].find(',').map(|at| quoted_bytes + at) else {
            items.push(list);
            return items;
        };
        items.push(list[..comma].trim_end());
        list = &list[comma + 1..];
    }
}

/// The content of the quotes with which a text begins, and what follows them. As in PowerShell, curly quotes count,
/// and a doubled quote stands for one.
fn split_quoted(text: &str) -> Option<(String, &str)> {
    let quotes = ["'‘’", "\"“”„"].into_iter().find(|quotes| text.starts_with(|it| quotes.contains(it)))?;
    let (mut inside, mut letters) = (String::new(), text.char_indices().skip(1).peekable());
    loop {
        let (at, letter) = letters.next()?;
        if quotes.contains(letter) && letters.next_if(|(_, next)| quotes.contains(*next)).is_none() {
            return Some((inside, &text[at + letter.len_utf8()..]));
        }
        inside.push(letter);
    }
}

/// In lower case, without its namespace; empty if it has none.
fn type_of(parameter: &ScriptParameter) -> String {
    parameter.type_name.as_deref().and_then(|name| name.rsplit('.').next()).unwrap_or_default().to_lowercase()
}

/// Whether the text is a Boolean or a number, such as `4GB`.
fn is_literal(text: &str) -> bool {
    let lower = text.to_lowercase();
    let number =
        ["kb", "mb", "gb", "tb", "pb"].iter().find_map(|unit| lower.strip_suffix(unit)).unwrap_or(&lower);
    let is_number = number.ends_with(|c: char| c.is_ascii_digit()) && number.parse::<f64>().is_ok();
    is_number || ["$true", "$false"].contains(&lower.as_str())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(declared: &str, value: &str, expected: &str) {
        let parameters =
            lab_shell::Shell::new().parameters(&format!("param({declared})")).expect("it parses");
        assert_eq!(line("a.ps1", &parameters, &[value.into()]), format!(r".\a.ps1{expected}"));
    }

    #[test]
    fn quotes_around_a_value_are_not_part_of_it() {
        check("[string]$A", "'HV 1'", " -A 'HV 1'");
        check("[string]$A", "“C:\\My $x”", " -A 'C:\\My $x'");
        check("[string]$A", "'it''s'", " -A 'it''s'");
        check("[string]$A", "''", " -A ''");
        check("[string]$A", "'a' or 'b'", " -A '''a'' or ''b'''");
        check("[string[]]$A", "\"a, b\" , 'c',d", " -A 'a, b', 'c', 'd'");
        check("$A", "'HV1', 'HV2'", " -A 'HV1', 'HV2'");
        check("$A", "'007'", " -A '007'");
    }

    #[test]
    fn parameter_values_are_quoted_according_to_their_type() {
        check("[string]$A", "it's $(1); 2", " -A 'it''s $(1); 2'");
        check("[string]$A", "007", " -A '007'");
        check("[string]$A", " ", "");
        check("[System.Int64]$A", "4GB", " -A 4GB");
        check("[int[]]$A", "1, x", " -A 1, 'x'");
        check("$A", "HV1,10.0.0.1", " -A 'HV1', '10.0.0.1'");
        check("$A", "OU=a,DC=b", " -A 'OU=a,DC=b'");
        check("[switch]$A", "$true", " -A");
        check("[switch]$A = $true", "$false", " -A:$false");
        check("[bool]$A", "$false", " -A $false");
        check(
            "$Password",
            "$true",
            " -Password ([Net.NetworkCredential]::new('', (Read-Host 'Password' -AsSecureString)).Password)",
        );
        assert_eq!(line("Jo's list.ps1", &[], &[]), r"& '.\Jo''s list.ps1'");
    }
}
