use lab_figures::address;
use lab_figures::controls::Settings;
use lab_figures::player::Player;
use lab_kernel::Rng;

use crate::{finish, open, random_settings};

#[test]
fn address_restores_the_current_and_the_pinned_settings() {
    let mut rng = Rng::stream(2, "addresses");
    for figure in lab_figures::all() {
        for _ in 0..100 {
            let [settings, pinned] = [(); 2].map(|()| random_settings(&*figure, &mut rng));
            let read = address::read(&address::write(&*figure, &settings, Some(&pinned)));
            assert_eq!((read.is_damaged, read.settings, read.pinned), (false, settings, Some(pinned)));
        }
    }
}

#[test]
fn an_invalid_address_keeps_the_settings_that_can_be_read() {
    for (fragment, kept) in [
        ("figure-memory-cop", "figure-migration"),
        ("figure-migration&writes=45&link=100", "figure-migration&link=100"),
        ("figure-migration&link=100&link=200", "figure-migration&link=100"),
        ("figure-migration&version=2008r2&transport=smb", "figure-migration&version=2008r2"),
        ("figure-quorum&nodes=4000000000", "figure-quorum"),
        ("figure-quorum&nodes=2&n5=1", "figure-quorum&nodes=2"),
        ("figure-quorum&witness=none&witness-lost=1", "figure-quorum&witness=none"),
        ("figure-failover&pinned&compare", "figure-failover&pinned"),
    ] {
        let read = address::read(fragment);
        assert!(read.is_damaged, "{fragment}");
        assert_eq!(address::write(&*read.figure, &read.settings, read.pinned.as_ref()), kept);
    }
}

#[test]
fn an_address_draws_the_sheet_that_the_controls_drew() {
    let mut rng = Rng::stream(3, "shared sheets");
    for (index, figure) in lab_figures::all().into_iter().enumerate() {
        for _ in 0..lab_effort::quick_or_long(1, 40) {
            let [first, second] = [(); 2].map(|()| random_settings(&*figure, &mut rng));
            let mut sender = Player::new(
                lab_figures::all().swap_remove(index),
                Settings::default_of(&*figure),
                None,
                true,
            );
            for (settings, is_pinned) in [(first, false), (second, true)] {
                if is_pinned {
                    sender.toggle_pin();
                }
                let changes: Vec<_> =
                    figure.about().defaults.iter().map(|(key, _)| (*key, settings.get(key))).collect();
                sender.set(&changes);
                let mut receiver = open(&sender.address());
                let [sent, received] = [&mut sender, &mut receiver].map(|player| {
                    finish(player);
                    player.draw((1_088, 610)).expect("it has played").svg()
                });
                assert!(sent == received, "{}", sender.address());
            }
        }
    }
}

#[test]
fn a_comparison_keeps_the_host_that_was_chosen_for_another() {
    let mut player = open("figure-failover");
    player.set(&[("compare", 1)]);
    player.set(&[("compare", 0)]);
    assert_eq!(player.address(), "figure-failover");
}
