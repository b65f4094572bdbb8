//! The front page shows the figures before the program has loaded, so their drawings are written into `index.html`.

use std::fs;
use std::path::Path;

use expect_test::expect_file;

use crate::open;

/// The cards lie between these.
const MARKS: (&str, &str) =
    ("<nav class=\"questions\" aria-label=\"Figures\">\n", "</nav>\n<ul class=\"doors\">");
/// The top of a sheet that a card shows.
const SHOWN: (i32, i32) = (372, 236);

/// The question of each figure, the setting that is drawn, the place in its run in percent, and the height of its sheet.
const CARDS: [(&str, &str, u32, i32); 5] = [
    ("How does a running VM move?", "figure-migration", 14, 470),
    ("Which side wins a split?", "figure-quorum&cut=2", 100, 400),
    ("How long do users wait after a failure?", "figure-failover", 100, 480),
    ("What if two hosts write to one disk?", "figure-shared-disk&sharing=csv", 100, 300),
    ("What does a fire cost?", "figure-two-sites", 100, 620),
];

#[test]
fn front_page_cards_match_the_drawings_of_the_figures() {
    let card = |(question, setting, percent, height): (&str, &str, u32, i32)| {
        let mut player = open(setting);
        player.scrub(player.place() * percent / 100);
        let sheet = player.draw((SHOWN.0, height)).expect("it has played");
        let shapes = sheet.svg().split_once('>').expect("it begins with a tag").1.to_owned();
        let (address, (width, height)) = (setting.replace('&', "&amp;"), SHOWN);
        format!(
            r##"<a class="question" href="#{address}"><span class="diagram" aria-hidden="true"><svg viewBox="0 0 {width} {height}">{shapes}</span><span>{question}</span></a>"##
        ) + "\n"
    };
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../index.html");
    let page = fs::read_to_string(&path).expect("the front page can be read");
    let (before, rest) = page.split_once(MARKS.0).expect("the front page has a list of figures");
    let (_, after) = rest.split_once(MARKS.1).expect("the doors follow it");
    expect_file![path].assert_eq(&format!(
        "{before}{}{}{}{after}",
        MARKS.0,
        CARDS.map(card).concat(),
        MARKS.1
    ));
}
