//! Cmdlets that Windows does not have: they build hardware, pull plugs, and let time pass.

mod add_labdrive;
mod add_labhba;
mod add_labnic;
mod clear_labfault;
mod cloud_instance;
mod cloud_lists;
mod cloud_setup;
mod common;
mod compare_labservice;
mod connect_labarray;
mod connect_labguestdisk;
mod disable_labnetwork;
mod disable_labnic;
mod enable_labnetwork;
mod enable_labnic;
mod export_labscenario;
mod find_labweakpoint;
mod get_labarray;
mod get_labavailability;
mod get_labbranch;
mod get_labclient;
mod get_labclustertruth;
mod get_labdrive;
mod get_labevent;
mod get_labfault;
mod get_labguestdisk;
mod get_labhost;
mod get_lablink;
mod get_lablun;
mod get_labmigration;
mod get_labnetwork;
mod get_labpath;
mod get_labplacement;
mod get_labquorummatrix;
mod get_labroletruth;
mod get_labservice;
mod get_labvmdiskload;
mod get_labzone;
mod grant_lablun;
mod import_labscenario;
mod install_labguest;
mod install_labhotfix;
mod invoke_labfault;
pub(crate) mod invoke_labscsi;
pub(crate) mod new_labarray;
mod new_labbranch;
mod new_labfabric;
pub(crate) mod new_labhost;
mod new_labiscsitarget;
mod new_lablun;
mod new_labnetwork;
mod new_labrole;
mod new_labservice;
mod new_labwitnessshare;
mod new_labzone;
mod redo_lab;
mod remove_labarray;
mod remove_labhost;
mod remove_labiscsitarget;
mod remove_lablun;
mod remove_labnetwork;
mod remove_labnic;
mod remove_labzone;
mod rename_labbranch;
mod resize_lablun;
mod revoke_lablun;
mod set_labarray;
mod set_labdomain;
pub(crate) mod set_labhost;
mod set_labiscsitarget;
mod set_lablun;
mod set_labmigrationnetwork;
pub(crate) mod set_labmigrationpolicy;
mod set_labnetwork;
mod set_labnic;
mod set_labtime;
mod set_labvm;
mod set_labvmdiskload;
pub(crate) mod set_labvmworkload;
mod show_labwhy;
mod start_labhost;
mod stop_labhost;
mod stop_labmigration;
mod switch_labbranch;
mod switch_port;
mod test_labinvariant;
mod traffic;
mod undo_lab;
mod update_labclusterdisk;
mod update_labhost;
mod use_labpreset;
mod wait_lab;

use lab_kernel::{SimDuration, SimTime};
use lab_session::BranchError;
use lab_world::Command;
use lab_world::event::Level;

use super::{Cmdlet, Invocation};
use crate::error::{Category, ErrorRecord};
use crate::find;
use crate::value::{Object, TimeSpan};

pub(super) const ALL: &[&Cmdlet] = &[
    &add_labdrive::CMDLET,
    &add_labhba::CMDLET,
    &add_labnic::CMDLET,
    &clear_labfault::CMDLET,
    &cloud_instance::MOVE,
    &cloud_instance::NEW,
    &cloud_instance::REMOVE,
    &cloud_instance::START,
    &cloud_instance::STOP,
    &cloud_instance::VOLUME,
    &cloud_lists::CLOUD,
    &cloud_lists::COMPARE,
    &cloud_lists::HOSTS,
    &cloud_lists::INSTANCES,
    &cloud_lists::LOG,
    &cloud_lists::SETTINGS,
    &cloud_setup::ADD_HOST,
    &cloud_setup::AGENT,
    &cloud_setup::CLUSTER,
    &cloud_setup::HANG,
    &cloud_setup::INSTALL,
    &cloud_setup::OFFERING,
    &cloud_setup::POD,
    &cloud_setup::PRIMARY,
    &cloud_setup::REMOVE_HOST,
    &cloud_setup::RUN,
    &cloud_setup::SECONDARY,
    &cloud_setup::SETTING,
    &cloud_setup::ZONE,
    &compare_labservice::CMDLET,
    &connect_labarray::CMDLET,
    &connect_labguestdisk::CMDLET,
    &disable_labnetwork::CMDLET,
    &disable_labnic::CMDLET,
    &enable_labnetwork::CMDLET,
    &enable_labnic::CMDLET,
    &export_labscenario::CMDLET,
    &find_labweakpoint::CMDLET,
    &get_labarray::CMDLET,
    &get_labavailability::CMDLET,
    &get_labbranch::CMDLET,
    &get_labclient::CMDLET,
    &get_labclustertruth::CMDLET,
    &get_labdrive::CMDLET,
    &get_labevent::CMDLET,
    &get_labfault::CMDLET,
    &get_labguestdisk::CMDLET,
    &get_labhost::CMDLET,
    &get_lablink::CMDLET,
    &get_lablun::CMDLET,
    &get_labmigration::CMDLET,
    &get_labnetwork::CMDLET,
    &get_labpath::CMDLET,
    &get_labplacement::CMDLET,
    &get_labquorummatrix::CMDLET,
    &get_labroletruth::CMDLET,
    &get_labservice::CMDLET,
    &get_labvmdiskload::CMDLET,
    &get_labzone::CMDLET,
    &grant_lablun::CMDLET,
    &import_labscenario::CMDLET,
    &install_labguest::CMDLET,
    &install_labhotfix::CMDLET,
    &invoke_labfault::CMDLET,
    &invoke_labscsi::CMDLET,
    &new_labarray::CMDLET,
    &new_labbranch::CMDLET,
    &new_labfabric::CMDLET,
    &new_labhost::CMDLET,
    &new_labiscsitarget::CMDLET,
    &new_lablun::CMDLET,
    &new_labnetwork::CMDLET,
    &new_labrole::CMDLET,
    &new_labservice::CMDLET,
    &new_labwitnessshare::CMDLET,
    &new_labzone::CMDLET,
    &redo_lab::CMDLET,
    &remove_labarray::CMDLET,
    &remove_labhost::CMDLET,
    &remove_labiscsitarget::CMDLET,
    &remove_lablun::CMDLET,
    &remove_labnetwork::CMDLET,
    &remove_labnic::CMDLET,
    &remove_labzone::CMDLET,
    &rename_labbranch::CMDLET,
    &resize_lablun::CMDLET,
    &revoke_lablun::CMDLET,
    &set_labarray::CMDLET,
    &set_labdomain::CMDLET,
    &set_labhost::CMDLET,
    &set_labiscsitarget::CMDLET,
    &set_lablun::CMDLET,
    &set_labmigrationnetwork::CMDLET,
    &set_labmigrationpolicy::CMDLET,
    &set_labnetwork::CMDLET,
    &set_labnic::CMDLET,
    &set_labtime::CMDLET,
    &set_labvm::CMDLET,
    &set_labvmdiskload::CMDLET,
    &set_labvmworkload::CMDLET,
    &show_labwhy::CMDLET,
    &start_labhost::CMDLET,
    &stop_labhost::CMDLET,
    &stop_labmigration::CMDLET,
    &switch_port::GET,
    &switch_port::SET,
    &traffic::GET,
    &traffic::START,
    &traffic::STOP,
    &switch_labbranch::CMDLET,
    &test_labinvariant::CMDLET,
    &undo_lab::CMDLET,
    &update_labclusterdisk::CMDLET,
    &update_labhost::CMDLET,
    &use_labpreset::CMDLET,
    &wait_lab::CMDLET,
];

pub use find_labweakpoint::row as weak_point;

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

fn command_object(time: SimTime, line: String) -> Object {
    Object::new("LabCommand").with("Time", time_of(time)).with("Command", line)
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
