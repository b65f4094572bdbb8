//! What a move does, in sentences.

use lab_kernel::SimDuration;
use lab_units::Bytes;
use lab_view::migration::reason_words;
use lab_view::moves::{Kind, MemoryCopy, Move, Outcome, RateLimit, Step, StepKind};
use lab_world::client::{self, Outage, Survival};
use lab_world::precopy::Reason;
use lab_world::transport::Transport;

use crate::sheet::span;

pub(super) fn label(step: StepKind) -> String {
    match step {
        StepKind::Setup => "Setup",
        StepKind::Pass(number) => return format!("Pass {number}"),
        StepKind::Pause => "Pause",
        StepKind::Save => "Save",
        StepKind::Restore => "Restore",
        StepKind::Stop => "Stop",
        StepKind::Start => "Start",
        StepKind::CopyFiles => "Copy files",
    }
    .to_owned()
}

pub(super) const fn kind_name(kind: Kind) -> &'static str {
    match kind {
        Kind::Live => "Live",
        Kind::Quick => "Quick",
        Kind::Storage => "Storage",
    }
}

pub(super) fn per_second(bytes: Bytes) -> String {
    format!("{} MB/s", lab_text::grouped((bytes.0 + (1 << 19)) >> 20))
}

/// What happens during one step, and why.
pub fn sentence(moved: &Move, step: &Step) -> String {
    let Move { name, from, to, .. } = moved;
    match (step.kind, moved.copy) {
        (_, Some(MemoryCopy { limit: RateLimit::Cut, .. })) if moved.outcome == Outcome::UnderWay => {
            format!("The copy of {name} waits, because no data gets through to {to}.")
        }
        (StepKind::Setup, _) => format!("{to} reserves memory for {name}, which keeps running on {from}."),
        (StepKind::Pass(2..), Some(copy)) => describe_race(moved, copy),
        (StepKind::Pass(_), _) => {
            format!(
                "{name} keeps running while all its memory is copied, so whatever it changes must be sent again."
            )
        }
        (StepKind::Pause, copy) => match copy.and_then(|it| Some((it.reason?, it.handover))) {
            Some((Reason::WithinLimit { left, limit, .. }, handover)) => {
                format!(
                    "{name} pauses for the final copy, because the last {left} can be sent within {}. Then {to} needs {} to take it over.",
                    span(limit),
                    span(handover)
                )
            }
            Some((Reason::PassLimit { passes, left, .. }, _)) => format!(
                "Copying stops after {}, so {name} must pause while the remaining {left} is sent.",
                passes_text(passes)
            ),
            Some((reason, _)) => {
                format!("{name} pauses for the final copy, because {}.", reason_words(&reason))
            }
            None => format!("{name} pauses for the final copy."),
        },
        (StepKind::Save, _) => {
            format!("Users wait, because {name} is stopped while {from} saves its memory to disk.")
        }
        (StepKind::Restore, _) => {
            format!("Users still wait while {to} reads the saved memory from the shared disk.")
        }
        (StepKind::Stop, _) => {
            format!("Users wait, because {name} is stopped on {from}. Its memory is discarded.")
        }
        (StepKind::Start, _) => format!("Users still wait while {name} starts and boots on {to}."),
        (StepKind::CopyFiles, _) => {
            format!(
                "{name} keeps running while its files are copied, because it writes to both the old and the new files."
            )
        }
    }
}

fn describe_race(moved: &Move, copy: MemoryCopy) -> String {
    let (name, sends, changes) = (&moved.name, per_second(copy.sends), per_second(copy.changes));
    match (copy.sends > copy.changes, copy.is_compressed) {
        (true, false) => format!(
            "Each pass is shorter than the last, because the network sends {sends} while {name} changes only {changes}."
        ),
        (true, true) => format!(
            "Each pass is shorter than the last, because {sends} of memory is compressed and sent while {name} changes only {changes}."
        ),
        (false, false) => format!(
            "The copy cannot catch up, because {name} changes {changes} while the network sends only {sends}."
        ),
        (false, true) => format!(
            "The copy cannot catch up, because {name} changes {changes} while only {sends} of memory is compressed and sent."
        ),
    }
}

fn passes_text(count: u32) -> String {
    if count == 1 { "one pass".to_owned() } else { format!("{count} passes") }
}

/// How a move has ended.
pub fn result(moved: &Move) -> String {
    let (Move { name, to, .. }, took, downtime) = (moved, span(moved.took()), moved.downtime());
    match (moved.outcome, moved.kind) {
        (Outcome::UnderWay, _) => format!("{name} is still moving after {took}."),
        (Outcome::Failed(why), _) => format!("{name} did not move: {why}"),
        (Outcome::Arrived, Kind::Storage) => {
            format!("The files of {name} moved in {took}, and users never waited.")
        }
        (Outcome::Arrived, Kind::Live | Kind::Quick) => {
            let broke =
                if breaks_connections(downtime) { ", so long that their connections broke" } else { "" };
            let why = reason_for_wait(moved);
            format!("{name} moved to {to} in {took}. Users waited {}{broke}, because {why}.", span(downtime))
        }
    }
}

fn reason_for_wait(moved: &Move) -> String {
    let pause = moved.steps.iter().find(|step| step.kind == StepKind::Pause);
    match (moved.copy, pause) {
        (Some(copy), _)
            if copy.changes >= copy.sends && matches!(copy.reason, Some(Reason::PassLimit { .. })) =>
        {
            "the copy never caught up".to_owned()
        }
        (Some(copy), Some(pause)) => format!(
            "it paused for {} to send the final {} and for {} to change hosts",
            span(pause.took().saturating_sub(copy.handover)),
            pause.size,
            span(copy.handover)
        ),
        _ => "it was stopped for the whole move".to_owned(),
    }
}

/// Whether a client's TCP connection gives up during a wait of this length.
pub(super) fn breaks_connections(downtime: SimDuration) -> bool {
    let from = lab_kernel::SimTime::ZERO;
    let outage = Outage { from, until: Some(from + downtime), forgets: false };
    matches!(client::survival(&outage, from + downtime + client::retries().1).0, Survival::Broken { .. })
}

pub(super) fn limit(limit: RateLimit) -> String {
    match limit {
        RateLimit::Network(bandwidth) => {
            return format!("Limited by the {} network", lab_text::rate_exact(bandwidth.0));
        }
        RateLimit::Transport(Transport::TcpIp) => "Limited by its one TCP connection",
        RateLimit::Transport(Transport::Compression) => "Limited by the speed of compression",
        RateLimit::Transport(Transport::Smb) => "Limited by its SMB connections",
        RateLimit::Setting => "Limited by the bandwidth limit",
        RateLimit::Sharing => "Limited by its share of the network",
        RateLimit::Cut => "No data gets through",
    }
    .to_owned()
}
