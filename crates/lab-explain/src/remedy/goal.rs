//! What a remedy has to achieve.

use lab_cluster::{CORE_GROUP, ClusterEvent, Drain, GroupState, MoveKind, Order, WitnessHealth};
use lab_kernel::{Engine, Record, SimDuration};
use lab_session::Session;
use lab_units::{BitsPerSec, ClusterId, CsvId, GroupId, HostId, NodeId, NodeSet, VmId};
use lab_view::availability::Reason;
use lab_view::events::{cluster_event_of, cluster_of, objects_of};
use lab_view::object::ObjectRef;
use lab_view::service::left_stopped_on;
use lab_world::admin::Admin;
use lab_world::command::VmAction;
use lab_world::spaces::VolumeState;
use lab_world::{Command, Event, World};

use crate::sentences::exact_reason;
use crate::why::{Felt, is_trouble};
use crate::{Impact, Service, State, impact_of};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Goal {
    /// Users can reach the VM or service.
    Served(Service),
    /// The volume is online, and has all its copies.
    Healthy(CsvId),
    /// The node is a member of its running cluster.
    Member(HostId),
    /// The witness is online.
    Witness(ClusterId),
    /// A move that failed has succeeded.
    Moved { cluster: ClusterId, group: GroupId, to: NodeId },
    /// A drain that failed has succeeded.
    Drained(ClusterId, NodeId),
    /// The disk of the VM gets all that it needs, or clearly more than this rate.
    FasterDisk(VmId, BitsPerSec),
    /// The second copy of the VM follows it as its settings intend.
    Protected(VmId),
}

impl Goal {
    /// What an event and its outages may have cost, the most important first.
    pub(crate) fn after(session: &Session, record: &Record<Event>, impact: &Felt) -> Vec<Self> {
        let world = session.world();
        let mut goals =
            Vec::from_iter(impact.outages.iter().filter_map(|it| Self::of_outage(world, it)).take(1));
        let cluster = cluster_of(world, &record.event);
        goals.extend(cluster.zip(cluster_event_of(&record.event)).and_then(
            |(cluster, event)| match *event {
                ClusterEvent::MoveFailed { group, to, .. } => Some(Self::Moved { cluster, group, to }),
                ClusterEvent::NodeDrain { node, drain: Drain::Failed }
                | ClusterEvent::DrainMoveFailed { node, .. } => {
                    let has_failed = world.database_of(cluster)?.nodes.get(&node)?.drain == Drain::Failed;
                    has_failed.then_some(Self::Drained(cluster, node))
                }
                _ => None,
            },
        ));
        let harmed = objects_of(world, &record.event).into_iter().filter(|_| is_trouble(&record.event));
        goals.extend(harmed.filter_map(|object| match object {
            ObjectRef::Host(host) => Some(Self::Member(host)),
            ObjectRef::Lun(lun) => {
                world.csvs.iter().find(|(_, it)| it.lun == lun).map(|(csv, _)| Self::Healthy(csv))
            }
            ObjectRef::Witness(cluster) => Some(Self::Witness(cluster)),
            _ => None,
        }));
        goals
    }

    /// `None` if the outage is over, or was asked for.
    pub(crate) fn of_outage(world: &World, outage: &Impact) -> Option<Self> {
        let state = match (outage.who, outage.state?) {
            (Service::Vm(vm), State::Vm(reason)) => State::Vm(exact_reason(world, vm, reason)),
            (_, state) => state,
        };
        (state.is_lost() && state != State::Vm(Reason::LastCopy)).then_some(Self::Served(outage.who))
    }

    /// What is no longer there needs no remedy.
    pub fn is_met(self, run: &Engine<World>) -> bool {
        let world = run.model();
        match self {
            Self::Served(who) => {
                let is_stalled =
                    matches!(who, Service::Vm(vm) if crate::stalled_vms(world).any(|it| it == vm));
                !is_stalled && impact_of(world, run.log(), who, run.now()).is_none_or(|it| it.state.is_none())
            }
            Self::Healthy(csv) => world.csvs.get(csv).is_none_or(|volume| {
                let pool = world.spaces().zip(world.virtual_disk(volume.lun));
                let is_online = world
                    .about(Some(volume.cluster))
                    .group(volume.group)
                    .is_some_and(|it| it.state == GroupState::Online);
                is_online
                    && volume.coordinator.is_some()
                    && !volume.maintenance
                    && pool.is_none_or(|(spaces, disk)| spaces.volume_state(disk) == VolumeState::Ok)
            }),
            Self::Member(host) => {
                world.cluster_of(host).is_none()
                    || world.hosts[host].service().is_some_and(|it| it.is_quorate())
            }
            Self::Witness(cluster) => {
                let world = world.about(Some(cluster));
                world.configured_witness().is_none()
                    || world.witness_answers()
                        && world
                            .database()
                            .is_some_and(|it| world.witness_health(it) != WitnessHealth::Failed)
            }
            Self::Moved { cluster, group, to } => world.database_of(cluster).is_some_and(|database| {
                database.groups.get(&group).is_none_or(|it| it.owner == to && it.state != GroupState::Failed)
            }),
            Self::Drained(cluster, node) => world.database_of(cluster).is_some_and(|database| {
                database.nodes.get(&node).is_none_or(|it| it.drain == Drain::Completed)
            }),
            Self::FasterDisk(vm, before) => world.vms.get(vm).is_none_or(|it| {
                let is_faster = it.starved_since.is_none() || it.disk_rate.0 >= before.0 + before.0 / 4;
                is_faster && world.vm_instance(vm).is_some()
            }),
            Self::Protected(vm) => {
                crate::sites::of(world).is_none_or(|it| (it.is_protected)(world, vm, run.now()))
            }
        }
    }

    /// How long a remedy may take while nothing is copied. A pool waits 15 minutes for a missing drive, and a replica may
    /// have hours to catch up.
    pub(super) const fn patience(self) -> SimDuration {
        SimDuration::from_secs(match self {
            Self::Protected(_) => 4 * 3_600,
            Self::Healthy(_) => 1_200,
            _ => 600,
        })
    }

    /// The commands that ask for the goal. They may be given again in each round.
    pub(super) fn attempts(self, world: &World) -> Vec<Command> {
        let order = |cluster, order| world.about(Some(cluster)).address(Command::Cluster(order));
        let is_stuck = |cluster, group| {
            world.about(Some(cluster)).group(group).is_some_and(|it| it.state == GroupState::Failed)
        };
        let failed_volumes = world.csvs.values().filter(|it| is_stuck(it.cluster, it.group));
        let mut commands = Vec::from_iter(failed_volumes.flat_map(|it| start_role(world, it.group)));
        match self {
            Self::Served(Service::Vm(vm)) => commands.extend(start_vm(world, vm)),
            Self::Served(Service::Application(id)) => {
                let service = &world.services[id];
                let vms = world.members_of(service).into_iter().filter_map(|it| world.vm_of(it));
                commands.extend(vms.flat_map(|vm| start_vm(world, vm)));
                commands.extend(service.group.into_iter().flat_map(|it| start_role(world, it)));
                commands.extend(
                    left_stopped_on(world, service)
                        .map(|host| Command::Admin(Admin::RunService(id, host, true))),
                );
            }
            Self::Member(host) => {
                commands.extend(world.vm_of(host).into_iter().flat_map(|vm| start_vm(world, vm)))
            }
            Self::Witness(cluster) => commands.push(order(cluster, Order::Online(CORE_GROUP))),
            Self::Moved { cluster, group, to } => {
                let runs = world.vms_of(group).any(|vm| !world.running_on(vm).is_empty());
                let kind = if runs { MoveKind::Live } else { MoveKind::Quick };
                commands.push(order(cluster, Order::Move { group, to: Some(to), kind }));
            }
            Self::Drained(cluster, node) => {
                let roles = world.database_of(cluster).into_iter().flat_map(|it| it.groups.iter());
                commands.extend(
                    roles
                        .filter(|(_, it)| it.owner == node)
                        .filter_map(|(group, _)| allow_every_owner(world, *group)),
                );
                commands.push(order(cluster, Order::Pause { node, drain: true }));
            }
            Self::Healthy(_)
            | Self::Served(Service::Cluster(_))
            | Self::FasterDisk(..)
            | Self::Protected(_) => (),
        }
        commands
    }
}

pub(super) fn start_vm(world: &World, vm: VmId) -> Vec<Command> {
    match world.vms.get(vm).and_then(|it| it.group) {
        Some(group) => start_role(world, group),
        None => vec![Command::Vm { vm, action: VmAction::Start }],
    }
}

fn start_role(world: &World, group: GroupId) -> Vec<Command> {
    let start = world.about(world.cluster_of_group(group)).address(Command::Cluster(Order::Online(group)));
    allow_every_owner(world, group).into_iter().chain([start]).collect()
}

fn allow_every_owner(world: &World, group: GroupId) -> Option<Command> {
    let world = world.about(world.cluster_of_group(group));
    let all = NodeSet::from_iter(world.database()?.nodes.keys().copied());
    let possible = world.group(group)?.possible;
    (!possible.is_empty() && possible != all)
        .then(|| world.address(Command::Cluster(Order::SetPossible(group, all))))
}
