//! The model card's figures are those of the tests beside this file: its tables "Against measurements" are written here.

use super::{calibration, derived, published, qemu, simgrid};
use crate::model_card::{check_block, table};

/// A measurement and what the model says.
pub(crate) struct Row {
    pub(crate) set_up: String,
    pub(crate) measured: String,
    pub(crate) modelled: String,
    pub(crate) tolerance: String,
}

/// The error of some answers, and its tolerance.
#[derive(Clone)]
pub(crate) struct Bar {
    pub(crate) what: &'static str,
    /// After a figure, with the space before it.
    pub(crate) unit: &'static str,
    pub(crate) off: f64,
    pub(crate) most: f64,
}

#[test]
fn model_card_matches_the_test_results() {
    let clusters = table(
        ["Machines and network", "Measured", "Modelled", "Tolerance"],
        calibration::rows().into_iter().map(|row| [row.set_up, row.measured, row.modelled, row.tolerance]),
    );
    let textbook = table(
        ["Memory, rate, writes, working set", "Calculated", "Modelled", "Tolerance"],
        derived::TABLE.iter().map(derived_row),
    );
    let (least, most) = simgrid::at_random();
    let at_random = format!(
        "Where a guest writes at random, our own model takes {least:.0} to {most:.0} % of SimGrid's total time, \
         since a page written twice in a pass is sent once.\n"
    );
    check_block("whole clusters", &clusters);
    let rates =
        published::rows().into_iter().map(|row| [row.set_up, row.measured, row.modelled, row.tolerance]);
    check_block("rates and ratios", &table(["Case", "Published", "Modelled", "Tolerance"], rates));
    check_block("QEMU", &tolerance_table(qemu::bars()));
    check_block("SimGrid", &format!("{}\n{at_random}", tolerance_table(simgrid::bars())));
    check_block("textbook", &textbook);
}

fn derived_row(line: &derived::Line) -> [String; 4] {
    let expected = line.closed_form();
    [
        format!(
            "{}, {}, {}, {}",
            line.memory,
            line.rate_tenths as f64 / 10.0,
            line.dirtied,
            line.working_set
        ),
        format!("{} s, {} s of downtime, {} MiB", line.total, line.downtime, line.sent),
        format!(
            "closed form {:.1} s, {:.2} s, {:.0} MiB; page by page {:.1} s",
            expected.total.as_secs_f64(),
            expected.downtime.as_secs_f64(),
            expected.sent.0 as f64 / f64::from(1 << 20),
            line.page_by_page().as_secs_f64(),
        ),
        format!("the last digit; {} %", derived::PERCENT),
    ]
}

fn tolerance_table(bars: Vec<Bar>) -> String {
    let cells = |Bar { what, unit, off, most }| {
        // A figure that is far below its bar needs no more digits than the bar has.
        let digits = if most < 0.1 { 4 } else { 2 };
        [what.to_owned(), format!("{off:.digits$}{unit}"), format!("{most}{unit}")]
    };
    table(["What", "Off by at most", "Tolerance"], bars.into_iter().map(cells))
}
