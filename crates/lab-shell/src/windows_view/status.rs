//! The status codes and sentences with which Windows reports a failure (facts: events §8).

use std::fmt;

use lab_cluster::VmFailure;

/// A Win32 error code with its text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Status {
    pub(crate) code: u32,
    pub(crate) text: &'static str,
}

const fn status(code: u32, text: &'static str) -> Status {
    Status { code, text }
}

pub(crate) const ACCESS_DENIED: Status = status(5, "Access is denied.");
pub(crate) const NO_NETWORK_PATH: Status = status(53, "The network path was not found.");
pub(crate) const LOGON_FAILED: Status = status(1_326, "The user name or password is incorrect.");

/// As Hyper-V writes it, with the code as an HRESULT.
impl fmt::Display for Status {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} (0x8007{:04X})", self.text, self.code)
    }
}

/// `None` if Windows gives no code, or the lab does not know it.
pub(crate) const fn status_of(failure: VmFailure) -> Option<Status> {
    Some(match failure {
        VmFailure::NoStorage => status(3, "The system cannot find the path specified."),
        VmFailure::DiskAccessDenied => ACCESS_DENIED,
        VmFailure::NoMicrosoftClient => NO_NETWORK_PATH,
        VmFailure::Cancelled => status(1_223, "The operation was canceled by the user."),
        VmFailure::NoDirectory => {
            status(1_311, "There are currently no logon servers available to service the logon request.")
        }
        VmFailure::NameAccount => LOGON_FAILED,
        VmFailure::NoLogonRight => status(
            1_385,
            "Logon failure: the user has not been granted the requested logon type at this computer.",
        ),
        VmFailure::ClockSkew => {
            status(1_398, "There is a time and/or date difference between the client and server.")
        }
        VmFailure::NoMemory => {
            status(1_450, "Insufficient system resources exist to complete the requested service.")
        }
        VmFailure::TimedOut | VmFailure::Stuck | VmFailure::Deadlock | VmFailure::NotConverging => {
            status(1_460, "This operation returned because the timeout period expired.")
        }
        VmFailure::NoNetwork => status(5_035, "A cluster network is not available for this operation."),
        VmFailure::DuplicateAddress => status(5_057, "The cluster IP address is already in use."),
        VmFailure::Locked => status(
            5_960,
            "The requested operation can not be completed because a resource has locked status.",
        ),
        VmFailure::Dns => status(9_005, "DNS operation refused."),
        VmFailure::PeerLost | VmFailure::SourceLost => {
            status(10_054, "An existing connection was forcibly closed by the remote host.")
        }
        VmFailure::PortBlocked => status(
            10_060,
            "A connection attempt failed because the connected party did not properly respond after a period of time.",
        ),
        _ => return None,
    })
}

/// What Windows says about a failed start or move. It names a cause only if Windows can tell it.
pub(crate) fn reason(failure: VmFailure) -> String {
    if let Some(status) = status_of(failure) {
        return status.to_string();
    }
    match failure {
        VmFailure::NoSwitch => "Could not find the Ethernet switch of the virtual machine.",
        VmFailure::Processor => {
            "The virtual machine is using processor-specific features not supported on the physical computer."
        }
        VmFailure::TooManyProcessors => {
            "The virtual machine has more virtual processors than the physical computer has logical processors."
        }
        VmFailure::Version => "The configuration version of the virtual machine is not supported.",
        VmFailure::LocalMedia => "A virtual disk support provider for the specified file was not found. (0xC03A0014)",
        VmFailure::ProtectedNetwork => "A network that the virtual machine requires is disconnected.",
        VmFailure::NoSanPort | VmFailure::AddressSet => "The Fibre Channel port failed to finish reserving resources.",
        VmFailure::Registration | VmFailure::DriveLetter => "The virtual machine could not be registered.",
        VmFailure::NoPossibleOwner => "None of the possible owners of the role is available. (0x000013DA)",
        VmFailure::SourceLeft | VmFailure::DestinationLeft => "A cluster node is not available for this operation.",
        VmFailure::NotRunning => "The group or resource is not in the correct state to perform the requested operation.",
        VmFailure::Workgroup => "Failed to authenticate the connection at the source host.",
        _ => "The cluster resource failed.",
    }
    .to_owned()
}

/// The ID of the message with which `Compare-VM` reports it.
pub(crate) const fn incompatibility_id(failure: VmFailure) -> Option<u32> {
    match failure {
        VmFailure::NoSwitch => Some(33_012),
        VmFailure::Processor => Some(21_026),
        VmFailure::NoStorage => Some(40_010),
        VmFailure::TooManyProcessors => Some(14_420),
        _ => None,
    }
}
