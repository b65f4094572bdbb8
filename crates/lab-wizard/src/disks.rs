//! Disks as the answers of a wizard.

use lab_units::LunId;
use lab_world::World;
use lab_world::state::Lun;

use super::entries::numeric_choice;
use super::{Choice, Entries};

pub(super) fn lun_of<'a>(world: &'a World, entries: &Entries) -> Option<(LunId, &'a Lun)> {
    let id = LunId(entries.number("lun")?);
    world.luns.get(id).map(|lun| (id, lun))
}

/// LUNs as choices, with their sizes.
pub(super) fn lun_choices(world: &World, fits: impl Fn(LunId) -> bool) -> Vec<Choice> {
    let fit = world.luns.iter().filter(|(id, _)| fits(*id));
    fit.map(|(id, lun)| {
        let name = world.cluster().and_then(|cluster| cluster.disks.get(&id));
        let named =
            name.filter(|name| **name != lun.name).map(|name| format!("{name}: ")).unwrap_or_default();
        numeric_choice(id, format!("{named}{}, {}", lun.name, lab_text::bytes(lun.size.0)))
    })
    .collect()
}

/// Neither a shared volume nor the witness of any cluster.
pub(super) fn is_free_disk(world: &World, lun: LunId) -> bool {
    let is_witness = |id| world.about(Some(id)).configured_witness() == Some(lab_cluster::Witness::Disk(lun));
    !world.clusters.ids().any(is_witness) && world.csvs.values().all(|csv| csv.lun != lun)
}
