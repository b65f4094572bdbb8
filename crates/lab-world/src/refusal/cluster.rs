//! Refusals about a cluster's nodes, votes and core group.

use lab_kernel::SimDuration;
use lab_units::Name;

use super::Refusal;
use super::table::refusals;

refusals! {
    pub enum ClusterRefusal in Refusal::Cluster {
        NobodyVotes => "No node that is up would have a vote.",
            remedy "Keep the vote of at least one node that is up.", rule "facts: quorum §2, R10";
        CoreStays(group: Name) => "{group} stays online as long as the cluster runs.",
            remedy "Use Move-ClusterGroup to move it, Set-ClusterQuorum to change the witness, or Stop-Cluster.",
            rule "facts: roles §1, quorum R11; that it never goes offline is a simplification";
        AfterEviction(left: SimDuration)
            => "A node was just evicted. You can add a node in {} s."
                (left.as_nanos().div_ceil(1_000_000_000)),
            remedy "Add-ClusterNode waits automatically.",
            rule "facts: membership §6, AddEvictDelay";
        LastNetwork(network: Name) => "{network} is the only network that the cluster uses.",
            remedy "Let the cluster use another network first.",
            rule "facts: membership §2";
        DrainOntoItself(node: Name) => "{node} is being drained, so it cannot be the target.",
            remedy "Choose another node, or let the cluster choose.",
            rule "facts: membership §6";
        Draining(node: Name) => "{node} is already being drained.",
            remedy "Wait until its DrainStatus is Completed or Failed.",
            rule "facts: membership §6";
        Quarantined(node: Name) => "{node} is in quarantine and may not join.",
            remedy "Run Start-ClusterNode with -ClearQuarantine (-CQ), or wait until the quarantine ends.",
            rule "facts: membership §5";
        NotFailing(group: Name) => "{group} has no resource that can fail now.",
            remedy "Choose a virtual machine or a disk that is online.",
            rule "facts: roles §2; that name and address of the cluster cannot be made to fail is a simplification";
        NotJoined(node: Name)
            => "The cluster service on {node} is running, but the node has not joined.",
            remedy "Wait for it to join, or check Get-ClusterNetworkInterface.",
            rule "facts: membership §3";
        NoCommonNetwork(a: Name, b: Name)
            => "{a} and {b} share no usable network, so they cannot form a cluster.",
            remedy "Connect both to one network with Add-LabNic. The lab does not route between networks.",
            rule "facts: membership §2; that networks are not routed is a simplification";
        NetworkBroken(a: Name, b: Name, network: Name)
            => "{a} and {b} are both on {network} but cannot reach each other.",
            remedy "Enable their adapters with Enable-LabNic, or the network with Enable-LabNetwork.",
            rule "facts: membership §2";
        NoNetwork(host: Name) => "{host} has no working network. Even a one-node cluster needs one.",
            remedy "Connect it with Add-LabNic. Get-NetAdapter lists its adapters.",
            rule "facts: membership §2";
        LiveInWorkgroup
            => "The nodes are not in a domain. Live migration in a workgroup needs Windows Server 2025.",
            remedy "Move it with -MigrationType Quick.", rule "S2-16";
        ShareInWorkgroup
            => "The nodes are not in a domain, so the cluster has no account to access a share.",
            remedy "Use a disk witness or a cloud witness.", rule "S2-16";
        WitnessNeeded => "The witness cannot go offline: without its vote the cluster would lose quorum.",
            remedy "Bring more nodes up first, or choose another quorum model with Set-ClusterQuorum.",
            rule "facts: quorum §4";
        OwnerPaused(role: Name, node: Name) => "{role} cannot be started, because its owner {node} is paused.",
            remedy "Resume that node with Resume-ClusterNode, or move the role to another node first.",
            rule "facts: membership §3";
        OwnerInUse(role: Name, node: Name)
            => "{node} must stay a possible owner while {role} is online or pending there.",
            remedy "Move it to another node or take it offline first.", rule "facts: roles §5";
        NoOtherNodeUp(node: Name) => "{node} cannot be drained, because no other node is up.",
            remedy "Resume or start another node first.", rule "facts: membership §6";
    }
}
