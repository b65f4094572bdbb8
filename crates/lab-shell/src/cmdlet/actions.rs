//! A cmdlet's actions on the lab: submitting commands, letting time pass and entering a host.

use std::ops::Range;

use lab_cluster::{Order, Phase, Witness};
use lab_kernel::{Advance, SimTime};
use lab_session::Start;
use lab_session::explore::COPY;
use lab_session::link::Recipe;
use lab_world::Focus;

use super::invocation::Progress;
use super::windows::common::no_host_entered;
use super::{Origin, target_cluster};

use crate::cmdlet::prelude::*;
use crate::host::Lab;
use crate::preferences::{Preferences, WAIT};
use crate::scenario;
use crate::settings::{GAP_HINT, Remark, stored_only_remark};

/// Due entries handled between two checks of the step limit.
const UNSLICED_BUDGET: u64 = 20_000;
/// Due entries or commands handled between two checks for the end of the slice.
const SLICED_BUDGET: u64 = 16;
/// Budget per slice for work that clones the lab.
const CLONING_BUDGET: u64 = 2 * COPY;
/// Simulated time that costs as much as one step: a script that waits in a loop without an end is stopped after some
/// years.
const MILLIS_PER_STEP: u64 = 60_000 / super::invocation::LAB_STEP;
const MILLIS_PER_DAY: u64 = 86_400_000;
/// A regroup that can succeed ends well within this time (facts: membership §4).
const REGROUP: SimDuration = SimDuration::from_secs(30);
/// A node notices within 20 ms that a disk is back, and then tells the leader.
const DISK_REPORT: SimDuration = SimDuration::from_millis(50);
/// How long a call waits for a guest to run again; assumed.
const CALL_TIMEOUT: SimDuration = SimDuration::from_secs(20);

/// A due entry takes a fraction of a step of work; an estimate.
const ENTRIES_PER_STEP: u64 = 8;

/// The state of the witness before a call to the cluster.
#[derive(Clone, Copy)]
pub(crate) struct WitnessSnapshot {
    witness: Option<Witness>,
    is_kept: bool,
}

impl WitnessSnapshot {
    pub(crate) fn of(world: &World) -> Self {
        Self { witness: configured_witness(world), is_kept: world.witness_keeper().is_some() }
    }

    /// True once every member has stored the change, and a node holds the witness if it is new or was held
    /// before.
    fn is_stored(self, world: &World) -> bool {
        let witness = configured_witness(world);
        let is_kept = witness.is_none() || world.witness_keeper().is_some();
        // A witness that no node held before the call is already lost, so there is no point in waiting for
        // it.
        let was_lost = !self.is_kept && witness == self.witness;
        world.is_stored_everywhere() && (is_kept || was_lost)
    }

    pub(crate) fn wait_until_stored(self, session: &mut Session, focus: Option<Focus>) {
        let deadline = session.now() + REGROUP;
        session.advance_until(deadline, |session| {
            self.is_stored(&target_cluster::focused_world(session, focus))
        });
    }
}

fn is_in_blackout(world: &World, machine: HostId) -> bool {
    let migration = || world.migration_of(world.vm_of(machine)?);
    world.is_paused(machine) && migration().is_some_and(|it| world.migrations[it].paused.is_some())
}

fn configured_witness(world: &World) -> Option<Witness> {
    world.database()?.witness
}

impl Invocation<'_> {
    pub(super) async fn run_with_needs(&mut self, body: &Run) -> Result<(), ErrorRecord> {
        self.await_blackouts().await?;
        self.focus = target_cluster::resolve(self, body)?;
        target_cluster::check_connection(self, body)?;
        if !body.needs(Need::StableCluster) {
            return self.run_body(body).await;
        }
        self.await_regroup().await?;
        self.await_repaired_paths().await?;
        let before = WitnessSnapshot::of(self.world());
        let given = self.session().journal().len();
        let saved = body.needs(Need::AllOrNothing).then(|| Box::new(self.session().clone()));
        self.run_body(body).await.inspect_err(|_| saved.into_iter().for_each(|it| *self.session() = *it))?;
        if self.session().journal().len() > given {
            let focus = self.focus;
            self.wait_until(REGROUP, |session| {
                before.is_stored(&target_cluster::focused_world(session, focus))
            })
            .await?;
        }
        self.await_regroup().await
    }

    async fn run_body(&mut self, mut body: &Run) -> Result<(), ErrorRecord> {
        loop {
            match body {
                Run::Now(body) => return body(self),
                Run::Waits(body) => return body(self).await,
                Run::Needs(_, inner) => body = inner,
            }
        }
    }

    /// A connection outlasts the blackout of a live migration, so a call to such a guest is only late. A ping is lost.
    async fn await_blackouts(&mut self) -> Result<(), ErrorRecord> {
        let world = self.world();
        let stopped = world.hosts.with_guests().ids().filter(|it| is_in_blackout(world, *it));
        let called: Vec<HostId> = stopped.filter(|it| self.calls(*it)).collect();
        if called.is_empty() || !self.uses_network() || self.needs(Need::NoRetries) {
            return Ok(());
        }
        let all_run = |session: &Session| !called.iter().any(|it| is_in_blackout(session.world(), *it));
        self.wait_until(CALL_TIMEOUT, all_run).await.map(drop)
    }

    /// Whether the cmdlet runs on this machine, or names it or its cluster.
    fn calls(&self, machine: HostId) -> bool {
        let world = self.world();
        let cluster = world.cluster_of(machine).map(|it| &world.clusters[it].name);
        let is_named = |name: String| {
            cluster.into_iter().chain([&world.hosts[machine].name]).any(|it| it.is(world.short_name(&name)))
        };
        let params = ["ComputerName", "CimSession", "Session", "Node", "Cluster"];
        let mut given = params.into_iter().filter(|it| self.takes(it)).flat_map(|it| self.items(it));
        self.entered() == Some(machine)
            || given.any(|it| is_named(it.to_string()) || is_named(it.member("ComputerName").to_string()))
    }

    async fn await_regroup(&mut self) -> Result<(), ErrorRecord> {
        let regroups = |world: &World| {
            let mut services = world.cluster_services();
            world.answering().is_none() && services.any(|service| service.phase() == Phase::Regrouping)
        };
        let focus = self.focus;
        self.wait_until(REGROUP, |session| !regroups(&target_cluster::focused_world(session, focus)))
            .await
            .map(drop)
    }

    /// A script may repair a path and drain a node in one instant. The cluster has to learn of the repair first.
    async fn await_repaired_paths(&mut self) -> Result<(), ErrorRecord> {
        let world = self.world();
        let is_outdated = |host| {
            let lost = world.hosts[host].service().map_or(&[][..], |service| service.unreachable_disks());
            lost.iter().any(|disk| world.reaches_lun(host, *disk))
        };
        if world.node_hosts().any(is_outdated) {
            self.wait_until(DISK_REPORT, |_| false).await?;
        }
        Ok(())
    }

    /// Submits the commands of `act` only if the lab admits each of them, without the cost of copying the lab. `act` runs
    /// twice, so it must print nothing, and its commands must not build on each other.
    pub(crate) fn check_then_do(
        &mut self,
        act: &dyn Fn(&mut Invocation<'_>) -> Result<(), ErrorRecord>,
    ) -> Result<(), ErrorRecord> {
        if !self.is_what_if() {
            self.is_trial = true;
            let verdict = act(self);
            self.is_trial = false;
            verdict?;
        }
        act(self)
    }

    pub fn submit(&mut self, command: Command) -> Result<(), ErrorRecord> {
        if self.is_trial {
            return self.admit(&command);
        }
        self.charge(8)?;
        let command = target_cluster::address_command(self.lab().session.world(), self.focus, command)?;
        let outcome = self.session().submit(command);
        self.progress = match (&outcome, self.progress) {
            (Err(_), _) => Progress::Asking,
            (Ok(()), Progress::Pending) => Progress::Pending,
            (Ok(()), _) => Progress::Given,
        };
        outcome.map_err(|refusal| error_of(&refusal))?;
        match stored_only_remark(&self.lab().session) {
            Some(Remark::Warning(warning)) => self.warn(warning),
            Some(Remark::Gap(what)) => self.differs(&what, GAP_HINT),
            None => (),
        }
        Ok(())
    }

    /// Submits a command unless `-WhatIf` is set. Returns whether it did.
    pub fn carry_out(&mut self, target: &str, command: Command) -> Result<bool, ErrorRecord> {
        if !self.should_process(target) {
            return Ok(false);
        }
        self.submit(command).map(|()| true)
    }

    /// Does some work with the files as another host sees them.
    pub(crate) fn as_if_on<T>(&mut self, host: Option<HostId>, work: impl FnOnce(&mut Self) -> T) -> T {
        let before = self.lab().entered.clone();
        self.enter(host);
        let result = work(self);
        self.enter_named(before);
        result
    }

    pub fn admit(&self, command: &Command) -> Result<(), ErrorRecord> {
        self.refusal_of(command)?.map_or(Ok(()), |refusal| Err(error_of(&refusal)))
    }

    pub(crate) fn refusal_of(&self, command: &Command) -> Result<Option<Refusal>, ErrorRecord> {
        let command =
            target_cluster::address_command(self.lab().session.world(), self.focus, command.clone())?;
        Ok(self.lab().session.admit(&command).err())
    }

    /// Lets time pass up to a moment. The span is charged, not the events in it, so a wait that is too long is refused
    /// before it begins, and not after minutes of work.
    pub async fn advance_to(&mut self, time: SimTime) -> Result<(), ErrorRecord> {
        let steps = 1 + time.since(self.session().now()).as_millis() / MILLIS_PER_STEP;
        let meter = self.meter();
        if steps > meter.steps_left() {
            let days = meter.limit() * MILLIS_PER_STEP / MILLIS_PER_DAY;
            let message = format!(
                "A script can advance simulated time by about {days} days at most, and this command would exceed that."
            );
            return Err(ErrorRecord::mistake(Category::LimitsExceeded, "WaitTooLong", message)
                .hint("Wait for a shorter time."));
        }
        meter.charge(steps)?;
        let whole = self.session().now()..time;
        while self.advance_slice(time, &whole).await.0 == Advance::OutOfBudget {}
        Ok(())
    }

    pub(crate) async fn replace_lab(&mut self, start: Start) -> Result<(), ErrorRecord> {
        self.admit_other_lab()?;
        let empty = lab_world::World::with_leniency(start.seed, self.world().is_lenient);
        let mut building = Box::new(start.preset.begin_in(empty));
        while !building.advance(SLICED_BUDGET) {
            self.yield_now(building.permille()).await;
        }
        self.session().replace_with(Session::of(start, building.finish()));
        Ok(())
    }

    /// Replaces the run with that of a link, and warns of what has changed since the link was made.
    pub(crate) async fn open_link(&mut self, recipe: &Recipe) -> Result<(), ErrorRecord> {
        self.admit_other_lab()?;
        let mut playing = Box::new(recipe.clone().begin());
        loop {
            if let Some(opened) = playing.advance(SLICED_BUDGET) {
                scenario::news(&opened).into_iter().for_each(|line| self.warn(line));
                self.session().replace_with(opened.session);
                return Ok(());
            }
            self.yield_now(playing.share().1).await;
        }
    }

    fn admit_other_lab(&mut self) -> Result<(), ErrorRecord> {
        if self.session().is_frozen() {
            let refusal = ErrorRecord::refusal(
                Category::InvalidOperation,
                "InLesson",
                "You cannot replace the lab during a lesson.",
            );
            return Err(refusal.hint("Open the lab from the front page to start another one."));
        }
        Ok(())
    }

    /// Works on copies of the lab. `work` takes a budget and returns its progress in thousandths, or `None` when done.
    pub(crate) async fn work_on_copies(
        &mut self,
        work: &mut dyn FnMut(u64) -> Option<u32>,
    ) -> Result<(), ErrorRecord> {
        while let Some(permille) = work(CLONING_BUDGET) {
            self.charge((CLONING_BUDGET / ENTRIES_PER_STEP) as usize)?;
            self.yield_now(permille).await;
        }
        Ok(())
    }

    /// Lets time pass, instant by instant, until `done` holds or `limit` is over. Returns whether `done` holds.
    /// With `$LabWaitPreference = 'None'` no time passes.
    pub async fn wait_until(
        &mut self,
        limit: SimDuration,
        mut done: impl FnMut(&Session) -> bool,
    ) -> Result<bool, ErrorRecord> {
        let now = self.session().now();
        let whole = now..if self.waits() { now + limit } else { now };
        while !done(self.session()) {
            if !self.next_instant(&whole).await? {
                if self.progress == Progress::Given && !self.waits() {
                    self.progress = Progress::Pending;
                }
                return Ok(false);
            }
        }
        Ok(true)
    }

    /// Advances to the next instant at which something happens, and charges for it. Returns false if the wait is over.
    pub(crate) async fn next_instant(&mut self, whole: &Range<SimTime>) -> Result<bool, ErrorRecord> {
        if self.session().now() >= whole.end {
            return Ok(false);
        }
        let next = self.session().next_event_time().map_or(whole.end, |next| next.min(whole.end));
        let (_, handled) = self.advance_slice(next, whole).await;
        let hint = "The condition is checked after every step. Advance time with Wait-Lab first, then wait for the condition.";
        self.charge(1 + (handled / ENTRIES_PER_STEP) as usize)
            .map(|()| true)
            .map_err(|error| error.hint(hint))
    }

    /// Advances by one slice. Returns whether the time was reached, and the number of due entries handled.
    async fn advance_slice(&mut self, time: SimTime, whole: &Range<SimTime>) -> (Advance, u64) {
        let before = self.session().steps();
        let slice = if self.is_sliced() { SLICED_BUDGET } else { UNSLICED_BUDGET };
        loop {
            let reached = self.session().advance_to(time, slice);
            let handled = self.session().steps().saturating_sub(before);
            if handled > 0 {
                let share = |time: SimTime| time.max(whole.start).since(whole.start).as_millis();
                let permille = share(self.session().now()) * 1_000 / share(whole.end).max(1);
                self.yield_now(permille.min(1_000) as u32).await;
            }
            if reached == Advance::Reached || handled >= UNSLICED_BUDGET {
                return (reached, handled);
            }
        }
    }

    /// Whether cmdlets that wait on Windows let time pass; a script that controls time itself sets
    /// `$LabWaitPreference = 'None'`.
    pub fn waits(&self) -> bool {
        self.preferences().waits
    }

    pub(crate) fn preferences(&self) -> Preferences {
        Preferences::read(&|name| self.variable(name))
    }

    /// The lab's own cmdlets, and a script with direct access, reach every machine without a network.
    pub(crate) fn uses_network(&self) -> bool {
        self.cmdlet.origin != Origin::Lab && !self.preferences().is_direct
    }

    /// Lets time pass until the guard is dropped, whatever the preference says. A restart cannot start what still stops.
    pub(crate) fn always_wait(&mut self) -> lab_script::eval::Shadow {
        self.shadow(WAIT, crate::value::Value::Null)
    }

    pub fn entered(&self) -> Option<HostId> {
        self.lab().entered_host()
    }

    /// Puts the console on a host, or back on the management station.
    pub fn enter(&mut self, host: Option<HostId>) {
        let name: Option<Name> = host.map(|host| self.world().host_name(host));
        self.enter_named(name);
    }

    /// The same by the host's name. Every change of the computer comes through here, so that the files follow.
    pub(crate) fn enter_named(&mut self, name: Option<Name>) {
        self.files().set_computer(name.as_ref().map(Name::as_str));
        self.outside_mut::<Lab>().entered = name;
    }

    /// The hosts that a cmdlet acts on: those of the parameter, else the entered host.
    pub(crate) fn hosts_or_entered(&self, parameter: &str) -> Result<Vec<HostId>, ErrorRecord> {
        let named = self.names(parameter)?;
        if !named.is_empty() {
            return find::hosts(self.world(), &named);
        }
        self.entered().map(|host| vec![host]).ok_or_else(|| {
            no_host_entered(format!("Specify -{parameter}, or connect to a host with Enter-PSSession."))
        })
    }

    /// Submits an order, and waits until every member has stored it, so that the next order can build on it.
    pub(crate) async fn submit_and_wait(&mut self, target: &str, order: Order) -> Result<bool, ErrorRecord> {
        let (given, focus) = (self.carry_out(target, Command::Cluster(order))?, self.focus);
        self.wait_until(REGROUP, |session| {
            target_cluster::focused_world(session, focus).is_stored_everywhere()
        })
        .await?;
        Ok(given)
    }
}

impl Invocation<'_> {
    /// The names that a parameter gives; none if it is left out. An empty list is refused, as on Windows:
    /// otherwise a filter that found nothing would select everything.
    pub(crate) fn names(&self, parameter: &str) -> Result<Vec<String>, ErrorRecord> {
        let names = self.texts(parameter);
        if names.is_empty() && self.value(parameter).is_some() {
            let message = format!("{} -{parameter} cannot take an empty list.", self.cmdlet.name);
            return Err(ErrorRecord::mistake(
                Category::InvalidArgument,
                "ParameterArgumentValidationError",
                message,
            )
            .exception("System.Management.Automation.ParameterBindingValidationException"));
        }
        Ok(names)
    }
}
