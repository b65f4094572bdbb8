//! The things on the workbench that can be dragged, dropped on or clicked.

use lab_units::{ArrayId, ClusterId, HostId, LunId, NetworkId, NicId, VmId};
use lab_view::object::ObjectRef;
use lab_world::World;
use lab_world::sites::SiteId;

/// A kind of part on the shelf.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Stock {
    Host,
    Network,
    Array,
    Lun,
    Switch,
    Vm,
    Share,
    ThinLun,
    Fabric,
    FibreChannelArray,
    Drives,
    Dvd,
    Site,
}

impl Stock {
    /// What a first cluster is made of.
    pub const COMMON: [Self; 7] =
        [Self::Host, Self::Network, Self::Array, Self::Lun, Self::Switch, Self::Vm, Self::Share];
    pub const MORE: [Self; 6] =
        [Self::ThinLun, Self::Fabric, Self::FibreChannelArray, Self::Drives, Self::Dvd, Self::Site];

    pub const fn title(self) -> &'static str {
        match self {
            Self::Host => "Host",
            Self::Network => "Network",
            Self::Array => "Storage array",
            Self::Lun => "LUN",
            Self::Switch => "Virtual switch",
            Self::Vm => "Virtual machine",
            Self::Share => "File share",
            Self::ThinLun => "Thin LUN",
            Self::Fabric => "Fibre Channel fabric",
            Self::FibreChannelArray => "Fibre Channel array",
            Self::Drives => "Drives",
            Self::Dvd => "DVD",
            Self::Site => "Site",
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Part {
    Shelf(Stock),
    /// The background of the picture.
    Rack,
    Host(HostId),
    /// The port that takes a host's next cable.
    FreePort(HostId),
    Port(NicId),
    /// A virtual switch, by its place in its host.
    Switch(HostId, usize),
    /// A host's own drive C:.
    LocalDisk(HostId),
    /// A LUN as one host sees it.
    Disk(HostId, LunId),
    Network(NetworkId),
    Array(ArrayId),
    /// The local drives of all hosts, and the pool that they can form.
    Pool,
    /// A LUN, a file share or a volume of the pool.
    Lun(LunId),
    Vm(VmId),
    /// The boundary of a cluster. Before there is one, it has the first number.
    Cluster(ClusterId),
    /// The place for a cluster's witness.
    Witness(ClusterId),
    Site(SiteId),
    SiteLink,
}

impl Part {
    /// The part's identifier in the page.
    pub fn key(self) -> String {
        match self {
            Self::Shelf(stock) => format!("shelf-{}", stock as u8),
            Self::Rack => "rack".to_owned(),
            Self::Host(id) => format!("host-{}", id.0),
            Self::FreePort(id) => format!("free-port-{}", id.0),
            Self::Port(id) => format!("port-{}", id.0),
            Self::Switch(host, place) => format!("switch-{}-{place}", host.0),
            Self::LocalDisk(id) => format!("local-disk-{}", id.0),
            Self::Disk(host, lun) => format!("disk-{}-{}", host.0, lun.0),
            Self::Network(id) => format!("network-{}", id.0),
            Self::Array(id) => format!("array-{}", id.0),
            Self::Pool => "pool".to_owned(),
            Self::Lun(id) => format!("lun-{}", id.0),
            Self::Vm(id) => format!("machine-{}", id.0),
            Self::Cluster(id) => format!("cluster-{}", id.0),
            Self::Witness(id) => format!("witness-{}", id.0),
            Self::Site(id) => format!("site-{}", id.0),
            Self::SiteLink => "site-link".to_owned(),
        }
    }

    /// Undo and the console can remove a part while it is selected or dragged.
    pub fn is_in(self, world: &World) -> bool {
        match self {
            Self::Shelf(_) | Self::Rack | Self::Pool | Self::Cluster(_) | Self::Witness(_) => true,
            Self::Switch(host, place) => world.hosts.get(host).is_some_and(|it| place < it.switches.len()),
            Self::Disk(host, lun) => world.hosts.contains(host) && world.luns.contains(lun),
            _ => self.object(world).is_some(),
        }
    }

    /// What the rest of the page calls it, if it knows such a thing.
    pub fn object(self, world: &World) -> Option<ObjectRef> {
        let object = match self {
            Self::Shelf(_) | Self::Rack | Self::Switch(..) => return None,
            Self::Host(id) | Self::FreePort(id) | Self::LocalDisk(id) => ObjectRef::Host(id),
            Self::Port(id) => ObjectRef::Cable(id),
            Self::Disk(_, id) | Self::Lun(id) => ObjectRef::Lun(id),
            Self::Network(id) => ObjectRef::Network(id),
            Self::Array(id) => ObjectRef::Array(id),
            Self::Pool => ObjectRef::Array(world.arrays.ids().find(|id| world.is_pool(*id))?),
            Self::Vm(id) => ObjectRef::Vm(id),
            Self::Cluster(id) | Self::Witness(id) => ObjectRef::Cluster(id),
            Self::Site(id) => ObjectRef::Site(id),
            Self::SiteLink => ObjectRef::SiteLink,
        };
        object.is_in(world).then_some(object)
    }

    /// The part that shows an object of the rest of the page.
    pub fn showing(object: ObjectRef) -> Option<Self> {
        Some(match object {
            ObjectRef::Cluster(id) => Self::Cluster(id),
            ObjectRef::Witness(id) => Self::Witness(id),
            ObjectRef::Host(id) | ObjectRef::StorageCable(id) => Self::Host(id),
            ObjectRef::Vm(id) => Self::Vm(id),
            ObjectRef::Network(id) => Self::Network(id),
            ObjectRef::Array(id) => Self::Array(id),
            ObjectRef::Lun(id) => Self::Lun(id),
            ObjectRef::Cable(id) | ObjectRef::Switch(id) => Self::Port(id),
            ObjectRef::Site(id) => Self::Site(id),
            ObjectRef::SiteLink => Self::SiteLink,
            ObjectRef::Service(_) => return None,
        })
    }
}
