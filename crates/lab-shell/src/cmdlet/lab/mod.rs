//! Cmdlets that Windows does not have: they build hardware, pull plugs, and let time pass.

mod analysis;
pub(crate) mod array;
mod cloud;
mod cluster;
mod common;
pub(crate) mod disk_access;
mod drive;
mod event;
mod fabric;
mod fault;
mod history;
pub(crate) mod host;
mod iscsi_target;
mod lun;
pub(crate) mod migration;
mod network;
mod nic;
mod on_call;
mod preset;
mod rate;
mod scenario;
mod service;
mod site;
mod switch_port;
mod time;
mod traffic;
pub(crate) mod vm;
mod windows;

use lab_kernel::SimTime;
use lab_session::BranchError;
use lab_world::event::Level;

use crate::cmdlet::prelude::*;
use crate::value::TimeSpan;
pub use analysis::row as weak_point;

pub(super) const ALL: &[&Cmdlet] = &[
    &drive::ADD,
    &nic::ADD_HBA,
    &nic::ADD_NIC,
    &fault::CLEAR,
    &site::ADD_MEMBER,
    &site::GET,
    &site::GET_LINK,
    &site::GET_RECOVERY,
    &site::NEW,
    &site::REMOVE_MEMBER,
    &site::SET_LINK,
    &cloud::instance::MOVE,
    &cloud::instance::NEW,
    &cloud::instance::REMOVE,
    &cloud::instance::START,
    &cloud::instance::STOP,
    &cloud::instance::VOLUME,
    &cloud::lists::CLOUD,
    &cloud::lists::COMPARE,
    &cloud::lists::HOSTS,
    &cloud::lists::INSTANCES,
    &cloud::lists::LOG,
    &cloud::lists::SETTINGS,
    &cloud::setup::ADD_HOST,
    &cloud::setup::AGENT,
    &cloud::setup::CLUSTER,
    &cloud::setup::HANG,
    &cloud::setup::INSTALL,
    &cloud::setup::OFFERING,
    &cloud::setup::POD,
    &cloud::setup::PRIMARY,
    &cloud::setup::REMOVE_HOST,
    &cloud::setup::RUN,
    &cloud::setup::SECONDARY,
    &cloud::setup::SETTING,
    &cloud::setup::ZONE,
    &service::COMPARE,
    &array::CONNECT,
    &vm::CONNECT_GUEST_DISK,
    &network::DISABLE,
    &nic::DISABLE,
    &network::ENABLE,
    &nic::ENABLE,
    &scenario::EXPORT,
    &analysis::FIND_WEAK_POINT,
    &array::GET,
    &analysis::GET_AVAILABILITY,
    &history::GET_BRANCH,
    &migration::GET_CLIENT,
    &cluster::GET_CLUSTER_TRUTH,
    &drive::GET,
    &event::GET_EVENT,
    &fault::GET,
    &vm::GET_GUEST_DISK,
    &host::GET,
    &scenario::GET_LINK,
    &lun::GET,
    &migration::GET_MIGRATION,
    &network::GET,
    &disk_access::GET_PATH,
    &cluster::GET_PLACEMENT,
    &cluster::GET_QUORUM_MATRIX,
    &rate::GET,
    &cluster::GET_ROLE_TRUTH,
    &service::GET,
    &vm::GET_VM_DISK_LOAD,
    &fabric::GET_ZONE,
    &lun::GRANT,
    &scenario::IMPORT,
    &windows::INSTALL_GUEST,
    &windows::INSTALL_HOTFIX,
    &fault::INVOKE,
    &disk_access::INVOKE_SCSI,
    &array::NEW_ARRAY,
    &history::NEW_BRANCH,
    &fabric::NEW_FABRIC,
    &host::NEW,
    &iscsi_target::NEW,
    &lun::NEW,
    &network::NEW,
    &service::NEW_ROLE,
    &service::NEW_SERVICE,
    &array::NEW_WITNESS_SHARE,
    &fabric::NEW_ZONE,
    &history::REDO,
    &array::REMOVE,
    &host::REMOVE,
    &iscsi_target::REMOVE,
    &lun::REMOVE,
    &network::REMOVE,
    &nic::REMOVE,
    &fabric::REMOVE_ZONE,
    &history::RENAME_BRANCH,
    &lun::RESIZE,
    &lun::REVOKE,
    &array::SET,
    &windows::SET_DOMAIN,
    &host::SET,
    &iscsi_target::SET,
    &lun::SET,
    &migration::SET_MIGRATION_NETWORK,
    &migration::SET_MIGRATION_POLICY,
    &network::SET,
    &nic::SET,
    &rate::SET,
    &time::SET_TIME,
    &vm::SET_VM,
    &vm::SET_VM_DISK_LOAD,
    &vm::SET_VM_WORKLOAD,
    &event::SHOW_WHY,
    &host::START,
    &host::STOP,
    &migration::STOP_MIGRATION,
    &switch_port::GET,
    &switch_port::SET,
    &traffic::GET,
    &traffic::START,
    &traffic::STOP,
    &history::SWITCH_BRANCH,
    &analysis::TEST_INVARIANT,
    &history::UNDO,
    &disk_access::UPDATE_CLUSTER_DISK,
    &windows::UPDATE_HOST,
    &on_call::GET_CAUSE,
    &on_call::GET_HINT,
    &on_call::GET_TEAM,
    &on_call::GET_TICKET,
    &on_call::SEND_REQUEST,
    &on_call::SET_DIAGNOSIS,
    &preset::CMDLET,
    &time::WAIT_LAB,
];

fn flag_or_true(run: &Invocation<'_>, param: &str) -> bool {
    run.value(param).is_none() || run.flag(param)
}

/// Simulated time from the console's span; `None` for a negative one.
fn span(given: TimeSpan) -> Option<SimDuration> {
    u64::try_from(given.nanos()).ok().map(SimDuration::from_nanos)
}

/// A moment as the span from the start of the run.
fn time_of(time: SimTime) -> TimeSpan {
    TimeSpan::from_nanos(i64::try_from(time.as_nanos()).unwrap_or(i64::MAX))
}

fn seconds(span: SimDuration) -> f64 {
    TimeSpan::from_nanos(i64::try_from(span.as_nanos()).unwrap_or(i64::MAX)).seconds()
}

pub(super) const fn level_word(level: Level) -> &'static str {
    match level {
        Level::Information => "Information",
        Level::Warning => "Warning",
        Level::Error => "Error",
        Level::Critical => "Critical",
    }
}

const COMMAND_VIEW: View = plain("LabCommand", "a command");

fn command_object(time: SimTime, line: String) -> Object {
    Object::of(&COMMAND_VIEW).with("Time", time_of(time)).with("Command", line)
}

fn branch_error(error: BranchError) -> ErrorRecord {
    let (category, id) = match error {
        BranchError::Unknown(_) => (Category::ObjectNotFound, "NoSuchBranch"),
        BranchError::Taken(_) => (Category::InvalidOperation, "BranchNameTaken"),
    };
    ErrorRecord::refusal(category, id, error.to_string())
}

/// Enables or disables the named adapters of the named hosts.
fn set_nics_enabled(run: &mut Invocation<'_>, enabled: bool) -> Result<(), ErrorRecord> {
    for host in find::hosts(run.world(), &run.texts("Host"))? {
        for name in run.texts("Name") {
            let nic = find::nic(run.world(), host, &name)?;
            let command = if run.flag("InWindows") {
                Command::SetNicAdminStatus { nic, enabled }
            } else {
                Command::SetNicEnabled { nic, enabled }
            };
            run.carry_out(&name, command)?;
        }
    }
    Ok(())
}

/// Seconds to the millisecond, for a table.
fn rounded_seconds(span: SimDuration) -> f64 {
    SimDuration::from_millis(span.as_millis()).as_secs_f64()
}
