//! Data Center Bridging, which is only stored (facts: networks C9).

use lab_world::upkeep::edit::Owner;

use super::adapter::store_key;
use super::qos_entry::{NAME, NAMES, PREFIX, create, entries, on_host, parameter, remove};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::common::emit_named;
use crate::cmdlet::windows::edit::{PASSTHRU, edit_host, invalid_argument, setting};
use crate::cmdlet::windows::server::install_feature::has_stored_feature;

const CLASS: &str = table::QOS_CLASS.name;
const PRIORITIES: Param =
    Param::new("Priority", Kind::List(&Kind::IntIn(0, 7)), "The IEEE 802.1p priorities.");
const FLOWS: Param = PRIORITIES.at(0).from_pipe(Pipe::Property);
const ALGORITHM: Param = Param::new(
    "Algorithm",
    Kind::Choice(&["ETS", "Strict"]),
    "ETS gives the class a share of the bandwidth. Strict sends its traffic first.",
)
.required();
const SHARE: Param =
    Param::new("BandwidthPercentage", Kind::IntIn(1, 100), "The class's share of a port's bandwidth.");
const WILLING: Param =
    Param::new("Willing", Kind::Bool, "Whether the physical switch may override the host.").at(0).required();
const ADAPTER: Param =
    Param::new("InterfaceAlias", Names::Nic.kind(), "For this adapter only.").alias(&["IfAlias"]);

pub(super) const NEW_CLASS: Cmdlet = Cmdlet {
    name: "New-NetQosTrafficClass",
    synopsis: "Reserves a share of each port for some priorities. Stored only: the simulation ignores it.",
    signature: &[NAME, PRIORITIES.required(), ALGORITHM, SHARE, CIM],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset classroom\nEnter-PSSession SEA-SVR1\n$WarningPreference = 'SilentlyContinue'\nInstall-WindowsFeature Data-Center-Bridging | Out-Null\n(New-NetQosTrafficClass SMB -Priority 3 -BandwidthPercentage 50 -Algorithm ETS).Bandwidth",
        output: "WARNING: Gap in the lab, line 5: The setting NetQosTrafficClass of a host is stored only: the simulation ignores it. On Windows, it can change the result.\n50",
    }],
    run: Run::Now(|run| on_each(run, new_class)),
    ..WINDOWS_CMDLET
};

pub(super) const GET_CLASS: Cmdlet = Cmdlet {
    name: "Get-NetQosTrafficClass",
    synopsis: "Lists the traffic classes. The default class gets the remaining bandwidth.",
    signature: &[NAMES, CIM],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset classroom\nEnter-PSSession SEA-SVR1\n$WarningPreference = 'SilentlyContinue'\nInstall-WindowsFeature Data-Center-Bridging | Out-Null\nNew-NetQosTrafficClass SMB -Priority 3 -BandwidthPercentage 50 -Algorithm ETS | Out-Null\n(Get-NetQosTrafficClass).PriorityFriendly",
        output: "WARNING: Gap in the lab, line 5: The setting NetQosTrafficClass of a host is stored only: the simulation ignores it. On Windows, it can change the result.\n0-2,4-7\n3",
    }],
    run: Run::Now(|run| on_each(run, list_classes)),
    ..WINDOWS_CMDLET
};

pub(super) const REMOVE_CLASS: Cmdlet = Cmdlet {
    name: "Remove-NetQosTrafficClass",
    synopsis: "Removes traffic classes. If you name none, it removes all but the default class.",
    signature: &[NAMES, CIM],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset classroom\nEnter-PSSession SEA-SVR1\n$WarningPreference = 'SilentlyContinue'\nInstall-WindowsFeature Data-Center-Bridging | Out-Null\nNew-NetQosTrafficClass SMB -Priority 3 -Algorithm Strict | Remove-NetQosTrafficClass\n(Get-NetQosTrafficClass).Name",
        output: "WARNING: Gap in the lab, line 5: The setting NetQosTrafficClass of a host is stored only: the simulation ignores it. On Windows, it can change the result.\n[Default]",
    }],
    run: Run::Now(|run| on_each(run, |run, host| remove(run, host, CLASS, "traffic class"))),
    ..WINDOWS_CMDLET
};

pub(super) const GET_FLOW: Cmdlet = Cmdlet {
    name: "Get-NetQosFlowControl",
    synopsis: "Shows which priorities have flow control.",
    signature: &[FLOWS, CIM],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset classroom\nEnter-PSSession SEA-SVR1\n$WarningPreference = 'SilentlyContinue'\nInstall-WindowsFeature Data-Center-Bridging | Out-Null\n(Get-NetQosFlowControl 3).Enabled",
        output: "False",
    }],
    run: Run::Now(|run| on_each(run, list_flows)),
    ..WINDOWS_CMDLET
};

pub(super) const ENABLE_FLOW: Cmdlet = Cmdlet {
    name: "Enable-NetQosFlowControl",
    synopsis: "Turns flow control on for priorities. Stored only: the simulation ignores it.",
    signature: &[FLOWS, PASSTHRU, CIM],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset classroom\nEnter-PSSession SEA-SVR1\n$WarningPreference = 'SilentlyContinue'\nInstall-WindowsFeature Data-Center-Bridging | Out-Null\n(Enable-NetQosFlowControl 3 -PassThru).Enabled",
        output: "True",
    }],
    run: Run::Now(|run| on_each(run, |run, host| set_flows(run, host, "True"))),
    ..WINDOWS_CMDLET
};

pub(super) const DISABLE_FLOW: Cmdlet = Cmdlet {
    name: "Disable-NetQosFlowControl",
    synopsis: "Turns flow control off for priorities.",
    signature: &[FLOWS, PASSTHRU, CIM],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset classroom\nEnter-PSSession SEA-SVR1\n$WarningPreference = 'SilentlyContinue'\nInstall-WindowsFeature Data-Center-Bridging | Out-Null\n(Disable-NetQosFlowControl 3 -PassThru).Enabled",
        output: "False",
    }],
    run: Run::Now(|run| on_each(run, |run, host| set_flows(run, host, ""))),
    ..WINDOWS_CMDLET
};

pub(super) const GET_WILLING: Cmdlet = Cmdlet {
    name: "Get-NetQosDcbxSetting",
    synopsis: "Shows whether a host takes its QoS settings from the physical switch.",
    signature: &[ADAPTER.at(0), CIM],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset classroom\nEnter-PSSession SEA-SVR1\n$WarningPreference = 'SilentlyContinue'\nInstall-WindowsFeature Data-Center-Bridging | Out-Null\n(Get-NetQosDcbxSetting).Willing",
        output: "True",
    }],
    run: Run::Now(|run| on_each(run, show_willing)),
    ..WINDOWS_CMDLET
};

pub(super) const SET_WILLING: Cmdlet = Cmdlet {
    name: "Set-NetQosDcbxSetting",
    synopsis: "Sets whether a host takes its QoS settings from the physical switch. Stored only: the simulation ignores it.",
    signature: &[WILLING, ADAPTER, CIM],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset classroom\nEnter-PSSession SEA-SVR1\n$WarningPreference = 'SilentlyContinue'\nInstall-WindowsFeature Data-Center-Bridging | Out-Null\nSet-NetQosDcbxSetting -Willing $false\n(Get-NetQosDcbxSetting).Willing",
        output: "False",
    }],
    run: Run::Now(|run| on_each(run, set_willing)),
    ..WINDOWS_CMDLET
};

fn on_each(
    run: &mut Invocation<'_>,
    act: fn(&mut Invocation<'_>, HostId) -> Result<(), ErrorRecord>,
) -> Result<(), ErrorRecord> {
    on_each_host(run, "CimSession", |run, host| {
        check_reachable(run.world(), host)?;
        if !has_stored_feature(run.world(), host, "Data-Center-Bridging") {
            let fact = format!("Data Center Bridging is not installed on {}.", run.world().host_name(host));
            return Err(invalid_argument(
                "FeatureMissing",
                &fact,
                "Run Install-WindowsFeature Data-Center-Bridging.",
            ));
        }
        act(run, host)
    })
}

/// All of them, if none is given.
fn priorities(run: &Invocation<'_>) -> Vec<u32> {
    let given = run.texts(PRIORITIES.name);
    (0..8_u32).filter(|it| run.value(PRIORITIES.name).is_none() || given.contains(&it.to_string())).collect()
}

/// The share and the priorities of a stored class.
fn parse_class(text: &str) -> (u32, Vec<u32>) {
    let numbers =
        |name| parameter(text, name).unwrap_or_default().split(',').filter_map(|it| it.parse::<u32>().ok());
    (
        numbers(SHARE.name).next().unwrap_or(0),
        (0..8).filter(|it| numbers(PRIORITIES.name).any(|own| own == *it)).collect(),
    )
}

/// What is left for the default class.
fn default_class_share(world: &World, host: HostId) -> (u32, Vec<u32>) {
    let (mut left, mut free) = (100_u32, Vec::from_iter(0..8));
    for (share, taken) in entries(world, host, CLASS).into_iter().map(|it| parse_class(it.1)) {
        left = left.saturating_sub(share);
        free.retain(|it| !taken.contains(it));
    }
    (left, free)
}

fn new_class(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    let (left, free) = default_class_share(run.world(), host);
    let fact = match priorities(run).into_iter().find(|it| !free.contains(it)) {
        Some(taken) => format!("Priority {taken} already belongs to a traffic class."),
        None if run.count(SHARE.name) > Some(left) => {
            format!("The other traffic classes leave only {left} percent.")
        }
        None => return create(run, host, CLASS, stored_class),
    };
    Err(invalid_argument("TrafficClassUnfit", &fact, "Get-NetQosTrafficClass lists the classes."))
}

fn list_classes(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    let stored = entries(run.world(), host, CLASS).into_iter().map(|(name, text)| stored_class(name, text));
    let all = [class_object("[Default]", Some("ETS"), default_class_share(run.world(), host))]
        .into_iter()
        .chain(stored);
    let all = all.map(|it| on_host(run.world(), host, it)).collect();
    emit_named(run, NAMES.name, "traffic class", all)
}

fn stored_class(name: &str, text: &str) -> Object {
    class_object(name, parameter(text, ALGORITHM.name), parse_class(text))
}

fn class_object(name: &str, algorithm: Option<&str>, (share, priorities): (u32, Vec<u32>)) -> Object {
    let ranges = priorities.chunk_by(|one, next| one + 1 == *next).map(|range| match range {
        [first, .., last] => format!("{first}-{last}"),
        _ => range[0].to_string(),
    });
    Object::new("NetQosTrafficClass")
        .with("Name", name)
        .with("Algorithm", algorithm)
        .with("BandwidthPercentage", share)
        .with("PriorityFriendly", Vec::from_iter(ranges).join(","))
        .with("Priority", priorities)
        .with("PolicySet", "Global")
}

fn set_flows(run: &mut Invocation<'_>, host: HostId, value: &str) -> Result<(), ErrorRecord> {
    for priority in priorities(run) {
        edit_host(
            run,
            host,
            HostEdit::Store(setting(&format!("{PREFIX}{priority}"), table::QOS_FLOW_CONTROL.name, value)),
        )?;
    }
    if run.flag(PASSTHRU.name) { list_flows(run, host) } else { Ok(()) }
}

fn list_flows(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    for priority in priorities(run) {
        let is_on = entries(run.world(), host, table::QOS_FLOW_CONTROL.name)
            .iter()
            .any(|it| it.0 == priority.to_string());
        let object = Object::new("NetQosFlowControl")
            .with("Priority", priority)
            .with("Enabled", is_on)
            .with("PolicySet", "Global");
        run.emit(on_host(run.world(), host, object));
    }
    Ok(())
}

/// Empty for the host as a whole.
fn adapter_key(run: &Invocation<'_>, host: HostId) -> Result<String, ErrorRecord> {
    run.text(ADAPTER.name)
        .map_or(Ok(String::new()), |name| Ok(store_key(run.world(), find::nic(run.world(), host, name)?)))
}

fn set_willing(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    let value = if run.flag(WILLING.name) { "True" } else { "False" };
    edit_host(run, host, HostEdit::Store(setting(&adapter_key(run, host)?, table::QOS_WILLING.name, value)))
}

fn show_willing(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    let (key, read) = (adapter_key(run, host)?, |part: &str| {
        run.world().stored(Owner::Host(host), part, table::QOS_WILLING.name)
    });
    let object = Object::new("NetQosDcbxSetting")
        .with("Willing", read(&key).or(read("")) != Some("False"))
        .with("PolicySet", if key.is_empty() { "Global" } else { "AdapterSpecific" })
        .with("IfAlias", run.text(ADAPTER.name));
    run.emit(on_host(run.world(), host, object));
    Ok(())
}
