//! Teams, the virtual adapters of hosts, VLANs and limits (facts: networks).
//!
//! ```text
//!   vEthernet (Management) \                  / NIC1 -- Switch1     The members have no address.
//!   vEthernet (SMB1)       -- virtual switch <             |        A virtual adapter uses one
//!   a VM                   /                  \ NIC2 -- Switch2     that has a link.
//! ```
//! A virtual adapter of a host is a [`Nic`](crate::state::Nic). If its address is in another subnet than that of the
//! physical switch, the subnet becomes a network of its own, which the switch carries. So no rule above this module
//! knows of teams.
//!
//! A maximum bandwidth or an SMB limit is one more link that a flow crosses (`compute/shared_ports.rs`). Weights are
//! converted to such limits (`share/weights.rs`).

mod adapters;
mod bandwidth;
mod edit;
mod layout;
mod members;
mod streams;
mod subnets;
mod switches;
mod teams;
mod vlans;

use std::sync::OnceLock;

pub use adapters::{AdapterChange, AdapterOptions, STANDARD_FRAME};
pub use bandwidth::{Bandwidth, BandwidthChange, Reservation, SMB_LIMIT_FEATURE, SmbCategory};
pub use edit::{ExternalSwitch, NetworkEdit};
use lab_units::map::Map;
use lab_units::{BitsPerSec, HostId, Name, NetworkId, NicId, VmId, WindowsVersion};
pub use layout::{AdapterPlan, Layout};
pub(crate) use members::Connection;
pub use members::{Algorithm, Endpoint, MemberState, Team, TeamMode, TeamStatus};
pub use streams::Stream;
pub use teams::{TeamChange, TeamEvent};
pub use vlans::vlan_ids;

use crate::Bottleneck;
use crate::hardware::HardwareEdit;
use crate::obstacle::Obstacle;
use crate::refusal::Refusal;
use crate::spaces::Paths;
use crate::state::VmHome;
use crate::traffic::{Direction, Flows};
use crate::upkeep::edit::Edit;
use crate::world::{Cx, World};

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Switching {
    /// Until the first command about any of this, a lab pays nothing for it.
    is_used: bool,
    teams: Vec<Team>,
    /// By adapter, the place of its team in `teams`. Every message between two nodes asks for it.
    team_places: Vec<Option<u32>>,
    /// The virtual adapters of hosts, with the names that they have in Hyper-V.
    adapters: Map<NicId, Name>,
    options: Map<NicId, AdapterOptions>,
    /// Each network of virtual adapters, with a physical switch that carries it.
    carried: Vec<(NetworkId, NetworkId)>,
    copied: Map<NetworkId, subnets::Copied>,
    /// Each physical switch that is linked to earlier ones, with the first of those.
    linked: Vec<(NetworkId, NetworkId)>,
    /// Where each VM last came onto a team, and how many VMs had come there before it.
    turns: Map<VmId, (HostId, u32)>,
    arrivals: Map<HostId, u32>,
    smb_limits: Map<(HostId, SmbCategory), BitsPerSec>,
    streams: Vec<Stream>,
}

impl Switching {
    /// To be called whenever a team comes or goes.
    fn index_teams(&mut self) {
        self.team_places.clear();
        for (place, team) in (0..).zip(&self.teams) {
            for nic in team.members.iter().chain([&team.adapter]).map(|nic| nic.0 as usize) {
                self.team_places.resize(self.team_places.len().max(nic + 1), None);
                self.team_places[nic] = Some(place);
            }
        }
    }
}

/// All ways from the rest of the World into this code, and into that of [`HardwareEdit`]. A page leaves both out of its
/// first load, and calls [`install`].
pub(crate) struct Hooks {
    pub(crate) admit: fn(&World, &Edit) -> Result<(), Refusal>,
    pub(crate) admit_plain_switch: fn(&World, NicId) -> Result<(), Refusal>,
    pub(crate) admit_free_adapter: fn(&World, NicId) -> Result<(), Refusal>,
    pub(crate) admit_upgrade: fn(&World, HostId, WindowsVersion) -> Result<(), Refusal>,
    pub(crate) validate: fn(&World, &[HostId], &mut Vec<crate::state::Finding>),
    pub(crate) edit: fn(&mut World, Edit, &mut Cx<'_>),
    pub(crate) admit_hardware: fn(&World, &HardwareEdit) -> Result<(), Refusal>,
    pub(crate) edit_hardware: fn(&mut World, HardwareEdit, &mut Cx<'_>),
    pub(crate) watch_teams: fn(&mut World, &mut Cx<'_>),
    pub(crate) watch_vm: fn(&mut World, VmId, &mut Cx<'_>),
    pub(crate) forget_removed: fn(&mut World),
    pub(crate) copy_cuts: fn(&mut World, NetworkId),
    pub(crate) member: fn(&World, NicId) -> Option<NicId>,
    pub(crate) first_member: fn(&World, NicId) -> NicId,
    pub(crate) vlan: fn(&World, NicId) -> Option<u32>,
    pub(crate) passes_vlan: fn(&World, NicId) -> bool,
    pub(crate) reaches_users: fn(&World, VmId, NetworkId) -> bool,
    pub(crate) users_obstacle: fn(&World, VmId, NetworkId) -> Option<Obstacle>,
    pub(crate) bottleneck: fn(&World, u32, [HostId; 2]) -> Option<Bottleneck>,
    pub(crate) reaches_portal: fn(&World, VmId, HostId, &Name, NetworkId) -> bool,
    pub(crate) first_with_subnet: fn(&World, NetworkId) -> NetworkId,
    pub(crate) network_of_guests: fn(&World, NetworkId) -> NetworkId,
    pub(crate) is_for_management: fn(&World, NetworkId) -> bool,
    pub(crate) speed: fn(&World, NicId) -> BitsPerSec,
    pub(crate) connect: fn(&World, NicId, NicId, u32, Option<SmbCategory>) -> Paths,
    pub(crate) to_array: fn(&World, NicId, Direction, bool) -> Option<Vec<u32>>,
    pub(crate) drops_writes: fn(&World, HostId, VmHome) -> bool,
    pub(crate) complete: fn(&World, &mut Flows),
    pub(crate) share: fn(&World, &Flows) -> Vec<BitsPerSec>,
}

static HOOKS: OnceLock<Hooks> = OnceLock::new();

/// With the feature `late`, this must be called before the first edit that [`Edit::is_late`].
pub fn install() {
    HOOKS.get_or_init(|| Hooks {
        admit: World::admit_converged,
        admit_plain_switch: World::admit_plain_switch,
        admit_free_adapter: World::admit_free_adapter,
        admit_upgrade: World::admit_switches_in,
        validate: crate::validate::converged::refine,
        edit: World::edit_converged,
        admit_hardware: World::admit_hardware_edit,
        edit_hardware: World::edit_hardware,
        watch_teams: World::watch_teams,
        watch_vm: World::watch_vm_on_team,
        forget_removed: World::forget_removed_adapters,
        copy_cuts: World::copy_cuts,
        member: World::member_of,
        first_member: |world, adapter| world.member_in_turn(adapter, 0),
        vlan: World::vlan_on_wire,
        passes_vlan: |world, nic| world.missing_vlan(&Endpoint::Adapter(nic)).is_none(),
        reaches_users: World::reaches_users,
        users_obstacle: World::obstacle_to_users,
        bottleneck: World::limit_behind,
        reaches_portal: World::reaches_portal,
        first_with_subnet: World::first_with_subnet,
        network_of_guests: World::network_of_guests,
        is_for_management: World::is_for_management,
        speed: World::link_speed,
        connect: World::paths_between,
        to_array: World::links_to_array,
        drops_writes: World::drops_writes,
        complete: World::complete_flows,
        share: World::share_by_weight,
    });
}

pub(crate) fn hooks() -> &'static Hooks {
    #[cfg(not(feature = "late"))]
    install();
    HOOKS.get().expect("whatever can make a command about teams calls `install`")
}

impl World {
    /// True once the lab has had a team, a virtual adapter of a host, a VLAN or a limit.
    pub fn is_converged(&self) -> bool {
        self.switching.is_used
    }

    /// Recomputes the rates after a change to a limit or to the traffic under it.
    pub(crate) fn on_limits_changed(&mut self, cx: &mut Cx<'_>) {
        if self.is_converged() {
            self.schedule_rate_update(cx);
        }
    }

    /// The network in which adapters on teams meet whatever is plugged into this switch.
    pub(crate) fn network_of_teams(&self, switch: NetworkId) -> NetworkId {
        self.converged().map_or(switch, |hooks| (hooks.first_with_subnet)(self, switch))
    }

    pub(crate) fn converged(&self) -> Option<&'static Hooks> {
        self.is_converged().then(hooks)
    }
}
