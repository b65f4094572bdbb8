//! Services that clients use: on one machine, in a failover cluster, or load-balanced (facts: guest-clusters §1, §7).
//!
//! The World logs each change in the reason why a service's clients get no answer (`outage.rs`). Downtime by cause is read
//! from those events. Presets and wizards both build the VMs of a service from a `Tier` (`preset/tier.rs`).

mod outage;
mod process;
mod scale_out;

pub use outage::{Outage, OutageCause};
pub use process::ProcessState;
pub use scale_out::SHARE_PATH;

use lab_cluster::{GroupKind, Order, VmFailure};
use lab_kernel::{SimDuration, SimTime};
use lab_units::event_log::{CLUSTER, LAB};
use lab_units::map::Map;
use lab_units::{GroupId, HostId, LunId, Name, ServiceId, filings};

use crate::event::Event;
use crate::limits::admit_name;
use crate::refusal::{GuestRefusal, Refusal, StorageRefusal};
use crate::version_checks::admit_on_host;
use crate::world::{Cx, World};

crate::parts::part!(service_part -> ServicePart);

/// Members of a load-balanced tier (facts: guest-clusters §7).
const MAX_MEMBERS: usize = 32;
/// A slower resource would run into the default PendingTimeout (facts: roles §2).
const SLOWEST_START: SimDuration = SimDuration::from_secs(180);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ServiceKind {
    /// Any Windows service.
    Generic,
    FileServer,
    /// A database like SQL Server, which recovers its log before it answers.
    Database,
    /// A Scale-Out File Server. It is always clustered, and has no storage of its own.
    ScaleOut,
}

impl ServiceKind {
    /// The kinds that run on one machine at a time.
    pub const ALL: [Self; 3] = [Self::Generic, Self::FileServer, Self::Database];

    /// The name that the console takes.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Generic => "Generic",
            Self::FileServer => "FileServer",
            Self::Database => "Database",
            Self::ScaleOut => "ScaleOut",
        }
    }

    /// How long it takes to start unless that is set. Assumed.
    pub const fn startup(self) -> SimDuration {
        SimDuration::from_secs(match self {
            Self::Generic => 2,
            Self::FileServer | Self::ScaleOut => 3,
            Self::Database => 20,
        })
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ServiceSpec {
    /// The name that clients use.
    pub name: Name,
    pub kind: ServiceKind,
    pub startup: SimDuration,
    /// Where its data is stored: disks in Available Storage, or one share.
    pub storage: Vec<LunId>,
    /// The machines that each run a copy; several are load-balanced. With none it is a role of the cluster.
    pub machines: Vec<HostId>,
}

impl ServiceSpec {
    /// A clustered service that starts as fast as its kind does.
    pub fn clustered(name: Name, kind: ServiceKind, storage: impl IntoIterator<Item = LunId>) -> Self {
        Self { name, kind, startup: kind.startup(), storage: Vec::from_iter(storage), machines: Vec::new() }
    }

    pub(crate) fn file_server(name: Name, disk: LunId) -> Self {
        Self::clustered(name, ServiceKind::FileServer, Some(disk))
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Service {
    pub spec: ServiceSpec,
    /// The service's role, if it is clustered.
    pub group: Option<GroupId>,
    /// The service's process on each machine that has one.
    pub processes: Map<HostId, ProcessState>,
    /// What its clients notice now.
    pub outage: Option<Outage>,
    /// Why its process or its disk failed, until it starts again.
    pub failure: Option<VmFailure>,
    /// The node on which the name of its role is online. The name stays so while only the process is restarted.
    name_host: Option<HostId>,
    /// The members that load balancing sends clients to, and since when each has been silent.
    rotation: Map<HostId, Option<SimTime>>,
    /// Counts starts and stops; the end of an earlier one is dropped.
    steps: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ServiceEvent {
    Added,
    /// The service's process starts on a machine.
    Starting(HostId),
    Started(HostId),
    Stopped(HostId),
    Failed(HostId, VmFailure),
    /// Load balancing dropped a silent member.
    Dropped(HostId),
    /// Clients get no answer, or now for another reason.
    Down(Outage),
    /// All clients get answers.
    Up,
}

filings! { pub(crate) ServiceEvent {
    Self::Failed(_, VmFailure::NoDirectory) => Error, CLUSTER, 1207;
    Self::Failed(..) => Error, LAB;
    Self::Down(_) | Self::Dropped(_) => Warning, LAB;
    _ => Information, LAB;
} }

impl World {
    /// The service of a role.
    pub fn service_of(&self, group: GroupId) -> Option<(ServiceId, &Service)> {
        self.services.iter().find(|(_, service)| service.group == Some(group))
    }

    /// The machines on which a service may run.
    pub fn members_of(&self, service: &Service) -> Vec<HostId> {
        match service.group.and_then(|group| self.cluster_of_group(group)) {
            Some(cluster) => self.clusters[cluster].nodes.values().copied().collect(),
            None => service.spec.machines.clone(),
        }
    }

    pub(crate) fn admit_new_service(&self, spec: &ServiceSpec) -> Result<(), Refusal> {
        if spec.kind == ServiceKind::ScaleOut
            && *spec != ServiceSpec::clustered(spec.name.clone(), spec.kind, None)
        {
            return Err(StorageRefusal::ScaleOutOptions(spec.name.clone()).into());
        }
        match (spec.machines.len(), spec.storage.first()) {
            (0, _) => self.admit_service_role(spec)?,
            (_, Some(_)) => return Err(GuestRefusal::StorageNeedsCluster.into()),
            (1..=MAX_MEMBERS, None) => self.admit_hosts(&spec.machines)?,
            (_, None) => return Err(GuestRefusal::TooManyMembers.into()),
        }
        if spec.startup > SLOWEST_START {
            return Err(GuestRefusal::StartTooSlow.into());
        }
        spec.machines.iter().try_for_each(|machine| self.admit_running(*machine).map(drop))?;
        if self.removed_role(&spec.name).is_none() {
            admit_name(&spec.name, self.services.values().map(|service| &service.spec.name))?;
        }
        self.admit_computer_name(&spec.name)
    }

    /// The service of this name, if its role was removed. A new one takes its place, and goes on with its history.
    fn removed_role(&self, name: &Name) -> Option<ServiceId> {
        let (id, service) = self.services.iter().find(|(_, it)| it.spec.name.is(name.as_str()))?;
        (self.has_lost_role(service) && service.processes.is_empty()).then_some(id)
    }

    pub fn has_lost_role(&self, service: &Service) -> bool {
        service.group.is_some_and(|role| self.former_groups.contains_key(&role))
    }

    /// The id that a new service of this name would get.
    pub fn id_for_service(&self, name: &Name) -> ServiceId {
        self.removed_role(name).unwrap_or(self.services.next_id())
    }

    fn admit_service_role(&self, spec: &ServiceSpec) -> Result<(), Refusal> {
        self.cluster().ok_or(Refusal::NoCluster)?;
        let version = self.database().ok_or(Refusal::ClusterNotAnswering)?.version;
        match spec.storage[..] {
            [share] if self.is_share(share) && spec.kind != ServiceKind::FileServer => {
                admit_on_host(version, |rules| rules.smb_and_storage_migration)?;
                if let Some(host) = self.node_hosts().find(|host| !self.is_granted(*host, share)) {
                    return Err(Refusal::LunUnreachable {
                        lun: self.luns[share].name.clone(),
                        host: self.host_name(host),
                    });
                }
            }
            [] if spec.kind == ServiceKind::ScaleOut => {
                admit_on_host(version, |rules| rules.smb_and_storage_migration)?
            }
            _ => self.admit_disks_for_service(&spec.storage)?,
        }
        self.admit_role_name(&spec.name)
    }

    fn admit_disks_for_service(&self, disks: &[LunId]) -> Result<(), Refusal> {
        for (place, &disk) in disks.iter().enumerate() {
            self.admit_disk_for_service(disk)?;
            if disks[..place].contains(&disk) {
                return Err(Refusal::DiskNotAvailable(self.luns[disk].name.clone()));
            }
            // A VM's role may have taken the disk's group before the database says so.
            self.admit_no_vm_on(disk, &|vm| self.vms[vm].group == self.disk_group(disk))?;
        }
        Ok(())
    }

    pub(crate) fn add_service(&mut self, spec: ServiceSpec, cx: &mut Cx<'_>) {
        let (name, machines) = (spec.name.clone(), spec.machines.clone());
        let (disks, groups): (Vec<_>, Vec<_>) =
            spec.storage.iter().filter_map(|lun| Some((*lun, self.disk_group(*lun)?))).unzip();
        let outage = Some(Outage::whole(OutageCause::Starting));
        let new = Service {
            spec,
            group: None,
            processes: Map::new(),
            outage,
            failure: None,
            name_host: None,
            rotation: Map::new(),
            steps: 0,
        };
        let id = match self.removed_role(&name) {
            Some(id) => {
                self.service_part().services[id] = Service { steps: self.services[id].steps, ..new };
                id
            }
            None => self.service_part().services.insert(new),
        };
        cx.emit_as_cause(Event::Service(id, ServiceEvent::Added));
        if !machines.is_empty() {
            return machines.into_iter().for_each(|machine| self.start_process(id, machine, cx));
        }
        // The group of the first disk becomes the role.
        let order = match groups.split_first() {
            Some((&group, others)) => {
                others.iter().for_each(|other| self.remove_group(*other, cx));
                self.label_group(group, name);
                Order::ChangeKind(group, GroupKind::Service(disks))
            }
            None => Order::AddGroup(self.new_group(name), self.new_service_role()),
        };
        self.service_part().services[id].group = order.group();
        self.send_wizard_order(order, cx);
    }

    /// The service stays installed when its role is removed, but it loses its disks.
    pub(crate) fn release_service_storage(&mut self, id: ServiceId) {
        self.service_part().services[id].spec.storage.clear();
    }
}
