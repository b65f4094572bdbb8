//! What the page shows of the presets, without a browser.

mod actions;
mod building;
mod palette;
mod result;
mod sites;
mod trouble;
mod votes;

use std::rc::Rc;

use lab_session::explore::{Explorer, Matrix};
use lab_session::{Session, Start};
use lab_stage::build::Focus;
use lab_stage::scene::{FlowKind, Scene};
use lab_units::WindowsVersion;
use lab_units::map::Set;
use lab_world::preset::{Preset, WitnessKind};

use crate::features::details::model::details;
use crate::features::quorum::model::Timing;
use crate::features::tree::view::TreeRow;
use crate::features::{migration, quorum, tree};
use crate::state::actions::actions;
use crate::state::console::ConsoleShell;
use crate::state::lab::Lab;
use crate::state::link;
use crate::state::object::ObjectRef;
use crate::state::route::Route;
use crate::widget::status::Mark;

fn rows(session: &Session, closed: &Set<String>) -> Vec<TreeRow> {
    tree::model::rows(session, &tree::model::lines(session.world(), closed))
}

fn two_nodes() -> Session {
    Session::new(Start { preset: Preset::TwoNodeCsv(WindowsVersion::Ws2008R2), seed: 1 })
}

fn scene(session: &Session) -> Scene {
    lab_stage::build::scene(session, &mut Default::default(), &Focus { selected: None, hidden: &[] })
}

fn hosts(session: &Session) -> Vec<lab_stage::scene::Host> {
    scene(session).groups.into_iter().flat_map(|group| group.hosts).collect()
}

#[test]
fn two_node_cluster_shows_hosts_networks_storage_and_vms() {
    let session = two_nodes();
    let (view, hosts) = (scene(&session), hosts(&session));
    assert_eq!((hosts.len(), view.networks.len(), view.arrays.len()), (2, 4, 1));
    assert_eq!(hosts.iter().map(|host| host.vms.len()).sum::<usize>(), 3);
    assert!(hosts.iter().all(|host| host.label.mark == Mark::Ok && host.cables.len() == 4));
}

#[test]
fn tree_has_every_object_of_the_diagram() {
    let session = two_nodes();
    let keys: Set<String> = rows(&session, &Set::new()).iter().map(|r| r.key.to_string()).collect();
    let (view, hosts) = (scene(&session), hosts(&session));
    let machines = hosts.iter().flat_map(|host| host.vms.iter().map(|vm| &vm.label).chain([&host.label]));
    let storage =
        view.arrays.iter().flat_map(|it| it.disks.iter().map(|disk| &disk.label).chain([&it.label]));
    for label in machines.chain(storage) {
        assert!(keys.contains(&label.object.key()), "{} is missing", label.name);
    }
}

/// Roles stay listed while their state is unknown.
#[test]
fn roles_show_their_last_known_state_while_no_node_responds() {
    let mut session = two_nodes();
    let roles = |session: &Session| {
        let rows = rows(session, &Set::new());
        let folder = rows.iter().position(|row| row.key == "folder-roles").expect("there is a cluster");
        let below = rows.iter().filter(|row| row.parent == Some(folder));
        (rows[folder].note.to_string(), below.map(|row| row.label.to_string()).collect::<Vec<_>>())
    };
    let (before, names) = roles(&session);
    assert_eq!((before.as_str(), names.len()), ("3", 3));
    let all = session.world().hosts.ids().collect();
    session.submit(lab_world::Command::CutPower(all)).expect("they have power");
    session.advance_by(lab_kernel::SimDuration::from_secs(30));
    assert_eq!(roles(&session), ("3, last known".to_owned(), names));
    let listed = lab_view::roles::roles(session.world());
    assert!(listed.len() == 3 && listed.iter().all(|role| role.status == "Off"), "{listed:?}");
}

#[test]
fn collapsed_folder_hides_only_its_contents() {
    let session = two_nodes();
    let all = rows(&session, &Set::new());
    let folded = rows(&session, &Set::from(["folder-roles".to_owned()]));
    assert_eq!(all.len() - folded.len(), all.iter().filter(|r| r.key.starts_with("vm-")).count());
    assert!(folded.iter().any(|r| r.key == "folder-nodes"));
}

#[test]
fn every_object_of_the_tree_has_details() {
    let session = two_nodes();
    for row in rows(&session, &Set::new()) {
        if let Some(object) = ObjectRef::parse(&row.key) {
            let view = details(&session, object).unwrap_or_else(|| panic!("{} has none", row.label));
            assert!(!view.properties.is_empty(), "{}", row.label);
        }
    }
}

#[test]
fn an_lbfo_team_has_details_with_and_without_a_virtual_switch() {
    let mut session = Session::new(Start { preset: Preset::TwoNodeCsv(WindowsVersion::Ws2012R2), seed: 1 });
    let mut shell = lab_shell::Shell::default();
    shell.run("New-NetLbfoTeam Team1 -TeamMembers Heartbeat -CimSession HV1 -Confirm:$false", &mut session);
    let team = ObjectRef::Switch(session.world().teams()[0].adapter);
    assert_eq!(details(&session, team).expect("the stage selects it").kind, "Team");
    assert!(actions(session.world(), team).iter().any(|it| it.label == "Unplug Heartbeat of HV1"));
    shell.run(
        "New-VMSwitch T -NetAdapterName Team1 -ComputerName HV1; Disable-LabNic HV1 Team1",
        &mut session,
    );
    assert_eq!(details(&session, team).expect("it has a switch").state, "No uplink");
}

#[test]
fn cutting_power_marks_the_host_lost_and_offers_to_turn_it_on() {
    let mut session = two_nodes();
    let host = session.world().hosts.ids().next().expect("has hosts");
    let cut = actions(session.world(), ObjectRef::Host(host))
        .into_iter()
        .find(|d| d.label.starts_with("Cut power"));
    session.submit(cut.expect("is offered").command).expect("is allowed");
    assert_eq!(hosts(&session)[0].label.mark, Mark::Bad);
    let offers = actions(session.world(), ObjectRef::Host(host));
    assert!(offers.iter().any(|d| d.label.starts_with("Switch") && session.admit(&d.command).is_ok()));
}

#[test]
fn every_failure_of_the_catalogue_is_offered_somewhere() {
    let guests =
        crate::state::lab::Lab::open(&crate::state::route::Route::Guests).expect("it is a lab").session;
    let mut spaces = Lab::open(&Route::Spaces).expect("it is a lab").session;
    let racks =
        "New-ClusterFaultDomain -Name R1 -Type Rack; Set-ClusterFaultDomain -Name N1 -Parent R1; Wait-Lab 5s";
    lab_shell::Shell::default().run(racks, &mut spaces);
    let drive = spaces.world().drives().next().expect("it has drives");
    let mut all = crate::state::actions::drives::of_drive(spaces.world(), drive);
    let sites = Lab::open(&Route::TwoSites).expect("it is a lab").session;
    for session in [two_nodes(), guests, spaces, sites] {
        let objects = rows(&session, &Set::new()).into_iter().filter_map(|row| ObjectRef::parse(&row.key));
        for object in objects.chain(session.world().nics.ids().map(ObjectRef::Cable)) {
            all.extend(actions(session.world(), object));
            all.extend(crate::state::actions::setup::more_actions(session.world(), object));
        }
    }
    let listed = |kind: &&lab_world::fault::Kind| kind.name != crate::state::actions::POWER_LOSS_FAULT;
    assert!(all.iter().any(|action| action.label.starts_with("Cut power to")));
    for kind in lab_world::fault::ALL.iter().filter(listed) {
        assert!(
            all.iter().any(|action| action.label.starts_with(kind.title) && action.breaks),
            "{}",
            kind.name
        );
    }
}

#[test]
fn watch_page_starts_with_a_running_migration() {
    let mut lab = Lab::open(&Route::Watch).expect("is a lab");
    assert!(lab.is_running && lab.subject.is_some());
    lab.session.advance_by(lab_kernel::SimDuration::from_secs(5));
    let view = scene(&lab.session);
    assert_eq!(view.flows.iter().filter(|flow| flow.kind == FlowKind::Memory).count(), 1);
    let copy = view.copy.expect("memory is being copied");
    assert_ne!(copy.from, copy.to);
    let from =
        hosts(&lab.session).into_iter().find(|host| host.label.object == copy.from).expect("it is drawn");
    assert!(
        from.vms.iter().any(
            |vm| Some(vm.label.object) == lab.subject.map(ObjectRef::Vm) && vm.label.mark == Mark::Moving
        )
    );
}

#[test]
fn every_click_prints_the_equivalent_command() {
    let mut lab = Lab::open(&Route::Break).expect("is a lab");
    let host = lab.session.world().hosts.ids().next().expect("has hosts");
    let cut = actions(lab.session.world(), ObjectRef::Host(host))
        .into_iter()
        .find(|d| d.label.starts_with("Cut power"));
    lab.submit(cut.expect("is offered").command).expect("is allowed");
    let line = lab.console.lines().last().expect("was printed").text.to_string();
    assert_eq!(line, "Stop-LabHost HV1 -TurnOff");
    let mut typed = Lab::open(&Route::Break).expect("is a lab");
    let mut shell = crate::features::console::shell::ShellAdapter::default();
    shell.begin(line.into()).unwrap_or_else(|blocks| panic!("{}", blocks.text));
    while shell.advance(&mut typed.session, &(Rc::new(|| true) as lab_shell::IsOver)).1.is_some() {}
    assert_eq!(typed.session.digest(), lab.session.digest());
}

#[test]
fn compared_branch_is_simulated_until_its_outage_ends() {
    let mut lab = Lab::open(&Route::Free).expect("is a lab");
    let script = "Stop-LabHost HV1 -TurnOff; Wait-Lab 17s; New-LabBranch other";
    lab_shell::Shell::new().run(script, &mut lab.session);
    lab.compare_with("main").expect("it is another branch").at_once(&mut lab);
    let end = &lab.compared_branch().expect("it is compared").end;
    let lost = lab_view::availability::availability(end.model(), end.log(), end.now())[0].lost;
    assert!((240..330).contains(&(lost.as_millis() / 1_000)), "{lost}");
}

#[test]
fn client_chart_shows_the_end_of_a_failed_migrations_blackout() {
    let mut lab = Lab::open(&Route::Free).expect("is a lab");
    let script =
        "Use-LabPreset two-node-csv -Era 2022 -Seed 1; Invoke-LabFault HostPowerLost HV2 -At StopAndCopy
        Move-ClusterVirtualMachineRole SQL1 -Node HV2 -Wait 0; Wait-Lab 200s";
    lab_shell::Shell::new().run(script, &mut lab.session);
    let view = &lab_view::migration::migrations(lab.session.world(), lab.session.now())[0];
    let failed = lab_view::moves::of_migration(lab.session.world(), view.id, lab.session.now());
    assert_eq!(failed.downtime().as_millis() / 1_000, 20);
    let Some(lab_charts::Spec::Client(client)) = migration::model::client(&lab, view) else {
        panic!("SQL1 has users")
    };
    assert_eq!(client.own.pings[0].0, (view.started.as_nanos() + 1).next_multiple_of(1_000_000_000));
}

#[test]
fn event_rows_link_to_their_causes() {
    let mut lab = Lab::open(&Route::Watch).expect("is a lab");
    lab.session.advance_by(lab_kernel::SimDuration::from_secs(600));
    let count = lab.session.log().len();
    let all: Vec<_> =
        (0..count).filter_map(|at| crate::features::events::list::row(&lab.session, at)).collect();
    assert!(all.is_sorted_by_key(|row| row.serial) && !all.is_empty());
    let done = all.iter().rev().find(|row| row.text.contains("runs on") || row.text.contains("moved"));
    let event = lab_kernel::EventId(done.expect("the move ended").serial as u32);
    let why = lab_explain::why(&lab.session, event).expect("it is in the log");
    assert_eq!(
        why.words(&lab.session, lab_explain::Place::Alone).cause,
        "The cause: an administrator ordered a move of SQL1."
    );
    assert_eq!(lab_explain::why(&lab.session, lab_kernel::EventId(u32::MAX)), None);
}

#[test]
fn a_shared_link_restores_the_same_run() {
    let mut lab = Lab::open(&Route::Watch).expect("is a lab");
    lab.session.advance_by(lab_kernel::SimDuration::from_secs(30));
    let fragment = link::fragment(&lab, Default::default()).expect("fits");
    let Route::Link(link) = Route::parse(&fragment) else { panic!("{fragment} is no link") };
    let mut playing = link::decode(&link).expect("opens");
    let again = loop {
        if let Some(session) = playing.advance(16) {
            break session;
        }
    };
    assert_eq!(again.session.digest(), lab.session.digest());
    assert!(link::decode("r1.rubbish~0").is_err());
}

fn matrix_of(nodes: u32, witness: WitnessKind) -> (Session, Matrix) {
    let session = Session::new(Start {
        preset: Preset::Cluster { nodes, witness, version: WindowsVersion::Ws2022 },
        seed: 1,
    });
    let mut explorer = Explorer::new(&session).unwrap_or_else(|refusal| panic!("{refusal}"));
    explorer.advance(u64::MAX);
    let matrix = explorer.matrix().clone();
    (session, matrix)
}

/// The row and column headers of each cell must match its bits.
#[test]
fn matrix_cells_match_their_row_and_column_headers() {
    for (nodes, witness) in
        [(1, WitnessKind::None), (2, WitnessKind::Disk), (3, WitnessKind::None), (5, WitnessKind::FileShare)]
    {
        let (session, matrix) = matrix_of(nodes, witness);
        for most_bits in [3, 4] {
            let view = quorum::model::grid(session.world(), &matrix, Timing::Any, most_bits);
            let columns = view.rows[0].places.len();
            assert!(view.rows.iter().all(|row| row.places.len() == columns) && columns <= 1 << most_bits);
            let mut left: Vec<Vec<bool>> = vec![Vec::new(); view.rows.len()];
            for (index, row) in view.rows.iter().enumerate() {
                for edge in &row.edges {
                    let lost = edge.lost.expect("a voter");
                    left[index..index + edge.span].iter_mut().for_each(|bits| bits.push(lost));
                }
            }
            for (index, row) in view.rows.iter().enumerate() {
                for (column, place) in row.places.iter().enumerate() {
                    let above = view.head.iter().map(|head| {
                        let spread =
                            head.edges.iter().flat_map(|edge| std::iter::repeat_n(edge.lost, edge.span));
                        spread.collect::<Vec<_>>()[column].expect("a voter")
                    });
                    let bits = left[index].iter().copied().chain(above);
                    let blocks = bits.fold(0, |bits, lost| bits << 1 | usize::from(lost));
                    assert_eq!(blocks, *place, "{nodes} {witness:?} {most_bits}");
                }
            }
        }
    }
}

#[test]
fn quorum_matrix_of_a_large_cluster_is_grouped_by_failed_node_count() {
    let (session, matrix) = matrix_of(12, WitnessKind::Disk);
    let view = quorum::model::grid(session.world(), &matrix, Timing::AtOnce, 4);
    let labels: Vec<_> = view.rows.iter().map(|row| row.label.clone().expect("words").to_string()).collect();
    assert_eq!(labels, ["witness up", "witness lost"]);
    assert_eq!(view.cells[6].label, "6 of 12 nodes lost: survives");
    assert_eq!(view.cells[7].label, "7 of 12 nodes lost: stops");
    let narrow = quorum::model::grid(session.world(), &matrix, Timing::AtOnce, 3);
    assert_eq!(narrow.rows.iter().map(|row| row.places.len()).collect::<Vec<_>>(), [9, 4, 9, 4]);
}

#[test]
fn matrix_cell_gives_a_reason_and_a_run_to_simulate() {
    let (session, matrix) = matrix_of(3, WitnessKind::None);
    let detail = quorum::model::detail(session.world(), &matrix, 0b101, Timing::Any).expect("N1 and N3");
    assert_eq!(detail.title, "N1 and N3 lost");
    assert!(
        detail.because.starts_with("If they fail at once: 1 of 3 votes left, 2 needed."),
        "{}",
        detail.because
    );
    let runs: Vec<_> = detail.runs.iter().map(|(words, alive, _)| (words.as_str(), *alive)).collect();
    assert_eq!(runs, [("N1 and N3 at once", false), ("N1, then N3", true), ("N3, then N1", false)]);
}

fn full_room() -> Session {
    Session::new(Start {
        preset: Preset::Datacenter { nodes: 16, luns: 4, vms: 200, version: WindowsVersion::Ws2022 },
        seed: 1,
    })
}

#[test]
fn a_large_lab_counts_every_vm_once() {
    let mut session = full_room();
    let counted = |session: &Session| hosts(session).iter().map(|host| host.counts.all).sum::<u32>();
    assert_eq!((hosts(&session).len(), counted(&session)), (16, 200));
    assert_eq!(scene(&session).summary, "16 of 16 hosts up; VMs: 200 running.");
    let host = session.world().hosts.ids().nth(3).expect("there are 16");
    session.submit(lab_world::Command::CutPower(vec![host])).expect("it is on");
    assert_eq!(hosts(&session)[3].label.mark, Mark::Bad);
    // Isolated for four minutes first; then its VMs start elsewhere (facts: membership §5).
    session.advance_by(lab_kernel::SimDuration::from_secs(360));
    assert_eq!((hosts(&session)[3].counts.all, counted(&session)), (0, 200));
    assert_eq!(scene(&session).summary, "15 of 16 hosts up; VMs: 200 running.");
}

#[test]
fn tree_rows_have_the_correct_parent_and_depth() {
    let session = full_room();
    let lines = tree::model::lines(session.world(), &Set::new());
    let rows = tree::model::rows(&session, &lines);
    assert_eq!(lines.len(), rows.len());
    for row in &rows {
        let parent = row.parent.map(|at| &rows[at]);
        assert_eq!(parent.map_or(0, |parent| parent.depth + 1), row.depth, "{}", row.label);
        assert!(parent.is_none_or(|parent| parent.open == Some(true)), "{}", row.label);
    }
    let alone = tree::model::rows(&session, &lines[7..9]);
    assert_eq!(alone[..], rows[7..9], "a part says what the whole says");
}

#[test]
fn a_guest_cluster_lists_the_networks_that_it_shares_with_its_hosts() {
    let mut session = two_nodes();
    assert!(
        lab_shell::Shell::new().run("Use-LabPreset guest-cluster -Era 2012R2", &mut session).error.is_none()
    );
    let (world, rows) = (session.world(), rows(&session, &Set::new()));
    for cluster in world.clusters.ids() {
        let own = rows.iter().filter(|row| row.is_guest == world.is_guest_cluster(cluster));
        let selected = own.filter_map(|row| ObjectRef::parse(&row.selection_key()));
        let listed: Vec<_> = selected.filter(|it| matches!(it, ObjectRef::Network(_))).collect();
        let in_console = world.about(Some(cluster)).networks_by_subnet();
        assert_eq!(listed, Vec::from_iter(in_console.iter().map(|it| ObjectRef::Network(it.switch))));
    }
    assert_eq!(rows.iter().map(|row| row.key.to_string()).collect::<Set<_>>().len(), rows.len());
}

#[test]
fn a_sample_script_runs_under_its_file_name() {
    let mut console = Lab::open(&Route::Build).expect("a lab opens").console;
    console.propose_sample("Count.ps1", "1\n2\n");
    let text = console.proposal.take().expect("it is proposed");
    assert_eq!(console.request(text).part_of.as_deref(), Some("Count.ps1"));
    assert_eq!(console.request("3\n4".into()).part_of, None);
}
