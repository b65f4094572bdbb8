//! Causes of the events of upkeep.

use lab_cluster::{ClusterEvent, VmFailure};
use lab_kernel::SimDuration;
use lab_units::{LunId, VmId};
use lab_world::Event;
use lab_world::fault::{self, FaultTarget};
use lab_world::upkeep::{NameState, Obstacle, Stage, TrustChange, UpkeepEvent, VmChange};

use super::main_cause::{Lookback, MaybeRecord};

impl<'a> Lookback<'a> {
    pub(super) fn of_upkeep(&self, event: &UpkeepEvent) -> MaybeRecord<'a> {
        match event {
            UpkeepEvent::VolumeFull(lun, vm) => self.of_growth(self.heaviest_writer(*lun).unwrap_or(*vm)),
            UpkeepEvent::Unhealthy(vm, _, failure) => self.of_obstacle(Some(*vm), *failure),
            UpkeepEvent::Name(_, NameState::Failed(failure)) => self.of_obstacle(None, *failure),
            UpkeepEvent::NoDirectory(_) => self.of_obstacle(None, VmFailure::NoDirectory),
            UpkeepEvent::UpdateBlocked(host, Obstacle::Down | Obstacle::NotBack(_)) => self.newest(&|event| {
                matches!(event, Event::PowerCut(its) | Event::ServiceStopped { host: its, .. } if its == host)
            }),
            UpkeepEvent::Updating(host, Stage::Waiting) | UpkeepEvent::UpdateBlocked(host, Obstacle::NotDrained(_)) => {
                self.newest(&|event| match event {
                    Event::Cluster { note: ClusterEvent::NodeDrain { node, .. }, .. } => self.is_host(*host, *node),
                    Event::PowerCut(its) | Event::Upkeep(UpkeepEvent::Updating(its, _)) => its == host,
                    _ => false,
                })
            }
            _ => None,
        }
    }

    /// Of the VMs that this volume has paused up to this instant, the one with the highest disk load. The others may
    /// only be its neighbours.
    fn heaviest_writer(&self, lun: LunId) -> Option<VmId> {
        let at_once =
            self.log.iter_from(self.record.id.0 as usize).take_while(|it| it.time == self.record.time);
        let (mut paused, mut seen, mut heaviest) = (Vec::new(), Vec::new(), (0, None));
        for record in at_once.chain(self.before()) {
            match record.event {
                Event::Upkeep(UpkeepEvent::VolumeFull(its, vm)) if its == lun => paused.push(vm),
                Event::DiskLoadSet { vm, rate } if record.id < self.record.id && !seen.contains(&vm) => {
                    seen.push(vm);
                    if paused.contains(&vm) && rate.0 > heaviest.0 {
                        heaviest = (rate.0, Some(vm));
                    }
                }
                _ => (),
            }
        }
        heaviest.1
    }

    fn of_growth(&self, vm: VmId) -> MaybeRecord<'a> {
        self.newest(&|event| match event {
            Event::DiskLoadSet { vm: id, .. }
            | Event::Upkeep(UpkeepEvent::Vm(id, VmChange::Checkpoint(_))) => *id == vm,
            Event::FaultInjected(fault) => fault.name == fault::BACKUP && fault.target == FaultTarget::Vm(vm),
            _ => false,
        })
    }

    pub(super) fn boot_time(&self, vm: VmId) -> SimDuration {
        let set = self.before().find_map(|record| match record.event {
            Event::Upkeep(UpkeepEvent::Vm(id, VmChange::Boot(time))) if id == vm => Some(time),
            _ => None,
        });
        set.unwrap_or(self.world.rates.guest_boot)
    }

    /// The earlier event that has caused this kind of failure.
    pub(super) fn of_obstacle(&self, vm: Option<VmId>, failure: VmFailure) -> MaybeRecord<'a> {
        let name = match failure {
            VmFailure::Stuck | VmFailure::TimedOut => fault::VM_STUCK,
            VmFailure::Locked => fault::BACKUP,
            VmFailure::NameAccount => fault::NAME_DELETED,
            VmFailure::Dns => fault::DNS_DENIED,
            VmFailure::NoDirectory => fault::DIRECTORY_DOWN,
            VmFailure::NoLogonRight => fault::LOGON_RIGHT_REMOVED,
            VmFailure::DiskAccessDenied => fault::DISK_ACCESS_DENIED,
            VmFailure::DuplicateAddress => fault::DUPLICATE_ADDRESS,
            _ => "",
        };
        self.newest(&|event| match (event, failure) {
            (Event::FaultInjected(fault), _) => {
                fault.name == name
                    && (matches!(fault.target, FaultTarget::Cluster(_) | FaultTarget::Host(_))
                        || vm.map(FaultTarget::Vm) == Some(fault.target))
            }
            (Event::Upkeep(UpkeepEvent::Trust(_, TrustChange::Clock(seconds))), VmFailure::ClockSkew) => {
                *seconds != 0
            }
            (Event::Upkeep(UpkeepEvent::Memory(id, _)), VmFailure::NoMemory)
            | (Event::Upkeep(UpkeepEvent::Vm(id, VmChange::Startup(_))), VmFailure::TimedOut) => {
                vm == Some(*id)
            }
            (Event::DvdSet { vm: id, attached: true }, VmFailure::LocalMedia) => vm == Some(*id),
            (Event::VmStopped { vm, .. }, VmFailure::NoDirectory) => self.world.controllers.contains(vm),
            _ => false,
        })
    }
}
