//! A copy of the lab that gets some commands and then runs for a while.

use lab_kernel::{Advance, Engine, Model, SimDuration, SimTime};
use lab_units::map::Set;
use lab_world::fault::{self, Fault, FaultTarget, FaultTargetKind};
use lab_world::spaces::{Spaces, Usage};
use lab_world::state::Power;
use lab_world::{Command, Refusal, World};

/// The estimated cost of copying a lab, in due entries.
pub const COPY: u64 = 32;

/// A copy, and the time until which it runs.
pub struct Rehearsal {
    engine: Engine<World>,
    deadline: SimTime,
}

impl Rehearsal {
    /// Submits all commands at one instant to a copy of the lab.
    ///
    /// # Errors
    /// When a command is refused, even if only because of an earlier one.
    pub fn begin(
        mut copy: Engine<World>,
        commands: Vec<Command>,
        span: SimDuration,
    ) -> Result<Self, Refusal> {
        let deadline = copy.now() + span;
        commands.into_iter().try_for_each(|command| copy.submit(command))?;
        Ok(Self { engine: copy, deadline })
    }

    /// Advances to `time`, but not past the end, for about `budget` due entries; true when it gets there.
    pub fn advance(&mut self, time: SimTime, budget: &mut u64) -> bool {
        let before = self.engine.steps();
        let reached = self.engine.advance_to(time.min(self.deadline), (*budget).max(1));
        *budget = budget.saturating_sub(self.engine.steps() - before);
        reached == Advance::Reached
    }

    /// Skips the time in which the copy would only do routine work, and returns how much that is.
    pub fn skip_quiet_time(&mut self) -> SimDuration {
        self.engine.skip_quiet_rounds(self.deadline)
    }

    /// When the copy stops running.
    pub fn deadline(&self) -> SimTime {
        self.deadline
    }

    pub fn engine(&self) -> &Engine<World> {
        &self.engine
    }

    /// Gives up the copy, so that the caller can continue it.
    pub(crate) fn into_engine(self) -> Engine<World> {
        self.engine
    }
}

/// Every failure of a part that is possible now, with each of its targets, in catalogue order. One drive stands for
/// those of its kind in its host, and one host for its rack.
pub fn possible_failures(engine: &Engine<World>) -> Vec<Fault> {
    possible_failures_where(engine, |name| !fault::TROUBLE.contains(&name))
}

/// The same for the kinds of failure whose names are wanted.
pub fn possible_failures_where(engine: &Engine<World>, is_wanted: fn(&'static str) -> bool) -> Vec<Fault> {
    let world = engine.model();
    let all = fault::ALL.iter().filter(|kind| is_wanted(kind.name)).flat_map(|kind| {
        let targets = fault_targets(world, kind.strikes).into_iter();
        targets.map(|target| Fault { name: kind.name, target })
    });
    all.filter(|fault| {
        is_worth_trying(world, *fault) && world.admit(engine.now(), &Command::Inject(*fault)).is_ok()
    })
    .collect()
}

fn is_worth_trying(world: &World, fault: Fault) -> bool {
    let has_spaces = world.spaces_cluster().is_some();
    match (fault.name, fault.target) {
        // Nothing is lost.
        ("DriveSlow" | fault::DIRTY_LOG_FULL, _) => false,
        // The crash of its VM stands for the loss of a whole guest.
        (name, FaultTarget::Host(guest)) if world.vm_of(guest).is_some() => {
            world.cluster_of(guest).is_some() && !matches!(name, "HostPowerLost" | "RackPowerLost")
        }
        ("StoragePathLost", _) => {
            !has_spaces || world.arrays.ids().any(|array| !world.is_hidden_array(array))
        }
        ("RackPowerLost", FaultTarget::Host(host)) => {
            // The failure is refused for a host that is off, and each cluster names its own racks.
            let rack = |host| (world.cluster_of(host), world.rack_of(host));
            let mut powered = world.hosts.ids().filter(|it| world.hosts[*it].power != Power::Off);
            has_spaces && powered.find(|other| rack(*other) == rack(host)) == Some(host)
        }
        // A carried subnet and a host's virtual adapter are no parts that could break.
        (_, FaultTarget::Network(network)) => !world.is_carried(network),
        (_, FaultTarget::Nic(nic)) => world.is_physical(nic) || world.vm_of(world.nics[nic].host).is_some(),
        _ => true,
    }
}

/// One working drive of each kind in each host, preferably one that holds data.
fn typical_drives(spaces: &Spaces) -> Vec<FaultTarget> {
    let working = spaces.drives.iter().filter(|it| it.is_pooled() && spaces.works(it));
    let (with_data, empty): (Vec<_>, Vec<_>) = working.partition(|it| spaces.holds_data(it.id));
    let mut kinds = Set::new();
    let firsts = with_data
        .into_iter()
        .chain(empty)
        .filter(|it| kinds.insert((it.host, it.spec.media, it.usage == Usage::Cache)));
    firsts.map(|it| FaultTarget::Drive(it.id)).collect()
}

fn fault_targets(world: &World, kind: FaultTargetKind) -> Vec<FaultTarget> {
    match kind {
        FaultTargetKind::Witness => world.clusters.ids().map(FaultTarget::Witness).collect(),
        FaultTargetKind::Cluster => world.clusters.ids().map(FaultTarget::Cluster).collect(),
        FaultTargetKind::Array => world.arrays.ids().map(FaultTarget::Array).collect(),
        FaultTargetKind::Host => world.hosts.with_guests().ids().map(FaultTarget::Host).collect(),
        FaultTargetKind::Vm => world.vms.ids().map(FaultTarget::Vm).collect(),
        FaultTargetKind::Network => world.networks.ids().map(FaultTarget::Network).collect(),
        FaultTargetKind::Nic => world.nics.ids().map(FaultTarget::Nic).collect(),
        FaultTargetKind::Site => {
            (0..world.sites().len() as u32).map(lab_world::sites::SiteId).map(FaultTarget::Site).collect()
        }
        FaultTargetKind::SiteLink => world.sites().iter().skip(1).map(|_| FaultTarget::SiteLink).collect(),
        FaultTargetKind::Drive => world.spaces().map(typical_drives).unwrap_or_default(),
    }
}
