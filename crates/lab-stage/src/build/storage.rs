//! Arrays, and who has each of their disks.

use std::cmp::Reverse;

use lab_cluster::Witness;
use lab_text::counted;
use lab_units::{ArrayId, HostId, LunId, OrderBy};
use lab_view::mark::{HANDED_OVER, Mark, array_mark, lun_mark_now};
use lab_view::object::ObjectRef;
use lab_view::san::kind_words;
use lab_view::storage::{LunState, lun_state};
use lab_world::World;
use lab_world::state::VmHome;

use super::votes::Quorum;
use super::words::{label, vote_words};
use super::{Lab, cables};
use crate::scene::{Array, Disk, Flow, Layer, MAX_NAMED, Stop};

pub(super) fn arrays(lab: &Lab<'_>, flows: &[Flow]) -> Vec<Array> {
    let shown =
        lab.world.arrays.ids().filter(|id| lab.shows(Layer::Storage) && !lab.world.is_hidden_array(*id));
    shown.map(|id| build_array(lab, id, flows)).collect()
}

fn build_array(lab: &Lab<'_>, id: ArrayId, flows: &[Flow]) -> Array {
    let (world, array) = (lab.world, &lab.world.arrays[id]);
    let mut disks: Vec<Disk> =
        world.luns.iter().filter(|(_, lun)| lun.array == id).map(|(lun, _)| disk(lab, lun)).collect();
    let count = disks.len();
    disks.order_by(|Disk { label, vote, .. }| {
        let is_well = matches!(label.mark, Mark::Ok | Mark::Off);
        let is_it = |stop: &Stop| matches!(stop, Stop::Disk { disk, .. } if *disk == label.object);
        let to_it = flows.iter().filter(|flow| flow.stops.iter().any(is_it));
        // A disk that a caption speaks of comes before others with traffic.
        let traffic = to_it.map(|flow| !flow.caption.is_empty()).max();
        (!lab.is_selected(label.object), Reverse(traffic), is_well, vote.is_none())
    });
    disks.truncate(MAX_NAMED);

    let kind = kind_words(array.kind);
    let (mark, state) = array_mark(world, id);
    let note = if mark == Mark::Ok { kind } else { state };
    let spoken = [&format!("{kind} storage"), state, &counted(count, "disk")];
    let direct = cables::direct_array(world).filter(|_| array.is_direct()).map(ObjectRef::Array);
    Array {
        label: label(ObjectRef::Array(id), array.name.as_str(), mark, note, &spoken),
        networks: array.portals().map(ObjectRef::Network).chain(direct).collect(),
        disks,
        disk_count: count as u32,
    }
}

fn disk(lab: &Lab<'_>, id: LunId) -> Disk {
    let (world, lun) = (lab.world, &lab.world.luns[id]);
    let state = lun_state(world, id);
    let (mark, word) = lun_mark_now(lab.session, id);
    let witness_of =
        lab.quorums.iter().find(|quorum| quorum.world.configured_witness() == Some(Witness::Disk(id)));
    let (size, usage) = (lab_text::bytes(lun.size.0), describe_disk_use(world, id, witness_of));
    let file = file_words(world, id);
    let note = match state {
        _ if (mark, word) == HANDED_OVER || lab_view::storage::is_in_maintenance(world, id) => word,
        LunState::Lost if witness_of.is_some() => "witness lost",
        LunState::Offline if witness_of.is_some() => "witness, offline",
        LunState::Online | LunState::Redirected => usage.as_ref().or(file.as_ref()).unwrap_or(&size),
        LunState::Paused => "no coordinator",
        LunState::Unreached if witness_of.is_some() => "witness, unreachable",
        LunState::Unreached
            if !lun.guests.is_empty() && lun.guests.iter().all(|vm| world.vm_instance(*vm).is_none()) =>
        {
            if lun.guests.len() == 1 {
                "its VM is off"
            } else {
                "its VMs are off"
            }
        }
        LunState::Unreached => "not connected",
        LunState::Lost | LunState::Damaged | LunState::Failed | LunState::Offline => word,
    };
    let reservation = lun.unit.reservation().map(|held| match held.holder() {
        Some(holder) => format!("reserved by {}", world.host_name(HostId(holder.initiator))),
        None => "reserved".to_owned(),
    });
    let vote = witness_of.and_then(|quorum| quorum.witness_vote(lab));
    let spoken = [
        if world.is_share(id) { "file share" } else { file.as_deref().unwrap_or("disk") },
        // The usage says who holds a witness.
        if state == LunState::Online && witness_of.is_some() { "online" } else { word },
        usage.as_deref().unwrap_or_default(),
        reservation.as_deref().unwrap_or_default(),
        vote_words(vote),
        &size,
    ];
    Disk {
        label: label(ObjectRef::Lun(id), lun.name.as_str(), mark, note, &spoken),
        is_file: file.is_some(),
        is_reserved: reservation.is_some(),
        vote,
    }
}

/// `file on Volume1`, if the disk is a shared virtual disk.
fn file_words(world: &World, id: LunId) -> Option<String> {
    let home = match world.vhd_of(id)?.home {
        VmHome::Csv(csv) => world.csvs.get(csv)?.lun,
        VmHome::Lun(lun) => lun,
        VmHome::Local(_) => return None,
    };
    Some(format!("file on {}", world.luns.get(home)?.name))
}

/// Who has the disk, and as what.
fn describe_disk_use(world: &World, id: LunId, witness_of: Option<&Quorum<'_>>) -> Option<String> {
    if let Some(quorum) = witness_of {
        let kind = if world.vhd_of(id).is_some() { "witness file" } else { "witness" };
        return Some(format!("{kind}, {}", quorum.witness_state().1));
    }
    if let Some(vm) = world.user_of(id) {
        return Some(format!("passed to {}", world.vms[vm].name));
    }
    if let Some(volume) = world.csvs.values().find(|volume| volume.lun == id) {
        return Some(format!("coordinator: {}", world.host_name(volume.coordinator?)));
    }
    let kind = if world.vhd_of(id).is_some() { "file, " } else { "" };
    Some(format!("{kind}owner: {}", world.host_name(*world.luns[id].mounted.first()?)))
}
