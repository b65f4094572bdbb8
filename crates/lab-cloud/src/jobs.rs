//! Jobs: the server asks an agent to work on an instance, and asks again until that is done or has failed.

use crate::Setting;
use lab_kernel::{SimDuration, SimTime};
use lab_units::{HostId, Name};

use crate::server::Turn;
use crate::{Answer, Bug, Instance, Output, Request, Server, ServerEvent, State, Task, Timer, Verb, Version};

/// How often the server asks. Assumed.
const POLL: SimDuration = SimDuration::from_secs(1);
/// A job that takes longer fails. Assumed.
const JOB_TIMEOUT: SimDuration = SimDuration::from_secs(1_800);
/// The priorities Medium and No Auto Start (facts: cloudstack C4, C5).
const WITH_HA: u32 = 2_000;
const WITHOUT_HA: u32 = 0;

/// Who requested a job.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Origin {
    /// An administrator, who leaves the choice of a host to the server.
    Call,
    /// An administrator who has named the host, so no other is tried.
    CallForHost,
    /// The server's own HA, which first makes sure that no other copy has the disk open.
    Restart,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Job {
    number: u32,
    verb: Verb,
    task: Task,
    before: (State, HostId),
    origin: Origin,
    /// The hosts on which this start has failed.
    avoid: Vec<HostId>,
    /// When the present attempt began.
    began: SimTime,
    /// The time at which the server learnt that no other copy has the disk open. A restart waits for that.
    cleared: Option<SimTime>,
}

impl Server {
    pub(crate) fn deploy(&mut self, name: Name, offering: &Name, host: Option<HostId>, turn: &mut Turn) {
        let origin = if host.is_some() { Origin::CallForHost } else { Origin::Call };
        let Ok((offering, host, pool)) = self.plan_deployment(offering, host) else { return };
        let (offering, pool) = (offering.clone(), pool.clone());
        // The lab has no call to expunge, so a destroyed instance gives up its name when another needs it.
        if let Some(at) = self.find(name.as_str()) {
            self.instances[at as usize].name = crate::internal_name(at);
        }
        self.instances.push(Instance {
            name,
            offering,
            pool,
            state: State::Stopped,
            host,
            reported: None,
            has_failed: false,
            job: None,
            missed: 0,
            restart_from: SimTime::ZERO,
        });
        self.begin_job(self.instances.len() as u32 - 1, Verb::Start, origin, turn);
    }

    pub(crate) fn begin_job(&mut self, at: u32, verb: Verb, origin: Origin, turn: &mut Turn) {
        let Some((to, event, task)) = self.task(at, &verb, &[]) else { return };
        self.jobs += 1;
        let instance = &mut self.instances[at as usize];
        let before = (instance.state, instance.host);
        let (avoid, began) = (Vec::new(), turn.now);
        instance.job =
            Some(Job { number: self.jobs, verb, task, before, origin, avoid, began, cleared: None });
        self.transition(at, to, event, turn);
        self.poll_job(at, self.jobs, turn);
    }

    /// A start that has failed is planned again without its host (facts: cloudstack C8). Other jobs just fail.
    fn retry_or_fail(&mut self, at: u32, turn: &mut Turn) {
        let instance = self.instance(at);
        let may_retry = |job: &&Job| job.verb == Verb::Start && job.origin != Origin::CallForHost;
        let Some(mut job) = instance.job.as_ref().filter(may_retry).cloned() else {
            return self.fail_job(at, turn);
        };
        job.avoid.push(instance.host);
        let has_tries = job.avoid.len() < self.setting(Setting::StartRetry) as usize;
        let Some((to, _, task)) = self.task(at, &job.verb, &job.avoid).filter(|_| has_tries) else {
            return self.fail_job(at, turn);
        };
        self.jobs += 1;
        self.instances[at as usize].job =
            Some(Job { number: self.jobs, task, began: turn.now, cleared: None, ..job });
        self.transition(at, to, "OperationRetry", turn);
        self.poll_job(at, self.jobs, turn);
    }

    /// The state during the job, the event that leads to it, and the agent's task; `None` if no host has room.
    fn task(&self, at: u32, verb: &Verb, avoid: &[HostId]) -> Option<((State, HostId), &'static str, Task)> {
        let Instance { host, offering, pool, .. } = self.instance(at);
        Some(match verb {
            Verb::Start => {
                let host = self.place(at, avoid).ok()?;
                let is_role = self.version == Version::Clustering && host.hello.failover.is_some();
                let priority = is_role.then_some(if self.has_ha(at) { WITH_HA } else { WITHOUT_HA });
                (
                    (State::Starting, host.machine),
                    "StartRequested",
                    Task::Start(offering.memory, pool.path.clone(), priority),
                )
            }
            Verb::Stop | Verb::ForceStop | Verb::Destroy => {
                ((State::Stopping, *host), "StopRequested", Task::Stop)
            }
            Verb::Migrate(to) => ((State::Migrating, *host), "MigrationRequested", Task::Migrate(*to)),
            Verb::MigrateVolume(to) => (
                (State::Migrating, *host),
                "MigrationRequested",
                Task::MoveFiles(self.pool(to).ok()?.path.clone()),
            ),
        })
    }

    /// True if the server decided at `now` that it may restart this instance.
    pub fn has_just_cleared(&self, at: u32, now: SimTime) -> bool {
        self.instance(at).job.as_ref().is_some_and(|job| job.cleared == Some(now))
    }

    pub(crate) fn poll_job(&self, at: u32, number: u32, turn: &mut Turn) {
        let Some(job) = self.instance(at).job.as_ref().filter(|job| job.number == number) else { return };
        let request = if job.origin != Origin::Restart || job.cleared.is_some() {
            Request::Work(at, number, job.task.clone())
        } else {
            Request::IsDiskOpen(at)
        };
        turn.out.push(Output::Ask(self.instance(at).host, request));
    }

    pub(crate) fn on_job_answer(&mut self, at: u32, answer: &Answer, turn: &mut Turn) {
        let patience = if *answer == Answer::Busy { JOB_TIMEOUT } else { self.ping_timeout() };
        let instance = &mut self.instances[at as usize];
        let Some(job) = &mut instance.job else { return };
        let (number, host) = (job.number, instance.host);
        let needs_no_agent =
            job.verb == Verb::ForceStop || job.verb == Verb::Destroy && job.before.0 == State::Stopped;
        match answer {
            Answer::Open(true) if job.origin != Origin::Restart || job.cleared.is_some() => {
                turn.log(ServerEvent::DiskOpen(at));
                self.retry_or_fail(at, turn);
            }
            Answer::Open(true) if self.bug != Some(Bug::IgnoresOpenDisk) => {
                turn.log(ServerEvent::DiskOpen(at));
                self.fail_job(at, turn);
            }
            Answer::Open(_) => {
                job.cleared = Some(turn.now);
                self.poll_job(at, number, turn);
            }
            Answer::Done(place) => {
                instance.reported = Some((host, turn.now));
                self.finish_job(at, *place, turn);
            }
            Answer::NoRoute | Answer::Silence | Answer::Failed if needs_no_agent => {
                self.finish_job(at, host, turn)
            }
            Answer::Busy | Answer::Silence if turn.now.since(job.began) < patience => {
                turn.out.push(Output::Wake(POLL, Timer::Job(at, number)))
            }
            _ => self.retry_or_fail(at, turn),
        }
    }

    fn finish_job(&mut self, at: u32, host: HostId, turn: &mut Turn) {
        let Some(job) = self.end_job(at, false) else { return };
        let state = match &job.verb {
            Verb::Start | Verb::Migrate(_) => State::Running,
            Verb::Stop | Verb::ForceStop => State::Stopped,
            Verb::Destroy => State::Destroyed,
            Verb::MigrateVolume(to) => {
                if let Ok(pool) = self.pool(to) {
                    self.instances[at as usize].pool = pool.clone();
                }
                job.before.0
            }
        };
        self.transition(at, (state, host), "OperationSucceeded", turn);
    }

    pub(crate) fn fail_job(&mut self, at: u32, turn: &mut Turn) {
        if let Some(job) = self.end_job(at, true) {
            self.transition(at, job.before, "OperationFailed", turn);
        }
    }

    fn end_job(&mut self, at: u32, has_failed: bool) -> Option<Job> {
        let instance = &mut self.instances[at as usize];
        instance.job.take().inspect(|_| (instance.has_failed, instance.missed) = (has_failed, 0))
    }
}
