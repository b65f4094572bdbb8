//! The commands of a replay that the lab refused.

use lab_cluster::Order;
use lab_design::Attempt;
use lab_import::events::FactKind::{self, *};
use lab_import::events::{Fact, Time};
use lab_world::{Command, World};

use super::Window;
use super::compare::{is_move, near};
use super::planned::{LAST_TRY, LONGEST_DRAIN, PAUSES, is_failed_move};
use crate::injected_cause::vm_name;
use crate::plan::is_same_host;

/// Later refusals tend to follow from the first.
const MOST_NOTES: usize = 5;

/// One sentence for each command that was refused at all of its tries. `theirs` are the facts of the files, and `own`
/// those of the lab's run.
pub(super) fn notes(
    world: &World,
    attempts: &[Attempt],
    theirs: &[Fact],
    own: &[Fact],
    window: Window,
) -> Vec<String> {
    let is_same = |one: &Attempt, other: &Attempt| {
        one.at.as_millis().abs_diff(other.at.as_millis()) <= LAST_TRY as u64 && one.command == other.command
    };
    let mut notes = Vec::new();
    for (index, attempt) in attempts.iter().enumerate() {
        let Some(why) = &attempt.refusal else { continue };
        let at = window.in_files(attempt.at);
        let is_retry = attempts[..index].iter().any(|it| is_same(it, attempt));
        let is_taken_later =
            || attempts[index..].iter().any(|it| it.refusal.is_none() && is_same(it, attempt));
        if is_retry || is_taken_later() || moves_anyway(world, &attempt.command, at, own) {
            continue;
        }
        if notes.len() == MOST_NOTES {
            notes.push("The lab also refused other steps from the files.".to_owned());
            break;
        }
        let (deed, at) = (describe_command(world, &attempt.command, at, theirs), at.spoken());
        notes.push(format!("Not replayed, because the lab refused it: {deed} at {at}. {why}"));
    }
    notes
}

/// Whether the lab moved the role by itself at about that time, as a drain or a shutdown does.
fn moves_anyway(world: &World, command: &Command, at: Time, own: &[Fact]) -> bool {
    let Command::Cluster(Order::Move { group, .. }) = command else { return false };
    let moves = own[near(at, own)].iter().filter(|it| is_move(it) || is_failed_move(it));
    moves.flat_map(|it| &it.about).any(|role| world.group_name(*group).is(vm_name(role)))
}

/// Such as `the resume of N1`.
fn describe_command(world: &World, command: &Command, at: Time, theirs: &[Fact]) -> String {
    let name = lab_view::command::takes_time(world, command).and_then(|it| it.name(world));
    let is_its = |fact: &Fact| {
        name.zip(fact.about.as_ref()).is_some_and(|(name, about)| is_same_host(about, name.as_str()))
    };
    let is_near = |fact: &Fact| (fact.at.millis - at.millis).abs() <= LONGEST_DRAIN;
    let files_show =
        |kinds: &[FactKind]| theirs.iter().any(|it| kinds.contains(&it.says) && is_near(it) && is_its(it));
    let kind = match command {
        Command::Inject(fault) => &format!("failure {}", fault.name),
        Command::Cluster(Order::Move { group, .. }) => {
            return format!("the move of {}", world.group_name(*group));
        }
        Command::Cluster(Order::Pause { .. }) if !files_show(&PAUSES) => "assumed drain",
        Command::Cluster(Order::Resume(_)) if !files_show(&[NodeResumed]) => "assumed resume",
        Command::Cluster(Order::Pause { drain: true, .. }) => "drain",
        Command::Cluster(Order::Pause { .. }) => "pause",
        Command::Cluster(Order::Resume(_)) => "resume",
        Command::ShutDown(_) | Command::StopCluster => "shutdown",
        Command::PowerOn(_) | Command::StartService { .. } => "start",
        Command::Clear(_) | Command::MendNetwork(_) | Command::SetNicEnabled { enabled: true, .. } => {
            "repair"
        }
        _ => "failure",
    };
    format!("the {kind} of {}", name.map_or("the cluster", |it| it.as_str()))
}
