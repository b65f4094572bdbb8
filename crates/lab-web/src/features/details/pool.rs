//! The details of a storage pool and of its volumes.

use lab_units::LunId;
use lab_view::storage::{LunPurpose, lun_view};
use lab_world::World;

use super::links::{Link, Links};
use super::model::{Details, host_link};
use crate::state::object::ObjectRef;
use crate::state::spaces::{pool_of, resiliency, votes};
use crate::state::view_model::size;

pub(super) fn of_pool(world: &World) -> Option<Details> {
    let spaces = world.spaces()?;
    let capacity = spaces.capacity();
    let luns = world.luns.iter().filter(|(id, _)| world.virtual_disk(*id).is_some());
    let hosts = spaces.nodes.iter().filter(|node| world.hosts.contains(node.host));
    Some(Details {
        properties: vec![
            ("Size", size(capacity.size)),
            ("Unallocated", size(spaces.free_on_drives())),
            ("Drive votes", votes(spaces)),
            ("Who votes", voting_rule(spaces.votes().needed).to_owned()),
        ],
        lists: vec![
            Links::new("Volumes", luns.map(|(id, _)| Link::to(world, ObjectRef::Lun(id)))),
            Links::new("Nodes", hosts.map(|node| host_link(world, node.host))),
        ],
        ..Details::new("Storage pool", &spaces.pool.as_ref()?.name)
    })
}

/// A reader who has learned about majorities takes "1 needed" for a mistake.
const fn voting_rule(needed: u32) -> &'static str {
    if needed == 1 {
        "The drives that hold the pool’s metadata have votes. With up to two nodes or racks, the lab assumes that one vote is enough while the cluster has quorum."
    } else {
        "The drives that hold the pool’s metadata have votes. The pool needs at least half of its drive votes, and the cluster must have quorum. With four nodes or racks and no witness, the pool needs more than half of the votes."
    }
}

pub(super) fn of_volume(world: &World, lun: LunId) -> Option<Details> {
    let (spaces, volume, view) = (world.spaces()?, world.virtual_disk(lun)?, lun_view(world, lun));
    let mut properties = vec![
        ("Resiliency", resiliency(volume)),
        ("Status", spaces.volume_state(volume).operational_status().join(", ")),
        ("Size", size(volume.size()) + if volume.is_thin { ", thin" } else { "" }),
        ("Footprint", size(volume.footprint())),
        ("Owner", super::model::owner_words(world, view.id)),
    ];
    let usable = world.luns[lun].volume_size();
    if usable < volume.size() {
        properties.insert(3, ("Partition", format!("{}; Resize-Partition enlarges it", size(usable))));
    }
    if let LunPurpose::Csv(_, folder) = &view.purpose {
        properties.push(("Folder", folder.to_string()));
    }
    let pool = Link::new(pool_of(world)?, &spaces.pool.as_ref()?.name);
    Some(Details {
        properties,
        lists: vec![Links::new("Pool", [pool])],
        ..Details::new("Volume", &volume.name)
    })
}
