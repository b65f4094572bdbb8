//! Each VM's downtime by cause. The chart shows the worst-hit VMs, and the table lists all.

mod model;

use std::rc::Rc;

use lab_charts::Spec;
use lab_charts::chart::availability::MOST_DRAWN;
use lab_kernel::SimTime;
use lab_text::duration;
use lab_units::ClusterId;
use lab_view::availability::{AvailabilityView, Cause, Ledger, Span};
use lab_view::recovery::describe_writes;
use lab_view::text::clock;
use yew::prelude::*;

use self::model::Snapshot;
use crate::state::downloads;
use crate::state::lab::{Lab, use_lab};
use crate::state::store::Store;
use crate::state::view_model::downtime_key;
use crate::widget::button::Button;
use crate::widget::chart::Chart;
use crate::widget::term::term;
use crate::widget::windowed::{ROW_PX, Windowed};

const COLUMNS: &[&str] = &["VM", "Causes", "Available", "Lost"];
const COLUMNS_WITH_DATA: &[&str] = &["VM", "Causes", "Available", "Lost time", "Lost data"];
/// Width of a strip in its own units; it is stretched to the column.
const WIDTH: u64 = 1_000;
/// The minimum width, which keeps short outages visible.
const NARROWEST: u64 = 4;

/// The name and ledger of the compared branch, read once.
#[hook]
fn use_compared_ledger(cluster: ClusterId) -> Rc<Option<(String, Snapshot)>> {
    let store = use_context::<Store<Lab>>().expect("the page provides the lab");
    let end = use_lab((), |lab, ()| {
        let other_branch = lab.compared_branch()?;
        Some((
            lab.stamp().0,
            other_branch.branch.clone(),
            other_branch.end.now(),
            other_branch.end.log().len(),
        ))
    });
    use_memo((end, cluster), move |_| {
        store.read(|lab| {
            let other_branch = lab.compared_branch()?;
            let end = &other_branch.end;
            let snapshot = Snapshot::read(
                &mut Ledger::default(),
                &end.model().about(Some(cluster)),
                end.log(),
                end.now(),
            );
            Some((other_branch.branch.clone(), snapshot))
        })
    })
}

#[derive(Properties, PartialEq)]
pub(crate) struct AvailabilityProps {
    /// Draws the downtime of a cluster's services.
    pub services: Callback<ClusterId, Html>,
    /// The run, repeated with another design.
    pub other_design: Html,
}

#[component]
pub(crate) fn Availability(props: &AvailabilityProps) -> Html {
    let store = use_context::<Store<Lab>>().expect("the page provides the lab");
    let (cluster, picker) = crate::state::controls::use_cluster_picker();
    let redraw_key = use_lab((), downtime_key);
    let ledger = use_mut_ref(Ledger::default);
    let only_lost = use_state_eq(|| false);
    let is_comparing = use_state_eq(|| false);
    let branch = redraw_key.0.clone();
    let snapshot = use_memo((redraw_key, cluster), move |_| {
        store.read(|lab| {
            let session = &lab.session;
            Snapshot::read(&mut ledger.borrow_mut(), &lab.about(cluster), session.log(), session.now())
        })
    });
    let other_branch = use_compared_ledger(cluster);
    let all = &snapshot.vms;
    if all.is_empty() {
        return html! {
            <div class="card empty">{ for picker }<h2>{ "No VM has started yet" }</h2><p>{ "Availability is measured from the first start of a VM." }</p></div>
        };
    }
    let other = (*other_branch).as_ref().map(|(name, snapshot)| (name.as_str(), snapshot));
    let spec = model::chart((&branch, &snapshot), other);
    let shown: Rc<Vec<AvailabilityView>> =
        Rc::new(all.iter().filter(|view| !*only_lost || !view.lost.is_zero()).cloned().collect());
    let first = snapshot.began();
    let other_end =
        other.map(|(name, it)| format!(", and in {name} to {}", clock(it.now))).unwrap_or_default();
    // The table needs strips only if the chart cannot show them all.
    let with_strips = all.len() + usize::from(snapshot.cluster.is_some()) > MOST_DRAWN;
    let ontoggle = {
        let only_lost = only_lost.clone();
        Callback::from(move |_: Event| only_lost.set(!*only_lost))
    };
    let has_lost_data = all.iter().any(|view| view.lost_data.bytes.0 > 0);
    let cells = {
        let shown = shown.clone();
        Callback::from(move |index: usize| {
            render_cells(&shown[index], with_strips.then_some(first), has_lost_data)
        })
    };
    let (class, row_px) =
        if with_strips { ("of-ledger with-strips", STRIP_ROW_PX) } else { ("of-ledger", ROW_PX) };
    let columns = if has_lost_data { COLUMNS_WITH_DATA } else { COLUMNS };
    let pressed = *is_comparing;
    let compare =
        Button::text("Same failure, other design", Callback::from(move |()| is_comparing.set(!pressed)));
    html! {
        <section class={classes!("card", "ledger", has_lost_data.then_some("with-lost-data"))}>
            { for picker }
            <p class="card-tools">{ Button { pressed: Some(pressed), ..compare }.html() }</p>
            if pressed { { props.other_design.clone() } }
            { heading(&spec, &format!("From {} to {}{other_end}.", clock(first), clock(snapshot.now))) }
            <Chart {spec} ondownload={downloads::reporter()} />
            { render_causes(&snapshot) }
            { for render_lost_data(all) }
            <p class="sub">{ "Redirected I/O is slower, but does not count as downtime." }</p>
            { props.services.emit(cluster) }
            <div class="ledger-tools">
                <h3>{ "Every VM" }</h3>
                <label class="check"><input type="checkbox" checked={*only_lost} onchange={ontoggle} />{ "Only VMs with downtime" }</label>
            </div>
            if shown.is_empty() {
                <p class="empty">{ "No VM had downtime." }</p>
            } else {
                <Windowed label="Availability by VM" {class} {columns} count={shown.len()} {row_px} {cells} />
            }
        </section>
    }
}

fn heading(spec: &Spec, period: &str) -> Html {
    let kind = spec.kind();
    html! { <><h2>{ kind.title }</h2><p class="sub">{ kind.about }{ " " }{ period }</p></> }
}

/// Height of a row with a strip; the style sheet has the same number.
const STRIP_ROW_PX: u32 = 48;

/// `Detection 14.5 s, Restart 2 s`: the causes that took time.
fn causes_text(view: &AvailabilityView) -> String {
    let describe = |cause: &Cause| {
        let span = view.of(*cause);
        (!span.is_zero()).then(|| format!("{} {}", cause.word(), duration(span.as_nanos())))
    };
    let all: Vec<String> = Cause::OF_VMS.iter().filter_map(describe).collect();
    if all.is_empty() { "No downtime".to_owned() } else { all.join(", ") }
}

/// The causes that occurred, each with its explanation.
fn render_causes(snapshot: &Snapshot) -> Html {
    let took = |cause: &&Cause| snapshot.vms.iter().any(|view| !view.of(**cause).is_zero());
    let mut taken = Cause::OF_VMS.iter().filter(took).peekable();
    if taken.peek().is_none() {
        return Html::default();
    }
    let one = |cause: &Cause| html! { <li>{ term(&format!("cause {}", cause.word()), cause.word(), cause.meaning()) }</li> };
    html! { <ul class="terms small" aria-label="Causes of the downtime">{ for taken.map(one) }</ul> }
}

/// The VM that has lost the most data, which the chart cannot show.
fn render_lost_data(all: &[AvailabilityView]) -> Option<Html> {
    let hit = all.iter().filter(|view| view.lost_data.bytes.0 > 0);
    let worst = hit.clone().max_by_key(|view| view.lost_data.bytes)?;
    let among = if hit.count() > 1 { ", the most of any VM" } else { "" };
    let text = format!(" {} lost {}{among}.", worst.name, describe_writes(worst.lost_data));
    Some(html! { <p><strong>{ "Lost data:" }</strong>{ text }</p> })
}

/// A row. It has a strip if `strips_from` gives the time at which strips start.
fn render_cells(view: &AvailabilityView, strips_from: Option<SimTime>, has_lost_data: bool) -> Html {
    html! {
        <>
            <span role="cell" class="ledger-name">{ view.name.as_str() }</span>
            <span role="cell" class="ledger-time">
                { for strips_from.map(|first| render_strip(view, first)) }
                <span class="small quiet">{ causes_text(view) }</span>
            </span>
            <span role="cell" class="number">{ view.percent() }</span>
            <span role="cell" class="number">{ duration(view.lost.as_nanos()) }</span>
            if has_lost_data { <span role="cell" class="number">{ describe_writes(view.lost_data) }</span> }
        </>
    }
}

/// The strip: a thin line while it is up, blocks for everything else; a brownout is half as high.
fn render_strip(view: &AvailabilityView, first: SimTime) -> Html {
    let whole = view.now.since(first).as_nanos().max(1);
    let x = |time: SimTime| {
        let share = u128::from(time.since(first).as_nanos()) * u128::from(WIDTH) / u128::from(whole);
        u64::try_from(share).unwrap_or(WIDTH)
    };
    let block = |span: &Span| {
        let from = x(span.from).min(WIDTH - NARROWEST);
        let width = (x(span.until) - x(span.from)).max(NARROWEST);
        let (y, height) = if span.cause == Cause::Brownout { ("6", "6") } else { ("0", "12") };
        html! { <rect class={model::ink(span.cause).class()} x={from.to_string()} {y} width={width.to_string()} {height} /> }
    };
    let began = x(view.began);
    html! {
        <svg class="strip" viewBox={format!("0 0 {WIDTH} 12")} preserveAspectRatio="none" aria-hidden="true">
            <rect class="strip-up" x={began.to_string()} y="9" width={(WIDTH - began).to_string()} height="3" />
            { for view.spans.iter().map(block) }
        </svg>
    }
}
