//! What most cmdlets need, for one import.

pub(crate) use lab_cluster::GroupState;
pub(crate) use lab_cluster::settings::table;
pub(crate) use lab_kernel::SimDuration;
pub(crate) use lab_script::bind::signature::{Empty, Kind, Param, Pipe};
pub(crate) use lab_script::cmdlet::{Confirms, Example, Input, Trait};
pub(crate) use lab_script::format::view::{Difference, View, plain, same, table};
pub(crate) use lab_script::value::{Object, Value, same_name};
pub(crate) use lab_script::{Category, ErrorRecord};
pub(crate) use lab_session::Session;
pub(crate) use lab_units::{GroupId, HostId, LunId, Name, NetworkId, NicId, NodeId, VmId};
pub(crate) use lab_world::command::Feature;
pub(crate) use lab_world::upkeep::Upkeep;
pub(crate) use lab_world::upkeep::edit::{HostEdit, VmEdit};
pub(crate) use lab_world::{Command, Refusal, World};

pub(crate) use crate::cmdlet::invocation::Invocation;
pub(crate) use crate::cmdlet::windows::common::{
    CIM, FORCE, VM_HOST, WAIT, check_reachable, host_name, is_like, on_each_host, select_by_name,
    submit_if_changed, submit_upkeep,
};
pub(crate) use crate::cmdlet::{Cmdlet, LAB_CMDLET, Need, PROGRAM, Run, WINDOWS_CMDLET};
pub(crate) use crate::error::error_of;
pub(crate) use crate::find;
pub(crate) use crate::lab::Names;
pub(crate) use crate::types::size;
