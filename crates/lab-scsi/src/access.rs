//! The table of read and write access under a reservation.

use lab_units::scsi::ReservationType::{self, *};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Access {
    Read,
    Write,
}

/// The relation of a nexus to the reservation of a logical unit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Role {
    /// Holds the reservation; for the all-registrants types every registrant does.
    Holder,
    /// Has a registered key and holds nothing.
    Registrant,
    /// Has no registered key.
    Stranger,
}

#[derive(Clone, Copy)]
struct Rights {
    read: bool,
    write: bool,
}

const RW: Rights = Rights { read: true, write: true };
const R: Rights = Rights { read: true, write: false };
const NO: Rights = Rights { read: false, write: false };

/// The commands that SPC-4 allows under a reservation. A holder may do everything. Under the all-registrants types
/// every registrant is a holder, so their middle column is redundant.
#[rustfmt::skip]
const TABLE: [(ReservationType, Rights, Rights); 6] = [
    //                              registrant  stranger
    (WriteExclusive,                R,          R),
    (ExclusiveAccess,               NO,         NO),
    (WriteExclusiveRegistrantsOnly, RW,         R),
    (ExclusiveAccessRegistrantsOnly, RW,        NO),
    (WriteExclusiveAllRegistrants,  RW,         R),
    (ExclusiveAccessAllRegistrants, RW,         NO),
];

/// True if a reservation of this type lets this role do this.
pub(crate) fn permits(kind: ReservationType, role: Role, access: Access) -> bool {
    let row = TABLE.iter().find(|row| row.0 == kind).expect("the table has a row for each of the six types");
    let rights = match role {
        Role::Holder => RW,
        Role::Registrant => row.1,
        Role::Stranger => row.2,
    };
    match access {
        Access::Read => rights.read,
        Access::Write => rights.write,
    }
}
