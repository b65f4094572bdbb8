//! Patches every host with Cluster-Aware Updating, and reads the times from the log.

use std::collections::BTreeMap;

use lab_charts::chart::patching::{Phase, Span};
use lab_cluster::{ClusterEvent, VmFailure};
use lab_kernel::{Engine, SimDuration};
use lab_units::{GroupId, HostId};
use lab_world::state::MigrationState;
use lab_world::upkeep::{Obstacle, RunOptions, Stage, Upkeep, UpkeepEvent};
use lab_world::{Bottleneck, Command, Event, World};

use crate::moment::Moment;
use crate::trial::{Lab, Outcome};
use crate::work::{Meter, advance_by};

/// How often the planner checks whether the run has ended.
const CHECK_INTERVAL: SimDuration = SimDuration::from_secs(60);
/// The planner stops watching a run that takes longer.
const LONGEST_RUN: SimDuration = SimDuration::from_secs(90 * 24 * 3_600);

#[derive(Clone, Debug, PartialEq)]
pub struct Patching {
    /// One for each host, in the order of the run.
    pub turns: Vec<Turn>,
    pub(crate) outcome: Outcome,
    /// What limited the most live migrations.
    pub(crate) bottleneck: Option<Bottleneck>,
}

/// The part of the run that deals with one host.
#[derive(Clone, Debug, PartialEq)]
pub struct Turn {
    pub host: String,
    /// In nanoseconds since the start of the run.
    pub spans: Vec<Span>,
    /// Since the start of the run.
    pub ended: SimDuration,
    /// `Succeeded`, `Failed`, or `Waiting` if the run stopped before this host.
    pub(crate) stage: Stage,
    pub(crate) obstacle: Option<Obstacle>,
    /// The roles that its last drain could not move, each with the failure of its move if it had a destination.
    pub(crate) stuck: BTreeMap<GroupId, Option<VmFailure>>,
}

impl Turn {
    pub fn time_in(&self, phase: Phase) -> SimDuration {
        let spans = self.spans.iter().filter(|span| span.phase == phase);
        SimDuration::from_nanos(spans.map(|span| span.until_ns - span.from_ns).sum())
    }

    /// Includes the attempts that failed.
    pub fn drain_time(&self) -> SimDuration {
        self.time_in(Phase::Drain) + self.time_in(Phase::FailedDrain)
    }

    pub fn is_drained(&self) -> bool {
        self.spans.iter().any(|span| span.phase == Phase::Install)
    }

    pub fn is_patched(&self) -> bool {
        self.stage == Stage::Succeeded
    }

    fn read_event(&mut self, event: &Event, now: SimDuration) {
        match *event {
            Event::Upkeep(UpkeepEvent::Updating(_, stage)) => {
                let span = |phase| Span { phase, from_ns: self.ended.as_nanos(), until_ns: now.as_nanos() };
                self.spans.extend(phase_between(self.stage, stage).map(span));
                (self.stage, self.ended) = (stage, now);
                if matches!(stage, Stage::Suspending | Stage::Installing) {
                    self.stuck.clear();
                }
            }
            Event::Upkeep(UpkeepEvent::UpdateBlocked(_, obstacle)) => self.obstacle = Some(obstacle),
            _ if self.stage != Stage::Suspending => (),
            Event::Cluster { note: ClusterEvent::MoveFailed { group, failure, .. }, .. } => {
                self.stuck.insert(group, Some(failure));
            }
            Event::Cluster { note: ClusterEvent::DrainMoveFailed { group, .. }, .. } => {
                self.stuck.entry(group).or_default();
            }
            _ => (),
        }
    }
}

impl Patching {
    pub fn duration(&self) -> SimDuration {
        self.turns.iter().map(|turn| turn.ended).max().unwrap_or_default()
    }

    pub fn is_complete(&self) -> bool {
        self.turns.iter().all(Turn::is_patched)
    }

    pub(crate) fn is_limited_by_link(&self) -> bool {
        matches!(
            self.bottleneck,
            Some(Bottleneck::Port(_) | Bottleneck::SharedPort(_) | Bottleneck::OneTeamMember(_))
        )
    }

    /// The run at this time since its start.
    pub fn moment(&self, after: SimDuration) -> Moment {
        Moment { after, ..self.outcome.moment.clone() }
    }
}

/// Watches the run until it has dealt with `most_hosts`. Fails with the reason if the cluster cannot begin a run.
pub(crate) async fn patch(lab: &Lab, most_hosts: usize, meter: &Meter) -> Result<Patching, String> {
    let hosts = Vec::from_iter(lab.world().node_hosts());
    let defaults = RunOptions::default();
    let options = RunOptions {
        // The run goes on after a failure, so that the plan shows every host.
        max_failed: Some(hosts.len() as u32 - 1),
        reboot_minutes: defaults.reboot_minutes + (lab.world().rates.host_boot.as_millis() / 60_000) as u32,
        order: hosts.clone(),
        ..defaults
    };
    let (mut copy, command) = (lab.session.fork(), Command::Upkeep(Upkeep::UpdateWith(Box::new(options))));
    copy.submit(command.clone()).map_err(|refusal| refusal.to_string())?;
    while let Some(done) = hosts_done(copy.model(), &hosts).filter(|done| *done < most_hosts)
        && copy.now().since(lab.session.now()) < LONGEST_RUN
    {
        meter.record(done, hosts.len());
        advance_by(&mut copy, CHECK_INTERVAL).await;
    }
    let turns = read_turns(lab, &copy, &hosts[..hosts.len().min(most_hosts)]);
    let bottleneck = commonest_bottleneck(lab, copy.model());
    Ok(Patching { turns, bottleneck, outcome: lab.judge(&mut copy, vec![command]).await })
}

/// `None` once the run has ended.
fn hosts_done(world: &World, hosts: &[HostId]) -> Option<usize> {
    let (current, ..) = world.cluster()?.updating.as_ref().filter(|run| run.is_running())?.current()?;
    hosts.iter().position(|host| *host == current)
}

fn read_turns(lab: &Lab, copy: &Engine<World>, hosts: &[HostId]) -> Vec<Turn> {
    let turn = |host: &HostId| Turn {
        host: lab.world().host_name(*host).to_string(),
        spans: Vec::new(),
        ended: SimDuration::ZERO,
        stage: Stage::Waiting,
        obstacle: None,
        stuck: BTreeMap::new(),
    };
    let mut turns = BTreeMap::from_iter(hosts.iter().map(|host| (*host, turn(host))));
    let mut current = None;
    for record in copy.log().iter_from(lab.session.log().len()) {
        if let Event::Upkeep(UpkeepEvent::Updating(host, _) | UpkeepEvent::UpdateBlocked(host, _)) =
            record.event
        {
            current = Some(host);
        }
        if let Some(turn) = current.and_then(|host| turns.get_mut(&host)) {
            turn.read_event(&record.event, record.time.since(lab.session.now()));
        }
    }
    hosts.iter().filter_map(|host| turns.remove(host)).collect()
}

fn phase_between(stage: Stage, next: Stage) -> Option<Phase> {
    match (stage, next) {
        (Stage::Suspending, Stage::Installing) => Some(Phase::Drain),
        (Stage::Suspending, _) => Some(Phase::FailedDrain),
        (Stage::Installing, _) => Some(Phase::Install),
        (Stage::Restarting, _) => Some(Phase::Restart),
        (Stage::Resuming, _) => Some(Phase::Failback),
        (Stage::Waiting | Stage::Succeeded | Stage::Failed | Stage::Canceled, _) => None,
    }
}

fn commonest_bottleneck(lab: &Lab, world: &World) -> Option<Bottleneck> {
    let mut counts = BTreeMap::new();
    let own = world.migrations.values().filter(|it| it.started >= lab.session.now());
    for (_, bottleneck) in
        own.filter(|it| it.state == MigrationState::Completed).filter_map(|it| it.bottleneck)
    {
        counts.entry(bottleneck.word()).or_insert((0, bottleneck)).0 += 1;
    }
    counts.into_values().max_by_key(|(count, _)| *count).map(|(_, bottleneck)| bottleneck)
}
