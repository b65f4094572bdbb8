//! `wolfpack plan`, and the same page from `wolfpack import --report`.

use std::fs;

use serde_json::{Value, json};

use crate::program::{script, wolfpack};
use crate::text;

#[track_caller]
fn plan_json(words: &[&str]) -> Value {
    let output = wolfpack(&[&["plan", "--json"], words].concat());
    assert_eq!(output.status.code(), Some(0), "{}", text(&output.stderr));
    serde_json::from_slice(&output.stdout).expect("it is JSON")
}

/// The hosts and the VMs of two clusters.
fn export(prefix: &str) -> [String; 2] {
    let hosts = "Host,Cluster,# Cores,# Memory\n<i>h1,Rhine,8,65536\nh2,Rhine,8,65536\nh3,Blue,8,65536\n";
    let vms = "VM,Powerstate,Memory,Host,Cluster\n<b>shop,poweredOn,8192,<i>h1,Rhine\nmail,poweredOn,4096,h3,Blue\n";
    [script(&format!("{prefix}-vHost.csv"), hosts), script(&format!("{prefix}-vInfo.csv"), vms)]
}

#[test]
fn a_described_cluster_gets_its_answers_as_json() {
    let plan = plan_json(&[
        "--hosts",
        "4",
        "--memory",
        "64GB",
        "--link",
        "1Gbps",
        "--transport",
        "tcp",
        "--vms",
        "20x8GB",
    ]);
    let keys = ["HostsNeeded", "SurvivesHostLoss", "VMsDownIfHostLostWhilePatching"];
    assert_eq!(keys.map(|key| &plan[key]), [&json!(4), &json!(true), &json!(6)]);
    let drains = plan["Drains"].as_array().unwrap();
    assert_eq!((drains.len(), &drains[0]["Host"], &drains[0]["Completed"]), (4, &json!("HV1"), &json!(true)));
    // 40 GB take 344 s at 1 Gbps.
    assert!(drains[0]["Seconds"].as_u64() > Some(344) && plan["PatchSeconds"].as_u64() > Some(8 * 344));
}

#[test]
fn a_second_site_adds_its_loss_to_the_json() {
    let cluster = ["--hosts", "2", "--vms", "2x8GB"];
    assert_eq!(plan_json(&cluster)["SiteLoss"], Value::Null);
    let plan =
        plan_json(&[&cluster[..], &["--replication", "synchronous", "--site-latency", "2ms"]].concat());
    let keys = ["LostDataBytes", "WriteLatencySeconds", "AutomaticFailover", "VMsDown"];
    assert_eq!(keys.map(|key| &plan["SiteLoss"][key]), [&json!(0), &json!(0.0022), &json!(true), &json!([])]);
}

#[test]
fn vms_that_do_not_fit_are_an_answer_and_no_error() {
    let plan = plan_json(&["--hosts", "2", "--memory", "64GB", "--vms", "20x8GB"]);
    let keys = ["VMsFit", "SurvivesHostLoss", "HostsNeeded", "PatchSeconds"];
    assert_eq!(keys.map(|key| &plan[key]), [&json!(false), &json!(false), &json!(4), &Value::Null]);
}

#[test]
fn plan_options_change_the_lab_that_a_script_builds() {
    let file = script("plan-lab.ps1", "Use-LabPreset datacenter -Nodes 3 -VMs 6");
    assert_eq!(plan_json(&[&file])["Drains"][2]["Host"], "N3");
    assert_eq!(plan_json(&[&file, "--hosts", "2", "--memory", "16GB"])["SurvivesHostLoss"], false);
}

#[test]
fn an_export_with_several_clusters_needs_a_choice() {
    let [hosts, vms] = export("plan-choice");
    let output = wolfpack(&["plan", &hosts, &vms]);
    assert!(output.status.code() == Some(1) && text(&output.stderr).contains("Rhine (hosts: 2, VMs: 1)"));
    assert_eq!(plan_json(&[&hosts, &vms, "--cluster", "rhine"])["Drains"].as_array().unwrap().len(), 2);
    assert_eq!(wolfpack(&["plan", &hosts, &vms, "--cluster", "Green"]).status.code(), Some(1));
}

#[test]
fn plan_and_import_write_the_same_page_with_escaped_names() {
    let [hosts, vms] = export("plan-page");
    let page = |command: &[&str]| {
        let out = script("plan-page.html", "");
        wolfpack(&[command, &[&hosts, &vms, "--cluster", "Rhine", "--out", &out]].concat());
        fs::read_to_string(out).unwrap()
    };
    let html = page(&["plan"]);
    assert_eq!(html, page(&["import", "--report"]));
    assert!(
        html.matches("<svg").count() == 2 && html.contains("&lt;b&gt;shop") && html.contains("&lt;i&gt;h1")
    );
    assert!(["<b>", "<i>", "<script", "src=", "href="].iter().all(|it| !html.contains(it)));
    let neutral = page(&["plan", "--neutral-names"]);
    assert!(html.contains("Plan for Rhine") && !neutral.contains("Rhine") && !neutral.contains("shop"));
}

#[test]
fn a_wrong_description_gets_one_line_and_status_2() {
    for words in [&["plan"][..], &["plan", "--vms", "40x8"], &["plan", "--vms", "1x1GB", "--hosts", "65"]] {
        let output = wolfpack(words);
        assert_eq!((output.status.code(), text(&output.stderr).lines().count()), (Some(2), 1), "{words:?}");
    }
}

#[test]
fn a_wrong_value_for_a_second_site_is_refused_by_name() {
    for (options, message) in [
        ("--replication none --site-link 1Gbps", "--site-link has no effect with --replication none"),
        ("--replication synchronous --interval 30s", "--interval has no effect"),
        ("--write-rate -1MB/s", "and not '-1MB/s'"),
    ] {
        let words: Vec<&str> = "plan --vms 1x1GB".split(' ').chain(options.split(' ')).collect();
        let output = wolfpack(&words);
        assert_eq!(output.status.code(), Some(2), "{options}");
        assert!(text(&output.stderr).contains(message), "{}", text(&output.stderr));
    }
}

#[cfg(unix)]
#[test]
fn a_long_plan_shows_progress_and_ends_on_ctrl_c_without_touching_the_file() {
    use std::io::{BufRead, BufReader};
    use std::process::{Command, Stdio};

    let out = script("plan-stopped.html", "the earlier plan");
    let mut child = Command::new(env!("CARGO_BIN_EXE_wolfpack"))
        .args([
            "plan",
            "--hosts",
            "64",
            "--memory",
            "2TB",
            "--link",
            "1Gbps",
            "--vms",
            "8000x12GB",
            "--out",
            &out,
        ])
        .stderr(Stdio::piped())
        .spawn()
        .expect("the program was just built");
    let mut lines = BufReader::new(child.stderr.take().unwrap()).lines();
    assert!(lines.next().unwrap().unwrap().contains("% done"));
    Command::new("kill").args(["-INT", &child.id().to_string()]).status().unwrap();
    assert_eq!(child.wait().unwrap().code(), Some(130));
    assert_eq!(fs::read_to_string(out).unwrap(), "the earlier plan");
}

#[track_caller]
fn printed(words: &[&str]) -> String {
    let output = wolfpack(words);
    assert_eq!(output.status.code(), Some(0), "{}", text(&output.stderr));
    text(&output.stdout).trim().to_owned()
}

const COUNTS: &str = "@(Get-ClusterNode).Count, ((Get-LabHost)[0].Memory / 1GB) -join ' '";

#[test]
fn a_script_starts_in_a_described_cluster() {
    let words = ["-c", COUNTS, "--hosts", "3", "--memory", "96GB", "--vms", "6x8GB", "--on", "HV2"];
    assert_eq!(printed(&words), "3 96");
}

#[test]
fn a_script_starts_in_an_imported_cluster_that_options_can_change() {
    let [hosts, vms] = export("run");
    let words = ["-c", COUNTS, "--import", &hosts, "--import", &vms, "--cluster", "Rhine"];
    assert_eq!(printed(&words), "2 64");
    assert_eq!(printed(&[&words[..], &["--hosts", "3", "--memory", "128GB"]].concat()), "3 128");
}

#[test]
fn explore_needs_no_script_in_a_described_cluster() {
    let found = printed(&["explore", "--hosts", "2", "--vms", "1x8GB", "--json"]);
    assert!(found.contains("ArrayDown"), "{found}");
}

#[test]
fn a_script_still_receives_parameters_that_are_named_like_cluster_options() {
    let file = script("own-memory.ps1", "param($memory) $memory");
    assert_eq!(printed(&["run", &file, "-memory", "7"]), "7");
}

#[test]
fn out_never_overwrites_an_imported_file() {
    let [hosts, _] = export("kept");
    let before = fs::read(&hosts).unwrap();
    assert_ne!(wolfpack(&["-c", "1", "--import", &hosts, "--out", &hosts]).status.code(), Some(0));
    assert_eq!(fs::read(&hosts).unwrap(), before);
}

#[test]
fn the_error_names_an_option_that_conflicts_with_a_described_or_imported_cluster() {
    for (words, named) in
        [(["--hosts", "2", "--seed", "4"], "--seed"), (["--import", "x", "--preset", "s2d"], "--preset")]
    {
        let output = wolfpack(&[&["-c", "1"], &words[..]].concat());
        assert_eq!(output.status.code(), Some(2));
        assert!(text(&output.stderr).contains(named), "{}", text(&output.stderr));
    }
}
