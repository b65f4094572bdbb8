//! A blind session, in which the console says no more than Windows would.

use lab_cluster::VmFailure;
use lab_units::Name;
use lab_world::Refusal;
use lab_world::refusal::{GuestRefusal, UpkeepRefusal};

use super::status::reason;
use crate::cmdlet::{AnyCmdlet, Origin};
use crate::{Category, ErrorRecord};

/// The cmdlets of the lab that stand for what every administrator can do: wait, press a host's power button, ask
/// another team, and work on a ticket.
const ALLOWED: [&str; 9] = [
    "Get-LabCause",
    "Get-LabHint",
    "Get-LabTeam",
    "Get-LabTicket",
    "Send-LabRequest",
    "Set-LabDiagnosis",
    "Start-LabHost",
    "Stop-LabHost",
    "Wait-Lab",
];

/// True if a blind session has this cmdlet.
pub(crate) fn offers(cmdlet: &AnyCmdlet) -> bool {
    cmdlet.origin != Origin::Lab || ALLOWED.contains(&cmdlet.name)
}

/// The same by name. It is true for anything that is no cmdlet.
pub fn is_offered_blind(name: &str) -> bool {
    lab_script::cmdlet::find(crate::cmdlet::all(), name).is_none_or(offers)
}

pub(crate) fn refusal_of(name: &str) -> ErrorRecord {
    let message = format!("{name} is not available, because this session shows only what Windows shows.");
    ErrorRecord::mistake(Category::InvalidOperation, "BlindSession", message)
}

/// Windows cannot tell a computer that is off from one that is cut off.
pub(crate) fn no_answer(host: &Name) -> String {
    format!("Connecting to remote server {host} failed. WinRM cannot complete the operation.")
}

/// What Windows says instead of a refusal that names a cause which Windows cannot know.
pub(crate) fn message_of(refusal: &Refusal) -> Option<String> {
    let failed = |vm, failure| format!("The operation on '{vm}' failed. {}", reason(failure));
    Some(match refusal {
        Refusal::HostNotRunning(host) => no_answer(host),
        Refusal::Upkeep(UpkeepRefusal::NameOffline(cluster)) => {
            format!("Check the spelling of the cluster name {cluster}. The RPC server is unavailable.")
        }
        Refusal::Upkeep(UpkeepRefusal::VmStuck(vm)) | Refusal::Guest(GuestRefusal::GuestHangs(vm)) => {
            failed(vm, VmFailure::TimedOut)
        }
        Refusal::Upkeep(UpkeepRefusal::VmLocked(vm)) => failed(vm, VmFailure::Locked),
        Refusal::Upkeep(UpkeepRefusal::DiskAccessDenied(vm)) => failed(vm, VmFailure::DiskAccessDenied),
        Refusal::Upkeep(UpkeepRefusal::NoLogonRight(_)) => reason(VmFailure::NoLogonRight),
        Refusal::Upkeep(UpkeepRefusal::ClockSkew(_)) => reason(VmFailure::ClockSkew),
        _ => return None,
    })
}
