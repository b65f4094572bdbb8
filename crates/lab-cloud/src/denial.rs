use std::fmt;

use lab_units::Name;

use crate::admit::MAX_INSTANCES;
use crate::{Setting, State};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Denial {
    NoServer,
    Installed,
    Stopped,
    /// There is no part of this kind and name.
    Missing(&'static str, Name),
    /// The name is in use.
    Taken(Name),
    /// This version lacks this feature.
    Lacks(&'static str, &'static str),
    /// The host is not prepared.
    Needs(Name, &'static str),
    RunsVms,
    OneToOne,
    /// Path and protocol do not fit.
    WrongPath(Name),
    /// No host meets this condition.
    NoHost(&'static str),
    /// The instance is in another state.
    NotNow(Name, State),
    /// The setting cannot have the value.
    Value(Setting),
    Full,
    /// The instance is on the host that it should move to.
    AlreadyThere(Name),
}

impl Denial {
    /// The denial's name for scripts, and what to do.
    pub const fn words(&self) -> (&'static str, &'static str) {
        match self {
            Self::NoServer => ("CloudNoServer", "Install one with Install-LabCloud."),
            Self::Installed => ("CloudInstalled", "Add a zone to it."),
            Self::Stopped => ("CloudStopped", "Start it with Set-LabCloud Running."),
            Self::Missing(..) => (
                "CloudMissing",
                "Add parts in this order: zone, pod, cluster, hosts, storage, offering, instances.",
            ),
            Self::Taken(..) => ("CloudTaken", "Choose another name."),
            Self::Lacks(..) => ("CloudLacks", "Start a lab with a later version."),
            Self::Needs(..) => ("CloudNeeds", "Prepare the host first."),
            Self::RunsVms => ("CloudRunsVms", "Stop them or move them away first."),
            Self::OneToOne => ("CloudOneToOne", "Give each failover cluster a cloud cluster of its own."),
            Self::WrongPath(..) => (
                "CloudWrongPath",
                "Use a Cluster Shared Volume for PreSetup storage in one cluster, or a share for SMB.",
            ),
            Self::NoHost(..) => ("CloudNoHost", "Add what is missing, or choose another host."),
            Self::NotNow(_, State::Destroyed) => {
                ("CloudNotNow", "Add a new instance. It may have the same name.")
            }
            Self::NotNow(..) => {
                ("CloudNotNow", "Choose an action that is valid in this state, or wait for the next report.")
            }
            Self::Value(..) => ("CloudValue", "Choose another value."),
            Self::AlreadyThere(..) => ("CloudNoHost", "Choose another host, or wait for the next report."),
            Self::Full => ("CloudFull", "Start a new lab."),
        }
    }
}

impl fmt::Display for Denial {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NoServer => write!(f, "There is no management server."),
            Self::Installed => write!(f, "The lab already has a management server."),
            Self::Stopped => write!(f, "The management server is stopped."),
            Self::Missing(kind, name) => write!(f, "The cloud has no {kind} {name}."),
            Self::Taken(name) => write!(f, "The cloud already has {name}."),
            Self::Lacks(version, what) => write!(f, "CloudStack {version} has no {what} on Hyper-V."),
            Self::Needs(host, what) => write!(f, "{host} needs {what}."),
            Self::RunsVms => write!(f, "The host is running VMs."),
            Self::OneToOne => write!(f, "One cloud cluster corresponds to exactly one failover cluster."),
            Self::WrongPath(path) => write!(f, "{path} is not storage of this kind."),
            Self::NoHost(what) => write!(f, "The server has no suitable host {what}."),
            Self::NotNow(name, state) => write!(f, "The server lists {name} as {state:?}."),
            Self::Value(setting) => write!(f, "{} takes {}.", setting.name(), setting.allowed().1),
            Self::AlreadyThere(name) => write!(f, "The server already lists {name} on that host."),
            Self::Full => write!(f, "A cloud in the lab has at most {MAX_INSTANCES} instances."),
        }
    }
}
