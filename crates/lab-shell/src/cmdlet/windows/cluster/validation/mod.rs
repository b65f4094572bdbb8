//! `Test-Cluster`: the validation wizard's tests.

mod choice;
mod inventory;

use lab_view::text::clock;
use lab_world::state::{Finding, Outcome, ValidationReport};
use lab_world::validate;

use super::common::{CLUSTER_INPUT, cluster_info};
use super::report_file::{as_page, dated_path, file_object};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::reach::check_network;
use crate::cmdlet::windows::spaces::enable::report_single_node;
use choice::{check_names, modelled};

const SPACES: &str = "Storage Spaces Direct";

const REQUIRE_DISK: Param = Param::new(
    "RequireSharedDisk",
    Kind::Switch,
    "Cancels the storage tests if no node sees a LUN, in every version.",
)
.lab_only(&["RequireSharedDisk"], "Check the disks with Get-Disk.");

pub(super) const CMDLET: Cmdlet = Cmdlet {
    name: "Test-Cluster",
    synopsis: "Runs the validation tests on hosts, warns of any problems, and returns the report.",
    signature: &[
        Param::new(
            "Node",
            Kind::List(&Names::Computer.kind()),
            "The hosts. The default is the cluster's nodes.",
        )
        .at(0)
        .from_pipe(Pipe::Either),
        Param::new(
            "Include",
            Kind::List(&Kind::Text),
            "Only these tests or categories. Inventory runs only if it is named.",
        ),
        Param::new("Ignore", Kind::List(&Kind::Text), "Skips these tests or categories."),
        Param::new(
            "Disk",
            Kind::List(&Names::ClusterDisk.kind()),
            "Also tests these disks, even though they are in use. This takes them offline.",
        ),
        Param::new("Force", Kind::Switch, "Required with -Disk."),
        Param::new("List", Kind::Switch, "Lists the tests without running them."),
        Param::new("ReportName", Kind::Text, "The report's name or path."),
        CLUSTER_INPUT,
        REQUIRE_DISK,
    ],
    input: Input::All,
    changes: true,
    examples: &[
        Example {
            script: "Test-Cluster -List | Where-Object Category -eq Storage",
            output: "Category DisplayName\n-------- -----------\nStorage  List Potential Cluster Disks\nStorage  Validate Disk Arbitration\nStorage  Validate File System\nStorage  Validate SCSI-3 Persistent Reservation",
        },
        Example {
            script: "Use-LabPreset two-node-csv -Seed 1\n(Test-Cluster -Node HV1, HV2 -Include Network).Report",
            output: "WARNING: Gap in the lab, line 2: On Windows, Test-Cluster returns only a file, without the properties Report and Results. Read the file, or capture the warnings with -WarningVariable.\nNodes: HV1, HV2\nFinished: 00:03:08.000\n\nNetwork\n  Validate Cluster Network Configuration: Success\n    3 networks connect all nodes, not counting storage.\n  Validate IP Configuration: Success\n    No address is in use twice.\n  Validate Network Communication: Success\n    All nodes reach each other.",
        },
    ],
    run: Run::Needs(
        &[Need::AnyComputer, Need::NoConnection, Need::StableCluster],
        &Run::Waits(|run| Box::pin(self::run(run))),
    ),
    ..WINDOWS_CMDLET
};

async fn run(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    if run.flag("List") {
        list(run);
        return Ok(());
    }
    check_names(run)?;
    if !modelled().any(|(of, test)| is_wanted(run, of, test)) {
        let error = ErrorRecord::refusal(
            Category::InvalidArgument,
            "NoTestSelected",
            "-Ignore leaves no test to run.",
        );
        return Err(error.hint("Test-Cluster -List shows the tests."));
    }
    let (mut names, input) = (run.names("Node")?, run.take_input());
    if run.is_piped() && input.is_empty() && names.is_empty() {
        return Ok(());
    }
    // A piped cluster is the target already.
    for value in input.iter().filter(|it| it.type_name() != "Cluster") {
        let name = value.member("Name");
        names.push(if name.is_true() { name.to_string() } else { value.to_string() });
    }
    if names
        .iter()
        .any(|name| run.world().clusters.values().any(|it| it.name.is(run.world().short_name(name))))
    {
        run.gap(
            "In the lab, Test-Cluster does not accept a cluster name as a node.",
            "Pass the name to -Cluster.",
        );
    }
    let hosts: Vec<HostId> = match names.is_empty() {
        true => cluster_info(run.world())?.nodes.values().copied().collect(),
        false => find::hosts(run.world(), &names)?,
    };
    let shown: Vec<String> = hosts.iter().map(|host| run.world().host_name(*host).to_string()).collect();
    if !run.should_process(&shown.join(", ")) {
        return Ok(());
    }
    hosts.iter().try_for_each(|host| check_network(run, *host))?;
    let report = if run.value("Disk").is_some() && tests_storage(run) {
        test_disks(run, hosts).await?
    } else {
        validate(run, hosts)?
    };
    let findings = wanted_findings(run, &report);
    for finding in &findings {
        if let Some(what) = warning_text(finding.outcome) {
            run.warn(format!("{} - {}: The test {what}..", finding.category, finding.test));
        }
    }
    if findings.iter().any(|it| it.category == inventory::CATEGORY) {
        run.warn(
            "The report's Inventory lists only what the lab models. Windows lists more, such as drivers.",
        );
    }
    if findings.iter().any(|it| it.category == validate::spaces::CATEGORY) {
        report_single_node(run, shown.len());
    }
    // Facts: validation §2.
    if lacks_disks(&findings) {
        run.differs(
            "Without a shared disk, the lab cancels the storage tests, whereas Windows may approve the cluster.",
            "If the cluster needs no shared disk, add -Ignore Storage.",
        );
    }
    let object = report_object(run, &report, &shown, &findings)?;
    run.emit(object);
    Ok(())
}

fn lacks_disks(findings: &[Finding]) -> bool {
    findings.iter().any(|it| it.category == "Storage" && it.outcome == Outcome::Canceled)
}

fn list(run: &mut Invocation<'_>) {
    for (category, name) in modelled() {
        run.emit(Object::new("ClusterTest").with("Category", category).with("DisplayName", name));
    }
}

/// Without `-Include`, the tests of Storage Spaces Direct run only where it is enabled. Those of shared disks are then
/// left out if there are none.
fn wanted_findings(run: &Invocation<'_>, report: &ValidationReport) -> Vec<Finding> {
    let (world, is_chosen) = (run.world(), !run.texts("Include").is_empty());
    let is_enabled = report
        .hosts
        .iter()
        .filter_map(|host| world.cluster_of(*host))
        .any(|it| Some(it) == world.spaces_cluster());
    let mut all = report.findings.clone();
    if lacks_disks(&all) && (is_enabled && !is_chosen || passes_without_disks(run, &report.hosts)) {
        all.retain(|finding| finding.category != "Storage");
    }
    if is_enabled || is_chosen {
        all.extend(validate::spaces::findings(world, &report.hosts));
    }
    if is_chosen {
        all.extend(inventory::findings(world, &report.hosts));
    }
    all.retain(|finding| is_wanted(run, finding.category, finding.test));
    all
}

/// From 2016 on, nodes that see no LUN pass without a word about storage (facts: validation §2).
fn passes_without_disks(run: &Invocation<'_>, hosts: &[HostId]) -> bool {
    let world = run.world();
    let is_bare = |host: &HostId| {
        let host = &world.hosts[*host];
        lab_cluster::tool_rules(host.version).shows_s2d
            && host.disks.values().all(|it| world.is_local_drive(it.lun))
    };
    let wants_others = validate::tests().any(|(of, test)| of != "Storage" && is_wanted(run, of, test));
    !run.flag(REQUIRE_DISK.name) && wants_others && hosts.iter().all(is_bare)
}

/// Whether `-Include` and `-Ignore` want a test, by its name or category.
fn is_wanted(run: &Invocation<'_>, category: &str, test: &str) -> bool {
    let among = |names: &[String]| {
        names.iter().any(|name| [test, category].iter().any(|own| own.eq_ignore_ascii_case(name)))
    };
    let include = run.texts("Include");
    (include.is_empty() || among(&include)) && !among(&run.texts("Ignore"))
}

fn tests_storage(run: &Invocation<'_>) -> bool {
    validate::tests().any(|(of, test)| of == "Storage" && is_wanted(run, of, test))
}

/// The text of the warning (facts: validation §2).
fn warning_text(outcome: Outcome) -> Option<&'static str> {
    match outcome {
        Outcome::Success => None,
        Outcome::Warning => Some("reported some warnings"),
        Outcome::Failed => Some("reported failure"),
        Outcome::Canceled => Some("was canceled"),
    }
}

/// The flags and the sentence of the closing warning, unless every test succeeded (facts: validation §2).
fn overall_result(run: &Invocation<'_>, hosts: &[HostId], findings: &[Finding]) -> Option<String> {
    let has = |outcome| findings.iter().any(|it| it.outcome == outcome);
    let knows_spaces =
        hosts.iter().any(|it| lab_cluster::tool_rules(run.world().hosts[*it].version).shows_s2d);
    let lacks = |category| findings.iter().all(|it| it.category != category);
    let is_partial = knows_spaces
        && modelled().any(|(of, test)| !is_wanted(run, of, test) || (of == SPACES && lacks(SPACES)));
    let verdict = if has(Outcome::Failed) {
        "HadFailures\nOne or more tests indicate that the configuration is not suitable for clustering."
    } else if has(Outcome::Canceled) {
        return Some("Some tests were canceled, so the validation is not complete.".to_owned());
    } else if !has(Outcome::Warning) {
        return None;
    } else if is_partial {
        "ClusterConditionallyApproved\n\
        Testing has completed for the tests you selected. You should review the warnings in the Report.  \
        A cluster solution is supported by Microsoft only if you run all cluster validation tests, \
        and all tests succeed (with or without warnings)."
    } else {
        "ClusterConditionallyApproved\n\
        Testing has completed successfully. The configuration appears to be suitable for clustering. \
        However, you should review the report because it may contain warnings which you should address \
        to attain the highest availability."
    };
    Some(format!("{}{verdict}", if is_partial { "HadUnselectedTests, " } else { "" }))
}

fn report_object(
    run: &mut Invocation<'_>,
    report: &ValidationReport,
    hosts: &[String],
    findings: &[Finding],
) -> Result<Object, ErrorRecord> {
    let text = report_text(&clock(report.time), hosts, findings);
    let path = match run.text("ReportName") {
        Some(name) => format!("{}.htm", name.trim_end_matches(".htm")),
        None => dated_path("Validation Report", report.time),
    };
    let page = as_page(&text);
    let is_named = run.value("ReportName").is_some();
    run.write_file(&path, &page, is_named)?;
    if let Some(result) = overall_result(run, &report.hosts, findings) {
        run.warn(format!("\nTest Result:\n{result}\nTest report file path: {}", run.full_path(&path)));
    }
    let rows: Vec<Object> = findings
        .iter()
        .map(|finding| {
            Object::new("ClusterTestResult")
                .with("Category", finding.category)
                .with("Test", finding.test)
                .with("Result", outcome_word(finding.outcome))
                .with("Details", finding.lines.iter().map(|line| line.text.clone()).collect::<Vec<_>>())
        })
        .collect();
    let report =
        file_object(run, "ClusterTestReport", &path, &page).with("Report", text).with("Results", rows);
    Ok(if run.reports_differences() { report.differing(&ONLY_A_FILE) } else { report })
}

const ONLY_A_FILE: Difference = Difference::new(
    &["Report", "Results"],
    "On Windows, Test-Cluster returns only a file, without the properties Report and Results.",
    "Read the file, or capture the warnings with -WarningVariable.",
);

fn outcome_word(outcome: Outcome) -> &'static str {
    match outcome {
        Outcome::Success => "Success",
        Outcome::Warning => "Warning",
        Outcome::Failed => "Failed",
        Outcome::Canceled => "Canceled",
    }
}

/// The report as text: nodes, then test by test what was found.
fn report_text(written: &str, hosts: &[String], findings: &[Finding]) -> String {
    let mut lines = vec![format!("Nodes: {}", hosts.join(", ")), format!("Finished: {written}")];
    let mut category = "";
    for finding in findings {
        if finding.category != category {
            category = finding.category;
            lines.extend([String::new(), category.to_string()]);
        }
        lines.push(format!("  {}: {}", finding.test, outcome_word(finding.outcome)));
        lines.extend(finding.lines.iter().map(|line| format!("    {}", line.text)));
    }
    lines.join("\n")
}

fn validate(run: &mut Invocation<'_>, hosts: Vec<HostId>) -> Result<ValidationReport, ErrorRecord> {
    let skipped = run.world().disks_in_use(&hosts);
    run.submit(Command::Validate(hosts))?;
    warn_of_skipped(run, &skipped);
    Ok(run.world().validation.clone().expect("the wizard has just written its report"))
}

fn warn_of_skipped(run: &mut Invocation<'_>, skipped: &[LunId]) {
    let names: Vec<_> = skipped.iter().map(|lun| run.world().luns[*lun].name.as_str()).collect();
    if !names.is_empty() && tests_storage(run) {
        run.warn(format!("The storage tests skip disks in use: {}.", names.join(", ")));
    }
}

/// The tests take the named disks away from their users (facts: validation §3).
async fn test_disks(run: &mut Invocation<'_>, hosts: Vec<HostId>) -> Result<ValidationReport, ErrorRecord> {
    let luns: Vec<LunId> = run
        .texts("Disk")
        .iter()
        .map(|name| find::cluster_disk(run.world(), name))
        .collect::<Result<_, _>>()?;
    if !run.flag("Force") {
        let error = ErrorRecord::refusal(
            Category::InvalidOperation,
            "DiskOnline",
            "The storage tests would take these disks offline while they are in use.",
        );
        return Err(error.hint("Test a spare LUN, or add -Force.").rule("facts: validation §3"));
    }
    let mut skipped = run.world().disks_in_use(&hosts);
    skipped.retain(|lun| !luns.contains(lun));
    let findings = run.world().findings_without(&hosts, &skipped);
    luns.iter().try_for_each(|lun| run.submit(Command::Upkeep(Upkeep::TestDisk(*lun))))?;
    warn_of_skipped(run, &skipped);
    run.wait_until(lab_world::timing::DISK_TEST, |_| false).await?;
    Ok(ValidationReport { time: run.session().now(), hosts, findings })
}
