//! Which hosts are meant to form the cluster.

use lab_session::Session;
use lab_units::{ClusterId, HostId};
use lab_world::command::Feature;
use lab_world::sites::Member;
use lab_world::{Event, World};

/// The cluster's nodes, and the hosts in no cluster that do not belong elsewhere.
pub(super) fn of(session: &Session, world: &World, cluster: ClusterId) -> Vec<HostId> {
    let is_node = |host: &HostId| world.cluster_of(*host) == Some(cluster);
    let mut hosts =
        Vec::from_iter(world.hosts.ids().filter(|it| is_node(it) || world.cluster_of(*it).is_none()));
    let has_role = |host: &HostId| {
        let machine = &world.hosts[*host];
        [Feature::HyperV, Feature::FailoverClustering]
            .iter()
            .any(|it| machine.features.contains(it) || machine.pending.contains(it))
    };
    // Before there is a cluster, the first two hosts tell where it will be.
    let core = match Vec::from_iter(hosts.iter().copied().filter(is_node)) {
        nodes if nodes.is_empty() => hosts.iter().copied().take(2).collect(),
        nodes => nodes,
    };
    let is_in_other_site = |host: &HostId| {
        let model = world.replication();
        model.is_some_and(|it| core.iter().all(|node| it.are_apart(Member::Host(*host), Member::Host(*node))))
    };
    let holds_replica = |host: &HostId| {
        let mut pairs = world.replication().into_iter().flat_map(|it| it.pairs());
        pairs.any(|it| it.contact.from != it.contact.to && [it.contact.from, it.contact.to].contains(host))
    };
    // A server that came with the lab and has no role, beside others that do, has a job of its own.
    let has_others = hosts.iter().filter(|it| has_role(it)).count() >= 2;
    let has_own_job = |host: &HostId| has_others && !has_role(host) && came_with_lab(session, *host);
    hosts.retain(|it| {
        core.contains(it) && is_node(it)
            || !(is_in_other_site(it) || has_own_job(it) || !core.contains(it) && holds_replica(it))
    });
    hosts
}

fn came_with_lab(session: &Session, host: HostId) -> bool {
    session.log().iter().take(session.events_at_origin()).any(|it| it.event == Event::HostAdded(host))
}
