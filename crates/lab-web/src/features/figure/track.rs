//! The player's bar: play and pause, the chapters to scrub through, and the true time.

use lab_figures::chapters::Track;
use lab_figures::player::Player;
use lab_figures::sheet::span;
use lab_stage::drawing::Font;
use yew::prelude::*;

use crate::state::store::Store;
use crate::widget::button::{Button, Weight};
use crate::widget::icon::Icon;
use crate::widget::{form, measure};

/// Half the width of the scrubber's thumb, as in the style sheet.
const THUMB: u32 = 9;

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
    let oninput =
        player.callback(|player, event: InputEvent| player.scrub(form::value(&event).parse().unwrap_or(0)));
    let (time, tells_result) = player.read(|player| (span(player.time()), player.tells_result()));
    let current = track.as_ref().map(|track| (track, track.index_at(*place)));
    let spoken = current.map(|(track, index)| format!("{}, {time}", track.chapters[index].label));
    html! {
        <div class="figure-bar">
            { Button { weight: Weight::Primary, key_hint: Some("Space"), ..Button::icon(label, icon, toggle) }.html() }
            <div class="figure-track" ref={frame}>
                <svg width="100%" height="100%" aria-hidden="true">
                    { for track.iter().map(|track| render_chapters(track, *place, width.saturating_sub(2 * THUMB), tells_result)) }
                </svg>
                <input type="range" class="figure-scrubber" min="0" max={track.as_ref().map_or(0, Track::end).to_string()}
                    value={place.to_string()} aria-label="Time" aria-valuetext={spoken} {oninput} />
            </div>
            <p class="figure-time"><b>{ time }</b><span>{ current.and_then(|(track, index)| track.speed(index)) }</span></p>
        </div>
    }
}

/// Without `tells_result`, the chapters ahead are one plain bar.
fn render_chapters(track: &Track, place: u32, width: u32, tells_result: bool) -> Html {
    let x = |place: u32| THUMB + (u64::from(place) * u64::from(width) / u64::from(track.end())) as u32;
    let chapter = |(index, chapter): (usize, &lab_figures::chapters::Chapter)| {
        let (first, last) = track.places(index);
        let (left, room) = (x(first), (x(last) - x(first)).saturating_sub(3));
        // "Pass 7" still fits as "7".
        let short = chapter.label.rsplit(' ').next().filter(|word| word.len() < 3);
        let label = [Some(chapter.label.as_str()), short]
            .into_iter()
            .flatten()
            .find(|it| Font::Note.width(it) <= room as i32);
        let class = classes!(
            chapter.mark.class(),
            (place >= first).then_some("is-reached"),
            (first..=last).contains(&place).then_some("is-now")
        );
        html! {
            <g {class}>
                <rect x={left.to_string()} y="7" width={room.to_string()} height="10" rx="3" />
                <text x={left.to_string()} y="35">{ label }</text>
            </g>
        }
    };
    let shown =
        if tells_result { track.chapters.len() } else { track.index_at(place) + usize::from(place > 0) };
    let ahead = (shown < track.chapters.len()).then(|| {
        let left = x(track.places(shown).0);
        html! { <rect x={left.to_string()} y="7" width={(x(track.end()) - left).to_string()} height="10" rx="3" /> }
    });
    track.chapters.iter().enumerate().take(shown).map(chapter).chain(ahead).collect()
}
