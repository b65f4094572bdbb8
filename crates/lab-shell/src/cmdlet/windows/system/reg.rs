//! `reg.exe`, as calls of the cmdlets for the registry (facts: powershell §7).

use super::arguments::{ARGUMENTS, not_modelled};
use super::program::exit_code;
use crate::cmdlet::invocation::block_output;
use crate::cmdlet::prelude::*;

pub(super) const REG: Cmdlet = Cmdlet {
    name: "reg.exe",
    aliases: &["reg"],
    synopsis: "Adds, queries and deletes keys and values in the registry of the computer where it runs.",
    notes: &[
        "reg query infers a value's type from its data. A small REG_QWORD appears as REG_DWORD, and a REG_EXPAND_SZ without % appears as REG_SZ.",
    ],
    signature: &[Param { kind: Kind::List(&Kind::Written), ..ARGUMENTS }],
    changes: true,
    examples: &[Example {
        script: "reg add HKLM\\SOFTWARE\\Patching /v Step /t REG_DWORD /d 2 /f\n(Get-ItemProperty HKLM:\\SOFTWARE\\Patching).Step",
        output: "The operation completed successfully.\n2",
    }],
    run: Run::Waits(|run| {
        Box::pin(async {
            let result = reg(run).await;
            exit_code(run, result)
        })
    }),
    ..PROGRAM
};

const HIVES: [(&str, &str); 2] = [("HKLM", "HKEY_LOCAL_MACHINE"), ("HKCU", "HKEY_CURRENT_USER")];
const DEFAULT: &str = "(default)";

// These get the key as `$a`, and the name of a value as `$b`. They yield nothing if they fail.
const ADD: &str = r"$value = @{ LiteralPath = $a; Name = $b; Value = $c; Type = $d; Force = $e }
try { PS\New-ItemProperty @value } catch [Management.Automation.ItemNotFoundException] { $null = PS\New-Item $a -Force; PS\New-ItemProperty @value } catch { }";
const DELETE: &str = r"try { if ($b) { PS\Remove-ItemProperty -LiteralPath $a -Name $b } else { PS\Remove-Item -LiteralPath $a -Recurse }; 1 } catch { }";
const QUERY: &str = r"try { if ($b) { PS\Get-ItemProperty -LiteralPath $a -Name $b } else { PS\Get-ItemProperty -LiteralPath $a; PS\Get-ChildItem -LiteralPath $a -Name } } catch { }";

#[derive(Default)]
struct Line {
    /// As the cmdlets write it, and in full.
    key: [String; 2],
    name: Option<String>,
    kind: Option<String>,
    data: String,
    is_forced: bool,
}

fn unsupported_error(what: &str) -> ErrorRecord {
    let hint = "It supports add, query and delete below HKLM and HKCU, with /v, /ve, /t, /d and /f.";
    not_modelled(format!("The lab's reg.exe cannot do this: {what}."), hint)
}

fn parse_command_line(mut words: std::vec::IntoIter<String>) -> Result<Line, ErrorRecord> {
    let key = words.next().ok_or_else(|| unsupported_error("run without a key"))?;
    let (hive, rest) = key.split_at(key.find('\\').unwrap_or(key.len()));
    let known = HIVES.iter().find(|(short, long)| same_name(short, hive) || same_name(long, hive));
    let ((short, long), rest) = (known.ok_or_else(|| unsupported_error(&key))?, rest.trim_end_matches('\\'));
    let mut line = Line { key: [format!("{short}:{rest}"), format!("{long}{rest}")], ..Line::default() };
    while let Some(word) = words.next() {
        match word.to_lowercase().as_str() {
            "/v" => {
                line.name = Some(
                    words
                        .next()
                        .filter(|it| !it.is_empty())
                        .ok_or_else(|| unsupported_error("/v without a name"))?,
                )
            }
            "/ve" => line.name = Some(DEFAULT.into()),
            "/t" => line.kind = Some(words.next().ok_or_else(|| unsupported_error("/t without a type"))?),
            "/d" => line.data = words.next().unwrap_or_default(),
            "/f" => line.is_forced = true,
            "/reg:64" => (),
            _ => return Err(unsupported_error(&word)),
        }
    }
    Ok(line)
}

/// What reaches a program of any other quotes depends on the version of PowerShell.
fn strip_quotes(word: String) -> Result<String, ErrorRecord> {
    let inner = word.strip_prefix('"').and_then(|it| it.strip_suffix('"')).unwrap_or(&word);
    if inner.contains('"') {
        Err(unsupported_error(&format!("read the quotes in {word}")))
    } else {
        Ok(inner.to_owned())
    }
}

async fn reg(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let mut words =
        run.texts("Arguments").into_iter().map(strip_quotes).collect::<Result<Vec<_>, _>>()?.into_iter();
    let (verb, line) = (words.next().unwrap_or_default().to_lowercase(), parse_command_line(words)?);
    let mut args = vec![line.key[0].as_str().into(), line.name.clone().into()];
    let script = match verb.as_str() {
        "query" if !line.is_forced && line.kind.is_none() => QUERY,
        "delete" if line.is_forced => DELETE,
        "add" => {
            args[1] = line.name.as_deref().unwrap_or(DEFAULT).into();
            args.extend(typed_data(&line)?);
            args.push(line.is_forced.into());
            ADD
        }
        _ => return Err(unsupported_error(&run.texts("Arguments").join(" "))),
    };
    if verb != "query" && !run.should_process(&line.key[1]) {
        return Ok(());
    }
    let results = block_output(run.run_as_method(script, &args).await.map(Value::into_items))?;
    match results.split_first().filter(|(first, _)| !first.is_null()) {
        Some((values, keys)) if verb == "query" => return show(run, &line, values, keys),
        Some(_) => run.emit("The operation completed successfully."),
        None if verb == "add" => return Err(unsupported_error("ask whether to overwrite a value")),
        None => {
            let message = "The system was unable to find the specified registry key or value.";
            return Err(ErrorRecord::refusal(Category::ObjectNotFound, "NativeCommandError", message));
        }
    }
    Ok(())
}

/// The data, and its kind as the cmdlets call it.
fn typed_data(line: &Line) -> Result<[Value; 2], ErrorRecord> {
    let (kind, data) = (line.kind.as_deref().unwrap_or("REG_SZ").to_uppercase(), line.data.as_str());
    let number = match data.to_lowercase().strip_prefix("0x") {
        Some(digits) => i64::from_str_radix(digits, 16),
        None => data.parse(),
    };
    Ok(match (kind.as_str(), number) {
        ("REG_SZ" | "REG_EXPAND_SZ", _) => [data.into(), "String".into()],
        ("REG_MULTI_SZ", _) => [Vec::from_iter(data.split(r"\0")).into(), "MultiString".into()],
        // The console keeps only the number, and as a QWord one above 2³¹ stays positive.
        ("REG_DWORD", Ok(number @ 0..=0xffff_ffff)) | ("REG_QWORD", Ok(number)) => {
            [number.into(), "QWord".into()]
        }
        _ => return Err(unsupported_error(&format!("{kind} '{data}'"))),
    })
}

fn show(run: &mut Invocation<'_>, line: &Line, values: &Value, keys: &[Value]) -> Result<(), ErrorRecord> {
    let mut values =
        if let Value::Object(key) = values { key.borrow().properties().to_vec() } else { Vec::new() };
    values.retain(|it| it.name != "PSChildName");
    run.emit("");
    if !values.is_empty() {
        run.emit(line.key[1].as_str());
        for value in &values {
            let (kind, data) = type_and_data(&value.value)
                .ok_or_else(|| unsupported_error(&format!("determine the type of {}", value.name)))?;
            run.emit(format!("    {}    {kind}    {data}", value.name.replace(DEFAULT, "(Default)")));
        }
        run.emit("");
    }
    keys.iter().for_each(|key| run.emit(format!(r"{}\{key}", line.key[1])));
    Ok(())
}

/// The console keeps no kinds, so they are told from the data. A text with `%` may be of either kind.
fn type_and_data(value: &Value) -> Option<(&'static str, String)> {
    Some(match value {
        Value::Int(number @ -0x8000_0000..=0xffff_ffff) => {
            ("REG_DWORD", format!("{:#x}", number & 0xffff_ffff))
        }
        Value::Int(number) => ("REG_QWORD", format!("{number:#x}")),
        Value::Str(text) if !text.contains('%') => ("REG_SZ", text.to_string()),
        Value::List(list) => {
            let items = &list.borrow().items;
            ("REG_MULTI_SZ", items.iter().map(Value::as_str).collect::<Option<Vec<_>>>()?.join(r"\0"))
        }
        _ => return None,
    })
}
