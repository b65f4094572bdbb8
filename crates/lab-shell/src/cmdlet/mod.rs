//! The cmdlets of Windows and of the lab: each is listed under its PowerShell module in its folder's `mod.rs`.
//!
//! A cmdlet declares what it needs from the console with [`Need`] and with its parameters. Nothing depends on its
//! name, which a test checks by running the examples with every cmdlet renamed.
//!
//! A cmdlet behaves the same whether its line was typed, is in a file or is in a lesson. Only warnings depend on
//! that (`Invocation::differs`, `advise_script_file`).
//!
//! The parameter `CLUSTER` sets the focus to the named cluster. A parameter of the kind `Names::Host` accepts a host, and
//! one of the kind `Names::Computer` also accepts a guest.

pub(crate) mod actions;
pub(crate) mod computer_names;
mod gallery;
mod guests;
mod invocation;
pub(crate) mod lab;
mod modules;
mod own_host;
pub(crate) mod prelude;
mod start_sleep;
pub(crate) mod target_cluster;
pub(crate) mod windows;

use std::pin::Pin;
use std::sync::LazyLock;

pub use invocation::Invocation;
pub use lab::weak_point;
use lab_script::cmdlet::{self as script, Body};
pub use lab_script::cmdlet::{Confirms, Example, Input, Origin, Trait};
use lab_script::eval::Task;
pub(crate) use modules::has_module;
pub use modules::module_of;
pub use windows::cluster::is_address_taken;
pub(crate) use windows::cluster::{expand, group_of_resource};
pub(crate) use windows::system::cim::invoke::method_script as wmi_method_script;
pub(crate) use windows::system::cim::methods as wmi;
pub(crate) use windows::system::event_log;
pub(crate) use windows::system::service::method_script as service_method_script;
pub(crate) use windows::witness_name;

use crate::error::ErrorRecord;

pub type Cmdlet = script::Cmdlet<Run>;

pub type AnyCmdlet = script::Cmdlet;

/// The defaults of a declaration: no aliases, no parameters, no input, and no change to the lab.
pub(crate) const WINDOWS_CMDLET: Cmdlet = Cmdlet::new(Run::Now(|_| Ok(())));
/// The same for a cmdlet that Windows does not have.
pub(crate) const LAB_CMDLET: Cmdlet = Cmdlet { origin: Origin::Lab, ..WINDOWS_CMDLET };
/// The same for a program such as `ping.exe`.
pub(crate) const PROGRAM: Cmdlet =
    Cmdlet { origin: Origin::Program, confirms: Confirms::Never, ..WINDOWS_CMDLET };

/// The future of a cmdlet that waits.
pub type Waiting<'r> = Pin<Box<dyn Future<Output = Result<(), ErrorRecord>> + 'r>>;

pub enum Run {
    /// Finishes immediately.
    Now(fn(&mut Invocation<'_>) -> Result<(), ErrorRecord>),
    /// Advances time or runs for long, so the script may be suspended.
    Waits(for<'r> fn(&'r mut Invocation<'_>) -> Waiting<'r>),
    /// The console provides for these needs around the body.
    Needs(&'static [Need], &'static Run),
}

/// What a cmdlet needs from the console. Its parameters declare what it addresses: a cluster with
/// `Pipe::Type(&["Cluster"])`, and the Windows in a VM with [`crate::Names::Computer`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Need {
    /// Changes a cluster. As in Windows, the cmdlet waits during regroups before and after the change, and until every
    /// member has stored the change.
    StableCluster,
    /// Repairs a cluster's name, so `-Cluster` must reach the cluster while that name does not resolve.
    ClusterWithoutName,
    /// The rest of the script depends on it, so a terminating error ends the script.
    Success,
    /// Distinguishes a computer's addresses, so they are not replaced by its name.
    NamesAsGiven,
    /// A program whose switches may begin with a dash, so every `-Name` is passed on as an argument.
    DashedWords,
    /// Runs on a node outside its cluster, so it needs no path to a member. The cmdlet checks the path to
    /// each node that it acts on.
    NoConnection,
    /// Counts as using the local console, so a host without a network can still be repaired.
    OwnConsole,
    /// Reaches a guest without a network. The lab does not distinguish `-VMName` from `-ComputerName`.
    PowerShellDirect,
    /// Creates one object with several orders, so an error rolls them all back. This costs a copy of the lab.
    AllOrNothing,
    /// Does not retransmit packets, so it does not survive the blackout of a live migration.
    NoRetries,
    /// A cluster cmdlet that also works on a computer that is not a node.
    AnyComputer,
    /// Given the name of a cluster as its computer, it finds the VMs of all nodes.
    WholeCluster,
    /// `-Name` is a node name, and a guest's VM is accepted in its place.
    NodeNames,
    /// Follows the associations of a piped virtual disk, pool or storage subsystem.
    Associations,
    /// Only waits or runs a block, and does not read the lab itself.
    NoLab,
    /// Reports the state of a scheduled task.
    TaskState,
}

impl Run {
    pub(crate) fn needs(&self, need: Need) -> bool {
        matches!(self, Run::Needs(needs, body) if needs.contains(&need) || body.needs(need))
    }
}

impl Body for Run {
    fn start<'r>(&'r self, run: script::Invocation<'r>) -> Task<'r> {
        Box::pin(Invocation::new(run, self).run())
    }

    fn takes_only_words(&self) -> bool {
        self.needs(Need::DashedWords)
    }

    fn is_vital(&self) -> bool {
        self.needs(Need::Success)
    }

    fn is_slow(&self) -> bool {
        match self {
            Run::Now(_) => false,
            Run::Waits(_) => true,
            Run::Needs(_, body) => body.is_slow(),
        }
    }
}

pub fn all() -> &'static [&'static AnyCmdlet] {
    static ALL: LazyLock<Vec<&AnyCmdlet>> = LazyLock::new(|| {
        let mut all: Vec<_> = modules::cmdlets().map(|cmdlet| cmdlet as &AnyCmdlet).collect();
        all.extend(script::built_in());
        lab_script::ops::sort_by_key(&mut all, |cmdlet| cmdlet.name);
        all
    });
    &ALL
}
