//! Turns Storage Spaces Direct on and off (facts: s2d C1).

use lab_cluster::CORE_GROUP;
use lab_world::spaces::{Config, Media, Node, Order, Spaces, Usage};

use super::scope::order;
use super::select::check_fixed;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::common::{CLUSTER_SESSION, cluster_info, database};
use crate::cmdlet::windows::cluster::report_file::REPORTS;
use crate::cmdlet::windows::edit::{invalid_argument, not_found};

const CACHE: Param = Param::new(
    "CacheState",
    Kind::Choice(&["Enabled", "Disabled"]),
    "Whether the fastest drives are used as a cache.",
);
/// Facts: s2d D6.
const CACHE_MODES: [(&str, &str); 2] = [("CacheModeHDD", "ReadWrite"), ("CacheModeSSD", "WriteOnly")];

pub(super) const ENABLE: Cmdlet = Cmdlet {
    name: "Enable-ClusterStorageSpacesDirect",
    aliases: &["Enable-ClusterS2D"],
    synopsis: "Creates one pool from the empty drives of all nodes, with a cache and tier templates.",
    signature: &[
        Param::new(
            "PoolFriendlyName",
            Kind::Text,
            "The name of the pool. The default is 'S2D on' followed by the cluster's name.",
        ),
        CACHE,
        Param::new("CacheDeviceModel", Kind::Text, "The model of drive to use as the cache.")
            .list_in_windows(),
        Param::new(
            "Autoconfig",
            Kind::Bool,
            "With $false, no pool is created. Create one with New-StoragePool.",
        ),
        Param::new(
            "SkipEligibilityChecks",
            Kind::Switch,
            "Accepts nodes with fewer drives than are supported.",
        ),
        CLUSTER_SESSION,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset s2d -Bare\nAdd-LabDrive 'N1', 'N2', 'N3' -Media NVMe -Size 800GB -Count 2\nAdd-LabDrive 'N1', 'N2', 'N3' -Media HDD -Size 4TB -Count 4\nEnable-ClusterS2D | Out-Null\n(Get-StoragePool S2D*).Size / 1tb",
        output: "48",
    }],
    run: Run::Needs(&[Need::StableCluster], &Run::Now(enable)),
    ..WINDOWS_CMDLET
};

pub(super) const DISABLE: Cmdlet = Cmdlet {
    name: "Disable-ClusterStorageSpacesDirect",
    aliases: &["Disable-ClusterS2D"],
    synopsis: "Turns Storage Spaces Direct off, once its pool has been removed.",
    signature: &[CLUSTER_SESSION],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset s2d -Bare\nAdd-LabDrive 'N1', 'N2', 'N3' -Media SSD -Count 4\nEnable-ClusterS2D -Autoconfig $false -CacheState Disabled | Out-Null\nDisable-ClusterS2D\n(Get-Cluster).S2DEnabled",
        output: "0",
    }],
    run: Run::Needs(&[Need::StableCluster], &Run::Now(disable)),
    ..WINDOWS_CMDLET
};

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-ClusterStorageSpacesDirect",
    aliases: &["Get-ClusterS2D"],
    synopsis: "Shows whether a cluster uses Storage Spaces Direct, and how its cache works.",
    signature: &[CLUSTER_SESSION],
    input: Input::Each,
    examples: &[Example { script: "Use-LabPreset s2d\n(Get-ClusterS2D).State", output: "Enabled" }],
    run: Run::Now(show),
    ..WINDOWS_CMDLET
};

pub(super) const SET: Cmdlet = Cmdlet {
    name: "Set-ClusterStorageSpacesDirect",
    aliases: &["Set-ClusterS2D"],
    synopsis: "Accepts the cache settings that the cluster already has. The lab cannot change them once Storage Spaces Direct is enabled.",
    signature: &[
        CACHE,
        Param::new("CacheModeHDD", Kind::Text, "Only ReadWrite."),
        Param::new("CacheModeSSD", Kind::Text, "Only WriteOnly."),
        CLUSTER_SESSION,
    ],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset s2d\nSet-ClusterS2D -CacheModeHDD ReadWrite\n(Get-ClusterS2D).CacheModeHDD",
        output: "ReadWrite",
    }],
    run: Run::Needs(&[Need::StableCluster], &Run::Now(set)),
    ..WINDOWS_CMDLET
};

pub(super) const REPAIR: Cmdlet = Cmdlet {
    name: "Repair-ClusterStorageSpacesDirect",
    aliases: &["Repair-ClusterS2D"],
    synopsis: "Takes drives out of storage maintenance mode. Other repairs are not modelled.",
    signature: &[
        Param::new(
            "DisableStorageMaintenanceMode",
            Kind::Switch,
            "Takes the drives out of maintenance mode.",
        ),
        Param::new("Node", Names::Node.kind(), "Only the drives of this node."),
        CLUSTER_SESSION,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset s2d\nGet-StorageScaleUnit N2 | Enable-StorageMaintenanceMode\nRepair-ClusterS2D -DisableStorageMaintenanceMode\n(Get-StorageScaleUnit N2).OperationalStatus",
        output: "OK",
    }],
    run: Run::Needs(&[Need::StableCluster], &Run::Now(repair)),
    ..WINDOWS_CMDLET
};

fn cluster_name(run: &Invocation<'_>) -> Result<String, ErrorRecord> {
    database(run)?;
    Ok(cluster_info(run.world())?.name.to_string())
}

fn config(world: &World) -> Option<&Config> {
    world.spaces().filter(|_| world.spaces_cluster() == Some(world.cluster_id()))?.config.as_ref()
}

fn cache_state(config: &Config) -> &'static str {
    if config.is_cache_off { "Disabled" } else { "Enabled" }
}

pub(in crate::cmdlet::windows) fn report_single_node(run: &mut Invocation<'_>, nodes: usize) {
    if nodes == 1 {
        run.differs("The lab has no Storage Spaces Direct on a single node.", "Azure Stack HCI allows that.");
    }
}

fn enable(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let cluster = cluster_name(run)?;
    report_single_node(run, run.world().node_hosts().count());
    if run.world().node_hosts().any(|host| run.world().vm_of(host).is_some()) {
        run.differs(
            "In the lab, the drives of a guest are not files on its host.",
            "They use no space on the host, and put no load on its storage.",
        );
    }
    let config = Config {
        is_cache_off: run.text(CACHE.name) == Some("Disabled"),
        cache_model: run.text("CacheDeviceModel").map(Name::from),
        skips_checks: run.flag("SkipEligibilityChecks"),
    };
    let pool = run.text("PoolFriendlyName").map_or_else(|| format!("S2D on {cluster}").into(), Name::from);
    let enabling = Order::Enable(config, (run.truth("Autoconfig") != Some(false)).then_some(pool));
    if !order(run, &cluster, enabling).map_err(|error| mark_second_time(run.world(), error))? {
        return Ok(());
    }
    for warning in run.world().spaces().map(|it| warnings(run.world(), it)).unwrap_or_default() {
        run.warn(warning);
    }
    let (report, world) = (write_report(run)?, run.world());
    // From outside, the cluster's name leads to the owner of its core group.
    let entered = run.entered().filter(|host| world.cluster_of(*host) == Some(world.cluster_id()));
    let node = entered.or_else(|| world.host_of(world.group(CORE_GROUP)?.owner));
    let object = settings(run)?
        .with("Node", node.map(|host| world.host_name(host).to_string()))
        .with("EnableReportName", report);
    run.emit(object.viewed(&crate::types::spaces::ENABLED));
    Ok(())
}

/// No source says what Windows does then (facts: s2d C1).
fn mark_second_time(world: &World, error: ErrorRecord) -> ErrorRecord {
    match config(world) {
        Some(_) => error
            .lacking("The lab refuses a second Enable-ClusterS2D, which Windows may accept.")
            .hint("Check the State with Get-ClusterS2D first."),
        None => error,
    }
}

/// The sources remove the pool first, and do not say what happens otherwise (facts: s2d M8).
fn disable(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    order(run, &cluster_name(run)?, Order::Disable).map(drop).map_err(|error| match &*error.id {
        "PoolInUse" => error
            .lacking("The lab refuses Disable-ClusterS2D while there is a pool, which Windows may accept."),
        _ => error,
    })
}

/// Returns its path. Scripts copy the file, so it must exist (facts: powershell §1).
fn write_report(run: &mut Invocation<'_>) -> Result<String, ErrorRecord> {
    let [year, month, day, hour, minute, second] = run.now().parts();
    let path = format!(
        r"{REPORTS}\EnableClusterS2D on {year}.{month:02}.{day:02}-{hour:02}.{minute:02}.{second:02}.htm"
    );
    run.write_file(
        &path,
        "<p>Storage Spaces Direct is enabled. The lab's report has no details.</p>\n",
        false,
    )?;
    Ok(path)
}

/// Facts: s2d D1, D2, D4, D5, V4.
fn warnings(world: &World, spaces: &Spaces) -> Vec<&'static str> {
    let counts = |node: &Node| {
        Media::ALL.map(|media| {
            spaces.drives_of(node.host).filter(|it| it.is_pooled() && it.spec.media == media).count()
        })
    };
    let lacks_cache = config(world).is_some_and(|it| !it.is_cache_off)
        && spaces.drives.iter().all(|it| it.usage != Usage::Cache);
    let (nodes, by_racks) = (&spaces.nodes, spaces.pool.as_ref().map(|it| it.by_racks));
    let is_left_out =
        nodes.iter().flat_map(|it| spaces.drives_of(it.host)).any(|it| !it.is_pooled() && !it.can_pool());
    let all = [
        (lacks_cache && spaces.pool.is_some(), "No disks found to be used for cache."),
        (
            lacks_cache
                && spaces.capacity_media().contains(&Media::Hdd)
                && nodes.iter().any(|it| !it.is_virtual),
            "HDDs without a cache are not supported in physical servers.",
        ),
        (
            config(world).is_some_and(|it| it.is_cache_off && it.cache_model.is_some()),
            "-CacheDeviceModel has no effect, because the cache is disabled.",
        ),
        (is_left_out, "Some drives cannot be pooled. Get-PhysicalDisk shows why, as CannotPoolReason."),
        (
            nodes.iter().any(|it| counts(it) != counts(&nodes[0])),
            "The nodes differ in the number or type of their drives, so some capacity may be unusable.",
        ),
        (by_racks == Some(true), "The nodes are in racks, so the pool keeps copies in different racks."),
        (
            by_racks == Some(false) && nodes.iter().any(|it| it.rack.is_some()),
            "The pool ignores racks, because there is only one rack or a node is not in any rack.",
        ),
        (
            nodes.len() == 2 && world.configured_witness().is_none(),
            "Two nodes need a witness to survive the loss of either. Add one with Set-ClusterQuorum.",
        ),
    ];
    all.into_iter().filter_map(|(holds, text)| holds.then_some(text)).collect()
}

fn show(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    settings(run).map(|object| run.emit(object))
}

/// Assumed: while it is disabled, the settings of the cache have their defaults (facts: powershell §1).
fn settings(run: &Invocation<'_>) -> Result<Object, ErrorRecord> {
    let config = config(run.world());
    let object = Object::new("ClusterStorageSpacesDirect")
        .with("Name", cluster_name(run)?)
        .with("State", if config.is_some() { "Enabled" } else { "Disabled" });
    let object = CACHE_MODES
        .into_iter()
        .fold(object, |object, (name, mode)| object.with(name, mode))
        .with("CacheMetadataReserveBytes", 32_u64 << 30)
        .with("CachePageSizeKBytes", 16_u32);
    let object = config.into_iter().fold(object, |object, it| object.with(CACHE.name, cache_state(it)));
    Ok(object.with("CacheDeviceModel", config.and_then(|it| it.cache_model.as_ref()).map(Name::as_str)))
}

fn enabled_config(run: &Invocation<'_>) -> Result<Config, ErrorRecord> {
    let fact = format!("Storage Spaces Direct is not enabled on {}.", cluster_name(run)?);
    config(run.world()).cloned().ok_or_else(|| not_found(fact, "Run Enable-ClusterS2D."))
}

fn repair(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    if !run.flag("DisableStorageMaintenanceMode") {
        let fact = "The lab lacks this part of Storage Spaces: the recovery of drives.";
        return Err(invalid_argument(
            "NotModelled",
            fact,
            "It supports only -DisableStorageMaintenanceMode.",
        ));
    }
    enabled_config(run)?;
    let world = run.world();
    let hosts = match run.text("Node") {
        Some(name) => Vec::from_iter(world.host_of(find::node(world, name)?)),
        None => world.node_hosts().collect(),
    };
    for host in hosts {
        if run.world().drives().any(|it| it.host == host && it.is_in_maintenance) {
            let name = run.world().host_name(host);
            order(run, name.as_str(), Order::Maintain(host, false))?;
        }
    }
    Ok(())
}

fn set(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let config = enabled_config(run)?;
    check_fixed(run, CACHE.name, cache_state(&config), "Pass -CacheState to Enable-ClusterS2D.")?;
    CACHE_MODES.iter().try_for_each(|(name, mode)| check_fixed(run, name, mode, "Omit the parameter."))
}
