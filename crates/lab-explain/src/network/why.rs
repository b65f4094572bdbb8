//! Adds to "Why?" what the log does not show: the state of the networks at the time.

use lab_cluster::settings::table::VLAN;
use lab_cluster::{ClusterEvent, VmFailure};
use lab_kernel::{Advance, Engine, Record};
use lab_session::Session;
use lab_units::MigrationId;
use lab_view::events::cluster_event_of;
use lab_world::converged::{AdapterChange, NetworkEdit};
use lab_world::state::MigrationState;
use lab_world::upkeep::edit::{Edit, VmEdit};
use lab_world::{Event, World};

use super::NetworkState;
use super::finding::{Finding, Lab};
use super::users::{is_cut_off, why_cut_off};
use crate::obstacle::migration_at;
use crate::{Answer, Impact, Obstacle, Service, Suspect, subject};

/// The due entries that the way back to an event may take.
const BUDGET: u64 = 500_000;
/// A migration's effect on storage is looked for at this many changes of its rate.
const RATES_TRIED: usize = 4;

pub(crate) fn suspect(edit: &Edit) -> Option<Suspect> {
    match edit {
        Edit::Network(edit) => match **edit {
            NetworkEdit::ChangeAdapter(_, _, AdapterChange::PortVlans(Some(_)) | AdapterChange::Vlan(_)) => {
                Some(Suspect::Failure)
            }
            NetworkEdit::ChangeTeam(..) => Some(Suspect::Order),
            _ => None,
        },
        Edit::Vm(_, VmEdit::Store(stored)) if stored.key.is(VLAN.name) => Some(Suspect::Order),
        _ => None,
    }
}

pub(crate) fn state(session: &Session, record: &Record<Event>, answer: &Answer) -> NetworkState {
    let (lab, outage) = (Lab::now(session), answer.impact.outage.as_ref());
    if outage.is_none() && answer.obstacles.iter().any(|it| matches!(it, Obstacle::SmallFrames { .. })) {
        return NetworkState::default();
    }
    let slowed = migration_at(lab.world, record).and_then(|id| slowed_storage(session, id));
    let slowed_storage = slowed.is_some();
    let past = outage
        .and_then(|outage| of_outage(session, outage))
        .or(slowed)
        .or_else(|| of_event(Lab::of(&run_up_to(session, record)?), &record.event));
    let present =
        outage.and_then(|it| why_cut_off(session, it)).or_else(|| match subject(lab.world, &record.event) {
            Some(Service::Vm(vm)) => lab.slowed_storage(&|it| it == vm).map(Finding::text),
            _ => of_event(lab, &record.event).filter(|_| past.is_some()),
        });
    let past = past.filter(|it| Some(it) != present.as_ref());
    let vlan =
        (outage.is_none() && !answer.impact.outages.is_empty()).then(|| uncovered_vlan(session, record));
    let mut present = Vec::from_iter(present.into_iter().chain(vlan.flatten()));
    present.dedup();
    NetworkState { slowed_storage, past, present }
}

/// A team that loses a member carries on, so its state does not tell why a VM has been cut off since that instant.
fn uncovered_vlan(session: &Session, record: &Record<Event>) -> Option<String> {
    let (lab, later) = (Lab::now(session), session.log().iter_from(record.id.0 as usize));
    later.take_while(|it| it.time == record.time).find_map(|it| {
        let Event::VmReachable { vm, reachable: false, .. } = it.event else { return None };
        lab.world.vms.get(vm)?;
        lab.world.endpoints_of(vm).find_map(|end| lab.world.missing_vlan(&end))?;
        lab.why_unreachable(Service::Vm(vm))
    })
}

fn of_outage(session: &Session, outage: &Impact) -> Option<String> {
    let phase = outage.phases.iter().find(|phase| is_cut_off(phase.state))?;
    Lab::of(&run_up_to(session, session.event(phase.event)?)?).why_unreachable(outage.who)
}

fn is_rate(event: &Event, id: MigrationId) -> bool {
    matches!(event, Event::MigrationRate { migration, .. } if *migration == id)
}

/// What has kept the migration of this event from getting anything through, although its hosts reach each other.
pub(crate) fn small_frames(session: &Session, record: &Record<Event>) -> Option<Obstacle> {
    let id = migration_at(session.world(), record)?;
    let migration = &session.world().migrations[id];
    let failure = match (cluster_event_of(&record.event), migration.state) {
        (Some(&ClusterEvent::MoveFailed { failure, .. }), _) | (_, MigrationState::Failed(failure)) => {
            Some(failure)
        }
        _ => None,
    };
    // Something else may have ended it first, or have stopped the next move.
    migration.cut.filter(|_| failure.is_none_or(|it| it == VmFailure::PeerLost))?;
    Lab::of(&run_up_to(session, Lab::now(session).newest(&|it| is_rate(it, id))?)?).jumbo_frames(id)
}

fn slowed_storage(session: &Session, id: MigrationId) -> Option<String> {
    let mut rates = session.log().iter().filter(|it| is_rate(&it.event, id)).take(RATES_TRIED);
    rates.find_map(|it| Lab::of(&run_up_to(session, it)?).slowed_storage(&|_| true)).map(Finding::text)
}

fn of_event(lab: Lab<'_>, event: &Event) -> Option<String> {
    if let Event::VmReachable { vm, reachable: false, .. } = event {
        return lab.why_unreachable(Service::Vm(*vm));
    }
    let adapter = lab.troubled_adapters().into_iter().find(|(nic, _)| lab.concerns(*nic, event));
    adapter.map(|it| it.1).or_else(|| lab.degraded_teams(&|team| lab.strikes(team, event))).map(Finding::text)
}

/// The lab right after an event, before the next command. `None` if that was before this run, or is too far to replay.
fn run_up_to(session: &Session, record: &Record<Event>) -> Option<Engine<World>> {
    let (played, id) = (&session.journal()[..session.played()], record.id.0 as usize);
    if id < session.events_at_origin() {
        return None;
    }
    let before = played.partition_point(|entry| entry.time < record.time).checked_sub(1);
    let mut run = before.map_or_else(|| session.at_origin().fork(), |at| session.before_command(at));
    let reach =
        |run: &mut Engine<World>, time| (run.advance_to(time, BUDGET) == Advance::Reached).then_some(());
    for entry in played[before.unwrap_or(0)..].iter().take_while(|entry| entry.time <= record.time) {
        reach(&mut run, entry.time)?;
        if run.log().len() > id {
            break;
        }
        // A command that the run itself refused is refused again.
        _ = run.replay((*entry.command).clone());
    }
    reach(&mut run, record.time)?;
    Some(run)
}
