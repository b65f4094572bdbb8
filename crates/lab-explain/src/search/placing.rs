//! Whether an earlier cause only decided where the roles ran.

use lab_cluster::{MoveKind, Order};
use lab_kernel::SimDuration;
use lab_units::{CsvId, HostId, NodeSet};
use lab_world::state::VmHome;
use lab_world::{Command, World};

use crate::action::{Action, leads_to_updating_run, order_in};
use crate::effect::{Effect, SLACK};
use crate::replay::Trials;
use crate::sentences::why_volume_is_offline;
use crate::{AT_ONCE, Impact, Service};

/// A replay gets at least and at most this long to move the roles to where they really were.
const TIME_TO_MOVE: (SimDuration, SimDuration) = (SimDuration::from_secs(60), SimDuration::from_secs(1_800));
/// If a node is away and an outage is longer by more than this, the failover may have needed that node (assumed).
const JITTER: SimDuration = SimDuration::from_secs(5);
/// For each cause, the roles are moved in at most this many replays.
const MAX_PLACINGS: usize = 3;

impl Trials<'_> {
    /// True if the effect comes without this action too, once the roles are moved to where one of the `later` causes found
    /// them. An updating run moves them itself, so its start is tried as well.
    pub(super) fn only_places_roles(
        &mut self,
        action: &Action,
        later: &[usize],
        effect: &Effect<'_>,
    ) -> bool {
        let (journal, first) = (self.session.journal(), action.commands[0]);
        let span = action.start + TIME_TO_MOVE.0 * 2..=effect.start() + AT_ONCE;
        let is_later = |index: &usize| span.contains(&journal[*index].time);
        let Some(last) = later.iter().copied().filter(is_later).max() else { return false };
        // With all its members on one host, a service has no spare.
        if members(self.session.world(), effect).len() > 1
            && has_one_host(self.session.before_command(last).model(), effect)
        {
            return false;
        }
        let turns = (first..=last).rev().filter(is_later);
        let turns = turns.filter(|it| later.contains(it) || leads_to_updating_run(&journal[*it].command));
        turns.take(MAX_PLACINGS).any(|next| self.occurs_with_roles_as_at(next, action, effect) == Some(true))
    }

    fn occurs_with_roles_as_at(&mut self, next: usize, action: &Action, effect: &Effect<'_>) -> Option<bool> {
        let [from, until] = [action.commands[0], next].map(|index| self.session.journal()[index].time);
        let gap = until.since(from);
        let time_to_move = SimDuration::from_nanos(gap.as_nanos() / 2).min(TIME_TO_MOVE.1);
        let mut replay = self.without(&action.commands, from + gap.saturating_sub(time_to_move))?;
        let real = self.session.before_command(next);
        let moves = moves_towards(real.model(), replay.engine.model());
        if moves.is_empty() || moves.into_iter().any(|it| replay.engine.replay(it).is_err()) {
            return Some(false);
        }
        self.play(&mut replay, next, until)?;
        // Otherwise the moves themselves might pass for the effect.
        if !moves_towards(real.model(), replay.engine.model()).is_empty() {
            return Some(false);
        }
        // An event is told with what followed it, and a node that is still away has a part in that.
        let lacks_node = nodes_in_service(real.model()) != nodes_in_service(replay.engine.model());
        if lacks_node && matches!(effect, Effect::Event(_)) {
            return Some(false);
        }
        self.play_to_effect(&mut replay, effect)?;
        // An outage that still lasts is as long in any replay, but there it may end with a failover.
        let lasts = matches!(effect, Effect::Outage(outage) if outage.state.is_some());
        if lacks_node && lasts && lost_volumes(self.session.world()) > lost_volumes(replay.engine.model()) {
            return Some(false);
        }
        Some(effect.occurs_within(if lacks_node { JITTER } else { SLACK }, self.session, &replay.engine))
    }
}

/// For each cluster that runs, the members that are not paused.
fn nodes_in_service(world: &World) -> Vec<Option<NodeSet>> {
    let of = |world: &World| Some(world.leading()?.members().minus(world.database()?.paused_nodes()));
    world.clusters.ids().map(|it| of(&world.about(Some(it)))).collect()
}

fn lost_volumes(world: &World) -> usize {
    let is_lost = |it: &CsvId| why_volume_is_offline(world, VmHome::Csv(*it)).is_some();
    world.csvs.ids().filter(is_lost).count()
}

/// The moves that give each role of `world` the owner that it has in `wanted`.
fn moves_towards(wanted: &World, world: &World) -> Vec<Command> {
    let mut moves = Vec::new();
    for cluster in wanted.clusters.ids() {
        let Some((goal, present)) = wanted.database_of(cluster).zip(world.database_of(cluster)) else {
            continue;
        };
        for (&group, role) in goal.groups.iter() {
            if present.groups.get(&group).is_some_and(|it| it.owner != role.owner) {
                let kind = if world.vms_of(group).any(|vm| !world.running_on(vm).is_empty()) {
                    MoveKind::Live
                } else {
                    MoveKind::Quick
                };
                let order = Order::Move { group, to: Some(role.owner), kind };
                moves.push(world.about(Some(cluster)).address(Command::Cluster(order)));
            }
        }
    }
    moves
}

/// The computers that can run the service of an outage.
fn members(world: &World, effect: &Effect<'_>) -> Vec<HostId> {
    let Effect::Outage(Impact { who: Service::Application(id), .. }) = effect else { return Vec::new() };
    world.services.get(*id).map(|it| world.members_of(it)).unwrap_or_default()
}

fn has_one_host(world: &World, effect: &Effect<'_>) -> bool {
    let host_of = |member: HostId| world.vm_of(member).map_or(member, |vm| world.vm_place(vm));
    members(world, effect).windows(2).all(|pair| host_of(pair[0]) == host_of(pair[1]))
}

/// A move of one of the VMs of a service may put it on the host of another.
pub(super) fn moves_member(world: &World, command: &Command, effect: &Effect<'_>) -> bool {
    let Some(Order::Move { group, .. } | Order::MoveAlone { group, .. }) = order_in(command) else {
        return false;
    };
    let members = members(world, effect);
    members.len() > 1
        && world.vms_of(*group).any(|vm| world.vms[vm].guest.is_some_and(|it| members.contains(&it)))
}
