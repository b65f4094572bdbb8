//! SCSI-3 persistent reservations of one logical unit, as plain data.
//!
//! ```text
//!               Register, RegisterAndIgnore            Reserve, Preempt
//!   stranger ------------------------------> registrant ---------------> holder
//!            <------------------------------            <---------------
//!             Register with service key 0,               Release, Preempt or Clear
//!             Preempt or Clear by another                by another
//! ```
//! On a clustered disk, each node registers its own key, one reserves "write exclusive, registrants only", and all can
//! write. A node that drops out is preempted and loses its registration. Its next command gets a unit attention, and
//! every later write gets RESERVATION CONFLICT.
//!
//! The unit follows SPC-4 (facts: persistent-reservations). Where the standard leaves room, it does the following:
//! * a register that does nothing (stranger, service key 0) is not counted in the generation;
//! * a wrong key in RELEASE is a conflict, even from a registrant that holds nothing;
//! * PREEMPT with service key 0 is 5 26/00 unless there is an all-registrants reservation, even if nothing is reserved;
//! * an undefined scope or type in RESERVE is 5 24/00, checked after the key and before the reservation;
//! * preempting one's own key under an all-registrants reservation removes the sender's registration too;
//! * a login raises no unit attention; a reset raises 29/03 at every port, including the one that asked for it;
//! * TEST UNIT READY is never refused because of a reservation.

mod access;
mod command;
mod preempt;
mod reserve;
mod unit;

pub use access::{Access, Role};
pub use command::{Command, Data, FullStatus, Nexus, PrOut, Reply, ScopeAndType, Shown};
pub use unit::{Abilities, LogicalUnit, Reservation};

#[cfg(test)]
mod tests;
