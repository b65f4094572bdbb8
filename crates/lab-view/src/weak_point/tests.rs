mod shortcuts;

use lab_session::Start;
use lab_units::{Bytes, NetworkId, WindowsVersion};
use lab_world::command::{SwitchKind, SwitchSpec, VmAction, VmSpec};
use lab_world::preset::{Preset, WitnessKind};

use super::*;

/// Nodes N1 and N2 with a witness disk and two networks; VM1 runs on N1, VM2 on N2, both on one array.
fn two_nodes() -> Session {
    let preset = Preset::Cluster { nodes: 2, witness: WitnessKind::Disk, version: WindowsVersion::Ws2012R2 };
    let mut session = Session::new(Start { preset, seed: 1 });
    let hosts: Vec<_> = session.world().hosts.ids().collect();
    for (host, name) in hosts.into_iter().zip(["VM1", "VM2"]) {
        let path = Some(r"C:\ClusterStorage\Volume1".into());
        let memory = Bytes::gib(1);
        let spec = VmSpec { host, name: name.into(), memory, path, vhd: Some(Bytes::gib(1)), switch: None };
        session.submit(Command::AddVm(spec)).expect("it fits");
        let vm = session.world().vms.ids().last().expect("it was just made");
        session.submit(Command::Vm { vm, action: VmAction::Start }).expect("it is off");
        session.advance_by(SimDuration::from_secs(60));
        session.submit(Command::AddVmRole(vm)).expect("it lies on a shared volume");
        session.advance_by(SimDuration::from_secs(60));
    }
    session
}

fn searched(session: &Session, plan: Plan, budget: u64) -> Vec<String> {
    let mut search = Search::new(session, plan, None);
    while !search.advance(budget) {}
    let (done, all) = search.progress();
    assert_eq!(done, all);
    let world = session.world();
    let describe = |point: &WeakPoint| {
        let back = if point.is_back { "back" } else { "gone" };
        let (failures, service) = (failures_text(world, &point.failures), service_name(world, point.service));
        format!("{failures}: {service} {back}")
    };
    search.found().iter().map(describe).collect()
}

/// If one node fails, the other and the witness have 2 of 3 votes and restart its VM. The failure of a guest or
/// a service affects only its own VMs. The array holds both VMs. The networks, the paths to the array and the
/// witness are redundant, so losing one has no effect.
#[test]
fn search_lists_the_services_lost_to_each_single_failure() {
    let found = searched(&two_nodes(), Plan::USUAL, u64::MAX);
    // N1 also coordinates the volume, for which VM2 has to wait.
    let expected = [
        "ArrayDown ARRAY1: VM1 gone",
        "ArrayDown ARRAY1: VM2 gone",
        "GuestCrash VM1: VM1 back",
        "GuestCrash VM2: VM2 back",
        "HostPowerLost N1: VM1 back",
        "HostPowerLost N1: VM2 back",
        "HostPowerLost N2: VM2 back",
        "NodeHung N1: VM1 back",
        "NodeHung N1: VM2 back",
        "NodeHung N2: VM2 back",
        "StoragePathLost N1: VM1 back",
        "StoragePathLost N1: VM2 back",
        "ClusterServiceKilled N1: VM1 back",
        "ClusterServiceKilled N1: VM2 back",
        "ClusterServiceKilled N2: VM2 back",
    ];
    assert_eq!(found, expected);
}

/// With 1 of 3 votes left, the cluster stops, and so does the VM on the surviving node. If the nodes lose contact,
/// the one that holds the witness continues and restarts the other's VM.
#[test]
fn failure_pair_is_listed_only_if_worse_than_its_single_failures() {
    let found = searched(&two_nodes(), Plan { pairs: true, ..Plan::USUAL }, u64::MAX);
    let of = |pair: &str| {
        let lines = found.iter().filter_map(|line| line.strip_prefix(pair)?.strip_prefix(": "));
        lines.map(str::to_owned).collect::<Vec<_>>()
    };
    let all = ["CLUSTER1 gone", "VM1 gone", "VM2 gone"];
    assert_eq!(of("HostPowerLost N1 and WitnessLost Witness"), all);
    assert_eq!(of("HostPowerLost N1 and HostPowerLost N2"), all);
    assert_eq!(of("NetworkDown Heartbeat and NetworkDown Public"), ["VM2 back"]);
    assert_eq!(of("HostPowerLost N1 and GuestCrash VM2"), [""; 0]);
    assert_eq!(of("GuestCrash VM1 and GuestCrash VM2"), [""; 0]);
}

/// The test also tries every pair that the search rules out. The labs have two to four networks, with and without a
/// network that is already down, under the versions that differ most.
#[test]
fn skipped_failure_pairs_are_no_worse_than_their_single_failures() {
    let room = |version| {
        Session::new(Start { preset: Preset::Datacenter { nodes: 3, luns: 2, vms: 3, version }, seed: 1 })
    };
    let mut damaged = room(WindowsVersion::Ws2012R2);
    damaged.submit(Command::CutNetwork { network: NetworkId(0), between: None }).expect("it is whole");
    damaged.advance_by(SimDuration::from_secs(60));
    for session in [two_nodes(), room(WindowsVersion::Ws2008R2), room(WindowsVersion::Ws2022), damaged] {
        let mut search = Search::new(&session, Plan { pairs: true, ..Plan::USUAL }, None);
        while !search.advance(u64::MAX) {}
        let (found, failures) = (search.found().len(), search.failures.len());
        assert!(found > 0 && search.ruled_out() > 0);
        let all = std::iter::successors(Some(Indices { last: 0, first: None }), |at| at.next(failures, true));
        for indices in all.filter(|indices| !search.can_differ(*indices)).collect::<Vec<_>>() {
            let mut budget = u64::MAX;
            let Some(mut trial) = search.start_trial(indices.iter(), &mut budget) else { continue };
            assert!(search.advance_trial(&mut trial, &mut budget));
            search.evaluate(indices, &trial);
        }
        assert_eq!(search.found()[found..], []);
    }
}

#[test]
fn sliced_search_gives_the_same_result_without_changing_the_lab() {
    let session = two_nodes();
    let before = session.digest();
    let plan = Plan { pairs: true, watch: SimDuration::from_secs(60), tolerated: SimDuration::from_secs(20) };
    assert_eq!(searched(&session, plan.clone(), 50), searched(&session, plan, u64::MAX));
    assert_eq!(session.digest(), before);
}

/// Eight thousand VMs that can crash give 32 million pairs. The search creates a pair only when it tries it.
#[test]
fn failure_combinations_are_enumerated_once_each() {
    let walk = |failures, pairs| {
        let first = Indices { last: 0, first: None };
        let all = std::iter::successors(Some(first), |indices| indices.next(failures, pairs));
        all.map(|indices| indices.iter().collect::<Vec<_>>()).collect::<Vec<_>>()
    };
    assert_eq!(walk(3, false), [[0], [1], [2]]);
    let all: [&[usize]; 6] = [&[0], &[1], &[2], &[0, 1], &[0, 2], &[1, 2]];
    assert_eq!(walk(3, true), all);
    assert_eq!(walk(1, true), [[0]]);
}

/// Detection takes 10 s, the regroup 4.2 s, the cold start a few seconds and the boot 30 s.
#[test]
fn outage_within_the_tolerated_downtime_is_not_a_weak_point() {
    let names = |tolerated| {
        let plan = Plan { tolerated: SimDuration::from_secs(tolerated), ..Plan::USUAL };
        searched(&two_nodes(), plan, u64::MAX)
    };
    let dead = "HostPowerLost N1: VM1 back".to_owned();
    assert!(names(40).contains(&dead) && !names(60).contains(&dead));
}

#[test]
fn restarting_vm_is_reported_as_recovering() {
    let session = two_nodes();
    let mut search = Search::new(&session, Plan { watch: SimDuration::from_secs(30), ..Plan::USUAL }, None);
    while !search.advance(u64::MAX) {}
    let state = |failure: &str| {
        let point = search.found().iter().find(|it| failures_text(session.world(), &it.failures) == failure);
        point.map(|it| (it.is_back, it.is_recovering))
    };
    assert_eq!(state("HostPowerLost N2"), Some((false, true)));
    assert_eq!(state("ArrayDown ARRAY1"), Some((false, false)));
}

#[test]
fn search_omits_impossible_failures() {
    let mut session = two_nodes();
    let all = possible_failures(&session.fork());
    session.submit(Command::CutPower(vec![lab_units::HostId(0)])).expect("it is on");
    let losses = all.into_iter().filter(|fault| fault.name == "HostPowerLost").collect();
    let mut search = Search::new(&session, Plan { pairs: true, ..Plan::USUAL }, None).among(losses);
    while !search.advance(u64::MAX) {}
    assert_eq!(search.progress(), (1, 1));
}

/// A VM that loses its network moves to a host whose switch of that name leads elsewhere.
#[test]
fn no_pair_is_ruled_out_if_switches_of_one_name_lead_to_different_networks() {
    let ruled_out = |networks: [u32; 2]| {
        let mut session = two_nodes();
        for (host, network) in (0..).map(lab_units::HostId).zip(networks.map(NetworkId)) {
            let nic = session.world().nic_on(host, network).expect("both hosts are on both networks");
            let spec = SwitchSpec { host, name: "Spare".into(), kind: SwitchKind::External(nic) };
            session.submit(Command::AddSwitch(spec)).expect("the adapter has no switch");
        }
        let plan = Plan { pairs: true, watch: SimDuration::from_secs(30), ..Plan::USUAL };
        let mut search = Search::new(&session, plan, None);
        while !search.advance(u64::MAX) {}
        search.ruled_out()
    };
    assert!(ruled_out([0, 0]) > 0);
    assert_eq!(ruled_out([0, 1]), 0);
}

#[test]
fn replica_that_is_off_is_no_outage() {
    let (protection, version) = (lab_world::preset::Protection::HyperV, WindowsVersion::Ws2022);
    let preset = Preset::TwoSites { protection, link: Default::default(), version };
    let mut session = Session::new(Start { preset, seed: 1 });
    assert_eq!(not_judged(session.world()), None);
    session.submit(Command::Vm { vm: VmId(0), action: VmAction::TurnOff }).expect("it runs");
    session.advance_by(SimDuration::from_secs(10));
    let sentence = "SQL1 is already down or unreachable, so it was not judged.";
    assert_eq!(not_judged(session.world()).as_deref(), Some(sentence));
}

#[test]
fn merged_partial_searches_match_a_single_search() {
    let (session, watch) = (two_nodes(), SimDuration::from_secs(60));
    let finished = |pairs, number, searches| {
        let plan = Plan { pairs, watch, ..Plan::USUAL };
        let mut search = Search::new(&session, plan, None).shared(number, searches);
        while !search.advance(u64::MAX) {}
        search
    };
    for pairs in [false, true] {
        let (whole, mut merged) = (finished(pairs, 0, 1), finished(pairs, 0, 3));
        assert!(merged.found().len() < whole.found().len());
        (1..3).for_each(|number| merged.merge(finished(pairs, number, 3)));
        assert_eq!((merged.found(), merged.ruled_out()), (whole.found(), whole.ruled_out()));
    }
}
