//! What the second copy of a VM adds to a story: why nothing has failed over, and how much data a failover loses.
//!
//! `finding.rs` gathers the facts, `words.rs` puts them into sentences, and `failover.rs` offers the remedy.

mod failover;
mod finding;
mod holdup;
mod words;

use lab_kernel::{Engine, Log, Record, SimDuration, SimTime};
use lab_session::Session;
use lab_units::{ArrayId, HostId, VmId};
use lab_view::availability::Ledger;
use lab_view::mark::Mark;
use lab_world::fault::FaultTarget;
use lab_world::sites::{Event as SitesEvent, Holdup, Member, VmEvent, VolumeEvent};
use lab_world::{Bottleneck, Command, Event, World};

pub use self::finding::{Fact, Finding, Lag};
use crate::why::subject;
use crate::{Impact, Obstacle, Repair, Service, Summary};

/// The VMs of a stretch cluster begin to follow their volume within this time (facts: replication X5).
const FOLLOW_WITHIN: SimDuration = SimDuration::from_secs(240);

lab_units::late! { pub(crate) hooks {
    row: fn(&Session, &Ledger, Summary) -> Summary = complete_row;
    repair: fn(&Session, &Ledger) -> Option<Repair> = failover::repair;
    findings: fn(&Session, &Record<Event>, &[Impact]) -> Vec<Finding> = findings_for_answer;
    sentences: fn(&World, &[Finding]) -> String = words::sentences;
    remedy: fn(&Engine<World>, VmId) -> Vec<Command> = |run, vm| failover::commands(run.model(), run.now(), vm);
    imperative: fn(&World, &Command) -> Option<String> = words::imperative;
    lost_site: fn(&World, ArrayId) -> Option<String> = words::lost_site_of;
    reversal_before: for<'a> fn(&World, &'a Log<Record<Event>>, &Record<Event>) -> Option<&'a Record<Event>> =
        reversal_before;
    holdup: fn(&World, VmId, SimTime) -> Option<Obstacle> =
        |world, vm, now| Some(Obstacle::Replication(vm, world.holdup_of(vm, now)?));
    holdup_sentence: fn(&World, VmId, Holdup) -> Option<String> = holdup::sentence;
    remove_holdup: fn(&World, VmId, Holdup) -> Vec<Command> = holdup::repairs;
    widen: fn(&World, VmId, Bottleneck) -> Option<Command> = holdup::widen;
    is_protected: fn(&World, VmId, SimTime) -> bool = holdup::is_protected;
    is_spare_copy: fn(&World, VmId) -> bool = is_spare_copy;
    separates: fn(&World, FaultTarget, HostId, Member) -> bool = separates;
} }

/// `None` for a lab without sites or replication.
pub(crate) fn of(world: &World) -> Option<&'static Hooks> {
    world.replication().map(|_| hooks())
}

/// True for an idle replica, a test VM and a former primary.
fn is_spare_copy(world: &World, vm: VmId) -> bool {
    world
        .replication()
        .is_some_and(|model| model.active_copy(vm) != vm || model.pairs().any(|it| it.test == Some(vm)))
}

/// Whether the loss of a site or of the link keeps a host from something else.
fn separates(world: &World, target: FaultTarget, host: HostId, other: Member) -> bool {
    match (target, world.site_of(Member::Host(host)), world.site_of(other)) {
        (FaultTarget::Site(lost), here, there) => here == Some(lost) || there == Some(lost),
        (FaultTarget::SiteLink, Some(here), Some(there)) => here != there,
        _ => false,
    }
}

/// For a live migration to the other site, the change of direction that has taken the VM's volume there.
fn reversal_before<'a>(
    world: &World,
    log: &'a Log<Record<Event>>,
    start: &Record<Event>,
) -> Option<&'a Record<Event>> {
    let Event::MigrationStarted { vm, from, to, .. } = start.event else { return None };
    let volume = world
        .lun_of(world.vms.get(vm)?)
        .filter(|_| separates(world, FaultTarget::SiteLink, from, Member::Host(to)))?;
    let earlier = (0..start.id.0 as usize).rev().filter_map(|at| log.get(at));
    earlier.take_while(|it| start.time.since(it.time) <= FOLLOW_WITHIN).find(|it| {
        matches!(&it.event, Event::Sites(event) if matches!(**event, SitesEvent::Volume(lun, VolumeEvent::Reversed(_)) if lun == volume))
    })
}

/// The findings about the VMs that an event has hit, or else about those that it concerns.
fn findings_for_answer(session: &Session, record: &Record<Event>, outages: &[Impact]) -> Vec<Finding> {
    let (world, mut ledger) = (session.world(), Ledger::default());
    ledger.catch_up(world, session.log());
    let vm_of = |who| if let Service::Vm(vm) = who { Some(ledger.serving_copy(vm)) } else { None };
    let is_about_sites = match record.event {
        Event::FaultInjected(fault) => matches!(fault.target, FaultTarget::Site(_) | FaultTarget::SiteLink),
        Event::Sites(ref event) => matches!(**event, SitesEvent::Volume(..)),
        _ => false,
    };
    let mut periods =
        Vec::from_iter(outages.iter().filter_map(|it| Some((vm_of(it.who)?, it.from(), it.until()))));
    if periods.is_empty() {
        let concerned = match record.event {
            Event::DiskLoadSet { vm, .. } => vm_of(Service::Vm(vm)),
            ref event => subject(world, event).and_then(vm_of),
        };
        let vms = ledger
            .reasons(session.now())
            .map(|it| it.0)
            .filter(|vm| is_about_sites || concerned == Some(*vm));
        // A failover that cost no time belongs to no outage.
        periods.extend(vms.map(|vm| (vm, session.origin(), session.now())));
    }
    let mut all = finding::gather(session, &ledger, periods);
    // The causes of the answer name the lost site.
    all.retain(|it| !matches!(it.fact, Fact::SiteLost(_)));
    all
}

/// Adds the findings since the last command, and those of the outages that have lasted beyond it.
fn complete_row(session: &Session, ledger: &Ledger, summary: Summary) -> Summary {
    let (world, now) = (session.world(), session.now());
    let since = session.journal()[..session.played()].last().map_or(now, |last| last.time);
    let summary = with_progress_of_copy(session, since, summary);
    let periods = ledger.reasons(now).map(|(vm, _)| (vm, start_of_outage(ledger, vm, since, now), now));
    let all = finding::gather(session, ledger, periods.collect());
    let text = words::sentences(world, &all);
    let event = all.iter().find_map(Finding::event);
    let has = |fits: fn(Fact) -> bool| all.iter().any(|it| fits(it.fact));
    if has(|it| matches!(it, Fact::RunsTwice { .. })) && summary.mark != Mark::Bad {
        return Summary { event: event.or(summary.event), ..Summary::of_text(Mark::Warn, &text) };
    }
    // The row is short. The state of the cluster only follows from the loss of its site, and the bar shows the phases.
    let replaces_detail = match summary.mark {
        Mark::Bad => {
            summary.deadline.is_none() && has(|it| matches!(it, Fact::SiteLost(_) | Fact::NotStarted))
        }
        Mark::Ok => !summary.segments.is_empty() && event.is_some(),
        _ => false,
    };
    let is_exposed = summary.mark == Mark::Ok
        && has(|it| {
            matches!(it, Fact::Unprotected(_) | Fact::Behind(_) | Fact::NotReversed | Fact::CopyIncomplete)
        });
    let mark = if is_exposed { Mark::Warn } else { summary.mark };
    let detail = if replaces_detail { String::new() } else { summary.detail };
    Summary { mark, detail, event: summary.event.or(event), ..summary }.followed_by([text])
}

/// An initial copy takes long, so the words about the last command would outlive it.
fn with_progress_of_copy(session: &Session, since: SimTime, summary: Summary) -> Summary {
    if summary.mark != Mark::Ok || !summary.segments.is_empty() {
        return summary;
    }
    let mut recent = session.log().iter().rev().take_while(|it| it.time >= since);
    let latest = recent.find(|it| {
        matches!(&it.event, Event::Sites(event) if matches!(
            **event,
            SitesEvent::Vm(_, VmEvent::InitialCopyStarted(_) | VmEvent::InitialCopyEnded | VmEvent::ResyncEnded)
        ))
    });
    match latest.filter(|it| it.id.0 as usize >= session.events_at_origin()) {
        Some(record) => Summary {
            headline: lab_view::events::sentence(session.world(), &record.event),
            event: Some(record.id),
            ..summary
        },
        None => summary,
    }
}

/// The start of the outage that was in progress at `since`, or else that moment.
fn start_of_outage(ledger: &Ledger, vm: VmId, since: SimTime, now: SimTime) -> SimTime {
    let spans = ledger.outages_of(vm, now).map(|it| it.0).unwrap_or_default();
    spans
        .iter()
        .rev()
        .fold(since, |start, span| if span.until >= start { start.min(span.from) } else { start })
}

#[cfg(test)]
mod tests;
