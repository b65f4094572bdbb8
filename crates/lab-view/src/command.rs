//! What a command acts on, and whether it has failed after it was accepted.

use lab_cloud::Call;
use lab_cluster::{ClusterEvent, Occasion, Order, OrderSubject};
use lab_kernel::EventId;
use lab_session::Session;
use lab_units::{GroupId, LunId};
use lab_world::admin::Admin;
use lab_world::cloud::CloudCommand;
use lab_world::converged::{AdapterChange, NetworkEdit};
use lab_world::fault::FaultTarget;
use lab_world::sites::{Order as SitesOrder, VolumeAction};
use lab_world::upkeep::edit::Edit;
use lab_world::upkeep::{Upkeep, VmChange};
use lab_world::{Command, Event, World};

use crate::events;
use crate::object::ObjectRef;

/// The object on which a command takes effect once time passes. `None` if it takes effect at once.
pub fn takes_time(world: &World, command: &Command) -> Option<ObjectRef> {
    let world = &*world.about(world.cluster_named_by(command));
    let of_lun = |lun: LunId| world.luns.get(lun).map(|_| ObjectRef::Lun(lun));
    match command {
        Command::CutPower(hosts) | Command::ShutDown(hosts) | Command::PowerOn(hosts) => {
            hosts.first().copied().map(ObjectRef::Host)
        }
        Command::Restart(host)
        | Command::StartService { host, .. }
        | Command::StopService(host)
        | Command::AddNode(host) => Some(ObjectRef::Host(*host)),
        Command::CutNetwork { network, .. } | Command::MendNetwork(network) => {
            Some(ObjectRef::Network(*network))
        }
        Command::Vm { vm, .. } | Command::MoveStorage { vm, .. } => Some(ObjectRef::Vm(*vm)),
        Command::SetNicEnabled { nic, .. } | Command::SetNicAdminStatus { nic, .. } => {
            world.nic_on_record(*nic).map(|nic| ObjectRef::Host(nic.host))
        }
        Command::Inject(fault) | Command::Clear(fault) => Some(of_fault_target(world, fault.target)),
        Command::MoveCsv { csv, .. }
        | Command::RedirectCsv { csv, .. }
        | Command::MaintainCsv { csv, .. } => world.csvs.get(*csv).and_then(|csv| of_lun(csv.lun)),
        Command::AddClusterDisk(lun)
        | Command::AddCsv(lun)
        | Command::RevokeLun { lun, .. }
        | Command::AddFileServer { lun, .. } => of_lun(*lun),
        Command::CreateCluster { hosts, .. } => world.cluster_of(*hosts.first()?).map(ObjectRef::Cluster),
        Command::StopCluster => Some(ObjectRef::Cluster(world.cluster_id())),
        Command::AddService(spec) => {
            world.services.iter().find(|it| it.1.spec.name == spec.name).map(|it| ObjectRef::Service(it.0))
        }
        Command::Admin(Admin::RunService(service, ..)) => Some(ObjectRef::Service(*service)),
        Command::In { cluster, command } => takes_time(&world.about(Some(*cluster)), command),
        Command::Sites(order) if let SitesOrder::Volume(lun, VolumeAction::Reverse(_)) = **order => {
            of_lun(lun)
        }
        Command::AddVmRole(vm) => Some(ObjectRef::Vm(*vm)),
        Command::Cloud(CloudCommand::Call(Call::Instance(name, _) | Call::Deploy(name, ..))) => {
            world.cloud_vm(world.cloud.as_ref()?.server.find(name.as_str())?).map(ObjectRef::Vm)
        }
        Command::Cluster(order) | Command::ClusterAt { order, .. } => of_order(world, order),
        Command::Upkeep(command) => of_upkeep(world, command),
        _ => None,
    }
}

/// The same for upkeep.
fn of_upkeep(world: &World, command: &Upkeep) -> Option<ObjectRef> {
    match command {
        Upkeep::Upgrade(host, _) => Some(ObjectRef::Host(*host)),
        Upkeep::Update(_)
        | Upkeep::UpdateWith(_)
        | Upkeep::UpdateWithRepairTimeout(..)
        | Upkeep::SelfUpdating(_)
        | Upkeep::RemoveRole(_) => world.cluster().map(|_| ObjectRef::Cluster(world.cluster_id())),
        Upkeep::TestDisk(lun) | Upkeep::RemoveDisk(lun) => Some(ObjectRef::Lun(*lun)),
        Upkeep::Vm(vm, VmChange::Resume) => Some(ObjectRef::Vm(*vm)),
        Upkeep::Edit(edit @ Edit::Vm(vm, _)) if edit.is_converged() => Some(ObjectRef::Vm(*vm)),
        Upkeep::Edit(Edit::Network(edit)) => match **edit {
            NetworkEdit::ChangeAdapter(host, _, AdapterChange::PortVlans(_) | AdapterChange::Vlan(_)) => {
                Some(ObjectRef::Host(host))
            }
            _ => None,
        },
        _ => None,
    }
}

/// The same for an order to the cluster.
fn of_order(world: &World, order: &Order) -> Option<ObjectRef> {
    match order.subject() {
        OrderSubject::Node(node) => world.host_of(node).map(ObjectRef::Host),
        OrderSubject::Group(group) => of_group(world, group),
        OrderSubject::Votes => Some(ObjectRef::Cluster(world.cluster_id())),
        OrderSubject::GroupSetting(_) | OrderSubject::OtherSetting => None,
    }
}

/// The object that represents a group on the page.
fn of_group(world: &World, group: GroupId) -> Option<ObjectRef> {
    let disk = || world.database()?.groups.get(&group)?.kind.lun();
    let service = world.service_of(group).map(|(id, _)| ObjectRef::Service(id));
    world.vms_of(group).next().map(ObjectRef::Vm).or(service).or_else(|| disk().map(ObjectRef::Lun))
}

/// The selectable object for a fault's target.
pub fn of_fault_target(world: &World, target: FaultTarget) -> ObjectRef {
    match target {
        FaultTarget::Cluster(id) | FaultTarget::Witness(id) => ObjectRef::Cluster(id),
        FaultTarget::Site(id) => ObjectRef::Site(id),
        FaultTarget::SiteLink => ObjectRef::SiteLink,
        FaultTarget::Array(id) => ObjectRef::Array(id),
        FaultTarget::Host(id) => ObjectRef::Host(id),
        FaultTarget::Drive(id) => world
            .drives()
            .find(|it| it.id == id)
            .map_or(ObjectRef::FIRST_CLUSTER, |it| ObjectRef::Host(it.host)),
        FaultTarget::Vm(id) => ObjectRef::Vm(id),
        FaultTarget::Network(id) => ObjectRef::Network(id),
        FaultTarget::Nic(id) => {
            world.nic_on_record(id).map_or(ObjectRef::FIRST_CLUSTER, |nic| ObjectRef::Host(nic.host))
        }
    }
}

/// Whether the event reports that a requested operation failed.
pub fn is_failure(world: &World, event: &Event) -> bool {
    match event {
        Event::VmStartFailed { .. } | Event::StorageMoveFailed(_) => true,
        Event::Cluster { note: ClusterEvent::MoveFailed { .. } | ClusterEvent::OrderIgnored, .. } => true,
        // For clustered VMs the cluster logs its own event.
        Event::MigrationFailed { migration, .. } => {
            let vm = world.migrations.get(*migration).and_then(|migration| world.vms.get(migration.vm));
            vm.is_some_and(|vm| vm.group.is_none())
        }
        _ => false,
    }
}

/// What to do about such a failure. A lesson leaves that to its hints.
pub fn remedy_for(session: &Session, event: &Event) -> &'static str {
    match event {
        _ if session.is_frozen() => "",
        Event::VmStartFailed { failure, .. }
        | Event::MigrationFailed { failure, .. }
        | Event::Cluster { note: ClusterEvent::MoveFailed { failure, .. }, .. } => {
            crate::migration::cure(*failure)
        }
        _ => "",
    }
}

/// How the last command failed, with the remedy, if it asked for a start or a move.
pub fn last_command_failure(session: &Session) -> Option<(EventId, String)> {
    let last = session.journal()[..session.played()].last().filter(|it| {
        matches!(it.command.inner(), Command::Cluster(_) | Command::Vm { .. } | Command::MoveStorage { .. })
    })?;
    let mut since_command = session.log().iter().rev().take_while(|record| record.time >= last.time);
    // A VM that its destination refuses is restored elsewhere, but the move has still failed.
    let is_move = matches!(last.command.inner(), Command::Cluster(Order::Move { .. }));
    let is_stop = matches!(last.command.inner(), Command::Cluster(Order::Offline(_)));
    let found = since_command.find(|it| match it.event {
        Event::VmStartFailed { .. } if is_stop => false,
        Event::MigrationStarted { .. } => true,
        Event::VmStarted { restored, .. } => !(is_move && restored),
        _ => is_failure(session.world(), &it.event),
    })?;
    // An earlier command may have failed in the same instant.
    let is_own = || {
        found.time > last.time
            || session.before_command(session.played() - 1).log().len() <= found.id.0 as usize
    };
    (is_failure(session.world(), &found.event) && is_own()).then(|| {
        let fact = without_destination(session, &last.command, &found.event)
            .unwrap_or_else(|| events::sentence(session.world(), &found.event));
        (found.id, format!("{fact} {}", remedy_for(session, &found.event)))
    })
}

/// The cluster logs no reason when it finds no best node for a move.
fn without_destination(session: &Session, command: &Command, event: &Event) -> Option<String> {
    let (
        Command::Cluster(Order::Move { group, to: None, .. }),
        Event::Cluster { note: ClusterEvent::OrderIgnored, .. },
    ) = (command.inner(), event)
    else {
        return None;
    };
    let before = session.before_command(session.played() - 1);
    let world = before.model().about(before.model().cluster_of_group(*group));
    let placement = world.leading()?.placement(*group, Occasion::Best)?;
    placement
        .node()
        .is_none()
        .then(|| format!("{} was not moved: no other node could take it.", world.group_name(*group)))
}
