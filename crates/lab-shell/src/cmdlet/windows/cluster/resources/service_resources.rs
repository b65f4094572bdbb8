//! The resources of a role with a service: its disk and addresses, the name that needs an address, and the service
//! that needs the name and the disk. Only one of them fails (facts: roles §1; directory §1).

use lab_cluster::{Group, VmFailure};
use lab_world::service::ServiceKind;

use super::resource::state_word;
use crate::cmdlet::prelude::*;

/// A resource of such a role.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum ServicePart {
    Disk,
    Address,
    Name,
    Service,
}

pub(crate) const NAME_PREFIX: &str = "Network Name ";

/// The name of the resource behind a role's name. In Windows it has the role's own name, which in the lab stands for
/// the service.
pub(super) fn name_resource(world: &World, group: GroupId) -> String {
    format!("{NAME_PREFIX}{}", world.group_name(group))
}

/// The name of a Scale-Out File Server has the addresses of all nodes, and none of its own.
pub(super) fn name_type(world: &World, group: GroupId) -> &'static str {
    let is_scale_out = world.service_of(group).is_some_and(|(_, it)| it.spec.kind == ServiceKind::ScaleOut);
    if is_scale_out { "Distributed Network Name" } else { "Network Name" }
}

/// The state of one resource. In a failed role, whatever depends on the failed resource is offline.
pub(super) fn part_state(world: &World, id: GroupId, group: &Group, part: ServicePart) -> &'static str {
    if group.state != GroupState::Failed {
        return state_word(group.state);
    }
    match (failed_part(world, id, group), part) {
        (failed, part) if failed == part => "Failed",
        // The lab's nodes give up the disk of a failed role at once.
        (_, ServicePart::Service | ServicePart::Disk) | (ServicePart::Address, ServicePart::Name) => {
            "Offline"
        }
        (_, ServicePart::Address | ServicePart::Name) => "Online",
    }
}

fn failed_part(world: &World, id: GroupId, group: &Group) -> ServicePart {
    match world.service_of(id).and_then(|(_, service)| service.failure) {
        Some(VmFailure::NoStorage) if group.kind.luns().next().is_some() => ServicePart::Disk,
        Some(VmFailure::Dns | VmFailure::NoDirectory) => ServicePart::Name,
        Some(VmFailure::NoClients) => ServicePart::Address,
        Some(_) | None => ServicePart::Service,
    }
}

/// Saved scripts and lessons mean the service by the name of its role, so the lab cannot follow Windows here.
pub(crate) const ROLE_NAME: Difference = Difference::new(
    &["Name"],
    "On Windows, the Network Name resource of a role has the role's own name.",
    "Its DnsName parameter has the same value as on Windows.",
)
.when(|_, resource, name| crate::types::text(resource, name).starts_with(NAME_PREFIX));
