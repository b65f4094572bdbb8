//! Shows, starts and stops a cluster.

use lab_cluster::rules::timing;
use lab_cluster::{Database, Property, StartMode, rules};
use lab_view::hosts::NodeStatus;
use lab_world::admin::Key;
use lab_world::state::Power;
use lab_world::timing::ADD_EVICT_DELAY;

use super::common::{
    CLUSTER, CLUSTER_INPUT, CLUSTER_NAME, answering_database, cluster_info, database, node_state,
};
use super::nodes::service::{STOP_LIMIT, ServiceRun, start};
use super::stored_settings;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::common::wait_as_requested;
use crate::cmdlet::windows::guid::{GuidKind, cluster_guid};
use crate::cmdlet::windows::reach::check_network;
use crate::lab::Handle;
use crate::types::enums::RESILIENCY_LEVEL;

pub(super) const GET_CLUSTER: Cmdlet = Cmdlet {
    name: "Get-Cluster",
    synopsis: "Shows the cluster. Its settings are properties, some of which you can change.",
    signature: &[
        CLUSTER_NAME,
        CLUSTER.lab_only(&["Cluster"], "Use -Name."),
        Param::new(
            "Domain",
            Kind::Text,
            "Lists the clusters of this domain; -Name may then contain wildcards.",
        ),
    ],
    examples: &[
        Example { script: "Use-LabPreset two-node-csv -Seed 1\nGet-Cluster", output: "Name\n----\nCLUSTER1" },
        Example {
            script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2012R2 -Seed 1\nGet-Cluster | Format-List *Quorum*, Same*",
            output: "QuorumArbitrationTimeMax  : 20\nFixQuorum                 : 0\nDynamicQuorum             : 1\nLowerQuorumPriorityNodeID : 0\nSameSubnetDelay           : 1000\nSameSubnetThreshold       : 10",
        },
    ],
    run: Run::Now(get_cluster),
    ..WINDOWS_CMDLET
};

/// The default of Windows; no rule of the lab reads it.
const REQUEST_REPLY_SECONDS: u32 = 60;

fn get_cluster(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    if let Some(domain) = run.text("Domain") {
        // The domain's NetBIOS name is the first part of the full one.
        let own = run.world().domain_name();
        let names = [own].into_iter().chain(own.split('.').next());
        find::pick("domain", domain, names.map(|name| ((), name.into())), "")?;
        return list_clusters(run);
    }
    let object = cluster_object(run.world(), database(run)?)?;
    run.emit(object);
    Ok(())
}

fn list_clusters(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let all: Vec<_> = run.world().clusters.iter().map(|(id, cluster)| (cluster.name.clone(), id)).collect();
    for cluster in select_by_name(run, "Name", "cluster", &all)? {
        run.set_target_cluster(Some(cluster));
        let listed = cluster_domain(run.world()).and(super::object_ref::cluster(run.world()));
        run.emit_all(listed);
    }
    Ok(())
}

pub(super) fn cluster_object(world: &World, database: &Database) -> Result<Object, ErrorRecord> {
    let cluster = cluster_info(world)?;
    let rules = rules(database.version);
    let lower = database.lower_priority.map_or(0, |node| i64::from(node.0));
    let shared = if cluster.csv_enabled { "Enabled" } else { "Disabled" };
    let is_forced = world.answering_service().is_some_and(|it| it.is_forced());
    let writes_by_majority = lab_cluster::tool_rules(database.version).majority_writes_with_vms
        && database.groups.iter().any(|(_, group)| group.kind.vms().next().is_some());
    let object = Object::new("Cluster")
        .with("Name", cluster.name.as_str())
        .with("AddEvictDelay", seconds(ADD_EVICT_DELAY))
        .with("ClusSvcHangTimeout", seconds(rules.hang_limit))
        .with("ClusSvcRegroupOpeningTimeout", seconds(timing::REGROUP_OPEN))
        .with("ClusSvcRegroupStageTimeout", seconds(timing::REGROUP_STAGE))
        .with("ClusSvcRegroupTickInMilliseconds", millis(timing::REGROUP_TICK))
        // 3 is a stop error, 6 ends only the service (facts: membership §1).
        .with("HangRecoveryAction", if rules.hang_stops_windows { 3_i64 } else { 6 })
        .with("QuorumArbitrationTimeMax", seconds(rules.arbitration_max))
        .with("RequestReplyTimeout", REQUEST_REPLY_SECONDS)
        // Scripts ask for it here, but only the result of Get-ClusterQuorum has it.
        .with_if(false, "QuorumType", "")
        .with("FixQuorum", u32::from(is_forced))
        // Defaults that the lab cannot change (facts: powershell §2).
        .with("PlumbAllCrossSubnetRoutes", 0_u32)
        .with("WitnessDatabaseWriteTimeout", 300_u32)
        .with_if(rules.dynamic_witness, "DatabaseReadWriteMode", u32::from(writes_by_majority))
        .with_if(rules.fault_domains, "AutoAssignNodeSite", 0_u32)
        .with(
            "AdministrativeAccessPoint",
            if cluster_domain(world).is_some() { "ActiveDirectoryAndDns" } else { "Dns" },
        )
        .with_if(rules.csv, "SharedVolumesRoot", r"C:\ClusterStorage")
        .with_if(rules.csv, "EnableSharedVolumes", shared)
        .with_if(rules.dynamic_quorum, "DynamicQuorum", i64::from(database.dynamic_quorum))
        .with_if(rules.dynamic_witness, "WitnessDynamicWeight", database.votes.witness.0)
        .with_if(rules.dynamic_witness, "LowerQuorumPriorityNodeID", lower)
        .with_if(
            lab_cluster::host_rules(database.version).takes_next_version,
            "ClusterFunctionalLevel",
            rules.level,
        )
        .with_if(
            rules.fault_domains,
            "PreferredSite",
            database.domains.preferred(lab_cluster::CORE_GROUP).map(|site| site.name.as_str()),
        )
        .with_if(
            lab_cluster::tool_rules(database.version).shows_s2d,
            "S2DEnabled",
            i64::from(world.spaces_cluster() == Some(world.cluster_id())),
        );
    let object = Property::of_cluster().fold(object, |object, property| {
        let number = i64::from(database.properties.get(property));
        let value = match RESILIENCY_LEVEL.words.iter().find(|(_, level)| *level == number) {
            Some((word, _)) if property == Property::ResiliencyLevel => RESILIENCY_LEVEL.value(word),
            _ => number.into(),
        };
        object.with_if(database.version >= property.since(), property.name(), value)
    });
    let has_longer_timeouts = lab_cluster::tool_rules(database.version).shows_s2d;
    let object = if has_longer_timeouts { object.differing(&SHORT_TIMEOUTS) } else { object };
    Ok(stored_settings::add_to(object, world, "Cluster", &Key::Cluster)
        .with_if(cluster_domain(world).is_some(), "Domain", cluster_domain(world))
        .with("Id", cluster_guid(world, GuidKind::Cluster, 0))
        .live(Handle::Cluster))
}

/// The domain of its nodes; a cluster of machines in a workgroup has none.
fn cluster_domain(world: &World) -> Option<&str> {
    let mut nodes = world.node_hosts();
    nodes.all(|host| world.hosts[host].domain).then_some(world.domain_name())
}

fn seconds(span: SimDuration) -> i64 {
    millis(span) / 1_000
}

fn millis(span: SimDuration) -> i64 {
    i64::try_from(span.as_millis()).unwrap_or(i64::MAX)
}

/// From 2016 on, Windows may wait longer than the lab does (facts: membership §1).
const SHORT_TIMEOUTS: Difference = Difference::new(
    &["ClusSvcHangTimeout", "ClusSvcRegroupStageTimeout"],
    "The lab's hang and regroup timeouts may be shorter than those of this Windows version.",
    "A real 2022 cluster allows 135 s for a hang, and 15 s for each regroup stage.",
)
.when(|_, cluster, name| {
    let old_seconds = if same_name(name, "ClusSvcHangTimeout") { "60" } else { "5" };
    crate::types::text(cluster, name) == old_seconds
});

/// Assumed to have full access to every cluster (facts: powershell §4). Later versions of Windows may add more.
const USERS: [&str; 4] =
    [r"NT AUTHORITY\SYSTEM", r"NT AUTHORITY\NETWORK SERVICE", r"BUILTIN\Administrators", r"NT SERVICE\MSDTC"];

pub(super) const GET_ACCESS: Cmdlet = Cmdlet {
    name: "Get-ClusterAccess",
    synopsis: "Lists the accounts that are assumed to have full access to a new cluster.",
    signature: &[
        Param::new("User", Kind::List(&Kind::Text), "Only these names. Wildcards are allowed.").at(0),
        CLUSTER_INPUT,
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\n(Get-ClusterAccess '*Administrators').ClusterRights",
        output: "Full",
    }],
    run: Run::Now(get_access),
    ..WINDOWS_CMDLET
};

fn get_access(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    database(run)?;
    for user in select_by_name(run, "User", "account with access", &USERS.map(|user| (user.into(), user)))? {
        let rule = Object::new("ClusterAccessRule").with("IdentityReference", user);
        run.emit(rule.with("AccessControlType", "Allow").with("ClusterRights", "Full"));
    }
    Ok(())
}

/// Long enough for a cluster that can form.
const START_LIMIT: SimDuration = SimDuration::from_secs(120);

pub(super) const START_CLUSTER: Cmdlet = Cmdlet {
    name: "Start-Cluster",
    synopsis: "Starts the cluster service on every node whose host is running.",
    signature: &[
        CLUSTER_NAME.alias(&["Cluster", "InputObject"]),
        WAIT,
        Param::new("IgnorePersistentState", Kind::Switch, "All roles stay offline.").alias(&["ips"]),
    ],
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2012R2 -Seed 1\nStop-ClusterNode N2 | Out-Null\nStart-Cluster",
        output: "Name\n----\nCLUSTER1",
    }],
    run: Run::Needs(
        &[Need::NoConnection, Need::StableCluster],
        &Run::Waits(|run| Box::pin(start_cluster(run))),
    ),
    ..WINDOWS_CMDLET
};

async fn start_cluster(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let cluster = cluster_info(run.world())?;
    let name = cluster.name.to_string();
    let nodes: Vec<(NodeId, HostId)> = cluster.nodes.iter().map(|(node, host)| (*node, *host)).collect();
    let mut on: Vec<(NodeId, HostId)> =
        nodes.into_iter().filter(|(_, host)| run.world().hosts[*host].power == Power::On).collect();
    if !run.should_process(&name) {
        return Ok(());
    }
    let mode =
        if run.flag("IgnorePersistentState") { StartMode::IgnorePersistentState } else { StartMode::Normal };
    // A disabled service keeps only its own node out.
    on.retain(|(_, host)| {
        let stays_out =
            run.world().is_service_disabled(*host) && run.world().hosts[*host].service().is_none();
        if stays_out && let Err(error) = run.admit(&Command::StartService { host: *host, mode }) {
            run.write_error(error);
        }
        !stays_out
    });
    on.retain(|(_, host)| check_network(run, *host).map_err(|error| run.write_error(error)).is_ok());
    for (_, host) in &on {
        start(run, *host, mode).await?;
    }
    wait_as_requested(run, START_LIMIT, &format!("The start of {name}"), |world| {
        world.database().is_some()
            && on
                .iter()
                .all(|(node, _)| matches!(node_state(world, *node), NodeStatus::Up | NodeStatus::Paused))
    })
    .await?;
    let object = cluster_object(run.world(), answering_database(run.world())?)?;
    run.emit(object);
    Ok(())
}

pub(super) const STOP_CLUSTER: Cmdlet = Cmdlet {
    name: "Stop-Cluster",
    synopsis: "Stops the cluster service on every node. Running virtual machines are saved on their current nodes.",
    signature: &[CLUSTER_NAME.alias(&["Cluster", "InputObject"]), FORCE, WAIT],
    changes: true,
    confirms: Confirms::ByDefault,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nStop-Cluster -Force\n(Get-VM SQL1 -ComputerName HV1).State\nStart-Cluster",
        output: "Saved\nName\n----\nCLUSTER1",
    }],
    run: Run::Needs(&[Need::StableCluster], &Run::Waits(|run| Box::pin(stop_cluster(run)))),
    ..WINDOWS_CMDLET
};

async fn stop_cluster(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let name = cluster_info(run.world())?.name.to_string();
    if !run.should_process(&name) {
        return Ok(());
    }
    let world = run.world();
    let running = world.node_hosts().filter(|host| world.hosts[*host].service().is_some());
    let before: Vec<ServiceRun> = running.map(|host| ServiceRun::of(world, host)).collect();
    run.submit(Command::StopCluster)?;
    wait_as_requested(run, STOP_LIMIT, &format!("Stopping {name}"), |world: &World| {
        world.cluster_services().next().is_none() || before.iter().any(|service| service.has_restarted(world))
    })
    .await?;
    before.iter().try_for_each(|service| service.check(run.world()))
}
