//! Seeded bugs. Each falsifies a service's inputs or outputs, or makes the rack misbehave. The service's code is never
//! changed. Only `mutants` switches them on.

use std::cell::Cell;
use std::sync::Arc;

use lab_cluster::{
    Database, DiskCommand, DiskReply, Input, Message, Output, ShareReply, Tag, Timer, VmOrder, VmReport,
};
use lab_units::scsi::ScsiStatus;
use lab_units::{NodeId, NodeSet};

macro_rules! bugs {
    ($($(#[$about:meta])* $bug:ident,)*) => {
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Bug { $($(#[$about])* $bug,)* }

        impl Bug {
            pub const ALL: &[Self] = &[$(Self::$bug,)*];
        }
    };
}

bugs! {
    /// A node treats every reservation conflict as success.
    ConflictIgnored,
    /// The disk ignores PREEMPT but reports success.
    PreemptLost,
    /// The disk ignores RESERVE but reports success.
    ReserveLost,
    /// The disk keeps keys that are unregistered.
    UnregisterLost,
    /// The disk drops writes of the database.
    WitnessForgets,
    /// A power cut loses the promise of the last regroup.
    PromiseForgotten,
    /// A power cut loses all changes since the cluster was created.
    DatabaseForgotten,
    /// Every node claims to see every other.
    SeesEverybody,
    /// Nobody notices that heartbeats stop.
    LossUnnoticed,
    /// The share grants its lock to everybody.
    ShareForAll,
    /// Nodes accept proposals that they have not received.
    AcceptsAnything,
    /// Changes of the database never reach the second node.
    UpdatesLost,
    /// The receiver of a view knows of two members only.
    MemberDropped,
    /// A new view counts only the vote of its receiver.
    VotesSeized,
    /// The first voter is left out of the database that comes with a view.
    VoterForgotten,
    /// Each node raises the version of an installed database by a different amount.
    VersionsForged,
    /// The second node is never told of a view.
    InstallLost,
    /// The leader never hears what its members host.
    HostingLost,
    /// Requests to the leader are lost.
    RequestsLost,
    /// Every message appears to come from the first node.
    SenderForged,
    /// The regroup timers never expire.
    TicksLost,
    /// Nobody defends the witness.
    NeverDefends,
    /// A started VM also runs on the next node.
    StartedTwice,
    /// VMs keep running when their node stops.
    HostedRunsOn,
    /// A live-migrated VM keeps running on the source.
    CopyStays,
    /// Orders to save a VM or turn it off are lost.
    StopLost,
    /// The hypervisor never reports that a VM has started.
    StartUnreported,
}

thread_local! {
    static BUG: Cell<Option<Bug>> = const { Cell::new(None) };
}

/// Switches a bug on or off for this thread.
pub fn set(bug: Option<Bug>) {
    BUG.set(bug);
}

pub fn has(bug: Bug) -> bool {
    BUG.get() == Some(bug)
}

/// Falsifies or drops an input.
pub fn alter_input(me: NodeId, input: Input) -> Option<Input> {
    let Some(bug) = BUG.get() else { return Some(input) };
    let conflict = DiskReply::Status(ScsiStatus::ReservationConflict);
    match (bug, input) {
        (Bug::ConflictIgnored, Input::Disk { lun, command, reply }) if reply == conflict => {
            Some(Input::Disk { lun, command, reply: DiskReply::Status(ScsiStatus::Good) })
        }
        (Bug::LossUnnoticed, Input::RouteDown { .. })
        | (Bug::TicksLost, Input::Timer(Timer::RegroupTick(_) | Timer::RegroupOpen(_)))
        | (Bug::NeverDefends, Input::Timer(Timer::Defend(_)))
        | (Bug::StartUnreported, Input::Vm { report: VmReport::Started, .. }) => None,
        (Bug::ShareForAll, Input::Share(ShareReply::Denied)) => {
            Some(Input::Share(ShareReply::Granted(Tag::default())))
        }
        (Bug::SenderForged, Input::Message { message, .. }) => {
            Some(Input::Message { from: NodeId(1), message })
        }
        (bug, Input::Message { from, message }) => {
            corrupt_message(bug, me, message).map(|message| Input::Message { from, message })
        }
        (_, input) => Some(input),
    }
}

fn corrupt_message(bug: Bug, me: NodeId, message: Message) -> Option<Message> {
    let second = me == NodeId(2);
    match (bug, message) {
        (Bug::UpdatesLost, Message::Update { .. } | Message::Snapshot(_)) if second => None,
        (Bug::InstallLost, Message::Install(_)) if second => None,
        (Bug::HostingLost, Message::Hosting { .. }) | (Bug::RequestsLost, Message::Request(_)) => None,
        (bug, Message::Install(mut install)) => {
            let database = Arc::make_mut(&mut install.database);
            match bug {
                Bug::MemberDropped => {
                    install.members = install.members.iter().take(1).collect::<NodeSet>().with(me);
                }
                Bug::VotesSeized => database.votes.nodes = NodeSet::of(me),
                Bug::VoterForgotten => {
                    database.votes.nodes = database.votes.nodes.iter().skip(1).collect();
                }
                Bug::VersionsForged => database.tag.change += u64::from(me.0),
                _ => (),
            }
            Some(Message::Install(install))
        }
        (_, message) => Some(message),
    }
}

/// Falsifies or drops an output.
pub fn alter_outputs(rack: &super::Rack, outputs: &mut Vec<Output>) {
    let Some(bug) = BUG.get() else { return };
    let all = rack.machines.keys().copied().collect();
    *outputs = outputs.drain(..).flat_map(|out| falsified_output(bug, all, out)).collect();
}

fn falsified_output(bug: Bug, all: NodeSet, out: Output) -> Vec<Output> {
    match (bug, out) {
        (Bug::SeesEverybody, Output::Send { to, message: Message::Report(mut report) }) => {
            report.sees = all;
            vec![Output::Send { to, message: Message::Report(report) }]
        }
        (Bug::AcceptsAnything, Output::Send { to, message: Message::Report(report) }) => {
            let accept = Message::Accept { epoch: report.epoch };
            vec![Output::Send { to, message: Message::Report(report) }, Output::Send { to, message: accept }]
        }
        (Bug::StopLost, Output::Vm { order: VmOrder::TurnOff | VmOrder::Save, .. }) => Vec::new(),
        (_, out) => vec![out],
    }
}

/// The false reply of a disk that ignores this command, if the bug applies.
pub fn false_reply(command: &DiskCommand) -> Option<DiskReply> {
    let feigned = match command {
        DiskCommand::Preempt { .. } => has(Bug::PreemptLost),
        DiskCommand::Reserve(..) => has(Bug::ReserveLost),
        DiskCommand::Unregister(_) => has(Bug::UnregisterLost),
        DiskCommand::WriteDatabase(_) => has(Bug::WitnessForgets),
        DiskCommand::Register(_)
        | DiskCommand::Release(..)
        | DiskCommand::ReadReservation
        | DiskCommand::ReadDatabase
        | DiskCommand::Mount
        | DiskCommand::Dismount => false,
    };
    feigned.then_some(DiskReply::Status(ScsiStatus::Good))
}

/// The database that survives a power cut.
pub fn left_on_disk(stored: Option<Database>) -> Option<Database> {
    stored.map(|mut database| {
        if has(Bug::PromiseForgotten) {
            database.promised = 0;
        }
        if has(Bug::DatabaseForgotten) {
            let nodes: Vec<NodeId> = database.nodes.keys().copied().collect();
            database = Database::new(database.version, &nodes, database.witness, database.disk_only);
        }
        database
    })
}
