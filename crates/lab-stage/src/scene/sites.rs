//! What the stage shows of sites, of the link between them, and of the copies of disks.

use std::ops::Range;

use lab_view::object::ObjectRef;

use super::Label;

/// The length of a [`Strip`].
pub const STRIP: i32 = 1_000;

/// The recent writes, from the oldest at 0 to the newest at [`STRIP`]. A later entry covers an earlier one.
pub type Strip = Vec<(Range<i32>, Writes)>;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sites {
    /// The sites in their order, and then the hosts and arrays outside them, if there are any.
    pub rooms: Vec<Room>,
    /// `None` in a lab with one site.
    pub link: Option<Link>,
    /// The copies of the most important disks. Each entry starts with the copy that is in use.
    pub disks: Vec<Vec<DiskCopy>>,
    pub replicas: Vec<ObjectRef>,
    pub test_vms: Vec<ObjectRef>,
    /// The witnesses on a host of a site, with the index of that room. All others are in a third place.
    pub hosted_witnesses: Vec<(ObjectRef, usize)>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Room {
    /// `None` for the room outside the sites. The note is `up` or `lost at 10:14:20`.
    pub label: Option<Label>,
    /// Its hosts, arrays and networks.
    pub members: Vec<ObjectRef>,
    /// The labels of the users and witnesses that connect to it.
    pub cards: Vec<Label>,
    /// `200 disks, 72 GB at risk`. Empty if the lab has only one disk to show.
    pub total: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Link {
    /// The note is `240 MB to send` or `cut at 10:14:20`.
    pub label: Label,
    /// `100 Mbps, 5 ms`.
    pub capacity: String,
    /// The index of a room that is sending writes.
    pub sender: Option<usize>,
}

/// One copy of a VM's disks or of a volume.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DiskCopy {
    /// The name is `Replica of SQL1`; the note `Next transfer in 2:00`.
    pub label: Label,
    /// The index of its room.
    pub room: usize,
    /// `as of 10:10:00`.
    pub moment: String,
    pub strip: Strip,
    /// The writes that the note describes.
    pub subject: Option<Writes>,
    /// `Lost data: 4.3 min of writes (520 MB)`. `None` before a failover.
    pub loss: Option<(Writes, String)>,
}

/// Where some writes are, as one copy has them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Writes {
    /// In both copies.
    Safe,
    InTransit,
    /// Only in this copy.
    AtRisk,
    /// Discarded by a failover.
    Lost,
    /// Not in this copy.
    Absent,
}
