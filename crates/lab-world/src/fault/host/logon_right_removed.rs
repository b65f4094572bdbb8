//! A group policy takes the right to log on as a service away from the VMs of a host (facts: changes §4).

use lab_kernel::{SimDuration, SimTime};
use lab_units::HostId;

use crate::command::Feature;
use crate::due::Due;
use crate::fault::{FaultTarget, FaultTargetKind, Kind, nothing_to_do};
use crate::refusal::Refusal;
use crate::upkeep::{TrustChange, UpkeepEvent, log};
use crate::world::{Cx, World};

/// Windows applies its policies again at this interval.
const POLICY_INTERVAL: SimDuration = SimDuration::from_secs(90 * 60);

pub(crate) const KIND: Kind = Kind {
    name: "LogonRightRemoved",
    title: "Take the logon right from its VMs",
    happened: "A group policy took the logon right from the VMs of {it}.",
    about: "VMs that run on the host keep running, but none can start there or move there.",
    strikes: FaultTargetKind::Host,
    momentary: false,
    admit,
    inject: nothing_to_do,
    clear,
};

fn admit(world: &World, target: FaultTarget) -> Result<(), Refusal> {
    let FaultTarget::Host(host) = target else { return Err(Refusal::Gone) };
    world.admit_has_feature(host, Feature::HyperV).map(drop)
}

fn clear(world: &mut World, target: FaultTarget, _: &mut Cx<'_>) {
    if let FaultTarget::Host(host) = target {
        world.fault_part().restored_rights.remove(&host);
    }
}

impl World {
    pub(crate) fn lacks_logon_right(&self, host: HostId) -> bool {
        self.has_fault(KIND.name, FaultTarget::Host(host)) && !self.restored_rights.contains_key(&host)
    }

    /// The VMs get their right back until the wrong policy is applied again.
    pub(crate) fn restore_logon_right(&mut self, host: HostId, cx: &mut Cx<'_>) {
        if self.has_fault(KIND.name, FaultTarget::Host(host)) {
            self.fault_part().restored_rights.insert(host, cx.now());
            cx.after(POLICY_INTERVAL, Due::Policy { host, since: cx.now() });
        }
    }

    pub(crate) fn on_policy(&mut self, host: HostId, since: SimTime, cx: &mut Cx<'_>) {
        if self.restored_rights.get(&host) == Some(&since) {
            self.fault_part().restored_rights.remove(&host);
            log(UpkeepEvent::Trust(host, TrustChange::UpdatePolicies), cx);
        }
    }
}
