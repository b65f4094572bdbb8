//! The console lines of teams, VLANs and limits.

use lab_units::{HostId, Name, NicId};
use lab_world::World;
use lab_world::converged::{
    AdapterChange, BandwidthChange, Endpoint, ExternalSwitch, NetworkEdit, Stream, TeamChange,
};

use super::hardware::vm;
use super::stored::vlan;
use super::upkeep::truth;
use super::words::Line;
use crate::cmdlet::windows::hyper_v::networks::host_adapter;

pub(super) fn edit(world: &World, edit: &NetworkEdit) -> Line {
    let cim = |host: &HostId, cmdlet| Line::new(cmdlet).name("CimSession", world.host_name(*host).as_str());
    match edit {
        NetworkEdit::AddTeam { host, name, members, mode, algorithm } => cim(host, "New-NetLbfoTeam")
            .name("Name", name.as_str())
            .names("TeamMembers", &names(world, members))
            .raw("TeamingMode", mode.name())
            .raw("LoadBalancingAlgorithm", algorithm.name()),
        NetworkEdit::ChangeTeam(host, team, change)
            if world.team_with(*team).is_some_and(|it| it.is_embedded()) =>
        {
            with_computer_name(
                world,
                *host,
                of_embedded_team(world, team_name(world, *team).as_str(), change),
            )
        }
        NetworkEdit::ChangeTeam(host, team, change) => {
            of_lbfo_team(world, team_name(world, *team).as_str(), change)
                .name("CimSession", world.host_name(*host).as_str())
        }
        NetworkEdit::RemoveTeam(host, team) => {
            cim(host, "Remove-NetLbfoTeam").name("Name", team_name(world, *team).as_str())
        }
        NetworkEdit::AddSwitch(switch) => with_computer_name(world, switch.host, new_switch(world, switch)),
        NetworkEdit::DefaultFlow(host, switch, change) => {
            let (key, value) = change.setting();
            with_computer_name(
                world,
                *host,
                Line::new("Set-VMSwitch")
                    .name("Name", switch.as_str())
                    .raw(&format!("DefaultFlow{key}"), value),
            )
        }
        NetworkEdit::ChangeAdapter(host, nic, change) => of_adapter(world, *host, *nic, change),
        NetworkEdit::VmBandwidth(id, adapter, change) => {
            let line = bandwidth_line(*change)
                .name("VMName", vm(world, *id).as_str())
                .name("Name", adapter.as_str());
            line.name("ComputerName", super::host::host_of(world, *id))
        }
        NetworkEdit::SmbLimit(host, category, Some(limit)) => cim(host, "Set-SmbBandwidthLimit")
            .raw("Category", category.name())
            .raw("BytesPerSecond", limit.0 / 8),
        NetworkEdit::SmbLimit(host, category, None) => {
            cim(host, "Remove-SmbBandwidthLimit").raw("Category", category.name())
        }
        NetworkEdit::StartStream(stream) => start_traffic(world, stream),
        NetworkEdit::StopStream(name) => Line::new("Stop-LabTraffic").arg(name.as_str()),
    }
}

fn with_computer_name(world: &World, host: HostId, line: Line) -> Line {
    line.name("ComputerName", world.host_name(host).as_str())
}

fn name(world: &World, nic: NicId) -> &str {
    world.nic_on_record(nic).map_or("?", |it| it.name.as_str())
}

fn names(world: &World, nics: &[NicId]) -> Vec<Name> {
    nics.iter().map(|nic| name(world, *nic).into()).collect()
}

fn team_name(world: &World, adapter: NicId) -> Name {
    world.team_with(adapter).map_or_else(|| "?".into(), |team| world.team_name(team))
}

fn new_switch(world: &World, switch: &ExternalSwitch) -> Line {
    let line = Line::new("New-VMSwitch")
        .name("Name", switch.name.as_str())
        .names("NetAdapterName", &names(world, &switch.members))
        .raw("EnableEmbeddedTeaming", truth(switch.is_team))
        .raw("AllowManagementOS", truth(switch.is_shared))
        .raw("MinimumBandwidthMode", switch.reservation.name());
    if switch.allows_lbfo { line.raw("AllowNetLbfoTeams", truth(true)) } else { line }
}

fn of_embedded_team(world: &World, team: &str, change: &TeamChange) -> Line {
    let set = Line::new("Set-VMSwitchTeam").name("Name", team);
    let member =
        |cmdlet, nic| Line::new(cmdlet).name("VMSwitchName", team).name("NetAdapterName", name(world, nic));
    match change {
        TeamChange::Mode(mode) => set.raw("TeamingMode", mode.name()),
        TeamChange::Algorithm(algorithm) => set.raw("LoadBalancingAlgorithm", algorithm.name()),
        TeamChange::Add(nic) => member("Add-VMSwitchTeamMember", *nic),
        TeamChange::Remove(nic) => member("Remove-VMSwitchTeamMember", *nic),
        TeamChange::Members(nics) => set.names("NetAdapterName", &names(world, nics)),
        TeamChange::Standby(..) => of_lbfo_team(world, team, change),
    }
}

fn of_lbfo_team(world: &World, team: &str, change: &TeamChange) -> Line {
    let set = Line::new("Set-NetLbfoTeam").name("Name", team);
    let member = |cmdlet, nic| Line::new(cmdlet).name("Name", name(world, nic)).name("Team", team);
    match change {
        TeamChange::Mode(mode) => set.raw("TeamingMode", mode.name()),
        TeamChange::Algorithm(algorithm) => set.raw("LoadBalancingAlgorithm", algorithm.name()),
        TeamChange::Add(nic) => member("Add-NetLbfoTeamMember", *nic),
        TeamChange::Remove(nic) => member("Remove-NetLbfoTeamMember", *nic),
        TeamChange::Members(_) => of_embedded_team(world, team, change),
        TeamChange::Standby(nic, on) => member("Set-NetLbfoTeamMember", *nic)
            .raw("AdministrativeMode", if *on { "Standby" } else { "Active" }),
    }
}

fn bandwidth_line(change: BandwidthChange) -> Line {
    let (key, value) = change.setting();
    Line::new("Set-VMNetworkAdapter").raw(key, value)
}

fn of_adapter(world: &World, host: HostId, nic: NicId, change: &AdapterChange) -> Line {
    let switch = world.nics.get(nic).and_then(|_| world.switch_with(nic));
    let in_hyper_v = switch.map_or("?", |_| host_adapter::name(world, nic));
    let of_host = |line: Line, key| {
        with_computer_name(world, host, line.switch("ManagementOS", true).name(key, in_hyper_v))
    };
    let in_windows = |cmdlet| {
        Line::new(cmdlet).name("Name", name(world, nic)).name("CimSession", world.host_name(host).as_str())
    };
    match change {
        AdapterChange::Vlan(id) if switch.is_none() => {
            in_windows("Set-NetAdapter").name("VlanID", if id.is("") { "0" } else { id.as_str() })
        }
        AdapterChange::Vlan(setting) => of_host(vlan(setting.as_str()), "VMNetworkAdapterName"),
        AdapterChange::Bandwidth(change) => of_host(bandwidth_line(*change), "Name"),
        AdapterChange::Mapping(Some(member)) => {
            of_host(Line::new("Set-VMNetworkAdapterTeamMapping"), "VMNetworkAdapterName")
                .name("PhysicalNetAdapterName", name(world, *member))
        }
        AdapterChange::Mapping(None) => of_host(Line::new("Remove-VMNetworkAdapterTeamMapping"), "Name"),
        AdapterChange::Frame(bytes) => in_windows("Set-NetAdapterAdvancedProperty")
            .name("RegistryKeyword", "*JumboPacket")
            .raw("RegistryValue", bytes),
        AdapterChange::PortVlans(list) => Line::new("Set-LabSwitchPort")
            .arg(world.host_name(host).as_str())
            .arg(name(world, nic))
            .name("Vlan", list.as_ref().map_or("All", Name::as_str)),
    }
}

fn start_traffic(world: &World, stream: &Stream) -> Line {
    let mut line = Line::new("Start-LabTraffic").arg(stream.name.as_str());
    for (key, end) in [("From", &stream.from), ("To", &stream.to)] {
        let (machine, adapter) = match end {
            None => continue,
            Some(Endpoint::Vm(id, adapter)) => (vm(world, *id), adapter.as_str()),
            Some(Endpoint::Adapter(nic)) => (
                world.nic_on_record(*nic).map_or_else(|| "?".into(), |it| world.host_name(it.host)),
                name(world, *nic),
            ),
        };
        line = line.name(key, machine.as_str()).name(&format!("{key}Adapter"), adapter);
    }
    stream
        .rate
        .iter()
        .fold(line.raw("Connections", stream.connections), |line, rate| line.raw("Rate", rate.0))
}
