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

// All ways from the rest of the World into this code, and into that of `HardwareEdit`. A page leaves both out of its
// first load, and calls `install`.
lab_units::late! { pub(crate) hooks {
    admit: fn(&World, &Edit) -> Result<(), Refusal> = World::admit_converged;
    admit_plain_switch: fn(&World, NicId) -> Result<(), Refusal> = World::admit_plain_switch;
    admit_free_adapter: fn(&World, NicId) -> Result<(), Refusal> = World::admit_free_adapter;
    admit_upgrade: fn(&World, HostId, WindowsVersion) -> Result<(), Refusal> = World::admit_switches_in;
    validate: fn(&World, &[HostId], &mut Vec<crate::state::Finding>) = crate::validate::converged::refine;
    edit: fn(&mut World, Edit, &mut Cx<'_>) = World::edit_converged;
    admit_hardware: fn(&World, &HardwareEdit) -> Result<(), Refusal> = World::admit_hardware_edit;
    edit_hardware: fn(&mut World, HardwareEdit, &mut Cx<'_>) = World::edit_hardware;
    watch_teams: fn(&mut World, &mut Cx<'_>) = World::watch_teams;
    watch_vm: fn(&mut World, VmId, &mut Cx<'_>) = World::watch_vm_on_team;
    forget_removed: fn(&mut World) = World::forget_removed_adapters;
    copy_cuts: fn(&mut World, NetworkId) = World::copy_cuts;
    member: fn(&World, NicId) -> Option<NicId> = World::member_of;
    first_member: fn(&World, NicId) -> NicId = |world, adapter| world.member_in_turn(adapter, 0);
    vlan: fn(&World, NicId) -> Option<u32> = World::vlan_on_wire;
    passes_vlan: fn(&World, NicId) -> bool =
        |world, nic| world.missing_vlan(&Endpoint::Adapter(nic)).is_none();
    reaches_users: fn(&World, VmId, NetworkId) -> bool = World::reaches_users;
    users_obstacle: fn(&World, VmId, NetworkId) -> Option<Obstacle> = World::obstacle_to_users;
    bottleneck: fn(&World, u32, Option<[HostId; 2]>) -> Option<Bottleneck> = World::limit_behind;
    reaches_portal: fn(&World, VmId, HostId, &Name, NetworkId) -> bool = World::reaches_portal;
    first_with_subnet: fn(&World, NetworkId) -> NetworkId = World::first_with_subnet;
    network_of_guests: fn(&World, NetworkId) -> NetworkId = World::network_of_guests;
    is_for_management: fn(&World, NetworkId) -> bool = World::is_for_management;
    speed: fn(&World, NicId) -> BitsPerSec = World::link_speed;
    connect: fn(&World, NicId, NicId, u32, Option<SmbCategory>) -> Paths = World::paths_between;
    to_array: fn(&World, NicId, Direction, bool) -> Option<Vec<u32>> = World::links_to_array;
    drops_writes: fn(&World, HostId, VmHome) -> bool = World::drops_writes;
    complete: fn(&World, &mut Flows) = World::complete_flows;
    share: fn(&World, &Flows) -> Vec<BitsPerSec> = World::share_by_weight;
} }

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
