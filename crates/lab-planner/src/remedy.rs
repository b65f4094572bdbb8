//! Changes that might help. Each is built as a lab, tried like the unchanged one, and ranked by the downtime removed.

use std::cmp::Reverse;

use lab_kernel::SimDuration;
use lab_text::{bytes, counted, rate_exact};
use lab_units::{BitsPerSec, Bytes};
use lab_world::fault::FaultTarget;
use lab_world::preset::WitnessKind;
use lab_world::transport::Transport;

use crate::adjust::Repair;
use crate::hardware::{excess_processors, running_vms};
use crate::host_kinds::Breadth;
use crate::options::Options;
use crate::patching::{Patching, patch};
use crate::planning::Study;
use crate::survey::{Case, Losses, lose_host_while_patching, lose_hosts, lose_parts, part_losses};
use crate::trial::{Cause, Lab};
use crate::work::{Meter, finish_build};

/// A double failure is far less likely than a single one, and counts this many times less. Assumed.
pub(crate) const DOUBLE_FAILURE_DIVISOR: u64 = 10;
/// A change of less than one part in this many is noise.
pub(crate) const NOISE_DIVISOR: u64 = 20;
/// In a larger cluster, a change is tried on the first hosts of the updating run only.
const MOST_FULLY_PATCHED: usize = 8;
const SAMPLE_OF_HOSTS: usize = 2;

pub(crate) struct Remedy {
    pub(crate) title: String,
    pub(crate) options: Options,
    /// `None` if the change is not tried against failures.
    pub(crate) losses: Option<Losses>,
    /// The run without the change and with it, if the change is tried on patching.
    pub(crate) patching: Option<[Patching; 2]>,
    /// The share of the downtime that it removes, in percent.
    pub(crate) percent_removed: u64,
    /// Zero unless it is more than noise.
    pub(crate) time_saved: SimDuration,
}

impl Remedy {
    /// Every host can be patched with the change, but not without it.
    pub(crate) fn completes_patching(&self) -> bool {
        self.patching.as_ref().is_some_and(|[before, after]| !before.is_complete() && after.is_complete())
    }
}

/// The trials whose results a change can improve.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Scope {
    Patching,
    HostLosses,
    AllLosses,
}

type Candidate = (String, Options, Scope);

/// The best first. A cluster that cannot be patched has no more urgent problem.
pub(crate) async fn try_remedies(study: &Study, meter: &Meter) -> Vec<Remedy> {
    let mut candidates = repairs(study);
    if study.knows_memory() {
        candidates.extend(hardware(study).into_iter().chain(faster_migration(study)));
    }
    candidates.retain(|(.., scope)| {
        *scope != Scope::Patching || study.patching().is_some_and(Patching::is_complete)
    });
    let (mut remedies, count) = (Vec::new(), candidates.len());
    let sample = match &study.lab {
        Some(lab) if study.design.nodes.len() > MOST_FULLY_PATCHED && count > 0 => {
            patch(lab, SAMPLE_OF_HOSTS, &Meter::default()).await.ok()
        }
        _ => study.patching().cloned(),
    };
    for (done, candidate) in candidates.into_iter().enumerate() {
        meter.record(done, count);
        remedies.extend(try_remedy(study, sample.as_ref(), candidate).await);
    }
    remedies.sort_by_key(|remedy| {
        Reverse((remedy.completes_patching(), remedy.percent_removed, remedy.time_saved))
    });
    remedies
}

/// `None` if the changed lab cannot be built.
async fn try_remedy(
    study: &Study,
    sample: Option<&Patching>,
    (title, options, scope): Candidate,
) -> Option<Remedy> {
    let lab = Lab::new(finish_build(&mut study.source.build(&options).ok()?).await.ok()?).await;
    lab.world().database()?;
    let mut losses = None;
    if scope != Scope::Patching {
        let mut faults = part_losses(&lab, study.source.notes.assumed_network);
        faults.retain(|fault| is_repairable(fault.target));
        losses = Some(Losses {
            hosts: lose_hosts(&lab, 1, Breadth::OneOfEachKind).await,
            while_patching: lose_host_while_patching(&lab, Breadth::OneOfEachKind).await,
            pairs: lose_hosts(&lab, 2, Breadth::OneOfEachKind).await,
            parts: if scope == Scope::AllLosses {
                lose_parts(&lab, &faults).await
            } else {
                study.losses.parts.clone()
            },
        });
    }
    let mut patching = None;
    if let Some(before) = sample.filter(|it| scope == Scope::Patching || !it.is_complete()) {
        let hosts =
            if before.turns.len() < study.design.nodes.len() { before.turns.len() } else { usize::MAX };
        patching = patch(&lab, hosts, &Meter::default()).await.ok().map(|after| [before.clone(), after]);
    }
    // A sample stands for the whole run.
    let of_run = |run: Option<&Patching>| {
        run.map_or(0, |it| {
            it.outcome.downtime.as_millis() * study.design.nodes.len() as u64 / it.turns.len() as u64
        })
    };
    let comparable = patching.as_ref().filter(|_| scope == Scope::Patching);
    let before = weigh(&study.losses) + of_run(sample);
    let after =
        weigh(losses.as_ref().unwrap_or(&study.losses)) + of_run(comparable.map(|it| &it[1]).or(sample));
    let percent_removed =
        if study.is_running() { before.saturating_sub(after) * 100 / before.max(1) } else { 100 };
    let time_saved = comparable.map_or(SimDuration::ZERO, time_saved);
    Some(Remedy { title, options, losses, patching, percent_removed, time_saved })
}

fn time_saved([before, after]: &[Patching; 2]) -> SimDuration {
    let saved = before.duration().saturating_sub(after.duration());
    if after.is_complete() && saved * NOISE_DIVISOR >= before.duration() { saved } else { SimDuration::ZERO }
}

/// No remedy replaces the storage.
fn is_repairable(target: FaultTarget) -> bool {
    matches!(target, FaultTarget::Witness(_) | FaultTarget::Network(_))
}

/// The downtime in milliseconds: the mean for each way of losing hosts, so that more hosts do not count as more
/// failures, and the sum for the other parts.
fn weigh(losses: &Losses) -> u64 {
    let mean = |cases: &[Case]| {
        let sum: u64 = cases.iter().map(|case| case.outcome.downtime.as_millis() * case.weight).sum();
        sum / cases.iter().map(|case| case.weight).sum::<u64>().max(1)
    };
    let parts = losses.parts.iter().filter(|case| is_repairable(case.faults[0].target));
    // Nothing keeps users connected while their own network is down.
    let parts = parts.filter(|case| case.outcome.cause != Some(Cause::Network));
    mean(&losses.hosts)
        + parts.map(|case| case.outcome.downtime.as_millis()).sum::<u64>()
        + (mean(&losses.while_patching) + mean(&losses.pairs)) / DOUBLE_FAILURE_DIVISOR
}

fn repairs(study: &Study) -> Vec<Candidate> {
    let Some(lab) = &study.lab else { return Vec::new() };
    let is_needed = |repair: &Repair| {
        let is_made_up = *repair == Repair::SecondNetwork && study.source.notes.assumed_network.is_some();
        !is_made_up && !study.options.repairs.contains(repair) && !repair.steps(lab.world()).is_empty()
    };
    let candidate = |repair: Repair| {
        let mut options = study.options.clone();
        options.repairs.push(repair);
        let scope = if repair == Repair::LiveMigration { Scope::Patching } else { Scope::AllLosses };
        (repair.title().to_owned(), options, scope)
    };
    let witness = match study.cluster.witness {
        Some(WitnessKind::None) => Some("Add a file share witness"),
        Some(WitnessKind::DiskOnly) => Some("Replace the disk-only quorum with a file share witness"),
        _ => None,
    };
    let with_share = Options { witness: Some(WitnessKind::FileShare), ..study.options.clone() };
    let witness = witness.map(|title| (title.to_owned(), with_share, Scope::AllLosses));
    Repair::ALL.into_iter().filter(is_needed).map(candidate).chain(witness).collect()
}

fn hardware(study: &Study) -> Vec<Candidate> {
    let (hosts, options) = (study.design.nodes.len() as u32, || study.options.clone());
    let needed = study.sizes.iter().filter_map(|size| size.hosts).find(|needed| *needed > hosts);
    let more_hosts = needed.map(|needed| {
        (
            format!("Add {}", counted((needed - hosts) as usize, "host")),
            Options { hosts: Some(needed), ..options() },
        )
    });
    let more_memory = propose_memory(study).map(|memory| {
        (
            format!("Install {} of memory in every host", bytes(memory.0)),
            Options { memory: Some(memory), ..options() },
        )
    });
    let more_cores = excess_processors(&study.design)
        .map(|cores| (format!("Use hosts with {cores} cores"), Options { cores: Some(cores), ..options() }));
    let all = [more_hosts, more_memory, more_cores].into_iter().flatten();
    all.map(|(title, options)| (title, options, Scope::HostLosses)).collect()
}

/// Enough for all VMs after the loss of one host, or of two if one is survived already.
fn propose_memory(study: &Study) -> Option<Bytes> {
    let lacks_memory = |cases: &[Case]| cases.iter().any(|case| case.outcome.cause == Some(Cause::Memory));
    let Losses { hosts, while_patching, pairs, .. } = &study.losses;
    let lost = if study.lab.is_none() || lacks_memory(hosts) {
        1
    } else {
        (lacks_memory(while_patching) || lacks_memory(pairs)).then_some(2)?
    };
    let nodes = &study.design.nodes;
    let left = nodes.iter().filter(|node| !node.is_down && !node.is_paused).count().saturating_sub(lost);
    let sizes = || running_vms(&study.design).map(|vm| vm.memory.0);
    // However the other VMs are placed, some host holds at most an even share of them, and has room for the last one.
    let largest = sizes().max()?;
    let needed = largest + (sizes().sum::<u64>() - largest) / (left as u64).max(1);
    // The usual reserve grows by a hundredth of the added memory.
    let reserve =
        nodes.iter().map(|node| node.reserve.0 + needed.saturating_sub(node.memory.0) / 50).max()?;
    let proposed = Bytes::gib((needed + reserve).div_ceil(1 << 30).next_multiple_of(16));
    let memory = nodes.iter().map(|node| node.memory).fold(proposed, Bytes::max);
    nodes.iter().any(|node| node.memory < proposed).then_some(memory)
}

fn faster_migration(study: &Study) -> Vec<Candidate> {
    let Some(patching) = study.patching().filter(|patching| patching.bottleneck.is_some()) else {
        return Vec::new();
    };
    let options = || study.options.clone();
    let smb = (study.cluster.transport != Some(Transport::Smb))
        .then(|| ("Migrate over SMB".to_owned(), Options { transport: Some(Transport::Smb), ..options() }));
    let faster =
        [10, 25, 100].map(BitsPerSec::giga).into_iter().find(|link| Some(*link) > study.cluster.link);
    let faster = faster.filter(|_| patching.is_limited_by_link()).map(|link| {
        (format!("Upgrade the networks to {}", rate_exact(link.0)), Options { link: Some(link), ..options() })
    });
    smb.into_iter().chain(faster).map(|(title, options)| (title, options, Scope::Patching)).collect()
}
