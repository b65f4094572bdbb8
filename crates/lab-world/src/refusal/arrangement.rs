//! Why a change of group sets or fault domains is refused.

use std::fmt;

use lab_units::Name;

use super::{Refusal, Words, words};

/// Why a change of group sets or fault domains is refused.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ArrangementRefusal {
    /// There is no group set named '`name`'.
    NoSuchSet(Name),
    /// `group` is in the set `set`, and a group can be in only one.
    GroupInSet(Name, Name),
    /// The set `set` is empty.
    SetEmpty(Name),
    /// `set` depends on `provider`, and a set can depend on only one.
    SetHasProvider(Name, Name),
    /// `set` would have to wait for itself.
    SetCircle(Name),
    /// There is no fault domain named '`name`'.
    NoSuchFaultDomain(Name),
    /// The fault domain `name` is not empty.
    FaultDomainNotEmpty(Name),
    /// `inner` cannot lie in `outer`.
    FaultDomainTooSmall(Name, Name),
    /// `name` is not a site.
    NotASite(Name),
}

impl From<ArrangementRefusal> for Refusal {
    fn from(refusal: ArrangementRefusal) -> Self {
        Self::Arrangement(refusal)
    }
}

impl ArrangementRefusal {
    pub(super) fn words(&self) -> Words {
        match self {
            Self::NoSuchSet(_) => {
                words("NoSuchSet", "List the sets with Get-ClusterGroupSet.", "facts: roles §10")
            }
            Self::GroupInSet(..) => words(
                "GroupInSet",
                "Remove it from there with Remove-ClusterGroupFromSet.",
                "facts: roles §10",
            ),
            Self::SetEmpty(_) => {
                words("SetEmpty", "Add a group with Add-ClusterGroupToSet.", "facts: roles §10")
            }
            Self::SetHasProvider(..) => words(
                "SetHasProvider",
                "Remove that dependency first, or chain the sets.",
                "facts: roles §10",
            ),
            Self::SetCircle(_) => words(
                "SetCircle",
                "Remove one of the dependencies. A global set starts before all others.",
                "facts: roles §10",
            ),
            Self::NoSuchFaultDomain(_) => {
                words("NoSuchFaultDomain", "List them with Get-ClusterFaultDomain.", "facts: sites §1")
            }
            Self::FaultDomainNotEmpty(_) => words(
                "FaultDomainNotEmpty",
                "Move its contents out with Set-ClusterFaultDomain.",
                "facts: sites §1",
            ),
            Self::FaultDomainTooSmall(..) => words(
                "FaultDomainTooSmall",
                "A site holds racks, a rack holds chassis, and each of them holds nodes.",
                "facts: sites §1",
            ),
            Self::NotASite(_) => {
                words("NotASite", "Create one with New-ClusterFaultDomain -Type Site.", "facts: sites §1")
            }
        }
    }
}

impl fmt::Display for ArrangementRefusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NoSuchSet(name) => write!(f, "There is no group set named '{name}'."),
            Self::GroupInSet(group, set) => {
                write!(f, "{group} is in the set {set}, and a group can be in only one.")
            }
            Self::SetEmpty(set) => write!(f, "The set {set} is empty."),
            Self::SetHasProvider(set, provider) => {
                write!(f, "{set} depends on {provider}, and a set can depend on only one.")
            }
            Self::SetCircle(set) => write!(f, "{set} would have to wait for itself."),
            Self::NoSuchFaultDomain(name) => write!(f, "There is no fault domain named '{name}'."),
            Self::FaultDomainNotEmpty(name) => write!(f, "The fault domain {name} is not empty."),
            Self::FaultDomainTooSmall(inner, outer) => write!(f, "{inner} cannot lie in {outer}."),
            Self::NotASite(name) => write!(f, "{name} is not a site."),
        }
    }
}
