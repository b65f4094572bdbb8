//! NIC Teaming (LBFO): teams and their adapters (facts: networks C1).

use lab_world::converged::{Algorithm, NetworkEdit, Team, TeamChange, TeamMode, TeamStatus};

use super::adapter::named_adapters;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::{
    PASSTHRU, all_or_nothing, edit_host, edit_network, on_each_given, require,
};

const NAMES: Param = Param::new("Name", Kind::List(&Kind::Text), "The teams. Wildcards are allowed.").at(0);
const TEAMS: Param =
    Param::new("InputObject", Kind::Any, "The teams as objects.").from_pipe(Pipe::Type(&["NetLbfoTeam"]));
const NAME: Param = Param::new("Name", Kind::Text, "The name.").at(0).required();
const MEMBERS: Param =
    Param::new("TeamMembers", Kind::List(&Names::Nic.kind()), "1 to 32 adapters. Wildcards are allowed.")
        .at(1)
        .required();
const NIC_NAME: Param = Param::new(
    "TeamNicName",
    Kind::Text,
    "The name of the team's adapter. The default is the name of the team.",
)
.at(2);
pub(crate) const MODE: Param = Param::new(
    "TeamingMode",
    Kind::Choice(&TeamMode::NAMES),
    "Static and Lacp need LBFO, and one physical switch.",
)
.alias(&["tm"]);
pub(crate) const ALGORITHM: Param = Param::new(
    "LoadBalancingAlgorithm",
    Kind::Choice(&Algorithm::NAMES),
    "How the team distributes traffic among its members.",
)
.alias(&["lba"]);
const TIMER: Param = Param::new("LacpTimer", Kind::Choice(&["Slow", "Fast"]), "Reported as a gap.");

pub(super) const NEW: Cmdlet = Cmdlet {
    name: "New-NetLbfoTeam",
    synopsis: "Creates a team of adapters outside a virtual switch. In the lab, the team takes the address of its first member.",
    signature: &[NAME, MEMBERS, NIC_NAME, MODE, ALGORITHM, TIMER, CIM],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset classroom\nEnter-PSSession SEA-SVR1\nAdd-LabNic SEA-SVR1 -Network Public -Name Second | Out-Null\n(New-NetLbfoTeam Team1 'Ethernet', 'Second').Status",
        output: "Up",
    }],
    run: Run::Now(|run| {
        on_each_host(run, "CimSession", |run, host| all_or_nothing(run, &|run| create_team(run, host)))
    }),
    ..WINDOWS_CMDLET
};

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-NetLbfoTeam",
    synopsis: "Lists the teams outside virtual switches.",
    signature: &[NAMES.alias(&["FriendlyName"]), TEAMS, CIM],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset classroom\nEnter-PSSession SEA-SVR1\nAdd-LabNic SEA-SVR1 -Network Public -Name Second | Out-Null\nNew-NetLbfoTeam Team1 'Ethernet', 'Second' | Out-Null\nDisable-LabNic SEA-SVR1 Second\n(Get-NetLbfoTeam).Status",
        output: "Degraded",
    }],
    run: Run::Now(|run| on_each_team(run, show_team)),
    ..WINDOWS_CMDLET
};

pub(super) const SET: Cmdlet = Cmdlet {
    name: "Set-NetLbfoTeam",
    synopsis: "Sets the mode of teams, and how they balance their load.",
    signature: &[NAMES, TEAMS, MODE, ALGORITHM, TIMER, PASSTHRU, CIM],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset classroom\nEnter-PSSession SEA-SVR1\nAdd-LabNic SEA-SVR1 -Network Public -Name Second | Out-Null\nNew-NetLbfoTeam Team1 'Ethernet', 'Second' | Out-Null\n(Set-NetLbfoTeam Team1 -TeamingMode Lacp -PassThru).TeamingMode",
        output: "Lacp",
    }],
    run: Run::Now(|run| on_each_team(run, set_team)),
    ..WINDOWS_CMDLET
};

pub(super) const REMOVE: Cmdlet = Cmdlet {
    name: "Remove-NetLbfoTeam",
    synopsis: "Removes teams. Their members get addresses again.",
    signature: &[NAMES, TEAMS, CIM],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset classroom\nEnter-PSSession SEA-SVR1\nAdd-LabNic SEA-SVR1 -Network Public -Name Second | Out-Null\nNew-NetLbfoTeam Team1 'Ethernet', 'Second' | Out-Null\nRemove-NetLbfoTeam Team1\n@(Get-NetLbfoTeam).Count",
        output: "0",
    }],
    run: Run::Now(|run| on_each_team(run, remove_team)),
    ..WINDOWS_CMDLET
};

/// The LBFO teams of a host that `param` names.
pub(super) fn selected(
    run: &mut Invocation<'_>,
    host: HostId,
    param: &str,
) -> Result<Vec<Team>, ErrorRecord> {
    let own = run.world().teams().iter().filter(|team| run.world().nics[team.adapter].host == host);
    let all: Vec<_> = own.filter_map(|team| Some((team.lbfo_name.clone()?, team.clone()))).collect();
    select_by_name(run, param, "team outside a virtual switch", &all)
}

fn on_each_team(
    run: &mut Invocation<'_>,
    act: fn(&mut Invocation<'_>, &Team) -> Result<(), ErrorRecord>,
) -> Result<(), ErrorRecord> {
    on_each_given(run, (TEAMS.name, NAMES.name), &|run, host| {
        require(run, NAMES.name)?;
        selected(run, host, NAMES.name)?.iter().try_for_each(|team| act(run, team))
    })
}

fn mode(run: &Invocation<'_>) -> Option<TeamMode> {
    TeamMode::ALL.into_iter().find(|it| run.text(MODE.name) == Some(it.name()))
}

fn algorithm(run: &Invocation<'_>) -> Option<Algorithm> {
    Algorithm::ALL.into_iter().find(|it| run.text(ALGORITHM.name) == Some(it.name()))
}

fn report_timer(run: &mut Invocation<'_>) {
    if run.value(TIMER.name).is_some() {
        run.gap("The lab ignores -LacpTimer.", "A team notices a lost link at once.");
    }
}

fn create_team(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    check_reachable(run.world(), host)?;
    report_timer(run);
    let (name, adapter) = (run.word(NAME.name), run.world().nics.next_id());
    let edit = NetworkEdit::AddTeam {
        host,
        name: name.as_str().into(),
        members: named_adapters(run, host, MEMBERS.name)?,
        mode: mode(run).unwrap_or(TeamMode::SwitchIndependent),
        algorithm: algorithm(run).unwrap_or(Algorithm::default_of_lbfo(run.world().hosts[host].version)),
    };
    edit_network(run, &name, edit)?;
    let Some(team) = run.world().team_with(adapter).cloned() else { return Ok(()) };
    if let Some(own) = run.text(NIC_NAME.name).map(Name::from).filter(|own| !own.is(&name)) {
        edit_host(run, host, HostEdit::RenameNic(adapter, own))?;
    }
    show_team(run, &team)
}

/// Changes a team of either kind.
pub(crate) fn change(run: &mut Invocation<'_>, team: &Team, change: TeamChange) -> Result<(), ErrorRecord> {
    let (name, host) = (run.world().team_name(team), run.world().nics[team.adapter].host);
    edit_network(run, name.as_str(), NetworkEdit::ChangeTeam(host, team.adapter, change))
}

pub(crate) fn set_mode_and_algorithm(run: &mut Invocation<'_>, team: &Team) -> Result<(), ErrorRecord> {
    let changes = [mode(run).map(TeamChange::Mode), algorithm(run).map(TeamChange::Algorithm)];
    changes.into_iter().flatten().try_for_each(|it| change(run, team, it))
}

fn set_team(run: &mut Invocation<'_>, team: &Team) -> Result<(), ErrorRecord> {
    report_timer(run);
    all_or_nothing(run, &|run| set_mode_and_algorithm(run, team))?;
    let changed = run.world().team_with(team.adapter).filter(|_| run.flag(PASSTHRU.name)).cloned();
    changed.map_or(Ok(()), |team| show_team(run, &team))
}

fn remove_team(run: &mut Invocation<'_>, team: &Team) -> Result<(), ErrorRecord> {
    let (name, host) = (run.world().team_name(team), run.world().nics[team.adapter].host);
    edit_network(run, name.as_str(), NetworkEdit::RemoveTeam(host, team.adapter))
}

fn show_team(run: &mut Invocation<'_>, team: &Team) -> Result<(), ErrorRecord> {
    let (world, adapter) = (run.world(), &run.world().nics[team.adapter]);
    let status = match team.status() {
        TeamStatus::Up => "Up",
        TeamStatus::Degraded => "Degraded",
        TeamStatus::Down => "Down",
    };
    let object = Object::new("NetLbfoTeam")
        .with("Name", world.team_name(team).as_str())
        .with("Members", Vec::from_iter(team.members.iter().map(|it| world.nics[*it].name.as_str())))
        .with("TeamNics", adapter.name.as_str())
        .with("TeamingMode", team.mode.name())
        .with("LoadBalancingAlgorithm", team.algorithm.name())
        .with("Status", status)
        .with("PSComputerName", world.host_name(adapter.host).as_str());
    run.emit(object);
    Ok(())
}
