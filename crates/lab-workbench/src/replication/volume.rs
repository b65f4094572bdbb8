//! The buttons of a volume that Storage Replica copies (facts: replication §4).

use lab_view::object::ObjectRef;
use lab_world::sites::{Mode, Order, Partnership, Side, Status, VolumeAction, VolumeSettings};
use lab_world::{Command, World};

use super::{Offer, failover};
use crate::Part;

/// The partnership of a source volume, of its copy, or of a VM on it.
pub fn partnership_of(world: &World, object: ObjectRef) -> Option<&Partnership> {
    let model = world.replication()?;
    match object {
        ObjectRef::Vm(vm) => model.partnership_under(vm),
        ObjectRef::Lun(lun) => model.partnerships.iter().find(|it| [it.volume, it.copy].contains(&lun)),
        _ => None,
    }
}

pub const fn status_words(status: Status) -> &'static str {
    match status {
        Status::Continuous => "in sync",
        Status::WithinRpo => "within its RPO",
        Status::OutOfRpo => "behind its RPO",
        Status::InitialBlockCopy => "initial block copy in progress",
        Status::BlockCopy => "block copy in progress",
        Status::LogCopy => "catching up from the log",
        Status::WaitingForQuorum => "waiting for quorum",
        Status::Disconnected => "disconnected",
        Status::Suspended => "paused",
    }
}

pub(super) fn offers(world: &World, partnership: &Partnership, object: ObjectRef) -> Vec<Offer> {
    let Partnership { volume, copy, settings, contact, .. } = *partnership;
    let part = Part::showing(object).unwrap_or(Part::Lun(volume));
    let command = |action| Command::from(Order::Volume(volume, action));
    let offer = |label: &str, commands, result: &str| {
        Offer::of_commands(
            part,
            label,
            commands,
            format!("Replication of {} {result}.", world.lun_name(volume)),
        )
    };
    let reverse = command(VolumeAction::Reverse(contact.to));
    let (mode, adverb) = match settings.mode {
        Mode::Synchronous => (Mode::Asynchronous, "asynchronously"),
        Mode::Asynchronous => (Mode::Synchronous, "synchronously"),
    };
    let change_mode = command(VolumeAction::Set(VolumeSettings { mode, ..settings }));
    let remove = vec![
        command(VolumeAction::Remove),
        Order::RemoveGroup(volume).into(),
        Order::RemoveGroup(copy).into(),
    ];
    let mut offers = vec![
        offer("Reverse replication", vec![reverse.clone()], "is reversed"),
        match partnership.suspended_at {
            Some(_) => offer("Resume replication", vec![command(VolumeAction::Resume)], "continues"),
            // A pause at the source would dismount the volume under its VMs (facts: replication S10).
            None => {
                offer("Pause replication", vec![command(VolumeAction::Suspend(Side::Replica))], "is paused")
            }
        },
        offer(&format!("Replicate {adverb}"), vec![change_mode], &format!("now runs {adverb}")).rare(),
        offer("Remove replication", remove, "is removed, and both volumes keep their data").rare(),
    ];
    if let ObjectRef::Vm(vm) = object
        && !contact.is_source_up
    {
        offers.insert(0, failover(vm, reverse));
    }
    offers
}
