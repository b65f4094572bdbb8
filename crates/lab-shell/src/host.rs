//! The lab as the interpreter sees it.

use std::cell::RefCell;
use std::rc::Rc;

use lab_kernel::SimTime;
use lab_script::dotnet::{Call, Type};
use lab_script::meter::Meter;
use lab_script::{
    Assigned, Catalog, Computer, DateTime, FileChange, Host, HostFile, Object, Objects, Value, Volumes,
};
use lab_session::Session;
use lab_units::{HostId, Name};
use lab_world::command::Feature;

use crate::cmdlet::windows::hyper_v::disks::vm_files::FileList;
use crate::cmdlet::windows::hyper_v::vm::rarely_read_properties;
use crate::cmdlet::windows::{load, shared_folder};
use crate::cmdlet::{self, wmi};
use crate::error::{Category, ErrorRecord};
use crate::lab::{self, Handle};
use crate::preferences::Preferences;
use crate::settings::{GAP_HINT, Remark};
use crate::value::same_name;
use crate::{absent, find, live, types};

/// The name of the management station, where the console is until it enters a host.
pub(crate) const STATION: &str = "MGMT";

const CLUSTER_FOLDER: &str = r"C:\Windows\Cluster";
const REPORTS: &str = r"C:\Windows\Cluster\Reports";

/// What the running script has done so far.
#[derive(Default)]
pub(crate) struct ScriptNotes {
    /// Whether the script has shut down or restarted its own host.
    pub(crate) is_going_down: bool,
    /// A scheduled task has taken time, and the script has not asked how it is doing.
    pub(crate) has_waited_for_task: bool,
    /// Whether the script has changed the lab with a lab-only cmdlet, and so cannot run on Windows.
    pub(crate) needs_lab: bool,
    /// Whether the script has resumed a node whose shared volumes would have failed back on Windows.
    pub(crate) has_stranded_volumes: bool,
}

/// The state that a [`crate::Shell`] moves into its interpreter while a script runs.
pub(crate) struct Lab {
    pub(crate) session: Session,
    /// The host entered with Enter-PSSession.
    pub(crate) entered: Option<Name>,
    /// What was entered before each remote block that is running, the outermost first.
    pub(crate) callers: Vec<Option<Name>>,
    pub(crate) script: ScriptNotes,

    /// The files of Hyper-V, with the count of changes at which they were listed.
    pub(crate) files: RefCell<Option<(u64, Rc<FileList>)>>,
    pub(crate) sessions: cmdlet::windows::sessions::Sessions,
    pub(crate) kept: cmdlet::windows::Kept,
    /// The host on which a script last assigned each drive letter.
    pub(crate) letters: std::collections::BTreeMap<char, HostId>,
    /// The disks that Windows would have moved into a subfolder, by their paths in the lab.
    pub(crate) misplaced_disks: Vec<Name>,
    /// What `chcp` has set.
    pub(crate) code_page: u16,
    /// See [`crate::Shell::set_strict_properties`].
    pub(crate) has_strict_properties: bool,
    /// See [`crate::Shell::set_blind`].
    pub(crate) is_blind: bool,
    /// See [`crate::Shell::set_ticket`].
    pub(crate) ticket: Option<crate::ticket::SharedTicket>,
}

impl Lab {
    pub(crate) fn new(session: Session) -> Lab {
        Lab {
            session,
            entered: None,
            callers: Vec::new(),
            script: ScriptNotes::default(),

            files: RefCell::default(),
            sessions: Default::default(),
            kept: Default::default(),
            letters: Default::default(),
            misplaced_disks: Vec::new(),
            code_page: 437,
            has_strict_properties: false,
            is_blind: false,
            ticket: None,
        }
    }

    /// The lab behind the interpreter's host.
    pub(crate) fn of(host: &dyn Host) -> &Lab {
        (host as &dyn std::any::Any).downcast_ref().expect("the lab's objects exist only in the lab")
    }

    /// Scripts ask for one file after another, and there may be thousands.
    pub(crate) fn files(&self) -> Rc<FileList> {
        let (mut kept, changes) = (self.files.borrow_mut(), self.session.changes());
        kept.take_if(|(listed, _)| *listed != changes);
        kept.get_or_insert_with(|| (changes, Rc::new(FileList::of(&self.session)))).1.clone()
    }

    /// Whether the path is a folder that Failover Clustering has made on the entered host.
    fn is_cluster_folder(&self, path: &str) -> bool {
        let has_feature =
            |host: HostId| self.session.world().hosts[host].features.contains(&Feature::FailoverClustering);
        [CLUSTER_FOLDER, REPORTS].iter().any(|it| same_name(it, path))
            && self.entered_host().is_some_and(has_feature)
    }

    pub(crate) fn entered_host(&self) -> Option<HostId> {
        find::host(self.session.world(), self.entered.as_ref()?.as_str()).ok()
    }
}

impl Host for Lab {
    fn now(&self) -> DateTime {
        crate::calendar::date_time(self.session.now())
    }

    fn computer(&self) -> &dyn Computer {
        self
    }

    fn catalog(&self) -> &dyn Catalog {
        self
    }

    fn objects(&self) -> &dyn Objects {
        self
    }

    fn volumes(&self) -> &dyn Volumes {
        self
    }

    fn convert_script(&self, text: &str) -> Option<String> {
        crate::stored::convert_export(text)
    }

    fn set_property(
        &mut self,
        object: &Object,
        name: &str,
        value: &Value,
        variable: &dyn Fn(&str) -> Value,
    ) -> Result<Assigned, ErrorRecord> {
        if wmi::is_local_property(object, name) || cmdlet::windows::is_property_of_task(object, name) {
            return Ok(Assigned::default());
        }
        let read_only = || {
            ErrorRecord::mistake(
                Category::InvalidOperation,
                "PropertyReadOnly",
                format!("'{name}' of a {} is read-only.", object.type_name()),
            )
        };
        let preferences = Preferences::read(variable);
        let result = lab::set_property(
            &mut self.session,
            object.handle().ok_or_else(read_only)?,
            name,
            value,
            preferences.waits,
        );
        // A setting that is fixed in the lab can still be given the value that it has.
        let is_so = object.get(name).is_some_and(|old| old.to_string() == value.to_string());
        let mut remark = match result {
            Err(error) if is_so && error.id.ends_with("NotModelled") => None,
            Err(error) if self.is_blind => return Err(error.without_advice()),
            other => other?,
        };
        if !preferences.reports_differences(&self.session) {
            remark.take_if(|it| matches!(it, Remark::Gap(_)));
        }
        let new_name = value.as_str().filter(|_| same_name(name, "Name"));
        let renamed =
            object.handle::<Handle>().zip(new_name).map(|(it, new)| object.clone().live(it.renamed(new)));
        Ok(match remark {
            Some(Remark::Warning(text)) => Assigned { renamed, warning: Some(text), gap: None },
            Some(Remark::Gap(what)) => Assigned { renamed, warning: None, gap: Some((what, GAP_HINT)) },
            None => Assigned { renamed, ..Assigned::default() },
        })
    }

    fn change_file(&mut self, path: &str, change: FileChange<'_>) -> Result<(), ErrorRecord> {
        shared_folder::change_file(self, path, change)
    }
}

impl Computer for Lab {
    fn environment(&self, name: &str) -> Option<String> {
        let domain = self.session.world().domain_name().to_ascii_uppercase();
        let value = match name.to_ascii_uppercase().as_str() {
            "NUMBER_OF_PROCESSORS" => {
                return Some(load::processors(self.session.world(), self.entered_host()?).to_string());
            }
            "COMPUTERNAME" => self.entered.as_ref().map_or(STATION, Name::as_str),
            "USERDNSDOMAIN" => &domain,
            "USERDOMAIN" => domain.split('.').next()?,
            _ => return None,
        };
        Some(value.to_owned())
    }

    fn windows_version(&self) -> Option<String> {
        let version = self.session.world().hosts[self.entered_host()?].version;
        let (major, minor) = lab_cluster::tool_rules(version).nt_version;
        Some(format!("{major}.{minor}.{}", lab_cluster::host_rules(version).build))
    }

    fn look_up(&self, name: &str) -> Option<(String, String)> {
        let (world, short) = (self.session.world(), self.session.world().short_name(name));
        match cmdlet::computer_names::look_up(world, self.entered_host(), name) {
            Some(found) => Some((found.name.to_string(), found.address)),
            None => find::vm(world, short).ok().map(|_| (short.to_owned(), String::new())),
        }
    }

    fn own_addresses(&self) -> Vec<String> {
        let of = |host| cmdlet::computer_names::addressed_adapters(self.session.world(), host);

        let own = self.entered_host().into_iter().flat_map(of);
        own.filter(|nic| !nic.is_disabled && !nic.is_pulled).map(|nic| nic.address.to_string()).collect()
    }

    fn registry_key(&self, path: &str) -> Result<Option<Object>, ErrorRecord> {
        cmdlet::windows::registry_key(self.session.world(), self.entered_host(), path)
    }

    fn registry_subkeys(&self, path: &str) -> Option<Vec<String>> {
        cmdlet::windows::registry_subkeys(self.session.world(), self.entered_host()?, path)
    }
}

impl Catalog for Lab {
    fn offers(&self, cmdlet: &cmdlet::AnyCmdlet) -> bool {
        !self.is_blind || crate::windows_view::blind::offers(cmdlet)
    }

    fn has_module(&self, name: &str) -> bool {
        cmdlet::has_module(name)
    }

    fn module_of(&self, name: &str) -> &'static str {
        cmdlet::module_of(name)
    }

    fn lacks_command(&self, name: &str) -> Option<&'static str> {
        absent::command(name)
    }

    fn lacks_parameter(&self, cmdlet: &str, name: &str) -> Option<&'static str> {
        absent::parameter(cmdlet, name)
    }

    fn is_unreal_parameter(&self, cmdlet: &str, name: &str) -> bool {
        cmdlet::module_of(cmdlet) == "Wolfpack" || absent::is_unreal_parameter(cmdlet, name)
    }

    fn lacks_choice(&self, parameter: &str, word: &str) -> bool {
        absent::is_choice_in_windows(parameter, word)
    }

    fn find_type(&self, name: &str) -> Option<Type> {
        let words = types::enums::ALL.iter().find(|words| same_name(words.name, name));
        let lower = name.to_ascii_lowercase();
        let session = lower.rsplit('.').next().filter(|last| matches!(*last, "pssession" | "cimsession"));
        let class = || {
            let last = session.or(lower.rsplit_once(".powershell.").map(|(_, last)| last))?;
            types::all().find(|view| same_name(view.name, last)).map(|view| Type::of_objects(view.name))
        };
        words.map(|words| Type::of_words(words)).or_else(class).or_else(|| wmi::find_type(name))
    }

    fn full_type_name(&self, name: &str) -> Option<String> {
        Some([types::of(name)?.namespace?, name].join("."))
    }
}

impl Objects for Lab {
    fn open(&self, brief: &Object) -> Option<Value> {
        let Some(handle) = brief.handle::<Handle>() else { return wmi::open(self, brief) };
        let (asked, thing) = handle.parts();
        let whole = lab::expand(&cmdlet::target_cluster::focused_world(&self.session, asked), thing)?.into();
        types::describe(&whole, asked);
        live::follow(&self.session, &whole);
        Some(whole)
    }

    fn finish_cast(&self, object: &Object, meter: &mut Meter) -> Option<Result<Value, ErrorRecord>> {
        wmi::finish_cast(self, object, meter)
    }

    fn refresh(&self, object: &mut Object) {
        live::refresh(&self.session, object);
    }

    fn further_property(&self, object: &Object, name: &str) -> Option<Value> {
        let live::OfVm(vm) = object.handle().filter(|_| live::is_of(&self.session, object))?;
        let value = rarely_read_properties(self.session.world(), *vm, object, name)?;
        types::describe(&value, None);
        Some(value)
    }

    fn is_unreal(&self, object: &Object, name: &str) -> bool {
        // Of something that is gone, the lab knows only a part.
        let is_whole = object.properties().len() > 1
            && !object.is_brief
            && !object.get("IsDeleted").is_some_and(Value::is_true);
        is_whole
            && !self.has_strict_properties
            && object.view.is_some_and(|view| view.gap(name).is_none() && absent::is_unreal(view, name))
    }

    fn may_be_zero(&self, property: &str, word: &str) -> bool {
        types::enums::MAYBE_ZERO.iter().any(|it| same_name(it.0, property) && same_name(it.1, word))
    }

    fn call_method(&self, call: &mut Call<'_>) -> Option<Result<Value, ErrorRecord>> {
        wmi::call_method(self, call).or_else(|| cmdlet::event_log::call_method(call))
    }

    fn method_script(&self, object: &Object, name: &str, args: &[Value]) -> Option<String> {
        cmdlet::wmi_method_script(object, name, args)
            .or_else(|| cmdlet::service_method_script(object, name, args))
    }
}

impl Volumes for Lab {
    fn files_within(&self, path: &str, most: usize) -> Option<Result<Vec<HostFile>, ErrorRecord>> {
        if self.is_cluster_folder(path) {
            let installed = crate::calendar::date_time(SimTime::ZERO);
            return Some(Ok(vec![HostFile::new(REPORTS.to_owned(), None, installed)]));
        }
        shared_folder::files_within(self, path, most)
    }

    fn shared_folder(&self, share: &str) -> Option<String> {
        shared_folder::folder_of(self.session.world(), share)
    }

    fn is_mount_point(&self, path: &str) -> bool {
        shared_folder::is_mount_point(self, path)
    }

    fn is_shared(&self, path: &str) -> bool {
        lab_script::files::is_within(path, r"C:\ClusterStorage")
    }

    fn is_listed_in_part(&self, folder: &str) -> bool {
        same_name(folder, CLUSTER_FOLDER)
    }
}
