//! The weak points of one lab, for failures of whole components.

use std::cmp::Reverse;

use lab_design::SPACES_STAND_IN;
use lab_kernel::SimDuration;
use lab_session::Session;
use lab_session::explore::possible_failures;
use lab_view::weak_point::{Plan, Search, Service, WeakPoint};
use lab_world::fault::FaultTarget;

use crate::plan::ASSUMED_NETWORK;

const LOSSES: [&str; 6] =
    ["HostPowerLost", "WitnessLost", "NetworkDown", "ArrayDown", "DriveFailed", "RackPowerLost"];
/// Pairs grow with the square, so only the hosts with the most VMs take part in them.
pub(super) const PAIRED_HOSTS: usize = 6;
/// The number of due events that one call of `advance` handles.
const BUDGET: u64 = 400;

/// One search with pairs, and one without for the remaining hosts.
pub(super) struct Survey([Search; 2]);

impl Survey {
    pub(super) fn new(lab: &Session, services: &[Service]) -> Self {
        let mut hosts: Vec<_> = lab.world().hosts.iter().collect();
        hosts.sort_by_key(|(_, host)| Reverse(host.instances.len()));
        let mut quiet: Vec<FaultTarget> =
            hosts.iter().skip(PAIRED_HOSTS).map(|(id, _)| FaultTarget::Host(*id)).collect();
        let drives = lab.world().drives().filter(|it| quiet.contains(&FaultTarget::Host(it.host)));
        quiet.extend(drives.map(|it| FaultTarget::Drive(it.id)).collect::<Vec<_>>());
        let losses = possible_failures(&lab.fork()).into_iter().filter(|fault| LOSSES.contains(&fault.name));
        let is_stand_in = |target| match target {
            FaultTarget::Array(id) => lab.world().arrays[id].name.is(SPACES_STAND_IN),
            FaultTarget::Network(id) => lab.world().networks[id].name.is(ASSUMED_NETWORK),
            _ => false,
        };
        let (alone, paired) = losses
            .filter(|fault| !is_stand_in(fault.target))
            .partition(|fault| quiet.contains(&fault.target));
        let search = |pairs, faults| {
            Search::new(lab, Plan { pairs, ..Plan::usual_for(lab.world()) }, Some(services.to_vec()))
                .among(faults)
        };
        Self([search(true, paired), search(false, alone)])
    }

    /// True once it is done.
    pub(super) fn advance(&mut self) -> bool {
        self.0.iter_mut().all(|search| search.advance(BUDGET))
    }

    pub(super) fn permille(&self) -> u32 {
        let [paired, alone] = self.0.each_ref().map(Search::progress);
        ((paired.0 + alone.0) * 1_000 / (paired.1 + alone.1).max(1)) as u32
    }

    pub(super) fn downtime_without_failure(&self) -> Option<String> {
        self.0[0].downtime_without_failure()
    }

    /// The weak points of each case with this many simultaneous failures.
    pub(super) fn cases(&self, failures: usize) -> impl Iterator<Item = &[WeakPoint]> {
        let all = self
            .0
            .iter()
            .flat_map(|search| search.found().chunk_by(|one, next| one.failures == next.failures));
        all.filter(move |case| case[0].failures.len() == failures)
    }

    /// The downtime of all services in all those cases.
    pub(super) fn downtime(&self, failures: usize) -> SimDuration {
        self.cases(failures).flatten().fold(SimDuration::ZERO, |sum, point| sum + point.down)
    }

    /// Counts the cases after which something stays down.
    pub(super) fn count_lasting(&self, failures: usize) -> usize {
        self.cases(failures).filter(|case| case.iter().any(|point| !point.is_back)).count()
    }

    /// Whether the loss of the witness alone keeps something down.
    pub(super) fn needs_witness(&self) -> bool {
        self.cases(1)
            .flatten()
            .any(|it| !it.is_back && matches!(it.failures[0].target, FaultTarget::Witness(_)))
    }

    /// Less is better. Single failures are far more likely than pairs, and a few seconds are no gain.
    pub(super) fn harm(&self) -> (usize, u64, usize) {
        let stay_down = self.cases(1).flatten().filter(|point| !point.is_back).count();
        let minutes = self.cases(1).flatten().map(|point| point.down.as_millis() / 60_000).sum();
        (stay_down, minutes, self.count_lasting(2))
    }
}
