//! Ids, names, sizes, rates, votes, SCSI terms, Windows versions, and collections that are cheap to clone.
//!
//! These types are shared by the other crates and contain no simulation logic.

pub mod arena;
pub mod bytes;
pub mod event_log;
pub mod id;
mod late;
pub mod map;
pub mod name;
mod reserve;
pub mod scsi;
pub mod shared;
mod sort;
pub mod text;
pub mod version;
pub mod votes;

pub use arena::Arena;
pub use bytes::{BitsPerSec, Bytes, Pages};
pub use id::{
    ArrayId, ClusterId, CsvId, GroupId, HostId, LunId, MigrationId, NetworkId, NicId, NodeId, NodeSet,
    ServiceId, SwitchId, TargetId, VmId,
};
pub use name::{Name, Names};
pub use reserve::{HOST_RESERVE, default_reserve};
pub use shared::Shared;
pub use sort::OrderBy;
pub use version::WindowsVersion;
pub use votes::Votes;
