//! A gesture runs on a copy of the lab first. The real lab then repeats its commands at the same times.

use lab_cluster::{ClusterEvent, VmFailure};
use lab_kernel::{Engine, SimDuration, SimTime};
use lab_session::Session;
use lab_units::{ClusterId, GroupId};
use lab_world::{Command, Event, Refusal, World};

use crate::procedure::{Halt, Next, Procedure, Status, Target};
use crate::{Part, Problem};

/// The checks before a move are over by then.
const MOVE_CHECKS: SimDuration = SimDuration::from_secs(1);

pub(crate) struct Rehearsal {
    engine: Engine<World>,
    commands: Vec<(SimTime, Command)>,
    /// The part that the gesture has made.
    pub(crate) made: Option<Part>,
    /// The gesture has started something that is worth watching, such as a migration.
    pub(crate) is_worth_watching: bool,
}

/// A gesture that the lab will accept.
#[derive(Clone, Debug, PartialEq)]
pub struct Plan {
    pub commands: Vec<(SimTime, Command)>,
    /// When the gesture is complete. Nobody wants to watch a restart, so the lab skips to this time.
    pub end: SimTime,
    /// What the gesture achieves.
    pub sentence: String,
    /// Names the running VMs that would lose their storage. The page shows it first, and asks.
    pub warning: Option<String>,
    pub made: Option<Part>,
    /// The simulation should run afterwards.
    pub is_worth_watching: bool,
}

impl Rehearsal {
    pub(crate) fn new(session: &Session) -> Self {
        Self { engine: session.fork(), commands: Vec::new(), made: None, is_worth_watching: false }
    }

    pub(crate) fn world(&self) -> &World {
        self.engine.model()
    }

    pub(crate) fn now(&self) -> SimTime {
        self.engine.now()
    }

    pub(crate) fn give(&mut self, command: impl Into<Command>) -> Result<(), Problem> {
        self.submit(command.into()).map_err(Problem::with_gesture_remedy)
    }

    pub(crate) fn submit_to(&mut self, cluster: ClusterId, command: Command) -> Result<(), Problem> {
        self.give(self.world().about(Some(cluster)).address(command))
    }

    /// Runs a procedure to its end. `next` receives the commands that it has submitted so far.
    pub(crate) fn follow(&mut self, next: &dyn Fn(&World, &[Command]) -> Next) -> Result<(), Problem> {
        let mut procedure = Procedure::default();
        loop {
            let next = next(self.world(), &procedure.done);
            match procedure.step(self, next) {
                Ok(Status::Finished) => return Ok(()),
                Ok(Status::Submitted | Status::Waiting(_)) => {}
                Err(Halt::Refused(refusal)) => return Err(Problem::with_gesture_remedy(refusal)),
                Err(Halt::TimedOut(goal)) => {
                    let fact = format!("This would time out after ten minutes of waiting until {goal}.");
                    return Err(Problem::new(fact, "Fix the problems in the checklist first."));
                }
            }
        }
    }

    /// Lets time pass until `is_done`. `goal` completes “waiting until”.
    pub(crate) fn wait(
        &mut self,
        goal: &'static str,
        is_done: &dyn Fn(&World) -> bool,
    ) -> Result<(), Problem> {
        self.follow(&|world, _| if is_done(world) { Next::Done } else { Next::Wait(goal) })
    }

    /// As [`Self::wait`], but no time passes if it would take too long.
    pub(crate) fn try_to_wait(&mut self, is_done: &dyn Fn(&World) -> bool) -> bool {
        let before = self.engine.clone();
        self.wait("", is_done).inspect_err(|_| self.engine = before).is_ok()
    }

    pub(crate) fn pass(&mut self, span: SimDuration) {
        self.engine.advance_to(self.engine.now() + span, u64::MAX);
    }

    /// Gives the order to move a role. Returns why the cluster will refuse it, if it will.
    pub(crate) fn submit_move(
        &mut self,
        role: GroupId,
        order: Command,
    ) -> Result<Option<VmFailure>, Problem> {
        let known = self.engine.log().len();
        self.give(order)?;
        let mut ahead = self.engine.clone();
        ahead.advance_to(ahead.now() + MOVE_CHECKS, u64::MAX);
        Ok(ahead.log().iter_from(known).find_map(|record| match record.event {
            Event::Cluster { note: ClusterEvent::MoveFailed { group, failure, .. }, .. } if group == role => {
                Some(failure)
            }
            _ => None,
        }))
    }

    /// `before` is the lab on which the gesture was rehearsed.
    pub(crate) fn into_plan(self, before: &World, sentence: String) -> Plan {
        let Self { engine, commands, made, is_worth_watching } = self;
        let warning = storage_warning(before, engine.model());
        Plan { commands, end: engine.now(), sentence, warning, made, is_worth_watching }
    }
}

impl Target for Rehearsal {
    fn world(&self) -> &World {
        self.world()
    }

    fn now(&self) -> SimTime {
        self.now()
    }

    fn submit(&mut self, command: Command) -> Result<(), Refusal> {
        let now = self.now();
        self.engine.submit(command.clone())?;
        self.advance_to(now);
        self.commands.push((now, command));
        Ok(())
    }

    fn next_due(&self) -> Option<SimTime> {
        self.engine.next_due()
    }

    fn advance_to(&mut self, time: SimTime) {
        self.engine.advance_to(time, u64::MAX);
    }
}

/// `None` unless a VM that runs with its disks in one lab runs without them in the other.
fn storage_warning(before: &World, after: &World) -> Option<String> {
    let has_disks = |world: &World, vm| {
        let (host, _) = world.vms.get(vm).and_then(|_| world.vm_instance(vm))?;
        Some(world.reaches_disks(host, vm))
    };
    let starved = after
        .vms
        .iter()
        .filter(|(vm, _)| has_disks(after, *vm) == Some(false) && has_disks(before, *vm) == Some(true));
    match &Vec::from_iter(starved.map(|(_, it)| &it.name))[..] {
        [] => None,
        [only] => Some(format!("{only} is running, and would lose its storage.")),
        all => Some(format!(
            "{} are running, and would lose their storage.",
            lab_text::abridged_list(all.iter())
        )),
    }
}

impl Plan {
    /// Changes the lab on which it was rehearsed. `before` sees each command with the lab that receives it.
    pub fn carry_out(&self, session: &mut Session, mut before: impl FnMut(&World, &Command)) {
        for (time, command) in &self.commands {
            // After a rewind, advancing would replay the old commands of this instant.
            if *time > session.now() {
                session.advance_to(*time, u64::MAX);
            }
            before(session.world(), command);
            session.submit(command.clone()).expect("a copy of this lab accepted it");
        }
        session.advance_to(self.end, u64::MAX);
    }
}
