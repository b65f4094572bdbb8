//! The values that an event carries, in the order of Windows (facts: events §7).

use lab_cluster::{CORE_GROUP, ClusterEvent, Decision, Witness};
use lab_view::events::cluster_of;
use lab_world::Event;
use lab_world::upkeep::UpkeepEvent;

use super::entries::Entry;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::network_name;
use crate::cmdlet::windows::cluster::resources::pool_resource;
use crate::cmdlet::windows::guid::{GuidKind, guid, vm_number};

/// Events, their values, and the names of those in XML where they are known. The lab does not know a `?`.
const VALUES: &[(&[u32], &str, &str)] = &[
    (&[1_135], "node", "NodeName"),
    (&[1_011, 1_673, 1_677, 1_680], "node", ""),
    (&[1_572, 1_573], "writer", ""),
    (&[1_548], "writer node", ""),
    (&[1_672, 1_675], "node ? ?", ""),
    (&[1_681], "node groups", ""),
    (&[1_682], "? group", ""),
    (&[1_562, 1_564], "resource share", ""),
    (&[1_658], "resource writer", ""),
    (&[1_126, 1_127], "interface node network", ""),
    (&[1_129, 1_130], "network", ""),
    (&[1_569], "network writer", ""),
    (&[1_069], "resource group type", "ResourceName ResourceGroup ResTypeDll"),
    (&[1_201, 1_204, 1_205, 1_254], "group", "ResourceGroup"),
    (&[1_159], "group", ""),
    (&[1_137], "group ?", ""),
    (&[1_154], "group ? to", ""),
    (&[1_641], "group from to", ""),
    (&[1_251], "preemptor group", ""),
    (&[1_250, 1_255, 1_639], "resource group", ""),
    (&[1_207], "resource domain ?", ""),
    (&[1_230], "resource type ?", ""),
    (&[1_038, 1_157], "disk", ""),
    (&[1_237, 1_238, 5_150], "disk ?", ""),
    (&[5_121, 5_136], "volume disk", ""),
    (&[5_120, 5_142], "volume disk ?", ""),
    (&[7_036], "service service_state", "param1 param2"),
    (&[13_002, 13_003], "vm ?", ""),
    (&[20_415, 20_417], "vm vm_id blackout", "Parameter0 Parameter1 Parameter2"),
];

/// The names of an event's values in XML; none if they are not known.
pub(super) fn names(id: u32) -> Vec<&'static str> {
    VALUES
        .iter()
        .filter(|(ids, ..)| ids.contains(&id))
        .flat_map(|(.., names)| names.split_terminator(' '))
        .collect()
}

/// The values of an event; none if not even their order is known.
pub(super) fn values(world: &World, entry: &Entry) -> Vec<Option<String>> {
    let Some((_, keys, _)) = VALUES.iter().find(|(ids, ..)| ids.contains(&entry.id)) else {
        return Vec::new();
    };
    let world = world.about(cluster_of(world, &entry.event));
    let facts = Facts { world: &world, entry, record: lab_view::record::entry(&world, &entry.event) };
    keys.split(' ').map(|key| facts.value(key)).collect()
}

struct Facts<'a> {
    world: &'a World,
    entry: &'a Entry,
    record: lab_view::record::Entry,
}

impl Facts<'_> {
    fn value(&self, key: &str) -> Option<String> {
        let (world, event) = (self.world, &self.entry.event);
        let decision = match event {
            Event::Cluster { note: ClusterEvent::Role(_, decision), .. } => Some(decision),
            _ => None,
        };
        Some(match key {
            "resource" if matches!(event, Event::Spaces(_)) => pool_resource::NAME.into(),
            "group" if matches!(event, Event::Spaces(_)) => pool_resource::group_name(world),
            "type" if matches!(event, Event::Spaces(_)) => pool_resource::KIND.into(),
            "writer" => self.record.who.to_string(),
            "service" => "Cluster Service".into(),
            "service_state" => self.entry.service_state().into(),
            "domain" => world.domain_name().into(),
            "share" => world.witness_path()?.to_string(),
            "network" => network_name(world, find::network(world, self.field(key)?).ok()?).to_string(),
            "interface" => [self.value("node")?, self.value("network")?].join(" - "),
            "vm_id" => {
                guid(world.seed, GuidKind::Vm, vm_number(world, find::vm(world, self.field("vm")?).ok()?))
                    .to_uppercase()
            }
            "blackout" if let Event::MigrationCompleted { blackout, .. } = event => {
                let tenths = (blackout.as_millis() + 50) / 100;
                format!("{}.{}", tenths / 10, tenths % 10)
            }
            "preemptor" if let Some(Decision::PreemptedBy(other)) = decision => {
                world.group_name(*other).to_string()
            }
            "to" if let Some(Decision::FailsBack(to)) = decision => lab_view::record::node_name(world, *to),
            "disk" => {
                let volume =
                    world.volumes().find(|(_, csv)| Some(csv.folder.as_str()) == self.field("volume"));
                let lun =
                    volume.map(|(_, csv)| csv.lun).or_else(|| find::lun(world, self.field("lun")?).ok())?;
                world.name_in_cluster(lun)?.to_string()
            }
            "resource" => self.resource()?.0,
            "type" => self.resource()?.1.into(),
            "group" => self.group()?,
            _ => self.field(key)?.into(),
        })
    }

    /// A name from the lab's own record, which has `?` for a thing that is gone.
    fn field(&self, key: &str) -> Option<&str> {
        let found = self.record.fields.iter().find(|(name, _)| *name == key);
        found.map(|(_, value)| value.as_str()).filter(|value| *value != "?")
    }

    fn group(&self) -> Option<String> {
        let world = self.world;
        if let Event::Upkeep(UpkeepEvent::Unhealthy(vm, ..)) = self.entry.event {
            let labels = &world.cluster()?.labels;
            return labels
                .iter()
                .find(|(id, _)| world.vms_of(**id).any(|it| it == vm))
                .map(|it| it.1.to_string());
        }
        Some(match self.field("group") {
            // Each disk without a role is a group of its own in the lab.
            Some(name) if find::cluster_disk(world, name).is_ok() && find::csv(world, name).is_err() => {
                "Available Storage".into()
            }
            Some(name) => name.into(),
            None => world.group_name(CORE_GROUP).to_string(),
        })
    }

    /// The name and the type of the resource that the event is about.
    fn resource(&self) -> Option<(String, &'static str)> {
        let world = self.world;
        let of_vm = |name: &str| (["Virtual Machine ", name].concat(), "Virtual Machine");
        let of_witness = |witness| match witness {
            Witness::Disk(lun) => (find::disk_name(world, lun).to_string(), "Physical Disk"),
            Witness::FileShare => ("File Share Witness".into(), "File Share Witness"),
            Witness::Cloud => ("Cloud Witness".into(), "Cloud Witness"),
        };
        Some(match &self.entry.event {
            Event::Upkeep(UpkeepEvent::Name(..)) => ("Cluster Name".into(), "Network Name"),
            Event::Upkeep(_) => of_vm(self.field("vm")?),
            Event::Cluster { host, note } => match note {
                ClusterEvent::AddressOffline => (world.core_address_name(*host), "IP Address"),
                ClusterEvent::WitnessLost(witness) | ClusterEvent::WitnessFailed(witness) => {
                    of_witness(*witness)
                }
                ClusterEvent::WitnessOffline => of_witness(self.entry.failed_witness?),
                _ if find::cluster_disk(world, self.field("group")?).is_ok() => {
                    (self.field("group")?.into(), "Physical Disk")
                }
                _ => {
                    let vm = world.vms_of(find::group(world, self.field("group")?).ok()?).next()?;
                    of_vm(world.vms[vm].name.as_str())
                }
            },
            _ => return None,
        })
    }
}
