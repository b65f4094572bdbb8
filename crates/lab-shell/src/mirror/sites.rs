//! Lines for sites, Hyper-V Replica and Storage Replica.

use lab_kernel::SimDuration;
use lab_units::{HostId, LunId, VmId};
use lab_world::World;
use lab_world::sites::{Action, Group, Member, Order, Server, Settings, Side, VolumeAction, VolumeSettings};

use super::hardware::vm;
use super::host::host_of;
use super::words::{Line, duration, rate, size};

pub(crate) const BROKER_TYPE: &str = "Virtual Machine Replication Broker";

pub(super) fn line(world: &World, order: &Order) -> Line {
    let on = |line: Line, host: &HostId| line.name("ComputerName", world.host_name(*host));
    match order {
        Order::AddSite(name) => Line::new("New-LabSite").arg(name),
        Order::Place(member, site) => {
            let site = site.map(|it| world.sites().get(it.0 as usize).map_or("?", |it| it.name.as_str()));
            let line =
                site.map_or(Line::new("Remove-LabSiteMember"), |it| Line::new("Add-LabSiteMember").arg(it));
            let param = match member {
                Member::Host(_) => "HostName",
                Member::Array(_) => "Array",
                Member::Network(_) => "Network",
            };
            line.name(param, lab_view::recovery::member_name(world, *member))
        }
        Order::SetLink(link) => Line::new("Set-LabSiteLink")
            .raw("Bandwidth", rate(link.bandwidth))
            .raw("Latency", duration(link.round_trip.as_nanos())),
        Order::SetListener(host, it) => {
            let line = Line::new("Set-VMReplicationServer")
                .raw("ReplicationEnabled", truth(it.is_enabled))
                .raw("AllowedAuthenticationType", "Kerberos")
                .raw("KerberosAuthenticationPort", it.port)
                .raw("ReplicationAllowedFromAnyServer", truth(it.accepts_any_server));
            on(it.folder.iter().fold(line, |line, folder| line.name("DefaultStorageLocation", folder)), host)
        }
        Order::Authorize(host, entry) => {
            let known = world
                .replication()
                .map(|it| it.receiver(world.receiver_id(*host)).entries)
                .unwrap_or_default();
            let verb = if known.iter().any(|it| it.server.is(entry.server.as_str())) { "Set" } else { "New" };
            let line = Line::new(&format!("{verb}-VMReplicationAuthorizationEntry"));
            on(line.arg(&entry.server).arg(&entry.folder).arg(&entry.trust_group), host)
        }
        Order::Revoke(host, server) => {
            on(Line::new("Remove-VMReplicationAuthorizationEntry").arg(server), host)
        }
        Order::AddBroker(role) => {
            let group = world.services.get(*role).and_then(|it| it.group);
            let world = world.about(group.and_then(|it| world.cluster_of_group(it)));
            Line::new("Add-ClusterResource")
                .name("Name", BROKER_TYPE)
                .name("ResourceType", BROKER_TYPE)
                .name("Group", group.map_or("?".into(), |it| world.group_name(it)))
                .name("Cluster", world.answering().map_or("?".into(), |it| world.host_name(it)))
        }
        Order::Enable { vm, server, settings, excluded } => {
            let server = match server {
                Server::Host(host) => world.host_name(*host),
                Server::Broker(role) => {
                    world.services.get(*role).map_or("?".into(), |it| it.spec.name.clone())
                }
            };
            let line = of_vm(world, "Enable-VMReplication", *vm).name("ReplicaServerName", server);
            let line =
                with_settings(line.raw("AuthenticationType", "Kerberos"), *settings, Settings::default());
            if excluded.is_empty() { line } else { line.names("ExcludedVhdPath", excluded) }
        }
        Order::Vm { vm, is_extended: false, action } => vm_action(world, *vm, action),
        Order::Vm { vm, action, .. } => {
            vm_action(world, *vm, action).raw("ReplicationRelationshipType", "Extended")
        }
        Order::AddPartnership(spec) => {
            let line = with_side(world, Line::new("New-SRPartnership"), "Source", &spec.source, spec.volume);
            let line = with_side(world, line, "Destination", &spec.destination, spec.copy);
            with_volume_settings(line, spec.settings).switch("Seeded", spec.is_seeded)
        }
        Order::Volume(volume, action) => volume_action(world, *volume, *action),
        Order::RemoveGroup(volume) => {
            let lone =
                world.replication().and_then(|it| it.lone_groups.iter().find(|it| it.volume == *volume));
            of_group(world, "Remove-SRGroup", lone.map(|it| &it.group))
        }
    }
}

const fn truth(is_true: bool) -> &'static str {
    if is_true { "$true" } else { "$false" }
}

const fn seconds(span: SimDuration) -> u64 {
    span.as_millis() / 1_000
}

fn of_vm(world: &World, cmdlet: &str, id: VmId) -> Line {
    Line::new(cmdlet).arg(vm(world, id)).name("ComputerName", host_of(world, id))
}

/// Names the port, and the settings that differ from `old`.
fn with_settings(line: Line, new: Settings, old: Settings) -> Line {
    let clock = |time| {
        format!("'{:02}:{:02}:{:02}'", seconds(time) / 3_600, seconds(time) / 60 % 60, seconds(time) % 60)
    };
    let values = |it: Settings| {
        [
            ("ReplicationFrequencySec", seconds(it.interval).to_string()),
            ("RecoveryHistory", it.history.to_string()),
            ("VSSSnapshotFrequencyHour", it.snapshot_hours.to_string()),
            ("CompressionEnabled", truth(it.is_compressed).to_owned()),
            ("AutoResynchronizeEnabled", truth(it.resyncs_automatically).to_owned()),
            ("AutoResynchronizeIntervalStart", clock(it.resync_window.0)),
            ("AutoResynchronizeIntervalEnd", clock(it.resync_window.1)),
        ]
    };
    let changed = values(new).into_iter().zip(values(old)).filter(|(new, old)| new != old);
    changed.fold(line.raw("ReplicaServerPort", new.port), |line, ((param, value), _)| line.raw(param, value))
}

fn vm_action(world: &World, id: VmId, action: &Action) -> Line {
    let line = |cmdlet| of_vm(world, cmdlet, id);
    let from_point = |point: &Option<u32>| match point {
        None => line("Start-VMFailover"),
        Some(index) => {
            let points = format!(
                "@({} | Where-Object SnapshotType -like *Replica)[{index}]",
                line("Get-VMSnapshot").done()
            );
            Line::new("Start-VMFailover").raw("VMRecoverySnapshot", points)
        }
    };
    match action {
        Action::Set(settings) => {
            let old = world.replication().and_then(|it| it.sending(id)).map(|it| it.settings);
            with_settings(line("Set-VMReplication"), *settings, old.unwrap_or_default())
        }
        Action::StartInitialCopy(delay) if delay.is_zero() => line("Start-VMInitialReplication"),
        Action::StartInitialCopy(delay) => line("Start-VMInitialReplication")
            .raw("InitialReplicationStartTime", format!("(Get-Date).AddSeconds({})", seconds(*delay))),
        Action::StopInitialCopy => line("Stop-VMInitialReplication"),
        Action::Suspend => line("Suspend-VMReplication"),
        Action::Resume => line("Resume-VMReplication"),
        Action::Resynchronize => line("Resume-VMReplication").switch("Resynchronize", true),
        Action::StopResynchronizing => line("Stop-VMReplication"),
        Action::Remove => line("Remove-VMReplication"),
        Action::ResetStatistics => line("Reset-VMReplicationStatistics"),
        Action::Prepare => line("Start-VMFailover").switch("Prepare", true),
        Action::TestFailover(point) => from_point(point).switch("AsTest", true),
        Action::FailOver(point) => from_point(point),
        Action::CancelFailover => line("Stop-VMFailover"),
        Action::CompleteFailover => line("Complete-VMFailover"),
        Action::Reverse => line("Set-VMReplication").switch("Reverse", true),
        Action::BecomeReplica => line("Set-VMReplication").switch("AsReplica", true),
        Action::SetFailoverAddress(address) => {
            line("Set-VMNetworkAdapterFailoverConfiguration").name("IPv4Address", address)
        }
    }
}

/// The folder of a shared volume, or else the drive letter. A volume with neither has the name of its LUN.
pub(crate) fn volume_name(world: &World, lun: LunId) -> String {
    let folder =
        world.csvs.values().find(|it| it.lun == lun).map(|it| format!(r"C:\ClusterStorage\{}", it.folder));
    let letter = || Some(format!("{}:", world.luns.get(lun)?.letter()?));
    folder.or_else(letter).unwrap_or_else(|| world.lun_name(lun).to_string())
}

fn with_side(world: &World, line: Line, side: &str, group: &Group, volume: LunId) -> Line {
    line.name(&format!("{side}ComputerName"), world.host_name(group.host))
        .name(&format!("{side}RGName"), &group.name)
        .name(&format!("{side}VolumeName"), volume_name(world, volume))
        .name(&format!("{side}LogVolumeName"), volume_name(world, group.log))
}

fn with_volume_settings(line: Line, settings: VolumeSettings) -> Line {
    line.raw("ReplicationMode", format!("{:?}", settings.mode))
        .raw("AsyncRPO", seconds(settings.rpo))
        .raw("LogSizeInBytes", size(settings.log_size))
}

fn of_group(world: &World, cmdlet: &str, group: Option<&Group>) -> Line {
    let (name, host) = group.map_or(("?", "?".into()), |it| (it.name.as_str(), world.host_name(it.host)));
    Line::new(cmdlet).name("Name", name).name("ComputerName", host)
}

fn volume_action(world: &World, volume: LunId, action: VolumeAction) -> Line {
    let group = |side| Some(world.replication()?.partnership_of(volume)?.group_at(side));
    let name = |side| group(side).map_or("?", |it| it.name.as_str());
    let server = |side| group(side).map_or("?".into(), |it| world.host_name(it.host));
    let of_source = |cmdlet| {
        Line::new(cmdlet)
            .name("SourceComputerName", server(Side::Primary))
            .name("SourceRGName", name(Side::Primary))
            .name("DestinationComputerName", server(Side::Replica))
            .name("DestinationRGName", name(Side::Replica))
    };
    match action {
        VolumeAction::Set(settings) => with_volume_settings(of_source("Set-SRPartnership"), settings),
        VolumeAction::Reverse(host) => Line::new("Set-SRPartnership")
            .name("NewSourceComputerName", world.host_name(host))
            .name("SourceRGName", name(Side::Replica))
            .name("DestinationComputerName", server(Side::Primary))
            .name("DestinationRGName", name(Side::Primary)),
        VolumeAction::Suspend(side) => of_group(world, "Suspend-SRGroup", group(side)),
        VolumeAction::Resume => of_group(world, "Sync-SRGroup", group(Side::Primary)),
        VolumeAction::Remove => of_source("Remove-SRPartnership"),
    }
}
