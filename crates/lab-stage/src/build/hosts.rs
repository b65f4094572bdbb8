//! The physical hosts, grouped by cluster and partition.

use lab_text::counted;
use lab_units::map::Map;
use lab_units::{HostId, Name, OrderBy};
use lab_view::cluster::VoteCount;
use lab_view::mark::machine_mark;
use lab_view::object::ObjectRef;
use lab_world::state::{self, Power};

use super::vms::HostedVms;
use super::votes::{Quorum, vote_of};
use super::words::{label, vote_words};
use super::{Lab, cloud, heartbeats, remarks};
use crate::scene::{Boundary, Gauge, Host, HostGroup, Layer, VmCounts};

const MAX_GROUPS_OF_CLUSTER: usize = 3;

/// In the order of their first hosts. The hosts have no cables yet.
pub(super) fn groups(lab: &Lab<'_>, mut vms: Map<HostId, HostedVms>) -> Vec<HostGroup> {
    let clusters = lab.quorums.iter().filter(|quorum| !lab.world.is_guest_cluster(quorum.id));
    let mut blocks: Vec<Vec<(Option<Boundary>, Vec<HostId>)>> =
        clusters.map(|it| of_cluster(lab, it)).collect();
    let outside = lab.world.hosts.ids().filter(|host| lab.quorum_of(*host).is_none());
    blocks.push(vec![(None, outside.collect())]);
    blocks.order_by(|block| block.iter().flat_map(|(_, hosts)| hosts).min().copied());

    let groups = blocks.into_iter().flatten().filter(|(_, hosts)| !hosts.is_empty());
    let group = |(boundary, mut ids): (_, Vec<HostId>)| {
        ids.order_by(|it| *it);
        let sites: Vec<Option<&Name>> = ids.iter().map(|id| site(lab, *id)).collect();
        ids.order_by(|id| {
            let own = site(lab, *id);
            sites.iter().position(|first| *first == own)
        });
        let hosts = ids.into_iter().map(|id| build_host(lab, id, vms.remove(&id).unwrap_or_default()));
        HostGroup { boundary, hosts: hosts.collect() }
    };
    groups.map(group).collect()
}

fn of_cluster(lab: &Lab<'_>, quorum: &Quorum<'_>) -> Vec<(Option<Boundary>, Vec<HostId>)> {
    let hosts_of = |partitions: &[&VoteCount]| -> Vec<HostId> {
        let nodes = partitions.iter().flat_map(|partition| partition.nodes.iter());
        nodes.filter_map(|node| quorum.world.host_of(node)).collect()
    };
    let all: Vec<&VoteCount> = quorum.view.sides.iter().collect();
    let apart = if all.len() > MAX_GROUPS_OF_CLUSTER { MAX_GROUPS_OF_CLUSTER - 1 } else { all.len() };
    let (apart, merged) = all.split_at(apart);

    let mut groups: Vec<_> =
        apart.iter().map(|it| (Some(quorum.boundary(lab, it)), hosts_of(&[it]))).collect();
    // A host without power stands with the partition that counts its vote.
    groups[0].1.extend(quorum.view.nodes.iter().filter(|row| row.dark).map(|row| row.host));
    groups.order_by(|(_, hosts)| hosts.iter().min().copied());
    if !merged.is_empty() {
        groups.push((Some(quorum.merged_boundary(lab, merged)), hosts_of(merged)));
    }
    groups
}

fn site<'a>(lab: &'a Lab<'_>, host: HostId) -> Option<&'a Name> {
    let world = &*lab.quorum_of(host)?.world;
    Some(&lab_view::cluster::known(world)?.domains.site(world.node_of(host)?)?.name)
}

fn build_host(lab: &Lab<'_>, id: HostId, HostedVms { named, counts }: HostedVms) -> Host {
    let machine = &lab.world.hosts[id];
    let (mark, state) = machine_mark(lab.world, machine);
    let has_power = machine.power != Power::Off;
    let mut host = Host {
        label: label(ObjectRef::Host(id), machine.name.as_str(), mark, state, &["host", state]),
        has_power,
        site: site(lab, id).map(Name::to_string),
        vote: vote_of(lab, id),
        remarks: (remarks::of_cluster(lab, id).into_iter())
            .chain(cloud::hung_agent(lab, id))
            .chain(cloud::remarks(lab.world, id))
            .collect(),
        missed_beats: heartbeats::missed_beats(lab, id),
        memory: (has_power && lab.shows(Layer::Memory)).then(|| memory_gauge(machine)),
        vms: named,
        counts,
        cables: Vec::new(),
    };
    for words in host_details(&host) {
        host.label.spoken.extend([", ", &words]);
    }
    host
}

fn memory_gauge(machine: &state::Host) -> Gauge {
    let free = machine.free_memory();
    let used = machine.memory.saturating_sub(free);
    Gauge {
        used_percent: (used.0 * 100).div_ceil(machine.memory.0.max(1)) as u32,
        words: format!("{} free", lab_text::bytes(free.0)),
    }
}

fn host_details(host: &Host) -> Vec<String> {
    let mut all: Vec<String> = host.site.iter().map(|site| format!("in site {site}")).collect();
    all.extend(host.vote.map(|vote| vote_words(Some(vote)).to_owned()));
    all.extend(
        host.missed_beats.map(|(missed, threshold)| format!("{missed} of {threshold} heartbeats missed")),
    );
    all.extend(
        host.remarks.iter().map(|remark| format!("{}: {}", remark.who.to_ascii_lowercase(), remark.what)),
    );
    let VmCounts { all: vms, moving, down } = host.counts;
    all.push(counted(vms as usize, "VM"));
    all.extend((moving > 0).then(|| format!("{moving} moving")));
    all.extend((down > 0).then(|| format!("{down} down")));
    all.extend(host.memory.as_ref().map(|memory| format!("memory: {}", memory.words)));
    all
}
