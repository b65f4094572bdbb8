//! The obvious repair: the command that reverses the newest failure that is still in force, or else a new start.

use lab_cluster::{GroupState, Order, StartMode};
use lab_session::Session;
use lab_units::map::Set;
use lab_units::{ClusterId, GroupId, HostId};
use lab_world::fault::{Fault, FaultTarget};
use lab_world::state::VmHome;
use lab_world::{Command, World};

use crate::mark::Mark;

/// A failure that lies further back than this many commands is not the obvious one.
const RECENT_COMMANDS: usize = 12;
/// One press gives no more orders than this, because a large cluster may have thousands of failed VMs.
const MAX_RETRIES: usize = 64;

#[derive(Clone, Debug, PartialEq)]
pub struct Repair {
    pub label: String,
    pub commands: Vec<Command>,
}

/// The repair for a story with this mark. While all is well, only the last command is reversed.
pub fn repair(session: &Session, mark: Mark) -> Option<Repair> {
    let recent = if matches!(mark, Mark::Bad | Mark::Warn) { RECENT_COMMANDS } else { 1 };
    let newest_first = session.journal()[..session.played()].iter().rev().take(recent);
    let mut repairs = newest_first.filter_map(|entry| reverse(session.world(), entry.command.inner()));
    let reversal = repairs.find(|repair| repair.commands.iter().all(|it| session.admit(it).is_ok()));
    reversal.or_else(|| session.world().clusters.ids().find_map(|it| retry(session, it)))
}

/// A failed volume or role stays failed until its next retry, although its storage is back. Volumes come first.
fn retry(session: &Session, cluster: ClusterId) -> Option<Repair> {
    let groups = &session.world().database_of(cluster)?.groups;
    groups.iter().find(|it| it.1.state == GroupState::Failed)?;
    let world = session.world().about(Some(cluster));
    let start = |group| world.address(Command::Cluster(Order::Online(group)));
    let offer = |candidates: &mut dyn Iterator<Item = GroupId>, kind: &str| {
        let failed = candidates.filter(|it| groups.get(it).is_some_and(|it| it.state == GroupState::Failed));
        let distinct = Set::from_iter(failed.take(MAX_RETRIES));
        let chosen = Vec::from_iter(distinct.iter().copied().filter(|it| session.admit(&start(*it)).is_ok()));
        let label = match chosen[..] {
            [] => return None,
            [only] => format!("Try to start {}", world.group_name(only)),
            _ => format!("Try to start {} {kind}", chosen.len()),
        };
        Some(Repair { label, commands: chosen.into_iter().map(start).collect() })
    };
    let answers = |lun| world.node_hosts().any(|host| world.reaches_lun(host, lun));
    let volumes = world.volumes().filter(|(_, it)| answers(it.lun));
    let services =
        world.services.values().filter(|it| it.spec.storage.is_none_or(answers)).filter_map(|it| it.group);
    let vms = world.vms.iter().filter(|(_, it)| match it.home {
        VmHome::Csv(csv) => world.csvs.get(csv).is_some_and(|it| it.coordinator.is_some() && !it.maintenance),
        VmHome::Lun(lun) => answers(lun),
        VmHome::Local(_) => true,
    });
    offer(&mut volumes.map(|it| it.1.group), "volumes")
        .or_else(|| offer(&mut vms.filter_map(|it| it.1.group).chain(services), "roles"))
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
    Some(Repair { label, commands: vec![command] })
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
