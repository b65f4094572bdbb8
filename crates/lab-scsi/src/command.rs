//! The commands of a logical unit, and its replies.

use lab_units::scsi::{PrKey, ReservationType, ScsiStatus};

/// An I_T nexus: one initiator port (for iSCSI, name and ISID) at one target port. A registration belongs to a nexus.
/// The World maps it to a host and a path.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Nexus {
    pub initiator: u32,
    pub target_port: u32,
}

/// The scope and type codes of a command. Any code can be sent, even an undefined one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ScopeAndType {
    /// 0 is the logical unit, the only scope SPC-4 still defines.
    pub scope: u8,
    pub kind: u8,
}

impl ScopeAndType {
    /// The type, if type and scope are both defined.
    pub(crate) fn defined(self) -> Option<ReservationType> {
        ReservationType::from_code(self.kind).filter(|_| self.scope == 0)
    }
}

impl From<ReservationType> for ScopeAndType {
    fn from(kind: ReservationType) -> Self {
        Self { scope: 0, kind: kind.code() }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Command {
    /// PERSISTENT RESERVE OUT.
    Out {
        /// The reservation key that the sender claims to have registered, or 0 for none.
        key: PrKey,
        action: PrOut,
    },
    ReadKeys,
    ReadReservation,
    ReadFullStatus,
    /// Any READ of the medium.
    Read,
    /// Any WRITE to the medium.
    Write,
    TestUnitReady,
    Inquiry,
    /// LOGICAL UNIT RESET, a task management function.
    Reset,
}

/// The service actions of PERSISTENT RESERVE OUT.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PrOut {
    /// REGISTER: registers, changes the key, or unregisters (service key 0).
    Register {
        service_key: PrKey,
        /// Asks that registrations survive a power loss (APTPL). The latest request applies to all.
        persist: bool,
    },
    /// REGISTER AND IGNORE EXISTING KEY: like REGISTER, without checking the reservation key.
    RegisterAndIgnore {
        service_key: PrKey,
        /// As in REGISTER.
        persist: bool,
    },
    Reserve(ScopeAndType),
    Release(ScopeAndType),
    /// CLEAR: removes the reservation and every registration.
    Clear,
    /// PREEMPT: removes registrations, and may take over the reservation.
    Preempt {
        /// The key of the victims.
        service_key: PrKey,
        /// The reservation to make, if one is taken over.
        wanted: ScopeAndType,
    },
    /// PREEMPT AND ABORT: the same, and the victims' tasks are aborted.
    PreemptAndAbort {
        /// The key of the victims.
        service_key: PrKey,
        /// The reservation to make, if one is taken over.
        wanted: ScopeAndType,
    },
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reply {
    pub status: ScsiStatus,
    /// The returned data; [`Data::None`] unless the command succeeded.
    pub data: Data,
}

/// The data that a command returns with its status.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Data {
    None,
    Keys {
        generation: u32,
        /// One key per registration, so a shared key is repeated.
        keys: Vec<PrKey>,
    },
    Reservation {
        generation: u32,
        reservation: Option<Shown>,
    },
    FullStatus {
        generation: u32,
        /// One entry per registration.
        registrations: Vec<FullStatus>,
    },
    /// For the World, not the sender: the running tasks of these nexuses are aborted (PREEMPT AND ABORT, reset).
    TasksAborted(Vec<Nexus>),
}

/// A reservation as READ RESERVATION shows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Shown {
    /// The holder's key; 0 for the all-registrants types.
    pub key: PrKey,
    pub kind: ReservationType,
}

/// One registration as READ FULL STATUS shows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FullStatus {
    pub nexus: Nexus,
    pub key: PrKey,
    /// The type of the reservation if this nexus holds it.
    pub holds: Option<ReservationType>,
}

/// A refusal carries no data.
impl From<Result<Data, ScsiStatus>> for Reply {
    fn from(outcome: Result<Data, ScsiStatus>) -> Self {
        match outcome {
            Ok(data) => Self { status: ScsiStatus::Good, data },
            Err(status) => Self { status, data: Data::None },
        }
    }
}
