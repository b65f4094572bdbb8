//! Lines for Storage Spaces Direct, and the words that they share with its cmdlets.

use lab_units::Name;
use lab_world::World;
use lab_world::spaces::{Contents, DriveId, Media, Order, Resiliency, Setting, TierSpec, Volume, VolumeSpec};

use super::words::{Line, hosts, quoted_list, size, word};

pub(crate) const AUTO_POOL: &str = "System.Storage.PhysicalDisk.AutoPool.Enabled";
pub(crate) const FLUSH_CACHE: &str = "System.Storage.NestedResiliency.DisableWriteCacheOnNodeDown.Enabled";
pub(crate) const SCAN_TASK: &str = "Data Integrity Scan for Crash Recovery";
pub(crate) const CONTENTS: [&str; 3] = ["Empty", "Partitions", "OtherPool"];

/// ResiliencySettingName, PhysicalDiskRedundancy and NumberOfDataCopies.
pub(crate) fn resiliency_words(resiliency: Resiliency) -> (&'static str, u32, u32) {
    match resiliency {
        Resiliency::Simple => ("Simple", 0, 1),
        Resiliency::TwoWayMirror => ("Mirror", 1, 2),
        Resiliency::ThreeWayMirror => ("Mirror", 2, 3),
        Resiliency::NestedMirror => ("Mirror", 3, 4),
        Resiliency::SingleParity => ("Parity", 1, 1),
        Resiliency::DualParity => ("Parity", 2, 1),
        Resiliency::NestedParity => ("Parity", 1, 2),
    }
}

/// Whether Windows shows its tiers as objects of their own.
pub(crate) fn is_tiered(volume: &Volume) -> bool {
    !matches!(&volume.tiers[..], [only] if only.template.is_none())
}

pub(crate) fn tier_name(volume: &Volume, tier: usize) -> String {
    let template = volume.tiers.get(tier).and_then(|it| it.template.clone());
    format!("{}-{}", volume.name, template.unwrap_or_else(|| unnamed_tier(tier)))
}

fn unnamed_tier(tier: usize) -> Name {
    format!("Tier{}", tier + 1).into()
}

/// The cmdlets of the Storage module have no `-Cluster`; they find the one cluster that has the pool.
pub(super) fn takes_cluster(order: &Order) -> bool {
    matches!(order, Order::Enable(..) | Order::Disable | Order::EmptyNode(_))
}

pub(super) fn line(world: &World, order: &Order) -> Line {
    let piped = |from: String, to: &str| Line::whole(format!("{from} | {to}"));
    let with_drives = |line: Line, ids: &[DriveId]| line.raw("PhysicalDisks", format!("({})", drives(ids)));
    match order {
        Order::AddDrives { hosts: list, spec, count } => {
            let line = Line::new("Add-LabDrive").list(&hosts(world, list)).name("Media", spec.media.name());
            let line =
                line.raw("Size", size(spec.size)).raw("Count", *count).name("Model", spec.model.as_str());
            with_optional(
                line,
                "Contents",
                (spec.contents != Contents::Empty).then_some(CONTENTS[spec.contents as usize]),
            )
        }
        Order::Wipe(id) => {
            let host = world.drives().find(|it| it.id == *id).map(|it| world.host_name(it.host));
            let get =
                with_optional(Line::whole(drives(&[*id])), "CimSession", host.as_ref().map(Name::as_str));
            piped(get.done(), "Reset-PhysicalDisk")
        }
        Order::Enable(config, pool) => {
            let line = with_optional(
                Line::new("Enable-ClusterS2D"),
                "PoolFriendlyName",
                pool.as_ref().map(Name::as_str),
            );
            let line = with_optional(line, "CacheState", config.is_cache_off.then_some("Disabled"));
            with_optional(line, "CacheDeviceModel", config.cache_model.as_ref().map(Name::as_str))
                .unless("Autoconfig", pool.is_some())
                .switch("SkipEligibilityChecks", config.skips_checks)
        }
        Order::Disable => Line::new("Disable-ClusterS2D"),
        Order::AddPool(name, ids) => {
            with_drives(Line::new("New-StoragePool Cluster*").name("FriendlyName", name.as_str()), ids)
        }
        Order::RemovePool => Line::new("Remove-StoragePool").arg(pool_name(world)),
        Order::Claim(ids) => with_drives(in_pool(world, "Add-PhysicalDisk"), ids),
        Order::Retire(id, is_retired) => {
            let is_cache =
                world.drives().any(|it| it.id == *id && it.usage == lab_world::spaces::Usage::Cache);
            let usual = if is_cache { "Journal" } else { "AutoSelect" };
            piped(drives(&[*id]), "Set-PhysicalDisk")
                .name("Usage", if *is_retired { "Retired" } else { usual })
        }
        Order::RemoveDrive(id) => with_drives(in_pool(world, "Remove-PhysicalDisk"), &[*id]),
        Order::Maintain(host, on) => piped(
            format!(
                "Get-StorageFaultDomain -Type StorageScaleUnit | Where-Object FriendlyName -eq {}",
                word(world.host_name(*host).as_str())
            ),
            if *on { "Enable-StorageMaintenanceMode" } else { "Disable-StorageMaintenanceMode" },
        ),
        Order::EmptyNode(host) => {
            Line::new("Remove-ClusterNode").arg(world.host_name(*host).as_str()).switch("CleanupDisks", true)
        }
        Order::AddTemplate(it) => {
            with_layout(new_tier(world, &it.name), Some(it.resiliency), Some(it.media), it.columns)
        }
        Order::RemoveTemplate(name) => Line::new("Remove-StorageTier").arg(name.as_str()),
        Order::AddVolume(spec) => add_volume(world, spec),
        Order::Resize { volume, tier, size: bytes } => {
            resize_line(world, volume, *tier as usize).raw("Size", size(*bytes))
        }
        Order::RemoveVolume(name) => Line::new("Remove-VirtualDisk").arg(name.as_str()),
        Order::Scan => piped(Line::new("Get-ScheduledTask").arg(SCAN_TASK).done(), "Start-ScheduledTask"),
        Order::UpdatePool => Line::new("Update-StoragePool").arg(pool_name(world)),
        Order::Optimize => Line::new("Optimize-StoragePool").arg(pool_name(world)),
        Order::Set(setting, value) => setting_line(world, *setting, *value),
    }
}

fn with_optional(line: Line, param: &str, value: Option<&str>) -> Line {
    value.into_iter().fold(line, |line, value| line.name(param, value))
}

fn pool_name(world: &World) -> &str {
    world.spaces().and_then(|it| it.pool.as_ref()).map_or("S2D*", |it| it.name.as_str())
}

fn in_pool(world: &World, cmdlet: &str) -> Line {
    Line::new(cmdlet).name("StoragePoolFriendlyName", pool_name(world))
}

fn drives(ids: &[DriveId]) -> String {
    let serials: Vec<Name> = ids.iter().map(|id| id.serial_number().into()).collect();
    // In Windows, -SerialNumber takes only one.
    let get = if ids.len() > 1 {
        "Get-PhysicalDisk | Where-Object SerialNumber -in"
    } else {
        "Get-PhysicalDisk -SerialNumber"
    };
    Line::new(get).list(&serials).done()
}

fn new_tier(world: &World, name: &Name) -> Line {
    in_pool(world, "New-StorageTier").name("FriendlyName", name.as_str())
}

fn with_layout(
    mut line: Line,
    resiliency: Option<Resiliency>,
    media: Option<Media>,
    columns: Option<u32>,
) -> Line {
    if let Some(resiliency) = resiliency {
        let (name, redundancy, copies) = resiliency_words(resiliency);
        line = line.name("ResiliencySettingName", name).raw("PhysicalDiskRedundancy", redundancy);
        if resiliency.is_nested() {
            line = line.raw("NumberOfDataCopies", copies);
        }
    }
    let line = with_optional(line, "MediaType", media.map(Media::name));
    columns.into_iter().fold(line, |line, columns| line.raw("NumberOfColumns", columns))
}

fn add_volume(world: &World, spec: &VolumeSpec) -> Line {
    let line = in_pool(world, "New-Volume").name("FriendlyName", spec.name.as_str());
    let line = line.name("FileSystem", if spec.is_refs { "CSVFS_ReFS" } else { "CSVFS_NTFS" });
    let mut line = with_optional(line, "ProvisioningType", spec.is_thin.then_some("Thin"));
    if !spec.hosts.is_empty() {
        line = line.raw(
            "StorageFaultDomainsToUse",
            format!("(Get-StorageScaleUnit {})", quoted_list(&hosts(world, &spec.hosts))),
        );
    }
    match &spec.tiers[..] {
        [it] if it.template.is_none() => {
            with_layout(line.raw("Size", size(it.size)), it.resiliency, it.media, it.columns)
        }
        tiers => with_tiers(world, line, tiers),
    }
}

/// Windows makes tiers only from templates, so a tier without one gets one for the moment.
fn with_tiers(world: &World, mut line: Line, tiers: &[TierSpec]) -> Line {
    let (mut before, mut after, mut names, mut sizes) =
        (String::new(), String::new(), Vec::new(), Vec::new());
    for (at, tier) in tiers.iter().enumerate() {
        let name = tier.template.clone().unwrap_or_else(|| unnamed_tier(at));
        if tier.template.is_none() {
            before += &(with_layout(new_tier(world, &name), tier.resiliency, tier.media, tier.columns)
                .done()
                + "; ");
            after += &format!("; Remove-StorageTier {name}");
        } else if at == 0 {
            line = with_layout(line, tier.resiliency, tier.media, tier.columns);
        }
        names.push(name);
        sizes.push(size(tier.size));
    }
    let line = line.names("StorageTierFriendlyNames", &names).raw("StorageTierSizes", sizes.join(", "));
    Line::whole(before + &line.done() + &after)
}

fn resize_line(world: &World, name: &Name, tier: usize) -> Line {
    match world.spaces().and_then(|it| it.volume(name.as_str())).filter(|it| is_tiered(it)) {
        Some(volume) => Line::new("Resize-StorageTier").arg(tier_name(volume, tier).as_str()),
        None => Line::new("Resize-VirtualDisk").arg(name.as_str()),
    }
}

fn setting_line(world: &World, setting: Setting, value: u32) -> Line {
    let truth = if value == 0 { "$false" } else { "$true" };
    let health = |name: &str| {
        Line::new("Get-StorageSubSystem Cluster* | Set-StorageHealthSetting")
            .name("Name", name)
            .raw("Value", truth)
    };
    match setting {
        Setting::RepairQueueDepth => {
            Line::new("Set-StorageSubSystem Cluster*").raw("VirtualDiskRepairQueueDepth", value)
        }
        Setting::AutoPool => health(AUTO_POOL),
        Setting::FlushCacheOnNodeDown => health(FLUSH_CACHE),
        Setting::ReadOnly => Line::new("Set-StoragePool").arg(pool_name(world)).raw("IsReadOnly", truth),
    }
}
