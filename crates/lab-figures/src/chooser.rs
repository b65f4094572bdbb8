//! The controls with which a user chooses a cluster to start.

use lab_design::{Building, Design};
use lab_session::Start;
use lab_units::{BitsPerSec, Bytes, WindowsVersion};
use lab_world::preset::{Preset, WitnessKind};
use lab_world::spaces::{self, Media, TierSpec};

use crate::controls::{Change, Control, Settings, Style};
use crate::designs;

const STORAGE: [(&str, &str); 2] = [("san", "SAN"), ("s2d", "Storage Spaces Direct")];
/// In the order of [`WitnessKind::ALL`].
const WITNESSES: [(&str, &str); 4] =
    [("none", "None"), ("disk", "Disk"), ("share", "File share"), ("cloud", "Cloud")];
const DEFAULTS: [Change; 7] = [
    ("version", designs::version_value(WindowsVersion::Ws2022)),
    ("storage", 0),
    ("nodes", 4),
    ("witness", 2),
    ("link", 10),
    ("vms", 2),
    ("memory", 4),
];

pub fn defaults() -> Settings {
    Settings::new(&DEFAULTS)
}

/// The values that one offers may depend on the controls before it.
pub fn controls(settings: &Settings) -> Vec<Control> {
    let version = designs::version(settings.get("version"));
    let is_possible = |witness: u32| match WitnessKind::ALL[witness as usize] {
        WitnessKind::Disk => !has_pool(settings),
        WitnessKind::Cloud => lab_cluster::rules(version).cloud_witness,
        _ => true,
    };
    vec![
        designs::version_control(),
        Control::choice("storage", "Storage", Style::Switch, &STORAGE)
            .only(|storage| storage == 0 || spaces::Rules::of(version).exists),
        Control::slider("nodes", "Nodes", &Vec::from_iter(2..=16), |count| count.to_string()),
        Control::choice("witness", "Witness", Style::Switch, &WITNESSES).only(is_possible),
        Control::slider("link", "Networks", &[1, 10, 25, 100], |speed| format!("{speed} Gbps")),
        Control::slider("vms", "VMs on each node", &[0, 1, 2, 3, 4, 6], |count| count.to_string()),
        Control::slider("memory", "Memory of each VM", &[1, 2, 4, 8, 16, 32], |size| format!("{size} GB"))
            .only(|size| Bytes::gib((size * settings.get("vms")).into()) < designs::HOST_MEMORY),
    ]
}

fn has_pool(settings: &Settings) -> bool {
    STORAGE[settings.get("storage") as usize].0 == "s2d"
}

pub fn build(settings: &Settings) -> Building {
    chosen_design(settings).begin(Start { preset: Preset::Empty, seed: 1 })
}

fn chosen_design(settings: &Settings) -> Design {
    let (nodes, witness) = (settings.get("nodes"), WitnessKind::ALL[settings.get("witness") as usize]);
    let mut design = designs::cluster("HV", nodes, witness, designs::version(settings.get("version")));
    for network in &mut design.networks {
        network.bandwidth = Some(BitsPerSec::giga(settings.get("link").into()));
    }
    let memory = Bytes::gib(settings.get("memory").into());
    let vm = |index| designs::vm(&format!("VM{}", index + 1), memory, index % nodes);
    design.vms = (0..nodes * settings.get("vms")).map(vm).collect();
    design.volumes[0].size = Bytes::gib(4_096);
    if has_pool(settings) {
        design.settings.storage = lab_design::Storage::SpacesDirect;
        design.volumes[0].tiers = vec![TierSpec { size: design.volumes[0].size, ..TierSpec::default() }];
        for node in &mut design.nodes {
            node.drives = vec![(4, Bytes::gib(2_048), Media::Ssd)];
        }
    }
    design
}
