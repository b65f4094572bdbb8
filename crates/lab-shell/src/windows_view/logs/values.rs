//! The values that an event carries, and its message (facts: events §7).

use lab_cluster::{CORE_GROUP, ClusterEvent, Decision, VmFailure, Wait};
use lab_world::upkeep::{NameState, UpkeepEvent};
use lab_world::{Event, World, spaces};

use super::catalogue::definition;
use super::events::Entry;
use super::resources::{self, Resource};
use crate::cmdlet::windows::cluster::network_name;
use crate::cmdlet::windows::cluster::resources::pool_resource;
use crate::cmdlet::windows::guid::{GuidKind, guid, vm_number};
use crate::find;

impl Entry {
    /// Its values in the order of Windows; none if not even their order is known.
    pub(crate) fn values(&self, world: &World) -> Vec<Option<String>> {
        let keys = definition(self.id).map_or("", |it| it.values);
        self.read(world, |facts| keys.split_whitespace().map(|key| facts.value(key)).collect())
    }

    /// A name is `?` if the lab no longer knows it.
    pub fn message(&self, world: &World) -> String {
        let template = definition(self.id).map_or("", |it| it.message);
        self.read(world, |facts| {
            let fill = |part: &str| match part.split_once('}') {
                Some((key, rest)) => facts.value(key).unwrap_or_else(|| "?".into()) + rest,
                None => part.to_owned(),
            };
            template.split('{').map(fill).collect()
        })
    }

    /// True if it is about this role, or about one of its VMs.
    pub fn is_about_role(&self, world: &World, group: lab_units::GroupId) -> bool {
        self.read(world, |facts| {
            let has_vm = |name| facts.world.vms_of(group).any(|vm| facts.world.vms[vm].name.is(name));
            facts.field("group").is_some_and(|it| facts.world.group_name(group).is(it))
                || facts.field("vm").is_some_and(has_vm)
        })
    }

    fn read<T>(&self, world: &World, read: impl FnOnce(&Facts<'_>) -> T) -> T {
        let world = world.about(world.cluster_of(self.host));
        read(&Facts { world: &world, entry: self, record: lab_view::record::entry(&world, &self.event) })
    }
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
            "writer" => world.host_name(self.entry.host).to_string(),
            "cluster" => world.cluster()?.name.to_string(),
            "error_code" => self.entry.status.map_or_else(String::new, |it| {
                format!(" The error code was '{:#x}' ('{}').", it.code, it.text)
            }),
            "failed_operation" => self.failed_operation()?,
            "reason" => self.reason()?,
            "adapter" if let Event::NicEnabled { nic, .. } | Event::NicAdminStatus { nic, .. } = *event => {
                world.nic_on_record(nic)?.name.to_string()
            }
            "disk_number" if let Event::PoolExhausted { lun, .. } = *event => {
                world.hosts[self.entry.host].disks.iter().find(|(_, it)| it.lun == lun)?.0.to_string()
            }
            "return_code" if let Event::Spaces(it) = event => match **it {
                spaces::Event::Drives(.., spaces::DriveState::Failed) => {
                    " Return Code: media failure.".into()
                }
                _ => String::new(),
            },
            "drives" if let Event::Spaces(it) = event => match &**it {
                spaces::Event::Drives(host, all, _) => {
                    let numbers = Vec::from_iter(all.iter().map(|it| it.serial_number()));
                    format!("{} of {}", numbers.join(", "), world.host_name(*host))
                }
                _ => self.field("drive")?.into(),
            },
            "service" => "Cluster Service".into(),
            "service_state" if matches!(event, Event::ServiceStarted(_)) => "running".into(),
            "service_state" => "stopped".into(),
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

    /// The resource that the event is about.
    fn resource(&self) -> Option<Resource> {
        let world = self.world;
        Some(match &self.entry.event {
            Event::Upkeep(UpkeepEvent::Name(_, NameState::Failed(VmFailure::DuplicateAddress))) => {
                (world.core_address_name(self.entry.host), "IP Address")
            }
            Event::Upkeep(UpkeepEvent::Name(..)) => ("Cluster Name".into(), "Network Name"),
            Event::Service(service, _) => {
                (world.group_name(world.services[*service].group?).to_string(), "Network Name")
            }
            Event::Cluster { host, note } => match *note {
                ClusterEvent::AddressOffline => (world.core_address_name(*host), "IP Address"),
                ClusterEvent::WitnessLost(it) | ClusterEvent::WitnessFailed(it) => {
                    resources::of_witness(world, it)
                }
                ClusterEvent::WitnessOffline => resources::of_witness(world, self.entry.failed_witness?),
                ClusterEvent::GroupFailed { group, .. }
                | ClusterEvent::MoveFailed { group, .. }
                | ClusterEvent::AntiAffinityConflict(group)
                | ClusterEvent::Role(group, _) => resources::of_group(world, group),
                _ => return None,
            },
            _ => resources::of_vm(self.field("vm")?),
        })
    }

    /// The first sentence of event 21502, which Windows uses for every failed operation on a clustered VM.
    fn failed_operation(&self) -> Option<String> {
        let resource = self.resource()?.0;
        Some(match self.entry.event {
            Event::VmStartFailed { .. } | Event::Cluster { note: ClusterEvent::Role(..), .. } => {
                format!("'{resource}' failed to start.")
            }
            Event::Cluster { note: ClusterEvent::MoveFailed { to, .. }, .. } => format!(
                "Virtual machine migration operation for '{}' failed at migration destination '{}'.",
                self.group()?,
                lab_view::record::node_name(self.world, to)
            ),
            _ => format!("Live migration of '{resource}' failed."),
        })
    }

    fn reason(&self) -> Option<String> {
        let world = self.world;
        let (vm, host, failure) = match self.entry.event {
            Event::VmStartFailed { vm, host, failure } => (Some(vm), Some(host), failure),
            Event::MigrationFailed { migration, failure } => {
                let migration = world.migrations.get(migration);
                (migration.map(|it| it.vm), migration.map(|it| it.to), failure)
            }
            Event::Cluster { note: ClusterEvent::MoveFailed { group, to, failure }, .. } => {
                (world.vms_of(group).next(), world.host_of(to), failure)
            }
            Event::Cluster { note: ClusterEvent::Role(_, Decision::Waits(Wait::Memory, _)), .. } => {
                (None, None, VmFailure::NoMemory)
            }
            _ => return None,
        };
        Some(resources::reason_of_vm(world, vm, host, failure))
    }
}
