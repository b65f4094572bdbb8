//! The options of a host's adapters (facts: networks A2, A3, A7).

use lab_units::{HostId, Name, NicId};

use super::{Bandwidth, BandwidthChange, Endpoint, vlans};
use crate::refusal::{NetworkRefusal, Refusal};
use crate::state::Nic;
use crate::world::World;

/// `*JumboPacket` when it is off.
pub const STANDARD_FRAME: u32 = 1_514;
const LARGEST_FRAME: u32 = 9_614;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct AdapterOptions {
    /// See [`World::vlan_setting`].
    pub vlan: Option<Name>,
    pub bandwidth: Bandwidth,
    /// The member of an embedded team that it prefers.
    pub mapping: Option<NicId>,
    /// `*JumboPacket`, in bytes.
    pub frame: Option<u32>,
    /// The VLANs that its switch port carries tagged, as in `10,20-29`; `0` for none. All of them by default.
    pub port_vlans: Option<Name>,
}

/// Sets one of the [`AdapterOptions`].
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum AdapterChange {
    Vlan(Name),
    Bandwidth(BandwidthChange),
    Mapping(Option<NicId>),
    Frame(u32),
    PortVlans(Option<Name>),
}

impl World {
    pub fn adapter_options(&self, nic: NicId) -> AdapterOptions {
        self.switching.options.get(&nic).cloned().unwrap_or_default()
    }

    /// The largest frame of an adapter. Assumed: that of an LBFO team is the largest of its members'.
    pub fn frame_of(&self, nic: NicId) -> u32 {
        match self.team_with(nic).filter(|team| !team.members.contains(&nic)) {
            Some(team) => team.members.iter().map(|it| self.frame_of(*it)).max(),
            None => self.switching.options.get(&nic).and_then(|it| it.frame),
        }
        .unwrap_or(STANDARD_FRAME)
    }

    pub(crate) fn has_jumbo_frames(&self) -> bool {
        self.switching.options.values().any(|it| it.frame > Some(STANDARD_FRAME))
    }

    pub(super) fn own_adapter(&self, host: HostId, nic: NicId) -> Result<&Nic, Refusal> {
        let nic = self.nics.get(nic).ok_or(Refusal::Gone)?;
        if nic.host == host { Ok(nic) } else { Err(Refusal::NicOfOtherHost) }
    }

    pub(in crate::network) fn admit_physical_adapter(&self, nic: NicId) -> Result<(), Refusal> {
        if self.is_physical(nic) {
            Ok(())
        } else {
            Err(NetworkRefusal::NotPhysical(self.nics[nic].name.clone()).into())
        }
    }

    pub(super) fn admit_adapter_change(
        &self,
        host: HostId,
        id: NicId,
        change: &AdapterChange,
    ) -> Result<(), Refusal> {
        let nic = self.own_adapter(host, id)?;
        self.admit_wire(nic.network, false)?;
        let is_taken_over = nic.switch.is_none() && !nic.has_address();
        match change {
            AdapterChange::Vlan(_) | AdapterChange::Bandwidth(_) if is_taken_over => {
                Err(NetworkRefusal::TakenOver(nic.name.clone()).into())
            }
            AdapterChange::Vlan(trunk) if trunk.as_str().contains(' ') && self.switch_with(id).is_none() => {
                Err(NetworkRefusal::OnNoSwitch(nic.name.clone()).into())
            }
            AdapterChange::Vlan(setting) => vlans::admit_setting(setting.as_str()),
            AdapterChange::Bandwidth(change) => self.admit_bandwidth(&Endpoint::Adapter(id), *change),
            AdapterChange::Mapping(member) => self.admit_mapping(id, *member),
            AdapterChange::Frame(bytes) if !(STANDARD_FRAME..=LARGEST_FRAME).contains(bytes) => {
                Err(NetworkRefusal::FrameUnfit.into())
            }
            AdapterChange::Frame(_) if nic.switch.is_some() => Ok(()),
            AdapterChange::Frame(_) | AdapterChange::PortVlans(None) => self.admit_physical_adapter(id),
            AdapterChange::PortVlans(Some(list)) => {
                self.admit_physical_adapter(id).and(vlans::admit_list(list.as_str()))
            }
        }
    }

    fn admit_mapping(&self, id: NicId, member: Option<NicId>) -> Result<(), Refusal> {
        let nic = &self.nics[id];
        let team = self.switch_with(id).and_then(|it| self.team_under(it));
        let team = team.filter(|it| it.is_embedded() && nic.switch.is_some());
        let team = team.ok_or_else(|| NetworkRefusal::NoEmbeddedTeam(nic.name.clone()))?;
        match member.filter(|it| !team.members.contains(it)) {
            Some(it) => Err(NetworkRefusal::NoMember(
                self.own_adapter(nic.host, it)?.name.clone(),
                self.team_name(team),
            )
            .into()),
            None => Ok(()),
        }
    }

    pub(super) fn change_adapter(&mut self, nic: NicId, change: AdapterChange) {
        let options = self.network_part().switching.options.entry(nic).or_default();
        match change {
            AdapterChange::Vlan(setting) => options.vlan = Some(setting).filter(|it| !it.is("")),
            AdapterChange::Bandwidth(change) => options.bandwidth.change(change),
            AdapterChange::Mapping(member) => options.mapping = member,
            AdapterChange::Frame(bytes) => options.frame = Some(bytes),
            AdapterChange::PortVlans(list) => options.port_vlans = list,
        }
    }
}
