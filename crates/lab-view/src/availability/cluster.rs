//! The cluster's own ledger: the times when no node had a view, so nothing was monitored, moved or restarted.

use lab_cluster::StopReason;
use lab_kernel::SimTime;
use lab_units::map::Set;
use lab_units::{HostId, Name};

use super::account::{Moment, Timeline};
use super::{Reason, Span};

/// When the cluster itself was down, and why.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClusterView {
    pub name: Name,
    /// When it was first formed.
    pub began: SimTime,
    pub spans: Vec<Span>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct ClusterLedger {
    /// Hosts whose cluster service is a member of a view.
    members: Set<HostId>,
    /// When it was first formed.
    began: Option<SimTime>,
    outages: Timeline,
}

impl ClusterLedger {
    pub(super) fn on_joined(&mut self, host: HostId, time: SimTime) {
        self.members.insert(host);
        self.began.get_or_insert(time);
        self.outages.end(time);
    }

    /// The last member to leave determines the reason for the outage.
    pub(super) fn on_left(&mut self, host: HostId, why: StopReason, at: Moment) {
        if self.members.remove(&host) && self.members.is_empty() {
            self.outages.begin(reason(why), at);
        }
    }

    /// Why no node has a view; `None` while one has.
    pub(super) fn reason(&self) -> Option<Reason> {
        self.outages.reason()
    }

    pub(super) fn view(&self, name: &Name, now: SimTime) -> Option<ClusterView> {
        Some(ClusterView {
            name: name.clone(),
            began: self.began?,
            spans: self.outages.spans_at(now).collect(),
        })
    }
}

const fn reason(why: StopReason) -> Reason {
    match why {
        StopReason::QuorumLost => Reason::QuorumLost,
        StopReason::Ordered | StopReason::Evicted => Reason::Ordered,
        StopReason::Removed
        | StopReason::ReservationLost
        | StopReason::Killed
        | StopReason::NoNetwork
        | StopReason::Quarantined
        | StopReason::ForcedElsewhere => Reason::NoService,
    }
}

#[cfg(test)]
mod tests {
    use lab_kernel::{Engine, SimDuration};
    use lab_units::WindowsVersion;
    use lab_world::preset::{Preset, WitnessKind};
    use lab_world::{Command, World};

    use super::*;
    use crate::availability::{Cause, Ledger};

    fn three_nodes() -> Engine<World> {
        Preset::Cluster { nodes: 3, witness: WitnessKind::None, version: WindowsVersion::Ws2008R2 }.start(1)
    }

    fn hosts(engine: &Engine<World>) -> Vec<HostId> {
        engine.model().hosts.ids().collect()
    }

    fn submit_and_wait(engine: &mut Engine<World>, command: Command, seconds: u64) {
        engine.submit(command).expect("it is admitted");
        engine.advance_to(engine.now() + SimDuration::from_secs(seconds), u64::MAX);
    }

    fn causes(engine: &Engine<World>) -> Vec<Cause> {
        let mut ledger = Ledger::default();
        ledger.catch_up(engine.model(), engine.log());
        let view = ledger.cluster(engine.model(), engine.now()).expect("there is a cluster");
        assert!(view.spans.iter().all(|span| view.began <= span.from && span.until <= engine.now()));
        view.spans.iter().map(|span| span.cause).collect()
    }

    #[test]
    fn a_cluster_that_loses_one_of_three_nodes_goes_on() {
        let mut engine = three_nodes();
        let first = hosts(&engine)[0];
        submit_and_wait(&mut engine, Command::CutPower(vec![first]), 60);
        assert_eq!(causes(&engine), []);
    }

    #[test]
    fn a_cluster_that_loses_two_of_three_is_away_until_one_is_back() {
        let mut engine = three_nodes();
        let lost = hosts(&engine)[..2].to_vec();
        submit_and_wait(&mut engine, Command::CutPower(lost.clone()), 60);
        assert_eq!(causes(&engine), [Cause::QuorumLost]);
        submit_and_wait(&mut engine, Command::PowerOn(lost), 600);
        assert_eq!(causes(&engine), [Cause::QuorumLost]);
        let mut ledger = Ledger::default();
        ledger.catch_up(engine.model(), engine.log());
        let view = ledger.cluster(engine.model(), engine.now()).expect("there is a cluster");
        assert!(view.spans[0].until < engine.now(), "it is there again");
    }

    #[test]
    fn a_cluster_whose_hosts_all_lose_power_is_away_for_that() {
        let mut engine = three_nodes();
        let all = hosts(&engine);
        submit_and_wait(&mut engine, Command::CutPower(all), 60);
        assert_eq!(causes(&engine), [Cause::NoCluster]);
    }
}
