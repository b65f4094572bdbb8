//! Adapters that are up in Windows, but whose frames do not arrive (facts: networks A3, A6, A7).

use lab_cluster::{ClusterEvent, InterfaceState};
use lab_units::{HostId, NetworkId, NicId};
use lab_view::cable::CableFault;
use lab_view::events::is_hidden;
use lab_view::text::listed;
use lab_world::Event;
use lab_world::converged::{AdapterChange, Endpoint, MemberState};
use lab_world::fault::{Fault, FaultTarget};

use super::finding::{Finding, Lab, adapter_change};
use crate::Obstacle;
use crate::render::obstacle_sentence;

impl Lab<'_> {
    /// The adapters of hosts that have such a problem.
    pub(super) fn troubled_adapters(self) -> Vec<(NicId, Finding)> {
        let used = self.world.nics.ids().filter(|nic| self.is_used(*nic));
        used.filter_map(|nic| Some((nic, self.cut_adapter(nic).or_else(|| self.lost_frames(nic))?))).collect()
    }

    /// True if an event may have begun the problem of an adapter, or reports it.
    pub(super) fn concerns(self, id: NicId, event: &Event) -> bool {
        let nic = &self.world.nics[id];
        let is_used = |other| other == id || self.world.uplink(id) == Some(other);
        match event {
            Event::FaultInjected(Fault { target: FaultTarget::Nic(other), .. }) => is_used(*other),
            Event::RouteDown { host, peer, network, .. } => {
                *network == nic.network && [*host, *peer].contains(&nic.host)
            }
            Event::Cluster { note: ClusterEvent::Interface { network, state, .. }, .. } => {
                *network == nic.network
                    && matches!(state, InterfaceState::Failed | InterfaceState::Unreachable)
            }
            Event::Cluster { note: ClusterEvent::Network { network, .. }, .. } => *network == nic.network,
            _ => match adapter_change(event).filter(|(other, _)| is_used(*other)).map(|it| it.1) {
                Some(AdapterChange::Frame(_)) => self.cut_adapter(id).is_none(),
                Some(AdapterChange::PortVlans(_) | AdapterChange::Mapping(_)) => {
                    self.world.missing_vlan(&Endpoint::Adapter(id)).is_some()
                }
                Some(AdapterChange::Vlan(_)) => self.cut_adapter(id).is_some(),
                Some(AdapterChange::Bandwidth(_)) | None => false,
            },
        }
    }

    /// `who` is the name of the endpoint.
    pub(super) fn missing_vlan(self, who: &str, end: &Endpoint) -> Option<String> {
        let (world, (member, vlan)) = (self.world, self.world.missing_vlan(end)?);
        if self.is_secret(&|nic, change| nic == member && matches!(change, AdapterChange::PortVlans(_))) {
            return None;
        }
        let better = world.team_with(member).and_then(|team| {
            let other = *team.members.iter().find(|it| world.port_carries(**it, end))?;
            let but = match team.state_of(other) {
                MemberState::Failed => "it has no link",
                _ => "a team does not choose its member by VLAN",
            };
            Some(format!(" The port of {} does, but {but}.", world.nics[other].name))
        });
        let nic = &world.nics[member];
        Some(format!(
            "{who} is in VLAN {vlan}, which the switch port of {} on {} does not carry.{}",
            nic.name,
            world.host_name(nic.host),
            better.unwrap_or_default()
        ))
    }

    /// A member that passes no traffic, although it has a link (facts: networks T6).
    pub(super) fn broken_member(self, member: NicId) -> Option<String> {
        self.world.team_with(member).filter(|team| team.state_of(member) == MemberState::Active)?;
        let fault = CableFault::of(self.world, member).filter(|it| *it != CableFault::StorageLost)?;
        let began = self
            .newest(&|it| matches!(it, Event::FaultInjected(it) if it.target == FaultTarget::Nic(member)))?;
        (!is_hidden(self.log, began)).then(|| {
            format!(
                "{} {}, but its link is up, so its team keeps using it.",
                self.adapter(member),
                fault.words()
            )
        })
    }

    /// The frames that two adapters agree on, if a member under the first is set to smaller ones.
    pub(super) fn small_frames(self, nic: NicId, peer: NicId) -> Option<Obstacle> {
        let world = self.world;
        let (frame, own) = (world.frame_of(nic).min(world.frame_of(peer)), world.uplink(nic)?);
        let team = world.team_with(own).into_iter().flat_map(|team| team.active());
        let small = [own].into_iter().chain(team).find(|it| world.frame_of(*it) < frame)?;
        let is_secret = self.is_secret(&|_, change| matches!(change, AdapterChange::Frame(_)));
        (!is_secret).then(|| Obstacle::SmallFrames {
            nic,
            frame,
            member: small,
            takes: world.frame_of(small),
        })
    }

    fn is_used(self, id: NicId) -> bool {
        let nic = &self.world.nics[id];
        let is_up = nic.enabled && nic.has_address() && !self.world.is_unplugged(id);
        is_up && self.world.vm_of(nic.host).is_none() && self.is_on(nic.host)
    }

    /// The adapters of other hosts in the same subnet.
    fn peers(self, nic: NicId) -> impl Iterator<Item = NicId> {
        let own = &self.world.nics[nic];
        let others =
            self.world.nics.iter().filter(|(_, it)| it.network == own.network && it.host != own.host);
        others.map(|(id, _)| id).filter(move |id| self.is_used(*id))
    }

    fn cut_adapter(self, nic: NicId) -> Option<Finding> {
        let reason = self.why_cut(nic)?;
        let rest = [self.others_cut(nic), self.networks_left(self.world.nics[nic].host)];
        Some(Finding {
            headline: format!("{} is cut off, although Get-NetAdapter shows it as Up.", self.adapter(nic)),
            detail: reason + &rest.into_iter().flatten().collect::<String>(),
        })
    }

    fn why_cut(self, nic: NicId) -> Option<String> {
        self.missing_vlan("It", &Endpoint::Adapter(nic))
            .or_else(|| self.broken_member(self.world.uplink(nic)?))
            .or_else(|| self.wrong_vlan(nic))
    }

    /// Names the host's other adapters that are cut off, so that the reader does not repair only one.
    fn others_cut(self, nic: NicId) -> Option<String> {
        let host = self.world.nics[nic].host;
        let others = self.world.nics.iter().filter(|(id, it)| *id != nic && it.host == host);
        let cut = others.filter(|(id, _)| self.is_used(*id) && self.why_cut(*id).is_some());
        let names: Vec<_> = cut.map(|(_, it)| it.name.to_string()).collect();
        let verb = if names.len() == 1 { "is" } else { "are" };
        (!names.is_empty()).then(|| format!(" {} {verb} cut off too.", listed(names)))
    }

    fn wrong_vlan(self, nic: NicId) -> Option<String> {
        let vlan = |nic| self.world.vlan_of(&Endpoint::Adapter(nic));
        let peer = self.peers(nic).next()?;
        let is_alone = self.peers(nic).all(|it| vlan(it) != vlan(nic) && !self.world.talk(nic, it));
        let is_theirs = |it, change: &AdapterChange| {
            [nic, peer].contains(&it) && matches!(change, AdapterChange::Vlan(_))
        };
        let words = |nic| match vlan(nic) {
            0 => "untagged".to_owned(),
            id => format!("in VLAN {id}"),
        };
        (is_alone && !self.is_secret(&is_theirs))
            .then(|| format!("It is {}, but {} is {}.", words(nic), self.adapter(peer), words(peer)))
    }

    fn lost_frames(self, nic: NicId) -> Option<Finding> {
        self.world.uplink(nic).filter(|member| self.world.frame_of(*member) < self.world.frame_of(nic))?;
        let detail =
            obstacle_sentence(self.world, self.peers(nic).find_map(|peer| self.small_frames(nic, peer))?)?;
        Some(Finding {
            headline: format!("Jumbo frames from {} are being dropped.", self.adapter(nic)),
            detail,
        })
    }

    fn networks_left(self, host: HostId) -> Option<String> {
        let world = self.world.about(Some(self.world.cluster_of(host)?));
        let talks = |peer, network| {
            peer != host && world.path(host, peer, network) && world.path(peer, host, network)
        };
        let works = |network: &NetworkId| world.node_hosts().any(|peer| talks(peer, *network));
        let left: Vec<_> =
            world.cluster_networks().filter(works).map(|it| world.networks[it].name.to_string()).collect();
        (!left.is_empty())
            .then(|| format!(" The cluster still reaches {} over {}.", world.host_name(host), listed(left)))
    }
}
