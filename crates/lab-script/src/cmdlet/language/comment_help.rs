//! The help that a function or a script file carries in a comment.

use std::fmt;
use std::rc::Rc;

use crate::cmdlet::prelude::*;
use crate::dotnet::{Class, Native};
use crate::parse::ScriptBlock;

static CLASS: Class = Class {
    properties: &[
        ("Name", |help| section(help, "NAME")),
        ("Synopsis", |help| section(help, "SYNOPSIS")),
        ("Description", |help| Some(Object::custom().with("Text", section(help, "DESCRIPTION")?).into())),
    ],
    ..Class::new("MamlCommandHelpInfo")
};

/// Headings with their texts.
#[derive(Debug)]
struct Help(Vec<(String, String)>);

pub(super) fn syntax(name: &str, code: &crate::eval::Code) -> String {
    code.block.params.iter().fold(name.to_owned(), |line, param| line + " [-" + &param.variable.name + "]")
}

/// The help of the function or file of this name, if there is one.
pub(super) fn find(run: &mut Invocation<'_>, name: &str) -> Result<Option<Value>, ErrorRecord> {
    let code = match run.machine.frame.scope.function(name) {
        Some(code) => code,
        None if name.to_ascii_lowercase().ends_with(".ps1") => {
            let file = run.machine.find_script(name)?;
            let text = run.files().read(file.as_deref().unwrap_or(name))?;
            run.machine.compile(&text)?
        }
        None => return Ok(None),
    };
    run.charge(code.block.source.len() / 4)?;
    let mut all = vec![("NAME".to_owned(), name.to_owned()), ("SYNTAX".to_owned(), syntax(name, &code))];
    all.extend(
        comments(&code.block)
            .into_iter()
            .flatten()
            .map(sections)
            .find(|found| !found.is_empty())
            .unwrap_or_default(),
    );
    let only = run
        .text("Parameter")
        .map(|name| format!("PARAMETER {name}"))
        .or_else(|| run.flag("Examples").then(|| "EXAMPLE".to_owned()));
    all.retain(|(heading, _)| only.as_ref().is_none_or(|only| only.eq_ignore_ascii_case(heading)));
    Ok(Some(Value::Native(Rc::new(Help(all)))))
}

/// The text under `.PARAMETER name`, on one line.
pub(crate) fn parameter_help(block: &ScriptBlock, name: &str) -> Option<String> {
    let wanted = format!("PARAMETER {name}");
    let mut all = comments(block).into_iter().flatten().flat_map(sections);
    all.find(|(heading, _)| heading.eq_ignore_ascii_case(&wanted))
        .map(|(_, text)| text.trim().replace('\n', " "))
}

/// Help stands just before the function, or at the start or the end of its body.
fn comments(block: &ScriptBlock) -> [Option<&str>; 3] {
    fn last(text: &str) -> Option<&str> {
        Some(text.trim_end().strip_suffix("#>")?.rsplit_once("<#")?.1)
    }
    let first = block.text.split_once("<#").and_then(|(_, rest)| rest.split("#>").next());
    [block.source.get(..block.declared_at).and_then(last), first, last(&block.text)]
}

fn sections(comment: &str) -> Vec<(String, String)> {
    let mut found: Vec<(String, String)> = Vec::new();
    for line in comment.lines().map(str::trim) {
        match (line.strip_prefix('.').filter(|rest| rest.starts_with(char::is_alphabetic)), found.last_mut())
        {
            (Some(heading), _) => {
                let (keyword, name) = heading.split_at(heading.find(' ').unwrap_or(heading.len()));
                found.push((keyword.to_uppercase() + name, String::new()));
            }
            (None, Some((_, text))) => text.extend([line, "\n"]),
            (None, None) => (),
        }
    }
    found
}

fn section(help: &Value, wanted: &str) -> Option<Value> {
    help.native::<Help>()?.0.iter().find(|(heading, _)| heading == wanted).map(|(_, text)| text.trim().into())
}

impl Native for Help {
    fn class(&self) -> &'static Class {
        &CLASS
    }
}

impl fmt::Display for Help {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let parts = self
            .0
            .iter()
            .map(|(heading, text)| format!("{heading}\n    {}", text.trim().replace('\n', "\n    ")));
        f.write_str(&parts.collect::<Vec<_>>().join("\n\n"))
    }
}
