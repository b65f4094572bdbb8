//! What the loss of a site would cost each VM, and what the last failover has cost it (facts: replication §2).

use lab_cluster::{Order as ClusterOrder, StartMode};
use lab_kernel::{Model, SimDuration, SimTime};
use lab_units::{BitsPerSec, Bytes, HostId, LunId, Name, VmId};
use lab_world::command::VmAction;
use lab_world::downtime::Reason;
use lab_world::preset::Protection;
use lab_world::sites::{
    Action, Arrival, Health, Loss, Member, Mode, Order, Pair, Partnership, Replication, Side, SiteId, State,
    Status, Unsaved, VolumeAction,
};
use lab_world::{Command, World};

/// One VM together with its copies.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recovery {
    pub name: Name,
    /// The VM that serves the users: the primary, or the replica once it has failed over.
    pub vm: VmId,
    pub site: Option<SiteId>,
    pub protection: Protection,
    pub write_rate: BitsPerSec,
    /// Written, but not yet safe in a second copy.
    pub at_risk: Unsaved,
    /// The outcome of the last failover.
    pub loss: Option<Loss>,
    pub copy: Option<SecondCopy>,
}

/// The other copy of a VM's disks. After a failover that has not been reversed, it is the former primary.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SecondCopy {
    pub host: HostId,
    pub site: Option<SiteId>,
    /// The moment that it shows; `None` while no failover could use it.
    pub shows: Option<SimTime>,
    pub kind: CopyKind,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CopyKind {
    Replica {
        vm: VmId,
        /// Of the VM that serves the users.
        state: State,
        health: Health,
        interval: SimDuration,
        /// When the next log is closed, at the earliest.
        next_cycle: SimTime,
        in_transit: Option<InTransit>,
        /// The last few, oldest first.
        arrivals: Vec<Arrival>,
    },
    Volume {
        source: LunId,
        destination: LunId,
        status: Status,
        remaining: Bytes,
        /// The time that replication adds to each write.
        write_latency: SimDuration,
    },
}

/// A log, or a whole copy, on its way to the replica. Its sizes are those on the wire.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct InTransit {
    /// The moment that the replica will show when all of it has arrived.
    pub reaches: SimTime,
    pub size: Bytes,
    pub arrived: Bytes,
}

/// One row for each VM, without replicas and test VMs. It is empty for a lab without sites or replication.
pub fn recoveries(world: &World, now: SimTime) -> Vec<Recovery> {
    let Some(model) = world.replication().map(|it| it.at(now)) else { return Vec::new() };
    let counts = |vm: &VmId| model.active_copy(*vm) == *vm && model.pairs().all(|it| it.test != Some(*vm));
    world.vms.ids().filter(counts).map(|vm| row(world, &model, vm)).collect()
}

/// The row of a VM, given as any of its copies.
pub fn recovery(world: &World, now: SimTime, vm: VmId) -> Option<Recovery> {
    let model = world.replication()?.at(now);
    let active = Some(model.active_copy(vm)).filter(|it| world.vms.contains(*it))?;
    Some(row(world, &model, active))
}

/// The unplanned failover of a VM, given as any of its copies. Submit the commands in order, at one instant.
///
/// The list is empty if no copy is usable, if the second copy can see that the first one still runs, and if a stretch
/// cluster fails over by itself.
pub fn failover_commands(world: &World, now: SimTime, vm: VmId) -> Vec<Command> {
    let Some(model) = world.replication() else { return Vec::new() };
    let (active, is_admitted) = (model.active_copy(vm), |it: &Command| world.admit(now, it).is_ok());
    // In extended replication, the nearest replica has the newest data.
    let mut chain = std::iter::successors(model.sending(active), |it| model.sending(it.replica));
    let to_replica = chain.find_map(|pair| {
        let failover = Some(Order::on_vm(pair.replica, Action::FailOver(None)).into()).filter(is_admitted)?;
        Some(vec![failover, start_command(world, pair.replica)])
    });
    let to_volume = || {
        let partnership = model.partnership_under(active).filter(|it| !it.contact.is_open)?;
        let reverse = |host| Command::from(Order::Volume(partnership.volume, VolumeAction::Reverse(host)));
        let servers = world.servers_of(&partnership.destination, partnership.copy);
        let host = servers.into_iter().find(|host| is_admitted(&reverse(*host)))?;
        // A cluster reverses a copy that is in sync, and starts its roles once it has quorum (facts: replication X2, X3).
        let is_automatic = partnership.is_in_sync && world.cluster_of_disk(partnership.volume).is_some();
        let manual = (!is_automatic).then(|| reverse(host));
        let starts = || start_vms_on(world, partnership);
        Some(manual.into_iter().chain(force_quorum(world, host).unwrap_or_else(starts)).collect())
    };
    to_replica.or_else(to_volume).unwrap_or_default()
}

/// `None` unless the host is a node of a cluster that does not run.
fn force_quorum(world: &World, host: HostId) -> Option<Vec<Command>> {
    world.cluster_of(host).filter(|cluster| world.database_of(*cluster).is_none())?;
    let stop = world.hosts[host].service().map(|_| Command::StopService(host));
    Some(stop.into_iter().chain([Command::StartService { host, mode: StartMode::ForceQuorum }]).collect())
}

/// A cluster starts its roles by itself once their volume is online. A VM that an administrator has stopped stays off.
fn start_vms_on(world: &World, partnership: &Partnership) -> Vec<Command> {
    let is_wanted = |vm: &VmId| match world.downtime_reason(*vm) {
        Some(reason) => reason != Reason::Ordered,
        None => world.vm_instance(*vm).is_some(),
    };
    let unclustered = partnership.vms.iter().copied().filter(|vm| world.vms[*vm].group.is_none());
    unclustered.filter(is_wanted).map(|vm| start_command(world, vm)).collect()
}

/// A clustered VM is started through its role.
pub fn start_command(world: &World, vm: VmId) -> Command {
    match world.vms.get(vm).and_then(|it| it.group) {
        Some(role) => {
            world.about(world.cluster_of_group(role)).address(Command::Cluster(ClusterOrder::Online(role)))
        }
        None => Command::Vm { vm, action: VmAction::Start },
    }
}

/// `4 min of writes (229 MB)`, or `none`.
pub fn describe_writes(writes: Unsaved) -> String {
    match writes.bytes.0 {
        0 => "none".to_owned(),
        _ => format!("{} of writes ({})", crate::text::span(writes.span), writes.bytes),
    }
}

pub fn member_name(world: &World, member: Member) -> Name {
    match member {
        Member::Host(host) => world.host_name(host),
        Member::Array(array) => world.array_name(array),
        Member::Network(network) => world.network_name(network),
    }
}

fn row(world: &World, model: &Replication, vm: VmId) -> Recovery {
    let pair =
        [Side::Primary, Side::Replica].into_iter().find_map(|side| Some((model.pair_with(vm, side)?, side)));
    let (protection, copy) = match (pair, model.partnership_under(vm)) {
        (Some((pair, side)), _) => (Protection::HyperV, Some(of_pair(world, pair, side, model.now()))),
        (None, Some(it)) => {
            let is_synchronous = it.settings.mode == Mode::Synchronous;
            let protection = if is_synchronous { Protection::Synchronous } else { Protection::Asynchronous };
            (protection, Some(of_volume(world, it, model.now())))
        }
        (None, None) => (Protection::None, None),
    };
    Recovery {
        name: world.vms[vm].name.clone(),
        vm,
        site: world.site_of(Member::Host(world.vm_place(vm))),
        protection,
        write_rate: model.write_rate(vm),
        at_risk: model.at_risk(vm),
        loss: model.loss(vm),
        copy,
    }
}

fn of_pair(world: &World, pair: &Pair, side: Side, now: SimTime) -> SecondCopy {
    let is_primary = side == Side::Primary;
    let (vm, host) =
        if is_primary { (pair.replica, pair.contact.to) } else { (pair.primary, pair.contact.from) };
    let kind = CopyKind::Replica {
        vm,
        state: pair.state(side),
        health: pair.health(side, now).0,
        interval: pair.settings.interval,
        next_cycle: pair.next_cycle,
        in_transit: pair.in_transit().map(|(reaches, size, arrived)| InTransit { reaches, size, arrived }),
        arrivals: pair.arrivals.clone(),
    };
    let shows = pair.latest.filter(|_| is_primary).map(|it| it.time);
    SecondCopy { host, site: world.site_of(Member::Host(host)), shows, kind }
}

fn of_volume(world: &World, it: &Partnership, now: SimTime) -> SecondCopy {
    let kind = CopyKind::Volume {
        source: it.volume,
        destination: it.copy,
        status: it.status(),
        remaining: it.remaining(now),
        write_latency: it.write_latency(),
    };
    SecondCopy {
        host: it.contact.to,
        site: world.site_of(Member::Host(it.contact.to)),
        shows: it.shows(),
        kind,
    }
}
