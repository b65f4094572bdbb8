//! Classifies the events whose cause is looked up in the log. Any other event has the cause that the log stores.

use lab_cluster::ClusterEvent;
use lab_units::{CsvId, HostId, LunId, MigrationId, NetworkId, ServiceId, VmId};
use lab_world::Event;
use lab_world::service::ServiceEvent;

pub enum Kind<'a> {
    /// An event of this host's cluster service.
    Cluster(HostId, &'a ClusterEvent),
    /// A host or its cluster service starts or stops.
    Lifecycle(HostId),
    /// The listener, its peer and the network.
    RouteUp(HostId, HostId, NetworkId),
    /// The listener, its peer and the network.
    RouteDown(HostId, HostId, NetworkId),
    VmStarts(VmId),
    /// A VM's disks do not answer.
    VmStalled(VmId),
    /// A VM begins to move from a host, over this network.
    MigrationStarts(VmId, HostId, NetworkId),
    /// Any other event of a VM.
    Vm(VmId),
    /// A live migration progresses or ends.
    Migration(MigrationId),
    Mounted(LunId),
    /// A shared volume resumes I/O.
    CsvResumed(CsvId),
    Service(ServiceId, ServiceEvent),
    /// Any other event. Its cause is the one in the log.
    Other,
}

impl<'a> Kind<'a> {
    pub fn of(event: &'a Event) -> Kind<'a> {
        match event {
            Event::Cluster { host, note: event } => Kind::Cluster(*host, event),
            Event::Service(id, event) => Kind::Service(*id, *event),
            Event::Guest(host, _)
            | Event::PowerCut(host)
            | Event::StopError(host)
            | Event::HostStarting(host)
            | Event::HostStarted(host)
            | Event::HostShuttingDown(host)
            | Event::HostOff(host)
            | Event::ServiceStarted(host)
            | Event::ServiceStopped { host, .. } => Kind::Lifecycle(*host),
            Event::RouteUp { host, peer, network } => Kind::RouteUp(*host, *peer, *network),
            Event::RouteDown { host, peer, network, .. } => Kind::RouteDown(*host, *peer, *network),
            Event::VmStarting { vm, .. } => Kind::VmStarts(*vm),
            Event::VmCritical { vm, critical: true, .. } => Kind::VmStalled(*vm),
            Event::MigrationStarted { vm, from, network, .. } => Kind::MigrationStarts(*vm, *from, *network),
            Event::VmStarted { vm, .. }
            | Event::VmStartFailed { vm, .. }
            | Event::VmStopped { vm, .. }
            | Event::VmSaving(vm)
            | Event::VmReachable { vm, .. }
            | Event::VmCritical { vm, critical: false, .. } => Kind::Vm(*vm),
            Event::SwitchDecided { migration, .. }
            | Event::PassEnded { migration, .. }
            | Event::MigrationCompleted { migration, .. }
            | Event::MigrationFailed { migration, .. }
            | Event::MigrationRate { migration, .. }
            | Event::MigrationReceived(migration) => Kind::Migration(*migration),
            Event::DiskMounted { lun, .. } => Kind::Mounted(*lun),
            Event::CsvResumed { csv, .. } => Kind::CsvResumed(*csv),
            _ => Kind::Other,
        }
    }
}
