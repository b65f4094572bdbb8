//! Words for the commands behind the page's buttons that log no event of their own.

use lab_cluster::{BuiltInAction, Order, OrderSubject};
use lab_view::roles::priority_word;
use lab_world::spaces::Order as SpacesOrder;
use lab_world::{Command, World};

use crate::action::order_in;

pub(super) fn sentence(world: &World, command: &Command) -> Option<String> {
    match command {
        Command::Rescan(host) => Some(format!("{} found no new disks.", world.host_name(*host))),
        Command::InstallGuest { vm, .. } => {
            Some(format!("You started installing an operating system in {}.", world.vms.get(*vm)?.name))
        }
        Command::Spaces(order) if matches!(**order, SpacesOrder::Optimize) => {
            Some("You asked the pool to rebalance its drives.".to_owned())
        }
        Command::Spaces(order) if matches!(**order, SpacesOrder::UpdatePool) => {
            Some("You upgraded the storage pool.".to_owned())
        }
        _ => of_order(world, order_in(command)?),
    }
}

fn of_order(world: &World, order: &Order) -> Option<String> {
    Some(match (order, order.subject()) {
        (Order::Online(group), _) => {
            format!("You asked the cluster to bring {} online.", world.group_name(*group))
        }
        (Order::SetPriority(group, priority), _) => {
            format!("You set the priority of {} to {}.", world.group_name(*group), priority_word(*priority))
        }
        (Order::SetProperty(property, value), _) => format!("You set {} to {value}.", property.name()),
        (Order::BuiltIn(group, action), _) => match action {
            BuiltInAction::Start => format!("You started {}.", group.name()),
            BuiltInAction::Stop => format!("You stopped {}.", group.name()),
            BuiltInAction::Move(to) => {
                format!("You moved {} to {}.", group.name(), world.host_name(world.host_of(*to)?))
            }
        },
        (Order::RaiseLevel(_), _) => "You raised the functional level of the cluster.".to_owned(),
        (_, OrderSubject::GroupSetting(group)) => {
            format!("You changed the settings of {}.", world.group_name(group))
        }
        _ => return None,
    })
}
