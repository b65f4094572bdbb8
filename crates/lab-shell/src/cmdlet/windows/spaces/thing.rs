//! What a storage object stands for, and which belong together. That is all that a pipeline between two cmdlets needs.

use lab_world::spaces::{Drive, DriveId, Tier, Volume};

use super::scope::Scope;
use super::{domain, drive, pool, subsystem, tier, virtual_disk};
use crate::cmdlet::prelude::*;

/// The numbers are places in the lists of a [`Scope`].
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Thing {
    HostSubsystem,
    ClusterSubsystem,
    Primordial,
    /// The primordial pool of a node's own subsystem, where it is listed beside the cluster's.
    HostPrimordial,
    Pool,
    Drive(DriveId),
    OtherDisk(usize),
    /// A node as one that sees the whole pool.
    Node(HostId),
    /// A node as the holder of its own drives.
    ScaleUnit(HostId),
    /// By its first node.
    Rack(HostId),
    Volume(usize),
    Job(usize),
    Tier(usize, usize),
    Template(usize),
}

impl Thing {
    /// `None` if it is no storage object, or is gone.
    pub(super) fn of(scope: &Scope, value: &Value) -> Option<Thing> {
        let text = |property| value.member(property).to_string();
        let name = text("FriendlyName");
        let volume =
            |name: &str| scope.spaces.volumes.iter().position(|it| it.name.is(name)).map(Thing::Volume);
        let host = || find::host(&scope.world, &name).ok();
        match &*value.type_name() {
            "StorageSubSystem" if name.starts_with("Clustered") => Some(Thing::ClusterSubsystem),
            "StorageSubSystem" => Some(Thing::HostSubsystem),
            "StoragePool" if text("UniqueId") == pool::host_primordial_id(scope) => {
                Some(Thing::HostPrimordial)
            }
            "StoragePool" if value.member("IsPrimordial").is_true() => Some(Thing::Primordial),
            "StoragePool" => scope.spaces.pool.as_ref().filter(|it| it.name.is(&name)).map(|_| Thing::Pool),
            "PhysicalDisk" => drive::find(scope, &text("SerialNumber")),
            "StorageNode" => host().map(Thing::Node),
            "StorageScaleUnit" => host().map(Thing::ScaleUnit),
            "StorageRack" => domain::find_rack(scope, &name),
            "VirtualDisk" => volume(&name),
            "StorageJob" => {
                let id = |volume: &Volume| scope.unique_id("StorageJob", volume.name.as_str());
                let has_it = |it| id(it) == text("UniqueId") && scope.spaces.job(it).is_some();
                scope.spaces.volumes.iter().position(has_it).map(Thing::Job)
            }
            "StorageTier" => tier::find(scope, &name),
            "Disk" | "Partition" | "Volume" => {
                let disk = scope.world.hosts[scope.host].disks.get(&text("DiskNumber").parse().ok()?);
                match disk.and_then(|disk| scope.world.virtual_disk(disk.lun)) {
                    Some(found) => volume(found.name.as_str()),
                    None => drive::find(
                        scope,
                        &disk.map_or(text("SerialNumber"), |it| scope.world.luns[it.lun].name.to_string()),
                    ),
                }
            }
            _ => None,
        }
    }

    pub(super) fn object(self, scope: &Scope, session: &Session) -> Object {
        let volumes = &scope.spaces.volumes;
        match self {
            Thing::HostSubsystem => subsystem::of_host(scope),
            Thing::ClusterSubsystem => subsystem::of_cluster(scope),
            Thing::Primordial => pool::primordial(scope),
            Thing::HostPrimordial => {
                pool::primordial(scope).with("UniqueId", pool::host_primordial_id(scope))
            }
            Thing::Pool => pool::object(scope),
            Thing::Drive(id) => drive::object(scope, scope.spaces.drive(id)),
            Thing::OtherDisk(at) => drive::other(scope, at),
            Thing::Node(host) => domain::node(scope, host),
            Thing::ScaleUnit(host) => {
                domain::object(scope, self, "StorageScaleUnit", scope.world.host_name(host).as_str())
            }
            Thing::Rack(host) => {
                domain::object(scope, self, "StorageRack", domain::rack(scope, host).unwrap_or_default())
            }
            Thing::Volume(at) => virtual_disk::object(scope, &volumes[at]),
            Thing::Job(at) => virtual_disk::job(scope, session, &volumes[at]),
            Thing::Tier(volume, at) => tier::object(scope, &volumes[volume], at),
            Thing::Template(at) => tier::template(scope, at),
        }
    }

    pub(super) fn is_related(self, scope: &Scope, other: Thing) -> bool {
        if std::mem::discriminant(&self) == std::mem::discriminant(&other) {
            return self == other;
        }
        let shares_drive = || scope.drives().any(|it| self.has(scope, it) && other.has(scope, it));
        self.relation(scope, other).or_else(|| other.relation(scope, self)).unwrap_or_else(shares_drive)
    }

    /// The pairs that are decided without a search for a drive in common.
    fn relation(self, scope: &Scope, other: Thing) -> Option<bool> {
        use Thing::*;
        Some(match (self, other) {
            (Drive(id), _) => other.has(scope, scope.spaces.drive(id)),
            (OtherDisk(at), _) => other.has_other(scope, &scope.other_disks[at]),
            (HostSubsystem, Node(host)) => host == scope.host,
            (Template(_), _) => matches!(other, Pool | ClusterSubsystem),
            (Volume(one) | Job(one), Job(another) | Tier(another, _)) => one == another,
            (HostPrimordial, HostSubsystem) => true,
            (HostPrimordial, ClusterSubsystem | Primordial | Pool) => false,
            (HostSubsystem, Primordial) => !scope.has_two_primordial_pools(),
            (ClusterSubsystem, Primordial | Node(_) | ScaleUnit(_)) => true,
            (Primordial, Pool | Volume(_) | Job(_) | Tier(..)) | (HostSubsystem, ClusterSubsystem) => false,
            (Node(one), ScaleUnit(another)) => one == another,
            _ => return None,
        })
    }

    fn has_other(self, scope: &Scope, disk: &(HostId, Object)) -> bool {
        match self {
            Thing::HostSubsystem | Thing::HostPrimordial | Thing::Primordial => disk.0 == scope.host,
            Thing::Node(host) => disk.0 == host,
            Thing::ClusterSubsystem => scope.is_candidate(disk),
            Thing::ScaleUnit(host) => scope.is_candidate(disk) && disk.0 == host,
            Thing::Rack(host) => {
                scope.is_candidate(disk) && domain::rack(scope, disk.0) == domain::rack(scope, host)
            }
            _ => false,
        }
    }

    pub(super) fn has(self, scope: &Scope, drive: &Drive) -> bool {
        let (volumes, is_shared) = (&scope.spaces.volumes, scope.spaces.config.is_some());
        let uses = |tier: &Tier| tier.run(drive.id).slabs > 0;
        match self {
            Thing::ClusterSubsystem | Thing::Primordial => true,
            Thing::HostSubsystem | Thing::HostPrimordial => drive.host == scope.host && !is_shared,
            Thing::Pool => drive.is_pooled(),
            Thing::Drive(id) => drive.id == id,
            Thing::Node(host) => drive.host == host || is_shared,
            Thing::ScaleUnit(host) => drive.host == host,
            Thing::Rack(host) => domain::rack(scope, host) == domain::rack(scope, drive.host),
            Thing::Volume(at) | Thing::Job(at) => volumes[at].tiers.iter().any(uses),
            Thing::Tier(volume, at) => uses(&volumes[volume].tiers[at]),
            Thing::OtherDisk(_) | Thing::Template(_) => false,
        }
    }
}
