//! Refusals to rename, resize or remove a part.

use lab_units::{Bytes, Name};

use super::Refusal;
use super::table::refusals;

refusals! {
    pub enum HardwareRefusal in Refusal::Hardware {
        NodeKeepsName(host: Name) => "{host} cannot be renamed while it is a cluster node.",
            remedy "Evict it with Remove-ClusterNode, rename it, and add it again.", rule "facts: membership §6";
        NameInPath(name: Name, user: Name) => "{user} uses a path that contains the name {name}.",
            remedy "Move it to other storage first.", rule "the lab";
        NotOfRack(name: Name) => "{name} is part of a host, not a separate device.",
            remedy "Change it on that host.", rule "the lab";
        CapacityTooSmall(array: Name, taken: Bytes) => "{taken} of {array} is in use.",
            remedy "Specify at least that much, or remove or shrink some LUNs first.", rule "S3-16";
        ArrayInUse(array: Name, what: Name) => "{array} still holds {what}.",
            remedy "First remove its targets with Remove-LabIscsiTarget, and its LUNs with Remove-LabLun.", rule "the lab";
        AddressOnNetwork(network: Name, cluster: Name) => "The cluster {cluster} has an IP address on {network}.",
            remedy "Move that address to another network first, or remove its role or cluster.", rule "facts: roles §1";
        SubnetOfTeams(network: Name) => "Teams or virtual adapters tie {network} to another network.",
            remedy "Give the virtual adapters other addresses with New-NetIPAddress.", rule "facts: networks A5";
        NoPorts(network: Name) => "{network} is a subnet of virtual adapters and has no ports.",
            remedy "Set the bandwidth of the physical switch that carries it.", rule "facts: networks A5";
        AdapterOnNetwork(network: Name, machine: Name) => "{machine} has an adapter on {network}.",
            remedy "Remove that adapter first; Remove-LabNic removes a physical one.", rule "the lab";
        PortalOnNetwork(network: Name, array: Name) => "The array {array} is plugged into {network}.",
            remedy "Remove the array first with Remove-LabArray.", rule "the lab";
        CarriesSubnet(network: Name, subnet: Name) => "{network} is the last switch that carries {subnet}.",
            remedy "Remove that network first.", rule "facts: networks A5";
        UsersOnNetwork(network: Name, vm: Name) => "The users of {vm} are on {network}.",
            remedy "Connect the VM to a switch on another network first, or remove the VM.", rule "the lab";
        MigrationOnNetwork(network: Name) => "A live migration still uses {network}.",
            remedy "Wait for it, or cancel it with Stop-LabMigration.", rule "the lab";
        CloudOnNetwork(network: Name) => "The management server reaches its hosts over {network}.",
            remedy "Keep this network.", rule "the lab";
    }
}
