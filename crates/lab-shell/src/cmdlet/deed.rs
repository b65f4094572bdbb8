//! What a cmdlet does to the lab: give a command, let time pass, stand on a host.

use lab_cluster::{Order, Phase, Witness};
use lab_kernel::{Advance, SimDuration, SimTime};
use lab_session::explore::COPY;
use lab_session::link::Recipe;
use lab_session::{Session, Start};
use lab_units::{HostId, Name};
use lab_world::{Command, Focus, Refusal, World};

use super::{Invocation, side};
use crate::error::{Category, ErrorRecord};
use crate::find;
use crate::meter::ENTRIES_PER_STEP;
use crate::pace::Work;
use crate::parse::ast::ScriptBlock;
use crate::scenario;
use crate::value::{Object, Value};

/// Due entries handled between two looks at the step limit.
const SLICE: u64 = 20_000;
/// Due entries or commands handled between two looks whether the slice is over.
const FEW: u64 = 16;
/// The same where copies of the lab are made on the way.
const A_COPY_AND_MORE: u64 = 2 * COPY;
/// Simulated time that costs as much as one step: a script that waits in a loop without an end is stopped after some
/// years.
const MILLIS_PER_STEP: u64 = 60_000;
const MILLIS_PER_DAY: u64 = 86_400_000;
/// A regroup is over, or will not succeed, well before (facts: membership §4).
const REGROUP: SimDuration = SimDuration::from_secs(30);

/// What lets time pass, and answers whether what was waited for is so.
type Wait<'w, R> = dyn FnMut(&mut R) -> Result<bool, ErrorRecord> + 'w;

/// How the witness was before a call to the cluster.
#[derive(Clone, Copy)]
pub(crate) struct Before {
    witness: Option<Witness>,
    is_kept: bool,
}

impl Before {
    pub(crate) fn of(world: &World) -> Self {
        Self { witness: configured(world), is_kept: world.witness_keeper().is_some() }
    }

    /// Whether every member has stored what was ordered, so that it outlives whatever happens next; and whether somebody
    /// keeps the witness, if it is a new one or was kept before.
    fn is_stored(self, world: &World) -> bool {
        let witness = configured(world);
        let is_kept = witness.is_none() || world.witness_keeper().is_some();
        // One that nobody kept before was lost earlier: waiting would not bring it back.
        let was_lost = !self.is_kept && witness == self.witness;
        world.is_stored_everywhere() && (is_kept || was_lost)
    }

    /// Lets time pass until it is.
    pub(crate) fn let_it_be_stored(self, session: &mut Session, asked: Option<Focus>) {
        let deadline = session.now() + REGROUP;
        session.advance_until(deadline, |session| self.is_stored(&side::seen(session, asked)));
    }
}

fn configured(world: &World) -> Option<Witness> {
    world.database()?.witness
}

impl Invocation<'_> {
    /// Runs the cmdlet. One that changes a cluster waits while its members regroup, before and after, and until every
    /// member has stored the change: as in Windows a call blocks meanwhile instead of failing or promising too much.
    pub(crate) fn run(&mut self) -> Result<(), ErrorRecord> {
        self.asked = side::asked(self)?;
        let on_cluster = self.cmdlet.changes && self.cmdlet.noun().starts_with("Cluster");
        if !on_cluster {
            return (self.cmdlet.run)(self);
        }
        self.await_regroup()?;
        let before = Before::of(self.world());
        let given = self.session().journal().len();
        (self.cmdlet.run)(self)?;
        if self.session().journal().len() > given {
            let asked = self.asked;
            self.wait_until(REGROUP, |session| before.is_stored(&side::seen(session, asked)))?;
        }
        self.await_regroup()
    }

    fn await_regroup(&mut self) -> Result<(), ErrorRecord> {
        let regroups = |world: &World| {
            let mut services = world.cluster_services();
            world.answering().is_none() && services.any(|service| service.phase() == Phase::Regrouping)
        };
        let asked = self.asked;
        self.wait_until(REGROUP, |session| !regroups(&side::seen(session, asked))).map(drop)
    }

    /// Gives a command to the lab.
    pub fn submit(&mut self, command: Command) -> Result<(), ErrorRecord> {
        self.charge(8)?;
        let command = side::addressed(self.cx.session.world(), self.asked, command)?;
        let outcome = self.session().submit(command);
        self.refused |= outcome.is_err();
        outcome.map_err(|refusal| ErrorRecord::from(&refusal))
    }

    /// Gives a command to the lab unless `-WhatIf` only asks; whether it did.
    pub fn carry_out(&mut self, target: &str, command: Command) -> Result<bool, ErrorRecord> {
        if !self.should_process(target) {
            return Ok(false);
        }
        self.submit(command).map(|()| true)
    }

    /// Whether the lab would take a command now.
    pub fn admit(&self, command: &Command) -> Result<(), ErrorRecord> {
        self.refusal_of(command)?.map_or(Ok(()), |refusal| Err(ErrorRecord::from(&refusal)))
    }

    /// Why the lab would not take a command now.
    pub fn refusal_of(&self, command: &Command) -> Result<Option<Refusal>, ErrorRecord> {
        let command = side::addressed(self.cx.session.world(), self.asked, command.clone())?;
        Ok(self.cx.session.admit(&command).err())
    }

    /// Lets time pass up to a moment. The time is charged, not what happens in it: so a wait that is too long is refused
    /// before it begins, and not after minutes of work.
    pub fn advance_to(&mut self, time: SimTime) -> Result<(), ErrorRecord> {
        let steps = 1 + time.since(self.session().now()).as_millis() / MILLIS_PER_STEP;
        let meter = &mut self.cx().state.meter;
        if steps > meter.steps_left() {
            let days = meter.limit() * MILLIS_PER_STEP / MILLIS_PER_DAY;
            let message = format!("One script lets about {days} days pass at most, and this would be more.");
            return Err(ErrorRecord::mistake(Category::LimitsExceeded, "WaitTooLong", message)
                .hint("Wait for a shorter time."));
        }
        meter.charge(steps)?;
        let mut wait = |run: &mut Self| {
            while run.advance_some(time)?.0 == Advance::OutOfBudget {}
            Ok(true)
        };
        self.paced(time, &mut wait).map(drop)
    }

    /// Waits, in slices if somebody runs the statement so.
    fn paced(&mut self, until: SimTime, wait: &mut Wait<'_, Self>) -> Result<bool, ErrorRecord> {
        if self.cx().is_waiting() {
            // A wait inside of a wait is gone through at once.
            let pace = self.cx().state.pace.take();
            let answer = wait(self);
            self.cx().state.pace = pace;
            return answer;
        }
        if let Some(known) = self.cx().enter_wait(until) {
            return Ok(known);
        }
        let answer = wait(self);
        self.cx().leave_wait(answer.as_ref().ok().copied());
        answer
    }

    /// Puts another lab in place of this one.
    pub(crate) fn start_anew(&mut self, start: Start) -> Result<(), ErrorRecord> {
        let begin = || Work::Building(Box::new(start.preset.begin(start.seed)));
        self.put_in_place(&begin, &|run, work| {
            if let Work::Building(building) = work {
                run.session().replace_with(Session::of(start, building.finish()));
            }
        })
    }

    /// Puts the run of a link in place of this one, and warns of what has changed about it since the link was made.
    pub(crate) fn open(&mut self, recipe: &Recipe) -> Result<(), ErrorRecord> {
        let begin = || Work::Opening(Box::new(recipe.clone().begin()), None);
        self.put_in_place(&begin, &|run, work| {
            if let Work::Opening(_, Some(opened)) = work {
                scenario::news(&opened).into_iter().for_each(|line| run.warn(line));
                run.session().replace_with(opened.session);
            }
        })
    }

    fn put_in_place(
        &mut self,
        begin: &dyn Fn() -> Work,
        finish: &dyn Fn(&mut Self, Work),
    ) -> Result<(), ErrorRecord> {
        if self.session().is_frozen() {
            let refusal =
                ErrorRecord::refusal(Category::InvalidOperation, "InLesson", "A lesson keeps its own lab.");
            return Err(refusal.hint("Open Free lab from the front page to start another one."));
        }
        let now = self.session().now();
        let mut build = |run: &mut Self| {
            let mut work = run.cx().take_work().unwrap_or_else(begin);
            while !work.go_on(FEW) {
                if run.cx().is_slice_over() {
                    return Err(run.cx().break_off(Some(work)));
                }
            }
            finish(run, work);
            Ok(true)
        };
        self.paced(now, &mut build).map(drop)
    }

    /// Works on copies of the lab, and gives back what `tell` makes of that when it is done. What happens in the copies
    /// is charged.
    pub(crate) fn try_out(
        &mut self,
        begin: &dyn Fn(&Session) -> Result<Work, ErrorRecord>,
        tell: &dyn Fn(&World, &Work) -> Vec<Object>,
    ) -> Result<Vec<Object>, ErrorRecord> {
        let now = self.session().now();
        let mut found = None;
        let mut search = |run: &mut Self| {
            let begun = run.cx().take_work();
            let mut work = begun.map_or_else(|| begin(run.session()), Ok)?;
            while !work.go_on(A_COPY_AND_MORE) {
                run.charge((A_COPY_AND_MORE / ENTRIES_PER_STEP) as usize)?;
                if run.cx().is_slice_over() {
                    return Err(run.cx().break_off(Some(work)));
                }
            }
            found = Some(tell(run.world(), &work));
            Ok(true)
        };
        self.paced(now, &mut search)?;
        Ok(self.cx().found(found))
    }

    /// Lets time pass until `done` says so, instant by instant, and answers true; or for `limit`, and answers false.
    /// What happens on the way is charged. With `$LabWaitPreference = 'None'` no time passes.
    pub fn wait_until(
        &mut self,
        limit: SimDuration,
        mut done: impl FnMut(&Session) -> bool,
    ) -> Result<bool, ErrorRecord> {
        let limit = if self.waits() { limit } else { SimDuration::ZERO };
        let deadline = self.session().now() + limit;
        self.wait_until_moment(deadline, |run| Ok(done(run.session())))
    }

    /// Like [`Self::wait_until`], up to a moment, whatever the preference is, and `done` may use the console.
    pub fn wait_until_moment(
        &mut self,
        deadline: SimTime,
        mut done: impl FnMut(&mut Self) -> Result<bool, ErrorRecord>,
    ) -> Result<bool, ErrorRecord> {
        let mut wait = |run: &mut Self| {
            while !done(run)? {
                if run.session().now() >= deadline {
                    return Ok(false);
                }
                let next = run.session().next_event_time().map_or(deadline, |next| next.min(deadline));
                let (_, handled) = run.advance_some(next)?;
                run.cx().state.meter.charge(1 + handled / ENTRIES_PER_STEP).map_err(|error| {
                    error.hint("The condition is checked after every step. Let time pass with Wait-Lab first, then wait for the condition.")
                })?;
            }
            Ok(true)
        };
        self.paced(deadline, &mut wait)
    }

    /// Lets time pass until much has happened; how far that is, and how many due entries were handled.
    fn advance_some(&mut self, time: SimTime) -> Result<(Advance, u64), ErrorRecord> {
        let cx = self.cx();
        let before = cx.session.steps();
        let slice = if cx.state.pace.is_some() { FEW } else { SLICE };
        loop {
            let reached = cx.session.advance_to(time, slice);
            let handled = cx.session.steps() - before;
            if handled > 0 && cx.is_slice_over() {
                return Err(cx.break_off(None));
            }
            if reached == Advance::Reached || handled >= SLICE {
                return Ok((reached, handled));
            }
        }
    }

    /// Whether cmdlets that wait on Windows let time pass; a script that says itself when time passes sets
    /// `$LabWaitPreference = 'None'`.
    pub fn waits(&self) -> bool {
        self.state().waits()
    }

    /// The host the console stands on, if it stands on one.
    pub fn entered(&self) -> Option<HostId> {
        let name = self.state().entered.as_ref()?;
        find::host(self.world(), name.as_str()).ok()
    }

    /// Puts the console on a host, or back on the management station.
    pub fn enter(&mut self, host: Option<HostId>) {
        let name: Option<Name> = host.map(|host| self.world().host_name(host));
        self.cx().state.entered = name;
    }

    /// Runs a script block as if the console stood on a host.
    pub fn call_on(
        &mut self,
        host: HostId,
        block: &ScriptBlock,
        item: Value,
    ) -> Result<Vec<Value>, ErrorRecord> {
        let before = self.cx().state.entered.clone();
        self.enter(Some(host));
        let result = self.call(block, item);
        self.cx().state.entered = before;
        result
    }

    /// The hosts that a cmdlet acts on: those of the parameter, else the one the console stands on.
    pub fn hosts_or_entered(&self, parameter: &str) -> Result<Vec<HostId>, ErrorRecord> {
        let named = self.texts(parameter);
        if !named.is_empty() {
            return find::hosts(self.world(), &named);
        }
        self.entered().map(|host| vec![host]).ok_or_else(|| {
            let message = "The console runs on the management station, not on a host.";
            ErrorRecord::refusal(Category::InvalidOperation, "NoHostEntered", message)
                .hint(format!("Give -{parameter}, or enter a host with Enter-PSSession."))
        })
    }

    /// Gives an order, and waits until every member has stored it, so that the next order can build on it.
    pub(crate) fn arrange(&mut self, target: &str, order: Order) -> Result<bool, ErrorRecord> {
        let (given, asked) = (self.carry_out(target, Command::Cluster(order))?, self.asked);
        self.wait_until(REGROUP, |session| side::seen(session, asked).is_stored_everywhere())?;
        Ok(given)
    }
}
