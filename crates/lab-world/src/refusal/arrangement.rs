//! Refusals about group sets and fault domains.

use lab_units::Name;

use super::Refusal;
use super::table::refusals;

refusals! {
    pub enum ArrangementRefusal in Refusal::Arrangement {
        NoSuchSet(name: Name) => "There is no group set named '{name}'.",
            remedy "List the sets with Get-ClusterGroupSet.", rule "facts: roles §10";
        GroupInSet(group: Name, set: Name) => "{group} is in the set {set}, and a group can be in only one.",
            remedy "Remove it with Remove-ClusterGroupFromSet.", rule "facts: roles §10";
        SetEmpty(set: Name) => "The set {set} is empty.",
            remedy "Add a group with Add-ClusterGroupToSet.", rule "facts: roles §10";
        SetHasProvider(set: Name, provider: Name)
            => "{set} depends on {provider}, and a set can depend on only one.",
            remedy "Remove that dependency first, or chain the sets.", rule "facts: roles §10";
        SetCircle(set: Name) => "{set} would depend on itself.",
            remedy "Remove one of the dependencies. A global set starts before all others.",
            rule "facts: roles §10";
        NoSuchFaultDomain(name: Name) => "There is no fault domain named '{name}'.",
            remedy "List them with Get-ClusterFaultDomain.", rule "facts: sites §1";
        FaultDomainNotEmpty(name: Name) => "The fault domain {name} is not empty.",
            remedy "Move its contents out with Set-ClusterFaultDomain.", rule "facts: sites §1";
        FaultDomainTooSmall(inner: Name, outer: Name) => "{inner} cannot be inside {outer}.",
            remedy "A site holds racks, a rack holds chassis, and each of them holds nodes.",
            rule "facts: sites §1";
        NotASite(name: Name) => "{name} is not a site.",
            remedy "Create one with New-ClusterFaultDomain -Type Site.", rule "facts: sites §1";
    }
}
