//! Switch Embedded Teaming (facts: networks C3).

use lab_world::converged::{Team, TeamChange};

use super::switch::{id, member_descriptions};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::{PASSTHRU, all_or_nothing, on_each_given, require};
use crate::cmdlet::windows::hardware::adapter_id;
use crate::cmdlet::windows::network::adapter::named_adapters;
use crate::cmdlet::windows::network::lbfo_team::{ALGORITHM, MODE, change, set_mode_and_algorithm};

const NAMES: Param =
    Param::new("Name", Kind::List(&Names::Switch.kind()), "The switches. Wildcards are allowed.")
        .at(0)
        .alias(&["SwitchName", "VMSwitchName"])
        .from_pipe(Pipe::Either);
const SWITCHES: Param = Param::new("VMSwitch", Kind::Any, "The switches as objects.").not_with(&["Name"]);
const MEMBERS: Param = Param::new("NetAdapterName", Kind::List(&Names::Nic.kind()), "The physical adapters.")
    .alias(&["InterfaceAlias", "NetAdapterInterfaceDescription"]);

pub(crate) const GET: Cmdlet = Cmdlet {
    name: "Get-VMSwitchTeam",
    synopsis: "Lists the virtual switches that team their adapters, with the members.",
    signature: &[NAMES.single_in_windows(), SWITCHES, VM_HOST],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset s2d -Nodes 2\nEnter-PSSession N1\n(Get-VMSwitchTeam).NetAdapterInterfaceDescription",
        output: "NIC1\nNIC2",
    }],
    run: Run::Now(|run| on_each_team(run, |_, _, _| Ok(()))),
    ..WINDOWS_CMDLET
};

pub(crate) const SET: Cmdlet = Cmdlet {
    name: "Set-VMSwitchTeam",
    synopsis: "Sets how the team of a virtual switch balances its load, or replaces all its members.",
    signature: &[NAMES, SWITCHES, MEMBERS, MODE, ALGORITHM, PASSTHRU, VM_HOST],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset s2d -Nodes 2\nEnter-PSSession N1\n(Get-VMSwitch | Set-VMSwitchTeam -LoadBalancingAlgorithm Dynamic -Passthru).LoadBalancingAlgorithm",
        output: "Dynamic",
    }],
    run: Run::Now(|run| on_each_team(run, set_team)),
    ..WINDOWS_CMDLET
};

pub(crate) const ADD: Cmdlet = Cmdlet {
    name: "Add-VMSwitchTeamMember",
    synopsis: "Adds adapters to the team of a virtual switch. A team can have up to eight adapters of the same speed.",
    signature: &[
        NAMES.lab_only(&["Name"], "Use -VMSwitchName."),
        SWITCHES,
        MEMBERS.required(),
        PASSTHRU,
        VM_HOST,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset s2d -Nodes 2\nEnter-PSSession N1\nAdd-LabNic N1 -Network Switch1 -Name NIC3 | Out-Null\nGet-VMSwitch | Add-VMSwitchTeamMember -NetAdapterName NIC3\n(Get-VMSwitchTeam).NetAdapterInterfaceDescription",
        output: "NIC1\nNIC2\nNIC3",
    }],
    run: Run::Now(|run| on_each_team(run, |run, host, at| change_members(run, host, at, TeamChange::Add))),
    ..WINDOWS_CMDLET
};

pub(crate) const REMOVE: Cmdlet = Cmdlet {
    name: "Remove-VMSwitchTeamMember",
    synopsis: "Removes adapters from the team of a virtual switch. The last member cannot be removed.",
    signature: &[
        NAMES.lab_only(&["Name"], "Use -VMSwitchName."),
        SWITCHES,
        MEMBERS.required(),
        PASSTHRU,
        VM_HOST,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset s2d -Nodes 2\nEnter-PSSession N1\nGet-VMSwitch | Remove-VMSwitchTeamMember -NetAdapterName NIC1\n(Get-VMSwitchTeam).NetAdapterInterfaceDescription",
        output: "NIC2",
    }],
    run: Run::Now(|run| on_each_team(run, |run, host, at| change_members(run, host, at, TeamChange::Remove))),
    ..WINDOWS_CMDLET
};

/// A team goes by the place of its switch on the host here, because its first member may change.
fn on_each_team(
    run: &mut Invocation<'_>,
    act: fn(&mut Invocation<'_>, HostId, usize) -> Result<(), ErrorRecord>,
) -> Result<(), ErrorRecord> {
    on_each_given(run, (SWITCHES.name, NAMES.name), &|run, host| {
        require(run, NAMES.name)?;
        let switches = run.world().hosts[host].switches.iter().enumerate();
        let all: Vec<_> = switches
            .filter(|(_, it)| run.world().team_of(it).is_some())
            .map(|(at, it)| (it.name.clone(), at))
            .collect();
        for at in select_by_name(run, NAMES.name, "virtual switch with a team", &all)? {
            if run.cmdlet.changes {
                all_or_nothing(run, &|run| act(run, host, at))?;
            }
            if !run.cmdlet.changes || run.flag(PASSTHRU.name) {
                run.emit(team_object(run.world(), host, at));
            }
        }
        Ok(())
    })
}

fn team(world: &World, host: HostId, at: usize) -> Team {
    world.team_under(&world.hosts[host].switches[at]).expect("a switch keeps its embedded team").clone()
}

fn set_team(run: &mut Invocation<'_>, host: HostId, at: usize) -> Result<(), ErrorRecord> {
    let (team, members) = (team(run.world(), host, at), named_adapters(run, host, MEMBERS.name)?);
    set_mode_and_algorithm(run, &team)?;
    if run.value(MEMBERS.name).is_some() { change(run, &team, TeamChange::Members(members)) } else { Ok(()) }
}

fn change_members(
    run: &mut Invocation<'_>,
    host: HostId,
    at: usize,
    how: fn(NicId) -> TeamChange,
) -> Result<(), ErrorRecord> {
    let members = named_adapters(run, host, MEMBERS.name)?;
    members.into_iter().try_for_each(|nic| change(run, &team(run.world(), host, at), how(nic)))
}

fn team_object(world: &World, host: HostId, at: usize) -> Object {
    let (switch, team) = (&world.hosts[host].switches[at], team(world, host, at));
    Object::new("VMSwitchTeam")
        .with("Name", switch.name.as_str())
        .with("Id", id(world, host, &switch.name))
        .with("NetAdapterInterfaceDescription", member_descriptions(world, switch))
        .with("NetAdapterInterfaceGuid", Vec::from_iter(team.members.iter().map(|it| adapter_id(world, *it))))
        .with("TeamingMode", team.mode.name())
        .with("LoadBalancingAlgorithm", team.algorithm.name())
        .with("ComputerName", world.host_name(host).as_str())
}
