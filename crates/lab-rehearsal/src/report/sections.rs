//! The sections of the report.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use lab_design::SPACES_STAND_IN;
use lab_text::abridged_list;
use lab_view::record::target_name;
use lab_view::text::{listed, span};
use lab_view::weak_point::{Service, WeakPoint, not_judged, service_name, services_up};
use lab_world::World;
use lab_world::fault::{Fault, FaultTarget};
use lab_world::spaces::Usage;
use lab_world::state::VmHome;

use super::change::Change;
use super::imported::Imported;
use super::premises::{Premise, Premises};
use super::survey::{PAIRED_HOSTS, Survey};
use super::{Report, Section};
use crate::plan::ASSUMED_NETWORK;

const MOST_ROWS: usize = 12;

pub(super) fn report(
    world: &World,
    baseline: &Survey,
    changes: &[Change],
    imported: Option<&Imported>,
) -> Report {
    let premises = imported.map(|it| &it.premises);
    let table =
        |failures, title, note| table(world, baseline.cases(failures).collect(), premises, title, note);
    let sections = vec![
        prose("Summary", summary(world, baseline, changes, imported)),
        table(
            1,
            "Single failures",
            "The lab judged the cluster, and the VMs and services that were up. The other failures that it tried interrupt none of them.",
        ),
        table(2, "Two failures at once", "A pair is listed only with what it adds to either failure alone."),
        comparison(baseline, changes, imported.is_some()),
    ];
    let mut report = assembled(world, sections, imported);
    report.sections.push(prose("What the figures leave out", limits(world, imported.is_some())));
    report
}

pub(super) fn without_quorum(world: &World, imported: Option<&Imported>) -> Report {
    let sentence = "In this state the cluster does not run in the lab, so no further failures were tried.";
    assembled(world, vec![prose("Summary", vec![sentence.into()])], imported)
}

/// The first of `sections` is the summary.
fn assembled(world: &World, mut sections: Vec<Section>, imported: Option<&Imported>) -> Report {
    if let Some(imported) = imported {
        sections[0].sentences.splice(..0, imported.caveats.iter().cloned());
        sections.insert(0, imported.wrong_now.clone());
        sections.push(imported.assumptions.clone());
    }
    let name = world.cluster().map_or("the cluster", |cluster| cluster.name.as_str());
    let name = imported.and_then(|it| it.stand_in_name).unwrap_or(name);
    Report { title: format!("Weak points of {name}"), sections, neutral: None }
}

pub(super) fn prose(title: &str, sentences: Vec<String>) -> Section {
    Section { title: title.into(), sentences, ..Section::default() }
}

/// Appends a sentence that names the assumptions behind a finding.
fn qualified(finding: String, premises: Option<Vec<Premise>>) -> String {
    match premises.filter(|premises| !premises.is_empty()) {
        Some(premises) => format!(
            "{finding} This rests on assumptions about {}.",
            listed(premises.into_iter().map(String::from).collect())
        ),
        None => finding,
    }
}

fn failure_names(world: &World, faults: &[Fault], is_imported: bool) -> String {
    let part = |fault: &Fault| match fault.target {
        FaultTarget::Witness(_) if world.clusters.len() == 1 => "the witness".into(),
        FaultTarget::Network(id) if world.teams().iter().any(|it| world.switches_under(it).contains(&id)) => {
            format!("{} (a physical switch)", target_name(world, fault.target))
        }
        FaultTarget::Network(_) => format!("network {}", target_name(world, fault.target)),
        FaultTarget::Array(_) if is_imported => "the shared storage".into(),
        FaultTarget::Array(_) => format!("storage {}", target_name(world, fault.target)),
        FaultTarget::Host(host) if fault.name == "RackPowerLost" => {
            format!("rack {}", world.rack_of(host).map_or("?", |it| it.as_str()))
        }
        FaultTarget::Drive(id) => {
            let drive = world.spaces().expect("it has drives").drive(id);
            let kind = if drive.usage == Usage::Cache { "cache drive" } else { drive.spec.media.name() };
            format!("one {kind} of {}", world.host_name(drive.host))
        }
        _ => target_name(world, fault.target),
    };
    faults.iter().map(part).collect::<Vec<String>>().join(" + ")
}

/// The verdict covers only what was up when the search began.
fn no_single_point(world: &World) -> &'static str {
    if not_judged(world).is_none() {
        "No single failure that the lab tried keeps a service down."
    } else if services_up(world).iter().all(|it| matches!(it, Service::Cluster(_))) {
        "No VM or service is up in the lab, so this report cannot say which failures they would survive."
    } else {
        "No single failure that the lab tried keeps one of the other services down."
    }
}

/// The search sees the loss of a volume only in what runs on it.
fn unused_volumes(world: &World) -> Option<String> {
    let vms = services_up(world).into_iter().filter_map(|service| match service {
        Service::Vm(vm) => Some(vm),
        Service::Cluster(_) | Service::Application(_) => None,
    });
    let used = BTreeSet::from_iter(vms.flat_map(|vm| world.vm_homes(vm)));
    let unused = world.csvs.iter().filter(|(id, _)| !used.contains(&VmHome::Csv(*id)));
    let names = Vec::from_iter(unused.map(|(_, csv)| world.group_name(csv.group)));
    let unless = if world.services.ids().next().is_some() { " unless it stops a service" } else { "" };
    (!names.is_empty()).then(|| {
        format!(
            "No running VM of the lab has its own files on these volumes, so their loss is not counted{unless}: {}.",
            abridged_list(names)
        )
    })
}

/// One sentence for each set of assumptions, beginning with the findings that need the fewest.
fn single_points(world: &World, baseline: &Survey, premises: Option<&Premises>) -> Vec<String> {
    let lasting = baseline.cases(1).filter(|case| case.iter().any(|point| !point.is_back));
    let mut groups =
        grouped(world, lasting, premises.is_some(), |case| premises.map(|it| it.of_case(world, case)));
    if groups.is_empty() {
        return vec![qualified(no_single_point(world).into(), premises.map(Premises::all))];
    }
    groups.sort_by_key(|(_, premises)| premises.as_ref().map(Vec::len));
    let sentence = |(index, (names, premises)): (usize, (Vec<String>, _))| match (index, abridged_list(names))
    {
        (0, names) => qualified(
            format!("Single points of failure, whose loss keeps a service down: {names}."),
            premises,
        ),
        (_, names) => qualified(format!("The same goes for {names}."), premises),
    };
    groups.into_iter().enumerate().map(sentence).collect()
}

/// The names of the failures, grouped by what `describe` says about their cases.
fn grouped<'a, T: PartialEq>(
    world: &World,
    cases: impl IntoIterator<Item = &'a [WeakPoint]>,
    is_imported: bool,
    describe: impl Fn(&[WeakPoint]) -> T,
) -> Vec<(Vec<String>, T)> {
    let mut groups: Vec<(Vec<String>, T)> = Vec::new();
    for case in cases {
        let (lost, description) = (failure_names(world, &case[0].failures, is_imported), describe(case));
        match groups.iter_mut().find(|group| group.1 == description) {
            Some(group) => group.0.push(lost),
            None => groups.push((vec![lost], description)),
        }
    }
    groups
}

fn summary(world: &World, baseline: &Survey, changes: &[Change], imported: Option<&Imported>) -> Vec<String> {
    let premises = imported.map(|it| &it.premises);
    let wrong_now = imported.map(|it| &it.wrong_now).filter(|it| !it.rows.is_empty());
    let mut sentences = Vec::from_iter(not_judged(world));
    sentences.extend(single_points(world, baseline, premises));
    sentences.extend(unused_volumes(world).filter(|_| imported.is_none_or(|it| it.lists_volumes)));
    if world.arrays.values().any(|array| array.name.is(SPACES_STAND_IN)) {
        sentences.push(
            "The cluster uses Storage Spaces Direct, in a form that the lab cannot build. In reality a lost node takes its disks \
             with it, so volumes may go offline in cases that this report shows as survived.".into(),
        );
    }
    let longest = baseline.cases(1).flatten().filter(|point| point.is_back).max_by_key(|point| point.down);
    sentences.extend(longest.map(|point| {
        let finding = format!(
            "Services that recover by themselves from a single failure are back within {}.",
            span(point.down)
        );
        qualified(finding, premises.map(|it| it.of_case(world, std::slice::from_ref(point))))
    }));
    let tried = changes
        .iter()
        .filter_map(|change| Some((change.outcome.as_ref()?.as_ref().ok()?.harm(), &change.title)));
    let advice = match tried.filter(|(harm, _)| *harm < baseline.harm()).min() {
        Some((_, title)) => format!("{title}: this one change helps most."),
        None if changes.is_empty() && wrong_now.is_some() => "The lab has no other change to suggest.".into(),
        None if changes.is_empty() => "The lab has no change to suggest.".into(),
        None => "None of the changes that the lab tried helps on its own.".into(),
    };
    sentences.extend(wrong_now.map(|it| format!("Begin with the advice under “{}”.", it.title)));
    sentences.push(qualified(advice, premises.map(Premises::all)));
    sentences.extend(baseline.downtime_without_failure());
    if world.networks.values().any(|network| network.name.is(ASSUMED_NETWORK)) {
        sentences.push(
            "The imported files name no network, so the loss of one was not tried; add the output of Get-ClusterNetwork."
                .into(),
        );
    }
    sentences
}

/// What stays down, what comes back, and when.
fn effect(world: &World, case: &[WeakPoint], is_imported: bool) -> Vec<String> {
    let name = |point: &WeakPoint| match point.service {
        // Its name in the lab may be made up.
        Service::Cluster(_) if is_imported => "the cluster".into(),
        Service::Cluster(_) => format!("cluster {}", service_name(world, point.service)),
        Service::Application(_) | Service::Vm(_) => service_name(world, point.service).to_string(),
    };
    let those = |is_back| case.iter().filter(move |point| point.is_back == is_back);
    let names = |is_back| those(is_back).next().map(|_| abridged_list(those(is_back).map(name)));
    let cells = [names(false), names(true), those(true).map(|point| point.down).max().map(span)];
    cells.map(|cell| cell.unwrap_or_else(|| "–".into())).into()
}

/// Shortens a long list of pairs, if its parts fall into groups and it pairs each part with all of the other groups.
fn any_two(pairs: &[String]) -> Option<String> {
    let mut partners = BTreeMap::<_, BTreeSet<_>>::new();
    for pair in pairs {
        let (one, other) = pair.split_once(" + ").filter(|(one, other)| one != other)?;
        partners.entry(one).or_default().insert(other);
        partners.entry(other).or_default().insert(one);
    }
    let group = |own: &BTreeSet<_>| Vec::from_iter(partners.keys().copied().filter(|it| !own.contains(it)));
    let groups = BTreeSet::from_iter(partners.values().map(group));
    let are_apart = groups.iter().flatten().count() == partners.len();
    let names = Vec::from_iter(groups.iter().map(|it| it.join(" or ")));
    (are_apart && groups.len() > 2 && pairs.len() > 3).then(|| format!("any two of: {}", names.join("; ")))
}

/// The worst first; cases with the same effect share a row.
fn table(
    world: &World,
    mut cases: Vec<&[WeakPoint]>,
    premises: Option<&Premises>,
    title: &str,
    note: &str,
) -> Section {
    if cases.is_empty() {
        return prose(
            title,
            vec![qualified("The lab found none that adds an outage.".into(), premises.map(Premises::all))],
        );
    }
    cases.sort_by_key(|case| Reverse((case.iter().filter(|point| !point.is_back).count(), case.len())));
    let groups = grouped(world, cases, premises.is_some(), |case| {
        let assumed = premises.map(|it| it.of_case(world, case).join(", "));
        let assumed = assumed.map(|text| if text.is_empty() { "–".into() } else { text });
        effect(world, case, premises.is_some()).into_iter().chain(assumed).collect::<Vec<_>>()
    });
    let note = match groups.len() {
        all if all > MOST_ROWS => format!("These are the worst {MOST_ROWS} of {all} outcomes."),
        _ => note.into(),
    };
    let rows = groups
        .into_iter()
        .take(MOST_ROWS)
        .map(|(lost, effect)| [vec![any_two(&lost).unwrap_or_else(|| lost.join(", or "))], effect].concat());
    Section {
        columns: ["Loss of", "Stays down", "Comes back", "Back within"]
            .into_iter()
            .chain(premises.map(|_| "Rests on assumptions about"))
            .collect(),
        rows: rows.collect(),
        ..prose(title, vec![note])
    }
}

fn comparison(baseline: &Survey, changes: &[Change], is_imported: bool) -> Section {
    let mut section = prose(
        "What would help",
        vec![
            "The lab tries repairing what is down, and adding a witness, a second cluster network or memory where one is lacking."
                .into(),
            "Downtime is added up over all services and all single failures.".into(),
        ],
    );
    section.sentences.extend(is_imported.then(|| "These figures rest on all the assumptions below.".into()));
    let row = |title: &str, survey: &Survey| {
        vec![
            title.into(),
            survey.count_lasting(1).to_string(),
            span(survey.downtime(1)),
            survey.count_lasting(2).to_string(),
        ]
    };
    section.columns = vec!["Change", "Single points of failure", "Downtime", "Pairs that keep more down"];
    section.rows.push(row("As it is", baseline));
    for Change { title, outcome, .. } in changes {
        match outcome {
            Some(Ok(survey)) => {
                section.rows.push(row(title, survey));
                if survey.needs_witness() && !baseline.needs_witness() {
                    section.sentences.push(format!(
                        "{title}: with so few voting nodes, the cluster then depends on the witness."
                    ));
                }
            }
            Some(Err(why)) => section.sentences.push(format!("{title}: not tried. {why}")),
            None => (),
        }
    }
    section
}

fn limits(world: &World, is_imported: bool) -> Vec<String> {
    let times = format!(
        "The times are simulated, not measured. Each failure is watched for {} minutes, and nobody repairs anything.",
        lab_view::weak_point::Plan::usual_for(world).watch.as_millis() / 60_000
    );
    let storage = if world.spaces_cluster().is_some() { "racks, drives" } else { "arrays" };
    let (networks, unknown) = if world.teams().is_empty() {
        ("networks", "teamed adapters")
    } else {
        ("physical switches", "stacked switches")
    };
    let mut sentences = vec![
        times,
        format!("Only whole hosts, {networks}, {storage} and witnesses fail here. The report does not say how likely that is, and knows nothing of {unknown}, redundant controllers or shared power."),
        "A VM also counts as down while its guest boots or its users cannot reach it. Its applications may need longer to recover.".into(),
    ];
    if !is_imported {
        sentences.push("If this lab was imported, the report under Your cluster also says what is wrong now and what was assumed.".into());
    }
    if world.hosts.len() > PAIRED_HOSTS {
        sentences.push(format!("Pairs include only the {PAIRED_HOSTS} hosts with the most VMs."));
    }
    sentences
}
