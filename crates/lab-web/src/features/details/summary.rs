//! The state of a cluster, a host or a VM in a sentence or two.

use lab_cluster::Drain;
use lab_units::{HostId, VmId};
use lab_view::cable::CableFault;
use lab_view::cluster::{self, Vote};
use lab_view::hosts;
use lab_world::World;
use lab_world::state::{CsvMode, Power};

use crate::state::object::ObjectRef;
use crate::state::view_model::{capitalize, size};

/// `None` for the kinds of object whose few properties say it as briefly.
pub(super) fn of(world: &World, object: ObjectRef) -> Option<String> {
    let world = &*object.in_focus(world);
    let sentences = match object {
        ObjectRef::Cluster(_) => {
            let trouble = cluster::trouble(world).map(str::to_owned);
            Vec::from_iter(trouble.into_iter().chain([cluster::cluster(world)?.vote_sentence()]))
        }
        ObjectRef::Host(host) if world.vm_of(host).is_none() => of_host(world, host)?,
        ObjectRef::Vm(vm) => of_vm(world, vm)?,
        _ => return None,
    };
    Some(sentences.join(" "))
}

fn of_host(world: &World, host: HostId) -> Option<Vec<String>> {
    let (view, machine) = (hosts::host(world, host)?, &world.hosts[host]);
    let mut sentences = vec![match (machine.power, machine.instances.len()) {
        (Power::Off | Power::Starting, _) | (_, 0) => "It runs no VMs.".to_owned(),
        (_, 1) => format!("It runs 1 VM, and has {} of memory free.", size(view.free)),
        (_, count) => format!("It runs {count} VMs, and has {} of memory free.", size(view.free)),
    }];
    let cables =
        world.nics.iter().filter(|(id, nic)| nic.host == host && CableFault::of(world, *id).is_some());
    let networks = Vec::from_iter(cables.map(|(_, nic)| world.networks[nic.network].name.to_string()));
    sentences.extend(
        (!networks.is_empty())
            .then(|| format!("Its connection to {} is broken.", lab_text::abridged_list(networks.iter()))),
    );
    let vote = cluster::votes(world).zip(world.node_of(host)).map(|(votes, node)| votes.vote_of(node));
    let news = [
        (view.node.is_some_and(|it| !it.quorate) && machine.power == Power::On, "It has no quorum."),
        (vote == Some(Vote::Withdrawn), "It has no vote."),
        (view.drain == Drain::InProgress, "Its roles are being drained."),
        (view.drain == Drain::Failed, "The drain failed, because some roles could not be moved."),
        (world.needs_restart(host), "It needs a restart to finish an installation."),
    ];
    sentences.extend(news.into_iter().filter(|it| it.0).map(|it| it.1.to_owned()));
    Some(sentences)
}

fn of_vm(world: &World, vm: VmId) -> Option<Vec<String>> {
    let view = lab_view::vm::vm(world, vm)?;
    let (host, memory) = (world.host_name(view.host), size(view.memory));
    let mut sentences = vec![match view.migration.and_then(|id| world.migrations.get(id)) {
        Some(moving) => {
            format!("It is moving from {} to {}.", world.host_name(moving.from), world.host_name(moving.to))
        }
        None => format!("It is on {host}, and has {memory} of memory."),
    }];
    let mode =
        view.csv.filter(|_| world.vm_instance(vm).is_some()).and_then(|csv| world.csv_mode(view.host, csv));
    sentences.extend(mode.and_then(|mode| match mode {
        CsvMode::Direct => None,
        CsvMode::FileSystem(_) | CsvMode::Block => {
            Some("Its disk I/O is redirected through another node.".to_owned())
        }
        CsvMode::Paused | CsvMode::NoAccess => Some("It cannot reach its disks.".to_owned()),
    }));
    let wait = world.vms[vm].group.and_then(|group| world.group(group)?.waits);
    sentences.extend(wait.map(|it| capitalize(lab_view::events::wait_words(it))));
    sentences.extend(view.dvd.then(|| "A DVD is attached.".to_owned()));
    Some(sentences)
}
