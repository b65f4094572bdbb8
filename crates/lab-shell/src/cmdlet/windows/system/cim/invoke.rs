//! Methods of WMI that are calls of cmdlets, and the two cmdlets that call them (facts: wmi §6).

use lab_script::help::quoted;

use super::instance::{Dialect, Instance};
use super::{ALLOWED, CLASS, INSTANCE, NAMESPACE, SERVERS, TIMEOUT, ask, instance_behind, namespace};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::system::arguments::{hashtable_entries, missing_argument, not_modelled};
use crate::error::Ends;

const GROUP: &str = "MSCluster_ResourceGroup";
const NODE: &str = "MSCluster_Node";
const RESOURCE: &str = "MSCluster_Resource";
const SERVICE: &str = "Win32_Service";
const SYSTEM: &str = "Win32_OperatingSystem";
const VOLUME: &str = "MSCluster_ClusterSharedVolume";

/// A class, a method, its parameters, and a script. That has the arguments as `$a` and `$b`, the name that cmdlets
/// know the instance by as `$n`, and its machine as `$s`. It puts what the method yields into `$r`.
type Method = (&'static str, &'static str, &'static str, &'static str);

#[rustfmt::skip]
const METHODS: &[Method] = &[
    (GROUP, "BringOnline", "TimeOut", r"PS\Start-ClusterGroup $n -Cluster $s"),
    (GROUP, "GetPreferredOwners", "", r"$r.NodeNames = @((PS\Get-ClusterOwnerNode -Group $n -Cluster $s).OwnerNodes | % Name)"),
    (GROUP, "MoveToNewNode", "NodeName TimeOut", r"PS\Move-ClusterGroup $n $a -Cluster $s"),
    (GROUP, "SetPreferredOwners", "NodeNames", r"PS\Set-ClusterOwnerNode -Owners $a -Group $n -Cluster $s"),
    (GROUP, "TakeOffline", "TimeOut", r"PS\Stop-ClusterGroup $n -Cluster $s"),
    (NODE, "Pause", "DrainType TargetNode", r"$to = $b ? @{ TargetNode = $b } : @{}; PS\Suspend-ClusterNode $n @to -Drain:($a -ge 1) -ForceDrain:($a -eq 2) -Cluster $s"),
    (NODE, "Resume", "FailbackType", r"PS\Resume-ClusterNode $n ('NoFailback', 'Immediate', 'Policy')[[int]$a] -Cluster $s"),
    (RESOURCE, "BringOnline", "TimeOut", r"PS\Start-ClusterResource $n -Cluster $s"),
    (RESOURCE, "FailResource", "", r"PS\Test-ClusterResourceFailure $n -Cluster $s"),
    (RESOURCE, "GetPossibleOwners", "", r"$r.NodeNames = @((PS\Get-ClusterOwnerNode -Resource $n -Cluster $s).OwnerNodes | % Name)"),
    (RESOURCE, "TakeOffline", "TimeOut", r"PS\Stop-ClusterResource $n -Cluster $s"),
    (RESOURCE, "UpdateVirtualMachine", "", r"PS\Update-ClusterVirtualMachineConfiguration $n -Cluster $s"),
    (SERVICE, "ChangeStartMode", "StartMode", r"PS\Set-Service $n -StartupType $a -ComputerName $s; $r.ReturnValue = 0"),
    // Assumed: 10 is "already running", and 5 is "cannot accept the control".
    (SERVICE, "StartService", "", r"$r.ReturnValue = 10; if ((PS\Get-Service $n -ComputerName $s).Status -ne 'Running') { PS\Set-Service $n -Status Running -ComputerName $s; $r.ReturnValue = 0 }"),
    (SERVICE, "StopService", "", r"$r.ReturnValue = 5; if ((PS\Get-Service $n -ComputerName $s).Status -ne 'Stopped') { PS\Set-Service $n -Status Stopped -ComputerName $s; $r.ReturnValue = 0 }"),
    (SYSTEM, "Reboot", "", r"PS\Restart-Computer $s -Force; $r.ReturnValue = 0"),
    (SYSTEM, "Shutdown", "", r"PS\Stop-Computer $s -Force; $r.ReturnValue = 0"),
    (VOLUME, "MoveToNewHost", "HostName", r"PS\Move-ClusterSharedVolume $n $a -Cluster $s"),
    (VOLUME, "TurnOnMaintenance", "", r"PS\Suspend-ClusterResource $n -Force -Cluster $s"),
    (VOLUME, "TurnOnRedirectedAccess", "", r"PS\Suspend-ClusterResource $n -RedirectedAccess -Force -Cluster $s"),
    (VOLUME, "TurnOffMaintenance", "", r"PS\Resume-ClusterResource $n -Cluster $s"),
    (VOLUME, "TurnOffRedirectedAccess", "", r"PS\Resume-ClusterResource $n -Cluster $s"),
];

const TARGET: Param = INSTANCE.at(0);
const OF_CLASS: Param = Param {
    about: "A class instead of an instance. The lab has no static methods.",
    position: None,
    ..CLASS
}
.not_with(&["InputObject"]);
const OWN_MACHINE: Param = Param {
    about: "The computers to use with a class. An instance already identifies its computer.",
    ..SERVERS
};
const METHOD: Param = Param::new("MethodName", Kind::Text, "The method.").at(1).required().alias(&["Name"]);

pub(crate) const CIM: Cmdlet = Cmdlet {
    name: "Invoke-CimMethod",
    aliases: &["icim"],
    synopsis: "Calls a WMI method of a cluster node, group, resource, shared volume, service or operating system, and waits for it to finish.",
    notes: &[
        "Methods such as Pause, MoveToNewNode, GetPreferredOwners and StopService do the same as the corresponding cmdlets.",
    ],
    signature: &[
        TARGET,
        METHOD,
        Param::new("Arguments", Kind::Any, "A hashtable of the method's parameters.").at(2),
        OF_CLASS,
        NAMESPACE,
        OWN_MACHINE,
        TIMEOUT,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\n$role = Get-CimInstance MSCluster_ResourceGroup -Namespace root/MSCluster -ComputerName HV1 -Filter \"Name = 'SQL1'\"\nInvoke-CimMethod $role SetPreferredOwners @{ NodeNames = 'HV2', 'HV1' } | Out-Null\n($role | Invoke-CimMethod -MethodName GetPreferredOwners).NodeNames",
        output: "HV2\nHV1",
    }],
    run: Run::Waits(|run| Box::pin(invoke(run))),
    ..WINDOWS_CMDLET
};

pub(crate) const WMI: Cmdlet = Cmdlet {
    name: "Invoke-WmiMethod",
    aliases: &["iwmi"],
    synopsis: "Calls the same methods as Invoke-CimMethod, with a list of arguments.",
    notes: &[],
    signature: &[
        TARGET,
        METHOD,
        Param::new("ArgumentList", Kind::Any, "The method's arguments.").at(2).alias(&["Args"]),
        OF_CLASS,
        NAMESPACE,
        OWN_MACHINE,
        Param::new("Authentication", Kind::Text, ALLOWED).list_in_windows(),
    ],
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nGet-WmiObject MSCluster_Node -Namespace root/MSCluster -ComputerName HV1 -Filter \"Name = 'HV2'\" | Invoke-WmiMethod -Name Pause | Out-Null\n(Get-ClusterNode HV2).State",
        output: "Paused",
    }],
    ..CIM
};

fn find(instance: &Instance, name: &str) -> Option<&'static Method> {
    METHODS.iter().find(|(class, method, ..)| *class == instance.class && same_name(method, name))
}

/// `None` if an argument is given that the lab does not model, such as flags.
fn script(instance: &Instance, (_, _, parameters, body): &Method, args: &[Value]) -> Option<String> {
    let name = instance.source.get("Name").map(Value::to_string).unwrap_or_default();
    let (name, server) = (quoted(&name), quoted(instance.server.as_str()));
    let is_modelled = !args.iter().skip(parameters.split_whitespace().count()).any(Value::is_true);
    is_modelled.then(|| format!("$n = {name}; $s = {server}; $r = @{{}}; $null = $({body}); if ($r.Count) {{ [pscustomobject]$r }}"))
}

/// Only the objects of `Get-WmiObject` have their methods themselves.
pub(crate) fn method_script(object: &Object, name: &str, args: &[Value]) -> Option<String> {
    let instance = object.handle::<Instance>().filter(|it| it.dialect == Dialect::Wmi)?;
    script(instance, find(instance, name)?, args)
}

async fn invoke(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let name = run.word("MethodName");
    if run.value(TARGET.name).is_none() {
        return refuse_method_of_class(run, &name);
    }
    for given in run.items("InputObject") {
        let instance = instance_behind(&given)?;
        let lacking = |what: &str| {
            let message = format!("The lab does not model {what} {name} of {}.", instance.class);
            not_modelled(message, "Use the equivalent cmdlet.")
        };
        let method = find(&instance, &name).ok_or_else(|| lacking("the method"))?;
        let args = arguments(run, method.2);
        let script = script(&instance, method, &args).ok_or_else(|| lacking("these arguments of"))?;
        if run.should_process(&instance.relative_path()) {
            match run.run_as_method(&script, &args).await.map_err(|stop| stop.into_error()) {
                Ok(result) if result.is_null() => {
                    run.emit(Object::custom().with("ReturnValue", Value::Null));
                }
                Ok(result) => run.emit_unchanged(result),
                Err(Some(error)) if error.ends == Ends::Statement => {
                    run.write_error(error.ending(Ends::Nothing))
                }
                Err(error) => return error.map_or(Ok(()), Err),
            }
        }
    }
    Ok(())
}

/// Scripts try the classes of other products this way, and expect Windows' error where those are missing.
fn refuse_method_of_class(run: &mut Invocation<'_>, name: &str) -> Result<(), ErrorRecord> {
    let class = run
        .text(CLASS.name)
        .ok_or_else(|| missing_argument("Specify -InputObject, or -ClassName."))?
        .to_owned();
    let dialect = if run.takes("ArgumentList") { Dialect::Wmi } else { Dialect::Cim };
    on_each_host(run, "ComputerName", |run, host| {
        let namespace = namespace(run);
        ask(run, host, (&namespace, dialect), &|connection, meter| connection.instances(&class, meter))?;
        Err(not_modelled(
            format!("The lab does not model the method {name} of the class {class}."),
            "Pipe an instance in.",
        ))
    })
}

/// The arguments in the order of the parameters, then those that have none.
fn arguments(run: &Invocation<'_>, parameters: &str) -> Vec<Value> {
    if run.takes("ArgumentList") {
        return run.items("ArgumentList");
    }
    let mut named = run.value("Arguments").map(hashtable_entries).unwrap_or_default();
    let mut args = Vec::new();
    for parameter in parameters.split_whitespace() {
        let at = named.iter().position(|(name, _)| same_name(name, parameter));
        args.push(at.map(|at| named.remove(at).1).unwrap_or_default());
    }
    args.extend(named.into_iter().map(|(_, value)| value));
    args
}
