//! The objects that an event may have changed, so that invariants need to check only those.

use lab_units::{HostId, LunId, MigrationId, VmId};

/// What to check after an event. [`Touched::by`] stands beside the events.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Touched {
    /// A host's machines or memory.
    pub host: Option<HostId>,
    /// The view or the database of a host's cluster service.
    pub view: Option<HostId>,
    /// A virtual machine.
    pub vm: Option<VmId>,
    /// A LUN.
    pub lun: Option<LunId>,
    /// A migration that has ended.
    pub migration: Option<MigrationId>,
    /// The management server has done or learned something.
    pub cloud: bool,
    /// A replication has changed its state.
    pub replication: bool,
}
