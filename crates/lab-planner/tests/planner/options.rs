//! The description of a cluster: its text form and its limits.

use lab_planner::{FIELDS, Options, Source};

use crate::try_plan;

#[test]
fn every_field_survives_the_address() {
    let mut options = Options::default();
    for field in &FIELDS {
        options.set(field.key, field.example).unwrap();
        assert_eq!(options.get(field.key).as_deref(), Some(field.example));
    }
    assert_eq!(options.to_string().parse(), Ok(options));
}

#[test]
fn values_are_read_as_people_type_them() {
    for (key, typed, read) in [
        ("memory", " 1.5 tb ", "1536GB"),
        ("link", "2.5 Gbit/s", "2.5Gbps"),
        ("patch-time", "20 min", "20m"),
        ("save-rate", "4 Gbps", "500MB/s"),
        ("stream-rate", "1.2GB/s", "1200MB/s"),
        ("storage", "iSCSI", "iscsi"),
        ("replication", "HyperV", "hyperv"),
        ("interval", "300s", "5m"),
        ("site-latency", "500 us", "0.5ms"),
        ("site-latency", "0 ms", "0ms"),
        ("write-rate", "12 Mbps", "1.5MB/s"),
        ("vms", "4X128gb:8CPU:High 40×8GB:medium", "4x128GB:high:8cpu,40x8GB"),
    ] {
        let mut options = Options::default();
        options.set(key, typed).unwrap();
        assert_eq!(options.get(key).as_deref(), Some(read));
    }
}

#[test]
fn a_wrong_value_is_refused_and_changes_nothing() {
    let too_many_kinds = vec!["1x1GB"; 21].join(",");
    for (key, text) in [
        ("hosts", "0"),
        ("hosts", "65"),
        ("memory", "384"),
        ("memory", "99999999999TB"),
        ("link", "10GB"),
        ("witness", "diskonly"),
        ("era", "2008"),
        ("vms", "8001x1GB"),
        ("vms", "4294967295x1GB,4294967295x1GB"),
        ("vms", "0x8GB"),
        ("vms", "4x8"),
        ("vms", "4x8GB:urgent"),
        ("vms", ","),
        ("vms", &too_many_kinds),
        ("boot-time", "13h"),
        ("save-rate", "500"),
        ("measured", "64GB"),
        ("interval", "60s"),
        ("site-hosts", "64"),
        ("site-link", "100"),
        ("site-latency", "5"),
        ("write-rate", "500"),
        ("repairs", "hosts,everything"),
        ("colour", "red"),
    ] {
        let mut options = Options::example();
        let error = options.set(key, text).unwrap_err();
        assert!(error.ends_with('.') && !error.contains('\n'), "{error}");
        assert_eq!(options, Options::example(), "{key}={text}");
    }
}

#[test]
fn parts_that_do_not_go_together_are_refused() {
    for (description, words) in [
        ("storage=s2d&witness=disk", "A disk witness needs"),
        ("storage=s2d&hosts=17", "2 to 16 hosts"),
        ("storage=s2d&era=2012R2", "2016 or later"),
        ("witness=cloud&era=2012R2", "2016"),
        ("hosts=17&era=2008R2", "16"),
    ] {
        let error = try_plan(&Source::described(), &format!("vms=2x4GB&{description}")).unwrap_err();
        assert!(error.contains(words), "{description}: {error}");
    }
}

#[test]
fn choosing_storage_without_disks_replaces_the_disk_witness() {
    let mut options: Options = "hosts=2&witness=disk&vms=2x4GB".parse().unwrap();
    options.set("storage", "s2d").unwrap();
    let report = try_plan(&Source::described(), &options.to_string()).unwrap();
    assert_eq!(report.cluster.get("witness").as_deref(), Some("share"));
}
