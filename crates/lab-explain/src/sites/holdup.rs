//! What keeps writes from a second copy: the words for it, and the commands that might remove it.

use lab_units::{BitsPerSec, VmId};
use lab_view::text::rate;
use lab_world::sites::{
    Action, Holdup, Link, Mode, Order, VolumeAction, VolumeSettings, enable_listener_rule,
};
use lab_world::{Bottleneck, Command, World};

use crate::render::slowdown_clause;
use crate::slowness::upgraded;

pub(super) fn sentence(world: &World, vm: VmId, holdup: Holdup) -> Option<String> {
    let (name, host) = (&world.vms.get(vm)?.name, |it| world.host_name(it));
    Some(match holdup {
        Holdup::NoConnection(from, to) => {
            format!(
                "{name} is not being replicated, because {} has no connection to {}.",
                host(from),
                host(to)
            )
        }
        Holdup::PortClosed(to, port) => {
            format!(
                "{name} is not being replicated, because the firewall of {} blocks port {port}.",
                host(to)
            )
        }
        Holdup::NoBroker(to) => {
            format!(
                "{name} is not being replicated, because the cluster of {} has no Replica Broker online.",
                host(to)
            )
        }
        Holdup::NoAuthentication(to) => {
            format!(
                "{name} is not being replicated, because Kerberos authentication with {} fails.",
                host(to)
            )
        }
        Holdup::NotAccepted(to) => {
            format!(
                "{name} is not being replicated, because {} does not accept replicas from its host.",
                host(to)
            )
        }
        Holdup::NoFiles(to) => {
            format!(
                "{name} is not being replicated, because {} cannot open the files of the replica.",
                host(to)
            )
        }
        Holdup::NoDisks(it) => {
            format!("{name} is not being replicated, because {} cannot reach its disks.", host(it))
        }
        Holdup::Resynchronizing => {
            format!(
                "The replica of {name} is being resynchronized, and gets no new writes until that has ended."
            )
        }
        Holdup::Suspended => format!("The replication of {name} is suspended."),
        Holdup::AwaitsResume => format!("The replication of {name} has failed, and waits to be resumed."),
        Holdup::AwaitsResync => format!("The replica of {name} gets no writes until it is resynchronized."),
        Holdup::Slow(slowdown) => format!(
            "The replication of {name} runs at only {}, because {}.",
            rate(slowdown.rate),
            slowdown_clause(world, slowdown)?
        ),
    })
}

pub(super) fn repairs(world: &World, vm: VmId, holdup: Holdup) -> Vec<Command> {
    let Some(model) = world.replication() else { return Vec::new() };
    let resume = match (model.sending(vm), model.partnership_under(vm)) {
        (Some(pair), _) => {
            let order = |action| Order::Vm { vm, is_extended: pair.upstream.is_some(), action }.into();
            Some(order(if holdup == Holdup::AwaitsResync { Action::Resynchronize } else { Action::Resume }))
        }
        (None, volume) => volume.map(|it| Order::Volume(it.volume, VolumeAction::Resume).into()),
    };
    let own = match holdup {
        Holdup::PortClosed(host, _) => vec![enable_listener_rule(host)],
        Holdup::Slow(slowdown) => crate::slowness::repairs(world, vm, slowdown),
        _ => Vec::new(),
    };
    let faster =
        (model.link.bandwidth < needed_bandwidth(world)).then(|| widen(world, vm, Bottleneck::SiteLink));
    own.into_iter().chain(faster.flatten()).chain(resume).collect()
}

/// A link catches up only if it carries clearly more than the VMs write.
fn needed_bandwidth(world: &World) -> BitsPerSec {
    BitsPerSec(2 * world.disk_loads().iter().map(|it| world.vms[it.0].disk_load.0).sum::<u64>())
}

/// A faster link, or writes that no longer wait for it.
pub(super) fn widen(world: &World, vm: VmId, bottleneck: Bottleneck) -> Option<Command> {
    let model = world.replication()?;
    let order = if bottleneck == Bottleneck::Mirroring {
        let it = model.partnership_under(vm)?;
        Order::Volume(
            it.volume,
            VolumeAction::Set(VolumeSettings { mode: Mode::Asynchronous, ..it.settings }),
        )
    } else {
        let mut faster =
            std::iter::successors(Some(model.link.bandwidth), |it| Some(upgraded(*it))).skip(1).take(4);
        Order::SetLink(Link { bandwidth: faster.find(|it| *it >= needed_bandwidth(world))?, ..model.link })
    };
    Some(order.into())
}

/// True if the second copy of a VM is usable, and as current as its settings intend.
pub(super) fn is_protected(world: &World, vm: VmId, now: lab_kernel::SimTime) -> bool {
    world.holdup_of(vm, now).is_none() && world.replication().is_none_or(|it| !it.at(now).is_behind(vm))
}
