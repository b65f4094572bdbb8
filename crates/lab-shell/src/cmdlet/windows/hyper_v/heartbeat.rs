//! What Hyper-V hears from a guest, in the words of each cmdlet and of WMI (facts: hyper-v §4).

use lab_view::vm::{VmState, vm_state};

use crate::cmdlet::prelude::*;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Heartbeat {
    Ok,
    NoContact,
    Lost,
    Paused,
    Disabled,
}

impl Heartbeat {
    /// `None` for a VM that is off or saved.
    pub(crate) fn of(world: &World, vm: VmId) -> Option<Self> {
        Self::of_guest(world, vm).map(|it| if world.has_heartbeat_service(vm) { it } else { Self::Disabled })
    }

    /// What any integration service that is enabled would report.
    pub(super) fn of_guest(world: &World, vm: VmId) -> Option<Self> {
        Some(match vm_state(world, vm) {
            VmState::Off | VmState::Saved | VmState::Failed => return None,
            VmState::Starting => Self::NoContact,
            VmState::Critical | VmState::Saving => Self::Paused,
            _ if world.is_hung(vm) => Self::Lost,
            _ => Self::Ok,
        })
    }

    /// As the property of a VM.
    pub(crate) const fn word(self) -> &'static str {
        match self {
            Self::Ok => "OkApplicationsHealthy",
            Self::NoContact => "NoContact",
            Self::Lost => "LostCommunication",
            Self::Paused => "Paused",
            Self::Disabled => "Disabled",
        }
    }

    /// The status of an integration service, and its description. A paused guest reads as no contact.
    pub(crate) const fn status(self) -> (&'static str, &'static str) {
        match self {
            Self::Ok => ("Ok", "OK"),
            Self::NoContact | Self::Paused | Self::Disabled => ("NoContact", "No Contact"),
            Self::Lost => ("LostCommunication", "Lost Communication"),
        }
    }

    pub(crate) const fn number(self) -> u32 {
        match self {
            Self::Ok => 2,
            Self::NoContact | Self::Disabled => 12,
            Self::Lost => 13,
            Self::Paused => 15,
        }
    }
}
