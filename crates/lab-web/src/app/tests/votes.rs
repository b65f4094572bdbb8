//! Every place shows the same votes, and no wording contradicts its own numbers.

use lab_cluster::{ClusterEvent, Reason};
use lab_explain::{Summary, why};
use lab_kernel::{Rng, SimDuration};
use lab_session::Session;
use lab_shell::Shell;
use lab_stage::scene::Scene;
use lab_units::map::Set;
use lab_units::{ClusterId, Votes};
use lab_view::availability::Ledger;
use lab_view::cluster::{ClusterView, Vote, VoteReason, cluster};
use lab_view::events::sentence;
use lab_workbench::picture::Picture;
use lab_world::Event;

use super::trouble::after;
use super::{rows, scene};
use crate::features::details::model::details;
use crate::features::quorum::verdict;
use crate::state::object::ObjectRef;
use crate::widget::status::Mark;

const FOUR_NODES: &str = "Use-LabPreset cluster -Nodes 4 -Witness Disk -Era 2022 -Seed 1";
/// `VOTE_RUNS` asks for another number, and `VOTE_FROM` for another first seed.
const RUNS: u64 = 24;

fn view(session: &Session) -> ClusterView {
    cluster(session.world()).expect("there is a cluster")
}

/// The first line of the Quorum panel.
fn quorum_panel_text(view: &ClusterView) -> String {
    format!("{}: {}", verdict(view.votes()).1, view.vote_sentence())
}

fn result_row_text(session: &Session) -> String {
    let row = Summary::latest(session, &mut Ledger::default(), true, |_, _| String::new());
    format!("{} {}", row.headline, row.detail)
}

/// What "Why?" says of the first loss of quorum, if it is among the events from this one on.
fn why_quorum_was_lost(session: &Session, from: usize) -> Option<String> {
    let is_loss =
        |event: &Event| matches!(event, Event::Cluster { note: ClusterEvent::QuorumLost { .. }, .. });
    let loss = session.log().iter_from(from).find(|record| is_loss(&record.event))?;
    let steps = why(session, loss.id)?.steps;
    Some(steps.iter().map(|step| step.event.sentence.as_str()).collect::<Vec<_>>().join(" "))
}

#[test]
fn witness_vote_is_shown_as_missing_when_all_nodes_are_off() {
    let session = after(&format!("{FOUR_NODES}; 1..4 | % {{ Stop-LabHost N$_ -TurnOff; Wait-Lab 2m }}"));
    let view = view(&session);
    let witness = view.witness.as_ref().expect("there is a witness");
    assert_eq!((witness.state.1, witness.vote.cell()), ("not held", "missing"));
    assert!(
        quorum_panel_text(&view).starts_with("No quorum: 0 of 3 votes are present"),
        "{}",
        quorum_panel_text(&view)
    );
    assert!(view.nodes.iter().map(|it| it.reason).chain([witness.reason]).all(|it| it == VoteReason::Frozen));
    assert_votes_agree(&session, "all off");
}

#[test]
fn a_witness_that_cannot_give_a_majority_is_not_counted() {
    for seconds in [1, 30, 100] {
        let session = after(&format!("{FOUR_NODES}; Stop-LabHost N1, N2, N3 -TurnOff; Wait-Lab {seconds}s"));
        let view = view(&session);
        assert_eq!(view.votes().brief(), "1 of 5 votes, 3 needed", "{seconds}");
        assert_eq!(view.witness.map(|it| (it.state.1, it.vote)), Some(("not held", Vote::Missing)));
        if seconds > 1 {
            assert_eq!(counts_in(&result_row_text(&session)), [(1, 5)], "{seconds}");
            assert_eq!(why_quorum_was_lost(&session, 0).map(|it| counts_in(&it)), Some(vec![(1, 5)]));
        }
        assert_votes_agree(&session, "three of four off");
    }
}

#[test]
fn witness_vote_is_counted_for_the_survivors_after_its_owner_fails() {
    let session = after(&format!("{FOUR_NODES}; Stop-LabHost N1, N2 -TurnOff; Wait-Lab 1s"));
    assert_eq!(
        quorum_panel_text(&view(&session)),
        "Quorate: 3 of 5 votes are present, and 3 are needed. Voting: N3, N4, the witness (available to any node). Missing: N1, N2. \
         The cluster has not noticed yet that it has lost N1 and N2."
    );
}

#[test]
fn an_undetected_loss_of_majority_is_not_reported_as_quorate() {
    let script = "Use-LabPreset cluster -Nodes 5 -Witness Disk -Era 2022 -Seed 1
        Stop-LabHost N5 -TurnOff; Wait-Lab 2m; Stop-LabHost N1, N3, N4 -TurnOff";
    let session = after(script);
    let words = quorum_panel_text(&view(&session));
    assert!(words.starts_with("Not noticed yet: 1 of 5 votes is present, and 3 are needed."), "{words}");
    assert!(words.ends_with("has not noticed yet that it has lost N1, N3 and N4."), "{words}");
    assert_votes_agree(&session, "unnoticed");

    let session = after(&format!("{script}; Wait-Lab 2m; Start-ClusterNode N2 -ForceQuorum; Wait-Lab 1m"));
    let view = view(&session);
    assert!(
        quorum_panel_text(&view).starts_with("Forced: ") && view.votes().total() == Votes(5),
        "{}",
        quorum_panel_text(&view)
    );
    assert!(view.nodes.iter().all(|it| it.reason == VoteReason::Frozen));
    assert_votes_agree(&session, "forced");
}

#[test]
fn all_panels_show_the_same_votes_in_random_runs() {
    let first = lab_effort::number_in("VOTE_FROM").unwrap_or(0);
    for seed in first..first + lab_effort::number_in("VOTE_RUNS").unwrap_or(RUNS) {
        let mut dice = Rng::stream(seed, "votes");
        let mut script = format!("{} -Seed {seed}", random_preset(seed, &mut dice));
        let (mut session, mut shell) = (after(&script), Shell::new());
        shell.run("$LabWaitPreference = 'None'", &mut session);
        for turn in 0..4 {
            let (command, events) = (random_fault(&session, &mut dice), session.log().len());
            // A random command is often refused, which does no harm.
            shell.run(&command, &mut session);
            script += &format!("; {command}");
            for millis in
                [pick(&mut dice, &[0, 300, 5_000, 10_100, 21_000]), pick(&mut dice, &[30_000, 90_000])]
            {
                session.advance_by(SimDuration::from_millis(millis));
                script += &format!("; Wait-Lab {millis}ms");
                assert_votes_agree(&session, &script);
            }
            // A service that was killed starts again by itself.
            if turn == 0 && !command.contains("ClusterServiceKilled") {
                check_answer(&session, events, &script);
            }
        }
    }
}

fn pick<T: Clone>(dice: &mut Rng, from: &[T]) -> T {
    from[dice.below(from.len() as u32) as usize].clone()
}

/// The presets that have a cluster take turns.
fn random_preset(seed: u64, dice: &mut Rng) -> String {
    let (nodes, version) = (1 + dice.below(6), pick(dice, &["2008R2", "2012", "2012R2", "2016", "2022"]));
    let witness = pick(dice, &["None", "Disk", "FileShare", "DiskOnly"]);
    let recent = pick(dice, &["2012R2", "2022"]);
    let preset = match seed % 12 {
        0 => format!("two-node-csv -Era {version}"),
        1 => format!("datacenter -Nodes {nodes} -Luns 2 -Vms 4 -Era {recent}"),
        2 => format!("guest-cluster -Era {recent}"),
        3 => format!("three-designs -Era {recent}"),
        4 => "cloud".to_owned(),
        5 => format!("s2d -Nodes {}", nodes.clamp(2, 4)),
        6 => "classroom".to_owned(),
        7 => format!("cluster -Nodes {nodes} -Witness Cloud -Era 2019"),
        _ => format!("cluster -Nodes {nodes} -Witness {witness} -Era {version}"),
    };
    format!("Use-LabPreset {preset}")
}

fn random_fault(session: &Session, dice: &mut Rng) -> String {
    let world = session.world();
    let hosts = Vec::from_iter(world.hosts.values().map(|it| it.name.to_string()));
    let networks = Vec::from_iter(world.networks.values().map(|it| format!("'{}'", it.name))).join(",");
    let (these, those) = hosts.split_at(dice.below(hosts.len() as u32).max(1) as usize);
    let (host, these, those) = (pick(dice, &hosts), these.join(","), those.join(","));
    match dice.below(15) {
        0 | 1 => format!("Stop-LabHost {host} -TurnOff"),
        2 | 3 => format!("Stop-LabHost {these} -TurnOff"),
        4 | 5 => format!("{networks} | % {{ Disable-LabNetwork $_ -Between {these} -And {those} }}"),
        6 => format!("Invoke-LabFault {} -Target {host}", pick(dice, &["ClusterServiceKilled", "NodeHung"])),
        7 => format!("Invoke-LabFault StoragePathLost -Target {host}"),
        8 => "Invoke-LabFault WitnessLost".to_owned(),
        9 => format!("Stop-LabHost {host}"),
        10 => format!("Start-LabHost {host}"),
        11 => format!("Start-ClusterNode {host} -ForceQuorum"),
        12 => format!("(Get-ClusterNode {host}).NodeWeight = 0"),
        13 => format!("Remove-ClusterNode {host} -Force"),
        _ => pick(dice, &["Set-ClusterQuorum -NoWitness", "Stop-Cluster -Force"]).to_owned(),
    }
}

/// Each `2 of 3 votes` in a text.
fn counts_in(text: &str) -> Vec<(u32, u32)> {
    let words = Vec::from_iter(text.split_whitespace());
    let count = |words: &[&str]| match words {
        [held, "of", total, unit] if unit.starts_with("vote") => held.parse().ok().zip(total.parse().ok()),
        _ => None,
    };
    words.windows(4).filter_map(count).collect()
}

/// The count of each side of each cluster.
fn true_counts(session: &Session) -> Vec<(u32, u32)> {
    let world = session.world();
    let sides = world.clusters.ids().flat_map(|id| lab_view::cluster::sides(&world.about(Some(id))));
    sides.map(|side| (side.held().0, side.total().0)).collect()
}

fn assert_votes_agree(session: &Session, script: &str) {
    let (world, scene) = (session.world(), scene(session));
    for id in world.clusters.ids() {
        let view = cluster(&world.about(Some(id))).expect("it exists");
        check_panel(&view, script);
        check_picture(&scene, id, &view, script);
        check_tree_and_details(session, id, &view, script);
    }
    // The row may quote an event, which has the count of its own time.
    let row = result_row_text(session);
    for count in counts_in(&row).into_iter().filter(|it| !true_counts(session).contains(it)) {
        let mut quoted =
            session.log().iter().map(|it| sentence(world, &it.event)).filter(|it| row.contains(it));
        assert!(quoted.any(|it| counts_in(&it).contains(&count)), "{script}\n{row}");
    }
}

fn check_panel(view: &ClusterView, script: &str) {
    let (votes, words) = (view.votes(), quorum_panel_text(view));
    let case = format!("{script}\n{words}");
    let voters = view.nodes.iter().map(|it| (it.vote, it.reason));
    let voters = Vec::from_iter(voters.chain(view.witness.iter().map(|it| (it.vote, it.reason))));
    let number = |vote| voters.iter().filter(|it| it.0 == vote).count() as u32;
    let (held, total) = (number(Vote::Present), number(Vote::Present) + number(Vote::Missing));
    assert_eq!((held, total), (votes.held().0, votes.total().0), "{case}");
    assert!(total < 2 || counts_in(&words) == [(held, total)], "{case}");

    let has_majority = 2 * held > total;
    assert!(
        has_majority || !words.starts_with("Quorate") && !words.contains("There are enough votes"),
        "{case}"
    );
    assert!(
        !has_majority || !words.starts_with("No quorum") && !words.contains("until enough votes"),
        "{case}"
    );
    let node_votes = view.nodes.iter().filter(|it| it.vote != Vote::Withdrawn).count();
    for (vote, reason) in voters {
        let fits = match reason {
            VoteReason::Rule(Reason::KeptForThree) => total == 3 && vote != Vote::Withdrawn,
            VoteReason::Rule(Reason::Tie | Reason::TieChosen) => total % 2 == 1 && vote == Vote::Withdrawn,
            VoteReason::Rule(Reason::WitnessEven) => node_votes % 2 == 0 && vote != Vote::Withdrawn,
            VoteReason::Rule(Reason::WitnessOdd) => node_votes % 2 == 1 && vote == Vote::Withdrawn,
            VoteReason::Rule(Reason::Left | Reason::NoWeight) => vote == Vote::Withdrawn,
            VoteReason::Rule(Reason::Member) => vote == Vote::Present,
            _ => true,
        };
        assert!(fits, "{case}\n{}: {}", vote.word(), reason.words());
    }
    if let Some(witness) = view.witness.as_ref().filter(|it| it.vote == Vote::Present) {
        assert!(["online", "available to any node"].contains(&witness.state.1), "{case}");
    }
}

fn check_picture(scene: &Scene, id: ClusterId, view: &ClusterView, script: &str) {
    let votes = view.votes();
    let of_hosts = scene.groups.iter().filter_map(|group| group.boundary.as_ref());
    let boundaries = of_hosts.chain(scene.guest_groups.iter().map(|group| &group.boundary));
    let mut own = boundaries.filter(|it| it.label.object == ObjectRef::Cluster(id));
    let now = format!("now {} of {}", votes.held(), votes.total());
    let is_down = verdict(votes).0 == Mark::Bad;
    assert!(
        own.any(|it| (it.label.note == votes.brief() || it.label.note.ends_with(&now))
            && (it.label.mark == Mark::Bad) == is_down),
        "{script}\n{}",
        quorum_panel_text(view)
    );
    // A node on another side is drawn with the vote that it has there.
    let is_elsewhere = |node| view.sides[1..].iter().any(|side| side.nodes.contains(node));
    for host in scene.groups.iter().flat_map(|group| &group.hosts) {
        let node = view.nodes.iter().find(|it| ObjectRef::Host(it.host) == host.label.object);
        if let Some(node) = node.filter(|it| !is_elsewhere(it.node)) {
            assert_eq!(host.vote, Some(node.vote), "{script}\n{}", node.name);
        }
    }
}

fn check_tree_and_details(session: &Session, id: ClusterId, view: &ClusterView, script: &str) {
    let tree = rows(session, &Set::new());
    for node in &view.nodes {
        let line =
            tree.iter().find(|it| it.key == ObjectRef::Host(node.host).key()).expect("the tree has it");
        assert_eq!(tree[line.parent.expect("it is in a folder")].note, view.votes().fraction(), "{script}");
        // A fault takes the place of the vote.
        assert!(line.note == node.vote.word() || line.note == line.state, "{script}\n{}", line.note);
    }
    let details = details(session, ObjectRef::Cluster(id)).expect("it exists");
    assert!(details.properties.contains(&("Votes", view.vote_sentence())), "{script}");
    let built = Picture::of(session.world());
    for tile in built.groups.iter().flat_map(|it| &it.cluster).map(|it| &it.cluster) {
        assert!(tile.name != view.name.as_str() || tile.note == view.votes().brief(), "{script}");
    }
}

/// After a single failure, the count with which a side lost quorum is still its count.
fn check_answer(session: &Session, from: usize, script: &str) {
    let Some(answer) = why_quorum_was_lost(session, from) else { return };
    let (told, now) = (counts_in(&answer), true_counts(session));
    assert!(told.last().is_none_or(|count| now.contains(count)), "{script}\n{answer}\n{now:?}");
}
