//! GUIDs for the lab's objects. They are derived from the seed, so runs are repeatable.

use lab_world::World;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum GuidKind {
    Cluster = 1,
    Resource = 32,
    Group = 2,
    Network = 3,
    Vm = 4,
    Volume = 5,
    Disk = 6,
    Machine = 40,
    Adapter = 41,
    Interface = 42,
    SystemVolume = 43,
    Checkpoint = 50,
    VirtualDisk = 51,
    VmAdapter = 52,
    Controller = 53,
    FirewallRule = 54,
}

pub(crate) fn guid_bits(seed: u64, kind: GuidKind, number: u32) -> u128 {
    let start = seed ^ (kind as u64) << 56 ^ u64::from(number) << 24;
    let (high, low) = (splitmix64(start), splitmix64(start.wrapping_add(1)));
    // Mark it as version 4, variant 1 (random), like the GUIDs of Windows.
    let high = high & !0xf000 | 0x4000;
    let low = low & !(0b11 << 62) | 0b10 << 62;
    u128::from(high) << 64 | u128::from(low)
}

/// The number from which a VM's GUID is derived. A replica has that of its primary (facts: replication H21).
pub(crate) fn vm_number(world: &World, vm: lab_units::VmId) -> u32 {
    world.vms.get(vm).map_or(vm, |it| it.identity).0
}

pub(crate) fn guid(seed: u64, kind: GuidKind, number: u32) -> String {
    let bits = guid_bits(seed, kind, number);
    let (high, low) = ((bits >> 64) as u64, bits as u64);
    format!(
        "{:08x}-{:04x}-{:04x}-{:04x}-{:012x}",
        high >> 32,
        high >> 16 & 0xffff,
        high & 0xffff,
        low >> 48,
        low & 0xffff_ffff_ffff
    )
}

/// The GUID of an object of the cluster in focus. No other cluster has it, not even for the same network.
pub(crate) fn cluster_guid(world: &World, kind: GuidKind, number: u32) -> String {
    let serial = world.cluster().map_or(0, |cluster| cluster.serial);
    guid(world.seed ^ u64::from(serial) << 1, kind, number)
}

/// The GUID of a thing that has a name, but no number of its own.
pub(crate) fn named_guid(seed: u64, kind: GuidKind, number: u32, name: &str) -> String {
    guid(name.bytes().fold(seed, |hash, byte| splitmix64(hash ^ u64::from(byte))), kind, number)
        .to_ascii_uppercase()
}

/// Steele and Vigna's splitmix64, one step.
fn splitmix64(state: u64) -> u64 {
    let z = state.wrapping_add(0x9E37_79B9_7F4A_7C15);
    let z = (z ^ (z >> 30)).wrapping_mul(0xBF58_476D_1CE4_E5B9);
    let z = (z ^ (z >> 27)).wrapping_mul(0x94D0_49BB_1331_11EB);
    z ^ (z >> 31)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn guids_are_version_4_and_differ_by_seed_kind_and_number() {
        let all = [
            guid(1, GuidKind::Vm, 1),
            guid(2, GuidKind::Vm, 1),
            guid(1, GuidKind::Group, 1),
            guid(1, GuidKind::Vm, 2),
        ];
        for (at, id) in all.iter().enumerate() {
            assert_eq!((id.len(), id.as_bytes()[14]), (36, b'4'), "{id}");
            assert!(!all[..at].contains(id), "{id}");
        }
        assert_eq!(all[0], guid(1, GuidKind::Vm, 1));
    }
}
