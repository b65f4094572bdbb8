//! The members of an LBFO team, and the adapter that it makes of them (facts: networks C1).

use lab_world::converged::{MemberState, Team, TeamChange};

use super::adapter::{NAMES, description, named_adapters, speed};
use super::adapter_property::{VLAN, set_vlan, vlan_in_driver};
use super::lbfo_team::{change, selected};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::{PASSTHRU, all_or_nothing, on_each_given, require};

const TEAM: Param = Param::new("Team", Kind::List(&Kind::Text), "The team.").at(1);
const TEAMS: Param = Param::new("TeamOfTheMember", Kind::Any, "The teams as objects.")
    .alias(&["TeamOfTheTeamNic"])
    .from_pipe(Pipe::Type(&["NetLbfoTeam"]));
const MODE: Param = Param::new(
    "AdministrativeMode",
    Kind::Choice(&["Active", "Standby"]),
    "A standby adapter is used only while another member has failed.",
)
.alias(&["am"]);
const DEFAULT: Param = Param::new("Default", Kind::Switch, "No VLAN.").not_with(&["VlanID"]);

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-NetLbfoTeamMember",
    synopsis: "Lists the members of teams, with their states.",
    signature: &[NAMES, TEAM, TEAMS, CIM],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset classroom\nEnter-PSSession SEA-SVR1\nAdd-LabNic SEA-SVR1 -Network Public -Name Second | Out-Null\nNew-NetLbfoTeam Team1 'Ethernet', 'Second' | Out-Null\n(Get-NetLbfoTeamMember Second).OperationalStatus",
        output: "Active",
    }],
    run: Run::Now(|run| on_each(run, MEMBERS, show_member)),
    ..WINDOWS_CMDLET
};

pub(super) const ADD: Cmdlet = Cmdlet {
    name: "Add-NetLbfoTeamMember",
    synopsis: "Adds an adapter to a team.",
    signature: &[NAMES.required().single_in_windows(), TEAM.required().single_in_windows(), MODE.at(2), CIM],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset classroom\nEnter-PSSession SEA-SVR1\nAdd-LabNic SEA-SVR1 -Network Public -Name Second | Out-Null\nNew-NetLbfoTeam Team1 Ethernet | Out-Null\n(Add-NetLbfoTeamMember Second Team1).Team",
        output: "Team1",
    }],
    run: Run::Now(|run| on_each_host(run, "CimSession", add_member)),
    ..WINDOWS_CMDLET
};

pub(super) const SET: Cmdlet = Cmdlet {
    name: "Set-NetLbfoTeamMember",
    synopsis: "Makes a member the standby of its team, or active again.",
    signature: &[NAMES.required(), TEAM, MODE.required(), PASSTHRU, CIM],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset classroom\nEnter-PSSession SEA-SVR1\nAdd-LabNic SEA-SVR1 -Network Public -Name Second | Out-Null\nNew-NetLbfoTeam Team1 'Ethernet', 'Second' | Out-Null\n(Set-NetLbfoTeamMember Second -AdministrativeMode Standby -PassThru).OperationalStatus",
        output: "Standby",
    }],
    run: Run::Now(|run| on_each(run, MEMBERS, set_member)),
    ..WINDOWS_CMDLET
};

pub(super) const REMOVE: Cmdlet = Cmdlet {
    name: "Remove-NetLbfoTeamMember",
    synopsis: "Removes adapters from their team. The last member cannot be removed.",
    signature: &[NAMES.required(), TEAM, CIM],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset classroom\nEnter-PSSession SEA-SVR1\nAdd-LabNic SEA-SVR1 -Network Public -Name Second | Out-Null\nNew-NetLbfoTeam Team1 'Ethernet', 'Second' | Out-Null\nRemove-NetLbfoTeamMember Second Team1\n(Get-NetLbfoTeam).Members",
        output: "Ethernet",
    }],
    run: Run::Now(|run| on_each(run, MEMBERS, |run, team, nic| change(run, team, TeamChange::Remove(nic)))),
    ..WINDOWS_CMDLET
};

pub(super) const GET_NIC: Cmdlet = Cmdlet {
    name: "Get-NetLbfoTeamNic",
    synopsis: "Lists the adapter of each team.",
    signature: &[NAMES, TEAM, TEAMS, CIM],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset classroom\nEnter-PSSession SEA-SVR1\nAdd-LabNic SEA-SVR1 -Network Public -Name Second | Out-Null\nNew-NetLbfoTeam Team1 'Ethernet', 'Second' | Out-Null\n(Get-NetLbfoTeamNic).Name",
        output: "Team1",
    }],
    run: Run::Now(|run| on_each(run, ADAPTERS, show_adapter)),
    ..WINDOWS_CMDLET
};

pub(super) const SET_NIC: Cmdlet = Cmdlet {
    name: "Set-NetLbfoTeamNic",
    synopsis: "Sets the VLAN of a team's adapter. In the lab, the adapter keeps its name.",
    signature: &[NAMES, TEAM, VLAN, DEFAULT, PASSTHRU, CIM],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset classroom\nEnter-PSSession SEA-SVR1\nAdd-LabNic SEA-SVR1 -Network Public -Name Second | Out-Null\nNew-NetLbfoTeam Team1 'Ethernet', 'Second' | Out-Null\n(Set-NetLbfoTeamNic -Team Team1 -VlanID 10 -PassThru).VlanID",
        output: "10",
    }],
    run: Run::Now(|run| on_each(run, ADAPTERS, set_adapter)),
    ..WINDOWS_CMDLET
};

/// Some adapters of a team, and the word for one.
type Part = (&'static str, fn(&Team) -> &[NicId]);
const MEMBERS: Part = ("team member", |team| &team.members);
const ADAPTERS: Part = ("adapter of a team", |team| std::slice::from_ref(&team.adapter));

fn on_each(
    run: &mut Invocation<'_>,
    (what, of): Part,
    act: fn(&mut Invocation<'_>, &Team, NicId) -> Result<(), ErrorRecord>,
) -> Result<(), ErrorRecord> {
    on_each_given(run, (TEAMS.name, TEAM.name), &|run, host| {
        let (teams, mut all) = (selected(run, host, TEAM.name)?, Vec::new());
        for team in &teams {
            all.extend(of(team).iter().map(|nic| (run.world().nics[*nic].name.clone(), (team, *nic))));
        }
        select_by_name(run, NAMES.name, what, &all)?
            .into_iter()
            .try_for_each(|(team, nic)| act(run, team, nic))
    })
}

fn is_standby(run: &Invocation<'_>) -> bool {
    run.text(MODE.name) == Some("Standby")
}

fn add_member(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    check_reachable(run.world(), host)?;
    for team in selected(run, host, TEAM.name)? {
        for nic in named_adapters(run, host, NAMES.name)? {
            all_or_nothing(run, &|run| {
                change(run, &team, TeamChange::Add(nic))?;
                if is_standby(run) { change(run, &team, TeamChange::Standby(nic, true)) } else { Ok(()) }
            })?;
            show_member(run, &team, nic)?;
        }
    }
    Ok(())
}

fn set_member(run: &mut Invocation<'_>, team: &Team, nic: NicId) -> Result<(), ErrorRecord> {
    change(run, team, TeamChange::Standby(nic, is_standby(run)))?;
    if run.flag(PASSTHRU.name) { show_member(run, team, nic) } else { Ok(()) }
}

fn set_adapter(run: &mut Invocation<'_>, team: &Team, nic: NicId) -> Result<(), ErrorRecord> {
    require(run, TEAM.name).or(require(run, NAMES.name))?;
    if let Some(id) = run.count(VLAN.name).or(run.flag(DEFAULT.name).then_some(0)) {
        set_vlan(run, nic, id)?;
    }
    if run.flag(PASSTHRU.name) { show_adapter(run, team, nic) } else { Ok(()) }
}

fn member_object(world: &World, type_name: &'static str, team: &Team, nic: NicId) -> Object {
    Object::new(type_name)
        .with("Name", world.nics[nic].name.as_str())
        .with("InterfaceDescription", description(world, nic))
        .with("Team", world.team_name(team).as_str())
        .with("TransmitLinkSpeed", speed(world, nic))
        .with("ReceiveLinkSpeed", speed(world, nic))
        .with("PSComputerName", world.host_name(world.nics[nic].host).as_str())
}

/// Looks the team up again, because it may just have changed.
fn show_member(run: &mut Invocation<'_>, _: &Team, nic: NicId) -> Result<(), ErrorRecord> {
    let Some(team) = run.world().team_with(nic) else { return Ok(()) };
    let (status, reason) = match team.state_of(nic) {
        MemberState::Active => ("Active", "NoFailure"),
        MemberState::Standby => ("Standby", "AdministrativeDecision"),
        MemberState::Waiting => ("Failed", "WaitingForStableConnectivity"),
        MemberState::Failed => ("Failed", "PhysicalMediaDisconnected"),
    };
    let member = member_object(run.world(), "NetLbfoTeamMember", team, nic)
        .with("AdministrativeMode", if team.standby == Some(nic) { "Standby" } else { "Active" })
        .with("OperationalStatus", status)
        .with("FailureReason", reason);
    run.emit(member);
    Ok(())
}

fn show_adapter(run: &mut Invocation<'_>, team: &Team, nic: NicId) -> Result<(), ErrorRecord> {
    let vlan = Some(vlan_in_driver(run.world(), nic)).filter(|id| *id > 0);
    let adapter = member_object(run.world(), "NetLbfoTeamNic", team, nic);
    run.emit(adapter.with("VlanID", vlan).with("Primary", true).with("Default", vlan.is_none()));
    Ok(())
}
