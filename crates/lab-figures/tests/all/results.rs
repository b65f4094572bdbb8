//! What the figures say, against the runs behind them.

use lab_figures::controls::Settings;
use lab_figures::failover::OtherDesign;
use lab_figures::player::Player;
use lab_figures::sheet::span;
use lab_session::{Session, Start, link};
use lab_units::{HostId, WindowsVersion};
use lab_view::availability::availability;
use lab_world::Command;
use lab_world::preset::Preset;

use crate::{finish, open, random_addresses, replay, sentence};

#[test]
fn figures_agree_with_the_lab_for_250_random_settings() {
    for address in random_addresses(50) {
        let player = open(&address);
        for run in player.runs() {
            let opened = link::open(&link::encode(&run.session).unwrap()).unwrap();
            let (lab, said) = (&opened.session, sentence(&player));
            assert!(opened.faithful, "{address}");
            assert_eq!(lab.digest(), run.session.digest(), "{address}");
            // The lab's own panels: Availability and Quorum.
            let lost = availability(lab.world(), lab.log(), lab.now()).first().map(|vm| vm.lost);
            // The figure of two sites writes times as a clock does, and has its own tests.
            let is_about_one_vm = lab.world().services.is_empty() && lab.world().sites().is_empty();
            if let Some(lost) = lost.filter(|_| is_about_one_vm && !said.contains("still waiting")) {
                let words =
                    if lost.is_zero() { "never waited".to_owned() } else { format!("waited {}", span(lost)) };
                assert!(said.contains(&words), "{address}: {said} / {words}");
            }
            if address.starts_with("figure-quorum") {
                let is_running =
                    ["cluster stops", "sides stop", "stays down"].iter().all(|it| !said.contains(it));
                assert_eq!(
                    lab_view::cluster::cluster(lab.world()).unwrap().quorate,
                    is_running,
                    "{address}: {said}"
                );
            }
        }
    }
}

#[test]
fn figure_caption_explains_the_outcome_of_each_setting() {
    for (address, words) in [
        ("figure-migration&writes=200", "so long that their connections broke"),
        ("figure-migration&kind=storage", "users never waited"),
        ("figure-quorum&cut=2", "keeps running, because the witness's vote gave it the majority"),
        ("figure-quorum&witness=none&cut=2", "it had the majority, because N4 had no vote before the cut"),
        ("figure-quorum&version=2012&n4=1", "Dynamic quorum has counted again, and it now has 4 of 4 votes."),
        (
            "figure-quorum&nodes=2&witness=none&cut=1",
            "It has the only vote, and the other side stops with no vote.",
        ),
        (
            "figure-migration",
            "Users waited 0.57 s, because it paused for 0.27 s to send the final 30.8 MB and for 0.3 s to change hosts.",
        ),
        (
            "figure-failover&host=hv2",
            "Without a witness, the cluster survived only because the remaining host",
        ),
        ("figure-quorum&witness=none&version=2008r2&cut=2", "Both sides stop"),
        ("figure-quorum&n4=1&n3=2&n2=3", "The cluster keeps running"),
        ("figure-quorum&version=2008r2&n4=1&n3=2&n2=3", "it has 1 of 5 votes, and needs a majority"),
        (
            "figure-failover",
            "Without a witness, users are still waiting, because the cluster has lost quorum",
        ),
        ("figure-failover&compare=version", "min, mostly because this version gives a lost host time"),
        ("figure-failover&compare=version&failure=network", "On 2022, users never waited"),
        ("figure-failover&compare=service", "With load balancing, some users waited"),
        ("figure-shared-disk", "The volume is damaged"),
        ("figure-shared-disk&sharing=reservation", "its reservation makes the disk refuse"),
        ("figure-shared-disk&sharing=csv", "Both hosts write safely"),
        ("figure-shared-disk&sharing=csv&cable=hv2", "HV2 keeps working without its cable"),
    ] {
        let player = open(address);
        assert!(sentence(&player).contains(words), "{address}: {}", sentence(&player));
    }
}

#[test]
fn the_failover_figure_has_a_chapter_for_each_change_of_its_picture() {
    let mut transcript = String::new();
    for settings in [
        "",
        "&failure=network",
        "&failure=crash",
        "&compare=version&failure=network",
        "&compare=version&failure=drain",
        "&compare=service",
    ] {
        transcript += &format!("# figure-failover{settings}\n");
        for chapter in &open(&format!("figure-failover{settings}")).track().unwrap().chapters {
            transcript += &format!("{} [{}] {}\n", span(chapter.from), chapter.label, chapter.sentence);
        }
    }
    expect_test::expect_file!["failover.txt"].assert_eq(&transcript);
}

#[test]
fn a_saved_image_has_the_comparison_and_no_hints() {
    let mut player = open("figure-two-sites&link=30&pinned");
    finish(&mut player);
    let text = player.poster().unwrap().labels.into_iter().map(|it| it.1).collect::<Vec<_>>().join(" ");
    assert!(text.contains("Pinned (Link: 100 Mbps): ") && text.contains("Now (Link: 30 Mbps): "), "{text}");
    assert!(!text.contains("Undo the fire") && !text.contains("Drag it"), "{text}");
}

#[test]
fn default_migration_has_at_least_five_passes_of_a_second_or_more() {
    let player = open("figure-migration");
    let passes = player.track().unwrap().chapters.iter().filter(|it| it.label.starts_with("Pass"));
    assert!(passes.filter(|it| (it.until - it.from).as_millis() >= 1_000).count() >= 5);
}

#[test]
fn the_memory_copy_names_what_limits_its_rate() {
    for (settings, limit) in [
        ("", "the 1 Gbps network"),
        ("&link=100&transport=smb", "the 100 Mbps network"),
        ("&link=25000", "its one TCP connection"),
        ("&link=25000&transport=compression", "the speed of compression"),
        ("&link=25000&transport=smb", "its SMB connections"),
    ] {
        let spoken =
            open(&format!("figure-migration{settings}")).draw((1_000, 600)).unwrap().description.sentences();
        assert!(spoken.contains(&format!("Limited by {limit}.")), "{settings}: {spoken}");
    }
}

#[test]
fn a_failure_in_the_lab_can_be_replayed_in_each_alternative_design() {
    let mut lab = Session::new(Start { preset: Preset::TwoNodeCsv(WindowsVersion::Ws2022), seed: 1 });
    assert!(OtherDesign::of(&lab).is_err_and(|why| why.starts_with("Nothing has failed")));
    lab.submit(Command::CutPower(vec![HostId(0)])).unwrap();
    let figure = OtherDesign::of(&lab).unwrap();
    let settings = Settings::default_of(&figure);
    let mut player = Player::new(Box::new(figure), settings, None, true);
    assert_eq!(player.controls()[0].values.len(), 2, "it has a witness, and runs 2022");
    player.set(&[("design", 2)]);
    replay(&mut player);
    let (here, there) = sentence(&player).split_once(". ").unwrap();
    assert!(
        here.starts_with("In this lab, users waited 5") && here.contains(" min, mostly because"),
        "{here}"
    );
    assert!(there.starts_with("On 2012 R2, users waited ") && there.ends_with(" s."), "{there}");
}
