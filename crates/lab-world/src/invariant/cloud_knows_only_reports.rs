//! The management server knows only what its hosts have reported.

use super::Invariant;
use crate::world::World;

pub(super) const INVARIANT: Invariant = Invariant {
    name: "CloudKnowsOnlyReports",
    about: "The management server's records are never newer than the last report from each host.",
    rule: "facts: cloudstack §5",
    check,
    touched: |world, _| check(world),
};

fn check(world: &World) -> Result<(), String> {
    let Some(cloud) = &world.cloud else { return Ok(()) };
    let of_hosts = cloud.server.members().map(|host| (host.machine, host.heard));
    let mut beliefs = of_hosts.chain(cloud.server.instances.iter().filter_map(|instance| instance.reported));
    let invented = beliefs.find(|(host, when)| cloud.agent(*host).is_none_or(|agent| agent.answered < *when));
    invented.map_or(Ok(()), |(host, _)| {
        Err(format!("the server has news that {} never sent", world.host_name(host)))
    })
}
