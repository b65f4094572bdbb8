//! Ends all failures, and switches every host and cluster service on. Settings and wiring stay as the run has left them.

use lab_cluster::{Phase, StartMode};
use lab_units::HostId;
use lab_world::cloud::CloudCommand;
use lab_world::state::Power;
use lab_world::upkeep::Upkeep;
use lab_world::{Command, World};

/// The repairs of one round. The lab refuses those that are not needed.
pub(super) fn commands(world: &World) -> Vec<Command> {
    let mut all = crate::swarm::draw::repairs(world);
    all.extend(world.armed.iter().flat_map(|armed| &armed.faults).copied().map(Command::Clear));
    if let Some(cloud) = &world.cloud {
        let hung = cloud.agents.iter().filter(|agent| agent.is_hung);
        all.extend(hung.map(|agent| Command::Cloud(CloudCommand::HangAgent(agent.host, false))));
        all.push(Command::Cloud(CloudCommand::Run(true)));
    }
    let in_maintenance = world.drives().filter(|drive| drive.is_in_maintenance);
    all.extend(
        in_maintenance.map(|drive| super::spaces::of(lab_world::spaces::Order::Maintain(drive.host, false))),
    );
    for (host, machine) in world.hosts.with_guests().iter() {
        if machine.power == Power::Off {
            all.push(Command::PowerOn(vec![host]));
        }
        if waits_for_a_cluster(world, host) {
            all.push(Command::StopService(host));
        }
        all.push(Command::Upkeep(Upkeep::DisableService(host, false)));
        all.push(Command::StartService { host, mode: StartMode::Normal });
    }
    all
}

/// Its service may have been told never to form the cluster, so it needs a normal start.
fn waits_for_a_cluster(world: &World, host: HostId) -> bool {
    world.hosts[host].service().is_some_and(|service| service.phase() == Phase::Joining)
        && world.about(world.cluster_of(host)).database().is_none()
}
