//! The player's bar: play and pause, the chapters to scrub through, and the true time.

use lab_figures::chapters::Track;
use lab_figures::player::Player;
use lab_figures::sheet::span;
use lab_stage::drawing::Font;
use yew::prelude::*;

use crate::state::store::Store;
use crate::widget::button::{Button, Weight};
use crate::widget::icon::Icon;
use crate::widget::measure;
use crate::widget::track::{self, Stretch};

#[derive(Properties, PartialEq)]
pub(super) struct BarProps {
    pub player: Store<Player>,
    pub track: Option<Track>,
    pub place: u32,
    pub is_playing: bool,
}

#[component]
pub(super) fn PlayerBar(BarProps { player, track, place, is_playing }: &BarProps) -> Html {
    let frame = use_node_ref();
    let (width, _) = measure::use_size(&frame);
    let (label, icon) = if *is_playing { ("Pause", Icon::Pause) } else { ("Play", Icon::Run) };
    let toggle = player.callback(|player, ()| player.toggle_playing());
    let (time, tells_result) = player.read(|player| (span(player.time()), player.tells_result()));
    let current = track.as_ref().map(|track| (track, track.index_at(*place)));
    let spoken = current.map(|(track, index)| format!("{}, {time}", track.chapters[index].label));
    let x = |track: &Track, place: u32| (u64::from(place) * u64::from(width) / u64::from(track.end())) as i32;
    let scrubber = track::Track {
        way: frame,
        id: None,
        label: "Time",
        spoken,
        place: u64::from(*place),
        end: track.as_ref().map_or(0, |it| it.end().into()),
        thumb_x: track.as_ref().map_or(0, |it| x(it, *place)),
        stretches: track
            .as_ref()
            .map(|it| stretches(it, *place, tells_result, &|at| x(it, at)))
            .unwrap_or_default(),
        marks: Html::default(),
        onscrub: player.callback(|player, place: u64| player.scrub(place as u32)),
    };
    html! {
        <div class="figure-bar">
            { Button { weight: Weight::Primary, key_hint: Some("Space"), ..Button::icon(label, icon, toggle) }.html() }
            { scrubber.html() }
            <p class="figure-time"><b>{ time }</b><span>{ current.and_then(|(track, index)| track.speed(index)) }</span></p>
        </div>
    }
}

/// Without `tells_result`, the chapters ahead are one plain stretch.
fn stretches<'a>(
    track: &'a Track,
    place: u32,
    tells_result: bool,
    x: &dyn Fn(u32) -> i32,
) -> Vec<Stretch<'a>> {
    let chapter = |(index, chapter): (usize, &'a lab_figures::chapters::Chapter)| {
        let (first, last) = track.places(index);
        let (left, right) = (x(first), x(last));
        // "Pass 7" still fits as "7".
        let short = chapter.label.rsplit(' ').next().filter(|word| word.len() < 3);
        let mut labels = [Some(chapter.label.as_str()), short].into_iter().flatten();
        let label = labels.find(|it| Font::Note.width(it) <= Stretch::room(left, right));
        Stretch { left, right, mark: Some(chapter.mark), label }
    };
    let shown =
        if tells_result { track.chapters.len() } else { track.index_at(place) + usize::from(place > 0) };
    let ahead = (shown < track.chapters.len()).then(|| Stretch {
        left: x(track.places(shown).0),
        right: x(track.end()),
        mark: None,
        label: None,
    });
    track.chapters.iter().enumerate().take(shown).map(chapter).chain(ahead).collect()
}
