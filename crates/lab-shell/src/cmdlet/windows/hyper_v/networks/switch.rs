//! Virtual switches. Live migration needs the same name on every node.

use lab_world::command::{SwitchKind, SwitchSpec};
use lab_world::converged::{ExternalSwitch, NetworkEdit, Reservation};
use lab_world::state::Switch;
use lab_world::upkeep::edit::{Edit, Owner};

use super::bandwidth::{DEFAULT_ABSOLUTE, DEFAULT_WEIGHT, set_default_flow};
use super::host_adapter::adapters_on;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::{Settings, edit_host, settings};
use crate::cmdlet::windows::guid::{GuidKind, named_guid};
use crate::cmdlet::windows::hyper_v::set_vm::NEW_NAME;
use crate::cmdlet::windows::network::adapter::named_adapters;
use crate::settings::script_value;
use crate::types::enums;

pub(crate) const GET: Cmdlet = Cmdlet {
    name: "Get-VMSwitch",
    synopsis: "Lists the virtual switches of hosts.",
    signature: &[
        Param::new("Name", Kind::List(&Names::Switch.kind()), "Only these names. Wildcards are allowed.")
            .at(0)
            .alias(&["SwitchName"])
            .from_pipe(Pipe::Either)
            .single_in_windows(),
        Param::new("SwitchType", Kind::Choice(&["External", "Internal", "Private"]), "Only of this type."),
        Param::new("Id", Kind::List(&Kind::Text), "Only those with these identifiers.")
            .alias(&["SwitchId"])
            .not_with(&["Name"]),
        VM_HOST,
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nGet-VMSwitch -ComputerName HV1",
        output: "Name                   SwitchType NetAdapterInterfaceDescription\n----                   ---------- ------------------------------\nPublic Virtual Network External   Public",
    }],
    run: Run::Now(get_switches),
    ..WINDOWS_CMDLET
};

pub(super) fn member_descriptions(world: &World, switch: &Switch) -> Vec<String> {
    world
        .switch_members(switch)
        .into_iter()
        .map(|nic| crate::cmdlet::windows::network::adapter::description(world, nic))
        .collect()
}

fn get_switches(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    on_each_host(run, "ComputerName", list_switches)
}

fn list_switches(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    check_reachable(run.world(), host)?;
    let switches = &run.world().hosts[host].switches;
    let by = if run.value("Id").is_some() { "Id" } else { "Name" };
    let key =
        |name: &Name| if by == "Id" { id(run.world(), host, name).to_string().into() } else { name.clone() };
    let all: Vec<(Name, Switch)> =
        switches.iter().map(|switch| (key(&switch.name), switch.clone())).collect();
    for switch in select_by_name(run, by, "virtual switch", &all)? {
        let object = Value::from(switch_object(run.world(), host, &switch));
        if run.text("SwitchType").is_none_or(|kind| object.member("SwitchType").to_string() == kind) {
            run.emit(object);
        }
    }
    Ok(())
}

pub(super) fn id(world: &World, host: HostId, switch: &Name) -> Value {
    lab_script::dotnet::guid(&named_guid(
        world.seed,
        GuidKind::Machine,
        host.0,
        &switch.as_str().to_ascii_lowercase(),
    ))
}

fn switch_object(world: &World, host: HostId, switch: &Switch) -> Object {
    let kind = match switch.kind {
        SwitchKind::External(_) => "External",
        SwitchKind::Internal => "Internal",
        SwitchKind::Private => "Private",
    };
    let (members, is_team) = (member_descriptions(world, switch), world.team_of(switch).is_some());
    let iov = world.setting(Owner::Host(host), switch.name.as_str(), &table::SWITCH_IOV);
    let object = Object::new("VMSwitch")
        .with("Name", switch.name.as_str())
        .with("Id", id(world, host, &switch.name))
        .with("IsDeleted", false)
        .with("SwitchType", enums::SWITCH_TYPE.value(kind))
        .with("NetAdapterInterfaceDescriptions", members.clone())
        .with(
            "NetAdapterInterfaceDescription",
            if is_team { Some("Teamed-Interface") } else { members.first().map(String::as_str) },
        )
        .with("AllowManagementOS", kind == "Internal" || !adapters_on(world, host, switch).is_empty())
        .with("EmbeddedTeamingEnabled", is_team)
        .with("Notes", world.stored(Owner::Host(host), switch.name.as_str(), "Notes").unwrap_or_default())
        .with("IovEnabled", script_value(iov))
        .with("ComputerName", world.host_name(host).as_str());
    super::bandwidth::add_to_switch(world, host, switch, object)
}

/// A virtual switch; live migration needs the same name on every node (S1-33).
pub(crate) const NEW: Cmdlet = Cmdlet {
    name: "New-VMSwitch",
    synopsis: "Creates a virtual switch. It is external if you specify network adapters, and otherwise internal or private.",
    signature: &[
        Param::new("Name", Kind::Text, "The name of the switch. Use the same name on every node.")
            .at(0)
            .required()
            .alias(&["SwitchName"]),
        Param::new(
            "NetAdapterName",
            Kind::List(&Names::Nic.kind()),
            "The adapters of an external switch. Several adapters form a team.",
        )
        .alias(&["InterfaceAlias", "NetAdapterInterfaceDescription"]),
        Param::new(
            "AllowManagementOS",
            Kind::Bool,
            "$false reserves the adapters for VMs. By default, the host keeps an address on the switch.",
        ),
        Param::new("EnableEmbeddedTeaming", Kind::Bool, "Teams the switch's adapters (2016 and later)."),
        Param::new(
            "MinimumBandwidthMode",
            Kind::Choice(&["Default", "Weight", "Absolute", "None"]),
            "How minimum bandwidth is specified. The default is Absolute, or None with -EnableIov. The mode cannot be changed later.",
        ),
        Param::new(
            "AllowNetLbfoTeams",
            Kind::Bool,
            "Lets Windows Server 2022 bind the switch to an LBFO team.",
        ),
        Param::new(
            "EnableIov",
            Kind::Bool,
            "Enables SR-IOV. In the lab, this changes the default bandwidth mode but does not affect throughput.",
        ),
        Param::new(
            "SwitchType",
            Kind::Choice(&["Internal", "Private"]),
            "The type of a switch that has no adapter.",
        ),
        Param::new("Notes", Kind::Text, "Any text."),
        VM_HOST,
    ],
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nNew-VMSwitch 'Lab Switch' -SwitchType Internal -ComputerName HV1",
        output: "Name       SwitchType NetAdapterInterfaceDescription\n----       ---------- ------------------------------\nLab Switch Internal",
    }],
    run: Run::Now(new_switch),
    ..WINDOWS_CMDLET
};

fn new_switch(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    if run.text("MinimumBandwidthMode").is_some_and(|mode| mode != "None")
        && run.value("SwitchType").is_some()
    {
        run.gap("The lab reserves bandwidth only on external switches.", "Omit -MinimumBandwidthMode.");
    }
    on_each_host(run, "ComputerName", create_switch)
}

fn create_switch(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    let name = Name::from(run.word("Name"));
    let members = named_adapters(run, host, "NetAdapterName")?;
    let plain = |kind| Command::AddSwitch(SwitchSpec { host, name: name.clone(), kind });
    let command = match (members.as_slice(), run.text("SwitchType")) {
        ([], Some("Private")) => plain(SwitchKind::Private),
        ([], Some(_)) => plain(SwitchKind::Internal),
        ([_, ..], None) => external_switch_command(run, host, name, members),
        ([], None) | ([_, ..], Some(_)) => {
            let message = "A virtual switch has either a network adapter or a type.";
            return Err(ErrorRecord::mistake(Category::InvalidArgument, "AmbiguousParameterSet", message)
                .hint("Specify -NetAdapterName for an external switch, or -SwitchType for any other."));
        }
    };
    if run.carry_out(&host_name(run, host), command)? {
        report_shared_adapter(run, host);
        let stored = stored_setting_edits(run, run.word("Name").into());
        stored.into_iter().try_for_each(|edit| edit_host(run, host, edit))?;
        let made =
            run.world().hosts[host].switches.last().map(|switch| switch_object(run.world(), host, switch));
        run.emit_all(made);
    }
    Ok(())
}

/// On one plain adapter and without a mode, the host keeps its address on that adapter.
fn external_switch_command(run: &Invocation<'_>, host: HostId, name: Name, members: Vec<NicId>) -> Command {
    let is_team = run.truth("EnableEmbeddedTeaming").unwrap_or(members.len() > 1);
    let is_shared = run.truth("AllowManagementOS").unwrap_or(true);
    let mode = match run.text("MinimumBandwidthMode") {
        // Facts: networks B1.
        None | Some("Default") if run.truth("EnableIov") == Some(true) => Some(Reservation::None.name()),
        given => given,
    };
    let is_plain =
        mode.is_none() && !is_team && matches!(members[..], [only] if run.world().team_with(only).is_none());
    if is_plain && is_shared {
        Command::AddSwitch(SwitchSpec { host, name, kind: SwitchKind::External(members[0]) })
    } else if is_plain {
        Command::Upkeep(Upkeep::Edit(Edit::Host(
            host,
            HostEdit::AddSwitch { name, members, is_team, is_shared },
        )))
    } else {
        let reservation =
            Reservation::ALL.into_iter().find(|it| Some(it.name()) == mode).unwrap_or(Reservation::Absolute);
        let allows_lbfo = run.truth("AllowNetLbfoTeams") == Some(true);
        NetworkEdit::AddSwitch(ExternalSwitch {
            host,
            name,
            members,
            is_team,
            is_shared,
            reservation,
            allows_lbfo,
        })
        .into()
    }
}

fn report_shared_adapter(run: &mut Invocation<'_>, host: HostId) {
    let Some((new, others)) = run.world().hosts[host].switches.split_last() else { return };
    if matches!(new.kind, SwitchKind::External(_)) && others.iter().any(|other| other.kind == new.kind) {
        run.gap(
            "The lab allows a second virtual switch on an adapter, but Windows does not.",
            "Remove one of them with Remove-VMSwitch.",
        );
    }
}

const NAMES: Param =
    Param::new("Name", Kind::List(&Names::Switch.kind()), "The switches. Wildcards are allowed.")
        .at(0)
        .required()
        .alias(&["SwitchName"])
        .from_pipe(Pipe::Either);

const SETTINGS: Settings = settings!(
    [NAMES, DEFAULT_WEIGHT, DEFAULT_ABSOLUTE, VM_HOST],
    [
        (table::SWITCH_NOTES, "Any text."),
        (
            table::SWITCH_IOV,
            "The SR-IOV setting, for exported scripts. On Windows, only New-VMSwitch can set it."
        )
    ]
);

pub(crate) const SET: Cmdlet = Cmdlet {
    name: "Set-VMSwitch",
    synopsis: "Sets the notes of virtual switches, and the minimum bandwidth for adapters that have none of their own.",
    signature: SETTINGS.signature,
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2022\nEnter-PSSession N1\nNew-VMSwitch Inside -SwitchType Private | Out-Null\nSet-VMSwitch Inside -Notes Tests\n(Get-VMSwitch Inside).Notes",
        output: "Tests",
    }],
    run: Run::Now(|run| change_switches(run, stored_setting_edits)),
    ..WINDOWS_CMDLET
};

pub(crate) const RENAME: Cmdlet = Cmdlet {
    name: "Rename-VMSwitch",
    synopsis: "Renames a virtual switch that has no VMs connected.",
    signature: &[NAMES.single_in_windows(), NEW_NAME, VM_HOST],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2022\nEnter-PSSession N1\nNew-VMSwitch Inside -SwitchType Private | Out-Null\nRename-VMSwitch Inside Tests\n(Get-VMSwitch Tests).SwitchType",
        output: "Private",
    }],
    run: Run::Now(|run| {
        crate::cmdlet::windows::edit::rename_given(run, run.originals("Name"), "Switch", |run| {
            change_switches(run, |run, name| vec![HostEdit::RenameSwitch(name, run.word("NewName").into())])
        })
    }),
    ..WINDOWS_CMDLET
};

pub(crate) const REMOVE: Cmdlet = Cmdlet {
    name: "Remove-VMSwitch",
    synopsis: "Removes virtual switches that have no VMs connected.",
    signature: &[NAMES, FORCE, VM_HOST],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2022\nEnter-PSSession N1\nNew-VMSwitch Inside -SwitchType Private | Out-Null\nRemove-VMSwitch Inside -Force\n(Get-VMSwitch).Name",
        output: "Public Virtual Network",
    }],
    run: Run::Now(|run| change_switches(run, |_, name| vec![HostEdit::RemoveSwitch(name)])),
    ..WINDOWS_CMDLET
};

fn stored_setting_edits(run: &Invocation<'_>, switch: Name) -> Vec<HostEdit> {
    SETTINGS.given(run, switch.as_str()).into_iter().map(HostEdit::Store).collect()
}

fn change_switches(
    run: &mut Invocation<'_>,
    edits: fn(&Invocation<'_>, Name) -> Vec<HostEdit>,
) -> Result<(), ErrorRecord> {
    let act = |run: &mut Invocation<'_>, host: HostId| {
        let all: Vec<_> =
            run.world().hosts[host].switches.iter().map(|it| (it.name.clone(), it.name.clone())).collect();
        for name in select_by_name(run, "Name", "virtual switch", &all)? {
            if run.takes(DEFAULT_WEIGHT.name) {
                set_default_flow(run, host, &name)?;
            }
            edits(run, name).into_iter().try_for_each(|edit| edit_host(run, host, edit))?;
        }
        Ok(())
    };
    let (switches, names): (Vec<_>, Vec<_>) =
        run.originals("Name").into_iter().partition(|it| it.member("ComputerName").is_true());
    if switches.is_empty() || run.value("ComputerName").is_some() {
        return on_each_host(run, "ComputerName", act);
    }
    if !names.is_empty() {
        run.replace("Name", names.into());
        on_each_host(run, "ComputerName", act)?;
    }
    switches.iter().try_for_each(|switch| {
        for param in ["Name", "ComputerName"] {
            run.replace(param, vec![switch.member(param)].into());
        }
        on_each_host(run, "ComputerName", act)
    })
}
