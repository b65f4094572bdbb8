//! Storage subsystems, and the settings of the cluster's (facts: s2d C8).

use lab_world::spaces::{Health, Order, Setting};

use super::scope::{Scope, order};
use super::select::{HEALTH, ID, INPUT, NAME, Noun, OWNER, SESSION, TEXTS, given_of, list, targets};
use super::thing::Thing;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::common::emit_named;
use crate::cmdlet::windows::edit::invalid_argument;
use crate::mirror::spaces::{AUTO_POOL, FLUSH_CACHE};

pub(super) const SUBSYSTEMS: Noun = Noun {
    what: "storage subsystem",
    all: |scope| [vec![Thing::HostSubsystem], (CLUSTERED.all)(scope)].concat(),
};
const CLUSTERED: Noun = Noun {
    what: "clustered storage subsystem",
    all: |scope| scope.cluster_name().iter().map(|_| Thing::ClusterSubsystem).collect(),
};

pub(super) const SUBSYSTEM_NAME: Param =
    Param::new("StorageSubSystemFriendlyName", Kind::Text, "The cluster's subsystem. Wildcards are allowed.")
        .alias(&["StorageSubSystemName"]);
const QUEUE_DEPTH: &str = "VirtualDiskRepairQueueDepth";
const SETTINGS: [(&str, Setting); 2] =
    [(AUTO_POOL, Setting::AutoPool), (FLUSH_CACHE, Setting::FlushCacheOnNodeDown)];

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-StorageSubSystem",
    synopsis: "Lists the Storage Spaces subsystems of a host and of its cluster.",
    signature: &[NAME, ID, Param::new("Model", TEXTS, "Only these models."), HEALTH, OWNER, SESSION],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv\n(Get-StorageSubSystem Cluster* -CimSession HV1).FriendlyName",
        output: "Clustered Windows Storage on CLUSTER1",
    }],
    run: Run::Now(|run| list(run, &SUBSYSTEMS)),
    ..WINDOWS_CMDLET
};

pub(super) const SET: Cmdlet = Cmdlet {
    name: "Set-StorageSubSystem",
    synopsis: "Sets the repair speed (2022 and later).",
    signature: &[
        NAME.single_in_windows(),
        ID.single_in_windows(),
        INPUT,
        Param::new(QUEUE_DEPTH, Kind::IntIn(1, 16), "1, 2, 4, 8 or 16. The initial value is 4.").required(),
        SESSION,
    ],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset s2d\nSet-StorageSubSystem Cluster* -VirtualDiskRepairQueueDepth 8\n(Get-StorageSubSystem Cluster*).VirtualDiskRepairQueueDepth",
        output: "8",
    }],
    run: Run::Now(set),
    ..WINDOWS_CMDLET
};

pub(super) const GET_SETTING: Cmdlet = Cmdlet {
    name: "Get-StorageHealthSetting",
    synopsis: "Shows the two Health Service settings that the lab models: automatic pooling, and the write cache while a node is down.",
    signature: &[
        Param::new("Name", TEXTS, "Only these names. Wildcards are allowed.").single_in_windows(),
        INPUT,
        SUBSYSTEM_NAME,
        SESSION.single_in_windows(),
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset s2d\n(Get-StorageSubSystem Cluster* | Get-StorageHealthSetting -Name '*AutoPool*').Value",
        output: "True",
    }],
    run: Run::Now(list_settings),
    ..WINDOWS_CMDLET
};

pub(super) const SET_SETTING: Cmdlet = Cmdlet {
    name: "Set-StorageHealthSetting",
    synopsis: "Changes a setting of the Health Service.",
    signature: &[
        Param::new("Name", Kind::Text, "The setting. Get-StorageHealthSetting lists them.").required(),
        Param::new("Value", Kind::Text, "True or False.").required(),
        INPUT,
        SUBSYSTEM_NAME,
        SESSION.single_in_windows(),
    ],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset s2d\nGet-StorageSubSystem Cluster* | Set-StorageHealthSetting -Name 'System.Storage.PhysicalDisk.AutoPool.Enabled' -Value False\n(Get-StorageHealthSetting -Name '*AutoPool*').Value",
        output: "False",
    }],
    run: Run::Now(change_setting),
    ..WINDOWS_CMDLET
};

pub(super) const UPDATE_CACHE: Cmdlet = Cmdlet {
    name: "Update-StorageProviderCache",
    synopsis: "Does nothing: the lab's lists of drives and pools are always current.",
    signature: &[Param::new("DiscoveryLevel", Kind::Text, "Accepted."), SESSION],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset s2d\nUpdate-StorageProviderCache; 'ready'",
        output: "ready",
    }],
    run: Run::Now(|run| Scope::all(run).map(drop)),
    ..WINDOWS_CMDLET
};

fn set(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    if !targets(run, &CLUSTERED)?.1.is_empty() {
        order(
            run,
            QUEUE_DEPTH,
            Order::Set(Setting::RepairQueueDepth, run.count(QUEUE_DEPTH).unwrap_or_default()),
        )?;
    }
    Ok(())
}

fn list_settings(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let scope = named_subsystem(run)?;
    run.texts("Name")
        .iter()
        .filter(|name| !name.contains('*'))
        .try_for_each(|name| setting(name).map(drop))?;
    let object = |(name, setting)| {
        let value = if scope.spaces.setting(setting) == 1 { "True" } else { "False" };
        Object::new("StorageHealthSetting").with("Name", name).with("Value", value)
    };
    emit_named(run, "Name", "health setting", SETTINGS.map(object).to_vec())
}

fn change_setting(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    named_subsystem(run)?;
    let (name, given) = (run.word("Name"), run.word("Value"));
    let setting = setting(&name)?;
    let value = ["False", "True"].iter().position(|it| same_name(it, &given));
    let value = value.ok_or_else(|| {
        invalid_argument("NotASwitch", &format!("{name} cannot be '{given}'."), "Specify True or False.")
    })?;
    order(run, &name, Order::Set(setting, value as u32)).map(drop)
}

fn setting(name: &str) -> Result<Setting, ErrorRecord> {
    SETTINGS.iter().find(|it| same_name(it.0, name)).map(|it| it.1).ok_or_else(|| {
        let fact = format!("The lab has no health setting named '{name}'.");
        invalid_argument("NotModelled", &fact, "Get-StorageHealthSetting lists the available settings.")
    })
}

/// The scope of a cmdlet that works in the cluster's subsystem.
pub(super) fn named_subsystem(run: &mut Invocation<'_>) -> Result<Scope, ErrorRecord> {
    let scope = Scope::one(run)?;
    scope.check_enabled()?;
    if run.value(INPUT.name).is_some() {
        given_of(run, &scope, INPUT.name, &CLUSTERED)?;
    }
    let [friendly, full] = names(&scope);
    for pattern in run.texts(SUBSYSTEM_NAME.name) {
        if !is_like(run, friendly.as_str(), &pattern)? && !is_like(run, full.as_str(), &pattern)? {
            return Err(find::unknown(CLUSTERED.what, &pattern, &[&friendly, &full], ""));
        }
    }
    Ok(scope)
}

fn names(scope: &Scope) -> [Name; 2] {
    let cluster = scope.cluster_name().unwrap_or_default();
    [
        format!("Clustered Windows Storage on {cluster}").into(),
        format!("{cluster}.{}", scope.world.domain_name()).into(),
    ]
}

pub(super) fn of_host(scope: &Scope) -> Object {
    let host = scope.world.host_name(scope.host);
    scope
        .object("StorageSubSystem", &format!("Windows Storage on {host}"), Health::Healthy, &["OK"])
        .with("Name", host.as_str())
        .with("Model", "Windows Storage")
}

pub(super) fn of_cluster(scope: &Scope) -> Object {
    let [friendly, full] = names(scope);
    scope
        .object("StorageSubSystem", friendly.as_str(), super::health::overall(scope), &["OK"])
        .with("Name", full.as_str())
        .with("Model", "Clustered Windows Storage")
        .with_if(
            scope.spaces.rules.repair_speed,
            QUEUE_DEPTH,
            scope.spaces.setting(Setting::RepairQueueDepth),
        )
}
