//! The interface between the interpreter and the program that runs it.

use std::any::Any;

use crate::dotnet::{Call, Type};
use crate::error::ErrorRecord;
use crate::meter::Meter;
use crate::value::{DateTime, Object, Value};

/// The world outside the script. It answers questions through four facets, each of which knows nothing by default.
pub trait Host: Any {
    fn now(&self) -> DateTime;

    fn computer(&self) -> &dyn Computer {
        &NoHost
    }

    fn catalog(&self) -> &dyn Catalog {
        &NoHost
    }

    fn objects(&self) -> &dyn Objects {
        &NoHost
    }

    fn volumes(&self) -> &dyn Volumes {
        &NoHost
    }

    /// Today's form of a script that the host stored in an earlier form; `None` for any other.
    fn convert_script(&self, _text: &str) -> Option<String> {
        None
    }

    /// Sets a property of the host's object that a script's object models. `variable` reads the script's preferences.
    fn set_property(
        &mut self,
        _object: &Object,
        _name: &str,
        _value: &Value,
        _variable: &dyn Fn(&str) -> Value,
    ) -> Result<Assigned, ErrorRecord> {
        Ok(Assigned::default())
    }

    /// Copies, moves or deletes a file of [`Host::volumes`].
    fn change_file(&mut self, path: &str, _change: FileChange<'_>) -> Result<(), ErrorRecord> {
        Err(ErrorRecord::gap("FileChangeNotModelled", format!("'{path}' can only be listed.")))
    }
}

/// The computer on which the script runs.
pub trait Computer {
    /// An environment variable that the script has not set.
    fn environment(&self, _name: &str) -> Option<String> {
        None
    }

    /// The version of Windows on the computer where the script runs, such as `10.0.20348`, if the host knows it.
    fn windows_version(&self) -> Option<String> {
        None
    }

    /// The name, without its domain, and the address that DNS gives for a name or address. The address is empty if
    /// the computer exists and the host does not model its address.
    fn look_up(&self, _name: &str) -> Option<(String, String)> {
        None
    }

    /// The addresses of all adapters of the computer where the script runs.
    fn own_addresses(&self) -> Vec<String> {
        Vec::new()
    }

    /// The values of a registry key such as `HKLM:\SOFTWARE`; `None` if the key does not exist.
    ///
    /// # Errors
    /// The host does not know whether it exists.
    fn registry_key(&self, _path: &str) -> Result<Option<Object>, ErrorRecord> {
        Err(ErrorRecord::gap("NotModelled", "This console has no registry."))
    }

    /// The names of the keys right below a registry key, if the host knows them all.
    fn registry_subkeys(&self, _path: &str) -> Option<Vec<String>> {
        None
    }
}

/// The modules, commands and types of Windows: those that the host adds, and those that it knows to be missing.
pub trait Catalog {
    fn has_module(&self, name: &str) -> bool {
        name.to_ascii_lowercase().starts_with("microsoft.powershell.")
    }

    /// Whether `Get-Command` lists it now.
    fn offers(&self, _cmdlet: &crate::cmdlet::Cmdlet) -> bool {
        true
    }

    fn module_of(&self, _cmdlet: &str) -> &'static str {
        ""
    }

    /// The reason that a real command is missing here, and what to use instead.
    fn lacks_command(&self, _name: &str) -> Option<&'static str> {
        None
    }

    /// The reason that a real parameter is missing here.
    fn lacks_parameter(&self, _cmdlet: &str, _name: &str) -> Option<&'static str> {
        None
    }

    /// Whether Windows too lacks this parameter, so that its error is no gap.
    fn is_unreal_parameter(&self, _cmdlet: &str, _name: &str) -> bool {
        false
    }

    /// Whether the real parameter takes this word, which the host's refuses.
    fn lacks_choice(&self, _parameter: &str, _word: &str) -> bool {
        false
    }

    /// A type that the host adds.
    fn find_type(&self, _name: &str) -> Option<Type> {
        None
    }

    /// The name that .NET has for a type of the host's objects.
    fn full_type_name(&self, _name: &str) -> Option<String> {
        None
    }
}

/// The host's objects in the hands of a script.
pub trait Objects {
    /// Expands a name-only object to the full object.
    fn open(&self, _brief: &Object) -> Option<Value> {
        None
    }

    /// Replaces the result of a cast, if it names something that the host must look up.
    fn finish_cast(&self, _object: &Object, _meter: &mut Meter) -> Option<Result<Value, ErrorRecord>> {
        None
    }

    /// Brings an object that has a [revision](Object::revision) up to date, before a script reads it.
    fn refresh(&self, _object: &mut Object) {}

    /// A property of the host's object that is made only when a script asks for it.
    fn further_property(&self, _object: &Object, _name: &str) -> Option<Value> {
        None
    }

    /// Whether the real object is known to lack a property that its model lacks.
    fn is_unreal(&self, _object: &Object, _name: &str) -> bool {
        false
    }

    /// Whether this word of a property, which is text here, may be the zero of an enumeration on Windows.
    fn may_be_zero(&self, _property: &str, _word: &str) -> bool {
        false
    }

    /// Calls a method of one of the host's objects; `None` if it has no such method.
    fn call_method(&self, _call: &mut Call<'_>) -> Option<Result<Value, ErrorRecord>> {
        None
    }

    /// A method of one of the host's objects that is a script. It gets the first arguments as `$a`, `$b` and `$c`.
    fn method_script(&self, _object: &Object, _name: &str, _args: &[Value]) -> Option<String> {
        None
    }
}

/// The files that the host has beside those of the console's drive.
pub trait Volumes {
    /// The host's own files at a full path and below it, but no more than `most`. `None` if the path means nothing to the
    /// host. The folders above them need not be listed.
    fn files_within(&self, _path: &str, _most: usize) -> Option<Result<Vec<HostFile>, ErrorRecord>> {
        None
    }

    /// The folder on drive C: that a share such as `\\server\share` stands for, if the host knows one.
    fn shared_folder(&self, _share: &str) -> Option<String> {
        None
    }

    /// Whether a volume is mounted at this folder. [`Host::change_file`] then moves it as a whole.
    fn is_mount_point(&self, _path: &str) -> bool {
        false
    }

    /// Whether all computers see the same file at this path on Windows too.
    fn is_shared(&self, _path: &str) -> bool {
        false
    }

    /// Whether this is one of the host's folders in `C:\Windows`, of which it models only a part.
    fn is_listed_in_part(&self, _folder: &str) -> bool {
        false
    }
}

/// What follows from [`Host::set_property`].
#[derive(Default)]
pub struct Assigned {
    /// The object with another handle, if the assignment has renamed it.
    pub renamed: Option<Object>,
    pub warning: Option<String>,
    /// A gap and its hint.
    pub gap: Option<(String, &'static str)>,
}

/// A file or folder that the host has.
pub struct HostFile {
    pub(crate) path: String,
    pub(crate) length: Option<u64>,
    pub(crate) written: DateTime,
}

impl HostFile {
    /// A folder has no length.
    pub fn new(path: String, length: Option<u64>, written: DateTime) -> HostFile {
        HostFile { path, length, written }
    }
}

/// What a script does to a file of the host. A destination is a full path.
#[derive(Clone, Copy, Debug)]
pub enum FileChange<'p> {
    CopyTo(&'p str),
    MoveTo(&'p str),
    Delete,
}

/// A host that adds nothing, and whose clock stands still.
pub struct NoHost;

impl NoHost {
    /// Midnight before Monday, 5 January 2026.
    pub const NOW: DateTime = DateTime(739_620 * 864_000_000_000);
}

impl Host for NoHost {
    fn now(&self) -> DateTime {
        Self::NOW
    }
}

impl Computer for NoHost {}
impl Catalog for NoHost {}
impl Objects for NoHost {}
impl Volumes for NoHost {}
