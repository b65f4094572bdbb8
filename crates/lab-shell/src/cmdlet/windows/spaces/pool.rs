//! Storage pools (facts: s2d C4).

use lab_world::spaces::{Health, Order, PoolState, Setting, Usage};

use super::drive::{DISKS, given_drives};
use super::scope::{Scope, order, wait_for_jobs};
use super::select::{
    HEALTH, ID, INPUT, NAME, Noun, OWNER, SESSION, check_fixed, emit_new, given_of, list, targets,
};
use super::subsystem::{SUBSYSTEM_NAME, named_subsystem};
use super::thing::Thing;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::system::arguments::not_modelled;
use crate::types::spaces as views;

pub(super) const POOLS: Noun = Noun {
    what: "storage pool",
    all: |scope| {
        let own = Vec::from_iter(scope.has_two_primordial_pools().then_some(Thing::HostPrimordial));
        [vec![Thing::Primordial], own, (REAL_POOLS.all)(scope)].concat()
    },
};
pub(super) const REAL_POOLS: Noun = Noun {
    what: "pool of Storage Spaces Direct",
    all: |scope| scope.spaces.pool.iter().map(|_| Thing::Pool).collect(),
};

pub(super) const POOL: Param = Param::new("StoragePool", Kind::Any, "The pool, from Get-StoragePool.")
    .from_pipe(Pipe::Type(&["StoragePool"]));
pub(super) const POOL_NAME: Param =
    Param::new("StoragePoolFriendlyName", Kind::Text, "The pool. Wildcards are allowed.")
        .alias(&["StoragePoolName"]);
const WRITE_CACHE: Param =
    Param::new("WriteCacheSizeDefault", Kind::Int, "Must be 0, because a volume has no cache of its own.");
const PROVISIONING: Param = Param::new("ProvisioningTypeDefault", Kind::Text, "Must be Fixed.");
const AWARENESS: Param =
    Param::new("FaultDomainAwarenessDefault", Kind::Text, "Must match the pool's current value.");
const RESILIENCY: Param = Param::new("ResiliencySettingNameDefault", Kind::Text, "Must be Mirror.");

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-StoragePool",
    synopsis: "Lists the storage pools. The primordial pool represents the disks from which pools are created.",
    notes: &["As on Windows, a cluster node has two primordial pools."],
    signature: &[
        NAME,
        ID,
        Param::new("IsPrimordial", Kind::Bool, "Only the primordial pool, or only the others."),
        HEALTH,
        OWNER,
        SESSION,
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset s2d\n(Get-StoragePool -IsPrimordial $false).FriendlyName",
        output: "S2D on CLUSTER1",
    }],
    run: Run::Now(|run| list(run, &POOLS)),
    ..WINDOWS_CMDLET
};

pub(super) const NEW: Cmdlet = Cmdlet {
    name: "New-StoragePool",
    synopsis: "Creates the pool for a cluster in which Storage Spaces Direct was enabled with -Autoconfig $false.",
    signature: &[
        SUBSYSTEM_NAME.at(0).list_in_windows(),
        INPUT,
        Param::new("FriendlyName", Kind::Text, "The name.")
            .required()
            .exact_alias(&["StoragePoolFriendlyName"]),
        DISKS,
        WRITE_CACHE,
        PROVISIONING,
        RESILIENCY,
        SESSION,
    ],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset s2d -Bare\nAdd-LabDrive 'N1', 'N2', 'N3' -Media SSD -Size 1TB -Count 4\nEnable-ClusterS2D -Autoconfig $false -CacheState Disabled | Out-Null\n(New-StoragePool Cluster* -FriendlyName Pool1 -PhysicalDisks (Get-PhysicalDisk -CanPool $true)).Size / 1tb",
        output: "12",
    }],
    run: Run::Now(create_pool),
    ..WINDOWS_CMDLET
};

pub(super) const SET: Cmdlet = Cmdlet {
    name: "Set-StoragePool",
    synopsis: "Makes the pool read-only, or writable again. Its volumes stay online.",
    signature: &[
        NAME.single_in_windows(),
        ID.single_in_windows(),
        INPUT,
        Param::new("IsReadOnly", Kind::Bool, "Whether changes to the pool are refused."),
        PROVISIONING,
        RESILIENCY,
        AWARENESS,
        SESSION,
    ],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset s2d\nSet-StoragePool S2D* -IsReadOnly $true\n(Get-StoragePool S2D*).ReadOnlyReason",
        output: "Policy",
    }],
    run: Run::Now(set_pool),
    ..WINDOWS_CMDLET
};

pub(super) const OPTIMIZE: Cmdlet = Cmdlet {
    name: "Optimize-StoragePool",
    synopsis: "Rebalances the data across the drives. The cmdlet waits for this to finish, unless you specify -AsJob.",
    signature: &[NAME, ID, INPUT, SESSION],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset s2d\nAdd-LabDrive 'N1', 'N2', 'N3' -Media SSD -Size 2TB\nWait-Lab 2m\nOptimize-StoragePool S2D*\n(Get-PhysicalDisk)[-1].AllocatedSize -gt 0",
        output: "True",
    }],
    run: Run::Waits(|run| Box::pin(optimize(run))),
    ..WINDOWS_CMDLET
};

pub(super) const UPDATE: Cmdlet = Cmdlet {
    name: "Update-StoragePool",
    synopsis: "Upgrades the pool after Update-ClusterFunctionalLevel, so that it supports the volumes of the new version.",
    signature: &[NAME, ID, INPUT, SESSION],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset s2d\nUpdate-StoragePool S2D* -Confirm:$false; $?",
        output: "True",
    }],
    run: Run::Now(update_pool),
    ..WINDOWS_CMDLET
};

pub(super) const REMOVE: Cmdlet = Cmdlet {
    name: "Remove-StoragePool",
    synopsis: "Deletes a pool that has no volumes.",
    signature: &[NAME, ID, INPUT, SESSION],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset s2d -Bare\nAdd-LabDrive 'N1', 'N2', 'N3' -Media SSD -Count 4\nEnable-ClusterS2D -CacheState Disabled | Out-Null\nGet-VirtualDisk | Remove-VirtualDisk\nRemove-StoragePool S2D*\n(Get-StoragePool).FriendlyName",
        output: "Primordial\nPrimordial",
    }],
    run: Run::Now(|run| change_pool(run, Order::RemovePool).map(drop)),
    ..WINDOWS_CMDLET
};

fn create_pool(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    Scope::one(run)?.check_enabled().map_err(|_| {
        not_modelled(
            "The lab has pools only with Storage Spaces Direct.",
            "Run Enable-ClusterS2D -Autoconfig $false first.",
        )
    })?;
    check_defaults(run)?;
    check_fixed(run, WRITE_CACHE.name, "0", "Enable-ClusterS2D chooses the cache.")?;
    let (scope, name) = (named_subsystem(run)?, run.word("FriendlyName"));
    if order(run, &name, Order::AddPool(name.as_str().into(), given_drives(run, &scope)?))? {
        emit_new(run, &scope, Thing::Pool)?;
    }
    Ok(())
}

fn check_defaults(run: &Invocation<'_>) -> Result<(), ErrorRecord> {
    check_fixed(run, PROVISIONING.name, "Fixed", "Pass -ProvisioningType to New-Volume.")?;
    check_fixed(run, RESILIENCY.name, "Mirror", "Pass -ResiliencySettingName to New-Volume.")
}

fn set_pool(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    check_defaults(run)?;
    let own = Scope::one(run)?.fault_domain_type();
    check_fixed(
        run,
        AWARENESS.name,
        own,
        "Racks are used only if they are defined before you run Enable-ClusterS2D.",
    )?;
    match run.truth("IsReadOnly") {
        Some(is_on) => change_pool(run, Order::Set(Setting::ReadOnly, is_on.into())).map(drop),
        None => targets(run, &REAL_POOLS).map(drop),
    }
}

async fn optimize(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    if change_pool(run, Order::Optimize)? && run.waits() {
        // The job begins with a timer, not with the order.
        let soon = run.session().now() + lab_kernel::SimDuration::from_secs(1);
        run.advance_to(soon).await?;
        wait_for_jobs(run, None).await?;
    }
    Ok(())
}

/// Facts: upgrade §5.
fn update_pool(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let (scope, found) = targets(run, &REAL_POOLS)?;
    if scope.spaces.is_pool_outdated() {
        return change_pool(run, Order::UpdatePool).map(drop);
    }
    let world = &scope.world;
    let is_newer = |host| world.database().is_some_and(|it| world.hosts[host].version != it.version);
    if !found.is_empty()
        && run.should_process(scope.pool()?.name.as_str())
        && world.node_hosts().any(is_newer)
    {
        run.warn(
            "The pool keeps its version. Upgrade every node and run Update-ClusterFunctionalLevel first.",
        );
    }
    Ok(())
}

fn change_pool(run: &mut Invocation<'_>, change: Order) -> Result<bool, ErrorRecord> {
    let (scope, found) = targets(run, &REAL_POOLS)?;
    Ok(!found.is_empty() && order(run, scope.pool()?.name.as_str(), change)?)
}

/// The scope of a cmdlet that works in the pool. There is only one, so it need not be named.
pub(super) fn named_pool(run: &mut Invocation<'_>) -> Result<Scope, ErrorRecord> {
    let scope = Scope::one(run)?;
    let name = &scope.pool()?.name;
    if run.value(POOL.name).is_some() {
        given_of(run, &scope, POOL.name, &REAL_POOLS)?;
    }
    for pattern in run.texts(POOL_NAME.name) {
        if !name.is(&pattern) && !is_like(run, name.as_str(), &pattern)? {
            return Err(find::unknown("storage pool", &pattern, &[name], ""));
        }
    }
    Ok(scope)
}

pub(super) fn primordial(scope: &Scope) -> Object {
    let pool = scope
        .object("StoragePool", "Primordial", Health::Healthy, &["OK"])
        .with("IsPrimordial", true)
        .with("IsReadOnly", false);
    if scope.spaces.drives.is_empty() {
        return pool;
    }
    let pooled = scope.drives().filter(|it| it.is_pooled()).map(|it| it.spec.size.0).sum();
    with_sizes(scope, pool, scope.drives().map(|it| it.spec.size.0).sum(), pooled)
}

pub(super) fn host_primordial_id(scope: &Scope) -> String {
    scope.unique_id("Primordial", scope.world.host_name(scope.host).as_str())
}

pub(super) fn object(scope: &Scope) -> Object {
    let (state, name) = (scope.spaces.pool_state(), scope.pool().map_or("", |it| it.name.as_str()));
    let (health, status) = state.in_windows();
    let reason = match state {
        PoolState::Ok | PoolState::Degraded => None,
        PoolState::ReadOnly => Some("Policy"),
        PoolState::NoQuorum => Some("Incomplete"),
    };
    let pool = scope
        .object("StoragePool", name, health, &[status])
        .with("IsPrimordial", false)
        .with("IsReadOnly", reason.is_some())
        .with("ReadOnlyReason", reason.unwrap_or("None"))
        .with("IsClustered", true)
        // Facts: powershell §2.
        .with("Version", scope.pool().ok().and_then(|it| it.version).map(|it| it.to_string()))
        .with(AWARENESS.name, scope.fault_domain_type())
        .with(PROVISIONING.name, "Fixed")
        .with(RESILIENCY.name, "Mirror");
    // A retired drive counts until it is removed.
    let size = scope.drives().filter(|it| it.usage == Usage::Capacity).map(|it| it.spec.size.0).sum();
    with_sizes(scope, pool, size, scope.spaces.capacity().allocated.0)
}

fn with_sizes(scope: &Scope, pool: Object, size: u64, allocated: u64) -> Object {
    let pool = pool.with("Size", size).with("AllocatedSize", allocated);
    if scope.has_newer_tools() { pool.viewed(&views::POOL) } else { pool }
}
