//! Every row of a workbook is in the plan or in its head, and no answer rests on a size that the files lack.

use std::io::{Cursor, Write};

use lab_import::{Findings, Reader};
use lab_planner::{InitialCopy, Omitted, Planning, Progress, Report, Source, Tone};
use lab_rehearsal::plan::Plan;
use lab_units::Bytes;

use crate::rvtools::{read_workbook, workbook};
use crate::support::{assert_has, read};

const VM_HEADINGS: &str = "VM,Powerstate,Template,CPUs,Memory,In Use MiB,Cluster,Host";
const HOST_HEADINGS: &str = "Host,Cluster,# Cores,# Memory";
const TWO_HOSTS: &str = "Host,Cluster,# Cores,# Memory\nesx1,P,32,262144\nesx2,P,32,262144";

fn source_of(findings: &Findings) -> Source {
    let plan = Plan::of(findings);
    let lab = plan.begin().finish().expect("the lab can be built");
    lab_rehearsal::planner_source(&lab, findings, &plan, &[]).expect("the files describe hosts")
}

fn source(vms: &str, hosts: &str) -> Source {
    source_of(&read_workbook(workbook(&[("vInfo", vms), ("vHost", hosts)])))
}

fn plan(source: &Source, options: &str) -> Report {
    Planning::new(source, &options.parse().expect("the options are valid"))
        .finish()
        .expect("it can be planned")
}

/// One running VM for each size in GB, on `esx1` and `esx2` in turn, each with 2,000 GB of disks.
fn vms(sizes: &[u64]) -> String {
    let row = |(index, size): (usize, &u64)| {
        format!("\nvm{index},poweredOn,False,4,{},2048000,P,esx{}", size * 1_024, index % 2 + 1)
    };
    VM_HEADINGS.to_owned() + &sizes.iter().enumerate().map(row).collect::<String>()
}

fn hosts_needed(report: &Report) -> Vec<Option<u32>> {
    report.figures.sizes.iter().map(|size| size.hosts).collect()
}

#[test]
fn a_cluster_that_is_planned_from_vmware_gets_a_witness() {
    let report = plan(&source(&vms(&[16, 16]), TWO_HOSTS), "");
    assert_eq!(
        (report.figures.survives_host_loss, hosts_needed(&report)),
        (Some(true), vec![Some(2), Some(4)])
    );
    assert_has(&report.text(), "a file share witness");
}

#[test]
fn no_answer_is_given_until_the_memory_of_the_hosts_is() {
    let source = source(&vms(&[200, 200, 200]), "");
    let unknown = plan(&source, "");
    assert!(
        unknown.answers[..2].iter().all(|it| (it.value.as_str(), it.tone) == ("Not known", Tone::Pending))
    );
    assert_eq!(
        (unknown.figures.survives_host_loss, unknown.figures.fits, hosts_needed(&unknown)),
        (None, None, vec![])
    );
    assert_has(&unknown.text(), "--memory");
    assert!(!unknown.text().contains("1,024 GB"), "{}", unknown.text());
    // A host holds one VM, so three need four hosts.
    let given = plan(&source, "hosts=3&memory=256GB");
    assert_eq!((given.figures.survives_host_loss, given.figures.sizes[0].hosts), (Some(false), Some(4)));
}

#[test]
fn a_list_of_vms_without_hosts_is_planned_on_the_hosts_of_the_options() {
    let source = source("VM,Powerstate,Memory\na,poweredOn,102400\nb,poweredOn,102400", "");
    assert_eq!(plan(&source, "").missing[0].field.key, "memory");
    assert_eq!(hosts_needed(&plan(&source, "memory=128GB")), [Some(3), Some(4)]);
}

#[test]
fn no_answer_is_given_until_the_memory_of_the_vms_is() {
    let source =
        source("VM,Powerstate,Template,Host\na,poweredOn,False,esx1\nb,poweredOn,False,esx2", TWO_HOSTS);
    let unknown = plan(&source, "");
    assert_eq!((unknown.figures.totals.vm_memory, unknown.missing[0].field.key), (None, "vm-memory"));
    assert_eq!(unknown.figures.survives_host_loss, None);
    assert_eq!(plan(&source, "vm-memory=200GB").figures.survives_host_loss, Some(false));
    assert_eq!(plan(&source, "vm-memory=100GB").figures.survives_host_loss, Some(true));
}

#[test]
fn the_initial_copy_sends_the_disks_of_the_workbook_or_is_not_timed() {
    let copy = |source: &Source| plan(source, "replication=hyperv").figures.site_loss.unwrap().initial_copy;
    // 75 % of 4,000 GB at 95 % of 100 Mbps take 75.4 hours.
    let InitialCopy::Takes(time) = copy(&source(&vms(&[16, 16]), TWO_HOSTS)) else { panic!("it is timed") };
    assert_eq!(time.as_millis() / 3_600_000, 75);
    assert_eq!(copy(&source(&vms(&[16, 16]).replace("In Use", "Other"), TWO_HOSTS)), InitialCopy::Unknown);
}

#[test]
fn the_option_for_a_missing_disk_size_leaves_the_known_ones() {
    let source = source(&vms(&[16, 16]).replacen("2048000", "", 1), TWO_HOSTS);
    assert_eq!(
        plan(&source, "replication=hyperv&disk-size=100GB").figures.totals.disks,
        Some(Bytes::gib(2_100))
    );
}

#[test]
fn a_vm_with_more_processors_than_any_host_does_not_fit() {
    let source = source(&vms(&[16, 16]).replacen("False,4", "False,96", 1), TWO_HOSTS);
    assert_eq!(plan(&source, "").figures.fits, Some(false));
}

#[test]
fn another_export_with_the_name_of_a_tab_is_read() {
    assert_eq!(read(&[("vCluster.csv", "Name,State,NodeWeight\nA,Up,1")]).inventory.rows.len(), 1);
}

#[test]
fn vms_that_overcommit_their_hosts_do_not_fit() {
    assert_eq!(plan(&source(&vms(&[150; 4]), TWO_HOSTS), "").answers[0].value, "The VMs do not fit");
    // Here one host is overcommitted, and the other has room.
    let moved = plan(&source(&vms(&[150, 8, 150]), TWO_HOSTS), "");
    assert_eq!((moved.figures.fits, moved.figures.vms_off_after_host_loss), (Some(true), Some(1)));
}

#[test]
fn priorities_rules_and_hyper_threading_are_read() {
    let vms = "VM,Powerstate,Template,CPUs,Memory,HA Restart Priority,Cluster rule(s),Cluster rule name(s),Host\n\
        dc1,poweredOn,False,24,8192,highest,Anti Affinity,apart,esx1\n\
        dc2,poweredOn,False,2,8192,clusterRestartPriority,Anti Affinity,apart,esx2\n\
        test,poweredOn,False,2,8192,disabled,,,esx2";
    let hosts = "Host,HT Active,# Cores,# Memory\nesx1,True,16,261760\nesx2,True,16,261760";
    let findings = read_workbook(workbook(&[("vInfo", vms), ("vHost", hosts)]));
    let design = Plan::of(&findings).design().unwrap();
    assert_eq!(Vec::from_iter(design.vms.iter().map(|vm| vm.priority)), [Some(3_000), None, Some(0)]);
    assert_eq!(design.vms[1].rules, [("apart".into(), lab_cluster::RuleType::DifferentNode)]);
    assert_eq!(design.nodes[0].memory, Bytes::mib(261_760));
    assert_has(&plan(&source_of(&findings), "cores=16").text(), "28 virtual processors on 32 cores");
}

#[test]
fn database_headings_an_archive_and_a_folder_of_tabs_give_the_same_cluster() {
    let usual = vms(&[16, 8]);
    let design = |findings: &Findings| {
        assert!(
            findings.files.iter().all(|file| file.problem.is_none()) && findings.inventory.unread.is_empty()
        );
        Plan::of(findings).design()
    };
    let expected = design(&read_workbook(workbook(&[("vInfo", &usual), ("vHost", TWO_HOSTS)])));
    let of_database = [
        usual.replace(VM_HEADINGS, "vInfoVMName,vInfoPowerstate,vInfoTemplate,vInfoCPUs,vInfoMemory,vInfoInUse,vInfoCluster,vInfoHost"),
        TWO_HOSTS.replace(HOST_HEADINGS, "vHostName,vHostCluster,vHostNumCpuCores,vHostMemorySize"),
    ];
    let mut book = workbook(&[("vInfo", &of_database[0]), ("vHost", &of_database[1])]);
    let mut archive = zip::ZipWriter::new(Cursor::new(Vec::new()));
    archive.start_file("export.xlsx", zip::write::SimpleFileOptions::default()).unwrap();
    archive.write_all(&book.save_to_buffer().unwrap()).unwrap();
    let mut reader = Reader::default();
    reader.open("export.zip");
    reader.feed(&archive.finish().unwrap().into_inner());
    assert_eq!(design(&reader.finish()), expected);
    let folder = [
        ("RVTools_tabvInfo.csv", usual.as_str()),
        ("RVTools_tabvHost.csv", TWO_HOSTS),
        ("RVTools_tabvDisk.csv", "VM,Powerstate,Template,Disk,Host\nvm0,poweredOn,False,Hard disk 1,esx2"),
        ("RVTools_tabvLicense.csv", "Name,Key\nvSphere,0"),
    ];
    assert_eq!(design(&read(&folder)), expected);
}

#[test]
fn neutral_names_cover_datastores_rules_templates_and_unread_lines() {
    let vms = "VM,Powerstate,Template,Memory,Cluster rule(s),Cluster rule name(s),Path,Host\n\
        payroll,poweredOn,False,8192,Quokka,wombat,[zebra01] payroll/payroll.vmx,esx1\n\
        ledger,poweredOff,False,8192,Affinity,wombat,[zebra01] ledger/ledger.vmx,esx2\n\
        goldfinch,poweredOff,True,8192,,,,esx2\n\
        Exported by Marmot";
    let source = source(vms, TWO_HOSTS);
    let text = plan(&source, "").with_neutral_names(&source).text().to_lowercase();
    for name in ["payroll", "ledger", "zebra", "wombat", "quokka", "goldfinch", "marmot", "esx"] {
        assert!(!text.contains(name), "{name} is in {text}");
    }
}

/// The hosts, their memory, the VMs, their memory and their disks. Sizes are in MB.
type Sums = [u64; 5];

/// The tabs of a workbook with namesakes, long names, odd sizes, custom attributes and too many hosts.
fn draw_workbook(seed: u64) -> ([String; 2], Sums) {
    let mut state = seed;
    let mut below = |bound: u64| {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (state >> 33) % bound
    };
    let (mut sums, has_ids) = (Sums::default(), below(2) == 0);
    let attribute = ["Name", "Owner", "VM", "Type", "Size"][below(5) as usize];
    let (mut hosts, mut names) = (format!("{HOST_HEADINGS},{attribute}"), Vec::new());
    for number in 0..if seed.is_multiple_of(50) { 66 } else { 2 + below(5) } {
        let name = match below(10) {
            0 if number > 1 => format!("{}{number}", "h".repeat(70)),
            1 => format!("10.0.0.{number}"),
            _ => format!("esx{}.{}.example", number / 2, ["north", "south"][number as usize % 2]),
        };
        let memory = 3_000_000 + below(100_000);
        hosts += &format!("\n{name},P,32,{memory},Ops");
        (sums[0], sums[1]) = (sums[0] + 1, sums[1] + memory);
        names.push(name);
    }
    let mut vms = format!("{VM_HEADINGS},{},Owner", if has_ids { "VM ID" } else { "Notes" });
    for number in 0..1 + below(12) {
        let name = match below(6) {
            0 | 1 => "sql".to_owned(),
            2 => "v".repeat(70) + &below(2).to_string(),
            3 => format!("tab\t{number}"),
            _ => format!("vm{number}"),
        };
        let memory = match below(20) {
            0 => 1_536 * 1_024,
            1 => 13 << 20,
            _ => 512 + below(30_000),
        };
        let (disk, host) = (below(3_000_000), &names[below(names.len() as u64) as usize]);
        let (state, is_template) =
            (["poweredOn", "poweredOn", "poweredOff"][below(3) as usize], below(10) == 0);
        let is_template = is_template && number > 0;
        vms += &format!(
            "\n{name},{state},{},2,{memory},{disk},P,{host},vm-{number},Ops",
            ["False", "True"][usize::from(is_template)]
        );
        sums[2] += 1;
        if !is_template {
            (sums[3], sums[4]) = (sums[3] + memory, sums[4] + disk);
        }
    }
    ([vms, hosts], sums)
}

#[test]
fn the_plan_and_its_head_add_up_to_the_workbook() {
    for seed in lab_effort::sample(1..=300, 11) {
        let ([vms, hosts], expected) = draw_workbook(seed);
        let mut planning = Planning::new(&source(&vms, &hosts), &lab_planner::Options::default());
        while planning.advance().expect("it can be planned") == Progress::Working {}
        let report = planning.report().expect("the first answers are known");
        let (totals, megabytes) =
            (report.figures.totals, |size: Option<Bytes>| size.expect("it is known").0 >> 20);
        let mut sums = [
            totals.hosts as u64,
            megabytes(totals.host_memory),
            totals.vms as u64,
            megabytes(totals.vm_memory),
            megabytes(totals.disks),
        ];
        for omission in &report.omitted {
            let first =
                if matches!(omission.what, Omitted::ExcessHosts | Omitted::UnnamableHosts) { 0 } else { 2 };
            sums[first] += omission.names.len() as u64;
            sums[first + 1] += omission.memory.0 >> 20;
            sums[4] += omission.disks.0 >> 20;
        }
        assert_eq!(sums, expected, "seed {seed}:\n{vms}\n{hosts}\n{}", report.text());
    }
}
