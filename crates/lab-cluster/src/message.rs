use std::sync::Arc;

use lab_units::{Bytes, GroupId, LunId, NodeId, NodeSet, VmId};

use crate::database::batch::Batch;
use crate::database::{Database, GroupState, Tag};
use crate::io::{MoveKind, VmFailure};
use crate::network::Heard;
use crate::orders::Order;

/// A node's state and connectivity, sent to all its peers in a regroup.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Report {
    pub epoch: u64,
    /// The sender and everyone it has a route to.
    pub sees: NodeSet,
    /// Nodes whose report of this regroup has reached the sender.
    pub heard: NodeSet,
    /// The version of the sender's database.
    pub tag: Tag,
    /// The regroup that installed the sender's view and that view's members; `None` while joining.
    pub view: Option<(u64, NodeSet)>,
    /// The sender's quiet period is over, so the other side has had time to notice the loss.
    pub settled: bool,
    /// The sender was started with force quorum and has not regained a majority.
    pub forced: bool,
    /// The sender was started with prevent quorum.
    pub prevented: bool,
    /// The witness did not answer the sender, and nobody is known to have it.
    pub witness_unreachable: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Install {
    pub epoch: u64,
    pub members: NodeSet,
    /// The view runs without regard to votes.
    pub forced: bool,
    /// Votes held, with the witness if it was needed.
    pub votes: u32,
    pub total: u32,
    pub database: Arc<Database>,
}

/// A member's request to the leader.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Request {
    /// An administrator's order. A node numbers its orders, and sends the next when the previous one is answered.
    Order { number: u64, order: Order },
    /// The sender owns the group and reports its state.
    State { group: GroupId, state: GroupState },
    /// The sender could not bring or keep the group online.
    Failed {
        group: GroupId,
        /// `None` unless the hypervisor gave a reason.
        failure: Option<VmFailure>,
    },
    /// [`Self::Failed`] again, from a node whose database has stayed at version `seen`. A leader with another version
    /// may have counted that failure already.
    StillFailed { group: GroupId, failure: Option<VmFailure>, seen: Tag },
    /// A VM of the group was shut down from inside and is to stay off.
    StoppedInside(GroupId, VmId),
    /// The group is offline on the sender and is to come online on `to`.
    HandOver { group: GroupId, to: NodeId },
    /// The VM of this group runs on `to` after a live migration.
    Moved { group: GroupId, to: NodeId },
    /// A live migration did not happen; the VM runs on at the sender.
    MoveFailed { group: GroupId, to: NodeId, failure: VmFailure },
    /// The sender wants to leave gracefully.
    Leave,
    /// The sender has this much memory for VMs of the cluster.
    Memory(Bytes),
    /// What its VMs use beyond the startup memory of the clustered ones.
    MemoryUse(Box<crate::roles::balance::MemoryUse>),
    /// The clustered disks that the sender cannot reach.
    UnreachableDisks(Vec<LunId>),
    /// The protected network of a VM is disconnected on the sender, and connected on these nodes.
    NetworkLost(GroupId, NodeSet),
    /// The sender runs a newer version than the functional level.
    Newer,
    /// The sender was started with IgnorePersistentState.
    KeepOffline,
    /// The protected network of a VM is connected on the sender.
    NetworkConnected(GroupId),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// Regroup: the sender's state and connectivity.
    Report(Report),
    /// Regroup: the coordinator proposes a new view.
    Propose { epoch: u64, members: NodeSet },
    /// Regroup: the sender sees all proposed members and will accept no other proposal in this regroup.
    Accept { epoch: u64 },
    /// Regroup: the proposed members do not hold enough votes.
    NoQuorum {
        /// The epoch of the regroup, or of the view that ends.
        epoch: u64,
        /// Votes held.
        votes: u32,
        total: u32,
        /// A later version of the database is known to exist.
        outdated: bool,
    },
    /// Regroup: the new view and its database.
    Install(Install),
    /// The groups on the sender, reported to the leader after an install.
    Hosting {
        epoch: u64,
        /// Every group that runs on the sender or is on its way there.
        groups: Vec<(GroupId, GroupState)>,
        /// The sender's memory for clustered VMs, if known.
        memory: Option<Bytes>,
    },
    /// A member asks the leader.
    Request(Request),
    /// The leader sends the changes that follow version `after`. Each raises the version by one.
    Update {
        /// The version before the first of the changes.
        after: Tag,
        changes: Arc<Batch>,
    },
    /// A member has stored this version. The leader needs this to commit a change of votes.
    Stored(Tag),
    /// The leader repeats the current version and names the members that have not reported their groups.
    Resync {
        tag: Tag,
        /// Members whose [`Message::Hosting`] is missing.
        unheard: NodeSet,
        /// The leader holds the witness.
        witness: bool,
        /// Members that have reported a disk which they cannot reach.
        lacking_disks: NodeSet,
    },
    /// The nodes that the sender hears on each network.
    Heard(Heard),
    /// The leader has carried out, or ignored, the receiver's order of this number.
    Ordered(u64),
    /// A member missed an update.
    NeedDatabase,
    /// The leader's whole database.
    Snapshot(Arc<Database>),
    /// The leader tells the owner to move a group.
    Move { group: GroupId, to: NodeId, kind: MoveKind },
    /// The leader tells the owner to cancel a live migration.
    CancelMove(GroupId),
    /// Live migration: the source asks the destination to take a VM.
    MigrateOffer { group: GroupId, vm: VmId },
    /// Live migration: memory is reserved.
    MigrateReady(GroupId),
    /// Live migration: the destination cannot take the VM.
    MigrateRefused { group: GroupId, failure: VmFailure },
    /// Live migration: the source has cancelled.
    MigrateCancelled(GroupId),
    /// The leader lets a member go: its groups are moved and its vote is taken away.
    LeaveGranted,
    /// The sender leaves the view now.
    Goodbye,
    /// The receiver is no longer part of the cluster.
    Evicted,
    /// The receiver is in quarantine and may not join.
    Quarantined,
    /// The receiver is part of the cluster from now on and may start.
    Welcome(Arc<Database>),
    /// The leader wants a resource of a group on the receiver to fail.
    Fail {
        group: GroupId,
        /// The VM to fail; `None` for the disk or service.
        vm: Option<VmId>,
    },
}
