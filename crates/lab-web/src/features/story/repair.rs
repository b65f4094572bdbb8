//! The obvious repair: the command that reverses the newest failure that is still in force, or else a new start.

use lab_cluster::{GroupState, Order, StartMode};
use lab_session::Session;
use lab_units::HostId;
use lab_world::fault::{Fault, FaultTarget};
use lab_world::state::VmHome;
use lab_world::{Command, World};

use crate::widget::status::Mark;

/// A failure that lies further back than this many commands is not the obvious one.
const RECENT_COMMANDS: usize = 12;

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Repair {
    pub label: String,
    pub command: Command,
}

/// The repair for a story with this mark. While all is well, only the last command is offered one.
pub(crate) fn repair(session: &Session, mark: Mark) -> Option<Repair> {
    let recent = if matches!(mark, Mark::Bad | Mark::Warn) { RECENT_COMMANDS } else { 1 };
    let newest_first = session.journal()[..session.played()].iter().rev().take(recent);
    let repairs = newest_first.filter_map(|entry| reverse(session.world(), entry.command.inner()));
    repairs
        .chain((mark == Mark::Bad).then(|| retries(session.world())).into_iter().flatten())
        .find(|repair| session.admit(&repair.command).is_ok())
}

/// A failed volume or VM stays failed until its next retry, although its storage is back. Volumes come first.
fn retries(world: &World) -> Vec<Repair> {
    let failed = |world: &World, group| {
        (world.group(group)?.state == GroupState::Failed).then(|| Repair {
            label: format!("Try to start {}", world.group_name(group)),
            command: world.address(Command::Cluster(Order::Online(group))),
        })
    };
    let of_cluster = |world: &World| {
        let volumes =
            world.volumes().filter(|(_, it)| world.node_hosts().any(|host| world.reaches_lun(host, it.lun)));
        let vms = world.vms.iter().filter(|(id, it)| match it.home {
            VmHome::Csv(_) => world.reaches_home(world.vm_place(*id), it.home),
            _ => true,
        });
        volumes
            .map(|it| it.1.group)
            .chain(vms.filter_map(|it| it.1.group))
            .find_map(|group| failed(world, group))
    };
    let has_failure = |id: &_| {
        world.database_of(*id).is_some_and(|it| it.groups.iter().any(|it| it.1.state == GroupState::Failed))
    };
    world.clusters.ids().filter(has_failure).filter_map(|id| of_cluster(&world.about(Some(id)))).collect()
}

fn reverse(world: &World, command: &Command) -> Option<Repair> {
    let (label, command) = match command {
        Command::CutPower(hosts) | Command::ShutDown(hosts) => power_on(world, hosts),
        Command::Inject(Fault { name: "HostPowerLost", struck: FaultTarget::Host(host) }) => {
            power_on(world, &[*host])
        }
        Command::Inject(fault) => (fault_label(world, *fault)?, Command::Clear(*fault)),
        Command::SetNicEnabled { nic, enabled: false }
        | Command::SetNicAdminStatus { nic, enabled: false } => {
            let name = &world.nics.get(*nic)?.name;
            let label = if world.nics[*nic].is_pulled {
                format!("Plug {name} back in")
            } else {
                format!("Enable {name}")
            };
            (label, Command::SetNicEnabled { nic: *nic, enabled: true })
        }
        Command::CutNetwork { network, .. } => {
            (format!("Bring {} back", world.networks.get(*network)?.name), Command::MendNetwork(*network))
        }
        Command::RevokeLun { lun, hosts } => (
            format!("Give {} back", world.luns.get(*lun)?.name),
            Command::GrantLun { lun: *lun, hosts: hosts.clone() },
        ),
        Command::StopService(host) => (
            "Start the service again".to_owned(),
            Command::StartService { host: *host, mode: StartMode::Normal },
        ),
        _ => return None,
    };
    Some(Repair { label, command })
}

fn power_on(world: &World, hosts: &[HostId]) -> (String, Command) {
    let names = match hosts {
        [only] => world.host_name(*only).to_string(),
        _ => format!("{} hosts", hosts.len()),
    };
    (format!("Switch {names} back on"), Command::PowerOn(hosts.to_vec()))
}

fn fault_label(world: &World, fault: Fault) -> Option<String> {
    Some(match (fault.name, fault.struck) {
        ("StoragePathLost", _) => "Plug the cable back in".to_owned(),
        ("DriveLost", _) => "Put the drive back".to_owned(),
        ("DriveFailed", _) => "Replace the drive".to_owned(),
        ("WitnessLost", _) => "Bring the witness back".to_owned(),
        ("ArrayDown", FaultTarget::Array(array)) => format!("Bring {} back", world.arrays.get(array)?.name),
        ("NetworkDown", FaultTarget::Network(network)) => {
            format!("Bring {} back", world.networks.get(network)?.name)
        }
        _ => "Clear the failure".to_owned(),
    })
}
