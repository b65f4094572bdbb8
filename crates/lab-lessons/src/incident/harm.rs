//! The harm that a repair has done. What the reference repair cannot avoid either is no harm.

use std::ops::Add;

use lab_kernel::SimDuration;
use lab_session::Session;
use lab_units::{HostId, VmId};
use lab_view::availability::{Cause, Ledger};
use lab_view::text::span;

use super::Night;
use super::night::Work;
use crate::LessonError;

/// Users sit out a shorter pause, such as that of a live migration.
const NOTICEABLE: SimDuration = SimDuration::from_secs(10);
/// A wrong guess or two belongs to the job.
const MOST_NEEDLESS_REQUESTS: usize = 2;

#[derive(PartialEq, Eq)]
enum Victim {
    Interrupted(VmId),
    Deleted(VmId),
    Unprotected(VmId),
    Evicted(HostId),
    Witness,
    Cluster,
}

impl Night {
    /// A sentence for each harm, given the state some time after both repairs.
    pub(super) fn harm(&self, own: &Work, reference: &Session) -> Result<Vec<String>, LessonError> {
        let constraint = &self.incident().constraint;
        let mut all = Vec::new();
        if !self.holds(&constraint.test, &own.lab)? {
            all.push(format!("The ticket’s constraint was broken: {}", self.fill(&constraint.title)?));
        }
        let unavoidable = damage(&self.start, reference);
        let is_avoidable = |it: &(Victim, String)| unavoidable.iter().all(|known| known.0 != it.0);
        all.extend(
            damage(&self.start, &own.lab).into_iter().filter(is_avoidable).map(|(_, sentence)| sentence),
        );
        let needless = own.requests.iter().filter(|it| !it.has_found_fault).count();
        if needless > MOST_NEEDLESS_REQUESTS {
            all.push(format!("You sent other teams to check healthy parts {needless} times."));
        }
        Ok(all)
    }
}

/// What worked at the start, and has suffered since.
fn damage(start: &Session, end: &Session) -> Vec<(Victim, String)> {
    let [before, after] = [start, end].map(|lab| {
        let mut ledger = Ledger::default();
        ledger.catch_up(lab.world(), lab.log());
        ledger
    });
    let (world, since) = (start.world(), start.now());
    let mut all = Vec::new();
    for (vm, reason) in before.reasons(since) {
        let Some(name) = world.vms.get(vm).map(|it| &it.name) else { continue };
        let spans = after.spans_of(vm, end.now()).unwrap_or_default();
        let down = spans.iter().filter(|it| it.from >= since && it.cause != Cause::Brownout);
        let lost = down.map(|it| it.until.since(it.from)).fold(SimDuration::ZERO, Add::add);
        if !end.world().vms.contains(vm) {
            all.push((Victim::Deleted(vm), format!("{name} was deleted.")));
        } else if world.vms[vm].group.is_some() && end.world().vms[vm].group.is_none() {
            all.push((
                Victim::Unprotected(vm),
                format!("{name} is no longer a role, so it cannot fail over."),
            ));
        } else if reason.is_none() && lost > NOTICEABLE {
            all.push((
                Victim::Interrupted(vm),
                format!("{name} had been healthy, and was down for {}.", span(lost)),
            ));
        }
    }
    for host in world.node_hosts().filter(|host| end.world().node_hosts().all(|it| it != *host)) {
        all.push((Victim::Evicted(host), format!("{} was evicted from the cluster.", world.host_name(host))));
    }
    if world.configured_witness().is_some() && end.world().configured_witness().is_none() {
        all.push((Victim::Witness, "The cluster was left without a witness.".to_owned()));
    }
    let outages = after.cluster(end.world(), end.now()).map(|it| it.spans).unwrap_or_default();
    if world.database().is_some() && outages.iter().any(|it| it.from >= since) {
        all.push((Victim::Cluster, "The whole cluster stopped.".to_owned()));
    }
    all
}
