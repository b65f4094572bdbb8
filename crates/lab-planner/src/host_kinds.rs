//! Chooses the hosts that a plan tries.

use lab_units::HostId;
use lab_world::World;

/// Which hosts a search tries.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Breadth {
    OneOfEachKind,
    #[cfg(test)]
    EveryHost,
}

/// The hosts that run, in groups for which one trial stands. The largest and fullest come first.
pub(crate) fn host_kinds(world: &World, breadth: Breadth) -> Vec<Vec<HostId>> {
    let kinds = lab_view::host_kinds::host_kinds(world);
    match breadth {
        Breadth::OneOfEachKind => kinds,
        #[cfg(test)]
        Breadth::EveryHost => kinds.into_iter().flatten().map(|host| vec![host]).collect(),
    }
}
