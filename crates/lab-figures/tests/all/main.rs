mod addresses;
mod chooser;
mod front_page;
mod lecture;
mod player;
mod results;
mod sheets;
mod two_sites;
mod votes;

use lab_figures::controls::Settings;
use lab_figures::player::Player;
use lab_figures::{Figure, address};
use lab_kernel::Rng;

/// The figure at this address, at its end.
fn open(fragment: &str) -> Player {
    let read = address::read(fragment);
    assert!(!read.is_damaged, "{fragment}");
    let mut player = Player::new(read.figure, read.settings, read.pinned, true);
    replay(&mut player);
    player
}

fn replay(player: &mut Player) {
    while player.is_behind() {
        player.work();
    }
    assert_eq!(player.failure, None, "{}", player.address());
}

/// Also plays the pinned setting and the further runs, such as those of the map.
fn finish(player: &mut Player) {
    while player.has_work() {
        player.work();
    }
}

fn sentence(player: &Player) -> &str {
    &player.chapter().expect("it has played").sentence
}

fn random_settings(figure: &dyn Figure, rng: &mut Rng) -> Settings {
    (0..figure.about().defaults.len()).fold(Settings::default_of(figure), |settings, index| {
        let control = figure.controls(&settings).swap_remove(index);
        // Most voters stay, or hardly any cluster would.
        let stays = control.style == lab_figures::controls::Style::Drawn && rng.below(3) > 0;
        let value = control.values[if stays { 0 } else { rng.below(control.values.len() as u32) as usize }];
        settings.with(&[(control.key, value)]).fitted(figure)
    })
}

/// The addresses of this many random settings of each figure.
fn random_addresses(count: usize) -> Vec<String> {
    let mut rng = Rng::stream(1, "figures");
    let mut addresses = Vec::new();
    for figure in lab_figures::all() {
        addresses
            .extend((0..count).map(|_| address::write(&*figure, &random_settings(&*figure, &mut rng), None)));
    }
    addresses
}
