//! From a running lab to its [`Scene`].

mod cables;
mod cloud;
pub(crate) mod converged;
mod flows;
mod guests;
mod heartbeats;
mod history;
mod hosts;
mod moves;
mod paths;
mod remarks;
pub(crate) mod sites;
pub(crate) mod spaces;
mod storage;
mod summary;
mod users;
mod vm_status;
mod vms;
mod votes;
mod words;

use lab_kernel::SimTime;
use lab_session::Session;
use lab_units::map::Map;
use lab_units::{ClusterId, HostId, Name, VmId};
use lab_view::availability::Ledger;
use lab_view::object::ObjectRef;
use lab_world::World;

use crate::scene::{Layer, Scene};
use history::History;
use moves::Moves;
use vm_status::VmStatuses;
use votes::Quorum;

/// What the viewer has chosen.
#[derive(Clone, Copy, Debug, Default)]
pub struct Focus<'a> {
    pub selected: Option<ObjectRef>,
    pub hidden: &'a [Layer],
}

/// The lab as it is now. The caller keeps the ledger between calls, so that each event is read once.
pub fn scene(session: &Session, ledger: &mut Ledger, focus: &Focus<'_>) -> Scene {
    ledger.catch_up(session.world(), session.log());
    let lab = Lab::new(session, ledger, focus);
    let (users, user_groups) = users::users(&lab);
    let guests = guests::guests(&lab);
    let flows = flows::flows(&lab);
    let mut scene = Scene {
        users,
        user_groups,
        remotes: votes::remote_witnesses(&lab).chain(cloud::server(&lab)).collect(),
        networks: Vec::new(),
        groups: hosts::groups(&lab, vms::by_host(&lab, &guests, &flows)),
        guest_groups: guests.groups,
        arrays: storage::arrays(&lab, &flows),
        spaces: None,
        converged: None,
        sites: None,
        flows,
        copy: moves::memory_copy(&lab),
        summary: summary::summary(&lab),
        is_odd_beat: heartbeats::is_odd_beat(&lab),
    };
    spaces::add(&lab, &mut scene);
    match converged::installed().filter(|_| lab.world.is_converged()) {
        Some(hooks) => (hooks.connect)(&lab, &mut scene),
        None => cables::connect(&lab, &mut scene),
    }
    if let Some(hooks) = sites::installed() {
        (hooks.add)(&lab, &mut scene);
    }
    scene
}

/// A lab at one moment, with the answers that several parts of the scene need.
struct Lab<'a> {
    session: &'a Session,
    world: &'a World,
    now: SimTime,
    ledger: &'a Ledger,
    selected: Option<ObjectRef>,
    hidden: &'a [Layer],
    quorums: Vec<Quorum<'a>>,
    vms: VmStatuses,
    moves: Moves,
    history: History,
    instance_names: Map<VmId, &'a Name>,
}

impl<'a> Lab<'a> {
    fn new(session: &'a Session, ledger: &'a Ledger, focus: &Focus<'a>) -> Self {
        let (world, now) = (session.world(), session.now());
        let quorums: Vec<Quorum<'a>> = world.clusters.ids().filter_map(|id| Quorum::of(world, id)).collect();
        let vms = VmStatuses::of(world, ledger, now).with_shutdowns(lab_view::vm::shutting_down(session));
        Self {
            session,
            world,
            now,
            ledger,
            selected: focus.selected.filter(|selected| selected.is_in(world)),
            hidden: focus.hidden,
            moves: Moves::of(world, &vms),
            history: History::read(session, &quorums),
            instance_names: cloud::instance_names(world),
            quorums,
            vms,
        }
    }

    fn shows(&self, layer: Layer) -> bool {
        !self.hidden.contains(&layer)
    }

    fn is_selected(&self, object: ObjectRef) -> bool {
        self.selected == Some(object)
    }

    fn quorum(&self, cluster: ClusterId) -> Option<&Quorum<'a>> {
        self.quorums.iter().find(|quorum| quorum.id == cluster)
    }

    fn quorum_of(&self, machine: HostId) -> Option<&Quorum<'a>> {
        self.quorum(self.world.cluster_of(machine)?)
    }
}
