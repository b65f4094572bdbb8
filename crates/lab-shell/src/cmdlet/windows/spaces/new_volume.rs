//! `New-Volume` in the pool: a virtual disk, its file system and its shared volume (facts: s2d C2).

use lab_units::Bytes;
use lab_world::spaces::{Media, Order, Tier, TierSpec, VolumeSpec};

use super::domain::SCALE_UNITS;
use super::pool::{POOL, POOL_NAME, named_pool};
use super::resiliency::{AWARENESS, COLUMNS, COPIES, GROUPS, MEDIA, REDUNDANCY, SETTING, requested};
use super::scope::{CLUSTER_LIMIT, Scope, order};
use super::select::{TEXTS, given_of, is_given};
use super::thing::Thing;
use super::tier::{TEMPLATES, templates_among};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::common::wait;
use crate::cmdlet::windows::edit::invalid_argument;
use crate::cmdlet::windows::storage::volume::volume_object;
use crate::value::number::to_int;

const TIER_NAMES: &str = "StorageTierFriendlyNames";
const TIER_SIZES: &str = "StorageTierSizes";
const NODES: &str = "StorageFaultDomainsToUse";

const PARAMS: [Param; 16] = [
    POOL_NAME,
    POOL,
    Param::new("Size", Kind::Size, "The usable size, not counting the redundant copies.")
        .not_with(&[TIER_SIZES]),
    Param::new("UseMaximumSize", Kind::Switch, "Uses all available capacity, which leaves no reserve.")
        .not_with(&["Size", TIER_SIZES]),
    SETTING,
    REDUNDANCY,
    COPIES,
    COLUMNS,
    GROUPS,
    MEDIA,
    AWARENESS,
    Param::new("ProvisioningType", Kind::Choice(&["Fixed", "Thin"]), "The default is Fixed."),
    Param::new(TIER_NAMES, TEXTS, "One or two tier templates. Writes go to the first."),
    Param::new("StorageTiers", Kind::Any, "The tier templates, from Get-StorageTier.")
        .not_with(&[TIER_NAMES]),
    Param::new(TIER_SIZES, Kind::List(&Kind::Size), "The size of each tier."),
    Param::new(NODES, Kind::Any, "The nodes that store the volume, from Get-StorageFaultDomain."),
];

/// The parameters for a whole disk, followed by those for the pool.
pub(in crate::cmdlet::windows) const fn signature(for_disk: [Param; 7]) -> [Param; 7 + PARAMS.len()] {
    let mut all = [POOL; _];
    let (first, rest) = all.split_at_mut(for_disk.len());
    first.copy_from_slice(&for_disk);
    rest.copy_from_slice(&PARAMS);
    all
}

pub(in crate::cmdlet::windows) fn is_asked(run: &Invocation<'_>) -> bool {
    PARAMS.iter().any(|param| is_given(run, param.name))
        || run.word("FileSystem").starts_with("CSVFS")
        || run.world().spaces_cluster().is_some()
            && !is_given(run, "DiskNumber")
            && !is_given(run, "InputObject")
}

pub(in crate::cmdlet::windows) async fn create(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    if is_given(run, "DriveLetter") {
        let fact = "In the lab, every volume of a pool is a shared volume, without a drive letter.";
        return Err(ErrorRecord::gap("NotModelled", fact).hint("Omit -DriveLetter and -AccessPath."));
    }
    if let Some(param) = ["DiskNumber", "InputObject"].iter().find(|it| is_given(run, it)) {
        let fact =
            format!("-{param} is for a volume on a whole disk, but other parameters ask for one in a pool.");
        return Err(invalid_argument("AmbiguousParameterSet", &fact, "Omit one or the other."));
    }
    let (scope, name) = (named_pool(run)?, Name::from(run.word("FriendlyName")));
    let hosts = hosts(run, &scope)?;
    let spec = VolumeSpec {
        name: name.clone(),
        tiers: tiers(run, &scope, &hosts)?,
        is_thin: run.text("ProvisioningType") == Some("Thin"),
        is_refs: !run.word("FileSystem").ends_with("NTFS"),
        hosts,
    };
    if !order(run, name.as_str(), Order::AddVolume(spec))? {
        return Ok(());
    }
    if run.text("FileSystem").is_some_and(|it| !it.starts_with("CSVFS")) {
        run.warn("In the lab, every volume of the pool becomes a Cluster Shared Volume.");
    }
    if run.bytes("AllocationUnitSize").is_some_and(|it| it != Bytes::kib(4)) {
        run.warn("In the lab, every volume of the pool has allocation units of 4 KB.");
    }
    let Some(lun) = run.world().lun_of_virtual_disk(&name) else { return Ok(()) };
    let slowness = |tier: &Tier| (tier.resiliency.is_parity(), tier.media == Media::Hdd);
    // Facts: s2d R5. Sorting the tiers would change the runs of exported scripts.
    if run.world().virtual_disk(lun).is_some_and(|it| !it.tiers.is_sorted_by_key(slowness)) {
        run.warn("In the lab, the first tier is the performance tier, and takes the writes. Name the mirror, or the faster drives, first.");
    }
    wait(run, CLUSTER_LIMIT, &format!("Creating {name}"), |world| is_usable(world, lun)).await?;
    let disk = run.world().disk_number(scope.host, lun);
    run.emit_all(disk.and_then(|disk| volume_object(run.world(), scope.host, disk)));
    Ok(())
}

fn is_usable(world: &World, lun: LunId) -> bool {
    let is_online = |group| world.group(group).is_some_and(|it| it.state == GroupState::Online);
    world.is_stored_everywhere()
        && world.csvs.values().any(|it| it.lun == lun && it.coordinator.is_some() && is_online(it.group))
}

fn hosts(run: &Invocation<'_>, scope: &Scope) -> Result<Vec<HostId>, ErrorRecord> {
    let units = if is_given(run, NODES) { given_of(run, scope, NODES, &SCALE_UNITS)? } else { Vec::new() };
    Ok(scope.hosts().into_iter().filter(|host| units.contains(&Thing::ScaleUnit(*host))).collect())
}

fn tiers(run: &Invocation<'_>, scope: &Scope, hosts: &[HostId]) -> Result<Vec<TierSpec>, ErrorRecord> {
    let names = templates(run, scope)?;
    let layout = requested(run, scope)?;
    let mut tiers: Vec<_> =
        names.into_iter().map(|name| TierSpec { template: Some(name), ..layout.clone() }).collect();
    tiers.extend(tiers.is_empty().then_some(layout));
    let mut sizes: Vec<_> = run
        .items(TIER_SIZES)
        .iter()
        .filter_map(to_int)
        .map(|it| Bytes(it.unsigned_abs()))
        .chain(run.bytes("Size"))
        .collect();
    if run.flag("UseMaximumSize") {
        sizes.push(scope.spaces.largest(&tiers[0], hosts).map_err(|it| error_of(&Refusal::Spaces(it)))?);
    }
    if sizes.len() != tiers.len() {
        let remedy = "Specify -Size, or as many -StorageTierSizes as -StorageTierFriendlyNames.";
        return Err(invalid_argument(
            "SizeMissing",
            "A volume needs a size, or a size for each of its tiers.",
            remedy,
        ));
    }
    Ok(tiers.into_iter().zip(sizes).map(|(tier, size)| TierSpec { size, ..tier }).collect())
}

fn templates(run: &Invocation<'_>, scope: &Scope) -> Result<Vec<Name>, ErrorRecord> {
    let mut names: Vec<_> = run.names(TIER_NAMES)?.into_iter().map(Name::from).collect();
    if is_given(run, "StorageTiers") {
        let given = given_of(run, scope, "StorageTiers", &TEMPLATES)?;
        names.extend(templates_among(scope, &given).iter().map(|it| it.name.clone()));
    }
    let resiliency = [SETTING, REDUNDANCY, COPIES].into_iter().find(|it| is_given(run, it.name));
    match &names[..] {
        [_, ..] if let Some(param) = resiliency => Err(invalid_argument(
            "ResiliencyWithTiers",
            &format!(
                "In the lab, a tier has the resiliency of its template, which -{} cannot change.",
                param.name
            ),
            "Omit the parameter, or create another template with New-StorageTier.",
        )
        .into_gap()),
        [first, second] if first.is(second.as_str()) => Err(invalid_argument(
            "SameTier",
            &format!("The tier {first} is named twice."),
            "Name two different tiers, or one.",
        )),
        _ => Ok(names),
    }
}
