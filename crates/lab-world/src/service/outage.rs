//! Whether the clients of a service get answers, and if not, why. Only the lab knows this.

use lab_cluster::{GroupState, Wanted};
use lab_units::{GroupId, HostId, ServiceId};

use super::{ProcessState, Service, ServiceEvent, ServiceKind};
use crate::due::Due;
use crate::event::Event;
use crate::state::Power;
use crate::timing;
use crate::world::{Cx, World};

/// Clients get no answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Outage {
    pub cause: OutageCause,
    /// How many of them, in percent; less than all only with load balancing or a Scale-Out File Server.
    pub percent: u32,
}

impl Outage {
    pub(super) const fn whole(cause: OutageCause) -> Self {
        Self { cause, percent: 100 }
    }
}

/// Why clients get no answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum OutageCause {
    /// The service's VM is paused.
    Paused,
    /// The cluster or load balancing has not confirmed the failure yet.
    Detection,
    MachineOff,
    /// Windows shuts down or boots.
    Reboot,
    /// The service stops in order to move.
    Stopping,
    Starting,
    /// The service has failed and was not restarted.
    Failed,
    /// The service runs, but without its clients' network.
    CutOff,
    /// No node of its cluster can run it.
    NoCluster,
    /// An administrator took it offline.
    Offline,
    /// The service runs, but cannot write to its storage.
    NoStorage,
    /// The service's VM runs, but Windows in it hangs.
    Hung,
    /// The cluster has just started, and waits for the node that it belongs on.
    AwaitsNode,
}

impl OutageCause {
    /// Whether the outage usually ends without an administrator.
    pub const fn passes(self) -> bool {
        !matches!(self, Self::Failed | Self::CutOff | Self::NoStorage | Self::NoCluster | Self::Offline)
    }
}

impl World {
    /// Runs after every command and due entry, so that no change of power, network or storage has to know of services.
    pub(crate) fn watch_services(&mut self, cx: &mut Cx<'_>) {
        let cause = cx.cause();
        for id in self.service_ids() {
            cx.set_cause(cause);
            self.end_lost_processes(id, cx);
            self.update_load_balancing(id, cx);
            let outage = self.outage(&self.services[id]).or_else(|| self.stall_of(&self.services[id]));
            if outage != self.services[id].outage {
                self.service_part().services[id].outage = outage;
                cx.emit(Event::Service(id, outage.map_or(ServiceEvent::Up, ServiceEvent::Down)));
            }
        }
    }

    /// The machines on which a service answers its clients; of a Scale-Out File Server, only the leader.
    pub fn serving(&self, service: &Service) -> Vec<HostId> {
        service.processes.keys().copied().filter(|host| self.outage_on(service, *host).is_none()).collect()
    }

    /// The clients of a machine wait while its VM waits for its own disk.
    fn stall_of(&self, service: &Service) -> Option<Outage> {
        let is_stalled = |host: &&HostId| self.vm_of(**host).is_some_and(|vm| self.is_stalled(vm));
        // This runs after every event, and a stall is rare.
        service.processes.keys().find(is_stalled)?;
        let serving = self.serving(service);
        let percent = (serving.iter().filter(is_stalled).count() * 100).checked_div(serving.len())? as u32;
        (percent > 0).then_some(Outage { cause: OutageCause::NoStorage, percent })
    }

    fn outage(&self, service: &Service) -> Option<Outage> {
        match (service.group, service.rotation.len()) {
            (Some(group), _) if service.spec.kind == ServiceKind::ScaleOut => {
                self.scale_out_outage(service, group)
            }
            (Some(group), _) => self.outage_of_role(service, group).map(Outage::whole),
            (None, 0) => self.outage_on(service, *service.spec.machines.first()?).map(Outage::whole),
            (None, members) => {
                let mut causes = service.rotation.iter().filter_map(|(host, silent)| match silent {
                    Some(_) if !self.is_paused(*host) => Some(OutageCause::Detection),
                    Some(_) | None => self.outage_on(service, *host),
                });
                let cause = causes.next()?;
                Some(Outage { cause, percent: ((1 + causes.count()) * 100 / members) as u32 })
            }
        }
    }

    /// Why the service does not answer on this machine.
    fn outage_on(&self, service: &Service, host: HostId) -> Option<OutageCause> {
        let has_storage = || service.spec.storage.iter().all(|lun| self.may_write(host, *lun));
        Some(match (service.processes.get(&host), self.hosts[host].power) {
            _ if self.is_paused(host) && self.vm_of(host).is_some_and(|vm| self.is_hung(vm)) => {
                OutageCause::Hung
            }
            _ if self.is_paused(host) => OutageCause::Paused,
            (Some(ProcessState::Running), _) if !self.reaches_clients(service, host) => OutageCause::CutOff,
            (Some(ProcessState::Running), _) if !has_storage() => OutageCause::NoStorage,
            (Some(ProcessState::Running), _) => return None,
            (Some(ProcessState::Starting(_)), _) => OutageCause::Starting,
            (Some(ProcessState::Stopping(_)), _) => OutageCause::Stopping,
            (None, Power::Off) => OutageCause::MachineOff,
            (None, Power::Starting | Power::ShuttingDown) => OutageCause::Reboot,
            (None, Power::On) => OutageCause::Failed,
        })
    }

    pub(super) fn outage_of_role(&self, service: &Service, group: GroupId) -> Option<OutageCause> {
        if service.processes.keys().any(|host| self.outage_on(service, *host).is_none()) {
            return None;
        }
        if self.former_groups.contains_key(&group) {
            return Some(OutageCause::Offline);
        }
        let Some((role, owner)) = self.group(group).zip(self.owner_of(group)) else {
            return Some(self.outage_without_cluster(service));
        };
        let awaits_nodes = || {
            let database = self.cluster_of_group(group).and_then(|cluster| self.database_of(cluster));
            database.is_some_and(|it| !it.awaited().is_empty())
        };
        Some(match role.state {
            _ if service.steps == 0 => OutageCause::Starting,
            _ if role.wanted == Wanted::Offline => OutageCause::Offline,
            _ if service.processes.contains_key(&owner) => self.outage_on(service, owner)?,
            GroupState::Offline if awaits_nodes() => OutageCause::AwaitsNode,
            _ if role.state != GroupState::Failed && self.hosts[owner].service().is_none() => {
                OutageCause::Detection
            }
            GroupState::Online | GroupState::Moving | GroupState::Failed => OutageCause::Failed,
            GroupState::OnlinePending => OutageCause::Starting,
            GroupState::OfflinePending => OutageCause::Stopping,
            GroupState::Offline => OutageCause::NoCluster,
        })
    }

    /// No node answers, so the cause is that of the member that is closest to running.
    fn outage_without_cluster(&self, service: &Service) -> OutageCause {
        let standing = self.last_owner(service).filter(|host| self.is_paused(*host));
        if let Some(cause) = standing.and_then(|host| self.outage_on(service, host)) {
            return cause;
        }
        let causes: Vec<_> =
            self.members_of(service).into_iter().filter_map(|host| self.outage_on(service, host)).collect();
        let of_machines =
            [OutageCause::Reboot, OutageCause::MachineOff, OutageCause::Paused, OutageCause::Hung];
        let all_away = causes.iter().all(|cause| of_machines.contains(cause));
        of_machines
            .into_iter()
            .find(|cause| all_away && causes.contains(cause))
            .unwrap_or(OutageCause::NoCluster)
    }

    /// The owner of its role by the newest database that a member has.
    fn last_owner(&self, service: &Service) -> Option<HostId> {
        let members = self.members_of(service);
        let owner = self.newest_stored_database(members.iter().copied())?.groups.get(&service.group?)?.owner;
        members
            .into_iter()
            .find(|host| self.hosts[*host].membership.as_ref().is_some_and(|it| it.node == owner))
    }

    /// Network Load Balancing watches the machines, not the service: a member whose service has failed keeps
    /// its clients. Assumed: a member joins only once its service runs.
    fn update_load_balancing(&mut self, id: ServiceId, cx: &mut Cx<'_>) {
        if self.services[id].spec.machines.len() < 2 {
            return;
        }
        for host in self.services[id].spec.machines.clone() {
            let power = self.hosts[host].power;
            let beats = power == Power::On && !self.is_paused(host) && self.has_clients(host);
            let serves = self.outage_on(&self.services[id], host).is_none();
            let rotation = &mut self.service_part().services[id].rotation;
            match rotation.get(&host).copied() {
                Some(_) if power == Power::ShuttingDown => _ = rotation.remove(&host),
                known if serves || beats && known.is_some() => _ = rotation.insert(host, None),
                Some(None) => {
                    rotation.insert(host, Some(cx.now()));
                    cx.after(timing::CONVERGENCE, Due::Converge);
                }
                Some(Some(since)) if cx.now().since(since) >= timing::CONVERGENCE => {
                    rotation.remove(&host);
                    cx.emit_as_cause(Event::Service(id, ServiceEvent::Dropped(host)));
                }
                Some(Some(_)) | None => (),
            }
        }
    }
}
