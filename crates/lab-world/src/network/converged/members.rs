//! Which member of a team carries what (facts: networks T5, T6, A2).

use lab_kernel::SimTime;
use lab_units::{BitsPerSec, HostId, Name, NicId, VmId};

use crate::command::SwitchKind;
use crate::state::Switch;
use crate::traffic::Direction;
use crate::world::{Cx, World};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Team {
    /// What a virtual switch is bound to: the adapter that an LBFO team adds, or the first member of an embedded team.
    pub adapter: NicId,
    /// The name of an LBFO team. An embedded team has that of its switch.
    pub lbfo_name: Option<Name>,
    pub members: Vec<NicId>,
    pub mode: TeamMode,
    pub algorithm: Algorithm,
    pub standby: Option<NicId>,
    /// The members without a link, as last logged.
    pub(super) failed: Vec<NicId>,
    /// The members whose link is back, and when they carry traffic again.
    pub(super) waiting: Vec<(NicId, SimTime)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum TeamMode {
    SwitchIndependent,
    Static,
    Lacp,
}

/// How a team divides traffic among its members.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Algorithm {
    TransportPorts,
    IpAddresses,
    MacAddresses,
    HyperVPort,
    Dynamic,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum MemberState {
    Active,
    Standby,
    /// The member's link is back, but the team does not trust it yet.
    Waiting,
    Failed,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum TeamStatus {
    Up,
    Degraded,
    Down,
}

/// Where traffic enters or leaves the network.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Endpoint {
    /// An adapter of a host or of a guest.
    Adapter(NicId),
    /// The adapter of this name in a VM.
    Vm(VmId, Name),
}

/// What a team can tell connections apart by.
#[derive(Clone, Copy)]
pub(crate) struct Connection {
    /// Stands for the addresses of the other end.
    pub(crate) peer: u32,
    /// Stands for the TCP ports.
    pub(crate) number: u32,
}

impl TeamMode {
    pub const ALL: [Self; 3] = [Self::SwitchIndependent, Self::Static, Self::Lacp];
    /// As Windows writes them, in the order of [`Self::ALL`].
    pub const NAMES: [&str; 3] = ["SwitchIndependent", "Static", "Lacp"];

    pub const fn name(self) -> &'static str {
        Self::NAMES[self as usize]
    }
}

impl Algorithm {
    pub const ALL: [Self; 5] =
        [Self::TransportPorts, Self::IpAddresses, Self::MacAddresses, Self::HyperVPort, Self::Dynamic];
    /// As Windows writes them, in the order of [`Self::ALL`].
    pub const NAMES: [&str; 5] = ["TransportPorts", "IPAddresses", "MacAddresses", "HyperVPort", "Dynamic"];

    pub const fn name(self) -> &'static str {
        Self::NAMES[self as usize]
    }
}

impl Team {
    pub fn is_embedded(&self) -> bool {
        self.lbfo_name.is_none()
    }

    /// Facts: networks T3, T6.
    pub fn state_of(&self, member: NicId) -> MemberState {
        if self.failed.contains(&member) {
            MemberState::Failed
        } else if self.waiting.iter().any(|(it, _)| *it == member) {
            MemberState::Waiting
        } else if self.standby == Some(member) && self.status() == TeamStatus::Up {
            MemberState::Standby
        } else {
            MemberState::Active
        }
    }

    pub fn status(&self) -> TeamStatus {
        match self.failed.len() + self.waiting.len() {
            0 => TeamStatus::Up,
            lost if lost < self.members.len() => TeamStatus::Degraded,
            _ => TeamStatus::Down,
        }
    }

    /// The members that carry traffic.
    pub fn active(&self) -> impl Iterator<Item = NicId> {
        self.members.iter().copied().filter(|member| self.state_of(*member) == MemberState::Active)
    }

    /// An adapter keeps the member of its turn while that is active, so a failure moves only those on the failed one.
    fn in_turn(&self, turn: u32) -> NicId {
        let (turn, count) = (turn as usize, self.members.len());
        let own = self.members[turn % count];
        if self.state_of(own) == MemberState::Active {
            return own;
        }
        self.active().nth(turn / count % self.active().count().max(1)).unwrap_or(own)
    }

    /// The number by which connections are spread; `None` if all of an adapter's use one member.
    fn hash(&self, direction: Direction, Connection { peer, number }: Connection) -> Option<u32> {
        match (direction, self.algorithm) {
            (Direction::In, _) if self.mode == TeamMode::SwitchIndependent => None,
            (Direction::Out, Algorithm::HyperVPort) => None,
            (Direction::Out, Algorithm::IpAddresses | Algorithm::MacAddresses) => Some(peer),
            _ => Some(peer.wrapping_add(number)),
        }
    }
}

impl World {
    pub fn teams(&self) -> &[Team] {
        &self.switching.teams
    }

    /// The team of which this is a member, or the LBFO team of which it is the adapter.
    pub fn team_with(&self, nic: NicId) -> Option<&Team> {
        self.teams().get((*self.switching.team_places.get(nic.0 as usize)?)? as usize)
    }

    /// The team, of either kind, that a virtual switch is bound to.
    pub fn team_under(&self, switch: &Switch) -> Option<&Team> {
        let SwitchKind::External(nic) = switch.kind else { return None };
        self.team_with(nic).filter(|team| team.adapter == nic)
    }

    pub fn team_name(&self, team: &Team) -> Name {
        let of_switch = || self.switch_with(team.adapter).map(|switch| switch.name.clone());
        team.lbfo_name.clone().or_else(of_switch).expect("an embedded team ends with its switch")
    }

    /// True for an adapter with a cable of its own.
    pub fn is_physical(&self, nic: NicId) -> bool {
        self.nics[nic].switch.is_none() && self.team_with(nic).is_none_or(|team| team.members.contains(&nic))
    }

    /// True if a physical adapter sees its switch. A team goes by nothing else.
    pub(crate) fn has_carrier(&self, nic: NicId) -> bool {
        self.nics[nic].enabled && !self.networks[self.nics[nic].network].down
    }

    /// The member under `adapter` for the virtual adapter whose turn this is; without a team, `adapter` itself.
    pub(super) fn member_in_turn(&self, adapter: NicId, turn: u32) -> NicId {
        match self.team_with(adapter) {
            // A disabled team adapter passes nothing on.
            Some(team) if !team.is_embedded() && !self.nics[adapter].enabled => adapter,
            Some(team) if matches!(team.algorithm, Algorithm::HyperVPort | Algorithm::Dynamic) => {
                team.in_turn(turn)
            }
            Some(team) => team.in_turn(0),
            None => adapter,
        }
    }

    pub(super) fn member_of(&self, nic: NicId) -> Option<NicId> {
        self.member_under(&Endpoint::Adapter(nic))
    }

    /// The physical adapter on which an endpoint receives. It may have no link. `None` if no external switch leads to one.
    pub fn member_under(&self, end: &Endpoint) -> Option<NicId> {
        match end {
            Endpoint::Adapter(nic) => self.member_under_adapter(*nic),
            Endpoint::Vm(vm, name) => {
                let (place, adapter) = (0..).zip(self.vm_adapters(*vm)).find(|(_, it)| it.name == *name)?;
                self.member_under_vm(*vm, place, adapter.switch.as_ref()?)
            }
        }
    }

    fn member_under_adapter(&self, id: NicId) -> Option<NicId> {
        let nic = &self.nics[id];
        let Some(switch) = &nic.switch else {
            return Some(if self.is_physical(id) { id } else { self.member_in_turn(id, 0) });
        };
        if let Some(vm) = self.vm_of(nic.host) {
            let place = self.nics.ids_of(nic.host).take_while(|it| *it != id).count();
            return self.member_under_vm(vm, place as u32, switch);
        }
        let turn = self.adapters_on(nic.host, switch).take_while(|it| *it != id).count();
        let bound = self.bound_adapter(nic.host, switch)?;
        Some(self.mapped_member(id).unwrap_or_else(|| self.member_in_turn(bound, turn as u32)))
    }

    fn member_under_vm(&self, vm: VmId, place: u32, switch: &Name) -> Option<NicId> {
        let turn = self.switching.turns.get(&vm).map_or(0, |(_, turn)| *turn);
        Some(self.member_in_turn(self.bound_adapter(self.vms[vm].registered, switch)?, turn + place))
    }

    fn mapped_member(&self, nic: NicId) -> Option<NicId> {
        self.switching.options.get(&nic)?.mapping.filter(|member| self.has_carrier(*member))
    }

    /// The member that carries one connection of an endpoint, one way. Assumed: connections are spread only over
    /// members that pass its frames.
    pub(crate) fn member_for(
        &self,
        end: &Endpoint,
        direction: Direction,
        connection: Connection,
    ) -> Option<NicId> {
        let own = self.member_under(end)?;
        let is_mapped = matches!(end, Endpoint::Adapter(nic) if self.mapped_member(*nic).is_some());
        let spread = self.team_with(own).filter(|_| !is_mapped).and_then(|team| {
            let hash = team.hash(direction, connection)?;
            let usable: Vec<NicId> =
                team.active().filter(|it| self.is_wired(*it) && self.port_carries(*it, end)).collect();
            usable.get(hash as usize % usable.len().max(1)).copied()
        });
        Some(spread.unwrap_or(own))
    }

    /// The speed that Windows shows: for an adapter on a team, the sum of the active members (facts: networks A1).
    pub fn link_speed(&self, nic: NicId) -> BitsPerSec {
        let speed = |nic: NicId| self.networks[self.nics[nic].network].bandwidth;
        let member = self.member_of(nic).unwrap_or(nic);
        match self.team_with(member).filter(|_| !self.is_physical(nic)) {
            Some(team) => BitsPerSec(team.active().map(|it| speed(it).0).sum()),
            None => speed(member),
        }
    }

    /// A VM's test traffic starts and stops with it. One that has begun to run on a host gets the next turn there.
    pub(super) fn watch_vm_on_team(&mut self, vm: VmId, cx: &mut Cx<'_>) {
        if !self.streams().is_empty() {
            self.schedule_rate_update(cx);
        }
        let Some(host) = self.host_running(vm) else { return };
        if self.switching.turns.get(&vm).is_none_or(|(known, _)| *known != host) {
            let switching = &mut **self.network_part().switching;
            let arrivals = switching.arrivals.entry(host).or_insert(0);
            switching.turns.insert(vm, (host, *arrivals));
            *arrivals += 1;
        }
    }

    /// The physical host of an endpoint.
    pub fn host_at(&self, end: &Endpoint) -> HostId {
        match end {
            Endpoint::Adapter(nic) => self.host_under(self.nics[*nic].host),
            Endpoint::Vm(vm, _) => self.vms[*vm].registered,
        }
    }
}
