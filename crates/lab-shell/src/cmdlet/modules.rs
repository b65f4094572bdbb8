//! Modules. Scripts begin by importing them; here every cmdlet is there from the start.

use super::invocation::block_output;
use super::windows::{
    cluster, hyper_v, iscsi, network, remoting, server, sessions, smb, spaces, storage, system,
};
use super::{gallery, lab, start_sleep};
use crate::cmdlet::prelude::*;

/// The modules and their cmdlets, apart from those that `lab-script` has built in.
const MODULES: &[(&str, &[&[&Cmdlet]])] = &[
    ("ActiveDirectory", &[cluster::ACTIVE_DIRECTORY, system::ACTIVE_DIRECTORY]),
    ("CimCmdlets", &[sessions::CIM_CMDLETS, system::CIM_CMDLETS]),
    ("ClusterAwareUpdating", &[cluster::CLUSTER_AWARE_UPDATING]),
    ("DcbQos", &[network::DCB_QOS]),
    ("Dism", &[server::DISM]),
    ("DnsClient", &[network::DNS_CLIENT, system::DNS_CLIENT]),
    ("FailoverClusters", &[cluster::FAILOVER_CLUSTERS, spaces::FAILOVER_CLUSTERS]),
    ("Hyper-V", &[hyper_v::HYPER_V, hyper_v::replication::HYPER_V]),
    ("IscsiTarget", &[iscsi::ISCSI_TARGET]),
    ("iSCSI", &[iscsi::ISCSI]),
    ("MPIO", &[storage::MPIO]),
    ("NetAdapter", &[network::NET_ADAPTER]),
    ("NetLbfo", &[network::NET_LBFO]),
    ("NetQos", &[network::NET_QOS]),
    ("NetSecurity", &[network::NET_SECURITY]),
    ("NetTCPIP", &[network::NET_TCPIP, system::NET_TCPIP]),
    ("PackageManagement", &[&[&gallery::INSTALL_PROVIDER]]),
    ("PowerShellGet", &[&[&gallery::INSTALL_MODULE, &gallery::SET_REPOSITORY]]),
    ("PSReadLine", &[]),
    ("PSWindowsUpdate", &[system::PS_WINDOWS_UPDATE]),
    ("ScheduledTasks", &[system::tasks::SCHEDULED_TASKS]),
    ("ServerManager", &[server::SERVER_MANAGER]),
    ("SmbShare", &[smb::SMB_SHARE]),
    ("SmbWitness", &[smb::SMB_WITNESS]),
    ("Storage", &[storage::STORAGE, spaces::STORAGE]),
    ("StorageReplica", &[super::windows::storage_replica::STORAGE_REPLICA]),
    ("WindowsServerBackup", &[system::WINDOWS_SERVER_BACKUP]),
    ("Wolfpack", &[lab::ALL]),
    (
        "Microsoft.PowerShell.Core",
        &[remoting::CORE, sessions::CORE, &[&EXPORT, &GET, &IMPORT, &IMPORT_ALL, &REMOVE]],
    ),
    ("Microsoft.PowerShell.Diagnostics", &[system::DIAGNOSTICS]),
    ("Microsoft.PowerShell.Management", &[server::MANAGEMENT, system::MANAGEMENT]),
    ("Microsoft.PowerShell.Utility", &[&[&start_sleep::CMDLET]]),
    ("Microsoft.WSMan.Management", &[remoting::WSMAN, system::WSMAN]),
];

/// Programs such as `ping.exe` belong to no module.
const PROGRAMS: &[&[&Cmdlet]] = &[cluster::PROGRAMS, system::PROGRAMS];

pub(super) fn cmdlets() -> impl Iterator<Item = &'static Cmdlet> {
    MODULES.iter().flat_map(|(_, lists)| *lists).chain(PROGRAMS).copied().flatten().copied()
}

pub(crate) fn has_module(name: &str) -> bool {
    module(name).is_some()
}

/// The module that a name means, be it that of a snap-in or the path of a module that comes with Windows.
fn module(name: &str) -> Option<&'static str> {
    let leaf = name.rsplit('\\').next().unwrap_or(name).trim_end_matches(".psd1");
    let leaf = if same_name(leaf, "Windows.ServerBackup") { "WindowsServerBackup" } else { leaf };
    names().find(|module| same_name(leaf, module))
}

fn names() -> impl Iterator<Item = &'static str> {
    MODULES
        .iter()
        .map(|(module, _)| *module)
        .chain(["Microsoft.PowerShell.Host", "Microsoft.PowerShell.Security"])
}

/// The module that lists a cmdlet; empty for a program or an unknown name.
pub fn module_of(cmdlet: &str) -> &'static str {
    let is_in = |lists: &[&[&Cmdlet]]| lists.iter().copied().flatten().any(|it| it.name == cmdlet);
    let module = MODULES.iter().find(|(_, lists)| is_in(lists)).map(|(module, _)| *module);
    module.or_else(|| lab_script::cmdlet::built_in_module(cmdlet)).unwrap_or_default()
}

const NAMES: Kind = Kind::List(&Kind::Text);
const LOADED: &str = "Ignored, because all cmdlets are loaded from the start.";

const IMPORT: Cmdlet = Cmdlet {
    name: "Import-Module",
    aliases: &["ipmo", "Add-PSSnapin", "asnp"],
    synopsis: "Loads the functions of a .psd1, .psm1 or .ps1 file, or of a module's folder. The Windows modules are always loaded.",
    notes: &[
        "A module name is looked up on $env:PSModulePath, but not in version subfolders. All of a module's functions are imported, and the module is named after its .psm1 file.",
    ],
    signature: &[
        Param::new("Name", NAMES, "The modules, or their files.").at(0).required().from_pipe(Pipe::Either),
        Param::new("PassThru", Kind::Switch, "Returns the modules."),
        Param::new(
            "Force",
            Kind::Switch,
            "Reloads a module from $env:PSModulePath. A file specified by its path is always reloaded.",
        ),
        Param::new("Cmdlet", NAMES, LOADED).alias(&["Function"]),
        Param::new("Scope", Kind::Text, LOADED),
        Param::new("Global", Kind::Switch, LOADED),
        Param::new("RequiredVersion", Kind::Text, "Ignored, because the lab has one version of each module.")
            .alias(&["MinimumVersion"])
            .if_empty(Empty::LeftOut),
        Param::new("DisableNameChecking", Kind::Switch, LOADED),
        Param::new("SkipEditionCheck", Kind::Switch, LOADED)
            .of_powershell_7()
            .alias(&["UseWindowsPowerShell"]),
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Import-Module FailoverClusters\n(Get-Command Get-ClusterNode).Name",
        output: "Get-ClusterNode",
    }],
    run: Run::Waits(|run| Box::pin(import(run))),
    ..WINDOWS_CMDLET
};

async fn import(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let mut names = Vec::new();
    for name in run.texts("Name") {
        names.extend(parts_of(run, name).await?);
    }
    for name in names {
        let is_file = [".ps1", ".psm1"].iter().any(|end| name.to_lowercase().ends_with(end));
        match module(&name) {
            _ if is_file => {
                block_output(run.import_file(&name).await.map(|()| Vec::new()))?;
                if run.flag("PassThru") && name.to_lowercase().ends_with(".psm1") {
                    let module = run.imported_modules().last().cloned();
                    run.emit_all(module);
                }
            }
            Some(module) if run.flag("PassThru") => run.emit(module_object(run, module)),
            Some(_) => (),
            None if !imported_matching(run, &name)?.is_empty() => (),
            None if name.contains('*') && !matching_modules(run, &name)?.is_empty() => (),
            None => {
                let message = format!("The console has no cmdlets of the module '{name}'.");
                let error = ErrorRecord::refusal(Category::ObjectNotFound, "ModuleNotFound", message);
                run.write_error(error.hint(LISTED).lacking(missing_module_message(&name)));
            }
        }
    }
    Ok(())
}

/// What a manifest or a module's folder loads. Any other name stands for itself.
async fn parts_of(run: &mut Invocation<'_>, mut name: String) -> Result<Vec<String>, ErrorRecord> {
    if !has_module(&name)
        && let Some(folder) = run.installed_module(&name)
    {
        if run.value("RequiredVersion").is_some() {
            run.gap(
                "The lab does not check the version of a module.",
                "The lab loads whichever version it finds.",
            );
        }
        let base = run.full_path(&folder);
        let mut modules = run.imported_modules().iter();
        let loaded = modules.rfind(|it| same_name(&it.member("ModuleBase").to_string(), &base)).cloned();
        if loaded.is_some() && !run.flag("Force") {
            run.emit_all(loaded.filter(|_| run.flag("PassThru")));
            return Ok(Vec::new());
        }
        name = folder;
    }
    if name.contains(['\\', '/']) && run.has_folder(&name) {
        let folder = run.full_path(&name);
        let stem = format!(r"{folder}\{}", folder.rsplit('\\').next().unwrap_or_default());
        let has_manifest = run.files().read(&format!("{stem}.psd1")).is_ok();
        name = stem + if has_manifest { ".psd1" } else { ".psm1" };
    }
    if !name.to_lowercase().ends_with(".psd1") {
        return Ok(vec![name]);
    }
    let manifest = block_output(run.read_manifest(&name).await.map(|it| vec![it]))?.pop().unwrap_or_default();
    let listed = |key| manifest.member(key).into_items().into_iter().filter(Value::is_true);
    if ["FormatsToProcess", "RequiredAssemblies", "TypesToProcess", "DefaultCommandPrefix"]
        .into_iter()
        .flat_map(listed)
        .next()
        .is_some()
    {
        run.gap(
            "The lab ignores the formats, types, assemblies and prefix in a module's manifest.",
            "The lab loads only the module's scripts.",
        );
    }
    let required = listed("RequiredModules")
        .map(|it| Some(it.member("ModuleName")).filter(Value::is_true).unwrap_or(it).to_string());
    let files =
        ["ScriptsToProcess", "NestedModules", "RootModule", "ModuleToProcess"].into_iter().flat_map(listed);
    let with_ending = |file: String| {
        let has_ending =
            [".cdxml", ".dll", ".ps1", ".psd1", ".psm1"].iter().any(|it| file.to_lowercase().ends_with(it));
        if has_ending { file } else { file + ".psm1" }
    };
    let files = files.map(|file| run.full_path(&format!(r"{name}\..\{}", with_ending(file.to_string()))));
    Ok(required.chain(files).collect())
}

const IMPORT_ALL: Cmdlet = Cmdlet {
    name: "ImportSystemModules",
    synopsis: "Does nothing, as in Windows since 2012.",
    examples: &[Example { script: "ImportSystemModules; 'ready'", output: "ready" }],
    run: Run::Now(|_| Ok(())),
    ..WINDOWS_CMDLET
};

const REMOVE: Cmdlet = Cmdlet {
    name: "Remove-Module",
    aliases: &["rmo", "Remove-PSSnapin"],
    synopsis: "Removes one of your own modules from the list that Get-Module shows. Its functions remain available, and Windows modules cannot be removed.",
    signature: &[Param::new("Name", NAMES, "The modules.").at(0).from_pipe(Pipe::Either), FORCE],
    input: Input::Each,
    examples: &[Example { script: "Remove-Module Hyper-V; (Get-Command Get-VM).Name", output: "Get-VM" }],
    changes: true,
    run: Run::Now(remove),
    ..WINDOWS_CMDLET
};

const EXPORT: Cmdlet = Cmdlet {
    name: "Export-ModuleMember",
    synopsis: "Does nothing: Import-Module makes every function of a file available.",
    signature: &[
        Param::new("Function", NAMES, "The functions.").at(0),
        Param::new("Alias", NAMES, "The aliases."),
    ],
    examples: &[Example { script: "Export-ModuleMember -Function Get-Report; 'ready'", output: "ready" }],
    ..IMPORT_ALL
};

const GET: Cmdlet = Cmdlet {
    name: "Get-Module",
    aliases: &["gmo", "Get-PSSnapin"],
    synopsis: "Lists the modules of Windows, and those that a script has imported from files.",
    notes: &[
        "Lists only the modules that the lab models, so a list of them is a gap. To check for a particular module, ask for it by name.",
    ],
    signature: &[
        Param::new("Name", NAMES, "Only these names. Wildcards are allowed.").at(0),
        Param::new(
            "ListAvailable",
            Kind::Switch,
            "Lists the Windows modules, and a named module on $env:PSModulePath.",
        )
        .alias(&["Registered"]),
    ],
    examples: &[Example { script: "(Get-Module Failover*).Name", output: "FailoverClusters" }],
    run: Run::Now(get_modules),
    ..WINDOWS_CMDLET
};

/// Scripts test for a module this way, so a missing one is not an error.
fn get_modules(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let wanted = run.names("Name")?;
    for pattern in if wanted.is_empty() { vec!["*".to_owned()] } else { wanted } {
        let found = matching_modules(run, &pattern)?;
        if found.is_empty() && run.flag("ListAvailable") {
            match run.installed_module(&pattern) {
                Some(folder) => run.emit(
                    Object::new("PSModuleInfo")
                        .with("Name", pattern.as_str())
                        .with_hidden("ModuleBase", folder),
                ),
                None => run.gap(missing_module_message(&pattern), LISTED),
            }
        }
        let count = found.len();
        for module in found {
            run.emit(module_object(run, module));
        }
        if !run.flag("ListAvailable") {
            let own = imported_matching(run, &pattern)?;
            run.emit_all(own);
        }
        if count > 0 && pattern.contains(['*', '?', '[']) && run.reports_differences() {
            let what = "The lab lists the modules that it models, whether or not they are loaded.";
            run.end_partial_list(count, what, "Windows has others. To check for a module, give its name.");
        }
    }
    Ok(())
}

fn imported_matching(run: &mut Invocation<'_>, pattern: &str) -> Result<Vec<Value>, ErrorRecord> {
    let all = run.imported_modules().clone().into_iter();
    all.filter_map(|it| is_like(run, &it.to_string(), pattern).map(|fits| fits.then_some(it)).transpose())
        .collect()
}

fn remove(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    for pattern in run.texts("Name") {
        for name in imported_matching(run, &pattern)?.iter().map(Value::to_string) {
            if run.should_process(&name) {
                run.imported_modules().retain(|it| it.to_string() != name);
            }
        }
    }
    Ok(())
}

const LISTED: &str = "Get-Module lists the available modules.";

fn missing_module_message(module: &str) -> String {
    format!("The lab has no module named '{module}'.")
}

fn matching_modules(run: &mut Invocation<'_>, pattern: &str) -> Result<Vec<&'static str>, ErrorRecord> {
    names()
        .filter_map(|name| is_like(run, name, pattern).map(|fits| fits.then_some(name)).transpose())
        .collect()
}

/// Only two versions are known (facts: powershell §2); reading another is a gap.
fn module_object(run: &Invocation<'_>, name: &'static str) -> Object {
    let object = Object::new("PSModuleInfo").with("Name", name);
    let oldest =
        run.world().hosts.values().map(|host| lab_cluster::tool_rules(host.version).nt_version).min();
    match name == "FailoverClusters" && oldest >= Some((6, 3)) || name == "Hyper-V" && oldest >= Some((10, 0))
    {
        true => object.with_hidden("Version", lab_script::dotnet::version("2.0.0.0")),
        false => object,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cmdlet::Need;

    #[test]
    fn cmdlets_that_change_a_cluster_wait_until_it_is_stable() {
        for cmdlet in cluster::FAILOVER_CLUSTERS {
            assert_eq!(cmdlet.run.needs(Need::StableCluster), cmdlet.changes, "{}", cmdlet.name);
        }
    }
}
