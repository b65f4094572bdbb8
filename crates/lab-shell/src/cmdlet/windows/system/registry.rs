//! The registry keys that scripts read to learn about a machine. Their values follow from the simulated host; the
//! names of keys and values are assumed (facts: powershell §4).

use lab_world::command::Edition;

use super::arguments::not_modelled;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::nt_version;
use crate::cmdlet::windows::common::no_host_entered;
use crate::cmdlet::windows::hardware::caption;

const NODES: &str = r"hklm:\cluster\nodes";

pub(crate) fn registry_subkeys(world: &World, host: HostId, path: &str) -> Option<Vec<String>> {
    path.eq_ignore_ascii_case(NODES).then(|| nodes(world, host).map(|(id, _)| id).collect())
}

/// The nodes of a host's cluster, each with the name of its key.
fn nodes(world: &World, host: HostId) -> impl Iterator<Item = (String, HostId)> {
    let nodes = world.cluster_of(host).into_iter().flat_map(|id| world.clusters[id].nodes.iter());
    nodes.map(|(node, host)| (node.0.to_string(), *host))
}

/// The values of a key; `None` if the machine does not have the key.
pub(crate) fn registry_key(
    world: &World,
    host: Option<HostId>,
    path: &str,
) -> Result<Option<Object>, ErrorRecord> {
    let unknown = || {
        let hint = "The lab models only the Windows version, the computer and cluster names, and whether a restart is pending.";
        not_modelled(format!("The lab does not know the registry key {path}."), hint)
    };
    let host = host.ok_or_else(|| no_host_entered("Connect to a host to read its registry.").into_gap())?;
    let (machine, world) = (&world.hosts[host], &world.about(world.cluster_of(host)));
    let cluster = world.cluster_of(host).map(|id| world.clusters[id].name.as_str());
    let key = Object::new("a registry key");
    // CurrentControlSet is a link to the set in use, which is the first unless a start has failed.
    let lower = path.to_lowercase().replacen(r"\system\controlset001\", r"\system\currentcontrolset\", 1);
    if let Some(id) = lower.strip_prefix(NODES).and_then(|it| it.strip_prefix('\\')?.parse::<u32>().ok()) {
        let node = nodes(world, host).find(|(known, _)| *known == id.to_string());
        return Ok(node.map(|(_, host)| key.with("NodeName", world.host_name(host).as_str())));
    }
    let path = ["hklm:\\software\\microsoft\\", "hklm:\\system\\currentcontrolset\\", "hklm:\\"]
        .iter()
        .find_map(|root| lower.strip_prefix(root))
        .ok_or_else(unknown)?;
    Ok(match path.strip_prefix(r"windows\currentversion\").unwrap_or(path) {
        r"windows nt\currentversion" => Some(version(world, host, key)),
        "cluster" => cluster.map(|name| key.with("ClusterName", name)),
        r"cluster\nodes" => cluster.map(|_| key),
        r"services\clussvc" => {
            machine.features.contains(&lab_world::command::Feature::FailoverClustering).then_some(key)
        }
        r"services\clussvc\parameters" => cluster.map(|name| {
            let nodes: Vec<_> = find::node_names(world).iter().map(ToString::to_string).collect();
            key.with("ClusterName", name).with("NodeNames", nodes)
        }),
        r"services\tcpip\parameters" => {
            let domain = if machine.domain { world.domain_name() } else { "" };
            Some(key.with("Hostname", machine.name.as_str()).with("Domain", domain))
        }
        r"control\computername\computername" | r"control\computername\activecomputername" => {
            Some(key.with("ComputerName", machine.name.as_str()))
        }
        r"component based servicing\rebootpending" => world.needs_restart(host).then_some(key),
        r"windowsupdate\auto update\rebootrequired" => {
            super::windows_update::awaits_restart(world, host).then_some(key)
        }
        // In the lab, only features and updates wait for a restart.
        r"control\session manager" => {
            Some(key.with_if(false, "PendingFileRenameOperations", Value::Null).with_if(
                false,
                "PendingFileRenameOperations2",
                Value::Null,
            ))
        }
        // From Windows Server 2016 on, guests get their integration services from Windows Update.
        r"windows nt\currentversion\virtualization\guestinstaller\version"
            if nt_version(machine.version).0 >= 10 =>
        {
            None
        }
        r"component based servicing\rebootinprogress"
        | r"servermanager\currentrebootattempts"
        | r"component based servicing\packagespending"
        | r"windowsupdate\auto update\postrebootreporting" => None,
        r"virtual machine\guest\parameters" => machine.guest.as_ref().map(|guest| {
            key.with("VirtualMachineName", world.vms[guest.vm].name.as_str())
                .with("PhysicalHostName", world.host_name(world.vm_place(guest.vm)).as_str())
        }),
        _ => return Err(unknown()),
    })
}

pub(super) fn version(world: &World, host: HostId, key: Object) -> Object {
    let machine = &world.hosts[host];
    let (build, (major, minor)) =
        (lab_cluster::host_rules(machine.version).build, nt_version(machine.version));
    // From version 10 on, the old value stays at 6.3 and two new ones tell the truth.
    let has_numbers = major >= 10;
    // The revisions are those of Microsoft's installation media (facts: powershell §7).
    let (release, shown, revision) = match build.to_string().as_str() {
        "14393" => ("1607", "", 0_i64),
        "17763" => ("1809", "", 737),
        "20348" => ("2009", "21H2", 169),
        "26100" => ("2009", "24H2", 1742),
        _ => ("", "", 0),
    };
    // The lab's update is made up, so no revision after it is true. Reading one stays a gap.
    let is_known = has_numbers && !machine.features.contains(&lab_world::command::Feature::Hotfixes);
    let key = if is_known { key.with("UBR", revision) } else { key };
    key.with("ProductName", caption(machine.version, machine.edition).trim_start_matches("Microsoft "))
        .with("CurrentVersion", if has_numbers { "6.3".to_owned() } else { format!("{major}.{minor}") })
        .with_if(has_numbers, "CurrentMajorVersionNumber", major)
        .with_if(has_numbers, "CurrentMinorVersionNumber", minor)
        .with("InstallationType", installation_type(world, host))
        .with("CurrentBuild", build.to_string())
        .with("CurrentBuildNumber", build.to_string())
        .with_if(!release.is_empty(), "ReleaseId", release)
        .with_if(!shown.is_empty(), "DisplayVersion", shown)
        .with("SystemRoot", format!(r"{}:\Windows", machine.system_drive))
}

/// Facts: powershell §4.
fn installation_type(world: &World, host: HostId) -> &'static str {
    if world.hosts[host].edition == Edition::HyperVServer { "Server Core" } else { "Server" }
}
