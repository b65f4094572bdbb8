//! What must hold for teams and their traffic (facts: networks T6, §3).

use std::collections::{BTreeMap, BTreeSet};

use lab_kernel::{Engine, SimDuration};
use lab_units::{HostId, NicId};
use lab_world::converged::{Endpoint, SmbCategory, Team, TeamStatus};
use lab_world::traffic::{Direction, PortShare, Sender, Traffic};
use lab_world::transport::Transport;
use lab_world::{Command, World};

use crate::swarm::Failure;

fn require(holds: bool, what: &str, by: impl std::fmt::Debug) -> Result<(), Failure> {
    if holds { Ok(()) } else { Err(Failure { what: what.into(), by: format!("{by:?}") }) }
}

fn total_rate<'a>(shares: impl IntoIterator<Item = &'a PortShare>) -> u64 {
    shares.into_iter().map(|it| it.rate.0).sum()
}

pub(super) fn check(world: &World) -> Result<(), Failure> {
    let traffic = world.traffic();
    check_rates(world, &traffic)?;
    if !world.is_converged() {
        return Ok(());
    }
    for host in world.hosts.ids() {
        world.nics.ids_of(host).try_for_each(|nic| check_port(world, &traffic, nic))?;
        check_limits(world, &traffic, host)?;
    }
    check_minimums(world, &traffic)
}

fn check_rates(world: &World, traffic: &Traffic<'_>) -> Result<(), Failure> {
    let running = world.migrations.iter().filter(|(_, it)| it.ended.is_none());
    let loads = world.disk_loads().into_iter().map(|(vm, _)| (Sender::Load(vm), world.vms[vm].disk_rate));
    running.map(|(id, it)| (Sender::Migration(id), it.rate)).chain(loads).try_for_each(|(sender, rate)| {
        require(
            rate == traffic.rate_of(sender),
            "rates are up to date",
            (sender, rate, traffic.rate_of(sender)),
        )
    })
}

fn check_port(world: &World, traffic: &Traffic<'_>, nic: NicId) -> Result<(), Failure> {
    let works = world.is_physical(nic) && world.has_link(nic);
    let most = if works { world.payload_rate(world.nics[nic].network).0 } else { 0 };
    [Direction::Out, Direction::In].into_iter().try_for_each(|direction| {
        let shares = traffic.through(nic, direction);
        require(total_rate(&shares) <= most, "no port carries more than its rate", (nic, most, &shares))
    })
}

fn check_limits(world: &World, traffic: &Traffic<'_>, host: HostId) -> Result<(), Failure> {
    let sent: Vec<_> = world.nics.ids_of(host).flat_map(|nic| traffic.through(nic, Direction::Out)).collect();
    for end in sent.iter().filter_map(|it| it.adapter.as_ref()) {
        let (most, own) = (
            world.bandwidth_of(end).maximum.0,
            total_rate(sent.iter().filter(|it| it.adapter.as_ref() == Some(end))),
        );
        require(most == 0 || own <= most, "maximums hold", (end, own))?;
    }
    let is_by_smb = |it: &&PortShare| matches!(it.sender, Sender::Migration(id) if world.migrations[id].transport == Transport::Smb);
    let (limit, migrated) =
        (world.smb_limit(host, SmbCategory::LiveMigration), total_rate(sent.iter().filter(is_by_smb)));
    require(limit.is_none_or(|it| migrated <= it.0), "the limits of SMB hold", (host, migrated))
}

/// Nothing but its own port can hold back unlimited test traffic to clients.
fn check_minimums(world: &World, traffic: &Traffic<'_>) -> Result<(), Failure> {
    for (index, stream) in (0..).zip(world.streams()).filter(|(_, it)| it.to.is_none() && it.rate.is_none()) {
        let Some(from) = &stream.from else { continue };
        let ports = traffic.ports_of(Sender::Stream(index), Direction::Out);
        for nic in ports.into_iter().filter(|_| world.bandwidth_of(from).maximum.0 == 0) {
            let (shares, capacity) = (traffic.through(nic, Direction::Out), traffic.capacity(nic).0);
            require(total_rate(&shares) + 1_000 >= capacity, "no capacity is idle", (nic, &shares))?;
            let own = class_of(world, from);
            let mut classes = BTreeMap::from([(own.clone(), 0)]);
            for share in &shares {
                let adapter = share.adapter.as_ref().expect("it is known on the way out");
                *classes.entry(class_of(world, adapter)).or_default() += share.rate.0;
            }
            let part = own.1 as f64 / classes.keys().map(|it| it.1).sum::<u64>().max(1) as f64;
            require(
                classes[&own] as f64 >= (part - 0.001) * capacity as f64,
                "minimum shares hold",
                (from, &classes),
            )?;
        }
    }
    Ok(())
}

/// The adapter, or nothing for the default flow, and its minimum.
fn class_of(world: &World, end: &Endpoint) -> (String, u64) {
    let (host, Some(switch)) = (world.host_at(end), world.switch_at(end)) else { return (String::new(), 0) };
    match world.bandwidth_of(end).minimum(world.reservation_of(host, &switch.name)) {
        0 => (String::new(), world.default_flow(host, switch)),
        own => (format!("{end:?}"), own),
    }
}

/// Pulls each cable of the first and the last sound team, on a copy of the lab. All that worked must still work: at once,
/// and after the cluster has had time to miss heartbeats.
pub(super) fn lose_each_member(lab: &Engine<World>) -> Result<(), Failure> {
    let mut sound = lab.model().teams().iter().filter(|team| is_redundant(lab.model(), team));
    let members: Vec<NicId> =
        [sound.next(), sound.next_back()].into_iter().flatten().flat_map(|it| it.members.clone()).collect();
    if members.is_empty() {
        return Ok(());
    }
    let play = |lost: Option<NicId>| {
        let mut lab = lab.clone();
        if let Some(nic) = lost {
            lab.submit(Command::SetNicEnabled { nic, enabled: false }).expect("it has a link");
        }
        [0, 70].map(|seconds| {
            lab.advance_to(lab.now() + SimDuration::from_secs(seconds), u64::MAX);
            what_works(lab.model())
        })
    };
    let [now, later] = play(None);
    // A migration ends sooner or later on another member, and a flapping switch may take a second one.
    let is_calm = lab.model().migrations.values().all(|it| it.ended.is_some())
        && lab.model().faults.iter().all(|it| it.name != "NetworkFlapping");
    let lasting = if is_calm && now == later { later } else { BTreeSet::new() };
    members.into_iter().try_for_each(|nic| {
        let [at_once, afterwards] = play(Some(nic));
        let lost: Vec<_> = now.difference(&at_once).chain(lasting.difference(&afterwards)).collect();
        require(lost.is_empty(), "one lost member costs nothing", (nic, &lost))
    })
}

/// Whether the team has several members, which all work and are set up alike.
fn is_redundant(world: &World, team: &Team) -> bool {
    let setup = |nic| (world.adapter_options(nic).port_vlans, world.frame_of(nic), world.nics[nic].filter);
    team.members.len() > 1
        && team.status() == TeamStatus::Up
        && team.members.iter().all(|nic| world.has_link(*nic) && setup(*nic) == setup(team.members[0]))
}

fn what_works(world: &World) -> BTreeSet<String> {
    let (mut all, traffic) = (BTreeSet::new(), world.traffic());
    for vm in world.vms.ids().filter(|vm| !world.is_cut_off(*vm)) {
        all.insert(format!("{vm:?} serves its users on {:?}", world.running_on(vm)));
    }
    let streams = (0..world.streams().len() as u32).map(Sender::Stream);
    let senders =
        streams.chain(world.vms.ids().map(Sender::Load)).chain(world.migrations.ids().map(Sender::Migration));
    all.extend(senders.filter(|it| traffic.rate_of(*it).0 > 0).map(|it| format!("{it:?} flows")));
    for (host, machine) in world.hosts.with_guests().iter() {
        all.extend(machine.service().filter(|it| it.is_quorate()).map(|_| format!("{host:?} has quorum")));
        let arrays: Vec<_> = world.arrays.ids().filter(|it| world.reaches_array(host, *it)).collect();
        all.insert(format!("{host:?} reaches {arrays:?}"));
        for peer in world.hosts.with_guests().ids() {
            let networks: Vec<_> = world.networks.ids().filter(|it| world.path(host, peer, *it)).collect();
            all.insert(format!("{host:?} reaches {peer:?} on {networks:?}"));
        }
    }
    all
}
