//! Chooses the story that the row tells: what users felt since the last command, and what happens next.

mod concerns;
mod silent;
mod state;
mod updating;

use lab_cluster::{ClusterEvent, Drain, GroupState, Order};
use lab_kernel::{EventId, Record, SimDuration, SimTime};
use lab_session::Session;
use lab_view::availability::Ledger;
use lab_view::command::{last_command_failure, takes_time};
use lab_view::events::sentence;
use lab_view::mark::Mark;
use lab_view::record::{Entry, entry};
use lab_view::text::listed;
use lab_world::spaces::{Event as Change, Volume};
use lab_world::state::Outcome;
use lab_world::{Command, Event, World};

use self::concerns::{of_idle_cluster, standstills, with_concerns};
use self::state::{cluster_state, count_nodes, present_state, result};
use self::updating::with_updating;
use crate::chain::root_cause;
use crate::{Service, State, Story, Summary};

/// The row is made for every frame, so it follows only this many events back.
const MAX_TRACED: usize = 8;

/// The sentence for a command that has logged nothing, and has no words here.
type Done = fn(&World, &Command) -> String;

impl Summary {
    /// The story so far. Before the first command, it is the present state. `is_running` says whether time passes.
    pub fn latest(session: &Session, ledger: &mut Ledger, is_running: bool, done: Done) -> Self {
        let summary = with_broken_move(of_last_command(session, ledger, is_running, done), session)
            .with_networks(session);
        let summary = with_handovers(unless_stalled(summary, session), session);
        let summary = match crate::sites::of(session.world()) {
            Some(sites) => {
                ledger.catch_up(session.world(), session.log());
                (sites.row)(session, ledger, summary)
            }
            None => summary,
        };
        remove_repeated_sentences(with_concerns(with_updating(summary, session), session))
    }
}

/// Several parts of the row may rest on one fact.
fn remove_repeated_sentences(summary: Summary) -> Summary {
    let mut kept = Vec::new();
    for sentence in summary.detail.split_inclusive(". ").map(str::trim_end) {
        if sentence != summary.headline && !kept.contains(&sentence) {
            kept.push(sentence);
        }
    }
    Summary { detail: kept.join(" "), ..summary }
}

/// A failure may cost no VM, and still end a move that was under way.
fn with_broken_move(summary: Summary, session: &Session) -> Summary {
    if summary.mark != Mark::Ok {
        return summary;
    }
    let newest = events_since_command(session).find(|it| match &it.event {
        Event::Cluster { note, .. } => matches!(note, ClusterEvent::MoveFailed { .. }),
        other => matches!(
            other,
            Event::MigrationStarted { .. } | Event::MigrationFailed { .. } | Event::StorageMoveFailed(_)
        ),
    });
    let failure = newest.filter(|it| !matches!(it.event, Event::MigrationStarted { .. }));
    summary.followed_by(failure.map(|it| sentence(session.world(), &it.event)))
}

/// A wait for a disk is no outage yet, but good news must not hide it.
fn unless_stalled(summary: Summary, session: &Session) -> Summary {
    let stalled = (summary.mark == Mark::Ok).then(|| crate::stalled(session.world())).flatten();
    stalled.map_or(summary, |headline| {
        Summary::of_disk_io(session, SimTime::ZERO).unwrap_or_else(|| Summary::new(Mark::Warn, headline, ""))
    })
}

/// Without its reason, the planned pause of a volume reads like a failure of the storage.
fn with_handovers(summary: Summary, session: &Session) -> Summary {
    let world = session.world();
    let handovers = world.csvs.values().filter_map(|it| lab_view::storage::handover(session, it.lun));
    summary.followed_by(handovers.map(|it| sentence(world, it)).next())
}

fn of_last_command(session: &Session, ledger: &mut Ledger, is_running: bool, done: Done) -> Summary {
    let Some(last) = session.journal()[..session.played()].last() else { return present_state(session) };
    if let Some((event, text)) = last_command_failure(session) {
        return Summary { event: Some(event), ..of_failed_command(session, ledger, last.time, &text) };
    }
    let takes_time = takes_time(session.world(), &last.command).is_some();
    let detail = if is_running { "" } else { "Press Run to continue." };
    let story = Story::since(session, ledger, start_of_story(&last.command, last.time));
    if takes_time && session.now() <= last.time {
        let headline = own_event(session).unwrap_or_else(|| "The command was accepted.".to_owned());
        let is_earlier = story.impacts.iter().all(|it| it.from() < last.time);
        let outage = story.summary(session).filter(|it| is_earlier && it.mark == Mark::Bad);
        return Summary::new(Mark::Moving, headline, detail).followed_by(outage.map(|it| it.headline));
    }
    let last = LastCommand { session, command: &last.command, time: last.time, story, done };
    if takes_time { last.of_slow_command(detail) } else { last.of_instant_command() }
}

fn of_failed_command(session: &Session, ledger: &mut Ledger, time: SimTime, text: &str) -> Summary {
    let mut story = Story::since(session, ledger, time);
    story.impacts.retain(|it| it.state.is_some_and(State::is_lost));
    let is_bad = story.summary(session).is_some_and(|it| it.mark == Mark::Bad);
    Summary::of_text(if is_bad { Mark::Bad } else { Mark::Warn }, text)
        .followed_by([story.text(session.world())])
}

/// A command that has not failed, and what has happened since.
struct LastCommand<'a> {
    session: &'a Session,
    command: &'a Command,
    time: SimTime,
    story: Story,
    done: Done,
}

impl LastCommand<'_> {
    /// Whether users feel something now, or have since the command.
    fn is_felt(&self) -> bool {
        self.story.is_lasting() || self.story.impacts.iter().any(|impact| impact.from() >= self.time)
    }

    fn of_instant_command(&self) -> Summary {
        let Self { session, command, .. } = *self;
        let done = command_sentence(session, command, self.done);
        let is_of_pool = matches!(command.inner(), Command::Spaces(_));
        let repair = || is_of_pool.then(|| Summary::of_copies(session, self.time)).flatten();
        match self.story.summary(session).filter(|_| self.is_felt()).or_else(repair) {
            Some(summary) => summary.followed_by([done]),
            None if matches!(command.inner(), Command::Validate(_)) => {
                summarize_validation(session.world(), &done)
            }
            None => Summary::of_text(Mark::Ok, &done),
        }
    }

    /// The first that has something to say. `detail` goes with work that waits for time to pass.
    fn of_slow_command(&self, detail: &str) -> Summary {
        let Self { session, command, time, .. } = *self;
        let world = session.world();
        let moves_storage = matches!(command.inner(), Command::MoveStorage { .. });
        self.of_moves()
            .or_else(|| Some(self.news()?.followed_by(background_sentences(session, command, &self.story))))
            .or_else(|| self.of_idle_cluster())
            .or_else(|| of_shutdown(session, detail))
            .or_else(|| {
                world.clusters.values().all(|it| it.updating.is_none()).then(|| failed_drain(session))?
            })
            .or_else(|| {
                Summary::of_storage_migration(session).filter(|it| moves_storage || it.mark == Mark::Warn)
            })
            .or_else(|| pending_order(world, command))
            .or_else(|| disk_io(session, command, time))
            .or_else(|| moves_storage.then(|| Summary::of_moved_storage(session, time))?)
            .unwrap_or_else(|| Summary {
                event: most_severe_event(session),
                ..no_impact(session, command, &self.story, self.done)
            })
    }

    /// What users have felt. A VM that was stopped before this command must not hide what the command does.
    fn news(&self) -> Option<Summary> {
        self.story.summary(self.session).filter(|it| self.is_felt() || it.mark != Mark::Off)
    }

    /// A live migration or a failed drain, unless an outage lasts. The VMs that did move must not hide the one that stayed.
    fn of_moves(&self) -> Option<Summary> {
        if self.story.is_lasting() {
            return None;
        }
        let is_drain =
            matches!(self.command.inner(), Command::Cluster(Order::Pause { .. } | Order::Drain { .. }));
        Summary::of_live_migration(self.session).or_else(|| {
            let failure = is_drain.then(|| failed_drain(self.session))??;
            Some(failure.followed_by(self.news().map(|it| it.headline)))
        })
    }

    fn of_idle_cluster(&self) -> Option<Summary> {
        let idle = of_idle_cluster(self.session)
            .filter(|_| !matches!(self.command.inner(), Command::CreateCluster { .. }))?;
        Some(
            Summary { event: most_severe_event(self.session), ..idle }
                .followed_by(result(self.session, self.command)),
        )
    }
}

fn of_shutdown(session: &Session, detail: &str) -> Option<Summary> {
    let name = &session.world().vms[lab_view::vm::shutting_down(session).next()?].name;
    Some(Summary::new(Mark::Moving, format!("{name} is shutting down."), detail))
}

/// A repair may end an outage in its own instant. That outage is its story.
fn start_of_story(command: &Command, time: SimTime) -> SimTime {
    match command.inner() {
        Command::Clear(_)
        | Command::MendNetwork(_)
        | Command::SetNicEnabled { enabled: true, .. }
        | Command::SetNicAdminStatus { enabled: true, .. } => {
            SimTime::ZERO + time.since(SimTime::ZERO).saturating_sub(SimDuration::from_nanos(1))
        }
        _ => time,
    }
}

/// What the words about an outage leave out: how far the command has got, and why a cluster does not run.
fn background_sentences(session: &Session, command: &Command, story: &Story) -> Vec<String> {
    // The outage begins with the words about a power cut.
    let result = result(session, command).filter(|_| !matches!(command.inner(), Command::CutPower(_)));
    let has_service =
        story.impacts.iter().any(|it| matches!(it.who, Service::Application(_)) && it.state.is_some());
    let is_starting = matches!(command.inner(), Command::PowerOn(_) | Command::StartService { .. });
    result
        .into_iter()
        .chain(standstills(session).into_iter().filter(|_| has_service || is_starting))
        .collect()
}

/// Only a validation in which every test ran and passed is good news.
fn summarize_validation(world: &World, done: &str) -> Summary {
    let findings = || world.validation.iter().flat_map(|report| &report.findings);
    let count = |outcome| findings().filter(|finding| finding.outcome == outcome).count();
    let not_run = count(Outcome::Canceled);
    let mark = match (count(Outcome::Failed), count(Outcome::Warning) + not_run) {
        (0, 0) => Mark::Ok,
        (0, _) => Mark::Warn,
        _ => Mark::Bad,
    };
    let gap = (not_run > 0).then(|| format!("{} could not run.", lab_text::counted(not_run, "test")));
    Summary::of_text(mark, done).followed_by(gap)
}

/// The events since the last command, the newest first.
fn events_since_command(session: &Session) -> impl Iterator<Item = &Record<Event>> {
    let since = session.journal()[..session.played()].last().map_or(session.now(), |last| last.time);
    let is_new =
        move |it: &&Record<Event>| it.time >= since && it.id.0 as usize >= session.events_at_origin();
    session.log().iter().rev().take_while(is_new)
}

/// The event that a user would ask about: the newest bad news that does not follow from an earlier command, else the newest
/// event.
fn most_severe_event(session: &Session) -> Option<EventId> {
    let (world, log) = (session.world(), session.log());
    let first = events_since_command(session).last()?.id;
    let mut bad = events_since_command(session).filter(|it| lab_view::events::is_bad_news(log, it));
    let follows = |it: &&Record<Event>| root_cause(world, log, it.id).is_some_and(|root| root.id >= first);
    let own = bad.by_ref().take(MAX_TRACED).find(follows);
    own.or_else(|| bad.last()).or_else(|| events_since_command(session).next()).map(|it| it.id)
}

/// The sentence that the last command has logged.
fn own_event(session: &Session) -> Option<String> {
    let time = session.journal()[..session.played()].last()?.time;
    let mut own = events_since_command(session)
        .filter(|record| record.time == time && is_result(record, session.now()));
    let (world, newest) = (session.world(), &own.next()?.event);
    let (first, text) = (entry(world, newest), sentence(world, newest));
    // A wizard gives one command for each host.
    let is_same = |it: &Entry| it.who != first.who && (it.name, &it.fields) == (first.name, &first.fields);
    let same = own.map(|it| entry(world, &it.event)).take_while(is_same);
    let mut others = Vec::from_iter(same.map(|it| it.who.to_string()));
    others.reverse();
    Some(match others.len() {
        0 => text,
        1..=3 => format!("{text} The same applies to {}.", listed(others)),
        count => format!("{text} The same applies to {count} more computers."),
    })
}

/// Whether an event says what a command was for. A pending state is soon untrue, and nobody asks for the history volume.
fn is_result(record: &Record<Event>, now: SimTime) -> bool {
    use GroupState::{OfflinePending, OnlinePending};
    if let Event::Spaces(change) = &record.event
        && let Change::VolumeAdded(name) = &**change
    {
        return !name.is(Volume::HISTORY);
    }
    let is_pending = matches!(
        record.event,
        Event::Cluster { note: ClusterEvent::GroupState { state: OnlinePending | OfflinePending, .. }, .. }
    );
    record.cause.is_none() && (!is_pending || record.time == now)
}

/// What a command did.
fn command_sentence(session: &Session, command: &Command, done: Done) -> String {
    // An eviction logs only its consequences.
    let is_eviction = matches!(command.inner(), Command::Cluster(Order::Evict(_)));
    let world = session.world().about(session.world().cluster_named_by(command));
    let told = if is_eviction {
        super::render::command_sentence(&world, command.inner())
    } else {
        own_event(session)
    };
    told.or_else(|| silent::sentence(&world, command.inner()))
        .unwrap_or_else(|| done(session.world(), command))
}

/// A drain that found no destination has tried no move, so no failed move tells of it.
fn failed_drain(session: &Session) -> Option<Summary> {
    let (record, drain) = events_since_command(session).find_map(|record| match record.event {
        Event::Cluster { note: ClusterEvent::NodeDrain { drain, .. }, .. } => Some((record, drain)),
        _ => None,
    })?;
    (drain == Drain::Failed).then(|| Summary {
        event: Some(record.id),
        ..Summary::new(
            Mark::Warn,
            sentence(session.world(), &record.event),
            "Press “Why?” to see what kept the roles from moving.",
        )
    })
}

/// A move or a stop that the cluster has accepted, but that users do not feel yet.
fn pending_order(world: &World, command: &Command) -> Option<Summary> {
    let Command::Cluster(Order::Move { group, .. } | Order::Offline(group)) = command.inner() else {
        return None;
    };
    let headline = match world.group(*group)?.state {
        GroupState::Moving => format!("The cluster is preparing to move {}.", world.group_name(*group)),
        GroupState::OfflinePending => {
            format!("The cluster is waiting for {} to go offline.", world.group_name(*group))
        }
        _ => return None,
    };
    Some(Summary::new(Mark::Moving, headline, ""))
}

/// Missing copies, or paused or redirected I/O. The cluster is mentioned only if there is more to say than that all its
/// nodes run.
fn disk_io(session: &Session, command: &Command, since: SimTime) -> Option<Summary> {
    let summary = Summary::of_copies(session, since)
        .or_else(|| Summary::of_disk_io(session, since))?
        .followed_by(result(session, command));
    let cluster = cluster_state(session, command);
    let (up, nodes) = count_nodes(&session.world().about(session.world().cluster_named_by(command)));
    Some(if up < nodes || cluster.len() > 1 { summary.followed_by(cluster) } else { summary })
}

/// Explains why users noticed nothing. Without a VM there are no users, so the last event is the result.
fn no_impact(session: &Session, command: &Command, story: &Story, done: Done) -> Summary {
    let world = session.world();
    if let Some(stalled) = crate::stalled(world) {
        return Summary::new(Mark::Warn, stalled, "");
    }
    let result = result(session, command).or_else(|| of_failure(session, command));
    if world.vms.is_empty() && result.is_none() {
        let Some(newest) = events_since_command(session).next() else {
            return Summary::of_text(Mark::Ok, &command_sentence(session, command, done));
        };
        let mark = if lab_view::events::is_bad_news(session.log(), newest) { Mark::Warn } else { Mark::Ok };
        return Summary::of_text(mark, &sentence(world, &newest.event));
    }
    // The console returns in the instant of a stop, which is no outage yet.
    let mut latest = events_since_command(session).take_while(|it| it.time == session.now());
    if let Some(stop) = latest.find(|it| matches!(it.event, Event::VmStopped { .. })) {
        return Summary::of_text(Mark::Off, &sentence(world, &stop.event));
    }
    // A stop on request is no downtime, so the story has no words for its end.
    let of_vms = match Vec::from_iter(story.impacts.iter().filter(|it| it.state.is_none()))[..] {
        [] if world.vms.is_empty() => String::new(),
        [] => events_since_command(session)
            .find(|it| matches!(it.event, Event::VmStarting { .. } | Event::VmStarted { .. }))
            .or_else(|| events_since_command(session).find(|it| matches!(it.event, Event::VmStopped { .. })))
            .map_or_else(
                || "No VM has stopped since your last command.".to_owned(),
                |change| sentence(world, &change.event),
            ),
        [only] => format!("{} is running now.", only.name),
        _ => present_state(session).headline,
    };
    let summary = match (result, story.summary(session)) {
        (Some(result), _) => Summary::of_text(Mark::Ok, &result).followed_by([of_vms]),
        (None, Some(stopped)) if story.impacts.iter().all(|it| it.state.is_some()) => return stopped,
        (None, _) => Summary::new(Mark::Ok, of_vms, ""),
    };
    summary.followed_by(cluster_state(session, command))
}

/// What a command has broken or repaired.
fn of_failure(session: &Session, command: &Command) -> Option<String> {
    match command.inner() {
        // The same command cancels a planned failure, which has broken nothing.
        Command::Clear(fault)
            if events_since_command(session).any(|it| it.event == Event::FaultCleared(*fault)) =>
        {
            Some(format!("Done: {}.", lab_view::repair_label::clearing_label(session.world(), *fault)))
        }
        Command::Clear(_)
        | Command::Inject(_)
        | Command::CutNetwork { .. }
        | Command::MendNetwork(_)
        | Command::SetNicEnabled { .. }
        | Command::SetNicAdminStatus { .. } => own_event(session),
        _ => None,
    }
}
