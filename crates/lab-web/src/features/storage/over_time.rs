//! Each LUN's throughput over time. The World keeps only current rates, so this replays a copy of the run in
//! slices.

use std::rc::Rc;

use lab_charts::Spec;
use lab_charts::chart::io::{Io, Row};
use lab_kernel::SimTime;
use lab_session::Session;
use lab_units::Name;
use lab_view::san;
use yew::prelude::*;

use crate::platform::job::{Slice, Slices};
use crate::state::downloads;
use crate::state::lab::{Lab, Stamp, use_lab};
use crate::state::store::Store;
use crate::widget::button::Button;
use crate::widget::chart::Chart;

/// A branch that is played again.
struct Replay {
    session: Session,
    name: String,
    from: SimTime,
    until: SimTime,
    luns: Vec<Lun>,
}

/// A LUN's rate changes, as (time, bits per second).
struct Lun {
    name: Name,
    rates: Vec<(u64, u64)>,
}

impl Replay {
    /// The current branch up to now, or another one up to its end.
    fn new(lab: &Lab, branch: Option<&str>) -> Option<Replay> {
        let mut session = lab.session.clone();
        let mut until = session.now();
        if let Some(name) = branch {
            session.begin_switch(name).ok()?;
            until = session.horizon();
        }
        let from = session.origin();
        session.begin_seek(from);
        let name = branch.map_or_else(|| lab.branch(), str::to_owned);
        let mut replay = Replay { session, name, from, until, luns: Vec::new() };
        replay.record_rates();
        Some(replay)
    }

    /// Replays for one slice. Returns true when finished.
    fn advance(&mut self, slice: &Slice) -> bool {
        while self.session.now() < self.until && !slice.is_over() {
            let next = self.session.next_event_time().unwrap_or(self.until).min(self.until);
            self.session.advance_to(next, u64::MAX);
            self.record_rates();
        }
        self.session.now() >= self.until
    }

    /// Notes the rates that have changed.
    fn record_rates(&mut self) {
        let at = self.session.now().as_nanos();
        let carried = san::by_lun(&san::loads(self.session.world()));
        for (name, ..) in &carried {
            if self.luns.iter().all(|lun| lun.name != *name) {
                self.luns.push(Lun { name: name.clone(), rates: vec![(self.from.as_nanos(), 0)] });
            }
        }
        for lun in &mut self.luns {
            let now =
                carried.iter().find(|(name, ..)| *name == lun.name).map_or(0, |(.., carried)| carried.0);
            match lun.rates.last_mut() {
                Some(last) if last.1 == now => (),
                // Keep only the last change at each instant.
                Some(last) if last.0 == at => last.1 = now,
                _ => lun.rates.push((at, now)),
            }
        }
    }

    fn rates_of(&self, name: &Name) -> Vec<(u64, u64)> {
        let found = self.luns.iter().find(|lun| lun.name == *name);
        let mut rates = found.map(|lun| lun.rates.clone()).unwrap_or_default();
        rates.extend(rates.last().map(|last| (self.until.as_nanos(), last.1)));
        rates
    }

    fn permille(&self) -> u64 {
        let whole = self.until.since(self.from).as_nanos().max(1);
        u64::try_from(u128::from(self.session.now().since(self.from).as_nanos()) * 1_000 / u128::from(whole))
            .unwrap_or(1_000)
    }
}

/// Both branches, as far as they have been played.
struct Replays {
    stamp: (Stamp, SimTime),
    own: Replay,
    other: Option<Replay>,
}

impl Replays {
    fn new(lab: &Lab) -> Option<Replays> {
        let other =
            lab.compared_branch().and_then(|other_branch| Replay::new(lab, Some(&other_branch.branch)));
        Some(Replays { stamp: stamp(lab), own: Replay::new(lab, None)?, other })
    }

    fn advance(&mut self, slice: &Slice) -> bool {
        self.own.advance(slice) && self.other.as_mut().is_none_or(|other| other.advance(slice))
    }

    fn percent(&self) -> u64 {
        let other = self.other.as_ref().map_or(self.own.permille(), Replay::permille);
        (self.own.permille() + other) / 20
    }

    fn chart(&self) -> Spec {
        let there = self.other.iter().flat_map(|replay| &replay.luns);
        let only_there = there.filter(|lun| self.own.luns.iter().all(|own| own.name != lun.name));
        let luns = self.own.luns.iter().chain(only_there).map(|lun| &lun.name);
        let until = self.other.as_ref().map_or(self.own.until, |other| self.own.until.max(other.until));
        Spec::Io(Io {
            start_ns: self.own.from.as_nanos(),
            end_ns: until.as_nanos(),
            rows: luns
                .map(|name| Row {
                    name: name.to_string(),
                    own: self.own.rates_of(name),
                    other: self.other.as_ref().map(|other| other.rates_of(name)).unwrap_or_default(),
                })
                .collect(),
            name: self.own.name.clone(),
            other: self.other.as_ref().map(|other| other.name.clone()),
        })
    }
}

fn stamp(lab: &Lab) -> (Stamp, SimTime) {
    (lab.stamp(), lab.session.now())
}

/// What the card shows.
#[derive(Clone, PartialEq)]
enum Shown {
    Nothing,
    Playing(u64),
    Drawn(Rc<Spec>, (Stamp, SimTime)),
}

/// The card; drawn when asked for.
#[component]
pub(super) fn OverTime() -> Html {
    let store = use_context::<Store<Lab>>().expect("the page provides the lab");
    let shown = use_state(|| Shown::Nothing);
    let slices = use_mut_ref(|| None::<Slices>);
    // While paused, check whether the chart is up to date.
    let present = use_lab((), |lab, ()| (!lab.is_running).then(|| stamp(lab)));
    let draw = {
        let (shown, slices) = (shown.setter(), slices.clone());
        Callback::from(move |()| {
            let Some(mut replays) = store.read(Replays::new) else { return };
            let shown = shown.clone();
            shown.set(Shown::Playing(0));
            let playing = Slices::new(move |slice| {
                let is_done = replays.advance(slice);
                shown.set(if is_done {
                    Shown::Drawn(Rc::new(replays.chart()), replays.stamp)
                } else {
                    Shown::Playing(replays.percent())
                });
                !is_done
            });
            *slices.borrow_mut() = Some(playing);
        })
    };
    let cancel = {
        let (shown, slices) = (shown.setter(), slices.clone());
        Callback::from(move |()| {
            *slices.borrow_mut() = None;
            shown.set(Shown::Nothing);
        })
    };
    let body = match &*shown {
        Shown::Nothing => html! { <p class="row-tools">{ Button::text("Draw the chart", draw).html() }</p> },
        Shown::Playing(percent) => html! {
            <p class="row-tools" role="status">
                { format!("Replaying a copy of the run: {percent} %.") }{ Button::text("Cancel", cancel).html() }
            </p>
        },
        Shown::Drawn(spec, of) => html! {
            <>
                <Chart spec={(**spec).clone()} ondownload={downloads::reporter()} />
                if present.is_none_or(|present| present != *of) {
                    <p class="row-tools">{ "The run has changed since this chart was drawn." }{ Button::text("Redraw the chart", draw).html() }</p>
                }
            </>
        },
    };
    html! {
        <section class="card" aria-labelledby="st-over-time">
            <h2 id="st-over-time">{ "Disk throughput over time" }</h2>
            <p class="sub">{ "This chart shows how much each disk read and wrote during this run. The lab replays a copy of the run to draw it." }</p>
            { body }
        </section>
    }
}
