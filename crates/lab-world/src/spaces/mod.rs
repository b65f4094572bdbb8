//! Storage Spaces Direct in the World (facts: s2d).
//!
//! The pool is an array and each volume a LUN of it, which answers while the volume is online. So the cluster service and
//! the VMs see one more shared volume.
//!
//! After each event, `watch.rs` reports to the model in `lab-spaces` which nodes are up.

mod admit;
pub(crate) mod local;
mod watch;

use lab_kernel::SimTime;
pub use lab_spaces::*;
use lab_units::{ArrayId, BitsPerSec, ClusterId, HostId, LunId, Name, WindowsVersion};

use crate::Command;
use crate::preset::{Step, WitnessKind};
use crate::traffic::Direction;
use crate::world::{Cx, World};

crate::parts::part!(spaces_part -> SpacesPart);

/// The model, and what stands for it in the rest of the World.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Wiring {
    model: Spaces,
    cluster: Option<ClusterId>,
    array: Option<ArrayId>,
    luns: Vec<(Name, LunId)>,
    /// Volumes that were offline, and that the cluster may have given up on.
    to_revive: Vec<LunId>,
    /// Removed volumes that the cluster still holds.
    to_remove: Vec<(ClusterId, LunId)>,
    wake: Option<SimTime>,
}

impl Wiring {
    pub(crate) fn plant(&mut self, bug: Bug) {
        self.model.plant(bug);
    }
}

/// The links of each path of a stream.
pub(crate) type Paths = Vec<Vec<u32>>;
type Rates = [(HostId, BitsPerSec)];
type Change<'a> = &'a dyn Fn(&mut Spaces);

// All ways from the rest of the World into this code. A page leaves it out of its first load, and calls `install`.
lab_units::late! { pub(crate) hooks {
    preset: fn(u32, WitnessKind, WindowsVersion, bool) -> Vec<Step> = crate::preset::spaces::steps;
    admit: fn(&World, &Command) -> Result<(), crate::Refusal> = World::admit_with_spaces;
    reword: fn(&World, &Command, crate::Refusal) -> crate::Refusal = World::reword_for_pool;
    obey: fn(&mut World, &Order, &mut Cx<'_>) = World::run_spaces_order;
    watch: fn(&mut World, &mut Cx<'_>) = World::follow_cluster;
    set_fault: fn(&mut World, DriveId, DriveFault, bool, &mut Cx<'_>) = |world, drive, fault, on, cx| {
        world.change_spaces(&|it| it.set_fault(drive, fault, on), cx)
    };
    set_log_full: fn(&mut World, bool, &mut Cx<'_>) = World::set_log_full;
    paths: fn(&World, HostId, LunId, Direction) -> Paths = World::paths_to_copies;
    repairs: fn(&World) -> Vec<(HostId, Paths, BitsPerSec)> = World::repair_streams;
    check_copies_apart: fn(&Spaces, &Volume) -> Result<(), String> = Spaces::check_copies_apart;
    check_current_copy: fn(&Spaces, &Volume) -> Result<(), String> = Spaces::check_current_copy;
    set_rates: fn(&mut World, &Rates, &mut Cx<'_>) = World::set_spaces_rates;
} }

impl World {
    /// The drives and the pool as of their last change; [`Spaces::at`] adds the progress since. `None` without drives.
    pub fn spaces(&self) -> Option<&Spaces> {
        Some(&self.wiring.as_ref()?.model)
    }

    /// The local drives of all hosts.
    pub fn drives(&self) -> impl Iterator<Item = &Drive> {
        self.spaces()
            .into_iter()
            .flat_map(|spaces| &spaces.drives)
            .filter(|drive| self.hosts.contains(drive.host))
    }

    /// The cluster in which Storage Spaces Direct is enabled.
    pub fn spaces_cluster(&self) -> Option<ClusterId> {
        self.wiring.as_ref()?.cluster
    }

    /// True for the array that only stands for the pool.
    pub fn is_pool(&self, array: ArrayId) -> bool {
        self.wiring.as_ref().is_some_and(|wiring| wiring.array == Some(array))
    }

    /// True for a volume of the pool, but not for a file on it that guests share.
    pub fn is_virtual_disk(&self, lun: LunId) -> bool {
        self.wiring.is_some()
            && self.luns.get(lun).is_some_and(|lun| self.is_pool(lun.array))
            && self.vhd_of(lun).is_none()
    }

    pub fn lun_of_virtual_disk(&self, name: &Name) -> Option<LunId> {
        self.wiring.as_ref()?.luns.iter().find(|it| it.0.is(name.as_str())).map(|it| it.1)
    }

    pub fn virtual_disk(&self, lun: LunId) -> Option<&Volume> {
        self.spaces()?.volume(self.wiring.as_ref()?.luns.iter().find(|it| it.1 == lun)?.0.as_str())
    }

    /// The rack that the cluster has a node in.
    pub fn rack_of(&self, host: HostId) -> Option<&Name> {
        let machine = self.hosts.get(host)?;
        let domains =
            &machine.service().and_then(|it| it.database()).or_else(|| machine.stored_database())?.domains;
        let node = machine.membership.as_ref()?.node;
        domains
            .around(node)
            .find(|domain| domain.kind == lab_cluster::DomainKind::Rack)
            .map(|rack| &rack.name)
    }

    /// What Storage Spaces Direct has against a command that is admitted otherwise.
    pub(crate) fn admit_beside_spaces(&self, command: &Command) -> Result<(), crate::Refusal> {
        if self.wiring.is_some() || matches!(command, Command::Spaces(_)) {
            (hooks().admit)(self, command)
        } else {
            Ok(())
        }
    }

    /// The command that updates the pool, if this one is refused for lack of that.
    pub fn pool_update_needed_by(&self, command: &Command) -> Option<Command> {
        self.spaces().filter(|it| it.is_pool_outdated())?;
        let refusal = self.about(self.spaces_cluster()).admit_beside_spaces(command.inner()).err()?;
        matches!(refusal, crate::Refusal::Spaces(it) if it.needs_pool_update())
            .then(|| Command::Spaces(Box::new(Order::UpdatePool)))
    }

    /// The remedies for an array do not work on the pool.
    pub(crate) fn in_terms_of_spaces(&self, command: &Command, refusal: crate::Refusal) -> crate::Refusal {
        if self.wiring.is_some() { (hooks().reword)(self, command, refusal) } else { refusal }
    }

    #[inline]
    pub(crate) fn watch_spaces(&mut self, cx: &mut Cx<'_>) {
        if self.wiring.is_some() {
            (hooks().watch)(self, cx);
        }
    }

    pub(crate) fn skip_ids_of(&mut self, order: &Order) {
        if matches!(order, Order::AddVolume(_)) {
            self.skip_lun_id();
            self.skip_csv_id();
            self.skip_group_id();
        }
    }

    fn wiring_mut(&mut self) -> &mut Wiring {
        self.spaces_part().wiring.get_or_insert_default()
    }
}
