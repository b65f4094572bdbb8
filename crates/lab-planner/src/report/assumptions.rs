//! What the times rest on, and what the plan leaves out.

use lab_text::{abridged_list, grouped};
use lab_view::text::span;

use super::words::{memory, rounded_time};
use super::{Section, Topic};
use crate::host_kinds::{Breadth, host_kinds};
use crate::inputs::Origin;
use crate::options::{FIELDS, Field, MEGABYTE_PER_SECOND};
use crate::planning::Study;
use crate::read_lab::vms_in_use;
use crate::remedy::DOUBLE_FAILURE_DIVISOR;
use crate::survey::paired_kinds;
use crate::trial::{Lab, REPAIR_TIME};

pub(super) fn rates(study: &Study) -> Section {
    let row = |field: &Field| {
        let (rate, value) = field.rate.and_then(|rate| Some((rate, study.cluster.rate(rate)?)))?;
        let origin = match (study.origin(field.key), rate.source()) {
            (Origin::Given | Origin::Read, _) => "Set for this cluster",
            (_, Some(_)) => "A published measurement",
            (_, None) => "Assumed",
        };
        let text = if rate.is_duration() { rate.format(value) } else { megabytes_per_second(value) };
        Some(vec![rate.title().to_owned(), text, origin.into()])
    };
    let sentence = "The times are simulated from these values, and rounded. Set your own, or enter one measured migration.";
    let rows = FIELDS.iter().filter_map(row);
    let calibration = study.calibrated_by.map(|measured| {
        format!(
            "The migration rates make {} migrate in {} with this link and transport. To compare another link or transport, set these rates instead of the measurement.",
            memory(measured.memory),
            span(measured.time)
        )
    });
    Section::new(Topic::Assumptions, vec![calibration.unwrap_or_else(|| sentence.into())])
        .with_table(&["Setting", "Value", "Origin"], rows)
}

fn megabytes_per_second(bits: u64) -> String {
    format!("{} MB/s", grouped(bits.div_ceil(MEGABYTE_PER_SECOND)))
}

pub(super) fn limits(study: &Study) -> Section {
    let mut sentences = Vec::from_iter(study.is_rebuilt.then(|| {
        "The cluster was rebuilt for these options. Teams, services and other details of the original may be missing."
            .to_owned()
    }));
    sentences.extend(study.refused.iter().cloned());
    if let Some(lab) = study.lab.as_ref().filter(|_| study.is_running()) {
        sentences.extend(not_judged(lab));
        sentences.extend(trial_limits(lab));
    }
    sentences.push("This plan comes from a simulation, not from measurements of a real cluster.".into());
    Section::new(Topic::Limits, sentences)
}

fn not_judged(lab: &Lab) -> Option<String> {
    let down = vms_in_use(lab.world()).filter(|vm| !lab.vms.contains(vm));
    let down = Vec::from_iter(down.map(|vm| &lab.world().vms[vm].name));
    (!down.is_empty())
        .then(|| format!("VMs that are already off or unreachable were not judged: {}.", abridged_list(down)))
}

fn trial_limits(lab: &Lab) -> Vec<String> {
    let mut sentences = vec![
        "Only whole hosts, networks, storage and the witness fail here. The plan judges the cluster and its VMs, whose \
         applications may need longer to recover."
            .to_owned(),
        "For a failure during patching, the patched host stays down. In practice, VMs can start again once it is back."
            .into(),
        format!(
            "To rank the changes, a VM that stays off counts as down for {}, and a stopped cluster as all its VMs once more. \
             A double failure has 1/{DOUBLE_FAILURE_DIVISOR} of the weight of a single one.",
            rounded_time(REPAIR_TIME)
        ),
    ];
    if host_kinds(lab.world(), Breadth::OneOfEachKind).len() > paired_kinds(lab) {
        sentences.push(format!(
            "Double failures were tried only on the {} largest and fullest kinds of host, so a worse case may exist.",
            paired_kinds(lab)
        ));
    }
    sentences
}
