//! CloudStack's management server, and where its database differs from the truth.

use lab_cloud::{HostState, State};
use lab_units::map::Map;
use lab_units::{HostId, Name, VmId};
use lab_view::mark::{Mark, fault};
use lab_view::object::ObjectRef;
use lab_world::World;
use lab_world::cloud::Subject;

use super::Lab;
use super::words::label;
use crate::scene::{Remark, Remote, RemoteKind};

/// The management server is not an object, so selecting it selects its management network.
pub(super) fn server(lab: &Lab<'_>) -> Option<Remote> {
    let cloud = lab.world.cloud.as_ref()?;
    let is_wrong = Subject::all(&cloud.server).any(|subject| lab.world.cloud_agrees(subject) == Some(false));
    let (mark, state) = match (cloud.is_running, is_wrong) {
        (false, _) => (Mark::Off, "stopped"),
        (true, true) => (Mark::Warn, "out of date"),
        (true, false) => (Mark::Ok, "running"),
    };
    let network = ObjectRef::Network(cloud.network);
    Some(Remote {
        label: label(network, "CloudStack", mark, state, &["management server", state]),
        kind: RemoteKind::Server,
        network: Some(network),
        vote: None,
    })
}

pub(super) fn hung_agent(lab: &Lab<'_>, host: HostId) -> Option<Remark> {
    fault::has_hung_agent(lab.session, host).then(|| Remark {
        mark: Mark::Bad,
        who: "Agent",
        what: "hangs".to_owned(),
    })
}

pub(super) fn remarks(world: &World, host: HostId) -> Vec<Remark> {
    let Some(cloud) = &world.cloud else { return Vec::new() };
    let of_host = cloud.server.host(host).and_then(|known| match known.state {
        HostState::Up if world.cloud_agrees(Subject::Host(host)) == Some(false) => {
            Some((Mark::Warn, "still up"))
        }
        HostState::Up | HostState::Removed => None,
        HostState::Connecting => Some((Mark::Moving, "connecting")),
        HostState::Disconnected => Some((Mark::Warn, "disconnected")),
        HostState::Alert => Some((Mark::Warn, "in alert")),
        HostState::Down => Some((Mark::Bad, "down")),
    });

    let (mut gone, mut unknown) = (Vec::new(), Vec::new());
    for (at, instance) in (0..).zip(&cloud.server.instances) {
        let is_wrong = || world.cloud_agrees(Subject::Instance(at)) == Some(false);
        match instance.state {
            State::Running if instance.host == host && is_wrong() => gone.push(&instance.name),
            State::Stopped | State::Destroyed if world.cloud_place(at) == Some(host) && is_wrong() => {
                unknown.push(&instance.name)
            }
            _ => (),
        }
    }
    let of_instances =
        [belief_text(&gone, "runs here", "run here"), belief_text(&unknown, "is off", "are off")];
    (of_host.map(|(mark, what)| (mark, what.to_owned())).into_iter())
        .chain(of_instances.into_iter().flatten().map(|what| (Mark::Warn, what)))
        .map(|(mark, what)| Remark { mark, who: "Cloud believes", what })
        .collect()
}

fn belief_text(names: &[&Name], of_one: &str, of_several: &str) -> Option<String> {
    match names {
        [] => None,
        [name] => Some(format!("{name} {of_one}")),
        _ => Some(format!("{} VMs {of_several}", names.len())),
    }
}

/// The names by which the cloud's users know their VMs.
pub(super) fn instance_names(world: &World) -> Map<VmId, &Name> {
    let instances = (0..).zip(world.cloud.iter().flat_map(|cloud| &cloud.server.instances));
    instances.filter_map(|(at, instance)| Some((world.cloud_vm(at)?, &instance.name))).collect()
}
