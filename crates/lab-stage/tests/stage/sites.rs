//! Labs with sites: what the picture says about rooms, the link and the copies, and that it fits.

use std::collections::BTreeSet;

use lab_kernel::Rng;
use lab_session::Session;
use lab_stage::build::{Focus, scene};
use lab_stage::drawing::{Drawing, Rect, Shape};
use lab_stage::layout::draw;
use lab_stage::scene::sites::{DiskCopy, STRIP, Writes};
use lab_stage::scene::{Layer, Scene};
use lab_view::object::ObjectRef;
use lab_world::sites::{Member, Order, SiteId};

use crate::consistency::{check_marks, check_references};
use crate::layout::{
    FRAMES, LAPTOP, collision, cut_labels, find_omission, find_unmarked_problem, overflow, scenes,
};
use crate::situations::{play, run, situation};

const HYPER_V: &str = "Use-LabPreset two-sites -Seed 1";
const STRETCH: &str = "Use-LabPreset two-sites -Replication Synchronous -Seed 1";
const FIRE: &str = "Invoke-LabFault SiteLost Main; Wait-Lab 2m";
const FAILOVER: &str =
    "Start-VMFailover SQL1 -ComputerName DR1 -Confirm:$false; Start-VM SQL1 -ComputerName DR1; Wait-Lab 2m";
const TEST: &str = "Start-VMFailover SQL1 -AsTest -ComputerName DR1 -Confirm:$false
    Start-VM 'SQL1 - Test' -ComputerName DR1; Wait-Lab 1m";
const WITNESS_HOST: &str = r"New-LabHost FS1; Add-LabNic FS1 -Network Public
    Set-ClusterQuorum -FileShareWitness \\FS1\Witness; Wait-Lab 1m";
const RANDOM_LABS: u64 = 40;
const WIDE: (i32, i32) = FRAMES[0];
const PHONE: (i32, i32) = FRAMES[2];

/// Hosts without a cluster, half of them in each site, and VMs that replicate from the first site to the second.
fn standalone(hosts: u32, vms: u32) -> String {
    let half = hosts / 2;
    format!(
        r#"Use-LabPreset empty -Seed 1
        New-LabNetwork Public -Subnet 10.0.1.0/24
        $all = 1..{hosts} | % {{ "H$_" }}
        $all | % {{ New-LabHost $_ -Era 2022; Add-LabNic $_ -Network Public }}
        Install-WindowsFeature Hyper-V -ComputerName $all -Restart; Wait-Lab 3m
        New-LabSite North -HostName (1..{half} | % {{ "H$_" }})
        New-LabSite South -HostName (1..{half} | % {{ "H$($_ + {half})" }})
        $all | % {{
            Set-VMReplicationServer $true Kerberos $true -DefaultStorageLocation C:\Replicas -ComputerName $_
            Enable-NetFirewallRule -DisplayName 'Hyper-V Replica HTTP Listener (TCP-In)' -CimSession $_
        }}
        1..{vms} | % {{
            $on = $_ % {half} + 1
            New-VM "V$_" 512MB -ComputerName "H$on" -NewVHDPath "C:\VMs\V$_.vhdx" -NewVHDSizeBytes 1GB
            Set-LabVMDiskLoad "V$_" 100Kbps
            Enable-VMReplication "V$_" "H$($on + {half})" 80 Kerberos -ComputerName "H$on"
            Start-VM "V$_" -ComputerName "H$on"
            Start-VMInitialReplication "V$_" -ComputerName "H$on"
        }}
        Wait-Lab 10m"#
    )
}

fn labs() -> Vec<(&'static str, String)> {
    let split = |preset: &str, first: &str, second: &str| {
        format!(
            "Use-LabPreset {preset} -Seed 1; New-LabSite A -HostName {first}; New-LabSite B -HostName {second}"
        )
    };
    vec![
        ("replicating", HYPER_V.to_owned()),
        ("sending", format!("{HYPER_V}; Wait-Lab 240s")),
        ("lost", format!("{HYPER_V}; {FIRE}")),
        ("failed-over", format!("{HYPER_V}; {FIRE}; {FAILOVER}")),
        ("cut", format!("{HYPER_V}; Invoke-LabFault SiteLinkLost; Wait-Lab 20m")),
        ("test", format!("{HYPER_V}; {TEST}")),
        ("unprotected", format!("{HYPER_V} -Replication None; {FIRE}")),
        ("stretch", STRETCH.to_owned()),
        ("stretch-cut", format!("{STRETCH}; Invoke-LabFault SiteLinkLost; Wait-Lab 1m")),
        ("stretch-lost", format!("{STRETCH}; {FIRE}; Wait-Lab 5m")),
        (
            "stretch-move",
            format!("{STRETCH}; Move-ClusterVirtualMachineRole SQL1 -Node DR1 -Wait 0; Wait-Lab 20s"),
        ),
        ("asynchronous", format!("{HYPER_V} -Replication Asynchronous -Link 10Mbps; Wait-Lab 2m")),
        ("asynchronous-lost", format!("{HYPER_V} -Replication Asynchronous -Link 10Mbps; Wait-Lab 2m; {FIRE}
            Set-SRPartnership -NewSourceComputerName DR1 -SourceRGName RG2 -DestinationComputerName HV1 -DestinationRGName RG1 -Force
            Wait-Lab 5m")),
("witness-outside", format!("{STRETCH}; {WITNESS_HOST}")),
        ("witness-inside", format!("{STRETCH}; {WITNESS_HOST}; Add-LabSiteMember Main -HostName FS1")),
        ("empty", "New-LabSite A; New-LabSite 'A site with a very long name'".to_owned()),
        ("one-site", "Use-LabPreset two-node-csv -Seed 1; New-LabSite A -HostName HV1".to_owned()),
        ("standalone", standalone(2, 2)),
        ("large", standalone(16, 200)),
        ("guests", split("guest-cluster", "N1", "N2")),
        ("teams-and-pool", split("s2d -Nodes 4", "N1, N2", "N3, N4")),
    ]
}

fn lab(name: &str) -> Session {
    play(&labs().into_iter().find(|it| it.0 == name).expect("there is such a lab").1)
}

fn default_scene(session: &Session) -> Scene {
    scene(session, &mut Default::default(), &Focus::default())
}

fn picture(name: &str, frame: (i32, i32)) -> Drawing {
    draw(&default_scene(&lab(name)), frame)
}

/// The texts of an item, in their order.
fn words(drawing: &Drawing, id: &str) -> String {
    let shapes = drawing.item(id).unwrap_or_else(|| panic!("{id} is missing")).shapes.iter();
    let texts =
        shapes.filter_map(|it| if let Shape::Text { text, .. } = it { Some(text.as_str()) } else { None });
    texts.collect::<Vec<_>>().join(" | ")
}

fn place(drawing: &Drawing, id: &str) -> Rect {
    drawing.item(id).and_then(|it| it.place()).unwrap_or_else(|| panic!("{id} is missing"))
}

fn rooms(drawing: &Drawing) -> [Rect; 2] {
    ["room-d-chip", "room-d-chip-part-2"].map(|id| place(drawing, id))
}

/// What percentage of a copy's strip shows these writes.
fn share(copy: &DiskCopy, writes: Writes) -> usize {
    let at = |at: i32| copy.strip.iter().rfind(|(range, _)| range.contains(&at)).map(|it| it.1);
    (0..100).filter(|percent| at(percent * STRIP / 100 + STRIP / 200) == Some(writes)).count()
}

/// Only the frames in `fitting` must hold the whole drawing. In the others, it may scroll down.
fn faults(name: &str, session: &Session, fitting: &[(i32, i32)]) -> Vec<String> {
    let mut faults = Vec::new();
    let bare = scene(session, &mut Default::default(), &Focus { selected: None, hidden: &Layer::ALL });
    for scene in scenes(session).into_iter().chain([bare]) {
        check_references(&scene, name);
        check_marks(&scene, session, name);
        for frame in FRAMES.into_iter().chain([(0, 0), (3_000, 150)]) {
            let drawing = draw(&scene, frame);
            let ids: BTreeSet<&String> = drawing.items.iter().map(|item| &item.id).collect();
            let found = [
                collision(&drawing),
                find_omission(&scene, &drawing),
                find_unmarked_problem(&scene, &drawing),
                (ids.len() < drawing.items.len()).then(|| "two items have one id".to_owned()),
                overflow(&drawing, (frame.0, i32::MAX)).filter(|_| frame.0 > 0),
                overflow(&drawing, frame).filter(|_| fitting.contains(&frame)),
            ];
            faults.extend(found.into_iter().flatten().map(|it| format!("{name} in {frame:?}: {it}")));
        }
    }
    faults
}

#[test]
fn nothing_overlaps_or_is_omitted_in_a_lab_with_sites() {
    let faults: Vec<_> = labs().iter().flat_map(|(name, it)| faults(name, &play(it), &FRAMES[..2])).collect();
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn nothing_overlaps_or_is_omitted_when_a_random_lab_is_divided_into_sites() {
    let divided = |seed: u64| {
        let (mut session, mut dice) = (crate::random::lab(seed), Rng::stream(seed, "sites"));
        let (world, count) = (session.world(), 1 + dice.below(4).min(1));
        let members: Vec<Member> = (world.hosts.ids().map(Member::Host))
            .chain(world.arrays.ids().filter(|it| !world.is_hidden_array(*it)).map(Member::Array))
            .collect();
        let sites = (0..count).map(|at| Order::AddSite(format!("S{at}").into()));
        let placed = members.into_iter().map(|member| (member, dice.below(5) / 2)).filter(|it| it.1 < count);
        for order in sites.chain(placed.map(|(member, site)| Order::Place(member, Some(SiteId(site))))) {
            session.submit(order.into()).expect("anything can be placed in a site");
        }
        match seed % 3 {
            0 => run(&mut session, "Invoke-LabFault SiteLost S0; Wait-Lab 30s"),
            1 if count == 2 => run(&mut session, "Invoke-LabFault SiteLinkLost; Wait-Lab 30s"),
            _ => (),
        }
        faults(&format!("lab {seed}"), &session, &FRAMES[1..2])
    };
    let faults: Vec<_> = (0..RANDOM_LABS).flat_map(divided).collect();
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn fault_domains_alone_do_not_make_rooms() {
    assert_eq!(default_scene(&situation("two-sites")).sites, None);
}

#[test]
fn each_room_encloses_its_members_beside_or_below_the_other() {
    for frame in [WIDE, PHONE] {
        let drawing = picture("replicating", frame);
        let [main, second] = rooms(&drawing);
        assert!(if frame == WIDE { main.right() < second.x } else { main.bottom() < second.y });
        for (room, ids) in [
            (main, ["host-0", "host-1", "array-0", "cluster", "copy-vm-0"]),
            (second, ["host-2", "host-3", "array-1", "cluster-1", "copy-vm-1"]),
        ] {
            assert!(ids.iter().all(|id| room.contains(place(&drawing, id))), "{ids:?} in {frame:?}");
        }
        for id in ["witness-0", "witness-1", "site-link"] {
            assert!(!main.overlaps(place(&drawing, id)) && !second.overlaps(place(&drawing, id)), "{id}");
        }
        assert!(["site-0", "site-1", "site-link"].iter().all(|id| drawing.order.iter().any(|it| it == id)));
    }
}

#[test]
fn stretch_cluster_has_one_boundary_until_the_link_is_cut() {
    let boundaries =
        |drawing: &Drawing| drawing.items.iter().filter(|it| it.classes[0] == "d-boundary").count();
    let whole = picture("stretch", WIDE);
    assert_eq!(boundaries(&whole), 1);
    assert!(["host-0", "host-3"].iter().all(|id| place(&whole, "d-boundary").contains(place(&whole, id))));
    let cut = picture("stretch-cut", WIDE);
    assert_eq!(boundaries(&cut), 2);
    assert_eq!(words(&cut, "site-link"), "Site link | 100 Mbps, 5 ms | cut at 00:10:00");
}

#[test]
fn copies_show_their_moment_and_the_data_at_risk_or_lost() {
    let mut all = String::new();
    for (name, ids) in [
        ("replicating", &["site-0", "site-link", "vm-1", "copy-vm-0", "copy-vm-1"][..]),
        ("sending", &["site-link", "copy-vm-0", "copy-vm-1"]),
        ("lost", &["site-0", "copy-vm-0", "copy-vm-1"]),
        ("failed-over", &["vm-1", "copy-vm-0", "copy-vm-1"]),
        ("cut", &["site-link", "copy-vm-0", "copy-vm-1"]),
        ("test", &["vm-2"]),
        ("unprotected", &["copy-vm-0"]),
        ("stretch", &["site-link", "copy-lun-0", "copy-lun-1"]),
        ("stretch-lost", &["copy-lun-0", "copy-lun-1"]),
        ("asynchronous", &["site-link", "copy-lun-0", "copy-lun-1"]),
        ("asynchronous-lost", &["copy-lun-0", "copy-lun-1"]),
        ("witness-inside", &["witness-0"]),
    ] {
        let drawing = picture(name, (1_100, 560));
        all.extend(ids.iter().map(|id| format!("{name}: {}\n", words(&drawing, id))));
    }
    expect_test::expect![[r#"
        replicating: Site Main | up
        replicating: Site link | 100 Mbps, 5 ms | nothing in transit
        replicating: SQL1 | replica, off
        replicating: Disk of SQL1 | as of 00:12:00 | At risk: 3 min of writes (343 MB)
        replicating: Replica of SQL1 | as of 00:09:00 | Next transfer in 3:36
        sending: Site link | 100 Mbps, 5 ms | 286 MB to send
        sending: Disk of SQL1 | as of 00:16:00 | At risk: 7 min of writes (801 MB)
        sending: Replica of SQL1 | as of 00:09:00 | Receiving: 279 MB of 565 MB
        lost: Site Main | lost at 00:12:00
        lost: Disk of SQL1 | as of 00:12:00 | At risk: 3 min of writes (343 MB)
        lost: Replica of SQL1 | as of 00:09:00 | Available for a failover
        failed-over: SQL1 | failed over
        failed-over: Former primary of SQL1 | as of 00:12:00 | Its site is lost
        failed-over: Disk of SQL1 | as of 00:16:07 | Lost data: 3 min of writes (343 MB) | At risk: 2 min of writes (229 MB)
        cut: Site link | 100 Mbps, 5 ms | cut at 00:12:00
        cut: Disk of SQL1 | as of 00:32:00 | At risk: 23 min of writes (2.6 GB)
        cut: Replica of SQL1 | as of 00:09:00 | The primary cannot send its writes
        test: SQL1 - Test | test VM
        unprotected: Disk of SQL1 | At risk: all data, no second copy
        stretch: Site link | 100 Mbps, 5 ms | sending 16 Mbps
        stretch: Source Data1 | as of 00:10:00 | Every write is in both copies
        stretch: Destination Data2 | as of 00:10:00 | In sync; each write waits 5.2 ms
        stretch-lost: Source Data2 | as of 00:17:00 | No data was lost in the failover | At risk: 2.6 min of writes (293 MB)
        stretch-lost: Destination Data1 | as of 00:10:00 | Its site is lost
        asynchronous: Site link | 10 Mbps, 5 ms | 140 MB to send
        asynchronous: Source Data1 | as of 00:12:00 | At risk: 73.2 s of writes (140 MB)
        asynchronous: Destination Data2 | as of 00:10:46 | RPO exceeded: 140 MB to receive
        asynchronous-lost: Source Data2 | as of 00:19:00 | Lost data: 73.2 s of writes (140 MB) | At risk: all data, no usable copy
        asynchronous-lost: Destination Data1 | as of 00:12:00 | Its site is lost
        witness-inside: Witness in Main | held by HV1
    "#]].assert_eq(&all);
}

#[test]
fn writes_are_at_risk_then_in_transit_and_then_safe() {
    let mut session = play(HYPER_V);
    let mut shares_after = |script: &str| {
        run(&mut session, script);
        let sites = default_scene(&session).sites.expect("the lab has sites");
        [Writes::Safe, Writes::InTransit, Writes::AtRisk].map(|it| share(&sites.disks[0][0], it))
    };
    // The strip covers two intervals of 5 minutes, and the replica is 3 minutes behind when the preset ends.
    assert_eq!(shares_after(""), [70, 0, 30]);
    assert_eq!(shares_after("Wait-Lab 60s"), [60, 0, 40]);
    // A cycle begins at 00:15:36, and has arrived by 00:17:00.
    assert_eq!(shares_after("Wait-Lab 180s"), [30, 66, 4]);
    assert_eq!(shares_after("Wait-Lab 60s"), [86, 0, 14]);
}

#[test]
fn users_and_the_disk_in_use_follow_a_failover() {
    for (name, room, vm) in [("lost", 0, 0), ("failed-over", 1, 1)] {
        let scene = default_scene(&lab(name));
        let drawing = draw(&scene, WIDE);
        let (rect, (x, _)) = (rooms(&drawing)[room], place(&drawing, &format!("users-vm-{vm}")).centre());
        assert!(scene.users.len() == 1 && rect.x < x && x < rect.right(), "{name}");
        let in_use = &scene.sites.as_ref().expect("the lab has sites").disks[0][0];
        assert_eq!((in_use.room, share(in_use, Writes::Lost) > 0), (room, room == 1), "{name}");
    }
}

#[test]
fn large_lab_shows_totals_and_the_copies_of_the_selected_vm() {
    let session = lab("large");
    let last = session.world().vms.ids().last().map(ObjectRef::Vm).expect("the lab has VMs");
    let scene = scene(&session, &mut Default::default(), &Focus { selected: Some(last), hidden: &[] });
    let drawing = draw(&scene, WIDE);
    assert!(words(&drawing, &format!("copy-{}", last.key())).starts_with("Replica of V200"));
    assert!(words(&drawing, "d-total").starts_with("In all: 200 disks, "));
}

#[test]
fn summary_names_the_sites_and_the_lost_data() {
    assert_eq!(
        default_scene(&lab("failed-over")).summary,
        "2 of 4 hosts up; VMs: 1 running, 1 down. Site Main: lost at 00:12:00. Site Second: up. \
        Site link: nothing in transit. Writes: 229 MB at risk, 343 MB lost."
    );
}

#[test]
fn no_label_of_two_sites_is_cut_on_a_laptop() {
    let restored = format!("{HYPER_V}; {FIRE}; {FAILOVER}; Clear-LabFault SiteLost Main; Wait-Lab 5m");
    let mut cut = Vec::new();
    for (name, script) in labs()
        .into_iter()
        .filter(|it| it.1.starts_with(HYPER_V) || it.1.starts_with(STRETCH))
        .chain([("restored", restored)])
    {
        let [scene, _] = scenes(&play(&script));
        cut.extend(cut_labels(&draw(&scene, LAPTOP)).into_iter().map(|it| format!("{name}: {it}")));
    }
    assert!(cut.is_empty(), "{}", cut.join("\n"));
}

#[test]
fn two_sites_fit_a_low_laptop_window() {
    let ([scene, _], frame) = (scenes(&play(HYPER_V)), (1_068, 328));
    let drawing = draw(&scene, frame);
    assert_eq!(overflow(&drawing, frame).or(collision(&drawing)), None);
}
