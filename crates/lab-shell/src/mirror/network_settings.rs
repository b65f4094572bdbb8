//! The console lines of the network settings that are only stored.

use lab_cluster::settings::table;
use lab_units::HostId;
use lab_world::World;
use lab_world::upkeep::edit::Stored;

use super::stored::{enable_or_disable, flag, texts};
use super::upkeep::truth;
use super::words::Line;
use crate::cmdlet::windows::hyper_v::networks::host_adapter;
use crate::cmdlet::windows::network::adapter::store_key;
use crate::cmdlet::windows::network::qos_entry::{PREFIX, parameters};

const FEATURES: [&str; 3] = [table::ADAPTER_RDMA.name, table::ADAPTER_QOS.name, table::ADAPTER_VMQ.name];
const OPTIONS: [&str; 2] = [table::HOST_PRIORITY_TAG.name, table::HOST_VMQ_WEIGHT.name];

pub(super) fn line(world: &World, host: HostId, stored: &Stored) -> Option<Line> {
    of_qos(stored).or_else(|| of_adapter(world, host, stored))
}

fn of_qos(stored: &Stored) -> Option<Line> {
    let (name, key) = (stored.part.as_str().strip_prefix(PREFIX)?, stored.key.as_str());
    let add = |line: Line, (param, value): (&str, Option<&str>)| match value {
        None => line.switch(param, true),
        Some(list) if param == "Priority" => {
            line.names(param, &Vec::from_iter(list.split(',').map(Into::into)))
        }
        Some(value) => line.name(param, value),
    };
    Some(match stored.value.as_str() {
        "True" if key == table::QOS_FLOW_CONTROL.name => Line::new("Enable-NetQosFlowControl").arg(name),
        "" if key == table::QOS_FLOW_CONTROL.name => Line::new("Disable-NetQosFlowControl").arg(name),
        _ if key != table::QOS_POLICY.name && key != table::QOS_CLASS.name => return None,
        "" => Line::new(&format!("Remove-{key}")).arg(name),
        text => parameters(text).fold(Line::new(&format!("New-{key}")).arg(name), add),
    })
}

fn of_adapter(world: &World, host: HostId, stored: &Stored) -> Option<Line> {
    let (part, key, value) = texts(stored);
    let (mac, keyword) = part.split_once(' ').unwrap_or((part, ""));
    let nic = world.nics.ids_of(host).find(|nic| store_key(world, *nic) == mac);
    let name = nic.map(|nic| world.nics[nic].name.as_str());
    if FEATURES.contains(&key) {
        Some(enable_or_disable(key, value)?.name("Name", name.filter(|_| mac == part)?))
    } else if key == table::QOS_WILLING.name {
        let line = Line::new("Set-NetQosDcbxSetting").raw("Willing", truth(flag(value)?));
        Some(if part.is_empty() { line } else { line.name("InterfaceAlias", name?) })
    } else if OPTIONS.contains(&key) {
        let line = Line::new("Set-VMNetworkAdapter").switch("ManagementOS", true);
        Some(line.name("Name", host_adapter::name(world, nic?)).name(key, value))
    } else {
        let line = Line::new("Set-NetAdapterAdvancedProperty").name("Name", name?);
        (key == table::ADAPTER_PROPERTY.name)
            .then(|| line.name("RegistryKeyword", keyword).name("RegistryValue", value))
    }
}
