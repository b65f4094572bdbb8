//! The chapters with their sentences, and the figure's ways of writing numbers.

use lab_kernel::SimDuration;
use lab_units::BitsPerSec;
use lab_view::mark::Mark;
use lab_world::preset::Protection;
use lab_world::sites::Unsaved;

use super::history::{Fire, History, Phase};
use super::setup::{AFTERMATH, DECISION, NO_FIRE, WINDOW, round_trip, seconds};
use crate::chapters::Chapter;

/// The length of the chapter about the fire itself.
const FIRE_CHAPTER: SimDuration = seconds(10);

fn whole_seconds(span: SimDuration) -> u64 {
    (span.as_millis() + 500) / 1_000
}

/// A moment, as `0:14:20`. Without the hours, it would read as a time of day.
pub(super) fn clock(time: SimDuration) -> String {
    let seconds = whole_seconds(time);
    format!("{}:{:02}:{:02}", seconds / 3_600, seconds / 60 % 60, seconds % 60)
}

/// From a minute on, as `4 min 20 s`, so that it can be checked against the clock.
pub(super) fn duration(span: SimDuration) -> String {
    let seconds = whole_seconds(span);
    match (seconds / 60, seconds % 60) {
        (0, _) => lab_text::duration(span.as_nanos()),
        (minutes, 0) => format!("{minutes} min"),
        (minutes, seconds) => format!("{minutes} min {seconds} s"),
    }
}

pub(super) fn byte_rate(rate: BitsPerSec) -> String {
    format!("{}/s", lab_text::bytes(rate.0 / 8))
}

pub(super) fn writes(unsaved: Unsaved) -> String {
    format!("{} of writes ({})", duration(unsaved.span), unsaved.bytes)
}

pub(super) fn interval(value: u32) -> String {
    duration(seconds(value))
}

pub(super) fn kilometres(km: u32) -> String {
    format!("{} km", lab_text::grouped(km.into()))
}

pub(super) fn distance(km: u32) -> String {
    format!("{}, {}", kilometres(km), duration(round_trip(km)))
}

pub(super) fn fire_time(value: u32) -> String {
    if value == NO_FIRE { "never".to_owned() } else { clock(seconds(value)) }
}

pub(super) fn chapters(history: &History) -> Vec<Chapter> {
    let until = history.setup.fire.unwrap_or(WINDOW);
    let mut changes: Vec<_> = history.samples.iter().filter(|it| it.time < until).collect();
    changes.dedup_by_key(|it| it.phase);
    let mut chapters: Vec<Chapter> = changes.iter().map(|it| describe(history, it.time, it.phase)).collect();
    match &history.fire {
        Some(fire) => chapters.extend(describe_fire(history, fire)),
        None => chapters.push(Chapter::still(WINDOW, "Result", Mark::Ok, describe_risk(history))),
    }
    for index in 1..chapters.len() {
        chapters[index - 1].until = chapters[index].from;
    }
    chapters
}

fn describe(history: &History, from: SimDuration, phase: Phase) -> Chapter {
    let (interval, delay) = (duration(history.setup.interval), duration(history.write_delay));
    let (worst, rate) = (duration(history.worst_risk().span), byte_rate(history.write_rate));
    let (label, mark, sentence) = match phase {
        Phase::FirstLog => (
            "Log",
            Mark::Moving,
            "Hyper-V Replica collects SQL1's writes in a log. For now, they exist only at the main site.".into(),
        ),
        Phase::FirstTransfer => (
            "Transfer",
            Mark::Moving,
            format!("After {interval}, the log is sent. Its writes are safe only when the whole log has arrived."),
        ),
        Phase::Cycles => (
            "Cycles",
            Mark::Moving,
            format!("The replica is up to {worst} behind: one interval, plus the time to send its log."),
        ),
        Phase::LateCycles => (
            "Backlog",
            Mark::Warn,
            "SQL1 writes faster than the link can send, so each log is larger than the one before.".into(),
        ),
        Phase::Resynchronization => (
            "Overflow",
            Mark::Warn,
            "The logs have outgrown half of the disk. The replica stays as it is until a resynchronization ends."
                .into(),
        ),
        Phase::Mirroring if history.is_limited_by_latency => (
            "In sync",
            Mark::Warn,
            format!("Each write waits {delay} for the second site. That wait slows SQL1 to {rate}."),
        ),
        Phase::Mirroring if history.is_slowed() => (
            "In sync",
            Mark::Warn,
            format!("Each write must reach the second site before it is confirmed, so the link slows SQL1 to {rate}."),
        ),
        Phase::Mirroring => (
            "In sync",
            Mark::Moving,
            format!("Each write waits {delay} until the second site has it too, so no confirmed write is at risk."),
        ),
        Phase::Streaming => (
            "Stream",
            Mark::Moving,
            "Storage Replica confirms each write at the main site, and sends it immediately afterwards.".into(),
        ),
        Phase::LateStream => (
            "Backlog",
            Mark::Warn,
            "SQL1 writes faster than the link can send, so the copy falls further and further behind.".into(),
        ),
        Phase::BlockCopy => (
            "Overflow",
            Mark::Warn,
            "The backlog has outgrown the log, so blocks are copied out of order. Meanwhile, the copy is unusable."
                .into(),
        ),
        Phase::Unprotected => (
            "No copy",
            Mark::Warn,
            "SQL1's cluster protects it against the loss of a host, but its only disk is at the main site.".into(),
        ),
    };
    Chapter::still(from, label, mark, sentence)
}

fn describe_fire(history: &History, fire: &Fire) -> Vec<Chapter> {
    let (time, kind) = (fire.last.time, history.setup.kind);
    let burn = |consequence| {
        Chapter::still(time, "Fire", Mark::Bad, format!("A fire destroys the main site{consequence}"))
    };
    let Some(failover) = fire.failover else {
        let result = "The second site has no usable copy. All data is lost, unless there is a backup.";
        let result = Chapter::still(time + AFTERMATH, "Result", Mark::Bad, result.into());
        return vec![burn(", and with it the only usable disk of SQL1."), result];
    };
    let is_lossless = failover.lost.span.is_zero();
    let consequence = match fire.last.in_transit {
        _ if is_lossless => ", but the second site has every confirmed write.",
        Some(_) if kind == Protection::HyperV => {
            ". The unsent writes are lost, and so is the incomplete log in transit."
        }
        _ => ", and with it every write that has not reached the second site.",
    };
    let wait = if kind == Protection::Synchronous {
        "The cluster fails over by itself, but first gives the lost hosts time to come back.".to_owned()
    } else {
        let decision = duration(DECISION);
        format!(
            "A copy that is behind never starts by itself. Here, an administrator decides after {decision}."
        )
    };
    let restart = "SQL1 starts from the copy at the second site, and boots as after a power cut.";
    let lost = if is_lossless { "no data".to_owned() } else { format!("the last {}", writes(failover.lost)) };
    let result = format!("The fire cost {lost}. Users waited {}.", duration(fire.downtime(failover.served)));
    vec![
        burn(consequence),
        Chapter::still(time + FIRE_CHAPTER, "Waiting", Mark::Bad, wait),
        Chapter::still(failover.restarted, "Failover", Mark::Bad, restart.into()),
        Chapter::still(failover.served, "Result", Mark::Ok, result),
    ]
}

fn describe_risk(history: &History) -> String {
    match history.worst_risk() {
        _ if history.samples.iter().any(|it| it.shown.is_none()) => {
            "A fire at the worst moment would have cost all data, for lack of a usable copy.".to_owned()
        }
        worst if worst.span.is_zero() => "A fire at any moment would have cost no data.".to_owned(),
        worst => format!("A fire at the worst moment would have cost {}.", writes(worst)),
    }
}
