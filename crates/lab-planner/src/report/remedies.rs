//! What each change achieved on its copy.

use lab_text::counted;

use super::words::{AMPLE_MEMORY, rounded_time};
use super::{Action, Row, Section, Topic};
use crate::planning::Study;
use crate::remedy::{NOISE_DIVISOR, Remedy};
use crate::survey::{Case, Losses, are_survived, worst};

pub(super) fn section(study: &Study) -> Option<Section> {
    let remedies = study.remedies.as_ref()?;
    let (helpful, useless): (Vec<_>, Vec<_>) = remedies
        .iter()
        .map(|remedy| (remedy, effects(study, remedy)))
        .partition(|(_, effects)| !effects.is_empty());
    let mut sentences = vec![match helpful.is_empty() {
        true => "The plan has no change to suggest.".to_owned(),
        false => "Each change was tried on a copy. They are ranked by the downtime that they remove.".into(),
    }];
    sentences.extend((!study.knows_memory()).then(|| AMPLE_MEMORY.into()));
    let useless = Vec::from_iter(useless.iter().map(|(remedy, _)| format!("“{}”", remedy.title)));
    sentences.extend(
        (!useless.is_empty())
            .then(|| format!("Tried with little or no gain: {}.", lab_text::listed(&useless, ""))),
    );
    let rows = helpful.into_iter().map(|(remedy, effects)| Row {
        cells: vec![remedy.title.clone(), effects.join(" ")],
        action: Some(Action::Try(Box::new(remedy.options.clone()))),
    });
    Some(Section::new(Topic::Remedies, sentences).with_table(&["Change", "Effect"], rows))
}

/// Empty if the change does not help.
fn effects(study: &Study, remedy: &Remedy) -> Vec<String> {
    if !study.is_running() {
        let survives = remedy.losses.as_ref().is_some_and(|losses| are_survived(&losses.hosts));
        let but = if survives { "and survives" } else { "but does not survive" };
        return vec![format!("The cluster runs, {but} the loss of a host.")];
    }
    let mut sentences =
        Vec::from_iter(remedy.completes_patching().then(|| "Every host can be patched.".to_owned()));
    sentences.extend(remedy.losses.as_ref().and_then(|losses| best_gain(&study.losses, losses)));
    if let Some([before, after]) = &remedy.patching {
        let is_sample = before.turns.len() < study.design.nodes.len();
        let hosts = if is_sample {
            format!(" the first {}", counted(before.turns.len(), "host"))
        } else {
            String::new()
        };
        sentences.extend((!remedy.time_saved.is_zero()).then(|| {
            let [before, after] = [before, after].map(|run| rounded_time(run.duration()));
            if after == before {
                format!("Patching{hosts} takes about {} less.", rounded_time(remedy.time_saved))
            } else {
                format!("Patching{hosts} takes about {after} instead of {before}.")
            }
        }));
        let is_live = before.outcome.saved_vms > 0 && after.outcome.saved_vms == 0;
        sentences.extend(is_live.then(|| "Patching interrupts no VM.".to_owned()));
    }
    sentences.extend(
        (remedy.percent_removed * NOISE_DIVISOR >= 100)
            .then(|| format!("Downtime falls by {} %.", remedy.percent_removed)),
    );
    sentences
}

/// The improvement in the likeliest failure that improves at all.
fn best_gain(before: &Losses, after: &Losses) -> Option<String> {
    let failures = [
        (&before.hosts, &after.hosts, "a host fails"),
        (&before.while_patching, &after.while_patching, "a host fails during patching"),
        (&before.pairs, &after.pairs, "two hosts fail"),
    ];
    let stops = |cases: &[Case]| cases.iter().any(|case| case.outcome.stops_cluster);
    let most_off = |cases: &[Case]| worst(cases).map_or(0, |case| case.outcome.vms_off.len());
    failures.into_iter().find_map(|(before, after, failure)| match (most_off(before), most_off(after)) {
        (1.., 0) => Some(format!("No VM stays off if {failure}.")),
        _ if stops(before) && !stops(after) => Some(format!("The cluster keeps quorum if {failure}.")),
        (before, after) if after < before => {
            Some(format!("If {failure}, the VMs left off fall from {before} to {after}."))
        }
        _ => None,
    })
}
