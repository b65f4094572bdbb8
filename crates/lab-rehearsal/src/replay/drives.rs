//! The drives that fail in a replay. An inventory is usually taken afterwards, when the pool has retired them.

use lab_import::Findings;
use lab_import::events::Fact;
use lab_import::inventory::{Kind, Row};
use lab_import::story::{Cause, RootCause, Story};
use lab_world::fault::{Fault, FaultTarget};
use lab_world::spaces::Drive;
use lab_world::{Command, World};

use super::script::{TimedCommands, cited, needs_scan};
use super::{MINUTE, span_of};
use crate::plan::{Plan, evicted_before, has_failed_media, is_retired, is_same_host, media_and_size};

/// A shorter name is the number of a drive, which any line may contain by chance.
const SHORTEST_SERIAL: usize = 5;

impl Plan {
    /// The plan for a replay of this story. It still has the drives that failed, and the nodes that were evicted, in the
    /// incident or later. A witness that failed in the incident still works.
    pub fn before_incident(&self, findings: &Findings, story: &Story) -> Plan {
        let mut plan = self.with_lost_parts(findings, story);
        plan.revive_witness(story);
        plan
    }

    /// To fail the witness and repair it would use up the failovers of Cluster Group before the replay begins.
    fn revive_witness(&mut self, story: &Story) {
        let is_disk = self.entries.iter().any(|it| it.label == "Witness" && it.value.starts_with("Disk"));
        let fails_it = |it: &Cause| {
            it.root_cause == RootCause::WitnessLost || is_disk && it.root_cause == RootCause::StorageDown
        };
        let failed = self.entries.iter_mut().find(|it| it.label == "Witness state" && it.value == "Failed");
        if let Some(state) = failed.filter(|_| story.causes.iter().any(fails_it)) {
            state.value = "Online".into();
        }
    }

    fn with_lost_parts(&self, findings: &Findings, story: &Story) -> Plan {
        let mut retired = Vec::from_iter(findings.inventory.of(Kind::Drive).filter(|it| is_retired(it)));
        let first = story.causes.first().filter(|it| it.from.is_known());
        let start = first.map(|first| span_of(findings, story, first).0 - MINUTE);
        let evicted = evicted_before(findings, start.unwrap_or(i64::MIN));
        let plan = self.with_all_nodes_except(findings, &evicted);
        let Some(start) = start.filter(|_| !retired.is_empty()) else { return plan };
        let played = story.causes.iter().filter(|it| start <= it.from.millis);
        let target = Vec::from_iter(played.flat_map(|it| failures(findings, it)).map(|it| it.drive));
        retired.retain(|drive| {
            target.contains(drive) || reports(findings, drive).any(|it| start <= it.at.millis)
        });
        plan.with_drives(findings, retired, &evicted)
    }
}

struct Failure<'a> {
    drive: &'a Row,
    /// `None` if the drive is assumed.
    report: Option<&'a Fact>,
}

fn mentions_drive(fact: &Fact, drive: &Row) -> bool {
    let is_in_line = |serial: &str| serial.len() >= SHORTEST_SERIAL && fact.source.text.contains(serial);
    fact.is_of_drive() && is_in_line(drive.text("name"))
}

fn reports<'a>(findings: &'a Findings, drive: &Row) -> impl Iterator<Item = &'a Fact> {
    findings.events.iter().filter(move |it| mentions_drive(it, drive))
}

pub(super) fn is_about_drives(cause: &Cause, facts: &[Fact]) -> bool {
    cause.root_cause == RootCause::StoragePath && cited(cause, facts).any(Fact::is_of_drive)
}

/// The drives that a cause names, and the retired ones that followed. Other reports may only tell of a restart (facts: s2d L2).
fn failures<'a>(findings: &'a Findings, cause: &Cause) -> Vec<Failure<'a>> {
    if !is_about_drives(cause, &findings.events) {
        return Vec::new();
    }
    let (drives, signs) = (|| findings.inventory.of(Kind::Drive), || cited(cause, &findings.events));
    let named = drives().filter_map(|drive| {
        let later = || reports(findings, drive).find(|it| is_retired(drive) && cause.from <= it.at);
        Some(Failure { drive, report: Some(signs().find(|it| mentions_drive(it, drive)).or_else(later)?) })
    });
    let names_node = || drives().any(|drive| signs().any(|it| it.names_drive_of(drive.text("node"))));
    let unexplained = drives().find(|it| is_retired(it) && reports(findings, it).next().is_none());
    let assumed = unexplained
        .filter(|_| !names_node() && !drives().any(|it| signs().any(|sign| mentions_drive(sign, it))));
    assumed.map(|drive| Failure { drive, report: None }).into_iter().chain(named).collect()
}

/// The commands for the drives of a cause, and a note if one is assumed. `None` unless the lab has each of them.
pub(super) fn play(
    world: &World,
    findings: &Findings,
    cause: &Cause,
) -> Option<(TimedCommands, Option<String>)> {
    if needs_scan(cause, &findings.events) {
        return None;
    }
    let (mut commands, mut note, mut taken) = (Vec::new(), None, Vec::new());
    for Failure { drive, report } in failures(findings, cause) {
        let alike = world.drives().filter(|it| is_like(world, it, drive) && !taken.contains(&it.id));
        // Only the lab's own files have its serial numbers.
        let id = alike.min_by_key(|it| it.id.serial_number() != drive.text("name"))?.id;
        taken.push(id);
        // The pool waits for a lost drive, but not for a failed one (facts: s2d J1).
        let has_failed = has_failed_media(drive) || report.is_some_and(|it| it.reports_failed_media());
        let name = if has_failed { "DriveFailed" } else { "DriveLost" };
        let fault = Fault { name, target: FaultTarget::Drive(id) };
        let at = report.map_or(cause.from, |it| it.at).millis;
        commands.push((at, Command::Inject(fault)));
        commands.extend(cause.until.map(|it| (it.millis, Command::Clear(fault))).filter(|it| at < it.0));
        if report.is_none() {
            let serial = drive.text("name");
            note = Some(format!(
                "The events name no drive of the inventory. The lab assumes that it was {serial}, which is now retired."
            ));
        }
    }
    (!commands.is_empty()).then_some((commands, note))
}

fn is_like(world: &World, own: &Drive, real: &Row) -> bool {
    is_same_host(real.text("node"), world.host_name(own.host).as_str())
        && media_and_size(real).is_none_or(|it| it == (own.spec.media, own.spec.size.0 >> 30))
}
