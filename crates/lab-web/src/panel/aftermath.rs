//! The result of the last command: which VMs stopped, for how long, and why.

use lab_charts::text::duration;
use lab_cluster::Note;
use lab_kernel::{SimDuration, SimTime};
use lab_session::Session;
use lab_units::{HostId, ServiceId};
use lab_view::availability::{AvailabilityView, Cause, Ledger};
use lab_view::service::Downtime;
use lab_view::text::listed;
use lab_view::vm::{VmState, vm_state};
use lab_view::{cluster, storage};
use lab_world::service::ServiceEvent;
use lab_world::{Command, Event, World};

use super::result::Outcome;
use crate::lab::Lab;
use crate::widget::status::Mark;

/// A VM that has had downtime since the command.
struct Hit {
    name: String,
    host: HostId,
    /// Why it is still down.
    down: Option<Cause>,
    /// Its downtime so far, by cause.
    took: Vec<(Cause, SimDuration)>,
}

impl Hit {
    fn since(world: &World, view: &AvailabilityView, since: SimTime) -> Option<Hit> {
        // An outage already in progress counts from its start.
        let lost = view.spans.iter().rev().filter(|span| span.cause.is_lost());
        let since =
            lost.fold(since, |since, span| if span.until >= since { since.min(span.from) } else { since });
        let mut took: Vec<(Cause, SimDuration)> = Vec::new();
        let mut spans = view.spans.iter().filter(|span| span.cause.is_lost() && span.until > since);
        for span in spans.clone() {
            let time = span.until.since(span.from.max(since));
            match took.iter_mut().find(|(cause, _)| *cause == span.cause) {
                Some((_, sum)) => *sum += time,
                None => took.push((span.cause, time)),
            }
        }
        let last = spans.next_back()?;
        let is_up = matches!(vm_state(world, view.vm), VmState::Running | VmState::Moving);
        let down = (!is_up && last.until == view.now).then_some(last.cause);
        Some(Hit { name: view.name.to_string(), host: world.vm_place(view.vm), down, took })
    }

    fn lost(&self) -> SimDuration {
        self.took.iter().fold(SimDuration::ZERO, |sum, (_, time)| sum + *time)
    }
}

/// The result so far; `None` before the first command.
pub(super) fn aftermath(lab: &Lab, ledger: &mut Ledger) -> Option<Outcome> {
    let session = &lab.session;
    let (world, last) = (session.world(), session.journal()[..session.played()].last()?);
    let (since, log) = (last.time, session.log());
    let news = || {
        log.iter().rev().take_while(|it| it.time >= since && it.id.0 as usize >= session.events_at_origin())
    };
    let plain = |mark, text: String| Some(Outcome { mark, text, event: None, deadline: None });
    if let Some(failed) = crate::show::events::failure_of_last(session) {
        return Some(Outcome { event: Some(failed.0), ..plain(Mark::Warn, failed.1)? });
    }
    if crate::action::takes_time(world, &last.command).is_none() {
        let own = news().find(|record| record.time == since && record.cause.is_none());
        return plain(
            Mark::Ok,
            own.map_or_else(
                || "The setting was changed.".to_owned(),
                |it| lab_view::explain::sentence(world, &it.event),
            ),
        );
    }
    if session.now() <= since {
        return plain(Mark::Moving, "Nothing more happens until you press Run.".to_owned())
            .filter(|_| !lab.is_running);
    }
    if let Some(moving) = world.migrations.values().rev().take(MOST_NAMED).find(|it| it.ended.is_none()) {
        return plain(
            Mark::Moving,
            format!(
                "{} keeps running while its memory is copied to {}.",
                world.vms[moving.vm].name,
                world.host_name(moving.to)
            ),
        );
    }
    ledger.catch_up(world, log);
    let (mark, text) = downtime(session, &ledger.views(world, session.now()), since)
        .unwrap_or_else(|| (Mark::Ok, unharmed(world, &last.command)));
    let tells = |event: &Event| match event {
        Event::Service(_, ServiceEvent::Up | ServiceEvent::Down(_)) => 2,
        Event::VmStarted { .. }
        | Event::VmStopped { .. }
        | Event::VmCritical { .. }
        | Event::MigrationCompleted { .. } => 1,
        _ => 0,
    };
    let event = news().max_by_key(|record| (tells(&record.event), record.id)).map(|record| record.id);
    Some(Outcome { mark, text, event, deadline: end_of_waiting(session).filter(|_| mark == Mark::Bad) })
}

/// When the cluster stops waiting for the most recently isolated node.
fn end_of_waiting(session: &Session) -> Option<SimTime> {
    let database = session.world().database().filter(|database| !database.isolated().is_empty())?;
    let began = session
        .log()
        .iter()
        .rev()
        .find(|it| matches!(it.event, Event::Cluster { note: Note::NodeIsolated(_), .. }))?;
    Some(began.time + database.resiliency_period()).filter(|end| *end > session.now())
}

/// More VMs than this are counted, not named.
const MOST_NAMED: usize = 5;

fn few(names: &[String]) -> String {
    if names.len() > MOST_NAMED { format!("{} VMs", names.len()) } else { listed(names.to_vec()) }
}

/// Describes the downtime after `since` and its causes; `None` if there was none.
fn downtime(session: &Session, views: &[AvailabilityView], since: SimTime) -> Option<(Mark, String)> {
    let world = session.world();
    let mark = |is_down| if is_down { Mark::Bad } else { Mark::Ok };
    // The clients of a service do not care which of its VMs runs.
    let services: Vec<String> =
        world.services.ids().filter_map(|id| of_service(session, id, since)).collect();
    if !services.is_empty() {
        return Some((mark(world.services.values().any(|it| it.outage.is_some())), services.join(" ")));
    }
    let hits: Vec<Hit> = views.iter().filter_map(|view| Hit::since(world, view, since)).collect();
    let mut told: Vec<String> = turned_off(views, since).into_iter().collect();
    if hits.is_empty() && told.is_empty() {
        return None;
    }
    for cause in Cause::OF_VMS {
        let down = hits.iter().filter(|hit| hit.down == Some(cause));
        let names: Vec<String> = down.map(|hit| hit.name.clone()).collect();
        if !names.is_empty() {
            told.push(format!("{} {} down. {}", few(&names), is(&names), so_far(world, cause)));
        }
    }
    let back: Vec<&Hit> = hits.iter().filter(|hit| hit.down.is_none()).collect();
    if let Some(longest) = back.iter().max_by_key(|hit| hit.lost()) {
        let together = back.iter().all(|hit| hit.host == longest.host);
        let names: Vec<String> = back.iter().map(|hit| hit.name.clone()).collect();
        let share = |time: &SimDuration| {
            if longest.took.len() == 1 { "all of it".to_owned() } else { duration(time.as_nanos()) }
        };
        let parts = longest.took.iter().map(|(cause, time)| part(*cause, &share(time))).collect();
        told.push(format!(
            "{} {} running {} after {} of downtime: {}.",
            few(&names),
            is(&names),
            if together { format!("on {}", world.host_name(longest.host)) } else { "again".to_owned() },
            duration(longest.lost().as_nanos()),
            listed(parts),
        ));
    }
    Some((mark(hits.iter().any(|hit| hit.down.is_some())), told.join(" ")))
}

/// The last outage of a service, unless it was over by then.
fn of_service(session: &Session, service: ServiceId, since: SimTime) -> Option<String> {
    let last = Downtime::read(service, session.log(), 0, session.now())
        .gaps
        .pop()
        .filter(|gap| gap.until > since)?;
    lab_view::service::summary(session.world(), session.log(), last.event, session.now())
}

/// The VMs that were stopped on request, which is no downtime.
fn turned_off(views: &[AvailabilityView], since: SimTime) -> Option<String> {
    let is_off = |view: &&AvailabilityView| {
        view.spans.last().is_some_and(|it| it.cause == Cause::Ordered && it.from >= since)
    };
    let names: Vec<String> = views.iter().filter(is_off).map(|view| view.name.to_string()).collect();
    (!names.is_empty()).then(|| format!("You stopped {}.", few(&names)))
}

/// Explains why no VM has stopped.
fn unharmed(world: &World, command: &Command) -> String {
    if world.cluster().is_none() {
        return "No VM has stopped.".to_owned();
    }
    let nodes = world.hosts.ids().filter(|host| world.node_of(*host).is_some()).count();
    let up = world.cluster_services().filter(|its| its.is_quorate()).count();
    let mut told = vec![format!("No VM has stopped. The cluster is running on {up} of {nodes} nodes.")];
    if up == nodes && matches!(command, Command::CutNetwork { .. }) {
        told.push("Heartbeats use every cluster network, and one is enough.".to_owned());
    }
    for (id, lun) in world.luns.iter() {
        let sentence =
            |(host, mode)| storage::mode_sentence(world.host_name(host).as_str(), lun.name.as_str(), mode);
        told.extend(storage::redirected(world, id).into_iter().map(sentence));
    }
    let votes = cluster::cluster(world)
        .and_then(|view| view.votes)
        .filter(|votes| votes.held < votes.total || matches!(command, Command::Inject(_)));
    told.extend(votes.map(|it| {
        format!(
            "It has {} of {} and needs {}.",
            it.held,
            lab_charts::text::counted(it.total.0 as usize, "vote"),
            it.needed
        )
    }));
    told.join(" ")
}

fn is(names: &[String]) -> &'static str {
    if names.len() == 1 { "is" } else { "are" }
}

/// Describes how the cluster is handling the outage.
fn so_far(world: &World, cause: Cause) -> String {
    let period = world.database().map(|database| database.resiliency_period()).unwrap_or_default();
    match cause {
        Cause::Detection => "The cluster has not confirmed the failure yet.".to_owned(),
        Cause::Waiting if world.database().is_some_and(|it| !it.isolated().is_empty()) => format!(
            "The cluster has noticed. It gives a lost node up to {} to come back before another node takes over.",
            duration(period.as_nanos())
        ),
        Cause::Waiting => "The cluster has noticed, but no other node can take over yet.".to_owned(),
        Cause::Restart => "The restart is under way.".to_owned(),
        Cause::QuorumLost => {
            "The cluster has lost quorum: too few votes are left, so no node may run a VM.".to_owned()
        }
        Cause::Storage => "A VM is paused while its disk does not answer.".to_owned(),
        _ => cause.meaning().to_owned(),
    }
}

fn part(cause: Cause, time: &str) -> String {
    match cause {
        Cause::Detection => format!("{time} to detect and confirm the failure"),
        Cause::Waiting => format!("{time} waiting for the lost node"),
        Cause::Restart => format!("{time} to start"),
        Cause::Planned => format!("{time} to be stopped and brought back"),
        Cause::Blackout => format!("{time} for the last step of the live migration"),
        Cause::QuorumLost => format!("{time} without quorum"),
        _ => format!("{time} for “{}”", cause.word()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::address::Wish;

    /// The result after running each command for some seconds.
    fn after(commands: &[Command], seconds: u64) -> String {
        let mut lab = Lab::open(&Wish::Break).expect("it is a lab");
        for command in commands {
            lab.session.submit(command.clone()).expect("it can be done");
            lab.session.advance_by(SimDuration::from_secs(seconds));
        }
        aftermath(&lab, &mut Ledger::default()).map(|it| it.text).expect("something was done")
    }

    #[test]
    fn each_suggestion_gets_its_own_reason() {
        let tries = super::super::guide::suggestions(&Lab::open(&Wish::Break).expect("it is a lab"));
        let [power, heartbeat, storage, witness] = [0, 1, 2, 3].map(|at| tries[at].2.command.clone());
        let off = Command::Vm { vm: lab_units::VmId(0), action: lab_world::command::VmAction::TurnOff };
        let table = [
            (vec![heartbeat.clone()], "Heartbeats use every cluster network"),
            (vec![storage], "HV1 reaches Volume1"),
            (vec![witness.clone()], "It has 1 of 1 vote and needs 1."),
            (vec![witness, power.clone()], "are down. The cluster has lost quorum"),
            (vec![off], "You stopped SQL1."),
        ];
        for (commands, reason) in table {
            let words = after(&commands, 120);
            assert!(words.contains(reason), "{words}");
        }
        assert_eq!(
            after(&[power.clone(), heartbeat], 12),
            after(&[power], 24),
            "an outage counts from its start"
        );
    }

    #[test]
    fn the_question_who_restarts_the_vms_is_answered_on_the_spot() {
        let mut lab = Lab::open(&Wish::Break).expect("it is a lab");
        lab.session.advance_by(SimDuration::from_secs(10));
        assert_eq!(aftermath(&lab, &mut Ledger::default()).map(|it| it.text), None, "nothing was done");
        lab.submit(Command::CutPower(vec![HostId(0)])).unwrap_or_else(|reason| panic!("{reason:?}"));
        assert_eq!(aftermath(&lab, &mut Ledger::default()).map(|it| it.text), None, "no time has passed");
        lab.session.advance_by(SimDuration::from_secs(1));
        let words = aftermath(&lab, &mut Ledger::default()).map(|it| it.text).expect("a host is lost");
        assert!(words.ends_with("down. The cluster has not confirmed the failure yet."), "{words}");
        lab.session.advance_by(SimDuration::from_secs(300));
        let words = aftermath(&lab, &mut Ledger::default()).map(|it| it.text).expect("a host is lost");
        assert!(words.contains("running on HV2 after"), "{words}");
        assert!(words.contains("to detect and confirm the failure"), "{words}");
    }
}
