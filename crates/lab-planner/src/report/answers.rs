//! The answers at the top of the plan.

use lab_kernel::SimDuration;
use lab_text::{abridged_list, counted};
use lab_units::VmId;
use lab_world::Bottleneck;

use super::words::{cause_clause, memory, rounded_time, vms_off};
use super::{Answer, Tone, site_loss};
use crate::hardware::{excess_processors, room, running_vms, typical_host};
use crate::patching::Patching;
use crate::planning::Study;
use crate::survey::{Case, worst};
use crate::trial::{Cause, Lab};
use crate::vm_kind::Priority;

/// Users hardly notice a shorter pause.
const UNNOTICED: SimDuration = SimDuration::from_secs(2);

/// The inputs that decide whether the VMs find room.
pub(super) const CAPACITY: [&str; 3] = ["hosts", "memory", "reserve"];

pub(super) fn answers(study: &Study) -> Vec<Answer> {
    let resting_on =
        |answer, keys: &[&[&str]]| Answer { assumed: study.assumed_among(&keys.concat()), ..answer };
    match (&study.lab, &study.patching) {
        (None, _) => vec![resting_on(does_not_fit(study), &[&CAPACITY])],
        (Some(lab), None) => vec![resting_on(does_not_run(lab), &[&["witness"]])],
        (Some(lab), Some(patching)) => {
            let about_hosts = [
                resting_on(patching_answer(patching), &[&patching_inputs(patching)]),
                resting_on(host_loss(study, lab), &[&CAPACITY, &["witness", "era", "boot-time"]]),
                resting_on(loss_while_patching(study, lab), &[&CAPACITY, &["witness"]]),
            ];
            // The trials had ample memory, so a failure is real, and a success proves nothing.
            let withhold = |answer: Answer| match study.knows_memory() || answer.tone == Tone::Bad {
                true => answer,
                false => needs_memory(answer.question),
            };
            about_hosts.into_iter().map(withhold).chain([site_loss::answer(study)]).collect()
        }
    }
}

pub(super) fn needs_memory(question: &'static str) -> Answer {
    answer(question, Tone::Pending, "Not known", "This depends on memory sizes that the files do not give.")
}

fn patching_inputs(patching: &Result<Patching, String>) -> Vec<&'static str> {
    let Ok(patching) = patching else { return vec!["era"] };
    if !patching.is_complete() {
        return CAPACITY.into_iter().chain(["witness"]).collect();
    }
    let limit = patching.bottleneck.map(|bottleneck| match bottleneck {
        Bottleneck::Compression => "compression-rate",
        Bottleneck::OneStream => "stream-rate",
        _ => "link",
    });
    let migration = limit.into_iter().flat_map(|limit| ["transport", limit]);
    let saving = (patching.outcome.saved_vms > 0).then_some("save-rate");
    ["hosts", "patch-time", "restart-time"].into_iter().chain(migration).chain(saving).collect()
}

pub(super) fn answer(
    question: &'static str,
    tone: Tone,
    value: impl Into<String>,
    detail: impl Into<String>,
) -> Answer {
    let (value, detail) = (value.into(), detail.into());
    Answer { question, value, detail, assumed: Vec::new(), tone, moment: None, suggestion: None }
}

fn does_not_fit(study: &Study) -> Answer {
    let sizes = || running_vms(&study.design).map(|vm| vm.memory);
    let (largest, host) = (sizes().max().unwrap_or_default(), room(&typical_host(&study.design)));
    let (needed, available) = (sizes().sum(), study.design.nodes.iter().map(room).sum());
    let mut detail = if let Some(processors) = excess_processors(&study.design) {
        format!("A VM has {processors} virtual processors, and no host has that many logical processors.")
    } else if study.design.nodes.iter().all(|node| room(node) < largest) {
        format!("The largest VM needs {}, and a host has {} for VMs.", memory(largest), memory(host))
    } else if needed > available {
        format!("The VMs need {}, and the hosts have {} for them.", memory(needed), memory(available))
    } else {
        "The hosts have enough memory in total, but the VMs cannot be divided among them.".into()
    };
    if let Some(hosts) = study.hosts_to_fit.filter(|hosts| *hosts as usize > study.design.nodes.len()) {
        detail += &format!(" The VMs would fit on {hosts} such hosts, with none to spare.");
    }
    answer("This design", Tone::Bad, "The VMs do not fit", detail)
}

fn does_not_run(lab: &Lab) -> Answer {
    let detail = "Too few nodes are up for quorum, so no patching and no failure was tried.";
    let moment = Some(lab.moment(Vec::new(), SimDuration::ZERO));
    Answer { moment, ..answer("This cluster", Tone::Bad, "The cluster does not run", detail) }
}

fn patching_answer(patching: &Result<Patching, String>) -> Answer {
    const QUESTION: &str = "Patching all hosts";
    let patching = match patching {
        Ok(patching) => patching,
        Err(refusal) => {
            let detail = format!("Cluster-Aware Updating cannot run. {refusal}");
            return answer(QUESTION, Tone::Warning, "Not simulated", detail);
        }
    };
    let (outcome, time) = (&patching.outcome, format!("About {}", rounded_time(patching.duration())));
    let skipped =
        Vec::from_iter(patching.turns.iter().filter(|turn| !turn.is_patched()).map(|turn| &turn.host));
    let (tone, value, detail) = if !skipped.is_empty() {
        let detail = format!("Cluster-Aware Updating cannot patch {}.", abridged_list(&skipped));
        (Tone::Bad, format!("Fails on {}", counted(skipped.len(), "host")), detail)
    } else if !outcome.vms_off.is_empty() {
        (Tone::Bad, time, format!("{} afterwards.", vms_off(outcome.vms_off.len())))
    } else if outcome.longest_outage < UNNOTICED {
        (Tone::Good, time, "No VM pauses for more than a moment.".into())
    } else {
        (
            Tone::Warning,
            time,
            format!("Some VMs are down for up to {} while they move.", rounded_time(outcome.longest_outage)),
        )
    };
    Answer { moment: Some(outcome.moment.clone()), ..answer(QUESTION, tone, value, detail) }
}

fn host_loss(study: &Study, lab: &Lab) -> Answer {
    const QUESTION: &str = "Survives the loss of a host";
    let case = worst(&study.losses.hosts).expect("a running cluster has a host to lose");
    let unjudged = lab.vms_down.max(running_vms(&study.design).count().saturating_sub(lab.vms.len()));
    let (tone, value, detail) = match case.outcome.cause {
        None if unjudged > 0 => {
            let caveat = format!(
                "{} down already.",
                if unjudged == 1 { "1 VM is".into() } else { format!("{unjudged} VMs are") }
            );
            (Tone::Warning, "Only what runs now", format!("{caveat} {}", recovery(lab, case)))
        }
        None => (Tone::Good, "Yes", recovery(lab, case)),
        Some(cause) => {
            let reason = match study.placement_does_worse {
                true => "the cluster's own placement finds no room, although a tighter packing would",
                false => cause_clause(cause),
            };
            let count = case.outcome.vms_off.len();
            let names = || abridged_list(case.outcome.vms_off.iter().map(|vm| &lab.world().vms[*vm].name));
            let consequence = match cause {
                _ if count == 0 => String::new(),
                // The cause lies in these very VMs.
                Cause::NotClustered | Cause::NoAutoStart | Cause::NoOwner => {
                    format!(" {}: {}.", vms_off(count), names())
                }
                _ => format!(" {}.", vms_off(count)),
            };
            (
                Tone::Bad,
                "No",
                format!(
                    "If {} fails, {reason}.{consequence}{}",
                    lost_host(lab, case),
                    high_priority(lab, case)
                ),
            )
        }
    };
    Answer { moment: Some(case.outcome.moment.clone()), ..answer(QUESTION, tone, value, detail) }
}

fn loss_while_patching(study: &Study, lab: &Lab) -> Answer {
    const QUESTION: &str = "If a host fails during patching";
    let Some(case) = worst(&study.losses.while_patching) else {
        return answer(QUESTION, Tone::Bad, "No second host", "The cluster runs on a single host.");
    };
    let count = case.outcome.vms_off.len();
    let (tone, value, detail) = match case.outcome.cause {
        None => (Tone::Good, vms_off(0), recovery(lab, case)),
        Some(cause) => {
            let patched = lab.world().host_name(case.patched.expect("a host is being patched"));
            let forced = match case.is_forced {
                true => format!(
                    "{patched} cannot be drained safely, and the plan assumes that it is switched off anyway. "
                ),
                false => String::new(),
            };
            let detail = format!(
                "{forced}If {} fails while {patched} is patched, {}.{}",
                lost_host(lab, case),
                cause_clause(cause),
                high_priority(lab, case)
            );
            (Tone::Bad, if count > 0 { vms_off(count) } else { "The cluster stops".into() }, detail)
        }
    };
    Answer { moment: Some(case.outcome.moment.clone()), ..answer(QUESTION, tone, value, detail) }
}

/// A further sentence about the VMs that matter most. Empty if the lab has none, or if no VM stays off.
fn high_priority(lab: &Lab, case: &Case) -> String {
    let world = lab.world();
    let is_high = |vm: &&VmId| {
        let role = world.vms[**vm].group.and_then(|group| world.group(group));
        role.map(|role| role.priority) >= Priority::High.number()
    };
    match case.outcome.vms_off.iter().filter(is_high).count() {
        _ if case.outcome.vms_off.is_empty() || !lab.vms.iter().any(|vm| is_high(&vm)) => String::new(),
        0 => " No high-priority VM stays off.".into(),
        count => format!(" This includes {}.", counted(count, "high-priority VM")),
    }
}

fn lost_host(lab: &Lab, case: &Case) -> String {
    lab.world().host_name(case.kinds[0][0]).to_string()
}

fn recovery(lab: &Lab, case: &Case) -> String {
    if lab.vms.is_empty() {
        return "The cluster keeps running. It has no running VM to fail over.".into();
    }
    format!("All running VMs are back in about {}.", rounded_time(case.outcome.longest_outage))
}
