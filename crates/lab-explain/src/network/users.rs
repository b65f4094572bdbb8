//! Why the users of a running VM cannot reach it (facts: networks A4, T6).

use lab_session::Session;
use lab_units::VmId;
use lab_view::availability::Reason;
use lab_world::converged::{Endpoint, TeamStatus};
use lab_world::service::OutageCause;

use super::finding::Lab;
use crate::{Impact, Service, State};

/// `None` unless the users are cut off now, by a VLAN or a team.
pub(crate) fn why_cut_off(session: &Session, impact: &Impact) -> Option<String> {
    impact.state.filter(|state| is_cut_off(*state))?;
    Lab::now(session).why_unreachable(impact.who)
}

pub(super) const fn is_cut_off(state: State) -> bool {
    matches!(state, State::Vm(Reason::Unreachable) | State::Service(OutageCause::CutOff))
}

impl Lab<'_> {
    pub(super) fn why_unreachable(self, who: Service) -> Option<String> {
        let world = self.world;
        let vms = match who {
            Service::Vm(vm) => vec![vm],
            Service::Application(id) => {
                let machines = world.members_of(world.services.get(id)?);
                machines.into_iter().filter_map(|it| world.vm_of(it)).collect()
            }
            Service::Cluster(_) => Vec::new(),
        };
        let mut cut_off = vms.into_iter().filter(|vm| world.vms.get(*vm).is_some() && world.is_cut_off(*vm));
        cut_off.find_map(|vm| world.endpoints_of(vm).find_map(|end| self.obstacle_of_vm(vm, &end)))
    }

    fn obstacle_of_vm(self, vm: VmId, end: &Endpoint) -> Option<String> {
        let (name, member) = (&self.world.vms[vm].name, self.world.member_under(end)?);
        if let Some(team) = self.world.team_with(member).filter(|it| it.status() == TeamStatus::Down) {
            return Some(self.lost_team(team).headline);
        }
        if !self.world.has_link(member) {
            return self.broken_member(member);
        }
        self.world.missing_vlan(end)?;
        let reason = self.missing_vlan(name.as_str(), end).map(|it| it + " ").unwrap_or_default();
        Some(format!(
            "{reason}Windows reports no problem for {name} because its adapter is connected, so nothing fails over."
        ))
    }
}
