//! The usual layout, as commands, for the preset and the wizard: an embedded team, with a virtual adapter for each purpose.

use lab_units::{HostId, Name, NicId};

use super::{AdapterChange, BandwidthChange, ExternalSwitch, NetworkEdit, Reservation};
use crate::Command;
use crate::upkeep::Upkeep;
use crate::upkeep::edit::{Edit, HostEdit};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Layout {
    pub switch: Name,
    /// The weight of the VMs together.
    pub default_weight: u32,
    pub adapters: Vec<AdapterPlan>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AdapterPlan {
    pub name: Name,
    /// The first three numbers of its subnet, as in `10.0.1`.
    pub prefix: Name,
    /// 0 for none.
    pub vlan: u32,
    pub weight: u32,
    /// The place of the member that it is mapped to.
    pub member: Option<u32>,
}

impl Layout {
    /// The VLANs are the defaults of Network ATC. Storage has half of each port (facts: networks B7).
    pub fn usual(switch: Name) -> Self {
        let adapters = [
            ("Management", "10.0.1", 0, 10, None),
            ("SMB1", "10.71.1", 711, 50, Some(0)),
            ("SMB2", "10.71.2", 712, 50, Some(1)),
        ];
        let adapters = adapters.map(|(name, prefix, vlan, weight, member)| AdapterPlan {
            name: name.into(),
            prefix: prefix.into(),
            vlan,
            weight,
            member,
        });
        Self { switch, default_weight: 40, adapters: adapters.into() }
    }

    /// Builds it on one host, whose addresses end in `last`. Its virtual adapters get the numbers from `next` on.
    pub fn commands(&self, host: HostId, members: &[NicId], last: u32, next: NicId) -> Vec<Command> {
        let switch = ExternalSwitch {
            reservation: Reservation::Weight,
            ..ExternalSwitch::new(host, &self.switch, members, true, false)
        };
        let weight = BandwidthChange::Weight(self.default_weight);
        let mut all = vec![
            NetworkEdit::AddSwitch(switch).into(),
            NetworkEdit::DefaultFlow(host, self.switch.clone(), weight).into(),
        ];
        let edit = |edit| Command::Upkeep(Upkeep::Edit(Edit::Host(host, edit)));
        for (nic, plan) in (next.0..).map(NicId).zip(&self.adapters) {
            all.push(edit(HostEdit::AddAdapter(plan.name.clone(), self.switch.clone())));
            all.extend(
                plan.changes(members).map(|change| NetworkEdit::ChangeAdapter(host, nic, change).into()),
            );
            all.push(edit(HostEdit::AddressInSubnet(nic, format!("{}.{last}", plan.prefix).into(), 24)));
        }
        all
    }
}

impl AdapterPlan {
    fn changes(&self, members: &[NicId]) -> impl Iterator<Item = AdapterChange> {
        let vlan = (self.vlan > 0).then(|| AdapterChange::Vlan(self.vlan.to_string().into()));
        let member = self.member.and_then(|place| members.get(place as usize));
        let weight = AdapterChange::Bandwidth(BandwidthChange::Weight(self.weight));
        vlan.into_iter().chain([weight]).chain(member.map(|it| AdapterChange::Mapping(Some(*it))))
    }
}
