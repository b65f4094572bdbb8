//! What a user can select. Each object has the same key in the tree, on the stage and in the details.

use lab_units::{ArrayId, ClusterId, HostId, LunId, Name, NetworkId, NicId, ServiceId, VmId};
use lab_world::World;
use lab_world::sites::{Member, SiteId};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ObjectRef {
    /// A cluster of hosts or of guests.
    Cluster(ClusterId),
    Host(HostId),
    Vm(VmId),
    Network(NetworkId),
    Array(ArrayId),
    Lun(LunId),
    /// A service that clients use.
    Service(ServiceId),
    /// The cable from an adapter to its network.
    Cable(NicId),
    /// A host's cable to the arrays that are on no network.
    StorageCable(HostId),
    /// The virtual switch on an adapter.
    Switch(NicId),
    /// A cluster's file share or cloud witness. A disk witness is a [`ObjectRef::Lun`].
    Witness(ClusterId),
    Site(SiteId),
    /// The link between the two sites.
    SiteLink,
}

impl From<Member> for ObjectRef {
    fn from(member: Member) -> Self {
        match member {
            Member::Host(host) => ObjectRef::Host(host),
            Member::Array(array) => ObjectRef::Array(array),
            Member::Network(network) => ObjectRef::Network(network),
        }
    }
}

impl ObjectRef {
    /// The only cluster of most labs.
    pub const FIRST_CLUSTER: ObjectRef = ObjectRef::Cluster(ClusterId::FIRST);

    /// The key widgets carry.
    pub fn key(self) -> String {
        let (kind, number) = match self {
            ObjectRef::Cluster(ClusterId::FIRST) => return "cluster".into(),
            ObjectRef::Cluster(id) => ("cluster", id.0),
            ObjectRef::Service(id) => ("service", id.0),
            ObjectRef::Host(id) => ("host", id.0),
            ObjectRef::Vm(id) => ("vm", id.0),
            ObjectRef::Network(id) => ("net", id.0),
            ObjectRef::Array(id) => ("array", id.0),
            ObjectRef::Lun(id) => ("lun", id.0),
            ObjectRef::Cable(id) => ("cable", id.0),
            ObjectRef::StorageCable(id) => ("fibre", id.0),
            ObjectRef::Switch(id) => ("switch", id.0),
            ObjectRef::Witness(id) => ("witness", id.0),
            ObjectRef::Site(id) => ("site", id.0),
            ObjectRef::SiteLink => return "site-link".into(),
        };
        format!("{kind}-{number}")
    }

    /// Parses a key; `None` for folders and invalid keys.
    pub fn parse(key: &str) -> Option<ObjectRef> {
        match key {
            "cluster" => return Some(ObjectRef::FIRST_CLUSTER),
            "site-link" => return Some(ObjectRef::SiteLink),
            _ => (),
        }
        let (kind, number) = key.split_once('-')?;
        let number = number.parse().ok()?;
        match kind {
            "cluster" => Some(ObjectRef::Cluster(ClusterId(number))),
            "service" => Some(ObjectRef::Service(ServiceId(number))),
            "host" => Some(ObjectRef::Host(HostId(number))),
            "vm" => Some(ObjectRef::Vm(VmId(number))),
            "net" => Some(ObjectRef::Network(NetworkId(number))),
            "array" => Some(ObjectRef::Array(ArrayId(number))),
            "lun" => Some(ObjectRef::Lun(LunId(number))),
            "cable" => Some(ObjectRef::Cable(NicId(number))),
            "fibre" => Some(ObjectRef::StorageCable(HostId(number))),
            "switch" => Some(ObjectRef::Switch(NicId(number))),
            "witness" => Some(ObjectRef::Witness(ClusterId(number))),
            "site" => Some(ObjectRef::Site(SiteId(number))),
            _ => None,
        }
    }

    /// A cable or a switch has the name of its adapter or host, a witness that of its cluster, and the site link that
    /// of the second site.
    pub fn name(self, world: &World) -> Option<&Name> {
        Some(match self {
            ObjectRef::Cluster(id) | ObjectRef::Witness(id) => &world.clusters.get(id)?.name,
            ObjectRef::Service(id) => &world.services.get(id)?.spec.name,
            ObjectRef::Cable(id) | ObjectRef::Switch(id) => &world.nics.get(id)?.name,
            ObjectRef::Host(id) | ObjectRef::StorageCable(id) => &world.hosts.get(id)?.name,
            ObjectRef::Vm(id) => &world.vms.get(id)?.name,
            ObjectRef::Network(id) => &world.networks.get(id)?.name,
            ObjectRef::Array(id) => &world.arrays.get(id)?.name,
            ObjectRef::Lun(id) => &world.luns.get(id)?.name,
            ObjectRef::Site(id) => &world.sites().get(id.0 as usize)?.name,
            ObjectRef::SiteLink => &world.sites().get(1)?.name,
        })
    }

    /// The name in lists and headings, where a replica must differ from its primary. Empty if the object is gone.
    pub fn title(self, world: &World) -> String {
        let is_replica = |vm| world.replication().is_some_and(|it| it.receiving(vm).is_some());
        match (self, self.name(world)) {
            (_, None) => String::new(),
            (ObjectRef::SiteLink, _) => "Site link".to_owned(),
            (ObjectRef::Vm(vm), Some(name)) if is_replica(vm) => format!("{name} (replica)"),
            (_, Some(name)) => name.to_string(),
        }
    }

    /// Whether the object exists. Undo can remove an object that is still selected.
    pub fn is_in(self, world: &World) -> bool {
        self.name(world).is_some()
    }

    /// The cluster that it belongs to. A VM belongs to the hosts' cluster, its guest to the guest cluster.
    pub fn cluster(self, world: &World) -> Option<ClusterId> {
        match self {
            ObjectRef::Cluster(id) | ObjectRef::Witness(id) => self.is_in(world).then_some(id),
            ObjectRef::Host(id) | ObjectRef::StorageCable(id) => world.cluster_of(id),
            ObjectRef::Cable(id) | ObjectRef::Switch(id) => world.cluster_of(world.nics.get(id)?.host),
            ObjectRef::Vm(id) => world.cluster_of_vm(id),
            ObjectRef::Lun(id) => world.cluster_of_disk(id),
            ObjectRef::Service(id) => world.cluster_of_group(world.services.get(id)?.group?),
            ObjectRef::Network(_) | ObjectRef::Array(_) | ObjectRef::Site(_) | ObjectRef::SiteLink => None,
        }
    }

    /// The site in which it stands. A VM is in the site of its host, and a disk in that of its array.
    pub fn site(self, world: &World) -> Option<SiteId> {
        world.site_of(match self {
            ObjectRef::Host(id) => Member::Host(id),
            ObjectRef::Vm(id) if self.is_in(world) => Member::Host(world.vm_place(id)),
            ObjectRef::Array(id) => Member::Array(id),
            ObjectRef::Lun(id) => Member::Array(world.luns.get(id)?.array),
            ObjectRef::Network(id) => Member::Network(id),
            _ => return None,
        })
    }

    /// The object's role, if it is a clustered VM or service.
    pub fn role(self, world: &World) -> Option<lab_units::GroupId> {
        match self {
            ObjectRef::Vm(id) => world.vms.get(id)?.group,
            ObjectRef::Service(id) => {
                world.services.get(id)?.group.filter(|it| world.cluster_of_group(*it).is_some())
            }
            _ => None,
        }
    }

    /// The lab with that cluster in focus.
    pub fn in_focus(self, world: &World) -> std::borrow::Cow<'_, World> {
        world.about(self.cluster(world))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn object_keys_round_trip() {
        let objects = [
            ObjectRef::FIRST_CLUSTER,
            ObjectRef::Host(HostId(3)),
            ObjectRef::Vm(VmId(0)),
            ObjectRef::Network(NetworkId(7)),
            ObjectRef::Array(ArrayId(1)),
            ObjectRef::Lun(LunId(12)),
            ObjectRef::Cable(NicId(2)),
            ObjectRef::StorageCable(HostId(2)),
            ObjectRef::Switch(NicId(2)),
            ObjectRef::Witness(ClusterId::FIRST),
            ObjectRef::Site(SiteId(1)),
            ObjectRef::SiteLink,
        ];
        for object in objects {
            assert_eq!(ObjectRef::parse(&object.key()), Some(object));
        }
    }

    #[test]
    fn folder_keys_do_not_parse_as_objects() {
        for key in ["", "folder-roles", "host-", "host-x", "vm", "roof-1"] {
            assert_eq!(ObjectRef::parse(key), None, "{key}");
        }
    }
}
