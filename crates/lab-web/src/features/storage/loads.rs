//! The guests' current I/O, and where it is redirected over the network.

use lab_charts::Spec;
use lab_charts::chart::loads::{Loads, Rate, Row};
use lab_kernel::SimTime;
use lab_units::{BitsPerSec, Name};
use lab_view::san::{LoadRow, by_lun};
use lab_view::storage::mode_sentence;
use lab_view::text::rate;
use lab_world::state::CsvMode;
use yew::prelude::*;

use crate::state::downloads;
use crate::state::view_model::MAX_HOSTS;
use crate::widget::chart::Chart;
use crate::widget::status::{Mark, status};

/// How a node reaches a volume, in one word. The cause is in the tooltip and the accessible text.
fn render_csv_mode(host: &str, mode: CsvMode, usual: CsvMode) -> Html {
    let (mark, word) = match mode {
        CsvMode::Direct => (Mark::Ok, "direct"),
        CsvMode::FileSystem(_) => (Mark::Warn, "redirected, file by file"),
        CsvMode::Block => (Mark::Warn, "redirected, block by block"),
        CsvMode::Paused => (Mark::Moving, "paused"),
        CsvMode::NoAccess => (Mark::Bad, "no access"),
    };
    let mark = if mode == usual { Mark::Ok } else { mark };
    let words = format!("{host}: {word}");
    html! { <div class="io-mode" title={mode_sentence(host, "it", mode)}>{ status(mark, &words) }</div> }
}

/// How each node reaches a volume. With many nodes, those in the usual mode are only counted.
pub(super) fn modes(all: &[(Name, CsvMode)], usual: CsvMode) -> Html {
    let is_counted = |mode: CsvMode| all.len() > MAX_HOSTS && mode == usual;
    let counted = all.iter().filter(|(_, mode)| is_counted(*mode)).count();
    let named = all.iter().filter(|(_, mode)| !is_counted(*mode));
    html! {
        <>
            if counted > 0 { { render_csv_mode(&lab_text::counted(counted, "host"), usual, usual) } }
            { for named.map(|(host, one)| render_csv_mode(host.as_str(), *one, usual)) }
        </>
    }
}

/// The I/O at the end of the compared branch.
#[derive(Clone, PartialEq)]
pub(super) struct Comparison {
    /// Name of the current branch.
    pub here: String,
    /// Name of the other one.
    pub there: String,
    /// The time at which that branch ends.
    pub at: SimTime,
    /// The loads there.
    pub loads: Vec<LoadRow>,
}

/// Achieved and requested throughput, by LUN and by VM.
pub(super) fn section(loads: &[LoadRow], beside: Option<&Comparison>) -> Html {
    if loads.is_empty() && beside.is_none_or(|beside| beside.loads.is_empty()) {
        return Html::default();
    }
    let spec = Spec::Loads(load_chart(loads, beside));
    let kind = spec.kind();
    html! {
        <section class="card" aria-labelledby="st-loads">
            <h2 id="st-loads">{ kind.title }</h2>
            <p class="sub">{ kind.about }{ " " }{ summarise_loads(loads) }</p>
            <Chart {spec} ondownload={downloads::reporter()} />
            if !loads.is_empty() { { render_vm_table(loads) } }
        </section>
    }
}

fn load_chart(loads: &[LoadRow], beside: Option<&Comparison>) -> Loads {
    let (here, there) = (by_lun(loads), beside.map(|beside| by_lun(&beside.loads)).unwrap_or_default());
    let of = |all: &[(Name, BitsPerSec, BitsPerSec)], lun: &Name| {
        let found = all.iter().find(|(name, ..)| name == lun);
        found.map_or_else(Rate::default, |(_, wanted, carried)| Rate { wanted: wanted.0, carried: carried.0 })
    };
    let only_there = there.iter().filter(|(lun, ..)| here.iter().all(|(name, ..)| name != lun));
    let luns = here.iter().chain(only_there).map(|(lun, ..)| lun);
    Loads {
        rows: luns
            .map(|lun| Row { name: lun.to_string(), own: of(&here, lun), other: of(&there, lun) })
            .collect(),
        name: beside.map(|beside| beside.here.clone()).unwrap_or_default(),
        other: beside.map(|beside| (beside.there.clone(), beside.at.as_nanos())),
    }
}

fn render_vm_table(loads: &[LoadRow]) -> Html {
    html! {
        <table class="table">
            <thead><tr>
                <th scope="col">{ "VM" }</th><th scope="col">{ "On" }</th><th scope="col">{ "Disk access" }</th>
                <th scope="col" class="number">{ "Requested" }</th><th scope="col" class="number">{ "Delivered" }</th>
            </tr></thead>
            <tbody>{ for loads.iter().map(|load| html! {
                <tr>
                    <th scope="row">{ load.vm.to_string() }</th><td>{ load.host.to_string() }</td><td>{ load.way }</td>
                    <td class="number">{ rate(load.wanted) }</td><td class="number">{ rate(load.carried) }</td>
                </tr>
            }) }</tbody>
        </table>
    }
}

/// Says how many loads get less than they request, and how many are redirected.
fn summarise_loads(loads: &[LoadRow]) -> String {
    let short = loads.iter().filter(|load| load.carried.0 * 10 < load.wanted.0 * 9).count();
    let redirected = loads.iter().filter(|load| load.way.starts_with("through")).count();
    let mut words = match short {
        0 => String::new(),
        1 => "One VM gets less throughput than it needs.".to_owned(),
        short => format!("{short} VMs get less throughput than they need."),
    };
    let reach = match redirected {
        0 => return words,
        1 => "One VM reaches its disk".to_owned(),
        many => format!("{many} VMs reach their disks"),
    };
    words += &format!(" {reach} over the network, through the coordinator.");
    words
}
