//! The traits of a cluster that decide which causes fit it.

use lab_cluster::Witness;
use lab_design::Storage;
use lab_kernel::Rng;
use lab_units::WindowsVersion;
use lab_world::World;
use lab_world::command::ArrayKind;
use lab_world::preset::WitnessKind;

use crate::fields::{Fields, Read, not_allowed};
use crate::pick::choose;

const NODES: [(&str, usize); 4] = [("2", 2), ("3", 3), ("4", 4), ("5", 5)];
const STORAGE: [(&str, Storage); 4] = [
    ("fc", Storage::FibreChannel),
    ("iscsi", Storage::Iscsi),
    ("smb", Storage::SmbShare),
    ("s2d", Storage::SpacesDirect),
];
const WITNESSES: [(&str, WitnessKind); 4] = [
    ("disk", WitnessKind::Disk),
    ("file-share", WitnessKind::FileShare),
    ("cloud", WitnessKind::Cloud),
    ("none", WitnessKind::None),
];
const VERSIONS: [(&str, WindowsVersion); 4] = [
    ("2016", WindowsVersion::Ws2016),
    ("2019", WindowsVersion::Ws2019),
    ("2022", WindowsVersion::Ws2022),
    ("2025", WindowsVersion::Ws2025),
];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Traits {
    pub(crate) nodes: usize,
    pub(crate) storage: Storage,
    pub(crate) witness: WitnessKind,
    pub(crate) version: WindowsVersion,
}

/// The values that a cause allows. An empty list allows all.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Needs {
    /// The fields as they were written.
    pub(crate) text: String,
    nodes: Vec<usize>,
    storage: Vec<Storage>,
    witness: Vec<WitnessKind>,
    version: Vec<WindowsVersion>,
}

impl Traits {
    /// `None` without a cluster.
    pub(crate) fn of(world: &World) -> Option<Self> {
        let storage = match world.arrays.values().next().map(|array| array.kind) {
            _ if world.spaces_cluster().is_some() => Storage::SpacesDirect,
            Some(ArrayKind::Iscsi) => Storage::Iscsi,
            Some(ArrayKind::Smb) => Storage::SmbShare,
            Some(ArrayKind::FibreChannel) | None => Storage::FibreChannel,
        };
        let witness = match world.configured_witness() {
            Some(Witness::Disk(_)) => WitnessKind::Disk,
            Some(Witness::FileShare) => WitnessKind::FileShare,
            Some(Witness::Cloud) => WitnessKind::Cloud,
            None => WitnessKind::None,
        };
        let version = world.level_of(world.node_hosts().next()?);
        Some(Self { nodes: world.node_hosts().count(), storage, witness, version })
    }
}

impl Needs {
    pub(crate) fn read(fields: &mut Fields) -> Read<Self> {
        let written = |name: &str| Some(format!("{name}: {}", fields.peek(name)?));
        Ok(Self {
            text: Vec::from_iter(["nodes", "storage", "witness", "windows"].into_iter().filter_map(written))
                .join("; "),
            nodes: read_list(fields, "nodes", &NODES)?,
            storage: read_list(fields, "storage", &STORAGE)?,
            witness: read_list(fields, "witness", &WITNESSES)?,
            version: read_list(fields, "windows", &VERSIONS)?,
        })
    }

    /// A larger cluster than any that is drawn counts as the largest.
    pub(crate) fn fit(&self, traits: Traits) -> bool {
        fn allows<T: PartialEq>(allowed: &[T], value: T) -> bool {
            allowed.is_empty() || allowed.contains(&value)
        }
        allows(&self.nodes, traits.nodes.min(5))
            && allows(&self.storage, traits.storage)
            && allows(&self.witness, traits.witness)
            && allows(&self.version, traits.version)
    }

    /// A cluster has a witness, unless the cause asks for none.
    pub(crate) fn draw(&self, rng: &mut Rng) -> Traits {
        fn one_of<T: Copy>(rng: &mut Rng, allowed: &[T], usual: &[(&str, T)]) -> T {
            if allowed.is_empty() { choose(rng, usual).1 } else { *choose(rng, allowed) }
        }
        let storage = one_of(rng, &self.storage, &STORAGE);
        // Only an array has a LUN for the witness.
        let has_array = matches!(storage, Storage::FibreChannel | Storage::Iscsi);
        Traits {
            nodes: one_of(rng, &self.nodes, &NODES),
            storage,
            witness: one_of(rng, &self.witness, &WITNESSES[usize::from(!has_array)..3]),
            version: one_of(rng, &self.version, &VERSIONS),
        }
    }
}

fn read_list<T: Copy>(fields: &mut Fields, name: &str, known: &[(&str, T)]) -> Read<Vec<T>> {
    let Some(field) = fields.field(name) else { return Ok(Vec::new()) };
    let allowed = || format!("some of: {}", Vec::from_iter(known.iter().map(|it| it.0)).join(", "));
    let value = |word: &str| known.iter().find(|it| it.0.eq_ignore_ascii_case(word.trim())).map(|it| it.1);
    field.label.split(',').map(|word| value(word).ok_or_else(|| not_allowed(&field, &allowed()))).collect()
}
