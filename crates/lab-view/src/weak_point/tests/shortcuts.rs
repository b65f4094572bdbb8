//! The search with its shortcuts finds exactly what a trial of every failure and a look at every service finds.

use lab_cluster::{MoveKind, Order, RuleChange, RuleType, Setting};
use lab_effort::quick_or_long;
use lab_kernel::Rng;
use lab_units::{CsvId, HostId, NodeId};
use lab_world::preset::{GuestStorage, Protection};
use lab_world::upkeep::{Upkeep, VmChange};

use super::*;

const VERSION: WindowsVersion = WindowsVersion::Ws2022;
const PAIRS: Plan = Plan { pairs: true, ..Plan::USUAL };

fn lab(preset: Preset) -> Session {
    Session::new(Start { preset, seed: 1 })
}

/// Runs a search to its end, and returns how many failures and pairs it has skipped for a precedent.
fn finish(search: &mut Search) -> usize {
    let (mut skipped, mut budget) = (0, u64::MAX);
    assert!(search.watch_undisturbed(&mut budget));
    while let Some(indices) = search.now {
        let has_precedent = search.precedents.as_ref().is_some_and(|it| match indices.first {
            Some(first) => it.is_harmless([first, indices.last]),
            None => it.for_single(indices.last).is_some(),
        });
        skipped += usize::from(has_precedent && search.can_differ(indices));
        let done = search.done;
        while search.done == done {
            search.advance(1);
        }
    }
    skipped
}

/// Returns the number of trials that the shortcuts have saved.
fn compare(session: &Session, plan: &Plan, services: Option<Vec<Service>>, label: &str) -> usize {
    let begin = || Search::new(session, plan.clone(), services.clone());
    let (mut short, mut full) = (begin(), Search { is_exhaustive: true, ..begin() });
    let saved = finish(&mut short);
    assert!(full.advance(u64::MAX) && full.precedents.is_none());
    for (short, full) in short.found().iter().zip(full.found()) {
        assert_eq!(short, full, "{label}");
    }
    let summary = |it: &Search| (it.found().len(), it.remarks(), it.ruled_out());
    assert_eq!(summary(&short), summary(&full), "{label}");
    saved
}

#[test]
fn shortcuts_change_no_weak_point_of_the_presets() {
    let two_sites = |protection| Preset::TwoSites { protection, link: Default::default(), version: VERSION };
    let (storage, witness) = (GuestStorage::Iscsi, WitnessKind::FileShare);
    for preset in [
        Preset::TwoNodeCsv(WindowsVersion::Ws2008R2),
        Preset::TwoNodeCsv(VERSION),
        Preset::Cluster { nodes: 6, witness, version: VERSION },
        Preset::GuestCluster { hosts: 3, nodes: 2, storage, witness, version: VERSION },
        Preset::ThreeDesigns(VERSION),
        Preset::Cloud(None),
        Preset::Spaces { nodes: 3, witness, version: VERSION, is_bare: false },
        two_sites(Protection::HyperV),
        two_sites(Protection::Synchronous),
    ] {
        compare(&lab(preset), &Plan::USUAL, None, &format!("{preset:?}"));
    }
}

#[test]
fn shortcuts_save_trials_in_a_uniform_cluster() {
    let session = lab(Preset::Datacenter { nodes: 6, luns: 2, vms: 18, version: VERSION });
    let (singles, pairs) =
        (compare(&session, &Plan::USUAL, None, "singles"), compare(&session, &PAIRS, None, "pairs"));
    // Two of the three VMs on each host, and the six spare adapter failures of all but two hosts.
    assert!(singles >= 12 + 24, "{singles} single failures");
    assert!(pairs > 500, "{pairs} pairs");
}

#[test]
fn shortcuts_change_no_weak_point_of_random_labs() {
    let labs = quick_or_long(12, 60);
    let saved = (0..labs).filter(|seed| compare_random_lab(*seed, false) > 0).count() as u64;
    assert!(saved > labs * 2 / 3, "only {saved} labs have used a shortcut");
}

#[test]
fn shortcuts_change_no_pair_of_random_labs() {
    let saved: usize = (100..quick_or_long(101, 103)).map(|seed| compare_random_lab(seed, true)).sum();
    assert!(saved > 0, "no lab has used a shortcut");
}

/// Most random changes make the hosts unique, so this test chooses the labs in which they are not.
#[test]
fn shortcuts_change_no_pair_of_random_labs_whose_hosts_are_alike() {
    let has_hosts_alike = |seed: &u64| {
        let session = random_lab(&mut random_stream(*seed));
        let (world, kinds) = (session.world(), likeness::Kinds::of(&session.fork(), &BTreeMap::new()));
        let loss = |host| Fault { name: "HostPowerLost", target: FaultTarget::Host(host) };
        let distinct: BTreeSet<_> =
            world.hosts.ids().map(|it| kinds.likeness(world, loss(it)).in_cluster).collect();
        distinct.len() < world.hosts.len()
    };
    let saved: usize = (200..300)
        .filter(has_hosts_alike)
        .take(quick_or_long(1, 3))
        .map(|seed| compare_random_lab(seed, true))
        .sum();
    assert!(saved > quick_or_long(30, 100), "only {saved} trials were saved");
}

fn random_stream(seed: u64) -> Rng {
    Rng::stream(seed, "weak-points/shortcuts")
}

fn compare_random_lab(seed: u64, pairs: bool) -> usize {
    let rng = &mut random_stream(seed);
    let session = random_lab(rng);
    let watch = SimDuration::from_secs([600, 600, 600, 298, 62][rng.below(5) as usize]);
    let tolerated = SimDuration::from_secs(if rng.below(8) == 0 { 40 } else { 0 });
    let mut some = services_up(session.world());
    some.retain(|_| rng.below(2) == 0);
    let services = (rng.below(6) == 0).then_some(some);
    compare(&session, &Plan { pairs, watch, tolerated }, services, &format!("seed {seed}"))
}

fn random_lab(rng: &mut Rng) -> Session {
    use WindowsVersion::{Ws2008R2, Ws2012R2, Ws2016};
    let version = [Ws2008R2, Ws2012R2, Ws2016, VERSION][rng.below(4) as usize];
    let nodes = [3, 5, 5, 6][rng.below(4) as usize];
    let vms = nodes * (1 + rng.below(2)) + rng.below(nodes);
    let mut session = lab(Preset::Datacenter { nodes, luns: 1 + rng.below(3), vms, version });
    // The hosts have 1,024 GB each. These VMs leave room for one more of them, for none, or only for small VMs.
    let large = [0, 0, 0, 300, 600, 1_000][rng.below(6) as usize];
    for host in (0..nodes - rng.below(2)).map(HostId).filter(|_| large > 0) {
        add_clustered_vm(&mut session, host, Bytes::gib(large));
    }
    for _ in 0..rng.below(5) {
        for command in random_change(rng, session.world(), nodes) {
            // Some changes do not fit the version or the state of the lab.
            _ = session.submit(command);
            session.advance_by(SimDuration::from_secs([5, 400, 400, 400][rng.below(4) as usize]));
        }
    }
    session
}

fn add_clustered_vm(session: &mut Session, host: HostId, memory: Bytes) {
    let vm = session.world().vms.next_id();
    let (name, path) = (format!("LARGE{}", host.0).into(), Some(r"C:\ClusterStorage\Volume1".into()));
    let spec = VmSpec { host, name, memory, path, vhd: None, switch: None };
    // 2008 R2 allows no VM of this size.
    if session.submit(Command::AddVm(spec)).is_ok() {
        for command in [Command::Vm { vm, action: VmAction::Start }, Command::AddVmRole(vm)] {
            session.submit(command).expect("the VM fits its host");
            session.advance_by(SimDuration::from_secs(60));
        }
    }
}

fn random_change(rng: &mut Rng, world: &World, nodes: u32) -> Vec<Command> {
    let [vm, other] = [(); 2].map(|()| VmId(rng.below(world.vms.len() as u32)));
    let [group, other] = [vm, other].map(|it| world.vms[it].group.expect("every VM is a role"));
    let (host, network) = (HostId(rng.below(nodes)), NetworkId(rng.below(4)));
    let node = NodeId(host.0 + 1);
    let order = |order| vec![Command::Cluster(order)];
    let inject = |name, target| vec![Command::Inject(Fault { name, target })];
    let change = |change| vec![Command::Upkeep(Upkeep::Vm(vm, change))];
    let rule = |kind| {
        let changes = [RuleChange::Create(kind), RuleChange::Add(group), RuleChange::Add(other)];
        changes.map(|it| Command::Cluster(Order::SetRule("Rule".into(), it))).to_vec()
    };
    match rng.below(22) {
        0 => order(Order::SetPreferred(group, vec![node])),
        1 => order(Order::SetPossible(group, [node, NodeId(1 + vm.0 % nodes)].into_iter().collect())),
        2 => order(Order::SetPriority(group, [0, 1_000, 3_000][rng.below(3) as usize])),
        3 => [group, other].map(|it| Command::Cluster(Order::SetClasses(it, vec!["Apart".into()]))).to_vec(),
        4 => rule(RuleType::SameNode),
        5 => rule(RuleType::DifferentNode),
        6 => order(Order::SetGroup(group, Setting::RestartThreshold, 0)),
        7 => order(Order::Move { group, to: Some(node), kind: MoveKind::Live }),
        8 => order(Order::Offline(group)),
        9 => order(Order::Pause { node, drain: rng.below(2) == 0 }),
        10 => order(Order::SetNodeWeight(node, 0)),
        11 => order(Order::SetQuorum { witness: None, disk_only: false }),
        12 => vec![Command::MoveCsv { csv: CsvId(0), to: host }],
        13 => vec![Command::RedirectCsv { csv: CsvId(0), on: true }],
        14 => vec![Command::CutPower(vec![host])],
        15 => vec![Command::Restart(host)],
        16 => inject("GuestCrash", FaultTarget::Vm(vm)),
        17 => inject("NetworkDown", FaultTarget::Network(network)),
        18 => change(VmChange::Boot(SimDuration::from_secs(400))),
        19 => change(VmChange::Controller(true)),
        20 => {
            let role = lab_world::state::NetworkRole::None;
            [2, 3].map(|it| Command::SetNetworkRole { network: NetworkId(it), role }).to_vec()
        }
        _ => inject("StoragePathLost", FaultTarget::Host(host)),
    }
}
