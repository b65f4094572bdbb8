//! The differences between versions of Windows Server, read from the tables that the simulation uses.
//! `docs/versions.md` is generated from them.
//!
//! The tables are destructured without `..`, so a new column does not compile until it is named here.

use lab_cluster::rules::MissedBeats;
use lab_cluster::{HostRules, Policy, Properties, Property, Rules, Setting, host_rules, rules};
use lab_kernel::SimDuration;
use lab_units::{Bytes, WindowsVersion};

use crate::text::count;

/// The value of one rule in one version.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fact {
    /// The heading that it belongs under.
    pub topic: &'static str,
    pub rule: &'static str,
    pub value: String,
    /// No source gives the value, or the sources disagree.
    pub is_assumed: bool,
}

const NODES: &str = "Nodes and heartbeats";
const QUORUM: &str = "Quorum";
const PLACEMENT: &str = "Placement and health";
const MIGRATION: &str = "Migration";
const STORAGE: &str = "Storage";
const UPDATES: &str = "Updates and upgrades";
const HOSTS: &str = "Hosts";
const NETWORKS: &str = "Networks";
const VMS: &str = "Virtual machines";
const SETTINGS: &str = "Properties and their defaults";
const TOPICS: [&str; 10] =
    [NODES, QUORUM, PLACEMENT, MIGRATION, STORAGE, NETWORKS, UPDATES, HOSTS, VMS, SETTINGS];

const NONE: &str = "–";

/// The rules in which two versions differ, each with its value in both.
#[must_use]
pub fn differences(here: WindowsVersion, there: WindowsVersion) -> Vec<(Fact, Fact)> {
    facts(here).into_iter().zip(facts(there)).filter(|(a, b)| a.value != b.value).collect()
}

/// The name of a version without "Windows Server", such as `2012 R2`.
#[must_use]
pub fn year(version: WindowsVersion) -> String {
    version.to_string().split_off("Windows Server ".len())
}

/// Every version has the same rules in the same order, so two lists can be zipped.
fn facts(version: WindowsVersion) -> Vec<Fact> {
    let all = [cluster_facts(version), host_facts(version), setting_facts(version)].concat();
    TOPICS.iter().flat_map(|topic| all.iter().filter(move |it| it.topic == *topic)).cloned().collect()
}

#[rustfmt::skip]
fn cluster_facts(version: WindowsVersion) -> Vec<Fact> {
    let Rules {
        version: _, max_nodes, heartbeat_delay, missed_beats, missed_beats_without_hyper_v, most_missed_beats, resiliency_period,
        hang_stops_windows, hang_limit, starts_without_directory, dynamic_quorum, dynamic_witness, tie_breaker,
        force_resiliency, tries_failed_share, user_manager, cloud_witness, arbitration_max, priorities, placed_by_memory, waits_for_its_node,
        affinity_rules, group_sets, fault_domains, vm_monitoring, protected_network, live_migration,
        simultaneous_migrations, queues_migrations, drain, drain_on_shutdown, csv, csv_needs_enabling,
        csv_spread, csv_state, csv_retry, aware_updating, level,
        // These are listed with the properties.
        restart_period: _, retry_period: _,
    } = *rules(version);
    vec![
        fact(NODES, "Maximum nodes in a cluster", format_number(max_nodes)),
        fact(NODES, "Time between heartbeats", format_time(heartbeat_delay)),
        fact(NODES, "Missed heartbeats until a route is down (same / other subnet)", format_heartbeats(missed_beats)),
        fact(NODES, "Missed heartbeats on nodes without Hyper-V", format_heartbeats(missed_beats_without_hyper_v)),
        fact(NODES, "Maximum heartbeat threshold", format_number(most_missed_beats)),
        fact(NODES, "How long an isolated node keeps its VMs", format_time(resiliency_period)),
        fact(NODES, "A hung cluster service crashes Windows", yes_no(hang_stops_windows)).assumed_if(version == WindowsVersion::Ws2012R2),
        fact(NODES, "How long the cluster service may hang", format_time(hang_limit)).assumed_if(lacks_listing(version)),
        fact(NODES, "The cluster starts without a domain controller", yes_no(starts_without_directory)),
        fact(NODES, "The cluster has the role User Manager Group", yes_no(user_manager)),
        fact(QUORUM, "Dynamic quorum: nodes that leave lose their vote", yes_no(dynamic_quorum)),
        fact(QUORUM, "Dynamic witness: it votes only to make the total odd", yes_no(dynamic_witness)),
        fact(QUORUM, "Tie-breaker for an even split", yes_no(tie_breaker)),
        fact(QUORUM, "A partition with forced quorum takes precedence", yes_no(force_resiliency)),
        fact(QUORUM, "A failed file share witness is retried when a node is lost", yes_no(tries_failed_share)),
        fact(QUORUM, "Cloud witness", yes_no(cloud_witness)),
        fact(QUORUM, "Maximum quorum arbitration time", format_time(arbitration_max)),
        fact(PLACEMENT, "Role priorities and pre-emption", yes_no(priorities)),
        fact(PLACEMENT, "Free memory decides where a VM goes", yes_no(placed_by_memory)),
        fact(PLACEMENT, "At a cluster start, a role waits for its node", yes_no(waits_for_its_node)),
        fact(PLACEMENT, "Affinity rules", yes_no(affinity_rules)),
        fact(PLACEMENT, "Start order by group sets", yes_no(group_sets)),
        fact(PLACEMENT, "Sites and fault domains", yes_no(fault_domains)),
        fact(PLACEMENT, "Monitoring of services inside a VM", yes_no(vm_monitoring)),
        fact(PLACEMENT, "A VM leaves a host that has lost its network", yes_no(protected_network)),
        fact(MIGRATION, "Live migration", yes_no(live_migration)),
        fact(MIGRATION, "Live migrations at once per host (MaximumParallelMigrations overrides it)", format_number(simultaneous_migrations)),
        fact(MIGRATION, "Further live migrations wait in a queue", yes_no(queues_migrations)).assumed_if(queues_migrations),
        fact(MIGRATION, "Draining a node", yes_no(drain)),
        fact(MIGRATION, "A node drains when it shuts down", yes_no(drain_on_shutdown)),
        fact(STORAGE, "Cluster Shared Volumes (CSV)", yes_no(csv)),
        fact(STORAGE, "CSV must be enabled first", yes_no(csv_needs_enabling)),
        fact(STORAGE, "CSV ownership is spread over the nodes", yes_no(csv_spread)),
        fact(STORAGE, "Each node reports how it reaches a CSV", yes_no(csv_state)),
        fact(STORAGE, "Delay before a failed CSV is retried", if csv { format_time(csv_retry) } else { NONE.to_owned() })
            .assumed_if((WindowsVersion::Ws2016..=WindowsVersion::Ws2022).contains(&version)),
        fact(UPDATES, "Cluster-Aware Updating", yes_no(aware_updating)),
        fact(UPDATES, "Cluster functional level", format_number(level)).assumed_if(version >= WindowsVersion::Ws2019),
    ]
}

#[rustfmt::skip]
fn host_facts(version: WindowsVersion) -> Vec<Fact> {
    let HostRules {
        version: _, build, only_64_bit, processors, memory, standard_clusters, hyper_v_server_clusters,
        teams_by_port, lbfo, dynamic_teaming, switch_on_lbfo, may_force_switch_on_lbfo, manages_bandwidth, smb_limits,
        limits_smb_migrations, several_adapters_per_subnet,
        workgroup_clusters, embedded_teaming, takes_next_version, vm_versions, compares_steppings, compresses_migrations,
        migrates_in_workgroup, takes_partly_shared_disks, smb_and_storage_migration, redirects_blocks, refs,
        refs_in_clusters, storage_resiliency, virtual_disk, vhdx, shared_vhdx, vhd_sets,
        filter_swallows_heartbeats, clusters_running_vms, refresh_adds_disks, generation_2, proposes_generation_2,
        dynamic_memory, vm_memory, vm_processors, resizes_running_memory, checks_free_space, csv_timeout,
        credential_guard, generation_2_memory,
    } = *host_rules(version);
    vec![
        fact(HOSTS, "Build number", build.to_string()),
        fact(HOSTS, "Needs a 64-bit processor", yes_no(only_64_bit)),
        fact(HOSTS, "Maximum logical processors in a host", format_number(processors)).assumed_if(version == WindowsVersion::Ws2008),
        fact(HOSTS, "Maximum memory in a host", format_size(memory)).assumed_if(version == WindowsVersion::Ws2008),
        fact(HOSTS, "Clustering in the Standard edition", yes_no(standard_clusters)),
        fact(HOSTS, "Clustering in the free Hyper-V Server", yes_no(hyper_v_server_clusters)),
        fact(HOSTS, "Clusters without a domain", yes_no(workgroup_clusters)),
        fact(NETWORKS, "A cluster uses several adapters of a node in one subnet", yes_no(several_adapters_per_subnet)),
        fact(NETWORKS, "Switch Embedded Teaming", yes_no(embedded_teaming)),
        fact(NETWORKS, "An embedded team balances by Hyper-V port by default", if embedded_teaming { yes_no(teams_by_port) } else { NONE.into() }).assumed_if(teams_by_port),
        fact(NETWORKS, "NIC Teaming (LBFO)", yes_no(lbfo)),
        fact(NETWORKS, "Dynamic load balancing in a team", yes_no(dynamic_teaming)),
        fact(NETWORKS, "A virtual switch on an LBFO team", if may_force_switch_on_lbfo { "with -AllowNetLbfoTeams".into() } else { yes_no(switch_on_lbfo) }),
        fact(NETWORKS, "Minimum and maximum bandwidth of virtual adapters", yes_no(manages_bandwidth)),
        fact(NETWORKS, "SMB bandwidth limits", yes_no(smb_limits)),
        fact(NETWORKS, "The cluster limits live migration over SMB", yes_no(limits_smb_migrations)),
        fact(UPDATES, "Rolling upgrade to the next version", yes_no(takes_next_version)).assumed_if(version == WindowsVersion::Ws2025),
        fact(UPDATES, "VM configuration versions", format_range(vm_versions)),
        fact(MIGRATION, "Processors must have the same stepping", yes_no(compares_steppings)),
        fact(MIGRATION, "Live migration compresses memory", yes_no(compresses_migrations)),
        fact(MIGRATION, "Live migration without a domain", yes_no(migrates_in_workgroup)),
        fact(MIGRATION, "Credential Guard rules out CredSSP", yes_no(credential_guard)),
        fact(STORAGE, "Cluster disks that only some nodes see", yes_no(takes_partly_shared_disks)),
        fact(STORAGE, "VMs on SMB, virtual Fibre Channel, storage migration", yes_no(smb_and_storage_migration)),
        fact(STORAGE, "Block-level redirection for CSV", yes_no(redirects_blocks)),
        fact(STORAGE, "ReFS", yes_no(refs)),
        fact(STORAGE, "ReFS on a CSV or a disk witness", yes_no(refs_in_clusters)),
        fact(STORAGE, "A VM that loses its disks pauses instead of crashing", yes_no(storage_resiliency)),
        fact(STORAGE, "How long a guest's I/O waits for a blocked CSV", if rules(version).csv { format_time(csv_timeout) } else { NONE.to_owned() }).assumed_if(rules(version).csv && version != WindowsVersion::Ws2019),
        fact(STORAGE, "VMs with growing disks are paused below 200 MB of free space", yes_no(checks_free_space)),
        fact(VMS, "Maximum memory in a VM (generation 1)", format_size(vm_memory)).assumed_if(version == WindowsVersion::Ws2008),
        fact(VMS, "Maximum memory in a VM (generation 2; the lab allows at most 12 TB)", if generation_2 { format_size(generation_2_memory) } else { yes_no(false) }),
        fact(VMS, "Maximum virtual processors in a VM (generation 1: at most 64)", format_number(vm_processors)).assumed_if(version == WindowsVersion::Ws2008),
        fact(VMS, "Static memory can be resized while the VM runs", yes_no(resizes_running_memory)),
        fact(VMS, "Largest virtual disk", format_size(virtual_disk)),
        fact(VMS, "VHDX files", yes_no(vhdx)),
        fact(VMS, "Shared VHDX for guest clusters", yes_no(shared_vhdx)),
        fact(VMS, "VHD Sets for guest clusters", yes_no(vhd_sets)),
        fact(VMS, "The host's performance filter drops heartbeats of guest clusters", yes_no(filter_swallows_heartbeats)),
        fact(VMS, "A running VM can be made highly available", yes_no(clusters_running_vms)),
        fact(VMS, "Refreshing a VM adds its pass-through disks to the cluster", yes_no(refresh_adds_disks)),
        fact(VMS, "Generation 2 VMs", yes_no(generation_2)),
        fact(VMS, "The wizard proposes generation 2", yes_no(proposes_generation_2)),
        fact(VMS, "Dynamic memory", yes_no(dynamic_memory)),
    ]
}

fn setting_facts(version: WindowsVersion) -> Vec<Fact> {
    let defaults = Properties::of(version);
    let of_cluster = Property::ALL.map(|it| (it.name(), it.since(), defaults.get(it)));
    let of_role = Setting::ALL.map(|it| (it.name(), it.since(), Policy::of(version).get(it)));
    let row = |(name, since, default): (_, WindowsVersion, u32)| {
        let is_assumed = match name {
            // The setting's sources describe only the version that brought it (facts: roles §4).
            "MoveTypeThreshold" => version > since,
            "RestartPeriod" | "RetryPeriodOnFailure" => lacks_listing(version),
            _ => false,
        };
        fact(SETTINGS, name, if version >= since { default.to_string() } else { NONE.to_owned() })
            .assumed_if(is_assumed)
    };
    of_cluster.into_iter().chain(of_role).map(row).collect()
}

/// Some defaults differ between the listings of real clusters of 2012 R2 and 2022. When they changed is not known.
fn lacks_listing(version: WindowsVersion) -> bool {
    version > WindowsVersion::Ws2012R2 && version != WindowsVersion::Ws2022
}

fn fact(topic: &'static str, rule: &'static str, value: String) -> Fact {
    Fact { topic, rule, value, is_assumed: false }
}

impl Fact {
    fn assumed_if(self, is_assumed: bool) -> Self {
        Self { is_assumed, ..self }
    }
}

fn yes_no(value: bool) -> String {
    if value { "yes" } else { "no" }.to_owned()
}

fn format_number(value: u32) -> String {
    if value == 0 { NONE.to_owned() } else { count(value.into()) }
}

fn format_time(span: SimDuration) -> String {
    match span.as_millis() / 1_000 {
        0 => NONE.to_owned(),
        seconds if seconds > 60 && seconds % 60 == 0 => format!("{} min", seconds / 60),
        seconds => format!("{seconds} s"),
    }
}

fn format_size(bytes: Bytes) -> String {
    match bytes.0 >> 30 {
        gb if gb % 1_024 == 0 => format!("{} TB", count(gb / 1_024)),
        gb => format!("{} GB", count(gb)),
    }
}

fn format_heartbeats(MissedBeats { same_subnet, cross_subnet }: MissedBeats) -> String {
    format!("{same_subnet} / {cross_subnet}")
}

fn format_range((oldest, newest): (u32, u32)) -> String {
    if oldest == newest { format_number(newest) } else { format!("{oldest}–{newest}") }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The table row of one rule, or `None` if all versions agree.
    fn row(cells: &[&Fact]) -> Option<String> {
        let is_new = |at: usize| at > 0 && cells[at].value != cells[at - 1].value;
        let cell = |at: usize| {
            let text = format!("{}{}", cells[at].value, if cells[at].is_assumed { r"\*" } else { "" });
            if is_new(at) { format!(" **{text}** |") } else { format!(" {text} |") }
        };
        let values: String = (0..cells.len()).map(cell).collect();
        (0..cells.len()).any(is_new).then(|| format!("| {} |{values}\n", cells[0].rule))
    }

    fn table(topic: &str) -> String {
        let all = WindowsVersion::ALL.map(facts);
        let (head, line) = (WindowsVersion::ALL.map(year).join(" | "), ":-:|".repeat(all.len()));
        let of_topic = (0..all[0].len()).filter(|at| all[0][*at].topic == topic);
        let rows: String = of_topic.filter_map(|at| row(&all.each_ref().map(|facts| &facts[at]))).collect();
        format!("\n## {topic}\n\n| Rule | {head} |\n|---|{line}\n{rows}")
    }

    #[test]
    fn versions_page_matches_the_tables() {
        let page = expect_test::expect_file!["../../../docs/versions.md"];
        let text = page.data();
        let (introduction, _) = text.split_once("\n## ").expect("the tables follow an introduction");
        page.assert_eq(&format!("{introduction}{}", TOPICS.map(table).concat()));
    }

    #[test]
    fn version_comparison_lists_only_differences() {
        assert_eq!(differences(WindowsVersion::Ws2022, WindowsVersion::Ws2022), []);
        let all = differences(WindowsVersion::Ws2022, WindowsVersion::Ws2019);
        let (here, there) = all.iter().find(|(it, _)| it.rule == "Affinity rules").expect("they are new");
        assert_eq!((here.value.as_str(), there.value.as_str()), ("yes", "no"));
    }
}
