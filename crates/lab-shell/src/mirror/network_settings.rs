//! The console lines of the network settings that are only stored.

use lab_cluster::settings::table;
use lab_units::HostId;
use lab_world::World;
use lab_world::upkeep::edit::Stored;

use super::words::Line;
use crate::cmdlet::windows::host::{name_in_hyper_v, store_key};

const FEATURES: [&str; 3] = [table::ADAPTER_RDMA.name, table::ADAPTER_QOS.name, table::ADAPTER_VMQ.name];
const OPTIONS: [&str; 2] = [table::HOST_PRIORITY_TAG.name, table::HOST_VMQ_WEIGHT.name];

pub(super) fn line(world: &World, host: HostId, stored: &Stored) -> Option<Line> {
    of_adapter(world, host, stored)
}

fn enable_or_disable(stored: &Stored) -> Line {
    Line::new(&format!("{}-{}", if stored.value.is("True") { "Enable" } else { "Disable" }, stored.key))
}

fn of_adapter(world: &World, host: HostId, stored: &Stored) -> Option<Line> {
    let (part, key, value) = (stored.part.as_str(), stored.key.as_str(), stored.value.as_str());
    let (mac, keyword) = part.split_once(' ').unwrap_or((part, ""));
    let nic = world.nics.ids_of(host).find(|nic| store_key(world, *nic) == mac);
    let name = nic.map_or("?", |nic| world.nics[nic].name.as_str());
    if FEATURES.contains(&key) {
        Some(enable_or_disable(stored).name("Name", name))
    } else if OPTIONS.contains(&key) {
        let line = Line::new("Set-VMNetworkAdapter").switch("ManagementOS", true);
        Some(line.name("Name", nic.map_or("?", |nic| name_in_hyper_v(world, nic))).name(key, value))
    } else {
        let line = Line::new("Set-NetAdapterAdvancedProperty").name("Name", name);
        (key == table::ADAPTER_PROPERTY.name)
            .then(|| line.name("RegistryKeyword", keyword).name("RegistryValue", value))
    }
}
