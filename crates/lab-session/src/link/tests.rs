//! Round trips of links, and every way in which a link can be wrong.

use lab_cluster::{MoveKind, Order};
use lab_kernel::{Rng, SimDuration, SimTime};
use lab_units::{Bytes, GroupId, HostId, NetworkId, NodeId, VmId, WindowsVersion};
use lab_world::Command;
use lab_world::command::{NetworkSpec, VmSpec};
use lab_world::preset::{Preset, Step, WitnessKind};

use super::cells::{Row, Writer};
use super::*;
use crate::branch::{Branch, Undone};

fn at(secs: u64) -> SimTime {
    SimTime::ZERO + SimDuration::from_secs(secs)
}

fn two_nodes() -> Session {
    Session::new(Start { preset: Preset::TwoNodeCsv(WindowsVersion::Ws2008R2), seed: 7 })
}

/// A recipe of one of every kind of command; the lab would refuse many of them.
fn all_commands() -> Recipe {
    let times = (0..).map(|second| at(second / 3));
    let commands: Vec<_> =
        times.zip(samples::commands()).map(|(time, command)| Entry::new(time, command)).collect();
    let present = at(100_000);
    let start = Start {
        preset: Preset::Cluster {
            nodes: 3,
            witness: WitnessKind::FileShare,
            version: WindowsVersion::Ws2016,
        },
        seed: u64::MAX,
    };
    Recipe { start, commands, present, shown: at(77), check: 0xdead_beef, aside: None }
}

#[test]
fn every_kind_of_command_round_trips() {
    let recipe = all_commands();
    let link = recipe.encode().expect("it is small");
    assert_eq!(decode(&link), Ok(recipe));
}

/// The kind numbers are part of the format: each is used once, and a new command takes the next.
#[test]
fn the_kinds_of_commands_are_numbered_in_order() {
    const NEVER_USED: u8 = 88;
    let mut out = Writer::default();
    let kinds: Vec<u8> = Command::samples().iter().map(|command| command.put_row(&mut out)).collect();
    assert!(kinds.len() >= 89, "no row is ever removed");
    assert_eq!(kinds, (0..u8::MAX).filter(|kind| *kind != NEVER_USED).take(kinds.len()).collect::<Vec<_>>());
}

#[test]
fn opened_link_continues_like_the_original_run() {
    let mut run = two_nodes();
    let hosts: Vec<_> = run.world().hosts.ids().collect();
    run.advance_by(SimDuration::from_secs(5));
    run.submit(Command::CutPower(vec![hosts[0]])).expect("the host is on");
    run.advance_by(SimDuration::from_millis(33_367));
    run.submit(Command::PowerOn(vec![hosts[0]])).expect("the host is off");
    run.advance_by(SimDuration::from_secs(40));
    run.seek(run.origin() + SimDuration::from_secs(30));

    let link = encode(&run).expect("the run is short");
    let mut opened = open(&link).expect("it was just made");
    assert!(opened.faithful);
    assert_eq!((opened.session.now(), opened.session.horizon()), (run.now(), run.horizon()));
    assert_eq!(opened.session.digest(), run.digest());
    for session in [&mut run, &mut opened.session] {
        session.seek(session.horizon());
        session.advance_by(SimDuration::from_secs(600));
    }
    assert_eq!(opened.session.digest(), run.digest());
    assert_eq!(opened.session.journal(), run.journal());
}

/// Uses a command that an earlier version of the lab accepted and this one refuses.
#[test]
fn refused_command_keeps_its_place_and_later_commands_run() {
    let mut recipe = Recipe::of(&two_nodes());
    let [off, on] = [Command::CutPower(vec![HostId(0)]), Command::PowerOn(vec![HostId(0)])];
    let given = [on.clone(), off.clone(), off, on];
    for command in given {
        recipe.commands.push(Entry::new(recipe.present, command));
        recipe.present += SimDuration::from_secs(10);
    }
    let link = recipe.encode().expect("it is small");
    let opened = open(&link).expect("a link opens whole");
    assert!(!opened.faithful);
    let mut run = opened.session;
    let refused = |run: &Session| run.refused().iter().map(|(place, _)| *place).collect::<Vec<_>>();
    assert_eq!(refused(&run), [0, 2], "it is on, and then off");
    assert_eq!((run.journal(), run.horizon()), (&recipe.commands[..], recipe.present));
    assert_eq!(Recipe::of(&run).commands, recipe.commands, "and once more, as it is kept again");

    // Seeking treats refused commands like any others.
    run.seek(run.origin());
    run.seek(run.horizon());
    assert_eq!(refused(&run), [0, 2]);
    run.undo().expect("it was the last command");
    run.undo().expect("a refused command can be taken back");
    assert_eq!(refused(&run), [0]);
    run.redo().expect("and given again");
    assert_eq!(refused(&run), [0, 2]);
}

/// Commands refer to objects by id, so a refused creation leaves its id unused.
#[test]
fn commands_after_a_refused_one_keep_their_targets() {
    let network = |name: &str| {
        let spec = NetworkSpec {
            name: name.into(),
            subnet: "10.0.0.0/24".into(),
            bandwidth: lab_units::BitsPerSec::mega(1_000),
            latency_nanos: 0,
            loss_permille: 0,
        };
        Command::AddNetwork(spec)
    };
    let mut recipe = Recipe::of(&Session::new(Start { preset: Preset::Empty, seed: 1 }));
    let commands = [
        network("Public"),
        network("a\nb"),
        network("Storage"),
        Command::CutNetwork { network: NetworkId(1), between: None },
        Command::CutNetwork { network: NetworkId(2), between: None },
    ];
    recipe.commands = commands.map(|command| Entry::new(at(0), command)).into();
    let run = recipe.play().session;
    assert_eq!(run.refused().iter().map(|(place, _)| *place).collect::<Vec<_>>(), [1, 3]);
    let cut = run.world().networks.values().find(|network| network.down);
    assert_eq!(cut.map(|network| network.name.as_str()), Some("Storage"));
}

#[test]
fn different_final_state_is_reported_unless_the_digest_is_old() {
    let ending = |change: u32| {
        let mut recipe = Recipe::of(&two_nodes());
        recipe.check ^= change;
        recipe.play().ending
    };
    assert_eq!(ending(0), Ending::Same);
    assert_eq!(ending(1), Ending::Unknown);
    let mut recipe = Recipe::of(&two_nodes());
    recipe.commands.push(Entry::new(recipe.present, Command::CutPower(vec![HostId(0)])));
    assert_eq!(recipe.play().ending, Ending::Other);
}

/// A later version of the lab may take longer to build the same start.
#[test]
fn early_command_runs_as_soon_as_the_starting_lab_is_built() {
    let mut recipe = Recipe::of(&two_nodes());
    recipe.commands.push(Entry::new(at(1), Command::CutPower(vec![HostId(0)])));
    let run = recipe.play().session;
    assert_eq!((run.journal().len(), run.journal()[0].time), (1, run.origin()));
}

#[test]
fn duplicate_branch_names_and_commands_past_the_end_are_rejected() {
    let mut recipe = Recipe::of(&two_nodes());
    recipe.commands.push(Entry::new(recipe.present, Command::CutPower(vec![HostId(0)])));
    for (name, horizon, is_whole) in
        [("old", recipe.present, true), ("main", recipe.present, false), ("old", at(1), false)]
    {
        let others = vec![Branch { name: name.into(), journal: recipe.commands.clone(), horizon }];
        let link = Recipe { aside: Some(SideHistory { others, ..SideHistory::default() }), ..recipe.clone() }
            .encode();
        let error = decode(&link.expect("it is small")).err();
        assert_eq!(error, (!is_whole).then_some(LinkError::Damaged(Part::Tables)), "{name} {horizon}");
    }
}

#[test]
fn early_branch_and_undone_command_move_to_the_end_of_setup() {
    let early = Entry::new(at(1), Command::CutPower(vec![HostId(0)]));
    let others = vec![Branch { name: "old".into(), journal: vec![early.clone()], horizon: at(2) }];
    let undone = vec![Undone { entry: early, seen_at: at(2), horizon: at(3) }];
    let aside = Some(SideHistory { others, undone, ..SideHistory::default() });
    let mut run = Recipe { aside, ..Recipe::of(&two_nodes()) }.play().session;
    assert_eq!(run.redo().map(|entry| entry.time), Some(run.origin()));
    run.switch_branch("old").expect("it is there");
    assert_eq!((run.journal()[0].time, run.played(), run.horizon()), (run.origin(), 1, run.origin()));
}

/// Two nodes exchange heartbeats for seven weeks. A run can be saved however long it is.
#[test]
fn run_of_any_length_can_be_saved_and_opened() {
    let mut session = two_nodes();
    // Instant by instant, so that no quiet round is skipped.
    session.advance_until(session.now() + SimDuration::from_secs(7 * 7 * 86_400), |_| false);
    assert!(session.steps() > 2_000_000, "{}", session.steps());
    let link = encode(&session).expect("there is little to say about it");
    let opened = open(&link).expect("it was just made").session;
    assert_eq!((opened.digest(), opened.horizon()), (session.digest(), session.horizon()));
    assert!(opened.steps() < session.steps() / 20, "a lab at rest costs little: {}", opened.steps());
}

/// A saved run includes everything that the user can go back to.
#[test]
fn saved_run_keeps_its_branches_and_undone_commands() {
    let mut run = two_nodes();
    let give = |run: &mut Session, command| {
        run.submit(command).expect("it can be given");
        run.advance_by(SimDuration::from_secs(100));
    };
    give(&mut run, Command::CutPower(vec![HostId(0)]));
    give(&mut run, Command::PowerOn(vec![HostId(0)]));
    run.seek(run.origin() + SimDuration::from_secs(50));
    give(&mut run, Command::CutPower(vec![HostId(1)]));
    run.rename_branch("main", "Ä | first").expect("the name is free");
    run.branch_off("third").expect("the name is free");
    give(&mut run, Command::PowerOn(vec![HostId(1)]));
    give(&mut run, Command::CutPower(vec![HostId(1)]));
    run.undo().expect("there is a command");
    run.undo().expect("there is one more");

    let link = keep(&run).expect("it is short");
    assert!(link.starts_with("#h1.") && link.len() < 400, "{link}");
    assert_eq!(keep(&open(&link).expect("it was just made").session), Ok(link));
    // The same run as a browser has stored it. It must open for ever.
    let stored = "#h1.k2BfqcXwo_P2FV4GppPiUUwcHGxMTEwMDEysJRmZRSnMTFyHWxRqFNIyi4pLGAXYTxowMDAwdqowcrGAlHEkFSXmJWcoGDFxg8wB\
        AaCwCPtLMxBrpZY0ExfYPBCQZpBmAAA~Fs75Vg";
    let mut opened = open(stored).expect("it is a kept run").session;
    assert_eq!((opened.branches(), opened.digest()), (run.branches(), run.digest()));
    for session in [&mut run, &mut opened] {
        session.redo().expect("it can be given again");
        session.redo().expect("the other one, too");
        assert!(session.redo().is_none());
    }
    assert_eq!((opened.journal(), opened.digest()), (run.journal(), run.digest()));
    for branch in ["Ä | first", "branch 2"] {
        for session in [&mut run, &mut opened] {
            session.switch_branch(branch).expect("it is there");
            session.seek(session.horizon());
        }
        assert_eq!((opened.journal(), opened.digest()), (run.journal(), run.digest()), "{branch}");
    }
    assert!(keep(&two_nodes()).is_ok_and(|link| link.starts_with("#r1.")), "nothing is beside it");
}

/// A branch is replayed only when it is shown, and today's rules may then refuse one of its commands.
#[test]
fn refused_command_in_another_branch_stays_in_the_journal() {
    let mut run = two_nodes();
    run.submit(Command::CutPower(vec![HostId(0)])).expect("it has power");
    run.branch_off("other").expect("the name is free");
    let twice = Entry::new(run.now(), Command::CutPower(vec![HostId(0)]));
    run.timeline.aside.others[0].journal.push(twice);
    let mut opened = open(&keep(&run).expect("it is short")).expect("it was just made").session;
    assert!(opened.refused().is_empty());
    opened.switch_branch("main").expect("it is there");
    assert_eq!((opened.journal().len(), opened.refused().len()), (2, 1));
}

#[test]
fn link_opened_in_slices_matches_the_original_run() {
    let preset = Preset::TwoNodeCsv(WindowsVersion::Ws2019);
    let mut session = Session::new(Start { preset, seed: 3 });
    session.advance_by(SimDuration::from_secs(60));
    session.submit(Command::CutPower(vec![HostId(1)])).expect("it has power");
    session.advance_by(SimDuration::from_secs(6_000));
    session.seek(session.origin() + SimDuration::from_secs(200));
    let link = encode(&session).expect("it is short");
    let mut playing = decode(&link).expect("it was just made").begin();
    let (mut shares, mut slices) = (Vec::new(), 0);
    let opened = loop {
        if shares.last() != Some(&playing.share()) {
            shares.push(playing.share());
        }
        slices += 1;
        if let Some(opened) = playing.advance(8) {
            break opened;
        }
    };
    assert!(opened.faithful && slices > 50, "{slices}");
    assert_eq!(opened.session.digest(), session.digest());
    assert_eq!(opened.session.horizon(), session.horizon());
    let rises = |what: &str| {
        let of: Vec<u32> =
            shares.iter().filter(|(words, _)| *words == what).map(|(_, share)| *share).collect();
        of.len() > 5 && of.is_sorted()
    };
    assert!(rises("Building the starting lab") && rises("Replaying the run"), "{shares:?}");
}

#[test]
fn run_beyond_link_limits_is_refused_when_sharing() {
    let mut recipe = Recipe::of(&two_nodes());
    recipe.commands = vec![Entry::new(at(0), Command::EnableCsv); MAX_COMMANDS + 1];
    assert_eq!(recipe.encode(), Err(LinkError::TooLarge(Limit::Commands)));
}

#[test]
fn unknown_kind_and_later_version_are_distinguished_from_damage() {
    let link = frame::frame('l', 1, "abc");
    assert_eq!(decode(&link), Err(LinkError::UnknownKind('l')));
    let link = frame::frame('r', 2, "abc");
    assert_eq!(decode(&link), Err(LinkError::FutureVersion { found: 2, known: 1 }));
}

#[test]
fn link_with_an_invalid_starting_lab_is_rejected() {
    let mut recipe = Recipe::of(&two_nodes());
    recipe.start.preset =
        Preset::Cluster { nodes: 17, witness: WitnessKind::None, version: WindowsVersion::Ws2008R2 };
    let link = recipe.encode().expect("it is small");
    assert!(matches!(decode(&link), Err(LinkError::Start(_))));
}

#[test]
fn overlong_text_is_rejected_without_parsing() {
    assert_eq!(decode(&"#".repeat(MAX_TEXT + 1)), Err(LinkError::TooLarge(Limit::Text)));
}

/// Changes each letter, cuts at each position, and tries many random errors. None may pass.
#[test]
fn truncated_or_mutated_links_are_rejected() {
    let recipe = all_commands();
    let link = recipe.encode().expect("it is small");
    let letters = link.as_bytes();
    for end in 0..link.len() {
        assert!(decode(&link[..end]).is_err(), "cut at {end}");
    }
    let mut rng = Rng::stream(1, "test/mutations");
    for number in 0..lab_effort::quick_or_long(3_000, 100_000) {
        let mut changed = letters.to_vec();
        for _ in 0..=rng.below(3) {
            mutate(&mut changed, &mut rng);
        }
        let Ok(changed) = String::from_utf8(changed) else { continue };
        // The reader ignores surrounding text, and letters that no link contains.
        if let Ok(read) = decode(&changed) {
            assert_eq!(read, recipe, "change {number}: {changed}");
        }
    }
}

/// The commands of a preset as if typed, followed by `vms` VMs that are each created, clustered and started.
fn recipe_from_commands(nodes: u32, vms: u32) -> Recipe {
    let preset = Preset::Cluster { nodes, witness: WitnessKind::Disk, version: WindowsVersion::Ws2012R2 };
    let (mut time, mut commands) = (SimTime::ZERO, Vec::new());
    for step in preset.steps() {
        match step {
            Step::Do(command) => commands.push(Entry::new(time, command)),
            Step::Wait(span) => time += span,
        }
    }
    for number in 0..vms {
        time += SimDuration::from_secs(1);
        let (vm, group) = (VmId(number), GroupId(number + 3));
        let spec = VmSpec {
            host: HostId(number % nodes),
            name: format!("VM{}", number + 1).into(),
            memory: Bytes::gib(4),
            path: Some(r"C:\ClusterStorage\Volume1".into()),
            vhd: Some(Bytes::gib(40)),
            switch: Some("Public Virtual Network".into()),
        };
        let new = [Command::AddVm(spec), Command::AddVmRole(vm), Command::Cluster(Order::Online(group))];
        commands.extend(new.map(|command| Entry::new(time, command)));
    }
    Recipe {
        start: Start { preset: Preset::Empty, seed: 7 },
        commands,
        present: time,
        shown: time,
        check: 0x1234_5678,
        aside: None,
    }
}

/// Adds commands like a learner's, at irregular times and on various targets.
fn add_random_actions(recipe: &mut Recipe, actions: u32) {
    let mut rng = Rng::stream(3, "test/actions");
    for _ in 0..actions {
        recipe.present += SimDuration::from_millis(rng.below(40_000).into());
        let (host, group) = (HostId(rng.below(3)), GroupId(3 + rng.below(24)));
        let node = NodeId(1 + rng.below(3));
        let command = match rng.below(6) {
            0 => Command::CutPower(vec![host]),
            1 => Command::PowerOn(vec![host]),
            2 => Command::Cluster(Order::Pause { node, drain: true }),
            3 => Command::Cluster(Order::Resume(node)),
            _ => Command::Cluster(Order::Move { group, to: Some(node), kind: MoveKind::Live }),
        };
        recipe.commands.push(Entry::new(recipe.present, command));
    }
}

/// The size goals for links: a projected QR code holds 1,000 characters, and a chat field 2,000.
#[test]
fn typical_links_stay_within_their_length_limits() {
    let length = |recipe: &Recipe| recipe.encode().expect("within every limit").len();
    let mut lesson = recipe_from_commands(3, 24);
    let scenario = length(&lesson);
    add_random_actions(&mut lesson, 40);
    let with_actions = length(&lesson);
    let large = length(&recipe_from_commands(64, 8_000));
    assert!(scenario <= 600, "three hosts typed in full: {scenario}");
    assert!(with_actions <= 1_000, "with forty actions: {with_actions}");
    assert!(large <= 2_000, "64 hosts and 8,000 VMs typed in full: {large}");
}

fn mutate(bytes: &mut Vec<u8>, rng: &mut Rng) {
    let length = bytes.len() as u32;
    if length == 0 {
        return;
    }
    let place = rng.below(length) as usize;
    let letter = rng.below(256) as u8;
    match rng.below(6) {
        0 => bytes[place] = letter,
        1 => bytes[place] ^= 1 << (letter % 8),
        2 => bytes.insert(place, letter),
        3 => drop(bytes.remove(place)),
        4 => bytes.swap(place, rng.below(length) as usize),
        _ => {
            let end = (place + 1 + letter as usize % 16).min(bytes.len());
            let part = bytes[place..end].to_vec();
            let to = rng.below(length) as usize;
            bytes.splice(to..to, part);
        }
    }
}
