//! Makes and changes teams, and follows the links of their members (facts: networks §1).

use lab_cluster::host_rules;
use lab_kernel::SimDuration;
use lab_units::{HostId, Name, NicId, WindowsVersion};

use super::{Algorithm, MemberState, Team, TeamMode, TeamStatus};
use crate::command::NicSpec;
use crate::due::Due;
use crate::event::Event;
use crate::limits::{admit_name, admit_once};
use crate::refusal::{NetworkRefusal, Refusal};
use crate::upkeep::{UpkeepDue, UpkeepEvent};
use crate::version_checks::admit_on_host;
use crate::world::{Cx, World};

const MAX_LBFO_MEMBERS: usize = 32;
const MAX_EMBEDDED_MEMBERS: usize = 8;
/// Facts: networks T3.
const FAILBACK: SimDuration = SimDuration::from_secs(30);

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum TeamChange {
    Mode(TeamMode),
    Algorithm(Algorithm),
    Add(NicId),
    Remove(NicId),
    /// Replaces all members of an embedded team.
    Members(Vec<NicId>),
    /// Makes a member the standby, or active again.
    Standby(NicId, bool),
}

/// A member has lost its link, has it back, or is used again.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct TeamEvent {
    pub host: HostId,
    pub team: Name,
    pub is_embedded: bool,
    pub member: NicId,
    pub state: MemberState,
    /// Of the team, afterwards.
    pub status: TeamStatus,
}

impl Algorithm {
    /// Facts: networks T2.
    pub fn default_of_lbfo(version: WindowsVersion) -> Self {
        if host_rules(version).dynamic_teaming { Self::Dynamic } else { Self::TransportPorts }
    }

    /// Facts: networks T4.
    pub(crate) fn default_of_embedded(version: WindowsVersion) -> Self {
        if host_rules(version).teams_by_port { Self::HyperVPort } else { Self::Dynamic }
    }
}

impl Team {
    pub(super) fn new(adapter: NicId, members: &[NicId], algorithm: Algorithm) -> Self {
        let (members, mode, failed, waiting) =
            (members.to_vec(), TeamMode::SwitchIndependent, Vec::new(), Vec::new());
        Self { adapter, lbfo_name: None, members, mode, algorithm, standby: None, failed, waiting }
    }

    fn with(mut self, change: &TeamChange) -> Self {
        match change {
            TeamChange::Mode(mode) => {
                self.mode = *mode;
                // In the other modes every member is active (facts: networks T3).
                self.standby.take_if(|_| *mode != TeamMode::SwitchIndependent);
            }
            TeamChange::Algorithm(algorithm) => self.algorithm = *algorithm,
            TeamChange::Add(member) => self.members.push(*member),
            TeamChange::Remove(member) => self.members.retain(|it| it != member),
            TeamChange::Members(members) => self.members.clone_from(members),
            TeamChange::Standby(member, true) => self.standby = Some(*member),
            TeamChange::Standby(member, false) => self.standby = self.standby.filter(|it| it != member),
        }
        self.standby = self.standby.filter(|it| self.members.contains(it));
        self.failed.retain(|it| self.members.contains(it));
        self.waiting.retain(|(it, _)| self.members.contains(it));
        if self.is_embedded() && !self.members.contains(&self.adapter) {
            self.adapter = self.members.first().map_or(self.adapter, |first| *first);
        }
        self
    }
}

impl World {
    pub(super) fn lbfo_team(
        &self,
        name: &Name,
        members: &[NicId],
        mode: TeamMode,
        algorithm: Algorithm,
    ) -> Team {
        Team { lbfo_name: Some(name.clone()), mode, ..Team::new(self.nics.next_id(), members, algorithm) }
    }

    pub(super) fn admit_lbfo_team(&self, host: HostId, name: &Name, team: &Team) -> Result<(), Refusal> {
        admit_on_host(self.hosts[host].version, |rules| rules.lbfo)?;
        self.admit_adapter(host, name, None)?;
        let others = self.teams().iter().filter(|it| self.nics[it.adapter].host == host);
        admit_name(name, others.filter_map(|it| it.lbfo_name.as_ref()))?;
        self.admit_team(host, team, &[])
    }

    /// Checks a team as it would be. Those in `known` are its members already.
    pub(super) fn admit_team(&self, host: HostId, team: &Team, known: &[NicId]) -> Result<(), Refusal> {
        let most = if team.is_embedded() { MAX_EMBEDDED_MEMBERS } else { MAX_LBFO_MEMBERS };
        if !(1..=most).contains(&team.members.len()) {
            return Err(NetworkRefusal::MemberCount(most as u32).into());
        }
        for member in team.members.iter().filter(|it| !known.contains(it)) {
            self.admit_wire(self.own_adapter(host, *member)?.network, false)?;
            self.admit_free_adapter(*member)?;
            self.admit_physical_adapter(*member)?;
        }
        admit_once(&team.members, |member| self.nics[member].name.clone())?;
        if team.algorithm == Algorithm::Dynamic {
            admit_on_host(self.hosts[host].version, |rules| rules.dynamic_teaming)?;
        }
        Ok(if team.is_embedded() { self.check_embedded(team) } else { self.check_lbfo(team) }?)
    }

    fn check_embedded(&self, team: &Team) -> Result<(), NetworkRefusal> {
        let is_offered = matches!(team.algorithm, Algorithm::HyperVPort | Algorithm::Dynamic);
        if !is_offered || team.mode != TeamMode::SwitchIndependent || team.standby.is_some() {
            return Err(NetworkRefusal::NotInEmbeddedTeam);
        }
        let (first, name) = (team.members[0], |nic: NicId| self.nics[nic].name.clone());
        let unlike = team.members.iter().find(|it| self.link_speed(**it) != self.link_speed(first));
        unlike.map_or(Ok(()), |other| Err(NetworkRefusal::UnlikeMembers(name(first), name(*other))))
    }

    fn check_lbfo(&self, team: &Team) -> Result<(), NetworkRefusal> {
        let is_independent = team.mode == TeamMode::SwitchIndependent;
        if team.standby.is_some() && (!is_independent || team.members.len() == 1) {
            Err(NetworkRefusal::StandbyUnfit)
        } else if !is_independent && self.switches_under(team).len() > 1 {
            Err(NetworkRefusal::NeedsOneSwitch(team.mode.name()))
        } else {
            Ok(())
        }
    }

    /// The members lose their addresses. Assumed: the team's adapter takes that of the first.
    pub(super) fn add_lbfo_team(&mut self, name: Name, team: Team, cx: &mut Cx<'_>) {
        let first = self.nics[team.members[0]].clone();
        self.add_team(team);
        let (host, network, address) =
            (first.host, self.first_with_subnet(first.network), Some(first.address));
        self.add_nic(NicSpec { host, network, name, address, client: true, sharing: true }, cx);
    }

    pub(super) fn add_team(&mut self, team: Team) {
        let (members, switching) = (team.members.clone(), &mut **self.network_part().switching);
        switching.teams.insert(switching.teams.partition_point(|it| it.adapter < team.adapter), team);
        switching.index_teams();
        self.take_over(&members);
    }

    pub(super) fn take_over(&mut self, members: &[NicId]) {
        for member in members {
            self.network_part().nics.change(*member).address = "".into();
            self.link_switches(self.nics[members[0]].network, self.nics[*member].network);
        }
    }

    /// Former members get addresses again: the first one `kept`, if that fits its switch, and the others free ones.
    pub(super) fn give_back(&mut self, members: &[NicId], mut kept: Option<Name>) {
        for member in members.iter().copied() {
            let network = self.nics[member].network;
            let fits = |address: &mut Name| {
                self.subnet_of_switch(network)
                    .zip(address.as_str().parse().ok())
                    .is_some_and(|(it, at)| it.holds(at))
            };
            if !self.nics[member].has_address() {
                let address = kept.take_if(fits).unwrap_or_else(|| self.free_address(network));
                self.network_part().nics.change(member).address = address;
            }
        }
        for (_, options) in self.network_part().switching.options.iter_mut() {
            options.mapping.take_if(|member| members.contains(member));
        }
    }

    fn team_at(&self, host: HostId, adapter: NicId) -> Result<&Team, Refusal> {
        self.own_adapter(host, adapter)?;
        self.teams().iter().find(|team| team.adapter == adapter).ok_or(Refusal::Gone)
    }

    pub(super) fn admit_team_change(
        &self,
        host: HostId,
        adapter: NicId,
        change: &TeamChange,
    ) -> Result<(), Refusal> {
        let team = self.team_at(host, adapter)?;
        match change {
            TeamChange::Add(nic) if team.members.contains(nic) => self.admit_free_adapter(*nic),
            TeamChange::Remove(nic) | TeamChange::Standby(nic, _) if !team.members.contains(nic) => Err(
                NetworkRefusal::NoMember(self.own_adapter(host, *nic)?.name.clone(), self.team_name(team))
                    .into(),
            ),
            TeamChange::Remove(_) if team.members.len() == 1 => Err(NetworkRefusal::LastMember.into()),
            TeamChange::Standby(nic, true) if team.standby.is_some_and(|other| other != *nic) => {
                Err(NetworkRefusal::StandbyUnfit.into())
            }
            TeamChange::Standby(..) if team.is_embedded() => Err(NetworkRefusal::NotInEmbeddedTeam.into()),
            TeamChange::Members(_) if !team.is_embedded() => Err(Refusal::Gone),
            _ => self.admit_team(host, &team.clone().with(change), &team.members),
        }
    }

    fn take_team(&mut self, adapter: NicId) -> Team {
        let teams = &mut self.network_part().switching.teams;
        let team =
            teams.remove(teams.iter().position(|it| it.adapter == adapter).expect("the team was admitted"));
        self.network_part().switching.index_teams();
        team
    }

    pub(super) fn change_team(&mut self, adapter: NicId, change: &TeamChange) {
        let mut old = self.take_team(adapter);
        let new = old.clone().with(change);
        self.link_switches(self.nics[old.members[0]].network, self.nics[new.members[0]].network);
        self.rebind_switch(adapter, new.adapter);
        old.members.retain(|it| !new.members.contains(it));
        self.add_team(new);
        self.give_back(&old.members, None);
    }

    pub(super) fn admit_remove_team(&self, host: HostId, adapter: NicId) -> Result<(), Refusal> {
        self.team_at(host, adapter)?;
        self.admit_free_adapter(adapter)
    }

    pub(super) fn remove_team(&mut self, adapter: NicId, cx: &mut Cx<'_>) {
        let (team, address) = (self.take_team(adapter), self.nics[adapter].address.clone());
        self.remove_host_adapter(adapter, cx);
        self.give_back(&team.members, Some(address));
    }

    /// Brings every team up to date with the links of its members.
    pub(super) fn watch_teams(&mut self, cx: &mut Cx<'_>) {
        for index in 0..self.teams().len() {
            let team = &self.teams()[index];
            let is_known = |it: &NicId| self.has_carrier(*it) != team.failed.contains(it);
            if !team.waiting.is_empty() || !team.members.iter().all(is_known) {
                let new = self.follow_links(team.clone(), cx);
                self.log_members(team, &new, cx);
                self.network_part().switching.teams[index] = new;
            }
        }
    }

    /// Assumed: a member of an LBFO team waits only while another carries the traffic.
    fn follow_links(&self, mut team: Team, cx: &mut Cx<'_>) -> Team {
        for member in team.failed.iter().filter(|it| team.lbfo_name.is_some() && self.has_carrier(**it)) {
            team.waiting.push((*member, cx.now() + FAILBACK));
            cx.after(FAILBACK, Due::Upkeep(UpkeepDue::Failback));
        }
        team.failed = team.members.iter().copied().filter(|it| !self.has_carrier(*it)).collect();
        team.waiting.retain(|(member, until)| *until > cx.now() && self.has_carrier(*member));
        if team.status() == TeamStatus::Down {
            team.waiting.clear();
        }
        team
    }

    fn log_members(&self, old: &Team, new: &Team, cx: &mut Cx<'_>) {
        let host = self.nics[new.members[0]].host;
        for &member in new.members.iter().filter(|_| self.runs_windows(host)) {
            let (before, state) = (old.state_of(member), new.state_of(member));
            let is_lost = |state| matches!(state, MemberState::Failed | MemberState::Waiting);
            if before != state && (is_lost(before) || is_lost(state)) {
                let (team, is_embedded, status) = (self.team_name(new), new.is_embedded(), new.status());
                let event = TeamEvent { host, team, is_embedded, member, state, status };
                cx.emit(Event::Upkeep(UpkeepEvent::Team(Box::new(event))));
            }
        }
    }
}
