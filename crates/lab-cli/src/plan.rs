//! `wolfpack plan`: plans a described cluster, an imported one, or the lab that a script builds.

use std::time::{Duration, Instant};

use lab_import::Findings;
use lab_planner::{
    Assumption, Figures, InitialCopy, Omission, Options, Planning, Progress, Report, Row, SiteLoss, Source,
    Topic, Turn,
};
use lab_rehearsal::plan::Plan;
use lab_session::Session;
use serde_json::{Value, json};

use crate::input::Input;
use crate::output::{self, Error};
use crate::script::{self, Script};
use crate::{import, interrupt};

/// The time before the first line of progress, and between the others.
const PROGRESS_INTERVAL: Duration = Duration::from_secs(2);

#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Order {
    pub(crate) cluster: Cluster,
    pub(crate) options: Options,
    pub(crate) layout: Layout,
}

#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Cluster {
    Described,
    Imported(import::Files),
    Script(script::Order, u64),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Layout {
    pub(crate) format: Format,
    pub(crate) has_neutral_names: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Format {
    Text,
    Markdown,
    Html,
    Json,
}

impl Cluster {
    pub(crate) fn inputs(&self) -> Vec<Input> {
        match self {
            Self::Described => Vec::new(),
            Self::Imported(files) => files.inputs.clone(),
            Self::Script(order, _) => order.inputs(),
        }
    }
}

/// The imported or described cluster in which a script or the console starts.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct OwnCluster {
    /// Without any, the options describe the cluster or change a preset.
    pub(crate) files: import::Files,
    pub(crate) options: Options,
}

impl OwnCluster {
    pub(crate) fn build(&self, preset: Option<&Session>) -> Result<Session, Error> {
        let source = match preset {
            Some(lab) => Source::of_lab(lab).map_err(Error::Other)?,
            None if self.files.inputs.is_empty() => Source::described(),
            None => imported_source(&import::read_findings(&self.files)?)?,
        };
        source.omitted().iter().for_each(|omission| import::warn(&omission.sentence()));
        for field in source.unknown_memory(&self.options).filter_map(lab_planner::field) {
            output::note(&format!(
                "the files do not give every size, so the lab makes some up; add an option such as --{} {}",
                field.key, field.example
            ));
        }
        let mut building = source.build(&self.options).map_err(Error::Other)?;
        let lab = building.finish().map_err(Error::Other)?;
        building.refused().iter().for_each(|sentence| output::note(sentence));
        Ok(lab)
    }
}

pub(crate) fn plan(Order { cluster, options, layout }: Order) -> Result<(), Error> {
    let print = |source: &Source| output::stdout(&write(source, &options, layout)?);
    match cluster {
        Cluster::Described => {
            interrupt::exit_cleanly_on_interrupt();
            print(&Source::described())
        }
        Cluster::Imported(files) => {
            let findings = import::read_findings(&files)?;
            interrupt::exit_cleanly_on_interrupt();
            print(&imported_source(&findings)?)
        }
        Cluster::Script(order, seed) => {
            let mut script = Script::read(order)?;
            interrupt::exit_cleanly_on_interrupt();
            let result = script.run(seed, |_| Ok(())).and_then(|finished| {
                print(&Source::of_lab(&finished.session).map_err(Error::Other)?)?;
                finished.result()
            });
            script.close(result)
        }
    }
}

pub(crate) fn imported_source(findings: &Findings) -> Result<Source, Error> {
    let plan = Plan::of(findings);
    let mut building = plan.begin();
    let lab = building.finish().map_err(Error::Other)?;
    lab_rehearsal::planner_source(&lab, findings, &plan, building.refused()).map_err(Error::Other)
}

pub(crate) fn write(source: &Source, options: &Options, layout: Layout) -> Result<String, Error> {
    let mut report = finish_with_progress(Planning::new(source, options))?;
    if layout.has_neutral_names {
        report = report.with_neutral_names(source);
    }
    // Only the text names the options itself.
    if layout.format != Format::Text {
        report.missing.iter().for_each(|missing| output::note(&missing.with_option()));
    }
    Ok(match layout.format {
        Format::Text => report.text(),
        Format::Markdown => report.markdown(),
        Format::Html => report.html(today()),
        Format::Json => format!("{:#}\n", json(&report)),
    })
}

#[expect(clippy::disallowed_types, reason = "a saved plan bears the date on which it was made")]
fn today() -> lab_text::calendar::Date {
    let since_1970 = std::time::SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default();
    lab_text::calendar::date_from_days((since_1970.as_secs() / 86_400).cast_signed())
}

#[expect(clippy::disallowed_types, reason = "it only decides when progress is shown")]
fn finish_with_progress(mut planning: Planning) -> Result<Report, Error> {
    let mut last_shown = Instant::now();
    while planning.advance().map_err(Error::Other)? != Progress::Done {
        if interrupt::is_interrupted() {
            return Err(interrupt::stopped());
        }
        if last_shown.elapsed() >= PROGRESS_INTERVAL {
            last_shown = Instant::now();
            output::note(&format!("{} % done. {}", planning.permille() / 10, planning.activity()));
        }
    }
    planning.finish().map_err(Error::Other)
}

/// Times are whole seconds. A value that no run gives is null.
fn json(report: &Report) -> Value {
    let Figures { patching, sizes, totals, .. } = &report.figures;
    let drain = |turn: &Turn| json!({ "Host": turn.host, "Seconds": seconds(turn.drain_time().as_millis()), "Completed": turn.is_drained() });
    let table = |topic, keys: &[&str]| {
        let object =
            |row: &Row| Value::from_iter(keys.iter().copied().zip(row.cells.iter().map(String::as_str)));
        Value::from_iter(report.section(topic).iter().flat_map(|section| &section.rows).map(object))
    };
    let knows_memory = !sizes.is_empty();
    let answer = |it: &lab_planner::Answer| {
        let assumed = Value::from_iter(it.assumed.iter().map(assumption_json));
        json!({ "Question": it.question, "Answer": it.value, "Detail": it.detail, "Assumed": assumed })
    };
    let missing = |it: &lab_planner::Missing| json!({ "What": it.field.label, "Option": format!("--{}", it.field.key) });
    json!({
        "Hosts": totals.hosts,
        "HostMemoryBytes": totals.host_memory.map(|it| it.0),
        "VMs": totals.vms,
        "VMMemoryBytes": totals.vm_memory.map(|it| it.0),
        "DiskBytes": totals.disks.map(|it| it.0),
        "LeftOut": Value::from_iter(report.omitted.iter().map(omission_json)),
        "Unread": report.section(Topic::Unread).map_or(&[][..], |it| &it.sentences),
        "Missing": Value::from_iter(report.missing.iter().map(missing)),
        "Assumed": Value::from_iter(report.assumed().into_iter().map(assumption_json)),
        "VMsFit": report.figures.fits,
        "HostsNeeded": sizes.first().and_then(|it| it.hosts),
        "HostsNeededForTwoLosses": sizes.get(1).and_then(|it| it.hosts),
        "HostsNeededByMemory": sizes.first().and_then(|it| it.by_memory),
        "SurvivesHostLoss": report.figures.survives_host_loss,
        "VMsDownIfHostLost": report.figures.vms_off_after_host_loss,
        "FailoverSeconds": report.figures.longest_failover.map(|it| seconds(it.as_millis())),
        "PlacementDoesWorse": knows_memory.then_some(report.figures.placement_does_worse),
        "PatchSeconds": patching.as_ref().map(|it| seconds(it.duration().as_millis())),
        "PatchCompleted": knows_memory.then(|| patching.as_ref().is_some_and(|it| it.is_complete())),
        "Drains": Value::from_iter(patching.iter().flat_map(|it| &it.turns).map(drain)),
        "VMsDownIfHostLostWhilePatching": report.figures.vms_off_while_patching,
        "SiteLoss": report.figures.site_loss.as_ref().map(site_loss_json),
        "Answers": Value::from_iter(report.answers.iter().map(answer)),
        "WeakPoints": table(Topic::WeakPoints, &["Cause", "LossOf", "WorstCase"]),
        "WhatWouldHelp": table(Topic::Remedies, &["Change", "Effect"]),
    })
}

fn assumption_json(it: &Assumption) -> Value {
    json!({ "What": it.field.label, "Value": it.value, "Option": format!("--{}", it.field.key) })
}

fn omission_json(it: &Omission) -> Value {
    json!({
        "What": it.what.noun(),
        "Why": it.what.reason(),
        "Names": it.names,
        "MemoryBytes": it.memory.0,
        "DiskBytes": it.disks.0,
    })
}

/// A short loss of data and the delay of a write need fractions.
fn site_loss_json(loss: &SiteLoss) -> Value {
    let initial_copy = match loss.initial_copy {
        InitialCopy::Takes(time) => Some(seconds(time.as_millis())),
        InitialCopy::NotSimulated | InitialCopy::Unknown | InitialCopy::TooLong => None,
    };
    let exact_seconds = |nanos: u64| Duration::from_micros((nanos + 500) / 1_000).as_secs_f64();
    json!({
        "LostDataSeconds": loss.lost.map(|lost| exact_seconds(lost.span.as_nanos())),
        "LostDataBytes": loss.lost.map(|lost| lost.bytes.0),
        "DowntimeSeconds": loss.downtime.map(|time| seconds(time.as_millis())),
        "AutomaticFailover": loss.decided_after.is_none() && loss.downtime.is_some(),
        "VMsDown": Value::from_iter(loss.vms_off.iter().map(|(name, _)| name.as_str())),
        "LinkKeepsUp": loss.keeps_up,
        "BitsPerSecondNeeded": loss.bandwidth_needed.as_ref().map(|(bandwidth, _)| bandwidth.0),
        "InitialCopySeconds": initial_copy,
        "WriteLatencySeconds": loss.write_latency.map(|time| exact_seconds(time.as_nanos())),
    })
}

fn seconds(millis: u64) -> u64 {
    (millis + 500) / 1_000
}
