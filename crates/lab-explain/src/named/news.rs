//! Which event the steps are about. The newest one is often only a repair, or a part of the set-up.

use lab_cluster::{ClusterEvent, Drain};
use lab_kernel::{EventId, Record};
use lab_session::Session;
use lab_units::ClusterId;
use lab_view::events::{cluster_of, concerns_cluster, is_bad_news, is_hidden, newest_in};
use lab_world::Event;
use lab_world::spaces::Event as Spaces;
use lab_world::upkeep::{Stage, UpkeepEvent};

use super::faults::{failure_behind, failure_of_part, is_failure, repair_of};
use super::periods::{self, Period};
use super::timeline::Entries;
use super::{Thing, is_warning, run};
use crate::action::{is_maintenance, leads_to_updating_run};
use crate::chain::copies::spaces_event;
use crate::chain::root_cause;
use crate::effect::SLACK;
use crate::why::{is_blackout, is_set_up, outage_of, subject, trace_root};
use crate::{AT_ONCE, Impact, Service, impact_of};

pub(super) struct News<'a> {
    pub(super) record: &'a Record<Event>,
    /// The outage that it is a part of.
    pub(super) outage: Option<Impact>,
    /// Later events that belong among the steps, such as the repair.
    pub(super) sequels: Vec<EventId>,
    /// What is still wrong with a volume.
    pub(super) now: Option<String>,
}

impl<'a> News<'a> {
    pub(super) fn of(session: &'a Session, thing: &Thing<'_>, entries: &Entries<'a>) -> Option<Self> {
        if let Some(news) = of_degraded_volume(session, thing) {
            return Some(news);
        }
        let news = latest_news(session, thing)?;
        // These follow almost any work on a node.
        let is_echo = matches!(news.record.event, Event::Spaces(_) | Event::RouteDown { .. });
        let is_stale =
            news.is_set_up(session) || is_echo && (thing.cluster.is_some() || thing.volume.is_some());
        // Why a node was away matters more than what that did to users.
        let is_about_users = thing.host.is_none() || thing.vm.is_some();
        let newest = entries.own_outages().max_by_key(|it| (it.until(), it.lost()));
        let outage = newest.filter(|it| is_stale || is_about_users && news.is_aside(session, it));
        let told = outage.or(news.outage.as_ref()).filter(|_| is_about_users);
        let outage = told.and_then(|it| worse_than_update(session, entries, it)).or(outage);
        if let Some(outage) = outage {
            return Some(Self {
                outage: Some(outage.clone()),
                ..Self::new(session, session.event(outage.phases[0].event)?)
            });
        }
        Some(entries.most_severe().filter(|_| is_stale).map_or(news, |it| Self::new(session, it.record)))
    }

    fn new(session: &Session, record: &'a Record<Event>) -> Self {
        let outage = outage_of(session.world(), session.log(), record, session.now());
        Self { record, outage, sequels: Vec::new(), now: None }
    }

    pub(super) fn is_set_up(&self, session: &Session) -> bool {
        is_set_up(session, self.record.id) && self.outage.is_none()
    }

    /// True if it is older than an outage, or only its repair, or maintenance that went well.
    fn is_aside(&self, session: &Session, outage: &Impact) -> bool {
        let is_harmless = self.outage.as_ref().is_none_or(|it| is_blackout(session, it));
        if !is_harmless || is_warning(&self.record.event) || is_failure(&self.record.event) {
            // A warning during an ongoing outage may say what prolongs it.
            let covered = if outage.state.is_some() { outage.from() } else { outage.until() + AT_ONCE };
            return is_harmless && self.record.time < covered;
        }
        trace_root(session, self.record.id).is_none_or(|cause| {
            cause.time <= outage.until()
                || cause.command.is_some_and(|at| is_maintenance(&session.journal()[at].command))
        })
    }
}

/// An updating run may stop a service briefly at each node's turn. That must not hide a longer outage before it.
fn worse_than_update<'e>(session: &Session, entries: &'e Entries<'_>, told: &Impact) -> Option<&'e Impact> {
    let longest = entries.own_outages().max_by_key(|it| it.lost())?;
    let is_by_update = || {
        let command = trace_root(session, told.phases[0].event).and_then(|it| it.command);
        command.is_some_and(|at| leads_to_updating_run(&session.journal()[at].command))
    };
    (told.state.is_none() && longest.lost() > told.lost() + SLACK && is_by_update()).then_some(longest)
}

fn latest_news<'a>(session: &'a Session, thing: &Thing<'_>) -> Option<News<'a>> {
    let (name, periods) =
        (thing.name, if thing.cluster.is_some() { Vec::new() } else { periods::of(session, thing) });
    let own = newest_in(session.world(), session.log(), thing.within, name);
    let news = own
        .into_iter()
        .chain(thing.cluster.and_then(|id| news_of_cluster(session, id)))
        .max_by_key(|it| it.id)?;
    if !is_routine(session, news) {
        return Some(News::new(session, news));
    }
    let (failure, sequel) = match failure_of_part(session, thing).filter(|it| it.id > news.id) {
        Some(failure) => (failure, repair_of(session, failure)),
        None => {
            let failure = failed_update(session, name, news)
                .or_else(|| pause_behind(session, &periods, news))
                .or_else(|| {
                    failure_behind(session, news).map(|it| own_exit(thing, &periods, it).unwrap_or(it))
                })
                .or_else(|| failed_move(session, thing, news))
                .unwrap_or(news);
            (earlier_outage(session, thing, failure).unwrap_or(failure), Some(news))
        }
    };
    let later = periods.iter().filter(|it| !it.is_symptom() && it.end.is_none_or(|end| end.id > failure.id));
    let sequels = later.flat_map(Period::events).chain(sequel.map(|it| it.id)).collect();
    let news = News::new(session, failure);
    Some(News { sequels, outage: news.outage.filter(|_| !is_set_up(session, failure.id)), ..news })
}

/// After a cold start a node's return may follow from that of another. Its own exit is what the question is about.
fn own_exit<'a>(
    thing: &Thing<'_>,
    periods: &[Period<'a>],
    failure: &Record<Event>,
) -> Option<&'a Record<Event>> {
    let Event::HostOff(host) = failure.event else { return None };
    let is_open = |it: &&Period<'_>| it.start.id < failure.id && it.end.is_none_or(|end| failure.id < end.id);
    periods.iter().rfind(is_open).filter(|_| thing.host != Some(host)).map(|it| it.start)
}

/// If the news of a host follows from an updating run that gave it up, the event with which it did.
fn failed_update<'a>(session: &'a Session, name: &str, news: &Record<Event>) -> Option<&'a Record<Event>> {
    let world = session.world();
    let stage = |record: &Record<Event>| match record.event {
        Event::Upkeep(UpkeepEvent::Updating(host, stage)) if world.host_name(host).is(name) => Some(stage),
        _ => None,
    };
    stage(root_cause(world, session.log(), news.id)?)?;
    run(session).find(|it| stage(it).is_some()).filter(|it| stage(it) == Some(Stage::Failed))
}

/// A VM that could not move is reported as online again, which is no news of its own.
fn failed_move<'a>(
    session: &'a Session,
    thing: &Thing<'_>,
    news: &Record<Event>,
) -> Option<&'a Record<Event>> {
    let role = session.world().vms[thing.vm?].group?;
    let mut at_once = run(session).skip_while(|it| it.id > news.id).take_while(|it| it.time == news.time);
    at_once.find(|it| matches!(it.event, Event::Cluster { note: ClusterEvent::MoveFailed { group, .. }, .. } if group == role))
}

/// A resume ends the work on a node. This is its start, or what went wrong during it.
fn pause_behind<'a>(
    session: &'a Session,
    periods: &[Period<'a>],
    news: &Record<Event>,
) -> Option<&'a Record<Event>> {
    let Event::Cluster { note: ClusterEvent::NodePaused { node, paused: false }, .. } = news.event else {
        return None;
    };
    let pause = periods.iter().find(|it| it.events().any(|id| id == news.id))?.start;
    let loss = periods.iter().map(|it| it.start).rfind(|it| it.id > pause.id && is_warning(&it.event));
    let failed_drain = run(session).skip_while(|it| it.id > news.id).take_while(|it| it.id > pause.id).find(|it| {
        matches!(it.event, Event::Cluster { note: ClusterEvent::NodeDrain { node: its, drain: Drain::Failed }, .. } if its == node)
            && cluster_of(session.world(), &it.event) == cluster_of(session.world(), &news.event)
    });
    loss.or(failed_drain).or(Some(pause))
}

/// If this VM was already down at a failure, the event with which that began.
fn earlier_outage<'a>(
    session: &'a Session,
    thing: &Thing<'_>,
    failure: &Record<Event>,
) -> Option<&'a Record<Event>> {
    let all = impact_of(session.world(), session.log(), Service::Vm(thing.vm?), session.now())?;
    let outage = all.outages().find(|it| it.from() < failure.time && failure.time < it.until())?;
    session.event(outage.phases.first()?.event)
}

fn is_routine(session: &Session, record: &Record<Event>) -> bool {
    // An outage while a preset was built is no news. One before a lesson is what the lesson is about.
    let is_of_preset =
        |it: Impact| it.state.is_none() && it.until() <= session.origin() && session.log().sealed() == 0;
    !is_warning(&record.event)
        && outage_of(session.world(), session.log(), record, session.now()).is_none_or(is_of_preset)
}

/// A volume that lacks copies is explained by their loss, whatever has happened to it since.
fn of_degraded_volume<'a>(session: &'a Session, thing: &Thing<'_>) -> Option<News<'a>> {
    let world = session.world();
    let csv = &world.csvs[thing.volume?];
    let state = (crate::late::for_drives(world)?.why_degraded)(world, csv.lun)?;
    let volume = &world.virtual_disk(csv.lun)?.name;
    let mut changes = run(session).filter_map(|it| match spaces_event(&it.event)? {
        Spaces::Volume(its, state) if its == volume => Some((it, state)),
        _ => None,
    });
    let (change, _) = changes.next()?;
    // After an outage, the last change is only its end.
    let outage = changes.next().filter(|(_, state)| !state.is_online()).map(|it| it.0);
    let failure = outage.or_else(|| failure_behind(session, change)).unwrap_or(change);
    Some(News { now: Some(state), sequels: vec![change.id], ..News::new(session, failure) })
}

/// The newest warning that is not about the state of a role, or else the newest event.
fn news_of_cluster(session: &Session, cluster: ClusterId) -> Option<&Record<Event>> {
    let (world, log) = (session.world(), session.log());
    let is_own = |event: &Event| concerns_cluster(world, event, cluster);
    run(session)
        .find(|it| is_bad_news(log, it) && subject(world, &it.event).is_none() && is_own(&it.event))
        .or_else(|| log.iter().rev().find(|it| is_own(&it.event) && !is_hidden(log, it)))
}
