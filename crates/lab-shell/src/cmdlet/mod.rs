//! The cmdlets of Windows and of the lab: each is listed under its PowerShell module in its folder's `mod.rs`.

pub(crate) mod actions;
pub(crate) mod computer_names;
mod gallery;
mod guests;
mod invocation;
pub(crate) mod lab;
mod modules;
mod own_host;
mod prelude;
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
    /// It finishes at once.
    Now(fn(&mut Invocation<'_>) -> Result<(), ErrorRecord>),
    /// It lets time pass or works for long, and the script may be suspended meanwhile.
    Waits(for<'r> fn(&'r mut Invocation<'_>) -> Waiting<'r>),
    /// The console provides for these needs around the body.
    Needs(&'static [Need], &'static Run),
}

/// What a cmdlet needs from the console. Its parameters declare what it addresses: a cluster with
/// `Pipe::Type(&["Cluster"])`, and the Windows in a VM with [`crate::Names::Computer`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Need {
    /// It changes a cluster. As in Windows, it waits during regroups before and after the change, and until every
    /// member has stored the change.
    StableCluster,
    /// It repairs a cluster's name, so `-Cluster` must reach the cluster while that name does not resolve.
    ClusterWithoutName,
    /// The rest of the script depends on it, so a terminating error ends the script.
    Success,
    /// It tells the addresses of a machine apart, so they are not replaced by the machine's name.
    NamesAsGiven,
    /// It is a program whose switches may begin with a dash, so an unknown `-Name` is one of its words.
    DashedWords,
    /// It is used on a node that is out of its cluster, so it needs no network to a member. It checks the path to
    /// each node that it acts on.
    NoConnection,
    /// It counts as sitting at the machine, so one without a network can still be repaired.
    OwnConsole,
    /// It reaches a guest without a network. The lab does not tell `-VMName` from `-ComputerName`.
    PowerShellDirect,
    /// It makes one thing with several orders, so an error takes them all back. This costs a copy of the lab.
    AllOrNothing,
    /// Its packets are not sent again, so it does not outlast the blackout of a live migration.
    NoRetries,
    /// It is a cmdlet of clusters that also works on a computer that is not a node.
    AnyComputer,
    /// Given the name of a cluster as its computer, it finds the VMs of all nodes.
    WholeCluster,
    /// Its `-Name` is that of a node, for which the VM of a guest may stand.
    NodeNames,
    /// It follows the associations of a piped virtual disk, pool or storage subsystem.
    Associations,
    /// It only waits or runs a block, and does not look at the lab itself.
    NoLab,
    /// It tells how a scheduled task is doing.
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

    fn takes_unknown_parameters(&self) -> bool {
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
