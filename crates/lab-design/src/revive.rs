//! Returns hosts to service.

use lab_cluster::Order;
use lab_units::HostId;
use lab_world::{Command, World, spaces};

use crate::Step;

/// The steps that make these hosts full members again, after a failure or maintenance.
pub fn revive(world: &World, hosts: &[HostId]) -> Vec<Step> {
    let starts = hosts.iter().map(|host| Command::PowerOn(vec![*host]));
    let drives = hosts
        .iter()
        .filter(|host| world.drives().any(|it| it.host == **host && it.is_in_maintenance))
        .map(|host| Command::Spaces(Box::new(spaces::Order::Maintain(*host, false))));
    let resumes =
        hosts.iter().filter_map(|host| Some(Command::Cluster(Order::Resume(world.node_of(*host)?))));
    starts.chain(drives).map(Step::May).chain([Step::wait(240)]).chain(resumes.map(Step::May)).collect()
}
