//! The updating run on a time axis, and what decides its length.

use std::collections::{BTreeMap, BTreeSet};

use lab_charts::Spec;
use lab_charts::chart::patching::{self as chart, Lane, Phase};
use lab_kernel::SimDuration;
use lab_text::{abridged_list, counted};
use lab_view::migration::failure_sentence;
use lab_world::upkeep::Obstacle;
use lab_world::{Bottleneck, World};

use super::words::rounded_time;
use super::{Action, Row, Section, Topic};
use crate::patching::{Patching, Turn};
use crate::planning::Study;

pub(super) fn section(study: &Study) -> Option<Section> {
    let patching = study.patching()?;
    if !study.knows_memory() {
        let sentences = obstacles(study.lab.as_ref()?.world(), patching);
        return (!sentences.is_empty()).then(|| Section::new(Topic::Patching, sentences));
    }
    let mut sentences = vec![format!(
        "Cluster-Aware Updating drains, patches and restarts one host at a time. The longest drain takes {}.",
        time(patching.turns.iter().map(Turn::drain_time).max()?)
    )];
    sentences
        .extend(patching.bottleneck.map(|it| format!("Most live migrations are limited by {}.", limit(it))));
    sentences.extend((patching.outcome.saved_vms > 0).then(|| {
        let vms = counted(patching.outcome.saved_vms, "VM");
        format!("The drains move {vms} by quick migration, which interrupts them. That is the default for low priority.")
    }));
    sentences.extend(obstacles(study.lab.as_ref()?.world(), patching));
    let lanes = patching.turns.iter().map(|turn| Lane { host: turn.host.clone(), spans: turn.spans.clone() });
    let chart = Some(Spec::Patching(chart::Patching { lanes: lanes.collect() }));
    let columns = ["Host", "Drain", "Updates and restart", "Failback", "Done after"];
    let rows = patching.turns.iter().map(|turn| row(patching, turn));
    Some(Section { chart, ..Section::new(Topic::Patching, sentences) }.with_table(&columns, rows))
}

/// Why hosts are skipped.
fn obstacles(world: &World, patching: &Patching) -> Vec<String> {
    let reasons = BTreeSet::from_iter(patching.turns.iter().filter_map(|turn| turn.obstacle).map(reason));
    let skipped = reasons.into_iter().map(|why| {
        let hosts = patching.turns.iter().filter(|turn| turn.obstacle.map(reason) == Some(why));
        format!("The run skips {}, because {why}.", abridged_list(hosts.map(|turn| &turn.host)))
    });
    skipped.chain(stuck_roles(world, patching)).collect()
}

/// One sentence for each reason why roles cannot move.
fn stuck_roles(world: &World, patching: &Patching) -> Vec<String> {
    let mut by_reason = BTreeMap::<_, BTreeSet<_>>::new();
    for (group, failure) in patching.turns.iter().flat_map(|turn| &turn.stuck) {
        let reason = failure.map_or("no other host is allowed as an owner.", failure_sentence);
        by_reason.entry(reason).or_default().insert(*group);
    }
    let sentence = |(reason, groups): (_, BTreeSet<_>)| {
        format!(
            "{} cannot move: {reason}",
            abridged_list(groups.into_iter().map(|group| world.group_name(group)))
        )
    };
    by_reason.into_iter().map(sentence).collect()
}

fn row(patching: &Patching, turn: &Turn) -> Row {
    let cells = vec![
        turn.host.clone(),
        time(turn.drain_time()),
        time(turn.time_in(Phase::Install) + turn.time_in(Phase::Restart)),
        time(turn.time_in(Phase::Failback)),
        if turn.is_patched() { time(turn.ended) } else { "Not patched".into() },
    ];
    let drained = turn.spans.first().map_or(turn.ended, |span| SimDuration::from_nanos(span.until_ns));
    Row { cells, action: Some(Action::Open(patching.moment(drained))) }
}

fn time(span: SimDuration) -> String {
    if span.is_zero() { "–".into() } else { rounded_time(span) }
}

const fn limit(bottleneck: Bottleneck) -> &'static str {
    match bottleneck {
        Bottleneck::Port(_) | Bottleneck::OneTeamMember(_) | Bottleneck::SiteLink => "the speed of the link",
        Bottleneck::SharedPort(_) => "the link, which they share with each other or with other traffic",
        Bottleneck::Lun(_) | Bottleneck::Array(_) | Bottleneck::HostStorage(_) | Bottleneck::Redirection => {
            "the storage"
        }
        Bottleneck::Distance | Bottleneck::Mirroring => "the distance between the sites",
        Bottleneck::Compression => "the rate of compression, so a faster link would not help",
        Bottleneck::OneStream => "the rate of their streams, so a faster link would not help",
        Bottleneck::BandwidthLimit | Bottleneck::AdapterMaximum(_) | Bottleneck::SmbLimit(_) => {
            "a bandwidth limit"
        }
    }
}

const fn reason(obstacle: Obstacle) -> &'static str {
    match obstacle {
        Obstacle::Down => "the node is down",
        Obstacle::NotDrained(_) => "some VMs cannot move to another host",
        Obstacle::NotBack(_) => "the node does not rejoin in time",
        Obstacle::NeededForQuorum => "the cluster would lose quorum",
        Obstacle::NoProgress => "one step takes more than a day",
        Obstacle::NotRepaired(_) => "the storage repair does not finish in time",
        Obstacle::LastNodeUp => "no other host can take the VMs",
    }
}
