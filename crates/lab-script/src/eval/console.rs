//! `$Host` and the keyboard of `[Console]`.

use super::stream::{Message, Stream, handle_of};
use super::{Machine, Stop};
use crate::dotnet::{Class, is_among, method};
use crate::error::ErrorRecord;
use crate::format::DEFAULT_WIDTH;
use crate::value::number::to_int;
use crate::value::{Object, Value, same_name};

/// The handle of `$Host` and its parts.
#[derive(Clone)]
pub(super) struct Console;

pub(crate) static CLASSES: &[&Class] = &[&CHOICE, &SIZE];

static CHOICE: Class = Class {
    cast: |label| {
        Some(if let Value::Object(_) = label { label.clone() } else { choice(label.clone(), "".into()) })
    },
    statics: &[method("new", 1, 2, |c| Ok(choice(c.arg(0), c.text(1).into())))],
    ..Class::new("System.Management.Automation.Host.ChoiceDescription")
};

static SIZE: Class = Class {
    statics: &[method("new", 2, 2, |c| Ok(size(c.int(0)?, c.int(1)?)))],
    ..Class::new("System.Management.Automation.Host.Size")
};

fn choice(label: Value, help: Value) -> Value {
    Object::new(CHOICE.name).with("Label", label).with("HelpMessage", help).into()
}

fn size(width: i64, height: i64) -> Value {
    Object::new(SIZE.name).with("Width", width).with("Height", height).into()
}

/// `$Host`. Scripts may set its title, colours and size, to no effect.
pub(super) fn host(version: Value) -> Value {
    let window = Object::new("System.Management.Automation.Internal.Host.InternalHostRawUserInterface")
        .with("WindowTitle", "Windows PowerShell")
        .with("ForegroundColor", "Gray")
        .with("BackgroundColor", "Black")
        .with("KeyAvailable", false);
    let window = ["BufferSize", "WindowSize", "MaxWindowSize", "MaxPhysicalWindowSize"]
        .into_iter()
        .fold(window, |window, name| window.with(name, size(DEFAULT_WIDTH as i64, 50)));
    let interface = Object::new("System.Management.Automation.Internal.Host.InternalHostUserInterface")
        .with("SupportsVirtualTerminal", false)
        .with("RawUI", window.live(Console));
    Object::new("System.Management.Automation.Internal.Host.InternalHost")
        .with("Name", "ConsoleHost")
        .with("Version", version)
        .with("UI", interface.live(Console))
        .live(Console)
        .into()
}

impl Machine {
    /// Warns a script that sets a colour of the console. It is no gap, because the text stays right.
    pub(super) fn check_colour(&mut self, whole: &Value, name: &str) {
        let is_console = || {
            handle_of::<Console>(whole).is_some()
                || matches!(whole, Value::Type(of) if of.name() == "System.Console")
        };
        if is_among("BackgroundColor ForegroundColor", name) && is_console() {
            let text = "The lab ignores the colours of the console. Use Write-Host -ForegroundColor.";
            self.tree().warn_once(text.into());
        }
    }

    /// A method of `$Host`, of its parts, or of `[Console]`.
    pub(super) async fn console_method(
        &mut self,
        lower: &str,
        args: &[Value],
    ) -> Result<Option<Value>, Stop> {
        let text = args.last().map(Value::to_string).unwrap_or_default();
        self.meter.text(64 + text.len())?;
        match (lower, args) {
            ("readline", []) => return Ok(Some(self.read_line("", false).await?.into())),
            ("readkey", _) => return Ok(Some(key(&self.wait_for_enter("").await?))),
            ("promptforchoice", [caption, message, choices, default]) => {
                for line in [caption, message].map(Value::to_string).iter().filter(|line| !line.is_empty()) {
                    self.transcript.write(line, true);
                }
                return Ok(Some(self.choose(choices, to_int(default).unwrap_or(-1)).await?.into()));
            }
            ("write" | "writeline" | "writeerrorline", _) => self.transcript.write(&text, lower != "write"),
            ("writewarningline", [_]) => {
                self.print(Message { stream: Stream::Warning, text, ends_line: true })
            }
            ("setshouldexit", [code]) => self.status.borrow_mut().exit_code = to_int(code),
            ("flushinputbuffer", []) => (),
            _ => return Ok(None),
        }
        Ok(Some(Value::Null))
    }

    /// Asks until the answer is the key or the label of a choice, and returns its index.
    pub(super) async fn choose(&mut self, choices: &Value, default: i64) -> Result<i64, ErrorRecord> {
        let choices: Vec<_> = choices.clone().into_items().iter().map(key_and_label).collect();
        let default_key = usize::try_from(default).ok().and_then(|at| choices.get(at)).map(|(key, _)| key);
        let mut prompt =
            choices.iter().map(|(key, label)| format!("[{key}] {label}")).collect::<Vec<_>>().join("  ");
        prompt += &default_key.map_or(": ".to_owned(), |key| format!(" (default is \"{key}\"): "));
        loop {
            let answer = self.read_line(&prompt, false).await?;
            let answer = answer.trim();
            match choices.iter().position(|(key, label)| same_name(key, answer) || same_name(label, answer)) {
                Some(at) => return Ok(at as i64),
                None if answer.is_empty() && default_key.is_some() => return Ok(default),
                None => self.meter.charge(64)?,
            }
        }
    }
}

/// `&Yes` has the key Y. A label without `&` is its own key.
fn key_and_label(choice: &Value) -> (String, String) {
    let label = choice.as_str().map_or_else(|| choice.member("Label").to_string(), str::to_owned);
    let key = label.split_once('&').and_then(|(_, rest)| rest.chars().next());
    (key.map_or_else(|| label.clone(), |key| key.to_uppercase().collect()), label.replacen('&', "", 1))
}

/// The console reads whole lines, so the key is the first character of one. The object serves as KeyInfo and as
/// ConsoleKeyInfo.
fn key(line: &str) -> Value {
    let typed = line.chars().next().unwrap_or('\r');
    let name = match typed {
        '\r' => "Enter".to_owned(),
        ' ' => "Spacebar".to_owned(),
        '0'..='9' => format!("D{typed}"),
        _ => typed.to_uppercase().collect(),
    };
    Object::new("System.Management.Automation.Host.KeyInfo")
        .with("VirtualKeyCode", u32::from(typed.to_ascii_uppercase()))
        .with("Character", Value::Char(typed))
        .with("KeyDown", true)
        .with("KeyChar", Value::Char(typed))
        .with("Key", name)
        .into()
}
