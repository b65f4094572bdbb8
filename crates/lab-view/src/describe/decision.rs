//! The leader's decisions about a role. The caller adds the field `group`.

use lab_cluster::roles::balance::Step;
use lab_cluster::{Decision, Wait};
use lab_world::World;

use super::Description;

pub(super) const ANTI_AFFINITY: &str =
    "If anti-affinity is enforced, a role stays offline instead of sharing a node.";
const PREEMPTION: &str = "The cluster saves VMs of lower priority to free memory for one of higher priority.";

pub(super) fn describe<'a>(world: &'a World, decision: &Decision) -> Description<'a> {
    let new = |name| Description::new(world, name);
    match decision {
        Decision::Waits(wait, _) => {
            let (citation, text) = wait_rule(*wait);
            new("RoleWaits")
                .detail("reason", &wait_words(*wait))
                .text("{group} is not started: {reason}")
                .rule(citation, text)
        }
        Decision::WaitedEnough(wait) => new("WaitEnded").text_either(
            *wait == Wait::Provider,
            "{group} is no longer waiting for the group set that it depends on.",
            "There is now a node that can run {group}.",
        ),
        Decision::PreemptedBy(other) => new("Preempted")
            .detail("other", other)
            .text("{group} is saved to make room for {other}, which has a higher priority.")
            .rule("facts: roles §4", PREEMPTION),
        Decision::ProviderOverdue => new("ProviderOverdue")
            .text("The group set that {group} depends on was not ready within GroupDependencyTimeout.")
            .rule("facts: roles §10", "A group set waits only a limited time for the set that it depends on."),
        Decision::FailsBack(to) => new("FailsBack")
            .detail("to", to)
            .text("{group} fails back to {to}.")
            .rule("facts: roles §11", "A role fails back when its drained node is resumed with failback, or when the role's settings let it return to its preferred owner."),
        Decision::Balanced(Step { from: (from, high), to: (to, low), threshold }) => new("Balanced")
            .detail("source", &format!("{} ({high} % full)", crate::record::node_name(world, *from)))
            .detail("target", &format!("{} ({low} %)", crate::record::node_name(world, *to)))
            .detail("threshold", &threshold.to_string())
            .text("{group} moves from {source} to {target} because the load is above the balancing threshold of {threshold} %.")
            .rule("facts: roles §9", "The balancer live-migrates VMs off a node whose load is above the threshold."),
        Decision::NetworkCritical(to) => new("NetworkCritical")
            .detail("to", to)
            .text("The protected network of {group} is disconnected, so it moves to {to}.")
            .rule("facts: roles §8", "The cluster checks a VM's protected network once a minute, and moves the VM to a node where that network works."),
        Decision::NetworkBack => new("NetworkBack")
            .text("The protected network of {group} is connected again, so its queued move is cancelled.")
            .rule("facts: roles §8", "When a protected network reconnects, VMs that are still queued for live migration stay where they are."),
    }
}

/// Why a role is held back, as the end of a sentence.
#[must_use]
pub const fn wait_words(wait: Wait) -> &'static str {
    match wait {
        Wait::Memory => "it waits for free memory.",
        Wait::Preempted => "it was saved to free memory for a higher-priority role.",
        Wait::Affinity => "anti-affinity rules out every node.",
        Wait::Provider => "it waits for the group set that it depends on.",
        Wait::Administrator => "it is set not to start with the cluster.",
        Wait::Retry => "its restart policy allows no further attempt now.",
    }
}

const fn wait_rule(wait: Wait) -> (&'static str, &'static str) {
    match wait {
        Wait::Memory => ("facts: roles §4", "A VM starts only on a node with enough free memory."),
        Wait::Preempted => ("facts: roles §4", PREEMPTION),
        Wait::Affinity => ("facts: roles §6", ANTI_AFFINITY),
        Wait::Provider => ("facts: roles §10", "A group set starts after the set that it depends on."),
        Wait::Administrator => {
            ("facts: roles §10", "When the cluster starts, a role starts only if its settings allow it.")
        }
        Wait::Retry => {
            ("facts: roles §2", "A failed resource is restarted only as often as its policy allows.")
        }
    }
}
