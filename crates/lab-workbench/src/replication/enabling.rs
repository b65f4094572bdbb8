//! The commands that enable Hyper-V Replica for a VM. The wizard and the gesture both follow them.

use lab_kernel::SimDuration;
use lab_units::{ClusterId, HostId, Name, VmId};
use lab_world::service::{ProcessState, ServiceKind, ServiceSpec};
use lab_world::sites::{
    Action, FIREWALL_RULE_ENABLED, LISTENER_RULE, Listener, Order, Server, Settings, enable_listener_rule,
};
use lab_world::upkeep::Upkeep;
use lab_world::upkeep::edit::{Edit, Owner, VmEdit};
use lab_world::{Command, World};

use crate::procedure::Next;
use crate::{Gesture, Part, defaults, free_name, table};

const BROKER: &str = "BROKER";

#[derive(Clone, Copy)]
pub struct Enabling {
    pub vm: VmId,
    /// A node stands for its cluster.
    pub receiver: HostId,
    pub settings: Settings,
    /// Both sides become receivers, so that replication can be reversed.
    pub prepares_receivers: bool,
}

/// The other clusters and standalone hosts, with their names. Those in the other site come first.
pub fn receivers(world: &World, vm: VmId) -> Vec<(HostId, Name)> {
    let mut known = vec![world.receiver_id(world.vm_place(vm))];
    let mut found = Vec::new();
    for host in world.hosts.ids() {
        if !known.contains(&world.receiver_id(host)) {
            known.push(world.receiver_id(host));
            found.push((host, receiver_name(world, host)));
        }
    }
    found.sort_by_key(|(host, _)| !table::is_in_other_site(world, vm, *host));
    found
}

fn receiver_name(world: &World, host: HostId) -> Name {
    world.cluster_of(host).map_or_else(|| world.host_name(host), |it| world.clusters[it].name.clone())
}

impl Enabling {
    /// `done` has the commands so far. The work is done once the initial copy has started.
    pub fn next_step(self, world: &World, done: &[Command]) -> Next {
        let is_enable =
            |it: &Command| matches!(it, Command::Sites(order) if matches!(**order, Order::Enable { .. }));
        match done.iter().rev().position(is_enable) {
            None => {
                let mut sides =
                    [self.receiver, world.vm_place(self.vm)].into_iter().filter(|_| self.prepares_receivers);
                sides
                    .find_map(|host| prepare_receiver(world, host, done))
                    .unwrap_or_else(|| self.enable(world))
            }
            Some(0) => submit(Order::on_vm(self.vm, Action::StartInitialCopy(SimDuration::ZERO)).into()),
            Some(1) => connect_replica(world, self.vm).map_or(Next::Done, submit),
            Some(_) => Next::Done,
        }
    }

    fn enable(self, world: &World) -> Next {
        let broker = world.cluster_of(self.receiver).and_then(|it| world.broker_of(it));
        let server = broker.map_or(Server::Host(self.receiver), Server::Broker);
        let settings = Settings { port: listener_of(world, self.receiver).port, ..self.settings };
        submit(Order::Enable { vm: self.vm, server, settings, excluded: Vec::new() }.into())
    }
}

fn submit(command: Command) -> Next {
    Next::Do(vec![command])
}

fn listener_of(world: &World, host: HostId) -> Listener {
    world.replication().map(|it| it.receiver(world.receiver_id(host)).listener).unwrap_or_default()
}

/// The next thing that a host or its cluster lacks: a broker, a listener or a firewall rule (facts: replication H2 to H4).
fn prepare_receiver(world: &World, host: HostId, done: &[Command]) -> Option<Next> {
    let cluster = world.cluster_of(host);
    if let Some(step) = cluster.and_then(|it| prepare_broker(world, it, done)) {
        return Some(step);
    }
    let listener = listener_of(world, host);
    if !listener.is_enabled {
        let folder = folder_for_replicas(world, host);
        let listener = Listener { is_enabled: true, accepts_any_server: true, folder, ..listener };
        return Some(submit(Order::SetListener(host, listener).into()));
    }
    let is_closed = |it: &HostId| {
        world.receiver_id(*it) == world.receiver_id(host)
            && world.stored(Owner::Host(*it), LISTENER_RULE, FIREWALL_RULE_ENABLED) != Some("True")
    };
    world.hosts.ids().find(is_closed).map(enable_listener_rule).map(submit)
}

fn prepare_broker(world: &World, cluster: ClusterId, done: &[Command]) -> Option<Next> {
    if let Some(broker) = world.broker_of(cluster) {
        let is_online = world.services[broker].processes.values().any(|it| *it == ProcessState::Running);
        return (!is_online).then_some(Next::Wait("the Replica Broker is online"));
    }
    let has_just_added_role = matches!(done.last().map(Command::inner), Some(Command::AddService(_)));
    Some(submit(match world.services.ids().last().filter(|_| has_just_added_role) {
        Some(role) => Order::AddBroker(role).into(),
        None => {
            let name = free_name(BROKER, world.services.values().map(|it| &it.spec.name));
            let spec = ServiceSpec::clustered(name, ServiceKind::Generic, None);
            world.about(Some(cluster)).address(Command::AddService(spec))
        }
    }))
}

/// A cluster needs a folder that all its nodes share.
fn folder_for_replicas(world: &World, host: HostId) -> Option<Name> {
    let Some(cluster) = world.cluster_of(host) else { return Some(world.hosts[host].vm_path.clone()) };
    let volumes =
        world.csvs.values().map(|it| it.lun).filter(|it| world.cluster_of_disk(*it) == Some(cluster));
    let shares = world.luns.ids().filter(|it| world.is_share(*it) && world.is_granted(host, *it));
    defaults::folder_on(world, volumes.chain(shares).find(|it| !table::is_witness(world, *it))?)
}

/// A new replica is disconnected, so it would serve nobody after a failover (facts: replication H5).
fn connect_replica(world: &World, primary: VmId) -> Option<Command> {
    let replica = world.replication()?.sending(primary)?.replica;
    let switch = defaults::switch_for_vms(&world.hosts[world.vm_place(replica)])?.clone();
    let edit = VmEdit::Connect(world.vm_adapters(replica).first()?.name.clone(), Some(switch));
    Some(Command::Upkeep(Upkeep::Edit(Edit::Vm(replica, edit))))
}

/// What the wizard does with its defaults.
pub(crate) fn enable(world: &World, vm: VmId, receiver: HostId) -> Gesture {
    let (name, target) = (world.vms[vm].name.clone(), receiver_name(world, receiver));
    let enabling = Enabling { vm, receiver, settings: Settings::default(), prepares_receivers: true };
    Gesture::drag((Part::Vm(vm), Part::Host(receiver)), format!("Replicate {name} to {target}"), move |lab| {
        lab.made = Some(Part::Vm(lab.world().vms.next_id()));
        lab.follow(&|world, done| enabling.next_step(world, done))?;
        // A long copy goes on in the simulation.
        let has_copy = |world: &World| super::pair_of(world, vm).is_some_and(|(it, _)| it.latest.is_some());
        lab.is_worth_watching = !lab.try_to_wait(&has_copy);
        Ok(if lab.is_worth_watching {
            format!(
                "The disks of {name} are being copied to {target}. A failover is possible once they have arrived."
            )
        } else {
            format!("{name} has a replica on {target}, which receives the changes every 5 minutes.")
        })
    })
}
