//! Tests wizards without a browser: what they build, and the messages for bad entries.

use std::collections::BTreeSet;

use lab_kernel::SimDuration;
use lab_session::{Session, Start};
use lab_units::{ClusterId, HostId, LunId, VmId, WindowsVersion};
use lab_view::object::ObjectRef;
use lab_world::Command;
use lab_world::preset::{Preset, WitnessKind};
use lab_world::state::InstanceState;

use super::dry_run::run_dry;
use super::{ALL, Entries, Field, FieldKind, Run, Wizard, apply_defaults, asked, named};
use crate::cluster_address;

pub(crate) fn empty() -> Session {
    Session::new(Start { preset: Preset::Empty, seed: 1 })
}

/// Runs a wizard with these answers, as the page does, and returns its commands.
pub(crate) fn play(
    session: &mut Session,
    name: &str,
    about: Option<ObjectRef>,
    answers: &[(&'static str, &str)],
) -> Vec<Command> {
    let wizard = named(name).unwrap_or_else(|| panic!("there is no wizard {name}"));
    let entered = answers
        .iter()
        .fold(Entries::about(about), |entered, (field, answer)| entered.with(field, (*answer).into()));
    let (steps, entries) = apply_defaults(wizard, session.world(), &entered);
    for (field, _) in answers {
        assert!(
            steps.iter().any(|step| step.fields.iter().any(|f| f.name == *field)),
            "{name} asks no {field}"
        );
    }
    let dry_run = run_dry(session, wizard, &entries, true);
    assert_eq!(dry_run.problem, None, "{name}");
    let mut run = Run::new(wizard, &entries);
    assert_eq!(run.finish(session), Ok(()), "{name}");
    let done = run.done().to_vec();
    assert_eq!(done.len(), dry_run.lines.len(), "{name} does what its summary says");
    done
}

/// The field and error message for these answers.
pub(super) fn problem_text(
    session: &Session,
    name: &str,
    answers: &[(&'static str, &str)],
) -> Option<(&'static str, String)> {
    let wizard = named(name).expect("it is in the list");
    let entered = answers
        .iter()
        .fold(Entries::default(), |entered, (field, answer)| entered.with(field, (*answer).into()));
    let (_, entries) = apply_defaults(wizard, session.world(), &entered);
    run_dry(session, wizard, &entries, false).problem.map(|(field, problem)| (field, problem.sentence()))
}

/// Runs lines of the console, all of which must succeed.
pub(crate) fn run(session: &mut Session, script: &str) {
    let script = format!("$ErrorActionPreference = 'Stop'\n{script}\n'The end'");
    let lines = lab_shell::Shell::new().run(&script, session).lines();
    assert_eq!(lines.last().map(String::as_str), Some("The end"), "{lines:#?}");
}

/// Hosts that are ready for a cluster, with two formatted disks.
fn racked_with(version: WindowsVersion, hosts: u32) -> Session {
    let mut session = empty();
    let script = "'Public', 'iSCSI', 'Heartbeat' | % { $n += 1; New-LabNetwork $_ -Subnet \"10.0.$n.0/24\" }
        $all | % { New-LabHost $_ -Era $era -Edition Datacenter -Memory 48GB }
        'Public', 'iSCSI', 'Heartbeat' | % { Add-LabNic $all -Network $_ }
        New-LabArray ARRAY1 -Kind iSCSI -Pool 4TB -Network iSCSI
        New-LabLun ARRAY1 Quorum 1GB; New-LabLun ARRAY1 Volume1 500GB; Grant-LabLun Quorum, Volume1 -To $all
        New-LabIscsiTarget ARRAY1 -Lun Quorum, Volume1 -AllowMultipleConnections
        $all | % { Install-WindowsFeature Hyper-V, Failover-Clustering -ComputerName $_ -Restart }; Wait-Lab 5m
        New-VMSwitch Users -NetAdapterName Public -ComputerName $all
        Invoke-Command $all { New-IscsiTargetPortal ARRAY1; Get-IscsiTarget | Connect-IscsiTarget -IsPersistent $true }
        Invoke-Command HV1 { 1, 2 | % { Set-Disk $_ -IsOffline $false; Initialize-Disk $_; New-Partition $_ -UseMaximumSize | Format-Volume } }";
    run(
        &mut session,
        &format!("$era = '{}'; $all = 1..{hosts} | % {{ \"HV$_\" }}\n{script}", version.short()),
    );
    session
}

fn two_ready_hosts() -> Session {
    racked_with(WindowsVersion::Ws2008R2, 2)
}

const DISK_WITNESS: (&str, &str) = ("witness", "disk-0");

#[test]
fn a_new_cluster_gets_only_the_initialized_disks_that_all_nodes_see() {
    let mut session = empty();
    let script = "New-LabNetwork Public -Subnet 10.0.1.0/24; New-LabArray A -Kind FibreChannel -Pool 1TB
        'H1', 'H2' | % { New-LabHost $_ -Era 2022; Add-LabNic $_ -Network Public; Install-WindowsFeature Failover-Clustering -ComputerName $_ }
        'Small', 'Large', 'Own', 'Raw' | % { $size += 10GB; New-LabLun A $_ $size | Grant-LabLun -To H1 }
        'Small', 'Large', 'Raw' | % { Grant-LabLun $_ -To H2 }
        Update-HostStorageCache -CimSession H1, H2; Enter-PSSession H1
        1..3 | % { Initialize-Disk $_; New-Partition $_ -UseMaximumSize | Format-Volume }";
    lab_shell::Shell::new().run(script, &mut session);
    assert_eq!(session.world().luns.values().filter(|lun| lun.volume().is_some()).count(), 3);
    assert_eq!(witnesses(&session), ["Disk Small", "Disk Large", "File share", "Cloud", "No witness"]);
    play(&mut session, "cluster", None, &[("validate", "false"), DISK_WITNESS]);
    session.advance_to(session.now() + SimDuration::from_secs(30), u64::MAX);
    let world = session.world();
    assert_eq!(Vec::from_iter(world.luns.ids().filter(|lun| world.clustered(*lun))), [LunId(0), LunId(1)]);
    assert_eq!(world.configured_witness(), Some(lab_cluster::Witness::Disk(LunId(0))));
}

#[test]
fn s1_26_the_wizards_build_a_cluster_whose_vm_can_migrate() {
    let mut session = two_ready_hosts();
    play(&mut session, "validate", None, &[]);
    play(&mut session, "cluster", None, &[DISK_WITNESS]);
    for command in [Command::EnableCsv, Command::AddCsv(LunId(1))] {
        session.submit(command).expect("the disk is in the cluster");
        session.advance_by(SimDuration::from_secs(10));
    }
    play(&mut session, "folders", None, &[]);
    let created = play(&mut session, "vm", None, &[]);
    assert!(
        created.iter().any(|command| matches!(command, Command::AddVmRole(_))),
        "it is proposed to be highly available"
    );
    let world = session.world();
    assert_eq!(world.vms[VmId(0)].path.as_str(), r"C:\ClusterStorage\Volume1\Hyper-V");
    assert_eq!(world.vms[VmId(0)].switch.as_ref().map(|name| name.as_str()), Some("Users"));
    assert_eq!(world.vm_instance(VmId(0)), Some((HostId(0), InstanceState::Running)));
    // S1-56
    let group = world.vms[VmId(0)].group.expect("it is a role");
    let to = world.node_of(HostId(1));
    let order = lab_cluster::Order::Move { group, to, kind: lab_cluster::MoveKind::Live };
    session.submit(Command::Cluster(order)).expect("it can be moved");
    session.advance_by(SimDuration::from_secs(120));
    assert_eq!(session.world().vm_instance(VmId(0)), Some((HostId(1), InstanceState::Running)));
}

#[test]
fn wizards_change_the_witness_and_rename_a_disk() {
    let mut session = two_ready_hosts();
    play(&mut session, "cluster", None, &[("validate", "false"), DISK_WITNESS]);
    play(&mut session, "quorum", None, &[("model", "share")]);
    assert_eq!(session.world().configured_witness(), Some(lab_cluster::Witness::FileShare));
    play(&mut session, "quorum", None, &[("model", "disk-0")]);
    assert_eq!(session.world().configured_witness(), Some(lab_cluster::Witness::Disk(LunId(0))));
    play(&mut session, "rename", None, &[("lun", "1"), ("name", "Machines")]);
    assert!(session.world().name_in_cluster(LunId(1)).is_some_and(|name| name.is("Machines")));
}

fn witness_field(session: &Session) -> Field {
    let all = fields(&super::cluster::CREATE, session, &Entries::default());
    all.into_iter().find(|it| it.name == "witness").expect("it asks for one")
}

fn options(field: &Field) -> &[super::Choice] {
    let FieldKind::Choice(choices) = &field.kind else { panic!("it is a choice") };
    choices
}

fn witnesses(session: &Session) -> Vec<String> {
    options(&witness_field(session)).iter().map(|(_, label)| label.clone()).collect()
}

#[test]
fn cluster_wizard_requires_a_witness_choice() {
    let session = two_ready_hosts();
    assert!(witness_field(&session).is_open);
    assert_eq!(problem_text(&session, "cluster", &[]).map(|(field, _)| field), Some("witness"));
    assert_eq!(witnesses(&session), ["Disk Quorum", "Disk Volume1", "File share", "No witness"]);
    let bad_path = problem_text(&session, "cluster", &[("witness", "share"), ("path", "Votes")]);
    assert_eq!(bad_path.map(|(field, _)| field), Some("path"));
}

#[test]
fn witness_vote_forecast_depends_on_the_windows_version() {
    for (version, hosts, value, count, verdict) in [
        (WindowsVersion::Ws2008R2, 2, "none", "2 votes, 2 needed", "Stops if any host fails"),
        (WindowsVersion::Ws2022, 2, "none", "1 vote, 1 needed", "Stops if HV1 fails"),
        (WindowsVersion::Ws2022, 2, "cloud", "3 votes, 2 needed", "Survives the loss of any host"),
        (WindowsVersion::Ws2008R2, 3, "share", "4 votes, 3 needed", "Survives the loss of any host"),
        (
            WindowsVersion::Ws2022,
            3,
            "share",
            "3 votes, 2 needed; the witness is in reserve",
            "Survives the loss of any host",
        ),
    ] {
        let field = witness_field(&racked_with(version, hosts));
        let outlook = &field.votes[options(&field).iter().position(|it| it.0 == value).expect(value)];
        assert_eq!((&*outlook.count, &*outlook.verdict), (count, verdict), "{version}");
    }
}

#[test]
fn every_witness_is_set_as_chosen_and_matches_its_forecast() {
    let versions = [WindowsVersion::Ws2008R2, WindowsVersion::Ws2012, WindowsVersion::Ws2022];
    for (version, hosts, storage) in versions
        .into_iter()
        .flat_map(|version| [(version, 2, "true"), (version, 2, "false"), (version, 3, "true")])
    {
        let ready = racked_with(version, hosts);
        let field = witness_field(&ready);
        for ((value, _), outlook) in options(&field).iter().zip(&field.votes) {
            let (mut session, case) = (ready.clone(), format!("{version}, {hosts} hosts, {value}"));
            play(&mut session, "cluster", None, &[("storage", storage), ("witness", value)]);
            session.advance_by(SimDuration::from_secs(60));
            assert_eq!(session.world().configured_witness(), super::quorum::model(value).0, "{case}");
            let now = fields(&super::quorum::QUORUM, &session, &Entries::default()).remove(0);
            let at = options(&now).iter().position(|it| it.0 == *value).expect("it is set");
            assert_eq!(now.votes[at], *outlook, "{case}");
            for host in (0..hosts).map(HostId) {
                let mut copy = session.clone();
                copy.submit(Command::CutPower(vec![host])).expect("it has power");
                copy.advance_by(SimDuration::from_secs(120));
                let names = ["any host".to_owned(), copy.world().host_name(host).to_string()];
                let stops = names.iter().any(|name| outlook.verdict == format!("Stops if {name} fails"));
                assert_eq!(copy.world().answering().is_none(), stops, "{case}, without {host:?}");
            }
        }
    }
}

#[test]
fn setting_a_second_clusters_witness_does_not_change_the_first() {
    let mut session = racked_with(WindowsVersion::Ws2022, 4);
    for (hosts, witness) in [("0\n1", "cloud"), ("2\n3", "share")] {
        play(&mut session, "cluster", None, &[("hosts", hosts), ("storage", "false"), ("witness", witness)]);
    }
    let witness = |id| session.world().about(Some(ClusterId(id))).configured_witness();
    assert_eq!([0, 1].map(witness), [lab_cluster::Witness::Cloud, lab_cluster::Witness::FileShare].map(Some));
}

#[test]
fn quorum_wizard_defaults_to_the_current_witness() {
    let mut session = two_ready_hosts();
    play(&mut session, "cluster", None, &[("validate", "false"), DISK_WITNESS]);
    play(&mut session, "quorum", None, &[("model", "share")]);
    let wizard = named("quorum").expect("it is in the list");
    let (_, entries) = apply_defaults(wizard, session.world(), &Entries::about(None));
    assert_eq!(entries.text("model"), "share");
    let dry_run = run_dry(&session, wizard, &entries, true);
    assert_eq!(dry_run.lines, Vec::<String>::new());
    assert_eq!(dry_run.problem.map(|(field, _)| field), Some("model"));
}

#[test]
fn invalid_answers_show_the_consoles_error_beside_their_field() {
    let session = two_ready_hosts();
    type Answers = &'static [(&'static str, &'static str)];
    let cases: [(&str, Answers, &str, &str); 9] = [
        ("cluster", &[("name", "hv1")], "name", "The name 'hv1' is taken."),
        ("vm", &[("name", "  ")], "name", "The name cannot be used."),
        ("vm", &[("memory", "1,5 GB")], "memory", "'1,5 GB' is not a size such as 500GB."),
        ("vm", &[("memory", "0,500 GB")], "memory", "'0,500 GB' is not a size such as 500GB."),
        ("vm", &[("memory", "2,000")], "memory", "'2,000' is not a size such as 500GB."),
        ("vm", &[("memory", "much")], "memory", "'much' is not a size such as 500GB."),
        ("vm", &[("memory", " ")], "memory", "Enter a size such as 500GB."),
        ("vm", &[("memory", "1MB")], "memory", "A VM in the lab can have 32 MB to 12 TB of memory"),
        ("cluster", &[("hosts", "")], "hosts", "No host was specified."),
    ];
    for (wizard, answers, field, words) in cases {
        let problem_text = problem_text(&session, wizard, answers);
        let (at, sentence) = problem_text.unwrap_or_else(|| panic!("{wizard} says nothing to {answers:?}"));
        assert_eq!(at, field, "{wizard} {answers:?}: {sentence}");
        assert!(sentence.starts_with(words), "{wizard} {answers:?}: {sentence}");
    }
}

#[test]
fn a_wizard_dry_run_does_not_change_the_lab() {
    let session = two_ready_hosts();
    let before = (session.digest(), session.now(), session.journal().len());
    for wizard in ALL {
        let (_, entries) = apply_defaults(wizard, session.world(), &Entries::default());
        run_dry(&session, wizard, &entries, true);
    }
    assert_eq!((session.digest(), session.now(), session.journal().len()), before);
}

#[test]
fn every_wizard_opens_in_every_world() {
    let presets = [Preset::Empty, Preset::TwoNodeCsv(lab_units::WindowsVersion::Ws2008R2)];
    for session in presets.map(|preset| Session::new(Start { preset, seed: 1 })) {
        let objects = [
            None,
            Some(ObjectRef::FIRST_CLUSTER),
            Some(ObjectRef::Host(HostId(9))),
            Some(ObjectRef::Lun(LunId(0))),
        ];
        for (wizard, about) in ALL.iter().flat_map(|wizard| objects.map(|about| (wizard, about))) {
            let (steps, entries) = apply_defaults(wizard, session.world(), &Entries::about(about));
            assert!(!steps.is_empty(), "{}", wizard.name);
            run_dry(&session, wizard, &entries, false);
            for field in steps.iter().flat_map(|step| &step.fields) {
                let FieldKind::Choice(choices) = &field.kind else { continue };
                let answer = entries.text(field.name);
                assert!(
                    field.is_open || choices.is_empty() || choices.iter().any(|(value, _)| value == answer),
                    "{} {}",
                    wizard.name,
                    field.name
                );
            }
        }
    }
}

#[test]
fn only_a_choice_that_no_longer_exists_is_reset() {
    let session = two_ready_hosts();
    let wizard = named("vm").expect("it is in the list");
    let entered = Entries::default().with("host", "77".into()).with("name", "Mine".into());
    let (_, entries) = apply_defaults(wizard, session.world(), &entered);
    assert_eq!((entries.text("host"), entries.text("name")), ("0", "Mine"));
}

#[test]
fn wizard_names_are_unique_and_match_the_wizard_list() {
    assert!(
        crate::offer::all(None).filter(|it| !it.is_replaced()).map(|it| it.name).eq(ALL.map(|it| it.name))
    );
    for wizard in ALL {
        assert_eq!(ALL.iter().filter(|other| other.name == wizard.name).count(), 1, "{}", wizard.name);
    }
}

fn three_node_cluster(version: WindowsVersion) -> Session {
    Session::new(Start { preset: Preset::Cluster { nodes: 3, witness: WitnessKind::Disk, version }, seed: 1 })
}

#[test]
fn s0_36_a_guest_cluster_on_shared_vhdx_is_deployed_without_touching_the_san() {
    let mut session = three_node_cluster(WindowsVersion::Ws2012R2);
    for _ in 0..2 {
        let done = play(&mut session, "guest-cluster", None, &[("second", "true")]);
        assert!(!done.iter().any(|it| matches!(it, Command::AddLun(_) | Command::GrantLun { .. })));
    }
    play(&mut session, "balanced", Some(ObjectRef::Cluster(ClusterId(1))), &[("count", "3")]);
    let world = session.world();
    let places: Vec<_> =
        world.services.values().map(|it| lab_view::service::runs_on(world, it).join(" ")).collect();
    assert_eq!(places, ["G2", "GB2", "WEB1 WEB2 WEB3"]);
}

#[test]
fn s0_21_s0_22_s0_27_each_storage_choice_shows_its_warning() {
    let (session, wizard) =
        (three_node_cluster(WindowsVersion::Ws2012), named("guest-cluster").expect("it is in the list"));
    let help = |kind: &str| {
        apply_defaults(wizard, session.world(), &Entries::default().with("storage", kind.into())).0[2].fields
            [0]
        .help
    };
    assert!(help("0").contains("vendor's support statement"));
    assert!(help("2").contains("no Receive Side Scaling") && help("2").contains("several virtual adapters"));
}

#[test]
fn a_wizard_changes_the_cluster_that_it_was_opened_on() {
    let mut session = three_node_cluster(WindowsVersion::Ws2022);
    play(&mut session, "guest-cluster", None, &[]);
    play(&mut session, "quorum", Some(ObjectRef::Cluster(ClusterId(1))), &[("model", "share")]);
    let witness = |id| session.world().about(Some(ClusterId(id))).configured_witness();
    assert_eq!(
        [0, 1].map(witness),
        [lab_cluster::Witness::Disk(LunId(1)), lab_cluster::Witness::FileShare].map(Some)
    );
}

#[test]
fn guest_cluster_wizard_reports_invalid_input_beside_its_field() {
    let mut session = three_node_cluster(WindowsVersion::Ws2012R2);
    assert_eq!(
        problem_text(&session, "guest-cluster", &[("count", "65")]),
        Some(("count", "'65' is not a number from 2 to 64.".into()))
    );
    play(&mut session, "guest-cluster", None, &[("count", "16")]);
    for (field, answer) in [("prefix", "G"), ("name", "GUEST1")] {
        assert_eq!(
            problem_text(&session, "guest-cluster", &[(field, answer)]).map(|(at, _)| at),
            Some(field)
        );
    }
}

#[test]
fn quorum_wizard_can_change_from_any_witness_to_any_other() {
    let mut session = three_node_cluster(WindowsVersion::Ws2022);
    let places: [(&str, &str, &str); 5] = [
        ("share", "path", r"\\FS1\Votes"),
        ("cloud", "account", "first"),
        ("cloud", "account", "second"),
        ("share", "path", r"\\FS1\Votes"),
        ("share", "path", r"\\FS2\Votes"),
    ];
    for (model, field, place) in places {
        play(&mut session, "quorum", None, &[("model", model), (field, place)]);
        let witness = lab_view::cluster::cluster(session.world()).and_then(|view| view.witness);
        assert_eq!(witness.map(|it| (it.name.to_string(), it.state.1)), Some((place.to_owned(), "online")));
    }
    for (path, words) in [("Votes", "is not a path such as"), (r"\\N1\Votes", "N1")] {
        let (field, sentence) = problem_text(&session, "quorum", &[("path", path)]).expect("it is refused");
        assert!(field == "path" && sentence.contains(words), "{sentence}");
    }
    assert!(!wizard_text(&three_node_cluster(WindowsVersion::Ws2012R2), "quorum").contains("cloud witness"));
}

fn fields(wizard: &Wizard, session: &Session, entered: &Entries) -> Vec<Field> {
    apply_defaults(wizard, session.world(), entered).0.into_iter().flat_map(|step| step.fields).collect()
}

/// The labels and options of a wizard, as one text.
fn wizard_text(session: &Session, name: &str) -> String {
    format!("{:?}", fields(named(name).expect("it is in the list"), session, &Entries::default()))
}

#[test]
fn wizards_offer_only_features_of_the_labs_windows_version() {
    let [old, new] = [WindowsVersion::Ws2008R2, WindowsVersion::Ws2022]
        .map(|version| Session::new(Start { preset: Preset::TwoNodeCsv(version), seed: 1 }));
    for (name, words) in [("quorum", "cloud witness"), ("cluster", "Cloud"), ("vm", "UEFI")] {
        assert!(
            !wizard_text(&old, name).contains(words) && wizard_text(&new, name).contains(words),
            "{words}"
        );
    }
    for name in ["balancer", "upgrade"] {
        let wizard = named(name).expect("it is in the list");
        assert!(wizard.obstacle(&old).is_some() && wizard.obstacle(&new).is_none(), "{name}");
    }
}

#[test]
fn s1_43_cluster_wizard_validates_and_sets_the_ip_address() {
    let mut session = two_ready_hosts();
    let cases = [
        ("10.0.1", "is not an address"),
        ("10.9.9.9", "is not on a network"),
        ("10.0.1.255", "the whole network"),
        (session.world().nics.values().next().expect("there are adapters").address.as_str(), "is in use"),
    ];
    for (address, words) in cases {
        let (field, sentence) =
            problem_text(&session, "cluster", &[("address", address)]).expect("it is refused");
        assert!(field == "address" && sentence.contains(words), "{sentence}");
    }
    play(&mut session, "cluster", None, &[("address", " 10.0.1.50 "), DISK_WITNESS]);
    let line = "(Get-ClusterResource 'Cluster IP Address' | Get-ClusterParameter Address).Value";
    assert_eq!(lab_shell::Shell::new().run(line, &mut session).lines(), ["10.0.1.50"]);
    let line = "Get-ClusterResource 'Cluster IP Address' | Set-ClusterParameter Address 10.0.1.60";
    lab_shell::Shell::new().run(line, &mut session);
    assert_eq!(cluster_address::static_addresses(session.world()), ["10.0.1.60"]);
}

#[test]
fn a_field_required_by_a_lesson_counts_as_missing_until_filled_in() {
    let (session, wizard) = (two_ready_hosts(), named("cluster").expect("it is in the list"));
    let labels =
        ["Nodes", "Name of the cluster", "Add the disks that all nodes see", "Witness"].map(String::from);
    let open = |answers: &[(&'static str, &str)]| {
        let entered =
            answers.iter().fold(Entries::default(), |all, (name, answer)| all.with(name, (*answer).into()));
        let (mut steps, entries) = apply_defaults(wizard, session.world(), &entered);
        asked::clear_defaults(&mut steps, &labels, &entered, &entries);
        steps
            .iter()
            .flat_map(|step| &step.fields)
            .filter(|it| it.is_open)
            .map(|it| it.name)
            .collect::<Vec<_>>()
    };
    assert_eq!(open(&[]), ["hosts", "name", "storage", "witness"]);
    assert_eq!(
        open(&[("hosts", ""), ("name", " "), ("storage", "false"), ("witness", "disk-7")]),
        ["hosts", "name", "witness"]
    );
    assert!(open(&[("hosts", "1"), ("name", "A"), ("storage", "true"), ("witness", "none")]).is_empty());
}

#[test]
fn lesson_field_list_contains_every_wizard_field_label() {
    let mut labels = BTreeSet::new();
    let mut old = two_ready_hosts();
    play(&mut old, "cluster", None, &[DISK_WITNESS]);
    for session in &[
        old,
        with_spaces(3, WitnessKind::Cloud, false),
        Session::new(Start { preset: Preset::TwoNodeCsv(WindowsVersion::Ws2022), seed: 1 }),
    ] {
        for wizard in ALL {
            for field in fields(wizard, session, &Entries::default()) {
                labels.insert(field.label);
                let FieldKind::Choice(choices) = field.kind else { continue };
                for (value, _) in choices {
                    let entered = Entries::default().with(field.name, value);
                    labels.extend(fields(wizard, session, &entered).iter().map(|it| it.label));
                }
            }
        }
    }
    assert!(labels.iter().all(|label| !label.contains(',')), "a comma separates the labels of `ask:`");
    let listed = lab_lessons::selftest::WIZARD_FIELDS.lines().take_while(|line| !line.is_empty()).collect();
    let differences: Vec<_> = labels.symmetric_difference(&listed).collect();
    assert!(differences.is_empty(), "add to or remove from lab-lessons/wizard-fields.txt: {differences:#?}");
}

pub(super) fn with_spaces(nodes: u32, witness: WitnessKind, is_bare: bool) -> Session {
    Session::new(Start {
        preset: Preset::Spaces { nodes, witness, version: WindowsVersion::Ws2025, is_bare },
        seed: 1,
    })
}

#[test]
fn s2d_wizards_forecast_the_fault_tolerance_of_each_design() {
    let (ok, few, both) = ("online", "too few copies", "both quorums lost");
    let table = [
        (2, WitnessKind::Cloud, "Two-way mirror", [few, ok, few, both]),
        (2, WitnessKind::Cloud, "Nested parity, 20 % mirror", [ok, ok, ok, both]),
        (3, WitnessKind::Cloud, "Three-way mirror", [ok, ok, ok, both]),
        (4, WitnessKind::None, "Dual parity", [ok, ok, ok, both]),
        (4, WitnessKind::Cloud, "Parity, 20 % mirror", [ok; 4]),
    ];
    for (nodes, witness, kind, outcomes) in table {
        let mut session = with_spaces(nodes, witness, true);
        let (steps, _) = apply_defaults(&super::spaces::ENABLE, session.world(), &Entries::default());
        let row = steps[0].designs.iter().flat_map(|it| &it.rows).find(|row| row.name == kind);
        assert_eq!(row.map(|it| it.outcomes), Some(outcomes), "{kind}");
        assert_eq!(play(&mut session, "s2d", None, &[("media", "3")]).len(), 3);
        play(&mut session, "volume", None, &[("kind", kind)]);
        assert_eq!(session.world().csvs.len(), 1);
        assert!(problem_text(&session, "volume", &[("size", "900TB")]).is_some());
    }
}

#[test]
fn an_unavailable_wizard_names_the_missing_prerequisite() {
    let obstacle = |wizard: &Wizard| wizard.obstacle(&empty()).map(|it| it.sentence());
    assert!(ALL.into_iter().filter_map(obstacle).all(|words| !words.contains("''")));
    assert_eq!(named("vm").and_then(obstacle).as_deref(), Some("There is no host to choose. Add one first."));
    assert!(named("cloud-offering").and_then(obstacle).is_some());
}

#[test]
fn the_networks_for_live_migration_are_listed_in_their_order_of_preference() {
    let mut session = Session::new(Start { preset: Preset::TwoNodeCsv(WindowsVersion::Ws2022), seed: 1 });
    play(&mut session, "migration", None, &[("networks", "2\n0")]);
    let (steps, _) = apply_defaults(&super::cluster::MIGRATION, session.world(), &Entries::default());
    let FieldKind::Many(choices) = &steps[0].fields[0].kind else { panic!("it is a list of boxes") };
    assert_eq!([&choices[0].0, &choices[1].0], ["2", "0"]);
}

#[test]
fn guest_cluster_wizard_script_runs_in_the_console() {
    let (mut session, wizard) = (three_node_cluster(WindowsVersion::Ws2012R2), &super::guests::CLUSTER);
    let (_, entries) = apply_defaults(wizard, session.world(), &Entries::default());
    let script = run_dry(&session, wizard, &entries, true).lines.join("\n");
    let outcome =
        lab_shell::Shell::new().run(&format!("$ErrorActionPreference = 'Stop'\n{script}"), &mut session);
    assert_eq!(session.world().services.len(), 1, "{script}\n{:#?}", outcome.lines());
}

fn session_after(script: &str) -> Session {
    let mut session = Session::new(Start { preset: Preset::TwoNodeCsv(WindowsVersion::Ws2019), seed: 1 });
    lab_shell::Shell::new().run(script, &mut session);
    session
}

/// The problem that the summary shows.
fn predicted_problem(session: &Session, name: &str, entered: &Entries) -> String {
    let wizard = named(name).expect("it is in the list");
    let (_, entries) = apply_defaults(wizard, session.world(), entered);
    run_dry(session, wizard, &entries, true).problem.map(|(_, it)| it.sentence()).unwrap_or_default()
}

#[test]
fn proposed_live_migration_networks_are_the_current_ones() {
    let mut session = session_after("");
    let before = session.world().migration_networks();
    assert_eq!(play(&mut session, "migration", None, &[]), [Command::SetMigrationNetworks(before)]);
}

#[test]
fn wizard_summary_warns_of_steps_that_would_fail() {
    let none = Entries::default();
    assert!(
        predicted_problem(&session_after("Suspend-ClusterNode HV1"), "upgrade", &none)
            .contains("not drained")
    );
    assert!(
        predicted_problem(&session_after("Suspend-ClusterNode HV2"), "upgrade", &none)
            .contains("no other node is up")
    );
    let held = session_after("Invoke-LabFault BackupRunning SQL1");
    assert!(predicted_problem(&held, "upgrade", &none).starts_with("Not every role"));
    let said = predicted_problem(&session_after(""), "vm", &none.with("memory", "100GB".into()));
    assert!(said.starts_with("The wizard would time out") && said.contains("memory"), "{said}");
}

#[test]
fn migration_network_wizard_shows_the_current_setting() {
    let wizard = named("migration").expect("it is in the list");
    let (steps, _) =
        apply_defaults(wizard, session_after("Set-LabMigrationNetwork Public").world(), &Entries::default());
    assert!(steps[0].words.ends_with("Chosen so far: Public."), "{}", steps[0].words);
}
