//! `New-Cluster`: makes a cluster of hosts.

use std::net::Ipv4Addr;

use lab_cluster::{CORE_GROUP, ClusterService, Database, Group, Order, Wanted};
use lab_world::state::NetworkRole;

use super::address::{assign_addresses, check_addresses, check_unclaimed, is_for_clients, network_holding};
use super::common::answering_database;
use super::report_file::{as_page, dated_path};
use super::roles::service_role::{note_missing_address, static_addresses};
use super::whole_cluster::cluster_object;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::common::wait;
use crate::cmdlet::windows::reach::check_network;
use crate::cmdlet::windows::system::arguments::not_modelled;

/// Long enough for a cluster that can form.
const LIMIT: SimDuration = SimDuration::from_secs(180);

pub(super) const CMDLET: Cmdlet = Cmdlet {
    name: "New-Cluster",
    synopsis: "Creates a cluster of hosts or guests, and adds every initialized disk that they see.",
    signature: &[
        Param::new("Name", Kind::Text, "The name.").at(0).required(),
        Param::new(
            "Node",
            Kind::List(&Names::Computer.kind()),
            "The hosts, in order of node ID. The default is the host of the current Enter-PSSession.",
        ),
        Param::new(
            "StaticAddress",
            Kind::List(&Kind::Text),
            "The cluster's IP address. A cluster that spans several subnets needs one in each.",
        ),
        Param::new(
            "IgnoreNetwork",
            Kind::List(&Kind::Text),
            "Subnets that must not be used for the address, such as 10.0.2.0/24.",
        ),
        Param::new("NoStorage", Kind::Switch, "Adds no disks to the cluster."),
        Param::new(
            "AdministrativeAccessPoint",
            Kind::Choice(&["ActiveDirectoryAndDns", "Dns", "None"]),
            "Use Dns for hosts in a workgroup.",
        ),
        Param::new(
            "ManagementPointNetworkType",
            Kind::Choice(&["Automatic", "Singleton", "Distributed"]),
            "Available in 2019 and later. The cluster name always gets its own addresses, so Distributed is reported as a gap.",
        ),
        FORCE,
    ],
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset empty -Seed 1\nNew-LabNetwork Public -Subnet 10.0.1.0/24 -Bandwidth 1Gbps | Out-Null\n'HV1', 'HV2' | ForEach-Object { New-LabHost $_; Add-LabNic $_ -Network Public; Install-WindowsFeature Failover-Clustering -ComputerName $_ } | Out-Null\nNew-Cluster CLUSTER1 -Node HV1, HV2 -StaticAddress 10.0.1.100",
        output: "WARNING: There were issues while creating the clustered role that may prevent it from starting. For more information view the report file below.\nWARNING: Report file location: C:\\Windows\\Cluster\\Reports\\Create Cluster Wizard CLUSTER1 on 2026.01.05 At 00.00.01.htm\nName\n----\nCLUSTER1",
    }],
    run: Run::Needs(&[Need::StableCluster], &Run::Waits(|run| Box::pin(self::run(run)))),
    ..WINDOWS_CMDLET
};

async fn run(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let name = run.word("Name");
    let hosts = run.hosts_or_entered("Node")?;
    check_access_point(run, &hosts)?;
    let ignored = ignored_networks(run)?;
    let addresses = static_addresses(run, &hosts)?;
    check_addresses(run.world(), &hosts, &ignored, &addresses)?;
    // A line that is run again should hear that its hosts are nodes already.
    if hosts.iter().all(|host| run.world().cluster_of(*host).is_none()) {
        addresses.iter().try_for_each(|it| check_unclaimed(run, None, &it.to_string()))?;
    }
    if !run.should_process(&name) {
        return Ok(());
    }

    // Disks can be added one by one only after the wait for the cluster.
    let picks_disks = !run.flag("NoStorage") && run.waits() && must_pick_disks(run.world(), &hosts);
    let no_storage = run.flag("NoStorage") || picks_disks;
    let create = Command::CreateCluster { name: Name::from(name.as_str()), hosts: hosts.clone(), no_storage };
    // The refusal of the World says more than that a node is out of reach.
    run.admit(&create)?;
    hosts.iter().try_for_each(|host| check_network(run, *host))?;
    run.submit(create)?;

    note_missing_address(run);
    run.set_target_cluster(run.world().cluster_of(hosts[0]));
    wait(run, LIMIT, &format!("Making {name}"), |world| is_formed(world, &hosts)).await?;
    if picks_disks {
        add_disks(run, &hosts).await?;
    }
    open_networks(run, &addresses)?;
    // An exported script can set an address only once the cluster answers.
    for command in assign_addresses(run, CORE_GROUP, &addresses)? {
        run.submit(command)?;
    }
    let object = cluster_object(run.world(), answering_database(run.world())?)?;
    write_report(run, &name, &hosts)?;
    run.emit(object);
    Ok(())
}

/// Facts: powershell §3.
fn write_report(run: &mut Invocation<'_>, name: &str, hosts: &[HostId]) -> Result<(), ErrorRecord> {
    let database = answering_database(run.world())?;
    let lacks_witness =
        database.witness.is_none() && hosts.len() > 1 && lab_cluster::rules(database.version).dynamic_witness;
    let nodes = Vec::from_iter(hosts.iter().map(|host| host_name(run, *host))).join(", ");
    let advice =
        if lacks_witness { "No disk was suitable as a witness. Set one with Set-ClusterQuorum." } else { "" };
    let path = dated_path(&format!("Create Cluster Wizard {name} on"), run.session().now());
    // The cluster exists, so a report that cannot be written must not fail the cmdlet.
    if let Err(error) =
        run.write_file(&path, &as_page(&format!("Cluster: {name}\nNodes: {nodes}\n{advice}")), false)
    {
        run.warn(format!("The lab could not write its report. {} {advice}", error.message).trim_end());
    } else if lacks_witness && run.reports_differences() {
        run.warn("There were issues while creating the clustered role that may prevent it from starting. For more information view the report file below.");
        run.warn(format!("Report file location: {path}"));
    }
    Ok(())
}

/// The command that creates a cluster takes every disk and a witness, and links depend on that. Windows leaves raw disks
/// out, and gives a single node no witness (facts: quorum §1).
fn must_pick_disks(world: &World, hosts: &[HostId]) -> bool {
    let mut seen = hosts.iter().flat_map(|host| world.hosts[*host].disks.values());
    seen.any(|disk| {
        !world.is_local_drive(disk.lun) && (hosts.len() == 1 || world.luns[disk.lun].table.is_none())
    })
}

async fn add_disks(run: &mut Invocation<'_>, hosts: &[HostId]) -> Result<(), ErrorRecord> {
    let world = run.world();
    let disks: Vec<LunId> =
        world.unclustered_disks().filter(|lun| world.admit_available_disk(*lun).is_ok()).collect();
    let witness =
        world.typical_witness(world.hosts[hosts[0]].version, hosts.len(), &disks).filter(|_| hosts.len() > 1);
    let quorum = witness.map(|_| Command::Cluster(Order::SetQuorum { witness, disk_only: false }));
    for command in disks.into_iter().map(Command::AddClusterDisk).chain(quorum) {
        run.submit(command)?;
        wait(run, LIMIT, "Adding the disks", |world| world.is_stored_everywhere() && is_formed(world, hosts))
            .await?;
    }
    Ok(())
}

/// Clients must reach the cluster's address, even on a network that the lab took for one of storage or
/// heartbeats.
fn open_networks(run: &mut Invocation<'_>, addresses: &[Ipv4Addr]) -> Result<(), ErrorRecord> {
    for address in addresses {
        let is_closed = |_: &NetworkId| !is_for_clients(run.world(), *address);
        if let Some(network) = network_holding(run.world(), *address).map(|it| it.switch).filter(is_closed) {
            run.submit(Command::SetNetworkRole { network, role: NetworkRole::ClusterAndClient })?;
        }
    }
    Ok(())
}

/// Every host is a member, the witness is held, and every group is in its desired state.
fn is_formed(world: &World, hosts: &[HostId]) -> bool {
    let services = || hosts.iter().filter_map(|host| world.hosts[*host].service());
    let settled = |group: &Group| match group.state {
        GroupState::Online | GroupState::Failed => true,
        GroupState::Offline => group.wanted == Wanted::Offline,
        GroupState::OnlinePending | GroupState::OfflinePending | GroupState::Moving => false,
    };
    let ready = |database: &Database| {
        let held = database.witness.is_none() || services().any(ClusterService::owns_witness);
        held && database.prior_votes.is_none() && database.groups.values().all(settled)
    };
    services().filter(|service| service.is_quorate()).count() == hosts.len()
        && world.database().is_some_and(ready)
}

fn ignored_networks(run: &Invocation<'_>) -> Result<Vec<NetworkId>, ErrorRecord> {
    let subnets = || run.world().networks.iter().map(|(id, network)| (id, network.subnet.clone()));
    run.texts("IgnoreNetwork").iter().map(|given| find::pick("subnet", given, subnets(), "")).collect()
}

fn check_access_point(run: &mut Invocation<'_>, hosts: &[HostId]) -> Result<(), ErrorRecord> {
    // The parameter came with the tools that show the type of a node.
    let is_old = |host: &HostId| !lab_cluster::tool_rules(run.world().hosts[*host].version).shows_node_type;
    if run.value("ManagementPointNetworkType").is_some() && hosts.iter().any(is_old) {
        return Err(not_modelled(
            "The lab has no -ManagementPointNetworkType before 2019.",
            "Omit the parameter.",
        ));
    }
    if run.text("ManagementPointNetworkType") == Some("Distributed") {
        run.gap(
            "The lab has no distributed network name.",
            "The cluster name gets its own addresses instead of using those of the nodes.",
        );
    }
    let own = if hosts.iter().all(|host| run.world().hosts[*host].domain) {
        "ActiveDirectoryAndDns"
    } else {
        "Dns"
    };
    if run.text("AdministrativeAccessPoint").is_none_or(|asked| asked == own) {
        return Ok(());
    }
    Err(not_modelled(
        format!("In the lab, a cluster of these hosts has the access point {own}."),
        "The access point depends on whether the hosts are in the domain. Use Add-Computer or Remove-Computer to change that.",
    ))
}
