//! The drives `Env:`, `Function:` and `Variable:`.

use super::Done;
use super::find::is_chosen;
use crate::cmdlet::prelude::*;
use crate::eval::scope::Slot;
use crate::files::path;
use crate::parse::ast::{Key, Prefix};

#[derive(Clone, Copy)]
pub(super) enum Drive {
    Env,
    Function,
    Variable,
}

impl Drive {
    /// The drive that a path is on, unless it is a path of files.
    pub(super) fn of(full: &str) -> Option<Drive> {
        match path::split_drive(full).0?.to_ascii_lowercase().as_str() {
            "env" => Some(Drive::Env),
            "function" => Some(Drive::Function),
            "variable" => Some(Drive::Variable),
            _ => None,
        }
    }

    pub(super) fn matching(
        self,
        run: &mut Invocation<'_>,
        full: &str,
    ) -> Result<Vec<(String, Value)>, ErrorRecord> {
        let (prefix, pattern) =
            path::split_drive(path::split_drive(full).1.trim_start_matches(path::SEPARATORS));
        let scope = run.machine.frame.scope.named(scope_named(prefix));
        let pairs = |slots: Vec<Slot>| {
            slots.into_iter().map(|slot| (slot.name.to_string(), slot.value.unwrap_or_default())).collect()
        };
        let all = match self {
            Drive::Env => run.machine.state.whole_environment(),
            Drive::Function => pairs(scope.functions()),
            Drive::Variable => pairs(scope.variables()),
        };
        run.charge(4 * all.len())?;
        let mut found = Vec::new();
        for (name, value) in all {
            if pattern.is_empty() || like(&name, pattern, Case::Ignored, run.meter())? {
                found.push((name, value));
            }
        }
        let is_missing = found.is_empty() && !pattern.is_empty() && !pattern.contains(['*', '?']);
        match self {
            Drive::Env if is_missing && !run.cmdlet.changes => {
                run.machine.check_environment(pattern, run.span())
            }
            Drive::Variable if is_missing && crate::eval::gaps::is_on_windows(pattern) => {
                run.gap(format!("The lab does not model {full}."), "On Windows, it exists.");
            }
            _ => (),
        }
        Ok(found)
    }

    fn existing(self, run: &mut Invocation<'_>, full: &str) -> Result<Vec<(String, Value)>, ErrorRecord> {
        let found = self.matching(run, full)?;
        if found.is_empty() && !full.contains(['*', '?']) && !full.ends_with(path::SEPARATORS) {
            let message = format!("Cannot find path '{full}' because it does not exist.");
            return Err(ErrorRecord::refusal(Category::ObjectNotFound, "PathNotFound", message)
                .exception("System.Management.Automation.ItemNotFoundException"));
        }
        let mut chosen = Vec::new();
        for item in found {
            chosen.extend(is_chosen(run, &item.0)?.then_some(item));
        }
        Ok(chosen)
    }

    /// Of a list, PowerShell reads only the first item.
    pub(super) fn read(self, run: &mut Invocation<'_>, full: &str) -> Done {
        for (_, value) in self.existing(run, full)? {
            value.into_items().into_iter().take(1).for_each(|first| run.emit(first));
        }
        Ok(())
    }

    pub(super) fn list(self, run: &mut Invocation<'_>, full: &str) -> Done {
        if ["Filter", "Include", "Exclude"].iter().any(|it| run.takes(it) && run.value(it).is_some()) {
            run.gap("On this drive PowerShell may not filter as the lab does.", "Use Where-Object.");
        }
        for (name, value) in self.existing(run, full)? {
            if run.takes("Name") && run.flag("Name") {
                run.emit(name);
                continue;
            }
            // The next cmdlet of a pipeline finds the item by this path.
            let item = Object::custom().with_hidden("LiteralPath", path::join(path::root(full), &name));
            let item = item.with_hidden("Key", name.as_str()).with("Name", name);
            run.emit(match self {
                Drive::Function => {
                    item.with_hidden("Definition", value.to_string()).with("ScriptBlock", value)
                }
                Drive::Env | Drive::Variable => item.with("Value", value),
            });
        }
        Ok(())
    }

    pub(super) fn remove(self, run: &mut Invocation<'_>, full: &str) -> Done {
        let scope = run.machine.frame.scope.clone();
        for (name, _) in self.existing(run, full)? {
            if !run.should_do("Remove Item", &format!("Item: {name}")) {
                continue;
            }
            match self {
                Drive::Env => run.machine.state.set_environment(&name, &Value::Null),
                Drive::Function => scope.remove_function(&name),
                Drive::Variable => {
                    let key = Key::of(&name);
                    let owner = scope
                        .owner(key)
                        .filter(|owner| owner.local(key, |slot| slot.is_constant) == Some(false));
                    let refused = || {
                        crate::eval::invalid(
                            "VariableNotRemovable",
                            format!("The variable {name} is constant or read-only."),
                        )
                    };
                    owner.ok_or_else(refused)?.remove(&name);
                }
            }
        }
        Ok(())
    }
}

pub(super) fn scope_named(prefix: Option<&str>) -> Option<Prefix> {
    match prefix.map(str::to_ascii_lowercase).as_deref() {
        Some("global") => Some(Prefix::Global),
        Some("script") => Some(Prefix::Script),
        _ => None,
    }
}
