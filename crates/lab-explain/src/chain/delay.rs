//! Explains a long delay between a cause and its effect.

use lab_cluster::rules::timing::{CHALLENGE, REGROUP_QUIET};
use lab_cluster::{ClusterEvent, GroupState};
use lab_kernel::Record;
use lab_view::events::cluster_event_of;
use lab_view::text::span;
use lab_world::Event;

use super::main_cause::Lookback;

/// A sentence about the time between the cause and the event.
pub(super) fn delay_sentence(past: &Lookback<'_>, cause: &Record<Event>) -> Option<String> {
    if let Event::Cluster { host, note: ClusterEvent::VotesAdjusted { nodes, witness: 0 } } =
        past.record.event
    {
        return past.tie_sentence(host, nodes);
    }
    let gap = past.now().since(cause.time);
    let nobody =
        matches!(cluster_event_of(&past.record.event), Some(ClusterEvent::GroupFailed { failure: None, .. }))
            && matches!(
                cluster_event_of(&cause.event),
                Some(ClusterEvent::NodeRemoved(_) | ClusterEvent::NodeIsolated(_))
            );
    if nobody {
        let long = if gap.as_millis() == 0 {
            String::new()
        } else {
            format!("The cluster waited {} (the resiliency period) for the node to return. ", span(gap))
        };
        return Some(format!("{long}No other node could take over."));
    }
    if gap.as_millis() == 0 {
        return None;
    }
    let long = span(gap);
    let event = cluster_event_of(&past.record.event);
    let after = cluster_event_of(&cause.event);
    Some(match (&past.record.event, event, &cause.event, after) {
        (Event::RouteDown { silent, host, peer, .. }, ..) if *silent > gap => {
            let (host, peer) = (past.world.host_name(*host), past.world.host_name(*peer));
            format!("{host} waited {} for a heartbeat from {peer}.", span(*silent))
        }
        (
            _,
            Some(
                ClusterEvent::NodeRemoved(_)
                | ClusterEvent::QuorumLost { .. }
                | ClusterEvent::WitnessChallenged,
            ),
            Event::RouteDown { .. },
            _,
        ) => {
            let challenged =
                past.newest_cluster_event(&|event| matches!(event, ClusterEvent::WitnessChallenged));
            // The holder removes the challenger without waiting for the end of the challenge.
            let challenged = gap >= CHALLENGE && challenged.is_some_and(|record| record.time >= cause.time);
            let witness = format!(
                " A node then tried to take over the witness, whose owner had {} to defend it.",
                span(CHALLENGE)
            );
            let witness = if challenged { witness.as_str() } else { "" };
            // The wait may have begun with the loss of an earlier route.
            let quiet = span(REGROUP_QUIET.min(gap));
            format!(
                "The remaining nodes took {long} to agree on the new membership. This includes a wait of {quiet}, so that the other side also notices the loss.{witness}"
            )
        }
        (
            _,
            Some(ClusterEvent::WitnessWon | ClusterEvent::WitnessLost(_)),
            _,
            Some(ClusterEvent::WitnessChallenged),
        ) => {
            format!("The owner of the witness had {long} to defend it.")
        }
        (
            _,
            Some(
                ClusterEvent::GroupOwner { .. }
                | ClusterEvent::GroupState { .. }
                | ClusterEvent::GroupFailed { .. },
            ),
            _,
            Some(ClusterEvent::NodeIsolated(_)),
        ) => {
            format!(
                "The cluster waited {long} (the resiliency period) for the node to return."
            )
        }
        (_, Some(ClusterEvent::GroupState { group, state: GroupState::OnlinePending }), ..)
            if past.before().take_while(|it| it.time >= cause.time).any(|it| {
                matches!(cluster_event_of(&it.event), Some(ClusterEvent::AwaitsNode { group: its, .. }) if its == group)
            }) =>
        {
            format!("The role waited {long} for its owner node. After a cluster starts, ClusterGroupWaitDelay limits this wait.")
        }
        (Event::VmStarted { restored: false, .. }, _, Event::VmStarting { .. }, _) => {
            format!("Hyper-V took {long} to read the VM's settings and start its worker process.")
        }
        (Event::ServiceStarted(_), _, Event::ServiceStopped { .. }, _) => {
            format!("Windows waited {long} before restarting the service.")
        }
        (Event::VmStopped { .. }, _, Event::ServiceStopped { .. }, _) => {
            format!("The node kept the VM for {long} (the resiliency period).")
        }
        _ => return None,
    })
}
