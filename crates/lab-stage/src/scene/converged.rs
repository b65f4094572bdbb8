//! What the stage shows of teams, VLANs and the subnets that share physical switches.

use lab_view::object::ObjectRef;

use super::{Label, Stop};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Converged {
    pub lans: Vec<Lan>,
    pub bundles: Vec<Bundle>,
    /// The cables to a [`Lan`] that are in no team, with the names of their adapters.
    pub loose: Vec<(ObjectRef, String)>,
    pub blocks: Vec<Block>,
    /// How the scene's flows cross the [`Lan`]s, by the index of the flow and that of its first stop before the network.
    pub crossings: Vec<((usize, usize), Crossing)>,
    pub streams: Vec<Stream>,
}

/// A physical switch with teams or VLANs on it, or several that are linked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lan {
    /// Neighbours among the scene's networks, in their order.
    pub switches: Vec<ObjectRef>,
    pub subnets: Vec<Subnet>,
}

/// A subnet of the hosts, or all VLANs of the VMs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Subnet {
    /// The label's object is a switch, unless the subnet is a separate network.
    pub label: Label,
    /// From `SMB1 · 10.71.1.0/24 · VLAN 711` down to `SMB1 711`.
    pub wordings: [String; 3],
    /// 0 stands for untagged.
    pub vlans: Vec<u32>,
}

/// A team.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bundle {
    /// The note is empty while all is well, and else `1 lost`.
    pub label: Label,
    pub host: ObjectRef,
    /// `2 × 10 Gbps`.
    pub speed: String,
    /// `Switch Embedded Teaming, HyperVPort`.
    pub about: String,
    pub has_virtual_switch: bool,
    /// The team or one of its adapters is selected.
    pub is_open: bool,
    /// Neighbours among their host's cables, in their order.
    pub members: Vec<Member>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Member {
    /// The object is the member's cable. The note is its state: `standby`, `failed, unplugged`.
    pub label: Label,
    pub switch: ObjectRef,
    pub is_selected: bool,
    /// `Switch1, all VLANs`.
    pub port: String,
    /// The virtual adapters and VMs that receive on it. Empty while the bundle is closed.
    pub riders: Vec<String>,
}

/// Traffic that gets nowhere although its cable is whole.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Block {
    /// The object is the cable. The name is `no VLAN 30`, the note `Port drops VLAN 30: SQL1`.
    pub label: Label,
    pub host: ObjectRef,
    /// The switch whose port lacks a VLAN; `None` if a virtual adapter is at fault.
    pub switch: Option<ObjectRef>,
    /// The VLANs that the port drops.
    pub vlans: Vec<u32>,
}

/// The cables by which traffic comes onto the switches and leaves them. An empty side stands for clients.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Crossing {
    pub from: Vec<End>,
    pub to: Vec<End>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct End {
    pub stop: Stop,
    pub switch: ObjectRef,
    /// `None` for users and arrays.
    pub cable: Option<ObjectRef>,
    /// The traffic ends at the switch port, which lacks its VLAN.
    pub is_dropped: bool,
}

/// Test traffic, or the copies of a storage job.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stream {
    /// The object is a network that the stream crosses. The note is the stream's caption.
    pub label: Label,
    pub is_repair: bool,
    pub crossing: Crossing,
}

impl Converged {
    pub(crate) fn lan_with(&self, switch: ObjectRef) -> Option<&Lan> {
        self.lans.iter().find(|lan| lan.switches.contains(&switch))
    }

    pub(crate) fn loose_name(&self, cable: ObjectRef) -> Option<&str> {
        self.loose.iter().find(|(it, _)| *it == cable).map(|(_, name)| name.as_str())
    }

    pub fn open_bundle(&self) -> Option<&Bundle> {
        self.bundles.iter().find(|bundle| bundle.is_open)
    }
}

impl Bundle {
    pub fn member(&self, cable: ObjectRef) -> Option<&Member> {
        self.members.iter().find(|member| member.label.object == cable)
    }
}
