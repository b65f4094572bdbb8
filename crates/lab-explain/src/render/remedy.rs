//! The words for a remedy.

use lab_cluster::{CORE_GROUP, Order, StartMode};
use lab_view::record::{node_name, target_name};
use lab_view::text::{listed, span};
use lab_world::admin::Admin;
use lab_world::converged::{AdapterChange, NetworkEdit};
use lab_world::fault::FaultTarget;
use lab_world::guest_os::GuestCommand;
use lab_world::hardware::HardwareEdit;
use lab_world::spaces::Order as SpacesOrder;
use lab_world::upkeep::edit::{Edit, HostEdit};
use lab_world::upkeep::{Upkeep, VmChange};
use lab_world::{Command, World};

use super::obstacles::adapter;
use crate::remedy::{Goal, Instruction, Outcome, Remedy};
use crate::repair::label;

pub(super) fn sentence(world: &World, remedy: &Remedy) -> String {
    let result = describe_result(world, remedy.goal);
    match &remedy.outcome {
        Outcome::Works { instructions, within } if instructions.is_empty() => {
            format!("No action is needed. In a test on a copy of the lab, {result} within {}.", span(*within))
        }
        Outcome::Works { instructions, within } => format!(
            "Remedy: {}. In a test on a copy of the lab, {result} within {}.",
            listed(instructions.iter().flat_map(|it| describe_instruction(world, it)).collect()),
            span(*within)
        ),
        Outcome::NoneWorks => format!(
            "No remedy was found. The lab tested every repair that it knows on a copy, but none would {}.",
            describe_goal(world, remedy.goal)
        ),
        Outcome::NotTried => {
            "No remedy is offered, because this lab is too large to test one quickly.".to_owned()
        }
    }
}

fn describe_result(world: &World, goal: Goal) -> String {
    match goal {
        Goal::Served(who) => format!("{} was back", lab_view::weak_point::service_name(world, who)),
        Goal::Healthy(csv) => format!("{} was healthy", world.csvs[csv].folder),
        Goal::Member(host) => format!("{} was back in the cluster", world.host_name(host)),
        Goal::Witness(_) => "the witness was online".to_owned(),
        Goal::Moved { cluster, group, to } => {
            format!("{} was on {}", world.group_name(group), node_name(&world.about(Some(cluster)), to))
        }
        Goal::Drained(cluster, node) => {
            format!("{} was drained", node_name(&world.about(Some(cluster)), node))
        }
        Goal::FasterDisk(vm, _) => format!("the disk I/O of {} was faster", world.vms[vm].name),
        Goal::Protected(vm) => format!("the replication of {} was back to normal", world.vms[vm].name),
    }
}

/// The goal as an infinitive.
fn describe_goal(world: &World, goal: Goal) -> String {
    let node = |cluster, node| node_name(&world.about(Some(cluster)), node);
    match goal {
        Goal::Served(who) => format!("restore {}", lab_view::weak_point::service_name(world, who)),
        Goal::Healthy(csv) => format!("make {} healthy", world.csvs[csv].folder),
        Goal::Member(host) => format!("return {} to the cluster", world.host_name(host)),
        Goal::Witness(_) => "bring the witness online".to_owned(),
        Goal::Moved { cluster, group, to } => {
            format!("let {} move to {}", world.group_name(group), node(cluster, to))
        }
        Goal::Drained(cluster, id) => format!("let {} drain", node(cluster, id)),
        Goal::FasterDisk(vm, _) => format!("speed up the disk I/O of {}", world.vms[vm].name),
        Goal::Protected(vm) => format!("let the second copy of {} catch up", world.vms[vm].name),
    }
}

fn describe_instruction(
    world: &World,
    Instruction { wait, command }: &Instruction,
) -> impl Iterator<Item = String> + use<> {
    let world = world.about(world.cluster_named_by(command));
    let words = command_as_imperative(&world, command.inner()).or_else(|| {
        let mut label = label(&world, command.inner())?;
        label.get_mut(..1)?.make_ascii_lowercase();
        Some(label)
    });
    let wait = (!wait.is_zero()).then(|| format!("wait {}", span(*wait)));
    wait.into_iter().chain([words.unwrap_or_else(|| "run one more command".to_owned())])
}

/// The words for the commands that have no repair button.
fn command_as_imperative(world: &World, command: &Command) -> Option<String> {
    let (host, node) = (|it: &_| world.host_name(*it), |it: &_| node_name(world, *it));
    Some(match command {
        Command::Cluster(Order::Online(group)) if *group != CORE_GROUP => {
            format!("start {}", world.group_name(*group))
        }
        Command::Cluster(Order::Move { group, to: Some(to), .. }) => {
            format!("move {} to {}", world.group_name(*group), node(to))
        }
        Command::Cluster(Order::Pause { node: id, .. }) => format!("drain {}", node(id)),
        Command::Cluster(Order::Resume(id)) => format!("resume {}", node(id)),
        Command::Cluster(Order::ClearQuarantine(id)) => format!("release {} from quarantine", node(id)),
        Command::Cluster(Order::SetPossible(group, _)) => {
            format!("make every node a possible owner of {}", world.group_name(*group))
        }
        Command::Cluster(Order::CancelMove(group)) => {
            format!("cancel the move of {}", world.group_name(*group))
        }
        Command::MoveStorage { vm, path, .. } => {
            format!("move the files of {} to {path}", world.vms.get(*vm)?.name)
        }
        Command::AddClusterDisk(lun) => format!("add {} to the cluster", world.lun_name(*lun)),
        Command::AddCsv(lun) => format!("make {} a Cluster Shared Volume", world.lun_name(*lun)),
        Command::Upkeep(Upkeep::Edit(Edit::Host(_, HostEdit::Address(nic, address)))) => {
            format!("give {} the address {address}", adapter(world, *nic)?)
        }
        Command::Upkeep(Upkeep::Edit(Edit::Host(id, HostEdit::Store(rule)))) => {
            format!("enable the firewall rule '{}' on {}", rule.part, host(id))
        }
        Command::Upkeep(Upkeep::Edit(Edit::Hardware(edit)))
            if let HardwareEdit::Bandwidth(network, rate) = &**edit =>
        {
            format!("upgrade the network {} to {rate}", world.network_name(*network))
        }
        Command::Sites(_) => return (crate::sites::hooks().imperative)(world, command),
        Command::StopService(id) => format!("stop the cluster service on {}", host(id)),
        Command::StartService { host: id, mode: StartMode::ForceQuorum } => {
            format!("force quorum on {}", host(id))
        }
        Command::AddNode(id) => format!("add {} to the cluster", host(id)),
        Command::Upkeep(Upkeep::ClearNode(id)) => {
            format!("clear the old cluster configuration of {}", host(id))
        }
        Command::Upkeep(Upkeep::DisableService(id, _)) => {
            format!("enable the cluster service on {}", host(id))
        }
        Command::Upkeep(Upkeep::StopBackup(id)) => format!("end the backup on {}", host(id)),
        Command::Upkeep(Upkeep::Edit(Edit::Host(id, HostEdit::RenameSwitch(old, new)))) => {
            format!("rename the virtual switch '{old}' on {} to '{new}'", host(id))
        }
        Command::Upkeep(Upkeep::ExtendLun(lun, size)) => {
            format!("enlarge {} to {size}", world.luns.get(*lun)?.name)
        }
        Command::Upkeep(Upkeep::Trust(id, _)) => format!("correct the clock of {}", host(id)),
        Command::Upkeep(Upkeep::Vm(vm, change)) => {
            let vm = &world.vms.get(*vm)?.name;
            match change {
                VmChange::Merge(name) => format!("delete the checkpoint '{name}' of {vm}"),
                VmChange::Resume => format!("resume {vm}"),
                VmChange::Controller(_) => {
                    format!("replace {vm} with a domain controller outside the cluster")
                }
                _ => return None,
            }
        }
        Command::Vm { vm, .. } => format!("start {}", world.vms.get(*vm)?.name),
        Command::SetHost { host: id, .. } => {
            format!("open the firewall port for live migration on {}", host(id))
        }
        Command::SetDvd { vm, .. } => format!("eject the DVD of {}", world.vms.get(*vm)?.name),
        Command::Admin(Admin::RunService(service, id, _)) => {
            format!("start {} on {}", world.services[*service].spec.name, host(id))
        }
        Command::SetNicBindings { nic, .. } => format!("restore the bindings of {}", adapter(world, *nic)?),
        Command::Guest(GuestCommand::BindFilter(nic, _)) => {
            format!("unbind the performance filter from {}", adapter(world, *nic)?)
        }
        Command::Spaces(order) => match &**order {
            SpacesOrder::Maintain(id, _) => {
                format!("take the drives of {} out of maintenance mode", host(id))
            }
            SpacesOrder::Retire(drive, _) => {
                format!(
                    "return the retired drive {} to service",
                    target_name(world, FaultTarget::Drive(*drive))
                )
            }
            _ => return None,
        },
        Command::Upkeep(Upkeep::Edit(Edit::Network(edit)))
            if let NetworkEdit::ChangeAdapter(_, nic, change) = &**edit =>
        {
            let nic = adapter(world, *nic)?;
            match change {
                AdapterChange::Frame(size) => format!("set the frame size of {nic} to {size}"),
                AdapterChange::PortVlans(_) => format!("let the switch port of {nic} carry all VLANs"),
                AdapterChange::Vlan(id) if id.is("") => format!("take {nic} out of its VLAN"),
                AdapterChange::Vlan(id) => format!("put {nic} into VLAN {id}"),
                _ => return None,
            }
        }
        _ => return None,
    })
}
