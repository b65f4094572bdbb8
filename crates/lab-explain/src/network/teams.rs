//! Teams that have lost members, and the redundancy that they have left (facts: networks T6).

use lab_units::{BitsPerSec, NicId};
use lab_view::text::{listed, rate};
use lab_world::Event;
use lab_world::converged::{MemberState, Team, TeamStatus};
use lab_world::fault::{Fault, FaultTarget};
use lab_world::upkeep::UpkeepEvent;

use super::finding::{Finding, Lab};

impl Lab<'_> {
    /// Of the teams that fit and have lost a member, it describes the one that is worst off.
    pub(super) fn degraded_teams(self, fits: &dyn Fn(&Team) -> bool) -> Option<Finding> {
        let is_hit =
            |it: &&Team| it.status() != TeamStatus::Up && self.is_on(self.world.nics[it.adapter].host);
        let hit: Vec<&Team> = self.world.teams().iter().filter(is_hit).filter(|it| fits(it)).collect();
        let worst = *hit.iter().min_by_key(|team| team.active().count())?;
        let mut finding = match worst.status() {
            TeamStatus::Down => self.lost_team(worst),
            _ => Finding { headline: self.loss(worst, hit.len())?, detail: self.redundancy(worst)? },
        };
        let is_only_one_down = hit.iter().filter(|it| it.status() == TeamStatus::Down).count() == 1;
        match hit.len() - 1 {
            0 => (),
            1 if is_only_one_down => finding.detail += " One more team has lost a member, but still works.",
            count if is_only_one_down => {
                finding.detail += &format!(" {count} more teams have lost a member, but still work.")
            }
            1 => finding.detail += " One more team is affected.",
            count => finding.detail += &format!(" {count} more teams are affected."),
        }
        Some(finding)
    }

    /// True if an event reports that a member of the team, or its switch, is lost.
    pub(super) fn strikes(self, team: &Team, event: &Event) -> bool {
        match event {
            Event::Upkeep(UpkeepEvent::Team(it)) => team.members.contains(&it.member),
            Event::NicEnabled { nic, enabled: false } | Event::NicAdminStatus { nic, enabled: false } => {
                team.members.contains(nic)
            }
            Event::NetworkCut { network, pairs: 0 }
            | Event::FaultInjected(Fault { target: FaultTarget::Network(network), .. }) => {
                self.world.switches_under(team).contains(network)
            }
            _ => false,
        }
    }

    pub(super) fn lost_team(self, team: &Team) -> Finding {
        let detail = match self.world.switches_under(team)[..] {
            [only] if self.world.networks[only].down => {
                format!("All its members are plugged into {}, which is down.", self.world.networks[only].name)
            }
            _ => "All the networks on it are lost at once.".to_owned(),
        };
        Finding { headline: format!("{} has no working member.", self.title(team)), detail }
    }

    fn title(self, team: &Team) -> String {
        let host = self.world.host_name(self.world.nics[team.adapter].host);
        format!("The team {} of {host}", self.world.team_name(team))
    }

    fn loss(self, team: &Team, teams: usize) -> Option<String> {
        let with = |state| team.members.iter().copied().find(|it| team.state_of(*it) == state);
        let Some(failed) = with(MemberState::Failed) else {
            let member = self.adapter(with(MemberState::Waiting)?);
            return Some(format!("{member} has its link back, but its team waits 30 s before using it."));
        };
        let switch = &self.world.networks[self.world.nics[failed].network];
        Some(match (switch.down, teams) {
            (true, 1) => format!("{} is down, but the team is still working.", switch.name),
            (true, _) => format!("{} is down, but the teams are still working.", switch.name),
            (false, _) if self.world.nics[failed].is_disabled => {
                format!("{} is disabled, but its team is still working.", self.adapter(failed))
            }
            (false, _) => format!("{} has no link, but its team is still working.", self.adapter(failed)),
        })
    }

    fn redundancy(self, team: &Team) -> Option<String> {
        let (world, left) = (self.world, team.active().collect::<Vec<NicId>>());
        let names = listed(left.iter().map(|it| world.nics[*it].name.to_string()).collect());
        let speed = rate(BitsPerSec(left.iter().map(|it| world.link_speed(*it).0).sum()));
        // A member that waits steps in at once if the others fail.
        let linked = || team.members.iter().filter(|it| team.state_of(**it) != MemberState::Failed);
        let first = world.nics[*left.first()?].network;
        let switch = &world.networks[first].name;
        let outlook = if linked().count() == 1 {
            format!("No redundancy is left. If {names} or {switch} fails, the team goes down.")
        } else if linked().all(|it| world.nics[*it].network == first) {
            format!("The team can survive the loss of another member, but not of {switch}.")
        } else {
            "The team can survive the loss of another member or switch.".to_owned()
        };
        Some(format!("{} runs on {names}, at {speed}. {outlook}", self.title(team)))
    }
}
