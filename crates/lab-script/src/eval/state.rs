//! The state that an interpreter keeps between scripts.

use std::any::Any;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::rc::{Rc, Weak};

use super::members::class::DeclaredClass;
use super::scope::{Scope, Slot};
use crate::cmdlet::Cmdlet;
use crate::dotnet::{ACTION_PREFERENCE, CONFIRM_IMPACT, Type};
use crate::error::{Category, ErrorRecord};
use crate::files::Files;
use crate::files::path::HOME;
use crate::format::DEFAULT_WIDTH;
use crate::host::{Host, NoHost};
use crate::meter::{DEFAULT_STEP_LIMIT, Meter};
use crate::parse::ast::Key;
use crate::suggest::{is_mistyped_command, nearest_command};
use crate::value::{List, Map, Shared, Value, same_name};

const ENVIRONMENT: &[(&str, &str)] = &[
    ("ALLUSERSPROFILE", r"C:\ProgramData"),
    ("APPDATA", r"C:\Users\Administrator\AppData\Roaming"),
    ("CommonProgramFiles", r"C:\Program Files\Common Files"),
    ("ComSpec", r"C:\Windows\system32\cmd.exe"),
    ("HOMEDRIVE", "C:"),
    ("HOMEPATH", r"\Users\Administrator"),
    ("LOCALAPPDATA", r"C:\Users\Administrator\AppData\Local"),
    ("OS", "Windows_NT"),
    (
        "Path",
        r"C:\Windows\system32;C:\Windows;C:\Windows\System32\Wbem;C:\Windows\System32\WindowsPowerShell\v1.0\",
    ),
    ("PATHEXT", ".COM;.EXE;.BAT;.CMD;.VBS;.VBE;.JS;.JSE;.WSF;.WSH;.MSC;.CPL"),
    ("PROCESSOR_ARCHITECTURE", "AMD64"),
    ("ProgramData", r"C:\ProgramData"),
    ("ProgramFiles", r"C:\Program Files"),
    ("ProgramFiles(x86)", r"C:\Program Files (x86)"),
    ("ProgramW6432", r"C:\Program Files"),
    (
        "PSModulePath",
        r"C:\Program Files\WindowsPowerShell\Modules;C:\Windows\system32\WindowsPowerShell\v1.0\Modules",
    ),
    ("PUBLIC", r"C:\Users\Public"),
    ("SystemDrive", "C:"),
    ("SystemRoot", r"C:\Windows"),
    ("TEMP", r"C:\Temp"),
    ("TMP", r"C:\Temp"),
    ("USERNAME", "Administrator"),
    ("USERPROFILE", HOME),
    ("windir", r"C:\Windows"),
];

const VARIABLES: [(&str, &str); 11] = [
    ("ConfirmPreference", "High"),
    ("DebugPreference", "SilentlyContinue"),
    ("ErrorActionPreference", "Continue"),
    ("HOME", HOME),
    ("InformationPreference", "SilentlyContinue"),
    ("ProgressPreference", "Continue"),
    ("PSCulture", "en-US"),
    ("PSScriptRoot", HOME),
    ("PSUICulture", "en-US"),
    ("VerbosePreference", "SilentlyContinue"),
    ("WarningPreference", "Continue"),
];

/// A remote session does not inherit preferences (facts: powershell §3). Those for warnings and information
/// stay, because the caller applies its own to what comes back.
pub(crate) fn reset_preferences(remote: &Scope) {
    let own = VARIABLES.iter().filter(|(name, _)| {
        ["ConfirmPreference", "DebugPreference", "ErrorActionPreference", "VerbosePreference"].contains(name)
    });
    own.for_each(|(name, value)| remote.define(name, (*value).into()));
    remote.define("WhatIfPreference", false.into());
}

pub(crate) struct State {
    pub(crate) host: Box<dyn Host>,
    /// About the property that was just set. Writing it may suspend the script, which an assignment cannot.
    pub(super) host_warning: Option<String>,
    pub(crate) cmdlets: &'static [&'static Cmdlet],
    pub(crate) global: Scope,
    pub(crate) session: SessionState,
    /// `$Error`, newest first.
    pub(super) errors: Shared<List>,
    /// `$?`.
    pub(crate) succeeded: bool,
    pub(crate) width: usize,
    pub(crate) step_limit: u64,
    pub(crate) has_prompts: bool,
    pub(crate) has_colours: bool,
    /// See [`crate::Interpreter::take_use_of_missing_value`].
    pub(crate) has_used_missing_value: bool,
    /// `$Host`, even after a script has assigned to that.
    pub(crate) console: Value,
}

/// The state outside scopes that scripts can change.
#[derive(Clone, Default)]
pub(crate) struct SessionState {
    pub(crate) files: Files,
    /// The warnings that appear only once and have appeared, in lower case.
    pub(crate) given_warnings: BTreeSet<String>,
    /// What scripts have written to the registry: each key's path and values, by computer and path in lower case.
    pub(crate) registry: BTreeMap<String, (String, Map)>,
    /// What scripts have set of `[Net.ServicePointManager]`.
    pub(super) web_settings: Map,
    /// The folders that Push-Location left.
    pub(crate) locations: Vec<String>,
    /// The files of Start-Transcript, the latest last.
    /// With each path, whether it was started on another computer.
    pub(crate) transcripts: Vec<(String, bool)>,
    pub(crate) jobs: Vec<Value>,
    pub(crate) last_job_id: i64,
    processes: i64,
    /// A job has taken simulated time, and the script has not waited for it yet.
    pub(crate) has_unawaited_job: bool,
    /// The execution policies that were set, by scope.
    pub(crate) policies: Map,
    /// The number of mails written so far.
    pub(crate) mails: u32,
    /// From the source to its log.
    pub(crate) event_sources: Map,
    /// The latest remote results that are no objects, each with its `PSComputerName`.
    pub(crate) remote_values: VecDeque<(Value, Value)>,
    /// The texts in any `$args` that were written as names of parameters, and not in quotes.
    pub(crate) parameter_names: Vec<Weak<str>>,
    pub(crate) modules: Vec<Value>,
    pub(crate) random: u64,
    /// From the alias to the command.
    pub(crate) aliases: Map,
    pub(crate) environment: Map,
    /// The variables that were set for a machine or its user, which outlast a remote block.
    pub(super) machine_environment: Map,
    pub(super) namespaces: Vec<Rc<str>>,
    /// Types that scripts have declared or used.
    pub(crate) types: BTreeMap<Key, Type>,
    pub(super) classes: BTreeMap<Key, Rc<DeclaredClass>>,
}

impl SessionState {
    /// Gives the outermost scope of a process its `$PID`, unless it has one. The numbers are arbitrary, as on Windows.
    pub(crate) fn give_process_id(&mut self, scope: &Scope) {
        if scope.local(Key::of("PID"), |_| ()).is_none() {
            self.processes += 1;
            scope.put(Slot { is_read_only: true, ..Slot::new("PID", (4_000 + 4 * self.processes).into()) });
        }
    }
}

impl State {
    /// A placeholder while a running script holds the state.
    pub(super) fn empty() -> State {
        State {
            host: Box::new(NoHost),
            host_warning: None,
            cmdlets: &[],
            global: Scope::global(),
            session: SessionState::default(),
            errors: Shared::new(List::default()),
            succeeded: true,
            width: DEFAULT_WIDTH,
            step_limit: DEFAULT_STEP_LIMIT,
            has_prompts: false,
            has_colours: false,
            has_used_missing_value: false,
            console: Value::Null,
        }
    }

    pub(crate) fn new(host: Box<dyn Host>, cmdlets: &'static [&'static Cmdlet]) -> State {
        let console = super::console::host(version_table().member("PSVersion"));
        let mut state = State { host, cmdlets, console, errors: array_list(Vec::new()), ..State::empty() };
        state.global = state.new_global();
        state.session.give_process_id(&state.global);
        state
    }

    /// A global scope with only the automatic variables.
    pub(crate) fn new_global(&self) -> Scope {
        let global = Scope::global();
        for (name, value) in [("true", true.into()), ("false", false.into()), ("null", Value::Null)] {
            global.put(Slot { is_constant: true, ..Slot::new(name, value) });
        }
        VARIABLES.iter().for_each(|(name, value)| _ = global.put(preference_variable(name, value)));
        global.define("Error", Value::List(self.errors.clone()));
        global.define("WhatIfPreference", false.into());
        global.define("PSDefaultParameterValues", Map::new().into());
        global.define("PSVersionTable", version_table());
        global.define("Host", self.console.clone());
        global.define("PSEdition", "Desktop".into());
        for name in super::gaps::READ_ONLY {
            global.local(Key::of(name), |slot| slot.is_read_only = true);
        }
        global
    }

    pub(crate) fn host<H: Host>(&self) -> &H {
        (&*self.host as &dyn Any).downcast_ref().expect("a host's cmdlets run only in that host")
    }

    /// Parses a script. In a pasted transcript, the known commands are used to tell commands from output.
    pub(crate) fn parse(&self, source: &str) -> Result<crate::parse::ScriptBlock, ErrorRecord> {
        let is_own = |name: &str| {
            self.global.function(name).is_some()
                || self.session.aliases.get(&name.into()).is_some()
                || self.host.catalog().lacks_command(name).is_some()
        };
        let converted = self.host.convert_script(source);
        crate::parse::parse_with_commands(converted.as_deref().unwrap_or(source), self.cmdlets, &is_own)
    }

    pub(crate) fn host_mut<H: Host>(&mut self) -> &mut H {
        (&mut *self.host as &mut dyn Any).downcast_mut().expect("a host's cmdlets run only in that host")
    }

    pub(crate) fn environment(&self, name: &str) -> Value {
        let usual = || {
            ENVIRONMENT.iter().find(|(known, _)| same_name(known, name)).map(|(_, value)| value.to_string())
        };
        let set = self.session.environment.get(&name.into());
        let set = set.or_else(|| self.session.machine_environment.get(&self.machine_key(name))).cloned();
        // A NetBIOS name is in capitals.
        let spelt = |value: String| {
            if name.eq_ignore_ascii_case("COMPUTERNAME") { value.to_ascii_uppercase() } else { value }
        };
        set.unwrap_or_else(|| self.host.computer().environment(name).or_else(usual).map(spelt).into())
    }

    /// Whether the variable has a value, or a script has removed it.
    pub(crate) fn knows_environment(&self, name: &str) -> bool {
        !self.environment(name).is_null()
            || self.session.environment.get(&name.into()).is_some()
            || self.session.machine_environment.get(&self.machine_key(name)).is_some()
    }

    /// The name of the current machine, as it was spelt.
    pub(super) fn host_name(&self) -> String {
        self.host
            .computer()
            .environment("COMPUTERNAME")
            .unwrap_or_else(|| self.environment("COMPUTERNAME").to_string())
    }

    /// The key of a variable of the current machine in `machine_environment`.
    pub(super) fn machine_key(&self, name: &str) -> Value {
        (self.host.computer().environment("COMPUTERNAME").unwrap_or_default() + "=" + name).into()
    }

    /// An empty value removes the variable.
    pub(crate) fn set_environment(&mut self, name: &str, value: &Value) {
        self.session
            .environment
            .set(name.into(), Some(value.to_string()).filter(|text| !text.is_empty()).into());
    }

    /// Every environment variable, by name.
    pub(crate) fn whole_environment(&self) -> Vec<(String, Value)> {
        let usual = ENVIRONMENT.iter().map(|(name, _)| *name).chain([
            "COMPUTERNAME",
            "NUMBER_OF_PROCESSORS",
            "USERDNSDOMAIN",
            "USERDOMAIN",
        ]);
        let set = self.session.environment.entries().iter().filter_map(|(name, _)| name.as_str());
        let names: BTreeMap<_, _> =
            crate::ops::tree_of(usual.chain(set).map(|name| (name.to_lowercase(), name)));
        names
            .into_values()
            .map(|name| (name.to_owned(), self.environment(name)))
            .filter(|(_, value)| !value.is_null())
            .collect()
    }

    pub(crate) fn find_type(&mut self, name: &str) -> Result<Type, ErrorRecord> {
        let declared = |name: &str| self.session.types.get(&Key::of(name)).cloned();
        if let Some(known) = declared(name) {
            return Ok(known);
        }
        let found = Type::find(name, &self.session.namespaces, &|name| {
            declared(name).or_else(|| self.host.catalog().find_type(name))
        })?;
        self.session.types.insert(Key::of(name), found.clone());
        Ok(found)
    }

    /// The error for a command that is left out here, or that does not exist anywhere.
    pub(crate) fn unknown_command(&self, name: &str) -> ErrorRecord {
        let error = |message| {
            ErrorRecord::mistake(Category::ObjectNotFound, "CommandNotFoundException", message)
                .exception("System.Management.Automation.CommandNotFoundException")
        };
        if let Some(why) = self.host.catalog().lacks_command(name) {
            // The host matches patterns, so Windows may lack this name too.
            return error(format!("The lab has no command named '{name}'.")).hint(why).into_gap();
        }
        let error = error(format!("The term '{name}' is not recognized as the name of a cmdlet or alias."));
        let error = error.lacking(format!("The lab has no command named '{name}'.")).of_unknown_command();
        match nearest_command(name, self.cmdlets.iter().map(|cmdlet| cmdlet.name)) {
            Some(near) => {
                let error = error.hint(format!("Did you mean {near}?"));
                if is_mistyped_command(name, near) { error.gap_if_hidden() } else { error }
            }
            None => error.hint(LIST_COMMANDS),
        }
    }
}

/// The hint for an unknown command, if there is no better one.
pub(super) const LIST_COMMANDS: &str = "Get-Command lists the available commands.";

/// Scripts test for the version that comes with Windows Server.
fn version_table() -> Value {
    let version = Type::known("version").cast(&"5.1".into(), &mut Meter::new(DEFAULT_STEP_LIMIT));
    let mut table = Map::new();
    table.set("PSVersion".into(), version.unwrap_or_default());
    table.set("PSEdition".into(), "Desktop".into());
    table.into()
}

pub(super) fn array_list(items: Vec<Value>) -> Shared<List> {
    let mut list = List::array(items);
    list.of = Some(Type::known("System.Collections.ArrayList"));
    Shared::new(list)
}

/// A preference variable has its enumeration as its type, so a misspelt word is refused when it is assigned.
fn preference_variable(name: &str, text: &str) -> Slot {
    let words = match name {
        "ConfirmPreference" => &CONFIRM_IMPACT,
        _ if name.ends_with("Preference") => &ACTION_PREFERENCE,
        _ => return Slot::new(name, text.into()),
    };
    Slot { of: Some(Type::of_words(words)), ..Slot::new(name, words.value(text)) }
}
