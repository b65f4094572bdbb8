//! Refusals about affinity.

use lab_units::Name;

use super::Refusal;
use super::table::refusals;

refusals! {
    pub enum AffinityRefusal in Refusal::Affinity {
        AffinityConflict(role: Name, other: Name, node: Name)
            => "{role} must not share a node with {other}, which is on {node}.",
            remedy "Choose another node, or move the other role first.", rule "facts: roles §6";
        NoSuchAffinityRule(name: Name) => "There is no affinity rule named '{name}'.",
            remedy "List the rules with Get-ClusterAffinityRule.", rule "facts: roles §6";
    }
}
