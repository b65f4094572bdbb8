//! In any lab, the scene agrees with the World and names nothing that it lacks.

use std::collections::BTreeSet;

use lab_kernel::SimDuration;
use lab_session::Session;
use lab_stage::build::{Focus, scene};
use lab_stage::layout::draw;
use lab_stage::scene::{Host, Layer, MAX_NAMED, MAX_PINGS, Presence, Scene, Stop, Vote};
use lab_view::availability::Ledger;
use lab_view::mark::{Mark, object_mark};
use lab_view::object::ObjectRef;
use lab_world::World;

use crate::situations::play;

const LABS: u64 = 60;

const BUILD: &str = include_str!("../../../../docs/scripts/s1-two-node-csv.ps1");
const TAKE_APART: &str = "
    Start-LabHost CLUSTERNODE-2; Wait-Lab 5m
    Stop-VM VM1 -TurnOff -ComputerName (Get-ClusterGroup VM1).OwnerNode.Name
    Remove-ClusterGroup VM1 -RemoveResources -Force
    Stop-LabHost CLUSTERNODE-2 -TurnOff; Wait-Lab 1m
    Remove-ClusterNode CLUSTERNODE-2 -Force
    Remove-LabHost CLUSTERNODE-2
    Remove-VM VM1 -ComputerName CLUSTERNODE-1 -Force
    Remove-Cluster -Force
    New-LabLun ARRAY1 -Name Spare -Size 1GB
    Remove-LabLun Spare";

#[test]
fn scenes_match_the_state_of_random_labs() {
    for seed in 0..LABS {
        let (mut session, mut ledger) = (crate::random::lab(seed), Ledger::default());
        for (turn, layer) in Layer::ALL.into_iter().enumerate() {
            let world = session.world();
            let objects: Vec<ObjectRef> = (world.vms.ids().map(ObjectRef::Vm))
                .chain(world.services.ids().map(ObjectRef::Service))
                .chain(world.luns.ids().map(ObjectRef::Lun))
                .collect();
            let selected = objects.get((seed as usize + turn) % objects.len()).copied();
            let place = format!("seed {seed}, turn {turn}");

            let whole = scene(&session, &mut ledger, &Focus { selected, hidden: &[] });
            check_references(&whole, &place);
            check_hosts(&whole, world, &place);
            check_votes(&whole, world, &place);
            check_users(&whole, &session, &place);
            check_marks(&whole, &session, &place);
            check_references(&scene(&session, &mut ledger, &Focus { selected, hidden: &[layer] }), &place);
            session.advance_by(SimDuration::from_secs(7));
        }
    }
}

/// An object stays selected when it is removed, and the ledger is kept when a command is undone.
#[test]
fn scene_stays_consistent_while_objects_are_added_and_removed() {
    let (mut ledger, mut seen) = (Ledger::default(), BTreeSet::new());
    let mut check = |session: &Session, place: &str| {
        seen.extend(objects(session.world()));
        for selected in seen.iter().copied().map(Some).chain([None]) {
            let scene = scene(session, &mut ledger, &Focus { selected, hidden: &[] });
            check_references(&scene, place);
            check_hosts(&scene, session.world(), place);
            draw(&scene, (820, 500));
        }
    };
    let mut session = play("");
    for entry in play(&format!("{BUILD}{TAKE_APART}")).journal() {
        session.advance_to(entry.time, u64::MAX);
        session.submit((*entry.command).clone()).expect("it was accepted before");
        check(&session, &format!("after {:?}", entry.command));
    }
    while session.undo().is_some() {
        check(&session, &format!("back at {:?}", session.now()));
    }
}

fn objects(world: &World) -> impl Iterator<Item = ObjectRef> {
    (world.clusters.ids().flat_map(|id| [ObjectRef::Cluster(id), ObjectRef::Witness(id)]))
        .chain(world.hosts.ids().flat_map(|id| [ObjectRef::Host(id), ObjectRef::StorageCable(id)]))
        .chain(world.nics.ids().flat_map(|id| [ObjectRef::Cable(id), ObjectRef::Switch(id)]))
        .chain(world.networks.ids().map(ObjectRef::Network))
        .chain(world.arrays.ids().map(ObjectRef::Array))
        .chain(world.luns.ids().map(ObjectRef::Lun))
        .chain(world.vms.ids().map(ObjectRef::Vm))
}

fn hosts(scene: &Scene) -> impl Iterator<Item = &Host> {
    scene.groups.iter().flat_map(|group| &group.hosts)
}

pub(crate) fn check_references(scene: &Scene, place: &str) {
    let has_network = |object| scene.networks.iter().any(|network| network.label.object == object);
    let host = |object| hosts(scene).find(|host| host.label.object == object);
    let mut networks = (hosts(scene).flat_map(|host| &host.cables).map(|cable| cable.network))
        .chain(scene.arrays.iter().flat_map(|array| array.networks.iter().copied()))
        .chain(scene.users.iter().chain(&scene.user_groups).filter_map(|users| users.network))
        .chain(scene.remotes.iter().filter_map(|remote| remote.network));
    assert!(networks.all(has_network), "{place}");

    for stop in scene.flows.iter().flat_map(|flow| &flow.stops) {
        let is_there = match *stop {
            Stop::Card(witness @ ObjectRef::Witness(_)) => {
                scene.remotes.iter().any(|it| it.label.object == witness)
            }
            Stop::Card(used) => scene.user_groups.iter().any(|users| users.label.object == used),
            Stop::Vm { vm, host: on } => {
                host(on).is_some_and(|on| on.vms.iter().any(|it| it.label.object == vm))
            }
            Stop::Host(object) => host(object).is_some(),
            Stop::Network(object) => has_network(object),
            Stop::Disk { disk, .. }
                if scene.spaces.iter().flat_map(|it| &it.volumes).any(|it| it.label.object == disk) =>
            {
                true
            }
            Stop::Disk { disk, array } => (scene.arrays.iter().filter(|it| it.label.object == array))
                .any(|array| array.disks.iter().any(|it| it.label.object == disk)),
        };
        assert!(is_there, "{place}: {stop:?}");
    }
}

/// What is amber or red in the picture is not green in the tree.
pub(crate) fn check_marks(scene: &Scene, session: &Session, place: &str) {
    let boundaries = scene.groups.iter().filter_map(|group| group.boundary.as_ref());
    let boundaries = boundaries.chain(scene.guest_groups.iter().map(|group| &group.boundary));
    let cards = scene.spaces.iter().flat_map(|it| it.pool.iter().chain(&it.volumes));
    let labels = (boundaries.map(|it| &it.label))
        .chain(hosts(scene).flat_map(|host| host.vms.iter().map(|vm| &vm.label).chain([&host.label])))
        .chain(scene.arrays.iter().flat_map(|it| it.disks.iter().map(|disk| &disk.label).chain([&it.label])))
        .chain(scene.networks.iter().map(|it| &it.label))
        .chain(cards.map(|it| &it.label));
    // Only the log tells which VMs a drain has left behind, and the tree does not read it.
    let troubled =
        labels.filter(|it| matches!(it.mark, Mark::Warn | Mark::Bad) && !it.note.starts_with("not moved"));
    for label in troubled {
        assert_ne!(object_mark(session, label.object).map(|it| it.0), Some(Mark::Ok), "{place}: {label:?}");
    }
}

fn check_hosts(scene: &Scene, world: &World, place: &str) {
    let mut shown: Vec<ObjectRef> = hosts(scene).map(|host| host.label.object).collect();
    shown.sort();
    assert_eq!(shown, world.hosts.ids().map(ObjectRef::Host).collect::<Vec<_>>(), "{place}");
    assert_eq!(hosts(scene).map(|host| host.counts.all as usize).sum::<usize>(), world.vms.len(), "{place}");
    for host in hosts(scene) {
        assert!(host.vms.len() <= MAX_NAMED, "{place}");
        let named: BTreeSet<ObjectRef> = host.vms.iter().map(|vm| vm.label.object).collect();
        assert_eq!(named.len(), host.vms.len(), "{place}");
        assert!(host.missed_beats.is_none_or(|(missed, threshold)| missed <= threshold), "{place}");
        for vm in &host.vms {
            let ObjectRef::Vm(id) = vm.label.object else { panic!("{place}: {vm:?}") };
            let is_here = ObjectRef::Host(world.vm_place(id)) == host.label.object;
            assert_eq!(is_here, vm.presence != Presence::Expected, "{place}: {vm:?}");
        }
    }
}

fn check_votes(scene: &Scene, world: &World, place: &str) {
    for cluster in world.clusters.ids().filter(|id| !world.is_guest_cluster(*id)) {
        let all = scene.groups.iter().filter_map(|group| group.boundary.as_ref());
        let sides: Vec<_> = all.filter(|it| it.label.object == ObjectRef::Cluster(cluster)).collect();
        assert!(sides.iter().filter(|side| side.verdict == "has quorum").count() <= 1, "{place}");
        if let [whole] = sides[..] {
            let view = lab_view::cluster::cluster(&world.about(Some(cluster))).expect("the cluster exists");
            assert_eq!(whole.label.note, view.votes().brief(), "{place}");
            let says_down =
                ["no quorum", "stopped", "not formed", "does not answer"].contains(&whole.verdict.as_str());
            assert_ne!(says_down, view.quorate, "{place}");
            assert_eq!(whole.label.mark != Mark::Bad, view.quorate, "{place}");
        }
        for side in sides.iter().filter(|side| !side.votes.is_empty()) {
            let held = side.votes.iter().filter(|vote| **vote == Vote::Present).count();
            assert_eq!(side.short_note, format!("{held} of {}", side.votes.len()), "{place}");
            assert!(side.verdict != "has quorum" || held * 2 > side.votes.len(), "{place}");
            assert!(side.verdict != "no quorum" || held * 2 <= side.votes.len(), "{place}");
        }
    }
}

fn check_users(scene: &Scene, session: &Session, place: &str) {
    let (world, mut ledger) = (session.world(), Ledger::default());
    ledger.catch_up(world, session.log());
    for users in &scene.users {
        let is_down = match users.label.object {
            ObjectRef::Service(id) => world.services[id].outage.is_some(),
            object => {
                ledger.reasons(session.now()).any(|(vm, down)| ObjectRef::Vm(vm) == object && down.is_some())
            }
        };
        assert_eq!(users.label.mark == Mark::Bad, is_down, "{place}: {users:?}");
        assert!(users.pings.len() <= MAX_PINGS, "{place}");
    }
}
