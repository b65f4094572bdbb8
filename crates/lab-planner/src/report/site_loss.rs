//! The answer about the loss of the main site, and its details.

use lab_kernel::SimDuration;
use lab_text::{abridged_list, bytes, counted, duration, rate, rate_exact};
use lab_units::BitsPerSec;
use lab_world::preset::Protection;

use super::answers::{answer as plain_answer, needs_memory};
use super::words::{rounded_time, vms_off};
use super::{Action, Answer, Row, Section, Tone, Topic};
use crate::inputs::Origin;
use crate::moment::Moment;
use crate::options::Options;
use crate::planning::Study;
use crate::site_lab::{LONGEST_COPY, has_witness};
use crate::site_loss::{InitialCopy, Obstacle, SiteLoss};
use crate::site_options::SiteOptions;

/// Microsoft recommends no more for synchronous replication (facts: replication S5).
const LONGEST_SYNCHRONOUS_TRIP: SimDuration = SimDuration::from_millis(5);
const QUESTION: &str = "What if the room burns?";

pub(super) fn answer(study: &Study) -> Answer {
    match &study.site_loss {
        Some(Ok(loss)) => simulated_answer(study, loss),
        Some(Err(why)) => plain_answer(QUESTION, Tone::Warning, "Not simulated", why),
        None if study.cluster.site.is_replicated() && !study.knows_memory() => needs_memory(QUESTION),
        None if study.cluster.site.is_replicated() => {
            plain_answer(QUESTION, Tone::Pending, "Not known yet", "The second site is simulated next.")
        }
        None => {
            let site = SiteOptions { protection: Some(Protection::HyperV), ..study.options.site };
            let suggestion = Some(("Add a second site".into(), with_site(study, site)));
            Answer { suggestion, ..without_replication(study) }
        }
    }
}

fn without_replication(study: &Study) -> Answer {
    if study.origin("replication") == Origin::Unknown {
        let detail = "The files do not show whether the VMs are replicated. \
            The current Get-ClusterInventory.ps1 collects that.";
        return plain_answer(QUESTION, Tone::Pending, "Not known", detail);
    }
    let detail = "The VMs stay off until they are restored from a backup, which the lab does not model. \
        Add replication to a second site to see what a failover would lose.";
    let assumed = study.assumed_among(&["replication"]);
    Answer { assumed, ..plain_answer(QUESTION, Tone::Warning, "Everything is down", detail) }
}

fn with_site(study: &Study, site: SiteOptions) -> Box<Options> {
    Box::new(Options { site, ..study.options.clone() })
}

fn simulated_answer(study: &Study, loss: &SiteLoss) -> Answer {
    let lost = loss.lost.filter(|lost| lost.bytes.0 > 0);
    let (tone, value, first) = if !loss.keeps_up {
        let value = match (&loss.bandwidth_needed, loss.write_latency) {
            (Some(_), _) => "The link is too slow",
            (None, Some(_)) => "The VMs are slowed",
            (None, None) => "The copy falls behind",
        };
        (Tone::Bad, value.into(), link_verdict(loss))
    } else if let Some((_, obstacle)) = loss.vms_off.first() {
        (
            Tone::Bad,
            vms_off(loss.vms_off.len()),
            format!("{} {}", obstacle_sentence(*obstacle), lost_data(loss)),
        )
    } else if let Some(lost) = lost {
        let value = format!("{} of data lost", duration(lost.span.as_nanos()));
        (Tone::Good, value, format!("At the worst moment, the VMs lose {} of writes.", bytes(lost.bytes.0)))
    } else {
        let tone = if is_too_far(study, loss) { Tone::Warning } else { Tone::Good };
        (
            tone,
            "No data is lost".into(),
            write_cost(study, loss).unwrap_or_else(|| "No VM writes to its disk.".into()),
        )
    };
    let suggestion = loss.bandwidth_needed.as_ref().map(|(bandwidth, _)| {
        let site = SiteOptions { bandwidth: Some(*bandwidth), ..study.options.site };
        (format!("Try {}", rate_exact(bandwidth.0)), with_site(study, site))
    });
    let second = match loss.vms_off.len() {
        count @ 1.. if !loss.keeps_up => format!("{}.", vms_off(count)),
        _ => downtime(study, loss),
    };
    let answer = plain_answer(QUESTION, tone, value, format!("{first} {second}"));
    let latency = loss.write_latency.map(|_| "site-latency");
    let inputs = [
        "replication",
        "interval",
        "write-rate",
        "site-link",
        "site-hosts",
        "memory",
        "reserve",
        "disk-size",
    ];
    let assumed = study.assumed_among(&Vec::from_iter(inputs.into_iter().chain(latency)));
    Answer { moment: Some(loss.after.clone()), suggestion, assumed, ..answer }
}

pub(super) fn section(study: &Study) -> Option<Section> {
    let loss = study.site_loss.as_ref()?.as_ref().ok()?;
    let row = |subject: &str, text: String, run: Option<&Moment>| Row {
        cells: vec![subject.to_owned(), text],
        action: run.cloned().map(Action::Open),
    };
    let mut rows = vec![
        row("Lost data", lost_data(loss), Some(&loss.before)),
        row("Downtime", downtime(study, loss), Some(&loss.after)),
    ];
    for obstacle in [Obstacle::NoCopy, Obstacle::Memory, Obstacle::Network, Obstacle::Other] {
        let names = Vec::from_iter(loss.vms_off.iter().filter(|it| it.1 == obstacle).map(|it| &it.0));
        let text =
            format!("{} {}: {}.", obstacle_sentence(obstacle), vms_off(names.len()), abridged_list(&names));
        rows.extend((!names.is_empty()).then(|| row("VMs that stay off", text, None)));
    }
    let [written, wanted] = loss.writes.map(|BitsPerSec(bits)| rate(bits));
    let shortfall = if written == wanted { String::new() } else { format!(" instead of {wanted}") };
    let compression = if study.cluster.site.interval.is_some() {
        " With compression, the link carries less than that."
    } else {
        ""
    };
    let link = format!("The VMs write {written}{shortfall} in total.{compression} {}", link_verdict(loss));
    rows.push(row("Site link", link, loss.bandwidth_needed.as_ref().map(|it| &it.1)));
    rows.extend(write_cost(study, loss).map(|text| row("Cost of a write", text, None)));
    rows.extend(initial_copy(study, loss.initial_copy).map(|text| row("Initial copy", text, None)));
    Some(Section::new(Topic::SiteLoss, setting(study, loss)).with_table(&["Subject", "Result"], rows))
}

/// What was simulated.
fn setting(study: &Study, loss: &SiteLoss) -> Vec<String> {
    let site = study.cluster.site;
    let kind = match site.interval {
        Some(interval) => format!("Hyper-V Replica copies the VMs every {}", rounded_time(interval)),
        None if site.protection == Some(Protection::Synchronous) => {
            "Storage Replica copies each write synchronously".into()
        }
        None => "Storage Replica copies each write asynchronously".into(),
    };
    let mut sentences = vec![format!(
        "{kind} to a second site with {}. The link has {} and a round trip of {}.",
        counted(site.hosts.unwrap_or(0) as usize, "host"),
        rate_exact(site.link().bandwidth.0),
        duration(site.link().round_trip.as_nanos())
    )];
    let decision = loss.decided_after.map_or_else(String::new, |time| {
        let quorum = if loss.forces_quorum { ", and must force quorum" } else { "" };
        format!(" An administrator decides to fail over {} later{quorum}.", rounded_time(time))
    });
    sentences.push(format!("The main site is lost at the worst moment.{decision}"));
    sentences.extend((loss.initial_copy != InitialCopy::NotSimulated).then(|| {
        let witness =
            if has_witness(study) { "the witness is in a third place" } else { "there is no witness" };
        let others = if study.origin("replication") == Origin::Read {
            ""
        } else {
            " The other answers do not include this second site."
        };
        format!("In this run, each site has one array, and {witness}.{others}")
    }));
    sentences
}

fn lost_data(loss: &SiteLoss) -> String {
    let Some(lost) = loss.lost else { return "All data of the VMs is lost.".into() };
    if lost.bytes.0 == 0 {
        return "No confirmed write is lost.".into();
    }
    let growth = if loss.keeps_up { "" } else { " The loss grows the longer the VMs run." };
    format!(
        "A VM loses up to {} of writes. All VMs together lose up to {}.{growth}",
        duration(lost.span.as_nanos()),
        bytes(lost.bytes.0)
    )
}

fn downtime(study: &Study, loss: &SiteLoss) -> String {
    let Some(time) = loss.downtime.map(rounded_time) else { return "No VM comes back.".into() };
    let vms = if loss.vms_off.is_empty() { "The VMs" } else { "The other VMs" };
    match loss.decided_after {
        Some(_) => format!("{vms} are back about {time} after the decision to fail over."),
        // The plan has built the sites, and has chosen the place of the witness.
        None if loss.initial_copy != InitialCopy::NotSimulated && has_witness(study) => {
            format!(
                "{vms} fail over automatically in about {time}, provided that the witness is in a third place."
            )
        }
        None => format!("{vms} fail over automatically, and are back in about {time}."),
    }
}

fn link_verdict(loss: &SiteLoss) -> String {
    let trouble = match loss.write_latency {
        _ if loss.keeps_up => return "The link keeps up.".into(),
        Some(_) => "The VMs cannot write as fast as they need to.",
        None => "The copy falls further and further behind.",
    };
    match &loss.bandwidth_needed {
        Some((bandwidth, _)) => format!("{trouble} A link of {} keeps up.", rate_exact(bandwidth.0)),
        None => format!("{trouble} A faster link does not help."),
    }
}

fn write_cost(study: &Study, loss: &SiteLoss) -> Option<String> {
    let mut cost =
        format!("Each write waits {} for the second site.", duration(loss.write_latency?.as_nanos()));
    if is_too_far(study, loss) {
        let most = duration(LONGEST_SYNCHRONOUS_TRIP.as_nanos());
        cost += &format!(" Microsoft recommends a round trip of at most {most}.");
    }
    Some(cost)
}

fn is_too_far(study: &Study, loss: &SiteLoss) -> bool {
    loss.write_latency.is_some() && study.cluster.site.link().round_trip > LONGEST_SYNCHRONOUS_TRIP
}

fn initial_copy(study: &Study, copy: InitialCopy) -> Option<String> {
    let time = match copy {
        InitialCopy::NotSimulated => return None,
        InitialCopy::Unknown => return Some("Not known without the sizes of the disks.".into()),
        InitialCopy::Takes(time) => format!("About {}, while the VMs write nothing.", rounded_time(time)),
        InitialCopy::TooLong => format!("More than {}.", rounded_time(LONGEST_COPY)),
    };
    let assumed = crate::assumed_line(&study.assumed_among(&["disk-size"]));
    Some(assumed.map_or_else(|| time.clone(), |line| format!("{time} {line}")))
}

const fn obstacle_sentence(obstacle: Obstacle) -> &'static str {
    match obstacle {
        Obstacle::NoCopy => "The second site has no usable copy of some VMs.",
        Obstacle::Memory => "The second site has too little memory.",
        Obstacle::Network => "Users cannot reach some VMs in the second site.",
        Obstacle::Other => "Some VMs do not start in the second site.",
    }
}
