//! Static members of .NET that reach the console's computer, screen or drive.

use super::scripted::{MethodRow, find_method, runspaces};
use super::{Machine, Stop};
use crate::dotnet::{self, Type, is_among};
use crate::error::{Category, Ends, ErrorRecord};
use crate::lex::Span;
use crate::value::{Object, Value, same_name};

const DIRECTORY: &str = "System.IO.Directory";
const FILE: &str = "System.IO.File";

/// Methods that cmdlets stand in for, so that both see the same files and clock. The module name `PS\` passes over a
/// script's function of the same name.
const AS_SCRIPTS: &[MethodRow] = &[
    (DIRECTORY, "createdirectory", 1, r"PS\New-Item $a -ItemType Directory -Force"),
    (DIRECTORY, "delete", 1, r"PS\Remove-Item -LiteralPath $a -Recurse:([bool]$b)"),
    (DIRECTORY, "exists", 1, r#"PS\Test-Path "$a" -PathType Container"#),
    (DIRECTORY, "getcurrentdirectory", 0, "$PWD.Path"),
    (
        DIRECTORY,
        "getdirectories",
        1,
        r", [string[]]@(PS\dir $a ($b ?? '*') -Directory -Recurse:($c -eq 'AllDirectories') | % FullName)",
    ),
    (
        DIRECTORY,
        "getfiles",
        1,
        r", [string[]]@(PS\dir $a ($b ?? '*') -File -Recurse:($c -eq 'AllDirectories') | % FullName)",
    ),
    (FILE, "appendalllines", 2, r"PS\Add-Content $a $b"),
    (
        FILE,
        "copy",
        2,
        r#"if (!$c -and (PS\Test-Path $b)) { throw [IO.IOException]"The file '$b' already exists." }; PS\Copy-Item $a $b"#,
    ),
    (FILE, "appendtext", 1, "[IO.StreamWriter]::new($a, $true)"),
    (FILE, "createtext", 1, "[IO.StreamWriter]::new($a)"),
    (FILE, "delete", 1, r"if (PS\Test-Path $a -PathType Leaf) { PS\Remove-Item -LiteralPath $a }"),
    (FILE, "exists", 1, r#"PS\Test-Path "$a" -PathType Leaf"#),
    (FILE, "getlastwritetime", 1, r"(PS\Get-Item $a).LastWriteTime"),
    (FILE, "move", 2, r"PS\Move-Item -LiteralPath $a $b"),
    (FILE, "opentext", 1, "[IO.StreamReader]::new($a)"),
    (FILE, "readlines", 1, ", [IO.File]::ReadAllLines($a)"),
    (THREAD, "sleep", 1, r"PS\Start-Sleep -Milliseconds ($a -is [timespan] ? $a.TotalMilliseconds : $a)"),
];

/// The folders of `GetFolderPath`.
const FOLDERS: &[(&str, &str)] = &[
    ("ApplicationData", "%APPDATA%"),
    ("CommonApplicationData", "%ProgramData%"),
    ("Desktop DesktopDirectory", r"%USERPROFILE%\Desktop"),
    ("LocalApplicationData", "%LOCALAPPDATA%"),
    ("MyDocuments Personal", r"%USERPROFILE%\Documents"),
    ("ProgramFiles", "%ProgramFiles%"),
    ("System", r"%windir%\system32"),
    ("UserProfile", "%USERPROFILE%"),
    ("Windows", "%windir%"),
];

/// Settings of `[Console]` that change nothing in a script's results.
const LOOKS: &str = "BackgroundColor CursorVisible ForegroundColor InputEncoding OutputEncoding Title";

const PROTOCOLS: &str = "System.Net.SecurityProtocolType";
const THREAD: &str = "System.Threading.Thread";
/// Windows chooses any small number.
const ANY_THREAD: u32 = 12;
const WEB: &str = "System.Net.ServicePointManager";

pub(super) fn as_script(class: &str, lower: &str, count: usize) -> Option<&'static str> {
    find_method([AS_SCRIPTS, runspaces::STATICS], class, lower, count)
}

impl Machine {
    /// Sets a property of the console, of its thread or of a file; `None` for any other.
    pub(super) fn set_system_property(
        &mut self,
        whole: &Value,
        name: &str,
        value: &Value,
    ) -> Option<Result<(), ErrorRecord>> {
        self.check_colour(whole, name);
        match whole {
            Value::Type(of) if of.name() == WEB => {
                let of = Type::known(if same_name(name, "SecurityProtocol") { PROTOCOLS } else { "object" });
                let value = of.cast(value, &mut self.meter);
                Some(value.map(|value| self.state.session.web_settings.set(name.into(), value)))
            }
            Value::Type(of) => (of.name() == "System.Console" && is_among(LOOKS, name)).then_some(Ok(())),
            Value::Object(_)
                if same_name(name, "LastWriteTime") && whole.type_name().starts_with("System.IO.") =>
            {
                Some(Err(ErrorRecord::gap("NotModelled", "The lab cannot change the date of a file.")))
            }
            Value::Object(object)
                if object.borrow().type_name() == THREAD && !same_name(&value.to_string(), "en-US") =>
            {
                let error = ErrorRecord::gap("NotModelled", "The culture of the console is always en-US.");
                Some(Err(error.hint("ToString() and Parse() take another culture as an argument.")))
            }
            _ => None,
        }
    }

    pub(super) fn system_property(&mut self, of: &Value, name: &str, span: Span) -> Option<Value> {
        let Value::Type(of) = of else { return None };
        let known = match (&*of.full_name(), name.to_ascii_lowercase().as_str()) {
            ("System.Environment", "currentdirectory") => self.state.session.files.location().into(),
            ("System.Environment", "machinename") => self.state.environment("COMPUTERNAME"),
            ("System.Environment", "osversion") => self.operating_system().into(),
            ("System.Environment", "processorcount") => {
                crate::value::number::to_int(&self.state.environment("NUMBER_OF_PROCESSORS"))
                    .filter(|it| *it > 0)
                    .into()
            }
            ("System.Environment", "systemdirectory") => self.expanded(r"%windir%\system32").into(),
            ("System.Environment", "userdomainname") => self.state.environment("USERDOMAIN"),
            ("System.Environment", "username") => self.state.environment("USERNAME"),
            (WEB, _) if let Some(set) = self.state.session.web_settings.get(&name.into()) => {
                return Some(set.clone());
            }
            (WEB, "securityprotocol") => Type::known(PROTOCOLS).blank(),
            (THREAD, "currentthread") => {
                let culture = self.converted_text("cultureinfo", "en-US");
                Object::new(THREAD)
                    .with("CurrentCulture", culture.clone())
                    .with("CurrentUICulture", culture)
                    .with("ManagedThreadId", ANY_THREAD)
                    .into()
            }
            _ => return None,
        };
        if known.is_null() {
            let what = format!("The lab does not model {name} of the management station.");
            self.gap(what, "Run the script on a host. Use Enter-PSSession to connect to one.", span);
        }
        Some(known)
    }

    fn converted_text(&mut self, type_name: &str, text: &str) -> Value {
        Type::known(type_name).cast(&text.into(), &mut self.meter).unwrap_or_default()
    }

    fn operating_system(&mut self) -> Option<Object> {
        let version = self.state.host.computer().windows_version()? + ".0";
        let text = ["Microsoft Windows NT ", &version].concat();
        let system =
            Object::new("System.OperatingSystem").with("Platform", "Win32NT").with("ServicePack", "");
        let system = system.with("Version", self.converted_text("version", &version));
        Some(system.with("VersionString", text.as_str()).shown_as(text))
    }

    /// A text with the values of `%NAME%` in it. An unknown name stays as it is.
    fn expanded(&self, text: &str) -> String {
        let (mut result, mut rest) = (String::new(), text);
        while let Some((before, after)) = rest.split_once('%')
            && let Some((name, further)) = after.split_once('%')
            && result.len() <= crate::meter::MAX_TEXT_BYTES
        {
            result.push_str(before);
            let value = self.state.environment(name);
            result.push_str(value.as_str().unwrap_or("%"));
            rest = if value.is_null() { after } else { further };
        }
        result + rest
    }

    fn dns_domain(&self) -> String {
        self.state.environment("USERDNSDOMAIN").to_string().to_lowercase()
    }

    /// `[Net.Dns]::GetHostEntry`.
    fn host_entry(&mut self, given: &str) -> Result<Value, ErrorRecord> {
        let own = self.state.host_name();
        let name = if given.is_empty() { &own } else { given };
        let (domain, found) = (self.dns_domain(), self.state.host.computer().look_up(name));
        let entry =
            |name: &str| Object::new("System.Net.IPHostEntry").with("HostName", [name, &domain].join("."));
        match found {
            Some((name, address)) if address.is_empty() => {
                Err(no_such_host(&name, &domain).lacking(format!("The lab has no address for {name}.")))
            }
            Some((name, address)) => {
                let addresses = self.addresses_of(&name, address);
                Ok(entry(&name)
                    .with("Aliases", Value::list(Vec::new()))
                    .with("AddressList", addresses)
                    .into())
            }
            // The lab knows the management station by name, but has no address for it.
            None if same_name(name, &own) || same_name(name, "localhost") => Ok(entry(&own).into()),
            None => Err(no_such_host(name, &domain)),
        }
    }

    /// A computer answers for its own name without DNS, with all of its addresses (facts: powershell §4).
    fn addresses_of(&mut self, name: &str, registered: String) -> Vec<Value> {
        let mut all = self.state.host.computer().own_addresses();
        let is_own = same_name(name, &self.state.host_name());
        all.retain(|it| is_own && *it != registered);
        all.insert(0, registered);
        all.iter().map(|it| self.converted_text("ipaddress", it)).collect()
    }

    /// `[Net.Dns]::GetHostAddresses`, which looks up only a name.
    fn host_addresses(&mut self, given: &str) -> Result<Option<Value>, ErrorRecord> {
        let given = if same_name(given, "localhost") { "127.0.0.1" } else { given };
        Ok(match self.converted_text("ipaddress", given) {
            Value::Null => dotnet::property(&self.host_entry(given)?, "AddressList"),
            address => Some(Value::list(vec![address])),
        })
    }

    /// Runs the script of a method. Its errors belong to the line that has called the method.
    pub(crate) async fn run_as_method(
        &mut self,
        script: &str,
        it: &Value,
        args: &[Value],
    ) -> Result<Value, Stop> {
        // .NET knows nothing of -WhatIf, but a method that runs the script's code must still guard real files.
        let head = "param($__isDryRun, $it, $a, $b, $c, $d, $e) $WhatIfPreference = $false; $ConfirmPreference = 'None'; ";
        let is_dry_run =
            ["WhatIfPreference", "__isDryRun"].iter().any(|it| self.frame.scope.value(it).is_true());
        let code = self.compile(&[head, script].concat())?;
        code.block.source.is_method.set(true);
        let args = [&[is_dry_run.into(), it.clone()], args].concat();
        match self.invoke(&code, &args, Some(("ErrorActionPreference", "Stop".into()))).await {
            Err(Stop::Error(error)) if !super::errors::is_limit(&error) => {
                let outer = ErrorRecord { span: None, origin: None, ..(*error).clone() };
                let is_gap = throws(&outer, "System.NotSupportedException");
                let outer = outer.caused_by(*error);
                Err(thrown_by_method(if is_gap { outer.into_gap() } else { outer }).into())
            }
            result => result.map(Value::from_output),
        }
    }

    pub(super) fn system_method(
        &mut self,
        class: &str,
        lower: &str,
        args: &[Value],
    ) -> Result<Option<Value>, ErrorRecord> {
        match (class, lower, args) {
            ("System.Diagnostics.EventLog", "sourceexists", [source, ..]) => {
                return Ok(Some(self.state.session.event_sources.get(source).is_some().into()));
            }
            ("System.Diagnostics.EventLog", "createeventsource", [source, log]) => {
                self.state.session.event_sources.set(source.clone(), log.clone())
            }
            ("System.GC", "collect" | "waitforpendingfinalizers", _)
            | ("System.Reflection.Assembly", "loadwithpartialname", _)
            | ("System.Console", "beep" | "clear" | "resetcolor", _) => (),
            ("System.Net.Dns", "gethostentry" | "gethostbyname" | "gethostbyaddress" | "resolve", [name]) => {
                return self.host_entry(&name.to_string()).map(Some);
            }
            ("System.Net.Dns", "gethostaddresses", [name]) => {
                return self.host_addresses(&name.to_string());
            }
            ("System.Net.NetworkInformation.IPGlobalProperties", "getipglobalproperties", []) => {
                let properties = Object::new(class.to_owned()).with("HostName", self.state.host_name());
                return Ok(Some(properties.with("DomainName", self.dns_domain()).into()));
            }
            ("System.Security.Principal.WindowsIdentity", "getcurrent", []) => {
                let domain = self.state.environment("USERDOMAIN");
                return Ok(Some(dotnet::identity::current(domain.as_str().unwrap_or("LAB"))));
            }
            ("System.Environment", "expandenvironmentvariables", [text]) => {
                let (text, mut result) = (text.to_string(), String::new());
                self.meter.charge(text.len() as u64)?;
                dotnet::text::append(&mut result, &self.expanded(&text), &mut self.meter)?;
                let is_name =
                    |it: &&str| !it.is_empty() && it.chars().all(|c| c.is_alphanumeric() || c == '_');
                let left =
                    result.split_inclusive('%').skip(1).step_by(2).filter_map(|it| it.strip_suffix('%'));
                left.filter(is_name).for_each(|name| self.check_environment(name, Span::default()));
                return Ok(Some(result.into()));
            }
            ("System.Environment", "getfolderpath", [name]) => {
                let found = FOLDERS.iter().find(|(names, _)| is_among(names, &name.to_string()));
                return Ok(found.map(|(_, path)| self.expanded(path).into()));
            }
            // A relative path stays a gap, because .NET does not start from PowerShell's location.
            ("System.IO.Path", "getfullpath", [Value::Str(path)]) if path.get(1..3) == Some(r":\") => {
                let mut full = self.state.session.files.full(path);
                full.extend((path.ends_with(['\\', '/']) && !full.ends_with('\\')).then_some('\\'));
                return Ok(Some(full.into()));
            }
            ("System.Net.Dns", "gethostname", []) => return Ok(Some(self.state.host_name().into())),
            ("System.Environment", "setenvironmentvariable", [name, value, target @ ..]) => {
                if target.first().is_some_and(|it| !it.to_string().eq_ignore_ascii_case("Process")) {
                    let key = self.state.machine_key(&name.to_string());
                    self.state
                        .session
                        .machine_environment
                        .set(key, Some(value.to_string()).filter(|text| !text.is_empty()).into());
                }
                self.state.set_environment(&name.to_string(), value)
            }
            ("System.Console", "write" | "writeline", _) => {
                let text = match args {
                    [format, values @ ..] if !values.is_empty() => {
                        crate::ops::format::format_text(&format.to_string(), values, &mut self.meter)?
                            .to_string()
                    }
                    _ => args.first().map(Value::to_string).unwrap_or_default(),
                };
                self.meter.text(64 + text.len())?;
                self.transcript.write(&text, lower == "writeline");
            }
            // Unlike cmdlets, .NET takes no wildcards in a path.
            (FILE | DIRECTORY, _, [path, ..]) if path.to_string().contains(['*', '?']) => {
                let illegal = dotnet::failure("System.ArgumentException", "Illegal characters in path.");
                return if lower == "exists" {
                    Ok(Some(false.into()))
                } else {
                    Err(thrown_by_method(illegal))
                };
            }
            (FILE, _, [path, rest @ ..]) => {
                return self.file_method(lower, &path.to_string(), rest);
            }
            _ => return Ok(None),
        }
        Ok(Some(Value::Null))
    }

    fn file_method(&mut self, lower: &str, path: &str, rest: &[Value]) -> Result<Option<Value>, ErrorRecord> {
        let encoding = rest.last().and_then(dotnet::text::file_encoding);
        let writes = matches!(lower, "writealltext" | "appendalltext" | "writealllines");
        if path.is_empty() && (writes || matches!(lower, "readalltext" | "readalllines")) {
            let error = ErrorRecord::mistake(
                Category::InvalidArgument,
                "ArgumentException",
                "Empty path name is not legal.",
            );
            return Err(thrown_by_method(error.exception("System.ArgumentException")));
        }
        if matches!(lower, "readalltext" | "readalllines" | "appendalltext") {
            self.tree().check_writer(path);
        }
        let path = &if writes { self.tree().place_new(path) } else { self.tree().place_file(path) }?;
        let files = self.state.session.files.at(self.state.host.now());
        let text = match (lower, rest.first()) {
            ("readalltext" | "readalllines", _) => {
                let text = files.read_as(path, encoding).map_err(file_not_found_error)?;
                self.meter.text(text.len())?;
                self.meter.charge(text.lines().count() as u64)?;
                return Ok(Some(if lower == "readalltext" {
                    Value::Str(text)
                } else {
                    Value::list(text.lines().map(Value::from).collect())
                }));
            }
            ("writealltext" | "appendalltext", Some(text)) => text.to_string(),
            ("writealllines", Some(Value::List(lines))) if lines.borrow().items.is_empty() => String::new(),
            ("writealllines", Some(lines)) => {
                format!("{}\n", crate::ops::text::join(lines, "\n", &mut self.meter)?)
            }
            _ => return Ok(None),
        };
        self.meter.text(text.len())?;
        let style =
            crate::files::TextStyle { encoding: encoding.map(str::to_owned), has_own_line_ends: false };
        files.write_as(path, &text, lower == "appendalltext", &style).map(|()| Some(Value::Null))
    }
}

fn file_not_found_error(error: ErrorRecord) -> ErrorRecord {
    thrown_by_method(error.exception("System.IO.FileNotFoundException"))
}

fn thrown_by_method(error: ErrorRecord) -> ErrorRecord {
    const WRAPPER: &str = "System.Management.Automation.MethodInvocationException";
    // One method may call another, and `catch` looks through only one wrapper.
    let error = error.ending(Ends::Statement);
    if throws(&error, WRAPPER) { error } else { error.exception(WRAPPER) }
}

fn throws(error: &ErrorRecord, exception: &str) -> bool {
    error.thrown.as_ref().is_some_and(|it| it.exception.type_name() == exception)
}

/// Of a name outside its domain the lab cannot say whether it exists.
fn no_such_host(name: &str, domain: &str) -> ErrorRecord {
    let error =
        thrown_by_method(dotnet::failure("System.Net.Sockets.SocketException", "No such host is known"));
    let is_outside =
        name.contains('.') && name.contains(char::is_alphabetic) && !name.to_lowercase().ends_with(domain);
    if is_outside {
        error.lacking(format!("The lab knows no names outside its domain, such as {name}."))
    } else {
        error
    }
}
