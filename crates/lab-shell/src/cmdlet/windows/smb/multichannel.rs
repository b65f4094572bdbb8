//! The adapters that SMB uses between hosts (facts: networks B4, C8).

use lab_cluster::host_rules;
use lab_world::converged::SmbCategory;

use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::invalid_argument;
use crate::cmdlet::windows::network::adapter::{index, speed};
use crate::cmdlet::windows::network::adapter_feature::has_rdma;

const SERVERS: Param = Param::new(
    "ServerName",
    Kind::List(&Names::Host.kind()),
    "The hosts at the other end. The default is the other nodes.",
)
.at(0);
const INSTANCE: Param = Param::new(
    "SmbInstance",
    Kind::Choice(&["Default", "CSV", "SBL"]),
    "In the lab, all SMB instances use the same adapters.",
);
const UNUSED: Param =
    Param::new("IncludeNotSelected", Kind::Switch, "Includes the adapter pairs that SMB does not use.");

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-SmbMultichannelConnection",
    synopsis: "Lists the pairs of adapters that SMB uses to other hosts, even while it is idle. File servers are not listed.",
    signature: &[SERVERS, INSTANCE, UNUSED, CIM],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset s2d -Nodes 2\nEnter-PSSession N1\n(Get-SmbMultichannelConnection).ServerIpAddress",
        output: "10.71.1.12\n10.71.2.12",
    }],
    run: Run::Now(|run| on_each_host(run, "CimSession", list_connections)),
    ..WINDOWS_CMDLET
};

fn list_connections(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    let world = run.world();
    check_reachable(world, host)?;
    let has_multichannel = |host: HostId| host_rules(world.hosts[host].version).smb_and_storage_migration;
    if !has_multichannel(host) {
        let fact = format!("{} has no SMB Multichannel.", world.hosts[host].version);
        return Err(invalid_argument("NotInThisVersion", &fact, "It was introduced in Windows Server 2012."));
    }
    let mut servers = find::hosts(world, &run.names(SERVERS.name)?)?;
    if servers.is_empty()
        && let Some(cluster) = world.cluster_of(host)
    {
        servers.extend(world.clusters[cluster].nodes.values());
    }
    let mut all = Vec::new();
    for server in servers
        .into_iter()
        .filter(|it| *it != host && has_multichannel(*it) && world.admit_running(*it).is_ok())
    {
        let used = world.smb_channels(host, server, SmbCategory::Default);
        let shown = if run.flag(UNUSED.name) { adapter_pairs(world, host, server) } else { used.clone() };
        all.extend(shown.into_iter().map(|pair| connection_object(world, pair, used.contains(&pair))));
    }
    run.emit_all(all);
    Ok(())
}

fn adapter_pairs(world: &World, from: HostId, to: HostId) -> Vec<(NicId, NicId)> {
    let of =
        |host| world.nics.ids_of(host).filter(|it| world.nics[*it].enabled && world.nics[*it].has_address());
    of(from)
        .flat_map(|own| of(to).map(move |peer| (own, peer)))
        .filter(|(own, peer)| world.talk(*own, *peer))
        .collect()
}

fn connection_object(world: &World, (own, peer): (NicId, NicId), is_selected: bool) -> Object {
    Object::new("SmbMultichannelConnection")
        .with("ServerName", world.host_name(world.nics[peer].host).as_str())
        .with("Selected", is_selected)
        .with("Failed", false)
        .with("ClientIpAddress", world.nics[own].address.as_str())
        .with("ServerIpAddress", world.nics[peer].address.as_str())
        .with("ClientInterfaceFriendlyName", world.nics[own].name.as_str())
        .with("ClientInterfaceIndex", index(world, own))
        .with("ServerInterfaceIndex", index(world, peer))
        .with("ClientLinkSpeed", speed(world, own))
        .with("ServerLinkSpeed", speed(world, peer))
        .with("ClientRSSCapable", true)
        .with("ServerRSSCapable", true)
        .with("ClientRdmaCapable", has_rdma(world, own))
        .with("ServerRdmaCapable", has_rdma(world, peer))
        .with("PSComputerName", world.host_name(world.nics[own].host).as_str())
}
