//! Gives an imported cluster to the planner, with what the files show to be wrong and what the import assumed.

use std::collections::BTreeSet;

mod inputs;

use lab_design::SPACES_STAND_IN;
use lab_import::inventory::{Datum, Kind, Problem, Row};
use lab_import::{Findings, Source};
use lab_planner::{ImportNotes, Section, Topic};
use lab_session::Session;
use lab_text::abridged_list;
use lab_units::NodeId;
use lab_world::World;

use crate::plan::{
    ASSUMED_CLUSTER, ASSUMED_NETWORK, ASSUMED_NODE, Entry, NO_CLUSTER, NODES, Origin, Plan, root,
};

const MOST_UNREAD: usize = 10;
const ASSUMED_SWITCHES: &str = "No file shows the physical switches or the VLANs of their ports. The lab assumes that \
    every port carries every VLAN, and that each team uses two switches (one if it is static or uses LACP). If a team \
    really uses only one, that switch is a single point of failure.";
const ASSUMED_STORAGE_NETWORK: &str = "The paths to the shared storage were assumed. \
    If the real paths share one switch, such as a single iSCSI switch, that is a \
    single point of failure.";
const OWN_COPIES: &str = "An availability group usually keeps a copy on each node, so it may well survive the loss of \
    the shared storage. The VM that stands in for it does not.";
const UNKNOWN_RULES: &str = "No affinity rules were read. If the cluster has any, a VM that comes back here may \
    stay down. The current Get-ClusterInventory.ps1 collects them.";
const DIFFERENT_RULES: &str = "The lab's affinity rules differ from the cluster's, so VMs may fail over differently. \
    It leaves out soft rules, and members that are not clustered VMs.";
const NO_NETWORK: &str =
    "The files name no network, so the loss of one was not tried; add the output of Get-ClusterNetwork.";
const STAND_IN: &str = "The cluster uses Storage Spaces Direct, in a form that the lab cannot build. In reality a lost node \
    takes its disks with it, so volumes may go offline in cases that this plan shows as survived.";

/// The source of a plan for a lab that was built from `plan`. `refused` holds the settings that the lab did not take.
/// Fails if the files name no node.
pub fn planner_source(
    lab: &Session,
    findings: &Findings,
    plan: &Plan,
    refused: &[String],
) -> Result<lab_planner::Source, String> {
    let world = lab.world();
    let assumed = if findings.inventory.has_vmware_vms { 0 } else { assumed_nodes(plan).len() };
    // More than two were counted by their drives.
    if assumed == plan.things(NODES).len() && assumed <= 2 {
        return Err(
            "The files name no node, so there is no report; add the output of Get-ClusterNode.".into()
        );
    }
    let mut design =
        plan.design().filter(|_| findings.describes_cluster() || assumed == 0).ok_or(NO_CLUSTER)?;
    let is_nameless =
        plan.entries.iter().any(|it| it.label == "Name" && matches!(it.origin, Origin::Assumed(_)));
    let mut caveats = caveats(world, findings, plan);
    caveats.extend(plan.differences().chain(missing_rules(world, findings)).map(String::from));
    caveats.extend(vmware_rules(findings, &design));
    let caveats = (!caveats.is_empty()).then(|| Section::new(Topic::Caveats, caveats));
    let stand_in = if findings.describes_cluster() { "your cluster" } else { "an assumed cluster" };
    // The plan answers for a new cluster what the checks would say about the old hosts.
    let wrong_now = findings.describes_cluster().then(|| wrong_now(findings, plan));
    let unread = unread(findings);
    let site = inputs::second_site(plan, &design);
    inputs::add_margins(plan, &mut design);
    let notes = ImportNotes {
        stand_in_name: is_nameless.then(|| findings.chosen_cluster().unwrap_or(stand_in).to_owned()),
        assumed_network: has_assumed_network(world).then_some(ASSUMED_NETWORK),
        sections: [wrong_now, unread, caveats, Some(assumptions(plan, refused))]
            .into_iter()
            .flatten()
            .collect(),
        further_names: real_names(findings),
        file_names: findings.files.iter().map(|file| file.name.clone()).collect(),
        origins: inputs::origins(findings, plan, &design, site),
        unsized_vms: inputs::unsized_vms(plan),
        omitted: plan.omitted.clone(),
        unsized_hosts: inputs::unsized_hosts(plan),
        site,
        is_new_cluster: !findings.describes_cluster(),
    };
    Ok(lab_planner::Source::imported(lab, design, notes))
}

/// Every text of the files that a note may quote and that may identify the cluster.
fn real_names(findings: &Findings) -> Vec<String> {
    let inventory = &findings.inventory;
    let whole = Vec::from_iter(inventory.rows.iter().flat_map(Row::identifiers));
    let places = whole.iter().map(|text| root(text).trim_matches(['[', ']'])).filter(|it| it.len() > 2);
    let names = whole.iter().copied().chain(places).chain(findings.chosen_cluster());
    let mut seen = BTreeSet::new();
    names.filter(|name| seen.insert(*name)).map(String::from).collect()
}

/// The files, lines and values that could not be read.
fn unread(findings: &Findings) -> Option<Section> {
    let unusable =
        findings.files.iter().filter_map(|file| Some(format!("{}: {}", file.name, file.problem.as_ref()?)));
    let mut unread = findings.inventory.unread.iter().cloned().chain(unusable);
    let mut sentences = Vec::from_iter(unread.by_ref().take(MOST_UNREAD));
    sentences.extend(unread.next().map(|_| "Further parts of the files could not be read.".into()));
    (!sentences.is_empty()).then(|| Section::new(Topic::Unread, sentences))
}

fn vmware_rules(findings: &Findings, design: &lab_design::Design) -> Option<String> {
    let names = BTreeSet::from_iter(design.vms.iter().flat_map(|vm| &vm.rules).map(|rule| rule.0.as_str()));
    (findings.inventory.has_vmware_vms && !names.is_empty()).then(|| {
        format!(
            "The new cluster enforces these affinity rules of VMware, even if a VM then stays off: {}.",
            abridged_list(names)
        )
    })
}

fn has_assumed_network(world: &World) -> bool {
    world.networks.values().any(|network| network.name.is(ASSUMED_NETWORK))
}

fn wrong_now(findings: &Findings, plan: &Plan) -> Section {
    let row = |it: Problem| vec![it.sentence, it.advice.into(), format_sources(findings, &it.sources)];
    let rows: Vec<_> = plan.wrong_now(findings).into_iter().map(row).collect();
    let mut sentences = vec![match rows.is_empty() {
        true => "The checks found nothing wrong in the files.".into(),
        false => "These problems come from the files, not from the simulation.".into(),
    }];
    let is_corrected = plan.entries.iter().any(|it| it.origin == Origin::Corrected);
    sentences.extend(is_corrected.then(|| "Your corrections replace the values in the files.".into()));
    sentences.extend(findings.not_checked());
    Section::new(Topic::WrongNow, sentences).with_table(&["Problem", "What to do", "Source"], rows)
}

/// `nodes.csv, lines 2 and 3; quorum.txt, line 4`
fn format_sources(findings: &Findings, sources: &[Source]) -> String {
    let in_file = |sources: &[Source]| {
        let name = findings.files.get(sources[0].file).map_or("", |file| &file.name);
        let lines: BTreeSet<u32> = sources.iter().map(|source| source.line).collect();
        let word = if lines.len() == 1 { "line" } else { "lines" };
        format!("{name}, {word} {}", abridged_list(lines))
    };
    sources.chunk_by(|one, next| one.file == next.file).map(in_file).collect::<Vec<_>>().join("; ")
}

fn caveats(world: &World, findings: &Findings, plan: &Plan) -> Vec<String> {
    let mut sentences = Vec::new();
    sentences.extend((!findings.describes_cluster()).then(|| ASSUMED_CLUSTER.into()));
    sentences.extend(findings.inventory.mixed_clusters().map(|it| format!("{} {}", it.sentence, it.advice)));
    sentences.extend(match &assumed_nodes(plan)[..] {
        [] => None,
        _ if findings.inventory.has_vmware_vms => Some("The files name no host that the lab can use.".into()),
        [node] if plan.things(NODES).len() == 2 => {
            Some(format!("The files name only one host, so the lab assumes a second, {node}."))
        }
        nodes => Some(format!(
            "The drives' numbers show nodes that the files do not name, so the lab adds {}.",
            abridged_list(nodes)
        )),
    });
    sentences.extend(findings.inventory.has_only_owners().then(|| {
        "The files name only the nodes that own something, and the lab assumes that there are no others."
            .into()
    }));
    sentences.extend(world.vms.ids().next().is_none().then(|| {
        "The files name no role or VM, so the lab tested only whether the cluster keeps running.".into()
    }));
    let is_assumed = |it: &Entry| it.label == "Physical switch" && matches!(it.origin, Origin::Assumed(_));
    sentences.extend(plan.entries.iter().any(is_assumed).then(|| ASSUMED_SWITCHES.into()));
    let has_san = world.spaces_cluster().is_none()
        && world.arrays.values().any(|array| !array.name.is(SPACES_STAND_IN));
    sentences.extend(has_san.then(|| ASSUMED_STORAGE_NETWORK.into()));
    sentences
        .extend(world.arrays.values().any(|array| array.name.is(SPACES_STAND_IN)).then(|| STAND_IN.into()));
    sentences.extend(has_assumed_network(world).then(|| NO_NETWORK.into()));
    let has_copies =
        findings.inventory.of(Kind::Resource).any(|it| it.text("type").ends_with("Availability Group"));
    sentences.extend((has_san && has_copies).then(|| OWN_COPIES.into()));
    let differing = differing_votes(world, plan);
    sentences.extend((!differing.is_empty()).then(|| {
        format!("The lab could not reproduce the current vote of {}, so the real cluster may lose quorum in other cases.", abridged_list(differing))
    }));
    sentences
}

fn missing_rules(world: &World, findings: &Findings) -> Option<&'static str> {
    let built: usize = world.database()?.affinity.rules.iter().map(|rule| rule.groups.len()).sum();
    if let Some(read) = findings.inventory.of(Kind::Cluster).find_map(|row| row.field("ruleMembers")) {
        return (read.value != Datum::Number(i64::try_from(built).ok()?)).then_some(DIFFERENT_RULES);
    }
    let may_have_rules = findings.describes_cluster()
        && world.hosts.values().all(|host| lab_cluster::rules(host.version).affinity_rules);
    (may_have_rules && world.vms.ids().nth(1).is_some()).then_some(UNKNOWN_RULES)
}

fn assumed_nodes(plan: &Plan) -> Vec<&str> {
    plan.things(NODES).into_iter().filter(|node| node.starts_with(ASSUMED_NODE)).collect()
}

fn differing_votes<'a>(world: &World, plan: &'a Plan) -> Vec<&'a str> {
    let Some(database) = world.database().filter(|it| !it.disk_only) else { return Vec::new() };
    let votes: Vec<_> = plan.entries.iter().filter(|entry| entry.label == "Current vote").collect();
    let differs = |(id, node): &(NodeId, &str)| {
        votes
            .iter()
            .any(|vote| vote.thing == *node && (vote.value == "1") != database.votes.nodes.contains(*id))
    };
    (1..).map(NodeId).zip(plan.things(NODES)).filter(differs).map(|(_, node)| node).collect()
}

fn assumptions(plan: &Plan, refused: &[String]) -> Section {
    let in_head = Vec::from_iter(plan.omitted.iter().map(lab_planner::Omission::sentence));
    let is_caveat = |note: &String| in_head.contains(note) || plan.differences().any(|caveat| caveat == note);
    let mut sentences = Vec::from_iter(plan.left_out.iter().filter(|note| !is_caveat(note)).cloned());
    sentences
        .push("Timeouts and other settings that the files do not give have the defaults of Windows.".into());
    sentences.extend(refused.iter().map(|why| format!("Not built as planned: {why}")));
    // No answer rests on a made-up size, and the plan has its own reserve.
    let assumed =
        plan.assumptions().into_iter().filter(|it| !it.is_unknown && it.label != crate::plan::RESERVE);
    let assumed = assumed.map(|it| vec![it.label.into(), it.things, it.values, it.why]);
    let corrected = plan.entries.iter().filter(|entry| entry.origin == Origin::Corrected);
    let corrected =
        corrected.map(|it| vec![it.label.into(), it.thing.clone(), it.value.clone(), "You set it.".into()]);
    let columns = ["Setting", "Of", "Value", "Why"];
    Section::new(Topic::ImportAssumptions, sentences).with_table(&columns, assumed.chain(corrected))
}
