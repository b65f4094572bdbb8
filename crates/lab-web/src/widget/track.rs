//! The track of a player, in the figures and in the lab: stretches of time in the colours of their states, and a thumb.

use yew::prelude::*;

use super::form;
use super::status::Mark;

const GAP: i32 = 3;
/// A short outage stays visible.
const NARROWEST: i32 = 2;
/// The baseline of the labels under the stretches.
pub(crate) const LABEL_Y: &str = "33";

/// A part of the track. Its edges are pixels from the start of the thumb's way.
pub(crate) struct Stretch<'a> {
    pub left: i32,
    pub right: i32,
    /// `None` for time that has not been shown yet.
    pub mark: Option<Mark>,
    pub label: Option<&'a str>,
}

pub(crate) struct Track<'a> {
    /// The element whose width is the thumb's way.
    pub way: NodeRef,
    pub id: Option<&'static str>,
    pub label: &'static str,
    pub spoken: Option<String>,
    pub place: u64,
    pub end: u64,
    pub thumb_x: i32,
    pub stretches: Vec<Stretch<'a>>,
    /// Further shapes, in the same pixels.
    pub marks: Html,
    pub onscrub: Callback<u64>,
}

impl Stretch<'_> {
    pub(crate) fn room(left: i32, right: i32) -> i32 {
        (right - left - GAP).max(NARROWEST)
    }
}

impl Track<'_> {
    pub(crate) fn html(self) -> Html {
        let stretch = |&Stretch { left, right, mark, label }: &Stretch<'_>| {
            let class = classes!(
                mark.map(Mark::class),
                (mark.is_some() && self.thumb_x >= left).then_some("is-reached"),
                (left..right).contains(&self.thumb_x).then_some("is-now")
            );
            html! {
                <g {class}>
                    <rect x={left.to_string()} y="7" width={Stretch::room(left, right).to_string()} height="10" rx="3" />
                    if let Some(label) = label { <text x={left.to_string()} y={LABEL_Y}>{ label }</text> }
                </g>
            }
        };
        let stretches: Html = self.stretches.iter().map(stretch).collect();
        let oninput = self.onscrub.reform(|event: InputEvent| form::value(&event).parse().unwrap_or(0));
        html! {
            <div class="track">
                <div class="track-way" ref={self.way} aria-hidden="true">
                    <svg><g class="track-stretches">{ stretches }</g>{ self.marks }</svg>
                </div>
                <input id={self.id} type="range" class="track-thumb" min="0" max={self.end.to_string()} value={self.place.to_string()}
                    aria-label={self.label} aria-valuetext={self.spoken} {oninput} />
            </div>
        }
    }
}
