//! The server's inputs and outputs. An instance is identified by its index in [`crate::Server::instances`].

use lab_kernel::SimDuration;
use lab_units::{Bytes, ClusterId, HostId, Name};

use crate::{Call, HostState, State};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Input {
    /// The server's service starts. The database is as it was left.
    Start,
    /// An admitted call. For `addHost` it comes with the new host's greeting.
    Call(Call, Option<Hello>),
    Timer(Timer),
    /// The answer to a request.
    Answer(HostId, Request, Answer),
    /// A host shuts down gracefully.
    Goodbye(HostId),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Output {
    /// A request to the agent of a host.
    Ask(HostId, Request),
    Wake(SimDuration, Timer),
    /// A line of its log.
    Log(ServerEvent),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// Every host is asked for its report.
    Ping,
    /// Checks the hosts that have not answered.
    Review,
    /// Polls the job with this instance and number.
    Job(u32, u32),
}

/// An agent's greeting when its host is added.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Hello {
    /// The failover cluster of which the host is a node.
    pub failover: Option<ClusterId>,
    /// The host's memory for VMs.
    pub memory: Bytes,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Request {
    /// The power state of its instances.
    Report,
    /// How old is the heartbeat file of this other host on the primary storage?
    Heartbeat(HostId),
    /// Does any host have the disk of this instance open? Asked only before the server restarts it itself.
    IsDiskOpen(u32),
    /// Continue the job with this instance and number.
    Work(u32, u32, Task),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Task {
    /// Start the VM. If it is new, create it with this memory in this folder; with a priority, as a role.
    Start(Bytes, Name, Option<u32>),
    Stop,
    /// Live-migrate the VM.
    Migrate(HostId),
    /// Move its files to this folder.
    MoveFiles(Name),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Answer {
    /// The host cannot be reached.
    NoRoute,
    /// The host is there, but its agent does not answer.
    Silence,
    /// Each instance that the hypervisor lists, and whether it is on.
    Report(Vec<(u32, bool)>),
    /// The age of the file.
    Age(SimDuration),
    /// Whether the disk is open. As the answer to a start: the lock on the file has prevented it.
    Open(bool),
    /// The task is under way.
    Busy,
    /// The task is done, and the VM is on this host.
    Done(HostId),
    /// The request cannot be done.
    Failed,
}

/// The result of investigating a silent host (facts: cloudstack §10).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Finding {
    /// The host's heartbeat file is recent.
    Alive,
    /// The host's heartbeat file is old.
    Dead,
    /// No other host can check the file.
    Unclear,
    /// Nobody was asked, because `vm.ha.enabled` is false.
    Skipped,
}

/// A line of the server's log.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum ServerEvent {
    Added(&'static str, Name),
    Configured(crate::Setting, u32),
    /// A host was added that is in no failover cluster.
    NotClustered(HostId),
    Host(HostId, HostState),
    /// A host cannot be reached any more.
    NoRoute(HostId),
    /// The server has investigated a silent host.
    Investigated(HostId, Finding),
    /// A host has reported a change of an instance's power state.
    PowerReport(u32, HostId, bool),
    /// The reports of its host have not listed an instance, and no other host has.
    Missing(u32, HostId),
    /// An instance has moved from one host to another without the server.
    OutOfBand(u32, HostId, HostId),
    /// An instance went from one state and host to another, on this event.
    Transition(u32, (State, HostId), (State, HostId), &'static str),
    /// The server does not restart an instance of a dead host.
    LeftAlone(u32),
    /// The server tries to restart an instance itself.
    Restarts(u32),
    /// An instance is not started, because its disk is in use.
    DiskOpen(u32),
}
