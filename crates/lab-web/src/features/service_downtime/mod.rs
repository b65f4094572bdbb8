//! The services panel: client downtime for each possible failure, and in this run.

mod failure_table;
pub(crate) mod this_run;

use lab_kernel::SimDuration;
use lab_text::duration;
use lab_view::service::Downtime;
use lab_world::service::OutageCause;
use yew::prelude::*;

use self::this_run::ThisRun;
use crate::state::controls::wizard_buttons;
use crate::state::lab::use_lab_cached;
use crate::state::store::Store;
use crate::state::ui::UiState;

#[component]
pub(crate) fn Services() -> Html {
    let ui = use_context::<Store<UiState>>().expect("the page provides the UI state");
    let count = use_lab_cached((), |lab, ()| lab.session.world().services.len());
    let more = html! {
        <p class="row-tools">
            { wizard_buttons(&ui, &["guest-cluster", "balanced"], None) }
            if count < 3 { <a class="button" href="#designs">{ "Open a lab with all three designs" }</a> }
        </p>
    };
    if count == 0 {
        return html! {
            <div class="card empty">
                <h2>{ "There is no service yet" }</h2>
                <p>{ "A host cluster restarts VMs, but it does not monitor what runs inside them. Add a service to measure the downtime that its clients see." }</p>
                { more }
            </div>
        };
    }
    html! {
        <div class="stack">
            <failure_table::Table />
            <section id="this-run" class="card" tabindex="-1"><ThisRun /></section>
            { more }
        </div>
    }
}

/// Matching causes have the same colours as in the availability chart.
const fn cause_class(cause: OutageCause) -> &'static str {
    match cause {
        OutageCause::Paused => "cause-brownout",
        OutageCause::Detection | OutageCause::Hung | OutageCause::AwaitsNode => "cause-detection",
        OutageCause::MachineOff => "cause-absent",
        OutageCause::Reboot => "cause-restart",
        OutageCause::Stopping | OutageCause::Offline => "cause-ordered",
        OutageCause::Starting => "cause-planned",
        OutageCause::Failed => "cause-blackout",
        OutageCause::CutOff => "cause-unreachable",
        OutageCause::NoStorage => "cause-storage",
        OutageCause::NoCluster => "cause-quorum",
    }
}

/// `11.2 s`, `10 s for 50 % of clients`, or `None`.
fn duration_text(downtime: &Downtime) -> String {
    if downtime.lost().is_zero() {
        "None".to_owned()
    } else {
        duration(downtime.lost().as_nanos()) + &affected_text(downtime)
    }
}

fn affected_text(downtime: &Downtime) -> String {
    match downtime.percent() {
        percent @ ..100 => format!(" for {percent}\u{a0}% of clients"),
        _ => String::new(),
    }
}

/// A bar with a block for each cause, as tall as the share of clients that were hit; `full` fills the cell.
fn bar(downtime: &Downtime, full: SimDuration) -> Html {
    let (mut x, height) = (0, downtime.percent().max(20));
    let block = |(cause, time): (OutageCause, SimDuration)| {
        let width = (time.as_millis() * 1_000 / full.as_millis().max(1)).clamp(10, 1_000);
        x += width;
        html! { <rect class={cause_class(cause)} x={(x - width).to_string()} width={width.to_string()} height={height.to_string()} /> }
    };
    html! {
        <svg class="strip" viewBox="0 0 1000 100" preserveAspectRatio="none" aria-hidden="true">
            { for downtime.causes().into_iter().map(block) }
        </svg>
    }
}

/// The seconds by cause, each with its hue.
fn causes(downtime: &Downtime) -> Html {
    let one = |(cause, time): (OutageCause, SimDuration)| {
        html! {
            <li>
                <svg viewBox="0 0 1 1" aria-hidden="true"><rect class={cause_class(cause)} width="1" height="1" /></svg>
                { format!("{} {}", lab_view::service::cause_word(cause), duration(time.as_nanos()).replace(' ', "\u{a0}")) }
            </li>
        }
    };
    html! { <ul class="causes quiet small">{ for downtime.causes().into_iter().map(one) }</ul> }
}
