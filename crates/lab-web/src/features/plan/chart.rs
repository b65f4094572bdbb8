//! A chart of the plan at the width of its card. The patch chart also has a cursor that chooses a moment.

use lab_charts::chart::patching::Patching;
use lab_charts::{Size, Spec};
use lab_kernel::SimDuration;
use yew::prelude::*;

use super::{read_state, runs};
use crate::platform::dom;
use crate::widget::button::Button;
use crate::widget::form::value;
use crate::widget::measure;

const SECOND: u64 = 1_000_000_000;
/// On a shorter axis than this many seconds, the cursor moves in steps of 10 seconds instead of a minute.
const SHORT_AXIS: u64 = 1_200;

#[derive(Properties, PartialEq)]
pub(super) struct ChartProps {
    pub spec: Spec,
}

#[component]
pub(super) fn PlanChart(ChartProps { spec }: &ChartProps) -> Html {
    let frame = use_node_ref();
    // A hidden page has no width. The last drawing stays, so that Back finds the page as long as it was.
    let width = use_state_eq(|| 0);
    let set_width = width.setter();
    measure::use_layout(&frame, (), move |(width, _)| _ = (width > 0).then(|| set_width.set(width)));
    let svg = use_memo((spec.clone(), *width), |(spec, width)| {
        let size = Size { width: *width, height: 0 };
        AttrValue::from(if *width > 0 { spec.svg(size) } else { String::new() })
    });
    let patching = if let Spec::Patching(chart) = spec { Some(chart) } else { None };
    use_effect_with((frame.clone(), patching.map(|chart| chart.plot_span(*width))), |(frame, span)| {
        if let Some((left, right)) = span {
            dom::set_style(frame, "--plot-left", &format!("{left}px"));
            dom::set_style(frame, "--plot-width", &format!("{}px", right - left));
        }
    });
    let chosen = use_state_eq(|| 0);
    let cursor = patching.map(|chart| Cursor::new(chart, *chosen));
    html! {
        <div class="plan-chart">
            <div ref={frame}>
                <div>{ Html::from_html_unchecked((*svg).clone()) }</div>
                { for cursor.map(|cursor| cursor.slider(chosen.setter())) }
            </div>
            { for cursor.map(Cursor::button) }
        </div>
    }
}

/// All in seconds since patching began.
#[derive(Clone, Copy)]
struct Cursor {
    time: u64,
    end: u64,
    step: u64,
}

impl Cursor {
    fn new(chart: &Patching, wanted: u64) -> Cursor {
        let end = chart.end() / SECOND;
        let step = if end < SHORT_AXIS { 10 } else { 60 };
        Cursor { time: wanted.min(end) / step * step, end, step }
    }

    fn time_text(self) -> String {
        let parts = [(self.time / 3_600, "h"), (self.time / 60 % 60, "min"), (self.time % 60, "s")];
        let shown =
            parts.iter().filter(|(count, _)| *count > 0).map(|(count, unit)| format!("{count} {unit}"));
        Some(shown.collect::<Vec<_>>().join(" "))
            .filter(|text| !text.is_empty())
            .unwrap_or_else(|| "the start".into())
    }

    fn slider(self, choose: UseStateSetter<u64>) -> Html {
        let oninput = move |event: InputEvent| choose.set(value(&event).parse().unwrap_or(0));
        let onkeydown = move |event: KeyboardEvent| _ = (event.key() == "Enter").then(|| open_moment(&event));
        html! {
            <div class="plan-cursor">
                <input id="plan-moment" type="range" min="0" max={self.end.to_string()} step={self.step.to_string()}
                    value={self.time.to_string()} aria-label="Moment of the patch window" aria-valuetext={self.time_text()}
                    {oninput} {onkeydown} ondblclick={|event: MouseEvent| open_moment(&event)} />
            </div>
        }
    }

    fn button(self) -> Html {
        let onpress = Callback::from(move |()| open_at(self.time));
        html! {
            <div class="plan-moment">
                <p class="quiet small">{ "Click the chart to choose a moment. In the lab you can inspect it, or fail a host." }</p>
                { Button::text(format!("Open the lab at {}", self.time_text()), onpress).html() }
            </div>
        }
    }
}

fn open_moment(event: &Event) {
    open_at(value(event).parse().unwrap_or(0));
}

fn open_at(seconds: u64) {
    let moment = read_state(|state| {
        let patching = state.plan()?.report.as_ref()?.figures.patching.as_ref()?;
        Some(patching.moment(SimDuration::from_secs(seconds)))
    });
    moment.iter().for_each(runs::open);
}
